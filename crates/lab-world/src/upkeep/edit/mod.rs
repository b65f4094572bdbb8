//! Everyday changes to the devices and settings of VMs, hosts and iSCSI target servers.

mod file;
mod host;
mod mount_point;
mod target;
mod vm;

use lab_cluster::settings::Definition;
use lab_units::{ArrayId, HostId, LunId, Name, TargetId, VmId};

use super::store::admit_value;
use super::{UpkeepEvent, log};
use crate::converged::{NetworkEdit, hooks};
use crate::hardware::HardwareEdit;
use crate::refusal::Refusal;
use crate::state::VmHome;
use crate::world::{Cx, World};

pub use file::{DiskFile, DiskFormat, FileEdit};
pub use host::HostEdit;
pub use mount_point::mount_folder;
pub use target::TargetEdit;
pub use vm::{
    DVD_DRIVE, DVD_EMPTY, DVD_REMOVED, Drive, VmAdapter, VmEdit, is_local_medium, is_shared_medium,
};

/// A change, with the machine that it is made on.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Edit {
    Vm(VmId, VmEdit),
    Host(HostId, HostEdit),
    /// Of an array that serves iSCSI.
    Array(ArrayId, TargetEdit),
    /// Of the disk files that a host reaches.
    File(HostId, FileEdit),
    /// Gives the lab's domain another name.
    Domain(Name),
    /// Of teams, VLANs and limits.
    Network(Box<NetworkEdit>),
    /// Of the parts in the rack.
    Hardware(Box<HardwareEdit>),
}

impl Edit {
    /// Leaves unused the ids that a refused edit would have assigned.
    pub(super) fn skip_ids(&self, world: &mut World) {
        match self {
            Self::Array(_, TargetEdit::Create(_)) => world.skip_target_id(),
            Self::Host(host, HostEdit::InstallTargetServer) => world.skip_target_server(*host),
            Self::Host(_, HostEdit::AddDrive(_)) => world.skip_lun_id(),
            Self::Host(_, HostEdit::AddSwitch { is_shared: true, .. } | HostEdit::AddAdapter(..)) => {
                world.skip_nic_id()
            }
            Self::Network(edit) if edit.adds_adapter() => world.skip_nic_id(),
            Self::Network(_)
            | Self::Vm(..)
            | Self::Host(..)
            | Self::Array(..)
            | Self::File(..)
            | Self::Domain(_)
            | Self::Hardware(_) => (),
        }
    }
}

/// What a stored setting belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Owner {
    Vm(VmId),
    Host(HostId),
    Volume(LunId),
    /// An iSCSI target.
    Target(TargetId),
}

/// An entry of the store of settings.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Stored {
    /// The adapter, switch or subnet; empty for the owner as a whole.
    pub part: Name,
    /// The name of the setting.
    pub key: Name,
    /// The setting's value; empty for the default.
    pub value: Name,
}

impl Stored {
    /// The key of a feature of Windows that the lab only remembers.
    pub const FEATURE: &str = "Feature";
    /// The key of a drive's place on the controllers of its VM.
    pub const PLACE: &str = "ControllerPlace";

    /// Says that such a feature is installed.
    pub fn feature(name: &str) -> Self {
        Self { part: name.into(), key: Self::FEATURE.into(), value: "Installed".into() }
    }

    /// An exported script would read a key with a wildcard as a pattern.
    fn admit(&self, row: Option<&Definition>) -> Result<(), Refusal> {
        if self.key.as_str().contains(['*', '?', '[']) {
            return Err(Refusal::NameUnusable);
        }
        admit_value(row, &self.value)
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
    /// What disk files hold, by their places.
    contents: Vec<(VmHome, Name, file::Contents)>,
    /// The VMs with lower numbers have a disk that no rule knows, and that never grows.
    stock_disks: u32,
    /// The initiators of a target as they were written.
    initiator_ids: Vec<(TargetId, Name)>,
}

impl Devices {
    pub(crate) fn is_empty(&self) -> bool {
        self.adapters.is_empty()
            && self.drives.is_empty()
            && self.initiators.is_empty()
            && self.contents.is_empty()
            && self.initiator_ids.is_empty()
    }
}

impl World {
    pub(super) fn admit_edit(&self, edit: &Edit) -> Result<(), Refusal> {
        match edit {
            Edit::Vm(vm, edit) => self.admit_vm_edit(*vm, edit),
            Edit::Host(host, edit) => self.admit_host_edit(*host, edit),
            Edit::Array(array, edit) => self.admit_target_edit(*array, edit),
            Edit::File(host, edit) => self.admit_file_edit(*host, edit),
            Edit::Domain(name) => self.admit_domain_name(name),
            Edit::Network(_) => Ok(()),
            Edit::Hardware(edit) => (hooks().admit_hardware)(self, edit),
        }?;
        if edit.is_converged() { (hooks().admit)(self, edit) } else { Ok(()) }
    }

    pub(super) fn edit(&mut self, edit: Edit, cx: &mut Cx<'_>) {
        let has_own_event = match &edit {
            Edit::Vm(_, VmEdit::Store(stored)) => stored.key.is(DVD_DRIVE),
            other => matches!(other, Edit::Hardware(_)),
        };
        if !has_own_event {
            log(UpkeepEvent::Edited(Box::new(edit.clone())), cx);
        }
        match edit {
            Edit::Network(_) => (hooks().edit)(self, edit, cx),
            Edit::Hardware(edit) => (hooks().edit_hardware)(self, *edit, cx),
            _ if edit.is_converged() => (hooks().edit)(self, edit, cx),
            Edit::Vm(vm, edit) => self.edit_vm(vm, edit, cx),
            Edit::Host(host, edit) => self.edit_host(host, edit, cx),
            Edit::Array(array, edit) => self.edit_target(array, edit, cx),
            Edit::File(host, edit) => self.edit_file(host, edit, cx),
            Edit::Domain(name) => self.name_domain(name),
        }
    }
}
