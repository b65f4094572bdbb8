//! The focus selects one of a lab's clusters.
//!
//! Node numbers, the database and the witness belong to one cluster. The World answers questions about them for the
//! cluster in focus. A command, a due entry and an input to a cluster service each set the focus while they are
//! handled; a reader gets it from [`World::about`]. Code that walks over the objects of all clusters names the cluster
//! instead.

use std::borrow::Cow;

use lab_cluster::{CORE_GROUP, ClusterService, Group};
use lab_units::{ClusterId, CsvId, GroupId, HostId, LunId, VmId};

use crate::command::Command;
use crate::refusal::Refusal;
use crate::state::{ClusterInfo, Csv, WitnessShare};
use crate::world::World;

/// The cluster that queries and commands refer to. It is not part of the lab's state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Focus {
    pub cluster: ClusterId,
    /// The only node that may answer for it. A forced start can leave two partitions that both run.
    pub host: Option<HostId>,
}

impl Focus {
    /// A cluster, through any node that answers.
    pub const fn on(cluster: ClusterId) -> Self {
        Self { cluster, host: None }
    }
}

impl World {
    /// The cluster in focus, if it exists.
    pub fn cluster(&self) -> Option<&ClusterInfo> {
        self.clusters.get(self.focus.cluster)
    }

    pub fn cluster_id(&self) -> ClusterId {
        self.focus.cluster
    }

    /// The file share or cloud blob that was set up as its witness.
    pub fn witness_share(&self) -> Option<&WitnessShare> {
        self.witness_shares.get(&self.focus.cluster)
    }

    /// The cluster's Cluster Shared Volumes.
    pub fn volumes(&self) -> impl Iterator<Item = (CsvId, &Csv)> {
        self.csvs.iter().filter(|(_, csv)| csv.cluster == self.focus.cluster)
    }

    /// The cluster services that run on its nodes.
    pub fn cluster_services(&self) -> impl Iterator<Item = &ClusterService> {
        self.node_hosts().filter_map(|host| self.hosts[host].service())
    }

    /// The machines of its nodes, by node number.
    pub fn node_hosts(&self) -> impl Iterator<Item = HostId> {
        self.cluster().into_iter().flat_map(|cluster| cluster.nodes.values().copied())
    }

    /// The same lab with this cluster in focus; `None` leaves the focus as it is. A copy shares nearly all its state.
    pub fn about(&self, cluster: Option<ClusterId>) -> Cow<'_, Self> {
        match cluster.filter(|cluster| *cluster != self.focus.cluster) {
            Some(cluster) => Cow::Owned(self.focused(Focus::on(cluster))),
            None => Cow::Borrowed(self),
        }
    }

    pub fn focused(&self, focus: Focus) -> Self {
        let mut world = self.clone();
        world.focus = focus;
        world
    }

    /// A copy of the lab in which only the node on `host` may answer for its cluster.
    pub fn as_seen_from(&self, host: HostId) -> Self {
        self.focused(Focus { cluster: self.cluster_of(host).unwrap_or(self.focus.cluster), host: Some(host) })
    }

    /// True if the node on `host` is outside the partition of the first node that answers. Only then is it asked itself.
    pub fn is_apart(&self, host: HostId) -> bool {
        let members = self.answering_service().map(ClusterService::members);
        members.is_some_and(|members| self.node_of(host).is_none_or(|node| !members.contains(node)))
    }

    /// An administrator's command as the console would submit it, so that an exported script produces the same run.
    pub(crate) fn as_in_console(&self, command: Command) -> Command {
        let Command::ClusterAt { host, order } = command else { return command };
        let world = self.about(self.cluster_of(host));
        if world.is_apart(host) {
            Command::ClusterAt { host, order }
        } else {
            world.address(Command::Cluster(order))
        }
    }

    /// Runs `act` with this cluster in focus, and restores the focus afterwards.
    pub(crate) fn with_focus(&mut self, cluster: Option<ClusterId>, act: impl FnOnce(&mut Self)) {
        let outer = self.focus;
        self.focus = cluster.filter(|cluster| *cluster != outer.cluster).map_or(outer, Focus::on);
        act(self);
        self.focus = outer;
    }

    /// The cluster of which a machine is a node.
    pub fn cluster_of(&self, host: HostId) -> Option<ClusterId> {
        Some(self.hosts.get(host)?.membership.as_ref()?.cluster)
    }

    /// The cluster that has a group. Group numbers are unique in the lab, except that of the core group.
    pub fn cluster_of_group(&self, group: GroupId) -> Option<ClusterId> {
        self.find_cluster(&|cluster| group != CORE_GROUP && cluster.labels.contains_key(&group))
    }

    pub fn cluster_of_disk(&self, lun: LunId) -> Option<ClusterId> {
        self.find_cluster(&|cluster| cluster.disks.contains_key(&lun))
    }

    pub(crate) fn cluster_of_csv(&self, csv: CsvId) -> Option<ClusterId> {
        Some(self.csvs.get(csv)?.cluster)
    }

    /// The cluster that has a VM's role, or else the cluster of its host.
    pub fn cluster_of_vm(&self, vm: VmId) -> Option<ClusterId> {
        let vm = self.vms.get(vm)?;
        vm.group.and_then(|group| self.cluster_of_group(group)).or_else(|| self.cluster_of(vm.registered))
    }

    /// The first cluster that fits.
    pub fn find_cluster(&self, fits: &dyn Fn(&ClusterInfo) -> bool) -> Option<ClusterId> {
        self.clusters.iter().find(|(_, cluster)| fits(cluster)).map(|(id, _)| id)
    }

    /// A group of any cluster, as the node that answers knows it.
    pub fn group(&self, group: GroupId) -> Option<&Group> {
        self.database_of(self.cluster_of_group(group).unwrap_or(self.focus.cluster))?.groups.get(&group)
    }

    /// The machine that owns a group of any cluster.
    pub fn owner_of(&self, group: GroupId) -> Option<HostId> {
        self.clusters[self.cluster_of_group(group)?].nodes.get(&self.group(group)?.owner).copied()
    }

    /// The cluster that a command names, by itself or through an object that belongs to one.
    pub fn cluster_named_by(&self, command: &Command) -> Option<ClusterId> {
        command.cluster(self)
    }

    /// A command in the form that reaches the cluster in focus.
    pub fn address(&self, command: Command) -> Command {
        let cluster = self.focus.cluster;
        let arrives = self.cluster_named_by(&command).unwrap_or(ClusterId::FIRST) == cluster;
        if arrives || !command.is_for_cluster() {
            command
        } else {
            Command::In { cluster, command: Box::new(command) }
        }
    }

    /// Refuses a command for the cluster in focus that names an object of another cluster.
    pub(crate) fn admit_addressed(&self, command: &Command) -> Result<(), Refusal> {
        self.cluster().filter(|_| command.is_for_cluster()).ok_or(Refusal::NoCluster)?;
        self.admit_own(self.cluster_named_by(command))
    }

    /// Refuses an object whose cluster is not the one in focus.
    pub(crate) fn admit_own(&self, cluster: Option<ClusterId>) -> Result<(), Refusal> {
        match cluster.filter(|cluster| *cluster != self.focus.cluster) {
            Some(other) => Err(Refusal::OtherCluster(self.clusters[other].name.clone())),
            None => Ok(()),
        }
    }
}

impl Command {
    /// The command without the cluster that it is addressed to.
    pub fn inner(&self) -> &Self {
        if let Self::In { command, .. } = self { command } else { self }
    }
}
