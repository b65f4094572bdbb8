//! Cables, teams and the traffic on them.

pub mod cable;
pub mod client;
pub mod converged;
pub mod link;
