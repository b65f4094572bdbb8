//! Who sends how much through which port, for those who show or check it.

use lab_units::{BitsPerSec, MigrationId, NicId};

use super::bottleneck::{Loads, Slowdown, flows_by_sender};
use super::traffic::{Direction, Flows, PortUse, Sender, port};
use crate::converged::Endpoint;
use crate::share::Flow;
use crate::world::World;

/// All traffic at one moment.
pub struct Traffic<'a> {
    world: &'a World,
    all: Flows,
    rates: Vec<BitsPerSec>,
}

/// One sender's part of a port.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PortShare {
    pub sender: Sender,
    /// The adapter that it sends from. Known only on the way out, and only in a lab that [`World::is_converged`].
    pub adapter: Option<Endpoint>,
    pub rate: BitsPerSec,
}

impl World {
    pub fn traffic(&self) -> Traffic<'_> {
        let all = self.flows();
        Traffic { world: self, rates: self.rates(&all), all }
    }

    /// The traffic as it would be if no live migration sent anything.
    pub fn traffic_without_migrations(&self) -> Traffic<'_> {
        let mut all = self.flows();
        let senders = all.senders.iter().flat_map(|(sender, paths)| std::iter::repeat_n(*sender, *paths));
        for (_, flow) in senders.zip(&mut all.flows).filter(|it| matches!(it.0, Sender::Migration(_))) {
            flow.wants = BitsPerSec(0);
        }
        Traffic { world: self, rates: self.rates(&all), all }
    }

    /// A migration's first outgoing and incoming port with all their users, or `None` if it has no path.
    pub fn ports_of(&self, id: MigrationId) -> Option<[PortUse; 2]> {
        let traffic = self.traffic();
        let used = |direction| {
            let nic = *traffic.ports_of(Sender::Migration(id), direction).first()?;
            let senders =
                traffic.through(nic, direction).into_iter().map(|it| (it.sender, it.rate)).collect();
            Some(PortUse { host: self.nics[nic].host, capacity: traffic.capacity(nic), senders })
        };
        Some([used(Direction::Out)?, used(Direction::In)?])
    }
}

impl Traffic<'_> {
    fn flows(&self) -> impl Iterator<Item = (Sender, &Flow, BitsPerSec)> {
        let senders =
            self.all.senders.iter().flat_map(|(sender, paths)| std::iter::repeat_n(*sender, *paths));
        senders.zip(&self.all.flows).zip(&self.rates).map(|((sender, flow), rate)| (sender, flow, *rate))
    }

    pub fn rate_of(&self, sender: Sender) -> BitsPerSec {
        BitsPerSec(self.flows().filter(|it| it.0 == sender).map(|it| it.2.0).sum())
    }

    /// What limits a sender. `None` if it has no path, or if nothing does.
    pub fn slowdown(&self, sender: Sender) -> Option<Slowdown> {
        let (_, own) = flows_by_sender(&self.all).find(|it| it.0 == sender && !it.1.is_empty())?;
        Loads::of(self.world, &self.all, &self.rates).slowdown(sender, own)
    }

    /// What a physical adapter can carry each way, after protocol overhead.
    pub fn capacity(&self, nic: NicId) -> BitsPerSec {
        self.all.capacities[port(nic, Direction::Out) as usize]
    }

    /// The physical adapters by which a sender's traffic leaves or enters hosts.
    pub fn ports_of(&self, sender: Sender, direction: Direction) -> Vec<NicId> {
        let links: Vec<u32> =
            self.flows().filter(|it| it.0 == sender).flat_map(|it| &it.1.crosses).copied().collect();
        self.world.nics.ids().filter(|nic| links.contains(&port(*nic, direction))).collect()
    }

    /// What goes through a physical adapter, one way. A write that is copied to two nodes counts twice.
    pub fn through(&self, nic: NicId, direction: Direction) -> Vec<PortShare> {
        let mut all: Vec<PortShare> = Vec::new();
        for (sender, flow, rate) in self.flows().filter(|it| it.2.0 > 0) {
            for at in (0..flow.crosses.len()).filter(|at| flow.crosses[*at] == port(nic, direction)) {
                let adapter = flow.crosses[..at].last().and_then(|link| self.world.endpoint_of_link(*link));
                match all.iter_mut().find(|it| it.sender == sender && it.adapter == adapter) {
                    Some(known) => known.rate.0 += rate.0,
                    None => all.push(PortShare { sender, adapter, rate }),
                }
            }
        }
        all
    }
}
