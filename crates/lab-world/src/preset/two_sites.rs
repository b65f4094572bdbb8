//! `two-sites`: the sites Main (HV1, HV2, ARRAY1) and Second (DR1, DR2, ARRAY2), and SQL1 on HV1.
//!
//! Both networks span the sites, so a VM keeps its address in a failover.

use lab_cluster::{CORE_GROUP, DomainChange, DomainKind, Order as ClusterOrder, Witness};
use lab_kernel::SimDuration;
use lab_replica::{
    Action, Group, Link, Listener, Member, Mode, Order, PartnershipSpec, Server, Settings, SiteId,
    VolumeSettings,
};
use lab_units::{
    ArrayId, BitsPerSec, Bytes, ClusterId, HostId, LunId, NodeId, ServiceId, VmId, WindowsVersion,
};

use super::Step;
use super::blocks::{SWITCH, format_commands, networks, switch};
use super::cluster::{SETTLE, machine, software};
use crate::command::{ArrayKind, ArraySpec, Command, LunSpec, VmAction, VmSpec};
use crate::service::{ServiceKind, ServiceSpec};
use crate::sites::{STORAGE_REPLICA, enable_listener_rule};
use crate::upkeep::edit::{Edit, HostEdit, Stored, VmEdit};
use crate::upkeep::{Upkeep, VmChange};

/// How a VM is protected against the loss of its site.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Protection {
    /// Hyper-V Replica.
    HyperV,
    /// Storage Replica, in this and the next variant.
    Synchronous,
    Asynchronous,
    None,
}

impl Protection {
    pub const ALL: [Self; 4] = [Self::HyperV, Self::Synchronous, Self::Asynchronous, Self::None];

    /// The name that the console takes.
    pub const fn name(self) -> &'static str {
        match self {
            Self::HyperV => "HyperV",
            Self::Synchronous => "Synchronous",
            Self::Asynchronous => "Asynchronous",
            Self::None => "None",
        }
    }

    const fn mode(self) -> Option<Mode> {
        match self {
            Self::Synchronous => Some(Mode::Synchronous),
            Self::Asynchronous => Some(Mode::Asynchronous),
            Self::HyperV | Self::None => None,
        }
    }
}

const NETWORKS: [(&str, &str); 2] = [("Cluster", "10.0.2.0/24"), ("Public", "10.0.1.0/24")];
const PUBLIC: u32 = 1;
const SITES: [(&str, [&str; 2]); 2] = [("Main", ["HV1", "HV2"]), ("Second", ["DR1", "DR2"])];
const VOLUME: &str = r"C:\ClusterStorage\Volume1";
const SQL1: VmId = VmId(0);
const REPLICA: VmId = VmId(1);
const WRITES: BitsPerSec = BitsPerSec::mega(16);
/// The data on the disk of SQL1. It decides when the initial copy ends, and so the times of all cycles in stored runs.
const DATA: Bytes = Bytes(15_639_560_483);

/// The ids of what stands in one site.
#[derive(Clone, Copy)]
struct Room(u32);

const ROOMS: [Room; 2] = [Room(0), Room(1)];

impl Room {
    fn hosts(self) -> [HostId; 2] {
        [HostId(2 * self.0), HostId(2 * self.0 + 1)]
    }

    fn data(self) -> LunId {
        LunId(self.0)
    }

    fn log(self) -> LunId {
        LunId(2 + self.0)
    }

    /// A command for the site's own cluster.
    fn address(self, command: Command) -> Command {
        if self.0 == 0 {
            command
        } else {
            Command::In { cluster: ClusterId(self.0), command: Box::new(command) }
        }
    }
}

pub(crate) fn steps(protection: Protection, link: Link, version: WindowsVersion) -> Vec<Step> {
    let hosts = || ROOMS.into_iter().flat_map(Room::hosts);
    let mut stages = vec![hardware(protection, version), hosts().map(Command::Restart).collect(), Vec::new()];
    stages.push(
        hosts()
            .map(|host| switch(host, NETWORKS.len(), PUBLIC))
            .chain(ROOMS.into_iter().flat_map(|it| volumes(it, protection)))
            .collect(),
    );
    stages.extend(protection.mode().map_or_else(two_clusters, stretch_cluster));
    stages.push(vm());
    if protection == Protection::HyperV {
        stages.extend(hyper_v_replica());
    }
    stages.push(vec![Order::SetLink(link).into()]);
    stages.into_iter().flat_map(|stage| stage.into_iter().map(Step::Do).chain([Step::Wait(SETTLE)])).collect()
}

fn hardware(protection: Protection, version: WindowsVersion) -> Vec<Command> {
    let mut commands: Vec<Command> = networks(&NETWORKS, BitsPerSec::giga(10)).collect();
    for (room, (site, names)) in ROOMS.into_iter().zip(SITES) {
        let place = |member| Command::from(Order::Place(member, Some(SiteId(room.0))));
        let name = format!("ARRAY{}", room.0 + 1).into();
        let array =
            ArraySpec { name, kind: ArrayKind::FibreChannel, pool: Bytes::gib(8 * 1_024), network: None };
        commands.extend([
            Order::AddSite(site.into()).into(),
            Command::AddArray(array),
            place(Member::Array(ArrayId(room.0))),
        ]);
        for (host, name) in room.hosts().into_iter().zip(names) {
            let mut built = machine(host, version, &NETWORKS);
            if let Command::AddHost(spec) = &mut built[0] {
                spec.name = name.into();
            }
            commands.extend(built.into_iter().chain([place(Member::Host(host))]));
        }
    }
    commands.extend(ROOMS.into_iter().flat_map(|room| lun(room, room.data(), "Data", 512)));
    if protection.mode().is_some() {
        commands.extend(ROOMS.into_iter().flat_map(|room| lun(room, room.log(), "Log", 16)));
    }
    for host in ROOMS.into_iter().flat_map(Room::hosts) {
        commands.extend(software(host));
        commands.extend(protection.mode().map(|_| store(host, Stored::feature(STORAGE_REPLICA))));
    }
    // The first copy is made over a fast link.
    commands.push(Order::SetLink(Link { bandwidth: BitsPerSec::giga(10), ..Link::default() }).into());
    commands
}

fn store(host: HostId, stored: Stored) -> Command {
    Command::Upkeep(Upkeep::Edit(Edit::Host(host, HostEdit::Store(stored))))
}

fn lun(room: Room, lun: LunId, stem: &str, gigabytes: u64) -> [Command; 2] {
    let (name, size) = (format!("{stem}{}", room.0 + 1).into(), Bytes::gib(gigabytes));
    let spec = LunSpec {
        array: ArrayId(room.0),
        name,
        size,
        thin: false,
        persistent_reservation: true,
        alua: false,
    };
    [Command::AddLun(spec), Command::GrantLun { lun, hosts: room.hosts().into() }]
}

fn volumes(room: Room, protection: Protection) -> impl Iterator<Item = Command> {
    let host = room.hosts()[0];
    let log = protection.mode().map(|_| format_commands(host, 2, Some('L'), "Log".into()));
    format_commands(host, 1, Some('E'), "Data".into()).into_iter().chain(log.into_iter().flatten())
}

fn cloud_witness() -> [Command; 2] {
    let quorum = ClusterOrder::SetQuorum { witness: Some(Witness::Cloud), disk_only: false };
    [Command::AddWitnessShare { name: "Witness".into(), cloud: true }, Command::Cluster(quorum)]
}

fn two_clusters() -> Vec<Vec<Command>> {
    let create = |room: Room| Command::CreateCluster {
        name: format!("CLUSTER{}", room.0 + 1).into(),
        hosts: room.hosts().into(),
        no_storage: true,
    };
    let equip = |room: Room| {
        cloud_witness()
            .into_iter()
            .chain([Command::AddClusterDisk(room.data())])
            .map(move |it| room.address(it))
    };
    vec![
        ROOMS.map(create).into(),
        ROOMS.into_iter().flat_map(equip).collect(),
        ROOMS.map(|room| Command::AddCsv(room.data())).into(),
    ]
}

fn stretch_cluster(mode: Mode) -> Vec<Vec<Command>> {
    let [main, second] = ROOMS;
    let hosts = [main.hosts(), second.hosts()].concat();
    let mut equip: Vec<Command> = cloud_witness().into();
    equip.extend([main.data(), second.data(), main.log(), second.log()].map(Command::AddClusterDisk));
    let change = |change| Command::Cluster(ClusterOrder::ChangeDomain(change));
    equip.extend(SITES.map(|(site, _)| change(DomainChange::Create(site.into(), DomainKind::Site))));
    let assign = |host: &HostId| {
        change(DomainChange::Assign(NodeId(host.0 + 1), Some(SITES[host.0 as usize / 2].0.into())))
    };
    let mut arrange: Vec<Command> = hosts.iter().map(assign).collect();
    arrange.extend([
        change(DomainChange::Prefer(CORE_GROUP, Some(SITES[0].0.into()))),
        Command::AddCsv(main.data()),
    ]);
    let group = |room: Room| Group {
        name: format!("RG{}", room.0 + 1).into(),
        host: room.hosts()[0],
        log: room.log(),
    };
    let spec = PartnershipSpec {
        source: group(main),
        volume: main.data(),
        destination: group(second),
        copy: second.data(),
        settings: VolumeSettings { mode, ..VolumeSettings::default() },
        is_seeded: true,
    };
    let create = Command::CreateCluster { name: "CLUSTER1".into(), hosts, no_storage: true };
    vec![vec![create], equip, arrange, vec![Order::AddPartnership(spec).into()]]
}

fn vm() -> Vec<Command> {
    let (memory, vhd) = (Bytes::gib(4), Some(Bytes::gib(40)));
    let spec = VmSpec {
        host: HostId(0),
        name: "SQL1".into(),
        memory,
        path: Some(VOLUME.into()),
        vhd,
        switch: Some(SWITCH.into()),
    };
    vec![
        Command::AddVm(spec),
        Command::Vm { vm: SQL1, action: VmAction::Start },
        Command::AddVmRole(SQL1),
        Command::SetDiskLoad { vm: SQL1, rate: WRITES },
    ]
}

/// Both clusters receive, so that replication can be reversed. The replica is connected, as after a test failover.
fn hyper_v_replica() -> Vec<Vec<Command>> {
    let role = |room: Room| {
        let name = format!("BROKER{}", room.0 + 1).into();
        room.address(Command::AddService(ServiceSpec::clustered(name, ServiceKind::Generic, None)))
    };
    let receive = |room: Room| {
        let listener = Listener {
            is_enabled: true,
            accepts_any_server: true,
            folder: Some(VOLUME.into()),
            ..Listener::default()
        };
        let orders = [Order::AddBroker(ServiceId(room.0)), Order::SetListener(room.hosts()[0], listener)];
        orders.map(Command::from).into_iter().chain(room.hosts().map(enable_listener_rule))
    };
    let fill = Command::Upkeep(Upkeep::Vm(SQL1, VmChange::DiskData(DATA)));
    let server = Server::Broker(ServiceId(1));
    let enable = [
        Order::Enable { vm: SQL1, server, settings: Settings::default(), excluded: Vec::new() },
        Order::on_vm(SQL1, Action::StartInitialCopy(SimDuration::ZERO)),
    ];
    let connect = Edit::Vm(REPLICA, VmEdit::Connect("Network Adapter".into(), Some(SWITCH.into())));
    vec![
        ROOMS.map(role).into(),
        ROOMS.into_iter().flat_map(receive).chain([fill]).chain(enable.map(Command::from)).collect(),
        vec![Command::Upkeep(Upkeep::Edit(connect))],
    ]
}
