//! The versions of the outside tools that neither Cargo.lock nor the lock file of npm holds.

/// Drives Firefox. Debian does not package it.
pub(crate) const GECKODRIVER: &str = "0.37.1";
/// Mutation testing. The explanations in .cargo/mutants.toml use this version's names of mutants.
pub(crate) const CARGO_MUTANTS: &str = "27.1.0";
/// The target of the page.
pub(crate) const WASM_TARGET: &str = "wasm32-unknown-unknown";
/// The target of the command line for Windows, when Linux builds it.
pub(crate) const WINDOWS_TARGET: &str = "x86_64-pc-windows-gnu";
/// Checks the dependencies; installed only if there is none on PATH.
pub(crate) const CARGO_DENY: &str = "0.22.3";
/// The oldest Node.js that the scripts support.
pub(crate) const NODE_MAJOR_MIN: u32 = 26;
