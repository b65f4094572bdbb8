//! Building a lab by hand. This crate adds no rule: a gesture gives ordinary commands, and the World accepts or refuses
//! them.
//!
//! ```text
//!   World --> Picture: parts        drop one on another, or choose from its menu --> Gesture
//!   World --> needs: what a cluster still lacks, each finding with the Gesture that fixes it
//!   Gesture --rehearse on a copy--> Plan: commands with their times, or a Problem
//! ```

mod defaults;
pub mod fields;
mod gesture;
mod gestures;
pub mod needs;
mod part;
pub mod picture;
pub mod procedure;
mod rehearsal;
pub mod replication;
pub mod table;
mod way;

pub use defaults::free_name;
pub use gesture::{Gesture, Problem};
pub use part::{Part, Stock};
pub use rehearsal::Plan;
