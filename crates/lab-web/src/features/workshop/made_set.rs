//! The set of lessons that a trainer is putting together. This browser keeps it, and those before it.

use std::rc::Rc;

use lab_lessons::exam::Exam;
use lab_lessons::{Lesson, LessonSet, Member, SolutionCost, chapters, course};
use yew::Reducible;

use super::shelf::{EXERCISES, SETS};
use crate::state::ui::NOT_SAVED;
use crate::widget::upload::Files;

/// The set that this tab has open, or else the one that was edited last.
pub(super) fn load() -> Option<LessonSet> {
    LessonSet::read(&SETS.last()?).ok()
}

/// Adds a lesson from another page. If that fails it stays unticked, and ticking it says why.
pub(super) fn tick(lesson: Rc<Lesson>) {
    Rc::new(MadeSet::load()).reduce(Edit::Add(vec![Member::of(lesson)]));
}

#[derive(Clone, PartialEq)]
pub(super) struct MadeSet {
    pub(super) set: Rc<LessonSet>,
    /// The set's text in storage; empty before the first edit.
    pub(super) stored: String,
    /// What went wrong in the last edit.
    pub(super) error: String,
    /// How many moves were made, and the index to which the last one led.
    pub(super) moves: (u32, usize),
}

pub(super) enum Edit {
    Add(Vec<Member>),
    AddExam,
    Remove(Vec<Member>),
    Move {
        from: usize,
        to: usize,
    },
    Title(String),
    Cost(Option<SolutionCost>),
    /// Lesson files are added. A file with the link of a set takes the place of the open set, which stays stored.
    Open(Files),
    OpenStored(String),
    RemoveStored(String),
}

impl MadeSet {
    pub(super) fn load() -> Self {
        let last = SETS.last().and_then(|stored| Some((LessonSet::read_draft(&stored).ok()?, stored)));
        let (set, stored) = last.unwrap_or_default();
        // Another tab may have edited this tab's set. A failure is reported with the next edit.
        let _ = SETS.add(&stored);
        Self { set: set.into(), stored, error: String::new(), moves: (0, 0) }
    }

    fn apply(&mut self, edit: Edit) -> Result<(), String> {
        let set = Rc::make_mut(&mut self.set);
        match edit {
            Edit::Add(members) => members.into_iter().try_for_each(|it| add_lesson(set, it))?,
            Edit::AddExam => exam_on(set).and_then(|exam| add_lesson(set, exam))?,
            Edit::Remove(members) => set.retain(|member| !members.contains(member)),
            Edit::Move { from, to } => {
                set.reorder(from, to);
                self.moves = (self.moves.0 + 1, to);
            }
            Edit::Title(title) => set.title = title,
            Edit::Cost(cost) => set.solution_cost = cost,
            Edit::Open(files) => self.open_files(files)?,
            Edit::OpenStored(text) => self.replace(LessonSet::read_draft(&text)?)?,
            Edit::RemoveStored(text) => SETS.remove(&text),
        }
        Ok(())
    }

    /// Sets come first, so that the lessons that are opened with one go into it.
    fn open_files(&mut self, files: Files) -> Result<(), String> {
        let (mut lessons, mut errors) = (Vec::new(), Vec::new());
        for file in files {
            let opened = file.and_then(|(name, text)| match Lesson::read(&text) {
                Ok(lesson) => {
                    lessons.push(Member::of(lesson.into()));
                    Ok(())
                }
                Err(_) if LessonSet::is_in(&text) => {
                    self.replace(LessonSet::read(&text).map_err(|why| format!("{name}: {why}"))?)
                }
                Err(error) => Err(format!("{name}: {error}")),
            });
            errors.extend(opened.err());
        }
        errors.extend(lessons.into_iter().filter_map(|it| add_lesson(Rc::make_mut(&mut self.set), it).err()));
        if errors.is_empty() { Ok(()) } else { Err(errors.join(" ")) }
    }

    fn replace(&mut self, mut set: LessonSet) -> Result<(), String> {
        set.variant = 1;
        let earlier = std::mem::replace(&mut self.stored, set.draft_link()?);
        self.set = set.into();
        SETS.add(&earlier).and(SETS.save(None, &self.stored)).map_err(|_| NOT_SAVED)?;
        self.set.members().iter().try_for_each(keep_for_marking)
    }

    fn save(&mut self) -> Result<(), String> {
        let edited = std::mem::replace(&mut self.stored, self.set.draft_link()?);
        if edited != self.stored {
            SETS.save(Some(&edited), &self.stored).map_err(|_| NOT_SAVED)?;
        }
        Ok(())
    }
}

impl Reducible for MadeSet {
    type Action = Edit;

    fn reduce(self: Rc<Self>, edit: Edit) -> Rc<Self> {
        let mut next = (*self).clone();
        let mut errors = Vec::from_iter(next.apply(edit).err());
        if next.set != self.set {
            errors.extend(next.save().err());
        }
        errors.dedup();
        Rc::new(Self { error: errors.join(" "), ..next })
    }
}

fn keep_for_marking(member: &Member) -> Result<(), String> {
    if member.name.is_none() {
        EXERCISES.keep_copy(&member.lesson.source).map_err(|_| NOT_SAVED)?;
    }
    Ok(())
}

/// A lesson of the course takes its place in the course's order, and a lesson replaces one with the same title.
fn add_lesson(set: &mut LessonSet, member: Member) -> Result<(), String> {
    let namesake = set.members().iter().position(|other| other.lesson.title == member.lesson.title);
    let place = namesake.or_else(|| place_in_course_order(set, &member));
    keep_for_marking(&member)?;
    set.retain(|other| other.lesson.title != member.lesson.title);
    set.add(member)?;
    place.into_iter().for_each(|place| set.reorder(set.members().len() - 1, place));
    Ok(())
}

/// Right after the last lesson that precedes it in the course, so that an exam at the end stays there.
fn place_in_course_order(set: &LessonSet, member: &Member) -> Option<usize> {
    let own = number_in_course(member)?;
    let is_earlier = |other: &Member| number_in_course(other).is_some_and(|number| number < own);
    let first_of_course = || set.members().iter().position(|other| other.name.is_some());
    set.members().iter().rposition(is_earlier).map(|at| at + 1).or_else(first_of_course)
}

fn number_in_course(member: &Member) -> Option<usize> {
    let name = member.name?;
    course::FILES.iter().position(|(file, _)| course::name_of(file) == name)
}

/// The exam covers only chapters that the set contains in full.
fn exam_on(set: &LessonSet) -> Result<Member, String> {
    let course: Vec<Member> = Member::of_course().collect();
    let is_whole = |title: &str| {
        let mut lessons = course.iter().filter(|it| it.lesson.chapter == title).peekable();
        lessons.peek().is_some() && lessons.all(|it| set.members().contains(it))
    };
    let whole = (1..).zip(chapters::ALL).filter(|(_, chapter)| is_whole(chapter.title));
    let seed = 1 + (js_sys::Math::random() * 9_999.0) as u32;
    let exam = Exam::on(&whole.map(|(number, _)| number).collect::<Vec<_>>(), seed);
    Ok(Member::own(
        exam.ok_or("An exam covers whole chapters. Tick at least one chapter first.")?.lesson()?.into(),
    ))
}
