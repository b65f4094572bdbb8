//! The menu of each row, with the paths of Failover Cluster Manager. It leaves out what does not apply now.

use lab_cluster::{Database, Group};
use lab_view::hosts::NodeStatus;
use lab_view::roles::priority_word;

use super::lists::{NETWORK_USES, volume_of};
use super::{Item, addressed, quoted};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{find_group_row, node_name, node_state};
use crate::cmdlet::windows::cluster::resources::resource::{CLUSTER_NAME, find_resource};
use crate::cmdlet::windows::cluster::resources::{management_resources, pool_resource};

#[derive(Clone, Debug, PartialEq)]
pub struct MenuItem {
    pub label: String,
    pub action: Action,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// A line for the console.
    Run(String),
    Submenu(Vec<MenuItem>),
    /// Lists the errors about a role.
    CriticalEvents(GroupId),
    /// Shows the last error about a role.
    InformationDetails(GroupId),
    /// Opens the tab Dependencies, and prints this line.
    DependencyReport(String),
}

fn item(label: &str, action: Action) -> MenuItem {
    MenuItem { label: label.to_owned(), action }
}

/// `None` if it would be empty.
fn submenu(label: &str, items: impl IntoIterator<Item = Option<MenuItem>>) -> Option<MenuItem> {
    let items = Vec::from_iter(items.into_iter().flatten());
    (!items.is_empty()).then(|| item(label, Action::Submenu(items)))
}

pub fn menu(world: &World, of: &Item) -> Vec<MenuItem> {
    let Some(database) = world.database() else { return start_menu(world) };
    let menus = Menus { world, database };
    let items = match of {
        Item::Cluster => Some(menus.of_cluster()),
        Item::Role(name) => menus.of_role(name),
        Item::Node(name) => menus.of_node(name),
        Item::Resource(name) => menus.of_resource(name),
        Item::Network(name) => Some(menus.of_network(name)),
        Item::Interface(_) => None,
    };
    items.into_iter().flatten().flatten().collect()
}

/// For a cluster of which no node answers.
fn start_menu(world: &World) -> Vec<MenuItem> {
    let start = |switch: &str| {
        Vec::from_iter(world.node_hosts().map(|host| {
            let name = world.host_name(host);
            Some(item(
                name.as_str(),
                Action::Run(format!("Start-ClusterNode {}{switch}", quoted(name.as_str()))),
            ))
        }))
    };
    [submenu("Start Cluster Service", start("")), submenu("Force Cluster Start", start(" -ForceQuorum"))]
        .into_iter()
        .flatten()
        .collect()
}

struct Menus<'a> {
    world: &'a World,
    database: &'a Database,
}

type Items = Vec<Option<MenuItem>>;

impl Menus<'_> {
    /// An item that runs a cluster cmdlet.
    fn run(&self, label: &str, line: String) -> Option<MenuItem> {
        Some(item(label, Action::Run(addressed(self.world, line))))
    }

    /// A submenu with one item, so that one slip of the hand does no harm.
    fn confirmed(&self, label: &str, consent: &str, line: String) -> Option<MenuItem> {
        submenu(label, [self.run(consent, line)])
    }

    /// The best node, and each other node that is up. The line lacks `-Node`.
    fn moves(&self, label: &str, owner: NodeId, line: &str) -> Option<MenuItem> {
        let others = self
            .database
            .nodes
            .keys()
            .filter(|it| **it != owner && node_state(self.world, **it) == NodeStatus::Up);
        let to_node = |node: &NodeId| {
            let name = node_name(self.world, *node);
            self.run(name.as_str(), format!("{line} -Node {}", quoted(name.as_str())))
        };
        submenu(
            label,
            [self.run("Best Possible Node", line.to_owned()), submenu("Select Node", others.map(to_node))],
        )
    }

    fn of_cluster(&self) -> Items {
        let core = self.database.core().map(|(_, it)| it.owner);
        vec![
            self.run("Validate Cluster", "Test-Cluster -Ignore Storage".into()),
            submenu(
                "More Actions",
                [
                    core.and_then(|owner| {
                        self.moves("Move Core Cluster Resources", owner, "Move-ClusterGroup 'Cluster Group'")
                    }),
                    self.confirmed(
                        "Shut Down Cluster",
                        "Stop all roles and nodes",
                        "Stop-Cluster -Force".into(),
                    ),
                ],
            ),
        ]
    }

    fn of_role(&self, name: &Name) -> Option<Items> {
        let id = *find_group_row(self.world, self.database, name.as_str()).ok()?.groups.first()?;
        let (group, role) = (self.database.groups.get(&id)?, quoted(name.as_str()));
        let is_stopped =
            matches!(group.state, GroupState::Offline | GroupState::Failed) || group.is_partly_off();
        let stop = self
            .run("Stop Role", format!("Stop-ClusterGroup {role}"))
            .filter(|_| group.state != GroupState::Offline);
        let vm = group.kind.vms().find_map(|vm| self.world.vms.get(vm));
        let start =
            self.run(if vm.is_some() { "Start" } else { "Start Role" }, format!("Start-ClusterGroup {role}"));
        let mut items = vec![start.filter(|_| is_stopped)];
        match vm {
            Some(vm) => items.extend(self.of_vm(&vm.name, &role, group)),
            None => items.push(self.moves("Move", group.owner, &format!("Move-ClusterGroup {role}"))),
        }
        let get = addressed(self.world, format!("Get-ClusterGroup {role}"));
        let priority = |it: u32| {
            (it != group.priority)
                .then(|| item(priority_word(it), Action::Run(format!("({get}).Priority = {it}"))))
        };
        let has_priorities = lab_cluster::rules(self.database.version).priorities;
        let report =
            Action::DependencyReport(format!("{get} | Get-ClusterResource | Get-ClusterResourceDependency"));
        items.extend([
            submenu("Change Startup Priority", [3_000, 2_000, 1_000, 0].map(priority))
                .filter(|_| has_priorities),
            Some(item("Information Details", Action::InformationDetails(id))),
            Some(item("Show Critical Events", Action::CriticalEvents(id))),
            submenu("More Actions", [stop, Some(item("Show Dependency Report", report))]),
            self.confirmed(
                "Remove",
                &format!("Remove {name} from the cluster"),
                format!("Remove-ClusterGroup {role} -RemoveResources -Force"),
            ),
        ]);
        Some(items)
    }

    fn of_vm(&self, vm: &Name, role: &str, group: &Group) -> Items {
        let target = format!(
            "{} -ComputerName {}",
            quoted(vm.as_str()),
            quoted(node_name(self.world, group.owner).as_str())
        );
        let is_online = group.state == GroupState::Online;
        let power = |label, line| is_online.then(|| item(label, Action::Run(line)));
        let migration = |kind| format!("Move-ClusterVirtualMachineRole {role} -MigrationType {kind}");
        let cancel =
            self.run("Cancel Live Migration", format!("Move-ClusterVirtualMachineRole {role} -Cancel"));
        vec![
            power("Save", format!("Save-VM {target}")),
            power("Shut Down", format!("Stop-VM {target}")),
            power("Turn Off", format!("Stop-VM {target} -TurnOff")),
            submenu(
                "Move",
                [
                    self.moves("Live Migration", group.owner, &migration("Live")).filter(|_| is_online),
                    self.moves("Quick Migration", group.owner, &migration("Quick")),
                ],
            ),
            cancel.filter(|_| group.state == GroupState::Moving),
        ]
    }

    fn of_node(&self, name: &Name) -> Option<Items> {
        let (status, node) =
            (node_state(self.world, find::node(self.world, name.as_str()).ok()?), quoted(name.as_str()));
        let has_drain = lab_cluster::rules(self.database.version).drain;
        let pause = [
            self.run("Drain Roles", format!("Suspend-ClusterNode {node} -Drain")).filter(|_| has_drain),
            self.run("Do Not Drain Roles", format!("Suspend-ClusterNode {node}")),
        ];
        let resume = [
            self.run("Fail Roles Back", format!("Resume-ClusterNode {node} -Failback Immediate"))
                .filter(|_| has_drain),
            self.run("Do Not Fail Roles Back", format!("Resume-ClusterNode {node}")),
        ];
        let service = match status {
            NodeStatus::Up | NodeStatus::Paused => {
                self.run("Stop Cluster Service", format!("Stop-ClusterNode {node}"))
            }
            NodeStatus::Quarantined => {
                self.run("Start Cluster Service", format!("Start-ClusterNode {node} -ClearQuarantine"))
            }
            _ => self.run("Start Cluster Service", format!("Start-ClusterNode {node}")),
        };
        let evict = self.confirmed(
            "Evict",
            &format!("Evict {name} from the cluster"),
            format!("Remove-ClusterNode {node} -Force"),
        );
        Some(vec![
            submenu("Pause", pause).filter(|_| status == NodeStatus::Up),
            submenu("Resume", resume).filter(|_| status == NodeStatus::Paused),
            submenu("More Actions", [service, evict]),
        ])
    }

    fn of_resource(&self, name: &Name) -> Option<Items> {
        let resource = find_resource(self.world, self.database, name.as_str()).ok()?;
        let (is_online, it) = (resource.state == "Online", quoted(name.as_str()));
        // In the lab, these only follow the state of the core group or of the pool.
        let is_core_address = resource.kind == "IP Address" && resource.group == lab_cluster::CORE_GROUP;
        if is_core_address && is_online
            || resource.kind == pool_resource::KIND
            || management_resources::KINDS.contains(&resource.kind)
        {
            return None;
        }
        let mut items = vec![
            self.run("Bring Online", format!("Start-ClusterResource {it}")).filter(|_| !is_online),
            self.run("Take Offline", format!("Stop-ClusterResource {it}")).filter(|_| is_online),
        ];
        if volume_of(self.database, &resource).is_some() {
            items.push(self.moves("Move", resource.owner, &format!("Move-ClusterSharedVolume {it}")));
        } else if resource.owner_group.is("Available Storage") {
            items.push(self.run("Add to Cluster Shared Volumes", format!("Add-ClusterSharedVolume {it}")));
        }
        let maintenance = match resource.in_maintenance {
            true => self.run("Turn Off Maintenance Mode", format!("Resume-ClusterResource {it}")),
            false => self
                .run("Turn On Maintenance Mode", format!("Suspend-ClusterResource {it} -Force"))
                .filter(|_| is_online),
        };
        let is_data_disk = resource.kind == "Physical Disk" && resource.group != lab_cluster::CORE_GROUP;
        items.push(submenu(
            "More Actions",
            [
                maintenance.filter(|_| is_data_disk),
                self.run("Repair", "Repair-ClusterNameAccount".into())
                    .filter(|_| name.is(CLUSTER_NAME) && !is_online),
                self.run("Simulate Failure", format!("Test-ClusterResourceFailure {it}"))
                    .filter(|_| is_online && resource.kind == "Virtual Machine"),
            ],
        ));
        Some(items)
    }

    fn of_network(&self, name: &Name) -> Items {
        let get = addressed(self.world, format!("Get-ClusterNetwork {}", quoted(name.as_str())));
        let set = |(number, _, label)| Some(item(label, Action::Run(format!("({get}).Role = {number}"))));
        vec![submenu("Cluster Use", NETWORK_USES.map(set))]
    }
}
