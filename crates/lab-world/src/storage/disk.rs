//! Disk Management of one host: online, initialise, partition, format — and the damage when two hosts do it.

use lab_cluster::Witness;
use lab_units::map::Set;

use lab_units::{Bytes, HostId, LunId, Name};

use crate::event::Event;
use crate::refusal::{Refusal, StorageRefusal};
use crate::scsi::Access;
use crate::state::{Disk, Partition, PartitionTable, Power, VmHome, Volume};
use crate::upkeep::edit::Owner;
use crate::world::{Cx, World};

/// An MBR partition table ends here (facts: storage §4).
pub(crate) const MBR_LIMIT: Bytes = Bytes::gib(2 * 1_024);
/// The space that NTFS uses on an empty volume. Assumed.
pub(super) const NTFS_OVERHEAD: Bytes = Bytes::mib(100);

impl World {
    pub(crate) fn disk(&self, host: HostId, number: u32) -> Result<Disk, Refusal> {
        let machine = self.admit_running(host)?;
        let missing = || Refusal::NoSuchDisk { host: machine.name.clone(), disk: number };
        machine.disks.get(&number).copied().ok_or_else(missing)
    }

    /// The disk if this host may change it: online, reachable, not owned by the cluster elsewhere, not reserved.
    pub(crate) fn writable_disk(&self, host: HostId, number: u32) -> Result<LunId, Refusal> {
        let disk = self.disk(host, number)?;
        let lun = &self.luns[disk.lun];
        // The owner of a disk in Available Storage works on it as on a local disk.
        let owned = self.clustered(disk.lun) && lun.mounted.contains(&host);
        if self.database().is_some_and(|database| database.witness == Some(Witness::Disk(disk.lun))) {
            return Err(Refusal::DiskIsWitness(lun.name.clone()));
        }
        if self.clustered(disk.lun) && !owned {
            return Err(Refusal::DiskClustered(lun.name.clone()));
        }
        if self.csvs.values().any(|csv| csv.lun == disk.lun) {
            return Err(Refusal::DiskIsCsv(lun.name.clone()));
        }
        if !disk.online && !owned {
            return Err(Refusal::DiskOffline(number));
        }
        if !self.reaches_lun(host, disk.lun) {
            return Err(Refusal::LunUnreachable { lun: lun.name.clone(), host: self.host_name(host) });
        }
        let nexus = self.nexus(host, disk.lun);
        if lun.unit.may(nexus, Access::Write) { Ok(disk.lun) } else { Err(Refusal::DiskReserved(number)) }
    }

    pub(crate) fn admit_disk_online(&self, host: HostId, number: u32, online: bool) -> Result<(), Refusal> {
        let disk = self.disk(host, number)?;
        if self.clustered(disk.lun) {
            return Err(Refusal::DiskClustered(self.luns[disk.lun].name.clone()));
        }
        if online {
            self.admit_only_disk(host, number)?;
        }
        if let Some(user) = self.user_of(disk.lun).filter(|_| online) {
            let (lun, vm) = (self.luns[disk.lun].name.clone(), self.vms[user].name.clone());
            return Err(StorageRefusal::DiskInUse { lun, vm }.into());
        }
        if disk.online == online { Err(Refusal::AlreadySo) } else { Ok(()) }
    }

    pub(crate) fn set_disk_online(&mut self, host: HostId, number: u32, online: bool, cx: &mut Cx<'_>) {
        let disk = self.initiator_mut(host).disks.get_mut(&number).expect("the disk was admitted");
        disk.online = online;
        let lun = disk.lun;
        cx.emit_as_cause(Event::DiskOnline { host, disk: number, online });
        if online {
            self.record_volume_write(host, lun, cx);
        }
        if self.admit_no_vm_on(lun, &|_| true).is_err() {
            self.on_lun_access_changed(lun, cx);
        }
    }

    /// A host that starts mounts its volumes again, even if another host has taken one meanwhile.
    pub(super) fn remount_volumes(&mut self, host: HostId, cx: &mut Cx<'_>) {
        for disk in self.hosts[host].disks.clone().values() {
            if disk.online && self.luns[disk.lun].volume().is_some_and(|it| it.writers.contains(&host)) {
                self.record_volume_write(host, disk.lun, cx);
            }
        }
    }

    /// NTFS belongs to one host at a time: a second one that mounts it read-write damages it (S1-38).
    fn record_volume_write(&mut self, host: HostId, lun: LunId, cx: &mut Cx<'_>) {
        let others_online = self.hosts.with_guests().iter().any(|(other, machine)| {
            other != host
                && machine.power != Power::Off
                && machine.disks.values().any(|disk| disk.lun == lun && disk.online)
        });
        let Some(volume) = self.storage_part().luns[lun].volume_mut() else { return };
        volume.writers.insert(host);
        if others_online && volume.writers.len() > 1 && !volume.damaged {
            volume.damaged = true;
            cx.emit(Event::VolumeDamaged { lun, by: host });
        }
    }

    pub(crate) fn admit_initialize(&self, host: HostId, number: u32, gpt: bool) -> Result<(), Refusal> {
        let lun = &self.luns[self.writable_disk(host, number)?];
        if lun.table.is_some() {
            return Err(Refusal::DiskInitialized(number));
        }
        if gpt || lun.size <= MBR_LIMIT { Ok(()) } else { Err(Refusal::MbrTooSmall(lun.size)) }
    }

    pub(crate) fn initialize_disk(&mut self, host: HostId, disk: u32, gpt: bool, cx: &mut Cx<'_>) {
        let lun = self.hosts[host].disks[&disk].lun;
        self.storage_part().luns[lun].table =
            Some(PartitionTable { gpt, partition: None, guest: Vec::new() });
        cx.emit(Event::DiskInitialized { host, disk });
    }

    pub(crate) fn admit_partition(
        &self,
        host: HostId,
        number: u32,
        letter: Option<char>,
    ) -> Result<(), Refusal> {
        let lun = &self.luns[self.writable_disk(host, number)?];
        match &lun.table {
            None => return Err(Refusal::DiskRaw(number)),
            Some(PartitionTable { partition: Some(_), .. }) => return Err(Refusal::DiskPartitioned(number)),
            Some(PartitionTable { partition: None, .. }) => (),
        }
        match letter {
            Some(letter) if !('D'..='Z').contains(&letter) || self.letters(host).contains(&letter) => {
                Err(Refusal::LetterUnusable(letter))
            }
            Some(_) | None => Ok(()),
        }
    }

    /// Drive letters in use on a host; a letter set on one node appears on the others (S2-33).
    pub fn letters(&self, host: HostId) -> Set<char> {
        let luns = self.hosts[host].disks.values().map(|disk| &self.luns[disk.lun]);
        let dvd = self.stored(Owner::Host(host), "", super::server::HOST_DVD_DRIVE).map(|_| 'D');
        luns.filter_map(crate::state::Lun::letter).chain(dvd).collect()
    }

    pub(crate) fn create_partition(
        &mut self,
        host: HostId,
        disk: u32,
        letter: Option<char>,
        cx: &mut Cx<'_>,
    ) {
        let lun = self.hosts[host].disks[&disk].lun;
        let table =
            self.storage_part().luns[lun].table.as_mut().expect("an admitted partition has a table to go in");
        table.partition = Some(Partition { letter, size: None, volume: None });
        cx.emit(Event::PartitionCreated { host, disk });
    }

    /// The least and the greatest size of a partition on a LUN: it holds its files, and fits on the disk.
    pub fn partition_sizes(&self, lun: LunId) -> (Bytes, Bytes) {
        let whole = self.luns[lun].size;
        (self.written_space(lun).max(Bytes::mib(1)).min(whole), whole)
    }

    pub(crate) fn admit_partition_size(&self, host: HostId, number: u32, size: Bytes) -> Result<(), Refusal> {
        let (least, most) = self.partition_sizes(self.disk(host, number)?.lun);
        let unfit = StorageRefusal::PartitionSizeUnfit { disk: number, least, most };
        if (least..=most).contains(&size) { Ok(()) } else { Err(unfit.into()) }
    }

    /// A volume is resized while it is in use, so the owner of a shared volume may do it too.
    pub(crate) fn admit_resize_partition(
        &self,
        host: HostId,
        number: u32,
        size: Bytes,
    ) -> Result<(), Refusal> {
        let id = self.disk(host, number)?.lun;
        if !self.csvs.values().any(|csv| csv.lun == id && csv.coordinator == Some(host)) {
            self.writable_disk(host, number)?;
        }
        match &self.luns[id] {
            lun if !lun.has_partition() => Err(Refusal::DiskUnpartitioned(number)),
            lun if lun.volume_size() == size => Err(Refusal::AlreadySo),
            _ => self.admit_partition_size(host, number, size),
        }
    }

    pub(crate) fn resize_partition(&mut self, lun: LunId, size: Bytes) {
        let partition = self.storage_part().luns[lun].table.as_mut().and_then(|it| it.partition.as_mut());
        partition.expect("the partition was admitted").size = Some(size);
    }

    pub(crate) fn admit_format(&self, host: HostId, number: u32) -> Result<(), Refusal> {
        let id = self.writable_disk(host, number)?;
        match &self.luns[id].table {
            None => Err(Refusal::DiskRaw(number)),
            Some(PartitionTable { partition: None, .. }) => Err(Refusal::DiskUnpartitioned(number)),
            // Windows does not format a volume that has open files.
            Some(_) => self.admit_no_vm_on(id, &|vm| {
                self.hosts[host].instances.contains_key(&vm) && self.has_files_on(vm, VmHome::Lun(id))
            }),
        }
    }

    pub(crate) fn format_volume(
        &mut self,
        host: HostId,
        disk: u32,
        label: Name,
        full: bool,
        cx: &mut Cx<'_>,
    ) {
        let id = self.hosts[host].disks[&disk].lun;
        // Others that have the former file system mounted go on writing to it.
        let has_it =
            |machine: &crate::state::Host| machine.disks.values().any(|disk| disk.lun == id && disk.online);
        self.move_stored(Owner::Volume(id), "", None);
        self.delete_files_on(VmHome::Lun(id));
        let formatted = self.luns[id].volume().is_some();
        let mounted = self
            .hosts
            .with_guests()
            .iter()
            .filter(|(other, machine)| *other == host || (formatted && has_it(machine)));
        let writers: Set<HostId> = mounted.map(|(other, _)| other).collect();
        let lun = &mut self.storage_part().luns[id];
        let size = lun.volume_size();
        let partition = lun.table.as_mut().and_then(|table| table.partition.as_mut());
        partition.expect("an admitted volume has its partition").volume =
            Some(Volume { label, writers, damaged: false, is_refs: false, used: NTFS_OVERHEAD });
        // A full format writes every block (S3-59).
        let whole = self.write_blocks(id, if full { size } else { NTFS_OVERHEAD }, cx);
        if whole {
            cx.emit_as_cause(Event::VolumeFormatted { host, disk });
            self.record_volume_write(host, id, cx);
        } else if let Some(table) = &mut self.storage_part().luns[id].table {
            table.partition.as_mut().expect("it was just formatted").volume = None;
        }
    }

    pub(crate) fn admit_refs(&self, host: HostId, disk: u32) -> Result<(), Refusal> {
        self.admit_format(host, disk)?;
        crate::version_checks::admit_on_host(self.hosts[host].version, |rules| rules.refs)
    }

    pub(crate) fn format_refs(&mut self, host: HostId, disk: u32, label: Name, full: bool, cx: &mut Cx<'_>) {
        self.format_volume(host, disk, label, full, cx);
        let lun = self.hosts[host].disks[&disk].lun;
        if let Some(volume) = self.storage_part().luns[lun].volume_mut() {
            volume.is_refs = true;
        }
    }

    pub(crate) fn label_volume(&mut self, lun: LunId, label: Name) {
        if let Some(volume) = self.storage_part().luns[lun].volume_mut() {
            volume.label = label;
        }
    }

    /// Deletes the partition with its files; if `whole`, the partition table too.
    pub(crate) fn wipe_disk(&mut self, lun: LunId, whole: bool) {
        self.delete_files_on(VmHome::Lun(lun));
        match &mut self.storage_part().luns[lun].table {
            Some(table) if !whole => table.partition = None,
            table => *table = None,
        }
    }

    /// The setup of a guest replaces the partition table with partitions of these sizes.
    pub(crate) fn partition_for_guest(&mut self, lun: LunId, guest: Vec<Bytes>) {
        self.storage_part().luns[lun].table = Some(PartitionTable { gpt: false, partition: None, guest });
    }

    /// Space that stays taken on a volume, although no file is listed for it.
    pub(crate) fn keep_space_allocated(&mut self, home: VmHome, size: Bytes) {
        if let Some(volume) = self.lun_at(home).and_then(|lun| self.storage_part().luns[lun].volume_mut()) {
            volume.used.0 += size.0;
        }
    }

    /// The hosts and guests that list this LUN among their disks.
    pub(crate) fn machines_with_disk(&self, lun: LunId) -> Vec<HostId> {
        let machines = self.hosts.with_guests().iter();
        machines.filter(|(_, it)| it.disks.values().any(|disk| disk.lun == lun)).map(|(id, _)| id).collect()
    }

    /// Takes a LUN offline in Disk Management, because a cluster controls it from now on.
    pub(crate) fn hand_disk_to_cluster(&mut self, host: HostId, lun: LunId) {
        for (_, disk) in self.initiator_mut(host).disks.iter_mut().filter(|(_, disk)| disk.lun == lun) {
            disk.online = false;
        }
    }
}

impl crate::state::Lun {
    /// True if it is formatted with ReFS.
    #[must_use]
    pub fn is_refs(&self) -> bool {
        self.volume().is_some_and(|volume| volume.is_refs)
    }

    /// The NTFS volume on it, if there is one.
    pub fn volume(&self) -> Option<&Volume> {
        self.table.as_ref()?.partition.as_ref()?.volume.as_ref()
    }

    fn volume_mut(&mut self) -> Option<&mut Volume> {
        self.table.as_mut()?.partition.as_mut()?.volume.as_mut()
    }

    /// The size of its partition, and so of the volume there. Without a partition, that of the disk.
    pub fn volume_size(&self) -> Bytes {
        self.table.as_ref().and_then(|table| table.partition.as_ref()?.size).unwrap_or(self.size)
    }

    /// A host made a partition on it.
    pub fn has_partition(&self) -> bool {
        self.table.as_ref().is_some_and(|table| table.partition.is_some())
    }

    /// How many partitions a guest made on it.
    pub fn guest_partitions(&self) -> u32 {
        self.table.as_ref().map_or(0, |table| table.guest.len() as u32)
    }

    /// The number of partitions, made by hosts or by guests.
    pub fn partitions(&self) -> u32 {
        self.guest_partitions() + u32::from(self.has_partition())
    }

    /// The drive letter of its partition.
    pub fn letter(&self) -> Option<char> {
        self.table.as_ref()?.partition.as_ref()?.letter
    }
}
