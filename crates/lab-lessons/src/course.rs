//! The course that comes with the lab: the files of `course/`, in the order of their numbers.

use crate::Lesson;
use crate::format::lesson::fingerprint_of;

/// The name and the text of each file.
pub const FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/course.rs"));

/// The released texts that have changed since, each named `RELEASE/FILE`. Most hand-ins name their text only by its fingerprint.
const EARLIER: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/earlier.rs"));

/// What the course teaches. An exam spreads its questions over these, and reports by them.
pub(crate) const SKILLS: [&str; 10] = [
    "Move VMs",
    "Choose quorum and witness",
    "Plan cluster networks",
    "Provide shared storage",
    "Build and validate a cluster",
    "Patch and recover hosts",
    "Place VMs",
    "Run guest clusters",
    "Run a cloud above a cluster",
    "Recover from the loss of a site",
];

/// `moving-a-vm` for `010-moving-a-vm.lesson.md`. Addresses and saved progress use it, so files can be renumbered.
pub fn name_of(file: &str) -> &str {
    file.split_once('/')
        .map_or(file, |(_, file)| file)
        .trim_end_matches(".lesson.md")
        .trim_start_matches(|letter: char| letter.is_ascii_digit())
        .trim_start_matches('-')
}

pub fn lessons() -> impl Iterator<Item = (&'static str, Lesson)> {
    FILES.iter().filter_map(read)
}

fn read((file, text): &(&'static str, &str)) -> Option<(&'static str, Lesson)> {
    Some((name_of(file), Lesson::read(text).ok()?))
}

/// The lesson with exactly this text, today or in an earlier release; see [`Lesson::fingerprint`].
pub fn with_fingerprint(fingerprint: u32) -> Option<(&'static str, Lesson)> {
    FILES.iter().chain(EARLIER).filter_map(read).find(|(_, lesson)| lesson.fingerprint() == fingerprint)
}

/// For a copy of a released text that has changed since: the commit of that release.
pub(crate) fn release_of(lesson: &Lesson) -> Option<&'static str> {
    let has_title = |text: &str| text.lines().take(3).any(|line| line.ends_with(lesson.title.as_str()));
    let (file, _) =
        EARLIER.iter().find(|(_, text)| has_title(text) && fingerprint_of(text) == lesson.fingerprint())?;
    file.split('/').next()
}

/// The fingerprint of every text, today's and earlier ones, with the name of its lesson.
pub fn names_by_fingerprint() -> Vec<(u32, &'static str)> {
    FILES.iter().chain(EARLIER).map(|(file, text)| (fingerprint_of(text), name_of(file))).collect()
}

/// The next lesson of the course.
pub fn after(lesson: &Lesson) -> Option<(&'static str, Lesson)> {
    match &lesson.next {
        Some(next) => lessons().find(|(name, _)| name == next),
        None => lessons().skip_while(|(_, other)| other.title != lesson.title).nth(1),
    }
}

#[cfg(test)]
mod order;
#[cfg(test)]
mod rules;
