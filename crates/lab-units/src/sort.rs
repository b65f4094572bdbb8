//! One stable sort for lists of every type.
//!
//! The standard sort is compiled again for each type and key, which costs about 5 kB of Wasm each time. Here it sorts
//! only indexes, so that the page holds one copy.

use std::cmp::Ordering;

/// Sorting that adds little code.
pub trait OrderBy<T> {
    /// Does what [`slice::sort_by_cached_key`] does.
    fn order_by<K: Ord>(&mut self, key: impl FnMut(&T) -> K);
}

impl<T> OrderBy<T> for [T] {
    fn order_by<K: Ord>(&mut self, key: impl FnMut(&T) -> K) {
        let keys: Vec<K> = self.iter().map(key).collect();
        for (at, other) in sorting_swaps(keys.len(), &|a, b| keys[a].cmp(&keys[b])).into_iter().enumerate() {
            self.swap(at, other);
        }
    }
}

/// For each place in turn, the place that holds its item by then.
#[inline(never)]
fn sorting_swaps(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut places: Vec<usize> = (0..count).collect();
    places.sort_unstable_by(|a, b| compare(*a, *b).then(a.cmp(b)));
    for at in 0..count {
        // An earlier swap has moved the item on.
        while places[at] < at {
            places[at] = places[places[at]];
        }
    }
    places
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sort_matches_the_standard_stable_sort() {
        for (count, kinds) in (0..70_u32).flat_map(|count| [1, 2, 7, 101].map(|kinds| (count, kinds))) {
            let key = |item: &u32| (item * item * 31 + item * count) % kinds;
            let (mut ours, mut standard): (Vec<u32>, Vec<u32>) = (0..count).map(|it| (it, it)).unzip();
            ours.order_by(key);
            standard.sort_by_key(key);
            assert_eq!(ours, standard);
        }
    }
}
