//! The cluster's disks: who reaches them, who owns them, and how they are defended.

pub(crate) mod arbitration;
pub(crate) mod csv_spread;
pub(crate) mod disk_reach;
pub(crate) mod disks;
