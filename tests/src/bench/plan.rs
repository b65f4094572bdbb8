//! The cost of a plan, from the description of a cluster to the last remedy.

use std::hint::black_box;

use lab_planner::{Options, Planning, Source};

use super::Stopwatch;

pub(super) fn small(stopwatch: &Stopwatch) -> f64 {
    time_plan(stopwatch, "")
}

pub(super) fn medium(stopwatch: &Stopwatch) -> f64 {
    time_plan(stopwatch, "hosts=16&memory=768GB&vms=40x64GB:high,260x16GB,500x8GB:low")
}

pub(super) fn largest(stopwatch: &Stopwatch) -> f64 {
    time_plan(stopwatch, "hosts=64&memory=1TB&vms=200x32GB:high,3800x8GB,4000x4GB:low")
}

/// `changes` apply to the example that the form shows.
fn time_plan(stopwatch: &Stopwatch, changes: &str) -> f64 {
    let options: Options =
        format!("{}&{changes}", Options::example()).parse().expect("the description is valid");
    stopwatch.milliseconds(|| {
        let report =
            Planning::new(&Source::described(), &options).finish().expect("the cluster can be built");
        assert!(
            report.figures.patching.as_ref().is_some_and(|run| run.is_complete()),
            "every host is patched"
        );
        drop(black_box(report));
    })
}
