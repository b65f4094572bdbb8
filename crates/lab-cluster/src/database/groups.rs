//! The groups of a database, in order of their ids.
//!
//! Every member holds all groups, possibly thousands, and every checkpoint holds a copy. Groups are therefore stored in
//! copy-on-write chunks. The index that a member needs when it adopts a database is built once and shared.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::{Arc, OnceLock};

use lab_units::map::{Map, Set};
use lab_units::{GroupId, LunId, NodeId};

use crate::database::{Group, GroupKind, GroupState};

/// Groups per chunk, about 3 kB. Smaller chunks would enlarge the chunk table, which is also copied on each change.
const PER_CHUNK: u32 = 32;

type Chunk = Map<GroupId, Group>;

/// Groups by id; a copy costs one pointer per chunk.
#[derive(Clone, Default)]
pub struct Groups {
    chunks: Map<u32, Arc<Chunk>>,
    /// Cleared by every change.
    index: OnceLock<Arc<Index>>,
}

/// Subsets of the groups, for quick look-up.
#[derive(Default)]
pub(crate) struct Index {
    /// The groups of each node, without the core group.
    pub(crate) owned: Map<NodeId, Set<GroupId>>,
    pub(crate) disks: Set<GroupId>,
    pub(crate) luns: Set<(GroupId, LunId)>,
    /// The groups that are coming online.
    pub(crate) coming: Set<GroupId>,
}

/// Ids rarely have gaps, so a key is usually at the position that it would have without any.
fn get_at<'a, K: Ord, V>(map: &'a Map<K, V>, position: u32, key: &K) -> Option<&'a V> {
    match map.get_indexed(position as usize) {
        Some((found, value)) if found == key => Some(value),
        Some(_) | None => map.get(key),
    }
}

impl Groups {
    pub fn get(&self, id: &GroupId) -> Option<&Group> {
        let number = id.0 / PER_CHUNK;
        get_at(get_at(&self.chunks, number, &number)?, id.0 % PER_CHUNK, id)
    }

    pub fn get_mut(&mut self, id: &GroupId) -> Option<&mut Group> {
        Arc::make_mut(self.chunks_mut().get_mut(&(id.0 / PER_CHUNK))?).get_mut(id)
    }

    pub fn insert(&mut self, id: GroupId, group: Group) {
        let chunk = self.chunks_mut().entry(id.0 / PER_CHUNK).or_default();
        Arc::make_mut(chunk).insert(id, group);
    }

    pub fn remove(&mut self, id: &GroupId) {
        let number = id.0 / PER_CHUNK;
        let chunks = self.chunks_mut();
        let Some(chunk) = chunks.get_mut(&number).map(Arc::make_mut) else { return };
        chunk.remove(id);
        if chunk.is_empty() {
            chunks.remove(&number);
        }
    }

    pub fn contains_key(&self, id: &GroupId) -> bool {
        self.get(id).is_some()
    }

    pub fn iter(&self) -> impl Iterator<Item = (&GroupId, &Group)> {
        self.chunks.values().flat_map(|chunk| chunk.iter())
    }

    pub fn iter_mut(&mut self) -> impl Iterator<Item = (&GroupId, &mut Group)> {
        self.chunks_mut().iter_mut().flat_map(|(_, chunk)| Arc::make_mut(chunk).iter_mut())
    }

    pub fn keys(&self) -> impl Iterator<Item = &GroupId> {
        self.iter().map(|(id, _)| id)
    }

    pub fn values(&self) -> impl Iterator<Item = &Group> {
        self.iter().map(|(_, group)| group)
    }

    pub fn len(&self) -> usize {
        self.chunks.values().map(|chunk| chunk.len()).sum()
    }

    pub fn is_empty(&self) -> bool {
        self.chunks.is_empty()
    }

    fn chunks_mut(&mut self) -> &mut Map<u32, Arc<Chunk>> {
        self.index.take();
        &mut self.chunks
    }

    pub(crate) fn index(&self) -> &Index {
        self.index.get_or_init(|| {
            let mut index = Index::default();
            self.iter().for_each(|(id, group)| index.add(*id, group));
            Arc::new(index)
        })
    }
}

impl Index {
    fn add(&mut self, id: GroupId, group: &Group) {
        if group.kind != GroupKind::Core {
            self.owned.entry(group.owner).or_default().insert(id);
        }
        for lun in group.kind.luns() {
            self.disks.insert(id);
            self.luns.insert((id, lun));
        }
        if group.state == GroupState::OnlinePending {
            self.coming.insert(id);
        }
    }
}

impl PartialEq for Groups {
    fn eq(&self, other: &Self) -> bool {
        self.chunks == other.chunks
    }
}

impl Eq for Groups {}

impl std::ops::Index<&GroupId> for Groups {
    type Output = Group;

    fn index(&self, id: &GroupId) -> &Group {
        self.get(id).unwrap_or_else(|| panic!("{id:?} was looked up after it was gone"))
    }
}

/// Hashes like a single map, so that the chunks do not show.
impl Hash for Groups {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_usize(self.len());
        self.iter().for_each(|entry| entry.hash(state));
    }
}

impl fmt::Debug for Groups {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use lab_kernel::Digest;
    use lab_units::{Bytes, NodeId, VmId};

    use super::*;
    use crate::database::GroupKind;

    fn vm(number: u32) -> Group {
        Group::new(GroupKind::Vm(VmId(number), Bytes::gib(1)), NodeId(1))
    }

    fn some(ids: &[u32]) -> (Groups, Map<GroupId, Group>) {
        let mut groups = Groups::default();
        ids.iter().for_each(|id| groups.insert(GroupId(*id), vm(*id)));
        (groups, ids.iter().map(|id| (GroupId(*id), vm(*id))).collect())
    }

    #[test]
    fn chunking_does_not_affect_order_digest_or_debug_output() {
        let (groups, map) = some(&[700, 0, 1, 63, 64, 65, 128, 5_000, u32::MAX]);
        assert!(groups.iter().eq(map.iter()));
        assert_eq!((groups.len(), format!("{groups:?}")), (map.len(), format!("{map:?}")));
        let (mut ours, mut plain) = (Digest::default(), Digest::default());
        ours.plain(&groups);
        plain.plain(&map);
        assert_eq!(ours.finish(), plain.finish());
        assert!((0..6_000).map(GroupId).all(|id| groups.get(&id) == map.get(&id)));
    }

    #[test]
    fn clone_is_unaffected_by_changes_to_the_original() {
        let (mut groups, map) = some(&[1, 2, 64, 300]);
        let before = groups.clone();
        groups.get_mut(&GroupId(2)).expect("it is there").owner = NodeId(7);
        groups.remove(&GroupId(300));
        groups.insert(GroupId(3), vm(3));
        assert!(before.iter().eq(map.iter()));
        assert!(groups.keys().eq([1, 2, 3, 64].map(GroupId).iter()));
        assert_ne!(groups, before);
        // Undoing the changes restores equality, regardless of the chunks.
        groups.remove(&GroupId(3));
        groups.insert(GroupId(300), vm(300));
        groups.get_mut(&GroupId(2)).expect("it is there").owner = NodeId(1);
        assert_eq!(groups, before);
    }
}
