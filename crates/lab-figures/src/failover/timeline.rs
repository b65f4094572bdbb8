//! What has happened so far in one design: to its users, to the cluster, and to each host and VM. All have one scale.

use lab_kernel::SimDuration;
use lab_stage::drawing::{Font, Rect};
use lab_view::mark::Mark;

use super::lane::{Lane, total};
use super::snapshot::Snapshot;
use crate::sheet::{GAP, LINE, Sheet, scaled, span};

/// The room for the names of the strips.
const GUTTER: i32 = 56;
/// From one strip or cause to the next, at least and at most.
const PITCH: (i32, i32) = (LINE + 1, 26);

/// With more strips than this, some may find no room.
const SMALL_CLUSTER: usize = 6;

/// A name, and the mark that the strip has in a snapshot.
type Strip<'a> = (&'a str, Box<dyn Fn(&Snapshot) -> Option<Mark> + 'a>);

pub(super) fn draw(sheet: &mut Sheet, area: Rect, lane: &Lane, now: SimDuration, end: SimDuration) {
    draw_status(sheet, area, lane, now);
    // The users' strip and the causes of their wait come first. The other strips take the room that is left.
    let rows = ((area.height - LINE - GAP) / PITCH.0).max(1) as usize;
    let causes = lane.waits.len().min(rows - 1);
    let mut strips = strips(lane);
    strips.truncate((rows - 1 - causes).saturating_sub(1));
    let has_axis = !strips.is_empty();
    let count = 1 + strips.len() + usize::from(has_axis) + causes;
    let pitch = ((area.height - LINE - 2) / count as i32).clamp(12, PITCH.1);
    let gutter = if has_axis { GUTTER } else { 0 };
    let top = area.y + LINE + if has_axis { 4 } else { 1 };
    let bar =
        |row: usize| Rect::new(area.x + gutter, top + row as i32 * pitch, area.width - gutter, pitch - 4);
    let part = |bar: Rect, from: SimDuration, until: SimDuration| {
        let x = |time: SimDuration| bar.x + scaled(bar.width, time.min(now).as_nanos(), end.as_nanos());
        Rect { x: x(from), width: x(until) - x(from), ..bar }
    };

    let names = ["Users"].into_iter().chain(strips.iter().map(|it| it.0));
    for (row, name) in names.enumerate() {
        sheet.rect(bar(row), 0, "f-empty");
        if has_axis {
            sheet.text(
                (area.x, bar(row).centre().1 + 4),
                &Font::Note.fit_name(name, GUTTER - 4),
                Font::Note,
                "",
            );
        }
    }
    let waits = || lane.waits.iter().filter(|wait| wait.from < now);
    sheet.rect(part(bar(0), SimDuration::ZERO, now), 0, "f-served");
    for wait in waits() {
        let (whole, height) =
            (part(bar(0), wait.from, wait.until), bar(0).height * wait.percent as i32 / 100);
        sheet.rect(
            Rect::new(whole.x, whole.bottom() - height, (whole.width - 1).max(2), height),
            0,
            "fill-bad",
        );
    }
    for (row, (_, mark_in)) in (1..).zip(&strips) {
        let mut marks: Vec<_> = lane.snapshots.iter().map(|it| (it.from, mark_in(it))).collect();
        marks.dedup_by_key(|it| it.1);
        let ends = marks.iter().skip(1).map(|it| it.0).chain([now]);
        for ((from, mark), until) in marks.iter().zip(ends) {
            mark.iter().for_each(|mark| sheet.rect(part(bar(row), *from, until), 0, fill(*mark)));
        }
    }
    if has_axis {
        let axis = bar(1 + strips.len());
        sheet.text((axis.x, axis.y + 9), "0 s", Font::Note, "");
        if sheet.tells_result() {
            sheet.text_before((axis.right(), axis.y + 9), &span(end), Font::Note, "");
        }
    }
    for (row, wait) in (count - causes..count).zip(waits()) {
        let (y, length) = (bar(row).centre().1 + 5, span(wait.until.min(now).saturating_sub(wait.from)));
        sheet.text((area.x, y), wait.word, Font::Note, "");
        sheet.text_before((area.x + 190, y), &length, Font::Strong, "ink-full");
    }
}

fn draw_status(sheet: &mut Sheet, area: Rect, lane: &Lane, now: SimDuration) {
    let waited = total(&lane.waits, now);
    let (mark, text) = match lane.wait_at(now) {
        Some(wait) if wait.percent < 100 => {
            (Mark::Warn, format!("{} % of users are waiting: {}", wait.percent, span(waited)))
        }
        Some(_) => (Mark::Bad, format!("Users are waiting: {}", span(waited))),
        None if waited.is_zero() => (Mark::Ok, "Users are served".to_owned()),
        None => (Mark::Ok, format!("Service restored after {} of downtime", span(waited))),
    };
    sheet.status((area.x, area.y + 11), mark, &text);
    sheet.say(&format!("{text}."));
}

/// The cluster, and then the hosts and the VMs. In a large cluster, those in which nothing ever changes come last.
fn strips(lane: &Lane) -> Vec<Strip<'_>> {
    let first = &lane.snapshots[0];
    let mut all: Vec<Strip<'_>> = vec![("Cluster", Box::new(|it| Some(it.sides.first()?.standing.mark())))];
    for (index, host) in first.hosts.iter().enumerate() {
        all.push((host.name.as_str(), Box::new(move |it| Some(it.hosts.get(index)?.mark))));
    }
    for (index, (vm, _)) in first.vms.iter().enumerate() {
        all.push((vm.name.as_str(), Box::new(move |it| Some(it.vms.get(index)?.0.mark))));
    }
    let is_quiet = |(_, mark_in): &Strip<'_>| lane.snapshots.iter().all(|it| mark_in(it) == mark_in(first));
    // A small cluster keeps its order, so that the rows of two designs match.
    if all.len() > SMALL_CLUSTER {
        let (quiet, changing): (Vec<_>, Vec<_>) = all.into_iter().partition(is_quiet);
        all = changing.into_iter().chain(quiet).collect();
    }
    all
}

const fn fill(mark: Mark) -> &'static str {
    match mark {
        Mark::Ok => "f-served",
        Mark::Moving | Mark::Warn => "fill-warn",
        Mark::Bad => "fill-bad",
        Mark::Off => "fill-off",
    }
}
