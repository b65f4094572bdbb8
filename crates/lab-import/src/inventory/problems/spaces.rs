//! Pools, virtual disks and drives that are not healthy (facts: s2d §5).

use std::collections::BTreeMap;

use super::{Cluster, Kind, Problem, Row};

/// A part of a status, and what to do about it. The first that fits counts, and the last fits all.
type Advice = [(&'static str, &'static str)];

const MISSING: &str = "Bring the missing nodes and drives back.";
const END_MAINTENANCE: &str = "When the work is done, resume the node or run Disable-StorageMaintenanceMode.";
const POOL: &Advice = &[
    ("policy)", "Somebody made it read-only. Set-StoragePool -IsReadOnly $false undoes that."),
    ("(majority", MISSING),
    (
        "read-only",
        "Check its ReadOnlyReason. If it has lost quorum, bring the missing nodes and drives back.",
    ),
    ("", "Find the missing drives with Get-PhysicalDisk."),
];
const VIRTUAL_DISK: &Advice = &[
    (
        "noredundancy",
        "Some data has no current copy. Bring all nodes and drives back before you change anything.",
    ),
    (
        "policy)",
        "Bring it online. If that fails and Storage Spaces logs event 311, it needs a data integrity scan.",
    ),
    ("(majority", MISSING),
    ("(incomplete", MISSING),
    ("detached", "Check its DetachedReason, and bring any missing nodes and drives back."),
    ("inservice", "Wait for the repair (Get-StorageJob) before you drain or restart a node."),
    (
        "",
        "Resume any paused node, and bring back or replace missing drives. Until it is healthy, do not restart a node.",
    ),
];
const DRIVE: &Advice = &[
    ("maintenance", END_MAINTENANCE),
    (
        "lostcommunication,retired",
        "Bring it or its node back if you can. Otherwise remove it with Remove-PhysicalDisk after the repair.",
    ),
    ("lostcomm", "If its node is down, start the node. Otherwise reseat or replace the drive."),
    (
        "retired",
        "Remove it after the repair, and replace it. If the repair is suspended, add the new drive first.",
    ),
    ("metadata", "Once all virtual disks are healthy, Reset-PhysicalDisk erases it for reuse."),
    ("", "If this lasts, retire the drive, wait for the repair and replace it."),
];
const DATA_AT_RISK: &Advice = &[(
    "",
    "Data may be lost: no repair can rebuild what was only on failed drives. Keep them, and bring back any missing nodes and drives. If that does not help, restore from a backup.",
)];

fn has_status(row: &Row, status: &str) -> bool {
    row.list("status").iter().any(|it| it.replace(' ', "").starts_with(status))
}

fn lacks_copies(disk: &Row) -> bool {
    has_status(disk, "NoRedundancy")
        || has_status(disk, "Detached") && !disk.text("reason").contains("Policy")
}

fn has_only(row: &Row, statuses: &[&str]) -> bool {
    let mut all = row.list("status").iter().filter(|it| *it != "OK").peekable();
    row.text("health") != "Unhealthy" && all.peek().is_some() && all.all(|it| statuses.contains(&it.as_str()))
}

fn is_in_maintenance(drive: &Row) -> bool {
    has_only(drive, &["In Maintenance Mode"]) && drive.text("usage") != "Retired"
}

/// Leaves out what is degraded only because drives are in maintenance mode.
fn find_problems(cluster: &Cluster<'_>, kind: Kind, judge: impl Fn(&Row) -> Option<Problem>) -> Vec<Problem> {
    let mut out = cluster.inventory.of(Kind::Drive).filter(|it| health_problem(it, "", DRIVE).is_some());
    let is_work = out.next().is_some_and(is_in_maintenance) && out.all(is_in_maintenance);
    let is_expected = |row: &Row| is_work && has_only(row, &["Degraded", "Incomplete"]);
    cluster.check_each(kind, |row| judge(row).filter(|_| !is_expected(row)))
}

pub(super) fn pools(cluster: &Cluster<'_>) -> Vec<Problem> {
    find_problems(cluster, Kind::Pool, |row| health_problem(row, "pool", POOL))
}

pub(super) fn virtual_disks(cluster: &Cluster<'_>) -> Vec<Problem> {
    let has_failed = cluster.inventory.of(Kind::Drive).any(|it| has_status(it, "Failed"));
    let advice = |row: &Row| if has_failed && lacks_copies(row) { DATA_AT_RISK } else { VIRTUAL_DISK };
    find_problems(cluster, Kind::VirtualDisk, |row| health_problem(row, "virtual disk", advice(row)))
}

pub(super) fn maintenance(cluster: &Cluster<'_>) -> Vec<Problem> {
    let drives = cluster.inventory.of(Kind::Drive).filter(|it| is_in_maintenance(it));
    let problem = |(node, drive): (&str, &Row)| {
        let is_up = cluster.inventory.named(Kind::Node, node).is_some_and(|it| it.text("state") == "Up");
        let advice = if is_up {
            "When the work is done, run Disable-StorageMaintenanceMode."
        } else {
            END_MAINTENANCE
        };
        let node = if node.is_empty() { "A node" } else { node };
        let sentence = format!(
            "{node} has drives in maintenance mode, so virtual disks lack copies and no other node should restart."
        );
        Problem::new(sentence, advice, [drive.field("status")])
    };
    BTreeMap::from_iter(drives.map(|it| (it.text("node"), it))).into_iter().map(problem).collect()
}

pub(super) fn drives(cluster: &Cluster<'_>) -> Vec<Problem> {
    const KEEP: &Advice = &[
        ("lostcomm", MISSING),
        ("", "Do not remove the drive, because a virtual disk lacks the copies that a repair needs."),
    ];
    let is_stuck = cluster.inventory.of(Kind::VirtualDisk).any(lacks_copies);
    let is_given_up = |row: &Row| has_status(row, "Failed") || row.text("usage") == "Retired";
    cluster.check_each(Kind::Drive, |row| {
        health_problem(row, "drive", if is_stuck && is_given_up(row) { KEEP } else { DRIVE })
            .filter(|_| !is_in_maintenance(row))
    })
}

fn health_problem(row: &Row, what: &str, advice: &Advice) -> Option<Problem> {
    let health = Some(row.text("health")).filter(|it| matches!(*it, "Warning" | "Unhealthy" | "Unknown"));
    // A slow drive may still be called Healthy.
    let counts = |status: &&str| {
        *status != "OK"
            && status.parse::<u32>().is_err()
            && (row.text("health") != "Healthy" || status.starts_with("Abnormal"))
    };
    let status = row.list("status").iter().map(String::as_str).filter(counts);
    let retired = Some(row.text("usage")).filter(|it| *it == "Retired");
    let words = health.into_iter().chain(status).chain(retired).collect::<Vec<_>>().join(", ");
    if words.is_empty() {
        return None;
    }
    let reason = Some(row.text("reason")).filter(|it| *it != "None" && it.starts_with(char::is_alphabetic));
    let words = words + &reason.map(|it| format!(" ({it})")).unwrap_or_default();
    let plain = words.to_lowercase().replace(' ', "");
    let name =
        row.field("name").or(row.field("model")).map(|it| format!(" {}", it.value)).unwrap_or_default();
    let node = row.field("node").map(|it| format!(" of {}", it.value)).unwrap_or_default();
    let verdict =
        if row.text("health") == "Healthy" { "counts as healthy, but reports" } else { "is not healthy" };
    Some(Problem::new(
        format!("The {what}{name}{node} {verdict}: {words}."),
        advice.iter().find(|it| plain.contains(it.0))?.1,
        ["health", "status", "usage"].map(|field| row.field(field)),
    ))
}
