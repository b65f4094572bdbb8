//! The sentences for parts that were renamed, resized or removed.

use lab_units::Name;
use lab_world::World;
use lab_world::hardware::HardwareEdit;

use super::Description;

/// `name` is the one that the part had before.
pub(crate) fn describe<'a>(world: &'a World, name: &Name, edit: &HardwareEdit) -> Description<'a> {
    let new = |event, kind| Description::new(world, event).field(kind, name).detail("name", name);
    // Like every other event, these are filed under the name that the part has now.
    let changed =
        |event, kind| Description::new(world, event).field(kind, &edit.part_name(world)).detail("name", name);
    let renamed = |event, kind, to: &Name| changed(event, kind).field("from", name).field("to", to);
    match edit {
        HardwareEdit::RenameHost(_, to) => {
            renamed("HostRenamed", "host", to).text("The host {name} was renamed to {to}.")
        }
        HardwareEdit::RenameNetwork(_, to) => {
            renamed("NetworkRenamed", "network", to).text("The network {name} was renamed to {to}.")
        }
        HardwareEdit::RenameArray(_, to) => {
            renamed("ArrayRenamed", "array", to).text("The array {name} was renamed to {to}.")
        }
        HardwareEdit::RenameLun(_, to) => {
            renamed("LunRenamed", "lun", to).text("The LUN {name} was renamed to {to}.")
        }
        HardwareEdit::Subnet(_, subnet) => changed("SubnetSet", "network")
            .field("subnet", subnet)
            .text("The network {network} and its adapters moved to the subnet {subnet}."),
        HardwareEdit::Bandwidth(_, rate) => changed("BandwidthSet", "network")
            .detail("rate", &rate.to_string())
            .text("The ports of {network} were set to {rate}."),
        HardwareEdit::Capacity(_, size) => changed("CapacitySet", "array")
            .detail("size", size)
            .text("The pool of {array} was set to {size}."),
        HardwareEdit::LunSize(_, size) => {
            changed("LunResized", "lun").detail("size", size).text("The LUN {lun} was resized to {size}.")
        }
        HardwareEdit::RemoveNic(nic) => new("NicRemoved", "nic")
            .field("host", &world.nic_on_record(*nic).map(|it| it.host))
            .text("The adapter {nic} was removed from {host}."),
        HardwareEdit::RemoveNetwork(_) => {
            new("NetworkRemoved", "network").text("The network {network} was removed.")
        }
        HardwareEdit::RemoveArray(_) => new("ArrayRemoved", "array").text("The array {array} was removed."),
        HardwareEdit::Rate(rate, value) => new("RateSet", "rate")
            .detail("value", &rate.format(*value))
            .text("The rate {rate} was set to {value}."),
    }
}
