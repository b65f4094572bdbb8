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

pub(crate) fn write(pack: &Pack, lab: &str) -> io::Result<Vec<u8>> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    let mut add = |name: &str, text: &str| {
        // The one large file is compressed already.
        zip.start_file(name, SimpleFileOptions::default().compression_method(CompressionMethod::STORE))?;
        zip.write_all(text.as_bytes())
    };
    add("imsmanifest.xml", &manifest(pack))?;
    add("index.html", &page(pack))?;
    add("scorm.js", include_str!("../files/scorm.js"))?;
    add("wolfpack.html", lab)?;
    Ok(zip.finish()?.into_inner())
}

fn manifest(pack: &Pack) -> String {
    let fingerprints = pack.lessons.iter().map(|it| it.member.lesson.fingerprint());
    fill_template(
        include_str!("../files/imsmanifest.xml"),
        &[("id", &fingerprints.fold(0, u32::wrapping_add).to_string()), ("title", &title(pack.title()))],
    )
}

fn page(pack: &Pack) -> String {
    let cost = pack.set.as_ref().and_then(|set| set.solution_cost);
    let cost = SolutionCost::NAMES.into_iter().find(|(_, named)| Some(*named) == cost);
    fill_template(
        include_str!("../files/scorm.html"),
        &[
            ("title", &title(pack.title())),
            ("lessons", &menu(pack)),
            ("switches", &cost.map(|(name, _)| format!("&amp;solution-cost={name}")).unwrap_or_default()),
        ],
    )
}

/// Neighbours of one chapter stand under its name.
fn menu(pack: &Pack) -> String {
    let group = |lessons: &[Prepared]| {
        let options: String = lessons.iter().map(|lesson| option(pack, lesson)).collect();
        match lessons[0].member.lesson.chapter.as_str() {
            "" => options,
            chapter => format!("<optgroup label=\"{}\">\n{options}</optgroup>\n", title(chapter)),
        }
    };
    let groups = pack.lessons.chunk_by(|one, next| one.member.lesson.chapter == next.member.lesson.chapter);
    groups.map(group).collect()
}

fn option(pack: &Pack, Prepared { member, links, .. }: &Prepared) -> String {
    format!(
        "<option value=\"{:08x}\" data-points=\"{}\"{} data-links=\"{}\">{}</option>\n",
        if pack.set.is_some() { identifier(member) } else { 0 },
        member.lesson.points(),
        if member.lesson.is_exam { " data-exam" } else { "" },
        links.join(" "),
        title(&member.lesson.title),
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
