//! Reads administrators' files for the parts of their cluster and its events. This crate knows no simulator and no file
//! system, and it never fills in missing values.
//!
//! `events` turns log lines into facts, and `clocks` puts them on timelines. `story` divides each timeline into incidents,
//! and explains each incident from its own facts. It never consults the simulator, so simulated incidents can test it.
//! Defaults for missing values are added by the plan in `lab-rehearsal`.

mod archive;
mod clocks;
mod decode;
mod escapes;
pub mod events;
mod file;
mod input;
pub mod inventory;
mod json;
pub mod log;
mod reader;
pub mod story;
mod workbook;
mod xml;

pub use inventory::{ClusterChoice, Clusters};
pub use reader::{FileReport, Findings, Reader, Source};

/// No cluster has more nodes.
const MOST_NODES: usize = 64;
