//! The answer to "Why?": the impact on users, the cause, and the steps between them in time order.

mod downtime;
mod remarks;
mod trace;

use lab_cluster::{ClusterEvent, GroupState};
use lab_kernel::{Engine, EventId, Log, Record, SimTime};
use lab_session::Session;
use lab_view::availability::Reason;
use lab_view::events::{cluster_event_of, group_in, is_hidden, sentence, vm_in};
use lab_view::text::listed;
use lab_world::event::{Level, VmStop};
use lab_world::fault::FaultTarget;
use lab_world::service::OutageCause;
use lab_world::service::ServiceEvent;
use lab_world::spaces::Event as Spaces;
use lab_world::state::VmHome;
use lab_world::upkeep::UpkeepEvent;
use lab_world::{Event, World};

pub(super) use self::downtime::lacks_storage;
use self::downtime::{Downtime, apart_sentence, total_sentence, unrelated_sentence};
use self::trace::placement_sentence;
pub(super) use self::trace::{commands_before, lacking_blocks, order_of_failed_move, trace_root};
use super::cause::{AT_ONCE, Suspect, ends_pause, fails_back_to, is_maintenance, order_in, suspect};
use super::effect::{Effect, Stall};
use super::named::clock;
use super::replay::{Proven, Trials};
use super::{Cause, Impact, Part, Service, State, disk_io, drain, impact_of, sentences};
use crate::chain::copies::spaces_event;
use crate::chain::{Further, Step, chain, root_cause};

/// For an outage with many attempts to recover, the steps cover only this many phases at each end.
const PHASES_SHOWN: usize = 4;
const NO_EARLIER_EVENT: &str = "The log has no earlier event that explains this one.";

/// How the sentence about the causes refers to their effect.
#[derive(Clone, Copy)]
pub(super) struct Caused<'a> {
    subject: &'a str,
    object: &'a str,
    /// What stands before a single cause.
    label: &'a str,
}

impl Caused<'_> {
    /// The sentence before has told the effect.
    pub(super) const IT: Self = Self { subject: "It", object: "it", label: "The cause" };
    /// The sentence before has said that users felt nothing of it.
    const EVENT: Self = Self { subject: "The event", object: "the event", label: "The cause of the event" };
    const DRAIN: Self = Self {
        subject: "The failed drain",
        object: "the failed drain",
        label: "The cause of the failed drain",
    };
}

/// The explanation of one event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// The impact on users, in one sentence.
    pub felt: String,
    /// False if every VM and service stayed up.
    pub has_impact: bool,
    /// The cause, in one sentence. What was wrong with the networks, what held up a drain, and other downtime follow it.
    pub cause: String,
    /// The causes that this sentence names, in time order.
    pub causes: Vec<Cause>,
    /// True if a replay without each cause has confirmed it. Otherwise the cause was traced in the log.
    pub is_confirmed: bool,
    /// The outage that the event belongs to.
    pub outage: Option<Impact>,
    /// The steps in time order.
    pub steps: Vec<Step>,
    /// What prolongs the outage, if it is ongoing, or what is still wrong with the network.
    pub now: Option<String>,
}

impl Explanation {
    /// True if the sentence about the cause calls its effect only "the event".
    pub(super) fn speaks_of_event(&self) -> bool {
        [Caused::EVENT.label, Caused::EVENT.subject].iter().any(|it| self.cause.starts_with(it))
    }
}

/// Explains an event. If it is part of an outage, the whole outage is explained. `None` if there is no such event.
pub fn why(session: &Session, event: EventId) -> Option<Explanation> {
    let record = session.event(event)?;
    let outage = outage_of(session.world(), session.log(), record, session.now());
    Some(answer(session, record, outage, &[], Place::Alone))
}

/// Where an answer stands, which decides how much it says.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Place {
    Alone,
    /// A timeline tells the downtime around it, and puts the causes into words.
    InTimeline,
}

/// The steps also lead to the `sequels`, such as the repair.
pub(super) fn answer(
    session: &Session,
    record: &Record<Event>,
    outage: Option<Impact>,
    sequels: &[EventId],
    place: Place,
) -> Explanation {
    let (world, event) = (session.world(), record.id);
    let effect = outage.as_ref().map_or(Effect::Event(record), Effect::Outage);
    let mut trials = Trials::new(session);
    let Found { causes, is_confirmed, is_from_set_up } =
        find_causes(session, &mut trials, record, outage.as_ref());
    let commands: Vec<usize> = causes.iter().filter_map(|cause| cause.command).collect();
    let (remarks, cited): (Vec<_>, Vec<_>) =
        outage.iter().flat_map(|it| remarks::on_outage(session, it, &causes)).unzip();
    let Downtime { felt, apart, other_causes, only_for, fits_causes, without_causes } =
        if outage.is_none() && place == Place::Alone {
            Downtime::around(session, &mut trials, record, &causes)
        } else {
            let end = outage.as_ref().map_or(record.time, Impact::until) + AT_ONCE;
            Downtime::only(
                outage.clone(),
                is_confirmed.then(|| trials.into_run_without(&commands, end)).flatten(),
            )
        };
    let mut anchors = outage.as_ref().map_or_else(Vec::new, |outage| turning_points(session, outage));
    anchors.extend(
        causes
            .iter()
            .chain(&other_causes)
            .flat_map(|cause| cause.events(session))
            .chain([event])
            .chain(cited.concat())
            .chain(sequels.iter().copied()),
    );
    let steps = steps(session, &anchors, without_causes.as_ref().filter(|_| is_confirmed));
    let failed_drain = outage.is_none().then(|| drain::failure_sentence(session, &steps)).flatten();
    let it = Caused { label: if other_causes.is_empty() { "The cause" } else { "One cause" }, ..Caused::IT };
    let said = sentence(world, &record.event);
    let quoted = format!("the event “{}”", said.trim_end_matches('.'));
    let this_event = if failed_drain.is_some() { Caused::DRAIN } else { Caused { object: &quoted, ..it } };
    let pause = felt.is_empty().then(|| disk_io::pause_sentence(session, &causes)).flatten();
    let is_unfelt = felt.is_empty() && pause.is_none() && place == Place::Alone;
    let unrelated = is_unfelt.then(|| unrelated_sentence(session, this_event.object)).flatten();
    let is_by_setting =
        |it: &Cause| it.event.and_then(|id| session.event(id)).is_some_and(|it| is_setting(&it.event));
    let has_several = causes.iter().any(|it| it.sentence != causes[0].sentence);
    // Without a command there is no replay, and an outage is told only because it was in progress.
    let comes_later =
        |it: &Cause| it.command.is_none() && felt.iter().all(|outage| outage.from() + AT_ONCE < it.time);
    let explains_no_downtime = place == Place::Alone && pause.is_none() && causes.iter().all(comes_later);
    let caused = match failed_drain {
        _ if is_unfelt && unrelated.is_none() && has_several => this_event,
        _ if is_unfelt || explains_no_downtime => Caused::EVENT,
        Some(_) if causes.iter().all(is_by_setting) => Caused::DRAIN,
        Some(_) if !felt.is_empty() => Caused { object: "the drain to fail", ..it },
        _ if fits_causes => it,
        // "It" would read as the downtime, for which one of the causes may have been enough.
        _ => this_event,
    };
    let is_the_event = |it: &Cause| it.command.is_some() && it.event == Some(event) && it.sentence == said;
    let is_own_cause = |it: &Cause| it.event == Some(event);
    let cause = match place {
        _ if causes.is_empty() || explains_no_downtime && causes.iter().all(is_own_cause) => {
            without_cause(session, event, effect.start(), is_from_set_up).to_owned()
        }
        // The first sentence already quotes the event.
        Place::Alone if unrelated.is_some() && causes.iter().all(is_the_event) => {
            "A command caused that event directly.".to_owned()
        }
        Place::Alone if is_unfelt && causes.iter().all(is_the_event) => {
            format!("{said} A command caused that directly.")
        }
        Place::Alone => cause_sentence(&causes, effect.start(), caused),
        Place::InTimeline => String::new(),
    };
    let mut answer = Explanation {
        felt: pause
            .or(unrelated)
            .or_else(|| {
                is_unfelt.then(|| {
                    disk_io::stall_sentence(session, |_, it| disk_io::may_stall(session, record, it))
                })?
            })
            .or_else(|| (is_unfelt || !felt.is_empty()).then(|| sentences::impact_sentence(world, &felt)))
            .unwrap_or_default(),
        has_impact: !felt.is_empty(),
        cause,
        is_confirmed,
        steps,
        now: outage.as_ref().and_then(|outage| sentences::ongoing_sentence(world, outage)),
        causes,
        outage,
    };
    if !other_causes.is_empty() {
        let whose = only_for.map(|names| format!(" of {names}")).unwrap_or_default();
        answer.cause += &format!(" The downtime{whose} also came about because {}.", clauses(&other_causes));
    }
    if let Some(hooks) = crate::late::for_teams(world) {
        (hooks.explain)(session, record, &mut answer);
    }
    let further = [
        placement_sentence(session, &answer),
        drain::no_owner_sentence(session, &answer),
        failed_drain,
        drain::quick_move_sentence(session, &answer),
        apart_sentence(&apart),
        total_sentence(session, &felt).filter(|_| place == Place::Alone),
    ];
    answer
        .cause
        .extend(remarks.iter().chain(further.iter().flatten()).map(|sentence| format!(" {sentence}")));
    answer
}

/// What stands in place of the causes if there are none.
fn without_cause(session: &Session, event: EventId, start: SimTime, is_from_set_up: bool) -> &'static str {
    if is_from_set_up && is_set_up(session, event) {
        "This is part of the lab's set-up."
    } else if session.log().sealed() > 0 && (is_from_set_up || start <= session.origin()) {
        "The cause lies before the start of the lesson. The events show what Windows logged then."
    } else if is_from_set_up {
        "The log shows no cause since the lab was set up."
    } else {
        NO_EARLIER_EVENT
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

struct Found {
    causes: Vec<Cause>,
    is_confirmed: bool,
    /// The chain in the log begins in the building of the preset.
    is_from_set_up: bool,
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
    let command = traced.as_ref().and_then(|cause| Some(&*session.journal()[cause.command?].command));
    let needs_replay = is_harm(session, &effect, command.and_then(suspect));
    let mut proven = needs_replay.then(|| trials.causes(&effect)).flatten().unwrap_or_default();
    if outage.is_none()
        && !proven.all.is_empty()
        && let Some(stall) = Stall::long_after(session, record)
    {
        proven.add(trials.causes(&Effect::Stall(stall)).unwrap_or_default());
    }
    let Proven { all: mut confirmed, indirect } = proven;
    // The search leaves no resume out. It also misses the start of an outage that a later failure would have caused too.
    let is_resume = command.is_some_and(|it| is_maintenance(it) && suspect(it).is_none());
    if let Some((outage, first)) = outage.zip(confirmed.first())
        && (is_resume || session.journal()[*first].time > outage.from() + AT_ONCE)
        && let Some(root) = traced.as_ref().and_then(|it| it.command).filter(|it| !confirmed.contains(it))
        && trials.confirms_start(root, outage)
    {
        confirmed.insert(confirmed.partition_point(|it| *it < root), root);
    }
    if outage.is_none() {
        confirmed.iter_mut().for_each(|it| *it = failback_after(session, *it, record).unwrap_or(*it));
        confirmed.sort_unstable();
        confirmed.dedup();
    }
    let mut causes: Vec<Cause> = if confirmed.is_empty() {
        traced.into_iter().collect()
    } else {
        let cause = |index: &usize| Cause {
            part: indirect.get(index).copied().unwrap_or(Part::Direct),
            ..Cause::of_command(session, *index)
        };
        confirmed.iter().map(cause).collect()
    };
    causes.sort_by_key(|it| it.time);
    Found { causes, is_confirmed: !confirmed.is_empty(), is_from_set_up: set_up.is_some() }
}

/// Without a drain there is no failback that could fail, but it is the resume that asked for the move.
fn failback_after(session: &Session, drain: usize, failure: &Record<Event>) -> Option<usize> {
    let journal = &session.journal()[..session.played()];
    let last = journal.iter().rposition(|it| it.time <= failure.time && order_in(&it.command).is_some())?;
    let ClusterEvent::MoveFailed { to, .. } = cluster_event_of(&failure.event)? else { return None };
    let resume = &journal[last].command;
    (ends_pause(&journal[drain].command, resume) && fails_back_to(resume, *to)).then_some(last)
}

/// True if the event belongs to the building of the preset.
pub(super) fn is_set_up(session: &Session, event: EventId) -> bool {
    (event.0 as usize) < session.events_at_origin()
}

/// Good news and the blackout of a live migration are traced in the log. A replay would blame them on the earlier failure
/// that made the repair or the move necessary.
fn is_harm(session: &Session, effect: &Effect<'_>, root: Option<Suspect>) -> bool {
    match effect {
        Effect::Outage(outage) => !is_blackout(session, outage),
        Effect::Stall(_) => true,
        Effect::Event(record) => is_trouble(&record.event) || root == Some(Suspect::Failure),
    }
}

/// The log files a change of state as information, even one for the worse.
fn is_trouble(event: &Event) -> bool {
    event.filing().level > Level::Information
        || matches!(
            event,
            Event::Cluster { note: ClusterEvent::GroupState { state: GroupState::Failed, .. }, .. }
        )
}

/// True if an outage is only the last step of a live migration.
pub(super) fn is_blackout(session: &Session, outage: &Impact) -> bool {
    let is_last_copy = |pause: EventId| {
        let steps = chain(session.world(), session.log(), pause);
        let before = steps.get(1).and_then(|step| session.event(step.event.id));
        before.is_some_and(|it| matches!(it.event, Event::SwitchDecided { .. }))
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

pub(super) fn cause_sentence(causes: &[Cause], start: SimTime, caused: Caused<'_>) -> String {
    let with = |part| causes.iter().filter(move |it| it.part == part);
    let mut sentence = direct_cause_sentence(&Vec::from_iter(with(Part::Direct).cloned()), start, caused);
    for (part, result) in
        [(Part::Prolonged, "made the outage longer"), (Part::PlacedRoles, "decided where the roles ran")]
    {
        let earlier = Vec::from_iter(with(part).map(|it| format!("{} at {}", it.clause(), clock(it.time))));
        if !earlier.is_empty() {
            sentence += &format!(" Earlier, {}, which only {result}.", listed(earlier));
        }
    }
    sentence
}

fn direct_cause_sentence(causes: &[Cause], start: SimTime, caused: Caused<'_>) -> String {
    let (first, later) = causes.split_at(causes.partition_point(|cause| cause.time <= start + AT_ONCE));
    let longer = if later.is_empty() {
        String::new()
    } else {
        format!("; it lasted longer because {}", clauses(later))
    };
    let Caused { subject, object, label } = caused;
    match first {
        [] if later.is_empty() => NO_EARLIER_EVENT.to_owned(),
        [] => format!("Its start has no cause in this run{longer}."),
        [only] if only.command.is_none() => format!("{subject} began with this: {}.", only.clause()),
        [one, others @ ..] if others.iter().all(|other| other.sentence == one.sentence) => {
            format!("{label}: {}{longer}.", clauses(first))
        }
        [_, _] => format!("Two things together caused {object}: {}{longer}.", clauses(first)),
        _ => format!("Several things together caused {object}: {}{longer}.", clauses(first)),
    }
}

/// The causes as a list within a sentence. A repeated one is counted.
fn clauses(causes: &[Cause]) -> String {
    let clause = |same: &[Cause]| match same.len() {
        1 => same[0].clause(),
        2 => format!("{} twice", same[0].clause()),
        times => format!("{} {times} times", same[0].clause()),
    };
    listed(causes.chunk_by(|cause, next| cause.sentence == next.sentence).map(clause).collect())
}

/// The events with which the phases of an outage began, and those that prolonged or ended it.
fn turning_points(session: &Session, outage: &Impact) -> Vec<EventId> {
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
fn steps(session: &Session, anchors: &[EventId], without_causes: Option<&Engine<World>>) -> Vec<Step> {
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
const fn is_setting(event: &Event) -> bool {
    matches!(
        event,
        Event::Upkeep(UpkeepEvent::Vm(..) | UpkeepEvent::Trust(..) | UpkeepEvent::Memory(..))
            | Event::DvdSet { .. }
            | Event::DiskLoadSet { .. }
            | Event::NetworkRoleSet { .. }
            | Event::MigrationNetworksSet(_)
    )
}
