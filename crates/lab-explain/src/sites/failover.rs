//! The failover as a remedy. It loses data, so it is offered only for a VM whose site is lost.

use lab_cluster::GroupState;
use lab_kernel::{Advance, SimDuration, SimTime};
use lab_session::Session;
use lab_units::VmId;
use lab_view::availability::{Ledger, Reason};
use lab_view::recovery::{failover_commands, start_command};
use lab_world::{Command, World};

use super::finding::lost_site;
use crate::repair::{MAX_RETRIES, TRIAL_BUDGET};
use crate::{Goal, Repair, Service};

/// The trial is looked at after so many seconds. A stretch cluster first waits 4 minutes for its lost nodes.
const LOOKS: [u64; 3] = [60, 360, 900];

/// The failover of a VM whose site is lost, or the start of a replica that has failed over.
pub(super) fn commands(world: &World, now: SimTime, vm: VmId) -> Vec<Command> {
    let Some(model) = world.replication() else { return Vec::new() };
    let active = model.active_copy(vm);
    if lost_site(world, active).is_some() {
        return failover_commands(world, now, vm);
    }
    // A replica that is starting, or that its cluster restarts, needs no command.
    let role = world.vms.get(active).and_then(|it| it.group);
    let state =
        role.and_then(|it| Some(world.database_of(world.cluster_of_group(it)?)?.groups.get(&it)?.state));
    let is_off = model.receiving(active).is_some()
        && world.vm_instance(active).is_none()
        && state.is_none_or(|it| it == GroupState::Offline);
    Vec::from_iter(is_off.then(|| start_command(world, active)))
}

/// The [`commands`] for the VMs that are down, if they work on a copy of the lab.
pub(super) fn repair(session: &Session, ledger: &Ledger) -> Option<Repair> {
    let (world, now) = (session.world(), session.now());
    let is_down = |(vm, reason): &(VmId, Option<Reason>)| {
        world.vms.contains(*vm) && reason.is_some_and(|it| it != Reason::Ordered)
    };
    let (mut copy, mut given, mut first) = (None, Vec::new(), None);
    for (vm, _) in ledger.reasons(now).filter(is_down).take(MAX_RETRIES) {
        let copy = copy.get_or_insert_with(|| session.fork());
        let mut own = commands(copy.model(), now, vm);
        own.retain(|it| copy.submit(it.clone()).is_ok());
        first = first.or((!own.is_empty()).then_some(vm));
        given.extend(own);
    }
    let (mut copy, vm) = (copy?, first?);
    let works = LOOKS.map(SimDuration::from_secs).into_iter().any(|span| {
        copy.advance_to(now + span, TRIAL_BUDGET) == Advance::Reached
            && Goal::Served(Service::Vm(vm)).is_met(&copy)
    });
    let label = crate::remedy::failover_label(&given)
        .map_or_else(|| format!("Start {}", world.vms[vm].name), str::to_owned);
    works.then_some(Repair { label, commands: given })
}
