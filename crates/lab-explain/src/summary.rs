//! A story in brief, as the row under the picture shows it.

use lab_kernel::{EventId, SimTime};
use lab_session::Session;
use lab_units::HostId;
use lab_units::map::Map;
use lab_view::availability::Reason;
use lab_view::cluster::{Standing, votes};
use lab_view::events::{is_hidden, sentence};
use lab_view::mark::Mark;
use lab_view::service::{cause_clause, down_clause};
use lab_view::text::span;
use lab_world::event::{Level, VmStop};
use lab_world::fault::{Fault, FaultTarget};
use lab_world::service::OutageCause;
use lab_world::state::Power;
use lab_world::{Command, Event, World};

use super::outage::{self, Wait};
use super::render::command_sentence;
use super::sentences::{self, Group, Subject, exact_reason};
use super::why::subject;
use super::{Impact, Phase, Segment, Service, State, Story};

/// The row has no room for more.
const MAX_FURTHER_TRIGGERS: usize = 3;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    pub mark: Mark,
    /// What matters most to users.
    pub headline: String,
    /// The reason, and whatever else users feel. It may be empty.
    pub detail: String,
    /// The phases of what the headline is about.
    pub segments: Vec<Segment>,
    /// The event that "Why?" explains.
    pub event: Option<EventId>,
    /// When the cluster stops waiting for a lost node.
    pub deadline: Option<SimTime>,
}

impl Summary {
    /// A summary that has only words.
    pub fn new(mark: Mark, headline: impl Into<String>, detail: impl Into<String>) -> Self {
        let (headline, detail) = (headline.into(), detail.into());
        Self { mark, headline, detail, segments: Vec::new(), event: None, deadline: None }
    }

    /// The first sentence of a text is the headline, and the others are the detail.
    pub fn of_text(mark: Mark, text: &str) -> Self {
        let (headline, detail) = text.split_at(text.find(". ").map_or(text.len(), |at| at + 1));
        Self::new(mark, headline, detail.trim())
    }

    /// Adds sentences to the detail.
    #[must_use]
    pub(crate) fn followed_by(mut self, sentences: impl IntoIterator<Item = String>) -> Self {
        let all: Vec<String> =
            [self.detail].into_iter().chain(sentences).filter(|it| !it.is_empty()).collect();
        self.detail = all.join(" ");
        self
    }

    pub(super) fn says(&self, sentence: &str) -> bool {
        self.headline.contains(sentence) || self.detail.contains(sentence)
    }
}

impl Story {
    /// The story in brief, led by its worst impact; `None` if users felt nothing.
    pub fn summary(&self, session: &Session) -> Option<Summary> {
        let mut groups = sentences::by_group(session.world(), &self.impacts);
        let rank = |Group { worst, .. }: &Group<'_>| {
            (
                // A save on request counts as lost until it is done.
                worst.state.is_some_and(State::is_lost) && mark_of(session, worst) != Mark::Off,
                matches!(worst.who, Service::Application(_)),
                worst.lost(),
            )
        };
        let lead = groups.remove((0..groups.len()).rev().max_by_key(|at| rank(&groups[*at]))?);
        let (impact, wait) = (lead.worst, outage::wait_for_node(session, lead.worst));
        let mark = mark_of(session, impact);
        let words = Summary::of_text(mark, &lead.text);
        let (headline, reason) = match (wait, impact.state) {
            (Some(wait), _) => wait_words(session, impact, words.headline, wait),
            (None, None) => (words.headline, downtime_sentence(impact, lead.is_mixed)),
            (None, Some(State::Service(cause))) => (
                format!("{}.", down_clause(&impact.name, impact.last_percent())),
                format!("Clients cannot use {} because {}.", impact.name, cause_clause(cause)),
            ),
            (None, Some(State::Vm(_))) => (words.headline, words.detail),
        };
        let summary = Summary {
            segments: if mark == Mark::Off || is_requested(impact) {
                Vec::new()
            } else {
                outage::segments(session, impact)
            },
            event: event_to_explain(session, impact),
            deadline: wait.map(|wait| wait.until).or(self.deadline),
            ..Summary::new(mark, headline, describe_triggers(session, impact, &self.impacts))
        };
        let obstacle =
            crate::late::for_teams(session.world()).and_then(|it| (it.why_cut_off)(session, impact));
        Some(
            summary
                .followed_by([obstacle.unwrap_or(reason)])
                .followed_by(
                    impact.state.and_then(|_| sentences::obstacle_of_service(session.world(), impact)),
                )
                .followed_by(groups.into_iter().map(|group| group.text)),
        )
    }
}

fn is_requested(impact: &Impact) -> bool {
    impact.state.is_some_and(|it| !it.is_lost())
}

fn mark_of(session: &Session, impact: &Impact) -> Mark {
    let state = match (impact.who, impact.state) {
        (Service::Vm(vm), Some(State::Vm(reason))) => {
            Some(State::Vm(exact_reason(session.world(), vm, reason)))
        }
        (_, state) => state,
    };
    match state {
        None => Mark::Ok,
        Some(State::Vm(Reason::Restart)) if is_requested(impact) => Mark::Moving,
        Some(State::Vm(Reason::LastCopy | Reason::SavedToMove | Reason::StoppedToMove)) => Mark::Moving,
        Some(state) if state.is_lost() => Mark::Bad,
        Some(_) => Mark::Off,
    }
}

/// "Why?" explains the whole outage only for an event of the VM or service itself, not for one of its node.
fn event_to_explain(session: &Session, impact: &Impact) -> Option<EventId> {
    let events: Vec<EventId> = impact.outages().next_back()?.phases.iter().map(|phase| phase.event).collect();
    let is_own = |id: &&EventId| {
        session.event(**id).and_then(|it| subject(session.world(), &it.event)) == Some(impact.who)
    };
    events.iter().rfind(is_own).or(events.last()).copied()
}

/// Where the time of an outage went.
fn downtime_sentence(impact: &Impact, is_mixed: bool) -> String {
    if is_mixed {
        format!("{}.{}", sentences::own_phases(impact), sentences::requested_stop(impact))
    } else if impact.is_only(Reason::LastCopy) {
        "A live migration pauses a VM only for the last copy and the handover to the other host.".to_owned()
    } else if impact.is_only(Reason::SavedToMove) {
        "A quick migration saves the memory of a VM to disk, and then restores it.".to_owned()
    } else {
        format!("This includes {}.{}", sentences::phase_times(impact), sentences::requested_stop(impact))
    }
}

/// The headline and the reason while the cluster waits for a node.
fn wait_words(session: &Session, impact: &Impact, state: String, wait: Wait) -> (String, String) {
    let world = impact.about(session.world());
    let (host, period) = (world.host_name(wait.host), span(wait.period));
    let votes = votes(&world).filter(|it| it.total().0 > 1 && it.standing == Standing::Quorate);
    let has = votes.map(|it| format!("has {}, and ", it.fraction())).unwrap_or_default();
    let headline = match impact.state {
        Some(State::Vm(Reason::NodeLost)) => format!("{state} The cluster is waiting for {host}."),
        _ => state,
    };
    (headline, format!("The cluster {has}gives {host} up to {period} to come back."))
}

/// VMs that are down together may have gone down one host after another. The first failure must not stand for all.
fn describe_triggers(session: &Session, worst: &Impact, all: &[Impact]) -> String {
    let Some((first, mut named)) = describe_trigger(session, worst) else { return String::new() };
    let alike = all.iter().filter(|it| it.state == worst.state && it.from() != worst.from());
    let by_start = Map::from_iter(alike.map(|it| (it.from(), it)));
    let mut sentences = vec![first];
    for (said, hosts) in
        by_start.values().take(MAX_FURTHER_TRIGGERS).filter_map(|it| describe_trigger(session, it))
    {
        sentences.extend(Some(said).filter(|it| !sentences.contains(it)));
        named.extend(hosts);
    }
    if worst.state == Some(State::Vm(Reason::QuorumLost)) {
        sentences.extend(other_offline_nodes_sentence(&worst.about(session.world()), &named));
    }
    sentences.join(" ")
}

/// A node without VMs begins no outage, but its vote is missing too.
fn other_offline_nodes_sentence(world: &World, named: &[HostId]) -> Option<String> {
    let off = world.node_hosts().filter(|host| world.hosts[*host].power == Power::Off);
    let (told, others): (Vec<_>, Vec<_>) = off.partition(|host| named.contains(host));
    let subject = Subject::named(others.iter().map(|host| &world.hosts[*host].name).collect(), "other nodes");
    (!told.is_empty() && !others.is_empty())
        .then(|| format!("{} {} off too.", subject.names, subject.either("is", "are")))
}

/// The failure that began an ongoing outage, if both fall into one instant, and the hosts that it struck. Any other cause
/// needs a replay to be certain.
fn describe_trigger(session: &Session, impact: &Impact) -> Option<(String, Vec<HostId>)> {
    let outage = impact.outages().next_back().filter(|outage| outage.state.is_some())?;
    // The failure of a network does not explain a missing disk, and neither explains a lost host.
    let lack = |it: &Phase| {
        let of_network =
            matches!(it.state, State::Vm(Reason::Unreachable) | State::Service(OutageCause::CutOff));
        (of_network, matches!(it.state, State::Vm(Reason::NoDisk) | State::Service(OutageCause::NoStorage)))
    };
    // A host that is still off stays the reason why its VMs have not run since.
    let is_of_dead_host = matches!(
        session.event(outage.phases.first()?.event)?.event,
        Event::VmStopped { host, why: VmStop::HostLost, .. } if session.world().hosts.get(host).is_some_and(|it| it.power == Power::Off)
    );
    let present =
        outage.phases.chunk_by(|a, b| lack(a) == lack(b) || is_of_dead_host && !lack(b).0).next_back()?;
    let first = session.event(present.first()?.event)?;
    let causes = std::iter::successors(Some(first), |record| session.event(record.cause?));
    let root =
        causes.skip(1).last().filter(|root| root.time == first.time && !is_hidden(session.log(), root))?;
    // One command can cut the power of several hosts, and each has its own event.
    let at_once = session.journal()[..session.played()].iter().filter(|entry| entry.time == root.time);
    for command in at_once.map(|entry| entry.command.inner()) {
        if let (Command::CutPower(hosts), Event::PowerCut(host)) = (command, &root.event)
            && hosts.contains(host)
        {
            return Some((command_sentence(session.world(), command)?, hosts.clone()));
        }
    }
    let target = match root.event {
        Event::PowerCut(host) | Event::FaultInjected(Fault { target: FaultTarget::Host(host), .. }) => {
            vec![host]
        }
        _ => Vec::new(),
    };
    (root.event.filing().level > Level::Information).then(|| (sentence(session.world(), &root.event), target))
}
