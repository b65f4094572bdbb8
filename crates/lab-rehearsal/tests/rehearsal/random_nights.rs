//! Random nights of planned work and one or two faults. The import reads the lab's files, and the simulator judges its
//! story. `WOLFPACK_NIGHTS=1000` plays more, and `WOLFPACK_FIRST_NIGHT=7` begins at another seed.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use lab_explain::{Impact, Part, impacts, why};
use lab_import::Findings;
use lab_import::story::{Cause, Confidence, Harm, RootCause, incidents};
use lab_kernel::{Rng, SimDuration, SimTime};
use lab_session::Session;
use lab_session::explore::possible_failures;
use lab_shell::Shell;
use lab_view::availability::Ledger;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::{Command, World};

use crate::support::{COLLECTOR, files_of, lab_after, read, text};

const PRESETS: &[&str] = &[
    "datacenter -Nodes 2 -VMs 2",
    "datacenter -Nodes 3 -VMs 4",
    "datacenter -Nodes 4 -VMs 4",
    "cluster -Nodes 2 -Witness FileShare",
    "cluster -Nodes 3",
    "s2d -Nodes 2",
    "s2d -Nodes 3",
    "s2d -Nodes 4",
];
const VERSIONS: &[&str] = &["2016", "2019", "2022", "2025"];
/// `NODE` stands for any node.
const WORK: &[&str] = &[
    "",
    "Suspend-ClusterNode NODE -Drain",
    "Suspend-ClusterNode NODE -Drain -Wait; Restart-Computer NODE -Force",
    "Restart-Computer NODE -Force",
    "Stop-Computer NODE -Force",
    "Invoke-CauRun -Force -AsJob",
];
/// Each fault, and the causes that may stand for it. From outside, a dead node looks like one that is cut off.
const FAULTS: &[(&str, &[RootCause])] = &[
    ("HostPowerLost", &[RootCause::PowerLost, RootCause::NodeLost]),
    ("ClusterServiceKilled", &[RootCause::ServiceEnded, RootCause::NodeLost]),
    ("NetworkDown", &[RootCause::NetworkDown]),
    ("WitnessLost", &[RootCause::WitnessLost]),
    ("StoragePathLost", &[RootCause::StoragePath]),
    ("ArrayDown", &[RootCause::StorageDown]),
    ("DriveFailed", &[RootCause::StoragePath]),
    ("DriveLost", &[RootCause::StoragePath]),
    ("GuestCrash", &[RootCause::RoleFailed]),
];
/// Nights whose stories were once wrong. They are played every time.
const MENDED: &[u64] = &[
    90, 121, 419, // A guest's crash was taken for a consequence of another fault, or for its cause.
    71, 161, // A node that waited for a crashed one was the first cause.
    138, 298, 358, // A restart hid the failure of a network.
    272, 482, // A dead array or a second drive was told as something else.
    468, 1_197, 2_064, // A lost path was told as lost storage.
    1_053, 3_026, // A network that the witness did not need hid its loss.
    2_609, // A node that was back hid the loss of the array.
];
const PAUSES: &[u64] = &[5, 30, 90, 240, 600, 1500];
/// A shorter outage may leave no line.
const NOTICEABLE: SimDuration = SimDuration::from_secs(30);
/// A story counts the time of a failure back from the first line about it, and may count too far.
const EARLY: i64 = 35_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Mistake {
    /// A cause that is "Shown" did not happen.
    Invented,
    /// A cause that is "Likely" did not happen.
    Misguessed,
    /// "Why?" blames a fault for an outage, and no story names it.
    Missed,
    /// It says that the quorum was lost, and some node always had it.
    QuorumInvented,
    /// It says that the quorum was kept throughout, and no node had it.
    QuorumMissed,
}

#[test]
#[expect(clippy::print_stdout, reason = "the wrong stories are what a reader of this test's output wants")]
fn the_story_of_a_random_incident_agrees_with_the_simulator() {
    let first = lab_effort::number_in("WOLFPACK_FIRST_NIGHT").unwrap_or(0);
    let mut found = Vec::new();
    for seed in (first..first + lab_effort::runs("WOLFPACK_NIGHTS", 5, 20)).chain(MENDED.iter().copied()) {
        let mut night = Night::draw(seed);
        let findings = night.findings();
        let mistakes = night.mistakes(&findings);
        if !mistakes.is_empty() {
            println!("=== seed {seed}: {mistakes:?}\n{}", night.report(&findings));
        }
        found.extend(mistakes.into_iter().map(|it| (seed, it.0)));
    }
    assert_eq!(found, []);
}

#[test]
fn known_misdiagnosed_incidents_are_still_misdiagnosed() {
    // WRONG: a service that is killed during a shutdown is missed, and a lost path and a dead array become one fault.
    for (seed, expected) in [(860, &[Mistake::Missed][..]), (2_810, &[Mistake::Misguessed, Mistake::Missed])]
    {
        let mut night = Night::draw(seed);
        let findings = night.findings();
        assert_eq!(Vec::from_iter(night.mistakes(&findings).iter().map(|it| it.0)), expected, "{seed}");
    }
}

struct Night {
    lab: Session,
    rng: Rng,
    start: SimTime,
    /// Each with its index in the journal.
    faults: Vec<(usize, SimTime, Fault)>,
    /// For how many seconds no node had the quorum.
    standstill: u64,
}

impl Night {
    fn draw(seed: u64) -> Self {
        let mut rng = Rng::stream(seed, "nights");
        let (preset, version) = (pick(&mut rng, PRESETS), pick(&mut rng, VERSIONS));
        let lab = lab_after(&format!("Use-LabPreset {preset} -Era {version}; Wait-Lab 1h"));
        let mut night = Self { start: lab.now(), lab, rng, faults: Vec::new(), standstill: 0 };
        let count = 1 + night.rng.below(2);
        let work_at = night.rng.below(count + 1);
        for turn in 0..=count {
            if turn == work_at {
                night.work();
            } else {
                night.fail();
            }
            let pause = pick(&mut night.rng, PAUSES);
            night.wait(pause);
        }
        night.wait(300);
        night.repair();
        // The collector gets no log from a node that an updating run is restarting.
        night.wait(2700);
        night
    }

    fn wait(&mut self, seconds: u64) {
        for _ in 0..seconds {
            self.lab.advance_by(SimDuration::from_secs(1));
            self.standstill += u64::from(self.lab.world().database().is_none());
        }
    }

    /// An order may be refused, as on any bad night.
    fn work(&mut self) {
        let node = 1 + self.rng.below(self.lab.world().node_hosts().count() as u32);
        let script = pick(&mut self.rng, WORK).replace("NODE", &format!("N{node}"));
        Shell::new().run(&format!("$LabWaitPreference = 'None'; {script}"), &mut self.lab);
    }

    /// The kind is drawn first, because most targets are drives.
    fn fail(&mut self) {
        let mut possible = possible_failures(&self.lab.fork());
        possible.retain(|fault| FAULTS.iter().any(|it| it.0 == fault.name));
        let kinds = Vec::from_iter(BTreeSet::from_iter(possible.iter().map(|fault| fault.name)));
        let kind = pick(&mut self.rng, &kinds);
        possible.retain(|fault| fault.name == kind);
        let fault = pick(&mut self.rng, &possible);
        self.faults.push((self.lab.journal().len(), self.lab.now(), fault));
        self.lab.submit(Command::Inject(fault)).expect("it is possible now");
    }

    /// A repair is refused if it is needless.
    fn repair(&mut self) {
        let starts = Vec::from_iter(self.lab.world().node_hosts().map(|it| Command::PowerOn(vec![it])));
        for command in self.faults.iter().map(|it| Command::Clear(it.2)).chain(starts) {
            let _ = self.lab.submit(command);
        }
    }

    fn findings(&mut self) -> Findings {
        read(&files_of(&mut self.lab, &[COLLECTOR, "Get-ClusterLog -Destination ."]))
    }

    fn mistakes(&self, findings: &Findings) -> Vec<(Mistake, String)> {
        let all = incidents(findings);
        let stories = Vec::from_iter(all.iter().map(|it| it.story(findings)));
        let causes = || stories.iter().flat_map(|it| &it.causes);
        let is_of_work = |it: &&Cause| matches!(it.root_cause, RootCause::Planned | RootCause::MoveFailed);
        let wrong =
            causes().filter(|it| !is_of_work(it) && !self.faults.iter().any(|own| self.fits(own, it)));
        let mut mistakes = Vec::from_iter(wrong.map(|it| {
            let is_shown = it.claim.confidence == Confidence::Shown;
            (if is_shown { Mistake::Invented } else { Mistake::Misguessed }, it.claim.sentence.clone())
        }));
        let blamed = self.blamed();
        // A story tells a fault that comes again, and further drives, as part of the first.
        let is_told = |fault: Fault| {
            let is_alike = |other: Fault| other == fault || [other, fault].iter().all(is_of_drive);
            self.faults.iter().any(|own| is_alike(own.2) && causes().any(|it| self.fits(own, it)))
        };
        let missed = self.faults.iter().filter(|own| blamed.contains(&own.0) && !is_told(own.2));
        mistakes.extend(missed.map(|it| (Mistake::Missed, it.2.name.to_owned())));
        if self.standstill == 0 && all.iter().any(|it| it.harm == Harm::QuorumLost) {
            mistakes.push((Mistake::QuorumInvented, String::new()));
        }
        let is_kept = stories.iter().filter_map(|it| it.quorum_kept).min() == Some(true);
        if is_kept && SimDuration::from_secs(self.standstill) >= NOTICEABLE {
            mistakes.push((Mistake::QuorumMissed, format!("{} s", self.standstill)));
        }
        mistakes
    }

    /// The commands without which an outage would not have happened, by their indices in the journal.
    fn blamed(&self) -> BTreeSet<usize> {
        let lab = &self.lab;
        let all = impacts(lab.world(), lab.log(), &mut Ledger::default(), self.start, lab.now());
        let outages = all.iter().flat_map(Impact::outages).filter(|it| it.lost() >= NOTICEABLE);
        let causes = outages.filter_map(|it| why(lab, it.phases[0].event)).flat_map(|it| it.causes);
        causes.filter(|it| it.part == Part::Direct).filter_map(|it| it.command).collect()
    }

    fn fits(&self, (_, time, fault): &(usize, SimTime, Fault), cause: &Cause) -> bool {
        let is_of_kind = FAULTS.iter().any(|it| it.0 == fault.name && it.1.contains(&cause.root_cause));
        let is_in_time = time.as_millis() as i64 <= cause.from.millis.rem_euclid(86_400_000) + EARLY;
        let is_named = victim(self.lab.world(), *fault).is_none_or(|it| cause.on.contains(&it));
        is_in_time && (is_of_kind && is_named || self.looks_alike(*fault, cause))
    }

    /// Whether no file can tell this fault of the storage from that cause.
    fn looks_alike(&self, fault: Fault, cause: &Cause) -> bool {
        let lost_paths = self.faults.iter().filter(|it| it.2.name == "StoragePathLost").count();
        match (fault.name, cause.root_cause) {
            // The last node stops with its witness disk, before it misses a volume.
            ("ArrayDown" | "StoragePathLost", RootCause::WitnessLost) => self.standstill > 0,
            ("ArrayDown", RootCause::StoragePath) => cause.claim.sentence.contains("the storage itself"),
            ("StoragePathLost", RootCause::StorageDown) => {
                lost_paths == self.lab.world().node_hosts().count()
            }
            _ => false,
        }
    }

    fn report(&self, findings: &Findings) -> String {
        let mut report = lab_shell::scenario::write(&self.lab);
        for incident in incidents(findings) {
            let (harm, story) = (incident.harm.words(), text(&incident.story(findings)));
            writeln!(report, "--- {harm}: {}\n{story}", incident.title).expect("a string takes any text");
        }
        report
    }
}

/// The name that a cause must give for this fault.
fn victim(world: &World, fault: Fault) -> Option<String> {
    match fault.target {
        FaultTarget::Host(host) => Some(world.host_name(host).to_string()),
        FaultTarget::Vm(vm) => Some(world.vms[vm].name.to_string()),
        _ => None,
    }
}

fn is_of_drive(fault: &Fault) -> bool {
    matches!(fault.target, FaultTarget::Drive(_))
}

fn pick<T: Copy>(rng: &mut Rng, all: &[T]) -> T {
    all[rng.below(all.len() as u32) as usize]
}
