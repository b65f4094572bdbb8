//! Clusters that are built by hand, on each kind of storage.

use lab_units::WindowsVersion;
use lab_view::proof::Proof;
use lab_workbench::{needs, table};
use lab_world::preset::Preset;
use lab_world::state::MigrationState;

use crate::bench::Bench;

#[test]
fn the_first_live_migration_takes_at_most_40_gestures() {
    let mut bench = Bench::finished();
    assert_eq!(needs::next_step(&bench.session, bench.version), Ok(None));
    bench.drag("VM1", "HV2");
    bench.pass(60);
    let states: Vec<_> = bench.session.world().migrations.values().map(|it| it.state).collect();
    assert_eq!(states, [MigrationState::Completed]);
    assert!(bench.gestures <= 40, "{}", bench.gestures);
}

#[test]
fn the_show_me_button_builds_a_working_cluster_in_every_version() {
    for version in WindowsVersion::ALL {
        let mut bench = Bench::new(Preset::Empty, version);
        let steps = bench.finish().unwrap_or_else(|it| panic!("{version}: {}", it.sentence()));
        assert!(steps.len() <= 40, "{version}: {steps:?}");
        let verdict = bench.prove(Proof::HostLoss);
        assert!(verdict.has_passed, "{version}: {}", verdict.sentence);
        assert_eq!(
            bench.prove(Proof::LiveMove).has_passed,
            lab_cluster::rules(version).live_migration,
            "{version}"
        );
    }
}

#[test]
fn a_host_shows_the_disk_state_at_each_stage_of_setup() {
    let mut bench = Bench::with_hosts();
    bench.add("LUN");
    let mut views = Vec::new();
    for host in ["HV1", "HV2"] {
        bench.drag("iSCSI", host);
        bench.drag("Quorum", host);
        bench.drag("Quorum", host);
    }
    for step in [
        "Bring Quorum online on HV1",
        "Format Quorum",
        "Add Quorum to CLUSTER1",
        "Make Quorum a Cluster Shared Volume",
    ] {
        if step.starts_with("Add") {
            bench.session.submit(create_cluster(&bench)).expect("the hosts are ready");
            bench.pass(30);
        }
        bench.click(step);
        views.push(["HV1", "HV2"].map(|host| bench.note(&format!("Disk 1 · Quorum on {host}"))));
    }
    let expected = [
        ["online, RAW", "offline, RAW"],
        ["online, NTFS", "offline, NTFS"],
        ["reserved, owner", "reserved"],
        ["CSV", "CSV"],
    ];
    assert_eq!(views, expected);
}

fn create_cluster(bench: &Bench) -> lab_world::Command {
    let hosts = bench.session.world().hosts.ids().collect();
    lab_world::Command::CreateCluster { name: "CLUSTER1".into(), hosts, no_storage: true }
}

#[test]
fn fibre_channel_setup_needs_zoning_then_masking_then_a_rescan() {
    let mut bench = Bench::with_hosts();
    bench.add("Fibre Channel array");
    bench.add("LUN");
    let steps = bench.finish().expect("nothing is wrong");
    let expected = [
        "Allow HV1 to see Quorum",
        "Connect HV1 to Fabric1",
        "Zone HV1 with ARRAY1",
        "Rescan the disks of HV1",
    ];
    assert_eq!(steps[..4], expected);
    bench.assert_works();
}

#[test]
fn a_working_cluster_can_be_built_on_a_file_share() {
    let mut bench = Bench::with_hosts();
    bench.add("File share");
    bench.drag("Share1", "HV1");
    let steps = bench.finish().expect("nothing is wrong");
    assert!(steps.contains(&"Create VM1 on Share1".to_owned()), "{steps:?}");
    bench.assert_works();
}

#[test]
fn a_working_cluster_can_be_built_on_local_drives_with_s2d() {
    let mut bench = Bench::with_hosts();
    bench.drag("Drives", "HV1");
    let steps = bench.finish().expect("nothing is wrong");
    assert!(steps.contains(&"Enable Storage Spaces Direct".to_owned()), "{steps:?}");
    bench.assert_works();
}

#[test]
fn a_second_storage_network_with_mpio_gives_two_paths() {
    let mut bench = Bench::finished();
    bench.add("Network");
    bench.drag("ARRAY1", "Management");
    for host in ["HV1", "HV2"] {
        bench.drag("Management", host);
        bench.click(&format!("Install Multipath I/O on {host}"));
        bench.click(&format!("Restart {host}"));
        bench.click(&format!("Log in to Volume1 from {host}"));
    }
    let picture = bench.picture();
    assert_eq!(picture.chips().filter(|chip| chip.text.ends_with("multipath")).count(), 2);
}

#[test]
fn third_host_joins_a_running_cluster_and_gets_a_masking_warning() {
    let mut bench = Bench::finished();
    bench.add("Host");
    let texts: Vec<String> = bench.findings().into_iter().map(|it| it.text).collect();
    assert!(texts.contains(&"HV3 is not allowed to see Volume1.".to_owned()), "{texts:?}");
    bench.finish().expect("nothing is wrong");
    assert_eq!(bench.session.world().node_hosts().count(), 3);
    bench.assert_works();
}

#[test]
fn a_disk_is_passed_through_only_while_it_is_offline() {
    let mut bench = Bench::finished();
    bench.add("LUN");
    for _ in 0..2 {
        bench.drag("Volume2", "HV1");
        bench.drag("Volume2", "HV2");
    }
    bench.click("Add Volume2 to CLUSTER1");
    let refused = bench.try_to(&bench.drop("Volume2", "VM1")).expect_err("the cluster has it online");
    assert_eq!(refused.remedy, "Take the disk offline first.");
    bench.click("Take Volume2 offline on HV1");
    bench.drag("Volume2", "VM1");
    assert_eq!(bench.note("Disk 3 · Volume2 on HV1"), "offline, used by VM1");
    assert_eq!(bench.finish(), Ok(vec!["Refresh the configuration of VM1".to_owned()]));
}

#[test]
fn a_large_lab_shows_its_newest_hosts_and_counts_the_rest() {
    let version = WindowsVersion::Ws2022;
    let mut bench = Bench::new(Preset::Datacenter { nodes: 17, luns: 1, vms: 1, version }, version);
    bench.add("Host");
    let picture = bench.picture();
    assert_eq!(picture.hosts().last().map(|it| it.tile.name.as_str()), Some("HV1"));
    assert_eq!(picture.left_out.as_deref(), Some("Not shown: 6 hosts. The other tabs show everything."));
}

#[test]
fn removing_every_part_leaves_an_empty_workbench() {
    let mut bench = Bench::with_disks();
    bench.drag("Virtual machine", "HV1");
    for name in ["VM1", "Quorum", "Volume1", "ARRAY1", "iSCSI", "HV2", "HV1", "Public", "Heartbeat"] {
        bench.choose(name, &format!("Remove {name}"));
    }
    assert_eq!(bench.picture(), Bench::empty().picture());
}

#[test]
fn a_refused_gesture_changes_nothing_and_names_a_remedy() {
    let mut bench = Bench::empty();
    ["Host", "LUN"].into_iter().for_each(|stock| bench.add(stock));
    bench.drag("Quorum", "HV1");
    let (before, login) =
        (bench.session.digest(), table::menu(bench.session.world(), bench.version, bench.part("Quorum")));
    let login = login.iter().find(|it| it.label == "Log in to Quorum from HV1").expect("it is offered");
    let refused = [login.clone(), bench.drop("Virtual machine", "HV1"), bench.typing("HV1", "Memory", "64")];
    let expected = [
        "HV1 has no NIC on the storage network iSCSI. Connect HV1 to iSCSI first.",
        "Hyper-V is not installed on HV1. Click the role in HV1 to install it.",
        "'64' is not a size such as 500GB.",
    ];
    assert_eq!(refused.map(|it| bench.try_to(&it).expect_err("it is refused").sentence()), expected);
    assert_eq!(bench.session.digest(), before);
}
