//! An updating run: one lane for each host, on a common time axis.

use plotters::prelude::DrawingBackend;

use crate::axis::Axis;
use crate::plot::{Frame, LAST_LABEL};
use crate::strip::{AXIS, Area, DrawResult, Legend, name_column};
use crate::style::Style;
use crate::table::Table;

pub const TITLE: &str = "The patch window";
pub const ABOUT: &str = "Each host is drained, patched and restarted, and then takes its VMs back.";

/// The space between the names and the plot.
const GAP: i32 = 10;
/// The middle of the legend's first line.
const LEGEND_TOP: i32 = 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    Drain,
    FailedDrain,
    Install,
    Restart,
    Failback,
}

impl Phase {
    const ALL: [Self; 5] = [Self::Drain, Self::FailedDrain, Self::Install, Self::Restart, Self::Failback];

    pub const fn name(self) -> &'static str {
        ["Drain", "Failed drain", "Updates", "Restart", "Failback"][self as usize]
    }

    const fn style(self) -> Style {
        [Style::Waits, Style::Lost, Style::Ordered, Style::Absent, Style::Mine][self as usize]
    }
}

/// Its times count from the start of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    pub phase: Phase,
    pub from_ns: u64,
    pub until_ns: u64,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lane {
    pub host: String,
    pub spans: Vec<Span>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Patching {
    pub lanes: Vec<Lane>,
}

fn tick_text(_: &Axis, ns: u64) -> String {
    match ns / 1_000_000_000 {
        0 if ns == 0 => "0".into(),
        seconds if seconds == 0 || !seconds.is_multiple_of(60) => lab_text::duration(ns),
        seconds @ ..3_600 => format!("{} min", seconds / 60),
        seconds if seconds.is_multiple_of(3_600) => format!("{} h", seconds / 3_600),
        seconds => format!("{} h {} min", seconds / 3_600, seconds / 60 % 60),
    }
}

impl Patching {
    fn spans(&self) -> impl Iterator<Item = &Span> {
        self.lanes.iter().flat_map(|lane| &lane.spans)
    }

    /// When the last phase ends, in nanoseconds.
    pub fn end(&self) -> u64 {
        self.spans().map(|span| span.until_ns).max().unwrap_or(0)
    }

    fn left(&self, width: u32) -> i32 {
        name_column(self.lanes.iter().map(|lane| &lane.host), GAP, width as i32)
    }

    fn frame(&self, width: u32) -> Frame {
        let heights = (self.lane_top(0, width), self.lane_top(self.lanes.len(), width) + 2);
        let edges = (self.left(width), width as i32 - LAST_LABEL);
        Frame { label: tick_text, ..Frame::new(Axis::time(0, self.end()), edges, heights) }
    }

    /// The x of the run's start and of its [end](Self::end), in a drawing of this width.
    pub fn plot_span(&self, width: u32) -> (i32, i32) {
        let frame = self.frame(width);
        (frame.left, frame.x(self.end()))
    }

    /// The time at an x, in nanoseconds since the start.
    pub fn time_at(&self, x: i32, width: u32) -> u64 {
        let frame = self.frame(width);
        frame.time_of(x.min(frame.right) - frame.left)
    }

    fn legend(&self, width: u32) -> Legend {
        let phases = Phase::ALL.into_iter().filter(|phase| self.spans().any(|span| span.phase == *phase));
        let entries = phases.map(|phase| (phase.name().to_owned(), Style::Note, Some((phase.style(), 5))));
        Legend::new(entries, (self.left(width), LEGEND_TOP), width)
    }

    fn lane_height(&self) -> i32 {
        if self.lanes.len() <= 8 { 28 } else { 14 }
    }

    fn lane_top(&self, index: usize, width: u32) -> i32 {
        self.legend(width).end + 12 + index as i32 * self.lane_height()
    }

    pub fn table(&self) -> Table {
        let row = |lane: &Lane, span: &Span| {
            let [from, until] = [span.from_ns, span.until_ns].map(lab_text::seconds);
            vec![lane.host.clone(), span.phase.name().to_owned(), from, until]
        };
        let rows = self.lanes.iter().flat_map(|lane| lane.spans.iter().map(move |span| row(lane, span)));
        Table { rows: rows.collect(), ..Table::new(&["Host", "Phase", "From (s)", "Until (s)"]) }
    }

    pub fn summary(&self) -> String {
        format!(
            "The updating run on {} takes {}.",
            lab_text::counted(self.lanes.len(), "host"),
            lab_text::duration(self.end())
        )
    }

    pub fn height(&self, width: u32) -> Option<u32> {
        Some(self.lane_top(self.lanes.len(), width) as u32 + AXIS)
    }

    pub fn draw<DB: DrawingBackend>(&self, area: &Area<DB>) -> DrawResult<DB> {
        let width = area.dim_in_pixel().0;
        let (frame, height) = (self.frame(width), self.lane_height());
        self.legend(width).draw(area)?;
        let middles = (frame.top + height / 2..).step_by(height as usize);
        let rows = Vec::from_iter(self.lanes.iter().map(|lane| &*lane.host).zip(middles));
        let mut plot = frame.rows(area, &rows)?;
        for (lane, (_, y)) in self.lanes.iter().zip(rows) {
            for span in &lane.spans {
                plot.bar((span.from_ns, span.until_ns), 1, (y, height * 3 / 8), span.phase.style())?;
            }
        }
        Ok(())
    }
}
