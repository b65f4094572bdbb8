//! How every VM is doing. This is the only work that is done for each of thousands of VMs, so it makes no words.

use lab_kernel::SimTime;
use lab_units::map::Set;
use lab_units::{CsvId, HostId, VmId};
use lab_view::availability::{Ledger, Reason};
use lab_view::mark::vm::trouble;
use lab_view::mark::{Mark, vm_mark_of};
use lab_view::placement::Placement;
use lab_view::vm::VmState;
use lab_world::World;
use lab_world::state::{CsvMode, VmHome};

#[derive(Clone, Copy)]
pub(super) struct VmStatus {
    pub(super) id: VmId,
    pub(super) host: HostId,
    pub(super) state: VmState,
    pub(super) mark: Mark,
    pub(super) word: &'static str,
    /// Why the VM is not serving its users.
    pub(super) down: Option<Reason>,
    /// The VM has run, and was not turned off on purpose.
    pub(super) has_users: bool,
    pub(super) disk: DiskAccess,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum DiskAccess {
    Normal,
    Redirected,
    /// The VM gets less throughput than it requests.
    Starved,
    /// The VM's disks are not responding, but its timeout has not expired yet.
    WaitingSince(SimTime),
}

/// Indexed by the number of the VM.
pub(super) struct VmStatuses(Vec<Option<VmStatus>>);

impl VmStatuses {
    pub(super) fn of(world: &World, ledger: &Ledger, now: SimTime) -> Self {
        let count = world.vms.next_id().0 as usize;
        let mut accounts = vec![None; count];
        for (vm, down) in ledger.reasons(now) {
            if let Some(account) = accounts.get_mut(vm.0 as usize) {
                *account = Some(down);
            }
        }
        let detours = redirected_volumes(world);
        let mut all = vec![None; count];
        for (id, host, state) in Placement::of(world).iter() {
            let account = accounts[id.0 as usize];
            let runs = matches!(state, VmState::Running | VmState::Moving);
            let disk = if runs { disk_access(world, id, host, &detours) } else { DiskAccess::Normal };
            let (down, has_users) =
                (account.flatten(), account.is_some_and(|down| down != Some(Reason::Ordered)));
            let waits = matches!(disk, DiskAccess::WaitingSince(_));
            let (mark, word) = trouble(state, down, waits).unwrap_or_else(|| vm_mark_of(world, id, state));
            all[id.0 as usize] = Some(VmStatus { id, host, state, mark, word, down, has_users, disk });
        }
        Self(all)
    }

    pub(super) fn with_shutdowns(mut self, vms: impl Iterator<Item = VmId>) -> Self {
        for vm in vms {
            if let Some(status) = self.0[vm.0 as usize].as_mut().filter(|it| it.mark == Mark::Ok) {
                (status.mark, status.word) = (Mark::Moving, "shutting down");
            }
        }
        self
    }

    pub(super) fn get(&self, vm: VmId) -> Option<&VmStatus> {
        self.0.get(vm.0 as usize)?.as_ref()
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &VmStatus> {
        self.0.iter().flatten()
    }
}

impl VmStatus {
    pub(super) fn is_slow(&self) -> bool {
        self.state == VmState::Moving || self.disk != DiskAccess::Normal
    }

    /// Whether the VM is off or saved on purpose.
    pub(super) fn is_idle(&self) -> bool {
        self.mark == Mark::Off
    }
}

pub(super) fn is_abnormal_redirection(world: &World, csv: CsvId, mode: CsvMode) -> bool {
    matches!(mode, CsvMode::FileSystem(_) | CsvMode::Block)
        && world.csvs.get(csv).is_none_or(|volume| mode != lab_view::storage::usual_mode(world, volume.lun))
}

pub(super) fn is_in_pool(world: &World, csv: CsvId) -> bool {
    world.csvs.get(csv).is_some_and(|volume| world.is_virtual_disk(volume.lun))
}

fn redirected_volumes(world: &World) -> Set<(HostId, CsvId)> {
    let of_volume = |(csv, volume): (CsvId, &lab_world::state::Csv)| {
        let modes = lab_view::storage::redirected(world, volume.lun).into_iter();
        modes
            .filter(move |(_, mode)| is_abnormal_redirection(world, csv, *mode))
            .map(move |(host, _)| (host, csv))
    };
    world.csvs.iter().flat_map(of_volume).collect()
}

fn disk_access(world: &World, id: VmId, host: HostId, detours: &Set<(HostId, CsvId)>) -> DiskAccess {
    let vm = &world.vms[id];
    match (world.hosts[host].instances.get(&id).and_then(|instance| instance.waiting), vm.home) {
        (Some(since), _) => DiskAccess::WaitingSince(since),
        (None, VmHome::Csv(csv)) if detours.contains(&(host, csv)) => DiskAccess::Redirected,
        _ if vm.starved_since.is_some() => DiskAccess::Starved,
        _ => DiskAccess::Normal,
    }
}
