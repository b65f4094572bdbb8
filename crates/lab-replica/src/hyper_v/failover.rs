//! Test, planned and unplanned failover, and the way back (facts: replication F1 to F6).

use lab_units::{Name, VmId};

use super::actions::Target;
use super::{Contact, Failover, Pair, Phase, Preparation, Reach, State};
use crate::refusal::{
    AT_PRIMARY, ENABLED, IN_FAILOVER, NEEDS_FAILOVER, NEEDS_REPLICA, NO_POINT, NOT_ENABLED, PRIMARY_RUNS,
    REPLICA_START, Refusal, STATE, TESTING,
};
use crate::writes::Writes;
use crate::{Bug, Event, FailoverKind, Loss, Moment, Replication, ResyncCause, Side, Unsaved, VmEvent};

const NO_FAILOVER: &str = "it has not failed over";

impl Replication {
    /// Refuses a replica that has not failed over, and a primary that has handed over (facts: replication H5, F2).
    pub fn check_start(&self, vm: VmId, name: &Name) -> Result<(), Refusal> {
        if self.receiving(vm).is_some_and(|it| it.failover.is_none()) {
            return REPLICA_START.with(format!("{name} is a replica, and cannot start before a failover."));
        }
        let has_handed_over =
            |it: &Pair| it.preparation.is_some() || it.failover.is_some_and(|it| it.is_primary_released);
        if self.sending(vm).is_some_and(has_handed_over) {
            return IN_FAILOVER
                .with(format!("{name} cannot start here, because it is handing over to its replica."));
        }
        Ok(())
    }

    pub(super) fn prepare(&mut self, target: Target<'_>) -> Result<Option<VmEvent>, Refusal> {
        let (now, sends_nothing) = (self.now, self.bug == Some(Bug::PrepareSendsNothing));
        if self.feeding(&self.pairs[&target.id]).is_some() {
            return AT_PRIMARY.with(format!("{} is itself a replica here.", target.name));
        }
        let pair = self.pair_mut(target.id);
        if target.state != State::Replicating {
            return target.refuse_state();
        }
        check_primary_off(pair, target)?;
        pair.drop_log(now);
        pair.next_cycle = now;
        pair.preparation = Some(if sends_nothing { Preparation::Done } else { Preparation::SendingLastLog });
        Ok(None)
    }

    /// The moment that a test or a failover would start from.
    fn chosen_point(&self, target: Target<'_>, point: Option<u32>) -> Result<Moment, Refusal> {
        let pair = &self.pairs[&target.id];
        let (Some(latest), None) = (pair.latest, pair.failover) else { return target.refuse_state() };
        if pair.test.is_some() {
            return target.refuse_because(&TESTING, "a test failover is in progress");
        }
        match point.map(|index| pair.recovery_points().get(index as usize).copied()) {
            None => Ok(latest),
            Some(Some(point)) => Ok(point.moment),
            Some(None) => NO_POINT.with(format!("{} has no such recovery point.", target.name)),
        }
    }

    pub(super) fn start_test(
        &mut self,
        target: Target<'_>,
        point: Option<u32>,
        vm: VmId,
    ) -> Result<VmEvent, Refusal> {
        self.chosen_point(target, point)?;
        if self.pairs[&target.id].is_resynchronizing() {
            return target.refuse_state();
        }
        self.pair_mut(target.id).test = Some(vm);
        Ok(VmEvent::TestStarted)
    }

    pub(super) fn fail_over(&mut self, target: Target<'_>, point: Option<u32>) -> Result<VmEvent, Refusal> {
        let (moment, pair) = (self.chosen_point(target, point)?, &self.pairs[&target.id]);
        // Over a cut link, the replica cannot know that the primary runs.
        if pair.is_live() && pair.contact.reach != Reach::Unreachable {
            check_primary_off(pair, target)?;
        }
        let is_planned = pair.preparation == Some(Preparation::Done) && Some(moment) == pair.latest;
        let writer = self.feeding(pair).unwrap_or(pair).primary;
        let loss = Loss {
            kind: if is_planned { FailoverKind::Planned } else { FailoverKind::Unplanned },
            time: self.now,
            shown: moment.time,
            lost: self.writes.get(&writer).map(|it| it.after(moment, self.now)).unwrap_or_default(),
            discarded: Unsaved::default(),
        };
        let (now, pair) = (self.now, self.pair_mut(target.id));
        pair.failover =
            Some(Failover { point: moment, is_planned, is_complete: false, is_primary_released: false });
        pair.drop_log(now);
        if pair.is_resynchronizing() {
            (pair.phase, pair.parcel, pair.failure) = (Phase::NeedsResync, None, None);
        }
        let replica = pair.replica;
        self.losses.insert(replica, loss);
        self.writes.insert(replica, Writes::continuing(Moment { time: now, ..moment }));
        self.revert_onward_replica(replica, |shown| shown.written > moment.written);
        Ok(VmEvent::FailedOver(loss))
    }

    /// The disks of a VM have gone back in time, perhaps behind what it has passed on.
    fn revert_onward_replica(&mut self, vm: VmId, is_ahead: impl Fn(Moment) -> bool) {
        let Some(pair) = self.sending(vm).filter(|it| it.failover.is_none()) else { return };
        let (id, has_copy) = (pair.id, pair.latest.is_some());
        if pair.parcel.map(|it| it.moment).or(pair.latest).is_some_and(is_ahead) {
            if has_copy {
                self.require_resync(id, ResyncCause::Reverted);
            } else {
                (self.pair_mut(id).phase, self.pair_mut(id).parcel) = (Phase::Ready(Some(self.now)), None);
            }
        }
        self.reconsider(id);
    }

    pub(super) fn cancel_failover(&mut self, target: Target<'_>) -> Result<VmEvent, Refusal> {
        let pair = self.pair_mut(target.id);
        match (target.side, pair.failover) {
            (Side::Replica, _) if pair.test.is_some() => {
                pair.test = None;
                return Ok(VmEvent::TestEnded);
            }
            (Side::Replica, Some(Failover { is_complete: false, .. })) => {
                pair.failover = None;
                let (replica, latest) = (pair.replica, pair.latest.unwrap_or_default());
                self.losses.remove(&replica);
                self.writes.remove(&replica);
                self.revert_onward_replica(replica, |shown| shown.time > latest.time);
            }
            (Side::Primary, _) if pair.preparation.is_some() => {
                // The primary may run again, so the two are no longer known to be equal.
                pair.preparation = None;
                pair.failover.iter_mut().for_each(|it| it.is_planned = false);
            }
            _ => return target.refuse(&STATE),
        }
        Ok(VmEvent::FailoverCancelled)
    }

    pub(super) fn complete_failover(&mut self, target: Target<'_>) -> Result<VmEvent, Refusal> {
        let pair = self.pair_mut(target.id);
        match &mut pair.failover {
            None => return target.refuse_because(&NEEDS_FAILOVER, NO_FAILOVER),
            Some(Failover { is_complete: true, .. }) => return target.refuse(&STATE),
            Some(failover) => failover.is_complete = true,
        }
        pair.history.clear();
        Ok(VmEvent::FailoverCompleted)
    }

    pub(super) fn release_primary(&mut self, target: Target<'_>) -> Result<VmEvent, Refusal> {
        let pair = self.pair_mut(target.id);
        let Some(failover) = pair.failover else {
            return target.refuse_because(&NEEDS_FAILOVER, NO_FAILOVER);
        };
        check_primary_off(pair, target)?;
        pair.failover = Some(Failover { is_primary_released: true, ..failover });
        let (primary, replica) = (pair.primary, pair.replica);
        self.discard_later_writes(primary, replica, failover.point);
        Ok(VmEvent::BecameReplica)
    }

    /// A former primary that went on running has confirmed more writes, which are lost too (facts: replication F6, K2).
    fn discard_later_writes(&mut self, primary: VmId, replica: VmId, point: Moment) {
        let lost = self.writes.get(&primary).map(|it| it.after(point, self.now)).unwrap_or_default();
        if let Some(loss) = self.losses.get_mut(&replica).filter(|it| it.lost.bytes < lost.bytes) {
            let discarded = Unsaved {
                span: lost.span.saturating_sub(loss.lost.span),
                bytes: lost.bytes.saturating_sub(loss.lost.bytes),
            };
            *loss = Loss { kind: FailoverKind::Unplanned, lost, discarded, ..*loss };
            self.events.push(Event::Vm(replica, VmEvent::WritesDiscarded(*loss)));
        }
    }

    /// After a planned failover both copies are equal. Otherwise the former primary needs a new initial copy.
    pub(super) fn reverse(&mut self, target: Target<'_>) -> Result<VmEvent, Refusal> {
        let (name, old) = (target.name, &self.pairs[&target.id]);
        let Some(failover) = old.failover else { return target.refuse_because(&NEEDS_FAILOVER, NO_FAILOVER) };
        if old.removed_at.is_some() {
            return NOT_ENABLED.with(format!("Replication of {name} was removed at the former primary."));
        }
        if self.sending(old.replica).is_some() || self.receiving(old.primary).is_some() {
            return ENABLED.with(format!(
                "{name} has a further replica, and a VM cannot send to two or receive from two."
            ));
        }
        if !failover.is_planned && !failover.is_primary_released {
            return target.refuse_because(&NEEDS_REPLICA, "the former primary has not become a replica");
        }
        let contact = Contact { from: old.contact.to, to: old.contact.from, ..old.contact };
        let mut new = Pair::new(old.id, [old.replica, old.primary], old.disks.clone(), contact, self.now);
        (new.settings, new.written_before) = (old.settings, old.written_before);
        if failover.is_planned {
            (new.phase, new.next_cycle) = (Phase::Replicating, self.now + new.settings.interval);
            new.latest = self.writes.get(&new.primary).map(|it| it.origin);
        }
        self.unschedule(target.id);
        self.writes.remove(&new.replica);
        self.pairs.insert(target.id, new);
        Ok(VmEvent::Reversed)
    }

    /// A reversed pair learns the port from its new receiver (facts: replication §7).
    pub fn set_port(&mut self, primary: VmId, port: u32) {
        if let Some(id) = self.sending(primary).map(|it| it.id) {
            self.pair_mut(id).settings.port = port;
        }
    }
}

fn check_primary_off(pair: &Pair, target: Target<'_>) -> Result<(), Refusal> {
    if pair.contact.is_primary_off {
        Ok(())
    } else {
        PRIMARY_RUNS.with(format!("The primary VM {} is not turned off.", target.name))
    }
}
