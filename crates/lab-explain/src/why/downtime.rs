//! Which downtime belongs to the explanation of an event, and which does not.

use std::cmp::Reverse;

use lab_kernel::{Engine, Record, SimDuration, SimTime};
use lab_session::Session;
use lab_units::map::{Map, Set};
use lab_view::availability::{Ledger, Reason};
use lab_world::service::OutageCause;
use lab_world::{Event, World};

use super::{commands_of, find_causes, is_blackout, is_harm, trace_root};
use crate::action::suspect;
use crate::chain::root_cause;
use crate::effect::Effect;
use crate::impact::drop_members;
use crate::replay::Trials;
use crate::{Cause, Impact, Part, Service, State, impacts};

/// How long after an event the run is compared with one without its causes. It covers an isolation and the restart after it.
const WATCHED: SimDuration = SimDuration::from_secs(600);
/// Of the outages that begin after that, this many are asked for their own causes. Those of one moment count once.
const MAX_LATE: usize = 8;
/// An earlier cause is tested on this many outages, because each test reads the log.
const MAX_COMPARED: usize = 16;

/// What users felt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Felt {
    /// The outage that the event belongs to.
    pub outage: Option<Impact>,
    /// That outage, or else one of each VM or service that the causes of the event have hit.
    pub outages: Vec<Impact>,
    /// The outages for which some of the causes were enough, if those in `outages` needed all.
    pub(crate) apart: Vec<Impact>,
    /// The causes of the outages that are not causes of the event.
    pub(crate) other_causes: Vec<Cause>,
    /// The outages that those explain, unless they explain all.
    pub(crate) only_for: Option<Vec<Impact>>,
    /// False if the outages did not need all causes of the event.
    pub(crate) fits_causes: bool,
}

impl Felt {
    pub(super) fn only(outage: Option<Impact>) -> Self {
        let outages = Vec::from_iter(outage.clone());
        Self {
            outage,
            outages,
            apart: Vec::new(),
            other_causes: Vec::new(),
            only_for: None,
            fits_causes: true,
        }
    }

    /// For an event that is no part of an outage. It also returns the run without the causes.
    pub(super) fn around(
        session: &Session,
        trials: &mut Trials<'_>,
        record: &Record<Event>,
        causes: &[Cause],
    ) -> (Self, Option<Engine<World>>) {
        let commands = commands_of(causes);
        let without_causes = trials.without(&commands, record.time + WATCHED).map(|replay| replay.engine);
        let compared = without_causes.as_ref().map_or(record.time, Engine::now);
        let after = before_next_suspect(session, record, &commands).map_or(compared, |it| it.min(compared));
        let mut felt = impacts_around(session, record, causes, without_causes.as_ref(), after);
        let mut other_causes = add_late_outages(session, trials, causes, after, &mut felt);
        drop_members(session.world(), &mut felt);
        let (fits_causes, apart) = keep_joint_outages(session, trials, causes, &mut felt);
        if other_causes.is_empty() && !commands.is_empty() {
            other_causes = further_causes(session, trials, &commands, &felt).unwrap_or_default();
        }
        // A lost volume may have needed a second cause, even if the VMs of the lost host did not.
        let starved: Vec<Impact> = felt.iter().filter(|it| lacks_storage(it)).cloned().collect();
        let is_partial = other_causes.is_empty() && !commands.is_empty() && starved.len() < felt.len();
        if is_partial {
            other_causes = further_causes(session, trials, &commands, &starved).unwrap_or_default();
        }
        let only_for = is_partial.then_some(starved);
        (Self { outage: None, outages: felt, apart, other_causes, only_for, fits_causes }, without_causes)
    }
}

/// Whether any outage needed all these causes. If so, takes the others out, because their times would be blamed on all.
fn keep_joint_outages(
    session: &Session,
    trials: &mut Trials<'_>,
    causes: &[Cause],
    felt: &mut Vec<Impact>,
) -> (bool, Vec<Impact>) {
    if causes.len() < 2 || felt.is_empty() {
        return (true, Vec::new());
    }
    let mut needs_all = |outage: &Impact| {
        !is_blackout(session, outage)
            && trials.causes(&Effect::Outage(outage), None).is_some_and(|own| {
                causes.iter().all(|it| it.commands().any(|at| commands_of(&own).contains(&at)))
            })
    };
    // Outages that began alike share one answer, because each answer costs replays.
    let (mut known, start) = (Vec::new(), |it: &Impact| (it.from(), it.phases[0].state));
    for outage in felt.iter() {
        if known.len() < MAX_LATE && known.iter().all(|(its, _)| *its != start(outage)) {
            known.push((start(outage), needs_all(outage)));
        }
    }
    let has_joint = known.iter().any(|(_, is_joint)| *is_joint);
    (has_joint, felt.extract_if(.., |it| has_joint && known.contains(&(start(it), false))).collect())
}

/// The other commands that the outages needed, such as the first of two power cuts, or that prolonged the worst one.
fn further_causes(
    session: &Session,
    trials: &mut Trials<'_>,
    commands: &[usize],
    felt: &[Impact],
) -> Option<Vec<Cause>> {
    let worst = Effect::Outage(felt.iter().max_by_key(|it| severity(it))?);
    let mut own = is_harm(session, &worst, None).then(|| trials.causes(&worst, None))??;
    own.retain(|cause| cause.part != Part::Redundant && cause.commands().all(|it| !commands.contains(&it)));
    // An old drain is a cause only for the VM that it brought to the host.
    let sample = || felt.iter().take(MAX_COMPARED);
    let end = sample().map(Impact::until).max()?;
    own.retain(|cause| {
        if cause.time > worst.start() {
            return true;
        }
        let run = trials.without(&commands_of(&[*cause]), end);
        run.is_some_and(|run| !sample().any(|it| Effect::Outage(it).occurs_in(session, &run.engine)))
    });
    Some(own)
}

/// The worst outage of each VM or service that the causes of an event brought about. Without a replay, the one that was
/// in progress at the event.
fn impacts_around(
    session: &Session,
    record: &Record<Event>,
    causes: &[Cause],
    without_causes: Option<&Engine<World>>,
    last_start: SimTime,
) -> Vec<Impact> {
    let read = |world, log, since, now| impacts(world, log, &mut Ledger::default(), since, now);
    // A cause that only placed the roles had outages of its own, which are long over.
    let since = causes
        .iter()
        .find(|it| it.part != Part::PlacedRoles)
        .filter(|_| without_causes.is_some())
        .map_or(record.time, |cause| cause.time);
    let end = without_causes.map_or(record.time, Engine::now);
    let anyway = without_causes.map_or_else(Vec::new, |run| read(run.model(), run.log(), since, end));
    let anyway: Map<Service, &Impact> = anyway.iter().map(|impact| (impact.who, impact)).collect();
    let is_new = |outage: &Impact| {
        let (from, until) = (outage.from().max(since), outage.until().min(end));
        let other = anyway.get(&outage.who);
        // A later command that would have had the same effect does not excuse the causes.
        let root = || root_cause(session.world(), session.log(), outage.phases[0].event);
        from <= until
            && (other.is_none_or(|other| other.time(from, until, |_| true) * 2 < until.since(from))
                || root().is_some_and(|root| causes.iter().any(|it| it.event == Some(root.id))))
    };
    let all = read(session.world(), session.log(), since, session.now());
    // The log tells whose blackout it is, so it may begin after the next command.
    let is_in_time = |it: &Impact| it.from() <= last_start || is_blackout(session, it);
    let longest = |impact: &Impact| {
        let caused = impact
            .outages()
            .filter(|it| is_new(it) && is_in_time(it) && !is_only_shifted(session, causes, it));
        caused.min_by_key(|it| Reverse(severity(it)))
    };
    all.iter().filter_map(longest).collect()
}

/// The last moment before the next command that could cause an outage of its own.
fn before_next_suspect(session: &Session, record: &Record<Event>, causes: &[usize]) -> Option<SimTime> {
    let mut later = session.journal()[..session.played()].iter().skip(causes.iter().max()? + 1);
    let next = later.find(|entry| entry.time >= record.time && suspect(&entry.command).is_some())?;
    Some(SimTime::from_nanos(next.time.as_nanos().saturating_sub(1)))
}

/// Whether it began so, or right after a live migration. A VM of a lost host may have to wait for its storage later.
pub(crate) fn lacks_storage(outage: &Impact) -> bool {
    let first = outage.phases.iter().map(|it| it.state).find(|it| *it != State::Vm(Reason::LastCopy));
    matches!(first, Some(State::Vm(Reason::NoDisk) | State::Service(OutageCause::NoStorage)))
}

fn severity(outage: &Impact) -> (bool, SimDuration) {
    (outage.state.is_some_and(State::is_lost), outage.lost())
}

/// True for the blackout of a live migration that another command began. The causes have only changed its time.
fn is_only_shifted(session: &Session, causes: &[Cause], outage: &Impact) -> bool {
    !causes.is_empty()
        && is_blackout(session, outage)
        && trace_root(session, outage.phases[0].event)
            .and_then(|root| root.command)
            .is_some_and(|own| causes.iter().all(|it| it.command != Some(own)))
}

/// Takes the later, worse outages whose own explanation names one of these causes, and returns their other causes.
/// A longer comparison of the runs would blame a move for whatever strikes the new host hours later.
fn add_late_outages(
    session: &Session,
    trials: &mut Trials<'_>,
    causes: &[Cause],
    after: SimTime,
    felt: &mut Vec<Impact>,
) -> Vec<Cause> {
    let mut others = Vec::new();
    if causes.is_empty() || after >= session.now() {
        return others;
    }
    let all = impacts(session.world(), session.log(), &mut Ledger::default(), after, session.now());
    let mut late: Vec<Impact> = all.iter().flat_map(Impact::outages).collect();
    late.retain(|it| it.from() > after && !it.lost().is_zero());
    for _ in 0..MAX_LATE {
        let known: Map<Service, &Impact> = felt.iter().map(|impact| (impact.who, impact)).collect();
        late.retain(|it| known.get(&it.who).is_none_or(|known| severity(known) < severity(it)));
        let Some(first) = late.iter().map(|it| it.phases[0]).min_by_key(|phase| phase.from) else { break };
        let Some(record) = session.event(first.event) else { break };
        let alike: Vec<Impact> =
            late.extract_if(.., |it| it.from() == first.from && it.phases[0].state == first.state).collect();
        let mut own = find_causes(session, trials, record, alike.first()).causes;
        if own.iter().any(|cause| causes.contains(cause)) {
            own.retain(|cause| !causes.contains(cause) && !others.contains(cause));
            others.extend(own);
            let replaced: Set<Service> = alike.iter().map(|it| it.who).collect();
            felt.retain(|it| !replaced.contains(&it.who));
            felt.extend(alike);
        }
    }
    others
}
