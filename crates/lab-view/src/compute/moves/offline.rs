//! A quick migration as a move, or one that shuts the VM down or turns it off.

use lab_cluster::Task;
use lab_kernel::SimTime;
use lab_session::Session;
use lab_units::{Bytes, HostId, VmId};
use lab_world::{Event, World};

use super::{Kind, Move, Outcome, Step, StepKind, transferred};
use crate::availability::{Ledger, Reason, Span};

fn is_start(span: &Span) -> bool {
    matches!(span.reason, Reason::SavedToMove | Reason::StoppedToMove)
}

pub(super) fn begins_at(ledger: &Ledger, vm: VmId, time: SimTime) -> bool {
    ledger.spans_of_copy(vm).iter().any(|span| is_start(span) && span.from == time)
}

pub(super) fn newest(session: &Session, ledger: &Ledger, vm: VmId) -> Option<Move> {
    let (world, now) = (session.world(), session.now());
    let (machine, spans) = (world.vms.get(vm)?, ledger.spans_of_copy(vm));
    let outage =
        spans[spans.iter().rposition(is_start)?..].chunk_by(|span, next| span.until == next.from).next()?;
    let (first, end) = (outage[0], outage[outage.len() - 1].until);

    let (mut from, mut start) = (None, None);
    for record in session.log().iter_from(first.event.0 as usize).take_while(|record| record.time <= end) {
        match record.event {
            Event::VmStopped { vm: it, host, .. } if it == vm => from = from.or(Some(host)),
            Event::VmStarting { vm: it, host, .. } if it == vm => start = start.or(Some((record.time, host))),
            _ => (),
        }
    }
    let from = from.unwrap_or_else(|| world.vm_place(vm));
    let to = start.map(|(_, host)| host).or_else(|| destination(world, vm));

    let (size, leave, arrive) = match first.reason {
        Reason::SavedToMove => (machine.assigned, StepKind::Save, StepKind::Restore),
        _ => (Bytes::ZERO, StepKind::Stop, StepKind::Start),
    };
    let step = |kind, from, until: SimTime| {
        let copied = if until > now { transferred(session, vm, size) } else { size };
        Step { size, copied, ..Step::new(kind, from, until.min(now)) }
    };
    let mut steps = vec![step(leave, first.from, start.map_or(end, |(time, _)| time))];
    steps.extend(start.map(|(time, _)| step(arrive, time, end)));
    Some(Move {
        kind: Kind::Quick,
        vm,
        name: machine.name.clone(),
        from: world.host_name(from),
        to: to.map_or_else(|| "another host".into(), |host| world.host_name(host)),
        steps,
        outcome: match to {
            _ if end > now => Outcome::UnderWay,
            Some(to) if to != from => Outcome::Arrived,
            Some(_) | None => Outcome::Failed("no other host started it."),
        },
        copy: None,
    })
}

/// Where the cluster has been told to move the VM.
fn destination(world: &World, vm: VmId) -> Option<HostId> {
    let world = world.about(world.cluster_of_vm(vm));
    world.database()?.tasks.iter().find_map(|task| match *task {
        Task::Move { group, to, .. } if world.vms[vm].group == Some(group) => world.host_of(to),
        _ => None,
    })
}
