//! Virtual machines on the hypervisors: made, started, saved, stopped. Their state changes here and nowhere else.

use lab_cluster::{Input, VmFailure, VmOrder, VmReport, host_rules};
use lab_kernel::SimDuration;
use lab_units::{Bytes, HostId, Name, NodeId, Pages, VmId};

use crate::command::{Feature, VmAction, VmSpec, WorkloadSpec};
use crate::due::Due;
use crate::event::{Event, VmStop};
use crate::fault::{DISK_ACCESS_DENIED, FaultTarget};
use crate::guest::{LayoutError, Memory, Pattern, Profile, Workload, Writer, Writes};
use crate::limits::{Limit, admit_count, admit_name, admit_range};
use crate::refusal::{GuestRefusal, Quantity, Refusal, StorageRefusal};
use crate::refusal::{UpkeepRefusal, admitted};
use crate::scsi::Access;
use crate::state::{Instance, InstanceState, Purpose, Vm, VmHome};
use crate::timing;
use crate::upkeep::{Check, Files, VmConfig};
use crate::world::{Cx, World};

/// The limit for a generation 2 VM in 2016 (facts: versions).
pub const MAX_VM_MEMORY: Bytes = Bytes::gib(12 * 1_024);

/// The workload of a newly installed, idle server: it has touched all its memory, and writes a little. Assumed;
/// `Set-LabVMWorkload` changes it.
fn idle_server(pages: Pages) -> WorkloadSpec {
    WorkloadSpec {
        resident: pages,
        working_set: Pages((pages.0 / 64).max(1)),
        per_second: 500,
        pattern: Pattern::HotCold,
    }
}

/// The layout of a guest's memory and its workload, in the types of `lab-memory`.
fn guest(memory: Bytes, spec: &WorkloadSpec) -> Result<(Memory, Workload), LayoutError> {
    let layout = Memory::new(memory.pages(), spec.resident)?;
    let writes =
        Writes { base: 0, pages: spec.working_set.0, per_second: spec.per_second, pattern: spec.pattern };
    let work = Workload::steady(&layout, writes)?;
    Ok((layout, work))
}

/// Keeps the first copy of a VM that counts. A reservation never counts, and a paused copy only if no other one runs.
fn prefer(best: &mut Option<(HostId, InstanceState)>, host: HostId, state: InstanceState) {
    let rank = |state| (state != InstanceState::Isolated, state != InstanceState::Critical);
    let is_better = best.is_none_or(|(_, known)| rank(state) > rank(known));
    if is_better && state != InstanceState::Reserved {
        *best = Some((host, state));
    }
}

impl World {
    /// Hosts on which the VM runs; more than one would be a broken invariant.
    ///
    /// A VM whose host is fenced off from its disk does not count, because it hangs at its next write.
    pub fn running_on(&self, vm: VmId) -> Vec<HostId> {
        let Some(home) = self.vms.get(vm).map(|vm| vm.home) else { return Vec::new() };
        let runs = |instance: &Instance| instance.state.runs();
        self.hosts
            .iter()
            .filter(|(id, host)| host.instances.get(&vm).is_some_and(runs) && !self.is_fenced(*id, home))
            .map(|(id, _)| id)
            .collect()
    }

    /// True if writes to a disk of the cluster are answered by RESERVATION CONFLICT, and nobody carries them out.
    fn is_fenced(&self, host: HostId, home: VmHome) -> bool {
        let lun = match home {
            VmHome::Csv(csv) => self.csvs.get(csv).map(|csv| csv.lun),
            VmHome::Lun(lun) => Some(lun).filter(|lun| self.clustered(*lun)),
            VmHome::Local(_) => None,
        };
        let Some(lun) = lun else { return false };
        !self.luns[lun].unit.may(self.nexus(host, lun), Access::Write) && !self.reaches_home(host, home)
    }

    /// The host that holds the VM's memory, and the VM's state there. A reservation does not count.
    pub fn vm_instance(&self, vm: VmId) -> Option<(HostId, InstanceState)> {
        // While a large preset is built, most VMs have never run.
        if self.vms.get(vm).is_some_and(|vm| vm.runs == 0) {
            return None;
        }
        let mut best = None;
        for (host, machine) in self.hosts.iter() {
            if let Some(instance) = machine.instances.get(&vm) {
                prefer(&mut best, host, instance.state);
            }
        }
        best
    }

    /// [`Self::vm_instance`] for every VM, by its number. One walk over the hosts finds them all.
    pub fn vm_instances(&self) -> Vec<Option<(HostId, InstanceState)>> {
        let mut all = vec![None; self.vms.next_id().0 as usize];
        for (host, machine) in self.hosts.iter() {
            for (vm, instance) in &machine.instances {
                prefer(&mut all[vm.0 as usize], host, instance.state);
            }
        }
        all
    }

    /// The VM's own boot time, or else the lab's.
    pub fn guest_boot_time(&self, vm: VmId) -> SimDuration {
        self.vms[vm].config.boot.unwrap_or(self.rates.guest_boot)
    }

    /// Where the VM is: the host that has its memory, else the owner of its role, else the host that lists it.
    pub fn vm_place(&self, vm: VmId) -> HostId {
        self.vm_instance(vm).map_or_else(|| self.place_while_off(vm), |(host, _)| host)
    }

    pub(crate) fn place_while_off(&self, vm: VmId) -> HostId {
        let guest = &self.vms[vm];
        guest.group.and_then(|role| self.owner_of(role)).unwrap_or(guest.registered)
    }

    pub(crate) fn admit_vm(&self, spec: &VmSpec, generation: u32) -> Result<(), Refusal> {
        let host = self.admit_has_feature(spec.host, Feature::HyperV)?;
        admit_name(&spec.name, self.vms.name_like(&spec.name).into_iter())?;
        admit_count(self.vms.len(), Limit::VMS)?;
        super::memory::admit_size_in(host.version, generation, spec.memory)?;
        if let Some(size) = spec.vhd {
            admit_range(size, Bytes::mib(1), Bytes::gib(64 * 1_024), Quantity::Disk)?;
            admit_range(size, Bytes::mib(1), host_rules(host.version).virtual_disk, Quantity::Vhd)?;
        }
        if let Some(switch) = spec.switch.as_ref().filter(|name| !host.has_switch(name.as_str())) {
            return Err(Refusal::NoSuchSwitch { switch: switch.clone(), host: host.name.clone() });
        }
        self.home_of(spec.host, spec.path.as_ref().unwrap_or(&host.vm_path)).map(|_| ())
    }

    pub(crate) fn add_vm(&mut self, spec: VmSpec, cx: &mut Cx<'_>) {
        let path = spec.path.unwrap_or_else(|| self.hosts[spec.host].vm_path.clone());
        let home = admitted(self.home_of(spec.host, &path));
        let work = idle_server(spec.memory.pages());
        let (layout, workload) = guest(spec.memory, &work).expect("an idle server fits any memory");
        let writer = Writer::new(self.seed, spec.name.as_str(), workload, cx.now());
        let config = VmConfig { version: self.newest_version(spec.host), ..VmConfig::default() };
        let identity = self.vms.next_id();
        let vm = self.compute_part().vms.insert(Vm {
            name: spec.name,
            memory: spec.memory,
            home,
            path,
            vhd: spec.vhd,
            pass_through: Vec::new(),
            hbas: Vec::new(),
            uses_set_b: false,
            last_stop: None,
            guest: None,
            san: Vec::new(),
            disk_load: lab_units::BitsPerSec(0),
            disk_rate: lab_units::BitsPerSec(0),
            identity,
            slowdown: None,
            starved_since: None,
            last_slow_disk: None,
            switch: spec.switch,
            registered: spec.host,
            runs: 0,
            saved: None,
            booted_on: None,
            dvd: false,
            assigned: spec.memory,
            config,
            files: Files::default(),
            moving: None,
            compatible: false,
            group: None,
            work,
            layout,
            writer,
        });
        cx.emit(Event::VmCreated(vm));
    }

    pub(crate) fn admit_workload(&self, vm: VmId, spec: &WorkloadSpec) -> Result<(), Refusal> {
        let vm = self.vms.get(vm).ok_or(Refusal::Gone)?;
        let has = vm.assigned.pages();
        let asked = spec.resident.max(spec.working_set);
        let refusal = if asked > has {
            Refusal::WorkloadTooLarge { pages: asked.0, has: has.0 }
        } else {
            Refusal::WorkingSetNotResident { pages: spec.working_set.0, resident: spec.resident.0 }
        };
        guest(vm.assigned, spec).map(|_| ()).map_err(|_| refusal)
    }

    /// Sets a typical workload, with all of the guest's memory in use.
    pub(crate) fn set_profile(&mut self, vm: VmId, profile: Profile, cx: &mut Cx<'_>) {
        self.advance_writes(vm, cx);
        let machine = &mut self.compute_part().vms[vm];
        let pages = machine.assigned.pages();
        let phases = profile.phases(pages);
        let Writes { pages: working_set, per_second, pattern, .. } = phases[0].writes;
        machine.work = WorkloadSpec { resident: pages, working_set: Pages(working_set), per_second, pattern };
        machine.layout = Memory::new(pages, pages).expect("the resident pages fit the memory");
        let work = Workload::phased(&machine.layout, phases).expect("a profile fits any memory");
        machine.writer.change_workload(work, cx.now());
        cx.emit(Event::WorkloadSet(vm));
    }

    pub(crate) fn set_workload(&mut self, vm: VmId, spec: WorkloadSpec, cx: &mut Cx<'_>) {
        self.fit_workload(vm, spec, cx);
        cx.emit(Event::WorkloadSet(vm));
    }

    /// Sets a workload that fits the guest's memory.
    pub(crate) fn fit_workload(&mut self, vm: VmId, spec: WorkloadSpec, cx: &mut Cx<'_>) {
        self.advance_writes(vm, cx);
        let machine = &mut self.compute_part().vms[vm];
        let (layout, work) = guest(machine.assigned, &spec).expect("the workload was admitted");
        machine.work = spec;
        machine.layout = layout;
        machine.writer.change_workload(work, cx.now());
    }

    /// Returns the VM if Hyper-V is running on its host.
    pub(crate) fn admit_vm_settings(&self, id: VmId) -> Result<&Vm, Refusal> {
        let vm = self.vms.get(id).ok_or(Refusal::Gone)?;
        self.admit_has_feature(self.vm_place(id), Feature::HyperV)?;
        Ok(vm)
    }

    /// For settings that change only while the VM is off, such as processor compatibility (S1-09).
    pub(crate) fn admit_vm_off(&self, id: VmId) -> Result<(), Refusal> {
        let vm = self.admit_vm_settings(id)?;
        let off = self.vm_instance(id).is_none() && vm.saved.is_none();
        if off { Ok(()) } else { Err(Refusal::VmNotOff(vm.name.clone())) }
    }

    pub(crate) fn set_compatible(&mut self, vm: VmId, compatible: bool, cx: &mut Cx<'_>) {
        self.compute_part().vms[vm].compatible = compatible;
        cx.emit(Event::VmProcessorSet { vm, compatible });
    }

    pub(crate) fn admit_vm_action(&self, id: VmId, action: VmAction) -> Result<(), Refusal> {
        let vm = self.vms.get(id).ok_or(Refusal::Gone)?;
        if self.migration_of(id).is_some() || vm.moving.is_some() {
            return Err(Refusal::VmMoving(vm.name.clone()));
        }
        if action != VmAction::TurnOff && self.is_stuck(id) {
            self.admit_unheld(id)?;
        }
        let instance = self.vm_instance(id).map(|(_, state)| state);
        match (action, instance) {
            (VmAction::Start, None) if vm.group.is_some() => Err(Refusal::VmClustered(vm.name.clone())),
            (VmAction::Start, None) => self.admit_start(id, vm),
            (VmAction::Start, Some(_)) => Err(Refusal::VmNotOff(vm.name.clone())),
            (VmAction::ShutDown, Some(InstanceState::Running)) if !self.has_shutdown_service(id) => {
                Err(GuestRefusal::NoShutdownService(vm.name.clone()).into())
            }
            // A save needs what the VM needs to go on: its disks, and room on them.
            (VmAction::Save, Some(InstanceState::Critical)) => self.admit_resume_vm(id),
            (VmAction::ShutDown, Some(InstanceState::Running)) if self.is_hung(id) => {
                Err(GuestRefusal::GuestHangs(vm.name.clone()).into())
            }
            (VmAction::ShutDown | VmAction::TurnOff | VmAction::Save, Some(InstanceState::Running))
            | (VmAction::TurnOff, Some(InstanceState::Critical)) => Ok(()),
            (VmAction::ShutDown | VmAction::TurnOff | VmAction::Save, Some(_) | None) => {
                Err(self.not_running(id))
            }
        }
    }

    /// The refusal of something that needs a running VM.
    pub fn not_running(&self, vm: VmId) -> Refusal {
        let name = self.vms[vm].name.clone();
        match self.vm_instance(vm) {
            Some((_, InstanceState::Critical | InstanceState::Isolated)) => {
                GuestRefusal::VmPaused(name).into()
            }
            Some(_) | None => Refusal::VmNotRunning(name),
        }
    }

    fn admit_start(&self, id: VmId, vm: &Vm) -> Result<(), Refusal> {
        let host = self.admit_has_feature(vm.registered, Feature::HyperV)?;
        match self.can_host(id, vm.registered) {
            Ok(()) => Ok(()),
            Err(VmFailure::NoMemory) => Err(Refusal::NotEnoughMemory {
                host: host.name.clone(),
                free: host.free_memory(),
                needed: vm.assigned,
            }),
            Err(VmFailure::NoSwitch) => {
                let switch = self.missing_switch(id, vm.registered).cloned().unwrap_or_else(|| "?".into());
                Err(Refusal::NoSuchSwitch { switch, host: host.name.clone() })
            }
            Err(VmFailure::Version) => {
                Err(UpkeepRefusal::VersionNotSupported(vm.name.clone(), host.name.clone()).into())
            }
            Err(VmFailure::TooManyProcessors) => self.admit_processors_on(id, vm.registered),
            Err(VmFailure::NoLogonRight) => Err(UpkeepRefusal::NoLogonRight(host.name.clone()).into()),
            Err(VmFailure::DiskAccessDenied) => Err(UpkeepRefusal::DiskAccessDenied(vm.name.clone()).into()),
            Err(VmFailure::NoSanPort) => Err(StorageRefusal::NoNpiv(host.name.clone()).into()),
            Err(VmFailure::NotBootable) => Err(StorageRefusal::NotBootable(vm.name.clone()).into()),
            Err(_) => {
                self.admit_own_disks(vm)?;
                Err(self.unreachable_files(id))
            }
        }
    }

    /// Taking the medium out refreshes the configuration by itself (S3-51).
    pub(crate) fn set_dvd(&mut self, vm: VmId, attached: bool, cx: &mut Cx<'_>) {
        let was = std::mem::replace(&mut self.compute_part().vms[vm].dvd, attached);
        if !attached {
            self.eject_local_media(vm);
        }
        cx.emit_as_cause(Event::DvdSet { vm, attached });
        if was && !attached && self.is_stale(vm) && self.admit_refresh_vm(vm).is_ok() {
            self.refresh_vm(vm, cx);
        }
    }

    pub(crate) fn run_vm_action(&mut self, vm: VmId, action: VmAction, cx: &mut Cx<'_>) {
        match action {
            VmAction::Start => self.start_instance(vm, self.vms[vm].registered, cx),
            VmAction::ShutDown => self.stop_later(vm, self.admitted_host(vm), VmStop::ShutDown, cx),
            VmAction::TurnOff => self.stop_later(vm, self.admitted_host(vm), VmStop::TurnedOff, cx),
            VmAction::Save => self.save_instance(vm, self.admitted_host(vm), true, cx),
        }
    }

    fn admitted_host(&self, vm: VmId) -> HostId {
        self.vm_instance(vm).expect("the VM was admitted as running").0
    }

    /// Whether `host` could start or receive the VM now, and if not, why.
    pub(crate) fn can_host(&self, vm: VmId, host: HostId) -> Result<(), VmFailure> {
        let (machine, guest) = (&self.hosts[host], &self.vms[vm]);
        if !machine.features.contains(&Feature::HyperV) {
            return Err(VmFailure::NoSwitch);
        }
        if self.lacks_logon_right(host) {
            return Err(VmFailure::NoLogonRight);
        }
        if self.has_fault(DISK_ACCESS_DENIED, FaultTarget::Vm(vm)) {
            return Err(VmFailure::DiskAccessDenied);
        }
        if !self.runs_version(host, guest.config.version) {
            return Err(VmFailure::Version);
        }
        if !self.has_processors_for(vm, host) {
            return Err(VmFailure::TooManyProcessors);
        }
        if !self.finds_letter(guest, host) {
            return Err(VmFailure::DriveLetter);
        }
        if machine.free_memory() < guest.assigned {
            return Err(VmFailure::NoMemory);
        }
        for home in self.vm_homes(vm) {
            let maintained =
                matches!(home, VmHome::Csv(csv) if self.csvs.get(csv).is_some_and(|csv| csv.maintenance));
            if maintained || !(self.reaches_home(host, home) || self.is_handed_over(home)) {
                return Err(VmFailure::NoStorage);
            }
        }
        self.disks_ready(vm, host)?;
        self.guest_san_ready(vm, host)?;
        if self.vhds_of(vm).any(|vhd| !self.may_open(host, vhd.home)) {
            return Err(VmFailure::NoStorage);
        }
        self.missing_switch(vm, host).map_or(Ok(()), |_| Err(VmFailure::NoSwitch))
    }

    /// A virtual switch that the VM is connected to, and that the host lacks.
    pub fn missing_switch(&self, vm: VmId, host: HostId) -> Option<&Name> {
        self.switches_of(vm).find(|name| !self.hosts[host].has_switch(name.as_str()))
    }

    /// An order of the cluster service to the hypervisor of its host.
    pub(crate) fn on_vm_order(&mut self, host: HostId, vm: VmId, order: VmOrder, cx: &mut Cx<'_>) {
        if self.vms.get(vm).is_none_or(|vm| vm.group.is_none()) {
            return;
        }
        let order = match order {
            VmOrder::ShutDown if !self.has_shutdown_service(vm) => VmOrder::TurnOff,
            _ => order,
        };
        let hangs = self.is_stuck(vm) || order == VmOrder::ShutDown && self.is_hung(vm);
        match order {
            VmOrder::Save | VmOrder::ShutDown if hangs && self.is_in(vm, host, InstanceState::Running) => {
                self.plan_check(vm, Check::Stopped, cx)
            }
            VmOrder::Start if self.is_starting_or_running(vm, host) => {
                self.report_soon(vm, host, VmReport::Started, cx);
            }
            VmOrder::Start => {
                self.take_files_over(vm, host, cx);
                match self.can_start(vm, host) {
                    Ok(()) => self.start_instance(vm, host, cx),
                    Err(failure) => {
                        self.log_failed_start(vm, host, failure, cx);
                        self.report_soon(vm, host, VmReport::StartFailed(failure), cx);
                    }
                }
            }
            VmOrder::Save if self.is_in(vm, host, InstanceState::Running) => {
                self.save_instance(vm, host, false, cx)
            }
            // The save fails if the disk stays away (facts: roles §7).
            VmOrder::Save if self.is_in(vm, host, InstanceState::Critical) => {
                self.save_instance(vm, host, false, cx)
            }
            // The save in progress will send the report.
            VmOrder::Save if self.is_in(vm, host, InstanceState::Saving) => (),
            VmOrder::ShutDown if self.is_in(vm, host, InstanceState::Running) => {
                self.stop_later(vm, host, VmStop::ShutDown, cx)
            }
            // A guest that is starting cannot be saved, nor a paused one shut down. It is turned off, so that the move
            // can proceed.
            VmOrder::TurnOff | VmOrder::ShutDown | VmOrder::Save => {
                self.stop_later(vm, host, VmStop::TurnedOff, cx)
            }
            VmOrder::Fail => self.stop_instance(vm, host, VmStop::MadeToFail, cx),
            VmOrder::Resume if self.run_of(vm, host).is_none() => {
                self.report_soon(vm, host, VmReport::Stopped, cx)
            }
            VmOrder::Resume => self.resume_instance(vm, host, cx),
            VmOrder::Reserve { from } => self.reserve(vm, host, from, cx),
            VmOrder::Unreserve => self.unreserve(vm, host),
            VmOrder::Migrate { to } => self.begin_migration(vm, host, to, cx),
            VmOrder::CancelMigration => {
                if let Some(migration) = self.migration_of(vm) {
                    let lost = self.migrations[migration].cut.is_some();
                    let why = if lost { VmFailure::PeerLost } else { VmFailure::Cancelled };
                    self.fail_migration(migration, why, cx);
                }
            }
        }
    }

    pub(super) fn log_failed_start(&mut self, vm: VmId, host: HostId, failure: VmFailure, cx: &mut Cx<'_>) {
        let event = cx.emit(Event::VmStartFailed { vm, host, failure });
        self.record_failed_start(vm, failure, cx);
        self.record_obstacles(event, &self.obstacles_to_run(vm, host, failure));
    }

    /// The run of the VM that this host has in memory, or has room for.
    pub(crate) fn run_of(&self, vm: VmId, host: HostId) -> Option<u32> {
        self.hosts[host].instances.get(&vm).map(|instance| instance.run)
    }

    /// Schedules the stop. It has no effect if the VM has ended or been restarted by then.
    fn stop_later(&mut self, vm: VmId, host: HostId, why: VmStop, cx: &mut Cx<'_>) {
        let (boot, run) = (self.hosts[host].boot, self.run_of(vm, host));
        let takes = if why == VmStop::ShutDown { timing::GUEST_SHUTDOWN } else { timing::VM_TURN_OFF };
        cx.after(takes, Due::VmStop { vm, host, boot, run, why });
        if why == VmStop::ShutDown {
            self.ask_guest_to_shut_down(vm, cx);
        }
    }

    fn is_in(&self, vm: VmId, host: HostId, state: InstanceState) -> bool {
        self.hosts[host].instances.get(&vm).is_some_and(|instance| instance.state == state)
    }

    fn is_starting_or_running(&self, vm: VmId, host: HostId) -> bool {
        let state = self.hosts[host].instances.get(&vm).map(|instance| instance.state);
        matches!(state, Some(InstanceState::Starting | InstanceState::Running))
    }

    /// A start also needs unlocked files: no other host that can still write may have them open.
    pub(super) fn can_start(&self, vm: VmId, host: HostId) -> Result<(), VmFailure> {
        let home = self.vms[vm].home;
        let locked = self.hosts.iter().any(|(other, machine)| {
            other != host
                && machine.instances.get(&vm).is_some_and(|instance| instance.state.holds_files())
                && self.reaches_home(other, home)
        });
        if locked || self.site_hooks().is_some_and(|hooks| (hooks.bars_start)(self, vm)) {
            return Err(VmFailure::NoStorage);
        }
        // The path of a shared volume begins with the system drive (facts: migration §2).
        let drive = |host| self.hosts.get(host).map(|it| it.system_drive);
        if matches!(home, VmHome::Csv(_)) && drive(self.vms[vm].registered) != drive(host) {
            return Err(VmFailure::Registration);
        }
        self.can_host(vm, host)?;
        self.vms[vm].saved.as_ref().map_or(Ok(()), |seen| self.check_processor(vm, seen, host))
    }

    pub(super) fn start_instance(&mut self, vm: VmId, host: HostId, cx: &mut Cx<'_>) {
        let chip = self.hosts[host].chip();
        let guest = &mut self.compute_part().vms[vm];
        let (memory, restored) = (guest.assigned, guest.saved.is_some());
        guest.booted_on = guest.saved.clone().or(Some(chip));
        guest.registered = host;
        guest.runs += 1;
        guest.config.stopped_with_host = false;
        guest.uses_set_b &= restored;
        let instance = Instance {
            state: InstanceState::Starting,
            memory,
            waiting: None,
            is_stalled: false,
            run: guest.runs,
        };
        self.hypervisor_mut(host).instances.insert(vm, instance);
        self.on_memory_changed(vm, host, cx);
        cx.emit_as_cause(Event::VmStarting { vm, host, restored });
        self.record_starting(vm, host, restored, cx);
        self.follow_vm(vm, cx);
        if restored {
            self.begin_transfer(vm, host, Purpose::Restore, cx)
        } else {
            self.boot_guest(vm, host, cx)
        }
    }

    /// Starts the guest once its memory is loaded.
    pub(crate) fn boot_guest(&mut self, vm: VmId, host: HostId, cx: &mut Cx<'_>) {
        let (boot, run) = (self.hosts[host].boot, self.run_of(vm, host));
        let (takes, is_stuck) = (self.vms[vm].config.startup.unwrap_or(timing::VM_START), self.is_stuck(vm));
        if is_stuck || self.pending_limit(host, self.vms[vm].group).is_some_and(|limit| takes > limit) {
            self.plan_check(vm, Check::Started, cx);
        }
        if !is_stuck {
            cx.after(takes, Due::VmStep { vm, host, boot, run, report: VmReport::Started });
        }
    }

    fn save_instance(&mut self, vm: VmId, host: HostId, is_by_hand: bool, cx: &mut Cx<'_>) {
        self.set_instance(vm, host, InstanceState::Saving);
        cx.emit_as_cause(Event::VmSaving(vm));
        self.record_saving(vm, host, is_by_hand, cx);
        self.follow_vm(vm, cx);
        self.begin_transfer(vm, host, Purpose::Save, cx);
    }

    fn reserve(&mut self, vm: VmId, host: HostId, from: NodeId, cx: &mut Cx<'_>) {
        let outcome = match self.host_of(from) {
            Some(source) => self
                .can_host(vm, host)
                .and_then(|()| self.check_protected_network(vm, host))
                .and_then(|()| self.check_compatible(vm, source, host)),
            None => Err(VmFailure::PeerLost),
        };
        let (memory, run) = (self.vms[vm].assigned, self.vms[vm].runs);
        let boot = self.hosts[host].boot;
        let machine = self.hypervisor_mut(host);
        let (at, report) = match outcome {
            Ok(()) => {
                let instance = Instance {
                    state: InstanceState::Reserved,
                    memory,
                    waiting: None,
                    is_stalled: false,
                    run,
                };
                machine.instances.insert(vm, instance);
                *machine.skeletons_until = cx.now().max(*machine.skeletons_until) + timing::RESERVE;
                (*machine.skeletons_until, VmReport::Reserved)
            }
            Err(failure) => (cx.now() + timing::PRECHECK, VmReport::ReserveFailed(failure)),
        };
        cx.at(at, Due::VmStep { vm, host, boot, run: None, report });
    }

    /// Checks that two hosts are compatible for a live migration (facts: migration §2).
    pub(crate) fn check_compatible(&self, vm: VmId, source: HostId, target: HostId) -> Result<(), VmFailure> {
        self.check_processor(vm, &self.processor_in_use(vm, source), target)?;
        self.authenticates(source, target)?;
        self.hold_on(vm).map_or(Ok(()), Err)?;
        self.next_address_set_ready(vm)?;
        if self.vms[vm].dvd { Err(VmFailure::LocalMedia) } else { self.disks_movable(vm) }
    }

    pub(crate) fn unreserve(&mut self, vm: VmId, host: HostId) {
        let instances = self.hypervisor_mut(host).instances;
        if instances.get(&vm).is_some_and(|instance| instance.state == InstanceState::Reserved) {
            instances.remove(&vm);
        }
    }

    /// A hypervisor operation has completed.
    pub(crate) fn on_vm_step(
        &mut self,
        vm: VmId,
        host: HostId,
        boot: u32,
        run: Option<u32>,
        report: VmReport,
        cx: &mut Cx<'_>,
    ) {
        let is_stale = |run| self.run_of(vm, host) != Some(run);
        if !self.is_still_up(vm, host, boot) || run.is_some_and(is_stale) {
            return;
        }
        let state = self.hosts[host].instances.get(&vm).map(|instance| instance.state);
        match (report, state) {
            // The start had waited for a volume that was changing its coordinator.
            (VmReport::Started, Some(InstanceState::Starting)) if self.is_on_failed_volume(vm) => {
                return self.stop_instance(vm, host, VmStop::StorageLost, cx);
            }
            (VmReport::Started, Some(InstanceState::Starting)) => self.on_vm_started(vm, host, cx),
            // The VM was already running when it was told to start.
            (VmReport::Started, Some(InstanceState::Running)) => (),
            (VmReport::Started, _) => return,
            (VmReport::Saved, Some(InstanceState::Saving)) => {
                self.compute_part().vms[vm].saved = Some(self.processor_in_use(vm, host));
                self.stop_instance(vm, host, VmStop::Saved, cx);
                return;
            }
            (VmReport::Saved, _) => return,
            (
                VmReport::Found
                | VmReport::NetworkLost(_)
                | VmReport::NetworkConnected
                | VmReport::Stopped
                | VmReport::Crashed(_)
                | VmReport::StartFailed(_)
                | VmReport::Reserved
                | VmReport::ReserveFailed(_)
                | VmReport::MigrationStarted
                | VmReport::MigratedAway
                | VmReport::Arrived
                | VmReport::MigrationFailed(_)
                | VmReport::IncomingLost,
                _,
            ) => (),
        }
        self.report_vm(vm, host, report, cx);
    }

    /// True if the host has not restarted since `boot` and the VM still exists.
    fn is_still_up(&self, vm: VmId, host: HostId, boot: u32) -> bool {
        self.hosts.get(host).is_some_and(|machine| machine.boot == boot) && self.vms.contains(vm)
    }

    /// Completes a stop, unless the VM has been restarted since.
    pub(crate) fn on_vm_stop(
        &mut self,
        vm: VmId,
        host: HostId,
        boot: u32,
        run: Option<u32>,
        why: VmStop,
        cx: &mut Cx<'_>,
    ) {
        if !self.is_still_up(vm, host, boot) || self.run_of(vm, host) != run {
            return;
        }
        match self.hosts[host].instances.get(&vm).map(|instance| instance.state) {
            // A paused guest cannot shut down. The save or migration reports the outcome.
            Some(InstanceState::Saving | InstanceState::Blackout) if why == VmStop::ShutDown => (),
            Some(
                InstanceState::Running
                | InstanceState::Critical
                | InstanceState::Isolated
                | InstanceState::Starting
                | InstanceState::Saving,
            ) => self.stop_instance(vm, host, why, cx),
            Some(InstanceState::Blackout | InstanceState::Reserved) | None => {
                self.report_vm(vm, host, VmReport::Stopped, cx)
            }
        }
    }

    fn is_on_failed_volume(&self, vm: VmId) -> bool {
        let VmHome::Csv(csv) = self.vms[vm].home else { return false };
        let volume = self.csvs.get(csv).filter(|volume| volume.coordinator.is_none());
        volume
            .and_then(|volume| self.group(volume.group))
            .is_some_and(|disk| disk.state == lab_cluster::GroupState::Failed)
    }

    fn on_vm_started(&mut self, vm: VmId, host: HostId, cx: &mut Cx<'_>) {
        let restored = self.compute_part().vms[vm].saved.take().is_some();
        self.compute_part().vms[vm].writer.skip_until(cx.now());
        self.set_instance(vm, host, InstanceState::Running);
        cx.emit_as_cause(Event::VmStarted { vm, host, restored });
        self.record_started(vm, host, restored, cx);
        self.recheck_disks_of(vm, host, cx);
        self.watch_low_volume(vm, cx);
        self.follow_vm(vm, cx);
        if restored {
            self.watch_hangs(vm, cx);
            self.follow_demand(vm, cx);
        }
    }

    pub(crate) fn set_instance(&mut self, vm: VmId, host: HostId, state: InstanceState) {
        self.hypervisor_mut(host).instances.get_mut(&vm).expect("the instance was just seen").state = state;
        self.on_share_server_changed(vm);
    }

    /// Removes a VM's instance from `host`, and notifies everything that depends on it.
    pub(crate) fn stop_instance(&mut self, vm: VmId, host: HostId, why: VmStop, cx: &mut Cx<'_>) {
        let Some(instance) = self.hypervisor_mut(host).instances.remove(&vm) else { return };
        self.on_memory_changed(vm, host, cx);
        self.on_share_server_changed(vm);
        self.on_migration_end_lost(vm, host, cx);
        if instance.state == InstanceState::Reserved {
            return;
        }
        // A host that was cut off may still hold a VM that is saved or restored elsewhere.
        let busy = self.transfers.get(&vm).is_some_and(|transfer| transfer.host == host);
        if busy && why != VmStop::MovedAway {
            self.end_transfer(vm, cx);
        }
        let is_gone = self.host_running(vm).is_none() && self.vm_instance(vm).is_none();
        if is_gone && why != VmStop::Saved {
            self.forget_hangs(vm);
            // A restore that is cut short leaves the saved state as it was.
            if self.vms[vm].saved.is_none() {
                self.reset_memory(vm, cx);
            }
        }
        if is_gone {
            self.compute_part().vms[vm].last_stop = Some(why);
        }
        let outer = cx.cause();
        let event = cx.emit_as_cause(Event::VmStopped { vm, host, why });
        self.record_stop(vm, host, why, cx);
        if why == VmStop::StorageLost {
            self.record_obstacles(event, &self.storage_obstacles(vm, host));
        }
        self.follow_vm(vm, cx);
        match why {
            VmStop::Saved => self.report_vm(vm, host, VmReport::Saved, cx),
            VmStop::TurnedOff | VmStop::ShutDown | VmStop::IsolationOver => {
                self.report_vm(vm, host, VmReport::Stopped, cx)
            }
            VmStop::GuestCrashed => self.report_vm(vm, host, VmReport::Crashed(VmFailure::GuestCrashed), cx),
            VmStop::MadeToFail => self.report_vm(vm, host, VmReport::Crashed(VmFailure::Simulated), cx),
            VmStop::StorageLost => self.report_vm(vm, host, VmReport::Crashed(VmFailure::NoStorage), cx),
            VmStop::Terminated | VmStop::HostLost | VmStop::ServiceEnded | VmStop::MovedAway => (),
        }
        // After any other failure the VM is restarted, or its neighbours stop too.
        let stays_off = why == VmStop::GuestCrashed && self.vms[vm].group.is_none();
        if stays_off
            || matches!(why, VmStop::TurnedOff | VmStop::ShutDown | VmStop::Saved | VmStop::MovedAway)
        {
            self.grow_starved_vms(host, cx);
        }
        cx.set_cause(outer);
    }

    /// Reports on a clustered VM to the cluster service of `host`.
    pub(crate) fn report_vm(&mut self, vm: VmId, host: HostId, report: VmReport, cx: &mut Cx<'_>) {
        if self.vms[vm].group.is_some() {
            self.feed(host, Input::Vm { vm, report }, cx);
        }
    }

    /// Reports after a short delay, so that the service is not re-entered.
    pub(crate) fn report_soon(&mut self, vm: VmId, host: HostId, report: VmReport, cx: &mut Cx<'_>) {
        let boot = self.hosts[host].boot;
        cx.after(SimDuration::from_millis(1), Due::VmStep { vm, host, boot, run: None, report });
    }

    /// Pauses a VM until its host rejoins the cluster.
    pub(crate) fn isolate_instance(&mut self, vm: VmId, host: HostId, cx: &mut Cx<'_>) {
        // The VM's disks may come back before the cluster orders it to resume.
        self.end_wait(vm, host, cx);
        self.instance(vm, host).state = InstanceState::Isolated;
        cx.emit(Event::VmCritical { vm, host, critical: true });
        self.record_isolation(vm, host, cx);
        self.follow_vm(vm, cx);
    }

    /// Resumes an isolated VM on the order of the cluster service.
    pub(crate) fn resume_instance(&mut self, vm: VmId, host: HostId, cx: &mut Cx<'_>) {
        let instance = self.hosts[host].instances.get(&vm);
        if instance.is_none_or(|instance| instance.state != InstanceState::Isolated) {
            return;
        }
        self.compute_part().vms[vm].writer.advance_paused_to(cx.now());
        self.set_instance(vm, host, InstanceState::Running);
        cx.emit(Event::VmCritical { vm, host, critical: false });
        self.record_running(vm, host, cx);
        self.follow_vm(vm, cx);
        self.on_storage_changed(cx);
    }
}

impl crate::state::Host {
    pub(crate) fn has_switch(&self, name: &str) -> bool {
        // S1-33: the very same name; Windows compares it letter by letter here, a trailing space counts.
        self.switches.iter().any(|switch| switch.name.as_str() == name)
    }
}
