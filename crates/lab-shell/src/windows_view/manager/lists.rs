//! The list of each branch.

use lab_cluster::{CORE_GROUP, Database, GroupKind};
use lab_units::{Bytes, Name, NodeId};
use lab_view::roles::priority_word;
use lab_world::state::InstanceState;

use super::{Branch, Item, Row, Table, addressed};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{GroupRow, group_rows, node_name, node_object, status_flags};
use crate::cmdlet::windows::cluster::network::named_networks;
use crate::cmdlet::windows::cluster::network_lists::{interface_objects, network_object};
use crate::cmdlet::windows::cluster::resources::pool_resource;
use crate::cmdlet::windows::cluster::resources::resource::{Resource, resources, with_volumes};
use crate::cmdlet::windows::cluster::roles::owners::owners;

/// The flags of a group's StatusInformation, with the words of the column Information.
const INFORMATION: [(u32, &str); 5] = [
    (1, "Locked by a backup"),
    (2, "Preempted"),
    (8, "Waiting for memory"),
    (64, "Affinity conflict"),
    (4_096, "Waiting for dependencies"),
];
const UNMONITORED: u32 = 256;

/// `None` for a branch of events, and while no node answers.
pub fn list(world: &World, branch: Branch) -> Option<Table> {
    let database = world.database()?;
    Some(match branch {
        Branch::Cluster => {
            let core = resources(world, database)
                .into_iter()
                .filter(|it| it.owner_group == world.group_name(CORE_GROUP));
            let command =
                addressed(world, "Get-ClusterGroup 'Cluster Group'".into()) + " | Get-ClusterResource";
            Table { title: "Cluster Core Resources", ..resource_table(world, database, core, command) }
        }
        Branch::Roles => roles(world, database, None),
        Branch::Nodes => nodes(world, database),
        Branch::Disks => disks(world, database),
        Branch::Pools => pools(world, database),
        Branch::Networks => networks(world, database),
        Branch::ClusterEvents | Branch::Logs(_) => return None,
    })
}

pub(super) fn text(object: &Object, property: &str) -> String {
    object.get(property).map(ToString::to_string).unwrap_or_default()
}

/// The roles of the cluster, or of one node. The groups that every cluster has are not roles.
pub(super) fn roles(world: &World, database: &Database, owner: Option<NodeId>) -> Table {
    let is_listed = |it: &GroupRow| {
        !matches!(it.kind, "Cluster" | "AvailableStorage")
            && !it.groups.is_empty()
            && (owner.is_none() || it.owner == owner)
    };
    Table {
        title: "Roles",
        columns: &["Name", "Status", "Type", "Owner Node", "Priority", "Information"],
        rows: group_rows(world, database)
            .into_iter()
            .filter(is_listed)
            .map(|it| role_row(world, database, &it))
            .collect(),
        command: addressed(world, "Get-ClusterGroup".into()),
    }
}

pub(super) fn role_row(world: &World, database: &Database, row: &GroupRow) -> Row {
    let (id, group) = (row.groups[0], &database.groups[&row.groups[0]]);
    let flags = status_flags(world, database, group);
    // The owner reports the state of the VM, as Get-VM would show it there.
    let vm = group.kind.vms().next().filter(|vm| world.vms.contains(*vm));
    let instance =
        vm.zip(world.host_of(group.owner)).and_then(|(vm, host)| world.hosts[host].instances.get(&vm));
    let status = match row.state {
        _ if flags & UNMONITORED != 0 => "Unmonitored",
        "Online" if instance.is_some_and(|it| it.state == InstanceState::Critical) => "Paused-Critical",
        "Online" => "Running",
        "Offline" if vm.is_some_and(|vm| world.vms[vm].saved.is_some()) => "Saved",
        "Offline" if vm.is_some() => "Off",
        "Offline" => "Stopped",
        "PartialOnline" => "Partially Running",
        other => other,
    };
    let is_migrating =
        group.state == GroupState::Moving && vm.is_some_and(|vm| world.migration_of(vm).is_some());
    let flagged = INFORMATION.into_iter().filter(|(flag, _)| flags & flag != 0).map(|(_, words)| words);
    let information = Vec::from_iter(flagged.chain(is_migrating.then_some("Live Migrating"))).join(", ");
    let kind = match row.kind {
        "VirtualMachine" => "Virtual Machine",
        _ => crate::cmdlet::windows::cluster::common::service_types(world, id).1,
    };
    let cells = [
        row.name.as_str(),
        status,
        kind,
        node_name(world, group.owner).as_str(),
        priority_word(group.priority),
        &information,
    ]
    .map(str::to_owned);
    Row::new(Item::Role(row.name.clone()), cells.into())
}

fn nodes(world: &World, database: &Database) -> Table {
    let row = |node: &NodeId| {
        let object = node_object(world, database, *node);
        let [name, state, assigned, current, information] =
            ["Name", "State", "NodeWeight", "DynamicWeight", "StatusInformation"].map(|it| text(&object, it));
        let (status, information) = match information.as_str() {
            "Isolated" | "Quarantined" => (information, ""),
            "DrainInProgress" => (state, "Draining"),
            "DrainCompleted" => (state, "Drained"),
            "DrainFailed" => (state, "Drain failed"),
            _ => (state, ""),
        };
        Row::new(Item::Node(name.as_str().into()), vec![name, status, assigned, current, information.into()])
    };
    Table {
        title: "Nodes",
        columns: &["Name", "Status", "Assigned Vote", "Current Vote", "Information"],
        rows: database.nodes.keys().map(row).collect(),
        command: addressed(world, "Get-ClusterNode".into()),
    }
}

fn resource_status(resource: &Resource) -> String {
    match (resource.state, resource.kind) {
        ("Online", "Virtual Machine") => "Running",
        ("Offline", "Virtual Machine") => "Off",
        ("OnlinePending", _) => "Online Pending",
        ("OfflinePending", _) => "Offline Pending",
        (state, _) => state,
    }
    .to_owned()
}

pub(super) fn resource_table(
    world: &World,
    database: &Database,
    resources: impl Iterator<Item = Resource>,
    command: String,
) -> Table {
    let row = |it: Resource| {
        let possible =
            database.groups.get(&it.group).map(|group| owners(database, group, false)).unwrap_or_default();
        let cells =
            vec![it.name.to_string(), resource_status(&it), it.kind.into(), node_names(world, &possible)];
        Row::new(Item::Resource(it.name), cells)
    };
    let columns = &["Name", "Status", "Type", "Possible Owners"];
    Table { title: "Resources", columns, rows: resources.map(row).collect(), command }
}

pub(super) fn node_names(world: &World, nodes: &[NodeId]) -> String {
    Vec::from_iter(nodes.iter().map(|it| node_name(world, *it).to_string())).join(", ")
}

/// The shared volume whose disk this resource is.
pub(super) fn volume_of(database: &Database, resource: &Resource) -> Option<lab_units::CsvId> {
    match database.groups.get(&resource.group)?.kind {
        GroupKind::Csv(csv, _) => Some(csv),
        _ => None,
    }
}

fn disks(world: &World, database: &Database) -> Table {
    let row = |it: Resource| {
        let csv = volume_of(database, &it);
        let assigned = match csv {
            Some(_) => "Cluster Shared Volume",
            None if it.group == CORE_GROUP => "Disk Witness in Quorum",
            None => it.owner_group.as_str(),
        };
        let information = match csv {
            _ if it.in_maintenance => "Maintenance Mode",
            Some(csv) if it.state == "Online" && world.is_redirected(csv) => "Redirected Access",
            _ => "",
        };
        let capacity =
            find::cluster_disk(world, it.name.as_str()).map(|lun| world.luns[lun].size.to_string());
        let owner = node_name(world, it.owner).to_string();
        let cells = vec![
            it.name.to_string(),
            resource_status(&it),
            assigned.into(),
            owner,
            capacity.unwrap_or_default(),
            information.into(),
        ];
        Row::new(Item::Resource(it.name), cells)
    };
    let [resources, volumes] =
        ["Get-ClusterResource", "Get-ClusterSharedVolume"].map(|it| addressed(world, it.into()));
    Table {
        title: "Disks",
        columns: &["Name", "Status", "Assigned To", "Owner Node", "Capacity", "Information"],
        rows: with_volumes(world, database)
            .into_iter()
            .filter(|it| it.kind == "Physical Disk")
            .map(row)
            .collect(),
        command: format!("{resources} | Where-Object ResourceType -eq 'Physical Disk'; {volumes}"),
    }
}

fn pools(world: &World, database: &Database) -> Table {
    let row = |(pool, spaces): (Resource, &lab_world::spaces::Spaces)| {
        let (owner, health) = (node_name(world, pool.owner).to_string(), spaces.pool_state().in_windows().0);
        let allocated: Bytes = spaces.capacity().allocated;
        let cells = vec![
            pool.name.to_string(),
            resource_status(&pool),
            format!("{health:?}"),
            owner,
            allocated.to_string(),
        ];
        Row::new(Item::Resource(pool.name), cells)
    };
    Table {
        title: "Pools",
        columns: &["Name", "Status", "Health Status", "Owner Node", "Used Space"],
        rows: pool_resource::resource(world, database).zip(world.spaces()).map(row).into_iter().collect(),
        command: addressed(world, "Get-ClusterResource".into())
            + " | Where-Object ResourceType -eq 'Storage Pool'",
    }
}

/// The roles of a network: the number that PowerShell takes, its name there, and its name in the Manager.
pub(super) const NETWORK_USES: [(u32, &str, &str); 3] =
    [(3, "ClusterAndClient", "Cluster and Client"), (1, "Cluster", "Cluster Only"), (0, "None", "None")];

fn networks(world: &World, database: &Database) -> Table {
    let row = |(name, network): (Name, _)| {
        let object = network_object(world, database, &network);
        let [state, role, subnet] = ["State", "Role", "Subnet"].map(|it| text(&object, it));
        let used = NETWORK_USES.into_iter().find(|it| it.1 == role).map_or("", |it| it.2);
        Row::new(Item::Network(name.clone()), vec![name.to_string(), state, used.into(), subnet])
    };
    Table {
        title: "Networks",
        columns: &["Name", "Status", "Cluster Use", "Subnet"],
        rows: named_networks(world).into_iter().map(row).collect(),
        command: addressed(world, "Get-ClusterNetwork".into()),
    }
}

/// The interfaces whose property `Node` or `Network` has this name.
pub(super) fn connections(world: &World, database: &Database, property: &str, name: &Name) -> Table {
    let row = |it: Object| {
        let cells = ["Name", "State", "Node", "Network", "Address"].map(|property| text(&it, property));
        Row::new(Item::Interface(cells[0].as_str().into()), cells.into())
    };
    let all = interface_objects(world, database, &[], &[]).into_iter();
    Table {
        title: "Network Connections",
        columns: &["Name", "Status", "Owner Node", "Network", "Address"],
        rows: all.filter(|it| name.is(&text(it, property))).map(row).collect(),
        command: addressed(
            world,
            format!("Get-ClusterNetworkInterface -{property} {}", super::quoted(name.as_str())),
        ),
    }
}
