//! What the orders for a role, and its states, mean for its VMs.

use lab_cluster::GroupState;
use lab_kernel::EventId;
use lab_units::{GroupId, HostId, VmId};
use lab_world::World;
use lab_world::state::OrderAim;

use super::{Cause, Ledger, Moment, Reason};

impl Ledger {
    /// The event does not name the role, and the VM may have lost it since.
    pub(super) fn on_vm_clustered(&mut self, world: &World, vm: VmId, at: Moment) {
        if self.vms.get(&vm).is_some_and(|it| it.state.reason() == Some(Reason::NoRole)) {
            self.begin(vm, Reason::LeftOffline, at);
        }
        let Some(machine) = world.vms.get(vm) else { return };
        let mut former = world.former_roles.iter();
        let removed =
            former.find(|(its, role)| *its == vm && !self.roles.get(role).is_some_and(Vec::is_empty));
        if let Some(role) = removed.map(|(_, role)| *role).or(machine.group) {
            self.role_of.insert(vm, role);
            let vms = self.roles.entry(role).or_default();
            if !vms.contains(&vm) {
                vms.push(vm);
            }
        }
    }

    pub(super) fn on_role_removed(&mut self, role: GroupId, at: Moment) {
        self.for_vms_of(role, |ledger, vm| {
            let has_ended = ledger.vms.get(&vm).is_some_and(|it| it.on.is_none());
            if let Some((order, account)) = ledger.order_for(vm).zip(ledger.vms.get_mut(&vm)) {
                account.on_stopped_on_order(order, at);
            }
            if has_ended && ledger.cause(vm).is_some_and(|it| it.is_lost() && it != Cause::Storage) {
                ledger.begin(vm, Reason::NoRole, at);
            }
        });
        self.role_of.retain(|_, its| *its != role);
        self.roles.insert(role, Vec::new());
    }

    /// Takes in the orders that were given just before this event.
    pub(super) fn note_orders(&mut self, world: &World, event: EventId) {
        let (all, count) = (&world.role_orders, event.0 as usize);
        let new = all[all.partition_point(|it| it.events_before < count)..].iter();
        for order in new.take_while(|it| it.events_before == count) {
            match order.aim {
                // A stop that has begun is finished first.
                OrderAim::Start if self.pending.get(&order.role) == Some(&true) => (),
                OrderAim::Start => _ = self.ordered.remove(&order.role),
                OrderAim::Stop => _ = self.ordered.insert(order.role, Reason::Ordered),
                OrderAim::Maintenance if self.ordered.contains_key(&order.role) => (),
                OrderAim::Maintenance => _ = self.ordered.insert(order.role, Reason::VolumeMaintained),
                OrderAim::Save(vm) => _ = self.saved_by_hand.insert(vm),
            }
        }
    }

    pub(super) fn on_group_state(&mut self, role: GroupId, state: GroupState, at: Moment) {
        if state == GroupState::OfflinePending {
            self.pending.insert(role, self.ordered.contains_key(&role));
        } else {
            self.pending.remove(&role);
        }
        let is_awaited = self.awaited.remove(&role);
        let order = if state == GroupState::Offline { self.ordered.remove(&role) } else { None };
        self.for_vms_of(role, |ledger, vm| {
            _ = match state {
                GroupState::Failed => ledger.verdicts.insert(vm, Reason::Failed),
                GroupState::Offline if !is_awaited => {
                    ledger.verdicts.insert(vm, order.unwrap_or(Reason::LeftOffline))
                }
                _ => ledger.verdicts.remove(&vm),
            };
            match (order, ledger.vms.get_mut(&vm)) {
                (Some(reason), Some(account)) => account.on_stopped_on_order(reason, at),
                (None, Some(account)) if state != GroupState::Offline || !is_awaited => {
                    account.on_role_state(state, at)
                }
                _ => (),
            }
        });
    }

    /// What a VM waits for, if the cluster that goes on has already counted it or its host as lost.
    pub(super) fn known_loss(&self, world: &World, vm: VmId, host: HostId) -> Option<Reason> {
        let verdict = self.verdicts.get(&vm).copied();
        let reason = verdict.or(self.removed.contains(&host).then_some(Reason::NodeLost))?;
        Some(self.unless_unmonitored(world, vm, host, reason)).filter(|it| *it == reason)
    }

    /// Corrects a turn-off that has just been counted as a stop on request.
    pub(super) fn on_unrequested_turn_off(&mut self, vm: VmId, reason: Reason, at: Moment) {
        let reason = if self.role_of.contains_key(&vm) { reason } else { Reason::NoRole };
        let Some(account) = self.vms.get_mut(&vm) else { return };
        if account.state.last().is_some_and(|it| it.reason == Reason::Ordered && it.from == at.time) {
            account.state.correct(self.verdicts.get(&vm).copied().unwrap_or(reason));
        }
    }

    /// The cluster cannot start a VM that is down. A missing disk stays the reason, because the rest follows from it.
    pub(super) fn on_held_back(&mut self, vm: VmId, reason: Reason, at: Moment) {
        if let Some(verdict) = self.verdicts.get_mut(&vm) {
            *verdict = reason;
        }
        let is_down = self.vms.get(&vm).is_some_and(|it| !it.runs());
        let follows =
            self.cause(vm) == Some(Cause::Storage) && matches!(reason, Reason::Failed | Reason::NoNode);
        if is_down && !follows {
            self.begin(vm, reason, at);
        }
    }

    pub(super) fn for_vms_of(&mut self, role: GroupId, change: impl Fn(&mut Self, VmId)) {
        for vm in self.roles.get(&role).cloned().unwrap_or_default() {
            change(self, vm);
        }
    }

    pub(super) fn is_pending(&self, vm: VmId) -> bool {
        self.role_of.get(&vm).is_some_and(|role| self.pending.contains_key(role))
    }

    pub(super) fn order_for(&self, vm: VmId) -> Option<Reason> {
        self.ordered.get(self.role_of.get(&vm)?).copied()
    }
}
