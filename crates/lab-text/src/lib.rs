//! Formats numbers, sizes, rates, times and dates, and escapes text for HTML, Markdown, CSV and PowerShell.
//!
//! Scripts read what the console prints, so its formats cannot change. Where the page rounds in another way, each way
//! has its own function. PowerShell's own formats are in lab-script.

pub mod calendar;
pub mod csv;
pub mod html;
pub mod markdown;
mod number;
pub mod powershell;
mod rate;
mod size;
mod time;

pub use number::{abridged_list, counted, grouped, listed, unbroken};
pub use rate::{megabits, rate, rate_exact, rate_whole};
pub use size::{ByteUnit, bytes, bytes_editable, bytes_exact, bytes_ungrouped};
pub use time::{clock, duration, duration_whole_millis, seconds};
