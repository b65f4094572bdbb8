//! Chooses the questions and the tasks of an exam.

use lab_kernel::Rng;

use super::Exam;
use crate::chapters::{self, BROKEN_CLUSTERS};
use crate::course::SKILLS;
use crate::format::lesson::{Step, Text};
use crate::saved::review::{draw, shuffled};
use crate::{Lesson, Question};

const QUESTIONS_PER_CHAPTER: usize = 5;
const MOST_QUESTIONS: usize = 2 * SKILLS.len();
/// One for each chapter, up to this many. With the questions, they fill about an hour.
const MOST_TASKS: usize = 3;

/// A question or a task, and the lesson that it comes from.
pub(super) struct Drawn<'a, T> {
    pub(super) name: &'a str,
    pub(super) lesson: &'a Lesson,
    pub(super) skill: &'a str,
    pub(super) item: T,
}

pub(super) struct Task<'a> {
    pub(super) start: &'a Text,
    pub(super) step: &'a Step,
    pub(super) variant: u32,
}

impl Exam {
    pub(super) fn questions<'a>(&self, course: &'a [(&str, Lesson)]) -> Vec<Drawn<'a, Question>> {
        let mut rng = Rng::stream(self.seed.into(), "exam/questions");
        let mut all = Vec::new();
        for (name, lesson) in self.covered(course) {
            for step in &lesson.steps {
                let skill = lesson.skill_of(step);
                all.extend(draw(&step.again, &mut rng).map(|item| Drawn { name, lesson, skill, item }));
            }
        }
        let count = MOST_QUESTIONS.min(QUESTIONS_PER_CHAPTER * self.chapters.len());
        let mut pool = shuffled(all, &mut rng);
        let mut chosen = pick_varied(&mut pool, count, |it| [it.skill, it.lesson.chapter.as_str(), it.name]);
        cover_chapters(&mut chosen, pool);
        shuffled(chosen, &mut rng)
    }

    /// In the order of the course, so the easier ones come first.
    pub(super) fn tasks<'a>(&self, course: &'a [(&str, Lesson)]) -> Vec<Drawn<'a, Task<'a>>> {
        let mut rng = Rng::stream(self.seed.into(), "exam/tasks");
        let mut all = Vec::new();
        for (name, lesson) in self.covered(course) {
            all.extend(Task::of(name, lesson, 1 + rng.below(lesson.variants)));
        }
        let count = MOST_TASKS.min(self.chapters.len());
        let mut pool = shuffled(all, &mut rng);
        let mut chosen = pick_varied(&mut pool, count, |it| [it.lesson.chapter.as_str(), it.skill, it.name]);
        chosen.sort_by_key(|task| course.iter().position(|(name, _)| *name == task.name));
        chosen
    }

    fn covered<'a, 'b>(&self, course: &'a [(&'b str, Lesson)]) -> Vec<&'a (&'b str, Lesson)> {
        let titles: Vec<&str> = self.chapters.iter().map(|number| chapters::ALL[number - 1].title).collect();
        course.iter().filter(|(_, lesson)| titles.contains(&&*lesson.chapter)).collect()
    }
}

impl<'a> Task<'a> {
    /// A challenge or a broken cluster, if one step holds all its work.
    pub(super) fn of(name: &'a str, lesson: &'a Lesson, variant: u32) -> Option<Drawn<'a, Self>> {
        let is_suited = lesson.challenge().is_some() || lesson.chapter == BROKEN_CLUSTERS.title;
        let has_checks = |step: &Step| !step.checks.is_empty();
        let at = lesson.steps.iter().position(has_checks)?;
        let start = lesson.steps[..=at].iter().rev().find_map(|step| step.start.as_ref())?;
        let is_only = !lesson.steps[at + 1..].iter().any(has_checks);
        let item = Self { start, step: &lesson.steps[at], variant };
        (is_suited && is_only).then_some(Drawn { name, lesson, skill: lesson.skill_of(item.step), item })
    }
}

/// Takes `count` items, each time the first whose traits are the rarest among those taken. An earlier trait counts more.
fn pick_varied<'a, T>(
    pool: &mut Vec<Drawn<'a, T>>,
    count: usize,
    traits: fn(&Drawn<'a, T>) -> [&'a str; 3],
) -> Vec<Drawn<'a, T>> {
    let mut taken: Vec<Drawn<'a, T>> = Vec::new();
    while taken.len() < count {
        let alike = |one, at: usize| taken.iter().filter(|it| traits(it)[at] == traits(one)[at]).count();
        let rarest = (0..pool.len()).min_by_key(|at| [0, 1, 2].map(|which| alike(&pool[*at], which)));
        let Some(rarest) = rarest else { break };
        taken.push(pool.remove(rarest));
    }
    taken
}

/// Skills count more than chapters, so a chapter can be left out. It then takes over a question on the same skill from a
/// chapter that has several.
fn cover_chapters<'a>(chosen: &mut [Drawn<'a, Question>], pool: Vec<Drawn<'a, Question>>) {
    for spare in pool {
        let count = |lesson: &Lesson| chosen.iter().filter(|it| it.lesson.chapter == lesson.chapter).count();
        if count(spare.lesson) == 0
            && let Some(at) = chosen.iter().position(|it| it.skill == spare.skill && count(it.lesson) > 1)
        {
            chosen[at] = spare;
        }
    }
}
