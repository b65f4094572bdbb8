//! Derives the offset between two clocks from the events that both have recorded.

use std::collections::BTreeMap;

use crate::events::Fact;
use crate::events::FactKind::{self, *};
use crate::story::Nodes;

const MINUTE: i64 = 60_000;
/// No time zone is further from UTC.
pub(crate) const OFFSET_MILLIS_MAX: i64 = 14 * 60 * MINUTE;
/// An export drops the fraction of a second, and two components may need a moment to report one thing.
const TOLERANCE_MILLIS: i64 = 2000;
/// An event that is more frequent than this says nothing about the clock.
const CANDIDATES_MAX: usize = 500;
/// The vote of an event that has only one candidate. With more, it is divided.
const VOTE: usize = 1000;
const LEAD_MIN: usize = VOTE / 5;
const NODE_LOSS: FactKind = NodeRemoved;
/// Several nodes report these at the same time. Anything else happens on one node, and may follow a schedule there.
const SHARED: [FactKind; 12] = [
    NODE_LOSS,
    View,
    QuorumLostHere,
    NodeQuarantined,
    NodeEvicted,
    IsolationEnded,
    ShutdownInOrder,
    NetworkDown,
    NetworkPartitioned,
    InterfaceFailed,
    InterfaceUnreachable,
    RoleMoving,
];

/// The events of one timeline, by their kind and their time on it.
#[derive(Default)]
pub(super) struct Reference<'a>(BTreeMap<(FactKind, i64), Vec<&'a Fact>>);

impl<'a> Reference<'a> {
    pub(super) fn add(&mut self, fact: &'a Fact, millis: i64) {
        self.0.entry((kind(fact), millis)).or_default().push(fact);
    }

    /// By how many minutes the clock of these facts is ahead, if their matches clearly favour one offset.
    pub(super) fn offset_of(&self, facts: &[&Fact]) -> Option<i64> {
        let mut votes = BTreeMap::<i64, usize>::new();
        for fact in facts {
            let moments = self.candidates(fact);
            for minutes in moments.iter().filter_map(|millis| zone_offset(fact.at.millis - millis)) {
                *votes.entry(minutes).or_default() += VOTE / moments.len();
            }
        }
        let (minutes, most) = votes.iter().max_by_key(|(_, count)| **count)?;
        let rival = votes.iter().filter(|it| it.0 != minutes).map(|it| *it.1).max();
        (most - rival.unwrap_or(0) >= LEAD_MIN).then_some(*minutes)
    }

    /// The moments at which the timeline has what may be the same event.
    fn candidates(&self, fact: &Fact) -> Vec<i64> {
        let [from, until] = [-1, 1].map(|sign| (kind(fact), fact.at.millis + sign * OFFSET_MILLIS_MAX));
        let near = self.0.range(from..=until).flat_map(|(key, all)| all.iter().map(|other| (key.1, *other)));
        if near.clone().nth(CANDIDATES_MAX).is_some() {
            return Vec::new();
        }
        let mut moments = Vec::from_iter(near.filter(|it| may_be_same(fact, it.1)).map(|it| it.0));
        moments.dedup_by(|next, first| *next - *first < TOLERANCE_MILLIS / 2);
        moments
    }
}

/// A difference in minutes, if a time zone can explain it. Only Nepal's is no multiple of half an hour.
fn zone_offset(millis: i64) -> Option<i64> {
    let minutes = (millis + MINUTE / 2).div_euclid(MINUTE);
    let is_zone = minutes % 30 == 0 || minutes.abs() == 345;
    (is_zone && (millis - minutes * MINUTE).abs() < TOLERANCE_MILLIS).then_some(minutes)
}

/// A cluster.log and the System log report the loss of a node in different ways.
fn kind(fact: &Fact) -> FactKind {
    match fact.says {
        NodeIsolated | ConnectionLost => NODE_LOSS,
        View if fact.detail.as_ref().is_some_and(|downers| !downers.is_empty()) => NODE_LOSS,
        other => other,
    }
}

/// Whether two facts of one kind may report the same event.
fn may_be_same(one: &Fact, other: &Fact) -> bool {
    let same_writer = are_equal(&one.on, &other.on);
    let same_subject = are_equal(&one.about, &other.about);
    // No node reports its own loss.
    let loses_writer = [(one, other), (other, one)]
        .iter()
        .any(|(a, b)| kind(a) == NODE_LOSS && are_equal(&a.about, &b.on) == Some(true));
    let is_contradicted = same_subject == Some(false)
        || loses_writer
        || are_equal(&one.to, &other.to) == Some(false)
        || one.says == View && other.says == View && one.members != other.members;
    !is_contradicted && (SHARED.contains(&kind(one)) || same_writer.or(same_subject) == Some(true))
}

/// `None` if one is missing, or if one is the id of a node and the other a name.
fn are_equal(one: &Option<String>, other: &Option<String>) -> Option<bool> {
    let (one, other) = one.as_ref().zip(other.as_ref())?;
    (Nodes::is_id(one) == Nodes::is_id(other)).then(|| one.eq_ignore_ascii_case(other))
}
