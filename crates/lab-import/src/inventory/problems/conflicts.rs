//! Files from different times. The other checks see only the value that was taken, which may be the healthy one.

use super::{Cluster, Kind, Problem, Row};

const TROUBLES: [&str; 8] =
    ["Down", "Degraded", "Failed", "Paused", "Partitioned", "Unreachable", "Isolated", "Quarantined"];

pub(super) fn states(cluster: &Cluster<'_>) -> Vec<Problem> {
    let problem = |row: &Row| {
        let state = row.field("state")?;
        let (other, source) = state.others.iter().find(|(other, _)| {
            [other, &state.value].iter().any(|value| TROUBLES.contains(&&*value.to_string()))
        })?;
        let name = if row.kind == Kind::Quorum { "the witness".into() } else { row.full_text("name")? };
        let taken = &state.value;
        Some(Problem {
            sentence: format!(
                "The files show {name} both as {taken} and as {other}. It is treated as {taken} here."
            ),
            advice: "Check its present state, or import only the newest files.",
            sources: vec![state.source.clone(), source.clone()],
        })
    };
    cluster.inventory.rows.iter().filter_map(problem).collect()
}
