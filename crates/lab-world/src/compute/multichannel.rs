//! SMB Multichannel: one transfer over all the fastest adapters (facts: networks B4). Assumed: all adapters have RSS.

use lab_cluster::host_rules;
use lab_units::{BitsPerSec, HostId, NetworkId, NicId};

use super::traffic::{Direction, port};
use crate::converged::SmbCategory;
use crate::spaces::Paths;
use crate::state::NetworkRole;
use crate::world::World;

impl World {
    /// The pairs of adapters that SMB uses between two machines. The cluster's own traffic keeps off the networks of
    /// clients unless they are faster. A live migration takes the fastest networks that are ticked for it, and any
    /// equal one without clients.
    pub fn smb_channels(&self, from: HostId, to: HostId, category: SmbCategory) -> Vec<(NicId, NicId)> {
        let cluster = self.cluster_of(from).filter(|it| self.cluster_of(to) == Some(*it));
        let Some(cluster) = cluster.and_then(|it| self.clusters.get(it)) else {
            return self.fastest_channels(from, to, &|_| true);
        };
        let role = |network| cluster.networks.get(&network).map_or(NetworkRole::None, |role| *role);
        let is_open = |nic: NicId| {
            role(self.nics[nic].network) != NetworkRole::None && !self.is_ignored_by_cluster(nic)
        };
        let is_private = |nic: NicId| role(self.nics[nic].network) == NetworkRole::ClusterOnly;
        if category == SmbCategory::LiveMigration {
            let is_ticked = |nic: NicId| !cluster.migration.excluded.contains(&self.nics[nic].network);
            let ticked = self.fastest_channels(from, to, &|nic| is_open(nic) && is_ticked(nic));
            let speed = ticked.first().map(|channel| self.speed_of_channel(channel));
            let is_equal = |nic| is_private(nic) && Some(self.speed_of(nic)) == speed;
            return self.fastest_channels(from, to, &|nic| is_open(nic) && (is_ticked(nic) || is_equal(nic)));
        }
        let mut all = self.fastest_channels(from, to, &is_open);
        if all.iter().any(|(nic, _)| is_private(*nic)) {
            all.retain(|(nic, _)| is_private(*nic));
        }
        all
    }

    fn fastest_channels(
        &self,
        from: HostId,
        to: HostId,
        is_open: &dyn Fn(NicId) -> bool,
    ) -> Vec<(NicId, NicId)> {
        let speaks_smb = |id: &NicId| {
            let nic = &self.nics[*id];
            nic.enabled && nic.has_address() && nic.client && nic.sharing && is_open(*id)
        };
        let mut all: Vec<(NicId, NicId)> = Vec::new();
        for own in self.nics.ids_of(from).filter(speaks_smb) {
            let peers = self.nics.ids_of(to).filter(|peer| speaks_smb(peer) && self.talk(own, *peer));
            let least_used = peers.min_by_key(|peer| all.iter().filter(|it| it.1 == *peer).count());
            all.extend(least_used.map(|peer| (own, peer)));
        }
        // Assumed: SMB gives up a channel that loses its large frames, if it has another (facts: networks A7).
        let passes_data =
            |it: &(NicId, NicId)| !self.paths_of_channel(*it, 0, Some(SmbCategory::Default)).is_empty();
        if self.is_converged() && all.iter().any(passes_data) {
            all.retain(passes_data);
        }
        let best = all.iter().map(|it| self.speed_of_channel(it)).max();
        all.retain(|it| Some(self.speed_of_channel(it)) == best);
        all
    }

    fn speed_of_channel(&self, (own, peer): &(NicId, NicId)) -> BitsPerSec {
        self.speed_of(*own).min(self.speed_of(*peer))
    }

    fn speed_of(&self, nic: NicId) -> BitsPerSec {
        self.converged().map_or(self.networks[self.nics[nic].network].bandwidth, |it| (it.speed)(self, nic))
    }

    /// One path for each channel. Before Multichannel, and where it finds none, the one over `network`.
    pub(super) fn smb_paths(
        &self,
        from: HostId,
        to: HostId,
        network: NetworkId,
        category: SmbCategory,
    ) -> Paths {
        let has_it =
            [from, to].iter().all(|it| host_rules(self.hosts[*it].version).smb_and_storage_migration);
        let mut channels = if has_it { self.smb_channels(from, to, category) } else { Vec::new() };
        if channels.is_empty() {
            channels.extend(self.channel_on(from, to, network));
        }
        channels.into_iter().flat_map(|channel| self.paths_of_channel(channel, 0, Some(category))).collect()
    }

    /// The path of the TCP connection with this number; none if the network is cut, one way or the other.
    pub(super) fn tcp_path(&self, from: HostId, to: HostId, network: NetworkId, number: u32) -> Paths {
        self.channel_on(from, to, network).map_or_else(Vec::new, |it| self.paths_of_channel(it, number, None))
    }

    fn channel_on(&self, from: HostId, to: HostId, network: NetworkId) -> Option<(NicId, NicId)> {
        self.nic_on(from, network).zip(self.nic_on(to, network)).filter(|(own, peer)| self.talk(*own, *peer))
    }

    fn paths_of_channel(&self, (from, to): (NicId, NicId), number: u32, smb: Option<SmbCategory>) -> Paths {
        match self.converged() {
            Some(hooks) => (hooks.connect)(self, from, to, number, smb),
            None => vec![vec![port(from, Direction::Out), port(to, Direction::In)]],
        }
    }
}

/// Paths that cross one path of each leg, paired in turn. None if a leg has none.
pub(super) fn in_series(legs: &[&Paths]) -> Paths {
    let lengths = || legs.iter().map(|leg| leg.len());
    let count = if lengths().any(|it| it == 0) { 0 } else { lengths().max().unwrap_or(0) };
    (0..count).map(|turn| legs.iter().flat_map(|leg| &leg[turn % leg.len()]).copied().collect()).collect()
}
