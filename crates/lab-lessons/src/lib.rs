//! Lessons as text files: read, played, checked and tested in the same way on the page and on the command line.
//!
//! `docs/reference/lesson-format.md` describes the file format. A [`Lesson`] is a parsed file, an [`Attempt`] is one learner's
//! progress through it, and a [`Card`] is that learner's current view.
//!
//! `format` reads a lesson file, `judge` runs an attempt and its checks, and `saved` stores an attempt as a link.
//! [`incident`] plays the lessons that stand for a night on call.

pub mod chapters;
pub mod course;
pub mod exam;
mod format;
pub mod incident;
mod judge;
mod preview;
mod saved;
pub mod selftest;
mod set;
mod short_address;
#[cfg(test)]
mod tests;
mod walkthrough;

pub use format::document::{Document, Part};
pub use format::lesson::{Hints, LAYERS, Lesson, LessonError, PANELS, Question, SolutionCost};
pub use format::markup;
pub use judge::attempt::Attempt;
pub use judge::card::{AtWork, Card, Goal, Phase};
pub use judge::results::StepResult;
pub use preview::Preview;
pub use preview::opening::Opening;
pub use saved::first_answer::FirstAnswer;
pub use saved::outline::Carried;
pub use saved::review::Mistake;
pub use saved::standing::Standing;
pub use saved::{Saved, printable};
pub use set::{LessonSet, Member};
pub use short_address::ShortAddress;
pub use walkthrough::{WalkedStep, Walkthrough};
