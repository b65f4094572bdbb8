//! Builds the imported cluster for the plan page.

use lab_rehearsal::plan::Origin;
use lab_rehearsal::planner_source;
use lab_session::Session;
use web_sys::File;
use yew::Callback;

use super::page::{Import, choose_cluster, show_error};
use super::reading::{InputFile, read_and_reply};
use super::{State, files, jobs, read_state};
use crate::state::imported::{self, FileSummary, ImportedCluster, Reply, Request};
use crate::state::route::{self, PlanSource, Route, Subpage};

pub(crate) fn answer_plan(request: Request, reply: Reply) {
    match request {
        Request::AddFiles(chosen) => add_files(chosen, reply),
        Request::ChooseCluster(name) => {
            choose_cluster(&name);
            build(reply);
        }
        Request::Rebuild => build(reply),
    }
}

/// The plan page cannot remove a file, so new files replace those that could not be read.
fn add_files(chosen: Vec<File>, reply: Reply) {
    let edit = |inputs: &mut Vec<InputFile>| {
        read_state(|State { import, .. }| {
            let has_problem = |old: &&InputFile| import.findings.files[old.report].problem.is_some();
            inputs.retain(|input| import.files.iter().filter(has_problem).all(|old| old.blob != input.blob));
        });
        files::append(inputs, chosen);
    };
    read_and_reply(edit, Some(reply));
}

pub(super) fn open_plan() {
    build(Callback::from(|cluster| match cluster {
        Ok(cluster) => {
            imported::offer(cluster);
            route::navigate(&Route::Subpage(Subpage::Plan(PlanSource::Files)));
        }
        Err(why) => show_error(why),
    }));
}

pub(super) fn build(reply: Reply) {
    // If no file could be read, its own problem says more than that there is no cluster.
    let problem =
        read_state(|state| state.import.plan.entries.is_empty().then(|| problems(&state.import).pop()));
    match problem.flatten() {
        Some(problem) => reply.emit(Err(problem)),
        None => jobs::build(move |lab| {
            reply.emit(lab.and_then(|lab| read_state(|state| describe_cluster(&state.import, &lab))));
        }),
    }
}

fn describe_cluster(import: &Import, lab: &Session) -> Result<ImportedCluster, String> {
    let questions = import.plan.entries.iter().filter(|entry| entry.question.is_some());
    Ok(ImportedCluster {
        source: planner_source(lab, &import.findings, &import.plan, &import.not_taken)?,
        files: FileSummary {
            names: import.files.iter().map(|file| file.name.clone()).collect(),
            problems: problems(import),
            clusters: import.clusters.clone(),
            open_questions: questions.filter(|entry| entry.origin != Origin::Corrected).count(),
        },
    })
}

fn problems(import: &Import) -> Vec<String> {
    let files = import.findings.files.iter();
    files.filter_map(|file| Some(format!("{}: {}", file.name, file.problem.as_ref()?))).collect()
}
