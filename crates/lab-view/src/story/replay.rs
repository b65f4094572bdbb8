//! Finds the causes of an effect by playing the run again without each suspect command.

use std::collections::VecDeque;

use lab_cluster::{ClusterEvent, GroupState, Order};
use lab_kernel::{Advance, Engine, Log, Record, SimDuration, SimTime};
use lab_session::Session;
use lab_session::explore::COPY;
use lab_world::fault::Fault;
use lab_world::spaces::Event as Spaces;
use lab_world::state::MigrationState;
use lab_world::upkeep::UpkeepEvent;
use lab_world::{Command, Event, Refusal, World};

use super::cause::{
    AT_ONCE, Suspect, ends_pause, is_planned_stop, order_in, starts_maintenance, starts_vm, stops_vm, suspect,
};
use super::why::lacks_storage;
use super::{Impact, Service, State, impact_of};
use crate::availability::Reason;
use crate::explain::copies::spaces_event;
use crate::explain::{cluster_event_of, root_cause};
use crate::record::{Entry, entry};

/// Only this many suspects are tried, the newest first.
const MAX_SUSPECTS: usize = 24;
/// The due entries that all replays of one explanation may take: about half a second in a browser.
const BUDGET: u64 = 1_000_000;
/// A failure that has nothing to do with an effect can still shift it: a message takes another network, or a timer
/// starts at another moment. A change by less than this does not make it a cause.
const SLACK: SimDuration = SimDuration::from_secs(15);
/// How much later an event may come in a replay: a host that has to move its VMs first takes this long to stop.
const LATER: SimDuration = SimDuration::from_secs(120);
/// The same for the turn of a node in an updating run.
const LATER_IN_UPDATING: SimDuration = SimDuration::from_secs(3_600);
/// No failure is detected and made up for this fast.
const HANDOVER: SimDuration = SimDuration::from_secs(1);
/// With default settings a failover takes less, even after the wait for an isolated node.
const FAILOVER: SimDuration = SimDuration::from_secs(360);

/// What is to be explained.
pub(super) enum Effect<'a> {
    /// One unbroken outage.
    Outage(&'a Impact),
    Event(&'a Record<Event>),
}

impl Effect<'_> {
    pub(super) fn start(&self) -> SimTime {
        match self {
            Self::Outage(outage) => outage.from(),
            Self::Event(record) => record.time,
        }
    }

    fn end(&self) -> SimTime {
        match self {
            Self::Outage(outage) => outage.until(),
            Self::Event(record) => record.time,
        }
    }

    /// True if another run has this effect too. `session` is the run in which it really happened.
    pub(super) fn occurs_in(&self, session: &Session, run: &Engine<World>) -> bool {
        match self {
            Self::Outage(outage) => {
                let (from, until) = (outage.from(), outage.until());
                let other = impact_of(run.model(), run.log(), outage.who, run.now());
                let is_alike = |other: &Impact| {
                    !self.is_requested() || !other.time(from, until, |it| !it.state.is_lost()).is_zero()
                };
                // A drain may have kept the VM down just as long. It must not hide what cost the quorum.
                let no_quorum = |it: &Impact| without_quorum(it, outage);
                let is_alike = |other: &Impact| {
                    is_alike(other) && (no_quorum(outage) <= LATER || !no_quorum(other).is_zero())
                };
                let down = other
                    .filter(is_alike)
                    .map_or(SimDuration::ZERO, |other| other.time(from, until, |_| true));
                let slack = SimDuration::from_nanos(until.since(from).as_nanos() / 2).min(SLACK);
                !down.is_zero() && down + slack >= until.since(from)
            }
            Self::Event(record) if stays_stopped_in(run, record) => true,
            Self::Event(record) => [*record]
                .into_iter()
                .chain(stop_before_join(session, record))
                .all(|it| has_event(run, session, it)),
        }
    }

    /// True if this outage began with a move or is the routine of an updating run, and by its end another run has had as many of those.
    fn comes_sooner_in(&self, session: &Session, run: &Engine<World>) -> bool {
        let outage = match self {
            Self::Outage(outage) => outage,
            Self::Event(record) => return has_as_many_turns(run, session, record),
        };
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
            let is_alike = |it: &Impact| {
                is_same_kind(it) && it.from() < outage.until() && it.lost() + SLACK >= outage.lost()
            };
            all.map_or(0, |all| all.outages().filter(is_alike).count())
        };
        (is_move(outage) || begins_with_move)
            && count(run.model(), run.log(), run.now())
                >= count(session.world(), session.log(), session.now())
    }

    /// True if in another run the VM lacks its storage as this outage begins, and for at least half of it.
    fn is_only_shorter_in(&self, run: &Engine<World>) -> bool {
        let Self::Outage(outage) = self else { return false };
        let Some(other) = impact_of(run.model(), run.log(), outage.who, run.now()) else { return false };
        let (from, until) = (outage.from(), outage.until());
        let without_disk = |end| other.time(from, end, |it| it.state == State::Vm(Reason::NoDisk));
        !without_disk(from + SLACK * 2).is_zero() && without_disk(until) * 2 >= until.since(from)
    }

    /// True for an outage that began with a request to stop.
    fn is_requested(&self) -> bool {
        matches!(self, Self::Outage(outage) if outage.phases.first().is_some_and(|it| !it.state.is_lost()))
    }
}

/// Any fault may take a spare path or copy of the storage. For a vote or a place to fail over to,
/// only commands that take a whole node away are tried.
fn may_have_taken_spare(work: &Command, outage: &Impact) -> bool {
    let ends_without_disk = outage.phases.last().is_some_and(|it| it.state == State::Vm(Reason::NoDisk));
    let takes_node =
        starts_maintenance(work) || is_planned_stop(work) || matches!(work.inner(), Command::CutPower(_));
    let lacks_node = !without_quorum(outage, outage).is_zero() || outage.lost() > FAILOVER;
    lacks_storage(outage) || ends_without_disk || takes_node && lacks_node
}

/// For how long `impact` lacked a cluster during `outage`.
fn without_quorum(impact: &Impact, outage: &Impact) -> SimDuration {
    let lacks_it = |state| matches!(state, State::Vm(Reason::QuorumLost | Reason::NoService));
    impact.time(outage.from(), outage.until(), |it| lacks_it(it.state))
}

fn is_loss_of_volume(world: &World, event: &Event) -> bool {
    match (spaces_event(event), cluster_event_of(event)) {
        (Some(Spaces::Volume(_, state)), _) => !state.is_online(),
        (_, Some(ClusterEvent::GroupState { group, state: GroupState::Failed })) => {
            world.csvs.values().any(|it| it.group == *group)
        }
        _ => matches!(event, Event::CsvFailed(_)),
    }
}

/// Whether a volume comes back here with too few copies, and its cluster not at all in another run. A host that was never
/// shut down is not switched on there, so its stopped service does not start.
fn stays_stopped_in(run: &Engine<World>, record: &Record<Event>) -> bool {
    let (world, Some(Spaces::Volume(name, state))) = (run.model(), spaces_event(&record.event)) else {
        return false;
    };
    let mut volumes = world.csvs.values().filter(|it| it.folder == *name);
    state.is_online() && volumes.any(|it| world.database_of(it.cluster).is_none())
}

fn is_updating(world: &World) -> bool {
    world.clusters.values().flat_map(|it| &it.updating).any(|run| run.is_running())
}

pub(super) fn comes_of_updating(session: &Session, record: &Record<Event>) -> bool {
    root_cause(session.world(), session.log(), record.id)
        .is_some_and(|it| matches!(it.event, Event::Upkeep(UpkeepEvent::Updating(..))))
}

/// An updating run does the same to a volume at each node's turn, and tries a failed move again. Only the count tells
/// these events apart.
fn has_as_many_turns(run: &Engine<World>, session: &Session, record: &Record<Event>) -> bool {
    let (wanted, filing) = (comparable_entry(session.world(), &record.event), record.event.filing());
    let count = |world: &World, log: &Log<Record<Event>>| {
        let earlier = log.iter().filter(|it| it.time <= record.time && it.event.filing() == filing);
        earlier.filter(|it| comparable_entry(world, &it.event) == wanted).count()
    };
    let is_repeated = match cluster_event_of(&record.event) {
        Some(ClusterEvent::MoveFailed { .. } | ClusterEvent::DrainMoveFailed { .. }) => true,
        _ => matches!(record.event, Event::Spaces(_)) && comes_of_updating(session, record),
    };
    is_repeated && count(run.model(), run.log()) >= count(session.world(), session.log())
}

/// A join after a crash is not the join after a planned restart, although both read the same.
fn stop_before_join<'s>(session: &'s Session, record: &Record<Event>) -> Option<&'s Record<Event>> {
    let Event::Cluster { host, note: ClusterEvent::NodeJoined(node) } = record.event else { return None };
    let joiner = session.world().about(session.world().cluster_of(host)).host_of(node)?;
    let mut earlier =
        (session.events_at_origin()..record.id.0 as usize).rev().filter_map(|at| session.log().get(at));
    earlier.find(|it| matches!(it.event, Event::ServiceStopped { host, .. } if host == joiner))
}

/// True if another run has this event, however much earlier: what only delays an event is not its cause. The search ends
/// where the session had the same event before.
fn has_event(run: &Engine<World>, session: &Session, record: &Record<Event>) -> bool {
    let wanted = comparable_entry(session.world(), &record.event);
    let is_same = |world: &World, other: &Record<Event>| {
        other.event.filing() == record.event.filing() && comparable_entry(world, &other.event) == wanted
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
        found.time + SLACK >= record.time || !between.any(is_earlier_one)
    })
}

/// An event without its measurements. Which node reports news about a role or a node does not matter either.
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
    if entry.fields.iter().any(|(key, _)| matches!(*key, "group" | "node")) {
        entry.who = "".into();
    }
    entry
}

fn strikes(session: &Session) -> Vec<(SimTime, Fault)> {
    let armed = session.journal().iter().flat_map(|it| match it.command.inner() {
        Command::InjectAt { faults, .. } => &faults[..],
        _ => &[],
    });
    let armed = Vec::from_iter(armed);
    let is_by_hand = |time, fault| {
        session.journal().iter().any(|it| it.time == time && *it.command.inner() == Command::Inject(fault))
    };
    let strike = |it: &Record<Event>| match it.event {
        Event::FaultInjected(fault) if armed.contains(&&fault) && !is_by_hand(it.time, fault) => {
            Some((it.time, fault))
        }
        _ => None,
    };
    session.log().iter().take_while(|_| !armed.is_empty()).filter_map(strike).collect()
}

/// The run, played again without some commands.
pub(super) struct Replay {
    pub(super) engine: Engine<World>,
    /// The later commands that were refused in this replay.
    refused: Vec<usize>,
    /// When it failed to build the lab, as without the restart that installs Hyper-V. From then on it proves nothing.
    unbuilt_at: Option<SimTime>,
}

/// Replays one session within a budget. Every method returns `None` once that is spent.
pub(super) struct Trials<'a> {
    session: &'a Session,
    budget: u64,
    /// The command that was last found to be a cause, and the run without it.
    proof: Option<(usize, Engine<World>)>,
    /// When each fault struck that had waited for a migration.
    strikes: Vec<(SimTime, Fault)>,
}

/// The commands that caused an effect, as indices into the journal.
#[derive(Default)]
pub(super) struct Proven {
    /// Ascending. Empty if no suspect did.
    pub(super) all: Vec<usize>,
    /// Those that came before the outage, and only made it longer.
    pub(super) minor: Vec<usize>,
}

impl<'a> Trials<'a> {
    pub(super) fn new(session: &'a Session) -> Self {
        Self::for_several(session, 1)
    }

    pub(super) fn for_several(session: &'a Session, explanations: u64) -> Self {
        Self { session, budget: BUDGET * explanations, proof: None, strikes: strikes(session) }
    }

    /// True if, without this command, users are served at the moment when the outage began.
    pub(super) fn confirms_start(&mut self, command: usize, outage: &Impact) -> bool {
        let (from, until) = (outage.from(), outage.from() + AT_ONCE);
        self.session.journal()[command].time <= until
            && self.without(&[command], until).is_some_and(|Replay { engine: run, .. }| {
                let other = impact_of(run.model(), run.log(), outage.who, run.now());
                other.is_none_or(|it| it.time(from, until, |_| true).is_zero())
            })
    }

    pub(super) fn causes(&mut self, effect: &Effect<'_>) -> Option<Proven> {
        let (mut causes, mut innocent, mut trigger) = (Vec::new(), Vec::new(), None);
        let mut minor = Vec::new();
        for (index, kind) in self.suspects(effect) {
            let is_before = self.session.journal()[index].time <= effect.start() + AT_ONCE;
            if kind == Suspect::Order && !self.may_blame_order(effect, index, trigger.is_some()) {
                continue;
            }
            if trigger.is_some() && effect.is_requested() {
                break;
            }
            let replay = self.trial(&[index], effect)?;
            if replay.unbuilt_at.is_some_and(|time| time <= effect.start()) {
                continue;
            }
            // If the trigger is refused without this command, the replay proves nothing about it.
            let is_moot = trigger.is_some_and(|trigger| replay.refused.contains(&trigger));
            let only_delays =
                || kind == Suspect::Failure && effect.comes_sooner_in(self.session, &replay.engine);
            if !is_moot && !effect.occurs_in(self.session, &replay.engine) && !only_delays() {
                if trigger.is_some() && self.try_without_maintenance(index, effect)? {
                    continue;
                }
                causes.push(index);
                let is_older = self.session.journal()[index].time + AT_ONCE < effect.start();
                if trigger.is_some() && is_older && effect.is_only_shorter_in(&replay.engine) {
                    minor.push(index);
                }
                trigger = trigger.or(is_before.then_some(index));
                self.proof = Some((index, replay.engine));
            } else if kind == Suspect::Failure && !is_moot {
                innocent.push(index);
            }
        }
        if trigger.is_none() {
            causes.extend(self.earliest_sufficient(effect, &innocent, trigger)?);
        } else {
            innocent.retain(|index| self.may_be_hidden(&self.session.journal()[*index].command, effect));
            // If the budget ends here, the causes that are proven still hold.
            causes.extend(self.earliest_sufficient(effect, &innocent, trigger).unwrap_or_default());
        }
        causes.sort_unstable();
        Some(Proven { all: causes, minor })
    }

    /// Two commands that take the same thing away hide each other, such as a stop of a node and then a cut of its power.
    /// That counts where a spare was missing. Elsewhere they have only decided where a role ran.
    fn may_be_hidden(&self, work: &Command, effect: &Effect<'_>) -> bool {
        let world = self.session.world();
        let lacks_spare = match effect {
            Effect::Outage(outage @ Impact { who: Service::Application(_), .. }) => {
                // Work on a host puts two nodes of a guest cluster together.
                let is_below = outage.about(world).cluster_id()
                    != world.about(world.cluster_named_by(work)).cluster_id();
                !outage.is_move() && is_below && (starts_maintenance(work) || is_planned_stop(work))
                    || may_have_taken_spare(work, outage)
            }
            Effect::Outage(outage) => may_have_taken_spare(work, outage),
            Effect::Event(record) => world.spaces().is_some() && is_loss_of_volume(world, &record.event),
        };
        lacks_spare || starts_maintenance(work) && world.spaces().is_some()
    }

    /// Without its drain, the restart of a node sends the VMs away for good, and so out of the way of a later failure.
    /// A drain that was over in time is therefore tried together with the stops and the maintenance mode that it
    /// prepared. Returns true if the effect stays.
    fn try_without_maintenance(&mut self, drain: usize, effect: &Effect<'_>) -> Option<bool> {
        let journal = self.session.journal();
        let mut later = (drain..self.session.played()).take_while(|at| journal[*at].time <= effect.start());
        let Some(end) = later.find(|at| ends_pause(&journal[drain].command, &journal[*at].command)) else {
            return Some(false);
        };
        let is_prepared = |it: &Command| {
            is_planned_stop(it) || starts_maintenance(it) && matches!(it.inner(), Command::Spaces(..))
        };
        let work =
            Vec::from_iter((drain..end).filter(|at| *at == drain || is_prepared(&journal[*at].command)));
        Some(work.len() > 1 && effect.occurs_in(self.session, &self.trial(&work, effect)?.engine))
    }

    /// An order can begin an outage. If an order merely fails, the cause is whatever made it fail.
    fn may_blame_order(&self, effect: &Effect<'_>, index: usize, has_trigger: bool) -> bool {
        let time = self.session.journal()[index].time;
        if matches!(effect, Effect::Event(_)) {
            // A volume stays offline, and holds its VMs where they are.
            let order = order_in(&self.session.journal()[index].command);
            return self.session.world().csvs.values().any(|it| order == Some(&Order::Offline(it.group)));
        }
        let is_at_start = effect.start().since(time.min(effect.start())) <= AT_ONCE;
        // A service has lost its spare machine until that VM is started again. Any later start may be that one.
        let mut since = self.session.journal()[index..].iter().take_while(|it| it.time <= effect.start());
        let takes_spare = matches!(effect, Effect::Outage(Impact { who: Service::Application(_), .. }))
            && stops_vm(&self.session.journal()[index].command)
            && !since.any(|it| starts_vm(&it.command));
        time <= effect.start() + AT_ONCE && (is_at_start || !has_trigger || takes_spare)
    }

    /// If each of two failures would have done the harm alone, no single replay finds a cause. This removes failures,
    /// the newest first, as long as the effect stays.
    fn earliest_sufficient(
        &mut self,
        effect: &Effect<'_>,
        newest_first: &[usize],
        trigger: Option<usize>,
    ) -> Option<Vec<usize>> {
        let (mut gone, mut needed) = (Vec::new(), Vec::new());
        // Failures of one instant are tried together first. Otherwise an older command could stand in for one of them.
        let journal = self.session.journal();
        let mut turns: VecDeque<&[usize]> =
            newest_first.chunk_by(|a, b| journal[*a].time == journal[*b].time).collect();
        while let Some(turn) = turns.pop_front() {
            let left_out = [&gone[..], turn].concat();
            let replay = if left_out.len() == 1 { None } else { Some(self.trial(&left_out, effect)?) };
            if replay.as_ref().zip(trigger).is_some_and(|(it, trigger)| it.refused.contains(&trigger)) {
                continue;
            }
            if replay.is_none_or(|it| effect.occurs_in(self.session, &it.engine)) {
                gone = left_out;
            } else if let [only] = turn {
                needed.push(*only);
            } else {
                turns.extend(turn.chunks(1));
            }
        }
        Some(needed)
    }

    fn suspects(&self, effect: &Effect<'_>) -> Vec<(usize, Suspect)> {
        let played = self.session.journal()[..self.session.played()].iter().enumerate().rev();
        let played = played.filter(|(_, entry)| entry.time <= effect.end());
        // Many orders at once must not push the failures out.
        let mut counts = [0; 2];
        played
            .filter_map(|(index, entry)| Some((index, suspect(&entry.command)?)))
            .filter(|(_, kind)| {
                counts[*kind as usize] += 1;
                counts[*kind as usize] <= MAX_SUSPECTS
            })
            .collect()
    }

    /// The replay in which to look for an effect. An event may come later there, but not from a later command.
    fn trial(&mut self, left_out: &[usize], effect: &Effect<'_>) -> Option<Replay> {
        if matches!(effect, Effect::Outage(_)) {
            return self.without(left_out, effect.end() + SLACK);
        }
        let mut replay = self.without(left_out, effect.end())?;
        self.advance(&mut replay.engine, effect.end() + LATER)?;
        // A run that gives up one node reaches the next sooner. That is not why it drains or restarts that one.
        while is_updating(replay.engine.model())
            && replay.engine.now() < effect.end() + LATER_IN_UPDATING
            && self.is_of_updating(effect)
            && !effect.occurs_in(self.session, &replay.engine)
        {
            let next = replay.engine.now() + LATER;
            self.advance(&mut replay.engine, next)?;
        }
        Some(replay)
    }

    /// True for a step of an updating run, and for a move or a drain that failed.
    fn is_of_updating(&self, effect: &Effect<'_>) -> bool {
        let Effect::Event(record) = effect else { return false };
        // Like an outage, the loss of a volume at a later node's turn is another one.
        if is_loss_of_volume(self.session.world(), &record.event) {
            return false;
        }
        let root = root_cause(self.session.world(), self.session.log(), record.id);
        [Some(*record), root].into_iter().flatten().any(|it| {
            matches!(
                it.event,
                Event::Upkeep(UpkeepEvent::Updating(..) | UpkeepEvent::UpdateBlocked(..))
                    | Event::MigrationFailed { .. }
                    | Event::Cluster {
                        note: ClusterEvent::NodePaused { .. }
                            | ClusterEvent::NodeDrain { .. }
                            | ClusterEvent::DrainMoveFailed { .. }
                            | ClusterEvent::MoveFailed { .. },
                        ..
                    }
            )
        })
    }

    /// Plays the run without these commands, up to `end` or the present.
    pub(super) fn without(&mut self, left_out: &[usize], end: SimTime) -> Option<Replay> {
        let (first, end) = (*left_out.iter().min()?, end.min(self.session.now()));
        self.budget = self.budget.checked_sub(COPY)?;
        let mut replay =
            Replay { engine: self.session.before_command(first), refused: Vec::new(), unbuilt_at: None };
        let played = self.session.journal()[..self.session.played()].iter().enumerate().skip(first);
        for (index, entry) in played.filter(|(index, entry)| entry.time <= end && !left_out.contains(index)) {
            self.advance(&mut replay.engine, entry.time)?;
            self.budget = self.budget.checked_sub(COPY)?;
            if let Err(refusal) = replay.engine.replay((*entry.command).clone()) {
                let builds = matches!(refusal, Refusal::FeatureMissing { .. })
                    || matches!(
                        entry.command.inner(),
                        Command::CreateCluster { .. } | Command::AddNode { .. }
                    );
                if builds && self.session.refused().iter().all(|(other, _)| *other != index) {
                    replay.unbuilt_at.get_or_insert(entry.time);
                }
                replay.refused.push(index);
            }
        }
        self.advance(&mut replay.engine, end)?;
        Some(replay)
    }

    /// As [`Self::without`], but reuses the replay that has confirmed a single cause. That one may go on beyond `end`.
    pub(super) fn into_run_without(mut self, left_out: &[usize], end: SimTime) -> Option<Engine<World>> {
        let proof = self.proof.take().filter(|(cause, _)| left_out == [*cause]);
        proof.map(|(_, run)| run).or_else(|| Some(self.without(left_out, end)?.engine))
    }

    /// A migration only sets the time of an armed fault, so in a replay without it the fault strikes all the same.
    fn advance(&mut self, engine: &mut Engine<World>, time: SimTime) -> Option<()> {
        let span = engine.now()..time;
        for (at, fault) in self.strikes.clone().into_iter().filter(|(at, _)| span.contains(at)) {
            self.run_until(engine, at)?;
            let world = engine.model();
            if world.migrations.values().all(|it| it.state != MigrationState::Running)
                && world.armed.iter().any(|it| it.faults.contains(&fault))
            {
                // As in the run itself, a fault that is no longer possible is skipped.
                _ = engine.replay(Command::Clear(fault)).and(engine.replay(Command::Inject(fault)));
            }
        }
        self.run_until(engine, time)
    }

    fn run_until(&mut self, engine: &mut Engine<World>, time: SimTime) -> Option<()> {
        let before = engine.steps();
        let reached = engine.advance_to(time, self.budget);
        self.budget = self.budget.saturating_sub(engine.steps() - before);
        (reached == Advance::Reached).then_some(())
    }
}
