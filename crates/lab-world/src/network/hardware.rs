//! Adds, changes and removes networks and adapters.

use lab_units::map::Set;

use lab_kernel::SimDuration;
use lab_units::{BitsPerSec, HostId, Name, NicId};

use crate::command::{NetworkSpec, NicSpec};
use crate::event::Event;
use crate::limits::{MAX_NETWORKS, admit_count, admit_name, admit_range};
use crate::network::connectivity::{admit_address, bits_of, prefix_of};
use crate::refusal::{Quantity, Refusal};
use crate::state::{Network, Nic};
use crate::world::{Cx, World};

impl Network {
    /// A network without cuts or latency.
    pub(crate) fn new(name: Name, bandwidth: BitsPerSec) -> Self {
        let (subnet, latency, cuts) = (Name::from(""), SimDuration::ZERO, Set::new());
        Self {
            name,
            subnet,
            bandwidth,
            latency,
            loss_permille: 0,
            down: false,
            cuts,
            fabric: None,
            is_virtual: false,
        }
    }
}

impl World {
    pub(crate) fn admit_network(&self, spec: &NetworkSpec) -> Result<(), Refusal> {
        admit_name(&spec.name, self.networks.values().map(|network| &network.name))?;
        admit_address(spec.subnet.as_str(), true)?;
        admit_count(self.networks.len(), MAX_NETWORKS)?;
        admit_range(spec.bandwidth, BitsPerSec(1_000), BitsPerSec::giga(1_000), Quantity::Bandwidth)?;
        admit_range(spec.latency_nanos, 0, SimDuration::from_secs(10).as_nanos(), Quantity::Latency)?;
        admit_range(spec.loss_permille, 0, 1_000, Quantity::Loss)
    }

    pub(crate) fn add_network(&mut self, spec: NetworkSpec, cx: &mut Cx<'_>) {
        let network = self.network_part().networks.insert(Network {
            subnet: spec.subnet,
            latency: SimDuration::from_nanos(spec.latency_nanos),
            loss_permille: spec.loss_permille,
            ..Network::new(spec.name, spec.bandwidth)
        });
        cx.emit(Event::NetworkAdded(network));
    }

    pub(crate) fn admit_nic(&self, spec: &NicSpec) -> Result<(), Refusal> {
        self.admit_wire(spec.network, false)?;
        spec.address.as_ref().map_or(Ok(()), |address| admit_address(address.as_str(), false))?;
        self.admit_adapter(spec.host, &spec.name, spec.address.as_ref())
    }

    /// Checks that the host exists, the name is unique on it and the address is free.
    pub(crate) fn admit_adapter(
        &self,
        host: HostId,
        name: &Name,
        address: Option<&Name>,
    ) -> Result<(), Refusal> {
        self.admit_physical(host)?;
        self.hosts.get(host).ok_or(Refusal::Gone)?;
        admit_name(name, self.nics.values().filter(|nic| nic.host == host).map(|nic| &nic.name))?;
        address.map_or(Ok(()), |address| self.admit_unused_address(address))
    }

    /// Simplified: a host that is off keeps its addresses to itself, because the lab knows no address conflict.
    pub(crate) fn admit_unused_address(&self, address: &Name) -> Result<(), Refusal> {
        admit_name(address, std::iter::empty())?;
        match self.nics.values().find(|nic| nic.address.is(address.as_str().trim_ascii())) {
            Some(nic) => Err(Refusal::AddressTaken(address.clone(), self.host_name(nic.host))),
            None => Ok(()),
        }
    }

    pub(crate) fn add_nic(&mut self, spec: NicSpec, cx: &mut Cx<'_>) {
        self.add_nic_on(None, spec, cx);
    }

    /// Adds an adapter, which is virtual if it is on a switch.
    pub(super) fn add_nic_on(&mut self, switch: Option<Name>, spec: NicSpec, cx: &mut Cx<'_>) {
        let address = spec.address.unwrap_or_else(|| self.free_address(spec.network));
        let nic = self.network_part().nics.insert(Nic {
            host: spec.host,
            network: spec.network,
            name: spec.name,
            address,
            enabled: true,
            client: spec.client,
            sharing: spec.sharing,
            npiv: false,
            switch,
            filter: true,
        });
        cx.emit(Event::NicAdded(nic));
        self.on_adapters_changed(spec.host, cx);
    }

    /// A machine has an adapter on a network that its cluster may not know yet.
    pub(crate) fn on_adapters_changed(&mut self, host: HostId, cx: &mut Cx<'_>) {
        if let Some(cluster) = self.cluster_of(host) {
            self.with_focus(Some(cluster), Self::find_networks);
        }
        self.open_portals(host);
        self.on_paths_of_hosts_changed(&[host], cx);
    }

    /// The next address of a subnet that nobody has, from .11 on: `10.0.1.0/24` gives `10.0.1.11`. Once the subnet is
    /// full, it is an automatic private address (RFC 3927).
    pub(crate) fn free_address(&self, network: lab_units::NetworkId) -> Name {
        let subnet = self.networks[network].subnet.as_str();
        let written = subnet.split('/').next().and_then(bits_of).unwrap_or_default();
        let mask = u32::MAX << (32 - prefix_of(subnet));
        let (first, broadcast) = ((written & mask).saturating_add(1), written | !mask);
        let preferred = first.max(written & !0xff | 11);
        (preferred..broadcast)
            .chain(first..broadcast)
            .chain(u32::from_be_bytes([169, 254, 1, 1])..)
            .map(|bits| {
                let [a, b, c, d] = bits.to_be_bytes();
                Name::from(format!("{a}.{b}.{c}.{d}"))
            })
            .find(|address| self.nics.values().all(|nic| nic.address != *address))
            .expect("numbers do not run out")
    }

    pub(crate) fn rename_nic(&mut self, nic: NicId, name: Name) {
        self.network_part().nics.change(nic).name = name;
    }

    pub(crate) fn set_address(&mut self, nic: NicId, address: Name, cx: &mut Cx<'_>) {
        self.network_part().nics.change(nic).address = address;
        self.on_adapters_changed(self.nics[nic].host, cx);
        // Only an adapter under or on a virtual switch may have had no address, or one on another network.
        if self.is_converged() {
            self.on_storage_changed(cx);
        }
    }

    pub(crate) fn remove_nics_of(&mut self, host: HostId) {
        self.network_part().nics.remove_of(host);
        if let Some(hooks) = self.converged() {
            (hooks.forget_removed)(self);
        }
    }

    pub(crate) fn skip_network_id(&mut self) {
        self.network_part().networks.skip();
    }

    pub(crate) fn skip_nic_id(&mut self) {
        self.network_part().nics.skip();
    }
}
