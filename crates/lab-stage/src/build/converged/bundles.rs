//! Each team with its speed, its health and its members.

use lab_text::{listed, rate_exact};
use lab_units::{HostId, NicId};
use lab_view::mark::Mark;
use lab_view::object::ObjectRef;
use lab_world::World;
use lab_world::converged::{Endpoint, MemberState, Team, TeamStatus};
use lab_world::state::Power;

use super::{riders, switch_of};
use crate::build::Lab;
use crate::build::words::{joined, label};
use crate::scene::converged::{Bundle, Member};
use crate::scene::{Cable, CableState, Label};

/// The teams of a host. Their cables move behind the others, which leaves room for their words on the right.
pub(super) fn team_bundles(lab: &Lab<'_>, host: HostId, cables: &mut Vec<Cable>) -> Vec<Bundle> {
    let mut bundles = Vec::new();
    for team in
        lab.world.nics.ids_of(host).filter_map(|nic| lab.world.teams().iter().find(|it| it.adapter == nic))
    {
        let take = |nic: &NicId| {
            let at = cables.iter().position(|cable| cable.label.object == ObjectRef::Cable(*nic))?;
            Some(cables.remove(at))
        };
        // The switches of a hidden layer have no cables.
        let Some(own) = team.members.iter().map(take).collect::<Option<Vec<Cable>>>() else { continue };
        bundles.push(build_bundle(lab, host, team, &own));
        cables.extend(own);
    }
    bundles
}

fn build_bundle(lab: &Lab<'_>, host: HostId, team: &Team, cables: &[Cable]) -> Bundle {
    let (world, is_open) = (lab.world, is_open(lab, team));
    let members: Vec<Member> = team
        .members
        .iter()
        .zip(cables)
        .map(|(nic, cable)| build_member(lab, team, *nic, cable, is_open))
        .collect();
    let ((mark, note), speed) = (team_health(world, team, &members), format_team_speed(world, team));
    let about = match team.is_embedded() {
        true => joined("Switch Embedded Teaming", &[team.algorithm.name()]),
        false => joined("LBFO team", &[team.mode.name(), team.algorithm.name()]),
    };
    let switches: Vec<String> =
        world.switches_under(team).iter().map(|id| world.networks[*id].name.to_string()).collect();
    let spoken: [&str; 3] = [
        &format!("team of {speed} to {}", listed(&switches, "")),
        if note.is_empty() { "up" } else { note.as_str() },
        if is_open { "select to hide its members" } else { "select to show its members" },
    ];
    let name = format!("{} of {}", world.team_name(team), world.host_name(host));
    Bundle {
        label: label(ObjectRef::Switch(team.adapter), &name, mark, &note, &spoken),
        host: ObjectRef::Host(host),
        speed,
        about,
        has_virtual_switch: world.switch_with(team.adapter).is_some(),
        is_open,
        members,
    }
}

fn is_open(lab: &Lab<'_>, team: &Team) -> bool {
    let Some(ObjectRef::Cable(nic) | ObjectRef::Switch(nic)) = lab.selected else { return false };
    let under = lab.world.member_under(&Endpoint::Adapter(nic));
    under.is_some_and(|nic| nic == team.adapter || team.members.contains(&nic))
}

fn has_power(world: &World, team: &Team) -> bool {
    world.hosts[world.nics[team.adapter].host].power != Power::Off
}

/// A missing VLAN does not count: a team goes by links alone (facts: networks A4).
fn team_health(world: &World, team: &Team, members: &[Member]) -> (Mark, String) {
    let count = |state| team.members.iter().filter(|nic| team.state_of(**nic) == state).count();
    let faulty = members.iter().filter(|member| member.label.mark == Mark::Bad).count();
    match (team.status(), count(MemberState::Failed)) {
        _ if !has_power(world, team) => (Mark::Off, "no link".to_owned()),
        (TeamStatus::Down, _) => (Mark::Bad, "all lost".to_owned()),
        (TeamStatus::Degraded, 0) => (Mark::Warn, format!("{} waiting", count(MemberState::Waiting))),
        (TeamStatus::Degraded, lost) => (Mark::Warn, format!("{lost} lost")),
        (TeamStatus::Up, _) if faulty > 0 => (Mark::Warn, format!("{faulty} faulty")),
        (TeamStatus::Up, _) if team.standby.is_some() => (Mark::Ok, "1 standby".to_owned()),
        (TeamStatus::Up, _) => (Mark::Ok, String::new()),
    }
}

fn format_team_speed(world: &World, team: &Team) -> String {
    let speeds: Vec<u64> = team.members.iter().map(|nic| world.link_speed(*nic).0).collect();
    if speeds.iter().all(|speed| *speed == speeds[0]) {
        format!("{} × {}", speeds.len(), rate_exact(speeds[0]))
    } else {
        format!("{} links, {}", speeds.len(), rate_exact(speeds.iter().sum()))
    }
}

fn build_member(lab: &Lab<'_>, team: &Team, nic: NicId, cable: &Cable, is_open: bool) -> Member {
    let (world, object) = (lab.world, cable.label.object);
    let (mark, state) = match team.state_of(nic) {
        _ if !has_power(world, team) => (Mark::Off, "no link"),
        MemberState::Active => (Mark::Ok, "active"),
        MemberState::Standby => (Mark::Off, "standby"),
        MemberState::Waiting => (Mark::Moving, "waiting"),
        MemberState::Failed if cable.state == CableState::Dark => (Mark::Bad, "failed, switch down"),
        MemberState::Failed => (Mark::Bad, "failed"),
    };
    let riders =
        if is_open && mark == Mark::Ok { riders::names(world, &riders::on(lab, nic)) } else { Vec::new() };
    let mark = if cable.state == CableState::Broken { Mark::Bad } else { mark };
    let note = joined(state, &[&cable.label.note]);
    let port = joined(world.networks[switch_of(world, nic)].name.as_str(), &[&port_vlans(world, nic)]);
    let spoken = format!(
        "{}, team member, {note}, cable to {port}, carries {}",
        cable.label.name,
        listed(&riders, "no adapter")
    );
    let label = Label { object, name: world.nics[nic].name.to_string(), mark, note, spoken };
    Member { label, switch: cable.network, is_selected: lab.is_selected(object), port, riders }
}

fn port_vlans(world: &World, nic: NicId) -> String {
    match world.adapter_options(nic).port_vlans.as_ref().map(|list| list.as_str()) {
        None => "all VLANs".to_owned(),
        Some("0") => "untagged only".to_owned(),
        Some(list) if list.contains([',', '-']) => format!("VLANs {}", list.replace(',', ", ")),
        Some(only) => format!("VLAN {only}"),
    }
}
