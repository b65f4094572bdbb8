//! Roles, restarts and virtual switches.

use lab_units::{HostId, Name, NetworkId, NicId};
use lab_world::command::{Feature, SwitchKind, SwitchSpec};
use lab_world::converged::{ExternalSwitch, NetworkEdit};
use lab_world::state::Power;
use lab_world::upkeep::edit::HostEdit;
use lab_world::{Command, World};

use super::on_host;
use crate::rehearsal::Rehearsal;
use crate::{Gesture, Part, Problem, Stock, defaults};

pub(crate) fn install(world: &World, host: HostId, feature: Feature) -> Gesture {
    let (name, title) = (world.host_name(host), feature.title());
    Gesture::click(Part::Host(host), format!("Install {title} on {name}"), move |lab| {
        lab.give(Command::InstallFeature { host, feature })?;
        Ok(if lab.world().hosts[host].pending.contains(&feature) {
            format!("{title} is installed on {name}, but needs a restart.")
        } else {
            format!("{title} is installed on {name}. It needs no restart.")
        })
    })
}

pub(crate) fn restart(world: &World, host: HostId) -> Gesture {
    let name = world.host_name(host);
    Gesture::click(Part::Host(host), format!("Restart {name}"), move |lab| {
        let boot = lab.world().hosts[host].boot;
        lab.give(Command::Restart(host))?;
        lab.wait("the host has shut down", &|world| world.hosts[host].boot != boot)?;
        wait_for_boot(lab, host)?;
        Ok(format!("{name} has restarted, and its roles are ready."))
    })
}

/// A node is back once it has joined its cluster, if that is running.
pub(super) fn wait_for_boot(lab: &mut Rehearsal, host: HostId) -> Result<(), Problem> {
    lab.wait("the host has started", &|world| {
        let machine = &world.hosts[host];
        let can_join = world.cluster_of(host).is_some_and(|it| world.database_of(it).is_some());
        machine.power == Power::On && (!can_join || machine.service().is_none_or(|it| it.is_quorate()))
    })
}

/// On this adapter, or else on the one that leads to users.
pub(crate) fn add_external_switch(world: &World, host: HostId, nic: Option<NicId>) -> Gesture {
    let name = world.host_name(host);
    let on = nic.map(|nic| format!(", on {}", world.nics[nic].name)).unwrap_or_default();
    let path = (Part::Shelf(Stock::Switch), nic.map_or(Part::Host(host), Part::Port));
    Gesture::drag(path, format!("Add a virtual switch to {name}{on}"), move |lab| {
        let world = lab.world();
        let nic = nic.or(defaults::adapter_for_switch(world, host)).ok_or_else(|| {
            Problem::new(
                format!("{name} has no free network adapter."),
                format!("Connect {name} to a network first."),
            )
        })?;
        // The World accepts this for the sake of stored hand-ins, but Windows does not.
        if let Some(first) = world.switch_with(nic) {
            let fact = format!("This adapter already has the virtual switch {}.", first.name);
            return Err(Problem::new(fact, "Use another adapter."));
        }
        let network = world.networks[world.nics[nic].network].name.clone();
        let switch = defaults::switch_name(world, host, SwitchKind::External(nic));
        new_switch(lab, host, &switch, SwitchKind::External(nic))?;
        Ok(format!(
            "VMs on {name} reach {network} through {switch}. Every node needs a switch with that name."
        ))
    })
}

/// A switch without a cable.
pub(crate) fn add_inner_switch(world: &World, host: HostId, kind: SwitchKind) -> Gesture {
    let name = world.host_name(host);
    let (what, reach) = match kind {
        SwitchKind::Internal => ("an internal", "each other and their host"),
        _ => ("a private", "only each other"),
    };
    Gesture::click(Part::Host(host), format!("Add {what} switch to {name}"), move |lab| {
        let switch = defaults::switch_name(lab.world(), host, kind);
        new_switch(lab, host, &switch, kind)?;
        Ok(format!("Through {switch}, the VMs on {name} reach {reach}."))
    })
}

fn new_switch(lab: &mut Rehearsal, host: HostId, name: &Name, kind: SwitchKind) -> Result<(), Problem> {
    lab.made = Some(Part::Switch(host, lab.world().hosts[host].switches.len()));
    match kind {
        // As with New-VMSwitch, a virtual adapter takes over the address of a team.
        SwitchKind::External(nic) if !lab.world().is_physical(nic) => {
            lab.give(NetworkEdit::AddSwitch(ExternalSwitch::new(host, name, &[nic], false, true)))
        }
        _ => lab.give(Command::AddSwitch(SwitchSpec { host, name: name.clone(), kind })),
    }
}

/// Creates the switch again on a free adapter of that network, which is added if there is none.
pub(crate) fn move_switch(world: &World, host: HostId, place: usize, to: NetworkId) -> Gesture {
    let (who, name) = (world.host_name(host), world.hosts[host].switches[place].name.clone());
    let network = world.networks[to].name.clone();
    let path = (Part::Switch(host, place), Part::Network(to));
    Gesture::drag(path, format!("Move {name} on {who} to {network}"), move |lab| {
        lab.give(on_host(host, HostEdit::RemoveSwitch(name.clone())))?;
        let world = lab.world();
        let is_free = |id: &NicId| world.nics[*id].network == to && world.switch_with(*id).is_none();
        let (free, new) = (world.nics.ids_of(host).find(is_free), world.nics.next_id());
        if free.is_none() {
            super::hardware::cable(world, host, to).perform(lab)?;
        }
        new_switch(lab, host, &name, SwitchKind::External(free.unwrap_or(new)))?;
        Ok(format!("VMs on {who} now reach {network} through {name}."))
    })
}

pub(crate) fn rename_switch(world: &World, host: HostId, place: usize, to: Name) -> Gesture {
    let (name, from) = (world.host_name(host), world.hosts[host].switches[place].name.clone());
    Gesture::click(Part::Switch(host, place), format!("Rename {from} on {name} to {to}"), move |lab| {
        lab.give(on_host(host, HostEdit::RenameSwitch(from.clone(), to.clone())))?;
        Ok(format!(
            "The switch on {name} is now named {to}. A VM can move only between switches with the same name."
        ))
    })
}

/// The two bindings that live migration and shared volumes need.
pub(crate) fn set_bindings(world: &World, nic: NicId, on: bool) -> Gesture {
    let name = world.nics[nic].name.clone();
    let (verb, state) = if on { ("Enable", "enabled") } else { ("Disable", "disabled") };
    Gesture::click(Part::Port(nic), format!("{verb} SMB on {name}"), move |lab| {
        lab.give(Command::SetNicBindings { nic, client: on, sharing: on })?;
        Ok(format!("Client for Microsoft Networks and File and Printer Sharing are {state} on {name}."))
    })
}
