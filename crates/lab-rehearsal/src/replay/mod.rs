//! An incident played again in the lab, beside its evidence.

mod compare;
mod planned;
mod script;

use lab_import::events::{Fact, Time};
use lab_import::story::{Cause, RootCause, Story, incidents};
use lab_import::{Findings, Reader};
use lab_kernel::{SimDuration, SimTime};
use lab_session::Session;

use crate::evidence::{Clock, Evidence, ExportFormat};
use crate::plan::{Building, Step};

const MINUTE: i64 = 60_000;
/// An error can repeat for months.
const MOST_DAYS: i64 = 10;
const DAY: i64 = 24 * 60 * MINUTE;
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
    /// The lab's run, from a minute before the first cause or the planned work that it interrupted.
    pub session: Session,
    /// In order of time.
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
}

/// A replay in progress.
pub struct Replaying {
    building: Building,
    window: Window,
    facts: Vec<Fact>,
    /// What is not played, or played on a stand-in. It comes first, because it may explain the other differences.
    notes: Vec<String>,
}

impl Replaying {
    /// Starts, or says why the causes cannot be played.
    pub fn new(lab: Session, findings: &Findings, story: &Story) -> Result<Replaying, String> {
        let first = story
            .causes
            .first()
            .ok_or("The files show no cause to play; add the System log or cluster.log of each node.")?;
        if !first.from.is_known() {
            return Err("Lines without times cannot be played; add the log that they come from.".into());
        }
        let facts = findings.events.clone();
        // Planned work sets the scene for the failure, even if it is not to blame.
        let work = story.causes.iter().filter(|it| it.trouble == RootCause::Planned && it.from.is_known());
        let open = work.filter(|it| {
            it.until.is_none_or(|until| first.from <= until)
                || planned::logged_resume(it, &facts) >= Some(first.from.millis)
        });
        // So does what the first cause cites, such as an exit that left stale copies behind.
        let cited = story.causes.iter().filter(|it| {
            it.from.is_known() && it.claim.facts.iter().any(|fact| first.claim.facts.contains(fact))
        });
        let start = open.chain(cited).map(|it| it.from.millis).fold(first.from.millis, i64::min);
        let from = Time { millis: start - MINUTE, ..first.from };
        let last = end_of_incident(findings, first).millis;
        let until = (last + 2 * MINUTE).min(from.millis + MOST_DAYS * DAY);
        let window = Window { from, until, start: lab.now() + PREPARATION };
        let (mut timed_commands, mut notes) = (Vec::new(), Vec::new());
        for cause in story.causes.iter().filter(|cause| window.contains(cause.from.millis)) {
            let (own, note) = script::play(lab.world(), cause, story, &facts);
            notes.extend(note);
            timed_commands.extend(own.into_iter().filter(|(at, _)| *at <= until));
        }
        if timed_commands.is_empty() {
            return Err("The lab can play none of the causes; the collector's file or the logs of the other nodes may help.".into());
        }
        if last > until {
            notes.push(format!("Only the first {MOST_DAYS} days of the incident are played."));
        }
        timed_commands.sort_by_key(|(at, _)| *at);
        let mut steps = script::repairs(lab.world(), story);
        steps.extend(script::preparation(&facts, window));
        steps.extend(
            timed_commands
                .into_iter()
                .flat_map(|(at, command)| [Step::Until(window.in_lab(at)), Step::May(command)]),
        );
        steps.push(Step::Until(window.in_lab(until)));
        Ok(Self { building: Building::new(lab, steps), window, facts, notes })
    }

    /// Works for a few milliseconds.
    pub fn advance(&mut self) -> Option<Replay> {
        let session = self.building.advance()?.expect("a replay has no step that must succeed");
        let own = facts_of(&session, self.window);
        let differences = [
            self.notes.clone(),
            compare::differences(&self.facts, &own, self.window),
            compare::other_course(session.world(), &self.facts, &own, self.window),
        ]
        .concat();
        Some(Replay { pairs: compare::pairs(&self.facts, &own), differences, session })
    }

    /// The progress, in thousandths.
    pub fn permille(&self) -> u32 {
        self.building.permille()
    }
}

fn end_of_incident(findings: &Findings, cause: &Cause) -> Time {
    let own = incidents(findings)
        .into_iter()
        .find(|it| cause.claim.facts.iter().all(|fact| it.facts.contains(fact)));
    own.map_or(cause.from, |incident| incident.until)
}

/// The lab writes its own logs and reads them like the real ones, so both sides yield comparable facts.
fn facts_of(session: &Session, window: Window) -> Vec<Fact> {
    let clock = Clock { day: 20, midnight: window.start.as_millis() as i64 };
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
