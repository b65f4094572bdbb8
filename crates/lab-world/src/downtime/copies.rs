//! Reasons that come from Hyper-V: the state of a VM, and why it stopped.
//!
//! A VM can exist on several sides of a split. Its users use one copy, and change to another if that one does better.

use lab_cluster::{GroupState, StopReason, VmFailure};
use lab_kernel::{EventId, SimTime};
use lab_units::{HostId, VmId};

use super::{Cause, Reason, VmChange, newest};
use crate::event::VmStop;
use crate::state::{InstanceState, Power, VmHome};
use crate::world::{Cx, World};

impl World {
    /// Follows a change in a copy that runs, or that is paused for the last copy of a live migration.
    pub(crate) fn record_running(&mut self, vm: VmId, host: HostId, cx: &Cx<'_>) {
        let reason = match self.state_on(vm, host) {
            Some(InstanceState::Running | InstanceState::Blackout) if self.is_hung(vm) => Some(Reason::Hung),
            Some(InstanceState::Blackout) => Some(Reason::LastCopy),
            Some(InstanceState::Running) if self.stands_still(vm) => Some(Reason::Paused),
            Some(InstanceState::Running) => self.migration_of(vm).map(|_| Reason::Copying),
            Some(_) | None => return,
        };
        if self.serving_host(vm) != Some(host) {
            let is_needed = self.is_down(vm) || self.downtime.stalled.contains(&vm);
            if !is_needed || self.stalls_on(vm, host) {
                return;
            }
            self.record(vm, VmChange::BootEnds, newest(cx));
            self.use_copy(vm, host, cx);
        }
        self.set_reason(vm, reason, newest(cx));
    }

    /// A fault has stopped the processors of a VM, or lets them go on.
    pub(crate) fn record_standstill(&mut self, vm: VmId, cx: &Cx<'_>) {
        if let Some(host) = self.serving_host(vm) {
            self.record_running(vm, host, cx);
        }
    }

    pub(crate) fn record_starting(&mut self, vm: VmId, host: HostId, restored: bool, cx: &Cx<'_>) {
        let goes_on = self.downtime_reason(vm).is_some_and(|reason| {
            matches!(reason.cause(), Cause::Planned | Cause::Ordered)
                || restored && reason == Reason::NoMemory
        });
        if self.serving_host(vm).is_some() {
            self.use_copy(vm, host, cx);
        }
        if !goes_on {
            self.set_reason(vm, Some(Reason::Restart), newest(cx));
        }
    }

    /// The first boot of a VM costs nothing, because it has no users yet.
    pub(crate) fn record_started(&mut self, vm: VmId, host: HostId, restored: bool, cx: &Cx<'_>) {
        self.forget_stop_of_role(vm, host);
        let is_first = self.serving_host(vm).is_none();
        if is_first {
            self.use_copy(vm, host, cx);
            self.record(vm, VmChange::FirstStart, newest(cx));
        }
        self.record_running(vm, host, cx);
        if !is_first && !restored && self.serving_host(vm) == Some(host) {
            self.record_boot(vm, newest(cx), cx.now());
        }
    }

    /// A live migration has completed.
    pub(crate) fn record_arrival(&mut self, vm: VmId, host: HostId, cx: &Cx<'_>) {
        self.use_copy(vm, host, cx);
        self.record_running(vm, host, cx);
    }

    fn record_boot(&mut self, vm: VmId, since: EventId, now: SimTime) {
        let until = now + self.guest_boot_time(vm);
        self.record(vm, VmChange::Boots { until }, since);
    }

    /// Windows shuts down or boots. In a VM that goes on running, only the boot shows that the shutdown was a restart.
    pub(crate) fn record_guest_power(&mut self, machine: HostId, cx: &Cx<'_>) {
        let Some(vm) = self.vm_of(machine) else { return };
        if self.hosts[machine].power == Power::ShuttingDown {
            self.current().shutdowns.insert(vm, newest(cx));
        } else if let Some(shutdown) = self.current().shutdowns.remove(&vm) {
            self.record_boot(vm, shutdown, cx.now());
        }
    }

    /// The cluster takes a guest's loss of power for a stop.
    pub(crate) fn record_guest_power_loss(&mut self, machine: HostId, cx: &Cx<'_>) {
        let is_off =
            |vm: &VmId| self.downtime_reason(*vm) == Some(Reason::Ordered) && self.vms[*vm].saved.is_none();
        if let Some(vm) = self.vm_of(machine).filter(is_off) {
            let reason = self.vms[vm].group.map_or(Reason::NoRole, |_| Reason::LeftOffline);
            self.correct_reason(vm, reason, newest(cx));
        }
    }

    /// `is_by_hand` if Hyper-V was told to save it, and not the cluster.
    pub(crate) fn record_saving(&mut self, vm: VmId, host: HostId, is_by_hand: bool, cx: &Cx<'_>) {
        let reason = match self.stop_order_for(vm) {
            _ if self.downtime_reason(vm).is_some_and(|it| it.cause() == Cause::Waiting) => return,
            Some(order) => order,
            None if is_by_hand => self.reason_for_manual_stop(vm, host),
            None => Reason::SavedToMove,
        };
        self.record_copy_down(vm, host, reason, cx);
    }

    /// A copy is paused for lack of storage.
    pub(crate) fn record_pause(&mut self, vm: VmId, host: HostId, reason: Reason, cx: &Cx<'_>) {
        self.record_copy_down(vm, host, reason, cx);
        self.update_stall(vm, cx.now(), cx);
    }

    pub(crate) fn record_isolation(&mut self, vm: VmId, host: HostId, cx: &Cx<'_>) {
        self.record_pause(vm, host, self.unless_unmonitored(vm, host, Reason::Isolated), cx);
    }

    pub(crate) fn record_stop(&mut self, vm: VmId, host: HostId, why: VmStop, cx: &Cx<'_>) {
        if self.serving_host(vm) != Some(host) {
            return;
        }
        self.current().shutdowns.remove(&vm);
        if let Some(reason) = self.reason_for_stop(vm, host, why) {
            self.record(vm, VmChange::BootEnds, newest(cx));
            self.record_copy_down(vm, host, reason, cx);
        }
        self.update_stall(vm, cx.now(), cx);
    }

    /// `None` if the reason stays: a save has given it when it began, and a live migration when it arrived.
    fn reason_for_stop(&self, vm: VmId, host: HostId, why: VmStop) -> Option<Reason> {
        let (machine, order) = (&self.hosts[host], self.stop_order_for(vm));
        let role = self.role_on(vm, host);
        let is_orderly = matches!(why, VmStop::ShutDown | VmStop::TurnedOff);
        let is_pending = role.is_some_and(|it| it.state == GroupState::OfflinePending);
        let member = machine.membership.as_ref();
        Some(match why {
            VmStop::Saved | VmStop::MovedAway => return None,
            _ if is_orderly && order == Some(Reason::VolumeMaintained) => Reason::VolumeMaintained,
            _ if is_orderly && machine.power == Power::Off => Reason::NodeStopped,
            _ if is_orderly && is_pending => order.unwrap_or(Reason::StoppedToMove),
            VmStop::Terminated if is_pending => Reason::StoppedToMove,
            // A node that returns turns off a VM that it no longer runs for the cluster.
            VmStop::TurnedOff
                if role.is_some_and(|it| it.is_down() || Some(it.owner) != member.map(|it| it.node)) =>
            {
                self.verdict_on(vm).unwrap_or(Reason::Failed)
            }
            VmStop::ShutDown | VmStop::TurnedOff => self.reason_for_manual_stop(vm, host),
            VmStop::StorageLost => Reason::NoDisk,
            // The VM was paused, and still waits for the same reason.
            VmStop::IsolationOver if !self.counts_as_running(vm) => self.downtime_reason(vm)?,
            _ if let Some(known) = self.reason_after_known_loss(vm, host) => known,
            VmStop::ServiceEnded if member.is_some_and(|it| it.last_stop == Some(StopReason::QuorumLost)) => {
                Reason::QuorumLost
            }
            VmStop::HostLost
            | VmStop::ServiceEnded
            | VmStop::GuestCrashed
            | VmStop::MadeToFail
            | VmStop::Terminated
            | VmStop::IsolationOver => self.unless_unmonitored(vm, host, Reason::Unnoticed),
        })
    }

    /// A host that shuts down stops its unclustered VMs as an administrator would.
    fn reason_for_manual_stop(&self, vm: VmId, host: HostId) -> Reason {
        let is_with_host = self.vms[vm].group.is_none() && self.hosts[host].power == Power::ShuttingDown;
        if is_with_host { Reason::NodeStopped } else { Reason::Ordered }
    }

    /// The copy on `host` no longer serves. Its users change to one that runs, if there is any.
    fn record_copy_down(&mut self, vm: VmId, host: HostId, reason: Reason, cx: &Cx<'_>) {
        if self.serving_host(vm) != Some(host) {
            return;
        }
        self.set_reason(vm, Some(reason), newest(cx));
        self.use_better_copy(vm, cx);
    }

    /// A copy has begun to stall at that time, or has ceased to.
    pub(crate) fn record_stall(&mut self, vm: VmId, since: SimTime, cx: &Cx<'_>) {
        self.update_stall(vm, since, cx);
        self.use_better_copy(vm, cx);
    }

    fn use_better_copy(&mut self, vm: VmId, cx: &Cx<'_>) {
        for host in self.downtime.other_hosts.get(&vm).cloned().unwrap_or_default() {
            if self.state_on(vm, host) == Some(InstanceState::Running) {
                self.record_running(vm, host, cx);
            }
        }
    }

    pub(crate) fn record_failed_start(&mut self, vm: VmId, failure: VmFailure, cx: &Cx<'_>) {
        let reason = match failure {
            VmFailure::NoStorage => Reason::NoDisk,
            VmFailure::NoMemory => Reason::NoMemory,
            _ => Reason::Failed,
        };
        self.record_start_blocked(vm, reason, newest(cx));
    }

    /// A VM that has ended for lack of this volume now only waits to be started.
    pub(crate) fn record_volume_back(&mut self, volume: VmHome, cx: &Cx<'_>) {
        self.revise_reasons(newest(cx), &|world, vm, reason| {
            let waits = reason == Reason::NoDisk && world.has_ended(vm);
            (waits && world.vm_homes(vm).all(|home| home == volume)).then(|| match world.verdict_on(vm) {
                _ if world.vms[vm].group.is_none() => Reason::NoRole,
                Some(order @ (Reason::Ordered | Reason::VolumeMaintained)) => order,
                Some(_) | None => Reason::Failed,
            })
        });
    }

    pub(crate) fn record_cut_off(&mut self, vm: VmId, is_cut_off: bool, cx: &Cx<'_>) {
        self.record(vm, VmChange::CutOff(is_cut_off), newest(cx));
    }

    /// Records whether the copy that is in use has waited for its disks, or not, since that time.
    fn update_stall(&mut self, vm: VmId, since: SimTime, cx: &Cx<'_>) {
        let is_stalled = self.serving_host(vm).is_some_and(|host| self.stalls_on(vm, host));
        if is_stalled != self.downtime.stalled.contains(&vm) {
            let stalled = &mut self.current().stalled;
            _ = if is_stalled { stalled.insert(vm) } else { stalled.remove(&vm) };
            self.record(vm, VmChange::Stall { is_stalled, since }, newest(cx));
        }
    }

    /// The VM's downtime records are kept.
    pub(crate) fn forget_downtime(&mut self, vm: VmId) {
        self.current().hosts.remove(&vm);
        self.current().reasons.remove(&vm);
    }

    fn use_copy(&mut self, vm: VmId, host: HostId, cx: &Cx<'_>) {
        let former = self.current().hosts.insert(vm, host).filter(|it| *it != host);
        // The source of a live migration is about to end.
        let stays = |it: &HostId| self.state_on(vm, *it).is_some_and(|it| it != InstanceState::Blackout);
        if let Some(former) = former.filter(stays) {
            let others = self.current().other_hosts.entry(vm).or_default();
            others.retain(|it| *it != former);
            others.push(former);
        }
        self.update_stall(vm, cx.now(), cx);
    }

    fn is_down(&self, vm: VmId) -> bool {
        self.downtime_reason(vm).is_some_and(|it| it != Reason::Copying)
    }

    fn stalls_on(&self, vm: VmId, host: HostId) -> bool {
        let copy = self.hosts.get(host).and_then(|it| it.instances.get(&vm));
        copy.is_some_and(|it| it.is_stalled && it.state != InstanceState::Critical)
    }

    fn state_on(&self, vm: VmId, host: HostId) -> Option<InstanceState> {
        Some(self.hosts.get(host)?.instances.get(&vm)?.state)
    }

    /// True if the copy that was in use is no longer in the memory of its host.
    pub(super) fn has_ended(&self, vm: VmId) -> bool {
        self.serving_host(vm)
            .and_then(|host| self.state_on(vm, host))
            .is_none_or(|it| it == InstanceState::Reserved)
    }

    /// True even if its guest does not answer.
    pub(super) fn counts_as_running(&self, vm: VmId) -> bool {
        matches!(self.downtime_reason(vm), None | Some(Reason::Copying | Reason::Hung | Reason::Paused))
    }
}
