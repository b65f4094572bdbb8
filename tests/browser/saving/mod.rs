//! What the browser keeps of a user's work.

mod entries;
mod saved_work;
pub(crate) mod storage_and_crash;
