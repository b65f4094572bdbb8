//! The cluster's choice of a node, as a table of node × rule.

use lab_cluster::{ClusterEvent, Criterion, Decision, Occasion, Placement, Verdict};
use lab_kernel::{Log, Record};
use lab_units::{Bytes, GroupId};
use lab_world::{Event, World};

use crate::record::node_name;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The rules that some node did not meet, in the order in which they were applied.
    pub rules: Vec<&'static str>,
    pub nodes: Vec<Candidate>,
    /// Which node won, and by which rule.
    pub sentence: String,
}

/// One node in a choice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Candidate {
    pub name: String,
    /// The node's free memory at the time, if memory was a criterion.
    pub free: Option<Bytes>,
    /// Whether the node met each rule; `None` for the rules after its exclusion.
    pub met: Vec<Option<bool>>,
    pub is_chosen: bool,
}

/// The choice behind an event, if there was one, and its group.
#[must_use]
pub fn behind(world: &World, event: &Event) -> Option<(GroupId, Choice)> {
    let (group, placement) = placement_in(event)?;
    Some((group, placement_table(&world.about(crate::events::cluster_of(world, event)), placement?)))
}

fn placement_in(event: &Event) -> Option<(GroupId, Option<&Placement>)> {
    match event {
        Event::Cluster {
            note:
                ClusterEvent::GroupOwner { group, reasons, .. }
                | ClusterEvent::Role(group, Decision::Waits(_, reasons @ Some(_))),
            ..
        } => Some((*group, reasons.as_deref())),
        _ => None,
    }
}

/// The choice that brought a group to its owner; `None` if it is where it was created or sent.
#[must_use]
pub fn last(world: &World, log: &Log<Record<Event>>, group: GroupId) -> Option<Choice> {
    let record =
        log.iter().rev().find(|record| placement_in(&record.event).is_some_and(|(its, _)| its == group))?;
    behind(world, &record.event).filter(|_| !crate::events::is_hidden(log, record)).map(|(_, choice)| choice)
}

/// Where a group would go if it had to leave its owner now; `None` while the cluster has no leader.
#[must_use]
pub fn next(world: &World, group: GroupId) -> Option<Choice> {
    let world = &world.about(world.cluster_of_group(group));
    let placement = world.leading()?.placement(group, Occasion::Leave)?;
    let mut choice = placement_table(world, &placement);
    // The choice does not look at networks (facts: maintenance D5).
    let lacks_network = |host| {
        world
            .vms_of(group)
            .any(|vm| !world.running_on(vm).is_empty() && world.check_protected_network(vm, host).is_err())
    };
    if placement.node().and_then(|it| world.host_of(it)).is_some_and(lacks_network) {
        choice.sentence += " A live migration would fail because the VM's network is not connected on that node. Unlike the lab, Windows may then try another node.";
    }
    Some(choice)
}

fn placement_table(world: &World, placement: &Placement) -> Choice {
    let all = placement.verdicts.first().map_or(placement.node().into_iter().collect(), |first| first.asked);
    let candidate = |node| Candidate {
        name: node_name(world, node),
        free: placement.free.iter().find(|(its, _)| *its == node).map(|(_, free)| *free),
        met: placement
            .verdicts
            .iter()
            .map(|verdict| verdict.asked.contains(node).then_some(verdict.met.contains(node)))
            .collect(),
        is_chosen: placement.node() == Some(node),
    };
    let rules = placement.verdicts.iter().map(|verdict| criterion_texts(verdict.criterion).0).collect();
    Choice {
        rules,
        nodes: all.iter().map(candidate).collect(),
        sentence: describe_placement(world, placement),
    }
}

fn describe_placement(world: &World, placement: &Placement) -> String {
    let Some(node) = placement.node() else { return "No node can take the role.".to_owned() };
    let (unmet, met): (Vec<&Verdict>, Vec<_>) =
        placement.verdicts.iter().partition(|verdict| verdict.met.is_empty());
    let full = if unmet.iter().any(|verdict| verdict.criterion == Criterion::Room) {
        "No eligible node has enough free memory. "
    } else {
        ""
    };
    format!(
        "{full}The cluster chooses {}. {}",
        node_name(world, node),
        criterion_texts(met.last().map_or(Criterion::Up, |last| last.criterion)).1
    )
}

/// The heading of a rule, and the sentence for a node that wins by it.
const fn criterion_texts(criterion: Criterion) -> (&'static str, &'static str) {
    match criterion {
        Criterion::Up => ("Up", "It is the only node that is up."),
        Criterion::Other => ("Not the owner", "It is the only other node."),
        Criterion::NotPaused => ("Not paused", "The other candidates are paused or shutting down."),
        Criterion::Possible => ("Possible owner", "It is the only possible owner left."),
        Criterion::Allowed => ("Affinity allows it", "Anti-affinity rules out the other candidates."),
        Criterion::Helps => ("Move would help", "A move to another node would not have helped."),
        Criterion::ReachesDisks => ("Reaches the disk", "The other candidates cannot reach its disk."),
        Criterion::NotFailed => ("No recent failure", "The role has failed on the other candidates."),
        Criterion::Together => ("With related roles", "An affinity rule ties the role to this node."),
        Criterion::Room => ("Enough memory", "It is the only node with enough free memory."),
        Criterion::RoomByPreemption => {
            ("Can make room", "It can make room by saving roles of lower priority.")
        }
        Criterion::Current => ("Current owner", "It already owns the role."),
        Criterion::Apart => {
            ("Anti-affinity met", "The other candidates run a role of the same anti-affinity class.")
        }
        Criterion::Preferred => ("Next preferred owner", "It comes next in the list of preferred owners."),
        Criterion::PreferredSite => ("In the preferred site", "It is in the preferred site."),
        Criterion::SameSite => ("In the same site", "It is in the same site as the last owner."),
        Criterion::MostMemory => ("Most free memory", "It has the most free memory."),
        Criterion::Fewest => ("Fewest groups", "It owns the fewest groups of this kind."),
        Criterion::ById => {
            ("First by ID", "The candidates are otherwise equal, so the lab chooses by node ID.")
        }
    }
}
