//! The story of an incident: what the facts prove, what they only suggest, and what is missing.

mod absence;
mod causes;
mod consequences;
mod copies;
mod incident;
mod json;
mod layers;
mod leads;
#[cfg(test)]
mod log_tests;
mod lost_volume;
mod missing;
mod mixed;
mod node_causes;
mod nodes;
mod order;
mod pauses;
mod quorum;
mod reasons;
mod remarks;
mod repeats;
mod roles;
mod standstill;
mod targets;
#[cfg(test)]
mod tests;
mod timeline;
mod unseen;

pub use absence::{Absence, Exit};
pub use incident::{Harm, Incident, incidents};
pub use leads::Lead;
pub(crate) use nodes::Nodes;
pub use quorum::Quorum;
pub use roles::Outcome;
use timeline::{DETECTION, Entry, Timeline, distinct};

use std::collections::BTreeMap;

use lab_text::listed;

use crate::Findings;
use crate::events::FactKind::*;
use crate::events::Time;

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

/// The limit per kind of statement. Nobody reads more, and each one costs a search through the facts.
const STATEMENTS_MAX: usize = 200;
const FACTS_PER_CLAIM_MAX: usize = 12;

/// The story of the worst incident.
pub fn explain(findings: &Findings) -> Story {
    match incidents(findings).first() {
        Some(worst) => worst.story(findings),
        None => {
            let (timeline, facts) = facts_by_timeline(findings).pop_first().unwrap_or_default();
            tell(findings, &Nodes::on_timeline(findings, timeline), &facts).citing(&facts)
        }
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

/// The story of some of the events. It cites them by their places in `facts`.
fn tell(findings: &Findings, nodes: &Nodes, facts: &[usize]) -> Story {
    let timeline = Timeline::new(findings, nodes, facts.iter().copied());
    let losses = quorum::losses(&timeline);
    let left = absence::all(&timeline, &losses);
    let causes = causes::all(&timeline, &left, &losses);
    let (quorum_kept, quorum, mut claims) = quorum::assess(&timeline, &losses, &left);
    let roles = roles::outcomes(&timeline, &losses, &left);
    claims.extend(left.iter().map(|absence| absence.claim(&timeline, &left)));
    claims.extend(roles.iter().map(|outcome| outcome.claim.clone()));
    claims.extend(pauses::all(&timeline.all).iter().map(|pause| pause.claim(&left)));
    claims.extend(roles::stops(timeline.all.iter()).iter().map(|it| it.claim(&timeline)));
    claims.extend(roles::without_volume(&timeline));
    let mut story = Story { causes, quorum_kept, claims, missing: Vec::new(), left, quorum, roles };
    story.claims.extend(remarks::all(&timeline, &story));
    story.claims.sort_by_key(|claim| claim.facts.first().copied().unwrap_or(usize::MAX));
    // The error of a resource reads the same from every node.
    story.claims.dedup_by(|a, b| a.sentence == b.sentence);
    story.mark_earlier_claims(&timeline);
    story.missing = missing::all(&timeline, &story);
    story
}

const BEFORE_CAUSE: &str = " This was before the first sign of the cause.";

impl Claim {
    /// Whether it was over before the first cause began.
    pub fn is_before_cause(&self) -> bool {
        self.sentence.ends_with(BEFORE_CAUSE)
    }
}

impl Story {
    /// Splits [`Self::causes`]. The second list is the planned work that nothing links to the first cause, by its start.
    pub fn causes_and_work(&self) -> (Vec<&Cause>, Vec<&Cause>) {
        let (mut work, causes): (Vec<_>, _) =
            self.causes.iter().partition(|it| order::is_unrelated_work(it, &self.causes[0]));
        work.sort_by_key(|it| it.from);
        (causes, work)
    }

    /// What came before the cause must not pass for its consequence. It is told last, because a move may uncover a fault.
    fn mark_earlier_claims(&mut self, timeline: &Timeline<'_>) {
        let Some(cause) = self.causes.first() else { return };
        // Volumes, drives and interfaces miss a node before its heartbeats run out. Moves miss an array before its volumes do.
        let lead = |it: &Entry<'_>| {
            let meets_array = cause.root_cause == RootCause::StorageDown
                && (consequences::needs_array(it) || lost_volume::blames_storage(it));
            let is_early =
                it.says == CsvPaused || it.is([InterfaceFailed, InterfaceUnreachable]) || it.is_of_drive();
            if is_early || meets_array { DETECTION } else { 5 }
        };
        // An error that the cause cites is a sign of it, even if it came earlier.
        let quotes = Vec::from_iter(timeline.cited(&cause.claim).map(|it| it.quote()));
        let is_sign =
            |it: &Entry<'_>| it.says == ResourceError && quotes.iter().any(|own| own.contains(&it.quote()));
        let is_earlier =
            |it: &Entry<'_>| it.at.has_date() && it.at.plus(lead(it)) < cause.from && !is_sign(it);
        for claim in &mut self.claims {
            if timeline.cited(claim).max_by_key(|it| it.at).is_some_and(is_earlier) {
                claim.sentence += BEFORE_CAUSE;
            }
        }
        self.claims.sort_by_key(Claim::is_before_cause);
    }

    /// Replaces each citation by the index that stands at its place.
    fn citing(mut self, indices: &[usize]) -> Story {
        let causes = self.causes.iter_mut().map(|cause| &mut cause.claim);
        let claims = causes.chain(&mut self.claims).chain(self.roles.iter_mut().map(|role| &mut role.claim));
        let citations =
            claims.map(|claim| &mut claim.facts).chain(self.left.iter_mut().map(|it| &mut it.facts));
        citations.flatten().for_each(|place| *place = indices[*place]);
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

impl RootCause {
    fn is_of_storage(self) -> bool {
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
        Claim { sentence: capitalised(sentence), confidence, facts }
    }

    /// Appends the sentence of one fact, once.
    fn add(&mut self, sentence: &str, fact: usize) {
        if !self.sentence.contains(sentence) {
            self.sentence = format!("{} {sentence}", self.sentence).trim_start().to_owned();
            self.facts.extend(Some(fact).filter(|fact| !self.facts.contains(fact)));
        }
    }
}
