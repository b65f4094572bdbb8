//! An imported cluster as a lab: its plan, its notes for the planner, its incident played again, and incidents to practise on.

mod evidence;
pub mod exercise;
mod injected_cause;
pub mod plan;
mod planner_source;
pub mod replay;

pub use planner_source::planner_source;
