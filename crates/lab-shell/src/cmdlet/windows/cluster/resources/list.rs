//! Lists resources and their dependencies.

use super::management_resources;
use super::resource::{
    RESOURCE, Resource, emit_resource, find_resource, resource_object, resource_vm, resources,
};
use super::service_resources::name_resource;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::address::{address_name, addresses_of};
use crate::cmdlet::windows::cluster::common::{CLUSTER, database};
use crate::cmdlet::windows::cluster::object_ref;
use crate::cmdlet::windows::guid::{GuidKind, guid};

pub(crate) const GET_RESOURCE: Cmdlet = Cmdlet {
    name: "Get-ClusterResource",
    synopsis: "Lists the cluster's resources, such as disks, names, addresses and virtual machines.",
    notes: &[
        "With Storage Spaces Direct, the lab omits SDDC Management and the performance history disk.",
        "The resource that has a role's name is the service, whereas on Windows it is the Network Name.",
    ],
    signature: &[
        Param::new("Name", Kind::List(&Kind::Text), "Only these names. Wildcards are allowed.").at(0),
        Param::new("InputObject", Kind::Any, "A role, node or VM whose resources you want.")
            .from_pipe(Pipe::Value),
        CLUSTER,
        Param::new("VMId", Kind::Text, "The resource of the virtual machine with this identifier.")
            .not_with(&["Name"]),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2008R2 -Seed 1\nGet-ClusterResource",
        output: "Name                                State   OwnerGroup    ResourceType\n----                                -----   ----------    ------------\nCluster Disk 1                      Online  Cluster Group Physical Disk\nCluster IP Address                  Online  Cluster Group IP Address\nCluster Name                        Online  Cluster Group Network Name\nVirtual Machine Configuration SQL1  Online  SQL1          Virtual Machine Configuration\nVirtual Machine Configuration TEST1 Online  TEST1         Virtual Machine Configuration\nVirtual Machine Configuration WEB1  Online  WEB1          Virtual Machine Configuration\nVirtual Machine SQL1                Online  SQL1          Virtual Machine\nVirtual Machine TEST1               Offline TEST1         Virtual Machine\nVirtual Machine WEB1                Online  WEB1          Virtual Machine",
    }],
    run: Run::Now(get_resource),
    ..WINDOWS_CMDLET
};

/// Any other input is the name of a resource.
const HAVE_RESOURCES: [&str; 4] = ["ClusterGroup", "ClusterNode", "ClusterResourceType", "VirtualMachine"];

fn get_resource(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    // Windows binds VMId by property name, so a selection of a VM's properties will do.
    let selection = run.value("InputObject").filter(|given| given.type_name() != "VirtualMachine");
    let piped = selection.map(|given| given.member("VMId").to_string()).filter(|id| !id.is_empty());
    if let Some(id) = run.text("VMId").or(piped.as_deref()) {
        let world = run.world();
        let own = world.vms.iter().filter(|(id, _)| world.cluster_of_vm(*id) == Some(world.cluster_id()));
        let vms = own.map(|(_, vm)| (&vm.name, guid(world.seed, GuidKind::Vm, vm.identity.0).into()));
        let name = format!("Virtual Machine {}", find::pick("VM identifier", id, vms, "")?);
        return emit_resource(run, &name);
    }
    let all: Vec<(Name, Resource)> = resources(run.world(), database(run)?)
        .into_iter()
        .map(|resource| (resource.name.clone(), resource))
        .collect();
    let given = run.value("InputObject").filter(|given| given.type_name() != "Cluster").cloned();
    if let Some(given) = given.as_ref().filter(|given| !HAVE_RESOURCES.contains(&given.type_name().as_ref()))
    {
        if given.type_name() == "Disk" {
            let fact = "The lab does not find the resource of a disk from Get-Disk.";
            return Err(ErrorRecord::gap("NotModelled", fact).hint("Name the resource."));
        }
        let name = given.member("Name");
        let name = if name.is_true() { &name } else { given };
        return emit_resource(run, &name.to_string());
    }
    report_incomplete_list(run, given.as_ref())?;
    for resource in select_by_name(run, "Name", "resource", &all)? {
        let object = resource_object(run.world(), &resource);
        if given.as_ref().is_none_or(|given| belongs_to(&Value::from(object.clone()), given)) {
            run.emit(object);
        }
    }
    Ok(())
}

/// A report or filter that would hold a missing resource is a gap. Any other use only warns, because most scripts go
/// on to look for some resources, and lose nothing.
fn report_incomplete_list(run: &mut Invocation<'_>, given: Option<&Value>) -> Result<(), ErrorRecord> {
    const WHAT: &str = "The lab omits SDDC Management and the disk of the performance history.";
    const HINT: &str = "Windows may list them with Storage Spaces Direct.";
    if !run.reports_differences() {
        return Ok(());
    }
    let is_laid_out = run.is_piped_to(|it| it.has(Trait::MakesReport));
    let is_report = run.is_printed() || is_laid_out && !run.is_piped_to(|it| it.has(Trait::Filters));
    for resource in management_resources::left_out(run.world(), database(run)?) {
        let stand_in = resource_object(run.world(), &resource);
        if !is_explicitly_requested(run, &resource)?
            || given.is_some_and(|it| !belongs_to(&stand_in.clone().into(), it))
        {
            continue;
        }
        if run.is_filtered() || is_report {
            run.leave_out(stand_in, WHAT, HINT);
        } else {
            run.warn_once([WHAT, HINT].join(" "));
        }
    }
    Ok(())
}

fn is_explicitly_requested(run: &mut Invocation<'_>, resource: &Resource) -> Result<bool, ErrorRecord> {
    let patterns = run.names("Name")?;
    patterns
        .iter()
        .try_fold(patterns.is_empty(), |fits, it| Ok(fits || is_like(run, resource.name.as_str(), it)?))
}

/// Whether a resource belongs to the role, node, type or VM it was asked for.
fn belongs_to(resource: &Value, given: &Value) -> bool {
    if given.type_name() == "VirtualMachine" {
        return resource.member("Name").to_string() == format!("Virtual Machine {}", given.member("Name"));
    }
    let property = match given.type_name().as_ref() {
        "ClusterGroup" => "OwnerGroup",
        "ClusterNode" => "OwnerNode",
        _ => "ResourceType",
    };
    resource.member(property).to_string().eq_ignore_ascii_case(&given.member("Name").to_string())
}

/// The dependencies of a resource, which the cluster creates itself (S3-48).
pub(crate) const GET_RESOURCE_DEPENDENCY: Cmdlet = Cmdlet {
    name: "Get-ClusterResourceDependency",
    synopsis: "Shows the resources that must be online before a resource can start.",
    signature: &[RESOURCE.alias(&["Resource", "InputObject"]).lab_only(&["Name"], "Use -Resource."), CLUSTER],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-ClusterResourceDependency 'Virtual Machine SQL1'",
        output: "Resource             DependencyExpression\n--------             --------------------\nVirtual Machine SQL1 ([Virtual Machine Configuration SQL1])",
    }],
    run: Run::Now(get_resource_dependency),
    ..WINDOWS_CMDLET
};

fn get_resource_dependency(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let given = run.word("Name");
    let resource = find_resource(run.world(), database(run)?, &given)?;
    let needs: Vec<String> =
        needs(run.world(), &resource).into_iter().map(|name| format!("([{name}])")).collect();
    // A name needs only one of its addresses.
    let operator = if resource.kind == "Network Name" { " or " } else { " and " };
    let object = Object::new("ClusterResourceDependency")
        .with("Resource", object_ref::resource(resource.name.as_str()))
        .with("DependencyExpression", needs.join(operator));
    run.emit(object);
    Ok(())
}

pub(crate) fn needs(world: &World, resource: &Resource) -> Vec<String> {
    match resource.kind {
        "Virtual Machine" => resource_vm(world, resource)
            .map(|vm| format!("Virtual Machine Configuration {}", world.vms[vm].name))
            .into_iter()
            .collect(),
        "Generic Service" | "File Server" | "Scale Out File Server" | "Virtual Machine Configuration" => {
            let role = world.database().and_then(|database| database.groups.get(&resource.group));
            let disks = role.into_iter().flat_map(|role| role.kind.luns());
            let name = world.service_of(resource.group).map(|_| name_resource(world, resource.group));
            disks.map(|lun| find::disk_name(world, lun).to_string()).chain(name).collect()
        }
        "Network Name" => {
            let addresses = addresses_of(world, resource.group).into_iter().enumerate();
            addresses.map(|(index, address)| address_name(resource.group, index, address)).collect()
        }
        _ => Vec::new(),
    }
}
