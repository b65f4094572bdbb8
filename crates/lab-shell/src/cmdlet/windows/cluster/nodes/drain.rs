//! Pauses, drains and resumes a node.

use lab_cluster::{Drain, DrainPlan, Failback, Group, GroupKind, NodeEntry, Order, Wanted};
use lab_view::hosts::NodeStatus;

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{
    CLUSTER, database, emit_node, node_name, node_state, nodes_or_entered, optional_node,
};
use crate::cmdlet::windows::common::wait;

/// Every member knows of a change within a second, unless the cluster first has to notice that its leader is lost.
pub(crate) const PROPAGATION_LIMIT: SimDuration = SimDuration::from_secs(60);
/// Longer than draining the fullest node. After it, the cmdlet reports that the drain continues.
const DRAIN_LIMIT: SimDuration = SimDuration::from_secs(8 * 3_600);

pub(crate) const SUSPEND: Cmdlet = Cmdlet {
    name: "Suspend-ClusterNode",
    synopsis: "Pauses nodes, so that they accept no new roles. With -Drain (2012 and later), their roles move to other nodes.",
    notes: &["The cmdlet waits at most 8 hours of simulated time for a drain."],
    signature: &[
        optional_node("The nodes. The default is the host of the current Enter-PSSession."),
        Param::new("Drain", Kind::Switch, "Moves the node's roles to other nodes."),
        Param::new("TargetNode", Names::Node.kind(), "With -Drain, the node to which all roles move.").at(1),
        Param::new(
            "ForceDrain",
            Kind::Switch,
            "With -Drain, turns off any VM that cannot be live-migrated, and starts it on another node.",
        ),
        Param::new("Wait", Kind::Switch, "Waits until the node is drained. A drain that fails is an error."),
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2012R2 -Seed 1\nSuspend-ClusterNode N1 -Drain -Wait\n(Get-ClusterGroup 'Cluster Group').OwnerNode.Name",
        output: "Name ID State\n---- -- -----\nN1    1 Paused\nN2",
    }],
    run: Run::Needs(&[Need::NodeNames, Need::StableCluster], &Run::Waits(|run| Box::pin(suspend(run)))),
    ..WINDOWS_CMDLET
};

async fn suspend(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let drain = run.flag("Drain");
    let to = run.text("TargetNode").map(|node| find::node(run.world(), node)).transpose()?;
    let plan = DrainPlan { to, force: run.flag("ForceDrain") };
    if plan != DrainPlan::default() && !drain {
        let message = "-TargetNode and -ForceDrain apply only to a drain.";
        return Err(ErrorRecord::mistake(Category::InvalidArgument, "AmbiguousParameterSet", message)
            .hint("Add -Drain."));
    }
    for node in nodes_or_entered(run)? {
        database(run)?;
        let name = node_name(run.world(), node).to_string();
        if run.should_process(&name) {
            let plain = !drain || to.is_none() && run.value("ForceDrain").is_none();
            let order = if plain { Order::Pause { node, drain } } else { Order::Drain { node, plan } };
            let before = database(run)?.tag;
            run.submit(Command::Cluster(order))?;
            if drain && is_second_drain_of_drives(run.world(), node) {
                run.gap(
                    "When two drains overlap, the lab may leave the drives of one node out of maintenance mode.",
                    "Drain one node at a time, and check Get-VirtualDisk before each restart.",
                );
            }
            wait(run, PROPAGATION_LIMIT, &format!("Pausing {name}"), |world| {
                // The node may have been paused before, with the status of an earlier drain.
                world.database().is_some_and(|it| it.tag != before && it.paused_nodes().contains(node))
            })
            .await?;
            if drain && run.flag("Wait") {
                let drained = |world: &World| {
                    node_entry(world, node).is_none_or(|entry| entry.drain != Drain::InProgress)
                };
                wait(run, DRAIN_LIMIT, &format!("Draining {name}"), drained).await?;
                if node_entry(run.world(), node).is_some_and(|entry| entry.drain == Drain::Failed) {
                    run.write_error(drain_failed(run.world(), node));
                } else if run.world().answering_service().is_some_and(|it| !it.members().contains(node)) {
                    run.warn(format!("{name} left the cluster during its drain, so its roles may have been restarted. Windows may report an error."));
                }
            }
            emit_node(run, node);
        }
    }
    Ok(())
}

/// No source says what Windows does then (facts: s2d M2, M3).
fn is_second_drain_of_drives(world: &World, node: NodeId) -> bool {
    let mut nodes = world.database().into_iter().flat_map(|it| it.nodes.iter());
    world.spaces_cluster() == Some(world.cluster_id())
        && world.spaces().is_some_and(|it| it.rules.drain_stops_drives)
        && nodes.any(|(id, entry)| *id != node && entry.drain == Drain::InProgress)
}

/// The error that stops a patch script before it restarts a node that still has roles.
fn drain_failed(world: &World, node: NodeId) -> ErrorRecord {
    let sentence = |label: &str, fits: &dyn Fn(&Group) -> bool| {
        let groups = world.database().into_iter().flat_map(|database| database.groups.iter());
        let names: Vec<String> = groups
            .filter(|(_, group)| group.kind != GroupKind::Core && fits(group))
            .map(|(id, _)| world.group_name(*id).to_string())
            .collect();
        if names.is_empty() { String::new() } else { format!(" {label}: {}.", names.join(", ")) }
    };
    let left = sentence("Still on it", &|it| it.owner == node && !it.is_down());
    let failed = sentence("Moved, but not online", &|it| {
        it.drained_from == Some(node) && it.wanted == Wanted::Online && it.state != GroupState::Online
    });
    let name = node_name(world, node);
    let message = format!("The drain of {name} failed.{left}{failed}");
    ErrorRecord::refusal(Category::InvalidOperation, "DrainFailed", message)
        .hint(format!(
            "{name} remains paused. Show-LabWhy {name} shows the cause. Fix it, and drain the node again."
        ))
        .rule("facts: membership §6")
}

/// A node's entry in the answering node's database.
pub(super) fn node_entry(world: &World, node: NodeId) -> Option<NodeEntry> {
    world.database()?.nodes.get(&node).copied()
}

pub(crate) const RESUME: Cmdlet = Cmdlet {
    name: "Resume-ClusterNode",
    synopsis: "Resumes paused nodes, so that they accept roles again. Drained roles return only if you use -Failback.",
    notes: &[
        "-Failback Immediate does not move shared volumes back. Use Move-ClusterSharedVolume.",
    ],
    signature: &[
        optional_node("The nodes. The default is the host of the current Enter-PSSession."),
        Param::new(
            "Failback",
            Kind::Choice(&["NoFailback", "Immediate", "Policy"]),
            "Whether drained roles stay, return, or return only where AutoFailbackType is 1. NoFailback by default.",
        ).at(1),
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2012R2 -Seed 1\nSuspend-ClusterNode N2\nResume-ClusterNode N2",
        output: "Name ID State\n---- -- -----\nN2    2 Paused\nName ID State\n---- -- -----\nN2    2 Up",
    }],
    run: Run::Needs(&[Need::NodeNames, Need::StableCluster], &Run::Waits(|run| Box::pin(resume(run)))),
    ..WINDOWS_CMDLET
};

/// The sources describe only the resuming of a node whose state is Paused.
pub(crate) fn report_if_node_absent(run: &mut Invocation<'_>, node: NodeId) {
    if !matches!(node_state(run.world(), node), NodeStatus::Up | NodeStatus::Paused) {
        run.gap(
            "The lab resumes a node that is down or still joining, but its drained roles do not return. Windows may refuse.",
            "Wait until the node's State is Paused.",
        );
    }
}

/// The missing failback matters only to a script that goes on to look at shared volumes (facts: membership §6).
fn note_volumes_without_failback(run: &mut Invocation<'_>, node: NodeId) -> Result<(), ErrorRecord> {
    let stays = |it: &Group| it.drained_from == Some(node) && matches!(it.kind, GroupKind::Csv(..));
    if database(run)?.groups.values().any(stays) {
        run.outside_mut::<crate::host::Lab>().script.has_stranded_volumes = true;
    }
    Ok(())
}

async fn resume(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let failback = match run.text("Failback") {
        Some("Immediate") => Some(Failback::Immediate),
        Some("Policy") => Some(Failback::Policy),
        Some(_) | None => None,
    };
    for node in nodes_or_entered(run)? {
        database(run)?;
        let name = node_name(run.world(), node).to_string();
        if run.should_process(&name) {
            if node_entry(run.world(), node).is_some_and(|entry| !entry.paused) {
                run.warn(format!("{name} is not paused. Windows may report an error for that."));
            } else if node_entry(run.world(), node).is_some_and(|entry| entry.drain == Drain::InProgress) {
                run.gap(
                    "In the lab, the moves of a drain continue after the node is resumed, and those roles do not fail back.",
                    "Wait until DrainStatus is no longer InProgress.",
                );
            }
            report_if_node_absent(run, node);
            if failback == Some(Failback::Immediate) {
                note_volumes_without_failback(run, node)?;
            }
            let order = match failback {
                Some(failback) => Order::ResumeAnd { node, failback },
                None => Order::Resume(node),
            };
            submit_if_changed(run, Command::Cluster(order))?;
            wait(run, PROPAGATION_LIMIT, &format!("Resuming {name}"), |world| {
                node_entry(world, node).is_some_and(|entry| !entry.paused)
            })
            .await?;
            emit_node(run, node);
        }
    }
    Ok(())
}
