//! Plays steps into a session, a slice at a time.

use std::collections::VecDeque;

use lab_kernel::{Advance, SimDuration, SimTime};
use lab_session::{Session, Start};
use lab_world::preset::Preset;
use lab_world::{Command, Refusal, World};

/// The number of due events that one call of `advance` handles.
const BUDGET: u64 = 400;
/// How often a [`Step::Await`] tests its condition.
const LOOK_EVERY: SimDuration = SimDuration::from_secs(5);
const MOST_REFUSALS: usize = 50;

type ComputeSteps = Box<dyn FnOnce(&World) -> Vec<Step>>;

/// One step of a build.
pub enum Step {
    /// A refusal ends the build.
    Must(Command),
    /// A refusal is noted, and the rest goes on.
    May(Command),
    /// As `May`, and these steps follow only if the lab takes it.
    Provided(Command, Vec<Step>),
    /// The outcome is kept as an [`Attempt`], and the rest goes on.
    Try(Command),
    Wait(SimDuration),
    Until(SimTime),
    /// Waits until this holds, but no longer than the limit.
    Await(fn(&World) -> bool, SimDuration),
    /// Steps that are computed from the lab's state at that point.
    Then(ComputeSteps),
    /// Something that is built otherwise than planned.
    Note(String),
    /// Ends the build with this sentence.
    Refuse(&'static str),
}

impl Step {
    pub fn wait(seconds: u64) -> Self {
        Self::Wait(SimDuration::from_secs(seconds))
    }

    pub fn then(steps: impl FnOnce(&World) -> Vec<Step> + 'static) -> Self {
        Self::Then(Box::new(steps))
    }
}

/// What came of a [`Step::Try`].
#[derive(Clone)]
pub struct Attempt {
    pub at: SimTime,
    pub command: Command,
    pub refusal: Option<String>,
}

/// A lab being built from ordinary commands, so that it can be shared and exported.
pub struct Building {
    session: Session,
    steps: VecDeque<Step>,
    total: usize,
    /// The fewest steps that were left so far; later steps add to them, and a bar should not run backwards.
    left: usize,
    refused: Vec<String>,
    attempts: Vec<Attempt>,
}

impl Building {
    /// Prepares to play the steps into the session.
    pub fn new(session: Session, steps: Vec<Step>) -> Self {
        let total = steps.len();
        Self { session, total, left: total, steps: steps.into(), refused: Vec::new(), attempts: Vec::new() }
    }

    /// A build that fails at once, with this sentence.
    pub fn refusing(why: &'static str) -> Self {
        Self::new(Session::new(Start { preset: Preset::Empty, seed: 1 }), vec![Step::Refuse(why)])
    }

    /// Adds steps at the end.
    #[must_use]
    pub fn followed_by(mut self, steps: Vec<Step>) -> Self {
        (self.total, self.left) = (self.total + steps.len(), self.left + steps.len());
        self.steps.extend(steps);
        self
    }

    /// Works for a few milliseconds. Returns the lab or an error message when it is done.
    pub fn advance(&mut self) -> Option<Result<Session, String>> {
        let Some(step) = self.steps.pop_front() else { return Some(Ok(self.session.clone())) };
        self.left = self.left.min(self.steps.len());
        match step {
            Step::Must(command) => {
                return self
                    .submit(command)
                    .map(|why| Err(format!("The lab cannot be built with these values: {why}")));
            }
            Step::May(command) => {
                let why = self.submit(command).filter(|why| !self.refused.contains(why));
                match self.refused.len() {
                    ..MOST_REFUSALS => self.refused.extend(why),
                    MOST_REFUSALS => {
                        self.refused.extend(why.map(|_| "The lab refused further settings.".into()))
                    }
                    _ => (),
                }
            }
            Step::Try(command) => {
                let refusal = self.submit(command.clone());
                self.attempts.push(Attempt { at: self.session.now(), command, refusal });
            }
            Step::Provided(command, rest) => {
                if self.session.admit(&command).is_ok() {
                    rest.into_iter().rev().for_each(|step| self.steps.push_front(step));
                }
                self.steps.push_front(Step::May(command));
            }
            Step::Note(sentence) if self.refused.contains(&sentence) => (),
            Step::Note(sentence) => self.refused.push(sentence),
            Step::Refuse(why) => return Some(Err(why.into())),
            Step::Wait(span) => self.steps.push_front(Step::Until(self.session.now() + span)),
            Step::Await(is_done, limit) if is_done(self.session.world()) || limit.is_zero() => (),
            Step::Await(is_done, limit) => {
                self.steps.push_front(Step::Await(is_done, limit.saturating_sub(LOOK_EVERY)));
                self.steps.push_front(Step::Until(self.session.now() + LOOK_EVERY));
            }
            Step::Until(time) => {
                if time > self.session.now() && self.session.advance_to(time, BUDGET) != Advance::Reached {
                    self.steps.push_front(Step::Until(time));
                }
            }
            Step::Then(steps) => {
                // Hardly anybody rewinds into the stage that has just ended.
                self.session.drop_checkpoints();
                self.steps.shrink_to_fit();
                steps(self.session.world()).into_iter().rev().for_each(|step| self.steps.push_front(step))
            }
        }
        None
    }

    /// Does all that is left at once.
    pub fn finish(&mut self) -> Result<Session, String> {
        loop {
            if let Some(result) = self.advance() {
                return result;
            }
        }
    }

    /// As [`Self::finish`], and shows `watch` each accepted command with the lab just before it.
    pub fn finish_watched(&mut self, mut watch: impl FnMut(&Session, &Command)) -> Result<Session, String> {
        loop {
            if let Some(Step::Must(command) | Step::May(command)) = self.steps.front()
                && self.session.admit(command).is_ok()
            {
                watch(&self.session, command);
                // `submit` would check it again.
                self.session.replay(command.clone());
                self.steps.pop_front();
            } else if let Some(result) = self.advance() {
                return result;
            }
        }
    }

    /// Why the lab did not take some of the settings, in sentences.
    pub fn refused(&self) -> &[String] {
        &self.refused
    }

    /// The outcome of each [`Step::Try`] so far.
    pub fn attempts(&self) -> &[Attempt] {
        &self.attempts
    }

    /// The progress, in thousandths.
    pub fn permille(&self) -> u32 {
        ((self.total - self.left) * 1_000 / self.total.max(1)) as u32
    }

    fn submit(&mut self, command: Command) -> Option<String> {
        self.session
            .submit(command)
            .err()
            .filter(|why| !matches!(why, Refusal::AlreadySo))
            .map(|why| why.to_string())
    }
}
