//! The recovery check. Invariants define only what must never happen, so even a stuck lab satisfies them.
//!
//! A run gives random commands of every kind to a random preset. Then it clears all failures, switches everything on
//! and waits. It does not start, move or resume anything: the lab has to come to rest by itself.

mod dice;
mod jobs;
mod kinds;
pub mod networks;
mod repair;
pub mod sites;
pub mod spaces;
mod traffic;
mod verdict;

use std::collections::VecDeque;

use lab_cluster::{ClusterEvent, GroupState, Order};
use lab_kernel::{Model, Rng, SimDuration, SimTime};
use lab_session::Start;
use lab_units::{ClusterId, GroupId};
use lab_world::preset::Preset;
use lab_world::{Command, Event, World};

use self::dice::Dice;
use self::kinds::KINDS;
use self::verdict::History;
use super::{Campaign, CampaignRun, Failure, Step, draw, guarded, scenario, shrink};

/// The minutes between the rounds of repairs, 33 hours in all. The intervals are irregular, so that a role which is tried again every
/// hour is not always found starting.
const ROUNDS: [u64; 10] = [2, 3, 23, 7, 37, 97, 193, 11, 499, 1_123];
/// The rounds before the first verdict. A host may need 20 minutes to shut down before it can be switched on.
const ROUNDS_OF_GRACE: usize = 3;
/// Each run favours this many neighbouring kinds, because a rare command often needs its neighbours before it.
const THEME: usize = 10;
/// Draws of one kind before another kind is tried.
const TRIES: u32 = 12;

/// How many commands of each kind the lab has accepted.
#[derive(Clone, Debug)]
pub struct Tally(Vec<u64>);

impl Default for Tally {
    fn default() -> Self {
        Self(vec![0; KINDS.len()])
    }
}

impl Tally {
    /// Each kind that a user can give, with its count.
    pub fn iter(&self) -> impl Iterator<Item = (&'static str, u64)> {
        KINDS.iter().zip(&self.0).filter(|(kind, _)| kind.weight > 0).map(|(kind, count)| (kind.name, *count))
    }

    fn count(&mut self, command: &Command) {
        self.0[kinds::index_of(command)] += 1;
        if let Command::In { command, .. } = command {
            self.count(command);
        }
    }
}

/// A run that did not recover.
#[derive(Clone, Debug)]
pub struct Stuck {
    pub failure: Failure,
    /// The run up to its repairs.
    campaign: Campaign,
}

impl Stuck {
    /// The shortest run found that ends in the same way, with its repairs, as the text of a scenario.
    pub fn scenario(&self) -> String {
        let shortest = shrink::shrink(&self.campaign, &self.failure, |campaign| replay(campaign).1);
        let (whole, outcome) = replay(&shortest);
        let failure = outcome.err().unwrap_or_else(|| self.failure.clone());
        format!("# {}\n{}", failure.by, scenario(&whole, &failure))
    }
}

/// Draws and plays the run of this seed, and counts its commands.
///
/// # Errors
/// If an invariant breaks, or the lab does not recover.
pub fn run(seed: u64, tally: &mut Tally) -> Result<(), Box<Stuck>> {
    let mut rng = Rng::stream(seed, "recovery");
    let (preset, job) = jobs::start(&mut rng, seed);
    let mut run = Run::new(Start { preset, seed });
    let played = guarded(|| run.play(&mut rng, job.into()));
    let campaign = run.campaign.clone();
    campaign.steps.iter().for_each(|(_, command)| tally.count(command));
    played.and_then(|()| guarded(|| run.recover())).map_err(|failure| Box::new(Stuck { failure, campaign }))
}

/// Returns the campaign as it was accepted, with its repairs, and its outcome.
fn replay(campaign: &Campaign) -> (Campaign, Result<(), Failure>) {
    let mut run = Run::new(campaign.start);
    let outcome = guarded(|| {
        for (wait, command) in &campaign.steps {
            run.wait(*wait)?;
            run.submit_if_admitted(command.clone())?;
        }
        run.wait(campaign.tail)?;
        run.recover()
    });
    (run.campaign, outcome)
}

/// A lab, and the record of what it has accepted.
struct Run {
    life: CampaignRun,
    /// See [`History::left_off`].
    left_off: Vec<GroupId>,
    campaign: Campaign,
}

impl Run {
    fn new(start: Start) -> Self {
        let campaign = Campaign { start, steps: Vec::new(), tamper: None, tail: SimDuration::ZERO };
        Self { life: CampaignRun::begin(&campaign), left_off: Vec::new(), campaign }
    }

    fn world(&self) -> &World {
        self.life.engine.model()
    }

    fn admits(&self, command: &Command) -> bool {
        self.world().admit(self.life.engine.now(), command).is_ok()
    }

    fn wait(&mut self, span: SimDuration) -> Result<(), Failure> {
        self.campaign.tail += span;
        self.life.advance(span)?;
        traffic::check(self.world())
    }

    /// A command that is refused is left out.
    fn submit_if_admitted(&mut self, command: Command) -> Result<(), Failure> {
        if !self.admits(&command) {
            return Ok(());
        }
        if let Command::Cluster(order) | Command::ClusterAt { order, .. } = command.inner()
            && let Order::SetPriority(id, _) = *order
            && self.world().group(id).is_some_and(|it| it.priority == 0 && it.state == GroupState::Offline)
        {
            self.left_off.push(id);
        }
        let wait = std::mem::replace(&mut self.campaign.tail, SimDuration::ZERO);
        self.campaign.steps.push((wait, command.clone()));
        self.life.step(SimDuration::ZERO, command)
    }

    /// Random commands, between the steps of an administrator's longer jobs.
    fn play(&mut self, rng: &mut Rng, mut job: VecDeque<Step>) -> Result<(), Failure> {
        let Start { preset, seed } = self.campaign.start;
        let mut theme: Vec<usize> = (0..THEME).map(|at| (seed as usize + at) % KINDS.len()).collect();
        // Most of a lab is built before it is disturbed, or little of it would be built at all.
        let undisturbed =
            if preset == Preset::Empty { job.len() * (5 + rng.below(6) as usize) / 10 } else { 0 };
        self.work(&mut job, undisturbed)?;
        for _ in 0..15 + rng.below(35) {
            if job.is_empty() && rng.below(4) == 0 {
                job = with_dice(rng, self.world(), jobs::any).unwrap_or_default().into();
            }
            self.work(&mut job, rng.below(12) as usize)?;
            self.wait(pause(rng))?;
            if let Some(command) = self.draw(rng, &mut theme) {
                self.submit_if_admitted(command)?;
            }
        }
        self.wait(pause(rng))
    }

    fn work(&mut self, job: &mut VecDeque<Step>, steps: usize) -> Result<(), Failure> {
        job.drain(..steps.min(job.len())).try_for_each(|(wait, command)| {
            self.wait(wait)?;
            self.submit_if_admitted(command)
        })
    }

    /// A command that the lab accepts: of a kind in the theme, which then leaves the theme, or of any kind by weight.
    fn draw(&self, rng: &mut Rng, theme: &mut Vec<usize>) -> Option<Command> {
        if rng.below(3) == 0 {
            for at in 0..theme.len() {
                if let Some(command) = draw_kind(rng, self.world(), self.life.engine.now(), theme[at]) {
                    theme.remove(at);
                    return Some(command);
                }
            }
        }
        random_command(rng, self.world(), self.life.engine.now())
    }

    fn recover(&mut self) -> Result<(), Failure> {
        traffic::lose_each_member(&self.life.engine)?;
        sites::recover(self)?;
        let mut outcome = Ok(());
        for (round, minutes) in ROUNDS.into_iter().enumerate() {
            repair::commands(self.world())
                .into_iter()
                .try_for_each(|command| self.submit_if_admitted(command))?;
            let logged = self.life.engine.log().len();
            self.wait(SimDuration::from_secs(60 * minutes))?;
            let failing = self.failed_since(logged);
            outcome = verdict::at_rest(self.world(), &History { failing, left_off: self.left_off.clone() });
            if outcome.is_ok() && round >= ROUNDS_OF_GRACE {
                break;
            }
        }
        outcome
    }

    fn failed_since(&self, logged: usize) -> Vec<GroupId> {
        let failed = self.life.engine.log().iter_from(logged).filter_map(|record| match record.event {
            Event::Cluster { note: ClusterEvent::GroupFailed { group, .. }, .. } => Some(group),
            _ => None,
        });
        failed.collect()
    }
}

/// A command of any kind that the lab accepts now.
pub fn random_command(rng: &mut Rng, world: &World, now: SimTime) -> Option<Command> {
    (0..TRIES).find_map(|_| {
        let kind = kinds::by_weight(rng);
        draw_kind(rng, world, now, kind)
    })
}

fn draw_kind(rng: &mut Rng, world: &World, now: SimTime, kind: usize) -> Option<Command> {
    (0..TRIES).find_map(|_| {
        let command = with_dice(rng, world, |dice| Some(dice.world.address((KINDS[kind].draw)(dice)?)))?;
        world.admit(now, &command).is_ok().then_some(command)
    })
}

/// Draws a value with a random cluster in focus.
fn with_dice<T>(rng: &mut Rng, world: &World, draw: impl FnOnce(&mut Dice<'_>) -> Option<T>) -> Option<T> {
    let clusters: Vec<ClusterId> = world.clusters.ids().collect();
    let cluster = Dice { rng, world }.pick(clusters);
    draw(&mut Dice { rng, world: &world.about(cluster) })
}

/// Often no time at all, so that commands meet messages that are under way. Long waits are cut short, because a lab
/// without quorum is never quiet.
fn pause(rng: &mut Rng) -> SimDuration {
    match rng.below(6) {
        0 => SimDuration::ZERO,
        1 => SimDuration::from_millis(rng.below(400).into()),
        _ => draw::wait(rng).min(SimDuration::from_secs(400)),
    }
}
