//! Tests "Why?" by replay. Each run has two to five random failures or planned actions, some of them repaired. The outage
//! must go away without each cause that is named, and must stay without all failures that are not. Every answer about the
//! run must say something, must not give an event as its own cause, and may offer only a remedy that works when typed.
//!
//! `WHY_RUNS=1000` plays more runs, `WHY_SEED=7` plays one and prints its explanation.

use std::collections::BTreeMap;
use std::io::Write as _;

use lab_cluster::Order;
use lab_explain::{
    Answer, Goal, Impact, Outcome, Part, Place, State, Words, impact_of, impacts, why, why_named_in,
};
use lab_kernel::{EventId, Rng, SimDuration};
use lab_session::explore::possible_failures;
use lab_session::{Session, Start};
use lab_shell::Shell;
use lab_units::{ClusterId, WindowsVersion};
use lab_view::availability::{Ledger, Reason};
use lab_world::Command;
use lab_world::preset::{GuestStorage, Preset, WitnessKind};
use lab_world::service::OutageCause;

/// In these runs a failure costs the cluster its quorum, but does not lengthen the outage.
const QUORUM_ONLY: [u64; 3] = [906, 929, 1_138];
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
    /// It stays without all named causes together, because without them a failure that was harmless hits instead.
    Displaced,
    Wrong,
}

#[test]
fn removing_only_the_reported_cause_prevents_the_outage() {
    let (only, runs) = (lab_effort::number_in("WHY_SEED"), lab_effort::runs("WHY_RUNS", 20, 100));
    let explained = (only.unwrap_or(1)..).filter_map(|seed| Some((seed, Case::draw(seed)?)));
    let mut seeds: BTreeMap<Verdict, Vec<u64>> = BTreeMap::new();
    for (seed, run) in explained.take(if only.is_some() { 1 } else { runs as usize }) {
        let answer = why(&run.session, run.outage.phases[0].event).expect("the event is in the log");
        if only.is_some() {
            run.print(&answer);
        }
        run.check_answers(seed, &answer);
        seeds.entry(run.judge(&answer)).or_default().push(seed);
    }
    for (verdict, seeds) in &seeds {
        let some = &seeds[..seeds.len().min(8)];
        writeln!(std::io::stdout(), "{verdict:?}: {} runs, such as {some:?}", seeds.len())
            .expect("it is open");
    }
    assert_eq!(seeds.get(&Verdict::Wrong), None);
    let count = |verdict| seeds.get(&verdict).map_or(0, Vec::len) as u64;
    assert!(
        only.is_some() || (count(Verdict::Holds) + count(Verdict::Blackout)) * 10 >= runs * 9,
        "few are exceptions"
    );
}

#[test]
fn a_failure_that_only_costs_the_quorum_is_not_blamed_for_downtime() {
    for seed in QUORUM_ONLY {
        let run = Case::draw(seed).expect("the run has an outage");
        let answer = why(&run.session, run.outage.phases[0].event).expect("the event is in the log");
        assert_ne!(run.judge(&answer), Verdict::Wrong, "seed {seed}");
    }
}

/// Applies a remedy by its button and by its text, and looks at the lab after the time that the answer has promised.
fn assert_remedy_works(seed: u64, session: &Session, answer: &Answer) {
    let Some(remedy) = &answer.remedy else { return };
    let Outcome::Works { instructions, within } = &remedy.outcome else { return };
    let mut lab = session.clone();
    for instruction in instructions {
        lab.advance_by(instruction.wait);
        assert_eq!(lab.submit(instruction.command.clone()), Ok(()), "seed {seed}: {remedy:?}");
    }
    let mut typed = session.clone();
    let line = lab_shell::remedy_line(session, remedy).unwrap_or_default();
    let error = Shell::new().run(&line, &mut typed).error.map(|it| it.message);
    assert_eq!(error, None, "seed {seed}: {line}");
    for mut lab in [lab, typed] {
        lab.advance_by(*within);
        let works = match remedy.goal {
            Goal::Served(who) => {
                impact_of(lab.world(), lab.log(), who, lab.now()).is_some_and(|it| it.state.is_none())
            }
            goal => goal.is_met(&lab.fork()),
        };
        assert!(works, "seed {seed}: {line}: {remedy:?}");
    }
}

fn assert_is_sound(seed: u64, session: &Session, answer: &Answer, words: &Words) {
    let is_circular = answer.causes.iter().any(|it| it.command.is_none() && it.event == Some(answer.event));
    assert!(!is_circular, "seed {seed}: {words:?}");
    assert_remedy_works(seed, session, answer);
    assert!(
        words.remedy.as_ref().is_none_or(|it| !it.contains("one more command")),
        "seed {seed}: {:?}",
        answer.remedy
    );
    assert!(answer.steps.is_sorted_by_key(|step| step.event.time), "seed {seed}");
    let steps = answer
        .steps
        .iter()
        .flat_map(|step| [Some(&step.event.sentence), step.rule_text.as_ref(), step.waited.as_ref()]);
    for text in steps.flatten().chain([&words.felt, &words.cause]).chain(&words.now).chain(&words.remedy) {
        let is_plain = !["{", "?", "facts:", "§", "S1-"].iter().any(|mark| text.contains(mark));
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
        let mut session = Session::new(Start { preset: random_preset(&mut rng), seed });
        let (mut failures, mut repairs) = (Vec::new(), Vec::new());
        for _ in 0..2 + rng.below(4) {
            let (failure, repair) = random_failure(&session, &mut rng);
            // Planned work may be refused.
            if session.submit(failure).is_err() {
                continue;
            }
            failures.push(session.journal().len() - 1);
            repairs.extend(repair);
            session.advance_by(random_pause(&mut rng));
            // A repair is refused if something else has made it needless.
            if !repairs.is_empty()
                && rng.below(3) == 0
                && session.submit(take_random(&mut repairs, &mut rng)).is_ok()
            {
                session.advance_by(random_pause(&mut rng));
            }
        }
        session.advance_by(SimDuration::from_secs(30 + u64::from(rng.below(600))));
        let all =
            impacts(session.world(), session.log(), &mut Ledger::default(), session.origin(), session.now());
        let mut outages: Vec<Impact> = all.iter().flat_map(Impact::outages).collect();
        outages.retain(|outage| outage.from() >= session.origin() && !outage.lost().is_zero());
        (!outages.is_empty()).then(|| Self { outage: take_random(&mut outages, &mut rng), session, failures })
    }

    /// Checks the answer about the outage, one about a random event, and one about a random node or volume.
    fn check_answers(&self, seed: u64, of_outage: &Answer) {
        let (session, mut rng) = (&self.session, Rng::stream(seed, "questions"));
        let (world, first) = (session.world(), session.events_at_origin() as u32);
        let event = EventId(first + rng.below(session.log().len() as u32 - first));
        for answer in [of_outage, &why(session, event).expect("it is in the log")] {
            let words = answer.words(session, Place::Alone);
            assert!(!words.felt.is_empty() && !words.cause.is_empty(), "seed {seed}: {words:?}");
            assert_is_sound(seed, session, answer, &words);
        }
        let names = world.hosts.values().map(|it| &it.name).chain(world.csvs.values().map(|it| &it.folder));
        let name = take_random(&mut names.collect(), &mut rng);
        let named =
            why_named_in(session, ClusterId::FIRST, name.as_str()).expect("its creation is in the log");
        assert!(
            named.timeline.map_or(!named.words.felt.is_empty(), |it| !it.lines.is_empty()),
            "seed {seed}: {name}"
        );
        assert_is_sound(seed, session, &named.answer, &named.words);
    }

    fn judge(&self, answer: &Answer) -> Verdict {
        if answer.impact.outage.as_ref() != Some(&self.outage) {
            return Verdict::Wrong;
        }
        let is_brief = self.outage.lost() < SimDuration::from_secs(1);
        let is_last_copy = |state| {
            state == State::Vm(Reason::LastCopy) || is_brief && state == State::Service(OutageCause::Paused)
        };
        if self.outage.phases.iter().all(|phase| is_last_copy(phase.state)) {
            return Verdict::Blackout;
        }
        let named: Vec<usize> = answer.causes.iter().flat_map(|cause| cause.commands()).collect();
        let others: Vec<usize> =
            self.failures.iter().copied().filter(|index| !named.contains(index)).collect();
        let (spare, needed): (Vec<_>, Vec<_>) =
            answer.causes.iter().partition(|it| it.part == Part::Redundant);
        let spare = Vec::from_iter(spare.into_iter().flat_map(lab_explain::Cause::commands));
        let of_named = needed.into_iter().filter(|it| it.part != Part::ChangedCourse).map(
            |cause: &lab_explain::Cause| {
                let cause = Vec::from_iter(cause.commands());
                let run = self.without(&cause);
                match self.stays(&run) {
                    false => Verdict::Holds,
                    true if self.begins_later_in(&run) => Verdict::AnotherWouldDo,
                    true if !self.stays(&self.without(&[&others[..], &spare, &cause].concat())) => {
                        Verdict::AnotherWouldDo
                    }
                    true => Verdict::Wrong,
                }
            },
        );
        let later = others.iter().filter(|it| self.session.journal()[**it].time > self.outage.from());
        let stays = self.stays(&self.without(&Vec::from_iter(later.chain(&named).copied())));
        let of_all = if stays { Verdict::Displaced } else { Verdict::Holds };
        let of_others = others.iter().map(|other| {
            let run = self.without(&[*other]);
            let is_named = |index: &usize| named.contains(&(index + usize::from(index >= other)));
            match self.stays(&run) {
                true => Verdict::Holds,
                false if run.refused().iter().any(|(index, _)| is_named(index)) => Verdict::CauseNeedsIt,
                false => Verdict::Wrong,
            }
        });
        let of_named_alone = self.judge_sufficiency(&named, &others);
        let worst =
            of_named.chain(of_others).chain([of_all, of_named_alone]).max().filter(|_| !named.is_empty());
        worst.unwrap_or(Verdict::Wrong)
    }

    /// Whether the outage stays without all the other failures together.
    fn judge_sufficiency(&self, named: &[usize], others: &[usize]) -> Verdict {
        let run = self.without(others);
        let original = |index: usize| (0..).filter(|it| !others.contains(it)).nth(index);
        match self.stays(&run) {
            true => Verdict::Holds,
            false if run.refused().iter().filter_map(|it| original(it.0)).any(|it| named.contains(&it)) => {
                Verdict::CauseNeedsIt
            }
            false => Verdict::Wrong,
        }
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

    fn begins_later_in(&self, run: &Session) -> bool {
        let (from, other) =
            (self.outage.from(), impact_of(run.world(), run.log(), self.outage.who, run.now()));
        other.is_none_or(|it| it.time(from, from + SimDuration::from_secs(1), |_| true).is_zero())
    }

    fn print(&self, answer: &Answer) {
        let mut lines = vec![lab_shell::scenario::write(&self.session), format!("{:#?}", self.outage.phases)];
        let Words { felt, cause, remedy, .. } = answer.words(&self.session, Place::Alone);
        lines.extend([felt, cause].into_iter().chain(remedy));
        lines.extend(answer.steps.iter().map(|step| format!("{} {}", step.event.time, step.event.sentence)));
        writeln!(std::io::stdout(), "{}", lines.join("\n")).expect("it is open");
    }
}

fn random_preset(rng: &mut Rng) -> Preset {
    use WindowsVersion::{Ws2008R2, Ws2012, Ws2012R2, Ws2016, Ws2019, Ws2025};
    let version = take_random(&mut vec![Ws2008R2, Ws2012, Ws2012R2, Ws2016, Ws2019, Ws2025], rng);
    let (nodes, witness) = (2 + rng.below(3), WitnessKind::FileShare);
    match rng.below(8) {
        2 => Preset::Cluster { nodes, witness, version },
        3 => Preset::Spaces { nodes, witness, version: Ws2019, is_bare: false },
        4 => Preset::GuestCluster {
            hosts: nodes,
            nodes: 2,
            storage: GuestStorage::Iscsi,
            witness,
            version: Ws2019,
        },
        5 => Preset::Cloud(None),
        0 => Preset::TwoNodeCsv(version),
        1 => Preset::ThreeDesigns(take_random(&mut vec![Ws2012R2, Ws2016, Ws2025], rng)),
        _ => Preset::Datacenter { nodes: 2 + rng.below(4), luns: 2, vms: 5, version },
    }
}

/// A failure and its repair. The kind is drawn first, because most targets are adapters.
fn random_failure(session: &Session, rng: &mut Rng) -> (Command, Option<Command>) {
    let mut possible = possible_failures(&session.fork());
    let mut kinds: Vec<&str> = possible.iter().map(|fault| fault.name).collect();
    kinds.dedup();
    let mut plugged: Vec<_> =
        session.world().nics.iter().filter(|(_, nic)| nic.enabled).map(|(id, _)| id).collect();
    let world = session.world();
    if rng.below(5) == 0 && world.cluster().is_some() {
        let host = take_random(&mut world.node_hosts().collect(), rng);
        let node = world.node_of(host).expect("it is a node");
        return match rng.below(3) {
            0 => (
                Command::Cluster(Order::Pause { node, drain: true }),
                Some(Command::Cluster(Order::Resume(node))),
            ),
            1 => (Command::ShutDown(vec![host]), Some(Command::PowerOn(vec![host]))),
            _ => (Command::Restart(host), None),
        };
    }
    if rng.below(4) == 0 {
        let nic = take_random(&mut plugged, rng);
        let set = |enabled| Command::SetNicEnabled { nic, enabled };
        return (set(false), Some(set(true)));
    }
    let kind = take_random(&mut kinds, rng);
    possible.retain(|fault| fault.name == kind);
    let fault = take_random(&mut possible, rng);
    let repair = match fault.target {
        lab_world::fault::FaultTarget::Host(host) if kind == "HostPowerLost" => {
            Some(Command::PowerOn(vec![host]))
        }
        _ => (!fault.kind().momentary).then_some(Command::Clear(fault)),
    };
    (Command::Inject(fault), repair)
}

fn random_pause(rng: &mut Rng) -> SimDuration {
    SimDuration::from_secs(take_random(&mut vec![0, 3, 20, 60, 150, 400], rng))
}

fn take_random<T>(all: &mut Vec<T>, rng: &mut Rng) -> T {
    all.remove(rng.below(all.len() as u32) as usize)
}
