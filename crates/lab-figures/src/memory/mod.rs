//! The figure of the memory copy. The lab's Migration panel draws its moves with the same [`Picture`].

mod hosts;
mod kinds;
mod left;
mod map;
mod picture;
mod race;
mod steps;
mod survey;
mod words;

use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;

use lab_cluster::{MoveKind, Order, host_rules};
use lab_design::{Experiment, Run, Step};
use lab_kernel::SimDuration;
use lab_stage::drawing::Rect;
use lab_units::{BitsPerSec, Bytes, HostId, Pages, VmId, WindowsVersion};
use lab_view::availability::Ledger;
use lab_view::mark::Mark;
use lab_view::moves::{self, Kind, Move};
use lab_world::Command;
use lab_world::command::WorkloadSpec;
use lab_world::guest::Pattern;
use lab_world::preset::WitnessKind;
use lab_world::transport::Transport;

pub use self::picture::Picture;
use self::survey::Survey;
pub use self::words::{result, sentence};
use crate::chapters::Chapter;
use crate::controls::{Control, Settings, Style};
use crate::sheet::Sheet;
use crate::{About, AfterChange, Figure, Reading, designs};

/// In Mbit/s. The map has a column for every second one.
const LINKS: [u32; 25] = [
    100, 150, 200, 250, 300, 400, 500, 600, 700, 850, 1_000, 1_250, 1_500, 2_000, 2_500, 3_500, 5_000, 7_000,
    10_000, 16_000, 25_000, 32_000, 40_000, 50_000, 100_000,
];
/// In MB/s. The map has a row for every second one.
pub const WRITE_RATES: [u32; 25] = [
    2, 3, 5, 7, 10, 15, 20, 25, 30, 40, 50, 60, 70, 85, 100, 125, 150, 175, 200, 250, 300, 400, 500, 700,
    1_000,
];
const MEMORY_GB: [u32; 9] = [1, 2, 3, 4, 6, 8, 10, 12, 16];
const WORKING_SET_PERCENT: [u32; 14] = [1, 2, 5, 10, 15, 20, 25, 30, 40, 50, 60, 75, 90, 100];
/// In the order of [`Transport::ALL`].
pub const TRANSPORTS: [(&str, &str); 3] = [("tcp", "TCP"), ("compression", "Compress"), ("smb", "SMB")];
/// In the order of [`Kind::ALL`].
const KINDS: [(&str, &str); 3] = [("live", "Live"), ("quick", "Quick"), ("storage", "Storage")];

const VM: VmId = VmId(0);
/// The slowest setting takes five hours.
const LONGEST_MOVE: SimDuration = SimDuration::from_secs(24 * 3_600);

pub(crate) const ABOUT: About = About {
    name: "migration",
    manual: "docs/concepts/live-migration.html",
    subject: "Memory copy",
    title: "How a live migration copies memory",
    defaults: &[
        ("writes", 50),
        ("link", 1_000),
        ("memory", 4),
        ("working-set", 75),
        ("version", designs::version_value(WindowsVersion::Ws2022)),
        ("transport", 0),
        ("kind", 0),
    ],
    examples: &[
        ("Default", &[]),
        ("Idle VM", &[("writes", 2)]),
        ("Too busy", &[("writes", 200)]),
        ("Fast network", &[("link", 100_000)]),
    ],
    after_change: AfterChange::Stay,
};

#[derive(Default)]
pub(crate) struct MemoryCopy {
    survey: Rc<RefCell<Survey>>,
}

/// The settings, typed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Setup {
    writes_mb: u32,
    link_mbit: u32,
    memory_gb: u32,
    working_set_percent: u32,
    version: WindowsVersion,
    transport: Transport,
    kind: Kind,
}

pub fn megabytes_per_second(value: u32) -> String {
    format!("{} MB/s", lab_text::grouped(value.into()))
}

pub(crate) fn link_text(mbit: u32) -> String {
    lab_text::rate_exact(BitsPerSec::mega(mbit.into()).0)
}

fn is_offered(kind: Kind, version: WindowsVersion) -> bool {
    kind != Kind::Storage || host_rules(version).smb_and_storage_migration
}

impl Figure for MemoryCopy {
    fn about(&self) -> &'static About {
        &ABOUT
    }

    fn controls(&self, settings: &Settings) -> Vec<Control> {
        let version = designs::version(settings.get("version"));
        vec![
            Control::slider("writes", "Write rate", &WRITE_RATES, megabytes_per_second),
            Control::slider("link", "Network", &LINKS, link_text),
            Control::slider("memory", "VM memory", &MEMORY_GB, |gb| format!("{gb} GB")),
            Control::slider("working-set", "Working set", &WORKING_SET_PERCENT, |percent| {
                format!("{percent} % of RAM")
            }),
            designs::version_control(),
            Control::choice("transport", "Transport", Style::Switch, &TRANSPORTS)
                .only(|it| it == 0 || host_rules(version).compresses_migrations),
            Control::choice("kind", "Migration", Style::Switch, &KINDS)
                .only(|it| is_offered(Kind::ALL[it as usize], version)),
        ]
    }

    fn experiments(&self, settings: &Settings) -> Vec<Experiment> {
        vec![Setup::of(settings).experiment()]
    }

    fn read(&self, settings: &Settings, runs: &[Run]) -> Box<dyn Reading> {
        let (setup, moved) = (Setup::of(settings), move_of(&runs[0]));
        self.survey.borrow_mut().note(setup, &moved);
        Box::new(FinishedMigration { setup, moved, began: runs[0].began, survey: self.survey.clone() })
    }
}

impl Setup {
    fn of(settings: &Settings) -> Self {
        Self {
            writes_mb: settings.get("writes"),
            link_mbit: settings.get("link"),
            memory_gb: settings.get("memory"),
            working_set_percent: settings.get("working-set"),
            version: designs::version(settings.get("version")),
            transport: Transport::ALL[settings.get("transport") as usize],
            kind: Kind::ALL[settings.get("kind") as usize],
        }
    }

    fn experiment(self) -> Experiment {
        let memory = Bytes::gib(self.memory_gb.into());
        let mut design = designs::cluster("HV", 2, WitnessKind::FileShare, self.version);
        let network = &mut design.networks[designs::PRIVATE];
        (network.name, network.bandwidth) =
            ("Migration".into(), Some(BitsPerSec::mega(self.link_mbit.into())));
        design.settings.migration_networks = vec![network.name.clone()];
        design.volumes.push(lab_design::Volume { name: "Volume2".into(), ..design.volumes[0].clone() });
        design.vms.push(designs::vm("SQL1", memory, 0));

        // The VM walks through its working set, so that every write changes another page.
        let workload = WorkloadSpec {
            resident: memory.pages(),
            working_set: Pages(memory.pages().0 * u64::from(self.working_set_percent) / 100),
            per_second: Bytes::mib(self.writes_mb.into()).pages().0,
            pattern: Pattern::Sequential,
        };
        let mut actions = vec![Step::Must(Command::SetWorkload { vm: VM, workload })];
        if self.transport != Transport::of(self.version) {
            actions.push(Step::Must(Command::SetTransport { host: HostId(0), transport: self.transport }));
        }
        actions.push(Step::then(move |world| {
            let group = world.vms[VM].group.expect("the design makes the VM a role");
            let order = |kind| Command::Cluster(Order::Move { group, to: world.node_of(HostId(1)), kind });
            vec![Step::Must(match self.kind {
                Kind::Live => order(MoveKind::Live),
                Kind::Quick => order(MoveKind::Quick),
                Kind::Storage => {
                    Command::MoveStorage { vm: VM, to: None, path: r"C:\ClusterStorage\Volume2".into() }
                }
            })]
        }));
        actions.extend([Step::wait(1), Step::Await(moves::are_over, LONGEST_MOVE)]);
        Experiment::on(design, actions)
    }
}

fn move_of(run: &Run) -> Move {
    let mut ledger = Ledger::default();
    ledger.catch_up(run.session.world(), run.session.log());
    moves::of_vm(&run.session, &ledger, VM).pop().expect("the experiment moves the VM")
}

/// A finished move.
struct FinishedMigration {
    setup: Setup,
    moved: Move,
    began: lab_kernel::SimTime,
    survey: Rc<RefCell<Survey>>,
}

impl Reading for FinishedMigration {
    fn chapters(&self) -> Vec<Chapter> {
        let Self { moved, began, .. } = self;
        let steps = moved.steps.iter().map(|step| Chapter {
            label: words::label(step.kind),
            sentence: sentence(moved, step),
            mark: if step.kind.is_downtime() { Mark::Bad } else { Mark::Moving },
            from: step.from.since(*began),
            until: step.until.since(*began),
        });
        let end = moved.until().since(*began);
        steps.chain([Chapter::still(end, "Done", Mark::Ok, result(moved))]).collect()
    }

    fn draw(&self, sheet: &mut Sheet, area: Rect, runs: &[Run], pinned: Option<&dyn Reading>) {
        let pinned = pinned.and_then(|pinned| (pinned as &dyn Any).downcast_ref::<Self>());
        let survey = self.survey.borrow();
        let offered = Kind::ALL.into_iter().filter(|kind| is_offered(*kind, self.setup.version));
        let picture = Picture {
            shown: &self.moved,
            session: &runs[0].session,
            pinned: pinned.map(|it| &it.moved),
            kinds: offered.map(|kind| (kind, survey.result(Setup { kind, ..self.setup }))).collect(),
        };
        let map = |sheet: &mut Sheet, area| {
            sheet.result_panel(area, |sheet, area| {
                map::draw(sheet, area, &survey, self.setup, pinned.map(|it| it.setup))
            });
        };
        picture.draw_with(sheet, area, Some(&map));
        if sheet.tells_result() {
            map::describe(sheet, &survey, self.setup);
        }
    }

    fn overlays_pinned(&self) -> bool {
        true
    }

    fn survey(&mut self) -> bool {
        self.survey.borrow_mut().advance(self.setup)
    }
}
