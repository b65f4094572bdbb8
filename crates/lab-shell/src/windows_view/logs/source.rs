//! The logs and providers that the lab's computers write to.

use lab_units::event_log::LBFO as LBFO_PROVIDER;
use lab_world::World;

pub(crate) const SYSTEM: &str = "System";
pub(crate) const OPERATIONAL: &str = "Microsoft-Windows-FailoverClustering/Operational";
const VMMS_LOG: &str = "Microsoft-Windows-Hyper-V-VMMS-Admin";
const WORKER_LOG: &str = "Microsoft-Windows-Hyper-V-Worker-Admin";
const HIGH_AVAILABILITY_LOG: &str = "Microsoft-Windows-Hyper-V-High-Availability-Admin";
const SPACES_LOG: &str = "Microsoft-Windows-StorageSpaces-Driver/Operational";
pub(crate) const LOGS: &[&str] =
    &[SYSTEM, OPERATIONAL, HIGH_AVAILABILITY_LOG, VMMS_LOG, WORKER_LOG, SPACES_LOG];

/// A provider, and the log that it writes to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Source {
    pub log: &'static str,
    pub provider: &'static str,
}

const fn system(provider: &'static str) -> Source {
    Source { log: SYSTEM, provider }
}

pub(crate) const CLUSTERING: Source = system("Microsoft-Windows-FailoverClustering");
pub(crate) const CLUSTER_ROUTINE: Source = Source { log: OPERATIONAL, ..CLUSTERING };
pub(crate) const VMMS: Source = Source { log: VMMS_LOG, provider: "Microsoft-Windows-Hyper-V-VMMS" };
pub(crate) const WORKER: Source = Source { log: WORKER_LOG, provider: "Microsoft-Windows-Hyper-V-Worker" };
pub(crate) const HIGH_AVAILABILITY: Source =
    Source { log: HIGH_AVAILABILITY_LOG, provider: "Microsoft-Windows-Hyper-V-High-Availability" };
pub(crate) const SPACES: Source =
    Source { log: SPACES_LOG, provider: "Microsoft-Windows-StorageSpaces-Driver" };
pub(crate) const EVENT_LOG: Source = system("EventLog");
pub(crate) const POWER: Source = system("Microsoft-Windows-Kernel-Power");
pub(crate) const STOP_ERRORS: Source = system("Microsoft-Windows-WER-SystemErrorReporting");
pub(crate) const SHUTDOWN: Source = system("User32");
pub(crate) const SERVICES: Source = system("Service Control Manager");
pub(crate) const TEAMS: Source = system(LBFO_PROVIDER);
pub(crate) const ADAPTER: Source = system("e1rexpress");
pub(crate) const ISCSI: Source = system("iScsiPrt");
pub(crate) const MPIO: Source = system("mpio");
pub(crate) const DISK: Source = system("disk");
pub(crate) const NETLOGON: Source = system("NETLOGON");

pub(crate) const PROVIDERS: &[&str] = &[
    CLUSTERING.provider,
    VMMS.provider,
    WORKER.provider,
    HIGH_AVAILABILITY.provider,
    EVENT_LOG.provider,
    POWER.provider,
    STOP_ERRORS.provider,
    SHUTDOWN.provider,
    SERVICES.provider,
    SPACES.provider,
    TEAMS.provider,
    ADAPTER.provider,
    ISCSI.provider,
    MPIO.provider,
    DISK.provider,
    NETLOGON.provider,
];

/// Those of the logs or providers that this lab writes to.
pub(crate) fn in_use(world: &World, all: &[&'static str]) -> Vec<&'static str> {
    all.iter()
        .copied()
        .filter(|name| world.spaces().is_some() || !name.starts_with(SPACES.provider))
        .filter(|name| world.is_converged() || *name != TEAMS.provider)
        .collect()
}
