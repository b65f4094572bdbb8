//! A volume that stays failed goes on causing errors: the cluster tries it again, and VMs give up waiting for it. They
//! belong to its incident, and are not causes. The same holds for a volume that stays offline, and a path that stays lost.

use std::collections::BTreeSet;

use super::consequences::needs_array;
use super::layers::{Burst, STORAGE, new_cause};
use super::timeline::{EPISODE, Entry, HOUR, Timeline, WITNESS_AWAY};
use super::{Cause, RootCause, copies, reasons, roles};
use crate::events::FactKind::*;

/// The last report of the loss, if a burst has only such errors.
pub(super) fn behind<'a>(timeline: &'a Timeline<'a>, burst: &Burst<'a>) -> Option<&'a Entry<'a>> {
    let first = burst.first()?;
    let is_back = |it: &Entry<'_>| {
        it.says == CsvNormal
            || it.says == ResourceOnline && it.about.as_deref().is_some_and(|name| timeline.is_disk(name))
    };
    // A System log does not show the return. But a volume that is still failed is tried each hour (facts: roles).
    let earlier = timeline.around(first.at, HOUR + EPISODE, 0).rev().filter(|it| it.index < first.index);
    let down = Vec::from_iter(
        earlier.take(5000).take_while(|it| !is_back(it)).filter(|it| it.at.plus(5) < first.at),
    );
    let loss = down.iter().find(|it| it.id == Some(5150) || copies::is_loss(it))?;
    let failures = down.iter().filter(|it| it.is(STORAGE) || it.says == ResourceFailed);
    let known = BTreeSet::from_iter(failures.flat_map(|it| &it.about).map(|name| timeline.folder_of(name)));
    let is_sequel = |entry: &&'a Entry<'a>| match entry.about.as_deref() {
        // A volume that had worked would pause first, which is another event.
        Some(name) if entry.is(STORAGE) || timeline.is_disk(name) => {
            matches!(entry.id, Some(5150 | 1069)) && known.contains(timeline.folder_of(name))
        }
        _ => {
            entry.says == ResourceFailed
                && reasons::own_errors(timeline, entry).into_iter().any(blames_storage)
        }
    };
    // What the cluster then does with the roles gives no reason.
    let mut errors = burst.iter().take(500).filter(|it| !it.is([RoleIncomplete, RoleGivenUp])).peekable();
    (errors.peek().is_some() && errors.all(is_sequel)).then_some(loss)
}

/// The report of a path that a node still lacked when it could not use a witness disk. Redirection does not serve a witness.
pub(super) fn path_to_witness<'a>(timeline: &'a Timeline<'a>, burst: &Burst<'a>) -> Option<&'a Entry<'a>> {
    let miss = burst.iter().find(|it| it.is(WITNESS_AWAY) && needs_array(it))?;
    let mut earlier = timeline.all[..miss.index].iter().rev().take(5000);
    let last = earlier
        .find(|it| it.is_from(&miss.writer, [CsvRedirected, CsvNormal, WitnessWon, ServiceRunning]))?;
    (last.id == Some(5121)).then_some(last)
}

/// A volume that somebody took offline logs no failure, but no VM on it can move.
pub(super) fn stopped_before_move(timeline: &Timeline<'_>, causes: &[Cause]) -> Option<Cause> {
    let lacks_files =
        |it: &&Cause| it.root_cause == RootCause::MoveFailed && timeline.cited(&it.claim).any(blames_storage);
    let failure = causes.iter().find(lacks_files)?;
    let stop = roles::stops(timeline.all.iter()).into_iter().find(|it| {
        timeline.is_disk(it.name)
            && it.start.at.plus(5) < failure.from
            && it.end.is_none_or(|end| failure.from < end.at)
    })?;
    let sentence = format!("{} went offline, probably on request.", stop.name);
    let cause = new_cause(&[stop.start], RootCause::Planned, false, Vec::new(), sentence);
    Some(Cause { until: stop.end.map(|it| it.at), ..cause })
}

pub(super) fn blames_storage(error: &Entry<'_>) -> bool {
    ["storage", "files"].iter().any(|word| error.quote().contains(word))
}
