//! Puts an [`Answer`] into words. Nothing reads them back.

mod causes;
mod commands;
mod obstacles;
mod remedy;

use lab_kernel::{Record, SimDuration, SimTime};
use lab_session::Session;
use lab_units::map::Map;
use lab_view::availability::Ledger;
use lab_view::events::sentence;
use lab_view::text::span;
use lab_world::Event;

pub(crate) use self::causes::{Caused, cause_sentence, has_several};
use self::causes::{NO_EARLIER_EVENT, clauses, placement_sentence, remark_sentence};
pub(crate) use self::commands::command_sentence;
use self::obstacles::{is_logged, is_of_vlan};
pub(crate) use self::obstacles::{
    obstacle_sentence, obstacle_sentences, slowdown_clause, slowness_sentences,
};
use crate::effect::Effect;
use crate::why::{Evidence, Felt, is_set_up};
use crate::{
    AT_ONCE, Answer, Cause, Impact, Obstacle, Service, State, Story, disk_io, drain, impacts, late, sentences,
};

/// An answer in sentences, in the order in which they are read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Words {
    /// What users felt.
    pub felt: String,
    /// The causes, and then the obstacles and remarks.
    pub cause: String,
    /// The second copy, and lost data.
    pub copies: Option<String>,
    /// What is still wrong.
    pub now: Option<String>,
    pub remedy: Option<String>,
}

/// Where an answer stands, which decides how much it says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// The reader has given only a number or a name, so the words say which event they explain.
    Alone,
    /// The sentence of the event is in sight.
    BelowEvent,
    /// A timeline tells the downtime around it, and the causes.
    InTimeline,
}

impl Answer {
    /// `session` is the run that was asked, at the same moment.
    pub fn words(&self, session: &Session, place: Place) -> Words {
        let record = session.event(self.event).expect("the answer is about an event of this run");
        let (world, Felt { outage, outages, .. }) = (session.world(), &self.impact);
        let networks = late::for_teams(world).map(|it| (it.state)(session, record, self)).unwrap_or_default();
        let said = sentence(world, &record.event);
        let quoted = format!("the event “{}”", said.trim_end_matches('.'));
        let failed_drain = outage.is_none().then(|| drain::failure_sentence(session, &self.steps)).flatten();
        let pause = outages.is_empty().then(|| disk_io::pause_sentence(session, &self.causes)).flatten();
        let is_unfelt = outages.is_empty() && pause.is_none() && place != Place::InTimeline;
        let event = match place {
            _ if failed_drain.is_some() => "the failed drain",
            Place::BelowEvent => "it",
            _ => &quoted,
        };
        let unrelated = is_unfelt.then(|| unrelated_sentence(session, event)).flatten();
        let context = Context {
            session,
            answer: self,
            record,
            place,
            said: &said,
            quoted: &quoted,
            has_pause: pause.is_some(),
            has_failed_drain: failed_drain.is_some(),
            is_unfelt,
            has_other_downtime: unrelated.is_some(),
        };
        let is_told = |it: &Obstacle| {
            is_logged(it) && !self.causes.is_empty()
                || is_of_vlan(it) && (networks.past.is_some() || !networks.present.is_empty())
        };
        let obstacles = obstacle_sentences(
            world,
            &Vec::from_iter(self.obstacles.iter().copied().filter(|it| !is_told(it))),
        );
        // The state of the networks tells of slowed storage in more detail.
        let slowing = self
            .obstacles
            .iter()
            .filter(|it| !networks.slowed_storage || !matches!(it, Obstacle::SlowDisk { .. }));
        let slowness = slowness_sentences(world, &Vec::from_iter(slowing.copied()));
        let is_only_slow = is_unfelt
            && self.obstacles.iter().any(|it| it.goal().is_some() || matches!(it, Obstacle::SlowDisk { .. }))
            && (self.causes.is_empty() || matches!(record.event, Event::DiskLoadSet { .. }));
        let mut cause = match obstacles {
            None if is_only_slow && slowness.is_some() => Vec::new(),
            Some(obstacles) if self.causes.is_empty() => vec![format!("The cause: {obstacles}")],
            _ => [context.cause()].into_iter().chain(obstacles.filter(|_| failed_drain.is_none())).collect(),
        };
        cause.extend(further_causes_sentence(session, &self.impact));
        cause.extend(networks.past.map(|it| format!("The state at that time: {it}")));
        cause.extend(self.remarks.iter().filter_map(|it| remark_sentence(session, self, it)));
        let further = [
            placement_sentence(session, self),
            drain::no_owner_sentence(session, self),
            failed_drain,
            drain::quick_move_sentence(session, self),
            slowness,
            apart_sentence(&self.impact.apart),
            total_sentence(session, outages).filter(|_| place != Place::InTimeline),
        ];
        let stall = || disk_io::stall_sentence(session, |_, it| disk_io::may_stall(session, record, it));
        let felt = (networks.slowed_storage && outages.is_empty())
            .then(|| "No VM went down, but disk I/O was slowed.".to_owned())
            .or(pause)
            .or(unrelated)
            .or_else(|| is_unfelt.then(stall)?)
            .or_else(|| {
                (is_unfelt || !outages.is_empty()).then(|| sentences::impact_sentence(world, outages))
            });
        let ongoing = outage.as_ref().and_then(|outage| sentences::ongoing_sentence(world, outage));
        Words {
            felt: felt.unwrap_or_default(),
            cause: joined(cause.into_iter().chain(further.into_iter().flatten())),
            copies: (!self.findings.is_empty())
                .then(|| (crate::sites::hooks().sentences)(world, &self.findings)),
            now: Some(joined(ongoing.into_iter().chain(networks.present))).filter(|it| !it.is_empty()),
            remedy: self.remedy.as_ref().map(|it| remedy::sentence(world, it)),
        }
    }
}

pub(crate) fn joined(sentences: impl IntoIterator<Item = String>) -> String {
    Vec::from_iter(sentences.into_iter().map(|it| it.trim().to_owned()).filter(|it| !it.is_empty())).join(" ")
}

/// What the sentence about the causes has to fit.
struct Context<'a> {
    session: &'a Session,
    answer: &'a Answer,
    record: &'a Record<Event>,
    place: Place,
    /// The sentence of the event, and the same as a quotation.
    said: &'a str,
    quoted: &'a str,
    /// The sentence before tells a pause of the disk I/O.
    has_pause: bool,
    has_failed_drain: bool,
    /// The sentence before says that users felt nothing of the event.
    is_unfelt: bool,
    /// That sentence also says that there was other downtime, and names the event to do so.
    has_other_downtime: bool,
}

impl Context<'_> {
    fn cause(&self) -> String {
        let Self { session, answer, record, place, said, .. } = *self;
        let start = answer.impact.outage.as_ref().map_or(record.time, Impact::from);
        let is_the_event =
            answer.causes.iter().all(|it| it.command.is_some() && it.is_described_by(session, record.id));
        match self.caused() {
            _ if answer.causes.is_empty() => self.without_cause(start).to_owned(),
            _ if place == Place::InTimeline => String::new(),
            _ if is_the_event && self.has_other_downtime => {
                "A command caused that event directly.".to_owned()
            }
            _ if is_the_event && self.is_unfelt => format!("{said} A command caused that directly."),
            Caused::Event if place == Place::Alone && (!self.has_other_downtime || self.has_failed_drain) => {
                format!("{said} {}", cause_sentence(session, &answer.causes, start, Caused::Event))
            }
            caused => cause_sentence(session, &answer.causes, start, caused),
        }
    }

    fn caused(&self) -> Caused<'_> {
        let (session, Answer { causes, impact, .. }) = (self.session, self.answer);
        let this_event = if self.has_failed_drain { Caused::Drain } else { Caused::Named(self.quoted) };
        // Without a command there is no replay, and an outage is told only because it was in progress.
        let comes_later = |it: &Cause| {
            it.command.is_none() && impact.outages.iter().all(|outage| outage.from() + AT_ONCE < it.time)
        };
        match self.has_failed_drain {
            _ if self.is_unfelt && !self.has_other_downtime && has_several(session, causes) => this_event,
            _ if self.is_unfelt || !self.has_pause && causes.iter().all(comes_later) => Caused::Event,
            true if causes.iter().all(|it| it.is_setting(session)) => Caused::Drain,
            true if !impact.outages.is_empty() => Caused::Named("the drain to fail"),
            // "It" would read as the downtime, for which one of the causes may have been enough.
            _ if !impact.fits_causes => this_event,
            _ if impact.other_causes.is_empty() => Caused::It,
            _ => Caused::PartOfIt,
        }
    }

    fn without_cause(&self, start: SimTime) -> &'static str {
        let (session, is_from_set_up) = (self.session, self.answer.evidence == Evidence::SetUp);
        if is_from_set_up && is_set_up(session, self.record.id) {
            "This is part of the lab's set-up."
        } else if session.log().sealed() > 0 && (is_from_set_up || start <= session.origin()) {
            "The cause happened before the lesson began. The events show what Windows logged at that time."
        } else if is_from_set_up {
            "The log shows no cause since the lab was set up."
        } else if Effect::Event(self.record).is_failed_move() {
            "No earlier failure caused this."
        } else {
            NO_EARLIER_EVENT
        }
    }
}

fn further_causes_sentence(session: &Session, impact: &Felt) -> Option<String> {
    let whose = impact.only_for.as_ref().map(|it| format!(" of {}", sentences::Subject::of(it.iter()).names));
    let causes = Some(&impact.other_causes).filter(|it| !it.is_empty())?;
    Some(format!(
        "The downtime{} also happened because {}.",
        whose.unwrap_or_default(),
        clauses(session, causes)
    ))
}

fn apart_sentence(apart: &[Impact]) -> Option<String> {
    let (lost, who) = (span(apart.iter().map(Impact::lost).max()?), sentences::Subject::of(apart.iter()));
    let (up_to, name) = (who.either("", "up to "), &apart[0].name);
    Some(format!(
        "{} had {up_to}{lost} of downtime too, perhaps from only some of these causes. Ask about {name} for details.",
        who.names
    ))
}

/// An answer covers one outage of each VM or service, which could be taken for all of its downtime.
fn total_sentence(session: &Session, felt: &[Impact]) -> Option<String> {
    let told: Map<Service, SimDuration> = felt.iter().map(|it| (it.who, it.lost())).collect();
    let mut all =
        impacts(session.world(), session.log(), &mut Ledger::default(), session.origin(), session.now());
    all.retain(|it| {
        told.get(&it.who).is_some_and(|told| it.lost() > *told && span(it.lost()) != span(*told))
    });
    sentences::total_sentence(&all)
}

/// "Users had no downtime" reads as a verdict on the whole run, so this replaces it if there was other downtime.
fn unrelated_sentence(session: &Session, event: &str) -> Option<String> {
    let mut others = Story::since(session, &mut Ledger::default(), session.origin()).impacts;
    others.retain(|it| !it.lost().is_zero() || it.state.is_some_and(State::is_lost));
    let names = sentences::Subject::of(others.iter()).names;
    (!others.is_empty())
        .then(|| format!("No downtime began with {event}, although {names} had downtime at another time."))
}
