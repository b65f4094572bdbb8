//! Networks that have failed, missing virtual switches, and heartbeats with a single path.

use std::collections::{BTreeMap, BTreeSet};

use super::{Cluster, Kind, Problem, Row, listed};

const CABLES: &str = "Check the adapters, cables, switch ports and VLANs.";
const SECOND_PATH: &str =
    "Provide a second network, unless this one runs on teamed adapters and two switches.";

pub(super) fn failed_networks(cluster: &Cluster<'_>) -> Vec<Problem> {
    cluster.check_each(Kind::Network, |network| {
        let sentence = format!("The network {} is {}.", network.text("name"), network.text("state"));
        has_failed(network).then(|| Problem::new(sentence, CABLES, [network.field("state")]))
    })
}

/// An interface is Unavailable while its node is down, which is a problem of its own.
pub(super) fn failed_interfaces(cluster: &Cluster<'_>) -> Vec<Problem> {
    cluster.check_each(Kind::Interface, |interface| {
        let state = Some(interface.text("state")).filter(|it| matches!(*it, "Failed" | "Unreachable"))?;
        let name = match interface.text("name") {
            "" => format!("of {} on {}", interface.text("node"), interface.text("network")),
            name => name.to_owned(),
        };
        Some(Problem::new(
            format!("The network interface {name} is {state}."),
            CABLES,
            [interface.field("state")],
        ))
    })
}

pub(super) fn single_network(cluster: &Cluster<'_>) -> Vec<Problem> {
    let [only] = usable_networks(cluster)[..] else { return Vec::new() };
    let Some(field) = only.field("role").or(only.field("state")).filter(|_| !cluster.has_one_node()) else {
        return Vec::new();
    };
    let sentence =
        format!("{} is the only network in the files that can carry heartbeats.", only.text("name"));
    vec![Problem::new(sentence, SECOND_PATH, [Some(field)])]
}

pub(super) fn nodes_on_one_network(cluster: &Cluster<'_>) -> Vec<Problem> {
    let usable: BTreeSet<&str> = usable_networks(cluster).iter().map(|it| it.text("name")).collect();
    let interfaces = || cluster.inventory.of(Kind::Interface);
    let mut by_node = BTreeMap::<_, Vec<_>>::new();
    for interface in interfaces().filter(|it| !has_failed(it) && usable.contains(it.text("network"))) {
        by_node.entry(interface.text("node")).or_default().push(interface);
    }
    // A list of one network's interfaces says nothing about the others.
    if by_node.values().all(|own| own.len() < 2) || interfaces().flat_map(|it| &it.fields).any(|it| it.is_cut)
    {
        return Vec::new();
    }
    let problem = |(node, own): (&str, Vec<&Row>)| {
        let [only] = own[..] else { return None };
        let sentence = format!("{node} reaches the other nodes only over {}.", only.text("network"));
        Some(Problem::new(sentence, SECOND_PATH, [only.field("network")]))
    };
    by_node.into_iter().filter_map(problem).collect()
}

/// A VM needs a switch of the very same name on its new node (S1-33).
pub(super) fn missing_switches(cluster: &Cluster<'_>) -> Vec<Problem> {
    let clustered = cluster.workloads.iter().filter(|it| it.is_clustered() == Some(true));
    let clustered: BTreeSet<&str> = clustered.map(|it| it.name()).collect();
    let adapters = cluster.inventory.of(Kind::VirtualAdapter).filter(|it| clustered.contains(it.text("vm")));
    let used: BTreeMap<_, _> = adapters.filter_map(|it| Some((it.full_text("switch")?, it))).collect();
    let problem = |(name, adapter): (String, &Row)| {
        let lacking = cluster.wirings.iter().filter(|it| {
            !it.node.is_empty() && it.of(Kind::Switch).all(|switch| switch.text("name") != name)
        });
        // A node without any switch may just not have been asked.
        let (nodes, others): (Vec<String>, Vec<&Row>) =
            lacking.filter_map(|it| Some((it.node.to_owned(), it.of(Kind::Switch).next()?))).unzip();
        Some(Problem::new(
            format!(
                "The virtual switch {name} is missing on {}, so its VMs cannot move or fail over there.",
                listed(&nodes)
            ),
            "Give the switch the same name on every node, with Rename-VMSwitch or New-VMSwitch.",
            [adapter.field("switch"), others.first()?.field("name")],
        ))
    };
    used.into_iter().filter_map(problem).collect()
}

/// A partitioned network still joins some nodes.
fn usable_networks<'a>(cluster: &Cluster<'a>) -> Vec<&'a Row> {
    let works = |it: &Row| !matches!(it.text("state"), "Down" | "Unavailable");
    cluster.inventory.of(Kind::Network).filter(|it| it.text("role") != "None" && works(it)).collect()
}

fn has_failed(row: &Row) -> bool {
    matches!(row.text("state"), "Down" | "Partitioned" | "Unavailable" | "Failed" | "Unreachable")
}
