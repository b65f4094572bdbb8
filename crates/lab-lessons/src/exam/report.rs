//! The result of an exam, skill by skill.

use std::cell::LazyCell;

use crate::format::lesson::Step;
use crate::judge::results::plain_words;
use crate::{Attempt, Question, StepResult};

/// What the steps on one skill have earned.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SkillResult {
    /// Empty for the steps that name none.
    pub skill: String,
    /// Points earned and points possible.
    pub points: (u32, u32),
    pub misses: Vec<Miss>,
}

/// A question that was answered wrongly, or a task that was skipped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Miss {
    /// The title of its step.
    pub title: String,
    /// The question and the learner's choice; `None` for a task.
    pub answer: Option<(Question, usize)>,
    /// The lesson of the course that teaches it, as `NAME` or `NAME/VARIANT`; may be empty.
    pub lesson: String,
}

impl Attempt {
    /// For a finished exam. The weakest skill comes first.
    pub fn results_by_skill(&self) -> Vec<SkillResult> {
        let mut skills: Vec<SkillResult> = Vec::new();
        for (step, result) in self.lesson.steps.iter().zip(self.results()) {
            let skill = self.lesson.skill_of(step);
            let at = skills.iter().position(|it| it.skill == skill).unwrap_or_else(|| {
                skills.push(SkillResult { skill: skill.to_owned(), ..SkillResult::default() });
                skills.len() - 1
            });
            let SkillResult { points: (earned, possible), misses, .. } = &mut skills[at];
            *earned += result.points(self.lesson.solution_cost);
            *possible += step.points();
            misses.extend(Miss::of(step, &result));
        }
        skills.sort_by_key(|it| (it.points.0 * 1_000).checked_div(it.points.1).unwrap_or(u32::MAX));
        skills
    }

    /// For a finished exam: the title of each skipped task, and the explanation that passing it would have shown.
    /// No solved lab exists, so only the variables of its start are filled in.
    pub fn skipped_tasks(&self) -> Vec<(String, String)> {
        let worded = LazyCell::new(|| self.lesson.worded_for(self.variant));
        let skipped = self.progress.iter().enumerate().filter(|(_, step)| step.passed.is_none());
        skipped.map(|(at, _)| (worded.step_title(at), plain_words(&worded.steps[at].answer.text))).collect()
    }

    /// For a finished exam: the title of each task that was solved.
    pub fn solved_tasks(&self) -> Vec<String> {
        let worded = LazyCell::new(|| self.lesson.worded_for(self.variant));
        let steps = self.lesson.steps.iter().zip(&self.progress).enumerate();
        let solved =
            steps.filter(|(_, (step, progress))| !step.checks.is_empty() && progress.passed.is_some());
        solved.map(|(at, _)| worded.step_title(at)).collect()
    }

    /// The questions that were answered rightly, in their order.
    pub fn rightly_answered(&self) -> Vec<&Question> {
        let steps = self.lesson.steps.iter().zip(self.results());
        let right = steps.filter(|(_, result)| matches!(result.answer, Some((_, true))));
        right.filter_map(|(step, _)| step.question.as_ref()).collect()
    }
}

impl Miss {
    fn of(step: &Step, result: &StepResult) -> Option<Self> {
        let is_missed = result.answer.map_or(!result.is_passed, |(_, is_right)| !is_right);
        is_missed.then(|| Self {
            title: step.title.text.clone(),
            answer: step.question.clone().zip(result.answer.map(|(choice, _)| choice)),
            lesson: step.topic.lesson.clone(),
        })
    }
}
