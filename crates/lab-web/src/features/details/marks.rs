//! The state of the selected object and of those in its lists. Only the details show that of the wiring.

use lab_session::Session;
use lab_units::{HostId, NicId};
use lab_view::cable::CableFault;
use lab_view::hardware::{has_no_cable, is_member, switch_on};
use lab_view::mark::object_mark;
use lab_world::World;
use lab_world::converged::{MemberState, Team, TeamStatus};
use lab_world::state::Power;

use crate::state::object::ObjectRef;
use crate::widget::status::Mark;

pub(super) fn state_of(session: &Session, object: ObjectRef) -> (Mark, &'static str) {
    let world = session.world();
    match object {
        ObjectRef::Cable(nic) => cable_mark(world, nic),
        ObjectRef::StorageCable(host) => storage_cable_mark(world, host),
        ObjectRef::Switch(nic) if switch_on(world, nic).is_some() => switch_mark(world, nic),
        ObjectRef::Switch(nic) => adapter_mark(world, nic),
        _ => object_mark(session, object).unwrap_or((Mark::Off, "gone")),
    }
}

fn cable_mark(world: &World, id: NicId) -> (Mark, &'static str) {
    if has_no_cable(world, id) {
        return adapter_mark(world, id);
    }
    CableFault::of(world, id).map_or_else(|| link_mark(world, id), |fault| (Mark::Bad, fault.words()))
}

/// For a cable that is whole.
fn link_mark(world: &World, id: NicId) -> (Mark, &'static str) {
    let nic = &world.nics[id];
    match world.hosts[nic.host].power {
        Power::Off => (Mark::Off, "host is off"),
        _ if world.networks[nic.network].down && is_member(world, id) => (Mark::Warn, "switch is down"),
        _ if world.networks[nic.network].down => (Mark::Warn, "network is down"),
        _ if !world.has_link(id) => (Mark::Warn, "no uplink"),
        _ => world.team_with(id).map_or((Mark::Ok, "connected"), |team| member_mark(team, id)),
    }
}

fn storage_cable_mark(world: &World, host: HostId) -> (Mark, &'static str) {
    match world.hosts[host].power {
        _ if world.storage_cut.contains(&host) => (Mark::Bad, "pulled"),
        Power::Off => (Mark::Off, "host is off"),
        Power::Starting | Power::On | Power::ShuttingDown => (Mark::Ok, "connected"),
    }
}

fn switch_mark(world: &World, uplink: NicId) -> (Mark, &'static str) {
    let is_on = world.hosts[world.nics[uplink].host].power != Power::Off;
    if let Some(team) =
        world.team_with(uplink).filter(|it| is_on && (it.is_embedded() || world.nics[uplink].enabled))
    {
        return team_mark(team);
    }
    match link_mark(world, uplink) {
        (Mark::Warn, _) => (Mark::Warn, "no uplink"),
        other => other,
    }
}

/// For an adapter without a cable.
fn adapter_mark(world: &World, id: NicId) -> (Mark, &'static str) {
    let nic = &world.nics[id];
    match CableFault::of(world, id) {
        _ if !nic.enabled => (Mark::Bad, "disabled"),
        Some(CableFault::Unplugged) => (Mark::Bad, CableFault::StorageLost.words()),
        Some(fault) => (Mark::Bad, fault.words()),
        None if world.hosts[nic.host].power == Power::Off => (Mark::Off, "host is off"),
        None if !world.has_link(id) => (Mark::Warn, "no uplink"),
        None if !world.gets_through(id) => (Mark::Warn, "port lacks its VLAN"),
        None => world.team_with(id).map_or((Mark::Ok, "up"), team_mark),
    }
}

fn team_mark(team: &Team) -> (Mark, &'static str) {
    match team.status() {
        TeamStatus::Up => (Mark::Ok, "up"),
        TeamStatus::Degraded => (Mark::Warn, "degraded"),
        TeamStatus::Down => (Mark::Bad, "down"),
    }
}

fn member_mark(team: &Team, member: NicId) -> (Mark, &'static str) {
    match team.state_of(member) {
        MemberState::Active => (Mark::Ok, "active"),
        MemberState::Standby => (Mark::Off, "standby"),
        MemberState::Waiting => (Mark::Moving, "waiting to rejoin"),
        MemberState::Failed => (Mark::Bad, "no link"),
    }
}
