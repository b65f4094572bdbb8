//! The options of an updating run, with their defaults and bounds (facts: updating §1).

use lab_cluster::Failback;
use lab_kernel::SimDuration;
use lab_units::HostId;

use crate::limits::admit_once;
use crate::refusal::{Refusal, UpkeepRefusal};
use crate::timing;
use crate::world::World;

const MAX_RETRIES: u32 = 64;
/// Less than a day, after which a run fails a node in any stage.
pub(super) const MAX_TIMEOUT_MINUTES: u32 = 1_439;

/// The parameters of `Invoke-CauRun`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RunOptions {
    /// MaxFailedNodes; unless set, about a third of the nodes.
    pub max_failed: Option<u32>,
    pub max_retries: u32,
    pub requires_all_online: bool,
    pub reboot_minutes: u32,
    /// NodeOrder: these nodes go first.
    pub order: Vec<HostId>,
    /// FailbackMode; `None` is NoFailback.
    pub failback: Option<Failback>,
    pub stop_after: Option<SimDuration>,
}

impl Default for RunOptions {
    fn default() -> Self {
        Self {
            max_failed: None,
            max_retries: 3,
            requires_all_online: false,
            reboot_minutes: (timing::UPDATE_RESTART.as_millis() / 60_000) as u32,
            order: Vec::new(),
            failback: Some(Failback::Immediate),
            stop_after: None,
        }
    }
}

impl RunOptions {
    /// The nodes that may fail without ending the run. The rounding of the default is assumed.
    pub(super) fn allowed_failures(&self, nodes: usize) -> u32 {
        self.max_failed.unwrap_or((nodes as u32 / 3).max(1))
    }

    pub(super) fn reboot_timeout(&self) -> SimDuration {
        SimDuration::from_secs(60) * u64::from(self.reboot_minutes)
    }
}

impl World {
    pub(crate) fn admit_run_options(&self, options: &RunOptions) -> Result<(), Refusal> {
        let others = (self.admit_aware_updating()?.nodes.len() as u32).saturating_sub(1);
        admit_option("MaxFailedNodes", options.max_failed.unwrap_or(0), 0, others)?;
        admit_option("MaxRetriesPerNode", options.max_retries, 0, MAX_RETRIES)?;
        admit_option("RebootTimeoutMinutes", options.reboot_minutes, 1, MAX_TIMEOUT_MINUTES)?;
        for host in &options.order {
            let name = &self.hosts.get(*host).ok_or(Refusal::Gone)?.name;
            self.node_of(*host).ok_or_else(|| Refusal::NotANode(name.clone()))?;
        }
        admit_once(&options.order, |host| self.host_name(host))
    }
}

pub(super) fn admit_option(name: &'static str, value: u32, low: u32, high: u32) -> Result<(), Refusal> {
    if (low..=high).contains(&value) {
        Ok(())
    } else {
        Err(UpkeepRefusal::OptionOutOfRange(name, low, high).into())
    }
}
