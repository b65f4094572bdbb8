//! What-if trials: the same engine runs copies of the current lab in which nodes and the witness are lost. The lab
//! itself does not change.
//!
//! A trial lets a copy settle and looks at the result. The vote count beside its verdict is the one that the nodes used.
//! In a stable cluster that count alone decides the result, and `count.rs` replaces the trials.

mod count;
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
