//! Lists, starts and stops roles.

use lab_cluster::{BuiltIn, BuiltInAction, Database, Order};
use lab_world::upkeep::NameAction;

use super::built_in;
use super::order::{named_role, order_and_wait};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{
    CLUSTER, GroupRow, ROLE, database, emit_role, find_group_row, group_object, group_rows, group_state,
    is_stopped, node_name,
};
use crate::cmdlet::windows::cluster::resources::pool_resource;
use crate::cmdlet::windows::hyper_v::vm::vm_with_id;

pub(crate) const GET: Cmdlet = Cmdlet {
    name: "Get-ClusterGroup",
    synopsis: "Lists the roles and core groups of the cluster, with the node that owns each.",
    signature: &[
        Param::new("Name", Kind::List(&Names::Role.kind()), "Only these names. Wildcards are allowed.").at(0),
        Param::new(
            "InputObject",
            Kind::Any,
            "A node, to list the groups that it owns; a resource, to get its group; or a name.",
        )
        .from_pipe(Pipe::Value),
        Param::new("VMId", Kind::Text, "The role of the virtual machine with this identifier.")
            .not_with(&["Name"]),
        CLUSTER,
    ],
    input: Input::Each,
    examples: &[
        Example {
            script: "Use-LabPreset two-node-csv -Seed 1\nGet-ClusterGroup",
            output: "Name              OwnerNode State\n----              --------- -----\nAvailable Storage HV1       Offline\nCluster Group     HV1       Online\nSQL1              HV1       Online\nTEST1             HV1       Offline\nWEB1              HV1       Online",
        },
        Example {
            script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2012R2 -Seed 1\n(Get-ClusterGroup 'Cluster Group').OwnerNode.Name",
            output: "N1",
        },
    ],
    run: Run::Now(get_groups),
    ..WINDOWS_CMDLET
};

fn get_groups(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let all: Vec<(Name, GroupRow)> =
        group_rows(run.world(), database(run)?).into_iter().map(|row| (row.name.clone(), row)).collect();
    let given = run.value("InputObject").filter(|given| given.type_name() != "Cluster").cloned();
    let owner =
        given.as_ref().filter(|value| value.type_name() == "ClusterNode").map(|node| node.member("Name"));
    let chosen = match (&given, &owner) {
        (Some(value), None)
            if value.member("VMId").is_true()
                && (value.type_name() == "VirtualMachine" || !value.member("Name").is_true()) =>
        {
            vec![role_of(run.world(), database(run)?, &value.member("VMId").to_string())?]
        }
        (Some(value), None) => {
            let group = value.member("OwnerGroup");
            let name = if group.is_true() { group.member("Name") } else { value.member("Name") };
            let name = if name.is_true() { name } else { value.clone() };
            if let Some(hidden) = pool_resource::group(run.world(), database(run)?, &name.to_string()) {
                run.emit(hidden);
                return Ok(());
            }
            vec![find_group_row(run.world(), database(run)?, &name.to_string())?]
        }
        (Some(_), Some(_)) | (None, _) => match run.text("VMId") {
            Some(id) => vec![role_of(run.world(), database(run)?, id)?],
            None => select_by_name(run, "Name", "role", &all)?,
        },
    };
    let has_history = run.world().spaces().is_some_and(|it| it.rules.history)
        && run.world().spaces_cluster() == Some(run.world().cluster_id());
    // Facts: powershell §4.
    if has_history && chosen.len() == all.len() {
        run.advise_script_file("With Storage Spaces Direct, Windows also lists the core group SDDC Group.");
    }
    for row in chosen {
        let of = |node: NodeId| node_name(run.world(), node);
        if owner.as_ref().is_none_or(|owner| row.owner.is_some_and(|node| of(node).is(&owner.to_string()))) {
            let object = group_object(run.world(), database(run)?, &row);
            run.emit(object);
        }
    }
    Ok(())
}

/// Finds the role behind a value of `-Name`. A VM goes by its identifier, because renaming it does not rename its role.
pub(crate) fn given_roles(run: &Invocation<'_>) -> impl Fn(&str) -> Result<GroupRow, ErrorRecord> {
    let vms = run.given_objects().into_iter().filter(|it| it.type_name() == "VirtualMachine");
    let ids = Vec::from_iter(vms.map(|vm| ["Name", "VMId"].map(|it| vm.member(it).to_string())));
    move |name| match ids.iter().find(|[its, _]| its == name) {
        Some([_, id]) => role_of(run.world(), database(run)?, id),
        None => find_group_row(run.world(), database(run)?, name),
    }
}

/// The role in which the virtual machine with that identifier is.
pub(crate) fn role_of(world: &World, database: &Database, id: &str) -> Result<GroupRow, ErrorRecord> {
    let group = vm_with_id(world, id).ok().and_then(|vm| world.vms[vm].group);
    let group = group.ok_or_else(|| {
        let message = format!("No role has a virtual machine with the identifier '{id}'.");
        ErrorRecord::refusal(Category::ObjectNotFound, "NameNotFound", message)
            .hint("Get-VM | Select-Object Name, VMId shows them.")
    })?;
    find_group_row(world, database, world.group_name(group).as_str())
}

pub(crate) const START: Cmdlet = Cmdlet {
    name: "Start-ClusterGroup",
    synopsis: "Brings a role online on the node that owns it.",
    signature: &[ROLE, WAIT, IGNORE_AFFINITY, super::moves::IGNORE_LOCKED, CLUSTER],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nStart-ClusterGroup TEST1",
        output: "Name  OwnerNode State\n----  --------- -----\nTEST1 HV1       Online",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(start(run)))),
    ..WINDOWS_CMDLET
};

async fn start(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (name, groups) = named_role(run)?;
    if !run.should_process(&name) {
        return Ok(());
    }
    if built_in::named(run)? == Some(BuiltIn::UserManager) {
        built_in::act(run, BuiltIn::UserManager, BuiltInAction::Start).await?;
    }
    // Skip groups that are already online, as Windows does.
    let off: Vec<_> = groups
        .iter()
        .copied()
        .filter(|group| {
            let state = group_state(run.world(), *group);
            !matches!(state, Some(GroupState::Online | GroupState::Moving))
                || is_partly_off(run.world(), *group)
        })
        .collect();
    bring_online(run, &name, &off).await?;
    // An exported script has one line for the group and another for the name.
    if groups == [lab_cluster::CORE_GROUP] && (!run.preferences().is_replay() || off.is_empty()) {
        submit_if_changed(run, Command::Upkeep(Upkeep::Name(NameAction::Start)))?;
        crate::cmdlet::windows::cluster::directory::check_name(run)?;
    }
    if run.waits() {
        groups.iter().try_for_each(|group| {
            crate::cmdlet::windows::cluster::address::check_online(run.world(), *group)
        })?;
    }
    emit_role(run, &name)
}

/// Starts groups and waits until they are online; a start that fails is an error.
pub(crate) async fn bring_online(
    run: &mut Invocation<'_>,
    name: &str,
    groups: &[GroupId],
) -> Result<(), ErrorRecord> {
    order_and_wait(run, &format!("The start of {name}"), groups, start_order(run), |world, group| {
        let settled = matches!(group_state(world, group), Some(GroupState::Online | GroupState::Failed));
        settled
            && !is_partly_off(world, group)
            && !(group == lab_cluster::CORE_GROUP && world.awaits_witness())
    })
    .await
}

/// True if some machines of the role are off while its disk is online, or if the core group's witness is offline.
pub(super) fn is_partly_off(world: &World, group: GroupId) -> bool {
    world.group(group).is_some_and(lab_cluster::Group::is_partly_off)
        || group == lab_cluster::CORE_GROUP && world.is_witness_stopped()
}

pub(crate) const IGNORE_AFFINITY: Param = Param::new(
    "IgnoreAffinityRule",
    Kind::Switch,
    "Starts the role even if that violates an affinity rule (2022 and later).",
);

pub(crate) fn start_order(run: &Invocation<'_>) -> fn(GroupId) -> Order {
    if run.takes(IGNORE_AFFINITY.name) && run.flag(IGNORE_AFFINITY.name) {
        Order::OnlineAlone
    } else {
        Order::Online
    }
}

pub(crate) const STOP: Cmdlet = Cmdlet {
    name: "Stop-ClusterGroup",
    synopsis: "Takes a role offline. A virtual machine is saved.",
    signature: &[ROLE, WAIT, super::moves::IGNORE_LOCKED, CLUSTER],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nStop-ClusterGroup WEB1",
        output: "Name OwnerNode State\n---- --------- -----\nWEB1 HV1       Offline",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(stop(run)))),
    ..WINDOWS_CMDLET
};

async fn stop(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (name, groups) = named_role(run)?;
    if !run.should_process(&name) {
        return Ok(());
    }
    if built_in::named(run)? == Some(BuiltIn::UserManager) {
        built_in::act(run, BuiltIn::UserManager, BuiltInAction::Stop).await?;
    }
    let on: Vec<_> = groups.into_iter().filter(|group| !is_stopped(run.world(), *group)).collect();
    order_and_wait(run, &format!("Stopping {name}"), &on, Order::Offline, |world, group| {
        matches!(group_state(world, group), Some(GroupState::Offline | GroupState::Failed))
    })
    .await?;
    emit_role(run, &name)
}
