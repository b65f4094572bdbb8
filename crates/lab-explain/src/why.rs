//! The answer to "Why?", as data. [`crate::render`] puts it into words.

mod downtime;
mod remarks;
mod steps;
mod trace;

use lab_cluster::{ClusterEvent, GroupState};
use lab_kernel::{EventId, Log, Record, SimTime};
use lab_session::Session;
use lab_units::VmId;
use lab_view::availability::Reason;
use lab_view::events::{group_in, vm_in};
use lab_world::event::Level;
use lab_world::fault::FaultTarget;
use lab_world::service::OutageCause;
use lab_world::sites::Event as Sites;
use lab_world::spaces::Event as Spaces;
use lab_world::upkeep::UpkeepEvent;
use lab_world::{Event, World};

pub use self::downtime::Felt;
pub(super) use self::downtime::lacks_storage;
pub use self::remarks::Remark;
pub(super) use self::steps::is_setting;
pub(super) use self::trace::{commands_before, lacking_blocks, order_of_failed_move, trace_root};
use crate::action::{Suspect, is_maintenance, suspect};
use crate::chain::copies::spaces_event;
use crate::chain::{Step, main_chain, root_cause};
use crate::effect::{Effect, Stall};
use crate::obstacle::{self, Obstacle};
use crate::remedy::{self, Goal, Remedy};
use crate::replay::Trials;
use crate::{AT_ONCE, Cause, Finding, Impact, Part, Service, State, impact_of, slowness};

/// Why an event happened, and what to do about it.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    /// The event that was asked about.
    pub event: EventId,
    pub impact: Felt,
    /// What stood in the way, such as a missing VLAN.
    pub obstacles: Vec<Obstacle>,
    /// What somebody did, in time order.
    pub causes: Vec<Cause>,
    pub evidence: Evidence,
    /// What else happened during the outage.
    pub remarks: Vec<Remark>,
    /// What the second copies of the VMs could do, and the data that their failovers lost.
    pub findings: Vec<Finding>,
    /// In time order.
    pub steps: Vec<Step>,
    /// `None` if nothing is left to repair, and in a lesson, where that is the learner's task.
    pub remedy: Option<Remedy>,
}

/// What the causes rest on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Evidence {
    /// The effect goes away in a replay without them.
    Replay,
    /// The log leads back to them.
    Log,
    /// The log leads back into the building of the preset, so there are none.
    SetUp,
}

/// Explains an event. If it is part of an outage, the whole outage is explained. `None` if there is no such event.
pub fn why(session: &Session, event: EventId) -> Option<Answer> {
    let record = session.event(event)?;
    let outage = outage_of(session.world(), session.log(), record, session.now());
    let vm =
        if let Some(Service::Vm(vm)) = subject(session.world(), &record.event) { Some(vm) } else { None };
    Some(answer(
        session,
        Question { record, outage, vm, sequels: &[], goals: Vec::new(), is_in_timeline: false },
    ))
}

pub(super) struct Question<'a> {
    pub(super) record: &'a Record<Event>,
    /// The outage that the event belongs to.
    pub(super) outage: Option<Impact>,
    /// The VM that is asked about.
    pub(super) vm: Option<VmId>,
    /// Later events that belong among the steps, such as the repair.
    pub(super) sequels: &'a [EventId],
    /// What the one who asks wants back, apart from what the event has cost.
    pub(super) goals: Vec<Goal>,
    /// A timeline tells the downtime around the event itself.
    pub(super) is_in_timeline: bool,
}

pub(super) fn answer(session: &Session, question: Question<'_>) -> Answer {
    let Question { record, outage, vm, sequels, mut goals, is_in_timeline } = question;
    let mut trials = Trials::new(session);
    let Found { mut causes, evidence } = find_causes(session, &mut trials, record, outage.as_ref());
    let remarks = outage.as_ref().map(|it| remarks::on_outage(session, it, &causes)).unwrap_or_default();
    let mut anchors = outage.as_ref().map(|it| steps::turning_points(session, it)).unwrap_or_default();
    let (impact, without_causes) = if outage.is_none() && !is_in_timeline {
        Felt::around(session, &mut trials, record, &causes)
    } else {
        let end = outage.as_ref().map_or(record.time, Impact::until) + AT_ONCE;
        let replay = (evidence == Evidence::Replay).then(|| trials.without(&commands_of(&causes), end));
        (Felt::only(outage), replay.flatten().map(|it| it.engine))
    };
    let of_sites =
        crate::sites::of(session.world()).map(|it| (it.findings)(session, record, &impact.outages));
    let findings = of_sites.unwrap_or_default();
    anchors.extend(findings.iter().filter_map(Finding::event));
    anchors.extend(causes.iter().chain(&impact.other_causes).flat_map(|cause| cause.events(session)));
    anchors.extend(remarks.iter().flat_map(Remark::events).chain([record.id]).chain(sequels.iter().copied()));
    let steps =
        steps::steps(session, &anchors, without_causes.as_ref().filter(|_| evidence == Evidence::Replay));
    let mut obstacles = obstacle::behind(session, record, steps.iter().map(|it| it.event.id));
    if impact.outage.is_none() && evidence == Evidence::Log {
        obstacle::drop_failed_orders(session, record, &obstacles, &mut causes);
    }
    goals.extend(Goal::after(session, record, &impact));
    let is_running =
        |vm: &VmId| session.world().vms.contains(*vm) && session.world().vm_instance(*vm).is_some();
    obstacles.extend(
        vm.filter(is_running).into_iter().flat_map(|vm| slowness::obstacles(session, vm, record.time)),
    );
    goals.extend(obstacles.iter().filter_map(Obstacle::goal));
    let remedy = remedy::find(session, &goals, &obstacles);
    Answer { event: record.id, impact, obstacles, causes, evidence, remarks, findings, steps, remedy }
}

fn commands_of(causes: &[Cause]) -> Vec<usize> {
    causes.iter().flat_map(Cause::commands).collect()
}

struct Found {
    causes: Vec<Cause>,
    evidence: Evidence,
}

/// The causes of an outage, or else of the event.
fn find_causes(
    session: &Session,
    trials: &mut Trials<'_>,
    record: &Record<Event>,
    outage: Option<&Impact>,
) -> Found {
    let effect = outage.map_or(Effect::Event(record), Effect::Outage);
    let start = outage.and_then(|outage| outage.phases.first()).map_or(record.id, |phase| phase.event);
    let mut traced = trace_root(session, start);
    let set_up = traced.take_if(|cause| cause.event.is_some_and(|id| is_set_up(session, id)));
    traced.take_if(|cause| cause.command.is_none() && cause.event == Some(record.id));
    let root = traced.and_then(|it| it.command);
    let mut causes =
        is_harm(session, &effect, root).then(|| trials.causes(&effect, root)).flatten().unwrap_or_default();
    if causes.is_empty() {
        let evidence = if set_up.is_some() { Evidence::SetUp } else { Evidence::Log };
        return Found { causes: Vec::from_iter(traced), evidence };
    }
    if let Some(stall) = Stall::long_after(session, record).filter(|_| outage.is_none()) {
        add_causes_of_length(&mut causes, trials.causes(&Effect::Stall(stall), root).unwrap_or_default());
    }
    // A later failure would have begun the outage a moment later, and so hides what did begin it.
    if causes.iter().all(|it| it.time > effect.start() + AT_ONCE) {
        causes.extend(traced.filter(|it| it.command.is_some() && it.time <= effect.start() + AT_ONCE));
    }
    causes.sort_by_key(|it| (it.time, it.command));
    Found { causes, evidence: Evidence::Replay }
}

/// A cause of both the start and the length keeps the greater of its two parts.
fn add_causes_of_length(causes: &mut Vec<Cause>, of_length: Vec<Cause>) {
    for cause in of_length {
        match causes.iter_mut().find(|it| it.command == cause.command) {
            Some(known) if cause.part == Part::Direct => known.part = Part::Direct,
            Some(_) => (),
            None => causes.push(cause),
        }
    }
}

/// Good news and a live migration have only the order that asked for them. A replay would blame them on the earlier
/// failure that made the repair or the move necessary. But a failure at the `root` of the log may only have delayed them.
fn is_harm(session: &Session, effect: &Effect<'_>, root: Option<usize>) -> bool {
    let failure =
        root.map(|it| &*session.journal()[it].command).filter(|it| suspect(it) == Some(Suspect::Failure));
    match effect {
        Effect::Outage(outage) => {
            !is_blackout(session, outage) || failure.is_some_and(|it| !is_maintenance(it))
        }
        Effect::Stall(_) => true,
        Effect::Event(record) => is_trouble(&record.event) || failure.is_some(),
    }
}

/// The causes of an outage, or else of the event. An orderly step has only the command that asked for it, and so has an
/// injected fault. Anything else just decides how soon it comes.
pub(super) fn causes_of(
    session: &Session,
    trials: &mut Trials<'_>,
    record: &Record<Event>,
    outage: Option<&Impact>,
) -> Vec<Cause> {
    let is_ordered = !is_trouble(&record.event)
        || matches!(record.event, Event::FaultInjected(_) | Event::PowerCut(_))
        || trace::is_cancelled_on_request(session, record)
        || is_routine_of_updating(session, record);
    let mut causes = match outage {
        None if is_ordered => Vec::from_iter(trace_root(session, record.id)),
        _ => find_causes(session, trials, record, outage).causes,
    };
    causes.retain(|it| it.command.is_some() || outage.is_some());
    causes
}

/// An updating run takes the copies of each node away in turn.
fn is_routine_of_updating(session: &Session, record: &Record<Event>) -> bool {
    matches!(spaces_event(&record.event), Some(Spaces::Volume(_, state)) if state.is_online())
        && root_cause(session.world(), session.log(), record.id)
            .is_some_and(|it| matches!(it.event, Event::Upkeep(UpkeepEvent::Updating(..))))
}

/// True if the event belongs to the building of the preset.
pub(super) fn is_set_up(session: &Session, event: EventId) -> bool {
    (event.0 as usize) < session.events_at_origin()
}

/// The log files a change of state as information, even one for the worse.
pub(super) fn is_trouble(event: &Event) -> bool {
    event.filing().level > Level::Information
        || matches!(
            event,
            Event::Cluster { note: ClusterEvent::GroupState { state: GroupState::Failed, .. }, .. }
        )
}

/// True if an outage is only the last step of a live migration.
pub(super) fn is_blackout(session: &Session, outage: &Impact) -> bool {
    let is_last_copy = |pause: EventId| {
        let chain = main_chain(session.world(), session.log(), pause);
        chain.get(1).is_some_and(|it| matches!(it.event, Event::SwitchDecided { .. }))
    };
    outage.phases.iter().all(|phase| match phase.state {
        State::Vm(reason) => reason == Reason::LastCopy,
        State::Service(cause) => cause == OutageCause::Paused && is_last_copy(phase.event),
    }) && !is_broken_off(session, outage)
}

/// A VM whose target is lost during the last step stays paused until the migration fails.
fn is_broken_off(session: &Session, outage: &Impact) -> bool {
    let Some(last) = outage.phases.last().filter(|_| outage.lost() > AT_ONCE) else { return false };
    let mut during = session.log().iter_from(last.event.0 as usize).take_while(|it| it.time <= last.until);
    during.any(|it| {
        matches!(it.event, Event::MigrationFailed { .. })
            && vm_in(session.world(), &it.event).map(Service::Vm) == Some(outage.who)
    })
}

/// The VM or service whose state an event reports.
pub(crate) fn subject(world: &World, event: &Event) -> Option<Service> {
    match event {
        Event::MigrationFailed { .. }
        | Event::Cluster {
            note: ClusterEvent::MoveFailed { .. } | ClusterEvent::DrainMoveFailed { .. },
            ..
        } => None,
        Event::Service(id, _) => Some(Service::Application(*id)),
        Event::Cluster { note, .. } => {
            let group = group_in(note)?;
            let service = world.service_of(group).map(|(id, _)| Service::Application(id));
            service.or_else(|| world.vms_of(group).next().map(Service::Vm))
        }
        Event::FaultInjected(fault) | Event::FaultCleared(fault) => match fault.target {
            FaultTarget::Vm(vm) => Some(Service::Vm(vm)),
            _ => None,
        },
        Event::Upkeep(UpkeepEvent::Unhealthy(vm, ..) | UpkeepEvent::VolumeFull(_, vm)) => {
            Some(Service::Vm(*vm))
        }
        Event::Sites(event) if let Sites::Vm(vm, _) = **event => Some(Service::Vm(vm)),
        _ => vm_in(world, event).map(Service::Vm),
    }
}

/// The outage during which an event reports on its VM or service.
pub(crate) fn outage_of(
    world: &World,
    log: &Log<Record<Event>>,
    record: &Record<Event>,
    now: SimTime,
) -> Option<Impact> {
    let all = impact_of(world, log, subject(world, &record.event)?, now)?;
    all.outages().rfind(|outage| outage.from() <= record.time && record.time <= outage.until() + AT_ONCE)
}
