//! VLANs (facts: networks A3, A4).
//!
//! Assumed: all ports have the same native VLAN. Arrays, witnesses and users are in whatever VLAN reaches the switch.

use std::ops::RangeInclusive;

use lab_cluster::settings::table::VLAN;
use lab_units::{HostId, Name, NetworkId, NicId, VmId};

use super::Endpoint;
use crate::obstacle::Obstacle;
use crate::refusal::{NetworkRefusal, Refusal};
use crate::upkeep::edit::Owner;
use crate::world::World;

const LAST: u32 = 4_094;
pub(super) const UNTAGGED: u32 = 0;

fn parse_vlan_ranges(list: &str) -> impl Iterator<Item = Option<RangeInclusive<u32>>> {
    list.split(',').map(|text| {
        let (first, last) = text.split_once('-').unwrap_or((text, text));
        Some(first.parse().ok()?..=last.parse().ok()?).filter(|ids| !ids.is_empty() && *ids.end() <= LAST)
    })
}

/// The VLANs of a list such as `10,20-29`; `None` if it is no such list.
pub fn vlan_ids(list: &str) -> Option<Vec<u32>> {
    let ranges: Vec<_> = parse_vlan_ranges(list).collect::<Option<_>>()?;
    Some((0..=LAST).filter(|id| ranges.iter().any(|range| range.contains(id))).collect())
}

pub(super) fn admit_list(list: &str) -> Result<(), Refusal> {
    if parse_vlan_ranges(list).all(|it| it.is_some()) {
        Ok(())
    } else {
        Err(NetworkRefusal::VlanUnfit(list.into()).into())
    }
}

/// See [`World::vlan_setting`].
pub(super) fn admit_setting(setting: &str) -> Result<(), Refusal> {
    let (own, list) = setting.split_once(' ').unwrap_or((setting, "0"));
    if setting.is_empty() || own.parse().is_ok_and(|id: u32| id <= LAST) {
        admit_list(list)
    } else {
        Err(NetworkRefusal::VlanUnfit(setting.into()).into())
    }
}

impl World {
    /// Empty for no VLAN, `30` for an access VLAN, or the native VLAN and the list of a trunk: `10 20-29`.
    pub fn vlan_setting(&self, end: &Endpoint) -> &str {
        let of_vm = |vm, name: &str| self.stored(Owner::Vm(vm), name, VLAN.name);
        let setting = match end {
            Endpoint::Vm(vm, name) => of_vm(*vm, name.as_str()),
            Endpoint::Adapter(nic) => match self.vm_of(self.nics[*nic].host) {
                Some(vm) => of_vm(vm, self.nics[*nic].name.as_str()),
                None => self.switching.options.get(nic).and_then(|it| Some(it.vlan.as_ref()?.as_str())),
            },
        };
        setting.unwrap_or_default()
    }

    /// The tag on an endpoint's frames, or 0. No guest of the lab tags frames itself, so a trunk uses its native VLAN.
    pub fn vlan_of(&self, end: &Endpoint) -> u32 {
        self.vlan_setting(end).split(' ').next().and_then(|id| id.parse().ok()).unwrap_or(UNTAGGED)
    }

    /// `None` for a cable that is plugged straight into a carried subnet: its port is in that subnet's VLAN.
    pub(super) fn vlan_on_wire(&self, nic: NicId) -> Option<u32> {
        let is_access_port = self.is_physical(nic) && self.is_carried(self.nics[nic].network);
        (!is_access_port).then(|| self.vlan_of(&Endpoint::Adapter(nic)))
    }

    /// True if the switch port of a physical adapter passes the frames of an endpoint.
    pub fn port_carries(&self, member: NicId, end: &Endpoint) -> bool {
        self.switching.options.get(&member).and_then(|it| it.port_vlans.as_ref()).is_none_or(|list| {
            let vlan = self.vlan_of(end);
            vlan == UNTAGGED || parse_vlan_ranges(list.as_str()).flatten().any(|range| range.contains(&vlan))
        })
    }

    /// The physical adapter of an endpoint and its VLAN, if the switch port does not carry that. Windows sees nothing of it.
    pub fn missing_vlan(&self, end: &Endpoint) -> Option<(NicId, u32)> {
        let member = self.member_under(end).filter(|member| !self.port_carries(*member, end))?;
        Some((member, self.vlan_of(end)))
    }

    /// The adapters of a VM.
    pub fn endpoints_of(&self, vm: VmId) -> impl Iterator<Item = Endpoint> {
        self.vm_adapters(vm).into_iter().map(move |adapter| Endpoint::Vm(vm, adapter.name))
    }

    /// The first of the linked switches that an endpoint's frames get to, if they get to any.
    pub(super) fn lan_reached_by(&self, end: &Endpoint) -> Option<NetworkId> {
        let member = self.member_under(end).filter(|it| self.has_link(*it) && self.port_carries(*it, end))?;
        Some(self.lan_of(self.nics[member].network))
    }

    /// True if the adapter of a VM on this virtual switch gets through to a portal.
    pub(super) fn reaches_portal(&self, vm: VmId, host: HostId, switch: &Name, portal: NetworkId) -> bool {
        let adapter = self.vm_adapters(vm).into_iter().find(|it| it.switch.as_ref() == Some(switch));
        let lan = match adapter.filter(|_| self.vms[vm].registered == host) {
            Some(adapter) => self.lan_reached_by(&Endpoint::Vm(vm, adapter.name)),
            // A path may name a switch on which the VM has no adapter.
            None => self
                .behind_switch(host, switch)
                .filter(|it| self.has_carrier(*it))
                .map(|it| self.lan_of(self.nics[it].network)),
        };
        lan == Some(self.lan_of(portal))
    }

    /// The users are in the VLAN of the VM's first adapter that leads to their switches.
    pub(super) fn reaches_users(&self, vm: VmId, users: NetworkId) -> bool {
        let ends = self.endpoints_towards(vm, users);
        let is_theirs = |end: &Endpoint| *end == ends[0] || self.vlan_of(end) == self.vlan_of(&ends[0]);
        ends.iter().any(|end| is_theirs(end) && self.lan_reached_by(end) == Some(self.lan_of(users)))
    }

    /// What blocks that adapter.
    pub(super) fn obstacle_to_users(&self, vm: VmId, users: NetworkId) -> Option<Obstacle> {
        let ends = self.endpoints_towards(vm, users);
        let end = ends.first()?;
        let vlan = self.missing_vlan(end).map(|(port, vlan)| Obstacle::VlanNotOnPort { port, vlan });
        self.adapter_obstacle(self.member_under(end)?).or(vlan)
    }

    /// The adapters of a VM whose virtual switches lead to the switches of this network.
    fn endpoints_towards(&self, vm: VmId, network: NetworkId) -> Vec<Endpoint> {
        let lan = Some(self.lan_of(network));
        let leads_there =
            |end: &Endpoint| self.member_under(end).map(|it| self.lan_of(self.nics[it].network)) == lan;
        self.endpoints_of(vm).filter(leads_there).collect()
    }
}
