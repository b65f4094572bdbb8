//! Plays a lesson as learners would: doing nothing, by each wrong way, by each right way, and by its solution.

mod warnings;

use std::rc::Rc;

use lab_kernel::SimDuration;
use lab_session::Session;

use crate::format::clause::{self, Clause};
use crate::format::condition;
use crate::format::lesson::{Step, Text, View, WrongWay};
use crate::judge::allowance::Edition;
use crate::judge::check::Checker;
use crate::judge::console::{Console, first_error, require_clean};
use crate::{Attempt, Card, Lesson, LessonError, Phase, Question, Saved, course};

/// The seconds between checks of a running lab. They add up to half an hour.
pub const CHECK_INTERVALS: [u64; 10] = [0, 1, 4, 10, 15, 30, 60, 180, 300, 1_200];

/// The label of every field of the page's wizards, one a line. A test of the page keeps it complete.
pub const WIZARD_FIELDS: &str = include_str!("../wizard-fields.txt");

/// The message for a step whose start meets its checks.
pub const PASSED_UNSOLVED: &str = "The step is passed although nothing was done.";

/// The message for a step that the test has no way to pass.
pub const NO_SOLUTION: &str = "The solution is missing. Add a solution block, or a button that solves the step. \
                               Without one the lesson can be handed out, but not tested.";

/// The result of testing one variant.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// How many wrong ways got their reply.
    pub wrong_ways: usize,
    /// The explanation after each step, with its live values.
    pub answers: Vec<String>,
}

/// Tests one variant.
///
/// # Errors
/// The first point at which the lesson does not behave as it says.
pub fn test(lesson: &Rc<Lesson>, variant: u32) -> Result<Report, LessonError> {
    test_with_warnings(lesson, variant, &mut Vec::new())
}

/// Like [`test()`]. Adds each new warning about a check that may not mean what it says, such as one that meets a gap.
///
/// # Errors
/// As for [`test()`].
pub fn test_with_warnings(
    lesson: &Rc<Lesson>,
    variant: u32,
    warnings: &mut Vec<LessonError>,
) -> Result<Report, LessonError> {
    lesson.doubts.first().cloned().map_or(Ok(()), Err)?;
    lesson.next.iter().try_for_each(|next| require_in_course(lesson.next_line, "next", next))?;
    for step in &lesson.steps {
        require_known_fields(step)?;
        require_nothing_ignored(step)?;
        require_plain_bans(step)?;
        require_in_course(step.title.line, "topic", step.topic.lesson.split('/').next().unwrap_or_default())?;
    }
    let (mut attempt, mut session) = Attempt::begin(lesson.clone(), variant)?;
    let console = Rc::get_mut(&mut attempt.console).expect("the attempt has no copy");
    (console.is_strict, console.guard) = (true, condition::guarded);
    let mut report = Report::default();
    for step in &lesson.steps {
        attempt.look(&session, "")?;
        step.question.iter().for_each(|question| attempt.pick(question.right));
        if !step.checks.is_empty() {
            test_unsolved(&mut attempt, step)?;
            step.wrong_ways.iter().try_for_each(|wrong| test_wrong_way(&mut attempt, wrong))?;
            report.wrong_ways += step.wrong_ways.len();
            if lesson.view_of(step) != View::Full {
                test_blind(&mut attempt, step, &mut session)?;
            }
            for script in &step.right_ways {
                test_typed(&mut attempt, &Console::of_learner(), "right", script, &mut session)?;
                attempt.progress_mut().passed = None;
            }
            test_solution(&mut attempt, step, &mut session)?;
        }
        report.answers.push(attempt.look(&session, "")?.text);
        for warning in warnings::of_step(&attempt, &session) {
            if !warnings.contains(&warning) {
                warnings.push(warning);
            }
        }
        attempt.advance(&mut session)?;
    }
    let end = attempt.look(&session, "")?;
    let again = Saved::of(&attempt, &session).ok().and_then(|saved| saved.play(lesson.clone()).ok());
    if again.and_then(|(mut attempt, session, _)| attempt.look(&session, "").ok()) != Some(end) {
        let message = "The solved lesson gives a different result when its link is opened.";
        return Err(LessonError::new(1, "check", message));
    }
    Ok(report)
}

/// Whether a learner who only waits passes the first step of the first variant. False if the lesson does not start.
pub fn is_passed_by_waiting(lesson: Rc<Lesson>) -> bool {
    let waited = Attempt::begin(lesson, 1)
        .and_then(|(mut attempt, mut lab)| run_until_passed(&mut attempt, &mut lab, ""));
    waited.is_ok_and(|(card, _)| card.phase == Phase::Passed)
}

/// Whether a check is met in this lab, at once or after half an hour of waiting. A check with a mistake is not.
pub fn is_met_by_waiting(check: &str, lab: &Session) -> bool {
    let (console, check, start) = (Console::of_learner(), Text::at(1, check), lab.frozen());
    let is_met =
        |lab: &Session| Checker::new(&console, Edition::Current, &start, lab, "").test(&check) == Ok(Ok(()));
    is_met(&start) || {
        let mut waited = start.clone();
        waited.advance_by(SimDuration::from_secs(CHECK_INTERVALS.iter().sum()));
        is_met(&waited)
    }
}

/// Whether a learner who types this script in this lab gets an error.
pub fn fails_when_typed(script: &str, lab: &Session) -> bool {
    let outcome = Console::of_learner().run("solution", &Text::at(1, script), &mut lab.frozen());
    outcome.is_ok_and(|outcome| first_error(&outcome).is_some())
}

/// The clauses of a check before it is played. A line with a live value in it would read as console code.
fn clauses_of(test: &Text) -> Vec<(usize, Clause)> {
    clause::read(&test.filled(&mut |_| Ok("…".to_owned())).unwrap_or_else(|_| test.clone()))
}

fn require_known_fields(step: &Step) -> Result<(), LessonError> {
    let unknown = step.asked_fields.iter().find(|label| WIZARD_FIELDS.lines().all(|known| known != *label));
    unknown.map_or(Ok(()), |label| {
        let message =
            format!("No wizard has a field '{label}'. Write the whole label as the wizard shows it.");
        Err(LessonError::new(step.title.line, "ask", message))
    })
}

fn require_in_course(line: usize, field: &str, name: &str) -> Result<(), LessonError> {
    if name.is_empty() || course::FILES.iter().any(|(file, _)| course::name_of(file) == name) {
        return Ok(());
    }
    let message = format!("The course has no lesson '{name}'. Write a name such as 'moving-a-vm'.");
    Err(LessonError::new(line, field, message))
}

fn require_nothing_ignored(step: &Step) -> Result<(), LessonError> {
    let of_task = [
        ("hint", step.hints.first()),
        ("button", step.buttons.first().map(|(label, _)| label)),
        ("solution", step.solution.as_ref()),
        step.wrong_ways.first().map_or(("wrong", None), |wrong| (wrong.kind(), Some(&wrong.script))),
        ("right", step.right_ways.first()),
    ];
    if step.checks.is_empty()
        && let Some((field, line)) =
            of_task.iter().find_map(|(field, text)| Some((field, text.as_ref()?.line)))
    {
        let message =
            "This block would be ignored, because the step has no check. Add a check, or remove the block.";
        return Err(LessonError::new(line, field, message));
    }
    if step.again.iter().any(Question::has_live_value) {
        let message =
            "This question is asked without the lab, so it cannot have a live value. Write the value itself.";
        return Err(LessonError::new(step.title.line, "again", message));
    }
    Ok(())
}

/// Quotes, comments and variables are part of the text that is looked for. A ban with them would be met by nearly anything.
fn require_plain_bans(step: &Step) -> Result<(), LessonError> {
    let checks = step.checks.iter().map(|check| ("check", &check.test));
    for (field, test) in checks.chain(step.wrong_ways.iter().map(|wrong| (wrong.kind(), &wrong.when))) {
        for (line, clause) in clauses_of(test) {
            let Clause::Used(text, false) = clause else { continue };
            let is_variable = |word: &&str| {
                word.starts_with('$') && !["$true", "$false", "$null"].contains(&word.to_lowercase().as_str())
            };
            if let Some(name) = text.split(' ').find(is_variable) {
                let message = format!(
                    "No change contains {name}. For the value of a variable, write {{{{ {name} }}}}."
                );
                return Err(LessonError::new(line, field, message));
            }
            let plain = clause::unquoted(text.split(" # ").next().unwrap_or_default());
            if plain != text {
                let message =
                    format!("Quotes and comments count as part of the banned text. Write: not used {plain}");
                return Err(LessonError::new(line, field, message));
            }
        }
    }
    Ok(())
}

/// Runs time until the step is passed. Returns the last card and every reply that appeared.
pub(crate) fn run_until_passed(
    attempt: &mut Attempt,
    session: &mut Session,
    error: &str,
) -> Result<(Card, Vec<String>), LessonError> {
    let (mut card, mut replies) = (Card::default(), Vec::new());
    for seconds in CHECK_INTERVALS {
        session.advance_by(SimDuration::from_secs(seconds));
        card = attempt.look(session, error)?;
        replies.extend(card.reply.clone());
        if card.phase == Phase::Passed {
            break;
        }
    }
    Ok((card, replies))
}

fn test_unsolved(attempt: &mut Attempt, step: &Step) -> Result<(), LessonError> {
    (0..=step.hints.len()).for_each(|_| attempt.hint());
    for (button, (_, script)) in step.buttons.iter().enumerate() {
        let (_, outcome) = attempt.press(button, &mut attempt.step_start.clone())?;
        outcome.error.map_or(Ok(()), |mistake| {
            Err(crate::judge::console::error_at_line(script.line, "button", &mistake))
        })?;
    }
    match run_until_passed(attempt, &mut attempt.step_start.clone(), "")? {
        (Card { phase: Phase::Passed, .. }, _) => {
            Err(LessonError::new(step.checks[0].title.line, "check", PASSED_UNSOLVED))
        }
        (_, replies) => require_no_reply(step, &replies, "although nothing was done"),
    }
}

fn require_no_reply(step: &Step, replies: &[String], when: &str) -> Result<(), LessonError> {
    replies.first().map_or(Ok(()), |reply| {
        let message = format!("The reply '{reply}' is given {when}.");
        Err(LessonError::new(step.wrong_ways[0].when.line, step.wrong_ways[0].kind(), message))
    })
}

fn test_wrong_way(attempt: &mut Attempt, wrong: &WrongWay) -> Result<(), LessonError> {
    let mut session = attempt.step_start.clone();
    let script = attempt.checker(&session, "").fill(&wrong.script)?;
    let outcome = attempt.console.run(wrong.kind(), &script, &mut session)?;
    let error = first_error(&outcome).map(|error| error.message.clone()).unwrap_or_default();
    let (card, _) = run_until_passed(attempt, &mut session, &error)?;
    let message = match card.reply {
        _ if card.phase == Phase::Passed => "This wrong way passes the step.".to_owned(),
        Some(reply) if reply == attempt.checker(&session, "").fill(&wrong.reply)?.text => return Ok(()),
        Some(other) => format!("This wrong way gets the reply of another wrong way: '{other}'"),
        None => format!("'when:' does not recognise this wrong way. {error}"),
    };
    let tests = attempt.step().checks.iter().map(|check| &check.test).chain([&wrong.when]);
    Err(LessonError::new(script.line, wrong.kind(), with_record(&message, tests, attempt, &session)))
}

fn test_solution(attempt: &mut Attempt, step: &Step, session: &mut Session) -> Result<(), LessonError> {
    let Some(script) = step.solving_script() else {
        return Err(LessonError::new(step.checks[0].title.line, "solution", NO_SOLUTION));
    };
    if step.solution.is_some()
        && test_typed(attempt, &Console::of_learner(), "solution", script, session).is_ok()
    {
        return Ok(());
    }
    attempt.progress_mut().passed = None;
    require_clean("solution", script, &attempt.solve(session)?.1)?;
    require_passed(attempt, "solution", script, session)?;
    if step.solution.is_none() {
        return Ok(());
    }
    let message = "The script fails when the learner types it, because it needs a variable from the start. Write {{ $Name }} in \
                   place of $Name, so that the value is shown.";
    Err(LessonError::new(script.line, "solution", message))
}

/// One of the step's scripts has to work without the cmdlets that only the lab has.
fn test_blind(attempt: &mut Attempt, step: &Step, session: &mut Session) -> Result<(), LessonError> {
    let mut first_error = None;
    for script in step.right_ways.iter().chain(step.solving_script()) {
        let outcome = test_typed(attempt, &Console::blind(), "view", script, session);
        attempt.progress_mut().passed = None;
        match outcome {
            Ok(()) => return Ok(()),
            Err(error) => first_error.get_or_insert(error),
        };
    }
    first_error.map_or(Ok(()), |error| {
        let message = format!(
            "The step is blind, so its solution or a right block has to work blind. {}",
            error.message
        );
        Err(LessonError { message, ..error })
    })
}

/// Types a script as it is printed, at the start of the step.
fn test_typed(
    attempt: &mut Attempt,
    console: &Console,
    field: &str,
    script: &Text,
    session: &mut Session,
) -> Result<(), LessonError> {
    attempt.restart_step(session);
    let printed = attempt.checker(session, "").fill(script)?;
    require_clean(field, script, &console.run(field, &printed, session)?)?;
    require_passed(attempt, field, script, session)
}

fn require_passed(
    attempt: &mut Attempt,
    field: &str,
    script: &Text,
    session: &mut Session,
) -> Result<(), LessonError> {
    let (card, replies) = run_until_passed(attempt, session, "")?;
    match card.goals.iter().zip(&attempt.step().checks).find(|(goal, _)| !goal.is_met) {
        Some((goal, check)) => {
            let message = format!("The script does not meet the check '{}'. {}", goal.title, goal.why);
            Err(LessonError::new(script.line, field, with_record(&message, [&check.test], attempt, session)))
        }
        None => require_no_reply(
            attempt.step(),
            &replies,
            &format!("to the script in line {}, which passes", script.line),
        )
        .and_then(|()| require_working_bans(attempt, script, session)),
    }
}

/// If a script passes although it calls a banned cmdlet, the lab records that cmdlet under another name.
fn require_working_bans(attempt: &Attempt, script: &Text, session: &Session) -> Result<(), LessonError> {
    let calls = |cmdlet: &str| {
        let mut first_words =
            script.text.split(['\n', ';', '|']).filter_map(|it| it.split_whitespace().next());
        first_words.any(|word| word.eq_ignore_ascii_case(cmdlet))
    };
    for check in &attempt.step().checks {
        for (line, clause) in clauses_of(&check.test) {
            if let Clause::Used(cmdlet, false) = clause
                && calls(&cmdlet)
            {
                let message =
                    format!("'not used {cmdlet}' misses that command in the script in line {}.", script.line);
                return Err(LessonError::new(
                    line,
                    "check",
                    with_record(&message, [&check.test], attempt, session),
                ));
            }
        }
    }
    Ok(())
}

/// Adds the recorded lines to a message if one of the tests reads them, because they may differ from the typed ones.
fn with_record<'a>(
    message: &str,
    tests: impl IntoIterator<Item = &'a Text>,
    attempt: &Attempt,
    session: &Session,
) -> String {
    let (message, mut clauses) = (message.trim_end(), tests.into_iter().flat_map(clauses_of));
    if !clauses.any(|(_, it)| it.reads_commands()) {
        return message.to_owned();
    }
    let lines = attempt.checker(session, "").recorded_lines();
    let lines = lines.into_iter().map(|it| it.text).collect::<Vec<_>>().join("; ");
    let lines = if lines.is_empty() { "none" } else { &lines };
    format!("{message} A check reads the changes as the lab records them: {lines}.")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_field_that_no_wizard_has_is_refused() {
        let asking = |label: &str| {
            require_known_fields(&Step { asked_fields: vec![label.to_owned()], ..Step::default() })
        };
        assert_eq!(asking("Size"), Ok(()));
        assert!(asking("Siz").is_err_and(|error| error.message.starts_with("No wizard has a field 'Siz'.")));
    }
}
