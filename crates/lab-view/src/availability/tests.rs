use lab_cluster::{MoveKind, Order};
use lab_kernel::Engine;
use lab_units::{GroupId, HostId, WindowsVersion};
use lab_world::Command;
use lab_world::fault::Fault;
use lab_world::preset::{Preset, WitnessKind};

use super::*;

const WEB1: VmId = VmId(1);

fn two_nodes() -> Engine<World> {
    Preset::TwoNodeCsv(WindowsVersion::Ws2008R2).start(1)
}

fn wait(engine: &mut Engine<World>, seconds: u64) {
    engine.advance_to(engine.now() + SimDuration::from_secs(seconds), u64::MAX);
}

fn order(engine: &mut Engine<World>, order: impl Fn(GroupId) -> Order) {
    let group = engine.model().vms[WEB1].group.expect("WEB1 is clustered");
    engine.submit(Command::Cluster(order(group))).expect("the order is admitted");
}

fn web1_availability(engine: &Engine<World>) -> AvailabilityView {
    let all = availability(engine.model(), engine.log(), engine.now());
    let web1 = all.into_iter().find(|view| view.vm == WEB1).expect("WEB1 ran");
    let away = web1.of(Cause::Ordered).as_nanos() + web1.lost.as_nanos() + web1.up.as_nanos();
    assert_eq!(away, engine.now().since(web1.began).as_nanos(), "every nanosecond is accounted for");
    web1
}

fn causes(view: &AvailabilityView) -> Vec<Cause> {
    view.spans.iter().map(|span| span.cause).collect()
}

fn move_to(engine: &mut Engine<World>, kind: MoveKind) {
    order(engine, |group| Order::Move { group, to: None, kind });
}

#[test]
fn uninterrupted_vm_has_no_downtime() {
    let mut engine = two_nodes();
    wait(&mut engine, 60);
    let web1 = web1_availability(&engine);
    assert_eq!((web1.spans.len(), web1.percent().as_str()), (0, "100.000 %"));
}

#[test]
fn live_migration_is_recorded_as_brownout_then_blackout() {
    let mut engine = two_nodes();
    move_to(&mut engine, MoveKind::Live);
    wait(&mut engine, 60);
    let web1 = web1_availability(&engine);
    assert_eq!(causes(&web1), [Cause::Brownout, Cause::Blackout]);
    assert_eq!(web1.lost, web1.of(Cause::Blackout));
    assert!(web1.lost < SimDuration::from_secs(1), "{:?}", web1.lost);
    assert!(web1.of(Cause::Brownout) > SimDuration::from_secs(10));
}

#[test]
fn quick_migration_counts_as_planned_downtime() {
    let mut engine = two_nodes();
    move_to(&mut engine, MoveKind::Quick);
    wait(&mut engine, 120);
    let web1 = web1_availability(&engine);
    assert_eq!(causes(&web1), [Cause::Planned]);
    assert!(web1.lost > SimDuration::from_secs(30));
}

#[test]
fn s1_25_power_loss_downtime_consists_of_detection_restart_and_boot() {
    let mut engine = two_nodes();
    let (host, _) = engine.model().vm_instance(WEB1).expect("WEB1 runs");
    engine.submit(Command::CutPower(vec![host])).expect("power can be cut");
    wait(&mut engine, 120);
    let web1 = web1_availability(&engine);
    assert_eq!(causes(&web1), [Cause::Detection, Cause::Restart, Cause::Boot]);
    assert!(web1.of(Cause::Detection) > web1.of(Cause::Restart));
}

/// Detection ends when the other nodes remove the lost one. The time after that has other causes (facts: membership
/// §5).
#[test]
fn node_loss_downtime_includes_the_resiliency_period_since_2016() {
    let mut engine = Preset::TwoNodeCsv(WindowsVersion::Ws2019).start(1);
    let (host, _) = engine.model().vm_instance(WEB1).expect("WEB1 runs");
    engine.submit(Command::CutPower(vec![host])).expect("power can be cut");
    wait(&mut engine, 360);
    let web1 = web1_availability(&engine);
    assert_eq!(causes(&web1), [Cause::Detection, Cause::Waiting, Cause::Restart, Cause::Boot]);
    assert_eq!(web1.of(Cause::Waiting), SimDuration::from_secs(240));
    // 20 missed heartbeats, the regroup, and the challenge for the witness disk.
    assert_eq!(web1.of(Cause::Detection).as_millis() / 1_000, 20 + 4 + 7);
}

/// A VM that pauses after waiting for its disk has served nobody since the disk was lost (facts: roles §8).
#[test]
fn frozen_disk_does_not_count_as_uptime() {
    let mut engine = Preset::TwoNodeCsv(WindowsVersion::Ws2019).start(1);
    let array = engine.model().arrays.ids().next().expect("there is an array");
    let fault = Fault { name: "ArrayDown", target: lab_world::fault::FaultTarget::Array(array) };
    engine.submit(Command::Inject(fault)).expect("it is up");
    wait(&mut engine, 90);
    let web1 = web1_availability(&engine);
    assert_eq!(web1.of(Cause::Stalled), SimDuration::from_secs(30));
    assert_eq!(web1.of(Cause::Storage), SimDuration::from_secs(60));
}

/// The host has been evicted since, but it was a node when the others removed it.
#[test]
fn ledger_rebuilt_after_eviction_matches_incremental_ledger() {
    let mut engine = Preset::TwoNodeCsv(WindowsVersion::Ws2019).start(1);
    let (host, _) = engine.model().vm_instance(WEB1).expect("WEB1 runs");
    wait(&mut engine, 60);
    engine.submit(Command::CutPower(vec![host])).expect("power can be cut");
    wait(&mut engine, 360);
    let mut running = Ledger::default();
    running.catch_up(engine.model(), engine.log());
    let node = engine.model().node_of(host).expect("it is a node");
    engine.submit(Command::Cluster(Order::Evict(node))).expect("it is down");
    wait(&mut engine, 60);
    running.catch_up(engine.model(), engine.log());
    let anew = availability(engine.model(), engine.log(), engine.now());
    assert!(anew[0].spans.iter().any(|span| span.cause == Cause::Waiting));
    assert_eq!(running.views(engine.model(), engine.now()), anew);
}

#[test]
fn requested_save_counts_as_neither_uptime_nor_downtime() {
    let mut engine = two_nodes();
    order(&mut engine, Order::Offline);
    wait(&mut engine, 120);
    order(&mut engine, Order::Online);
    wait(&mut engine, 120);
    let web1 = web1_availability(&engine);
    assert_eq!((causes(&web1), web1.lost), (vec![Cause::Ordered], SimDuration::ZERO));
}

#[test]
fn crashed_guest_is_detected_at_once_and_restarted() {
    let mut engine = two_nodes();
    let name = "GuestCrash";
    let target = lab_world::fault::FaultTarget::Vm(WEB1);
    engine.submit(Command::Inject(Fault { name, target })).expect("it runs");
    wait(&mut engine, 60);
    assert_eq!(causes(&web1_availability(&engine)), [Cause::Waiting, Cause::Restart, Cause::Boot]);
}

#[test]
fn incremental_ledger_matches_rebuilt_ledger_after_rewind() {
    let start = two_nodes();
    let (mut live, mut quick) = (start.clone(), start);
    move_to(&mut live, MoveKind::Live);
    move_to(&mut quick, MoveKind::Quick);
    let mut ledger = Ledger::default();
    for _ in 0..20 {
        wait(&mut live, 5);
        ledger.catch_up(live.model(), live.log());
    }
    let at_once = availability(live.model(), live.log(), live.now());
    assert_eq!(ledger.views(live.model(), live.now()), at_once);
    wait(&mut quick, 60);
    ledger.catch_up(quick.model(), quick.log());
    let at_once = availability(quick.model(), quick.log(), quick.now());
    assert_eq!(ledger.views(quick.model(), quick.now()), at_once);
}

fn three_nodes() -> Engine<World> {
    Preset::Cluster { nodes: 3, witness: WitnessKind::None, version: WindowsVersion::Ws2008R2 }.start(1)
}

fn hosts(engine: &Engine<World>) -> Vec<HostId> {
    engine.model().hosts.ids().collect()
}

fn submit_and_wait(engine: &mut Engine<World>, command: Command, seconds: u64) {
    engine.submit(command).expect("it is admitted");
    engine.advance_to(engine.now() + SimDuration::from_secs(seconds), u64::MAX);
}

fn causes_of_cluster(engine: &Engine<World>) -> Vec<Cause> {
    let mut ledger = Ledger::default();
    ledger.catch_up(engine.model(), engine.log());
    let view = ledger.cluster(engine.model(), engine.now()).expect("there is a cluster");
    assert!(view.spans.iter().all(|span| view.began <= span.from && span.until <= engine.now()));
    view.spans.iter().map(|span| span.cause).collect()
}

#[test]
fn cluster_survives_loss_of_one_of_three_nodes() {
    let mut engine = three_nodes();
    let first = hosts(&engine)[0];
    submit_and_wait(&mut engine, Command::CutPower(vec![first]), 60);
    assert_eq!(causes_of_cluster(&engine), []);
}

#[test]
fn cluster_that_loses_two_of_three_nodes_is_down_until_one_returns() {
    let mut engine = three_nodes();
    let lost = hosts(&engine)[..2].to_vec();
    submit_and_wait(&mut engine, Command::CutPower(lost.clone()), 60);
    assert_eq!(causes_of_cluster(&engine), [Cause::QuorumLost]);
    submit_and_wait(&mut engine, Command::PowerOn(lost), 600);
    assert_eq!(causes_of_cluster(&engine), [Cause::QuorumLost]);
    let mut ledger = Ledger::default();
    ledger.catch_up(engine.model(), engine.log());
    let view = ledger.cluster(engine.model(), engine.now()).expect("there is a cluster");
    assert!(view.spans[0].until < engine.now(), "it is there again");
}

#[test]
fn power_loss_on_all_hosts_is_recorded_as_cluster_downtime() {
    let mut engine = three_nodes();
    let all = hosts(&engine);
    submit_and_wait(&mut engine, Command::CutPower(all), 60);
    assert_eq!(causes_of_cluster(&engine), [Cause::NoCluster]);
}
