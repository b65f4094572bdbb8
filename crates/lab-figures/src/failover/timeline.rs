//! What has happened so far in one design: to its users, to the cluster, and to each host and VM. All have one scale.

use lab_charts::Style;
use lab_charts::inset::{Bar, GUTTER, Lanes, Time, TimeLabels};
use lab_kernel::SimDuration;
use lab_stage::drawing::{Font, Rect};
use lab_view::mark::Mark;

use super::lane::{Lane, Wait, total};
use super::snapshot::Snapshot;
use crate::sheet::{GAP, LINE, Sheet, span};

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
    let top = area.y + LINE + if has_axis { 2 } else { 0 };
    let time = Time {
        end_ns: end.as_nanos(),
        labels: if has_axis && sheet.tells_result() { TimeLabels::Spans } else { TimeLabels::Hidden },
        margins: if has_axis { (GUTTER + 4, 22) } else { (0, 1) },
    };
    let bar = |row, from: SimDuration, until: SimDuration, style| {
        (from < now).then(|| Bar {
            row,
            span_ns: (from.as_nanos(), until.min(now).as_nanos()),
            percent: 100,
            style,
        })
    };
    let waits = || lane.waits.iter().filter(|wait| wait.from < now);
    let mut bars = Vec::from_iter(bar(0, SimDuration::ZERO, now, Style::Up));
    bars.extend(
        waits().filter_map(|it| Some(Bar { percent: it.percent, ..bar(0, it.from, it.until, Style::Down)? })),
    );
    for (row, (_, mark_in)) in (1..).zip(&strips) {
        let mut marks: Vec<_> = lane.snapshots.iter().map(|it| (it.from, mark_in(it))).collect();
        marks.dedup_by_key(|it| it.1);
        let ends = marks.iter().skip(1).map(|it| it.0).chain([now]);
        bars.extend(
            marks.iter().zip(ends).filter_map(|((from, mark), until)| bar(row, *from, until, fill((*mark)?))),
        );
    }
    let users = if has_axis { "Users" } else { "" };
    let names = [users].into_iter().chain(strips.iter().map(|it| it.0)).collect();
    sheet.lanes((area.x, top), area.width, &Lanes { time, pitch, names, bars });
    let row =
        |it: &Wait| vec![it.word.to_owned(), span(it.from), span(it.until.min(now).saturating_sub(it.from))];
    sheet.description.table(
        &format!("Downtime: {}", lane.name),
        &["Phase", "Begins after", "Lasts"],
        waits().map(row).collect(),
    );
    for (row, wait) in (count - causes..count).zip(waits()) {
        let (y, length) =
            (top + row as i32 * pitch + pitch / 2 + 7, span(wait.until.min(now).saturating_sub(wait.from)));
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

const fn fill(mark: Mark) -> Style {
    match mark {
        Mark::Ok => Style::Up,
        Mark::Moving | Mark::Warn => Style::Degraded,
        Mark::Bad => Style::Down,
        Mark::Off => Style::Off,
    }
}
