//! How long a run waits for the volumes of Storage Spaces Direct before a drain (facts: s2d M1).
//!
//! [`RunOptions`] is part of links and cannot grow, so the timeout is in the store of settings: that of the last run with
//! the cluster, and that of the self-updating role with its group.

use lab_cluster::Order;
use lab_kernel::SimDuration;
use lab_units::HostId;

use super::options::{MAX_TIMEOUT_MINUTES, admit_option};
use super::{Obstacle, RunOptions};
use crate::admin::Key;
use crate::upkeep::store::Place;
use crate::{Command, Refusal, World};

/// The name of the parameter, and of its stored value.
pub const REPAIR_TIMEOUT: &str = "WaitForStorageRepairTimeoutMinutes";
/// Assumed; Windows documents no default.
const DEFAULT_MINUTES: u32 = 720;

impl World {
    /// The timeout in minutes, if one is set.
    pub fn repair_timeout(&self, of: &Key) -> Option<u32> {
        self.written(of, REPAIR_TIMEOUT)?.parse().ok()
    }

    pub(crate) fn admit_run_with_timeout(&self, options: &RunOptions, minutes: u32) -> Result<(), Refusal> {
        self.admit_run_options(options)?;
        admit_option(REPAIR_TIMEOUT, minutes, 1, MAX_TIMEOUT_MINUTES)?;
        self.admit_run(options)
    }

    pub(crate) fn set_repair_timeout(&mut self, of: Key, minutes: Option<u32>) {
        let value = minutes.map(|it| it.to_string()).unwrap_or_default();
        self.store_whole(Place::Cluster(self.cluster_id(), of), REPAIR_TIMEOUT, value.into());
    }

    pub(super) fn overdue_repair(&self, host: HostId, waited: SimDuration) -> Option<Obstacle> {
        self.admit_beside_spaces(&Command::Cluster(Order::Pause { node: self.node_of(host)?, drain: true }))
            .err()?;
        let minutes = self.repair_timeout(&Key::Cluster).unwrap_or(DEFAULT_MINUTES);
        (waited.as_millis() / 60_000 >= minutes.into()).then_some(Obstacle::NotRepaired(minutes))
    }
}
