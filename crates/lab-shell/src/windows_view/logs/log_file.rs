//! A node's cluster.log as a file (facts: import §2).

use std::fmt::Write as _;

use lab_cluster::host_rules;
use lab_kernel::SimTime;
use lab_units::HostId;
use lab_world::World;
use lab_world::event::Level;

use super::source::{CLUSTERING, OPERATIONAL, SYSTEM};
use super::{Entry, Line};

pub struct LogFile<'a> {
    pub host: HostId,
    /// The events of the node. Those of the cluster service have sections of their own.
    pub events: &'a [Entry],
    pub lines: &'a [Line],
    /// The process and the thread with which each line begins.
    pub thread: (u32, u32),
    /// Writes a time as `2026/03/20-02:14:07.000`.
    pub stamp: &'a dyn Fn(SimTime) -> String,
}

impl LogFile<'_> {
    pub fn text(&self, world: &World) -> String {
        let world = &*world.about(world.cluster_of(self.host));
        let (name, id) = (world.host_name(self.host), world.node_of(self.host).map_or(0, |node| node.0));
        let build = host_rules(world.hosts[self.host].version).build;
        let mut text = format!(
            "[=== Cluster ===]\n\nBuild Number {build}\n\
             UTC = localtime + time zone offset;the time zone offset of this machine is 0 minutes, or 0 hours\n\
             The logs were generated using Coordinated Universal Time (UTC)\n\
             Current node: name ({name}) id ({id})\n"
        );
        for (log, heading, prefix) in [
            (SYSTEM, "System", "[System]"),
            (OPERATIONAL, "Microsoft-Windows-FailoverClustering/Operational logs", "[Operational]"),
        ] {
            _ = writeln!(text, "\n[=== {heading} ===]");
            let is_in_it = |it: &&Entry| it.source.log == log && it.source.provider == CLUSTERING.provider;
            for event in self.events.iter().filter(is_in_it) {
                _ = writeln!(
                    text,
                    "{prefix} {} {}",
                    self.line_start(event.time, event.level),
                    event.message(world)
                );
            }
        }
        text += "\n[=== Cluster Logs ===]\n";
        for line in self.lines {
            _ = writeln!(text, "{} {}", self.line_start(line.time, line.level), line.text);
        }
        text
    }

    fn line_start(&self, time: SimTime, level: Level) -> String {
        let level = match level {
            Level::Information => "INFO",
            Level::Warning => "WARN",
            Level::Error | Level::Critical => "ERR",
        };
        format!("{:08x}.{:08x}::{} {level:5}", self.thread.0, self.thread.1, (self.stamp)(time))
    }
}
