//! Makes a VM a role, and keeps that role up to date.

use lab_world::admin::Admin;

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{CLUSTER, database, emit_role};
use crate::cmdlet::windows::cluster::resources::resource::emit_resource;
use crate::cmdlet::windows::common::wait;
use crate::cmdlet::windows::hyper_v::vm::vm_with_id;

/// A role is known to every node within a second.
const LIMIT: SimDuration = SimDuration::from_secs(30);

pub(crate) const ADD: Cmdlet = Cmdlet {
    name: "Add-ClusterVirtualMachineRole",
    synopsis: "Makes a virtual machine highly available. Its files must be on cluster storage.",
    signature: &[
        Param::new("VMName", Names::Vm.kind(), "The virtual machine, by name or identifier.")
            .at(0)
            .required()
            .alias(&["VirtualMachine", "VM", "VMId"])
            .from_pipe(Pipe::Either),
        CLUSTER,
        Param::new("Name", Kind::Text, "The role's name. The default is the name of the VM."),
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nNew-VM APP1 2GB -Path 'C:\\ClusterStorage\\Volume1\\Hyper-V' -ComputerName HV1 | Out-Null\nAdd-ClusterVirtualMachineRole APP1",
        output: "Name OwnerNode State\n---- --------- -----\nAPP1 HV1       Offline",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(add(run)))),
    ..WINDOWS_CMDLET
};

async fn add(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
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
        "VmHasLocalMedia" => error
            .lacking("The lab cannot cluster a VM that has a local DVD or ISO file. Windows may only warn."),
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
            "The files of {name} are on a disk of the role {role}, so {name} joins that role and both move together."
        ));
    }
    emit_role(run, &role)
}

pub(crate) const UPDATE: Cmdlet = Cmdlet {
    name: "Update-ClusterVirtualMachineConfiguration",
    synopsis: "Refreshes the settings of a clustered VM, and adds its disks to its role. A path that only one node can reach is an error.",
    signature: &[
        Param::new("Name", Names::Vm.kind(), "The VM, by name or identifier.")
            .at(0)
            .required()
            .alias(&["InputObject", "VMId"])
            .from_pipe(Pipe::Either),
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nUpdate-ClusterVirtualMachineConfiguration TEST1",
        output: "Name                                State  OwnerGroup ResourceType\n----                                -----  ---------- ------------\nVirtual Machine Configuration TEST1 Online TEST1      Virtual Machine Configuration",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Now(update)),
    ..WINDOWS_CMDLET
};

fn update(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    database(run)?;
    let name = run.word("Name");
    // The official example names the resource. A VM's own name may begin like that of a resource.
    let prefixes = ["Virtual Machine Configuration ", "Virtual Machine "];
    let of_resource =
        prefixes.iter().find_map(|prefix| find::vm(run.world(), name.strip_prefix(prefix)?).ok());
    let vm = find::vm_or_role(run.world(), &name)
        .or_else(|error| of_resource.or(vm_with_id(run.world(), &name).ok()).ok_or(error))?;
    if !run.carry_out(&name, Command::RefreshVm(vm))? {
        return Ok(());
    }
    let resource = format!("Virtual Machine Configuration {}", run.world().vms[vm].name);
    emit_resource(run, &resource)
}
