//! Opens a link. The replay can take seconds, so it runs in slices.

use lab_kernel::{Advance, SimTime};
use lab_world::preset::Building;

use super::ending::{self, Ending};
use super::{Opened, Recipe};
use crate::session::Session;

/// A run that is being replayed.
pub struct Playing {
    recipe: Recipe,
    stage: Stage,
}

enum Stage {
    /// The run's start is built.
    Building(Box<Building>),
    /// This many commands have been submitted.
    Submitting(Box<Session>, usize),
    /// The run is being rewound to the moment to show.
    Rewinding(Box<Session>, SimTime, Ending),
    /// The run was returned to the caller.
    Over,
}

impl Playing {
    pub(super) fn new(recipe: Recipe) -> Self {
        let building = recipe.start.preset.begin(recipe.start.seed);
        Self { recipe, stage: Stage::Building(Box::new(building)) }
    }

    /// Replays the commands on this lab instead of the start that the link names.
    pub(super) fn on(start: Session, recipe: Recipe) -> Self {
        Self { recipe, stage: Stage::Submitting(Box::new(start), 0) }
    }

    /// Continues for about `budget` commands and due entries. Returns the run when it is ready.
    pub fn advance(&mut self, budget: u64) -> Option<Opened> {
        let mut left = budget;
        while left > 0 {
            let opened = self.step(&mut left);
            if opened.is_some() {
                return opened;
            }
        }
        None
    }

    /// Runs one stage, or one command of it, and subtracts the cost from the budget.
    fn step(&mut self, left: &mut u64) -> Option<Opened> {
        self.stage = match std::mem::replace(&mut self.stage, Stage::Over) {
            Stage::Building(mut building) => {
                if building.advance(*left) {
                    Stage::Submitting(Box::new(Session::of(self.recipe.start, building.finish())), 0)
                } else {
                    *left = 0;
                    Stage::Building(building)
                }
            }
            Stage::Submitting(session, given) => self.submit_next(session, given, left),
            Stage::Rewinding(mut session, shown, ending) => {
                if session.advance_to(shown, *left) == Advance::Reached {
                    if let Some(aside) = self.recipe.aside.take() {
                        session.timeline.aside = aside.not_before(session.origin());
                    }
                    let faithful = session.refused().is_empty();
                    return Some(Opened { session: *session, faithful, ending });
                }
                *left = 0;
                Stage::Rewinding(session, shown, ending)
            }
            Stage::Over => {
                *left = 0;
                Stage::Over
            }
        };
        None
    }

    /// The name of the current stage, and the progress in thousandths.
    pub fn share(&self) -> (&'static str, u32) {
        let of = |part: u64, whole: u64| {
            u32::try_from(u128::from(part) * 1_000 / u128::from(whole.max(1))).unwrap_or(1_000)
        };
        match &self.stage {
            Stage::Building(building) => ("Building the starting lab", building.permille()),
            Stage::Submitting(session, _) => {
                let since = |time: SimTime| time.since(session.origin()).as_nanos();
                let whole = self.recipe.present.max(session.origin());
                ("Replaying the run", of(since(session.now()), since(whole)))
            }
            Stage::Rewinding(..) | Stage::Over => ("Going to the saved moment", 1_000),
        }
    }

    fn submit_next(&self, mut session: Box<Session>, given: usize, left: &mut u64) -> Stage {
        let next = self.recipe.commands.get(given);
        // If the start now takes longer to build, earlier commands are submitted as soon as it is ready.
        let time = next.map_or(self.recipe.present, |entry| entry.time);
        let before = session.work();
        if session.advance_to(time, *left) == Advance::OutOfBudget {
            *left = 0;
            return Stage::Submitting(session, given);
        }
        *left = left.saturating_sub(1 + session.work() - before);
        match next {
            Some(entry) => {
                // In earlier releases a pool followed the functional level, so their links lack this step.
                if let Some(update) = session.world().pool_update_needed_by(&entry.command) {
                    session.replay(update);
                }
                session.replay_entry(entry);
                Stage::Submitting(session, given + 1)
            }
            None => {
                let ending = ending::compare(self.recipe.check, session.world());
                let shown = session.begin_seek(self.recipe.shown);
                Stage::Rewinding(session, shown, ending)
            }
        }
    }
}
