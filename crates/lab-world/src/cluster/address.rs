//! The network that an IP address of a cluster or role depends on (facts: roles §1).

use lab_cluster::{CORE_GROUP, ClusterService, Database, InterfaceState, VmFailure};
use lab_units::{ClusterId, GroupId, HostId, Name, NicId};

use crate::admin::Key;
use crate::fault::{DUPLICATE_ADDRESS, Fault, FaultTarget};
use crate::network::connectivity::bits_of;
use crate::state::{NetworkRole, Nic};
use crate::upkeep::NameState;
use crate::upkeep::edit::Stored;
use crate::upkeep::store::Place;
use crate::world::{Cx, World};

/// The resource that holds the cluster's first address.
pub const CLUSTER_ADDRESS: &str = "Cluster IP Address";
/// The parameter for a group's first address.
pub const FIRST_ADDRESS: &str = "Address";
/// The lab's own parameter for a group's addresses at other sites, separated by semicolons.
pub const FURTHER_ADDRESSES: &str = "FurtherAddresses";

/// The resource that holds one of the cluster's addresses at other sites.
#[must_use]
pub fn further_address_name(address: &str) -> String {
    format!("{CLUSTER_ADDRESS} {address}")
}

impl Key {
    /// Where the addresses of a group are stored. A role keeps them with its service.
    #[must_use]
    pub fn addresses_of(group: GroupId) -> Self {
        Self::Resource(group, if group == CORE_GROUP { CLUSTER_ADDRESS } else { "" }.into())
    }
}

impl World {
    /// The adapters of a node on networks for clients.
    pub(crate) fn client_adapters(&self, cluster: ClusterId, host: HostId) -> Vec<NicId> {
        let faces_clients = |nic: &NicId| {
            let role = self.clusters[cluster].networks.get(&self.nics[*nic].network);
            role == Some(&NetworkRole::ClusterAndClient)
                && self.nics[*nic].has_address()
                && !self.is_ignored_by_cluster(*nic)
        };
        self.nics.ids_of(host).filter(faces_clients).collect()
    }

    /// The adapters that hold an address of a group while the node owns it. If none is in the subnet of an address, the
    /// lab's router carries the address to any of them.
    pub(crate) fn address_adapters(&self, cluster: ClusterId, group: GroupId, host: HostId) -> Vec<NicId> {
        let mut adapters = self.client_adapters(cluster, host);
        let holds = |nic: &NicId| self.is_on_network_of(cluster, group, *nic);
        if adapters.len() > 1 && adapters.iter().any(holds) {
            adapters.retain(holds);
        }
        adapters
    }

    /// True if the cluster has failed an interface that is alone in its subnet. Its addresses fail with it, although its
    /// adapter may work (facts: sites §2).
    pub(crate) fn has_lost_last_route(&self, nic: NicId) -> bool {
        let Nic { host, network, .. } = self.nics[nic];
        let Some(member) = &self.hosts[host].membership else { return false };
        let database = member.service.as_ref().and_then(ClusterService::database);
        let is_in_subnet = |other| self.subnet_of_adapter(other) == self.subnet_of_adapter(nic);
        let mut others = self.clusters[member.cluster].nodes.values().filter(|other| **other != host);
        database.is_some_and(|it| it.interface(network, member.node) == InterfaceState::Failed)
            && !others.any(|other| self.nics.ids_of(*other).any(is_in_subnet))
    }

    fn is_on_network_of(&self, cluster: ClusterId, group: GroupId, nic: NicId) -> bool {
        let stored = |name| self.stored_text(Place::Cluster(cluster, Key::addresses_of(group)), "", name);
        let holds = |address: &str| self.is_in_subnet_of(nic, address);
        let has_first = stored(FIRST_ADDRESS).map_or_else(
            // A cluster without a given address takes one on the first network for clients.
            || {
                let mut networks = self.clusters[cluster].networks.iter();
                let first = networks.find(|(_, role)| **role == NetworkRole::ClusterAndClient);
                group == CORE_GROUP && first.is_some_and(|(id, _)| *id == self.nics[nic].network)
            },
            holds,
        );
        has_first || stored(FURTHER_ADDRESSES).is_some_and(|all| all.split(';').any(holds))
    }

    /// The name of a cluster that has an address, its own or a role's, in the subnet of one of these adapters.
    pub(crate) fn cluster_with_address_on(&self, nics: &[NicId]) -> Option<Name> {
        let holds = |nic: &NicId| {
            let cluster = self.cluster_of(self.nics[*nic].host)?;
            let is_address = |(place, stored): &&(Place, Stored)| {
                matches!(place, Place::Cluster(its, Key::Resource(..)) if *its == cluster)
                    && [FIRST_ADDRESS, FURTHER_ADDRESSES].iter().any(|it| stored.key.is(it))
            };
            let mut given =
                self.settings.iter().filter(is_address).flat_map(|it| it.1.value.as_str().split(';'));
            (self.is_on_network_of(cluster, CORE_GROUP, *nic)
                || given.any(|it| self.is_in_subnet_of(*nic, it)))
            .then(|| self.clusters[cluster].name.clone())
        };
        nics.iter().find_map(holds)
    }

    fn is_in_subnet_of(&self, nic: NicId, address: &str) -> bool {
        let found = bits_of(address).zip(self.subnet_of_adapter(nic));
        found.is_some_and(|(address, subnet)| subnet.holds(address.into()))
    }

    /// The resource that holds the cluster's address while this host owns Cluster Group (facts: sites §2).
    #[must_use]
    pub fn core_address_name(&self, host: HostId) -> String {
        let stored = |name| self.written(&Key::addresses_of(CORE_GROUP), name).unwrap_or_default();
        let adapters =
            self.cluster().map(|_| self.client_adapters(self.cluster_id(), host)).unwrap_or_default();
        let is_near = |address: &&str| adapters.iter().any(|nic| self.is_in_subnet_of(*nic, address));
        match stored(FURTHER_ADDRESSES).split(';').find(is_near) {
            Some(address) if !is_near(&stored(FIRST_ADDRESS)) => further_address_name(address),
            _ => CLUSTER_ADDRESS.to_owned(),
        }
    }

    /// True while the cluster's address has failed, because another computer has it.
    #[must_use]
    pub fn has_duplicate_address(&self, cluster: ClusterId) -> bool {
        let failed = NameState::Failed(VmFailure::DuplicateAddress);
        self.clusters.get(cluster).is_some_and(|it| it.name_state == failed)
    }

    /// True while the cluster's address has failed: it is a duplicate, or the interface that holds it has failed.
    #[must_use]
    pub fn has_failed_address(&self, cluster: ClusterId) -> bool {
        if self.has_duplicate_address(cluster) {
            return true;
        }
        let owner = self.database_of(cluster).and_then(Database::core).map(|(_, core)| core.owner);
        let host = owner.and_then(|owner| self.clusters[cluster].nodes.get(&owner));
        host.and_then(|host| self.hosts[*host].service()).is_some_and(ClusterService::has_failed_address)
    }

    /// A new address of the cluster may be on another network, which the nodes must know. It is no duplicate.
    pub(super) fn report_new_address(&mut self, key: &Key, name: &Name, cx: &mut Cx<'_>) {
        if *key == Key::addresses_of(CORE_GROUP) {
            if name.is(FIRST_ADDRESS) {
                let target = FaultTarget::Cluster(self.cluster_id());
                self.clear(Fault { name: DUPLICATE_ADDRESS, target }, cx);
            }
            Vec::from_iter(self.node_hosts()).into_iter().for_each(|host| self.report_adapters(host, cx));
        }
    }
}
