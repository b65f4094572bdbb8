//! The one way to submit commands, wait for a condition and continue. Gestures and wizards both use it, on a copy of the
//! lab and on the lab itself.

use lab_kernel::{SimDuration, SimTime};
use lab_session::Session;
pub use lab_world::preset::Next;
use lab_world::{Command, Refusal, World};

const LONGEST_WAIT: SimDuration = SimDuration::from_secs(600);

/// A lab, or a copy of one, that a procedure changes.
pub trait Target {
    fn world(&self) -> &World;
    fn now(&self) -> SimTime;
    fn submit(&mut self, command: Command) -> Result<(), Refusal>;
    /// When something happens next. `None` ends a wait, because time cannot help.
    fn next_due(&self) -> Option<SimTime>;
    fn advance_to(&mut self, time: SimTime);
}

/// How far a procedure has come.
#[derive(Clone, Debug, Default)]
pub struct Procedure {
    /// The commands so far.
    pub done: Vec<Command>,
    waits_since: Option<SimTime>,
}

/// What one step of a procedure has done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    Submitted,
    /// Some time has passed while it waited for this condition.
    Waiting(&'static str),
    Finished,
}

/// Why a procedure cannot continue.
#[derive(Clone, Debug, PartialEq)]
pub enum Halt {
    Refused(Refusal),
    /// This condition was not met within ten minutes.
    TimedOut(&'static str),
}

impl Procedure {
    /// Submits the commands of `next`, or lets time pass until something happens.
    pub fn step(&mut self, lab: &mut dyn Target, next: Next) -> Result<Status, Halt> {
        match next {
            Next::Do(commands) => {
                self.waits_since = None;
                for command in commands {
                    lab.submit(command.clone()).map_err(Halt::Refused)?;
                    self.done.push(command);
                }
                Ok(Status::Submitted)
            }
            Next::Wait(condition) => {
                let limit = *self.waits_since.get_or_insert(lab.now()) + LONGEST_WAIT;
                let due = lab.next_due().filter(|due| *due <= limit).ok_or(Halt::TimedOut(condition))?;
                lab.advance_to(due);
                Ok(Status::Waiting(condition))
            }
            Next::Done => Ok(Status::Finished),
        }
    }
}

impl Target for Session {
    fn world(&self) -> &World {
        self.world()
    }

    fn now(&self) -> SimTime {
        self.now()
    }

    fn submit(&mut self, command: Command) -> Result<(), Refusal> {
        self.submit(command)
    }

    fn next_due(&self) -> Option<SimTime> {
        self.next_event_time()
    }

    fn advance_to(&mut self, time: SimTime) {
        self.advance_to(time, u64::MAX);
    }
}
