//! A table of what the same fire costs with each kind of copy. A click on a row shows that kind.

use std::rc::Rc;

use lab_kernel::SimDuration;
use lab_stage::drawing::{Font, Rect};
use lab_world::preset::Protection;

use super::KINDS;
use super::history::History;
use super::sites::{AT_PRIMARY, LOST};
use super::words::{byte_rate, duration, kilometres};
use crate::sheet::{LINE, Sheet, columns, scaled};

pub(super) const TITLE: &str = "Same fire, other kind of copy";
/// Each column has a heading, a class for its bars, and the least span that fills a bar.
const COLUMNS: [(&str, &str, SimDuration); 3] = [
    ("Lost data", LOST, SimDuration::from_secs(600)),
    ("Downtime", LOST, SimDuration::from_secs(600)),
    ("Write delay", AT_PRIMARY, SimDuration::from_millis(20)),
];

/// The text of each cell, and the length of its bar. An endless one is [`SimDuration::MAX`].
fn cells(history: &History) -> [(String, SimDuration); 3] {
    let cell = |span: SimDuration| (if span.is_zero() { "none".to_owned() } else { duration(span) }, span);
    let [lost, downtime] = match history.fire.as_ref().map(|fire| (fire, fire.failover)) {
        None => [(); 2].map(|()| ("no fire".to_owned(), SimDuration::ZERO)),
        Some((_, None)) => ["everything", "no end"].map(|word| (word.to_owned(), SimDuration::MAX)),
        Some((fire, Some(it))) => [it.lost.span, fire.downtime(it.served)].map(cell),
    };
    [lost, downtime, cell(history.write_delay)]
}

/// `histories` has a place for each kind, which is empty until that kind has been played.
pub(super) fn draw(sheet: &mut Sheet, area: Rect, histories: &[Option<Rc<History>>], chosen: Protection) {
    let places = columns(area, &[1; 3]);
    for (place, (heading, ..)) in places.iter().zip(COLUMNS) {
        sheet.text((place.x, area.y + 12), heading, Font::Note, "");
    }
    let table: Vec<_> = histories.iter().map(|it| it.as_deref().map(cells)).collect();
    let pitch = (area.height - LINE) / KINDS.len() as i32;
    for (index, (_, name)) in KINDS.into_iter().enumerate() {
        let row = Rect { y: area.y + LINE + 3 + index as i32 * pitch, height: pitch - 1, ..area }.grown(5, 0);
        let (is_chosen, has_bars) = (index == chosen as usize, pitch >= 3 * LINE);
        let top = row.y + (row.height - if has_bars { 42 } else { 32 }) / 2;
        if is_chosen {
            sheet.rect(row, 7, "f-chosen");
        }
        sheet.text((area.x, top + 13), name, Font::Strong, "ink-full");
        sheet.button(
            row,
            format!("Choose the kind of copy: {name}"),
            is_chosen,
            vec![("kind", index as u32)],
        );
        let (Some(history), Some(cells)) = (&histories[index], &table[index]) else { continue };
        let (note, ink) = match history.setup.kind {
            _ if history.is_slowed() => (format!("slowed to {}", byte_rate(history.write_rate)), "ink-warn"),
            Protection::HyperV => (format!("every {}", duration(history.setup.interval)), ""),
            Protection::Synchronous | Protection::Asynchronous => (kilometres(history.setup.distance_km), ""),
            Protection::None => (String::new(), ""),
        };
        sheet.text_before((area.right(), top + 13), &note, Font::Note, ink);
        for (column, ((text, span), (_, class, least))) in cells.iter().zip(COLUMNS).enumerate() {
            let spans = table.iter().flatten().map(|it| it[column].1).filter(|it| *it < SimDuration::MAX);
            let (place, longest) = (places[column], spans.fold(least, SimDuration::max));
            sheet.text((place.x, top + 28), text, Font::Note, "ink-full");
            if has_bars && !span.is_zero() {
                let width = scaled(place.width, span.as_nanos(), longest.as_nanos()).max(1);
                sheet.rect(Rect::new(place.x, top + 33, width, 5), 1, class);
            }
        }
    }
}

pub(super) fn describe(sheet: &mut Sheet, histories: &[Option<Rc<History>>]) {
    let row = |((_, name), history): ((_, &str), &Option<Rc<History>>)| {
        Some([name.to_owned()].into_iter().chain(cells(history.as_ref()?).map(|it| it.0)).collect())
    };
    let columns = ["Kind of copy", COLUMNS[0].0, COLUMNS[1].0, COLUMNS[2].0];
    sheet.description.table(TITLE, &columns, KINDS.into_iter().zip(histories).filter_map(row).collect());
}
