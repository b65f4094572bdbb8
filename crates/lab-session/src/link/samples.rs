//! Sample commands for tests. The wire table has one of each kind; this file adds other values of their fields.

use lab_cluster::database::{Group, GroupKind, GroupState, Tenant, Wanted, Witness};
use lab_cluster::{Failback, MoveKind, Order, Property, RuleChange, RuleType, Setting, StartMode};
use lab_units::scsi::{PrKey, ReservationType};
use lab_units::{
    ArrayId, BitsPerSec, Bytes, ClusterId, CsvId, GroupId, HostId, LunId, Name, NetworkId, NicId, NodeId,
    NodeSet, Pages, TargetId, VmId, WindowsVersion,
};
use lab_world::command::{
    ArrayChange, ArrayKind, ArraySpec, Command, Edition, Feature, GuestSan, HbaSpec, HostAccess, HostSpec,
    Licence, LunSpec, NetworkSpec, NicSpec, PathPolicy, PolicyChange, ScsiAction, ScsiSpec, StopRuleName,
    SwitchKind, SwitchSpec, VmAction, VmSpec, WorkloadSpec, ZoneMembers,
};
use lab_world::converged::{
    AdapterChange, Algorithm, BandwidthChange, Endpoint, ExternalSwitch, NetworkEdit, SmbCategory, Stream,
    TeamChange, TeamMode,
};
use lab_world::fault::{self, Fault, FaultTarget, Moment};
use lab_world::guest::Pattern;
use lab_world::guest_os::GuestCommand;
use lab_world::hardware::HardwareEdit;
use lab_world::rates::Rate;
use lab_world::service::{ServiceKind, ServiceSpec};
use lab_world::state::NetworkRole;
use lab_world::transport::Transport;
use lab_world::upkeep::{RoleSettings, RunOptions, Schedule, SelfUpdating, Upkeep, Weeks};

use super::cells::Row;

pub(super) const HOST: HostId = HostId(1);
pub(super) const VM: VmId = VmId(1);
pub(super) const NODE: NodeId = NodeId(2);
pub(super) const GROUP: GroupId = GroupId(2);
pub(super) const LUN: LunId = LunId(1);
pub(super) const NETWORK: NetworkId = NetworkId(2);
pub(super) const ARRAY: ArrayId = ArrayId(0);
pub(super) const TARGET: TargetId = TargetId(2);
pub(super) const FOLDER: &str = r"C:\ClusterStorage\Volume1";
pub(super) const GUEST_CRASH: Fault = Fault { name: "GuestCrash", target: FaultTarget::Vm(VM) };

/// Every kind of command at least once.
pub fn commands() -> Vec<Command> {
    let mut all = Command::samples();
    all.extend(hardware_commands());
    all.extend(failure_commands());
    all.extend(windows_commands());
    all.extend(guest_commands());
    all.extend(cloud_commands());
    all.extend(upkeep_commands());
    all.extend(updating_commands());
    all.extend(network_commands());
    all.extend(hardware_edits());
    all.extend(Order::samples().into_iter().chain(cluster_orders()).map(Command::Cluster));
    all
}

fn network_commands() -> impl Iterator<Item = Command> {
    let (name, nic, other, rate) = (|| Name::from("Team1"), NicId(5), NicId(6), BitsPerSec::giga(2));
    let of_team = [
        TeamChange::Mode(TeamMode::Static),
        TeamChange::Algorithm(Algorithm::HyperVPort),
        TeamChange::Add(other),
        TeamChange::Remove(other),
        TeamChange::Members(vec![other, nic]),
        TeamChange::Standby(other, true),
    ];
    let of_adapter = [
        AdapterChange::Vlan("10 20-29".into()),
        AdapterChange::Bandwidth(BandwidthChange::Absolute(rate)),
        AdapterChange::Mapping(Some(other)),
        AdapterChange::Frame(9_014),
        AdapterChange::PortVlans(Some("10,20-29".into())),
    ];
    let (from, to) = (Some(Endpoint::Adapter(nic)), Some(Endpoint::Vm(VM, "Network Adapter".into())));
    let others = [
        NetworkEdit::AddTeam {
            host: HOST,
            name: name(),
            members: vec![nic, other],
            mode: TeamMode::Lacp,
            algorithm: Algorithm::TransportPorts,
        },
        NetworkEdit::RemoveTeam(HOST, nic),
        NetworkEdit::AddSwitch(ExternalSwitch::new(HOST, &name(), &[nic, other], true, false)),
        NetworkEdit::DefaultFlow(HOST, name(), BandwidthChange::Weight(40)),
        NetworkEdit::VmBandwidth(VM, "Network Adapter".into(), BandwidthChange::Maximum(rate)),
        NetworkEdit::SmbLimit(HOST, SmbCategory::LiveMigration, Some(rate)),
        NetworkEdit::StartStream(Stream { name: name(), from, to, connections: 4, rate: Some(rate) }),
        NetworkEdit::StopStream(name()),
    ];
    others
        .into_iter()
        .chain(of_team.map(|change| NetworkEdit::ChangeTeam(HOST, nic, change)))
        .chain(of_adapter.map(|change| NetworkEdit::ChangeAdapter(HOST, nic, change)))
        .map(Command::from)
}

fn hardware_edits() -> [Command; 13] {
    [
        HardwareEdit::RenameHost(HOST, "Node B".into()),
        HardwareEdit::RenameNetwork(NETWORK, "Cluster only".into()),
        HardwareEdit::RenameArray(ARRAY, "SAN 1".into()),
        HardwareEdit::RenameLun(LUN, "VM files".into()),
        HardwareEdit::Subnet(NETWORK, "192.168.7.0/24".into()),
        HardwareEdit::Bandwidth(NETWORK, BitsPerSec::giga(25)),
        HardwareEdit::Capacity(ARRAY, Bytes::gib(9_000)),
        HardwareEdit::LunSize(LUN, Bytes::gib(900)),
        HardwareEdit::RemoveNic(NicId(6)),
        HardwareEdit::RemoveNetwork(NETWORK),
        HardwareEdit::RemoveArray(ARRAY),
        HardwareEdit::Rate(Rate::VmSave, BitsPerSec::mega(2_500).0),
        HardwareEdit::Rate(Rate::HostBoot, lab_kernel::SimDuration::from_secs(240).as_nanos()),
    ]
    .map(Command::from)
}

/// Every scenario is also played from its link, which covers the other kinds.
fn upkeep_commands() -> [Command; 7] {
    [
        Upkeep::RemoveCluster(true),
        Upkeep::Vm(VmId(1), lab_world::upkeep::VmChange::DiskData(lab_units::Bytes::gib(30))),
        Upkeep::Vm(VmId(1), lab_world::upkeep::VmChange::Boot(lab_kernel::SimDuration::from_secs(90))),
        Upkeep::DisableService(HostId(1), true),
        Upkeep::StartBackup(HostId(1), vec![CsvId(0)]),
        Upkeep::StopBackup(HostId(1)),
        Upkeep::MaintainDisk(LunId(1), true),
    ]
    .map(Command::Upkeep)
}

fn updating_commands() -> [Command; 4] {
    let options = RunOptions { max_failed: Some(2), order: vec![HostId(1)], ..RunOptions::default() };
    let settings =
        |weeks| RoleSettings { schedule: Schedule { start: -60, days: 5, weeks }, options: options.clone() };
    [
        Upkeep::SelfUpdating(Box::new(SelfUpdating::Add("CAU".into(), settings(Weeks::OfMonth(vec![2, 4]))))),
        Upkeep::SelfUpdating(Box::new(SelfUpdating::Set(settings(Weeks::Every(3))))),
        Upkeep::SelfUpdating(Box::new(SelfUpdating::UpdateNow)),
        Upkeep::UpdateWith(Box::new(options)),
    ]
    .map(Command::Upkeep)
}

fn cloud_commands() -> Vec<Command> {
    use lab_cloud::{Call, Pool, Protocol, Scope, Verb, Version};
    use lab_world::cloud::CloudCommand;
    use lab_world::preset::{Preset, Step};
    let (host, name) = (HostId(1), || Name::from("HAVM1"));
    let verbs = [
        Verb::Start,
        Verb::Stop,
        Verb::ForceStop,
        Verb::Migrate(host),
        Verb::MigrateVolume(name()),
        Verb::Destroy,
    ];
    let pool = Pool { name: name(), protocol: Protocol::Smb, scope: Scope::Zone(name()), path: name() };
    let calls = verbs
        .into_iter()
        .map(|verb| Call::Instance(name(), verb))
        .chain(lab_cloud::Setting::ALL.map(|it| Call::Configure(it, 1)))
        .chain([Call::DeleteHost(host), Call::CreateStoragePool(pool)]);
    let own = calls.map(CloudCommand::Call).chain([CloudCommand::HangAgent(host, true)]);
    let built = Preset::Cloud(Some(Version::Clustering))
        .steps()
        .into_iter()
        .filter_map(|step| if let Step::Do(Command::Cloud(it)) = step { Some(it) } else { None });
    built.chain(own).map(Command::Cloud).collect()
}

fn guest_commands() -> Vec<Command> {
    let (vm, host, nic, path) =
        (VmId(3), HostId(1), NicId(9), || Name::from(r"C:\ClusterStorage\Volume1\Data.vhdx"));
    let of_guests = [
        GuestCommand::DeployBooted(vm, WindowsVersion::Ws2016),
        GuestCommand::AddAdapter { vm, name: "Heartbeat".into(), switch: "Inside".into() },
        GuestCommand::Connect(nic, "Inside".into()),
        GuestCommand::BindFilter(nic, false),
        GuestCommand::CreateVhd(host, path(), Bytes::gib(1)),
        GuestCommand::ConvertVhd(host, path(), "Data.vhds".into()),
        GuestCommand::ResizeVhd(host, path(), Bytes::gib(2)),
        GuestCommand::ShareVhd(vm, path()),
        GuestCommand::DetachVhd(vm, path()),
    ];
    let mut all = of_guests.map(Command::Guest).to_vec();
    let service = |kind| ServiceSpec {
        machines: vec![host],
        ..ServiceSpec::clustered("APP1".into(), kind, Some(LunId(2)))
    };
    all.extend(ServiceKind::ALL.map(service).map(Command::AddService));
    all.push(Command::Inject(Fault { name: "WitnessLost", target: FaultTarget::Witness(ClusterId(1)) }));
    all
}

pub(super) fn host_spec() -> HostSpec {
    HostSpec {
        name: "HV1".into(),
        version: WindowsVersion::Ws2016,
        edition: Edition::HyperVServer,
        processor: "Xeon 5550".into(),
        stepping: 5,
        cores: 8,
        memory: Bytes::gib(48),
    }
}

pub(super) fn network_spec() -> NetworkSpec {
    let (name, subnet, bandwidth) = ("Public".into(), "10.0.1.0/24".into(), BitsPerSec::mega(100));
    NetworkSpec { name, subnet, bandwidth, latency_nanos: 100_000, loss_permille: 3 }
}

pub(super) fn nic_spec() -> NicSpec {
    let (name, address) = ("Heartbeat".into(), Some("10.0.3.11".into()));
    NicSpec { host: HOST, network: NETWORK, name, address, client: false, sharing: true }
}

pub(super) fn hba_spec() -> HbaSpec {
    HbaSpec { host: HOST, fabric: NETWORK, name: "HBA1".into(), wwpn: None, npiv: true }
}

pub(super) fn array_spec() -> ArraySpec {
    let (name, pool) = ("ARRAY1".into(), Bytes::gib(4_096));
    ArraySpec { name, kind: ArrayKind::Iscsi, pool, network: Some(NETWORK) }
}

pub(super) fn lun_spec() -> LunSpec {
    let (name, size) = ("Volume1".into(), Bytes::gib(500));
    LunSpec { array: ARRAY, name, size, thin: true, persistent_reservation: true, alua: false }
}

pub(super) fn scsi_spec() -> ScsiSpec {
    let (key, service_key) = (PrKey(u64::MAX), PrKey(0xabc));
    ScsiSpec { lun: LUN, host: HOST, action: ScsiAction::Register, key, service_key, kind: None }
}

pub(super) fn vm_spec() -> VmSpec {
    VmSpec { host: HOST, name: "SQL1".into(), memory: Bytes::gib(4), path: None, vhd: None, switch: None }
}

pub(super) fn workload(pattern: Pattern) -> WorkloadSpec {
    WorkloadSpec { resident: Pages(1 << 40), working_set: Pages(12), per_second: 7_680, pattern }
}

fn hardware_commands() -> Vec<Command> {
    let wwpn = Some("21:00:00:24:ff:00:00:07".into());
    let members = ZoneMembers { ports: vec![NicId(1), NicId(4)], guests: vec![VM], arrays: vec![ARRAY] };
    let mut all = vec![
        Command::AddNic(NicSpec { address: None, ..nic_spec() }),
        Command::AddHba(HbaSpec { wwpn, npiv: false, ..hba_spec() }),
        Command::SetZone { fabric: NETWORK, name: "Zone1".into(), members },
    ];
    all.extend(WindowsVersion::ALL.map(|version| Command::AddHost(HostSpec { version, ..host_spec() })));
    all.extend(NetworkRole::ALL.map(|role| Command::SetNetworkRole { network: NETWORK, role }));
    let kinds = [ArrayKind::FibreChannel, ArrayKind::Smb];
    all.extend(kinds.map(|kind| Command::AddArray(ArraySpec { kind, network: None, ..array_spec() })));
    let changes = [
        GuestSan::Grant(LUN),
        GuestSan::GrantSetA(LUN),
        GuestSan::Connect { lun: LUN, over: "FabricA".into() },
    ];
    all.extend(changes.map(|change| Command::SetGuestSan { vm: VM, change }));
    let changes = [
        ArrayChange::Port { port: 3_260, open: true },
        ArrayChange::Licence(Licence::Expired),
        ArrayChange::Cache(true),
        ArrayChange::Portal(NETWORK),
    ];
    all.extend(changes.map(|change| Command::SetArray { array: ArrayId(1), change }));
    all
}

fn failure_commands() -> Vec<Command> {
    let sides = (vec![HostId(1)], vec![HostId(2), HostId(3)]);
    let mut all = vec![Command::CutNetwork { network: NETWORK, between: Some(sides) }];
    let targets = [
        FaultTarget::Witness(ClusterId::FIRST),
        FaultTarget::Array(ArrayId(1)),
        FaultTarget::Host(HostId(2)),
        FaultTarget::Vm(VmId(3)),
        FaultTarget::Network(NetworkId(1)),
        FaultTarget::Nic(NicId(6)),
    ];
    let faults = fault::ALL.iter().zip(targets.into_iter().cycle());
    for (kind, target) in faults {
        all.push(Command::Inject(Fault { name: kind.name, target }));
        all.push(Command::Clear(Fault { name: kind.name, target }));
    }
    let moments =
        [Moment::Setup, Moment::Pass(3), Moment::StopAndCopy, Moment::Handover, Moment::Announcement];
    all.extend(moments.map(|at| Command::InjectAt { at, faults: vec![GUEST_CRASH] }));
    all.extend(scsi_commands());
    all
}

fn scsi_commands() -> Vec<Command> {
    use ReservationType as Type;
    use ScsiAction as Action;
    let actions = [
        (Action::Register, None),
        (Action::RegisterAndIgnore, None),
        (Action::Reserve, Some(Type::WriteExclusive)),
        (Action::Release, Some(Type::ExclusiveAccess)),
        (Action::Clear, None),
        (Action::Preempt, Some(Type::WriteExclusiveRegistrantsOnly)),
        (Action::PreemptAndAbort, Some(Type::ExclusiveAccessRegistrantsOnly)),
        (Action::ReadKeys, Some(Type::WriteExclusiveAllRegistrants)),
        (Action::ReadReservation, Some(Type::ExclusiveAccessAllRegistrants)),
        (Action::Read, None),
        (Action::Write, None),
        (Action::TestUnitReady, None),
        (Action::Inquiry, None),
        (Action::Reset, None),
    ];
    actions.map(|(action, kind)| Command::Scsi(ScsiSpec { action, kind, ..scsi_spec() })).to_vec()
}

fn windows_commands() -> Vec<Command> {
    let host = HOST;
    let mut all = vec![
        Command::CreatePartition { host, disk: 2, letter: None },
        Command::MoveStorage { vm: VM, to: Some(host), path: r"C:\VMs".into() },
        Command::SetHost { host, drive: None, port: Some(false) },
        Command::SetChap { target: TARGET, secret: None },
        Command::SetAccess { host, change: HostAccess::Domain },
        Command::SetAccess { host, change: HostAccess::Remote(true) },
        Command::Admin(lab_world::admin::Admin::RenameGroup(GroupId(3), "Sales".into())),
    ];
    all.extend(Transport::ALL.map(|transport| Command::SetTransport { host, transport }));
    let policies = [
        PathPolicy::RoundRobin,
        PathPolicy::FailOverOnly,
        PathPolicy::RoundRobinWithSubset,
        PathPolicy::LeastQueueDepth,
        PathPolicy::WeightedPaths(NetworkId(2)),
        PathPolicy::LeastBlocks,
    ];
    all.extend(policies.map(|policy| Command::SetPathPolicy { host, policy }));
    let features = [Feature::HyperV, Feature::FailoverClustering, Feature::MultipathIo, Feature::Hotfixes];
    all.extend(features.map(|feature| Command::InstallFeature { host, feature }));
    let switches = [SwitchKind::External(NicId(3)), SwitchKind::Internal, SwitchKind::Private];
    all.extend(switches.map(|kind| Command::AddSwitch(SwitchSpec { host, name: "Net".into(), kind })));
    let actions = [VmAction::Start, VmAction::ShutDown, VmAction::TurnOff, VmAction::Save];
    all.extend(actions.map(|action| Command::Vm { vm: VmId(2), action }));
    let modes = [StartMode::Normal, StartMode::ForceQuorum, StartMode::PreventQuorum];
    all.extend(modes.map(|mode| Command::StartService { host, mode }));
    let patterns = [Pattern::Sequential, Pattern::HotCold];
    all.extend(patterns.map(|pattern| Command::SetWorkload { vm: VM, workload: workload(pattern) }));
    let rules = [StopRuleName::HyperV, StopRuleName::Xen, StopRuleName::Qemu, StopRuleName::Vmware];
    all.extend(rules.map(|rule| {
        Command::SetMigrationPolicy(PolicyChange {
            stop_rule: Some(rule),
            max_passes: Some(9),
            downtime_limit_nanos: Some(300_000_000),
            max_bandwidth: Some(0),
        })
    }));
    let (path, vhd, switch) = (Some(FOLDER.into()), Some(Bytes::gib(40)), Some("Net".into()));
    all.push(Command::AddVm(VmSpec { path, vhd, switch, ..vm_spec() }));
    all
}

fn cluster_orders() -> Vec<Order> {
    let (group, node) = (GroupId(7), NodeId(64));
    let mut all = vec![
        Order::SetPossible(group, [NodeId(1), NodeId(33), node].into_iter().collect()),
        Order::SetLowerPriority(None),
        Order::Fail { group, vm: None },
        Order::ResumeAnd { node, failback: Failback::Policy },
    ];
    let moves = [MoveKind::Live, MoveKind::ShutDown, MoveKind::TurnOff];
    all.extend(moves.map(|kind| Order::Move { group, to: Some(node), kind }));
    all.extend(Setting::ALL.map(|setting| Order::SetGroup(group, setting, setting.bounds().1)));
    all.extend(Property::ALL.map(|property| Order::SetProperty(property, property.bounds().1)));
    let changes = [
        RuleChange::Create(RuleType::DifferentNode),
        RuleChange::Delete,
        RuleChange::Enable(true),
        RuleChange::Add(group),
        RuleChange::Remove(group),
    ];
    all.extend(changes.map(|change| Order::SetRule("Apart".into(), change)));
    let witnesses = [None, Some(Witness::Disk(LunId(3))), Some(Witness::FileShare), Some(Witness::Cloud)];
    all.extend(witnesses.map(|witness| Order::SetQuorum { witness, disk_only: witness.is_none() }));
    let kinds = [
        GroupKind::Core,
        GroupKind::Service(vec![LunId(1)]),
        GroupKind::Csv(CsvId(1), LunId(2)),
        GroupKind::Vm(VmId(3), Bytes::gib(4)),
        GroupKind::WithDisks {
            files: Some(LunId(4)),
            whole: vec![LunId(5), LunId(6)],
            vms: vec![
                Tenant { vm: VmId(3), memory: Bytes::gib(1), wanted: Wanted::Online },
                Tenant { vm: VmId(5), memory: Bytes::gib(2), wanted: Wanted::Offline },
            ],
        },
    ];
    all.extend(kinds.map(|kind| Order::ChangeKind(group, kind)));
    use GroupState as State;
    let states = [
        State::Online,
        State::Offline,
        State::OnlinePending,
        State::OfflinePending,
        State::Moving,
        State::Failed,
    ];
    all.extend(states.map(|state| {
        let wanted = if state == State::Online { Wanted::Online } else { Wanted::Offline };
        let possible = NodeSet::of(NodeId(2));
        let kind = GroupKind::Vm(VmId(3), Bytes::gib(4));
        let what = Group { wanted, state, preferred: vec![node], possible, ..Group::new(kind, NodeId(2)) };
        Order::AddGroup(group, Box::new(what))
    }));
    all
}
