//! Labs, the files that are collected from them, and the import of those files.

use lab_import::story::{Story, explain};
use lab_import::{Findings, Reader};
use lab_planner::{Options, Planning, Report, Source, Topic};
use lab_rehearsal::plan::Plan;
use lab_rehearsal::replay::{Replay, Replaying};
use lab_session::{Session, Start};
use lab_shell::{Offer, Shell};
use lab_world::preset::Preset;

pub(crate) const COLLECTOR: &str = include_str!("../../../../docs/scripts/Get-ClusterInventory.ps1");
pub(crate) const LOGS: &str = "Get-ClusterLog -Destination .";
/// Also fetches the log of a node that is cut off.
pub(crate) const EVERY_LOG: &str = "$LabAccessPreference = 'Direct'; Get-ClusterLog -Destination .";

pub(crate) fn empty_lab() -> Session {
    Session::new(Start { preset: Preset::Empty, seed: 1 })
}

pub(crate) fn lab_after(script: &str) -> Session {
    let mut lab = empty_lab();
    Shell::new().run(script, &mut lab);
    lab
}

/// The names and texts of the files that these scripts write in a new console.
pub(crate) fn files_of(lab: &mut Session, scripts: &[&str]) -> Vec<(String, String)> {
    let mut shell = Shell::new();
    scripts.iter().for_each(|script| drop(shell.run(script, lab)));
    let file = |it| if let Offer::File { path, text } = it { Some((path, text.to_string())) } else { None };
    shell.take_offers().into_iter().filter_map(file).collect()
}

pub(crate) fn read(files: &[(impl AsRef<str>, impl AsRef<str>)]) -> Findings {
    let mut reader = Reader::default();
    for (name, text) in files {
        reader.open(name.as_ref());
        reader.feed(text.as_ref().as_bytes());
    }
    reader.finish()
}

/// Imports a night three times: from all files, from the cluster logs alone, and from the inventory alone.
pub(crate) fn findings(preset: &str, night: &str) -> [Findings; 3] {
    let mut lab = lab_after(&format!(
        "Use-LabPreset {preset}; New-LabRole APP -Node N1; Wait-Lab 1h; {night}; Wait-Lab 10m"
    ));
    let files = files_of(&mut lab, &[COLLECTOR, LOGS]);
    [&files[..], &files[1..], &files[..1]].map(read)
}

/// Every sentence of a story, one on each line.
pub(crate) fn text(story: &Story) -> String {
    let claims = story.causes.iter().map(|it| &it.claim).chain(&story.claims);
    claims.map(|it| &it.sentence).chain(&story.missing).cloned().collect::<Vec<_>>().join("\n")
}

pub(crate) fn replay_of(findings: &Findings) -> Replay {
    let story = explain(findings);
    let lab = Plan::of(findings).before_incident(findings, &story).begin().finish().expect("it can be built");
    let mut replaying = Replaying::new(lab, findings, &story).expect("it has a cause");
    run_to_end(|| replaying.advance())
}

pub(crate) fn run_to_end<T>(advance: impl FnMut() -> Option<T>) -> T {
    std::iter::repeat_with(advance).take(1_000_000).flatten().next().expect("the work ends")
}

#[track_caller]
pub(crate) fn assert_has(text: &str, words: &str) {
    assert!(text.contains(words), "{text}");
}

/// The plan of a lab that was built from `plan`, and its source.
pub(crate) fn report_with_source(
    lab: &Session,
    findings: &Findings,
    plan: &Plan,
) -> Result<(Report, Source), String> {
    let source = lab_rehearsal::planner_source(lab, findings, plan, &[])?;
    Ok((Planning::new(&source, &Options::default()).finish()?, source))
}

pub(crate) fn report_of(findings: &Findings, plan: &Plan) -> Result<Report, String> {
    Ok(report_with_source(&plan.begin().finish()?, findings, plan)?.0)
}

/// Empty if the report has no such section.
pub(crate) fn sentences(report: &Report, topic: Topic) -> String {
    report.section(topic).map(|section| section.sentences.join(" ")).unwrap_or_default()
}

pub(crate) fn rows(report: &Report, topic: Topic) -> Vec<&[String]> {
    report.section(topic).iter().flat_map(|section| &section.rows).map(|row| &row.cells[..]).collect()
}
