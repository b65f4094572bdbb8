//! The leader of a view learns which groups run where, and finds new owners for the groups of lost nodes.

use lab_units::map::Map;
use lab_units::{Bytes, GroupId, LunId, NodeId, NodeSet, OrderBy, VmId};

use crate::database::index::start_rank;
use crate::database::{Change, Group, GroupKind, GroupState, Wanted};
use crate::io::{ClusterEvent, Output};
use crate::leave::Departures;
use crate::message::{Message, Request};
use crate::orders::Order;
use crate::roles::balance::Balancer;
use crate::roles::failback::Failbacks;
use crate::roles::load::Load;
use crate::roles::motive::{Motive, state_motive};
use crate::roles::moves::Moves;
use crate::roles::placement::Placement;
use crate::roles::start::Wait;
use crate::running::{Derived, Running, log_event};
use crate::votes::VoteChanges;

/// State that only the leader has. It ends with the view.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Leader {
    /// Votes held and all votes, as sent to the members.
    pub(crate) tally: (u32, u32),
    /// Members that have not reported their groups yet, and so may not have stored the view.
    awaited: NodeSet,
    hosting: Claims,
    /// Each member's memory for clustered VMs, if known.
    pub(crate) memory: Map<NodeId, Bytes>,
    /// As the members last reported them.
    pub(crate) unreachable_disks: Map<NodeId, Vec<LunId>>,
    reconciled: bool,
    /// Requests that arrived before all members had reported.
    backlog: Vec<(NodeId, Request)>,
    /// The number of the last order from each member.
    ordered: Map<NodeId, u64>,
    /// Quarantined nodes that have asked to join.
    pub(crate) refused: NodeSet,
    pub(crate) votes: VoteChanges,
    pub(crate) departures: Departures,
    pub(crate) moves: Moves,
    pub(crate) failbacks: Failbacks,
    pub(crate) balancer: Balancer,
    pub(crate) load: Derived<Load>,
    /// The placement of each group whose new owner is not recorded yet.
    pub(crate) placements: Derived<Map<GroupId, Placement>>,
    /// Something has changed that may let a waiting role start.
    pub(crate) may_help: Derived<bool>,
    /// The cluster has formed with this view.
    pub(crate) is_cold: bool,
    /// The CSVs need no spreading: it is done, or the members are the same as in the previous view.
    pub(crate) spread: bool,
    /// The timer that repeats the current version.
    pub(crate) resync: u64,
}

/// The nodes that report hosting each group, with its state. Thousands of claims arrive in no order, nearly always one
/// per group.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Claims {
    /// The first claim, indexed by group id.
    first: Vec<Option<(NodeId, GroupState)>>,
    /// All claims, for groups that have several.
    contested: Map<GroupId, Vec<(NodeId, GroupState)>>,
}

impl Claims {
    fn add(&mut self, group: GroupId, claim: (NodeId, GroupState)) {
        let place = group.0 as usize;
        if self.first.len() <= place {
            self.first.resize(place + 1, None);
        }
        match self.first[place] {
            None => self.first[place] = Some(claim),
            Some(first) => self.contested.entry(group).or_insert(vec![first]).push(claim),
        }
    }

    /// The state in which this node hosts the group.
    pub(crate) fn of(&self, group: GroupId, node: NodeId) -> Option<GroupState> {
        self.on(group).iter().find(|(host, _)| *host == node).map(|(_, state)| *state)
    }

    fn on(&self, group: GroupId) -> &[(NodeId, GroupState)] {
        match self.contested.get(&group) {
            Some(all) => all,
            None => self.first.get(group.0 as usize).map_or(&[], Option::as_slice),
        }
    }
}

impl Leader {
    pub(crate) fn is_reconciled(&self) -> bool {
        self.reconciled
    }

    /// Members that have not reported their groups yet.
    pub(crate) fn unreported(&self) -> NodeSet {
        self.awaited
    }
}

impl Running {
    pub(crate) fn take_lead(&mut self, tally: (u32, u32), same_members: bool, out: &mut Vec<Output>) {
        self.leader = Some(Box::new(Leader {
            awaited: self.members(),
            tally,
            hosting: Claims::default(),
            memory: Map::new(),
            unreachable_disks: Map::new(),
            reconciled: false,
            backlog: Vec::new(),
            ordered: Map::new(),
            refused: NodeSet::EMPTY,
            votes: VoteChanges::default(),
            departures: Departures::default(),
            moves: Moves::default(),
            failbacks: Failbacks::default(),
            balancer: Balancer::default(),
            load: Derived(Load::of(&self.db)),
            placements: Derived(Map::new()),
            may_help: Derived(true),
            is_cold: false,
            spread: same_members,
            resync: 0,
        }));
        self.start_resync(out);
        self.ensure_witness(out);
    }

    pub(crate) fn report_start_options(&mut self, out: &mut Vec<Output>) {
        if std::mem::take(&mut self.keeps_offline) {
            self.send_request(Request::KeepOffline, out);
        }
        if self.is_newer() {
            self.send_request(Request::Newer, out);
        }
    }

    fn is_newer(&self) -> bool {
        self.version > Some(self.db.version)
    }

    /// The core group goes to the first node of the next version (facts: upgrade §4).
    fn on_newer(&mut self, node: NodeId, out: &mut Vec<Output>) {
        if self.joined.contains(node) {
            log_event(ClusterEvent::NewerNode(node), out);
            if !self.is_newer() && self.candidates().contains(node) {
                self.move_core(Some(node), out);
            }
        }
    }

    pub(crate) fn on_hosting(
        &mut self,
        from: NodeId,
        epoch: u64,
        groups: Vec<(GroupId, GroupState)>,
        memory: Option<Bytes>,
        out: &mut Vec<Output>,
    ) {
        if self.membership.view().is_none_or(|view| view.epoch != epoch) {
            return;
        }
        let Some(leader) = self.leader.as_mut().filter(|leader| leader.awaited.contains(from)) else {
            return;
        };
        leader.awaited = leader.awaited.without(from);
        leader.memory.extend(memory.map(|memory| (from, memory)));
        for (group, state) in groups {
            leader.hosting.add(group, (from, state));
        }
        if leader.awaited.is_empty() {
            self.reconcile(out);
        }
    }

    /// All members have reported: corrects the database and finds owners for the groups that have none.
    fn reconcile(&mut self, out: &mut Vec<Output>) {
        self.end_isolation_of_members(out);
        let came = self.end_awaiting(out);
        let Some(leader) = &mut self.leader else { return };
        leader.reconciled = true;
        let hosting = std::mem::take(&mut leader.hosting);
        let backlog = std::mem::take(&mut leader.backlog);
        if leader.is_cold {
            self.hold_manual_roles(backlog.iter().any(|(_, request)| *request == Request::KeepOffline), out);
        }
        // These come first: a VM that was shut down must not be started again, and a leaving node takes no group.
        let (urgent, backlog): (Vec<_>, Vec<_>) = backlog
            .into_iter()
            .partition(|(_, request)| matches!(request, Request::StoppedInside(..) | Request::Leave));
        urgent.into_iter().for_each(|(from, request)| self.on_request(from, request, out));
        self.resume_tasks(&hosting, &backlog, out);
        self.recheck_sets(&|id| !hosting.on(id).is_empty(), out);
        // Disks before VMs, important ones first.
        let mut order: Vec<(std::cmp::Reverse<u32>, GroupId)> = Vec::with_capacity(self.db.groups.len());
        order.extend(
            self.db.groups.iter().map(|(id, group)| (std::cmp::Reverse(start_rank(&self.db, group)), *id)),
        );
        order.order_by(|it| *it);
        for (_, id) in order {
            self.reconcile_group(id, hosting.on(id), came, out);
        }
        self.adopt_orphans(out);
        for (from, request) in backlog {
            self.on_request(from, request, out);
        }
        self.on_nodes_joined();
        self.write_witness(out);
    }

    /// Roles fail back to the nodes that have joined, and the load is balanced.
    fn on_nodes_joined(&mut self) {
        let joined = std::mem::take(&mut self.joined);
        if !joined.is_empty() {
            self.plan_failback_to_joined(joined);
            self.request_balancing(crate::roles::balance::ON_JOIN);
        }
        if let Some(leader) = &mut self.leader {
            leader.is_cold = false;
        }
    }

    fn reconcile_group(
        &mut self,
        id: GroupId,
        claims: &[(NodeId, GroupState)],
        came: NodeSet,

        out: &mut Vec<Output>,
    ) {
        let Some(group) = self.db.groups.get(&id).filter(|group| group.kind != GroupKind::Core) else {
            return;
        };
        if let Some((node, claimed)) = best_claim(group.owner, claims) {
            let wanted = group.wanted;
            let state = match claimed {
                GroupState::Online | GroupState::OnlinePending | GroupState::Failed
                    if wanted == Wanted::Offline =>
                {
                    GroupState::OfflinePending
                }
                // Some of its VMs failed; a new leader tries once more.
                GroupState::Failed => GroupState::OnlinePending,
                GroupState::Online
                | GroupState::Offline
                | GroupState::OnlinePending
                | GroupState::OfflinePending
                | GroupState::Moving => claimed,
            };
            // Repeat the owner if there is a second claim, so that the other node gives the group up.
            if (group.owner, group.state) != (node, state) || claims.len() > 1 {
                self.state_membership_motive(id, out);
                self.change(Change::Owner { group: id, to: node, state }, out);
            }
            return;
        }
        self.reconcile_unclaimed(id, came, out);
    }

    /// No member runs this group.
    fn reconcile_unclaimed(&mut self, id: GroupId, came: NodeSet, out: &mut Vec<Output>) {
        let Some(&Group { owner, state, waits, wanted, .. }) = self.db.groups.get(&id) else { return };
        if self.is_unmonitored(id) {
            return self.set_state(id, GroupState::Online, out);
        }
        if self.start_on_home_node(id, came, out) {
            return;
        }
        if !self.members().contains(owner) {
            return self.place(id, out);
        }
        match waits {
            Some(Wait::Retry) if !self.joined.contains(owner) => self.retry_later(id, out),
            None if state == GroupState::OnlinePending
                && wanted == Wanted::Online
                && !self.forbidden_nodes(id).contains(owner) => {}
            None | Some(Wait::Retry) if self.starts_by_itself(id) => {
                state_motive(id, Motive::NewView, out);
                self.start_group(id, out)
            }
            None | Some(_) => self.set_state(id, GroupState::Offline, out),
        }
    }

    pub(crate) fn set_state(&mut self, id: GroupId, state: GroupState, out: &mut Vec<Output>) {
        if self.state_of(id) != Some(state) {
            self.change(Change::State(id, state), out);
        }
    }

    pub(crate) fn on_request(&mut self, from: NodeId, request: Request, out: &mut Vec<Output>) {
        let Some(leader) = &mut self.leader else { return };
        match request {
            // The groups of a lost node are placed as soon as all members have reported, so this cannot wait.
            Request::UnreachableDisks(disks) => _ = leader.unreachable_disks.insert(from, disks),
            _ if !leader.reconciled => leader.backlog.push((from, request)),
            Request::Order { number, order } => self.on_numbered_order(from, number, order, out),
            Request::State { group, state } => self.on_state(from, group, state, out),
            Request::Failed { group, failure } => self.on_group_failed(from, group, failure, out),
            Request::StillFailed { group, failure, seen } if seen == self.db.tag => {
                self.on_group_failed(from, group, failure, out)
            }
            Request::StillFailed { .. } => (),
            Request::StoppedInside(group, vm) => self.on_stopped_inside(from, group, vm, out),
            Request::HandOver { group, to } => self.on_hand_over(from, group, to, out),
            Request::Moved { group, to } => self.on_moved(from, group, to, out),
            Request::MoveFailed { group, to, failure } => self.on_move_failed(from, group, to, failure, out),
            Request::Leave => self.on_leave_request(from),
            Request::Memory(memory) => {
                leader.memory.insert(from, memory);
                leader.may_help.0 = true;
            }
            Request::MemoryUse(memory_use) => _ = leader.balancer.memory_use.insert(from, *memory_use),
            Request::NetworkLost(group, connected) => self.on_network_lost(from, group, connected, out),
            Request::NetworkConnected(group) => self.on_network_connected(group, out),
            Request::Newer => self.on_newer(from, out),
            // The request counts only while the cluster forms.
            Request::KeepOffline => (),
        }
    }

    /// A VM was shut down from inside and stays off. Its disk and the other VMs on that disk stay online.
    fn on_stopped_inside(&mut self, from: NodeId, id: GroupId, vm: VmId, out: &mut Vec<Output>) {
        if self.owner_of(id) != Some(from) {
            return;
        }
        let off = |kind: GroupKind| kind.with_wanted(|own| own == vm, Wanted::Offline);
        if let Some(kind) = self.kind_of(id).and_then(off) {
            self.change(Change::Kind(id, kind), out);
            if self.state_of(id) == Some(GroupState::Moving) {
                self.change(Change::State(id, GroupState::Online), out);
                self.end_move(id, out);
            }
            return;
        }
        self.change(Change::Wanted(id, Wanted::Offline), out);
        // If it is being started again already, its owner has to stop it.
        let starts = self.state_of(id) == Some(GroupState::OnlinePending);
        let state = if starts { GroupState::OfflinePending } else { GroupState::Offline };
        self.change(Change::State(id, state), out);
        self.end_move(id, out);
    }

    /// An order that is repeated because its answer was lost is answered again.
    fn on_numbered_order(&mut self, from: NodeId, number: u64, order: Order, out: &mut Vec<Output>) {
        let Some(leader) = &mut self.leader else { return };
        let last = leader.ordered.insert(from, number);
        if last.is_none_or(|last| last < number) {
            self.on_order(order, out);
        }
        self.flush(out);
        self.send(from, Message::Ordered(number), out);
    }

    /// The owner reports a group's state. If that differs from the desired state, the leader corrects it.
    fn on_state(&mut self, from: NodeId, id: GroupId, state: GroupState, out: &mut Vec<Output>) {
        let Some(group) = self.db.groups.get(&id).filter(|group| group.owner == from) else { return };
        let unwanted = group.wanted == Wanted::Offline && state == GroupState::Online;
        let state = if unwanted { GroupState::OfflinePending } else { state };
        if group.state == state {
            return;
        }
        let leaving = self.is_leaving(from);
        let back = state == GroupState::Offline
            && group.wanted == Wanted::Online
            && group.waits.is_none()
            && !leaving;
        self.change(Change::State(id, state), out);
        if back {
            self.start_group(id, out);
        }
    }

    pub(crate) fn owner_of(&self, group: GroupId) -> Option<NodeId> {
        self.db.groups.get(&group).map(|group| group.owner)
    }

    pub(crate) fn state_of(&self, group: GroupId) -> Option<GroupState> {
        self.db.groups.get(&group).map(|group| group.state)
    }

    /// The leader's work at the end of every step.
    pub(crate) fn run_leader_tasks(&mut self, out: &mut Vec<Output>) {
        if self.stopped.is_some() || !self.leader.as_ref().is_some_and(|leader| leader.reconciled) {
            return;
        }
        self.end_deadlines(out);
        self.start_waiting(out);
        self.update_set_delays(out);
        self.drive_queued(out);
        self.evacuate_leaving(out);
        self.run_drains(out);
        self.run_failbacks(out);
        self.spread_volumes(out);
        self.balance_load(out);
        self.run_moves(out);
        self.adjust_votes(out);
        // A node that leaves before an eviction keeps a database that still lists the evicted one. But a cluster that
        // stops has no next view in which its nodes could leave.
        if self.stops_cluster {
            self.release_leaving(out);
        }
        self.finish_evictions(out);
        self.release_leaving(out);
        self.record_tasks(out);
        self.check_quorum_without_witness(out);
    }
}

/// Chooses among nodes that claim one group. The owner wins, unless it is still migrating a VM that already runs on
/// another node.
fn best_claim(owner: NodeId, claims: &[(NodeId, GroupState)]) -> Option<(NodeId, GroupState)> {
    let arrived = claims.iter().find(|(_, state)| *state == GroupState::Online);
    let own = claims.iter().find(|(node, _)| *node == owner);
    match own {
        Some((_, GroupState::Moving)) => arrived.or(own),
        Some(_) => own,
        None => arrived.or(claims.first()),
    }
    .copied()
}
