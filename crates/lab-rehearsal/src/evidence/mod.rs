//! The files that Windows would have after a run of the lab. A node writes what it noticed, never what was done to it.

mod console;
mod files;

use lab_kernel::SimTime;
use lab_session::Session;
use lab_shell::windows_view::logs::{self, Entry, Line};
use lab_units::HostId;
use lab_world::event::Level;

pub use console::console;
pub use files::{Clock, ExportFormat};

/// An event in the logs of Windows.
pub struct WindowsEvent {
    pub level: Level,
    pub source: &'static str,
    pub id: u32,
    pub message: String,
}

/// The routine events that an administrator exports beside the System log: a node has joined, a volume is back, and
/// a live migration has failed.
const ALSO_EXPORTED: [u32; 5] = [1_061, 1_062, 5_122, 21_111, 21_502];

/// The logs of all nodes.
pub struct Evidence {
    /// What is exported from the event logs.
    pub events: Vec<(SimTime, HostId, WindowsEvent)>,
    /// The events and the lines of each node's cluster.log.
    cluster_logs: Vec<(HostId, Vec<Entry>, Vec<Line>)>,
}

impl Evidence {
    pub fn since(session: &Session, from: SimTime) -> Self {
        let hosts = Vec::from_iter(session.world().node_hosts());
        let mut entries = logs::entries(session, &hosts);
        entries.retain(|it| it.time >= from);
        let exported =
            entries.iter().filter(|it| it.source.log == "System" || ALSO_EXPORTED.contains(&it.id));
        let event = |it: &Entry| {
            let message = it.message(session.world());
            (
                it.time,
                it.host,
                WindowsEvent { level: it.level, source: it.source.provider, id: it.id, message },
            )
        };
        let events = exported.map(event).collect();
        let log_of = |host| {
            (host, entries.extract_if(.., |it| it.host == host).collect(), logs::lines(session, host, from))
        };
        Evidence { events, cluster_logs: hosts.into_iter().map(log_of).collect() }
    }
}
