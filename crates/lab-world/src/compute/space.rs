//! Virtual disks grow, checkpoints add files, and volumes fill up (facts: space §1).
//!
//! Every write of a guest goes to a block that its newest file does not have yet, until that file is as large as the disk
//! (assumed: the worst case).

use lab_cluster::host_rules;
use lab_units::{Bytes, HostId, LunId, Name, VmId};

use crate::downtime::Reason;
use crate::limits::{admit_name, admit_range};
use crate::refusal::{Quantity, Refusal, UpkeepRefusal};
use crate::state::{InstanceState, Vm, VmHome};
use crate::timing;
use crate::upkeep::{UpkeepDue, UpkeepEvent, log};
use crate::world::{Cx, World};

/// Up to 2012 R2, Hyper-V warns when a volume has less than this left.
const LOW: Bytes = Bytes::gib(2);
/// Below this it pauses every VM with a growing disk.
const RESERVE: Bytes = Bytes::mib(200);
/// With less than this left, reports show exactly the space that the rules see.
const NEARLY_FULL: Bytes = Bytes::gib(8);
/// Hyper-V's limit on checkpoints per VM.
const MAX_CHECKPOINTS: usize = 50;

/// The files of a VM's virtual disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Files {
    /// The checkpoints, oldest first, each with the size of the file that it has frozen.
    pub checkpoints: Vec<(Name, Bytes)>,
    /// The size of the file that the guest writes to.
    pub open: Bytes,
}

impl Files {
    /// The space that they take.
    #[must_use]
    pub fn size(&self) -> Bytes {
        self.checkpoints.iter().map(|(_, size)| *size).chain([self.open]).sum()
    }

    /// The newest of this name: that of a backup may have the name of an older one.
    fn position(&self, name: &Name) -> Option<usize> {
        self.checkpoints.iter().rposition(|(its, _)| its.is(name.as_str()))
    }
}

impl World {
    /// The LUN or share under the files of a VM.
    #[must_use]
    pub fn lun_of(&self, vm: &Vm) -> Option<LunId> {
        self.lun_at(vm.home)
    }

    /// Checks that a VM's files fit on the destination.
    pub(crate) fn admit_space(&self, vm: &Vm, home: VmHome) -> Result<(), Refusal> {
        let full =
            self.lun_at(home).filter(|lun| home != vm.home && self.room_for(vm, *lun) < vm.files.size());
        full.map_or(Ok(()), |lun| Err(UpkeepRefusal::VolumeFull(self.luns[lun].name.clone()).into()))
    }

    pub(crate) fn lun_at(&self, home: VmHome) -> Option<LunId> {
        match home {
            VmHome::Csv(csv) => self.csvs.get(csv).map(|csv| csv.lun),
            VmHome::Lun(lun) => Some(lun),
            VmHome::Local(_) => None,
        }
    }

    /// The space that is used on a volume, as reports show it: the lengths of its files.
    ///
    /// The rules count only what was written during the run, so that stored runs fill a volume when they always did. The
    /// rest therefore fades from this figure as the volume fills, and both agree when it is nearly full.
    #[must_use]
    pub fn used_space(&self, lun: LunId) -> Bytes {
        let (written, room) = (self.written_space(lun), self.free_space(lun).saturating_sub(NEARLY_FULL));
        let logs = self.site_hooks().map_or(Bytes::ZERO, |hooks| (hooks.logs_on)(self, lun));
        let files =
            self.length_of_files(lun).saturating_sub(written).0.min(room.saturating_sub(logs).0 / 4 * 3);
        written + logs + Bytes(files)
    }

    /// The space that is used by the rules.
    pub(crate) fn written_space(&self, lun: LunId) -> Bytes {
        let files = self.vms.values().filter(|vm| self.lun_of(vm) == Some(lun)).map(|vm| vm.files.size());
        files
            .chain([self.space_of_loose_disks(lun)])
            .chain(self.luns[lun].volume().map(|volume| volume.used))
            .sum()
    }

    pub(crate) fn free_space(&self, lun: LunId) -> Bytes {
        self.luns[lun].volume_size().saturating_sub(self.written_space(lun))
    }

    /// The space that a VM can take on a volume without being paused.
    fn room_for(&self, vm: &Vm, lun: LunId) -> Bytes {
        self.free_space(lun).saturating_sub(if self.checks_free_space(vm) { RESERVE } else { Bytes::ZERO })
    }

    fn checks_free_space(&self, vm: &Vm) -> bool {
        self.hosts.get(vm.registered).is_some_and(|host| host_rules(host.version).checks_free_space)
    }

    /// Schedules the next step of growth if the VM writes to a file that can still grow.
    pub(crate) fn watch_growth(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        let vm = &self.vms[vm];
        if vm.disk_rate.0 > 0 && vm.vhd > Some(vm.files.open) {
            self.schedule_periodic(timing::GROWTH, UpkeepDue::Growth, cx);
        }
    }

    pub(crate) fn grow_disks(&mut self, cx: &mut Cx<'_>) {
        // Adding up a volume's files for each of its VMs would take quadratic time.
        let mut written = vec![None; self.luns.next_id().0 as usize];
        for (vm, host) in self.disk_loads() {
            cx.set_cause(None);
            if self.reaches_disks(host, vm) {
                self.grow(vm, host, &mut written, cx);
            }
        }
        self.watch_spaces(cx);
    }

    /// `written` holds the [`Self::written_space`] of each LUN, once it is known.
    fn grow(&mut self, id: VmId, host: HostId, written: &mut [Option<Bytes>], cx: &mut Cx<'_>) {
        let vm = &self.vms[id];
        let grows = |_: &_| !self.writes_to_fixed_disk(id);
        let Some((lun, size)) = self.lun_of(vm).zip(vm.vhd).filter(grows) else { return };
        let wanted =
            vm.disk_rate.bytes_in_nanos(timing::GROWTH.as_nanos()).min(size.saturating_sub(vm.files.open));
        let written = written[lun.0 as usize].get_or_insert_with(|| self.written_space(lun));
        let room = self.luns[lun].volume_size().saturating_sub(*written);
        self.compute_part().vms[id].files.open.0 += wanted.min(room).0;
        written.0 += wanted.min(room).0;
        self.watch_free_space(id, lun, room.saturating_sub(wanted), cx);
        if !self.write_blocks(lun, written.saturating_sub(self.space_of_fixed_disks(lun)), cx) {
            self.on_storage_changed(cx);
        } else if wanted > room {
            self.pause_for_space(id, host, lun, cx);
        } else {
            self.watch_growth(id, cx);
        }
    }

    fn pause_for_space(&mut self, vm: VmId, host: HostId, lun: LunId, cx: &mut Cx<'_>) {
        log(UpkeepEvent::VolumeFull(lun, vm), cx);
        self.record_pause(vm, host, Reason::VolumeFull, cx);
        self.pause_critically(vm, host, Reason::VolumeFull, cx);
        self.schedule_storage_update(cx);
    }

    /// Schedules Hyper-V's next check of a volume, if it would find something.
    fn watch_free_space(&mut self, vm: VmId, lun: LunId, free: Bytes, cx: &mut Cx<'_>) {
        if free >= LOW {
            self.compute_part().low_volumes.retain(|low| *low != lun);
        } else if self.checks_free_space(&self.vms[vm]) {
            self.schedule_periodic(timing::SPACE_CHECK, UpkeepDue::FreeSpace(lun), cx);
        }
    }

    /// A VM that starts on a volume that was low is checked too, even if it writes nothing.
    pub(super) fn watch_low_volume(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        if let Some(lun) = self.lun_of(&self.vms[vm]).filter(|lun| self.low_volumes.contains(lun)) {
            self.watch_free_space(vm, lun, self.free_space(lun), cx);
        }
    }

    pub(crate) fn check_free_space(&mut self, lun: LunId, cx: &mut Cx<'_>) {
        let Some(free) = self.luns.contains(lun).then(|| self.free_space(lun)).filter(|free| *free < LOW)
        else {
            return;
        };
        cx.set_cause(None);
        if !self.low_volumes.contains(&lun) {
            self.compute_part().low_volumes.push(lun);
            log(UpkeepEvent::VolumeLow(lun, free), cx);
        }
        if free < RESERVE {
            for (vm, host) in self.running_with_growing_disk(lun) {
                cx.set_cause(None);
                self.pause_for_space(vm, host, lun, cx);
            }
        }
    }

    fn running_with_growing_disk(&self, lun: LunId) -> Vec<(VmId, HostId)> {
        let grows = |vm: &Vm| self.lun_of(vm) == Some(lun) && vm.vhd > Some(vm.files.open);
        let checked = self
            .vms
            .iter()
            .filter(|(id, vm)| grows(vm) && self.checks_free_space(vm) && !self.writes_to_fixed_disk(*id));
        let running = |id| self.vm_instance(id).filter(|(_, state)| *state == InstanceState::Running);
        checked.filter_map(|(id, _)| Some((id, running(id)?.0))).collect()
    }

    pub(crate) fn admit_resume_vm(&self, id: VmId) -> Result<(), Refusal> {
        let vm = self.admit_vm_settings(id)?;
        match self.vm_instance(id) {
            Some((host, InstanceState::Critical | InstanceState::Isolated))
                if !self.reaches_disks(host, id) =>
            {
                Err(self.unreachable_files(id))
            }
            Some((_, InstanceState::Critical)) => self.admit_room(vm),
            Some(_) => Err(Refusal::AlreadySo),
            None => Err(Refusal::VmNotRunning(vm.name.clone())),
        }
    }

    fn admit_room(&self, vm: &Vm) -> Result<(), Refusal> {
        let full = self.lun_of(vm).filter(|lun| self.room_for(vm, *lun) == Bytes::ZERO);
        full.map_or(Ok(()), |lun| Err(UpkeepRefusal::VolumeFull(self.luns[lun].name.clone()).into()))
    }

    pub(crate) fn admit_checkpoint(&self, id: VmId, name: &Name) -> Result<(), Refusal> {
        self.admit_not_moving(id).and(self.admit_unheld(id))?;
        let vm = &self.vms[id];
        if !vm.pass_through.is_empty() || self.vhds_of(id).next().is_some() {
            return Err(UpkeepRefusal::NoCheckpointOfDisk(vm.name.clone()).into());
        }
        if vm.files.checkpoints.len() >= MAX_CHECKPOINTS {
            return Err(UpkeepRefusal::TooManyCheckpoints(vm.name.clone()).into());
        }
        admit_name(name, vm.files.checkpoints.iter().map(|(name, _)| name))?;
        self.admit_room(vm)
    }

    pub(crate) fn take_checkpoint(&mut self, vm: VmId, name: Name, cx: &mut Cx<'_>) {
        let files = &mut self.compute_part().vms[vm].files;
        files.checkpoints.push((name, std::mem::take(&mut files.open)));
        self.watch_growth(vm, cx);
    }

    pub(crate) fn admit_merge(&self, id: VmId, name: &Name) -> Result<(), Refusal> {
        self.admit_not_moving(id).and(self.admit_unheld(id))?;
        self.vms[id].files.position(name).map(drop).ok_or(Refusal::Gone)
    }

    pub(crate) fn admit_revert(&self, id: VmId) -> Result<(), Refusal> {
        self.admit_not_moving(id).and(self.admit_unheld(id))?;
        self.vms[id].files.checkpoints.last().ok_or(Refusal::Gone)?;
        self.admit_vm_off(id)
    }

    /// The merge takes no time here, and no space of its own.
    pub(crate) fn merge_checkpoint(&mut self, id: VmId, name: &Name) {
        let Vm { files, vhd, .. } = &mut self.compute_part().vms[id];
        let Some(at) = files.position(name) else { return };
        let (_, frozen) = files.checkpoints.remove(at);
        let next = files.checkpoints.get_mut(at).map_or(&mut files.open, |(_, size)| size);
        *next = Bytes(next.0 + frozen.0).min(vhd.unwrap_or_default());
    }

    pub(crate) fn admit_extend(&self, lun: LunId, size: Bytes) -> Result<(), Refusal> {
        let lun = self.admit_array_lun(lun)?;
        if size <= lun.size {
            return Err(UpkeepRefusal::LunShrinks(lun.name.clone()).into());
        }
        admit_range(size, lun.size, Bytes::gib(64 * 1_024), Quantity::Disk)?;
        if lun.table.as_ref().is_some_and(|table| !table.gpt) && size > crate::storage::disk::MBR_LIMIT {
            return Err(Refusal::MbrTooSmall(size));
        }
        let (free, asked) = (self.pool_free(lun.array), size.saturating_sub(lun.size));
        if lun.thin || asked <= free { Ok(()) } else { Err(Refusal::PoolFull { free, asked }) }
    }
}
