//! Lessons as text files: read, played, checked and tested in the same way on the page and on the command line.
//!
//! `www/docs/lessons.html` describes the file. A [`Lesson`] is what it says, an [`Attempt`] is one learner's way through
//! it, and a [`Card`] is what that learner sees now.

mod attempt;
mod card;
mod check;
mod console;
pub mod course;
mod form;
mod lesson;
pub mod markup;
mod read;
mod saved;
pub mod selftest;
#[cfg(test)]
mod tests;

pub use attempt::Attempt;
pub use card::{Card, Goal, Phase};
pub use lesson::{Hints, Lesson, LessonError, PANELS, Question};
pub use saved::Saved;
