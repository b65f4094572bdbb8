//! Golden-file tests of the throughput and link-sharing charts.

use lab_charts::chart::io::{self, Io};
use lab_charts::chart::loads::{Loads, Rate, Row};
use lab_charts::chart::share::{Kind, Sender, Share};
use lab_charts::{Size, Spec};

const MEGA: u64 = 1_000_000;
const SECOND: u64 = 1_000_000_000;
const WIDTH: u32 = 560;

fn rate(wanted: u64, carried: u64) -> Rate {
    Rate { wanted: wanted * MEGA, carried: carried * MEGA }
}

/// A path is lost: I/O to Data1 is redirected over the network, and Data2 is unaffected.
fn redirected_loads() -> Loads {
    Loads {
        rows: vec![
            Row { name: "Data1".into(), own: rate(1_200, 440), other: Rate::default() },
            Row { name: "Data2 & logs".into(), own: rate(300, 300), other: Rate::default() },
        ],
        ..Loads::default()
    }
}

/// In the other branch nothing is redirected, and Data2 is not used.
fn loads_compared() -> Loads {
    let mut spec = redirected_loads();
    spec.name = "main".into();
    spec.other = Some(("two paths".into(), 95 * SECOND));
    spec.rows[0].other = rate(1_200, 1_200);
    spec
}

/// Data1 loses a path after a minute and gets it back half a minute later; Data2 is written from then on.
fn over_time() -> Io {
    let points = |points: &[(u64, u64)]| points.iter().map(|(at, rate)| (at * SECOND, rate * MEGA)).collect();
    let row =
        |name: &str, own: &[(u64, u64)]| io::Row { name: name.into(), own: points(own), other: Vec::new() };
    Io {
        start_ns: 30 * SECOND,
        end_ns: 150 * SECOND,
        rows: vec![
            row("Data1", &[(30, 0), (40, 1_200), (90, 440), (120, 1_200), (150, 1_200)]),
            row("Data2 & logs", &[(30, 0), (120, 300), (150, 300)]),
        ],
        ..Io::default()
    }
}

/// In the other branch the path stays.
fn over_time_compared() -> Io {
    let mut spec = over_time();
    spec.name = "main".into();
    spec.other = Some("two paths".into());
    spec.rows[0].other = vec![(30 * SECOND, 0), (40 * SECOND, 1_200 * MEGA), (140 * SECOND, 1_200 * MEGA)];
    spec
}

/// Two moves and a redirected disk on one link of 1 Gbps.
fn shared_link() -> Share {
    let sender = |name: &str, kind, rate| Sender { name: name.into(), kind, rate: rate * MEGA };
    Share {
        port: "out of HV1 on Migration".into(),
        capacity: 949 * MEGA,
        senders: vec![
            sender("SQL1", Kind::This, 320),
            sender("WEB1", Kind::Migration, 300),
            sender("FILE1", Kind::Migration, 20),
            sender("FILE2", Kind::Storage, 200),
        ],
        other: None,
    }
}

fn render_svg(spec: &Spec) -> String {
    spec.svg(Size { width: WIDTH, height: spec.height(WIDTH).expect("it consists of rows") })
}

fn assert_chart(name: &str, spec: Spec) {
    let drawn = render_svg(&spec);
    crate::assert_golden(name, &drawn);
}

#[test]
fn requested_rate_is_drawn_behind_the_delivered_rate() {
    assert_chart("loads-redirected.svg", Spec::Loads(redirected_loads()));
}

#[test]
fn loads_of_two_branches_are_drawn_together() {
    assert_chart("loads-compared.svg", Spec::Loads(loads_compared()));
}

#[test]
fn load_summary_names_the_lun_that_gets_less_than_requested() {
    let summary = |spec: Loads| Spec::Loads(spec).summary();
    assert_eq!(summary(redirected_loads()), "Data1 carries 440 Mbps of 1.2 Gbps.");
    assert_eq!(
        summary(loads_compared()),
        "Data1 carries 440 Mbps of 1.2 Gbps; in two paths at 00:01:35.000 1.2 Gbps."
    );
    let mut swapped = loads_compared();
    swapped.rows.iter_mut().for_each(|row| (row.own, row.other) = (row.other, row.own));
    assert_eq!(
        summary(swapped),
        "Every VM gets the throughput it requests: 1.2 Gbps; in two paths at 00:01:35.000 740 Mbps of 1.5 Gbps."
    );
    let mut nearly = redirected_loads();
    nearly.rows.truncate(1);
    nearly.rows[0].own.carried = 1_100_000_000;
    assert_eq!(summary(nearly), "The VMs get nearly the throughput they request: 1.1 Gbps of 1.2 Gbps.");
    assert_eq!(summary(Loads::default()), "Nothing is being read or written.");
}

/// Data1 misses 50 Mbps of 1,000 and is not short; the other two are, though they miss less.
#[test]
fn summary_of_loads_prefers_overloaded_disks() {
    let row = |name: &str, own| Row { name: name.into(), own, other: Rate::default() };
    let mut rows = vec![row("Data1", rate(1_000, 950)), row("Logs", rate(60, 20))];
    let summary = |rows: &[Row]| Spec::Loads(Loads { rows: rows.to_vec(), ..Loads::default() }).summary();
    assert_eq!(summary(&rows), "Logs carries 20 Mbps of 60 Mbps.");
    rows.push(row("Temp", rate(60, 50)));
    assert_eq!(
        summary(&rows),
        "Logs carries 20 Mbps of 60 Mbps, the largest shortfall of the 2 overloaded disks."
    );
}

#[test]
fn table_of_loads_has_both_branches_in_one_unit() {
    assert_eq!(Spec::Loads(redirected_loads()).table().rows[0], ["Data1", "1,200", "440"]);
    let table = Spec::Loads(loads_compared()).table();
    assert_eq!(table.header, ["Disk", "Wanted (Mbps)", "Carried (Mbps)", "Branch"]);
    assert_eq!(table.rows[2], ["Data1", "1,200", "1,200", "two paths"]);
    assert_eq!(table.rows[3], ["Data2 & logs", "0", "0", "two paths"]);
}

#[test]
fn link_shared_by_two_migrations_and_redirected_io_is_drawn() {
    assert_chart("share-three.svg", Spec::Share(shared_link()));
}

#[test]
fn link_share_is_drawn_beside_that_of_another_branch() {
    let other = Some(("alone".into(), 903 * MEGA));
    assert_chart("share-compared.svg", Spec::Share(Share { other, ..shared_link() }));
}

#[test]
fn link_summary_reports_each_senders_rate() {
    let summary = |spec: Share| Spec::Share(spec).summary();
    assert_eq!(
        summary(shared_link()),
        "This migration uses 320 Mbps of the 949 Mbps out of HV1 on Migration, other migrations have 320 Mbps, \
         storage has 200 Mbps, and 109 Mbps are free."
    );
    let mut alone = shared_link();
    alone.senders.truncate(1);
    alone.senders[0].rate = alone.capacity;
    alone.other = Some(("two at once".into(), 470 * MEGA));
    assert_eq!(
        summary(alone),
        "This migration uses 949 Mbps of the 949 Mbps out of HV1 on Migration, and none is free; in two at once it had \
         470 Mbps on average."
    );
}

#[test]
fn table_of_a_link_names_every_sender_and_what_is_free() {
    let table = Spec::Share(shared_link()).table();
    assert_eq!(table.rows[1], ["WEB1", "other migrations", "300"]);
    assert_eq!(table.rows[4], ["", "free", "109"]);
}

#[test]
fn rates_over_time_are_drawn_as_steps() {
    assert_chart("io-over-time.svg", Spec::Io(over_time()));
}

#[test]
fn rates_over_time_are_drawn_for_two_branches() {
    assert_chart("io-compared.svg", Spec::Io(over_time_compared()));
}

#[test]
fn summary_over_time_weights_each_rate_by_its_duration() {
    // 50 s and 30 s of 1,200 Mbps and 30 s of 440 Mbps in 120 s.
    assert_eq!(Spec::Io(over_time()).summary(), "Data1 carried at most 1.2 Gbps, 910 Mbps on average.");
    assert!(
        Spec::Io(over_time_compared())
            .summary()
            .ends_with("; in two paths at most 1.2 Gbps, 1.1 Gbps on average.")
    );
    assert_eq!(Spec::Io(Io::default()).summary(), "Nothing has been read or written yet.");
}

#[test]
fn table_over_time_has_a_row_per_change() {
    let table = Spec::Io(over_time_compared()).table();
    assert_eq!(table.header, ["Disk", "From (simulated s)", "Carried (Mbps)", "Branch"]);
    assert_eq!(table.rows[2], ["Data1", "90", "440", "main"]);
    assert_eq!(table.rows.len(), 5 + 3 + 3);
}
