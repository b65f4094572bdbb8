//! What was read, as sections of text that cite their files.

use lab_import::inventory::{Field, Kind, Problem, Row};
use lab_import::{FileReport, Findings, Source};

use crate::output;

pub(super) fn inventory(findings: &Findings) -> String {
    let file = |file: &FileReport| {
        let reads: Vec<String> = file.described().map(|(what, how)| format!("{what} '{how}'")).collect();
        format!("{}: {}", file.name, reads.join(", "))
    };
    let mut text = section("files", findings.files.iter().filter(|file| file.problem.is_none()).map(file));
    for (kind, title) in Kind::all() {
        let title = match kind {
            Kind::VirtualDisk => "virtual disks",
            Kind::VirtualAdapter => "virtual adapters",
            Kind::SmbLimit => "SMB limits",
            _ => title,
        };
        text += &section(title, findings.inventory.of(kind).map(|row| row_line(findings, row)));
    }
    text + &section("follows", findings.inventory.follows.clone())
        + &section("not said", findings.inventory.not_said.clone())
}

pub(super) fn wrong_now(findings: &Findings) -> String {
    let line = |it: Problem| with_sources(findings, &format!("{} {}", it.sentence, it.advice), &it.sources);
    section("wrong now", findings.wrong_now().into_iter().map(line))
}

fn row_line(findings: &Findings, row: &Row) -> String {
    let field = |field: &Field| {
        let mut text = if field.name == "name" {
            field.value.to_string()
        } else {
            format!("{} {}", field.name, field.value)
        };
        text.extend(field.is_cut.then_some(" (cut)"));
        text.extend(
            field
                .others
                .iter()
                .map(|(value, source)| format!(" (but {value} in {})", location(findings, source))),
        );
        text
    };
    let mut sources: Vec<&Source> = row.fields.iter().map(|field| &field.source).collect();
    sources.dedup_by_key(|source| source.file);
    with_sources(findings, &row.fields.iter().map(field).collect::<Vec<_>>().join(", "), sources)
}

pub(super) fn with_sources<'a>(
    findings: &Findings,
    text: &str,
    sources: impl IntoIterator<Item = &'a Source>,
) -> String {
    let places: String =
        sources.into_iter().take(3).map(|source| format!(" [{}]", location(findings, source))).collect();
    format!("{text}{places}")
}

fn location(findings: &Findings, source: &Source) -> String {
    format!("{}:{}", findings.files.get(source.file).map_or("", |file| &file.name), source.line)
}

pub(super) fn section(title: &str, lines: impl IntoIterator<Item = String>) -> String {
    let body: String = lines.into_iter().map(|line| format!("  {}\n", without_controls(&line))).collect();
    if body.is_empty() { body } else { format!("{}\n{body}\n", title.to_uppercase()) }
}

/// The first lines, and a last one that counts the rest.
pub(super) fn shortened(mut lines: Vec<String>, most: usize, hint: &str) -> Vec<String> {
    let rest = lines.drain(most.min(lines.len())..).count();
    lines.extend((rest > 0).then(|| format!("and {rest} more; {hint}")));
    lines
}

pub(crate) fn warn(sentence: &str) {
    output::note(&without_controls(sentence));
}

/// A name from a file must not send control codes to the terminal.
pub(super) fn without_controls(text: &str) -> String {
    text.replace(char::is_control, " ")
}
