//! Obstacles between a host and its disks. A reservation is not among them, because the cluster decides who holds it.

use lab_units::{ArrayId, HostId, LunId, NetworkId, VmId};

use super::Obstacle;
use crate::command::ArrayKind;
use crate::state::{Power, VmHome};
use crate::world::World;

impl World {
    /// What keeps a VM on `host` from its files, its pass-through disks and its virtual SANs.
    pub fn storage_obstacles(&self, vm: VmId, host: HostId) -> Vec<Obstacle> {
        let mut all = Vec::new();
        for home in self.vm_homes(vm).filter(|home| !self.reaches_home(host, *home)) {
            let lun = match home {
                VmHome::Csv(csv) => self.csvs.get(csv).map(|csv| csv.lun),
                VmHome::Lun(lun) => Some(lun),
                VmHome::Local(_) => None,
            };
            all.extend(lun.map(|lun| self.lun_obstacles(host, lun)).unwrap_or_default());
        }
        all.extend(self.vms[vm].pass_through.iter().flat_map(|disk| self.lun_obstacles(host, disk.lun)));
        all.extend(self.fabric_without_port(vm, host).map(|fabric| Obstacle::NoSanPort { host, fabric }));
        all
    }

    /// Why [`Self::reaches_lun`] is false: one obstacle for all paths, or one for each.
    pub fn lun_obstacles(&self, host: HostId, lun: LunId) -> Vec<Obstacle> {
        let Some(unit) = self.luns.get(lun).filter(|_| !self.reaches_lun(host, lun)) else {
            return Vec::new();
        };
        let lost = [host, self.host_under(host)].into_iter().find(|it| self.storage_cut.contains(it));
        vec![match lost {
            _ if self.hosts[host].power == Power::Off => Obstacle::HostOff(host),
            Some(lost) => Obstacle::StoragePathsLost(lost),
            None if !self.is_granted(host, lun) => Obstacle::LunMasked { host, lun },
            None if let Some(vhd) = self.vhd_of(lun) => {
                let under = self.lun_at(vhd.home).map(|it| self.lun_obstacles(self.host_under(host), it));
                return under.unwrap_or_default();
            }
            None if !self.arrays[unit.array].serves() => Obstacle::ArrayDown(unit.array),
            None if !unit.up => Obstacle::LunDown(lun),
            None => {
                let of_path = |portal| {
                    self.portal_obstacle(host, unit.array, portal)
                        .unwrap_or(Obstacle::NoSession { host, lun })
                };
                return self.arrays[unit.array].portals().map(of_path).collect();
            }
        }]
    }

    /// Why [`Self::portal_answers`] is false.
    fn portal_obstacle(&self, host: HostId, array: ArrayId, portal: NetworkId) -> Option<Obstacle> {
        if self.portal_answers(host, array, portal) {
            let nic = self.port_to(host, array, portal)?;
            let lacks_client = self.arrays[array].kind == ArrayKind::Smb && !self.nics[nic].client;
            return lacks_client.then_some(Obstacle::NoSmbBinding(nic));
        }
        if !self.is_portal_plugged_in(array, portal) {
            return Some(Obstacle::SwitchDown(portal));
        }
        if let Some(server) = self.server_of(array) {
            return self.connection_obstacle(host, server, portal).or(Some(Obstacle::ArrayDown(array)));
        }
        let is_fabric = self.networks[portal].fabric.is_some();
        let has_virtual_port = |vm: &VmId| self.vms[*vm].hbas.contains(&portal);
        Some(match self.nic_towards(host, portal) {
            _ if let Some(vm) = self.vm_of(host).filter(has_virtual_port) => {
                let under = self.host_under(host);
                let no_port = self
                    .fabric_without_port(vm, under)
                    .map(|fabric| Obstacle::NoSanPort { host: under, fabric });
                no_port.unwrap_or(Obstacle::NotZoned { host, fabric: portal })
            }
            Some(nic) => self
                .adapter_obstacle(nic)
                .or(self.stray_subnet(nic).map(|_| Obstacle::WrongSubnet(nic)))
                .or(is_fabric.then_some(Obstacle::NotZoned { host, fabric: portal }))?,
            None => self.lack_of_adapter(host, portal),
        })
    }
}
