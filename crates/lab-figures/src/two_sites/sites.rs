//! The two sites with the writes on their disks, and the link and the users between them.

use lab_kernel::SimDuration;
use lab_stage::drawing::{Font, Rect};
use lab_view::mark::Mark;
use lab_world::preset::Protection;

use super::history::{Moment, Phase, Sample};
use super::setup::WINDOW;
use super::words::{byte_rate, clock, duration, kilometres};
use crate::sheet::{GAP, LINE, PAD, Sheet, is_roomy, scaled, split_off_top};

pub(super) const SAFE: &str = "page-arrived";
pub(super) const IN_TRANSIT: &str = "page-sending";
pub(super) const AT_PRIMARY: &str = "page-again";
pub(super) const LOST: &str = "fill-bad";

/// The squares of a disk. Each stands for an equal part of the window.
const SQUARES: i32 = 120;
const LINK_HEIGHT: i32 = 18;
const PACKETS_APART: i32 = 24;
/// A narrower sheet has room for the link between the sites, but not for words.
const WORDS_BETWEEN: i32 = 520;

/// The writes from one time until another, and their class.
pub(super) type Band = (SimDuration, SimDuration, &'static str);

impl Moment<'_> {
    /// Every write of the main site, oldest first.
    pub(super) fn bands(&self) -> [Band; 3] {
        let Sample { time, shown, in_transit, .. } = self.sample;
        let safe = shown.unwrap_or_default();
        let sent = in_transit.filter(|_| self.fire.is_none()).map_or(safe, |it| it.reaches);
        let rest = if self.fire.is_some() { LOST } else { AT_PRIMARY };
        [(SimDuration::ZERO, safe, SAFE), (safe, sent, IN_TRANSIT), (sent, time, rest)]
    }
}

/// Returns the room below the sites.
pub(super) fn draw(sheet: &mut Sheet, area: Rect, moment: &Moment<'_>) -> Rect {
    let height = (area.height * if is_roomy(area) { 35 } else { 34 } / 100).clamp(104, 220);
    let (band, rest) = split_off_top(area, height);
    let has_words = band.width >= WORDS_BETWEEN;
    let side = (band.width - if has_words { (band.width * 23 / 100).max(170) } else { 36 }) / 2;
    let between = Rect { x: band.x + side, width: band.width - 2 * side, ..band };
    draw_main_site(sheet, Rect { width: side, ..band }, moment);
    draw_link(sheet, between, moment, has_words);
    draw_second_site(sheet, Rect { x: between.right(), width: side, ..band }, moment);
    if has_words {
        draw_users(sheet, between, moment);
    }

    let mut at = (rest.x + PAD, rest.y + 7);
    for (class, meaning) in
        [(SAFE, "safe"), (IN_TRANSIT, "in transit"), (AT_PRIMARY, "only at the primary"), (LOST, "lost")]
    {
        at.0 = sheet.key(at, class, meaning);
    }
    if has_words {
        let scale = format!("Each square is {} of writes.", duration(WINDOW / SQUARES as u64));
        sheet.text_before((rest.right() - PAD, at.1), &scale, Font::Note, "");
    }
    split_off_top(rest, LINE - GAP).1
}

fn draw_main_site(sheet: &mut Sheet, card: Rect, moment: &Moment<'_>) {
    let (history, time) = (moment.history, clock(moment.sample.time));
    let rate = byte_rate(history.write_rate);
    let (class, status) = match moment.fire {
        Some(_) => ("f-burnt", (Mark::Bad, format!("Destroyed at {time}"))),
        None if history.is_slowed() => ("f-card", (Mark::Warn, format!("Slowed to {rate}"))),
        None => ("f-card", (Mark::Ok, format!("SQL1 writes {rate}"))),
    };
    let disk = draw_card(sheet, card, class, "Main site", status, &format!("Disk as of {time}"));
    draw_squares(sheet, disk, &moment.bands());
}

fn draw_second_site(sheet: &mut Sheet, card: Rect, moment: &Moment<'_>) {
    let Sample { shown, in_transit, time, phase, .. } = moment.sample;
    let failover = moment.fire.and_then(|it| it.failover).filter(|it| it.restarted <= moment.now);
    let (mark, status) = match failover {
        Some(_) if moment.is_served() => (Mark::Ok, "SQL1 runs here"),
        Some(_) => (Mark::Moving, "SQL1 is booting"),
        None if phase == Phase::Unprotected => (Mark::Off, "No copy of SQL1"),
        None if shown.is_none() => (Mark::Bad, "Copy is unusable"),
        None if moment.history.setup.kind == Protection::HyperV => (Mark::Off, "Replica is on standby"),
        None => (Mark::Off, "Copy is on standby"),
    };
    let age = shown.map(|it| format!("Disk as of {}", clock(it))).unwrap_or_default();
    let disk = draw_card(sheet, card, "f-card", "Second site", (mark, status.to_owned()), &age);
    let safe = shown.unwrap_or_default();
    let newer = match in_transit {
        _ if moment.fire.is_some() => (safe, time, "f-bad"),
        Some(log) => {
            let whole = log.reaches.saturating_sub(safe);
            (safe, safe + whole * scaled(1_000, log.arrived.0, log.size.0) as u64 / 1_000, IN_TRANSIT)
        }
        None => (safe, safe, IN_TRANSIT),
    };
    draw_squares(sheet, disk, &[(SimDuration::ZERO, safe, SAFE), newer]);
}

/// Returns the room for the disk.
fn draw_card(
    sheet: &mut Sheet,
    card: Rect,
    class: &str,
    name: &str,
    status: (Mark, String),
    age: &str,
) -> Rect {
    let (inside, (mark, status)) = (card.grown(-PAD, -PAD), status);
    sheet.rect(card.grown(-1, -1), 10, class);
    let end = sheet.text((inside.x, card.y + 20), name, Font::Name, "");
    sheet.status((inside.x, card.y + 38), mark, &Font::Strong.fit(&status, inside.width - 10));
    sheet.say(&format!("{name}: {status}. {age}{}", if age.is_empty() { "" } else { "." }));
    let top = if end + PAD + Font::Strong.width("Disk as of 0:20:00") <= inside.right() {
        sheet.text_before((inside.right(), card.y + 20), age, Font::Strong, "ink-full");
        card.y + 47
    } else {
        sheet.text((inside.x, card.y + 38 + LINE), age, Font::Note, "ink-full");
        card.y + 44 + LINE
    };
    Rect { y: top, height: inside.bottom() - top + 2, ..inside }
}

/// A band takes every square that it touches, so even the loss of a few milliseconds shows.
fn draw_squares(sheet: &mut Sheet, area: Rect, bands: &[Band]) {
    let pitch_for = |across: i32| ((area.width + 2) / across).min(area.height / (SQUARES / across));
    let across = [15, 20, 24, 30, 40].into_iter().max_by_key(|it| pitch_for(*it)).unwrap_or(SQUARES);
    let high = (area.height / (SQUARES / across)).min(pitch_for(across) + 4);
    let gap = if high > 8 { 2 } else { 1 };
    let each = (WINDOW / SQUARES as u64).as_nanos();
    let class_of = |index: i32| {
        let (start, end) = (each * index as u64, each * (index as u64 + 1));
        let touches = |(from, until, _): &&Band| from.as_nanos().max(start) < until.as_nanos().min(end);
        bands.iter().rfind(touches).map_or("f-empty", |it| it.2)
    };
    let x = |column: i32| area.x + column * (area.width + gap) / across;
    let square = |index: i32| {
        let (column, row) = (index % across, index / across);
        Rect::new(x(column), area.y + row * high, x(column + 1) - x(column) - gap, high - gap)
    };
    for class in bands.iter().map(|it| it.2).chain(["f-empty"]) {
        sheet.rects((0..SQUARES).filter(|it| class_of(*it) == class).map(square), class);
    }
}

fn draw_link(sheet: &mut Sheet, area: Rect, moment: &Moment<'_>, has_words: bool) {
    let (setup, Sample { phase, in_transit, at_risk, .. }) = (moment.history.setup, moment.sample);
    if phase == Phase::Unprotected {
        return;
    }
    let delay = duration(moment.history.write_delay);
    let (is_busy, activity) = match (phase, in_transit) {
        _ if moment.fire.is_some() => (false, "disconnected".to_owned()),
        (Phase::Mirroring, _) => (true, format!("each write waits {delay}")),
        (Phase::Streaming, _) => (true, format!("the copy is {} behind", duration(at_risk.span))),
        (Phase::LateStream, _) => (true, format!("backlog: {}", at_risk.bytes)),
        (Phase::BlockCopy, _) => (true, "copying blocks".to_owned()),
        (Phase::Resynchronization, _) => (false, "resynchronizing".to_owned()),
        (_, Some(log)) => {
            (true, format!("{} % of a {} log", scaled(100, log.arrived.0, log.size.0), log.size))
        }
        (_, None) => (false, "idle until the next log".to_owned()),
    };
    let pipe = Rect { y: area.y + (area.height * 55 / 100).max(58), height: LINK_HEIGHT, ..area };
    match moment.fire {
        Some(_) => sheet.line(&[(pipe.x, pipe.centre().1), (pipe.right(), pipe.centre().1)], "f-pulled"),
        None => sheet.rect(pipe, 0, "f-chip"),
    }
    if is_busy {
        let shift = (moment.now.as_millis() / 2_000) as i32 % PACKETS_APART;
        let places = (pipe.x + shift..pipe.right() - 10).step_by(PACKETS_APART as usize);
        sheet.rects(places.map(|x| Rect::new(x, pipe.y + 4, 10, 10)), IN_TRANSIT);
    }
    let mut bandwidth = lab_text::rate_exact(setup.bandwidth.0);
    if setup.kind != Protection::HyperV {
        bandwidth += &format!(", {}", kilometres(setup.distance_km));
    }
    sheet.say(&format!("Link of {bandwidth}: {activity}."));
    if has_words {
        sheet.text_around((pipe.centre().0, pipe.y - 6), &bandwidth, Font::Strong, "ink-full");
        sheet.text_around((pipe.centre().0, pipe.bottom() + LINE), &activity, Font::Note, "");
    }
}

/// The users, with a wire to the site that serves them.
fn draw_users(sheet: &mut Sheet, area: Rect, moment: &Moment<'_>) {
    let (class, mark, text) = match moment.is_served() {
        true => ("f-chip", Mark::Ok, "Users are served"),
        false => ("f-bad", Mark::Bad, "Users are waiting"),
    };
    let half = Font::Strong.width(text) / 2 + 16;
    let chip = Rect::new(area.centre().0 - half, area.y + 4, 2 * half, 24);
    if moment.is_served() {
        let site = if moment.fire.is_some() { area.right() } else { area.x };
        sheet.line(&[chip.centre(), (site, chip.centre().1)], "f-holds");
    }
    sheet.rect(chip, 12, class);
    sheet.status((chip.x + 8, chip.y + 16), mark, text);
    sheet.say(&format!("{text}."));
}
