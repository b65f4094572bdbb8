//! The table of failures and services on the page: computed in slices, and played as branches.

use lab_kernel::SimTime;
use lab_session::{Entry, Start};
use lab_shell::mirror;
use lab_view::service::contrast::{Contrast, Trial};
use lab_world::Command;

use crate::platform::job::Slice;
use crate::state::lab::Lab;
use crate::widget::button::Reason;

/// Calendar entries handled between checks of the wall clock.
const SLICE: u64 = 64;

/// A table, and the moment of the run that it is about.
pub(crate) struct FailureTable {
    pub(crate) table: Contrast,
    pub(crate) at: SimTime,
    start: Start,
    branch: String,
    journal: Vec<Entry<Command>>,
    services: usize,
}

impl Lab {
    /// The table, if the current run has passed through its moment and has the same services.
    pub(crate) fn failure_table(&self) -> Option<&FailureTable> {
        let session = &self.session;
        self.failure_table.as_ref().filter(|it| {
            let later = session.journal()[..session.played()].strip_prefix(&it.journal[..]);
            let is_past = it.at <= session.now()
                && later.is_some_and(|later| later.iter().all(|entry| entry.time >= it.at));
            is_past && (it.start, it.services) == (session.start(), session.world().services.len())
        })
    }

    /// Begins a table for the lab as it is now.
    pub(crate) fn begin_failure_table(&mut self) {
        let session = &self.session;
        self.failure_table = Some(FailureTable {
            table: Contrast::new(session),
            at: session.now(),
            start: session.start(),
            branch: self.branch(),
            journal: session.journal()[..session.played()].to_vec(),
            services: session.world().services.len(),
        });
    }

    /// Computes for one slice; true while there is more to do.
    pub(crate) fn advance_failure_table(&mut self, slice: &Slice) -> bool {
        let Some(running) = &mut self.failure_table else { return false };
        while !running.table.advance(SLICE) {
            if slice.is_over() {
                return true;
            }
        }
        false
    }

    /// Returns to the table's moment and lets the failure happen, on a branch of its own.
    pub(crate) fn play_trial(&mut self, trial: &Trial) -> Result<(), Reason> {
        let Some((at, played, base)) =
            self.failure_table().map(|it| (it.at, it.journal.len(), it.branch.clone()))
        else {
            return Ok(());
        };
        // Leave the branch of the previous trial intact.
        if base != self.branch() && self.session.switch_branch(&base).is_ok() {
            self.console.mirror(&mirror::switch_branch(&base));
        }
        self.session.seek(at);
        while self.session.played() > played && self.session.undo().is_some() {}

        self.console.mirror(&mirror::show(at));
        let name = self.unused_branch_name(trial.blow.title());
        self.session
            .branch_off(&name)
            .map_err(|error| crate::state::what_if::branches::branch_refusal(&error))?;
        self.console.mirror(&mirror::branch_off(&name));
        trial.commands.iter().try_for_each(|command| self.submit(command.clone()))?;
        self.is_running = true;
        Ok(())
    }

    /// The title, with a number if a branch has that name.
    pub(crate) fn unused_branch_name(&self, title: &str) -> String {
        let taken = self.session.branches();
        let mut names =
            (1..).map(|number| if number == 1 { title.to_owned() } else { format!("{title} ({number})") });
        names.find(|name| taken.iter().all(|branch| branch.name != *name)).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use lab_view::service::Downtime;
    use lab_view::service::contrast::WATCHED;

    use super::*;
    use crate::state::route::Route;

    #[test]
    fn simulated_failures_match_the_table_and_keep_their_branches() {
        let mut lab = Lab::open(&Route::Designs).expect("it is a lab");
        lab.begin_failure_table();
        while !lab.failure_table.as_mut().expect("it was begun").table.advance(SLICE) {}
        let (trials, from) =
            (lab.failure_table().expect("it is there").table.finished().to_vec(), lab.session.log().len());
        assert_eq!(trials.len(), 5);
        for trial in &trials {
            assert_eq!(lab.play_trial(trial), Ok(()));
            lab.session.advance_by(WATCHED);
            for (service, cost) in &trial.costs {
                assert_eq!(Downtime::read(*service, lab.session.log(), from, lab.session.now()), *cost);
            }
        }
        let branches = lab.session.branches();
        for trial in &trials {
            assert!(
                branches.iter().any(|it| it.name == trial.blow.title() && it.horizon == lab.session.now())
            );
        }
    }
}
