//! Hosts, VMs and roles, where they run, and how they move.

pub mod choice;
pub mod hosts;
pub mod migration;
pub mod moves;
pub mod placement;
pub mod roles;
pub mod vm;
