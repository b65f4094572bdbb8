//! Groups that Windows creates by itself, and in which the lab runs nothing (facts: roles §1). Each has only an owner
//! and a state, so it moves in no time.

use lab_units::{NodeId, NodeSet};

use crate::database::{Change, Database, GroupKind, Wanted};
use crate::io::Output;
use crate::rules::rules;
use crate::running::Running;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum BuiltIn {
    /// Each of its disks has a group of its own in the lab, and it follows the one that moved last.
    AvailableStorage,
    UserManager,
}

impl BuiltIn {
    pub const ALL: [Self; 2] = [Self::AvailableStorage, Self::UserManager];

    /// The group's name in Windows.
    pub const fn name(self) -> &'static str {
        match self {
            Self::AvailableStorage => "Available Storage",
            Self::UserManager => "User Manager Group",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum BuiltInAction {
    Start,
    Stop,
    Move(NodeId),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct BuiltInGroup {
    pub owner: NodeId,
    pub wanted: Wanted,
}

impl Database {
    /// `None` if a cluster of this version has no such group.
    pub fn built_in(&self, group: BuiltIn) -> Option<BuiltInGroup> {
        (group != BuiltIn::UserManager || rules(self.version).user_manager)
            .then_some(self.built_ins[group as usize])
    }

    pub(crate) fn act_on_built_in(&mut self, group: BuiltIn, action: BuiltInAction) {
        let group = &mut self.built_ins[group as usize];
        match action {
            BuiltInAction::Start => group.wanted = Wanted::Online,
            BuiltInAction::Stop => group.wanted = Wanted::Offline,
            BuiltInAction::Move(to) => group.owner = to,
        }
    }

    /// Keeps Available Storage with a disk that has come to it, or has moved.
    pub(crate) fn follow_available_disk(&mut self, change: &Change) {
        let (Change::PutGroup(id, _) | Change::Kind(id, _) | Change::Owner { group: id, .. }) = change else {
            return;
        };
        if let Some(disk) = self.groups.get(id).filter(|group| matches!(group.kind, GroupKind::Disk(_))) {
            self.act_on_built_in(BuiltIn::AvailableStorage, BuiltInAction::Move(disk.owner));
        }
    }

    /// Gives the built-in groups of nodes outside a new view to its leader.
    pub(crate) fn fail_over_built_ins(&mut self, members: NodeSet, leader: NodeId) {
        for group in self.built_ins.iter_mut().filter(|group| !members.contains(group.owner)) {
            group.owner = leader;
        }
    }
}

impl Running {
    /// Leader: moves the built-in groups off a node that is drained.
    pub(crate) fn drain_built_ins(&mut self, node: NodeId, out: &mut Vec<Output>) {
        let target = self.db.nodes.get(&node).and_then(|entry| entry.plan.to);
        let Some(to) = self.candidates().iter().find(|it| target.is_none_or(|target| target == *it)) else {
            return;
        };
        for group in BuiltIn::ALL {
            if self.db.built_in(group).is_some_and(|it| it.owner == node) {
                self.change(Change::BuiltIn(group, BuiltInAction::Move(to)), out);
            }
        }
    }
}
