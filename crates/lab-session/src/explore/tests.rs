//! Checks the matrix against the worked examples (facts: quorum §7) and against itself. "v" is a node that votes. "z"
//! is the node whose vote was zeroed, which by default has the highest id.

use lab_cluster::Order;
use lab_kernel::{Engine, SimDuration};
use lab_units::{ClusterId, HostId, NodeId, WindowsVersion};
use lab_world::fault::{Fault, FaultTarget, NODE_HUNG, NODE_SLOW};
use lab_world::preset::{Preset, WitnessKind};
use lab_world::{Command, World};

mod counting;

use super::trial::{Trial, settle_time};
use super::*;
use crate::session::{Session, Start};

use Outcome::{Alive, Dead, Depends};
use WitnessKind::{Disk, DiskOnly, FileShare, None as NoWitness};

const STATIC: WindowsVersion = WindowsVersion::Ws2008R2;
const DYNAMIC: [WindowsVersion; 2] = [WindowsVersion::Ws2012R2, WindowsVersion::Ws2022];
const W: u32 = 0;

/// Votes held, all votes, and all votes afterwards.
type Counted = (u32, u32, u32);

/// A row: its name, nodes, witness, the simultaneous losses, the outcome, and the votes.
type AtOnce = (&'static str, u32, WitnessKind, &'static [u32], Outcome, Counted);

fn session(nodes: u32, witness: WitnessKind, version: WindowsVersion) -> Session {
    Session::new(Start { preset: Preset::Cluster { nodes, witness, version }, seed: 1 })
}

/// The matrix, and whether it was counted. A counted one must equal the simulated one in every step of every run.
fn compare_with_simulation(session: &Session, label: &str) -> (Matrix, bool) {
    let begin = || Explorer::new(session).unwrap_or_else(|refusal| panic!("{refusal}"));
    let mut explorer = begin();
    assert!(explorer.advance(u64::MAX));
    if explorer.is_counting() {
        let mut simulated = begin().without_counting();
        assert!(simulated.advance(u64::MAX));
        for (counted, simulated) in explorer.matrix().cells.iter().zip(&simulated.matrix().cells) {
            assert_eq!(counted, simulated, "{label} {:?}", session.start().preset);
        }
    }
    (explorer.matrix().clone(), explorer.is_counting())
}

fn explore_matrix(session: &Session) -> Matrix {
    compare_with_simulation(session, "").0
}

fn matrix(nodes: u32, witness: WitnessKind, version: WindowsVersion) -> Matrix {
    explore_matrix(&session(nodes, witness, version))
}

/// Nodes by id; 0 is the witness.
fn lost_voters(voters: &[u32]) -> Lost {
    let one = |voter: &u32| if *voter == W { Lost::WITNESS } else { Lost::node(NodeId(*voter)) };
    voters.iter().map(one).fold(Lost::default(), Lost::and)
}

/// The vote count at each step of a run.
fn votes_by_step(run: &Option<Run>) -> Vec<Counted> {
    run.iter().flatten().map(|step| (step.held, step.total, step.after)).collect()
}

#[test]
fn q01_to_q11_and_q20_static_majorities_do_not_depend_on_the_order() {
    let rows: [(&str, u32, WitnessKind, &[u32], Outcome); 15] = [
        ("Q1", 2, NoWitness, &[1], Dead),
        ("Q1", 2, NoWitness, &[2], Dead),
        ("Q2", 2, Disk, &[1], Alive),
        ("Q2", 2, Disk, &[2], Alive),
        ("Q3", 2, Disk, &[W], Alive),
        ("Q4", 2, Disk, &[1, W], Dead),
        ("Q4", 2, Disk, &[2, W], Dead),
        ("Q6", 2, DiskOnly, &[1], Alive),
        ("Q7", 2, DiskOnly, &[W], Dead),
        ("Q8", 3, NoWitness, &[2], Alive),
        ("Q9", 3, NoWitness, &[2, 3], Dead),
        ("Q10", 3, Disk, &[1, 2], Dead),
        ("Q11", 4, NoWitness, &[1, 4], Dead),
        ("Q13", 4, FileShare, &[3, 4], Alive),
        ("Q20", 8, NoWitness, &[1, 2, 3, 4], Dead),
    ];
    for (row, nodes, witness, voters, fate) in rows {
        assert_eq!(
            matrix(nodes, witness, STATIC).cell(lost_voters(voters)).fate(),
            Some(fate),
            "{row} {voters:?}"
        );
    }
}

#[test]
fn q14_and_q15_static_cluster_stops_at_the_third_successive_failure() {
    let q14 = matrix(4, FileShare, STATIC);
    let third = &q14.cell(lost_voters(&[2, 3, 4])).in_turn;
    assert_eq!((third.alive, third.dead), (0, 6));
    assert_eq!(votes_by_step(&third.dead_run), [(4, 5, 5), (3, 5, 5), (2, 5, 0)]);
    let q15 = matrix(5, NoWitness, STATIC);
    let third = &q15.cell(lost_voters(&[3, 4, 5])).in_turn;
    assert_eq!(votes_by_step(&third.dead_run), [(4, 5, 5), (3, 5, 5), (2, 5, 0)]);
}

#[test]
fn q29_to_q52_simultaneous_failures_match_the_quorum_table() {
    let rows: [AtOnce; 15] = [
        ("Q29 v", 2, NoWitness, &[1], Dead, (0, 1, 0)),
        ("Q30 z", 2, NoWitness, &[2], Alive, (1, 1, 1)),
        ("Q33", 2, Disk, &[1], Alive, (2, 3, 3)),
        ("Q33", 2, FileShare, &[2], Alive, (2, 3, 3)),
        ("Q37", 2, Disk, &[1, 2], Dead, (0, 3, 0)),
        ("Q39", 3, NoWitness, &[2, 3], Dead, (1, 3, 0)),
        ("Q41", 3, Disk, &[2, 3], Dead, (1, 3, 0)),
        ("Q42 vv", 4, NoWitness, &[1, 2], Dead, (1, 3, 0)),
        ("Q43 vz", 4, NoWitness, &[3, 4], Alive, (2, 3, 1)),
        ("Q45", 4, Disk, &[3, 4], Alive, (3, 5, 3)),
        ("Q48", 4, Disk, &[2, 3, 4], Dead, (2, 5, 0)),
        ("Q51", 5, NoWitness, &[4, 5], Alive, (3, 5, 3)),
        ("Q52", 5, NoWitness, &[3, 4, 5], Dead, (2, 5, 0)),
        ("Q54 v", 8, NoWitness, &[1, 2, 3, 4], Dead, (3, 7, 0)),
        ("Q54 z", 8, NoWitness, &[5, 6, 7, 8], Alive, (4, 7, 3)),
    ];
    for (row, nodes, witness, voters, fate, counted) in rows {
        for version in DYNAMIC {
            let matrix = matrix(nodes, witness, version);
            let cell = matrix.cell(lost_voters(voters));
            assert_eq!(cell.at_once.fate(), Some(fate), "{row} {version}");
            let run = if fate == Alive { &cell.at_once.alive_run } else { &cell.at_once.dead_run };
            assert_eq!(votes_by_step(run), [counted], "{row} {version}");
        }
    }
}

#[test]
fn q34_to_q53_sequential_failures_match_the_quorum_table() {
    for version in DYNAMIC {
        // Q34 to Q36: the outcome depends on which node fails, and on whether the witness fails before or after it.
        let two = matrix(2, Disk, version);
        assert_eq!(two.cell(lost_voters(&[1, W])).in_turn.fate(), Some(Dead), "Q34, Q35 {version}");
        let zeroed = &two.cell(lost_voters(&[2, W])).in_turn;
        assert_eq!(zeroed.fate(), Some(Depends), "Q34, Q36 {version}");
        assert_eq!(votes_by_step(&zeroed.dead_run), [(2, 3, 3), (1, 3, 0)], "Q34: the node first");
        assert_eq!(votes_by_step(&zeroed.alive_run), [(2, 3, 1), (1, 1, 1)], "Q36: the witness first");
        let three = matrix(3, NoWitness, version);
        for pair in [[1, 2], [1, 3], [2, 3]] {
            let cell = &three.cell(lost_voters(&pair)).in_turn;
            assert_eq!(cell.alive + cell.dead, 2, "Q38: two orders of {pair:?}");
        }
        assert_eq!(three.survivability()[1], Some(Depends), "Q38: 50/50 {version}");
        let three = matrix(3, Disk, version);
        assert_eq!(three.cell(lost_voters(&[2, 3])).in_turn.fate(), Some(Alive), "Q40 {version}");
        assert_eq!(
            votes_by_step(&three.cell(lost_voters(&[2, 3])).in_turn.alive_run),
            [(2, 3, 3), (2, 3, 3)],
            "Q40"
        );
        let four = matrix(4, Disk, version);
        let last = &four.cell(lost_voters(&[2, 3, 4])).in_turn;
        assert_eq!((last.alive, last.dead), (6, 0), "Q46 {version}");
        assert_eq!(votes_by_step(&last.alive_run), [(4, 5, 3), (2, 3, 3), (2, 3, 3)], "Q46: 4/5, 2/3, 2/3");
        assert!(four.cell(lost_voters(&[2, 3, 4, W])).in_turn.dead > 0, "Q47 {version}");
        let five = matrix(5, NoWitness, version);
        let three_in_turn = &five.cell(lost_voters(&[3, 4, 5])).in_turn;
        assert_eq!(three_in_turn.fate(), Some(Alive), "Q50 {version}");
        assert_eq!(
            three_in_turn.alive_run.iter().flatten().map(|step| step.after).collect::<Vec<_>>(),
            [3, 3, 1]
        );
        let five = matrix(5, Disk, version);
        assert_eq!(five.cell(lost_voters(&[2, 3, 4, 5])).in_turn.fate(), Some(Alive), "Q53, R8 {version}");
    }
}

#[test]
fn r7_in_2012_only_the_higher_of_the_last_two_nodes_votes() {
    let two = matrix(2, NoWitness, WindowsVersion::Ws2012);
    assert_eq!(two.cell(lost_voters(&[1])).fate(), Some(Alive));
    assert_eq!(two.cell(lost_voters(&[2])).fate(), Some(Dead));
    let three = matrix(3, NoWitness, WindowsVersion::Ws2012);
    assert_eq!(three.survivability(), [Some(Alive), Some(Depends), Some(Dead)]);
    let four = matrix(4, Disk, WindowsVersion::Ws2012);
    assert_eq!(four.cell(lost_voters(&[3, 4])).at_once.fate(), Some(Alive), "3 of 5 votes");
}

/// Microsoft's summary (facts: quorum §7). "50/50" means that the outcome depends on the node.
#[test]
fn survivability_matches_microsofts_table() {
    let no = Some(Dead);
    let (yes, half) = (Some(Alive), Some(Depends));
    let rows = [
        (2, NoWitness, [half, no, no]),
        (2, Disk, [yes, no, no]),
        (3, NoWitness, [yes, half, no]),
        (3, Disk, [yes, yes, no]),
        (4, NoWitness, [yes, yes, half]),
        (4, Disk, [yes, yes, yes]),
        (5, NoWitness, [yes, yes, yes]),
        (5, FileShare, [yes, yes, yes]),
        (6, NoWitness, [yes, yes, yes]),
    ];
    for version in DYNAMIC {
        for (nodes, witness, said) in rows {
            assert_eq!(
                matrix(nodes, witness, version).survivability(),
                said,
                "{nodes} nodes, {witness:?}, {version}"
            );
        }
    }
}

#[test]
fn q66_q67_only_a_backup_site_without_votes_can_be_lost() {
    let mut session = session(4, Disk, WindowsVersion::Ws2022);
    for node in [3, 4] {
        session
            .submit(Command::Cluster(Order::SetNodeWeight(NodeId(node), 0)))
            .expect("a node may have no vote");
        session.advance_by(SimDuration::from_secs(50));
    }
    let matrix = explore_matrix(&session);
    assert_eq!(matrix.cell(lost_voters(&[3, 4])).fate(), Some(Alive), "Q66");
    assert_eq!(matrix.cell(lost_voters(&[1, 2, W])).at_once.fate(), Some(Dead), "Q67");
    assert_eq!(votes_by_step(&matrix.cell(lost_voters(&[1, 2, W])).at_once.dead_run), [(0, 3, 0)], "Q67");
}

#[test]
fn q56_q60_to_q63_large_cluster_survival_depends_on_the_failure_count() {
    let count = |matrix: &Matrix, nodes: usize| matrix.cells[nodes].at_once.fate();
    let eight = matrix(8, Disk, WindowsVersion::Ws2022);
    assert!(!eight.exhaustive, "nine voters");
    assert_eq!(count(&eight, 4), Some(Alive), "Q55");
    assert_eq!(count(&eight, 5), Some(Dead), "Q56");
    assert_eq!(eight.cells[7].in_turn.fate(), Some(Alive), "Q55, R8");
    let sixteen = matrix(16, Disk, STATIC);
    assert_eq!((count(&sixteen, 8), count(&sixteen, 9)), (Some(Alive), Some(Dead)), "Q23, Q24");
    assert_eq!(
        sixteen.cell(Lost { nodes: (1..=8).map(NodeId).collect(), witness: true }).fate(),
        Some(Dead),
        "Q25"
    );
}

/// Runs every order separately, without merging equivalent states.
fn count_orders(matrix: &mut Matrix, engine: &Engine<World>, so_far: Lost, settle: SimDuration) {
    let voters: Vec<u32> =
        matrix.nodes.iter().map(|node| node.0).chain(matrix.witness.then_some(W)).collect();
    for voter in
        voters.into_iter().map(|voter| lost_voters(&[voter])).filter(|voter| !so_far.contains(*voter))
    {
        let mut trial = Trial::begin(engine.clone(), ClusterId::FIRST, voter, settle);
        let step = trial.advance(&mut u64::MAX.clone()).expect("the budget is enough");
        let now = so_far.and(voter);
        let place = matrix.place(now);
        matrix.cells[place].in_turn.count(step.alive, 1, &Run::new());
        count_orders(matrix, &trial.into_engine(), now, settle);
    }
}

/// The shortcut is exact: merged orders end as each of them would alone.
#[test]
fn merged_failure_orders_are_counted_individually() {
    for (nodes, witness, version) in [
        (4, NoWitness, WindowsVersion::Ws2022),
        (3, Disk, WindowsVersion::Ws2022),
        (4, FileShare, WindowsVersion::Ws2012),
        (4, Disk, WindowsVersion::Ws2012R2),
        (3, Disk, STATIC),
    ] {
        let session = session(nodes, witness, version);
        let merged = explore_matrix(&session);
        let mut each = merged.clone();
        each.cells.iter_mut().for_each(|cell| cell.in_turn = Tried::default());
        each.cells[0].in_turn = merged.cells[0].in_turn.clone();
        count_orders(&mut each, &session.fork(), Lost::default(), settle_time(session.world()));
        for (merged, each) in merged.cells.iter().zip(&each.cells) {
            let counts = |tried: &Tried| (tried.alive, tried.dead);
            assert_eq!(
                counts(&merged.in_turn),
                counts(&each.in_turn),
                "{nodes} {witness:?} {version} {:?}",
                merged.lost
            );
        }
    }
}

/// At every step of every run shown, the nodes behave as the vote count says.
#[test]
fn every_verdict_agrees_with_the_votes_that_explain_it() {
    for (nodes, witness) in
        [(2, NoWitness), (3, Disk), (4, NoWitness), (5, FileShare), (8, NoWitness), (12, Disk)]
    {
        for version in [STATIC, WindowsVersion::Ws2012, WindowsVersion::Ws2022] {
            for cell in matrix(nodes, witness, version).cells {
                for tried in [&cell.at_once, &cell.in_turn] {
                    for run in tried.alive_run.iter().chain(&tried.dead_run) {
                        run.iter()
                            .for_each(|step| assert_eq!(step.alive, step.held * 2 > step.total, "{step:?}"));
                    }
                }
            }
        }
    }
}

#[test]
fn further_failures_never_revive_a_stopped_cluster() {
    for (nodes, witness) in [(2, Disk), (3, NoWitness), (4, Disk)] {
        let session = session(nodes, witness, WindowsVersion::Ws2022);
        for cell in explore_matrix(&session).cells.iter().filter(|cell| cell.at_once.dead > 0) {
            let mut engine = session.fork();
            for command in commands(engine.model(), cell.lost) {
                engine.submit(command).unwrap_or_else(|refusal| panic!("{refusal}"));
            }
            engine.advance_to(engine.now() + SimDuration::from_secs(600), u64::MAX);
            assert_eq!(engine.model().answering(), None, "{nodes} {witness:?} {:?}", cell.lost);
        }
    }
}

/// The time between two losses grows with the heartbeat, so slow detection is not mistaken for survival.
#[test]
fn trial_waits_for_a_slow_heartbeat() {
    let mut session = session(3, NoWitness, WindowsVersion::Ws2022);
    let slow = Order::SetProperty(lab_cluster::Property::SameSubnetThreshold, 120);
    session.submit(Command::Cluster(slow)).expect("it is within its bounds");
    session.advance_by(SimDuration::from_secs(10));
    assert_eq!(settle_time(session.world()), SimDuration::from_secs(160));
    let slow = explore_matrix(&session);
    assert_eq!(slow.survivability(), matrix(3, NoWitness, WindowsVersion::Ws2022).survivability());
}

#[test]
fn sliced_search_gives_the_same_result_without_changing_the_lab() {
    let session = session(4, Disk, WindowsVersion::Ws2022);
    let before = session.digest();
    let mut explorer = Explorer::new(&session).unwrap_or_else(|refusal| panic!("{refusal}"));
    let mut last = 0;
    while !explorer.advance(1) {
        assert!(explorer.progress_permille() >= last, "progress does not run backwards");
        last = explorer.progress_permille();
    }
    assert_eq!(explorer.progress_permille(), 1_000);
    assert_eq!(*explorer.matrix(), explore_matrix(&session));
    assert_eq!(session.digest(), before);
}

#[test]
fn replayed_trial_ends_as_the_matrix_predicts() {
    let start = session(3, Disk, WindowsVersion::Ws2022);
    let matrix = explore_matrix(&start);
    for cell in &matrix.cells {
        for run in
            [&cell.at_once.dead_run, &cell.in_turn.alive_run, &cell.in_turn.dead_run].into_iter().flatten()
        {
            let mut session = start.clone();
            for step in run {
                for command in commands(session.world(), step.lost) {
                    session.submit(command).unwrap_or_else(|refusal| panic!("{refusal}"));
                }
                session.advance_by(step.took);
                assert_eq!(session.world().answering().is_some(), step.alive, "{run:?}");
            }
        }
    }
}

#[test]
fn node_that_is_down_is_excluded_from_the_matrix() {
    let mut session = session(3, Disk, WindowsVersion::Ws2022);
    session.submit(Command::CutPower(vec![HostId(2)])).expect("it has power");
    session.advance_by(SimDuration::from_secs(60));
    let matrix = explore_matrix(&session);
    assert_eq!((matrix.nodes.len(), matrix.cells.len()), (2, 8));
    assert_ne!(matrix.standing, standing(start_of(&session).world()), "the cluster has changed");
}

#[test]
fn hung_node_does_not_keep_the_cluster_running() {
    let mut session = session(3, NoWitness, WindowsVersion::Ws2022);
    let hang = Fault { name: NODE_HUNG, target: FaultTarget::Host(HostId(1)) };
    session.submit(Command::Inject(hang)).expect("its service runs");
    let matrix = explore_matrix(&session);
    let cell = matrix.cell(lost_voters(&[1]));
    assert_eq!((matrix.nodes.len(), cell.fate()), (2, Some(Dead)));
    assert_eq!(votes_by_step(&cell.at_once.dead_run), [(1, 3, 0)]);
}

#[test]
fn a_regroup_at_the_end_of_a_trial_is_no_loss_of_quorum() {
    let mut session = session(16, Disk, WindowsVersion::Ws2022);
    let hang = Fault { name: NODE_HUNG, target: FaultTarget::Host(HostId(1)) };
    session.submit(Command::Inject(hang)).expect("its service runs");
    assert_eq!(explore_matrix(&session).cell(lost_voters(&[W, 15, 16])).fate(), Some(Alive));
}

#[test]
fn witness_loss_stops_a_cluster_whose_other_node_is_hung() {
    for (witness, host) in [(Disk, 0), (Disk, 1), (FileShare, 0), (FileShare, 1)] {
        let mut session = session(2, witness, WindowsVersion::Ws2022);
        let hang = Fault { name: NODE_HUNG, target: FaultTarget::Host(HostId(host)) };
        session.submit(Command::Inject(hang)).expect("its service runs");
        assert_eq!(explore_matrix(&session).cell(Lost::WITNESS).fate(), Some(Dead), "{witness:?} {host}");
    }
}

/// The reference is a plain run, which is watched for ten minutes.
#[test]
fn a_trial_lasts_until_a_hung_or_slow_node_has_had_its_effect() {
    let labs = [(2, Disk), (2, FileShare), (3, NoWitness), (3, Disk), (4, FileShare)];
    let troubles = [(NODE_HUNG, 0), (NODE_HUNG, 1), (NODE_SLOW, 0), (NODE_SLOW, 1)];
    for version in [STATIC, WindowsVersion::Ws2022] {
        for ((nodes, witness), (name, host)) in labs.into_iter().flat_map(|lab| troubles.map(|it| (lab, it)))
        {
            let mut start = session(nodes, witness, version);
            let fault = Fault { name, target: FaultTarget::Host(HostId(host)) };
            start.submit(Command::Inject(fault)).expect("its service runs");
            for cell in explore_matrix(&start).cells.iter().filter(|cell| cell.at_once.alive > 0) {
                let mut engine = start.fork();
                for command in commands(engine.model(), cell.lost) {
                    engine.submit(command).unwrap_or_else(|refusal| panic!("{refusal}"));
                }
                for _ in 0..60 {
                    engine.advance_to(engine.now() + SimDuration::from_secs(10), u64::MAX);
                    let runs = engine.model().answering().is_some();
                    assert!(runs, "{version} {nodes} {witness:?} {name} {host} {:?}", cell.lost);
                }
            }
        }
    }
}

fn start_of(session: &Session) -> Session {
    Session::new(session.start())
}

#[test]
fn without_a_cluster_or_a_quorum_there_is_nothing_to_explore() {
    let refusal = |session: &Session| Explorer::new(session).err().map(|refusal| refusal.to_string());
    let empty = Session::new(Start { preset: Preset::Empty, seed: 1 });
    assert_eq!(refusal(&empty), Some(lab_world::Refusal::NoCluster.to_string()));
    let mut dead = session(2, NoWitness, STATIC);
    dead.submit(Command::CutPower(vec![HostId(0)])).expect("it has power");
    dead.advance_by(SimDuration::from_secs(50));
    assert_eq!(refusal(&dead), Some(lab_world::Refusal::ClusterNotAnswering.to_string()));
}

/// Microsoft's table for the pool (facts: s2d §4). The lab differs from it in the marked row.
#[test]
fn s2d_p3_pool_survivability_matches_microsofts_table() {
    let (yes, half, no) = (Some(Alive), Some(Depends), Some(Dead));
    let rows = [
        // The table says yes first, but no pool outlives its cluster (P1).
        (2, NoWitness, [half, no, no], [half, no, no]),
        (2, FileShare, [yes, no, no], [yes, no, no]),
        (3, NoWitness, [yes, half, no], [yes, no, no]),
        (3, FileShare, [yes, yes, no], [yes, no, no]),
        (4, NoWitness, [yes, yes, half], [yes, no, no]),
        (4, FileShare, [yes, yes, yes], [yes, yes, yes]),
        (5, NoWitness, [yes, yes, yes], [yes, yes, yes]),
    ];
    for (nodes, witness, cluster, pool) in rows {
        let preset = Preset::Spaces { nodes, witness, version: WindowsVersion::Ws2022, is_bare: false };
        let mut explorer = Explorer::new(&Session::new(Start { preset, seed: 1 })).expect("it runs");
        while !explorer.advance(1_000) {}
        assert_eq!(explorer.matrix().survivability(), cluster, "{preset:?}");
        let storage: Vec<_> = explorer.storage().map(|(layer, it)| (layer, it.survivability())).collect();
        assert_eq!(storage, [(Layer::Pool, pool), (Layer::Volumes, pool)], "{preset:?}");
    }
}
