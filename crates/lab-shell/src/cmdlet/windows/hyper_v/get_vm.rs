//! `Get-VM`: the virtual machines of a host.

use lab_script::ops::sort_by_key;

use super::vm::{
    reaches_through_cluster, report_if_on_other_host, selected_vms, vm_objects, vm_with_id, vm_with_id_on,
    vms_of_role,
};
use crate::cmdlet::computer_names::hyper_v_clusters;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::check_connection;
use crate::cmdlet::windows::edit::not_found;
use crate::cmdlet::windows::sessions::report_cluster_session;

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Get-VM",
    synopsis: "Lists the virtual machines of hosts. CPUUsage is estimated from the memory writes that Set-LabVMWorkload sets.",
    notes: &[
        "In 2016 and later, a cluster name as -ComputerName finds the clustered VMs on every node that is up. Pipe those VMs to other cmdlets, because with a cluster name the other cmdlets reach only the owner of Cluster Group.",
        "With -Id, the lab also finds a VM on another host. Windows does not, so this is reported as a gap.",
    ],
    signature: &[
        Param::new("Name", Kind::List(&Names::Vm.kind()), "Only these names. Wildcards are allowed.")
            .at(0)
            .alias(&["VMName"])
            .from_pipe(Pipe::Either),
        Param::new("Id", Kind::Text, "The VM with this identifier.").not_with(&["Name"]).alias(&["VMId"]),
        VM_HOST,
        Param::new(
            "ClusterObject",
            Kind::Any,
            "A role or one of its resources. Returns the role's VMs on any node.",
        )
        .not_with(&["Name"])
        .from_pipe(Pipe::Type(&["ClusterGroup", "ClusterResource"])),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2008R2 -Seed 1\nGet-VM -ComputerName HV1",
        output: "Name  State   CPUUsage(%) MemoryAssigned(M) Uptime   Status\n----  -----   ----------- ----------------- ------   ------\nSQL1  Running           1              4096 00:00:20 Operating normally\nTEST1 Off               0                 0 00:00:00 Operating normally\nWEB1  Running           0              2048 00:00:19 Operating normally",
    }],
    run: Run::Needs(&[Need::WholeCluster], &Run::Now(run)),
    ..WINDOWS_CMDLET
};

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    report_cluster_session(run);
    let mut vms = match run.value("ClusterObject") {
        Some(given) if !given.is_true() => vms_of_role(run, given)?,
        Some(_) => run
            .items("ClusterObject")
            .iter()
            .map(|it| vms_of_role(run, it))
            .collect::<Result<Vec<_>, _>>()?
            .concat(),
        None if run.value("Id").is_some() => vec![with_id(run, &run.word("Id"))?],
        None if let [id] = &run.texts("Name")[..]
            && vm_with_id(run.world(), id).is_ok() =>
        {
            vec![with_id(run, id)?]
        }
        None => by_name(run)?,
    };
    if run.value("ClusterObject").or(run.value("Id")).is_some() && !run.preferences().is_direct {
        vms.retain(|vm| {
            check_connection(run, run.world().vm_place(*vm)).map_err(|error| run.write_error(error)).is_ok()
        });
    }
    let objects = vm_objects(run.session(), &vms);
    run.emit_all(objects);
    Ok(())
}

/// Sorted by name, unless several names give an order.
fn by_name(run: &mut Invocation<'_>) -> Result<Vec<VmId>, ErrorRecord> {
    let mut vms = selected_vms(run, "Name")?;
    if run.texts("Name").len() <= 1 {
        sort_by_key(&mut vms, |vm| run.world().vms[*vm].name.as_str().to_ascii_lowercase());
    }
    Ok(vms)
}

/// Scripts ask one host after another to find a VM.
fn with_id(run: &mut Invocation<'_>, id: &str) -> Result<VmId, ErrorRecord> {
    let asked = run.hosts_or_entered("ComputerName").unwrap_or_default();
    let vm = vm_with_id_on(run.world(), id, &asked)?;
    let host = run.world().vm_place(vm);
    if run.value("ComputerName").is_some()
        && let hosts = run.hosts_or_entered("ComputerName")?
        && !reaches_through_cluster(run, vm, &hyper_v_clusters(run), &hosts)
        && !hosts.contains(&host)
    {
        let world = run.world();
        let hint = format!("{} is on {}.", world.vms[vm].name, world.host_name(host));
        return Err(not_found(format!("No virtual machine on that host has the identifier '{id}'."), &hint));
    }
    if let Some(here) = run.entered().filter(|_| run.value("ComputerName").is_none()) {
        report_if_on_other_host(run, vm, here);
    }
    Ok(vm)
}
