//! Why a VM does not serve its users. Only the lab knows this.
//!
//! The World decides the reason at the moment it changes, and records that beside the log. No rule reads the records.
//! `copies.rs` follows what Hyper-V does with a VM, and `cluster.rs` what the cluster decides about one that is down.

mod cluster;
mod copies;
mod reason;

use lab_kernel::{EventId, Log, SimTime};
use lab_units::map::{Map, Set};
use lab_units::{ClusterId, GroupId, HostId, VmId};

use crate::world::{Cx, World};

pub use reason::{Cause, Reason};

crate::parts::part!(downtime_part -> DowntimePart);

/// One change, with the event that shows it. It has the time of that event.
#[derive(Clone, Copy, Debug)]
pub struct Entry {
    pub event: EventId,
    pub change: Change,
}

#[derive(Clone, Copy, Debug)]
pub enum Change {
    Vm(VmId, VmChange),
    /// Why no node of the cluster has a view; `None` once one has.
    Cluster(ClusterId, Option<Reason>),
}

#[derive(Clone, Copy, Debug)]
pub enum VmChange {
    /// Nothing is recorded of a VM before this.
    FirstStart,
    /// Why the VM is down or degraded from now on; `None` if Hyper-V runs it normally.
    Reason(Option<Reason>),
    /// The current stop has turned out to be for this reason, as when a VM that was saved to move goes nowhere.
    Corrected(Reason),
    Boots {
        until: SimTime,
    },
    /// The VM's guest, if it was booting, has stopped doing so.
    BootEnds,
    /// The VM's users have lost the network to it, or have it back.
    CutOff(bool),
    /// A stall has no event, so it has a time of its own.
    Stall {
        is_stalled: bool,
        since: SimTime,
    },
}

/// What the World needs to decide the next reason.
#[derive(Clone, Debug, Default)]
pub(crate) struct Current {
    /// For each VM that has run, the host of the copy that its users use or last used.
    hosts: Map<VmId, HostId>,
    /// The hosts on which they have left a copy behind. It may have ended since.
    other_hosts: Map<VmId, Vec<HostId>>,
    /// The VMs that are down or degraded.
    reasons: Map<VmId, Reason>,
    /// The VMs whose users wait for a disk.
    stalled: Set<VmId>,
    /// When Windows began to shut down in a VM that goes on running.
    shutdowns: Map<VmId, EventId>,
    /// The roles that an administrator has told to go offline, until they are.
    stop_orders: Map<GroupId, Reason>,
    /// Why a role is failed or offline. Its VM may outlive that on a node that is cut off.
    verdicts: Map<GroupId, Reason>,
    /// Each cluster that has formed, and why it is down.
    clusters: Map<ClusterId, Option<Reason>>,
}

/// The event that was logged last.
fn newest(cx: &Cx<'_>) -> EventId {
    EventId(cx.events().saturating_sub(1) as u32)
}

impl World {
    /// All changes so far, oldest first.
    pub fn downtime_log(&self) -> &Log<Entry> {
        &self.downtime_log
    }

    /// Why a VM is stopped, paused or being copied. A boot, a stall and a broken network are not among these reasons.
    pub fn downtime_reason(&self, vm: VmId) -> Option<Reason> {
        self.downtime.reasons.get(&vm).copied()
    }

    /// The host of the copy that a VM's users use or last used; `None` if it never ran.
    fn serving_host(&self, vm: VmId) -> Option<HostId> {
        self.downtime.hosts.get(&vm).copied()
    }

    fn current(&mut self) -> &mut Current {
        self.downtime_part().downtime
    }

    fn record(&mut self, vm: VmId, change: VmChange, event: EventId) {
        if self.serving_host(vm).is_some() {
            self.downtime_part().downtime_log.push(Entry { event, change: Change::Vm(vm, change) });
        }
    }

    fn set_reason(&mut self, vm: VmId, reason: Option<Reason>, event: EventId) {
        if self.serving_host(vm).is_some() && self.downtime_reason(vm) != reason {
            let reasons = &mut self.current().reasons;
            _ = match reason {
                Some(reason) => reasons.insert(vm, reason),
                None => reasons.remove(&vm),
            };
            self.record(vm, VmChange::Reason(reason), event);
        }
    }

    fn correct_reason(&mut self, vm: VmId, reason: Reason, event: EventId) {
        self.current().reasons.insert(vm, reason);
        self.record(vm, VmChange::Corrected(reason), event);
    }

    /// Gives each VM that is down the reason that `next` returns for it, if any.
    fn revise_reasons(&mut self, event: EventId, next: &dyn Fn(&Self, VmId, Reason) -> Option<Reason>) {
        let down = self.downtime.reasons.iter();
        let changes: Vec<_> =
            down.filter_map(|(vm, reason)| Some((*vm, next(self, *vm, *reason)?))).collect();
        for (vm, reason) in changes {
            self.set_reason(vm, Some(reason), event);
        }
    }
}
