//! Random failures with the files that an administrator would have afterwards, as input for the import.

use lab_design::{Design, Network, Node, Settings, Vm, Volume};
use lab_import::story::RootCause;
use lab_kernel::{Rng, SimDuration, SimTime};
use lab_rehearsal::InjectedCause;
use lab_rehearsal::evidence::{Clock, Evidence, ExportFormat, WindowsEvent, console};
use lab_session::{Session, Start};
use lab_units::{Bytes, WindowsVersion};
use lab_world::event::Level;
use lab_world::preset::{Preset, WitnessKind};
use lab_world::state::NetworkRole;
use lab_world::{Command, World};

const CAUSES: [RootCause; 10] = [
    RootCause::PowerLost,
    RootCause::NodeCutOff,
    RootCause::ServiceEnded,
    RootCause::Planned,
    RootCause::NetworkDown,
    RootCause::Flapping,
    RootCause::WitnessLost,
    RootCause::StoragePath,
    RootCause::StorageDown,
    RootCause::RoleFailed,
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

pub(crate) struct Incident {
    /// Names and texts: console output, event exports and cluster logs.
    pub(crate) files: Vec<(String, String)>,
    pub(crate) root_cause: RootCause,
    /// The target of that cause.
    pub(crate) on: String,
}

impl Incident {
    /// The same seed gives the same incident. The lab is small, so this is quick.
    pub(crate) fn new(seed: u64) -> Incident {
        let mut rng = Rng::stream(seed, "autopsy");
        let session = random_design(&mut rng)
            .begin(Start { preset: Preset::Imported, seed })
            .finish()
            .expect("every small design can be built");
        let (start, before) = (session.now(), console(session.world()).unwrap_or_default());
        let clock =
            Clock { month: 3, day: 13 + rng.below(15), midnight: -i64::from(rng.below(4 * 3_600_000)) };
        let mut generator = Generator { session, rng, repairs: Vec::new() };
        let (root_cause, on) = generator.play();
        let mut files = vec![("console-the-day-before.txt".into(), before)];
        let format = pick(&mut generator.rng, &[ExportFormat::Viewer, ExportFormat::Csv]);
        files.extend(generator.evidence(start).files(generator.session.world(), clock, format));
        Incident { files, root_cause, on }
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
        self.submit_all(repairs);
        self.wait(240, 1);
        first
    }

    fn wait(&mut self, seconds: u32, spread: u32) {
        self.session
            .advance_by(SimDuration::from_millis((seconds * 1_000 + self.rng.below(spread * 1_000)).into()));
    }

    /// A host that is off cannot fail again, so a refusal is no mistake.
    fn submit_all(&mut self, commands: Vec<Command>) {
        commands.into_iter().for_each(|command| _ = self.session.submit(command));
    }

    fn inject_one_of(&mut self, kinds: &[RootCause]) -> (RootCause, String) {
        let world = self.session.world();
        let possible: Vec<_> = kinds.iter().filter(|kind| !targets(world, **kind).is_empty()).collect();
        let cause = *pick(&mut self.rng, &possible);
        let on = [pick(&mut self.rng, &targets(world, cause))];
        let InjectedCause { inject, clear } = match cause {
            // Between two nodes that both keep their links, neither is the one that was cut off.
            RootCause::NodeCutOff if world.hosts.len() == 2 || self.rng.chance_permille(500) => {
                InjectedCause::disable_adapters(world, &on)
            }
            _ => InjectedCause::of(world, cause, &on),
        };
        let [on] = on;
        self.submit_all(inject.clone());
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
}

const NETWORKS: [(&str, NetworkRole); 2] =
    [("Management", NetworkRole::ClusterAndClient), ("Heartbeat", NetworkRole::ClusterOnly)];
const VMS: [&str; 6] = ["SQL1", "WEB1", "FILES1", "MAIL1", "ERP1", "PRINT1"];

fn random_design(rng: &mut Rng) -> Design {
    let (count, prefix) = (2 + rng.below(4), pick(rng, &["HV", "HOST", "NODE", "SRV-0"]));
    let node =
        |number| Node { name: format!("{prefix}{number}"), memory: Bytes::gib(128), ..Node::default() };
    let network = |(number, (name, role)): (u32, (&str, _))| Network {
        name: name.into(),
        subnet: format!("10.0.{number}.0/24"),
        role,
        bandwidth: None,
    };
    let volumes = 1 + rng.below(2);
    let vm = |(place, name): (u32, &str)| Vm {
        name: name.into(),
        memory: Bytes::gib(1),
        owner: place % count,
        volume: place % volumes,
        ..Vm::default()
    };
    Design {
        name: pick(rng, &["HVC1", "PROD1", "PLANT1"]).into(),
        version: pick(
            rng,
            &[WindowsVersion::Ws2016, WindowsVersion::Ws2019, WindowsVersion::Ws2022, WindowsVersion::Ws2025],
        ),
        witness: pick(
            rng,
            &[WitnessKind::None, WitnessKind::Disk, WitnessKind::FileShare, WitnessKind::Cloud],
        ),
        settings: Settings {
            share: Some(r"\\FS1\Witness".into()),
            core_owner: Some(rng.below(count)),
            ..Settings::default()
        },
        nodes: (1..=count).map(node).collect(),
        networks: (1..=1 + rng.below(2)).zip(NETWORKS).map(network).collect(),
        volumes: (1..=volumes)
            .map(|number| Volume {
                name: format!("Cluster Disk {number}"),
                size: Bytes::gib(2_048),
                owner: rng.below(count),
                ..Volume::default()
            })
            .collect(),
        vms: (0..count + rng.below(2)).zip(VMS).map(vm).collect(),
    }
}
