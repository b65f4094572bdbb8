//! The map of the downtime for every network and write rate. Each square is one whole live migration.

use lab_kernel::SimDuration;
use lab_stage::drawing::{Font, Point, Rect};
use lab_view::moves::Move;

use super::survey::{SIDE, Survey};
use super::{LINKS, Setup, WRITE_RATES, link_text, words};
use crate::sheet::{LINE, Sheet, span};

pub(super) const TITLE: &str = "Users' wait in a live migration";
/// The class of each shade, and its meaning.
const SHADES: [(&str, &str); 3] =
    [("f-short", "under 1 s"), ("f-long", "longer"), ("f-broken", "disconnected")];
const AXIS: i32 = 38;
const RING: &str = "M0-5a5 5 0 1 0 0 10A5 5 0 0 0 0-5Z";

fn shade(moved: &Move) -> usize {
    let downtime = moved.downtime();
    if words::breaks_connections(downtime) { 2 } else { usize::from(downtime >= SimDuration::from_secs(1)) }
}

pub(super) fn draw(sheet: &mut Sheet, area: Rect, survey: &Survey, setup: Setup, pinned: Option<Setup>) {
    let plot = Rect::new(area.x + AXIS, area.y + LINE + 2, area.width - AXIS, area.height - 2 * LINE - 2);
    // The sliders have twice as many steps as the map has squares, so places are counted in half squares.
    let halves = 2 * SIDE as i32;
    let corner = |across: usize, up: usize| -> Point {
        (plot.x + plot.width * across as i32 / halves, plot.bottom() - plot.height * up as i32 / halves)
    };
    let mut squares = [const { Vec::new() }; SHADES.len() + 1];
    for (column, row) in (0..SIDE).flat_map(|column| (0..SIDE).map(move |row| (column, row))) {
        let ((left, bottom), (right, top)) =
            (corner(2 * column, 2 * row), corner(2 * column + 2, 2 * row + 2));
        let rect = Rect::new(left, top, right - left, bottom - top);
        let shade = survey.square(setup, column, row).map_or(SHADES.len(), shade);
        // A square that only borrows its neighbour's shade is smaller, so that one sees the map fill in.
        let inset = if survey.has_played(setup, column, row) { 0 } else { rect.height / 4 };
        squares[shade]
            .push(Rect { width: rect.width - 1, height: rect.height - 1, ..rect }.grown(-inset, -inset));
        sheet.drag_target(rect, vec![("link", LINKS[2 * column]), ("writes", WRITE_RATES[2 * row])]);
    }
    for (rects, class) in squares.into_iter().zip(SHADES.iter().map(|shade| shade.0).chain(["f-empty"])) {
        sheet.rects(rects, class);
    }

    let index = |values: &[u32], value| values.iter().position(|it| *it == value).unwrap_or(0) + 1;
    let place = |link, writes| corner(index(&LINKS, link), index(&WRITE_RATES, writes));
    if let Some(pinned) = pinned {
        sheet.path(place(pinned.link_mbit, pinned.writes_mb), RING, "f-pinned");
    }
    sheet.path(place(setup.link_mbit, setup.writes_mb), RING, "f-here");

    sheet.text((area.x, area.y + 10), "MB/s", Font::Note, "");
    let tall = plot.height >= 90;
    for writes in [2, 50, 1_000].into_iter().filter(|writes| tall || *writes != 50) {
        sheet.text_before((plot.x - 4, place(100, writes).1 + 4), &writes.to_string(), Font::Note, "");
    }
    let baseline = area.bottom() - 1;
    sheet.text((area.x + 8, baseline), &link_text(100), Font::Note, "");
    sheet.text_around((place(1_000, 2).0, baseline), &link_text(1_000), Font::Note, "");
    sheet.text_before((plot.right(), baseline), &link_text(100_000), Font::Note, "");
    SHADES.iter().fold(plot.x, |x, (class, meaning)| sheet.key((x, area.y + 10), class, meaning));
}

/// Every second square each way, which is as much as one can follow by ear.
pub(super) fn describe(sheet: &mut Sheet, survey: &Survey, setup: Setup) {
    let lines = || (0..SIDE).step_by(2);
    let cell = |column, row| match survey
        .square(setup, column, row)
        .filter(|_| survey.has_played(setup, column, row))
    {
        None => "not simulated yet".to_owned(),
        Some(moved) if words::breaks_connections(moved.downtime()) => {
            format!("{}, disconnected", span(moved.downtime()))
        }
        Some(moved) => span(moved.downtime()),
    };
    let row = |row: usize| {
        let writes = format!("{} MB/s", WRITE_RATES[2 * row]);
        [writes].into_iter().chain(lines().map(|column| cell(column, row))).collect()
    };
    let links = Vec::from_iter(lines().map(|column| link_text(LINKS[2 * column])));
    let columns = Vec::from_iter(["Write rate"].into_iter().chain(links.iter().map(String::as_str)));
    sheet.description.table(TITLE, &columns, lines().map(row).collect());
}
