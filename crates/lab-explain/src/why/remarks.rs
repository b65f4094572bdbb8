//! What else happened during an outage. It may have cost no time, so no replay of the outage finds it.

use lab_cluster::{ClusterEvent, StartMode};
use lab_kernel::{EventId, SimDuration};
use lab_session::Session;
use lab_view::availability::Reason;
use lab_view::events::{cluster_event_of, cluster_of};
use lab_world::{Command, Event};

use super::{Evidence, find_causes, trace_root};
use crate::chain::root_cause;
use crate::effect::SLACK;
use crate::replay::Trials;
use crate::{Cause, Impact, Part, Service, State};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Remark {
    /// This failure ended the save or the restore of a quick migration.
    BrokenSave(Cause),
    /// The cluster came back without the node whose power this has cut, and waited so long for it.
    AwaitedNode(Cause, SimDuration),
    /// The further causes of a loss of quorum.
    LostVotes(Vec<Cause>),
    /// The event of a quarantine that the last cause has led to.
    Quarantine(EventId),
    /// The cluster ran again by this forced start.
    ForcedQuorum(Cause),
}

impl Remark {
    /// The events that the steps should show for it.
    pub(super) fn events(&self) -> Vec<EventId> {
        match self {
            Self::BrokenSave(cause) | Self::AwaitedNode(cause, _) | Self::ForcedQuorum(cause) => {
                Vec::from_iter(cause.event)
            }
            Self::LostVotes(causes) => causes.iter().filter_map(|it| it.event).collect(),
            Self::Quarantine(event) => vec![*event],
        }
    }
}

pub(super) fn on_outage(session: &Session, outage: &Impact, causes: &[Cause]) -> Vec<Remark> {
    [
        broken_save(session, outage, causes),
        awaited_node(session, outage, causes),
        lost_votes(session, outage, causes),
        quarantine_remark(session, causes),
        forced_quorum(session, outage, causes),
    ]
    .into_iter()
    .flatten()
    .collect()
}

/// A failover can be as fast as the quick migration that it breaks off.
fn broken_save(session: &Session, outage: &Impact, causes: &[Cause]) -> Option<Remark> {
    let failure = trace_root(session, outage.failure_during_save()?)?;
    causes.iter().all(|known| known.command != failure.command).then_some(Remark::BrokenSave(failure))
}

/// A start of the cluster leaves out a node that is off, so it is missing in the replay without its power cut too.
fn awaited_node(session: &Session, outage: &Impact, causes: &[Cause]) -> Option<Remark> {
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
    (is_news && SLACK < wait && wait <= SimDuration::from_secs(120) + SLACK)
        .then_some(Remark::AwaitedNode(cut, wait))
}

/// Just after a loss of quorum, a failover would not have ended the outage either.
fn lost_votes(session: &Session, outage: &Impact, causes: &[Cause]) -> Option<Remark> {
    let first = outage.phases.iter().find(|it| it.state == State::Vm(Reason::QuorumLost))?;
    let cluster = outage.about(session.world()).cluster_id();
    let loss = session.log().iter().rev().skip_while(|it| it.time > first.from).find(|it| {
        matches!(cluster_event_of(&it.event), Some(ClusterEvent::QuorumLost { .. }))
            && cluster_of(session.world(), &it.event) == Some(cluster)
    })?;
    let mut others = Some(find_causes(session, &mut Trials::new(session), loss, None))
        .filter(|it| it.evidence == Evidence::Replay)?
        .causes;
    others.retain(|it| it.part == Part::Direct && causes.iter().all(|known| known.command != it.command));
    (!others.is_empty()).then_some(Remark::LostVotes(others))
}

fn quarantine_remark(session: &Session, causes: &[Cause]) -> Option<Remark> {
    let (world, log, last) = (session.world(), session.log(), causes.last()?.event?);
    let record = log
        .iter_from(last.0 as usize)
        .find(|it| matches!(cluster_event_of(&it.event), Some(ClusterEvent::NodeQuarantined(_))))?;
    (root_cause(world, log, record.id)?.id == last).then_some(Remark::Quarantine(record.id))
}

/// No event says that a start was forced, so the cluster would seem to have run without its majority.
fn forced_quorum(session: &Session, outage: &Impact, causes: &[Cause]) -> Option<Remark> {
    let (world, span) = (session.world(), outage.from()..=outage.until());
    let cluster = Some(outage.about(world).cluster_id());
    let index = session.journal()[..session.played()].iter().rposition(|it| {
        matches!(*it.command.inner(), Command::StartService { host, mode: StartMode::ForceQuorum } if world.cluster_of(host) == cluster)
            && span.contains(&it.time)
    })?;
    let forced = Cause::of_command(session, index);
    causes.iter().all(|it| it.time != forced.time).then_some(Remark::ForcedQuorum(forced))
}
