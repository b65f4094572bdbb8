//! A cluster service that hangs, or reacts late. NetFT is a kernel driver: its heartbeats continue, so the
//! other nodes notice nothing.
//!
//! Inputs to such a service are queued, and are lost with its process. The driver also watches the service:
//! after ClusSvcHangTimeout it takes HangRecoveryAction (facts: membership §1).

use std::collections::VecDeque;

use lab_cluster::{ClusterService, GroupState, Input, StopReason, Wanted, Witness, rules};
use lab_kernel::SimDuration;
use lab_units::{HostId, VmId};

use crate::due::Due;
use crate::fault::{self, Fault, FaultTarget};
use crate::refusal::Refusal;
use crate::timing;
use crate::world::{Cx, World};

/// How soon a service processes its inputs.
enum Reaction {
    AtOnce,
    After(SimDuration),
    Never,
}

impl World {
    pub(crate) fn admit_service_fault(&self, target: FaultTarget) -> Result<(), Refusal> {
        let FaultTarget::Host(host) = target else { return Err(Refusal::Gone) };
        self.admit_service(host).map(|_| ())
    }

    /// True if the cluster service of this machine hangs, or is paused with its VM.
    pub(crate) fn hangs(&self, host: HostId) -> bool {
        self.has_fault(fault::NODE_HUNG, FaultTarget::Host(host)) || self.is_paused(host)
    }

    /// True if the service hangs until somebody steps in. A guest that is paused for a moment, or for a migration, goes on
    /// by itself.
    #[must_use]
    pub fn stays_hung(&self, host: HostId) -> bool {
        self.has_fault(fault::NODE_HUNG, FaultTarget::Host(host))
            || self.is_paused(host) && !self.vm_of(host).is_some_and(|vm| self.goes_on_by_itself(vm))
    }

    fn goes_on_by_itself(&self, vm: VmId) -> bool {
        use GroupState::{OfflinePending, OnlinePending};
        let group = |id| self.database_of(self.cluster_of_group(id)?)?.groups.get(&id);
        // A quick migration takes the role offline on its way.
        let is_on_its_way = self.vms[vm].group.and_then(group).is_some_and(|it| {
            it.wanted == Wanted::Online && matches!(it.state, OfflinePending | OnlinePending)
        });
        let pauses = self.has_fault(fault::VM_PAUSED, FaultTarget::Vm(vm)) && self.vms[vm].saved.is_none();
        !self.is_hung(vm) && (is_on_its_way || pauses || self.migration_of(vm).is_some())
    }

    /// True if this host's service may be out of date because it is or was hung or slow. It either has queued
    /// inputs, or lost its witness while it was not defending it.
    pub fn is_behind(&self, host: HostId) -> bool {
        let Some(member) = self.hosts[host].membership.as_ref().filter(|member| member.late) else {
            return self.is_paused(host);
        };
        let service = member.service.as_ref();
        let witness = service.and_then(ClusterService::database).and_then(|database| database.witness);
        let taken = match witness {
            Some(Witness::Disk(lun)) => !self.may_write(host, lun),
            Some(Witness::FileShare | Witness::Cloud) | None => false,
        };
        self.hangs(host) || !member.held.is_empty() || taken
    }

    fn reaction(&self, host: HostId) -> Reaction {
        if self.hangs(host) {
            Reaction::Never
        } else if self.has_fault(fault::NODE_SLOW, FaultTarget::Host(host)) {
            Reaction::After(timing::SLOW_REACTION)
        } else {
            Reaction::AtOnce
        }
    }

    /// Marks the service as having been hung or slow.
    pub(crate) fn mark_late(&mut self, target: FaultTarget) {
        let FaultTarget::Host(host) = target else { return };
        if let Some(member) = self.member_mut(host) {
            member.late = true;
        }
    }

    pub(crate) fn reacts_at_once(&self, host: HostId) -> bool {
        matches!(self.reaction(host), Reaction::AtOnce)
    }

    /// Queues an input, or returns it if the service can process it now.
    pub(crate) fn queue_input(&mut self, host: HostId, input: Input, cx: &mut Cx<'_>) -> Option<Input> {
        let run = self.hosts.get(host)?.membership.as_ref()?.run;
        match self.reaction(host) {
            Reaction::AtOnce => return Some(input),
            Reaction::After(delay) => {
                cx.after(delay, Due::React { host, run });
            }
            Reaction::Never => (),
        }
        self.member_mut(host)?.held.push_back(input);
        None
    }

    /// Lets a slow service process its oldest queued input.
    pub(crate) fn process_queued_input(&mut self, host: HostId, run: u32, cx: &mut Cx<'_>) {
        if self.hangs(host) {
            return;
        }
        let member = self.member_mut(host);
        let waits = member.filter(|member| member.run == run).and_then(|member| member.held.pop_front());
        if let Some(input) = waits {
            self.process_input(host, input, cx);
        }
    }

    /// Lets a recovered service process all its queued inputs.
    pub(crate) fn process_all_queued_inputs(&mut self, target: FaultTarget, cx: &mut Cx<'_>) {
        let FaultTarget::Host(host) = target else { return };
        let Some(member) = self.member_mut(host) else {
            return;
        };
        let held: VecDeque<Input> = std::mem::take(&mut member.held);
        let run = member.run;
        for input in held {
            self.feed_run(host, run, input, cx);
        }
    }

    /// Clears the faults and queued inputs of a process that has ended.
    pub(crate) fn clear_service_faults(&mut self, host: HostId) {
        for name in [fault::NODE_HUNG, fault::NODE_SLOW] {
            self.drop_fault(Fault { name, target: FaultTarget::Host(host) });
        }
        if let Some(member) = self.member_mut(host) {
            member.held.clear();
        }
    }

    pub(crate) fn watch_hang(&mut self, target: FaultTarget, cx: &mut Cx<'_>) {
        self.mark_late(target);
        let FaultTarget::Host(host) = target else { return };
        if let Some(member) = self.member_mut(host) {
            member.hangs_since = cx.now();
            cx.after(rules(member.stored.version).hang_limit, Due::HangLimit { host, since: cx.now() });
        }
    }

    /// Handles the expiry of ClusSvcHangTimeout.
    pub(crate) fn on_hang_timeout(&mut self, host: HostId, since: lab_kernel::SimTime, cx: &mut Cx<'_>) {
        let member = self.hosts.get(host).and_then(|machine| machine.membership.as_ref());
        let Some(member) = member.filter(|member| member.hangs_since == since) else { return };
        let stops_windows = rules(member.stored.version).hang_stops_windows;
        if !self.hangs(host) {
            return;
        }
        if stops_windows {
            self.halt(&[host], crate::Event::StopError, cx);
            self.power_on(host, cx);
        } else {
            self.on_service_ended(host, StopReason::Killed, cx);
        }
    }
}
