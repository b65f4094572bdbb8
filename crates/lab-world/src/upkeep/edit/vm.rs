//! The name, network adapters and disk files of a VM.

use lab_cluster::VmFailure;
use lab_cluster::settings::table::PROCESSOR_COUNT;
use lab_units::{Bytes, HostId, Name, VmId};

use super::{Owner, Stored};
use crate::guest_os::Vhd;
use crate::limits::{Limit, admit_count, admit_name};
use crate::refusal::{GuestRefusal, Refusal, StorageRefusal, UpkeepRefusal, admitted};
use crate::state::VmHome;
use crate::upkeep::store::{Place, vm_row};
use crate::world::{Cx, World};

/// The key of the path of the disk that a VM was created with.
const DISK_PATH: &str = "DiskPath";
/// The key that says that a VM no longer has its stock disk.
const DETACHED: &str = "DiskDetached";
const STOCK_DISK: Bytes = Bytes::gib(40);
/// The key under which the console stores a DVD drive and its medium.
pub const DVD_DRIVE: &str = "DvdDrive";
/// What is stored in place of the medium if the drive has none.
pub const DVD_EMPTY: &str = "Empty";
/// What is stored in place of the medium if the drive is gone.
pub const DVD_REMOVED: &str = "Removed";
/// Two IDE controllers with two places each, one of which the DVD drive has (facts: storage §8).
const IDE_DISKS: usize = 3;

/// A change of a VM. Adapters go by name, disks by path.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum VmEdit {
    Store(Stored),
    /// Renames it; its role and its files keep their names.
    Rename(Name),
    /// Adds an adapter, on a switch or on none.
    AddAdapter(Name, Option<Name>),
    /// Connects an adapter to a switch, or to none.
    Connect(Name, Option<Name>),
    RenameAdapter(Name, Name),
    RemoveAdapter(Name),
    /// Attaches a disk file; if true, to IDE.
    Attach(Name, bool),
    Detach(Name),
    /// Enlarges a disk file.
    Resize(Name, Bytes),
    /// Copies its disk files to a subfolder of this folder, even while it runs.
    Export(Name),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct VmAdapter {
    pub name: Name,
    pub switch: Option<Name>,
}

/// A disk file that one VM has to itself.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Drive {
    pub(crate) vm: VmId,
    pub file: Vhd,
    /// On IDE, else on SCSI.
    pub ide: bool,
    /// The disk that the guest writes to, and that grows.
    pub is_system: bool,
}

/// Whether every node finds an ISO at this path, so that it keeps no VM from moving.
pub fn is_shared_medium(path: &str) -> bool {
    path.starts_with(r"\\") || path.to_ascii_lowercase().starts_with(r"c:\clusterstorage\")
}

/// Whether the stored value of a DVD drive is a medium that only one host has.
pub fn is_local_medium(stored: &str) -> bool {
    ![DVD_EMPTY, DVD_REMOVED].contains(&stored) && !is_shared_medium(stored)
}

impl World {
    /// The adapters of a VM; those that its guest uses come first.
    pub fn vm_adapters(&self, id: VmId) -> Vec<VmAdapter> {
        let (vm, edited) = (&self.vms[id], self.edited_adapters(id));
        let Some(guest) = vm.guest else {
            let only = || vec![VmAdapter { name: "Network Adapter".into(), switch: vm.switch.clone() }];
            return edited.map_or_else(only, <[_]>::to_vec);
        };
        let used =
            self.nics.of(guest).map(|nic| VmAdapter { name: nic.name.clone(), switch: nic.switch.clone() });
        used.chain(self.further_adapters(id).iter().cloned()).collect()
    }

    fn edited_adapters(&self, vm: VmId) -> Option<&[VmAdapter]> {
        self.devices.adapters.iter().find(|(its, _)| *its == vm).map(|(_, all)| all.as_slice())
    }

    pub(crate) fn further_adapters(&self, vm: VmId) -> &[VmAdapter] {
        self.edited_adapters(vm).and_then(|all| all.get(1..)).unwrap_or_default()
    }

    /// The disk files that a VM has to itself.
    pub fn vm_drives(&self, id: VmId) -> Vec<Drive> {
        self.first_drive(id).into_iter().chain(self.attached_drives(id).cloned()).collect()
    }

    /// The disk that a VM was created with, while it has that.
    pub(super) fn first_drive(&self, id: VmId) -> Option<Drive> {
        let (vm, stored) = (&self.vms[id], |key| self.stored(Owner::Vm(id), "", key));
        let stock = || (id.0 < self.devices.stock_disks && stored(DETACHED).is_none()).then_some(STOCK_DISK);
        let size =
            vm.vhd.or_else(stock).filter(|_| !self.attached_drives(id).any(|drive| drive.is_system))?;
        let ide = !vm.config.is_generation_2;
        let usual = || format!(r"{}\{}.{}", vm.path, vm.name, if ide { "vhd" } else { "vhdx" }).into();
        let path = stored(DISK_PATH).map_or_else(usual, Name::from);
        Some(Drive { vm: id, file: Vhd { path, home: vm.home, size, lun: None }, ide, is_system: true })
    }

    /// Gives the first VMs a disk for reports. A real one would change how long stored runs take to move their files.
    pub(crate) fn with_stock_disks(mut self, vms: u32) -> World {
        self.upkeep_part().devices.stock_disks = vms;
        self
    }

    pub(crate) fn has_shared_medium(&self, vm: VmId) -> bool {
        self.all_stored(Owner::Vm(vm)).any(|it| it.key.is(DVD_DRIVE) && is_shared_medium(it.value.as_str()))
    }

    pub(crate) fn eject_local_media(&mut self, vm: VmId) {
        let drives = self.all_stored(Owner::Vm(vm)).filter(|it| it.key.is(DVD_DRIVE));
        for drive in Vec::from_iter(drives.filter(|it| is_local_medium(it.value.as_str())).cloned()) {
            self.store(Place::Machine(Owner::Vm(vm)), Stored { value: DVD_EMPTY.into(), ..drive });
        }
    }

    pub(crate) fn attached_drives(&self, vm: VmId) -> impl Iterator<Item = &Drive> {
        self.devices.drives.iter().filter(move |drive| drive.vm == vm)
    }

    /// Refuses a file that was attached to one VM.
    pub(crate) fn admit_unattached(&self, home: VmHome, path: &Name) -> Result<(), Refusal> {
        let found =
            self.devices.drives.iter().find(|it| it.file.home == home && it.file.path.is(path.as_str()));
        let user = found.and_then(|drive| self.vms.get(drive.vm));
        user.map_or(Ok(()), |vm| Err(GuestRefusal::VhdAttached(path.clone(), vm.name.clone()).into()))
    }

    /// The first reason why a VM cannot migrate live to a host while its files stay.
    pub fn obstacle_to_move(&self, vm: VmId, to: HostId) -> Option<VmFailure> {
        self.can_host(vm, to).and_then(|()| self.check_compatible(vm, self.vm_place(vm), to)).err()
    }

    pub(super) fn admit_vm_edit(&self, id: VmId, edit: &VmEdit) -> Result<(), Refusal> {
        self.admit_not_moving(id)?;
        let (vm, adapters) = (&self.vms[id], self.vm_adapters(id));
        let is_free = |name| admit_name(name, adapters.iter().map(|it| &it.name));
        let is_there =
            |name: &Name| adapters.iter().find(|it| it.name == *name).map(drop).ok_or(Refusal::Gone);
        let may_plug =
            || if vm.config.takes_adapters_while_running() { Ok(()) } else { self.admit_vm_off(id) };
        match edit {
            VmEdit::Store(stored) => {
                stored.admit(vm_row(&stored.key))?;
                if stored.key.is(PROCESSOR_COUNT.name) {
                    self.admit_processors(id, &stored.value)
                } else {
                    Ok(())
                }
            }
            VmEdit::Attach(path, ide) => self.admit_attach(id, path, *ide),
            VmEdit::Detach(path) if self.changeable_drive(id, path)?.is_system => self.admit_vm_off(id),
            VmEdit::Detach(_) => Ok(()),
            VmEdit::Export(folder) => self.admit_export(id, folder),
            VmEdit::Resize(path, size) => {
                self.admit_growth(self.vm_place(id), &self.changeable_drive(id, path)?.file, *size)
            }
            _ if vm.guest.is_some() || self.cloud.is_some() => {
                Err(UpkeepRefusal::VmIsWired(vm.name.clone()).into())
            }
            VmEdit::Rename(name) => admit_name(
                name,
                self.vms.values().map(|it| &it.name).filter(|other| **other != vm.name || *other == name),
            ),
            VmEdit::AddAdapter(name, switch) => {
                is_free(name)?;
                admit_count(adapters.len(), Limit::ADAPTERS)?;
                may_plug()?;
                self.admit_any_switch(id, switch.as_ref())
            }
            VmEdit::Connect(name, switch) => {
                is_there(name).and_then(|()| self.admit_any_switch(id, switch.as_ref()))
            }
            VmEdit::RenameAdapter(name, to) => is_there(name).and_then(|()| is_free(to)),
            VmEdit::RemoveAdapter(name) => is_there(name).and_then(|()| may_plug()),
        }
    }

    fn admit_any_switch(&self, vm: VmId, switch: Option<&Name>) -> Result<(), Refusal> {
        switch.map_or(Ok(()), |switch| self.admit_guest_switch(vm, switch))
    }

    fn admit_attach(&self, id: VmId, path: &Name, ide: bool) -> Result<(), Refusal> {
        let (vm, file) = (&self.vms[id], &self.vhds[self.find_vhd(self.vm_place(id), path)?]);
        if file.lun.is_some() {
            return Err(UpkeepRefusal::VhdIsShared(path.clone()).into());
        }
        if ide && vm.config.is_generation_2 {
            return Err(UpkeepRefusal::NoIde(vm.name.clone()).into());
        }
        if !ide {
            return admit_count(
                self.vm_drives(id).iter().filter(|drive| !drive.ide).count(),
                Limit::SCSI_DISKS,
            );
        }
        if !self.has_free_ide_slot(id) {
            return Err(StorageRefusal::ControllerFull(vm.name.clone()).into());
        }
        self.admit_vm_off(id)
    }

    /// Disk files and passed-through disks share the slots.
    pub(crate) fn has_free_ide_slot(&self, id: VmId) -> bool {
        let vm = &self.vms[id];
        // A stock disk does not count, because stored runs have given its place to another.
        let first = self.first_drive(id).filter(|drive| drive.ide && vm.vhd.is_some());
        let files = first.iter().chain(self.attached_drives(id).filter(|drive| drive.ide)).count();
        files + vm.pass_through.iter().filter(|disk| disk.ide).count() < IDE_DISKS
    }

    /// A disk without checkpoints; on IDE only while the VM is off.
    fn changeable_drive(&self, id: VmId, path: &Name) -> Result<Drive, Refusal> {
        let vm = &self.vms[id];
        let drive = self.vm_drives(id).into_iter().find(|drive| drive.file.path == *path);
        let drive = drive.ok_or_else(|| GuestRefusal::VhdNotAttached(path.clone(), vm.name.clone()))?;
        if !vm.files.checkpoints.is_empty() {
            return Err(UpkeepRefusal::HasCheckpoints(vm.name.clone()).into());
        }
        if drive.ide {
            self.admit_vm_off(id)?;
        }
        Ok(drive)
    }

    pub(crate) fn edit_vm(&mut self, id: VmId, edit: VmEdit, cx: &mut Cx<'_>) {
        let (owner, mut adapters) = (Owner::Vm(id), self.vm_adapters(id));
        let place = |all: &[VmAdapter], name: &Name| all.iter().take_while(|it| it.name != *name).count();
        match edit {
            VmEdit::Store(stored) => return self.store(Place::Machine(owner), stored),
            VmEdit::Rename(name) => return self.rename_vm(id, name),
            VmEdit::Attach(path, ide) => return self.attach_drive(id, &path, ide, cx),
            VmEdit::Detach(path) => return self.detach_drive(id, &path, cx),
            VmEdit::Export(folder) => return self.export(id, &folder, cx),
            VmEdit::Resize(path, size) => return self.resize_drive(id, &path, size, cx),
            VmEdit::AddAdapter(name, switch) => adapters.push(VmAdapter { name, switch }),
            VmEdit::Connect(name, switch) => {
                let at = place(&adapters, &name);
                adapters[at].switch = switch;
            }
            VmEdit::RenameAdapter(name, to) => {
                self.move_stored(owner, name.as_str(), Some(&to));
                let at = place(&adapters, &name);
                adapters[at].name = to;
            }
            VmEdit::RemoveAdapter(name) => {
                self.move_stored(owner, name.as_str(), None);
                adapters.remove(place(&adapters, &name));
            }
        }
        self.set_vm_switch(id, adapters.first().and_then(|first| first.switch.clone()));
        self.upkeep_part().devices.adapters.retain(|(vm, _)| *vm != id);
        self.upkeep_part().devices.adapters.push((id, adapters));
        self.on_paths_of_hosts_changed(&[self.vm_place(id)], cx);
    }

    fn rename_vm(&mut self, id: VmId, name: Name) {
        if let Some(first) = self.vm_drives(id).first() {
            self.set_disk_path(id, first.file.path.clone());
        }
        self.set_vm_name(id, name);
    }

    pub(crate) fn set_disk_path(&mut self, vm: VmId, path: Name) {
        self.store_whole(Place::Machine(Owner::Vm(vm)), DISK_PATH, path);
    }

    /// The first disk that the VM can boot from, on the volume of its configuration, is its system disk.
    fn attach_drive(&mut self, id: VmId, path: &Name, ide: bool, cx: &mut Cx<'_>) {
        let at = admitted(self.find_vhd(self.vm_place(id), path));
        let (file, vm) = (self.take_vhd(at), &self.vms[id]);
        let has_system = self.vm_drives(id).iter().any(|drive| drive.is_system);
        let is_system = !has_system && vm.home == file.home && ide != vm.config.is_generation_2;
        if is_system {
            self.set_system_vhd(id, file.size);
        }
        self.upkeep_part().devices.drives.push(Drive { vm: id, file, ide, is_system });
        self.on_drives_changed(id, cx);
    }

    fn detach_drive(&mut self, id: VmId, path: &Name, cx: &mut Cx<'_>) {
        let drive = admitted(self.changeable_drive(id, path));
        let (owner, is_system) = (Owner::Vm(id), drive.is_system);
        self.move_stored(owner, drive.file.file_name(), None);
        self.release_drive(drive, false);
        if is_system {
            self.detach_system_vhd(id);
            self.store_whole(Place::Machine(owner), DETACHED, "True".into());
        }
        self.on_drives_changed(id, cx);
    }

    fn resize_drive(&mut self, id: VmId, path: &Name, size: Bytes, cx: &mut Cx<'_>) {
        if admitted(self.changeable_drive(id, path)).is_system {
            self.set_system_vhd(id, size);
            self.watch_growth(id, cx);
        }
        for drive in
            self.upkeep_part().devices.drives.iter_mut().filter(|it| it.vm == id && it.file.path == *path)
        {
            drive.file.size = size;
        }
    }

    /// After a storage move, all disk files are in the VM's new folder.
    pub(crate) fn move_drives_to_folder(&mut self, id: VmId) {
        let (home, folder) = (self.vms[id].home, self.vms[id].path.clone());
        let moved =
            |path: &str| Name::from(format!(r"{folder}\{}", path.rsplit('\\').next().unwrap_or(path)));
        for Drive { file, .. } in self.attached_drives(id).cloned().collect::<Vec<_>>() {
            let new = Vhd { home, path: moved(file.path.as_str()), ..file };
            self.make_way(home, &new.path);
            self.move_contents(&file, &new);
        }
        for drive in self.upkeep_part().devices.drives.iter_mut().filter(|drive| drive.vm == id) {
            (drive.file.home, drive.file.path) = (home, moved(drive.file.path.as_str()));
        }
        if let Some(path) = self.stored(Owner::Vm(id), "", DISK_PATH).map(moved) {
            self.set_disk_path(id, path);
        }
        self.make_way_for_first_drive(id);
    }

    /// The disks of a VM that is about to be deleted stay as files.
    pub(crate) fn release_drives(&mut self, vm: VmId) {
        self.vm_drives(vm).into_iter().for_each(|drive| self.release_drive(drive, true));
    }
}
