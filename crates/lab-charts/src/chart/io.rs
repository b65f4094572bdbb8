//! Throughput over time: one row per LUN, all to the same scale.

use plotters::element::{PathElement, Polygon};
use plotters::prelude::DrawingBackend;
use plotters::style::text_anchor::HPos;

use crate::metrics;
use crate::series::{Point, thin};
use crate::strip::{AXIS, Area, DrawResult, FONT_PX, Legend, Scale, name_column, text_style};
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
        let left = name_column(self.rows.iter().map(|row| &row.name), GAP, width as i32);
        let label_width = |row: &Row| metrics::width(&lab_text::rate(peak(&row.own)), FONT_PX) as i32;
        let right = self.rows.iter().map(label_width).max().unwrap_or(0) + 2 * GAP;
        let scale = Scale::between(self.start_ns, self.end_ns, (left, right), width);
        let highest = self.rows.iter().map(|row| peak(&row.own).max(peak(&row.other))).max().unwrap_or(0);
        let names = self.other.iter().flat_map(|other| {
            let name = |name: &str| metrics::shortened(name, (width as i32 - left) as u32 / 2, FONT_PX);
            [
                (name(&self.name), Style::Note, Some((Style::Mine, 5))),
                (name(other), Style::Other, Some((Style::Other, 1))),
            ]
        });
        Legend::new(names, (left, HEAD / 2 - 1), width).draw(area)?;
        for (index, row) in self.rows.iter().enumerate() {
            let foot = HEAD + (index as i32 + 1) * ROW - 4;
            let middle = foot - HIGHEST / 2;
            let name = metrics::shortened(&row.name, (left - GAP) as u32, FONT_PX);
            area.draw_text(&name, &text_style(Style::Note, HPos::Left), (0, middle))?;
            let text = lab_text::rate(peak(&row.own));
            area.draw_text(&text, &text_style(Style::Note, HPos::Right), (width as i32, middle))?;
            let corners = |points: &[Point]| self.corners(points, highest, foot, &scale);
            let own = corners(&row.own);
            if let (Some(first), Some(last)) = (own.first(), own.last()) {
                let ends = [(last.0, foot), (first.0, foot)];
                let outline: Vec<(i32, i32)> = own.iter().copied().chain(ends).collect();
                area.draw(&Polygon::new(outline, Style::Mine.fill()))?;
            }
            area.draw(&PathElement::new(corners(&row.other), Style::Other.stroke(2)))?;
            let floor = vec![(scale.from, foot), (scale.to, foot)];
            area.draw(&PathElement::new(floor, Style::Grid.stroke(1)))?;
        }
        scale.draw_axis(area, HEAD + self.rows.len() as i32 * ROW)
    }

    /// The corners of the step line in pixels. A rate holds until the next point.
    fn corners(&self, points: &[Point], highest: u64, foot: i32, scale: &Scale) -> Vec<(i32, i32)> {
        let columns = (scale.to - scale.from).unsigned_abs();
        let points = thin(points, self.start_ns, self.end_ns, columns);
        let y = |rate: u64| {
            let share = u128::from(rate) * HIGHEST as u128 / u128::from(highest.max(1));
            foot - i32::try_from(share).unwrap_or(0)
        };
        let mut corners: Vec<(i32, i32)> = Vec::with_capacity(2 * points.len());
        for (at, rate) in points {
            let x = scale.x(at.saturating_sub(self.start_ns));
            corners.extend(corners.last().map(|last| (x, last.1)));
            corners.push((x, y(rate)));
        }
        corners
    }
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
