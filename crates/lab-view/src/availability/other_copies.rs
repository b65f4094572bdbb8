//! A VM can run on both sides of a split. Its account follows one copy, and changes to the other if only that one runs.

use lab_units::map::Map;
use lab_units::{HostId, VmId};
use lab_world::Event;
use lab_world::event::VmStop;

use super::Reason;
use super::account::{Account, Moment};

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
    pub(super) fn take(&mut self, event: &Event, at: Moment, accounts: &mut Map<VmId, Account>) -> bool {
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
        let why = if let Event::VmStopped { why, .. } = *event { Some(why) } else { None };
        let is_of_other = other.0 == host;
        let left = if is_of_other {
            other.1 = state;
            // The start of a save does not say which copy it is about.
            if why.is_some() && account.on.is_some() && account.state.reason() == Some(Reason::SavedToMove) {
                account.state.end(at.time);
            }
            let own = account.on.map_or((host, State::Gone), |own| (own, State::Paused));
            (state == State::Running && account.is_down()).then_some(own)
        } else {
            // When the sides meet, one turns its copy off. Nobody has asked for that.
            let takes_over = other.1 == State::Running || why == Some(VmStop::TurnedOff);
            (takes_over && state != State::Running && why != Some(VmStop::MovedAway)).then_some((host, state))
        };
        if let Some(left) = left {
            follow(account, std::mem::replace(other, left), at);
        }
        if other.1 == State::Gone {
            self.0.remove(&vm);
        }
        is_of_other || left.is_some()
    }
}

fn follow(account: &mut Account, (host, state): (HostId, State), at: Moment) {
    account.on = Some(host);
    account.boots.end(at.time);
    if state == State::Running { account.state.end(at.time) } else { account.state.begin(Reason::NoDisk, at) }
}
