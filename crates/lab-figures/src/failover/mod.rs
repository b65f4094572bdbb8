//! The figure of failover: the same failure strikes two or three designs, on one clock.

mod comparison;
mod draw;
mod lane;
mod other_design;
mod snapshot;
mod timeline;
mod words;

use lab_cluster::Order;
use lab_design::{Design, Experiment, Run, SWITCH, Step};
use lab_kernel::SimDuration;
use lab_units::{Bytes, HostId, NodeId, WindowsVersion};
use lab_world::fault::{Fault, FaultTarget};
use lab_world::preset::{Clustering, GuestStorage, Tier, WitnessKind};
use lab_world::service::ServiceKind;
use lab_world::{Command, World};

use self::comparison::{Comparison, Failure};
pub use self::other_design::OtherDesign;
use crate::controls::{Control, Settings, Style};
use crate::{About, AfterChange, Figure, Reading, designs};

const COMPARISONS: [(&str, &str); 3] =
    [("witness", "Witness"), ("version", "Version"), ("service", "Service")];
const FAILURES: [(&str, &str); 4] = [
    ("power", "Power cut"),
    ("network", "Network out for 15 s"),
    ("crash", "VM crashes"),
    ("drain", "Planned drain"),
];
const HOSTS: [(&str, &str); 2] = [("hv1", "HV1"), ("hv2", "HV2")];

/// The time before the failure.
const LEAD: SimDuration = SimDuration::from_secs(3);
/// How long the network is out.
const OUTAGE: SimDuration = SimDuration::from_secs(15);
/// The time after the failure. Every failover ends within it.
const WATCHED: SimDuration = SimDuration::from_secs(900);

pub(crate) const ABOUT: About = About {
    name: "failover",
    manual: "docs/concepts/failover.html",
    subject: "Failover",
    title: "Same failure, other design",
    defaults: &[
        ("compare", 0),
        ("failure", 0),
        ("host", 0),
        ("version", designs::version_value(WindowsVersion::Ws2022)),
    ],
    examples: &[
        ("No witness", &[]),
        ("Old and new", &[("compare", 1)]),
        ("Short outage", &[("compare", 1), ("failure", 1)]),
        ("Three designs", &[("compare", 2)]),
    ],
    after_change: AfterChange::PlayAgain,
};

pub(crate) struct Failover;

impl Figure for Failover {
    fn about(&self) -> &'static About {
        &ABOUT
    }

    fn controls(&self, settings: &Settings) -> Vec<Control> {
        let compared = COMPARISONS[settings.get("compare") as usize].0;
        let is_drained = FAILURES[settings.get("failure") as usize].0 == "drain";
        vec![
            Control::choice("compare", "Compare", Style::Switch, &COMPARISONS),
            Control::choice("failure", "Failure", Style::List, &FAILURES),
            Control::choice("host", "On host", Style::Switch, &HOSTS).shown_if(compared == "witness"),
            designs::version_control()
                .only(|version| match compared {
                    "version" => true,
                    "service" => GuestStorage::SharedVhdx.is_in(designs::version(version)),
                    _ => !is_drained || lab_cluster::rules(designs::version(version)).drain,
                })
                .shown_if(compared != "version"),
        ]
    }

    fn experiments(&self, settings: &Settings) -> Vec<Experiment> {
        let (failure, host) = (FAILURES[settings.get("failure") as usize].0, struck_host(settings));
        let experiment = |(_, design)| {
            let strike = Step::then(move |world| failure_steps(world, failure, host));
            Experiment::on(design, vec![Step::Wait(LEAD), strike, Step::Wait(WATCHED)])
        };
        compared_designs(settings).into_iter().map(experiment).collect()
    }

    fn read(&self, settings: &Settings, runs: &[Run]) -> Box<dyn Reading> {
        let host = HOSTS[struck_host(settings).0 as usize].1;
        let kind = FAILURES[settings.get("failure") as usize].0;
        let (announcement, strike) = match kind {
            "power" => {
                (format!("{host} is about to lose power in each design."), format!("{host} loses power."))
            }
            "network" => (
                format!("{host} is about to lose contact with the other hosts for 15 s."),
                format!("{host} loses contact with the other hosts."),
            ),
            "crash" => (
                format!("Windows is about to crash in the VM on {host}."),
                format!("Windows crashes in the VM on {host}."),
            ),
            _ => (
                format!("An administrator is about to drain {host} for maintenance."),
                format!("An administrator drains {host}."),
            ),
        };
        let failure =
            Failure { announcement, strike: Some(strike), outage: (kind == "network").then_some(OUTAGE) };
        Box::new(Comparison::new(failure, compared_designs(settings).into_iter().map(|it| it.0), runs))
    }
}

/// Only the witness makes the hosts differ. In the other comparisons, the VM or the service is active on the second host.
fn struck_host(settings: &Settings) -> HostId {
    HostId(if COMPARISONS[settings.get("compare") as usize].0 == "witness" {
        settings.get("host")
    } else {
        1
    })
}

/// Each design, with a name that can begin a sentence.
fn compared_designs(settings: &Settings) -> Vec<(String, Design)> {
    let version = designs::version(settings.get("version"));
    let two_hosts = |witness, version| Design {
        vms: vec![designs::vm("SQL1", Bytes::gib(4), struck_host(settings).0)],
        ..designs::cluster("HV", 2, witness, version)
    };
    let named = |name: &str, design| (name.to_owned(), design);
    match COMPARISONS[settings.get("compare") as usize].0 {
        "witness" => vec![
            named("With a witness", two_hosts(WitnessKind::FileShare, version)),
            named("Without a witness", two_hosts(WitnessKind::None, version)),
        ],
        "version" => vec![
            named("On 2012 R2", two_hosts(WitnessKind::FileShare, WindowsVersion::Ws2012R2)),
            named("On 2022", two_hosts(WitnessKind::FileShare, WindowsVersion::Ws2022)),
        ],
        _ => {
            let storage = GuestStorage::usual(version);
            let clustering =
                Clustering { name: "GUEST1".into(), storage, witness: WitnessKind::Disk, heartbeats: 1 };
            vec![
                named("With host HA", with_service(version, "VM", &[1], None)),
                named("With a guest cluster", with_service(version, "G", &[0, 1], Some(clustering))),
                named("With load balancing", with_service(version, "WEB", &[0, 1], None)),
            ]
        }
    }
}

/// Three hosts, and one service with a VM on each of these.
fn with_service(
    version: WindowsVersion,
    prefix: &str,
    hosts: &[u32],
    clustering: Option<Clustering>,
) -> Design {
    let mut design = designs::cluster("HV", 3, WitnessKind::FileShare, version);
    design.settings.services.push(Tier {
        service: "APP1".into(),
        kind: ServiceKind::Generic,
        prefix: prefix.into(),
        count: hosts.len() as u32,
        version,
        hosts: hosts.iter().copied().map(HostId).collect(),
        folder: r"C:\ClusterStorage\Volume1".into(),
        switch: SWITCH.into(),
        apart: hosts.len() > 1,
        clustering,
    });
    design
}

fn failure_steps(world: &World, failure: &str, host: HostId) -> Vec<Step> {
    let command = match failure {
        "power" => Command::CutPower(vec![host]),
        "network" => {
            let others: Vec<HostId> = world.hosts.ids().filter(|other| *other != host).collect();
            let (cut, repair) = (designs::cut(&[host], &others), designs::NETWORKS.map(Command::MendNetwork));
            return cut
                .map(Step::Must)
                .into_iter()
                .chain([Step::Wait(OUTAGE)])
                .chain(repair.map(Step::Must))
                .collect();
        }
        "crash" => {
            let vm =
                world.vms.ids().find(|vm| world.vm_place(*vm) == host).expect("the design has a VM there");
            Command::Inject(Fault { name: "GuestCrash", target: FaultTarget::Vm(vm) })
        }
        _ => Command::Cluster(Order::Pause { node: NodeId(host.0 + 1), drain: true }),
    };
    vec![Step::Must(command)]
}
