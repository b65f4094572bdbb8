//! The steps of an answer: the events between the causes and their effect, in time order.

use lab_kernel::{Engine, EventId, Record};
use lab_session::Session;
use lab_view::events::is_hidden;
use lab_world::event::VmStop;
use lab_world::service::ServiceEvent;
use lab_world::state::VmHome;
use lab_world::upkeep::UpkeepEvent;
use lab_world::{Event, World};

use super::{is_set_up, subject};
use crate::chain::{Further, Step, chain};
use crate::{Impact, Service};

/// For an outage with many attempts to recover, the steps cover only this many phases at each end.
const PHASES_SHOWN: usize = 4;

/// The events with which the phases of an outage began, and those that prolonged or ended it.
pub(super) fn turning_points(session: &Session, outage: &Impact) -> Vec<EventId> {
    let count = outage.phases.len();
    let shown =
        outage.phases.iter().enumerate().filter(|(at, _)| *at < PHASES_SHOWN || at + PHASES_SHOWN >= count);
    let mut points: Vec<EventId> = shown.map(|(_, phase)| phase.event).collect();
    let is_recovery = |event: &Event| {
        matches!(
            event,
            Event::VmStarted { .. }
                | Event::VmCritical { critical: false, .. }
                | Event::VmReachable { reachable: true, .. }
                | Event::MigrationCompleted { .. }
                | Event::FaultCleared(_)
                | Event::Service(_, ServiceEvent::Up)
        ) && subject(session.world(), event) == Some(outage.who)
    };
    let from = points.last().map_or(0, |last| last.0 as usize);
    let rest = session.log().iter_from(from).take_while(|record| record.time <= outage.until());
    points.extend(rest.filter(|it| it.time == outage.until() && is_recovery(&it.event)).map(|it| it.id));
    points.extend(volume_failure(session, outage));
    points
}

/// A VM pauses or stops on its own timeout, so no chain of causes leads to the failed volume that keeps it down.
fn volume_failure(session: &Session, outage: &Impact) -> Option<EventId> {
    let Service::Vm(vm) = outage.who else { return None };
    let is_its_volume = |csv| session.world().has_files_on(vm, VmHome::Csv(csv));
    let since = session.log().iter().rev().take_while(|it| it.time >= outage.from());
    since
        .filter(|it| {
            it.time <= outage.until() && matches!(it.event, Event::CsvFailed(csv) if is_its_volume(csv))
        })
        .last()
        .map(|it| it.id)
}

/// The chains behind these events, merged. A step that also happens in the run without the causes explains nothing.
pub(super) fn steps(
    session: &Session,
    anchors: &[EventId],
    without_causes: Option<&Engine<World>>,
) -> Vec<Step> {
    let mut steps: Vec<Step> =
        anchors.iter().flat_map(|id| chain(session.world(), session.log(), *id)).collect();
    steps.sort_by_key(|step| step.event.id);
    steps.dedup_by_key(|step| step.event.id);
    let explains = |record: &Record<Event>| {
        let happens_anyway = |run: &Engine<World>| {
            let later = run.log().iter().rev().take_while(|other| other.time >= record.time);
            later.filter(|other| other.time == record.time).any(|other| other.event == record.event)
        };
        let matters = if is_setting(&record.event) {
            !is_set_up(session, record.id)
        } else {
            !without_causes.is_some_and(happens_anyway)
        };
        anchors.contains(&record.id) || matters && !is_detail(&record.event)
    };
    let mut shown: Vec<Step> = Vec::new();
    for mut step in steps {
        let record = session.event(step.event.id).filter(|record| !is_hidden(session.log(), record));
        let is_repeat =
            |other: &Step| other.event.sentence == step.event.sentence && step.event.cause.is_some();
        if !record.is_some_and(explains) || shown.iter().any(is_repeat) {
            continue;
        }
        if shown.iter().any(|other| other.rule_text == step.rule_text) {
            (step.rule, step.rule_text) = (None, None);
        }
        shown.push(Step { further: Further::Not, ..step });
    }
    shown
}

/// The progress of a copy belongs to the Migration panel.
const fn is_detail(event: &Event) -> bool {
    matches!(
        event,
        Event::MigrationRate { .. }
            | Event::PassEnded { .. }
            | Event::VmStopped { why: VmStop::MovedAway, .. }
    )
}

/// A setting is never left out of a replay, but can be part of the reason.
pub(crate) const fn is_setting(event: &Event) -> bool {
    matches!(
        event,
        Event::Upkeep(UpkeepEvent::Vm(..) | UpkeepEvent::Trust(..) | UpkeepEvent::Memory(..))
            | Event::DvdSet { .. }
            | Event::DiskLoadSet { .. }
            | Event::NetworkRoleSet { .. }
            | Event::MigrationNetworksSet(_)
    )
}
