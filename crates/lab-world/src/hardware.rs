//! Renames, resizes and removes the parts of a lab. Each part of the World checks and changes its own hardware.

use lab_units::{ArrayId, BitsPerSec, Bytes, HostId, LunId, Name, NetworkId, NicId};

use crate::Command;
use crate::limits::admit_name;
use crate::rates::Rate;
use crate::refusal::Refusal;
use crate::upkeep::edit::Edit;
use crate::upkeep::{Upkeep, UpkeepEvent, log};
use crate::world::{Cx, World};

/// A change of one part. It needs the code that [`install`](crate::install) brings.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum HardwareEdit {
    /// The host's own drives and its iSCSI Target Server follow.
    RenameHost(HostId, Name),
    /// The physical adapters that are named after it follow.
    RenameNetwork(NetworkId, Name),
    /// The array's targets keep their qualified names.
    RenameArray(ArrayId, Name),
    RenameLun(LunId, Name),
    /// Gives a network another subnet, and its adapters addresses in that.
    Subnet(NetworkId, Name),
    /// Sets the bandwidth of each port of a network or fabric.
    Bandwidth(NetworkId, BitsPerSec),
    /// Sets the size of an array's pool.
    Capacity(ArrayId, Bytes),
    /// A LUN shrinks only while it is blank.
    LunSize(LunId, Bytes),
    /// Removes a physical adapter or an HBA.
    RemoveNic(NicId),
    RemoveNetwork(NetworkId),
    RemoveArray(ArrayId),
    /// Replaces an assumed speed or duration of all hosts.
    Rate(Rate, u64),
}

impl From<HardwareEdit> for Command {
    fn from(edit: HardwareEdit) -> Self {
        Self::Upkeep(Upkeep::Edit(Edit::Hardware(Box::new(edit))))
    }
}

impl HardwareEdit {
    /// The name that its part has now.
    pub fn part_name(&self, world: &World) -> Name {
        match *self {
            Self::RenameHost(host, _) => world.host_name(host),
            Self::RenameNetwork(network, _)
            | Self::Subnet(network, _)
            | Self::Bandwidth(network, _)
            | Self::RemoveNetwork(network) => world.network_name(network),
            Self::RenameArray(array, _) | Self::Capacity(array, _) | Self::RemoveArray(array) => {
                world.array_name(array)
            }
            Self::RenameLun(lun, _) | Self::LunSize(lun, _) => world.lun_name(lun),
            Self::RemoveNic(nic) => world.nic_on_record(nic).map_or_else(|| "?".into(), |it| it.name.clone()),
            Self::Rate(rate, _) => rate.name().into(),
        }
    }
}

/// Refuses the present name, and one that another part has. A change of case alone is allowed.
pub(crate) fn admit_new_name<'a>(
    old: &Name,
    new: &Name,
    all: impl Iterator<Item = &'a Name>,
) -> Result<(), Refusal> {
    if old == new { Err(Refusal::AlreadySo) } else { admit_name(new, all.filter(|it| *it != old)) }
}

impl World {
    pub(crate) fn admit_hardware_edit(&self, edit: &HardwareEdit) -> Result<(), Refusal> {
        match edit {
            HardwareEdit::RenameHost(host, name) => self.admit_rename_host(*host, name),
            HardwareEdit::RenameNetwork(network, name) => self.admit_rename_network(*network, name),
            HardwareEdit::RenameArray(array, name) => self.admit_rename_array(*array, name),
            HardwareEdit::RenameLun(lun, name) => self.admit_rename_lun(*lun, name),
            HardwareEdit::Subnet(network, subnet) => self.admit_renumbering(*network, subnet),
            HardwareEdit::Bandwidth(network, rate) => self.admit_port_bandwidth(*network, *rate),
            HardwareEdit::Capacity(array, size) => self.admit_capacity(*array, *size),
            HardwareEdit::LunSize(lun, size) => self.admit_lun_size(*lun, *size),
            HardwareEdit::RemoveNic(nic) => self.admit_remove_nic(*nic),
            HardwareEdit::RemoveNetwork(network) => self.admit_remove_network(*network),
            HardwareEdit::RemoveArray(array) => self.admit_remove_array(*array),
            HardwareEdit::Rate(rate, value) => rate.admit(*value),
        }
    }

    pub(crate) fn edit_hardware(&mut self, edit: HardwareEdit, cx: &mut Cx<'_>) {
        log(UpkeepEvent::Hardware(Box::new((edit.part_name(self), edit.clone()))), cx);
        match edit {
            HardwareEdit::RenameHost(host, name) => self.rename_host(host, name),
            HardwareEdit::RenameNetwork(network, name) => self.rename_network(network, name),
            HardwareEdit::RenameArray(array, name) => self.rename_array(array, name),
            HardwareEdit::RenameLun(lun, name) => self.rename_lun(lun, name),
            HardwareEdit::Subnet(network, subnet) => self.renumber(network, subnet, cx),
            HardwareEdit::Bandwidth(network, rate) => self.set_port_bandwidth(network, rate, cx),
            HardwareEdit::Capacity(array, size) => self.set_capacity(array, size, cx),
            HardwareEdit::LunSize(lun, size) => self.set_lun_size(lun, size, cx),
            HardwareEdit::RemoveNic(nic) => self.remove_nic(nic, cx),
            HardwareEdit::RemoveNetwork(network) => self.remove_network(network, cx),
            HardwareEdit::RemoveArray(array) => self.remove_array(array, cx),
            HardwareEdit::Rate(rate, value) => self.set_assumed_rate(rate, value, cx),
        }
    }
}
