//! Shared virtual disks: Shared VHDX (2012 R2) and VHD Set (2016; facts: guest-clusters §4).
//!
//! The file keeps the guests' SCSI reservations, so a shared one is a LUN whose path leads through the
//! guest's host. The short pause in which a shared volume changes its coordinator does not reach the guests;
//! that is a simplification.

use lab_cluster::host_rules;
use lab_units::{Bytes, HostId, LunId, Name, VmId, WindowsVersion};

use crate::command::{Feature, LunSpec};
use crate::event::Event;
use crate::guest_os::GuestEvent;
use crate::limits::{Limit, admit_count, admit_range};
use crate::refusal::{GuestRefusal, Quantity, Refusal, admitted};
use crate::state::{Lun, VmHome};
use crate::version_checks::admit_on_host;
use crate::world::{Cx, World};

/// The file of a virtual disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Vhd {
    pub path: Name,
    /// The storage that holds it.
    pub home: VmHome,
    /// The disk's size as guests see it.
    pub size: Bytes,
    /// The disk that guests see, from its first sharing on.
    pub lun: Option<LunId>,
}

impl Vhd {
    /// True for a VHD Set.
    pub fn is_set(&self) -> bool {
        has_ending(&self.path, "vhds")
    }

    pub(crate) fn is_at(&self, home: VmHome, path: &Name) -> bool {
        self.home == home && self.path.is(path.as_str())
    }

    /// The last part of its path.
    pub fn file_name(&self) -> &str {
        self.path.as_str().rsplit('\\').next().unwrap_or_default()
    }
}

fn has_ending(path: &Name, ending: &str) -> bool {
    path.as_str().rsplit_once('.').is_some_and(|(_, its)| its.eq_ignore_ascii_case(ending))
}

/// Refuses a disk that is too large for the format of its file.
pub(crate) fn admit_format(path: &Name, size: Bytes) -> Result<(), Refusal> {
    if has_ending(path, "vhd") {
        admit_range(size, Bytes::ZERO, Bytes::gib(2_040), Quantity::Vhd)
    } else {
        Ok(())
    }
}

fn admit_size(version: WindowsVersion, path: &Name, size: Bytes) -> Result<(), Refusal> {
    admit_format(path, size)?;
    admit_range(size, Bytes::mib(3), host_rules(version).virtual_disk, Quantity::VirtualDisk)
}

fn file_name(path: &Name) -> Name {
    path.as_str().rsplit('\\').next().unwrap_or_default().into()
}

impl World {
    /// The index in `World::vhds` of the file that a host finds at this path.
    ///
    /// # Errors
    /// There is no such file, or the host cannot look.
    pub fn find_vhd(&self, host: HostId, path: &Name) -> Result<usize, Refusal> {
        self.admit_has_feature(host, Feature::HyperV)?;
        let home = self.home_of(host, path)?;
        self.admit_unattached(home, path)?;
        let found = self.vhds.iter().position(|vhd| vhd.is_at(home, path));
        found.ok_or_else(|| GuestRefusal::NoSuchVhd(path.clone()).into())
    }

    /// The file behind a disk of guests.
    pub fn vhd_of(&self, lun: LunId) -> Option<&Vhd> {
        self.vhds.iter().find(|vhd| vhd.lun == Some(lun))
    }

    /// The shared virtual disks of a VM.
    pub fn vhds_of(&self, vm: VmId) -> impl Iterator<Item = &Vhd> {
        self.vhds.iter().filter(move |vhd| self.vms_sharing(vhd).any(|other| other == vm))
    }

    /// The VMs that a file is attached to.
    pub fn vms_sharing(&self, vhd: &Vhd) -> impl Iterator<Item = VmId> {
        vhd.lun.into_iter().flat_map(|lun| self.luns[lun].guests.iter().copied())
    }

    /// The LUN, unless it is a file, which no array masks or offers.
    pub(crate) fn admit_array_lun(&self, lun: LunId) -> Result<&Lun, Refusal> {
        match self.vhd_of(lun) {
            Some(vhd) => Err(GuestRefusal::NotALun(vhd.path.clone()).into()),
            None => self.luns.get(lun).ok_or(Refusal::Gone),
        }
    }

    pub(crate) fn admit_new_vhd(&self, host: HostId, path: &Name, size: Bytes) -> Result<(), Refusal> {
        self.admit_has_feature(host, Feature::HyperV)?;
        let version = self.level_of(host);
        self.admit_unattached(self.home_of(host, path)?, path)?;
        if has_ending(path, "vhds") {
            admit_on_host(version, |rules| rules.vhd_sets).map_err(|refusal| {
                match self.cluster_of(host) {
                    None => refusal,
                    cluster => self.about(cluster).attribute_to_level(refusal),
                }
            })?;
        } else if has_ending(path, "vhdx") {
            admit_on_host(version, |rules| rules.vhdx)?;
        } else if !has_ending(path, "vhd") {
            return Err(GuestRefusal::VhdFormat(path.clone()).into());
        }
        admit_size(version, path, size)?;
        admit_count(self.vhds.len(), Limit::VHDS)?;
        let old = self.find_vhd(host, path).ok().filter(|at| !self.is_left(&self.vhds[*at]));
        old.map_or(Ok(()), |_| Err(Refusal::NameTaken(path.clone())))
    }

    pub(crate) fn create_vhd(&mut self, host: HostId, path: Name, size: Bytes, cx: &mut Cx<'_>) -> Vhd {
        let file = Vhd { home: admitted(self.home_of(host, &path)), path, size, lun: None };
        self.make_way(file.home, &file.path);
        self.storage_part().vhds.push(file.clone());
        cx.emit(Event::Guest(host, GuestEvent::VhdWritten(file.path.clone())));
        file
    }

    pub(crate) fn admit_convert_vhd(&self, host: HostId, from: &Name, to: &Name) -> Result<(), Refusal> {
        let vhd = &self.vhds[self.find_vhd(host, from)?];
        self.admit_new_vhd(host, to, vhd.size)?;
        if vhd.is_at(self.home_of(host, to)?, to) {
            return Err(Refusal::NameTaken(to.clone()));
        }
        self.vms_sharing(vhd).next().map_or(Ok(()), |vm| {
            Err(GuestRefusal::VhdAttached(from.clone(), self.vms[vm].name.clone()).into())
        })
    }

    /// The new file takes the place of the old one, with its contents: the guests find their disk again.
    pub(crate) fn convert_vhd(&mut self, host: HostId, from: &Name, to: Name, cx: &mut Cx<'_>) {
        let home = admitted(self.home_of(host, &to));
        self.make_way(home, &to);
        let at = admitted(self.find_vhd(host, from));
        let new = Vhd { path: to.clone(), home, ..self.vhds[at] };
        let old = std::mem::replace(&mut self.storage_part().vhds[at], new.clone());
        self.move_contents(&old, &new);
        if let Some(lun) = new.lun {
            self.storage_part().luns[lun].name = self.name_for_vhd(&to);
        }
        cx.emit(Event::Guest(host, GuestEvent::VhdWritten(to)));
    }

    pub(crate) fn admit_resize_vhd(&self, host: HostId, path: &Name, size: Bytes) -> Result<(), Refusal> {
        let vhd = &self.vhds[self.find_vhd(host, path)?];
        if !vhd.is_set() && self.vms_sharing(vhd).any(|vm| self.vm_instance(vm).is_some()) {
            return Err(GuestRefusal::VhdxInUse(path.clone()).into());
        }
        self.admit_growth(host, vhd, size)
    }

    pub(crate) fn admit_growth(&self, host: HostId, vhd: &Vhd, size: Bytes) -> Result<(), Refusal> {
        if size < vhd.size {
            return Err(GuestRefusal::VhdShrinks(vhd.path.clone()).into());
        }
        admit_size(self.hosts[host].version, &vhd.path, size)?;
        self.admit_length(
            vhd.home,
            if self.is_fixed(vhd) { size.saturating_sub(vhd.size) } else { Bytes::ZERO },
        )
    }

    pub(crate) fn resize_vhd(&mut self, host: HostId, path: Name, size: Bytes, cx: &mut Cx<'_>) {
        let at = admitted(self.find_vhd(host, &path));
        self.storage_part().vhds[at].size = size;
        if let Some(lun) = self.vhds[at].lun {
            self.storage_part().luns[lun].size = size;
        }
        cx.emit(Event::Guest(host, GuestEvent::VhdWritten(path)));
    }

    pub(crate) fn admit_share_vhd(&self, vm: VmId, path: &Name) -> Result<(), Refusal> {
        self.admit_vm_settings(vm)?;
        let host = self.vm_place(vm);
        admit_on_host(self.hosts[host].version, |rules| rules.shared_vhdx)?;
        let vhd = &self.vhds[self.find_vhd(host, path)?];
        self.lun_under(vhd)?;
        if has_ending(path, "vhd") {
            return Err(GuestRefusal::VhdFormat(path.clone()).into());
        }
        if vhd.is_set() {
            let mut machines = [host].into_iter().chain(self.vms[vm].guest);
            machines
                .try_for_each(|machine| admit_on_host(self.hosts[machine].version, |rules| rules.vhd_sets))?;
        }
        self.attached_vhd(vm, path).map_or(Ok(()), |_| Err(Refusal::AlreadySo))
    }

    /// The shared volume or share on which a file is stored; elsewhere it cannot be shared (S0-34).
    fn lun_under(&self, vhd: &Vhd) -> Result<LunId, Refusal> {
        match vhd.home {
            VmHome::Csv(csv) => Ok(self.csvs[csv].lun),
            VmHome::Lun(lun) if self.is_share(lun) => Ok(lun),
            VmHome::Lun(_) | VmHome::Local(_) => Err(GuestRefusal::VhdNotShareable(vhd.path.clone()).into()),
        }
    }

    /// The file's name, with a number if another disk has that name.
    fn name_for_vhd(&self, path: &Name) -> Name {
        let name = file_name(path);
        let is_taken = self.luns.values().any(|lun| lun.name.is(name.as_str()));
        if is_taken { format!("{name} ({})", self.luns.next_id().0).into() } else { name }
    }

    pub(crate) fn share_vhd(&mut self, vm: VmId, path: Name, cx: &mut Cx<'_>) {
        let at = admitted(self.find_vhd(self.vm_place(vm), &path));
        let vhd = &self.vhds[at];
        let (array, name) = (self.luns[admitted(self.lun_under(vhd))].array, self.name_for_vhd(&path));
        let spec =
            LunSpec { array, name, size: vhd.size, thin: false, persistent_reservation: true, alua: false };
        // The disk's blocks are those of the volume below it.
        let lun = vhd.lun.unwrap_or_else(|| {
            self.storage_part().luns.insert(Lun { allocated: Bytes::ZERO, ..Lun::new(spec) })
        });
        self.storage_part().vhds[at].lun = Some(lun);
        self.storage_part().luns[lun].guests.insert(vm);
        self.on_vhds_changed(vm, GuestEvent::VhdShared(path, true), cx);
    }

    pub(crate) fn attached_vhd(&self, vm: VmId, path: &Name) -> Result<LunId, Refusal> {
        let name = self.admit_vm_settings(vm)?.name.clone();
        let lun = self.vhds_of(vm).find(|vhd| vhd.path.is(path.as_str())).and_then(|vhd| vhd.lun);
        lun.ok_or_else(|| GuestRefusal::VhdNotAttached(path.clone(), name).into())
    }

    pub(crate) fn detach_vhd(&mut self, vm: VmId, path: Name, cx: &mut Cx<'_>) {
        let lun = admitted(self.attached_vhd(vm, &path));
        self.storage_part().luns[lun].guests.remove(&vm);
        self.on_vhds_changed(vm, GuestEvent::VhdShared(path, false), cx);
    }

    /// A running guest notices at once what is plugged into its SCSI controller.
    fn on_vhds_changed(&mut self, vm: VmId, event: GuestEvent, cx: &mut Cx<'_>) {
        let guest = self.vms[vm].guest;
        cx.emit_as_cause(Event::Guest(guest.unwrap_or(self.vm_place(vm)), event));
        if let Some(machine) = guest {
            self.forget_disks(machine);
            self.rescan(machine, cx);
        }
        self.on_storage_changed(cx);
    }

    /// Takes a disk file off the list while one VM has it to itself.
    pub(crate) fn take_vhd(&mut self, at: usize) -> Vhd {
        self.storage_part().vhds.remove(at)
    }

    /// Puts a disk file back on the list.
    pub(crate) fn return_vhd(&mut self, file: Vhd) {
        self.storage_part().vhds.push(file);
    }
}
