//! The networks of a cluster as Windows sees them: one for each subnet of its nodes' adapters, however those are wired
//! (facts: membership §2).

use std::fmt;
use std::net::Ipv4Addr;

use lab_cluster::host_rules;
use lab_units::map::Map;
use lab_units::{HostId, NetworkId, NicId, OrderBy};

use super::connectivity::bits_of;
use crate::state::NetworkRole;
use crate::world::World;

/// A range of IPv4 addresses, written `10.0.1.0/24`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Subnet {
    pub address: Ipv4Addr,
    /// The length of its prefix.
    pub bits: u32,
}

impl Subnet {
    /// Reads `10.0.1.0/24`. Any address in the subnet will do.
    pub fn parse(text: &str) -> Option<Self> {
        let (address, bits) = text.split_once('/')?;
        let bits = bits.parse().ok().filter(|bits| *bits <= 32)?;
        Some(Self::around(bits_of(address)?.into(), bits))
    }

    pub(super) fn around(address: Ipv4Addr, bits: u32) -> Self {
        Self { address: address & Self { address, bits }.mask(), bits }
    }

    pub fn mask(self) -> Ipv4Addr {
        u32::MAX.checked_shl(32 - self.bits).unwrap_or(0).into()
    }

    /// True if the address lies in it.
    pub fn holds(self, address: Ipv4Addr) -> bool {
        address & self.mask() == self.address
    }
}

impl fmt::Display for Subnet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.address, self.bits)
    }
}

/// The adapters that some machines have in one subnet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterNetwork {
    pub subnet: Subnet,
    /// The switch whose name and settings it has.
    pub switch: NetworkId,
    /// All switches that its adapters are plugged into, that one first.
    pub switches: Vec<NetworkId>,
    pub adapters: Vec<NicId>,
    /// The network is a further subnet on its switch, behind a router.
    pub is_routed: bool,
}

impl World {
    /// The subnet of a switch. A Fibre Channel fabric has none.
    pub fn subnet_of_switch(&self, switch: NetworkId) -> Option<Subnet> {
        Subnet::parse(self.networks.get(switch)?.subnet.as_str())
    }

    /// The subnet of an adapter: its address with the prefix length of its switch.
    pub fn subnet_of_adapter(&self, nic: NicId) -> Option<Subnet> {
        let nic = self.nics.get(nic)?;
        Some(Subnet::around(bits_of(nic.address.as_str())?.into(), self.subnet_of_switch(nic.network)?.bits))
    }

    /// Notes which adapters of a machine come after another one in the same subnet.
    pub(super) fn find_additional_adapters(&mut self, machine: HostId) {
        self.forget_corrected_addresses(machine);
        let mut subnets = Vec::new();
        for nic in Vec::from_iter(self.nics.ids_of(machine)) {
            let subnet = self.subnet_of_adapter(nic);
            let is_additional = subnet.is_some_and(|it| subnets.contains(&it));
            subnets.extend(subnet);
            // A write would copy the set away from the checkpoints that share it.
            if is_additional != self.nics.additional.contains(&nic) {
                let all = &mut self.network_part().nics.additional;
                _ = if is_additional { all.insert(nic) } else { all.remove(&nic) };
            }
        }
    }

    /// Notes whether an adapter that has just left the subnet `former` is now outside that of its switch. Within a routed
    /// subnet it keeps its router.
    pub(super) fn note_new_subnet(&mut self, nic: NicId, former: Option<Subnet>) {
        let own = self.subnet_of_adapter(nic);
        if let Some(own) = own.filter(|_| own != former) {
            self.network_part().nics.stray.insert(nic, own.address);
        }
        self.forget_corrected_addresses(self.nics[nic].host);
    }

    pub(super) fn forget_corrected_addresses(&mut self, machine: HostId) {
        let is_corrected = |(nic, noted): &(&NicId, &Ipv4Addr)| {
            let Some(adapter) = self.nics.get(**nic).filter(|it| it.host == machine) else { return false };
            let own = self.subnet_of_adapter(**nic);
            own.is_none_or(|it| it.address != **noted) || own == self.subnet_of_switch(adapter.network)
        };
        for nic in Vec::from_iter(self.nics.stray.iter().filter(is_corrected).map(|it| *it.0)) {
            self.network_part().nics.stray.remove(&nic);
        }
    }

    /// The subnet of an adapter that has no router, if it is not that of its switch. Such an adapter reaches only the
    /// others in that subnet (facts: networks A9).
    pub fn stray_subnet(&self, nic: NicId) -> Option<Ipv4Addr> {
        self.nics.stray.get(&nic).copied()
    }

    /// Before 2016 a cluster uses only a node's first adapter in each subnet, even while that one is down (facts:
    /// networks A5).
    pub fn is_ignored_by_cluster(&self, nic: NicId) -> bool {
        self.nics.additional.contains(&nic)
            && !host_rules(self.hosts[self.nics[nic].host].version).several_adapters_per_subnet
    }

    /// The networks that a cluster of these machines has, in the order of their switches.
    pub fn networks_of(&self, machines: &[HostId]) -> Vec<ClusterNetwork> {
        let adapters = machines.iter().flat_map(|machine| self.nics.ids_of(*machine));
        let mut adapters: Vec<_> = adapters
            .filter_map(|nic| Some((self.nics[nic].network, self.subnet_of_adapter(nic)?, nic)))
            .collect();
        adapters.order_by(|(switch, subnet, _)| (*switch, self.subnet_of_switch(*switch) != Some(*subnet)));
        let mut all: Vec<ClusterNetwork> = Vec::new();
        for (switch, subnet, nic) in adapters {
            if let Some(network) = all.iter_mut().find(|network| network.subnet == subnet) {
                network.switches.push(switch);
                network.switches.dedup();
                network.adapters.push(nic);
            } else {
                let is_routed = all.iter().any(|network| network.switch == switch);
                all.push(ClusterNetwork {
                    subnet,
                    switch,
                    switches: vec![switch],
                    adapters: vec![nic],
                    is_routed,
                });
            }
        }
        all
    }

    /// The networks of the cluster in focus.
    pub fn networks_by_subnet(&self) -> Vec<ClusterNetwork> {
        self.networks_of(&self.node_hosts().collect::<Vec<_>>())
    }

    /// The switches that the cluster in focus takes for one network with this one, itself included.
    pub fn switches_merged_with(&self, switch: NetworkId) -> Vec<NetworkId> {
        let merged = self.networks_by_subnet().into_iter().find(|network| network.switches.contains(&switch));
        merged.map_or_else(|| vec![switch], |network| network.switches)
    }

    /// Gives all switches of one subnet the same role. A switch keeps a role that it has in `known`; among new
    /// ones the widest role wins, so that no heartbeats are lost.
    pub(crate) fn merge_roles(
        &self,
        machines: &[HostId],
        known: &Map<NetworkId, NetworkRole>,
        roles: &mut Map<NetworkId, NetworkRole>,
    ) {
        for ClusterNetwork { switches, .. } in self.networks_of(machines) {
            let widest = |among: &Map<NetworkId, NetworkRole>| {
                switches.iter().filter_map(|id| among.get(id)).max().copied()
            };
            if let Some(role) = widest(known).or_else(|| widest(roles)) {
                for switch in &switches {
                    roles.insert(*switch, role);
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn subnet_contains_only_addresses_with_its_prefix() {
        let holds = |subnet, address: &str| {
            Subnet::parse(subnet).map(|it| it.holds(address.parse().expect("an address")))
        };
        assert_eq!(holds("10.0.1.0/24", "10.0.1.100"), Some(true));
        assert_eq!(holds("10.0.1.7/24", "10.0.1.100"), Some(true));
        assert_eq!(holds("10.0.1.0/24", "10.0.2.100"), Some(false));
        assert_eq!(holds("0.0.0.0/0", "10.0.2.100"), Some(true));
        assert_eq!(holds("nonsense", "10.0.2.100"), None);
    }
}
