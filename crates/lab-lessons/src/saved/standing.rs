//! How far a saved attempt has come. Nothing is played again, so this is quick, and good enough for the learner's own
//! overview. Marks need [`Saved::play`].

use crate::incident::Marks;
use crate::saved::Extra;
use crate::{Lesson, Saved, StepResult};

/// The progress that a saved attempt claims, unverified.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Standing {
    pub is_finished: bool,
    /// The current step from 1, and the number of steps.
    pub step: (usize, usize),
    /// Points earned and points possible. Goals count once their step is passed.
    pub points: (u32, u32),
    pub has_used_solution: bool,
}

impl Saved {
    /// `lesson` is the text that was taken.
    pub fn standing(&self, lesson: &Lesson) -> Standing {
        let (mut earned, mut has_used_solution) = (self.claimed_marks().map_or(0, Marks::count), false);
        for (at, (step, saved)) in lesson.steps.iter().zip(&self.steps).enumerate() {
            let is_right = step.question.as_ref().is_some_and(|it| self.first_choice(at) == Some(it.right));
            let result = StepResult {
                is_solution_shown: usize::from(saved.rungs) > step.hints.len(),
                question_points: if is_right { step.question_points } else { 0 },
                check_points: if saved.passed.is_some() { step.check_points() } else { 0 },
                ..StepResult::default()
            };
            earned += result.points(lesson.solution_cost);
            has_used_solution |= result.is_solution_shown;
        }
        Standing {
            is_finished: self.is_over,
            step: (self.steps.len().clamp(1, lesson.steps.len()), lesson.steps.len()),
            points: (earned, lesson.points()),
            has_used_solution,
        }
    }

    /// The learner's first choice in the step with this index.
    pub(crate) fn first_choice(&self, index: usize) -> Option<usize> {
        let corrected = self.extras.iter().find_map(|extra| match *extra {
            Extra::FirstPick { step, choice } if usize::from(step) == index => Some(choice),
            _ => None,
        });
        corrected.or(self.steps.get(index)?.picked).map(usize::from)
    }
}
