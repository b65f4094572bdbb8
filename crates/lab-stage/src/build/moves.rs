//! VMs on their way to another host, and the memory or files that travel.

use lab_cluster::{GroupState, MoveKind, Task};
use lab_kernel::SimTime;
use lab_text::bytes;
use lab_units::map::{Map, Set};
use lab_units::{HostId, MigrationId, OrderBy, VmId};
use lab_view::availability::Reason;
use lab_view::mark::Mark;
use lab_view::migration::{self, Progress, Stage};
use lab_view::object::ObjectRef;
use lab_view::vm::VmState;
use lab_world::World;
use lab_world::state::{MigrationState, Power, Purpose, Transfer};

use super::flows::{MAX_ALIKE, flow, vm_stop};
use super::vm_status::{VmStatus, VmStatuses};
use super::words::{SECOND, whole_seconds};
use super::{Lab, paths};
use crate::scene::{Flow, FlowKind, Layer, MEMORY_CELLS, MemoryCopy, Stop};

#[derive(Default)]
pub(super) struct Moves {
    /// The VMs that have set out, and where each is bound.
    destinations: Map<VmId, HostId>,
    queued: Set<VmId>,
    /// The live migrations under way, the oldest first.
    live: Vec<MigrationId>,
}

impl Moves {
    pub(super) fn of(world: &World, vms: &VmStatuses) -> Self {
        let mut moves = Self::default();
        for (cluster, info) in world.clusters.iter() {
            let Some(database) = world.database_of(cluster) else { continue };
            for task in &database.tasks {
                let Task::Move { group, to, kind, .. } = *task else { continue };
                let (Some(role), Some(to)) = (database.groups.get(&group), info.nodes.get(&to)) else {
                    continue;
                };
                let is_queued = kind == MoveKind::Live && role.state == GroupState::Online;
                // The leader lists a move until it learns that it has ended or failed.
                let can_go = |vm: &&VmStatus| {
                    vm.host != *to && vm.mark != Mark::Bad && world.hosts[*to].power == Power::On
                };
                for vm in role.kind.vms().filter_map(|vm| vms.get(vm)).filter(can_go) {
                    if is_queued {
                        moves.queued.insert(vm.id);
                    } else {
                        moves.destinations.insert(vm.id, *to);
                    }
                }
            }
        }
        let with_files =
            world.transfers.keys().filter_map(|vm| Some((*vm, world.vms[*vm].moving.as_ref()?.to?)));
        moves.destinations.extend(with_files);
        for (id, migration) in world.migrations.iter().filter(|(_, it)| it.state == MigrationState::Running) {
            moves.destinations.insert(migration.vm, migration.to);
            moves.live.push(id);
        }
        moves
    }

    pub(super) fn destination(&self, vm: VmId) -> Option<HostId> {
        self.destinations.get(&vm).copied()
    }

    pub(super) fn is_queued(&self, vm: VmId) -> bool {
        self.queued.contains(&vm)
    }
}

/// True in the second half of a quick migration.
pub(super) fn is_restored_by_move(vm: &VmStatus) -> bool {
    vm.state == VmState::Starting && vm.down == Some(Reason::SavedToMove)
}

/// The migration flows, starting with those of the selected VM.
pub(super) fn flows(lab: &Lab<'_>) -> Vec<Flow> {
    let mut transfers: Vec<_> = lab.world.transfers.iter().filter(|_| lab.shows(Layer::Storage)).collect();
    transfers.order_by(|(vm, _)| !lab.is_selected(ObjectRef::Vm(**vm)));
    let transfers =
        transfers.into_iter().take(MAX_ALIKE).filter_map(|(vm, it)| through_disk(lab, lab.vms.get(*vm)?, it));
    live_migrations(lab).take(MAX_ALIKE).map(|id| over_network(lab.world, id)).chain(transfers).collect()
}

pub(super) fn memory_copy(lab: &Lab<'_>) -> Option<MemoryCopy> {
    let id = live_migrations(lab).next().filter(|_| lab.shows(Layer::Memory))?;
    let state = &lab.world.migrations[id];
    let (view, memory) = (Progress::of(state), state.memory);
    let left = if view.stage == Stage::Setup { memory } else { view.remaining };
    let from_caption = match view.stage {
        Stage::Setup => format!("{} to send", bytes(left.0)),
        Stage::Blackout => format!("Paused: {} to send", bytes(left.0)),
        _ => format!("Pass {}: {} to send", view.pass, bytes(left.0)),
    };
    Some(MemoryCopy {
        from: ObjectRef::Host(state.from),
        to: ObjectRef::Host(state.to),
        cells: migration::cells(lab.world, id, MEMORY_CELLS),
        from_caption,
        to_caption: format!("Arrived: {} of {}", bytes(memory.saturating_sub(left).0), bytes(memory.0)),
    })
}

fn live_migrations(lab: &Lab<'_>) -> impl Iterator<Item = MigrationId> {
    let mut ids = lab.moves.live.clone();
    ids.order_by(|id| !lab.is_selected(ObjectRef::Vm(lab.world.migrations[*id].vm)));
    ids.into_iter()
}

fn over_network(world: &World, id: MigrationId) -> Flow {
    let state = &world.migrations[id];
    let view = Progress::of(state);
    let (mark, progress) = match view.stage {
        _ if state.cut.is_some() => (Mark::Bad, "connection lost".to_owned()),
        Stage::Setup => (Mark::Off, "setting up".to_owned()),
        Stage::Blackout => (Mark::Ok, "final copy".to_owned()),
        _ => (Mark::Ok, format!("pass {} at {}", view.pass, lab_text::rate_whole(state.rate.0))),
    };
    let network = Stop::Network(ObjectRef::Network(state.network));
    let stops = vec![vm_stop(state.vm, state.from), network, vm_stop(state.vm, state.to)];
    flow(
        world,
        FlowKind::Memory,
        stops,
        mark,
        format!("Live migration of {}: {progress}", world.vms[state.vm].name),
    )
}

/// A VM's memory is saved or restored, or its files are copied. Of several paths, the first is drawn.
fn through_disk(lab: &Lab<'_>, status: &VmStatus, transfer: &Transfer) -> Option<Flow> {
    let (world, vm) = (lab.world, &lab.world.vms[status.id]);
    let stops_to = |host, home| {
        Some(paths::paths_to_storage(world, host, home).first()?.stops(world, vm_stop(status.id, host)))
    };
    let stops_from =
        |host, home| stops_to(host, home).map(|stops| stops.into_iter().rev().collect::<Vec<_>>());
    let name = &vm.name;
    let (kind, stops, what) = match transfer.purpose {
        Purpose::Save => {
            let is_move = lab.moves.destination(status.id).is_some();
            let what =
                if is_move { format!("Quick migration: saving {name}") } else { format!("Saving {name}") };
            (FlowKind::Memory, stops_to(transfer.host, vm.home)?, what)
        }
        Purpose::Restore => {
            let is_move = is_restored_by_move(status);
            let what = if is_move {
                format!("Quick migration: restoring {name}")
            } else {
                format!("Restoring {name}")
            };
            (FlowKind::Memory, stops_from(transfer.host, vm.home)?, what)
        }
        Purpose::CopyFiles => {
            let plan = vm.moving.as_ref()?;
            let written = stops_to(plan.to.unwrap_or(transfer.host), plan.home);
            let stops = written.or_else(|| stops_from(transfer.host, vm.home))?;
            (FlowKind::Disk, stops, format!("Storage migration of {name}"))
        }
    };
    let second = SimTime::ZERO + SECOND * whole_seconds(lab.now);
    let left = transfer
        .bytes_left()
        .saturating_sub(transfer.rate.bytes_in_nanos(second.since(transfer.since).as_nanos()));
    let mark = if transfer.cut { Mark::Bad } else { Mark::Ok };
    Some(flow(world, kind, stops, mark, format!("{what}, {} left", bytes(left.0))))
}
