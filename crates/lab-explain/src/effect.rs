//! An outage or an event that is to be explained, and whether another run has it too.

mod stall;

use lab_cluster::{ClusterEvent, Drain, GroupState};
use lab_kernel::{Engine, Log, Record, SimDuration, SimTime};
use lab_session::Session;
use lab_units::NodeId;
use lab_view::availability::Reason;
use lab_view::events::cluster_event_of;
use lab_view::record::{Entry, entry};
use lab_world::spaces::Event as Spaces;
use lab_world::upkeep::{Stage, UpkeepEvent};
use lab_world::{Event, World};

pub(super) use self::stall::Stall;
use super::drain::events_of_drain;
use super::why::{commands_before, is_blackout, lacking_blocks, trace_root};
use super::{Impact, Service, State, impact_of};
use crate::chain::copies::spaces_event;
use crate::chain::root_cause;

/// A failure that has nothing to do with an effect can still shift it: a message takes another network, or a timer
/// starts at another moment. A change by less than this does not make it a cause.
pub(super) const SLACK: SimDuration = SimDuration::from_secs(15);
/// How much later an event may come in a replay: a host that has to move its VMs first takes this long to stop.
pub(super) const LATER: SimDuration = SimDuration::from_secs(120);
/// No failure is detected and made up for this fast.
const HANDOVER: SimDuration = SimDuration::from_secs(1);

/// What is to be explained.
pub(super) enum Effect<'a> {
    /// One unbroken outage.
    Outage(&'a Impact),
    Stall(Stall),
    Event(&'a Record<Event>),
}

impl Effect<'_> {
    pub(super) fn start(&self) -> SimTime {
        match self {
            Self::Outage(outage) => outage.from(),
            Self::Stall(stall) => stall.from,
            Self::Event(record) => record.time,
        }
    }

    pub(super) fn end(&self) -> SimTime {
        match self {
            Self::Outage(outage) => outage.until(),
            Self::Stall(stall) => stall.until,
            Self::Event(record) => record.time,
        }
    }

    /// How many commands may have a part in it.
    pub(super) fn commands_until_end(&self, session: &Session) -> usize {
        match self {
            Self::Event(record) => commands_before(session, record),
            _ => session.journal()[..session.played()].partition_point(|it| it.time <= self.end()),
        }
    }

    /// True if another run has this effect too. `session` is the run in which it really happened.
    pub(super) fn occurs_in(&self, session: &Session, run: &Engine<World>) -> bool {
        self.occurs_within(SLACK, session, run)
    }

    /// The same, if an outage may be shorter by `most`.
    pub(super) fn occurs_within(&self, most: SimDuration, session: &Session, run: &Engine<World>) -> bool {
        match self {
            // A drain may have kept the VM down just as long. It must not hide what cost the quorum.
            Self::Outage(outage) => equally_long(outage, most, run).is_some_and(|other| {
                without_quorum(outage, outage) <= LATER || !without_quorum(&other, outage).is_zero()
            }),
            Self::Stall(stall) => stall.is_as_long_in(run.log()),
            // Each new leader asks a lost witness again. What made it the leader did not break the witness.
            Self::Event(record) if lacks_witness_as_before(session, record, run) => true,
            Self::Event(record) => {
                [*record]
                    .into_iter()
                    .chain(stop_before_join(session, record))
                    .all(|it| has_event(run, session, it))
                    && has_same_obstacles(run, session, record)
            }
        }
    }

    /// False if an outage lacks one of its longer phases in another run, such as the isolation of its node. A loss of
    /// quorum is left to the remarks.
    pub(super) fn has_same_course_in(&self, run: &Engine<World>) -> bool {
        let Self::Outage(outage) = self else { return true };
        let (from, until) = (outage.from(), outage.until());
        let Some(other) = impact_of(run.model(), run.log(), outage.who, run.now()) else { return false };
        let matters = |state: &State| {
            !matches!(state, State::Vm(Reason::QuorumLost | Reason::NoService))
                && outage.time(from, until, |it| it.state == *state) > SLACK * 2
        };
        let mut states = outage.phases.iter().map(|it| it.state).filter(matters);
        states.all(|state| !other.time(from, until + SLACK, |it| it.state == state).is_zero())
    }

    /// True if users are down just as long in another run, for whatever reason.
    pub(super) fn is_as_long_in(&self, run: &Engine<World>) -> bool {
        matches!(self, Self::Outage(outage) if equally_long(outage, SLACK, run).is_some())
    }

    /// True if this outage began with a move or is the routine of an updating run, and by its end another run has had as many of those.
    pub(super) fn comes_sooner_in(&self, session: &Session, run: &Engine<World>) -> bool {
        let Self::Outage(outage) = self else { return false };
        // The clients of a scale-out service are handed on in a moment, although no role moves.
        let is_move = |it: &Impact| {
            it.is_move()
                || matches!(it.who, Service::Application(_)) && it.state.is_none() && it.lost() < HANDOVER
        };
        let states = |it: &Impact| Vec::from_iter(it.phases.iter().map(|phase| phase.state));
        let is_same_kind = |it: &Impact| {
            if is_move(outage) {
                is_move(it) && it.is_move() == outage.is_move()
            } else {
                states(it) == states(outage)
            }
        };
        let begins_with_move =
            outage.phases.first().is_some_and(|it| it.state == State::Vm(Reason::LastCopy));
        let count = |world, log, now| {
            let all = impact_of(world, log, outage.who, now);
            let is_as_long = |it: &Impact| it.lost() + time_tolerance(outage).max(HANDOVER) >= outage.lost();
            let is_alike = |it: &Impact| is_same_kind(it) && it.from() < outage.until() && is_as_long(it);
            all.map_or(0, |all| all.outages().filter(is_alike).count())
        };
        (is_move(outage) || begins_with_move)
            && count(run.model(), run.log(), run.now())
                >= count(session.world(), session.log(), session.now())
    }

    /// True if in another run the storage or the network is missing as this outage begins, and for at least half of it.
    pub(super) fn is_only_shorter_in(&self, run: &Engine<World>) -> bool {
        let (from, until) = (self.start(), self.end());
        let lacking = |end| match self {
            Self::Outage(outage) => {
                // While that lasts, the earlier failure may have taken the only way out.
                let is_cut_off = outage.state.is_none()
                    && outage.phases.first().is_some_and(|it| it.state == State::Vm(Reason::Unreachable));
                let state = State::Vm(if is_cut_off { Reason::Unreachable } else { Reason::NoDisk });
                let other = impact_of(run.model(), run.log(), outage.who, run.now());
                other.map_or(SimDuration::ZERO, |it| it.time(from, end, |it| it.state == state))
            }
            Self::Stall(stall) => stall.time_in(run.log(), end),
            Self::Event(_) => SimDuration::ZERO,
        };
        !lacking(from + SLACK * 2).is_zero() && lacking(until) * 2 >= until.since(from)
    }

    /// True for an outage that began when a guest's writes found no room. No order is its trigger.
    pub(super) fn is_by_writes(&self, session: &Session) -> bool {
        let Self::Outage(outage) = self else { return false };
        let world = session.world();
        let root = outage.phases.first().and_then(|it| root_cause(world, session.log(), it.event));
        // A guest that begins to write to a pool that is already full logs nothing about the pool.
        let waits_for_room = outage.phases.first().is_some_and(|it| it.state == State::Vm(Reason::NoDisk))
            && matches!(outage.who, Service::Vm(vm) if lacking_blocks(session, vm, outage.from()).is_some());
        waits_for_room || root.is_some_and(|it| matches!(it.event, Event::PoolExhausted { .. }))
    }

    /// True for an outage that somebody asked for. It has only one cause.
    pub(super) fn is_planned(&self, session: &Session) -> bool {
        self.is_requested() || matches!(self, Self::Outage(outage) if is_blackout(session, outage))
    }

    pub(super) fn is_failed_move(&self) -> bool {
        matches!(
            self,
            Self::Event(Record {
                event: Event::MigrationFailed { .. }
                    | Event::StorageMoveFailed(_)
                    | Event::Cluster { note: ClusterEvent::MoveFailed { .. }, .. },
                ..
            })
        )
    }

    /// True for an outage that began with a request to stop.
    fn is_requested(&self) -> bool {
        matches!(self, Self::Outage(outage) if began_on_request(outage))
    }
}

fn began_on_request(outage: &Impact) -> bool {
    outage.phases.first().is_some_and(|it| !it.state.is_lost())
}

/// The downtime of the same VM or service in another run, unless it is shorter by more than `most` during this outage.
fn equally_long(outage: &Impact, most: SimDuration, run: &Engine<World>) -> Option<Impact> {
    let (from, until) = (outage.from(), outage.until());
    let other = impact_of(run.model(), run.log(), outage.who, run.now())?;
    let has_same_request =
        !began_on_request(outage) || !other.time(from, until, |it| !it.state.is_lost()).is_zero();
    let percent = outage.phases.iter().map(|it| it.percent).min().unwrap_or_default();
    let down = other.time(from, until, |it| it.percent >= percent);
    // A save that completes is no downtime, so it must not hide the failure that broke it off.
    let lost = other.time(from, until, |it| it.state.is_lost());
    let slack = time_tolerance(outage).min(most);
    let is_as_long = !down.is_zero() && down + slack >= until.since(from) && lost + slack >= outage.lost();
    (has_same_request && is_as_long).then_some(other)
}

/// For how long `impact` lacked a cluster during `outage`.
fn without_quorum(impact: &Impact, outage: &Impact) -> SimDuration {
    let lacks_it = |state| matches!(state, State::Vm(Reason::QuorumLost | Reason::NoService));
    impact.time(outage.from(), outage.until(), |it| lacks_it(it.state))
}

/// How much shorter an outage may be in a replay, and still be the same one.
fn time_tolerance(outage: &Impact) -> SimDuration {
    SimDuration::from_nanos(outage.until().since(outage.from()).as_nanos() / 2).min(SLACK)
}

pub(super) fn is_loss_of_volume(world: &World, event: &Event) -> bool {
    match (spaces_event(event), cluster_event_of(event)) {
        (Some(Spaces::Volume(_, state)), _) => !state.is_online(),
        (_, Some(ClusterEvent::GroupState { group, state: GroupState::Failed })) => {
            world.csvs.values().any(|it| it.group == *group)
        }
        _ => matches!(event, Event::CsvFailed(_)),
    }
}

pub(super) const fn is_failed_drain(event: &Event) -> bool {
    matches!(
        event,
        Event::Cluster {
            note: ClusterEvent::NodeDrain { drain: Drain::Failed, .. } | ClusterEvent::DrainMoveFailed { .. },
            ..
        }
    )
}

/// True if this event says that the witness does not answer, and the witness is down in another run too.
fn lacks_witness_as_before(session: &Session, record: &Record<Event>, run: &Engine<World>) -> bool {
    let Event::Cluster { host, note: ClusterEvent::WitnessFailed(_) | ClusterEvent::WitnessOffline } =
        record.event
    else {
        return false;
    };
    let world = run.model().about(session.world().cluster_of(host));
    world.configured_witness().is_some() && !world.witness_answers()
}

/// A drain that an older obstacle would have stopped too is another failure than the one that happened.
fn has_same_obstacles(run: &Engine<World>, session: &Session, record: &Record<Event>) -> bool {
    let Some((end, node)) = failed_drain_behind(session, record) else { return true };
    let obstacle = |it: &Record<Event>| match cluster_event_of(&it.event)? {
        ClusterEvent::MoveFailed { failure, .. } => Some(*failure),
        _ => None,
    };
    let since_set_up = run.log().iter().rev().take_while(|it| it.time >= session.origin());
    let met = Vec::from_iter(since_set_up.filter_map(obstacle));
    // Another node's move may have failed meanwhile.
    let events = events_of_drain(session, end, node);
    let own = events.windows(2).filter(|pair| is_failed_drain(&pair[0].event));
    own.filter_map(|pair| obstacle(pair[1])).all(|it| met.contains(&it))
}

/// The end of a failed drain with its node, if that is this event, or why an updating run gives a node up.
fn failed_drain_behind<'s>(
    session: &'s Session,
    record: &Record<Event>,
) -> Option<(&'s Record<Event>, NodeId)> {
    let gives_up = matches!(record.event, Event::Upkeep(UpkeepEvent::Updating(_, Stage::Failed)));
    let earlier = (0..=record.id.0 as usize).rev().filter_map(|at| session.log().get(at));
    let mut near = earlier.take_while(|it| it.id == record.id || gives_up && it.time + SLACK >= record.time);
    near.find_map(|it| match cluster_event_of(&it.event)? {
        ClusterEvent::NodeDrain { node, drain: Drain::Failed } => Some((it, *node)),
        _ => None,
    })
}

/// A join after a crash is not the join after a planned restart, although both read the same.
fn stop_before_join<'s>(session: &'s Session, record: &Record<Event>) -> Option<&'s Record<Event>> {
    let Event::Cluster { host, note: ClusterEvent::NodeJoined(node) } = record.event else { return None };
    let joiner = session.world().about(session.world().cluster_of(host)).host_of(node)?;
    let mut earlier =
        (session.events_at_origin()..record.id.0 as usize).rev().filter_map(|at| session.log().get(at));
    earlier.find(|it| matches!(it.event, Event::ServiceStopped { host, .. } if host == joiner))
}

/// True if another run has this event, however much earlier: what only delays an event is not its cause. What the session
/// had before does not count a second time.
fn has_event(run: &Engine<World>, session: &Session, record: &Record<Event>) -> bool {
    let wanted = comparable_entry(session.world(), &record.event);
    let is_same = |world: &World, other: &Record<Event>| {
        other.event.filing() == record.event.filing() && comparable_entry(world, &other.event) == wanted
    };
    // One command can lead to an event many times, as when an updating run tries a drain again. If they all come sooner,
    // only their number tells them apart.
    let has_as_many = || {
        let command = trace_root(session, record.id).and_then(|it| it.command);
        let span = command.map_or(session.origin(), |at| session.journal()[at].time)..=record.time;
        let count = |world: &World, log: &Log<Record<Event>>| {
            log.iter().filter(|it| span.contains(&it.time) && is_same(world, it)).count()
        };
        count(run.model(), run.log()) >= count(session.world(), session.log()).max(1)
    };
    let mut since_set_up = run.log().iter().rev().take_while(|it| it.time >= session.origin());
    since_set_up.find(|it| is_same(run.model(), it)).is_some_and(|found| {
        let earlier = (0..record.id.0 as usize).rev().filter_map(|at| session.log().get(at));
        let mut between = earlier.take_while(|it| it.time + SLACK >= found.time);
        let is_earlier_one =
            |it: &Record<Event>| match (cluster_event_of(&record.event), cluster_event_of(&it.event)) {
                // Each new leader refuses a node again, for the same quarantine.
                (Some(ClusterEvent::JoinRefused(node)), other) => {
                    other == Some(&ClusterEvent::NodeQuarantined(*node))
                }
                _ => is_same(session.world(), it),
            };
        found.time + SLACK >= record.time || !between.any(is_earlier_one) || has_as_many()
    })
}

/// An event without its measurements. Which node reports news about a role, a node, a network or the votes does not
/// matter either.
fn comparable_entry(world: &World, event: &Event) -> Entry {
    use lab_cluster::VmFailure::{LocalMedia, Locked, NoDirectory, StaleConfiguration, Stuck};
    let mut entry = entry(world, event);
    // A name may be a number too.
    let names = ["vm", "group", "role", "service", "lun", "volume", "network", "target"];
    entry.fields.retain(|(key, value)| names.contains(key) || value.parse::<f64>().is_err());
    // What holds a VM would have held it on the way to any node.
    if let Some(ClusterEvent::MoveFailed {
        failure: Locked | LocalMedia | NoDirectory | StaleConfiguration | Stuck,
        ..
    }) = cluster_event_of(event)
    {
        entry.fields.retain(|(key, _)| *key != "to");
    }
    let is_from_leader = matches!(
        cluster_event_of(event),
        Some(ClusterEvent::VotesAdjusted { .. } | ClusterEvent::Network { .. })
    );
    if is_from_leader || entry.fields.iter().any(|(key, _)| matches!(*key, "group" | "node")) {
        entry.who = "".into();
    }
    entry
}
