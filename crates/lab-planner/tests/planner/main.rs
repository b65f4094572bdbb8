//! Plans of described clusters and of labs. Those of imported clusters are tested in `lab-rehearsal`.

mod answers;
mod defaults;
mod exhaustive;
mod monotony;
mod options;
mod site_loss;
mod times;

use lab_planner::{Planning, Report, Source, Topic};

fn try_plan(source: &Source, description: &str) -> Result<Report, String> {
    Planning::new(source, &description.parse()?).finish()
}

#[track_caller]
fn plan(description: &str) -> Report {
    try_plan(&Source::described(), description).expect("the description is valid")
}

/// One column of a section's table.
#[track_caller]
fn column(report: &Report, topic: Topic, index: usize) -> Vec<&str> {
    report
        .section(topic)
        .expect("the report has it")
        .rows
        .iter()
        .map(|row| row.cells[index].as_str())
        .collect()
}
