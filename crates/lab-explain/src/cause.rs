//! A command or an event that an answer names.

use lab_kernel::{EventId, Record, SimDuration, SimTime};
use lab_session::Session;
use lab_world::fault::Fault;
use lab_world::{Command, Event};

use crate::action::order_in;
use crate::replay::scheduled_injections;
use crate::why::is_setting;

/// An order reaches the cluster and is logged within this time (assumed).
pub(crate) const AT_ONCE: SimDuration = SimDuration::from_secs(1);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cause {
    /// The index of the command in the journal; `None` if no command of this run is the cause.
    pub command: Option<usize>,
    /// For a pause or a drain, the stop of the node that followed it.
    pub stop: Option<usize>,
    pub time: SimTime,
    /// The first event that shows it.
    pub event: Option<EventId>,
    pub part: Part,
}

/// How much of an effect is due to a cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    Direct,
    /// The cause would have had the same effect in place of a direct cause.
    Redundant,
    /// The cause came earlier, and only decided where the roles ran when a later cause came.
    PlacedRoles,
    /// The cause came earlier, and only made the outage longer, such as by shifting the cluster's retries.
    Prolonged,
    /// The cause came during the outage, which would have been as long without it, but of another kind.
    ChangedCourse,
}

impl Cause {
    pub(crate) fn of_event(record: &Record<Event>) -> Self {
        Self { command: None, stop: None, time: record.time, event: Some(record.id), part: Part::Direct }
    }

    pub(crate) fn of_command(session: &Session, index: usize) -> Self {
        let entry = &session.journal()[index];
        let first = session.log().get(session.before_command(index).log().len());
        // An order may log nothing at first. The next event then has another cause.
        let may_be_silent = order_in(&entry.command).is_some()
            || matches!(
                entry.command.inner(),
                Command::StopService(_) | Command::StopCluster | Command::Vm { .. }
            );
        let first =
            first.filter(|it| it.time.since(entry.time) <= AT_ONCE && (!may_be_silent || it.cause.is_none()));
        let injection = first.and_then(|first| scheduled_injection_of(session, &entry.command, first.id));
        Self {
            command: Some(index),
            stop: None,
            time: injection.map_or(entry.time, |it| it.time),
            event: injection.or(first).map(|record| record.id),
            part: Part::Direct,
        }
    }

    /// True if the cause is a change of a setting.
    pub(crate) fn is_setting(&self, session: &Session) -> bool {
        self.event.and_then(|id| session.event(id)).is_some_and(|it| is_setting(&it.event))
    }

    /// The commands of the cause, as indices into the journal.
    pub fn commands(&self) -> impl Iterator<Item = usize> + Clone + use<> {
        self.command.into_iter().chain(self.stop)
    }

    /// The first event of the cause, and one for each further host that the cause has stopped.
    pub(crate) fn events(&self, session: &Session) -> Vec<EventId> {
        let command = self.command.map(|it| session.journal()[it].command.inner());
        let (Some(first), Some(Command::CutPower(hosts))) = (self.event, command) else {
            let stop = self.stop.and_then(|it| Self::of_command(session, it).event);
            return self.event.into_iter().chain(stop).collect();
        };
        let at_once = session.log().iter_from(first.0 as usize).take_while(|it| it.time == self.time);
        let is_cut = |event: &Event| matches!(event, Event::PowerCut(host) if hosts.contains(host));
        at_once.filter(|it| it.id == first || is_cut(&it.event)).map(|it| it.id).collect()
    }
}

/// A fault that waits for a migration happens when it scheduled_injections, not when it is `planned`.
fn scheduled_injection_of<'a>(
    session: &'a Session,
    command: &Command,
    planned: EventId,
) -> Option<&'a Record<Event>> {
    let Command::InjectAt { faults, .. } = command.inner() else { return None };
    let injections = scheduled_injections(session);
    let is_injection = |time, fault: Fault| faults.contains(&fault) && injections.contains(&(time, fault));
    let mut later = session.log().iter_from(planned.0 as usize);
    later.find(|it| matches!(it.event, Event::FaultInjected(fault) if is_injection(it.time, fault)))
}

pub(crate) fn are_at_once(a: SimTime, b: SimTime) -> bool {
    a.max(b).since(a.min(b)) <= AT_ONCE
}
