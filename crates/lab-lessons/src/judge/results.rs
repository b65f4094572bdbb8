//! What a learner has earned and got wrong, step by step.

use std::cell::LazyCell;

use crate::format::lesson::{SolutionCost, Step, Text};
use crate::format::markup;
use crate::judge::allowance::Edition;
use crate::judge::attempt::Progress;
use crate::judge::check::Checker;
use crate::judge::console::Console;
use crate::{Attempt, Lesson};

/// A learner's work in one step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StepResult {
    pub is_passed: bool,
    /// The first choice in its question, and whether it was right.
    pub answer: Option<(usize, bool)>,
    /// How many hints were asked for, without the solution.
    pub hints: usize,
    pub is_solution_shown: bool,
    /// The indices of the wrong ways that were taken, even if they were taken back.
    pub wrong_ways: Vec<usize>,
    /// What the answer has earned.
    pub question_points: u32,
    /// What the checks have earned, before the cost of the solution.
    pub check_points: u32,
    /// The titles of the goals that keep it from being passed.
    pub unmet_goals: Vec<String>,
}

impl StepResult {
    fn of(step: &Step, progress: &Progress) -> Self {
        let answer =
            progress.first_pick.zip(step.question.as_ref()).map(|(at, asked)| (at, at == asked.right));
        let is_passed = progress.passed.is_some();
        Self {
            is_passed,
            answer,
            hints: progress.rungs.min(step.hints.len()),
            is_solution_shown: progress.rungs > step.hints.len(),
            wrong_ways: progress.wrong_ways.clone(),
            question_points: if matches!(answer, Some((_, true))) { step.question_points } else { 0 },
            check_points: if is_passed { step.check_points() } else { progress.partial_points },
            unmet_goals: if is_passed { Vec::new() } else { progress.unmet_goals.clone() },
        }
    }

    pub fn points(&self, cost: SolutionCost) -> u32 {
        let cost = if self.is_solution_shown { cost } else { SolutionCost::None };
        self.question_points + cost.leaves(self.check_points)
    }
}

impl Attempt {
    /// One for each step that was begun, as of the last [`Self::look`].
    pub fn results(&self) -> Vec<StepResult> {
        self.lesson
            .steps
            .iter()
            .zip(&self.progress)
            .map(|(step, progress)| StepResult::of(step, progress))
            .collect()
    }

    pub(crate) fn points(&self) -> u32 {
        self.results().iter().map(|step| step.points(self.lesson.solution_cost)).sum()
    }
}

impl Lesson {
    /// A copy whose [titles](Self::step_title) and [wrong ideas](Self::wrong_ideas) have the values that the start gives
    /// its variables in this variant.
    #[must_use]
    pub fn worded_for(&self, variant: u32) -> Self {
        let mut worded = self.clone();
        for steps in worded.steps.chunk_by_mut(|_, next| next.start.is_none()) {
            let start = steps[0].start.clone().unwrap_or_default();
            let lab = LazyCell::new(|| Console::start(self, &start, variant, Edition::Current, None).ok());
            let mut value = |expression: Text| {
                let live = Text::at(0, &["{{", &expression.text, "}}"].concat());
                match variable_name(&expression).and_then(|_| lab.as_ref()) {
                    Some((console, session)) => {
                        Ok(Checker::new(console, Edition::Current, session, session, "").fill(&live)?.text)
                    }
                    None => Ok(live.text),
                }
            };
            for words in steps.iter_mut().flat_map(quoted_words) {
                if let Ok(filled) = Text::at(0, words).filled(&mut value) {
                    *words = filled.text;
                }
            }
        }
        worded
    }

    /// The title of the step with this index, as plain words; may be empty.
    pub fn step_title(&self, step: usize) -> String {
        self.steps.get(step).map(|step| plain_words(&step.title.text)).unwrap_or_default()
    }

    /// What each step is worth.
    pub fn step_points(&self) -> Vec<u32> {
        self.steps.iter().map(Step::points).collect()
    }

    /// A sentence for the wrong first choice and for each wrong way in the step with this index. It is the same in
    /// every variant, so that a class can be counted.
    pub fn wrong_ideas(&self, step: usize, result: &StepResult) -> Vec<String> {
        let Some(step) = self.steps.get(step) else { return Vec::new() };
        let wrong_choice = || {
            let ((at, _), question) =
                (result.answer.filter(|(_, is_right)| !is_right)?, step.question.as_ref()?);
            let (asks, choice) = (plain_words(&question.asks), plain_words(&question.choices.get(at)?.0));
            Some(format!("Answered “{choice}” to “{asks}”"))
        };
        let ways = result.wrong_ways.iter().filter_map(|at| step.wrong_ways.get(*at));
        let ways = ways.map(|way| format!("Made a mistake, and was told “{}”", plain_words(&way.reply.text)));
        wrong_choice().into_iter().chain(ways).collect()
    }
}

/// The texts of a step that a mark or the report of an exam quotes.
fn quoted_words(step: &mut Step) -> Vec<&mut String> {
    let mut all = vec![&mut step.title.text, &mut step.answer.text];
    all.extend(step.wrong_ways.iter_mut().map(|way| &mut way.reply.text));
    if let Some(question) = &mut step.question {
        all.push(&mut question.asks);
        all.extend(question.choices.iter_mut().map(|(choice, _)| choice));
    }
    all
}

fn variable_name(expression: &Text) -> Option<&str> {
    expression.text.strip_prefix('$').filter(|it| it.chars().all(char::is_alphanumeric))
}

/// One line without markup. A live value needs a lab, so `{{ $Place }}` becomes `[Place]`, and any other one `…`.
pub(crate) fn plain_words(text: &str) -> String {
    let mut stand_in = |expression: Text| {
        Ok(variable_name(&expression).map_or_else(|| "…".to_owned(), |name| format!("[{name}]")))
    };
    let text = Text::at(0, text).filled(&mut stand_in).map_or_else(|_| text.to_owned(), |it| it.text);
    let words: String = markup::spans(&text).into_iter().map(|(_, words)| words).collect();
    words.split_whitespace().collect::<Vec<_>>().join(" ")
}
