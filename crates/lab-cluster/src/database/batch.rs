//! The changes that a leader made in one step, as sent to the members.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use lab_units::{NodeId, NodeSet};

use crate::database::index::Pending;
use crate::database::{Change, Database, Group, GroupKind};

/// Changes in order.
///
/// A batch also carries the leader's database from before and after the changes. A member that shares the first can
/// share the second, so 64 members do not compute and store 64 equal copies. This is only an optimisation: comparisons,
/// digests and debug output ignore both databases.
#[derive(Clone)]
pub struct Batch {
    changes: Vec<Change>,
    before: Arc<Database>,
    after: Arc<Database>,
    pending: Pending,
    /// The old and new owners of the changed groups, if the changes only start, stop or move plain VMs.
    owners: Option<NodeSet>,
}

impl Batch {
    pub(crate) fn new(
        changes: Vec<Change>,
        before: Arc<Database>,
        after: &Arc<Database>,
        pending: Pending,
    ) -> Self {
        let with_owners = |all: NodeSet, change| Some(all.or(affected_owners(change, &before, after)?));
        let owners = changes.iter().try_fold(NodeSet::EMPTY, with_owners);
        let batch = Self { changes, before, after: Arc::clone(after), pending, owners };
        debug_assert!(batch.is_consistent());
        batch
    }

    /// The result of the changes, if `database` is the same copy that the leader applied them to.
    pub(crate) fn known_result(&self, database: &Arc<Database>) -> Option<(&Arc<Database>, Pending)> {
        Arc::ptr_eq(database, &self.before).then_some((&self.after, self.pending))
    }

    /// False if the changes are only about the VMs of other nodes.
    pub(crate) fn concerns(&self, node: NodeId) -> bool {
        self.owners.is_none_or(|owners| owners.contains(node))
    }

    fn is_consistent(&self) -> bool {
        let mut made = Database::clone(&self.before);
        self.changes.iter().for_each(|change| made.apply(change));
        // Counting thousands of groups for every batch would be too slow.
        made == *self.after && (made.groups.len() > 100 || Pending::of(&made) == self.pending)
    }
}

/// The owners of the plain VM that a change adds, starts, stops or moves; `None` for any other change.
fn affected_owners(change: &Change, before: &Database, after: &Database) -> Option<NodeSet> {
    let (id, put) = match change {
        Change::PutGroup(id, group) => (id, Some(&**group)),
        Change::Owner { group: id, .. } | Change::State(id, _) | Change::Wanted(id, _) => (id, None),
        // Only a leader reads them.
        Change::Tasks(_) => return Some(NodeSet::EMPTY),
        _ => return None,
    };
    let owner = |group: &Group| matches!(group.kind, GroupKind::Vm(..)).then_some(group.owner);
    [before.groups.get(id), put, after.groups.get(id)].into_iter().flatten().map(owner).collect()
}

impl std::ops::Deref for Batch {
    type Target = [Change];

    fn deref(&self) -> &[Change] {
        &self.changes
    }
}

impl PartialEq for Batch {
    fn eq(&self, other: &Self) -> bool {
        self.changes == other.changes
    }
}

impl Eq for Batch {}

impl Hash for Batch {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.changes.hash(state);
    }
}

impl fmt::Debug for Batch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.changes.fmt(f)
    }
}
