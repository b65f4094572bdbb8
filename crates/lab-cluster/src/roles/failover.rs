//! The leader's response to a failed group (facts: roles §2).
//!
//! ```text
//!   failed -> restarted where it is, once in RestartPeriod
//!          -> given to the next node, as often as there are other nodes, in 6 hours
//!          -> left failed (1254); tried again by hand, or by the leader after RetryPeriodOnFailure
//! ```
//! These are the defaults of the restart policy. A role that has used up its failovers waits out that period through every
//! regroup; a new leader begins it again.
//!
//! In each new view, the leader retries all other failed groups once. A leader that stays in office keeps its counts;
//! otherwise a forced partition and a normal one would take a disk from each other for ever.

use lab_kernel::SimDuration;
use lab_units::map::Map;
use lab_units::{GroupId, NodeId, NodeSet, VmId};

use crate::database::{Change, Group, GroupState, Wanted};
use crate::io::{ClusterEvent, MoveKind, Output, Timer, VmFailure};
use crate::message::Message;
use crate::policy::Setting;
use crate::roles::motive::{Motive, log_decision, state_motive};
use crate::roles::placement::Occasion;
use crate::roles::start::{Decision, Wait};
use crate::running::{Running, log_event, set_timer};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct FailureHistory(Map<GroupId, Failures>);

/// The failures of one group in the current periods.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Failures {
    restarts: PeriodCount,
    failovers: PeriodCount,
    /// The nodes on which it failed in this failover period. The next failover avoids them if it can (assumed).
    /// Otherwise a disk could alternate between two nodes without a path and never reach a third that has one.
    failed_on: NodeSet,
    /// The token of the retry timer; 0 if none runs.
    retry: u64,
}

/// Occurrences in the current period.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct PeriodCount {
    times: u32,
    /// The timer that ends the period.
    period: u64,
}

impl Running {
    pub(crate) fn on_group_failed(
        &mut self,
        from: NodeId,
        id: GroupId,
        failure: Option<VmFailure>,
        out: &mut Vec<Output>,
    ) {
        let Some(group) = self.db.groups.get(&id).filter(|group| group.owner == from && !group.is_down())
        else {
            return;
        };
        let group = Group::clone(group);
        log_event(ClusterEvent::GroupFailed { group: id, failure }, out);
        self.end_move(id, out);
        self.change(Change::State(id, GroupState::Failed), out);
        if group.wanted == Wanted::Online {
            self.recover(id, &group, out);
        }
    }

    fn recover(&mut self, id: GroupId, group: &Group, out: &mut Vec<Output>) {
        let (token, policy) = (self.next_token(), &group.policy);
        let action = policy.get(Setting::RestartAction);
        let failures = self.failures.0.entry(id).or_default();
        if action > 0 && failures.restarts.times < policy.get(Setting::RestartThreshold) {
            failures.restarts.add(
                token,
                (policy.span(Setting::RestartPeriod), Timer::RestartPeriod(id, token)),
                out,
            );
            return self.retry_after(policy.span(Setting::RestartDelay), id, out);
        }
        failures.retry = 0;
        let may_move = action == 2 && failures.failovers.times < self.db.failover_threshold(group);
        if may_move && let Some(to) = self.choose_node(id, Occasion::Failure) {
            return self.fail_over(id, group, to, token, out);
        }
        let outcome = match action {
            2 if may_move => ClusterEvent::NoNodeLeft(id),
            2 => ClusterEvent::LeftFailed(id),
            _ => ClusterEvent::Role(id, Decision::Waits(Wait::Retry, None)),
        };
        log_event(outcome, out);
        if !may_move && group.kind.lun().is_none() || action < 2 {
            self.change(Change::Wait(id, Some(Wait::Retry)), out);
        }
        self.retry_later(id, out);
    }

    fn fail_over(&mut self, id: GroupId, group: &Group, to: NodeId, token: u64, out: &mut Vec<Output>) {
        let period = group.policy.failover_period();
        let failures = self.failures.0.entry(id).or_default();
        failures.failovers.add(token, (period, Timer::FailoverPeriod(id, token)), out);
        failures.failed_on = failures.failed_on.with(group.owner);
        failures.restarts = PeriodCount::default();
        state_motive(id, Motive::Failure, out);
        // Save its running VMs and dismount its disk before the next node takes it.
        if self.may_hold_disk(id) {
            self.order_move(id, to, MoveKind::Quick, out);
        } else {
            self.start_on(id, to, out);
        }
        self.move_companions(id, MoveKind::Live, out);
    }

    /// Leader: retries a failed group after RetryPeriodOnFailure, unless that timer is already running.
    pub(crate) fn retry_later(&mut self, id: GroupId, out: &mut Vec<Output>) {
        let Some(Group { policy, kind, .. }) = self.db.groups.get(&id) else { return };
        let retries =
            policy.get(Setting::RestartAction) > 0 && policy.chosen(Setting::RetryPeriodOnFailure).is_some();
        if retries && self.failures.0.get(&id).is_none_or(|failures| failures.retry == 0) {
            let period = policy.span(Setting::RetryPeriodOnFailure).max(policy.span(Setting::RestartPeriod));
            let is_plain_volume = kind.is_shared() && policy.changed(Setting::RetryPeriodOnFailure).is_none();
            self.retry_after(if is_plain_volume { self.rules().csv_retry } else { period }, id, out);
        }
    }

    /// Leader: the candidates that this group has not failed over from in the current period.
    pub(crate) fn untried_candidates(&self, id: GroupId) -> NodeSet {
        let failed_on = self.failures.0.get(&id).map_or(NodeSet::EMPTY, |failures| failures.failed_on);
        self.candidates().minus(failed_on)
    }

    /// Leader: a VM leaves a node on which its protected network is lost (facts: roles §8).
    pub(crate) fn on_network_lost(
        &mut self,
        from: NodeId,
        id: GroupId,
        connected: NodeSet,
        out: &mut Vec<Output>,
    ) {
        let can_move = self.owner_of(id) == Some(from)
            && self.state_of(id) == Some(GroupState::Online)
            && self.vm_of(id).is_some()
            && !self.plans_move(id);
        if can_move && let Some(to) = self.choose_among(id, Occasion::Leave, connected) {
            log_decision(id, Decision::NetworkCritical(to), out);
            self.order_move(id, to, MoveKind::Live, out);
            if let Some(leader) = &mut self.leader {
                leader.moves.mark_network_critical(id);
            }
            self.move_companions(id, MoveKind::Live, out);
        }
    }

    /// Leader: a VM stays if its network is back before its move has started (facts: roles N2).
    pub(crate) fn on_network_connected(&mut self, id: GroupId, out: &mut Vec<Output>) {
        let Some(leader) = self.leader.as_ref().filter(|it| it.moves.is_queued_for_network(id)) else {
            return;
        };
        let companions = self.db.affinity.companions(id);
        // If one of them has left, the VM has to follow.
        if companions.iter().all(|other| leader.moves.is_queued(*other)) {
            log_event(ClusterEvent::Role(id, Decision::NetworkBack), out);
            companions.into_iter().chain([id]).for_each(|it| self.end_move(it, out));
        }
    }

    /// Leader: forgets the failures on nodes that have just joined.
    pub(crate) fn forget_failures_on(&mut self, joined: NodeSet) {
        for (_, failures) in self.failures.0.iter_mut() {
            failures.failed_on = failures.failed_on.minus(joined);
        }
    }

    /// Leader: an administrator makes a resource fail (facts: roles §2).
    pub(crate) fn order_failure(&mut self, id: GroupId, vm: Option<VmId>, out: &mut Vec<Output>) {
        let online = self.db.groups.get(&id).filter(|group| group.state == GroupState::Online);
        match online.map(|group| group.owner) {
            Some(owner) => self.send(owner, Message::Fail { group: id, vm }, out),
            None => log_event(ClusterEvent::OrderIgnored, out),
        }
    }

    fn retry_after(&mut self, span: SimDuration, id: GroupId, out: &mut Vec<Output>) {
        let token = self.next_token();
        self.failures.0.entry(id).or_default().retry = token;
        set_timer(span, Timer::RetryGroup(id, token), out);
    }

    pub(crate) fn on_retry_group(&mut self, id: GroupId, token: u64, out: &mut Vec<Output>) {
        let Some(failures) = self.failures.0.get_mut(&id).filter(|failures| failures.retry == token) else {
            return;
        };
        failures.retry = 0;
        if self.leads() {
            self.retry_failed(id, out);
        }
    }

    pub(crate) fn on_restart_period(&mut self, id: GroupId, token: u64) {
        if let Some(failures) =
            self.failures.0.get_mut(&id).filter(|failures| failures.restarts.period == token)
        {
            failures.restarts = PeriodCount::default();
        }
    }

    pub(crate) fn on_failover_period(&mut self, id: GroupId, token: u64) {
        if let Some(failures) =
            self.failures.0.get_mut(&id).filter(|failures| failures.failovers.period == token)
        {
            (failures.failovers, failures.failed_on) = (PeriodCount::default(), NodeSet::EMPTY);
        }
    }

    /// Leader: a failed group is tried again where it is, or elsewhere if its owner is gone.
    pub(crate) fn retry_failed(&mut self, id: GroupId, out: &mut Vec<Output>) {
        let Some(group) = self.db.groups.get(&id) else { return };
        if group.state != GroupState::Failed || group.wanted != Wanted::Online {
            return;
        }
        state_motive(id, Motive::Failure, out);
        if self.members().contains(group.owner) { self.start_group(id, out) } else { self.place(id, out) }
    }
}

impl PeriodCount {
    /// Counts one occurrence. The first starts the period.
    fn add(&mut self, token: u64, (span, timer): (SimDuration, Timer), out: &mut Vec<Output>) {
        if self.times == 0 {
            self.period = token;
            set_timer(span, timer, out);
        }
        self.times += 1;
    }
}
