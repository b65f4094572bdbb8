//! Reads the files that administrators have: what their cluster consists of, and what happened in it.
//! It knows no simulator and no file system, and it never fills a gap.

mod answer;
mod decode;
pub mod events;
mod file;
pub mod inventory;
mod reader;
pub mod story;

pub use reader::{FileReport, Findings, Reader, Source};
