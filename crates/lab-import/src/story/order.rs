//! Decides which cause comes first, and says what planned work had to do with a failure (facts: import §5).

use super::copies::{self, Overlap};
use super::layers::{MOVES, ROLES, is_bridged, is_of_witness};
use super::pauses::{self, Pause};
use super::quorum::Loss;
use super::standstill::last_to_leave;
use super::targets::has_failure_at;
use super::timeline::{DETECTION, EPISODE, Entry, KEPT_OUT, QUIET, Timeline, distinct, is_within};
use super::{Absence, Cause, Claim, Exit, RootCause, few, lost_volume, reasons, unseen};
use crate::events::FactKind::*;
use crate::events::Time;

const UNLINKED: &str = " The files do not show whether that work had a part in the failure.";
const LATER: &str = " This began after the failure and did not cause it";
const EARLIER: &str = "back before the failure began";

/// Whether this is planned work that nothing links to the first cause. Only the phrases above can carry that: [`Cause`]
/// is released with all its fields, so one more would break the programs that build one.
pub(super) fn is_unrelated_work(work: &Cause, first: &Cause) -> bool {
    let Claim { sentence, facts, .. } = &work.claim;
    let ends_with = |words| sentence.strip_suffix('.').is_some_and(|it| it.ends_with(words));
    // Work that began with the first cause, as in a stop of the cluster, shares its blame.
    let is_apart = first.root_cause != RootCause::Planned || work.from < first.from;
    work.root_cause == RootCause::Planned
        && (sentence.contains(UNLINKED) || sentence.contains(LATER) || ends_with(EARLIER) && is_apart)
        && !facts.iter().any(|it| first.claim.facts.contains(it))
}

/// `stranded` is the first exit that left roles without a node.
pub(super) fn arrange(
    timeline: &Timeline<'_>,
    left: &[Absence],
    losses: &[Loss],
    pauses: &[Pause<'_>],
    stranded: Option<Time>,
    causes: &mut Vec<Cause>,
) {
    sort(timeline, left, losses, pauses, stranded, causes);
    copies::put_early_drive_last(timeline, left, causes);
    put_failed_drain_first(left, causes);
    let is_blamed = Overlap::find(timeline, left, causes).and_then(|it| it.blame(causes)).is_some();
    if !is_blamed && stranded.is_none() {
        put_fault_first(timeline, left, pauses, causes);
        pauses.iter().for_each(|pause| pause.precede_storage_fault(left, causes));
    }
    unseen::add_restarts(timeline, left, causes);
    date_work(timeline, left, pauses, stranded, causes);
    mark_later_work(timeline, left, causes);
    mark_work_between_faults(timeline, left, causes);
    let drain = copies::recent_drain(timeline, left, causes);
    causes.splice(..0, drain);
}

/// A drain that failed comes before the exit that followed it, although that work began with the drain.
fn put_failed_drain_first(left: &[Absence], causes: &mut [Cause]) {
    let [work, failure, ..] = causes else { return };
    let exit = left.iter().find(|it| work.on.contains(&it.node) && work.from <= it.at);
    if let Some(exit) = exit.filter(|it| failure.from.plus(EPISODE) < it.at)
        && (work.root_cause, failure.root_cause) == (RootCause::Planned, RootCause::MoveFailed)
    {
        work.claim.sentence += &format!(" It left{}, after the failed move.", exit.at.clause());
        std::mem::swap(work, failure);
    }
}

/// A fault comes before planned work, unless the files link that work to the harm.
fn put_fault_first(timeline: &Timeline<'_>, left: &[Absence], pauses: &[Pause<'_>], causes: &mut [Cause]) {
    let at = causes.iter().take_while(|it| it.root_cause == RootCause::Planned).count();
    let (work @ [_, ..], [fault, ..]) = causes.split_at_mut(at) else { return };
    if !fault.from.is_known() || has_work_a_part(timeline, left, pauses, work, fault) {
        return;
    }
    for it in work.iter_mut().filter(|it| it.from <= fault.from) {
        it.claim.sentence += UNLINKED;
    }
    causes[..=at].rotate_right(1);
}

/// Whether the work did harm of its own, or had taken away a vote or a copy that was then missed (facts: s2d M2).
fn has_work_a_part(
    timeline: &Timeline<'_>,
    left: &[Absence],
    pauses: &[Pause<'_>],
    work: &[Cause],
    fault: &Cause,
) -> bool {
    let exits = || left.iter().filter(|it| it.exit == Exit::InOrder);
    let near_exits = |seconds| exits().filter(move |it| is_within(it.at, fault.from, seconds));
    // A node that is lost takes its vote and its copies along, however recent its restart.
    let is_lost_again = |it: &Absence| {
        fault.root_cause.stops_node()
            && fault.on.contains(&it.node)
            && it.at < fault.from
            && !it.covers(fault.from)
    };
    let is_out = exits().any(|it| !it.misses(fault.from) && !is_lost_again(it));
    let is_paused = pauses.iter().any(|it| it.lasts_at(fault.from));
    let has_lost_copies = timeline.all.iter().any(copies::is_loss);
    let first_harm = harms(timeline).next();
    let lacks_spare = timeline.has([QuorumLostHere, FormFailed, NewerDataElsewhere, CsvLost]);
    first_harm.is_some_and(|it| it.plus(DETECTION) < fault.from)
        || last_to_leave(timeline, left).is_some_and(|it| it.exit == Exit::InOrder && it.at <= fault.from)
        || !lacks_spare && exits().any(|it| has_failure_at(timeline, it))
        || match fault.root_cause {
            RootCause::MoveFailed => true,
            RootCause::RoleFailed if is_from_within(timeline, fault) => false,
            RootCause::RoleFailed => near_exits(60).any(|exit| {
                let start = copies::cause_of(exit, work).map_or(exit.at, |own| work[own].from);
                owner_at(timeline, &fault.on, start).is_none_or(|it| reasons::may_be(&it, &exit.node))
            }),
            // A witness matters only to the quorum, so it explains no other harm.
            RootCause::WitnessLost if !timeline.has(QuorumLostHere) => first_harm.is_some(),
            RootCause::StoragePath | RootCause::StorageDown => {
                let mut near = timeline.around(fault.from, EPISODE, 5).take(5000);
                // The node that left may have carried the I/O of the others.
                timeline.has(CsvLost) && near_exits(DETECTION).next().is_some()
                    || has_lost_copies && (is_out || near.any(|it| it.is_of_drive()))
            }
            _ => is_out && lacks_spare || is_paused && has_lost_copies,
        }
}

fn is_from_within(timeline: &Timeline<'_>, failure: &Cause) -> bool {
    timeline.cited(&failure.claim).any(|it| reasons::is_own_fault(timeline, it))
}

/// The node on which a role ran at that time, if its next or its last move shows that.
fn owner_at(timeline: &Timeline<'_>, role: &[String], at: Time) -> Option<String> {
    let moves =
        || timeline.all.iter().filter(|it| it.to.is_some() && role.iter().any(|name| it.is_about(name)));
    let owner = match moves().find(|it| at <= it.at) {
        Some(next) => &next.from,
        None => &moves().next_back()?.to,
    };
    owner.as_ref().map(|it| timeline.canonical_name(it))
}

/// For how many seconds after its end planned work may still do harm. A node that is back takes roles at once, and an
/// updating run drains the next one just then.
fn settling_time(causes: &[Cause]) -> i64 {
    if causes.iter().all(|it| it.root_cause.is_of_work()) { 0 } else { EPISODE }
}

/// Work on a node that was a member when the first failure began must not read as if the node had been out. It may have
/// mattered all the same: the logs do not always show that a node stayed paused, or that its storage was being repaired.
fn date_work(
    timeline: &Timeline<'_>,
    left: &[Absence],
    pauses: &[Pause<'_>],
    stranded: Option<Time>,
    causes: &mut [Cause],
) {
    let faults = causes.iter().filter(|it| it.root_cause != RootCause::Planned);
    let Some(fault) = faults.map(|it| it.from).min().filter(|it| it.is_known()) else { return };
    let fault = stranded.map_or(fault, |it| it.min(fault));
    let settling = settling_time(causes);
    for work in causes.iter_mut().filter(|it| it.root_cause == RootCause::Planned && it.from <= fault) {
        let exit = orderly_exit(timeline, left, pauses, work).filter(|it| it.misses(fault));
        let is_back = work.until.is_some_and(|until| until.is_known() && until.plus(settling) < fault)
            || work.on.len() == 1 && exit.is_some_and(|it| it.at < fault);
        let sentence = &mut work.claim.sentence;
        if is_back {
            let verb = if work.on.len() > 1 { "were" } else { "was" };
            let is_paused = work.on.iter().any(|node| pauses::is_paused(timeline, pauses, node, fault));
            let but = if is_paused { ", but still paused" } else { "" };
            *sentence += &format!(" {} {verb} {EARLIER}{but}.", lab_text::listed(&work.on, "It"));
        } else if let Some(exit) = exit
            .filter(|it| work.from.plus(1) < fault && fault < it.at && !sentence.contains(&it.at.clause()))
        {
            *sentence += &format!(
                " That work began before the failure, but {} left only{}.",
                exit.node,
                exit.at.clause()
            );
        }
    }
}

/// The shutdown or stop of a node that this cause stands for.
pub(super) fn orderly_exit<'a>(
    timeline: &Timeline<'_>,
    left: &'a [Absence],
    pauses: &[Pause<'_>],
    cause: &Cause,
) -> Option<&'a Absence> {
    let next = left.iter().find(|it| cause.on.contains(&it.node) && cause.from <= it.at)?;
    let is_stop = next.exit == Exit::InOrder && timeline.all[next.facts[0]].says != NodeEvicted;
    let is_during = cause.until.is_none_or(|until| next.at <= until);
    // An exit that took a volume down, or a drain that overlaps another exit, has a headline of its own.
    let is_blamed = timeline.cited(&cause.claim).any(copies::is_loss)
        || pauses.iter().any(|it| it.before(next, left).is_some());
    (cause.root_cause == RootCause::Planned && is_stop && is_during && !is_blamed).then_some(next)
}

/// Whether a move, a role, a volume or the quorum failed.
fn is_harm(entry: &Entry<'_>) -> bool {
    entry.is(MOVES) || entry.is(ROLES) && !is_of_witness(entry) || entry.is([CsvLost, QuorumLostHere])
}

fn harms(timeline: &Timeline<'_>) -> impl DoubleEndedIterator<Item = Time> {
    timeline.all.iter().filter(|it| is_harm(it)).map(|it| it.at)
}

/// Work that began between two faults is no cause if no node was lost, and nothing came to harm from then on.
fn mark_work_between_faults(timeline: &Timeline<'_>, left: &[Absence], causes: &mut [Cause]) {
    let is_fault = |it: &&Cause| it.root_cause != RootCause::Planned && it.from.is_known();
    let first = causes.first().filter(is_fault).map(|it| it.from);
    let Some((first, last)) = first.zip(causes.iter().filter(is_fault).map(|it| it.from).max()) else {
        return;
    };
    let has_work = causes.iter().any(|it| it.root_cause == RootCause::Planned);
    let is_any_lost = left.iter().any(|it| it.exit != Exit::InOrder);
    if !has_work || is_any_lost || last_to_leave(timeline, left).is_some() {
        return;
    }
    let mut harms = timeline.all.iter().filter(|it| is_harm(it) || copies::is_loss(it));
    let calm = harms.rfind(|it| !is_bridged(timeline, it)).map_or(first, |it| it.at.max(first));
    for work in causes.iter_mut().filter(|it| it.root_cause == RootCause::Planned) {
        if calm < work.from && work.from <= last {
            work.claim.sentence += UNLINKED;
        }
    }
}

/// Work that began after the last failure did not cause it. It stays in the list, because a replay must play it.
fn mark_later_work(timeline: &Timeline<'_>, left: &[Absence], causes: &mut [Cause]) {
    let faults = causes.iter().filter(|it| it.root_cause != RootCause::Planned);
    let Some(fault) = faults.map(|it| it.from).max() else { return };
    let last = harms(timeline).next_back().map_or(fault, |harm| harm.max(fault));
    let stop = last_to_leave(timeline, left);
    for work in causes.iter_mut().filter(|it| last.is_known() && last < it.from) {
        let mut exits = left.iter().filter(|it| work.claim.facts.contains(&it.facts[0]));
        if stop.is_some_and(|stop| exits.any(|it| is_within(it.at, stop.at, 5))) {
            work.claim.sentence += " Probably no node ran after that, so every role stopped.";
            continue;
        }
        let lost = left
            .iter()
            .filter(|it| it.exit != Exit::InOrder && !work.on.contains(&it.node) && it.covers(work.from));
        let but =
            few(lost.map(|it| &it.node)).map(|who| format!(", but the cluster was still without {who}"));
        work.claim.sentence += &format!("{LATER}{}.", but.unwrap_or_default());
    }
}

/// By time. But a problem that ended well before the first harm did not cause it.
/// A lost path that redirection bridged comes after the loss of the disks.
/// Planned work shares the blame for a lost node only if the quorum or a volume went too.
fn sort(
    timeline: &Timeline<'_>,
    left: &[Absence],
    losses: &[Loss],
    pauses: &[Pause<'_>],
    stranded: Option<Time>,
    causes: &mut [Cause],
) {
    let loss = left.iter().filter(|absence| absence.exit != Exit::InOrder).map(|absence| absence.at).min();
    let harms = timeline.of_kinds([RoleGivenUp, DrainFailed]).map(|entry| entry.at);
    // The incident is named after its worst harm, so its first cause must be a cause of that.
    let worst = timeline.of_kinds(CsvLost).map(|entry| entry.at).chain(loss).min();
    let harm = worst.or(harms.chain(stranded).min());
    let failed_role =
        causes.iter().filter(|it| it.root_cause == RootCause::RoleFailed).map(|it| it.from).min();
    let took_a_node = |cause: &Cause| {
        cause.root_cause != RootCause::Planned
            && left.iter().any(|it| it.exit != Exit::InOrder && cause.on.contains(&it.node))
    };
    let is_work_aside = causes.iter().any(took_a_node)
        && losses.iter().all(|loss| loss.others_kept() == Some(true))
        && !timeline.has(CsvLost);
    let outage = causes.iter().filter(|it| it.root_cause == RootCause::StorageDown).map(|it| it.from).min();
    let has_storage_fault = causes.iter().any(|it| it.root_cause.is_of_storage());
    let has_quorum = losses.is_empty() && !timeline.has(KEPT_OUT);
    let settling = settling_time(causes);
    let is_resumed = worst.is_some_and(|at| {
        !distinct(timeline.nodes()).iter().any(|node| pauses::is_paused(timeline, pauses, node, at))
    });
    let work_at_harm = causes.iter().filter(|it| it.root_cause == RootCause::Planned && lasts_at(it, harm));
    let last_turn = work_at_harm.map(|it| it.from).max();
    causes.sort_by_key(|cause| {
        let is_bridged = cause.root_cause == RootCause::StoragePath
            && outage.is_some_and(|outage| cause.from < outage && harm.is_none_or(|harm| outage <= harm))
            && timeline.cites(cause, CsvRedirected);
        // Work has settled once that on the next node is under way, unless it has left its own node paused.
        let has_settled = || {
            let is_paused = |node: &String| harm.is_some_and(|at| pauses::of(pauses, node, at).is_some());
            last_turn.is_some_and(|next| cause.from.plus(EPISODE / 2) < next)
                && !cause.on.iter().any(is_paused)
        };
        let margin = match cause.root_cause {
            RootCause::Planned if has_settled() => 0,
            RootCause::Planned => settling,
            _ => QUIET / 6,
        };
        // A failed move leaves nothing broken, unless its node stays half drained.
        let is_drained =
            || timeline.of_kinds(NodeDrained).any(|it| cause.from < it.at && Some(it.at) < worst);
        let tries = timeline
            .cited(&cause.claim)
            .filter(|_| cause.root_cause == RootCause::MoveFailed && (is_resumed || is_drained()));
        let is_over = cause
            .until
            .or(tries.map(|it| it.at).max())
            .zip(harm.or(failed_role))
            .is_some_and(|(until, harm)| until.plus(margin) < harm);
        // A role takes no node down, unless a resource hangs for 20 minutes: the cluster then stops the host.
        let is_hung = timeline.cites(cause, ResourceHung);
        // A role may be the first to notice the loss of its storage.
        let is_victim = || has_storage_fault && timeline.cited(&cause.claim).any(lost_volume::blames_storage);
        let is_aside = cause.root_cause == RootCause::RoleFailed
            && !is_hung
            && (loss == harm && loss.is_some_and(|loss| cause.from.plus(QUIET / 3) < loss)
                || worst.is_some() && (is_from_within(timeline, cause) || is_victim())
                || harm.is_some_and(|harm| is_back_before(timeline, cause, harm.plus(-EPISODE))));
        // A witness matters only to the quorum.
        let is_spare = cause.root_cause == RootCause::WitnessLost
            && has_quorum
            && (harm.or(failed_role).is_some_and(|harm| cause.from.plus(margin) < harm)
                || failed_role.is_some_and(|at| is_within(at, cause.from, DETECTION)));
        (
            is_over
                || is_spare
                || is_aside
                || is_bridged
                || is_work_aside && cause.root_cause == RootCause::Planned,
            cause.from,
        )
    });
}

fn lasts_at(cause: &Cause, time: Option<Time>) -> bool {
    time.is_some_and(|at| cause.from <= at && cause.until.is_none_or(|until| at <= until))
}

/// Whether the role of a failure was online again by then.
fn is_back_before(timeline: &Timeline<'_>, failure: &Cause, time: Time) -> bool {
    let last = timeline.cited(&failure.claim).map(|it| it.at).max().unwrap_or(failure.from);
    let mut later = timeline.since(last).take_while(|it| it.at < time).take(5000);
    later.any(|it| it.says == ResourceOnline && failure.on.iter().any(|role| it.is_about(role)))
}
