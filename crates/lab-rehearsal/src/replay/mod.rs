//! An incident played again in the lab, beside its evidence.

mod compare;
mod drives;
mod planned;
mod refusals;
mod script;

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use lab_design::{Building, Step};
use lab_import::events::{Fact, Time};
use lab_import::story::{Cause, RootCause, Story, incidents};
use lab_import::{Findings, Reader};
use lab_kernel::{SimDuration, SimTime};
use lab_session::Session;
use lab_world::World;

use self::script::TimedCommands;
use crate::evidence::{Clock, Evidence, ExportFormat};

const MINUTE: i64 = 60_000;
/// An error can repeat for months.
const MOST_DAYS: i64 = 10;
const DAY: i64 = 24 * 60 * MINUTE;
/// Events that ended more than this long before the first cause are not replayed.
const LONGEST_PRELUDE: i64 = DAY / 2;
/// The time allowed for nodes to return, and for roles to move to where they were before the incident.
const PREPARATION: SimDuration = SimDuration::from_secs(900);

/// One row of the timeline.
#[derive(Clone, Debug, PartialEq)]
pub struct Pair {
    /// On the clock of the evidence.
    pub at: Time,
    /// Index into [`Findings::events`].
    pub fact: Option<usize>,
    /// What happened in the lab.
    pub lab: Option<String>,
}

pub struct Replay {
    /// The lab's run, from a minute before the first cause or the work and faults that led up to it.
    pub session: Session,
    /// In order of time. Of the facts before the lab's run, it has only those that a cause cites.
    pub pairs: Vec<Pair>,
    /// Where the lab behaved differently, and what that may mean.
    pub differences: Vec<String>,
}

/// The part of the evidence that is played.
#[derive(Clone, Copy)]
struct Window {
    from: Time,
    until: i64,
    /// The lab's time at `from`.
    start: SimTime,
}

impl Window {
    fn contains(self, millis: i64) -> bool {
        (self.from.millis..=self.until).contains(&millis)
    }

    fn in_lab(self, millis: i64) -> SimTime {
        self.start + SimDuration::from_millis((millis - self.from.millis).max(0) as u64)
    }

    fn in_files(self, time: SimTime) -> Time {
        Time {
            millis: self.from.millis + time.as_millis() as i64 - self.start.as_millis() as i64,
            ..self.from
        }
    }
}

/// A replay in progress.
pub struct Replaying {
    building: Building,
    window: Window,
    facts: Vec<Fact>,
    /// The facts that the causes cite.
    cited: BTreeSet<usize>,
    /// What is not played, or played on a stand-in. It comes first, because it may explain the other differences.
    notes: Vec<String>,
    /// What the files leave open. It is said only if something differs.
    doubt: Option<String>,
}

impl Replaying {
    /// Starts, or says why the causes cannot be played. Build `lab` from [`crate::plan::Plan::before_incident`].
    pub fn new(lab: Session, findings: &Findings, story: &Story) -> Result<Replaying, String> {
        let first = story
            .causes
            .first()
            .ok_or("The files show no cause to replay; add the System log or cluster.log of each node.")?;
        if !first.from.is_known() {
            return Err("Lines without times cannot be replayed; add the log that they come from.".into());
        }
        let facts = with_disk_names(lab.world(), findings.events.clone());
        let (start, last) = span_of(findings, story, first);
        let until = (last + 2 * MINUTE).min(start + MOST_DAYS * DAY);
        let (timed_commands, mut notes) =
            commands_and_notes(lab.world(), findings, story, &facts, start - MINUTE..=until);
        let Some(&(first_command, _)) = timed_commands.first() else {
            notes.push("The lab cannot replay any of the causes; the collector's file or the logs of the other nodes may help.".into());
            return Err(notes.join(" "));
        };
        let from = Time { millis: (start - MINUTE).min(first_command), ..first.from };
        let window = Window { from, until, start: lab.now() + PREPARATION };
        if last > until {
            notes.push(format!("Only the first {MOST_DAYS} days of the incident are replayed."));
        }
        let mut steps = script::repairs(lab.world(), story, &facts, window);
        steps.extend(script::preparation(&facts, window));
        steps.extend(
            timed_commands.into_iter().flat_map(|(at, command)| {
                [Step::Until(window.in_lab(at)), script::step(lab.world(), command)]
            }),
        );
        steps.push(Step::Until(window.in_lab(until)));
        let doubt = doubt(lab.world(), story, &facts);
        let cited = story.causes.iter().flat_map(|it| &it.claim.facts).copied().collect();
        Ok(Self { building: Building::new(lab, steps), window, facts, cited, notes, doubt })
    }

    /// Works for a few milliseconds.
    pub fn advance(&mut self) -> Option<Replay> {
        let session = self.building.advance()?.expect("a replay has no step that must succeed");
        let own = facts_of(&session, self.window);
        let mut found = compare::differences(&self.facts, &own, self.window);
        found.extend(compare::unmatched_moves_and_starts(session.world(), &self.facts, &own, self.window));
        found.extend(self.doubt.clone().filter(|_| !found.is_empty()));
        let refused =
            refusals::notes(session.world(), self.building.attempts(), &self.facts, &own, self.window);
        let differences = [self.notes.clone(), refused, found].concat();
        let mut pairs = compare::pairs(&self.facts, &own);
        pairs.retain(|it| {
            let is_early = it.at.is_known() && it.at.millis < self.window.from.millis;
            !is_early || it.lab.is_some() || it.fact.is_some_and(|fact| self.cited.contains(&fact))
        });
        Some(Replay { pairs, differences, session })
    }

    /// The progress, in thousandths.
    pub fn permille(&self) -> u32 {
        self.building.permille()
    }
}

/// The commands for the work and the faults of this span, in order, and what they leave out or only approximate.
fn commands_and_notes(
    world: &World,
    findings: &Findings,
    story: &Story,
    facts: &[Fact],
    span: RangeInclusive<i64>,
) -> (TimedCommands, Vec<String>) {
    let (mut faults, mut notes) = (Vec::new(), Vec::new());
    for cause in story.causes.iter().filter(|it| span.contains(&it.from.millis)) {
        let (own, note) = if script::is_fault(cause, facts) {
            drives::play(world, findings, cause).unwrap_or_else(|| script::play(world, cause, story, facts))
        } else {
            (Vec::new(), planned::left_out(world, cause, facts))
        };
        notes.extend(note.filter(|it| !notes.contains(it)));
        let own = own.into_iter().filter(|(at, _)| at <= span.end());
        faults.extend(own.map(|(at, command)| (planned::after_restarts(story, at), command)));
    }
    let played = Vec::from_iter(facts.iter().filter(|it| span.contains(&it.at.millis)).cloned());
    let times = Vec::from_iter(faults.iter().map(|(at, _)| *at));
    let (mut commands, notes_on_work) = planned::work(world, story, &played, &times);
    commands.retain(|(at, _)| span.contains(at));
    commands.extend(faults);
    notes.extend(notes_on_work);
    commands.sort_by_key(|(at, _)| *at);
    (commands, notes)
}

/// Event 5150 may name a failed volume by its folder. The lab's side names its disk.
fn with_disk_names(world: &World, mut facts: Vec<Fact>) -> Vec<Fact> {
    for name in facts.iter_mut().filter(|it| it.id == Some(5150)).filter_map(|it| it.about.as_mut()) {
        if let Some(volume) = world.csvs.values().find(|it| it.folder.is(name)) {
            *name = world.group_name(volume.group).to_string();
        }
    }
    facts
}

/// With a single cause, it hardly matters when that ended.
fn doubt(world: &World, story: &Story, facts: &[Fact]) -> Option<String> {
    (story.causes.len() > 1 && !planned::shows_pauses(world, facts)).then(|| {
        "The lab may differ only because it had to assume when a node was paused or a fault ended. Logs seldom show that.".to_owned()
    })
}

/// The start and the end of what is played. Earlier work and faults set the scene, even if they are not to blame. But a fault
/// without a known end would never end in the lab, so it counts only if the first cause cites it.
fn span_of(findings: &Findings, story: &Story, first: &Cause) -> (i64, i64) {
    let incident = incidents(findings)
        .into_iter()
        .find(|it| first.claim.facts.iter().all(|fact| it.facts.contains(fact)));
    let is_recent = |time: &Time| first.from.millis - time.millis <= LONGEST_PRELUDE;
    let sets_scene = |it: &&Cause| match it.until {
        _ if it.claim.facts.iter().any(|fact| first.claim.facts.contains(fact)) => true,
        Some(until) => is_recent(&until),
        None => {
            it.root_cause == RootCause::Planned
                || it.root_cause == RootCause::MoveFailed && is_recent(&it.from)
        }
    };
    let causes = story.causes.iter().filter(|it| it.from.is_known()).filter(sets_scene).map(|it| it.from);
    let facts = incident.iter().flat_map(|it| &it.facts).map(|it| &findings.events[*it]);
    let pauses = facts.filter(|it| planned::PAUSES.contains(&it.says) && it.at.is_known()).map(|it| it.at);
    let start =
        causes.chain(pauses).map(|it| it.millis).filter(|it| first.from.millis - it < (MOST_DAYS - 1) * DAY);
    (start.fold(first.from.millis, i64::min), incident.map_or(first.from, |it| it.until).millis)
}

/// The lab writes its own logs and reads them like the real ones, so both sides yield comparable facts.
fn facts_of(session: &Session, window: Window) -> Vec<Fact> {
    let clock = Clock { month: 3, day: 20, midnight: window.start.as_millis() as i64 };
    let mut reader = Reader::default();
    for (name, text) in
        Evidence::since(session, window.start).files(session.world(), clock, ExportFormat::Csv)
    {
        reader.open(&name);
        reader.feed(text.as_bytes());
    }
    let mut facts = reader.finish().events;
    for fact in &mut facts {
        fact.at = Time { millis: window.from.millis + fact.at.millis - clock.epoch(), ..window.from };
    }
    facts
}
