//! A SCORM 1.2 package: the one-file lab, and a page that frames it and talks to the learning platform.
//!
//! A whole set is one item, because platforms differ in how they combine the scores of several. By default Moodle takes
//! the highest (`mod/scorm/locallib.php`, `scorm_grade_user_attempt`).

use std::io::{self, Cursor, Write};

use lab_lessons::{Member, SolutionCost};
use lab_text::html;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use crate::pack::{Pack, Prepared};

/// The longest title that the schema allows (IMS Content Packaging 1.1.2, `titleType`).
const MOST_LETTERS: usize = 200;

/// What a package says about itself.
pub(crate) struct Package {
    pub(crate) id: u32,
    pub(crate) title: String,
    pub(crate) items: Vec<Item>,
    pub(crate) solution_cost: Option<SolutionCost>,
}

/// A lesson or an incident in the package's menu.
pub(crate) struct Item {
    pub(crate) id: u32,
    pub(crate) title: String,
    pub(crate) chapter: String,
    pub(crate) points: u32,
    /// Like an exam, it cannot be previewed or taken again.
    pub(crate) is_single_try: bool,
    /// One for each variant, from `#` on.
    pub(crate) links: Vec<String>,
}

impl Package {
    pub(crate) fn of(pack: &Pack) -> Self {
        let item = |Prepared { member, links, .. }: &Prepared| Item {
            id: if pack.set.is_some() { identifier(member) } else { 0 },
            title: member.lesson.title.clone(),
            chapter: member.lesson.chapter.clone(),
            points: member.lesson.points(),
            is_single_try: member.lesson.is_exam,
            links: links.clone(),
        };
        Self {
            id: pack.lessons.iter().map(|it| it.member.lesson.fingerprint()).fold(0, u32::wrapping_add),
            title: pack.title().to_owned(),
            items: pack.lessons.iter().map(item).collect(),
            solution_cost: pack.set.as_ref().and_then(|set| set.solution_cost),
        }
    }
}

pub(crate) fn write(package: &Package, lab: &str) -> Result<Vec<u8>, String> {
    zip(package, lab).map_err(|error| error.to_string())
}

fn zip(package: &Package, lab: &str) -> io::Result<Vec<u8>> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    let mut add = |name: &str, text: &str| {
        // The one large file is compressed already.
        zip.start_file(name, SimpleFileOptions::default().compression_method(CompressionMethod::STORE))?;
        zip.write_all(text.as_bytes())
    };
    add("imsmanifest.xml", &manifest(package))?;
    add("index.html", &page(package))?;
    add("scorm.js", include_str!("../files/scorm.js"))?;
    add("wolfpack.html", lab)?;
    Ok(zip.finish()?.into_inner())
}

fn manifest(package: &Package) -> String {
    fill_template(
        include_str!("../files/imsmanifest.xml"),
        &[("id", &package.id.to_string()), ("title", &title(&package.title))],
    )
}

fn page(package: &Package) -> String {
    let cost = SolutionCost::NAMES.into_iter().find(|(_, named)| Some(*named) == package.solution_cost);
    fill_template(
        include_str!("../files/scorm.html"),
        &[
            ("title", &title(&package.title)),
            ("lessons", &menu(&package.items)),
            ("switches", &cost.map(|(name, _)| format!("&amp;solution-cost={name}")).unwrap_or_default()),
        ],
    )
}

/// Neighbours of one chapter stand under its name.
fn menu(items: &[Item]) -> String {
    let group = |items: &[Item]| {
        let options: String = items.iter().map(option).collect();
        match items[0].chapter.as_str() {
            "" => options,
            chapter => format!("<optgroup label=\"{}\">\n{options}</optgroup>\n", title(chapter)),
        }
    };
    items.chunk_by(|one, next| one.chapter == next.chapter).map(group).collect()
}

fn option(item: &Item) -> String {
    format!(
        "<option value=\"{:08x}\" data-points=\"{}\"{} data-links=\"{}\">{}</option>\n",
        item.id,
        item.points,
        if item.is_single_try { " data-exam" } else { "" },
        item.links.join(" "),
        title(&item.title),
    )
}

/// A learner's results are saved under it, so it ignores the order and the text of a set's lessons. Their titles differ.
fn identifier(Member { name, lesson }: &Member) -> u32 {
    crc32fast::hash(name.unwrap_or(&lesson.title).as_bytes())
}

/// XML forbids control characters and two others, even as references.
fn title(text: &str) -> String {
    let is_allowed = |letter: &char| !letter.is_control() && !['\u{fffe}', '\u{ffff}'].contains(letter);
    html::escape(&crate::one_line(text).chars().filter(is_allowed).take(MOST_LETTERS).collect::<String>())
}

/// Replaces each `{name}` in one pass, so that nothing in a value is mistaken for another.
fn fill_template(template: &str, values: &[(&str, &str)]) -> String {
    let mut pieces = template.split('{');
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let known = values
            .iter()
            .find_map(|(name, value)| Some([*value, piece.strip_prefix(name)?.strip_prefix('}')?]));
        text.extend(known.unwrap_or(["{", piece]));
    }
    text
}
