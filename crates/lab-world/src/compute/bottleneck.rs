//! What limits the rate of a live migration. It is recorded with the migration, and no rule reads it.

use std::ops::Range;

use lab_units::{BitsPerSec, HostId, MigrationId, NicId};

use super::traffic::{Direction, Flows, Sender, nic_of_port, port};
use crate::host::transport::Transport;
use crate::world::World;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bottleneck {
    /// The limit in the migration policy.
    BandwidthLimit,
    /// The processors compress no faster.
    Compression,
    /// The migration's TCP connections carry no more, although the ports could.
    OneStream,
    /// The migration fills this physical adapter.
    Port(NicId),
    /// Other traffic takes a third or more of this physical adapter.
    SharedPort(NicId),
    /// The migration fills this member of a team, and does not use the others.
    OneTeamMember(NicId),
    /// The maximum bandwidth of this virtual adapter.
    AdapterMaximum(NicId),
    /// The host's SMB limit for live migration.
    SmbLimit(HostId),
    /// The link between the sites.
    SiteLink,
}

impl Bottleneck {
    /// The value of `LimitedBy` in the console.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Port(_) | Self::OneTeamMember(_) | Self::SiteLink => "Link",
            Self::SharedPort(_) => "OtherTraffic",
            Self::OneStream => "OneStream",
            Self::Compression => "Compression",
            Self::BandwidthLimit | Self::AdapterMaximum(_) | Self::SmbLimit(_) => "Cap",
        }
    }
}

impl World {
    /// Keeps the bottleneck of each migration whose rate is lower than ever before. `rates` are those of the flows.
    pub(super) fn record_bottlenecks(&mut self, all: &Flows, rates: &[BitsPerSec]) {
        let mut loads = vec![0; all.capacities.len()];
        for (flow, rate) in all.flows.iter().zip(rates) {
            // A write that is copied to two nodes crosses its port twice.
            for link in flow.crosses.iter().map(|link| *link as usize) {
                loads[link] = rate.0.saturating_add(loads[link]);
            }
        }
        let mut first = 0;
        for &(sender, paths) in &all.senders {
            let own = first..first + paths;
            first = own.end;
            let Sender::Migration(id) = sender else { continue };
            let rate = BitsPerSec(rates[own.clone()].iter().map(|rate| rate.0).sum());
            if rate.0 > 0 && self.migrations[id].bottleneck.is_none_or(|(lowest, _)| rate < lowest) {
                let bottleneck = self.find_bottleneck(id, all, rates, &loads, own);
                self.compute_part().migrations[id].bottleneck = Some((rate, bottleneck));
            }
        }
    }

    /// `own` are the migration's flows, and `loads` has the total rate on each link.
    fn find_bottleneck(
        &self,
        id: MigrationId,
        all: &Flows,
        rates: &[BitsPerSec],
        loads: &[u64],
        own: Range<usize>,
    ) -> Bottleneck {
        let migration = &self.migrations[id];
        let own_load = |link: u32| -> u64 {
            let crossings = |flow: usize| all.flows[flow].crosses.iter().filter(|it| **it == link).count();
            own.clone().map(|flow| rates[flow].0 * crossings(flow) as u64).sum()
        };
        // Sharing a link loses a few bits to rounding.
        let is_full = |link: &u32| loads[*link as usize] >= all.capacities[*link as usize].0 / 100 * 99;
        let ports = |nic| [Direction::Out, Direction::In].map(|way| port(nic, way));
        let is_unused = |member| ports(member).iter().all(|link| own_load(*link) == 0);
        let of_link = |link: u32| {
            if all.site_links.contains(&link) {
                return Some(Bottleneck::SiteLink);
            }
            let nic = nic_of_port(link);
            if !self.nics.contains(nic) {
                return (self.converged()?.bottleneck)(self, link, [migration.from, migration.to]);
            }
            Some(match self.team_with(nic) {
                _ if own_load(link) <= all.capacities[link as usize].0 / 3 * 2 => Bottleneck::SharedPort(nic),
                Some(team) if team.active().any(is_unused) => Bottleneck::OneTeamMember(nic),
                Some(_) | None => Bottleneck::Port(nic),
            })
        };
        let links = all.flows[own.clone()].iter().flat_map(|flow| &flow.crosses).copied();
        let demand = migration.copy.as_ref().map(|copy| copy.demand().0);
        links.filter(is_full).find_map(of_link).unwrap_or(match migration.transport {
            _ if demand < Some(migration.transport_limit.0 * own.len() as u64) => Bottleneck::BandwidthLimit,
            Transport::Compression if migration.transport_limit != self.rates.stream => {
                Bottleneck::Compression
            }
            Transport::TcpIp | Transport::Compression | Transport::Smb => Bottleneck::OneStream,
        })
    }
}
