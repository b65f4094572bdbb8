//! Which members a node no longer hears, read from the log.
//!
//! In Windows both sides of a partition log 1135 (facts: events §4). The lab's own log has it only on the side that keeps
//! quorum, where it leads to a failover.

use std::collections::{BTreeMap, BTreeSet};

use lab_cluster::ClusterEvent;
use lab_units::{HostId, NetworkId, NodeSet};
use lab_world::{Event, World};

use crate::record::host_of_or_former;

#[derive(Debug, Default)]
pub struct Contacts {
    members: BTreeMap<HostId, NodeSet>,
    /// The routes that are up, as listener, speaker and network.
    routes: BTreeSet<(HostId, HostId, NetworkId)>,
}

impl Contacts {
    /// Takes every event, in order. At a loss of quorum it returns the members that the node logs as removed.
    pub fn removed_at(&mut self, world: &World, event: &Event) -> NodeSet {
        match *event {
            Event::RouteUp { host, peer, network } => drop(self.routes.insert((host, peer, network))),
            Event::RouteDown { host, peer, network, .. } => drop(self.routes.remove(&(host, peer, network))),
            Event::ServiceStarted(host) => self.routes.retain(|(listener, ..)| *listener != host),
            Event::Cluster { host, note: ClusterEvent::ViewInstalled { members, .. } } => {
                self.members.insert(host, members);
            }
            Event::Cluster { host, note: ClusterEvent::QuorumLost { .. } } => {
                return self.unheard(world, host);
            }
            _ => (),
        }
        NodeSet::EMPTY
    }

    fn unheard(&self, world: &World, host: HostId) -> NodeSet {
        let world = world.about(world.cluster_of(host));
        let is_heard =
            |peer| peer == host || world.cluster_networks().any(|it| self.routes.contains(&(host, peer, it)));
        let members = self.members.get(&host).copied().unwrap_or_default();
        members.iter().filter(|node| !host_of_or_former(&world, *node).is_none_or(is_heard)).collect()
    }
}
