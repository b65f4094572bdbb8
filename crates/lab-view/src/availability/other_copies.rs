//! A VM can run on both sides of a split. Its account follows one copy, and changes to the other if only that one runs.

use lab_kernel::SimTime;
use lab_units::map::Map;
use lab_units::{HostId, VmId};
use lab_world::Event;
use lab_world::event::VmStop;

use super::account::Account;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    Running,
    Paused,
    Gone,
}

/// The copies that no account follows.
#[derive(Clone, Debug, Default)]
pub(super) struct OtherCopies(Map<VmId, (HostId, State)>);

impl OtherCopies {
    pub(super) fn add(&mut self, vm: VmId, host: HostId) {
        self.0.insert(vm, (host, State::Running));
    }

    /// Returns true if the ledger has nothing more to do for this event.
    pub(super) fn take(&mut self, event: &Event, time: SimTime, accounts: &mut Map<VmId, Account>) -> bool {
        let (vm, host, state) = match *event {
            Event::VmStopped { vm, host, .. } | Event::VmStartFailed { vm, host, .. } => {
                (vm, host, State::Gone)
            }
            Event::VmCritical { vm, host, critical } => {
                (vm, host, if critical { State::Paused } else { State::Running })
            }
            _ => return false,
        };
        let Some((other, account)) = self.0.get_mut(&vm).zip(accounts.get_mut(&vm)) else { return false };
        let is_of_other = other.0 == host;
        let stopped = if is_of_other {
            other.1 = state;
            account.is_down().then(|| account.on.map_or((host, State::Gone), |own| (own, State::Paused)))
        } else {
            let has_moved = matches!(event, Event::VmStopped { why: VmStop::MovedAway, .. });
            (state != State::Running && !has_moved).then_some((host, state))
        };
        let stopped = stopped.filter(|_| other.1 == State::Running);
        if let Some(stopped) = stopped {
            account.on = Some(std::mem::replace(other, stopped).0);
            account.state.end(time);
            account.boots.end(time);
        }
        if other.1 == State::Gone {
            self.0.remove(&vm);
        }
        is_of_other || stopped.is_some()
    }
}
