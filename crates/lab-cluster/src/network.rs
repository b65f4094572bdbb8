//! The health of the cluster's networks (facts: membership §2, events §3).
//!
//! Every member tells the leader which nodes it hears on each network. The leader waits briefly for the other reports,
//! then rates each interface and each network. The results are stored in the database, so a change is logged only once,
//! even if the leader changes.

use lab_units::map::Map;
use lab_units::{NetworkId, NodeId, NodeSet};

use crate::database::{Change, Database};
use crate::io::{ClusterEvent, Output, Timer};
use crate::message::Message;
use crate::rules::timing;
use crate::running::{Running, log_event, set_timer};
use crate::{CORE_GROUP, GroupState};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum InterfaceState {
    /// The interface reaches every other interface that has not failed.
    #[default]
    Up,
    /// The interface misses some of the others, and the fault is not known to be its own (1126).
    Unreachable,
    /// The fault is its own: see [`interface_state`] (1127).
    Failed,
    /// The interface's node is not a member.
    Unavailable,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum NetworkState {
    /// The members reach each other; one with a failed interface does not count.
    #[default]
    Up,
    /// Some working interfaces do not reach each other (1129).
    Partitioned,
    /// Every interface has failed (1130).
    Down,
    /// No node on it is a member.
    Unavailable,
}

impl InterfaceState {
    /// The word that `Get-ClusterNetworkInterface` prints.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Up => "Up",
            Self::Unreachable => "Unreachable",
            Self::Failed => "Failed",
            Self::Unavailable => "Unavailable",
        }
    }
}

impl NetworkState {
    /// The word that `Get-ClusterNetwork` prints.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Up => "Up",
            Self::Partitioned => "Partitioned",
            Self::Down => "Down",
            Self::Unavailable => "Unavailable",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Adapter {
    pub enabled: bool,
    /// The adapter is connected, and something on the network answers: a switch, a gateway.
    pub works: bool,
    /// Clients reach the cluster's address by this adapter, while its node owns the core group.
    pub clients: bool,
    /// The address of its subnet. A routed network has several.
    pub subnet: Option<u32>,
}

pub type Adapters = Map<NetworkId, Adapter>;

/// What a member reports about one network.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Hearing {
    /// The nodes that it hears. It includes itself if its own adapter works.
    pub nodes: NodeSet,
    pub subnet: Option<u32>,
}

pub type Heard = Map<NetworkId, Hearing>;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Networks {
    /// The epoch of the view whose leader has this node's current report.
    reported_epoch: Option<u64>,
    /// The report will be sent once more, in case it was lost.
    again: bool,
    /// The timer of the next report.
    report: Option<u64>,
    /// Leader: the members' reports.
    heard: Map<NodeId, Heard>,
    /// Leader: the timer after which it rates the networks.
    rating_timer: Option<u64>,
    /// The networks on which this node can hold the cluster's address.
    clients: Vec<NetworkId>,
    /// Leader: the address has failed here, and no other node has taken it.
    has_no_address: bool,
    /// The nodes that were given the core group since the address failed here. One that lacks a needed witness hands it
    /// back, and is not tried again until it has left or has been paused (assumed).
    handed_to: NodeSet,
    /// No adapter of this machine works.
    silent: bool,
}

/// What the leader does about the cluster's IP address.
#[derive(Clone, Copy, PartialEq, Eq)]
enum AddressStep {
    /// No node can take it.
    Fail,
    /// Another node could take it, but the core group has used up its failovers.
    GiveUp,
    Move(NodeId),
    /// The address had failed, and its interface works again.
    Return,
}

impl Database {
    pub fn interface(&self, network: NetworkId, node: NodeId) -> InterfaceState {
        self.interfaces.get(&(network, node)).copied().unwrap_or_default()
    }
}

/// The state of the interface of `node` among the others on its network. A node whose own adapter works reaches itself.
///
/// An interface has failed if its adapter has, or if it reaches nobody while others reach each other. If nobody reaches
/// anybody, no node can tell where the fault lies, and all are Unreachable (facts: networks A6). A node that is `routed`,
/// alone in its subnet, fails with its last route, whichever end is broken (facts: sites §2).
pub fn interface_state(
    node: NodeId,
    on: NodeSet,
    routed: NodeSet,
    reach: impl Fn(NodeId, NodeId) -> bool,
) -> InterfaceState {
    if !reach(node, node) {
        return InterfaceState::Failed;
    }
    let working: NodeSet = on.iter().filter(|other| reach(*other, *other)).collect();
    let reaches = |from: NodeId| -> NodeSet {
        working.without(from).iter().filter(|to| reach(from, *to) && reach(*to, from)).collect()
    };
    let mine = reaches(node);
    let missing = working.without(node).minus(mine);
    let misses_connected = missing.iter().any(|other| !reaches(other).is_empty());
    match mine.is_empty() {
        true if misses_connected || routed.contains(node) => InterfaceState::Failed,
        true if !missing.is_empty() => InterfaceState::Unreachable,
        false if misses_connected => InterfaceState::Unreachable,
        true | false => InterfaceState::Up,
    }
}

pub fn network_state(interfaces: impl Iterator<Item = InterfaceState> + Clone) -> NetworkState {
    let mut available = interfaces.filter(|state| *state != InterfaceState::Unavailable);
    if available.clone().next().is_none() {
        NetworkState::Unavailable
    } else if available.clone().all(|state| state == InterfaceState::Failed) {
        NetworkState::Down
    } else if available.any(|state| state == InterfaceState::Unreachable) {
        NetworkState::Partitioned
    } else {
        NetworkState::Up
    }
}

impl Running {
    /// The set of nodes that this node hears has changed.
    pub(crate) fn on_routes_changed(&mut self) {
        (self.networks.reported_epoch, self.networks.again) = (None, true);
    }

    /// In a new view, every member reports again.
    pub(crate) fn reset_network_reports(&mut self, leader: NodeId) {
        self.networks.has_no_address &= leader == self.me;
        self.on_routes_changed();
        self.networks.heard.clear();
    }

    /// Schedules a report if the leader lacks the current one. Called after every step if there are several networks.
    pub(crate) fn schedule_network_report(&mut self, out: &mut Vec<Output>) {
        if self.is_network_report_due() {
            let token = self.next_token();
            self.networks.report = Some(token);
            set_timer(timing::NETWORK_REPORT, Timer::NetworkReport(token), out);
        }
        if !self.networks.handed_to.is_empty() {
            let tried = if self.address_fails_on(self.me) { self.candidates() } else { NodeSet::EMPTY };
            self.networks.handed_to = self.networks.handed_to.and(tried);
        }
        // A node that is resumed, or a new address, changes no report.
        if self.leads()
            && self.networks.heard.len() == self.members().len() as usize
            && self.next_address_step().is_some()
        {
            self.schedule_rating(out);
        }
    }

    pub(crate) fn is_network_report_due(&self) -> bool {
        let view = self.membership.view().filter(|_| !self.membership.is_regrouping()).map(|view| view.epoch);
        view.is_some() && self.networks.reported_epoch != view && self.networks.report.is_none()
    }

    pub(crate) fn on_network_report(&mut self, token: u64, heard: Heard, out: &mut Vec<Output>) {
        if self.networks.report != Some(token) {
            return;
        }
        self.networks.report = None;
        let Some(leader) = self.current_leader() else { return };
        self.networks.reported_epoch = self.membership.view().map(|view| view.epoch);
        self.send(leader, Message::Heard(heard), out);
    }

    /// Repeats the last report once, after the leader's next resync.
    pub(crate) fn repeat_network_report(&mut self) {
        if std::mem::take(&mut self.networks.again) {
            self.networks.reported_epoch = None;
        }
    }

    pub(crate) fn on_heard(&mut self, from: NodeId, heard: Heard, out: &mut Vec<Output>) {
        if !self.leads() || !self.members().contains(from) {
            return;
        }
        if self.networks.heard.get(&from) == Some(&heard) {
            return;
        }
        self.networks.heard.insert(from, heard);
        self.schedule_rating(out);
    }

    fn schedule_rating(&mut self, out: &mut Vec<Output>) {
        if self.networks.rating_timer.is_none() {
            let token = self.next_token();
            self.networks.rating_timer = Some(token);
            set_timer(timing::NETWORK_SETTLE, Timer::NetworkJudgement(token), out);
        }
    }

    pub(crate) fn on_network_judgement(&mut self, token: u64, out: &mut Vec<Output>) {
        if self.networks.rating_timer != Some(token) {
            return;
        }
        self.networks.rating_timer = None;
        if !self.leads() {
            return;
        }
        let mut known: Vec<NetworkId> = Vec::new();
        for network in self.networks.heard.values().flat_map(|heard| heard.keys()) {
            if !known.contains(network) {
                known.push(*network);
            }
        }
        known.into_iter().for_each(|network| self.rate_network(network, out));
        self.take_address_step(out);
    }

    pub(crate) fn set_adapters(&mut self, adapters: Option<&Adapters>) {
        let all = || adapters.iter().flat_map(|adapters| adapters.iter());
        self.networks.clients = all().filter(|(_, its)| its.clients).map(|(network, _)| *network).collect();
        self.networks.silent = adapters.is_some() && all().all(|(_, adapter)| !adapter.works);
    }

    /// True if this machine reaches nothing on any network.
    pub(crate) fn has_no_working_adapter(&self) -> bool {
        self.networks.silent
    }

    pub(crate) fn has_no_address(&self) -> bool {
        self.networks.has_no_address
    }

    /// The cluster's IP address fails with its interface (facts: roles §1, §2).
    pub(crate) fn address_fails_on(&self, node: NodeId) -> bool {
        let has_failed = |network: &NetworkId| self.db.interface(*network, node) == InterfaceState::Failed;
        !self.networks.clients.is_empty() && self.networks.clients.iter().all(has_failed)
    }

    /// Leader: if its address fails, the core group moves to a node whose interface on that network works.
    fn next_address_step(&self) -> Option<AddressStep> {
        let has_failed = |network, node| self.db.interface(network, node) == InterfaceState::Failed;
        let Networks { clients, has_no_address, .. } = &self.networks;
        if !self.address_fails_on(self.me) {
            return has_no_address.then_some(AddressStep::Return);
        }
        let hears = |node, network, other| {
            let heard = self.networks.heard.get(&node).and_then(|heard| heard.get(&network));
            heard.is_some_and(|heard| heard.nodes.contains(other))
        };
        // A node whose interface has failed too would hand the group straight back.
        let works = |node, network| hears(node, network, node) && !has_failed(network, node);
        let others = self.candidates().without(self.me).minus(self.networks.handed_to);
        // A leader that is cut off on every network must not give the group away, so it waits for the missed heartbeats.
        let is_ready = |node, network| !hears(node, network, self.me) || !hears(self.me, network, node);
        let interfaces = others.iter().flat_map(|node| clients.iter().map(move |it| (node, *it)));
        let mut able = interfaces.filter(|(node, network)| works(*node, *network)).peekable();
        if able.peek().is_none() {
            return (!has_no_address).then_some(AddressStep::Fail);
        }
        if !self.db.may_core_fail_over() {
            return (!has_no_address).then_some(AddressStep::GiveUp);
        }
        able.find(|(node, network)| is_ready(*node, *network)).map(|(node, _)| AddressStep::Move(node))
    }

    fn take_address_step(&mut self, out: &mut Vec<Output>) {
        let Some(step) = self.next_address_step() else { return };
        self.networks.has_no_address = step != AddressStep::Return;
        match step {
            AddressStep::Fail => log_event(ClusterEvent::AddressOffline, out),
            AddressStep::GiveUp => {
                log_event(ClusterEvent::AddressOffline, out);
                log_event(ClusterEvent::LeftFailed(CORE_GROUP), out);
            }
            AddressStep::Move(to) => {
                log_event(ClusterEvent::AddressOffline, out);
                self.networks.handed_to = self.networks.handed_to.with(to);
                self.fail_over_core(to, out);
            }
            AddressStep::Return => {
                log_event(ClusterEvent::GroupState { group: CORE_GROUP, state: GroupState::Online }, out);
            }
        }
    }

    /// Rates one network. A member is on it if it has an adapter there, or has heard another node there.
    fn rate_network(&mut self, network: NetworkId, out: &mut Vec<Output>) {
        let (mut on, mut hears) = (NodeSet::EMPTY, [NodeSet::EMPTY; NodeSet::MAX_ID as usize + 1]);
        let mut subnets: Map<u32, NodeSet> = Map::new();
        for (node, heard) in &self.networks.heard {
            let Some(hearing) = heard.get(&network) else { continue };
            on = on.with(*node);
            hears[node.0 as usize] = hearing.nodes;
            if let Some(subnet) = hearing.subnet {
                let nodes = subnets.entry(subnet).or_default();
                *nodes = nodes.with(*node);
            }
        }
        let alone = subnets.values().filter(|nodes| nodes.len() == 1 && subnets.len() > 1);
        let routed: NodeSet = alone.flat_map(|nodes| nodes.iter()).collect();
        let reach = |from: NodeId, to| hears[from.0 as usize].contains(to);
        let states: Map<NodeId, InterfaceState> =
            on.iter().map(|node| (node, interface_state(node, on, routed, reach))).collect();
        for (node, state) in &states {
            self.set_interface(network, *node, *state, out);
        }
        let state = network_state(states.values().copied());
        if self.db.networks.get(&network).copied().unwrap_or_default() != state {
            self.change(Change::Network(network, state), out);
        }
    }

    fn set_interface(
        &mut self,
        network: NetworkId,
        node: NodeId,
        state: InterfaceState,
        out: &mut Vec<Output>,
    ) {
        if self.db.interface(network, node) != state {
            self.change(Change::Interface(network, node, state), out);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The states of nodes 1 to `nodes` when these pairs are cut; a node cut from itself has a broken adapter.
    fn states(nodes: u32, cut: &[(u32, u32)]) -> (Vec<InterfaceState>, NetworkState) {
        routed_states(nodes, NodeSet::EMPTY, cut)
    }

    fn routed_states(nodes: u32, routed: NodeSet, cut: &[(u32, u32)]) -> (Vec<InterfaceState>, NetworkState) {
        let on: NodeSet = (1..=nodes).map(NodeId).collect();
        let reach = |from: NodeId, to: NodeId| !cut.contains(&(from.0, to.0));
        let each: Vec<_> = on.iter().map(|node| interface_state(node, on, routed, reach)).collect();
        let network = network_state(each.iter().copied());
        (each, network)
    }

    use InterfaceState::{Failed, Unavailable, Unreachable, Up};

    #[test]
    fn isolated_interface_fails_while_the_network_stays_up() {
        assert_eq!(states(3, &[(1, 3), (2, 3)]), (vec![Up, Up, Failed], NetworkState::Up));
    }

    #[test]
    fn of_two_nodes_only_the_one_with_the_broken_adapter_has_failed() {
        assert_eq!(states(2, &[(2, 2), (1, 2), (2, 1)]), (vec![Up, Failed], NetworkState::Up));
    }

    #[test]
    fn isolated_working_adapters_are_reported_unreachable() {
        assert_eq!(states(2, &[(1, 2), (2, 1)]), (vec![Unreachable; 2], NetworkState::Partitioned));
        assert_eq!(states(3, &[(1, 2), (1, 3), (2, 3)]), (vec![Unreachable; 3], NetworkState::Partitioned));
    }

    #[test]
    fn only_interface_in_a_subnet_fails_when_its_last_route_is_lost() {
        let routed = |nodes| (1..=nodes).map(NodeId).collect();
        assert_eq!(routed_states(2, routed(2), &[(2, 2)]), (vec![Failed, Failed], NetworkState::Down));
        assert_eq!(routed_states(3, routed(3), &[(2, 2)]), (vec![Up, Failed, Up], NetworkState::Up));
    }

    #[test]
    fn one_disconnected_pair_of_nodes_partitions_the_network() {
        assert_eq!(states(3, &[(1, 2)]), (vec![Unreachable, Unreachable, Up], NetworkState::Partitioned));
    }

    #[test]
    fn a_network_without_a_working_adapter_is_down() {
        assert_eq!(states(2, &[(1, 1), (2, 2)]), (vec![Failed, Failed], NetworkState::Down));
        assert_eq!(states(1, &[]), (vec![Up], NetworkState::Up));
    }

    #[test]
    fn a_network_without_members_is_unavailable() {
        assert_eq!(network_state([Unavailable].into_iter()), NetworkState::Unavailable);
        assert_eq!(network_state([Unavailable, Up].into_iter()), NetworkState::Up);
    }
}
