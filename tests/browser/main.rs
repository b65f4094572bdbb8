//! The built site in a real browser: `cargo xtask test build e2e`.
//!
//! A new test file is one file here and one `mod` line below. A test is an ordinary `#[test]` that hands
//! [`lab_tests::browser::in_browser`] what to do; it fails by panicking. Every test also fails when the page logged an error,
//! broke its policy or asked another origin for anything. The tests of `every_browser` run in Firefox too:
//! `cargo xtask test firefox`.

mod accessibility;
mod branches;
mod builder;
mod cloud;
mod converged;
mod course;
mod entries;
mod every_browser;
mod exam;
mod fast_input;
mod feedback;
mod figures;
mod first_minute;
mod first_steps;
mod frame;
mod front_page;
mod guests;
mod helpers;
mod import;
mod keyboard;
mod large;
mod learner;
mod lessons;
mod log_viewer;
mod marking;
mod offline;
mod opening;
mod palette_and_layout;
mod placement;
mod platform;
mod quorum;
mod saved_work;
mod scorm;
mod scripts;
mod servers;
mod sets;
mod spaces;
mod stage;
mod storage_and_crash;
mod story;
mod workbench;
mod workshop;
