//! The memory that hosts have for VMs, against what the VMs need.

use lab_text::grouped;

use plotters::prelude::DrawingBackend;
use plotters::style::text_anchor::HPos;

use crate::strip::{Area, DrawResult, bar, text_style};
use crate::style::Style;
use crate::table::Table;

pub const TITLE: &str = "Memory with hosts missing";
pub const ABOUT: &str = "A bar that ends before the line has too little memory for the VMs.";

const ROW: i32 = 30;
/// Below the rows, for the label of the line.
const FOOT: i32 = 24;
/// The widths of the labels and of the numbers.
const LEFT: i32 = 84;
const RIGHT: i32 = 72;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bar {
    pub label: String,
    pub bytes: u64,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Headroom {
    /// In bytes.
    pub needed: u64,
    pub bars: Vec<Bar>,
}

fn format_gigabytes(bytes: u64) -> String {
    grouped((bytes + (1 << 29)) >> 30)
}

impl Headroom {
    pub fn table(&self) -> Table {
        let rows = self
            .bars
            .iter()
            .map(|it| vec![it.label.clone(), format_gigabytes(it.bytes), format_gigabytes(self.needed)]);
        Table { rows: rows.collect(), ..Table::new(&["Hosts", "Available (GB)", "Needed (GB)"]) }
    }

    pub fn summary(&self) -> String {
        let bars = self.bars.iter().map(|it| format!(" {}: {} GB.", it.label, format_gigabytes(it.bytes)));
        format!("The VMs need {} GB.{}", format_gigabytes(self.needed), bars.collect::<String>())
    }

    pub fn height(&self, _width: u32) -> Option<u32> {
        Some((self.bars.len() as i32 * ROW + FOOT) as u32)
    }

    pub fn draw<DB: DrawingBackend>(&self, area: &Area<DB>) -> DrawResult<DB> {
        let width = area.dim_in_pixel().0 as i32;
        let most = self.bars.iter().map(|it| it.bytes).fold(self.needed.max(1), u64::max);
        let x = |bytes: u64| {
            LEFT + (i128::from(bytes) * i128::from(width - LEFT - RIGHT) / i128::from(most)) as i32
        };
        for (row, it) in (0..).zip(&self.bars) {
            let y = row * ROW + ROW / 2;
            area.draw_text(&it.label, &text_style(Style::Note, HPos::Left), (0, y))?;
            bar(
                area,
                (LEFT, x(it.bytes)),
                (y, 9),
                if it.bytes >= self.needed { Style::Good } else { Style::Lost },
            )?;
            area.draw_text(
                &format!("{} GB", format_gigabytes(it.bytes)),
                &text_style(Style::Note, HPos::Right),
                (width, y),
            )?;
        }
        let (line, bottom) = (x(self.needed), self.bars.len() as i32 * ROW + 4);
        // In the colour of text, because a thin line would vanish on the bars.
        bar(area, (line - 1, line + 1), (bottom / 2, bottom / 2), Style::Quorum)?;
        let label = format!("{} GB needed", format_gigabytes(self.needed));
        area.draw_text(&label, &text_style(Style::Note, HPos::Center), (line, bottom + 10))
    }
}
