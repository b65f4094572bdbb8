//! What-if trials: the same engine runs copies of the current lab in which nodes and the witness are lost. The lab
//! itself does not change.
//!
//! This module does not count votes to decide who survives. It lets a copy settle and looks at the result. The vote
//! count beside a verdict is the one that the nodes used, and only explains it.

mod explorer;
mod layer;
mod matrix;
mod rehearsal;
mod trial;

#[cfg(test)]
mod tests;

pub use explorer::Explorer;
pub use layer::Layer;
pub use matrix::{Cell, Lost, Matrix, Outcome, Run, Step, Tried};
pub use rehearsal::{COPY, Rehearsal, possible_failures, possible_failures_where};
pub use trial::{commands, standing};
