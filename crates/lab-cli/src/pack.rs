//! `wolfpack lesson pack`: writes the files that a trainer hands out for a lesson or a set of lessons.

use std::env;
use std::path::{Path, PathBuf};

use lab_lessons::{Lesson, LessonSet, Member, SolutionCost};
use lab_workshop::mark::{Separator, csv};
use lab_workshop::{Output, Pack};

use crate::input::Input;
use crate::lesson::{self, Named};
use crate::out_file::{self, BYTE_ORDER_MARK};
use crate::output::{self, Error};
use crate::site;

/// The words of `--files`.
pub(crate) const FILES: [(&str, Output); 5] = [
    ("links", Output::Links),
    ("handout", Output::Handout),
    ("worksheet", Output::Worksheet),
    ("lab", Output::OneFile),
    ("scorm", Output::Scorm),
];

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Order {
    pub(crate) lessons: Vec<Input>,
    pub(crate) files: Vec<Output>,
    /// Empty if no file needs it.
    pub(crate) site: String,
    pub(crate) out: PathBuf,
    pub(crate) lab: Option<Input>,
    /// Makes `links.csv` a file for Excel. Without it the file is for programs: commas, and no byte order mark.
    pub(crate) separator: Option<Separator>,
    pub(crate) title: Option<String>,
    pub(crate) solution_cost: Option<SolutionCost>,
    pub(crate) short_name: Option<String>,
}

/// A lesson that starts is packed even if its test fails: a trainer may leave out the solution.
pub(crate) fn pack(order: Order) -> Result<(), Error> {
    let named = order.lessons.iter().map(lesson::look_up).collect::<Result<Vec<_>, _>>()?;
    let mut pack = begin(&order, &named)?;
    let lab = if order.files.iter().any(|file| file.holds_lab()) { find_lab(&order)? } else { None };
    order.lessons.iter().try_for_each(|lesson| refuse_overwriting_input(&order, lesson))?;
    for file in &order.files {
        (0..pack.work_left(*file)).try_for_each(|_| pack.prepare(*file)).map_err(Error::Other)?;
    }
    named.iter().for_each(test_and_warn);
    lab_workshop::site_warning(&order.site).into_iter().for_each(output::note);
    order.files.iter().find_map(|it| pack.warning(*it)).into_iter().for_each(output::note);
    // Nothing is written until all files are made.
    let mut files = Vec::new();
    let site_file = order.short_name.as_ref().map(|_| pack.site_file()).transpose().map_err(Error::Other)?;
    if let Some((name, text)) = &site_file {
        files.push((name.as_str(), site_file_bytes(&order, name, text)?));
    }
    let (possible, lacking): (Vec<Output>, _) =
        order.files.iter().partition(|it| lab.is_some() || !it.holds_lab());
    for file in possible {
        let bytes = match (file, order.separator) {
            (Output::Links, Some(separator)) => {
                pack.links().map(|links| format!("{BYTE_ORDER_MARK}{}", csv(&links, separator)).into())
            }
            _ => pack.file(file, lab.as_deref().unwrap_or_default()),
        };
        files.push((file.name(), bytes.map_err(Error::Other)?));
    }
    // New files beside the old ones would make a mixture of two workshops.
    if !lacking.is_empty() && files.iter().any(|(name, _)| order.out.join(name).exists()) {
        output::note(&format!("no file in {} was replaced", order.out.display()));
        return Err(no_lab(&lacking));
    }
    files.iter().try_for_each(|(name, bytes)| write(&order.out, name, bytes))?;
    if let Some((name, _)) = &site_file {
        output::note(&format!("the short address works once {name} is next to your site's index.html"));
    }
    if lacking.is_empty() { Ok(()) } else { Err(no_lab(&lacking)) }
}

/// A single lesson is packed by itself, unless it is given what only a set has.
fn begin(order: &Order, named: &[Named]) -> Result<Pack, Error> {
    let mut pack = match named {
        [Named::Lesson(_, member)] if order.title.is_none() && order.solution_cost.is_none() => {
            Pack::new(member.lesson.clone(), &order.site)
        }
        _ => {
            let mut set = lesson::join(named)?;
            set.title = order.title.clone().unwrap_or(set.title);
            set.solution_cost = match order.solution_cost {
                None => lesson::shared_cost(named)?,
                chosen => chosen,
            };
            Pack::of_set(&set, &order.site).map_err(Error::Other)?
        }
    };
    order.short_name.iter().try_for_each(|name| pack.shorten(name)).map_err(Error::Usage)?;
    Ok(pack)
}

/// Lessons from the course have already been tested.
fn test_and_warn(named: &Named) {
    if let Named::Lesson(file, Member { name: None, lesson }) = named
        && !lesson.is_exam
    {
        match lesson::test_one(file) {
            Ok((_, warnings)) if warnings.is_empty() => (),
            Ok((_, warnings)) => {
                output::stderr(&format!("wolfpack: {} passes its test with warnings.\n{warnings}", file.name))
            }
            Err(error) => {
                output::stderr(&format!("wolfpack: warning: the lesson does not pass its test.\n{error}"))
            }
        }
    }
}

/// Printed addresses lead to an older file of this name, so only a later version of it may take its place.
fn site_file_bytes(order: &Order, name: &str, text: &str) -> Result<Vec<u8>, Error> {
    let path = order.out.join(name);
    let old = Input::File(path.clone());
    // The trainer's own lesson file stays as it is.
    if Lesson::read(text).is_ok() && order.lessons.iter().any(|it| it.is_at(&path)) {
        return old.bytes();
    }
    if path.exists() && old.read().ok().and_then(|old| titles(&old.text, order)) != titles(text, order) {
        return Err(Error::Usage(format!(
            "--short would overwrite {old}, which is another lesson or set; remove it, or choose another name"
        )));
    }
    Ok(text.into())
}

/// What identifies a lesson or a set: its title. Without `--title`, only its lessons tell one set from another.
fn titles(text: &str, order: &Order) -> Option<Vec<String>> {
    if let Ok(lesson) = Lesson::read(text) {
        return Some(vec![lesson.title]);
    }
    let set = LessonSet::read(text).ok()?;
    let lessons = set.members().iter().filter(|_| order.title.is_none()).map(|it| it.lesson.title.clone());
    Some(lessons.chain([set.title.clone()]).collect())
}

fn refuse_overwriting_input(order: &Order, input: &Input) -> Result<(), Error> {
    if order.files.iter().any(|file| input.is_at(&order.out.join(file.name()))) {
        return Err(Error::Usage(format!(
            "--out would overwrite {input}, which is an input of this command; name another folder"
        )));
    }
    Ok(())
}

pub(crate) fn write(out: &Path, name: &str, bytes: &[u8]) -> Result<(), Error> {
    output::stdout(&format!("{}\n", out_file::write_into(out, name, bytes)?.display()))
}

pub(crate) fn no_lab(files: &[Output]) -> Error {
    let names: Vec<&str> = files.iter().map(|file| file.name()).collect();
    Error::Other(format!(
        "{} {} not written, because the lab itself was not found. Take wolfpack.html from a release or your site, or run `cargo xtask build`, and name that file with --lab.",
        names.join(" and "),
        if names.len() == 1 { "was" } else { "were" }
    ))
}

fn find_lab(order: &Order) -> Result<Option<String>, Error> {
    let nearest = (order.lab.is_none() && site::embedded_lab()?.is_none()).then(nearest_lab).flatten();
    order
        .lab
        .iter()
        .chain(&nearest.map(Input::File))
        .try_for_each(|it| refuse_overwriting_input(order, it))?;
    lab_text(order.lab.as_ref())
}

/// The text of the lab that was named, or else of the one in this program, or else of the nearest one.
pub(crate) fn lab_text(named: Option<&Input>) -> Result<Option<String>, Error> {
    if named.is_none()
        && let Some(lab) = site::embedded_lab()?
    {
        return Ok(Some(lab));
    }
    let nearest = nearest_lab().map(Input::File);
    named.or(nearest.as_ref()).map(|file| Ok(file.read()?.text)).transpose()
}

/// Looks for the lab next to the program, in a site beside it, and in the source tree that built it.
fn nearest_lab() -> Option<PathBuf> {
    let program = env::current_exe().ok()?;
    let folders = [".", "site", "../../dist"].map(|folder| program.with_file_name(folder));
    let files = folders.into_iter().chain(["dist".into()]).map(|folder| folder.join(Output::OneFile.name()));
    files.into_iter().find(|file| file.is_file())
}
