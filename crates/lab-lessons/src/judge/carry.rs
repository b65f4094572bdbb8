//! The lab that a step takes over from the steps before it.
//!
//! A learner may do anything beside a step's task, and no author foresees it all. So the next task's solution is tried on
//! a copy. If it fails there, the step begins in the *model lab*: the one that the earlier solutions build.

use lab_kernel::SimDuration;
use lab_session::Session;

use crate::Attempt;
use crate::format::lesson::Step;
use crate::judge::check::Checker;
use crate::selftest::CHECK_INTERVALS;

/// The solution is tried at once and after a while, because a learner needs time, in which a stray action may take effect.
const PAUSES: [SimDuration; 2] = [SimDuration::ZERO, SimDuration::from_secs(600)];

const NOT_JUDGED: &str = "You have gone back to before this step began, so its goals are not checked. Earlier steps keep \
                          their points. Return to the end of the timeline, or start this step again.";
const STILL_JUDGED: &str = "You have gone back to before this step began, so the lab may be missing your earlier work. To restore it, start this step again.";

impl Attempt {
    /// Whether this step begins in the model lab, because the learner's own was in the way.
    pub fn is_in_model_lab(&self) -> bool {
        self.progress().is_in_model_lab
    }

    /// How many commands of the lab belong to earlier steps, and so cannot be undone.
    pub fn settled_commands(&self) -> usize {
        if self.has_solutions() { self.step_start.played() } else { 0 }
    }

    /// Without them, going back is the only way out of a lab that an earlier step has spoilt.
    fn has_solutions(&self) -> bool {
        let mut tasks = self.earlier_tasks().chain(Some(self.step()).filter(|it| !it.checks.is_empty()));
        tasks.all(|step| step.solving_script().is_some())
    }

    /// The steps with checks that were done in this lab before the current one.
    fn earlier_tasks(&self) -> impl Iterator<Item = &Step> {
        let (steps, current) = (&self.lesson.steps, self.progress.len() - 1);
        let first =
            (0..=current).rfind(|at| steps[*at].start.is_some() || self.progress[*at].is_in_model_lab);
        steps[first.unwrap_or(0)..current].iter().filter(|step| !step.checks.is_empty())
    }

    /// Whether Undo, the timeline or a branch has led out of this step.
    fn has_gone_back(&self, session: &Session) -> bool {
        let start = &self.step_start;
        let own = session.journal()[..session.played()].strip_prefix(&start.journal()[..start.played()]);
        own.is_none_or(|own| own.first().map_or(session.now(), |entry| entry.time) < start.now())
    }

    /// A moment of an earlier step could meet the goals, such as the one before the failure that is to be repaired.
    pub(crate) fn is_judged(&self, session: &Session) -> bool {
        self.edition.judges_earlier_moments() || !self.has_gone_back(session) || !self.has_solutions()
    }

    /// What to say to a learner who has gone back.
    pub(crate) fn note_on_going_back(&self, session: &Session) -> Option<&'static str> {
        self.has_gone_back(session).then(|| if self.is_judged(session) { STILL_JUDGED } else { NOT_JUDGED })
    }

    /// For a step that has just begun: takes the model lab if the solution works only there.
    pub(crate) fn ensure_solvable(&mut self) {
        if self.step().checks.is_empty() || self.earlier_tasks().next().is_none() || !self.has_solutions() {
            return;
        }
        let is_solved = |lab: &Session, pause| {
            self.console.reset_budget();
            self.solved(self.step(), lab, pause).is_some()
        };
        let Some(pause) = PAUSES.into_iter().find(|pause| !is_solved(&self.step_start, *pause)) else {
            return;
        };
        self.console.reset_budget();
        if let Some(model) = self.model_lab().filter(|model| is_solved(model, pause)) {
            self.begin_in(model);
        }
    }

    /// For a saved step that began in the model lab.
    pub(crate) fn restore_model_lab(&mut self) {
        if let Some(model) = self.model_lab() {
            self.begin_in(model);
        }
    }

    fn begin_in(&mut self, model: Session) {
        self.step_start = model;
        self.progress_mut().is_in_model_lab = true;
    }

    /// The model lab is frozen like a start, because its commands are not the learner's.
    fn model_lab(&self) -> Option<Session> {
        let mut tasks = self.earlier_tasks();
        Some(
            tasks
                .try_fold(self.step_start.at_origin(), |lab, step| {
                    self.solved(step, &lab, SimDuration::ZERO)
                })?
                .frozen(),
        )
    }

    /// The lab at the moment when the solution has passed this step, if it does from this start.
    fn solved(&self, step: &Step, start: &Session, pause: SimDuration) -> Option<Session> {
        let script = self.checker_from(start, start).fill(step.solving_script()?).ok()?;
        let script =
            if step.solution.is_some() { script } else { crate::judge::attempt::without_last_wait(script) };
        let mut lab = start.clone();
        lab.advance_by(pause);
        self.console.run("solution", &script, &mut lab).ok()?;
        let is_passed = CHECK_INTERVALS.into_iter().any(|seconds| {
            lab.advance_by(SimDuration::from_secs(seconds));
            let checker = self.checker_from(start, &lab);
            step.checks.iter().all(|check| checker.test(&check.test) == Ok(Ok(())))
        });
        // The lines of this trial must not be taken for those of another start.
        self.console.recorded.take();
        is_passed.then_some(lab)
    }

    fn checker_from<'a>(&'a self, start: &'a Session, lab: &'a Session) -> Checker<'a> {
        Checker::new(&self.console, self.edition, start, lab, "")
    }
}

#[cfg(test)]
mod tests;
