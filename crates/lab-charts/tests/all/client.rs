//! Golden-file tests of the client chart.

use lab_charts::chart::client::{Client, Outage, Run};
use lab_charts::{Size, Spec};

const SECOND: u64 = 1_000_000_000;
const SIZE: Size = Size { width: 560, height: 120 };

fn pings(seconds: u64, lost: std::ops::Range<u64>) -> Vec<(u64, u64)> {
    (1..=seconds).map(|at| (at * SECOND, u64::from(!lost.contains(&at)))).collect()
}

/// 0.9 s of silence after 38 s; one ping is lost, the session goes on.
fn short_outage() -> Client {
    let outage = Outage {
        from_ns: 38 * SECOND,
        to_ns: 38 * SECOND + SECOND * 9 / 10,
        stalled_to_ns: 39 * SECOND,
        broke: false,
    };
    let run = Run { end_ns: 60 * SECOND, pings: pings(60, 38..39), outages: vec![outage], ..Run::default() };
    Client { own: run, other: None, window_ns: 18_900_000_000 }
}

/// 38 s of silence: the session breaks.
fn long_outage() -> Client {
    let outage =
        Outage { from_ns: 10 * SECOND, to_ns: 48 * SECOND, stalled_to_ns: 28_900_000_000, broke: true };
    let short = short_outage();
    let own = Run { pings: pings(60, 10..48), outages: vec![outage], ..short.own };
    Client { own, ..short }
}

/// Both, the long one 100 s later on a branch of its own.
fn compared_branches() -> Client {
    let later = 100 * SECOND;
    let long = long_outage().own;
    let outage = long.outages[0];
    let outage = Outage {
        from_ns: outage.from_ns + later,
        to_ns: outage.to_ns + later,
        stalled_to_ns: outage.stalled_to_ns + later,
        broke: true,
    };
    let other = Run {
        name: "1 Gbps <slow>".into(),
        start_ns: later,
        end_ns: later + long.end_ns,
        pings: long.pings.iter().map(|(at, answered)| (at + later, *answered)).collect(),
        outages: vec![outage],
    };
    let short = short_outage();
    Client { own: Run { name: "main".into(), ..short.own }, other: Some(other), ..short }
}

fn assert_chart(name: &str, spec: Client) {
    let spec = Spec::Client(spec);
    let drawn = spec.svg(Size { height: spec.height(SIZE.width).expect("it consists of rows"), ..SIZE });
    crate::assert_golden(name, &drawn);
}

#[test]
fn short_blackout_is_drawn_beside_the_tcp_timeout() {
    assert_chart("client-held.svg", short_outage());
}

#[test]
fn chart_shows_a_session_broken_by_a_long_outage() {
    assert_chart("client-broken.svg", long_outage());
}

#[test]
fn compared_branches_are_drawn_one_below_the_other() {
    assert_chart("client-compared.svg", compared_branches());
}

#[test]
fn chart_without_pings_is_empty() {
    assert_chart("client-empty.svg", Client::default());
}

#[test]
fn summary_says_at_least_for_an_unfinished_outage() {
    let mut chart = short_outage();
    chart.own.end_ns = chart.own.outages[0].to_ns;
    assert!(chart.summary().contains("did not respond for at least 0.9 s"), "{}", chart.summary());
}

#[test]
fn summary_reports_lost_pings_and_the_session_outcome() {
    assert_eq!(
        Spec::Client(short_outage()).summary(),
        "1 of 60 pings were lost. The VM did not respond for 0.9 s, and its TCP session continued after waiting 1 s (the timeout is 18.9 s)."
    );
    assert!(
        Spec::Client(long_outage())
            .summary()
            .ends_with("its TCP session broke, because it times out after 18.9 s.")
    );
    assert_eq!(
        Spec::Client(Client::default()).summary(),
        "0 of 0 pings were lost. The VM responded throughout."
    );
    assert!(Spec::Client(compared_branches()).summary().ends_with(
        "(the timeout is 18.9 s). In 1 Gbps <slow>, 38 of 60 pings were lost: the VM did not respond for 38 s, and the session broke."
    ));
}

#[test]
fn table_has_a_row_per_outage() {
    let table = Spec::Client(long_outage()).table();
    assert_eq!(table.rows, [["10", "38", "38", "18.9", "broke"]]);
    let table = Spec::Client(compared_branches()).table();
    assert_eq!(table.rows[0], ["38", "0.9", "1", "1", "held", "main"]);
    assert_eq!(table.rows[1], ["10", "38", "38", "18.9", "broke", "1 Gbps <slow>"]);
}

#[test]
fn an_hour_of_pings_is_drawn_as_bars_with_lost_pings_visible() {
    let own = Run { end_ns: 3_600 * SECOND, pings: pings(3_600, 1_000..1_007), ..Run::default() };
    let spec = Client { own, ..Client::default() };
    let svg = Spec::Client(spec).svg(SIZE);
    let count = |class: &str| svg.matches(&format!("\"{class}\"")).count();
    // Two bars of answered pings around the lost ones; the other two are the session and the VM.
    assert_eq!((count("ch-good"), count("ch-lost")), (2 + 2, 1));
}

#[test]
fn waiting_session_is_not_reported_as_continued() {
    let mut spec = short_outage();
    spec.own.end_ns = spec.own.outages[0].stalled_to_ns;
    assert!(spec.summary().ends_with("is still waiting, and times out after 18.9 s."));
}

#[test]
fn session_that_breaks_early_is_not_reported_as_timed_out() {
    let mut spec = short_outage();
    spec.own.outages[0].broke = true;
    assert!(spec.summary().ends_with("broke, because the VM restarted."));
}
