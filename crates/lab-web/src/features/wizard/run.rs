//! Runs a wizard command by command, so that the page stays responsive and the user can stop it.

use std::cell::Cell;
use std::rc::Rc;

use lab_world::upkeep::Upkeep;
use lab_world::{Command, World};
use yew::prelude::*;

use super::dry_run::{LONGEST_WAIT, MAX_COMMANDS, timeout_problem};
use super::{Entries, Problem, Todo, Wizard};
use crate::platform::browser;
use crate::platform::pump::{BUDGET_MS, wall_ms};
use crate::state::lab::Lab;
use crate::state::object::ObjectRef;
use crate::state::store::Store;
use crate::widget::button::Reason;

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
    /// The field and the problem that stopped it.
    pub(super) problem: Option<(&'static str, Problem)>,
}

/// Runs until the wizard is done or `stop` is set.
pub(super) async fn run_wizard(
    store: Store<Lab>,
    wizard: &'static Wizard,
    entries: Entries,
    on_progress: Callback<Progress>,
    stop: Rc<Cell<bool>>,
) -> Ended {
    let mut done: Vec<Command> = Vec::new();
    let mut waits_since = None;
    let problem = loop {
        if stop.get() || done.len() >= MAX_COMMANDS {
            break None;
        }
        let (todo, now) =
            store.read(|lab| (wizard.todo(lab.session.world(), &entries, &done), lab.session.now()));
        let waits = match todo {
            Todo::Done => break None,
            Todo::Wrong(field, problem) => break Some((field, problem)),
            Todo::Do(field, command) => {
                if let Err(reason) = store.write(|lab| submit(lab, command.clone(), done.is_empty())) {
                    break Some((field, Problem::new(reason.fact.to_string(), reason.remedy.to_string())));
                }
                done.push(command);
                waits_since = None;
                None
            }
            Todo::Wait(what) => {
                let since = *waits_since.get_or_insert(now);
                let waits = |world: &World| matches!(wizard.todo(world, &entries, &done), Todo::Wait(_));
                if now.since(since) >= LONGEST_WAIT || !store.write(|lab| pass_time(lab, &waits)) {
                    break Some(("", timeout_problem(what)));
                }
                Some(what)
            }
        };
        on_progress.emit(Progress { done: done.len(), waits });
        browser::yield_for(browser::FRAME).await;
    };
    Ended { done, problem }
}

/// One Undo takes back the whole wizard, also if it was stopped.
fn submit(lab: &mut Lab, command: Command, is_first: bool) -> Result<(), Reason> {
    let played = lab.session.played();
    lab.submit(command)?;
    if let Some(previous) = played.checked_sub(1).filter(|_| !is_first) {
        lab.as_one_step(previous);
    }
    Ok(())
}

/// Advances until an event is logged or the wait ends, for up to one frame. Returns false if nothing more is scheduled.
fn pass_time(lab: &mut Lab, waits: &dyn Fn(&World) -> bool) -> bool {
    let began = wall_ms();
    let before = lab.session.log().len();
    loop {
        let Some(next) = lab.session.next_event_time() else { return false };
        lab.session.advance_to(next, u64::MAX);
        if lab.session.log().len() > before || !waits(lab.session.world()) || wall_ms() - began > BUDGET_MS {
            return true;
        }
    }
}

/// The object that the wizard created, to select afterwards.
pub(super) fn created_object(world: &World, done: &[Command]) -> Option<ObjectRef> {
    if let Some(Command::AddService(spec)) =
        done.iter().map(Command::inner).rfind(|it| matches!(it, Command::AddService(_)))
    {
        return world
            .services
            .iter()
            .find(|it| it.1.spec.name == spec.name)
            .map(|it| ObjectRef::Service(it.0));
    }
    let vm = done.iter().find_map(|command| match command {
        Command::AddVm(spec) | Command::Upkeep(Upkeep::CreateVm(spec, ..)) => Some(&spec.name),
        _ => None,
    });
    let cluster = done.iter().any(|command| matches!(command, Command::CreateCluster { .. }));
    let vm = world.vms.iter().find(|(_, it)| Some(&it.name) == vm).map(|(id, _)| ObjectRef::Vm(id));
    vm.or_else(|| world.clusters.ids().next_back().filter(|_| cluster).map(ObjectRef::Cluster))
}
