use expect_test::expect;
use lab_kernel::SimDuration;
use lab_session::explore::{Explorer, Layer, Outcome, possible_failures};
use lab_session::{Session, Start};
use lab_units::{HostId, WindowsVersion};
use lab_view::availability::Ledger;
use lab_view::weak_point::{Plan, Search, failures_text};
use lab_world::Command;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::preset::{Preset, WitnessKind};
use lab_world::spaces::{DriveId, Order};

use crate::{Place, Story, Summary, why};

fn lab(nodes: u32) -> Session {
    let preset = Preset::Spaces {
        nodes,
        witness: WitnessKind::FileShare,
        version: WindowsVersion::Ws2022,
        is_bare: false,
    };
    Session::new(Start { preset, seed: 1 })
}

fn submit_and_wait(lab: &mut Session, command: Command, seconds: u64) {
    lab.submit(command).expect("it is admitted");
    lab.advance_by(SimDuration::from_secs(seconds));
}

/// Two nodes, of which N2 has just begun to catch up.
fn resyncing_lab() -> Session {
    let mut lab = lab(2);
    submit_and_wait(&mut lab, Command::Spaces(Box::new(Order::Maintain(HostId(1), true))), 900);
    submit_and_wait(&mut lab, Command::Spaces(Box::new(Order::Maintain(HostId(1), false))), 5);
    lab
}

fn summary(lab: &Session) -> Summary {
    let outage = Story::since(lab, &mut Ledger::default(), lab.origin()).summary(lab);
    outage.or_else(|| Summary::of_copies(lab, lab.origin())).expect("something has happened")
}

fn summary_text(lab: &Session) -> String {
    let Summary { headline, detail, segments, .. } = summary(lab);
    format!("{headline}\n{detail}\n{:?}\n", segments.iter().map(|it| &it.label).collect::<Vec<_>>())
}

/// The story, its cause, and the steps that the pool reports.
fn explanation_text(lab: &Session) -> String {
    let answer = summary(lab).event.and_then(|event| why(lab, event)).expect("it is in the log");
    let steps =
        answer.steps.clone().into_iter().filter(|it| it.event.source == lab_world::spaces::Event::SOURCE);
    summary_text(lab)
        + &answer.words(lab, Place::BelowEvent).cause
        + "\n"
        + &steps.map(|it| it.event.sentence + "\n").collect::<String>()
}

#[test]
fn e6_summary_reports_a_pulled_drive_and_its_rebuild() {
    let mut lab = lab(4);
    assert_eq!(Summary::of_copies(&lab, lab.origin()), None);
    submit_and_wait(
        &mut lab,
        Command::Inject(Fault { name: "DriveLost", target: FaultTarget::Drive(DriveId(0)) }),
        60,
    );
    expect![[r#"
        Volume1 is online, but its copies on the drive WP0001 of N1 are unavailable.
        The pool waits 15 minutes for a missing drive, and then retires it. No node can be drained until the volume is healthy.
        ["wait for the drive"]
        The cause of the event: the drive WP0001 was pulled.
        The drive WP0001 of N1 stopped answering.
        Volume1 is online, but some of its copies are missing.
    "#]]
    .assert_eq(&explanation_text(&lab));
    lab.advance_by(SimDuration::from_secs(860));
    expect![[r#"
        Volume1 is online, and is being repaired.
        The pool rebuilds the copies from the drive WP0001 of N1 on other drives. For this volume, it copies 384 GB. No node can be drained until the volume is healthy.
        ["copies missing", "repair"]
    "#]].assert_eq(&summary_text(&lab));
}

#[test]
fn the_wait_for_a_pulled_drive_counts_down_to_its_repair() {
    let mut lab = lab(4);
    let pulled = lab.now();
    submit_and_wait(
        &mut lab,
        Command::Inject(Fault { name: "DriveLost", target: FaultTarget::Drive(DriveId(0)) }),
        60,
    );
    let end = summary(&lab).deadline.expect("the pool waits");
    assert_eq!(end.since(pulled), SimDuration::from_secs(900));
    lab.advance_to(end, u64::MAX);
    assert!(summary_text(&lab).contains("is being repaired"), "{}", summary_text(&lab));
}

#[test]
fn j3_a_suspended_repair_names_the_node_that_it_waits_for() {
    let fails = Command::Inject(Fault { name: "DriveFailed", target: FaultTarget::Drive(DriveId(8)) });
    let mut lab = lab(3);
    submit_and_wait(&mut lab, fails.clone(), 0);
    submit_and_wait(&mut lab, Command::CutPower(vec![HostId(2)]), 900);
    let detail = |lab: &Session| Summary::of_copies(lab, lab.origin()).expect("copies are missing").detail;
    assert!(detail(&lab).contains("The drives of N3 are unavailable"), "{}", detail(&lab));

    let mut lab = self::lab(3);
    submit_and_wait(&mut lab, Command::Spaces(Box::new(Order::Maintain(HostId(2), true))), 5);
    submit_and_wait(&mut lab, fails, 3_600);
    assert!(detail(&lab).contains("does not retire a drive in maintenance mode"), "{}", detail(&lab));
}

#[test]
fn a_new_drive_is_reported_as_empty_not_stale() {
    let fault = Fault { name: "DriveFailed", target: FaultTarget::Drive(DriveId(1)) };
    let mut lab = lab(3);
    submit_and_wait(&mut lab, Command::Inject(fault), 5);
    submit_and_wait(&mut lab, Command::Clear(fault), 60);
    assert!(
        summary_text(&lab).contains("A new drive is empty, so the repair writes"),
        "{}",
        summary_text(&lab)
    );
    lab.advance_by(SimDuration::from_secs(7_200));
    submit_and_wait(&mut lab, Command::Spaces(Box::new(Order::Maintain(HostId(0), true))), 900);
    submit_and_wait(&mut lab, Command::Spaces(Box::new(Order::Maintain(HostId(0), false))), 5);
    assert!(summary_text(&lab).contains("The copies on N1 are out of date"), "{}", summary_text(&lab));
}

#[test]
fn j4_a_resync_ends_at_the_announced_time() {
    let mut lab = resyncing_lab();
    expect![[r#"
        Volume1 is online, and is being repaired.
        The copies on N2 are out of date, so the repair writes 176 GB in all. No node can be drained until the volume is healthy.
        ["copies missing", "repair"]
    "#]]
    .assert_eq(&summary_text(&lab));
    lab.advance_to(summary(&lab).deadline.expect("it copies"), u64::MAX);
    expect![[r#"
        Volume1 is healthy again.
        All its copies are current. The repair copied 176 GB.
        ["copies missing", "repair"]
        The cause of the event: 4 drives of N2 came back into service.
        4 drives of N2 came back into service.
        The drives of N2 left maintenance mode.
        The repair of Volume1 began, with 176 GB to copy.
        The repair of Volume1 finished after copying 176 GB.
        Volume1 is healthy: all its copies are current.
    "#]]
    .assert_eq(&explanation_text(&lab));
}

#[test]
fn e11_why_attributes_an_outage_to_lost_pool_quorum() {
    let mut lab = lab(3);
    submit_and_wait(&mut lab, Command::CutPower(vec![HostId(1)]), 300);
    submit_and_wait(&mut lab, Command::CutPower(vec![HostId(2)]), 600);
    expect![[r#"
        SQL1 and WEB1 are down because their storage is not responding.
        Volume1 is offline because the pool has lost quorum (it has 2 of 6 drive votes, and needs 3).
        ["no storage"]
        Two things together caused it: N2 lost power, and N3 lost power.
        4 drives of N2 stopped answering.
        4 drives of N3 stopped answering.
        The pool lost its quorum: it has 2 of 6 drive votes, and needs 3.
        Volume1 went offline with its pool.
    "#]]
    .assert_eq(&explanation_text(&lab));
}

#[test]
fn t2_why_attributes_an_outage_to_stale_copies() {
    let mut lab = resyncing_lab();
    submit_and_wait(&mut lab, Command::CutPower(vec![HostId(0)]), 600);
    expect![[r#"
        SQL1 and WEB1 are down because their storage is not responding.
        N1 lost power. Volume1 is offline because the copies on N2 are out of date, and those on N1 are missing.
        ["notice", "count votes", "wait for N1", "no storage"]
        Two things together caused it: an administrator put the drives of N2 into maintenance mode, and N1 lost power.
        The drives of N2 entered maintenance mode and receive no writes.
        4 drives of N2 came back into service.
        The drives of N2 left maintenance mode.
        The repair of Volume1 began, with 176 GB to copy.
        4 drives of N1 stopped answering.
        Volume1 went offline: some of its data has only stale copies left.
    "#]].assert_eq(&explanation_text(&lab));
}

#[test]
fn r11_during_a_repair_the_other_host_and_its_drives_are_weak_points() {
    let lasting = |lab: &Session| {
        let mut losses = possible_failures(&lab.fork());
        losses.retain(|it| matches!(it.name, "HostPowerLost" | "DriveLost"));
        let mut search = Search::new(lab, Plan::USUAL, None).among(losses);
        while !search.advance(u64::MAX) {}
        let mut found: Vec<_> = search
            .found()
            .iter()
            .filter(|it| !it.is_back)
            .map(|it| failures_text(lab.world(), &it.failures))
            .collect();
        found.dedup();
        found
    };
    assert_eq!(lasting(&lab(2)), [""; 0]);
    assert_eq!(lasting(&resyncing_lab()), ["HostPowerLost N1", "DriveLost WP0001"]);
    let mut explorer = Explorer::new(&resyncing_lab()).expect("it runs");
    explorer.advance(u64::MAX);
    let one_node: Vec<_> = explorer.storage().map(|(layer, it)| (layer, it.survivability()[0])).collect();
    assert_eq!(one_node, [(Layer::Pool, Some(Outcome::Alive)), (Layer::Volumes, Some(Outcome::Depends))]);
}

#[test]
fn storage_spaces_direct_shows_no_array_and_offers_no_array_fault() {
    let lab = lab(3);
    assert!(
        lab_view::storage::arrays(lab.world()).is_empty() && lab_view::san::arrays(lab.world()).is_empty()
    );
    let failures = possible_failures(&lab.fork());
    let count = |name| failures.iter().filter(|it| it.name == name).count();
    assert_eq!(
        ["DriveFailed", "DriveSlow", "DirtyRegionLogFull", "StoragePathLost", "ArrayDown"].map(count),
        [3, 0, 0, 0, 0]
    );
}

#[test]
fn a_deleted_volume_keeps_its_name_in_old_events() {
    let mut lab = lab(2);
    let volume = lab_world::spaces::VolumeSpec::new("Scratch".into(), lab_units::Bytes::gib(100));
    submit_and_wait(&mut lab, Command::Spaces(Box::new(Order::AddVolume(volume))), 60);
    let sentences = |lab: &Session| -> Vec<String> {
        lab.log().iter().map(|it| lab_view::events::sentence(lab.world(), &it.event)).collect()
    };
    let (before, luns) = (sentences(&lab), lab.world().luns.len());
    submit_and_wait(&mut lab, Command::Spaces(Box::new(Order::RemoveVolume("Scratch".into()))), 60);
    assert_eq!(lab.world().luns.len(), luns - 1);
    assert_eq!(sentences(&lab)[..before.len()], before);
}
