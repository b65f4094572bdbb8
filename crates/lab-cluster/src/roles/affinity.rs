//! Affinity and anti-affinity of groups (facts: roles §6).
//!
//! Groups that share a class name avoid each other. That is a preference unless ClusterEnforcedAntiAffinity is set.
//! An affinity rule (2022 and later) is always enforced.

use lab_units::map::Set;
use lab_units::{GroupId, Name, NodeId, NodeSet};

use crate::database::Database;
use crate::io::{MoveKind, Output};
use crate::leave::EvacuationCause;
use crate::property::Property;
use crate::roles::motive::Motive;
use crate::roles::placement::{Occasion, possible_among};
use crate::running::Running;
use crate::tasks::Task;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Affinity {
    /// AntiAffinityClassNames: each group with each of its names.
    classes: Vec<(GroupId, Name)>,
    /// The rules, oldest first.
    pub rules: Vec<AffinityRule>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AffinityRule {
    pub name: Name,
    pub kind: RuleType,
    pub groups: Set<GroupId>,
    /// A new rule is enabled (assumed).
    pub enabled: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RuleType {
    SameNode,
    DifferentNode,
    /// The groups stay in one site, rack or chassis.
    SameFaultDomain,
    DifferentFaultDomain,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RuleChange {
    Create(RuleType),
    Delete,
    Enable(bool),
    Add(GroupId),
    Remove(GroupId),
}

impl Affinity {
    pub fn classes(&self, group: GroupId) -> impl Iterator<Item = &Name> {
        self.classes.iter().filter(move |(id, _)| *id == group).map(|(_, name)| name)
    }

    pub fn rule(&self, name: &Name) -> Option<&AffinityRule> {
        self.rules.iter().find(|rule| rule.name.is(name.as_str()))
    }

    pub(crate) fn set_classes(&mut self, group: GroupId, names: &[Name]) {
        self.classes.retain(|(id, _)| *id != group);
        self.classes.extend(names.iter().map(|name| (group, name.clone())));
    }

    pub(crate) fn change_rule(&mut self, name: &Name, change: RuleChange) {
        match (change, self.rules.iter().position(|rule| rule.name.is(name.as_str()))) {
            (RuleChange::Create(kind), None) => {
                self.rules.push(AffinityRule { name: name.clone(), kind, groups: Set::new(), enabled: true })
            }
            (RuleChange::Delete, Some(at)) => _ = self.rules.remove(at),
            (RuleChange::Enable(on), Some(at)) => self.rules[at].enabled = on,
            (RuleChange::Add(group), Some(at)) => _ = self.rules[at].groups.insert(group),
            (RuleChange::Remove(group), Some(at)) => _ = self.rules[at].groups.remove(&group),
            (RuleChange::Create(_), Some(_)) | (_, None) => (),
        }
    }

    /// The other groups that share a class name with this one.
    pub(crate) fn classmates(&self, group: GroupId) -> Vec<GroupId> {
        let mut found = Vec::new();
        for own in self.classes(group) {
            let same = self.classes.iter().filter(|(id, name)| *id != group && own.is(name.as_str()));
            found.extend(same.map(|(id, _)| *id));
        }
        found
    }

    /// The other groups of the enabled rules of this type that contain this group.
    pub fn tied(&self, group: GroupId, kind: RuleType) -> Vec<GroupId> {
        let rules = self
            .rules
            .iter()
            .filter(|rule| rule.enabled && rule.kind == kind && rule.groups.contains(&group));
        rules.flat_map(|rule| rule.groups.iter().copied()).filter(|id| *id != group).collect()
    }

    /// The groups that must share a node with this one, directly or transitively.
    #[must_use]
    pub fn companions(&self, group: GroupId) -> Vec<GroupId> {
        let (mut found, mut open) = (Vec::new(), self.tied(group, RuleType::SameNode));
        while let Some(next) = open.pop() {
            if next != group && !found.contains(&next) {
                found.push(next);
                open.extend(self.tied(next, RuleType::SameNode));
            }
        }
        found
    }
}

impl Database {
    /// The groups that this one must avoid, each with a flag: true if it must avoid their whole fault domain.
    fn excluded_by(&self, group: GroupId) -> Vec<(GroupId, bool)> {
        let mut near = self.affinity.tied(group, RuleType::DifferentNode);
        if self.properties.get(Property::ClusterEnforcedAntiAffinity) == 1 {
            near.extend(self.affinity.classmates(group));
        }
        let far = self.affinity.tied(group, RuleType::DifferentFaultDomain);
        near.into_iter().map(|id| (id, false)).chain(far.into_iter().map(|id| (id, true))).collect()
    }

    fn exclusion_zone(&self, nodes: NodeSet, is_wide: bool) -> NodeSet {
        if is_wide { self.domains.widen(nodes) } else { nodes }
    }

    /// A group on `node` that this one must never run beside.
    pub fn conflict(&self, group: GroupId, node: NodeId) -> Option<GroupId> {
        let is_near = |(other, is_wide): &(GroupId, bool)| {
            self.exclusion_zone(self.nodes_taken_by(*other), *is_wide).contains(node)
        };
        self.excluded_by(group).into_iter().find(is_near).map(|(other, _)| other)
    }

    /// A move may fail, so it takes both its nodes.
    fn nodes_taken_by(&self, id: GroupId) -> NodeSet {
        let to = self.tasks.iter().find_map(|task| match *task {
            Task::Move { group, to, .. } if group == id => Some(to),
            _ => None,
        });
        self.running_node(id).into_iter().chain(to).collect()
    }

    fn running_node(&self, group: GroupId) -> Option<NodeId> {
        let group = self.groups.get(&group)?;
        (!group.is_down()).then_some(group.owner)
    }
}

impl Running {
    /// Leader: where these groups run, or will run after the moves under way.
    fn planned_nodes(&self, groups: &[GroupId]) -> NodeSet {
        let planned = |id| self.leader.as_ref()?.moves.destination(id);
        groups.iter().filter_map(|id| planned(*id).or_else(|| self.db.running_node(*id))).collect()
    }

    /// Leader: the nodes on which a group must not run.
    pub(crate) fn forbidden_nodes(&self, id: GroupId) -> NodeSet {
        self.db.excluded_by(id).into_iter().fold(NodeSet::EMPTY, |nodes, (other, is_wide)| {
            nodes.or(self.db.exclusion_zone(
                self.planned_nodes(&[other]).or(self.db.running_node(other).into_iter().collect()),
                is_wide,
            ))
        })
    }

    /// Leader: true while a group that this one must avoid is moving, and so takes two nodes.
    pub(crate) fn awaits_anti_affinity_move(&self, id: GroupId) -> bool {
        self.db.excluded_by(id).iter().any(|(other, _)| self.plans_move(*other))
    }

    /// Leader: the nodes that run a group of the same anti-affinity class.
    pub(crate) fn nodes_with_same_class(&self, id: GroupId) -> NodeSet {
        self.planned_nodes(&self.db.affinity.classmates(id))
    }

    /// Leader: the nodes among `nodes` that run the group's companions. If there are none, the nodes to which all
    /// companions can follow.
    pub(crate) fn nodes_with_companions(&self, id: GroupId, nodes: NodeSet) -> NodeSet {
        let companions = self.db.affinity.companions(id);
        let in_domain =
            self.db.domains.widen(self.planned_nodes(&self.db.affinity.tied(id, RuleType::SameFaultDomain)));
        let open = companions.iter().filter_map(|other| Some((*other, self.db.groups.get(other)?)));
        let open = open.fold(nodes, |open, (other, group)| {
            possible_among(group, open).minus(self.forbidden_nodes(other))
        });
        [self.planned_nodes(&companions), in_domain]
            .into_iter()
            .map(|there| there.and(nodes))
            .find(|there| !there.is_empty())
            .unwrap_or(open)
    }

    /// Leader: makes the groups that a rule ties to this one follow it.
    pub(crate) fn move_companions(&mut self, id: GroupId, kind: MoveKind, out: &mut Vec<Output>) {
        let Some(to) = self.planned_nodes(&[id]).lowest().or(self.owner_of(id)) else { return };
        let near = self.db.affinity.companions(id).into_iter().map(|other| (other, false));
        let far = self.db.affinity.tied(id, RuleType::SameFaultDomain).into_iter().map(|other| (other, true));
        for (other, is_wide) in near.chain(far) {
            let there = self.db.exclusion_zone(NodeSet::of(to), is_wide);
            let is_away =
                self.owner_of(other).is_some_and(|owner| !there.contains(owner)) && !self.plans_move(other);
            if is_away && let Some(to) = self.choose_among(other, Occasion::Leave, there) {
                // A disk has no kind of move to pass on.
                let has_vms = self.db.groups.get(&id).is_some_and(|it| it.kind.has_vms());
                let kind =
                    if has_vms { kind } else { self.evacuation_move_kind(other, EvacuationCause::Drain) };
                self.move_group(other, Some(to), kind, Motive::Companion(id), out);
            }
        }
    }
}
