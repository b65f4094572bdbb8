//! Storage Spaces Direct survives the first node that leaves. The one to blame is the node that leaves while the copies
//! of another are missing or stale (facts: s2d R11, M1).

use super::layers::quoted_cause;
use super::pauses::Pause;
use super::*;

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
    pub(super) fn find(timeline: &'a Timeline<'a>, causes: &[Cause]) -> Option<Self> {
        let loss = first_loss(timeline)?;
        let near = timeline.left.iter().filter(|it| it.at.is_known() && is_within(it.at, loss.at, DETECTION));
        let last = near.min_by_key(|it| (it.at.millis - loss.at.millis).abs())?;
        let others = timeline.left.iter().filter(|it| it.node != last.node && it.at <= last.at.plus(2));
        let away = distinct(others.clone().filter(|it| it.covers(last.at)).map(|it| &it.node));
        let earlier = others.max_by_key(|it| it.back.map_or(i64::MAX, |back| back.millis))?;
        let is_by_later_drive = last.at.plus(5) < loss.at
            && timeline.around(loss.at, 1, 1).any(|it| it.is_of_drive() && !is_loss(it))
            && !needs_third_loss(timeline, earlier, last, loss);
        let at = time_of(last, loss, causes);
        let resumed = earlier
            .back
            .and_then(|back| timeline.pause_of(&earlier.node, back)?.end_of_drain())
            .filter(|it| *it <= at);
        let ends_just_then = |it: &Pause<'_>| it.end_of_drain().is_some_and(|end| is_within(end, at, 1));
        let is_paused = timeline
            .pause_of(&earlier.node, at)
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

    /// Says how the exits are connected. Returns the places from which and to which the cause of the last one moves.
    pub(super) fn blame(&self, causes: &mut [Cause]) -> Option<(usize, usize)> {
        let (earlier, last) = (cause_of(self.earlier, causes)?, cause_of(self.last, causes)?);
        if earlier == last || self.gap().is_none() && !causes[last].is_work() {
            return None;
        }
        // A failure that is not over stays the first cause.
        let stays_first = self.gap().is_none() && !causes[earlier].is_work();
        let (link, is_news, scene) =
            (self.claim(), causes[last].is_work(), causes[earlier].claim.facts.last().copied());
        let claim = &mut causes[last].claim;
        if is_news {
            claim.prepend_headline(link)
        } else {
            claim.note(&link.sentence)
        }
        claim.confidence = Likely;
        claim.facts.extend(scene);
        claim.tell(self.loss, &self.loss.sentence());
        // Earlier restarts of the same night did no harm either.
        let place = causes.iter().position(Cause::is_work).unwrap_or(earlier);
        (!stays_first).then_some((last, place.min(earlier).min(last)))
    }

    fn claim(&self) -> Claim {
        let (node, other) = (&self.last.node, &self.earlier.node);
        let late = self.resumed.filter(|at| self.earlier.back.is_some_and(|back| back.plus(60) < *at));
        let resumed = late
            .and_then(|at| time_between(at, self.at))
            .map(|it| format!(" and {it} after {other} was resumed"));
        let when = match (self.gap(), few(self.away.iter())) {
            (Some(gap), _) if self.is_paused => {
                format!("while {other} was still paused, {gap} after its return")
            }
            (Some(gap), _) => format!(
                "{gap} after {other} was back{}, probably before the storage was repaired",
                resumed.unwrap_or_default()
            ),
            (None, Some(away)) if self.away.len() > 1 => {
                format!("while {away} were still out, so the drives of all of them were missing")
            }
            (None, _) => format!("while {other} was still out, so the drives of both were missing"),
        };
        let advice = match self.is_paused && self.gap().is_some() {
            true => {
                "Since Windows Server 2022, the drives of a drained node are out of use. On an older version, suspect an unfinished repair."
            }
            false => "",
        };
        Claim::new(Likely, format!("{node} left {when}."), [])
            .naming(self.away.iter().chain([other]))
            .and(advice)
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
    let since = || timeline.since(back).take_while(|it| it.at <= loss.at.plus(1));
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
pub(super) fn recent_drain(timeline: &Timeline<'_>, causes: &[Cause]) -> Option<Cause> {
    let loss = first_loss(timeline).filter(|it| !matches!(it.id, Some(102 | 302)))?;
    let exit = timeline.left.first().filter(|it| it.at.is_known() && is_within(it.at, loss.at, DETECTION))?;
    let is_alone = timeline.left.get(1).is_none_or(|it| it.misses(loss.at)) && lost_drive(timeline).is_none();
    let mut others = timeline.pauses.iter().rev().filter(|it| is_alone && !it.start.is_about(&exit.node));
    others.find_map(|pause| {
        let gap = time_between(pause.end_of_drain()?, time_of(exit, loss, causes))?;
        let sentence = format!(
            "{} was drained, and was resumed {gap} before {} left, so its copies were probably stale.",
            pause.node, exit.node
        );
        let cause = pause.new_cause(Likely, sentence);
        Some(Cause { claim: cause.claim.naming([&exit.node]), ..cause })
    })
}

/// A drive takes no node down, and its repair leaves no line that the import knows. So one that failed well before the loss
/// of a node is at most a further cause. Returns the reason.
pub(super) fn why_drive_is_secondary(
    timeline: &Timeline<'_>,
    drive: &Cause,
    causes: usize,
) -> Option<String> {
    let is_of_drive = timeline.cited(&drive.claim).all(|it| it.is_of_drive() && !is_loss(it));
    let last = timeline.cited(&drive.claim).map(|it| it.at).max().filter(|_| is_of_drive && causes > 1)?;
    let exit = timeline.lost().next()?;
    let (margin, verdict) = match first_loss(timeline) {
        // One lost node alone takes no volume down.
        Some(loss) if causes == 2 && timeline.left.len() == 1 || loss.at.plus(DETECTION) < exit.at => {
            return None;
        }
        Some(_) => {
            (HOUR, "It mattered only if its data was not repaired by then, which the files do not show")
        }
        None => (QUIET / 6, "The files show no harm from it"),
    };
    (last.is_known() && last.plus(margin) < exit.at)
        .then(|| format!("That was well before {} left. {verdict}.", exit.node))
}

/// Without a drain, no known line dates the maintenance of drives. Only the inventory points to it.
pub(super) fn undated_maintenance(timeline: &Timeline<'_>) -> Option<String> {
    let loss = first_loss(timeline)?;
    let is_dated = |node: &String| timeline.pause_of(node, loss.at).is_some_and(Pause::is_drained);
    let drives = timeline.findings.inventory.of(Kind::Drive);
    let out = drives.filter(|it| it.list("status").iter().any(|it| it == "In Maintenance Mode"));
    let nodes = Vec::from_iter(out.map(|it| text(it, "node").unwrap_or("a node").to_owned()));
    few(nodes.iter().filter(|it| !is_dated(it))).map(|who| format!(
        "Whether drives of {who} were already in maintenance mode, as they are in the inventory. If so, their copies were missing too, which may explain the loss of the storage."
    ))
}

fn first_loss<'a>(timeline: &'a Timeline<'a>) -> Option<&'a Entry<'a>> {
    timeline.all.iter().find(|it| is_loss(it))
}

/// Whether it reports the loss of a pool or a virtual disk.
pub(super) fn is_loss(entry: &Entry<'_>) -> bool {
    let is_virtual_disk = || entry.about.as_deref().and_then(Inventory::virtual_disk_name).is_some();
    entry.is(StorageError) && matches!(entry.id, Some(102 | 302 | 303))
        || entry.is([CsvLost, ResourceFailed]) && is_virtual_disk()
}

pub(super) fn cause_of(absence: &Absence, causes: &[Cause]) -> Option<usize> {
    let own =
        causes.iter().enumerate().filter(|(_, it)| it.on.contains(&absence.node) && it.from <= absence.at);
    // A node that stops for lack of quorum has no cause of its own, and its earlier restart is none.
    let fits = |it: &Cause| match it.root_cause {
        RootCause::Planned => absence.exit == Exit::InOrder,
        other => {
            !other.is_storage_cause() && it.until.is_none_or(|until| absence.at <= until.plus(DETECTION))
        }
    };
    own.filter(|(_, it)| fits(it)).max_by_key(|(_, it)| it.from).map(|(index, _)| index)
}

/// A node may have left without a line about it. Its drives and volumes go with it, which looks like a fault of the storage
/// (facts: s2d L2).
pub(super) fn add_doubt(timeline: &Timeline<'_>, cause: &mut Cause) {
    let cited = Vec::from_iter(timeline.cited(&cause.claim));
    if !cause.root_cause.is_storage_cause() || cited.iter().any(|it| owner_of_drive(timeline, it).is_some()) {
        return;
    }
    let (unseen, claim) = (absence::unseen(timeline), &mut cause.claim);
    let has_pool = timeline.findings.inventory.storage_spaces_direct().is_some();
    if (!unseen.is_empty() || !timeline.are_all_nodes(timeline.writers))
        && cited.iter().all(|it| it.is_of_drive())
    {
        let doubt = format!("Either {} left the cluster, or a drive failed.", listed(&unseen, "a node"));
        claim.prepend_headline(Claim::new(Likely, doubt, []).naming(&unseen));
    } else if !unseen.is_empty() && (has_pool || cited.iter().all(|it| it.is(CsvPaused))) {
        claim.note(&format!("The storage may be healthy: {} may have left then.", listed(&unseen, "")));
        claim.confidence = Likely;
    }
}

/// The lab names the node of a drive. If its log is here, that would show an exit.
fn owner_of_drive<'a>(timeline: &Timeline<'a>, entry: &Entry<'_>) -> Option<&'a String> {
    timeline.writers.iter().find(|node| entry.names_drive_of(node))
}

/// A drive that was lost while its node stayed, or is missing when that is back. Planned work must not hide it.
pub(super) fn lost_drive(timeline: &Timeline<'_>) -> Option<Cause> {
    let mut lost = timeline.all.iter().filter_map(|entry| {
        let node = owner_of_drive(timeline, entry)?;
        let is_out = |it: &Absence| {
            it.node == *node
                && it.back.is_none_or(|back| entry.at < back)
                && (it.covers(entry.at)
                    || is_within(it.at, entry.at, EPISODE)
                    || had_crashed(timeline, it, entry))
        };
        // A drive that reports on its media is still reached.
        (entry.reports_failed_media() || !timeline.left.iter().any(is_out)).then_some((entry, node))
    });
    let (first, node) = lost.next()?;
    let mut cause = quoted_cause(&[first], RootCause::StoragePath, true, vec![node.clone()]);
    let (together, later): (Vec<_>, Vec<_>) =
        lost.filter(|it| it.1 != node).partition(|it| is_within(first.at, it.0.at, 5));
    let mut others = distinct(together.iter().map(|it| it.1));
    if !others.is_empty() {
        cause.claim.sentence += &format!(" {} lost drives then too.", listed(&others, ""));
    }
    for (entry, node) in later {
        if !others.contains(node) {
            others.push(node.clone());
            cause.claim.add(&format!("A drive of {node} followed{}.", entry.at.clause()), entry.index);
        }
    }
    Some(cause)
}

/// Whether the node's next line after an entry is its start after a crash that nobody saw.
fn had_crashed(timeline: &Timeline<'_>, absence: &Absence, entry: &Entry<'_>) -> bool {
    let mut later = timeline.since(entry.at);
    absence.is_unnoticed(timeline)
        && later.find(|it| it.writer == absence.node).is_some_and(|it| is_within(it.at, absence.at, 30))
}
