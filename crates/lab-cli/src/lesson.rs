//! `wolfpack lesson test` and `lesson list`, and the lessons that a word of the command line stands for.

use std::rc::Rc;

use lab_lessons::exam::{self, Exam};
use lab_lessons::{Lesson, LessonError, LessonSet, Member, SolutionCost, course, selftest};
use lab_workshop::file_stem;

use crate::input::{Input, NamedText};
use crate::output::{self, Error};

/// The name of the whole course.
pub(crate) const COURSE: &str = "course";

/// What one word stands for.
pub(crate) enum Named {
    Lesson(NamedText, Member),
    /// The course, a chapter, or a set that was made earlier.
    Set(LessonSet),
}

impl Named {
    fn members(&self) -> &[Member] {
        match self {
            Self::Lesson(_, member) => std::slice::from_ref(member),
            Self::Set(set) => set.members(),
        }
    }

    fn cost_of_set(&self) -> Option<SolutionCost> {
        if let Self::Set(set) = self { set.solution_cost } else { None }
    }
}

/// Tests these files, or the whole course if none is given. A failing lesson does not stop the others.
pub(crate) fn test(files: &[Input]) -> Result<(), Error> {
    let course = course::FILES.iter().filter(|_| files.is_empty());
    let course =
        course.map(|(name, text)| Ok(NamedText { name: (*name).to_owned(), text: (*text).to_owned() }));
    let mut result = Ok(());
    for file in files.iter().flat_map(texts_to_test).chain(course) {
        match file.and_then(|file| test_one(&file)) {
            Ok((line, warnings)) => output::stdout(&(line + &warnings))?,
            Err(error) => {
                output::report(&error);
                result = Err(Error::Reported);
            }
        }
    }
    result
}

/// A set stands for its lessons.
fn texts_to_test(input: &Input) -> Vec<Result<NamedText, Error>> {
    let of_member = |it: &Member| {
        Ok(NamedText { name: format!("{input}, {}", it.lesson.title), text: it.lesson.source.clone() })
    };
    match look_up(input) {
        Ok(Named::Set(set)) => set.members().iter().map(of_member).collect(),
        Ok(Named::Lesson(file, _)) => vec![Ok(file)],
        Err(error) => vec![Err(error)],
    }
}

/// Prints the name of the course, of each chapter and of each lesson.
pub(crate) fn list() -> Result<(), Error> {
    let whole = LessonSet::whole_course();
    let mut rows = vec![(COURSE.to_owned(), "The whole course".to_owned(), minutes(whole.members()))];
    for members in whole.members().chunk_by(|one, next| one.lesson.chapter == next.lesson.chapter) {
        let chapter = &members[0].lesson.chapter;
        rows.push((format!("  {}", chapter_name(chapter)), format!("Chapter: {chapter}"), minutes(members)));
        rows.extend(members.iter().map(|Member { name, lesson }| {
            (format!("    {}", name.unwrap_or_default()), lesson.title.clone(), lesson.minutes)
        }));
    }
    let width = rows.iter().map(|(name, ..)| name.len()).max().unwrap_or_default();
    let line = |(name, title, minutes): &(String, String, u32)| {
        format!("{name:width$}  {minutes:>3} min  {title}\n")
    };
    output::stdout(&rows.iter().map(line).collect::<String>())
}

fn minutes(members: &[Member]) -> u32 {
    members.iter().map(|member| member.lesson.minutes).sum()
}

fn chapter_name(title: &str) -> String {
    file_stem(title).to_lowercase()
}

/// The text of a file, or else of the lesson or the exam that has this name in the course.
pub(crate) fn text(input: &Input) -> Result<NamedText, Error> {
    input.read().or_else(|error| {
        let name = input.to_string();
        let lesson = match Member::named(&name) {
            Some(member) => member.lesson,
            None if name.starts_with(exam::PREFIX) && is_bare(&name) => {
                Exam::parse(&name).and_then(|exam| exam.lesson()).map_err(Error::Other)?.into()
            }
            None => return Err(error),
        };
        Ok(NamedText { name, text: lesson.source.clone() })
    })
}

/// Whether a word is meant as a name rather than as a path.
fn is_bare(word: &str) -> bool {
    !word.contains(['.', '/', '\\'])
}

/// A file comes before a name of the course.
pub(crate) fn look_up(input: &Input) -> Result<Named, Error> {
    let file = match text(input) {
        Ok(file) => file,
        Err(error) => return set_named(&input.to_string(), error).map(Named::Set),
    };
    match read(&file) {
        Ok(lesson) => Ok(Named::Lesson(file, Member::of(lesson))),
        Err(_) if LessonSet::is_in(&file.text) => LessonSet::read(&file.text)
            .map(Named::Set)
            .map_err(|why| Error::Other(format!("{}: {why}", file.name))),
        Err(error) => Err(error),
    }
}

/// `not_read` says why the word is no lesson.
fn set_named(word: &str, not_read: Error) -> Result<LessonSet, Error> {
    if LessonSet::is_in(word) {
        return LessonSet::read(word).map_err(Error::Other);
    }
    let mut set = LessonSet::whole_course();
    if word == COURSE {
        return Ok(set);
    }
    set.retain(|member| chapter_name(&member.lesson.chapter) == chapter_name(word));
    match (set.members().first(), not_read) {
        (Some(first), _) => set.title = first.lesson.chapter.clone(),
        (None, Error::File(name, why)) if is_bare(word) => {
            return Err(Error::File(
                name,
                format!("{why}; it is not a name from `wolfpack lesson list` either"),
            ));
        }
        (None, error) => return Err(error),
    }
    Ok(set)
}

/// One set of all these lessons. A set by itself keeps its title.
pub(crate) fn join(named: &[Named]) -> Result<LessonSet, Error> {
    let mut joined = match named {
        [Named::Set(set)] => return Ok(set.clone()),
        [Named::Lesson(_, only)] => LessonSet::new(&only.lesson.title),
        _ => LessonSet::default(),
    };
    named.iter().flat_map(Named::members).try_for_each(|it| joined.add(it.clone())).map_err(Error::Other)?;
    Ok(joined)
}

/// The cost of solutions for one set of all these, under which each lesson keeps the cost that it has.
pub(crate) fn shared_cost(named: &[Named]) -> Result<Option<SolutionCost>, Error> {
    let keeps = |shared: &Option<SolutionCost>| {
        named.iter().all(|one| {
            let mut own = one.members().iter().map(|it| it.lesson.solution_cost);
            own.all(|own| shared.unwrap_or(own) == one.cost_of_set().unwrap_or(own))
        })
    };
    let refusal = "these have different solution costs; choose one with --solution-cost";
    [named.iter().find_map(Named::cost_of_set), None]
        .into_iter()
        .find(keeps)
        .ok_or_else(|| Error::Usage(refusal.into()))
}

pub(crate) fn read(file: &NamedText) -> Result<Rc<Lesson>, Error> {
    Lesson::read(&file.text).map(Rc::new).map_err(|error| Error::Lesson(file.name.clone(), error))
}

/// Tests every variant and returns a line with the result, and one for each warning.
pub(crate) fn test_one(file: &NamedText) -> Result<(String, String), Error> {
    let (lesson, mut wrong_ways, mut warnings) = (read(file)?, 0, Vec::new());
    for variant in 1..=lesson.variants {
        let in_variant =
            |error: LessonError| Error::Lesson(file.name.clone(), error.in_variant(&lesson, variant));
        lesson.link(variant).map_err(|error| Error::Lesson(file.name.clone(), error))?;
        wrong_ways +=
            selftest::test_with_warnings(&lesson, variant, &mut warnings).map_err(in_variant)?.wrong_ways;
    }
    let warnings = warnings.iter().map(|it| format!("  Warning: {it}\n")).collect::<Vec<_>>().concat();
    let line = format!(
        "{}: ok (variants: {}, points: {}, wrong ways answered: {wrong_ways})\n",
        file.name,
        lesson.variants,
        lesson.points()
    );
    Ok((line, warnings))
}
