//! The encoding of each command in a link: the wire tables of version 1.
//!
//! Never change a number or the order of fields here. A new variant takes the next number. If a variant's fields
//! change, it gets a new number, and hand-written code keeps reading the old one. When the lab's types change, the
//! compiler lists the missing entries.

use lab_cloud::{Call, Offering, Pool, Protocol, Scope, Setting as CloudSetting, Verb, Version};
use lab_cluster::database::{Group, GroupKind, GroupState, Tenant, Wanted, Witness};
use lab_cluster::{
    BuiltIn, BuiltInAction, DomainChange, DomainKind, DrainPlan, Failback, MoveKind, Order, Property,
    RuleChange, RuleType, SetChange, Setting, StartMode, Startup,
};
use lab_kernel::SimDuration;
use lab_units::scsi::{PrKey, ReservationType};
use lab_units::{
    ArrayId, BitsPerSec, Bytes, ClusterId, CsvId, GroupId, HostId, LunId, MigrationId, Name, NetworkId,
    NicId, NodeId, NodeSet, Pages, ServiceId, TargetId, VmId, WindowsVersion,
};
use lab_world::MigrationList;
use lab_world::admin::{Admin, Key};
use lab_world::cloud::CloudCommand;
use lab_world::command::{
    ArrayChange, ArrayKind, ArraySpec, Command, Edition, Feature, GuestSan, HbaSpec, HostAccess, HostSpec,
    Licence, LunSpec, NetworkSpec, NicSpec, PathPolicy, PolicyChange, ScsiAction, ScsiSpec, StopRuleName,
    SwitchKind, SwitchSpec, TargetSpec, VmAction, VmSpec, WorkloadSpec, ZoneMembers,
};
use lab_world::fault::{self, Fault, FaultTarget, Moment};
use lab_world::guest::{Pattern, Profile};
use lab_world::guest_os::GuestCommand;
use lab_world::hardware::HardwareEdit;
use lab_world::multipath::Bus;
use lab_world::preset::{GuestStorage, Preset, WitnessKind};
use lab_world::rates::Rate;
use lab_world::service::{ServiceKind, ServiceSpec};
use lab_world::state::NetworkRole;
use lab_world::transport::Transport;
use lab_world::upkeep::edit::{DiskFormat, Edit, FileEdit, HostEdit, Stored, TargetEdit, VmEdit};
use lab_world::upkeep::{
    NameAction, RoleSettings, RunOptions, Schedule, SelfUpdating, TrustChange, Upkeep, VmChange, Weeks,
};

use super::cells::{Cell, Reader, Row, Unreadable, Writer};
use super::samples::{
    ARRAY, FOLDER, GROUP, GUEST_CRASH, HOST, LUN, NETWORK, NODE, TARGET, VM, array_spec, hba_spec, host_spec,
    lun_spec, network_spec, nic_spec, scsi_spec, vm_spec, workload,
};
use super::table::{coded, record, rows, wrapped};

// The values make a sample of each command and order, for the tests of links and of console lines. Choose
// values that a preset accepts.
rows! { Command {
    0 => AddHost(spec = host_spec());
    1 => RemoveHost(host = HostId(u32::MAX));
    2 => AddNetwork(spec = network_spec());
    3 => AddNic(spec = nic_spec());
    4 => AddArray(spec = array_spec());
    5 => AddLun(spec = lun_spec());
    6 => GrantLun { lun = LUN, hosts = vec![HOST, HostId(0)] };
    7 => AddTarget(spec = TargetSpec { array: ARRAY, luns: vec![LUN], multiple: true });
    8 => CutPower(hosts = vec![HOST, HostId(0)]);
    9 => ShutDown(hosts = Vec::new());
    10 => PowerOn(hosts = vec![HOST, HostId(0)]);
    11 => Restart(host = HOST);
    12 => CutNetwork { network = NETWORK, between = None };
    13 => MendNetwork(network = NETWORK);
    14 => SetNicEnabled { nic = NicId(6), enabled = false };
    15 => SetNicBindings { nic = NicId(6), client = true, sharing = false };
    16 => Inject(fault = GUEST_CRASH);
    17 => Clear(fault = GUEST_CRASH);
    18 => Scsi(spec = scsi_spec());
    19 => InstallFeature { host = HOST, feature = Feature::HyperV };
    20 => AddSwitch(spec = SwitchSpec { host: HOST, name: "Net".into(), kind: SwitchKind::Internal });
    21 => AddPortal { host = HOST, array = ARRAY };
    22 => ConnectTarget { host = HOST, target = TARGET, persistent = true };
    23 => Rescan(host = HOST);
    24 => SetDiskOnline { host = HOST, disk = 2, online = true };
    25 => InitializeDisk { host = HOST, disk = 2, gpt = false };
    26 => CreatePartition { host = HOST, disk = 2, letter = Some('Ω') };
    27 => FormatVolume { host = HOST, disk = 2, label = "Volume1".into(), full = true };
    28 => SetVmDefaults { host = HOST, vm_path = Some(FOLDER.into()), vhd_path = None };
    29 => AddVm(spec = vm_spec());
    30 => Vm { vm = VM, action = VmAction::Start };
    31 => SetWorkload { vm = VM, workload = workload(Pattern::Uniform) };
    32 => SetDvd { vm = VM, attached = true };
    33 => SetMigrationPolicy(change = PolicyChange::default());
    34 => CancelMigration(migration = MigrationId(4));
    35 => Validate(hosts = vec![HOST, HostId(0)]);
    36 => CreateCluster { name = "CLUSTER1".into(), hosts = vec![HOST], no_storage = true };
    37 => EnableCsv;
    38 => AddClusterDisk(lun = LUN);
    39 => AddCsv(lun = LUN);
    40 => MoveCsv { csv = CsvId(1), to = HOST };
    41 => AddVmRole(vm = VM);
    42 => StartService { host = HOST, mode = StartMode::Normal };
    43 => StopService(host = HOST);
    44 => Cluster(order = Order::Online(GroupId(7)));
    45 => AddWitnessShare { name = "Zeuge ☃".into(), cloud = true };
    46 => StopCluster;
    47 => SetMigrationNetworks(networks = vec![NETWORK, NetworkId(0)]);
    48 => AddNode(host = HOST);
    49 => InjectAt { at = Moment::Setup, faults = vec![GUEST_CRASH] };
    50 => SetCompatible { vm = VM, compatible = true };
    51 => SetHost { host = HOST, drive = Some('D'), port = None };
    52 => AddPassThrough { vm = VM, disk = 2, ide = true };
    53 => RemovePassThrough { vm = VM, disk = 2 };
    54 => InstallGuest { vm = VM, full = false };
    55 => RefreshVm(vm = VM);
    56 => RefreshDisk(lun = LUN);
    57 => RenameDisk { lun = LUN, name = "VDI".into() };
    58 => SetProfile { vm = VM, profile = Profile::Database };
    59 => SetChap { target = TARGET, secret = Some("secret".into()) };
    60 => ConnectWithSecret { host = HOST, target = TARGET, persistent = true, secret = "secret".into() };
    61 => DisconnectTarget { host = HOST, target = TARGET };
    62 => RevokeLun { lun = LUN, hosts = vec![HOST, HostId(0)] };
    63 => SetArray { array = ARRAY, change = ArrayChange::HomeMade };
    64 => RemoveCsv(csv = CsvId(1));
    65 => RedirectCsv { csv = CsvId(1), on = true };
    66 => SetDiskLoad { vm = VM, rate = BitsPerSec::mega(80) };
    67 => MoveStorage { vm = VM, to = None, path = FOLDER.into() };
    68 => SetMigrationOptions { slow = Some(true), differences = None };
    69 => ConnectPath { host = HOST, target = TARGET, network = NETWORK, persistent = true, secret = Some("x".into()) };
    70 => SetPathPolicy { host = HOST, policy = PathPolicy::RoundRobin };
    71 => AddFabric { name = "FabricA".into(), bandwidth = BitsPerSec::giga(8) };
    72 => AddHba(spec = hba_spec());
    73 => SetZone { fabric = NETWORK, name = "Zone1".into(), members = ZoneMembers::default() };
    74 => SetGuestSan { vm = VM, change = GuestSan::Hba(NETWORK) };
    75 => RemoveTarget(target = TARGET);
    76 => SetAccess { host = HOST, change = HostAccess::Workgroup };
    77 => MaintainCsv { csv = CsvId(1), on = true };
    78 => AddFileServer { lun = LUN, name = "FS1".into() };
    79 => SetTransport { host = HOST, transport = Transport::TcpIp };
    80 => SetNetworkRole { network = NETWORK, role = NetworkRole::None };
    81 => RemoveLun(lun = LUN);
    82 => ClusterAt { host = HOST, order = Order::Online(GroupId(3)) };
    83 => In { cluster = ClusterId(1), command = Box::new(Command::StopCluster) };
    84 => Guest(command = GuestCommand::Deploy(VM, WindowsVersion::Ws2016));
    85 => AddService(spec = ServiceSpec::clustered("APP2".into(), ServiceKind::Generic, None));
    86 => Cloud(command = CloudCommand::Run(false));
    87 => Upkeep(command = Upkeep::Trust(HOST, TrustChange::Clock(-400)));
    89 => Admin(command = Admin::RenameCluster("Sales".into()));
    90 => Spaces(order = Box::new(super::spaces::sample()));
    91 => SetNicAdminStatus { nic = NicId(6), enabled = false };
    92 => SetMigrationList { list = MigrationList::Excluded, networks = vec![NETWORK] };
    93 => Sites(order = Box::new(lab_world::sites::Order::AddSite("Main".into())));
} }

coded! { MigrationList {
    0 => Order;
    1 => Excluded;
} }

coded! { Admin {
    0 => Write(key, name, value);
    1 => RenameGroup(group, name);
    2 => RenameCluster(name);
    3 => ManualStart(host, on);
    4 => RunService(service, host, on);
} }

coded! { Key {
    0 => Cluster;
    1 => Node(node);
    2 => Group(group);
    3 => Network(network);
    4 => Disk(lun);
    5 => Resource(group, name);
    6 => Domain(name);
} }

wrapped! { ServiceId }

rows! { Order {
    0 => AddGroup(group = GROUP, what = Box::new(Group::new(GroupKind::Disk(LUN), NODE)));
    1 => RemoveGroup(group = GROUP);
    2 => ChangeKind(group = GROUP, kind = GroupKind::Disk(LUN));
    3 => Online(group = GROUP);
    4 => Offline(group = GROUP);
    5 => Move { group = GROUP, to = None, kind = MoveKind::Quick };
    6 => CancelMove(group = GROUP);
    7 => SetPriority(group = GROUP, priority = 3_000);
    8 => SetPreferred(group = GROUP, nodes = vec![NODE, NodeId(1)]);
    9 => SetPossible(group = GROUP, nodes = NodeSet::of(NODE));
    10 => SetQuorum { witness = None, disk_only = false };
    11 => SetNodeWeight(node = NODE, weight = 0);
    12 => SetDynamicQuorum(on = true);
    13 => SetLowerPriority(node = Some(NODE));
    14 => AddNode(node = NODE);
    15 => Evict(node = NODE);
    16 => Pause { node = NODE, drain = true };
    17 => Resume(node = NODE);
    18 => SetProperty(property = Property::SameSubnetThreshold, value = 20);
    19 => SetMigrationLimit(node = NODE, limit = 4);
    20 => ClearQuarantine(node = NODE);
    21 => SetGroup(group = GROUP, setting = Setting::FailoverThreshold, value = 3);
    22 => Fail { group = GROUP, vm = Some(VmId(0)) };
    23 => Drain { node = NODE, plan = DrainPlan { to: Some(NodeId(1)), force: true } };
    24 => ResumeAnd { node = NODE, failback = Failback::Immediate };
    25 => SetClasses(group = GROUP, names = vec!["SQL".into(), "DC".into()]);
    26 => SetRule(name = "Apart".into(), change = RuleChange::Create(RuleType::SameNode));
    27 => MoveAlone { group = GROUP, to = NODE, kind = MoveKind::Live };
    28 => OnlineAlone(group = GROUP);
    29 => ChangeSet(name = "First".into(), change = SetChange::Add(GROUP));
    30 => ChangeDomain(change = DomainChange::Delete("North".into()));
    31 => RaiseLevel(version = WindowsVersion::Ws2022);
    32 => StopWitness;
    33 => BuiltIn(group = BuiltIn::UserManager, action = BuiltInAction::Move(NODE));
} }
coded! { BuiltIn { 0 => AvailableStorage; 1 => UserManager; } }
coded! { BuiltInAction { 0 => Start; 1 => Stop; 2 => Move(node); } }

coded! { GuestCommand {
    0 => Deploy(vm, version);
    1 => AddAdapter { vm, name, switch };
    2 => Connect(nic, switch);
    3 => BindFilter(nic, bound);
    4 => CreateVhd(host, path, size);
    5 => ConvertVhd(host, from, to);
    6 => ResizeVhd(host, path, size);
    7 => ShareVhd(vm, path);
    8 => DetachVhd(vm, path);
    9 => DeployBooted(vm, version);
} }

coded! { CloudCommand {
    0 => Install(version, network); 1 => Run(on); 2 => InstallAgent(host); 3 => HangAgent(host, on); 4 => Call(call);
} }
coded! { Call {
    0 => CreateZone(name); 1 => CreatePod(name, zone); 2 => AddCluster(name, pod); 3 => AddHost(host, cluster);
    4 => DeleteHost(host); 5 => CreateStoragePool(pool); 6 => AddImageStore(path, zone);
    7 => CreateServiceOffering(offering); 8 => Deploy(name, offering, host); 9 => Instance(name, verb);
    10 => Configure(setting, value);
} }
coded! { Verb { 0 => Start; 1 => Stop; 2 => ForceStop; 3 => Migrate(host); 4 => MigrateVolume(pool); 5 => Destroy; } }
coded! { CloudSetting {
    0 => PingInterval; 1 => PingTimeout; 2 => AlertWait; 3 => HaEnabled; 4 => RestartRetry; 5 => OwnRestart; 6 => StartRetry;
} }
coded! { Version { 0 => V43; 1 => V44; 2 => Clustering; } }
coded! { Protocol { 0 => PreSetup; 1 => Smb; } }
coded! { Scope { 0 => Cluster(name); 1 => Zone(name); } }
coded! { Upkeep {
    0 => CreateVm(spec, generation, version);
    1 => Vm(vm, change);
    2 => RemoveVm(vm);
    3 => Trust(host, change);
    4 => Name(action);
    5 => Upgrade(host, version);
    6 => Update(begins);
    7 => FormatRefs(host, disk, label, full);
    8 => SetLetter(host, disk, letter);
    9 => ExtendLun(lun, size);
    10 => TestDisk(lun);
    11 => RemoveRole(group);
    12 => RemoveDisk(lun);
    13 => RemoveCluster(cleans);
    14 => ClearNode(host);
    40 => Edit(edit);
    41 => CreateVmWithDisk(spec, generation, version, path);
    15 => UpdateWith(options);
    16 => SelfUpdating(command);
    17 => UpdateWithRepairTimeout(options, minutes);
    60 => DisableService(host, disables);
    61 => StartBackup(host, volumes);
    62 => StopBackup(host);
    63 => MaintainDisk(lun, on);
} }
record! { RunOptions { max_failed, max_retries, requires_all_online, reboot_minutes, order, failback, stop_after } }
coded! { SelfUpdating { 0 => Add(name, settings); 1 => Set(settings); 2 => UpdateNow; } }
record! { RoleSettings { schedule, options } }
record! { Schedule { start, days, weeks } }
coded! { Weeks { 0 => OfMonth(weeks); 1 => Every(interval); } }
coded! { VmChange {
    0 => Memory(startup, dynamic);
    1 => Demand(memory);
    2 => Startup(span);
    3 => Protected(on);
    4 => Monitor(service, on);
    5 => Controller(is);
    6 => UpdateVersion;
    7 => Checkpoint(name);
    8 => Merge(name);
    9 => Resume;
    20 => Boot(span);
    21 => Revert;
    22 => DiskData(data);
} }
coded! { Edit {
    0 => Vm(vm, edit);
    1 => Host(host, edit);
    2 => Array(array, edit);
    3 => File(host, edit);
    4 => Domain(name);
    5 => Network(edit);
    6 => Hardware(edit);
} }
coded! { HardwareEdit {
    0 => RenameHost(host, name);
    1 => RenameNetwork(network, name);
    2 => RenameArray(array, name);
    3 => RenameLun(lun, name);
    4 => Subnet(network, subnet);
    5 => Bandwidth(network, rate);
    6 => Capacity(array, size);
    7 => LunSize(lun, size);
    8 => RemoveNic(nic);
    9 => RemoveNetwork(network);
    10 => RemoveArray(array);
    11 => Rate(rate, value);
} }
coded! { Rate { 0 => MigrationStream; 1 => Compression; 2 => VmSave; 3 => GuestBoot; 4 => HostBoot; 5 => UpdateInstall; } }
coded! { FileEdit { 0 => Create(path, size, format); 1 => Copy(from, to); 2 => Move(from, to); 3 => Delete(path); } }
record! { DiskFormat { is_fixed, parent, block, logical_sector, physical_sector } }
coded! { VmEdit {
    0 => Store(stored);
    1 => Rename(name);
    2 => AddAdapter(name, switch);
    3 => Connect(name, switch);
    4 => RenameAdapter(name, to);
    5 => RemoveAdapter(name);
    6 => Attach(path, ide);
    7 => Detach(path);
    8 => Resize(path, size);
    9 => Export(folder);
} }
coded! { HostEdit {
    0 => Store(stored);
    1 => RenameSwitch(name, to);
    2 => RemoveSwitch(name);
    3 => RenameNic(nic, name);
    4 => Address(nic, address);
    5 => RemovePortal(array);
    6 => Label(disk, label);
    7 => Wipe(disk, whole);
    8 => Format { disk, label, full, is_refs, unit };
    20 => Partition { disk, letter, size };
    21 => ResizePartition(disk, size);
    22 => AddDrive(size);
    23 => InstallTargetServer;
    24 => Persist(target, network, on);
    25 => MigrationLimit(limit);
    26 => AddSwitch { name, members, is_team, is_shared };
    27 => AddAdapter(name, switch);
    28 => RenameAdapter(nic, name);
    29 => RemoveAdapter(nic);
    30 => AddressInSubnet(nic, address, bits);
    31 => MemoryReserve(size);
    32 => Memory(size);
    33 => MpioClaim(bus, on);
} }
coded! { Bus { 0 => Iscsi; 1 => Sas; } }
coded! { TargetEdit {
    0 => Create(name);
    1 => Initiators(target, hosts);
    2 => Map(target, lun, on);
    3 => InitiatorIds(target, ids);
} }
record! { Stored { part, key, value } }
coded! { TrustChange {
    0 => Clock(seconds);
    1 => CredSsp(on);
    2 => Delegation(on);
    3 => SignedIn(on);
    4 => UpdatePolicies;
} }
coded! { NameAction {
    0 => Start;
    1 => Stop;
    2 => Repair;
} }
coded! { SetChange {
    0 => Create;
    1 => Delete;
    2 => Add(group);
    3 => Remove(group);
    4 => Provider(name);
    5 => Startup(startup);
} }
coded! { DomainChange {
    0 => Create(name, kind);
    1 => Delete(name);
    2 => Nest(name, parent);
    3 => Assign(node, parent);
    4 => Prefer(group, site);
} }
coded! { DomainKind {
    0 => Site;
    1 => Rack;
    2 => Chassis;
} }
record! { Startup { online, count, delay, is_global } }
record! { Pool { name, protocol, scope, path } }
record! { Offering { name, memory, offers_ha } }

coded! { Preset {
    0 => Empty;
    1 => TwoNodeCsv(version);
    2 => Cluster { nodes, witness, version };
    3 => Datacenter { nodes, luns, vms, version };
    4 => GuestCluster { hosts, nodes, storage, witness, version };
    5 => ThreeDesigns(version);
    6 => Cloud(version);
    7 => Spaces { nodes, witness, version, is_bare };
    8 => Imported;
    9 => TwoSites { protection, link, version };
} }

record! { HostSpec { name, version, edition, processor, stepping, cores, memory } }
record! { NetworkSpec { name, subnet, bandwidth, latency_nanos, loss_permille } }
record! { NicSpec { host, network, name, address, client, sharing } }
record! { ArraySpec { name, kind, pool, network } }
record! { LunSpec { array, name, size, thin, persistent_reservation, alua } }
record! { TargetSpec { array, luns, multiple } }
record! { ScsiSpec { lun, host, action, key, service_key, kind } }
record! { HbaSpec { host, fabric, name, wwpn, npiv } }
record! { ZoneMembers { ports, guests, arrays } }
record! { SwitchSpec { host, name, kind } }
record! { VmSpec { host, name, memory, path, vhd, switch } }
record! { WorkloadSpec { resident, working_set, per_second, pattern } }
record! { PolicyChange { stop_rule, max_passes, downtime_limit_nanos, max_bandwidth } }
record! { ServiceSpec { name, kind, startup, storage, machines } }
record! { DrainPlan { to, force } }

coded! { WitnessKind { 0 => None; 1 => Disk; 2 => FileShare; 3 => Cloud; 4 => DiskOnly; } }
coded! { WindowsVersion {
    0 => Ws2008;
    1 => Ws2008R2;
    2 => Ws2012;
    3 => Ws2012R2;
    4 => Ws2016;
    5 => Ws2019;
    6 => Ws2022;
    7 => Ws2025;
} }
coded! { Edition { 0 => Standard; 1 => Enterprise; 2 => Datacenter; 3 => HyperVServer; } }
coded! { ArrayKind { 0 => Iscsi; 1 => FibreChannel; 2 => Smb; } }
coded! { ArrayChange { 0 => HomeMade; 1 => Port { port, open }; 2 => Licence(licence); 3 => Cache(on); 4 => Portal(network); } }
coded! { PathPolicy {
    0 => RoundRobin; 1 => FailOverOnly; 2 => RoundRobinWithSubset; 3 => LeastQueueDepth; 4 => WeightedPaths(network);
    5 => LeastBlocks;
} }
coded! { GuestSan { 0 => Hba(fabric); 1 => Grant(lun); 2 => Connect { lun, over }; 3 => GrantSetA(lun); } }
coded! { Licence { 0 => None; 1 => Valid; 2 => Expired; } }
coded! { Feature { 0 => HyperV; 1 => FailoverClustering; 2 => MultipathIo; 3 => Hotfixes; } }
coded! { HostAccess { 0 => Workgroup; 1 => Domain; 2 => Remote(on); } }
coded! { SwitchKind { 0 => External(nic); 1 => Internal; 2 => Private; } }
coded! { VmAction { 0 => Start; 1 => ShutDown; 2 => TurnOff; 3 => Save; } }
coded! { StopRuleName { 0 => HyperV; 1 => Xen; 2 => Qemu; 3 => Vmware; } }
coded! { ScsiAction {
    0 => Register; 1 => RegisterAndIgnore; 2 => Reserve; 3 => Release; 4 => Clear; 5 => Preempt; 6 => PreemptAndAbort;
    7 => ReadKeys; 8 => ReadReservation; 9 => Read; 10 => Write; 11 => TestUnitReady; 12 => Inquiry; 13 => Reset;
} }
coded! { ReservationType {
    0 => WriteExclusive; 1 => ExclusiveAccess; 2 => WriteExclusiveRegistrantsOnly; 3 => ExclusiveAccessRegistrantsOnly;
    4 => WriteExclusiveAllRegistrants; 5 => ExclusiveAccessAllRegistrants;
} }

coded! { Moment { 0 => Setup; 1 => Pass(pass); 2 => StopAndCopy; 3 => Handover; 4 => Announcement; } }
coded! { Profile { 0 => Boot; 1 => Idle; 2 => Database; 3 => FileCopy; 4 => VideoCall; } }
coded! { Pattern { 0 => Uniform; 1 => Sequential; 2 => HotCold; } }
coded! { Transport { 0 => TcpIp; 1 => Compression; 2 => Smb; } }
coded! { StartMode {
    0 => Normal;
    1 => ForceQuorum;
    2 => PreventQuorum;
    3 => IgnorePersistentState;
} }
coded! { MoveKind { 0 => Live; 1 => Quick; 2 => ShutDown; 3 => TurnOff; } }
coded! { Setting {
    0 => FailoverThreshold;
    1 => FailoverPeriod;
    2 => AutoFailbackType;
    3 => FailbackWindowStart;
    4 => FailbackWindowEnd;
    5 => ColdStartSetting;
    6 => RestartAction;
    7 => RestartThreshold;
    8 => RestartPeriod;
    9 => RestartDelay;
    10 => RetryPeriodOnFailure;
    11 => PendingTimeout;
    12 => DeadlockTimeout;
    13 => LooksAlivePollInterval;
    14 => IsAlivePollInterval;
    15 => CheckHeartbeat;
    16 => OfflineAction;
    17 => DefaultMoveType;
} }
coded! { RuleType {
    0 => SameNode;
    1 => DifferentNode;
    2 => SameFaultDomain;
    3 => DifferentFaultDomain;
} }
coded! { RuleChange { 0 => Create(kind); 1 => Delete; 2 => Enable(on); 3 => Add(group); 4 => Remove(group); } }
coded! { ServiceKind { 0 => Generic; 1 => FileServer; 2 => Database; 3 => ScaleOut; } }
coded! { GuestStorage { 0 => Iscsi; 1 => FibreChannel; 2 => Smb; 3 => SharedVhdx; 4 => VhdSet; } }
coded! { Failback { 0 => Immediate; 1 => Policy; } }
coded! { NetworkRole { 0 => None; 1 => ClusterOnly; 2 => ClusterAndClient; } }
coded! { Property {
    0 => SameSubnetDelay;
    1 => SameSubnetThreshold;
    2 => CrossSubnetDelay;
    3 => CrossSubnetThreshold;
    4 => ResiliencyLevel;
    5 => ResiliencyDefaultPeriod;
    6 => QuarantineThreshold;
    7 => QuarantineDuration;
    8 => ShutdownTimeoutInMinutes;
    9 => MoveTypeThreshold;
    10 => MaximumParallelMigrations;
    11 => ClusterGroupWaitDelay;
    12 => WitnessRestartInterval;
    13 => ClusterEnforcedAntiAffinity;
    14 => MinimumPreemptorPriority;
    15 => MinimumNeverPreemptPriority;
    16 => AutoBalancerMode;
    17 => AutoBalancerLevel;
    18 => GroupDependencyTimeout;
    19 => CrossSiteDelay;
    20 => CrossSiteThreshold;
    21 => CsvBalancer;
    22 => DrainOnShutdown;
} }
coded! { Witness { 0 => Disk(lun); 1 => FileShare; 2 => Cloud; } }
// Codes 3 to 5 were groups that only wizards created. No link contains them.
coded! { GroupKind { 0 => Core; 1 => Disk(lun); 2 => Csv(csv, lun); 6 => Vm(vm, memory); 7 => WithDisks { files, whole, vms }; 8 => Service(disks); } }
record! { Tenant { vm, memory, wanted } }
coded! { Wanted { 0 => Online; 1 => Offline; } }
coded! { GroupState { 0 => Online; 1 => Offline; 2 => OnlinePending; 3 => OfflinePending; 4 => Moving; 5 => Failed; } }

wrapped! { ClusterId }
wrapped! { ArrayId, BitsPerSec, Bytes, CsvId, GroupId, HostId, LunId, MigrationId, NetworkId, NicId, PrKey, Pages,
TargetId, VmId }

/// A group that a wizard created. Its other fields have the values of any new group.
impl Cell for Group {
    fn put(&self, out: &mut Writer) {
        let Self {
            kind,
            owner,
            wanted,
            state,
            priority,
            preferred,
            possible,
            policy: _,
            drained_from: _,
            waits: _,
        } = self;
        kind.put(out);
        owner.put(out);
        wanted.put(out);
        state.put(out);
        priority.put(out);
        preferred.put(out);
        possible.put(out);
    }

    fn take(input: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let new = Self::new(Cell::take(input)?, Cell::take(input)?);
        let (wanted, state, priority) = (Cell::take(input)?, Cell::take(input)?, Cell::take(input)?);
        let (preferred, possible) = (Cell::take(input)?, Cell::take(input)?);
        Ok(Self { wanted, state, priority, preferred, possible, ..new })
    }
}

/// The command inside [`Command::In`]. It is never another `In`, so a link cannot nest them without end.
impl Cell for Command {
    fn put(&self, out: &mut Writer) {
        self.put_with(|out, kind| out.number(kind.into()), out);
    }

    fn take(input: &mut Reader<'_>) -> Result<Self, Unreadable> {
        const IN: u8 = 83;
        let kind = u8::try_from(input.number()?).ok().filter(|kind| *kind != IN);
        Self::take_row(kind.ok_or(Unreadable)?, input)
    }
}

impl Cell for Order {
    fn put(&self, out: &mut Writer) {
        self.put_with(|out, kind| out.number(kind.into()), out);
    }

    fn take(input: &mut Reader<'_>) -> Result<Self, Unreadable> {
        Self::take_row(u8::try_from(input.number()?).map_err(|_| Unreadable)?, input)
    }
}

/// The first cluster's witness keeps its encoding from the time when a lab had only one cluster.
impl Cell for FaultTarget {
    fn put(&self, out: &mut Writer) {
        let cells: (u32, u32) = match *self {
            Self::Witness(ClusterId::FIRST) => return out.number(0),
            Self::Array(array) => (1, array.0),
            Self::Host(host) => (2, host.0),
            Self::Vm(vm) => (3, vm.0),
            Self::Network(network) => (4, network.0),
            Self::Nic(nic) => (5, nic.0),
            Self::Cluster(cluster) => (7, cluster.0),
            Self::Drive(drive) => (8, drive.0),
            Self::Site(site) => (9, site.0),
            Self::SiteLink => return out.number(10),
            Self::Witness(cluster) => (6, cluster.0),
        };
        cells.put(out);
    }

    fn take(input: &mut Reader<'_>) -> Result<Self, Unreadable> {
        match input.number()? {
            0 => Ok(Self::Witness(ClusterId::FIRST)),
            1 => Cell::take(input).map(Self::Array),
            2 => Cell::take(input).map(Self::Host),
            3 => Cell::take(input).map(Self::Vm),
            4 => Cell::take(input).map(Self::Network),
            5 => Cell::take(input).map(Self::Nic),
            6 => Cell::take(input).map(Self::Witness),
            7 => Cell::take(input).map(Self::Cluster),
            8 => Cell::take(input).map(Self::Drive),
            9 => Cell::take(input).map(Self::Site),
            10 => Ok(Self::SiteLink),
            _ => Err(Unreadable),
        }
    }
}

impl Cell for SimDuration {
    fn put(&self, out: &mut Writer) {
        out.number(self.as_nanos());
    }

    fn take(input: &mut Reader<'_>) -> Result<Self, Unreadable> {
        input.number().map(Self::from_nanos)
    }
}

impl Cell for Name {
    fn put(&self, out: &mut Writer) {
        out.text(self.as_str());
    }

    fn take(input: &mut Reader<'_>) -> Result<Self, Unreadable> {
        input.name().map(Self::from)
    }
}

/// Encoded by name, because the list of failures is alphabetical and new ones shift the positions.
impl Cell for Fault {
    fn put(&self, out: &mut Writer) {
        out.text(self.name);
        self.target.put(out);
    }

    fn take(input: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let name = fault::find(&input.text()?).ok_or(Unreadable)?.name;
        Ok(Self { name, target: Cell::take(input)? })
    }
}

/// Nodes are numbered from 1 to 64; a set panics on any other.
impl Cell for NodeId {
    fn put(&self, out: &mut Writer) {
        self.0.put(out);
    }

    fn take(input: &mut Reader<'_>) -> Result<Self, Unreadable> {
        match u32::take(input)? {
            number @ 1..=64 => Ok(Self(number)),
            _ => Err(Unreadable),
        }
    }
}

impl Cell for NodeSet {
    fn put(&self, out: &mut Writer) {
        self.iter().collect::<Vec<NodeId>>().put(out);
    }

    fn take(input: &mut Reader<'_>) -> Result<Self, Unreadable> {
        Ok(Vec::<NodeId>::take(input)?.into_iter().collect())
    }
}
