//! Branches on the page: repeating a migration on a new branch, and comparing two branches.

use std::cell::RefCell;
use std::rc::Rc;

use lab_design::{Building, Experiment, Origin, Step};
use lab_kernel::{Engine, SimDuration, SimTime};
use lab_session::{BranchError, Entry, Session};
use lab_shell::mirror;
use lab_units::MigrationId;
use lab_view::availability::Ledger;
use lab_view::migration::{self, MigrationView};
use lab_world::service::Service;
use lab_world::state::{Migration, MigrationState};
use lab_world::{Command, World};

use crate::state::lab::{Lab, reason};
use crate::state::seek::Seek;
use crate::widget::button::Reason;

/// The branch that the current one is compared with, played to its end.
pub(crate) struct ComparedBranch {
    pub branch: String,
    /// The lab there.
    pub end: Engine<World>,
    /// The branch's [`Lab::extent_of`] at that time.
    extent: (u64, usize, SimTime),
}

/// A migration in the compared branch.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Comparison {
    /// Name of the current branch.
    pub here: String,
    /// Name of the other branch.
    pub there: String,
    /// The migration there.
    pub view: MigrationView,
}

/// The most extra time that the compared branch gets to finish its migrations and failovers.
const LONGEST: SimDuration = SimDuration::from_secs(3_600);
/// The most calendar entries handled in that time.
const MAX_STEPS: u64 = 400_000;
/// The label of the progress bar.
const REPLAYING: &str = "Replaying the other branch";

impl Lab {
    /// The current branch.
    pub fn branch(&self) -> String {
        let shown = self.session.branches().pop();
        shown.map(|branch| branch.name).unwrap_or_default()
    }

    /// The compared branch, unless it is the current one or has changed.
    pub(crate) fn compared_branch(&self) -> Option<&Rc<ComparedBranch>> {
        self.compared_branch.as_ref().filter(|it| self.extent_of(&it.branch) == Some(it.extent))
    }

    /// The run, the count of commands and the end of a branch that is not the current one.
    fn extent_of(&self, name: &str) -> Option<(u64, usize, SimTime)> {
        let branch = self.session.branches().into_iter().find(|it| it.name == name && !it.current)?;
        Some((self.session.first_revision(), branch.commands, branch.horizon))
    }

    /// Starts a comparison with another branch, without changing the current one. The other branch is played
    /// until its migrations finish, so that a half-finished run is compared by its outcome.
    pub fn compare_with(&self, branch: &str) -> Option<Seek> {
        let (mut session, name) = (self.session.clone(), branch.to_owned());
        session.begin_switch(branch).ok()?;
        let end = session.horizon();
        session.begin_seek(end);
        let on_arrival = Box::new(|_: &mut Lab, session| Some(run_until_settled(session, name)));
        Some(Seek { what: REPLAYING, session, goal: end, stop_when: None, on_arrival })
    }

    /// Ends the comparison.
    pub(crate) fn stop_comparing(&mut self) {
        self.compared_branch = None;
    }

    /// The matching migration in the compared branch: the one with the same id, or else the VM's last one.
    pub(crate) fn beside(&self, view: &MigrationView) -> Option<Comparison> {
        let other_branch = self.compared_branch()?;
        let (world, now) = (other_branch.end.model(), other_branch.end.now());
        let same = world.migrations.get(view.id).filter(|other| other.vm == view.vm).map(|_| view.id);
        let last = || world.migrations.iter().rev().find(|(_, other)| other.vm == view.vm).map(|(id, _)| id);
        let other = migration::migration(world, same.or_else(last)?, now)?;
        Some(Comparison { here: self.branch(), there: other_branch.branch.clone(), view: other })
    }

    /// The last moment at which a command can still affect how a migration starts.
    fn last_moment_before(&self, id: MigrationId) -> Option<SimTime> {
        let started = self.session.world().migrations.get(id)?.started;
        let ordered =
            self.session.journal().iter().map(|entry| entry.time).filter(|time| *time < started).max();
        let whole_ms = SimTime::from_nanos(started.as_nanos().saturating_sub(1) / 1_000_000 * 1_000_000);
        Some(whole_ms.max(ordered.unwrap_or(SimTime::ZERO)).max(self.session.origin()))
    }

    /// The commands given between `after` and the end of the migration.
    fn commands_during(&self, id: MigrationId, after: SimTime) -> Vec<Entry<Command>> {
        let ended = self.session.world().migrations.get(id).and_then(|migration| migration.ended);
        let during =
            |entry: &&Entry<Command>| entry.time > after && ended.is_none_or(|end| entry.time <= end);
        self.session.journal().iter().filter(during).cloned().collect()
    }

    /// The same migration on a copy of the lab, after these changes.
    pub(crate) fn repeated_migration(&self, id: MigrationId, changes: Vec<Command>) -> Option<Experiment> {
        let (before, mut session) = (self.last_moment_before(id)?, self.session.clone());
        session.seek(before);
        let meanwhile = self.commands_during(id, before).into_iter();
        let meanwhile =
            meanwhile.flat_map(|entry| [Step::Until(entry.time), Step::May((*entry.command).clone())]);
        let end = [Step::wait(1), Step::Await(lab_view::moves::are_over, LONGEST)];
        let actions = changes.into_iter().map(Step::Must).chain(meanwhile).chain(end).collect();
        Some(Experiment { origin: Origin::Lab(Box::new(Building::new(session, Vec::new()))), actions })
    }

    /// Rewinds to the start of a migration, applies the changes on a new branch, and runs. The old branch
    /// becomes the compared one. Commands given during the migration are repeated at the same times where
    /// possible; later ones are not. The console prints the equivalent lines.
    ///
    /// # Errors
    /// Why a change or the name is refused; the lab is then as it was.
    pub(crate) fn retry_migration(
        &mut self,
        id: MigrationId,
        name: &str,
        changes: Vec<Command>,
    ) -> Result<(), Reason> {
        let previous = self.branch();
        let seen_at = self.session.now();
        let started = self.session.world().migrations.get(id).map(|migration| migration.started);
        let Some((before, started)) = self.last_moment_before(id).zip(started) else { return Ok(()) };
        let meanwhile = self.commands_during(id, before);
        self.session.seek(before);
        let branched = changes
            .iter()
            .try_for_each(|change| self.session.admit(change))
            .map_err(|refusal| reason(&refusal))
            .and_then(|()| {
                // Create the branch last, because that cannot be undone.
                self.session.branch_off(name).map_err(|error| branch_refusal(&error))
            });
        if let Err(refused) = branched {
            self.session.seek(seen_at);
            return Err(refused);
        }
        self.console.mirror(&mirror::show(before));
        self.console.mirror(&mirror::branch_off(name));
        changes.into_iter().try_for_each(|change| self.submit(change))?;
        for Entry { time, command } in meanwhile {
            self.session.advance_to(time, u64::MAX);
            if self.session.admit(&command).is_ok() {
                self.console.mirror(&mirror::show(time));
                self.submit((*command).clone())?;
            }
        }
        if self.session.now() > started {
            self.console.mirror(&mirror::show(started));
            self.session.seek(started);
        } else {
            self.session.advance_to(started, u64::MAX);
        }
        if let Some(seek) = self.compare_with(&previous) {
            seek.at_once(self);
        }
        self.is_running = true;
        Ok(())
    }

    /// Switches branches. During a comparison, the old branch becomes the compared one. Returns `None` for
    /// the current branch.
    pub(crate) fn show_branch(&self, name: &str) -> Option<Seek> {
        let (previous, name) = (self.branch(), name.to_owned());
        let was_compared = self.compared_branch().is_some();
        let mut session = self.session.clone();
        let goal = session.begin_switch(&name).ok().filter(|_| previous != name)?;
        let on_arrival = move |lab: &mut Lab, session| {
            lab.session = session;
            lab.console.mirror(&mirror::switch_branch(&name));
            lab.stop_comparing();
            was_compared.then(|| lab.compare_with(&previous)).flatten()
        };
        let what = "Opening the other branch";
        Some(Seek { what, session, goal, stop_when: None, on_arrival: Box::new(on_arrival) })
    }

    /// Gives a branch another name.
    ///
    /// # Errors
    /// The name is taken.
    pub(crate) fn rename_branch(&mut self, old: &str, new: &str) -> Result<(), Reason> {
        self.session.rename_branch(old, new).map_err(|error| branch_refusal(&error))?;
        self.console.mirror(&mirror::rename_branch(old, new));
        if let Some(other_branch) = self.compared_branch.take() {
            let branch =
                if other_branch.branch == old { new.to_owned() } else { other_branch.branch.clone() };
            self.compared_branch =
                Some(Rc::new(ComparedBranch { branch, end: other_branch.end.clone(), ..*other_branch }));
        }
        Ok(())
    }
}

pub(crate) fn branch_refusal(error: &BranchError) -> Reason {
    Reason::new(error.to_string(), "")
}

/// Plays a branch on from its end until it is calm, and makes it the compared branch.
fn run_until_settled(session: Session, name: String) -> Seek {
    let (steps, goal) = (session.steps() + MAX_STEPS, session.now() + LONGEST);
    let ledger = RefCell::new(Ledger::default());
    let is_over = move |session: &Session| {
        let is_moving = |migration: &Migration| migration.state == MigrationState::Running;
        let is_recovering = |service: &Service| service.outage.is_some_and(|outage| outage.cause.passes());
        let (world, mut ledger) = (session.world(), ledger.borrow_mut());
        ledger.catch_up(world, session.log());
        let is_calm = !world.migrations.values().any(is_moving)
            && !world.services.values().any(is_recovering)
            && !ledger.reasons(session.now()).any(|(_, reason)| reason.is_some_and(|it| it.passes()));
        is_calm || session.steps() > steps
    };
    let on_arrival = |lab: &mut Lab, session: Session| {
        lab.compared_branch = lab
            .extent_of(&name)
            .map(|extent| Rc::new(ComparedBranch { branch: name, end: session.fork(), extent }));
        None
    };
    Seek {
        what: REPLAYING,
        session,
        goal,
        stop_when: Some(Box::new(is_over)),
        on_arrival: Box::new(on_arrival),
    }
}
