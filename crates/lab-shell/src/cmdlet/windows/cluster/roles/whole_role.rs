//! The lab starts and stops a role as a whole. Windows starts only a resource and what it needs, and stops only a
//! resource and what needs it.

use lab_cluster::CORE_GROUP;

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::database;
use crate::cmdlet::windows::cluster::resources::resource::{Resource, resources};

/// Whether one resource of a role depends on another, directly or not.
fn depends_on(resource: &Resource, other: &Resource) -> bool {
    match resource.kind {
        "IP Address" | "Physical Disk" | "Distributed Network Name" => false,
        "Network Name" => other.kind == "IP Address",
        "Virtual Machine Configuration" => other.kind == "Physical Disk",
        "Virtual Machine" if other.kind.starts_with(resource.kind) => {
            resource.name.as_str().strip_prefix(resource.kind) == other.name.as_str().strip_prefix(other.kind)
        }
        _ => true,
    }
}

fn others_in_role(run: &Invocation<'_>, resource: &Resource) -> Result<Vec<Resource>, ErrorRecord> {
    let mut all = resources(run.world(), database(run)?);
    all.retain(|it| it.group == resource.group && it.group != CORE_GROUP && it.name != resource.name);
    Ok(all)
}

/// Reports a gap if the lab starts more than Windows.
pub(crate) fn check_start(run: &mut Invocation<'_>, resource: &Resource) -> Result<(), ErrorRecord> {
    if others_in_role(run, resource)?.iter().any(|it| it.state != "Online" && !depends_on(resource, it)) {
        run.gap(
            format!("The lab starts all of {} with {}.", resource.owner_group, resource.name),
            "Windows starts only what the resource depends on; Start-ClusterGroup starts the rest.",
        );
    }
    Ok(())
}

/// Reports a gap if the start of a VM starts another in its role, which is not among the `named`.
pub(crate) fn check_vm_start(run: &mut Invocation<'_>, vm: VmId, named: &[VmId]) {
    let world = run.world();
    let Some(role) = world.vms[vm].group else { return };
    if world.vms_of(role).any(|other| !named.contains(&other) && world.vm_instance(other).is_none()) {
        let fact = format!("Starting {} also starts the other VMs of its role.", world.vms[vm].name);
        run.gap(fact, "Windows starts each VM only when it is named or piped in.");
    }
}

/// Reports a gap if the lab stops more of a service than Windows, or more VMs.
pub(crate) fn check_stop(run: &mut Invocation<'_>, resource: &Resource) -> Result<(), ErrorRecord> {
    let is_service = run.world().service_of(resource.group).is_some();
    let matters = |other: &Resource| is_service || other.kind == "Virtual Machine";
    if others_in_role(run, resource)?
        .iter()
        .any(|it| matters(it) && it.state == "Online" && !depends_on(it, resource))
    {
        run.gap(
            format!("The lab stops all of {} with {}.", resource.owner_group, resource.name),
            "Windows stops only what depends on the resource.",
        );
    }
    Ok(())
}
