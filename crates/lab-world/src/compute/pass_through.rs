//! Pass-through disks: a LUN that a VM uses directly, and what the cluster must know of it
//! (facts: storage §7).
//!
//! ```text
//!   offline on the host -> attached to the VM -> VM configuration refreshed: the disk joins the VM's group, and is
//!                                                where the VM is from then on
//!   guest installed     -> hosts rescan       -> disk resource refreshed: its volumes are read again
//! ```
//! A missed setup step shows only when the VM has to run on another host.

use lab_units::map::Set;

use lab_cluster::{VmFailure, Witness, host_rules};
use lab_units::{Bytes, HostId, LunId, Name, VmId};

use crate::event::Event;
use crate::refusal::{Refusal, StorageRefusal, UpkeepRefusal};
use crate::state::{Disk, DiskVolumes, PassThrough, Vm, VmHome};
use crate::upkeep::UpkeepEvent;
use crate::world::{Cx, World};

/// A generation 1 VM boots from a disk smaller than this: 2,096,640 MB, what SANmelody presents unless told otherwise
/// (S3-21).
const BOOT_LIMIT: Bytes = Bytes::mib(2_096_640);
/// Disks on the four virtual SCSI controllers (facts: storage §8).
const SCSI_DISKS: usize = 256;
/// How Windows names the captured drive (S3-50).
const DVD_PATH: &str = r"IDE\CDROM…";

impl World {
    pub(crate) fn admit_pass_through(&self, vm: VmId, number: u32, ide: bool) -> Result<(), Refusal> {
        let guest = self.vms.get(vm).ok_or(Refusal::Gone)?;
        let host = self.vm_place(vm);
        let disk = self.disk(host, number)?;
        self.admit_only_disk(host, number)?;
        let lun = &self.luns[disk.lun];
        if self.csvs.values().any(|csv| csv.lun == disk.lun) {
            return Err(Refusal::DiskIsCsv(lun.name.clone()));
        }
        if self.configured_witness() == Some(Witness::Disk(disk.lun)) {
            return Err(Refusal::DiskIsWitness(lun.name.clone()));
        }
        // S3-28, S3-36: only disks that are offline on the VM's host can be chosen.
        if disk.online || !lun.mounted.is_empty() {
            return Err(StorageRefusal::DiskNotOffline { disk: number, host: self.host_name(host) }.into());
        }
        if let Some((other, number)) = self.online_on(disk.lun) {
            return Err(StorageRefusal::DiskNotOffline { disk: number, host: self.host_name(other) }.into());
        }
        self.admit_not_passed_through(disk.lun)?;
        self.admit_no_vm_on(disk.lun, &|it| it == vm && guest.home == crate::state::VmHome::Lun(disk.lun))?;
        if ide && guest.config.is_generation_2 {
            return Err(UpkeepRefusal::NoIde(guest.name.clone()).into());
        }
        if ide && self.vm_instance(vm).is_some() {
            return Err(Refusal::VmNotOff(guest.name.clone()));
        }
        let has_room = if ide { self.has_free_ide_slot(vm) } else { guest.pass_through.len() < SCSI_DISKS };
        if has_room { Ok(()) } else { Err(StorageRefusal::ControllerFull(guest.name.clone()).into()) }
    }

    /// A host that has this disk online, and the disk's number there.
    fn online_on(&self, lun: LunId) -> Option<(HostId, u32)> {
        self.hosts.iter().find_map(|(id, host)| {
            host.disks
                .iter()
                .find(|(_, disk)| disk.lun == lun && disk.online)
                .map(|(number, _)| (id, *number))
        })
    }

    /// A disk that a VM uses directly cannot serve anything else (facts: storage §7).
    pub(crate) fn admit_not_passed_through(&self, lun: LunId) -> Result<(), Refusal> {
        let Some(user) = self.user_of(lun) else { return Ok(()) };
        let (lun, vm) = (self.luns[lun].name.clone(), self.vms[user].name.clone());
        Err(StorageRefusal::DiskInUse { lun, vm }.into())
    }

    /// The VM that a LUN is passed through to.
    pub fn user_of(&self, lun: LunId) -> Option<VmId> {
        self.vms.users_of(lun).next()
    }

    pub(crate) fn add_pass_through(&mut self, vm: VmId, number: u32, ide: bool, cx: &mut Cx<'_>) {
        let host = self.vm_place(vm);
        let lun = self.hosts[host].disks[&number].lun;
        self.compute_part().vms[vm].registered = host;
        self.compute_part().vms.add_pass_through(vm, PassThrough { lun, ide, number, is_lost: false });
        cx.emit(Event::PassThrough { vm, lun, attached: true });
    }

    pub(crate) fn admit_remove_pass_through(&self, vm: VmId, number: u32) -> Result<(), Refusal> {
        let guest = self.vms.get(vm).ok_or(Refusal::Gone)?;
        if self.pass_through_lun(vm, number).is_none() {
            self.disk(self.vm_place(vm), number)?;
            return Err(StorageRefusal::DiskNotPassedThrough { vm: guest.name.clone(), disk: number }.into());
        }
        if self.vm_instance(vm).is_some() { Err(Refusal::VmNotOff(guest.name.clone())) } else { Ok(()) }
    }

    /// The VM's pass-through LUN with this disk number. A disk that the host no longer sees keeps its number.
    fn pass_through_lun(&self, vm: VmId, number: u32) -> Option<LunId> {
        let host = self.vm_place(vm);
        let known = |disk: &PassThrough| self.number_of(host, disk) == number;
        self.vms[vm].pass_through.iter().find(|disk| known(disk)).map(|disk| disk.lun)
    }

    pub(crate) fn remove_pass_through(&mut self, vm: VmId, number: u32, cx: &mut Cx<'_>) {
        let lun = self.pass_through_lun(vm, number).expect("the disk was admitted");
        self.compute_part().vms[vm].pass_through.retain(|disk| disk.lun != lun);
        cx.emit(Event::PassThrough { vm, lun, attached: false });
    }

    /// A clean refresh finds every path of the VM on storage of the cluster (S3-38, S3-50).
    pub(crate) fn admit_refresh_vm(&self, vm: VmId) -> Result<(), Refusal> {
        let guest = self.vms.get(vm).ok_or(Refusal::Gone)?;
        if guest.group.is_none() {
            return Err(Refusal::VmNotRole(guest.name.clone()));
        }
        self.database().ok_or(Refusal::ClusterNotAnswering)?;
        if guest.dvd {
            return Err(StorageRefusal::PathNotClustered(DVD_PATH.into()).into());
        }
        let host = self.vm_place(vm);
        for lun in guest.pass_through.iter().map(|disk| disk.lun) {
            let number = self.disk_number(host, lun).unwrap_or_default();
            if self.admit_shared_disk(lun).is_err() {
                let path = format!(r"\\.\PHYSICALDRIVE{number}").into();
                return Err(StorageRefusal::PathNotClustered(path).into());
            }
            if !self.clustered(lun) && !host_rules(self.hosts[host].version).refresh_adds_disks {
                let (lun, vm) = (self.luns[lun].name.clone(), guest.name.clone());
                return Err(StorageRefusal::PassThroughNotClustered { lun, vm }.into());
            }
            if let Some(owner) = self.luns[lun].mounted.first() {
                let host = self.host_name(*owner);
                return Err(StorageRefusal::DiskNotOffline { disk: number, host }.into());
            }
        }
        Ok(())
    }

    /// The group of a disk in the cluster.
    pub fn group_of_disk(&self, lun: LunId) -> Option<lab_units::GroupId> {
        let groups = &self.database()?.groups;
        groups.iter().find(|(_, group)| group.kind.holds(lun)).map(|(id, _)| *id)
    }

    pub(crate) fn admit_refresh_disk(&self, lun: LunId) -> Result<(), Refusal> {
        let disk = self.luns.get(lun).ok_or(Refusal::Gone)?;
        self.database().ok_or(Refusal::ClusterNotAnswering)?;
        if self.clustered(lun) { Ok(()) } else { Err(Refusal::DiskNotAvailable(disk.name.clone())) }
    }

    /// The volumes of a disk as its owner sees them since its last rescan.
    pub(crate) fn volumes_of(&self, lun: LunId) -> DiskVolumes {
        let owner =
            self.group_of_disk(lun).and_then(|group| self.host_of(self.database()?.groups[&group].owner));
        let owner = owner.or_else(|| self.answering());
        let seen = owner.and_then(|host| self.hosts[host].disks.values().find(|disk| disk.lun == lun));
        DiskVolumes {
            count: seen.map_or(0, |disk| disk.guest_partitions) + u32::from(self.luns[lun].has_partition()),
            lettered: self.luns[lun].letter().is_some(),
        }
    }

    pub(crate) fn admit_rename_disk(&self, lun: LunId, name: &Name) -> Result<(), Refusal> {
        self.admit_refresh_disk(lun)?;
        let cluster = self.cluster().ok_or(Refusal::NoCluster)?;
        if cluster.disks.get(&lun) == Some(name) {
            return Err(Refusal::AlreadySo);
        }
        let others = cluster.disks.iter().filter(|(other, _)| **other != lun).map(|(_, name)| name);
        crate::limits::admit_name(name, others.chain(cluster.labels.values()))
    }

    /// Whether a host could use the VM's own disks now: it sees them, may write, and one of them boots (S3-20, S3-26).
    pub(crate) fn disks_ready(&self, vm: VmId, host: HostId) -> Result<(), VmFailure> {
        let guest = &self.vms[vm];
        // A path such as \\.\PHYSICALDRIVE4 means another disk on another host (S3-18).
        if host != guest.registered && self.is_stale(vm) {
            return Err(VmFailure::StaleConfiguration);
        }
        let is_free = |disk: &PassThrough| self.luns[disk.lun].mounted.is_empty();
        if !guest.pass_through.iter().all(|disk| self.is_usable(host, disk) && is_free(disk)) {
            return Err(VmFailure::NoStorage);
        }
        let has_file_on_ide = || self.vm_drives(vm).iter().any(|drive| drive.ide);
        if self.boots(guest) || has_file_on_ide() { Ok(()) } else { Err(VmFailure::NotBootable) }
    }

    /// True if a host sees a disk and may write to it.
    fn is_usable(&self, host: HostId, disk: &PassThrough) -> bool {
        !disk.is_lost && self.disk_number(host, disk.lun).is_some() && self.may_write(host, disk.lun)
    }

    /// Refuses to start a VM whose host does not see, or may not write to, a disk that is passed through to it.
    pub(crate) fn admit_own_disks(&self, guest: &Vm) -> Result<(), Refusal> {
        let host = guest.registered;
        match guest.pass_through.iter().find(|disk| !self.is_usable(host, disk)) {
            Some(disk) => Err(StorageRefusal::DiskMissing {
                vm: guest.name.clone(),
                disk: self.number_of(host, disk),
                lun: self.luns[disk.lun].name.clone(),
                host: self.host_name(host),
            }
            .into()),
            None => Ok(()),
        }
    }

    /// True if the VM was created with a disk, has a passed-through one that boots, or has none of those.
    pub fn boots(&self, guest: &Vm) -> bool {
        let bootable = |disk: &PassThrough| {
            guest.config.is_generation_2 || disk.ide && self.luns[disk.lun].size < BOOT_LIMIT
        };
        guest.vhd.is_some() || guest.pass_through.is_empty() || guest.pass_through.iter().any(bootable)
    }

    /// True if the cluster has an outdated list of the VM's disks (S3-34, S3-39).
    pub fn is_stale(&self, vm: VmId) -> bool {
        let guest = &self.vms[vm];
        let known = self.clusters.values().find_map(|cluster| cluster.dependencies.get(&vm));
        let same = |known: &Set<LunId>| {
            known.len() == guest.pass_through.len()
                && guest.pass_through.iter().all(|disk| known.contains(&disk.lun))
        };
        !known.map_or(guest.pass_through.is_empty(), same)
    }

    /// Checks that the VM's pass-through disks allow a move (S3-44, S3-49).
    pub(crate) fn disks_movable(&self, vm: VmId) -> Result<(), VmFailure> {
        if self.is_stale(vm) {
            return Err(VmFailure::StaleConfiguration);
        }
        let portable = |disk: &PassThrough| {
            let known = self.clusters.values().find_map(|cluster| cluster.volumes.get(&disk.lun));
            known
                .is_some_and(|volumes| !volumes.lettered && volumes.count == self.luns[disk.lun].partitions())
        };
        if self.vms[vm].pass_through.iter().all(portable) { Ok(()) } else { Err(VmFailure::VolumePaths) }
    }

    /// True if a host can do I/O to a VM's files and to its pass-through disks.
    pub fn reaches_disks(&self, host: HostId, vm: VmId) -> bool {
        self.reaches_home(host, self.vms[vm].home) && self.disks_take_writes(host, vm)
    }

    /// The same for a VM whose folder `host` is known to reach.
    pub(crate) fn disks_take_writes(&self, host: HostId, vm: VmId) -> bool {
        !self.is_out_of_blocks(vm)
            && self.other_homes(vm).iter().all(|home| self.reaches_home(host, *home))
            && self.vms[vm].pass_through.iter().all(|disk| self.may_write(host, disk.lun))
    }

    /// The number by which a VM on this host knows its pass-through disk.
    #[must_use]
    pub fn number_of(&self, host: HostId, disk: &PassThrough) -> u32 {
        self.disk_number(host, disk.lun).filter(|_| !disk.is_lost).unwrap_or(disk.number)
    }

    pub(crate) fn find_by_number(&mut self, host: HostId, vm: VmId, at: usize, cx: &mut Cx<'_>) {
        let PassThrough { lun, number, .. } = self.vms[vm].pass_through[at];
        let is_free = |disk: &&Disk| disk.lun == lun || !disk.online && !self.clustered(disk.lun);
        let found = self.hosts[host].disks.get(&number).filter(is_free).map(|disk| disk.lun);
        if found != Some(lun) {
            let disk = &mut self.compute_part().vms[vm].pass_through[at];
            (disk.lun, disk.is_lost) = (found.unwrap_or(lun), found.is_none());
            cx.emit(Event::Upkeep(UpkeepEvent::Renumbered(vm, number, found)));
        }
    }
}

impl Vm {
    /// True if this LUN is passed through to it.
    pub fn uses(&self, lun: LunId) -> bool {
        self.pass_through.iter().any(|disk| disk.lun == lun)
    }

    /// True if the VM uses this LUN in any way, or its files are moving there.
    pub(crate) fn needs(&self, lun: LunId) -> bool {
        let home = VmHome::Lun(lun);
        let moves_there = self.moving.as_ref().is_some_and(|plan| plan.home == home);
        self.home == home || moves_there || self.uses(lun) || self.san.iter().any(|path| path.lun == lun)
    }
}

impl DiskVolumes {
    /// The path of one of the volumes, counted from 1, on a host that knows the disk by this number (S3-44).
    pub fn path(&self, number: u32, volume: u32) -> String {
        if self.lettered {
            format!(r"\\?\Volume{{{number}-{volume}}}\")
        } else {
            format!(r"\\?\GLOBALROOT\Device\Harddisk{number}\Partition{volume}\")
        }
    }
}
