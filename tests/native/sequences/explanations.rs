//! Tests "Why?" by replay. Each run has two to five random failures, some of them repaired. The outage must go away
//! without each cause that is named, and must stay without each failure that is not.
//!
//! `WHY_RUNS=1000` plays more runs, `WHY_SEED=7` plays one and prints its explanation.

use std::collections::BTreeMap;
use std::io::Write as _;

use lab_explain::{Explanation, Impact, State, impact_of, impacts, why};
use lab_kernel::{Rng, SimDuration};
use lab_session::explore::possible_failures;
use lab_session::{Session, Start};
use lab_units::WindowsVersion;
use lab_view::availability::{Ledger, Reason};
use lab_world::Command;
use lab_world::preset::Preset;

const RUNS_IN_CI: u64 = 100;
/// An outage has gone away if this much of it is missing, or half of a shorter one.
const NOTICEABLE: SimDuration = SimDuration::from_secs(15);

/// The result of testing an explanation by replay.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Verdict {
    Holds,
    /// The outage stays without the named cause, because another failure would have done the same alone.
    AnotherWouldDo,
    /// It goes away without a failure that is not named, because a named one cannot even be injected then.
    CauseNeedsIt,
    /// The outage is only the blackout of a live migration, whose reason is read from the log.
    Blackout,
    Wrong,
}

#[test]
fn an_outage_goes_away_without_its_cause_and_stays_without_any_other_failure() {
    let number = |name| std::env::var(name).ok().map(|text| text.parse::<u64>().expect("a number"));
    let (only, runs) = (number("WHY_SEED"), number("WHY_RUNS").unwrap_or(RUNS_IN_CI));
    let explained = (only.unwrap_or(1)..).filter_map(|seed| Some((seed, Case::draw(seed)?)));
    let mut seeds: BTreeMap<Verdict, Vec<u64>> = BTreeMap::new();
    for (seed, run) in explained.take(if only.is_some() { 1 } else { runs as usize }) {
        let answer = why(&run.session, run.outage.phases[0].event).expect("the event is in the log");
        if only.is_some() {
            run.print(&answer);
        }
        assert_reads_well(seed, &answer);
        seeds.entry(run.judge(&answer)).or_default().push(seed);
    }
    for (verdict, seeds) in &seeds {
        let some = &seeds[..seeds.len().min(8)];
        writeln!(std::io::stdout(), "{verdict:?}: {} runs, such as {some:?}", seeds.len())
            .expect("it is open");
    }
    assert_eq!(seeds.get(&Verdict::Wrong), None);
    assert!(only.is_some() || seeds[&Verdict::Holds].len() as u64 * 10 >= runs * 9, "few are exceptions");
}

fn assert_reads_well(seed: u64, answer: &Explanation) {
    assert!(answer.steps.is_sorted_by_key(|step| step.event.time), "seed {seed}");
    let steps = answer
        .steps
        .iter()
        .flat_map(|step| [Some(&step.event.sentence), step.rule_text.as_ref(), step.waited.as_ref()]);
    for text in steps.flatten().chain([&answer.felt, &answer.cause]).chain(&answer.now) {
        let is_plain = !["{", "?", "facts:", "§", "S1-", " or "].iter().any(|mark| text.contains(mark));
        assert!(is_plain, "seed {seed}: {text}");
    }
}

/// A run, and one of its outages.
struct Case {
    session: Session,
    /// The indices of the failures in the journal.
    failures: Vec<usize>,
    outage: Impact,
}

impl Case {
    /// `None` if users lost nothing.
    fn draw(seed: u64) -> Option<Self> {
        let mut rng = Rng::stream(seed, "explanations");
        let mut session = Session::new(Start { preset: preset(&mut rng), seed });
        let (mut failures, mut repairs) = (Vec::new(), Vec::new());
        for _ in 0..2 + rng.below(4) {
            let (failure, repair) = failure(&session, &mut rng);
            failures.push(session.journal().len());
            session.submit(failure).expect("it is possible now");
            repairs.extend(repair);
            session.advance_by(pause(&mut rng));
            // A repair is refused if something else has made it needless.
            if !repairs.is_empty()
                && rng.below(3) == 0
                && session.submit(take(&mut repairs, &mut rng)).is_ok()
            {
                session.advance_by(pause(&mut rng));
            }
        }
        session.advance_by(SimDuration::from_secs(30 + u64::from(rng.below(600))));
        let all =
            impacts(session.world(), session.log(), &mut Ledger::default(), session.origin(), session.now());
        let mut outages: Vec<Impact> = all.iter().flat_map(Impact::outages).collect();
        outages.retain(|outage| outage.from() >= session.origin() && !outage.lost().is_zero());
        (!outages.is_empty()).then(|| Self { outage: take(&mut outages, &mut rng), session, failures })
    }

    fn judge(&self, answer: &Explanation) -> Verdict {
        if answer.outage.as_ref() != Some(&self.outage) {
            return Verdict::Wrong;
        }
        if self.outage.phases.iter().all(|phase| phase.state == State::Vm(Reason::LastCopy)) {
            return Verdict::Blackout;
        }
        let named: Vec<usize> = answer.causes.iter().filter_map(|cause| cause.command).collect();
        let others: Vec<usize> =
            self.failures.iter().copied().filter(|index| !named.contains(index)).collect();
        let of_named = named.iter().map(|cause| match self.stays(&self.without(&[*cause])) {
            false => Verdict::Holds,
            true if !self.stays(&self.without(&[&others[..], &[*cause]].concat())) => Verdict::AnotherWouldDo,
            true => Verdict::Wrong,
        });
        let of_others = others.iter().map(|other| {
            let run = self.without(&[*other]);
            let is_named = |index: &usize| named.contains(&(index + usize::from(index >= other)));
            match self.stays(&run) {
                true => Verdict::Holds,
                false if run.refused().iter().any(|(index, _)| is_named(index)) => Verdict::CauseNeedsIt,
                false => Verdict::Wrong,
            }
        });
        let worst = of_named.chain(of_others).max().filter(|_| !named.is_empty());
        worst.unwrap_or(Verdict::Wrong)
    }

    /// Replays the whole run without the commands at these indices.
    fn without(&self, indices: &[usize]) -> Session {
        let mut again = self.session.at_origin();
        for (_, entry) in
            self.session.journal().iter().enumerate().filter(|(index, _)| !indices.contains(index))
        {
            again.advance_to(entry.time, u64::MAX);
            again.replay_entry(entry);
        }
        again.advance_to(self.session.now(), u64::MAX);
        again
    }

    fn stays(&self, run: &Session) -> bool {
        let (from, until) = (self.outage.from(), self.outage.until());
        let other = impact_of(run.world(), run.log(), self.outage.who, run.now());
        let down = other.map_or(SimDuration::ZERO, |other| other.time(from, until, |_| true));
        let missing = until.since(from).saturating_sub(down);
        missing <= NOTICEABLE && missing * 2 <= until.since(from)
    }

    fn print(&self, answer: &Explanation) {
        let mut lines = vec![lab_shell::scenario::write(&self.session), format!("{:#?}", self.outage.phases)];
        lines.extend([&answer.felt, &answer.cause].map(String::clone));
        lines.extend(answer.steps.iter().map(|step| format!("{} {}", step.event.time, step.event.sentence)));
        writeln!(std::io::stdout(), "{}", lines.join("\n")).expect("it is open");
    }
}

fn preset(rng: &mut Rng) -> Preset {
    use WindowsVersion::{Ws2008R2, Ws2012, Ws2012R2, Ws2016, Ws2019, Ws2025};
    let version = take(&mut vec![Ws2008R2, Ws2012, Ws2012R2, Ws2016, Ws2019, Ws2025], rng);
    match rng.below(4) {
        0 => Preset::TwoNodeCsv(version),
        1 => Preset::ThreeDesigns(take(&mut vec![Ws2012R2, Ws2016, Ws2025], rng)),
        _ => Preset::Datacenter { nodes: 2 + rng.below(4), luns: 2, vms: 5, version },
    }
}

/// A failure and its repair. The kind is drawn first, because most targets are adapters.
fn failure(session: &Session, rng: &mut Rng) -> (Command, Option<Command>) {
    let mut possible = possible_failures(&session.fork());
    let mut kinds: Vec<&str> = possible.iter().map(|fault| fault.name).collect();
    kinds.dedup();
    let mut plugged: Vec<_> =
        session.world().nics.iter().filter(|(_, nic)| nic.enabled).map(|(id, _)| id).collect();
    if rng.below(4) == 0 {
        let nic = take(&mut plugged, rng);
        let set = |enabled| Command::SetNicEnabled { nic, enabled };
        return (set(false), Some(set(true)));
    }
    let kind = take(&mut kinds, rng);
    possible.retain(|fault| fault.name == kind);
    let fault = take(&mut possible, rng);
    let repair = match fault.target {
        lab_world::fault::FaultTarget::Host(host) if kind == "HostPowerLost" => {
            Some(Command::PowerOn(vec![host]))
        }
        _ => (!fault.kind().momentary).then_some(Command::Clear(fault)),
    };
    (Command::Inject(fault), repair)
}

fn pause(rng: &mut Rng) -> SimDuration {
    SimDuration::from_secs(take(&mut vec![0, 3, 20, 60, 150, 400], rng))
}

fn take<T>(all: &mut Vec<T>, rng: &mut Rng) -> T {
    all.remove(rng.below(all.len() as u32) as usize)
}
