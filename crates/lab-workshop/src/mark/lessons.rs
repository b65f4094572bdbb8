//! Decides on which text a hand-in is marked. The learner could have edited the text in the hand-in, so that one
//! serves only for an exam or an incident that this release cannot draw again.

use std::cmp::Reverse;
use std::rc::Rc;

use lab_incident::Draw;
use lab_lessons::exam::Exam;
use lab_lessons::{Lesson, LessonSet, Member, Saved, SolutionCost, course};

use super::Found;

/// The lessons that the trainer trusts: her own, the course in each of its releases, and its exams.
pub struct Lessons {
    /// Each has a column even if nobody has handed it in.
    chosen: Vec<Chosen>,
    sets: Vec<ChosenSet>,
    /// Whether the totals leave out all other lessons.
    is_limited: bool,
    /// Each has a column only if somebody has.
    spare: Vec<Rc<Lesson>>,
    /// The texts of sets, even where a corrected file has taken their place.
    handed_out: Vec<Rc<Lesson>>,
    /// See [`course::names_by_fingerprint`].
    names: Vec<(u32, &'static str)>,
    /// A search reads the whole course, and a class asks for the same few lessons.
    searched: Vec<(Sought, Option<Match>)>,
}

/// The fingerprint and the title that a hand-in names.
type Sought = (u32, Option<String>);

struct Chosen {
    lesson: Rc<Lesson>,
    /// The set's override of the lesson's own value.
    solution_cost: Option<SolutionCost>,
    is_text_of_set: bool,
}

struct ChosenSet {
    title: String,
    solution_cost: Option<SolutionCost>,
    columns: Vec<Kind>,
}

/// A lesson in the class table. Columns sort as the table shows them.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Column {
    pub(super) kind: Kind,
    pub title: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    /// By its position in the trainer's choice.
    Chosen(usize),
    /// By its position in the course.
    Course(usize),
    Spare(usize),
    Exam,
    /// Learners get different incidents, so the column is that of a symptom.
    Symptom,
    Unknown,
}

#[derive(Clone)]
pub(super) struct Match {
    pub(super) column: Column,
    pub(super) lesson: Rc<Lesson>,
    pub(super) fit: Fit,
}

/// How the text that marks a hand-in relates to the one that the learner saw.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fit {
    Same,
    /// The same, but the column is that of another release.
    OtherRelease,
    /// Only the title is the same, as after the trainer has corrected her file.
    SameTitle,
    /// The hand-in names no title, and the trainer has only one lesson.
    Guess,
    /// An exam by the text in its hand-in.
    Unverified,
}

impl Fit {
    pub(super) fn is_other_text(self) -> bool {
        matches!(self, Self::SameTitle | Self::Guess)
    }
}

impl Lessons {
    /// The trainer has named the `chosen` lessons for this class. The `spare` ones are merely hers.
    pub fn new(chosen: Vec<Rc<Lesson>>, spare: Vec<Rc<Lesson>>) -> Self {
        let names = course::names_by_fingerprint();
        let mut lessons = Self {
            chosen: Vec::new(),
            sets: Vec::new(),
            is_limited: false,
            spare,
            handed_out: Vec::new(),
            names,
            searched: Vec::new(),
        };
        chosen.into_iter().for_each(|lesson| lessons.choose(lesson));
        lessons
    }

    /// The chosen lesson replaces a set's own lesson with the same title, whichever of the two is chosen first.
    pub fn choose(&mut self, lesson: Rc<Lesson>) {
        self.add(Chosen { lesson, solution_cost: None, is_text_of_set: false });
    }

    /// Its cost of solutions applies to its own lessons only.
    pub fn choose_set(&mut self, set: &LessonSet) {
        let mut columns = Vec::new();
        for Member { lesson, .. } in set.members() {
            self.handed_out.push(lesson.clone());
            let chosen =
                Chosen { lesson: lesson.clone(), solution_cost: set.solution_cost, is_text_of_set: true };
            columns.push(Kind::Chosen(self.add(chosen)));
        }
        self.sets.push(ChosenSet {
            title: crate::one_line(&set.title),
            solution_cost: set.solution_cost,
            columns,
        });
    }

    /// Returns its position among the chosen lessons.
    fn add(&mut self, new: Chosen) -> usize {
        let is_own = |print: u32| self.names.iter().all(|(known, _)| *known != print);
        let is_correction = |old: &Chosen| {
            old.is_text_of_set != new.is_text_of_set
                && old.lesson.title == new.lesson.title
                && [old, &new].iter().all(|it| is_own(it.lesson.fingerprint()))
        };
        let same = self.chosen.iter().position(|old| old.lesson == new.lesson);
        let Some(at) = same.or_else(|| self.chosen.iter().position(is_correction)) else {
            self.chosen.push(new);
            return self.chosen.len() - 1;
        };
        let old = &mut self.chosen[at];
        old.solution_cost = old.solution_cost.or(new.solution_cost);
        if !new.is_text_of_set {
            (old.lesson, old.is_text_of_set) = (new.lesson, false);
        }
        at
    }

    /// The attempt with the text that its learner saw, if the trainer still has that.
    pub(super) fn with_original(&self, saved: &Saved) -> Saved {
        let mut saved = saved.clone();
        let mut texts = self.handed_out.iter().chain(&self.spare);
        if let Some(original) = texts.find(|it| it.fingerprint() == saved.fingerprint) {
            saved.source.clone_from(&original.source);
        }
        saved
    }

    /// What a solution costs when the lesson is opened from the course. `None` if it is not one of the course.
    pub(super) fn cost_in_course(&self, lesson: &Lesson) -> Option<SolutionCost> {
        let print = lesson.fingerprint();
        self.names.iter().find(|(known, _)| *known == print)?;
        Some(Lesson::read(&lesson.source).ok()?.solution_cost)
    }

    pub(super) fn set_titles(&self) -> impl Iterator<Item = &str> {
        self.sets.iter().map(|set| set.title.as_str())
    }

    /// Sets that share a lesson may differ in the cost of its solutions. That of the set which the hand-in names counts.
    pub(super) fn with_cost_of_its_set(&self, mut known: Match, found: &Found) -> Match {
        let named = self
            .sets
            .iter()
            .filter(|set| set.columns.contains(&known.column.kind) && found.names_set(&set.title));
        // One title may be the end of another.
        if let Some(set) = named.min_by_key(|set| Reverse(set.title.len()))
            && let Kind::Chosen(at) = known.column.kind
            && set.solution_cost != self.chosen[at].solution_cost
        {
            Rc::make_mut(&mut known.lesson).solution_cost =
                set.solution_cost.unwrap_or(self.chosen[at].lesson.solution_cost);
        }
        known
    }

    /// Other lessons than the chosen ones are still marked, but count in nobody's total.
    pub fn limit_totals_to_chosen(&mut self) {
        self.is_limited = true;
    }

    pub(super) fn is_in_totals(&self, column: &Column) -> bool {
        !self.is_limited || matches!(column.kind, Kind::Chosen(_))
    }

    /// The column of each chosen lesson, and its points.
    pub(super) fn chosen_columns(&self) -> impl Iterator<Item = (Column, u32)> {
        (0..self.chosen.len()).map(|at| (self.chosen_column(at), self.chosen[at].lesson.points()))
    }

    pub(super) fn find(&mut self, saved: &Saved, title: Option<&str>) -> Option<Match> {
        let asked = (saved.fingerprint, title.map(str::to_owned));
        let known = self.searched.iter().find(|(known, _)| *known == asked).map(|(_, found)| found.clone());
        let trusted = known.unwrap_or_else(|| {
            let found = self.search(saved.fingerprint, title);
            self.searched.push((asked, found.clone()));
            found
        });
        trusted.or_else(|| {
            let brought = Rc::new(Lesson::read(&saved.source).ok()?);
            incident_match(&brought, Fit::Unverified)
                .or_else(|| self.exam_match((*brought).clone(), Fit::Unverified))
        })
    }

    fn search(&self, fingerprint: u32, title: Option<&str>) -> Option<Match> {
        let has_text = |lesson: &Lesson| lesson.fingerprint() == fingerprint;
        let exam = title.and_then(Exam::of_title);
        let drawn = || self.exam_match(exam.as_ref()?.lesson().ok().filter(has_text)?, Fit::Same);
        let drawn_incident = || {
            let (night, _) = Draw::of(lab_incident::seed_of_title(title?)?).night().ok()?;
            incident_match(&night.lesson, Fit::Same).filter(|it| has_text(&it.lesson))
        };
        // Two exams of one title, drawn by two releases, have other questions.
        let by_title = || {
            let title = title.filter(|_| exam.is_none())?;
            self.only_chosen(|it| it.title == title, Fit::SameTitle)
        };
        let spare = || {
            let at = self.spare.iter().position(|it| has_text(it))?;
            let column = Column { kind: Kind::Spare(at), title: self.spare[at].title.clone() };
            Some(Match { column, lesson: self.spare[at].clone(), fit: Fit::Same })
        };
        let chosen = self.chosen.iter().position(|it| has_text(&it.lesson));
        chosen
            .map(|at| self.chosen_match(at, &self.chosen[at].lesson, Fit::Same))
            .or_else(|| self.of_course(fingerprint))
            .or_else(drawn)
            .or_else(drawn_incident)
            .or_else(by_title)
            .or_else(spare)
            .or_else(|| self.only_chosen(|_| title.is_none(), Fit::Guess))
    }

    /// `None` unless it has the title of an exam on the course.
    fn exam_match(&self, lesson: Lesson, fit: Fit) -> Option<Match> {
        let title = Exam::of_title(&lesson.title)?.title_without_seed();
        Some(match self.chosen.iter().position(|it| it.lesson.title == lesson.title) {
            Some(at) => self.chosen_match(at, &lesson, fit),
            None => Match { column: Column { kind: Kind::Exam, title }, lesson: Rc::new(lesson), fit },
        })
    }

    /// All texts that a lesson of the course has had share one column.
    fn of_course(&self, fingerprint: u32) -> Option<Match> {
        let name_of = |print| self.names.iter().find(|(known, _)| *known == print).map(|(_, name)| *name);
        let name = name_of(fingerprint)?;
        let lesson = Rc::new(course::with_fingerprint(fingerprint)?.1);
        if let Some(at) = self.chosen.iter().position(|it| name_of(it.lesson.fingerprint()) == Some(name)) {
            return Some(self.chosen_match(at, &lesson, Fit::OtherRelease));
        }
        let at = course::FILES.iter().position(|(file, _)| course::name_of(file) == name);
        let today = Member::named(name).map_or_else(|| lesson.clone(), |member| member.lesson);
        let column = Column { kind: Kind::Course(at.unwrap_or(usize::MAX)), title: today.title.clone() };
        Some(Match { column, fit: if today == lesson { Fit::Same } else { Fit::OtherRelease }, lesson })
    }

    fn only_chosen(&self, fits: impl Fn(&Lesson) -> bool, fit: Fit) -> Option<Match> {
        let all: Vec<usize> = (0..self.chosen.len()).filter(|at| fits(&self.chosen[*at].lesson)).collect();
        let [at] = all[..] else { return None };
        Some(self.chosen_match(at, &self.chosen[at].lesson, fit))
    }

    fn chosen_match(&self, at: usize, text: &Lesson, fit: Fit) -> Match {
        let mut lesson = text.clone();
        lesson.solution_cost = self.chosen[at].solution_cost.unwrap_or(text.solution_cost);
        Match { column: self.chosen_column(at), lesson: Rc::new(lesson), fit }
    }

    fn chosen_column(&self, at: usize) -> Column {
        Column { kind: Kind::Chosen(at), title: self.chosen[at].lesson.title.clone() }
    }
}

/// `None` unless it is an incident.
fn incident_match(lesson: &Rc<Lesson>, fit: Fit) -> Option<Match> {
    let title = crate::one_line(&lesson.incident.as_ref()?.symptom.title).chars().take(120).collect();
    Some(Match { column: Column { kind: Kind::Symptom, title }, lesson: lesson.clone(), fit })
}

impl Column {
    pub(super) fn unknown(fingerprint: u32, title: Option<&str>) -> Self {
        let title = title.map(|title| crate::one_line(title).chars().take(120).collect());
        Self {
            kind: Kind::Unknown,
            title: title.unwrap_or_else(|| format!("Unknown lesson {fingerprint:08x}")),
        }
    }
}
