//! Runs the cases in `tests/transcripts`. `docs/contributing/transcripts.md` describes their format.

mod format;
mod player;

use std::path::Path;

use format::{Case, Transcript, Verdict};
use player::{Delivery, Output};

#[test]
fn transcripts_are_up_to_date() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/transcripts");
    let set_ups = Transcript::read(&folder.join("set-ups.txt")).cases;
    format::check_folder(&folder, |case| run_case(case, &set_ups));
}

fn run_case(case: &Case, set_ups: &[Case]) -> Verdict {
    let mut problems = Vec::new();
    let typed = player::play(case, set_ups, Delivery::Typed, &mut problems);
    let is_marked = case.steps.iter().any(|step| step.keyword == "differs:");
    match (first_difference(case, set_ups, &typed), is_marked) {
        (Some(difference), false) => problems.push(difference),
        (None, true) => problems.push("the values no longer differ: remove the line `differs:`".to_owned()),
        _ => {}
    }
    Verdict { outputs: typed.into_iter().map(|output| output.shown).collect(), problems }
}

/// Describes the first command whose values depend on how it reaches the console.
fn first_difference(case: &Case, set_ups: &[Case], typed: &[Output]) -> Option<String> {
    [Delivery::File, Delivery::FileWithComments].into_iter().find_map(|delivery| {
        let other = player::play(case, set_ups, delivery, &mut Vec::new());
        let at = (0..typed.len()).find(|at| typed[*at].values != other[*at].values)?;
        let (command, typed, other) =
            (case.steps[at].source.trim_end(), &typed[at].values, &other[at].values);
        Some(format!("the values differ\n{command}\n  Typed: {typed:?}\n  {delivery:?}: {other:?}"))
    })
}
