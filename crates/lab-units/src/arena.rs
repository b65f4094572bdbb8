//! A dense map from ids to values. Ids count up from 0.

use std::marker::PhantomData;
use std::sync::Arc;

/// Values by id, iterated in id order. They are stored in copy-on-write chunks of `PER`, which keeps the many
/// checkpoints of a run small.
#[derive(Clone, Debug)]
pub struct Arena<I, T, const PER: usize = 16> {
    chunks: Vec<Arc<[Option<T>; PER]>>,
    next_id: u32,
    /// The number of values present.
    count: usize,
    id: PhantomData<fn(I) -> I>,
}

impl<I, T, const PER: usize> Default for Arena<I, T, PER> {
    fn default() -> Self {
        Self { chunks: Vec::new(), next_id: 0, count: 0, id: PhantomData }
    }
}

impl<I: Copy + From<u32> + Into<u32>, T, const PER: usize> Arena<I, T, PER> {
    pub fn next_id(&self) -> I {
        I::from(self.next_id)
    }

    pub fn get(&self, id: I) -> Option<&T> {
        let index = id.into() as usize;
        self.chunks.get(index / PER)?[index % PER].as_ref()
    }

    pub fn contains(&self, id: I) -> bool {
        self.get(id).is_some()
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (I, &T)> {
        (0..self.next_id).filter_map(|id| Some((I::from(id), self.get(I::from(id))?)))
    }

    pub fn ids(&self) -> impl DoubleEndedIterator<Item = I> {
        self.iter().map(|(id, _)| id)
    }

    pub fn values(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.iter().map(|(_, value)| value)
    }

    pub fn len(&self) -> usize {
        self.count
    }

    pub fn is_empty(&self) -> bool {
        self.count == 0
    }
}

impl<I: Copy + From<u32> + Into<u32>, T: Clone, const PER: usize> Arena<I, T, PER> {
    /// Adds a value under the next id.
    pub fn insert(&mut self, value: T) -> I {
        let id = self.skip();
        let index = id.into() as usize;
        self.count += 1;
        Arc::make_mut(&mut self.chunks[index / PER])[index % PER] = Some(value);
        id
    }

    /// Uses up the next id without storing a value.
    pub fn skip(&mut self) -> I {
        let id = self.next_id();
        if (self.next_id as usize).is_multiple_of(PER) {
            self.chunks.push(Arc::new([const { None }; PER]));
        }
        self.next_id = self.next_id.checked_add(1).expect("fewer than 2^32 ids are ever used");
        id
    }

    /// The id is not used again.
    pub fn remove(&mut self, id: I) -> Option<T> {
        let index = id.into() as usize;
        let value = Arc::make_mut(self.chunks.get_mut(index / PER)?)[index % PER].take()?;
        self.count -= 1;
        Some(value)
    }

    pub fn get_mut(&mut self, id: I) -> Option<&mut T> {
        let index = id.into() as usize;
        Arc::make_mut(self.chunks.get_mut(index / PER)?)[index % PER].as_mut()
    }

    pub fn iter_mut(&mut self) -> impl Iterator<Item = (I, &mut T)> {
        let slots = self.chunks.iter_mut().flat_map(|chunk| Arc::make_mut(chunk).iter_mut());
        slots.enumerate().filter_map(|(index, slot)| Some((I::from(index as u32), slot.as_mut()?)))
    }

    /// Adds a value under the id 0 if that is vacant, else under the next one.
    pub fn insert_first(&mut self, value: T) -> I {
        if self.next_id == 0 || self.contains(I::from(0)) {
            return self.insert(value);
        }
        self.count += 1;
        Arc::make_mut(&mut self.chunks[0])[0] = Some(value);
        I::from(0)
    }
}

impl<I, T, const PER: usize> std::ops::Index<I> for Arena<I, T, PER>
where
    I: Copy + From<u32> + Into<u32> + std::fmt::Display,
{
    type Output = T;
    fn index(&self, id: I) -> &T {
        self.get(id).unwrap_or_else(|| panic!("{id} was looked up after it was gone"))
    }
}

impl<I, T: Clone, const PER: usize> std::ops::IndexMut<I> for Arena<I, T, PER>
where
    I: Copy + From<u32> + Into<u32> + std::fmt::Display,
{
    fn index_mut(&mut self, id: I) -> &mut T {
        self.get_mut(id).unwrap_or_else(|| panic!("{id} was looked up after it was gone"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::id::HostId;

    #[test]
    fn ids_are_never_reused() {
        let mut arena = Arena::<HostId, &str>::default();
        let first = arena.insert("HV1");
        assert_eq!(arena.remove(first), Some("HV1"));
        let second = arena.insert("HV2");
        assert_ne!(first, second);
        assert_eq!((arena.get(first), arena[second], arena.len()), (None, "HV2", 1));
    }

    #[test]
    fn skipped_id_has_no_value_and_numbering_continues() {
        let mut arena = Arena::<HostId, &str, 2>::default();
        assert_eq!((arena.skip(), arena.skip(), arena.insert("HV3")), (HostId(0), HostId(1), HostId(2)));
        assert_eq!((arena.len(), arena.get(HostId(1)), arena[HostId(2)]), (1, None, "HV3"));
    }

    #[test]
    fn clone_is_unaffected_by_changes_to_the_original() {
        let mut arena = Arena::<HostId, u32, 4>::default();
        let ids: Vec<HostId> = (0..10).map(|number| arena.insert(number)).collect();
        let before = arena.clone();
        arena[ids[5]] = 50;
        arena.remove(ids[0]);
        arena.remove(ids[0]);
        arena.insert(10);
        arena.iter_mut().for_each(|(_, number)| *number += 1);
        assert!(before.values().copied().eq(0..10));
        assert!(arena.values().copied().eq([2, 3, 4, 5, 51, 7, 8, 9, 10, 11]));
        assert!(arena.ids().eq((1..11).map(HostId)));
        assert_eq!((arena.len(), before.len(), arena.next_id()), (10, 10, HostId(11)));
        assert!(arena.iter().rev().map(|(id, _)| id).eq((1..11).rev().map(HostId)));
    }
}
