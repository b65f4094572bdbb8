//! A client's view of a VM: pings, a TCP session, and the VM's own pauses.

use plotters::prelude::DrawingBackend;
use plotters::style::text_anchor::HPos;

use crate::axis::Axis;
use crate::metrics;
use crate::plot::{Frame, LAST_LABEL, Rows};
use crate::series::Point;
use crate::strip::{AXIS, Area, DrawResult, FONT_PX, text_style};
use crate::style::Style;
use crate::table::Table;

pub const TITLE: &str = "What a client notices";
pub const ABOUT: &str =
    "Each tick is one ping. A TCP session that gets no response times out at the dotted line.";

/// Row height.
const ROW: i32 = 24;
/// Space above a run's rows, for the timeout label and the branch name.
const HEAD: i32 = 20;
/// Further room above two runs: an exported drawing says "simulated" in its corner.
const WATERMARK: i32 = 14;
/// Between two runs.
const GAP: i32 = 8;
/// Room at the left, for the names of the rows.
const LEFT: i32 = 92;
/// Half the height of a row's bar.
const HALF: i32 = 5;
const ROWS: [&str; 3] = ["Ping", "TCP session", "The VM"];
/// Height of a run's heading and rows.
const BLOCK: i32 = HEAD + ROW * ROWS.len() as i32;

#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Client {
    /// The run in the current branch.
    pub own: Run,
    /// The same in another branch of history.
    pub other: Option<Run>,
    /// How long a TCP session waits for an answer before it breaks, in nanoseconds.
    pub window_ns: u64,
}

/// The observations in one branch. All times are nanoseconds of simulated time.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Run {
    /// Name of the branch; shown where there are two.
    pub name: String,
    /// The start of the observation, and the origin of the axis.
    pub start_ns: u64,
    pub end_ns: u64,
    /// Echo requests: when each left, and 1 if it was answered, else 0.
    pub pings: Vec<Point>,
    /// When the VM did not answer, and what became of the session.
    pub outages: Vec<Outage>,
}

/// A span in which the VM does not answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outage {
    pub from_ns: u64,
    /// The end of the outage, or the current time if it has not ended.
    pub to_ns: u64,
    /// The end of the TCP session's stall.
    pub stalled_to_ns: u64,
    /// Whether the session broke at that time.
    pub broke: bool,
}

impl Outage {
    fn lasted(&self) -> u64 {
        self.to_ns.saturating_sub(self.from_ns)
    }

    fn stalled(&self) -> u64 {
        self.stalled_to_ns.saturating_sub(self.from_ns)
    }
}

impl Run {
    fn lost(&self) -> usize {
        self.pings.iter().filter(|ping| ping.1 == 0).count()
    }

    fn broke(&self) -> bool {
        self.outages.iter().any(|outage| outage.broke)
    }

    fn worst(&self) -> Option<&Outage> {
        self.outages.iter().max_by_key(|outage| outage.lasted())
    }

    /// An outage may go on beyond the end of the chart.
    fn length_of(&self, outage: &Outage) -> String {
        let at_least = if outage.to_ns >= self.end_ns { "at least " } else { "" };
        format!("{at_least}{}", lab_text::duration(outage.lasted()))
    }

    fn span_ns(&self) -> u64 {
        self.end_ns.saturating_sub(self.start_ns)
    }

    fn rows(&self) -> impl Iterator<Item = Vec<String>> {
        self.outages.iter().map(|outage| {
            let within = |ping: &&Point| (outage.from_ns..outage.to_ns).contains(&ping.0) && ping.1 == 0;
            vec![
                lab_text::seconds(outage.from_ns.saturating_sub(self.start_ns)),
                lab_text::seconds(outage.lasted()),
                self.pings.iter().filter(within).count().to_string(),
                lab_text::seconds(outage.stalled()),
                match (outage.broke, outage.stalled_to_ns >= self.end_ns) {
                    (true, _) => "broke",
                    (false, true) => "still waiting",
                    (false, false) => "held",
                }
                .to_owned(),
            ]
        })
    }
}

impl Client {
    /// Every outage and its effect, for each branch.
    pub fn table(&self) -> Table {
        let header = [
            "Outage after (simulated s)",
            "Lasted (simulated s)",
            "Pings lost",
            "Session waited (simulated s)",
            "Session",
        ];
        let mut table = Table::new(&header);
        table.rows.extend(self.own.rows());
        if let Some(other) = &self.other {
            table.add_branch(&self.own.name, &other.name, other.rows());
        }
        table
    }

    pub fn summary(&self) -> String {
        let own = &self.own;
        let mut out = format!("{} of {} pings were lost", own.lost(), own.pings.len());
        match own.worst() {
            None => out += ". The VM responded throughout",
            Some(worst) => {
                out +=
                    &format!(". The VM did not respond for {}, and its TCP session ", own.length_of(worst));
                out += &self.session_outcome(worst);
            }
        }
        if let Some(other) = &self.other {
            out +=
                &format!(". In {}, {} of {} pings were lost: ", other.name, other.lost(), other.pings.len());
            out += &match other.worst() {
                None => "the VM responded throughout".to_owned(),
                Some(worst) => {
                    let became = if other.broke() { "broke" } else { "held" };
                    format!("the VM did not respond for {}, and the session {became}", other.length_of(worst))
                }
            };
        }
        out + "."
    }

    pub fn height(&self, _width: u32) -> Option<u32> {
        Some(self.foot() as u32 + AXIS)
    }

    pub fn draw<DB: DrawingBackend>(&self, area: &Area<DB>) -> DrawResult<DB> {
        let frame = self.frame(area.dim_in_pixel().0);
        let names =
            self.blocks().flat_map(|block| (0..).zip(ROWS).map(move |(row, name)| (name, block.middle(row))));
        let mut plot = frame.rows(area, &Vec::from_iter(names))?;
        for (block, style) in self.blocks().zip([Style::Note, Style::Other]) {
            block.draw(area, &mut plot, self.other.as_ref().map(|_| style))?;
        }
        Ok(())
    }

    pub(super) fn readout(&self, width: u32, point: (i32, i32)) -> Option<String> {
        let since = self.frame(width).time_at(point)?;
        let run = self.blocks().take_while(|block| block.top <= point.1).last()?.run;
        let at = Some(run.start_ns + since).filter(|at| *at <= run.end_ns)?;
        let state = match run.outages.iter().find(|it| (it.from_ns..it.to_ns).contains(&at)) {
            Some(outage) => format!("the VM does not respond for {}", run.length_of(outage)),
            None => "the VM responds".to_owned(),
        };
        Some(format!("After {}, {state}", lab_text::duration(since)))
    }

    fn frame(&self, width: u32) -> Frame {
        let span = self.runs().map(Run::span_ns).max().unwrap_or(0);
        Frame::new(
            Axis::time(0, span),
            (LEFT, width as i32 - LAST_LABEL),
            (self.top() + HEAD - 2, self.foot() + 2),
        )
    }

    fn blocks(&self) -> impl Iterator<Item = Block<'_>> {
        let tops = (self.top()..).step_by((BLOCK + GAP) as usize);
        self.runs().zip(tops).map(|(run, top)| Block { run, top, window_ns: self.window_ns })
    }

    fn session_outcome(&self, worst: &Outage) -> String {
        let (stalled, window) = (lab_text::duration(worst.stalled()), lab_text::duration(self.window_ns));
        match self.own.outages.iter().filter(|it| it.broke).map(Outage::stalled).max() {
            Some(waited) if waited < self.window_ns => "broke, because the VM restarted".to_owned(),
            Some(_) => format!("broke, because it times out after {window}"),
            None if worst.stalled_to_ns >= self.own.end_ns => {
                format!("is still waiting, and times out after {window}")
            }
            None => format!("continued after waiting {stalled} (the timeout is {window})"),
        }
    }

    fn runs(&self) -> impl Iterator<Item = &Run> {
        std::iter::once(&self.own).chain(&self.other)
    }

    fn top(&self) -> i32 {
        self.other.as_ref().map_or(0, |_| WATERMARK)
    }

    /// Where the rows end.
    fn foot(&self) -> i32 {
        self.top() + self.runs().count() as i32 * (BLOCK + GAP) - GAP
    }
}

/// The rows of one run.
#[derive(Clone, Copy)]
struct Block<'a> {
    run: &'a Run,
    top: i32,
    window_ns: u64,
}

impl Block<'_> {
    /// Draws the rows. If `named` gives a style, the branch name is drawn above them.
    fn draw<DB: DrawingBackend>(
        &self,
        area: &Area<DB>,
        plot: &mut Rows<'_, DB>,
        named: Option<Style>,
    ) -> DrawResult<DB> {
        let mut text_from = plot.frame.left;
        if let Some(style) = named {
            let name = metrics::shortened(&self.run.name, plot.frame.right as u32 / 2, FONT_PX);
            area.draw_text(&name, &text_style(style, HPos::Left), (0, self.head()))?;
            text_from = text_from.max(metrics::width(&name, FONT_PX) as i32 + 12);
        }
        self.draw_pings(plot)?;
        self.draw_session(plot)?;
        self.draw_window(area, plot, text_from)?;
        self.draw_machine(plot)
    }

    /// The place of a time on the axis.
    fn since(&self, at_ns: u64) -> u64 {
        at_ns.saturating_sub(self.run.start_ns)
    }

    fn head(&self) -> i32 {
        self.top + HEAD / 2 - 1
    }

    fn middle(&self, row: i32) -> i32 {
        self.top + HEAD + ROW / 2 + row * ROW
    }

    fn draw_pings<DB: DrawingBackend>(&self, plot: &mut Rows<'_, DB>) -> DrawResult<DB> {
        let pings = &self.run.pings;
        let ends = |pings: &[Point]| (pings[0].0, pings[pings.len() - 1].0);
        // If ticks would touch, consecutive answered pings merge into one bar.
        let has_room = pings.len() < 2
            || ends(pings).1 - ends(pings).0 >= plot.frame.time_of(4 * (pings.len() as i32 - 1));
        for run in pings.chunk_by(|a, b| a.1 == b.1) {
            let (style, half, wide) =
                if run[0].1 == 0 { (Style::Lost, HALF + 2, 3) } else { (Style::Good, HALF - 1, 2) };
            for tick in run.chunks(if has_room { 1 } else { run.len() }) {
                self.bar(plot, ends(tick), wide, (0, half), style)?;
            }
        }
        Ok(())
    }

    fn draw_session<DB: DrawingBackend>(&self, plot: &mut Rows<'_, DB>) -> DrawResult<DB> {
        let mut from = self.run.start_ns;
        for outage in &self.run.outages {
            let (stops, resumes) = (outage.from_ns, outage.stalled_to_ns);
            self.bar(plot, (from, stops), 0, (1, 1), Style::Good)?;
            self.bar(plot, (stops, resumes), 2, (1, HALF - 2), Style::Waits)?;
            from = if outage.broke { outage.to_ns.max(resumes) } else { resumes };
            if outage.broke {
                self.bar(plot, (resumes, resumes), 3, (1, HALF + 2), Style::Lost)?;
            }
        }
        self.draw_present(plot, from, 1)
    }

    fn draw_machine<DB: DrawingBackend>(&self, plot: &mut Rows<'_, DB>) -> DrawResult<DB> {
        let mut from = self.run.start_ns;
        for outage in &self.run.outages {
            self.bar(plot, (from, outage.from_ns), 0, (2, 1), Style::Good)?;
            self.bar(plot, (outage.from_ns, outage.to_ns), 2, (2, HALF), Style::Lost)?;
            from = outage.to_ns;
        }
        self.draw_present(plot, from, 2)
    }

    /// Draws the healthy period after the last outage, if that has ended.
    fn draw_present<DB: DrawingBackend>(
        &self,
        plot: &mut Rows<'_, DB>,
        from: u64,
        row: i32,
    ) -> DrawResult<DB> {
        let lasts = self.run.outages.last().is_some_and(|last| last.to_ns >= self.run.end_ns);
        if lasts { Ok(()) } else { self.bar(plot, (from, self.run.end_ns), 0, (row, 1), Style::Good) }
    }

    /// Draws the TCP timeout, measured from the start of the last outage.
    fn draw_window<DB: DrawingBackend>(
        &self,
        area: &Area<DB>,
        plot: &mut Rows<'_, DB>,
        text_from: i32,
    ) -> DrawResult<DB> {
        let Some(from) = self.run.outages.last().map(|last| self.since(last.from_ns)) else { return Ok(()) };
        let breaks = from.saturating_add(self.window_ns);
        if breaks > plot.frame.time.to {
            return Ok(());
        }
        plot.line([(breaks, self.top + HEAD - 2), (breaks, self.top + BLOCK)], Style::Bound)?;
        plot.line([(from, self.middle(1)), (breaks, self.middle(1))], Style::Bound)?;
        let text = format!("TCP waits {}", lab_text::duration(self.window_ns));
        let half = metrics::width(&text, FONT_PX) as i32 / 2;
        let centre = plot.frame.x(breaks).min(plot.frame.right - half).max(text_from + half);
        area.draw_text(&text, &text_style(Style::Bound, HPos::Center), (centre, self.head()))
    }

    /// A bar between two times in a row. It is at least `least` pixels wide.
    fn bar<DB: DrawingBackend>(
        &self,
        plot: &mut Rows<'_, DB>,
        (from, to): (u64, u64),
        least: i32,
        (row, half): (i32, i32),
        style: Style,
    ) -> DrawResult<DB> {
        plot.bar((self.since(from), self.since(to)), least, (self.middle(row), half), style)
    }
}
