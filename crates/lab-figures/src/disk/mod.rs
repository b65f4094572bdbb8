//! The figure of one disk and two hosts: without a cluster, with a reservation, and as a shared volume.

mod draw;

use lab_design::{Experiment, Run, Step};
use lab_kernel::SimDuration;
use lab_stage::drawing::Rect;
use lab_units::{HostId, LunId, WindowsVersion};
use lab_view::mark::Mark;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::preset::WitnessKind;
use lab_world::scsi;
use lab_world::state::CsvMode;
use lab_world::{Command, World};

use crate::chapters::Chapter;
use crate::controls::{Control, Settings, Style};
use crate::sheet::Sheet;
use crate::{About, AfterChange, Figure, Reading, designs};

const HOSTS: [HostId; 2] = [HostId(0), HostId(1)];
const LUN: LunId = LunId(0);
const SHARING: [(&str, &str); 3] =
    [("none", "No cluster"), ("reservation", "Cluster disk"), ("csv", "Shared volume (CSV)")];
/// The bits of the value are the hosts whose cable is pulled.
const CABLES: [(&str, &str); 4] = [("none", "None"), ("hv1", "HV1"), ("hv2", "HV2"), ("both", "Both")];

/// Seconds after a change, in which the cluster reacts to it.
const REACTION: u64 = 30;

pub(crate) const ABOUT: About = About {
    name: "shared-disk",
    manual: "docs/concepts/storage.html",
    subject: "Shared disk",
    title: "One disk, two hosts",
    defaults: &[("sharing", 0), ("cable", 0)],
    examples: &[
        ("Damage", &[]),
        ("Reservation", &[("sharing", 1)]),
        ("Both write", &[("sharing", 2)]),
        ("Redirection", &[("sharing", 2), ("cable", 2)]),
    ],
    after_change: AfterChange::ShowEnd,
};

pub(crate) struct SharedDisk;

/// What a host can do with the disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Access {
    /// The host sees the disk, but keeps it offline.
    Offline,
    Writes,
    /// Another host's reservation keeps it out.
    Refused,
    /// The host writes through the other host.
    Redirected,
    NoPath,
}

fn access(world: &World, host: HostId) -> Access {
    let lun = &world.luns[LUN];
    match world.csvs.ids().next().and_then(|csv| world.csv_mode(host, csv)) {
        Some(CsvMode::Direct) => Access::Writes,
        Some(CsvMode::Block | CsvMode::FileSystem(_)) => Access::Redirected,
        _ if !world.reaches_lun(host, LUN) => Access::NoPath,
        _ if !lun.unit.may(world.nexus(host, LUN), scsi::Access::Write) => Access::Refused,
        _ if lun.mounted.contains(&host) || world.hosts[host].disks.values().any(|disk| disk.online) => {
            Access::Writes
        }
        _ => Access::Offline,
    }
}

fn is_damaged(world: &World) -> bool {
    world.luns[LUN].volume().is_some_and(|volume| volume.damaged)
}

/// The host whose reservation is on the disk.
fn holder(world: &World) -> Option<HostId> {
    Some(HostId(world.luns[LUN].unit.reservation()?.holder()?.initiator))
}

fn describe_disk_state(world: &World) -> (Mark, String) {
    let [one, two] = HOSTS.map(|host| access(world, host));
    let (first, second) = if one == Access::Writes { ("HV1", "HV2") } else { ("HV2", "HV1") };
    let (mark, sentence) = match if one == Access::Writes { (one, two) } else { (two, one) } {
        _ if is_damaged(world) => {
            (Mark::Bad, "The volume is damaged, because each host changed the NTFS tables without knowing about the other.".to_owned())
        }
        (Access::Writes, Access::Writes) => (
            Mark::Ok,
            "Both hosts write safely, because only one of them, the coordinator, changes the file system's tables.".to_owned(),
        ),
        (Access::Writes, Access::Refused) => {
            (Mark::Ok, format!("Only {first} can write, because its reservation makes the disk refuse writes from {second}."))
        }
        (Access::Writes, Access::Redirected) => {
            (Mark::Warn, format!("{second} keeps working without its cable, because it sends its writes through {first}."))
        }
        (Access::Writes, Access::NoPath) => {
            (Mark::Warn, format!("{first} holds the disk, because only {first} still has a path to it."))
        }
        (Access::Writes, Access::Offline) => {
            (Mark::Ok, format!("The disk is safe while only {first} uses it. {second} sees it too, but keeps it offline."))
        }
        (Access::NoPath, Access::NoPath) => (Mark::Bad, "Neither host can write, because both cables are pulled.".to_owned()),
        _ => (Mark::Bad, "Neither host can write, because no host with a path has the disk online.".to_owned()),
    };
    (mark, sentence)
}

impl Figure for SharedDisk {
    fn about(&self) -> &'static About {
        &ABOUT
    }

    fn controls(&self, _: &Settings) -> Vec<Control> {
        vec![
            Control::choice("sharing", "The disk is shared as", Style::Stack, &SHARING),
            Control::choice("cable", "Pulled cable", Style::Switch, &CABLES),
        ]
    }

    fn experiments(&self, settings: &Settings) -> Vec<Experiment> {
        let mut design = designs::cluster("HV", 2, WitnessKind::None, WindowsVersion::Ws2022);
        design.settings.is_standalone = true;
        let actions = stages(settings).into_iter().flat_map(|(_, commands)| {
            let steps = commands.into_iter().flat_map(|command| [Step::Must(command), Step::wait(REACTION)]);
            [Step::wait(REACTION)].into_iter().chain(steps)
        });
        vec![Experiment::on(design, actions.collect())]
    }

    fn read(&self, settings: &Settings, runs: &[Run]) -> Box<dyn Reading> {
        let (mut session, mut time) = (runs[0].session.clone(), SimDuration::ZERO);
        let chapter = |(label, commands): (&str, Vec<Command>)| {
            // A chapter shows the last seconds of its stage, when the cluster has reacted.
            time += SimDuration::from_secs(REACTION * (1 + commands.len() as u64));
            let from = time.saturating_sub(SimDuration::from_secs(4));
            session.seek(runs[0].began + from);
            let (mark, sentence) = describe_disk_state(session.world());
            Chapter { label: label.to_owned(), sentence, mark, from, until: time }
        };
        Box::new(Shared {
            chapters: stages(settings).into_iter().map(chapter).collect(),
            cables: settings.get("cable"),
        })
    }
}

/// The label and the commands of each chapter.
fn stages(settings: &Settings) -> Vec<(&'static str, Vec<Command>)> {
    let cluster = || {
        let create =
            Command::CreateCluster { name: "CLUSTER1".into(), hosts: HOSTS.to_vec(), no_storage: true };
        ("Cluster disk", vec![create, Command::AddClusterDisk(LUN)])
    };
    let mut stages = vec![("One host", Vec::new())];
    stages.extend(match SHARING[settings.get("sharing") as usize].0 {
        "none" => vec![("Two hosts", vec![Command::SetDiskOnline { host: HOSTS[1], disk: 1, online: true }])],
        "reservation" => vec![cluster()],
        _ => vec![cluster(), ("Shared volume", vec![Command::AddCsv(LUN)])],
    });
    let pulled = HOSTS.into_iter().filter(|host| settings.get("cable") >> host.0 & 1 == 1);
    let pull = |host| Command::Inject(Fault { name: "StoragePathLost", target: FaultTarget::Host(host) });
    stages.extend(pulled.map(|host| ("Cable pulled", vec![pull(host)])));
    stages
}

struct Shared {
    chapters: Vec<Chapter>,
    /// The value of that control.
    cables: u32,
}

impl Reading for Shared {
    fn chapters(&self) -> Vec<Chapter> {
        self.chapters.clone()
    }

    fn draw(&self, sheet: &mut Sheet, area: Rect, runs: &[Run], _: Option<&dyn Reading>) {
        draw::draw(sheet, area, &runs[0].session, self.cables);
    }
}
