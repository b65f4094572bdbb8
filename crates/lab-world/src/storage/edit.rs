//! Renames and resizes arrays and LUNs, and removes arrays.

use lab_units::{ArrayId, Bytes, HostId, LunId, Name, NetworkId};

use crate::command::PathPolicy;
use crate::fault::FaultTarget;
use crate::hardware::admit_new_name;
use crate::limits::{admit_capacity, admit_lun_size, admit_name};
use crate::refusal::{HardwareRefusal, Refusal};
use crate::state::{Array, VmHome};
use crate::world::{Cx, World};

impl World {
    /// An array that stands neither for a pool nor for something inside a host.
    fn array_in_rack(&self, id: ArrayId) -> Result<&Array, Refusal> {
        let array = self.arrays.get(id).ok_or(Refusal::Gone)?;
        if self.is_pool(id) {
            Err(Refusal::Spaces(lab_spaces::Refusal::no_array()))
        } else if self.local_drives == Some(id)
            || self.server_of(id).is_some_and(|it| self.hosts.contains(it))
        {
            Err(HardwareRefusal::NotOfRack(array.name.clone()).into())
        } else {
            Ok(array)
        }
    }

    /// A VM or a virtual disk whose files are on a share.
    fn user_of_share(&self, lun: LunId) -> Option<Name> {
        if !self.is_share(lun) {
            return None;
        }
        let home = VmHome::Lun(lun);
        let goes_there = |vm: &crate::state::Vm| vm.moving.as_ref().is_some_and(|it| it.home == home);
        let vm = self.vms.iter().find(|(id, vm)| goes_there(vm) || self.vm_homes(*id).any(|it| it == home));
        let file = || self.vhds.iter().find(|it| it.home == home).map(|it| it.path.clone());
        vm.map(|(_, vm)| vm.name.clone()).or_else(file)
    }

    /// The path of a share consists of the names of its server and its own.
    fn admit_new_path(&self, lun: LunId, name: &Name) -> Result<(), Refusal> {
        self.user_of_share(lun)
            .map_or(Ok(()), |user| Err(HardwareRefusal::NameInPath(name.clone(), user).into()))
    }

    pub(crate) fn admit_rename_array(&self, id: ArrayId, name: &Name) -> Result<(), Refusal> {
        let old = &self.array_in_rack(id)?.name;
        admit_new_name(old, name, self.arrays.values().map(|it| &it.name))?;
        self.luns
            .ids()
            .filter(|it| self.luns[*it].array == id)
            .try_for_each(|it| self.admit_new_path(it, old))
    }

    pub(crate) fn rename_array(&mut self, id: ArrayId, name: Name) {
        self.storage_part().arrays[id].name = name;
    }

    pub(crate) fn admit_rename_lun(&self, id: LunId, name: &Name) -> Result<(), Refusal> {
        let lun = self.admit_array_lun(id)?;
        self.array_in_rack(lun.array).map_err(|refusal| match refusal {
            Refusal::Hardware(_) => HardwareRefusal::NotOfRack(lun.name.clone()).into(),
            other => other,
        })?;
        admit_new_name(&lun.name, name, self.luns.values().map(|it| &it.name))?;
        self.admit_new_path(id, &lun.name)
    }

    pub(crate) fn rename_lun(&mut self, id: LunId, name: Name) {
        self.storage_part().luns[id].name = name;
    }

    /// A host's target server and its drives are named after it.
    pub(crate) fn rename_storage_of(&mut self, host: HostId, name: &Name) {
        if let Some(array) = self.target_server_on(host) {
            self.rename_array(array, name.clone());
        }
        let old = format!("{} drive ", self.host_name(host));
        for lun in self.luns.ids().filter(|it| self.is_local_drive(*it)).collect::<Vec<_>>() {
            let Some(number) = self.luns[lun].name.as_str().strip_prefix(&old) else { continue };
            let new = Name::from(format!("{name} drive {number}"));
            if admit_name(&new, self.luns.iter().filter(|it| it.0 != lun).map(|it| &it.1.name)).is_ok() {
                self.rename_lun(lun, new);
            }
        }
    }

    pub(crate) fn admit_capacity(&self, id: ArrayId, size: Bytes) -> Result<(), Refusal> {
        let array = self.array_in_rack(id)?;
        admit_capacity(size)?;
        match self.allocated(id) {
            _ if size == array.pool => Err(Refusal::AlreadySo),
            taken if size < taken => Err(HardwareRefusal::CapacityTooSmall(array.name.clone(), taken).into()),
            _ => Ok(()),
        }
    }

    pub(crate) fn set_capacity(&mut self, id: ArrayId, size: Bytes, cx: &mut Cx<'_>) {
        self.storage_part().arrays[id].pool = size;
        self.on_storage_changed(cx);
    }

    pub(crate) fn admit_lun_size(&self, id: LunId, size: Bytes) -> Result<(), Refusal> {
        let lun = self.admit_array_lun(id)?;
        // A share has files but no partition table, and a guest may be just about to write one.
        let is_blank = lun.table.is_none()
            && self.user_of_share(id).is_none()
            && self.admit_no_vm_on(id, &|_| true).is_ok();
        match size {
            _ if self.is_pool(lun.array) => Err(Refusal::Spaces(lab_spaces::Refusal::no_array())),
            _ if size == lun.size => Err(Refusal::AlreadySo),
            _ if size < lun.size && is_blank => admit_lun_size(size),
            _ => self.admit_extend(id, size),
        }
    }

    pub(crate) fn set_lun_size(&mut self, id: LunId, size: Bytes, cx: &mut Cx<'_>) {
        self.resize_lun(id, size);
        self.on_storage_changed(cx);
    }

    pub(crate) fn admit_remove_array(&self, id: ArrayId) -> Result<(), Refusal> {
        let name = self.array_in_rack(id)?.name.clone();
        let lun = self.luns.values().find(|it| it.array == id).map(|it| &it.name);
        let held = lun.or_else(|| self.targets.values().find(|it| it.array == id).map(|it| &it.iqn));
        held.map_or(Ok(()), |it| Err(HardwareRefusal::ArrayInUse(name, it.clone()).into()))
    }

    pub(crate) fn remove_array(&mut self, id: ArrayId, cx: &mut Cx<'_>) {
        self.forget_faults(cx, &|target| target == FaultTarget::Array(id));
        for host in self.hosts.with_guests().ids().collect::<Vec<_>>() {
            self.remove_portal(host, id);
        }
        let part = self.storage_part();
        part.target_servers.retain(|(array, _)| *array != id);
        part.former_arrays.push((id, part.arrays.remove(id).expect("the array was admitted").name));
        self.forget_ports_of_array(id);
        self.on_storage_changed(cx);
    }

    /// A host that preferred the path over a removed network returns to the default policy.
    pub(crate) fn forget_path_weight(&mut self, network: NetworkId) {
        for host in self.hosts.with_guests().ids().collect::<Vec<_>>() {
            if self.hosts[host].path_policy == PathPolicy::WeightedPaths(network) {
                *self.initiator_mut(host).path_policy = PathPolicy::default();
            }
        }
    }
}
