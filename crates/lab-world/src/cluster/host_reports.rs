//! Reports a host's own state to its cluster service: the adapters, as NetFT would, the disks that it cannot reach, and
//! the memory available for clustered VMs, as the hypervisor would.

use lab_cluster::roles::balance::MemoryUse;
use lab_cluster::{Adapter, Adapters, CORE_GROUP, Input};
use lab_kernel::{SimDuration, SimTime};
use lab_units::{Bytes, HostId, LunId, NetworkId, NicId, VmId};

use crate::fault::{BACKUP, Fault, FaultTarget};
use crate::state::NetworkRole;
use crate::upkeep::UpkeepDue;
use crate::world::{Cx, World};

impl World {
    /// Reports the adapters if they have changed since the last report.
    pub(crate) fn report_adapters(&mut self, host: HostId, cx: &mut Cx<'_>) {
        if self.hosts.get(host).is_none_or(|machine| machine.service().is_none()) {
            return;
        }
        self.watch_networks(host, cx);
        let adapters = self.adapters_of(host);
        let Some(member) = self.member_mut(host) else { return };
        if member.adapters.as_ref() != Some(&adapters) {
            member.adapters = Some(adapters.clone());
            self.feed(host, Input::Adapters(adapters), cx);
        }
    }

    /// The adapters of a host on networks that the cluster may use.
    fn adapters_of(&self, host: HostId) -> Adapters {
        let Some(cluster) = self.cluster_of(host) else { return Adapters::default() };
        let holders = self.address_adapters(cluster, CORE_GROUP, host);
        let used = self.clusters[cluster].networks.iter().filter(|(_, role)| **role != NetworkRole::None);
        used.filter_map(|(network, role)| Some((*network, self.adapter(host, *network, *role, &holders)?)))
            .collect()
    }

    fn adapter(
        &self,
        host: HostId,
        network: NetworkId,
        role: NetworkRole,
        holders: &[NicId],
    ) -> Option<Adapter> {
        let (first, _) = self
            .adapters(host, network)
            .find(|(id, nic)| nic.has_address() && !self.is_ignored_by_cluster(*id))?;
        let open = self.cluster_nic(host, network);
        // Without a gateway to ping, a missing VLAN shows only in the heartbeats (facts: networks A4, A6).
        let has_gateway = role == NetworkRole::ClusterAndClient;
        Some(Adapter {
            enabled: open.is_some(),
            works: open.is_some_and(|nic| self.has_link(nic) && (!has_gateway || self.passes_vlan(nic))),
            clients: holders.iter().any(|nic| self.nics[*nic].network == network),
            subnet: self.subnet_of_adapter(first).map(|it| it.address.to_bits()),
        })
    }

    /// Reports the clustered disks that a host cannot reach, if they have changed since the last report.
    pub(crate) fn report_disks(&mut self, host: HostId, cx: &mut Cx<'_>) {
        let Some(member) = &self.hosts[host].membership else { return };
        let Some(service) = &member.service else { return };
        let disks = self.clusters[member.cluster].disks.keys().copied();
        // A disk that is down says nothing about one host.
        let is_lost = |lun: &LunId| self.luns[*lun].up && !self.reaches_lun(host, *lun);
        let lost: Vec<LunId> = disks.filter(is_lost).collect();
        // A hung or slow service may not have read the last report yet.
        let unread = member.held.iter().rev().find_map(|input| match input {
            Input::UnreachableDisks(disks) => Some(&disks[..]),
            _ => None,
        });
        if lost != unread.unwrap_or(service.unreachable_disks()) {
            self.feed(host, Input::UnreachableDisks(lost), cx);
        }
    }

    fn locked_vms(&self) -> Vec<VmId> {
        let locked = |fault: &Fault| match fault.target {
            FaultTarget::Vm(vm) if fault.name == BACKUP => Some(vm),
            _ => None,
        };
        self.faults.iter().filter_map(locked).collect()
    }

    /// Reports the VMs that a backup has locked to a service that has just started.
    pub(crate) fn report_locks(&mut self, host: HostId, cx: &mut Cx<'_>) {
        let locked = self.locked_vms();
        if !locked.is_empty() {
            self.feed(host, Input::LockedVms(locked), cx);
        }
    }

    /// A backup has begun or ended. In Windows the lock is part of a role's status, which every node knows.
    pub(crate) fn report_locks_to_all(&mut self, cx: &mut Cx<'_>) {
        for host in self.hosts.with_guests().ids().collect::<Vec<_>>() {
            self.feed(host, Input::LockedVms(self.locked_vms()), cx);
        }
    }

    /// Reports how much memory the host has for clustered VMs.
    pub(crate) fn report_memory(&mut self, host: HostId, cx: &mut Cx<'_>) {
        let machine = &self.hosts[host];
        // The cluster counts the startup memory of its own VMs, and nothing else.
        let counted =
            machine.instances.keys().filter_map(|vm| self.vms.get(*vm)).filter(|vm| vm.group.is_some());
        let memory: Bytes = counted.map(|vm| vm.memory).chain([machine.free_memory()]).sum();
        if machine.service().is_some() {
            self.feed(host, Input::Memory(memory), cx);
            self.feed(host, Input::MemoryUse(Box::new(self.memory_use(host))), cx);
        }
    }

    fn memory_use(&self, host: HostId) -> MemoryUse {
        let mut memory_use =
            MemoryUse { unclustered: self.hosts[host].memory_reserve(), ..MemoryUse::default() };
        for (id, instance) in self.hosts[host].instances.iter() {
            match self.vms.get(*id).filter(|vm| vm.group.is_some()) {
                None => memory_use.unclustered.0 += instance.memory.0,
                Some(vm) if vm.memory == instance.memory => (),
                Some(vm) => {
                    memory_use.growth.push((*id, instance.memory.0.cast_signed() - vm.memory.0.cast_signed()))
                }
            }
        }
        memory_use
    }

    /// Reports the memory again when an unclustered VM, or one with dynamic memory, comes or goes.
    pub(crate) fn on_memory_changed(&mut self, vm: VmId, host: HostId, cx: &mut Cx<'_>) {
        if self.vms.get(vm).is_none_or(|vm| vm.group.is_none() || vm.config.dynamic.is_some()) {
            self.report_memory(host, cx);
        }
    }

    /// The lab's clock starts at midnight.
    pub(crate) fn report_hour(&mut self, host: HostId, cx: &mut Cx<'_>) {
        let hour = cx.now().since(SimTime::ZERO).as_millis() / 3_600_000 % 24;
        self.feed(host, Input::Clock(hour as u32), cx);
        self.schedule_periodic(SimDuration::from_secs(1_800), UpkeepDue::HalfHour, cx);
    }

    pub(crate) fn on_half_hour(&mut self, cx: &mut Cx<'_>) {
        for host in self.hosts.with_guests().ids().collect::<Vec<_>>() {
            cx.set_cause(None);
            if self.hosts[host].service().is_some() {
                self.report_hour(host, cx);
            }
        }
    }
}
