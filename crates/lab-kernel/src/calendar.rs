//! The future event list: what is due when, in the stable order (time, serial).
//!
//! The calendar is a tree of instants with a queue for each. When every node sends to every other, thousands
//! of entries are due at one instant, and few of them touch the tree. A heap with slots is faster on its own
//! but not in whole runs, and its clone keeps its peak size: a checkpoint of 64 idle nodes took 6.7 MB
//! instead of 0.6 MB.

use std::collections::VecDeque;
use std::collections::btree_map::{BTreeMap, Entry, OccupiedEntry};

use crate::time::{SimDuration, SimTime};

/// A handle for cancelling one entry of the calendar.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Ticket {
    time: SimTime,
    serial: u64,
}

/// The entries due at one instant, with their serials. Usually there is only one.
#[derive(Clone, Debug)]
struct Instant<T> {
    first: (u64, T),
    rest: VecDeque<(u64, T)>,
}

impl<T> Instant<T> {
    fn payloads(&self) -> impl Iterator<Item = &T> {
        std::iter::once(&self.first).chain(&self.rest).map(|(_, payload)| payload)
    }
}

/// Entries ordered by time; entries of one instant in the order they were made.
#[derive(Clone, Debug)]
pub struct Calendar<T> {
    instants: BTreeMap<SimTime, Instant<T>>,
    next_serial: u64,
}

impl<T> Default for Calendar<T> {
    fn default() -> Self {
        Self { instants: BTreeMap::new(), next_serial: 0 }
    }
}

impl<T> Calendar<T> {
    /// Puts `payload` at `time`, behind everything already there for that time.
    pub fn insert(&mut self, time: SimTime, payload: T) -> Ticket {
        let serial = self.next_serial;
        self.next_serial += 1;
        match self.instants.entry(time) {
            Entry::Occupied(mut instant) => instant.get_mut().rest.push_back((serial, payload)),
            Entry::Vacant(place) => {
                place.insert(Instant { first: (serial, payload), rest: VecDeque::new() });
            }
        }
        Ticket { time, serial }
    }

    /// Removes an entry; `None` if it already came due or was cancelled.
    pub fn cancel(&mut self, ticket: Ticket) -> Option<T> {
        let Entry::Occupied(mut instant) = self.instants.entry(ticket.time) else { return None };
        if instant.get().first.0 == ticket.serial {
            return Some(take_first(instant));
        }
        let rest = &mut instant.get_mut().rest;
        let index = rest.binary_search_by_key(&ticket.serial, |(serial, _)| *serial).ok()?;
        rest.remove(index).map(|(_, payload)| payload)
    }

    /// When the next entry is due.
    pub fn next_time(&self) -> Option<SimTime> {
        self.instants.first_key_value().map(|(time, _)| *time)
    }

    /// When the first entry that `fits` is due, or `latest` if that is earlier.
    pub(crate) fn first_time(&self, latest: SimTime, fits: impl Fn(&T) -> bool) -> SimTime {
        for (time, instant) in &self.instants {
            if *time >= latest || instant.payloads().any(&fits) {
                return latest.min(*time);
            }
        }
        latest
    }

    /// Delays the entries at the front of the calendar, up to the first that does not `fit`. They keep their order,
    /// and their tickets become invalid.
    pub fn delay(&mut self, span: SimDuration, fits: impl Fn(&T) -> bool) {
        let mut delayed = Vec::new();
        while self.instants.first_key_value().is_some_and(|(_, instant)| fits(&instant.first.1)) {
            delayed.extend(self.pop());
        }
        for (time, payload) in delayed {
            self.insert(time + span, payload);
        }
    }

    pub fn pop(&mut self) -> Option<(SimTime, T)> {
        let instant = self.instants.first_entry()?;
        Some((*instant.key(), take_first(instant)))
    }

    pub fn len(&self) -> usize {
        self.instants.values().map(|instant| 1 + instant.rest.len()).sum()
    }

    pub fn is_empty(&self) -> bool {
        self.instants.is_empty()
    }

    /// All entries, in the order in which they come due.
    pub fn in_order(&self) -> Vec<(SimTime, &T)> {
        let all = self
            .instants
            .iter()
            .flat_map(|(time, instant)| instant.payloads().map(|payload| (*time, payload)));
        all.collect()
    }
}

/// Takes the first entry of an instant, and removes the instant if that leaves it empty.
fn take_first<T>(mut instant: OccupiedEntry<'_, SimTime, Instant<T>>) -> T {
    match instant.get_mut().rest.pop_front() {
        Some(next) => std::mem::replace(&mut instant.get_mut().first, next).1,
        None => instant.remove().first.1,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(nanos: u64) -> SimTime {
        SimTime::from_nanos(nanos)
    }

    #[test]
    fn entries_are_ordered_by_time_then_by_insertion() {
        let mut calendar = Calendar::default();
        for (time, name) in [(5, 'c'), (1, 'a'), (5, 'd'), (1, 'b')] {
            calendar.insert(at(time), name);
        }
        let order: String = std::iter::from_fn(|| calendar.pop()).map(|(_, name)| name).collect();
        assert_eq!(order, "abcd");
    }

    #[test]
    fn the_next_time_is_never_that_of_a_cancelled_entry() {
        let mut calendar = Calendar::default();
        let tickets: Vec<_> = (1..=4).map(|nanos| calendar.insert(at(nanos), nanos)).collect();
        calendar.cancel(tickets[2]);
        calendar.cancel(tickets[0]);
        assert_eq!(calendar.next_time(), Some(at(2)));
        assert_eq!(calendar.pop(), Some((at(2), 2)));
        assert_eq!(calendar.next_time(), Some(at(4)));
        calendar.cancel(tickets[3]);
        assert_eq!((calendar.next_time(), calendar.pop(), calendar.len()), (None, None, 0));
    }

    #[test]
    fn cancelled_entry_never_fires_and_its_ticket_is_not_reused() {
        let mut calendar = Calendar::default();
        let first = calendar.insert(at(1), "first");
        calendar.insert(at(2), "second");
        assert_eq!(calendar.cancel(first), Some("first"));
        assert_eq!(calendar.cancel(first), None);
        assert_eq!(calendar.len(), 1);
        assert_eq!(calendar.next_time(), Some(at(2)));
        let third = calendar.insert(at(1), "third");
        assert_eq!(calendar.cancel(first), None, "an old ticket does not reach a new entry of the same time");
        assert_eq!(calendar.in_order(), [(at(1), &"third"), (at(2), &"second")]);
        assert_eq!(calendar.cancel(third), Some("third"));
    }

    #[test]
    fn any_of_many_simultaneous_entries_can_be_cancelled() {
        for cancelled in 0..4 {
            let mut calendar = Calendar::default();
            let tickets: Vec<_> = (0..4).map(|number| calendar.insert(at(7), number)).collect();
            assert_eq!(calendar.cancel(tickets[cancelled]), Some(cancelled));
            assert_eq!(calendar.cancel(tickets[cancelled]), None);
            let left: Vec<usize> = std::iter::from_fn(|| calendar.pop()).map(|(_, number)| number).collect();
            let expected: Vec<usize> = (0..4).filter(|number| *number != cancelled).collect();
            assert_eq!(left, expected);
            assert!(calendar.is_empty());
        }
    }
}
