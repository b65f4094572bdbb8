//! Renames, stored-only settings, and services that are started by hand.

use lab_cluster::{CORE_GROUP, DomainChange, Order, ServiceOrder, ServiceReport, VmFailure};
use lab_units::{GroupId, HostId, LunId, Name, NetworkId, NodeId, ServiceId};

pub use super::address::{CLUSTER_ADDRESS, FIRST_ADDRESS, FURTHER_ADDRESSES, further_address_name};
use crate::command::commands;
use crate::service::{ProcessState, SHARE_PATH};
use crate::upkeep::Upkeep;
use crate::upkeep::store::{Place, admit_value};
use crate::world::{Cx, World};
use crate::{Command, Refusal};

/// The value of a node that keeps its cluster service from starting with Windows.
const MANUAL: &str = "Manual";

commands! { |world, now, cx|
    /// A small change by an administrator.
    pub enum Admin {
        /// Stores a value under a name; an empty one restores the default.
        Write(key: Key, name: Name, value: Name) =>
            admit world.admit_write(key, name, value),
            run {
                world.store_cluster_value(key.clone(), name.as_str(), value);
                world.report_new_address(&key, &name, cx);
                world.on_limits_changed(cx);
            },
            for_cluster true;
        RenameGroup(group: GroupId, name: Name) =>
            admit world.admit_rename_group(*group, name),
            run world.cluster_mut().labels.insert(group, name),
            for_cluster true;
        RenameCluster(name: Name) =>
            admit world.admit_rename_cluster(name),
            run world.cluster_mut().name = name,
            for_cluster true;
        /// Whether the cluster service of a node waits to be started by hand after a boot.
        ManualStart(host: HostId, on: bool) =>
            admit world.admit_manual_start(*host, *on),
            run world.set_manual_start(host, on),
            cluster world.cluster_of(*host);
        /// Starts or stops a service with the service manager. A clustered service can only be stopped, and fails.
        RunService(service: ServiceId, host: HostId, on: bool) =>
            admit world.admit_run_service(*service, *host, *on),
            run world.run_service(service, host, on, cx);
    }
}

/// The part of a cluster that a value belongs to.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Key {
    Cluster,
    Node(NodeId),
    Group(GroupId),
    Network(NetworkId),
    /// A disk, in whichever group it is.
    Disk(LunId),
    /// Another resource of a group; without a name, the one that is named after the group.
    Resource(GroupId, Name),
    Domain(Name),
}

impl World {
    /// Whether the cluster service of a node stays stopped after a boot.
    pub fn starts_manually(&self, host: HostId) -> bool {
        let Some(member) = self.hosts.get(host).and_then(|it| it.membership.as_ref()) else { return false };
        self.stored_text(Place::Cluster(member.cluster, Key::Node(member.node)), "", MANUAL).is_some()
    }

    fn admit_write(&self, key: &Key, name: &Name, value: &Name) -> Result<(), Refusal> {
        self.cluster().ok_or(Refusal::NoCluster)?;
        admit_value(key.row(name), value)?;
        admit_change(self.written(key, name.as_str()).unwrap_or_default() != value.as_str())
    }

    fn admit_rename_group(&self, group: GroupId, name: &Name) -> Result<(), Refusal> {
        let labels = &self.cluster().ok_or(Refusal::NoCluster)?.labels;
        let old = labels.get(&group).filter(|_| group != CORE_GROUP).ok_or(Refusal::Gone)?;
        if !old.is(name.as_str()) {
            self.admit_role_name(name)?;
        }
        admit_change(old != name)
    }

    fn admit_rename_cluster(&self, name: &Name) -> Result<(), Refusal> {
        let old = &self.cluster().ok_or(Refusal::NoCluster)?.name;
        if !old.is(name.as_str()) {
            self.admit_computer_name(name)?;
        }
        admit_change(old != name)
    }

    fn admit_manual_start(&self, host: HostId, on: bool) -> Result<(), Refusal> {
        self.admit_running(host)?;
        self.cluster_of(host).ok_or_else(|| Refusal::NotANode(self.host_name(host)))?;
        self.admit_enabled(host)?;
        admit_change(self.starts_manually(host) != on)
    }

    fn set_manual_start(&mut self, host: HostId, on: bool) {
        let node = self.node_of(host).expect("the host was admitted as a node");
        self.store_cluster_value(Key::Node(node), MANUAL, if on { "1" } else { "" }.into());
    }

    fn admit_run_service(&self, id: ServiceId, host: HostId, on: bool) -> Result<(), Refusal> {
        self.admit_running(host)?;
        let service =
            self.services.get(id).filter(|it| it.spec.machines.contains(&host) || it.group.is_some() && !on);
        let state = service.ok_or(Refusal::Gone)?.processes.get(&host);
        admit_change(matches!(state, Some(ProcessState::Starting(_) | ProcessState::Running)) != on)
    }

    fn run_service(&mut self, id: ServiceId, host: HostId, on: bool, cx: &mut Cx<'_>) {
        if self.services[id].group.is_some() {
            self.report_process(id, host, ServiceReport::Failed(VmFailure::StoppedOutside), cx);
        } else {
            self.order_process(id, host, if on { ServiceOrder::Start } else { ServiceOrder::Stop }, cx);
        }
    }

    /// Deletes the values of the object that a command removes, because its id or name may be reused.
    pub(crate) fn forget_removed_settings(&mut self, command: &Command) {
        let cluster = self.cluster_id();
        let removes = |key: &Key| match (command, key) {
            (Command::Upkeep(Upkeep::RemoveCluster(_)), _) => true,
            (Command::Admin(Admin::Write(share, name, path)), _) => {
                share == key && name.is(SHARE_PATH) && path.is("")
            }
            (Command::Upkeep(Upkeep::RemoveDisk(gone)), Key::Disk(lun)) => gone == lun,
            (Command::Cluster(Order::Evict(gone)), Key::Node(node)) => gone == node,
            (Command::Cluster(Order::ChangeDomain(DomainChange::Delete(gone))), Key::Domain(name)) => {
                gone.is(name.as_str())
            }
            _ => false,
        };
        self.forget_settings(cluster, &removes);
    }

    fn store_cluster_value(&mut self, key: Key, name: &str, value: Name) {
        self.store_whole(Place::Cluster(self.cluster_id(), key), name, value);
    }
}

fn admit_change(changes: bool) -> Result<(), Refusal> {
    if changes { Ok(()) } else { Err(Refusal::AlreadySo) }
}
