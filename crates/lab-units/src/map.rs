//! Ordered maps and sets as flat, sorted vectors.
//!
//! A lab has about forty map types, most with tens of entries and a few with thousands. Each `BTreeMap` type
//! adds 4 kB of Wasm; each of these adds a few hundred bytes.

use std::borrow::Borrow;
use std::fmt;
use std::ops::{Deref, DerefMut};

use litemap::LiteMap;

use crate::id::{GroupId, NodeId};

/// A map sorted by key: a [`LiteMap`] whose `Debug` output looks like a map.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Map<K, V>(LiteMap<K, V>);

impl<K, V> Map<K, V> {
    pub fn new() -> Self {
        Self::default()
    }
}

impl<K, V> Default for Map<K, V> {
    fn default() -> Self {
        Self(LiteMap::default())
    }
}

impl<K, V> Deref for Map<K, V> {
    type Target = LiteMap<K, V>;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl<K, V> DerefMut for Map<K, V> {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.0
    }
}

impl<K: Ord, V> Extend<(K, V)> for Map<K, V> {
    /// Inserts one by one: entries usually arrive in order, and a sort would add 3 kB of Wasm per map type.
    fn extend<I: IntoIterator<Item = (K, V)>>(&mut self, entries: I) {
        for (key, value) in entries {
            self.0.insert(key, value);
        }
    }
}

impl<K: Ord, V> FromIterator<(K, V)> for Map<K, V> {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(entries: I) -> Self {
        let mut map = Self::new();
        map.extend(entries);
        map
    }
}

impl<K: Ord, V, const N: usize> From<[(K, V); N]> for Map<K, V> {
    fn from(entries: [(K, V); N]) -> Self {
        entries.into_iter().collect()
    }
}

impl<K, V> IntoIterator for Map<K, V> {
    type Item = (K, V);
    type IntoIter = std::vec::IntoIter<(K, V)>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_tuple_vec().into_iter()
    }
}

impl<'a, K, V> IntoIterator for &'a Map<K, V> {
    type Item = (&'a K, &'a V);
    type IntoIter = <&'a LiteMap<K, V> as IntoIterator>::IntoIter;

    fn into_iter(self) -> Self::IntoIter {
        (&self.0).into_iter()
    }
}

impl<'a, K, V> IntoIterator for &'a mut Map<K, V> {
    type Item = (&'a K, &'a mut V);
    type IntoIter = <&'a mut LiteMap<K, V> as IntoIterator>::IntoIter;

    fn into_iter(self) -> Self::IntoIter {
        (&mut self.0).into_iter()
    }
}

impl<K: fmt::Debug, V: fmt::Debug> fmt::Debug for Map<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.0.iter()).finish()
    }
}

/// Ids that are consecutive and rarely removed.
pub trait Consecutive: Copy + Ord + Into<u32> {}

impl Consecutive for GroupId {}
impl Consecutive for NodeId {}

/// Such an id usually gives the index directly, which saves a binary search for every message.
impl<K: Consecutive, V> Map<K, V> {
    pub fn get(&self, id: &K) -> Option<&V> {
        let index = (*id).into().wrapping_sub((*self.0.first()?.0).into());
        match self.0.get_indexed(index as usize) {
            Some((found, value)) if found == id => Some(value),
            // Most updates are about a role that is newer than any this node has.
            None if self.0.last()?.0 < id => None,
            Some(_) | None => self.0.get(id),
        }
    }
}

/// A sorted set.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Set<T>(LiteMap<T, ()>);

impl<T> Default for Set<T> {
    fn default() -> Self {
        Self(LiteMap::default())
    }
}

impl<T> Set<T> {
    pub fn new() -> Self {
        Self::default()
    }

    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator {
        self.0.keys()
    }

    pub fn first(&self) -> Option<&T> {
        self.0.first().map(|(item, ())| item)
    }

    pub fn last(&self) -> Option<&T> {
        self.0.last().map(|(item, ())| item)
    }

    pub fn clear(&mut self) {
        self.0.clear();
    }
}

impl<T: Ord> Set<T> {
    /// Adds an item; false if it was there.
    pub fn insert(&mut self, item: T) -> bool {
        self.0.insert(item, ()).is_none()
    }

    /// Removes an item; false if it was not there.
    pub fn remove<Q: Ord + ?Sized>(&mut self, item: &Q) -> bool
    where
        T: Borrow<Q>,
    {
        self.0.remove(item).is_some()
    }

    pub fn contains<Q: Ord + ?Sized>(&self, item: &Q) -> bool
    where
        T: Borrow<Q>,
    {
        self.0.contains_key(item)
    }

    pub fn retain(&mut self, mut keep: impl FnMut(&T) -> bool) {
        self.0.retain(|item, ()| keep(item));
    }

    /// Moves all items of `other` here.
    pub fn append(&mut self, other: &mut Self) {
        self.extend(std::mem::take(other));
    }
}

impl<T: Ord> FromIterator<T> for Set<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut set = Self::new();
        set.extend(items);
        set
    }
}

impl<T: Ord, const N: usize> From<[T; N]> for Set<T> {
    fn from(items: [T; N]) -> Self {
        items.into_iter().collect()
    }
}

impl<T: Ord> Extend<T> for Set<T> {
    fn extend<I: IntoIterator<Item = T>>(&mut self, items: I) {
        items.into_iter().for_each(|item| {
            self.insert(item);
        });
    }
}

impl<T> IntoIterator for Set<T> {
    type Item = T;
    type IntoIter = std::iter::Map<std::vec::IntoIter<(T, ())>, fn((T, ())) -> T>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_tuple_vec().into_iter().map(|(item, ())| item)
    }
}

impl<'a, T> IntoIterator for &'a Set<T> {
    type Item = &'a T;
    type IntoIter = std::iter::Map<std::slice::Iter<'a, (T, ())>, fn(&'a (T, ())) -> &'a T>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.as_slice().iter().map(|(item, ())| item)
    }
}

impl<T: fmt::Debug> fmt::Debug for Set<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_map_prints_its_entries_in_the_order_of_their_keys() {
        let mut map = Map::from([(3, 'c'), (1, 'a')]);
        map.insert(2, 'b');
        assert_eq!(format!("{map:?}"), "{1: 'a', 2: 'b', 3: 'c'}");
        assert_eq!((map[&2], map.get(&4)), ('b', None));
    }

    #[test]
    fn roles_are_found_despite_gaps_in_their_ids() {
        let all: Map<GroupId, u32> = (2..40).map(|number| (GroupId(number), number)).collect();
        for missing in 0..41 {
            let mut some = all.clone();
            some.remove(&GroupId(missing));
            some.remove(&GroupId(missing / 2));
            for id in (0..45).map(GroupId) {
                let there = some.keys().any(|key| *key == id).then_some(id.0);
                assert_eq!(some.get(&id).copied(), there);
            }
        }
    }

    #[test]
    fn set_is_sorted_and_has_no_duplicates() {
        let mut set = Set::from([3, 1, 2, 1]);
        assert_eq!(format!("{set:?}"), "{1, 2, 3}");
        assert!(!set.insert(2));
        assert!(set.remove(&1));
        set.extend([9, 0]);
        assert!(set.iter().eq(&[0, 2, 3, 9]));
        assert!(set.into_iter().eq([0, 2, 3, 9]));
    }
}
