//! The arithmetic of the worked examples in facts: quorum §7. Each step is a loss, after which the votes are adjusted
//! as the leader would. The workspace's scenarios play the same examples on whole clusters.

use lab_units::{LunId, Name, WindowsVersion};

use super::*;
use crate::database::{Change, Witness};
use crate::roles::fault_domains::{DomainChange, DomainKind};

struct Cluster {
    db: Database,
    up: NodeSet,
    witness: bool,
}

/// Votes held, all votes, and whether the rest runs.
type Outcome = (u32, u32, bool);

const DISK: Option<Witness> = Some(Witness::Disk(LunId(1)));

fn new_cluster(version: WindowsVersion, count: u32, witness: Option<Witness>) -> Cluster {
    let nodes: Vec<NodeId> = (1..=count).map(NodeId).collect();
    let db = Database::new(version, &nodes, witness, false);
    Cluster { up: db.all_nodes(), db, witness: witness.is_some() }
}

/// A cluster with one fixed vote per node and witness.
fn static_cluster(count: u32, witness: Option<Witness>) -> Cluster {
    new_cluster(WindowsVersion::Ws2008R2, count, witness)
}

fn dynamic_cluster(count: u32, witness: Option<Witness>) -> Cluster {
    let mut cluster = new_cluster(WindowsVersion::Ws2012R2, count, witness);
    cluster.adjust();
    cluster
}

fn node_set(range: impl IntoIterator<Item = u32>) -> NodeSet {
    range.into_iter().map(NodeId).collect()
}

impl Cluster {
    /// These nodes die at once.
    fn lose(&mut self, nodes: impl IntoIterator<Item = u32>) -> Outcome {
        let left = self.up.minus(node_set(nodes));
        self.continue_with(left)
    }

    fn lose_witness(&mut self) -> Outcome {
        self.witness = false;
        self.continue_with(self.up)
    }

    /// The outcome for one side of a split; `witness` is true if that side holds the witness.
    fn side(&self, nodes: impl IntoIterator<Item = u32>, witness: bool) -> Outcome {
        let found = tally(&self.db, node_set(nodes));
        let held = found.nodes + if witness { found.witness } else { 0 };
        (
            held,
            found.total,
            found.verdict == Verdict::Nodes || (witness && found.verdict == Verdict::WithWitness),
        )
    }

    fn continue_with(&mut self, left: NodeSet) -> Outcome {
        self.up = left;
        let outcome = self.side(left.iter().map(|node| node.0), self.witness);
        if outcome.2 {
            self.adjust();
        }
        outcome
    }

    fn adjust(&mut self) {
        let health = match self.db.witness {
            None => WitnessHealth::Absent,
            Some(_) if self.witness => WitnessHealth::Online,
            Some(_) => WitnessHealth::Failed,
        };
        self.db.votes = self.db.wanted_votes(self.up, health);
    }

    fn total(&self) -> u32 {
        self.db.votes.nodes.len() + self.db.votes.witness.0
    }

    /// The node whose vote is zeroed in a tie.
    fn tied(&self) -> u32 {
        let zeroed = self.up.minus(self.db.votes.nodes);
        zeroed.lowest().expect("one node has no vote").0
    }
}

#[test]
fn q1_to_q5_two_static_nodes_need_two_votes() {
    assert_eq!(static_cluster(2, None).lose([1]), (1, 2, false));
    assert_eq!(static_cluster(2, DISK).lose([1]), (2, 3, true));
    let mut q4 = static_cluster(2, DISK);
    assert_eq!((q4.lose([1]), q4.lose_witness()), ((2, 3, true), (1, 3, false)));
    assert_eq!(static_cluster(2, DISK).lose_witness(), (2, 3, true));
    let q5 = static_cluster(2, DISK);
    assert_eq!((q5.side([1], true), q5.side([2], false)), ((2, 3, true), (1, 3, false)));
}

#[test]
fn q6_q7_q26_disk_only_quorum_depends_only_on_the_disk() {
    for count in [2, 16] {
        let nodes: Vec<NodeId> = (1..=count).map(NodeId).collect();
        let db = Database::new(WindowsVersion::Ws2008R2, &nodes, DISK, true);
        let mut cluster = Cluster { up: db.all_nodes(), db, witness: true };
        assert_eq!(cluster.lose(2..=count), (1, 1, true));
        assert_eq!(cluster.lose_witness(), (0, 1, false));
    }
}

#[test]
fn q8_to_q28_static_quorum_needs_a_majority_of_all_votes() {
    let steps = |count, witness, losses: &[&[u32]]| -> Vec<Outcome> {
        let mut cluster = static_cluster(count, witness);
        losses.iter().map(|nodes| cluster.lose(nodes.iter().copied())).collect()
    };
    let first = |n: u32| -> Vec<u32> { (1..=n).collect() };
    assert_eq!(steps(3, None, &[&[1], &[2]]), [(2, 3, true), (1, 3, false)], "Q8 Q9");
    assert_eq!(steps(3, DISK, &[&[1, 2]]), [(2, 4, false)], "Q10");
    assert_eq!(steps(4, None, &[&[1, 2]]), [(2, 4, false)], "Q11");
    let q12 = static_cluster(4, None);
    assert_eq!((q12.side([1, 2], false), q12.side([3, 4], false)), ((2, 4, false), (2, 4, false)), "Q12");
    assert_eq!(steps(4, DISK, &[&[1, 2]]), [(3, 5, true)], "Q13");
    assert_eq!(steps(4, DISK, &[&[1], &[2], &[3]]), [(4, 5, true), (3, 5, true), (2, 5, false)], "Q14");
    assert_eq!(steps(5, None, &[&[1], &[2], &[3]]), [(4, 5, true), (3, 5, true), (2, 5, false)], "Q15");
    let q16 = static_cluster(5, None);
    assert_eq!((q16.side([1, 2, 3], false), q16.side([4, 5], false)), ((3, 5, true), (2, 5, false)), "Q16");
    assert_eq!(steps(6, DISK, &[&[1, 2, 3]]), [(4, 7, true)], "Q17");
    let mut q18 = static_cluster(6, DISK);
    q18.lose_witness();
    assert_eq!((q18.lose([1, 2]), q18.lose([3])), ((4, 7, true), (3, 7, false)), "Q18");
    assert_eq!(steps(7, None, &[&[1, 2, 3], &[4]]), [(4, 7, true), (3, 7, false)], "Q19");
    assert_eq!(steps(8, None, &[&first(4)]), [(4, 8, false)], "Q20");
    assert_eq!(steps(8, DISK, &[&first(4), &[5]]), [(5, 9, true), (4, 9, false)], "Q21");
    assert_eq!(steps(16, None, &[&first(7), &[8]]), [(9, 16, true), (8, 16, false)], "Q22");
    assert_eq!(steps(16, DISK, &[&first(8)]), [(9, 17, true)], "Q23");
    assert_eq!(steps(16, DISK, &[&first(9)]), [(8, 17, false)], "Q24");
    let mut q25 = static_cluster(16, DISK);
    assert_eq!((q25.lose_witness(), q25.lose(first(8))), ((16, 17, true), (8, 17, false)), "Q25");
    let mut q27 = new_cluster(WindowsVersion::Ws2012, 64, None);
    q27.db.dynamic_quorum = false;
    assert_eq!((q27.lose(first(31)), q27.lose([32])), ((33, 64, true), (32, 64, false)), "Q27");
    let mut q28 = new_cluster(WindowsVersion::Ws2012R2, 64, Some(Witness::FileShare));
    q28.db.dynamic_quorum = false;
    q28.adjust();
    assert_eq!((q28.lose(first(32)), q28.lose([33])), ((33, 65, true), (32, 65, false)), "Q28");
}

#[test]
fn q29_to_q32_without_a_witness_only_the_voter_of_two_nodes_survives() {
    let q = dynamic_cluster(2, None);
    let z = q.tied();
    let v = 3 - z;
    assert_eq!(dynamic_cluster(2, None).lose([v]), (0, 1, false), "Q29");
    assert_eq!(dynamic_cluster(2, None).lose([z]), (1, 1, true), "Q30");
    let handed = q.db.wanted_votes(node_set([z]), WitnessHealth::Absent);
    assert_eq!(handed.nodes, node_set([z]), "Q31: a clean shutdown hands the vote over");
    assert_eq!((q.side([v], false), q.side([z], false)), ((1, 1, true), (0, 1, false)), "Q32");
}

#[test]
fn q33_to_q37_two_nodes_with_a_witness_survive_any_single_failure() {
    let mut q34 = dynamic_cluster(2, DISK);
    assert_eq!((q34.lose([1]), q34.total()), ((2, 3, true), 3), "Q33");
    assert_eq!(q34.lose_witness(), (1, 3, false), "Q34");
    for (loses_voter, after) in [(true, (0, 1, false)), (false, (1, 1, true))] {
        let mut q = dynamic_cluster(2, DISK);
        assert_eq!((q.lose_witness(), q.total()), ((2, 3, true), 1));
        let z = q.tied();
        assert_eq!(q.lose([if loses_voter { 3 - z } else { z }]), after, "Q35 Q36");
    }
    assert!(!dynamic_cluster(2, DISK).lose([1, 2]).2, "Q37");
}

#[test]
fn q38_to_q41_three_nodes_need_a_majority_of_current_votes() {
    for (loses_voter, after) in [(true, (0, 1, false)), (false, (1, 1, true))] {
        let mut q38 = dynamic_cluster(3, None);
        assert_eq!((q38.lose([1]), q38.total()), ((2, 3, true), 1));
        let z = q38.tied();
        assert_eq!(q38.lose([if loses_voter { 5 - z } else { z }]), after, "Q38");
    }
    assert_eq!(dynamic_cluster(3, None).lose([1, 2]), (1, 3, false), "Q39");
    let mut q40 = dynamic_cluster(3, DISK);
    assert_eq!((q40.lose([1]), q40.total(), q40.lose([2])), ((2, 3, true), 3, (2, 3, true)), "Q40");
    assert_eq!(dynamic_cluster(3, DISK).lose([1, 2]), (1, 3, false), "Q41: the witness has no vote");
}

#[test]
fn q42_to_q49_four_nodes_need_a_majority_of_current_votes() {
    let z = dynamic_cluster(4, None).tied();
    let voters: Vec<u32> = (1..=4).filter(|node| *node != z).collect();
    assert_eq!(dynamic_cluster(4, None).lose([voters[0], voters[1]]), (1, 3, false), "Q42");
    assert_eq!(dynamic_cluster(4, None).lose([voters[0], z]), (2, 3, true), "Q43");
    let q44 = dynamic_cluster(4, None);
    assert_eq!(
        (q44.side([voters[0], voters[1]], false).2, q44.side([voters[2], z], false).2),
        (true, false),
        "Q44"
    );
    let mut q45 = dynamic_cluster(4, DISK);
    assert_eq!((q45.lose([1, 2]), q45.total()), ((3, 5, true), 3), "Q45");
    let mut q46 = dynamic_cluster(4, DISK);
    assert_eq!(
        [q46.lose([1]), q46.lose([2]), q46.lose([3])],
        [(4, 5, true), (2, 3, true), (2, 3, true)],
        "Q46"
    );
    assert_eq!(q46.lose_witness(), (1, 3, false), "Q47");
    assert_eq!(dynamic_cluster(4, DISK).lose([1, 2, 3]), (2, 5, false), "Q48");
    let q49 = dynamic_cluster(4, DISK);
    assert_eq!((q49.side([1, 2], true), q49.side([3, 4], false)), ((3, 5, true), (2, 5, false)), "Q49");
}

#[test]
fn q50_to_q53_five_nodes_need_a_majority_of_current_votes() {
    let mut q50 = dynamic_cluster(5, None);
    assert_eq!((q50.lose([1]), q50.total()), ((4, 5, true), 3));
    let z = q50.tied();
    let voter = (2..=5).find(|node| *node != z).expect("three vote");
    assert_eq!((q50.lose([voter]), q50.total()), ((2, 3, true), 3));
    let next = q50.up.lowest().expect("three are up").0;
    assert_eq!((q50.lose([next]), q50.total()), ((2, 3, true), 1), "Q50");
    assert_eq!(dynamic_cluster(5, None).lose([1, 2]), (3, 5, true), "Q51");
    assert_eq!(dynamic_cluster(5, None).lose([1, 2, 3]), (2, 5, false), "Q52");
    let mut q53 = dynamic_cluster(5, DISK);
    let steps = [(q53.lose([1, 2]), q53.total()), (q53.lose([3]), q53.total()), (q53.lose([4]), q53.total())];
    assert_eq!(steps, [((3, 5, true), 3), ((2, 3, true), 3), ((2, 3, true), 3)], "Q53");
}

#[test]
fn q54_to_q63_large_clusters_need_a_majority_of_current_votes() {
    let first = |n: u32| 1..=n;
    let with_z = |n: u32, count: u32| (1..n).chain([count]);
    assert_eq!(dynamic_cluster(8, None).tied(), 8);
    assert_eq!(dynamic_cluster(8, None).lose(first(4)), (3, 7, false), "Q54 all voters");
    assert_eq!(dynamic_cluster(8, None).lose(with_z(4, 8)), (4, 7, true), "Q54 with z");
    let mut q55 = dynamic_cluster(8, DISK);
    let steps =
        [(q55.lose(1..=4), q55.total()), (q55.lose(5..=6), q55.total()), (q55.lose([7]), q55.total())];
    assert_eq!(steps, [((5, 9, true), 5), ((3, 5, true), 3), ((2, 3, true), 3)], "Q55");
    assert_eq!(dynamic_cluster(8, DISK).lose(first(5)), (4, 9, false), "Q56");
    let mut q57 = dynamic_cluster(16, DISK);
    let steps = [q57.lose(1..=8), q57.lose(9..=12), q57.lose(13..=14), q57.lose([15])];
    assert_eq!(steps, [(9, 17, true), (5, 9, true), (3, 5, true), (2, 3, true)], "Q57");
    for (nodes, after) in
        [((1..=8).collect::<Vec<u32>>(), (7, 15, false)), ((2..=8).chain([16]).collect(), (8, 15, true))]
    {
        let mut q58 = dynamic_cluster(16, DISK);
        assert_eq!((q58.lose_witness(), q58.total()), ((16, 17, true), 15));
        assert_eq!(q58.lose(nodes), after, "Q58");
    }
    let mut q59 = dynamic_cluster(64, DISK);
    assert!((1..=63).all(|node| q59.lose([node]).2), "Q59");
    assert_eq!(q59.side([64], true), (2, 3, true), "Q59");
    let mut q60 = dynamic_cluster(64, DISK);
    assert_eq!((q60.lose(first(32)), q60.total()), ((33, 65, true), 33), "Q60");
    assert_eq!(dynamic_cluster(64, DISK).lose(first(33)), (32, 65, false), "Q61");
    assert_eq!(dynamic_cluster(64, None).lose(first(31)), (32, 63, true), "Q62");
    assert_eq!(dynamic_cluster(64, None).lose(first(32)), (31, 63, false), "Q63 all voters");
    assert_eq!(dynamic_cluster(64, None).lose(with_z(32, 64)), (32, 63, true), "Q63 with z");
}

#[test]
fn q65_node_that_shut_down_earlier_has_no_vote() {
    let mut q65 = dynamic_cluster(3, None);
    q65.lose([2]);
    q65.lose([3]);
    assert_eq!(q65.db.votes.nodes, node_set([1]));
    assert_eq!(q65.side([2], false), (0, 1, false));
}

#[test]
fn q66_q67_nodes_without_weight_are_never_counted() {
    let mut cluster = dynamic_cluster(4, DISK);
    for backup in [3, 4] {
        cluster.db.apply(&Change::Weight(NodeId(backup), 0));
    }
    cluster.adjust();
    assert_eq!(cluster.total(), 3);
    assert_eq!(cluster.side([3, 4], false), (0, 3, false), "Q67");
    assert_eq!(cluster.lose([3, 4]), (3, 3, true), "Q66");
}

#[test]
fn lower_priority_node_loses_its_vote_first() {
    let mut cluster = dynamic_cluster(4, None);
    cluster.db.lower_priority = Some(NodeId(2));
    cluster.adjust();
    assert_eq!(cluster.tied(), 2);
}

#[test]
fn r7_in_2012_a_tie_is_broken_only_between_the_last_two_nodes() {
    let mut cluster = new_cluster(WindowsVersion::Ws2012, 4, None);
    cluster.adjust();
    assert_eq!(cluster.total(), 4);
    assert_eq!((cluster.lose([1]), cluster.total()), ((3, 4, true), 3));
    assert_eq!((cluster.lose([2]), cluster.total()), ((2, 3, true), 1));
}

#[test]
fn while_votes_change_a_partition_needs_both_majorities() {
    let mut cluster = dynamic_cluster(5, None);
    let shrunk = VoteConfig { nodes: node_set([1, 2, 3]), ..cluster.db.votes };
    cluster.db.apply(&Change::ProposeVotes(shrunk));
    assert_eq!(tally(&cluster.db, node_set([1, 2])).verdict, Verdict::Never, "2 of 3, but 2 of 5");
    assert_eq!(tally(&cluster.db, node_set([3, 4, 5])).verdict, Verdict::Never, "3 of 5, but 1 of 3");
    assert_eq!(tally(&cluster.db, node_set([1, 2, 5])).verdict, Verdict::Nodes);
}

/// A label, the cluster, the staying nodes, the evicted nodes, the witness's state, and the votes held and needed.
type Departure<'a> = (&'a str, Cluster, &'a [u32], &'a [u32], WitnessHealth, (u32, u32));

#[test]
fn section_6_votes_remaining_after_a_clean_shutdown() {
    use WitnessHealth::{Absent, Failed, Online};
    let without_votes = |from: u32| {
        let mut cluster = dynamic_cluster(4, None);
        (from..=4).for_each(|node| cluster.db.apply(&Change::Weight(NodeId(node), 0)));
        cluster.adjust();
        cluster
    };
    let none: &[u32] = &[];
    let rows: [Departure<'_>; 16] = [
        ("R1: the votes stay", static_cluster(3, None), &[1, 2], none, Absent, (2, 2)),
        ("R1: one of two must not go", static_cluster(2, None), &[1], none, Absent, (1, 2)),
        ("R1: the disk makes up for it", static_cluster(2, DISK), &[1], none, Online, (2, 2)),
        ("R1: a dead disk does not", static_cluster(2, DISK), &[1], none, Failed, (1, 2)),
        ("R3: the vote is handed over", dynamic_cluster(2, None), &[2], none, Absent, (1, 1)),
        ("R6: never below three", dynamic_cluster(2, DISK), &[1], none, Online, (2, 2)),
        ("R5: a dead disk has no vote", dynamic_cluster(2, DISK), &[1], none, Failed, (1, 1)),
        ("2012: the disk votes on", new_cluster(WindowsVersion::Ws2012, 2, DISK), &[1], none, Failed, (1, 2)),
        ("the last node stays", dynamic_cluster(3, DISK), none, none, Online, (0, 2)),
        ("R10: one voter is left", without_votes(3), &[2, 3, 4], none, Absent, (1, 1)),
        ("R10: no voter is left", without_votes(2), &[2, 3, 4], none, Absent, (0, 1)),
        ("evicted: the total shrinks", static_cluster(2, None), &[1], &[2], Absent, (1, 1)),
        ("evicted: the dead one still counts", static_cluster(3, None), &[1], &[2], Absent, (1, 2)),
        ("evicted: the dead one", static_cluster(3, None), &[1, 2], &[3], Absent, (2, 2)),
        ("evicted: the last voter", without_votes(2), &[2, 3, 4], &[1], Absent, (0, 1)),
        ("evicted: nobody is kept for three", dynamic_cluster(2, DISK), &[1], &[2], Online, (1, 1)),
    ];
    for (why, cluster, staying, evicted, witness, expected) in rows {
        let set = |nodes: &[u32]| node_set(nodes.iter().copied());
        assert_eq!(cluster.db.votes_left(set(staying), set(evicted), witness), expected, "{why}");
    }
}

/// Checks all clusters of up to four nodes.
#[test]
fn every_reason_agrees_with_the_vote_it_explains() {
    for (version, disk_only) in [
        (WindowsVersion::Ws2008R2, true),
        (WindowsVersion::Ws2008R2, false),
        (WindowsVersion::Ws2012, false),
        (WindowsVersion::Ws2022, false),
    ] {
        for (count, witness) in [1, 2, 3, 4].into_iter().flat_map(|count| [(count, None), (count, DISK)]) {
            for present in 1..1_u32 << count {
                let present = node_set((1..=count).filter(|node| present & 1 << (node - 1) != 0));
                let mut db = new_cluster(version, count, witness).db;
                db.disk_only = disk_only && witness.is_some();
                for health in [WitnessHealth::Online, WitnessHealth::Failed] {
                    db.votes = db.wanted_votes(present, health);
                    assert_reasons_match_votes(&db, present, health);
                }
            }
        }
    }
}

fn assert_reasons_match_votes(db: &Database, present: NodeSet, health: WitnessHealth) {
    for node in db.nodes.keys() {
        let reason = db.node_reason(*node, present, health);
        let voting = match reason {
            Reason::Member | Reason::KeptForThree => true,
            // With these reasons, the vote is as assigned.
            Reason::Fixed => db.nodes[node].weight > 0,
            Reason::DiskOnly => db.votes.nodes.contains(*node),
            Reason::NoWeight | Reason::Left | Reason::TieChosen | Reason::Tie => false,
            Reason::WitnessEven | Reason::WitnessOdd | Reason::WitnessFailed | Reason::Unadjusted => {
                panic!("{reason:?} for {node:?} of {present:?}")
            }
        };
        assert_eq!(db.votes.nodes.contains(*node), voting, "{reason:?} for {node:?} of {present:?}");
    }
    match db.witness_reason(present, health) {
        None => assert_eq!(db.witness, None),
        Some(Reason::Fixed | Reason::DiskOnly | Reason::WitnessEven) => assert_eq!(db.votes.witness.0, 1),
        Some(reason) => assert_eq!(db.votes.witness.0, 0, "{reason:?}"),
    }
}

#[test]
fn r1_to_r10_each_vote_reports_the_rule_that_set_it() {
    let rule = |cluster: &Cluster, node| {
        cluster.db.node_reason(NodeId(node), cluster.up, WitnessHealth::Online).rule()
    };
    let mut two = dynamic_cluster(2, DISK);
    assert_eq!((rule(&two, 1), rule(&two, 2)), ("R4", "R4"));
    two.lose([2]);
    assert_eq!(rule(&two, 2), "R6", "the total stays at three");
    let mut four = dynamic_cluster(4, None);
    assert_eq!(rule(&four, 4), "R7");
    four.lose([1]);
    assert_eq!((rule(&four, 1), rule(&four, 4)), ("R2", "R4"));
    four.db.lower_priority = Some(NodeId(3));
    four.lose([2]);
    assert_eq!(four.db.node_reason(NodeId(3), four.up, WitnessHealth::Absent), Reason::TieChosen);
    assert_eq!(rule(&static_cluster(3, None), 1), "R1");
    let mut three = dynamic_cluster(3, DISK);
    assert_eq!(three.db.witness_reason(three.up, WitnessHealth::Online), Some(Reason::WitnessOdd));
    three.lose([3]);
    assert_eq!(three.db.witness_reason(three.up, WitnessHealth::Online), Some(Reason::WitnessEven));
    three.db.nodes.get_mut(&NodeId(1)).expect("it is a node").weight = 0;
    assert_eq!(three.db.node_reason(NodeId(1), three.up, WitnessHealth::Online), Reason::Unadjusted);
    three.adjust();
    assert_eq!(rule(&three, 1), "R10");
}

#[test]
fn section_1_the_witness_counts_only_for_the_side_that_holds_it() {
    let db = static_cluster(4, DISK).db;
    for (nodes, alone, with_witness) in [(1, false, false), (2, false, true), (3, true, true)] {
        let side = node_set(1..=nodes);
        assert_eq!([false, true].map(|held| carries(&db.votes, side, held)), [alone, with_witness]);
        assert_eq!(db.needs_witness(side), !alone);
    }
}

#[test]
fn r2_tally_during_a_vote_change_uses_the_deciding_vote_table() {
    let mut cluster = dynamic_cluster(5, None);
    cluster.db.apply(&Change::ProposeVotes(VoteConfig { nodes: node_set(1..=3), ..cluster.db.votes }));
    assert_eq!(cluster.side([1, 2], false), (2, 5, false));
    assert_eq!(cluster.side([3, 4, 5], false), (1, 3, false));
    assert_eq!(cluster.side([1, 2, 5], false), (2, 3, true));
}

#[test]
fn r12_a_voter_outside_the_preferred_site_loses_the_tie() {
    let mut cluster = dynamic_cluster(5, None);
    let site = Name::from("Main");
    cluster.db.domains.change(&DomainChange::Create(site.clone(), DomainKind::Site));
    for node in [4, 5] {
        cluster.db.domains.change(&DomainChange::Assign(NodeId(node), Some(site.clone())));
    }
    cluster.db.domains.change(&DomainChange::Prefer(CORE_GROUP, Some(site)));
    cluster.db.apply(&Change::Weight(NodeId(3), 0));
    cluster.adjust();
    assert_eq!(cluster.db.votes.nodes, node_set([1, 4, 5]));
    let reason = |node| cluster.db.node_reason(NodeId(node), cluster.up, WitnessHealth::Absent);
    assert_eq!([2, 5].map(reason), [Reason::Tie, Reason::Member]);
    cluster.db.lower_priority = Some(NodeId(1));
    cluster.adjust();
    assert_eq!(cluster.db.votes.nodes, node_set([2, 4, 5]));
}

fn disk_only() -> Cluster {
    let mut cluster = dynamic_cluster(2, DISK);
    cluster.db.disk_only = true;
    cluster.adjust();
    cluster
}

#[test]
fn r1_r5_r7_explain_the_votes_of_the_last_node_and_the_witness() {
    use WitnessHealth::{Failed, Online};
    let mut without_witness = dynamic_cluster(2, DISK);
    without_witness.lose_witness();
    for (cluster, health, node, witness) in [
        (disk_only(), Online, Reason::DiskOnly, Reason::DiskOnly),
        (static_cluster(2, DISK), Online, Reason::Fixed, Reason::Fixed),
        (new_cluster(WindowsVersion::Ws2012, 2, DISK), Online, Reason::Member, Reason::Fixed),
        (without_witness, Failed, Reason::Tie, Reason::WitnessFailed),
    ] {
        assert_eq!(cluster.db.node_reason(NodeId(2), cluster.up, health), node);
        assert_eq!(cluster.db.witness_reason(cluster.up, health), Some(witness));
    }
}

#[test]
fn r1_to_r9_each_loss_reports_the_deciding_rule() {
    for (cluster, nodes, witness, goes_on, rule) in [
        (disk_only(), 0, true, false, "§1"),
        (static_cluster(3, None), 1, false, true, "R1"),
        (dynamic_cluster(3, None), 1, false, true, "R2"),
        (dynamic_cluster(3, None), 2, false, false, "R9"),
        (dynamic_cluster(2, DISK), 1, true, false, "R9"),
        (dynamic_cluster(2, DISK), 0, true, false, "R6"),
        (dynamic_cluster(2, None), 1, false, false, "R7"),
        (new_cluster(WindowsVersion::Ws2012, 2, None), 1, false, false, "R7"),
        (new_cluster(WindowsVersion::Ws2012, 2, DISK), 1, false, false, "§1"),
        (new_cluster(WindowsVersion::Ws2012, 1, None), 1, false, false, "§1"),
    ] {
        assert_eq!(deciding_rule(&cluster.db, nodes, witness, goes_on), rule);
    }
}

#[test]
fn witness_is_optional_only_with_a_majority_of_old_and_new_votes() {
    let mut db = static_cluster(4, DISK).db;
    assert!(db.can_spare_witness(node_set(1..=3)) && !db.can_spare_witness(node_set(1..=2)));
    db.prior_votes = Some(static_cluster(6, DISK).db.votes);
    assert!(db.can_spare_witness(node_set(1..=4)) && !db.can_spare_witness(node_set(1..=3)));
    assert!(!static_cluster(3, None).db.can_spare_witness(node_set(1..=3)), "there is none to spare");
}

#[test]
fn a_node_is_a_voter_until_the_change_that_takes_its_vote_is_committed() {
    let mut db = static_cluster(3, None).db;
    assert!(db.has_all_voters(node_set(1..=3)) && !db.has_all_voters(node_set(1..=2)));
    db.prior_votes = Some(static_cluster(4, None).db.votes);
    assert!(!db.has_all_voters(node_set(1..=3)));
}
