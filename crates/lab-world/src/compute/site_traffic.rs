//! The traffic of replication, and the link that all traffic between the sites crosses (facts: replication S5).

use lab_replica::{Member, Reach, Replication, SiteId, Subject, Transfer};
use lab_units::{ArrayId, BitsPerSec, HostId, NicId};

use super::traffic::{Direction, Flows, Sender, port};
use crate::network::connectivity::payload_of;
use crate::rates::Rates;
use crate::share::{Flow, max_min};
use crate::timing;
use crate::world::World;

/// The ways that the logs of Hyper-V Replica take, while no other traffic uses them. Their rates can then be computed
/// alone, which keeps a cycle cheap in a lab with hundreds of busy VMs.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Routes {
    links: Vec<([HostId; 2], Vec<u32>)>,
    capacities: Vec<BitsPerSec>,
}

impl Routes {
    pub(crate) fn if_unshared(world: &World, model: &Replication, all: &Flows) -> Option<Self> {
        if world.is_converged() || !model.partnerships.is_empty() {
            return None;
        }
        let mut links: Vec<([HostId; 2], Vec<u32>)> = Vec::new();
        for contact in model.pairs().map(|it| it.contact).filter(|it| it.reach == Reach::Open) {
            let ends = [contact.from, contact.to];
            if links.iter().all(|it| it.0 != ends) {
                let mut path = world.replication_path(ends)?;
                world.add_site_links(model, all.site_links.start, &mut path);
                links.push((ends, path));
            }
        }
        let senders = all.senders.iter().flat_map(|(sender, paths)| std::iter::repeat_n(sender, *paths));
        let mut others = senders.zip(&all.flows).filter(|it| !matches!(it.0, Sender::Replication(_)));
        let is_shared = others
            .any(|(_, flow)| links.iter().any(|it| it.1.iter().any(|link| flow.crosses.contains(link))));
        (!is_shared).then(|| Self { links, capacities: all.capacities.clone() })
    }

    /// Returns false, and sets nothing, if a transfer takes another way.
    pub(crate) fn set_rates(&self, model: &mut Replication) -> bool {
        let transfers = model.transfers();
        let flow = |transfer: &Transfer| {
            let (_, links) = self.links.iter().find(|it| it.0 == [transfer.from, transfer.to])?;
            Some(Flow { crosses: links.clone(), wants: demand_of(transfer) })
        };
        let Some(flows) = transfers.iter().map(flow).collect::<Option<Vec<_>>>() else { return false };
        let rates = if flows.is_empty() { Vec::new() } else { max_min(&flows, &self.capacities) };
        model.set_rates(&|subject| {
            transfers.iter().zip(&rates).find(|it| it.0.subject == subject).map_or(BitsPerSec(0), |it| *it.1)
        });
        true
    }
}

pub(crate) fn rates_by_sender(all: &Flows, rates: &[BitsPerSec]) -> Vec<(Sender, BitsPerSec)> {
    let mut rates = rates.iter();
    all.senders
        .iter()
        .map(|(sender, paths)| (*sender, BitsPerSec(rates.by_ref().take(*paths).map(|it| it.0).sum())))
        .collect()
}

/// A log is one TCP stream, and a block copy is as fast as its LUN (facts: replication A10).
fn demand_of(transfer: &Transfer) -> BitsPerSec {
    transfer.demand.unwrap_or(match transfer.subject {
        Subject::Vm(_) => Rates::DEFAULT.stream,
        Subject::Volume(_) => timing::LUN_RATE,
    })
}

impl World {
    /// The network that carries replication between two hosts: the oldest that connects them.
    pub fn replication_network(&self, from: HostId, to: HostId) -> Option<lab_units::NetworkId> {
        self.network_between(from, to)
    }

    fn replication_path(&self, [from, to]: [HostId; 2]) -> Option<Vec<u32>> {
        self.tcp_path(from, to, self.replication_network(from, to)?, 0).pop()
    }

    pub(crate) fn add_site_flows(&self, all: &mut Flows) {
        let Some(model) = self.replication() else { return };
        for it in model.partnerships.iter().filter(|it| it.is_mirroring()) {
            let wire = self.replication_path([it.contact.from, it.contact.to]).unwrap_or_default();
            let senders =
                all.senders.iter().flat_map(|(sender, paths)| std::iter::repeat_n((*sender, *paths), *paths));
            for ((sender, paths), flow) in senders.zip(&mut all.flows) {
                if matches!(sender, Sender::Load(vm) if it.vms.contains(&vm)) {
                    flow.crosses.extend(&wire);
                    flow.wants = flow.wants.min(BitsPerSec(it.write_limit().0 / paths as u64));
                }
            }
        }
        for transfer in model.transfers() {
            let paths = Vec::from_iter(self.replication_path([transfer.from, transfer.to]));
            all.add(Sender::Replication(transfer.subject), paths, demand_of(&transfer));
        }
        let first = all.capacities.len() as u32;
        all.capacities.extend([payload_of(model.link.bandwidth); 2]);
        all.site_links = first..first + 2;
        all.flows.iter_mut().for_each(|flow| self.add_site_links(model, first, &mut flow.crosses));
    }

    /// Adds the link for each hop of a path that leaves a site. The link from the first site is `first`.
    fn add_site_links(&self, model: &Replication, first: u32, path: &mut Vec<u32>) {
        let site = |host| model.site_of(Member::Host(self.host_under(host)));
        let (ports, arrays) = (self.storage_link(HostId(0)), self.array_link(ArrayId(0)));
        let (mut from, mut crossed) = (None, Vec::new());
        for &link in path.iter() {
            let nic = NicId(link / 2);
            let to = match link {
                _ if link < ports && link == port(nic, Direction::In) => site(self.nics[nic].host),
                _ if (arrays..self.first_limit_link()).contains(&link) => {
                    model.site_of(Member::Array(ArrayId(link - arrays)))
                }
                _ if link < self.storage_link(self.hosts.next_id()) => {
                    from = site(if link < ports { self.nics[nic].host } else { HostId(link - ports) });
                    continue;
                }
                _ => continue,
            };
            crossed
                .extend(from.zip(to).filter(|(from, to)| from != to).map(|(SiteId(from), _)| first + from));
        }
        path.extend(crossed);
    }
}
