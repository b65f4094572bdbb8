//! The administrator's actions on a pair, apart from failovers. An action that is refused changes nothing.

use lab_kernel::{SimDuration, SimTime};
use lab_units::{Name, VmId};

use super::{Contact, DAY, Disks, Pair, PairId, Phase, Settings, State, Statistics};
use crate::refusal::{
    AT_PRIMARY, AT_REPLICA, ENABLED, FREQUENCY, IN_FAILOVER, Kind, LIMIT, NEEDS_PAUSE, NEEDS_RESUME,
    NEEDS_RESYNC, NO_COPY, NOT_ENABLED, Refusal, STATE, VERSION,
};
use crate::writes::Writes;
use crate::{Action, Moment, Replication, Rules, Side, VmEvent, is_whole_seconds};

/// The VM that an action is for.
#[derive(Clone, Copy)]
pub(super) struct Target<'a> {
    pub(super) id: PairId,
    pub(super) side: Side,
    pub(super) state: State,
    pub(super) name: &'a Name,
}

impl Target<'_> {
    pub(super) fn refuse<T>(self, kind: &'static Kind) -> Result<T, Refusal> {
        let side = if self.side == Side::Primary { "primary" } else { "replica" };
        self.refuse_because(kind, &format!("the {side} is {:?}", self.state))
    }

    /// Begins with Windows' own words (facts: replication L2).
    pub(super) fn refuse_because<T>(self, kind: &'static Kind, obstacle: &str) -> Result<T, Refusal> {
        kind.with(format!(
            "{} is not in a valid replication state for this operation: {obstacle}.",
            self.name
        ))
    }

    /// Refuses with the remedy that leads from this state to Replicating.
    pub(super) fn refuse_state<T>(self) -> Result<T, Refusal> {
        self.refuse(match self.state {
            State::ReadyForInitialReplication
            | State::InitialReplicationInProgress
            | State::WaitingForInitialReplication => &NO_COPY,
            State::WaitingForStartResynchronize | State::Resynchronizing => &NEEDS_RESYNC,
            State::Suspended | State::ResynchronizeSuspended | State::Error => &NEEDS_RESUME,
            State::PreparedForFailover | State::FailedOverWaitingCompletion | State::FailedOver => {
                &IN_FAILOVER
            }
            State::Replicating => &STATE,
        })
    }
}

impl Settings {
    /// Checks the limits of a version (facts: replication H8, H11).
    pub fn check(&self, rules: Rules) -> Result<(), Refusal> {
        let is_time_of_day = |time: SimDuration| time < DAY && is_whole_seconds(time);
        let fact = match () {
            () if ![30, 300, 900].map(SimDuration::from_secs).contains(&self.interval) => {
                return FREQUENCY.with("The replication frequency must be 30, 300 or 900 seconds.".into());
            }
            () if !rules.has_other_intervals && self.interval != Self::default().interval => {
                return VERSION
                    .with("Before 2012 R2, the replication frequency is always 300 seconds.".into());
            }
            () if self.history > rules.recovery_points => {
                format!("A replica has at most {} additional recovery points.", rules.recovery_points)
            }
            () if self.snapshot_hours > 12 || self.snapshot_hours > 0 && self.history == 0 => {
                "Application-consistent points are 1 to 12 hours apart, and need a recovery history.".into()
            }
            () if !is_time_of_day(self.resync_window.0) || !is_time_of_day(self.resync_window.1) => {
                "The times for resynchronization are whole seconds from 00:00:00 to 23:59:59.".into()
            }
            () if !(1..=65_535).contains(&self.port) => "A port is a number from 1 to 65,535.".into(),
            () => return Ok(()),
        };
        LIMIT.with(fact)
    }

    /// Facts: replication H19.
    fn check_extension_of(&self, upstream: Option<&Pair>) -> Result<(), Refusal> {
        let least = upstream.map(|it| it.settings.interval.max(Self::default().interval));
        match least.filter(|least| self.interval < *least || self.snapshot_hours > 0) {
            Some(least) => LIMIT.with(format!(
                "This extended replication needs at least {} seconds between cycles, and has no application-consistent points.",
                least.as_millis() / 1_000
            )),
            None => Ok(()),
        }
    }
}

impl Pair {
    pub(super) fn new(
        id: PairId,
        [primary, replica]: [VmId; 2],
        disks: Disks,
        contact: Contact,
        now: SimTime,
    ) -> Self {
        Self {
            id,
            primary,
            replica,
            settings: Settings::default(),
            disks,
            contact,
            upstream: None,
            latest: None,
            history: Vec::new(),
            arrivals: Vec::new(),
            failover: None,
            test: None,
            failover_address: None,
            next_cycle: now,
            written_before: 0,
            phase: Phase::Ready(None),
            parcel: None,
            failure: None,
            paused_at: None,
            removed_at: None,
            preparation: None,
            statistics: Statistics::since(now),
            wake: None,
            is_queued: false,
        }
    }
}

impl Replication {
    /// Pairs a VM with its new replica.
    pub fn enable(
        &mut self,
        name: &Name,
        vms: [VmId; 2],
        disks: Disks,
        settings: Settings,
        contact: Contact,
    ) -> Result<(), Refusal> {
        let upstream = self.receiving(vms[0]);
        if self.sending(vms[0]).is_some() || upstream.is_some_and(|it| it.upstream.is_some()) {
            return ENABLED.with(format!("Replication is already enabled for {name}."));
        }
        if self.pairs().any(|it| it.test == Some(vms[0])) {
            return STATE.with(format!("{name} belongs to a test failover, and cannot be replicated."));
        }
        if let Some(pair) = upstream.filter(|it| it.latest.is_none() || it.failover.is_some()) {
            return Target { id: pair.id, side: Side::Replica, state: pair.state(Side::Replica), name }
                .refuse_state();
        }
        settings.check_extension_of(upstream)?;
        let own = self.writes.get(&vms[0]).map_or(0, |it| it.at(self.now).written);
        let written_before = upstream.map_or(own, |it| it.written_before);
        let (id, upstream) = (self.schedule.next_id, upstream.map(|it| it.id));
        self.schedule.next_id.0 += 1;
        let pair =
            Pair { settings, upstream, written_before, ..Pair::new(id, vms, disks, contact, self.now) };
        self.pairs.insert(id, pair);
        self.log(vms[0], VmEvent::Enabled);
        Ok(())
    }

    /// The pair and the side that an action on a VM refers to.
    pub fn pair_for(&self, vm: VmId, is_extended: bool, action: &Action) -> Option<(&Pair, Side)> {
        let is_onward = is_extended || side_for(action) == Some(Side::Primary);
        let sides = if is_onward { [Side::Primary, Side::Replica] } else { [Side::Replica, Side::Primary] };
        let found = sides.into_iter().find_map(|side| Some((self.pair_with(vm, side)?, side)));
        found.filter(|(pair, side)| !is_extended || pair.upstream.is_some() && *side == Side::Primary)
    }

    /// `spare` is the id for the VM that a test failover creates.
    pub fn act(
        &mut self,
        vm: VmId,
        name: &Name,
        is_extended: bool,
        action: &Action,
        spare: VmId,
    ) -> Result<(), Refusal> {
        let Some((pair, side)) = self.pair_for(vm, is_extended, action) else {
            return NOT_ENABLED.with(format!("Replication is not enabled for the virtual machine {name}."));
        };
        let target = Target { id: pair.id, side, state: pair.state(side), name };
        match side_for(action).filter(|needed| *needed != side) {
            Some(Side::Primary) => return target.refuse_because(&AT_PRIMARY, "this copy is the replica"),
            Some(Side::Replica) => return target.refuse_because(&AT_REPLICA, "this copy is the primary"),
            None => (),
        }
        let event = match action {
            Action::Remove => Some(self.remove_side(target.id, side)),
            Action::Prepare => self.prepare(target)?,
            Action::TestFailover(point) => Some(self.start_test(target, *point, spare)?),
            Action::FailOver(point) => Some(self.fail_over(target, *point)?),
            Action::CancelFailover => Some(self.cancel_failover(target)?),
            Action::CompleteFailover => Some(self.complete_failover(target)?),
            Action::BecomeReplica => Some(self.release_primary(target)?),
            Action::Reverse => Some(self.reverse(target)?),
            _ => self.manage(target, action)?,
        };
        event.into_iter().for_each(|event| self.log(vm, event));
        if self.pairs.contains_key(&target.id) {
            self.reconsider(target.id);
        }
        Ok(())
    }

    /// Changes a pair's settings, or the course of its replication.
    fn manage(&mut self, target: Target<'_>, action: &Action) -> Result<Option<VmEvent>, Refusal> {
        if let Action::Set(settings) = action {
            settings.check_extension_of(self.feeding(&self.pairs[&target.id]))?;
        }
        let (now, pair) = (self.now, self.pair_mut(target.id));
        Ok(Some(match (action, pair.phase) {
            (Action::SetFailoverAddress(address), _) => {
                pair.failover_address = Some(address.clone());
                VmEvent::Changed
            }
            (Action::ResetStatistics, _) => {
                pair.statistics = Statistics::since(now);
                VmEvent::Changed
            }
            _ if pair.failover.is_some() || target.state == State::PreparedForFailover => {
                return target.refuse(&IN_FAILOVER);
            }
            (Action::Set(settings), _) => {
                if settings.interval != pair.settings.interval && pair.phase == Phase::Replicating {
                    pair.statistics = Statistics::since(now);
                    pair.next_cycle = pair.next_cycle.min(now + settings.interval);
                }
                pair.settings = *settings;
                VmEvent::Changed
            }
            (Action::StartInitialCopy(delay), _) if *delay > DAY * 7 => {
                return LIMIT.with("The initial replication must start within 7 days.".into());
            }
            (Action::StartInitialCopy(delay), _) if !is_whole_seconds(*delay) => {
                return LIMIT.with("The initial replication is delayed by a whole number of seconds.".into());
            }
            (Action::StartInitialCopy(delay), Phase::Ready(_)) => {
                pair.phase = Phase::Ready(Some(now + *delay));
                return Ok((!delay.is_zero()).then_some(VmEvent::Changed));
            }
            (Action::StopInitialCopy, Phase::InitialCopy | Phase::Ready(Some(_))) => {
                (pair.phase, pair.parcel, pair.failure, pair.paused_at) =
                    (Phase::Ready(None), None, None, None);
                VmEvent::InitialCopyStopped
            }
            // The state of the replica does not show this phase.
            (Action::Suspend | Action::Resume, Phase::NeedsResync) if target.side == Side::Replica => {
                return target.refuse_because(&NEEDS_RESYNC, "the primary must resynchronize the replica");
            }
            (Action::Suspend | Action::Resume | Action::Resynchronize, Phase::Ready(_))
            | (Action::Suspend | Action::Resume, Phase::NeedsResync) => return target.refuse_state(),
            (Action::Suspend, _) if pair.paused_at.is_none() => {
                pair.paused_at = Some(target.side);
                VmEvent::Suspended { by_shutdown: false }
            }
            (Action::Resume, _) if pair.paused_at.is_some() || pair.failure.is_some() => {
                (pair.paused_at, pair.failure) = (None, None);
                VmEvent::Resumed
            }
            (Action::Resynchronize, Phase::Replicating) if pair.paused_at.is_none() => {
                return target.refuse(&NEEDS_PAUSE);
            }
            (Action::Resynchronize, Phase::Replicating | Phase::NeedsResync) => {
                pair.preparation = None;
                pair.start_resync(now)
            }
            (Action::StopResynchronizing, _) if pair.is_resynchronizing() => {
                (pair.phase, pair.parcel, pair.failure, pair.paused_at) =
                    (Phase::NeedsResync, None, None, None);
                pair.next_cycle = pair.next_window(now);
                VmEvent::ResyncStopped
            }
            _ => return target.refuse(&STATE),
        }))
    }

    /// Removes the relationships of the VMs that no longer exist.
    pub fn forget_vms(&mut self, exists: &dyn Fn(VmId) -> bool) {
        let sides = self.pairs().flat_map(|it| [Side::Primary, Side::Replica].map(|side| (it, side)));
        let gone = sides.filter(|(it, side)| it.removed_at != Some(*side) && !exists(it.vm_at(*side)));
        for (id, side) in gone.map(|(it, side)| (it.id, side)).collect::<Vec<_>>() {
            self.remove_side(id, side);
        }
        self.pairs.iter_mut().for_each(|(_, it)| it.test = it.test.filter(|vm| exists(*vm)));
    }

    fn remove_side(&mut self, id: PairId, side: Side) -> VmEvent {
        let Pair { replica, latest, failover, removed_at, .. } = self.pairs[&id];
        if side == Side::Replica {
            // The replica becomes an ordinary VM, whose disks go on from the moment that they show.
            if let Some(latest) = latest.filter(|_| failover.is_none()) {
                self.writes.insert(replica, Writes::continuing(Moment { time: self.now, ..latest }));
            }
            self.pairs.iter_mut().for_each(|(_, it)| it.upstream = it.upstream.filter(|it| *it != id));
            (self.pair_mut(id).test, self.pair_mut(id).paused_at) = (None, None);
        }
        if removed_at.is_some() {
            self.unschedule(id);
            self.pairs.remove(&id);
        } else {
            self.pair_mut(id).removed_at = Some(side);
            self.reconsider(id);
        }
        VmEvent::Removed
    }
}

/// The side at which an action must be run, if it matters.
const fn side_for(action: &Action) -> Option<Side> {
    match action {
        Action::Set(_)
        | Action::StartInitialCopy(_)
        | Action::StopInitialCopy
        | Action::Resynchronize
        | Action::StopResynchronizing
        | Action::Prepare
        | Action::BecomeReplica => Some(Side::Primary),
        Action::TestFailover(_)
        | Action::FailOver(_)
        | Action::CompleteFailover
        | Action::Reverse
        | Action::SetFailoverAddress(_) => Some(Side::Replica),
        Action::Suspend
        | Action::Resume
        | Action::Remove
        | Action::ResetStatistics
        | Action::CancelFailover => None,
    }
}
