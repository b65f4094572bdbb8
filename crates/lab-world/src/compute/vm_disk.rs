//! Handles running VMs whose disks stop answering.
//!
//! The VM's I/O waits, so it survives a change of coordinator. After the guest's disk
//! timeout the VM crashes, or pauses if the version has storage resiliency (facts: roles §8).

use lab_cluster::host_rules;
use lab_cluster::settings::SettingValue;
use lab_cluster::settings::table::{CRITICAL_ERROR_ACTION, CRITICAL_ERROR_TIMEOUT};
use lab_kernel::{SimDuration, SimTime};
use lab_units::{CsvId, HostId, LunId, VmId};

use crate::downtime::Reason;
use crate::due::Due;
use crate::event::{Event, VmStop};
use crate::refusal::{Refusal, UpkeepRefusal};
use crate::state::{InstanceState, Vm, VmHome};
use crate::timing;
use crate::upkeep::edit::Drive;
use crate::upkeep::edit::Owner;
use crate::world::{Cx, World};

impl World {
    /// Every place where a VM has files of its own, its folder first. It needs them all (facts: roles §8).
    pub fn vm_homes(&self, vm: VmId) -> impl Iterator<Item = VmHome> + use<> {
        self.vms.get(vm).map(|it| it.home).into_iter().chain(self.other_homes(vm))
    }

    /// True if any VM has files there, or is moving them there.
    pub(crate) fn is_used_by_vm(&self, home: VmHome) -> bool {
        let moves_there = |vm: &VmId| self.vms[*vm].moving.as_ref().is_some_and(|it| it.home == home);
        self.vms.stored_on(|it| it == home).next().is_some()
            || self.vms.scattered.iter().any(|vm| self.has_files_on(*vm, home))
            || self.vms.moved.iter().any(moves_there)
    }

    pub fn has_files_on(&self, vm: VmId, home: VmHome) -> bool {
        self.vm_homes(vm).any(|it| it == home)
    }

    /// Whether a checkpoint or an export could use the files of a VM. The command is admitted anyway, because stored runs
    /// may have taken one while the storage was lost.
    ///
    /// # Errors
    /// Its host does not reach them.
    pub fn check_files_open(&self, vm: VmId) -> Result<(), Refusal> {
        let host = self.vm_place(vm);
        let lost = || UpkeepRefusal::StorageLost(self.vms[vm].name.clone(), self.host_name(host)).into();
        self.vm_homes(vm).all(|home| self.may_open(host, home)).then_some(()).ok_or_else(lost)
    }

    /// True if the VM could go on with its disks outside its folder's volume on this host.
    pub(super) fn may_open_other_homes(&self, host: HostId, vm: VmId) -> bool {
        self.other_homes(vm).iter().all(|home| self.may_open(host, *home))
    }

    /// Names a disk on another volume that the VM's host cannot reach, or else its folder.
    pub(super) fn unreachable_files(&self, vm: VmId) -> Refusal {
        let is_lost = |home| home != self.vms[vm].home && !self.reaches_home(self.vm_place(vm), home);
        let drives = self.vm_drives(vm);
        let lost = drives.iter().find(|drive| is_lost(self.home_of_disk(drive)));
        Refusal::PathUnreachable(lost.map_or(&self.vms[vm].path, |drive| &drive.file.path).clone())
    }

    pub(super) fn other_homes(&self, vm: VmId) -> Vec<VmHome> {
        if self.vms.scattered.contains(&vm) { self.find_other_homes(vm) } else { Vec::new() }
    }

    /// A shared volume is known by its folder, which it has again after it was removed and added.
    fn home_of_disk(&self, drive: &Drive) -> VmHome {
        self.csv_at(self.vm_place(drive.vm), &drive.file.path).map_or(drive.file.home, VmHome::Csv)
    }

    fn find_other_homes(&self, vm: VmId) -> Vec<VmHome> {
        let mut homes = Vec::new();
        for drive in &self.vm_drives(vm) {
            let home = self.home_of_disk(drive);
            if home != self.vms[vm].home {
                homes.push(home);
            }
        }
        homes
    }

    /// Follows a change in the list of a VM's disk files.
    pub(crate) fn on_drives_changed(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        if self.vms.scattered.contains(&vm) {
            self.recheck_vm_disks(&|_| true, None, cx);
        } else if !self.find_other_homes(vm).is_empty() {
            self.compute_part().vms.scattered.insert(vm);
        }
    }

    /// VMs whose disks have stopped answering begin to wait, and the others resume.
    pub(crate) fn on_storage_changed(&mut self, cx: &mut Cx<'_>) {
        self.count_storage_change();
        self.log_paths(cx);
        self.recheck_vm_disks(&|_| true, None, cx);
    }

    /// The same when only a LUN's reservation or coordinator changed. Only the VMs on that LUN are checked,
    /// because every node registers on every LUN.
    pub(crate) fn on_lun_access_changed(&mut self, lun: LunId, cx: &mut Cx<'_>) {
        let csv = self.csvs.iter().find(|(_, csv)| csv.lun == lun).map(|(id, _)| id);
        self.recheck_vm_disks(
            &|home| home == VmHome::Lun(lun) || Some(home) == csv.map(VmHome::Csv),
            Some(lun),
            cx,
        );
    }

    /// Rechecks redirected I/O after a coordinator's view changed, because it serves only its members.
    pub(crate) fn recheck_redirected_io(&mut self, coordinator: HostId, cx: &mut Cx<'_>) {
        let carried: Vec<CsvId> = self
            .csvs
            .iter()
            .filter(|(_, csv)| csv.coordinator == Some(coordinator))
            .map(|(id, _)| id)
            .collect();
        if !carried.is_empty() {
            self.recheck_vm_disks(
                &|home| matches!(home, VmHome::Csv(csv) if carried.contains(&csv)),
                None,
                cx,
            );
        }
    }

    /// Checks the VMs with files in a place that is concerned, and those to which this LUN is passed through.
    pub(super) fn recheck_vm_disks(
        &mut self,
        is_concerned: &dyn Fn(VmHome) -> bool,
        passed: Option<LunId>,
        cx: &mut Cx<'_>,
    ) {
        // Guests reach their shared virtual disks through their hosts.
        if !self.vhds.is_empty() {
            self.count_storage_change();
        }
        // A table from the index is quicker than reading thousands of VMs.
        let mut homes = vec![None; self.vms.next_id().0 as usize];
        self.vms.stored_on(is_concerned).for_each(|(vm, home)| homes[vm.0 as usize] = Some(home));
        for &vm in self.vms.scattered.iter() {
            if passed.is_some_and(|lun| self.vms[vm].uses(lun))
                || self.other_homes(vm).into_iter().any(is_concerned)
            {
                homes[vm.0 as usize] = Some(self.vms[vm].home);
            }
        }
        let mut changed = Vec::new();
        for (host, machine) in self.hosts.iter() {
            // Consecutive VMs are usually on the same volume.
            let mut last = None;
            for (&id, instance) in machine.instances.iter() {
                let Some(home) = homes[id.0 as usize].filter(|_| instance.state.uses_disks()) else {
                    continue;
                };
                last = last.filter(|(last, _)| *last == home);
                let (_, at_home) = *last.get_or_insert_with(|| (home, self.reaches_home(host, home)));
                let reached = at_home && (!self.vms.has_extra_io(id) || self.disks_take_writes(host, id));
                if instance.waiting.is_some() == reached {
                    changed.push((host, id, reached));
                }
            }
        }
        for (host, vm, reached) in changed {
            if reached {
                self.on_disks_back(vm, host, cx);
            } else {
                self.wait_for_disks(vm, host, cx);
            }
        }
        self.schedule_storage_update(cx);
    }

    /// Checks just one VM, which has started to use its disks.
    pub(crate) fn recheck_disks_of(&mut self, vm: VmId, host: HostId, cx: &mut Cx<'_>) {
        if !self.reaches_disks(host, vm) && self.instance(vm, host).waiting.is_none() {
            self.wait_for_disks(vm, host, cx);
        }
        self.schedule_storage_update(cx);
    }

    /// Schedules an update of CSV access modes and rates.
    pub(crate) fn schedule_storage_update(&mut self, cx: &mut Cx<'_>) {
        self.schedule_access_report(cx);
        self.schedule_rate_update(cx);
    }

    /// How long a VM on this host waits for its disks. Files on a shared volume have a time-out of their own (facts:
    /// storage §6).
    fn disk_timeout(&self, vm: VmId, host: HostId) -> SimDuration {
        let is_on_csv = self
            .vms
            .get(vm)
            .is_some_and(|vm| matches!(vm.home, VmHome::Csv(_)) && vm.pass_through.is_empty());
        let host = self.hosts.get(host).filter(|_| is_on_csv);
        host.map_or(timing::DISK_TIMEOUT, |host| host_rules(host.version).csv_timeout)
    }

    fn wait_for_disks(&mut self, vm: VmId, host: HostId, cx: &mut Cx<'_>) {
        let since = cx.now();
        self.instance(vm, host).waiting = Some(since);
        self.watch_for_stall(vm, host, cx);
        cx.after(self.disk_timeout(vm, host), Due::DiskLimit { vm, host, since });
    }

    pub(crate) fn on_disks_back(&mut self, vm: VmId, host: HostId, cx: &mut Cx<'_>) {
        let since = self.end_wait(vm, host, cx);
        self.compute_part().vms[vm].end_slow_disk(since, cx.now());
        let instance = self.instance(vm, host);
        if instance.state == InstanceState::Critical {
            instance.state = InstanceState::Running;
            self.compute_part().vms[vm].writer.advance_paused_to(cx.now());
            cx.emit_as_cause(Event::VmCritical { vm, host, critical: false });
            self.record_running(vm, host, cx);
            self.follow_vm(vm, cx);
        }
    }

    /// Handles the timeout of a VM whose disks have not answered since `since`.
    pub(crate) fn on_disk_timeout(&mut self, vm: VmId, host: HostId, since: SimTime, cx: &mut Cx<'_>) {
        self.begin_stall(vm, host, since, cx);
        let instance = self.hosts.get(host).and_then(|machine| machine.instances.get(&vm));
        let Some(instance) = instance.filter(|instance| instance.waiting == Some(since)) else { return };
        // Storage resiliency is for virtual disks only (facts: storage §7, D3).
        let lost = self.vms[vm].pass_through.iter().any(|disk| !self.may_write(host, disk.lun));
        let pause = self.longest_critical_pause(vm, host).filter(|_| !lost);
        // A save cannot be paused: it goes on if the disks are back, and fails otherwise.
        let is_saving = instance.state == InstanceState::Saving;
        if is_saving && self.reaches_disks(host, vm) {
            return;
        }
        let Some(pause) = pause.filter(|_| !is_saving && instance.state != InstanceState::Critical) else {
            return self.stop_instance(vm, host, VmStop::StorageLost, cx);
        };
        self.pause_critically(vm, host, Reason::NoDisk, cx);
        cx.after(pause, Due::DiskLimit { vm, host, since });
    }

    /// How long a VM is paused without its disks before it is turned off; `None` if it does not pause (facts: membership §5).
    fn longest_critical_pause(&self, vm: VmId, host: HostId) -> Option<SimDuration> {
        let setting = |row| self.setting(Owner::Vm(vm), "", row);
        let pauses = host_rules(self.level_of(host)).storage_resiliency
            && matches!(setting(&CRITICAL_ERROR_ACTION), SettingValue::Text("Pause"));
        let minutes = setting(&CRITICAL_ERROR_TIMEOUT).number().filter(|minutes| pauses && *minutes > 0)?;
        Some(SimDuration::from_secs(60 * u64::from(minutes)))
    }

    pub(crate) fn pause_critically(&mut self, vm: VmId, host: HostId, reason: Reason, cx: &mut Cx<'_>) {
        if let Some(migration) = self.migration_of(vm) {
            self.fail_migration(migration, lab_cluster::VmFailure::NoStorage, cx);
            // A drain then saves the VM instead, and a save that is paused would never end.
            if self.hosts[host].instances.get(&vm).is_some_and(|it| it.state == InstanceState::Saving) {
                return;
            }
        }
        self.advance_writes(vm, cx);
        self.set_instance(vm, host, InstanceState::Critical);
        let event = cx.emit_as_cause(Event::VmCritical { vm, host, critical: true });
        self.record_pause(vm, host, reason, cx);
        self.record_obstacles(event, &self.storage_obstacles(vm, host));
        self.follow_vm(vm, cx);
    }

    pub(super) fn instance(&mut self, vm: VmId, host: HostId) -> &mut crate::state::Instance {
        self.hypervisor_mut(host).instances.get_mut(&vm).expect("the instance was just seen")
    }
}

impl InstanceState {
    /// True if the guest depends on its disks in this state.
    const fn uses_disks(self) -> bool {
        match self {
            Self::Running | Self::Blackout | Self::Critical => true,
            Self::Reserved | Self::Starting | Self::Saving | Self::Isolated => false,
        }
    }
}

impl Vm {
    /// A moment's wait, as when a volume changes its owner, must not hide a longer one just before it.
    pub(super) fn end_slow_disk(&mut self, since: Option<SimTime>, now: SimTime) {
        if let Some(since) = since.filter(|it| now.since(*it) >= SimDuration::from_secs(1)) {
            self.last_slow_disk = Some((since, now));
        }
    }
}
