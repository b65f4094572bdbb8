//! What holds for every drawing, in every frame.

use lab_session::Session;
use lab_stage::build::{Focus, scene};
use lab_stage::drawing::{Drawing, Item, Rect, Shape};
use lab_stage::layout::draw;
use lab_stage::scene::{CableState, Host, Label, Layer, Scene};
use lab_view::mark::Mark;
use lab_view::object::ObjectRef;

use crate::random;
use crate::situations::{SITUATIONS, play, situation};

/// What the page leaves to the stage at 1366×768, at 1920×1080, on a phone and in a learning platform's frame.
pub(crate) const FRAMES: [(i32, i32); 4] = [(820, 500), (1_374, 810), (372, 550), (696, 410)];
/// What it leaves at 1366×768 while the tree is folded.
pub(crate) const LAPTOP: (i32, i32) = (1_068, 452);
const RANDOM_LABS: u64 = 80;

/// The lab as it opens, and with its first VM selected.
pub(crate) fn scenes(session: &Session) -> [Scene; 2] {
    let first = session.world().vms.ids().next().map(ObjectRef::Vm);
    [None, first].map(|selected| scene(session, &mut Default::default(), &Focus { selected, hidden: &[] }))
}

/// Two labels that touch, a label or box that crosses the edge of a box, or one that leaves the drawing.
pub(crate) fn collision(drawing: &Drawing) -> Option<String> {
    fn claims(item: &Item) -> impl Iterator<Item = (&str, Rect, bool)> {
        let shapes = item.shapes.iter().filter(|shape| shape.claim().is_some());
        shapes.zip(item.claims()).map(|(shape, rect)| match shape {
            Shape::Text { text, .. } => (text.as_str(), rect, false),
            _ => (item.id.as_str(), rect, true),
        })
    }
    let all: Vec<_> = drawing.items.iter().flat_map(claims).collect();
    let frame = Rect::new(0, 0, drawing.size.0, drawing.size.1);
    all.iter().enumerate().find_map(|(at, &(name, rect, is_box))| {
        let crosses = |&&(_, other, other_is_box): &&(&str, Rect, bool)| {
            rect.overlaps(other) && !(is_box && rect.contains(other) || other_is_box && other.contains(rect))
        };
        let crossing =
            all[at + 1..].iter().find(crosses).map(|other| format!("{name} {rect:?} crosses {other:?}"));
        crossing.or_else(|| (!frame.contains(rect)).then(|| format!("{name} {rect:?} leaves the drawing")))
    })
}

pub(crate) fn overflow(drawing: &Drawing, (width, height): (i32, i32)) -> Option<String> {
    let zoomed = |length: i32| length * drawing.zoom_percent / 100;
    (zoomed(drawing.size.0) > width || zoomed(drawing.size.1) > height)
        .then(|| format!("it needs {:?}", drawing.size))
}

/// A host, a count of votes or a VM's users that the scene has and the drawing lacks.
pub(crate) fn find_omission(scene: &Scene, drawing: &Drawing) -> Option<String> {
    let hosts = scene.groups.iter().flat_map(|group| &group.hosts).map(|host| &host.label);
    let boundaries = scene.groups.iter().filter_map(|group| Some(&group.boundary.as_ref()?.label));
    let mut labels = hosts.chain(boundaries).chain(scene.arrays.iter().map(|array| &array.label));
    let missing =
        labels.find(|label| drawing.items.iter().all(|item| !item.spoken.starts_with(&label.spoken)));
    let has_users = drawing.order.iter().any(|id| id.starts_with("users-"));
    let missing = missing.map(|label| format!("{} is missing", label.name));
    missing
        .or_else(|| (has_users == scene.user_groups.is_empty()).then(|| "the users are missing".to_owned()))
}

/// Bad news that the scene has, and of which the drawing shows no sign.
pub(crate) fn find_unmarked_problem(scene: &Scene, drawing: &Drawing) -> Option<String> {
    let shapes_of = |label: &Label| drawing.item(&label.object.key()).map_or(&[][..], |item| &item.shapes);
    let is_red_or_amber = |shape: &Shape| matches!(shape, Shape::Text { class: "ink-warn" | "ink-bad", .. });
    let is_cross = |shape: &Shape| matches!(shape, Shape::Area { class: "d-break", .. });
    let is_told_by_team = |cable: &Label| {
        let mut bundles = scene.converged.iter().flat_map(|all| &all.bundles);
        bundles.any(|it| {
            it.member(cable.object).is_some() && it.label.mark != Mark::Ok && !shapes_of(&it.label).is_empty()
        })
    };
    let is_silent = |host: &&Host| {
        let mut broken = host
            .cables
            .iter()
            .filter(|cable| cable.state == CableState::Broken && !is_told_by_team(&cable.label));
        let has_remark = host.remarks.iter().any(|remark| remark.mark == Mark::Bad);
        broken.any(|cable| shapes_of(&cable.label).is_empty() && !shapes_of(&host.label).iter().any(is_cross))
            || has_remark && !shapes_of(&host.label).iter().any(is_red_or_amber)
    };
    let host = scene.groups.iter().flat_map(|group| &group.hosts).find(is_silent).map(|host| &host.label);
    let disks = scene.arrays.iter().filter_map(|array| Some(&array.disks.first()?.label));
    let mut others = disks.chain(scene.remotes.iter().map(|remote| &remote.label));
    let hidden = host.or_else(|| others.find(|label| label.mark == Mark::Bad && shapes_of(label).is_empty()));
    hidden.map(|label| format!("the trouble of {} is not shown", label.name))
}

pub(crate) fn faults(name: &str, session: &Session) -> Vec<String> {
    let mut faults = Vec::new();
    for scene in scenes(session) {
        for frame in FRAMES {
            let drawing = draw(&scene, frame);
            let too_large = overflow(&drawing, frame).filter(|_| session.world().hosts.len() <= 16);
            let found = [
                collision(&drawing),
                too_large,
                find_omission(&scene, &drawing),
                find_unmarked_problem(&scene, &drawing),
            ]
            .into_iter()
            .flatten();
            faults.extend(found.map(|fault| format!("{name} in {frame:?}: {fault}")));
        }
    }
    faults
}

#[test]
fn nothing_overlaps_or_leaves_the_frame_in_a_random_lab() {
    let faults: Vec<_> =
        (0..RANDOM_LABS).flat_map(|seed| faults(&format!("lab {seed}"), &random::lab(seed))).collect();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn nothing_overlaps_or_leaves_the_frame_in_a_known_situation() {
    let faults: Vec<_> = SITUATIONS.iter().flat_map(|(name, script)| faults(name, &play(script))).collect();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_frame_that_is_too_small_scrolls_without_omitting_objects() {
    for name in ["split", "guest-failover", "cloud-belief", "live-migration"] {
        let [_, scene] = scenes(&situation(name));
        for frame in [(0, 0), (120, 900), (300, 200), (3_000, 150)] {
            let drawing = draw(&scene, frame);
            assert_eq!(collision(&drawing).or(find_omission(&scene, &drawing)), None, "{name} in {frame:?}");
        }
    }
}

#[test]
fn unusual_labs_and_hidden_layers_are_drawn_without_overlap() {
    let networks = "1..20 | % { New-LabNetwork \"Network-$_\" -Subnet \"10.1.$_.0/24\" }";
    let arrays = "1..12 | % { New-LabArray \"A$_\" -Kind FibreChannel -Pool 1TB; New-LabLun \"A$_\" -Name \"L$_\" -Size 1GB }";
    let start = "Use-LabPreset two-node-csv -Era 2008R2";
    for script in
        [networks.to_owned(), arrays.to_owned(), format!("{start}; {networks}; {arrays}"), start.to_owned()]
    {
        let session = play(&script);
        for hidden in [&[][..], &Layer::ALL] {
            let scene = scene(&session, &mut Default::default(), &Focus { selected: None, hidden });
            for drawing in FRAMES.map(|frame| draw(&scene, frame)) {
                assert_eq!(collision(&drawing).or(find_omission(&scene, &drawing)), None, "{script}");
            }
        }
    }
}

#[test]
fn migrating_vm_is_drawn_on_both_hosts_even_when_they_are_crowded() {
    let start = "Use-LabPreset datacenter -Nodes 6 -Luns 1 -Vms 60 -Era 2022; Move-ClusterVirtualMachineRole VM55 -Wait 0";
    let [scene, _] = scenes(&play(&format!("{start}; Wait-Lab 1500ms")));
    // In the lowest frame, six hosts are tiles.
    for &frame in &FRAMES[..3] {
        let moving = draw(&scene, frame)
            .items
            .into_iter()
            .filter(|item| item.id.ends_with("vm-54") && item.classes.contains(&"d-chip"));
        assert_eq!(moving.count(), 2, "in {frame:?}");
    }
}

#[test]
fn selecting_a_vm_does_not_move_it() {
    let session = situation("healthy");
    let places = |selected| {
        let scene = scene(&session, &mut Default::default(), &Focus { selected, hidden: &[] });
        let vms = draw(&scene, FRAMES[0]).items.into_iter().filter(|item| item.id.starts_with("vm-"));
        vms.map(|item| (item.id, item.origin)).collect::<Vec<_>>()
    };
    assert_eq!(places(None).len(), 3);
    for vm in session.world().vms.ids() {
        assert_eq!(places(Some(ObjectRef::Vm(vm))), places(None));
    }
}

#[test]
fn every_cable_of_a_small_lab_can_be_selected_and_has_room_for_its_button() {
    let session = situation("healthy");
    let [scene, _] = scenes(&session);
    for frame in FRAMES {
        let drawing = draw(&scene, frame);
        for key in session.world().nics.ids().map(|nic| ObjectRef::Cable(nic).key()) {
            assert!(
                drawing.order.contains(&key) && drawing.room_beside(&key, (180, 28)).is_some(),
                "{key} in {frame:?}"
            );
        }
    }
}

#[test]
fn short_wide_host_shows_its_vms_beside_a_remark() {
    let [scene, _] = scenes(&play(
        "Use-LabPreset two-node-csv -Era 2022
        'SQL1', 'WEB1', 'TEST1' | % { Set-ClusterOwnerNode -Resource \"Virtual Machine $_\" -Owners HV1 }
        Suspend-ClusterNode HV1 -Drain; Wait-Lab 2m",
    ));
    let drawing = draw(&scene, (820, 290));
    let mut shapes = drawing.items.iter().flat_map(|item| &item.shapes);
    assert!(shapes.any(|it| matches!(it, Shape::Text { text, .. } if text.ends_with("drain failed"))));
    assert!(drawing.items.iter().any(|item| item.id.starts_with("vm-")));
    assert_eq!(collision(&drawing), None);
}

#[test]
fn clicking_the_overflow_count_reveals_each_vm_and_disk_in_turn() {
    let session = play(
        r"Use-LabPreset two-node-csv -Era 2022
        1..9 | % { New-VM V$_ -ComputerName HV1; New-LabLun ARRAY1 L$_ 1GB }",
    );
    let world = session.world();
    let host = world.hosts.ids().next().map(ObjectRef::Host).unwrap();
    let array = world.arrays.ids().next().map(ObjectRef::Array).unwrap();
    for (owner, letter) in [(host, 'V'), (array, 'L')] {
        let (mut selected, mut spoken) = (None, Vec::new());
        for _ in 0..12 {
            let drawing =
                draw(&scene(&session, &mut Default::default(), &Focus { selected, hidden: &[] }), (372, 320));
            selected = drawing.item(&format!("rest-{}", owner.key())).unwrap().object;
            spoken.extend(drawing.items.into_iter().map(|item| item.spoken));
        }
        for name in (1..=9).map(|at| format!("{letter}{at}")) {
            assert!(spoken.iter().any(|it| it.starts_with(&name)), "{name}");
        }
    }
}

/// The labels that end in an ellipsis.
pub(crate) fn cut_labels(drawing: &Drawing) -> Vec<&str> {
    let shapes = drawing.items.iter().flat_map(|item| &item.shapes);
    let texts =
        shapes.filter_map(|it| if let Shape::Text { text, .. } = it { Some(text.as_str()) } else { None });
    texts.filter(|text| text.contains('…')).collect()
}

#[test]
fn no_label_of_a_known_situation_is_cut_on_a_laptop() {
    let mut cut = Vec::new();
    for (name, script) in SITUATIONS {
        for scene in scenes(&play(script)) {
            cut.extend(cut_labels(&draw(&scene, LAPTOP)).into_iter().map(|it| format!("{name}: {it}")));
        }
    }
    assert!(cut.is_empty(), "{}", cut.join("\n"));
}

#[test]
fn no_cable_is_drawn_over_the_label_of_a_cluster() {
    for (name, script) in SITUATIONS {
        let [scene, _] = scenes(&play(script));
        for drawing in FRAMES.map(|frame| draw(&scene, frame)) {
            let has = |class| move |item: &Item| item.classes.contains(&class);
            let last_cable = drawing.items.iter().rposition(|it| has("d-cable")(it) || has("d-bundle")(it));
            let first_pill = drawing.items.iter().position(has("d-pill"));
            let is_wired = drawing.items.iter().all(|it| !has("d-trunk")(it));
            assert!(!is_wired || first_pill.is_none() || last_cable < first_pill, "{name}");
        }
    }
}

#[test]
fn a_host_with_few_vms_does_not_grow_with_a_tall_frame() {
    let [scene, _] = scenes(&situation("healthy"));
    let height = |frame| draw(&scene, frame).item("host-0").and_then(|it| it.claims().next()).unwrap().height;
    assert_eq!(height((820, 1_000)), height((820, 700)));
    assert!(height((820, 1_000)) < 200);
}
