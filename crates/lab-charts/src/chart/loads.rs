//! The current requested and achieved throughput of each LUN.

use plotters::prelude::DrawingBackend;
use plotters::style::text_anchor::HPos;

use crate::metrics;
use crate::strip::{Area, DrawResult, FONT_PX, bar, name_column, text_style};
use crate::style::Style;
use crate::table::Table;

pub const TITLE: &str = "Current disk throughput";
pub const ABOUT: &str =
    "The pale bar is the throughput that VMs request. The solid bar is what the disk delivers.";

/// Row height. When two branches are compared, a row holds two bars.
const ROW: i32 = 26;
const ROW_OF_TWO: i32 = 44;
/// Half the height of a bar. The compared branch's bars are thinner.
const HALF: i32 = 6;
const HALF_OF_OTHER: i32 = 4;
/// Above the rows, for the names of the branches, or "simulated" in an exported drawing.
const HEAD: i32 = 20;
const GAP: i32 = 8;

/// Rates are in bits per second.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Loads {
    /// Every LUN that is read or written in either branch.
    pub rows: Vec<Row>,
    /// Name of the current branch; used when there is another.
    pub name: String,
    /// The compared branch's name and the time of its rates, in nanoseconds of simulated time.
    pub other: Option<(String, u64)>,
}

/// One LUN.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub name: String,
    /// In the current branch.
    pub own: Rate,
    /// In the compared branch.
    pub other: Rate,
}

/// Requested and achieved throughput.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Rate {
    /// The rate that the guests request.
    pub wanted: u64,
    /// The rate that they get.
    pub carried: u64,
}

impl Rate {
    fn is_short(self) -> bool {
        self.carried.saturating_mul(10) < self.wanted.saturating_mul(9)
    }

    /// `440 of 900 Mbps`, `900 Mbps`.
    fn label(self) -> String {
        if self.carried == self.wanted {
            return lab_text::rate(self.carried);
        }
        format!("{} of {}", lab_text::rate(self.carried), lab_text::rate(self.wanted))
    }
}

impl Loads {
    /// Every LUN, for each branch.
    pub fn table(&self) -> Table {
        let mut table = Table::new(&["Disk", "Wanted (Mbps)", "Carried (Mbps)"]);
        let cells = |row: &Row, rate: Rate| {
            vec![row.name.clone(), lab_text::megabits(rate.wanted), lab_text::megabits(rate.carried)]
        };
        table.rows.extend(self.rows.iter().map(|row| cells(row, row.own)));
        if let Some((other, _)) = &self.other {
            table.add_branch(&self.name, other, self.rows.iter().map(|row| cells(row, row.other)));
        }
        table
    }

    pub fn summary(&self) -> String {
        // Rank by `is_short` first: it is relative, so a busy LUN can miss more bits per second without being
        // short.
        let missing = |row: &&Row| (row.own.is_short(), row.own.wanted.saturating_sub(row.own.carried));
        let Some(worst) = self.rows.iter().rev().max_by_key(missing) else {
            return "Nothing is being read or written.".into();
        };
        let short = self.rows.iter().filter(|row| row.own.is_short()).count();
        let mut out = if worst.own.is_short() {
            let of = if short > 1 {
                format!(", the largest shortfall of the {short} overloaded disks")
            } else {
                String::new()
            };
            format!("{} carries {}{of}", worst.name, worst.own.label())
        } else {
            let all = self.total(|row| row.own);
            // Less than one per cent is only rounding.
            if all.carried < all.wanted / 100 * 99 {
                format!("The VMs get nearly the throughput they request: {}", all.label())
            } else {
                format!("Every VM gets the throughput it requests: {}", lab_text::rate(all.carried))
            }
        };
        if let Some((name, at_ns)) = &self.other {
            let there =
                if worst.own.is_short() { worst.other.label() } else { self.total(|row| row.other).label() };
            out += &format!("; in {name} at {} {there}", lab_text::clock(*at_ns));
        }
        out + "."
    }

    pub fn height(&self, _width: u32) -> Option<u32> {
        Some((HEAD + self.rows.len() as i32 * self.row_height() + GAP) as u32)
    }

    pub fn draw<DB: DrawingBackend>(&self, area: &Area<DB>) -> DrawResult<DB> {
        let width = area.dim_in_pixel().0 as i32;
        let scale = Scale::new(self, width);
        if let Some((other, at_ns)) = &self.other {
            let text = format!("below: {other} at {}", lab_text::clock(*at_ns));
            let room = (width - scale.from) as u32;
            let own = metrics::shortened(&format!("above: {}", self.name), room / 3, FONT_PX);
            let x = scale.from + metrics::width(&own, FONT_PX) as i32 + 2 * GAP;
            let text = metrics::shortened(&text, (width - x).max(0) as u32, FONT_PX);
            area.draw_text(&own, &text_style(Style::Note, HPos::Left), (scale.from, HEAD / 2 - 1))?;
            area.draw_text(&text, &text_style(Style::Other, HPos::Left), (x, HEAD / 2 - 1))?;
        }
        for (index, row) in self.rows.iter().enumerate() {
            let y = HEAD + index as i32 * self.row_height() + ROW / 2;
            let name = metrics::shortened(&row.name, (scale.from - GAP) as u32, FONT_PX);
            area.draw_text(&name, &text_style(Style::Note, HPos::Left), (0, y))?;
            scale.draw_rate(area, row.own, (y, HALF), Style::Note)?;
            if self.other.is_some() {
                scale.draw_rate(area, row.other, (y + ROW_OF_TWO - ROW, HALF_OF_OTHER), Style::Other)?;
            }
        }
        Ok(())
    }

    fn total(&self, branch: fn(&Row) -> Rate) -> Rate {
        let rates = || self.rows.iter().map(branch);
        Rate { wanted: rates().map(|it| it.wanted).sum(), carried: rates().map(|it| it.carried).sum() }
    }

    fn row_height(&self) -> i32 {
        self.other.as_ref().map_or(ROW, |_| ROW_OF_TWO)
    }

    fn rates(&self) -> impl Iterator<Item = Rate> {
        self.rows.iter().flat_map(|row| [row.own, row.other])
    }
}

/// Maps rates to pixels.
struct Scale {
    most: u64,
    from: i32,
    to: i32,
}

impl Scale {
    fn new(spec: &Loads, width: i32) -> Scale {
        let from = name_column(spec.rows.iter().map(|row| &row.name), GAP, width);
        let label_width = spec.rates().map(|rate| metrics::width(&rate.label(), FONT_PX) as i32).max();
        let to = (width - label_width.unwrap_or(0) - 2 * GAP).max(from + 20);
        Scale {
            most: spec.rates().map(|rate| rate.wanted.max(rate.carried)).max().unwrap_or(0).max(1),
            from,
            to,
        }
    }

    fn x(&self, rate: u64) -> i32 {
        let share = u128::from(rate) * (self.to - self.from) as u128 / u128::from(self.most);
        self.from + i32::try_from(share).unwrap_or(0)
    }

    /// Draws the achieved rate over the requested rate, followed by a label.
    fn draw_rate<DB: DrawingBackend>(
        &self,
        area: &Area<DB>,
        rate: Rate,
        (y, half): (i32, i32),
        style: Style,
    ) -> DrawResult<DB> {
        if rate == Rate::default() {
            return area.draw_text("nothing", &text_style(style, HPos::Left), (self.from, y));
        }
        let end = self.x(rate.wanted.max(rate.carried));
        let carried = if rate.is_short() { Style::Waits } else { Style::Good };
        bar(area, (self.from, end), (y, half), Style::Wanted)?;
        bar(area, (self.from, self.x(rate.carried)), (y, half), carried)?;
        area.draw_text(&rate.label(), &text_style(style, HPos::Left), (end + GAP, y))
    }
}
