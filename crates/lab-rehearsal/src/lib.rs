//! An imported cluster as a lab: its plan, its notes for the planner, its incident played again, and the files of a simulated incident.

mod autopsy;
pub mod evidence;
mod example;
mod injected_cause;
pub mod plan;
mod planner_source;
pub mod replay;

pub use autopsy::Autopsy;
pub use example::example_files;
pub use injected_cause::InjectedCause;
pub use planner_source::planner_source;
