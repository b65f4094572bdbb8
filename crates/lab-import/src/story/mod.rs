//! The story of an incident: what the facts prove, what they only suggest, and what is missing.
//!
//! `timeline` turns the facts into intervals: absences, pauses, losses of quorum and stops of roles. `causes` then goes
//! through the layers, from the nodes up to the roles, and makes a cause of each symptom that the table in `rules` does not
//! explain. `order` sorts the causes. No decision reads a sentence.

mod absence;
mod causes;
mod copies;
mod incident;
mod json;
mod layers;
mod leads;
#[cfg(test)]
mod log_tests;
mod missing;
mod node_causes;
mod nodes;
mod order;
mod pauses;
mod quorum;
mod reasons;
mod remarks;
mod roles;
mod rules;
mod targets;
#[cfg(test)]
mod tests;
mod timeline;

pub use absence::{Absence, Exit};
pub use incident::{Harm, Incident, incidents};
pub use leads::Lead;
pub(crate) use nodes::Nodes;
pub use quorum::Quorum;
pub use roles::Outcome;

// All parts of the story share these names.
use std::collections::{BTreeMap, BTreeSet};

use Confidence::{Likely, Shown};
use lab_text::listed;
use layers::{Burst, MOVES, NETWORK, ROLES, STORAGE, is_of_witness};
use timeline::{
    AWAY_MAX, BACK, BOOT, DETECTION, EPISODE, Entry, HOUR, KEPT_OUT, QUIET, SHUTDOWN, Timeline, UNHEARD,
    WITNESS_AWAY, distinct, is_within, text,
};

use crate::Findings;
use crate::events::FactKind::{self, *};
use crate::events::{Kinds, Search, Time};
use crate::inventory::{Inventory, Kind};

/// How well the evidence supports something.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Confidence {
    /// The evidence proves it.
    Shown,
    /// The evidence only suggests it.
    Likely,
}

/// A kind of first cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RootCause {
    /// A node stopped answering, and the evidence does not say why.
    NodeLost,
    /// A node crashed or lost power.
    PowerLost,
    /// A node ran, but lost its network.
    NodeCutOff,
    /// A cluster service ended suddenly.
    ServiceEnded,
    /// A drain or an orderly restart.
    Planned,
    /// A whole network failed or was split.
    NetworkDown,
    /// A connection failed repeatedly.
    Flapping,
    /// The witness could not be reached.
    WitnessLost,
    /// One host lost its storage.
    StoragePath,
    /// All hosts lost their storage.
    StorageDown,
    /// A role failed by itself.
    RoleFailed,
    /// A role could not be moved.
    MoveFailed,
}

/// A statement and its evidence.
#[derive(Clone, Debug, PartialEq)]
pub struct Claim {
    pub sentence: String,
    pub confidence: Confidence,
    /// Indices into [`Findings::events`].
    pub facts: Vec<usize>,
    /// Its beginning, for a title.
    headline: String,
    /// What the headline names in addition to the subject of its cause.
    names: Vec<String>,
    /// The messages of the lines that it tells in full.
    told: Vec<String>,
    has_quote: bool,
    is_before_cause: bool,
}

/// Something that happened to the cluster from outside.
#[derive(Clone, Debug, PartialEq)]
pub struct Cause {
    pub root_cause: RootCause,
    /// The nodes, network or role that it affected, if known.
    pub on: Vec<String>,
    /// The time of its first evidence.
    pub from: Time,
    /// When it was over.
    pub until: Option<Time>,
    /// The cause is planned work that nothing links to the first cause.
    pub is_unrelated: bool,
    /// The reasoning and its evidence.
    pub claim: Claim,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Story {
    /// The first cause comes first.
    pub causes: Vec<Cause>,
    /// `None`: the evidence does not say.
    pub quorum_kept: Option<bool>,
    /// The consequences in order: the nodes that left, the vote count, the roles. Then what came before the cause.
    pub claims: Vec<Claim>,
    /// The missing information, and the files that would give it.
    pub missing: Vec<String>,
    /// The nodes that were out of the cluster.
    pub left: Vec<Absence>,
    /// The nodes that kept quorum and those that lost it.
    pub quorum: Quorum,
    pub roles: Vec<Outcome>,
}

/// The limit on the causes, the absences and the outcomes of a story. It says if it has reached one.
const STATEMENTS_MAX: usize = 200;
const FACTS_PER_CLAIM_MAX: usize = 12;

/// The story of the worst incident.
pub fn explain(findings: &Findings) -> Story {
    match incidents(findings).first() {
        Some(worst) => worst.story(findings),
        None => tell(findings, &facts_by_timeline(findings).pop_first().unwrap_or_default().1),
    }
}

/// Indices into [`Findings::events`].
fn facts_by_timeline(findings: &Findings) -> BTreeMap<usize, Vec<usize>> {
    let mut all = BTreeMap::<_, Vec<_>>::new();
    findings
        .events
        .iter()
        .enumerate()
        .for_each(|(index, fact)| all.entry(fact.timeline).or_default().push(index));
    all
}

/// The story of some events of one timeline.
fn tell(findings: &Findings, events: &[usize]) -> Story {
    let number = events.first().map_or(0, |it| findings.events[*it].timeline);
    let nodes = Nodes::on_timeline(findings, number);
    let all =
        timeline::entries(findings, &nodes, &facts_by_timeline(findings).remove(&number).unwrap_or_default());
    let own =
        timeline::excerpt(&Vec::from_iter(all.iter().filter(|it| events.binary_search(&it.event).is_ok())));
    let timeline = &Timeline::of_incident(findings, &nodes, &own);
    let mut story = Story::outline(timeline);
    story.roles = roles::outcomes(timeline);
    story.claims.extend(timeline.left.iter().map(|it| it.claim(timeline)));
    story.claims.extend(story.roles.iter().map(|it| it.claim.clone()));
    story.claims.extend(timeline.pauses.iter().map(|it| it.claim(timeline)));
    story.claims.extend(timeline.stops.iter().map(|it| it.claim(timeline)));
    story.claims.extend(roles::without_volume(timeline));
    let (remarks, untold) = remarks::all(timeline, &story);
    story.claims.extend(remarks);
    story.claims.sort_by_key(|claim| claim.facts.first().copied().unwrap_or(usize::MAX));
    // The error of a resource reads the same from every node.
    story.claims.dedup_by(|a, b| a.sentence == b.sentence);
    story.mark_earlier_claims(timeline);
    story.missing = missing::all(timeline, &story);
    story.missing.extend(missing::left_out(events.len() - own.len(), untold));
    story.citing(&own)
}

impl Claim {
    /// Whether it was over before the first cause began.
    pub fn is_before_cause(&self) -> bool {
        self.is_before_cause
    }
}

impl Story {
    /// The causes, the absences and the quorum. It cites facts by their places in the timeline.
    fn outline(timeline: &Timeline<'_>) -> Story {
        let (quorum_kept, quorum, claims) = quorum::assess(timeline);
        let (causes, left) = (causes::all(timeline), timeline.left.clone());
        Story { causes, quorum_kept, claims, left, quorum, ..Story::default() }
    }

    /// Splits [`Self::causes`]. The second list is the planned work that nothing links to the first cause, by its start.
    pub fn causes_and_work(&self) -> (Vec<&Cause>, Vec<&Cause>) {
        let (mut work, causes): (Vec<_>, _) = self.causes.iter().partition(|it| it.is_unrelated);
        work.sort_by_key(|it| it.from);
        (causes, work)
    }

    /// Events before the cause must not look like its consequences. They are listed last, because a move may uncover a fault.
    fn mark_earlier_claims(&mut self, timeline: &Timeline<'_>) {
        let Some(cause) = self.causes.first() else { return };
        // Volumes, drives and interfaces miss a node before its heartbeats run out. Moves miss an array before its volumes do.
        let lead = |it: &Entry<'_>| {
            let meets_array = cause.root_cause == RootCause::StorageDown
                && (rules::needs_array(it) || reasons::blames_storage(it));
            let is_early =
                it.is(CsvPaused) || it.is([InterfaceFailed, InterfaceUnreachable]) || it.is_of_drive();
            if is_early || meets_array { DETECTION } else { 5 }
        };
        // An error that the cause cites is a sign of it, even if it came earlier.
        let quotes = Vec::from_iter(timeline.cited(&cause.claim).map(|it| it.quote()));
        let is_sign =
            |it: &Entry<'_>| it.is(ResourceError) && quotes.iter().any(|own| own.contains(&it.quote()));
        let is_earlier =
            |it: &Entry<'_>| it.at.has_date() && it.at.plus(lead(it)) < cause.from && !is_sign(it);
        for claim in &mut self.claims {
            if timeline.cited(claim).max_by_key(|it| it.at).is_some_and(is_earlier) {
                claim.is_before_cause = true;
                claim.note("This was before the first sign of the cause.");
            }
        }
        self.claims.sort_by_key(Claim::is_before_cause);
    }

    /// Replaces each citation of a place in the timeline by that of its event.
    fn citing(mut self, entries: &[Entry<'_>]) -> Story {
        let causes = self.causes.iter_mut().map(|cause| &mut cause.claim);
        let claims = causes.chain(&mut self.claims).chain(self.roles.iter_mut().map(|role| &mut role.claim));
        let citations =
            claims.map(|claim| &mut claim.facts).chain(self.left.iter_mut().map(|it| &mut it.facts));
        citations.flatten().for_each(|place| *place = entries[*place].event);
        self
    }
}

/// Only our own first words get a capital: a name keeps its spelling.
pub(crate) fn capitalised(mut sentence: String) -> String {
    if ["the ", "node ", "a "].iter().any(|word| sentence.starts_with(word)) {
        sentence[..1].make_ascii_uppercase();
    }
    sentence
}

/// As many names as fit into a sentence.
fn few<'a>(names: impl Iterator<Item = &'a String>) -> Option<String> {
    let names = distinct(names);
    match names.len() {
        0 => None,
        1..=5 => Some(listed(&names, "")),
        count => Some(format!("{} and {} more", names[..3].join(", "), count - 3)),
    }
}

/// Such as `N1 and N2 were paused`.
fn in_state<'a>(nodes: impl IntoIterator<Item = &'a String>, state: &str) -> Option<String> {
    let nodes = distinct(nodes);
    let verb = if nodes.len() > 1 { "were" } else { "was" };
    few(nodes.iter()).map(|who| format!("{who} {verb} {state}"))
}

/// Goes before a quoted line.
fn stamp(at: Time) -> String {
    if at.is_known() { format!("{}: ", at.spoken()) } else { String::new() }
}

impl Cause {
    fn new(root_cause: RootCause, on: Vec<String>, from: Time, claim: Claim) -> Cause {
        Cause { root_cause, on, from, until: None, is_unrelated: false, claim }
    }

    fn is_work(&self) -> bool {
        self.root_cause == RootCause::Planned
    }

    /// Whether it was not yet over at that time.
    fn lasts_until(&self, at: Time) -> bool {
        self.until.is_none_or(|until| at < until)
    }

    fn and(mut self, sentence: &str) -> Cause {
        self.claim.note(sentence);
        self
    }
}

impl RootCause {
    fn is_storage_cause(self) -> bool {
        matches!(self, Self::StoragePath | Self::StorageDown)
    }

    fn is_of_network(self) -> bool {
        matches!(self, Self::NetworkDown | Self::NodeCutOff | Self::Flapping)
    }

    /// Planned work, whether or not it succeeded.
    fn is_of_work(self) -> bool {
        matches!(self, Self::Planned | Self::MoveFailed)
    }

    fn stops_node(self) -> bool {
        matches!(self, Self::NodeLost | Self::PowerLost | Self::ServiceEnded)
    }
}

impl Confidence {
    fn shown_if(is_proved: bool) -> Confidence {
        if is_proved { Confidence::Shown } else { Confidence::Likely }
    }
}

impl Claim {
    fn new(confidence: Confidence, sentence: String, facts: impl IntoIterator<Item = usize>) -> Claim {
        let mut facts: Vec<_> = facts.into_iter().take(FACTS_PER_CLAIM_MAX).collect();
        facts.sort_unstable();
        facts.dedup();
        let (headline, names, told) = (capitalised(sentence), Vec::new(), Vec::new());
        Claim {
            sentence: headline.clone(),
            confidence,
            facts,
            headline,
            names,
            told,
            has_quote: false,
            is_before_cause: false,
        }
    }

    /// A line in words.
    fn of(confidence: Confidence, entry: &Entry<'_>, facts: impl IntoIterator<Item = usize>) -> Claim {
        Claim {
            headline: entry.signed().headline(),
            names: entry.about.iter().chain([&entry.writer]).cloned().collect(),
            told: vec![entry.quote()],
            has_quote: entry.is_quoted(),
            ..Claim::new(confidence, entry.sentence(), facts)
        }
    }

    /// Appends a sentence, if there is one.
    fn note(&mut self, sentence: &str) {
        if !sentence.is_empty() {
            self.sentence.extend([" ", sentence]);
        }
    }

    /// Appends a sentence about one fact.
    fn add(&mut self, sentence: &str, fact: usize) {
        self.note(sentence);
        self.facts.extend(Some(fact).filter(|fact| !self.facts.contains(fact)));
    }

    /// Appends a sentence that tells a line in full, unless that message is told already.
    fn tell(&mut self, entry: &Entry<'_>, sentence: &str) {
        if !self.told.contains(&entry.quote()) {
            self.told.push(entry.quote());
            self.has_quote |= entry.is_quoted();
            self.add(sentence, entry.index);
        }
    }

    /// Puts a new headline before the sentences.
    fn prepend_headline(&mut self, claim: Claim) {
        self.sentence = format!("{} {}", claim.sentence, self.sentence);
        (self.headline, self.names, self.confidence) = (claim.headline, claim.names, claim.confidence);
    }

    fn and(mut self, sentence: &str) -> Claim {
        self.note(sentence);
        self
    }

    fn naming<'a>(mut self, names: impl IntoIterator<Item = &'a String>) -> Claim {
        self.names.extend(names.into_iter().cloned());
        self
    }
}
