//! Static and dynamic memory (facts: memory §1).
//!
//! A VM with dynamic memory follows a change of its demand at once, as far as its host has room. The cluster knows only
//! the startup memory, so a VM that has grown may not fit where it is sent.

use lab_cluster::Order;
use lab_units::{Bytes, VmId};

use crate::command::WorkloadSpec;
use crate::hardware::admit_range;
use crate::refusal::{Quantity, Refusal, UpkeepRefusal};
use crate::upkeep::{UpkeepEvent, log};
use crate::version::admit_on_host;
use crate::world::{Cx, World};

pub(crate) fn admit_size(memory: Bytes) -> Result<(), Refusal> {
    admit_range(memory, Bytes::mib(32), crate::compute::vm::MAX_MEMORY, Quantity::VmMemory)
}

impl World {
    pub(crate) fn admit_memory(
        &self,
        id: VmId,
        startup: Bytes,
        dynamic: Option<(Bytes, Bytes)>,
    ) -> Result<(), Refusal> {
        self.admit_still(id)?;
        let vm = &self.vms[id];
        let (least, most) = dynamic.unwrap_or((startup, startup));
        admit_size(least).and(admit_size(most))?;
        if !(least..=most).contains(&startup) {
            return Err(UpkeepRefusal::MemoryOrder.into());
        }
        if dynamic.is_some() {
            admit_on_host(self.hosts[self.vm_place(id)].era, |rules| rules.dynamic_memory)?;
        }
        if vm.group.is_some() {
            self.database().ok_or(Refusal::ClusterNotAnswering)?;
        }
        // Windows also needs the VM off to switch dynamic memory on. The lab spares that restart.
        if startup != vm.memory || dynamic.is_none() && vm.config.dynamic.is_some() {
            self.admit_compatible(id)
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
            self.resize_guest(id, startup, cx);
            if let Some(role) = self.vms[id].group {
                self.give_wizards_order(Order::ChangeKind(role, self.kind_of_role(role)), cx);
            }
        }
        self.follow_demand(id, cx);
    }

    pub(crate) fn follow_demand(&mut self, id: VmId, cx: &mut Cx<'_>) -> Option<()> {
        let (host, vm) = (self.running_on(id).pop()?, &self.vms[id]);
        let (least, most) = vm.config.dynamic?;
        let room = Bytes(self.hosts[host].free_memory().0 + vm.assigned.0);
        let memory =
            Some(vm.config.demand?.clamp(least, most).min(room)).filter(|memory| *memory != vm.assigned)?;
        self.hypervisor_mut(host).instances.get_mut(&id)?.memory = memory;
        self.resize_guest(id, memory, cx);
        log(UpkeepEvent::Memory(id, memory), cx);
        self.tell_memory(host, cx);
        Some(())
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
        self.lay_out(id, work, cx);
    }
}
