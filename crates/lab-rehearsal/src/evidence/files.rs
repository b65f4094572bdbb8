//! Evidence in the forms in which administrators save it (facts: import §2, §4).

use lab_kernel::SimTime;
use lab_shell::windows_view::logs::{Entry, Line, LogFile};
use lab_text::{calendar, csv};
use lab_units::HostId;
use lab_world::World;

use super::{Evidence, WindowsEvent};

/// The clock of the nodes, which is UTC. A run lies within one month of 2026.
#[derive(Clone, Copy)]
pub struct Clock {
    pub month: u32,
    pub day: u32,
    /// The lab's time at midnight, in milliseconds; it may lie before the lab's start.
    pub midnight: i64,
}

impl Clock {
    /// The first midnight, in milliseconds since 1970.
    pub fn epoch(self) -> i64 {
        calendar::days_from_date((2026, self.month.into(), self.day.into())) * 86_400_000
    }

    fn day_at(self, time: SimTime) -> i64 {
        i64::from(self.day) + (time.as_millis() as i64 - self.midnight) / 86_400_000
    }

    fn millis_of_day(self, time: SimTime) -> u64 {
        (time.as_millis() as i64 - self.midnight).rem_euclid(86_400_000) as u64
    }

    /// `02:14:07`.
    pub fn time(self, time: SimTime) -> String {
        format!("{:.8}", self.time_with_millis(time))
    }

    fn time_with_millis(self, time: SimTime) -> String {
        lab_text::clock(self.millis_of_day(time) * 1_000_000)
    }

    fn us_date_time(self, time: SimTime) -> String {
        let hour = self.millis_of_day(time) / 3_600_000;
        format!(
            "{}/{}/2026 {}{} {}",
            self.month,
            self.day_at(time),
            (hour + 11) % 12 + 1,
            &self.time(time)[2..],
            if hour < 12 { "AM" } else { "PM" }
        )
    }
}

/// How events were exported.
#[derive(Clone, Copy)]
pub enum ExportFormat {
    /// Saved from Event Viewer as CSV.
    Viewer,
    /// `Get-WinEvent | Select-Object … | Export-Csv`.
    Csv,
}

impl Evidence {
    /// An event export and a cluster.log for each node.
    pub fn files(mut self, world: &World, clock: Clock, format: ExportFormat) -> Vec<(String, String)> {
        self.events.sort_by_key(|event| event.0);
        let files_of = |(host, events, lines): &(HostId, Vec<Entry>, Vec<Line>)| {
            [self.event_export(world, *host, clock, format), cluster_log(world, *host, events, lines, clock)]
        };
        self.cluster_logs.iter().flat_map(files_of).collect()
    }

    fn event_export(
        &self,
        world: &World,
        host: HostId,
        clock: Clock,
        format: ExportFormat,
    ) -> (String, String) {
        let name = world.host_name(host);
        let rows = self.events.iter().rev().filter(|event| event.1 == host).map(|(time, _, event)| {
            let (WindowsEvent { level, source, id, message }, when) = (event, clock.us_date_time(*time));
            match format {
                ExportFormat::Viewer => {
                    format!("{level:?},{when},{source},{id},None,{}\n", csv::quote_if_needed(message))
                }
                ExportFormat::Csv => {
                    format!(
                        "\"{when}\",\"{name}\",\"{source}\",\"{id}\",\"{level:?}\",{}\n",
                        csv::quote(message)
                    )
                }
            }
        });
        let head = match format {
            ExportFormat::Viewer => "Level,Date and Time,Source,Event ID,Task Category",
            ExportFormat::Csv => {
                r#""TimeCreated","MachineName","ProviderName","Id","LevelDisplayName","Message""#
            }
        };
        (format!("{name}_events.csv"), format!("{head}\n{}", rows.collect::<String>()))
    }
}

fn cluster_log(
    world: &World,
    host: HostId,
    events: &[Entry],
    lines: &[Line],
    clock: Clock,
) -> (String, String) {
    let process = 0xe10 + 0x1c4 * world.node_of(host).map_or(0, |node| node.0);
    let stamp =
        |time| format!("2026/{:02}/{:02}-{}", clock.month, clock.day_at(time), clock.time_with_millis(time));
    let file = LogFile { host, events, lines, thread: (process, process + 0x580), stamp: &stamp };
    (format!("{}_cluster.log", world.host_name(host)), file.text(world))
}
