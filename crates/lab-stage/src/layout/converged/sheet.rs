//! The members of the open team, as cards in a row of their own.

use lab_view::mark::Mark;

use crate::drawing::{Font, Item, Rect};
use crate::layout::canvas::{Canvas, Depth, fill, ink, note_font};
use crate::layout::plan::{EDGE, GROUP_PAD, HostPlace, Plan};
use crate::layout::spaces::fitting_clauses;
use crate::scene::converged::{Bundle, Converged, Member};

const HEADING: i32 = 25;
const PAD: i32 = 6;
const LINE: i32 = 14;
const NARROWEST_CARD: i32 = 150;
const WIDEST_CARD: i32 = 260;
/// From the edge of a card to its words.
const INDENT: i32 = 8;
/// The furthest that the sheet points to its host.
const LONGEST_POINTER: i32 = 44;
/// Above the selected member, for the button that pulls it. Below, it would appear under the pointer.
const BUTTON: i32 = 32;

struct Grid {
    columns: usize,
    card_width: i32,
    /// Of each row of cards.
    heights: Vec<i32>,
    selected_row: Option<usize>,
}

impl Grid {
    fn new(all: &Converged, bundle: &Bundle, frame_width: i32) -> Grid {
        let (room, count) = (frame_width - 2 * (EDGE + GROUP_PAD) - PAD, bundle.members.len());
        let rows = count.div_ceil((room / (NARROWEST_CARD + PAD)).max(1) as usize);
        let columns = count.div_ceil(rows);
        let card_width = (room / columns as i32 - PAD).clamp(2 * INDENT, WIDEST_CARD);
        let height = |member: &Member| 23 + LINE * member_lines(all, member, card_width).len() as i32;
        let heights =
            bundle.members.chunks(columns).map(|row| row.iter().map(height).max().unwrap_or(0)).collect();
        let selected_row = bundle.members.iter().position(|member| member.is_selected).map(|at| at / columns);
        Grid { columns, card_width, heights, selected_row }
    }

    /// From the top of the sheet to this row.
    fn top(&self, row: usize) -> i32 {
        let for_button = if self.selected_row.is_some_and(|selected| selected <= row) { BUTTON } else { 0 };
        HEADING + for_button + self.heights[..row].iter().map(|height| height + PAD).sum::<i32>()
    }
}

pub(super) fn height(all: &Converged, bundle: &Bundle, frame_width: i32) -> i32 {
    let grid = Grid::new(all, bundle, frame_width);
    grid.top(grid.heights.len())
}

pub(super) fn draw(
    canvas: &mut Canvas,
    plan: &Plan<'_>,
    all: &Converged,
    place: &HostPlace<'_>,
    bundle: &Bundle,
) {
    let (row, grid) =
        (plan.rows.sheet.grown(-GROUP_PAD, 0), Grid::new(all, bundle, plan.rows.sheet.width + 2 * EDGE));
    let width = grid.columns as i32 * (grid.card_width + PAD) + PAD;
    let rect =
        Rect { x: (place.rect.centre().0 - width / 2).min(row.right() - width).max(row.x), width, ..row };
    canvas.add(Depth::Machine, draw_team_frame(bundle, rect, place.rect));
    for (at, member) in bundle.members.iter().enumerate() {
        let (row, column) = (at / grid.columns, (at % grid.columns) as i32);
        let x = rect.x + PAD + column * (grid.card_width + PAD);
        canvas.add(
            Depth::Front,
            draw_member_card(
                all,
                member,
                Rect::new(x, rect.y + grid.top(row), grid.card_width, grid.heights[row]),
            ),
        );
    }
}

fn draw_team_frame(bundle: &Bundle, rect: Rect, host: Rect) -> Item {
    let mut item =
        Item::boxed(&bundle.label, "d-switch", rect, 10).prefixed("members").with_class("net-client", true);
    let about = format!("{}, {}", bundle.speed, bundle.about);
    item.spoken = format!("Members of {}, {about}", bundle.label.name);
    let left = 18 + item.name((10, 17), &bundle.label.name, rect.width - 20);
    item.text((left, 17), fitting_clauses(Font::Note, &about, rect.width - left - 8), Font::Note, "");
    if rect.y - host.bottom() <= LONGEST_POINTER {
        let class = if bundle.label.mark == Mark::Ok { "d-joint" } else { fill(bundle.label.mark) };
        item.path((host.centre().0 - rect.x, 0), "M-8 0L0-7 8 0Z", class);
    }
    item
}

fn draw_member_card(all: &Converged, member: &Member, rect: Rect) -> Item {
    let (label, right) = (&member.label, rect.width - INDENT);
    let (mut item, font) = (Item::boxed(label, "d-chip", rect, 6), note_font(label.mark));
    item.mark((INDENT - 1, 6), label.mark);
    let state = font.width(label.note.split(", ").next().unwrap_or_default());
    let left = 30 + item.name((23, 16), &label.name, right - 30 - state);
    item.text((left, 16), fitting_clauses(font, &label.note, right - left), font, ink(label.mark));
    for (row, (text, font, class)) in (1..).zip(member_lines(all, member, rect.width)) {
        item.text((INDENT, 17 + row * LINE), text, font, class);
    }
    item
}

/// Under a member's name: its port, who rides on it, and who of them gets nowhere.
fn member_lines(all: &Converged, member: &Member, width: i32) -> Vec<(String, Font, &'static str)> {
    let riders = (!member.riders.is_empty()).then(|| format!("Carries {}", member.riders.join(", ")));
    let blocks = all.blocks.iter().filter(|block| block.label.object == member.label.object);
    let texts = [(&member.port, Font::Note, "")]
        .into_iter()
        .chain(riders.iter().map(|riders| (riders, Font::Note, "ink-full")))
        .chain(blocks.map(|block| (&block.label.note, Font::Strong, ink(Mark::Bad))));
    texts
        .flat_map(|(text, font, class)| {
            font.wrap(text, width - 2 * INDENT, 3).into_iter().map(move |line| (line, font, class))
        })
        .collect()
}
