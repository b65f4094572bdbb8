//! The switches, adapters, portals and volumes of a host.

use lab_cluster::settings::table::ALLOCATION_UNIT;
use lab_units::{ArrayId, Bytes, HostId, Name, NetworkId, NicId, TargetId};

use super::{Edit, Owner, Stored};
use crate::converged::hooks;
use crate::limits::admit_name;
use crate::multipath::Bus;
use crate::network::connectivity::admit_address;
use crate::refusal::{Refusal, UpkeepRefusal};
use crate::upkeep::store::{Place, host_row};
use crate::world::{Cx, World};

/// A change of a host. Disks go by their number there.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum HostEdit {
    Store(Stored),
    RenameSwitch(Name, Name),
    RemoveSwitch(Name),
    RenameNic(NicId, Name),
    /// Replaces the address of an adapter.
    Address(NicId, Name),
    /// Makes the initiator forget the portal of an array; its sessions stay.
    RemovePortal(ArrayId),
    /// Sets the label of the volume on a disk.
    Label(u32, Name),
    /// Deletes the partition of a disk; if true, the partition table too.
    Wipe(u32, bool),
    /// Formats a partition with an allocation unit of its own.
    Format {
        disk: u32,
        label: Name,
        /// Writes every block.
        full: bool,
        /// ReFS, else NTFS.
        is_refs: bool,
        /// The allocation unit in bytes, stored as `AllocationUnitSize`.
        unit: u32,
    },
    /// Creates a partition of this size at the start of a disk.
    Partition {
        disk: u32,
        letter: Option<char>,
        size: Bytes,
    },
    ResizePartition(u32, Bytes),
    /// Builds a drive of this size into the host.
    AddDrive(Bytes),
    /// Installs the iSCSI Target Server.
    InstallTargetServer,
    /// Sets whether the session at a target, through the portal on a network, comes back after a restart.
    Persist(TargetId, NetworkId, bool),
    /// Sets the limit of simultaneous live migrations of a host outside a cluster.
    MigrationLimit(u32),
    /// Creates an external switch that takes its adapters away from the host.
    AddSwitch {
        name: Name,
        members: Vec<NicId>,
        /// The switch has embedded teaming.
        is_team: bool,
        /// The host gets a virtual adapter on it.
        is_shared: bool,
    },
    /// Gives the host a virtual adapter of this name on an external switch.
    AddAdapter(Name, Name),
    /// Renames such an adapter, in Hyper-V and in Windows.
    RenameAdapter(NicId, Name),
    RemoveAdapter(NicId),
    /// Gives such an adapter an address with this prefix length, in any subnet.
    AddressInSubnet(NicId, Name, u32),
    /// Sets the memory that the host keeps from its VMs.
    MemoryReserve(Bytes),
    /// Sets the size of the host's memory.
    Memory(Bytes),
    /// Sets whether MPIO claims the disks of a bus.
    MpioClaim(Bus, bool),
}

/// The stored features that need a restart (facts: powershell §4).
const NEED_RESTART: [&str; 2] = ["BitLocker", "Storage-Replica"];

/// The part of a host's store that lists them until then.
const PENDING: &str = "Features that wait for a restart";

impl World {
    /// True if a feature or an update waits for a restart of the host.
    pub fn needs_restart(&self, host: HostId) -> bool {
        !self.hosts[host].pending.is_empty()
            || NEED_RESTART.iter().any(|it| self.is_install_pending(host, it))
    }

    /// The same for one of the features that are only stored.
    pub fn is_install_pending(&self, host: HostId, feature: &str) -> bool {
        self.stored(Owner::Host(host), PENDING, feature).is_some()
    }

    pub(crate) fn finish_stored_features(&mut self, host: HostId) {
        self.move_stored(Owner::Host(host), PENDING, None);
    }

    fn store_on_host(&mut self, host: HostId, stored: Stored) {
        let place = Place::Machine(Owner::Host(host));
        if stored.key.is(Stored::FEATURE) && NEED_RESTART.iter().any(|it| stored.part.is(it)) {
            let mark = Stored { part: PENDING.into(), key: stored.part.clone(), value: stored.value.clone() };
            self.store(place.clone(), mark);
        }
        self.store(place, stored);
    }

    pub(super) fn admit_host_edit(&self, id: HostId, edit: &HostEdit) -> Result<(), Refusal> {
        // Memory can be built into a host that is off.
        let host = match edit {
            HostEdit::Memory(_) => self.hosts.get(id).ok_or(Refusal::Gone)?,
            _ => self.admit_running(id)?,
        };
        match edit {
            HostEdit::Store(stored) => stored.admit(host_row(&stored.key)),
            HostEdit::RenameSwitch(name, to) => {
                admit_name(to, host.switches.iter().map(|it| &it.name).filter(|other| *other != name))?;
                self.admit_idle_switch(id, name)
            }
            HostEdit::RemoveSwitch(name) => self.admit_idle_switch(id, name),
            HostEdit::RenameNic(nic, _) | HostEdit::Address(nic, _)
                if !self.nics.ids_of(id).any(|own| own == *nic) =>
            {
                Err(Refusal::Gone)
            }
            HostEdit::RenameNic(nic, name) => {
                let is_taken = |other: &&Name| **other != self.nics[*nic].name || *other == name;
                admit_name(name, self.nics.of(id).map(|nic| &nic.name).filter(is_taken))
            }
            HostEdit::Address(nic, address) if self.nics[*nic].address == *address => Err(Refusal::AlreadySo),
            HostEdit::Address(nic, address) => {
                self.admit_wire(self.nics[*nic].network, false)?;
                if !self.nics[*nic].has_address() && self.nics[*nic].switch.is_none() {
                    (hooks().admit_free_adapter)(self, *nic)?;
                }
                admit_address(address.as_str(), false)?;
                self.admit_unused_address(id, address)
            }
            HostEdit::RemovePortal(array) if host.portals.contains(array) => Ok(()),
            HostEdit::RemovePortal(_) => Err(Refusal::Gone),
            HostEdit::Label(disk, _) => {
                self.luns[self.disk(id, *disk)?.lun].volume().map(drop).ok_or(Refusal::Gone)
            }
            HostEdit::Wipe(disk, _) => self.admit_wipe(id, *disk),
            HostEdit::Format { disk, is_refs: true, .. } => self.admit_refs(id, *disk),
            HostEdit::Format { disk, .. } => self.admit_format(id, *disk),
            HostEdit::Partition { disk, letter, size } => {
                self.admit_partition(id, *disk, *letter)?;
                self.admit_partition_size(id, *disk, *size)
            }
            HostEdit::ResizePartition(disk, size) => self.admit_resize_partition(id, *disk, *size),
            HostEdit::AddDrive(size) => self.admit_drive(id, *size),
            HostEdit::InstallTargetServer => self.admit_target_server(id),
            HostEdit::Persist(target, network, on) => self.admit_persist(id, *target, *network, *on),
            HostEdit::MpioClaim(..) => self.admit_mpio_setting(id).map(drop),
            HostEdit::MigrationLimit(limit) => self.admit_migration_limit(id, *limit),
            HostEdit::MemoryReserve(reserve) => {
                self.admit_free_memory(id, reserve.saturating_sub(host.memory_reserve()))
            }
            HostEdit::Memory(memory) => self.admit_host_memory(id, *memory),
            // `network/converged` checks these.
            HostEdit::AddSwitch { .. }
            | HostEdit::AddAdapter(..)
            | HostEdit::RenameAdapter(..)
            | HostEdit::RemoveAdapter(_)
            | HostEdit::AddressInSubnet(..) => Ok(()),
        }
    }

    fn admit_idle_switch(&self, host: HostId, name: &Name) -> Result<(), Refusal> {
        if !self.hosts[host].has_switch(name.as_str()) {
            return Err(Refusal::Gone);
        }
        let is_here = |vm| self.vm_place(vm) == host || self.hosts[host].instances.contains_key(&vm);
        let user =
            self.vms.iter().find(|(vm, _)| is_here(*vm) && self.switches_of(*vm).any(|its| its == name));
        user.map_or(Ok(()), |(_, vm)| Err(UpkeepRefusal::SwitchInUse(vm.name.clone()).into()))
    }

    fn admit_wipe(&self, host: HostId, disk: u32) -> Result<(), Refusal> {
        let id = self.writable_disk(host, disk)?;
        let lun = self.luns[id].name.clone();
        if self.clustered(id) {
            return Err(Refusal::DiskClustered(lun));
        }
        self.admit_no_vm_on(id, &|_| true)?;
        self.luns[id].table.as_ref().map(drop).ok_or(Refusal::DiskRaw(disk))
    }

    pub(super) fn edit_host(&mut self, id: HostId, edit: HostEdit, cx: &mut Cx<'_>) {
        match edit {
            HostEdit::Store(stored) => self.store_on_host(id, stored),
            HostEdit::RenameSwitch(..) | HostEdit::RemoveSwitch(_) if self.is_converged() => {
                (hooks().edit)(self, Edit::Host(id, edit), cx)
            }
            HostEdit::RenameSwitch(name, to) => self.replace_switch(id, &name, Some(&to)),
            HostEdit::RemoveSwitch(name) => self.replace_switch(id, &name, None),
            HostEdit::RenameNic(nic, name) => {
                // The VLAN and the limits of a guest's adapter are stored under its name.
                if let Some(vm) = self.vm_of(id) {
                    self.move_stored(Owner::Vm(vm), self.nics[nic].name.clone().as_str(), Some(&name));
                }
                self.rename_nic(nic, name);
                self.on_limits_changed(cx);
            }
            HostEdit::Address(nic, address) => self.set_address(nic, address, cx),
            HostEdit::RemovePortal(array) => self.remove_portal(id, array),
            HostEdit::Label(disk, label) => self.label_volume(self.hosts[id].disks[&disk].lun, label),
            HostEdit::Wipe(disk, whole) => self.wipe_disk(self.hosts[id].disks[&disk].lun, whole),
            HostEdit::Format { disk, label, full, is_refs, unit } => {
                let format = if is_refs { Self::format_refs } else { Self::format_volume };
                format(self, id, disk, label, full, cx);
                let volume = Owner::Volume(self.hosts[id].disks[&disk].lun);
                self.store_whole(Place::Machine(volume), ALLOCATION_UNIT.name, unit.to_string().into());
            }
            HostEdit::Partition { disk, letter, size } => {
                self.create_partition(id, disk, letter, cx);
                self.resize_partition(self.hosts[id].disks[&disk].lun, size);
            }
            HostEdit::ResizePartition(disk, size) => {
                self.resize_partition(self.hosts[id].disks[&disk].lun, size)
            }
            HostEdit::AddDrive(size) => self.add_drive(id, size, cx),
            HostEdit::InstallTargetServer => self.install_target_server(id, cx),
            HostEdit::Persist(target, network, on) => self.persist(id, target, network, on),
            HostEdit::MpioClaim(bus, on) => self.set_mpio_claim(id, bus, on, cx),
            HostEdit::MigrationLimit(limit) => self.set_migration_limit(id, limit),
            HostEdit::MemoryReserve(reserve) => self.set_memory_reserve(id, reserve, cx),
            HostEdit::Memory(memory) => self.set_host_memory(id, memory, cx),
            HostEdit::AddSwitch { .. }
            | HostEdit::AddAdapter(..)
            | HostEdit::RenameAdapter(..)
            | HostEdit::RemoveAdapter(_)
            | HostEdit::AddressInSubnet(..) => (hooks().edit)(self, Edit::Host(id, edit), cx),
        }
    }
}
