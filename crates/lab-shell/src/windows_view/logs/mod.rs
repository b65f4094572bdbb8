//! The logs of Windows. A computer writes what it noticed, never what was done to it, and nothing while it is off.

mod catalogue;
mod cluster_log;
mod events;
mod log_file;
mod owners;
mod resources;
pub(crate) mod source;
mod uptime;
mod values;

pub(crate) use catalogue::{is_logged, value_names};
pub use cluster_log::{Line, lines};
pub use events::{Entry, entries};
pub use log_file::LogFile;
pub(crate) use uptime::Uptime;
