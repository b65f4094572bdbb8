//! Seeded random sequences of gestures. `WORKBENCH_RUNS` sets how many, and `WORKBENCH_SEED` the first.
#![expect(clippy::print_stdout, reason = "`--nocapture` shows where Show me stops")]

use lab_kernel::Rng;
use lab_shell::{Item, Shell};
use lab_units::{VmId, WindowsVersion};
use lab_view::mark::Mark;
use lab_view::proof::Proof;
use lab_workbench::{Gesture, Part, Problem, Stock, fields, needs, table};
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
    // One lab in three goes on from a cluster with a replica in a second site.
    if seed % 3 == 2 {
        bench = crate::sites::cluster_and_spare_host();
        bench.drag("VM1", "HV3");
        bench.pass(3_600);
        if rng.below(2) == 0 {
            bench.fail_over_and_restore();
        }
    }
    for _ in 0..10 + rng.below(30) {
        let Some(gesture) = random_gesture(&bench, &mut rng) else { continue };
        let (before, commands) = (bench.picture(), bench.session.played());
        if bench.try_to(&gesture).is_ok() && bench.session.played() > commands {
            assert_changes(&mut bench, &before, &gesture);
        }
        assert_list_is_true(&bench);
        assert_no_working_pair_is_named(&bench);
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

fn assert_no_working_pair_is_named(bench: &Bench) {
    let world = bench.session.world();
    let findings = bench.findings();
    for (one, other) in world.hosts.ids().flat_map(|one| world.hosts.ids().map(move |other| (one, other))) {
        let claim = format!("{} and {} do not reach", world.host_name(one), world.host_name(other));
        let is_for_storage =
            |network| world.arrays.values().any(|array| array.portals().any(|it| it == network));
        let talk = |network| {
            !is_for_storage(network) && world.path(one, other, network) && world.path(other, one, network)
        };
        let is_named = findings.iter().any(|it| it.text.contains(&claim));
        assert!(!is_named || !world.networks.ids().any(talk), "{claim}");
    }
}

/// Presses Show me until it has nothing to show. No step may stop a VM that would have run on, or start a second copy.
fn finish_without_harm(bench: &mut Bench) -> Result<(), Problem> {
    let running = |bench: &Bench| {
        let world = bench.session.world();
        let runs = |vm: &VmId| world.vm_instance(*vm).is_some_and(|(_, state)| state.runs());
        Vec::from_iter(world.vms.ids().filter(runs))
    };
    let doubles = |bench: &Bench| {
        let (pairs, running) =
            (bench.session.world().replication().into_iter().flat_map(|it| it.pairs()), running(bench));
        pairs.filter(|it| running.contains(&it.primary) && running.contains(&it.replica)).count()
    };
    for _ in 0..300 {
        let Some(step) = needs::next_step(&bench.session, bench.version)? else { return Ok(()) };
        let (before, mut idle) = (running(bench), bench.clone());
        bench.try_to(&step).expect("it was rehearsed");
        if before.is_empty() {
            continue;
        }
        let mut later = bench.clone();
        later.pass(120);
        idle.session.advance_to(later.session.now(), u64::MAX);
        let (with, without) = (running(&later), running(&idle));
        let stopped = before.iter().filter(|vm| !with.contains(vm) && without.contains(vm)).count();
        // Stopping one of two running copies is the repair.
        assert!(stopped <= doubles(&idle).saturating_sub(doubles(&later)), "“{}” stops a VM", step.label);
        assert!(doubles(&later) <= doubles(&idle), "“{}” starts a second copy", step.label);
    }
    panic!("Show me goes in a circle:\n{}", lab_shell::scenario::write(&bench.session));
}

/// Checks each need that is called met against the World itself.
fn assert_list_is_true(bench: &Bench) {
    let world = bench.session.world();
    // A host in another site may be left out of the cluster.
    if !world.sites().is_empty() {
        return;
    }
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
    for (need, is_true) in needs::of(&bench.session, bench.version).iter().zip(truths) {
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
    let result = finish_without_harm(&mut bench);
    assert_script_repeats(&bench);
    if let Err(problem) = &result {
        println!("stops: {}", problem.sentence());
        assert!(!problem.fact.is_empty() && !problem.remedy.is_empty());
        return false;
    }
    // A VM that has just got its disk back goes on a moment later.
    bench.pass(30);
    let world = bench.session.world();
    let findings = world.findings(&world.node_hosts().collect::<Vec<_>>());
    assert!(findings.iter().all(|it| it.outcome != Outcome::Failed), "{findings:?}");
    // After a failover, the VM runs on the standalone host of the second site.
    if world
        .vms
        .ids()
        .any(|vm| world.vm_instance(vm).is_some_and(|(host, _)| world.cluster_of(host).is_none()))
    {
        return true;
    }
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
