//! Virtual machines, with indexes that avoid scanning thousands of them.

use std::ops::{Deref, Index, IndexMut};

use lab_kernel::SimTime;
use lab_units::map::{Map, Set};
use lab_units::{Arena, BitsPerSec, GroupId, LunId, Name, Names, Shared, VmId};

use crate::state::{PassThrough, Vm, VmHome};

/// All VMs, indexed by name, storage location, role, pass-through disks and disk load.
#[derive(Clone, Debug, Default)]
pub struct Vms {
    all: Arena<VmId, Vm>,
    names: Names,
    homes: Shared<Map<VmHome, Set<VmId>>>,
    /// The VMs that are in a role, sorted by role.
    roles: Shared<Vec<(GroupId, VmId)>>,
    /// The VMs that have, or once had, a pass-through disk, or a virtual disk on another volume than their folder.
    pub(super) scattered: Set<VmId>,
    /// The VMs whose files are being moved, or once were.
    pub(super) moved: Set<VmId>,
    /// The VMs with a disk load.
    busy: Set<VmId>,
}

impl Vms {
    /// Adds a VM without a role or a disk load under the next id.
    pub(super) fn insert(&mut self, vm: Vm) -> VmId {
        self.names.insert(vm.name.clone());
        self.homes.entry(vm.home).or_default().insert(self.all.next_id());
        self.all.insert(vm)
    }

    /// Uses up the next id without a VM.
    pub(super) fn skip(&mut self) -> VmId {
        self.all.skip()
    }

    /// Takes a VM out; its name is free again.
    pub(super) fn remove(&mut self, id: VmId) -> Option<Vm> {
        let vm = self.all.remove(id)?;
        self.names.remove(&vm.name);
        self.homes.entry(vm.home).or_default().remove(&id);
        self.busy.remove(&id);
        self.scattered.remove(&id);
        self.moved.remove(&id);
        self.forget_role(id, vm.group);
        Some(vm)
    }

    pub(super) fn rename(&mut self, id: VmId, name: Name) {
        self.names.remove(&self.all[id].name);
        self.names.insert(name.clone());
        self.all[id].name = name;
    }

    /// The name of a VM that matches this one.
    pub(crate) fn name_like(&self, name: &Name) -> Option<&Name> {
        self.names.like(name)
    }

    pub(super) fn set_home(&mut self, id: VmId, home: VmHome) {
        let former = std::mem::replace(&mut self.all[id].home, home);
        self.homes.entry(former).or_default().remove(&id);
        self.homes.entry(home).or_default().insert(id);
    }

    /// VMs whose storage location matches, with that location.
    pub(crate) fn stored_on(&self, fits: impl Fn(VmHome) -> bool) -> impl Iterator<Item = (VmId, VmHome)> {
        let homes = self.homes.iter().filter(move |(home, _)| fits(**home));
        homes.flat_map(|(home, vms)| vms.iter().map(|vm| (*vm, *home)))
    }

    pub(super) fn set_role(&mut self, id: VmId, role: Option<GroupId>) {
        let former = std::mem::replace(&mut self.all[id].group, role);
        self.forget_role(id, former);
        if let Some(role) = role {
            let at = self.place_in_roles(role, id);
            self.roles.insert(at, (role, id));
        }
    }

    fn forget_role(&mut self, id: VmId, role: Option<GroupId>) {
        if let Some(role) = role {
            let at = self.place_in_roles(role, id);
            self.roles.remove(at);
        }
    }

    fn place_in_roles(&self, role: GroupId, id: VmId) -> usize {
        self.roles.partition_point(|known| *known < (role, id))
    }

    /// The VMs of this role, in the order of their ids.
    pub(crate) fn in_role(&self, role: GroupId) -> impl Iterator<Item = VmId> {
        let from = &self.roles[self.place_in_roles(role, VmId(0))..];
        from.iter().take_while(move |(known, _)| *known == role).map(|(_, id)| *id)
    }

    /// True if the VM may depend on more than access to its folder.
    pub(super) fn has_extra_io(&self, id: VmId) -> bool {
        self.scattered.contains(&id) || self.busy.contains(&id)
    }

    pub(super) fn add_pass_through(&mut self, id: VmId, disk: PassThrough) {
        self.all[id].pass_through.push(disk);
        self.scattered.insert(id);
    }

    /// The VMs to which this LUN is passed through.
    pub(crate) fn users_of(&self, lun: LunId) -> impl Iterator<Item = VmId> {
        self.scattered.iter().copied().filter(move |id| self.all.get(*id).is_some_and(|vm| vm.uses(lun)))
    }

    pub(super) fn set_disk_load(&mut self, id: VmId, rate: BitsPerSec, now: SimTime) {
        self.all[id].disk_load = rate;
        if rate.0 > 0 {
            self.busy.insert(id);
        } else {
            let since = self.all[id].starved_since.take();
            self.all[id].end_slow_disk(since, now);
            self.busy.remove(&id);
        }
    }

    /// The VMs with a disk load, whether they run or not.
    pub(crate) fn busy(&self) -> impl Iterator<Item = VmId> {
        self.busy.iter().copied()
    }
}

impl Deref for Vms {
    type Target = Arena<VmId, Vm>;

    fn deref(&self) -> &Self::Target {
        &self.all
    }
}

impl Index<VmId> for Vms {
    type Output = Vm;

    fn index(&self, id: VmId) -> &Vm {
        &self.all[id]
    }
}

/// Name, storage location, role, disk load and pass-through disks are indexed, so do not change them through this.
impl IndexMut<VmId> for Vms {
    fn index_mut(&mut self, id: VmId) -> &mut Vm {
        &mut self.all[id]
    }
}
