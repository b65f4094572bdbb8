//! Static and dynamic memory (facts: memory §1, §2).
//!
//! A VM with dynamic memory follows a change of its demand at once, as far as its host has room. The cluster places a
//! VM by its startup memory, so a VM that has grown may not fit where it is sent.

use lab_cluster::{Order, host_rules};
use lab_units::{Bytes, HostId, VmId, WindowsVersion};

use crate::command::WorkloadSpec;
use crate::limits::admit_range;
use crate::refusal::{Quantity, Refusal, UpkeepRefusal};
use crate::state::InstanceState;
use crate::upkeep::{UpkeepEvent, log};
use crate::version_checks::admit_on_host;
use crate::world::{Cx, World};

/// Resizing while the VM runs needs configuration version 6.2.
const FIRST_RESIZABLE_VERSION: u32 = 6;

pub(crate) fn admit_size(memory: Bytes) -> Result<(), Refusal> {
    admit_range(memory, Bytes::mib(32), crate::MAX_VM_MEMORY, Quantity::VmMemory)
}

pub(crate) fn admit_size_in(version: WindowsVersion, generation: u32, memory: Bytes) -> Result<(), Refusal> {
    let most = host_rules(version).most_vm_memory(generation);
    if memory > most && most < crate::MAX_VM_MEMORY {
        return Err(Refusal::QuantityOutOfRange(Quantity::VmMemoryIn(version)));
    }
    admit_size(memory)
}

impl World {
    pub(crate) fn admit_memory(
        &self,
        id: VmId,
        startup: Bytes,
        dynamic: Option<(Bytes, Bytes)>,
    ) -> Result<(), Refusal> {
        self.admit_not_moving(id)?;
        let (vm, version) = (&self.vms[id], self.hosts[self.vm_place(id)].version);
        let (least, most) = dynamic.unwrap_or((startup, startup));
        let generation = if vm.config.is_generation_2 { 2 } else { 1 };
        [least, most].into_iter().try_for_each(|size| admit_size_in(version, generation, size))?;
        if !(least..=most).contains(&startup) {
            return Err(UpkeepRefusal::MemoryOrder.into());
        }
        if dynamic.is_some() {
            admit_on_host(version, |rules| rules.dynamic_memory)?;
        }
        if vm.group.is_some() {
            self.database().ok_or(Refusal::ClusterNotAnswering)?;
        }
        let running = self.vm_instance(id).filter(|(_, state)| *state == InstanceState::Running);
        match (running, vm.config.dynamic, dynamic) {
            _ if (startup, dynamic) == (vm.memory, vm.config.dynamic) => Ok(()),
            (Some((host, _)), None, None) => self.admit_resize(id, host, startup),
            (Some(_), Some((old_least, old_most)), Some(_)) if startup == vm.memory => {
                let narrows = least > old_least || most < old_most;
                if narrows { Err(UpkeepRefusal::MemoryRangeNarrows(vm.name.clone()).into()) } else { Ok(()) }
            }
            _ => self.admit_vm_off(id),
        }
    }

    /// A new size for the static memory of a running VM.
    fn admit_resize(&self, id: VmId, host: HostId, memory: Bytes) -> Result<(), Refusal> {
        let (vm, machine) = (&self.vms[id], &self.hosts[host]);
        if !host_rules(machine.version).resizes_running_memory || vm.config.version < FIRST_RESIZABLE_VERSION
        {
            return Err(Refusal::VmNotOff(vm.name.clone()));
        }
        self.admit_free_memory(host, memory.saturating_sub(vm.assigned))
    }

    pub(crate) fn admit_free_memory(&self, host: HostId, needed: Bytes) -> Result<(), Refusal> {
        let free = self.hosts[host].free_memory();
        if free < needed {
            Err(Refusal::NotEnoughMemory { host: self.host_name(host), free, needed })
        } else {
            Ok(())
        }
    }

    pub(crate) fn set_memory(
        &mut self,
        id: VmId,
        startup: Bytes,
        dynamic: Option<(Bytes, Bytes)>,
        cx: &mut Cx<'_>,
    ) {
        let vm = &mut self.compute_part().vms[id];
        vm.config.dynamic = dynamic;
        if std::mem::replace(&mut vm.memory, startup) != startup {
            match self.vm_instance(id) {
                Some((host, _)) => self.resize_instance(id, host, startup, cx),
                None => self.resize_guest(id, startup, cx),
            }
            if let Some(role) = self.vms[id].group {
                self.send_wizard_order(Order::ChangeKind(role, self.kind_of_role(role)), cx);
            }
        }
        self.follow_demand(id, cx);
    }

    pub(crate) fn follow_demand(&mut self, id: VmId, cx: &mut Cx<'_>) {
        if let Some(host) = self.running_on(id).pop() {
            self.fit_to_demand(id, host, cx);
            self.grow_starved_vms(host, cx);
        }
    }

    /// Hands free memory to the VMs that want more than they have. A VM that is being copied keeps its size.
    pub(crate) fn grow_starved_vms(&mut self, host: HostId, cx: &mut Cx<'_>) {
        let is_starved = |id: VmId| self.vms.get(id).is_some_and(|vm| vm.config.demand > Some(vm.assigned));
        let starved: Vec<VmId> = (self.hosts[host].instances.iter())
            .filter(|(id, instance)| instance.state == InstanceState::Running && is_starved(**id))
            .map(|(id, _)| *id)
            .filter(|id| self.admit_not_moving(*id).is_ok())
            .collect();
        for id in starved {
            self.fit_to_demand(id, host, cx);
        }
    }

    fn fit_to_demand(&mut self, id: VmId, host: HostId, cx: &mut Cx<'_>) -> Option<()> {
        let vm = &self.vms[id];
        let (least, most) = vm.config.dynamic?;
        let room = Bytes(self.hosts[host].free_memory().0 + vm.assigned.0);
        let memory =
            Some(vm.config.demand?.clamp(least, most).min(room)).filter(|memory| *memory != vm.assigned)?;
        log(UpkeepEvent::Memory(id, memory), cx);
        self.resize_instance(id, host, memory, cx);
        Some(())
    }

    fn resize_instance(&mut self, id: VmId, host: HostId, memory: Bytes, cx: &mut Cx<'_>) {
        self.hypervisor_mut(host).instances.get_mut(&id).expect("the VM runs on this host").memory = memory;
        self.resize_guest(id, memory, cx);
        self.report_memory(host, cx);
    }

    /// A guest that has ended starts with its startup memory again.
    pub(crate) fn reset_memory(&mut self, id: VmId, cx: &mut Cx<'_>) {
        // A write would copy the VM away from the checkpoints that share it.
        if self.vms[id].config.demand.is_some() {
            self.compute_part().vms[id].config.demand = None;
        }
        if self.vms[id].assigned != self.vms[id].memory {
            self.resize_guest(id, self.vms[id].memory, cx);
        }
    }

    fn resize_guest(&mut self, id: VmId, memory: Bytes, cx: &mut Cx<'_>) {
        let vm = &mut self.compute_part().vms[id];
        vm.assigned = memory;
        let work = WorkloadSpec {
            resident: memory.pages(),
            working_set: vm.work.working_set.min(memory.pages()),
            ..vm.work
        };
        self.fit_guest_to_memory(id);
        self.fit_workload(id, work, cx);
    }
}
