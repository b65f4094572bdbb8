//! What happened: the impact on users, its phases, what comes next, and why.
//!
//! [`Story`] reads the log and is cheap enough for every frame. [`why`] plays copies of the run: without each action to find
//! the causes, and with repairs to find a remedy. It returns an [`Answer`], which [`Answer::words`] puts into sentences.
//!
//! The row under the picture, "Why?", lessons, reports and the console all use this crate, so they describe a run in the
//! same way. Like the Availability panel and the search for weak points, it builds on the downtime ledger. A stall counts
//! as lost time, but the story treats it as an outage only if the VM stops waiting for its disk.
//!
//! `latest.rs` reports the result of the last command. `latest/concerns.rs` adds any other current problem, whichever
//! command caused it. `tests/native/sequences/story.rs` checks both in random runs.
//!
//! An answer is data. `render.rs` turns it into text, and no code parses that text.
//!
//! | Part of an answer | Source |
//! |---|---|
//! | impact | the ledger (`why/downtime.rs`) |
//! | obstacles | the World's records (`obstacle.rs`, `slowness.rs`) |
//! | causes | replays that each omit one action (`search.rs`) |
//! | steps | the log (`chain/`), without the steps that also occur in a replay without the causes |
//! | findings | the second copy of each VM, and its failovers (`sites.rs`) |
//! | remedy | repairs tried on a copy, reduced to those that the goal needs (`remedy.rs`) |
//!
//! `action.rs` groups the journal into actions, so that a drain and its restart count as one. `effect.rs` decides whether a
//! replay has the same effect. Recoveries and planned moves need no replay: their only cause is the order that the log
//! leads back to (`why/trace.rs`).
//!
//! A question about a name (`named/`) is answered with a timeline, in which each outage and each absence has its own
//! causes.
//!
//! To add a repair, define it in `remedy/repairs.rs` and its text in `render/remedy.rs`.

mod action;
mod cause;
mod chain;
mod copies;
mod disk_io;
mod drain;
mod effect;
mod impact;
mod late;
mod latest;
mod live_migration;
mod named;
mod network;
mod obstacle;
mod outage;
mod remedy;
mod render;
mod repair;
mod replay;
mod search;
mod segment;
mod sentences;
mod sites;
mod slowness;
mod storage_migration;
mod summary;
mod why;

use lab_kernel::{EventId, SimTime};
use lab_session::Session;
use lab_units::VmId;
use lab_view::availability::Ledger;
use lab_world::World;

pub(crate) use action::Suspect;
pub(crate) use cause::AT_ONCE;
pub use cause::{Cause, Part};
pub use chain::{Further, Step, chain};
pub use impact::{Impact, Phase, State, impact_of, impacts};
pub use lab_view::weak_point::Service;
pub use live_migration::missed_faults;
pub use named::{Line, NamedAnswer, Timeline, why_named_in, why_numbered};
pub use obstacle::Obstacle;
pub use remedy::{Goal, Instruction, Outcome, Remedy};
pub use render::{Place, Words};
pub use repair::{Repair, last_repaired_failure, repair};
pub use segment::{End, Segment, Timing};
pub use sites::{Fact, Finding, Lag};
pub use summary::Summary;
pub(crate) use why::subject;
pub use why::{Answer, Evidence, Felt, Remark, why};

/// The impact on users since some moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Story {
    /// The VMs and services that did not serve their users. An outage in progress counts from its start.
    pub impacts: Vec<Impact>,
    /// When the cluster stops waiting for a lost node.
    pub deadline: Option<SimTime>,
}

impl Story {
    /// The story from `since` up to now. `ledger` saves reading the log again.
    pub fn since(session: &Session, ledger: &mut Ledger, since: SimTime) -> Self {
        let (world, log, now) = (session.world(), session.log(), session.now());
        let mut impacts = impacts(world, log, ledger, since, now);
        impact::drop_members(world, &mut impacts);
        let wait = impacts.iter().find_map(|impact| outage::wait_for_node(session, impact));
        Self { deadline: wait.map(|wait| wait.until), impacts }
    }

    /// True if some users are not served now, although nobody asked for that.
    pub(crate) fn is_lasting(&self) -> bool {
        self.impacts.iter().any(|impact| impact.state.is_some_and(State::is_lost))
    }

    /// An event of the worst impact, for [`why`].
    pub fn event(&self) -> Option<EventId> {
        let worst = self.impacts.iter().max_by_key(|it| (it.state.is_some_and(State::is_lost), it.lost()))?;
        worst.phases.last().map(|phase| phase.event)
    }

    /// The impacts in a few sentences, ongoing ones first; empty if there were none.
    pub fn text(&self, world: &World) -> String {
        let groups = sentences::by_group(world, &self.impacts);
        groups.iter().map(sentences::Group::sentence).collect::<Vec<_>>().join(" ")
    }
}

/// The VMs that still run, but whose disks do not answer.
pub fn stalled_vms(world: &World) -> impl Iterator<Item = VmId> {
    let instances = world.hosts.values().flat_map(|host| host.instances.iter());
    instances.filter(|(_, it)| it.waiting.is_some() && it.state.runs()).map(|(vm, _)| *vm)
}

/// A sentence about the [`stalled_vms`].
pub fn stalled(world: &World) -> Option<String> {
    sentences::stalled(&stalled_vms(world).map(|vm| world.vms[vm].name.clone()).collect::<Vec<_>>())
}

#[cfg(test)]
mod tests;

/// Registers the features that a page loads late. With the feature `late`, call it before a lab with any is explained.
pub fn install() {
    late::install();
    sites::install();
}
