//! The events of the cluster service.

use lab_cluster::rules::{Rules, rules};
use lab_cluster::{ClusterEvent, Drain, GroupState, InterfaceState, NetworkState, VmFailure};
use lab_units::{HostId, NodeSet, Votes};
use lab_world::World;

use super::value::Value;
use super::{Description, decision};
use crate::cluster::known;
use crate::migration::{failure_name, failure_sentence, move_failed};
use crate::text::listed;

pub(super) const FAILED_MIGRATION: &str = "If a migration fails, the VM stays where it was.";
const MAJORITY: &str = "A partition keeps running only if it has more than half of the votes.";
const WITNESS_VOTE: &str = "The witness's vote goes to the side that holds the witness.";
const QUARANTINE: &str =
    "A node that leaves the cluster too often within an hour is quarantined for a while.";
const DRAIN: &str =
    "A drain pauses a node and then moves its roles. The drain fails if one of the roles cannot move.";

/// The caller sets the reporter.
pub(super) fn describe<'a>(world: &'a World, host: HostId, event: &ClusterEvent) -> Description<'a> {
    let new = |name| Description::new(world, name);
    let applies =
        |rule: fn(&Rules) -> bool| known(world).is_some_and(|database| rule(rules(database.version)));
    match event {
        // Membership
        ClusterEvent::NodeJoined(node) => {
            new("NodeJoined").field("node", node).text("The node {node} joined the cluster.")
        }
        ClusterEvent::NodeRemoved(node) => new("NodeRemoved")
            .field("node", node)
            .text("The node {node} was removed from the active membership.")
            .rule("facts: membership §4", "When a node's heartbeats stop, the other nodes remove it. Only then can its roles fail over."),
        ClusterEvent::NodeEvicted(node) => {
            new("NodeEvicted").field("node", node).text("The node {node} was evicted from the cluster.")
        }
        ClusterEvent::Leaving(node) => new("Leaving")
            .field("node", node)
            .text("The node {node} leaves the cluster because it is being stopped."),
        ClusterEvent::ViewInstalled { members, votes, total } => {
            view_installed(new("ViewInstalled").field("members", members), *members, *votes, *total)
        }
        ClusterEvent::Unheard => new("Unheard")
            .text("{who} cannot join because it receives no heartbeats from the other nodes."),
        ClusterEvent::NoNetwork { starting } => new("NoNetwork")
            .field("starting", starting)
            .text_either(
                *starting,
                "{who} finds no network that the cluster may use.",
                "{who} has lost all cluster networks, so its cluster service stops.",
            )
            .rule("facts: membership §2", "A node needs at least one network that the cluster may use."),
        ClusterEvent::ForcedElsewhere => new("ForcedElsewhere")
            .text("{who} stops because quorum was forced on another node.")
            .rule("facts: quorum §6", "The side with forced quorum takes precedence, and the other side joins it."),
        ClusterEvent::NewerNode(node) => new("NewerNode")
            .field("node", node)
            .text("{node} runs the next Windows version, so the cluster is in mixed mode.")
            .rule("facts: upgrade §1", "During a rolling upgrade the cluster keeps its old functional level."),
        ClusterEvent::LevelRaised(version) => new("LevelRaised")
            .field("version", &version.short())
            .detail("name", &version.to_string())
            .text("The functional level was raised to that of {name}.")
            .rule("facts: upgrade §1", "Raising the functional level enables new features and cannot be undone."),

        // Isolation and quarantine
        ClusterEvent::NodeIsolated(node) => new("NodeIsolated")
            .field("node", node)
            .detail("period", &known(world).map(|database| database.resiliency_period()))
            .text("The node {node} does not answer and is isolated. Its VMs stay on it for now.")
            .rule("facts: membership §5", "An isolated node must rejoin within the resiliency period of {period}."),
        ClusterEvent::NodeReturned(node) => {
            new("NodeReturned").field("node", node).text("The node {node} is no longer isolated.")
        }
        ClusterEvent::VmsUnmonitored { node, groups } => {
            let names: Vec<String> = groups.iter().map(|group| group.text(world)).collect();
            new("VmsUnmonitored")
                .field("node", node)
                .field("groups", &names.join(","))
                .detail("roles", &names.join(", "))
                .detail("period", &known(world).map(|database| database.resiliency_period()))
                .text_either(
                    known(world).is_some(),
                    "{node} does not answer. The cluster waits up to {period} before it restarts {roles} elsewhere.",
                    "{node} does not answer. The cluster waits before it restarts {roles} elsewhere.",
                )
        }
        ClusterEvent::VmMonitored(group) => new("VmMonitored").field("group", group).text("{group} is monitored again."),
        ClusterEvent::NodeQuarantined(node) => new("NodeQuarantined")
            .field("node", node)
            .text("The node {node} left the cluster too often and is quarantined.")
            .rule("facts: membership §5", QUARANTINE),
        ClusterEvent::NotQuarantined { node, most, nodes } => new("NotQuarantined")
            .field("node", node)
            .field("most", most)
            .field("nodes", nodes)
            .text("The node {node} left the cluster too often, but only {most} of {nodes} nodes may be in quarantine."),
        ClusterEvent::JoinRefused(node) => new("JoinRefused")
            .field("node", node)
            .text("The node {node} may not join: it is quarantined.")
            .rule("facts: membership §5", QUARANTINE),
        ClusterEvent::Barred(node) => new("Barred")
            .field("node", node)
            .text("{who} is quarantined and may not join. To end the quarantine, run Start-ClusterNode {who} -ClearQuarantine.")
            .rule("facts: membership §5", QUARANTINE),

        // Votes and the witness
        ClusterEvent::QuorumLost { votes, total, adjusting } => with_vote_count(new("QuorumLost"), *votes, *total, *adjusting)
            .text("The cluster service on {who} stops for lack of quorum. It has {votes} of {total} votes{witness} and needs {needed}.{adjustment}")
            .rule("facts: quorum R1", MAJORITY),
        ClusterEvent::CannotForm { votes, total, outdated, adjusting } => {
            let event = with_vote_count(new("CannotForm"), *votes, *total, *adjusting).field("outdated", outdated);
            if *outdated {
                event
                    .text("{who} cannot form the cluster: it does not have the latest configuration.")
                    .rule("facts: quorum §4", "Only a node with the latest configuration may form the cluster.")
            } else {
                event
                    .text("{who} has too few votes to form the cluster. It reaches {votes} of {total} votes{witness} and needs {needed}.{adjustment}")
                    .rule("facts: quorum R1", MAJORITY)
            }
        }
        ClusterEvent::VotesAdjusted { nodes, witness } => new("VotesAdjusted")
            .field("nodes", nodes)
            .field("witness", witness)
            .detail("names", &listed(nodes.iter().map(|node| node.text(world)).collect()))
            .detail("have", &if nodes.len() == 1 { "has a vote" } else { "have a vote each" })
            .detail("its", &if *witness == 0 { "no vote" } else { "a vote" })
            .text_either(
                *witness > 0 || world.configured_witness().is_some(),
                if world.database().is_some_and(|it| it.disk_only) {
                    "The votes were adjusted. In the current quorum model, only the disk has a vote."
                } else {
                    "The votes were adjusted. {names} {have}, and the witness has {its}."
                },
                "The votes were adjusted: {names} {have}.",
            )
            .rule(
                "facts: quorum §3",
                if applies(|rules| rules.dynamic_witness) {
                    "Only members vote, and the cluster keeps the number of votes odd."
                } else {
                    "Only members vote, so the total shrinks when nodes leave."
                },
            ),
        ClusterEvent::WitnessChallenged => new("WitnessChallenged")
            .text("{who} tries to take over the witness.")
            .rule("facts: quorum §5", "A node waits before it takes over the witness, so that a working owner can defend it."),
        ClusterEvent::WitnessWon => {
            new("WitnessWon").text("{who} holds the witness.").rule("facts: quorum §4", WITNESS_VOTE)
        }
        ClusterEvent::WitnessLost(_) => {
            new("WitnessLost").text("{who} could not take over the witness.").rule("facts: quorum §4", WITNESS_VOTE)
        }
        ClusterEvent::WitnessFailed(_) => new("WitnessFailed").text("The witness does not answer {who}."),
        ClusterEvent::WitnessOffline => new("WitnessOffline").text("The witness, a resource of the core group, failed."),
        ClusterEvent::WitnessStopped => new("WitnessStopped")
            .text("The witness was taken offline.")
            .rule("facts: quorum §4", "An offline witness has no vote until an administrator brings it online."),
        ClusterEvent::WitnessNeeded => new("WitnessNeeded")
            .text("{who} cannot form the cluster: the witness does not answer.")
            .rule("facts: quorum R1", MAJORITY),

        // Networks
        ClusterEvent::AddressOffline => new("AddressOffline")
            .field("group", &lab_cluster::CORE_GROUP)
            .detail("address", &world.core_address_name(host))
            .text("{address} and {group} failed because the network interface on {who} failed."),
        ClusterEvent::Interface { network, node, state } => new("Interface")
            .field("network", network)
            .field("node", node)
            .field("state", &state.word())
            .text(match state {
                InterfaceState::Up => "The interface of {node} on {network} works again.",
                InterfaceState::Unreachable => {
                    "At least one other node cannot reach the interface of {node} on {network}."
                }
                InterfaceState::Failed => "The interface of {node} on {network} failed.",
                InterfaceState::Unavailable => {
                    "The interface of {node} on {network} is unavailable: the node is not in the cluster."
                }
            }),
        ClusterEvent::Network { network, state } => {
            new("Network").field("network", network).field("state", &state.word()).text(match state {
                NetworkState::Up => "The network {network} is up. All working interfaces on it can reach each other.",
                NetworkState::Partitioned => {
                    "The network {network} is partitioned. Some nodes on it cannot reach each other."
                }
                NetworkState::Down => "The network {network} is down. No node on it can reach any other.",
                NetworkState::Unavailable => "No node of the cluster is on the network {network}.",
            })
        }

        // Pausing and draining
        ClusterEvent::NodePaused { node, paused } => new("NodePaused")
            .field("node", node)
            .field("paused", paused)
            .text_either(*paused, "The node {node} was paused.", "The node {node} was resumed."),
        ClusterEvent::NodeDrain { node, drain } => new("NodeDrain")
            .field("node", node)
            .field("status", &drain.word())
            .text(match drain {
                Drain::NotInitiated => "The node {node} is not drained.",
                Drain::InProgress => "The node {node} is being drained.",
                Drain::Completed => "The node {node} is drained.",
                Drain::Failed => "The node {node} could not be drained: some of its roles could not be moved.",
            })
            .rule("facts: membership §6", DRAIN),
        ClusterEvent::DrainMoveFailed { group, node } => new("DrainMoveFailed")
            .field("group", group)
            .field("node", node)
            .text("{group} could not be moved off {node}, which is being drained."),

        // Roles and disks
        ClusterEvent::Role(group, decision) => decision::describe(world, decision).field("group", group),
        ClusterEvent::GroupOwner { group, from, to, reasons } => {
            let event = new("GroupOwner").field("group", group).field("from", from).field("to", to);
            let event = event.text("{group} moved from {from} to {to}.");
            match reasons {
                Some(_) if !world.has_vms(*group) => event,
                Some(_) if applies(|rules| rules.placed_by_memory) => event.rule("facts: roles §5", "A role goes to one of its possible owners. Preferred owners come first, then the node with the most free memory."),
                Some(_) => event.rule("facts: roles §5", "A role goes to one of its possible owners. Preferred owners come first, then the node with the fewest roles."),
                None => event,
            }
        }
        ClusterEvent::GroupState { group, state } => {
            new("GroupState").field("group", group).field("state", &format!("{state:?}")).text(match state {
                GroupState::Online => "{group} is online.",
                GroupState::Offline => "{group} is offline.",
                GroupState::OnlinePending => "{group} is coming online.",
                GroupState::OfflinePending => "{group} is going offline.",
                GroupState::Moving => "{group} is being live-migrated.",
                GroupState::Failed => "{group} has failed.",
            })
        }
        ClusterEvent::GroupFailed { group, failure } => group_failed(new("GroupFailed").field("group", group), *failure),
        ClusterEvent::LeftFailed(group) => new("LeftFailed")
            .field("group", group)
            .text("{group} has reached its failover limit (FailoverThreshold within FailoverPeriod), so the cluster leaves it failed.")
            .rule("facts: roles §2", "A role may fail over only FailoverThreshold times within FailoverPeriod."),
        ClusterEvent::NoNodeLeft(group) => new("NoNodeLeft")
            .field("group", group)
            .text("No other node can take {group}, so the cluster leaves it failed.")
            .rule("facts: roles §5", "A role can move only to a possible owner that is up and not paused."),
        ClusterEvent::AwaitsNode { group, node } => new("AwaitsNode")
            .field("group", group)
            .field("node", node)
            .text("The cluster has just started, and {group} waits for its node, {node}.")
            .rule("facts: roles §5", "When the whole cluster starts, a role waits up to ClusterGroupWaitDelay for its node."),
        ClusterEvent::AntiAffinityConflict(group) => new("AntiAffinityConflict")
            .field("group", group)
            .text("{group} stays offline because anti-affinity rules out every available node.")
            .rule("facts: roles §6", decision::ANTI_AFFINITY),
        ClusterEvent::MoveFailed { group, to, failure } => new("MoveFailed")
            .field("group", group)
            .field("to", to)
            .field("failure", &failure_name(*failure))
            .verbatim(&move_failed(world, *group, *to, *failure))
            .rule("facts: migration §7", FAILED_MIGRATION),
        ClusterEvent::ReservationLost(lun) => new("ReservationLost")
            .field("lun", lun)
            .text("{who} lost its reservation on {lun}.")
            .rule("facts: quorum §5", "A node that loses the reservation on a disk stops writing to it."),
        ClusterEvent::OrderIgnored => {
            new("OrderIgnored").text("{who} ignored a command: the cluster had changed in the meantime.")
        }
    }
}

/// The count uses the votes of the previous view. A node that has just rejoined gets its vote a moment later, and
/// the witness is asked only if the nodes have too few.
fn view_installed(event: Description<'_>, members: NodeSet, votes: u32, total: u32) -> Description<'_> {
    let world = event.world;
    let may_vote = |node| known(world).and_then(|it| it.nodes.get(&node)).is_none_or(|it| it.weight > 0);
    let is_complete = members.len() == total && members.iter().all(may_vote);
    let event = event
        .field("votes", &votes)
        .field("total", &total)
        .detail("names", &listed(members.iter().map(|node| node.text(world)).collect()))
        .detail("present", &if is_complete { total } else { votes })
        .detail("needed", &Votes(total).majority().0);
    event.text(match world.configured_witness() {
        _ if votes == 0 && members.len() == 1 => "{who} is alone and has no vote. The cluster runs only because quorum was forced.",
        _ if votes == 0 => "{who} is in a cluster of {names}. It has no votes, and runs only because quorum was forced.",
        _ if total == 1 && members.len() == 1 => "{who} is alone in the cluster and has the only vote.",
        _ if total == 1 => "{who} is in a cluster of {names}.",
        _ if votes > members.len() && members.len() == 1 => {
            "{who} is alone in the cluster. With the witness it has {votes} of {total} votes and needs {needed}."
        }
        _ if votes > members.len() => {
            "{who} is in a cluster of {names}. With the witness, the cluster has {votes} of {total} votes and needs {needed}."
        }
        // The event does not tell whether the witness's vote has joined them since.
        Some(_) if 2 * votes < total && !is_complete => {
            "{who} is in a cluster of {names}. It has too few votes, and runs only because quorum was forced."
        }
        Some(_) if 2 * votes > total && votes < total && !is_complete => {
            "{who} is in a cluster of {names}. The nodes alone provide the required {needed} of {total} votes."
        }
        None if 2 * votes < total && !is_complete => {
            "{who} is in a cluster of {names}. The cluster has {votes} of {total} votes and runs only because quorum was forced."
        }
        Some(_) | None => "{who} is in a cluster of {names}. The cluster has {present} of {total} votes and needs {needed}.",
    })
}

fn with_vote_count(event: Description<'_>, votes: u32, total: u32, adjusting: bool) -> Description<'_> {
    let adjustment = if adjusting {
        " The last vote adjustment did not finish, so the previous votes still count."
    } else {
        ""
    };
    let witness = if event.world.configured_witness().is_some() { " (none from the witness)" } else { "" };
    event
        .field("votes", &votes)
        .field("total", &total)
        .detail("witness", &witness)
        .detail("adjustment", &adjustment)
        .detail("needed", &Votes(total).majority().0)
}

fn group_failed(event: Description<'_>, failure: Option<VmFailure>) -> Description<'_> {
    let Some(failure) = failure else { return event.field("failure", &"-").text("{group} failed.") };
    event.field("failure", &failure_name(failure)).detail("reason", &failure_sentence(failure)).text_either(
        failure == VmFailure::NoStorage,
        "{group} failed because its node cannot reach its storage.",
        "{group} failed: {reason}",
    )
}
