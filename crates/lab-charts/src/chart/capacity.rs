//! From raw to usable capacity: each row takes its part off the row above.

use lab_text::bytes;
use plotters::prelude::DrawingBackend;
use plotters::style::text_anchor::HPos;

use crate::strip::{Area, DrawResult, bar, text_style};
use crate::style::Style;
use crate::table::Table;

pub const TITLE: &str = "From raw to usable capacity";
pub const ABOUT: &str = "The reserve stays free for repairs. Free space on a node is unusable if the other nodes have no room for the matching copies.";

/// An exported drawing says "simulated" above the rows.
const HEAD: i32 = 16;
const ROW: i32 = 20;
/// The widths of the names and of the numbers.
const LEFT: i32 = 100;
const RIGHT: i32 = 60;

/// In bytes. The parts add up to the raw capacity.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Capacity {
    /// What the free space is counted as.
    pub resiliency: String,
    pub cache: u64,
    pub reserve: u64,
    pub stranded: u64,
    /// Further copies and parity.
    pub copies: u64,
    pub in_volumes: u64,
    pub free: u64,
}

impl Capacity {
    pub fn usable(&self) -> u64 {
        self.in_volumes + self.free
    }

    pub fn raw(&self) -> u64 {
        self.cache + self.reserve + self.stranded + self.copies + self.usable()
    }

    /// Name, start, length and style of each bar.
    fn rows(&self) -> [(&'static str, u64, u64, Style); 6] {
        let mut rest = self.raw();
        let mut take = |name, part, style| {
            rest -= part;
            (name, rest, part, style)
        };
        [
            ("Raw", 0, self.raw(), Style::Absent),
            take("Cache", self.cache, Style::Ordered),
            take("Reserve", self.reserve, Style::Ordered),
            take("Stranded", self.stranded, Style::Waits),
            take("Copies or parity", self.copies, Style::Ordered),
            take("Usable", self.usable(), Style::Mine),
        ]
    }

    pub fn table(&self) -> Table {
        let rows = self.rows().map(|(name, _, part, _)| vec![name.to_owned(), (part >> 30).to_string()]);
        Table { rows: rows.into(), ..Table::new(&["Part", "Size (GB)"]) }
    }

    pub fn summary(&self) -> String {
        format!(
            "{} of drives hold {} of data. Volumes have {}, and {} is left for new ones ({}).",
            bytes(self.raw()),
            bytes(self.usable()),
            bytes(self.in_volumes),
            bytes(self.free),
            self.resiliency
        )
    }

    pub fn height(&self, _width: u32) -> Option<u32> {
        Some((HEAD + self.rows().len() as i32 * ROW) as u32)
    }

    pub fn draw<DB: DrawingBackend>(&self, area: &Area<DB>) -> DrawResult<DB> {
        let width = area.dim_in_pixel().0 as i32;
        let x = |at: u64| {
            LEFT + (i128::from(at) * i128::from(width - LEFT - RIGHT) / i128::from(self.raw().max(1))) as i32
        };
        for (row, (name, from, part, style)) in (0..).zip(self.rows()) {
            let y = HEAD + row * ROW + ROW / 2;
            let amount = if part == 0 { "none".to_owned() } else { bytes(part) };
            area.draw_text(name, &text_style(Style::Note, HPos::Left), (0, y))?;
            bar(area, (x(from), x(from + part)), (y, 7), style)?;
            area.draw_text(&amount, &text_style(Style::Note, HPos::Right), (width, y))?;
        }
        Ok(())
    }
}
