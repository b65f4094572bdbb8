//! Finds the causes of an effect by playing the run again without each suspect command.

use std::collections::VecDeque;

use lab_cluster::{ClusterEvent, MoveKind, Order, StopReason};
use lab_kernel::{Advance, Engine, Record, SimDuration, SimTime};
use lab_session::Session;
use lab_session::explore::COPY;
use lab_units::map::Map;
use lab_units::{CsvId, HostId, NodeSet};
use lab_world::fault::Fault;
use lab_world::state::{MigrationState, VmHome};
use lab_world::upkeep::UpkeepEvent;
use lab_world::{Command, Event, Refusal, World};

use super::cause::{
    AT_ONCE, Suspect, ends_pause, is_planned_stop, leads_to_updating_run, order_in, starts_maintenance,
    starts_vm, stops_vm, suspect,
};
use super::effect::{Effect, LATER, SLACK, is_failed_drain, is_loss_of_volume, may_have_taken_spare};
use super::sentences::why_volume_is_offline;
use super::why::order_of_failed_move;
use super::{Cause, Impact, Part, Service, impact_of};
use crate::chain::root_cause;

/// Only this many suspects are tried, the newest first.
const MAX_SUSPECTS: usize = 24;
/// The due entries that all replays of one explanation may take: about half a second in a browser.
const BUDGET: u64 = 1_000_000;
/// How much later the turn of a node in an updating run may come in a replay.
const LATER_IN_UPDATING: SimDuration = SimDuration::from_secs(3_600);
/// A replay gets at least and at most this long to move the roles to where they really were.
const TIME_TO_MOVE: (SimDuration, SimDuration) = (SimDuration::from_secs(60), SimDuration::from_secs(1_800));

/// If a node is away and an outage is longer by more than this, the failover may have needed that node (assumed).
const JITTER: SimDuration = SimDuration::from_secs(5);

/// For each cause, the roles are moved in at most this many replays.
const MAX_PLACINGS: usize = 3;

fn is_updating(world: &World) -> bool {
    world.clusters.values().flat_map(|it| &it.updating).any(|run| run.is_running())
}

/// For each cluster that runs, the members that are not paused.
fn nodes_in_service(world: &World) -> Vec<Option<NodeSet>> {
    let of = |world: &World| Some(world.leading()?.members().minus(world.database()?.paused_nodes()));
    world.clusters.ids().map(|it| of(&world.about(Some(it)))).collect()
}

fn lost_volumes(world: &World) -> usize {
    let is_lost = |it: &CsvId| why_volume_is_offline(world, VmHome::Csv(*it)).is_some();
    world.csvs.ids().filter(is_lost).count()
}

/// The moves that give each role of `world` the owner that it has in `wanted`.
fn moves_towards(wanted: &World, world: &World) -> Vec<Command> {
    let mut moves = Vec::new();
    for cluster in wanted.clusters.ids() {
        let Some((goal, present)) = wanted.database_of(cluster).zip(world.database_of(cluster)) else {
            continue;
        };
        for (&group, role) in goal.groups.iter() {
            if present.groups.get(&group).is_some_and(|it| it.owner != role.owner) {
                let kind = if world.vms_of(group).any(|vm| !world.running_on(vm).is_empty()) {
                    MoveKind::Live
                } else {
                    MoveKind::Quick
                };
                let order = Order::Move { group, to: Some(role.owner), kind };
                moves.push(world.about(Some(cluster)).address(Command::Cluster(order)));
            }
        }
    }
    moves
}

/// The computers that can run the service of an outage.
fn members(world: &World, effect: &Effect<'_>) -> Vec<HostId> {
    let Effect::Outage(Impact { who: Service::Application(id), .. }) = effect else { return Vec::new() };
    world.services.get(*id).map(|it| world.members_of(it)).unwrap_or_default()
}

fn has_one_host(world: &World, effect: &Effect<'_>) -> bool {
    let host_of = |member: HostId| world.vm_of(member).map_or(member, |vm| world.vm_place(vm));
    members(world, effect).windows(2).all(|pair| host_of(pair[0]) == host_of(pair[1]))
}

/// A move of one of the VMs of a service may put it on the host of another.
fn moves_member(world: &World, command: &Command, effect: &Effect<'_>) -> bool {
    let Some(Order::Move { group, .. } | Order::MoveAlone { group, .. }) = order_in(command) else {
        return false;
    };
    let members = members(world, effect);
    members.len() > 1
        && world.vms_of(*group).any(|vm| world.vms[vm].guest.is_some_and(|it| members.contains(&it)))
}

/// Without its shutdown a host is still on, and the command to switch it on is refused. The other hosts of that command must
/// start all the same. So must a cluster service that was stopped before the shutdown, and no sooner than after a boot.
fn start_each(run: &mut Engine<World>, refused: &Command) {
    let Command::PowerOn(hosts) = refused.inner() else { return };
    for &host in hosts {
        if run.replay(Command::PowerOn(vec![host])).is_err() && was_stopped_on_request(run, host) {
            _ = run.replay(Command::Restart(host));
        }
    }
}

fn was_stopped_on_request(run: &Engine<World>, host: HostId) -> bool {
    let last_change = run.log().iter().rev().find_map(|it| match it.event {
        Event::ServiceStopped { host: its, reason } if its == host => Some(Some(reason)),
        Event::ServiceStarted(its) if its == host => Some(None),
        _ => None,
    });
    last_change.flatten() == Some(StopReason::Ordered)
}

/// When each fault struck that had waited for a migration.
pub(super) fn strikes(session: &Session) -> Vec<(SimTime, Fault)> {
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
    to_play: VecDeque<usize>,
    /// [`start_each`] shifts a cold start by seconds. That would pass for a cause of an outage, but not of an event.
    may_start_each: bool,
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
    strikes: Vec<(SimTime, Fault)>,
}

/// The commands that caused an effect, as indices into the journal.
#[derive(Default)]
pub(super) struct Proven {
    /// Ascending. Empty if no suspect did.
    pub(super) all: Vec<usize>,
    /// Those of them that had only a lesser part.
    pub(super) indirect: Map<usize, Part>,
}

impl Proven {
    /// Adds the causes of the effect's length. A cause of both keeps the greater of its two parts.
    pub(super) fn add(&mut self, length: Self) {
        for cause in length.all {
            match (self.all.binary_search(&cause), length.indirect.get(&cause)) {
                (Ok(_), None) => _ = self.indirect.remove(&cause),
                (Ok(_), Some(_)) => (),
                (Err(at), part) => {
                    self.all.insert(at, cause);
                    part.into_iter().for_each(|part| _ = self.indirect.insert(cause, *part));
                }
            }
        }
    }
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

    /// The failures during a state without which it is over sooner, the oldest first. `ends` knows the event of its end.
    pub(super) fn prolonging(
        &mut self,
        from: SimTime,
        until: SimTime,
        known: &[Cause],
        ends: impl Fn(&Event) -> bool,
    ) -> Option<Vec<usize>> {
        let played = self.session.journal()[..self.session.played()].iter().enumerate().rev();
        let failures = played.filter(|(index, entry)| {
            from <= entry.time
                && entry.time + SLACK < until
                && suspect(&entry.command) == Some(Suspect::Failure)
                && known.iter().all(|it| it.command != Some(*index))
        });
        // The innocent stay out, so that two failures with the same effect do not hide each other.
        let (mut gone, mut needed) = (Vec::new(), Vec::new());
        for (index, _) in failures.take(MAX_SUSPECTS) {
            gone.push(index);
            let run = self.without(&gone, until)?.engine;
            let mut since = run.log().iter().rev().take_while(|it| it.time > from);
            if since.any(|it| it.time + SLACK < until && ends(&it.event)) {
                needed.splice(..0, gone.pop());
            }
        }
        Some(needed)
    }

    pub(super) fn causes(&mut self, effect: &Effect<'_>) -> Option<Proven> {
        let (mut causes, mut innocent, mut trigger) = (Vec::new(), Vec::new(), None);
        let mut indirect = Map::new();
        let order = if let Effect::Event(record) = effect {
            order_of_failed_move(self.session, record)
        } else {
            None
        };
        let is_by_writes = effect.is_by_writes(self.session);
        for (index, kind) in self.suspects(effect) {
            let is_before = self.session.journal()[index].time <= effect.start() + AT_ONCE;
            if kind == Suspect::Order
                && !self.may_blame_order(effect, index, trigger.is_some() || is_by_writes)
            {
                continue;
            }
            if trigger.is_some() && effect.is_requested() {
                break;
            }
            let replay = self.trial(&[index], effect)?;
            if replay.unbuilt_at.is_some_and(|time| time <= effect.start()) {
                continue;
            }
            // If the trigger or the failed move is refused without this command, the replay proves nothing about it.
            let is_moot = trigger.into_iter().chain(order).any(|it| replay.refused.contains(&it));
            let only_delays =
                || kind == Suspect::Failure && effect.comes_sooner_in(self.session, &replay.engine);
            if !is_moot && !effect.occurs_in(self.session, &replay.engine) && !only_delays() {
                if trigger.is_some() && self.try_without_maintenance(index, effect)? {
                    continue;
                }
                causes.push(index);
                let is_older = self.session.journal()[index].time + AT_ONCE < effect.start();
                if trigger.is_some() && is_older && effect.is_only_shorter_in(&replay.engine) {
                    indirect.insert(index, Part::Prolonged);
                }
                trigger = trigger.or(is_before.then_some(index));
                self.proof = Some((index, replay.engine));
            } else if kind == Suspect::Failure && !is_moot {
                innocent.push(index);
            }
        }
        let proven_alone = causes.clone();
        if trigger.is_none() {
            causes.extend(self.earliest_sufficient(effect, &innocent, trigger)?);
        } else {
            innocent.retain(|index| self.may_be_hidden(&self.session.journal()[*index].command, effect));
            // If the budget ends here, the causes that are proven still hold.
            causes.extend(self.earliest_sufficient(effect, &innocent, trigger).unwrap_or_default());
        }
        causes.sort_unstable();
        for cause in proven_alone {
            if !indirect.contains_key(&cause) && self.only_places_roles(cause, &causes, effect) {
                indirect.insert(cause, Part::PlacedRoles);
            }
        }
        Some(Proven { all: causes, indirect })
    }

    /// True if the effect comes without this cause too, once the roles are moved to where a later cause found them. An
    /// updating run moves them itself, so its start is tried as well.
    fn only_places_roles(&mut self, cause: usize, causes: &[usize], effect: &Effect<'_>) -> bool {
        let journal = self.session.journal();
        let span = journal[cause].time + TIME_TO_MOVE.0 * 2..=effect.start() + AT_ONCE;
        let is_later = |index: &usize| span.contains(&journal[*index].time);
        let Some(last) = causes.iter().copied().rfind(is_later) else { return false };
        // With all its members on one host, a service has no spare.
        if moves_member(self.session.world(), &journal[cause].command, effect)
            && has_one_host(self.session.before_command(last).model(), effect)
        {
            return false;
        }
        let turns = (cause..=last).rev().filter(is_later);
        let turns = turns.filter(|it| causes.contains(it) || leads_to_updating_run(&journal[*it].command));
        turns.take(MAX_PLACINGS).any(|next| self.occurs_with_roles_as_at(next, cause, effect) == Some(true))
    }

    fn occurs_with_roles_as_at(&mut self, next: usize, left_out: usize, effect: &Effect<'_>) -> Option<bool> {
        let [from, until] = [left_out, next].map(|index| self.session.journal()[index].time);
        let gap = until.since(from);
        let time_to_move = SimDuration::from_nanos(gap.as_nanos() / 2).min(TIME_TO_MOVE.1);
        let mut replay = self.without(&[left_out], from + gap.saturating_sub(time_to_move))?;
        let real = self.session.before_command(next);
        let moves = moves_towards(real.model(), replay.engine.model());
        if moves.is_empty() || moves.into_iter().any(|it| replay.engine.replay(it).is_err()) {
            return Some(false);
        }
        self.play(&mut replay, next, until)?;
        // Otherwise the moves themselves might pass for the effect.
        if !moves_towards(real.model(), replay.engine.model()).is_empty() {
            return Some(false);
        }
        // An event is told with what followed it, and a node that is still away has a part in that.
        let lacks_node = nodes_in_service(real.model()) != nodes_in_service(replay.engine.model());
        if lacks_node && matches!(effect, Effect::Event(_)) {
            return Some(false);
        }
        self.play_to_effect(&mut replay, effect)?;
        // An outage that still lasts is as long in any replay, but there it may end with a failover.
        let lasts = matches!(effect, Effect::Outage(outage) if outage.state.is_some());
        if lacks_node && lasts && lost_volumes(self.session.world()) > lost_volumes(replay.engine.model()) {
            return Some(false);
        }
        Some(effect.occurs_within(if lacks_node { JITTER } else { SLACK }, self.session, &replay.engine))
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
            Effect::Stall(_) => world.spaces().is_some(),
            Effect::Event(record) if is_failed_drain(&record.event) => {
                // Two obstacles to one move hide each other too.
                matches!(work.inner(), Command::Inject(_))
            }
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
        if !matches!(effect, Effect::Outage(_)) {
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
        let moves_member = moves_member(self.session.world(), &self.session.journal()[index].command, effect);
        time <= effect.start() + AT_ONCE && (is_at_start || !has_trigger || takes_spare || moves_member)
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
        let played =
            self.session.journal()[..effect.commands_until_end(self.session)].iter().enumerate().rev();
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

    /// The replay in which to look for an effect.
    fn trial(&mut self, left_out: &[usize], effect: &Effect<'_>) -> Option<Replay> {
        let mut replay = self.begin(left_out)?;
        self.play_to_effect(&mut replay, effect)?;
        Some(replay)
    }

    /// An event may come later in a replay, but not from a later command.
    fn play_to_effect(&mut self, replay: &mut Replay, effect: &Effect<'_>) -> Option<()> {
        if !matches!(effect, Effect::Event(_)) {
            return self.play(replay, self.session.played(), effect.end() + SLACK);
        }
        replay.may_start_each = true;
        self.play(replay, effect.commands_until_end(self.session), effect.end())?;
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
        Some(())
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
        let mut replay = self.begin(left_out)?;
        self.play(&mut replay, self.session.played(), end)?;
        Some(replay)
    }

    fn begin(&mut self, left_out: &[usize]) -> Option<Replay> {
        let first = *left_out.iter().min()?;
        self.budget = self.budget.checked_sub(COPY)?;
        let to_play = (first..self.session.played()).filter(|index| !left_out.contains(index)).collect();
        Some(Replay {
            engine: self.session.before_command(first),
            to_play,
            may_start_each: false,
            refused: Vec::new(),
            unbuilt_at: None,
        })
    }

    /// Plays the commands before the one at `limit`, up to `end` or the present.
    fn play(&mut self, replay: &mut Replay, limit: usize, end: SimTime) -> Option<()> {
        let (journal, end) = (self.session.journal(), end.min(self.session.now()));
        while let Some(index) = replay.to_play.pop_front_if(|it| *it < limit && journal[*it].time <= end) {
            let entry = &journal[index];
            self.advance(&mut replay.engine, entry.time)?;
            self.budget = self.budget.checked_sub(COPY)?;
            if let Err(refusal) = replay.engine.replay((*entry.command).clone()) {
                let builds = matches!(refusal, Refusal::FeatureMissing { .. })
                    || matches!(
                        entry.command.inner(),
                        Command::CreateCluster { .. } | Command::AddNode { .. }
                    );
                let was_accepted = self.session.refused().iter().all(|(other, _)| *other != index);
                if builds && was_accepted {
                    replay.unbuilt_at.get_or_insert(entry.time);
                }
                replay.refused.push(index);
                if replay.may_start_each && was_accepted {
                    start_each(&mut replay.engine, &entry.command);
                }
            }
        }
        self.advance(&mut replay.engine, end)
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
