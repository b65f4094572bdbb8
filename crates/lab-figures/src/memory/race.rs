//! What lies between the hosts: the link, the race of the two rates, and what users feel.

use lab_stage::drawing::{Font, Rect};
use lab_view::mark::Mark;
use lab_view::moves::{Kind, MemoryCopy, RateLimit, StepKind};

use super::{Picture, words};
use crate::sheet::{Sheet, scaled, span};

/// The height of the link.
pub(super) const LINK: i32 = 18;
/// The height of the rest.
pub(super) const HEIGHT: i32 = 92;
/// From one packet on the link to the next.
const PACKETS_APART: i32 = 24;
/// How many packets pass during a step.
const PACKETS_PER_STEP: i32 = 12;

pub(super) fn draw_link(sheet: &mut Sheet, area: Rect, picture: &Picture<'_>) {
    let is_cut = picture.shown.copy.is_some_and(|copy| copy.limit == RateLimit::Cut);
    let step = picture.step().filter(|step| step.size.0 > 0 && !is_cut);
    sheet.rect(area, 0, if step.is_some() { "f-link" } else { "f-empty" });
    let Some(step) = step else { return };
    let shift = scaled(PACKETS_PER_STEP * PACKETS_APART, picture.so_far(step, step.copied).0, step.size.0)
        % PACKETS_APART;
    let places = (area.x + shift..area.right() - 10).step_by(PACKETS_APART as usize);
    sheet.rects(places.map(|x| Rect::new(x, area.y + 4, 10, 10)), "page-sending");
}

pub(super) fn draw(sheet: &mut Sheet, area: Rect, picture: &Picture<'_>) {
    // The rates and the users' state would answer a lecture's question.
    if !sheet.tells_result() && picture.now() <= picture.shown.started() {
        return;
    }
    let rates = Rect { y: area.y + 4, height: 64, ..area };
    match (picture.shown.copy, picture.shown.kind) {
        (Some(copy), _) => draw_rates(sheet, rates, picture, copy),
        (None, Kind::Storage) => {
            _ = sheet.paragraph(
                rates,
                "Only the files move. The VM's memory stays on the same host.",
                Font::Note,
                "",
            )
        }
        (None, _) => {
            sheet.paragraph(
                rates,
                "The memory goes through shared storage. Network speed and write rate do not matter.",
                Font::Note,
                "",
            );
        }
    }
    let waited = picture.shown.downtime_by(picture.now());
    let (mark, feeling) = match picture.step().map(|step| step.kind) {
        Some(step) if step.is_downtime() => (Mark::Bad, format!("Users are waiting: {}", span(waited))),
        Some(StepKind::Setup | StepKind::Pass(_) | StepKind::CopyFiles) => {
            (Mark::Ok, "Users are served".to_owned())
        }
        _ if waited.is_zero() => (Mark::Ok, "Users did not wait".to_owned()),
        _ if words::breaks_connections(waited) => {
            (Mark::Bad, format!("Users waited {}: disconnected", span(waited)))
        }
        _ => (Mark::Ok, format!("Users waited {}", span(waited))),
    };
    sheet.status((area.x, area.y + HEIGHT - 8), mark, &feeling);
    sheet.say(&format!("{feeling}."));
}

fn draw_rates(sheet: &mut Sheet, area: Rect, picture: &Picture<'_>, copy: MemoryCopy) {
    let writer = format!("{} changes", Font::Note.fit_name(picture.shown.name.as_str(), 80));
    let sender = if copy.is_compressed { "Sent with compression" } else { "The network sends" };
    let rows = [(sender, copy.sends, "page-sending"), (writer.as_str(), copy.changes, "page-again")];
    for (y, (label, rate, class)) in (area.y + 11..).step_by(25).zip(rows) {
        let text = words::per_second(rate);
        sheet.text((area.x, y), label, Font::Note, "");
        sheet.text_before((area.right(), y), &text, Font::Strong, "ink-full");
        sheet.rect(
            Rect::new(area.x, y + 4, scaled(area.width, rate.0, copy.sends.max(copy.changes).0).max(2), 7),
            2,
            class,
        );
        sheet.say(&format!("{label} {text}."));
    }
    if copy.sends.0 > 0 || copy.limit == RateLimit::Cut {
        let limit = words::limit(copy.limit);
        let ink = if matches!(copy.limit, RateLimit::Network(_)) { "" } else { "ink-warn" };
        sheet.text((area.x, area.y + 62), &limit, Font::Note, ink);
        sheet.say(&format!("{limit}."));
    }
}
