//! `s2d -Nodes N -Witness W -Era E`: hosts N1 … NN on fast networks. Unless it is bare, each has four SSDs and a
//! team on two switches, and two VMs write to Volume1.

use lab_spaces::{Config, Contents, DriveSpec, Media, Order, VolumeSpec};
use lab_units::{BitsPerSec, Bytes, HostId, NetworkId, NicId, VmId, WindowsVersion};

use super::blocks::{SWITCH, networks, switch};
use super::cluster::{SETTLE, machine, quorum, software};
use super::{Step, WitnessKind};
use crate::command::{Command, VmAction, VmSpec};
use crate::converged::Layout;
use crate::host::transport::Transport;

const NETWORKS: [(&str, &str); 2] = [("Storage", "10.0.2.0/24"), ("Public", "10.0.1.0/24")];
const SWITCHES: [(&str, &str); 2] = [("Switch1", "10.0.0.0/24"), ("Switch2", "10.0.0.0/24")];
const MEMBERS: [(&str, &str); 2] = [("NIC1", ""), ("NIC2", "")];
/// The SMB networks come after the switches and the management subnet.
const SMB_NETWORKS: [NetworkId; 2] = [NetworkId(3), NetworkId(4)];
const PUBLIC: u32 = 1;
/// Name, GB of memory, and Mbit/s of writes.
const VMS: [(&str, u64, u64); 2] = [("SQL1", 4, 1_600), ("WEB1", 2, 80)];

/// Facts: s2d D1.
pub(super) fn check(nodes: u32, witness: WitnessKind, version: WindowsVersion) -> Result<(), &'static str> {
    match witness {
        _ if !lab_spaces::Rules::of(version).exists => {
            Err("Windows Server 2016 or later. Choose another version")
        }
        _ if !(2..=16).contains(&nodes) => Err("2 to 16 nodes. Choose another number"),
        WitnessKind::Disk | WitnessKind::DiskOnly => {
            Err("a witness that is not a disk. Choose FileShare or Cloud")
        }
        _ => Ok(()),
    }
}

pub(crate) fn steps(nodes: u32, witness: WitnessKind, version: WindowsVersion, is_bare: bool) -> Vec<Step> {
    let hosts: Vec<HostId> = (0..nodes).map(HostId).collect();
    let (switches, adapters, speed) =
        if is_bare { (NETWORKS, NETWORKS, 25) } else { (SWITCHES, MEMBERS, 10) };
    let mut commands: Vec<Command> = networks(&switches, BitsPerSec::giga(speed)).collect();
    commands.extend(hosts.iter().flat_map(|host| machine(*host, version, &adapters)));
    let cloud = witness == WitnessKind::Cloud;
    commands.extend(
        (witness != WitnessKind::None).then(|| Command::AddWitnessShare { name: "Witness".into(), cloud }),
    );
    commands.extend(hosts.iter().flat_map(|host| software(*host)));
    commands.extend(hosts.iter().map(|host| Command::Restart(*host)));
    let mut steps: Vec<Step> = commands.into_iter().map(Step::Do).chain([Step::Wait(SETTLE * 2)]).collect();
    let wire = |host: &HostId| {
        if is_bare { vec![switch(*host, NETWORKS.len(), PUBLIC)] } else { team_commands(*host, nodes) }
    };
    steps.extend(hosts.iter().flat_map(wire).map(Step::Do));
    steps.push(Step::Do(Command::CreateCluster {
        name: "CLUSTER1".into(),
        hosts: hosts.clone(),
        no_storage: true,
    }));
    steps.push(Step::Wait(SETTLE));
    steps.extend(quorum(witness).into_iter().chain([Step::Wait(SETTLE)]));
    if !is_bare {
        steps.push(Step::Do(Command::SetMigrationNetworks(SMB_NETWORKS.into())));
        steps.extend(storage_orders(hosts).map(|order| Step::Do(Command::Spaces(Box::new(order)))));
        steps.push(Step::Wait(SETTLE));
        steps.extend(
            [(0, 0), (1, nodes - 1)]
                .into_iter()
                .flat_map(|(vm, host)| vm_commands(VmId(vm), HostId(host)))
                .map(Step::Do),
        );
        steps.push(Step::Wait(SETTLE));
    }
    steps
}

fn team_commands(host: HostId, nodes: u32) -> Vec<Command> {
    let layout = Layout::usual(SWITCH.into());
    let next = NicId(2 * nodes + host.0 * layout.adapters.len() as u32);
    let mut commands = layout.commands(host, &[NicId(2 * host.0), NicId(2 * host.0 + 1)], 11 + host.0, next);
    commands.push(Command::SetTransport { host, transport: Transport::Smb });
    commands
}

fn storage_orders(hosts: Vec<HostId>) -> [Order; 3] {
    let spec = DriveSpec {
        media: Media::Ssd,
        size: Bytes::gib(1_024),
        model: "WOLFPACK SSD".into(),
        contents: Contents::Empty,
    };
    let mut volume = VolumeSpec::new("Volume1".into(), Bytes::gib(2_048));
    // With a column for every drive of a node, a repair would find no target (facts: s2d E7).
    volume.tiers[0].columns = Some(3);
    [
        Order::AddDrives { hosts, spec, count: 4 },
        Order::Enable(Config::default(), Some("S2D on CLUSTER1".into())),
        Order::AddVolume(volume),
    ]
}

fn vm_commands(vm: VmId, host: HostId) -> [Command; 4] {
    let (name, memory, writes) = VMS[vm.0 as usize];
    let (path, switch) = (Some(r"C:\ClusterStorage\Volume1".into()), Some(SWITCH.into()));
    [
        Command::AddVm(VmSpec {
            host,
            name: name.into(),
            memory: Bytes::gib(memory),
            path,
            vhd: Some(Bytes::gib(127)),
            switch,
        }),
        Command::Vm { vm, action: VmAction::Start },
        Command::AddVmRole(vm),
        Command::SetDiskLoad { vm, rate: BitsPerSec::mega(writes) },
    ]
}
