//! `Add-ClusterVirtualMachineRole`: makes a VM highly available.

use lab_kernel::SimDuration;
use lab_units::Name;
use lab_world::admin::Admin;
use lab_world::{Command, World};

use super::common::{CLUSTER, database, emit_role};
use crate::bind::signature::{Kind, Param, Pipe};
use crate::cmdlet::windows::common::wait;
use crate::cmdlet::windows::host::vm_with_id;
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Need, Run};
use crate::error::{ErrorRecord, error_of};
use crate::find;
use crate::lab::Names;

/// A role is known to every node within a second.
const LIMIT: SimDuration = SimDuration::from_secs(30);

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Add-ClusterVirtualMachineRole",
    aliases: &[],
    synopsis: "Makes a virtual machine highly available. Its files must be on cluster storage.",
    signature: &[
        Param::new("VMName", Names::Vm.kind(), "The virtual machine, by name or identifier.")
            .at(0)
            .required()
            .alias(&["VirtualMachine", "VM", "VMId"])
            .from_pipe(Pipe::Either),
        CLUSTER,
        Param::new("Name", Kind::Text, "The role's name; that of the VM by default."),
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nNew-VM APP1 2GB -Path 'C:\\ClusterStorage\\Volume1\\Hyper-V' -ComputerName HV1 | Out-Null\nAdd-ClusterVirtualMachineRole APP1",
        output: "Name OwnerNode State\n---- --------- -----\nAPP1 HV1       Offline",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(self::run(run)))),
};

async fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let given = run.word("VMName");
    let vm = vm_with_id(run.world(), &given).or_else(|_| find::vm(run.world(), &given))?;
    database(run)?;
    let name = run.world().vms[vm].name.to_string();
    if !run.should_process(&name) {
        return Ok(());
    }
    let wanted = run.text("Name").filter(|wanted| *wanted != name).map(Name::from);
    if let Some(wanted) = &wanted {
        run.world().admit_vm_role_name(wanted).map_err(|refusal| error_of(&refusal))?;
    }
    run.submit(Command::AddVmRole(vm)).map_err(|error| match &*error.id {
        "VmHasLocalMedia" => {
            error.lacking("The lab makes no role of a VM with a local DVD or ISO; Windows may only warn.")
        }
        _ => error,
    })?;
    if let Some((group, wanted)) = run.world().vms[vm].group.zip(wanted) {
        run.submit(Command::Admin(Admin::RenameGroup(group, wanted)))?;
    }
    wait(run, LIMIT, &format!("Making {name} highly available"), |world: &World| {
        let group = world.vms[vm].group;
        group.is_some_and(|group| {
            world.database().is_some_and(|database| database.groups.contains_key(&group))
        })
    })
    .await?;
    let world = run.world();
    let Some(group) = world.vms[vm].group else { return Ok(()) };
    let role = world.group_name(group).to_string();
    if world.vms_of(group).count() > 1 {
        run.warn(format!(
            "The files of {name} are on a disk of the role {role}: {name} joins that role, and both move together."
        ));
    }
    emit_role(run, &role)
}
