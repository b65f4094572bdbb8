//! The broken invariants of a run, however the user navigated to the current moment.
//!
//! A finding belongs to every run that began with the same commands. It disappears when the user rewinds past it or
//! takes another branch, and returns with that moment. A replay therefore needs no second check.

use lab_kernel::Advance;
use lab_kernel::SimTime;
use lab_world::invariant::{Finding, Guard, Invariant};
use lab_world::{Command, World};

use crate::journal::Entry;
use crate::session::Session;
use crate::timeline::Timeline;

/// The limit on stored findings. More would tell the user nothing new.
const MAX_FINDINGS: usize = 64;

/// A guard, and what it has found.
#[derive(Clone)]
pub(crate) struct Guarded {
    guard: Guard,
    findings: Vec<Found>,
    /// A pointer, so that a page fetches the code that compares commands with the guard, and not at first.
    is_past: fn(&Found, &Timeline<World>) -> bool,
}

/// A finding and the commands that led to it.
#[derive(Clone)]
struct Found {
    finding: Finding,
    journal: Vec<Entry<Command>>,
}

impl Found {
    fn is_past(&self, timeline: &Timeline<World>) -> bool {
        let shared = self.journal.len();
        let next = timeline.journal.get(shared).map_or(SimTime::MAX, |entry| entry.time);
        self.finding.time <= timeline.now()
            && shared <= timeline.played
            && timeline.journal[..shared] == self.journal[..]
            && self.finding.time <= next
    }
}

impl Guarded {
    pub(crate) fn new(guard: Guard) -> Self {
        Self { guard, findings: Vec::new(), is_past: Found::is_past }
    }

    /// The same guard for another run, without its findings.
    pub(crate) fn restarted(mut self) -> Self {
        self.guard.forget();
        self.findings.clear();
        self
    }
}

/// A guard checks the invariants after every instant, and checks all of them after a jump in history.
impl Session {
    /// Sets a guard for this lab and for any lab that replaces it.
    pub fn guard(&mut self, guard: Guard) {
        self.guarded = Some(Guarded::new(guard));
        self.look();
    }

    /// The invariants that are checked; `None` without a guard.
    pub fn guarded(&self) -> Option<&'static [Invariant]> {
        self.guarded.as_ref().map(|guarded| guarded.guard.invariants)
    }

    /// The findings up to the current moment, the earliest first.
    pub fn findings(&self) -> impl Iterator<Item = &Finding> {
        self.guarded.iter().flat_map(|guarded| {
            let past = guarded.findings.iter().filter(|found| (guarded.is_past)(found, &self.timeline));
            past.map(|found| &found.finding)
        })
    }

    /// The number of findings on all branches.
    pub fn found(&self) -> usize {
        self.guarded.as_ref().map_or(0, |guarded| guarded.findings.len())
    }

    pub(crate) fn advance_guarded(&mut self, time: SimTime, budget: u64) -> Advance {
        let end = self.work().saturating_add(budget);
        loop {
            let reached = self.timeline.advance_to(time, 1);
            self.look();
            if reached == Advance::Reached || self.work() >= end {
                return reached;
            }
        }
    }

    pub(crate) fn look_again(&mut self) {
        if let Some(guarded) = &mut self.guarded {
            guarded.guard.forget();
            self.look();
        }
    }

    pub(crate) fn look(&mut self) {
        let Some(guarded) = &mut self.guarded else { return };
        for finding in guarded.guard.look(&self.timeline.engine) {
            let is_known = |found: &Found| {
                found.finding.name == finding.name && (guarded.is_past)(found, &self.timeline)
            };
            if guarded.findings.len() < MAX_FINDINGS && !guarded.findings.iter().any(is_known) {
                let journal = self.timeline.journal[..self.timeline.played].to_vec();
                guarded.findings.push(Found { finding, journal });
            }
        }
    }
}
