//! The answers that are reported to a learning platform.

use crate::Attempt;

/// A learner's first choice in a prediction or question. All three are indices from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FirstAnswer {
    pub step: usize,
    pub choice: usize,
    pub right: usize,
}

impl Attempt {
    /// One for each question that was answered, in the order of the steps.
    pub fn first_answers(&self) -> Vec<FirstAnswer> {
        let steps = self.lesson.steps.iter().zip(&self.progress).enumerate();
        let answers = steps.filter_map(|(at, (step, progress))| {
            Some(FirstAnswer { step: at, choice: progress.first_pick?, right: step.question.as_ref()?.right })
        });
        answers.collect()
    }
}
