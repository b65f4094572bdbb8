//! Two branches of history event by event.

use lab_kernel::{Log, Record, SimTime};
use lab_world::{Event, World};

use crate::events;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Found {
    /// Only in the branch that is shown.
    Here,
    /// Only in the other one.
    There,
    /// In both; the other branch has it at this time.
    AnotherTime(SimTime),
}

/// An event in which two branches differ.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Differing {
    /// The event's time in the shown branch, or else in the other one.
    pub time: SimTime,
    pub found: Found,
    pub sentence: String,
}

/// Two branches event by event.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EventDiff {
    /// The differences, in order of time.
    pub rows: Vec<Differing>,
    /// Events that are the same in both, at the same time.
    pub same: usize,
}

#[derive(Clone, Copy)]
pub struct Side<'a> {
    /// The world at the end.
    pub world: &'a World,
    pub log: &'a Log<Record<Event>>,
}

/// Compares the events up to a time that both branches have reached. Events with the same sentence count as the same
/// event, and repeats are paired in order.
pub fn events(here: Side<'_>, there: Side<'_>, until: SimTime) -> EventDiff {
    let shared = (0..).take_while(|i| here.log.get(*i).is_some_and(|mine| there.log.get(*i) == Some(mine)));
    let shared = shared.count();
    let (mine, other) = (sorted_sentences(here, shared, until), sorted_sentences(there, shared, until));
    let mut diff = EventDiff { rows: Vec::new(), same: shared };
    let (mut i, mut k) = (0, 0);
    loop {
        let (a, b) = (mine.get(i), other.get(k));
        match (a, b) {
            (None, None) => break,
            (Some(a), b) if b.is_none_or(|b| a.sentence < b.sentence) => {
                diff.rows.push(difference_row(a, Found::Here));
                i += 1;
            }
            (a, Some(b)) if a.is_none_or(|a| b.sentence < a.sentence) => {
                diff.rows.push(difference_row(b, Found::There));
                k += 1;
            }
            (Some(a), Some(b)) => {
                if a.time == b.time {
                    diff.same += 1;
                } else {
                    diff.rows.push(difference_row(a, Found::AnotherTime(b.time)));
                }
                i += 1;
                k += 1;
            }
            (Some(_), None) | (None, Some(_)) => {
                unreachable!("what stands alone was taken by the arms above")
            }
        }
    }
    diff.rows.sort_by(|a, b| (a.time, a.found, &a.sentence).cmp(&(b.time, b.found, &b.sentence)));
    diff
}

struct TimedSentence {
    sentence: String,
    time: SimTime,
}

fn difference_row(event: &TimedSentence, found: Found) -> Differing {
    Differing { time: event.time, found, sentence: event.sentence.clone() }
}

/// The events after the first `shared` ones, sorted by sentence and then by time.
fn sorted_sentences(side: Side<'_>, shared: usize, until: SimTime) -> Vec<TimedSentence> {
    let describe = |record: &Record<Event>| TimedSentence {
        sentence: events::sentence(side.world, &record.event),
        time: record.time,
    };
    let mut events: Vec<TimedSentence> =
        side.log.iter_from(shared).filter(|record| record.time <= until).map(describe).collect();
    events.sort_by(|a, b| (&a.sentence, a.time).cmp(&(&b.sentence, b.time)));
    events
}

#[cfg(test)]
mod tests {
    use lab_cluster::{MoveKind, Order};
    use lab_kernel::{Engine, SimDuration};
    use lab_units::{VmId, WindowsVersion};
    use lab_world::Command;
    use lab_world::command::PolicyChange;
    use lab_world::preset::Preset;

    use super::*;

    const WEB1: VmId = VmId(1);

    /// Both branches of one history: WEB1 moves, in the second one with a bandwidth cap.
    fn branches() -> (Engine<World>, Engine<World>) {
        let mut main = Preset::TwoNodeCsv(WindowsVersion::Ws2008R2).start(1);
        let mut capped = main.clone();
        let cap = PolicyChange { max_bandwidth: Some(20_000_000), ..PolicyChange::default() };
        capped.submit(Command::SetMigrationPolicy(cap)).expect("a cap is admitted");
        for engine in [&mut main, &mut capped] {
            let group = engine.model().vms[WEB1].group.expect("WEB1 is clustered");
            let order = Order::Move { group, to: None, kind: MoveKind::Live };
            engine.submit(Command::Cluster(order)).expect("the move is admitted");
            engine.advance_to(engine.now() + SimDuration::from_secs(300), u64::MAX);
        }
        (main, capped)
    }

    fn side(engine: &Engine<World>) -> Side<'_> {
        Side { world: engine.model(), log: engine.log() }
    }

    #[test]
    fn branch_compared_with_itself_has_no_differences() {
        let (main, _) = branches();
        assert_eq!(
            events(side(&main), side(&main), main.now()),
            EventDiff { rows: vec![], same: main.log().len() }
        );
    }

    #[test]
    fn comparison_finds_added_missing_and_shifted_events() {
        let (main, capped) = branches();
        let diff = events(side(&capped), side(&main), main.now());
        let found =
            |part: &str| diff.rows.iter().find(|row| row.sentence.contains(part)).map(|row| row.found);
        assert_eq!(found("live migration limits"), Some(Found::Here));
        assert!(matches!(found("WEB1 is no longer on"), Some(Found::AnotherTime(_))), "{:?}", diff.rows);
        let count = |log: &Log<_>| log.len();
        let (here, there) = diff.rows.iter().fold((0, 0), |(here, there), row| match row.found {
            Found::Here => (here + 1, there),
            Found::There => (here, there + 1),
            Found::AnotherTime(_) => (here + 1, there + 1),
        });
        assert_eq!((here + diff.same, there + diff.same), (count(capped.log()), count(main.log())));
        let mirrored = events(side(&main), side(&capped), main.now());
        assert_eq!((mirrored.rows.len(), mirrored.same), (diff.rows.len(), diff.same));
        assert!(diff.rows.is_sorted_by_key(|row| row.time));
    }
}
