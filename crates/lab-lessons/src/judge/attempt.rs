//! One learner's attempt at a lesson. The caller holds the lab and advances its time.

use std::rc::Rc;

use lab_kernel::SimDuration;
use lab_session::Session;
use lab_shell::Outcome;

use crate::format::lesson::{Hints, Lesson, LessonError, Question, Step, Text, View};
use crate::judge::allowance::Edition;
use crate::judge::card::{AtWork, Card, Goal, Phase};
use crate::judge::check::Checker;
use crate::judge::console::{Console, first_error};
use crate::judge::journal::begins_restart;
use crate::selftest::CHECK_INTERVALS;

/// The label of the first hint.
pub(crate) const FIRST_RUNG: &str = "Hint";

#[derive(Clone)]
pub struct Attempt {
    pub lesson: Rc<Lesson>,
    /// Counted from 1.
    pub variant: u32,
    /// One for each step that was begun.
    pub(crate) progress: Vec<Progress>,
    pub(crate) is_over: bool,
    /// The edition of the rules under which the lesson was handed out.
    pub(crate) edition: Edition,
    pub(crate) console: Rc<Console>,
    /// The lab at the start of this step.
    pub(crate) step_start: Session,
}

/// The learner's work in one step.
#[derive(Clone, Default)]
pub(crate) struct Progress {
    pub(crate) picked: Option<usize>,
    /// A question is asked until it is answered rightly, but only this choice counts.
    pub(crate) first_pick: Option<usize>,
    /// The wrong ways that got their reply, by index.
    pub(crate) wrong_ways: Vec<usize>,
    /// What the goals earn while the step is not passed.
    pub(crate) partial_points: u32,
    pub(crate) unmet_goals: Vec<String>,
    /// For each check, whether it is met without any work. Found when first needed.
    guards: Option<Vec<bool>>,
    /// The number of hint rungs that the learner asked for.
    pub(crate) rungs: usize,
    /// See [`crate::judge::carry`].
    pub(crate) is_in_model_lab: bool,
    /// The lab at the moment when all checks were met.
    pub(crate) passed: Option<Session>,
}

impl Attempt {
    /// Begins a lesson; the lab is its frozen start.
    ///
    /// # Errors
    /// When the start fails, or there is no such variant.
    pub fn begin(lesson: Rc<Lesson>, variant: u32) -> Result<(Self, Session), LessonError> {
        Self::begin_under(lesson, variant, Edition::Current)
    }

    /// Like [`Self::begin`], under this edition of the rules.
    pub(crate) fn begin_under(
        lesson: Rc<Lesson>,
        variant: u32,
        edition: Edition,
    ) -> Result<(Self, Session), LessonError> {
        let (attempt, _) = Self::build(lesson, variant, edition)?;
        let session = attempt.step_start.clone();
        Ok((attempt, session))
    }

    /// Like [`Self::begin`], but the lab still has the commands of the start in its journal.
    pub(crate) fn build(
        lesson: Rc<Lesson>,
        variant: u32,
        edition: Edition,
    ) -> Result<(Self, Session), LessonError> {
        if !(1..=lesson.variants).contains(&variant) {
            let message = format!("There is no variant {variant}. The last is {}.", lesson.variants);
            return Err(LessonError::new(1, "variants", message));
        }
        let start = lesson.steps[0].start.as_ref().expect("a lesson without a start is not read");
        let (console, built) = Console::start(&lesson, start, variant, edition, None)?;
        Ok((
            Self {
                lesson,
                variant,
                progress: vec![Progress::default()],
                is_over: false,
                edition,
                console: Rc::new(console),
                step_start: built.frozen(),
            },
            built,
        ))
    }

    pub(crate) fn step(&self) -> &Step {
        &self.lesson.steps[self.progress.len() - 1]
    }

    pub(crate) fn progress(&self) -> &Progress {
        &self.progress[self.progress.len() - 1]
    }

    pub(crate) fn progress_mut(&mut self) -> &mut Progress {
        self.progress.last_mut().expect("a step was begun")
    }

    pub(crate) fn checker<'a>(&'a self, session: &'a Session, last_error: &'a str) -> Checker<'a> {
        Checker::new(&self.console, self.edition, &self.step_start, session, last_error)
    }

    /// Whether the lab has been changed in the current step.
    pub fn has_commands(&self, session: &Session) -> bool {
        session.played() > self.step_start.played()
    }

    /// The phase of the current step. A prediction may be wrong, but a question stays until it is answered correctly.
    pub fn phase(&self) -> Phase {
        let (step, Progress { picked, passed, .. }) = (self.step(), self.progress());
        let is_open = |question: &Question| {
            picked.is_none_or(|picked| step.checks.is_empty() && picked != question.right)
        };
        match passed {
            _ if self.is_over => Phase::Summary,
            Some(_) => Phase::Passed,
            None if step.question.as_ref().is_some_and(is_open) => Phase::Asking,
            None => Phase::Doing,
        }
    }

    /// Whether the learner now sees only what Windows shows.
    pub fn is_blind(&self) -> bool {
        match self.lesson.view_of(self.step()) {
            View::Full => false,
            View::Blind => true,
            View::BlindFirst => {
                matches!(self.phase(), Phase::Asking | Phase::Doing)
                    && self.progress().rungs < self.step().hints.len().max(1)
            }
        }
    }

    /// The panels that the lesson has opened so far, with those of this step first.
    pub fn panels(&self) -> Vec<&'static str> {
        if self.is_blind() {
            return vec!["lists", "console"];
        }
        let own = self
            .step()
            .panels
            .iter()
            .filter(|_| self.phase() != Phase::Asking || self.step().checks.is_empty());
        let earlier = self.lesson.steps[..self.progress.len() - 1].iter().flat_map(|step| &step.panels);
        own.chain(&self.lesson.panels).chain(earlier).copied().collect()
    }

    /// How many predictions were right, and how many were made.
    pub fn predictions(&self) -> (usize, usize) {
        let is_right = |(step, progress): (&Step, &Progress)| {
            Some(step.question.as_ref().filter(|_| !step.checks.is_empty())?.right == progress.picked?)
        };
        let made: Vec<bool> = self.lesson.steps.iter().zip(&self.progress).filter_map(is_right).collect();
        (made.iter().filter(|is_right| **is_right).count(), made.len())
    }

    /// How many questions were answered wrongly at first, which loses their points.
    pub fn missed_questions(&self) -> usize {
        let questions =
            self.lesson.steps.iter().zip(self.results()).filter(|(step, _)| step.checks.is_empty());
        questions.filter(|(_, result)| matches!(result.answer, Some((_, false)))).count()
    }

    /// How many times faster than real time this step runs.
    pub fn speed(&self) -> u32 {
        self.step().speed.unwrap_or(10)
    }

    /// The labels of the wizards' fields that this step teaches. A wizard leaves them empty.
    pub fn asked_fields(&self) -> &[String] {
        &self.step().asked_fields
    }

    /// How many hints and solutions were asked for in all steps.
    pub fn hints_used(&self) -> usize {
        self.progress.iter().map(|progress| progress.rungs).sum()
    }

    pub fn pick(&mut self, choice: usize) {
        if self.phase() == Phase::Asking
            && self.step().question.as_ref().is_some_and(|it| choice < it.choices.len())
        {
            self.progress_mut().picked = Some(choice);
            self.progress_mut().first_pick.get_or_insert(choice);
            if self.lesson.is_exam {
                self.progress_mut().passed = Some(self.step_start.clone());
            }
        }
    }

    /// Shows the next rung: the hints one by one, then the solution.
    pub fn hint(&mut self) {
        if self.next_rung().is_some() {
            self.progress_mut().rungs += 1;
        }
    }

    fn next_rung(&self) -> Option<&'static str> {
        match (self.progress().rungs, self.step().hints.len()) {
            _ if self.lesson.hints == Hints::Never => None,
            (shown, all) if shown + 1 == all && self.lesson.view_of(self.step()) == View::BlindFirst => {
                Some("Last hint, with the picture")
            }
            (0, 1..) => Some(FIRST_RUNG),
            (shown, all) if shown < all => Some("Another hint"),
            _ if self.withholds_solution() => None,
            (shown, all) => (shown == all && self.step().solution.is_some()).then_some("Show the solution"),
        }
    }

    /// Whether the solution of this step would be the next rung, but [costs points](Lesson::offers_only_free_help).
    pub fn withholds_solution(&self) -> bool {
        let (lesson, step) = (&self.lesson, self.step());
        lesson.offers_only_free_help
            && lesson.hints != Hints::Never
            && step.solution.is_some()
            && self.progress().rungs == step.hints.len()
            && lesson.solution_cost.leaves(step.check_points()) < step.check_points()
    }

    /// Runs a button, and returns its script and the output. The last line does not wait, so the learner can watch it.
    ///
    /// # Errors
    /// When the script cannot be read.
    pub fn press(&self, button: usize, session: &mut Session) -> Result<(String, Outcome), LessonError> {
        let written = self.step().buttons.get(button).map(|(_, script)| script.clone()).unwrap_or_default();
        let script = self.checker(session, "").fill(&written)?;
        let outcome = self.console.run("button", &without_last_wait(script.clone()), session)?;
        Ok((script.text, outcome))
    }

    /// Restarts the step and runs its solution. Returns the script and the output.
    ///
    /// # Errors
    /// When the script cannot be read.
    pub fn solve(&self, session: &mut Session) -> Result<(String, Outcome), LessonError> {
        self.restart_step(session);
        let Some(solution) = &self.step().solution else { return self.press(0, session) };
        let script = self.checker(session, "").fill(solution)?;
        Ok((script.text.clone(), self.console.run("solution", &script, session)?))
    }

    /// Resets the lab to the start of this step.
    pub fn restart_step(&self, session: &mut Session) {
        session.replace_with(self.step_start.clone());
    }

    /// Undoes the step's commands, the last first, until the lab has left the wrong way whose reply is shown. What
    /// remains may be half of the right work, with a reply of its own. If it is in the way of the solution, it goes too.
    ///
    /// # Errors
    /// When the test of a wrong way has a mistake.
    pub fn take_back(&self, session: &mut Session) -> Result<(), LessonError> {
        self.console.reset_budget();
        let Some(shown) = self.wrong_way(&self.checker(session, ""))? else { return Ok(()) };
        let now = session.now();
        while session.played() > self.step_start.played() + 1 {
            let leaves_half = begins_restart(session, session.played() - 2);
            session.undo();
            if leaves_half {
                continue;
            }
            // An earlier command may show its harm only later.
            let mut later = session.clone();
            later.advance_by(now.since(session.now()));
            if !self.checker(&later, "").recognises(&self.step().wrong_ways[shown].when)? {
                if self.can_be_solved_from(session).unwrap_or(false) {
                    return Ok(());
                }
                break;
            }
        }
        self.restart_step(session);
        Ok(())
    }

    /// Whether the solution, and so the hints, still work. It may trip over its own commands, or over work that won a goal.
    fn can_be_solved_from(&self, session: &Session) -> Result<bool, LessonError> {
        let Some(solution) = &self.step().solution else { return Ok(true) };
        let solve = |lab: &Session| {
            let (script, mut copy) = (self.checker(lab, "").fill(solution)?, lab.clone());
            Console::of_learner()
                .run("solution", &script, &mut copy)
                .map(|it| (first_error(&it).is_some(), copy))
        };
        let met = |lab: &Session| self.goals(lab).map(|goals| goals.iter().filter(|it| it.is_met).count());
        let ((_, model), (trips, mut copy)) = (solve(&self.step_start)?, solve(session)?);
        let mut kept = session.journal()[self.step_start.played()..session.played()].iter();
        let is_part = kept.all(|own| model.journal().iter().any(|it| it.command == own.command));
        if trips && !is_part && met(session)? <= met(&self.step_start)? {
            return Ok(false);
        }
        for seconds in CHECK_INTERVALS {
            self.console.reset_budget();
            copy.advance_by(SimDuration::from_secs(seconds));
            if met(&copy)? == self.step().checks.len() {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Moves on from a passed step. The next step begins at the moment of passing, whatever the learner tried since.
    ///
    /// # Errors
    /// When the start of the next step fails.
    pub fn advance(&mut self, session: &mut Session) -> Result<(), LessonError> {
        self.advance_with(session, Self::ensure_solvable)
    }

    /// `choose_lab` may give the next step another lab than the one in which this step was passed.
    pub(crate) fn advance_with(
        &mut self,
        session: &mut Session,
        choose_lab: fn(&mut Self),
    ) -> Result<(), LessonError> {
        let Some(passed) = self.progress().passed.clone() else { return Ok(()) };
        self.begin_next_step(passed)?;
        if !self.is_over {
            choose_lab(self);
            self.restart_step(session);
        }
        Ok(())
    }

    /// Gives up a task of an exam, for good.
    ///
    /// # Errors
    /// When the start of the next step fails.
    pub fn skip(&mut self, session: &mut Session) -> Result<(), LessonError> {
        if !self.lesson.is_exam || self.phase() != Phase::Doing {
            return Ok(());
        }
        self.progress_mut().unmet_goals.clear();
        self.begin_next_step(self.step_start.clone())?;
        self.restart_step(session);
        Ok(())
    }

    /// A step without a start goes on in the lab `passed`.
    fn begin_next_step(&mut self, passed: Session) -> Result<(), LessonError> {
        match self.lesson.steps.get(self.progress.len()).map(|next| &next.start) {
            None => {
                self.is_over = true;
                return Ok(());
            }
            Some(Some(start)) => {
                let (console, built) =
                    Console::start(&self.lesson, start, self.variant, self.edition, Some(&self.console))?;
                (self.console, self.step_start) = (Rc::new(console), built.frozen());
            }
            Some(None) => self.step_start = passed,
        }
        self.progress.push(Progress::default());
        Ok(())
    }

    /// Checks the lab, passes the step if all goals are met, and says what to show.
    ///
    /// # Errors
    /// When a check or a live value has a mistake.
    pub fn look(&mut self, session: &Session, last_error: &str) -> Result<Card, LessonError> {
        self.console.reset_budget();
        self.evaluate(session, last_error)
    }

    /// Like `look`, but without a fresh budget for the scripts, so that a whole replay shares one.
    pub(crate) fn evaluate(&mut self, session: &Session, last_error: &str) -> Result<Card, LessonError> {
        let mut goals = self.goals(session)?;
        if self.phase() == Phase::Doing && goals.iter().all(|goal| goal.is_met) {
            self.progress_mut().passed =
                Some(if goals.is_empty() { self.step_start.clone() } else { session.clone() });
        }
        self.progress_mut().partial_points = self.partial_points(&goals)?;
        if self.is_blind() {
            // The reason for an open goal comes from the truth.
            goals.iter_mut().for_each(|goal| goal.why.clear());
        }
        self.mark_guards(&mut goals);
        self.progress_mut().unmet_goals =
            goals.iter().filter(|it| !it.is_met).map(|it| it.title.clone()).collect();
        let checker = self.checker(self.progress().passed.as_ref().unwrap_or(session), last_error);
        let card = Card { goals, points: self.points(), ..self.card_with_texts(&checker)? };
        if card.phase != Phase::Doing {
            return Ok(card);
        }
        let wrong_way = if self.is_judged(session) { self.wrong_way(&checker)? } else { None };
        let is_mistake = wrong_way.is_some_and(|at| !self.step().wrong_ways[at].is_reminder);
        let can_take_back =
            is_mistake && (last_error.is_empty() || self.wrong_way(&self.checker(session, ""))?.is_some());
        let reply = wrong_way.map(|at| checker.fill(&self.step().wrong_ways[at].reply)).transpose()?;
        let reply = reply.map(|it| it.text).or_else(|| self.note_on_going_back(session).map(str::to_owned));
        let card = self.with_help(Card { reply, is_mistake, can_take_back, ..card }, &checker)?;
        wrong_way.filter(|_| is_mistake).into_iter().for_each(|at| self.note_wrong_way(at));
        Ok(card)
    }

    pub(crate) fn note_wrong_way(&mut self, at: usize) {
        if at < self.step().wrong_ways.len() && !self.progress().wrong_ways.contains(&at) {
            self.progress_mut().wrong_ways.push(at);
        }
    }

    /// A goal that is met without any work only guards the others, so it pays when the step is passed. In an
    /// exam all goals do, because a link keeps no run of a skipped task.
    fn partial_points(&mut self, goals: &[Goal]) -> Result<u32, LessonError> {
        if self.lesson.is_exam || self.phase() != Phase::Doing || !goals.iter().any(|goal| goal.is_met) {
            return Ok(0);
        }
        if self.progress().guards.is_none() {
            self.progress_mut().guards = Some(self.met_without_work()?);
        }
        let both = goals.iter().zip(self.progress().guards.iter().flatten());
        Ok(both.filter(|(goal, is_guard)| goal.is_met && !**is_guard).map(|(goal, _)| goal.points).sum())
    }

    /// For each check, whether the start of the step meets it, at once or after a wait.
    fn met_without_work(&self) -> Result<Vec<bool>, LessonError> {
        let mut is_met: Vec<bool> = self.goals(&self.step_start)?.iter().map(|goal| goal.is_met).collect();
        if self.edition.looks_ahead() {
            let mut waited = self.step_start.clone();
            waited.advance_by(SimDuration::from_secs(CHECK_INTERVALS.iter().sum()));
            is_met.iter_mut().zip(self.goals(&waited)?).for_each(|(is_met, goal)| *is_met |= goal.is_met);
        }
        Ok(is_met)
    }

    /// A guard looks done, so the learner would count on its points.
    fn mark_guards(&self, goals: &mut [Goal]) {
        let both = goals.iter_mut().zip(self.progress().guards.iter().flatten());
        for (goal, is_guard) in both.filter(|_| self.phase() == Phase::Doing) {
            if *is_guard && goal.is_met && goal.points > 0 {
                goal.why = "Keep it that way. It counts once all goals are met.".into();
            }
        }
    }

    /// The first of the step's wrong ways that the learner is on.
    fn wrong_way(&self, checker: &Checker<'_>) -> Result<Option<usize>, LessonError> {
        for (at, wrong) in self.step().wrong_ways.iter().enumerate() {
            if checker.recognises(&wrong.when)? {
                return Ok(Some(at));
            }
        }
        Ok(None)
    }

    fn goals(&self, session: &Session) -> Result<Vec<Goal>, LessonError> {
        let checker = self.checker(self.progress().passed.as_ref().unwrap_or(session), "");
        let mut goals = Vec::new();
        for check in self.step().checks.iter().filter(|_| self.phase() != Phase::Asking) {
            let mut verdict = match self.phase() {
                Phase::Doing if self.is_judged(session) => checker.test(&check.test)?,
                Phase::Doing => Err(String::new()),
                _ => Ok(()),
            };
            if verdict.is_err() && checker.passes_with_allowance(&check.test)? {
                verdict = Ok(());
            }
            goals.push(Goal {
                title: checker.fill(&check.title)?.text,
                points: check.points,
                is_met: verdict.is_ok(),
                why: verdict.err().unwrap_or_default(),
            });
        }
        Ok(goals)
    }

    fn card_with_texts(&self, checker: &Checker<'_>) -> Result<Card, LessonError> {
        let (step, phase) = (self.step(), self.phase());
        let text = match phase {
            Phase::Doing if !step.texts[1].text.is_empty() => &step.texts[1],
            Phase::Asking | Phase::Doing => &step.texts[0],
            Phase::Passed => &step.answer,
            Phase::Summary => &self.lesson.summary,
        };
        let mut text = checker.fill(text)?.text;
        // A step that is only a question has no task, which would show the text below it.
        if phase == Phase::Passed && step.checks.is_empty() && !step.texts[1].text.is_empty() {
            text = format!("{}\n\n{text}", checker.fill(&step.texts[1])?.text);
        }
        let mut question = step.question.clone();
        if let Some(Question { asks, choices, .. }) = &mut question {
            for words in choices.iter_mut().flat_map(|(choice, reply)| [choice, reply]).chain([asks]) {
                *words = checker.fill(&Text::at(step.title.line, words))?.text;
            }
        }
        let at_work = match step.at_work.as_ref().filter(|_| phase == Phase::Passed) {
            Some((commands, place)) => {
                Some(AtWork { commands: checker.fill(commands)?.text, place: checker.fill(place)?.text })
            }
            None => None,
        };
        let situation = if phase == Phase::Doing && !step.texts[1].text.is_empty() {
            self.checker(&self.step_start, "").fill(&step.texts[0])?.text
        } else {
            String::new()
        };
        Ok(Card {
            at_work,
            situation,
            step: (self.progress.len() - 1, self.lesson.steps.len()),
            phase,
            title: checker.fill(&step.title)?.text,
            text,
            question,
            picked: self.progress().picked,
            ..Card::default()
        })
    }

    fn with_help(&self, mut card: Card, checker: &Checker<'_>) -> Result<Card, LessonError> {
        let (step, rungs) = (self.step(), self.progress().rungs);
        let fill = |text: &Text| Ok(checker.fill(text)?.text);
        card.buttons =
            step.buttons.iter().map(|(label, _)| fill(label)).collect::<Result<_, LessonError>>()?;
        card.hints = step.hints.iter().take(rungs).map(fill).collect::<Result<_, _>>()?;
        card.solution = step.solution.as_ref().filter(|_| rungs > step.hints.len()).map(fill).transpose()?;
        card.next_rung = self.next_rung();
        Ok(card)
    }
}

/// The last statement returns at once, so that the learner can watch its effect.
pub(crate) fn without_last_wait(mut script: Text) -> Text {
    let outline = crate::format::condition::outline(&script.text);
    let goes_on = |at: &usize| {
        let rest = outline[*at..].trim_start();
        let word = rest.split(|letter: char| !letter.is_ascii_alphabetic()).next().unwrap_or_default();
        ["else", "elseif", "catch", "finally"].contains(&word)
            || script.text[*at..].trim_start().starts_with('{')
    };
    let last =
        outline.trim_end().rmatch_indices('\n').map(|(end, _)| end + 1).find(|at| !goes_on(at)).unwrap_or(0);
    // A block of several lines may hold several actions, each of which needs the one before.
    if !script.text[last..].lines().any(|line| line.trim_start().starts_with('}')) {
        script.text.insert_str(last, "$LabWaitPreference = 'None'; ");
    }
    script
}
