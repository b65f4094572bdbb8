//! The kinds of cluster, and the panels that belong to them.

mod cloud;
mod converged;
mod guests;
mod placement;
mod quorum;
mod spaces;
