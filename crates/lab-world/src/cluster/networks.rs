//! What a cluster uses each network for, and the heartbeat settings of its nodes.

use lab_units::{HostId, NetworkId};

use crate::admin::Key;
use crate::event::Event;
use crate::network::connectivity::is_named_for_storage;
use crate::state::NetworkRole;
use crate::world::{Cx, World};

impl World {
    pub(crate) fn set_network_role(&mut self, network: NetworkId, role: NetworkRole, cx: &mut Cx<'_>) {
        cx.emit_as_cause(Event::NetworkRoleSet { network, role });
        for switch in self.switches_merged_with(network) {
            self.cluster_mut().networks.insert(switch, role);
            if role == NetworkRole::None {
                self.drop_routes_on(switch);
            }
        }
        self.on_paths_changed(cx);
        self.on_storage_changed(cx);
    }

    /// A cluster adopts every network on which one of its nodes has an adapter (facts: membership §2). A
    /// storage network may have no disks yet, so it is recognised by its name.
    pub(crate) fn find_networks(&mut self) {
        let nodes: Vec<HostId> = self.node_hosts().collect();
        let mut roles = self.network_roles(&nodes);
        for (network, role) in roles.iter_mut() {
            // On a team, such a name stands for SMB between the nodes.
            if is_named_for_storage(&self.networks[*network].name) && !self.is_carried(*network) {
                *role = NetworkRole::None;
            }
        }
        let known = self.cluster_mut().networks.clone();
        self.merge_roles(&nodes, &known, &mut roles);
        for (network, role) in roles {
            self.cluster_mut().networks.entry(network).or_insert(role);
        }
    }

    /// No cluster keeps a role, a setting or a place in its lists for a network that is removed.
    pub(crate) fn forget_network_in_clusters(&mut self, network: NetworkId) {
        for id in self.clusters.ids().collect::<Vec<_>>() {
            let cluster = &mut self.cluster_part().clusters[id];
            cluster.networks.remove(&network);
            cluster.migration.order.retain(|it| *it != network);
            cluster.migration.excluded.retain(|it| *it != network);
            self.forget_settings(id, &|key| *key == Key::Network(network));
        }
    }

    /// Passes the heartbeat settings in the service's copy of the database to the network driver.
    pub(crate) fn configure_netft(&mut self, host: HostId, cx: &mut Cx<'_>) {
        let member = self.hosts.get(host).and_then(|machine| machine.membership.as_ref());
        let Some(member) = member else { return };
        let Some(database) = member.service.as_ref().and_then(|service| service.database()) else { return };
        let told = (database.heartbeats(), database.domains.in_other_sites(member.node));
        if (member.heartbeats, member.remote) != told
            && let Some(member) = self.member_mut(host)
        {
            (member.heartbeats, member.remote) = told;
            self.update_routes_of(&[host], cx);
        }
    }
}
