//! DVDs, pass-through disks and processors that keep a VM from moving (facts: migration §2, hyper-v §1).

use crate::MOST_NODES;
use std::collections::BTreeSet;

use super::{Cluster, Kind, Problem, Row, Workload, listed};

const MODEL: &str = "processorModel";
const MOST_NAMES: usize = 16;

/// `None` if the name does not show it.
pub fn processor_vendor(model: &str) -> Option<&'static str> {
    let model = model.to_ascii_lowercase();
    let vendors = [("AMD", "amd epyc opteron ryzen"), ("Intel", "intel xeon")];
    Some(vendors.iter().find(|(_, words)| words.split(' ').any(|word| model.contains(word)))?.0)
}

/// False only if the names of both processors show their vendors, and these differ.
pub fn may_share_vendor(one: &str, other: &str) -> bool {
    processor_vendor(one).zip(processor_vendor(other)).is_none_or(|(one, other)| one == other)
}

pub(super) fn local_dvds(cluster: &Cluster<'_>) -> Vec<Problem> {
    let problem = |workload: &Workload<'_>| {
        let (path, field) = workload.local_dvd()?;
        let sentence = format!(
            "{} has {path} in its DVD drive, which is not on shared storage. Its live migration fails, unless the other node has the same path.",
            workload.name()
        );
        Some(Problem::new(sentence, "Eject it with Set-VMDvdDrive -Path $null.", [Some(field)]))
    };
    cluster.clustered().filter_map(problem).collect()
}

pub(super) fn pass_through_disks(cluster: &Cluster<'_>) -> Vec<Problem> {
    let problem = |workload: &Workload<'_>| {
        let (_, field) = workload.pass_through_disks().next()?;
        let sentence = format!(
            "{} has a pass-through disk that is not a cluster disk of its role, so it cannot move or fail over.",
            workload.name()
        );
        let advice = "Add the disk to the cluster, and run Update-ClusterVirtualMachineConfiguration.";
        (!workload.has_clustered_pass_through()?).then(|| Problem::new(sentence, advice, [Some(field)]))
    };
    cluster.clustered().filter_map(problem).collect()
}

pub(super) fn vendors(cluster: &Cluster<'_>) -> Vec<Problem> {
    let pair = differing_pair(cluster, false).filter(|_| cluster.clustered().any(Workload::may_be_vm));
    let effect = "The vendors differ, so no running or saved VM can move between them";
    let advice = "Shut the VMs down to move them, or limit their possible owners to one vendor.";
    Vec::from_iter(pair.map(|pair| of_pair(pair, effect, advice)))
}

/// A name does not tell a processor's features, so this failure is never certain.
pub(super) fn models(cluster: &Cluster<'_>) -> Vec<Problem> {
    let is_exposed =
        |it: &&Workload<'_>| it.may_be_vm() && it.vm.and_then(|vm| vm.truth("compatibility")) != Some(true);
    let names: Vec<&str> = cluster.clustered().filter(is_exposed).map(Workload::name).collect();
    let pair = differing_pair(cluster, true).filter(|_| !names.is_empty());
    let effect = format!(
        "A move to the older model may fail for {}, for which the files show no processor compatibility",
        some_of(&names)
    );
    let advice = "Models of one generation usually work together. Otherwise shut each VM down, and run Set-VMProcessor -CompatibilityForMigrationEnabled $true.";
    Vec::from_iter(pair.map(|pair| of_pair(pair, &effect, advice)))
}

pub(super) fn processor_counts(cluster: &Cluster<'_>) -> Vec<Problem> {
    let hosts = hosts_with(cluster, "logicalProcessors");
    let problem = |workload: &Workload<'_>| {
        let count = workload.vm?.number("processors")?;
        let small = Vec::from_iter(hosts.iter().filter(|it| it.number("logicalProcessors") < Some(count)));
        let fields = [workload.vm?.field("processors"), small.first()?.field("logicalProcessors")];
        let sentence = format!(
            "{} has {count} virtual processors, so it cannot run on a node with fewer logical processors: {}.",
            workload.name(),
            some_of(&Vec::from_iter(small.iter().map(|it| it.text("name"))))
        );
        Some(Problem::new(
            sentence,
            "Lower its processor count with Set-VMProcessor, or keep room for it on another large node.",
            fields,
        ))
    };
    cluster.clustered().filter_map(problem).collect()
}

/// Without the hosts that are known to be no nodes.
fn hosts_with<'a>(cluster: &Cluster<'a>, field: &str) -> Vec<&'a Row> {
    let key = |row: &Row| row.text("name").to_lowercase();
    let (nodes, is_listed) =
        (BTreeSet::from_iter(cluster.nodes.iter().map(|it| key(it))), cluster.inventory.lists_all_nodes());
    let hosts = cluster.inventory.of(Kind::Host).filter(|it| it.field(field).is_some());
    hosts.filter(|it| !is_listed || nodes.contains(&key(it))).take(MOST_NODES).collect()
}

fn differing_pair<'a>(cluster: &Cluster<'a>, of_one_vendor: bool) -> Option<[&'a Row; 2]> {
    let hosts = hosts_with(cluster, MODEL);
    hosts.iter().flat_map(|one| hosts.iter().map(|other| [*one, *other])).find(|pair| {
        let [one, other] = pair.map(|it| it.text(MODEL));
        one != other && may_share_vendor(one, other) == of_one_vendor
    })
}

fn of_pair(pair: [&Row; 2], effect: &str, advice: &'static str) -> Problem {
    let [one, other] = pair.map(|it| format!("{} ({})", it.text("name"), it.text(MODEL)));
    Problem::new(
        format!("{one} and {other} have different processors. {effect}."),
        advice,
        pair.map(|it| it.field(MODEL)),
    )
}

fn some_of(names: &[&str]) -> String {
    let more = (names.len() > MOST_NAMES).then(|| format!("{} more", names.len() - MOST_NAMES));
    listed(&Vec::from_iter(names.iter().take(MOST_NAMES).map(|it| it.to_string()).chain(more)))
}
