//! The settings of a VM (facts: versions; upgrade §6; roles §8).

use lab_kernel::SimDuration;
use lab_units::{Bytes, HostId, Name, VmId};

use crate::command::VmSpec;
use crate::refusal::{Refusal, UpkeepRefusal};
use crate::state::VmHome;
use crate::timing;
use crate::upkeep::{UpkeepEvent, log};
use crate::version_checks::{admit_in_cluster, admit_on_host};
use crate::world::{Cx, World};

/// The settings of a VM that have a default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct VmConfig {
    /// Generation 2 has no IDE controller and boots from SCSI.
    pub is_generation_2: bool,
    /// The VM's configuration version; 0 before 2012 R2.
    pub version: u32,
    /// The minimum and maximum of dynamic memory.
    pub dynamic: Option<(Bytes, Bytes)>,
    /// The memory that its guest wants, if not what it started with.
    pub demand: Option<Bytes>,
    /// How long it takes to start, if not the usual time.
    pub startup: Option<SimDuration>,
    /// How long its guest takes to boot, if not the usual time.
    pub boot: Option<SimDuration>,
    /// The cluster ignores the state of its network (NotMonitoredInCluster).
    pub is_unprotected: bool,
    /// The services in the guest that the cluster watches.
    pub monitored: Vec<Name>,
    /// The VM is outside a cluster, and was running when its host stopped.
    pub stopped_with_host: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum VmChange {
    /// Sets its startup memory, and the minimum and maximum of dynamic memory.
    Memory(Bytes, Option<(Bytes, Bytes)>),
    /// Makes its guest want this much memory.
    Demand(Bytes),
    /// Sets how long it takes to start.
    Startup(SimDuration),
    /// Sets how long its guest takes to boot.
    Boot(SimDuration),
    /// Switches the protection of its network on or off.
    Protected(bool),
    /// Turns monitoring of a service in the guest on or off.
    Monitor(Name, bool),
    /// Promotes it to a domain controller, or demotes it.
    Controller(bool),
    UpdateVersion,
    Checkpoint(Name),
    /// Deletes a checkpoint, which merges its file.
    Merge(Name),
    /// Resumes it after a full volume has paused it.
    Resume,
    /// Drops what it has written since its newest checkpoint. It must be off.
    Revert,
    /// Sets how much data its first disk holds.
    DiskData(Bytes),
}

impl VmConfig {
    pub(crate) fn takes_adapters_while_running(&self) -> bool {
        self.is_generation_2 && self.version >= 8
    }
}

impl World {
    pub(crate) fn admit_create_vm(
        &self,
        spec: &VmSpec,
        generation: u32,
        version: Option<u32>,
    ) -> Result<(), Refusal> {
        self.admit_vm(spec, generation)?;
        match generation {
            1 => (),
            2 => admit_on_host(self.level_of(spec.host), |rules| rules.generation_2)?,
            value => {
                return Err(Refusal::PropertyOutOfBounds { property: "Generation", value, low: 1, high: 2 });
            }
        }
        version.map_or(Ok(()), |version| self.admit_vm_version(&spec.name, spec.host, version))
    }

    /// The lab keeps one folder for a VM. If only its configuration is on a CSV, that is the folder of its disk, which
    /// keeps the VM from being made highly available (S1-53).
    pub fn disk_decides_home(&self, host: HostId, configuration: &Name, disk: &Name) -> bool {
        let is_on_csv = |folder| matches!(self.home_of(host, folder), Ok(VmHome::Csv(_)));
        is_on_csv(configuration) && !is_on_csv(disk)
    }

    /// The VM as it is created with a new disk in this file.
    pub(crate) fn with_disk_in(&self, spec: &VmSpec, file: &Name) -> Result<VmSpec, Refusal> {
        let folder = Name::from(file.as_str().rsplit_once('\\').map_or("", |(folder, _)| folder));
        self.home_of(spec.host, &folder)?;
        crate::storage::vhd::admit_format(file, spec.vhd.unwrap_or_default())?;
        let configuration = spec.path.as_ref().unwrap_or(&self.hosts[spec.host].vm_path);
        let decides = self.disk_decides_home(spec.host, configuration, &folder);
        Ok(VmSpec { path: if decides { Some(folder) } else { spec.path.clone() }, ..spec.clone() })
    }

    pub(crate) fn create_vm(&mut self, spec: VmSpec, generation: u32, version: Option<u32>, cx: &mut Cx<'_>) {
        let vm = self.vms.next_id();
        self.add_vm(spec, cx);
        let config = &mut self.compute_part().vms[vm].config;
        (config.is_generation_2, config.version) = (generation == 2, version.unwrap_or(config.version));
        self.make_way_for_first_drive(vm);
    }

    pub(crate) fn admit_vm_change(&self, id: VmId, change: &VmChange) -> Result<(), Refusal> {
        let vm = self.vms.get(id).ok_or(Refusal::Gone)?;
        let level = || self.admit_vm_settings(id).map(|_| self.level_of(self.vm_place(id)));
        match change {
            VmChange::Memory(startup, dynamic) => self.admit_memory(id, *startup, *dynamic),
            VmChange::Demand(_) if self.running_on(id).is_empty() => Err(self.not_running(id)),
            VmChange::Demand(memory) => {
                super::memory::admit_size(*memory)?;
                self.admit_not_moving(id)
            }
            VmChange::Startup(span) | VmChange::Boot(span) if *span > timing::LONGEST_START => {
                Err(UpkeepRefusal::StartTooLong.into())
            }
            VmChange::Startup(_) | VmChange::Boot(_) | VmChange::Controller(_) => Ok(()),
            VmChange::DiskData(data) => {
                let size = self.vm_drives(id).iter().find(|it| it.is_system).map(|it| it.file.size);
                crate::limits::admit_range(
                    *data,
                    Bytes::ZERO,
                    size.unwrap_or_default(),
                    crate::refusal::Quantity::Disk,
                )
            }
            VmChange::Protected(_) => admit_in_cluster(level()?, |rules| rules.protected_network),
            VmChange::Monitor(..) if vm.group.is_none() => Err(Refusal::VmNotRole(vm.name.clone())),
            VmChange::Monitor(service, on)
                if vm.config.monitored.iter().any(|its| its.is(service.as_str())) == *on =>
            {
                Err(Refusal::AlreadySo)
            }
            VmChange::Monitor(service, _) if !service.is_usable() => Err(Refusal::NameUnusable),
            VmChange::Monitor(..) => admit_in_cluster(level()?, |rules| rules.vm_monitoring),
            VmChange::UpdateVersion => self.admit_update_version(id),
            VmChange::Checkpoint(name) => self.admit_checkpoint(id, name),
            VmChange::Merge(name) => self.admit_merge(id, name),
            VmChange::Revert => self.admit_revert(id),
            VmChange::Resume => self.admit_resume_vm(id),
        }
    }

    /// Refuses a VM that is migrating or whose files are moving.
    pub(crate) fn admit_not_moving(&self, id: VmId) -> Result<(), Refusal> {
        let vm = self.admit_vm_settings(id)?;
        let copies = self.hosts.values().filter(|host| host.instances.contains_key(&id)).count();
        if copies > 1 || vm.moving.is_some() { Err(Refusal::VmMoving(vm.name.clone())) } else { Ok(()) }
    }

    pub(crate) fn change_vm(&mut self, vm: VmId, change: VmChange, cx: &mut Cx<'_>) {
        log(UpkeepEvent::Vm(vm, change.clone()), cx);
        let newest = self.newest_version(self.vm_place(vm));
        let config = &mut self.compute_part().vms[vm].config;
        match change {
            VmChange::Memory(startup, dynamic) => self.set_memory(vm, startup, dynamic, cx),
            VmChange::Demand(memory) => {
                config.demand = Some(memory);
                self.follow_demand(vm, cx);
            }
            VmChange::Startup(span) => config.startup = Some(span),
            VmChange::Boot(span) => config.boot = Some(span),
            VmChange::DiskData(data) => self.set_installed_data(vm, data),
            VmChange::Protected(on) => config.is_unprotected = !on,
            VmChange::Monitor(service, true) => config.monitored.push(service),
            VmChange::Monitor(service, false) => config.monitored.retain(|its| !its.is(service.as_str())),
            VmChange::Controller(is) => {
                self.compute_part().controllers.retain(|other| *other != vm);
                self.compute_part().controllers.extend(is.then_some(vm));
            }
            VmChange::UpdateVersion => config.version = newest,
            VmChange::Checkpoint(name) => self.take_checkpoint(vm, name, cx),
            VmChange::Merge(name) => self.merge_checkpoint(vm, &name),
            VmChange::Revert => self.compute_part().vms[vm].files.open = Bytes::ZERO,
            VmChange::Resume => {
                self.on_disks_back(vm, self.vm_place(vm), cx);
                self.schedule_storage_update(cx);
            }
        }
    }
}
