//! The charts that a figure draws inside its sheet.

use plotters::drawing::IntoDrawingArea;

use crate::Style;
use crate::axis::Axis;
use crate::plot::Frame;
use crate::series::Point;
use crate::strip::{Area, DrawResult};
use crate::svg::{Size, Svg};

/// Below the plot, for the labels of time.
pub const FOOT: i32 = 19;
/// Left of the plot, for labels of bytes or short names.
pub const GUTTER: i32 = 56;
/// Above the plot, for half of the topmost label.
pub const HEAD: i32 = 6;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TimeLabels {
    /// The chart does not give away how long the run will take.
    #[default]
    Hidden,
    /// Such as `20 s`.
    Spans,
    /// Such as `0:05:00`.
    Clock,
}

/// An axis from 0 to `end_ns`.
#[derive(Clone, Copy, Debug, Default)]
pub struct Time {
    pub end_ns: u64,
    pub labels: TimeLabels,
    /// The pixels left and right of the plot.
    pub margins: (i32, i32),
}

/// Bytes over time.
#[derive(Clone, Debug, Default)]
pub struct Amounts {
    pub time: Time,
    pub most_bytes: u64,
    /// The top of the chart stands for no particular number of bytes.
    pub hides_bytes: bool,
    pub areas: Vec<(Style, Vec<Point>)>,
    pub lines: Vec<(Style, Vec<Point>)>,
}

/// Named rows of bars over time.
#[derive(Clone, Debug, Default)]
pub struct Lanes<'a> {
    pub time: Time,
    /// The pixels from one row to the next.
    pub pitch: i32,
    pub names: Vec<&'a str>,
    pub bars: Vec<Bar>,
}

#[derive(Clone, Copy, Debug)]
pub struct Bar {
    pub row: usize,
    pub span_ns: (u64, u64),
    /// How much of the row's height it fills.
    pub percent: u32,
    pub style: Style,
}

impl Time {
    fn frame(self, size: Size, (top, bottom): (i32, i32)) -> Frame {
        let edges = (self.margins.0, size.width as i32 - self.margins.1);
        let label: fn(&Axis, u64) -> String = match self.labels {
            TimeLabels::Hidden => |_, _| String::new(),
            TimeLabels::Spans => Axis::clock_text,
            TimeLabels::Clock => |_, at| {
                let seconds = at / 1_000_000_000;
                format!("{}:{:02}:{:02}", seconds / 3_600, seconds / 60 % 60, seconds % 60)
            },
        };
        Frame { label, ..Frame::new(Axis::time(0, self.end_ns), edges, (top, bottom)) }
    }
}

impl Amounts {
    /// The elements of SVG.
    pub fn elements(&self, size: Size) -> String {
        let (frame, bytes) =
            (self.time.frame(size, (HEAD, size.height as i32 - FOOT)), Axis::bytes(self.most_bytes));
        let values =
            |points: &[Point]| Vec::from_iter(points.iter().map(|(at, amount)| (*at, bytes.value(*amount))));
        write(size, |area| {
            let mut plot = if self.hides_bytes {
                frame.unlabelled_amounts(area, bytes)?
            } else {
                frame.amounts(area, bytes)?
            };
            self.areas.iter().try_for_each(|(style, corners)| plot.polygon(values(corners), *style))?;
            self.lines.iter().try_for_each(|(style, points)| plot.line(values(points), *style))
        })
    }

    /// The time and the amount at a point of the chart. `None` if the chart keeps either to itself.
    pub fn readout(&self, size: Size, point: (i32, i32)) -> Option<String> {
        let frame = self.time.frame(size, (HEAD, size.height as i32 - FOOT));
        let at =
            frame.time_at(point).filter(|_| self.time.labels != TimeLabels::Hidden && !self.hides_bytes)?;
        let own = self.areas.iter().chain(&self.lines).filter(|it| it.0 != Style::Pinned);
        let amounts = own.flat_map(|it| it.1.array_windows()).filter_map(|&[(from, first), (to, last)]| {
            let part = |amount: u64, span: u64| u128::from(amount) * u128::from(span) / u128::from(to - from);
            (from..to).contains(&at).then(|| (part(first, to - at) + part(last, at - from)) as u64)
        });
        Some(format!("{}: {}", lab_text::duration(at), lab_text::bytes(amounts.max()?)))
    }
}

impl Lanes<'_> {
    /// The elements of SVG. The labels of time take [`FOOT`] more than the rows.
    pub fn elements(&self, width: u32) -> String {
        let bottom = self.names.len() as i32 * self.pitch;
        let size = Size { width, height: (bottom + FOOT) as u32 };
        let middle = |row: usize| row as i32 * self.pitch + self.pitch / 2;
        let rows = Vec::from_iter(self.names.iter().enumerate().map(|(row, name)| (*name, middle(row))));
        write(size, |area| {
            let mut plot = self.time.frame(size, (0, bottom)).rows(area, &rows)?;
            self.bars.iter().try_for_each(|bar| {
                let whole = self.pitch / 2 - 2;
                let half = (whole * bar.percent as i32 / 100).max(1);
                plot.bar(bar.span_ns, 2, (middle(bar.row) + whole - half, half), bar.style)
            })
        })
    }
}

fn write(size: Size, draw: impl for<'a> FnOnce(&Area<Svg<'a>>) -> DrawResult<Svg<'a>>) -> String {
    let mut out = String::new();
    draw(&Svg::new(&mut out, size).into_drawing_area()).expect("the backend writes into a string");
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_readout_follows_the_line_unless_time_is_hidden() {
        let time = Time { end_ns: 100_000_000_000, labels: TimeLabels::Spans, margins: (50, 50) };
        let lines = vec![(Style::Ahead, vec![(0, 4 << 30), (time.end_ns, 0)])];
        let (mut chart, size) =
            (Amounts { time, lines, ..Amounts::default() }, Size { width: 300, height: 100 });
        assert_eq!(chart.readout(size, (150, 40)).as_deref(), Some("50 s: 2 GB"));
        assert_eq!(chart.readout(size, (10, 40)), None);
        chart.time.labels = TimeLabels::Hidden;
        assert_eq!(chart.readout(size, (150, 40)), None);
    }
}
