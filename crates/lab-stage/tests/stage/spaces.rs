//! Storage Spaces Direct: what the picture says, and that it fits.

use lab_session::Session;
use lab_stage::build::{Focus, scene};
use lab_stage::drawing::Shape;
use lab_stage::layout::draw;
use lab_stage::scene::spaces::{Badge, Space};
use lab_stage::scene::{Layer, Scene};
use lab_units::{Bytes, HostId};
use lab_view::mark::{Mark, object_mark};
use lab_view::object::ObjectRef;
use lab_world::Command;
use lab_world::spaces::{Config, Contents, DriveId, DriveSpec, Media, Order, VolumeSpec};

use crate::layout::{FRAMES, collision, faults, scenes};
use crate::situations::{play, run};

const PAUSE: &str = "Suspend-ClusterNode N2 -Drain -Wait; Wait-Lab 10m";
const RESUME: &str = "Resume-ClusterNode N2; Wait-Lab 40s";

fn submit_order(session: &mut Session, order: Order) {
    session.submit(Command::Spaces(Box::new(order))).expect("the order is accepted");
}

fn add_drives(session: &mut Session, hosts: u32, media: Media, count: u32) {
    let spec =
        DriveSpec { media, size: Bytes::gib(1_024), model: media.name().into(), contents: Contents::Empty };
    submit_order(session, Order::AddDrives { hosts: (0..hosts).map(HostId).collect(), spec, count });
}

/// Two of each host's drives are its cache, and the volumes fill up to half of the others.
fn cluster(hosts: u32, drives: u32, volumes: u32, script: &str) -> Session {
    let mut session = play(&format!("Use-LabPreset s2d -Nodes {hosts} -Bare"));
    add_drives(&mut session, hosts, Media::Nvme, 2);
    add_drives(&mut session, hosts, Media::Hdd, drives - 2);
    submit_order(&mut session, Order::Enable(Config::default(), Some("Pool1".into())));
    let size = Bytes::gib((hosts * (drives - 2) * 170 / volumes).into());
    for number in 1..=volumes {
        submit_order(&mut session, Order::AddVolume(VolumeSpec::new(format!("Volume{number}").into(), size)));
        run(&mut session, "Wait-Lab 5s");
    }
    run(&mut session, &format!("New-LabRole SQL1 -Node N1; Wait-Lab 1m; {script}"));
    session
}

fn preset(hosts: u32, script: &str) -> Session {
    play(&format!("Use-LabPreset s2d -Nodes {hosts}; {script}"))
}

fn racks(hosts: u32) -> String {
    format!(
        "0, 1 | % {{ New-ClusterFaultDomain -Name \"R$_\" -Type Rack }}; 1..{hosts} | % {{ Set-ClusterFaultDomain \"N$_\" -Parent \"R$(($_ + 1) % 2)\" }}; Wait-Lab 5s"
    )
}

fn odd_drives() -> Session {
    let mut session = cluster(4, 8, 3, &racks(4));
    submit_order(&mut session, Order::Retire(DriveId(10), true));
    run(
        &mut session,
        "Invoke-LabFault DriveFailed -Target WP0016; Invoke-LabFault DriveLost -Target WP0017
        Invoke-LabFault DriveSlow -Target WP0022; Wait-Lab 5m",
    );
    add_drives(&mut session, 1, Media::Hdd, 1);
    session
}

fn situations() -> Vec<(&'static str, Session)> {
    let mut unpooled = play("Use-LabPreset s2d -Bare");
    add_drives(&mut unpooled, 2, Media::Ssd, 64);
    let losses = "Stop-LabHost N9 -TurnOff; Invoke-LabFault DriveFailed -Target WP0100; Wait-Lab 6m";
    let split =
        "Get-ClusterNetwork | % { Disable-LabNetwork $_.Name -Between N1, N2 -And N3, N4 }; Wait-Lab 1m";
    vec![
        ("healthy", preset(2, "")),
        ("maintenance", preset(3, PAUSE)),
        ("repair", preset(3, &format!("{PAUSE}; {RESUME}"))),
        ("no-quorum", preset(3, "'N2', 'N3' | % { Stop-LabHost $_ -TurnOff; Wait-Lab 5m }")),
        ("migration", preset(3, "Move-ClusterVirtualMachineRole SQL1 -Node N2 -Wait 0; Wait-Lab 1500ms")),
        ("split", preset(4, split)),
        ("eight", preset(8, &format!("{}; {PAUSE}; {RESUME}", racks(8)))),
        ("odd-drives", odd_drives()),
        ("unpooled", unpooled),
        ("largest", cluster(16, 24, 32, &format!("{}; {losses}", racks(16)))),
    ]
}

fn build_scene(session: &Session) -> Scene {
    scene(session, &mut Default::default(), &Focus::default())
}

#[test]
fn every_pool_layout_fits_and_shows_all_drives_and_no_array() {
    let mut all = Vec::new();
    for (name, session) in situations() {
        all.extend(faults(name, &session));
        let [_, scene] = scenes(&session);
        assert!(scene.arrays.is_empty(), "{name}");
        for frame in FRAMES.into_iter().chain([(0, 0), (300, 200), (3_000, 150)]) {
            let drawing = draw(&scene, frame);
            all.extend(collision(&drawing).map(|fault| format!("{name} in {frame:?}: {fault}")));
            for drive in session.world().drives() {
                let host = ObjectRef::Host(drive.host);
                let own = drawing.item(&format!("drive-{}", drive.id.serial_number()));
                let item = own.or_else(|| drawing.item(&format!("drives-{}", host.key())));
                assert_eq!(item.and_then(|item| item.object), Some(host), "{name} in {frame:?}");
            }
            let spoken: String = drawing.items.iter().map(|item| item.spoken.to_lowercase()).collect();
            assert!(
                ["array", "lun", "fibre", "storage cable"].iter().all(|word| !spoken.contains(word)),
                "{spoken}"
            );
        }
    }
    assert!(all.is_empty(), "{}", all.join("\n"));
}

#[test]
fn the_pool_of_a_stopped_cluster_is_shown_offline_without_data_loss() {
    let storage = build_scene(&preset(3, "Stop-Cluster -Force; Wait-Lab 5m")).spaces.unwrap();
    let pool = storage.pool.unwrap().label;
    assert_eq!((pool.mark, pool.note.as_str()), (Mark::Off, "offline"));
    for drive in storage.bays.iter().flat_map(|bay| &bay.drives) {
        assert_eq!((drive.label.mark, drive.bytes_of(Space::Missing)), (Mark::Off, 0), "{drive:?}");
    }
}

#[test]
fn stopping_the_cluster_neither_hides_nor_adds_data_loss() {
    let offline = (Mark::Off, "offline");
    let fail = |drives: &str| format!("{drives} | % {{ Invoke-LabFault DriveFailed WP000$_ }}");
    for (script, pool, volume, broken) in [
        (fail("1"), offline, offline, 1),
        (fail("1, 5, 9"), offline, (Mark::Bad, "offline, data lost"), 3),
        (
            fail("1..9"),
            (Mark::Bad, "0 of 6 drive votes, 3 needed"),
            (Mark::Bad, "offline, the pool has no quorum"),
            9,
        ),
        (
            "Invoke-LabFault DirtyRegionLogFull (Get-Cluster).Name".into(),
            offline,
            (Mark::Bad, "offline, needs a scan"),
            0,
        ),
    ] {
        let session = preset(3, &format!("{script}; Stop-Cluster -Force; Wait-Lab 5m"));
        let storage = build_scene(&session).spaces.unwrap();
        for (card, expected) in [(storage.pool.as_ref().unwrap(), pool), (&storage.volumes[0], volume)] {
            assert_eq!((card.label.mark, card.label.note.as_str()), expected, "{script}");
            assert_eq!(object_mark(&session, card.label.object).unwrap().0, expected.0, "{script}");
        }
        let drives = storage.bays.iter().flat_map(|bay| &bay.drives);
        assert_eq!(drives.filter(|it| it.label.mark != Mark::Off).count(), broken, "{script}");
    }
}

#[test]
fn healthy_cluster_shows_no_redirection_and_no_slow_users() {
    let scene = build_scene(&preset(3, "Wait-Lab 1m"));
    assert!(scene.flows.is_empty(), "{:?}", scene.flows);
    assert!(scene.users.iter().all(|users| users.label.mark == Mark::Ok));
    assert_eq!(scene.spaces.unwrap().pool.unwrap().label.note, "6 of 6 drive votes, 3 needed");
}

#[test]
fn resync_progress_advances_between_events() {
    let mut session = preset(3, &format!("{PAUSE}; {RESUME}"));
    assert_eq!(build_scene(&session).groups[0].hosts[1].label.note, "catching up");
    let [early, later, done] = ["1s", "20s", "1h"].map(|span| {
        run(&mut session, &format!("Wait-Lab {span}"));
        build_scene(&session).spaces.unwrap()
    });
    let stale = [&early, &later, &done].map(|it| it.bays[1].drives[0].bytes_of(Space::Stale));
    assert!(stale[0] > stale[1] && stale[1] > 0 && stale[2] == 0, "{stale:?}");
    assert!(early.volumes[0].done_percent < later.volumes[0].done_percent);
    assert_eq!(early.repairs[0].to, [ObjectRef::Host(HostId(1))]);
    assert!(done.repairs.is_empty());
    assert_eq!(done.volumes[0].label.note, "healthy");
}

#[test]
fn unusual_drives_have_badges_and_hosts_are_grouped_by_rack() {
    let scene = build_scene(&odd_drives());
    let names: Vec<&str> = scene.groups[0].hosts.iter().map(|host| host.label.name.as_str()).collect();
    assert_eq!(names, ["N1", "N3", "N2", "N4"]);
    let drives: Vec<_> = scene.spaces.unwrap().bays.into_iter().flat_map(|bay| bay.drives).collect();
    for badge in Badge::ALL.into_iter().filter(|badge| *badge != Badge::Maintenance) {
        assert!(
            drives.iter().any(|it| it.badge == Some(badge) && it.label.spoken.contains(badge.words())),
            "{badge:?}"
        );
    }
}

#[test]
fn one_failed_drive_among_hundreds_is_named_in_a_label() {
    let scene = build_scene(&cluster(16, 24, 1, "Invoke-LabFault DriveFailed -Target WP0100"));
    for frame in FRAMES {
        let mut shapes = draw(&scene, frame).items.into_iter().flat_map(|item| item.shapes);
        assert!(
            shapes.any(
                |it| matches!(it, Shape::Text { text, class: "ink-bad", .. } if text.contains("failed"))
            ),
            "{frame:?}"
        );
    }
}

#[test]
fn removed_volume_is_not_drawn_even_if_it_was_selected() {
    let mut session = cluster(3, 6, 2, "");
    let selected = Some(build_scene(&session).spaces.unwrap().volumes[1].label.object);
    submit_order(&mut session, Order::RemoveVolume("Volume2".into()));
    for _ in 0..2 {
        let scene = scene(&session, &mut Default::default(), &Focus { selected, hidden: &[] });
        assert!(draw(&scene, FRAMES[0]).items.iter().all(|item| !item.spoken.contains("Volume2")));
        run(&mut session, "Wait-Lab 1m");
    }
}

#[test]
fn the_storage_layer_hides_drives_and_volumes() {
    let focus = Focus { selected: None, hidden: &[Layer::Storage] };
    assert_eq!(scene(&preset(2, ""), &mut Default::default(), &focus).spaces, None);
}

#[test]
fn updating_run_marks_the_node_being_updated() {
    let session = preset(2, "Invoke-CauRun -Force -AsJob; Wait-Lab 2m");
    let scene = scene(&session, &mut lab_view::availability::Ledger::default(), &Focus::default());
    let remarks = scene.groups[0].hosts.iter().flat_map(|host| &host.remarks);
    assert_eq!(remarks.map(|it| &it.what).collect::<Vec<_>>(), ["installing, node 1 of 2"]);
}

#[test]
fn short_frame_hides_drives_before_guests() {
    let mut scene = scene(&preset(3, ""), &mut lab_view::availability::Ledger::default(), &Focus::default());
    let lowest_with_vms = |scene: &Scene| {
        (250..600).step_by(10).find(|height| draw(scene, (900, *height)).item("vm-0").is_some()).unwrap()
    };
    let without_guests = lowest_with_vms(&scene);
    let boundary = scene.groups[0].boundary.clone().unwrap();
    scene.guest_groups.push(lab_stage::scene::GuestGroup { boundary });
    let with_guests = lowest_with_vms(&scene);
    assert!(with_guests < without_guests, "{with_guests} {without_guests}");
    assert_eq!(collision(&draw(&scene, (900, with_guests))), None);
}

fn plain_scene(script: &str) -> Scene {
    let session = play(&format!("Use-LabPreset s2d -Era 2022; {script}"));
    scene(&session, &mut Default::default(), &Focus { selected: None, hidden: &[] })
}

#[test]
fn pool_free_space_counts_only_healthy_drives() {
    let scene = plain_scene(
        "New-Volume -FriendlyName Archive -Size 1900GB -NumberOfColumns 3
        Invoke-LabFault DriveFailed -Target WP0008; Wait-Lab 2m",
    );
    assert_eq!(scene.spaces.unwrap().pool.unwrap().about, "359 GB free");
}

#[test]
fn vm_that_is_shutting_down_is_labelled() {
    let scene = plain_scene("$LabWaitPreference = 'None'; Stop-VM SQL1 -ComputerName N1; Wait-Lab 1s");
    assert_eq!(scene.groups[0].hosts[0].vms[0].label.note, "shutting down");
}

#[test]
fn short_picture_still_names_the_only_vm_of_a_host() {
    let drawing = draw(&plain_scene(""), (700, 342));
    let mut shapes = drawing.items.iter().flat_map(|item| &item.shapes);
    assert!(shapes.any(|it| matches!(it, Shape::Text { text, .. } if text == "SQL1")));
}

#[test]
fn phone_layout_names_the_offline_volume() {
    let scene = build_scene(&preset(
        4,
        "New-Volume -FriendlyName Two -Size 1TB -PhysicalDiskRedundancy 1
        Stop-LabHost N4; Wait-Lab 2m; Invoke-LabFault DriveLost -Target WP0005",
    ));
    let mut shapes = draw(&scene, (372, 320)).items.into_iter().flat_map(|item| item.shapes);
    assert!(shapes.any(|it| matches!(it, Shape::Text { text, .. } if text == "Two offline")));
}

#[test]
fn a_drive_that_replaces_a_failed_one_holds_no_old_data() {
    for (drives, space) in [("'WP0002'", Space::Awaited), ("'WP0002', 'WP0006', 'WP0010'", Space::Missing)] {
        let script = format!(
            "{drives} | % {{ Invoke-LabFault DriveFailed $_ }}; Wait-Lab 5s; Clear-LabFault; Wait-Lab 40s"
        );
        let spaces = build_scene(&preset(3, &script)).spaces.unwrap();
        let new = &spaces.bays[0].drives[1];
        assert!(new.bytes_of(Space::Stale) == 0 && new.bytes_of(space) > 0, "{drives}: {new:?}");
    }
}

#[test]
fn repair_progress_is_kept_when_the_failed_drive_is_replaced() {
    let mut session = preset(3, "Invoke-LabFault DriveFailed WP0006; Wait-Lab 800s");
    let before = build_scene(&session).spaces.unwrap();
    run(&mut session, "Clear-LabFault; Wait-Lab 1s");
    let after = build_scene(&session).spaces.unwrap();
    let done = [&before, &after].map(|it| it.volumes[0].done_percent);
    assert!(done[0] > Some(80) && done[1] > Some(80), "{done:?}");
    assert!((1..Bytes::gib(100).0).contains(&after.bays[1].drives[1].bytes_of(Space::Awaited)));
    run(&mut session, "Wait-Lab 10m");
    assert_eq!(build_scene(&session).spaces.unwrap().volumes[0].label.note, "healthy");
}

#[test]
fn ping_history_still_shows_slow_pings_after_the_disk_recovers() {
    let load = "Set-LabVMDiskLoad SQL1 12Gbps; New-LabRole APP1 -Node N1 -Memory 32GB; Wait-Lab 1m";
    let scene = build_scene(&preset(
        2,
        &format!("{load}; Move-ClusterVirtualMachineRole APP1 -Node N2; Wait-Lab 2s"),
    ));
    let users = scene.users.iter().find(|it| it.label.name.contains("SQL1")).expect("it has users");
    assert!(users.label.mark == Mark::Ok && users.label.spoken.contains("pings slow"), "{users:?}");
}
