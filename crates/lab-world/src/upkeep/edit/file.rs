//! The files of virtual disks: their formats and lengths, and copying, moving and deleting them (facts: space §2).

use lab_cluster::settings::SettingValue;
use lab_cluster::settings::table::AUTOMATIC_STOP_ACTION;
use lab_units::{Bytes, HostId, LunId, Name, VmId};

use super::{Drive, Owner, mount_folder};
use crate::guest_os::Vhd;
use crate::limits::{Limit, admit_count};
use crate::refusal::{GuestRefusal, Refusal, UpkeepRefusal, admitted};
use crate::state::VmHome;
use crate::upkeep::store::Place;
use crate::world::{Cx, World};

/// The key for the bytes with which the disk that a VM was created with began.
const INSTALLED: &str = "DiskData";

/// A change of disk files, by their paths.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum FileEdit {
    /// Creates a virtual disk whose format is not the default.
    Create(Name, Bytes, DiskFormat),
    Copy(Name, Name),
    /// Moves a disk, or renames the folder of a shared volume.
    Move(Name, Name),
    Delete(Name),
}

/// How a virtual disk is stored. The default is a dynamic disk; a size of 0 is the usual one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct DiskFormat {
    /// The disk's file is as large as the disk from the start.
    pub is_fixed: bool,
    /// The disk from which it differs.
    pub parent: Option<Name>,
    pub block: u32,
    pub logical_sector: u32,
    pub physical_sector: u32,
}

/// A virtual disk with what is known of its file.
#[derive(Clone, Debug)]
pub struct DiskFile {
    pub vhd: Vhd,
    pub format: DiskFormat,
    /// The VM that has it to itself.
    pub vm: Option<VmId>,
    /// The length of its file, and then of the file that each checkpoint of that VM has added.
    pub lengths: Vec<Bytes>,
    /// A VM that is deleted now was created with it, so a new disk may replace it.
    pub is_left: bool,
}

impl DiskFile {
    /// The length of a file that holds no blocks yet.
    pub const HEADER: Bytes = Bytes::mib(4);
    /// The length of a VM's configuration file.
    pub const CONFIGURATION: Bytes = Bytes(64 * 1_024);
}

/// What a file holds, apart from what its VM has written.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Contents {
    format: DiskFormat,
    /// Bytes that the rules about free space count.
    written: Bytes,
    /// Bytes that only reports show.
    installed: Bytes,
    is_left: bool,
}

impl World {
    /// Every virtual disk of the lab.
    pub fn disk_files(&self) -> Vec<DiskFile> {
        let drives = self.vms.ids().flat_map(|vm| self.vm_drives(vm)).map(|drive| self.file_of(&drive));
        drives.chain(self.vhds.iter().map(|vhd| self.unattached_file(vhd))).collect()
    }

    fn contents(&self, vhd: &Vhd) -> Option<&Contents> {
        let mut all = self.devices.contents.iter();
        all.find(|(home, path, _)| vhd.is_at(*home, path)).map(|(.., contents)| contents)
    }

    /// The disk that a VM came with, unless it was named and so is new, holds a Windows of 11 to 18 GB.
    fn contents_of(&self, drive: &Drive) -> Contents {
        if self.devices.drives.contains(drive) {
            return self.contents(&drive.file).cloned().unwrap_or_default();
        }
        let given = self.stored(Owner::Vm(drive.vm), "", INSTALLED).and_then(|it| it.parse().ok());
        let windows = Bytes::gib(11 + u64::from(drive.vm.0) * 3 % 8).min(Bytes(drive.file.size.0 / 2));
        Contents { installed: given.map_or(windows, Bytes), ..Contents::default() }
    }

    /// The data that a disk of a VM holds, and the empty space in its file.
    pub(crate) fn data_and_padding(&self, drive: &Drive) -> (Bytes, Bytes) {
        let Contents { written, installed, .. } = self.contents_of(drive);
        let by_guest = if drive.is_system { self.vms[drive.vm].files.size() } else { Bytes::ZERO };
        let data = (DiskFile::HEADER + written + installed + by_guest).min(drive.file.size);
        let length = self.file_of(drive).lengths.into_iter().sum::<Bytes>().min(drive.file.size);
        (data, length.saturating_sub(data))
    }

    fn unattached_file(&self, vhd: &Vhd) -> DiskFile {
        self.contents(vhd).cloned().unwrap_or_default().into_file(vhd, Bytes::ZERO)
    }

    fn file_of(&self, drive: &Drive) -> DiskFile {
        let files = &self.vms[drive.vm].files;
        let parts = files.checkpoints.iter().map(|(_, size)| *size).chain([files.open]);
        let mut parts = parts.map(|size| if drive.is_system { size } else { Bytes::ZERO });
        let mut file = self.contents_of(drive).into_file(&drive.file, parts.next().unwrap_or_default());
        file.lengths.extend(parts.map(|size| Bytes(DiskFile::HEADER.0 + size.0)));
        DiskFile { vm: Some(drive.vm), is_left: false, ..file }
    }

    /// The disks on a volume that were created by themselves, or that a VM has left behind.
    fn loose_disks(&self, lun: LunId) -> impl Iterator<Item = &Vhd> {
        let all = self.vhds.iter().chain(self.devices.drives.iter().map(|drive| &drive.file));
        all.filter(move |vhd| self.lun_at(vhd.home) == Some(lun))
    }

    /// The space that such disks take by the rules.
    pub(crate) fn space_of_loose_disks(&self, lun: LunId) -> Bytes {
        self.loose_disks(lun).map(|vhd| self.space_of(vhd)).sum()
    }

    pub(crate) fn space_of_fixed_disks(&self, lun: LunId) -> Bytes {
        self.loose_disks(lun).filter(|vhd| self.is_fixed(vhd)).map(|vhd| vhd.size).sum()
    }

    pub(crate) fn space_of(&self, vhd: &Vhd) -> Bytes {
        self.contents(vhd).map_or(Bytes::ZERO, |it| if it.format.is_fixed { vhd.size } else { it.written })
    }

    /// The lengths of all files on a volume.
    pub(crate) fn length_of_files(&self, lun: LunId) -> Bytes {
        let is_here = |home| self.lun_at(home) == Some(lun);
        let vms: Vec<VmId> = self.vms.iter().filter(|(_, vm)| is_here(vm.home)).map(|(id, _)| id).collect();
        let first = vms.iter().filter_map(|vm| self.first_drive(*vm));
        let drives =
            first.chain(self.devices.drives.iter().filter(|drive| is_here(drive.file.home)).cloned());
        let unattached =
            self.vhds.iter().filter(|vhd| is_here(vhd.home)).map(|vhd| self.unattached_file(vhd));
        let disks = drives.map(|drive| self.file_of(&drive)).chain(unattached).flat_map(|file| file.lengths);
        disks.chain(vms.iter().flat_map(|vm| self.state_files(*vm)).map(|(_, length)| length)).sum()
    }

    /// The ending and length of each file of a VM in the folder `Virtual Machines`.
    pub fn state_files(&self, id: VmId) -> Vec<(&'static str, Bytes)> {
        let (vm, small) = (&self.vms[id], DiskFile::CONFIGURATION);
        if vm.config.version <= 5 {
            return vec![("xml", small)];
        }
        let saves =
            matches!(self.setting(Owner::Vm(id), "", &AUTOMATIC_STOP_ACTION), SettingValue::Text("Save"));
        let holds_memory = vm.saved.is_some() || saves && self.vm_instance(id).is_some();
        let mut files = vec![("vmcx", small), ("VMRS", if holds_memory { vm.assigned } else { small })];
        files.extend((vm.config.version > 8).then_some(("vmgs", DiskFile::HEADER)));
        files
    }

    /// Whether a VM writes to a file that has its full size already.
    pub(crate) fn writes_to_fixed_disk(&self, vm: VmId) -> bool {
        self.vms[vm].files.checkpoints.is_empty()
            && self.attached_drives(vm).any(|drive| drive.is_system && self.is_fixed(&drive.file))
    }

    pub(crate) fn is_fixed(&self, vhd: &Vhd) -> bool {
        self.contents(vhd).is_some_and(|it| it.format.is_fixed)
    }

    fn set_contents(&mut self, vhd: &Vhd, contents: Option<Contents>) {
        let all = &mut self.upkeep_part().devices.contents;
        all.retain(|(home, path, _)| !vhd.is_at(*home, path));
        all.extend(contents.map(|contents| (vhd.home, vhd.path.clone(), contents)));
    }

    /// Sets what the disk that a VM was created with holds, apart from what the VM writes during the run.
    pub(crate) fn set_installed_data(&mut self, vm: VmId, data: Bytes) {
        self.store_whole(Place::Machine(Owner::Vm(vm)), INSTALLED, data.0.to_string().into());
    }

    pub(crate) fn move_contents(&mut self, from: &Vhd, to: &Vhd) {
        let contents = self.contents(from).cloned();
        self.set_contents(from, None);
        self.set_contents(to, contents.map(|contents| Contents { is_left: false, ..contents }));
    }

    /// The disk files of a volume follow it to a new id or drive letter. VMs keep the paths that they have stored.
    pub(crate) fn relocate_files(&mut self, from: VmHome, home: VmHome, letter: Option<char>) {
        for _ in 0..self.vhds.len() {
            let mut file = self.take_vhd(0);
            self.relocate(&mut file, from, home, letter);
            self.return_vhd(file);
        }
        let mut drives = std::mem::take(&mut self.upkeep_part().devices.drives);
        drives.iter_mut().for_each(|drive| self.relocate(&mut drive.file, from, home, None));
        self.upkeep_part().devices.drives = drives;
    }

    fn relocate(&mut self, file: &mut Vhd, from: VmHome, home: VmHome, letter: Option<char>) {
        if file.home == from {
            let contents = self.contents(file).cloned();
            self.set_contents(file, None);
            file.home = home;
            if let Some((letter, (_, rest))) = letter.zip(file.path.as_str().split_once(':')) {
                file.path = format!("{letter}:{rest}").into();
            }
            self.set_contents(file, contents);
        }
    }

    /// The first disk of a VM may be on another volume than its configuration.
    fn home_of_drive(&self, drive: &Drive) -> VmHome {
        self.home_of(self.vm_place(drive.vm), &drive.file.path).unwrap_or(drive.file.home)
    }

    /// A disk that leaves its VM keeps what the guest wrote. The rules go on counting that only if the VM is deleted.
    pub(super) fn release_drive(&mut self, drive: Drive, is_deleted: bool) {
        let (vm, mut contents) = (&self.vms[drive.vm], self.contents_of(&drive));
        contents.is_left = is_deleted && !self.devices.drives.contains(&drive);
        if drive.is_system {
            let kept = if is_deleted { &mut contents.written } else { &mut contents.installed };
            kept.0 += vm.files.size().min(drive.file.size).0;
        }
        self.upkeep_part().devices.drives.retain(|other| *other != drive);
        let file = Vhd { home: self.home_of_drive(&drive), ..drive.file };
        self.make_way(file.home, &file.path);
        if self.vhds.iter().any(|other| other.is_at(file.home, &file.path)) {
            self.keep_space_allocated(file.home, contents.written);
        } else {
            self.set_contents(&file, Some(contents));
            self.return_vhd(file);
        }
    }

    pub(crate) fn is_left(&self, vhd: &Vhd) -> bool {
        vhd.lun.is_none() && self.contents(vhd).is_some_and(|contents| contents.is_left)
    }

    /// Drops what a deleted VM left at the path of a new disk. Windows would refuse the new disk, but stored runs use such
    /// a path again. For their sake, too, the space stays taken.
    pub(crate) fn make_way(&mut self, home: VmHome, path: &Name) {
        if let Some(at) = self.vhds.iter().position(|vhd| vhd.is_at(home, path) && self.is_left(vhd)) {
            let old = self.take_vhd(at);
            self.keep_space_allocated(
                home,
                self.contents(&old).map_or(Bytes::ZERO, |contents| contents.written),
            );
            self.set_contents(&old, None);
        }
    }

    pub(crate) fn make_way_for_first_drive(&mut self, vm: VmId) {
        if let Some(drive) = (!self.vhds.is_empty()).then(|| self.first_drive(vm)).flatten() {
            self.make_way(self.home_of_drive(&drive), &drive.file.path);
        }
    }

    fn disk_file(&self, host: HostId, path: &Name) -> Result<DiskFile, Refusal> {
        self.admit_running(host)?;
        let is_it = |file: &DiskFile| file.vhd.path.is(path.as_str()) && self.sees(host, path, file.vhd.home);
        self.disk_files().into_iter().find(is_it).ok_or_else(|| GuestRefusal::NoSuchVhd(path.clone()).into())
    }

    /// Whether a host finds a file at this path that is listed under this storage.
    pub fn sees(&self, host: HostId, path: &Name, listed: VmHome) -> bool {
        match (self.home_of(host, path), listed) {
            (Err(_), _) => false,
            (Ok(home @ VmHome::Local(_)), _) | (Ok(home @ VmHome::Lun(_)), VmHome::Lun(_)) => home == listed,
            (Ok(_), VmHome::Csv(csv)) => self.csvs.get(csv).map(|it| it.cluster) == self.cluster_of(host),
            (Ok(_), VmHome::Local(_) | VmHome::Lun(_)) => true,
        }
    }

    pub(super) fn admit_file_edit(&self, host: HostId, edit: &FileEdit) -> Result<(), Refusal> {
        match edit {
            FileEdit::Create(path, size, format) => {
                self.admit_new_vhd(host, path, *size)?;
                format.parent.iter().try_for_each(|parent| self.disk_file(host, parent).map(drop))?;
                self.admit_new_file(host, path, if format.is_fixed { *size } else { Bytes::ZERO })
            }
            FileEdit::Copy(from, to) => {
                let file = self.disk_file(host, from)?;
                let mut users = self.vms_sharing(&file.vhd).chain(file.vm);
                self.admit_unused(from, users.find(|vm| self.vm_instance(*vm).is_some()))?;
                self.admit_new_file(host, to, file.lengths[0])
            }
            FileEdit::Move(from, to) if mount_folder(from).is_some() => {
                self.admit_remount(host, from, to).map(drop)
            }
            FileEdit::Move(from, to) => {
                let file = self.removable_file(host, from)?;
                let stays = self.home_of(host, to).is_ok_and(|it| it == file.vhd.home);
                self.admit_new_file(host, to, if stays { Bytes::ZERO } else { file.lengths[0] })
            }
            FileEdit::Delete(path) => self.removable_file(host, path).map(drop),
        }
    }

    fn admit_unused(&self, path: &Name, user: Option<VmId>) -> Result<(), Refusal> {
        user.map_or(Ok(()), |vm| {
            Err(GuestRefusal::VhdAttached(path.clone(), self.vms[vm].name.clone()).into())
        })
    }

    fn removable_file(&self, host: HostId, path: &Name) -> Result<DiskFile, Refusal> {
        let file = self.disk_file(host, path)?;
        self.admit_unused(path, self.vms_sharing(&file.vhd).chain(file.vm).next())?;
        if file.vhd.lun.is_some() { Err(UpkeepRefusal::VhdIsShared(path.clone()).into()) } else { Ok(file) }
    }

    fn admit_new_file(&self, host: HostId, path: &Name, length: Bytes) -> Result<(), Refusal> {
        let home = self.home_of(host, path)?;
        if self.disk_file(host, path).is_ok() {
            return Err(Refusal::NameTaken(path.clone()));
        }
        admit_count(self.vhds.len(), Limit::VHDS)?;
        self.admit_length(home, length)
    }

    /// A storage move puts all disks of a VM into one folder.
    pub(crate) fn admit_disks_in(&self, vm: VmId, host: HostId, folder: &Name) -> Result<(), Refusal> {
        let (home, drives, mut length) = (self.home_of(host, folder)?, self.vm_drives(vm), Bytes::ZERO);
        let neighbours = self.vms.ids().filter(|it| *it != vm && self.has_files_on(*it, home));
        let mut there: Vec<Vhd> = neighbours.flat_map(|it| self.vm_drives(it)).map(|it| it.file).collect();
        there.extend(self.vhds.iter().filter(|it| it.home == home && !self.is_left(it)).cloned());
        for Drive { file, .. } in &drives {
            let path =
                Name::from(format!(r"{}\{}", folder.as_str().trim_end_matches('\\'), file.file_name()));
            if there.iter().any(|it| it.path.is(path.as_str())) {
                return Err(Refusal::NameTaken(path));
            }
            there.push(Vhd { path, ..*file });
            if file.home != home {
                length += self.space_of(file);
            }
        }
        self.admit_length(home, length)
    }

    pub(crate) fn admit_length(&self, home: VmHome, length: Bytes) -> Result<(), Refusal> {
        let full = self.lun_at(home).filter(|lun| self.free_space(*lun) < length);
        full.map_or(Ok(()), |lun| Err(UpkeepRefusal::VolumeFull(self.luns[lun].name.clone()).into()))
    }

    /// Copying takes no time here.
    pub(super) fn edit_file(&mut self, host: HostId, edit: FileEdit, cx: &mut Cx<'_>) {
        match edit {
            FileEdit::Create(path, size, format) => {
                let file = self.create_vhd(host, path, size, cx);
                self.set_contents(&file, Some(Contents { format, ..Contents::default() }));
            }
            FileEdit::Copy(from, to) => self.copy_file(host, &from, to, cx),
            FileEdit::Move(from, to) if mount_folder(&from).is_some() => {
                let (csv, folder) = admitted(self.admit_remount(host, &from, &to));
                self.remount(csv, folder, cx);
            }
            FileEdit::Move(from, to) => {
                self.copy_file(host, &from, to, cx);
                self.delete_file(host, &from);
            }
            FileEdit::Delete(path) => self.delete_file(host, &path),
        }
    }

    fn exported_path(&self, drive: &Drive, folder: &Name) -> Name {
        format!(r"{folder}\{}\Virtual Hard Disks\{}", self.vms[drive.vm].name, drive.file.file_name()).into()
    }

    pub(super) fn admit_export(&self, vm: VmId, folder: &Name) -> Result<(), Refusal> {
        let (host, mut length, mut copies) = (self.vm_place(vm), Bytes::ZERO, Vec::<Name>::new());
        for drive in self.vm_drives(vm) {
            let to = self.exported_path(&drive, folder);
            length.0 += self.disk_file(host, &drive.file.path)?.lengths[0].0;
            self.admit_new_file(host, &to, length)?;
            if copies.iter().any(|other| other.is(to.as_str())) {
                return Err(Refusal::NameTaken(to));
            }
            copies.push(to);
        }
        Ok(())
    }

    pub(super) fn export(&mut self, vm: VmId, folder: &Name, cx: &mut Cx<'_>) {
        for drive in self.vm_drives(vm) {
            self.copy_file(self.vm_place(vm), &drive.file.path, self.exported_path(&drive, folder), cx);
        }
    }

    fn copy_file(&mut self, host: HostId, from: &Name, to: Name, cx: &mut Cx<'_>) {
        let DiskFile { vhd, format, lengths, .. } = admitted(self.disk_file(host, from));
        let written = lengths[0].saturating_sub(DiskFile::HEADER);
        let copy = self.create_vhd(host, to, vhd.size, cx);
        self.set_contents(&copy, Some(Contents { format, written, ..Contents::default() }));
    }

    fn delete_file(&mut self, host: HostId, path: &Name) {
        let file = admitted(self.disk_file(host, path)).vhd;
        self.delete_files(&|vhd| *vhd == file);
    }

    /// A file that guests have shared stays, because it is one of their disks.
    pub(crate) fn delete_files_on(&mut self, home: VmHome) {
        let former =
            self.unshared_disks.iter().filter(|it| VmHome::Lun(it.1) == home).map(|it| VmHome::Csv(it.0));
        let homes = Vec::from_iter(former.chain([home]));
        self.delete_files(&|vhd| homes.contains(&vhd.home) && vhd.lun.is_none());
    }

    fn delete_files(&mut self, is_deleted: &dyn Fn(&Vhd) -> bool) {
        while let Some(at) = self.vhds.iter().position(is_deleted) {
            let file = self.take_vhd(at);
            self.set_contents(&file, None);
        }
    }
}

impl Contents {
    fn into_file(self, vhd: &Vhd, by_guest: Bytes) -> DiskFile {
        let blocks =
            if self.format.is_fixed { vhd.size.0 } else { self.written.0 + self.installed.0 + by_guest.0 };
        let lengths = vec![Bytes(DiskFile::HEADER.0 + blocks.min(vhd.size.0))];
        DiskFile {
            vhd: vhd.clone(),
            format: self.format,
            vm: None,
            lengths,
            is_left: self.is_left && vhd.lun.is_none(),
        }
    }
}
