//! Moves roles between nodes.

use lab_cluster::{MoveKind, Order};
use lab_view::hosts::NodeStatus;

use super::built_in;
use super::order::{named_role, order_and_wait};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{
    CLUSTER, ROLE, database, emit_role, group_owner, group_state, is_on, is_settled, node_state,
};
use crate::cmdlet::windows::hyper_v::vm::vm_with_id;

const TO: Param =
    Param::new("Node", Names::Node.kind(), "The destination node. By default, the cluster chooses one.")
        .at(1);

const IGNORE_AFFINITY: Param = Param::new(
    "IgnoreAffinityRule",
    Kind::Switch,
    "With -Node, moves the role even if that violates an affinity rule (2022).",
)
.only_with("Node");

pub(crate) const IGNORE_LOCKED: Param = Param::new(
    "IgnoreLocked",
    Kind::Switch,
    "Ignored. The lab refuses to move a VM that a backup has locked, and reports a gap.",
);

pub(crate) const MOVE_GROUP: Cmdlet = Cmdlet {
    name: "Move-ClusterGroup",
    synopsis: "Moves a role or core group to another node. A virtual machine is saved during the move.",
    signature: &[
        ROLE.shifted_to("Node", &["ClusterGroup", "ClusterSharedVolume"]),
        TO,
        WAIT,
        IGNORE_AFFINITY,
        IGNORE_LOCKED,
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[
        Example {
            script: "Use-LabPreset two-node-csv -Seed 1\nMove-ClusterGroup WEB1 HV2",
            output: "Name OwnerNode State\n---- --------- -----\nWEB1 HV2       Online",
        },
        Example {
            script: "Use-LabPreset two-node-csv -Seed 1\nMove-ClusterGroup 'Cluster Group'",
            output: "Name          OwnerNode State\n----          --------- -----\nCluster Group HV2       Online",
        },
    ],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(move_group(run)))),
    ..WINDOWS_CMDLET
};

async fn move_group(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    move_role(run, default_move_kind(run.world(), &named_role(run)?.1)).await
}

/// Without a migration type, a group moves by its offline action.
fn default_move_kind(world: &World, groups: &[GroupId]) -> MoveKind {
    groups
        .first()
        .and_then(|group| world.group(*group))
        .map_or(MoveKind::Quick, |group| group.policy.offline_action())
}

/// Moves the role given by `-Name` to the node given by `-Node`.
async fn move_role(run: &mut Invocation<'_>, kind: MoveKind) -> Result<(), ErrorRecord> {
    let (name, groups) = named_role(run)?;
    let to = run.text("Node").map(|node| find::node(run.world(), node)).transpose()?;
    if !run.should_process(&name) {
        return Ok(());
    }
    match built_in::named(run)? {
        Some(group) => built_in::move_to(run, group, to).await?,
        None => move_groups(run, &name, &groups, to, kind).await?,
    }
    emit_role(run, &name)
}

/// Moves the groups of a role, and waits until they have arrived.
pub(crate) async fn move_groups(
    run: &mut Invocation<'_>,
    name: &str,
    groups: &[GroupId],
    to: Option<NodeId>,
    kind: MoveKind,
) -> Result<(), ErrorRecord> {
    // A move to the current owner succeeds and does nothing (MS-CMRP 3.1.4.2.53).
    let is_there = |group: &GroupId| to.is_some_and(|to| is_on(run.world(), *group, to));
    let groups: &Vec<_> =
        &groups.iter().copied().filter(|group| kind == MoveKind::Live || !is_there(group)).collect();
    if groups.is_empty() {
        return Ok(());
    }
    if to.is_none() {
        groups.iter().try_for_each(|group| check_destination(run, name, *group))?;
    }
    let alone = to.filter(|_| run.takes(IGNORE_AFFINITY.name) && run.flag(IGNORE_AFFINITY.name));
    let from: Vec<(_, Option<NodeId>)> =
        groups.iter().map(|group| (*group, group_owner(run.world(), *group))).collect();
    order_and_wait(
        run,
        &format!("Moving {name}"),
        groups,
        |group| alone.map_or(Order::Move { group, to, kind }, |to| Order::MoveAlone { group, to, kind }),
        |world, group| {
            let before = from.iter().find(|(known, _)| *known == group).and_then(|(_, owner)| *owner);
            !has_moving_companion(world, group)
                && group_owner(world, group) != before
                && group_state(world, group).is_some_and(is_settled)
        },
    )
    .await?;
    if alone.is_some() {
        run.warn(format!("The affinity rules were ignored for this move of {name}."));
    }
    Ok(())
}

/// The cluster ignores a move that no node can take, so the console would wait in vain.
pub(crate) fn check_destination(run: &Invocation<'_>, name: &str, group: GroupId) -> Result<(), ErrorRecord> {
    let database = database(run)?;
    let is_allowed = |node: &NodeId| database.conflict(group, *node).is_none();
    let Some(group) = database.groups.get(&group).filter(|_| !run.preferences().is_replay()) else {
        return Ok(());
    };
    let may_own = |node: &NodeId| group.possible.is_empty() || group.possible.contains(*node);
    let owners = database.nodes.keys().copied().filter(may_own);
    let up: Vec<NodeId> = owners
        .filter(|node| *node != group.owner && node_state(run.world(), *node) == NodeStatus::Up)
        .collect();
    if up.iter().any(is_allowed) {
        return Ok(());
    }
    let why = if up.is_empty() {
        "no other possible owner is up"
    } else {
        "every other node runs a role that it must avoid"
    };
    let message = format!("{name} was not moved: {why}.");
    Err(ErrorRecord::refusal(Category::InvalidOperation, "MoveFailed", message)
        .hint("Start or resume another node, or change the possible owners with Set-ClusterOwnerNode."))
}

/// True while a group that must stay with this one is still moving.
fn has_moving_companion(world: &World, group: GroupId) -> bool {
    let moves = |other| {
        world.leading().is_some_and(|leader| leader.plans_move(other))
            || !group_state(world, other).is_none_or(is_settled)
    };
    world.database().is_some_and(|database| database.affinity.companions(group).into_iter().any(moves))
}

pub(crate) const MOVE_VIRTUAL_MACHINE_ROLE: Cmdlet = Cmdlet {
    name: "Move-ClusterVirtualMachineRole",
    synopsis: "Moves a clustered virtual machine to another node by live migration, by quick migration, or while it is turned off.",
    signature: &[
        Param { kind: crate::lab::VM_ROLE, about: "The role, or the identifier of its VM.", ..ROLE }
            .alias(&["InputObject", "VMId"])
            .shifted_to("Node", &["ClusterGroup", "ClusterSharedVolume"]),
        TO,
        Param::new(
            "MigrationType",
            Kind::Choice(&["Live", "Quick", "Shutdown", "ShutdownForce", "TurnOff"]),
            "The default is Live. Shutdown shuts the guest down first, and TurnOff turns it off.",
        ),
        Param::new(
            "Cancel",
            Kind::Switch,
            "Cancels the live migration in progress. The VM stays on its current node.",
        )
        .not_with(&["Node", "MigrationType"]),
        WAIT,
        IGNORE_AFFINITY,
        IGNORE_LOCKED,
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[
        Example {
            script: "Use-LabPreset two-node-csv -Seed 1\nMove-ClusterVirtualMachineRole WEB1 -Node HV2",
            output: "Name OwnerNode State\n---- --------- -----\nWEB1 HV2       Online",
        },
        Example {
            script: "Use-LabPreset two-node-csv -Seed 1\nMove-ClusterVirtualMachineRole SQL1 HV2 -Wait 5 | Out-Null\nMove-ClusterVirtualMachineRole SQL1 -Cancel",
            output: "WARNING: Moving SQL1 has not finished after 5 s. It continues as simulated time passes.\nName OwnerNode State\n---- --------- -----\nSQL1 HV1       Online",
        },
    ],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(move_virtual_machine_role(run)))),
    ..WINDOWS_CMDLET
};

async fn move_virtual_machine_role(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let world = run.world();
    if let Some(group) = vm_with_id(world, &run.word("Name")).ok().and_then(|vm| world.vms[vm].group) {
        let role = world.group_name(group).to_string();
        run.replace("Name", role.into());
    }
    let (name, groups) = named_role(run)?;
    if groups.iter().any(|group| run.world().vms_of(*group).next().is_none()) || groups.is_empty() {
        let message = format!("{name} is not a virtual machine.");
        return Err(ErrorRecord::refusal(Category::InvalidOperation, "NotAVirtualMachine", message)
            .hint("Move-ClusterGroup moves other groups."));
    }
    if !run.flag("Cancel") {
        let kind = match run.text("MigrationType") {
            Some("Quick") => MoveKind::Quick,
            Some("Shutdown" | "ShutdownForce") => MoveKind::ShutDown,
            Some("TurnOff") => MoveKind::TurnOff,
            Some(_) | None => MoveKind::Live,
        };
        return move_role(run, kind).await;
    }
    if !run.should_process(&name) {
        return Ok(());
    }
    let outcome = order_and_wait(
        run,
        &format!("Cancelling the move of {name}"),
        &groups,
        Order::CancelMove,
        |world, group| group_state(world, group).is_some_and(is_settled),
    )
    .await;
    match outcome {
        // The move was cancelled on request, so its failure is not an error.
        Err(error) if error.id == "MoveFailed" => emit_role(run, &name),
        Err(error) => Err(error),
        Ok(()) => emit_role(run, &name),
    }
}
