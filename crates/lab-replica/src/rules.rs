//! What differs between versions of Windows.

use lab_units::WindowsVersion;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rules {
    pub has_hyper_v_replica: bool,
    /// Intervals of 30 and 900 seconds, and extended replication (facts: replication H8, H19).
    pub has_other_intervals: bool,
    /// The most hourly recovery points (facts: replication H11).
    pub recovery_points: u32,
    /// A host that shuts down during a transfer leaves the replication suspended (facts: replication T4).
    pub suspends_at_shutdown: bool,
    pub has_storage_replica: bool,
    /// The Standard edition replicates one volume of limited size (facts: replication S1).
    pub replicates_in_standard: bool,
    /// A stretch cluster moves an asynchronously replicated volume to the other site (facts: replication X4).
    pub moves_asynchronous_volumes: bool,
}

impl Rules {
    pub fn of(version: WindowsVersion) -> Self {
        use WindowsVersion::{Ws2012, Ws2012R2, Ws2016, Ws2019};
        Self {
            has_hyper_v_replica: version >= Ws2012,
            has_other_intervals: version >= Ws2012R2,
            recovery_points: if version >= Ws2012R2 { 24 } else { 16 },
            suspends_at_shutdown: version <= Ws2016,
            has_storage_replica: version >= Ws2016,
            replicates_in_standard: version >= Ws2019,
            moves_asynchronous_volumes: version >= Ws2019,
        }
    }
}
