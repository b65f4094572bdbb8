//! Throughput over time: one row per LUN, all to the same scale.

use plotters::prelude::DrawingBackend;
use plotters::style::text_anchor::HPos;

use crate::axis::Axis;
use crate::metrics;
use crate::plot::Frame;
use crate::series::{Point, point_before, thin};
use crate::strip::{AXIS, Area, DrawResult, FONT_PX, Legend, name_column, text_style};
use crate::style::Style;
use crate::table::Table;

pub const TITLE: &str = "Disk throughput over time";
pub const ABOUT: &str =
    "Each disk has one row, and all rows use the same scale. The number is the disk's peak throughput.";

/// Row height, and the height of the highest rate within it.
const ROW: i32 = 40;
const HIGHEST: i32 = 32;
/// Above the rows, for the names of the branches, or "simulated" in an exported drawing.
const HEAD: i32 = 20;
const GAP: i32 = 8;

/// Times are in nanoseconds of simulated time, rates in bits per second.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Io {
    /// The start of the axis, which is labelled in simulated clock time.
    pub start_ns: u64,
    pub end_ns: u64,
    /// Every LUN that carried anything.
    pub rows: Vec<Row>,
    /// Name of the current branch; used when there is another.
    pub name: String,
    pub other: Option<String>,
}

/// One LUN.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Row {
    pub name: String,
    /// The disk's rate changes in the current branch. The last point marks the end.
    pub own: Vec<Point>,
    /// In the compared branch.
    pub other: Vec<Point>,
}

impl Io {
    /// Every rate change, for each branch.
    pub fn table(&self) -> Table {
        let mut table = Table::new(&["Disk", "From (simulated s)", "Carried (Mbps)"]);
        if self.other.is_some() {
            table.header.push("Branch".into());
        }
        for (is_other, branch) in [(false, Some(&self.name)), (true, self.other.as_ref())] {
            for row in &self.rows {
                let points = if is_other { &row.other } else { &row.own };
                let cells = |(at, rate): &Point| {
                    let cells = [row.name.clone(), lab_text::seconds(*at), lab_text::megabits(*rate)];
                    let branch = branch.filter(|_| self.other.is_some());
                    cells.into_iter().chain(branch.cloned()).collect()
                };
                table.rows.extend(points.iter().map(cells));
            }
        }
        table
    }

    pub fn summary(&self) -> String {
        let Some(busiest) = self.rows.iter().rev().max_by_key(|row| peak(&row.own)) else {
            return "Nothing has been read or written yet.".into();
        };
        let describe = |points: &[Point]| {
            format!(
                "at most {}, {} on average",
                lab_text::rate(peak(points)),
                lab_text::rate(average(points))
            )
        };
        let mut out = format!("{} carried {}", busiest.name, describe(&busiest.own));
        if let Some(name) = &self.other {
            out += &format!("; in {name} {}", describe(&busiest.other));
        }
        out + "."
    }

    pub fn height(&self, _width: u32) -> Option<u32> {
        Some((HEAD + self.rows.len() as i32 * ROW) as u32 + AXIS)
    }

    pub fn draw<DB: DrawingBackend>(&self, area: &Area<DB>) -> DrawResult<DB> {
        let (width, _) = area.dim_in_pixel();
        let frame = self.frame(width);
        let highest = self.rows.iter().map(|row| peak(&row.own).max(peak(&row.other))).max().unwrap_or(0);
        let names = self.other.iter().flat_map(|other| {
            let name = |name: &str| metrics::shortened(name, (width as i32 - frame.left) as u32 / 2, FONT_PX);
            [
                (name(&self.name), Style::Note, Some((Style::Mine, 5))),
                (name(other), Style::Other, Some((Style::Other, 1))),
            ]
        });
        Legend::new(names, (frame.left, HEAD / 2 - 1), width).draw(area)?;
        let foot_of = |index: i32| HEAD + (index + 1) * ROW - 4;
        let names = Vec::from_iter(
            (0..).zip(&self.rows).map(|(index, row)| (&*row.name, foot_of(index) - HIGHEST / 2)),
        );
        let mut plot = frame.rows(area, &names)?;
        for (index, row) in (0..).zip(&self.rows) {
            let (foot, text) = (foot_of(index), lab_text::rate(peak(&row.own)));
            area.draw_text(&text, &text_style(Style::Note, HPos::Right), (width as i32, foot - HIGHEST / 2))?;
            let own = corners(&row.own, highest, foot, &frame);
            if let (Some(first), Some(last)) = (own.first(), own.last()) {
                plot.polygon(own.iter().copied().chain([(last.0, foot), (first.0, foot)]), Style::Mine)?;
            }
            plot.line(corners(&row.other, highest, foot, &frame), Style::Other)?;
            plot.line([(frame.time.from, foot), (frame.time.to, foot)], Style::Grid)?;
        }
        Ok(())
    }

    pub(super) fn readout(&self, width: u32, point: (i32, i32)) -> Option<String> {
        let at = self.frame(width).time_at(point)?;
        let row = self.rows.get(((point.1 - HEAD) / ROW) as usize)?;
        let rate = point_before(&row.own, at).map_or(0, |point| point.1);
        Some(format!("{}: {}, {}", lab_text::clock(at), row.name, lab_text::rate(rate)))
    }

    fn frame(&self, width: u32) -> Frame {
        let left = name_column(self.rows.iter().map(|row| &row.name), GAP, width as i32);
        let label_width = |row: &Row| metrics::width(&lab_text::rate(peak(&row.own)), FONT_PX) as i32;
        let right = width as i32 - self.rows.iter().map(label_width).max().unwrap_or(0) - 2 * GAP;
        Frame::new(
            Axis::time(self.start_ns, self.end_ns),
            (left, right),
            (HEAD, HEAD + self.rows.len() as i32 * ROW),
        )
    }
}

/// The corners of a row's step line, whose foot is at this pixel. A rate holds until the next point.
fn corners(points: &[Point], highest: u64, foot: i32, frame: &Frame) -> Vec<(u64, i32)> {
    let mut corners: Vec<(u64, i32)> = Vec::new();
    for (at, rate) in thin(points, frame.time.from, frame.time.to, (frame.right - frame.left).unsigned_abs())
    {
        let height = u128::from(rate) * HIGHEST as u128 / u128::from(highest.max(1));
        corners.extend(corners.last().map(|last| (at, last.1)));
        corners.push((at, foot - height as i32));
    }
    corners
}

fn peak(points: &[Point]) -> u64 {
    points.iter().map(|point| point.1).max().unwrap_or(0)
}

/// The time-weighted average rate.
fn average(points: &[Point]) -> u64 {
    let (Some(first), Some(last)) = (points.first(), points.last()) else { return 0 };
    let carried = points.windows(2).map(|pair| u128::from(pair[0].1) * u128::from(pair[1].0 - pair[0].0));
    let average = carried.sum::<u128>().checked_div(u128::from(last.0 - first.0)).unwrap_or(0);
    u64::try_from(average).unwrap_or(u64::MAX)
}
