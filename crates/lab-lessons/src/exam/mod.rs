//! An exam on the course, drawn from a seed.
//!
//! An exam is written out as an ordinary lesson with `kind: exam`. So it is linked, saved, handed in and marked like any
//! other, and an attempt still opens when the course has changed.

mod draw;
mod report;
#[cfg(test)]
mod tests;
mod write;

pub use report::{Miss, SkillResult};

use crate::{Lesson, chapters, course};

/// Begins the name of every exam.
pub const PREFIX: &str = "exam-";
const BEFORE_CHAPTERS: &str = "-chapters-";

/// Which exam it is. The same seed and chapters give the same exam, as long as the course stays the same.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exam {
    pub seed: u32,
    /// Counted from 1, in rising order, and never empty.
    chapters: Vec<usize>,
}

impl Exam {
    /// The exam on the whole course.
    pub fn whole(seed: u32) -> Self {
        Self { seed, chapters: (1..=chapters::ALL.len()).collect() }
    }

    /// `None` if there is no number, or one that is no chapter's.
    pub fn on(chapters: &[usize], seed: u32) -> Option<Self> {
        let mut exam = Self::whole(seed);
        let is_valid = !chapters.is_empty() && chapters.iter().all(|it| exam.chapters.contains(it));
        exam.chapters.retain(|number| chapters.contains(number));
        is_valid.then_some(exam)
    }

    /// Reads a [name](Self::name).
    ///
    /// # Errors
    /// A sentence that says what a name looks like.
    pub fn parse(name: &str) -> Result<Self, String> {
        let read = || {
            let rest = name.strip_prefix(PREFIX)?;
            let Some((seed, chapters)) = rest.split_once(BEFORE_CHAPTERS) else {
                return Some(Self::whole(rest.parse().ok()?));
            };
            let chapters: Option<Vec<usize>> = chapters.split('-').map(|it| it.parse().ok()).collect();
            Self::on(&chapters?, seed.parse().ok()?)
        };
        read().ok_or_else(|| {
            format!(
                "There is no exam '{name}'. Write exam-4711 or exam-4711-chapters-1-2, with a seed of up to nine \
                 digits and chapters from 1 to {}.",
                chapters::ALL.len()
            )
        })
    }

    /// The exam with this [title](Self::title).
    pub fn of_title(title: &str) -> Option<Self> {
        let numbers = title.split(|letter: char| !letter.is_ascii_digit()).filter(|it| !it.is_empty());
        let numbers: Vec<&str> = numbers.collect();
        let (seed, chapters) = numbers.split_last()?;
        let chapters: Vec<usize> = chapters.iter().filter_map(|it| it.parse().ok()).collect();
        let seed = seed.parse().ok()?;
        Some(Self::on(&chapters, seed).unwrap_or_else(|| Self::whole(seed))).filter(|it| it.title() == title)
    }

    /// Counted from 1.
    pub fn chapters(&self) -> &[usize] {
        &self.chapters
    }

    fn is_whole(&self) -> bool {
        self.chapters.len() == chapters::ALL.len()
    }

    fn chapter_numbers(&self) -> Vec<String> {
        self.chapters.iter().map(usize::to_string).collect()
    }

    /// `exam-4711` or `exam-4711-chapters-1-2`: its address, and its name on the command line.
    pub fn name(&self) -> String {
        if self.is_whole() {
            return format!("{PREFIX}{}", self.seed);
        }
        format!("{PREFIX}{}{BEFORE_CHAPTERS}{}", self.seed, self.chapter_numbers().join("-"))
    }

    /// `Final exam (seed 4711)`.
    pub fn title(&self) -> String {
        format!("{} (seed {})", self.title_without_seed(), self.seed)
    }

    /// `Final exam` or `Exam on chapters 1 and 2`.
    pub fn title_without_seed(&self) -> String {
        match &self.chapter_numbers()[..] {
            [only] => format!("Exam on chapter {only}"),
            [others @ .., last] if !self.is_whole() => {
                format!("Exam on chapters {} and {last}", others.join(", "))
            }
            _ => "Final exam".to_owned(),
        }
    }

    /// Draws its questions and tasks from the course.
    ///
    /// # Errors
    /// A sentence, if its chapters have neither.
    pub fn lesson(&self) -> Result<Lesson, String> {
        self.drawn_from(&course::lessons().collect::<Vec<_>>())
    }

    fn drawn_from(&self, course: &[(&str, Lesson)]) -> Result<Lesson, String> {
        let (questions, tasks) = (self.questions(course), self.tasks(course));
        if questions.is_empty() && tasks.is_empty() {
            return Err("These chapters have no questions for an exam. Add another chapter.".to_owned());
        }
        Lesson::read(&write::exam(&self.title(), &questions, &tasks)).map_err(|error| error.to_string())
    }
}

impl Lesson {
    /// How many of its steps are questions, and how many are tasks.
    pub fn questions_and_tasks(&self) -> (usize, usize) {
        let questions = self.steps.iter().filter(|step| step.checks.is_empty()).count();
        (questions, self.steps.len() - questions)
    }
}
