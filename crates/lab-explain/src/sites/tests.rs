use expect_test::expect;
use lab_cluster::{Order as ClusterOrder, Witness};
use lab_kernel::{Rng, SimDuration};
use lab_session::Start;
use lab_units::{BitsPerSec, Bytes, ClusterId, WindowsVersion};
use lab_view::recovery::{failover_commands, start_command};
use lab_world::command::{Edition, HostSpec, VmAction};
use lab_world::fault::Fault;
use lab_world::preset::{Preset, Protection};
use lab_world::sites::{Action, Link, Order, SiteId};

use super::*;
use crate::{Goal, Outcome, Place, Story, Words, repair, why, why_named_in};

const PRIMARY: VmId = VmId(0);
const REPLICA: VmId = VmId(1);
const MAIN_LOST: Fault = Fault { name: "SiteLost", target: FaultTarget::Site(SiteId(0)) };
const SECOND_LOST: Fault = Fault { name: "SiteLost", target: FaultTarget::Site(SiteId(1)) };
const LINK_CUT: Fault = Fault { name: "SiteLinkLost", target: FaultTarget::SiteLink };

fn lab(protection: Protection, seed: u64) -> Session {
    let preset = Preset::TwoSites { protection, link: Link::default(), version: WindowsVersion::Ws2022 };
    Session::new(Start { preset, seed })
}

fn run(lab: &mut Session, commands: impl IntoIterator<Item = Command>, seconds: u64) {
    for command in commands {
        assert_eq!(lab.submit(command.clone()), Ok(()), "{command:?}");
    }
    lab.advance_by(SimDuration::from_secs(seconds));
}

fn act(vm: VmId, action: Action) -> Command {
    Order::on_vm(vm, action).into()
}

fn row(lab: &Session) -> (Summary, Option<Repair>) {
    let mut ledger = Ledger::default();
    (Summary::latest(lab, &mut ledger, true, |_, _| String::new()), repair(lab, &ledger))
}

fn press_button(lab: &mut Session, seconds: u64) {
    let button = row(lab).1.expect("the row has a button");
    run(lab, button.commands, seconds);
}

/// The row, its button, and the answer to its "Why?".
fn text(lab: &Session) -> String {
    let (Summary { mark, headline, detail, event, .. }, button) = row(lab);
    let answer = why(lab, event.expect("the row offers an answer")).expect("the event is in the log");
    let Words { felt, cause, copies, remedy, .. } = answer.words(lab, Place::Alone);
    let row = [
        format!("{mark:?}: {headline}"),
        detail,
        format!("[{}]", button.map(|it| it.label).unwrap_or_default()),
    ];
    let lines = row.into_iter().chain([felt, cause]).chain(copies).chain(remedy);
    lines.map(|it| it + "\n").collect()
}

/// Why the last failover of SQL1 lost data.
fn lag(lab: &Session) -> Option<Lag> {
    let findings = why_named_in(lab, ClusterId::FIRST, "SQL1").expect("it has events").answer.findings;
    findings.iter().find_map(|it| if let Fact::FailedOver { lag, .. } = it.fact { lag } else { None })
}

#[test]
fn row_does_not_count_an_idle_replica() {
    let summary = row(&lab(Protection::HyperV, 1)).0;
    assert_eq!((summary.mark, summary.headline.as_str()), (Mark::Ok, "SQL1 is running."));
}

/// Facts: replication E2.
#[test]
fn lost_site_costs_the_writes_since_the_last_cycle() {
    let mut lab = lab(Protection::HyperV, 1);
    run(&mut lab, [], 60);
    run(&mut lab, [Command::Inject(MAIN_LOST)], 60);
    expect![[r#"
        Bad: SQL1 is down.
        The site Main was lost. A failover of SQL1 now loses the last 4 min of writes (458 MB). The replica does not start by itself, because the other site cannot tell a lost site from a cut link.
        [Failover]
        Users have not been able to reach SQL1 for 60 s.
        The cause: the site Main was lost.
        A failover of SQL1 now loses the last 4 min of writes (458 MB). The replica does not start by itself, because the other site cannot tell a lost site from a cut link.
        Remedy: fail over to the replica on DR1 and start SQL1. In a test on a copy of the lab, SQL1 was back within 60 s.
    "#]].assert_eq(&text(&lab));
    press_button(&mut lab, 60);
    expect![[r#"
        Warn: SQL1 is running on DR1 after 92 s of downtime.
        The failover of SQL1 lost the last 4 min of writes (458 MB). Hyper-V Replica sends writes only every 5 min. SQL1 has no replica until replication is reversed. The site Main was lost.
        [Restore the site Main]
        Users could not reach SQL1 for 92 s: 60 s without a running cluster, 2 s to start and 30 s for the guest to boot.
        The cause: the site Main was lost.
        The failover of SQL1 lost the last 4 min of writes (458 MB). Hyper-V Replica sends writes only every 5 min.
    "#]].assert_eq(&text(&lab));
    let named = why_named_in(&lab, ClusterId::FIRST, "SQL1").expect("it has events");
    assert_eq!(named.answer.impact.outage.map(|it| it.who), Some(Service::Vm(REPLICA)));
    run(&mut lab, [Command::Clear(MAIN_LOST)], 600);
    let findings = why_named_in(&lab, ClusterId::FIRST, "SQL1").expect("it has events").answer.findings;
    assert!(matches!(findings[0].fact, Fact::RunsTwice { former: HostId(0), active: HostId(2), .. }));
}

/// Facts: replication E4.
#[test]
fn row_warns_when_the_link_cannot_keep_up() {
    let after_an_hour = |megabits| {
        let mut lab = lab(Protection::HyperV, 1);
        let link = Link { bandwidth: BitsPerSec::mega(megabits), ..Link::default() };
        run(&mut lab, [Order::SetLink(link).into()], 3_600);
        row(&lab).0
    };
    let (slow, fast) = (after_an_hour(8), after_an_hour(20));
    assert_eq!((slow.mark, fast.mark), (Mark::Warn, Mark::Ok));
    assert!(slow.detail.contains("The second copy of SQL1 has fallen behind."), "{}", slow.detail);
}

#[test]
fn row_offers_to_start_a_replica_that_has_failed_over() {
    let mut lab = lab(Protection::HyperV, 1);
    run(&mut lab, [Command::Inject(MAIN_LOST)], 60);
    run(&mut lab, [act(REPLICA, Action::FailOver(None))], 60);
    expect![[r#"
        Bad: SQL1 is down.
        SQL1 has not been started since its failover. The failover of SQL1 lost the last 3 min of writes (343 MB). Hyper-V Replica sends writes only every 5 min. The site Main was lost.
        [Start SQL1]
        Users have not been able to reach SQL1 for 2 min.
        The cause: the site Main was lost.
        SQL1 has not been started since its failover. The failover of SQL1 lost the last 3 min of writes (343 MB). Hyper-V Replica sends writes only every 5 min.
        Remedy: start SQL1. In a test on a copy of the lab, SQL1 was back within 60 s.
    "#]].assert_eq(&text(&lab));
}

/// Facts: replication E8.
#[test]
fn planned_failover_loses_no_data() {
    let mut lab = lab(Protection::HyperV, 1);
    run(&mut lab, [Command::Vm { vm: PRIMARY, action: VmAction::ShutDown }], 20);
    run(&mut lab, [act(PRIMARY, Action::Prepare)], 30);
    let start = start_command(lab.world(), REPLICA);
    run(&mut lab, [act(REPLICA, Action::FailOver(None)), act(REPLICA, Action::Reverse), start], 60);
    expect![[r#"
        Ok: SQL1 is running on DR1 after 67 s of downtime.
        The planned failover of SQL1 lost no data, because the primary sent its last writes first.
        []
        Users could not reach SQL1 for 67 s: 35 s to be stopped and moved, 2 s to start and 30 s for the guest to boot.
        The cause: an administrator shut down SQL1.
        The planned failover of SQL1 lost no data, because the primary sent its last writes first.
    "#]].assert_eq(&text(&lab));
}

/// Facts: replication E10.
#[test]
fn failover_over_a_cut_link_runs_the_vm_twice() {
    let mut lab = lab(Protection::HyperV, 1);
    run(&mut lab, [Command::Inject(LINK_CUT)], 600);
    expect![[r#"
        Warn: The link between the sites was cut.
        No VM has stopped since your last command. CLUSTER1 is running on 2 of 2 nodes. The writes of SQL1 do not reach its second copy. The data at risk is the last 13 min of writes (1.5 GB).
        [Restore the link between the sites]
        Users had no downtime.
        SQL1 cannot reach its replica server. Hyper-V retries every 5 minutes. The cause of the event: the link between the sites was cut. SQL1 is not being replicated, because HV1 has no connection to DR1.
        The writes of SQL1 do not reach its second copy. The data at risk is the last 13 min of writes (1.5 GB).
        Remedy: restore the link between the sites. In a test on a copy of the lab, the replication of SQL1 was back to normal within 10 min.
    "#]].assert_eq(&text(&lab));
    let failover = failover_commands(lab.world(), lab.now(), PRIMARY);
    run(&mut lab, failover, 60);
    expect![[r#"
        Warn: SQL1 is running twice, on HV1 and on DR1.
        The two copies accept different writes, which cannot be merged. Turn off the former primary on HV1. The failover of SQL1 lost the last 13 min of writes (1.5 GB). The second copy had fallen behind, because the link between the sites was cut.
        [Restore the link between the sites]
        Users had no downtime.
        SQL1 failed over to its replica. The last 13 min of writes (1.5 GB) were lost. The cause of the event: the link between the sites was cut.
        SQL1 is running twice, on HV1 and on DR1. The two copies accept different writes, which cannot be merged. Turn off the former primary on HV1. The failover of SQL1 lost the last 13 min of writes (1.5 GB). The second copy had fallen behind, because the link between the sites was cut.
    "#]].assert_eq(&text(&lab));
}

#[test]
fn a_vm_that_runs_twice_after_its_site_returns_is_explained_by_the_failover() {
    let mut lab = lab(Protection::HyperV, 1);
    run(&mut lab, [Command::Inject(MAIN_LOST)], 120);
    press_button(&mut lab, 120);
    press_button(&mut lab, 600);
    let shown = text(&lab);
    assert!(shown.starts_with("Warn: SQL1 is running twice") && !shown.contains("BROKER"), "{shown}");
    run(&mut lab, [Command::Vm { vm: PRIMARY, action: VmAction::TurnOff }], 10);
    assert!(!row(&lab).0.says("No VM has stopped"), "{:?}", row(&lab).0);
}

/// Facts: replication E13.
#[test]
fn synchronous_stretch_cluster_fails_over_by_itself() {
    let mut lab = lab(Protection::Synchronous, 1);
    run(&mut lab, [Command::Inject(MAIN_LOST)], 60);
    expect![[r#"
        Bad: SQL1 is down. The cluster is waiting for HV1.
        The site Main was lost. The cluster has 3 of 3 votes, and gives HV1 up to 4 min to come back. The cluster switched to the synchronous copy by itself, and SQL1 lost no data.
        [Restore the site Main]
        Users have not been able to reach SQL1 for 60 s.
        The cause: the site Main was lost.
        The cluster switched to the synchronous copy by itself, and SQL1 lost no data.
        No action is needed. In a test on a copy of the lab, SQL1 was back within 5 min.
    "#]].assert_eq(&text(&lab));
    run(&mut lab, [], 300);
    expect![[r#"
        Warn: SQL1 is running on DR1 after 4.9 min of downtime.
        The cluster switched to the synchronous copy by itself, and SQL1 lost no data. The writes of SQL1 do not reach its second copy. The data at risk is the last 93.5 s of writes (178 MB). The site Main was lost.
        [Restore the site Main]
        Users could not reach SQL1 for 4.9 min: 24.5 s to detect and confirm the failure, 4 min waiting for the lost node, 2 s to start and 30 s for the guest to boot.
        The cause: the site Main was lost. SQL1 is not being replicated, because DR1 has no connection to HV1.
        The cluster switched to the synchronous copy by itself, and SQL1 lost no data.
        Remedy: restore the site Main. In a test on a copy of the lab, the replication of SQL1 was back to normal within 2 min.
    "#]].assert_eq(&text(&lab));
}

/// Facts: replication E14.
#[test]
fn stretch_cluster_stays_down_if_its_witness_was_in_the_lost_site() {
    let mut lab = lab(Protection::Synchronous, 1);
    let server = HostSpec {
        name: "FS1".into(),
        version: WindowsVersion::Ws2022,
        edition: Edition::Standard,
        processor: "Xeon E5-2640".into(),
        stepping: 7,
        cores: 4,
        memory: Bytes::gib(16),
    };
    let use_witness = |witness| Command::Cluster(ClusterOrder::SetQuorum { witness, disk_only: false });
    let place = Order::Place(Member::Host(HostId(4)), Some(SiteId(0))).into();
    run(&mut lab, [Command::AddHost(server), place, use_witness(None)], 60);
    let share = Command::AddWitnessShare { name: r"\\FS1\Witness".into(), cloud: false };
    run(&mut lab, [share, use_witness(Some(Witness::FileShare))], 60);
    run(&mut lab, [Command::Inject(MAIN_LOST)], 600);
    expect![[r#"
        Bad: SQL1 is down.
        The site Main was lost. The other site has every write of SQL1, but can take over only with quorum. The witness was in the site Main, so the other site had too few votes. A witness belongs in a third place.
        [Force quorum]
        Users have not been able to reach SQL1 for 10 min.
        The cause: the site Main was lost.
        The other site has every write of SQL1, but can take over only with quorum. The witness was in the site Main, so the other site had too few votes. A witness belongs in a third place.
        Remedy: stop the cluster service on DR1 and force quorum on DR1. In a test on a copy of the lab, SQL1 was back within 5 min.
    "#]].assert_eq(&text(&lab));
    press_button(&mut lab, 600);
    expect![[r#"
        Warn: SQL1 is running on DR1 after 12.5 min of downtime.
        The witness was in the site Main, so the other site had too few votes. A witness belongs in a third place. The failover of SQL1 lost no data, because its copy was synchronous. The writes of SQL1 do not reach its second copy. The data at risk is the last 8 min of writes (911 MB). The site Main was lost. CLUSTER1 is running without a majority, because quorum was forced.
        [Restore the site Main]
        Users could not reach SQL1 for 12.5 min: 24.8 s to detect and confirm the failure, 9.6 min without quorum, 2 min while the newly started cluster waited for its other nodes, 2 s to start and 30 s for the guest to boot.
        The cause: the site Main was lost. At 00:22:00, an administrator forced quorum on DR1. SQL1 is not being replicated, because DR1 has no connection to HV1.
        The witness was in the site Main, so the other site had too few votes. A witness belongs in a third place. The failover of SQL1 lost no data, because its copy was synchronous.
        Remedy: restore the site Main. In a test on a copy of the lab, the replication of SQL1 was back to normal within 5 min.
    "#]].assert_eq(&text(&lab));
}

#[test]
fn asynchronous_stretch_cluster_waits_for_a_failover() {
    let mut lab = lab(Protection::Asynchronous, 1);
    run(&mut lab, [Command::Inject(MAIN_LOST)], 60);
    expect![[r#"
        Bad: SQL1 is down. The cluster is waiting for HV1.
        The site Main was lost. The cluster has 3 of 3 votes, and gives HV1 up to 4 min to come back. A failover of SQL1 now loses the last 2 ms of writes (4.9 KB). The cluster does not switch to the second copy by itself, because that copy is not in sync.
        [Failover]
        Users have not been able to reach SQL1 for 60 s.
        The cause: the site Main was lost.
        A failover of SQL1 now loses the last 2 ms of writes (4.9 KB). The cluster does not switch to the second copy by itself, because that copy is not in sync.
        Remedy: make the copy on DR1 the source. In a test on a copy of the lab, SQL1 was back within 5 min.
    "#]].assert_eq(&text(&lab));
    press_button(&mut lab, 300);
    expect![[r#"
        Warn: SQL1 is running on DR1 after 4.9 min of downtime.
        The failover of SQL1 lost the last 2 ms of writes (4.9 KB). Asynchronous replication confirms a write before it reaches the other site. SQL1 has no usable second copy until a block copy has finished. The site Main was lost.
        [Restore the site Main]
        Users could not reach SQL1 for 4.9 min: 24.5 s to detect and confirm the failure, 4 min waiting for the lost node, 2 s to start and 30 s for the guest to boot.
        The cause: the site Main was lost. SQL1 is not being replicated, because DR1 has no connection to HV1.
        The failover of SQL1 lost the last 2 ms of writes (4.9 KB). Asynchronous replication confirms a write before it reaches the other site.
        Remedy: restore the site Main. In a test on a copy of the lab, the replication of SQL1 was back to normal within 2 min.
    "#]].assert_eq(&text(&lab));
}

#[test]
fn vm_without_a_second_copy_waits_for_its_site() {
    let mut lab = lab(Protection::None, 1);
    run(&mut lab, [Command::Inject(MAIN_LOST)], 60);
    expect![[r#"
        Bad: SQL1 is down.
        The site Main was lost. SQL1 has no second copy, so it stays down until its site is restored.
        [Restore the site Main]
        Users have not been able to reach SQL1 for 60 s.
        The cause: the site Main was lost.
        SQL1 has no second copy, so it stays down until its site is restored.
        Remedy: restore the site Main. In a test on a copy of the lab, SQL1 was back within 2 min.
    "#]]
    .assert_eq(&text(&lab));
}

#[test]
fn answer_says_why_the_replica_had_fallen_behind() {
    let slow = Order::SetLink(Link { bandwidth: BitsPerSec::mega(4), ..Link::default() }).into();
    let cases: [(Vec<Command>, u64, Lag); 5] = [
        (Vec::new(), 125, Lag::LogInTransit(SimDuration::from_secs(300))),
        (vec![slow], 900, Lag::SlowLink),
        (vec![Command::Inject(LINK_CUT)], 900, Lag::LinkCut),
        (vec![act(PRIMARY, Action::Suspend)], 900, Lag::Paused),
        (vec![Command::CutPower(vec![HostId(0)])], 900, Lag::ResyncOutstanding),
    ];
    for (commands, seconds, expected) in cases {
        let mut lab = lab(Protection::HyperV, 1);
        run(&mut lab, commands, seconds);
        run(&mut lab, [Command::Inject(MAIN_LOST)], 60);
        press_button(&mut lab, 60);
        assert_eq!(lag(&lab), Some(expected));
    }
}

fn random_commands(lab: &Session, rng: &mut Rng) -> Vec<Command> {
    let (world, vm) = (lab.world(), VmId(rng.below(lab.world().vms.len() as u32)));
    let fault = [MAIN_LOST, MAIN_LOST, SECOND_LOST, LINK_CUT][rng.below(4) as usize];
    match rng.below(12) {
        0..3 => vec![Command::Inject(fault)],
        3 => world.faults.iter().copied().map(Command::Clear).collect(),
        4 | 5 => failover_commands(world, lab.now(), vm),
        6 => vec![Command::CutPower(vec![HostId(rng.below(4))])],
        7 => vec![Command::Vm { vm, action: VmAction::TurnOff }, act(vm, Action::Prepare)],
        8 => vec![act(vm, Action::FailOver(None)), act(vm, Action::Reverse)],
        9 => vec![act(vm, Action::CancelFailover)],
        10 => vec![start_command(world, vm)],
        _ => row(lab).1.map(|it| it.commands).unwrap_or_default(),
    }
}

#[test]
fn every_outage_on_two_sites_has_a_cause_and_any_remedy_works() {
    let (runs, mut explained) = (lab_effort::quick_or_long(60, 300), 0);
    for seed in 0..runs {
        let (mut lab, mut rng) =
            (lab(Protection::ALL[seed as usize % 5 % 4], seed), Rng::stream(seed, "two sites"));
        for _ in 0..3 + rng.below(6) {
            // Many random commands do not fit the state, and are refused.
            random_commands(&lab, &mut rng).into_iter().for_each(|it| _ = lab.submit(it));
            run(&mut lab, [], [1, 20, 90, 400][rng.below(4) as usize]);
            assert!(!row(&lab).0.headline.is_empty(), "seed {seed}");
        }
        let all = Story::since(&lab, &mut Ledger::default(), lab.origin()).impacts;
        assert!(all.len() <= 1, "seed {seed}: SQL1 has one story");
        for outage in all.iter().flat_map(Impact::outages).filter(|it| !it.lost().is_zero()) {
            let answer = why(&lab, outage.phases[0].event).expect("the event is in the log");
            let words = answer.words(&lab, Place::Alone);
            let has_cause = !answer.causes.is_empty() && answer.causes.iter().all(|it| it.command.is_some());
            assert!(
                has_cause && answer.impact.outage.is_some() && !words.felt.is_empty(),
                "seed {seed}: {words:?}"
            );
            assert!(!words.remedy.unwrap_or_default().contains("one more command"), "seed {seed}");
            if let Some(Outcome::Works { instructions, within }) = answer.remedy.map(|it| it.outcome) {
                let mut copy = lab.clone();
                for instruction in instructions {
                    copy.advance_by(instruction.wait);
                    run(&mut copy, [instruction.command], 0);
                }
                copy.advance_by(within);
                assert!(
                    Goal::Served(outage.who).is_met(&copy.fork()) || outage.state.is_none(),
                    "seed {seed}"
                );
            }
            explained += 1;
        }
    }
    assert!(explained >= runs / 2, "only {explained} outages");
}
