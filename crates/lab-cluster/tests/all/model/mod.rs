//! Tries every sequence of crashes, returns, cuts, repairs, witness failures and graceful stops, up to a depth.
//!
//! The services are the real ones. Messages and disk commands take no time, and all timers are multiples of 100 ms, so
//! different sequences often lead to equal states. `bench/canon.rs` defines that equality.
//!
//! The search covers:
//! * Every sequence of `depth` moves, with the cluster settling after each.
//! * The first move in all schedules, and later moves in two. A schedule is the order in which nodes act within an
//!   instant, and whether they notice a change of a link together or 0.4 s apart.
//! * Bursts: a second move between any two events that the first move causes (in two schedules for two nodes, else in
//!   one). A cut then loses messages, and a crash can fall between a command and its reply. The result of a burst is
//!   checked but not searched further.
//! * Every split into two sides, and with three nodes also every single broken link.
//!
//! The invariants of `bench/safety.rs` must hold after every event. The cluster must settle within 300 s, and then have
//! the properties in `proof.rs`. Each model also lists the situations that its search must reach.
//!
//! `MODEL_DEEPER=1` searches one move deeper.

mod moves;
mod proof;
mod search;

use std::io::Write as _;

use crate::bench::WITNESS_LUN;
use lab_cluster::Witness;
use lab_effort::quick_or_long;
use lab_units::WindowsVersion;
use proof::Situation::{
    self, AllDown, Challenge, LastManStanding, Outdated, Split, TieDecided, TieLost, Whole,
};
use search::Model;

const DISK: Option<Witness> = Some(Witness::Disk(WITNESS_LUN));
const SHARE: Option<Witness> = Some(Witness::FileShare);

/// The depth of the search, and how many of its moves are interrupted.
type Reach = (u32, u32);

fn check_model(
    version: WindowsVersion,
    nodes: u32,
    witness: Option<Witness>,
    (depth, bursts): Reach,
    expected: &[Situation],
) {
    let deeper = lab_effort::number_in("MODEL_DEEPER").unwrap_or(0) as u32;
    let (depth, bursts) = (depth + deeper, bursts.max(deeper));

    let found = Model { version, nodes, witness, depth, bursts }.explore();
    let with = match witness {
        None => "",
        Some(Witness::Disk(_)) => " + disk",
        Some(Witness::FileShare | Witness::Cloud) => " + share",
    };
    // Bypasses the test runner, which hides the output of passing tests.
    let _ = writeln!(
        std::io::stderr(),
        "model check: {nodes} nodes{with}, {version}: {} states, depth {depth}, {} runs and {} with a second move in the \
         middle, {} events",
        found.states,
        found.runs,
        found.bursts,
        found.events,
    );
    let missing: Vec<&Situation> = expected.iter().filter(|what| !found.seen.contains(what)).collect();
    assert!(missing.is_empty(), "never seen: {missing:?}, only {:?}", found.seen);
}

/// Two nodes have a majority only together (facts: quorum Q1, Q2), unless one of them has lost its vote.
#[test]
fn two_nodes_are_safe_in_all_explored_states() {
    let far = quick_or_long((4, 1), (8, 1));
    check_model(WindowsVersion::Ws2008R2, 2, None, far, &[TieLost, AllDown, Whole]);
    for version in [WindowsVersion::Ws2012R2, WindowsVersion::Ws2022] {
        check_model(version, 2, None, far, &[Split, TieDecided, LastManStanding, AllDown, Whole]);
    }
}

#[test]
fn two_nodes_with_disk_witness_are_safe_in_all_explored_states() {
    let far = quick_or_long((4, 1), (6, 1));
    check_model(
        WindowsVersion::Ws2008R2,
        2,
        DISK,
        far,
        &[Split, TieDecided, TieLost, Challenge, AllDown, Whole],
    );
    for version in [WindowsVersion::Ws2012R2, WindowsVersion::Ws2022] {
        check_model(version, 2, DISK, far, &[Split, TieDecided, LastManStanding, Challenge, AllDown, Whole]);
    }
}

#[test]
fn two_nodes_with_share_witness_are_safe_in_all_explored_states() {
    let far = quick_or_long((4, 1), (6, 1));
    check_model(
        WindowsVersion::Ws2008R2,
        2,
        SHARE,
        far,
        &[Split, TieDecided, TieLost, AllDown, Outdated, Whole],
    );
    for version in [WindowsVersion::Ws2012R2, WindowsVersion::Ws2022] {
        check_model(version, 2, SHARE, far, &[Split, TieDecided, LastManStanding, AllDown, Outdated, Whole]);
    }
}

#[test]
fn three_nodes_are_safe_in_all_explored_states() {
    check_model(WindowsVersion::Ws2008R2, 3, None, (3, 0), &[Split, AllDown, Whole]);
    check_model(WindowsVersion::Ws2022, 3, None, (3, 0), &[Split, LastManStanding, AllDown, Whole]);
}

#[test]
fn three_nodes_are_safe_under_bursts_of_faults() {
    check_model(WindowsVersion::Ws2012R2, 3, None, (3, 1), &[Split, LastManStanding, AllDown, Whole]);
}

#[test]
fn three_nodes_with_disk_witness_are_safe_in_all_explored_states() {
    check_model(WindowsVersion::Ws2008R2, 3, DISK, (3, 0), &[Split, Challenge, AllDown, Whole]);
    check_model(
        WindowsVersion::Ws2022,
        3,
        DISK,
        (3, 0),
        &[Split, LastManStanding, Challenge, AllDown, Whole],
    );
}

#[test]
fn three_nodes_with_disk_witness_are_safe_under_bursts_of_faults() {
    check_model(WindowsVersion::Ws2012R2, 3, DISK, (2, 1), &[Split, TieDecided, Challenge, AllDown, Whole]);
}

#[test]
fn three_nodes_with_share_witness_are_safe_in_all_explored_states() {
    check_model(WindowsVersion::Ws2008R2, 3, SHARE, (3, 0), &[Split, AllDown, Whole]);
    check_model(
        WindowsVersion::Ws2012R2,
        3,
        SHARE,
        (3, 0),
        &[Split, LastManStanding, AllDown, Outdated, Whole],
    );
    check_model(WindowsVersion::Ws2022, 3, SHARE, (2, 1), &[Split, TieDecided, AllDown, Whole]);
}

#[test]
fn four_nodes_are_safe_in_all_explored_states() {
    check_model(WindowsVersion::Ws2008R2, 4, None, (2, 0), &[Split, TieLost, AllDown, Whole]);
    check_model(WindowsVersion::Ws2012R2, 4, None, (3, 0), &[Split, TieDecided, AllDown, Whole]);
    check_model(WindowsVersion::Ws2022, 4, None, (2, 0), &[Split, TieDecided, Whole]);
}

#[test]
fn four_nodes_with_disk_witness_are_safe_in_all_explored_states() {
    check_model(WindowsVersion::Ws2008R2, 4, DISK, (2, 0), &[Split, TieDecided, TieLost, Challenge, Whole]);
    check_model(WindowsVersion::Ws2012R2, 4, DISK, (3, 0), &[Split, TieDecided, Challenge, AllDown, Whole]);
    check_model(WindowsVersion::Ws2022, 4, DISK, (2, 0), &[Split, TieDecided, Challenge, Whole]);
}

#[test]
fn four_nodes_with_share_witness_are_safe_in_all_explored_states() {
    check_model(WindowsVersion::Ws2008R2, 4, SHARE, (2, 0), &[Split, TieDecided, TieLost, Whole]);
    check_model(WindowsVersion::Ws2012R2, 4, SHARE, (2, 0), &[Split, TieDecided, Whole]);
    check_model(WindowsVersion::Ws2022, 4, SHARE, (2, 0), &[Split, TieDecided, Whole]);
}
