//! The script that builds the lab that the files describe.

use lab_import::Findings;
use lab_rehearsal::plan::Plan;
use lab_shell::scenario::Recorder;

use super::text::warn;
use crate::output::Error;

pub(super) fn script(findings: Findings) -> Result<String, Error> {
    // The plan and findings of a large cluster are dropped here, before the lab grows.
    let plan = announced_plan(&findings);
    drop(findings);
    let mut building = plan.begin();
    let mut notes: String = plan.left_out.iter().map(|note| comment(note)).collect();
    drop(plan);
    let mut recorder = Recorder::default();
    let lab = building.finish_watched(|lab, command| recorder.record(lab, command));
    building.refused().iter().for_each(|why| warn(why));
    notes.extend(building.refused().iter().map(|why| comment(&format!("Not built as planned: {why}"))));
    Ok(notes + &recorder.finish(&lab.map_err(Error::Other)?) + "\n")
}

/// A note may quote the files, and a line break in it would begin a command.
fn comment(note: &str) -> String {
    format!("# {}\n", note.replace(|it: char| it.is_control() || it.is_whitespace(), " "))
}

/// The command line cannot ask questions, so it reports every default that it uses.
fn announced_plan(findings: &Findings) -> Plan {
    let plan = Plan::of(findings);
    for it in plan.assumptions() {
        warn(&format!("assumed for {}: {} = {}. {}", it.things, it.label, it.values, it.why));
    }
    // An empty plan fails to build, and says why then.
    if !plan.entries.is_empty() {
        plan.left_out.iter().for_each(|why| warn(why));
    }
    plan
}
