//! One time axis for the data at risk, the writes and the users. The fire can be dragged along it.

use lab_charts::Style;
use lab_charts::inset::{Amounts, FOOT, GUTTER, HEAD, Time, TimeLabels};
use lab_kernel::SimDuration;
use lab_stage::drawing::{Font, Point, Rect};
use lab_units::Bytes;

use super::history::{Fire, History, Moment, Sample};
use super::setup::{AFTERMATH, FIRE_STEP, NO_FIRE, WINDOW, WINDOW_SECONDS, seconds};
use super::sites::LOST;
use super::words::{clock, duration, writes};
use crate::sheet::{LINE, PAD, Sheet, scaled};

/// The chart has room for the writes of at least this time, so that a small risk looks small.
const LEAST_SCALE_SECONDS: u64 = 450;
const GRIP: &str = "M0-9a9 9 0 1 0 0 18A9 9 0 0 0 0-9Z";
const FLAME: &str =
    "M0-6.5C1-3 4.5-2 4.5 1.5a4.5 4.5 0 0 1-9 0C-4.5 0-3.5-1.5-2.5-2.5-2.5-1-2-.5-1.5 0-1-2-1.5-4 0-6.5Z";

/// The place of each row.
struct Rows {
    area: Rect,
    chart: Rect,
    writes: Rect,
    users: Rect,
}

impl Rows {
    fn of(area: Rect) -> Self {
        let lane = (area.height / 16).clamp(8, 18);
        let pitch = lane + LINE + lane / 2 + 3;
        let users = Rect::new(area.x + GUTTER, area.bottom() + 4 - pitch, area.width - GUTTER - 2, lane);
        let writes = Rect { y: users.y - pitch, ..users };
        let chart = Rect { y: area.y + 22, height: (writes.y - area.y - 24 - FOOT).max(1), ..users };
        Self { area, chart, writes, users }
    }

    fn x(&self, time: SimDuration) -> i32 {
        self.chart.x + scaled(self.chart.width, time.as_nanos(), (WINDOW + AFTERMATH).as_nanos())
    }

    /// The part of a lane between two times. It shows however short it is.
    fn part(&self, lane: Rect, from: SimDuration, until: SimDuration) -> Rect {
        let width = (self.x(until) - self.x(from)).max(if from < until { 2 } else { 0 });
        Rect { x: self.x(until) - width, width, ..lane }
    }
}

/// In the top right corner of a card.
pub(super) fn draw_fire_button(sheet: &mut Sheet, card: Rect, moment: &Moment<'_>) {
    if !sheet.is_operable() {
        return;
    }
    let step = (moment.now.as_millis() / 1_000) as u32 / FIRE_STEP * FIRE_STEP;
    let (text, class, ink, fire) = match moment.fire {
        Some(_) => ("Undo the fire", "f-chip", "ink-full", NO_FIRE),
        None => ("Burn the site now", "f-bad", "ink-bad", step.max(FIRE_STEP)),
    };
    let button = Rect::new(card.right() - 132, card.y + 5, 126, 24);
    sheet.rect(button, 7, class);
    sheet.text_around((button.centre().0, button.y + 16), text, Font::Strong, ink);
    // With one name for both uses, the button keeps the focus.
    let name = "Burn the site now, or undo the fire".to_owned();
    sheet.button(button, name, moment.fire.is_some(), vec![("fire", fire)]);
}

pub(super) fn draw(sheet: &mut Sheet, area: Rect, moment: &Moment<'_>, pinned: Option<&History>) {
    let rows = Rows::of(area);
    draw_chart(sheet, &rows, moment, pinned);
    draw_lanes(sheet, &rows, moment);
    if let Some(fire) = &moment.history.fire {
        draw_fire(sheet, &rows, fire, moment);
    }
    for fire in (FIRE_STEP..=WINDOW_SECONDS).step_by(FIRE_STEP as usize) {
        let left = rows.x(seconds(fire - FIRE_STEP));
        let right = if fire == WINDOW_SECONDS { area.right() } else { rows.x(seconds(fire)) };
        sheet.drag_target(Rect { x: left, width: right - left, ..area }, vec![("fire", fire)]);
    }
}

/// The outline shows what a fire would destroy at each moment. The part that has happened is filled.
fn draw_chart(sheet: &mut Sheet, rows: &Rows, moment: &Moment<'_>, pinned: Option<&History>) {
    let (history, chart) = (moment.history, rows.chart);
    let least = history.setup.write_rate.0 / 8 * LEAST_SCALE_SECONDS;
    let highest = [history].into_iter().chain(pinned).map(|it| it.worst_risk().bytes.0).fold(least, u64::max);
    // Without a usable copy, the whole disk is at risk.
    let at_risk = |it: &Sample| it.shown.map_or(Bytes(highest), |_| it.at_risk.bytes);
    let in_transit = |it: &Sample| it.in_transit.map_or(Bytes::ZERO, |it| it.size);
    let point = |time: SimDuration, bytes: Bytes| (time.as_nanos(), bytes.0);
    let curve = |samples: &[Sample], amount: &dyn Fn(&Sample) -> Bytes| {
        Vec::from_iter(samples.iter().map(|it| point(it.time, amount(it))))
    };
    let base = [moment.sample.time, SimDuration::ZERO].map(|time| point(time, Bytes::ZERO));
    let past = history.samples.iter().filter(|it| it.time < moment.sample.time).chain([&moment.sample]);
    let past: Vec<Sample> = past.copied().collect();
    let filled = |amount: &dyn Fn(&Sample) -> Bytes| [&curve(&past, amount)[..], &base].concat();
    let is_ever_unusable = history.samples.iter().any(|it| it.shown.is_none());
    let mut amounts = Amounts {
        time: Time {
            end_ns: (WINDOW + AFTERMATH).as_nanos(),
            labels: TimeLabels::Clock,
            margins: (GUTTER, 2),
        },
        most_bytes: highest,
        hides_bytes: is_ever_unusable || chart.height < 3 * LINE,
        areas: vec![(Style::Changed, filled(&at_risk)), (Style::InTransit, filled(&in_transit))],
        lines: vec![(Style::Ahead, curve(&history.samples, &at_risk))],
    };
    amounts.lines.extend(pinned.map(|it| (Style::Pinned, curve(&it.samples, &at_risk))));
    sheet.chart(Rect { y: chart.y - HEAD, height: HEAD + chart.height + FOOT, ..rows.area }, amounts);
    if pinned.is_some() {
        sheet.key((chart.right() - 54, chart.y + 10), "f-pinned", "pinned");
    }
    if is_ever_unusable && chart.height >= 2 * LINE {
        sheet.text_before((chart.x - 8, chart.y + 4), "all data", Font::Note, "");
    }
    let worst = history.worst_risk().span;
    let is_flat = !is_ever_unusable && worst < seconds(1);
    if is_flat && chart.height >= 3 * LINE {
        let note = match worst.is_zero() {
            true => "No confirmed write is at risk.".to_owned(),
            false => format!("Only the last {} are at risk.", duration(worst)),
        };
        let fire = rows.x(history.setup.fire.unwrap_or(WINDOW));
        write_beside(sheet, rows, (fire, chart.bottom() - PAD), &note, Font::Note, "");
    }
}

fn draw_lanes(sheet: &mut Sheet, rows: &Rows, moment: &Moment<'_>) {
    for (lane, name) in [(rows.writes, "Writes"), (rows.users, "Users")] {
        sheet.text((rows.area.x, lane.centre().1 + 4), name, Font::Note, "");
        sheet.rect(lane, 0, "f-empty");
    }
    for (from, until, class) in moment.bands() {
        sheet.rect(rows.part(rows.writes, from, until), 0, class);
    }
    sheet.rect(rows.part(rows.users, SimDuration::ZERO, moment.now), 0, "f-served");
    let Some(fire) = moment.fire else {
        let Sample { shown, at_risk, time, .. } = moment.sample;
        let amount = match shown {
            None => "everything".to_owned(),
            Some(_) if at_risk.span.is_zero() => "none".to_owned(),
            Some(_) => writes(at_risk),
        };
        let unsaved = rows.part(rows.writes, shown.unwrap_or_default(), time);
        let ink = if unsaved.width > 0 { "ink-warn" } else { "ink-full" };
        return draw_bracket(sheet, rows, unsaved, &format!("Data at risk: {amount}"), ink);
    };
    let (time, downtime) = (fire.last.time, fire.downtime(moment.now));
    let lost = match fire.failover.map(|it| it.lost) {
        None => "everything".to_owned(),
        Some(lost) if lost.span.is_zero() => "none".to_owned(),
        Some(lost) => format!("{}, {}", duration(lost.span), lost.bytes),
    };
    let lost_writes = rows.part(rows.writes, fire.last.shown.unwrap_or_default(), time);
    let ink = if lost_writes.width > 0 { "ink-bad" } else { "ink-full" };
    draw_bracket(sheet, rows, lost_writes, &format!("Lost data (RPO): {lost}"), ink);
    let outage = rows.part(rows.users, time, time + downtime);
    sheet.rect(outage, 0, LOST);
    let so_far = if moment.is_served() { "" } else { " so far" };
    draw_bracket(sheet, rows, outage, &format!("Downtime (RTO): {}{so_far}", duration(downtime)), "ink-bad");
    if let Some(failover) = fire.failover.filter(|_| moment.is_served()) {
        sheet.rect(rows.part(rows.users, failover.served, time + AFTERMATH), 0, "f-served");
    }
}

/// Under a part of a lane.
fn draw_bracket(sheet: &mut Sheet, rows: &Rows, part: Rect, text: &str, ink: &str) {
    let y = part.bottom() + 2;
    sheet.line(&[(part.x, y), (part.x, y + 3), (part.right(), y + 3), (part.right(), y)], "f-bracket");
    let (width, area) = (Font::Strong.width(text), rows.area);
    let x = (part.centre().0 - width / 2).max(rows.chart.x).min(area.right() - width);
    sheet.text((x, y + LINE + 1), text, Font::Strong, ink);
    sheet.say(&format!("{text}."));
}

fn draw_fire(sheet: &mut Sheet, rows: &Rows, fire: &Fire, moment: &Moment<'_>) {
    let (x, y) = (rows.x(fire.last.time), rows.area.y + 11);
    sheet.line(
        &[(x, y), (x, rows.writes.bottom())],
        if moment.fire.is_some() { "f-cut" } else { "f-missing" },
    );
    sheet.path((x, y), GRIP, "f-grip");
    sheet.path((x, y), FLAME, LOST);
    let time = clock(fire.last.time);
    let text =
        if sheet.is_operable() { format!("Fire at {time}. Drag it.") } else { format!("Fire at {time}") };
    write_beside(sheet, rows, (x, y + 4), &text, Font::Note, "ink-bad");
}

/// Writes on the side of `x` that has more room.
fn write_beside(sheet: &mut Sheet, rows: &Rows, (x, y): Point, text: &str, font: Font, ink: &str) {
    let (width, is_before) = (font.width(text), x > rows.chart.centre().0);
    let left = if is_before { x - 14 - width } else { x + 14 };
    sheet.text((left.max(rows.chart.x + 4).min(rows.area.right() - width), y), text, font, ink);
}
