//! VMs on a host whose cluster service left the cluster unexpectedly (2016 and later; facts: membership §5).
//!
//! A VM on a Cluster Shared Volume loses its storage with the membership and goes to Paused-Critical. A VM on
//! a file share keeps running, Unmonitored. When the service rejoins, it decides which VMs continue. A node
//! that stays out longer than the resiliency period, by its own clock and its own copy of the setting, stops
//! them. VMs with cluster disks of their own stop at once.

use lab_cluster::{Input, Phase, StopReason, VmReport};
use lab_kernel::SimTime;
use lab_units::{HostId, VmId};

use crate::due::Due;
use crate::event::VmStop;
use crate::state::{InstanceState, Power};
use crate::world::{Cx, World};

impl World {
    /// Stops or keeps each VM after the cluster service of `host` has ended.
    pub(crate) fn stop_or_isolate_vms(&mut self, host: HostId, reason: StopReason, cx: &mut Cx<'_>) {
        let powered = self.hosts[host].power != Power::Off;
        let vms = self.clustered_vms_on(host);
        let Some(member) = self.member_mut(host) else { return };
        let joined = std::mem::take(&mut member.joined);
        member.left_gracefully = joined && reason == StopReason::Ordered;
        let meant = matches!(reason, StopReason::Ordered | StopReason::Evicted | StopReason::Quarantined);
        // A VM that has just arrived may not be in the stored database yet.
        let is_isolated =
            member.stored.isolates_node(member.node) || member.stored.isolates() && !vms.is_empty();
        let keeps = powered && !meant && is_isolated;
        if !keeps {
            member.isolated = None;
        } else if member.isolated.is_none() && joined {
            let since = cx.now();
            member.isolated = Some(since);
            cx.after(member.stored.resiliency_period(), Due::IsolationOver { host, since });
        }
        let keeps = keeps && member.isolated.is_some();
        if powered {
            for vm in vms {
                self.stop_or_isolate_vm(vm, host, keeps, cx);
            }
        }
    }

    fn stop_or_isolate_vm(&mut self, vm: VmId, host: HostId, keeps: bool, cx: &mut Cx<'_>) {
        let state = self.hosts[host].instances.get(&vm).map(|instance| instance.state);
        match state {
            Some(InstanceState::Isolated) if keeps => (),
            // The VM's storage is outside the cluster, so it keeps running unmonitored.
            Some(InstanceState::Running | InstanceState::Critical)
                if keeps && self.on_share(vm) && !self.has_disk_of_cluster(vm) && self.migration_of(vm).is_none() => {}
            Some(InstanceState::Running | InstanceState::Critical)
                // A disk with a single owner fails over at once, together with its VMs.
                if keeps && self.migration_of(vm).is_none() && !self.has_disk_of_cluster(vm) =>
            {
                self.isolate_instance(vm, host, cx);
            }
            Some(_) | None => self.stop_instance(vm, host, VmStop::ServiceEnded, cx),
        }
    }

    pub(crate) fn clustered_vms_on(&self, host: HostId) -> Vec<VmId> {
        let clustered = |vm: &VmId| self.vms.get(*vm).is_some_and(|vm| vm.group.is_some());
        self.hosts[host].instances.keys().copied().filter(clustered).collect()
    }

    /// The VMs that outlived the loss of membership: those that are paused, and those on shares.
    pub(crate) fn surviving_vms(&self, host: HostId) -> Vec<VmId> {
        let instances = &self.hosts[host].instances;
        let mut kept = self.clustered_vms_on(host);
        kept.retain(|vm| {
            instances.get(vm).is_some_and(|instance| match instance.state {
                InstanceState::Isolated => true,
                InstanceState::Running | InstanceState::Critical => self.on_share(*vm),
                InstanceState::Reserved
                | InstanceState::Starting
                | InstanceState::Blackout
                | InstanceState::Saving => false,
            })
        });
        kept
    }

    /// The hypervisor reports to a service that has just started which VMs outlived the previous one.
    pub(crate) fn report_surviving_vms(&mut self, host: HostId, cx: &mut Cx<'_>) {
        for vm in self.surviving_vms(host) {
            self.feed(host, Input::Vm { vm, report: VmReport::Found }, cx);
        }
    }

    /// Stops the isolation timer once the node is in a view.
    pub(crate) fn end_isolation_if_member(&mut self, host: HostId) {
        let member = self.hosts.get(host).and_then(|machine| machine.membership.as_ref());
        let Some(member) = member.filter(|member| !member.joined || member.isolated.is_some()) else {
            return;
        };
        if member.service.as_ref().is_some_and(|service| service.phase() == Phase::Member)
            && let Some(member) = self.member_mut(host)
        {
            (member.isolated, member.joined) = (None, true);
        }
    }

    pub(crate) fn on_isolation_over(&mut self, host: HostId, since: SimTime, cx: &mut Cx<'_>) {
        let member = self.member_mut(host);
        let Some(member) = member.filter(|member| member.isolated == Some(since)) else { return };
        member.isolated = None;
        for vm in self.surviving_vms(host) {
            self.stop_instance(vm, host, VmStop::IsolationOver, cx);
        }
    }

    /// After forced quorum, a VM can run while a node of the other side still holds it paused. Once its role is gone, no
    /// cluster service would end that copy.
    pub(super) fn stop_isolated_copies(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        let holds = |host: &HostId| {
            self.hosts[*host].instances.get(&vm).is_some_and(|it| it.state == InstanceState::Isolated)
        };
        for host in self.hosts.ids().filter(holds).collect::<Vec<_>>() {
            self.stop_instance(vm, host, VmStop::Terminated, cx);
        }
    }

    /// A host that is off keeps no VMs.
    pub(crate) fn forget_isolation(&mut self, host: HostId) {
        if let Some(member) = self.member_mut(host) {
            member.isolated = None;
        }
    }
}
