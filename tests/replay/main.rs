//! The same commands and seed give the same digest, natively and in Wasm. The tests here run both ways (the steps
//! `native` and `wasm` of `cargo xtask test`), and compare with one stored number.

mod inventories;
mod kernel;
mod lessons;
// Natively, `tests/native/scenarios.rs` checks the same digests.
#[cfg(target_arch = "wasm32")]
mod scenarios;
