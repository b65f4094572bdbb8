//! Where and when a role runs: placement, start, failover, moves and the rules that limit them.
//!
//! `placement.rs` chooses the node, `start.rs` decides whether a role has to wait, and `preempt.rs` chooses the roles that
//! are saved to make room. `storage/disk_reach.rs` tracks which nodes cannot reach a role's disks. The World models what the
//! cluster service cannot see, such as the directory, free space and updates.

pub(crate) mod affinity;
pub mod balance;
pub(crate) mod built_in;
pub(crate) mod cold_start;
pub(crate) mod failback;
pub(crate) mod failover;
pub(crate) mod fault_domains;
pub(crate) mod group_sets;
pub(crate) mod load;
pub(crate) mod motive;
pub(crate) mod moves;
pub(crate) mod placement;
pub(crate) mod preempt;
pub(crate) mod start;
