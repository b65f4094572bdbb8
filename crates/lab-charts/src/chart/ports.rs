//! Physical ports that virtual adapters share. Each adapter has a bar, with a mark at its guaranteed rate.

use lab_text::{counted, megabits, rate};
use plotters::prelude::DrawingBackend;

use super::share::{Kind, Sender};
use crate::metrics;
use crate::strip::{Area, DrawResult, FONT_PX, Legend, LegendEntry, bar};
use crate::style::Style;
use crate::table::Table;

pub const TITLE: &str = super::share::TITLE;
pub const ABOUT: &str = "Each bar is the capacity of a physical port. The mark shows a virtual adapter's guaranteed share when all adapters are sending.";

/// Above the first line; an exported drawing says "simulated" there.
const HEAD: i32 = 24;
const HALF: i32 = 5;
const LINE: i32 = 18;
/// Further senders of a lane, and further starved VMs, are named only in the table.
const MAX_NAMED: usize = 4;

/// Rates are in bits per second.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ports {
    pub ports: Vec<Port>,
    /// The VMs whose disks are held back: name, what they get, and what they want.
    pub starved: Vec<(String, u64, u64)>,
    /// Sentences that end the summary.
    pub notes: Vec<String>,
}

/// A physical adapter, one way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Port {
    pub name: String,
    pub capacity: u64,
    pub lanes: Vec<Lane>,
}

/// The senders of one virtual adapter, or all of a port's if `adapter` is empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lane {
    pub adapter: String,
    pub guaranteed: Option<u64>,
    pub senders: Vec<Sender>,
}

impl Ports {
    pub fn table(&self) -> Table {
        let mut table = Table::new(&["Port", "Virtual adapter", "Who", "Rate (Mbps)"]);
        let mut add = |port: &str, adapter: &str, who: String, rate| {
            table.rows.push(vec![port.into(), adapter.into(), who, megabits(rate)])
        };
        for port in &self.ports {
            for lane in &port.lanes {
                lane.senders
                    .iter()
                    .for_each(|it| add(&port.name, &lane.adapter, describe_sender(it), it.rate));
                lane.guaranteed
                    .into_iter()
                    .for_each(|it| add(&port.name, &lane.adapter, "guaranteed".into(), it));
            }
            add(&port.name, "", "free".into(), port.free());
        }
        for (vm, gets, wants) in &self.starved {
            add("", "", format!("{vm} storage shortfall"), wants.saturating_sub(*gets));
        }
        table
    }

    pub fn summary(&self) -> String {
        let full = match self.ports.iter().filter(|it| it.free() == 0).count() {
            0 => "No port is full.".to_owned(),
            1 => "1 port is full.".to_owned(),
            count => format!("{count} ports are full."),
        };
        let starved = self.starved.first().map(|(vm, gets, wants)| match self.starved.len() {
            1 => format!("The disks of {vm} request {} but get only {}.", rate(*wants), rate(*gets)),
            count => format!("The disks of {count} VMs get less throughput than they request."),
        });
        [full].into_iter().chain(starved).chain(self.notes.iter().cloned()).collect::<Vec<_>>().join(" ")
    }

    pub fn height(&self, width: u32) -> Option<u32> {
        Some((self.sheet(width).y - LINE / 2) as u32)
    }

    pub fn draw<DB: DrawingBackend>(&self, area: &Area<DB>) -> DrawResult<DB> {
        let sheet = self.sheet(area.dim_in_pixel().0);
        sheet.bars.into_iter().try_for_each(|(x, y, style)| bar(area, x, y, style))?;
        sheet.words.into_iter().try_for_each(|legend| legend.draw(area))
    }

    fn sheet(&self, width: u32) -> Sheet {
        let mut sheet = Sheet { width, y: HEAD, words: Vec::new(), bars: Vec::new() };
        for (vm, gets, wants) in self.starved.iter().take(MAX_NAMED) {
            sheet.write(vec![(
                format!("{vm} storage gets {} of {}", rate(*gets), rate(*wants)),
                Style::Limit,
                None,
            )]);
        }
        for port in &self.ports {
            sheet.y += if sheet.words.is_empty() { 0 } else { LINE / 2 };
            let state = match port.free() {
                0 => (format!("full at {}", rate(port.capacity)), Style::Limit, None),
                free => (format!("{} free", rate(free)), Style::Note, None),
            };
            sheet.write(vec![(port.name.clone(), Style::Mine, None), state]);
            for lane in &port.lanes {
                sheet.write(lane.legend());
                sheet.add_bar(lane, port.capacity);
            }
        }
        sheet
    }
}

impl Port {
    fn free(&self) -> u64 {
        super::share::unused(self.capacity, self.lanes.iter().flat_map(|lane| &lane.senders))
    }
}

impl Lane {
    fn legend(&self) -> Vec<LegendEntry> {
        let guaranteed = self.guaranteed.map(|it| format!(", {} guaranteed", rate(it))).unwrap_or_default();
        let adapter =
            (!self.adapter.is_empty()).then(|| (format!("{}{guaranteed}", self.adapter), Style::Note, None));
        let (named, rest) = self.senders.split_at(self.senders.len().min(MAX_NAMED));
        let named = named.iter().map(|it| {
            (format!("{} {}", describe_sender(it), rate(it.rate)), Style::Note, Some((it.kind.style(), HALF)))
        });
        let rest = (!rest.is_empty()).then(|| (counted(rest.len(), "more sender"), Style::Note, None));
        adapter.into_iter().chain(named).chain(rest).collect()
    }
}

/// The arguments of [`bar`].
type Bar = ((i32, i32), (i32, i32), Style);

/// Lines and bars, placed from the top down.
struct Sheet {
    width: u32,
    /// The middle of the next line.
    y: i32,
    words: Vec<Legend>,
    bars: Vec<Bar>,
}

impl Sheet {
    fn write(&mut self, entries: Vec<LegendEntry>) {
        if entries.is_empty() {
            return;
        }
        let fit = |(text, style, swatch): LegendEntry| {
            let room = self.width.saturating_sub(swatch.map_or(0, |_| LINE as u32));
            (metrics::shortened(&text, room, FONT_PX), style, swatch)
        };
        let legend = Legend::new(entries.into_iter().map(fit), (0, self.y), self.width);
        self.y = legend.end + LINE;
        self.words.push(legend);
    }

    fn add_bar(&mut self, lane: &Lane, capacity: u64) {
        let (width, y, mut sent) = (u64::from(self.width), self.y - 2, 0);
        let x = |rate: u64| {
            (u128::from(rate.min(capacity)) * u128::from(width) / u128::from(capacity.max(1))) as i32
        };
        self.bars.push(((0, x(capacity)), (y, HALF), Style::Wanted));
        for sender in &lane.senders {
            // A pixel between two senders tells them apart.
            self.bars.push(((x(sent), x(sent + sender.rate) - 1), (y, HALF), sender.kind.style()));
            sent += sender.rate;
        }
        self.bars.extend(lane.guaranteed.map(|it| ((x(it) - 2, x(it) + 1), (y, HALF + 3), Style::Note)));
        self.y += LINE;
    }
}

fn describe_sender(sender: &Sender) -> String {
    let what = match sender.kind {
        Kind::This | Kind::Migration => "migration",
        Kind::Storage => "storage",
        Kind::Repair => "repair",
        Kind::Test => "test traffic",
    };
    format!("{} {what}", sender.name)
}
