//! A VM can exist on several sides of a split. Its account follows one copy, and changes to another if that one does better.

use lab_units::map::{Map, Set};
use lab_units::{HostId, VmId};
use lab_world::Event;
use lab_world::event::VmStop;

use super::Reason;
use super::account::{Account, Moment};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    Gone,
    /// It is paused, or has not started yet.
    Waiting,
    Running,
}

/// The copies that no account follows.
#[derive(Clone, Debug, Default)]
pub(super) struct OtherCopies(Map<VmId, Vec<(HostId, State)>>);

impl OtherCopies {
    /// Lets the account follow the copy on this host. Returns true if it has followed another one so far.
    pub(super) fn switch(&mut self, vm: VmId, host: HostId, account: &mut Account) -> bool {
        let runs = account.runs();
        let before = account.on.replace(host).filter(|before| *before != host);
        self.set(vm, host, State::Gone);
        before.inspect(|it| self.set(vm, *it, if runs { State::Running } else { State::Waiting })).is_some()
    }

    fn set(&mut self, vm: VmId, host: HostId, state: State) {
        let mut copies = self.0.remove(&vm).unwrap_or_default();
        copies.retain(|it| it.0 != host);
        copies.extend((state != State::Gone).then_some((host, state)));
        if !copies.is_empty() {
            self.0.insert(vm, copies);
        }
    }

    /// Returns true if the ledger has nothing more to do for this event.
    pub(super) fn take(
        &mut self,
        event: &Event,
        at: Moment,
        accounts: &mut Map<VmId, Account>,
        hung: &Set<VmId>,
    ) -> bool {
        let (vm, host, state, why) = match *event {
            Event::VmStopped { vm, host, why } => (vm, host, State::Gone, Some(why)),
            Event::VmStartFailed { vm, host, .. } => (vm, host, State::Gone, None),
            Event::VmCritical { vm, host, critical: true } => (vm, host, State::Waiting, None),
            Event::VmCritical { vm, host, critical: false } => (vm, host, State::Running, None),
            _ => return false,
        };
        let Some((copies, account)) = self.0.get(&vm).zip(accounts.get_mut(&vm)) else { return false };
        let is_of_other = copies.iter().any(|it| it.0 == host);
        let running = copies.iter().find(|it| it.1 == State::Running).map(|it| it.0);
        let next = if is_of_other {
            self.set(vm, host, state);
            // The start of a save does not say which copy it is about.
            if why.is_some()
                && running == Some(host)
                && account.on.is_some()
                && account.state.reason() == Some(Reason::SavedToMove)
            {
                account.state.end(at.time);
            }
            (state == State::Running && account.is_down()).then_some(host)
        } else {
            running.filter(|_| {
                account.on == Some(host) && state != State::Running && why != Some(VmStop::MovedAway)
            })
        };
        let Some(next) = next else { return is_of_other };
        self.switch(vm, next, account);
        if !is_of_other {
            self.set(vm, host, state);
        }
        account.boots.end(at.time);
        if hung.contains(&vm) {
            account.state.begin(Reason::Hung, at)
        } else {
            account.state.end(at.time)
        }
        true
    }
}
