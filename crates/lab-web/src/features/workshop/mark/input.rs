//! What the trainer has pasted and opened. This tab keeps it over a reload.

use std::rc::Rc;

use lab_lessons::{Lesson, LessonSet};
use lab_text::counted;
use lab_workshop::mark::{self, Lessons};
use yew::Reducible;

use crate::platform::storage::{self, NotSaved};
use crate::widget::upload::{Content as _, Files};

/// The keys in this tab's storage.
const LINES: &str = "hand-ins";
const LESSONS: &str = "marked-lesson";
const FILES: &str = "hand-in-files";

pub(super) const NOT_KEPT: &str = "This tab cannot store the files. After a reload, open them again.";

/// Stands between stored texts. The reader of text files refuses it, so none holds it.
const BETWEEN: &str = "\u{1e}";

/// A name and its bytes.
pub(super) type File = Rc<(String, Vec<u8>)>;

#[derive(Clone, Default, PartialEq)]
pub(super) struct Input {
    pub(super) lines: String,
    pub(super) files: Vec<File>,
    pub(super) lesson_files: Vec<Rc<LessonFile>>,
    /// The lessons and sets among the files whose names do not say that they are the trainer's.
    pub(super) offered: Vec<Rc<LessonFile>>,
    /// Of the files that were opened last.
    pub(super) troubles: Vec<String>,
    /// Makes the same input differ, so that it is marked again.
    round: u32,
}

/// A lesson of the trainer's, or a set of them.
#[derive(PartialEq, Eq)]
pub(super) struct LessonFile {
    pub(super) text: String,
    pub(super) title: String,
    content: Content,
}

#[derive(PartialEq, Eq)]
enum Content {
    Lesson(Rc<Lesson>),
    Set(LessonSet),
}

pub(super) enum Change {
    Typed(String),
    /// A hand-in that was opened as a link.
    Link(String),
    Files(Files<Vec<u8>>),
    /// The link of a set, or the text of a lesson.
    Own(String),
    RemoveFile(File),
    RemoveLessonFile(Rc<LessonFile>),
    Clear,
    Continue,
}

impl Reducible for Input {
    type Action = Change;

    fn reduce(self: Rc<Self>, change: Change) -> Rc<Self> {
        let mut input = Self { troubles: Vec::new(), round: self.round + 1, ..(*self).clone() };
        match change {
            Change::Typed(lines) => input.lines = lines,
            Change::Link(link) if input.lines.contains(&link) => (),
            Change::Link(link) => {
                input.lines = format!("{}\n{link}\n", input.lines.trim_end()).trim_start().into()
            }
            Change::Own(text) => LessonFile::read(&text).into_iter().for_each(|it| input.add_lesson_file(it)),
            Change::RemoveFile(file) => input.files.retain(|other| *other != file),
            Change::RemoveLessonFile(file) => input.lesson_files.retain(|other| *other != file),
            Change::Clear => input = Self { round: input.round, ..Self::default() },
            Change::Continue => input.troubles.clone_from(&self.troubles),
            Change::Files(files) => {
                let added = files.into_iter().map(|file| file.and_then(|it| input.add_file(it)));
                input.troubles = added.filter_map(Result::err).collect();
            }
        }
        let lessons: Vec<&str> = input.lesson_files.iter().map(|file| file.text.as_str()).collect();
        // Without storage the trainer still has the chat.
        let _ = store_or_remove(LINES, &input.lines);
        if store_or_remove(LESSONS, &lessons.join(BETWEEN)).is_err() && !lessons.is_empty() {
            input.troubles.push(NOT_KEPT.to_owned());
        }
        Rc::new(input)
    }
}

impl Input {
    pub(super) fn load() -> Self {
        let [lines, lessons, files] =
            [LINES, LESSONS, FILES].map(|key| storage::load_in_tab(key).unwrap_or_default());
        let files: Vec<&str> = files.split(BETWEEN).collect();
        let lesson_files = lessons.split(BETWEEN).filter_map(|text| LessonFile::read(text).ok());
        Self {
            lines,
            files: files.as_chunks::<2>().0.iter().map(|it| Rc::new((it[0].into(), it[1].into()))).collect(),
            lesson_files: lesson_files.map(Rc::new).collect(),
            ..Self::default()
        }
    }

    /// Only its name or the trainer's word makes a file the trainer's own, so that no hand-in can pass for a lesson.
    fn add_file(&mut self, (name, bytes): (String, Vec<u8>)) -> Result<(), String> {
        let text = String::of(bytes.clone());
        let has_hand_in = || text.as_ref().is_ok_and(|text| !mark::find(&name, text).is_empty());
        let own = text.as_ref().map_err(|why| format!("{name} cannot be read: {why}."));
        match own.and_then(|text| LessonFile::read(text).map_err(|why| format!("{name}: {why}"))) {
            Ok(file) if is_own_name(&name) => self.add_lesson_file(file),
            Err(why) if is_own_name(&name) && !has_hand_in() => return Err(why),
            Ok(file) if !has_hand_in() => {
                let why = format!("{name} contains the {} “{}”, not a hand-in.", file.kind(), file.title);
                self.offered.push(Rc::new(file));
                return Err(why);
            }
            _ => {
                let file = Rc::new((name, bytes));
                if !self.files.contains(&file) {
                    self.files.push(file);
                }
            }
        }
        Ok(())
    }

    fn add_lesson_file(&mut self, file: LessonFile) {
        self.offered.retain(|offered| **offered != file);
        self.lesson_files.retain(|earlier| earlier.title != file.title || earlier.is_set() != file.is_set());
        self.lesson_files.push(Rc::new(file));
    }

    /// A set limits the totals. A single lesson does not, because it may be the trainer's addition to the course.
    pub(super) fn lessons(&self, spare: Vec<Rc<Lesson>>) -> Lessons {
        let mut lessons = Lessons::new(Vec::new(), spare);
        for file in &self.lesson_files {
            match &file.content {
                Content::Lesson(lesson) => lessons.choose(lesson.clone()),
                Content::Set(set) => {
                    lessons.choose_set(set);
                    lessons.limit_totals_to_chosen();
                }
            }
        }
        lessons
    }

    /// What is open besides the pasted lines.
    pub(super) fn summary(&self) -> String {
        let files = (!self.files.is_empty()).then(|| counted(self.files.len(), "file"));
        let titles = self.lesson_files.iter().map(|file| format!("“{}”", file.title));
        let all: Vec<String> = files.into_iter().chain(titles).collect();
        if all.is_empty() { String::new() } else { format!("Opened: {}", lab_text::listed(&all, "")) }
    }
}

impl LessonFile {
    pub(super) fn is_set(&self) -> bool {
        matches!(self.content, Content::Set(_))
    }

    pub(super) fn kind(&self) -> &'static str {
        if self.is_set() { "set" } else { "lesson" }
    }

    fn read(text: &str) -> Result<Self, String> {
        let (title, content) = match Lesson::read(text) {
            Ok(lesson) => (lesson.title.clone(), Content::Lesson(Rc::new(lesson))),
            Err(_) if LessonSet::is_in(text) => {
                let set = LessonSet::read(text)?;
                (set.title.clone(), Content::Set(set))
            }
            Err(error) => return Err(error.to_string()),
        };
        Ok(Self { text: text.to_owned(), title, content })
    }
}

/// Whether the lab gives such names to a trainer's files. A browser or a file manager numbers a second copy before the
/// extension, as in `Monday.set (1).txt`.
fn is_own_name(name: &str) -> bool {
    let name = name.to_lowercase();
    let Some((stem, extension)) = name.rsplit_once('.') else { return false };
    let has_word = |word: &str| stem.split(word).skip(1).any(|rest| !rest.starts_with(char::is_alphabetic));
    extension == "md" || extension == "txt" && has_word(".set") || extension == "csv" && has_word("links")
}

/// Stores the name and the text of each file that has hand-ins.
pub(super) fn keep_files(files: &[[String; 2]]) -> Result<(), NotSaved> {
    store_or_remove(FILES, &files.concat().join(BETWEEN))
}

/// An earlier value must not come back in place of one that does not fit.
fn store_or_remove(key: &str, value: &str) -> Result<(), NotSaved> {
    storage::save_in_tab(key, value).inspect_err(|NotSaved| storage::remove_in_tab(key))
}

#[cfg(test)]
mod tests {
    use lab_lessons::Member;
    use lab_workshop::{Output, Pack};

    use super::*;

    #[test]
    fn links_of_a_packed_set_are_recognised_as_that_set() {
        let mut set = LessonSet::new("Monday");
        Member::of_course().take(2).try_for_each(|member| set.add(member)).expect("the titles differ");
        let mut pack = Pack::of_set(&set, "https://lab.example/").expect("it has a link");
        (0..pack.work_left(Output::Links)).try_for_each(|_| pack.prepare(Output::Links)).expect("all start");
        let mut input = Input::default();
        input
            .add_file(("links.csv".into(), pack.file(Output::Links, "").expect("it is ready")))
            .expect("it is read");
        assert_eq!(input.summary(), "Opened: “Monday”");
    }

    #[test]
    fn numbered_copy_of_a_set_file_is_used_and_other_names_are_only_suggested() {
        let link = LessonSet::whole_course().link().expect("it is small");
        for (name, expected) in [
            ("Monday.set (1).txt", (1, 0)),
            ("Monday.set(2).txt", (1, 0)),
            ("Monday.SET-2.txt", (1, 0)),
            ("Monday.set - Copy.txt", (1, 0)),
            ("links (1).csv", (1, 0)),
            ("Monday.txt", (0, 1)),
            ("P1.settings.txt", (0, 1)),
        ] {
            let mut input = Input::default();
            let _ = input.add_file((name.into(), link.clone().into()));
            assert_eq!((input.lesson_files.len(), input.offered.len()), expected, "{name}");
            assert!(input.files.is_empty());
        }
    }
}
