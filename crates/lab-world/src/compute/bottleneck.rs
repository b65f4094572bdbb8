//! What limits the rate of a flow: a live migration, the disk I/O of a VM, or replication. No rule reads it.

use std::ops::Range;

use lab_units::map::Map;
use lab_units::{ArrayId, BitsPerSec, HostId, LunId, NicId, VmId};

use super::traffic::{Direction, Flows, Sender, nic_of_port, port};
use crate::host::transport::{Transport, compressed_rate};
use crate::state::Migration;
use crate::world::World;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bottleneck {
    /// The limit in the migration policy.
    BandwidthLimit,
    /// The processors compress no faster.
    Compression,
    /// The flow's TCP connections carry no more, although the ports could.
    OneStream,
    /// The flow fills this physical adapter.
    Port(NicId),
    /// Other traffic takes a third or more of this physical adapter.
    SharedPort(NicId),
    /// The flow fills this member of a team, and does not use the others.
    OneTeamMember(NicId),
    /// The maximum bandwidth of this virtual adapter.
    AdapterMaximum(NicId),
    /// The host's SMB limit for live migration.
    SmbLimit(HostId),
    /// The link between the sites.
    SiteLink,
    /// The queue of this LUN.
    Lun(LunId),
    /// The disks of this array.
    Array(ArrayId),
    /// The total storage throughput of this host.
    HostStorage(HostId),
    /// A shared volume redirects the I/O through the file system of its coordinator node.
    Redirection,
    /// Each write crosses the link between the sites, because the VM runs far from its disks.
    Distance,
    /// Each write waits for a synchronous copy.
    Mirroring,
}

/// A flow that gets less than it could use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Slowdown {
    pub rate: BitsPerSec,
    pub bottleneck: Bottleneck,
    /// The other flow that takes most of the bottleneck, if that is a tenth of it or more.
    pub rival: Option<Rival>,
}

/// A [`Sender`] that can still be named when its flow is over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rival {
    Migration(VmId),
    /// A save, a restore or a storage migration.
    Transfer(VmId),
    Disk(VmId),
    Repair,
    TestTraffic,
    Replication,
}

/// Sharing a rate among paths loses a few bits to rounding.
pub(super) const fn falls_short(rate: BitsPerSec, wanted: BitsPerSec) -> bool {
    rate.0 < wanted.0 - wanted.0 / 100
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
            Self::Lun(_) | Self::Array(_) | Self::HostStorage(_) => "Storage",
            Self::Redirection => "Redirection",
            Self::Distance | Self::Mirroring => "Latency",
        }
    }
}

/// All flows with their rates, and the total rate on each link.
pub(super) struct Loads<'a> {
    world: &'a World,
    all: &'a Flows,
    rates: &'a [BitsPerSec],
    /// The sender of each flow.
    senders: Vec<Sender>,
    on_link: Vec<u64>,
    /// The two senders that take most of each full link, once that is known.
    heaviest: Map<u32, Vec<(Sender, u64)>>,
}

impl World {
    /// Keeps the bottleneck of each migration whose rate is lower than ever before, and of each VM whose disk gets less
    /// than it needs. `rates` are those of the flows.
    pub(super) fn record_bottlenecks(&mut self, all: &Flows, rates: &[BitsPerSec]) {
        let (mut loads, mut found) = (None, Vec::new());
        for (sender, own) in flows_by_sender(all) {
            let rate = BitsPerSec(rates[own.clone()].iter().map(|rate| rate.0).sum());
            let is_news = match sender {
                Sender::Migration(id) => {
                    self.migrations[id].bottleneck.is_none_or(|(lowest, _)| rate < lowest)
                }
                Sender::Load(vm) => falls_short(rate, self.vms[vm].disk_load),
                _ => false,
            };
            if is_news && rate.0 > 0 {
                let loads = loads.get_or_insert_with(|| Loads::of(self, all, rates));
                found.push((sender, loads.slowdown(sender, own)));
            }
        }
        for (sender, slowdown) in found {
            match sender {
                Sender::Migration(id) => {
                    self.compute_part().migrations[id].bottleneck =
                        slowdown.map(|it| (it.rate, it.bottleneck));
                }
                Sender::Load(vm) => self.compute_part().vms[vm].slowdown = slowdown,
                _ => (),
            }
        }
    }
}

/// Each sender with the places of its flows.
pub(super) fn flows_by_sender(all: &Flows) -> impl Iterator<Item = (Sender, Range<usize>)> {
    all.senders.iter().scan(0, |first, &(sender, paths)| {
        let own = *first..*first + paths;
        *first = own.end;
        Some((sender, own))
    })
}

impl<'a> Loads<'a> {
    pub(super) fn of(world: &'a World, all: &'a Flows, rates: &'a [BitsPerSec]) -> Self {
        let mut on_link = vec![0; all.capacities.len()];
        for (flow, rate) in all.flows.iter().zip(rates) {
            // A write that is copied to two nodes crosses its port twice.
            for link in flow.crosses.iter().map(|link| *link as usize) {
                on_link[link] = rate.0.saturating_add(on_link[link]);
            }
        }
        let senders = all.senders.iter().flat_map(|(sender, paths)| std::iter::repeat_n(*sender, *paths));
        Self { world, all, rates, senders: senders.collect(), on_link, heaviest: Map::new() }
    }

    /// `own` are the sender's flows. `None` if it gets all that it asks for.
    pub(super) fn slowdown(&mut self, sender: Sender, own: Range<usize>) -> Option<Slowdown> {
        let rate = BitsPerSec(self.rates[own.clone()].iter().map(|rate| rate.0).sum());
        let is_full = |link: &u32| {
            !falls_short(BitsPerSec(self.on_link[*link as usize]), self.all.capacities[*link as usize])
        };
        let mut full =
            self.all.flows[own.clone()].iter().flat_map(|flow| &flow.crosses).copied().filter(is_full);
        Some(match full.find_map(|link| Some((link, self.bottleneck_at(link, sender, &own)?))) {
            Some((link, bottleneck)) => Slowdown { rate, bottleneck, rival: self.rival_on(link, sender) },
            None => Slowdown { rate, bottleneck: self.own_limit(sender, own.len())?, rival: None },
        })
    }

    fn bottleneck_at(&self, link: u32, sender: Sender, own: &Range<usize>) -> Option<Bottleneck> {
        let Self { world, all, rates, .. } = *self;
        let own_load = |link: u32| -> u64 {
            let crossings = |flow: usize| all.flows[flow].crosses.iter().filter(|it| **it == link).count();
            own.clone().map(|flow| rates[flow].0 * crossings(flow) as u64).sum()
        };
        let is_unused =
            |member| [Direction::Out, Direction::In].iter().all(|way| own_load(port(member, *way)) == 0);
        let (hosts, luns, arrays) =
            (world.storage_link(HostId(0)), world.lun_link(LunId(0)), world.array_link(ArrayId(0)));
        let nic = nic_of_port(link);
        Some(match link {
            _ if all.site_links.contains(&link) => Bottleneck::SiteLink,
            _ if link >= world.first_limit_link() => {
                let ends = match sender {
                    Sender::Migration(id) => Some([world.migrations[id].from, world.migrations[id].to]),
                    _ => None,
                };
                return (world.converged()?.bottleneck)(world, link, ends);
            }
            _ if link >= arrays => Bottleneck::Array(ArrayId(link - arrays)),
            _ if link >= luns => Bottleneck::Lun(LunId(link - luns)),
            _ if link >= hosts => Bottleneck::HostStorage(HostId(link - hosts)),
            _ if own_load(link) <= all.capacities[link as usize].0 / 3 * 2 => Bottleneck::SharedPort(nic),
            _ if world.team_with(nic).is_some_and(|team| team.active().any(is_unused)) => {
                Bottleneck::OneTeamMember(nic)
            }
            _ => Bottleneck::Port(nic),
        })
    }

    /// What limits a sender although every link has room.
    fn own_limit(&self, sender: Sender, paths: usize) -> Option<Bottleneck> {
        let world = self.world;
        match sender {
            Sender::Migration(id) => {
                let Migration { ref copy, transport, transport_limit, .. } = world.migrations[id];
                let demand = copy.as_ref().map(|copy| copy.demand().0);
                Some(match transport {
                    _ if demand < Some(transport_limit.0 * paths as u64) => Bottleneck::BandwidthLimit,
                    Transport::Compression if transport_limit == compressed_rate(&world.rates) => {
                        Bottleneck::Compression
                    }
                    Transport::TcpIp | Transport::Compression | Transport::Smb => Bottleneck::OneStream,
                })
            }
            Sender::Load(vm) => {
                let guest = &world.vms[vm];
                let is_mirrored = || {
                    world
                        .replication()
                        .and_then(|it| it.partnership_under(vm))
                        .is_some_and(|it| it.is_mirroring())
                };
                match () {
                    () if world.is_far_from_storage(vm) => Some(Bottleneck::Distance),
                    () if world.redirection_limit(world.vm_place(vm), guest.home) < guest.disk_load => {
                        Some(Bottleneck::Redirection)
                    }
                    () => is_mirrored().then_some(Bottleneck::Mirroring),
                }
            }
            Sender::Replication(_) => Some(Bottleneck::OneStream),
            Sender::Transfer(_) | Sender::Repair(_) | Sender::Stream(_) => None,
        }
    }

    fn rival_on(&mut self, link: u32, sender: Sender) -> Option<Rival> {
        let Self { world, all, rates, senders, .. } = self;
        let heaviest = self.heaviest.entry(link).or_insert_with(|| {
            let mut users: Vec<(Sender, u64)> = Vec::new();
            for at in (0..all.flows.len()).filter(|at| all.flows[*at].crosses.contains(&link)) {
                match users.last_mut().filter(|it| it.0 == senders[at]) {
                    Some(known) => known.1 += rates[at].0,
                    None => users.push((senders[at], rates[at].0)),
                }
            }
            users.sort_by_key(|it| std::cmp::Reverse(it.1));
            users.truncate(2);
            users
        });
        let (rival, rate) = *heaviest.iter().find(|it| it.0 != sender)?;
        (rate >= all.capacities[link as usize].0 / 10).then(|| match rival {
            Sender::Migration(id) => Rival::Migration(world.migrations[id].vm),
            Sender::Transfer(vm) => Rival::Transfer(vm),
            Sender::Load(vm) => Rival::Disk(vm),
            Sender::Repair(_) => Rival::Repair,
            Sender::Stream(_) => Rival::TestTraffic,
            Sender::Replication(_) => Rival::Replication,
        })
    }
}
