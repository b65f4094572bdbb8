//! Random campaigns through the whole lab.
//!
//! `SWARM_SEED=7 cargo test -p lab-tests swarm::` runs one campaign alone, `SWARM_RUNS=100000` many, from
//! `SWARM_FROM` on; `SWARM_SIZE` (`small`, `any`, `medium`, `large`, `guests`, `neighbours`) chooses the clusters. Each run says how many years its
//! clusters lived per hour of one core.

mod networks;
mod recovery;
mod sites;
mod spaces;

use std::io::Write as _;

use lab_effort::number_in;
use lab_kernel::SimDuration;
use lab_session::Start;
use lab_tests::clock::computed_ms;
use lab_tests::swarm::{Shape, Sizes, exhaustive, run, run_tampered};
use lab_units::WindowsVersion;
use lab_world::preset::{GuestStorage, Preset, WitnessKind};

const SMALL: Sizes = Sizes { least: 3, most: 8, shape: Shape::Hosts };
const ANY: Sizes = Sizes { least: 2, most: 16, shape: Shape::Hosts };
const GUESTS: Sizes = Sizes { least: 2, most: 5, shape: Shape::Guests };
const NEIGHBOURS: Sizes = Sizes { least: 4, most: 6, shape: Shape::Neighbours };
const MEDIUM: Sizes = Sizes { least: 24, most: 24, shape: Shape::Hosts };
const LARGE: Sizes = Sizes { least: 64, most: 64, shape: Shape::Hosts };
/// Campaigns that are known to fail, by size, seed and broken condition, each with its `// WRONG: reason`; printed each time.
const KNOWN: [(&str, u64, &str); 0] = [];
/// Campaigns that once failed, by size and seed. They run every time.
const REGRESSION_SEEDS: [(&str, u64); 8] = [
    // A leader that hangs, or is slow, is behind: no second quorate partition.
    ("small", 337),
    ("small", 1_046),
    ("small", 2_914),
    // A VM that ended on one host could not be saved on another.
    ("small", 2_480),
    // Two sides, one of them forced, took a disk from each other for ever.
    ("any", 1_438),
    // A node that was admitted before any failed join attempt kept ignoring other nodes that wanted to join.
    ("small", 6_088),
    ("any", 1_265),
    // A saved member woke up as the leader of a view that had long been replaced.
    ("guests", 470),
];
const SECONDS_OF_A_YEAR: f64 = 365.25 * 86_400.0;

#[test]
fn three_to_eight_nodes_survive_random_faults() {
    run_campaigns("small", "3 to 8 nodes", SMALL, [30, 300]);
}

#[test]
fn two_to_sixteen_nodes_survive_random_faults() {
    run_campaigns("any", "2 to 16 nodes", ANY, [10, 60]);
}

#[test]
fn large_clusters_survive_random_faults() {
    run_campaigns("medium", "24 nodes", MEDIUM, [1, 1]);
    run_campaigns("large", "64 nodes", LARGE, [0, 1]);
}

#[test]
fn guest_clusters_survive_random_faults() {
    run_campaigns("guests", "2 to 5 guests on 3 hosts", GUESTS, [15, 60]);
}

#[test]
fn two_clusters_on_one_array_survive_random_faults() {
    run_campaigns("neighbours", "two clusters on one array", NEIGHBOURS, [10, 30]);
}

#[test]
fn reservation_key_collision_between_clusters_is_detected() {
    let report = (1..=10_000).find_map(|seed| {
        run_tampered(seed, NEIGHBOURS, Some(|world| world.plant(lab_world::world::Defect::KeysCollide))).err()
    });
    assert!(
        report.as_ref().is_some_and(|report| report.contains("OneNodePerKey does not hold")),
        "{report:?}"
    );
}

/// `MODEL_DEEPER=1` looks one move deeper.
#[test]
fn guest_cluster_is_safe_under_every_short_failure_sequence() {
    let depth = 2 + number_in("MODEL_DEEPER").unwrap_or(0) as usize;
    for (storage, witness, version) in [
        (GuestStorage::SharedVhdx, WitnessKind::Disk, WindowsVersion::Ws2012R2),
        (GuestStorage::Smb, WitnessKind::FileShare, WindowsVersion::Ws2022),
    ] {
        let preset = Preset::GuestCluster { hosts: 3, nodes: 2, storage, witness, version };
        let count =
            exhaustive::explore(Start { preset, seed: 1 }, depth).unwrap_or_else(|report| panic!("{report}"));
        assert!(count > 400, "{count}");
        let _ =
            writeln!(std::io::stderr(), "model check: 2 guests, {version}: {count} sequences, depth {depth}");
    }
}

fn run_campaigns(size: &str, nodes: &str, sizes: Sizes, [quick, long]: [u64; 2]) {
    let runs = lab_effort::runs("SWARM_RUNS", quick, long);
    if std::env::var("SWARM_SIZE").is_ok_and(|wanted| wanted != size) {
        return;
    }
    let seeds: Vec<u64> = match (number_in("SWARM_SEED"), number_in("SWARM_FROM")) {
        (Some(seed), _) => vec![seed],
        (None, Some(from)) => (from..from + runs).collect(),
        (None, None) => {
            let mended = REGRESSION_SEEDS.into_iter().filter(|(of, seed)| *of == size && *seed > runs);
            (1..=runs).chain(mended.map(|(_, seed)| seed)).collect()
        }
    };
    if seeds.is_empty() {
        return;
    }
    let (mut time, mut events, mut commands) = (SimDuration::ZERO, 0, 0);
    let (begun, mut runs) = (computed_ms(), 0);
    for seed in seeds {
        let known = KNOWN.iter().find(|(of, known, _)| *of == size && *known == seed);
        let lived = match (run(seed, sizes), known) {
            (Ok(lived), None) => lived,
            (Err(report), Some((_, _, what))) if report.contains(what) => {
                let _ = writeln!(std::io::stderr(), "swarm: known: {report}");
                continue;
            }
            (Err(report), _) => panic!("{report}"),
            (Ok(_), Some((_, _, what))) => {
                panic!("seed {seed} no longer breaks {what}: take it off the list")
            }
        };
        time += lived.time;
        events += lived.events;
        commands += lived.commands;
        runs += 1;
    }
    let (years, seconds) = (time.as_secs_f64() / SECONDS_OF_A_YEAR, (computed_ms() - begun) / 1_000.0);
    // Write to the descriptor directly, because the test runner hides the output of a passing test.
    let _ = writeln!(
        std::io::stderr(),
        "swarm: {nodes}: {runs} campaigns, {commands} commands, {events} events, {years:.4} cluster-years in \
         {seconds:.1} s: {:.2} cluster-years per core and hour, a command every {:.0} s",
        years * 3_600.0 / seconds,
        time.as_secs_f64() / commands as f64,
    );
}
