//! Conclusions from the inventory, and the gaps in it. Both are sentences and never become fields.

use std::collections::BTreeSet;

use super::built_in::is_built_in;
use super::{Inventory, Kind, Row};

/// A field, a value of it, and what that means for the row.
const MEANINGS: [(Kind, &str, &str, &str); 13] = [
    (Kind::Cluster, "ClusterFunctionalLevel", "9", "runs Windows Server 2016 or later: functional level 9"),
    (Kind::Cluster, "ClusterFunctionalLevel", "10", "runs Windows Server 2019 or later: functional level 10"),
    (Kind::Cluster, "ClusterFunctionalLevel", "11", "runs Windows Server 2022 or later: functional level 11"),
    (
        Kind::Cluster,
        "ResiliencyDefaultPeriod",
        "0",
        "starts the VMs of a silent node elsewhere at once: ResiliencyDefaultPeriod 0",
    ),
    (Kind::Cluster, "WitnessDynamicWeight", "1", "has a witness that currently has a vote"),
    (Kind::Node, "status", "DrainCompleted", "is in maintenance: its drain is complete"),
    (Kind::Node, "vote", "0", "never votes: NodeWeight 0"),
    (Kind::Group, "priority", "0", "does not start by itself: priority 0"),
    (Kind::Group, "type", "Cluster", "is the core group, not a role: type Cluster"),
    (Kind::Network, "role", "None", "is not used by the cluster: role None"),
    (Kind::Resource, "type", "File Share Witness", "shows that the witness is a file share"),
    (Kind::Resource, "type", "Cloud Witness", "shows that the witness is in the cloud"),
    (Kind::Vm, "clustered", "no", "is not a clustered role: it does not fail over"),
];
/// The fields that a lab needs. For each kind, the name comes first.
const NEEDED_FIELDS: [(Kind, &str, &str); 14] = [
    (Kind::Cluster, "name", "cluster name"),
    (Kind::Node, "name", "nodes"),
    (Kind::Node, "state", "state of the nodes"),
    (Kind::Node, "vote", "votes"),
    (Kind::Host, "name", "memory and processors of the hosts"),
    (Kind::Host, "memoryBytes", "memory of the hosts"),
    (Kind::Group, "name", "roles"),
    (Kind::Group, "priority", "priority"),
    (Kind::Group, "type", "kind of the roles"),
    (Kind::Network, "name", "networks"),
    (Kind::Network, "subnet", "subnets"),
    (Kind::Volume, "name", "shared volumes"),
    (Kind::Volume, "sizeBytes", "sizes of the volumes"),
    (Kind::Vm, "startupBytes", "startup memory of the VMs"),
];

pub(super) fn follows(inventory: &Inventory) -> Vec<String> {
    let mut sentences = from_references(inventory);
    let is_witness_out = inventory.witness_state().is_some_and(|state| state.value.to_string() != "Online");
    for (kind, field, value, meaning) in MEANINGS {
        if field == "WitnessDynamicWeight" && is_witness_out {
            continue;
        }
        let name =
            |row: &Row| row.field("name").map_or("The cluster".to_owned(), |name| name.value.to_string());
        sentences
            .extend(rows_with(inventory, kind, field, value).map(|row| format!("{} {meaning}.", name(row))));
    }
    let builds = BTreeSet::from_iter(inventory.of(Kind::Node).filter_map(|it| it.number("build")));
    let versions = builds.into_iter().filter_map(|build| Some((build, version_of(build)?)));
    sentences.extend(versions.map(|(build, year)| format!("Build {build} is Windows Server {year}.")));
    sentences.extend(inventory.of(Kind::Cluster).filter_map(detection_time));
    let voters = values(rows_with(inventory, Kind::Node, "currentVote", "1"), "name");
    if voters.len() == 1 && rows_with(inventory, Kind::Node, "currentVote", "0").count() > 0 {
        sentences
            .push(format!("{} is the only listed node that currently has a vote.", abridged_list(voters)));
    }
    sentences
}

pub(super) fn not_said(inventory: &Inventory) -> Vec<String> {
    let mut missing = Vec::new();
    for (kind, field, what) in NEEDED_FIELDS {
        let lacking = inventory.of(kind).filter(|row| row.field(field).is_none());
        let without = values(lacking.filter(|row| kind != Kind::Group || !is_built_in(row, &[])), "name");
        let is_known = inventory.of(kind).any(|row| row.field(field).is_some());
        if !is_known && (field == "name" || !without.is_empty()) {
            missing.push(what.to_owned());
        } else if !without.is_empty() {
            missing.push(format!("{what}: {}", abridged_list(without)));
        }
    }
    let has_witness = inventory.witness_resource().is_some();
    let fields = || inventory.rows.iter().flat_map(|row| &row.fields);
    let is_loose = inventory.of(Kind::Group).count() == 0
        && inventory.of(Kind::Vm).any(|vm| vm.field("clustered").is_none());
    let gaps = [
        (!has_witness && inventory.of(Kind::Quorum).count() == 0, "witness"),
        (is_loose, "whether the VMs are roles of a cluster"),
        (fields().any(|field| field.is_cut), "the full text of the values that the console cut short"),
        (
            inventory.rows.iter().any(|row| row.text("name").contains('?')),
            "the letters saved as ? in names: export with -Encoding UTF8",
        ),
        (
            inventory.of(Kind::Group).any(|role| role.field("memoryBytes").is_some()),
            "whether the custom column in the role list means memory: only its heading suggests it",
        ),
    ];
    missing.extend(gaps.iter().filter(|gap| gap.0).map(|gap| gap.1.to_owned()));
    missing
}

/// Conclusions about objects that other rows refer to.
fn from_references(inventory: &Inventory) -> Vec<String> {
    let unlisted = |mut names: BTreeSet<String>, kind| {
        let known: BTreeSet<String> =
            values(inventory.of(kind), "name").iter().map(|name| name.to_lowercase()).collect();
        names.retain(|name| !known.contains(&name.to_lowercase()));
        names
    };
    let has_roles = inventory.of(Kind::Group).any(|role| role.field("state").is_some());
    let may_be_outside = |vm: &&Row| has_roles && vm.field("clustered").is_none();
    let workloads =
        if inventory.of(Kind::Vm).any(|vm| may_be_outside(&vm)) { inventory.workloads() } else { Vec::new() };
    let machines =
        workloads.iter().filter(|it| it.role.is_none()).filter_map(|it| it.vm).filter(may_be_outside);
    let is_machine = |row: &&Row| {
        ["name", "type"].iter().filter_map(|field| row.whole(field)).any(|text| {
            text == "Virtual Machine"
                || text.starts_with("Virtual Machine Configuration")
                || text.strip_prefix("Virtual Machine ") == Some(row.text("group"))
        })
    };
    let lists = [
        ("Nodes, since they own something", unlisted(values(inventory.rows.iter(), "owner"), Kind::Node)),
        ("Hosts, since VMs are on them", unlisted(values(inventory.of(Kind::Vm), "host"), Kind::Node)),
        (
            "Virtual machines, by their resources",
            values(inventory.of(Kind::Resource).filter(is_machine), "group"),
        ),
        ("Probably outside the cluster, since no role has their name", values(machines, "name")),
    ];
    lists
        .into_iter()
        .filter(|list| !list.1.is_empty())
        .map(|(what, names)| format!("{what}: {}.", abridged_list(names)))
        .collect()
}

/// This crate does not know the simulator. A test of `lab-rehearsal` compares these builds with its rules.
pub(super) fn version_of(build: i64) -> Option<&'static str> {
    Some(match build {
        6_001..=6_003 => "2008",
        7_600 | 7_601 => "2008 R2",
        9_200 => "2012",
        9_600 => "2012 R2",
        14_393 => "2016",
        17_763 => "2019",
        20_348 => "2022",
        26_100 => "2025",
        _ => return None,
    })
}

fn detection_time(cluster: &Row) -> Option<String> {
    let number = |name| cluster.full_text(name)?.parse::<u32>().ok();
    let (delay, beats) = (number("SameSubnetDelay")?, number("SameSubnetThreshold")?);
    let seconds = f64::from(delay) * f64::from(beats) / 1000.0;
    Some(format!("A silent node is removed after {delay} ms × {beats} = {seconds} s."))
}

fn rows_with<'a>(
    inventory: &'a Inventory,
    kind: Kind,
    field: &'a str,
    value: &'a str,
) -> impl Iterator<Item = &'a Row> {
    inventory.of(kind).filter(move |row| row.whole(field).as_deref() == Some(value))
}

fn values<'a>(rows: impl Iterator<Item = &'a Row>, field: &str) -> BTreeSet<String> {
    let distinct: BTreeSet<_> = rows.filter_map(|row| row.whole(field)).collect();
    distinct.into_iter().map(String::from).collect()
}

fn abridged_list(names: BTreeSet<String>) -> String {
    const SHOWN: usize = 16;
    let more = if names.len() > SHOWN { format!(" and {} more", names.len() - SHOWN) } else { String::new() };
    names.into_iter().take(SHOWN).collect::<Vec<_>>().join(", ") + &more
}
