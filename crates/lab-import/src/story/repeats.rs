//! Several losses that have one cause.

use lab_text::listed;

use super::timeline::{HOUR, Timeline, UNHEARD, distinct, is_within};
use super::{Absence, Cause, Claim, Confidence, RootCause};

/// Hosts seldom fail in the same seconds, so heartbeats that stop together point to what lies between them.
pub(super) fn fold_simultaneous(timeline: &Timeline<'_>, causes: &[Cause]) -> Vec<Cause> {
    let silence = |cause: &Cause| {
        let first = &timeline.all[*cause.claim.facts.first()?];
        (cause.root_cause == RootCause::NodeLost && first.is(UNHEARD)).then_some(first)
    };
    let fold = |lost: &[Cause]| {
        let first = &lost[0];
        let Some(silence) = silence(first).filter(|_| lost.len() > 1) else { return first.clone() };
        let on = distinct(lost.iter().flat_map(|cause| &cause.on));
        let sentence = format!(
            "{} lost {} at the same time. The network between them failed, or something else that they share, such as their power.",
            silence.writer,
            listed(&on, "")
        );
        let facts = lost.iter().flat_map(|cause| cause.claim.facts.iter().take(3).copied());
        let claim = Claim::new(Confidence::Likely, sentence, facts);
        Cause { root_cause: RootCause::NetworkDown, on, claim, ..*first }
    };
    causes
        .chunk_by(|a, b| silence(a).and(silence(b)).is_some() && is_within(a.from, b.from, 5))
        .map(fold)
        .collect()
}

/// Three losses of one node or network within hours count as one problem.
pub(super) fn fold_flapping(
    timeline: &Timeline<'_>,
    causes: &mut Vec<Cause>,
    on: &[String],
    left: &[Absence],
) {
    let is_drop = |cause: &Cause| {
        cause.on == on
            && matches!(
                cause.root_cause,
                RootCause::NetworkDown | RootCause::NodeLost | RootCause::NodeCutOff
            )
    };
    let drops: Vec<_> = causes.iter().filter(|cause| is_drop(cause)).collect();
    let is_quarantined =
        left.iter().any(|absence| on == [absence.node.as_str()] && absence.quarantine.is_some());
    let is_often = drops.windows(3).any(|three| is_within(three[0].from, three[2].from, 4 * HOUR));
    let (Some(first), Some(last), true) = (drops.first(), drops.last(), is_often || is_quarantined) else {
        return;
    };
    let confidence =
        Confidence::shown_if(is_often && drops.iter().all(|drop| drop.claim.confidence == Confidence::Shown));
    let silences = drops.iter().filter(|drop| drop.root_cause == RootCause::NodeLost);
    let waking = silences.flat_map(|drop| timeline.cited(&drop.claim)).find(|it| it.id == Some(1006));
    let why = if waking.is_some() {
        ": it may have frozen, its VM may have been paused or saved, or its network kept failing"
    } else if drops.iter().all(|drop| drop.root_cause == RootCause::NodeLost) {
        ": either its network kept failing, or the node kept stopping"
    } else {
        ", as when a network fails and comes back"
    };
    let sentence = format!("{} dropped out again and again{why}.", listed(on, "it"));
    let facts = drops.iter().flat_map(|drop| drop.claim.facts.iter().take(3).copied());
    let claim = Claim::new(confidence, sentence, facts.chain(waking.map(|it| it.index)));
    let (from, until) = (first.from, last.until);
    causes.retain(|cause| !is_drop(cause));
    causes.push(Cause { root_cause: RootCause::Flapping, on: on.to_vec(), from, until, claim });
}
