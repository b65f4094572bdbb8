//! Resource types and their parameters, as far as the lab has them (facts: roles §1, §4).

use lab_cluster::policy::Scope;
use lab_cluster::{Property, Setting};

use super::member::{CLUSTER, database};
use super::thing;
use crate::bind::signature::{Kind, Param, Pipe};
use crate::cmdlet::windows::cluster::resource::find_resource;
use crate::cmdlet::windows::place::{named, submit_unless_so};
use crate::cmdlet::{Cmdlet, Run, Example, Input, Invocation};
use crate::error::{Category, ErrorRecord};
use crate::find;
use crate::ops::like;
use crate::ops::Case;
use crate::value::Object;
use lab_cluster::Order;
use lab_units::{GroupId, Name};
use lab_world::Command;

/// Types of resources that the lab's clusters have.
const TYPES: [&str; 7] = [
    CLOUD_WITNESS,
    "File Share Witness",
    "IP Address",
    "Network Name",
    "Physical Disk",
    VIRTUAL_MACHINE,
    "Virtual Machine Configuration",
];
const CLOUD_WITNESS: &str = "Cloud Witness";
const VIRTUAL_MACHINE: &str = "Virtual Machine";

/// The type whose parameters are asked for.
const TYPE: Param = Param::new("InputObject", Kind::Any, "A resource type, or the resource of a VM.")
    .required()
    .from_pipe(Pipe::Value);

/// `Get-ClusterResourceType`.
pub(super) const GET_TYPE: Cmdlet = Cmdlet {
    name: "Get-ClusterResourceType",
    aliases: &[],
    synopsis: "Lists the types of resources that the cluster can have.",
    signature: &[
        Param::new("Name", Kind::List(&Kind::Text), "Only these; wildcards are allowed.")
            .at(0)
            .from_pipe(Pipe::Either),
        CLUSTER,
    ],
    input: Input::Each,
    changes: false,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2012R2 -Seed 1\nGet-ClusterResourceType Virtual*",
        output: "Name\n----\nVirtual Machine\nVirtual Machine Configuration",
    }],
    run: Run::Now(|run| {
        let has_cloud = lab_cluster::rules(database(run)?.era).cloud_witness;
        let known = TYPES.into_iter().filter(|name| has_cloud || *name != CLOUD_WITNESS);
        let all: Vec<(Name, &str)> = known.map(|name| (name.into(), name)).collect();
        for name in named(run, "Name", "resource type", &all)? {
            run.emit(thing::resource_type(name));
        }
        Ok(())
    }),
};

/// `Get-ClusterParameter`.
pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-ClusterParameter",
    aliases: &[],
    synopsis: "Shows the parameters of a VM resource or a resource type, such as the lowest priority at which a drain moves a VM live.",
    signature: &[Param::new("Name", Kind::Text, "Only this one.").at(0), TYPE, CLUSTER],
    input: Input::Each,
    changes: false,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2012R2 -Seed 1\nGet-ClusterResourceType 'Virtual Machine' | Get-ClusterParameter MoveTypeThreshold",
        output: "Object          Name              Value Type\n------          ----              ----- ----\nVirtual Machine MoveTypeThreshold  2000 UInt32",
    }],
    run: Run::Now(|run| {
        for (name, value, _) in parameters(run)? {
            let asked = run.text("Name").unwrap_or("*").to_string();
            if like(name, &asked, Case::Ignored, run.meter())? {
                let object = Object::new("ClusterParameter")
                    .with("Object", given(run))
                    .with("Name", name)
                    .with("Value", i64::from(value))
                    .with("Type", "UInt32");
                run.emit(object);
            }
        }
        Ok(())
    }),
};

/// `Set-ClusterParameter`.
pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-ClusterParameter",
    aliases: &[],
    synopsis: "Sets a parameter of a VM resource or a resource type.",
    signature: &[
        Param::new("Name", Kind::Text, "Which; Get-ClusterParameter lists them.").at(0).required(),
        Param::new("Value", Kind::IntIn(0, u32::MAX as i64), "Its value from now on.").at(1).required(),
        TYPE,
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2012R2 -Seed 1\nGet-ClusterResourceType 'Virtual Machine' | Set-ClusterParameter MoveTypeThreshold 3001\n(Get-ClusterResourceType 'Virtual Machine' | Get-ClusterParameter MoveTypeThreshold).Value",
        output: "3001",
    }],
    run: Run::Now(|run| {
        let all = parameters(run)?.into_iter().map(|(name, _, kept)| (kept, Name::from(name)));
        let value = run.count("Value").unwrap_or_default();
        let order = match find::pick("parameter", &run.word("Name"), all, "")? {
            Kept::Type(property) => Order::SetProperty(property, value),
            Kept::Role(group, setting) => Order::SetGroup(group, setting, value),
        };
        if run.should_process(&given(run)) {
            submit_unless_so(run, Command::Cluster(order))?;
        }
        Ok(())
    }),
};

/// Where a parameter is kept.
#[derive(Clone, Copy)]
enum Kept {
    Type(Property),
    Role(GroupId, Setting),
}

fn given(run: &Invocation<'_>) -> String {
    let object = run.value("InputObject").cloned().unwrap_or_default();
    object.as_str().map_or_else(|| object.member("Name").to_string(), str::to_owned)
}

/// The parameters of the given resource or type, with their values.
fn parameters(run: &Invocation<'_>) -> Result<Vec<(&'static str, u32, Kept)>, ErrorRecord> {
    let (database, given) = (database(run)?, given(run));
    if let Some(kind) = TYPES.into_iter().find(|name| name.eq_ignore_ascii_case(&given)) {
        let known = [Property::MoveTypeThreshold]
            .into_iter()
            .filter(|it| kind == VIRTUAL_MACHINE && database.era >= it.since());
        return Ok(known.map(|it| (it.name(), database.properties.get(it), Kept::Type(it))).collect());
    }
    let resource =
        find_resource(run.world(), database, &given).ok().filter(|resource| resource.kind == VIRTUAL_MACHINE);
    let Some(group) = resource.map(|resource| resource.group) else {
        let message = "Only resource types and the resources of VMs have parameters here.";
        return Err(ErrorRecord::mistake(Category::InvalidArgument, "NoParameters", message)
            .hint("Get-ClusterResourceType and Get-ClusterResource list them."));
    };
    let known = Setting::of(Scope::VmParameter).filter(|it| database.era >= it.since());
    Ok(known.map(|it| (it.name(), database.groups[&group].policy.get(it), Kept::Role(group, it))).collect())
}
