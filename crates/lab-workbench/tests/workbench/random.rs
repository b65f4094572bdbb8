//! Seeded random sequences of gestures. `WORKBENCH_RUNS` sets how many, and `WORKBENCH_SEED` the first.
#![expect(clippy::print_stdout, reason = "`--nocapture` shows where Show me stops")]

use lab_kernel::Rng;
use lab_shell::{Item, Shell};
use lab_units::WindowsVersion;
use lab_view::mark::Mark;
use lab_view::proof::Proof;
use lab_workbench::{Gesture, Part, Stock, fields, needs, table};
use lab_world::preset::Preset;
use lab_world::state::Outcome;

use crate::bench::Bench;

const TEXTS: [&str; 9] =
    ["HV1", "LAN", "O'Neil $x", "2GB", "64GB", "600GB", "10Gbps", "10.0.1.0/24", "10.9.0.0/30"];

fn pick<T: Clone>(rng: &mut Rng, from: &[T]) -> Option<T> {
    from.get(rng.below(from.len().max(1) as u32) as usize).cloned()
}

fn random_gesture(bench: &Bench, rng: &mut Rng) -> Option<Gesture> {
    let (world, picture) = (bench.session.world(), bench.picture());
    let places: Vec<Part> = picture.tiles().map(|tile| tile.part).chain([Part::Rack]).collect();
    let shelf: Vec<Part> = Stock::COMMON.into_iter().chain(Stock::MORE).map(Part::Shelf).collect();
    let part = pick(rng, &places)?;
    let drops =
        |what| places.iter().filter_map(|onto| table::drop(world, bench.version, what, *onto)).collect();
    let gestures: Vec<Gesture> = match rng.below(10) {
        0 => drops(pick(rng, &shelf)?),
        1 | 2 => drops(part),
        3 | 4 => table::menu(world, bench.version, part),
        5 => picture.chips().filter_map(|chip| chip.gesture.clone()).collect(),
        6 => vec![pick(rng, &fields::of(world, part))?.set(part, pick(rng, &TEXTS)?)],
        // Without help, no sequence would get as far as a cluster.
        _ => return needs::next_step(&bench.session, bench.version).ok()?,
    };
    pick(rng, &gestures)
}

fn apply_random_gestures(seed: u64) -> Bench {
    let mut rng = Rng::stream(seed, "workbench");
    let version = pick(&mut rng, &WindowsVersion::ALL).expect("there are versions");
    let mut bench = Bench::new(Preset::Empty, version);
    for _ in 0..rng.below(40) {
        let Ok(Some(step)) = needs::next_step(&bench.session, version) else { break };
        bench.try_to(&step).expect("it was rehearsed");
    }
    for _ in 0..10 + rng.below(30) {
        let Some(gesture) = random_gesture(&bench, &mut rng) else { continue };
        let (before, commands) = (bench.picture(), bench.session.played());
        if bench.try_to(&gesture).is_ok() && bench.session.played() > commands {
            assert_changes(&mut bench, &before, &gesture);
        }
        assert_list_is_true(&bench);
    }
    bench
}

fn assert_changes(bench: &mut Bench, before: &lab_workbench::picture::Picture, gesture: &Gesture) {
    // A move shows once the cluster has begun it.
    for _ in 0..20 {
        if bench.picture() != *before {
            return;
        }
        bench.session.advance_by(lab_kernel::SimDuration::from_millis(100));
    }
    panic!("“{}” leaves the picture as it was", gesture.label);
}

/// Checks each need that is called met against the World itself.
fn assert_list_is_true(bench: &Bench) {
    let world = bench.session.world();
    let hosts = || world.hosts.values();
    let disks = || world.luns.ids().filter(|lun| !world.is_share(*lun) && !world.is_virtual_disk(*lun));
    let talk =
        |network| world.hosts.ids().all(|a| world.hosts.ids().all(|b| a == b || world.path(a, b, network)));
    let truths = [
        hosts().count() >= 2,
        hosts().all(|host| host.features.contains(&lab_world::command::Feature::HyperV)),
        world.networks.ids().filter(|network| talk(*network)).count() >= 2,
        hosts().all(|a| {
            !a.switches.is_empty()
                && hosts()
                    .all(|b| a.switches.iter().all(|it| b.switches.iter().any(|its| its.name == it.name)))
        }),
        disks().all(|lun| world.hosts.ids().all(|host| world.reaches_lun(host, lun))),
        disks().all(|lun| {
            world.user_of(lun).is_some() || world.luns[lun].volume().is_some_and(|it| !it.damaged)
        }),
        hosts().all(|host| host.service().is_some_and(|it| it.is_quorate())),
        lab_view::cluster::known(world).is_some_and(|it| it.witness.is_some() || it.nodes.len() % 2 == 1),
        world.luns.ids().any(|lun| world.clustered(lun) || world.is_share(lun)),
        world.vms.iter().any(|(id, vm)| vm.group.is_some() && world.vm_instance(id).is_some()),
    ];
    for (need, is_true) in needs::of(world, bench.version).iter().zip(truths) {
        assert!(need.mark != Mark::Ok || is_true, "“{}” is called done", need.title);
    }
}

fn assert_script_repeats(bench: &Bench) {
    let (script, mut again) = (lab_shell::scenario::write(&bench.session), Bench::empty().session);
    let outcome = Shell::new().run(&script, &mut again);
    let errors = outcome.items.iter().filter(|it| matches!(it, Item::Error(_))).flat_map(Item::lines);
    assert_eq!(errors.collect::<Vec<_>>(), [""; 0], "{script}");
    assert_eq!(again.digest(), bench.session.digest(), "{script}");
}

/// Returns whether Show me has reached a working cluster.
fn check_random_build(seed: u64) -> bool {
    println!("seed {seed}");
    let mut bench = apply_random_gestures(seed);
    bench.pass(300);
    let result = bench.finish();
    assert_script_repeats(&bench);
    if let Err(problem) = &result {
        println!("stops: {}", problem.sentence());
        assert!(!problem.fact.is_empty() && !problem.remedy.is_empty());
        return false;
    }
    // A VM that has just got its disk back goes on a moment later.
    bench.pass(30);
    let world = bench.session.world();
    let findings = world.findings(&world.hosts.ids().collect::<Vec<_>>());
    assert!(findings.iter().all(|it| it.outcome != Outcome::Failed), "{findings:?}");
    let verdict = bench.prove(Proof::HostLoss);
    assert!(verdict.has_passed, "{}\n{}", verdict.sentence, lab_shell::scenario::write(&bench.session));
    true
}

#[test]
fn picture_checklist_and_script_stay_correct_after_random_gestures() {
    let first = lab_effort::number_in("WORKBENCH_SEED").unwrap_or(0);
    let runs = lab_effort::number_in("WORKBENCH_RUNS").unwrap_or(100);
    let results: Vec<_> = (first..first + runs)
        .map(|seed| (seed, std::panic::catch_unwind(|| check_random_build(seed))))
        .collect();
    let failed: Vec<u64> = results.iter().filter(|(_, it)| it.is_err()).map(|(seed, _)| *seed).collect();
    let finished = results.iter().filter(|(_, it)| matches!(it, Ok(true))).count();
    println!("Show me finished {finished} of {runs} labs");
    assert_eq!(failed, [0; 0], "these seeds fail");
    assert!(finished as u64 * 4 >= runs * 3, "Show me finished only {finished} of {runs} labs");
}
