//! What only the shipped site has: parts that load late, the openings of lessons, and versions with hashed names.
//!
//! The quick build skips every test with `shipped::` in its name. `cargo xtask test parts` runs them.

mod every_browser;
mod opening;
mod parts;
mod versions;

use std::fs;

use lab_tests::browser::Site;

fn front_page() -> String {
    fs::read_to_string(Site::folder().join("index.html")).expect("the site is built")
}
