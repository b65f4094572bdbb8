//! `wolfpack import`: reads an administrator's files and builds the lab that they describe.

mod log;
mod night;
mod rehearse;
mod text;

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

use lab_import::log::Log;
use lab_import::story::Lead;
use lab_import::{ClusterChoice, Findings, Reader};
use log::Excerpt;
pub(crate) use log::{LEVELS, Wanted};
use night::Night;
use serde_json::json;
pub(crate) use text::warn;
use text::without_controls;

use crate::input::{self, Input};
use crate::output::{self, Error};
use crate::{interrupt, plan};

/// The files that a command line names.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Files {
    pub(crate) inputs: Vec<Input>,
    /// The one to import, if the files hold several.
    pub(crate) cluster: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Format {
    Text,
    Json,
    Script,
    Report(plan::Layout),
    Lines(Wanted),
}

/// Reads the files, and warns of those that it cannot use.
fn read_files(files: &Files) -> Result<(Findings, Log), Error> {
    let mut reader = Reader::default();
    for input in &files.inputs {
        match input {
            Input::File(path) => read_path(path, &mut reader)?,
            Input::Standard => read(&input.to_string(), io::stdin().lock(), &mut reader)
                .map_err(|error| Error::File(input.to_string(), error.to_string()))?,
        }
    }
    let (mut findings, log) = reader.finish_with_log();
    if findings.files.is_empty() {
        return Err(Error::Other("the folder holds no files; name the one with the exports".into()));
    }
    let problems =
        findings.files.iter().filter_map(|file| Some(format!("{}: {}", file.name, file.problem.as_ref()?)));
    problems.chain(findings.inventory.unread.iter().cloned()).for_each(|why| warn(&why));
    if let Some(name) = files.cluster.as_ref().filter(|_| !is_useless(&findings)) {
        findings.choose_cluster(name).map_err(|why| Error::Other(without_controls(&why)))?;
    }
    Ok((findings, log))
}

fn is_useless(findings: &Findings) -> bool {
    findings.inventory.rows.is_empty()
        && findings.events.is_empty()
        && findings.files.iter().all(|file| file.problem.is_some())
}

/// Fails if no file is usable, or if the files hold several clusters and none is chosen.
pub(crate) fn read_findings(files: &Files) -> Result<Findings, Error> {
    let (findings, _) = read_files(files)?;
    if is_useless(&findings) {
        return Err(Error::Reported);
    }
    match choice_of_clusters(&findings).filter(|_| files.cluster.is_none()) {
        Some(sentence) => Err(Error::Other(without_controls(&sentence))),
        None => Ok(findings),
    }
}

/// `None` unless the files hold several clusters.
fn choice_of_clusters(findings: &Findings) -> Option<String> {
    let describe = |it: &ClusterChoice| format!("{} (hosts: {}, VMs: {})", it.name, it.hosts, it.vms);
    let clusters: Vec<String> = findings.clusters().iter().map(describe).collect();
    (clusters.len() > 1)
        .then(|| format!("choose one of these clusters with --cluster NAME: {}", clusters.join(", ")))
}

/// Fails only if no file is usable, because a folder usually holds unrelated files too.
pub(crate) fn import(files: &Files, format: &Format, incident: Option<usize>) -> Result<(), Error> {
    let (findings, log) = read_files(files)?;
    if let Some(sentence) = choice_of_clusters(&findings).filter(|_| files.cluster.is_none()) {
        warn(&sentence);
    }
    // The text and the report have it as the first thing that is wrong.
    if let Some(mixed) = findings.inventory.mixed_clusters()
        && !matches!(format, Format::Text | Format::Report(_))
    {
        warn(&format!("{} {}", mixed.sentence, mixed.advice));
    }
    let is_useless = is_useless(&findings);
    let night = Night::new(&findings, incident)?;
    // Lines are searched in the whole log, unless an incident is named.
    let told = night.incident().filter(|_| incident.is_some() || *format == Format::Text);
    let excerpt =
        Excerpt { findings: &findings, log: &log, range: told.map_or(0..log.len(), |it| log.around(it)) };
    output::stdout(&match format {
        Format::Json => json(&night, &excerpt),
        Format::Lines(wanted) if !log.is_empty() => return excerpt.print(wanted),
        _ if is_useless => String::new(),
        Format::Lines(_) => {
            return Err(Error::Other("the files hold no log; add events or a cluster.log".into()));
        }
        Format::Text => [
            text::wrong_now(&findings),
            night.text(&log),
            excerpt.text(),
            text::inventory(&findings),
            night.events_text(),
        ]
        .concat(),
        Format::Script => rehearse::script(findings)?,
        Format::Report(layout) => {
            interrupt::exit_cleanly_on_interrupt();
            plan::write(&plan::imported_source(&findings)?, &lab_planner::Options::default(), *layout)?
        }
    })?;
    if is_useless { Err(Error::Reported) } else { Ok(()) }
}

fn json(night: &Night<'_>, excerpt: &Excerpt<'_>) -> String {
    let (findings, story) = (excerpt.findings, night.story());
    let (mut json, unknown) = (findings.json_with(&story), excerpt.unknown_json());
    let leads = story.leads(findings, excerpt.log, night.incident());
    if !leads.is_empty() {
        let lead = |it: &Lead| json!({ "what": it.sentence, "file": findings.files[it.source.file].name, "line": it.source.line });
        json["leads"] = leads.iter().map(lead).collect();
    }
    if !unknown.is_empty() {
        json["notUnderstood"] = unknown.into();
    }
    format!("{json:#}\n")
}

fn read_path(path: &Path, reader: &mut Reader) -> Result<(), Error> {
    let name = path.display().to_string();
    let unreadable = |error: io::Error| input::unreadable(name.clone(), &error);
    if !path.is_dir() {
        return File::open(path).and_then(|file| read(&name, file, reader)).map_err(unreadable);
    }
    let mut paths = input::visible_entries(path).map_err(unreadable)?;
    // A symbolic link to a folder may form a cycle.
    paths.retain(|path| path.is_file() || path.is_dir() && !path.is_symlink());
    paths.iter().try_for_each(|path| read_path(path, reader))
}

fn read(name: &str, mut from: impl Read, reader: &mut Reader) -> io::Result<()> {
    reader.open(name);
    let mut piece = Vec::new();
    while from.by_ref().take(1 << 16).read_to_end(&mut piece)? > 0 {
        reader.feed(&piece);
        piece.clear();
    }
    Ok(())
}
