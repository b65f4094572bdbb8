//! The events of teams, VLANs and limits.

use lab_cluster::settings::table::VLAN;
use lab_units::{Name, NicId};
use lab_world::converged::{
    AdapterChange, BandwidthChange, MemberState, NetworkEdit, TeamChange, TeamEvent, TeamStatus,
};
use lab_world::fault::{Fault, FaultTarget};
use lab_world::upkeep::UpkeepEvent;
use lab_world::upkeep::edit::{Edit, VmEdit};
use lab_world::{Event, World};

use super::Description;
use crate::cable::is_virtual_adapter;

pub(crate) fn team_event<'a>(world: &'a World, event: &TeamEvent) -> Description<'a> {
    let new = |name| {
        Description::new(world, name)
            .by(&event.host)
            .field("host", &event.host)
            .field("team", &event.team)
            .field("member", &adapter_name(world, event.member))
    };
    match event.state {
        MemberState::Failed => new("TeamMemberLost")
            .text_either(
                event.status == TeamStatus::Down,
                "{member} of {host} lost its link. The team {team} has no working member left.",
                "{member} of {host} lost its link. The rest of the team {team} carries its traffic.",
            )
            .rule("facts: networks T6", "When a link drops, its traffic moves to the other members."),
        MemberState::Waiting => new("TeamMemberWaiting")
            .text("{member} of {host} has its link back, but the team {team} does not use it yet.")
            .rule("facts: networks T3", "An LBFO team waits 30 s before it fails back."),
        MemberState::Active | MemberState::Standby => {
            new("TeamMemberBack").text("{member} of {host} is back in the team {team}.")
        }
    }
}

/// Corrects the sentences that take every network for a switch, and every adapter for a cable.
pub(crate) fn reword<'a>(plain: Description<'a>, event: &Event) -> Description<'a> {
    let world = plain.world;
    let is_switch =
        |id| world.teams().iter().flat_map(|it| &it.members).any(|it| world.nics[*it].network == id);
    match *event {
        Event::NetworkCut { network, pairs: 0 }
        | Event::FaultInjected(Fault { name: "NetworkDown", target: FaultTarget::Network(network) })
            if is_switch(network) =>
        {
            plain.detail("switch", &network).text("The switch {switch} went down.")
        }
        Event::NetworkMended(network) if is_switch(network) => {
            plain.text("The switch {network} works again.")
        }
        Event::NicAdded(nic) if is_virtual_adapter(world, nic) => {
            plain.text("Windows on {who} shows the new adapter {nic}.")
        }
        Event::NicEnabled { nic, enabled } if is_virtual_adapter(world, nic) => plain.text_either(
            enabled,
            "The adapter {nic} of {who} was enabled.",
            "The adapter {nic} of {who} was disabled.",
        ),
        Event::NicAdded(nic) if world.nic_on_record(nic).is_none() => {
            plain.text("An adapter was added. It has since been removed.")
        }
        Event::NicAdminStatus { nic, enabled } | Event::NicEnabled { nic, enabled }
            if world.nic_on_record(nic).is_none() =>
        {
            plain.text_either(
                enabled,
                "An adapter was enabled. It has since been removed.",
                "An adapter was disabled. It has since been removed.",
            )
        }
        Event::VmReachable { reachable, .. } if !world.teams().is_empty() => plain.text_either(
            reachable,
            "Users can reach {vm} again.",
            "{vm} is running, but its users cannot reach it.",
        ),
        Event::Upkeep(UpkeepEvent::Edited(ref edit)) => reword_edit(plain, edit),
        _ => plain,
    }
}

fn reword_edit<'a>(plain: Description<'a>, edit: &Edit) -> Description<'a> {
    match edit {
        Edit::Vm(_, VmEdit::Store(stored)) if stored.key.is(VLAN.name) => {
            let change = of_adapter(plain.world, &stored.part, &AdapterChange::Vlan(stored.value.clone()));
            plain.detail("change", &change).text("{vm} {change}.")
        }
        Edit::Network(edit) => match &**edit {
            NetworkEdit::ChangeAdapter(_, nic, AdapterChange::PortVlans(list)) => plain
                .detail("nic", nic)
                .detail("vlans", &port_vlans(list.as_ref()))
                .text("The switch port of {nic} on {host} was set to carry {vlans}.")
                .rule(
                    "facts: networks A4",
                    "A port drops the frames of a VLAN that it does not carry, but its link stays up.",
                ),
            _ => plain,
        },
        _ => plain,
    }
}

fn port_vlans(list: Option<&Name>) -> String {
    match list.map(Name::as_str) {
        None => "every VLAN".to_owned(),
        Some("0") => "no tagged VLAN".to_owned(),
        Some(list) if list.contains([',', '-']) => format!("only some VLANs ({})", list.replace(',', ", ")),
        Some(only) => format!("only VLAN {only}"),
    }
}

fn adapter_name(world: &World, nic: NicId) -> Name {
    world.nic_on_record(nic).map_or_else(|| "an adapter".into(), |it| it.name.clone())
}

/// The rest of the sentence, after the machine's name.
pub(crate) fn predicate(world: &World, edit: &NetworkEdit) -> String {
    match edit {
        NetworkEdit::AddTeam { name, .. } => format!("now has the team {name}"),
        NetworkEdit::ChangeTeam(_, _, change) => of_team(world, change),
        NetworkEdit::RemoveTeam(..) => "removed a team".to_owned(),
        NetworkEdit::AddSwitch(switch) => format!("assigned adapters to the virtual switch {}", switch.name),
        NetworkEdit::DefaultFlow(_, switch, change) => {
            format!("gave the default flow of {switch} {}", describe_bandwidth(*change))
        }
        NetworkEdit::ChangeAdapter(_, nic, change) => of_adapter(world, &adapter_name(world, *nic), change),
        NetworkEdit::VmBandwidth(_, name, change) => format!("gave {name} {}", describe_bandwidth(*change)),
        NetworkEdit::SmbLimit(_, category, Some(limit)) => {
            format!("limited SMB for {} to {}", category.name(), lab_text::rate(limit.0))
        }
        NetworkEdit::SmbLimit(_, category, None) => format!("removed its SMB limit for {}", category.name()),
        NetworkEdit::StartStream(stream) => format!("started the test traffic {}", stream.name),
        NetworkEdit::StopStream(name) => format!("stopped the test traffic {name}"),
    }
}

fn of_team(world: &World, change: &TeamChange) -> String {
    match change {
        TeamChange::Mode(mode) => format!("set the mode of a team to {}", mode.name()),
        TeamChange::Algorithm(algorithm) => {
            format!("set the load balancing of a team to {}", algorithm.name())
        }
        TeamChange::Add(nic) => format!("added {} to a team", adapter_name(world, *nic)),
        TeamChange::Remove(nic) => format!("removed {} from its team", adapter_name(world, *nic)),
        TeamChange::Members(_) => "replaced the members of a team".to_owned(),
        TeamChange::Standby(nic, true) => {
            format!("made {} the standby member of its team", adapter_name(world, *nic))
        }
        TeamChange::Standby(nic, false) => format!("made {} an active member", adapter_name(world, *nic)),
    }
}

fn of_adapter(world: &World, name: &Name, change: &AdapterChange) -> String {
    match change {
        AdapterChange::Vlan(vlan) if vlan.is("") => format!("set {name} to untagged"),
        AdapterChange::Vlan(vlan) if vlan.as_str().contains(' ') => format!("made {name} a trunk"),
        AdapterChange::Vlan(vlan) => format!("put {name} in VLAN {vlan}"),
        AdapterChange::Bandwidth(change) => format!("gave {name} {}", describe_bandwidth(*change)),
        AdapterChange::Mapping(Some(member)) => format!("mapped {name} to {}", adapter_name(world, *member)),
        AdapterChange::Mapping(None) => format!("removed the team mapping of {name}"),
        AdapterChange::Frame(bytes) => format!("set the frame size of {name} to {bytes} bytes"),
        AdapterChange::PortVlans(list) => format!("now receives {} on {name}", port_vlans(list.as_ref())),
    }
}

fn describe_bandwidth(change: BandwidthChange) -> String {
    match (change, change.setting().1) {
        (BandwidthChange::Maximum(_), 0) => "no maximum".to_owned(),
        (_, 0) => "no minimum".to_owned(),
        (BandwidthChange::Weight(weight), _) => format!("the weight {weight}"),
        (BandwidthChange::Absolute(rate), _) => format!("a minimum of {}", lab_text::rate(rate.0)),
        (BandwidthChange::Maximum(rate), _) => format!("a maximum of {}", lab_text::rate(rate.0)),
    }
}
