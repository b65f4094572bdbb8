//! What Test-Cluster found.

use super::{Cluster, Kind, Problem};

pub(super) fn failed_tests(cluster: &Cluster<'_>) -> Vec<Problem> {
    test_problems(cluster, "failedTests", "Cluster validation failed in")
}

pub(super) fn warned_tests(cluster: &Cluster<'_>) -> Vec<Problem> {
    test_problems(cluster, "warnedTests", "Cluster validation gave a warning in")
}

/// One problem for each report, because a later one need not repeat the tests of an earlier one.
fn test_problems(cluster: &Cluster<'_>, field: &str, start: &str) -> Vec<Problem> {
    let fields = cluster.inventory.of(Kind::Cluster).filter_map(|row| row.field(field));
    let reports =
        fields.flat_map(|it| [(it.value.clone(), it.source.clone())].into_iter().chain(it.others.clone()));
    let advice = "Read the reasons in the validation report, and check whether they still apply.";
    reports
        .map(|(tests, source)| Problem {
            sentence: format!("{start} {tests}."),
            advice,
            sources: vec![source],
        })
        .collect()
}
