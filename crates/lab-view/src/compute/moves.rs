//! A move of a VM, of any kind, as a row of steps.

mod live;
mod offline;
mod storage;

use lab_kernel::{SimDuration, SimTime};
use lab_session::Session;
use lab_units::{Bytes, Name, VmId};
use lab_world::state::{InstanceState, MigrationState};
use lab_world::{Event, World};

pub use self::live::{MemoryCopy, RateLimit};
use crate::availability::Ledger;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    Live,
    /// The VM is saved or stopped on one host, and started on the other.
    Quick,
    Storage,
}

impl Kind {
    pub const ALL: [Self; 3] = [Self::Live, Self::Quick, Self::Storage];
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Move {
    pub kind: Kind,
    pub vm: VmId,
    pub name: Name,
    /// The two hosts. A storage migration has one, twice.
    pub from: Name,
    pub to: Name,
    /// In order and without gaps. There is at least one, and the last ends now if the move is under way.
    pub steps: Vec<Step>,
    pub outcome: Outcome,
    /// Only a live migration has one.
    pub copy: Option<MemoryCopy>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    UnderWay,
    Arrived,
    /// With the reason, as the end of a sentence.
    Failed(&'static str),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    pub kind: StepKind,
    pub from: SimTime,
    pub until: SimTime,
    /// What the step has to copy.
    pub size: Bytes,
    /// What the step has copied by `until`.
    pub copied: Bytes,
    /// The memory that the VM changed meanwhile.
    pub changed: Bytes,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepKind {
    Setup,
    /// Counted from 1.
    Pass(u32),
    /// The final copy and the handover.
    Pause,
    Save,
    Restore,
    Stop,
    Start,
    CopyFiles,
}

impl StepKind {
    /// Whether users get no answer.
    pub const fn is_downtime(self) -> bool {
        !matches!(self, Self::Setup | Self::Pass(_) | Self::CopyFiles)
    }
}

impl Step {
    fn new(kind: StepKind, from: SimTime, until: SimTime) -> Self {
        Self { kind, from, until, size: Bytes::ZERO, copied: Bytes::ZERO, changed: Bytes::ZERO }
    }

    pub fn took(&self) -> SimDuration {
        self.until.since(self.from)
    }
}

impl Move {
    pub fn started(&self) -> SimTime {
        self.steps[0].from
    }

    /// The step's end, or the present if it is under way.
    pub fn until(&self) -> SimTime {
        self.steps[self.steps.len() - 1].until
    }

    pub fn took(&self) -> SimDuration {
        self.until().since(self.started())
    }

    /// How long users have waited by this time.
    pub fn downtime_by(&self, time: SimTime) -> SimDuration {
        let waits = self.steps.iter().filter(|step| step.kind.is_downtime() && step.from <= time);
        waits.fold(SimDuration::ZERO, |sum, step| sum + step.until.min(time).since(step.from))
    }

    pub fn downtime(&self) -> SimDuration {
        self.downtime_by(self.until())
    }

    /// The step at this time. `None` once the move is over.
    pub fn step_at(&self, time: SimTime) -> Option<&Step> {
        let under_way = self.steps.last().filter(|_| self.outcome == Outcome::UnderWay);
        self.steps.iter().find(|step| time < step.until).or(under_way)
    }
}

/// The newest move of each kind that a VM has made, oldest first. The ledger must be up to date.
pub fn of_vm(session: &Session, ledger: &Ledger, vm: VmId) -> Vec<Move> {
    let live = crate::migration::newest(session.world(), Some(vm));
    let live = live.map(|(id, _)| live::of(session.world(), id, session.now()));
    let mut moves: Vec<Move> = [live, offline::newest(session, ledger, vm), storage::newest(session, vm)]
        .into_iter()
        .flatten()
        .collect();
    lab_units::OrderBy::order_by(&mut moves[..], Move::started);
    moves
}

pub use live::of as of_migration;

/// The VM whose move began last.
pub fn last_moved(session: &Session, ledger: &Ledger) -> Option<VmId> {
    session.log().iter().rev().find_map(|record| match record.event {
        Event::MigrationStarted { vm, .. } | Event::StorageMoveStarted { vm, .. } => Some(vm),
        Event::VmSaving(vm) | Event::VmStopped { vm, .. } => {
            offline::begins_at(ledger, vm, record.time).then_some(vm)
        }
        _ => None,
    })
}

/// Whether no VM is on its way, or waits for its turn.
pub fn are_over(world: &World) -> bool {
    let is_changing =
        |state| matches!(state, InstanceState::Reserved | InstanceState::Starting | InstanceState::Saving);
    let is_ordered = |group| world.database().is_some_and(|database| database.has_move(group));
    world.migrations.values().all(|it| it.state != MigrationState::Running)
        && world.vms.values().all(|vm| vm.moving.is_none() && !vm.group.is_some_and(is_ordered))
        && !world.hosts.values().flat_map(|host| host.instances.values()).any(|it| is_changing(it.state))
}

/// What has been copied of a save, a restore or a copy of files that is under way.
fn transferred(session: &Session, vm: VmId, size: Bytes) -> Bytes {
    let Some(transfer) = session.world().transfers.get(&vm) else { return size };
    let since_counted = transfer.rate.bytes_in_nanos(session.now().since(transfer.since).as_nanos());
    size.saturating_sub(transfer.bytes_left().saturating_sub(since_counted))
}
