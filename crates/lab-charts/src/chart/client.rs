//! A client's view of a VM: pings, a TCP session, and the VM's own pauses.

use plotters::element::PathElement;
use plotters::prelude::DrawingBackend;
use plotters::style::text_anchor::HPos;

use crate::metrics;
use crate::series::Point;
use crate::strip::{AXIS, Area, DrawResult, FONT_PX, Scale, bar, text_style};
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
        let (width, _) = area.dim_in_pixel();
        let span = self.runs().map(Run::span_ns).max().unwrap_or(0);
        let scale = Scale::of(span, LEFT, width);
        scale.draw_axis(area, self.foot() + 2)?;
        for (index, run) in self.runs().enumerate() {
            let top = self.top() + (BLOCK + GAP) * index as i32;
            let block = Block { run, scale: &scale, top, window_ns: self.window_ns };
            let style = if index == 0 { Style::Note } else { Style::Other };
            block.draw(area, self.other.as_ref().map(|_| style))?;
        }
        Ok(())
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
struct Block<'a> {
    run: &'a Run,
    scale: &'a Scale,
    top: i32,
    window_ns: u64,
}

impl Block<'_> {
    /// Draws the rows. If `named` gives a style, the branch name is drawn above them.
    fn draw<DB: DrawingBackend>(&self, area: &Area<DB>, named: Option<Style>) -> DrawResult<DB> {
        let mut text_from = self.scale.from;
        if let Some(style) = named {
            let name = metrics::shortened(&self.run.name, self.scale.to as u32 / 2, FONT_PX);
            area.draw_text(&name, &text_style(style, HPos::Left), (0, self.head()))?;
            text_from = text_from.max(metrics::width(&name, FONT_PX) as i32 + 12);
        }
        for (row, name) in ROWS.iter().enumerate() {
            area.draw_text(name, &text_style(Style::Note, HPos::Left), (0, self.middle(row)))?;
        }
        self.draw_pings(area)?;
        self.draw_session(area)?;
        self.draw_window(area, text_from)?;
        self.draw_machine(area)
    }

    fn x(&self, at_ns: u64) -> i32 {
        self.scale.x(at_ns.saturating_sub(self.run.start_ns))
    }

    fn head(&self) -> i32 {
        self.top + HEAD / 2 - 1
    }

    fn middle(&self, row: usize) -> i32 {
        self.top + HEAD + ROW / 2 + row as i32 * ROW
    }

    fn draw_pings<DB: DrawingBackend>(&self, area: &Area<DB>) -> DrawResult<DB> {
        let pings = &self.run.pings;
        let spread = |pings: &[Point]| self.x(pings[pings.len() - 1].0) - self.x(pings[0].0);
        // If ticks would touch, consecutive answered pings merge into one bar.
        let has_room = pings.len() < 2 || spread(pings) >= 4 * (pings.len() as i32 - 1);
        for run in pings.chunk_by(|a, b| a.1 == b.1) {
            let (style, half, wide) =
                if run[0].1 == 0 { (Style::Lost, HALF + 2, 3) } else { (Style::Good, HALF - 1, 2) };
            let ticks: Vec<&[Point]> = if has_room { run.chunks(1).collect() } else { vec![run] };
            for tick in ticks {
                let x = self.x(tick[0].0);
                self.mark(area, (x, x + spread(tick) + wide), 0, half, style)?;
            }
        }
        Ok(())
    }

    fn draw_session<DB: DrawingBackend>(&self, area: &Area<DB>) -> DrawResult<DB> {
        let mut from = self.scale.from;
        for outage in &self.run.outages {
            let (stops, resumes) = (self.x(outage.from_ns), self.x(outage.stalled_to_ns));
            self.mark(area, (from, stops), 1, 1, Style::Good)?;
            self.mark(area, (stops, resumes.max(stops + 2)), 1, HALF - 2, Style::Waits)?;
            from = if outage.broke { self.x(outage.to_ns) } else { resumes }.max(resumes);
            if outage.broke {
                self.mark(area, (resumes, resumes + 3), 1, HALF + 2, Style::Lost)?;
            }
        }
        self.draw_present(area, from, 1)
    }

    fn draw_machine<DB: DrawingBackend>(&self, area: &Area<DB>) -> DrawResult<DB> {
        let mut from = self.scale.from;
        for outage in &self.run.outages {
            let (stops, back) = (self.x(outage.from_ns), self.x(outage.to_ns));
            self.mark(area, (from, stops), 2, 1, Style::Good)?;
            self.mark(area, (stops, back.max(stops + 2)), 2, HALF, Style::Lost)?;
            from = back;
        }
        self.draw_present(area, from, 2)
    }

    /// Draws the healthy period after the last outage, if that has ended.
    fn draw_present<DB: DrawingBackend>(&self, area: &Area<DB>, from: i32, row: usize) -> DrawResult<DB> {
        let lasts = self.run.outages.last().is_some_and(|last| last.to_ns >= self.run.end_ns);
        if lasts { Ok(()) } else { self.mark(area, (from, self.x(self.run.end_ns)), row, 1, Style::Good) }
    }

    /// Draws the TCP timeout, measured from the start of the last outage.
    fn draw_window<DB: DrawingBackend>(&self, area: &Area<DB>, text_from: i32) -> DrawResult<DB> {
        let Some(last) = self.run.outages.last() else { return Ok(()) };
        let breaks = last.from_ns.saturating_add(self.window_ns);
        if breaks > self.run.start_ns + self.scale.span_ns {
            return Ok(());
        }
        let (x, from) = (self.x(breaks), self.x(last.from_ns));
        let (top, foot, y) = (self.top + HEAD - 2, self.top + BLOCK, self.middle(1));
        area.draw(&PathElement::new(vec![(x, top), (x, foot)], Style::Bound.stroke(1)))?;
        area.draw(&PathElement::new(vec![(from, y), (x, y)], Style::Bound.stroke(1)))?;
        let text = format!("TCP waits {}", lab_text::duration(self.window_ns));
        let half = metrics::width(&text, FONT_PX) as i32 / 2;
        let centre = x.min(self.scale.to - half).max(text_from + half);
        area.draw_text(&text, &text_style(Style::Bound, HPos::Center), (centre, self.head()))
    }

    /// A bar of a row.
    fn mark<DB: DrawingBackend>(
        &self,
        area: &Area<DB>,
        ends: (i32, i32),
        row: usize,
        half: i32,
        style: Style,
    ) -> DrawResult<DB> {
        bar(area, ends, (self.middle(row), half), style)
    }
}
