//! What a storage pool still has to copy, over time.

use plotters::element::{Circle, PathElement};
use plotters::prelude::DrawingBackend;
use plotters::style::text_anchor::HPos;

use crate::series::{Point, thin};
use crate::strip::{AXIS, Area, DrawResult, Scale, text_style};
use crate::style::Style;
use crate::table::Table;
use crate::ticks;

pub const TITLE: &str = "Left to copy";
pub const ABOUT: &str =
    "The line rises while drives miss writes, and falls during a repair. The dashed part is a forecast.";

const TOP: i32 = 24;
const FOOT: i32 = 150;
const MARGINS: (i32, i32) = (60, 28);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Repair {
    /// Simulated nanoseconds and bytes, in order of time.
    pub points: Vec<Point>,
    /// The time that the running jobs still need, and the bytes that they will copy.
    pub forecast: Option<Point>,
}

impl Repair {
    pub fn table(&self) -> Table {
        let rows =
            self.points.iter().map(|(at, left)| vec![lab_text::seconds(*at), (left >> 20).to_string()]);
        Table { rows: rows.collect(), ..Table::new(&["Time (simulated s)", "Left (MB)"]) }
    }

    pub fn summary(&self) -> String {
        let (first, last) = self.ends();
        let left = lab_text::bytes(last.1);
        match self.forecast {
            Some((time, _)) => {
                format!("{left} is left to copy, which will take another {}.", lab_text::duration(time))
            }
            None if last.1 > 0 => format!("{left} is waiting to be copied, and no job is running."),
            None => format!(
                "Nothing is left to copy. The backlog peaked at {} and was cleared after {}.",
                lab_text::bytes(self.peak()),
                lab_text::duration(last.0 - first.0)
            ),
        }
    }

    pub fn height(&self, _width: u32) -> Option<u32> {
        Some(FOOT as u32 + AXIS)
    }

    pub fn draw<DB: DrawingBackend>(&self, area: &Area<DB>) -> DrawResult<DB> {
        let (width, (first, last)) = (area.dim_in_pixel().0, self.ends());
        let end = self
            .forecast
            .map_or(last, |(time, bytes)| (last.0.saturating_add(time), last.1.saturating_sub(bytes)));
        let (scale, axis) = (Scale::between(first.0, end.0, MARGINS, width), ticks::bytes(self.peak(), 4));
        let y =
            |bytes: u64| FOOT - (i128::from(bytes) * i128::from(FOOT - TOP) / i128::from(axis.end)) as i32;
        let place = |(at, bytes): Point| (scale.x(at - first.0), y(bytes));
        for &mark in &axis.marks {
            area.draw(&PathElement::new(
                vec![(scale.from, y(mark)), (scale.to, y(mark))],
                Style::Grid.stroke(1),
            ))?;
            area.draw_text(
                &axis.mark_text(mark),
                &text_style(Style::Note, HPos::Right),
                (scale.from - 8, y(mark)),
            )?;
        }
        scale.draw_axis(area, FOOT)?;
        let line: Vec<_> = thin(&self.points, first.0, end.0, width).into_iter().map(place).collect();
        area.draw(&PathElement::new(vec![place(last), place(end)], Style::Limit.stroke(1)))?;
        area.draw(&PathElement::new(line, Style::Line.stroke(2)))?;
        area.draw(&Circle::new(place(last), 4, Style::Now.fill()))
    }

    fn ends(&self) -> (Point, Point) {
        self.points.first().copied().zip(self.points.last().copied()).unwrap_or_default()
    }

    fn peak(&self) -> u64 {
        self.points.iter().map(|point| point.1).max().unwrap_or(0)
    }
}
