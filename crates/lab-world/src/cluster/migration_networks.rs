//! Which network a live migration of a cluster takes (facts: migration §3).
//!
//! The administrator's two lists say what is allowed and preferred. They are kept as they were set, whatever the roles of
//! the networks. A migration needs a network that is allowed and that the cluster uses.

use lab_cluster::VmFailure;
use lab_kernel::SimDuration;
use lab_units::{HostId, NetworkId};

use crate::event::Event;
use crate::host::transport::Transport;
use crate::refusal::Refusal;
use crate::timing;
use crate::world::{Cx, World};

/// MigrationNetworkOrder and MigrationExcludeNetworks. Both are empty at first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct MigrationNetworks {
    /// The networks to try first. Those that it leaves out come last.
    pub order: Vec<NetworkId>,
    pub excluded: Vec<NetworkId>,
}

/// One of the two lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MigrationList {
    Order,
    Excluded,
}

impl MigrationList {
    /// The parameter of the resource type Virtual Machine that holds it.
    pub const fn parameter(self) -> &'static str {
        match self {
            Self::Order => "MigrationNetworkOrder",
            Self::Excluded => "MigrationExcludeNetworks",
        }
    }
}

impl World {
    /// The networks that a live migration tries, in order.
    pub fn migration_networks(&self) -> Vec<NetworkId> {
        let Some(cluster) = self.cluster() else { return Vec::new() };
        let MigrationNetworks { order, excluded } = &cluster.migration;
        let mut usable = self.default_migration_order();
        usable.retain(|it| !excluded.contains(it));
        let preferred = order.iter().filter(|it| usable.contains(it));
        preferred.chain(usable.iter().filter(|it| !order.contains(it))).copied().collect()
    }

    /// The same, but empty while the administrator leaves the choice to the cluster.
    pub fn chosen_migration_networks(&self) -> Vec<NetworkId> {
        let is_chosen = self.cluster().is_some_and(|it| it.migration != MigrationNetworks::default());
        if is_chosen { self.migration_networks() } else { Vec::new() }
    }

    /// Cluster-only networks come first, and the one that carries cluster and CSV traffic is the last of those.
    fn default_migration_order(&self) -> Vec<NetworkId> {
        let mut order: Vec<NetworkId> = self.cluster_networks().collect();
        let role = |network: &NetworkId| self.cluster().and_then(|known| known.networks.get(network));
        let alike = order.iter().take_while(|network| role(network) == order.first().and_then(role)).count();
        order[..alike].rotate_left(usize::from(alike > 0));
        order
    }

    /// Tries the destination's address on each network in turn. Returns the time lost on those that do not answer, and
    /// the first network that connects.
    ///
    /// S1-57: without Client for Microsoft Networks and File and Printer Sharing on it the migration fails.
    pub(crate) fn connect_migration(
        &self,
        from: HostId,
        to: HostId,
    ) -> (SimDuration, Result<NetworkId, VmFailure>) {
        let mut lost = SimDuration::ZERO;
        for network in self.migration_networks() {
            if self.cluster_path(from, to, network) && self.cluster_path(to, from, network) {
                let has_smb = self.binds_smb([from, to], network);
                return (lost, if has_smb { Ok(network) } else { Err(VmFailure::NoMicrosoftClient) });
            }
            if self.cluster_nic(to, network).is_some_and(|nic| self.shows_link(nic)) {
                lost += timing::MIGRATION_CONNECT;
            }
        }
        (lost, Err(VmFailure::NoNetwork))
    }

    /// The lists after Live Migration Settings has ticked these networks. With none ticked, the cluster chooses again.
    pub(crate) fn with_selected_networks(&self, ticked: &[NetworkId]) -> MigrationNetworks {
        let order = self.with_merged_switches(ticked);
        let known = self.cluster().into_iter().flat_map(|cluster| cluster.networks.keys().copied());
        MigrationNetworks {
            excluded: known.filter(|it| !order.is_empty() && !order.contains(it)).collect(),
            order,
        }
    }

    /// The lists after one of them is replaced.
    pub(crate) fn with_migration_list(
        &self,
        list: MigrationList,
        networks: &[NetworkId],
    ) -> MigrationNetworks {
        let old = self.cluster().map(|cluster| cluster.migration.clone()).unwrap_or_default();
        match list {
            MigrationList::Order => MigrationNetworks { order: self.with_merged_switches(networks), ..old },
            MigrationList::Excluded => {
                MigrationNetworks { excluded: self.with_merged_switches(networks), ..old }
            }
        }
    }

    /// The cluster lists whole subnets, and a subnet may lie on several switches.
    fn with_merged_switches(&self, networks: &[NetworkId]) -> Vec<NetworkId> {
        let mut all = Vec::new();
        for switch in networks.iter().flat_map(|it| self.switches_merged_with(*it)) {
            if !all.contains(&switch) {
                all.push(switch);
            }
        }
        all
    }

    pub(crate) fn admit_migration_networks(
        &self,
        named: &[NetworkId],
        new: &MigrationNetworks,
    ) -> Result<(), Refusal> {
        let cluster = self.cluster().ok_or(Refusal::NoCluster)?;
        for (index, id) in named.iter().enumerate() {
            let name = &self.networks.get(*id).ok_or(Refusal::Gone)?.name;
            if !cluster.networks.contains_key(id) {
                return Err(Refusal::NetworkNotForCluster(name.clone()));
            }
            if named[..index].contains(id) {
                return Err(Refusal::NamedTwice(name.clone()));
            }
        }
        if cluster.migration == *new { Err(Refusal::AlreadySo) } else { Ok(()) }
    }

    /// Migrations under way stay on the network they have, unless SMB chooses it.
    pub(crate) fn set_migration_networks(&mut self, new: MigrationNetworks, cx: &mut Cx<'_>) {
        let is_default = new == MigrationNetworks::default();
        self.cluster_mut().migration = new;
        cx.emit(Event::MigrationNetworksSet((!is_default).then(|| self.migration_networks())));
        if self.migrations.values().any(|it| it.ended.is_none() && it.transport == Transport::Smb) {
            self.schedule_rate_update(cx);
        }
    }
}
