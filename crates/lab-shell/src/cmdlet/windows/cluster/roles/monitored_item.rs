//! Services in a VM that the host cluster watches (facts: roles §8).

use lab_world::upkeep::VmChange;

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::CLUSTER;

const VM: Param = Param::new("VirtualMachine", Names::Vm.kind(), "The clustered VM.")
    .at(0)
    .required()
    .from_pipe(Pipe::Either)
    .alias(&["VM", "InputObject"]);
const SERVICE: Param = Param::new("Service", Kind::List(&Kind::Text), "The short names of the services.")
    .required()
    .from_pipe(Pipe::Type(&["ClusterVMMonitoredItem"]));

pub(crate) const ADD: Cmdlet = Cmdlet {
    name: "Add-ClusterVMMonitoredItem",
    synopsis: "Makes the cluster restart a VM when a service in it fails. Test this with Invoke-LabFault ServiceCrash.",
    signature: &[VM, SERVICE, CLUSTER],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nAdd-ClusterVMMonitoredItem -VirtualMachine APP -Service Spooler\nInvoke-LabFault ServiceCrash -Target APP\nWait-Lab 2m\n(Get-LabEvent | Where-Object Id -eq 1250).Message",
        output: "APP failed a health check: a monitored service in its guest has failed.",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Now(|run| monitor(run, true))),
    ..WINDOWS_CMDLET
};

pub(crate) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-ClusterVMMonitoredItem",
    synopsis: "Stops monitoring a service in a VM.",
    signature: &[VM, SERVICE, CLUSTER],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nAdd-ClusterVMMonitoredItem -VirtualMachine APP -Service Spooler\nRemove-ClusterVMMonitoredItem APP -Service Spooler\n@(Get-ClusterVMMonitoredItem APP).Count",
        output: "0",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Now(|run| monitor(run, false))),
    ..WINDOWS_CMDLET
};

pub(crate) const GET: Cmdlet = Cmdlet {
    name: "Get-ClusterVMMonitoredItem",
    synopsis: "Lists the services that the cluster monitors in a VM.",
    signature: &[VM, CLUSTER],
    input: Input::Each,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nAdd-ClusterVMMonitoredItem -VirtualMachine APP -Service Spooler\nGet-ClusterVMMonitoredItem APP",
        output: "Name\n----\nSpooler",
    }],
    run: Run::Now(list),
    ..WINDOWS_CMDLET
};

fn monitor(run: &mut Invocation<'_>, on: bool) -> Result<(), ErrorRecord> {
    let vm = find::vm_or_role(run.world(), &run.word(VM.name))?;
    run.texts("Service").iter().try_for_each(|name| {
        submit_upkeep(run, name, Upkeep::Vm(vm, VmChange::Monitor(name.as_str().into(), on)))
    })
}

fn list(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let vm = find::vm_or_role(run.world(), &run.word(VM.name))?;
    for name in run.world().vms[vm].config.monitored.clone() {
        run.emit(Object::new("ClusterVMMonitoredItem").with("Name", name.as_str()));
    }
    Ok(())
}
