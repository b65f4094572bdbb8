//! Runs a wizard command by command, so that the page stays responsive and the user can stop it.

use std::cell::Cell;
use std::rc::Rc;

use lab_kernel::SimTime;
use lab_wizard::{Entries, Problem, Run, Stop, Wizard};
use lab_workbench::procedure::{Status, Target};
use lab_world::{Command, Refusal, World};
use yew::prelude::*;

use crate::platform::browser;
use crate::platform::pump::{BUDGET_MS, wall_ms};
use crate::state::lab::Lab;
use crate::state::store::Store;

/// A running wizard's progress.
#[derive(Clone, Debug, PartialEq, Default)]
pub(super) struct Progress {
    /// Commands that were given.
    pub(super) done: usize,
    /// The condition that it is waiting for, if any.
    pub(super) waits: Option<&'static str>,
}

/// The outcome of a wizard's run.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Ended {
    /// The commands that were given.
    pub(super) done: Vec<Command>,
    /// What stopped it.
    pub(super) problem: Option<Problem>,
}

/// Runs until the wizard is done or `stop` is set.
pub(super) async fn run_wizard(
    store: Store<Lab>,
    wizard: &'static Wizard,
    entries: Entries,
    on_progress: Callback<Progress>,
    stop: Rc<Cell<bool>>,
) -> Ended {
    let mut run = Run::new(wizard, &entries);
    let problem = loop {
        if stop.get() {
            break None;
        }
        let waits = match store.write(|lab| run_for_a_frame(&mut run, lab)) {
            Ok(Status::Finished) => break None,
            Ok(Status::Submitted) => None,
            Ok(Status::Waiting(condition)) => Some(condition),
            Err(stop) => break Some(stop.into_problem()),
        };
        on_progress.emit(Progress { done: run.done().len(), waits });
        browser::yield_for(browser::FRAME).await;
    };
    Ended { done: run.done().to_vec(), problem }
}

/// Continues until there is a command or an event to show, for up to one frame.
fn run_for_a_frame(run: &mut Run<'_>, lab: &mut Lab) -> Result<Status, Stop> {
    let (began, events) = (wall_ms(), lab.session.log().len());
    let mut target = OpenLab { lab, is_first: run.done().is_empty() };
    loop {
        let status = run.step(&mut target)?;
        let is_quiet = matches!(status, Status::Waiting(_)) && target.lab.session.log().len() == events;
        if !is_quiet || wall_ms() - began > BUDGET_MS {
            return Ok(status);
        }
    }
}

/// The lab on the page, whose console shows each command.
struct OpenLab<'a> {
    lab: &'a mut Lab,
    /// The wizard has submitted no command yet.
    is_first: bool,
}

impl Target for OpenLab<'_> {
    fn world(&self) -> &World {
        self.lab.session.world()
    }

    fn now(&self) -> SimTime {
        self.lab.session.now()
    }

    /// One Undo takes back the whole wizard, also if it was stopped.
    fn submit(&mut self, command: Command) -> Result<(), Refusal> {
        let played = self.lab.session.played();
        self.lab.submit_command(command)?;
        if let Some(previous) = played.checked_sub(1).filter(|_| !self.is_first) {
            self.lab.as_one_step(previous);
        }
        Ok(())
    }

    fn next_due(&self) -> Option<SimTime> {
        self.lab.session.next_event_time()
    }

    fn advance_to(&mut self, time: SimTime) {
        self.lab.session.advance_to(time, u64::MAX);
    }
}
