//! The cluster's computer object and its DNS record (facts: directory §1).

use lab_view::migration::failure_sentence;
use lab_world::fault::{Fault, FaultTargetKind, NAME_DELETED};
use lab_world::upkeep::{NameAction, NameState};

use super::common::{CLUSTER, cluster_info};
use super::resources::resource::{CLUSTER_NAME, emit_resource};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::system::arguments::not_modelled;
use crate::windows_view::status::reason;

const IDENTITY: Param =
    Param::new("Identity", Kind::Text, "The name of a cluster.").at(0).required().from_pipe(Pipe::Either);

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-ADComputer",
    synopsis: "Deletes the computer object of a cluster.",
    signature: &[IDENTITY],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nRemove-ADComputer CLUSTER1\nGet-ClusterResource 'Cluster Name'",
        output: "Name         State  OwnerGroup    ResourceType\n----         -----  ----------    ------------\nCluster Name Failed Cluster Group Network Name",
    }],
    run: Run::Now(|run| change_computer_object(run, Command::Inject)),
    ..WINDOWS_CMDLET
};

pub(super) const RESTORE: Cmdlet = Cmdlet {
    name: "Restore-ADObject",
    synopsis: "Restores the deleted computer object of a cluster.",
    signature: &[IDENTITY],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nRemove-ADComputer CLUSTER1\nRestore-ADObject CLUSTER1\nGet-ADComputer CLUSTER1",
        output: "Name     DNSHostName           Enabled\n----     -----------           -------\nCLUSTER1 CLUSTER1.lab.wolfpack True",
    }],
    run: Run::Now(|run| change_computer_object(run, Command::Clear)),
    ..WINDOWS_CMDLET
};

pub(super) const REPAIR: Cmdlet = Cmdlet {
    name: "Repair-ClusterNameAccount",
    synopsis: "Resets the password of the cluster's computer object, and brings the name online.",
    signature: &[CLUSTER],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nRemove-ADComputer CLUSTER1\nRestore-ADObject CLUSTER1\nRepair-ClusterNameAccount",
        output: "Name         State  OwnerGroup    ResourceType\n----         -----  ----------    ------------\nCluster Name Online Cluster Group Network Name",
    }],
    run: Run::Needs(
        &[Need::StableCluster, Need::ClusterWithoutName],
        &Run::Now(|run| act_on_name(run, NameAction::Repair)),
    ),
    ..WINDOWS_CMDLET
};

pub(super) const UPDATE_NAME: Cmdlet = Cmdlet {
    name: "Update-ClusterNetworkNameResource",
    synopsis: "Registers the cluster's name in DNS again.",
    signature: &[
        Param::new("Name", Kind::Text, "The resource. In the lab, it must be Cluster Name.")
            .at(0)
            .from_pipe(Pipe::Either),
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\n(Get-ClusterResource 'Cluster Name' | Update-ClusterNetworkNameResource).State",
        output: "Online",
    }],
    run: Run::Needs(&[Need::StableCluster, Need::ClusterWithoutName], &Run::Now(register_name)),
    ..WINDOWS_CMDLET
};

fn register_name(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if run.text("Name").is_some_and(|it| !same_name(it, CLUSTER_NAME)) {
        return Err(not_modelled(
            "In the lab, the name of a role registers in DNS only when it comes online.",
            "Use Stop-ClusterResource and Start-ClusterResource.",
        ));
    }
    match cluster_info(run.world())?.name_state {
        NameState::Online => emit_resource(run, CLUSTER_NAME),
        NameState::Offline | NameState::Failed(_) => act_on_name(run, NameAction::Start),
    }
}

fn change_computer_object(
    run: &mut Invocation<'_>,
    command: fn(Fault) -> Command,
) -> Result<(), ErrorRecord> {
    let name = run.word("Identity");
    let target = find::fault_target(run.world(), FaultTargetKind::Cluster, &name)?;
    run.carry_out(&name, command(Fault { name: NAME_DELETED, target })).map(drop)
}

pub(super) fn act_on_name(run: &mut Invocation<'_>, action: NameAction) -> Result<(), ErrorRecord> {
    if action != NameAction::Stop && !run.preferences().is_replay() {
        super::address::check_online(run.world(), lab_cluster::CORE_GROUP)?;
    }
    submit_upkeep(run, CLUSTER_NAME, Upkeep::Name(action))?;
    check_name(run)?;
    emit_resource(run, CLUSTER_NAME)
}

pub(super) fn check_name(run: &Invocation<'_>) -> Result<(), ErrorRecord> {
    let NameState::Failed(failure) = cluster_info(run.world())?.name_state else { return Ok(()) };
    let message = format!("{CLUSTER_NAME} could not be brought online: {}", failure_sentence(failure));
    Err(ErrorRecord::refusal(Category::InvalidOperation, "NameFailed", message)
        .on_windows(format!("{CLUSTER_NAME} could not be brought online. {}", reason(failure)))
        .hint("Fix the cause, then run Repair-ClusterNameAccount.")
        .rule("facts: directory §1"))
}
