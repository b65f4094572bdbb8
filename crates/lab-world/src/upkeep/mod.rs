//! The upkeep of a lab that is built: settings of VMs and hosts, health, space, the directory, upgrades and removal.
//! The commands are here. Most of them are carried out by the part whose state they change.

mod directory;
pub mod edit;
mod event;
mod health;
mod protected_network;
pub(crate) mod store;
mod upgrade;

pub use crate::cluster::updating::{
    Obstacle, REPAIR_TIMEOUT, RoleSettings, RunEvent, RunOptions, Schedule, SelfUpdating, Stage,
    UpdatingRole, UpdatingRun, Weeks,
};
pub use crate::compute::config::{VmChange, VmConfig};
pub use crate::compute::space::Files;
pub use directory::{NameAction, NameState, Trust, TrustChange};
pub use event::UpkeepEvent;
pub use health::Check;

use edit::Edit;
use lab_kernel::{SimDuration, SimTime};
use lab_units::{Bytes, ClusterId, CsvId, GroupId, HostId, LunId, Name, VmId, WindowsVersion};

use crate::BackupState;
use crate::command::{VmSpec, commands};
use crate::due::Due;
use crate::event::Event;
use crate::refusal::admitted;
use crate::world::{Cx, World};

crate::parts::part!(upkeep_part -> UpkeepPart);

commands! { |world, now, cx|
    /// The commands that maintain VMs, hosts and clusters after they are built.
    pub enum Upkeep {
        /// Creates a VM of a generation, and of a configuration version other than the newest.
        CreateVm(spec: VmSpec, generation: u32, version: Option<u32>) =>
            admit world.admit_create_vm(spec, *generation, *version),
            run world.create_vm(spec, generation, version, cx),
            skip world.skip_vm_id();
        /// The same, with the path of its new disk.
        CreateVmWithDisk(spec: VmSpec, generation: u32, version: Option<u32>, path: Name) =>
            admit world.admit_create_vm(spec, *generation, *version)
                .and_then(|()| world.with_disk_in(spec, path).map(drop)),
            run {
                let spec = admitted(world.with_disk_in(&spec, &path));
                let vm = world.vms.next_id();
                world.set_installed_data(vm, lab_units::Bytes::ZERO);
                world.set_disk_path(vm, path);
                world.create_vm(spec, generation, version, cx);
                world.on_drives_changed(vm, cx);
            },
            skip world.skip_vm_id();
        /// Changes a device or a stored setting.
        Edit(edit: Edit) =>
            admit world.admit_edit(edit),
            run world.edit(edit, cx),
            cluster match edit {
                Edit::Vm(vm, _) => world.cluster_of_vm(*vm),
                Edit::Host(host, _) | Edit::File(host, _) => world.cluster_of(*host),
                Edit::Network(edit) => edit.host().and_then(|host| world.cluster_of(host)),
                Edit::Array(..) | Edit::Domain(_) | Edit::Hardware(_) => None,
            },
            skip edit.skip_ids(world);
        Vm(vm: VmId, change: VmChange) =>
            admit world.admit_vm_change(*vm, change),
            run world.change_vm(vm, change, cx),
            cluster world.cluster_of_vm(*vm);
        /// Deletes a VM. Its virtual disk stays.
        RemoveVm(vm: VmId) =>
            admit world.admit_remove_vm(*vm),
            run world.remove_vm(vm, cx);
        /// Changes how a host authenticates.
        Trust(host: HostId, change: TrustChange) =>
            admit world.admit_running(*host).map(drop),
            run world.change_trust(host, change, cx);
        /// Acts on the cluster's name resource.
        Name(action: NameAction) =>
            admit world.admit_name_action(*action),
            run world.act_on_name(action, cx),
            for_cluster true;
        /// Installs another version of Windows on a host, which restarts.
        Upgrade(host: HostId, version: WindowsVersion) =>
            admit world.admit_upgrade(*host, *version),
            run world.upgrade(host, version, cx),
            cluster world.cluster_of(*host);
        /// Begins or stops a run of Cluster-Aware Updating.
        Update(begins: bool) =>
            admit world.admit_update(*begins),
            run if begins {
                world.begin_updating(RunOptions::default(), false, cx)
            } else {
                world.cancel_updating(cx)
            },
            for_cluster true;
        /// Formats a host's disk with ReFS.
        FormatRefs(host: HostId, disk: u32, label: Name, full: bool) =>
            admit world.admit_refs(*host, *disk),
            run world.format_refs(host, disk, label, full, cx),
            cluster world.cluster_of(*host);
        /// Changes the drive letter of a host's disk.
        SetLetter(host: HostId, disk: u32, letter: char) =>
            admit world.admit_letter(*host, *disk, *letter),
            run world.set_letter(host, disk, letter, cx),
            cluster world.cluster_of(*host);
        /// Enlarges a LUN and the volume on it.
        ExtendLun(lun: LunId, size: Bytes) =>
            admit world.admit_extend(*lun, *size),
            run world.extend_lun(lun, size, cx);
        /// Runs the storage tests of validation on a disk that is in use.
        TestDisk(lun: LunId) =>
            admit world.admit_disk_test(*lun),
            run world.test_disk(lun, true, cx),
            cluster world.cluster_of_disk(*lun), for_cluster true;
        /// Removes a role with its resources.
        RemoveRole(group: GroupId) =>
            admit world.admit_remove_role(*group),
            run world.remove_role(group, cx),
            cluster world.cluster_of_group(*group), for_cluster true;
        /// Removes a disk of Available Storage from the cluster.
        RemoveDisk(lun: LunId) =>
            admit world.admit_remove_disk(*lun).map(drop),
            run world.remove_disk(lun, cx),
            cluster world.cluster_of_disk(*lun), for_cluster true;
        /// Destroys the cluster, and optionally deletes its computer object.
        RemoveCluster(cleans_directory: bool) =>
            admit world.admit_remove_cluster(),
            run world.remove_cluster(cleans_directory, cx),
            for_cluster true;
        /// Deletes what a cluster left on a host.
        ClearNode(host: HostId) =>
            admit world.admit_clear_node(*host),
            run world.set_leftover(host, None, cx);
        /// Begins a backup of shared volumes on a node.
        StartBackup(host: HostId, volumes: Vec<CsvId>) =>
            admit world.admit_backup(*host, volumes),
            run world.start_backup(host, volumes, cx);
        /// Stops the backup of a node.
        StopBackup(host: HostId) =>
            admit world.admit_stop_backup(*host),
            run world.end_backup(host, BackupState::Stopped, cx);
        /// Turns maintenance mode of an ordinary cluster disk on or off.
        MaintainDisk(lun: LunId, on: bool) =>
            admit world.admit_maintain_disk(*lun, *on),
            run world.maintain_disk(lun, on, cx),
            cluster world.cluster_of_disk(*lun), for_cluster true;
        /// Disables the cluster service of a node, or restores its former startup type.
        DisableService(host: HostId, disables: bool) =>
            admit world.admit_disable_service(*host, *disables),
            run world.disable_service(host, disables);
        /// Begins a run of Cluster-Aware Updating with options other than the defaults.
        UpdateWith(options: Box<RunOptions>) =>
            admit world.admit_run_options(options).and_then(|()| world.admit_run(options)),
            run world.begin_updating(*options, false, cx),
            for_cluster true;
        /// Acts on the self-updating role.
        SelfUpdating(command: Box<SelfUpdating>) =>
            admit world.admit_self_updating(command),
            run _ = world.on_self_updating(*command, cx),
            for_cluster true;
        /// Begins a run that waits at most this long for Storage Spaces Direct before each drain.
        UpdateWithRepairTimeout(options: Box<RunOptions>, minutes: u32) =>
            admit world.admit_run_with_timeout(options, *minutes),
            run {
                world.begin_updating(*options, false, cx);
                world.set_repair_timeout(crate::admin::Key::Cluster, Some(minutes));
            },
            for_cluster true;
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum UpkeepDue {
    /// A timer that fires every 30 minutes.
    HalfHour,
    /// A health check of one run of a VM.
    Check(VmId, u32, Check),
    /// A host checks the protected networks of its VMs.
    Networks(HostId),
    /// A member of a team has had its link back for long enough.
    Failback,
    /// Virtual disks have grown.
    Growth,
    /// The updating run that began at this time polls its node.
    Updating(ClusterId, SimTime),
    /// The storage tests of a disk end.
    DiskTested(LunId),
    /// The time of a backup is up.
    BackupEnds(HostId),
    /// The pause of a VM that began at this time ends.
    PauseEnds(VmId, SimTime),
    /// The automatic start of a VM after this boot of its host.
    AutomaticStart(VmId, HostId, u32),
    /// Hyper-V checks the free space of a volume.
    FreeSpace(LunId),
    /// The schedule of the self-updating role calls for a run.
    ScheduledRun(ClusterId),
    /// The cluster tries its failed name again.
    RetryName(ClusterId),
}

impl World {
    pub(crate) fn on_upkeep_due(&mut self, due: UpkeepDue, cx: &mut Cx<'_>) {
        self.upkeep_part().scheduled.retain(|other| *other != due);
        match due {
            UpkeepDue::HalfHour => self.on_half_hour(cx),
            UpkeepDue::Check(vm, run, check) => _ = self.check_health(vm, run, check, cx),
            UpkeepDue::Networks(host) => self.check_networks(host, cx),
            UpkeepDue::Failback => {
                self.on_paths_changed(cx);
                self.on_storage_changed(cx);
            }
            UpkeepDue::Growth => self.grow_disks(cx),
            UpkeepDue::Updating(cluster, began) => {
                self.with_focus(Some(cluster), |world| _ = world.step_updating(began, cx))
            }
            UpkeepDue::AutomaticStart(vm, host, boot) => self.start_automatically(vm, host, boot, cx),
            UpkeepDue::FreeSpace(lun) => self.check_free_space(lun, cx),
            UpkeepDue::ScheduledRun(cluster) => {
                self.with_focus(Some(cluster), |world| _ = world.on_scheduled_run(cx))
            }
            UpkeepDue::RetryName(cluster) => self.with_focus(Some(cluster), |world| world.retry_name(cx)),
            UpkeepDue::DiskTested(lun) => self.test_disk(lun, false, cx),
            UpkeepDue::BackupEnds(host) => self.on_backup_due(host, cx),
            UpkeepDue::PauseEnds(vm, since) => self.end_vm_pause(vm, since, cx),
        }
    }

    /// Schedules something for the next whole multiple of `period`, unless it is scheduled already. Periodic work is
    /// scheduled only while it would find something.
    pub(crate) fn schedule_periodic(&mut self, period: SimDuration, due: UpkeepDue, cx: &mut Cx<'_>) {
        if !self.scheduled.contains(&due) {
            self.upkeep_part().scheduled.push(due.clone());
            cx.after(
                SimDuration::from_nanos(period.as_nanos() - cx.now().as_nanos() % period.as_nanos()),
                Due::Upkeep(due),
            );
        }
    }
}

pub(crate) fn log(event: UpkeepEvent, cx: &mut Cx<'_>) {
    cx.emit_as_cause(Event::Upkeep(event));
}
