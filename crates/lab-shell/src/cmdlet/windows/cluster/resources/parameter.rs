//! Resource types, and the parameters of types and resources.

use lab_cluster::Database;

use super::resource::find_resource;
use super::resource_parameters::{Parameter, resource_parameters, type_parameters};
use super::service_resources::{NAME_PREFIX, ROLE_NAME};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{CLUSTER, database};
use crate::cmdlet::windows::cluster::object_ref;
use crate::cmdlet::windows::common::emit_named;
use crate::cmdlet::windows::hyper_v::disks::vm_folder::VmFolders;
use crate::cmdlet::windows::system::arguments::{hashtable_entries, missing_argument, not_modelled};
use crate::value::number::to_int;

/// Types of resources that the lab's clusters have.
pub(crate) const TYPES: [&str; 9] = [
    CLOUD_WITNESS,
    "File Server",
    "File Share Witness",
    "Generic Service",
    "IP Address",
    "Network Name",
    "Physical Disk",
    "Virtual Machine",
    "Virtual Machine Configuration",
];
const CLOUD_WITNESS: &str = "Cloud Witness";
const OWNER: Param = Param::new("InputObject", Kind::Any, "A resource, a shared volume or a resource type.")
    .from_pipe(Pipe::Value);

pub(crate) const GET_TYPE: Cmdlet = Cmdlet {
    name: "Get-ClusterResourceType",
    synopsis: "Lists the types of resources that the cluster can have.",
    signature: &[
        Param::new("Name", Kind::List(&Kind::Text), "Only these names. Wildcards are allowed.")
            .at(0)
            .from_pipe(Pipe::Either),
        CLUSTER,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\nGet-ClusterResourceType 'Virtual Machine'",
        output: "Name\n----\nVirtual Machine",
    }],
    run: Run::Now(list_types),
    ..WINDOWS_CMDLET
};

pub(crate) const GET: Cmdlet = Cmdlet {
    name: "Get-ClusterParameter",
    synopsis: "Shows the parameters of a resource or a resource type, such as the cluster's address or the live migration networks.",
    notes: &[
        "To read the parameters of a role's network name, use the resource 'Network Name ROLE'. The resource that has the role's own name is the service.",
    ],
    signature: &[
        Param::new("Name", Kind::List(&Kind::Text), "Only these names. Wildcards are allowed.").at(0),
        OWNER,
        CLUSTER,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\nGet-ClusterResourceType 'Virtual Machine' | Get-ClusterParameter MoveTypeThreshold",
        output: "Object          Name              Value Type\n------          ----              ----- ----\nVirtual Machine MoveTypeThreshold  2000 UInt32",
    }],
    run: Run::Now(list_parameters),
    ..WINDOWS_CMDLET
};

pub(crate) const SET: Cmdlet = Cmdlet {
    name: "Set-ClusterParameter",
    synopsis: "Sets parameters of a resource or a resource type.",
    notes: &[
        "Given the resource that has a role's name, this cmdlet sets the parameters of both the service and its network name.",
    ],
    signature: &[
        Param::new("Name", Kind::Any, "The parameter. Get-ClusterParameter lists them.").at(0),
        Param::new("Value", Kind::Any, "The new value.").at(1),
        Param::new("Multiple", Kind::Any, "A hashtable of names and values."),
        OWNER,
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\nGet-ClusterResourceType 'Virtual Machine' | Set-ClusterParameter MoveTypeThreshold 3001\n(Get-ClusterResourceType 'Virtual Machine' | Get-ClusterParameter MoveTypeThreshold).Value",
        output: "3001",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Now(set_parameters)),
    ..WINDOWS_CMDLET
};

fn list_types(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let all = resource_types(run.world(), database(run)?);
    emit_named(run, "Name", "resource type", all)
}

pub(crate) fn resource_types(world: &World, database: &Database) -> Vec<Object> {
    let has_cloud = lab_cluster::rules(database.version).cloud_witness;
    TYPES
        .into_iter()
        .filter(|name| has_cloud || *name != CLOUD_WITNESS)
        .map(|name| object_ref::resource_type(world, name))
        .collect()
}

fn list_parameters(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let names = run.texts("Name");
    let (owner, all) = match parameters(run) {
        // The gap below says that the list is short, and a report can go on.
        Err(error) if names.is_empty() && error.id.ends_with("NotModelled") => Default::default(),
        found => found?,
    };
    for name in &names {
        // A loop over all resources would get the value twice if the service gave it too.
        if of_network_name(run, name).is_some() {
            return Err(not_modelled(
                ROLE_NAME.what,
                &format!("Query the resource '{NAME_PREFIX}{}'.", run.texts(OWNER.name).concat()),
            ));
        }
        check_modelled(name, &all)?;
    }
    if names.is_empty() || names.concat().contains('*') {
        run.gap("The lab does not list every parameter that Windows has.", "Request each parameter by name.");
    }
    let object = |it: Parameter| {
        let kind = if it.value.as_str().is_some() { "String" } else { "UInt32" };
        Object::new("ClusterParameter")
            .with("Object", owner.clone())
            .with("Name", it.name)
            .with("Value", shown_value(&it))
            .with("Type", kind)
            .with("IsReadOnly", it.is_read_only())
            .with("ClusterObject", owner.clone())
            .with("ParameterType", kind)
    };
    // Windows has no such parameter, so it is listed only when it is named or in use.
    let is_listed = |it: &Parameter| {
        it.name != lab_world::admin::FURTHER_ADDRESSES || !names.is_empty() || it.value.as_str() != Some("")
    };
    let all = all.into_iter().filter(is_listed).map(object).collect();
    emit_named(run, "Name", "parameter", all)
}

/// Windows gives a signature as text, although its type is a number (facts: powershell §2).
fn shown_value(parameter: &Parameter) -> Value {
    match to_int(&parameter.value) {
        Some(number) if parameter.name == "DiskSignature" => format!("0x{number:X}").into(),
        _ => parameter.value.clone(),
    }
}

fn set_parameters(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let changes = requested_changes(run)?;
    // Check all values first, so that one bad value changes nothing.
    for (name, value) in &changes {
        if let Some(command) = command_for_change(run, name, value)?
            && !matches!(run.refusal_of(&command)?, Some(Refusal::AlreadySo))
        {
            run.admit(&command)?;
        }
    }
    if !run.should_process(&run.texts("InputObject").concat()) {
        return Ok(());
    }
    let before = run.session().played();
    for (name, value) in &changes {
        if let Some(command) = command_for_change(run, name, value)? {
            submit_if_changed(run, command)?;
        }
    }
    if run.session().played() > before
        && !run.preferences().is_replay()
        && let Some(name) = online_address(run)
    {
        run.warn(format!("The properties were stored, but not all changes will take effect until {name} is taken offline and then online again. (The lab applies them at once.)"));
    }
    changes.iter().for_each(|(name, value)| check_value_was_stored(run, name, value));
    Ok(())
}

/// The name of the target, if Windows would ask for its restart (facts: powershell §1).
fn online_address(run: &Invocation<'_>) -> Option<lab_units::Name> {
    let resource =
        find_resource(run.world(), database(run).ok()?, &run.value(OWNER.name)?.to_string()).ok()?;
    ((resource.kind, resource.state) == ("IP Address", "Online")).then_some(resource.name)
}

/// The lab keeps what a text means, not the text, and a script may compare the two.
fn check_value_was_stored(run: &mut Invocation<'_>, name: &str, given: &Value) {
    let (_, all) = parameters(run).unwrap_or_default();
    if let Some(kept) = all.iter().find(|it| same_name(it.name, name))
        && kept.value.as_str().is_some_and(|text| !same_name(text, &given.to_string()))
    {
        run.gap(
            format!("In the lab, {} does not read back as it was set.", kept.name),
            &format!("Get-ClusterParameter returns '{}'.", kept.value),
        );
    }
}

fn requested_changes(run: &Invocation<'_>) -> Result<Vec<(String, Value)>, ErrorRecord> {
    let changes = match (run.value("Name"), run.value("Value"), run.value("Multiple")) {
        (Some(name), Some(value), None) => vec![(name.to_string(), value.clone())],
        (Some(table), None, None) | (None, None, Some(table)) => hashtable_entries(table),
        _ => Vec::new(),
    };
    if changes.is_empty() {
        return Err(missing_argument("Set-ClusterParameter needs -Name and -Value, or -Multiple."));
    }
    Ok(changes)
}

fn command_for_change(
    run: &Invocation<'_>,
    name: &str,
    value: &Value,
) -> Result<Option<Command>, ErrorRecord> {
    let (_, mut all) = parameters(run)?;
    all.extend(of_network_name(run, name));
    check_modelled(name, &all)?;
    find::pick("parameter", name, all.iter().map(|it| (it, it.name.into())), "")?.set(run, value)
}

/// A parameter of the Network Name that has the target's name on Windows.
fn of_network_name(run: &Invocation<'_>, name: &str) -> Option<Parameter> {
    let (world, database) = (run.world(), database(run).ok()?);
    let resource =
        find_resource(world, database, &format!("{NAME_PREFIX}{}", run.value(OWNER.name)?)).ok()?;
    let all = resource_parameters(world, database, &VmFolders::of(&run.lab().session), &resource);
    all.into_iter().find(|it| same_name(it.name, name))
}

fn check_modelled(name: &str, known: &[Parameter]) -> Result<(), ErrorRecord> {
    let why = crate::absent::cluster::private_parameter(name)
        .filter(|_| !known.iter().any(|it| same_name(it.name, name)));
    why.map_or(Ok(()), |why| {
        Err(not_modelled(format!("The lab does not model a parameter named {name}."), why))
    })
}

/// The target object and its parameters.
fn parameters(run: &Invocation<'_>) -> Result<(Object, Vec<Parameter>), ErrorRecord> {
    let (world, database) = (run.world(), database(run)?);
    let given = run.value("InputObject").cloned().unwrap_or_default();
    let name = given.to_string();
    match &*given.type_name() {
        // A piped cluster goes to -Cluster.
        "Null"
        | "Cluster"
        | "ClusterGroup"
        | "ClusterNode"
        | "ClusterNetwork"
        | "ClusterNetworkInterface" => Err(not_modelled(
            "In the lab, only resources and their types have parameters.",
            "Get-ClusterResource and Get-ClusterResourceType list them.",
        )),
        // A witness has the name of its type.
        kind if kind != "ClusterResource" && TYPES.iter().any(|it| same_name(it, &name)) => {
            Ok((object_ref::resource_type(world, &name), type_parameters(world, database, &name)))
        }
        _ => Ok((
            object_ref::resource_or_volume(world, &name),
            resource_parameters(
                world,
                database,
                &VmFolders::of(&run.lab().session),
                &find_resource(world, database, &name)?,
            ),
        )),
    }
}
