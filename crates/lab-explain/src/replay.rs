//! Plays the run again without some commands, within a budget.

use std::collections::VecDeque;

use lab_cluster::{ClusterEvent, StopReason};
use lab_kernel::{Advance, Engine, Record, SimDuration, SimTime};
use lab_session::Session;
use lab_session::explore::COPY;
use lab_units::HostId;
use lab_world::fault::Fault;
use lab_world::state::MigrationState;
use lab_world::upkeep::UpkeepEvent;
use lab_world::{Command, Event, Refusal, World, sites};

use crate::action::is_updating;
use crate::chain::root_cause;
use crate::effect::{Effect, LATER, SLACK, is_loss_of_volume};

/// The due entries that all replays of one explanation may take: about half a second in a browser.
const BUDGET: u64 = 1_000_000;
/// How much later the turn of a node in an updating run may come in a replay.
const LATER_IN_UPDATING: SimDuration = SimDuration::from_secs(3_600);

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

/// When each fault happened that was scheduled for a migration.
pub(super) fn scheduled_injections(session: &Session) -> Vec<(SimTime, Fault)> {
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
    pub(super) refused: Vec<usize>,
    /// When it failed to build the lab, as without the restart that installs Hyper-V. From then on it proves nothing.
    pub(super) unbuilt_at: Option<SimTime>,
}

/// Replays one session within a budget. Every method returns `None` once that is spent.
pub(super) struct Trials<'a> {
    pub(super) session: &'a Session,
    budget: u64,
    scheduled_injections: Vec<(SimTime, Fault)>,
}

impl<'a> Trials<'a> {
    pub(super) fn new(session: &'a Session) -> Self {
        Self::for_several(session, 1)
    }

    /// With a quarter of the budget.
    pub(super) fn briefly(session: &'a Session) -> Self {
        Self { budget: BUDGET / 4, ..Self::new(session) }
    }

    pub(super) fn for_several(session: &'a Session, explanations: u64) -> Self {
        Self { session, budget: BUDGET * explanations, scheduled_injections: scheduled_injections(session) }
    }

    /// The replay in which to look for an effect.
    pub(super) fn trial(&mut self, left_out: &[usize], effect: &Effect<'_>) -> Option<Replay> {
        let mut replay = self.begin(left_out)?;
        self.play_to_effect(&mut replay, effect)?;
        Some(replay)
    }

    /// An event may come later in a replay, but not from a later command.
    pub(super) fn play_to_effect(&mut self, replay: &mut Replay, effect: &Effect<'_>) -> Option<()> {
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
    pub(super) fn play(&mut self, replay: &mut Replay, limit: usize, end: SimTime) -> Option<()> {
        let (journal, end) = (self.session.journal(), end.min(self.session.now()));
        while let Some(index) = replay.to_play.pop_front_if(|it| *it < limit && journal[*it].time <= end) {
            let entry = &journal[index];
            self.advance(&mut replay.engine, entry.time)?;
            self.budget = self.budget.checked_sub(COPY)?;
            if let Err(refusal) = replay.engine.replay((*entry.command).clone()) {
                let builds =
                    matches!(refusal, Refusal::FeatureMissing { .. }) || builds_lab(entry.command.inner());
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

    /// A migration only sets the time of an armed fault, so in a replay without it the fault strikes all the same.
    fn advance(&mut self, engine: &mut Engine<World>, time: SimTime) -> Option<()> {
        let span = engine.now()..time;
        for (at, fault) in self.scheduled_injections.clone().into_iter().filter(|(at, _)| span.contains(at)) {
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

    pub(super) fn run_until(&mut self, engine: &mut Engine<World>, time: SimTime) -> Option<()> {
        let before = engine.steps();
        let reached = engine.advance_to(time, self.budget);
        self.budget = self.budget.saturating_sub(engine.steps() - before);
        (reached == Advance::Reached).then_some(())
    }
}

/// True for a command that later ones depend on. A failover is an event of the run instead.
fn builds_lab(command: &Command) -> bool {
    match command {
        Command::CreateCluster { .. } | Command::AddNode { .. } => true,
        Command::Sites(order) => {
            !matches!(**order, sites::Order::Vm { action: sites::Action::FailOver(_), .. })
        }
        _ => false,
    }
}
