//! VMs with their own identity on the SAN: with a port on a fabric (virtual Fibre Channel, which needs NPIV),
//! or with an iSCSI initiator inside.
//!
//! The array knows the guest, not its host, so the guest keeps its LUNs wherever it moves (S3-13, S0-23,
//! S0-31). A lost path costs the guest a disk, but the VM keeps running.

use lab_cluster::VmFailure;
use lab_units::{ArrayId, HostId, LunId, Name, NetworkId, VmId};

use crate::command::{ArrayKind, Feature, GuestSan};
use crate::event::Event;
use crate::refusal::{Refusal, StorageRefusal};
use crate::state::GuestPath;
use crate::version_checks::admit_on_host;
use crate::world::{Cx, World};

/// Ports on fabrics one VM can have (S0-24).
const MAX_HBAS: usize = 4;

impl World {
    pub(crate) fn admit_guest_san(&self, id: VmId, change: &GuestSan) -> Result<(), Refusal> {
        let vm = self.vms.get(id).ok_or(Refusal::Gone)?;
        match change {
            GuestSan::Hba(fabric) => {
                self.admit_wire(*fabric, true)?;
                let host = self.admit_has_feature(self.vm_place(id), Feature::HyperV)?;
                admit_on_host(host.version, |rules| rules.smb_and_storage_migration)?;
                if self.vm_instance(id).is_some() || vm.saved.is_some() {
                    return Err(Refusal::VmNotOff(vm.name.clone()));
                }

                if vm.hbas.len() >= MAX_HBAS {
                    return Err(StorageRefusal::TooManyHbas(vm.name.clone()).into());
                }
                let name = || self.host_name(self.vm_place(id));
                let lends = self.has_npiv_port(self.vm_place(id), *fabric);
                if lends { Ok(()) } else { Err(StorageRefusal::NoNpiv(name()).into()) }
            }
            GuestSan::GrantSetA(_) if vm.hbas.is_empty() => {
                Err(StorageRefusal::NotOnFabric(vm.name.clone()).into())
            }
            GuestSan::Grant(lun) | GuestSan::GrantSetA(lun) => {
                let lun = self.admit_array_lun(*lun)?;
                let same_sets = lun.only_set_a.contains(&id) == matches!(change, GuestSan::GrantSetA(_));
                if lun.guests.contains(&id) && same_sets { Err(Refusal::AlreadySo) } else { Ok(()) }
            }
            GuestSan::Connect { lun, over } => {
                let array = self.luns.get(*lun).ok_or(Refusal::Gone)?.array;
                if vm.san.iter().any(|path| path.lun == *lun && path.over == *over) {
                    return Err(Refusal::AlreadySo);
                }
                let running = self.vm_instance(id).filter(|(_, state)| state.runs());
                let (host, _) = running.ok_or_else(|| Refusal::VmNotRunning(vm.name.clone()))?;
                if !self.luns[*lun].guests.contains(&id) {
                    let lun = self.luns[*lun].name.clone();
                    return Err(Refusal::LunUnreachable { lun, host: vm.name.clone() });
                }
                let up = self.guest_reaches(id, host, *lun, over);
                if up { Ok(()) } else { Err(Refusal::PortalUnreachable(self.arrays[array].name.clone())) }
            }
        }
    }

    pub(crate) fn set_guest_san(&mut self, vm: VmId, change: GuestSan, cx: &mut Cx<'_>) {
        match &change {
            GuestSan::Hba(fabric) => self.compute_part().vms[vm].hbas.push(*fabric),
            GuestSan::Grant(lun) => self.unmask_for_vm(*lun, vm, false),
            GuestSan::GrantSetA(lun) => self.unmask_for_vm(*lun, vm, true),
            GuestSan::Connect { lun, over } => {
                self.compute_part().vms[vm].san.push(GuestPath { lun: *lun, over: over.clone(), told: true })
            }
        }
        cx.emit_as_cause(Event::GuestSanSet { vm, change });
        self.count_storage_change();
    }

    /// A guest's path knows its fabric by name.
    pub(crate) fn rename_fabric_of_guests(&mut self, fabric: NetworkId, old: &Name, new: &Name) {
        for vm in self.vms.ids().filter(|vm| self.vms[*vm].hbas.contains(&fabric)).collect::<Vec<_>>() {
            for place in 0..self.vms[vm].san.len() {
                let path = &self.vms[vm].san[place];
                if path.over == *old && self.array_of(path.lun).1 == ArrayKind::FibreChannel {
                    self.compute_part().vms[vm].san[place].over = new.clone();
                }
            }
        }
    }

    /// True if a LUN is unmasked for the addresses that a VM uses now.
    pub(crate) fn is_granted_to_vm(&self, vm: VmId, lun: LunId) -> bool {
        let lun = &self.luns[lun];
        lun.guests.contains(&vm) && !(self.vms[vm].uses_set_b && lun.only_set_a.contains(&vm))
    }

    /// The destination of a live migration logs in with the VM's other address set, and must find every LUN there.
    pub(crate) fn next_address_set_ready(&self, vm: VmId) -> Result<(), VmFailure> {
        let misses = !self.vms[vm].uses_set_b && self.luns.values().any(|lun| lun.only_set_a.contains(&vm));
        if misses { Err(VmFailure::AddressSet) } else { Ok(()) }
    }

    /// True if a guest speaks to the array through a port of its VM on this fabric.
    pub(crate) fn has_virtual_port(&self, machine: HostId, array: ArrayId, fabric: NetworkId) -> bool {
        let port = |vm| self.virtual_port(vm, self.host_under(machine), array, &self.networks[fabric].name);
        self.vm_of(machine).and_then(port).is_some()
    }

    /// True if `host` has an enabled NPIV adapter on the fabric.
    fn has_npiv_port(&self, host: HostId, fabric: NetworkId) -> bool {
        self.adapters(host, fabric).any(|(_, nic)| nic.npiv && nic.enabled)
    }

    /// The first fabric of the VM's virtual HBAs on which `host` has no such adapter.
    pub(crate) fn fabric_without_port(&self, vm: VmId, host: HostId) -> Option<NetworkId> {
        self.vms[vm].hbas.iter().copied().find(|fabric| !self.has_npiv_port(host, *fabric))
    }

    /// Checks that a host can provide the VM's own SAN connections.
    pub(crate) fn guest_san_ready(&self, vm: VmId, host: HostId) -> Result<(), VmFailure> {
        let guest = &self.vms[vm];
        if self.fabric_without_port(vm, host).is_some() {
            return Err(VmFailure::NoSanPort);
        }
        let inside = |path: &&GuestPath| self.array_of(path.lun).1 == ArrayKind::Iscsi;
        let missing = |path: &GuestPath| !self.hosts[host].has_switch(path.over.as_str());
        let without = guest.san.iter().filter(inside).any(missing);
        if without { Err(VmFailure::NoSwitch) } else { Ok(()) }
    }

    fn array_of(&self, lun: LunId) -> (ArrayId, ArrayKind) {
        let array = self.luns[lun].array;
        (array, self.arrays[array].kind)
    }

    /// True if the guest, while it is on `host`, reaches a LUN over that fabric or virtual switch.
    pub(crate) fn guest_reaches(&self, vm: VmId, host: HostId, lun: LunId, over: &Name) -> bool {
        let (array, kind) = self.array_of(lun);
        let storage = &self.arrays[array];
        let unit = &self.luns[lun];
        let reaches = |portal| match kind {
            ArrayKind::FibreChannel => self.virtual_port(vm, host, array, over) == Some(portal),
            ArrayKind::Iscsi => {
                self.switch_leads_to(vm, host, over, portal)
                    && self.targets.values().any(|target| target.luns.contains(&lun))
            }
            ArrayKind::Smb => false,
        };
        unit.up
            && self.is_granted_to_vm(vm, lun)
            && storage.serves()
            && !self.storage_cut.contains(&host)
            && storage.portals().any(|portal| self.is_portal_plugged_in(array, portal) && reaches(portal))
    }

    /// The fabric by that name, if a zone lets the VM's own port speak to the array there.
    fn virtual_port(&self, vm: VmId, host: HostId, array: ArrayId, over: &Name) -> Option<NetworkId> {
        let named = |fabric: &&NetworkId| self.networks[**fabric].name == *over;
        let fabric = *self.vms[vm].hbas.iter().find(named)?;
        let zoned = self.networks[fabric]
            .zones()
            .iter()
            .any(|zone| zone.members.guests.contains(&vm) && zone.members.arrays.contains(&array));
        (zoned && self.has_npiv_port(host, fabric)).then_some(fabric)
    }

    /// True if a VM gets to a network through this virtual switch of `host`.
    fn switch_leads_to(&self, vm: VmId, host: HostId, switch: &Name, network: NetworkId) -> bool {
        match self.converged() {
            Some(hooks) => (hooks.reaches_portal)(self, vm, host, switch, network),
            None => self
                .bound_adapter(host, switch)
                .and_then(|it| self.nics.get(it))
                .is_some_and(|nic| nic.enabled && nic.network == network),
        }
    }

    /// Logs each path of a running guest that went down or came back.
    pub(crate) fn log_guest_paths(&mut self, cx: &mut Cx<'_>) {
        let mut changed = Vec::new();
        for (id, vm) in self.vms.iter().filter(|(_, vm)| !vm.san.is_empty()) {
            let Some((host, _)) = self.vm_instance(id).filter(|(_, state)| state.runs()) else { continue };
            for (place, path) in vm.san.iter().enumerate() {
                let up = self.guest_reaches(id, host, path.lun, &path.over);
                if up != path.told {
                    changed.push((id, place, up));
                }
            }
        }
        for (vm, place, up) in changed {
            let path = &mut self.compute_part().vms[vm].san[place];
            path.told = up;
            cx.emit(Event::GuestPath { vm, lun: path.lun, over: path.over.clone(), up });
        }
    }

    /// A guest's paths to its LUNs, and whether each is up.
    pub fn guest_paths(&self, id: VmId) -> Vec<(LunId, Name, bool)> {
        let Some(vm) = self.vms.get(id) else { return Vec::new() };
        let host = self.vm_instance(id).map(|(host, _)| host);
        let up =
            |path: &GuestPath| host.is_some_and(|host| self.guest_reaches(id, host, path.lun, &path.over));
        vm.san.iter().map(|path| (path.lun, path.over.clone(), up(path))).collect()
    }

    /// The two world-wide port names of the VM's virtual HBA with index `place`. The VM uses one, and the
    /// destination of a live migration uses the other. The prefix is Hyper-V's.
    pub fn virtual_port_names(vm: VmId, place: u32) -> [String; 2] {
        [0, 1].map(|set| format!("C003FF{:06X}{:04X}", vm.0, place * 2 + set))
    }
}
