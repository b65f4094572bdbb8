//! Rows of bars over one axis of time.

use plotters::coord::Shift;
use plotters::drawing::{DrawingArea, DrawingAreaErrorKind};
use plotters::element::{PathElement, Rectangle};
use plotters::prelude::{DrawingBackend, IntoFont};
use plotters::style::TextStyle;
use plotters::style::text_anchor::{HPos, Pos, VPos};

use crate::metrics;
use crate::style::Style;
use crate::ticks;

pub(crate) type Area<DB> = DrawingArea<DB, Shift>;
pub(crate) type DrawResult<DB> = Result<(), DrawingAreaErrorKind<<DB as DrawingBackend>::ErrorType>>;

pub(crate) const FONT_PX: u32 = 12;
/// Below the rows, for the axis and its numbers.
pub(crate) const AXIS: u32 = 28;
/// The shortest time axis, so that it reads in seconds from the start.
pub(crate) const SHORTEST_NS: u64 = 1_000_000_000;
/// The narrowest name column fits the word "simulated" in the corner of an export.
pub(crate) const NAMES_MIN: i32 = 72;
const NAMES_MAX: i32 = 150;

/// Maps times since the start to pixels.
pub(crate) struct Scale {
    pub(crate) span_ns: u64,
    pub(crate) from: i32,
    pub(crate) to: i32,
    /// Each tick's offset from the start, and its label.
    marks: Vec<(u64, String)>,
}

impl Scale {
    /// `span_ns` from zero to a round number, in a drawing of this width with room for names at the left.
    pub(crate) fn of(span_ns: u64, left: i32, width: u32) -> Scale {
        let axis = ticks::time(span_ns.max(SHORTEST_NS), max_tick_count(width));
        let last = metrics::width(&axis.mark_text(axis.end), FONT_PX) as i32;
        let marks = axis.marks.iter().map(|at| (*at, axis.mark_text(*at))).collect();
        Scale { span_ns: axis.end, from: left, to: width as i32 - last / 2 - 6, marks }
    }

    /// From one moment to another, with room at both sides; the numbers are those of the simulated clock.
    pub(crate) fn between(from_ns: u64, to_ns: u64, (left, right): (i32, i32), width: u32) -> Scale {
        let span_ns = to_ns.saturating_sub(from_ns).max(SHORTEST_NS);
        let marks = ticks::clock_marks(from_ns, from_ns + span_ns, max_tick_count(width));
        let marks = marks.into_iter().map(|(at, text)| (at - from_ns, text)).collect();
        Scale { span_ns, from: left, to: width as i32 - right, marks }
    }

    /// Replaces the text of each tick.
    pub(crate) fn labelled(mut self, label: fn(u64) -> String) -> Scale {
        self.marks.iter_mut().for_each(|(at, text)| *text = label(*at));
        self
    }

    pub(crate) fn x(&self, since_ns: u64) -> i32 {
        let share = i128::from(since_ns.min(self.span_ns)) * i128::from(self.to - self.from);
        self.from + i32::try_from(share / i128::from(self.span_ns)).unwrap_or(0)
    }

    pub(crate) fn draw_axis<DB: DrawingBackend>(&self, area: &Area<DB>, y: i32) -> DrawResult<DB> {
        area.draw(&PathElement::new(vec![(self.from, y), (self.to, y)], Style::Axis.stroke(1)))?;
        for (at, text) in &self.marks {
            let x = self.x(*at);
            area.draw(&PathElement::new(vec![(x, y), (x, y + 4)], Style::Axis.stroke(1)))?;
            area.draw_text(text, &text_style(Style::Note, HPos::Center), (x, y + 12))?;
        }
        Ok(())
    }
}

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

fn max_tick_count(width: u32) -> u64 {
    u64::from(width / 110).max(2)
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
