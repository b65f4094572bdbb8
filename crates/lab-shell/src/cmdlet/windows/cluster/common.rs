//! Helpers for the cluster cmdlets: the answering node, and the objects for nodes and groups.

use lab_cluster::{
    BuiltIn, CORE_GROUP, Database, Drain, Group, GroupKind, Policy, Setting, VmFailure, Wait, Wanted,
};
use lab_script::dotnet::Type;
use lab_units::WindowsVersion;
use lab_view::hosts::NodeStatus;
use lab_world::admin::Key;
use lab_world::service::ServiceKind;
use lab_world::state::ClusterInfo;

use super::roles::built_in;
use super::{object_ref, stored_settings};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::guid::{GuidKind, cluster_guid};
use crate::cmdlet::windows::hardware::make;
use crate::lab::Handle;
use crate::types::enums;
use crate::value::{List, Shared};

/// `-Cluster`, as every cmdlet of a cluster has it.
pub(crate) const CLUSTER: Param =
    Param::new("Cluster", Kind::Text, "The name of the cluster, or the node to query. The default is the current computer's cluster, or otherwise the first cluster.")
        .from_pipe(Pipe::Type(&["Cluster"]));

/// The same, where Windows also takes the cluster as `-InputObject`.
pub(super) const CLUSTER_INPUT: Param = CLUSTER.alias(&["InputObject"]);

/// The same, where Windows names the cluster with `-CimSession`.
pub(in crate::cmdlet::windows) const CLUSTER_SESSION: Param =
    CLUSTER.alias(&["CimSession", "Session"]).lab_only(&["Cluster"], "Use -CimSession.").list_in_windows();

/// `-Name` of the cmdlets that are about the whole cluster.
pub(super) const CLUSTER_NAME: Param =
    Param::new("Name", Kind::Text, "The cluster's name, or one of its nodes.")
        .at(0)
        .from_pipe(Pipe::Type(&["Cluster"]));

pub(super) const fn optional_node(about: &'static str) -> Param {
    Param::new("Name", const { Kind::List(&Names::Node.kind()) }, about)
        .at(0)
        .alias(&["InputObject"])
        .from_pipe(Pipe::Either)
}

pub(super) const ROLE: Param = Param::new("Name", Names::Role.kind(), "The role.")
    .at(0)
    .alias(&["InputObject"])
    .required()
    .from_pipe(Pipe::Either);

/// Medium, the priority of a new role (facts: roles §4).
const DEFAULT_PRIORITY: u32 = 2_000;

/// The group that stands for all disks that no role uses; each of them is a group of its own in the lab.
pub(super) const AVAILABLE_STORAGE: &str = BuiltIn::AvailableStorage.name();

/// What is known of the cluster even while no service runs.
pub(in crate::cmdlet::windows) fn cluster_info(world: &World) -> Result<&ClusterInfo, ErrorRecord> {
    world.cluster().ok_or_else(|| error_of(&Refusal::NoCluster))
}

pub(in crate::cmdlet::windows) fn database<'r>(run: &'r Invocation<'_>) -> Result<&'r Database, ErrorRecord> {
    answering_database(run.world())
}

pub(super) fn answering_database(world: &World) -> Result<&Database, ErrorRecord> {
    let nodes = &cluster_info(world)?.nodes;
    world.database().ok_or_else(|| {
        let mut error = error_of(&Refusal::ClusterNotAnswering);
        if world.clusters.len() > 1 {
            error.message = format!("{}: {}", world.clusters[world.cluster_id()].name, error.message);
        }
        if nodes.values().any(|host| world.awaits_directory(*host)) {
            error.hint(NO_DIRECTORY)
        } else {
            error
        }
    })
}

pub(super) const NO_DIRECTORY: &str =
    "In this version the cluster service starts only if a domain controller responds. Start one first.";

/// The nodes given by name, in their order.
pub(super) fn nodes(run: &Invocation<'_>, param: &str) -> Result<Vec<NodeId>, ErrorRecord> {
    run.texts(param).iter().map(|name| find::node(run.world(), name)).collect()
}

/// The nodes given by `-Name`, else the one whose host is entered.
pub(super) fn nodes_or_entered(run: &Invocation<'_>) -> Result<Vec<NodeId>, ErrorRecord> {
    let world = run.world();
    cluster_info(world)?;
    let of = |host: HostId| {
        let missing = || error_of(&Refusal::NotANode(world.host_name(host)));
        world.node_of(host).ok_or_else(missing)
    };
    match run.value("Name") {
        Some(_) => nodes(run, "Name"),
        None => run.hosts_or_entered("Name")?.into_iter().map(of).collect(),
    }
}

pub(super) fn emit_node(run: &mut Invocation<'_>, node: NodeId) {
    run.emit_all(current_node(run.world(), node));
}

/// A node as it is now. If no node answers, it uses the node's stored database.
pub(super) fn current_node(world: &World, node: NodeId) -> Option<Object> {
    let own = || world.hosts[world.host_of(node)?].stored_database();
    world.database().or_else(own).map(|database| node_object(world, database, node))
}

pub(super) fn host_of(world: &World, node: NodeId) -> Result<HostId, ErrorRecord> {
    world.host_of(node).ok_or_else(|| error_of(&Refusal::Gone))
}

/// The name of a node; its number once it is evicted.
pub(crate) fn node_name(world: &World, node: NodeId) -> Name {
    world.host_of(node).map_or_else(|| format!("{node}").into(), |host| world.host_name(host))
}

/// A node's state as the node that answers sees it.
pub(crate) fn node_state(world: &World, node: NodeId) -> NodeStatus {
    world.host_of(node).map_or(NodeStatus::Down, |host| lab_view::cluster::node_status(world, node, host))
}

pub(crate) fn node_object(world: &World, database: &Database, node: NodeId) -> Object {
    let name = node_name(world, node);
    let status = node_state(world, node);
    let drain = database.nodes.get(&node).map_or(Drain::NotInitiated, |entry| entry.drain);
    // Isolation, quarantine and draining are information beside the state (facts: membership §3).
    let (state, information) = match status {
        NodeStatus::Isolated | NodeStatus::Quarantined => (NodeStatus::Down.word(), status.word()),
        NodeStatus::Up | NodeStatus::Paused | NodeStatus::Joining | NodeStatus::Down => {
            (status.word(), drain_information(drain))
        }
    };
    let rules = lab_cluster::rules(database.version);
    let version = world.host_of(node).map(|host| nt_version(world.hosts[host].version));
    let object = Object::new("ClusterNode")
        .with("Name", name.as_str())
        .with("ID", node.0.to_string())
        .with("State", enums::NODE_STATE.value(state))
        .with("NodeWeight", database.nodes.get(&node).map_or(0, |entry| entry.weight))
        // Dynamic quorum came with 2012 (facts: quorum §2), and so did draining (membership §6).
        .with_if(rules.dynamic_quorum, "DynamicWeight", u32::from(database.votes.nodes.contains(node)))
        .with_if(rules.drain, "DrainStatus", enums::DRAIN_STATUS.value(drain.word()))
        .with_if(
            !rules.resiliency_period.is_zero(),
            "StatusInformation",
            enums::NODE_INFORMATION.value(information),
        )
        .with_if(
            rules.fault_domains,
            "FaultDomain",
            database.domains.around(node).map(|it| format!("{:?}:{}", it.kind, it.name)).collect::<Vec<_>>(),
        )
        .with(
            "BuildNumber",
            world.host_of(node).map(|host| lab_cluster::host_rules(world.hosts[host].version).build),
        )
        .with_if(
            lab_cluster::tool_rules(database.version).shows_node_type,
            "Type",
            enums::NODE_TYPE.value("Node"),
        )
        .with("Cluster", object_ref::cluster(world))
        .with("MajorVersion", version.map(|(major, _)| major))
        .with("MinorVersion", version.map(|(_, minor)| minor))
        .with("NodeInstanceID", format!("00000000-0000-0000-0000-{:012x}", node.0))
        .live(Handle::ClusterNode(name.to_string()));
    let shows_make = lab_cluster::tool_rules(database.version).shows_node_type;
    let make = world.host_of(node).into_iter().flat_map(|host| make(world, host));
    let object = make.fold(object, |object, (name, text)| object.with_if(shows_make, name, text));
    stored_settings::add_to(object, world, "ClusterNode", &Key::Node(node))
}

fn drain_information(drain: Drain) -> &'static str {
    match drain {
        Drain::NotInitiated => "Normal",
        Drain::InProgress => "DrainInProgress",
        Drain::Completed => "DrainCompleted",
        Drain::Failed => "DrainFailed",
    }
}

/// One row of `Get-ClusterGroup`.
#[derive(Clone)]
pub(crate) struct GroupRow {
    pub(crate) name: Name,
    pub(crate) groups: Vec<GroupId>,
    pub(crate) owner: Option<NodeId>,
    pub(crate) state: &'static str,
    pub(crate) kind: &'static str,
}

/// The groups as Windows lists them: the core groups and the roles, by name. Groups of Cluster Shared Volumes
/// are not listed, and all available disks appear as one group.
pub(crate) fn group_rows(world: &World, database: &Database) -> Vec<GroupRow> {
    let mut rows: Vec<GroupRow> =
        database.groups.iter().filter_map(|(id, group)| group_row(world, *id, group)).collect();
    let available: Vec<(GroupId, &Group)> = database
        .groups
        .iter()
        .filter(|(_, group)| matches!(group.kind, GroupKind::Disk(_)))
        .map(|(id, group)| (*id, group))
        .collect();
    rows.push(GroupRow {
        name: AVAILABLE_STORAGE.into(),
        groups: available.iter().map(|(id, _)| *id).collect(),
        owner: available
            .first()
            .map(|(_, group)| group.owner)
            .or_else(|| Some(database.built_in(BuiltIn::AvailableStorage)?.owner)),
        state: combined_state(&available),
        kind: "AvailableStorage",
    });
    rows.extend(built_in::user_manager_row(database));
    lab_script::ops::sort_by_key(&mut rows, |row| row.name.as_str().to_lowercase());
    rows
}

fn group_row(world: &World, id: GroupId, group: &Group) -> Option<GroupRow> {
    let kind = match group.kind {
        GroupKind::Core => "Cluster",
        GroupKind::Vm(..) | GroupKind::WithDisks { .. } => "VirtualMachine",
        GroupKind::Service(_) => service_types(world, id).0,
        GroupKind::Disk(_) | GroupKind::Csv(..) => return None,
    };
    let state = match super::resources::resource::name_state(world) {
        // One failed resource fails its group (facts: powershell §1).
        _ if super::address::has_failed_address(world, id) => "Failed",
        "Offline" if id == CORE_GROUP => "PartialOnline",
        "Failed" if id == CORE_GROUP => "Failed",
        _ if id == CORE_GROUP && has_failed_witness(world) => "Failed",
        _ if id == CORE_GROUP && world.is_witness_stopped() => "PartialOnline",
        _ => role_state(group),
    };
    Some(GroupRow { name: world.group_name(id), groups: vec![id], owner: Some(group.owner), state, kind })
}

fn has_failed_witness(world: &World) -> bool {
    world
        .database()
        .and_then(|it| super::resources::resource::witness(world, it))
        .is_some_and(|it| it.state == "Failed")
}

/// The types of the group and of the resource of a service.
pub(crate) fn service_types(world: &World, group: GroupId) -> (&'static str, &'static str) {
    match world.service_of(group).map(|(_, service)| service.spec.kind) {
        Some(ServiceKind::FileServer) => ("FileServer", "File Server"),
        Some(ServiceKind::ScaleOut) => ("ScaleoutFileServer", "Scale Out File Server"),
        None if world.is_updating_role(group) => ("ClusterUpdateAgent", "ClusterAwareUpdatingResource"),
        Some(ServiceKind::Generic | ServiceKind::Database) | None => ("GenericService", "Generic Service"),
    }
}

/// A group's state; some of its machines may be off while its disk is online (facts: roles §1, PartialOnline).
fn role_state(group: &Group) -> &'static str {
    if group.is_partly_off() { "PartialOnline" } else { lab_view::roles::state_word(group.state) }
}

/// The state of several groups shown as one (facts: roles §1, PartialOnline).
fn combined_state(groups: &[(GroupId, &Group)]) -> &'static str {
    let mut words: Vec<&str> =
        groups.iter().map(|(_, group)| lab_view::roles::state_word(group.state)).collect();
    lab_script::ops::sort_by_key(&mut words, |word| *word);
    words.dedup();
    match words.as_slice() {
        [] => "Offline",
        [all] => match *all {
            "Online" => "Online",
            "Failed" => "Failed",
            "Pending" => "Pending",
            _ => "Offline",
        },
        _ => "PartialOnline",
    }
}

/// The row with that name. The group of a single disk, which no list shows, is found by the disk's name.
pub(crate) fn find_group_row(
    world: &World,
    database: &Database,
    given: &str,
) -> Result<GroupRow, ErrorRecord> {
    // Search the names without building rows, because a pipeline calls this for each of thousands of roles.
    let has_name = |(id, _): &(&GroupId, &Group)| world.group_name(**id).is(given);
    let of_vm = find::newest_vm(world, given).and_then(|vm| world.vms[vm].group.as_ref());
    let of_vm = of_vm.and_then(|id| Some((id, database.groups.get(id)?))).filter(has_name);
    let named = of_vm.or_else(|| database.groups.iter().find(has_name));
    if let Some(listed) = named.and_then(|(id, group)| group_row(world, *id, group)) {
        return Ok(listed);
    }
    if let Some((id, group)) = named {
        let (groups, owner) = (vec![*id], Some(group.owner));
        let state = lab_view::roles::state_word(group.state);
        let kind = "AvailableStorage";
        return Ok(GroupRow { name: world.group_name(*id), groups, owner, state, kind });
    }
    let mut rows = group_rows(world, database);
    // A VM that joined another VM's role, on the same disk, is found by its own name too.
    let lodger = world.vms.values().find(|vm| vm.name.is(given)).and_then(|vm| vm.group);
    if let Some(at) = lodger.and_then(|group| rows.iter().position(|row| row.groups == [group])) {
        return Ok(rows.swap_remove(at));
    }
    let has_it = |cluster: &ClusterInfo| cluster.labels.values().any(|label| label.is(given));
    if let Some(other) = world.find_cluster(&has_it).filter(|other| *other != world.cluster_id()) {
        let other = &world.clusters[other].name;
        return Err(find::unknown("role", given, &[], "")
            .hint(format!("It is a role of {other}: add -Cluster {other}.")));
    }
    let all = rows.iter().enumerate().map(|(at, row)| (at, row.name.clone()));
    let at = find::pick("role", given, all, "Add-ClusterVirtualMachineRole makes a VM highly available.")?;
    Ok(rows.swap_remove(at))
}

pub(crate) fn group_object(world: &World, database: &Database, row: &GroupRow) -> Object {
    let group = row.groups.first().and_then(|id| database.groups.get(id));
    let wanted = group.map_or(row.state == "Online", |group| group.wanted == Wanted::Online);
    let priority = group.map_or(DEFAULT_PRIORITY, |group| group.priority);
    let policy = group.map_or(Policy::of(database.version), |group| group.policy.clone());
    // Every cluster has these two, and Available Storage stays the same group whatever disks it holds.
    let is_core = matches!(row.kind, "Cluster" | "AvailableStorage");
    let number = match row.groups.first() {
        _ if row.kind == "AvailableStorage" => 0,
        Some(id) => id.0 + 1,
        None => u32::MAX - 1,
    };
    let object = without("ClusterGroup", "Node Status ResourceType")
        .with("Cluster", object_ref::cluster(world))
        .with("IsCoreGroup", is_core)
        .with("OwnerNode", row.owner.map(|node| object_ref::node(world, node)))
        .with("State", enums::GROUP_STATE.value(row.state))
        .with("Name", row.name.as_str())
        .with("GroupType", enums::GROUP_TYPE.value(row.kind))
        .with("PersistentState", i64::from(wanted))
        .with_if(lab_cluster::rules(database.version).priorities, "Priority", priority);
    let object = Setting::of(lab_cluster::policy::Scope::Group).fold(object, |object, known| {
        object.with_if(database.version >= known.since(), known.name(), policy.get(known))
    });
    let site =
        row.groups.first().and_then(|id| database.domains.preferred(*id)).map(|site| site.name.as_str());
    let object = object
        .with_if(lab_cluster::rules(database.version).fault_domains, "PreferredSite", site)
        // The role has no period of its own, so that of the cluster applies.
        .with_if(
            !lab_cluster::rules(database.version).resiliency_period.is_zero(),
            "ResiliencyPeriod",
            u32::MAX,
        )
        .with("StatusInformation", group.map_or(0, |group| status_flags(world, database, group)));
    let classes = row.groups.iter().flat_map(|id| database.affinity.classes(*id));
    object
        .with("AntiAffinityClassNames", string_collection(classes.map(|name| name.as_str().into()).collect()))
        .with(
            "Description",
            row.groups
                .first()
                .and_then(|id| world.written(&Key::Group(*id), "Description"))
                .unwrap_or_default(),
        )
        .with("Id", cluster_guid(world, GuidKind::Group, number))
        .live(Handle::ClusterGroup(row.name.to_string()))
}

/// A new object. Scripts ask it for these properties, which are `$null` on Windows too (facts: powershell §2).
pub(super) fn without(type_name: &'static str, names: &'static str) -> Object {
    names.split(' ').fold(Object::new(type_name), |object, name| object.with_if(false, name, ""))
}

/// A list to which a script can add, unlike an array.
fn string_collection(items: Vec<Value>) -> Value {
    let mut list = List::array(items);
    list.of = Some(Type::known("System.Collections.Specialized.StringCollection"));
    Value::List(Shared::new(list))
}

pub(super) fn emit_role(run: &mut Invocation<'_>, name: &str) -> Result<(), ErrorRecord> {
    let object = {
        let database = database(run)?;
        group_object(run.world(), database, &find_group_row(run.world(), database, name)?)
    };
    run.emit(object);
    Ok(())
}

/// A group's state as the node that answers knows it; `None` when none does.
pub(super) fn group_state(world: &World, group: GroupId) -> Option<GroupState> {
    Some(world.group(group)?.state)
}

/// The owner of a group as the node that answers knows it.
pub(super) fn group_owner(world: &World, group: GroupId) -> Option<NodeId> {
    Some(world.database()?.groups.get(&group)?.owner)
}

/// Whether a group is on a node and is not about to leave it.
pub(super) fn is_on(world: &World, group: GroupId, node: NodeId) -> bool {
    let is_still = !world.orders_are_open() && group_state(world, group).is_some_and(is_settled);
    is_still && group_owner(world, group) == Some(node)
}

pub(super) fn is_settled(state: GroupState) -> bool {
    match state {
        GroupState::Online | GroupState::Offline | GroupState::Failed => true,
        GroupState::OnlinePending | GroupState::OfflinePending | GroupState::Moving => false,
    }
}

/// The flags of StatusInformation (facts: roles §1).
pub(crate) fn status_flags(world: &World, database: &Database, group: &Group) -> u32 {
    let waits = match group.waits {
        Some(Wait::Preempted) => 2,
        Some(Wait::Memory) => 8,
        Some(Wait::Affinity) => 64,
        Some(Wait::Provider) => 4_096,
        Some(Wait::Administrator | Wait::Retry) | None => 0,
    };
    let is_locked = group.kind.vms().any(|vm| world.hold_on(vm) == Some(VmFailure::Locked));
    let is_unmonitored = !group.is_down() && database.isolated().contains(group.owner);
    waits + u32::from(is_locked) + 256 * u32::from(is_unmonitored)
}

/// True if the group is offline and the cluster will leave it so.
pub(super) fn is_stopped(world: &World, group: GroupId) -> bool {
    world
        .group(group)
        .is_some_and(|it| it.state == GroupState::Offline && it.wanted == lab_cluster::Wanted::Offline)
}

pub(in crate::cmdlet) const NO_MEMORY: &str = "no node has enough free memory. It starts when there is room.";

/// True if the role waits for memory, and no other role is making room for it.
pub(in crate::cmdlet) fn lacks_memory(world: &World, group: GroupId) -> bool {
    let is_saving = |it: &Group| it.waits.is_some() && it.state == GroupState::OfflinePending;
    world.group(group).is_some_and(|it| it.waits == Some(Wait::Memory))
        && world.database().is_some_and(|database| !database.groups.values().any(is_saving))
}

/// The major and minor version of Windows.
pub(crate) fn nt_version(version: WindowsVersion) -> (u32, u32) {
    lab_cluster::tool_rules(version).nt_version
}
