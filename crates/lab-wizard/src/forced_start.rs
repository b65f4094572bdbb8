//! The wizard that starts a cluster without a majority (facts: quorum §6).

use lab_cluster::StartMode;
use lab_units::HostId;

use lab_world::{Command, Refusal, World};

use super::entries::numeric_choice;
use super::{Entries, Field, Next, Problem, Step, Todo, Wizard};
use crate::offer::can_be_forced;

pub(super) static FORCED_START: Wizard =
    Wizard { name: "forced-start", verb: "Force the start", steps, next, reports: false };

fn steps(world: &World, entries: &Entries) -> Vec<Step> {
    let nodes = world.node_hosts().filter(|host| can_be_forced(world, *host));
    let nodes = nodes.map(|host| numeric_choice(host, world.host_name(host).to_string())).collect();
    let words = "The node runs the cluster without a majority, and its copy of the configuration replaces all others. First make sure that the other nodes are really down. If they are still running, you will have two clusters.";
    vec![Step::new("The node", words, vec![Field::choice("host", "Node", nodes, entries.subject_id("host"))])]
}

fn next(world: &World, entries: &Entries, done: &[Command]) -> Next {
    let host = entries.number("host").map(HostId).ok_or_else(|| Todo::Wrong("host", why_no_node(world)))?;
    Ok(match (done.last().map(Command::inner), world.hosts[host].service()) {
        (Some(Command::StartService { .. }), _) => Todo::Done,
        (_, None) => Todo::Do("host", Command::StartService { host, mode: StartMode::ForceQuorum }),
        // The service waits for a majority, and takes the mode only when it starts.
        (None, Some(_)) => Todo::Do("host", Command::StopService(host)),
        (Some(_), Some(_)) => Todo::Wait("the cluster service has stopped"),
    })
}

fn why_no_node(world: &World) -> Problem {
    match (world.cluster(), world.answering()) {
        (None, _) => (&Refusal::NoCluster).into(),
        (_, Some(_)) => Problem::new(
            "The cluster is running.",
            "A forced start is only for a cluster that has lost quorum.",
        ),
        (_, None) => Problem::new("No node is running.", "Turn on a node first."),
    }
}

/// The warning for a forced start that loses roles.
pub(super) fn lost_roles(world: &World, command: &Command) -> Option<String> {
    let Command::StartService { host, mode: StartMode::ForceQuorum } = *command.inner() else { return None };
    lab_view::cluster::lacks_roles(world, host)
        .then(|| format!("{} has no record of some roles. They will be lost.", world.host_name(host)))
}
