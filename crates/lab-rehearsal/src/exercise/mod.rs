//! Generates incidents to practise on, with the files that an administrator would have afterwards.

mod cluster;

use lab_cluster::ClusterEvent;
use lab_import::story::RootCause;
use lab_kernel::{Rng, SimDuration, SimTime};
use lab_session::{Session, Start};
use lab_view::events::sentence;
use lab_world::event::{Level, VmStop};
use lab_world::preset::Preset;
use lab_world::{Command, Event, World};

use crate::evidence::{Clock, Evidence, ExportFormat, WindowsEvent, console};
use crate::injected_cause::InjectedCause;

const CAUSES: [(RootCause, &str); 10] = [
    (RootCause::PowerLost, "A node crashed or lost power"),
    (RootCause::NodeCutOff, "A node lost its network"),
    (RootCause::ServiceEnded, "A cluster service ended suddenly"),
    (RootCause::Planned, "Somebody shut a node down"),
    (RootCause::NetworkDown, "A whole network failed"),
    (RootCause::Flapping, "A network failed again and again"),
    (RootCause::WitnessLost, "The witness stopped answering"),
    (RootCause::StoragePath, "One node lost its storage"),
    (RootCause::StorageDown, "The storage failed for all nodes"),
    (RootCause::RoleFailed, "A VM crashed by itself"),
];
/// Routine events that every server logs.
const NOISE: [(Level, &str, u32, &str); 4] = [
    (
        Level::Information,
        "Service Control Manager",
        7036,
        "The Windows Update service entered the stopped state.",
    ),
    (
        Level::Information,
        "Microsoft-Windows-GroupPolicy",
        1500,
        "The Group Policy settings for the computer were processed successfully.",
    ),
    (
        Level::Warning,
        "Microsoft-Windows-DNS-Client",
        1014,
        "Name resolution for the name wpad timed out after none of the configured DNS servers responded.",
    ),
    (Level::Error, "Schannel", 36887, "A fatal alert was received from the remote endpoint."),
];
/// Seconds of evidence before anything goes wrong.
const QUIET: u32 = 120;
/// The maximum number of consequences listed in the solution.
const MOST_CONSEQUENCES: usize = 10;

pub struct Incident {
    /// The reported symptom, without the cause.
    pub complaint: String,
    /// Names and texts: console output, event exports and cluster logs.
    pub files: Vec<(String, String)>,
    /// The possible answers to "What happened first?".
    pub choices: Vec<(RootCause, &'static str)>,
    /// The possible answers to "Where?".
    pub suspects: Vec<String>,
    pub root_cause: RootCause,
    /// The target of that cause; one of the suspects.
    pub on: String,
    /// What really happened, in sentences.
    pub truth: Vec<String>,
    pub session: Session,
}

impl Incident {
    /// The same seed gives the same incident. The lab is small, so this is quick.
    pub fn new(seed: u64) -> Incident {
        let mut rng = Rng::stream(seed, "autopsy");
        let session = cluster::random(&mut rng)
            .begin(Start { preset: Preset::Imported, seed })
            .finish()
            .expect("every small design can be built");
        let (start, before) = (session.now(), console(session.world()).unwrap_or_default());
        let clock = Clock { day: 13 + rng.below(15), midnight: -i64::from(rng.below(4 * 3_600_000)) };
        let mut generator = Generator { session, rng, actions: Vec::new(), repairs: Vec::new() };
        let (root_cause, on) = generator.play();
        let mut files = vec![("console-the-day-before.txt".into(), before)];
        let format = pick(&mut generator.rng, &[ExportFormat::Viewer, ExportFormat::Csv]);
        files.extend(generator.evidence(start).files(generator.session.world(), clock, format));
        let kinds = [
            RootCause::PowerLost,
            RootCause::NetworkDown,
            RootCause::WitnessLost,
            RootCause::StorageDown,
            RootCause::RoleFailed,
        ];
        Incident {
            complaint: generator.complaint(start, clock),
            files,
            choices: CAUSES.into(),
            suspects: kinds.map(|kind| targets(generator.session.world(), kind)).concat(),
            root_cause,
            on,
            truth: generator.truth(start, clock),
            session: generator.session,
        }
    }
}

fn pick<T: Clone>(rng: &mut Rng, all: &[T]) -> T {
    all[rng.below(all.len() as u32) as usize].clone()
}

/// The possible targets of a root cause.
fn targets(world: &World, cause: RootCause) -> Vec<String> {
    match cause {
        RootCause::NodeLost
        | RootCause::PowerLost
        | RootCause::NodeCutOff
        | RootCause::ServiceEnded
        | RootCause::Planned
        | RootCause::StoragePath => world.hosts.values().map(|host| host.name.to_string()).collect(),
        RootCause::NetworkDown | RootCause::Flapping => {
            world.networks.values().map(|network| network.name.to_string()).collect()
        }
        RootCause::WitnessLost => world.configured_witness().map(|_| "Witness".into()).into_iter().collect(),
        RootCause::StorageDown => vec!["Storage".into()],
        RootCause::RoleFailed | RootCause::MoveFailed => {
            world.vms.values().map(|vm| vm.name.to_string()).collect()
        }
    }
}

/// Plays a random incident.
struct Generator {
    session: Session,
    rng: Rng,
    actions: Vec<(SimTime, String)>,
    repairs: Vec<Command>,
}

impl Generator {
    /// A first cause, often a second failure that distracts from it, and the repair.
    fn play(&mut self) -> (RootCause, String) {
        self.wait(QUIET, 60);
        let first = self.inject_one_of(&CAUSES);
        self.wait(150, 120);
        if self.rng.chance_permille(400) {
            self.inject_one_of(&CAUSES[..3]);
        }
        self.wait(150, 200);
        let repairs = std::mem::take(&mut self.repairs);
        if self.submit_all(repairs) {
            self.actions.push((self.session.now(), "Everything that was off or broken was restored.".into()));
        }
        self.wait(240, 1);
        first
    }

    fn wait(&mut self, seconds: u32, spread: u32) {
        self.session
            .advance_by(SimDuration::from_millis((seconds * 1_000 + self.rng.below(spread * 1_000)).into()));
    }

    /// True if any command was accepted: a host that is off cannot fail again.
    fn submit_all(&mut self, commands: Vec<Command>) -> bool {
        commands.into_iter().filter_map(|command| self.session.submit(command).ok()).count() > 0
    }

    fn inject_one_of(&mut self, kinds: &[(RootCause, &str)]) -> (RootCause, String) {
        let world = self.session.world();
        let possible: Vec<_> = kinds.iter().filter(|(kind, _)| !targets(world, *kind).is_empty()).collect();
        let (cause, text) = *pick(&mut self.rng, &possible);
        let on = [pick(&mut self.rng, &targets(world, cause))];
        let InjectedCause { inject, clear } = match cause {
            // Between two nodes that both keep their links, neither is the one that was cut off.
            RootCause::NodeCutOff if world.hosts.len() == 2 || self.rng.chance_permille(500) => {
                InjectedCause::disable_adapters(world, &on)
            }
            _ => InjectedCause::of(world, cause, &on),
        };
        let [on] = on;
        if self.submit_all(inject.clone()) {
            self.actions.push((self.session.now(), format!("{text} ({on}).")));
        }
        if cause == RootCause::Flapping {
            for commands in [&clear, &inject].repeat(3) {
                self.wait(40, 60);
                self.submit_all(commands.clone());
            }
        }
        self.repairs.extend(clear);
        (cause, on)
    }

    fn evidence(&mut self, start: SimTime) -> Evidence {
        let mut evidence = Evidence::since(&self.session, start);
        // Every host is known to run in the first and in the last minutes.
        let late =
            start + self.session.now().since(start).saturating_sub(SimDuration::from_secs(QUIET.into()));
        for host in self.session.world().node_hosts() {
            for from in [start, start, late] {
                let time = from + SimDuration::from_millis(self.rng.below(QUIET * 1_000).into());
                let (level, source, id, message) = pick(&mut self.rng, &NOISE);
                evidence.events.push((
                    time,
                    host,
                    WindowsEvent { level, source, id, message: message.into() },
                ));
            }
        }
        evidence
    }

    fn complaint(&self, start: SimTime, clock: Clock) -> String {
        let hit = self.session.log().iter().rfind(|record| record.time > start && is_outage(&record.event));
        let noticed = match hit {
            Some(_) => "Users say that at least one VM was unavailable",
            None => "Monitoring raised an alert for the cluster",
        };
        let [from, to] = [start, self.session.now()].map(|time| clock.time(time));
        format!("{noticed} on {} March between {} and {} UTC.", clock.day, &from[..5], &to[..5])
    }

    fn truth(&self, start: SimTime, clock: Clock) -> Vec<String> {
        let matters = |event: &Event| {
            is_outage(event)
                || matches!(
                    event,
                    Event::Cluster {
                        note: ClusterEvent::QuorumLost { .. }
                            | ClusterEvent::NodeIsolated(_)
                            | ClusterEvent::NodeQuarantined(_)
                            | ClusterEvent::WitnessFailed(_),
                        ..
                    }
                )
        };
        let followed =
            self.session.log().iter().filter(|record| record.time > start && matters(&record.event));
        let mut steps = self.actions.clone();
        steps.extend(
            followed
                .take(MOST_CONSEQUENCES)
                .map(|record| (record.time, sentence(self.session.world(), &record.event))),
        );
        steps.sort_by_key(|(time, _)| *time);
        steps.dedup_by(|next, one| next.1 == one.1);
        steps.into_iter().map(|(time, text)| format!("{} {text}", clock.time(time))).collect()
    }
}

fn is_outage(event: &Event) -> bool {
    matches!(event, Event::VmCritical { critical: true, .. })
        || matches!(event, Event::VmStopped { why, .. } if *why != VmStop::MovedAway)
}
