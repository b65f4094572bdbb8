//! The traffic of replication, and the link that all traffic between the sites crosses (facts: replication S5).

use lab_kernel::SimDuration;
use lab_replica::{Member, Reach, Replication, SiteId, Subject, Transfer, write_limit};
use lab_units::map::{Map, Set};
use lab_units::{ArrayId, BitsPerSec, HostId, NicId, VmId};

use super::traffic::{Direction, Flows, Sender, port};
use crate::network::connectivity::payload_of;
use crate::share::{Flow, max_min};
use crate::timing;
use crate::world::World;

/// The initial copy of one VM takes a tenth of the bandwidth, but at least this rate (facts: replication A11).
const INITIAL_COPY_DIVISOR: u64 = 10;
const SLOWEST_INITIAL_COPY: BitsPerSec = BitsPerSec::mega(100);

/// The ways that the logs of Hyper-V Replica take, while no other traffic uses them. Their rates can then be computed
/// alone, which keeps a cycle cheap in a lab with hundreds of busy VMs.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Routes {
    links: Vec<([HostId; 2], Vec<u32>)>,
    /// For each VM in its initial copy, the link of its storage and the rate of the copy.
    initial_copies: Map<VmId, (u32, BitsPerSec)>,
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
        let copies = model.pairs().filter(|it| it.is_in_initial_copy() && it.contact.reach == Reach::Open);
        let initial_copies: Map<_, _> = copies
            .map(|it| {
                (it.primary, world.initial_copy_limits(model, it.primary, [it.contact.from, it.contact.to]))
            })
            .collect();
        let wires = links.iter().flat_map(|it| it.1.iter().copied());
        let used = Set::from_iter(wires.chain(initial_copies.values().map(|it| it.0)));
        let senders = all.senders.iter().flat_map(|(sender, paths)| std::iter::repeat_n(sender, *paths));
        let mut others = senders.zip(&all.flows).filter(|it| !matches!(it.0, Sender::Replication(_)));
        let is_shared = others.any(|(_, flow)| flow.crosses.iter().any(|link| used.contains(link)));
        (!is_shared).then(|| Self { links, initial_copies, capacities: all.capacities.clone() })
    }

    /// Returns false, and sets nothing, if a transfer takes another way.
    pub(crate) fn set_rates(&self, model: &mut Replication) -> bool {
        let transfers = model.transfers();
        let flow = |transfer: &Transfer| {
            let (_, links) = self.links.iter().find(|it| it.0 == [transfer.from, transfer.to])?;
            let mut flow = Flow { crosses: links.clone(), wants: demand_of(transfer) };
            if let (Subject::Vm(vm), true) = (transfer.subject, transfer.is_initial_copy) {
                let (storage, rate) = *self.initial_copies.get(&vm)?;
                flow.crosses.push(storage);
                flow.wants = rate;
            }
            Some(flow)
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

/// A log or a block copy is as fast as a LUN (facts: replication A10).
fn demand_of(transfer: &Transfer) -> BitsPerSec {
    transfer.demand.unwrap_or(timing::LUN_RATE)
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
        self.delay_writes(model, all);
        for transfer in model.transfers() {
            let ends = [transfer.from, transfer.to];
            let (mut path, mut wants) = (self.replication_path(ends), demand_of(&transfer));
            if let (Subject::Vm(vm), true) = (transfer.subject, transfer.is_initial_copy) {
                let (storage, rate) = self.initial_copy_limits(model, vm, ends);
                path.iter_mut().for_each(|it| it.push(storage));
                wants = rate;
            }
            all.add(Sender::Replication(transfer.subject), Vec::from_iter(path), wants);
        }
        let first = all.capacities.len() as u32;
        all.capacities.extend([payload_of(model.link.bandwidth); 2]);
        all.site_links = first..first + 2;
        all.flows.iter_mut().for_each(|flow| self.add_site_links(model, first, &mut flow.crosses));
    }

    /// The link of the storage that the initial copy of a VM reads, and its highest rate (facts: replication A11).
    fn initial_copy_limits(
        &self,
        model: &Replication,
        vm: VmId,
        [from, to]: [HostId; 2],
    ) -> (u32, BitsPerSec) {
        let network = self.replication_network(from, to).map(|it| self.networks[it].bandwidth);
        let link = model.are_apart(Member::Host(from), Member::Host(to)).then_some(model.link.bandwidth);
        let bandwidth = network.into_iter().chain(link).min().unwrap_or_default();
        let lun = self.vms.get(vm).and_then(|it| self.lun_of(it));
        let storage = lun.map_or_else(|| self.storage_link(from), |it| self.lun_link(it));
        (storage, BitsPerSec(bandwidth.0 / INITIAL_COPY_DIVISOR).max(SLOWEST_INITIAL_COPY))
    }

    /// True if the disks of a VM are in the other site than its host.
    pub fn is_far_from_storage(&self, vm: VmId) -> bool {
        let Some(model) = self.replication() else { return false };
        let array = self.lun_of(&self.vms[vm]).map(|lun| Member::Array(self.luns[lun].array));
        array.is_some_and(|it| model.are_apart(Member::Host(self.host_under(self.vm_place(vm))), it))
    }

    /// A guest waits for each write, so every round trip slows it: the one to a synchronous copy, and the one to storage
    /// in the other site (facts: replication S5, A8).
    fn delay_writes(&self, model: &Replication, all: &mut Flows) {
        let mirrored = model.partnerships.iter().filter(|it| it.is_mirroring());
        let mirrors = Vec::from_iter(
            mirrored
                .map(|it| (it, self.replication_path([it.contact.from, it.contact.to]).unwrap_or_default())),
        );
        let senders =
            all.senders.iter().flat_map(|(sender, paths)| std::iter::repeat_n((*sender, *paths), *paths));
        for ((sender, paths), flow) in senders.zip(&mut all.flows) {
            let Sender::Load(vm) = sender else { continue };
            let mut latency =
                if self.is_far_from_storage(vm) { model.link.round_trip } else { SimDuration::ZERO };
            if let Some((partnership, wire)) = mirrors.iter().find(|it| it.0.vms.contains(&vm)) {
                flow.crosses.extend(wire);
                latency += partnership.write_latency();
            }
            if !latency.is_zero() {
                flow.wants = flow.wants.min(BitsPerSec(write_limit(latency).0 / paths as u64));
            }
        }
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
