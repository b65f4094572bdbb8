//! Hyper-V Replica: a pair of VMs, and the logs that keep the replica close to the primary (facts: replication §3).

mod actions;
mod cycle;
mod failover;
mod receiver;
mod status;

pub(crate) use cycle::Schedule;
use lab_kernel::{SimDuration, SimTime};
use lab_units::{Bytes, HostId, Name, VmId};
pub use receiver::{Authorization, Listener, Receiver, ReceiverId};
pub use status::{Health, State, Statistics};

use crate::writes::{Amount, bytes_of};
use crate::{Event, Moment, Replication, Side, VmEvent};

/// How long each failover command takes (facts: replication A4).
pub const COMMAND_TIME: SimDuration = SimDuration::from_secs(5);
const HOUR: SimDuration = SimDuration::from_secs(3_600);
const DAY: SimDuration = SimDuration::from_secs(86_400);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PairId(u32);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Settings {
    /// The receiver's port.
    pub port: u32,
    pub interval: SimDuration,
    /// The number of hourly recovery points, in addition to the latest.
    pub history: u32,
    /// The hours between application-consistent points; 0 for none.
    pub snapshot_hours: u32,
    pub is_compressed: bool,
    pub resyncs_automatically: bool,
    /// The times of day between which a resynchronisation starts by itself.
    pub resync_window: (SimDuration, SimDuration),
}

impl Default for Settings {
    /// Facts: replication H8, H10, H11, H14.
    fn default() -> Self {
        Self {
            port: 80,
            interval: SimDuration::from_secs(300),
            history: 0,
            snapshot_hours: 0,
            is_compressed: true,
            resyncs_automatically: true,
            resync_window: (HOUR * 37 / 2, HOUR * 6),
        }
    }
}

/// The disks of a VM, as they were when its replication was enabled.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disks {
    /// The size of the replicated disks, as their guest sees it.
    pub size: Bytes,
    /// The data in them.
    pub data: Bytes,
    /// The empty space in the files of fixed disks, which compresses away (facts: replication H20).
    pub padding: Bytes,
    /// The paths of the disks that are not replicated.
    pub excluded: Vec<Name>,
}

/// Whether a primary can send to its receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reach {
    Open,
    /// No connection can be made.
    Unreachable,
    /// The receiver answers, but rejects the primary.
    Rejected,
}

/// What the owner reports about a pair.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Contact {
    pub from: HostId,
    pub to: HostId,
    /// The primary's host runs, and reaches the VM's files.
    pub is_sender_up: bool,
    /// That host is shutting down, in a version that then suspends a transfer.
    pub suspends_transfer: bool,
    pub is_primary_off: bool,
    pub reach: Reach,
    /// The space that the primary's volume has for logs.
    pub room: Bytes,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RecoveryPoint {
    pub moment: Moment,
    pub is_application_consistent: bool,
}

/// A log, or a whole copy, that has reached the replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Arrival {
    /// The moment that the replica showed afterwards.
    pub shown: SimTime,
    pub time: SimTime,
    pub bytes: Bytes,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Failover {
    /// The recovery point that the replica has started from.
    pub(crate) point: Moment,
    pub is_planned: bool,
    pub is_complete: bool,
    /// The former primary may be overwritten.
    pub is_primary_released: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Phase {
    /// The initial copy is outstanding; it may be scheduled.
    Ready(Option<SimTime>),
    InitialCopy,
    Replicating,
    NeedsResync,
    /// A resynchronisation compares blocks until this time.
    Comparing(SimTime),
    SendingDifferences,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Preparation {
    SendingLastLog,
    Done,
}

/// A closed log, an initial copy, or the differences of a resynchronisation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Parcel {
    /// What the replica shows once all of it has arrived.
    moment: Moment,
    closed: SimTime,
    /// The size on the wire, and the part of it that is still to be sent.
    size: Amount,
    left: Amount,
}

/// A failed transfer, and when it is retried; `None` if it waits for the administrator (facts: replication A3).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Failure(Option<SimTime>);

/// A VM and its replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Pair {
    pub id: PairId,
    pub primary: VmId,
    pub replica: VmId,
    pub settings: Settings,
    pub disks: Disks,
    pub contact: Contact,
    /// In extended replication, the pair whose replica is this one's primary.
    pub upstream: Option<PairId>,
    /// What the replica shows; `None` before the initial copy has arrived.
    pub latest: Option<Moment>,
    /// The hourly recovery points, oldest first.
    pub history: Vec<RecoveryPoint>,
    /// The last few, oldest first.
    pub arrivals: Vec<Arrival>,
    pub failover: Option<Failover>,
    /// The VM of a test failover.
    pub test: Option<VmId>,
    pub failover_address: Option<Name>,
    /// When the next log is closed, unless a transfer is still under way.
    pub next_cycle: SimTime,
    /// What the primary had written when `disks` was measured.
    written_before: Amount,
    phase: Phase,
    parcel: Option<Parcel>,
    failure: Option<Failure>,
    paused_at: Option<Side>,
    /// The side on which the relationship no longer exists.
    removed_at: Option<Side>,
    preparation: Option<Preparation>,
    statistics: Statistics,
    /// The pair's entry among the timers of the schedule.
    wake: Option<SimTime>,
    /// The parcel is being sent, or waits for its turn.
    is_queued: bool,
}

impl Pair {
    pub fn vm_at(&self, side: Side) -> VmId {
        if side == Side::Primary { self.primary } else { self.replica }
    }

    /// The data in transit: the moment up to which it reaches, its size on the wire, and the part that has arrived.
    pub fn in_transit(&self) -> Option<(SimTime, Bytes, Bytes)> {
        self.parcel.map(|it| (it.moment.time, bytes_of(it.size), bytes_of(it.size - it.left)))
    }

    /// The points that a failover can choose from, oldest first. The last is the latest.
    pub fn recovery_points(&self) -> Vec<RecoveryPoint> {
        let is_listed = self.history.last().map(|it| it.moment) == self.latest;
        let latest = self.latest.filter(|_| !is_listed);
        let latest = latest.map(|moment| RecoveryPoint { moment, is_application_consistent: false });
        self.history.iter().copied().chain(latest).collect()
    }

    pub fn is_in_initial_copy(&self) -> bool {
        self.phase == Phase::InitialCopy
    }

    /// True after a failure that Hyper-V does not retry.
    pub fn awaits_resume(&self) -> bool {
        self.failure == Some(Failure(None))
    }

    /// True while the primary is the VM that counts, and tries to replicate.
    fn is_live(&self) -> bool {
        self.failover.is_none() && self.removed_at != Some(Side::Primary)
    }

    /// True if the logs lead from the replica's moment to the source's.
    pub(crate) fn follows_source(&self) -> bool {
        self.is_live() && self.phase == Phase::Replicating
    }

    fn is_resynchronizing(&self) -> bool {
        matches!(self.phase, Phase::Comparing(_) | Phase::SendingDifferences)
    }

    fn reach(&self) -> Reach {
        let is_unknown_there = self.removed_at.is_some() && self.contact.reach == Reach::Open;
        if is_unknown_there { Reach::Rejected } else { self.contact.reach }
    }
}

impl Replication {
    pub fn pairs(&self) -> impl Iterator<Item = &Pair> {
        self.pairs.values()
    }

    /// The pair in which the VM is on this side.
    pub fn pair_with(&self, vm: VmId, side: Side) -> Option<&Pair> {
        self.pairs().find(|it| it.vm_at(side) == vm && it.removed_at != Some(side))
    }

    pub fn sending(&self, vm: VmId) -> Option<&Pair> {
        self.pair_with(vm, Side::Primary)
    }

    pub fn receiving(&self, vm: VmId) -> Option<&Pair> {
        self.pair_with(vm, Side::Replica)
    }

    /// Of a VM and its replicas, the one that serves the users.
    pub fn active_copy(&self, vm: VmId) -> VmId {
        let mut active = vm;
        while let Some(pair) = self.receiving(active).filter(|it| it.is_live()) {
            active = pair.primary;
        }
        let chain = std::iter::successors(self.sending(active), |it| self.sending(it.replica));
        chain.filter(|it| it.failover.is_some()).last().map_or(active, |it| it.replica)
    }

    /// The size of the logs that wait at a primary.
    pub fn pending(&self, pair: &Pair) -> Bytes {
        let latest = pair.latest.filter(|_| pair.follows_source());
        bytes_of(latest.map_or(0, |it| self.source_moment(pair).written.saturating_sub(it.written)))
    }

    /// The pair that feeds the primary of this one, while that VM is itself a replica.
    fn feeding(&self, pair: &Pair) -> Option<&Pair> {
        self.pairs.get(&pair.upstream?).filter(|it| it.failover.is_none())
    }

    /// What the disks of a pair's primary show.
    pub(crate) fn source_moment(&self, pair: &Pair) -> Moment {
        let own = || self.writes.get(&pair.primary).map(|it| it.at(self.now));
        self.feeding(pair).map_or_else(own, |it| it.latest).unwrap_or(Moment::unwritten(self.now))
    }

    fn pair_mut(&mut self, id: PairId) -> &mut Pair {
        self.pairs.get_mut(&id).expect("the id is that of an existing pair")
    }

    fn log(&mut self, vm: VmId, event: VmEvent) {
        self.events.push(Event::Vm(vm, event));
    }
}
