//! A learner's hand-in.

use lab_lessons::Saved;
use lab_session::link::{Limit, LinkError, MAX_TEXT};
use lab_text::counted;
use lab_text::csv::pasted_cell;

use crate::{file_stem, one_line};

/// A longer link leaves out the lesson's text, so that it still fits a chat message and a QR code.
const MOST_WITH_LESSON: usize = 1_500;

/// An attempt, or the attempts at a whole course, with the learner's name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandIn {
    /// Name, lesson, variant, points, minutes and link, with tabs between them. For a course: name, course, number of
    /// lessons and link.
    pub line: String,
    /// The link alone, which is all that marking needs.
    pub link: String,
    /// A name for the file that holds the line.
    pub file: String,
}

impl HandIn {
    /// The title in the line of the whole course. Any other is that of a set.
    pub const WHOLE_COURSE: &str = "The course";

    /// A hand-in for one attempt that also includes the `earlier` ones, oldest first.
    pub fn with_earlier(saved: Saved, mut earlier: Vec<Saved>) -> Saved {
        if earlier.is_empty() {
            return saved;
        }
        let figures = (saved.variant, saved.seconds);
        earlier.push(saved);
        let mut bundle = Saved::bundle(&earlier);
        (bundle.variant, bundle.seconds) = figures;
        bundle
    }

    /// `site` is the address of the lab, or empty.
    ///
    /// # Errors
    /// When there is more in the attempt than links may hold.
    pub fn new(saved: Saved, learner: &str, title: &str, points: u32, site: &str) -> Result<Self, LinkError> {
        Self::of_attempt(saved, learner, title, &points.to_string(), site)
    }

    /// The line has a word in place of the points, which would tell the learner how the answers so far went.
    ///
    /// # Errors
    /// When there is more in the attempt than links may hold.
    pub fn of_unfinished_exam(
        saved: Saved,
        learner: &str,
        title: &str,
        site: &str,
    ) -> Result<Self, LinkError> {
        Self::of_attempt(saved, learner, title, "unfinished", site)
    }

    fn of_attempt(
        mut saved: Saved,
        learner: &str,
        title: &str,
        points: &str,
        site: &str,
    ) -> Result<Self, LinkError> {
        saved.learner = one_line(learner);
        if saved.link()?.len() > MOST_WITH_LESSON {
            saved.leave_out_text();
        }
        let figures = format!("{}\t{points}\t{}", saved.variant, saved.seconds.div_ceil(60));
        Self::with_figures(&saved, title, &figures, site)
    }

    /// For a [`Saved::bundle`] of attempts at this many lessons.
    ///
    /// # Errors
    /// When there is more in the attempts than links may hold.
    pub fn of_course(
        mut bundle: Saved,
        learner: &str,
        title: &str,
        lessons: usize,
        site: &str,
    ) -> Result<Self, LinkError> {
        bundle.learner = one_line(learner);
        Self::with_figures(&bundle, title, &counted(lessons, "lesson"), site)
    }

    fn with_figures(saved: &Saved, title: &str, figures: &str, site: &str) -> Result<Self, LinkError> {
        let link = saved.link()?;
        if link.len() > MAX_TEXT {
            return Err(LinkError::TooLarge(Limit::Text));
        }
        let (name, link) = (&saved.learner, format!("{site}{link}"));
        let line = format!("{}\t{}\t{figures}\t{link}", pasted_cell(name), pasted_cell(&one_line(title)));
        Ok(Self { line, link, file: file_stem(&format!("{name} {title}")) + ".wolfpack.txt" })
    }
}
