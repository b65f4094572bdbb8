//! The tabs below the list, for the selected row.

use lab_cluster::{CORE_GROUP, Database};

use super::lists::{self, node_names, text, volume_of};
use super::{Item, Table, addressed, quoted};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{find_group_row, group_object, node_name, node_object};
use crate::cmdlet::windows::cluster::disks::volume::volume_object;
use crate::cmdlet::windows::cluster::network::find_cluster_network;
use crate::cmdlet::windows::cluster::network_lists::network_object;
use crate::cmdlet::windows::cluster::resources::list::needs;
use crate::cmdlet::windows::cluster::resources::resource::{self, Resource, find_resource, resource_object};
use crate::cmdlet::windows::cluster::roles::owners::owners;

#[derive(Clone, Debug, PartialEq)]
pub struct Pane {
    pub title: &'static str,
    pub content: Content,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Content {
    /// Labels with their values.
    Summary(Vec<(&'static str, String)>),
    List(Table),
    /// The resources on which no other depends.
    Dependencies(Vec<Dependency>),
}

/// A resource, and those that must be online before it.
#[derive(Clone, Debug, PartialEq)]
pub struct Dependency {
    pub row: super::Row,
    pub needs: Vec<Dependency>,
}

/// None if the item is gone, or no node answers.
pub fn details(world: &World, item: &Item) -> Vec<Pane> {
    let panes = world.database().and_then(|database| match item {
        Item::Cluster => of_cluster(world, database),
        Item::Role(name) => of_role(world, database, name),
        Item::Node(name) => of_node(world, database, name),
        Item::Resource(name) => of_resource(world, database, name),
        Item::Network(name) => of_network(world, database, name),
        Item::Interface(_) => None,
    });
    panes.unwrap_or_default()
}

fn summary(facts: impl IntoIterator<Item = (&'static str, String)>) -> Pane {
    Pane {
        title: "Summary",
        content: Content::Summary(facts.into_iter().filter(|it| !it.1.is_empty()).collect()),
    }
}

/// Each pair is a label and a property.
fn properties(object: &Object, shown: &[(&'static str, &str)]) -> Vec<(&'static str, String)> {
    shown.iter().map(|(label, property)| (*label, text(object, property))).collect()
}

fn list(table: Table) -> Pane {
    Pane { title: table.title, content: Content::List(table) }
}

fn of_cluster(world: &World, database: &Database) -> Option<Vec<Pane>> {
    let core = database.core()?.1;
    let witness = resource::witness_name(world, database).map_or_else(|| "None".into(), |it| it.to_string());
    let share = world.witness_path().filter(|_| database.witness == Some(lab_cluster::Witness::FileShare));
    let addresses = crate::cmdlet::windows::cluster::usable_addresses(world, CORE_GROUP);
    let facts = [
        ("Name", format!("{}.{}", world.cluster()?.name, world.domain_name())),
        ("Current Host Server", node_name(world, core.owner).to_string()),
        ("IP Address", Vec::from_iter(addresses.iter().map(ToString::to_string)).join(", ")),
        ("Witness", witness),
        ("Witness Share", share.map(|it| it.to_string()).unwrap_or_default()),
    ];
    Some(vec![summary(facts), dependencies(world, database, &resource::of_group(world, CORE_GROUP, core))])
}

fn of_role(world: &World, database: &Database, name: &Name) -> Option<Vec<Pane>> {
    let row = find_group_row(world, database, name.as_str()).ok()?;
    let (id, group) = (*row.groups.first()?, database.groups.get(row.groups.first()?)?);
    let preferred = owners(database, group, true);
    let mut facts = vec![
        ("Owner Node", node_name(world, group.owner).to_string()),
        (
            "Preferred Owners",
            if preferred.is_empty() { "Any node".into() } else { node_names(world, &preferred) },
        ),
    ];
    let object = group_object(world, database, &row);
    let threshold = text(&object, "FailoverThreshold");
    // Windows stores its default as the largest number.
    facts.push((
        "Maximum Failures",
        if threshold == u32::MAX.to_string() { "Default".into() } else { threshold },
    ));
    facts.extend(properties(&object, &[("Period (hours)", "FailoverPeriod")]));
    facts.push((
        "Failback",
        if text(&object, "AutoFailbackType") == "0" { "Prevented" } else { "Allowed" }.into(),
    ));
    if let Some(vm) = group.kind.vms().find_map(|vm| world.vms.get(vm)) {
        facts.extend([("Memory", vm.memory.to_string()), ("Path", vm.path.to_string())]);
    }
    let resources = resource::of_group(world, id, group);
    let command =
        addressed(world, format!("Get-ClusterGroup {}", quoted(name.as_str()))) + " | Get-ClusterResource";
    let table = lists::resource_table(world, database, resources.iter().cloned(), command);
    Some(vec![summary(facts), list(table), dependencies(world, database, &resources)])
}

fn dependencies(world: &World, database: &Database, resources: &[Resource]) -> Pane {
    let rows = lists::resource_table(world, database, resources.iter().cloned(), String::new()).rows;
    let needed = Vec::from_iter(resources.iter().map(|it| needs(world, it)));
    let is_needed = |at: &usize| needed.iter().flatten().any(|name| resources[*at].name.is(name));
    let roots = (0..rows.len()).filter(|at| !is_needed(at)).map(|at| dependency(&rows, &needed, at));
    Pane { title: "Dependencies", content: Content::Dependencies(roots.collect()) }
}

fn dependency(rows: &[super::Row], needed: &[Vec<String>], at: usize) -> Dependency {
    let places = needed[at].iter().filter_map(|name| rows.iter().position(|it| it.cells[0] == *name));
    let needs = places.filter(|it| *it != at).map(|it| dependency(rows, needed, it)).collect();
    Dependency { row: rows[at].clone(), needs }
}

fn of_node(world: &World, database: &Database, name: &Name) -> Option<Vec<Pane>> {
    let node = find::node(world, name.as_str()).ok()?;
    let shown = [("State", "State"), ("ID", "ID"), ("Drain Status", "DrainStatus"), ("Build", "BuildNumber")];
    Some(vec![
        summary(properties(&node_object(world, database, node), &shown)),
        list(lists::connections(world, database, "Node", name)),
        list(lists::roles(world, database, Some(node))),
    ])
}

fn of_resource(world: &World, database: &Database, name: &Name) -> Option<Vec<Pane>> {
    let resource = find_resource(world, database, name.as_str()).ok()?;
    let mut facts = properties(
        &resource_object(world, &resource),
        &[("Type", "ResourceType"), ("State", "State"), ("Owner Node", "OwnerNode")],
    );
    if let Some(csv) = volume_of(database, &resource) {
        let info = Value::from(volume_object(world, database, csv)).member("SharedVolumeInfo");
        let size = |name| {
            info.member(name)
                .to_string()
                .parse()
                .map(|it| lab_units::Bytes(it).to_string())
                .unwrap_or_default()
        };
        let path = info.member("FriendlyVolumeName").to_string();
        facts.extend([("Path", path), ("Size", size("Size")), ("Free Space", size("FreeSpace"))]);
    }
    facts.push(("Depends On", needs(world, &resource).join(", ")));
    Some(vec![summary(facts)])
}

fn of_network(world: &World, database: &Database, name: &Name) -> Option<Vec<Pane>> {
    let object = network_object(world, database, &find_cluster_network(world, name.as_str()).ok()?);
    let facts = properties(&object, &[("State", "State"), ("Subnet", "Subnet"), ("Metric", "Metric")]);
    Some(vec![summary(facts), list(lists::connections(world, database, "Network", name))])
}
