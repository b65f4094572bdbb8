//! The witness, the nodes and their votes.

use super::{Cluster, Kind, Problem, Row};
use crate::inventory::conclusions::version_of;

/// Only a forced start lets a minority run (facts: quorum §6).
pub(super) fn forced(cluster: &Cluster<'_>) -> Vec<Problem> {
    let votes = |states: &[&str]| {
        let nodes = cluster.nodes.iter().filter(|it| states.contains(&it.text("state")));
        nodes.map(|it| Some(usize::from(it.number("currentVote")? > 0))).reduce(|a, b| Some(a? + b?))?
    };
    let (Some(up), Some(down)) = (votes(&["Up", "Paused"]), votes(&["Down"])) else { return Vec::new() };
    let weight = cluster.inventory.of(Kind::Cluster).find_map(|it| it.full_text("WitnessDynamicWeight"));
    if is_disk_only(cluster) || up + usize::from(weight.as_deref() != Some("0")) >= down {
        return Vec::new();
    }
    let fact = "The cluster runs although most votes belong to nodes that are down, so its quorum was probably forced.";
    let votes = cluster.nodes.iter().map(|it| it.field("currentVote"));
    vec![Problem::new(fact.into(), "Start those nodes first, without forcing them.", votes)]
}

pub(super) fn failed_witness(cluster: &Cluster<'_>) -> Vec<Problem> {
    let inventory = cluster.inventory;
    let Some(field) = inventory.witness_state().filter(|_| inventory.missing_witness().is_none()) else {
        return Vec::new();
    };
    let state = field.value.to_string();
    if !matches!(&*state, "Failed" | "Offline" | "OnlinePending") {
        return Vec::new();
    }
    let weight = inventory.of(Kind::Cluster).find_map(|row| row.field("WitnessDynamicWeight"));
    let sentence = match weight.is_some_and(|weight| weight.value.to_string() == "1") {
        true => format!(
            "The witness is {state}. Its vote still counts towards the total, but no node can claim it."
        ),
        false => format!("The witness is {state} and has no vote."),
    };
    let advice = "Check that every node reaches it, then bring it online with Start-ClusterResource.";
    vec![Problem::new(sentence, advice, [Some(field), weight])]
}

pub(super) fn only_voter(cluster: &Cluster<'_>) -> Vec<Problem> {
    let voters: Vec<_> = cluster.nodes.iter().filter(|node| missing_vote(node).is_none()).collect();
    let ([voter], 2..) = (&voters[..], cluster.nodes.len()) else { return Vec::new() };
    if is_disk_only(cluster) || cluster.inventory.has_only_owners() || voter.text("state") == "Down" {
        return Vec::new();
    }
    let sentence =
        format!("{} is the only node that votes, so its sudden loss stops the cluster.", voter.text("name"));
    let votes = cluster.nodes.iter().map(|node| node.field(missing_vote(node).unwrap_or("currentVote")));
    vec![Problem::new(
        sentence,
        "To survive that, the cluster needs a second voting node and a working witness.",
        votes,
    )]
}

pub(super) fn absent_nodes(cluster: &Cluster<'_>) -> Vec<Problem> {
    const WHY: &str = "Look for the reason in its System log and cluster.log, then bring it back.";
    let (paused, resume) = if cluster.nodes_without_successor().is_empty() {
        (
            "is paused, so no role fails over to it",
            "When its maintenance is over, resume the node with Resume-ClusterNode.",
        )
    } else {
        ("is paused, and no other node can take roles either", "Resume the node now with Resume-ClusterNode.")
    };
    let mut problems = cluster.check_each(Kind::Node, |node| {
        let says = |word| ["status", "state"].into_iter().find(|field| node.text(field).contains(word));
        let states = [
            (
                "Quarantined",
                "is quarantined, because it left the cluster too often",
                "Find out why it left, then run Start-ClusterNode NAME -ClearQuarantine.",
            ),
            ("Isolated", "is isolated: the cluster has lost contact with it", WHY),
            ("Down", "is down", WHY),
            ("Joining", "has not finished joining the cluster", WHY),
            (
                "DrainFailed",
                "could not be drained",
                "Move any roles that are left on it, or resume it with Resume-ClusterNode.",
            ),
            ("Paused", paused, resume),
        ];
        let (field, what, advice) =
            states.into_iter().find_map(|(word, what, advice)| Some((says(word)?, what, advice)))?;
        Some(Problem::new(format!("{} {what}.", node.text("name")), advice, [node.field(field)]))
    });
    problems.extend(cluster.check_each(Kind::Host, |host| {
        let sentence = format!("{} is in maintenance mode, so it takes no VMs.", host.text("name"));
        host.truth("maintenance")?.then(|| {
            Problem::new(
                sentence,
                "Exit maintenance mode when the work is done.",
                [host.field("maintenance")],
            )
        })
    }));
    problems
}

pub(super) fn weak_model(cluster: &Cluster<'_>) -> Vec<Problem> {
    cluster.check_each(Kind::Quorum, |quorum| {
        if is_disk_only(cluster) {
            let sentence = "Only the quorum disk votes, so its loss stops the cluster.";
            return Some(Problem::new(
                sentence.into(),
                "Make it a witness with Set-ClusterQuorum.",
                [quorum.field("type")],
            ));
        }
        let field = cluster.inventory.missing_witness().filter(|_| !cluster.has_one_node())?;
        let sentence = match cluster.nodes.len() {
            2 if !cluster.inventory.has_only_owners() => {
                "The cluster has no witness, so the loss of one of its two nodes can stop it."
            }
            _ => "The cluster has no witness. If half of the running nodes fail at once, it can stop.",
        };
        Some(Problem::new(sentence.into(), "Add one with Set-ClusterQuorum.", [Some(field)]))
    })
}

pub(super) fn single_node(cluster: &Cluster<'_>) -> Vec<Problem> {
    cluster.check_each(Kind::Node, |node| {
        let name = node.text("name");
        let sentence =
            format!("{name} is the only node in the files. Without another, nothing can fail over.");
        let advice = "If there are more, add the whole output of Get-ClusterNode.";
        cluster.has_one_node().then(|| Problem::new(sentence, advice, [node.field("name")]))
    })
}

pub(super) fn nodes_without_vote(cluster: &Cluster<'_>) -> Vec<Problem> {
    if is_disk_only(cluster) {
        return Vec::new();
    }
    cluster.check_each(Kind::Node, |node| {
        let field = missing_vote(node)?;
        let (what, advice) = match (field, node.text("state")) {
            ("vote", _) => {
                ("has no vote: its NodeWeight is 0", "Set it to 1, unless the node is at a standby site.")
            }
            (_, "Up" | "Paused") => (
                "has no vote at present: its DynamicWeight is 0",
                "Check the witness. Without one, the cluster takes a vote away to keep the total odd.",
            ),
            _ => return None,
        };
        Some(Problem::new(format!("{} {what}.", node.text("name")), advice, [node.field(field)]))
    })
}

/// The field which says that the node has no vote.
fn missing_vote(node: &Row) -> Option<&'static str> {
    ["vote", "currentVote"].into_iter().find(|field| node.number(field) == Some(0))
}

fn is_disk_only(cluster: &Cluster<'_>) -> bool {
    cluster.inventory.of(Kind::Quorum).any(|quorum| quorum.text("type") == "DiskOnly")
}

/// Facts: upgrade §1, §4.
pub(super) fn mixed_versions(cluster: &Cluster<'_>) -> Vec<Problem> {
    let mut nodes = Vec::from_iter(
        cluster.nodes.iter().filter_map(|it| Some((it.number("build").filter(|it| *it > 0)?, *it))),
    );
    nodes.sort_by_key(|it| it.0);
    let version = |build| version_of(build).map_or(format!("build {build}"), String::from);
    let groups = nodes.chunk_by(|a, b| version(a.0) == version(b.0));
    let versions = Vec::from_iter(groups.clone().map(|group| {
        let names = Vec::from_iter(group.iter().map(|it| it.1.text("name").into()));
        format!("{} on {}", version(group[0].0), super::listed(&names))
    }));
    Vec::from_iter((versions.len() > 1).then(|| Problem::new(
        format!("The cluster is in mixed mode: {}.", versions.join("; ")),
        "Upgrade the older nodes, then run Update-ClusterFunctionalLevel. Microsoft advises finishing within four weeks.",
        groups.map(|group| group[0].1.field("build")),
    )))
}
