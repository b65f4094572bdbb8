//! The traffic of Storage Spaces Direct between nodes (facts: s2d V13, J8).

use lab_units::{BitsPerSec, HostId, LunId};

use super::multichannel::in_series;
use super::traffic::Direction;
use crate::converged::SmbCategory;
use crate::spaces::Paths;
use crate::world::World;

impl World {
    /// A write goes to the coordinator of a ReFS volume, and from there to the other copies. They lie on other nodes
    /// for each slab, so there is one path for each node. Assumed: one copy is local, and serves the reads.
    pub(crate) fn paths_to_copies(&self, host: HostId, lun: LunId, direction: Direction) -> Paths {
        let redirected = self
            .csvs
            .iter()
            .find(|(id, it)| it.lun == lun && (self.luns[lun].is_refs() || self.is_redirected(*id)));
        let writer = redirected.and_then(|(_, csv)| csv.coordinator).unwrap_or(host);
        if direction == Direction::In {
            return self.hop(writer, host);
        }
        let Some(volume) = self.virtual_disk(lun) else { return Vec::new() };
        let first = self.hop(host, writer);
        // A write waits for a peer that answers but whose large frames are lost (facts: networks A7).
        let answers = |peer| !self.smb_channels(writer, peer, SmbCategory::Default).is_empty();
        let hop = |peer| Some(self.hop(writer, peer)).filter(|it| !it.is_empty() || answers(peer));
        let hops: Vec<_> = self.storage_peers(writer).filter_map(hop).collect();
        let copies = (volume.tiers[0].layout.outer.tolerance as usize).min(hops.len());
        let paths = |turn| {
            in_series(&hops.iter().cycle().skip(turn).take(copies).chain([&first]).collect::<Vec<_>>())
        };
        (0..hops.len().max(1)).flat_map(paths).collect()
    }

    /// For each node that receives copies: a path from every other node, and what its drives could take.
    pub(crate) fn repair_streams(&self) -> Vec<(HostId, Paths, BitsPerSec)> {
        let stream = |(host, wants)| {
            // A nested volume can be repaired within its last node.
            let alone = self.storage_peers(host).next().is_none().then_some(host);
            (
                host,
                self.storage_peers(host).chain(alone).flat_map(|peer| self.hop(peer, host)).collect(),
                wants,
            )
        };
        self.spaces().into_iter().flat_map(|spaces| spaces.repair_demand()).map(stream).collect()
    }

    /// The other nodes with drives that work.
    pub fn storage_peers(&self, host: HostId) -> impl Iterator<Item = HostId> {
        self.spaces().into_iter().flat_map(move |spaces| {
            let serves =
                |peer: HostId| spaces.drives_of(peer).any(|drive| drive.is_pooled() && spaces.works(drive));
            spaces.nodes.iter().map(|node| node.host).filter(move |peer| *peer != host && serves(*peer))
        })
    }

    /// The network that carries copies between two nodes.
    pub fn storage_network(&self, from: HostId, to: HostId) -> Option<lab_units::NetworkId> {
        self.working_network(from, to)
    }

    fn hop(&self, from: HostId, to: HostId) -> Paths {
        if from == to {
            return vec![Vec::new()];
        }
        self.storage_network(from, to)
            .map_or_else(Vec::new, |it| self.smb_paths(from, to, it, SmbCategory::Default))
    }
}
