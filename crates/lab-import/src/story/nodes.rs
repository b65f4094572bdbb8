//! Who is who: one name for each node, the names behind ids, and the writers of files that name no host.
//! The list of nodes is built once from all events, so that no incident has to search them.

use std::collections::{BTreeMap, BTreeSet};

use lab_text::listed;

use super::timeline::{Timeline, distinct, is_within, text};
use crate::events::ABOUT_NODE;
use crate::events::FactKind::*;
use crate::events::Search;
use crate::events::{Fact, Time, node_with_id};
use crate::inventory::{Inventory, Kind};
use crate::{Findings, MOST_NODES};

pub(super) const UNNAMED: &str = "the host that wrote";

#[derive(Default)]
pub(crate) struct Nodes {
    /// One spelling for each node, by its name in capitals.
    spellings: BTreeMap<String, String>,
    /// By `node 2`.
    ids: BTreeMap<String, String>,
    /// For each file with facts that name no host.
    guesses: BTreeMap<usize, String>,
    pub(super) writers: Vec<String>,
    /// The volumes whose resources show that they are virtual disks, in capitals.
    pub(super) virtual_disks: BTreeSet<String>,
    /// The time of the first fact of each file.
    pub(super) file_starts: BTreeMap<usize, Time>,
}

impl Nodes {
    pub(crate) fn of(findings: &Findings) -> Nodes {
        let (facts, rows) = (&findings.events, || findings.inventory.of(Kind::Node));
        let mut nodes = Nodes { ids: ids_by_coincidence(facts), ..Nodes::default() };
        nodes.ids.extend(
            rows().filter_map(|row| Some((node_with_id(row.number("id")?), text(row, "name")?.to_owned()))),
        );
        let named = facts.iter().of(ABOUT_NODE).flat_map(|fact| &fact.about);
        let writers = findings.files.iter().flat_map(|file| &file.reads).filter(|read| read.0 == "writer");
        let names = writers.map(|read| &read.1).chain(facts.iter().flat_map(|fact| &fact.on)).chain(named);
        let names = names.map(String::as_str).chain(rows().filter_map(|row| text(row, "name")));
        nodes.spellings =
            names.filter(|name| !Nodes::is_id(name)).map(|it| (it.to_uppercase(), it.to_owned())).collect();
        let disks = facts.iter().filter_map(|it| Inventory::virtual_disk_name(it.about.as_deref()?));
        nodes.virtual_disks = disks.map(str::to_uppercase).collect();
        nodes.file_starts = facts.iter().rev().map(|it| (it.source.file, it.at)).collect();
        let nameless: BTreeSet<_> =
            facts.iter().filter(|it| it.on.is_none()).map(|it| it.source.file).collect();
        let guess =
            |file| nodes.guess_writer(findings, file).unwrap_or_else(|| placeholder_name(findings, file));
        nodes.guesses = nameless.into_iter().map(|file| (file, guess(file))).collect();
        nodes.writers = Vec::from_iter(facts.iter().map(|fact| nodes.writer(fact)).collect::<BTreeSet<_>>());
        nodes
    }

    /// A node whose log is on another timeline is no witness of this one.
    pub(super) fn on_timeline(findings: &Findings, timeline: usize) -> Nodes {
        let nodes = Nodes::of(findings);
        let facts = findings.events.iter().filter(|fact| fact.timeline == timeline);
        let writers = Vec::from_iter(BTreeSet::from_iter(facts.map(|fact| nodes.writer(fact))));
        Nodes { writers, ..nodes }
    }

    /// No host has a space in its name.
    pub(crate) fn is_id(name: &str) -> bool {
        name.starts_with("node ")
    }

    pub(super) fn is_name(node: &str) -> bool {
        !node.contains(' ')
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &String> {
        self.spellings.values()
    }

    pub(super) fn canonical(&self, node: &str) -> String {
        let node = self.ids.get(node).map_or(node, String::as_str);
        self.spellings.get(&node.to_uppercase()).map_or(node, String::as_str).to_owned()
    }

    pub(crate) fn writer(&self, fact: &Fact) -> String {
        fact.on.as_ref().map_or_else(|| self.guesses[&fact.source.file].clone(), |name| self.canonical(name))
    }

    /// One file gives the id of a node, and another its name.
    pub(crate) fn replace_ids(&self, fact: &mut Fact) {
        for node in fact.on.iter_mut().chain(&mut fact.about).filter(|node| Nodes::is_id(node)) {
            *node = self.canonical(node);
        }
    }

    /// The lane of the log viewer.
    pub(crate) fn lane(&self, findings: &Findings, file: usize, writer: Option<&str>) -> String {
        let node = writer.map(|name| self.canonical(name)).or_else(|| self.guess_writer(findings, file));
        node.unwrap_or_else(|| short_file_name(findings, file).to_owned())
    }

    /// People name an export or its folder after its node, and no node removes itself.
    fn guess_writer(&self, findings: &Findings, file: usize) -> Option<String> {
        let removals = findings.events.iter().filter(|it| it.source.file == file && it.is(NodeRemoved));
        let removed: BTreeSet<_> = removals.flat_map(|it| &it.about).map(|it| self.canonical(it)).collect();
        let words =
            |text: &str| format!(" {} ", text.to_uppercase().replace(|c: char| !c.is_alphanumeric(), " "));
        let mut parts = findings.files.get(file)?.name.rsplit(['/', '\\']).map(words);
        let named = parts.find_map(|part| single_item(self.all().filter(|node| part.contains(&words(node)))));
        let is_listed = findings.inventory.lists_all_nodes();
        let last = single_item(self.all().filter(|node| !removed.contains(*node)))
            .filter(|_| is_listed && !removed.is_empty());
        named.filter(|node| !removed.contains(*node)).or(last).cloned()
    }
}

fn single_item<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    items.next().filter(|_| items.next().is_none())
}

/// Without its folders, unless another file has the same name.
pub(super) fn short_file_name(findings: &Findings, file: usize) -> &str {
    let path = findings.files.get(file).map_or("", |file| &file.name);
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    single_item(findings.files.iter().filter(|file| file.name.ends_with(name))).map_or(path, |_| name)
}

fn placeholder_name(findings: &Findings, file: usize) -> String {
    let is_only = findings.events.iter().all(|fact| fact.source.file == file);
    format!("{UNNAMED} {}", if is_only { "the log" } else { short_file_name(findings, file) })
}

/// A view that drops one id, and a report of one lost node by the same writer in the same seconds, mean the same node.
fn ids_by_coincidence(facts: &[Fact]) -> BTreeMap<String, String> {
    let views = facts.iter().enumerate().filter(|(_, fact)| fact.is(View) && fact.at.is_known());
    let pair = |(place, view): (usize, &Fact)| {
        let id: u32 = view.detail.as_ref()?.parse().ok()?;
        let near =
            facts[place.saturating_sub(20)..].iter().take(40).filter(|it| is_within(it.at, view.at, 3));
        let losses = near.filter(|it| it.on == view.on && it.is([NodeRemoved, NodeEvicted, ConnectionLost]));
        let names: BTreeSet<_> = losses.flat_map(|it| &it.about).filter(|name| !Nodes::is_id(name)).collect();
        Some((node_with_id(id), single_item(names.into_iter())?.clone()))
    };
    views.filter_map(pair).collect()
}

/// Why the logs seem to be of several clusters, and what to do. Their nodes, ids and votes would be mixed in a story.
pub(super) fn several_clusters_warning(timeline: &Timeline<'_>) -> Option<String> {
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
