//! The disks of a cluster.

pub(super) mod cluster_disk;
pub(super) mod shared_volume;
pub(crate) mod volume;
