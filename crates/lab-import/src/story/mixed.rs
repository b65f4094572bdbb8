//! Logs of several clusters. They get no story, because their nodes, ids and votes would be mixed in it.

use std::collections::{BTreeMap, BTreeSet};

use lab_text::listed;

use super::Nodes;
use super::timeline::{Timeline, distinct};
use crate::MOST_NODES;
use crate::events::FactKind::*;
use crate::inventory::Kind;

pub(super) const TITLE: &str = "The logs seem to come from several clusters, so no cause is given.";

/// Why the logs seem to be mixed, and what to do.
pub(super) fn doubt(timeline: &Timeline<'_>) -> Option<String> {
    if timeline.writers.len() < 2 {
        return None;
    }
    let (group, others) = groups(timeline);
    let is_connected = timeline.writers.iter().all(|writer| group.contains(writer));
    let sign = if has_ids_twice(timeline) {
        "Different nodes have the same ids.".to_owned()
    } else if let Some(guest) = guest_node(timeline) {
        format!("{guest} is a VM here, and a node of a cluster of its own.")
    } else if !is_connected && timeline.findings.inventory.several_clusters().is_some() {
        "The files name several.".to_owned()
    } else if !others.is_empty() && !are_listed_together(timeline) {
        format!(
            "Nothing connects {} with {}; if they belong together, add the output of Get-ClusterNode.",
            listed(&group, ""),
            listed(&others, "")
        )
    } else {
        return None;
    };
    Some(format!("Whether this is one cluster. {sign} Import each cluster on its own."))
}

/// Some nodes that mention each other, as those of one cluster do even across a partition, and the other such nodes.
fn groups(timeline: &Timeline<'_>) -> (Vec<String>, Vec<String>) {
    let mentions =
        timeline.all.iter().flat_map(|it| it.gone.iter().chain(&it.present).map(|node| [&it.writer, node]));
    let pairs: BTreeSet<_> =
        mentions.filter(|[a, b]| a != b && Nodes::is_name(a) && Nodes::is_name(b)).collect();
    let mut group: BTreeSet<_> = pairs.first().into_iter().flatten().copied().collect();
    while let Some(pair) = pairs.iter().find(|[a, b]| group.contains(a) != group.contains(b)) {
        group.extend(pair);
        if group.len() > MOST_NODES {
            return (distinct(group), Vec::new());
        }
    }
    let others = distinct(pairs.iter().flatten().copied().filter(|node| !group.contains(node)));
    (distinct(group), others)
}

/// A VM of the inventory that logs a cluster's membership. Its node ids would be read as those of the hosts.
fn guest_node<'a>(timeline: &'a Timeline<'a>) -> Option<&'a String> {
    let inventory = &timeline.findings.inventory;
    let members = timeline.of_kinds([View, NodeRemoved, ClusterFormed, QuorumLostHere]);
    BTreeSet::from_iter(members.map(|it| &it.writer)).into_iter().find(|name| {
        let is_listed_node =
            inventory.named(Kind::Node, name).is_some_and(|row| row.field("state").is_some());
        !is_listed_node && inventory.named(Kind::Vm, name).is_some()
    })
}

/// One such id proves nothing: a new node may get that of an evicted one.
fn has_ids_twice(timeline: &Timeline<'_>) -> bool {
    let mut counts = BTreeMap::<i64, usize>::new();
    for id in timeline.findings.inventory.of(Kind::Node).filter_map(|row| row.number("id")) {
        *counts.entry(id).or_default() += 1;
    }
    counts.values().filter(|count| **count > 1).count() > 1
}

/// Whether one file lists all writers as nodes.
fn are_listed_together(timeline: &Timeline<'_>) -> bool {
    let rows = timeline.findings.inventory.of(Kind::Node);
    let files: BTreeMap<_, _> = rows
        .filter_map(|row| Some((timeline.canonical_name(row.text("name")), row.field("state")?.source.file)))
        .collect();
    let mut lists = timeline.writers.iter().filter(|it| Nodes::is_name(it)).map(|it| files.get(it));
    lists.next().flatten().is_some_and(|first| lists.all(|file| file == Some(first)))
}
