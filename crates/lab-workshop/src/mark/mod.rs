//! Marks hand-ins. Each run is played again on the trainer's own copy of its lesson; the points beside it are only a claim.
//!
//! An [`Inbox`] opens a file, [`find`] reads the hand-ins in its text, and a [`Class`] replays each into a [`Row`]. The
//! [`ClassTable`] counts the rows by the trainer's [`Rules`], without playing anything again.

mod class;
mod document;
mod find;
mod inbox;
mod lessons;
mod mail;
mod readiness;
mod row;
mod sheets;
mod table;
#[cfg(test)]
mod tests;
mod twins;

use std::rc::Rc;

use lab_charts::Table;
use lab_lessons::Lesson;

pub use class::{Class, Replays};
pub use find::{Found, find};
pub use inbox::{Inbox, Submission};
pub use lessons::{Column, Lessons};
pub use mail::is_mail;
pub use row::{Row, Tally};
pub use sheets::{Separator, csv};
pub use table::{Cell, ClassTable, Counts, Learner, LessonSummary, Note, Rules};

/// A plain list of marks, for a trainer with one lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Marks {
    pub lesson: Rc<Lesson>,
    /// One for each hand-in.
    pub rows: Vec<Row>,
}

impl Marks {
    pub fn new(lesson: Rc<Lesson>) -> Self {
        Self { lesson, rows: Vec::new() }
    }

    /// Adds a row. A hand-in that was sent twice counts once.
    pub fn add(&mut self, found: &Found) {
        let mut class = Class::new(Lessons::new(vec![self.lesson.clone()], Vec::new()), Replays::default());
        class.rows = std::mem::take(&mut self.rows);
        class.add(found);
        self.rows = class.rows;
    }

    /// All marks. A hand-in that could not be played gets a blank score, not zero.
    pub fn table(&self) -> Table {
        let cells = |row: &Row| sheets::first_cells(&row.learner, row, row.points, &row.notes);
        Table { rows: self.rows.iter().map(cells).collect(), ..Table::new(&sheets::FIRST_COLUMNS) }
    }
}
