//! What the picture must tell without any text beside it.

use lab_session::Session;
use lab_stage::build::{Focus, scene};
use lab_stage::drawing::{Drawing, Item, Shape};
use lab_stage::layout::draw;
use lab_stage::scene::spaces::Space;
use lab_stage::scene::{FlowKind, Layer, Scene, Vote};
use lab_view::mark::Mark;

use crate::consistency::check_references;
use crate::layout::{FRAMES, faults, scenes};
use crate::situations::{play, run, situation};

const LAPTOP: (i32, i32) = FRAMES[0];
const SPLIT: &str =
    "Get-ClusterNetwork | % { Disable-LabNetwork $_.Name -Between N1, N2 -And N3, N4 }; Wait-Lab 1m";

fn build_scene(session: &Session) -> Scene {
    scene(session, &mut Default::default(), &Focus::default())
}

fn with_class<'a>(drawing: &'a Drawing, class: &'static str) -> impl Iterator<Item = &'a Item> {
    drawing.items.iter().filter(move |item| item.classes.contains(&class))
}

fn item_text(item: &Item) -> String {
    let texts = item.shapes.iter().filter_map(|shape| match shape {
        Shape::Text { text, .. } => Some(text.trim()),
        _ => None,
    });
    texts.collect::<Vec<_>>().join(" ")
}

fn all_words(drawing: &Drawing, class: &'static str) -> Vec<String> {
    with_class(drawing, class).map(item_text).collect()
}

#[test]
fn after_a_partition_the_witness_is_drawn_with_the_winning_side() {
    for lab in ["cluster -Witness Disk", "cluster -Witness FileShare", "cluster -Witness Cloud", "s2d"] {
        let mut session = play(&format!("Use-LabPreset {lab} -Nodes 4 -Era 2022 -Seed 1"));
        assert!(build_scene(&session).flows.is_empty(), "{lab}");
        run(&mut session, SPLIT);
        assert_eq!(faults(lab, &session), [""; 0]);
        let scene = build_scene(&session);
        check_references(&scene, lab);
        let votes: Vec<_> = scene.groups.iter().flat_map(|it| &it.hosts).filter_map(|it| it.vote).collect();
        assert_eq!(votes, [Vote::Present; 4], "{lab}: each side counts by its own table");

        let drawing = draw(&scene, LAPTOP);
        let pills = all_words(&drawing, "d-pill");
        assert!(pills[0].ends_with("3 of 3 votes, 2 needed has quorum"), "{lab}: {pills:?}");
        assert!(pills[1].ends_with("2 of 5 votes, 3 needed no quorum"), "{lab}: {pills:?}");
        let line = with_class(&drawing, "flow-vote").next().expect("the witness has a line");
        assert!(line.shapes.iter().any(|it| matches!(it, Shape::Path { .. })), "{lab}");
        assert!(all_words(&drawing, "d-tag").iter().any(|it| it.ends_with("+1 vote for N1")), "{lab}");

        let focus = Focus { selected: None, hidden: &[Layer::Votes] };
        let flows = lab_stage::build::scene(&session, &mut Default::default(), &focus).flows;
        assert!(flows.iter().all(|flow| flow.kind != FlowKind::Vote), "{lab}");
    }
}

#[test]
fn both_sides_of_a_tie_keep_their_votes() {
    let scene =
        build_scene(&play(&format!("Use-LabPreset cluster -Nodes 4 -Witness None -Era 2008R2; {SPLIT}")));
    assert!(scene.groups.iter().flat_map(|it| &it.hosts).all(|host| host.vote == Some(Vote::Present)));
}

#[test]
fn a_guest_cluster_shows_its_name_its_service_and_its_files() {
    let mut session = play(
        "Use-LabPreset guest-cluster -Era 2012R2 -Seed 1; Wait-Lab 30s; Stop-LabHost N2 -TurnOff; Wait-Lab 6s",
    );
    let services = |scene: &Scene| -> Vec<_> {
        scene.groups[0].hosts.iter().flat_map(|host| &host.vms).map(|vm| vm.service.clone()).collect()
    };
    let scene = build_scene(&session);
    assert_eq!(services(&scene), [None, Some(("APP1".to_owned(), Mark::Bad))]);
    for frame in FRAMES {
        let pills = all_words(&draw(&scene, frame), "d-pill");
        assert!(pills[0].starts_with("CLUSTER1 2 of 3"), "{frame:?}: {pills:?}");
        assert!(pills[1].starts_with("GUEST1 2 of 3"), "{frame:?}: {pills:?}");
    }
    let drawing = draw(&scene, LAPTOP);
    assert!(all_words(&drawing, "d-chip").contains(&"APP1 G2 crashed".to_owned()));
    let files = all_words(&drawing, "is-file");
    assert!(
        files.len() == 2 && files.iter().all(|it| it.starts_with("GUEST1-") && it.contains("file")),
        "{files:?}"
    );

    run(&mut session, "Wait-Lab 1m");
    assert_eq!(services(&build_scene(&session))[0], Some(("APP1".to_owned(), Mark::Ok)));
}

#[test]
fn cluster_label_keeps_its_name_among_many_cables() {
    for nodes in 2..=6 {
        let script = format!("Use-LabPreset cluster -Nodes {nodes} -Era 2022; Stop-LabHost N2; Wait-Lab 1m");
        let scene = build_scene(&play(&script));
        for frame in FRAMES {
            let pill = &all_words(&draw(&scene, frame), "d-pill")[0];
            assert!(pill.starts_with("CLUSTER1 ") && pill.contains(" of "), "{nodes} in {frame:?}: {pill}");
        }
    }
}

#[test]
fn pool_without_quorum_shows_all_copies_as_offline() {
    let mut session = play("Use-LabPreset s2d; 'N2', 'N3' | % { Stop-LabHost $_ -TurnOff; Wait-Lab 5m }");
    let held = |scene: &Scene, space| -> u64 {
        scene.spaces.iter().flat_map(|it| &it.bays[0].drives).map(|it| it.bytes_of(space)).sum()
    };
    let scene = build_scene(&session);
    assert!(held(&scene, Space::Current) == 0 && held(&scene, Space::Offline) > 0);
    let drawing = draw(&scene, LAPTOP);
    assert_eq!(all_words(&drawing, "d-pill"), ["CLUSTER1 2 of 3 votes, 2 needed runs without its pool"]);
    assert_eq!(all_words(&drawing, "d-bay")[0], "2 TB intact but offline");
    let drives = drawing.items.iter().filter(|item| item.id.starts_with("drive-"));
    let signs = ["sign-present", "sign-missing"].map(|sign| {
        let shapes = drives.clone().flat_map(|item| &item.shapes);
        shapes.filter(|it| matches!(it, Shape::Path { class, .. } if *class == sign)).count()
    });
    assert_eq!(signs, [2, 4]);

    run(&mut session, "Start-LabHost N3; Wait-Lab 10m");
    let scene = build_scene(&session);
    assert!(held(&scene, Space::Current) > 0 && held(&scene, Space::Offline) == 0);
}

#[test]
fn a_missing_vlan_marks_its_cable_its_adapter_and_its_subnet() {
    let scene = build_scene(&play("Use-LabPreset s2d; Set-LabSwitchPort N2 NIC1 -Vlan 712; Wait-Lab 40s"));
    let subnets = &scene.converged.as_ref().unwrap().lans[0].subnets;
    assert_eq!(
        subnets.iter().map(|it| it.label.note.as_str()).collect::<Vec<_>>(),
        ["", "dropped at N2", ""]
    );
    let drawing = draw(&scene, LAPTOP);
    assert_eq!(with_class(&drawing, "d-flow").filter(|it| it.classes.contains(&"is-bad")).count(), 1);
    assert_eq!(all_words(&drawing, "d-cable-note"), ["2 × 10 Gbps", "NIC1: no VLAN 711", "2 × 10 Gbps"]);
}

#[test]
fn cable_label_stays_next_to_its_host() {
    let scene = build_scene(&play(
        "Use-LabPreset datacenter -Nodes 4 -Luns 1 -Vms 4 -Era 2022
        Get-ClusterNetwork | % { Disable-LabNic N2 $_.Name; Disable-LabNic N3 $_.Name }; Wait-Lab 45s",
    ));
    assert_eq!(with_class(&draw(&scene, LAPTOP), "d-cable-note").count(), 4);
    for drawing in FRAMES.map(|frame| draw(&scene, frame)) {
        for note in with_class(&drawing, "d-cable-note").flat_map(Item::claims) {
            let hosts = with_class(&drawing, "d-host").filter_map(Item::place);
            assert_eq!(hosts.filter(|host| host.overlaps(note.grown(0, 100))).count(), 1, "{note:?}");
        }
    }
}

/// The end of a flow is at its place at once, while its VM still glides there.
#[test]
fn flow_endpoint_is_drawn_as_an_outline() {
    let [_, scene] = scenes(&situation("healthy"));
    let mut shapes = draw(&scene, LAPTOP).items.into_iter().flat_map(|item| item.shapes);
    assert!(shapes.any(|it| matches!(it, Shape::Area { class: "d-end", .. })));
    let sheet = include_str!("../../../lab-web/src/features/datacenter/stage/style.css");
    let rules: Vec<&str> = sheet.lines().filter(|rule| rule.contains(".d-end")).collect();
    assert!(matches!(rules[..], [rule] if rule.contains("fill: none")), "{rules:?}");
}
