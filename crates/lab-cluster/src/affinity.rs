//! Which groups keep apart, and which stay together (facts: roles §6).
//!
//! Groups that share a class name avoid each other. That is a preference unless ClusterEnforcedAntiAffinity is set.
//! An affinity rule (2022 and later) is always enforced.

use lab_units::map::Set;
use lab_units::{GroupId, Name, NodeId, NodeSet};

use crate::database::{Change, Database, GroupState};
use crate::port::{MoveKind, Note, Out};
use crate::property::Property;
use crate::running::{Running, note};

/// The class names and affinity rules of a cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Affinity {
    /// AntiAffinityClassNames: each group with each of its names.
    classes: Vec<(GroupId, Name)>,
    /// The rules, oldest first.
    pub rules: Vec<AffinityRule>,
}

/// One affinity rule.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AffinityRule {
    /// Its name.
    pub name: Name,
    /// What it asks of its groups.
    pub kind: RuleType,
    /// Its groups.
    pub groups: Set<GroupId>,
    /// It is in force. That a new rule is, is assumed.
    pub enabled: bool,
}

/// What a rule asks of its groups.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RuleType {
    /// They stay on one node.
    SameNode,
    /// They stay on different nodes.
    DifferentNode,
}

/// What an administrator does to a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RuleChange {
    /// Creates it.
    Create(RuleType),
    /// Deletes it.
    Delete,
    /// Switches it on or off.
    Enable(bool),
    /// Adds a group.
    Add(GroupId),
    /// Removes a group.
    Remove(GroupId),
}

impl Affinity {
    /// The class names of a group.
    pub fn classes(&self, group: GroupId) -> impl Iterator<Item = &Name> {
        self.classes.iter().filter(move |(id, _)| *id == group).map(|(_, name)| name)
    }

    /// The rule with this name.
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
    pub fn classmates(&self, group: GroupId) -> Vec<GroupId> {
        let mut found = Vec::new();
        for own in self.classes(group) {
            let same = self.classes.iter().filter(|(id, name)| *id != group && own.is(name.as_str()));
            found.extend(same.map(|(id, _)| *id));
        }
        found
    }

    /// The other groups that rules of this type tie to this one.
    pub fn tied(&self, group: GroupId, kind: RuleType) -> Vec<GroupId> {
        let rules = self
            .rules
            .iter()
            .filter(|rule| rule.enabled && rule.kind == kind && rule.groups.contains(&group));
        rules.flat_map(|rule| rule.groups.iter().copied()).filter(|id| *id != group).collect()
    }
}

impl Database {
    /// The groups that this one must never run beside.
    fn excluded_by(&self, group: GroupId) -> Vec<GroupId> {
        let mut others = self.affinity.tied(group, RuleType::DifferentNode);
        if self.properties.get(Property::ClusterEnforcedAntiAffinity) == 1 {
            others.extend(self.affinity.classmates(group));
        }
        others
    }

    /// A group on `node` that this one must never run beside.
    pub fn conflict(&self, group: GroupId, node: NodeId) -> Option<GroupId> {
        self.excluded_by(group).into_iter().find(|other| self.runs_on(*other) == Some(node))
    }

    fn runs_on(&self, group: GroupId) -> Option<NodeId> {
        let group = self.groups.get(&group)?;
        (!matches!(group.state, GroupState::Offline | GroupState::Failed)).then_some(group.owner)
    }
}

impl Running {
    /// Leader: where these groups run, or will run after the moves under way.
    fn places(&self, groups: &[GroupId]) -> NodeSet {
        let planned = |id| self.leader.as_ref()?.moves.get(id).map(|planned| planned.to);
        groups.iter().filter_map(|id| planned(id).or_else(|| self.db.runs_on(*id))).collect()
    }

    /// Leader: the nodes on which a group must not run.
    pub(crate) fn forbidden(&self, id: GroupId) -> NodeSet {
        self.places(&self.db.excluded_by(id))
    }

    /// Leader: lets `choose` pick an owner: beside the group's companions, else away from its classmates, else anywhere
    /// that is allowed.
    pub(crate) fn by_affinity(
        &self,
        id: GroupId,
        candidates: NodeSet,
        choose: &mut dyn FnMut(NodeSet) -> Option<NodeId>,
    ) -> Option<NodeId> {
        let allowed = candidates.minus(self.forbidden(id));
        let together = allowed.and(self.places(&self.db.affinity.tied(id, RuleType::SameNode)));
        let apart = allowed.minus(self.places(&self.db.affinity.classmates(id)));
        [together, apart, allowed].into_iter().filter(|nodes| !nodes.is_empty()).find_map(choose)
    }

    /// Leader: every node that could take the group runs one that excludes it (1639).
    pub(crate) fn keep_offline(&mut self, id: GroupId, out: &mut Vec<Out>) {
        note(Note::AntiAffinityConflict(id), out);
        if self.state_of(id) != Some(GroupState::Offline) {
            self.change(Change::State(id, GroupState::Offline), out);
        }
    }

    /// Leader: moves a group, and every group that a SameNode rule ties to it.
    pub(crate) fn move_together(
        &mut self,
        id: GroupId,
        to: Option<NodeId>,
        kind: MoveKind,
        out: &mut Vec<Out>,
    ) {
        self.move_group(id, to, kind, out);
        let Some(to) = self.places(&[id]).lowest() else { return };
        for other in self.db.affinity.tied(id, RuleType::SameNode) {
            if !self.places(&[other]).contains(to) && self.owner_of(other) != Some(to) {
                self.move_group(other, Some(to), kind, out);
            }
        }
    }
}
