//! Fibre Channel: fabrics, the ports on them, and the zones that say which ports may speak to each other.
//!
//! ```text
//!   HBA of a host --+
//!                   +-- zone --- port of an array -- masking -- LUN
//!   port of a VM ---+   (NPIV: it goes through an HBA of the host it is on)
//! ```
//! A fabric is a network of its own kind, and an HBA an adapter on it, so that both fail and carry I/O as
//! others do. An array without a port on any fabric is cabled to every host directly. A host sees a LUN only
//! if a zone holds both ports and the array unmasks the LUN (facts: storage §1, masking and zoning).

use lab_units::{ArrayId, BitsPerSec, HostId, Name, NetworkId, NicId};

use crate::command::{ArrayKind, HbaSpec, ZoneMembers};
use crate::event::Event;
use crate::limits::{Limit, admit_bandwidth, admit_count, admit_name, admit_once};
use crate::refusal::{Refusal, StorageRefusal};
use crate::state::{Array, Network, Nic, Power, Zone};
use crate::world::{Cx, World};

/// The vendor prefix of generated world-wide port names. Assumed.
const HBA_NAMES: &str = "21:00:00:24:ff";

impl Array {
    /// A Fibre Channel array that every host is cabled to.
    pub fn is_direct(&self) -> bool {
        self.kind == ArrayKind::FibreChannel && self.network.is_none()
    }
}

impl Network {
    /// True if the network is up and carries IP traffic, which a fabric does not.
    pub(crate) fn carries_addresses(&self) -> bool {
        !self.down && self.fabric.is_none()
    }

    pub(crate) fn zones(&self) -> &[Zone] {
        self.fabric.as_deref().unwrap_or_default()
    }
}

impl World {
    /// Refuses an adapter, or a port of an array, on a network of the other kind.
    pub(crate) fn admit_wire(&self, network: NetworkId, fibre: bool) -> Result<&Network, Refusal> {
        let wire = self.networks.get(network).filter(|wire| !wire.is_virtual).ok_or(Refusal::Gone)?;
        match (wire.fabric.is_some(), fibre) {
            (true, false) => Err(StorageRefusal::IsFabric(wire.name.clone()).into()),
            (false, true) => Err(StorageRefusal::NoFabric(wire.name.clone()).into()),
            (true, true) | (false, false) => Ok(wire),
        }
    }

    /// The port of `host` that may speak to the port of `array` on `network`.
    pub(crate) fn port_to(&self, host: HostId, array: ArrayId, network: NetworkId) -> Option<NicId> {
        let zoned = |nic: NicId| match &self.networks[network].fabric {
            None => true,
            Some(zones) => zones
                .iter()
                .any(|zone| zone.members.ports.contains(&nic) && zone.members.arrays.contains(&array)),
        };
        let networks = [network, self.network_of_teams(network)];
        self.nics.ids_of(host).find(|id| {
            let nic = &self.nics[*id];
            networks.contains(&nic.network)
                && nic.has_address()
                && self.stray_subnet(*id).is_none()
                && zoned(*id)
                && self.gets_through(*id)
        })
    }

    /// The adapters of `host` on `network`, enabled or not.
    pub(crate) fn adapters(&self, host: HostId, network: NetworkId) -> impl Iterator<Item = (NicId, &Nic)> {
        self.nics.ids_of(host).map(|id| (id, &self.nics[id])).filter(move |(_, nic)| nic.network == network)
    }

    pub(crate) fn admit_fabric(&self, name: &Name, bandwidth: BitsPerSec) -> Result<(), Refusal> {
        admit_name(name, self.networks.values().map(|network| &network.name))?;
        admit_count(self.networks.len(), Limit::NETWORKS)?;
        admit_bandwidth(bandwidth)
    }

    pub(crate) fn add_fabric(&mut self, name: Name, bandwidth: BitsPerSec, cx: &mut Cx<'_>) {
        let fabric = Some(Vec::new());
        let network = Network { fabric, ..Network::new(name, bandwidth) };
        cx.emit(Event::NetworkAdded(self.network_part().networks.insert(network)));
    }

    pub(crate) fn admit_hba(&self, spec: &HbaSpec) -> Result<(), Refusal> {
        self.admit_wire(spec.fabric, true)?;
        self.admit_adapter(spec.host, &spec.name, spec.wwpn.as_ref())?;
        match spec.wwpn.as_ref().filter(|wwpn| !is_wwpn(wwpn.as_str())) {
            Some(wwpn) => Err(StorageRefusal::NotAWwpn(wwpn.clone()).into()),
            None => Ok(()),
        }
    }

    pub(crate) fn add_hba(&mut self, spec: HbaSpec, cx: &mut Cx<'_>) {
        let [.., high, middle, low] = self.nics.next_id().0.to_be_bytes();
        let made_up = || Name::from(format!("{HBA_NAMES}:{high:02x}:{middle:02x}:{low:02x}"));
        let nic = self.network_part().nics.insert(Nic {
            host: spec.host,
            network: spec.fabric,
            name: spec.name,
            address: spec.wwpn.unwrap_or_else(made_up),
            enabled: true,
            is_disabled: false,
            is_pulled: false,
            client: false,
            sharing: false,
            npiv: spec.npiv,
            switch: None,
            filter: false,
        });
        cx.emit(Event::NicAdded(nic));
    }

    pub(crate) fn admit_zone(
        &self,
        fabric: NetworkId,
        name: &Name,
        members: &ZoneMembers,
    ) -> Result<(), Refusal> {
        let mut zones = self.admit_wire(fabric, true)?.zones().iter().map(|zone| &zone.name);
        if *members == ZoneMembers::default() {
            let known = zones.any(|zone| zone == name);
            return if known { Ok(()) } else { Err(StorageRefusal::NoZone(name.clone()).into()) };
        }
        admit_name(name, zones)?;
        // A zone needs both sides (facts: storage §1: initiators and targets).
        if members.arrays.is_empty() || members.ports.len() + members.guests.len() == 0 {
            return Err(StorageRefusal::ZoneOneSided(name.clone()).into());
        }
        self.admit_members(fabric, members)
    }

    fn admit_members(&self, fabric: NetworkId, members: &ZoneMembers) -> Result<(), Refusal> {
        let stranger = |name: Name| Refusal::from(StorageRefusal::NotOnFabric(name));
        for port in &members.ports {
            let nic = self.nics.get(*port).ok_or(Refusal::Gone)?;
            if nic.network != fabric {
                return Err(stranger(nic.name.clone()));
            }
        }
        for guest in &members.guests {
            let vm = self.vms.get(*guest).ok_or(Refusal::Gone)?;
            if !vm.hbas.contains(&fabric) {
                return Err(stranger(vm.name.clone()));
            }
        }
        for id in &members.arrays {
            let array = self.arrays.get(*id).ok_or(Refusal::Gone)?;
            if array.portals().all(|port| port != fabric) {
                return Err(stranger(array.name.clone()));
            }
        }
        admit_once(&members.ports, |port| self.nics[port].name.clone())?;
        admit_once(&members.guests, |guest| self.vms[guest].name.clone())?;
        admit_once(&members.arrays, |array| self.arrays[array].name.clone())
    }

    pub(crate) fn set_zone(&mut self, fabric: NetworkId, name: Name, members: ZoneMembers, cx: &mut Cx<'_>) {
        let zones =
            self.network_part().networks[fabric].fabric.as_mut().expect("it was admitted as a fabric");
        zones.retain(|zone| zone.name != name);
        let there = members != ZoneMembers::default();
        if there {
            zones.push(Zone { name: name.clone(), members });
        }
        cx.emit_as_cause(Event::ZoneSet { fabric, zone: name, there });
        self.on_storage_changed(cx);
    }

    /// Removes deleted adapters and VMs from all zones.
    pub(crate) fn forget_ports(&mut self) {
        let mut networks = std::mem::take(self.network_part().networks);
        for (_, network) in networks.iter_mut() {
            for zone in network.fabric.iter_mut().flatten() {
                zone.members.ports.retain(|port| self.nics.contains(*port));
                zone.members.guests.retain(|vm| self.vms.contains(*vm));
            }
        }
        *self.network_part().networks = networks;
    }

    /// Removes an array from all zones, and its paths without an event.
    pub(crate) fn forget_ports_of_array(&mut self, array: ArrayId) {
        let part = self.network_part();
        part.fabric_paths.retain(|path| path.1 != array);
        for zone in part.networks.iter_mut().flat_map(|(_, network)| network.fabric.iter_mut().flatten()) {
            zone.members.arrays.retain(|it| *it != array);
        }
    }

    /// Logs each fabric path that came up or went down, except for hosts that are off.
    pub(crate) fn log_fabric_paths(&mut self, cx: &mut Cx<'_>) {
        let mut now = Vec::new();
        let on_fabrics = self.arrays.iter().filter(|(_, array)| array.kind == ArrayKind::FibreChannel);
        for (array, fabric) in on_fabrics.flat_map(|(id, array)| array.portals().map(move |port| (id, port)))
        {
            let open =
                |host: &HostId| self.reaches_array(*host, array) && self.portal_answers(*host, array, fabric);
            now.extend(self.hosts.with_guests().ids().filter(open).map(|host| (host, array, fabric)));
        }
        if now == self.fabric_paths {
            return;
        }
        let before = std::mem::replace(self.network_part().fabric_paths, now.clone());
        let has_power = |host| self.hosts.get(host).is_some_and(|host| host.power != Power::Off);
        let lost = before.iter().filter(|way| !now.contains(way) && has_power(way.0)).map(|way| (way, false));
        for ((host, array, fabric), up) in
            lost.chain(now.iter().filter(|way| !before.contains(way)).map(|way| (way, true)))
        {
            cx.emit(Event::FabricPath { host: *host, array: *array, fabric: *fabric, up });
        }
    }
}

/// Eight bytes, two digits each, with colons between.
fn is_wwpn(text: &str) -> bool {
    let byte = |part: &str| part.len() == 2 && part.bytes().all(|digit| digit.is_ascii_hexdigit());
    text.split(':').count() == 8 && text.split(':').all(byte)
}
