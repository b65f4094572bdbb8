//! Starts, stops and fails a resource.

use lab_cluster::{BuiltIn, BuiltInAction, Order};
use lab_world::upkeep::NameAction;

use super::management_resources::find_to_stop;
use super::pool_resource;
use super::resource::{
    RESOURCE, Resource, emit_resource, find_resource, resource_object, resource_vm, witness_name,
};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{CLUSTER, database, group_state, is_stopped};
use crate::cmdlet::windows::cluster::roles::built_in;
use crate::cmdlet::windows::cluster::roles::group::{IGNORE_AFFINITY, start_order};
use crate::cmdlet::windows::cluster::roles::order::order_and_wait;
use crate::mirror::show_why_hint;

pub(crate) const START: Cmdlet = Cmdlet {
    name: "Start-ClusterResource",
    synopsis: "Brings a resource online on the node that owns it.",
    signature: &[
        RESOURCE,
        WAIT,
        IGNORE_AFFINITY,
        crate::cmdlet::windows::cluster::roles::moves::IGNORE_LOCKED,
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nStart-ClusterResource 'Virtual Machine TEST1'",
        output: "Name                  State  OwnerGroup ResourceType\n----                  -----  ---------- ------------\nVirtual Machine TEST1 Online TEST1      Virtual Machine",
    }],
    run: Run::Needs(
        &[Need::StableCluster, Need::ClusterWithoutName],
        &Run::Waits(|run| Box::pin(start(run))),
    ),
    ..WINDOWS_CMDLET
};

async fn start(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let given = run.word("Name");
    if given.eq_ignore_ascii_case(super::resource::CLUSTER_NAME) {
        return crate::cmdlet::windows::cluster::directory::act_on_name(run, NameAction::Start);
    }
    let resource @ Resource { group, state, kind, .. } = find_resource(run.world(), database(run)?, &given)?;
    if !run.should_process(&given) {
        return Ok(());
    }
    if kind == pool_resource::KIND {
        pool_resource::check_quorum(run.world())?;
    }
    if kind == "IP Address" {
        crate::cmdlet::windows::cluster::address::check_online(run.world(), group)?;
    }
    // Skip a resource that is already online, as Windows does.
    if kind == built_in::USER_MANAGER {
        built_in::act(run, BuiltIn::UserManager, BuiltInAction::Start).await?;
    } else if state != "Online" {
        crate::cmdlet::windows::cluster::roles::whole_role::check_start(run, &resource)?;
        order_and_wait(run, &format!("The start of {given}"), &[group], start_order(run), |world, group| {
            let is_over = matches!(group_state(world, group), Some(GroupState::Online | GroupState::Failed));
            is_over && !world.awaits_witness()
        })
        .await?;
        check_witness(run, &resource)?;
    }
    emit_resource(run, &given)
}

/// A witness can fail while its group stays online.
fn check_witness(run: &Invocation<'_>, resource: &Resource) -> Result<(), ErrorRecord> {
    let (world, database, name) = (run.world(), database(run)?, &resource.name);
    let was_tried = !world.orders_are_open() && !world.awaits_witness();
    if was_tried
        && witness_name(world, database).as_ref() == Some(name)
        && find_resource(world, database, name.as_str())?.state == "Failed"
    {
        let message = format!("{name} could not be brought online: it does not respond.");
        return Err(ErrorRecord::refusal(Category::InvalidOperation, "GroupFailed", message)
            .hint(show_why_hint(name.as_str())));
    }
    Ok(())
}

pub(crate) const STOP: Cmdlet = Cmdlet {
    name: "Stop-ClusterResource",
    synopsis: "Takes a resource offline. Dependent resources go offline first.",
    signature: &[
        RESOURCE,
        FORCE.lab_only(&["Force"], "Omit the parameter."),
        WAIT,
        crate::cmdlet::windows::cluster::roles::moves::IGNORE_LOCKED,
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nStop-ClusterResource 'Virtual Machine WEB1'",
        output: "Name                 State   OwnerGroup ResourceType\n----                 -----   ---------- ------------\nVirtual Machine WEB1 Offline WEB1       Virtual Machine",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(stop(run)))),
    ..WINDOWS_CMDLET
};

async fn stop(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let given = run.word("Name");
    if given.eq_ignore_ascii_case(super::resource::CLUSTER_NAME) {
        return crate::cmdlet::windows::cluster::directory::act_on_name(run, NameAction::Stop);
    }
    if super::pool_resource::is_idle(run.world(), database(run)?, &given) {
        if !run.should_process(&given) {
            return Ok(());
        }
        run.gap(format!("The lab keeps {given} online."), "It stops and starts with the cluster.");
        return emit_resource(run, &given);
    }
    if super::resource::find_resource(run.world(), database(run)?, &given)?.kind == built_in::USER_MANAGER {
        if !run.should_process(&given) {
            return Ok(());
        }
        built_in::act(run, BuiltIn::UserManager, BuiltInAction::Stop).await?;
        return emit_resource(run, &given);
    }
    let resource = find_to_stop(run.world(), database(run)?, &given)?;
    if !run.should_process(&given) {
        return Ok(());
    }
    let (what, group) = (format!("Stopping {given}"), resource.group);
    let is_idle_configuration = resource.kind == "Virtual Machine Configuration"
        && resource.state == "Online"
        && run.world().group(group).is_some_and(|it| it.state == GroupState::Offline && it.waits.is_none());
    if resource.is_witness(run.world()) {
        if !run.world().is_witness_stopped() {
            let is_over = |world: &World, _| world.is_witness_stopped() && world.is_stored_everywhere();
            order_and_wait(run, &what, &[group], |_| Order::StopWitness, is_over).await?;
        }
    } else if !is_stopped(run.world(), group) && !is_idle_configuration {
        crate::cmdlet::windows::cluster::roles::whole_role::check_stop(run, &resource)?;
        order_and_wait(run, &what, &[group], Order::Offline, |world, group| {
            matches!(group_state(world, group), Some(GroupState::Offline | GroupState::Failed))
        })
        .await?;
    } else if is_idle_configuration {
        run.gap(format!("The lab keeps {given} online while its VM is off."), "Windows takes it offline.");
    }
    emit_resource(run, &given)
}

/// A role that fails over at once is never seen Failed, and has started elsewhere by this time.
const FAILED: SimDuration = SimDuration::from_secs(10);

/// One failure of a resource, as its checks would have found it (facts: roles §2).
pub(crate) const TEST_RESOURCE_FAILURE: Cmdlet = Cmdlet {
    name: "Test-ClusterResourceFailure",
    synopsis: "Simulates one failure of a resource. The cluster restarts the resource on the same node, and fails it over after a second failure.",
    signature: &[RESOURCE, CLUSTER],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nTest-ClusterResourceFailure 'Virtual Machine WEB1'\nWait-Lab 1m\nTest-ClusterResourceFailure 'Virtual Machine WEB1' | Out-Null\nWait-Lab 1m\nGet-ClusterGroup WEB1",
        output: "Name                 State  OwnerGroup ResourceType\n----                 -----  ---------- ------------\nVirtual Machine WEB1 Failed WEB1       Virtual Machine\nName OwnerNode State\n---- --------- -----\nWEB1 HV2       Online",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(test_resource_failure(run)))),
    ..WINDOWS_CMDLET
};

async fn test_resource_failure(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.word("Name");
    let resource = find_to_stop(run.world(), database(run)?, &name)?;
    let (group, vm) = (resource.group, resource_vm(run.world(), &resource));
    let shown = resource.name.to_string();
    if !run.carry_out(&shown, Command::Cluster(Order::Fail { group, vm }))? {
        return Ok(());
    }
    let is_dependency = ["IP Address", "Network Name", "Physical Disk"].contains(&resource.kind);
    if is_dependency && run.world().service_of(group).is_some() {
        let fact =
            format!("The lab simulates a failure of the service of {}, not {shown}.", resource.owner_group);
        run.gap(fact, "Name the service's own resource.");
    }
    run.wait_until(FAILED, |session| group_state(session.world(), group) == Some(GroupState::Failed)).await?;
    let resource = find_to_stop(run.world(), database(run)?, &shown)?;
    run.emit(resource_object(run.world(), &resource));
    Ok(())
}
