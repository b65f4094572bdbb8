//! A dry run of a wizard on a copy of the lab. It yields the console lines or the first problem.

use lab_kernel::{Engine, SimDuration, SimTime};
use lab_session::Session;
use lab_shell::mirror;
use lab_units::event_log::Level;
use lab_view::events;
use lab_workbench::procedure::Target;
use lab_world::{Command, Refusal, World};

use crate::{Entries, Problem, Run, Stop, Wizard, forced_start};

/// A wait on the copy ends after this many calendar entries, so that the dialog stays responsive.
const MAX_STEPS: u64 = 200_000;

/// How a rehearsal went.
#[derive(Clone, Debug, PartialEq, Default)]
pub struct DryRun {
    /// The console line of each accepted command, below that of the wait that it needs.
    pub lines: Vec<String>,
    /// The field and what is wrong with it.
    pub problem: Option<(&'static str, Problem)>,
    /// What the commands would cost, although they are accepted.
    pub warning: Option<String>,
}

/// A copy of the lab that notes what it receives.
struct Trial {
    engine: Engine<World>,
    may_wait: bool,
    /// The time, and the count of calendar entries, at the latest command.
    last_command: (SimTime, u64),
    result: DryRun,
}

/// Tries a wizard on a copy of the lab. Without `to_end`, it stops at the first wait.
pub fn run_dry(session: &Session, wizard: &Wizard, entries: &Entries, to_end: bool) -> DryRun {
    let engine = session.fork();
    let last_command = (engine.now(), engine.steps());
    let mut trial = Trial { engine, may_wait: to_end, last_command, result: DryRun::default() };
    let problem = match Run::new(wizard, entries).finish(&mut trial) {
        Err(Stop::At(field, problem)) => Some((field, problem)),
        Err(Stop::TimedOut(what)) if to_end => {
            Some(("", foreseen_problem(&trial.engine, session.log().len(), what)))
        }
        Err(Stop::TimedOut(_)) | Ok(()) => None,
    };
    DryRun { problem, ..trial.result }
}

impl Target for Trial {
    fn world(&self) -> &World {
        self.engine.model()
    }

    fn now(&self) -> SimTime {
        self.engine.now()
    }

    fn submit(&mut self, command: Command) -> Result<(), Refusal> {
        let line = mirror::line(self.world(), &command);
        if self.result.warning.is_none() {
            self.result.warning = forced_start::lost_roles(self.world(), &command);
        }
        self.engine.submit(command)?;
        self.result.lines.push(after_wait(self.now().since(self.last_command.0), line));
        self.last_command = (self.now(), self.engine.steps());
        Ok(())
    }

    fn next_due(&self) -> Option<SimTime> {
        self.engine
            .next_due()
            .filter(|_| self.may_wait && self.engine.steps() - self.last_command.1 < MAX_STEPS)
    }

    fn advance_to(&mut self, time: SimTime) {
        self.engine.advance_to(time, MAX_STEPS);
    }
}

/// The console covers a shorter wait by itself.
fn after_wait(waited: SimDuration, line: String) -> String {
    match waited.as_millis() / 1_000 {
        0 => line,
        seconds => format!("{}\n{line}", mirror::wait(SimDuration::from_secs(seconds + 1))),
    }
}

/// The events of the copy never reach the lab, so the last warning among them is quoted.
fn foreseen_problem(copy: &Engine<World>, first_event: usize, what: &str) -> Problem {
    let mut events = copy.log().iter_from(first_event).map(|record| &record.event);
    let why = events.rfind(|event| event.filing().level != Level::Information);
    Problem::new(
        format!("The wizard would time out after ten minutes of waiting until {what}."),
        why.map(|event| events::sentence(copy.model(), event)).unwrap_or_default(),
    )
}
