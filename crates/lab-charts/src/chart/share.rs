//! The senders that share a migration's link. The bar's full length is the link's capacity.

use plotters::prelude::DrawingBackend;

use crate::metrics;
use crate::strip::{Area, DrawResult, FONT_PX, Legend, bar};
use crate::style::Style;
use crate::table::Table;

pub const TITLE: &str = "Who shares the link";
pub const ABOUT: &str = "The bar is the capacity of the busier network port that the migration uses.";

/// Above the bar; an exported drawing says "simulated" there.
const HEAD: i32 = 18;
const HALF: i32 = 9;
/// Line height of the legend.
const LINE: i32 = 20;
/// Height of a swatch in the legend.
const SWATCH: i32 = 10;

/// Rates are in bits per second.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Share {
    /// Which port: `out of HV1 on Migration`.
    pub port: String,
    /// The port's capacity.
    pub capacity: u64,
    /// The migration and all other senders on the port.
    pub senders: Vec<Sender>,
    /// The compared branch's name, and the migration's average rate there.
    pub other: Option<(String, u64)>,
}

/// One stream of traffic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sender {
    /// The name of its VM.
    pub name: String,
    pub kind: Kind,
    pub rate: u64,
}

/// A kind of traffic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The migration that the chart is about.
    This,
    /// Another VM's migration.
    Migration,
    /// Files: redirected, saved, restored or copied.
    Storage,
    /// Copies that Storage Spaces Direct repairs or rebalances.
    Repair,
    /// Traffic that was started to try the network.
    Test,
}

impl Kind {
    const ALL: [Kind; 5] = [Kind::This, Kind::Migration, Kind::Storage, Kind::Repair, Kind::Test];

    fn label(self) -> &'static str {
        match self {
            Kind::This => "this migration",
            Kind::Migration => "other migrations",
            Kind::Storage => "storage",
            Kind::Repair => "storage repair",
            Kind::Test => "test traffic",
        }
    }

    pub(super) fn style(self) -> Style {
        match self {
            Kind::This => Style::Mine,
            Kind::Migration => Style::Restart,
            Kind::Storage => Style::Storage,
            Kind::Repair => Style::Planned,
            Kind::Test => Style::Ordered,
        }
    }
}

impl Share {
    /// Every sender, and the free capacity.
    pub fn table(&self) -> Table {
        let mut table = Table::new(&["Who", "What", "Rate (Mbps)"]);
        for sender in &self.senders {
            let what = sender.kind.label().to_owned();
            table.rows.push(vec![sender.name.clone(), what, lab_text::megabits(sender.rate)]);
        }
        table.rows.push(vec![String::new(), "free".into(), lab_text::megabits(self.free())]);
        if let Some((name, rate)) = &self.other {
            let what = format!("this migration in {name}, on average");
            table.rows.push(vec![String::new(), what, lab_text::megabits(*rate)]);
        }
        table
    }

    pub fn summary(&self) -> String {
        let mine = lab_text::rate(self.rate_of(Kind::This));
        let mut out =
            format!("This migration uses {mine} of the {} {}", lab_text::rate(self.capacity), self.port);
        for kind in [Kind::Migration, Kind::Storage, Kind::Repair, Kind::Test] {
            let rate = self.rate_of(kind);
            if rate > 0 {
                let verb = if kind == Kind::Migration { "have" } else { "has" };
                out += &format!(", {} {verb} {}", kind.label(), lab_text::rate(rate));
            }
        }
        out += &if self.free() == 0 {
            ", and none is free".into()
        } else {
            format!(", and {} are free", lab_text::rate(self.free()))
        };
        if let Some((name, rate)) = &self.other {
            out += &format!("; in {name} it had {} on average", lab_text::rate(*rate));
        }
        out + "."
    }

    /// The height of the bar, and of its legend.
    pub fn height(&self, width: u32) -> Option<u32> {
        Some((self.legend(width).0.end + LINE / 2 + 2) as u32)
    }

    pub fn draw<DB: DrawingBackend>(&self, area: &Area<DB>) -> DrawResult<DB> {
        let width = area.dim_in_pixel().0;
        let x = |rate: u64| {
            let share =
                u128::from(rate.min(self.capacity)) * u128::from(width) / u128::from(self.capacity.max(1));
            i32::try_from(share).unwrap_or(0)
        };
        let y = HEAD + HALF;
        bar(area, (0, width as i32), (y, HALF), Style::Wanted)?;
        let mut sent = 0;
        for kind in Kind::ALL {
            for sender in self.senders.iter().filter(|sender| sender.kind == kind) {
                let from = x(sent);
                sent += sender.rate;
                // A pixel between two senders tells them apart.
                bar(area, (from, x(sent) - 1), (y, HALF), kind.style())?;
            }
        }
        let (legend, under) = self.legend(width);
        if let Some((_, rate)) = &self.other {
            bar(area, (0, x(*rate)), (under, 2), Style::Other)?;
        }
        legend.draw(area)
    }

    /// The legend, and the height at which the other branch's bar lies.
    fn legend(&self, width: u32) -> (Legend, i32) {
        let label = |word: &str, rate: u64| format!("{word} {}", lab_text::rate(rate));
        let kinds = Kind::ALL.into_iter().filter(|kind| *kind == Kind::This || self.rate_of(*kind) > 0);
        let kinds = kinds.map(|kind| {
            (label(kind.label(), self.rate_of(kind)), Style::Note, Some((kind.style(), SWATCH / 2)))
        });
        let free = Some(self.free()).filter(|free| *free > 0);
        let free = free.map(|free| (label("free", free), Style::Note, Some((Style::Wanted, SWATCH / 2))));
        let other = self.other.iter().map(|(name, rate)| {
            let text = format!("in {name} {} on average", lab_text::rate(*rate));
            (metrics::shortened(&text, width, FONT_PX), Style::Other, None)
        });
        let under = HEAD + 2 * HALF + 5;
        let first = under + if self.other.is_some() { LINE - 3 } else { LINE / 2 };
        (Legend::new(kinds.chain(free).chain(other), (0, first), width), under)
    }

    fn rate_of(&self, kind: Kind) -> u64 {
        self.senders.iter().filter(|sender| sender.kind == kind).map(|sender| sender.rate).sum()
    }

    fn free(&self) -> u64 {
        unused(self.capacity, self.senders.iter())
    }
}

/// Shares are rounded down, so a remainder below 1 kbit/s counts as none.
pub(super) fn unused<'a>(capacity: u64, senders: impl Iterator<Item = &'a Sender>) -> u64 {
    let sent = senders.map(|sender| sender.rate).sum();
    Some(capacity.saturating_sub(sent)).filter(|free| *free >= 1_000).unwrap_or(0)
}
