//! The Manager: the lists, details and menus of Failover Cluster Manager, without their drawing.
//!
//! Each cell comes from the code behind a cmdlet's property, and each action is a line for the console.

mod details;
mod events;
mod lists;
mod menus;

pub use details::{Content, Dependency, Pane, details};
pub use events::{EVENT_COLUMNS, EventFilter, EventList};
use lab_units::{HostId, Name};
use lab_view::mark::Mark;
use lab_world::World;
pub use lists::list;
pub use menus::{Action, MenuItem, menu};

/// An entry in the tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Branch {
    /// The cluster itself, with its core resources.
    Cluster,
    Roles,
    Nodes,
    Disks,
    Pools,
    Networks,
    ClusterEvents,
    /// The event logs of one computer.
    Logs(HostId),
}

/// What a row stands for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Item {
    Cluster,
    Role(Name),
    Node(Name),
    Resource(Name),
    Network(Name),
    Interface(Name),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Table {
    pub title: &'static str,
    /// The first two are the name and the status.
    pub columns: &'static [&'static str],
    pub rows: Vec<Row>,
    /// The line that shows the same in the console.
    pub command: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub item: Item,
    pub mark: Mark,
    pub cells: Vec<String>,
}

impl Row {
    fn new(item: Item, cells: Vec<String>) -> Row {
        let mark = match cells[1].as_str() {
            "Running" | "Online" | "Up" => Mark::Ok,
            "Off" | "Stopped" | "Offline" | "Saved" | "Unavailable" => Mark::Off,
            "Failed" | "Down" | "Quarantined" | "Paused-Critical" => Mark::Bad,
            _ => Mark::Warn,
        };
        Row { item, mark, cells }
    }
}

/// A name as PowerShell reads it.
fn quoted(name: &str) -> String {
    if name.starts_with(|it: char| it.is_ascii_alphabetic())
        && name.chars().all(|it| it.is_ascii_alphanumeric())
    {
        name.to_owned()
    } else {
        format!("'{}'", name.replace('\'', "''"))
    }
}

/// Adds `-Cluster` to a line of a cluster cmdlet, if the lab has several clusters. A node's name works even while the
/// cluster's own does not.
fn addressed(world: &World, line: String) -> String {
    match world.answering().or_else(|| world.node_hosts().next()).filter(|_| world.clusters.len() > 1) {
        Some(host) => format!("{line} -Cluster {}", quoted(world.host_name(host).as_str())),
        None => line,
    }
}
