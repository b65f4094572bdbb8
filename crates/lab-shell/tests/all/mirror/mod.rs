//! Every command round-trips through its console line: the line, run in the same lab, journals the same
//! command.

mod export;
mod networks;
pub(crate) mod round_trip;

use std::collections::BTreeSet;

use lab_cluster::{DrainPlan, Failback, GroupKind, MoveKind, Order, Property, Setting, StartMode, Witness};
use lab_session::{Session, Start};
use lab_shell::Shell;
use lab_units::scsi::{PrKey, ReservationType};
use lab_units::{
    ArrayId, BitsPerSec, Bytes, ClusterId, CsvId, GroupId, HostId, LunId, MigrationId, NetworkId, NicId,
    NodeId, NodeSet, Pages, TargetId, VmId, WindowsVersion,
};
use lab_world::Refusal;
use lab_world::command::{
    ArrayChange, ArrayKind, ArraySpec, Command, Edition, Feature, GuestSan, HbaSpec, HostAccess, HostSpec,
    LunSpec, NetworkSpec, NicSpec, PathPolicy, PolicyChange, ScsiAction, ScsiSpec, StopRuleName, SwitchKind,
    SwitchSpec, TargetSpec, VmAction, VmSpec, WorkloadSpec, ZoneMembers,
};
use lab_world::fault::{self, Fault, FaultTarget, FaultTargetKind, Moment};
use lab_world::guest::{Pattern, Profile};
use lab_world::preset::{Preset, Step, WitnessKind};
use lab_world::state::{NetworkRole, Power};
use lab_world::transport::Transport;

use round_trip::{RoundTrip, kind};

fn check_preset(preset: Preset) {
    let mut lab = RoundTrip::at(Preset::Empty);
    for step in preset.steps() {
        match step {
            Step::Do(command) => lab.submit(command),
            Step::Wait(span) => lab.session.advance_by(span),
        }
    }
    lab.finish();
}

#[test]
fn two_node_preset_commands_round_trip_through_script() {
    for version in [WindowsVersion::Ws2008R2, WindowsVersion::Ws2019] {
        check_preset(Preset::TwoNodeCsv(version));
    }
}

#[test]
fn cluster_preset_commands_round_trip_through_script() {
    for witness in WitnessKind::ALL {
        check_preset(Preset::Cluster { nodes: 3, witness, version: WindowsVersion::Ws2022 });
    }
    check_preset(Preset::Cluster { nodes: 2, witness: WitnessKind::Disk, version: WindowsVersion::Ws2008R2 });
}

/// The kinds are those of the link's samples. A kind that no story below covers is checked with its sample.
#[test]
fn every_kind_of_command_round_trips_through_script() {
    let stories = [
        hardware,
        storage,
        fabrics,
        machines,
        two_nodes,
        cluster,
        quarantine,
        quorum,
        sides,
        pass_through,
        upgrade,
    ];
    let mut seen: BTreeSet<String> = stories.into_iter().flat_map(|story| story()).collect();
    let version = WindowsVersion::Ws2019;
    let labs = [
        Preset::TwoNodeCsv(version),
        Preset::ThreeDesigns(version),
        Preset::Cloud(Some(lab_cloud::Version::Clustering)),
    ];
    let labs = labs.map(|preset| Session::new(Start { preset, seed: 7 }));
    let samples = lab_session::link::samples::commands();
    for sample in &samples {
        if labs[0].admit(sample) == Err(Refusal::OnlyByWizard) {
            seen.insert(kind(sample));
        } else if !seen.contains(&kind(sample))
            && let Some(session) = labs.iter().find(|session| session.admit(sample).is_ok())
        {
            let mut lab = RoundTrip::of(session.clone());
            lab.submit(sample.clone());
            seen.extend(lab.finish());
        }
    }
    let missing: Vec<_> = samples.iter().filter(|sample| !seen.contains(&kind(sample))).collect();
    assert!(missing.is_empty(), "no preset accepts these samples; change them, or add a story: {missing:#?}");
}

/// Runs a script, then checks each command that it submitted.
fn from_script(preset: Preset, script: &str) -> BTreeSet<String> {
    let mut lab = RoundTrip::at(preset);
    let mut typed = lab.session.clone();
    let outcome = Shell::new().run(&format!("$ErrorActionPreference = 'Stop'\n{script}"), &mut typed);
    assert!(outcome.error.is_none(), "{:?}", outcome.lines());
    for entry in typed.journal() {
        lab.session.advance_to(entry.time, u64::MAX);
        lab.submit((*entry.command).clone());
    }
    lab.finish()
}

fn pass_through() -> BTreeSet<String> {
    let script = r"New-LabLun ARRAY1 -Name Data -Size 10GB
        Grant-LabLun Data -To HV1, HV2
        $iqn = (New-LabIscsiTarget ARRAY1 -Lun Data -AllowMultipleConnections).NodeAddress
        Set-LabIscsiTarget $iqn -ChapSecret 'sesame open'
        Enter-PSSession HV1
        Connect-IscsiTarget $iqn -AuthenticationType ONEWAYCHAP -ChapSecret 'sesame open'
        New-VM VM -Generation 2 -NoVHD
        Add-VMHardDiskDrive VM -DiskNumber 3
        Set-VMDvdDrive VM -Path D:\install.iso
        Start-VM VM
        Install-LabGuest VM
        Stop-VM VM -TurnOff
        Remove-VMHardDiskDrive VM -DiskNumber 3
        Revoke-LabLun Data -From HV2
        (Get-ClusterResource 'Cluster Disk 1').Name = 'Witness disk'
        Suspend-ClusterResource 'Cluster Disk 2' -RedirectedAccess";
    from_script(Preset::TwoNodeCsv(WindowsVersion::Ws2012R2), script)
}

fn upgrade() -> BTreeSet<String> {
    let script = "New-LabRole A -Node N1
        (Get-ClusterGroup A).AntiAffinityClassNames = 'SQL', 'DC'
        Move-ClusterGroup 'Available Storage' N2
        New-ClusterGroupSet -Name First
        New-ClusterFaultDomain -Name North -Type Site
        foreach ($node in 'N1', 'N2') {
            Suspend-ClusterNode $node -Drain -Wait
            Update-LabHost $node -Era 2022
            Resume-ClusterNode $node
        }
        Update-ClusterFunctionalLevel -Force
        New-ClusterAffinityRule Apart -RuleType DifferentNode
        Move-ClusterVirtualMachineRole A -Node N2 -IgnoreAffinityRule
        Stop-ClusterGroup A
        Start-ClusterGroup A -IgnoreAffinityRule";
    from_script(
        Preset::Cluster { nodes: 2, witness: WitnessKind::Disk, version: WindowsVersion::Ws2019 },
        script,
    )
}

fn host(name: &str, version: WindowsVersion, edition: Edition) -> Command {
    Command::AddHost(HostSpec {
        name: name.into(),
        version,
        edition,
        processor: "Xeon 'Nehalem' 5550".into(),
        stepping: 5,
        cores: 8,
        memory: Bytes::mib(48_000),
    })
}

fn network(name: &str, bandwidth: u64, latency_nanos: u64, loss_permille: u32) -> Command {
    Command::AddNetwork(NetworkSpec {
        name: name.into(),
        subnet: "10.0.1.0/24".into(),
        bandwidth: BitsPerSec(bandwidth),
        latency_nanos,
        loss_permille,
    })
}

fn hardware() -> BTreeSet<String> {
    let mut lab = RoundTrip::at(Preset::Empty);
    let editions = [Edition::Standard, Edition::Enterprise, Edition::Datacenter, Edition::HyperVServer];
    for (number, version) in WindowsVersion::ALL.into_iter().enumerate() {
        lab.submit(host(&format!("Rack {number}'s"), version, editions[number % editions.len()]));
    }
    lab.submit(network("Client net", 100_000_000, 100_000, 0));
    lab.submit(network("Odd", 1_234_567, 1_500_000_001, 3));
    let nic = NicSpec {
        host: HostId(0),
        network: NetworkId(0),
        name: "Client net".into(),
        address: None,
        client: true,
        sharing: true,
    };
    lab.submit(Command::AddNic(nic.clone()));
    let other =
        NicSpec { name: "Ethernet 2".into(), address: Some("10.0.1.77".into()), sharing: false, ..nic };
    lab.submit(Command::AddNic(other.clone()));
    lab.submit(Command::AddNic(NicSpec { host: HostId(1), client: false, address: None, ..other }));
    for (client, sharing) in [(false, true), (false, false), (true, true), (true, true)] {
        lab.submit(Command::SetNicBindings { nic: NicId(0), client, sharing });
    }
    for enabled in [false, true] {
        lab.submit(Command::SetNicEnabled { nic: NicId(1), enabled });
    }
    lab.submit(Command::CutNetwork { network: NetworkId(0), between: None });
    lab.submit(Command::MendNetwork(NetworkId(0)));
    let sides = (vec![HostId(0)], vec![HostId(1), HostId(2)]);
    lab.submit(Command::CutNetwork { network: NetworkId(0), between: Some(sides) });
    lab.submit(Command::Restart(HostId(3)));
    lab.submit(Command::ShutDown(vec![HostId(0), HostId(1)]));
    lab.submit(Command::CutPower(vec![HostId(2)]));
    lab.wait(120);
    lab.submit(Command::PowerOn(vec![HostId(0), HostId(1)]));
    lab.submit(Command::RemoveHost(HostId(2)));
    for cloud in [false, true] {
        let mut lab = RoundTrip::at(Preset::Empty);
        lab.submit(Command::AddWitnessShare { name: "File share".into(), cloud });
        lab.finish();
    }
    lab.finish().into_iter().chain(["AddWitnessShare".to_string()]).collect()
}

fn storage() -> BTreeSet<String> {
    let mut lab = RoundTrip::at(Preset::Empty);
    lab.submit(network("SAN", 10_000_000_000, 20_000, 0));
    lab.submit(host("HV1", WindowsVersion::Ws2012R2, Edition::Datacenter));
    for (name, kind) in [("A1", ArrayKind::Iscsi), ("A2", ArrayKind::FibreChannel), ("A3", ArrayKind::Smb)] {
        let network = (kind != ArrayKind::FibreChannel).then_some(NetworkId(0));
        lab.submit(Command::AddArray(ArraySpec {
            name: name.into(),
            kind,
            pool: Bytes::gib(4_096),
            network,
        }));
    }
    let lun = |name: &str, array, thin, persistent_reservation, alua| {
        let (name, size) = (name.into(), Bytes::gib(10));
        Command::AddLun(LunSpec { array, name, size, thin, persistent_reservation, alua })
    };
    lab.submit(lun("L1", ArrayId(1), false, true, false));
    lab.submit(lun("L 2", ArrayId(0), true, false, true));
    lab.submit(lun("L3", ArrayId(0), false, true, false));
    lab.submit(Command::GrantLun { lun: LunId(0), hosts: vec![HostId(0)] });
    lab.submit(Command::GrantLun { lun: LunId(1), hosts: vec![HostId(0)] });
    lab.submit(Command::AddNic(NicSpec {
        host: HostId(0),
        network: NetworkId(0),
        name: "SAN".into(),
        address: None,
        client: true,
        sharing: true,
    }));
    let target = TargetSpec { array: ArrayId(0), luns: vec![LunId(1), LunId(2)], multiple: true };
    lab.submit(Command::AddTarget(target.clone()));
    lab.submit(Command::AddTarget(TargetSpec { luns: vec![LunId(2)], multiple: false, ..target }));
    lab.submit(Command::AddPortal { host: HostId(0), array: ArrayId(0) });
    lab.submit(Command::ConnectTarget { host: HostId(0), target: TargetId(0), persistent: true });
    lab.submit(Command::ConnectTarget { host: HostId(0), target: TargetId(1), persistent: false });
    lab.submit(Command::Rescan(HostId(0)));
    disk(&mut lab);
    scsi(&mut lab);
    paths(&mut lab);
    lab.finish()
}

fn fabrics() -> BTreeSet<String> {
    let mut lab = RoundTrip::at(Preset::TwoNodeCsv(WindowsVersion::Ws2019));
    for on in [true, false] {
        lab.submit(Command::MaintainCsv { csv: CsvId(0), on });
    }
    lab.wait(60);
    let spare = lab.session.world().hosts.next_id();
    lab.submit(host("HV 3", WindowsVersion::Ws2019, Edition::Datacenter));
    for change in [HostAccess::Workgroup, HostAccess::Remote(true), HostAccess::Domain] {
        lab.submit(Command::SetAccess { host: spare, change });
    }
    lab.submit(Command::InstallFeature { host: spare, feature: Feature::Hotfixes });
    let fabric = lab.session.world().networks.next_id();
    let (first, lun) = (lab.session.world().nics.next_id(), lab.session.world().luns.next_id());
    let array = lab.session.world().arrays.next_id();
    let vm = lab.session.world().vms.iter().find(|(_, vm)| vm.name.is("TEST1")).expect("it is there").0;
    lab.submit(Command::AddFabric { name: "Fabric A".into(), bandwidth: BitsPerSec::giga(16) });
    for (host, wwpn) in [(HostId(0), None), (HostId(1), Some("21:00:00:24:ff:0a:0b:0c".into()))] {
        lab.submit(Command::AddHba(HbaSpec { host, fabric, name: "HBA 1".into(), wwpn, npiv: true }));
    }
    lab.submit(Command::AddArray(ArraySpec {
        name: "FC 1".into(),
        kind: ArrayKind::FibreChannel,
        pool: Bytes::gib(100),
        network: Some(fabric),
    }));
    let (name, size) = ("Guest's".into(), Bytes::gib(10));
    let spec = LunSpec { array, name, size, thin: false, persistent_reservation: true, alua: false };
    lab.submit(Command::AddLun(spec));
    let change = |change| Command::SetGuestSan { vm, change };
    lab.submit(change(GuestSan::Hba(fabric)));
    let second = NicId(first.0 + 1);
    let members = ZoneMembers { ports: vec![first, second], guests: vec![vm], arrays: vec![array] };
    lab.submit(Command::SetZone { fabric, name: "Zone 1".into(), members });
    let members = ZoneMembers { ports: vec![second], guests: vec![], arrays: vec![array] };
    lab.submit(Command::SetZone { fabric, name: "Z2".into(), members });
    lab.submit(Command::SetZone { fabric, name: "Z2".into(), members: ZoneMembers::default() });
    lab.submit(change(GuestSan::Grant(lun)));
    let group = lab.session.world().vms[vm].group.expect("it is a role");
    lab.submit(Command::Cluster(Order::Online(group)));
    lab.wait(60);
    lab.submit(change(GuestSan::Connect { lun, over: "Fabric A".into() }));
    lab.submit(Command::AddLun(LunSpec {
        array: ArrayId(0),
        name: "Spare".into(),
        size: Bytes::gib(1),
        thin: true,
        persistent_reservation: true,
        alua: false,
    }));
    let luns = vec![LunId(lun.0 + 1)];
    lab.submit(Command::RemoveCsv(CsvId(0)));
    lab.wait(10);
    lab.submit(Command::AddFileServer { lun: LunId(1), name: "FILES 1".into() });
    let target = lab.session.world().targets.next_id();
    lab.submit(Command::AddTarget(TargetSpec { array: ArrayId(0), luns, multiple: true }));
    lab.submit(Command::RemoveTarget(target));
    lab.finish()
}

fn paths(lab: &mut RoundTrip) {
    let (host, target, array, network) = (HostId(0), TargetId(0), ArrayId(0), NetworkId(1));
    lab.submit(Command::AddNetwork(NetworkSpec {
        name: "SAN 2".into(),
        subnet: "10.0.2.0/24".into(),
        bandwidth: BitsPerSec(10_000_000_000),
        latency_nanos: 20_000,
        loss_permille: 0,
    }));
    lab.submit(Command::AddNic(NicSpec {
        host,
        network,
        name: "SAN 2".into(),
        address: None,
        client: true,
        sharing: true,
    }));
    lab.submit(Command::SetArray { array, change: ArrayChange::Portal(network) });
    lab.submit(Command::ConnectPath { host, target, network, persistent: true, secret: None });
    lab.submit(Command::SetDiskOnline { host, disk: 2, online: false });
    lab.submit(Command::DisconnectTarget { host, target });
    lab.submit(Command::SetChap { target, secret: Some("twelve letters".into()) });
    let secret = Some("twelve letters".into());
    lab.submit(Command::ConnectPath { host, target, network, persistent: false, secret });
    lab.submit(Command::InstallFeature { host, feature: Feature::MultipathIo });
    lab.submit(Command::Restart(host));
    lab.wait(600);
    for policy in [
        PathPolicy::FailOverOnly,
        PathPolicy::RoundRobinWithSubset,
        PathPolicy::LeastQueueDepth,
        PathPolicy::WeightedPaths(network),
        PathPolicy::LeastBlocks,
        PathPolicy::RoundRobin,
    ] {
        lab.submit(Command::SetPathPolicy { host, policy });
    }
}

fn disk(lab: &mut RoundTrip) {
    let host = HostId(0);
    for (disk, gpt, letter, full) in [(1, true, 'F', false), (2, false, 'G', true)] {
        lab.submit(Command::SetDiskOnline { host, disk, online: true });
        lab.submit(Command::InitializeDisk { host, disk, gpt });
        lab.submit(Command::CreatePartition { host, disk, letter: Some(letter) });
        lab.submit(Command::FormatVolume { host, disk, label: "My data".into(), full });
    }
    lab.submit(Command::SetDiskOnline { host, disk: 1, online: false });
}

fn scsi(lab: &mut RoundTrip) {
    let key = PrKey(0xA1);
    let spec = ScsiSpec {
        lun: LunId(0),
        host: HostId(0),
        action: ScsiAction::Register,
        key: PrKey(0),
        service_key: key,
        kind: None,
    };
    let submit = |lab: &mut RoundTrip, action, kind| {
        lab.submit(Command::Scsi(ScsiSpec { action, kind, key, service_key: PrKey(0), ..spec.clone() }));
    };
    lab.submit(Command::Scsi(spec.clone()));
    lab.submit(Command::Scsi(ScsiSpec { service_key: PrKey(u64::MAX), ..spec.clone() }));
    for kind in ReservationType::ALL {
        submit(lab, ScsiAction::Reserve, Some(kind));
        submit(lab, ScsiAction::Release, Some(kind));
    }
    for action in [
        ScsiAction::RegisterAndIgnore,
        ScsiAction::Preempt,
        ScsiAction::PreemptAndAbort,
        ScsiAction::ReadKeys,
        ScsiAction::ReadReservation,
        ScsiAction::Read,
        ScsiAction::Write,
        ScsiAction::TestUnitReady,
        ScsiAction::Inquiry,
        ScsiAction::Clear,
        ScsiAction::Reset,
    ] {
        submit(lab, action, None);
    }
}

fn machines() -> BTreeSet<String> {
    let mut lab = RoundTrip::at(Preset::Empty);
    lab.submit(network("Public", 1_000_000_000, 100_000, 0));
    lab.submit(host("HV1", WindowsVersion::Ws2019, Edition::Datacenter));
    let host = HostId(0);
    lab.submit(Command::AddNic(NicSpec {
        host,
        network: NetworkId(0),
        name: "Public".into(),
        address: None,
        client: true,
        sharing: true,
    }));
    for feature in Feature::ALL {
        lab.submit(Command::InstallFeature { host, feature });
    }
    lab.submit(Command::Restart(host));
    lab.wait(300);
    for (name, kind) in [
        ("Outside", SwitchKind::External(NicId(0))),
        ("In", SwitchKind::Internal),
        ("P", SwitchKind::Private),
    ] {
        lab.submit(Command::AddSwitch(SwitchSpec { host, name: name.into(), kind }));
    }
    let (vms, disks) = (r"C:\My VMs", r"C:\VHDs");
    lab.submit(Command::SetVmDefaults { host, vm_path: Some(vms.into()), vhd_path: Some(disks.into()) });
    lab.submit(Command::SetVmDefaults { host, vm_path: None, vhd_path: Some(vms.into()) });
    let vm =
        VmSpec { host, name: "SQL 1".into(), memory: Bytes::gib(4), path: None, vhd: None, switch: None };
    lab.submit(Command::AddVm(vm.clone()));
    let full = VmSpec {
        name: "VM2".into(),
        path: Some(r"C:\Elsewhere".into()),
        vhd: Some(Bytes::gib(40)),
        switch: Some("Outside".into()),
        ..vm.clone()
    };
    lab.submit(Command::AddVm(full.clone()));
    lab.submit(Command::AddVm(VmSpec { name: "VM3".into(), path: None, ..full }));
    let vm = VmId(0);
    for action in [VmAction::Start, VmAction::Save, VmAction::Start, VmAction::ShutDown, VmAction::Start] {
        lab.submit(Command::Vm { vm, action });
        lab.wait(300);
    }
    for pattern in [Pattern::Uniform, Pattern::Sequential, Pattern::HotCold] {
        let workload =
            WorkloadSpec { resident: Pages(50_000), working_set: Pages(1_000), per_second: 10, pattern };
        lab.submit(Command::SetWorkload { vm, workload });
    }
    lab.submit(Command::Inject(Fault { name: "GuestCrash", target: FaultTarget::Vm(vm) }));
    lab.submit(Command::Vm { vm: VmId(1), action: VmAction::Start });
    lab.wait(60);
    lab.submit(Command::Vm { vm: VmId(1), action: VmAction::TurnOff });
    for attached in [true, false] {
        lab.submit(Command::SetDvd { vm, attached });
    }
    for profile in Profile::ALL {
        lab.submit(Command::SetProfile { vm, profile });
    }
    for compatible in [true, false] {
        lab.submit(Command::SetCompatible { vm: VmId(2), compatible });
    }
    let host = HostId(0);
    lab.submit(Command::SetHost { host, drive: Some('D'), port: Some(false) });
    lab.submit(Command::SetHost { host, drive: None, port: Some(true) });
    for transport in Transport::ALL {
        lab.submit(Command::SetTransport { host, transport });
    }
    policies(&mut lab);
    lab.finish()
}

fn policies(lab: &mut RoundTrip) {
    for rule in [StopRuleName::HyperV, StopRuleName::Xen, StopRuleName::Qemu, StopRuleName::Vmware] {
        lab.submit(Command::SetMigrationPolicy(PolicyChange {
            stop_rule: Some(rule),
            max_passes: Some(9),
            downtime_limit_nanos: Some(123_456_789),
            max_bandwidth: Some(117_000_000),
        }));
    }
    lab.submit(Command::SetMigrationPolicy(PolicyChange {
        stop_rule: Some(StopRuleName::Qemu),
        ..PolicyChange::default()
    }));
    for (slow, differences) in [(Some(true), None), (None, Some(true)), (Some(false), Some(false))] {
        lab.submit(Command::SetMigrationOptions { slow, differences });
    }
    lab.submit(Command::SetMigrationPolicy(PolicyChange {
        max_bandwidth: Some(0),
        ..PolicyChange::default()
    }));
    lab.submit(Command::SetMigrationPolicy(PolicyChange::default()));
}

fn two_nodes() -> BTreeSet<String> {
    let mut lab = RoundTrip::at(Preset::TwoNodeCsv(WindowsVersion::Ws2008R2));
    lab.submit(Command::Validate(vec![HostId(0), HostId(1)]));
    let world = lab.session.world();
    let role = world.vms[VmId(0)].group.expect("SQL1 is a role");
    let csv = world.csvs.ids().next().expect("there is a CSV");
    let to = |number| Some(NodeId(number));
    lab.submit(Command::Cluster(Order::Move { group: role, to: to(2), kind: MoveKind::Live }));
    lab.wait(5);
    lab.submit(Command::CancelMigration(MigrationId(0)));
    lab.wait(5);
    lab.submit(Command::Cluster(Order::Move { group: role, to: to(2), kind: MoveKind::Live }));
    lab.wait(5);
    lab.submit(Command::Cluster(Order::CancelMove(role)));
    lab.wait(10);
    lab.submit(Command::Cluster(Order::Move { group: role, to: None, kind: MoveKind::Quick }));
    lab.wait(400);
    lab.submit(Command::Cluster(Order::Offline(role)));
    lab.wait(400);
    lab.submit(Command::Cluster(Order::Online(role)));
    lab.wait(60);
    lab.submit(Command::MoveCsv { csv, to: HostId(1) });
    lab.wait(60);
    let core = GroupId(0);
    let is_core = |lab: &RoundTrip, group| lab.session.world().group_name(group).is("Cluster Group");
    let core = if is_core(&lab, core) { core } else { GroupId(1) };
    lab.submit(Command::Cluster(Order::Move { group: core, to: None, kind: MoveKind::Quick }));
    lab.wait(60);
    faults(&mut lab);
    lab.finish()
}

fn faults(lab: &mut RoundTrip) {
    let crash = Fault { name: "GuestCrash", target: FaultTarget::Vm(VmId(1)) };
    let dark = Fault { name: "NetworkDown", target: FaultTarget::Network(NetworkId(2)) };
    for at in [Moment::Setup, Moment::Pass(12), Moment::StopAndCopy, Moment::Handover, Moment::Announcement] {
        lab.submit(Command::InjectAt { at, faults: vec![crash, dark] });
        lab.submit(Command::InjectAt { at, faults: vec![dark] });
    }
    // A service crashes only in a guest. Its line is checked with the scenarios, like the other commands for guests
    // and everyday trouble.
    for kind in
        fault::ALL.iter().filter(|kind| kind.name != "ServiceCrash" && !fault::TROUBLE.contains(&kind.name))
    {
        let target = match kind.strikes {
            // This lab has no local drives, racks or sites.
            FaultTargetKind::Drive | FaultTargetKind::Site | FaultTargetKind::SiteLink => continue,
            _ if ["RackPowerLost", fault::DIRTY_LOG_FULL].contains(&kind.name) => continue,
            FaultTargetKind::Cluster => FaultTarget::Cluster(ClusterId::FIRST),
            FaultTargetKind::Witness => FaultTarget::Witness(ClusterId::FIRST),
            FaultTargetKind::Array => FaultTarget::Array(ArrayId(0)),
            FaultTargetKind::Host => FaultTarget::Host(HostId(1)),
            FaultTargetKind::Vm => FaultTarget::Vm(VmId(1)),
            FaultTargetKind::Network => FaultTarget::Network(NetworkId(3)),
            FaultTargetKind::Nic => FaultTarget::Nic(NicId(1)),
        };
        let fault = Fault { name: kind.name, target };
        lab.submit(Command::Inject(fault));
        if !kind.momentary {
            lab.submit(Command::Clear(fault));
        }
        lab.wait(300);
        if lab.session.world().hosts[HostId(1)].power == Power::Off {
            lab.submit(Command::PowerOn(vec![HostId(1)]));
            lab.wait(300);
        }
    }
}

fn cluster() -> BTreeSet<String> {
    let mut lab = RoundTrip::at(Preset::Cluster {
        nodes: 4,
        witness: WitnessKind::Disk,
        version: WindowsVersion::Ws2019,
    });
    let host = HostId(0);
    let vm = VmSpec {
        host,
        name: "Web 1".into(),
        memory: Bytes::gib(2),
        path: Some(r"C:\ClusterStorage\Volume1".into()),
        vhd: Some(Bytes::gib(10)),
        switch: None,
    };
    lab.submit(Command::AddVm(vm));
    lab.submit(Command::AddVmRole(VmId(0)));
    lab.wait(5);
    let role = lab.session.world().vms[VmId(0)].group.expect("it is a role");
    for order in [
        Order::SetPriority(role, 3_000),
        Order::SetPreferred(role, vec![NodeId(3), NodeId(1)]),
        Order::SetPossible(role, [NodeId(1), NodeId(2), NodeId(3)].into_iter().collect::<NodeSet>()),
        Order::Online(role),
        Order::SetNodeWeight(NodeId(2), 0),
        Order::SetMigrationLimit(NodeId(3), 4),
        Order::SetDynamicQuorum(false),
        Order::SetProperty(Property::SameSubnetThreshold, 20),
        Order::SetProperty(Property::QuarantineDuration, 600),
        Order::SetDynamicQuorum(true),
        Order::SetLowerPriority(Some(NodeId(4))),
        Order::SetLowerPriority(None),
        Order::Pause { node: NodeId(1), drain: true },
    ] {
        lab.submit(Command::Cluster(order));
        lab.wait(60);
    }
    let path = r"C:\ClusterStorage\Volume1\Other".into();
    lab.submit(Command::MoveStorage { vm: VmId(0), to: None, path });
    lab.wait(900);
    let local = VmSpec {
        host,
        name: "Local 1".into(),
        memory: Bytes::gib(1),
        path: None,
        vhd: Some(Bytes::gib(1)),
        switch: None,
    };
    lab.submit(Command::AddVm(local));
    lab.submit(Command::Vm { vm: VmId(1), action: VmAction::Start });
    lab.wait(10);
    lab.submit(Command::MoveStorage { vm: VmId(1), to: Some(HostId(1)), path: r"C:\VMs".into() });
    lab.wait(120);
    for networks in [vec![NetworkId(1), NetworkId(0)], Vec::new()] {
        lab.submit(Command::SetMigrationNetworks(networks));
    }
    for list in [lab_world::MigrationList::Order, lab_world::MigrationList::Excluded] {
        for networks in [vec![NetworkId(1), NetworkId(0)], Vec::new()] {
            lab.submit(Command::SetMigrationList { list, networks });
        }
    }
    lab.submit(Command::Cluster(Order::Resume(NodeId(1))));
    lab.wait(10);
    for setting in Setting::ALL {
        lab.submit(Command::Cluster(Order::SetGroup(role, setting, setting.bounds().1)));
    }
    lab.submit(Command::Cluster(Order::SetProperty(Property::MoveTypeThreshold, 3_001)));
    lab.wait(1);
    let to = |kind| Command::Cluster(Order::Move { group: role, to: Some(NodeId(1)), kind });
    lab.submit(to(MoveKind::ShutDown));
    lab.wait(60);
    lab.submit(Command::Cluster(Order::Fail { group: role, vm: Some(VmId(0)) }));
    lab.wait(60);
    let plan = DrainPlan { to: Some(NodeId(3)), force: true };
    lab.submit(Command::Cluster(Order::Drain { node: NodeId(1), plan }));
    lab.wait(300);
    for failback in [Failback::Immediate, Failback::Policy] {
        lab.submit(Command::Cluster(Order::ResumeAnd { node: NodeId(1), failback }));
        lab.wait(300);
        lab.submit(Command::Cluster(Order::Pause { node: NodeId(1), drain: true }));
        lab.wait(300);
    }
    lab.submit(Command::Cluster(Order::Resume(NodeId(1))));
    lab.wait(10);
    let volume = lab.session.world().database().expect("it answers").groups.iter();
    let volume =
        volume.filter(|(_, group)| matches!(group.kind, GroupKind::Csv(..))).map(|(id, _)| *id).next();
    lab.submit(Command::Cluster(Order::Fail { group: volume.expect("there is one"), vm: None }));
    lab.wait(30);
    for network_role in [NetworkRole::None, NetworkRole::ClusterOnly] {
        lab.submit(Command::SetNetworkRole { network: NetworkId(1), role: network_role });
        lab.wait(30);
    }
    lab.submit(Command::Cluster(Order::Pause { node: NodeId(2), drain: false }));
    lab.wait(10);
    lab.submit(Command::StopService(HostId(3)));
    lab.wait(60);
    lab.submit(Command::StartService { host: HostId(3), mode: StartMode::PreventQuorum });
    lab.wait(60);
    lab.submit(Command::Cluster(Order::Evict(NodeId(4))));
    lab.wait(60);
    lab.submit(Command::AddLun(LunSpec {
        array: ArrayId(0),
        name: "Too much".into(),
        size: Bytes::gib(10),
        thin: true,
        persistent_reservation: true,
        alua: false,
    }));
    lab.submit(Command::RemoveLun(LunId(2)));
    lab.submit(Command::AddLun(LunSpec {
        array: ArrayId(0),
        name: "More".into(),
        size: Bytes::gib(10),
        thin: true,
        persistent_reservation: true,
        alua: false,
    }));
    let hosts = vec![HostId(0), HostId(1), HostId(2)];
    lab.submit(Command::GrantLun { lun: LunId(3), hosts: hosts.clone() });
    hosts.iter().for_each(|host| lab.submit(Command::Rescan(*host)));
    lab.submit(Command::AddClusterDisk(LunId(3)));
    lab.wait(30);
    lab.submit(Command::AddNode(HostId(3)));
    lab.wait(60);
    assert!(lab.session.world().csvs.contains(CsvId(0)));
    lab.finish()
}

/// A node that leaves three times within an hour is kept out until an administrator lets it in.
fn quarantine() -> BTreeSet<String> {
    let mut lab = RoundTrip::at(Preset::Cluster {
        nodes: 4,
        witness: WitnessKind::Disk,
        version: WindowsVersion::Ws2016,
    });
    for _ in 0..3 {
        lab.submit(Command::Inject(Fault {
            name: "ClusterServiceKilled",
            target: FaultTarget::Host(HostId(3)),
        }));
        lab.wait(180);
    }
    lab.submit(Command::Cluster(Order::ClearQuarantine(NodeId(4))));
    lab.finish()
}

fn quorum() -> BTreeSet<String> {
    let mut lab = RoundTrip::at(Preset::Cluster {
        nodes: 3,
        witness: WitnessKind::Disk,
        version: WindowsVersion::Ws2022,
    });
    let set = |witness, disk_only| Command::Cluster(Order::SetQuorum { witness, disk_only });
    for (witness, disk_only) in
        [(None, false), (Some(Witness::Disk(LunId(1))), true), (Some(Witness::Disk(LunId(1))), false)]
    {
        lab.submit(set(witness, disk_only));
        lab.wait(60);
    }
    lab.submit(Command::AddWitnessShare { name: "Share".into(), cloud: false });
    lab.submit(set(Some(Witness::FileShare), false));
    lab.wait(60);
    for order in [Order::StopWitness, Order::Online(lab_cluster::CORE_GROUP)] {
        lab.submit(Command::Cluster(order));
        lab.wait(60);
    }
    // Cut apart, no node answers; one is forced.
    lab.submit(Command::CutPower(vec![HostId(0), HostId(1), HostId(2)]));
    lab.submit(Command::PowerOn(vec![HostId(0)]));
    lab.wait(120);
    lab.submit(Command::StopService(HostId(0)));
    lab.wait(60);
    lab.submit(Command::StartService { host: HostId(0), mode: StartMode::Normal });
    lab.wait(60);
    lab.submit(Command::StopService(HostId(0)));
    lab.wait(60);
    lab.submit(Command::StartService { host: HostId(0), mode: StartMode::ForceQuorum });
    lab.wait(60);
    lab.submit(Command::StopCluster);
    let mut version = RoundTrip::at(Preset::Empty);
    for step in (Preset::TwoNodeCsv(WindowsVersion::Ws2008R2)).steps() {
        match step {
            Step::Do(command) => version.submit(command),
            Step::Wait(span) => version.session.advance_by(span),
        }
    }
    lab.finish().into_iter().chain(version.finish()).collect()
}

/// A node that was cut off and started by force leads a cluster of its own, and is given orders of its own.
fn sides() -> BTreeSet<String> {
    let mut lab = RoundTrip::at(Preset::Cluster {
        nodes: 3,
        witness: WitnessKind::None,
        version: WindowsVersion::Ws2016,
    });
    for network in [NetworkId(0), NetworkId(1)] {
        let between = Some((vec![HostId(0), HostId(1)], vec![HostId(2)]));
        lab.submit(Command::CutNetwork { network, between });
    }
    lab.wait(60);
    lab.submit(Command::StartService { host: HostId(2), mode: StartMode::ForceQuorum });
    lab.wait(60);
    let orders = [
        Order::SetNodeWeight(NodeId(1), 0),
        Order::SetDynamicQuorum(false),
        Order::SetProperty(Property::SameSubnetDelay, 2_000),
        Order::Pause { node: NodeId(3), drain: false },
        Order::Resume(NodeId(3)),
    ];
    for order in orders {
        lab.submit(Command::ClusterAt { host: HostId(2), order });
        lab.wait(5);
    }
    lab.finish()
}
