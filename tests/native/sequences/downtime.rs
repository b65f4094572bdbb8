//! In random nights, the recorded reason for a VM's downtime is compared with the state of the World.

use lab_cluster::GroupState;
use lab_explain::stalled_vms;
use lab_session::Session;
use lab_units::VmId;
use lab_view::availability::{Ledger, Reason};
use lab_world::World;
use lab_world::fault::FaultTarget;

use super::nights::{self, Doubt, Judge, TICK};

#[test]
fn the_recorded_reason_for_downtime_matches_the_state_of_the_vm() {
    nights::play::<OfDowntime>();
}

#[derive(Default)]
struct OfDowntime {
    ledger: Ledger,
    /// The VMs that an administrator has tried to stop.
    stopped: Vec<VmId>,
}

impl Judge for OfDowntime {
    fn on_line(&mut self, line: &str, world: &World) {
        if line.contains("Stop-") || line.contains("Save-") {
            self.stopped
                .extend(world.vms.iter().filter(|it| line.contains(it.1.name.as_str())).map(|it| it.0));
        }
    }

    fn doubts(&mut self, session: &Session, was_split: bool) -> Vec<Doubt> {
        let world = session.world();
        self.ledger.catch_up(world, session.log());
        let doubt = |(vm, reason): (VmId, Option<Reason>)| {
            let of_detail = || objection_to_detail(world, vm, reason?).filter(|_| !was_split);
            let (truth, grace) =
                find_contradiction(world, vm, reason, self.stopped.contains(&vm)).or_else(of_detail)?;
            Some(Doubt {
                kind: format!("{reason:?}, but {truth}"),
                about: world.vms[vm].name.to_string(),
                grace,
            })
        };
        self.ledger.reasons(session.now()).filter_map(doubt).collect()
    }
}

fn has_fault(world: &World, vm: VmId, name: &str) -> bool {
    world.faults.iter().any(|it| it.name == name && it.target == FaultTarget::Vm(vm))
}

/// The evidence against a reason, and for how many seconds it is tolerated while the cluster reacts.
type Objection = Option<(&'static str, u64)>;

/// Whether the time is correctly classified as uptime or downtime.
fn find_contradiction(world: &World, vm: VmId, reason: Option<Reason>, was_stopped: bool) -> Objection {
    use Reason::*;
    let runs = !world.running_on(vm).is_empty();
    Some(match reason {
        None | Some(Copying | Boot | Unreachable | Hung | Paused)
            if !runs && world.migration_of(vm).is_none() =>
        {
            // A VM that only stalls has no reason to be down.
            ("it does not run", if stalled_vms(world).any(|it| it == vm) { 75 } else { TICK })
        }
        None if has_fault(world, vm, "GuestHung") => ("it hangs", TICK),
        None if world.is_cut_off(vm) && world.running_on(vm).len() == 1 => ("it is cut off", TICK),
        Some(Unreachable) if !world.is_cut_off(vm) => ("it has its network", TICK),
        Some(Hung) if !has_fault(world, vm, "GuestHung") => ("it answers", TICK),
        Some(Paused) if !has_fault(world, vm, "VmPaused") => ("it answers", TICK),
        None | Some(Copying | Boot | Unreachable | Hung | Paused) => return None,
        Some(_) if runs => ("it runs", 2 * TICK),
        Some(Ordered) if !was_stopped => ("nobody stopped it", 60),
        Some(_) => return None,
    })
}

fn objection_to_detail(world: &World, vm: VmId, reason: Reason) -> Objection {
    use Reason::*;
    let role = world.vms[vm].group.and_then(|it| world.group(it));
    let has_cluster = world.cluster_services().any(|it| !it.members().is_empty());
    let is_held_up = has_fault(world, vm, "VmStuck") || world.faults.iter().any(|it| it.name == "NodeHung");
    let awaits_node = world.database().is_some_and(|it| !it.isolated().is_empty());
    let has_storage = world.csvs.values().all(|it| !it.maintenance)
        && world.vm_homes(vm).all(|it| world.reaches_home(world.vm_place(vm), it));
    Some(match reason {
        LastCopy if world.migration_of(vm).is_none() => ("it does not move", TICK),
        QuorumLost | NoService if world.answering().is_some() => ("the cluster runs", 30),
        NoRole if world.vms[vm].group.is_some() => ("it is a role", TICK),
        NoDisk if has_storage => ("it has its storage", 90),
        Unnoticed | NodeLost | NotPlaced | Failed | NoNode | NoMemory | Restart if !has_cluster => {
            ("no cluster runs", 60)
        }
        _ if is_held_up => return None,
        Unnoticed | Restart | SavedToMove | StoppedToMove if !world.transfers.contains_key(&vm) => {
            ("nothing happens", 180)
        }
        NodeLost | Isolated if !awaits_node => ("nobody waits", 300),
        LeftOffline if role.is_some_and(|it| it.state != GroupState::Offline || it.priority > 0) => {
            ("its role is not offline", 60)
        }
        NotPlaced => ("nothing happens", 400),
        NodeStopped
            if role.is_some_and(|it| it.priority > 0)
                && world.hosts[world.vm_place(vm)].service().is_some_and(|it| it.is_quorate()) =>
        {
            ("its node is back", 180)
        }
        Failed if role.is_none_or(|it| it.state != GroupState::Failed) => ("its role has not failed", 180),
        _ => return None,
    })
}
