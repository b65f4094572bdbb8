//! Joins a VM and its replicas into one account, and finds the data that their failovers have lost.
//!
//! The World records each copy on its own. The account of the users is filed under the copy that they use, and moves
//! when another copy serves them better. The other copies of a VM that has failed over have idle accounts, which only
//! show their present state.

use lab_kernel::{Bookmark, EventId, Log, Record};
use lab_units::map::{Map, Set};
use lab_units::{Bytes, LunId, VmId};
use lab_world::downtime::{Change, VmChange};
use lab_world::sites::{Event as SitesEvent, FailoverKind, Loss, Unsaved, VmEvent, VolumeEvent};
use lab_world::{Event, World};

use super::account::{Account, Moment};
use super::{Ledger, Reason};

lab_units::late! { pub(super) hooks {
    add: fn(&mut Ledger, &World, Change, Moment) = Ledger::add_with_copies;
    read_events: fn(&mut Ledger, &World, &Log<Record<Event>>, usize) = Ledger::read_events;
    lost_data: fn(&Ledger, &World, VmId) -> Unsaved = Ledger::sum_lost_data;
} }

/// A failover to a replica, or a change of direction of a replicated volume.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Failover {
    pub event: EventId,
    pub loss: Loss,
}

#[derive(Clone, Copy, Debug)]
struct Takeover {
    former: VmId,
    replica: VmId,
    failover: Failover,
    /// The failover can no longer be cancelled.
    is_final: bool,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Copies {
    /// How far the events have been read.
    pub(super) bookmark: Bookmark,
    /// For each other copy, the one that its users use.
    pub(super) serving: Map<VmId, VmId>,
    idle: Map<VmId, Account>,
    tests: Set<VmId>,
    /// A replica or a test VM is created just before the event that reports its purpose.
    last_created: Option<VmId>,
    takeovers: Vec<Takeover>,
    reversals: Vec<(LunId, Failover)>,
}

impl Ledger {
    /// The failovers of a VM that were not cancelled, oldest first.
    pub fn failovers(&self, world: &World, vm: VmId) -> Vec<Failover> {
        let vm = self.serving_copy(vm);
        let (Some(account), Some(config)) = (self.vms.get(&vm), world.vms.get(vm)) else { return Vec::new() };
        let reversals = self.copies.reversals.iter().filter(|it| Some(it.0) == world.lun_of(config));
        let reversals = reversals.filter(|(_, it)| it.loss.time >= account.began);
        let shares = reversals.map(|&(lun, it)| Failover { loss: share_of(world, vm, lun, it.loss), ..it });
        let mut all = Vec::from_iter(self.takeovers_of(vm).map(|it| it.failover).chain(shares));
        all.sort_by_key(|it| it.event);
        all
    }

    fn sum_lost_data(&self, world: &World, vm: VmId) -> Unsaved {
        self.failovers(world, vm).iter().fold(Unsaved::default(), |sum, it| Unsaved {
            span: sum.span + it.loss.lost.span,
            bytes: sum.bytes + it.loss.lost.bytes,
        })
    }

    fn takeovers_of(&self, vm: VmId) -> impl DoubleEndedIterator<Item = &Takeover> {
        let serving = self.serving_copy(vm);
        self.copies.takeovers.iter().filter(move |it| self.serving_copy(it.replica) == serving)
    }

    /// The copy to which the VM has last failed over.
    fn active_copy(&self, vm: VmId) -> VmId {
        self.takeovers_of(vm).next_back().map_or(self.serving_copy(vm), |it| it.replica)
    }

    fn account_of_copy(&mut self, vm: VmId) -> Option<&mut Account> {
        self.vms.get_mut(&vm).or(self.copies.idle.get_mut(&vm))
    }

    fn add_with_copies(&mut self, world: &World, change: Change, at: Moment) {
        let Change::Vm(vm, of_vm) = change else { return self.add(change, at) };
        let is_test = self.copies.tests.contains(&vm);
        match (self.account_of_copy(vm), of_vm) {
            // The first boot of a replica is not free, because its users are waiting.
            (Some(account), VmChange::FirstStart) => {
                let boot = world.vms.get(vm).map_or(world.rates.guest_boot, |_| world.guest_boot_time(vm));
                account.add(VmChange::Reason(None), at);
                account.add(VmChange::Boots { until: at.time + boot }, at);
            }
            (Some(account), _) => account.add(of_vm, at),
            (None, VmChange::FirstStart) if !is_test => _ = self.vms.insert(vm, Account::new(vm, at.time)),
            (None, _) => return,
        }
        self.use_best_copy(vm, at);
    }

    /// Reads the events before `end` that have not been read yet.
    fn read_events(&mut self, world: &World, log: &Log<Record<Event>>, end: usize) {
        let start = self.copies.bookmark.read();
        for record in log.iter_from(start).take(end.saturating_sub(start)) {
            let at = Moment { time: record.time, event: record.id };
            match record.event {
                Event::VmCreated(vm) => self.copies.last_created = Some(vm),
                Event::VmStarting { vm, .. } => self.follow_start(vm, Reason::Restart, at),
                Event::VmStartFailed { vm, .. } => self.follow_start(vm, Reason::Failed, at),
                Event::VmStopped { vm, .. } => self.follow_start(vm, awaiting_start(world, vm), at),
                Event::Sites(ref event) => self.follow_replication(world, **event, at),
                _ => (),
            }
        }
        self.copies.bookmark = log.bookmark(end.max(start));
    }

    /// The World records nothing of a replica until that has started.
    fn follow_start(&mut self, vm: VmId, reason: Reason, at: Moment) {
        if self.copies.takeovers.iter().any(|it| it.replica == vm)
            && let Some(account) = self.account_of_copy(vm).filter(|it| it.awaits_takeover)
        {
            account.await_takeover(reason, at);
        }
    }

    fn follow_replication(&mut self, world: &World, event: SitesEvent, at: Moment) {
        match event {
            SitesEvent::Vm(vm, purpose @ (VmEvent::Enabled | VmEvent::TestStarted)) => {
                let (Some(copy), serving) = (self.copies.last_created, self.serving_copy(vm)) else { return };
                self.copies.serving.insert(copy, serving);
                self.copies.tests.extend((purpose == VmEvent::TestStarted).then_some(copy));
            }
            SitesEvent::Vm(replica, VmEvent::FailedOver(loss)) => self.fail_over(world, replica, loss, at),
            SitesEvent::Vm(replica, VmEvent::WritesDiscarded(loss)) => {
                if let Some(takeover) = self.copies.takeovers.iter_mut().rfind(|it| it.replica == replica) {
                    takeover.failover.loss = loss;
                }
            }
            SitesEvent::Vm(vm, VmEvent::FailoverCompleted | VmEvent::Reversed) => {
                self.copies
                    .takeovers
                    .iter_mut()
                    .filter(|it| it.replica == vm)
                    .for_each(|it| it.is_final = true);
            }
            SitesEvent::Vm(vm, VmEvent::FailoverCancelled) => {
                let open = self.copies.takeovers.iter().rposition(|it| it.replica == vm && !it.is_final);
                if let Some(index) = open {
                    let former = self.copies.takeovers.remove(index).former;
                    self.move_users(former, at);
                }
            }
            SitesEvent::Volume(lun, VolumeEvent::Reversed(loss)) => {
                self.copies.reversals.push((lun, Failover { event: at.event, loss }));
            }
            _ => (),
        }
    }

    fn fail_over(&mut self, world: &World, replica: VmId, loss: Loss, at: Moment) {
        let (former, serving) = (self.active_copy(replica), self.serving_copy(replica));
        let failover = Failover { event: at.event, loss };
        self.copies.takeovers.push(Takeover { former, replica, failover, is_final: false });
        // A VM that never ran has no users yet.
        let Some(users) = self.vms.get(&serving) else { return self.move_users(replica, at) };
        let is_shut_down = users.reason_at(at.time) == Some(Reason::Ordered);
        let mut account = Account::new(replica, at.time);
        account.await_takeover(awaiting_start(world, replica), at);
        if serving != replica {
            self.copies.idle.insert(replica, account);
        }
        self.use_best_copy(replica, at);
        if let Some(users) =
            self.vms.get_mut(&replica).filter(|_| is_shut_down && loss.kind == FailoverKind::Planned)
        {
            users.count_stop_as_planned();
        }
    }

    /// Users prefer a copy that answers, then one that runs, and then the one to which the VM has failed over.
    fn use_best_copy(&mut self, vm: VmId, at: Moment) {
        let serving = self.serving_copy(vm);
        let Some(users) = self.vms.get(&serving).filter(|_| !self.copies.idle.is_empty()) else { return };
        let (active, idle) = (self.active_copy(vm), self.copies.idle.iter());
        let others = idle.filter(|(copy, _)| self.serving_copy(**copy) == serving);
        let best = others.chain([(&serving, users)]).max_by_key(|(copy, account)| {
            (account.reason_at(at.time).is_none(), account.is_running(), **copy == active)
        });
        self.move_users(best.map_or(serving, |it| *it.0), at);
    }

    fn move_users(&mut self, to: VmId, at: Moment) {
        let from = self.serving_copy(to);
        if from == to {
            return;
        }
        self.copies.serving.iter_mut().filter(|it| *it.1 == from).for_each(|it| *it.1 = to);
        self.copies.serving.insert(from, to);
        if let Some(mut users) = self.vms.remove(&from) {
            self.copies.idle.insert(from, users.clone());
            if let Some(copy) = self.copies.idle.remove(&to) {
                users.continue_as(&copy, at);
            }
            self.vms.insert(to, users);
        }
    }
}

/// A failover does not start the replica (facts: replication F3).
fn awaiting_start(world: &World, vm: VmId) -> Reason {
    world.vms.get(vm).and_then(|it| it.group).map_or(Reason::NoRole, |_| Reason::LeftOffline)
}

/// One VM's part of a volume's loss. The model has the exact part for the last loss only, so an earlier one is divided
/// by the disk loads of the VMs.
fn share_of(world: &World, vm: VmId, lun: LunId, loss: Loss) -> Loss {
    let is_same = |own: &Loss| (own.time, own.kind) == (loss.time, loss.kind);
    world.replication().and_then(|it| it.loss(vm)).filter(is_same).unwrap_or_else(|| {
        let weight = |vm: &lab_world::state::Vm| u128::from(vm.disk_load.0.max(1));
        let all: u128 = world.vms.values().filter(|it| world.lun_of(it) == Some(lun)).map(weight).sum();
        let bytes = Bytes((u128::from(loss.lost.bytes.0) * weight(&world.vms[vm]) / all) as u64);
        Loss { lost: if bytes.0 == 0 { Unsaved::default() } else { Unsaved { bytes, ..loss.lost } }, ..loss }
    })
}

#[cfg(test)]
mod tests;
