//! Replays the hand-ins of a class, each on its own lesson.

use std::cell::RefCell;
use std::rc::Rc;

use lab_incident::Cause;
use lab_incident::readiness::Try;
use lab_lessons::incident::{Marks, Night};
use lab_lessons::{Carried, Lesson, Saved, StepResult};

use super::lessons::{Fit, Match};
use super::row::{HANDED_OUT, UNCERTAIN};
use super::{Column, Found, Lessons, Row, twins};

const UNKNOWN_LESSON: &str = "A lesson that is not known here gets no mark. Add your set or the lesson file, or use the learner's release of the lab.";

const NOT_CHOSEN: &str = "This lesson is not among those that you chose, so the total leaves it out.";
const OTHER_SET: &str = "This lesson is from a set that you have not added, where a solution may have a different cost. Add that set to get the points that the learner saw.";
const OTHER_COST: &str = "A solution was used, and your set changes its cost. A learner who opened the lesson from the course was shown the usual cost. The hand-in does not record how it was opened.";
const UNVERIFIED: &str = "This release does not generate the same text from that seed, so the attempt is marked against the text in the hand-in, which could not be verified.";
const UNFINISHED_EXAM: &str = "The exam was handed in unfinished.";

pub(super) const OTHER_RELEASE: &str =
    "This attempt is marked against the version of the lesson in the learner's release.";
const OTHER_TEXT: &str = "This attempt was made with a different version of the lesson.";

/// The marks of all attempts that a class has handed in.
pub struct Class {
    pub(super) lessons: Lessons,
    /// In the order of their arrival.
    pub(super) rows: Vec<Row>,
    replays: Replays,
}

/// The results of the runs that were played. Clones share them, so marking again plays only what is new.
#[derive(Clone, Default)]
pub struct Replays(Rc<RefCell<Vec<Replay>>>);

struct Replay {
    work: Saved,
    lesson: Rc<Lesson>,
    outcome: Result<Outcome, String>,
}

#[derive(Clone)]
struct Outcome {
    steps: Vec<StepResult>,
    hints: usize,
    /// The number of the step that is saved as passed, but does not pass.
    failed: Option<usize>,
    first_try: Option<Try>,
}

impl Class {
    pub fn new(lessons: Lessons, replays: Replays) -> Self {
        Self { lessons, rows: Vec::new(), replays }
    }

    /// Marks one attempt. One that was sent twice counts once.
    pub fn add(&mut self, found: &Found) {
        let unmarked = |why: &str| Row {
            learner: lab_lessons::printable(found.claimed_name()),
            notes: vec![why.into()],
            ..Row::default()
        };
        let mut row = match &found.saved {
            Ok(saved) if saved.is_fresh() => unmarked(HANDED_OUT),
            Ok(saved) => self.mark(saved, found),
            Err(why) => unmarked(why),
        };
        row.place.clone_from(&found.place);
        if row.learner.trim().is_empty() {
            row.learner = format!("No name ({})", found.place);
        }
        if let Some(first) = self.rows.iter_mut().find(|other| is_repeat(other, &row)) {
            row.notes.retain(|note| !first.notes.contains(note));
            first.notes.append(&mut row.notes);
        } else {
            twins::note(&mut row, &mut self.rows);
            self.rows.push(row);
        }
    }

    /// Whether a note asks the trainer to add a lesson or a set.
    pub fn lacks_a_file(&self) -> bool {
        self.rows.iter().flat_map(|row| &row.notes).any(|note| note == UNKNOWN_LESSON || note == OTHER_SET)
    }

    fn mark(&mut self, saved: &Saved, found: &Found) -> Row {
        let title = saved.title().or_else(|| found.claimed_title());
        let blank = |column, why: String| Row {
            learner: saved.learner.clone(),
            column: Some(column),
            notes: vec![why],
            ..Row::default()
        };
        let unknown = || blank(Column::unknown(saved.fingerprint, title.as_deref()), UNKNOWN_LESSON.into());
        let Some(known) = self.lessons.find(saved, title.as_deref()) else { return unknown() };
        let known = self.lessons.with_cost_of_its_set(known, found);
        let play = || self.replays.play(saved, &known.lesson);
        if known.fit == Fit::Guess && !play().is_ok_and(|it| it.confirms_its_lesson()) {
            return unknown();
        }
        let not_chosen = (!self.lessons.is_in_totals(&known.column)).then(|| NOT_CHOSEN.to_owned());
        let marked = if known.fit.is_other_text() {
            self.mark_on_other_text(saved, known.clone(), found)
        } else {
            play().map(|outcome| outcome.into_row(saved, known.clone(), found))
        };
        let mut row = marked.unwrap_or_else(|why| blank(known.column, why));
        let depends_on_cost = row.steps.iter().any(|step| step.is_solution_shown && step.check_points > 0);
        if depends_on_cost && found.names_other_set(self.lessons.set_titles()) {
            row.notes.push(OTHER_SET.into());
        }
        // A link does not say from where its lesson was opened.
        if depends_on_cost && row.tally(self.lessons.cost_in_course(&known.lesson)) != row.tally(None) {
            row.notes.push(OTHER_COST.into());
        }
        row.notes.extend(not_chosen);
        row
    }

    /// The error is the note that says why there is no mark.
    fn mark_on_other_text(&self, saved: &Saved, known: Match, found: &Found) -> Result<Row, String> {
        let refusal = |why: String| {
            format!(
                "The lesson has changed, so this attempt has no mark: {why}. Undo that change, or use only the file that you handed out."
            )
        };
        let Carried { saved, doubts, has_other_start } =
            self.lessons.with_original(saved).carried_to(&known.lesson).map_err(refusal)?;
        let outcome = self.replays.play(&saved, &known.lesson)?;
        if let Some(step) = outcome.failed {
            if has_other_start {
                return Err(refusal(format!("a start has changed, and step {step} no longer passes")));
            }
            if step < saved.standing(&known.lesson).step.0 {
                return Err(refusal(format!(
                    "step {step} no longer passes, so the learner's later steps cannot be replayed"
                )));
            }
        }
        let mut row = outcome.into_row(&saved, known, found);
        row.notes.extend(doubts.iter().map(|doubt| format!("{UNCERTAIN}{doubt}.")));
        Ok(row)
    }
}

fn is_repeat(first: &Row, second: &Row) -> bool {
    first.column == second.column
        && first.saved == second.saved
        && (first.saved.is_some()
            || (first.learner_key(), &first.notes) == (second.learner_key(), &second.notes))
}

impl Replays {
    fn play(&self, saved: &Saved, lesson: &Rc<Lesson>) -> Result<Outcome, String> {
        let work = saved.replay_inputs();
        if let Some(known) = self.0.borrow().iter().find(|it| it.work == work && it.lesson == *lesson) {
            return known.outcome.clone();
        }
        let play = if lesson.incident.is_some() { Outcome::of_incident } else { Outcome::of_lesson };
        let outcome = play(&work, lesson.clone());
        self.0.borrow_mut().push(Replay { work, lesson: lesson.clone(), outcome: outcome.clone() });
        outcome
    }
}

impl Outcome {
    fn of_lesson(work: &Saved, lesson: Rc<Lesson>) -> Result<Self, String> {
        let (mut attempt, session, failed) = work.play(lesson)?;
        attempt.look(&session, "").map_err(|error| error.to_string())?;
        Ok(Self { steps: attempt.results(), hints: attempt.hints_used(), failed, first_try: None })
    }

    /// Each of the four results is worth a point. An open ticket has none yet.
    fn of_incident(work: &Saved, lesson: Rc<Lesson>) -> Result<Self, String> {
        let (night, lab) = Night::resume(lesson, &Cause::choices(), work)?;
        let results =
            night.is_closed.then(|| night.results(&lab)).transpose().map_err(|error| error.to_string())?;
        let (marks, hints) = (results.map(|it| it.marks()), night.ticket.borrow().hints_shown);
        let check_points = marks.map_or(0, Marks::count);
        let step = StepResult { is_passed: night.is_closed, hints, check_points, ..StepResult::default() };
        let first_try = marks.filter(|_| !night.is_retry).map(|marks| Try::of(&night, marks));
        Ok(Self { steps: vec![step], hints, failed: None, first_try })
    }

    /// The run of one lesson does not solve another by chance.
    fn confirms_its_lesson(&self) -> bool {
        self.failed.is_none() && self.steps.iter().any(|step| step.check_points > 0)
    }

    fn into_row(self, saved: &Saved, Match { column, lesson, fit }: Match, found: &Found) -> Row {
        let is_unfinished_exam = lesson.is_exam && !saved.standing(&lesson).is_finished;
        let mut ours = saved.clone();
        (ours.source, ours.fingerprint) = (lesson.source.clone(), lesson.fingerprint());
        let mut row = Row {
            learner: saved.learner.clone(),
            saved: Some(ours),
            points: self.steps.iter().map(|step| step.points(lesson.solution_cost)).sum(),
            out_of: lesson.points(),
            hints: self.hints,
            column: Some(column),
            lesson: Some(lesson),
            is_unverified: fit == Fit::Unverified,
            steps: self.steps,
            first_try: self.first_try,
            ..Row::default()
        };
        let of_text = match fit {
            Fit::SameTitle | Fit::Guess => Some(OTHER_TEXT),
            Fit::Unverified => Some(UNVERIFIED),
            Fit::OtherRelease => Some(OTHER_RELEASE),
            Fit::Same => saved
                .has_eased_limits()
                .then_some("The hand-in claims to be from an earlier release, so time limits were relaxed."),
        };
        let doubt = if fit.is_other_text() {
            " If you have changed that step's check, test it: the mistake may be there."
        } else {
            ""
        };
        let of_run = self
            .failed
            .map(|step| format!("Step {step} is saved as passed, but its run does not pass.{doubt}"));
        let of_text = of_text.map(str::to_owned);
        // Another text explains the other notes, which alone would read as an accusation.
        let (first, later) = if fit.is_other_text() { (of_text, None) } else { (None, of_text) };
        row.notes = first.into_iter().chain(found.false_claims(&row)).chain(later).chain(of_run).collect();
        row.notes.extend(is_unfinished_exam.then(|| UNFINISHED_EXAM.into()));
        row
    }
}
