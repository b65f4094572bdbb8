//! Downtime by cause: one strip per VM over time, worst first.

use lab_text::{duration, seconds};
use plotters::prelude::DrawingBackend;
use plotters::style::text_anchor::HPos;

use crate::axis::Axis;
use crate::metrics;
use crate::plot::{Frame, LAST_LABEL, Rows};
use crate::strip::{AXIS, Area, DrawResult, FONT_PX, Legend, NAMES_MIN, name_column, text_style};
use crate::style::Style;
use crate::table::Table;

pub const TITLE: &str = "Downtime by cause";
pub const ABOUT: &str =
    "Thin line: the VM is running. Full block: its users are cut off. Half block: the VM is running slowly.";

/// The most strips drawn. The rest are only counted.
pub const MOST_DRAWN: usize = 20;
/// Row height. When two branches are compared, a row holds two strips.
const ROW: i32 = 24;
const ROW_OF_TWO: i32 = 40;
/// Half the height of a block. Blocks are thinner for causes that are not downtime.
const HALF: i32 = 6;
/// Line height of the legend.
const LINE: i32 = 20;
const GAP: i32 = 6;
/// The minimum width, which keeps short outages visible.
const NARROWEST: i32 = 2;

/// Times are in nanoseconds of simulated time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Availability {
    /// The start of the axis, which is labelled in simulated clock time.
    pub start_ns: u64,
    /// The present.
    pub end_ns: u64,
    /// The causes in legend and column order. Spans refer to them by index.
    pub causes: Vec<Cause>,
    /// The cluster's own row, drawn first.
    pub cluster: Option<Row>,
    pub rows: Vec<Row>,
    /// Name of the current branch; used when there is another.
    pub name: String,
    /// The compared branch's name and current time.
    pub other: Option<(String, u64)>,
}

/// A reason why a VM is not fully available.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cause {
    pub word: &'static str,
    pub ink: Style,
    /// Whether this cause counts as downtime.
    pub is_lost: bool,
}

/// One VM, or the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub name: String,
    /// In the current branch, if it ran there.
    pub own: Option<Strip>,
    /// In the compared branch.
    pub other: Option<Strip>,
}

/// A row's history in one branch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Strip {
    /// When the VM first ran.
    pub began_ns: u64,
    /// The periods in which it was not fully up, in order.
    pub spans: Vec<Span>,
}

/// A stretch of time with one cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    pub cause: usize,
    pub from_ns: u64,
    pub to_ns: u64,
}

impl Strip {
    fn time_of(&self, cause: usize) -> u64 {
        self.spans.iter().filter(|span| span.cause == cause).map(|span| span.to_ns - span.from_ns).sum()
    }

    fn lost(&self, causes: &[Cause]) -> u64 {
        let lost = self.spans.iter().filter(|span| causes[span.cause].is_lost);
        lost.map(|span| span.to_ns - span.from_ns).sum()
    }

    /// `41.2 s (detection 14.5 s, restart 26.7 s)`, `38.2 s (blackout)`, `0 s`.
    fn describe_loss(&self, causes: &[Cause]) -> String {
        let lost = self.lost(causes);
        let costly = |index: &usize| causes[*index].is_lost && self.time_of(*index) > 0;
        let parts: Vec<usize> = (0..causes.len()).filter(costly).collect();
        let word = |index: usize| causes[index].word.to_lowercase();
        match parts[..] {
            [] => duration(lost),
            [only] => format!("{} ({})", duration(lost), word(only)),
            _ => {
                let describe = |index: &usize| format!("{} {}", word(*index), duration(self.time_of(*index)));
                let described: Vec<String> = parts.iter().map(describe).collect();
                format!("{} ({})", duration(lost), described.join(", "))
            }
        }
    }
}

impl Availability {
    /// Each VM's time by cause, for each branch.
    pub fn table(&self) -> Table {
        let mut table = Table::new(&["Name"]);
        table.header.extend(self.causes.iter().map(|cause| format!("{} (s)", cause.word)));
        table.header.push("Lost (simulated s)".into());
        let branches = self.other.as_ref().map(|(other, _)| (&self.name, other));
        if branches.is_some() {
            table.header.push("Branch".into());
        }
        let cells = |row: &Row, strip: &Strip, branch: Option<&String>| {
            let causes = (0..self.causes.len()).map(|cause| seconds(strip.time_of(cause)));
            let lost = seconds(strip.lost(&self.causes));
            let first = std::iter::once(row.name.clone()).chain(causes);
            first.chain(std::iter::once(lost)).chain(branch.cloned()).collect()
        };
        for row in self.all_rows() {
            let own = row.own.iter().map(|strip| cells(row, strip, branches.map(|names| names.0)));
            table.rows.extend(own);
            let other = row.other.iter().map(|strip| cells(row, strip, branches.map(|names| names.1)));
            table.rows.extend(other);
        }
        table
    }

    pub fn summary(&self) -> String {
        let mut out = match self.worst(|row| row.own.as_ref()) {
            None => "No VM had downtime".to_owned(),
            Some((worst, strip)) => {
                let count = self.rows.iter().filter(|row| self.lost(row.own.as_ref()) > 0).count();
                let of = if count > 1 {
                    format!(", the most of the {count} VMs with downtime")
                } else {
                    String::new()
                };
                format!("{} lost {}{of}", worst.name, strip.describe_loss(&self.causes))
            }
        };
        if let Some((name, _)) = &self.other {
            let same = self.worst(|row| row.own.as_ref()).and_then(|(worst, _)| worst.other.as_ref());
            out += &match (same, self.worst(|row| row.other.as_ref())) {
                (Some(strip), _) => format!("; in {name} {}", strip.describe_loss(&self.causes)),
                (None, Some((worst, strip))) => {
                    format!("; in {name} {} lost {}", worst.name, strip.describe_loss(&self.causes))
                }
                (None, None) => format!("; in {name} no VM had any"),
            };
        }
        if let Some(cluster) = self.cluster.as_ref().filter(|row| self.lost(row.own.as_ref()) > 0) {
            let strip =
                cluster.own.as_ref().map(|strip| strip.describe_loss(&self.causes)).unwrap_or_default();
            out += &format!("; the cluster itself was down for {strip}");
        }
        out + "."
    }

    /// The height its rows and its legend need.
    pub fn height(&self, width: u32) -> Option<u32> {
        let drawn = self.drawn_rows();
        let note = if self.left_out(&drawn) > 0 { LINE } else { 0 };
        let rows = drawn.len() as i32 * self.row_height();
        Some((rows_top(&self.legend(width)) + rows + note) as u32 + AXIS)
    }

    pub fn draw<DB: DrawingBackend>(&self, area: &Area<DB>) -> DrawResult<DB> {
        let (width, _) = area.dim_in_pixel();
        self.legend(width).draw(area)?;
        let drawn = self.drawn_rows();
        let frame = self.frame(&drawn, width);
        let middles = (frame.top + ROW / 2..).step_by(self.row_height() as usize);
        let names = Vec::from_iter(drawn.iter().map(|row| &*row.name).zip(middles));
        let mut plot = frame.rows(area, &names)?;
        for (row, (_, y)) in drawn.iter().zip(names) {
            let below = y + ROW_OF_TWO - ROW;
            let other = self.other.as_ref().map(|(_, end)| (row.other.as_ref(), *end, below, Style::Other));
            let own = (row.own.as_ref(), self.end_ns, y, Style::Note);
            for (strip, end_ns, y, style) in std::iter::once(own).chain(other) {
                let Some(strip) = strip else { continue };
                self.draw_strip(&mut plot, strip, end_ns, y)?;
                area.draw_text(
                    &duration(strip.lost(&self.causes)),
                    &text_style(style, HPos::Right),
                    (width as i32, y),
                )?;
            }
        }
        let left_out = self.left_out(&drawn);
        if left_out > 0 {
            let y = frame.bottom + AXIS as i32 + LINE / 2 - 3;
            let text = format!("and {left_out} more with no more downtime than these");
            area.draw_text(&text, &text_style(Style::Note, HPos::Left), (frame.left, y))?;
        }
        Ok(())
    }

    /// Draws a thin line for uptime and blocks for the rest. Downtime is drawn on top.
    fn draw_strip<DB: DrawingBackend>(
        &self,
        plot: &mut Rows<'_, DB>,
        strip: &Strip,
        end_ns: u64,
        y: i32,
    ) -> DrawResult<DB> {
        plot.bar((strip.began_ns, end_ns), 0, (y, 1), Style::Good)?;
        for (is_lost, half) in [(false, HALF / 2), (true, HALF)] {
            for span in strip.spans.iter().filter(|span| self.causes[span.cause].is_lost == is_lost) {
                plot.bar((span.from_ns, span.to_ns), NARROWEST, (y, half), self.causes[span.cause].ink)?;
            }
        }
        Ok(())
    }

    pub(super) fn readout(&self, width: u32, point: (i32, i32)) -> Option<String> {
        let drawn = self.drawn_rows();
        let frame = self.frame(&drawn, width);
        let (at, down) = (frame.time_at(point)?, point.1 - frame.top);
        let row = drawn.get((down / self.row_height()) as usize)?;
        let (strip, end_ns) = match &self.other {
            Some((_, end_ns)) if down % ROW_OF_TWO > ROW_OF_TWO / 2 => (row.other.as_ref()?, *end_ns),
            _ => (row.own.as_ref()?, self.end_ns),
        };
        // A short span is drawn wider than it is.
        let slack = frame.time_of(NARROWEST);
        let spans =
            strip.spans.iter().filter(|it| (it.from_ns..it.to_ns.max(it.from_ns + slack)).contains(&at));
        let state = match spans.max_by_key(|it| self.causes[it.cause].is_lost) {
            Some(span) => {
                format!("{} for {}", self.causes[span.cause].word, duration(span.to_ns - span.from_ns))
            }
            None if (strip.began_ns..=end_ns).contains(&at) => "Running".to_owned(),
            None => return None,
        };
        Some(format!("{} at {}: {state}", row.name, lab_text::clock(at)))
    }

    fn frame(&self, drawn: &[&Row], width: u32) -> Frame {
        let left = name_column(drawn.iter().map(|row| &row.name), 2 * GAP, width as i32);
        let strips = drawn.iter().flat_map(|row| row.own.iter().chain(&row.other));
        let lost = strips.map(|strip| metrics::width(&duration(strip.lost(&self.causes)), FONT_PX)).max();
        let right = width as i32 - (lost.unwrap_or(0) as i32 + 2 * GAP).max(LAST_LABEL);
        let end = self.other.as_ref().map_or(self.end_ns, |(_, end)| self.end_ns.max(*end));
        let top = rows_top(&self.legend(width));
        Frame::new(
            Axis::time(self.start_ns, end),
            (left, right),
            (top, top + drawn.len() as i32 * self.row_height() + 2),
        )
    }

    /// The legend for the branches and the causes that occur.
    fn legend(&self, width: u32) -> Legend {
        let strips = || self.all_rows().flat_map(|row| row.own.iter().chain(&row.other));
        let taken = |index: usize| strips().any(|strip| strip.time_of(index) > 0);
        let half = |cause: &Cause| if cause.is_lost { HALF - 1 } else { HALF / 2 };
        let causes = self.causes.iter().enumerate().filter(|(index, _)| taken(*index));
        let causes =
            causes.map(|(_, cause)| (cause.word.to_owned(), Style::Note, Some((cause.ink, half(cause)))));
        let branches = self.other.iter().flat_map(|(other, _)| {
            let text =
                |which, name: &str| metrics::shortened(&format!("{which}: {name}"), width / 2, FONT_PX);
            [(text("above", &self.name), Style::Note, None), (text("below", other), Style::Other, None)]
        });
        Legend::new(branches.chain(causes), (NAMES_MIN, LINE / 2 - 1), width)
    }

    fn row_height(&self) -> i32 {
        self.other.as_ref().map_or(ROW, |_| ROW_OF_TWO)
    }

    fn all_rows(&self) -> impl Iterator<Item = &Row> {
        self.cluster.iter().chain(&self.rows)
    }

    fn lost(&self, strip: Option<&Strip>) -> u64 {
        strip.map_or(0, |strip| strip.lost(&self.causes))
    }

    /// The VM with the most downtime, if any has some.
    fn worst<'a>(&'a self, strip: impl Fn(&'a Row) -> Option<&'a Strip>) -> Option<(&'a Row, &'a Strip)> {
        let rows = self.rows.iter().rev().filter_map(|row| Some((row, strip(row)?)));
        let worst = rows.max_by_key(|(_, strip)| strip.lost(&self.causes));
        worst.filter(|(_, strip)| strip.lost(&self.causes) > 0)
    }

    /// The cluster, and the VMs with the most downtime in either branch.
    fn drawn_rows(&self) -> Vec<&Row> {
        let most = |row: &Row| self.lost(row.own.as_ref()).max(self.lost(row.other.as_ref()));
        let mut left: Vec<(u64, &Row)> = self.rows.iter().map(|row| (most(row), row)).collect();
        let mut drawn: Vec<&Row> = self.cluster.iter().collect();
        while drawn.len() < MOST_DRAWN && !left.is_empty() {
            let worst = (0..left.len()).rev().max_by_key(|at| left[*at].0).expect("some are left");
            drawn.push(left.remove(worst).1);
        }
        drawn
    }

    fn left_out(&self, drawn: &[&Row]) -> usize {
        self.all_rows().count() - drawn.len()
    }
}

/// Where the rows begin. Even an empty legend leaves the line in which an exported drawing says that it is simulated.
fn rows_top(legend: &Legend) -> i32 {
    legend.end + LINE / 2 + 1 + GAP
}
