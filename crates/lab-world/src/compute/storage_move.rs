//! Storage migration moves a running VM's files. A shared-nothing migration then moves its memory to another
//! host as well (facts: migration §6).
//!
//! ```text
//!   copy: files are read and written; what the guest writes goes to both
//!     -> mirror: both are the same -> the VM uses the new files          (storage migration)
//!                                  -> live migration of the memory       (shared nothing)
//! ```
//! The old files stay complete until the switch, so the VM keeps them if anything fails before then.

use lab_cluster::VmFailure;
use lab_units::{Bytes, HostId, Name, NetworkId, VmId};

use crate::command::Feature;
use crate::due::Due;
use crate::event::Event;
use crate::refusal::{GuestRefusal, Refusal, UpkeepRefusal, admitted};
use crate::state::{Instance, InstanceState, Purpose, VmHome};
use crate::timing;
use crate::version_checks::admit_on_host;
use crate::world::{Cx, World};

/// The destination of a storage migration.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct StorageMove {
    /// The storage.
    pub home: VmHome,
    pub path: Name,
    /// The host, if it goes to another.
    pub to: Option<HostId>,
}

impl World {
    pub(crate) fn admit_move_storage(
        &self,
        id: VmId,
        to: Option<HostId>,
        path: &Name,
    ) -> Result<(), Refusal> {
        let vm = self.vms.get(id).ok_or(Refusal::Gone)?;
        let from = self.vm_place(id);
        for host in [from].into_iter().chain(to) {
            let machine = self.admit_has_feature(host, Feature::HyperV)?;
            admit_on_host(machine.version, |rules| rules.smb_and_storage_migration)?;
        }
        if vm.moving.is_some() || self.migration_of(id).is_some() || self.transfers.contains_key(&id) {
            return Err(Refusal::VmMoving(vm.name.clone()));
        }
        self.admit_unheld(id)?;
        if self.vhds_of(id).next().is_some() {
            return Err(GuestRefusal::VhdStays(vm.name.clone()).into());
        }
        let home = self.home_of(to.unwrap_or(from), path)?;
        self.admit_space(vm, home)?;
        self.admit_disks_in(id, to.unwrap_or(from), path)?;
        match to {
            Some(to) => self.admit_shared_nothing(id, from, to),
            None if home == vm.home && vm.path == *path => Err(Refusal::AlreadySo),
            None if vm.group.is_some() && self.disk_under(id).is_some() => {
                Err(UpkeepRefusal::FilesOnClusterDisk(vm.name.clone()).into())
            }
            None if vm.group.is_some() && !self.shared_home(home) => {
                Err(Refusal::VmNotOnClusterStorage(vm.name.clone()))
            }
            None => Ok(()),
        }
    }

    fn admit_shared_nothing(&self, id: VmId, from: HostId, to: HostId) -> Result<(), Refusal> {
        let (vm, target) = (&self.vms[id], &self.hosts[to]);
        if vm.group.is_some() {
            return Err(UpkeepRefusal::MovedByCluster(vm.name.clone()).into());
        }
        if from == to {
            return Err(Refusal::AlreadySo);
        }
        if !self.vm_instance(id).is_some_and(|(_, state)| state.runs()) {
            return Err(self.not_running(id));
        }
        if vm.dvd {
            return Err(Refusal::VmHasLocalMedia(vm.name.clone()));
        }
        if let Some(switch) = self.switches_of(id).find(|name| !target.has_switch(name.as_str())) {
            return Err(Refusal::NoSuchSwitch { switch: switch.clone(), host: target.name.clone() });
        }
        self.admit_free_memory(to, vm.assigned)?;
        self.admit_processors_on(id, to)?;
        self.admit_second_hop(from, to)?;
        if !self.runs_version(to, vm.config.version) {
            return Err(UpkeepRefusal::VersionNotSupported(vm.name.clone(), target.name.clone()).into());
        }
        if !target.migration_port {
            return Err(UpkeepRefusal::MigrationsBlocked(target.name.clone()).into());
        }
        self.check_compatible(id, from, to).and(self.guest_san_ready(id, to)).map_err(|why| match why {
            VmFailure::Processor => {
                Refusal::ProcessorsDiffer { from: self.host_name(from), to: target.name.clone() }
            }
            _ => UpkeepRefusal::DisksStay(vm.name.clone(), target.name.clone()).into(),
        })?;
        match self.network_between(from, to) {
            Some(_) => Ok(()),
            None => Err(Refusal::HostsNotConnected {
                from: self.host_name(from),
                to: self.hosts[to].name.clone(),
            }),
        }
    }

    /// The oldest network that connects two hosts, for moves outside a cluster.
    pub(crate) fn network_between(&self, from: HostId, to: HostId) -> Option<NetworkId> {
        self.networks.ids().find(|network| self.path(from, to, *network) && self.path(to, from, *network))
    }

    pub(crate) fn move_storage(&mut self, vm: VmId, to: Option<HostId>, path: Name, cx: &mut Cx<'_>) {
        let from = self.vm_place(vm);
        let home = admitted(self.home_of(to.unwrap_or(from), &path));
        let stays = self.shared_home(home) && (home, &path) == (self.vms[vm].home, &self.vms[vm].path);
        self.compute_part().vms[vm].moving = Some(StorageMove { home, path, to });
        self.compute_part().vms.moved.insert(vm);
        cx.emit_as_cause(Event::StorageMoveStarted { vm, from, to });
        // No copy is needed if the other host can open the files in place.
        if stays { self.on_mirrored(vm, cx) } else { self.begin_transfer(vm, from, Purpose::CopyFiles, cx) }
    }

    /// The bytes of a VM's files: its first disk is copied whole, and the others by the space that they take.
    pub fn file_bytes(&self, vm: VmId) -> Bytes {
        let data = self.attached_drives(vm).filter(|it| !it.is_system).map(|it| self.space_of(&it.file));
        data.chain([self.vms[vm].vhd.unwrap_or(Bytes::mib(1))]).sum()
    }

    /// All files have been copied; from now on both are kept the same until the VM changes over.
    pub(crate) fn on_files_copied(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        cx.after(timing::MIRROR, Due::Mirrored { vm });
    }

    pub(crate) fn on_mirrored(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        let Some(plan) = self.vms.get(vm).and_then(|vm| vm.moving.clone()) else { return };
        let (from, guest) = (self.vm_place(vm), &self.vms[vm]);
        let target = self.lun_at(plan.home).filter(|_| plan.home != guest.home);
        if let Some(lun) = target.filter(|lun| !self.has_blocks_for(*lun, guest.files.size())) {
            cx.emit_as_cause(Event::PoolExhausted { array: self.luns[lun].array, lun });
            return self.fail_storage_move(vm, cx);
        }
        match plan.to {
            _ if !self.may_open_other_homes(from, vm) => self.fail_storage_move(vm, cx),
            None if self.may_open(from, plan.home) => self.switch_to_new_files(vm, cx),
            Some(to) if self.admit_shared_nothing(vm, from, to).is_ok() => {
                self.migrate_memory_after_files(vm, from, to, cx)
            }
            None | Some(_) => self.fail_storage_move(vm, cx),
        }
    }

    fn migrate_memory_after_files(&mut self, vm: VmId, from: HostId, to: HostId, cx: &mut Cx<'_>) {
        let network = self.network_between(from, to).expect("the hosts were just found connected");
        let (state, memory, run) = (InstanceState::Reserved, self.vms[vm].assigned, self.vms[vm].runs);
        self.hypervisor_mut(to)
            .instances
            .insert(vm, Instance { state, memory, waiting: None, is_stalled: false, run });
        self.on_memory_changed(vm, to, cx);
        self.begin_copy(vm, from, to, network, lab_kernel::SimDuration::ZERO, cx);
    }

    /// The storage migration that is taking the VM to this host, if any.
    pub(crate) fn storage_move_towards(&self, vm: VmId, to: HostId) -> Option<&StorageMove> {
        self.vms[vm].moving.as_ref().filter(|plan| plan.to == Some(to))
    }

    /// The VM uses the new files; the old ones are deleted.
    pub(crate) fn switch_to_new_files(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        let Some(plan) = self.compute_part().vms[vm].moving.take() else { return };
        let guest = &mut self.compute_part().vms[vm];
        guest.path = plan.path;
        self.compute_part().vms.set_home(vm, plan.home);
        self.move_drives_to_folder(vm);
        cx.emit_as_cause(Event::StorageMoved(vm));
        self.on_drives_changed(vm, cx);
        if self.lun_of(&self.vms[vm]).is_some_and(|lun| !self.write_blocks(lun, self.data_on(lun), cx)) {
            self.on_storage_changed(cx);
        }
        self.schedule_rate_update(cx);
    }

    /// A host that goes down forgets the files that it was sending or receiving.
    pub(crate) fn fail_file_copies_of(&mut self, host: HostId, cx: &mut Cx<'_>) {
        let needs_host = |vm: &VmId| {
            self.vms[*vm]
                .moving
                .as_ref()
                .is_some_and(|plan| plan.to == Some(host) || self.vm_place(*vm) == host)
        };
        let copies: Vec<VmId> = self.vms.ids().filter(needs_host).collect();
        copies.into_iter().for_each(|vm| self.abort_file_copy(vm, cx));
    }

    /// Ends a move of files, whether they are still being copied or only kept the same.
    pub(crate) fn abort_file_copy(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        self.end_transfer(vm, cx);
        self.fail_storage_move(vm, cx);
    }

    /// Discards the copy. The VM keeps its old files.
    pub(crate) fn fail_storage_move(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        if self.compute_part().vms[vm].moving.take().is_some() {
            cx.emit_as_cause(Event::StorageMoveFailed(vm));
        }
    }
}
