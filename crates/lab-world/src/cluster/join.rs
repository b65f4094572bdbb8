//! Adds a host to a running cluster. The wizard gives it a node id, the leader adds it and sends a welcome
//! message, and that message starts its cluster service (facts: membership §6).

use lab_cluster::{Database, Input, Message, Order};
use lab_kernel::SimTime;
use lab_units::{HostId, NodeId, NodeSet};

use crate::command::Feature;
use crate::event::Event;
use crate::refusal::{ClusterRefusal, Refusal};
use crate::state::{Membership, Power};
use crate::timing;
use crate::world::{Cx, World};

impl World {
    pub(crate) fn admit_add_node(&self, host: HostId, now: SimTime) -> Result<(), Refusal> {
        let cluster = self.cluster().ok_or(Refusal::NoCluster)?;
        let machine = self.hosts.get(host).ok_or(Refusal::Gone)?;
        if machine.membership.is_some() {
            return Err(Refusal::NodeAlready(machine.name.clone()));
        }
        self.admit_has_feature(host, Feature::FailoverClustering)?;
        self.admit_remote(host)?;
        let members: Vec<HostId> = cluster.nodes.values().copied().chain([host]).collect();
        self.admit_domains(&members)?;
        let database = self.database().ok_or(Refusal::ClusterNotAnswering)?;
        let version = database.version;
        self.admit_version(host, machine.version, version)?;
        self.admit_no_leftover(host)?;
        let limit = lab_cluster::rules(version).max_nodes;
        if cluster.nodes.len().max(database.nodes.len()) >= limit as usize {
            return Err(Refusal::TooManyNodes { version, limit });
        }
        let reached = self.answering().is_some_and(|node| self.working_network(node, host).is_some());
        if !reached {
            return Err(Refusal::NodeUnreachable(machine.name.clone()));
        }
        let evicted = cluster.former.values().map(|(_, at)| *at).max();
        match evicted.map(|at| timing::ADD_EVICT_DELAY.saturating_sub(now.since(at))) {
            Some(left) if !left.is_zero() => Err(ClusterRefusal::AfterEviction(left).into()),
            Some(_) | None => Ok(()),
        }
    }

    pub(crate) fn add_node(&mut self, host: HostId, cx: &mut Cx<'_>) {
        let mut stored = self.database().expect("the command was admitted by a node that answers").clone();
        let node = self.next_node_id(host, &stored).expect("a cluster below its limit has a number left");
        // A list of all nodes is what remains after the eviction of one that did not see the disk.
        let listed = stored.groups.values().filter(|it| it.possible == stored.all_nodes());
        let open_to_all = Vec::from_iter(
            listed.filter_map(|it| it.kind.lun()).filter(|it| self.disk_number(host, *it).is_some()),
        );
        // If the welcome is lost, the node starts from this database, in which it has no vote yet.
        stored.nodes.insert(node, lab_cluster::database::NodeEntry::NEW);
        let member = Membership::new(self.focus.cluster, node, stored.into());
        self.cluster_part().members.replace(host, Some(member));
        self.record_node(node, host);
        cx.emit_as_cause(Event::NodeNumbered { host, node });
        self.remove_possible_owner(host, cx);
        self.send_wizard_order(Order::AddNode(node), cx);
        self.add_possible_owner(host, &open_to_all, cx);
        if let Some(limit) = self.own_migration_limit(host) {
            self.send_wizard_order(Order::SetMigrationLimit(node, limit), cx);
        }
    }

    /// Reserves the node id that a host would have got, when its replayed join is refused.
    pub(crate) fn skip_node_id(&mut self, host: HostId) {
        let node = self.database().and_then(|database| self.next_node_id(host, database));
        let id = self.cluster_id();
        if let (Some(node), Some(cluster)) = (node, self.cluster_part().clusters.get_mut(id)) {
            cluster.former.entry(node).or_insert((host, SimTime::ZERO));
        }
    }

    /// The host's former node id, or else one that was never used, if any is left.
    fn next_node_id(&self, host: HostId, database: &Database) -> Option<NodeId> {
        let cluster = self.cluster()?;
        let free = |id: &NodeId| !cluster.nodes.contains_key(id) && !database.nodes.contains_key(id);
        let own = cluster.former.iter().find(|(id, (was, _))| *was == host && free(id)).map(|(id, _)| *id);
        let ids = || (1..=NodeSet::MAX_ID).map(NodeId).filter(free);
        let unused = || ids().find(|id| !cluster.former.contains_key(id));
        own.or_else(unused).or_else(|| ids().next())
    }

    /// Records the new node and its networks, and takes its clustered disks offline.
    fn record_node(&mut self, node: NodeId, host: HostId) {
        let cluster = self.cluster_mut();
        cluster.nodes.insert(node, host);
        for lun in cluster.disks.keys().copied().collect::<Vec<_>>() {
            self.hand_disk_to_cluster(host, lun);
        }
        self.find_networks();
    }

    /// A node that was just added starts its service with the database it is welcomed with.
    pub(crate) fn on_welcome(&mut self, host: HostId, from: NodeId, message: Message, cx: &mut Cx<'_>) {
        let machine = &self.hosts[host];
        let waits = machine.power == Power::On && machine.membership.is_some() && machine.service().is_none();
        if waits {
            self.launch_service(host, None, Input::Message { from, message }, cx);
        }
    }
}
