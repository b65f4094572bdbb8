//! Who is ready for which symptom. Only first tries count, and one succeeds with all four results and no hint.

use lab_lessons::incident::{Level, Marks, Night};

use crate::{Cause, Pick, Symptom};

/// Readiness looks at this many of the latest tries at a symptom.
const RECENT_TRIES: usize = 3;
/// A learner is ready after solving this many different causes in those tries.
const CAUSES_NEEDED: usize = 2;

/// A first try at an incident.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Try {
    /// Identifies the incident; see [`lab_lessons::Lesson::fingerprint`].
    pub incident: u32,
    pub symptom: String,
    pub cause: String,
    pub hints: usize,
    pub marks: Marks,
}

/// One learner's first tries, the oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Record(Vec<Try>);

/// How a learner does at one symptom.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Readiness {
    pub tries: usize,
    pub solved: usize,
    /// How many different causes were solved in the latest tries.
    recently_solved: usize,
}

impl Try {
    pub fn of(night: &Night, marks: Marks) -> Self {
        Self {
            incident: night.lesson.fingerprint(),
            symptom: night.incident().symptom.name.clone(),
            cause: night.incident().cause.name.clone(),
            hints: night.ticket.borrow().hints_shown,
            marks,
        }
    }

    pub fn is_solved(&self) -> bool {
        self.hints == 0 && self.marks.count() == Marks::ALL
    }

    /// The line is a stored format: `INCIDENT SYMPTOM CAUSE HINTS 1011`, with tabs between the values.
    fn line(&self) -> String {
        let marks: String = self.marks.each().map(|it| if it { '1' } else { '0' }).iter().collect();
        format!("{}\t{}\t{}\t{}\t{marks}\n", self.incident, self.symptom, self.cause, self.hints)
    }

    fn read(line: &str) -> Option<Self> {
        let [incident, symptom, cause, hints, marks, ..] = line.split('\t').collect::<Vec<_>>()[..] else {
            return None;
        };
        let [is_diagnosed, is_within_par, is_harmless, lasts] =
            <[u8; 4]>::try_from(marks.as_bytes()).ok()?.map(|it| it == b'1');
        Some(Self {
            incident: incident.parse().ok()?,
            symptom: symptom.into(),
            cause: cause.into(),
            hints: hints.parse().ok()?,
            marks: Marks { is_diagnosed, is_within_par, is_harmless, lasts },
        })
    }
}

impl Readiness {
    pub const RULE: &str = "An incident is solved if its first try reaches all four results without a hint. Ready means that two different causes were solved in the last three tries at a symptom.";

    pub fn is_ready(self) -> bool {
        self.recently_solved >= CAUSES_NEEDED
    }

    pub fn word(self) -> &'static str {
        match self.tries {
            0 => "Not tried",
            _ if self.is_ready() => "Ready",
            _ => "Not yet",
        }
    }
}

impl Record {
    pub fn read(text: &str) -> Self {
        Self(text.lines().filter_map(Try::read).collect())
    }

    pub fn text(&self) -> String {
        self.0.iter().map(Try::line).collect()
    }

    pub fn tries(&self) -> &[Try] {
        &self.0
    }

    pub fn has(&self, incident: u32) -> bool {
        self.0.iter().any(|it| it.incident == incident)
    }

    /// A second try at the same incident is ignored.
    pub fn add(&mut self, new: Try) {
        if !self.has(new.incident) {
            self.0.push(new);
        }
    }

    pub fn readiness(&self, symptom: &Symptom) -> Readiness {
        let tries: Vec<&Try> = self.0.iter().filter(|it| it.symptom == symptom.name).collect();
        let recent = tries.iter().rev().take(RECENT_TRIES).filter(|it| it.is_solved());
        Readiness {
            tries: tries.len(),
            solved: tries.iter().filter(|it| it.is_solved()).count(),
            recently_solved: recent.map(|it| &it.cause).collect::<std::collections::BTreeSet<_>>().len(),
        }
    }

    /// The seed of an incident with the weakest symptom that has an unseen cause. `chance` chooses among those.
    pub fn next_seed(&self, chance: u64) -> u32 {
        let has_unseen = |symptom: &Symptom| symptom.causes().any(|it| self.last_seen(it).is_none());
        let rank = |symptom: &Symptom| {
            let readiness = self.readiness(symptom);
            (!has_unseen(symptom), readiness.recently_solved, readiness.tries)
        };
        let weakest = Symptom::all().iter().map(rank).min();
        let symptoms: Vec<&Symptom> = Symptom::all().iter().filter(|it| Some(rank(it)) == weakest).collect();
        self.seed_for(symptoms[(chance % symptoms.len() as u64) as usize], chance)
    }

    /// The seed of an incident with an unseen cause of this symptom, or else with the one that was seen longest ago.
    /// Its level rises with the learner's readiness.
    pub fn seed_for(&self, symptom: &Symptom, chance: u64) -> u32 {
        let oldest = symptom.causes().map(|it| self.last_seen(it)).min();
        let is_due = |it: &Cause| it.symptom == symptom && Some(self.last_seen(it)) == oldest;
        let wanted = Level::ALL[self.readiness(symptom).recently_solved.min(CAUSES_NEEDED)];
        let distance = |level: Level| ((level as u8).abs_diff(wanted as u8), level);
        let levels = symptom.causes().filter(|it| is_due(it)).flat_map(Cause::levels);
        let level = levels.min_by_key(|it| distance(*it));
        Pick::find_seed(chance, |pick| is_due(pick.cause) && Some(pick.level) == level).unwrap_or(1)
    }

    fn last_seen(&self, cause: &Cause) -> Option<usize> {
        self.0.iter().rposition(|it| it.cause == cause.name)
    }
}
