//! The lines of a node's cluster.log (facts: events §9).

use std::fmt;

use lab_cluster::{CORE_GROUP, ClusterEvent, Decision, Drain, GroupState, StopReason, VmFailure, Witness};
use lab_kernel::{Record, SimDuration, SimTime};
use lab_session::Session;
use lab_units::map::{Map, Set};
use lab_units::{GroupId, HostId, NetworkId, NodeId, NodeSet};
use lab_view::events::cluster_of;
use lab_view::record::node_name;
use lab_world::event::Level::{self, Error, Information, Warning};
use lab_world::event::VmStop;
use lab_world::upkeep::{NameState, UpkeepEvent};
use lab_world::{Event, World};

use super::owners::Owners;
use super::resources::{self, Resource, ShareAnswer};
use super::uptime::Uptime;
use crate::windows_view::status::status_of;

const BEGIN: &str = "---+ LOG BEGIN +---";
/// A running service writes one of these at this interval. None of them tells of a fault, not even the warning.
const ROUTINE_INTERVAL: SimDuration = SimDuration::from_secs(20);
const ROUTINE: [(Level, &str); 7] = [
    (Information, "[API] s_ApiGetQuorumResource final status 0."),
    (Information, "[RES] Network Name: Agent: Sending request Netname/RecheckConfig to NN"),
    (Information, "[GUM] Processing RequestLock"),
    (Information, "[NM] Received request from client address."),
    (Warning, "[API] s_ApiOpenResourceEx: Resource not found, status = 5007"),
    (Information, "[DCM] HandleSweeperRecheck"),
    (Information, "[RCM] rcm::RcmApi::GetGroupState"),
];
/// The log is a ring, so routine lines older than this have been overwritten. The lab keeps all other lines.
const ROUTINE_KEPT: SimDuration = SimDuration::from_secs(4 * 3_600);

#[derive(Clone, Debug)]
pub struct Line {
    pub time: SimTime,
    pub level: Level,
    /// It begins with the component, such as `[RCM]`.
    pub text: String,
}

/// What the cluster service of a node has written from a moment on, oldest first.
pub fn lines(session: &Session, host: HostId, since: SimTime) -> Vec<Line> {
    let cluster = session.world().cluster_of(host);
    let world = session.world().about(cluster);
    let oldest_routine =
        since.as_nanos().max(session.now().as_nanos().saturating_sub(ROUTINE_KEPT.as_nanos()));
    let mut writer = Writer {
        world: &world,
        host,
        since,
        owners: Owners::of(session, cluster),
        uptime: Uptime::new(session),
        written: Vec::new(),
        now: SimTime::ZERO,
        next_routine: oldest_routine.div_ceil(ROUTINE_INTERVAL.as_nanos()),
        seen: Seen::default(),
    };
    for record in session.log().iter() {
        writer.write_routine_before(record.time);
        writer.now = record.time;
        writer.on_record(record);
    }
    writer.write_routine_before(session.now());
    writer.written
}

struct Writer<'a> {
    world: &'a World,
    host: HostId,
    since: SimTime,
    owners: Owners<'a>,
    uptime: Uptime,
    written: Vec<Line>,
    now: SimTime,
    /// Counts the intervals since the lab began.
    next_routine: u64,
    seen: Seen,
}

/// What earlier events have told.
#[derive(Default)]
struct Seen {
    is_service_running: bool,
    /// The number and the members of the view that each node is in.
    views: Map<HostId, (u32, NodeSet)>,
    /// The number of the newest view.
    serial: u32,
    /// The log begins after the node has first become a member.
    has_been_member: bool,
    paused: NodeSet,
    /// Nodes that have said that they are stopping.
    leaving: NodeSet,
    /// Why each group will move next, if not by hand.
    move_types: Map<GroupId, &'static str>,
    /// The routes on which this node hears nothing.
    silent: Set<(HostId, NetworkId)>,
    share: ShareAnswer,
}

fn ids(nodes: NodeSet) -> String {
    Vec::from_iter(nodes.iter().map(|node| node.0.to_string())).join(" ")
}

impl Writer<'_> {
    /// Writes the line if `writer` is this node, and its service is able to.
    fn write(&mut self, writer: HostId, level: Level, text: fmt::Arguments<'_>) {
        if writer == self.host && !self.uptime.hangs(writer, self.now) {
            self.write_despite_hang(level, text);
        }
    }

    fn write_despite_hang(&mut self, level: Level, text: fmt::Arguments<'_>) {
        if self.seen.has_been_member && self.now >= self.since && self.uptime.is_running(self.host) {
            self.written.push(Line { time: self.now, level, text: text.to_string() });
        }
    }

    fn write_routine_before(&mut self, end: SimTime) {
        loop {
            self.now = SimTime::from_nanos(self.next_routine * ROUTINE_INTERVAL.as_nanos());
            if self.now >= end {
                return;
            }
            if self.seen.is_service_running {
                let (level, text) = ROUTINE[(self.next_routine % ROUTINE.len() as u64) as usize];
                self.write(self.host, level, format_args!("{text}"));
            }
            self.next_routine += 1;
        }
    }

    fn on_record(&mut self, record: &Record<Event>) {
        let world = self.world;
        self.uptime.read(record);
        self.seen.share.read(world, &record.event);
        match record.event {
            Event::PowerCut(host) | Event::StopError(host) => {
                self.seen.views.remove(&host);
                self.seen.is_service_running &= host != self.host;
            }
            Event::ServiceStarted(host) if host == self.host => {
                self.seen.silent.clear();
                self.seen.is_service_running = true;
                self.write(host, Information, format_args!("{BEGIN}"));
            }
            Event::ServiceStopped { host, reason } => self.on_service_stop(host, reason),
            Event::RouteDown { host, peer, network, silent } if host == self.host => {
                self.on_route(peer, network, Some(silent))
            }
            Event::RouteUp { host, peer, network } if host == self.host => self.on_route(peer, network, None),
            Event::Cluster { host, ref note }
                if cluster_of(world, &record.event) == world.cluster_of(self.host) =>
            {
                self.on_membership(host, note);
                self.on_role(record, host, note);
            }
            Event::MigrationStarted { vm, from, to, .. } if let Some(vm) = world.vms.get(vm) => {
                let (resource, to) = (resources::of_vm(vm.name.as_str()).0, world.host_name(to));
                let name = &vm.name;
                self.write(from, Information, format_args!("[RES] Virtual Machine <{resource}>: Live migration of '{name}' to node {to} has started."));
            }
            Event::VmStopped { vm, host, why: VmStop::GuestCrashed }
                if let Some(vm) = world.vms.get(vm).filter(|it| it.group.is_some()) =>
            {
                let why = format!("'{}' has encountered a fatal error.", vm.name);
                self.write_failed_check(host, resources::of_vm(vm.name.as_str()), &why);
            }
            Event::Upkeep(UpkeepEvent::Name(ref name, NameState::Online))
                if world.cluster().is_some_and(|it| it.name == *name) =>
            {
                if let Some(owner) = self.owner(record, CORE_GROUP) {
                    self.write(owner, Information, format_args!("[RHS] Resource Cluster Name has come online. RHS is about to report status change to RCM"));
                }
            }
            _ => (),
        }
    }

    /// A route is back, or has been silent for so long.
    fn on_route(&mut self, peer: HostId, network: NetworkId, silent: Option<SimDuration>) {
        let (world, host) = (self.world, self.host);
        let address = |end| world.nic_on(end, network).map_or("", |nic| world.nics[nic].address.as_str());
        let [here, there] = [host, peer].map(address);
        let Some(silent) = silent else {
            if self.seen.silent.remove(&(peer, network)) {
                self.write(
                    host,
                    Information,
                    format_args!("[IM] Marking Route from {here}:~3343~ to {there}:~3343~ as up"),
                );
            }
            return;
        };
        // Routes to a node that has left the view are no longer watched.
        let members = self.seen.views.get(&host).map(|view| view.1).unwrap_or_default();
        if !world.node_of(peer).is_some_and(|node| members.contains(node)) {
            return;
        }
        self.seen.silent.insert((peer, network));
        self.write(
            host,
            Information,
            format_args!("[IM] got event: Remote endpoint {there}:~3343~ unreachable from {here}:~3343~"),
        );
        // Assumed: one heartbeat a second, which is the default.
        let beats = (silent.as_millis() + 500) / 1_000;
        if let Some(limit) = self.owners.heartbeat_limit().filter(|it| u64::from(*it) <= beats) {
            self.write(host, Information, format_args!("[IM] Heartbeats counter/threshold: {beats}/{limit}"));
        }
    }

    fn on_service_stop(&mut self, host: HostId, reason: StopReason) {
        let members = self.seen.views.remove(&host).unwrap_or_default().1;
        if host == self.host {
            self.seen.is_service_running = false;
            if reason == StopReason::Ordered {
                self.write(host, Information, format_args!("[CS] Service Stopping..."));
            }
            // Another process writes this line.
            self.write_despite_hang(
                Warning,
                format_args!(
                    "[RHS] Cluster service has terminated. Cluster.Service.Running.Event got signaled."
                ),
            );
        } else if matches!(reason, StopReason::Ordered | StopReason::Quarantined)
            && self.world.cluster_of(host) == self.world.cluster_of(self.host)
            && self.world.node_of(self.host).is_some_and(|own| members.contains(own))
        {
            let name = self.world.host_name(host);
            self.write(self.host, Information, format_args!("[CORE] Graceful shutdown reported by node {name}, reason ServiceStopReason::ServiceShutdown, nodeIsUp false"));
        }
    }

    fn on_membership(&mut self, host: HostId, note: &ClusterEvent) {
        let world = self.world;
        let Some(NodeId(own)) = world.node_of(host) else { return };
        match *note {
            ClusterEvent::ViewInstalled { members, .. } => self.on_view(host, own, members),
            ClusterEvent::Leaving(node) => self.seen.leaving = self.seen.leaving.with(node),
            ClusterEvent::NodeJoined(node) => {
                self.seen.leaving = self.seen.leaving.without(node);
                if node.0 != own {
                    self.write(
                        host,
                        Information,
                        format_args!("[NODE] Node {own}: New join with n{}: stage: 'Join Succeeded'", node.0),
                    );
                }
            }
            ClusterEvent::NodePaused { node, paused } => {
                let before = self.seen.paused;
                self.seen.paused = if paused { before.with(node) } else { before.without(node) };
                let word = if paused { "paused" } else { "resumed" };
                self.write(
                    host,
                    Information,
                    format_args!("[NM] Node {} has been {word}.", node_name(world, node)),
                );
            }
            ClusterEvent::NodeDrain { node, drain: drain @ (Drain::InProgress | Drain::Completed) } => {
                let (name, status) = (node_name(world, node), drain.word());
                self.write(host, Information, format_args!("[RCM] Drain status of node {name} is {status}."));
            }
            ClusterEvent::QuorumLost { .. } => {
                self.write(host, Warning, format_args!("lost quorum (status = 5925), executing OnStop"));
            }
            ClusterEvent::WitnessWon => {
                self.write(
                    host,
                    Information,
                    format_args!("[QUORUM] Node {own}: quorum is arbitrated by node {own}"),
                );
            }
            ClusterEvent::WitnessFailed(Witness::FileShare) => {
                let (share, code) =
                    (world.witness_path().unwrap_or_else(|| "".into()), self.seen.share.status().code);
                self.write(host, Information, format_args!("[RES] File Share Witness <File Share Witness>: Opening file on {share} returned {code}."));
            }
            _ => (),
        }
    }

    fn on_view(&mut self, host: HostId, own: u32, members: NodeSet) {
        let seen = &mut self.seen;
        let is_known = seen.views.values().any(|view| *view == (seen.serial, members));
        seen.serial += u32::from(!is_known);
        let (serial, is_formed) = (seen.serial, seen.views.is_empty());
        let (before, old) = seen.views.insert(host, (serial, members)).unwrap_or_default();
        if host == self.host {
            let [joiners, downers, new, former] =
                [members.minus(old), old.minus(members), members, old].map(ids);
            let joins = old.is_empty();
            self.write(host, Information, format_args!("[CORE] Node {own}: New View is <ViewChanged joiners=({joiners}) downers=({downers}) newView={serial}01({new}) oldView={before}01({former}) joiner={joins} form={is_formed}/> (Start Dispatch)"));
            if !std::mem::replace(&mut self.seen.has_been_member, true) {
                self.write(host, Information, format_args!("{BEGIN}"));
            }
        }
    }

    fn owner(&self, record: &Record<Event>, group: GroupId) -> Option<HostId> {
        self.world.host_of(self.owners.after(record.id, group)?)
    }

    fn on_role(&mut self, record: &Record<Event>, reporter: HostId, note: &ClusterEvent) {
        match *note {
            ClusterEvent::GroupFailed { group, .. } => _ = self.seen.move_types.insert(group, "Failover"),
            ClusterEvent::WitnessFailed(_) => _ = self.seen.move_types.insert(CORE_GROUP, "Failover"),
            ClusterEvent::VmsUnmonitored { ref groups, .. } => {
                self.seen.move_types.extend(groups.iter().map(|it| (*it, "NodeDown")));
            }
            ClusterEvent::Role(group, Decision::FailsBack(_)) => {
                _ = self.seen.move_types.insert(group, "Failback")
            }
            ClusterEvent::VmMonitored(group)
            | ClusterEvent::GroupState { group, state: GroupState::Online } => {
                self.seen.move_types.remove(&group);
            }
            _ => (),
        }
        match *note {
            ClusterEvent::GroupOwner { group, from, to, .. } if from != to => {
                self.on_move(record, group, from, to)
            }
            ClusterEvent::GroupState { group, state }
                if group != CORE_GROUP
                    && self.owner(record, group) == Some(self.host)
                    && !self.owners.has_stayed(record.id) =>
            {
                self.on_role_state(group, state);
            }
            ClusterEvent::GroupFailed { group, failure: Some(failure) } if reporter == self.host => {
                self.on_role_failure(group, failure);
            }
            _ => (),
        }
    }

    fn on_role_state(&mut self, group: GroupId, state: GroupState) {
        let (host, name) = (self.host, resources::of_group(self.world, group).0);
        let transition = match state {
            GroupState::OnlinePending => "Offline-->OnlineCallIssued",
            GroupState::OfflinePending => "Online-->OfflineCallIssued",
            GroupState::Offline => "OfflinePending-->Offline",
            GroupState::Online => {
                return self.write(
                    host,
                    Information,
                    format_args!(
                        "[RHS] Resource {name} has come online. RHS is about to report status change to RCM"
                    ),
                );
            }
            GroupState::Moving | GroupState::Failed => return,
        };
        self.write(host, Information, format_args!("[RCM] TransitionToState({name}) {transition}."));
    }

    fn on_role_failure(&mut self, group: GroupId, failure: VmFailure) {
        let (host, (name, kind)) = (self.host, resources::of_group(self.world, group));
        match (failure, status_of(failure)) {
            (VmFailure::NoHeartbeat, _) => {
                let why = "The heartbeat status changed to LostCommunication.";
                self.write_failed_check(host, (name, kind), why);
            }
            (VmFailure::ServiceCrashed, _) => {
                self.write_failed_check(host, (name, kind), "Failed the IsAlive test. Current State is 1.");
            }
            (_, Some(status)) => {
                let code = status.code;
                self.write(
                    host,
                    Error,
                    format_args!("[RES] {kind} <{name}>: Error {code} bringing resource online."),
                );
            }
            (_, None) => (),
        }
    }

    fn write_failed_check(&mut self, host: HostId, (name, kind): Resource, why: &str) {
        self.write(host, Error, format_args!("[RES] {kind} <{name}>: {why}"));
        self.write(host, Warning, format_args!("[RHS] Resource {name} IsAlive has indicated failure."));
    }

    /// Only the node that takes a group writes this, and only if it has heard of the move.
    fn on_move(&mut self, record: &Record<Event>, group: GroupId, from: NodeId, to: NodeId) {
        let (world, reason) = (self.world, self.seen.move_types.remove(&group));
        let kind = match reason {
            _ if self.seen.leaving.contains(from) => "Drain",
            _ if self.owners.giver(record.id, record.time, group).is_none() => "NodeDown",
            Some(reason) => reason,
            None if self.seen.paused.contains(from) => "Drain",
            None => "Manual",
        };
        let is_heard = self.owners.after(record.id, group) == Some(to);
        let Some(taker) = world.host_of(to).filter(|_| is_heard) else { return };
        let [source, target] = [from, to].map(|node| format!("{}({})", node_name(world, node), node.0));
        let name = world.group_name(group);
        self.write(taker, Information, format_args!("[RCM] move of group {name} from {source} to {target} of type MoveType::{kind} is about to succeed"));
    }
}
