use lab_cluster::{MoveKind, Order};
use lab_kernel::SimDuration;
use lab_session::Start;
use lab_units::{ClusterId, HostId, NicId, VmId, WindowsVersion};
use lab_view::events::objects_of;
use lab_view::object::ObjectRef;
use lab_view::text::span;
use lab_world::Command;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::preset::{Preset, WitnessKind};

use super::*;

const HV1: HostId = HostId(0);
const SQL1: VmId = VmId(0);

fn lab(preset: Preset) -> Session {
    Session::new(Start { preset, seed: 1 })
}

fn two_nodes() -> Session {
    lab(Preset::TwoNodeCsv(WindowsVersion::Ws2022))
}

fn give(session: &mut Session, command: Command) {
    session.submit(command).expect("the command is admitted");
}

fn move_sql1(session: &mut Session, kind: MoveKind) {
    let group = session.world().vms[SQL1].group.expect("SQL1 is clustered");
    give(session, Command::Cluster(Order::Move { group, to: None, kind }));
}

fn adapter(session: &Session, name: &str) -> NicId {
    let mut nics = session.world().nics.iter();
    nics.find(|(_, nic)| nic.host == HV1 && nic.name.is(name)).expect("HV1 has that adapter").0
}

/// The summary of the whole run, some seconds later.
fn summary_after(session: &mut Session, seconds: u64) -> Summary {
    session.advance_by(SimDuration::from_secs(seconds));
    let story = Story::since(session, &mut Ledger::default(), session.origin());
    let other = || Summary::of_live_migration(session).or(Summary::of_disk_io(session, session.origin()));
    story.summary(session).or_else(other).expect("something has happened")
}

/// The bar after some seconds, with the running phase in brackets and the coming ones in parentheses.
fn bar_after(session: &mut Session, seconds: u64) -> String {
    let segments = summary_after(session, seconds).segments;
    let words = |Segment { label, timing, .. }: &Segment| match *timing {
        Timing::Past(took) => format!("{label} {}", span(took)),
        Timing::Running { end: End::At(end), .. } => {
            format!("[{label}, {} left]", span(end.since(session.now())))
        }
        Timing::Running { end: End::Percent(done), .. } => format!("[{label}, {done} %]"),
        Timing::Running { end: End::Unknown, .. } => format!("[{label}]"),
        Timing::Coming(Some(length)) => format!("({label} {})", span(length)),
        Timing::Coming(None) => format!("({label})"),
    };
    segments.iter().map(words).collect::<Vec<_>>().join(" | ") + "\n"
}

fn progress_bars(session: &mut Session, waits: &[u64]) -> String {
    waits.iter().map(|seconds| bar_after(session, *seconds)).collect()
}

#[test]
fn failover_follows_the_phases_shown_in_its_progress_bar() {
    let mut session = two_nodes();
    give(&mut session, Command::CutPower(vec![HV1]));
    expect_test::expect![[r#"
        [notice, 15 s left] | (count votes)
        notice 20 s | [count votes]
        notice 20 s | count votes 11.2 s | [wait for HV1, 2.9 min left] | (start 2 s) | (boot 30 s)
        notice 20 s | count votes 11.2 s | wait for HV1 4 min | [start, 1.2 s left] | (boot 30 s)
        notice 20 s | count votes 11.2 s | wait for HV1 4 min | start 2 s | [boot, 21.2 s left]
        notice 20 s | count votes 11.2 s | wait for HV1 4 min | start 2 s | boot 30 s
    "#]]
    .assert_eq(&progress_bars(&mut session, &[5, 20, 75, 172, 10, 60]));
}

#[test]
fn second_live_migration_is_shown_as_queued_until_it_begins() {
    let mut session = two_nodes();
    move_sql1(&mut session, MoveKind::Live);
    assert!(!summary_after(&mut session, 2).detail.contains("queued"));
    let web1 = session.world().vms.values().find(|it| it.name.is("WEB1")).and_then(|it| it.group);
    let group = web1.expect("WEB1 is clustered");
    give(&mut session, Command::Cluster(Order::Move { group, to: None, kind: MoveKind::Live }));
    assert!(summary_after(&mut session, 1).detail.starts_with("WEB1 is queued"));
    while session.world().migrations.len() < 2 {
        session.advance_by(SimDuration::from_secs(1));
    }
    let summary = Summary::of_live_migration(&session).expect("WEB1 is being copied");
    assert!(summary.headline.starts_with("WEB1") && !summary.detail.contains("queued"), "{summary:?}");
}

#[test]
fn summary_of_an_isolated_node_names_the_cause_and_the_votes() {
    let mut session = two_nodes();
    give(&mut session, Command::CutPower(vec![HV1]));
    let Summary { headline, detail, deadline, event, .. } = summary_after(&mut session, 60);
    assert_eq!(headline, "SQL1 and WEB1 are down. The cluster is waiting for HV1.");
    assert_eq!(
        detail,
        "HV1 lost power. The cluster has 2 of 3 votes, and gives HV1 up to 4 min to come back."
    );
    let answer = event.and_then(|event| why(&session, event)).expect("it is in the log");
    assert!(answer.impact.outage.is_some(), "\"Why?\" is about the VM, not about its node");
    session.advance_to(deadline.expect("the cluster waits"), u64::MAX);
    assert!(session.world().vm_instance(SQL1).is_some(), "the wait ends when the bar says");
}

#[test]
fn no_restart_is_announced_without_quorum() {
    let mut session = two_nodes();
    give(
        &mut session,
        Command::Inject(Fault { name: "WitnessLost", target: FaultTarget::Witness(ClusterId::FIRST) }),
    );
    give(&mut session, Command::CutPower(vec![HV1]));
    expect_test::expect![[r#"
        [notice, 15 s left] | (count votes)
        notice 20 s | count votes 4.2 s | [no quorum]
    "#]]
    .assert_eq(&progress_bars(&mut session, &[5, 120]));
}

#[test]
fn each_isolated_node_has_its_own_deadline() {
    let mut session = lab(Preset::Datacenter { nodes: 5, luns: 1, vms: 10, version: WindowsVersion::Ws2022 });
    give(&mut session, Command::CutPower(vec![HostId(3)]));
    let first = summary_after(&mut session, 60).deadline;
    give(&mut session, Command::CutPower(vec![HostId(4)]));
    assert!(first.is_some());
    assert_eq!(summary_after(&mut session, 60).deadline, first);
}

#[test]
fn live_migration_progress_bar_shows_passes_and_blackout() {
    let mut session = two_nodes();
    move_sql1(&mut session, MoveKind::Live);
    expect_test::expect![[r#"
        [pass 1, 39 %] | (blackout)
        pass 1 18.2 s | [pass 2, 0 %] | (blackout)
        pass 1 18.2 s | passes 2 to 3 1.7 s | blackout 324 ms
    "#]]
    .assert_eq(&progress_bars(&mut session, &[10, 11, 30]));
}

#[test]
fn quick_migration_progress_bar_shows_save_and_restore() {
    let mut session = two_nodes();
    move_sql1(&mut session, MoveKind::Quick);
    expect_test::expect![[r#"
        [save, 27 %] | (restore)
        save 36.2 s | [restore, 38 %]
        save 36.2 s | restore 38.2 s
    "#]]
    .assert_eq(&progress_bars(&mut session, &[10, 40, 60]));
}

#[test]
fn simultaneous_live_and_quick_migrations_are_reported_separately() {
    let mut session = two_nodes();
    move_sql1(&mut session, MoveKind::Quick);
    let group = session.world().vms[VmId(1)].group.expect("WEB1 is clustered");
    give(&mut session, Command::Cluster(Order::Move { group, to: None, kind: MoveKind::Live }));
    let summary = summary_after(&mut session, 300);
    expect_test::expect![[r#"
        SQL1 is running on HV2 after 74.4 s of downtime.
        A quick migration saves the memory of a VM to disk, and then restores it. WEB1 is running on HV2 after 321 ms of downtime."#]].assert_eq(&format!("{}\n{}", summary.headline, summary.detail));
}

#[test]
fn redirected_io_begins_with_a_pause_and_ends_after_the_repair() {
    let mut session = two_nodes();
    let nic = adapter(&session, "iSCSI");
    give(&mut session, Command::SetNicEnabled { nic, enabled: false });
    assert_eq!(
        summary_after(&mut session, 60).headline,
        "SQL1 and WEB1 run, but their disk I/O goes through HV2."
    );
    give(&mut session, Command::SetNicEnabled { nic, enabled: true });
    expect_test::expect![[r#"
        I/O paused 2.7 s | [redirected]
        I/O paused 2.7 s | redirected 59.8 s
    "#]]
    .assert_eq(&progress_bars(&mut session, &[1, 60]));
}

#[test]
fn a_removed_node_is_not_reported_as_having_lost_its_storage_path() {
    let mut session = two_nodes();
    for network in session.world().cluster_networks().collect::<Vec<_>>() {
        give(&mut session, Command::CutNetwork { network, between: None });
    }
    let detail = (0..60).find_map(|_| {
        session.advance_by(SimDuration::from_secs(1));
        Some(Summary::of_disk_io(&session, session.origin())?.detail).filter(|it| it.contains("member"))
    });
    assert_eq!(
        detail.as_deref(),
        Some("HV2 still has a path, but is no longer a member, and only members may write to Volume1.")
    );
}

#[test]
fn io_is_not_reported_as_normal_between_pause_and_redirection() {
    let mut session = two_nodes();
    let nic = adapter(&session, "iSCSI");
    give(&mut session, Command::SetNicEnabled { nic, enabled: false });
    let end = session.now() + SimDuration::from_secs(10);
    while let Some(next) = session.next_event_time().filter(|next| *next < end) {
        session.advance_to(next, u64::MAX);
        let headline = Summary::of_disk_io(&session, session.origin()).map(|it| it.headline);
        assert_ne!(headline.as_deref(), Some("I/O to Volume1 is back to normal."));
    }
}

#[test]
fn reading_the_log_in_slices_gives_the_same_summary() {
    let mut session = two_nodes();
    give(&mut session, Command::CutPower(vec![HV1]));
    let whole = summary_after(&mut session, 600);
    let mut ledger = Ledger::default();
    while !ledger.catch_up_by(session.world(), session.log(), 7) {}
    assert_eq!(Story::since(&session, &mut ledger, session.origin()).summary(&session), Some(whole));
}

/// The objects of the first event that a command logs.
fn highlighted_by(mut session: Session, command: Command) -> Vec<ObjectRef> {
    let before = session.log().len();
    give(&mut session, command);
    objects_of(session.world(), &session.log().get(before).expect("the command is logged").event)
}

#[test]
fn a_step_highlights_the_lost_cable_or_witness() {
    let nic = adapter(&two_nodes(), "Heartbeat");
    assert_eq!(
        highlighted_by(two_nodes(), Command::SetNicEnabled { nic, enabled: false }),
        [ObjectRef::Cable(nic)]
    );
    let lose = Command::Inject(Fault { name: "WitnessLost", target: FaultTarget::Witness(ClusterId::FIRST) });
    assert!(matches!(highlighted_by(two_nodes(), lose.clone())[..], [ObjectRef::Lun(_)]));
    let cloud =
        lab(Preset::Cluster { nodes: 2, witness: WitnessKind::Cloud, version: WindowsVersion::Ws2022 });
    assert_eq!(highlighted_by(cloud, lose), [ObjectRef::Witness(ClusterId::FIRST)]);
}

#[test]
fn every_step_of_a_failover_highlights_a_component() {
    let mut session = two_nodes();
    give(&mut session, Command::CutPower(vec![HV1]));
    let event = summary_after(&mut session, 600).event.expect("there was an outage");
    for step in why(&session, event).expect("it is in the log").steps {
        let record = session.event(step.event.id).expect("it is in the log");
        assert_ne!(objects_of(session.world(), &record.event), [], "{}", step.event.sentence);
    }
}

#[test]
fn remedy_includes_a_volume_that_stays_failed_after_the_repair() {
    let mut session = two_nodes();
    let network = session.world().nics[adapter(&session, "iSCSI")].network;
    give(&mut session, Command::CutNetwork { network, between: None });
    session.advance_by(SimDuration::from_secs(300));
    give(&mut session, Command::MendNetwork(network));
    let event = summary_after(&mut session, 10).event.expect("the VMs are down");
    let answer = why(&session, event).expect("it is in the log");
    assert!(
        matches!(&answer.remedy, Some(Remedy { outcome: Outcome::Works { instructions, .. }, .. }) if instructions.len() == 1),
        "{:?}",
        answer.remedy
    );
    assert!(answer.steps.iter().any(|step| step.event.name == "CsvFailed"));
}

#[test]
fn two_outages_are_reported_separately() {
    let mut session = two_nodes();
    move_sql1(&mut session, MoveKind::Live);
    assert_eq!(summary_after(&mut session, 60).headline, "SQL1 is running on HV2 after 324 ms of downtime.");
    move_sql1(&mut session, MoveKind::Live);
    expect_test::expect!["SQL1 is running on HV1 after 650 ms of downtime in 2 outages."]
        .assert_eq(&summary_after(&mut session, 60).headline);
    give(&mut session, Command::CutPower(vec![HV1]));
    expect_test::expect!["SQL1 and WEB1 are running on HV2 after 5.1 min of downtime in up to 3 outages."]
        .assert_eq(&summary_after(&mut session, 600).headline);
}

#[test]
fn the_summary_says_that_a_requested_stop_is_no_downtime() {
    let mut session = two_nodes();
    let group = session.world().vms[SQL1].group.expect("SQL1 is clustered");
    give(&mut session, Command::Vm { vm: SQL1, action: lab_world::command::VmAction::ShutDown });
    session.advance_by(SimDuration::from_secs(300));
    give(&mut session, Command::Cluster(Order::Online(group)));
    let summary = format!("{:?}", summary_after(&mut session, 120));
    assert!(summary.contains("in which SQL1 was stopped on request."), "{summary}");
}
