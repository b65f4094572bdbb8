//! The mark of one attempt.

use std::iter::Sum;
use std::rc::Rc;

use lab_lessons::{Lesson, Saved, SolutionCost, Standing, StepResult};
use unicode_normalization::UnicodeNormalization;

use super::Column;

/// Begins a note on something that may mean another thing in the text that marks it.
pub(super) const UNCERTAIN: &str = "Uncertain: ";

pub(super) const HANDED_OUT: &str = "This link only opens the lesson, and contains no work.";

/// The mark of one attempt at one lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Row {
    /// The name in the link; for a link that cannot be read, the name before the link, or its file and line.
    pub learner: String,
    /// The attempt with the trainer's lesson in it, if it could be played.
    pub saved: Option<Saved>,
    /// The points that the replay earns, with a solution at the cost that the lesson or its set gives.
    pub points: u32,
    /// The maximum, in the version of the lesson that was used to mark it.
    pub out_of: u32,
    /// How many hints the link says were used. A solution counts as the last hint of its step.
    pub hints: usize,
    pub notes: Vec<String>,
    /// `None` for a link that cannot be read, or that only hands a lesson out.
    pub column: Option<Column>,
    /// The text on which it was played.
    pub lesson: Option<Rc<Lesson>>,
    /// The lesson text came with the hand-in, and could not be compared with a trusted one.
    pub is_unverified: bool,
    /// One for each step that was begun.
    pub steps: Vec<StepResult>,
    /// For an incident whose ticket was closed, unless the learner had seen its post-mortem before.
    pub first_try: Option<lab_incident::readiness::Try>,
    /// The file and line of its link.
    pub place: String,
}

/// What a learner has earned and used, in one lesson or in all.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    pub points: u32,
    pub out_of: u32,
    /// The predictions and questions that were answered.
    pub answers: usize,
    /// Of those, the ones that were right at the first try.
    pub right_answers: usize,
    /// Without the solutions, as the learner's page counts them. [`Row::hints`] includes them.
    pub hints: usize,
    pub solutions: usize,
}

impl Row {
    /// `None` if it could not be played. Without a `cost`, a solution costs what the lesson or its set says.
    pub fn tally(&self, cost: Option<SolutionCost>) -> Option<Tally> {
        let lesson = self.lesson.as_ref()?;
        let cost = cost.unwrap_or(lesson.solution_cost);
        let answers = || self.steps.iter().filter_map(|step| step.answer);
        Some(Tally {
            points: self.steps.iter().map(|step| step.points(cost)).sum(),
            out_of: self.out_of,
            answers: answers().count(),
            right_answers: answers().filter(|(_, is_right)| *is_right).count(),
            hints: self.steps.iter().map(|step| step.hints).sum(),
            solutions: self.steps.iter().filter(|step| step.is_solution_shown).count(),
        })
    }

    /// Whether it was handed in with steps still to do. Pressing Finish is no step.
    pub(super) fn is_unfinished(&self) -> bool {
        let (Some(saved), Some(lesson)) = (&self.saved, &self.lesson) else { return false };
        let Standing { is_finished, step: (step, steps), .. } = saved.standing(lesson);
        !is_finished && (step < steps || self.steps.last().is_none_or(|it| !it.is_passed))
    }

    /// Whether it stands for the trainer's own link, which a chat or a reply often repeats.
    pub fn is_handed_out(&self) -> bool {
        self.notes == [HANDED_OUT]
    }

    /// Each wrong first choice and wrong way in words, with the index of its step.
    pub fn wrong_ideas(&self) -> Vec<(usize, String)> {
        let Some(lesson) = &self.lesson else { return Vec::new() };
        let of_step = |(at, step)| lesson.wrong_ideas(at, step).into_iter().map(move |words| (at, words));
        self.steps.iter().enumerate().flat_map(of_step).collect()
    }

    /// When it was handed in, as `2026-12-26 14:05` in UTC.
    pub fn time(&self) -> Option<String> {
        let minutes = self.handed_in_at()? / 60;
        let (year, month, day) = lab_text::calendar::date_from_days((minutes / 1_440).into());
        Some(format!("{year}-{month:02}-{day:02} {:02}:{:02}", minutes / 60 % 24, minutes % 60))
    }

    /// The notes that say why it has no mark, or what is uncertain about its mark.
    pub(super) fn warnings(&self) -> impl Iterator<Item = &String> {
        self.notes.iter().filter(|note| self.lesson.is_none() || note.starts_with(UNCERTAIN))
    }

    /// Whether both could be one attempt that was handed in twice.
    pub(super) fn may_continue(&self, earlier: &Self) -> bool {
        let both = self.saved.as_ref().zip(earlier.saved.as_ref());
        self.place != earlier.place && both.is_some_and(|(now, then)| now.may_continue(then))
    }

    pub(super) fn handed_in_at(&self) -> Option<u32> {
        self.saved.as_ref()?.handed_in_at()
    }

    /// Equal for names that differ only in case, spacing and the encoding of accents, as when they are typed again.
    pub(super) fn learner_key(&self) -> String {
        crate::one_line(&self.learner).to_lowercase().nfd().collect()
    }
}

impl Sum for Tally {
    fn sum<I: Iterator<Item = Self>>(all: I) -> Self {
        all.fold(Self::default(), |sum, one| Self {
            points: sum.points.saturating_add(one.points),
            out_of: sum.out_of.saturating_add(one.out_of),
            answers: sum.answers + one.answers,
            right_answers: sum.right_answers + one.right_answers,
            hints: sum.hints + one.hints,
            solutions: sum.solutions + one.solutions,
        })
    }
}
