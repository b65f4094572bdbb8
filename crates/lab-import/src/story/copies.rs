//! Storage Spaces Direct survives the first node that leaves. The one to blame is the node that leaves while the copies
//! of another are missing or stale (facts: s2d R11, M1).

use super::pauses::{self, Pause};
use super::timeline::{DETECTION, EPISODE, Entry, HOUR, QUIET, Timeline, distinct, is_within, text};
use super::{Absence, Cause, Confidence, Exit, RootCause, few};
use crate::events::FactKind::*;
use crate::events::Time;
use crate::inventory::{Inventory, Kind};

/// Two exits that together took a volume offline.
pub(super) struct Overlap<'a> {
    earlier: &'a Absence,
    last: &'a Absence,
    /// When the drives of the last node went.
    at: Time,
    loss: &'a Entry<'a>,
    /// All other nodes that were out at the last exit. A volume may well survive the loss of two.
    away: Vec<String>,
    /// The earlier node was drained and not yet resumed.
    is_paused: bool,
    /// When it was resumed after its return. From 2022 on, its repair begins only then (facts: s2d M2).
    resumed: Option<Time>,
}

impl<'a> Overlap<'a> {
    pub(super) fn find(timeline: &'a Timeline<'a>, left: &'a [Absence], causes: &[Cause]) -> Option<Self> {
        let loss = first_loss(timeline)?;
        let near = left.iter().filter(|it| it.at.is_known() && is_within(it.at, loss.at, DETECTION));
        let last = near.min_by_key(|it| (it.at.millis - loss.at.millis).abs())?;
        let others = left.iter().filter(|it| it.node != last.node && it.at <= last.at.plus(2));
        let away = distinct(others.clone().filter(|it| it.covers(last.at)).map(|it| &it.node));
        let earlier = others.max_by_key(|it| it.back.map_or(i64::MAX, |back| back.millis))?;
        let is_by_later_drive = last.at.plus(5) < loss.at
            && timeline.around(loss.at, 1, 1).take(200).any(|it| it.is_of_drive() && !is_loss(it))
            && !needs_third_loss(timeline, earlier, last, loss);
        let (pauses, at) = (pauses::all(&timeline.all), time_of(last, loss, causes));
        let resumed = earlier
            .back
            .and_then(|back| pauses::of(&pauses, &earlier.node, back)?.end_of_drain())
            .filter(|it| *it <= at);
        let ends_just_then = |it: &Pause<'_>| it.end_of_drain().is_some_and(|end| is_within(end, at, 1));
        let is_paused = pauses::of(&pauses, &earlier.node, at)
            .is_some_and(|it| it.is_drained() && it.is_certain(timeline) && !ends_just_then(it));
        // Stale copies take a volume down at once, and do not cost the pool its votes.
        let explains = earlier.covers(last.at)
            || !is_by_later_drive && (is_paused || !matches!(loss.id, Some(102 | 302)));
        (explains && earlier.at.is_known() && !is_within(earlier.at, last.at, 2)).then_some(Self {
            earlier,
            last,
            at,
            loss,
            away,
            is_paused,
            resumed,
        })
    }

    /// For how long the earlier node had been back.
    fn gap(&self) -> Option<String> {
        time_between(self.earlier.back?, self.at)
    }

    /// Puts the cause of the last exit before that of the earlier one, and says how they are connected.
    pub(super) fn blame(&self, causes: &mut [Cause]) -> Option<()> {
        let (earlier, last) = (cause_of(self.earlier, causes)?, cause_of(self.last, causes)?);
        let (node, other) = (&self.last.node, &self.earlier.node);
        let is_planned = |index: usize| causes[index].root_cause == RootCause::Planned;
        let sentence = match self.gap() {
            _ if earlier == last => return None,
            Some(gap) if self.is_paused => format!(
                "{node} left while {other} was still paused, {gap} after its return. Since Windows Server 2022, the drives of a drained node are out of use. On an older version, suspect an unfinished repair."
            ),
            Some(gap) => {
                let late =
                    self.resumed.filter(|at| self.earlier.back.is_some_and(|back| back.plus(60) < *at));
                let since = late.and_then(|at| time_between(at, self.at));
                let resumed =
                    since.map(|it| format!(" and {it} after {other} was resumed")).unwrap_or_default();
                format!(
                    "{node} left {gap} after {other} was back{resumed}, probably before the storage was repaired."
                )
            }
            None if is_planned(last) && self.away.len() > 1 => {
                format!(
                    "{node} left while {} were still out, so the drives of all of them were missing.",
                    few(self.away.iter())?
                )
            }
            None if is_planned(last) => {
                format!("{node} left while {other} was still out, so the drives of both were missing.")
            }
            None => return None,
        };
        let (is_news, scene) = (is_planned(last), causes[earlier].claim.facts.last().copied());
        // A failure that is not over stays the first cause.
        let stays_first = self.gap().is_none() && !is_planned(earlier);
        let claim = &mut causes[last].claim;
        let [first, second] =
            if is_news { [&sentence, &claim.sentence] } else { [&claim.sentence, &sentence] };
        (claim.sentence, claim.confidence) = (format!("{first} {second}"), Confidence::Likely);
        claim.facts.extend(scene);
        claim.add(&self.loss.sentence(), self.loss.index);
        // Earlier restarts of the same night did no harm either.
        let place = causes.iter().position(|it| it.root_cause == RootCause::Planned).unwrap_or(earlier);
        (!stays_first).then(|| causes[place.min(earlier).min(last)..=last].rotate_right(1))
    }

    /// Facts: s2d L1.
    pub(super) fn open_question(&self) -> Option<String> {
        self.gap().map(|_| format!(
            "Whether the repair had ended when {} left. Look for events 304 (degraded) and 305 (healthy) in the log Microsoft-Windows-StorageSpaces-Driver/Operational.",
            self.last.node
        ))
    }
}

/// Whether every virtual disk in the inventory survives two losses, and beside the exit only one node has lost drives.
fn needs_third_loss(timeline: &Timeline<'_>, earlier: &Absence, exit: &Absence, loss: &Entry<'_>) -> bool {
    let disks = timeline.findings.inventory.of(Kind::VirtualDisk);
    let back = earlier.back.unwrap_or(exit.at);
    let since = || timeline.since(back).take_while(|it| it.at <= loss.at.plus(1)).take(5000);
    let has_lost_drive = |node: &&String| **node != exit.node && since().any(|it| it.names_drive_of(node));
    disks.map(|it| text(it, "redundancy") == Some("2")).min() == Some(true)
        && timeline.writers.iter().filter(has_lost_drive).count() == 1
}

/// When a node went. One that fails is removed only later, so the date of its cause counts.
fn time_of(exit: &Absence, loss: &Entry<'_>, causes: &[Cause]) -> Time {
    let failure = cause_of(exit, causes).filter(|_| exit.exit != Exit::InOrder).map(|it| causes[it].from);
    let failure = failure.filter(|it| is_within(*it, exit.at, EPISODE));
    failure.unwrap_or(exit.at).min(loss.at)
}

/// In words. `None` if they are in the other order.
fn time_between(from: Time, until: Time) -> Option<String> {
    let millis = u64::try_from(until.millis - from.millis).ok()?;
    Some(lab_text::duration(((millis + 500) / 1000).saturating_mul(1_000_000_000)))
}

/// A drain leaves stale copies even without a restart (facts: s2d M2). Returns the drain that explains the loss of a volume
/// at the only exit. A lost drive would explain it better.
pub(super) fn recent_drain(timeline: &Timeline<'_>, left: &[Absence], causes: &[Cause]) -> Option<Cause> {
    let loss = first_loss(timeline).filter(|it| !matches!(it.id, Some(102 | 302)))?;
    let exit = left.first().filter(|it| it.at.is_known() && is_within(it.at, loss.at, DETECTION))?;
    let is_alone = left.get(1).is_none_or(|it| it.misses(loss.at))
        && super::unseen::lost_drive(timeline, left).is_none();
    let pauses = pauses::all(&timeline.all);
    let mut others = pauses.iter().rev().filter(|it| is_alone && !it.start.is_about(&exit.node));
    others.find_map(|pause| {
        let gap = time_between(pause.end_of_drain()?, time_of(exit, loss, causes))?;
        let sentence = format!(
            "{} was drained, and was resumed {gap} before {} left, so its copies were probably stale.",
            pause.node, exit.node
        );
        Some(pause.new_cause(Confidence::Likely, sentence))
    })
}

/// A drive takes no node down, and its repair leaves no line that the import knows. So one that failed well before the loss
/// of a node is at most a further cause.
pub(super) fn put_early_drive_last(
    timeline: &Timeline<'_>,
    left: &[Absence],
    causes: &mut [Cause],
) -> Option<()> {
    let [drive, _, further @ ..] = causes else { return None };
    let is_of_drive = timeline.cited(&drive.claim).all(|it| it.is_of_drive() && !is_loss(it));
    let last = timeline.cited(&drive.claim).map(|it| it.at).max().filter(|_| is_of_drive)?;
    let exit = left.iter().find(|it| it.exit != Exit::InOrder)?;
    let (margin, verdict) = match first_loss(timeline) {
        // One lost node alone takes no volume down.
        Some(loss) if further.is_empty() && left.len() == 1 || loss.at.plus(DETECTION) < exit.at => {
            return None;
        }
        Some(_) => {
            (HOUR, "It mattered only if its data was not repaired by then, which the files do not show")
        }
        None => (QUIET / 6, "The files show no harm from it"),
    };
    (last.is_known() && last.plus(margin) < exit.at).then_some(())?;
    drive.claim.sentence += &format!(" That was well before {} left. {verdict}.", exit.node);
    causes.rotate_left(1);
    Some(())
}

/// Without a drain, no known line dates the maintenance of drives. Only the inventory points to it.
pub(super) fn undated_maintenance(timeline: &Timeline<'_>) -> Option<String> {
    let (loss, pauses) = (first_loss(timeline)?, pauses::all(&timeline.all));
    let is_dated = |node: &String| pauses::of(&pauses, node, loss.at).is_some_and(Pause::is_drained);
    let drives = timeline.findings.inventory.of(Kind::Drive);
    let out = drives.filter(|it| it.list("status").iter().any(|it| it == "In Maintenance Mode"));
    let nodes = Vec::from_iter(out.map(|it| text(it, "node").unwrap_or("a node").to_owned()));
    few(nodes.iter().filter(|it| !is_dated(it))).map(|who| format!(
        "Whether drives of {who} were already in maintenance mode, as they are in the inventory. If so, their copies were missing too, which may explain the loss of the storage."
    ))
}

/// Whether a role or a volume fails just as a node leaves and the storage goes with it. Any node may report that.
pub(super) fn fails_with_exit(timeline: &Timeline<'_>, left: &[Absence], failure: &Entry<'_>) -> bool {
    left.iter().any(|it| it.at.is_known() && is_within(it.at, failure.at, 5))
        && timeline.around(failure.at, 5, 5).take(200).any(is_loss)
}

fn first_loss<'a>(timeline: &'a Timeline<'a>) -> Option<&'a Entry<'a>> {
    timeline.all.iter().find(|it| is_loss(it))
}

/// Whether it reports the loss of a pool or a virtual disk.
pub(super) fn is_loss(entry: &Entry<'_>) -> bool {
    let is_virtual_disk = || entry.about.as_deref().and_then(Inventory::virtual_disk_name).is_some();
    entry.says == StorageError && matches!(entry.id, Some(102 | 302 | 303))
        || entry.is([CsvLost, ResourceFailed]) && is_virtual_disk()
}

pub(super) fn cause_of(absence: &Absence, causes: &[Cause]) -> Option<usize> {
    let own =
        causes.iter().enumerate().filter(|(_, it)| it.on.contains(&absence.node) && it.from <= absence.at);
    // A node that stops for lack of quorum has no cause of its own, and its earlier restart is none.
    let fits = |it: &Cause| match it.root_cause {
        RootCause::Planned => absence.exit == Exit::InOrder,
        other => !other.is_of_storage() && it.until.is_none_or(|until| absence.at <= until.plus(DETECTION)),
    };
    own.filter(|(_, it)| fits(it)).max_by_key(|(_, it)| it.from).map(|(index, _)| index)
}
