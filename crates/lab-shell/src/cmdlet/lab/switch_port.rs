//! The ports of physical switches, which Windows can neither see nor set.

use lab_world::converged::{AdapterChange, Endpoint, NetworkEdit, vlan_ids};
use lab_world::traffic::Direction;

use super::common::{HOSTS, NICS};
use super::traffic::gbps;
use crate::cmdlet::prelude::*;

pub(super) const VLANS: Param = Param::new(
    "Vlan",
    Kind::List(&Kind::Text),
    "The tagged VLANs that the switch port carries: a list such as 10, '20-29', or None, or All (the initial setting).",
);

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-LabSwitchPort",
    synopsis: "Lists the switch port of each physical adapter, with its VLANs, current users and load.",
    signature: &[
        Param { required: false, ..HOSTS }.from_pipe(Pipe::Either),
        Param { required: false, ..NICS },
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d -Nodes 2\nEnter-PSSession N1\n(Get-LabSwitchPort N1).Switch",
        output: "Switch1\nSwitch2",
    }],
    run: Run::Now(list_ports),
    ..LAB_CMDLET
};

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-LabSwitchPort",
    synopsis: "Sets the VLANs that switch ports carry. Untagged frames always pass, and the link stays up.",
    signature: &[
        HOSTS.from_pipe(Pipe::Property),
        NICS.alias(&["Adapter"]).from_pipe(Pipe::Property),
        VLANS.at(2).required(),
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d -Nodes 2\nEnter-PSSession N1\nSet-LabSwitchPort N1 NIC1 -Vlan '711-712'\n(Get-LabSwitchPort N1).Vlan",
        output: "711-712\nAll",
    }],
    run: Run::Now(set_port),
    ..LAB_CMDLET
};

/// The World's list for a port that carries only untagged frames.
const NONE: &str = "0";

/// The list of `-Vlan`; `None` for all VLANs.
pub(super) fn given_vlans(run: &Invocation<'_>) -> Result<Option<Name>, ErrorRecord> {
    let list = run.texts(VLANS.name).join(",").split(',').map(str::trim).collect::<Vec<_>>().join(",");
    if run.value(VLANS.name).is_none() || same_name(&list, "All") {
        Ok(None)
    } else if same_name(&list, "None") {
        Ok(Some(NONE.into()))
    } else if vlan_ids(&list).is_some() {
        Ok(Some(list.into()))
    } else {
        Err(error_of(&lab_world::refusal::NetworkRefusal::VlanUnfit(list.into()).into()))
    }
}

fn set_port(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let change = AdapterChange::PortVlans(given_vlans(run)?);
    let mut edits = Vec::new();
    for host in find::hosts(run.world(), &run.texts(HOSTS.name))? {
        for name in run.texts(NICS.name) {
            let nic = find::nic(run.world(), host, &name)?;
            edits.push((name, NetworkEdit::ChangeAdapter(host, nic, change.clone())));
        }
    }
    edits.into_iter().try_for_each(|(name, edit)| run.carry_out(&name, edit.into()).map(drop))
}

fn list_ports(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (world, traffic) = (run.world(), run.world().traffic());
    let hosts = find::hosts(world, &run.names(HOSTS.name)?)?;
    let load = |nic, direction| gbps(traffic.through(nic, direction).iter().map(|it| it.rate.0).sum());
    let has_port =
        |nic: &NicId| world.is_physical(*nic) && world.networks[world.nics[*nic].network].fabric.is_none();
    let mut all = Vec::new();
    for host in world.hosts.ids().filter(|it| hosts.is_empty() || hosts.contains(it)) {
        for nic in world.nics.ids_of(host).filter(has_port) {
            let port = port_object(world, nic)
                .with("OutGbps", load(nic, Direction::Out))
                .with("InGbps", load(nic, Direction::In));
            all.push((world.nics[nic].name.clone(), port));
        }
    }
    let found = select_by_name(run, NICS.name, "physical adapter", &all)?;
    run.emit_all(found);
    Ok(())
}

const SWITCH_PORT_VIEW: View = table(
    "LabSwitchPort",
    "a switch port",
    &[
        same("Host"),
        same("Adapter"),
        same("Switch"),
        same("Vlan"),
        same("Link"),
        same("Carries"),
        same("OutGbps"),
        same("InGbps"),
    ],
);

fn port_object(world: &World, id: NicId) -> Object {
    let (nic, vlans) = (&world.nics[id], world.adapter_options(id).port_vlans);
    let switch = if world.is_carried(nic.network) { world.lan_of(nic.network) } else { nic.network };
    let is_up = world.shows_link(id) && world.hosts[nic.host].power != lab_world::state::Power::Off;
    Object::of(&SWITCH_PORT_VIEW)
        .with("Host", world.host_name(nic.host).as_str())
        .with("Adapter", nic.name.as_str())
        .with("Switch", world.networks[switch].name.as_str())
        .with("Vlan", vlans.as_ref().map_or("All", |it| if it.is(NONE) { "None" } else { it.as_str() }))
        .with("Link", if is_up { "Up" } else { "Down" })
        .with("Carries", if is_up { port_users(world, id) } else { Vec::new() })
}

/// The host's adapters and the VMs that receive on a port, even if it lacks their VLAN.
fn port_users(world: &World, port: NicId) -> Vec<&str> {
    let (host, is_on_it) = (world.nics[port].host, |end| world.member_under(&end) == Some(port));
    let is_user = |id: NicId| {
        world.nics[id].enabled && (world.nics[id].has_address() || world.nics[id].switch.is_some())
    };
    let own = world.nics.ids_of(host).filter(|id| is_user(*id) && is_on_it(Endpoint::Adapter(*id)));
    let vms = world.hosts[host].instances.keys().filter(|vm| world.endpoints_of(**vm).any(is_on_it));
    let names = own.map(|id| world.host_adapter_name(id).unwrap_or(&world.nics[id].name));
    names.chain(vms.map(|vm| &world.vms[*vm].name)).map(Name::as_str).collect()
}
