//! Summaries of the groups in the database, which a node updates with every change.

use lab_units::map::Set;
use lab_units::{GroupId, LunId, NodeId};

use crate::database::{Database, Group, GroupKind, GroupState};
use crate::rules::rules;
use crate::running::Derived;

/// The number of groups of each rank that are coming online.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Pending([u32; RANKS]);

pub(crate) const RANKS: usize = 4;

impl Pending {
    pub(crate) fn of(db: &Database) -> Self {
        let mut pending = Self::default();
        db.groups.index().coming.iter().for_each(|id| pending.add(db, *id));
        pending
    }

    pub(crate) fn add(&mut self, db: &Database, id: GroupId) {
        if let Some(group) = db.groups.get(&id).filter(|group| group.state == GroupState::OnlinePending) {
            self.0[start_rank(db, group) as usize] += 1;
        }
    }

    pub(crate) fn remove(&mut self, db: &Database, id: GroupId) {
        if let Some(group) = db.groups.get(&id).filter(|group| group.state == GroupState::OnlinePending) {
            self.0[start_rank(db, group) as usize] -= 1;
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0 == [0; RANKS]
    }

    /// True if no group of a higher rank is coming online.
    pub(crate) fn is_turn_of(&self, rank: u32) -> bool {
        self.0[rank as usize + 1..].iter().all(|count| *count == 0)
    }
}

/// An index of the few groups that this node looks at often.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Owned {
    /// The groups that this node owns, without the core group.
    mine: Set<GroupId>,
    /// All groups with a disk.
    disks: Derived<Set<GroupId>>,
    luns: Derived<Set<(GroupId, LunId)>>,
}

impl Owned {
    pub(crate) fn of(db: &Database, node: NodeId) -> Self {
        let index = db.groups.index();
        Self {
            mine: index.owned.get(&node).cloned().unwrap_or_default(),
            disks: Derived(index.disks.clone()),
            luns: Derived(index.luns.clone()),
        }
    }

    pub(crate) fn update(&mut self, db: &Database, node: NodeId, id: GroupId) {
        let group = db.groups.get(&id);
        if group.is_some_and(|group| group.owner == node && group.kind != GroupKind::Core) {
            self.mine.insert(id);
        } else {
            self.mine.remove(&id);
        }
        if self.disks.0.remove(&id) {
            self.luns.0.retain(|(holder, _)| *holder != id);
        }
        for lun in group.iter().flat_map(|group| group.kind.luns()) {
            self.disks.0.insert(id);
            self.luns.0.insert((id, lun));
        }
    }

    /// The groups that have this disk. There are two while it passes from one to the other.
    pub(crate) fn holders(&self, lun: LunId) -> impl Iterator<Item = GroupId> {
        self.luns.0.iter().filter(move |(_, its)| *its == lun).map(|(id, _)| *id)
    }

    pub(crate) fn to_set(&self) -> Set<GroupId> {
        self.mine.clone()
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &GroupId> {
        self.mine.iter()
    }

    /// The groups with a disk, on any owner.
    pub(crate) fn disks<'a>(&'a self, db: &'a Database) -> impl Iterator<Item = (GroupId, &'a Group)> {
        self.disks.0.iter().filter_map(|id| Some((*id, db.groups.get(id)?)))
    }
}

/// The start rank. Higher ranks start first: disks, then VMs by priority.
pub(crate) fn start_rank(db: &Database, group: &Group) -> u32 {
    match group.kind {
        GroupKind::Core | GroupKind::Disk(_) | GroupKind::Csv(..) => 3,
        GroupKind::Vm(..) | GroupKind::Service(_) | GroupKind::WithDisks { .. } => match group.priority {
            _ if !rules(db.version).priorities => 1,
            3_000.. => 2,
            2_000.. => 1,
            _ => 0,
        },
    }
}
