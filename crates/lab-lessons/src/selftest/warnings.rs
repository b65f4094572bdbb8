//! Warns of checks that pass the test, but may not mean what they say.

use lab_kernel::SimDuration;
use lab_session::Session;

use super::clauses_of;
use crate::format::clause::Clause;
use crate::format::lesson::Step;
use crate::judge::check::unavailable_names;
use crate::{Attempt, LessonError};

/// Long enough for the moves of a drain, and for the failover from an isolated node.
const AFTERMATH: SimDuration = SimDuration::from_secs(600);

/// The warnings about the current step, which its solution has just passed.
pub(super) fn of_step(attempt: &Attempt, solved: &Session) -> Vec<LessonError> {
    let late = checks_broken_later(attempt, solved);
    [
        attempt.console.gaps.take(),
        unnamed_clusters(attempt.step(), solved),
        running_downtime_warnings(attempt, solved),
        late,
    ]
    .concat()
}

/// A warning for each clause that leaves open which of several clusters it means.
fn unnamed_clusters(step: &Step, session: &Session) -> Vec<LessonError> {
    let world = session.world();
    let Some(first) = world.cluster().filter(|_| world.clusters.len() > 1) else { return Vec::new() };
    let message = format!(
        "This check covers only {}. To name the cluster that you mean, write 'quorum of NAME' or 'the witness of NAME'.",
        first.name
    );
    let tests = step.checks.iter().map(|it| &it.test).chain(step.wrong_ways.iter().map(|it| &it.when));
    let clauses = tests.flat_map(clauses_of);
    clauses
        .filter(|(_, it)| it.implies_cluster())
        .map(|(line, _)| LessonError::new(line, "check", &message))
        .collect()
}

/// A warning for each limit on downtime that runs while the learner types. The test takes no time between two lines.
fn running_downtime_warnings(attempt: &Attempt, solved: &Session) -> Vec<LessonError> {
    let start = &attempt.step_start;
    let race = |(line, clause)| {
        let Clause::LostAtMost(limited, _) = clause else { return None };
        let mut down = unavailable_names(start).into_iter();
        let name = down.find(|it| limited.as_ref().is_none_or(|limited| it.is(limited)))?;
        let message = format!(
            "{name} is down at the start, so the time between the learner's changes counts as lost. Try the step by hand."
        );
        Some(LessonError::new(line, "check", message))
    };
    let checks = attempt.step().checks.iter().filter(|_| solved.played() > start.played() + 1);
    checks.flat_map(|check| clauses_of(&check.test)).filter_map(race).collect()
}

/// A warning for each promise that holds only until the solution's work is over. A step passes at the first chance.
fn checks_broken_later(attempt: &Attempt, solved: &Session) -> Vec<LessonError> {
    let is_promise = |(_, it): &(usize, Clause)| {
        matches!(
            it,
            Clause::LostAtMost(..)
                | Clause::QuorumKept(_)
                | Clause::Reached(_)
                | Clause::Survives(..)
                | Clause::Proved(_)
        )
    };
    let later = std::cell::LazyCell::new(|| {
        let mut later = solved.clone();
        later.advance_by(AFTERMATH);
        later
    });
    let promises = attempt.step().checks.iter().filter(|it| clauses_of(&it.test).iter().any(is_promise));
    promises
        .filter_map(|check| {
            let why = attempt.checker(&later, "").test(&check.test).ok()?.err()?;
            // What follows the first sentence is advice to the learner.
            let why = why.split_inclusive(". ").next().unwrap_or_default();
            let message =
                format!("The solution meets this check at first, but no longer after ten minutes. {why}");
            Some(LessonError::new(check.test.line, "check", message.trim_end()))
        })
        .collect()
}
