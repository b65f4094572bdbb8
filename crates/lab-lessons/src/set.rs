//! A set: lessons that a trainer has chosen, with an order and a title. Its link is `#set-x1.…`.
//!
//! The link holds only a code for the name of a course lesson, so it is short and always opens the current text.
//! A trainer's own lessons are included in full. Each lesson keeps its own address, and the browser remembers its set.

use std::rc::Rc;

use lab_session::link::{LinkError, MAX_TEXT, Part, lesson as link};
use serde::{Deserialize, Serialize};

use crate::saved::to_message;
use crate::{Lesson, Question, SolutionCost, course};

/// Precedes the frame of a lesson link.
const PREFIX: &str = "set-";

/// Begins the payload. As the first field of an attempt it is no UTF-8, so that neither is read as the other.
const MARK: [u8; 3] = [2, 0xff, b's'];

const MOST_LESSONS: usize = 100;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonSet {
    pub title: String,
    /// Replaces the `solution-cost` of every lesson.
    pub solution_cost: Option<SolutionCost>,
    /// The variant that its link opens, from 1. A lesson with fewer variants wraps around.
    pub variant: u32,
    members: Vec<Member>,
}

/// A lesson of a set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    /// Its name in the course; `None` for a trainer's own lesson.
    pub name: Option<&'static str>,
    pub lesson: Rc<Lesson>,
}

/// The contents of the link. The order of fields and variants is the format; new variants go at the end.
#[derive(Serialize, Deserialize)]
struct Wire {
    title: String,
    /// The name of the cost in a lesson file, or empty.
    solution_cost: String,
    variant: u32,
    members: Vec<WireMember>,
}

#[derive(Serialize, Deserialize)]
enum WireMember {
    Name(String),
    Source(String),
    /// With names, the link of the whole course would be too long for a QR code.
    CodeOfName([u8; 4]),
}

fn code_of(name: &str) -> [u8; 4] {
    crc32fast::hash(name.as_bytes()).to_le_bytes()
}

impl Member {
    /// The lesson with this name in the course.
    pub fn named(name: &str) -> Option<Self> {
        let (file, text) = course::FILES.iter().find(|(file, _)| course::name_of(file) == name)?;
        Some(Self { name: Some(course::name_of(file)), lesson: Lesson::read(text).ok()?.into() })
    }

    pub fn own(lesson: Rc<Lesson>) -> Self {
        Self { name: None, lesson }
    }

    /// The lesson of the course that has exactly this text, or else an own one.
    pub fn of(lesson: Rc<Lesson>) -> Self {
        let fingerprint = lesson.fingerprint();
        Self::of_course()
            .find(|it| it.lesson.fingerprint() == fingerprint)
            .unwrap_or_else(|| Self::own(lesson))
    }

    /// All lessons of the course.
    pub fn of_course() -> impl Iterator<Item = Self> {
        course::lessons().map(|(name, lesson)| Self { name: Some(name), lesson: lesson.into() })
    }

    /// Whether an attempt at `lesson` is one at this member. It may hold an earlier text of a lesson of the course.
    pub fn is(&self, lesson: &Lesson) -> bool {
        self.lesson.title == lesson.title
            && (self.name.is_some() || self.lesson.fingerprint() == lesson.fingerprint())
    }

    /// Whether `lesson` is another text of this own lesson, as after a correction. Marking knows it by its title.
    pub fn has_other_text(&self, lesson: &Lesson) -> bool {
        self.lesson.title == lesson.title && !self.is(lesson)
    }
}

impl Default for LessonSet {
    fn default() -> Self {
        Self::new("Failover clusters with Wolfpack")
    }
}

impl LessonSet {
    /// The longest title, in characters.
    pub const MOST_LETTERS: usize = 120;

    /// A set without lessons.
    pub fn new(title: &str) -> Self {
        Self { title: title.to_owned(), solution_cost: None, variant: 1, members: Vec::new() }
    }

    pub fn whole_course() -> Self {
        Self { members: Member::of_course().collect(), ..Self::default() }
    }

    pub fn members(&self) -> &[Member] {
        &self.members
    }

    /// Adds a lesson at the end.
    ///
    /// # Errors
    /// When the set is full, or has a lesson with this title: progress and marks go by the title.
    pub fn add(&mut self, member: Member) -> Result<(), String> {
        let title = &member.lesson.title;
        if self.members.iter().any(|other| other.lesson.title == *title) {
            return Err(format!("Two lessons have the title '{title}'. Leave one out, or change its title."));
        }
        if self.members.len() == MOST_LESSONS {
            return Err(format!("A set holds at most {MOST_LESSONS} lessons. Divide it into several."));
        }
        self.members.push(member);
        Ok(())
    }

    pub fn retain(&mut self, keeps: impl FnMut(&Member) -> bool) {
        self.members.retain(keeps);
    }

    /// Moves the lesson at index `from` to index `to`, if both exist.
    pub fn reorder(&mut self, from: usize, to: usize) {
        if from.max(to) < self.members.len() {
            let member = self.members.remove(from);
            self.members.insert(to, member);
        }
    }

    /// The index of the member that an attempt at `lesson` belongs to.
    pub fn position(&self, lesson: &Lesson) -> Option<usize> {
        self.members.iter().position(|member| member.is(lesson))
    }

    /// Whether an exam of the set asks this question, and is not among the `finished` lessons.
    pub fn will_ask(&self, question: &Question, finished: &[&Lesson]) -> bool {
        let is_ahead = |it: &&Member| it.lesson.is_exam && !finished.iter().any(|done| it.is(done));
        let steps = self.members.iter().filter(is_ahead).flat_map(|it| &it.lesson.steps);
        steps.flat_map(|step| &step.question).any(|asked| asked.asks == question.asks)
    }

    /// The variant in which the set opens this lesson.
    pub fn variant_of(&self, lesson: &Lesson) -> u32 {
        self.variant.saturating_sub(1) % lesson.variants + 1
    }

    /// The address that opens a member, from `#` on.
    pub fn address(&self, Member { name, lesson }: &Member) -> String {
        match (name, self.variant_of(lesson)) {
            (Some(name), 1) => format!("#lesson-{name}"),
            (Some(name), variant) => format!("#lesson-{name}/{variant}"),
            // A lesson that fits into a set's link also fits into a link of its own.
            (None, variant) => lesson.link(variant).unwrap_or_default(),
        }
    }

    /// The link, from `#` on.
    ///
    /// # Errors
    /// When the set is incomplete, or too large.
    pub fn link(&self) -> Result<String, String> {
        self.require_complete()?;
        self.draft_link()
    }

    /// Like [`Self::link`], for a set that may still lack its title or its lessons.
    ///
    /// # Errors
    /// When the set is too large.
    pub fn draft_link(&self) -> Result<String, String> {
        let member = |Member { name, lesson }: &Member| match name {
            Some(name) => WireMember::CodeOfName(code_of(name)),
            None => WireMember::Source(lesson.source.clone()),
        };
        let cost = SolutionCost::NAMES.into_iter().find(|(_, cost)| Some(*cost) == self.solution_cost);
        let wire = Wire {
            title: self.title.clone(),
            solution_cost: cost.map_or("", |(name, _)| name).to_owned(),
            variant: self.variant,
            members: self.members.iter().map(member).collect(),
        };
        let mut bytes = MARK.to_vec();
        postcard::to_extend(&wire, &mut bytes).expect("it can be written into memory");
        let frame = link::wrap(&bytes).ok().filter(|frame| frame.len() <= MAX_TEXT).ok_or(
            "The set is too large for a link, which holds 1 MiB. Divide your own lessons among several sets.",
        )?;
        Ok(frame.replacen('#', &format!("#{PREFIX}"), 1))
    }

    /// Whether a text holds the link of a set, intact or not, or is a `links.csv`.
    pub fn is_in(text: &str) -> bool {
        frame_in(text).is_some() || is_list_of_links(text)
    }

    /// Reads the first link of a set in a text; runs nothing.
    ///
    /// # Errors
    /// A sentence that says what is wrong with the link.
    pub fn read(text: &str) -> Result<Self, String> {
        let set = Self::read_draft(text)?;
        set.require_complete()?;
        Ok(set)
    }

    /// Reads a [`Self::draft_link`].
    ///
    /// # Errors
    /// A sentence that says what is wrong with the link.
    pub fn read_draft(text: &str) -> Result<Self, String> {
        let frame = frame_in(text).ok_or(if is_list_of_links(text) {
            "These links hold no set, only a short address or a single lesson. Use the .set.txt or the lesson file."
        } else {
            "This is not the link of a set, because it does not contain '#set-x1.'."
        })?;
        let bytes = link::unwrap(frame).map_err(to_message)?;
        let damaged = || LinkError::Damaged(Part::Tables).to_string();
        let wire: Wire =
            bytes.strip_prefix(&MARK).and_then(|rest| postcard::from_bytes(rest).ok()).ok_or_else(damaged)?;
        let cost = SolutionCost::NAMES.into_iter().find(|(name, _)| *name == wire.solution_cost);
        if wire.variant == 0 || cost.is_none() && !wire.solution_cost.is_empty() {
            return Err(damaged());
        }
        let mut set = Self {
            solution_cost: cost.map(|(_, cost)| cost),
            variant: wire.variant,
            ..Self::new(&wire.title)
        };
        wire.members.iter().try_for_each(|member| set.add(member.read()?))?;
        Ok(set)
    }

    fn require_complete(&self) -> Result<(), String> {
        if self.members.is_empty() {
            Err("The set has no lessons. Choose at least one.".into())
        } else if self.title.trim().is_empty() || self.title.chars().count() > Self::MOST_LETTERS {
            Err(format!("The set needs a title of 1 to {} characters.", Self::MOST_LETTERS))
        } else {
            Ok(())
        }
    }
}

fn is_list_of_links(text: &str) -> bool {
    ["Variant,Link", "Variant;Link"].iter().any(|head| text.trim_start_matches('\u{feff}').starts_with(head))
}

impl WireMember {
    fn read(&self) -> Result<Member, String> {
        let code = match self {
            Self::Name(name) => code_of(name),
            Self::CodeOfName(code) => *code,
            Self::Source(text) => {
                return Lesson::read(text).map(|it| Member::own(it.into())).map_err(to_message);
            }
        };
        let mut names = course::FILES.iter().map(|(file, _)| course::name_of(file));
        let member = names.find(|name| code_of(name) == code).and_then(Member::named);
        member.ok_or_else(|| {
            "The set has a lesson that this version of the lab lacks. Reload to update.".into()
        })
    }
}

/// The text from the frame of the first link on, up to the next link.
fn frame_in(text: &str) -> Option<&str> {
    let is_head = |rest: &str| matches!(rest.as_bytes(), [b'x', b'0'..=b'9', b'.' | b'%', ..]);
    let rest = text.match_indices(PREFIX).map(|(at, _)| &text[at + PREFIX.len()..]).find(|it| is_head(it))?;
    rest.split('#').next()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Saved;

    fn monday() -> LessonSet {
        let own = Lesson::read(include_str!("../../../docs/scripts/sql1.lesson.md")).expect("it is a lesson");
        let mut set =
            LessonSet { solution_cost: Some(SolutionCost::Half), variant: 5, ..LessonSet::new("Monday") };
        let members = [Member::own(own.into())].into_iter().chain(Member::named("moving-a-vm"));
        members.into_iter().try_for_each(|member| set.add(member)).expect("the titles differ");
        set
    }

    #[test]
    fn a_link_to_a_lesson_set_is_found_in_an_email() {
        let (set, link) = (monday(), monday().link().expect("it is small"));
        let scanned =
            format!("https://scan.example/?url=lab{}&id=1", link.replace('#', "%23").replace('~', "%7E"));
        for text in [&link, &scanned, &format!("Our set-up: {}\r\n> {}.", &link[..70], &link[70..])] {
            assert_eq!(LessonSet::read(text).as_ref(), Ok(&set), "{text}");
        }
        assert!(Saved::read(&link).is_err());
        assert!(LessonSet::read(&link[..70]).is_err_and(|why| why.contains("cut off")));
        assert_eq!(Saved::read(&set.address(&set.members[0])).map(|it| it.variant), Ok(2));
    }

    #[test]
    fn a_corrected_lesson_is_matched_by_its_title() {
        let own = &monday().members[0];
        let fits =
            |old, new| own.has_other_text(&Lesson::read(&own.lesson.source.replace(old, new)).unwrap());
        assert!(fits("2 points", "3 points"));
        assert!(!fits("2 points", "2  points") && !fits("title: ", "title: New "));
    }

    #[test]
    fn a_set_identifies_the_questions_used_by_its_unfinished_exam() {
        let (mut set, exam) = (monday(), crate::exam::Exam::whole(1).lesson().unwrap());
        set.add(Member::own(exam.clone().into())).unwrap();
        let forms: Vec<_> = course::lessons().flat_map(|(_, it)| it.steps).flat_map(|it| it.again).collect();
        let asked = |finished: &Lesson| forms.iter().filter(|it| set.will_ask(it, &[finished])).count();
        assert_eq!((asked(&set.members[0].lesson), asked(&exam)), (exam.questions_and_tasks().0, 0));
    }

    #[test]
    fn an_incomplete_set_is_read_only_as_a_draft() {
        for set in [LessonSet::default(), LessonSet { title: String::new(), ..monday() }] {
            let link = set.draft_link().expect("it is small");
            assert!(LessonSet::read(&link).is_err());
            assert_eq!(LessonSet::read_draft(&link), Ok(set));
        }
    }

    #[test]
    fn a_set_needs_a_title_and_lessons_with_different_titles() {
        assert!(LessonSet::default().link().is_err());
        assert!(LessonSet { title: " ".into(), ..monday() }.link().is_err());
        assert!(monday().add(monday().members[1].clone()).is_err());
    }
}
