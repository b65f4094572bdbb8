//! Adds, changes and removes networks and adapters.

use lab_units::map::Set;

use lab_kernel::SimDuration;
use lab_units::{BitsPerSec, HostId, Name, NicId};

use crate::command::{NetworkSpec, NicSpec};
use crate::event::Event;
use crate::limits::{Limit, admit_bandwidth, admit_count, admit_name, admit_range};
use crate::network::connectivity::{admit_address, bits_of, prefix_of};
use crate::refusal::{Quantity, Refusal};
use crate::state::{Network, Nic, Power};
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
        admit_count(self.networks.len(), Limit::NETWORKS)?;
        admit_bandwidth(spec.bandwidth)?;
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
        address.map_or(Ok(()), |address| self.admit_unused_address(host, address))
    }

    /// The adapter that has this address.
    pub fn nic_with_address(&self, address: &str) -> Option<NicId> {
        self.nics
            .iter()
            .find(|(_, nic)| nic.has_address() && nic.address.is(address.trim_ascii()))
            .map(|(id, _)| id)
    }

    pub(crate) fn admit_unused_address(&self, host: HostId, address: &Name) -> Result<(), Refusal> {
        admit_name(address, std::iter::empty())?;
        match self.nic_with_address(address.as_str()).filter(|nic| !self.yields_address(*nic, host)) {
            Some(nic) => Err(Refusal::AddressTaken(address.clone(), self.host_name(self.nics[nic].host))),
            None => Ok(()),
        }
    }

    /// A machine that is off does not defend its IP address (RFC 5227). Simplified: a node keeps it until it is evicted.
    fn yields_address(&self, nic: NicId, to: HostId) -> bool {
        let Nic { host, network, .. } = self.nics[nic];
        host != to
            && self.hosts[host].power == Power::Off
            && self.hosts[host].membership.is_none()
            && self.networks[network].fabric.is_none()
    }

    /// Simplified: the former holder gets a free address, because the lab knows no address conflict.
    pub(super) fn release_address(&mut self, address: &Name, to: HostId) {
        if let Some(nic) = self.nic_with_address(address.as_str()).filter(|nic| self.yields_address(*nic, to))
        {
            self.network_part().nics.change(nic).address = self.free_address(self.nics[nic].network);
        }
    }

    pub(crate) fn add_nic(&mut self, spec: NicSpec, cx: &mut Cx<'_>) {
        if let Some(address) = &spec.address {
            self.release_address(address, spec.host);
        }
        let is_node = self.cluster_of(spec.host).is_some();
        self.add_nic_on(None, spec, cx);
        // The adapter may give the node SMB to the coordinator of a CSV.
        if is_node {
            self.on_storage_changed(cx);
        }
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
            is_disabled: false,
            is_pulled: false,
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
    pub fn free_address(&self, network: lab_units::NetworkId) -> Name {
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
            .find(|address| self.is_free_address(address))
            .expect("numbers do not run out")
    }

    pub(super) fn is_free_address(&self, address: &Name) -> bool {
        self.nics.values().all(|nic| nic.address != *address) && !self.is_address_of_role(address)
    }

    /// False for a host's adapter on a virtual switch or a team. A guest takes its adapters for hardware.
    pub fn has_cable(&self, nic: NicId) -> bool {
        self.is_physical(nic) || self.vm_of(self.nics[nic].host).is_some()
    }

    pub(crate) fn admit_nic_enabled(&self, id: NicId, enabled: bool) -> Result<(), Refusal> {
        let nic = self.nics.get(id).ok_or(Refusal::Gone)?;
        let is_so = if !enabled && self.has_cable(id) { nic.is_pulled } else { nic.enabled == enabled };
        if is_so { Err(Refusal::AlreadySo) } else { Ok(()) }
    }

    pub(crate) fn admit_nic_admin_status(&self, nic: NicId, enabled: bool) -> Result<(), Refusal> {
        let nic = self.nics.get(nic).ok_or(Refusal::Gone)?;
        if nic.is_disabled == enabled { Ok(()) } else { Err(Refusal::AlreadySo) }
    }

    /// Stored runs repair a disabled adapter with this command too.
    pub(crate) fn set_nic_enabled(&mut self, nic: NicId, enabled: bool, cx: &mut Cx<'_>) {
        if !self.has_cable(nic) || enabled && !self.nics[nic].is_pulled {
            return self.set_nic_admin_status(nic, enabled, cx);
        }
        let adapter = self.network_part().nics.change(nic);
        adapter.is_pulled = !enabled;
        adapter.is_disabled &= !enabled;
        self.on_link_changed(nic, Event::NicEnabled { nic, enabled }, cx);
    }

    pub(crate) fn set_nic_admin_status(&mut self, nic: NicId, enabled: bool, cx: &mut Cx<'_>) {
        self.network_part().nics.change(nic).is_disabled = !enabled;
        let event = if self.has_cable(nic) {
            Event::NicAdminStatus { nic, enabled }
        } else {
            Event::NicEnabled { nic, enabled }
        };
        self.on_link_changed(nic, event, cx);
    }

    fn on_link_changed(&mut self, nic: NicId, event: Event, cx: &mut Cx<'_>) {
        let adapter = self.network_part().nics.change(nic);
        adapter.enabled = !adapter.is_disabled && !adapter.is_pulled;
        cx.emit_as_cause(event);
        self.on_paths_of_hosts_changed(&[self.nics[nic].host], cx);
        self.on_storage_changed(cx);
    }

    pub(crate) fn rename_nic(&mut self, nic: NicId, name: Name) {
        self.network_part().nics.change(nic).name = name;
    }

    pub(crate) fn set_address(&mut self, nic: NicId, address: Name, cx: &mut Cx<'_>) {
        self.release_address(&address, self.nics[nic].host);
        let (former, was_stray) = (self.subnet_of_adapter(nic), self.stray_subnet(nic).is_some());
        self.network_part().nics.change(nic).address = address;
        self.note_new_subnet(nic, former);
        self.on_adapters_changed(self.nics[nic].host, cx);
        // Only an adapter under or on a virtual switch may have had no address, or one on another network.
        if self.is_converged() || was_stray || self.stray_subnet(nic).is_some() {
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
