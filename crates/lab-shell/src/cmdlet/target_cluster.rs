//! Chooses the target cluster: the one that `-Cluster` names, else that of a given object, else that of the
//! entered machine, else the first. A forced start can split a cluster in two; `-Cluster NODE` selects that
//! node's partition.

use std::borrow::Cow;

use lab_units::ClusterId;
use lab_world::Focus;

use super::computer_names::{computer, is_local};
use super::windows::reach::{check_network, why_cut_off};
use crate::cmdlet::prelude::*;
use crate::lab::Handle;
use crate::live::OfVm;

/// Ties an object that has no [`Handle`] to its cluster.
pub(super) struct OfCluster(pub(super) ClusterId);

/// The lab with the target cluster in focus.
pub(crate) fn focused_world(session: &Session, asked: Option<Focus>) -> Cow<'_, World> {
    asked.map_or(Cow::Borrowed(session.world()), |focus| Cow::Owned(session.world().focused(focus)))
}

/// The focus for a cluster, or `None` for the first one, which is the default.
pub(super) fn focus_on(cluster: Option<ClusterId>) -> Option<Focus> {
    cluster.filter(|cluster| *cluster != ClusterId::FIRST).map(Focus::on)
}

pub(super) fn resolve(run: &Invocation<'_>, body: &Run) -> Result<Option<Focus>, ErrorRecord> {
    let world = run.world();
    if world.clusters.is_empty() || !run.cmdlet.signature.iter().any(names_cluster) {
        return Ok(None);
    }
    let Some(given) = cluster_argument(run) else {
        return implied_focus(run);
    };
    let (cluster, node) = find_named(run, given)?;
    if let Some(host) = node {
        return focus_through_node(&world.about(Some(cluster)), host);
    }
    if !body.needs(Need::ClusterWithoutName) && !run.preferences().is_direct {
        world.admit_by_name(cluster).map_err(|refusal| name_offline(run, cluster, &refusal))?;
    }
    Ok(focus_on(Some(cluster)))
}

/// No source says whether the address and the DNS record, which both remain, are enough on Windows.
fn name_offline(run: &Invocation<'_>, cluster: ClusterId, refusal: &lab_world::Refusal) -> ErrorRecord {
    let hint = "Specify the name of a node instead. Windows may still connect while the cluster's address is online.";
    let is_open = run.reports_differences() && !run.world().has_failed_address(cluster);
    if is_open { error_of(refusal).hint(hint).into_gap() } else { error_of(refusal) }
}

/// The cluster that a name leads to, and the node unless it is the cluster's own name.
fn find_named(run: &Invocation<'_>, given: &str) -> Result<(ClusterId, Option<HostId>), ErrorRecord> {
    let world = run.world();
    if let Some(cluster) = world.find_cluster(&|cluster| cluster.name.is(world.short_name(given))) {
        return Ok((cluster, None));
    }
    let host = computer(world, run.entered(), given).ok();
    let cluster = host.and_then(|host| world.cluster_of(host));
    Ok((cluster.ok_or_else(|| unknown_cluster(world, given))?, host))
}

/// Chooses the target of `cluster.exe`. A node is started through Windows, so no cluster service has to answer that.
pub(super) fn resolve_for_program(
    run: &Invocation<'_>,
    given: Option<&str>,
    starts_node: bool,
) -> Result<Option<Focus>, ErrorRecord> {
    match given.map(|given| find_named(run, given)).transpose()? {
        Some((cluster, Some(host))) if !starts_node => {
            focus_through_node(&run.world().about(Some(cluster)), host)
        }
        Some((cluster, _)) => Ok(focus_on(Some(cluster))),
        None => implied_focus(run),
    }
}

/// The entered node answers for itself if it runs apart from the others.
fn own_partition(run: &Invocation<'_>) -> Option<Focus> {
    let host = run.entered().filter(|_| run.uses_network())?;
    let world = run.world().about(Some(run.world().cluster_of(host)?));
    world.is_apart(host).then(|| focus_through_node(&world, host).ok()?)?
}

/// The network must lead to the machine that `-Cluster` names, or else from the entered host to a member.
pub(super) fn check_connection(run: &mut Invocation<'_>, body: &Run) -> Result<(), ErrorRecord> {
    if !run.cmdlet.signature.iter().any(names_cluster) || body.needs(Need::NoConnection) {
        return Ok(());
    }
    check_outsider(run)?;
    let host = match cluster_argument(run) {
        Some(given) => computer(run.world(), run.entered(), given).ok(),
        None => run.entered().and_then(|_| member_in_reach(run)),
    };
    host.map_or(Ok(()), |host| check_network(run, host))
}

/// Without a name or an object, Windows asks the cluster service of the computer itself. Scripts test for a cluster so
/// (facts: powershell §3). A guest is refused, or a script for a guest cluster would change the cluster of the hosts.
fn check_outsider(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let world = run.world();
    let outsider =
        run.entered().filter(|host| !world.clusters.is_empty() && world.cluster_of(*host).is_none());
    let has_target = cluster_argument(run).is_some()
        || run.given_objects().into_iter().any(|it| matches!(it, Value::Object(_)))
        || run.takes("Domain") && run.value("Domain").is_some()
        || run.needs(Need::AnyComputer);
    let Some(host) = outsider.filter(|_| !has_target && run.uses_network()) else { return Ok(()) };
    if world.vm_of(host).is_some() {
        let message = "The cluster service is not running.  Make sure that the service is running on all nodes in the cluster.";
        return Err(ErrorRecord::refusal(Category::InvalidOperation, "NotANode", message)
            .exception("Microsoft.FailoverClusters.PowerShell.ClusterCmdletException")
            .hint(format!("{} is not a node. Name the cluster that you mean.", world.host_name(host))));
    }
    run.differs(
        "The lab uses its own cluster even though this computer is not a node.",
        "On Windows, that is an error, unless you name the cluster.",
    );
    Ok(())
}

/// Falls back on the node that answers.
fn member_in_reach(run: &Invocation<'_>) -> Option<HostId> {
    let world = run.world();
    let mut members = world.cluster()?.nodes.values().copied().filter(|host| !world.is_apart(*host));
    let first = world.answering()?;
    Some(members.find(|host| why_cut_off(run.lab(), *host).is_none()).unwrap_or(first))
}

/// The target of a command that has no `-Cluster`.
pub(super) fn implied_cluster(run: &Invocation<'_>) -> Result<ClusterId, ErrorRecord> {
    Ok(implied_focus(run)?.map_or(ClusterId::FIRST, |it| it.cluster))
}

/// The target without `-Cluster`.
fn implied_focus(run: &Invocation<'_>) -> Result<Option<Focus>, ErrorRecord> {
    let (world, own) = (run.world(), own_partition(run));
    let focus_of = |given: Value| match Handle::of(&given) {
        Some(handle) => Some(handle.parts().0),
        None => cluster_of(world, &given)
            .map(|cluster| own.filter(|it| it.cluster == cluster).or(focus_on(Some(cluster)))),
    };
    let mut all = run.given_objects().into_iter().filter_map(focus_of);
    let Some(first) = all.next() else {
        return Ok(own.or_else(|| focus_on(world.cluster_of(run.entered()?))));
    };
    let cluster = |focus: Option<Focus>| focus.map_or(ClusterId::FIRST, |it| it.cluster);
    if all.any(|other| cluster(other) != cluster(first)) {
        let fact = "The lab does not accept objects from several clusters in one call.";
        return Err(ErrorRecord::gap("NotModelled", fact).hint("Pass them through the pipeline instead."));
    }
    Ok(first)
}

/// The cluster of an object that has no [`Handle`].
fn cluster_of(world: &World, given: &Value) -> Option<ClusterId> {
    let Value::Object(object) = given else { return None };
    let object = object.borrow();
    match (object.handle(), object.handle()) {
        (Some(OfCluster(cluster)), _) => Some(*cluster),
        (_, Some(OfVm(vm))) => world.cluster_of_group(world.vms.get(*vm)?.group?),
        (None, None) => {
            let name = object.get("Cluster").filter(|_| !object.is_custom())?.to_string();
            world.find_cluster(&|cluster| cluster.name.is(&name))
        }
    }
}

fn unknown_cluster(world: &World, given: &str) -> ErrorRecord {
    let names: Vec<_> = world.clusters.values().map(|cluster| &cluster.name).collect();
    let hint = match names[..] {
        [] => "New-Cluster creates one.".to_owned(),
        [only] => format!(
            "The lab's cluster is {only}, and its nodes are {}.",
            find::join_names(&find::node_names(world))
        ),
        _ => format!("The lab's clusters are {}.", find::join_names(&names)),
    };
    ErrorRecord::refusal(
        Category::ObjectNotFound,
        "NameNotFound",
        format!("There is no cluster named '{given}'."),
    )
    .hint(hint)
}

/// The node itself is the target only if it is in another partition than the first node that answers.
fn focus_through_node(world: &World, host: HostId) -> Result<Option<Focus>, ErrorRecord> {
    let cluster = world.cluster_id();
    check_node_answers(world, host)?;
    Ok(if world.is_apart(host) { Some(Focus { cluster, host: Some(host) }) } else { focus_on(Some(cluster)) })
}

/// Refuses to ask a node that is outside a running cluster. The usual advice, to force quorum, would split that.
pub(super) fn check_node_answers(world: &World, host: HostId) -> Result<(), ErrorRecord> {
    let other = world.about(world.cluster_of(host)).answering();
    let Some(other) = other.filter(|_| world.as_seen_from(host).answering().is_none()) else { return Ok(()) };
    let (name, other) = (world.host_name(host), world.host_name(other));
    let mut error = error_of(&Refusal::ClusterNotAnswering);
    error.message = format!("{name} does not respond as an active node of the cluster.");
    Err(error.hint(format!("Query {other} instead. Show-LabWhy {name} has the details.")))
}

fn names_cluster(param: &Param) -> bool {
    param.pipe == Pipe::Type(&["Cluster"])
}

/// The cluster or node name given to a parameter that accepts a piped cluster.
fn cluster_argument<'r>(run: &'r Invocation<'_>) -> Option<&'r str> {
    let given = run
        .cmdlet
        .signature
        .iter()
        .filter(|param| names_cluster(param))
        .find_map(|param| run.text(param.name));
    let is_default = |given: &str| given == "." || is_local(given) && run.entered().is_none();
    // A search of the domain takes the name as a pattern.
    given.filter(|given| !(is_default(given) || run.takes("Domain") && run.value("Domain").is_some()))
}

/// Addresses a command to the target cluster or partition. It is an error if the command cannot go to that
/// partition.
pub(crate) fn address_command(
    world: &World,
    asked: Option<Focus>,
    command: Command,
) -> Result<Command, ErrorRecord> {
    let world = world.about(asked.map(|focus| focus.cluster));
    let Some(host) = asked.and_then(|focus| focus.host) else { return Ok(world.address(command)) };
    match command {
        Command::Cluster(order) => Ok(Command::ClusterAt { host, order }),
        // These name their hosts themselves.
        Command::StartService { .. } | Command::StopService(_) | Command::Validate(_) => Ok(command),
        _ => {
            let (name, first) = (world.host_name(host), world.answering().map(|host| world.host_name(host)));
            let first = first.map_or_else(|| "the others".to_string(), |name| name.to_string());
            let message = format!(
                "{name} is running a separate cluster, and this command reaches only the cluster of {first}."
            );
            Err(ErrorRecord::refusal(Category::InvalidOperation, "OtherCluster", message)
                .hint(format!("Specify -Cluster {first}, or reconnect the nodes first.")))
        }
    }
}
