//! The requirements for a live migration (facts: migration §2). Each test breaks one, and checks the error and how far
//! the migration got.

use lab_cluster::{ClusterEvent, MoveKind, Order, VmFailure};
use lab_kernel::SimDuration;
use lab_units::{BitsPerSec, Bytes, GroupId, HostId, NicId, NodeId, VmId, WindowsVersion};
use lab_world::command::{Command, Edition, HostSpec, SwitchKind, SwitchSpec, VmAction, VmSpec};
use lab_world::event::Event;
use lab_world::{Refusal, World};

use super::lab::{Lab, N1, N2};

/// Two nodes with 1 GbE and a VM on the first.
fn two_nodes(version: WindowsVersion) -> (Lab, VmId, GroupId) {
    let mut lab = Lab::cluster(2, version, BitsPerSec::giga(1));
    let (vm, group) = lab.add_vm("VM1", Bytes::gib(1), 100);
    (lab, vm, group)
}

/// The number of passes copied before the move failed for this reason. The VM keeps running.
fn assert_migration_fails(lab: &mut Lab, (vm, group): (VmId, GroupId), why: VmFailure) -> usize {
    lab.move_to(group, 2);
    lab.watch(SimDuration::from_secs(90));
    let is_failure = |event: &Event| matches!(event, Event::Cluster { note: ClusterEvent::MoveFailed { failure, .. }, .. } if *failure == why);
    let failed = lab.0.log().iter().find(|record| is_failure(&record.event)).expect("it says why");
    assert_eq!(failed.event.filing().id, Some(21_502));
    assert_eq!(lab.world().running_on(vm), [N1], "it runs on where it was");
    lab.world().migrations.values().map(|migration| migration.passes.len()).sum()
}

fn expect_refusal(lab: &mut Lab, command: Command) -> Refusal {
    let before = lab.0.digest();
    let refusal = lab.0.submit(command).expect_err("it is refused");
    assert_eq!(lab.0.digest(), before, "nothing changes");
    assert!(!refusal.remedy().is_empty() && !refusal.rule().is_empty());
    refusal
}

fn live_move_command(group: GroupId, node: u32) -> Command {
    Command::Cluster(Order::Move { group, to: Some(NodeId(node)), kind: MoveKind::Live })
}

/// Builds a cluster whose second node has a different processor.
fn with_different_processors(
    version: WindowsVersion,
    processor: &str,
    stepping: u32,
) -> (Lab, VmId, GroupId) {
    let change = |spec: HostSpec| match spec.name.as_str() {
        "N2" => HostSpec { processor: processor.into(), stepping, ..spec },
        _ => spec,
    };
    let mut lab = Lab::cluster_with(2, version, BitsPerSec::giga(1), &change);
    let (vm, group) = lab.add_vm("VM1", Bytes::gib(1), 100);
    (lab, vm, group)
}

#[test]
fn clustered_vm_requires_shared_storage() {
    let (mut lab, ..) = two_nodes(WindowsVersion::Ws2008R2);
    let (host, path) = (N1, Some(r"C:\ProgramData\Microsoft\Windows\Hyper-V".into()));
    let spec = VmSpec { host, name: "LOCAL".into(), memory: Bytes::gib(1), path, vhd: None, switch: None };
    lab.submit(Command::AddVm(spec));
    assert_eq!(
        expect_refusal(&mut lab, Command::AddVmRole(VmId(1))),
        Refusal::VmNotOnClusterStorage("LOCAL".into())
    );
}

#[test]
fn clustering_is_refused_on_an_unsupported_edition() {
    let mut lab = Lab(lab_world::preset::Preset::Empty.start(1));
    lab.submit(Command::AddHost(HostSpec {
        name: "STD".into(),
        version: WindowsVersion::Ws2008R2,
        edition: Edition::Standard,
        processor: "Xeon 5550".into(),
        stepping: 5,
        cores: 8,
        memory: Bytes::gib(48),
    }));
    let feature = lab_world::command::Feature::FailoverClustering;
    let refusal = expect_refusal(&mut lab, Command::InstallFeature { host: HostId(0), feature });
    assert!(matches!(refusal, Refusal::EditionLacksFeature { .. }), "{refusal}");
}

#[test]
fn s1_09_in_2008_r2_even_the_processor_stepping_must_match() {
    let (mut lab, vm, group) = with_different_processors(WindowsVersion::Ws2008R2, "Xeon E5-2640", 8);
    assert_eq!(assert_migration_fails(&mut lab, (vm, group), VmFailure::Processor), 0);
}

#[test]
fn in_2012_an_older_processor_needs_compatibility_mode() {
    let (mut lab, vm, group) = with_different_processors(WindowsVersion::Ws2012R2, "Xeon 5550", 5);
    assert_eq!(assert_migration_fails(&mut lab, (vm, group), VmFailure::Processor), 0);
    // Compatibility is set while the VM is off. Then any processor of the same vendor works.
    let set = Command::SetCompatible { vm, compatible: true };
    assert_eq!(expect_refusal(&mut lab, set.clone()), Refusal::VmNotOff("VM1".into()));
    lab.submit(Command::Vm { vm, action: VmAction::TurnOff });
    lab.watch(SimDuration::from_secs(10));
    lab.submit(set);
    lab.order(Order::Online(group));
    lab.watch(SimDuration::from_secs(30));
    lab.move_to(group, 2);
    lab.until(SimDuration::from_secs(60), |world: &World| world.running_on(vm) == [N2]);
}

#[test]
fn compatibility_mode_does_not_work_across_vendors() {
    let (mut lab, vm, group) = with_different_processors(WindowsVersion::Ws2012R2, "EPYC 7302", 0);
    lab.submit(Command::Vm { vm, action: VmAction::TurnOff });
    lab.watch(SimDuration::from_secs(10));
    lab.submit(Command::SetCompatible { vm, compatible: true });
    lab.order(Order::Online(group));
    lab.watch(SimDuration::from_secs(30));
    assert_eq!(assert_migration_fails(&mut lab, (vm, group), VmFailure::Processor), 0);
}

#[test]
fn a_migration_needs_the_microsoft_client_and_file_sharing() {
    for (client, sharing) in [(false, true), (true, false)] {
        let (mut lab, vm, group) = two_nodes(WindowsVersion::Ws2008R2);
        lab.submit(Command::SetNicBindings { nic: NicId(2), client, sharing });
        assert_eq!(assert_migration_fails(&mut lab, (vm, group), VmFailure::NoMicrosoftClient), 0);
    }
}

/// 21125, 21502.
#[test]
fn the_target_needs_the_same_virtual_switch() {
    let mut lab = Lab::cluster(2, WindowsVersion::Ws2012R2, BitsPerSec::giga(1));
    let name = "Public Virtual Network ";
    lab.submit(Command::AddSwitch(SwitchSpec { host: N1, name: name.into(), kind: SwitchKind::Internal }));
    let (vm, group) = lab.add_vm_on("VM1", Bytes::gib(1), 100, name);
    assert_eq!(assert_migration_fails(&mut lab, (vm, group), VmFailure::NoSwitch), 0);
}

/// 20413, at 90 to 100 %: all passes are copied in vain.
#[test]
fn s3_05_the_target_needs_the_same_system_drive() {
    let (mut lab, vm, group) = two_nodes(WindowsVersion::Ws2012R2);
    lab.submit(Command::SetHost { host: N2, drive: Some('D'), port: None });
    assert!(assert_migration_fails(&mut lab, (vm, group), VmFailure::Registration) >= 2);
}

/// 0xC03A0014.
#[test]
fn an_attached_dvd_prevents_a_migration() {
    let (mut lab, vm, group) = two_nodes(WindowsVersion::Ws2012R2);
    lab.submit(Command::SetDvd { vm, attached: true });
    assert_eq!(assert_migration_fails(&mut lab, (vm, group), VmFailure::LocalMedia), 0);
}

/// 0x80071398.
#[test]
fn the_target_must_be_a_possible_owner() {
    let (mut lab, _, group) = two_nodes(WindowsVersion::Ws2012R2);
    lab.order(Order::SetPossible(group, [NodeId(1)].into_iter().collect()));
    lab.watch(SimDuration::from_secs(1));
    let refusal = expect_refusal(&mut lab, live_move_command(group, 2));
    assert_eq!(refusal, Refusal::NotPossibleOwner { role: "VM1".into(), node: "N2".into() });
}

/// 0x800705AA.
#[test]
fn the_target_needs_enough_free_memory() {
    let change = |spec: HostSpec| match spec.name.as_str() {
        "N2" => HostSpec { memory: Bytes::mib(512), ..spec },
        _ => spec,
    };
    let mut lab = Lab::cluster_with(2, WindowsVersion::Ws2012R2, BitsPerSec::giga(1), &change);
    let (vm, group) = lab.add_vm("VM1", Bytes::gib(1), 100);
    assert_eq!(assert_migration_fails(&mut lab, (vm, group), VmFailure::NoMemory), 0);
}

/// TCP 6600; 0x8007274C when nothing comes back.
#[test]
fn a_blocked_port_prevents_a_migration() {
    let (mut lab, vm, group) = two_nodes(WindowsVersion::Ws2012R2);
    lab.submit(Command::SetHost { host: N2, drive: None, port: Some(false) });
    assert_eq!(assert_migration_fails(&mut lab, (vm, group), VmFailure::PortBlocked), 0);
    assert_eq!(lab.world().migrations.len(), 0, "no page leaves");
}

/// 0x000013AB.
#[test]
fn a_migration_needs_a_working_migration_network() {
    let (mut lab, vm, group) = two_nodes(WindowsVersion::Ws2012R2);
    lab.submit(Command::SetMigrationNetworks(vec![lab_units::NetworkId(0)]));
    lab.submit(Command::SetNicEnabled { nic: NicId(2), enabled: false });
    assert_eq!(assert_migration_fails(&mut lab, (vm, group), VmFailure::NoNetwork), 0);
}

/// 5023: only a running VM can live-migrate.
#[test]
fn a_stopped_vm_cannot_live_migrate() {
    let (mut lab, vm, group) = two_nodes(WindowsVersion::Ws2012R2);
    lab.submit(Command::Vm { vm, action: VmAction::TurnOff });
    lab.watch(SimDuration::from_secs(10));
    assert_eq!(expect_refusal(&mut lab, live_move_command(group, 2)), Refusal::RoleNotOnline("VM1".into()));
}

#[test]
fn a_vm_that_is_already_moving_cannot_start_another_move() {
    let (mut lab, _, group) = two_nodes(WindowsVersion::Ws2012R2);
    lab.move_to(group, 2);
    assert_eq!(expect_refusal(&mut lab, live_move_command(group, 2)), Refusal::VmMoving("VM1".into()));
    lab.watch(SimDuration::from_secs(5));
    assert_eq!(expect_refusal(&mut lab, live_move_command(group, 2)), Refusal::VmMoving("VM1".into()));
}

/// 21501: refused in 2008 R2, queued from 2012 on.
#[test]
fn in_2008_r2_only_one_migration_runs_at_a_time() {
    let (mut lab, _, group) = two_nodes(WindowsVersion::Ws2008R2);
    let (_, other) = lab.add_vm("VM2", Bytes::gib(1), 100);
    lab.move_to(group, 2);
    lab.watch(SimDuration::from_secs(3));
    assert_eq!(expect_refusal(&mut lab, live_move_command(other, 2)), Refusal::MigrationLimit(1));
}
