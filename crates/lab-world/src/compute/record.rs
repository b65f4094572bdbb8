//! The changes that other parts may make to the record of a VM, and its removal.

use lab_units::{Bytes, CsvId, GroupId, HostId, Name, VmId};

use crate::fault::FaultTarget;
use crate::refusal::{Refusal, UpkeepRefusal};
use crate::state::{Vm, VmHome};
use crate::upkeep::{UpkeepEvent, log};
use crate::world::{Cx, World};

impl World {
    /// Lists the VM in the Hyper-V of this host.
    pub(crate) fn register_vm(&mut self, vm: VmId, host: HostId) {
        self.compute_part().vms[vm].registered = host;
    }

    pub(crate) fn set_vm_role(&mut self, vm: VmId, role: Option<GroupId>) {
        self.compute_part().vms.set_role(vm, role);
    }

    pub(crate) fn set_vm_guest(&mut self, vm: VmId, machine: HostId) {
        self.compute_part().vms[vm].guest = Some(machine);
    }

    pub(crate) fn set_vm_switch(&mut self, vm: VmId, switch: Option<Name>) {
        self.compute_part().vms[vm].switch = switch;
    }

    pub(crate) fn set_vm_name(&mut self, vm: VmId, name: Name) {
        self.compute_part().vms.rename(vm, name);
    }

    /// Gives the VM the virtual disk that its guest writes to, or enlarges that disk.
    pub(crate) fn set_system_vhd(&mut self, vm: VmId, size: Bytes) {
        self.compute_part().vms[vm].vhd = Some(size);
    }

    pub(crate) fn detach_system_vhd(&mut self, vm: VmId) {
        let vm = &mut self.compute_part().vms[vm];
        (vm.vhd, vm.files.open) = (None, Bytes::ZERO);
    }

    /// VMs whose files were on this volume before it was removed find them again.
    pub(crate) fn reattach_vms(&mut self, old: CsvId, csv: CsvId) {
        let gone: Vec<_> = self
            .vms
            .iter()
            .filter(|(_, vm)| vm.home == VmHome::Csv(old))
            .filter(|(id, _)| self.cluster_of_vm(*id) == Some(self.csvs[csv].cluster))
            .map(|(id, _)| id)
            .collect();
        for vm in gone {
            self.compute_part().vms.set_home(vm, VmHome::Csv(csv));
        }
    }

    pub(crate) fn admit_remove_vm(&self, id: VmId) -> Result<(), Refusal> {
        let vm = self.admit_vm_settings(id)?;
        self.admit_not_moving(id)?;
        match () {
            () if vm.group.is_some() => Err(UpkeepRefusal::VmIsRole(vm.name.clone()).into()),
            () if vm.guest.is_some() => Err(UpkeepRefusal::VmHasGuest(vm.name.clone()).into()),
            () if self.vm_instance(id).is_some() => Err(Refusal::VmNotOff(vm.name.clone())),
            () => Ok(()),
        }
    }

    pub(crate) fn remove_vm(&mut self, id: VmId, cx: &mut Cx<'_>) {
        self.forget_faults(cx, &|target| target == FaultTarget::Vm(id));
        let Some(vm) = self.drop_vm(id) else { return };
        self.forget_ports();
        log(UpkeepEvent::VmRemoved(vm.name), cx);
    }

    /// Takes a VM off every list. Its disk files stay.
    pub(crate) fn drop_vm(&mut self, id: VmId) -> Option<Vm> {
        self.release_drives(id);
        self.compute_part().controllers.retain(|other| *other != id);
        let vm = self.compute_part().vms.remove(id)?;
        self.compute_part().former_vms.push((id, vm.name.clone()));
        self.forget_downtime(id);
        self.mask_for_vm(id);
        Some(vm)
    }

    pub(crate) fn skip_vm_id(&mut self) {
        self.compute_part().vms.skip();
    }
}
