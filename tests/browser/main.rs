//! The built site in a real browser: `cargo xtask test browser`.
//!
//! A new test file is one file here or in the folder of its subject, and one `mod` line. A test is an ordinary `#[test]`
//! that hands [`lab_tests::browser::in_browser`] what to do; it fails by panicking. Every test also fails when the page
//! logged an error, broke its policy or asked another origin for anything. The tests of `every_browser` run in Firefox
//! too: `cargo xtask test firefox`.

mod accessibility;
mod branches;
mod builder;
mod clusters;
mod every_browser;
mod fast_input;
mod feedback;
mod figures;
mod first_minute;
mod first_steps;
mod frame;
mod front_page;
mod helpers;
mod import;
mod keyboard;
mod large;
mod learner;
mod log_viewer;
mod manager;
mod manual;
mod offline;
mod on_call;
mod palette_and_layout;
mod plan;
mod platform;
mod remedy;
mod saving;
mod scripts;
mod servers;
mod shipped;
mod stage;
mod story;
mod teaching;
mod without_sight;
mod workbench;
