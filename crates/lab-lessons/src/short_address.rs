//! The short address of a file that lies beside the lab on a trainer's site.
//!
//! `#file-NAME` opens the lesson `NAME.lesson.md`, and `#set-NAME` the link in `NAME.set.txt`. `/2` after either asks for
//! variant 2. A name has no dot, slash or colon, so an address cannot lead out of the lab's folder.

use crate::saved::to_message;
use crate::{Lesson, LessonSet};

const MOST_LETTERS: usize = 60;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShortAddress {
    is_set: bool,
    name: String,
    variant: u32,
}

impl ShortAddress {
    /// # Errors
    /// When no file may have this name.
    pub fn of_lesson(name: &str) -> Result<Self, String> {
        let is_allowed = |letter: char| letter.is_ascii_alphanumeric() || "-_".contains(letter);
        if !(1..=MOST_LETTERS).contains(&name.len()) || !name.chars().all(is_allowed) {
            return Err(format!(
                "A short name has 1 to {MOST_LETTERS} letters from a to z, digits, hyphens or underscores, as in 'monday-1'."
            ));
        }
        Ok(Self { is_set: false, name: name.to_owned(), variant: 1 })
    }

    /// # Errors
    /// When no file may have this name.
    pub fn of_set(name: &str) -> Result<Self, String> {
        Ok(Self { is_set: true, ..Self::of_lesson(name)? })
    }

    /// Reads a fragment, with or without `#`.
    ///
    /// # Errors
    /// A sentence that says what is wrong with it.
    pub fn read(fragment: &str) -> Result<Self, String> {
        let (kind, rest) = fragment.trim_start_matches('#').split_once('-').unwrap_or_default();
        let (name, variant) = rest.split_once('/').unwrap_or((rest, "1"));
        let address = match kind {
            "file" => Self::of_lesson(name.trim_end_matches(".lesson.md"))?,
            "set" => Self::of_set(name)?,
            _ => return Err("A short address begins with '#file-' or '#set-'.".into()),
        };
        let variant = variant.parse().ok().filter(|variant| *variant > 0);
        let variant = variant.ok_or("Only the number of a variant may follow the slash, counted from 1.")?;
        Ok(Self { variant, ..address })
    }

    pub fn file(&self) -> String {
        format!("{}.{}", self.name, if self.is_set { "set.txt" } else { "lesson.md" })
    }

    /// The address of a variant, from `#` on.
    pub fn fragment(&self, variant: u32) -> String {
        let address = format!("#{}-{}", if self.is_set { "set" } else { "file" }, self.name);
        if variant == 1 { address } else { format!("{address}/{variant}") }
    }

    /// The full link, given the text of the file.
    ///
    /// # Errors
    /// A sentence that names the file and says what is wrong with it.
    pub fn link(&self, text: &str) -> Result<String, String> {
        let link = if self.is_set { self.set_link(text) } else { self.lesson_link(text) };
        link.map_err(|why| format!("{}: {why}", self.file()))
    }

    fn set_link(&self, text: &str) -> Result<String, String> {
        let mut set = LessonSet::read(text)?;
        set.variant = self.variant;
        set.link()
    }

    fn lesson_link(&self, text: &str) -> Result<String, String> {
        let lesson = Lesson::read(text).map_err(to_message)?;
        if self.variant > lesson.variants {
            return Err(format!("There is no variant {}. The last is {}.", self.variant, lesson.variants));
        }
        lesson.link(self.variant).map_err(to_message)
    }
}
