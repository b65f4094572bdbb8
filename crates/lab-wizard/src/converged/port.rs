//! The VLANs that a port of a physical switch carries (facts: networks A3).

use lab_units::NicId;
use lab_view::hardware::{cable_name, port_vlans};
use lab_view::object::ObjectRef;
use lab_world::World;
use lab_world::converged::{AdapterChange, NetworkEdit};

use super::{Entries, Field, NONE, Step, Todo, Wizard, invalid_field, submit_differences};
use crate::entries::numeric_choice;

pub(crate) static PORT_VLANS: Wizard = Wizard {
    name: "port-vlans",
    verb: "Apply",
    steps: |world, entries| {
        let switch = |nic: NicId| &world.networks[world.nics[nic].network];
        let ports = || world.nics.ids().filter(|it| world.is_physical(*it) && switch(*it).fabric.is_none());
        let choices =
            ports().map(|it| numeric_choice(it, format!("{} on {}", cable_name(world, it), switch(it).name)));
        let near = ports().find(|it| entries.about.is_some_and(|about| belongs_to(world, *it, about)));
        let present = chosen_port(world, entries).map(|it| port_vlans(world, it));
        let fields = vec![
            Field::choice(
                "port",
                "Port",
                choices.collect(),
                near.map(|it| it.0.to_string()).unwrap_or_default(),
            ),
            Field::text("vlans", "VLANs", present.unwrap_or_default())
                .help("Enter all, none, or a list such as 10,20-29."),
        ];
        vec![Step::new(
            "The port",
            "The physical switch drops frames from other VLANs without notifying Windows. Untagged frames always pass.",
            fields,
        )]
    },
    next: |world, entries, done| {
        let nic = chosen_port(world, entries)
            .ok_or_else(|| invalid_field("port", "No host has an adapter.", "Add one first."))?;
        let list = entries.text("vlans").split(',').map(str::trim).collect::<Vec<_>>().join(",");
        let list = match list.to_ascii_lowercase().as_str() {
            "all" => None,
            NONE => Some("0".into()),
            _ => Some(list.into()),
        };
        let differs = world.adapter_options(nic).port_vlans != list;
        let edit = NetworkEdit::ChangeAdapter(world.nics[nic].host, nic, AdapterChange::PortVlans(list));
        submit_differences(differs.then(|| Todo::Do("vlans", edit.into())), done)
    },
    reports: false,
};

fn chosen_port(world: &World, entries: &Entries) -> Option<NicId> {
    entries.number("port").map(NicId).filter(|it| world.nics.contains(*it))
}

/// True if `object` is this adapter, or its host, network or virtual switch.
pub(super) fn belongs_to(world: &World, id: NicId, object: ObjectRef) -> bool {
    let nic = &world.nics[id];
    match object {
        ObjectRef::Switch(uplink) => {
            world.switch_with(id).is_some_and(|it| world.switch_members(it).contains(&uplink))
        }
        _ => [ObjectRef::Cable(id), ObjectRef::Host(nic.host), ObjectRef::Network(nic.network)]
            .contains(&object),
    }
}
