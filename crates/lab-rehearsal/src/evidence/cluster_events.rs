//! The cluster service's log entries about membership, witness, networks and roles.

use lab_cluster::{ClusterEvent, InterfaceState, NetworkState, Witness};
use lab_units::{GroupId, HostId, NodeId, NodeSet};
use lab_view::record::node_name;
use lab_world::World;
use lab_world::event::{Filing, Level};

use super::log_writer::{CLUSTERING, LogWriter};

fn ids(nodes: NodeSet) -> String {
    nodes.iter().map(|node| node.0.to_string()).collect::<Vec<_>>().join(" ")
}

impl LogWriter<'_> {
    pub(super) fn on_cluster_event(&mut self, host: HostId, note: &ClusterEvent, filing: Filing) {
        if let Some((id, message)) = filing.id.zip(message(self.world, note)) {
            self.write_event(host, filing.level, CLUSTERING, id, &message);
        }
        let Some(NodeId(own)) = self.world.node_of(host) else { return };
        match *note {
            ClusterEvent::ViewInstalled { members, .. } => self.on_view(host, own, members),
            ClusterEvent::Leaving(node) | ClusterEvent::NodePaused { node, paused: true } => {
                self.leaving = self.leaving.with(node)
            }
            ClusterEvent::NodeJoined(node) | ClusterEvent::NodePaused { node, paused: false } => {
                self.leaving = self.leaving.without(node)
            }
            ClusterEvent::QuorumLost { .. } => {
                self.write_line(host, "WARN  lost quorum (status = 5925), executing OnStop")
            }
            ClusterEvent::WitnessWon => self
                .write_line(host, &format!("INFO  [QUORUM] Node {own}: quorum is arbitrated by node {own}")),
            ClusterEvent::GroupOwner { group, from, to, .. } if from != to => {
                self.on_owner_change(host, group, from, to)
            }
            _ => (),
        }
    }

    pub(super) fn write_removal(&mut self, host: HostId, node: NodeId) {
        if let Some(message) = message(self.world, &ClusterEvent::NodeRemoved(node)) {
            self.write_event(host, Level::Critical, CLUSTERING, 1135, &message);
        }
    }

    fn on_view(&mut self, host: HostId, own: u32, members: NodeSet) {
        let shared = self.views.values().any(|view| *view == (self.serial, members));
        self.serial += u32::from(!shared);
        let is_formed = self.views.is_empty();
        let (before, old) = self.views.insert(host, (self.serial, members)).unwrap_or_default();
        let [joiners, downers, new, former] = [members.minus(old), old.minus(members), members, old].map(ids);
        let (serial, joins) = (self.serial, old.is_empty());
        self.write_line(host, &format!("INFO  [CORE] Node {own}: New View is <ViewChanged joiners=({joiners}) downers=({downers}) newView={serial}01({new}) oldView={before}01({former}) joiner={joins} form={is_formed}/> (Start Dispatch)"));
        if let Some(cluster) = self.world.cluster().filter(|_| joins) {
            let (id, words) = if is_formed {
                (1061, "The Cluster service successfully formed")
            } else {
                (1062, "This node has successfully joined")
            };
            let text = format!("{words} the failover cluster '{}'.", cluster.name);
            self.write_event(host, Level::Information, CLUSTERING, id, &text);
        }
    }

    /// Only the node that takes a group writes this.
    fn on_owner_change(&mut self, leader: HostId, group: GroupId, from: NodeId, to: NodeId) {
        let world = self.world;
        let is_member = self.views.get(&leader).is_some_and(|(_, members)| members.contains(from));
        let kind = match is_member {
            false => "NodeDown",
            true if self.leaving.contains(from) => "Drain",
            true => "Failover",
        };
        let [source, target] = [from, to].map(|node| format!("{}({})", node_name(world, node), node.0));
        let line = format!(
            "INFO  [RCM] move of group {} from {source} to {target} of type MoveType::{kind} is about to succeed",
            world.group_name(group)
        );
        self.write_line(world.host_of(to).unwrap_or(leader), &line);
    }
}

fn message(world: &World, note: &ClusterEvent) -> Option<String> {
    let node = |id| node_name(world, id);
    let share = world.witness_path().unwrap_or_else(|| "".into());
    Some(match *note {
        ClusterEvent::NodeRemoved(id) => format!("Cluster node '{}' was removed from the active failover cluster membership.", node(id)),
        ClusterEvent::QuorumLost { .. } => "The Cluster service is shutting down because quorum was lost.".into(),
        ClusterEvent::NodeIsolated(id) => format!("Cluster node '{}' has entered the isolated state.", node(id)),
        ClusterEvent::NodeQuarantined(id) => format!("Cluster node '{}' has been quarantined.", node(id)),
        ClusterEvent::NoNetwork { starting: true } => "This cluster node has no network connectivity.".into(),
        ClusterEvent::NoNetwork { starting: false } => "This cluster node has lost all network connectivity.".into(),
        ClusterEvent::WitnessLost(Witness::FileShare) => format!("File share witness resource 'File Share Witness' failed to arbitrate for the file share '{share}'."),
        ClusterEvent::WitnessFailed(Witness::FileShare) => format!("File share witness resource 'File Share Witness' failed a periodic health check on file share '{share}'."),
        ClusterEvent::WitnessFailed(Witness::Disk(_)) => "The cluster service detected a problem with the witness resource. The witness resource will be failed over to another node within the cluster.".into(),
        ClusterEvent::WitnessFailed(Witness::Cloud) => "Cloud witness resource 'Cloud Witness' failed to reach Microsoft Azure storage services.".into(),
        ClusterEvent::ReservationLost(lun) => format!("Ownership of cluster disk '{}' has been unexpectedly lost by this node.", world.cluster()?.disks.get(&lun)?),
        ClusterEvent::GroupFailed { group, .. } => {
            let name = world.group_name(group);
            match world.vms.values().any(|vm| vm.group == Some(group)) {
                true => format!("Cluster resource 'Virtual Machine {name}' of type 'Virtual Machine' in clustered role '{name}' failed."),
                false => format!("Cluster resource '{name}' of type 'Physical Disk' in clustered role '{name}' failed."),
            }
        }
        ClusterEvent::DrainMoveFailed { group, .. } => format!("Move of cluster role '{}' during drain could not be completed.", world.group_name(group)),
        ClusterEvent::LeftFailed(group) => format!("Clustered role '{}' has exceeded its failover threshold.", world.group_name(group)),
        ClusterEvent::Network { network, state: state @ (NetworkState::Down | NetworkState::Partitioned | NetworkState::Up) } => {
            format!("Cluster network '{}' is {}.", world.networks.get(network)?.name, state.word().to_ascii_lowercase())
        }
        ClusterEvent::Interface { network, node: id, state: state @ (InterfaceState::Failed | InterfaceState::Unreachable) } => {
            let (node, network) = (node(id), &world.networks.get(network)?.name);
            let words = if state == InterfaceState::Failed { "failed" } else { "is unreachable by at least one other cluster node attached to the network" };
            format!("Cluster network interface '{node} - {network}' for cluster node '{node}' on network '{network}' {words}.")
        }
        _ => return None,
    })
}
