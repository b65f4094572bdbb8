//! Benchmarks of 64 nodes: a quiet hour, two minutes with flapping networks, and the cost of checking every
//! invariant after every event.

use std::hint::black_box;

use lab_kernel::{Engine, SimDuration};
use lab_session::{Session, Start};
use lab_units::{NetworkId, WindowsVersion};
use lab_world::fault::{Fault, FaultTarget};
use lab_world::invariant::{ALL, Guard, Watch, broken};
use lab_world::preset::{Preset, WitnessKind};
use lab_world::{Command, World};

use super::Stopwatch;

const HOUR: SimDuration = SimDuration::from_secs(3_600);
/// The networks go down and up four times.
const FLAPS: SimDuration = SimDuration::from_secs(120);
/// A lost host's isolation ends after four minutes, and its VMs then start elsewhere.
const RESTART: SimDuration = SimDuration::from_secs(300);

fn idle_cluster(version: WindowsVersion) -> Engine<World> {
    Preset::Cluster { nodes: 64, witness: WitnessKind::Disk, version }.start(7)
}

/// Both networks flap together, so the cluster keeps splitting and forming again. From 2019 on it would sit each flap out.
fn flapping_cluster() -> Engine<World> {
    let mut engine = idle_cluster(WindowsVersion::Ws2016);
    for network in [NetworkId(0), NetworkId(1)] {
        let fault = Fault { name: "NetworkFlapping", target: FaultTarget::Network(network) };
        engine.submit(Command::Inject(fault)).expect("the network is up");
    }
    assert!(run_for(&engine, FLAPS).log().len() > engine.log().len() + 10_000, "the cluster splits");
    engine
}

fn run_for(begin: &Engine<World>, span: SimDuration) -> Engine<World> {
    let mut run = begin.clone();
    run.advance_to(begin.now() + span, u64::MAX);
    run
}

fn run_with_invariants(begin: &Engine<World>) -> Engine<World> {
    let (mut run, end) = (begin.clone(), begin.now() + FLAPS);
    let mut watch = Watch::new(&run);
    while run.step_to(end) {
        watch.look(&run).expect("every invariant holds");
    }
    run
}

pub(super) fn idle_ms(stopwatch: &Stopwatch) -> f64 {
    milliseconds(stopwatch, &idle_cluster(WindowsVersion::Ws2022), HOUR)
}

pub(super) fn flapping_ms(stopwatch: &Stopwatch) -> f64 {
    milliseconds(stopwatch, &flapping_cluster(), FLAPS)
}

pub(super) fn flapping_events(stopwatch: &Stopwatch) -> f64 {
    measure_event_rate(stopwatch, &flapping_cluster(), FLAPS)
}

/// Idle LUNs should cost nothing.
pub(super) fn idle_luns(stopwatch: &Stopwatch) -> f64 {
    let [few, many] = [6, 64].map(|luns| {
        let datacenter =
            Preset::Datacenter { nodes: 16, luns, vms: 200, version: WindowsVersion::Ws2022 }.start(7);
        move || drop(black_box(run_for(&datacenter, HOUR * 10)))
    });
    stopwatch.ratio(many, few)
}

pub(super) fn host_loss(stopwatch: &Stopwatch) -> f64 {
    milliseconds(stopwatch, &datacenter_after_host_loss().fork(), RESTART)
}

fn milliseconds(stopwatch: &Stopwatch, begin: &Engine<World>, span: SimDuration) -> f64 {
    stopwatch.milliseconds(|| drop(black_box(run_for(begin, span))))
}

fn measure_event_rate(stopwatch: &Stopwatch, begin: &Engine<World>, span: SimDuration) -> f64 {
    let events = run_for(begin, span).steps() - begin.steps();
    let events = u32::try_from(events).expect("an hour has fewer");
    stopwatch.per_second(events, || drop(black_box(run_for(begin, span))))
}

/// The overhead of checking the invariants, in percent. Both runs step event by event.
pub(super) fn watching(stopwatch: &Stopwatch) -> f64 {
    let begin = flapping_cluster();
    let plain = || {
        let (mut run, end) = (begin.clone(), begin.now() + FLAPS);
        while run.step_to(end) {}
        black_box(run);
    };
    (stopwatch.ratio(|| drop(black_box(run_with_invariants(&begin))), plain) - 1.0) * 100.0
}

/// A session like the page's, with 64 hosts and 8,000 VMs, just after a host has failed.
fn datacenter_after_host_loss() -> Session {
    let preset = Preset::Datacenter { nodes: 64, luns: 64, vms: 8_000, version: WindowsVersion::Ws2022 };
    let mut datacenter = Session::new(Start { preset, seed: 7 });
    let host = datacenter.world().hosts.ids().next().expect("there are 64");
    datacenter.submit(Command::CutPower(vec![host])).expect("it is on");
    datacenter
}

/// The overhead of a guarded lab, in percent, over the five minutes in which the VMs of a lost host restart.
pub(super) fn guard_overhead(stopwatch: &Stopwatch) -> f64 {
    let plain = datacenter_after_host_loss();
    let mut guarded = plain.clone();
    guarded.guard(Guard::new(ALL));
    let [plain, guarded] = [plain, guarded].map(|begin| {
        move || {
            let mut datacenter = begin.clone();
            datacenter.advance_by(RESTART);
            black_box(datacenter);
        }
    });
    (stopwatch.ratio(guarded, plain) - 1.0) * 100.0
}

/// One check of every invariant in that session, as happens after every jump in time.
pub(super) fn invariant_sweep(stopwatch: &Stopwatch) -> f64 {
    let datacenter = datacenter_after_host_loss();
    stopwatch.milliseconds(|| drop(black_box(broken(datacenter.world()))))
}
