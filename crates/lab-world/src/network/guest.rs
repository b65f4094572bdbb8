//! A guest's packets leave through the virtual switch of whichever host it is on (facts: guest-clusters §2).
//!
//! An adapter on an external switch is on the network behind that switch. All private or internal switches of one name
//! count as one network, which connects only the guests of one host.

use lab_cluster::host_rules;
use lab_kernel::SimDuration;
use lab_units::{BitsPerSec, HostId, Name, NetworkId, NicId, VmId};

use crate::command::{NicSpec, SwitchKind};
use crate::event::Event;
use crate::guest_os::GuestEvent;
use crate::limits::{Limit, admit_count, admit_name};
use crate::refusal::{GuestRefusal, Refusal};
use crate::state::{Network, Power};
use crate::world::{Cx, World};

/// A machine's end of a network, for the traffic of its cluster.
#[derive(Clone, Copy)]
pub(crate) struct Port {
    machine: HostId,
    host: HostId,
    /// Whether its own adapter sends and receives.
    own: (bool, bool),
    /// The same for its host's uplink.
    outside: (bool, bool),
    /// The tag on its frames; `None` if its switch port sets the right one.
    vlan: Option<u16>,
    /// The adapter is plugged into a switch that is linked to that of its network, and works without that one.
    is_elsewhere: bool,
    stray_subnet: Option<std::net::Ipv4Addr>,
}

impl Port {
    /// True if what leaves this port arrives at the other.
    #[inline]
    pub(crate) fn reaches(self, to: Self, network: &Network) -> bool {
        let is_whole = |from, to| network.cuts.is_empty() || !network.cuts.contains(&(from, to));
        let inside = self.host == to.host && !(network.is_virtual && network.down);
        let is_up = network.carries_addresses() || self.is_elsewhere && to.is_elsewhere;
        let across = self.outside.0 && to.outside.1 && is_up && is_whole(self.host, to.host);
        let is_one_vlan = self.vlan.zip(to.vlan).is_none_or(|(from, to)| from == to);
        let is_addressed = is_one_vlan && self.stray_subnet == to.stray_subnet;
        self.own.0 && to.own.1 && (inside || across) && is_addressed && is_whole(self.machine, to.machine)
    }
}

impl World {
    /// The port of a machine that has power and an enabled adapter on the network.
    pub(crate) fn port(&self, machine: HostId, network: NetworkId) -> Option<Port> {
        self.port_of(machine, self.nic_on(machine, network)?)
    }

    #[inline(always)]
    pub(super) fn port_of(&self, machine: HostId, nic: NicId) -> Option<Port> {
        let is_guest = self.hosts.get(machine).filter(|state| state.power != Power::Off)?.guest.is_some();
        let plain = Port {
            machine,
            host: machine,
            own: (self.sends(nic), self.receives(nic)),
            outside: (true, true),
            vlan: None,
            is_elsewhere: false,
            stray_subnet: self.stray_subnet(nic),
        };
        Some(if is_guest || self.is_converged() { self.with_uplink(plain, nic, is_guest) } else { plain })
    }

    /// Kept out of line, because every message asks for two ports, and most have no uplink.
    #[inline(never)]
    fn with_uplink(&self, plain: Port, nic: NicId, is_guest: bool) -> Port {
        let is_open = |uplink: &NicId| {
            let is_swallowed = is_guest && self.drops_heartbeats(*uplink);
            !is_swallowed && !self.is_down_over(nic, *uplink) && self.passes_vlan(nic)
        };
        let uplink = self.uplink(nic).filter(is_open);
        Port {
            host: self.host_under(plain.machine),
            outside: uplink.map_or((false, false), |it| (self.sends(it), self.receives(it))),
            vlan: self.converged().and_then(|hooks| (hooks.vlan)(self, nic)).map(|id| id as u16),
            is_elsewhere: uplink.is_some_and(|it| self.nics[it].network != self.nics[nic].network),
            ..plain
        }
    }

    /// The enabled physical adapter behind an adapter.
    pub fn uplink(&self, id: NicId) -> Option<NicId> {
        let uplink = self.adapter_under(id)?;
        let under = &self.nics[uplink];
        (uplink == id || under.enabled && self.lan_of(under.network) == self.lan_of(self.nics[id].network))
            .then_some(uplink)
    }

    /// The physical adapter behind an adapter, whatever its state.
    pub(crate) fn adapter_under(&self, id: NicId) -> Option<NicId> {
        let nic = &self.nics[id];
        match (self.converged(), &nic.switch) {
            (Some(hooks), _) => (hooks.member)(self, id),
            (None, Some(switch)) => self.bound_adapter(self.host_under(nic.host), switch),
            (None, None) => Some(id),
        }
    }

    /// True if the switch of the uplink is down, or the adapter's carried subnet.
    fn is_down_over(&self, nic: NicId, uplink: NicId) -> bool {
        let own = self.nics[nic].network;
        self.networks[self.nics[uplink].network].down || self.networks[own].down && self.is_carried(own)
    }

    /// True if an adapter has no way to a physical switch that is up.
    pub fn is_unplugged(&self, nic: NicId) -> bool {
        self.uplink(nic).is_none_or(|uplink| self.is_down_over(nic, uplink))
    }

    /// False if the switch port drops the adapter's VLAN.
    pub(crate) fn passes_vlan(&self, nic: NicId) -> bool {
        self.converged().is_none_or(|hooks| (hooks.passes_vlan)(self, nic))
    }

    /// True if an adapter and its uplink send and receive.
    pub(crate) fn is_wired(&self, nic: NicId) -> bool {
        let passes = |nic| self.sends(nic) && self.receives(nic);
        self.nics[nic].enabled && passes(nic) && self.uplink(nic).is_some_and(passes)
    }

    /// True if the adapter and its network work, be that a virtual switch or a wire. What Windows reports can differ:
    /// see [`Self::shows_link`].
    pub fn has_link(&self, id: NicId) -> bool {
        let nic = &self.nics[id];
        let network = &self.networks[nic.network];
        let is_sound_cable =
            nic.switch.is_none() && !self.is_converged() && !self.has_adapter_faults(nic.network);
        if network.is_virtual || is_sound_cable {
            !network.down && nic.enabled
        } else {
            self.is_wired(id) && !self.is_unplugged(id)
        }
    }

    /// True if Windows and the switch report a link. They also do for an adapter that has stopped sending or receiving
    /// (facts: networks T6).
    pub fn shows_link(&self, id: NicId) -> bool {
        let nic = &self.nics[id];
        self.has_link(id) || nic.enabled && !self.networks[nic.network].is_virtual && !self.is_unplugged(id)
    }

    /// True if an adapter has a link, and its switch port carries its VLAN. Windows sees only the first.
    pub fn gets_through(&self, nic: NicId) -> bool {
        self.has_link(nic) && self.passes_vlan(nic)
    }

    /// True if the performance filter on this adapter of a host mistakes the heartbeats of guests for the
    /// host's own.
    pub fn drops_heartbeats(&self, nic: NicId) -> bool {
        self.nics[nic].filter
            && self.has_filter(self.nics[nic].host)
            && self.team_with(nic).is_none_or(|team| self.nics[team.adapter].filter)
    }

    /// True for a cluster node of the version that has that fault (KB 2872325).
    pub fn has_filter(&self, host: HostId) -> bool {
        let host = &self.hosts[host];
        host.guest.is_none()
            && host.membership.is_some()
            && host_rules(host.version).filter_swallows_heartbeats
    }

    /// The adapter that an external switch names.
    pub(crate) fn bound_adapter(&self, host: HostId, switch: &Name) -> Option<NicId> {
        match self.hosts.get(host)?.switches.iter().find(|known| known.name == *switch)?.kind {
            SwitchKind::External(nic) => Some(nic),
            SwitchKind::Internal | SwitchKind::Private => None,
        }
    }

    /// A physical adapter behind an external switch: one with a link, if there is any.
    pub fn behind_switch(&self, host: HostId, switch: &Name) -> Option<NicId> {
        let bound = self.bound_adapter(host, switch)?;
        Some(self.converged().map_or(bound, |hooks| (hooks.first_member)(self, bound)))
    }

    /// The adapter by which clients reach a guest: its first.
    pub(crate) fn access_adapter(&self, machine: HostId) -> Option<NicId> {
        self.vm_of(machine).and(self.nics.ids_of(machine).next())
    }

    /// The virtual switches that a VM needs on its host.
    pub fn switches_of(&self, vm: VmId) -> impl Iterator<Item = &Name> {
        let adapters = self.vms[vm].guest.into_iter().flat_map(|machine| self.nics.of(machine));
        let further = self.further_adapters(vm).iter().filter_map(|adapter| adapter.switch.as_ref());
        self.vms[vm].switch.iter().chain(adapters.filter_map(|nic| nic.switch.as_ref())).chain(further)
    }

    pub(crate) fn admit_guest_adapter(&self, vm: VmId, name: &Name, switch: &Name) -> Result<(), Refusal> {
        let machine = self.admit_guest(vm)?;
        admit_name(name, self.nics.of(machine).map(|nic| &nic.name))?;
        admit_count(self.nics.of(machine).count(), Limit::ADAPTERS)?;
        let is_off = self.vm_instance(vm).is_none() && self.vms[vm].saved.is_none();
        if !is_off && !self.vms[vm].config.takes_adapters_while_running() {
            return Err(Refusal::VmNotOff(self.host_name(machine)));
        }
        self.admit_guest_switch(vm, switch)
    }

    pub(crate) fn admit_connect_adapter(&self, nic: NicId, switch: &Name) -> Result<(), Refusal> {
        let vm = self.nics.get(nic).and_then(|nic| self.vm_of(nic.host)).ok_or(Refusal::Gone)?;
        self.admit_guest(vm)?;
        self.admit_guest_switch(vm, switch)
    }

    pub(crate) fn admit_guest_switch(&self, vm: VmId, switch: &Name) -> Result<(), Refusal> {
        let host = &self.hosts[self.vm_place(vm)];
        if !host.has_switch(switch.as_str()) {
            return Err(Refusal::NoSuchSwitch { switch: switch.clone(), host: host.name.clone() });
        }
        admit_count(self.networks.len(), Limit::NETWORKS)
    }

    pub(crate) fn add_guest_adapter(&mut self, vm: VmId, name: Name, switch: Name, cx: &mut Cx<'_>) {
        let Some(host) = self.vms[vm].guest else { return };
        let network = self.network_behind(vm, &switch);
        let spec = NicSpec { host, network, name, address: None, client: true, sharing: true };
        self.add_nic_on(Some(switch), spec, cx);
    }

    pub(crate) fn connect_adapter(&mut self, id: NicId, switch: Name, cx: &mut Cx<'_>) {
        let machine = self.nics[id].host;
        let Some(vm) = self.vm_of(machine) else { return };
        if self.access_adapter(machine) == Some(id) {
            self.set_vm_switch(vm, Some(switch.clone()));
        }
        let network = self.network_behind(vm, &switch);
        let old = &self.nics[id];
        let address = if old.network == network { old.address.clone() } else { self.free_address(network) };
        let nic = self.network_part().nics.change(id);
        (nic.network, nic.address, nic.switch) = (network, address, Some(switch.clone()));
        cx.emit_as_cause(Event::Guest(machine, GuestEvent::Connected(switch)));
        self.on_adapters_changed(machine, cx);
        self.on_storage_changed(cx);
    }

    /// The network that a switch on the host of a VM leads to; for a private or internal switch it is made when first needed.
    fn network_behind(&mut self, vm: VmId, switch: &Name) -> NetworkId {
        if let Some(uplink) = self.bound_adapter(self.vm_place(vm), switch) {
            let wire = self.nics[uplink].network;
            return self.converged().map_or(wire, |hooks| (hooks.network_of_guests)(self, wire));
        }
        let name = Name::from(format!("{switch} (virtual)"));
        let known = self
            .networks
            .iter()
            .find(|(_, network)| network.is_virtual && network.name == name)
            .map(|(id, _)| id);
        known.unwrap_or_else(|| {
            let subnet = format!("192.168.{}.0/24", self.networks.len()).into();
            let latency = SimDuration::from_micros(50);
            self.network_part().networks.insert(Network {
                subnet,
                latency,
                is_virtual: true,
                ..Network::new(name, BitsPerSec::giga(10))
            })
        })
    }

    pub(crate) fn admit_filter(&self, nic: NicId) -> Result<(), Refusal> {
        let host = self.nics.get(nic).ok_or(Refusal::Gone)?.host;
        let name = self.admit_running(host)?.name.clone();
        if self.has_filter(host) { Ok(()) } else { Err(GuestRefusal::NoFilter(name).into()) }
    }

    pub(crate) fn bind_filter(&mut self, nic: NicId, bound: bool, cx: &mut Cx<'_>) {
        let host = self.nics[nic].host;
        self.network_part().nics.change(nic).filter = bound;
        cx.emit_as_cause(Event::Guest(host, GuestEvent::FilterBound(bound)));
        self.on_paths_of_hosts_changed(&[host], cx);
    }
}
