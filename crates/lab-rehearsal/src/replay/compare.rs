//! The lab's facts beside the real ones.

use std::collections::BTreeSet;
use std::ops::Range;

use lab_import::events::FactKind::{self, *};
use lab_import::events::{Fact, Time};
use lab_view::text::listed;
use lab_world::World;

use super::{MINUTE, Pair, Window};
use crate::plan::is_same_host;

/// Further apart than this, two facts are not the same event. Servers differ that much in how fast they start.
const NEAR: i64 = 2 * MINUTE;
const MOST_NAMES: usize = 8;
const DROPPED_OUT: &[FactKind] = &[NodeRemoved, ConnectionLost];

/// An outcome that matters, with what it may mean if only the files have it, or only the lab.
struct Outcome {
    says: &'static [FactKind],
    phrase: &'static str,
    only_real: &'static str,
    only_lab: &'static str,
}

const OUTCOMES: [Outcome; 7] = [
    Outcome {
        says: &[QuorumLostHere],
        phrase: "lost quorum",
        only_real: "A vote that the lab assumes may have been missing: check the witness, who owned it, and the node weights.",
        only_lab: "The real cluster may have a witness, a node or a network that the plan lacks, or another node owned the witness.",
    },
    Outcome {
        says: DROPPED_OUT,
        phrase: "dropped out",
        only_real: "Networks that the lab keeps apart may share a switch or an adapter, or the heartbeat thresholds are lower.",
        only_lab: "The real cluster may have another network or higher heartbeat thresholds.",
    },
    Outcome {
        says: &[NodeQuarantined],
        phrase: "went into quarantine",
        only_real: "There may have been failures before the files begin, or QuarantineThreshold is lower.",
        only_lab: "QuarantineThreshold may be higher, or Windows is older than 2016.",
    },
    Outcome {
        says: &[WitnessUnhealthy],
        phrase: "could not reach the witness",
        only_real: "The witness may depend on the part that failed, for example as a VM in this cluster.",
        only_lab: "The real witness may be reached in a way that the plan lacks.",
    },
    Outcome {
        says: &[CsvLost, CsvPaused],
        phrase: "lost access to a shared volume",
        only_real: "Storage may depend on the network or host that failed.",
        only_lab: "The real storage may have more redundancy than the lab's.",
    },
    Outcome {
        says: &[RoleGivenUp],
        phrase: "used up the allowed failovers",
        only_real: "Check what the plan may be missing: memory, possible owners, or a fault in the role itself.",
        only_lab: "Memory, storage or failover limits may differ from the plan.",
    },
    Outcome {
        says: &[DrainMoveFailed, MigrationFailed],
        phrase: "could not be moved",
        only_real: "The lab does not reproduce the cause. If the files give none, compare virtual switches, processors and free memory.",
        only_lab: "Open the lab's run and ask “Why?” for its reason, such as too little memory in the plan.",
    },
];

/// A name that a file does not give contradicts nothing.
fn names_agree(one: &Option<String>, other: &Option<String>) -> bool {
    one.as_ref().zip(other.as_ref()).is_none_or(|(one, other)| one.eq_ignore_ascii_case(other))
}

/// The logs that were imported. A fact counts as missing only if one of them would have contained it.
struct Coverage {
    /// Each writer, and whether these are its events or its cluster.log.
    logs: BTreeSet<(String, bool)>,
    /// Moves are not in the System log, so events may lack them.
    has_move_events: bool,
}

impl Coverage {
    fn of(real: &[Fact]) -> Self {
        Self {
            logs: real.iter().filter_map(|fact| Some((fact.on.clone()?, fact.id.is_some()))).collect(),
            has_move_events: real.iter().any(|fact| is_move(fact) && fact.id.is_some()),
        }
    }

    fn includes(&self, fact: &Fact) -> bool {
        self.logs.iter().any(|(writer, is_event)| {
            (*is_event == fact.id.is_some() || self.has_move_events && is_move(fact))
                && fact.on.as_ref().is_some_and(|on| is_same_host(on, writer))
        })
    }
}

/// A node that loses the others logs a move of its own roles to itself.
pub(super) fn is_move(fact: &Fact) -> bool {
    fact.is([RoleMoving, RoleTaken]) && fact.to.is_some() && fact.from != fact.to
}

pub(super) fn near(at: Time, others: &[Fact]) -> Range<usize> {
    let index = |offset: i64| others.partition_point(|other| other.at.millis < at.millis + offset);
    index(-NEAR)..index(NEAR)
}

fn is_like(one: &Fact, other: &Fact) -> bool {
    let is_same_deed = if is_move(one) && is_move(other) {
        names_agree(&one.from, &other.from) && names_agree(&one.to, &other.to)
    } else {
        one.says == other.says
            && one.id.is_some() == other.id.is_some()
            && one.members == other.members
            && names_agree(&one.on, &other.on)
    };
    is_same_deed && names_agree(&one.about, &other.about)
}

pub(super) fn pairs(real: &[Fact], lab: &[Fact]) -> Vec<Pair> {
    let mut is_paired = vec![false; lab.len()];
    let mut pairs = Vec::new();
    for (index, fact) in real.iter().enumerate() {
        // Several logs tell of the same move.
        let partner = near(fact.at, lab)
            .filter(|candidate| (is_move(fact) || !is_paired[*candidate]) && is_like(fact, &lab[*candidate]))
            .min_by_key(|candidate| lab[*candidate].at.millis.abs_diff(fact.at.millis));
        if let Some(candidate) = partner {
            is_paired[candidate] = true;
        }
        pairs.push(Pair {
            at: fact.at,
            fact: Some(index),
            lab: partner.map(|candidate| lab[candidate].sentence()),
        });
    }
    let coverage = Coverage::of(real);
    let matters = |fact: &Fact| OUTCOMES.iter().any(|outcome| outcome.says.contains(&fact.says));
    let alone = lab.iter().zip(is_paired).filter(|(fact, is_paired)| {
        !is_paired && (coverage.includes(fact) || (fact.id.is_some() && matters(fact)))
    });
    pairs.extend(alone.map(|(fact, _)| Pair { at: fact.at, fact: None, lab: Some(fact.sentence()) }));
    pairs.sort_by_key(|pair| pair.at.millis);
    pairs
}

fn subject(fact: &Fact) -> &Option<String> {
    if fact.is([QuorumLostHere, WitnessUnhealthy, CsvLost, CsvPaused]) { &fact.on } else { &fact.about }
}

impl Outcome {
    fn subjects<'a>(&self, facts: impl Iterator<Item = &'a Fact>) -> BTreeSet<&'a Option<String>> {
        facts.filter(|fact| self.says.contains(&fact.says)).map(subject).collect()
    }

    /// The subjects that have this outcome on one side only.
    fn describe_one_sided<'a>(&self, side: impl Iterator<Item = &'a Fact>, other: &[Fact]) -> Option<String> {
        let others = self.subjects(other.iter());
        // A failed volume is lost to every node, whichever reports it.
        let failed = BTreeSet::from_iter(other.iter().filter(|it| it.id == Some(5150)).map(|it| &it.about));
        let side =
            side.filter(|it| it.id != Some(5150) || !failed.iter().any(|name| names_agree(&it.about, name)));
        // A volume pauses in every failover. A pause matches a loss on the other side, but is not reported
        // itself.
        let alone = self
            .subjects(side.filter(|fact| fact.says != CsvPaused))
            .into_iter()
            .filter(|name| !others.iter().any(|other| names_agree(name, other)));
        let mut names: Vec<String> =
            alone.map(|name| name.clone().unwrap_or_else(|| "an unnamed node or role".into())).collect();
        if names.len() > MOST_NAMES {
            names.splice(MOST_NAMES.., ["others".into()]);
        }
        (!names.is_empty()).then(|| format!("{} {}", listed(names), self.phrase))
    }
}

/// A test of whether a node was the subject of a fact of this kind within a minute of a time.
fn occurred_near<'a>(facts: &'a [Fact], kind: FactKind) -> impl Fn(&Option<String>, Time) -> bool + use<'a> {
    let known = Vec::from_iter(facts.iter().filter(|fact| fact.says == kind));
    move |node, at| known.iter().any(|it| subject(it) == node && (at.millis - it.at.millis).abs() < MINUTE)
}

pub(super) fn differences(real: &[Fact], lab: &[Fact], window: Window) -> Vec<String> {
    let coverage = Coverage::of(real);
    // A node that shuts down gracefully loses its connections too, and one without quorum misses all others.
    let [left_in_files, left_in_lab] = [real, lab].map(|side| occurred_near(side, ShutdownInOrder));
    let lost_quorum = occurred_near(lab, QuorumLostHere);
    let is_orderly = |fact: &Fact| left_in_files(&fact.about, fact.at);
    let is_implied = |fact: &Fact| {
        DROPPED_OUT.contains(&fact.says)
            && (left_in_lab(&fact.about, fact.at) || lost_quorum(&fact.on, fact.at))
    };
    let mut sentences = Vec::new();
    for outcome in &OUTCOMES {
        let played = real.iter().filter(|fact| window.contains(fact.at.millis) && !is_orderly(fact));
        sentences.extend(
            outcome
                .describe_one_sided(played, lab)
                .map(|what| format!("In the files, {what}, but not in the lab. {}", outcome.only_real)),
        );
        let visible = lab.iter().filter(|fact| coverage.includes(fact) && !is_implied(fact));
        sentences.extend(
            outcome
                .describe_one_sided(visible, real)
                .map(|what| format!("In the lab, {what}, but not in the files. {}", outcome.only_lab)),
        );
    }
    sentences
}

/// The moves of VMs and the starts of nodes that only one side has at that time.
pub(super) fn unmatched_moves_and_starts(
    world: &World,
    real: &[Fact],
    lab: &[Fact],
    window: Window,
) -> Vec<String> {
    let vms: BTreeSet<_> = world
        .vms
        .values()
        .filter_map(|vm| Some(world.group_name(vm.group?).to_string().to_lowercase()))
        .collect();
    let lone = |fact: &Fact, others: &[Fact]| {
        let deed = if fact.says == ServiceRunning {
            format!("{} started its cluster service", fact.on.as_ref()?)
        } else {
            let vm = fact.about.as_ref().filter(|it| is_move(fact) && vms.contains(&it.to_lowercase()))?;
            format!("{vm} moved from {} to {}", fact.from.as_ref()?, fact.to.as_ref()?)
        };
        (!others[near(fact.at, others)].iter().any(|other| is_like(fact, other))).then_some((deed, fact.at))
    };
    let (coverage, has_moves) = (Coverage::of(real), real.iter().any(is_move));
    let played = real.iter().filter(|fact| window.contains(fact.at.millis));
    let visible = lab.iter().filter(|fact| has_moves && is_move(fact) && coverage.includes(fact));
    let only_real = first_and_count(played.filter_map(|fact| lone(fact, lab)), "files", "lab");
    let only_lab = first_and_count(visible.filter_map(|fact| lone(fact, real)), "lab", "files");
    only_real.into_iter().chain(only_lab).collect()
}

/// Later differences tend to follow from the first.
fn first_and_count(
    mut deeds: impl Iterator<Item = (String, Time)>,
    side: &str,
    other: &str,
) -> Option<String> {
    let (first, at) = deeds.next()?;
    let more = match deeds.map(|it| it.0).filter(|it| *it != first).collect::<BTreeSet<_>>().len() {
        0 => String::new(),
        count => format!(" Later moves or starts that are only in the {side}: {count}."),
    };
    Some(format!("In the {side} {first} at {}, but not in the {other} at that time.{more}", at.spoken()))
}
