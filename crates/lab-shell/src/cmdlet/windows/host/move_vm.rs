//! `Move-VM`: to a host that shares nothing with this one (facts: migration §6), or within a cluster (hyper-v §4).

use lab_cluster::MoveKind;
use lab_units::{GroupId, HostId, Name, NodeId, VmId};
use lab_world::Command;

use super::edit::given_path;
use super::move_vmstorage::LIMIT;
use super::vm::{VM_NAME, VM_OBJECT, wait_on_each_vm};
use crate::bind::signature::{Kind, Param};
use crate::cmdlet::windows::cluster::move_groups;
use crate::cmdlet::windows::common::{VM_HOST, wait};
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Run};
use crate::error::ErrorRecord;
use crate::find;
use crate::lab::Names;

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Move-VM",
    aliases: &[],
    synopsis: "Moves running VMs to another host with all their files, or clustered ones to another node, and waits until it is done.",
    signature: &[
        VM_NAME,
        Param::new("DestinationHost", Names::Host.kind(), "Where to.")
            .at(1)
            .alias(&["DestinationCimSession"])
            .required(),
        Param::new(
            "IncludeStorage",
            Kind::Switch,
            "The files go with it, as they always do for a VM outside a cluster.",
        ),
        Param::new(
            "DestinationStoragePath",
            Kind::Text,
            "The destination folder; by default that host's folder for VMs.",
        ),
        VM_OBJECT,
        super::edit::PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness None -Era 2022\nEnable-VMMigration -ComputerName N1, N2\nNew-VM A -ComputerName N1 | Start-VM\nMove-VM A N2 -IncludeStorage -ComputerName N1\n(Get-VM A -ComputerName N2).ComputerName",
        output: "N2",
    }],
    run: Run::Waits(|run| Box::pin(self::run(run))),
};

async fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let host = find::host(run.world(), run.text("DestinationHost").unwrap_or_default())?;
    let default = run.world().hosts[host].vm_path.clone();
    let path = given_path(run, "DestinationStoragePath").map_or(default, Name::from);
    wait_on_each_vm(run, "Name", async |run, vm| {
        let name = run.world().vms[vm].name.to_string();
        if !run.should_process(&name) {
            return Ok(());
        }
        if let Some((group, node)) = within_cluster(run, vm, host) {
            move_groups(run, &name, &[group], Some(node), MoveKind::Live).await?;
        } else {
            match run.submit(Command::MoveStorage { vm, to: Some(host), path: path.clone() }) {
                Err(error) if error.id == "VmClustered" && !run.flag("IncludeStorage") => {
                    return Err(
                        error.lacking("In the lab Move-VM moves a clustered VM only live, in its cluster.")
                    );
                }
                other => other?,
            }
            wait(run, LIMIT, &format!("Moving {name}"), |world| world.vms[vm].moving.is_none()).await?;
            super::move_vmstorage::check_arrival(run, vm, |world| world.vm_place(vm) == host)?;
            super::move_vmstorage::warn_of_differences(run, vm);
        }
        super::vm::pass_thru_vm(run, vm);
        Ok(())
    })
    .await
}

/// The role and its destination, if this is a live migration in the VM's cluster. That cluster becomes the target.
fn within_cluster(run: &mut Invocation<'_>, vm: VmId, to: HostId) -> Option<(GroupId, NodeId)> {
    let world = run.world();
    let (group, cluster) = (world.vms[vm].group?, world.cluster_of(world.vm_instance(vm)?.0));
    if cluster != world.cluster_of(to)
        || run.flag("IncludeStorage")
        || run.text("DestinationStoragePath").is_some()
    {
        return None;
    }
    run.set_target_cluster(cluster);
    Some((group, run.world().node_of(to)?))
}
