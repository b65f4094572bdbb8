//! Lines of Windows' cmdlets that work on the cluster.

use lab_cluster::{
    BuiltInAction, CORE_GROUP, Failback, MoveKind, Order, Property, RuleChange, StartMode, Witness,
};
use lab_units::{ClusterId, CsvId, GroupId, HostId, Name, NetworkId, NodeId, NodeSet};
use lab_world::{MigrationList, World};

use super::words::{Line, hosts, word};
use crate::cmdlet::windows::cluster::network_name;
use crate::cmdlet::witness_name;
use crate::find;

pub(super) fn create(world: &World, name: &Name, nodes: &[HostId], no_storage: bool) -> Line {
    Line::new("New-Cluster")
        .arg(name.as_str())
        .names("Node", &hosts(world, nodes))
        .switch("NoStorage", no_storage)
}

pub(super) fn on_csv(world: &World, cmdlet: &str, csv: CsvId) -> Line {
    let disk = world.csvs.get(csv).map_or_else(|| "?".into(), |csv| find::disk_name(world, csv.lun));
    Line::new(cmdlet).arg(disk.as_str())
}

pub(super) fn move_csv(world: &World, csv: CsvId, to: HostId) -> Line {
    let disk = world.csvs.get(csv).map_or_else(|| "?".into(), |csv| find::disk_name(world, csv.lun));
    Line::new("Move-ClusterSharedVolume").arg(disk.as_str()).name("Node", world.host_name(to).as_str())
}

pub(super) fn start_service(world: &World, host: HostId, mode: StartMode) -> Line {
    let line = Line::new("Start-ClusterNode").arg(world.host_name(host).as_str());
    match mode {
        StartMode::Normal => line,
        StartMode::IgnorePersistentState => line.switch("IgnorePersistentState", true),
        StartMode::ForceQuorum => line.switch("ForceQuorum", true),
        StartMode::PreventQuorum => line.switch("PreventQuorum", true),
    }
}

pub(super) fn order(world: &World, order: &Order) -> Line {
    let on_group = |cmdlet: &str, group: GroupId| Line::new(cmdlet).arg(world.group_name(group).as_str());
    let on_node = |cmdlet: &str, id: NodeId| Line::new(cmdlet).arg(node(world, id).as_str());
    let owners = |nodes: &[NodeId]| nodes.iter().map(|id| node(world, *id)).collect::<Vec<Name>>();
    // Windows hides the group of a shared volume. Its disk has the same name.
    let is_volume = |group: &GroupId| world.csvs.values().any(|it| it.group == *group);
    match order {
        Order::Online(group) if is_volume(group) => on_group("Start-ClusterResource", *group),
        Order::Offline(group) if is_volume(group) => on_group("Stop-ClusterResource", *group),
        Order::Online(group) => match core_witness(world, *group) {
            Some(witness) => Line::new("Start-ClusterResource").arg(witness.as_str()),
            None => on_group("Start-ClusterGroup", *group),
        },
        Order::Offline(group) => on_group("Stop-ClusterGroup", *group),
        Order::BuiltIn(group, BuiltInAction::Start) => Line::new("Start-ClusterGroup").arg(group.name()),
        Order::BuiltIn(group, BuiltInAction::Stop) => Line::new("Stop-ClusterGroup").arg(group.name()),
        Order::BuiltIn(group, BuiltInAction::Move(to)) => {
            Line::new("Move-ClusterGroup").arg(group.name()).arg(node(world, *to).as_str())
        }
        Order::StopWitness => {
            let witness = core_witness(world, CORE_GROUP).unwrap_or_else(|| "?".into());
            Line::new("Stop-ClusterResource").arg(witness.as_str())
        }
        Order::Move { group, to, kind } => move_line(world, *group, *to, *kind),
        Order::MoveAlone { group, to, kind } => {
            move_line(world, *group, Some(*to), *kind).switch("IgnoreAffinityRule", true)
        }
        Order::SetClasses(group, names) => {
            let names: Vec<String> = names.iter().map(|name| super::quoted(name.as_str())).collect();
            let group = word(world.group_name(*group).as_str());
            Line::whole(format!(
                "(Get-ClusterGroup {group}).AntiAffinityClassNames = @({})",
                names.join(", ")
            ))
        }
        Order::SetRule(name, change) => affinity_rule_line(world, name, *change),
        Order::CancelMove(group) => on_group("Move-ClusterVirtualMachineRole", *group).switch("Cancel", true),
        Order::SetPriority(group, priority) => Line::whole(format!(
            "(Get-ClusterGroup {}).Priority = {priority}",
            word(world.group_name(*group).as_str())
        )),
        Order::SetPreferred(group, nodes) => Line::new("Set-ClusterOwnerNode")
            .name("Group", world.group_name(*group).as_str())
            .names("Owners", &owners(nodes)),
        Order::SetPossible(group, nodes) => possible_owners_line(world, *group, *nodes),
        Order::SetQuorum { witness, disk_only } => quorum_line(world, *witness, *disk_only),
        Order::SetNodeWeight(id, weight) => Line::whole(format!(
            "(Get-ClusterNode {}).NodeWeight = {weight}",
            word(node(world, *id).as_str())
        )),
        Order::SetDynamicQuorum(on) => {
            Line::whole(format!("(Get-Cluster).DynamicQuorum = {}", u32::from(*on)))
        }
        Order::SetLowerPriority(id) => {
            let id = id.map_or(0, |id| id.0);
            Line::whole(format!("(Get-Cluster).LowerQuorumPriorityNodeID = {id}"))
        }
        Order::SetProperty(Property::MoveTypeThreshold, value) => Line::whole(format!(
            "Get-ClusterResourceType 'Virtual Machine' | Set-ClusterParameter MoveTypeThreshold {value}"
        )),
        Order::SetProperty(property, value) => {
            Line::whole(format!("(Get-Cluster).{} = {value}", property.name()))
        }
        Order::Evict(id) => on_node("Remove-ClusterNode", *id).switch("Force", true),
        Order::Pause { node: id, drain } => on_node("Suspend-ClusterNode", *id).switch("Drain", *drain),
        Order::Resume(id) => on_node("Resume-ClusterNode", *id),
        Order::ResumeAnd { node: id, failback } => {
            let word = match failback {
                Failback::Immediate => "Immediate",
                Failback::Policy => "Policy",
            };
            on_node("Resume-ClusterNode", *id).raw("Failback", word)
        }
        Order::Drain { node: id, plan } => {
            let line = on_node("Suspend-ClusterNode", *id).switch("Drain", true);
            let line = match plan.to {
                Some(to) => line.name("TargetNode", node(world, to).as_str()),
                None => line,
            };
            // Without either parameter, the cmdlet gives the older order `Pause`.
            line.switch("ForceDrain", plan.force).unless("ForceDrain", plan.force || plan.to.is_some())
        }
        Order::SetGroup(group, setting, value) => super::upkeep::setting(world, *group, *setting, *value),
        Order::OnlineAlone(group) => {
            on_group("Start-ClusterGroup", *group).switch("IgnoreAffinityRule", true)
        }
        Order::ChangeSet(name, change) => super::upkeep::group_set(world, name, change),
        Order::ChangeDomain(change) => super::upkeep::fault_domain(world, change),
        Order::RaiseLevel(_) => Line::new("Update-ClusterFunctionalLevel").switch("Force", true),
        Order::Fail { group, vm } => {
            let lun = || world.database()?.groups.get(group)?.kind.lun();
            let resource = match vm.and_then(|vm| world.vms.get(vm)) {
                Some(vm) => format!("Virtual Machine {}", vm.name),
                None if world.service_of(*group).is_some() || world.is_updating_role(*group) => {
                    world.group_name(*group).to_string()
                }
                None => lun().map_or_else(|| "?".to_string(), |lun| find::disk_name(world, lun).to_string()),
            };
            Line::new("Test-ClusterResourceFailure").arg(resource)
        }
        Order::SetMigrationLimit(id, limit) => Line::new("Set-VMHost")
            .name("ComputerName", node(world, *id).as_str())
            .raw("MaximumVirtualMachineMigrations", *limit),
        Order::ClearQuarantine(id) => on_node("Start-ClusterNode", *id).switch("ClearQuarantine", true),
        Order::AddGroup(..) | Order::RemoveGroup(_) | Order::ChangeKind(..) | Order::AddNode(_) => {
            Line::whole("# The lab issues this command automatically, so it has no script line.".to_string())
        }
    }
}

fn affinity_rule_line(world: &World, name: &Name, change: RuleChange) -> Line {
    let line = |cmdlet| Line::new(cmdlet).name("Name", name.as_str());
    let with = |cmdlet, group| line(cmdlet).name("Groups", world.group_name(group).as_str());
    match change {
        RuleChange::Create(kind) => line("New-ClusterAffinityRule").raw("RuleType", format!("{kind:?}")),
        RuleChange::Delete => line("Remove-ClusterAffinityRule"),
        RuleChange::Enable(on) => line("Set-ClusterAffinityRule").raw("Enabled", u32::from(on)),
        RuleChange::Add(group) => with("Add-ClusterGroupToAffinityRule", group),
        RuleChange::Remove(group) => with("Remove-ClusterGroupFromAffinityRule", group),
    }
}

/// The core group is always online: it is its witness that is started and stopped.
fn core_witness(world: &World, group: GroupId) -> Option<Name> {
    let database =
        world.database().filter(|database| database.core().is_some_and(|(core, _)| core == group))?;
    witness_name(world, database)
}

fn move_line(world: &World, group: GroupId, to: Option<NodeId>, kind: MoveKind) -> Line {
    let is_vm = world.vms_of(group).next().is_some();
    let cmdlet = if is_vm { "Move-ClusterVirtualMachineRole" } else { "Move-ClusterGroup" };
    let line = Line::new(cmdlet).name("Name", world.group_name(group).as_str());
    let line = match to {
        Some(to) => line.name("Node", node(world, to).as_str()),
        None => line,
    };
    match kind {
        // Live is the default, and the parameter exists only from 2012 on.
        MoveKind::Live
            if is_vm
                && world.database().is_some_and(|database| {
                    lab_cluster::tool_rules(database.version).migration_type_parameter
                }) =>
        {
            line.raw("MigrationType", "Live")
        }
        MoveKind::Quick if is_vm => line.raw("MigrationType", "Quick"),
        MoveKind::ShutDown if is_vm => line.raw("MigrationType", "Shutdown"),
        MoveKind::TurnOff if is_vm => line.raw("MigrationType", "TurnOff"),
        MoveKind::Live | MoveKind::Quick | MoveKind::ShutDown | MoveKind::TurnOff => line,
    }
}

/// Possible owners are those of a resource (facts: roles §5).
fn possible_owners_line(world: &World, group: GroupId, nodes: NodeSet) -> Line {
    let resource = main_resource(world, group);
    let owners: Vec<Name> = nodes.iter().map(|id| node(world, id)).collect();
    Line::new("Set-ClusterOwnerNode").name("Resource", resource).names("Owners", &owners)
}

fn quorum_line(world: &World, witness: Option<Witness>, disk_only: bool) -> Line {
    let line = Line::new("Set-ClusterQuorum");
    let share = world.witness_path().unwrap_or_else(|| "?".into());
    match witness {
        None => line.switch("NoWitness", true),
        Some(Witness::Disk(disk)) => {
            let param = if disk_only { "DiskOnly" } else { "DiskWitness" };
            line.name(param, find::disk_name(world, disk).as_str())
        }
        Some(Witness::FileShare) => line.name("FileShareWitness", share.as_str()),
        Some(Witness::Cloud) => {
            line.switch("CloudWitness", true).name("AccountName", share.as_str()).name("AccessKey", "any")
        }
    }
}

/// A node's name; its number once it is gone.
pub(super) fn node(world: &World, id: NodeId) -> Name {
    world.host_of(id).map_or_else(|| format!("{id}").into(), |host| world.host_name(host))
}

/// The resource that stands for a group.
pub(super) fn main_resource(world: &World, group: GroupId) -> String {
    match world.vms_of(group).next() {
        Some(vm) => format!("Virtual Machine {}", world.vms[vm].name),
        None if group == CORE_GROUP => "Cluster Name".to_owned(),
        None => world.group_name(group).to_string(),
    }
}

/// Ids depend on the seed, so the line looks them up by the names of the networks.
pub(super) fn migration_list(world: &World, list: MigrationList, networks: &[NetworkId]) -> Line {
    let names: Vec<_> = networks.iter().map(|id| network_name(world, *id)).collect();
    let mut get = Line::new("Get-ClusterNetwork").list(&names);
    if let Some(cluster) = world.cluster().filter(|_| world.cluster_id() != ClusterId::FIRST) {
        get = get.on_cluster(&cluster.name);
    }
    let ids = if names.is_empty() { "''".to_owned() } else { format!("(({}).Id -join ';')", get.done()) };
    Line::new("Set-ClusterParameter")
        .arg(list.parameter())
        .raw("Value", ids)
        .name("InputObject", "Virtual Machine")
}
