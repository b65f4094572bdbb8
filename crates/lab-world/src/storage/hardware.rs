//! Adds, changes and removes arrays, LUNs and targets.

use lab_units::map::Set;

use lab_cluster::Witness;
use lab_units::{ArrayId, Bytes, HostId, LunId, Name, TargetId, VmId};

use crate::command::{ArrayKind, ArraySpec, LunSpec, TargetSpec};
use crate::event::Event;
use crate::limits::{Limit, admit_capacity, admit_count, admit_lun_size, admit_name, admit_once};
use crate::refusal::{Refusal, StorageRefusal};
use crate::scsi::{Abilities, LogicalUnit};
use crate::state::{Array, Lun, Target, VmHome};
use crate::upkeep::{UpkeepEvent, log};
use crate::world::{Cx, World};

impl Array {
    pub(super) fn new(ArraySpec { name, kind, pool, network }: ArraySpec) -> Self {
        Self {
            name,
            kind,
            pool,
            others: Bytes::ZERO,
            software: None,
            network,
            more_portals: Vec::new(),
            up: true,
        }
    }
}

impl Lun {
    /// Blank, and masked for everyone.
    pub(crate) fn new(spec: LunSpec) -> Self {
        Self {
            name: spec.name,
            array: spec.array,
            size: spec.size,
            thin: spec.thin,
            alua: spec.alua,
            up: true,
            granted: Set::new(),
            guests: Set::new(),
            unit: LogicalUnit::new(if spec.persistent_reservation {
                Abilities::FULL
            } else {
                Abilities::NO_RESERVATIONS
            }),
            allocated: if spec.thin { Bytes::ZERO } else { spec.size },
            table: None,
            database: None,
            database_of: None,
            mounted: Set::new(),
            maintained_on: None,
            only_set_a: Set::new(),
        }
    }
}

impl World {
    pub(crate) fn admit_array(&self, spec: &ArraySpec) -> Result<(), Refusal> {
        admit_name(&spec.name, self.arrays.values().map(|array| &array.name))?;
        admit_capacity(spec.pool)?;
        match (spec.kind, spec.network) {
            (ArrayKind::Iscsi | ArrayKind::Smb, None) => Err(Refusal::PortalWithoutNetwork),
            (kind, Some(network)) => self.admit_wire(network, kind == ArrayKind::FibreChannel).map(|_| ()),
            (ArrayKind::FibreChannel, None) => Ok(()),
        }
    }

    pub(crate) fn add_array(&mut self, spec: ArraySpec, cx: &mut Cx<'_>) {
        let array = self.storage_part().arrays.insert(Array::new(spec));
        cx.emit(Event::ArrayAdded(array));
    }

    pub(crate) fn admit_lun(&self, spec: &LunSpec) -> Result<(), Refusal> {
        self.arrays.get(spec.array).ok_or(Refusal::Gone)?;
        admit_name(&spec.name, self.luns.values().map(|lun| &lun.name))?;
        self.admit_file_on_server(spec)?;
        admit_count(self.luns.len(), Limit::LUNS)?;
        admit_lun_size(spec.size)?;
        if spec.thin { Ok(()) } else { self.admit_pool_room(spec.array, spec.size) }
    }

    pub(super) fn admit_pool_room(&self, array: ArrayId, asked: Bytes) -> Result<(), Refusal> {
        let free = self.pool_free(array);
        if asked <= free { Ok(()) } else { Err(Refusal::PoolFull { free, asked }) }
    }

    pub(crate) fn add_lun(&mut self, spec: LunSpec, cx: &mut Cx<'_>) {
        let lun = self.storage_part().luns.insert(Lun::new(spec));
        cx.emit(Event::LunAdded(lun));
    }

    pub(crate) fn admit_grant(&self, lun: LunId, hosts: &[HostId]) -> Result<(), Refusal> {
        let lun = self.admit_array_lun(lun)?;
        self.admit_hosts(hosts)?;
        if hosts.iter().all(|host| lun.granted.contains(host)) { Err(Refusal::AlreadySo) } else { Ok(()) }
    }

    pub(crate) fn grant_lun(&mut self, lun: LunId, hosts: &[HostId], cx: &mut Cx<'_>) {
        for &host in hosts {
            if self.storage_part().luns[lun].granted.insert(host) {
                cx.emit(Event::LunGranted { lun, host });
            }
        }
        // A host that still has the disk uses it again at once. Any other has to rescan first.
        if hosts.iter().any(|host| self.hosts[*host].disks.values().any(|disk| disk.lun == lun)) {
            self.on_storage_changed(cx);
        }
    }

    pub(crate) fn admit_revoke(&self, lun: LunId, hosts: &[HostId]) -> Result<(), Refusal> {
        let lun = self.admit_array_lun(lun)?;
        self.admit_hosts(hosts)?;
        if hosts.iter().any(|host| lun.granted.contains(host)) { Ok(()) } else { Err(Refusal::AlreadySo) }
    }

    /// Masks the LUN even if a host is using it, as a real array does.
    pub(crate) fn revoke_lun(&mut self, lun: LunId, hosts: &[HostId], cx: &mut Cx<'_>) {
        for host in hosts {
            if self.storage_part().luns[lun].granted.remove(host) {
                cx.emit_as_cause(Event::LunRevoked { lun, host: *host });
            }
        }
        self.on_storage_changed(cx);
    }

    /// Refuses a LUN that is still granted, offered by a target or in use.
    pub(crate) fn admit_remove_lun(&self, id: LunId) -> Result<(), Refusal> {
        let unit = self.admit_array_lun(id)?;
        let lun = unit.name.clone();
        let is_witness = self.configured_witness() == Some(Witness::Disk(id));
        let offered = self.targets.values().any(|target| target.luns.contains(&id));
        let seen = !unit.granted.is_empty() || !unit.guests.is_empty();
        let serves = self.services.values().any(|it| it.spec.storage.contains(&id));
        if seen || self.clustered(id) || is_witness || offered || serves {
            return Err(StorageRefusal::LunInUse(lun).into());
        }
        self.admit_no_vm_on(id, &|_| true)
    }

    /// Refuses if one of these VMs has files on the disk, or has it passed through.
    pub(crate) fn admit_no_vm_on(&self, lun: LunId, counts: &dyn Fn(VmId) -> bool) -> Result<(), Refusal> {
        let mut vms = self.vms.iter().filter(|(id, _)| counts(*id));
        let was_here = |home| self.unshared_disks.iter().any(|it| (VmHome::Csv(it.0), it.1) == (home, lun));
        let is_here = |home| self.lun_at(home) == Some(lun) || was_here(home);
        match vms.find(|(id, vm)| vm.needs(lun) || self.vm_homes(*id).any(is_here)) {
            Some((_, vm)) => {
                Err(StorageRefusal::DiskInUse { lun: self.luns[lun].name.clone(), vm: vm.name.clone() }
                    .into())
            }
            None => Ok(()),
        }
    }

    /// The LUN's blocks go back to the pool, and it leaves the list of every host that has kept it.
    pub(crate) fn remove_lun(&mut self, lun: LunId, cx: &mut Cx<'_>) {
        cx.emit(Event::LunRemoved(self.forget_lun(lun).name));
    }

    pub(crate) fn forget_lun(&mut self, lun: LunId) -> Lun {
        for host in self.machines_with_disk(lun) {
            self.initiator_mut(host).disks.retain(|_, disk| disk.lun != lun);
        }
        self.delete_files_on(VmHome::Lun(lun));
        let name = self.luns[lun].name.clone();
        self.storage_part().former_luns.push((lun, name));
        self.storage_part().luns.remove(lun).expect("the LUN was admitted")
    }

    pub(crate) fn extend_lun(&mut self, id: LunId, size: Bytes, cx: &mut Cx<'_>) {
        self.resize_lun(id, size);
        log(UpkeepEvent::LunExtended(id, size), cx);
    }

    pub(super) fn resize_lun(&mut self, id: LunId, size: Bytes) {
        let lun = &mut self.storage_part().luns[id];
        (lun.size, lun.allocated) = (size, if lun.thin { lun.allocated.min(size) } else { size });
    }

    pub(crate) fn admit_target(&self, spec: &TargetSpec) -> Result<(), Refusal> {
        let array = self.arrays.get(spec.array).ok_or(Refusal::Gone)?;
        if array.kind != ArrayKind::Iscsi {
            return Err(StorageRefusal::NoPortals(array.name.clone()).into());
        }
        self.admit_licence(spec.array)?;
        for lun in &spec.luns {
            let lun = self.admit_array_lun(*lun)?;
            if lun.array != spec.array {
                return Err(Refusal::LunOfOtherArray(lun.name.clone()));
            }
        }
        admit_once(&spec.luns, |lun| self.luns[lun].name.clone())?;
        if spec.luns.is_empty() { Err(Refusal::Gone) } else { Ok(()) }
    }

    /// The name of the target that was made for this LUN.
    pub fn target_of(&self, array: ArrayId, first: LunId) -> Option<Name> {
        let mut targets = self.targets.values();
        targets
            .find(|target| target.array == array && target.luns.first() == Some(&first))
            .map(|target| target.iqn.clone())
    }

    /// The qualified name of a target: its array's, and that of its first LUN.
    pub(crate) fn default_iqn(&self, array: ArrayId, first: LunId) -> Option<Name> {
        let (array, first) = (&self.arrays.get(array)?.name, &self.luns.get(first)?.name);
        let iqn = format!("iqn.2009-10.lab.wolfpack:{array}-{first}");
        Some(iqn.to_ascii_lowercase().replace(' ', "-").into())
    }

    pub(crate) fn admit_remove_target(&self, target: TargetId) -> Result<(), Refusal> {
        let offer = self.targets.get(target).ok_or(Refusal::Gone)?;
        match self.hosts.with_guests().values().find(|host| host.sessions.contains_key(&target)) {
            Some(_) => Err(StorageRefusal::TargetInUse(offer.iqn.clone()).into()),
            None => Ok(()),
        }
    }

    pub(crate) fn remove_target(&mut self, target: TargetId, cx: &mut Cx<'_>) {
        let gone = self.storage_part().targets.remove(target).expect("the target was admitted");
        cx.emit_as_cause(Event::TargetRemoved(gone.iqn));
        self.on_storage_changed(cx);
    }

    pub(crate) fn add_target(&mut self, spec: TargetSpec, cx: &mut Cx<'_>) {
        let first = spec.luns.first().and_then(|first| self.default_iqn(spec.array, *first));
        let iqn = first.expect("an admitted target has a LUN");
        // A second target for the same LUN gets a numeric suffix.
        let numbered = (2..).map(|number| Name::from(format!("{iqn}-{number}")));
        let taken = |iqn: &Name| self.targets.values().any(|target| target.iqn == *iqn);
        let iqn = std::iter::once(iqn.clone()).chain(numbered).find(|iqn| !taken(iqn));
        let iqn = iqn.expect("numbers do not run out");
        let target = self.storage_part().targets.insert(Target {
            array: spec.array,
            iqn,
            luns: spec.luns,
            multiple: spec.multiple,
            secret: None,
        });
        cx.emit(Event::TargetAdded(target));
    }

    /// Adds a target without LUNs, to which several initiators may log in.
    pub(crate) fn add_empty_target(&mut self, array: ArrayId, iqn: Name) -> TargetId {
        self.storage_part().targets.insert(Target {
            array,
            iqn,
            luns: Vec::new(),
            multiple: true,
            secret: None,
        })
    }

    /// Puts these LUNs behind a target, and returns those that were there.
    pub(crate) fn replace_target_luns(&mut self, target: TargetId, luns: &[LunId]) -> Vec<LunId> {
        std::mem::replace(&mut self.storage_part().targets[target].luns, luns.to_vec())
    }

    /// Lets a VM see a LUN under its own identity, with both address sets or with set A alone.
    pub(crate) fn unmask_for_vm(&mut self, lun: LunId, vm: VmId, only_set_a: bool) {
        let lun = &mut self.storage_part().luns[lun];
        lun.guests.insert(vm);
        if only_set_a {
            lun.only_set_a.insert(vm);
        } else {
            lun.only_set_a.remove(&vm);
        }
    }

    /// Hides every LUN from a VM that is removed.
    pub(crate) fn mask_for_vm(&mut self, vm: VmId) {
        self.storage_part().luns.iter_mut().for_each(|(_, lun)| _ = lun.guests.remove(&vm));
    }

    /// Hides every LUN from a host that is removed.
    pub(crate) fn mask_for_host(&mut self, host: HostId) {
        self.storage_part().luns.iter_mut().for_each(|(_, lun)| _ = lun.granted.remove(&host));
    }

    pub(crate) fn set_array_up(&mut self, array: ArrayId, up: bool) {
        self.storage_part().arrays[array].up = up;
    }

    /// A former witness may be deleted before its fault is cleared.
    pub(crate) fn set_lun_up(&mut self, lun: LunId, up: bool) {
        if let Some(lun) = self.storage_part().luns.get_mut(lun) {
            lun.up = up;
        }
    }

    pub(crate) fn skip_array_id(&mut self) {
        self.storage_part().arrays.skip();
    }

    pub(crate) fn skip_lun_id(&mut self) {
        self.storage_part().luns.skip();
    }

    pub(crate) fn skip_target_id(&mut self) {
        self.storage_part().targets.skip();
    }
}
