//! What replication does to the records of VMs.

use lab_cluster::settings::table::PROCESSOR_COUNT;
use lab_units::{HostId, Name, VmId};

use crate::command::VmSpec;
use crate::event::VmStop;
use crate::upkeep::VmConfig;
use crate::upkeep::edit::Owner;
use crate::upkeep::store::Place;
use crate::world::{Cx, World};

impl World {
    /// Creates a VM with the configuration and the first disk of another. It is off and disconnected.
    pub(crate) fn add_copy_of_vm(
        &mut self,
        of: VmId,
        name: Name,
        host: HostId,
        path: Name,
        cx: &mut Cx<'_>,
    ) -> VmId {
        let (original, id) = (self.vms[of].clone(), self.vms.next_id());
        let vhd = self.vm_drives(of).iter().find(|it| it.is_system).map(|it| it.file.size);
        self.add_vm(VmSpec { host, name, memory: original.memory, path: Some(path), vhd, switch: None }, cx);
        let copy = &mut self.compute_part().vms[id];
        copy.config = VmConfig { stopped_with_host: false, monitored: Vec::new(), ..original.config };
        copy.compatible = original.compatible;
        if let Some(count) = self.stored(Owner::Vm(of), "", PROCESSOR_COUNT.name).map(Name::from) {
            self.store_whole(Place::Machine(Owner::Vm(id)), PROCESSOR_COUNT.name, count);
        }
        self.make_way_for_first_drive(id);
        id
    }

    /// A replica has the identifier of its primary (facts: replication H21).
    pub(crate) fn share_identity(&mut self, replica: VmId, primary: VmId) {
        self.compute_part().vms[replica].identity = self.vms[primary].identity;
    }

    /// Ends a VM at once, and discards its saved state.
    pub(crate) fn stop_everywhere(&mut self, vm: VmId, why: VmStop, cx: &mut Cx<'_>) {
        for host in self.hosts.ids().collect::<Vec<_>>() {
            self.stop_instance(vm, host, why, cx);
        }
        self.compute_part().vms[vm].saved = None;
    }

    /// Registers a VM on the host that now has its volume, under this drive letter.
    pub(crate) fn register_with_volume(&mut self, id: VmId, host: HostId, letter: Option<char>) {
        let vm = &mut self.compute_part().vms[id];
        (vm.registered, vm.config.stopped_with_host) = (host, false);
        if let Some((letter, (_, folder))) = letter.zip(vm.path.as_str().split_once(':')) {
            vm.path = format!("{letter}:{folder}").into();
        }
    }
}
