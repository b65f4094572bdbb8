//! What the pane says about points: what is at stake, what was earned, and with how much help.

use lab_lessons::{Attempt, Card, SolutionCost, StepResult};
use lab_text::counted;

/// The worth of the step's question, or what the first choice has earned. `None` if it has no points.
pub(super) fn of_question(attempt: &Attempt) -> Option<String> {
    let (worth, result) = (attempt.question_points(), attempt.results().pop()?);
    (worth > 0).then(|| match result.answer {
        None => first_choice_points_text(worth),
        Some(_) => format!("Your first choice earned {} out of {worth}.", points(result.question_points)),
    })
}

pub(super) fn first_choice_points_text(worth: u32) -> String {
    format!("A correct first choice earns {}.", points(worth))
}

/// Said while the learner works on the goals.
pub(super) fn of_task(attempt: &Attempt, card: &Card) -> Option<String> {
    if attempt.lesson.is_exam && card.goals.len() > 1 {
        return Some("The points count only when all goals are met.".to_owned());
    }
    if attempt.withholds_solution() {
        return Some("The solution costs points, so a preview or a review does not show it.".to_owned());
    }
    price_of_solution(attempt, card).or_else(|| of_goals(attempt, card))
}

/// Said while the solution is the next rung.
fn price_of_solution(attempt: &Attempt, card: &Card) -> Option<String> {
    let is_next = card.next_rung.is_some() && card.hints.len() == attempt.hints_of_step();
    is_next.then(|| match points_deducted(attempt.lesson.solution_cost, worth_of_goals(card)) {
        0 => "Seeing the solution costs no points.".to_owned(),
        lost => format!("Seeing the solution costs {}.", points(lost)),
    })
}

/// Said once the solution was shown, if that costs anything.
pub(super) fn of_goals(attempt: &Attempt, card: &Card) -> Option<String> {
    let worth = worth_of_goals(card);
    let left = attempt.lesson.solution_cost.leaves(worth);
    (left < worth && attempt.results().pop()?.is_solution_shown)
        .then(|| format!("With the solution, this task earns {} out of {worth}.", points(left)))
}

/// The first line of the summary.
pub(super) fn total(attempt: &Attempt, card: &Card) -> String {
    format!("Lesson done: {} out of {}.", points(card.points), attempt.lesson.points())
}

/// How the predictions and questions went, and which help was used.
pub(super) fn attempt_summary(attempt: &Attempt) -> String {
    let predictions = match attempt.predictions() {
        (_, 0) => String::new(),
        (0, 1) => "Your prediction was wrong. ".to_owned(),
        (_, 1) => "Your prediction was right. ".to_owned(),
        (right, made) => format!("You got {right} of {made} predictions right. "),
    };
    let questions = match attempt.missed_questions() {
        0 => String::new(),
        missed => format!("Your first answer to {} was wrong. ", counted(missed, "question")),
    };
    format!("{predictions}{questions}{}", help_used(&attempt.results(), attempt.lesson.solution_cost))
}

fn help_used(results: &[StepResult], cost: SolutionCost) -> String {
    let hints: usize = results.iter().map(|step| step.hints).sum();
    let solved = results.iter().filter(|step| step.is_solution_shown).count();
    let solutions = match lost_to_solutions(results, cost) {
        0 => counted(solved, "solution"),
        lost => format!("{}, which cost {}", counted(solved, "solution"), points(lost)),
    };
    match (hints, solved) {
        (0, 0) => "You used no hints and no solutions.".to_owned(),
        (_, 0) => format!("You used {} and no solutions.", counted(hints, "hint")),
        (0, _) => format!("You saw {solutions}."),
        _ => format!("You used {}. You also saw {solutions}.", counted(hints, "hint")),
    }
}

pub(super) fn lost_to_solutions(results: &[StepResult], cost: SolutionCost) -> u32 {
    results
        .iter()
        .filter(|step| step.is_solution_shown)
        .map(|step| points_deducted(cost, step.check_points))
        .sum()
}

fn worth_of_goals(card: &Card) -> u32 {
    card.goals.iter().map(|goal| goal.points).sum()
}

fn points_deducted(cost: SolutionCost, worth: u32) -> u32 {
    worth - cost.leaves(worth)
}

pub(super) fn points(count: u32) -> String {
    counted(count as usize, "point")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hints_and_solutions_are_counted_separately() {
        let step = |hints, is_solution_shown| StepResult {
            hints,
            is_solution_shown,
            check_points: 3,
            ..StepResult::default()
        };
        let told = [
            help_used(&[step(0, false)], SolutionCost::All),
            help_used(&[step(1, false)], SolutionCost::All),
            help_used(&[step(0, true)], SolutionCost::None),
            help_used(&[step(2, true), step(2, true), step(1, false)], SolutionCost::Half),
        ];
        let expected = [
            "You used no hints and no solutions.",
            "You used 1 hint and no solutions.",
            "You saw 1 solution.",
            "You used 5 hints. You also saw 2 solutions, which cost 4 points.",
        ];
        assert_eq!(told, expected);
    }
}
