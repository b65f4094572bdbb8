//! Contributing causes of an event, such as votes lost earlier, a paused node or a quarantine.

use lab_cluster::rules::timing::LEAVES_REMEMBERED;
use lab_cluster::{ClusterEvent, GroupState, VmFailure};
use lab_kernel::{EventId, SimDuration};
use lab_units::map::Set;
use lab_units::{HostId, LunId, NetworkId, NodeId, VmId};
use lab_view::events::cluster_event_of;
use lab_view::events::kind::Kind;
use lab_world::Event;
use lab_world::state::{NetworkRole, VmHome};

use super::main_cause::Lookback;

/// The contributing causes, the most important first. `reason` is the main cause, which is already known.
pub(super) fn contributing_causes(past: &Lookback<'_>, reason: Option<EventId>) -> Vec<EventId> {
    let mut all = match Kind::of(&past.record.event) {
        Kind::Cluster(host, event) => match event {
            ClusterEvent::QuorumLost { .. } => past.votes_and_lost_routes(host),
            ClusterEvent::GroupFailed { failure: None | Some(VmFailure::NoPossibleOwner), .. } => {
                past.unavailable_nodes()
            }
            ClusterEvent::NodeQuarantined(node) | ClusterEvent::NotQuarantined { node, .. } => {
                past.earlier_leaves(*node)
            }
            ClusterEvent::NoNodeLeft(_) => past.unavailable_nodes(),
            ClusterEvent::LeftFailed(group) => past.storage_failures_of_nodes(past.lun_of(*group)),
            ClusterEvent::WitnessLost(_) => past.witness_won_elsewhere(host),
            ClusterEvent::ViewInstalled { .. } => past.witness_won_here(host),
            _ => Vec::new(),
        },
        Kind::VmStarts(vm) => past.csv_online_event(vm, reason),
        Kind::VmStalled(vm) => {
            past.volumes_under(vm).flat_map(|csv| past.storage_failures_of_nodes(Some(csv.lun))).collect()
        }
        Kind::RouteDown(host, peer, network) => past.other_route_losses(host, peer, network),
        Kind::MigrationStarts(_, from, network) => past.choice_of_network(from, network),
        Kind::Lifecycle(_)
        | Kind::RouteUp(..)
        | Kind::Vm(_)
        | Kind::Migration(_)
        | Kind::Mounted(_)
        | Kind::CsvResumed(_)
        | Kind::Service(..)
        | Kind::Other => Vec::new(),
    };
    if let Some(hooks) = crate::late::for_drives(past.world) {
        all.extend((hooks.contributing_causes)(past));
    }
    all.retain(|id| Some(*id) != reason);
    all
}

impl Lookback<'_> {
    /// The last adjustment of votes, and the routes from `host` that are down.
    fn votes_and_lost_routes(&self, host: HostId) -> Vec<EventId> {
        let table = self.newest_cluster_event(&|event| matches!(event, ClusterEvent::VotesAdjusted { .. }));
        let mut all: Vec<EventId> = table.iter().map(|record| record.id).collect();
        let mut known = Set::new();
        for record in self.all_before() {
            let (peer, down) = match record.event {
                Event::RouteDown { host: listener, peer, .. } if listener == host => (peer, true),
                Event::RouteUp { host: listener, peer, .. } if listener == host => (peer, false),
                _ => continue,
            };
            if known.insert(peer) && down {
                all.push(record.id);
            }
        }
        all
    }

    /// Why a VM moves over this network: the choice of migration networks, and others that are closed to the cluster or
    /// cut. Only those count that it might have taken instead.
    fn choice_of_network(&self, from: HostId, taken: NetworkId) -> Vec<EventId> {
        let world = self.world;
        let order = self.all_before().find_map(|record| match &record.event {
            Event::MigrationNetworksSet(networks) => Some(networks.as_ref()),
            _ => None,
        });
        let is_for_guests = |network| {
            world.nics.iter().any(|(_, nic)| nic.network == network && world.vm_of(nic.host).is_some())
        };
        let is_alternative = |network| match order.flatten() {
            Some(order) if order.contains(&taken) || order.contains(&network) => {
                order.iter().take_while(|it| **it != taken).any(|it| *it == network)
            }
            _ => {
                world.nics.iter().any(|(_, nic)| nic.host == from && nic.network == network)
                    && !is_for_guests(network)
            }
        };
        let (mut all, mut seen, mut ticked) = (Vec::new(), Set::new(), false);
        for record in self.all_before() {
            let (network, kept_out) = match &record.event {
                Event::MigrationNetworksSet(networks) if !std::mem::replace(&mut ticked, true) => {
                    all.extend(networks.is_some().then_some(record.id));
                    continue;
                }
                Event::NetworkRoleSet { network, role } => (*network, *role == NetworkRole::None),
                Event::NetworkCut { network, .. } => (*network, true),
                Event::NetworkMended(network) => (*network, false),
                _ => continue,
            };
            if network != taken && seen.insert(network) && kept_out && is_alternative(network) {
                all.push(record.id);
            }
        }
        all
    }

    /// Why no other node takes a group: each is paused or not a member.
    fn unavailable_nodes(&self) -> Vec<EventId> {
        let mut all = Vec::new();
        let (mut pauses, mut members) = (Set::new(), Set::new());
        for record in self.before() {
            match cluster_event_of(&record.event) {
                Some(ClusterEvent::NodePaused { node, paused }) if pauses.insert(*node) && *paused => {
                    all.push(record.id)
                }
                Some(ClusterEvent::NodeRemoved(node) | ClusterEvent::NodeQuarantined(node))
                    if members.insert(*node) =>
                {
                    all.push(record.id);
                }
                Some(ClusterEvent::NodeJoined(node)) => {
                    members.insert(*node);
                }
                _ => (),
            }
        }
        all
    }

    /// The node's earlier exits. Every member logs each exit, so reports within a second count once.
    fn earlier_leaves(&self, node: NodeId) -> Vec<EventId> {
        let mut seen = self.now();
        let mut all = Vec::new();
        for record in self.before() {
            let left =
                matches!(cluster_event_of(&record.event), Some(ClusterEvent::NodeRemoved(id)) if *id == node);
            if left && seen.since(record.time) > SimDuration::from_secs(1) {
                if self.now().since(record.time) > LEAVES_REMEMBERED {
                    break;
                }
                seen = record.time;
                all.push(record.id);
            }
        }
        all
    }

    /// The failures that keep the other nodes from the disk.
    fn storage_failures_of_nodes(&self, lun: Option<LunId>) -> Vec<EventId> {
        let Some(cluster) = self.world.cluster().filter(|_| lun.is_some()) else { return Vec::new() };
        cluster
            .nodes
            .values()
            .filter_map(|host| self.storage_failure(*host, lun))
            .map(|record| record.id)
            .collect()
    }

    /// The same route going down on other networks, where that has a different cause.
    fn other_route_losses(&self, host: HostId, peer: HostId, network: NetworkId) -> Vec<EventId> {
        let mut known = Set::from_iter([network]);
        let mut all = Vec::new();
        for record in self.all_before() {
            let (listener, speaker, net, down) = match record.event {
                Event::RouteDown { host, peer, network, .. } => (host, peer, network, true),
                Event::RouteUp { host, peer, network } => (host, peer, network, false),
                _ => continue,
            };
            let new = (listener, speaker) == (host, peer) && known.insert(net);
            if new && down && record.cause != self.record.cause {
                all.push(record.id);
            }
        }
        all
    }

    fn witness_won_elsewhere(&self, host: HostId) -> Vec<EventId> {
        let won = |event: &Event| matches!(event, Event::Cluster { host: other, note: ClusterEvent::WitnessWon } if *other != host);
        self.newest(&won).map(|record| record.id).into_iter().collect()
    }

    /// The witness that was won for this view.
    fn witness_won_here(&self, host: HostId) -> Vec<EventId> {
        let won = |event: &Event| matches!(event, Event::Cluster { host: other, note: ClusterEvent::WitnessWon } if *other == host);
        let now = self.newest(&won).filter(|record| record.time == self.now());
        now.map(|record| record.id).into_iter().collect()
    }

    pub(super) fn volumes_under(&self, vm: VmId) -> impl Iterator<Item = &lab_world::state::Csv> {
        self.world.vm_homes(vm).filter_map(|home| match home {
            VmHome::Csv(csv) => self.world.csvs.get(csv),
            VmHome::Lun(_) | VmHome::Local(_) => None,
        })
    }

    /// The event in which the last of the VM's CSVs came online, if that was later than the decision about its role.
    fn csv_online_event(&self, vm: VmId, reason: Option<EventId>) -> Vec<EventId> {
        let groups: Vec<_> = self.volumes_under(vm).map(|csv| csv.group).collect();
        let online = self.newest_cluster_event(
            &|event| matches!(event, ClusterEvent::GroupState { group: id, state: GroupState::Online } if groups.contains(id)),
        );
        online.map(|record| record.id).filter(|id| Some(*id) > reason).into_iter().collect()
    }
}
