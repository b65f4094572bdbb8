//! What the scene says in each situation.

use lab_session::Session;
use lab_stage::build::{Focus, scene};
use lab_stage::drawing::Shape;
use lab_stage::scene::{
    CableState, FlowKind, Host, Layer, MEMORY_CELLS, Ping, Presence, RemoteKind, Scene, Vote,
};
use lab_view::availability::Ledger;
use lab_view::hosts::Purpose;
use lab_view::mark::Mark;
use lab_view::object::ObjectRef;
use lab_view::{migration, san, storage};

use crate::situations::{play, run, situation};

const TWO_NODES: &str = "Use-LabPreset two-node-csv -Era 2022 -Seed 1; Wait-Lab 40s";
const MOVE: &str = "Move-ClusterVirtualMachineRole SQL1 -Node HV2";

fn default_scene(session: &Session) -> Scene {
    scene(session, &mut Ledger::default(), &Focus::default())
}

fn scene_after(session: &mut Session, script: &str) -> Scene {
    run(session, script);
    default_scene(session)
}

fn scene_with_selection(session: &Session, name: &str) -> Scene {
    let world = session.world();
    let mut all = (world.vms.ids().map(ObjectRef::Vm))
        .chain(world.luns.ids().map(ObjectRef::Lun))
        .chain(world.services.ids().map(ObjectRef::Service));
    let selected = all.find(|object| object.name(world).is_some_and(|known| known.is(name)));
    scene(session, &mut Ledger::default(), &Focus { selected, hidden: &[] })
}

fn host<'a>(scene: &'a Scene, name: &str) -> &'a Host {
    let mut hosts = scene.groups.iter().flat_map(|group| &group.hosts);
    hosts.find(|host| host.label.name == name).expect("there is such a host")
}

fn users(scene: &Scene) -> Vec<String> {
    let cards = if scene.users.is_empty() { &scene.user_groups } else { &scene.users };
    cards.iter().map(|users| format!("{}: {}", users.label.name, users.label.note)).collect()
}

fn boundaries(scene: &Scene) -> Vec<String> {
    let all = scene.groups.iter().filter_map(|group| Some((group.hosts.len(), group.boundary.as_ref()?)));
    all.map(|(hosts, boundary)| format!("{hosts}: {}; {}", boundary.label.note, boundary.verdict)).collect()
}

fn vms(host: &Host) -> Vec<String> {
    host.vms.iter().map(|vm| format!("{}: {}", vm.label.name, vm.label.note)).collect()
}

fn remarks(host: &Host) -> Vec<String> {
    host.remarks.iter().map(|remark| format!("{}: {}", remark.who, remark.what)).collect()
}

fn disks(scene: &Scene) -> Vec<String> {
    let all = scene.arrays.iter().flat_map(|array| &array.disks);
    all.map(|disk| format!("{}: {}", disk.label.name, disk.label.note)).collect()
}

fn flows(scene: &Scene) -> Vec<&str> {
    scene.flows.iter().map(|flow| flow.spoken.as_str()).collect()
}

#[test]
fn a_failed_host_is_shown_as_powered_off_while_it_is_isolated() {
    let mut session = situation("host-lost");
    let scene = default_scene(&session);
    assert_eq!(users(&scene), ["SQL1: cut off 1:38", "WEB1: served"]);
    assert_eq!(boundaries(&scene), ["2: 2 of 3 votes, 2 needed; has quorum"]);
    assert_eq!(
        host(&scene, "HV1").label.spoken,
        "HV1, host, no power, its vote is missing, 20 of 20 heartbeats missed, cluster sees: isolated, waits 2:54, 1 VM, 1 down"
    );
    assert_eq!(vms(host(&scene, "HV2")), ["WEB1: 2 GB", "TEST1: off"], "no destination is decided yet");

    assert_eq!(
        remarks(host(&scene_after(&mut session, "Wait-Lab 173s"), "HV1")),
        ["Cluster sees: isolated, waits 0:01"]
    );
    assert_eq!(remarks(host(&scene_after(&mut session, "Wait-Lab 1s"), "HV1")), ["Cluster sees: down"]);
    let scene = scene_after(&mut session, "Wait-Lab 10s");
    let restarted = &host(&scene, "HV2").vms[0];
    assert_eq!((restarted.label.note.as_str(), restarted.presence), ("booting", Presence::Here));
}

#[test]
fn missed_heartbeat_count_reaches_the_threshold_at_failure_detection() {
    let mut session = play(TWO_NODES);
    run(&mut session, "Stop-LabHost HV2 -TurnOff");
    let mut counts = Vec::new();
    while session
        .world()
        .hosts
        .values()
        .filter_map(|host| host.service())
        .any(|it| !it.reachable().is_empty())
    {
        let scene = default_scene(&session);
        counts.push(host(&scene, "HV2").missed_beats.map_or(0, |(missed, _)| missed));
        assert_eq!(remarks(host(&scene, "HV2")), ["Cluster sees: still up"]);
        assert_eq!(host(&scene, "HV1").missed_beats, None);
        run(&mut session, "Wait-Lab 1s");
    }
    counts.dedup();
    assert_eq!(counts, (0..20).collect::<Vec<_>>());
    assert_eq!(host(&default_scene(&session), "HV2").missed_beats, Some((20, 20)));
}

#[test]
fn each_side_of_a_split_has_its_own_vote_count() {
    let scene = default_scene(&situation("split"));
    assert_eq!(
        boundaries(&scene),
        ["2: 3 of 3 votes, 2 needed; has quorum", "2: 2 of 5 votes, 3 needed; no quorum"]
    );
    assert_eq!((host(&scene, "N1").missed_beats, host(&scene, "N3").missed_beats), (None, Some((20, 20))));
}

#[test]
fn a_partition_is_shown_before_the_cluster_detects_it() {
    let mut session = play("Use-LabPreset cluster -Nodes 4 -Witness FileShare -Era 2022 -Seed 1");
    let scene = scene_after(
        &mut session,
        "'Heartbeat', 'Public' | % { Disable-LabNetwork $_ -Between N1, N2 -And N3, N4 }",
    );
    assert_eq!(
        boundaries(&scene),
        ["2: 3 of 5 votes, 3 needed; not noticed yet", "2: 2 of 5 votes, 3 needed; not noticed yet"]
    );
    assert_eq!(
        boundaries(&scene_after(&mut session, "'Heartbeat', 'Public' | Enable-LabNetwork")),
        ["4: 5 of 5 votes, 3 needed; "]
    );
}

#[test]
fn a_single_disconnected_host_is_drawn_as_its_own_partition() {
    let scene = default_scene(&play(
        "Use-LabPreset cluster -Nodes 3 -Witness None -Era 2022 -Seed 1
        'Heartbeat', 'Public' | % { Disable-LabNetwork $_ -Between N1 -And N2, N3 }
        Wait-Lab 5500ms",
    ));
    assert_eq!(
        boundaries(&scene),
        ["1: 1 of 3 votes, 2 needed; not noticed yet", "2: 2 of 3 votes, 2 needed; not noticed yet"]
    );
    assert_eq!(remarks(host(&scene, "N1")), ["Cluster sees: still up"]);
    assert_eq!(host(&scene, "N1").missed_beats, Some((5, 20)));
}

#[test]
fn the_smallest_partitions_are_merged_into_one_group() {
    let scene = default_scene(&play(
        "Use-LabPreset cluster -Nodes 8 -Witness Disk -Era 2022 -Seed 1
        Stop-LabHost N8 -TurnOff; Wait-Lab 1m
        foreach ($net in 'Heartbeat', 'Public') { 'N5', 'N6', 'N7' | % { Disable-NetAdapter $net -CimSession $_ -Confirm:$false } }
        Wait-Lab 1m",
    ));
    assert_eq!(
        boundaries(&scene),
        [
            "5: 5 of 5 votes, 3 needed; has quorum",
            "1: 1 of 7 votes, 4 needed; no quorum",
            "2: 2 more partitions; no quorum"
        ]
    );
}

#[test]
fn failed_host_is_drawn_in_the_partition_that_counts_its_vote() {
    let scene = default_scene(&play(
        "Use-LabPreset cluster -Nodes 5 -Witness None -Era 2022 -Seed 1
        'Heartbeat', 'Public' | % { Disable-LabNetwork $_ -Between N1 -And N2, N3, N4, N5 }
        Wait-Lab 1m; Stop-LabHost N5 -TurnOff",
    ));
    assert_eq!(scene.groups.iter().map(|group| group.hosts.len()).collect::<Vec<_>>(), [1, 4]);
}

#[test]
fn faulty_cable_shows_which_traffic_still_passes() {
    let cable = |script: &str, network: &str| {
        let scene = scene_after(&mut play(TWO_NODES), script);
        let name = format!("{network} of HV1");
        let cable = host(&scene, "HV1").cables.iter().find(|cable| cable.label.name == name);
        cable.map(|cable| (cable.label.note.clone(), cable.has_beats)).expect("there is such a cable")
    };
    let pull = "Invoke-LabFault StoragePathLost -Target HV1";
    assert_eq!(cable(pull, "iSCSI"), ("unplugged".into(), false));
    let shared = format!("(Get-ClusterNetwork iSCSI).Role = 1; {pull}");
    assert_eq!(cable(&shared, "iSCSI"), ("cut off from storage".into(), true));

    let alone = "New-LabNetwork Spare -Subnet 10.9.0.0/24; Add-LabNic HV1 Spare; Wait-Lab 1m";
    assert!(!cable(alone, "Spare").1);
    assert!(cable(&format!("{alone}; Add-LabNic HV2 Spare; Wait-Lab 1m"), "Spare").1);

    let deaf = "Invoke-LabFault NicReceiveLost -Target HV1/Heartbeat";
    assert_eq!(cable(deaf, "Heartbeat"), ("does not receive".into(), true));
    let both = format!("{deaf}; Invoke-LabFault NicSendLost -Target HV1/Heartbeat");
    assert_eq!(cable(&both, "Heartbeat"), ("neither sends nor receives".into(), false));
}

#[test]
fn deliberately_stopped_vm_causes_no_lost_pings() {
    let mut session = play(TWO_NODES);
    let scene = scene_after(
        &mut session,
        "Stop-ClusterGroup WEB1; Wait-Lab 40s; Start-ClusterGroup WEB1; Wait-Lab 5s",
    );
    let [group] = &scene.user_groups[..] else { panic!("{:?}", scene.user_groups) };
    assert_eq!(group.label.spoken, "2 VMs, users served");
}

#[test]
fn vote_count_is_shown_without_quorum() {
    let scene = default_scene(&situation("quorum-lost"));
    assert_eq!(boundaries(&scene), ["3: 1 of 3 votes, 2 needed; no quorum"]);
    assert_eq!(["N1", "N2"].map(|name| host(&scene, name).vote), [Some(Vote::Present), Some(Vote::Missing)]);
    assert_eq!(
        ["N1", "N2"].map(|name| host(&scene, name).label.note.as_str()),
        ["on, not joined", "no power"]
    );
}

#[test]
fn lost_witness_shows_a_missing_vote() {
    let scene = default_scene(&situation("witness-lost"));
    assert_eq!(
        scene.remotes[0].label.spoken,
        "File share witness, Witness of CLUSTER1, lost, its vote is missing"
    );
    assert_eq!(boundaries(&scene), ["2: 2 of 3 votes, 2 needed; has quorum"]);
}

#[test]
fn redirected_io_goes_through_the_coordinator_and_slows_its_users() {
    let mut session = situation("redirected");
    let scene = default_scene(&session);
    assert_eq!(
        flows(&scene),
        ["Disk traffic from SQL1 on HV1 through Heartbeat, HV2 and iSCSI to Volume1 on ARRAY1, slowed. \
          Disk I/O of SQL1, redirected through HV2"]
    );
    assert_eq!(users(&scene), ["SQL1: slowed", "WEB1: served"]);
    assert_eq!(host(&scene, "HV1").cables.last().map(|cable| cable.state), Some(CableState::Broken));

    let scene = scene_after(&mut session, "Clear-LabFault StoragePathLost -Target HV1; Wait-Lab 25s");
    assert_eq!((scene.flows.len(), &users(&scene)[0][..]), (0, "SQL1: served"));
    assert!(scene.users[0].pings.contains(&Ping::Slow) && scene.users[0].pings.ends_with(&[Ping::Answered]));
}

#[test]
fn losing_the_public_network_cuts_off_users_while_vms_keep_running() {
    let session = situation("public-cut");
    let scene = scene_with_selection(&session, "SQL1");
    assert_eq!(users(&scene), ["SQL1: cut off 0:22", "WEB1: cut off 0:22"]);
    assert_eq!(vms(host(&scene, "HV1"))[0], "SQL1: no network");
    assert_eq!(
        flows(&scene),
        [
            "Requests from the users of SQL1 through Public to SQL1 on HV1, blocked",
            "Disk traffic from SQL1 on HV1 through iSCSI to Volume1 on ARRAY1, flowing"
        ]
    );
}

#[test]
fn a_live_migration_shows_the_memory_copy_then_the_vm_on_its_destination() {
    let mut session = situation("live-migration");
    let scene = default_scene(&session);
    assert_eq!(scene.flows[0].caption, "Live migration of SQL1: pass 1 at 949 Mbps");
    assert_eq!(host(&scene, "HV2").vms[0].presence, Presence::Expected);
    let copy = scene.copy.expect("it is under way");
    assert_eq!(
        (copy.cells.len(), copy.to_caption.as_str()),
        (MEMORY_CELLS as usize, "Arrived: 2 GB of 4 GB")
    );

    let scene = scene_after(&mut session, "Wait-Lab 30s");
    assert_eq!((host(&scene, "HV2").vms[0].presence, scene.flows.len()), (Presence::Glides, 0));
}

#[test]
fn a_quick_migration_shows_memory_flowing_through_the_disk() {
    let mut session = situation("quick-migration");
    let scene = default_scene(&session);
    assert_eq!(
        flows(&scene),
        [
            "Memory from SQL1 on HV1 through iSCSI to Volume1 on ARRAY1, flowing. Quick migration: saving SQL1, 2.7 GB left"
        ]
    );
    assert_eq!(vms(host(&scene, "HV2")), ["SQL1: expected here"]);

    let scene = scene_after(&mut session, "Wait-Lab 40s");
    assert!(flows(&scene)[0].starts_with("Memory from Volume1 on ARRAY1 through iSCSI to SQL1 on HV2"));
    assert!(scene.flows[0].caption.starts_with("Quick migration: restoring SQL1"));
}

#[test]
fn a_failed_drain_shows_why_the_vm_did_not_move() {
    let scene = default_scene(&situation("failed-drain"));
    assert_eq!(remarks(host(&scene, "HV1")), ["Maintenance: drain failed"]);
    assert_eq!(vms(host(&scene, "HV1")), ["SQL1: not moved: DVD"]);
    assert!(host(&scene, "HV1").vms[0].has_dvd);

    let scene = default_scene(&play(
        "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022 -Seed 1
        New-LabRole BIG1 -Node N1 -Memory 200GB; New-LabRole BIG2 -Node N2 -Memory 200GB
        Suspend-ClusterNode N1 -Drain; Wait-Lab 1m",
    ));
    assert_eq!(vms(host(&scene, "N1")), ["BIG1: not moved: no room"]);

    let owners = "Set-ClusterOwnerNode -Resource 'Virtual Machine SQL1' -Owners";
    let mut session = play(TWO_NODES);
    let scene =
        scene_after(&mut session, &format!("{owners} HV1; Suspend-ClusterNode HV1 -Drain; Wait-Lab 90s"));
    assert_eq!(vms(host(&scene, "HV1")), ["SQL1: not moved: no host"]);
    let scene = scene_after(&mut session, &format!("{owners} HV1, HV2"));
    assert_eq!(vms(host(&scene, "HV1")), ["SQL1: not moved"], "it has somewhere to go now");
}

#[test]
fn a_pass_through_disk_is_labelled_with_its_vm() {
    let scene = default_scene(&situation("pass-through"));
    assert_eq!(
        disks(&scene),
        ["Data: passed to SQL1", "Quorum: witness, held by HV1", "Volume1: coordinator: HV1"]
    );
    assert_eq!(scene.flows[0].caption, "Pass-through disk of SQL1");
}

#[test]
fn volume_in_maintenance_is_labelled() {
    let mut session = situation("redirected");
    let mut shows = |line| disks(&scene_after(&mut session, line)).concat().contains("in maintenance");
    assert!(shows("Suspend-ClusterResource 'Cluster Disk 2' -Force"));
    assert!(!shows("Resume-ClusterResource 'Cluster Disk 2'"));
}

#[test]
fn phone_shows_a_pass_through_caption_only_when_its_disk_is_drawn() {
    let session = situation("pass-through");
    for (selected, is_drawn) in [("SQL1", true), ("Volume1", false)] {
        let drawing = lab_stage::layout::draw(&scene_with_selection(&session, selected), (372, 320));
        let has = |words: &str| {
            drawing
                .items
                .iter()
                .flat_map(|item| &item.shapes)
                .any(|it| matches!(it, Shape::Text { text, .. } if text.starts_with(words)))
        };
        assert_eq!([has("Data"), has("Pass-through")], [is_drawn; 2], "{selected}");
    }
}

#[test]
fn a_new_guest_cluster_shows_no_lost_pings() {
    let pings = &default_scene(&play("Use-LabPreset guest-cluster -Era 2012R2")).users[0].pings;
    assert!(!pings.is_empty() && !pings.contains(&Ping::Lost));
}

#[test]
fn users_of_a_guest_cluster_are_shown_under_its_service() {
    let session = situation("guest-failover");
    let scene = scene_with_selection(&session, "APP1");
    assert_eq!(users(&scene), ["APP1: served"]);
    assert!(scene.users[0].pings.contains(&Ping::Lost));
    assert_eq!(scene.guest_groups[0].boundary.label.note, "2 of 3 votes, 2 needed");
    assert_eq!(
        host(&scene, "N1").vms[0].label.spoken,
        "G1, VM on N1, running, runs APP1, 2 GB, in GUEST1, has a vote"
    );
    assert_eq!(host(&scene, "N2").vms[0].vote, Some(Vote::Missing));
    assert_eq!(
        flows(&scene),
        [
            "Requests from the users of APP1 through Public to G1 on N1, flowing",
            "Disk traffic from G1 on N1 through the storage cable to GUEST1-Data.vhds on ARRAY1, flowing"
        ]
    );
}

#[test]
fn load_balanced_service_cuts_off_only_some_users() {
    let scene = default_scene(&play(
        "Use-LabPreset three-designs -Era 2012R2 -Seed 1; Stop-LabHost N2 -TurnOff; Wait-Lab 2s",
    ));
    assert_eq!(users(&scene), ["SINGLE: cut off 0:02", "CLUSTERED: cut off 0:02", "BALANCED: 50 % cut off"]);
}

#[test]
fn quarantine_countdown_continues_across_a_cluster_restart() {
    let mut session = situation("quarantine");
    let scene = default_scene(&session);
    assert_eq!(host(&scene, "N4").label.note, "quarantined");
    assert_eq!(remarks(host(&scene, "N4")), ["Cluster sees: quarantined, 1:55:15 left"]);

    run(
        &mut session,
        "Wait-Lab 1h; Stop-LabHost N1, N2, N3 -TurnOff; Start-LabHost N1, N2, N3; Wait-Lab 45m",
    );
    let mut last = Vec::new();
    while session.world().database().is_some_and(|database| !database.quarantined().is_empty()) {
        last = remarks(host(&default_scene(&session), "N4"));
        assert!(!last[0].contains(" 0:00 left"));
        run(&mut session, "Wait-Lab 50s");
    }
    assert!(last[0].contains("quarantined, 0:"), "{last:?}");
}

#[test]
fn only_the_heartbeat_changes_in_a_healthy_lab() {
    let mut session = situation("healthy");
    let before = default_scene(&session);
    assert_eq!(users(&before), ["SQL1: served", "WEB1: served"], "a VM that never ran has no users");
    assert_eq!(
        scene_after(&mut session, "Wait-Lab 1s"),
        Scene { is_odd_beat: !before.is_odd_beat, ..before }
    );
    assert_eq!(users(&scene_after(&mut session, "Stop-ClusterGroup WEB1")), ["SQL1: served"]);
}

#[test]
fn cloud_shows_the_last_reported_state() {
    let scene = default_scene(&situation("cloud-belief"));
    assert_eq!(
        remarks(host(&scene, "HV17")),
        ["Cluster sees: down", "Cloud believes: still up", "Cloud believes: 2 VMs run here"]
    );
    assert_eq!((scene.remotes[0].kind, scene.remotes[0].label.mark), (RemoteKind::Server, Mark::Warn));
}

#[test]
fn hosts_of_one_site_are_drawn_side_by_side() {
    let scene = default_scene(&situation("two-sites"));
    let sites: Vec<_> = scene.groups[0].hosts.iter().filter_map(|host| host.site.as_deref()).collect();
    assert_eq!(sites, ["East", "East", "West", "West"]);
    assert_eq!((scene.remotes[0].kind, scene.remotes[0].vote), (RemoteKind::Cloud, Some(Vote::Present)));
}

#[test]
fn each_cluster_has_a_boundary_and_other_hosts_have_none() {
    let scene = default_scene(&situation("two-clusters"));
    assert_eq!(boundaries(&scene), ["2: 3 of 3 votes, 2 needed; ", "2: 1 of 1 vote, 1 needed; "]);
    assert_eq!((&scene.groups[2].boundary, host(&scene, "N4").vote), (&None, Some(Vote::Withdrawn)));
}

#[test]
fn a_selected_disk_shows_each_path_that_carries_io() {
    let mut session = situation("fibre-channel");
    let through =
        |fabric| format!("Disk traffic from SQL1 on N1 through {fabric} to Data on ARRAY1, flowing");
    assert_eq!(flows(&scene_with_selection(&session, "Data")), ["FabricA", "FabricB"].map(through));
    run(&mut session, "Invoke-LabFault NetworkDown -Target FabricA");
    assert_eq!(flows(&scene_with_selection(&session, "Data")), [through("FabricB")]);
}

#[test]
fn a_vm_is_shown_as_stalled_while_its_file_server_is_down() {
    let mut session = situation("smb-share");
    run(&mut session, "Invoke-LabFault ArrayDown -Target FS1; Wait-Lab 5s");
    let scene = scene_with_selection(&session, "FILE1");
    assert_eq!(vms(host(&scene, "N3")), ["FILE1: waiting for its disk"]);
    assert_eq!(users(&scene), ["FILE1: stalled 0:05"]);
    assert_eq!(flows(&scene)[1], "Disk traffic from FILE1 on N3 through Files to VMs on FS1, blocked");
}

#[test]
fn a_large_lab_groups_its_users() {
    let session = situation("16-hosts-split");
    assert_eq!(
        users(&scene_with_selection(&session, "VM1")),
        ["VM1: served", "72 VMs: cut off 0:25", "127 VMs: served"]
    );
    assert_eq!(
        boundaries(&default_scene(&situation("64-hosts-split"))),
        ["40: 41 of 41 votes, 21 needed; has quorum", "24: 24 of 65 votes, 33 needed; no quorum"]
    );
}

#[test]
fn a_migration_network_is_drawn_even_when_all_layers_are_hidden() {
    let focus = Focus { selected: None, hidden: &Layer::ALL };
    let scene = scene(&situation("live-migration"), &mut Ledger::default(), &focus);
    let networks: Vec<_> = scene.networks.iter().map(|network| network.label.name.as_str()).collect();
    assert_eq!(networks, ["Public", "Heartbeat", "Management"]);
    assert_eq!(scene.flows.iter().map(|flow| flow.kind).collect::<Vec<_>>(), [FlowKind::Memory]);
    assert_eq!(host(&scene, "HV1").label.spoken, "HV1, host, up, 3 VMs, 1 moving");
    assert!(scene.users.is_empty() && scene.arrays.is_empty() && scene.copy.is_none() && !scene.is_odd_beat);
    assert_eq!(boundaries(&scene), ["2: ; "]);
}

#[test]
fn an_empty_lab_has_an_empty_scene() {
    assert_eq!(
        default_scene(&play("")),
        Scene { summary: "0 of 0 hosts up; no VMs.".to_owned(), ..Scene::default() }
    );
}

#[test]
fn client_network_is_not_shown_as_storage_network_unless_the_cluster_uses_it() {
    let scene = scene_after(&mut play(TWO_NODES), "(Get-ClusterNetwork Public).Role = 0");
    let purpose = |name: &str| scene.networks.iter().find(|it| it.label.name == name).map(|it| it.purpose);
    assert_eq!(purpose("Public"), Some(Purpose::Client));
    assert_eq!(purpose("iSCSI"), Some(Purpose::Storage));
}

#[test]
fn a_quarantined_node_is_not_also_called_isolated() {
    let scene = default_scene(&play(
        "Use-LabPreset cluster -Nodes 4 -Witness Disk -Era 2022 -Seed 1
        1..3 | ForEach-Object { Invoke-LabFault ClusterServiceKilled N2; Wait-Lab 3m }",
    ));
    assert_eq!((&*host(&scene, "N2").label.note, remarks(host(&scene, "N2")).len()), ("quarantined", 1));
}

#[test]
fn picture_and_text_show_the_same_votes_under_forced_quorum() {
    let session = play(
        "Use-LabPreset cluster -Nodes 4 -Witness FileShare -Era 2012R2 -Seed 1
        Invoke-LabFault WitnessLost; Stop-LabHost N3, N4 -TurnOff; Wait-Lab 5m
        Start-ClusterNode N1 -ForceQuorum; Wait-Lab 1m; Clear-LabFault WitnessLost; Wait-Lab 1m",
    );
    let view = lab_view::cluster::cluster(session.world()).expect("there is a cluster");
    let (votes, sentence) = (view.votes(), view.vote_sentence());
    assert_eq!(votes.brief(), "2 of 5 votes, quorum forced");
    assert!(boundaries(&default_scene(&session))[0].contains(&votes.brief()));
    assert!(sentence.contains("the witness (not held)."), "{sentence}");
}

#[test]
fn broken_cable_label_does_not_overlap_the_next_host() {
    let session =
        play("Use-LabPreset cluster -Era 2019 -Nodes 2 -Witness Disk -Seed 1; Disable-LabNic N1 Heartbeat");
    let drawing = lab_stage::layout::draw(&default_scene(&session), (372, 320));
    let mut shapes = drawing.items.iter().flat_map(|item| &item.shapes);
    assert!(shapes.any(|it| matches!(it, Shape::Text { text, .. } if text == "unplugged")));
}

#[test]
fn a_shared_virtual_disk_stays_connected_to_vms_that_are_off() {
    let mut session = play("Use-LabPreset guest-cluster -Era 2022 -Seed 1");
    let scene = scene_after(&mut session, "Get-VM -ComputerName N1, N2 | Stop-VM -TurnOff; Wait-Lab 2m");
    let disk = scene.arrays.iter().flat_map(|it| &it.disks).find(|it| it.label.name == "GUEST1-Data.vhds");
    assert_eq!(disk.expect("it is shown").label.note, "its VMs are off");
}

#[test]
fn isolated_guest_shows_the_vote_that_its_cluster_counts() {
    let scene = default_scene(&play(
        "Use-LabPreset guest-cluster -Era 2012
        Invoke-Command N1, N2, N3 { Enable-NetAdapterBinding * -ComponentID ms_netftflt }; Wait-Lab 3m",
    ));
    assert_eq!(
        ["N1", "N2"].map(|name| host(&scene, name).vms[0].vote),
        [Some(Vote::Present), Some(Vote::Withdrawn)]
    );
}

#[test]
fn migration_view_uses_the_memory_and_workload_from_when_it_started() {
    let mut session = play(&format!("{TWO_NODES}; Stop-VM SQL1 -ComputerName HV1
        Set-VMMemory SQL1 -ComputerName HV1 -DynamicMemoryEnabled $true -StartupBytes 1GB -MinimumBytes 512MB -MaximumBytes 16GB
        Start-VM SQL1 -ComputerName HV1; Set-LabVM SQL1 -MemoryDemand 8GB; Wait-Lab 200s"));
    let work = session.world().vms.values().next().unwrap().work;
    for script in [
        &format!("{MOVE} -Wait 0; Wait-Lab 6s"),
        "Wait-Lab 200s; Set-LabVMWorkload SQL1 -PageWritesPerSecond 25600; Stop-VM SQL1 -ComputerName HV2",
    ] {
        run(&mut session, script);
        let view = &migration::migrations(session.world(), session.now())[0];
        assert_eq!((view.memory.0, view.passes[0].to_send.0), (8 << 30, 8 << 30));
        assert_eq!(session.world().migrations[view.id].work, work);
    }
}

#[test]
fn refused_migration_is_shown_until_the_next_one_begins() {
    let mut session = play(&format!("{TWO_NODES}; {MOVE}"));
    let mut refusal_after = |script: &str| {
        run(
            &mut session,
            &format!("{script}; Move-ClusterVirtualMachineRole SQL1 -Node HV1 -Wait 0; Wait-Lab 200s"),
        );
        migration::refused(session.world(), session.log(), None)
    };
    let why = refusal_after(r"Set-VMDvdDrive SQL1 -ComputerName HV2 -Path C:\a.iso").unwrap();
    assert!(why.starts_with("SQL1 could not be moved to HV1: a DVD"), "{why}");
    let fails = "Set-VMDvdDrive SQL1 -ComputerName HV2 -Path $null; Invoke-LabFault HostPowerLost HV1 -At StopAndCopy";
    assert_eq!(refusal_after(fails), None, "the migration tells its own failure");
}

#[test]
fn cluster_disk_state_and_owner_match_the_console_output() {
    for (script, states, modes) in [
        ("", ["online", "online"], 2),
        ("Disable-LabNetwork iSCSI; Wait-Lab 200s", ["failed", "failed"], 0),
        ("Stop-ClusterResource 'Cluster Disk 1'", ["offline", "online"], 2),
        ("Stop-ClusterResource 'Cluster Disk 2'", ["online", "offline"], 0),
    ] {
        let mut session = play(&format!("{TWO_NODES}; {script}"));
        let rows = san::volumes(session.world());
        assert_eq!(rows[1].modes.len(), modes, "{script}");
        for ((row, state), noun) in rows.iter().zip(states).zip(["Resource", "SharedVolume"]) {
            assert_eq!(san::volume_mark(session.world(), row).1, state, "{script}");
            let (name, owner) = (&row.name, row.owner.as_ref().unwrap());
            run(
                &mut session,
                &format!(
                    "$it = Get-Cluster{noun} '{name}'
                if ($it.State -ne '{state}' -or $it.OwnerNode.Name -ne '{owner}') {{ throw 'they differ' }}"
                ),
            );
        }
    }
}

#[test]
fn redirected_io_in_a_healthy_pool_is_shown_as_normal() {
    let session = play("Use-LabPreset s2d -Seed 1");
    let row = san::volumes(session.world()).into_iter().find(|row| row.modes.len() > 1).unwrap();
    let usual = storage::usual_mode(session.world(), row.lun);
    assert_eq!(storage::mode_word(usual), "FileSystemRedirected");
    assert!(row.modes.iter().all(|(_, mode)| *mode == usual), "{row:?}");
}

#[test]
fn load_table_includes_a_hosts_local_disk() {
    let session = play(&format!(
        r"{TWO_NODES}
        New-VM L1 -ComputerName HV1 -MemoryStartupBytes 1GB -Path C:\VMs -NewVHDPath C:\VMs\l.vhdx -NewVHDSizeBytes 10GB
        Start-VM L1 -ComputerName HV1; Set-LabVMDiskLoad L1 200Mbps; Wait-Lab 60s"
    ));
    let rate = lab_units::BitsPerSec::mega(200);
    assert_eq!(san::by_lun(&san::loads(session.world())), [("HV1's own disk".into(), rate, rate)]);
}

#[test]
fn storage_path_events_belong_to_the_host_cluster_not_the_guest_cluster() {
    use lab_world::Event;
    let session = play(
        "Use-LabPreset guest-cluster -Era 2012R2 -Seed 1; Invoke-LabFault StoragePathLost N2; Wait-Lab 90s",
    );
    let world = session.world();
    let events = session.log().iter().skip(session.events_at_origin()).map(|it| &it.event);
    let concerned: Vec<Vec<bool>> = events
        .filter(|it| matches!(it, Event::FaultInjected(_) | Event::CsvModeChanged { .. }))
        .map(|it| world.clusters.ids().map(|id| lab_view::events::concerns_cluster(world, it, id)).collect())
        .collect();
    assert_eq!(concerned, [[true, false]; 2]);
}

#[test]
fn changing_the_resiliency_period_does_not_affect_a_running_countdown() {
    let mut session = situation("host-lost");
    let scene = scene_after(&mut session, "(Get-Cluster).ResiliencyDefaultPeriod = 30; Wait-Lab 173s");
    assert_eq!(remarks(host(&scene, "HV1")), ["Cluster sees: isolated, waits 0:01"]);
    assert_eq!(remarks(host(&scene_after(&mut session, "Wait-Lab 1s"), "HV1")), ["Cluster sees: down"]);
}

#[test]
fn redirected_io_avoids_a_network_without_smb() {
    let session = play(&format!(
        "{TWO_NODES}; Disable-NetAdapterBinding Heartbeat -ComponentID ms_server -CimSession HV1
        Set-LabVMDiskLoad SQL1 500Mbps; Move-ClusterSharedVolume 'Cluster Disk 2' -Node HV2
        Disable-LabNic HV1 iSCSI; Wait-Lab 90s"
    ));
    let spoken = flows(&default_scene(&session)).join("; ");
    assert!(spoken.contains("through Public, HV2 and iSCSI"), "{spoken}");
}

#[test]
fn pings_are_slow_only_after_their_own_disk_became_overloaded() {
    let mut session = play(TWO_NODES);
    let mut slow_after = |script| {
        scene_after(&mut session, script).users[0].pings.iter().filter(|it| **it == Ping::Slow).count()
    };
    assert_eq!(slow_after("Set-LabVMDiskLoad SQL1 1050Mbps; Wait-Lab 60s"), 30);
    assert_eq!(slow_after("Set-LabVMDiskLoad TEST1 1Mbps; Set-LabVMDiskLoad WEB1 1Mbps; Wait-Lab 2s"), 30);
    assert_eq!(slow_after("Set-LabVMDiskLoad SQL1 0; Wait-Lab 60500ms"), 0);
    assert_eq!(slow_after("Set-LabVMDiskLoad SQL1 1050Mbps; Wait-Lab 5s"), 5);
}

#[test]
fn a_node_that_was_shut_down_does_not_look_like_one_that_has_failed() {
    let mut session = play(TWO_NODES);
    for (script, note, missed) in [
        ("Stop-LabHost HV2; Wait-Lab 5m", "off", None),
        (
            "Start-LabHost HV2; Wait-Lab 5m; Stop-LabHost HV2 -TurnOff; Wait-Lab 5m",
            "no power",
            Some((20, 20)),
        ),
    ] {
        let scene = scene_after(&mut session, script);
        assert_eq!(
            (host(&scene, "HV2").label.note.as_str(), host(&scene, "HV2").missed_beats),
            (note, missed)
        );
    }
}

#[test]
fn a_drained_guest_node_is_labelled_paused_not_standby() {
    let scene = default_scene(&play(
        "Use-LabPreset guest-cluster -Era 2012R2; Suspend-ClusterNode G1 -Cluster GUEST1 -Drain -Wait",
    ));
    let label = &host(&scene, "N1").vms[0].label;
    assert_eq!((label.name.as_str(), label.note.as_str()), ("G1", "node paused"));
    assert!(!label.spoken.contains("standby"), "{}", label.spoken);
}
