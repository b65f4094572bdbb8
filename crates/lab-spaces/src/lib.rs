//! Storage Spaces Direct: drives, a pool, and the copies of its volumes (facts: s2d).
//!
//! It knows no cluster service and no network. Its owner calls [`Spaces::advance`], tells it what has changed, calls
//! [`Spaces::settle`], and comes back at [`Spaces::next_wake`].
//!
//! There is no record for a slab. A [`Run`] counts the slabs that one tier has on one drive, and `sharing.rs` knows
//! which drives have pieces of the same stripes. So capacity costs nothing.
//!
//! Placement only enforces limits for each fault domain and drive (`placement.rs`). A volume's state follows from how many
//! fault domains have lost drives that share a stripe. Between two changes, writes and repairs are constant rates, so a long
//! run costs no more than a short one.

mod audit;
mod cache;
mod capacity;
mod creation;
mod drive;
mod eligibility;
mod event;
mod layout;
mod order;
mod placement;
mod pool;
mod refusal;
mod repair;
mod rules;
mod service;
mod sharing;
mod timers;
mod volume;
mod votes;

pub use audit::Bug;
pub use capacity::Capacity;
pub use creation::{TierSpec, VolumeSpec};
pub use drive::{Contents, Drive, DriveFault, DriveId, DriveSpec, DriveState, Media, Retirement, Usage};
pub use event::Event;
use lab_kernel::SimTime;
use lab_units::{Bytes, HostId, Name};
pub use layout::{Code, Layout, Resiliency};
pub use order::{Order, Setting};
pub use pool::{Config, Pool, Template};
pub use refusal::Refusal;
pub use repair::{Job, JobKind};
pub use rules::Rules;
pub use timers::CLAIM_DELAY;
pub use volume::{Detached, Health, Run, Tier, Volume, VolumeState};
pub use votes::{PoolState, Votes};

/// The unit in which the pool hands out space (facts: s2d V3).
pub const SLAB: Bytes = Bytes::mib(256);

/// A node of the cluster, as its owner reports it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    pub host: HostId,
    pub name: Name,
    pub rack: Option<Name>,
    pub is_virtual: bool,
    /// The node is a member of a cluster that has quorum.
    pub is_up: bool,
    pub is_drained: bool,
}

/// All local drives of a lab, and the one pool that a cluster makes of them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Spaces {
    pub now: SimTime,
    pub rules: Rules,
    pub nodes: Vec<Node>,
    /// By [`DriveId`]. None is ever removed.
    pub drives: Vec<Drive>,
    /// `None` while Storage Spaces Direct is disabled.
    pub config: Option<Config>,
    pub pool: Option<Pool>,
    pub volumes: Vec<Volume>,
    /// The pool went offline with its whole cluster. Nothing is written, and changes are reported when it is back.
    pub is_stopped: bool,
    /// The cluster has a witness that works.
    pub has_witness: bool,
    settings: Vec<(Setting, u32)>,
    /// The millionths of its demand that the network gives to the repair on each host.
    repair_shares: Vec<(HostId, u64)>,
    timers: Vec<(timers::Timer, SimTime)>,
    /// Not yet handed to the owner.
    events: Vec<Event>,
    bug: Option<Bug>,
}

impl Spaces {
    pub fn node(&self, host: HostId) -> Option<&Node> {
        // This is asked for every drive of every volume, and nodes usually stand in the order of their hosts.
        let is_it = |node: &&Node| node.host == host;
        self.nodes.get(host.0 as usize).filter(is_it).or_else(|| self.nodes.iter().find(is_it))
    }

    pub fn is_up(&self, host: HostId) -> bool {
        self.node(host).is_some_and(|node| node.is_up)
    }

    /// The state at a time before the next wake, to show the progress of a job.
    #[must_use]
    pub fn at(&self, now: SimTime) -> Spaces {
        let mut later = self.clone();
        later.advance(now);
        later
    }

    /// Draws the consequences of all changes, and gives the events since the last call.
    pub fn settle(&mut self) -> Vec<Event> {
        self.fire_timers();
        self.watch_drives();
        self.bind_caches(false);
        self.plan_moves();
        self.set_timers();
        if !self.is_stopped {
            self.report();
        }
        std::mem::take(&mut self.events)
    }

    pub fn next_wake(&self) -> Option<SimTime> {
        self.timers
            .iter()
            .map(|timer| timer.1)
            .chain(self.next_copy_ends())
            .chain(self.next_reinstatement())
            .min()
    }
}

/// `value × part ÷ whole`, rounded down; 0 if the whole is.
fn scaled(value: u64, part: u64, whole: u64) -> u64 {
    (u128::from(value) * u128::from(part)).checked_div(whole.into()).unwrap_or(0) as u64
}

/// In order, each once.
fn distinct<T: Ord>(items: impl Iterator<Item = T>) -> Vec<T> {
    let mut all = Vec::new();
    for item in items {
        if all.last().is_none_or(|last| *last < item) {
            all.push(item);
        } else if let Err(place) = all.binary_search(&item) {
            all.insert(place, item);
        }
    }
    all
}
