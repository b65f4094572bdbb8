//! The downtime of a step: what was lost so far, and what is already bound to be lost.

use std::ops::Add;

use lab_cluster::{Drain, Order};
use lab_kernel::{SimDuration, SimTime};
use lab_session::Session;
use lab_view::availability::{self, Cause, Ledger, Span};
use lab_view::service::Downtime;
use lab_view::text::span;
use lab_view::vm::{VmState, vm_state};
use lab_world::event::VmStop;
use lab_world::timing::DISK_TIMEOUT;
use lab_world::{Command, Event, World};

use super::{Checker, Verdict, not_found, vm_named};
use crate::judge::allowance;

impl Checker<'_> {
    /// The longest downtime in this step, with the name of its VM or service. A VM that was switched off or deleted
    /// counts as down.
    pub(super) fn worst_loss(&self, lab: &Session, name: Option<&str>) -> Option<(SimDuration, String)> {
        let since = self.since();
        let in_step = |from: SimTime, until: SimTime| until.max(since).since(from.max(since));
        let of_vm = |span: &Span| match in_step(span.from, span.until) {
            _ if !(span.cause.is_lost() || span.cause == Cause::Ordered && span.from >= since) => {
                SimDuration::ZERO
            }
            length if self.has_allowance => allowance::counted_span(span.cause, length),
            length => length,
        };
        let of_service = |length| if self.has_allowance { allowance::counted_outage(length) } else { length };
        let mut ledger = Ledger::default();
        ledger.catch_up(lab.world(), lab.log());
        let present = lab.world().vms.iter().map(|(id, vm)| (id, vm.name.clone()));
        let deleted_before = self.step_start.world().former_vms.len();
        let deleted = lab.world().former_vms.iter().skip(deleted_before).filter(|_| !self.has_allowance);
        let vms = present.chain(deleted.cloned()).filter_map(|(vm, name)| {
            Some((ledger.spans_of(vm, lab.now())?.iter().map(of_vm).fold(SimDuration::ZERO, Add::add), name))
        });
        let services = lab.world().services.iter().map(|(id, service)| {
            let gaps = Downtime::read(id, lab.log(), 0, lab.now()).gaps;
            let lengths = gaps.iter().map(|gap| of_service(in_step(gap.from, gap.until)));
            (lengths.fold(SimDuration::ZERO, Add::add), service.spec.name.clone())
        });
        vms.chain(services)
            .filter(|(_, who)| name.is_none_or(|name| who.is(name)))
            .max()
            .map(|(lost, who)| (lost, who.to_string()))
    }

    pub(super) fn check_not_restarted(&self, lab: &Session, name: &str) -> Verdict {
        let (world, since) = (lab.world(), self.step_start.now());
        let vm = vm_named(world, name).ok_or_else(|| not_found(name))?;
        let spans = availability::of_vm(world, lab.log(), vm).spans_of(vm, lab.now()).unwrap_or_default();
        if vm_state(world, vm) == VmState::Off {
            Err(format!("{name} is off."))
        } else if spans.iter().any(|span| span.cause == Cause::Boot && span.from >= since) {
            Err(format!("{name} has restarted."))
        } else {
            Ok(())
        }
    }

    /// A step that has passed stays passed, so a VM or service that has just stopped is followed on a copy until the limit is over.
    pub(super) fn check_back_in_time(&self, lab: &Session, name: Option<&str>, most: SimDuration) -> Verdict {
        let after_stall = self.after_stall(lab, name);
        let mut recent = lab
            .log()
            .iter()
            .rev()
            .take_while(|it| it.time >= self.since() && lab.now().since(it.time) <= most);
        let has_stopped =
            recent.any(|it| matches!(it.event, Event::VmStopped { why, .. } if why != VmStop::MovedAway));
        let later =
            after_stall.or_else(|| self.after_stop(lab, most)).or_else(|| has_stopped.then(|| lab.clone()));
        later.map_or(Ok(()), |later| self.check_limit_later(later, name, most))
    }

    /// If a service is down or a role has just been ordered offline, a copy in which that order has arrived.
    fn after_stop(&self, lab: &Session, most: SimDuration) -> Option<Session> {
        const ARRIVAL: SimDuration = SimDuration::from_secs(1);
        let takes_offline = |command: &Command| {
            matches!(
                command,
                Command::Cluster(Order::Offline(_)) | Command::ClusterAt { order: Order::Offline(_), .. }
            )
        };
        let mut recent = self.commands.iter().filter(|it| lab.now().since(it.time) <= most);
        let is_stopping = recent.any(|it| takes_offline(it.command.inner()))
            || lab.world().services.values().any(|it| it.outage.is_some());
        let mut later = is_stopping.then(|| lab.clone())?;
        later.advance_by(ARRIVAL);
        Some(later)
    }

    /// Whether the limit still holds once an outage that begins now could have broken it.
    fn check_limit_later(&self, mut later: Session, name: Option<&str>, most: SimDuration) -> Verdict {
        const LONGEST_LOOK: SimDuration = SimDuration::from_secs(3_600);
        later.advance_by(most.min(LONGEST_LOOK) + SimDuration::from_millis(1));
        match self.worst_loss(&later, name) {
            Some((lost, who)) if lost > most => {
                Err(format!("{who} will be down for more than {}.", span(most)))
            }
            _ => Ok(()),
        }
    }

    /// A drain that is under way is followed to its end, because its moves may do harm after the step has passed.
    pub(super) fn check_rest_of_drain(
        &self,
        lab: &Session,
        name: Option<&str>,
        most: SimDuration,
    ) -> Verdict {
        const LONGEST_DRAIN: SimDuration = SimDuration::from_secs(600);
        if !is_draining(lab.world()) {
            return Ok(());
        }
        let mut later = lab.clone();
        while is_draining(later.world()) && later.now().since(lab.now()) < LONGEST_DRAIN {
            later.advance_by(SimDuration::from_secs(5));
        }
        self.check_limit_later(later, name, most)
    }

    /// If a VM waits for its disk, a copy in which that wait is over.
    pub(super) fn after_stall(&self, lab: &Session, name: Option<&str>) -> Option<Session> {
        let world = lab.world();
        // A service may depend on any VM.
        let named = name.and_then(|name| vm_named(world, name));
        if !lab_explain::stalled_vms(world).any(|vm| named.is_none_or(|it| it == vm)) {
            return None;
        }
        let mut later = lab.clone();
        later.advance_by(DISK_TIMEOUT);
        Some(later)
    }
}

fn is_draining(world: &World) -> bool {
    world.clusters.ids().any(|cluster| {
        let world = world.about(Some(cluster));
        world.database().is_some_and(|it| it.nodes.values().any(|node| node.drain == Drain::InProgress))
    })
}
