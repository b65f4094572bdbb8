//! The virtual processors of a VM. They limit where it can run, and take no processor time (facts: hyper-v §1).

use lab_cluster::host_rules;
use lab_cluster::settings::table::PROCESSOR_COUNT;
use lab_units::{HostId, Name, VmId};

use crate::limits::admit_range;
use crate::refusal::{Quantity, Refusal, UpkeepRefusal};
use crate::upkeep::edit::Owner;
use crate::world::World;

const MOST_IN_GENERATION_1: u32 = 64;

impl World {
    /// The number of virtual processors of a VM.
    #[must_use]
    pub fn vm_processors(&self, vm: VmId) -> u32 {
        self.setting(Owner::Vm(vm), "", &PROCESSOR_COUNT).number().expect("the row is a number")
    }

    /// A new count, as the store spells it. It changes only while the VM is off.
    pub(crate) fn admit_processors(&self, id: VmId, count: &Name) -> Result<(), Refusal> {
        let version = self.level_of(self.vm_place(id));
        let count =
            PROCESSOR_COUNT.read(Some(count.as_str()), version).number().expect("the row is a number");
        admit_range(count, 1, host_rules(version).vm_processors, Quantity::VmProcessors(version))?;
        if !self.vms[id].config.is_generation_2 {
            admit_range(count, 1, MOST_IN_GENERATION_1, Quantity::Generation1Processors)?;
        }
        if count == self.vm_processors(id) { Ok(()) } else { self.admit_vm_off(id) }
    }

    pub(super) fn has_processors_for(&self, vm: VmId, host: HostId) -> bool {
        self.vm_processors(vm) <= self.hosts[host].cores
    }

    pub(super) fn admit_processors_on(&self, id: VmId, host: HostId) -> Result<(), Refusal> {
        if self.has_processors_for(id, host) {
            return Ok(());
        }
        let (vm, needed, has) = (self.vms[id].name.clone(), self.vm_processors(id), self.hosts[host].cores);
        Err(UpkeepRefusal::TooManyProcessors { vm, needed, host: self.host_name(host), has }.into())
    }
}
