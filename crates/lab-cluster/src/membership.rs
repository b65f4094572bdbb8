//! Membership: the view that this node is in, and the regroups that replace it.

pub(crate) mod clique;
mod install;
mod regroup;

use lab_units::map::Map;
use lab_units::{NodeId, NodeSet};

use crate::io::{ClusterEvent, Output, Phase, StartMode};
use crate::message::Report;
use crate::reports::Reports;
use crate::running::{Running, log_event};

/// This node's membership. Other modules can start a regroup, but only a regroup changes the view.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Membership {
    /// Peers with at least one route.
    reach: NodeSet,
    /// Peers that have left gracefully. Their heartbeats are ignored until they ask to join again.
    departed: NodeSet,
    /// Nodes that this one has evicted and still hears. They may have missed the message.
    evicted: NodeSet,
    /// While joining: nodes that were added after this node's copy of the database was made.
    newcomers: NodeSet,
    /// While joining: the highest generation among the databases that peers have reported.
    reported_generation: u64,
    view: Option<View>,
    regroup: Option<Regroup>,
    /// The timer of the quiet period, during which the other side may not have noticed the loss yet.
    unsettled: Option<u64>,
    forced: bool,
    prevented: bool,
    /// The figures of the last [`ClusterEvent::CannotForm`].
    refused: Option<(u32, u32, bool)>,
    /// Set if this node is in quarantine: the number of join attempts since the last refusal.
    quarantined: Option<u32>,
    /// Leader: how many regroups it has begun for each node that is still not a member.
    join_attempts: Map<NodeId, u32>,
}

impl Membership {
    pub(crate) fn new(reach: NodeSet) -> Self {
        Self { reach, ..Self::default() }
    }

    pub(crate) fn view(&self) -> Option<&View> {
        self.view.as_ref()
    }

    pub(crate) fn is_regrouping(&self) -> bool {
        self.regroup.is_some()
    }

    /// True if the view runs without regard to votes.
    pub(crate) fn is_view_forced(&self) -> bool {
        self.view().is_some_and(|view| view.forced)
    }

    /// True if this node is joining and has not yet logged that it cannot form the cluster.
    pub(crate) fn is_first_attempt(&self) -> bool {
        self.view.is_none() && self.refused.is_none()
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct View {
    pub(crate) epoch: u64,
    pub(crate) members: NodeSet,
    pub(crate) leader: NodeId,
    pub(crate) forced: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Regroup {
    epoch: u64,
    reports: Reports,
    /// The opening stage has timed out.
    opened: bool,
    /// The timer that ends the present stage.
    deadline: u64,
    stage: Stage,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Stage {
    /// Collects reports.
    Opening,
    /// Waits for a proposal, or for news that the others have formed a view without this node.
    Uninvited,
    /// Coordinator: waits for the members to accept.
    Proposed { members: NodeSet, accepted: NodeSet },
    /// Coordinator: the witness decides.
    Arbitrating { members: NodeSet },
    /// Member: has accepted, waits for the verdict.
    Accepted { coordinator: NodeId, members: NodeSet },
    /// Joining, and idle until something changes.
    Dormant { retries: u32 },
}

/// After this many join attempts without a refusal, one a second, a node considers its quarantine over (assumed).
const JOIN_ATTEMPTS: u32 = 5;

impl Running {
    pub(crate) fn join(&mut self, mode: StartMode, out: &mut Vec<Output>) {
        self.membership.forced = mode == StartMode::ForceQuorum;

        self.membership.prevented = mode == StartMode::PreventQuorum;
        let epoch = if self.membership.forced {
            forced_epoch(self.db.promised, self.me)
        } else {
            self.db.promised + 1
        };
        self.begin_regroup(epoch, out);
    }

    /// All nodes that this node knows to belong to the cluster.
    pub(crate) fn known_nodes(&self) -> NodeSet {
        self.db.node_set().or(self.membership.newcomers)
    }

    /// A joining node believes a peer with a later database about who belongs to the cluster. Otherwise a node that was
    /// down while another was added would never see all members, and could not join. After a forced start its own
    /// database counts as the later one, although the others may have added a node since.
    pub(crate) fn learn_of_newcomers(&mut self, report: &Report) {
        let was_forced = self.db.tag.generation() > report.tag.generation();
        if self.membership.view.is_none() && (report.tag > self.db.tag || was_forced && report.view.is_some())
        {
            self.membership.newcomers = self.known_nodes().or(report.sees).minus(self.db.node_set());
        }
    }

    /// A joining node takes the epochs of its peers, but not their database, so it notes which forced start they follow.
    pub(crate) fn learn_of_forced_start(&mut self, report: &Report) {
        if self.membership.view.is_none() {
            let known = &mut self.membership.reported_generation;
            *known = report.tag.generation().max(*known);
        }
    }

    /// Such a node can join, but must not form the cluster. Its old database would get a later version than the forced
    /// one, which has to win (facts: quorum §6).
    fn has_missed_forced_start(&self) -> bool {
        self.rules().force_resiliency
            && self.membership.view.is_none()
            && self.membership.reported_generation > self.db.tag.generation()
    }

    pub(crate) fn phase(&self) -> Phase {
        match (&self.membership.view, &self.membership.regroup) {
            _ if self.leaving => Phase::Leaving,
            (None, _) => Phase::Joining,
            (Some(_), Some(_)) => Phase::Regrouping,
            (Some(_), None) => Phase::Member,
        }
    }

    /// The leader of the view, unless this node is regrouping.
    pub(crate) fn current_leader(&self) -> Option<NodeId> {
        self.membership.view.as_ref().filter(|_| self.membership.regroup.is_none()).map(|view| view.leader)
    }

    pub(crate) fn members(&self) -> NodeSet {
        self.membership.view.as_ref().map_or(NodeSet::EMPTY, |view| view.members)
    }

    /// The cluster refuses this node (1676), so from now on it only repeats its request to join. If it kept regrouping,
    /// other joining nodes would follow its epochs instead of the view's.
    pub(crate) fn on_quarantined(&mut self, out: &mut Vec<Output>) {
        if self.membership.view.is_some() {
            return;
        }
        if self.membership.quarantined.replace(0).is_none() {
            log_event(ClusterEvent::Barred(self.me), out);
            self.go_dormant(out);
        }
    }

    /// Counts a join attempt in quarantine. Once the refusals stop, the node regroups again, because the others may
    /// need its vote to form the cluster.
    fn count_quarantined_attempt(&mut self) {
        self.membership.quarantined = self
            .membership
            .quarantined
            .map(|attempts| attempts + 1)
            .filter(|attempts| *attempts < JOIN_ATTEMPTS);
    }

    /// The proposed members, while this node is the coordinator and waits for the witness.
    fn arbitrating_for(&self) -> Option<NodeSet> {
        let Stage::Arbitrating { members } = self.membership.regroup.as_ref()?.stage else { return None };
        Some(members)
    }
}

/// A forced start opens a new generation of epochs, so that its database is later than any made before the operator
/// decided.
const GENERATION: u64 = 1 << 32;

/// Each node has a range of this many epochs in a generation, so two nodes forced on different sides never use the same
/// epoch.
const EPOCHS_PER_NODE: u64 = 1 << 24;

/// The first epoch after a forced start on `node`.
const fn forced_epoch(epoch: u64, node: NodeId) -> u64 {
    (epoch / GENERATION + 1) * GENERATION + node.0 as u64 * EPOCHS_PER_NODE
}

/// True if `epoch` is the first after a forced start on `node`; no other node ever begins with it.
const fn is_forced_epoch(epoch: u64, node: NodeId) -> bool {
    epoch % GENERATION == node.0 as u64 * EPOCHS_PER_NODE
}

/// How often the cluster was force-started up to this epoch.
pub(crate) const fn generation(epoch: u64) -> u64 {
    epoch / GENERATION
}
