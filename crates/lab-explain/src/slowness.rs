//! Why a VM that runs is not in order: its disk gets less than it needs, or its writes do not reach its second copy.

use lab_cluster::{MoveKind, Order};
use lab_kernel::SimTime;
use lab_session::Session;
use lab_units::{BitsPerSec, HostId, VmId};
use lab_world::hardware::HardwareEdit;
use lab_world::state::VmHome;
use lab_world::{Bottleneck, Command, Rival, Slowdown, World};

use crate::{Goal, Obstacle};

/// A remedy for a full link makes it this many times as fast.
const UPGRADE: u64 = 10;

/// What holds a VM back now, or slowed its disk at the time that is asked about.
pub(crate) fn obstacles(session: &Session, vm: VmId, asked: SimTime) -> Vec<Obstacle> {
    let world = session.world();
    // In a lesson, finding the obstacle may be the task.
    let Some(guest) = world.vms.get(vm).filter(|_| !session.is_frozen()) else { return Vec::new() };
    let is_over = guest.starved_since.is_none();
    let was_slow = guest.last_slow_disk.is_some_and(|(_, until)| asked < until);
    let gets_some = guest.disk_rate.0 > 0 && world.vm_instance(vm).is_some_and(|(_, state)| state.runs());
    let slowdown = guest.slowdown.filter(|_| if is_over { was_slow } else { gets_some });
    let disk = slowdown.map(|slowdown| Obstacle::SlowDisk { vm, slowdown, is_over });
    let copy = crate::sites::of(world).and_then(|it| (it.holdup)(world, vm, session.now()));
    disk.into_iter().chain(copy).collect()
}

impl Obstacle {
    /// What is gained by removing an obstacle of this module.
    pub(crate) fn goal(&self) -> Option<Goal> {
        match *self {
            Self::SlowDisk { vm, slowdown, is_over: false } => Some(Goal::FasterDisk(vm, slowdown.rate)),
            Self::Replication(vm, _) => Some(Goal::Protected(vm)),
            _ => None,
        }
    }
}

/// The commands that might give a flow of this VM more room.
pub(crate) fn repairs(world: &World, vm: VmId, Slowdown { bottleneck, rival, .. }: Slowdown) -> Vec<Command> {
    let for_role = |vm: VmId, order: &dyn Fn(lab_units::GroupId) -> Order| {
        let role = world.vms.get(vm)?.group?;
        Some(world.about(world.cluster_of_group(role)).address(Command::Cluster(order(role))))
    };
    let move_to = |host: Option<HostId>| {
        let to = Some(world.about(world.cluster_of_vm(vm)).node_of(host?)?);
        for_role(vm, &|group| Order::Move { group, to, kind: MoveKind::Live })
    };
    let of_sites = || crate::sites::of(world).and_then(|it| (it.widen)(world, vm, bottleneck));
    Vec::from_iter(match (bottleneck, rival) {
        (_, Some(Rival::Migration(other))) => for_role(other, &Order::CancelMove),
        (Bottleneck::Distance | Bottleneck::Redirection, _) => move_to(coordinator_of(world, vm)),
        (Bottleneck::SiteLink | Bottleneck::Mirroring, _) => of_sites(),
        (Bottleneck::Port(nic) | Bottleneck::SharedPort(nic), _) => world.nics.get(nic).map(|it| {
            HardwareEdit::Bandwidth(it.network, upgraded(world.networks[it.network].bandwidth)).into()
        }),
        (Bottleneck::HostStorage(host), Some(_)) => move_to(quietest_peer(world, host)),
        (Bottleneck::Lun(lun), Some(_)) => {
            let other =
                world.csvs.values().find(|it| it.lun != lun && Some(it.cluster) == world.cluster_of_vm(vm));
            other.map(|it| Command::MoveStorage {
                vm,
                to: None,
                path: format!(r"C:\ClusterStorage\{}", it.folder).into(),
            })
        }
        _ => None,
    })
}

pub(crate) const fn upgraded(bandwidth: BitsPerSec) -> BitsPerSec {
    BitsPerSec(bandwidth.0 * UPGRADE)
}

fn coordinator_of(world: &World, vm: VmId) -> Option<HostId> {
    let VmHome::Csv(csv) = world.vms.get(vm)?.home else { return None };
    world.csvs.get(csv)?.coordinator
}

/// The other running node whose VMs do the least disk I/O.
fn quietest_peer(world: &World, host: HostId) -> Option<HostId> {
    let (world, loads) = (world.about(world.cluster_of(host)), world.disk_loads());
    let load = |node: &HostId| {
        loads.iter().filter(|it| it.1 == *node).map(|it| world.vms[it.0].disk_load.0).sum::<u64>()
    };
    world.node_hosts().filter(|it| *it != host && world.hosts[*it].service().is_some()).min_by_key(load)
}
