//! Obstacles between adapters.

use lab_units::{HostId, NetworkId, NicId, VmId};

use super::Obstacle;
use crate::state::Power;
use crate::world::World;

impl World {
    /// Why frames do not pass both ways between two adapters.
    pub fn obstacle_between(&self, one: NicId, other: NicId) -> Option<Obstacle> {
        self.obstacle_from(one, other).or_else(|| self.obstacle_from(other, one))
    }

    /// Why [`Self::cluster_path`] is false.
    pub fn path_obstacle(&self, from: HostId, to: HostId, network: NetworkId) -> Option<Obstacle> {
        let adapter =
            |host| self.cluster_nic(host, network).ok_or_else(|| self.lack_of_adapter(host, network));
        match (adapter(from), adapter(to)) {
            (Ok(from), Ok(to)) => self.obstacle_from(from, to),
            (Err(obstacle), _) | (_, Err(obstacle)) => Some(obstacle),
        }
    }

    /// The same for both ways.
    pub(crate) fn connection_obstacle(
        &self,
        one: HostId,
        other: HostId,
        network: NetworkId,
    ) -> Option<Obstacle> {
        self.path_obstacle(one, other, network).or_else(|| self.path_obstacle(other, one, network))
    }

    /// Why a live migration cannot connect: one obstacle for each network that it tries.
    pub fn migration_obstacles(&self, from: HostId, to: HostId) -> Vec<Obstacle> {
        let mut all = Vec::new();
        for network in self.migration_networks() {
            match self.connection_obstacle(from, to, network) {
                Some(obstacle) => all.push(obstacle),
                // The migration tries no further network.
                None => return Vec::from_iter(self.missing_smb_binding([from, to], network)),
            }
        }
        if all.is_empty() { vec![Obstacle::NoMigrationNetwork] } else { all }
    }

    fn missing_smb_binding(&self, hosts: [HostId; 2], network: NetworkId) -> Option<Obstacle> {
        let mut adapters = hosts.into_iter().filter_map(|host| self.cluster_nic(host, network));
        adapters.find(|nic| !self.nics[*nic].client || !self.nics[*nic].sharing).map(Obstacle::NoSmbBinding)
    }

    /// Why the users of a VM cannot reach it.
    pub fn users_obstacle(&self, vm: VmId) -> Option<Obstacle> {
        let network = self.network_of_users(vm).filter(|_| self.is_cut_off(vm))?;
        let own = self.vms[vm].guest.and_then(|guest| self.adapter_obstacle(self.access_adapter(guest)?));
        let of_host = || match self.converged() {
            Some(hooks) => (hooks.users_obstacle)(self, vm, network),
            None => {
                let host = self.vms[vm].registered;
                let mut uplinks = self.switches_of(vm).filter_map(|switch| self.bound_adapter(host, switch));
                self.adapter_obstacle(uplinks.find(|nic| self.nics[*nic].network == network)?)
            }
        };
        own.or_else(of_host).or(Some(Obstacle::VmDisconnected(vm)))
    }

    /// Why [`Self::gets_through`] is false.
    pub(crate) fn adapter_obstacle(&self, nic: NicId) -> Option<Obstacle> {
        let way = || [nic].into_iter().chain(self.uplink(nic));
        let stuck = || {
            let mute = way().find(|it| !self.sends(*it)).map(Obstacle::CannotSend);
            mute.or_else(|| way().find(|it| !self.receives(*it)).map(Obstacle::CannotReceive))
        };
        self.switched_off(nic).or_else(|| self.uplink_obstacle(nic)).or_else(stuck)
    }

    /// Why a machine has no enabled adapter with an address on a network.
    pub(super) fn lack_of_adapter(&self, host: HostId, network: NetworkId) -> Obstacle {
        let mut adapters = self.adapters(host, network).filter(|(_, nic)| nic.has_address());
        adapters.find_map(|(id, _)| self.switched_off(id)).unwrap_or(Obstacle::NoAdapter { host, network })
    }

    fn switched_off(&self, id: NicId) -> Option<Obstacle> {
        let nic = &self.nics[id];
        let obstacle =
            if nic.is_disabled { Obstacle::AdapterDisabled(id) } else { Obstacle::CablePulled(id) };
        (!nic.enabled).then_some(obstacle)
    }

    /// What keeps the frames of an adapter from the physical switch.
    fn uplink_obstacle(&self, id: NicId) -> Option<Obstacle> {
        let nic = &self.nics[id];
        let down = |network| self.networks[network].down.then_some(Obstacle::SwitchDown(network));
        if self.networks[nic.network].is_virtual {
            return down(nic.network);
        }
        let Some(port) = self.uplink(id) else {
            let under = self.adapter_under(id);
            return under.and_then(|it| self.switched_off(it)).or(Some(Obstacle::NoUplink(id)));
        };
        if self.is_unplugged(id) {
            return down(self.nics[port].network).or(down(nic.network));
        }
        (!self.passes_vlan(id)).then(|| Obstacle::VlanNotOnPort { port, vlan: self.tag_of(id).unwrap_or(0) })
    }

    fn tag_of(&self, nic: NicId) -> Option<u32> {
        self.converged().and_then(|hooks| (hooks.vlan)(self, nic))
    }

    /// Why what one adapter sends does not arrive at the other. It follows [`crate::guest_os::Port::reaches`].
    fn obstacle_from(&self, from: NicId, to: NicId) -> Option<Obstacle> {
        let ends = [from, to];
        let machines = ends.map(|nic| self.nics[nic].host);
        let hosts = machines.map(|machine| self.host_under(machine));
        let network = self.nics[from].network;
        let cut = |[from, to]: [HostId; 2]| {
            self.networks[network].cuts.contains(&(from, to)).then_some(Obstacle::Cut { network, from, to })
        };
        let stuck = |from, to| {
            let mute = (!self.sends(from)).then_some(Obstacle::CannotSend(from));
            mute.or((!self.receives(to)).then_some(Obstacle::CannotReceive(to)))
        };
        let filter = |nic: NicId| {
            let uplink = self.vm_of(self.nics[nic].host).and(self.uplink(nic))?;
            self.drops_heartbeats(uplink).then_some(Obstacle::PerformanceFilter(uplink))
        };
        let across = || {
            if hosts[0] == hosts[1] {
                return self.uplink_obstacle(from).filter(|_| self.networks[network].is_virtual);
            }
            let of_end = |nic| self.uplink_obstacle(nic).or_else(|| filter(nic));
            ends.into_iter().find_map(of_end).or_else(|| match ends.map(|nic| self.uplink(nic)) {
                [Some(from), Some(to)] => stuck(from, to).or(cut(hosts)),
                [None, _] => Some(Obstacle::NoUplink(from)),
                [_, None] => Some(Obstacle::NoUplink(to)),
            })
        };
        let vlans = || {
            let tags = [(from, self.tag_of(from)?), (to, self.tag_of(to)?)];
            (tags[0].1 != tags[1].1).then_some(Obstacle::VlansDiffer(tags))
        };
        let subnets = || {
            let differ = self.stray_subnet(from) != self.stray_subnet(to);
            ends.into_iter()
                .find(|nic| differ && self.stray_subnet(*nic).is_some())
                .map(Obstacle::WrongSubnet)
        };
        let is_off = |it: &HostId| self.hosts.get(*it).is_none_or(|host| host.power == Power::Off);
        let off = hosts.into_iter().chain(machines).find(is_off).map(Obstacle::HostOff);
        off.or_else(|| ends.into_iter().find_map(|nic| self.switched_off(nic)))
            .or((self.nics[to].network != network).then_some(Obstacle::SeparateSwitches(from, to)))
            .or_else(|| stuck(from, to))
            .or_else(across)
            .or_else(vlans)
            .or_else(subnets)
            .or_else(|| cut(machines))
    }
}
