//! The downtime of each VM, by cause, added up from the World's records.
//!
//! A VM counts as up from its first start, so its first boot costs nothing. During a brownout it is slow, but up. A VM that
//! the user switched off counts as neither up nor down. It is down while it is stopped or paused, while its guest boots,
//! and while its users cannot reach it. Its users also lose the time in which it runs but waits for its disk.
//!
//! A VM and its replicas have one ledger, that of their users (`copies.rs`).

mod account;
mod copies;
mod ledger;

use lab_kernel::{EventId, Log, Record, SimDuration, SimTime};
use lab_units::{Name, VmId};
use lab_world::sites::Unsaved;
use lab_world::{Event, World};

pub use copies::Failover;
pub(crate) use copies::install;
pub use lab_world::downtime::{Cause, Reason};
pub use ledger::Ledger;

/// A period with one reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    /// The column in which it is counted.
    pub cause: Cause,
    /// The exact reason within that column.
    pub reason: Reason,
    /// The event that shows that reason.
    pub event: EventId,
    pub from: SimTime,
    /// The end; the current time if the span is still open.
    pub until: SimTime,
}

/// The ledger of one VM.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AvailabilityView {
    /// The copy that serves the users.
    pub vm: VmId,
    /// The copy that ran first. Unlike `vm`, it stays the same in a failover.
    pub original: VmId,
    pub name: Name,
    /// When the VM first ran.
    pub began: SimTime,
    /// All spans in which it was down or degraded, in order and without overlaps.
    pub spans: Vec<Span>,
    /// The time in which it answered, brownouts included.
    pub up: SimDuration,
    /// The time in which it should have answered and did not.
    pub lost: SimDuration,
    /// The writes that its failovers have lost, added up.
    pub lost_data: Unsaved,
    /// When the ledger ends.
    pub now: SimTime,
}

/// When the cluster itself was down, and why. Nothing is monitored, moved or restarted then.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterView {
    pub name: Name,
    /// When the cluster was first formed.
    pub began: SimTime,
    pub spans: Vec<Span>,
}

impl AvailabilityView {
    pub fn of(&self, cause: Cause) -> SimDuration {
        account::total(self.spans.iter().filter(|span| span.cause == cause))
    }

    /// The availability, in parts per hundred thousand.
    fn per_100_000(&self) -> u64 {
        let (up, lost) = (u128::from(self.up.as_nanos()), u128::from(self.lost.as_nanos()));
        u64::try_from((up * 100_000).checked_div(up + lost).unwrap_or(100_000)).unwrap_or(0)
    }

    /// `99.951 %`: never rounded up to a hundred.
    pub fn percent(&self) -> String {
        let share = self.per_100_000();
        format!("{}.{:03} %", share / 1_000, share % 1_000)
    }
}

/// The ledgers of all VMs that ever ran, in order of creation.
pub fn availability(world: &World, log: &Log<Record<Event>>, now: SimTime) -> Vec<AvailabilityView> {
    let mut ledger = Ledger::default();
    ledger.catch_up(world, log);
    ledger.views(world, now)
}

/// A ledger that may lack the accounts of all other VMs.
pub fn of_vm(world: &World, log: &Log<Record<Event>>, vm: VmId) -> Ledger {
    let mut ledger = Ledger::only(vm);
    ledger.catch_up(world, log);
    ledger
}

#[cfg(test)]
mod tests;
