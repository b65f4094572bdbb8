//! Placement: chooses the node for a group (facts: roles §5, §6).
//!
//! All nodes pass through a sequence of criteria. A requirement always excludes the nodes that fail it; a preference
//! does so only if another node remains. The order of the preferences is assumed. The result keeps every verdict, so
//! that it can be shown as node × rule.

use lab_units::{Bytes, GroupId, NodeId, NodeSet};

use crate::database::Group;
use crate::running::Running;

/// A test that a node must pass. A new one goes last, because its number is part of the digest of events.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Criterion {
    Up,
    /// The node is not the node that the group has to leave.
    Other,
    NotPaused,
    Possible,
    /// No enforced anti-affinity forbids it.
    Allowed,
    /// The node serves the purpose of the move: it has the VM's network, or a low load.
    Helps,
    /// The group has not failed there lately.
    NotFailed,
    /// The groups that an affinity rule ties to it are there, or can follow.
    Together,
    Room,
    /// The node has enough once roles of lower priority are saved.
    RoomByPreemption,
    /// The node owns the group now.
    Current,
    /// No group of the same anti-affinity class runs there.
    Apart,
    /// The node is the next in the list of preferred owners.
    Preferred,
    /// The node is in the preferred site.
    PreferredSite,
    /// The node is in the site where the group is now.
    SameSite,
    /// The node has the most free memory.
    MostMemory,
    /// The node owns the fewest groups of this kind (clustering team blog, 2010-12-13).
    Fewest,
    /// The node has the lowest id. Windows picks at random; the lab must be repeatable.
    ById,
    /// The node reaches the group's disks.
    ReachesDisks,
}

/// Why a group needs a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Occasion {
    /// The group starts; on its owner, if that is still a good place.
    Start,
    /// The group's owner is lost or drained.
    Leave,
    /// One of its resources has failed.
    Failure,
    /// An administrator asks for the best possible node.
    Best,
}

/// The result of one criterion.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Verdict {
    pub criterion: Criterion,
    /// The nodes that were tested.
    pub asked: NodeSet,
    /// The nodes that passed.
    pub met: NodeSet,
}

/// A choice of node, with its reasons.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Placement {
    /// Every criterion that some node did not meet.
    pub verdicts: Vec<Verdict>,
    /// The free memory of the nodes that met the requirements, if memory counts.
    pub free: Vec<(NodeId, Bytes)>,
    left: NodeSet,
}

impl Placement {
    #[must_use]
    pub fn node(&self) -> Option<NodeId> {
        self.left.lowest()
    }

    /// The last criterion that some node did not meet.
    #[must_use]
    pub fn decided_by(&self) -> Option<Criterion> {
        self.verdicts.last().map(|verdict| verdict.criterion)
    }

    fn require(&mut self, criterion: Criterion, nodes: NodeSet) {
        self.prefer(criterion, nodes);
        self.left = self.left.and(nodes);
    }

    /// False if no node meets the criterion.
    fn prefer(&mut self, criterion: Criterion, nodes: NodeSet) -> bool {
        let (asked, met) = (self.left, self.left.and(nodes));
        if met != asked {
            self.verdicts.push(Verdict { criterion, asked, met });
        }
        if !met.is_empty() {
            self.left = met;
        }
        !met.is_empty()
    }

    /// Prefers the first node of `list` that is still a candidate.
    fn prefer_first(&mut self, criterion: Criterion, list: &[NodeId]) {
        let first = list.iter().copied().find(|node| self.left.contains(*node));
        self.prefer(criterion, first.into_iter().collect());
    }

    fn with_free(&self, least: Bytes) -> NodeSet {
        self.left.minus(self.free.iter().filter(|(_, free)| *free < least).map(|(node, _)| *node).collect())
    }
}

impl Running {
    /// Leader: chooses a node, and keeps the reasons for the event that reports the new owner.
    pub(crate) fn choose_node(&mut self, id: GroupId, occasion: Occasion) -> Option<NodeId> {
        self.choose_among(id, occasion, self.db.node_set())
    }

    /// Like [`Self::choose_node`], but only among the `helpful` nodes.
    pub(crate) fn choose_among(
        &mut self,
        id: GroupId,
        occasion: Occasion,
        helpful: NodeSet,
    ) -> Option<NodeId> {
        let placement = self.placement(id, occasion, helpful);
        let node = placement.node();
        self.leader.as_mut()?.placements.0.insert(id, placement);
        node
    }

    /// Leader: the reasons of the last choice for this group, if that chose `node`.
    pub(crate) fn take_placement(&mut self, id: GroupId, node: Option<NodeId>) -> Option<Box<Placement>> {
        self.leader
            .as_mut()?
            .placements
            .0
            .remove(&id)
            .filter(|placement| placement.node() == node)
            .map(Box::new)
    }

    /// Leader: where the group would go now.
    pub(crate) fn placement(&self, id: GroupId, occasion: Occasion, helpful: NodeSet) -> Placement {
        let Some(group) = self.db.groups.get(&id) else { return Placement::default() };
        let all = self.db.node_set();
        let mut choice = Placement { left: all, ..Placement::default() };
        choice.require(Criterion::Up, self.members());
        if occasion != Occasion::Start {
            choice.require(Criterion::Other, all.without(group.owner));
        }
        choice.require(Criterion::NotPaused, self.candidates());
        choice.require(Criterion::Possible, possible_among(group, all));
        choice.require(Criterion::Allowed, all.minus(self.forbidden_nodes(id)));
        choice.require(Criterion::Helps, helpful);
        self.prefer_disk_access(group, occasion, &mut choice);
        choice.free =
            choice.left.iter().filter_map(|node| Some((node, self.free_memory(group, node)?))).collect();
        if occasion != Occasion::Best {
            choice.prefer(Criterion::NotFailed, self.untried_candidates(id));
        }
        choice.prefer(Criterion::Together, self.nodes_with_companions(id, choice.left));
        self.prefer_room(group, occasion, &mut choice);
        if choice.left.contains(group.owner) {
            choice.prefer(Criterion::Current, NodeSet::of(group.owner));
        }
        choice.prefer(Criterion::Apart, all.minus(self.nodes_with_same_class(id)));
        self.pick_one(id, group, occasion, &mut choice);
        choice
    }

    /// A disk that works is never taken to a node that cannot reach it. Any other may be tried there, and so
    /// comes online once the path is back.
    fn prefer_disk_access(&self, group: &Group, occasion: Occasion, choice: &mut Placement) {
        let reaching = self.nodes_reaching_disks(group);
        if reaching.contains(group.owner) && occasion != Occasion::Start {
            choice.require(Criterion::ReachesDisks, reaching);
        } else if !reaching.is_empty() {
            choice.prefer(Criterion::ReachesDisks, reaching);
        }
    }

    fn prefer_room(&self, group: &Group, occasion: Occasion, choice: &mut Placement) {
        let fits = choice.prefer(Criterion::Room, choice.with_free(group.kind.memory()));
        if !fits && occasion != Occasion::Best {
            let yielding = choice.left.iter().filter(|node| self.can_make_room(group, *node));
            choice.prefer(Criterion::RoomByPreemption, yielding.collect());
        }
    }

    /// Preferred owners come first (KB299631), then sites (facts: sites §1), then the load.
    fn pick_one(&self, id: GroupId, group: &Group, occasion: Occasion, choice: &mut Placement) {
        if !group.preferred.is_empty() {
            return choice.prefer_first(Criterion::Preferred, &owner_list(group, occasion));
        }
        if occasion == Occasion::Failure && group.kind.serves_users() && !self.rules().placed_by_memory {
            return choice.prefer_first(Criterion::ById, &owner_list(group, occasion));
        }
        for (criterion, site) in self.db.domains.sites_for(id, group.owner) {
            choice.prefer(criterion, site);
        }
        let most =
            choice.free.iter().filter(|(node, _)| choice.left.contains(*node)).map(|(_, free)| *free).max();
        choice.prefer(Criterion::MostMemory, choice.with_free(most.unwrap_or_default()));
        let owns = |node| {
            if group.kind.has_vms() { self.node_load(node).roles } else { self.node_load(node).others }
        };
        let fewest = choice.left.iter().map(owns).min();
        choice.prefer(
            Criterion::Fewest,
            choice.left.iter().filter(|node| Some(owns(*node)) == fewest).collect(),
        );
        choice.prefer(Criterion::ById, choice.left.lowest().into_iter().collect());
    }
}

pub(crate) fn may_own(group: &Group, node: NodeId) -> bool {
    group.possible.is_empty() || group.possible.contains(node)
}

pub(crate) fn possible_among(group: &Group, nodes: NodeSet) -> NodeSet {
    if group.possible.is_empty() { nodes } else { nodes.and(group.possible) }
}

/// The preferred owners in order, then the rest by ID. Only "best possible node" starts at the top; everything else
/// starts after the present owner (KB299631).
fn owner_list(group: &Group, occasion: Occasion) -> Vec<NodeId> {
    let rest = (1..=NodeSet::MAX_ID).map(NodeId).filter(|node| !group.preferred.contains(node));
    let list: Vec<NodeId> = group.preferred.iter().copied().chain(rest).collect();
    let owner = list.iter().position(|node| *node == group.owner).filter(|_| occasion != Occasion::Best);
    let (before, after) = list.split_at(owner.unwrap_or(0));
    [after, before].concat()
}
