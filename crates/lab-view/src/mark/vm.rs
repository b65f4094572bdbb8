//! What Hyper-V's own word for the state of a VM would hide.

use lab_units::VmId;
use lab_world::World;
use lab_world::fault::{Fault, FaultTarget, VM_PAUSED};
use lab_world::state::Power;

use super::{Mark, vm_mark_of};
use crate::availability::Reason;
use crate::hosts::{NodeStatus, node_state};
use crate::vm::{VmState, vm_state};

/// `down` is why the VM does not serve its users.
pub fn trouble(state: VmState, down: Option<Reason>, waits_for_disk: bool) -> Option<(Mark, &'static str)> {
    Some(match (state, down) {
        (VmState::Critical, Some(Reason::VolumeFull)) => (Mark::Bad, "paused, disk full"),
        (VmState::Critical, Some(Reason::Isolated | Reason::QuorumLost | Reason::NoService)) => {
            (Mark::Bad, "paused, no cluster")
        }
        (VmState::Running | VmState::Moving, Some(Reason::Hung)) => (Mark::Bad, "hung"),
        (VmState::Running, Some(Reason::Paused)) => (Mark::Bad, "paused"),
        (VmState::Running, _) if waits_for_disk => (Mark::Warn, "waiting for its disk"),
        (VmState::Running, Some(Reason::Boot)) => (Mark::Moving, "booting"),
        (VmState::Running, Some(Reason::Unreachable)) => (Mark::Warn, "no network"),
        _ => return None,
    })
}

/// Why the guest of a VM that runs well is of no use.
pub fn guest_trouble(world: &World, vm: VmId) -> Option<(Mark, &'static str)> {
    let id = world.vms[vm].guest?;
    let machine = &world.hosts[id];
    match machine.power {
        Power::Off | Power::Starting => Some((Mark::Moving, "booting")),
        Power::ShuttingDown => Some((Mark::Moving, "shutting down")),
        Power::On => {
            let has_view = machine.service().is_some_and(|service| !service.members().is_empty());
            let is_idle = || world.services.values().all(|it| !it.processes.contains_key(&id));
            match node_state(machine)?.status {
                _ if !has_view => Some((Mark::Warn, "not joined")),
                // A guest node's VM can be paused too.
                NodeStatus::Paused if is_idle() => Some((Mark::Warn, "node paused")),
                _ => None,
            }
        }
    }
}

/// For a caller without a ledger. The World knows every reason that turns a running VM amber or red.
pub fn mark(world: &World, id: VmId) -> (Mark, &'static str) {
    let is_paused = world.faults.contains(&Fault { name: VM_PAUSED, target: FaultTarget::Vm(id) });
    let down = (world.is_hung(id).then_some(Reason::Hung))
        .or(is_paused.then_some(Reason::Paused))
        .or(world.is_cut_off(id).then_some(Reason::Unreachable));
    let instance = world.hosts[world.vm_place(id)].instances.get(&id);
    let state = vm_state(world, id);
    trouble(state, down, instance.is_some_and(|it| it.waiting.is_some()))
        .or_else(|| guest_trouble(world, id).filter(|_| state == VmState::Running))
        .unwrap_or_else(|| vm_mark_of(world, id, state))
}
