//! What all charts share: texts, legends, and bars that have no axis.
//!
//! The legend is our own, because plotters measures its legends through the page, with a style that the page's policy
//! forbids.

use plotters::coord::Shift;
use plotters::drawing::{DrawingArea, DrawingAreaErrorKind};
use plotters::element::Rectangle;
use plotters::prelude::{DrawingBackend, IntoFont};
use plotters::style::TextStyle;
use plotters::style::text_anchor::{HPos, Pos, VPos};

use crate::metrics;
use crate::style::Style;

pub(crate) type Area<DB> = DrawingArea<DB, Shift>;
pub(crate) type DrawResult<DB> = Result<(), DrawingAreaErrorKind<<DB as DrawingBackend>::ErrorType>>;

pub(crate) const FONT_PX: u32 = 12;
/// Below the rows, for the axis and its numbers.
pub(crate) const AXIS: u32 = 28;
/// The narrowest name column fits the word "simulated" in the corner of an export.
pub(crate) const NAMES_MIN: i32 = 72;
const NAMES_MAX: i32 = 150;

/// A legend entry: its text, the text's style, and an optional swatch (style and half height).
pub(crate) type LegendEntry = (String, Style, Option<(Style, i32)>);

/// Width of a swatch, and the gaps beside it.
const SWATCH: i32 = 10;
const GAP: i32 = 6;
/// Line height of a legend.
const LINE: i32 = 20;

/// Entries one after the other, in as many lines as they need.
pub(crate) struct Legend {
    placed: Vec<(LegendEntry, (i32, i32))>,
    /// The middle of the last line.
    pub(crate) end: i32,
}

impl Legend {
    /// The first line has its middle at `top`.
    pub(crate) fn new(
        entries: impl Iterator<Item = LegendEntry>,
        (left, top): (i32, i32),
        width: u32,
    ) -> Legend {
        let (mut placed, mut x, mut y) = (Vec::new(), left, top);
        for entry in entries {
            let needs = metrics::width(&entry.0, FONT_PX) as i32 + entry.2.map_or(0, |_| SWATCH + GAP);
            if x + needs > width as i32 && x > left {
                (x, y) = (left, y + LINE);
            }
            placed.push((entry, (x, y)));
            x += needs + 3 * GAP;
        }
        Legend { placed, end: y }
    }

    pub(crate) fn draw<DB: DrawingBackend>(self, area: &Area<DB>) -> DrawResult<DB> {
        for ((text, style, swatch), (mut x, y)) in self.placed {
            if let Some((style, half)) = swatch {
                bar(area, (x, x + SWATCH), (y, half), style)?;
                x += SWATCH + GAP;
            }
            area.draw_text(&text, &text_style(style, HPos::Left), (x, y))?;
        }
        Ok(())
    }
}

/// The width of the column of names, in a drawing that is `width` wide.
pub(crate) fn name_column<'a>(names: impl Iterator<Item = &'a String>, gap: i32, width: i32) -> i32 {
    let widest = names.map(|name| metrics::width(name, FONT_PX) as i32 + gap).max().unwrap_or(0);
    widest.min(width / 3).clamp(NAMES_MIN, NAMES_MAX)
}

/// A bar, `half` pixels above and below `y`.
pub(crate) fn bar<DB: DrawingBackend>(
    area: &Area<DB>,
    (left, right): (i32, i32),
    (y, half): (i32, i32),
    style: Style,
) -> DrawResult<DB> {
    if right <= left {
        return Ok(());
    }
    area.draw(&Rectangle::new([(left, y - half), (right, y + half)], style.fill()))
}

/// The style for vertically centred text.
pub(crate) fn text_style(style: Style, h_pos: HPos) -> TextStyle<'static> {
    ("sans-serif", FONT_PX).into_font().color(&style.color()).pos(Pos::new(h_pos, VPos::Center))
}
