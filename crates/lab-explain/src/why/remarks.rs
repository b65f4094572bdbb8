//! What else went wrong during an outage. It may have cost no time, so no replay of the outage finds it.

use lab_cluster::ClusterEvent;
use lab_kernel::{EventId, SimDuration};
use lab_session::Session;
use lab_view::availability::Reason;
use lab_view::events::{cluster_event_of, cluster_of, sentence};
use lab_view::text::span;
use lab_world::Event;

use super::{clauses, find_causes, trace_root};
use crate::chain::root_cause;
use crate::effect::SLACK;
use crate::replay::Trials;
use crate::{Cause, Impact, Part, Service, State};

/// Further sentences for an answer, each with the events that its steps should show.
pub(super) fn on_outage(session: &Session, outage: &Impact, causes: &[Cause]) -> Vec<(String, Vec<EventId>)> {
    [
        broken_save(session, outage, causes),
        awaited_node(session, outage, causes),
        lost_votes(session, outage, causes),
        quarantine(session, causes),
    ]
    .into_iter()
    .flatten()
    .collect()
}

/// A failover can be as fast as the quick migration that it breaks off.
fn broken_save(session: &Session, outage: &Impact, causes: &[Cause]) -> Option<(String, Vec<EventId>)> {
    let failure = trace_root(session, outage.failure_during_save()?)?;
    causes.iter().all(|known| known.command != failure.command).then(|| {
        (
            format!("The save or restore did not finish, because {}.", failure.clause()),
            Vec::from_iter(failure.event),
        )
    })
}

/// A start of the cluster leaves out a node that is off, so it is missing in the replay without its power cut too.
fn awaited_node(session: &Session, outage: &Impact, causes: &[Cause]) -> Option<(String, Vec<EventId>)> {
    let stop = outage.phases.iter().find(|it| it.state == State::Vm(Reason::NodeStopped))?;
    let mut during = session.log().iter_from(stop.event.0 as usize).take_while(|it| it.time <= stop.until);
    let host = during.find_map(|it| match it.event {
        Event::VmStopped { vm, host, .. } if Service::Vm(vm) == outage.who => Some(host),
        _ => None,
    })?;
    let cut = trace_root(session, during.find(|it| it.event == Event::PowerCut(host))?.id)?;
    let formed = during.find(|it| {
        it.event == Event::HostStarted(host)
            || matches!(cluster_event_of(&it.event), Some(ClusterEvent::ViewInstalled { .. }))
    })?;
    let start = during
        .find(|it| matches!(it.event, Event::VmStarting { vm, .. } if Service::Vm(vm) == outage.who))?;
    let wait = start.time.since(formed.time);
    let is_news =
        formed.event != Event::HostStarted(host) && causes.iter().all(|known| known.command != cut.command);
    // A longer wait than the default one for a node has another reason.
    (is_news && SLACK < wait && wait <= SimDuration::from_secs(120) + SLACK).then(|| {
        let words = format!(
            "Meanwhile {}. The cluster came back without that node, and {} started only {} later.",
            cut.clause(),
            outage.name,
            span(wait)
        );
        (words, Vec::from_iter(cut.event))
    })
}

/// Just after a loss of quorum, a failover would not have ended the outage either.
fn lost_votes(session: &Session, outage: &Impact, causes: &[Cause]) -> Option<(String, Vec<EventId>)> {
    let first = outage.phases.iter().find(|it| it.state == State::Vm(Reason::QuorumLost))?;
    let cluster = outage.about(session.world()).cluster_id();
    let loss = session.log().iter().rev().skip_while(|it| it.time > first.from).find(|it| {
        matches!(cluster_event_of(&it.event), Some(ClusterEvent::QuorumLost { .. }))
            && cluster_of(session.world(), &it.event) == Some(cluster)
    })?;
    let mut others = Some(find_causes(session, &mut Trials::new(session), loss, None))
        .filter(|it| it.is_confirmed)?
        .causes;
    others.retain(|it| it.part == Part::Direct && causes.iter().all(|known| known.command != it.command));
    let events = others.iter().filter_map(|it| it.event).collect();
    (!others.is_empty())
        .then(|| (format!("The loss of quorum had a further cause: {}.", clauses(&others)), events))
}

fn quarantine(session: &Session, causes: &[Cause]) -> Option<(String, Vec<EventId>)> {
    let (world, log, last) = (session.world(), session.log(), causes.last()?.event?);
    let record = log
        .iter_from(last.0 as usize)
        .find(|it| matches!(cluster_event_of(&it.event), Some(ClusterEvent::NodeQuarantined(_))))?;
    (root_cause(world, log, record.id)?.id == last).then(|| {
        let words = sentence(world, &record.event);
        (
            format!("The log also says: “{words}” The cluster takes the roles off such a node."),
            vec![record.id],
        )
    })
}
