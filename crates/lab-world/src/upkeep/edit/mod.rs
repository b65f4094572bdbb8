//! Everyday changes to the devices and settings of VMs, hosts and iSCSI target servers.

mod host;
mod target;
mod vm;

use lab_units::{ArrayId, HostId, LunId, Name, TargetId, VmId};

use super::{UpkeepEvent, log};
use crate::refusal::Refusal;
use crate::world::{Cx, World};

pub use host::HostEdit;
pub use target::TargetEdit;
pub use vm::{Drive, VmAdapter, VmEdit};

/// A change, with the machine that it is made on.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Edit {
    /// Of a VM.
    Vm(VmId, VmEdit),
    /// Of a host.
    Host(HostId, HostEdit),
    /// Of an array that serves iSCSI.
    Array(ArrayId, TargetEdit),
}

/// What a stored setting belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Owner {
    /// A VM.
    Vm(VmId),
    /// A host.
    Host(HostId),
    /// The volume on a LUN.
    Volume(LunId),
    /// An iSCSI target.
    Target(TargetId),
}

/// A setting that is only read back. The simulation ignores it, and so does the digest.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Stored {
    /// The adapter, switch or subnet; empty for the owner as a whole.
    pub part: Name,
    /// The name of the setting.
    pub key: Name,
    /// Its value; empty for the default.
    pub value: Name,
}

impl Stored {
    /// An exported script would read a key with a wildcard as a pattern.
    fn admit(&self) -> Result<(), Refusal> {
        if self.key.as_str().contains(['*', '?', '[']) { Err(Refusal::NameUnusable) } else { Ok(()) }
    }
}

/// Devices that few labs have. They enter the digest only when there are any.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Devices {
    /// All adapters of each VM whose adapters were changed.
    adapters: Vec<(VmId, Vec<VmAdapter>)>,
    /// Disk files that belong to one VM; they are not among the World's `vhds` meanwhile.
    drives: Vec<Drive>,
    /// The hosts to which a target grants its LUNs.
    initiators: Vec<(TargetId, HostId)>,
}

impl Devices {
    pub(crate) fn is_empty(&self) -> bool {
        self.adapters.is_empty() && self.drives.is_empty() && self.initiators.is_empty()
    }
}

impl World {
    /// The stored settings of one owner.
    pub fn all_stored(&self, owner: Owner) -> impl Iterator<Item = &Stored> {
        self.stored.iter().filter(move |(its, _)| *its == owner).map(|(_, stored)| stored)
    }

    /// A stored setting, unless it has its default.
    pub fn stored(&self, owner: Owner, part: &str, key: &str) -> Option<&str> {
        self.all_stored(owner).find(|it| it.key.is(key) && it.part.is(part)).map(|it| it.value.as_str())
    }

    pub(super) fn admit_edit(&self, edit: &Edit) -> Result<(), Refusal> {
        match edit {
            Edit::Vm(vm, edit) => self.admit_vm_edit(*vm, edit),
            Edit::Host(host, edit) => self.admit_host_edit(*host, edit),
            Edit::Array(array, edit) => self.admit_target_edit(*array, edit),
        }
    }

    pub(super) fn edit(&mut self, edit: Edit, cx: &mut Cx<'_>) {
        log(UpkeepEvent::Edited(Box::new(edit.clone())), cx);
        match edit {
            Edit::Vm(vm, edit) => self.edit_vm(vm, edit, cx),
            Edit::Host(host, edit) => self.edit_host(host, edit, cx),
            Edit::Array(array, edit) => self.edit_target(array, edit, cx),
        }
    }

    fn store(&mut self, owner: Owner, new: Stored) {
        self.upkeep_part()
            .stored
            .retain(|(its, old)| *its != owner || old.key != new.key || old.part != new.part);
        if !new.value.is("") {
            self.upkeep_part().stored.push((owner, new));
        }
    }

    fn store_whole(&mut self, owner: Owner, key: &str, value: Name) {
        self.store(owner, Stored { part: "".into(), key: key.into(), value });
    }

    /// The settings of a part follow it to its new name, or end with it.
    pub(crate) fn move_stored(&mut self, owner: Owner, part: &str, to: Option<&Name>) {
        self.upkeep_part().stored.retain_mut(|(its, stored)| {
            *its != owner || !stored.part.is(part) || to.map(|to| stored.part = to.clone()).is_some()
        });
    }
}
