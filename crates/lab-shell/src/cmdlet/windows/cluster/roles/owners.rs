//! Owners of roles and resources: the nodes a role prefers, and those a resource may run on (facts: roles §5).

use lab_cluster::{Database, Group, Order};

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{CLUSTER, database, find_group_row, nodes};
use crate::cmdlet::windows::cluster::nodes::drain::PROPAGATION_LIMIT;
use crate::cmdlet::windows::cluster::object_ref;
use crate::cmdlet::windows::cluster::resources::parameter::TYPES;
use crate::cmdlet::windows::cluster::resources::pool_resource::find_with_group;
use crate::cmdlet::windows::cluster::resources::resource::{Resource, find_resource};
use crate::cmdlet::windows::cluster::resources::service_resources::{NAME_PREFIX, ROLE_NAME};
use crate::cmdlet::windows::common::wait;
use crate::lab::has_several_resources;

const GROUP: Param = Param::new("Group", Names::Role.kind(), "The role, for its preferred owners.");
const RESOURCE: Param = Param::new("Resource", Kind::Text, "The resource, for its possible owners.");

const OBJECT: Param =
    Param::new("InputObject", Kind::Any, "A role or a resource from a Get cmdlet.").from_pipe(Pipe::Value);

/// The named role or resource, its groups, and whether its preferred or possible owners are wanted.
pub(crate) struct OwnerTarget {
    pub(crate) name: String,
    pub(crate) groups: Vec<lab_units::GroupId>,
    pub(crate) is_preference: bool,
}

/// `find` looks a resource up: one that can be read cannot always be changed.
fn owner_target(
    run: &Invocation<'_>,
    find: fn(&World, &Database, &str) -> Result<Resource, ErrorRecord>,
) -> Result<OwnerTarget, ErrorRecord> {
    let (world, database) = (run.world(), database(run)?);
    let object = run.value("InputObject");
    let kind = object.map(Value::type_name);
    let piped = kind.as_deref().zip(object.map(|object| object.member("Name").to_string()));
    let of_type =
        |wanted: &str| piped.as_ref().filter(|(kind, _)| *kind == wanted).map(|(_, name)| name.as_str());
    let group = run.text("Group").or(of_type("ClusterGroup"));
    let resource = run.text("Resource").or(of_type("ClusterResource")).or(of_type("ClusterSharedVolume"));
    match (group, resource) {
        (Some(group), None) => {
            let row = find_group_row(world, database, group)?;
            Ok(OwnerTarget { name: row.name.to_string(), groups: row.groups, is_preference: true })
        }
        (None, Some(resource)) => {
            let resource = find(world, database, resource)?;
            Ok(OwnerTarget {
                name: resource.name.to_string(),
                groups: vec![resource.group],
                is_preference: false,
            })
        }
        (None, None) | (Some(_), Some(_)) => {
            let message = "Name either a role or a resource.";
            Err(ErrorRecord::mistake(Category::InvalidArgument, "AmbiguousParameterSet", message)
                .hint("Specify -Group for a role's preferred owners, or -Resource for a resource's possible owners."))
        }
    }
}

/// No source says which list Windows takes for the object of a shared volume (facts: roles §5).
fn report_volume_owner_gap(run: &mut Invocation<'_>) {
    if run.value("InputObject").is_some_and(|it| it.type_name() == "ClusterSharedVolume") {
        run.differs(
            "In the lab, a shared volume's owner list holds its possible owners.",
            "On Windows, the list may hold its preferred owners.",
        );
    }
}

/// The owners as the console shows them; a resource that names none may run on every node.
fn owners_object(run: &Invocation<'_>, owned: &OwnerTarget) -> Result<Object, ErrorRecord> {
    let (world, database) = (run.world(), database(run)?);
    let group = owned.groups.first().and_then(|id| database.groups.get(id));
    let nodes = group.map_or_else(Vec::new, |group| owners(database, group, owned.is_preference));
    let nodes: Vec<Object> = nodes.into_iter().map(|node| object_ref::node(world, node)).collect();
    let object = if owned.is_preference {
        object_ref::group(&owned.name)
    } else {
        object_ref::resource_or_volume(world, &owned.name)
    };
    Ok(Object::new("ClusterOwnerNodeList").with("ClusterObject", object).with("OwnerNodes", nodes))
}

/// Every node of the lab has every type of resource.
fn type_owners(run: &Invocation<'_>, given: &str) -> Result<Object, ErrorRecord> {
    let name = find::pick("resource type", given, TYPES.into_iter().map(|name| (name, name.into())), "")?;
    let nodes: Vec<Object> =
        database(run)?.nodes.keys().map(|node| object_ref::node(run.world(), *node)).collect();
    Ok(Object::new("ClusterOwnerNodeList")
        .with("ClusterObject", object_ref::resource_type(run.world(), name))
        .with("OwnerNodes", nodes))
}

pub(crate) fn owners(database: &Database, group: &Group, is_preference: bool) -> Vec<NodeId> {
    match is_preference {
        true => group.preferred.clone(),
        false if group.possible.is_empty() => database.nodes.keys().copied().collect(),
        false => group.possible.iter().collect(),
    }
}

pub(crate) const GET: Cmdlet = Cmdlet {
    name: "Get-ClusterOwnerNode",
    synopsis: "Shows the preferred owners of a role, or the possible owners of a resource.",
    signature: &[
        GROUP,
        RESOURCE,
        OBJECT,
        CLUSTER,
        Param::new("ResourceType", Kind::Text, "The resource type, for the nodes that have it.")
            .not_with(&["Group", "Resource"])
            .from_pipe(Pipe::Type(&["ClusterResourceType"])),
    ],
    input: Input::Each,
    examples: &[
        Example {
            script: "Use-LabPreset two-node-csv -Seed 1\nGet-ClusterOwnerNode -Resource 'Virtual Machine SQL1'",
            output: "ClusterObject        OwnerNodes\n-------------        ----------\nVirtual Machine SQL1 {HV1, HV2}",
        },
        Example {
            script: "Use-LabPreset two-node-csv -Seed 1\nSet-ClusterOwnerNode -Group SQL1 -Owners 'HV2'\nGet-ClusterGroup SQL1 | Get-ClusterOwnerNode",
            output: "ClusterObject OwnerNodes\n------------- ----------\nSQL1          {HV2}",
        },
    ],
    run: Run::Now(get_owners),
    ..WINDOWS_CMDLET
};

fn get_owners(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let object = match run.text("ResourceType") {
        Some(name) => type_owners(run, name)?,
        None => owners_object(run, &owner_target(run, find_resource)?)?,
    };
    report_volume_owner_gap(run);
    let given = run.value("InputObject").map(|it| it.member("Name").to_string());
    if given.is_some_and(|name| name.starts_with(NAME_PREFIX)) {
        run.advise_script_file(ROLE_NAME.what);
    }
    run.emit(object);
    Ok(())
}

pub(crate) const SET: Cmdlet = Cmdlet {
    name: "Set-ClusterOwnerNode",
    synopsis: "Sets the preferred owners of a role, in order, or the possible owners of a resource.",
    notes: &["The possible owners of one resource apply to its whole role."],
    signature: &[
        // The reference gives it no position, but Microsoft's own DSC resource passes it by position.
        Param::new(
            "Owners",
            Kind::List(&Names::Node.kind()),
            "The nodes. An empty string clears the preferred owners.",
        )
        .at(0)
        .required(),
        GROUP,
        RESOURCE,
        OBJECT,
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nSet-ClusterOwnerNode -Group SQL1 -Owners HV2, HV1\nGet-ClusterOwnerNode -Group SQL1",
        output: "ClusterObject OwnerNodes\n------------- ----------\nSQL1          {HV2, HV1}",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(set(run)))),
    ..WINDOWS_CMDLET
};

/// Reports what Windows would do differently with these possible owners (facts: roles §5).
fn report_owner_differences(
    run: &mut Invocation<'_>,
    owned: &OwnerTarget,
    group: &Group,
    nodes: &[NodeId],
) -> Result<(), ErrorRecord> {
    let old = owners(database(run)?, group, false);
    let is_same = old.len() == nodes.len() && old.iter().all(|node| nodes.contains(node));
    let changes_others = has_several_resources(group) && !is_same;
    if nodes.is_empty() && run.reports_differences() {
        run.warn(format!("-Owners is empty, so the lab lets {} run on every node.", owned.name));
    }
    if changes_others {
        run.differs(
            "In the lab, all resources of a role share their possible owners.",
            "On Windows, each resource has its own possible owners.",
        );
    }
    Ok(())
}

async fn set(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let owned = owner_target(run, find_with_group)?;
    let clears = owned.is_preference && run.texts("Owners").concat().is_empty();
    let nodes = if clears { Vec::new() } else { nodes(run, "Owners")? };
    if !run.should_process(&owned.name) {
        return Ok(());
    }
    report_volume_owner_gap(run);
    for &group in &owned.groups {
        let order = match owned.is_preference {
            true => Order::SetPreferred(group, nodes.clone()),
            false => Order::SetPossible(group, nodes.iter().copied().collect()),
        };
        let before = database(run)?.groups.get(&group).cloned();
        run.submit(Command::Cluster(order))?;
        if let Some(before) = before.filter(|_| !owned.is_preference) {
            report_owner_differences(run, &owned, &before, &nodes)?;
        }
        wait(run, PROPAGATION_LIMIT, "The change", |world| {
            let group = world.database().and_then(|database| database.groups.get(&group));
            group.is_none_or(|group| match owned.is_preference {
                true => group.preferred == nodes,
                false => group.possible == nodes.iter().copied().collect(),
            })
        })
        .await?;
    }
    Ok(())
}
