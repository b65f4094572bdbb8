//! What is wrong with a network, and the moment at which it is looked for.

use lab_kernel::{Engine, Log, Record};
use lab_session::Session;
use lab_units::{HostId, NicId};
use lab_view::events::is_hidden;
use lab_world::converged::{AdapterChange, NetworkEdit};
use lab_world::state::Power;
use lab_world::upkeep::UpkeepEvent;
use lab_world::upkeep::edit::Edit;
use lab_world::{Event, World};

pub(super) struct Finding {
    pub(super) headline: String,
    pub(super) detail: String,
}

impl Finding {
    pub(super) fn text(self) -> String {
        format!("{} {}", self.headline, self.detail)
    }
}

/// The lab at one moment, with its log up to then.
#[derive(Clone, Copy)]
pub(super) struct Lab<'a> {
    pub(super) world: &'a World,
    pub(super) log: &'a Log<Record<Event>>,
}

impl<'a> Lab<'a> {
    pub(super) fn now(session: &'a Session) -> Self {
        Self { world: session.world(), log: session.log() }
    }

    pub(super) fn of(run: &'a Engine<World>) -> Self {
        Self { world: run.model(), log: run.log() }
    }

    pub(super) fn newest(self, fits: &dyn Fn(&Event) -> bool) -> Option<&'a Record<Event>> {
        self.log.iter().rev().find(|record| fits(&record.event))
    }

    /// True if the last such change was made in the hidden start of a lesson, for the learner to find.
    pub(super) fn is_secret(self, fits: &dyn Fn(NicId, &AdapterChange) -> bool) -> bool {
        let is_it = |event: &Event| adapter_change(event).is_some_and(|(nic, change)| fits(nic, change));
        self.log.sealed() > 0 && self.newest(&is_it).is_some_and(|record| is_hidden(self.log, record))
    }

    pub(super) fn is_on(self, host: HostId) -> bool {
        self.world.hosts[host].power == Power::On
    }

    /// `NIC1 of N2`.
    pub(super) fn adapter(self, nic: NicId) -> String {
        let nic = &self.world.nics[nic];
        format!("{} of {}", nic.name, self.world.host_name(nic.host))
    }
}

pub(super) fn adapter_change(event: &Event) -> Option<(NicId, &AdapterChange)> {
    let Event::Upkeep(UpkeepEvent::Edited(edit)) = event else { return None };
    let Edit::Network(edit) = &**edit else { return None };
    if let NetworkEdit::ChangeAdapter(_, nic, change) = &**edit { Some((*nic, change)) } else { None }
}
