//! The state of each kind of object as a mark and a word, the same in the picture and in every panel.

pub mod fault;
pub mod pool;
pub mod vm;

use lab_cluster::Witness;
use lab_session::Session;
use lab_units::{ArrayId, ClusterId, LunId, NetworkId, VmId};
use lab_world::World;
use lab_world::event::VmStop;
use lab_world::service::{Outage, OutageCause, Service};
use lab_world::sites::SiteId;
use lab_world::state::Power;

use crate::cluster::{NodeRow, Standstill, Vote, known, standstill, unheard_nodes, votes, witness_holder};
use crate::hosts::{NodeState, NodeStatus};
use crate::object::ObjectRef;
use crate::storage::{LunState, handover, is_in_maintenance, lun_state};
use crate::vm::VmState;

/// An object's status.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mark {
    /// Runs, is reachable.
    Ok,
    /// Moves, waits, starts.
    Moving,
    /// Degraded.
    Warn,
    /// Lost, failed.
    Bad,
    /// Off on purpose, or not there yet.
    Off,
}

impl Mark {
    /// Class name of the colour.
    pub fn class(self) -> &'static str {
        match self {
            Mark::Ok => "is-ok",
            Mark::Moving => "is-moving",
            Mark::Warn => "is-warn",
            Mark::Bad => "is-bad",
            Mark::Off => "is-off",
        }
    }

    /// The shape, in a box of 12 by 12: disc, half-filled disc, triangle, cross, ring.
    pub fn shape(self) -> &'static str {
        match self {
            Mark::Ok => "M6 1.5a4.5 4.5 0 1 0 0 9 4.5 4.5 0 0 0 0-9Z",
            Mark::Moving => "M6 1a5 5 0 1 0 0 10A5 5 0 0 0 6 1Zm0 1.5v7a3.5 3.5 0 0 1 0-7Z",
            Mark::Warn => "M6 1.2 11 10.5H1Z",
            Mark::Bad => {
                "M1.3 3.2 3.2 1.3 6 4.1 8.8 1.3 10.7 3.2 7.9 6 10.7 8.8 8.8 10.7 6 7.9 3.2 10.7 1.3 8.8 4.1 6Z"
            }
            Mark::Off => "M6 1.5a4.5 4.5 0 1 0 0 9 4.5 4.5 0 0 0 0-9ZM6 3a3 3 0 1 1 0 6 3 3 0 0 1 0-6Z",
        }
    }
}

/// All that is known of an object. `None` if it is gone, and for a cable or a virtual switch.
pub fn object_mark(session: &Session, object: ObjectRef) -> Option<(Mark, &'static str)> {
    let world = Some(session.world()).filter(|world| object.is_in(world))?;
    let own = match object {
        ObjectRef::Cluster(id) => match cluster_mark(world, id) {
            state @ (Mark::Ok, _) => {
                undetected_failure_text(&world.about(Some(id))).map_or(state, |it| (Mark::Warn, it))
            }
            state => state,
        },
        ObjectRef::Witness(id) => witness_mark(&world.about(Some(id))),
        ObjectRef::Host(id) => machine_mark(world, &world.hosts[id]),
        ObjectRef::Vm(id) => vm::mark(world, id),
        ObjectRef::Service(id) => members_mark(world, &world.services[id]),
        ObjectRef::Network(id) => network_mark(world, id),
        ObjectRef::Array(id) if world.is_pool(id) => pool::pool_mark(world, world.spaces()?),
        ObjectRef::Array(id) => array_mark(world, id),
        ObjectRef::Lun(id) => lun_mark_now(session, id),
        ObjectRef::Site(id) => site_mark(world, id),
        ObjectRef::SiteLink => site_link_mark(world),
        ObjectRef::Cable(_) | ObjectRef::StorageCable(_) | ObjectRef::Switch(_) => return None,
    };
    let is_down = matches!(own.0, Mark::Bad | Mark::Off);
    Some(fault::of(session, object).filter(|_| !is_down).unwrap_or(own))
}

/// A VM's state as mark and word.
pub(crate) fn vm_mark(state: VmState) -> (Mark, &'static str) {
    match state {
        VmState::Off => (Mark::Off, "off"),
        VmState::Saved => (Mark::Off, "saved"),
        VmState::Starting => (Mark::Moving, "starting"),
        VmState::Running => (Mark::Ok, "running"),
        VmState::Moving => (Mark::Moving, "moving"),
        VmState::Blackout => (Mark::Moving, "paused for the move"),
        VmState::Saving => (Mark::Moving, "saving"),
        VmState::Critical => (Mark::Bad, "paused-critical"),
        VmState::Failed => (Mark::Bad, "failed"),
    }
}

/// The same for one VM, so that a crash does not look like an order.
pub fn vm_mark_of(world: &World, vm: VmId, state: VmState) -> (Mark, &'static str) {
    match world.vms[vm].last_stop.filter(|_| state == VmState::Off) {
        Some(VmStop::HostLost | VmStop::GuestCrashed | VmStop::StorageLost) => (Mark::Bad, "crashed"),
        Some(VmStop::ServiceEnded | VmStop::IsolationOver | VmStop::MadeToFail | VmStop::Terminated) => {
            (Mark::Bad, "forced off")
        }
        Some(VmStop::TurnedOff | VmStop::ShutDown | VmStop::Saved | VmStop::MovedAway) | None => {
            vm_mark(state)
        }
    }
}

/// As [`host_mark`], but a node that was shut down does not look like one that has failed.
pub fn machine_mark(world: &lab_world::World, host: &lab_world::state::Host) -> (Mark, &'static str) {
    if host.power == Power::Off && crate::hosts::has_left_gracefully(host) {
        return (Mark::Warn, "off");
    }
    host_mark(host.power, crate::hosts::shown_state(world, host))
}

/// A host's state as mark and word: power first, then its cluster service.
pub(crate) fn host_mark(power: Power, node: Option<NodeState>) -> (Mark, &'static str) {
    match (power, node.map(|node| node.status)) {
        (Power::Off, Some(_)) => (Mark::Bad, "no power"),
        (Power::Off, None) => (Mark::Off, "off"),
        (Power::Starting, _) => (Mark::Moving, "starting"),
        (Power::ShuttingDown, _) => (Mark::Moving, "shutting down"),
        (Power::On, None) => (Mark::Ok, "on"),
        (Power::On, Some(status)) => powered_mark(status),
    }
}

/// A node that has power is never red, so that it does not look dead when it is only out of the cluster.
fn powered_mark(status: NodeStatus) -> (Mark, &'static str) {
    match status {
        NodeStatus::Down => (Mark::Warn, "on, not joined"),
        NodeStatus::Isolated | NodeStatus::Quarantined => (Mark::Warn, node_mark(status).1),
        NodeStatus::Up | NodeStatus::Paused | NodeStatus::Joining => node_mark(status),
    }
}

/// A node's state as mark and word.
fn node_mark(status: NodeStatus) -> (Mark, &'static str) {
    match status {
        NodeStatus::Up => (Mark::Ok, "up"),
        NodeStatus::Paused => (Mark::Warn, "paused"),
        NodeStatus::Joining => (Mark::Moving, "joining"),
        NodeStatus::Isolated => (Mark::Bad, "isolated"),
        NodeStatus::Quarantined => (Mark::Bad, "quarantined"),
        NodeStatus::Down => (Mark::Bad, "down"),
    }
}

/// A node's state as the cluster knows it. A failure is shown even before the cluster detects it.
pub fn member_mark(node: &NodeRow) -> (Mark, &'static str) {
    match node.status {
        NodeStatus::Up | NodeStatus::Paused if node.dark => (Mark::Bad, "no power, not yet noticed"),
        NodeStatus::Up | NodeStatus::Paused if node.silent => (Mark::Bad, "service ended, not yet noticed"),
        status if node.dark => node_mark(status),
        status => powered_mark(status),
    }
}

/// A service's state as mark and word.
pub fn service_mark(service: &Service) -> (Mark, &'static str) {
    match service.outage {
        None => (Mark::Ok, "running"),
        Some(Outage { percent: ..100, .. }) => (Mark::Warn, "partly down"),
        Some(Outage { cause: OutageCause::Offline, .. }) => (Mark::Off, "offline"),
        Some(Outage { cause: OutageCause::Starting, .. }) => (Mark::Moving, "starting"),
        Some(Outage { cause: OutageCause::Stopping, .. }) => (Mark::Moving, "stopping"),
        Some(_) => (Mark::Bad, "down"),
    }
}

/// As [`service_mark`], but a load-balanced service that lacks a member is not green.
pub fn members_mark(world: &World, service: &Service) -> (Mark, &'static str) {
    let members = service.spec.machines.len();
    match service_mark(service) {
        (Mark::Ok, _) if members > 1 && world.serving(service).len() < members => (Mark::Warn, "degraded"),
        state => state,
    }
}

/// A cluster's state as mark and word.
pub fn cluster_mark(world: &World, cluster: ClusterId) -> (Mark, &'static str) {
    match world.database_of(cluster) {
        None => (Mark::Bad, standstill(&world.about(Some(cluster))).unwrap_or(Standstill::NoQuorum).word()),
        Some(_) if crate::cluster::trouble(&world.about(Some(cluster))).is_some() => (Mark::Warn, "degraded"),
        Some(_) => (Mark::Ok, "quorate"),
    }
}

/// Trouble of the cluster in focus that its database does not show yet.
fn undetected_failure_text(world: &World) -> Option<&'static str> {
    let is_regrouping = !world.answering_service()?.is_quorate();
    unheard_nodes(world).map(|_| "split").or(is_regrouping.then_some("counting votes"))
}

/// The witness of the cluster in focus.
pub fn witness_mark(world: &World) -> (Mark, &'static str) {
    match witness_holder(world) {
        Some(_) => (Mark::Ok, "online"),
        None if known(world).is_some_and(|it| it.witness_stopped) => (Mark::Warn, "offline"),
        None if !world.witness_answers() => (Mark::Bad, "lost"),
        None if votes(world).is_some_and(|it| it.witness_vote() == Vote::Present) => {
            (Mark::Warn, "available to any node")
        }
        None => (Mark::Warn, "not held"),
    }
}

pub fn network_mark(world: &World, id: NetworkId) -> (Mark, &'static str) {
    let network = &world.networks[id];
    match (network.down, world.flaps.contains_key(&id)) {
        (true, true) => (Mark::Bad, "down, unstable"),
        (true, false) => (Mark::Bad, "down"),
        (false, true) => (Mark::Warn, "unstable"),
        _ if !network.cuts.is_empty() => (Mark::Warn, "cut between hosts"),
        _ if network.loss_permille > 0 => LOSSY,
        _ => (Mark::Ok, "up"),
    }
}

pub fn site_mark(world: &World, id: SiteId) -> (Mark, &'static str) {
    if world.is_site_lost(id) { (Mark::Bad, "lost") } else { (Mark::Ok, "up") }
}

pub fn site_link_mark(world: &World) -> (Mark, &'static str) {
    if world.is_site_link_lost() { (Mark::Bad, "cut") } else { (Mark::Ok, "up") }
}

/// The picture adds how many.
pub const LOSSY: (Mark, &str) = (Mark::Warn, "loses heartbeats");

/// Of a volume during its [`handover`].
pub const HANDED_OVER: (Mark, &str) = (Mark::Moving, "changing owner");

pub fn array_mark(world: &World, id: ArrayId) -> (Mark, &'static str) {
    match (world.arrays[id].up, world.pool_free(id).0) {
        (false, _) => (Mark::Bad, "down"),
        (true, 0) if world.luns.values().any(|lun| lun.array == id && lun.thin) => (Mark::Warn, "pool full"),
        (true, _) => (Mark::Ok, "up"),
    }
}

/// As [`pool::disk_mark`], but a volume that is handed over does not look failed. Only the log tells of that.
pub fn lun_mark_now(session: &Session, id: LunId) -> (Mark, &'static str) {
    if handover(session, id).is_some() { HANDED_OVER } else { pool::disk_mark(session.world(), id) }
}

/// The mark and word of a LUN. One that works may still be in maintenance, or be a witness that nobody holds.
pub fn lun_mark_of(world: &World, id: LunId) -> (Mark, &'static str) {
    let cluster = world.about(world.cluster_of_disk(id));
    match lun_state(world, id) {
        _ if is_in_maintenance(world, id) => (Mark::Warn, "in maintenance"),
        LunState::Online if cluster.configured_witness() == Some(Witness::Disk(id)) => witness_mark(&cluster),
        state => lun_mark(state),
    }
}

/// A LUN's state as mark and word.
pub(crate) fn lun_mark(state: LunState) -> (Mark, &'static str) {
    match state {
        LunState::Online => (Mark::Ok, "online"),
        LunState::Redirected => (Mark::Warn, "redirected access"),
        LunState::Lost => (Mark::Bad, "lost"),
        LunState::Damaged => (Mark::Bad, "damaged"),
        LunState::Unreached => (Mark::Off, "no host can reach it"),
        LunState::Paused => (Mark::Bad, "waiting for a coordinator"),
        LunState::Failed => (Mark::Bad, "failed"),
        LunState::Offline => (Mark::Off, "offline"),
    }
}
