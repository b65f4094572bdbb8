//! The views of one object agree with each other and with the console.

use lab_session::explore::possible_failures;
use lab_session::{Session, Start};
use lab_shell::{Item, Shell};
use lab_view::cluster::{cluster, trouble};
use lab_view::hosts::{NodeStatus, shown_state};
use lab_view::mark::{cluster_mark, lun_mark_of};
use lab_view::san::{volume_mark, volumes};
use lab_view::weak_point::{Plan, Search, failures_text};
use lab_world::preset::Preset;

/// The lab, and what the script has printed.
fn run_script(script: &str) -> (Session, String) {
    let mut session = Session::new(Start { preset: Preset::Empty, seed: 1 });
    let outcome = Shell::new().run(&format!("Use-LabPreset {script}; Wait-Lab 2m"), &mut session);
    assert_eq!(outcome.error.map(|it| it.message), None, "{script}");
    (session, Vec::from_iter(outcome.items.iter().flat_map(Item::lines)).join("\n"))
}

#[test]
fn the_tree_and_the_storage_panel_agree_on_the_state_of_a_disk() {
    for (script, expected) in [
        ("two-node-csv -Era 2008R2; Stop-ClusterResource 'Cluster Disk 1'", "degraded: offline, online"),
        (
            "two-node-csv -Era 2008R2; Suspend-ClusterResource 'Cluster Disk 2' -Force",
            "quorate: online, in maintenance",
        ),
        ("two-node-csv -Era 2008R2; Stop-Cluster -Force", "stopped: offline, offline"),
        ("s2d; Stop-Cluster -Force", "stopped: offline"),
        ("guest-cluster -Era 2012R2; Stop-ClusterGroup APP1 -Cluster GUEST1", "quorate: offline, online"),
    ] {
        let (session, _) = run_script(script);
        let world = &*session.world().about(session.world().clusters.ids().last());
        let in_tree = Vec::from_iter(volumes(world).iter().map(|it| lun_mark_of(world, it.lun).1));
        assert_eq!(
            in_tree,
            Vec::from_iter(volumes(world).iter().map(|it| volume_mark(world, it).1)),
            "{script}"
        );
        assert_eq!(
            format!("{}: {}", cluster_mark(world, world.cluster_id()).1, in_tree.join(", ")),
            expected
        );
    }
}

#[test]
fn a_missing_node_does_not_hide_a_volume_that_is_down() {
    let (session, _) = run_script("two-node-csv -Era 2008R2; Stop-LabHost HV2; Wait-Lab 2m");
    assert_eq!(trouble(session.world()), Some("A node is missing."));
    let (session, _) = run_script(
        "s2d -Nodes 4; Stop-LabHost N4; Wait-Lab 2m; 3, 7 | % { Invoke-LabFault DriveLost WP000$_ }",
    );
    assert_eq!(trouble(session.world()), Some("A shared volume is not online, and a node is missing."));
}

#[test]
fn stopped_volume_is_still_marked_as_lost() {
    let (session, _) =
        run_script("s2d; 1..9 | % { Invoke-LabFault DriveFailed WP000$_ }; Wait-Lab 2m; Stop-Cluster -Force");
    assert_eq!(lun_mark_of(session.world(), volumes(session.world())[0].lun).1, "lost");
}

#[test]
fn saved_guest_node_is_shown_as_down() {
    let (session, _) = run_script("guest-cluster -Era 2012R2; Save-VM G2 -ComputerName N2");
    let guest = session.world().hosts.with_guests().values().find(|it| it.name.is("G2")).expect("it has one");
    assert_eq!(
        shown_state(session.world(), guest).map(|it| (it.status, it.quorate)),
        Some((NodeStatus::Down, false))
    );
}

#[test]
fn a_saved_guest_casts_no_vote() {
    let (session, _) = run_script("guest-cluster -Era 2012R2; Stop-Cluster -Force");
    let world = &*session.world().about(session.world().clusters.ids().last());
    let view = cluster(world).expect("it has one");
    assert_eq!((view.votes().held().0, view.votes().present.is_empty()), (0, true));
    assert_eq!(cluster_mark(world, world.cluster_id()).1, "does not answer");
}

#[test]
fn two_partial_outages_that_add_up_to_a_total_one_are_a_weak_point() {
    let (session, _) = run_script("three-designs -Era 2012R2");
    let mut crashes = possible_failures(&session.fork());
    crashes.retain(|it| it.name == "ServiceCrash");
    let mut search = Search::new(&session, Plan { pairs: true, ..Plan::USUAL }, None).among(crashes);
    while !search.advance(u64::MAX) {}
    let pairs = search.found().iter().filter(|it| it.failures.len() == 2);
    assert_eq!(
        Vec::from_iter(pairs.map(|it| failures_text(session.world(), &it.failures))),
        ["ServiceCrash WEB1 and ServiceCrash WEB2"]
    );
    assert_eq!(search.remarks(), ["In 2 of its 3 rows, BALANCED is down for only a part of its clients."]);
}

#[test]
fn weak_point_search_covers_guests_and_reports_its_omissions() {
    for (script, says) in [
        (
            "guest-cluster -Era 2012R2; Stop-ClusterGroup G1; Wait-Lab 1m; Find-LabWeakPoint APP1 -For 2m",
            "StoragePathLost G2",
        ),
        (
            "s2d -Nodes 2; Suspend-ClusterNode N1 -Drain -Wait; Find-LabWeakPoint -For 2m",
            "stands for all drives",
        ),
        ("two-node-csv -Era 2012R2; Find-LabWeakPoint SQL1 -For 1m", "it failed just before the test ended"),
        (
            "three-designs -Era 2012R2; Wait-Lab 2m; Find-LabWeakPoint BALANCED -For 2m",
            "BALANCED is down for only a part of its clients",
        ),
    ] {
        let (_, printed) = run_script(script);
        assert!(printed.contains(says), "{printed}");
    }
}
