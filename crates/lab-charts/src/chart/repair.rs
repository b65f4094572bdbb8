//! What a storage pool still has to copy, over time.

use plotters::element::Circle;
use plotters::prelude::DrawingBackend;

use crate::axis::Axis;
use crate::plot::{Frame, LAST_LABEL};
use crate::series::{Point, point_before, thin};
use crate::strip::{AXIS, Area, DrawResult};
use crate::style::Style;
use crate::table::Table;

pub const TITLE: &str = "Left to copy";
pub const ABOUT: &str =
    "The line rises while drives miss writes, and falls during a repair. The dashed part is a forecast.";

const TOP: i32 = 24;
const FOOT: i32 = 150;
const LEFT: i32 = 60;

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
        let (width, bytes) = (area.dim_in_pixel().0, Axis::bytes(self.peak()));
        let frame = self.frame(width);
        let mut plot = frame.amounts(area, bytes)?;
        let (last, value) = (self.ends().1, |(at, left): Point| (at, bytes.value(left)));
        plot.line([last, self.forecast_end()].map(value), Style::Limit)?;
        plot.line(
            thin(&self.points, frame.time.from, frame.time.to, width).into_iter().map(value),
            Style::Line,
        )?;
        area.draw(&Circle::new(plot.place(value(last)), 4, Style::Now.fill()))
    }

    pub(super) fn readout(&self, width: u32, point: (i32, i32)) -> Option<String> {
        let at = self.frame(width).time_at(point).filter(|at| *at <= self.ends().1.0)?;
        let (time, left) = point_before(&self.points, at)?;
        Some(format!("{}: {} left", lab_text::clock(time), lab_text::bytes(left)))
    }

    fn frame(&self, width: u32) -> Frame {
        let time = Axis::time(self.ends().0.0, self.forecast_end().0);
        Frame::new(time, (LEFT, width as i32 - LAST_LABEL), (TOP, FOOT))
    }

    fn forecast_end(&self) -> Point {
        let last = self.ends().1;
        self.forecast
            .map_or(last, |(time, bytes)| (last.0.saturating_add(time), last.1.saturating_sub(bytes)))
    }

    fn ends(&self) -> (Point, Point) {
        self.points.first().copied().zip(self.points.last().copied()).unwrap_or_default()
    }

    fn peak(&self) -> u64 {
        self.points.iter().map(|point| point.1).max().unwrap_or(0)
    }
}
