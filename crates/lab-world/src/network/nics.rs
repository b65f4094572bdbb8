//! Network adapters, indexed by host because every message looks up two of them.

use std::net::Ipv4Addr;
use std::ops::{Deref, Index};

use lab_units::map::{Map, Set};
use lab_units::{Arena, HostId, NetworkId, NicId, Shared};

use crate::state::Nic;

impl Nic {
    /// False for an adapter that a team or a virtual switch has taken over, and for a new virtual adapter of a host.
    pub fn has_address(&self) -> bool {
        !self.address.as_str().is_empty()
    }
}

/// All NICs. A NIC never moves to another machine.
#[derive(Clone, Debug, Default)]
pub struct Nics {
    all: Arena<NicId, Nic>,
    /// Indexed by host; each list is in the order of ids.
    of_host: Shared<Vec<Vec<NicId>>>,
    /// The adapters that are not their host's first in their subnet. Cached, so that messages need not parse addresses.
    pub(super) additional: Shared<Set<NicId>>,
    /// The adapters that were given an address outside the subnet of their switch, each with its own subnet. They have
    /// no router.
    pub(super) stray: Shared<Map<NicId, Ipv4Addr>>,
}

impl Nics {
    /// Adds a NIC under the next id.
    pub(super) fn insert(&mut self, nic: Nic) -> NicId {
        let host = nic.host.0 as usize;
        let id = self.all.insert(nic);
        if self.of_host.len() <= host {
            self.of_host.resize(host + 1, Vec::new());
        }
        self.of_host[host].push(id);
        id
    }

    /// Uses up the next id without a NIC.
    pub(super) fn skip(&mut self) -> NicId {
        self.all.skip()
    }

    pub(super) fn remove(&mut self, id: NicId) {
        if let Some(nic) = self.all.remove(id) {
            self.of_host[nic.host.0 as usize].retain(|other| *other != id);
        }
    }

    /// Removes all NICs of a host.
    pub(super) fn remove_of(&mut self, host: HostId) {
        for id in self.of_host.get_mut(host.0 as usize).map(std::mem::take).into_iter().flatten() {
            self.all.remove(id);
        }
    }

    pub(crate) fn of(&self, host: HostId) -> impl Iterator<Item = &Nic> {
        self.ids_of(host).map(|id| &self.all[id])
    }

    pub fn ids_of(&self, host: HostId) -> impl Iterator<Item = NicId> {
        self.of_host.get(host.0 as usize).into_iter().flatten().copied()
    }

    /// Mutable access to a NIC. Its host must not be changed.
    pub(super) fn change(&mut self, id: NicId) -> &mut Nic {
        &mut self.all[id]
    }

    /// The first enabled NIC with an address that `host` has on `network`.
    pub(crate) fn on(&self, host: HostId, network: NetworkId) -> Option<NicId> {
        let fits = |id: &NicId| {
            self.all.get(*id).is_some_and(|nic| nic.network == network && nic.enabled && nic.has_address())
        };
        self.of_host.get(host.0 as usize)?.iter().copied().find(fits)
    }
}

impl Deref for Nics {
    type Target = Arena<NicId, Nic>;

    fn deref(&self) -> &Self::Target {
        &self.all
    }
}

impl Index<NicId> for Nics {
    type Output = Nic;

    fn index(&self, id: NicId) -> &Nic {
        &self.all[id]
    }
}
