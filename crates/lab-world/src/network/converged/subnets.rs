//! Several subnets on the same physical switches (facts: networks A5).
//!
//! Assumed: once a team has members on two switches, these are linked, and that link is never full and never fails.

use lab_units::{Name, NetworkId, NicId};

use super::Team;
use super::vlans::UNTAGGED;
use crate::limits::{Limit, admit_count};
use crate::network::Subnet;
use crate::network::connectivity::admit_address;
use crate::refusal::Refusal;
use crate::state::Network;
use crate::world::World;

impl World {
    /// True for a subnet of virtual adapters, which is no physical switch.
    pub fn is_carried(&self, network: NetworkId) -> bool {
        self.switching.carried.iter().any(|(it, _)| *it == network)
    }

    /// The first of the linked physical switches that this network is one of, or is carried by.
    pub fn lan_of(&self, network: NetworkId) -> NetworkId {
        let follow = |pairs: &[(NetworkId, NetworkId)], from| {
            pairs.iter().find(|it| it.0 == from).map_or(from, |it| it.1)
        };
        follow(&self.switching.linked, follow(&self.switching.carried, network))
    }

    /// The physical switches and carried subnets that belong together with this one.
    pub fn networks_beside(&self, network: NetworkId) -> impl Iterator<Item = NetworkId> {
        self.networks.ids().filter(move |it| self.lan_of(*it) == self.lan_of(network))
    }

    /// The physical switches that the members of a team are plugged into.
    pub fn switches_under(&self, team: &Team) -> Vec<NetworkId> {
        self.networks.ids().filter(|id| team.members.iter().any(|it| self.nics[*it].network == *id)).collect()
    }

    pub(super) fn link_switches(&mut self, one: NetworkId, other: NetworkId) {
        let (one, other) = (self.lan_of(one), self.lan_of(other));
        if one == other {
            return;
        }
        let (first, later) = (one.min(other), one.max(other));
        let linked = &mut self.network_part().switching.linked;
        linked.iter_mut().filter(|it| it.1 == later).for_each(|it| it.1 = first);
        linked.push((later, first));
        let on_teams = |nic: &NicId| !self.is_physical(*nic) && self.lan_of(self.nics[*nic].network) == first;
        for nic in self.nics.ids().filter(on_teams).collect::<Vec<_>>() {
            self.network_part().nics.change(nic).network = self.first_with_subnet(self.nics[nic].network);
        }
        self.copy_cuts(first);
    }

    /// Forgets a network that is removed. Returns the first of the switches that stay linked without it.
    pub(in crate::network) fn unlink_switch(&mut self, gone: NetworkId) -> Option<NetworkId> {
        let heir = self.networks_beside(gone).find(|it| *it != gone && !self.is_carried(*it))?;
        let switching = &mut **self.network_part().switching;
        switching.copied.remove(&gone);
        for pairs in [&mut switching.linked, &mut switching.carried] {
            pairs.iter_mut().filter(|it| it.1 == gone).for_each(|it| it.1 = heir);
            pairs.retain(|it| it.0 != gone && it.0 != it.1);
        }
        Some(heir)
    }

    /// Linked switches with the same subnet are one network to the adapters on teams.
    pub(super) fn first_with_subnet(&self, network: NetworkId) -> NetworkId {
        if self.lan_of(network) == network {
            return network;
        }
        self.subnet_of_switch(network).and_then(|subnet| self.find_subnet(network, subnet)).unwrap_or(network)
    }

    /// Guests join the subnet of the physical switch if a machine uses it, and otherwise the first untagged one there.
    pub(super) fn network_of_guests(&self, switch: NetworkId) -> NetworkId {
        let own = self.first_with_subnet(switch);
        let fits = |nic, network| {
            network == own
                || self.is_carried(network)
                    && self.lan_of(network) == self.lan_of(own)
                    && self.vlan_on_wire(nic) == Some(UNTAGGED)
        };
        let used = self.nics.iter().filter(|(id, nic)| nic.has_address() && fits(*id, nic.network));
        used.map(|(_, nic)| nic.network).min_by_key(|it| (*it != own, *it)).unwrap_or(own)
    }

    /// The lab has no default gateways, so it goes by the name that a subnet has from its first adapter. An adapter that
    /// came with its virtual switch has the name of that.
    pub(super) fn is_for_management(&self, network: NetworkId) -> bool {
        let name = self.networks[network].name.as_str();
        self.is_carried(network)
            && (name.to_ascii_lowercase().contains("mgmt")
                || self.hosts.values().any(|it| it.has_switch(name)))
    }

    fn find_subnet(&self, beside: NetworkId, subnet: Subnet) -> Option<NetworkId> {
        self.networks_beside(beside).find(|it| self.subnet_of_switch(*it) == Some(subnet))
    }

    /// After `changed` was cut or repaired: a carried subnet has the cuts of all its switches, and is down once they all
    /// are. What was done to the subnet itself stays.
    pub(in crate::network) fn copy_cuts(&mut self, changed: NetworkId) {
        let (carried, switches): (Vec<_>, Vec<_>) =
            self.networks_beside(changed).partition(|it| self.is_carried(*it));
        let are_down = switches.iter().all(|it| self.networks[*it].down);
        let cuts: Vec<_> = switches.iter().flat_map(|it| self.networks[*it].cuts.iter().copied()).collect();
        let part = self.network_part();
        for id in carried {
            let (network, copied) = (&mut part.networks[id], part.switching.copied.entry(id).or_default());
            network.down &= !copied.is_down;
            network.cuts.retain(|pair| !copied.cuts.contains(pair));
            copied.is_down = are_down && !std::mem::replace(&mut network.down, true);
            copied.cuts = cuts.iter().copied().filter(|pair| network.cuts.insert(*pair)).collect();
        }
    }

    pub(super) fn admit_subnet(&self, nic: NicId, address: &Name, bits: u32) -> Result<(), Refusal> {
        admit_address(&format!("{address}/{bits}"), true)?;
        admit_address(address.as_str(), false)?;
        admit_count(self.networks.len(), Limit::NETWORKS)?;
        self.admit_unused_address(self.nics[nic].host, address)
    }

    /// Gives an adapter on a team or a virtual switch an address in any subnet.
    pub(super) fn move_to_subnet(&mut self, nic: NicId, address: Name, bits: u32) {
        let subnet = Subnet::around(address.as_str().parse().expect("the address was admitted"), bits);
        let network =
            self.find_subnet(self.nics[nic].network, subnet).unwrap_or_else(|| self.add_subnet(nic, subnet));
        self.release_address(&address, self.nics[nic].host);
        let adapter = self.network_part().nics.change(nic);
        (adapter.network, adapter.address) = (network, address);
    }

    /// The network is named after its first adapter.
    fn add_subnet(&mut self, nic: NicId, subnet: Subnet) -> NetworkId {
        let lan = self.lan_of(self.nics[nic].network);
        let own = self.host_adapter_name(nic).unwrap_or(&self.nics[nic].name).clone();
        let numbered =
            (self.networks.next_id().0 + 1..).map(|number| Name::from(format!("Network {number}")));
        let is_free = |name: &Name| !self.networks.values().any(|it| it.name.is(name.as_str()));
        let name = [own].into_iter().chain(numbered).find(is_free).expect("numbers do not run out");
        let Network { bandwidth, latency, loss_permille, .. } = self.networks[lan];
        let new = Network {
            subnet: subnet.to_string().into(),
            latency,
            loss_permille,
            ..Network::new(name, bandwidth)
        };
        let network = self.network_part().networks.insert(new);
        self.network_part().switching.carried.push((network, lan));
        self.copy_cuts(lan);
        network
    }
}

/// The damage that a carried subnet has only from its switches.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Copied {
    is_down: bool,
    cuts: Vec<(lab_units::HostId, lab_units::HostId)>,
}
