//! Tries every failure at every moment of a migration, and checks what survives.

use lab_cluster::VmFailure;
use lab_kernel::SimDuration;
use lab_units::{ArrayId, BitsPerSec, Bytes, HostId, NetworkId, Pages, VmId, WindowsVersion};
use lab_world::command::{Command, WorkloadSpec};
use lab_world::event::{Event, VmStop};
use lab_world::fault::{Fault, FaultTarget, Moment};
use lab_world::guest::Pattern;
use lab_world::state::MigrationState;

use super::lab::{Lab, N1, N2};

const VM: VmId = VmId(0);
const MOMENTS: [Moment; 6] = [
    Moment::Setup,
    Moment::Pass(1),
    Moment::Pass(2),
    Moment::StopAndCopy,
    Moment::Handover,
    Moment::Announcement,
];

/// The state of the VM five minutes later.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Outcome {
    /// The VM runs on the destination and nothing was lost.
    Moved,
    /// The VM runs on the source and nothing was lost; the migration failed for this reason.
    Stayed(VmFailure),
    /// The VM lost its memory and restarted on some node. The migration ended in this state.
    Cold(MigrationState),
    /// The VM runs nowhere: the cluster lost its quorum.
    Down,
    /// The VM runs nowhere: its disk is gone. The migration ended in this state.
    NoDisk(MigrationState),
}

use Outcome::{Cold, Down, Moved, NoDisk, Stayed};
const SOURCE_LOST: Outcome = Cold(MigrationState::Failed(VmFailure::SourceLost));
const PEER_LOST: Outcome = Stayed(VmFailure::PeerLost);

fn fault(name: &'static str, target: FaultTarget) -> Fault {
    Fault { name, target }
}

/// A busy VM moves from the first to the second of three nodes; at `at` these failures occur at one instant.
fn begin_migration(at: Moment, faults: Vec<Fault>) -> Lab {
    let mut lab = Lab::cluster(3, WindowsVersion::Ws2012R2, BitsPerSec::giga(1));
    let (vm, group) = lab.add_vm("VM1", Bytes::gib(1), 100);
    let workload = WorkloadSpec {
        resident: Bytes::gib(1).pages(),
        working_set: Pages(65_536),
        per_second: 10_000,
        pattern: Pattern::Uniform,
    };
    lab.submit(Command::SetWorkload { vm, workload });
    lab.submit(Command::InjectAt { at, faults });
    lab.move_to(group, 2);
    lab
}

fn run_migration(at: Moment, faults: Vec<Fault>) -> Lab {
    let mut lab = begin_migration(at, faults);
    lab.watch(SimDuration::from_secs(300));
    lab
}

fn migration_outcome(lab: &Lab) -> Outcome {
    let world = lab.world();
    let began = lab.0.log().iter().position(|record| matches!(record.event, Event::MigrationStarted { .. }));
    let after = || lab.0.log().iter().skip(began.expect("it began"));
    let migration = world.migrations.values().next().expect("it began").state;
    let restarted = after().any(|record| matches!(record.event, Event::VmStarted { restored: false, .. }));
    match (world.running_on(VM).as_slice(), migration, restarted) {
        ([], _, false) if world.database().is_none() => Down,
        ([], state, false) => NoDisk(state),
        ([_], state, true) => Cold(state),
        ([N2], MigrationState::Completed, false) => Moved,
        ([N1], MigrationState::Failed(failure), false) => Stayed(failure),
        other => panic!("{other:?}"),
    }
}

fn assert_outcomes_by_phase(faults: &[Fault], outcomes: [Outcome; 6]) {
    for (at, expected) in MOMENTS.into_iter().zip(outcomes) {
        let lab = run_migration(at, faults.to_vec());
        assert_eq!(migration_outcome(&lab), expected, "{faults:?} at {at}");
        assert!(lab.world().armed.is_empty(), "the migration came to {at}");
    }
}

const SOURCE: FaultTarget = FaultTarget::Host(N1);
const TARGET: FaultTarget = FaultTarget::Host(N2);
const HEARTBEAT: FaultTarget = FaultTarget::Network(NetworkId(0));

#[test]
fn source_power_loss_before_handover_fails_the_migration() {
    let lost = SOURCE_LOST;
    assert_outcomes_by_phase(&[fault("HostPowerLost", SOURCE)], [lost, lost, lost, lost, lost, Moved]);
}

#[test]
fn target_power_loss_before_handover_leaves_the_vm_on_the_source() {
    let stayed = PEER_LOST;
    let cold = Cold(MigrationState::Completed);
    assert_outcomes_by_phase(
        &[fault("HostPowerLost", TARGET)],
        [stayed, stayed, stayed, stayed, stayed, cold],
    );
}

#[test]
fn power_loss_on_both_hosts_has_the_expected_outcome_in_each_phase() {
    let both = [fault("HostPowerLost", SOURCE), fault("HostPowerLost", TARGET)];
    // With three nodes the witness of 2012 R2 has no vote: one of three is no majority (facts: quorum R5).
    assert_outcomes_by_phase(&both, [Down; 6]);
}

#[test]
fn network_failure_before_handover_leaves_the_vm_on_the_source() {
    let stayed = PEER_LOST;
    assert_outcomes_by_phase(
        &[fault("NetworkDown", HEARTBEAT)],
        [stayed, stayed, stayed, stayed, stayed, Moved],
    );
}

#[test]
fn source_service_crash_before_handover_fails_the_migration() {
    let lost = SOURCE_LOST;
    assert_outcomes_by_phase(&[fault("ClusterServiceKilled", SOURCE)], [lost, lost, lost, lost, lost, Moved]);
}

#[test]
fn target_service_crash_before_handover_leaves_the_vm_on_the_source() {
    let stayed = PEER_LOST;
    let cold = Cold(MigrationState::Completed);
    assert_outcomes_by_phase(
        &[fault("ClusterServiceKilled", TARGET)],
        [stayed, stayed, stayed, stayed, stayed, cold],
    );
}

/// A node without a path of its own goes on through the CSV's coordinator.
#[test]
fn migration_completes_if_the_target_loses_its_storage_path() {
    assert_outcomes_by_phase(&[fault("StoragePathLost", TARGET)], [Moved; 6]);
}

/// The coordinator is the source: the volume pauses until another node coordinates it.
#[test]
fn migration_completes_if_the_source_loses_its_storage_path() {
    assert_outcomes_by_phase(&[fault("StoragePathLost", SOURCE)], [Moved; 6]);
}

/// The memory copy needs no storage. The switchover does, and so does the VM wherever it runs.
#[test]
fn array_failure_during_migration_leaves_the_vm_without_a_disk() {
    let none = NoDisk(MigrationState::Failed(VmFailure::NoStorage));
    let arrived = NoDisk(MigrationState::Completed);
    assert_outcomes_by_phase(
        &[fault("ArrayDown", FaultTarget::Array(ArrayId(0)))],
        [none, none, none, none, none, arrived],
    );
}

/// A paused guest cannot crash.
#[test]
fn guest_crash_during_migration_causes_a_cold_restart() {
    let crashed = Cold(MigrationState::Failed(VmFailure::SourceLost));
    let cold = Cold(MigrationState::Completed);
    assert_outcomes_by_phase(
        &[fault("GuestCrash", FaultTarget::Vm(VM))],
        [crashed, crashed, crashed, Moved, Moved, cold],
    );
}

#[test]
fn a_scheduled_failure_that_is_cleared_does_not_occur() {
    let faults = vec![fault("HostPowerLost", TARGET), fault("NetworkDown", HEARTBEAT)];
    let mut lab = begin_migration(Moment::Pass(2), faults.clone());
    for fault in faults {
        lab.submit(Command::Clear(fault));
        assert_eq!(lab.0.submit(Command::Clear(fault)), Err(lab_world::Refusal::FaultNotActive));
    }
    assert!(lab.world().armed.is_empty());
    lab.watch(SimDuration::from_secs(300));
    assert_eq!(migration_outcome(&lab), Moved);
    let disarmed = |record: &&lab_kernel::Record<Event>| matches!(record.event, Event::FaultDisarmed(_));
    assert_eq!(lab.0.log().iter().filter(disarmed).count(), 2);
}

#[test]
fn clearing_a_failure_that_is_active_and_scheduled_removes_both() {
    let cut = fault("NetworkDown", FaultTarget::Network(NetworkId(1)));
    let mut lab = begin_migration(Moment::Pass(2), vec![cut]);
    lab.submit(Command::Inject(cut));
    lab.submit(Command::Clear(cut));
    assert!(lab.world().armed.is_empty() && lab.world().faults.is_empty());
}

fn end(lab: &Lab) -> (SimDuration, SimDuration) {
    let migration = lab.world().migrations.values().next().expect("it began");
    let ended = migration.ended.expect("it ended");
    (ended.since(migration.started), migration.paused.map_or(SimDuration::ZERO, |paused| ended.since(paused)))
}

#[test]
fn link_failure_during_blackout_pauses_the_vm_until_timeout() {
    for at in [Moment::StopAndCopy, Moment::Handover] {
        let (_, blackout) = end(&run_migration(at, vec![fault("NetworkDown", HEARTBEAT)]));
        let seconds = blackout.as_millis() / 1_000;
        assert!((20..=21).contains(&seconds), "{at}: {blackout}");
    }
}

/// The source gets no message. Its cluster service misses ten beats and regroups before TCP gives up.
#[test]
fn a_dead_target_is_detected_by_missed_heartbeats() {
    let (_, blackout) = end(&run_migration(Moment::StopAndCopy, vec![fault("HostPowerLost", TARGET)]));
    assert!(blackout >= SimDuration::from_secs(9) && blackout <= SimDuration::from_secs(20), "{blackout}");
}

#[test]
fn a_short_network_cut_only_delays_the_migration() {
    for at in [Moment::Pass(2), Moment::StopAndCopy, Moment::Handover] {
        let mut lab = begin_migration(at, vec![fault("NetworkDown", HEARTBEAT)]);
        lab.until(SimDuration::from_secs(60), |world| world.networks[NetworkId(0)].down);
        lab.watch(SimDuration::from_secs(4));
        lab.submit(Command::Clear(fault("NetworkDown", HEARTBEAT)));
        lab.watch(SimDuration::from_secs(60));
        assert_eq!(lab.world().running_on(VM), [N2], "{at}");
    }
}

/// The old files stay complete until the switch.
#[test]
fn failed_storage_migration_leaves_the_files_at_the_source() {
    for target in [FaultTarget::Array(ArrayId(0)), FaultTarget::Host(N1)] {
        let name = if target == FaultTarget::Host(N1) { "HostPowerLost" } else { "ArrayDown" };
        let mut lab = Lab::cluster(3, WindowsVersion::Ws2012R2, BitsPerSec::giga(1));
        let (vm, _) = lab.add_vm("VM1", Bytes::gib(1), 100);
        let path = lab.world().vms[vm].path.clone();
        let other = r"C:\ClusterStorage\Volume1\Other".into();
        lab.submit(Command::MoveStorage { vm, to: None, path: other });
        lab.watch(SimDuration::from_secs(30));
        lab.submit(Command::Inject(fault(name, target)));
        lab.watch(SimDuration::from_secs(200));
        assert!(lab.0.log().iter().any(|record| record.event == Event::StorageMoveFailed(vm)), "{name}");
        assert_eq!(lab.world().vms[vm].path, path, "{name}");
        assert_eq!(lab.world().vms[vm].moving, None, "{name}");
    }
}

/// The VM live-migrates while its files are still being moved.
#[test]
fn a_drain_does_not_wait_for_files_that_are_being_moved() {
    let mut lab = Lab::cluster(3, WindowsVersion::Ws2012R2, BitsPerSec::giga(1));
    let (vm, _) = lab.add_vm("VM1", Bytes::gib(1), 100);
    let other: lab_units::Name = r"C:\ClusterStorage\Volume1\Other".into();
    lab.submit(Command::MoveStorage { vm, to: None, path: other.clone() });
    lab.order(lab_cluster::Order::Pause { node: lab_units::NodeId(1), drain: true });
    lab.watch(SimDuration::from_secs(60));
    assert_ne!(lab.world().running_on(vm), [N1], "the memory has gone");
    assert_ne!(lab.world().vms[vm].path, other, "the files have not");
    lab.watch(SimDuration::from_secs(1_200));
    assert_eq!(lab.world().vms[vm].path, other);
}

/// A power loss destroys the skeleton on the target, however short it is.
#[test]
fn a_brief_power_loss_on_the_target_leaves_the_vm_on_the_source() {
    let mut lab = begin_migration(Moment::Pass(1), vec![fault("HostPowerLost", TARGET)]);
    lab.until(SimDuration::from_secs(60), |world| world.armed.is_empty());
    lab.watch(SimDuration::from_millis(100));
    lab.submit(Command::PowerOn(vec![HostId(1)]));
    lab.watch(SimDuration::from_secs(300));
    assert_eq!(lab.world().running_on(VM), [N1]);
    let stopped = |event: &Event| matches!(event, Event::VmStopped { why: VmStop::HostLost, .. });
    assert!(!lab.0.log().iter().any(|record| stopped(&record.event)), "nothing that ran was lost");
}
