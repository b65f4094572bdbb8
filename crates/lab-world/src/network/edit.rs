//! Renames, renumbers and removes networks, and removes adapters.

use std::net::Ipv4Addr;

use lab_units::{BitsPerSec, HostId, Name, NetworkId, NicId};

use super::Subnet;
use super::connectivity::{admit_address, bits_of};
use crate::fault::FaultTarget;
use crate::hardware::admit_new_name;
use crate::limits::{admit_bandwidth, admit_name};
use crate::refusal::{HardwareRefusal, Refusal};
use crate::state::{MigrationState, Network};
use crate::world::{Cx, World};

impl World {
    /// A network or a fabric. Private and internal switches have neither.
    fn physical_network(&self, id: NetworkId) -> Result<&Network, Refusal> {
        self.networks.get(id).filter(|it| !it.is_virtual).ok_or(Refusal::Gone)
    }

    fn nics_on(&self, network: NetworkId) -> Vec<NicId> {
        self.nics.ids().filter(|nic| self.nics[*nic].network == network).collect()
    }

    pub(crate) fn admit_rename_network(&self, id: NetworkId, name: &Name) -> Result<(), Refusal> {
        admit_new_name(&self.physical_network(id)?.name, name, self.networks.values().map(|it| &it.name))
    }

    pub(crate) fn rename_network(&mut self, id: NetworkId, name: Name) {
        let old = std::mem::replace(&mut self.network_part().networks[id].name, name.clone());
        for nic in self.nics_on(id) {
            let host = self.nics[nic].host;
            let others = self.nics.of(host).map(|it| &it.name).filter(|it| **it != old);
            if self.nics[nic].name == old
                && self.vm_of(host).is_none()
                && self.is_physical(nic)
                && admit_name(&name, others).is_ok()
            {
                self.rename_nic(nic, name.clone());
            }
        }
        self.rename_fabric_of_guests(id, &old, &name);
    }

    pub(crate) fn admit_renumbering(&self, id: NetworkId, subnet: &Name) -> Result<(), Refusal> {
        let name = self.admit_wire(id, false)?.name.clone();
        admit_address(subnet.as_str(), true)?;
        if self.subnet_of_switch(id) == Subnet::parse(subnet.as_str()) {
            return Err(Refusal::AlreadySo);
        }
        if self.networks_beside(id).count() > 1 {
            return Err(HardwareRefusal::SubnetOfTeams(name).into());
        }
        match self.cluster_with_address_on(&self.nics_on(id)) {
            Some(cluster) => Err(HardwareRefusal::AddressOnNetwork(name, cluster).into()),
            None => Ok(()),
        }
    }

    /// An adapter keeps its number within the subnet if that fits and is free.
    pub(crate) fn renumber(&mut self, id: NetworkId, subnet: Name, cx: &mut Cx<'_>) {
        let old = self.subnet_of_switch(id).expect("it was admitted as no fabric");
        let new = Subnet::parse(subnet.as_str()).expect("the subnet was admitted");
        self.network_part().networks[id].subnet = subnet;
        let mut left = Vec::new();
        let mut nics = self.nics_on(id);
        nics.retain(|nic| self.nics[*nic].has_address());
        let take =
            |nic: &NicId| std::mem::replace(&mut self.network_part().nics.change(*nic).address, "".into());
        let addresses: Vec<Name> = nics.iter().map(take).collect();
        for (nic, address) in nics.iter().zip(addresses) {
            match same_number(&address, old, new).filter(|it| self.is_free_address(it)) {
                Some(address) => self.network_part().nics.change(*nic).address = address,
                None => left.push(*nic),
            }
        }
        for nic in left {
            self.network_part().nics.change(nic).address = self.free_address(id);
        }
        for host in nics.iter().map(|nic| self.nics[*nic].host).collect::<Vec<HostId>>() {
            self.on_adapters_changed(host, cx);
        }
        self.on_storage_changed(cx);
    }

    pub(crate) fn admit_port_bandwidth(&self, id: NetworkId, rate: BitsPerSec) -> Result<(), Refusal> {
        let network = self.physical_network(id)?;
        if self.is_carried(id) {
            return Err(HardwareRefusal::NoPorts(network.name.clone()).into());
        }
        admit_bandwidth(rate)?;
        if network.bandwidth == rate { Err(Refusal::AlreadySo) } else { Ok(()) }
    }

    /// A carried subnet has the bandwidth of the first of its switches.
    pub(crate) fn set_port_bandwidth(&mut self, id: NetworkId, rate: BitsPerSec, cx: &mut Cx<'_>) {
        let follows = |it: &NetworkId| *it == id || self.is_carried(*it) && self.lan_of(*it) == id;
        for network in self.networks.ids().filter(follows).collect::<Vec<_>>() {
            self.network_part().networks[network].bandwidth = rate;
            self.on_bandwidth_changed(network, cx);
        }
    }

    pub(crate) fn admit_remove_nic(&self, nic: NicId) -> Result<(), Refusal> {
        self.admit_physical(self.nics.get(nic).ok_or(Refusal::Gone)?.host)?;
        self.admit_physical_adapter(nic)?;
        self.admit_free_adapter(nic)
    }

    pub(crate) fn remove_nic(&mut self, id: NicId, cx: &mut Cx<'_>) {
        self.forget_faults(cx, &|target| target == FaultTarget::Nic(id));
        let nic = self.nics[id].clone();
        let host = nic.host;
        self.network_part().former_nics.push((id, nic));
        self.network_part().nics.remove(id);
        self.network_part().nics.additional.remove(&id);
        self.network_part().nics.stray.remove(&id);
        self.forget_removed_adapters();
        self.forget_ports();
        self.on_adapters_changed(host, cx);
        self.on_storage_changed(cx);
    }

    pub(crate) fn admit_remove_network(&self, id: NetworkId) -> Result<(), Refusal> {
        let name = self.physical_network(id)?.name.clone();
        let host = self.nics.values().find(|it| it.network == id).map(|it| self.host_name(it.host));
        let vm = || self.vms.values().find(|it| it.hbas.contains(&id)).map(|it| it.name.clone());
        let waits = |vm| self.network_of_users(vm) == Some(id) && self.is_cut_off(vm);
        let (carried, switches): (Vec<_>, Vec<_>) =
            self.networks_beside(id).partition(|it| self.is_carried(*it));
        let refusal = if let Some(machine) = host.or_else(vm) {
            HardwareRefusal::AdapterOnNetwork(name, machine)
        } else if let Some(array) = self.arrays.values().find(|it| it.portals().any(|portal| portal == id)) {
            HardwareRefusal::PortalOnNetwork(name, array.name.clone())
        } else if let Some(subnet) = carried.first().filter(|_| switches == [id]) {
            HardwareRefusal::CarriesSubnet(name, self.network_name(*subnet))
        } else if let Some((_, vm)) = self.vms.iter().find(|(vm, _)| waits(*vm)) {
            HardwareRefusal::UsersOnNetwork(name, vm.name.clone())
        } else if self.migrations.values().any(|it| it.network == id && it.state == MigrationState::Running) {
            HardwareRefusal::MigrationOnNetwork(name)
        } else if self.cloud.as_ref().is_some_and(|cloud| cloud.network == id) {
            HardwareRefusal::CloudOnNetwork(name)
        } else {
            return Ok(());
        };
        Err(refusal.into())
    }

    pub(crate) fn remove_network(&mut self, id: NetworkId, cx: &mut Cx<'_>) {
        self.forget_faults(cx, &|target| target == FaultTarget::Network(id));
        self.forget_network_in_clusters(id);
        self.forget_users_on(id);
        self.forget_path_weight(id);
        self.network_part().routes.retain(|(_, _, network), _| *network != id);
        let heir = self.unlink_switch(id);
        let name = self.network_part().networks.remove(id).expect("the network was admitted").name;
        self.network_part().former_networks.push((id, name));
        if let Some(heir) = heir {
            self.copy_cuts(heir);
        }
        self.on_paths_changed(cx);
        self.on_storage_changed(cx);
    }
}

/// `10.0.1.12` becomes `10.0.7.12`. `None` if it was not in the old subnet, or the new one has no such number.
fn same_number(address: &Name, old: Subnet, new: Subnet) -> Option<Name> {
    let address = Ipv4Addr::from(bits_of(address.as_str())?);
    let number = (address & !old.mask()).to_bits();
    let fits = old.holds(address) && (1..(!new.mask()).to_bits()).contains(&number);
    fits.then(|| Ipv4Addr::from(new.address.to_bits() | number).to_string().into())
}
