//! What brings things back. A remedy is offered only if it has worked on a copy of the lab.
//!
//! The copy first gets time to recover by itself. A VM of a lost site then gets a failover. Otherwise the copy gets every
//! repair that applies, in rounds, because one repair can make the next possible. At last each command and each wait is
//! taken out again if the remedy works without it.

mod goal;
mod repairs;

use lab_cluster::StartMode;
use lab_kernel::{Engine, SimDuration};
use lab_session::Session;
use lab_world::sites::{Action, Order, VolumeAction};
use lab_world::state::MigrationState;
use lab_world::{Command, World};

pub use self::goal::Goal;
use crate::replay::Trials;
use crate::{Obstacle, Service};

/// Enough to switch a host on, to add it to the cluster, to start a volume, and then to start a role.
const ROUNDS: usize = 5;
/// A host boots and joins its cluster in this time.
const BETWEEN_ROUNDS: SimDuration = SimDuration::from_secs(120);
/// If the goal is met by itself within this time, as in a failover, no commands are tried.
const SHORT_WAIT: SimDuration = SimDuration::from_secs(300);
/// The copy is looked at after so many seconds.
const LOOKS: [u64; 11] = [15, 30, 60, 120, 300, 600, 1_200, 3_600, 4 * 3_600, 12 * 3_600, 48 * 3_600];
/// A step is not left out of a remedy that would then take longer than this.
const ACCEPTABLE_WAIT: SimDuration = SimDuration::from_secs(1_200);

#[derive(Clone, Debug, PartialEq)]
pub struct Remedy {
    pub goal: Goal,
    pub outcome: Outcome,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Outcome {
    /// The goal is met within this time after the last instruction. Without instructions, waiting is enough.
    Works { instructions: Vec<Instruction>, within: SimDuration },
    /// No repair that the lab knows has met the goal.
    NoneWorks,
    /// The lab is too busy to try the repairs in the time of one answer.
    NotTried,
}

/// A command, and the time that has to pass before it.
#[derive(Clone, Debug, PartialEq)]
pub struct Instruction {
    pub wait: SimDuration,
    pub command: Command,
}

impl Remedy {
    /// Empty if there is nothing to do, or nothing that works.
    pub fn instructions(&self) -> &[Instruction] {
        if let Outcome::Works { instructions, .. } = &self.outcome { instructions } else { &[] }
    }

    /// The words on its button.
    pub fn label(&self) -> &'static str {
        failover_label(self.instructions().iter().map(|it| &it.command)).unwrap_or("Apply the remedy")
    }
}

/// `None` unless the commands move a VM to the other site.
pub(crate) fn failover_label<'a>(commands: impl IntoIterator<Item = &'a Command>) -> Option<&'static str> {
    commands.into_iter().find_map(|command| match command.inner() {
        Command::Sites(order)
            if matches!(
                **order,
                Order::Vm { action: Action::FailOver(_), .. } | Order::Volume(_, VolumeAction::Reverse(_))
            ) =>
        {
            Some("Failover")
        }
        Command::StartService { mode: StartMode::ForceQuorum, .. } => Some("Force quorum"),
        _ => None,
    })
}

/// The remedy for the first goal that is not met.
pub(crate) fn find(session: &Session, goals: &[Goal], obstacles: &[Obstacle]) -> Option<Remedy> {
    let present = (!session.is_frozen() && !goals.is_empty()).then(|| session.fork())?;
    let goal = goals.iter().copied().find(|it| !it.is_met(&present))?;
    let mut search = Search { trials: Trials::new(session), present, goal, obstacles, to_beat: None };
    Some(Remedy { goal, outcome: search.run().unwrap_or(Outcome::NotTried) })
}

/// The methods return `None` once the budget of the trials is spent.
struct Search<'a> {
    trials: Trials<'a>,
    present: Engine<World>,
    goal: Goal,
    obstacles: &'a [Obstacle],
    /// The time in which waiting meets the goal. Commands count only if they are quicker.
    to_beat: Option<SimDuration>,
}

impl Search<'_> {
    fn run(&mut self) -> Option<Outcome> {
        let waiting = self.try_out(Vec::new())?;
        if let Outcome::Works { within, .. } = waiting {
            if within <= SHORT_WAIT {
                return Some(waiting);
            }
            self.to_beat = Some(within);
        }
        if let Some(outcome @ Outcome::Works { .. }) = self.try_failover() {
            return Some(outcome);
        }
        let repaired = self.repair_everything().and_then(|all| self.try_out(all));
        match repaired {
            Some(outcome @ Outcome::Works { .. }) => Some(self.shorten(outcome)),
            _ if self.to_beat.is_some() => Some(waiting),
            _ => repaired,
        }
    }

    fn try_failover(&mut self) -> Option<Outcome> {
        let Goal::Served(Service::Vm(vm)) = self.goal else { return None };
        let commands = (crate::sites::of(self.present.model())?.remedy)(&self.present, vm);
        let at_once = commands.into_iter().map(|command| Instruction { wait: SimDuration::ZERO, command });
        self.try_out(Some(Vec::from_iter(at_once)).filter(|it| !it.is_empty())?)
    }

    fn repair_everything(&mut self) -> Option<Vec<Instruction>> {
        let (mut copy, mut given, mut wait) =
            (self.present.clone(), Vec::<Instruction>::new(), SimDuration::ZERO);
        for _ in 0..ROUNDS {
            let mut commands = repairs::all(self.trials.session, copy.model(), self.obstacles);
            commands.retain(|command| given.iter().all(|it| it.command != *command));
            for command in commands.into_iter().chain(self.goal.attempts(copy.model())) {
                if copy.submit(command.clone()).is_ok() {
                    given.push(Instruction { wait: std::mem::take(&mut wait), command });
                }
            }
            let next = copy.now() + BETWEEN_ROUNDS;
            self.trials.run_until(&mut copy, next)?;
            wait += BETWEEN_ROUNDS;
            if self.goal.is_met(&copy) {
                break;
            }
        }
        Some(given)
    }

    /// If the budget ends here, the longer remedy still works.
    fn shorten(&mut self, mut best: Outcome) -> Outcome {
        let Outcome::Works { instructions, .. } = &best else { return best };
        // The last ones go first, because they may be refused without an earlier one.
        for at in (0..instructions.len()).rev() {
            best = self.try_changed(best, |all| {
                let dropped = all.remove(at);
                all.get_mut(at).into_iter().for_each(|next| next.wait += dropped.wait);
            });
        }
        let Outcome::Works { instructions, .. } = &best else { return best };
        for at in 0..instructions.len() {
            best = self.try_changed(best, |all| all[at].wait = SimDuration::ZERO);
        }
        best
    }

    /// The changed remedy if it works too, or else the one that was given.
    fn try_changed(&mut self, best: Outcome, change: impl FnOnce(&mut Vec<Instruction>)) -> Outcome {
        let Outcome::Works { instructions, within } = &best else { return best };
        let (mut changed, longest) = (instructions.clone(), ACCEPTABLE_WAIT.max(*within));
        change(&mut changed);
        let is_new = !changed.is_empty() && changed != *instructions;
        let is_as_good = |it: &Outcome| matches!(it, Outcome::Works { within, .. } if *within <= longest);
        is_new.then(|| self.try_out(changed)).flatten().filter(is_as_good).unwrap_or(best)
    }

    /// The goal must be met, and still be met at the last look.
    fn try_out(&mut self, instructions: Vec<Instruction>) -> Option<Outcome> {
        let mut copy = self.present.clone();
        for Instruction { wait, command } in &instructions {
            let time = copy.now() + *wait;
            self.trials.run_until(&mut copy, time)?;
            if copy.submit(command.clone()).is_err() {
                return Some(Outcome::NoneWorks);
            }
        }
        let (start, mut met) = (copy.now(), None);
        for span in LOOKS.map(SimDuration::from_secs) {
            self.trials.run_until(&mut copy, start + span)?;
            met = self.goal.is_met(&copy).then(|| met.unwrap_or(span));
            if span >= self.goal.patience() && (met.is_some() || !is_copying(copy.model())) {
                break;
            }
        }
        let met = met.filter(|within| {
            self.to_beat.is_none_or(|wait| start.since(self.present.now()) + *within < wait)
        });
        Some(met.map_or(Outcome::NoneWorks, |within| Outcome::Works { instructions, within }))
    }
}

/// A migration, the save or restore of a VM, and the repair of a volume may take any time.
fn is_copying(world: &World) -> bool {
    world.migrations.values().any(|it| it.state == MigrationState::Running)
        || world.transfers.values().any(|it| !it.cut)
        || world.spaces().is_some_and(|spaces| {
            spaces.volumes.iter().any(|it| spaces.job(it).is_some_and(|job| !job.is_suspended))
        })
}
