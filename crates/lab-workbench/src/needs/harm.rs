//! Whether a repair would cost the users something.

use lab_kernel::{SimDuration, SimTime};
use lab_session::Session;
use lab_units::VmId;
use lab_view::availability::Ledger;
use lab_world::World;

use crate::Plan;

/// The lab is watched for this long after the repair. A VM that has lost its disk is paused by then.
const WATCHED: SimDuration = SimDuration::from_secs(120);
/// The blackout of a live migration is shorter.
const UNNOTICED: SimDuration = SimDuration::from_secs(2);

/// A sentence about a VM that would have downtime, or run twice, only because of the plan.
pub(super) fn of(session: &Session, plan: &Plan) -> Option<String> {
    let (world, from, until) = (session.world(), session.now(), plan.end + WATCHED);
    if world.vms.is_empty() {
        return None;
    }
    let mut repaired = session.clone();
    plan.carry_out(&mut repaired, |_, _| ());
    let (mut with, mut without) = (repaired.fork(), session.fork());
    with.advance_to(until, u64::MAX);
    without.advance_to(until, u64::MAX);
    if let Some(vm) = runs_twice(with.model()).find(|vm| runs_twice(without.model()).all(|it| it != *vm)) {
        return Some(format!("The repair would make {} run twice.", with.model().vms[vm].name));
    }
    let ledgers = [&with, &without].map(|run| {
        let mut ledger = Ledger::default();
        ledger.catch_up(run.model(), run.log());
        ledger
    });
    let mut serving = ledgers[1]
        .reasons(from)
        .filter(|(vm, _)| world.vms.contains(*vm) && world.vm_instance(*vm).is_some());
    let down = |ledger, vm| downtime(ledger, vm, from, until);
    let (vm, _) = serving.find(|(vm, _)| down(&ledgers[0], *vm) > down(&ledgers[1], *vm) + UNNOTICED)?;
    Some(format!("The repair would interrupt {}.", world.vms[vm].name))
}

fn downtime(ledger: &Ledger, vm: VmId, from: SimTime, until: SimTime) -> SimDuration {
    let spans = ledger.outages_of(vm, until).map(|it| it.0).unwrap_or_default();
    spans.iter().fold(SimDuration::ZERO, |sum, it| sum + it.until.since(it.from.max(from)))
}

/// The replicas that run beside their former primaries.
fn runs_twice(world: &World) -> impl Iterator<Item = VmId> {
    let runs = |vm| world.vms.contains(vm) && world.vm_instance(vm).is_some();
    let pairs = world.replication().into_iter().flat_map(|it| it.pairs());
    pairs.filter(move |it| runs(it.primary) && runs(it.replica)).map(|it| it.replica)
}
