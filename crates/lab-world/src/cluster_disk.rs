//! Which disks a cluster can take, and who can own them: from 2012 on one node that sees a disk is enough, and only those
//! that see it own it (facts: storage §5).

use lab_cluster::{BuiltIn, Group, GroupKind, Order, Wanted, host_rules};
use lab_units::{GroupId, HostId, LunId, Name, NodeId, NodeSet};

use crate::refusal::Refusal;
use crate::world::{Cx, World};

impl World {
    /// True if the disk is in any cluster.
    pub fn clustered(&self, lun: LunId) -> bool {
        self.cluster_of_disk(lun).is_some()
    }

    /// The disks outside all clusters that Windows would offer to one: raw disks are left out (facts: quorum §1).
    pub fn unclustered_disks(&self) -> impl Iterator<Item = LunId> {
        self.luns.iter().filter(|(id, lun)| lun.table.is_some() && !self.clustered(*id)).map(|(id, _)| id)
    }

    /// The name of a disk in its cluster, such as `Cluster Disk 1`.
    pub fn name_in_cluster(&self, lun: LunId) -> Option<&Name> {
        self.clusters.values().find_map(|cluster| cluster.disks.get(&lun))
    }

    /// Refuses a disk that not every node sees, or that cannot be reserved.
    pub fn admit_shared_disk(&self, lun: LunId) -> Result<(), Refusal> {
        let cluster = self.cluster().ok_or(Refusal::NoCluster)?;
        self.admit_seen_by(lun, cluster.nodes.len())
    }

    /// Refuses a disk that the cluster cannot take: from 2012 on one node that sees it is enough (facts: storage §5).
    pub fn admit_available_disk(&self, lun: LunId) -> Result<(), Refusal> {
        let cluster = self.cluster().ok_or(Refusal::NoCluster)?;
        let version = cluster.nodes.values().next().map(|host| self.hosts[*host].version);
        let partly = version.is_some_and(|version| host_rules(version).takes_partly_shared_disks);
        self.admit_seen_by(lun, if partly { 1 } else { cluster.nodes.len() })
    }

    fn admit_seen_by(&self, lun: LunId, nodes: usize) -> Result<(), Refusal> {
        let disk = self.luns.get(lun).ok_or(Refusal::Gone)?;
        self.admit_own(self.cluster_of_disk(lun))?;
        if (self.nodes_seeing(lun).len() as usize) < nodes {
            return Err(Refusal::DiskNotShared(disk.name.clone()));
        }
        if disk.unit.abilities().reservations {
            Ok(())
        } else {
            Err(Refusal::DiskWithoutReservations(disk.name.clone()))
        }
    }

    pub(crate) fn admit_cluster_disk(&self, lun: LunId) -> Result<(), Refusal> {
        self.admit_available_disk(lun)?;
        self.database().ok_or(Refusal::ClusterNotAnswering)?;
        if self.clustered(lun) { Err(Refusal::DiskInCluster(self.luns[lun].name.clone())) } else { Ok(()) }
    }

    pub(crate) fn add_cluster_disk(&mut self, lun: LunId, cx: &mut Cx<'_>) {
        let label = self.name_disk(lun);
        let id = self.new_group(label);
        self.order_disk_group(id, lun, Wanted::Online, cx);
        self.on_mount_changed(lun, cx);
    }

    /// Orders the disk's group in Available Storage.
    pub(crate) fn order_disk_group(&mut self, id: GroupId, lun: LunId, wanted: Wanted, cx: &mut Cx<'_>) {
        let disk = Group { wanted, ..self.disk_group_of(lun) };
        self.send_wizard_order(Order::AddGroup(id, Box::new(disk)), cx);
    }

    /// The group of a disk that comes to the cluster. A node that does not see it cannot own it (facts: storage §5).
    pub(crate) fn disk_group_of(&self, lun: LunId) -> Group {
        let seeing = self.nodes_seeing(lun);
        let everyone = self.cluster().into_iter().all(|cluster| cluster.nodes.len() == seeing.len() as usize);
        let answering = self.answering().and_then(|host| self.node_of(host));
        let storage_owner = self.database().and_then(|database| {
            let owner = database.built_in(BuiltIn::AvailableStorage)?.owner;
            self.admit_takes_roles(database, owner).is_ok().then_some(owner)
        });
        let owner =
            storage_owner.into_iter().chain(answering).chain(seeing.iter()).find(|it| seeing.contains(*it));
        let possible = if everyone { NodeSet::EMPTY } else { seeing };
        Group { possible, ..Group::new(GroupKind::Disk(lun), owner.unwrap_or(NodeId(1))) }
    }

    fn nodes_seeing(&self, lun: LunId) -> NodeSet {
        let nodes = self.cluster().into_iter().flat_map(|cluster| &cluster.nodes);
        nodes.filter(|(_, host)| self.disk_number(**host, lun).is_some()).map(|(node, _)| *node).collect()
    }

    /// Makes a node a possible owner of cluster disks that it now sees. Assumed: the cluster notices this by
    /// itself.
    pub(crate) fn add_possible_owner(&mut self, host: HostId, luns: &[LunId], cx: &mut Cx<'_>) {
        self.change_owners(host, luns, NodeSet::with, cx);
    }

    /// Removes a joining node from the possible owners of the disks that it does not see.
    pub(crate) fn remove_possible_owner(&mut self, host: HostId, cx: &mut Cx<'_>) {
        let clustered = self.cluster().into_iter().flat_map(|cluster| cluster.disks.keys().copied());
        let unseen: Vec<LunId> = clustered.filter(|lun| self.disk_number(host, *lun).is_none()).collect();
        if host_rules(self.hosts[host].version).takes_partly_shared_disks {
            self.change_owners(host, &unseen, NodeSet::without, cx);
        }
    }

    fn change_owners(
        &mut self,
        host: HostId,
        luns: &[LunId],
        change: fn(NodeSet, NodeId) -> NodeSet,
        cx: &mut Cx<'_>,
    ) {
        let Some((node, database)) = self.node_of(host).zip(self.database()) else { return };
        let everyone = database.all_nodes().with(node);
        let is_disk = |group: &Group| matches!(group.kind, GroupKind::Disk(lun) | GroupKind::Csv(_, lun) if luns.contains(&lun));
        let changed = |group: &Group| {
            let now = if group.possible.is_empty() { everyone } else { group.possible };
            let next = change(now, node);
            (next != now).then_some(if next == everyone { NodeSet::EMPTY } else { next })
        };
        let disks = database.groups.iter().filter(|(_, group)| is_disk(group));
        let orders: Vec<Order> =
            disks.filter_map(|(id, group)| Some(Order::SetPossible(*id, changed(group)?))).collect();
        orders.into_iter().for_each(|order| self.send_order(order, cx));
    }
}
