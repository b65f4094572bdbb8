//! Runs the cases in `tests/transcripts`. `docs/contributing/transcripts.md` describes their format.

#[path = "../../../lab-shell/tests/all/transcript/format.rs"]
mod format;

use std::path::Path;

use format::{Case, Step, Verdict};
use lab_import::Findings;
use lab_import::events::Time;
use lab_import::story::{Cause, Story, incidents};
use lab_session::Session;
use lab_shell::{Item, Shell};

use crate::support::{COLLECTOR, EVERY_LOG, LOGS, empty_lab, files_of, read, replay_of};

/// The day on which every lab starts.
const FIRST_DAY: &str = "2026-01-05 ";

#[test]
fn transcripts_are_up_to_date() {
    format::check_folder(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/transcripts"), run_case);
}

fn run_case(case: &Case) -> Verdict {
    let mut outputs = vec![Vec::new(); case.steps.len()];
    for run in case.runs() {
        let mut player = Player { shell: Shell::new(), lab: empty_lab(), files: Vec::new() };
        run.into_iter().for_each(|at| outputs[at] = player.perform(&case.steps[at]));
    }
    Verdict { outputs, problems: Vec::new() }
}

struct Player {
    shell: Shell,
    lab: Session,
    /// The names and texts of the files of the last `collect:`.
    files: Vec<(String, String)>,
}

impl Player {
    fn perform(&mut self, step: &Step) -> Vec<String> {
        let text = step.text.as_str();
        match step.keyword.as_str() {
            "#" => Vec::new(),
            "do>" => self.shell.run(text, &mut self.lab).items.iter().filter_map(error_line).collect(),
            "PS>" => self.shell.run(text, &mut self.lab).lines(),
            "why:" => Shell::new().run(&format!("Show-LabWhy {text} | Out-Null"), &mut self.lab).lines(),
            "collect:" => self.collect(text),
            "causes:" => describe_incidents(&self.import(text), Detail::Causes),
            "reasons:" => describe_incidents(&self.import(text), Detail::Reasons),
            "story:" => describe_incidents(&self.import(text), Detail::Story),
            "problems:" => describe_problems(&self.import(text)),
            "replay:" => self.replay(text),
            _ => panic!("unknown step: {}", step.source),
        }
    }

    fn collect(&mut self, list: &str) -> Vec<String> {
        let scripts = list.split(", ").map(|item| match item {
            "inventory" => COLLECTOR,
            "logs" => LOGS,
            "every log" => EVERY_LOG,
            command => command,
        });
        self.files = files_of(&mut self.lab, &Vec::from_iter(scripts));
        Vec::new()
    }

    fn import(&self, selection: &str) -> Findings {
        let mut files = self.files.clone();
        files.retain(|(name, _)| match selection {
            "all" => true,
            "logs" => name.ends_with(".log"),
            "inventory" => !name.ends_with(".log"),
            _ => panic!("'{selection}' is not all, logs or inventory"),
        });
        assert!(!files.is_empty(), "no files were collected for '{selection}'");
        read(&files)
    }

    /// Later steps run in the lab of the replay.
    fn replay(&mut self, selection: &str) -> Vec<String> {
        let replay = replay_of(&self.import(selection));
        (self.shell, self.lab) = (Shell::new(), replay.session);
        if replay.differences.is_empty() { vec!["[no differences]".to_owned()] } else { replay.differences }
    }
}

fn error_line(item: &Item) -> Option<String> {
    let Item::Error(error) = item else { return None };
    Some(format!("ERROR: {}", error.message))
}

/// How much of a story is recorded. Each level includes those before it.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Detail {
    /// The causes as data.
    Causes,
    /// The sentence of each cause, and what the files lack.
    Reasons,
    /// The consequences.
    Story,
}

/// Only the worst incident gets more detail than its causes.
fn describe_incidents(findings: &Findings, detail: Detail) -> Vec<String> {
    let mut lines = Vec::new();
    for (rank, incident) in incidents(findings).iter().enumerate() {
        let story = incident.story(findings);
        let (from, until) = (clock(incident.from), clock(incident.until));
        lines.push(format!("{}: {}", incident.harm.words(), incident.title));
        lines.push(format!("  {from} to {until}, quorum {}", describe_quorum(&story)));
        lines.extend(describe_story(&story, if rank == 0 { detail } else { Detail::Causes }));
    }
    if lines.is_empty() {
        lines.push("[no incident]".to_owned());
    }
    lines
}

fn describe_quorum(story: &Story) -> &'static str {
    match story.quorum_kept {
        Some(true) => "kept",
        Some(false) => "lost",
        None => "unknown",
    }
}

fn describe_story(story: &Story, detail: Detail) -> Vec<String> {
    let (causes, work) = story.causes_and_work();
    let labelled = causes.iter().map(|it| ("cause", it)).chain(work.iter().map(|it| ("work", it)));
    let mut lines = Vec::new();
    for (label, cause) in labelled {
        lines.push(format!("  {label} {}", describe_cause(cause)));
        lines.extend((detail >= Detail::Reasons).then(|| format!("    {}", cause.claim.sentence)));
    }
    if detail == Detail::Story {
        lines.push(format!("  {}", story.quorum_sentence()));
        lines.extend(story.claims.iter().map(|claim| format!("  {}", claim.sentence)));
    }
    if detail >= Detail::Reasons {
        lines.extend(story.missing.iter().map(|sentence| format!("  missing: {sentence}")));
    }
    lines
}

fn describe_cause(cause: &Cause) -> String {
    format!(
        "{:?} [{}] at {}, {:?}",
        cause.root_cause,
        cause.on.join(", "),
        clock(cause.from),
        cause.claim.confidence
    )
}

fn describe_problems(findings: &Findings) -> Vec<String> {
    findings.wrong_now().into_iter().flat_map(|it| [it.sentence, format!("  {}", it.advice)]).collect()
}

fn clock(time: Time) -> String {
    time.spoken().trim_start_matches(FIRST_DAY).trim_end_matches(" UTC").to_owned()
}
