use lab_cluster::{Group, GroupState};
use lab_session::Session;
use lab_units::{Bytes, CsvId, HostId, MigrationId, Name, VmId};
use lab_world::command::{VmAction, WorkloadSpec};
use lab_world::event::VmStop;
use lab_world::state::{InstanceState, VmHome};
use lab_world::timing::GUEST_SHUTDOWN;
use lab_world::{Command, Event, World};

/// The state of a VM, as the console prints it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum VmState {
    Off,
    /// Off, its memory saved on disk.
    Saved,
    Starting,
    Running,
    /// Running, while its memory is copied to another host.
    Moving,
    /// Paused for the last copy of a live migration.
    Blackout,
    Saving,
    /// Paused because its disks do not answer.
    Critical,
    /// Off, and the cluster could not bring it online again.
    Failed,
}

impl VmState {
    /// As Hyper-V Manager prints it.
    pub const fn word(self) -> &'static str {
        match self {
            // Hyper-V does not know that the cluster failed to start it.
            Self::Off | Self::Failed => "Off",
            Self::Saved => "Saved",
            Self::Starting => "Starting",
            Self::Running | Self::Moving => "Running",
            Self::Blackout => "Paused",
            Self::Saving => "Saving",
            Self::Critical => "PausedCritical",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VmView {
    pub id: VmId,
    pub name: Name,
    pub state: VmState,
    /// Where the VM is: see [`World::vm_place`].
    pub host: HostId,
    pub memory: Bytes,
    pub path: Name,
    /// The CSV that holds its files.
    pub csv: Option<CsvId>,
    pub clustered: bool,
    /// A DVD or ISO of one host is attached.
    pub dvd: bool,
    /// The VM's guest's memory workload.
    pub work: WorkloadSpec,
    /// The VM's migration under way.
    pub migration: Option<MigrationId>,
}

pub fn vm_state(world: &World, vm: VmId) -> VmState {
    let instance = world.vm_instance(vm).map(|(_, state)| state);
    let state = state_of(instance, world.vms[vm].saved.is_some(), world.migration_of(vm).is_some());
    let role = || world.group(world.vms[vm].group?);
    in_role(state, role)
}

/// The VMs that were told to shut down and still run. Hyper-V calls them Running, so only the journal shows it.
pub fn shutting_down(session: &Session) -> impl Iterator<Item = VmId> {
    let (world, played) = (session.world(), session.journal()[..session.played()].iter().rev());
    let recent = played.take_while(|entry| session.now() < entry.time + GUEST_SHUTDOWN);
    let told = recent.filter_map(|entry| match entry.command.inner() {
        Command::Vm { vm, action: VmAction::ShutDown } => Some(*vm),
        _ => None,
    });
    told.filter(|vm| world.vms.get(*vm).is_some() && vm_state(world, *vm) == VmState::Running)
}

/// Adjusts a state for the VM's role: a VM that is off because the cluster could not start it has failed.
pub(crate) fn in_role<'a>(state: VmState, role: impl FnOnce() -> Option<&'a Group>) -> VmState {
    let failed = state == VmState::Off && role().is_some_and(|role| role.state == GroupState::Failed);
    if failed { VmState::Failed } else { state }
}

/// Derives the state from the hypervisor's instance, a saved state on disk, and a running migration.
pub(crate) fn state_of(instance: Option<InstanceState>, saved: bool, moving: bool) -> VmState {
    match instance {
        None | Some(InstanceState::Reserved) if saved => VmState::Saved,
        None | Some(InstanceState::Reserved) => VmState::Off,
        Some(InstanceState::Starting) => VmState::Starting,
        Some(InstanceState::Running) if moving => VmState::Moving,
        Some(InstanceState::Running) => VmState::Running,
        Some(InstanceState::Blackout) => VmState::Blackout,
        Some(InstanceState::Saving) => VmState::Saving,
        Some(InstanceState::Critical | InstanceState::Isolated) => VmState::Critical,
    }
}

/// One VM; `None` if it is gone.
pub fn vm(world: &World, id: VmId) -> Option<VmView> {
    let vm = world.vms.get(id)?;
    Some(VmView {
        id,
        name: vm.name.clone(),
        state: vm_state(world, id),
        host: world.vm_place(id),
        memory: vm.assigned,
        path: vm.path.clone(),
        csv: match vm.home {
            VmHome::Csv(csv) => Some(csv),
            VmHome::Local(_) | VmHome::Lun(_) => None,
        },
        clustered: vm.group.is_some(),
        dvd: vm.dvd,
        work: vm.work,
        migration: world.migration_of(id),
    })
}

pub fn vms(world: &World) -> Vec<VmView> {
    world.vms.ids().filter_map(|id| vm(world, id)).collect()
}

/// A sentence for each VM whose save has failed for lack of storage since this position of the log.
pub fn failed_saves(session: &Session, first_event: usize) -> Vec<String> {
    let (mut saving, mut failed) = (Vec::new(), Vec::new());
    for record in session.log().iter_from(first_event.min(session.log().len())) {
        match record.event {
            Event::VmSaving(vm) => saving.push(vm),
            Event::VmStopped { vm, why, .. } if saving.contains(&vm) => {
                saving.retain(|it| *it != vm);
                failed.extend(session.world().vms.get(vm).filter(|_| why == VmStop::StorageLost));
            }
            _ => (),
        }
    }
    let sentence =
        |name| format!("{name} could not be saved, because its disk does not answer. It was turned off.");
    failed.iter().map(|vm| sentence(&vm.name)).collect()
}

#[cfg(test)]
mod tests {
    use lab_cluster::Order;
    use lab_kernel::SimDuration;
    use lab_units::{NodeId, WindowsVersion};
    use lab_world::Command;
    use lab_world::preset::Preset;

    use super::*;
    use crate::storage::{LunState, lun_state};

    /// Only a paused node is left. The VM and the volume show as failed, not as offline or online.
    #[test]
    fn abandoned_vm_shows_as_failed_in_every_view() {
        let mut run =
            Preset::Datacenter { nodes: 2, luns: 1, vms: 2, version: WindowsVersion::Ws2016 }.start(1);
        let wait = |run: &mut lab_kernel::Engine<World>, secs| {
            run.advance_to(run.now() + SimDuration::from_secs(secs), u64::MAX);
        };
        run.submit(Command::Cluster(Order::Pause { node: NodeId(2), drain: true })).expect("it is up");
        wait(&mut run, 60);
        let first = run.model().host_of(NodeId(1)).expect("it is a node");
        run.submit(Command::CutPower(vec![first])).expect("it is on");
        let dark = |run: &lab_kernel::Engine<World>| {
            let cluster = crate::cluster::cluster(run.model()).expect("there is a cluster");
            cluster.nodes.iter().filter(|node| node.dark).count()
        };
        assert_eq!(dark(&run), 1, "before anybody has noticed");
        wait(&mut run, 360);
        let world = run.model();
        for vm in world.vms.ids() {
            assert_eq!(vm_state(world, vm), VmState::Failed);
        }
        let lun = world.csvs.values().next().expect("there is a volume").lun;
        assert_eq!(lun_state(world, lun), LunState::Failed);
    }
}
