//! Benchmarks of many migrations at once: the workload shared with SimGrid, and a drain in a full cluster.

use std::hint::black_box;

use lab_cluster::{MoveKind, Order, Property};
use lab_kernel::{Engine, SimDuration};
use lab_units::{BitsPerSec, Bytes, HostId, NodeId, Pages, VmId, WindowsVersion};
use lab_world::command::{HostSpec, NetworkSpec, PolicyChange, VmSpec, WorkloadSpec};
use lab_world::guest::Pattern;
use lab_world::hardware::HardwareEdit;
use lab_world::precopy::Phase;
use lab_world::preset::{Preset, Step, WitnessKind};
use lab_world::rates::Rate;
use lab_world::state::{Host, MigrationState};
use lab_world::transport::Transport;
use lab_world::{Command, World};

use super::Stopwatch;
use super::precopy::Bitmap;

const NODES: u32 = 64;
/// Simulated seconds a run may take before it counts as stuck.
const LIMIT_S: u64 = 50_000;
/// In seconds. The first pass of 4 GiB lasts longer than this.
const SPAN: u32 = 2;

/// The migrations of tests/simgrid/thousand.cpp, among 640 VMs.
pub(super) fn thousand(stopwatch: &Stopwatch) -> f64 {
    migrate_thousand(stopwatch, 10, Pattern::Sequential)
}

/// The same migrations among 8,000 VMs.
pub(super) fn thousand_in_full_cluster(stopwatch: &Stopwatch) -> f64 {
    migrate_thousand(stopwatch, 125, Pattern::Sequential)
}

/// The guests write to random pages, which SimGrid cannot simulate.
pub(super) fn thousand_with_random_writes(stopwatch: &Stopwatch) -> f64 {
    migrate_thousand(stopwatch, 10, Pattern::Uniform)
}

/// 500 idle VMs are ordered to move at once, twice over, so that most of the moves wait in the leader's queue.
pub(super) fn thousand_queued(stopwatch: &Stopwatch) -> f64 {
    let begin = full_cluster(10, Bytes::gib(1));
    stopwatch.milliseconds(|| {
        let mut run = begin.clone();
        for round in 1..=2 {
            let groups: Vec<_> = run.model().vms.values().filter_map(|vm| vm.group).take(500).collect();
            for group in groups {
                let owner = run.model().database().expect("it answers").groups[&group].owner;
                let to = Some(NodeId(owner.0 % NODES + 1));
                run.submit(Command::Cluster(Order::Move { group, to, kind: MoveKind::Live }))
                    .expect("it moves");
            }
            advance_until(&mut run, |world| world.migrations.len() == 500 * round && have_all_arrived(world));
        }
        black_box(run.now());
    })
}

/// The first 640 VMs take turns to move to the next host, in waves of two from each host, until 1,000 have moved.
fn migrate_thousand(stopwatch: &Stopwatch, vms_per_node: u32, pattern: Pattern) -> f64 {
    let mut begin = full_cluster(vms_per_node, Bytes::gib(1));
    make_guests_busy(&mut begin, Bytes::gib(1), pattern);
    // Two leave and two arrive.
    allow_migrations(&mut begin, 4);
    // In SimGrid one uncompressed stream can fill a link, and a guest stops when the rest can be sent in 30 ms
    // (facts: simgrid §1).
    submit(&mut begin, HardwareEdit::Rate(Rate::MigrationStream, BitsPerSec::giga(10).0).into());
    for host in (0..NODES).map(HostId) {
        submit(&mut begin, Command::SetTransport { host, transport: Transport::TcpIp });
    }
    let downtime_limit_nanos = Some(SimDuration::from_millis(30).as_nanos());
    let policy = PolicyChange { downtime_limit_nanos, ..PolicyChange::default() };
    submit(&mut begin, Command::SetMigrationPolicy(policy));
    let vms: Vec<_> = begin.model().vms.ids().take(640).collect();
    let turns: Vec<_> = vms.into_iter().cycle().take(1_000).collect();
    stopwatch.milliseconds(|| {
        let mut run = begin.clone();
        for wave in turns.chunks(2 * NODES as usize) {
            let started = run.model().migrations.len() + wave.len();
            wave.iter().for_each(|vm| move_to_next_node(&mut run, *vm));
            advance_until(&mut run, |world| world.migrations.len() == started && have_all_arrived(world));
        }
        black_box(run.now());
    })
}

/// Every guest writes to 90 % of its memory, at a tenth of its link's speed.
fn make_guests_busy(run: &mut Engine<World>, memory: Bytes, pattern: Pattern) {
    let (resident, per_second) = (memory.pages(), Bytes(BitsPerSec::giga(1).bytes_per_sec()).pages().0);
    let workload = WorkloadSpec { resident, working_set: Pages(resident.0 * 9 / 10), per_second, pattern };
    let vms: Vec<_> = run.model().vms.ids().collect();
    vms.into_iter().for_each(|vm| submit(run, Command::SetWorkload { vm, workload }));
}

fn move_to_next_node(run: &mut Engine<World>, vm: VmId) {
    let group = run.model().vms[vm].group.expect("it is a role");
    let owner = run.model().database().expect("it answers").groups[&group].owner;
    let to = Some(NodeId(owner.0 % NODES + 1));
    submit(run, Command::Cluster(Order::Move { group, to, kind: MoveKind::Live }));
}

/// One of 64 nodes that run 8,000 VMs of 4 GB is drained: 125 moves, two at a time.
pub(super) fn drain(stopwatch: &Stopwatch) -> f64 {
    let begin = full_cluster(125, Bytes::gib(4));
    stopwatch.milliseconds(|| {
        let mut run = begin.clone();
        run.submit(Command::Cluster(Order::Pause { node: NodeId(2), drain: true })).expect("it is up");
        advance_until(&mut run, |world| world.migrations.len() == 125 && have_all_arrived(world));
        black_box(run.now());
    })
}

/// The slowest step of that drain. Each step is one simulated second, as on the page.
pub(super) fn drain_slice(stopwatch: &Stopwatch) -> f64 {
    let mut run = full_cluster(125, Bytes::gib(4));
    let mut longest = stopwatch.once(|| {
        run.submit(Command::Cluster(Order::Pause { node: NodeId(2), drain: true })).expect("it is up");
    });
    let begun = run.now();
    while !(run.model().migrations.len() == 125 && have_all_arrived(run.model())) {
        assert!(run.now().since(begun) < SimDuration::from_secs(LIMIT_S), "it comes to an end");
        longest = longest.max(stopwatch.once(|| wait(&mut run, SimDuration::from_secs(1))));
    }
    stopwatch.in_its_unit(longest)
}

/// An hour in which 8,000 VMs run on 64 hosts and nothing happens but heartbeats.
pub(super) fn idle_full(stopwatch: &Stopwatch) -> f64 {
    let mut run = full_cluster(125, Bytes::gib(4));
    stopwatch.milliseconds(|| wait(&mut run, SimDuration::from_secs(3_600)))
}

/// How many times as long those migrations take as their guests' writes alone, made to one bare bitmap.
pub(super) fn in_flight_over_floor(stopwatch: &Stopwatch) -> f64 {
    let writes = 2 * u64::from(NODES) * Bytes(BitsPerSec::giga(1).bytes_per_sec()).pages().0;
    let mut bitmap = Bitmap::new(Bytes::gib(4));
    stopwatch.ratio(many_in_flight(), || black_box(&mut bitmap).write(writes * u64::from(SPAN)))
}

/// Simulated seconds per real second.
pub(super) fn in_flight(stopwatch: &Stopwatch) -> f64 {
    stopwatch.per_second(SPAN, many_in_flight())
}

/// Some seconds in which two VMs of 4 GiB leave each of 64 hosts. Each guest writes at a tenth of its link's speed.
fn many_in_flight() -> impl FnMut() {
    let mut begin = full_cluster(2, Bytes::gib(4));
    // Two leave and two arrive.
    allow_migrations(&mut begin, 4);
    make_guests_busy(&mut begin, Bytes::gib(4), Pattern::Uniform);
    let vms: Vec<_> = begin.model().vms.ids().collect();
    vms.into_iter().for_each(|vm| move_to_next_node(&mut begin, vm));
    // No write is made while a migration is set up, so that time must not be measured.
    while count_copying(begin.model()) < 2 * NODES as usize {
        wait(&mut begin, SimDuration::from_millis(10));
    }
    move || {
        let mut run = begin.clone();
        wait(&mut run, SimDuration::from_secs(SPAN.into()));
        assert_eq!(count_copying(run.model()), 2 * NODES as usize);
    }
}

fn count_copying(world: &World) -> usize {
    let copies = world.migrations.values().filter_map(|migration| migration.copy.as_ref());
    copies.filter(|copy| copy.phase() == Phase::Copying).count()
}

/// Creates, clusters and starts 8,000 VMs on 64 empty hosts, and waits until all of them run.
pub(super) fn boot_full(stopwatch: &Stopwatch) -> f64 {
    let begin = empty_cluster();
    stopwatch.milliseconds(|| {
        let mut run = begin.clone();
        add_vms(&mut run, 125, Bytes::gib(4));
        let runs = |host: &Host| host.instances.values().filter(|instance| instance.state.runs()).count();
        advance_until(&mut run, |world| world.hosts.values().map(runs).sum::<usize>() == 8_000);
        black_box(run.now());
    })
}

/// One of 64 hosts loses power, and its 125 of the 8,000 VMs restart elsewhere. 2012 R2 does not wait for the host.
pub(super) fn host_failure(stopwatch: &Stopwatch) -> f64 {
    let mut begin = cluster_of(WindowsVersion::Ws2012R2);
    add_vms(&mut begin, 125, Bytes::gib(4));
    wait(&mut begin, SimDuration::from_secs(120));
    stopwatch.milliseconds(|| {
        let mut run = begin.clone();
        submit(&mut run, Command::CutPower(vec![HostId(1)]));
        let runs = |host: &Host| host.instances.values().filter(|instance| instance.state.runs()).count();
        advance_until(&mut run, |world| world.hosts.values().map(runs).sum::<usize>() == 8_000);
        black_box(run.now());
    })
}

/// A migration that fails never counts, so the run is then stuck.
fn have_all_arrived(world: &World) -> bool {
    world.migrations.values().all(|migration| migration.state == MigrationState::Completed)
}

/// Advances one simulated second at a time, as the page does.
fn advance_until(run: &mut Engine<World>, condition: impl Fn(&World) -> bool) {
    let begun = run.now();
    while !condition(run.model()) {
        run.advance_to(run.now() + SimDuration::from_secs(1), u64::MAX);
        assert!(run.now().since(begun) < SimDuration::from_secs(LIMIT_S), "it comes to an end");
    }
}

/// 64 nodes with 1 TB and links of 10 Gbit/s, and `vms_per_node` running VMs on each.
fn full_cluster(vms_per_node: u32, memory: Bytes) -> Engine<World> {
    let mut run = empty_cluster();
    add_vms(&mut run, vms_per_node, memory);
    wait(&mut run, SimDuration::from_secs(60));
    run
}

fn empty_cluster() -> Engine<World> {
    let mut run = cluster_of(WindowsVersion::Ws2022);
    allow_migrations(&mut run, 2);
    run
}

/// From 2022 on, the cluster's limit overrides those of the hosts.
fn allow_migrations(run: &mut Engine<World>, at_once: u32) {
    submit(run, Command::Cluster(Order::SetProperty(Property::MaximumParallelMigrations, at_once)));
    wait(run, SimDuration::from_secs(1));
}

fn cluster_of(version: WindowsVersion) -> Engine<World> {
    let mut run = Engine::new(World::new(1));
    let preset = Preset::Cluster { nodes: NODES, witness: WitnessKind::Disk, version };
    for step in preset.steps() {
        match step {
            Step::Do(Command::AddHost(spec)) => {
                submit(&mut run, Command::AddHost(HostSpec { memory: Bytes::gib(1_024), ..spec }));
            }
            Step::Do(Command::AddNetwork(spec)) => {
                submit(
                    &mut run,
                    Command::AddNetwork(NetworkSpec { bandwidth: BitsPerSec::giga(10), ..spec }),
                );
            }
            Step::Do(command) => submit(&mut run, command),
            Step::Wait(span) => wait(&mut run, span),
        }
    }
    run
}

/// Makes VMs, clusters and starts them.
fn add_vms(run: &mut Engine<World>, vms_per_node: u32, memory: Bytes) {
    for number in 0..NODES * vms_per_node {
        submit(
            run,
            Command::AddVm(VmSpec {
                host: HostId(number % NODES),
                name: format!("VM{number}").into(),
                memory,
                path: Some(r"C:\ClusterStorage\Volume1".into()),
                vhd: None,
                switch: Some("Public Virtual Network".into()),
            }),
        );
        let vm = run.model().vms.ids().next_back().expect("it was just made");
        submit(run, Command::AddVmRole(vm));
        let group = run.model().vms[vm].group.expect("it is a role");
        wait(run, SimDuration::from_millis(10));
        submit(run, Command::Cluster(Order::Online(group)));
    }
}

fn submit(run: &mut Engine<World>, command: Command) {
    run.submit(command).expect("the set-up is admitted");
}

fn wait(run: &mut Engine<World>, span: SimDuration) {
    run.advance_to(run.now() + span, u64::MAX);
}
