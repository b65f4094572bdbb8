//! The sentences about several causes.

use lab_cluster::ClusterEvent;
use lab_kernel::SimTime;
use lab_session::Session;
use lab_view::availability::Reason;
use lab_view::events::sentence;
use lab_view::text::{listed, span};
use lab_world::Event;

use crate::chain::root_cause;
use crate::named::clock;
use crate::why::{Remark, lacks_storage, subject};
use crate::{AT_ONCE, Answer, Cause, Part, State};

pub(super) const NO_EARLIER_EVENT: &str = "No earlier event in the log explains this one.";

/// How the sentence about the causes refers to their effect.
#[derive(Clone, Copy)]
pub(crate) enum Caused<'a> {
    /// The sentence before has told the effect.
    It,
    /// The same, and further causes of the downtime follow.
    PartOfIt,
    /// The sentence before has said that users felt nothing of it.
    Event,
    /// By these words, because "it" would read as the downtime.
    Named(&'a str),
    Drain,
}

impl<'a> Caused<'a> {
    /// As a subject, as an object, and before a single cause.
    const fn words(self) -> [&'a str; 3] {
        match self {
            Self::It => ["It", "it", "The cause"],
            Self::PartOfIt => ["It", "it", "One cause"],
            Self::Event => ["The event", "the event", "The cause of the event"],
            Self::Named(object) => ["It", object, "The cause"],
            Self::Drain => ["The failed drain", "the failed drain", "The cause of the failed drain"],
        }
    }
}

pub(crate) fn cause_sentence(
    session: &Session,
    causes: &[Cause],
    start: SimTime,
    caused: Caused<'_>,
) -> String {
    let with = |part| Vec::from_iter(causes.iter().copied().filter(|it| it.part == part));
    let mut sentence = direct_cause_sentence(session, &with(Part::Direct), start, caused);
    if let redundant @ [_, ..] = &with(Part::Redundant)[..] {
        sentence +=
            &format!(" In addition, {}, which would have had the same effect.", clauses(session, redundant));
    }
    if let later @ [_, ..] = &with(Part::ChangedCourse)[..] {
        sentence +=
            &format!(" Meanwhile {}, which changed the course of the outage.", clauses(session, later));
    }
    for (part, result) in
        [(Part::Prolonged, "made the outage longer"), (Part::PlacedRoles, "decided where the roles ran")]
    {
        let earlier = Vec::from_iter(
            with(part).iter().map(|it| format!("{} at {}", it.clause(session), clock(it.time))),
        );
        if !earlier.is_empty() {
            sentence += &format!(" Earlier, {}, which only {result}.", listed(earlier));
        }
    }
    sentence
}

fn direct_cause_sentence(session: &Session, causes: &[Cause], start: SimTime, caused: Caused<'_>) -> String {
    let (first, later) = causes.split_at(causes.partition_point(|cause| cause.time <= start + AT_ONCE));
    let longer = if later.is_empty() {
        String::new()
    } else {
        format!(" It lasted longer because {}.", clauses(session, later))
    };
    let ([subject, object, label], all) = (caused.words(), clauses(session, first));
    match first {
        [] if later.is_empty() => NO_EARLIER_EVENT.to_owned(),
        [] => format!("The original cause is not in this run.{longer}"),
        [only] if only.command.is_none() => format!("{subject} began when {all}."),
        _ if !has_several(session, first) => format!("{label}: {all}.{longer}"),
        [_, _] => format!("Two things together caused {object}: {all}.{longer}"),
        _ => format!("Several things together caused {object}: {all}.{longer}"),
    }
}

/// False for one thing that happened several times.
pub(crate) fn has_several(session: &Session, causes: &[Cause]) -> bool {
    causes.windows(2).any(|pair| !is_repeat(session, &pair[0], &pair[1]))
}

fn is_repeat(session: &Session, one: &Cause, next: &Cause) -> bool {
    one.clause(session) == next.clause(session)
}

/// The causes as a list within a sentence. A repeated one is counted.
pub(super) fn clauses(session: &Session, causes: &[Cause]) -> String {
    let clause = |same: &[Cause]| match same.len() {
        1 => same[0].clause(session),
        2 => format!("{} twice", same[0].clause(session)),
        times => format!("{} {times} times", same[0].clause(session)),
    };
    let all = Vec::from_iter(causes.chunk_by(|cause, next| is_repeat(session, cause, next)).map(clause));
    // Without the comma, "a drain of N2 and N1 lost power" would read as one clause.
    match &all[..] {
        [earlier @ .., last] if !earlier.is_empty() => format!("{}, and {last}", earlier.join(", ")),
        _ => all.concat(),
    }
}

pub(super) fn remark_sentence(session: &Session, answer: &Answer, remark: &Remark) -> Option<String> {
    Some(match remark {
        Remark::BrokenSave(cause) => {
            format!("The save or restore did not finish, because {}.", cause.clause(session))
        }
        Remark::AwaitedNode(cause, wait) => format!(
            "Meanwhile {}. The cluster came back without that node, and {} did not start until {} later.",
            cause.clause(session),
            answer.impact.outage.as_ref()?.name,
            span(*wait)
        ),
        Remark::LostVotes(causes) => {
            format!("Quorum was also lost because {}.", clauses(session, causes))
        }
        Remark::Quarantine(event) => format!(
            "The log also says: “{}” The cluster moves all roles off a quarantined node.",
            sentence(session.world(), &session.event(*event)?.event)
        ),
        Remark::ForcedQuorum(cause) => format!("At {}, {}.", clock(cause.time), cause.clause(session)),
    })
}

/// A failure that is long over can be a cause only because it moved the role. Unexplained, that reads as a double failure.
pub(super) fn placement_sentence(session: &Session, answer: &Answer) -> Option<String> {
    let (world, log, outage) = (session.world(), session.log(), answer.impact.outage.as_ref()?);
    // The quorum or a shared volume is lost for every node, so it does not matter where the role was.
    let is_anywhere = !world.csvs.is_empty() && lacks_storage(outage)
        || outage.phases.first().is_some_and(|it| it.state == State::Vm(Reason::QuorumLost));
    let first = answer.causes.first().filter(|_| {
        answer.causes.iter().filter(|it| it.part != Part::Redundant).count() > 1 && !is_anywhere
    })?;
    // If the outage also waited for a pool, the move would pass for all that the first cause did.
    let awaits_pool =
        world.spaces().is_some() && outage.phases.iter().any(|it| it.state == State::Vm(Reason::NoDisk));
    if awaits_pool && first.part == Part::Direct {
        return None;
    }
    let before = log.iter_from(first.event?.0 as usize).take_while(|it| it.time < outage.from());
    let moves =
        before.filter(|it| matches!(it.event, Event::Cluster { note: ClusterEvent::GroupOwner { .. }, .. }));
    let last = moves.filter(|it| subject(world, &it.event) == Some(outage.who)).last()?;
    (Some(root_cause(world, log, last.id)?.id) == first.event).then(|| {
        let (ago, moved) = (span(outage.from().since(first.time)), sentence(world, &last.event));
        if answer.causes.iter().any(|it| it.part != Part::Direct) {
            format!("At {}, {moved}", clock(last.time))
        } else {
            format!("The first cause came {ago} earlier. Because of it, {moved}")
        }
    })
}
