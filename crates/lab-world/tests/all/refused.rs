//! A refused command changes neither the log, the state nor the calendar.

use lab_cluster::Order;
use lab_kernel::Engine;
use lab_units::{ArrayId, ClusterId, GroupId, HostId, LunId, NetworkId, NicId, NodeId, VmId, WindowsVersion};
use lab_world::command::{Command, Feature, HostSpec, TargetSpec};
use lab_world::fault::{self, Fault, FaultTarget, FaultTargetKind};
use lab_world::preset::{Preset, WitnessKind};
use lab_world::{Refusal, World};

const HV1: HostId = HostId(0);
const HV2: HostId = HostId(1);

/// Returns the refusal, after checking that nothing changed.
fn expect_refusal(lab: &mut Engine<World>, command: Command) -> Refusal {
    let before = (lab.digest(), lab.log().len());
    let Err(refusal) = lab.submit(command.clone()) else { panic!("{command:?} was carried out") };
    assert_eq!((lab.digest(), lab.log().len()), before, "{command:?}");
    assert!(!refusal.remedy().is_empty());
    assert!(!refusal.rule().is_empty());
    refusal
}

#[test]
fn duplicate_in_a_list_is_refused_and_named() {
    let mut lab = Preset::TwoNodeCsv(WindowsVersion::Ws2008R2).start(7);
    let (network, twice) = (NetworkId(0), vec![HV1, HV1]);
    let across = |these: &[HostId], those: &[HostId]| Command::CutNetwork {
        network,
        between: Some((these.to_vec(), those.to_vec())),
    };
    let array = lab.model().targets.values().next().expect("the preset has a target").array;
    let luns = vec![LunId(0), LunId(1), LunId(0)];
    let rows = [
        (Command::CutPower(twice.clone()), "HV1"),
        (Command::ShutDown(twice.clone()), "HV1"),
        (Command::PowerOn(twice.clone()), "HV1"),
        (Command::Validate(twice.clone()), "HV1"),
        (Command::GrantLun { lun: LunId(0), hosts: twice.clone() }, "HV1"),
        (across(&[HV1, HV1], &[HV2]), "HV1"),
        (across(&[HV1], &[HV2, HV2]), "HV2"),
        (across(&[HV1, HV2], &[HV2]), "HV2"),
        (Command::AddTarget(TargetSpec { array, luns, multiple: true }), "Quorum"),
        (Command::Cluster(Order::SetPreferred(GroupId(2), vec![NodeId(2), NodeId(1), NodeId(2)])), "HV2"),
    ];
    for (command, name) in rows {
        assert_eq!(expect_refusal(&mut lab, command), Refusal::NamedTwice(name.into()));
    }
}

#[test]
fn listing_a_host_twice_as_a_node_is_refused() {
    let mut lab = Preset::Empty.start(7);
    let preset = Preset::Cluster { nodes: 2, witness: WitnessKind::None, version: WindowsVersion::Ws2012R2 };
    let commands = preset.steps().into_iter().filter_map(|step| match step {
        lab_world::preset::Step::Do(command) => Some(command),
        lab_world::preset::Step::Wait(_) => None,
    });
    for command in commands.take_while(|command| !matches!(command, Command::Restart(_))) {
        lab.submit(command).expect("nothing stands in its way");
    }
    let twice = Command::CreateCluster { name: "CLUSTER1".into(), hosts: vec![HV1, HV1], no_storage: true };
    assert_eq!(expect_refusal(&mut lab, twice), Refusal::NamedTwice("N1".into()));
}

#[test]
fn owner_outside_the_cluster_is_refused() {
    let mut lab = Preset::TwoNodeCsv(WindowsVersion::Ws2008R2).start(7);
    let strangers = [
        Order::SetPreferred(GroupId(2), vec![NodeId(1), NodeId(3)]),
        Order::SetPossible(GroupId(2), [NodeId(2), NodeId(64)].into_iter().collect()),
    ];
    for order in strangers {
        assert_eq!(expect_refusal(&mut lab, Command::Cluster(order)), Refusal::Gone);
    }
}

#[test]
fn command_without_settings_is_refused() {
    let mut lab = Preset::TwoNodeCsv(WindowsVersion::Ws2008R2).start(7);
    let nothing = Command::SetVmDefaults { host: HV1, vm_path: None, vhd_path: None };
    assert_eq!(expect_refusal(&mut lab, nothing), Refusal::NothingToSet);
}

#[test]
fn the_seventeenth_node_of_2008_r2_is_refused() {
    let version = WindowsVersion::Ws2008R2;
    let mut lab = Preset::Cluster { nodes: 16, witness: WitnessKind::None, version }.start(7);
    let first = &lab.model().hosts[HV1];
    let spec = HostSpec {
        name: "N17".into(),
        version,
        edition: first.edition,
        processor: first.processor.clone(),
        stepping: first.stepping,
        cores: first.cores,
        memory: first.memory,
    };
    lab.submit(Command::AddHost(spec)).expect("the rack has room");
    let host = HostId(16);
    let feature = Feature::FailoverClustering;
    lab.submit(Command::InstallFeature { host, feature }).expect("the edition has it");
    assert_eq!(
        expect_refusal(&mut lab, Command::AddNode(host)),
        Refusal::TooManyNodes { version, limit: 16 }
    );
}

/// A forged link can name any failure with any target.
#[test]
fn fault_needs_an_existing_target_of_the_right_kind() {
    let mut lab = Preset::TwoNodeCsv(WindowsVersion::Ws2008R2).start(7);
    let gone = [
        FaultTarget::Array(ArrayId(99)),
        FaultTarget::Host(HostId(99)),
        FaultTarget::Vm(VmId(99)),
        FaultTarget::Network(NetworkId(99)),
        FaultTarget::Nic(NicId(99)),
        FaultTarget::Drive(lab_world::spaces::DriveId(99)),
        FaultTarget::Site(lab_world::sites::SiteId(0)),
    ];
    let there = [
        FaultTarget::SiteLink,
        FaultTarget::Array(ArrayId(0)),
        FaultTarget::Host(HV1),
        FaultTarget::Network(NetworkId(0)),
        FaultTarget::Witness(ClusterId::FIRST),
    ];
    for kind in fault::ALL {
        let is_of_kind = |target: &FaultTarget| match target {
            FaultTarget::Cluster(_) => kind.strikes == FaultTargetKind::Cluster,
            FaultTarget::Array(_) => kind.strikes == FaultTargetKind::Array,
            FaultTarget::Host(_) => kind.strikes == FaultTargetKind::Host,
            FaultTarget::Drive(_) => kind.strikes == FaultTargetKind::Drive,
            FaultTarget::Site(_) => kind.strikes == FaultTargetKind::Site,
            FaultTarget::SiteLink => kind.strikes == FaultTargetKind::SiteLink,
            FaultTarget::Vm(_) => kind.strikes == FaultTargetKind::Vm,
            FaultTarget::Network(_) => kind.strikes == FaultTargetKind::Network,
            FaultTarget::Nic(_) => kind.strikes == FaultTargetKind::Nic,
            FaultTarget::Witness(_) => kind.strikes == FaultTargetKind::Witness,
        };
        for target in there.into_iter().filter(|target| !is_of_kind(target)).chain(gone) {
            let inject = Command::Inject(Fault { name: kind.name, target });
            assert_eq!(expect_refusal(&mut lab, inject), Refusal::Gone, "{} at {target:?}", kind.name);
        }
    }
}
