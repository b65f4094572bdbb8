//! An imported cluster as a lab: its plan, its weak points, its incident played again, and incidents to practise on.

mod evidence;
pub mod exercise;
mod injected_cause;
pub mod plan;
pub mod replay;
pub mod report;
