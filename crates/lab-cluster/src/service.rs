//! The service itself: one function from [`Input`] to [`Output`].
//!
//! [`ClusterService`] holds what outlives the service process: the database on disk, and the routes that the network
//! driver reports (NetFT is part of Windows and keeps running while the service is stopped). `Running` holds the state
//! of the process, and is dropped when the process ends.

use std::sync::Arc;

use lab_kernel::SimTime;
use lab_units::map::Map;
use lab_units::{NetworkId, NodeId, NodeSet};

use crate::database::Database;
use crate::io::{ClusterEvent, Input, Output, Phase, StartMode, StopReason, Timer};
use crate::membership::View;
use crate::message::Message;
use crate::network::{Adapters, Heard, Hearing};
use crate::quorum::WitnessHealth;
use crate::roles::placement::{Occasion, Placement};
use crate::running::Running;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClusterService {
    pub(crate) me: NodeId,
    /// The database while the service is stopped; while it runs, `running` has it.
    pub(crate) stored: Option<Arc<Database>>,
    /// The peers heard on each network that has ever had a route.
    pub(crate) routes: Map<NetworkId, NodeSet>,
    /// The adapters that the cluster may use; `None` until the driver reports them.
    pub(crate) adapters: Option<Adapters>,
    /// Numbers timers across restarts, so that a timer of an earlier process is recognised as stale.
    pub(crate) serial: u64,
    pub(crate) running: Option<Box<Running>>,
}

impl ClusterService {
    /// A service that is not running yet; `stored` is the database on its node's disk, `None` if the node belongs
    /// to no cluster.
    pub fn new(me: NodeId, stored: Option<Database>) -> Self {
        Self {
            me,
            stored: stored.map(Arc::new),
            routes: Map::new(),
            adapters: None,
            serial: 0,
            running: None,
        }
    }

    /// Sets the node's clock for the next input. Only deadlines read it, so that they outlast a restart.
    pub fn set_time(&mut self, now: SimTime) {
        if let Some(running) = &mut self.running {
            running.deadlines.now.0 = now;
        }
    }

    /// Handles `input` and appends the resulting actions to `out`.
    pub fn on(&mut self, input: Input, out: &mut Vec<Output>) {
        match input {
            Input::Start(mode) => self.start(mode, out),
            Input::RouteUp { peer, network } => self.on_route_up(peer, network, out),
            Input::RouteDown { peer, network } => self.on_route_down(peer, network, out),
            Input::Adapters(adapters) => self.set_adapters(adapters, out),
            Input::Message { from: _, message: Message::Welcome(database) } if self.on_disk().is_none() => {
                let promised = database.tag.epoch;
                self.stored = Some(Arc::new(Database { promised, ..Database::clone(&database) }));
                self.start(StartMode::Normal, out);
            }
            Input::Message { from: _, message: Message::Evicted } if self.running.is_none() => {
                self.stored = None
            }
            Input::Order(_) if self.running.is_none() => out.push(Output::Note(ClusterEvent::OrderIgnored)),
            Input::Timer(Timer::NetworkReport(token)) => {
                let heard = self.heard();
                if let Some(running) = &mut self.running {
                    running.on_network_report(token, heard, out);
                }
            }
            Input::Stop
            | Input::StopCluster
            | Input::Message { .. }
            | Input::Timer(_)
            | Input::Disk { .. }
            | Input::Share(_)
            | Input::Vm { .. }
            | Input::Memory(_)
            | Input::MemoryUse(_)
            | Input::UnreachableDisks(_)
            | Input::Clock(_)
            | Input::Version(_)
            | Input::LockedVms(_)
            | Input::Service { .. }
            | Input::Order(_) => {
                if let Some(running) = &mut self.running {
                    running.on(input, out);
                }
            }
        }
        self.report_networks(out);
        self.end_if_stopped(out);
    }

    /// A single network needs no report: a node that is not heard on it cannot be a member.
    fn reports_networks(&self) -> bool {
        self.adapters.as_ref().map_or(0, |adapters| adapters.len()).max(self.routes.len()) > 1
    }

    fn report_networks(&mut self, out: &mut Vec<Output>) {
        // A failed address may return because the networks of the cluster have shrunk to one.
        if (self.reports_networks() || self.has_failed_address())
            && let Some(running) = &mut self.running
        {
            running.schedule_network_report(out);
        }
    }

    /// The nodes that this node hears on each network. It includes itself where its own adapter works.
    fn heard(&self) -> Heard {
        let works = |network: &NetworkId| {
            self.adapters.as_ref().is_none_or(|all| all.get(network).is_some_and(|adapter| adapter.works))
        };
        let known = self.adapters.iter().flat_map(|adapters| adapters.keys()).chain(self.routes.keys());
        let heard = |network: &NetworkId| {
            let peers = self.routes.get(network).copied().unwrap_or_default();
            let subnet = self.adapters.as_ref().and_then(|all| all.get(network)?.subnet);
            (*network, Hearing { nodes: if works(network) { peers.with(self.me) } else { peers }, subnet })
        };
        known.map(heard).collect()
    }

    /// True if a message would change nothing and get no answer, so the caller may skip it.
    pub fn knows(&self, from: NodeId, message: &Message) -> bool {
        let Message::Report(report) = message else { return false };
        self.running.as_ref().is_some_and(|running| running.can_skip_report(from, report))
    }

    /// Handles a message as [`Self::on`] would, if it is an update that asks nothing of this node. Otherwise it returns
    /// false and changes nothing. In a large cluster nearly all messages are such updates; the tests compare both
    /// paths.
    pub fn overhear(&mut self, from: NodeId, message: &Message) -> bool {
        let Message::Update { changes, .. } = message else { return false };
        let reports = self.reports_networks();
        let running = self.running.as_mut().filter(|running| !(reports && running.is_network_report_due()));
        running.is_some_and(|running| running.overhear(from, changes))
    }

    /// True if the next defence of its disks and witness ([`Timer::Defend`]) would do nothing, provided that they have
    /// not changed since the last one.
    pub fn can_skip_defence(&self) -> bool {
        self.running
            .as_ref()
            .is_some_and(|running| running.is_witness_settled() && running.are_disks_settled())
    }

    /// The state that survives a power cut; `None` if the node belongs to no cluster.
    pub fn on_disk(&self) -> Option<&Database> {
        self.database()
    }

    pub fn me(&self) -> NodeId {
        self.me
    }

    #[inline]
    pub fn phase(&self) -> Phase {
        self.running.as_ref().map_or(Phase::Stopped, |running| running.phase())
    }

    /// The members of its view; empty without one.
    #[inline]
    pub fn members(&self) -> NodeSet {
        self.view().map_or(NodeSet::EMPTY, |view| view.members)
    }

    /// True while it is a member of an installed view and is not regrouping.
    #[inline]
    pub fn is_quorate(&self) -> bool {
        self.running.as_ref().is_some_and(|running| running.current_leader().is_some())
    }

    /// True while the view runs without regard to votes, after a forced start.
    pub fn is_forced(&self) -> bool {
        self.view().is_some_and(|view| view.forced)
    }

    /// True if it owns the core group, whose IP address has failed with its interface.
    pub fn has_failed_address(&self) -> bool {
        self.running.as_ref().is_some_and(|running| running.has_no_address())
    }

    /// True if its view goes back to a forced start, even if votes count again.
    pub fn was_forced(&self) -> bool {
        self.generation() > Some(0)
    }

    /// A number that rises with each forced start behind its view; `None` without a view.
    pub fn generation(&self) -> Option<u64> {
        self.view().map(|view| crate::membership::generation(view.epoch))
    }

    /// True while it carries out `Stop-Cluster`.
    pub fn stops_cluster(&self) -> bool {
        self.running.as_ref().is_some_and(|running| running.stops_cluster)
    }

    pub fn owns_witness(&self) -> bool {
        self.running.as_ref().is_some_and(|running| running.witness.is_held())
    }

    /// The node's orders that the leader has not answered yet.
    pub fn open_orders(&self) -> impl Iterator<Item = &crate::Order> {
        self.running.iter().flat_map(|running| running.orders.iter().map(|(_, order)| order))
    }

    /// True while it tries to take the witness.
    pub fn is_taking_witness(&self) -> bool {
        self.running.as_ref().is_some_and(|running| running.witness.is_being_taken())
    }

    /// The state of the witness; `None` unless this node leads and has tried to take it.
    pub fn witness_health(&self) -> Option<WitnessHealth> {
        self.running.as_ref().filter(|running| running.leads()).and_then(|running| running.witness.health())
    }

    /// The regroup that installed its view.
    #[inline]
    pub fn view_epoch(&self) -> Option<u64> {
        self.view().map(|view| view.epoch)
    }

    #[inline]
    pub fn leader(&self) -> Option<NodeId> {
        self.view().map(|view| view.leader)
    }

    /// True if it leads, and a move of this group is planned or under way.
    pub fn plans_move(&self, group: lab_units::GroupId) -> bool {
        self.running.as_ref().is_some_and(|running| running.plans_move(group))
    }

    /// The disks of the last [`Input::UnreachableDisks`].
    pub fn unreachable_disks(&self) -> &[lab_units::LunId] {
        self.running.as_ref().map_or(&[], |running| &running.unreachable_disks)
    }

    /// Where a group would go now, and why. Only the leader knows.
    #[must_use]
    pub fn placement(&self, group: lab_units::GroupId, occasion: Occasion) -> Option<Placement> {
        let running = self.running.as_ref().filter(|running| running.leads())?;
        Some(running.placement(group, occasion, running.db.node_set()))
    }

    #[inline]
    pub fn database(&self) -> Option<&Database> {
        match &self.running {
            Some(running) => Some(&running.db),
            None => self.stored.as_deref(),
        }
    }

    /// Peers with at least one route.
    pub fn reachable(&self) -> NodeSet {
        self.routes.values().fold(NodeSet::EMPTY, |all, heard| all.or(*heard))
    }

    #[inline]
    fn view(&self) -> Option<&View> {
        self.running.as_ref().and_then(|running| running.membership.view())
    }

    fn start(&mut self, mode: StartMode, out: &mut Vec<Output>) {
        if self.running.is_some() {
            return;
        }
        let Some(database) = self.stored.take() else { return };
        let mut running = Running::new(self.me, database, self.reachable(), self.serial);
        running.set_adapters(self.adapters.as_ref());
        if self.has_adapter() {
            running.start(mode, out);
        } else {
            running.on_all_networks_lost(out);
        }
        self.running = Some(Box::new(running));
    }

    fn has_adapter(&self) -> bool {
        self.adapters.as_ref().is_none_or(|all| all.values().any(|adapter| adapter.enabled))
    }

    /// The service stops if no adapter is enabled (facts: membership §2, 1553 and 1554).
    fn set_adapters(&mut self, adapters: Adapters, out: &mut Vec<Output>) {
        let unused: Vec<NetworkId> =
            self.routes.keys().filter(|network| !adapters.contains_key(network)).copied().collect();
        self.adapters = Some(adapters);
        unused.into_iter().for_each(|network| self.leave_network(network, out));
        let there = self.has_adapter();
        let Some(running) = &mut self.running else { return };
        running.set_adapters(self.adapters.as_ref());
        running.on_routes_changed();
        if !there {
            running.on_all_networks_lost(out);
        }
    }

    fn on_route_up(&mut self, peer: NodeId, network: NetworkId, out: &mut Vec<Output>) {
        let first = !self.reachable().contains(peer);
        let heard = self.routes.entry(network).or_insert(NodeSet::EMPTY);
        *heard = heard.with(peer);
        let Some(running) = &mut self.running else { return };
        running.on_routes_changed();
        if first {
            running.on_peer_up(peer, out);
        }
    }

    /// Forgets a network that the cluster no longer uses, so that its interfaces are not reported.
    fn leave_network(&mut self, network: NetworkId, out: &mut Vec<Output>) {
        let heard = self.routes.get(&network).copied().unwrap_or_default();
        heard.iter().for_each(|peer| self.on_route_down(peer, network, out));
        self.routes.remove(&network);
    }

    fn on_route_down(&mut self, peer: NodeId, network: NetworkId, out: &mut Vec<Output>) {
        let Some(heard) = self.routes.get_mut(&network).filter(|heard| heard.contains(peer)) else { return };
        *heard = heard.without(peer);
        let last = !self.reachable().contains(peer);
        let Some(running) = &mut self.running else { return };
        running.on_routes_changed();
        if last {
            running.on_peer_down(peer, out);
        }
    }

    fn end_if_stopped(&mut self, out: &mut Vec<Output>) {
        let Some(reason) = self.running.as_ref().and_then(|running| running.stopped) else { return };
        let running = self.running.take().expect("its reason was just read");
        self.serial = running.serial;
        // A node that stops for another reason just as it is evicted must not come back as a member.
        let reason = if running.db.nodes.contains_key(&running.me) { reason } else { StopReason::Evicted };
        self.stored = (reason != StopReason::Evicted).then(|| Arc::clone(&running.db));
        out.push(Output::Stopped(reason));
    }
}
