//! Cluster Events, and the logs of one computer.

use lab_kernel::SimTime;
use lab_world::event::Level;

use super::{Branch, quoted};
use crate::calendar::date_time;
use crate::cmdlet::prelude::*;
use crate::windows_view::logs::source::{CLUSTERING, HIGH_AVAILABILITY, LOGS, in_use};
use crate::windows_view::logs::{Entry, entries};

pub const EVENT_COLUMNS: &[&str] = &["Level", "Date and Time", "Node", "Event ID", "Source", "Message"];

/// What a list of events is narrowed to. Each part that is `None` or empty lets all pass.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct EventFilter {
    pub node: Option<HostId>,
    pub log: Option<&'static str>,
    /// This level and the graver ones.
    pub level: Option<Level>,
    pub ids: Vec<u32>,
    /// Only this many of the last minutes.
    pub minutes: Option<u64>,
    pub role: Option<GroupId>,
}

pub struct EventList {
    is_of_cluster: bool,
    /// The computers that have answered.
    pub hosts: Vec<HostId>,
    /// Those that have not. Their events are missing.
    pub unreachable: Vec<HostId>,
    /// The newest comes first.
    pub entries: Vec<Entry>,
}

impl EventList {
    /// Cluster Events has the warnings and errors of the cluster on all nodes. `world` has that cluster in focus.
    pub fn of(session: &Session, world: &World, branch: Branch) -> EventList {
        let (is_of_cluster, asked) = match branch {
            Branch::Logs(host) => (false, Vec::from_iter(world.hosts.get(host).map(|_| host))),
            _ => (true, world.node_hosts().collect()),
        };
        let answers = |host: &HostId| {
            check_reachable(world, *host).is_ok()
                && (world.on_client_network(*host) || world.nics.ids_of(*host).next().is_none())
        };
        let (hosts, unreachable): (Vec<_>, Vec<_>) = asked.into_iter().partition(answers);
        let mut entries = if hosts.is_empty() { Vec::new() } else { entries(session, &hosts) };
        entries.retain(|it| !is_of_cluster || [CLUSTERING, HIGH_AVAILABILITY].contains(&it.source));
        entries.reverse();
        EventList { is_of_cluster, hosts, unreachable, entries }
    }

    /// The logs among which one can choose.
    pub fn logs(&self, world: &World) -> Vec<&'static str> {
        if self.is_of_cluster { Vec::new() } else { in_use(world, LOGS) }
    }

    /// The places in `entries` of those that pass.
    pub fn select(&self, world: &World, now: SimTime, filter: &EventFilter) -> Vec<usize> {
        let passes = |it: &Entry| {
            filter.node.is_none_or(|node| it.host == node)
                && filter.log.is_none_or(|log| it.source.log == log)
                && filter.level.is_none_or(|level| it.level >= level)
                && (filter.ids.is_empty() || filter.ids.contains(&it.id))
                && filter
                    .minutes
                    .is_none_or(|minutes| now.since(it.time) <= SimDuration::from_secs(minutes * 60))
                && filter.role.is_none_or(|role| it.is_about_role(world, role))
        };
        (0..self.entries.len()).filter(|at| passes(&self.entries[*at])).collect()
    }

    /// The cells under [`EVENT_COLUMNS`].
    pub fn cells(&self, world: &World, at: usize) -> [String; 6] {
        let entry = &self.entries[at];
        let [year, month, day, hour, minute, second] = date_time(entry.time).parts();
        [
            entry.level_name().to_owned(),
            format!("{year}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02}"),
            world.host_name(entry.host).to_string(),
            entry.id.to_string(),
            entry.source.provider.trim_start_matches("Microsoft-Windows-").to_owned(),
            entry.message(world),
        ]
    }

    /// The line that finds the same events in the console.
    pub fn command(&self, world: &World, filter: &EventFilter) -> String {
        let join = |items: &mut dyn Iterator<Item = String>| Vec::from_iter(items).join(", ");
        let logs = match filter.log {
            Some(log) => vec![log],
            None if self.is_of_cluster => vec![CLUSTERING.log, HIGH_AVAILABILITY.log],
            None => self.logs(world),
        };
        let mut keys = vec![format!("LogName = {}", join(&mut logs.iter().map(|it| format!("'{it}'"))))];
        if self.is_of_cluster {
            keys.push(format!("ProviderName = '{}', '{}'", CLUSTERING.provider, HIGH_AVAILABILITY.provider));
        }
        if let Some(level) = filter.level {
            let levels = [Level::Critical, Level::Error, Level::Warning, Level::Information];
            let mut numbers =
                (1..).zip(levels).filter(|it| it.1 >= level).map(|(number, _): (u32, _)| number.to_string());
            keys.push(format!("Level = {}", join(&mut numbers)));
        }
        if !filter.ids.is_empty() {
            keys.push(format!("Id = {}", join(&mut filter.ids.iter().map(u32::to_string))));
        }
        keys.extend(filter.minutes.map(|it| format!("StartTime = (Get-Date).AddMinutes(-{it})")));
        let asked = self.hosts.iter().filter(|it| filter.node.is_none_or(|node| node == **it));
        let hosts =
            join(&mut asked.map(|it| format!("'{}'", world.host_name(*it).as_str().replace('\'', "''"))));
        let of_role = filter.role.map(|it| {
            format!(" | Where-Object Message -like {}", quoted(&format!("*{}*", world.group_name(it))))
        });
        format!(
            "{hosts} | ForEach-Object {{ Get-WinEvent -ComputerName $_ -FilterHashtable @{{ {} }} -ErrorAction Ignore }}{}",
            keys.join("; "),
            of_role.unwrap_or_default()
        )
    }
}
