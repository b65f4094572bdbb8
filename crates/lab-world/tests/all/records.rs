//! What the World records beside the log: obstacles, bottlenecks, motives and the reasons for downtime.

use lab_cluster::{ClusterEvent, GroupState, Motive, MoveKind, Order};
use lab_kernel::{Engine, EventId, Rng, SimDuration};
use lab_units::{BitsPerSec, GroupId, HostId, NetworkId, NicId, NodeId, VmId, WindowsVersion};
use lab_world::command::{PolicyChange, VmAction};
use lab_world::converged::{AdapterChange, NetworkEdit};
use lab_world::downtime::Reason;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::hardware::HardwareEdit;
use lab_world::obstacle::Obstacle;
use lab_world::preset::{GuestStorage, Preset, WitnessKind};
use lab_world::transport::Transport;
use lab_world::{Bottleneck, Command, Event, World};

const VERSION: WindowsVersion = WindowsVersion::Ws2022;
const DATACENTER: Preset = Preset::Datacenter { nodes: 3, luns: 1, vms: 3, version: VERSION };
const TEAMS: Preset =
    Preset::Spaces { nodes: 3, witness: WitnessKind::FileShare, version: VERSION, is_bare: false };
/// The VM runs on `N1`.
const VM: VmId = VmId(0);
const N1: HostId = HostId(0);
const N2: HostId = HostId(1);

struct Lab(Engine<World>);

impl Lab {
    fn world(&self) -> &World {
        self.0.model()
    }

    fn run(&mut self, command: impl Into<Command>, seconds: u64) {
        self.0.submit(command.into()).expect("it is admitted");
        self.0.advance_to(self.0.now() + SimDuration::from_secs(seconds), u64::MAX);
    }

    fn role(&self) -> GroupId {
        self.world().vms[VM].group.expect("it is a role")
    }

    fn migrate(&mut self, seconds: u64) {
        let order = Order::Move { group: self.role(), to: Some(NodeId(2)), kind: MoveKind::Live };
        self.run(Command::Cluster(order), seconds);
    }

    fn nic(&self, host: HostId, name: &str) -> NicId {
        self.world().nics.ids_of(host).find(|it| self.world().nics[*it].name.is(name)).expect("it exists")
    }

    fn newest(&self, fits: impl Fn(&Event) -> bool) -> EventId {
        self.0.log().iter().rev().find(|it| fits(&it.event)).expect("it is logged").id
    }

    fn obstacles(&self, fits: impl Fn(&Event) -> bool) -> Vec<Obstacle> {
        self.world().obstacles_at(self.newest(fits)).collect()
    }

    fn bottleneck(&self) -> Option<Bottleneck> {
        Some(self.world().migrations.values().last()?.bottleneck?.1)
    }

    /// Why the role last came online.
    fn motive(&self) -> Option<Motive> {
        let online = ClusterEvent::GroupState { group: self.role(), state: GroupState::Online };
        let event = self.newest(|it| matches!(it, Event::Cluster { note, .. } if *note == online));
        Some(self.world().motive_for(self.role(), event)?.1)
    }
}

fn fault(name: &'static str, target: FaultTarget) -> Command {
    Command::Inject(Fault { name, target })
}

#[test]
fn failed_migration_still_records_missing_vlans_after_repair() {
    let mut lab = Lab(TEAMS.start(1));
    let adapters = |host| ["vEthernet (SMB1)", "vEthernet (SMB2)"].map(|name| lab.nic(host, name));
    let (source, destination) = (adapters(N1), adapters(N2));
    for nic in destination {
        lab.run(NetworkEdit::ChangeAdapter(N2, nic, AdapterChange::Vlan("".into())), 60);
    }
    lab.migrate(120);
    lab.run(NetworkEdit::ChangeAdapter(N2, destination[0], AdapterChange::Vlan("711".into())), 60);
    assert_eq!(
        lab.obstacles(|it| matches!(it, Event::Cluster { note: ClusterEvent::MoveFailed { .. }, .. })),
        [
            Obstacle::VlansDiffer([(source[0], 711), (destination[0], 0)]),
            Obstacle::VlansDiffer([(source[1], 712), (destination[1], 0)]),
        ]
    );
}

#[test]
fn route_failure_records_the_port_with_the_missing_vlan() {
    let mut lab = Lab(TEAMS.start(1));
    let port = lab.nic(N2, "NIC1");
    lab.run(NetworkEdit::ChangeAdapter(N2, port, AdapterChange::PortVlans(Some("712".into()))), 60);
    assert_eq!(
        lab.obstacles(|it| matches!(it, Event::RouteDown { .. })),
        [Obstacle::VlanNotOnPort { port, vlan: 711 }]
    );
}

#[test]
fn unreachable_vm_records_the_pulled_cable_or_failed_switch() {
    let start = Lab(DATACENTER.start(1));
    let network = start.world().network_of_users(VM).expect("it has users");
    let nic = start.world().nic_on(N1, network).expect("its host has an adapter there");
    for (command, obstacle) in [
        (Command::SetNicEnabled { nic, enabled: false }, Obstacle::CablePulled(nic)),
        (Command::SetNicAdminStatus { nic, enabled: false }, Obstacle::AdapterDisabled(nic)),
        (Command::CutNetwork { network, between: None }, Obstacle::SwitchDown(network)),
    ] {
        let mut lab = Lab(start.0.clone());
        lab.run(command, 1);
        assert_eq!(lab.obstacles(|it| matches!(it, Event::VmReachable { vm: VM, .. })), [obstacle]);
    }
}

#[test]
fn vm_pause_records_the_failed_array() {
    let mut lab = Lab(DATACENTER.start(1));
    let array = lab.world().arrays.ids().next().expect("there is one");
    lab.run(fault("ArrayDown", FaultTarget::Array(array)), 120);
    assert_eq!(lab.world().downtime_reason(VM), Some(Reason::NoDisk));
    assert_eq!(
        lab.obstacles(|it| matches!(it, Event::VmCritical { vm: VM, .. })),
        [Obstacle::ArrayDown(array)]
    );
}

#[test]
fn a_path_has_an_obstacle_exactly_if_it_is_broken() {
    let guests = |storage| Preset::GuestCluster {
        hosts: 3,
        nodes: 2,
        storage,
        witness: WitnessKind::FileShare,
        version: VERSION,
    };
    let presets =
        [DATACENTER, TEAMS, Preset::TwoNodeCsv(VERSION)].into_iter().chain(GuestStorage::ALL.map(guests));
    for preset in presets {
        let start = preset.start(1);
        for seed in 0..20 {
            let (mut engine, mut rng) = (start.clone(), Rng::stream(seed, "obstacles"));
            for _ in 0..6 {
                // A refused command changes nothing.
                _ = engine.submit(random_damage(engine.model(), &mut rng));
                check_obstacles(engine.model(), &format!("{preset:?}, seed {seed}"));
            }
        }
    }
}

fn random_damage(world: &World, rng: &mut Rng) -> Command {
    let nic = NicId(rng.below(world.nics.len() as u32));
    let (host, network) = (world.nics[nic].host, NetworkId(rng.below(world.networks.len() as u32)));
    match rng.below(10) {
        0 => Command::SetNicEnabled { nic, enabled: false },
        1 => Command::SetNicAdminStatus { nic, enabled: false },
        2 => Command::CutNetwork { network, between: None },
        3 => Command::CutNetwork { network, between: Some((vec![N1], vec![host])) },
        4 => Command::CutPower(vec![host]),
        5 => fault("NicSendLost", FaultTarget::Nic(nic)),
        6 => fault("NicReceiveLost", FaultTarget::Nic(nic)),
        7 => fault("StoragePathLost", FaultTarget::Host(host)),
        8 => NetworkEdit::ChangeAdapter(host, nic, AdapterChange::Vlan("30".into())).into(),
        _ => NetworkEdit::ChangeAdapter(host, nic, AdapterChange::PortVlans(Some("712".into()))).into(),
    }
}

fn check_obstacles(world: &World, run: &str) {
    let machines: Vec<HostId> = world.hosts.with_guests().ids().collect();
    for &from in &machines {
        for network in world.networks.ids().filter(|it| world.networks[*it].fabric.is_none()) {
            for &to in machines.iter().filter(|to| **to != from) {
                let obstacle = world.path_obstacle(from, to, network);
                let works = world.cluster_path(from, to, network);
                assert_eq!(obstacle.is_none(), works, "{run}: {from} to {to} on {network}: {obstacle:?}");
            }
        }
        // A shared virtual disk can also lack its coordinator, which is no obstacle on a path.
        for lun in world.luns.ids().filter(|it| world.vhd_of(*it).is_none()) {
            let obstacles = world.lun_obstacles(from, lun);
            assert_eq!(obstacles.is_empty(), world.reaches_lun(from, lun), "{run}: {from} to {lun}");
        }
    }
}

#[test]
fn migration_records_its_bottleneck() {
    let limited_by = |command: Command| {
        let mut lab = Lab(TEAMS.start(1));
        lab.run(command, 0);
        lab.migrate(300);
        lab.bottleneck()
    };
    let over = |transport| Command::SetTransport { host: N1, transport };
    assert_eq!(limited_by(over(Transport::TcpIp)), Some(Bottleneck::OneStream));
    assert_eq!(limited_by(over(Transport::Compression)), Some(Bottleneck::Compression));
    let limit = PolicyChange { max_bandwidth: Some(100_000_000), ..PolicyChange::default() };
    assert_eq!(limited_by(Command::SetMigrationPolicy(limit)), Some(Bottleneck::BandwidthLimit));
}

#[test]
fn one_stream_fills_or_shares_one_member_of_a_slow_team() {
    let mut lab = Lab(TEAMS.start(1));
    let members = ["NIC1", "NIC2"].map(|name| lab.nic(N1, name));
    for vm in lab.world().vms.ids().collect::<Vec<_>>() {
        lab.run(Command::SetDiskLoad { vm, rate: BitsPerSec::mega(1) }, 0);
    }
    for network in members.map(|it| lab.world().nics[it].network) {
        lab.run(HardwareEdit::Bandwidth(network, BitsPerSec::giga(1)), 0);
    }
    lab.run(Command::SetTransport { host: N1, transport: Transport::TcpIp }, 0);
    let mut busy = Lab(lab.0.clone());
    busy.run(Command::SetDiskLoad { vm: VM, rate: BitsPerSec::giga(2) }, 0);
    busy.migrate(10);
    assert!(matches!(busy.bottleneck(), Some(Bottleneck::SharedPort(_))), "{:?}", busy.bottleneck());
    lab.migrate(10);
    let found = lab.bottleneck();
    assert!(members.map(|it| Some(Bottleneck::OneTeamMember(it))).contains(&found), "{found:?}");
}

#[test]
fn leader_records_its_reason_for_moving_or_restarting_a_role() {
    let start = DATACENTER.start(1);
    let node = NodeId(1);
    let group = start.model().vms[VM].group.expect("it is a role");
    for (command, motive) in [
        (Command::Cluster(Order::Move { group, to: None, kind: MoveKind::Quick }), Motive::Order),
        (Command::Cluster(Order::Pause { node, drain: true }), Motive::Drain(node)),
        (Command::ShutDown(vec![N1]), Motive::Leave(node)),
        (Command::CutPower(vec![N1]), Motive::OwnerLost(node)),
        (fault("GuestCrash", FaultTarget::Vm(VM)), Motive::Failure),
    ] {
        let mut lab = Lab(start.clone());
        lab.run(command, 600);
        assert_eq!(lab.motive(), Some(motive));
    }
}

#[test]
fn requested_save_never_counts_as_downtime() {
    let start = DATACENTER.start(1);
    let group = start.model().vms[VM].group.expect("it is a role");
    for command in [Command::Vm { vm: VM, action: VmAction::Save }, Command::Cluster(Order::Offline(group))] {
        let mut lab = Lab(start.clone());
        lab.run(command, 1);
        assert!(lab.world().transfers.contains_key(&VM), "it is still being saved");
        assert_eq!(lab.world().downtime_reason(VM), Some(Reason::Ordered));
    }
}
