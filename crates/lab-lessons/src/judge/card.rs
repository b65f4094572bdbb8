//! The learner's current view of a lesson, with all live values filled in.

use crate::Attempt;
use crate::format::clause;
use crate::format::lesson::Question;

/// The stage that a step has reached.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Phase {
    /// The prediction or question comes first.
    #[default]
    Asking,
    /// The learner works in the lab.
    Doing,
    /// The step is done, and explained.
    Passed,
    /// The lesson is done.
    Summary,
}

/// A check and its result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    /// The condition to meet.
    pub title: String,
    pub points: u32,
    pub is_met: bool,
    /// Why it is not met, or earns no points yet; may be empty.
    pub why: String,
}

/// How a step is done on a real cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AtWork {
    /// PowerShell, one command on each line; may be empty.
    pub commands: String,
    /// The tool and the way through its menus; may be empty.
    pub place: String,
}

/// One screen of a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Card {
    /// The step's index from 0, and the number of steps.
    pub step: (usize, usize),
    pub phase: Phase,
    /// The title of the step; may be empty.
    pub title: String,
    /// The text for this phase, in [`markup`](crate::format::markup).
    pub text: String,
    /// The text that led to the prediction, while the task stands in its place.
    pub situation: String,
    /// The prediction or question.
    pub question: Option<Question>,
    /// The learner's last choice.
    pub picked: Option<usize>,
    pub buttons: Vec<String>,
    pub goals: Vec<Goal>,
    /// The reply to the wrong way that the learner has taken, or a reminder.
    pub reply: Option<String>,
    /// Whether the reply is to a wrong way, which the marks record.
    pub is_mistake: bool,
    /// Whether the wrong way has changed the lab, so that there is something to take back.
    pub can_take_back: bool,
    /// Shown once the step is passed.
    pub at_work: Option<AtWork>,
    /// The hints that were asked for.
    pub hints: Vec<String>,
    /// The last rung of the hints, once it was asked for.
    pub solution: Option<String>,
    /// The label of the next rung, if there is one.
    pub next_rung: Option<&'static str>,
    /// The points so far.
    pub points: u32,
}

impl Attempt {
    /// What a right first choice earns in this step.
    pub fn question_points(&self) -> u32 {
        self.step().question_points
    }

    /// How many hints this step has before its solution.
    pub fn hints_of_step(&self) -> usize {
        self.step().hints.len()
    }

    /// Whether this step has replaced the lab that the learner had worked in.
    pub fn has_new_lab(&self) -> bool {
        self.progress.len() > 1 && self.step().start.is_some()
    }

    /// Whether a goal of this step is about what would happen, which the learner's own lab need not show.
    pub fn has_goal_on_copy(&self) -> bool {
        self.step().checks.iter().flat_map(|check| clause::read(&check.test)).any(|(_, it)| it.looks_ahead())
    }
}
