//! Benchmarks of whole runs: building a cluster, letting it idle, going back in time and making a link.

use std::hint::black_box;

use lab_cluster::{MoveKind, Order};
use lab_kernel::{Rng, SimDuration, SimTime};
use lab_session::explore::Explorer;
use lab_session::link::{self, Recipe};
use lab_session::{Entry, Session, Start};
use lab_units::{Bytes, GroupId, HostId, NetworkId, NodeId, VmId, WindowsVersion};
use lab_view::weak_point::{Plan, Search};
use lab_world::Command;
use lab_world::command::VmSpec;
use lab_world::preset::{Preset, Step, WitnessKind};

use super::Stopwatch;

const TWO_NODES: Preset = Preset::TwoNodeCsv(WindowsVersion::Ws2008R2);
const LARGEST: Preset =
    Preset::Datacenter { nodes: 64, luns: 64, vms: 8_000, version: WindowsVersion::Ws2022 };

fn cluster(nodes: u32) -> Preset {
    Preset::Cluster { nodes, witness: WitnessKind::Disk, version: WindowsVersion::Ws2022 }
}

fn start(preset: Preset) -> Session {
    Session::new(Start { preset, seed: 7 })
}

/// Every step from the empty rack to three VMs.
pub(super) fn build_two_nodes(stopwatch: &Stopwatch) -> f64 {
    stopwatch.milliseconds(|| drop(black_box(start(TWO_NODES))))
}

pub(super) fn build_sixty_four_nodes(stopwatch: &Stopwatch) -> f64 {
    stopwatch.milliseconds(|| drop(black_box(start(cluster(64)))))
}

/// A host fails, its roles move, and it returns. The 720 simulated seconds match a run of the Proxmox HA tester.
pub(super) fn story(stopwatch: &Stopwatch) -> f64 {
    let begin = start(Preset::Datacenter { nodes: 3, luns: 1, vms: 6, version: WindowsVersion::Ws2022 });
    stopwatch.milliseconds(|| {
        let mut run = begin.clone();
        run.advance_by(SimDuration::from_secs(120));
        run.submit(Command::CutPower(vec![HostId(0)])).expect("the host is on");
        run.advance_by(SimDuration::from_secs(300));
        assert!(
            run.world().vms.ids().all(|vm| run.world().vm_instance(vm).is_some()),
            "the roles have moved"
        );
        run.submit(Command::PowerOn(vec![HostId(0)])).expect("the host is off");
        run.advance_by(SimDuration::from_secs(300));
        black_box(run.log().len());
    })
}

/// A page-level live migration in a complete cluster.
pub(super) fn live_migration(stopwatch: &Stopwatch) -> f64 {
    let begin = start(TWO_NODES);
    stopwatch.milliseconds(|| {
        let mut run = begin.clone();
        let order = Order::Move { group: GroupId(3), to: Some(NodeId(2)), kind: MoveKind::Live };
        run.submit(Command::Cluster(order)).expect("SQL1 can be moved");
        run.advance_by(SimDuration::from_secs(120));
        black_box(run.log().len());
    })
}

pub(super) fn idle_three(stopwatch: &Stopwatch) -> f64 {
    measure_idle(stopwatch, 3)
}

pub(super) fn idle_sixty_four(stopwatch: &Stopwatch) -> f64 {
    measure_idle(stopwatch, 64)
}

/// Simulated seconds per real second, with only heartbeats.
fn measure_idle(stopwatch: &Stopwatch, nodes: u32) -> f64 {
    const SPAN: u32 = 600;
    let mut run = start(cluster(nodes));
    stopwatch.per_second(SPAN, || run.advance_by(SimDuration::from_secs(SPAN.into())))
}

/// Seeks to random moments in a two-hour run that has a command every five minutes.
pub(super) fn seek(stopwatch: &Stopwatch) -> f64 {
    const HOURS_2: u32 = 7_200;
    let mut run = start(TWO_NODES);
    let origin = run.origin();
    let at = |second: u32| origin + SimDuration::from_secs(second.into());
    for number in 0..HOURS_2 / 300 {
        run.advance_to(at(number * 300), u64::MAX);
        let to = Some(NodeId(1 + (number + 1) % 2));
        let order = Order::Move { group: GroupId(3), to, kind: MoveKind::Live };
        run.submit(Command::Cluster(order)).expect("SQL1 moves to and fro");
    }
    run.advance_to(at(HOURS_2), u64::MAX);
    let mut rng = Rng::stream(1, "bench/seek");
    stopwatch.milliseconds(|| run.seek(at(rng.below(HOURS_2))))
}

pub(super) fn build_largest(stopwatch: &Stopwatch) -> f64 {
    stopwatch.milliseconds(|| drop(black_box(start(LARGEST))))
}

pub(super) fn seek_sixty_four(stopwatch: &Stopwatch) -> f64 {
    longest_seek(stopwatch, start(cluster(64)))
}

pub(super) fn seek_largest(stopwatch: &Stopwatch) -> f64 {
    longest_seek(stopwatch, start(LARGEST))
}

/// The longest of a hundred seeks in two hours of 64 nodes that lose a host and a network every ten minutes.
fn longest_seek(stopwatch: &Stopwatch, mut run: Session) -> f64 {
    const HOURS_2: u32 = 7_200;
    let origin = run.origin();
    let at = |second: u32| origin + SimDuration::from_secs(second.into());
    for number in 0..HOURS_2 / 600 {
        let (begun, host) = (number * 600, HostId(number % 64));
        run.advance_to(at(begun + 10), u64::MAX);
        run.submit(Command::CutPower(vec![host])).expect("the host is on");
        // Its VMs start elsewhere only after four minutes of isolation.
        run.advance_to(at(begun + 310), u64::MAX);
        run.submit(Command::PowerOn(vec![host])).expect("the host is off");
        run.submit(Command::CutNetwork { network: NetworkId(0), between: None }).expect("it is whole");
        run.advance_to(at(begun + 500), u64::MAX);
        run.submit(Command::MendNetwork(NetworkId(0))).expect("it is cut");
    }
    run.advance_to(at(HOURS_2), u64::MAX);
    let mut rng = Rng::stream(1, "bench/seek");
    let mut longest = 0.0_f64;
    for _ in 0..100 {
        let moment = at(rng.below(HOURS_2));
        longest = longest.max(stopwatch.once(|| run.seek(moment)));
    }
    stopwatch.in_its_unit(longest)
}

pub(super) fn pairs(stopwatch: &Stopwatch) -> f64 {
    search_pairs(stopwatch, 20)
}

pub(super) fn pairs_of_many_vms(stopwatch: &Stopwatch) -> f64 {
    search_pairs(stopwatch, 200)
}

/// The work of `wolfpack explore --pairs`, on one core.
fn search_pairs(stopwatch: &Stopwatch, vms: u32) -> f64 {
    let datacenter = start(Preset::Datacenter { nodes: 16, luns: 2, vms, version: WindowsVersion::Ws2022 });
    stopwatch.milliseconds(|| {
        let mut search = Search::new(&datacenter, Plan { pairs: true, ..Plan::USUAL }, None);
        while !search.advance(u64::MAX) {}
        assert!(search.found().iter().any(|point| point.failures.len() == 2), "some pairs do harm");
    })
}

/// The work of `wolfpack explore`.
pub(super) fn weak_points_of_largest(stopwatch: &Stopwatch) -> f64 {
    let datacenter = start(LARGEST);
    stopwatch.milliseconds(|| {
        let mut search = Search::new(&datacenter, Plan::USUAL, None);
        while !search.advance(u64::MAX) {}
        assert!(search.found().len() > datacenter.world().vms.len(), "every VM has weak points");
    })
}

/// The work of the Quorum panel.
pub(super) fn quorum_matrix(stopwatch: &Stopwatch) -> f64 {
    let datacenter = start(LARGEST);
    stopwatch.milliseconds(|| {
        let mut explorer = Explorer::new(&datacenter).expect("the cluster answers");
        while !explorer.advance(u64::MAX) {}
        black_box(explorer.matrix());
    })
}

/// Encodes and decodes the largest link that the lab has to make.
pub(super) fn link(stopwatch: &Stopwatch) -> f64 {
    let recipe = recipe_from_commands(64, 8_000);
    stopwatch.milliseconds(|| {
        let link = recipe.encode().expect("it is within every limit");
        black_box(link::decode(&link).expect("it was just made"));
    })
}

/// A preset as typed commands, followed by commands that create, cluster and start `vms` VMs.
fn recipe_from_commands(nodes: u32, vms: u32) -> Recipe {
    let mut recipe = Recipe::of(&start(Preset::Empty));
    let mut time = SimTime::ZERO;
    for step in cluster(nodes).steps() {
        match step {
            Step::Do(command) => recipe.commands.push(Entry::new(time, command)),
            Step::Wait(span) => time += span,
        }
    }
    for number in 0..vms {
        time += SimDuration::from_secs(1);
        let spec = VmSpec {
            host: HostId(number % nodes),
            name: format!("VM{}", number + 1).into(),
            memory: Bytes::gib(4),
            path: Some(r"C:\ClusterStorage\Volume1".into()),
            vhd: Some(Bytes::gib(40)),
            switch: Some("Public Virtual Network".into()),
        };
        let online = Command::Cluster(Order::Online(GroupId(number + 3)));
        let new = [Command::AddVm(spec), Command::AddVmRole(VmId(number)), online];
        recipe.commands.extend(new.map(|command| Entry::new(time, command)));
    }
    recipe.present = time;
    recipe.shown = time;
    recipe
}

/// The two-node cluster from bare hosts to the crash, as the console script that is served with the site.
pub(super) fn s1_script(stopwatch: &Stopwatch) -> f64 {
    const SCRIPT: &str = include_str!("../../../docs/scripts/s1-two-node-csv.ps1");
    stopwatch.milliseconds(|| {
        let mut session = Session::new(Start { preset: Preset::Empty, seed: 1 });
        let outcome = lab_shell::Shell::new().run(SCRIPT, &mut session);
        assert!(outcome.error.is_none(), "the shipped script runs to its end");
        black_box(session.now());
    })
}
