//! Golden-file tests of the downtime chart.

use lab_charts::chart::availability::{Availability, Cause, MOST_DRAWN, Row, Span, Strip};
use lab_charts::{Size, Spec, Style};

const SECOND: u64 = 1_000_000_000;
const WIDTH: u32 = 560;
const CAUSES: [Cause; 4] = [
    Cause { word: "Brownout", ink: Style::Brownout, is_lost: false },
    Cause { word: "Detection", ink: Style::Detection, is_lost: true },
    Cause { word: "Restart", ink: Style::Restart, is_lost: true },
    Cause { word: "Quorum lost", ink: Style::Quorum, is_lost: true },
];
const BROWNOUT: usize = 0;
const DETECTION: usize = 1;
const RESTART: usize = 2;
const QUORUM: usize = 3;

fn strip(spans: &[(usize, u64, u64)]) -> Strip {
    let span = |(cause, from, to): &(usize, u64, u64)| Span {
        cause: *cause,
        from_ns: from * SECOND / 10,
        to_ns: to * SECOND / 10,
    };
    Strip { began_ns: 30 * SECOND, spans: spans.iter().map(span).collect() }
}

fn row(name: &str, spans: &[(usize, u64, u64)]) -> Row {
    Row { name: name.into(), own: Some(strip(spans)), other: None }
}

/// A host lost its power: SQL1 was down for 41.2 s, WEB1 for 9 s, and FILE1 was moved meanwhile.
fn host_lost() -> Availability {
    Availability {
        start_ns: 30 * SECOND,
        end_ns: 150 * SECOND,
        causes: CAUSES.to_vec(),
        cluster: Some(row("CLU1", &[])),
        rows: vec![
            row("FILE1", &[(BROWNOUT, 600, 750)]),
            row("WEB1", &[(DETECTION, 600, 650), (RESTART, 650, 690)]),
            row("SQL1", &[(DETECTION, 600, 745), (RESTART, 745, 1012)]),
        ],
        ..Availability::default()
    }
}

/// In the other branch, which ends later, quorum was lost too, and WEB1 was never started.
fn compared_branches() -> Availability {
    let mut spec = host_lost();
    spec.name = "main".into();
    spec.other = Some(("branch-2".into(), 180 * SECOND));
    spec.rows[0].other = Some(strip(&[]));
    spec.rows[2].other = Some(strip(&[(QUORUM, 900, 1_800)]));
    spec.cluster.as_mut().expect("there is one").other = Some(strip(&[(QUORUM, 900, 1_800)]));
    spec
}

fn assert_chart(name: &str, spec: Availability) {
    let spec = Spec::Availability(spec);
    let drawn = spec.svg(Size { width: WIDTH, height: spec.height(WIDTH).expect("it consists of rows") });
    crate::assert_golden(name, &drawn);
}

#[test]
fn vm_with_most_downtime_is_listed_first_below_the_cluster() {
    assert_chart("availability-host-lost.svg", host_lost());
}

#[test]
fn compared_branch_is_drawn_as_a_thinner_strip() {
    assert_chart("availability-compared.svg", compared_branches());
}

#[test]
fn chart_is_empty_before_any_vm_has_run() {
    assert_chart("availability-empty.svg", Availability::default());
}

#[test]
fn summary_reports_the_downtime_and_its_causes() {
    let summary = |spec: Availability| Spec::Availability(spec).summary();
    let lost = "SQL1 lost 41.2 s (detection 14.5 s, restart 26.7 s), the most of the 2 VMs with downtime";
    assert_eq!(summary(host_lost()), format!("{lost}."));
    assert_eq!(summary(compared_branches()), format!("{lost}; in branch-2 90 s (quorum lost)."));
    assert_eq!(summary(Availability::default()), "No VM had downtime.");
    let mut quiet = compared_branches();
    quiet.rows.iter_mut().for_each(|row| row.own = Some(strip(&[])));
    assert_eq!(summary(quiet), "No VM had downtime; in branch-2 SQL1 lost 90 s (quorum lost).");
    let mut down = host_lost();
    down.cluster = Some(row("CLU1", &[(QUORUM, 600, 700)]));
    assert!(summary(down).ends_with("; the cluster itself was down for 10 s (quorum lost)."));
}

#[test]
fn table_has_every_vm_with_every_cause_and_both_branches() {
    let table = Spec::Availability(host_lost()).table();
    assert_eq!(table.header.len(), 1 + CAUSES.len() + 1);
    assert_eq!(table.rows[3], ["SQL1", "0", "14.5", "26.7", "0", "41.2"]);
    let table = Spec::Availability(compared_branches()).table();
    let lines: Vec<String> = table.rows.iter().map(|row| row.join(" ")).collect();
    assert_eq!(
        lines,
        [
            "CLU1 0 0 0 0 0 main",
            "CLU1 0 0 0 90 90 branch-2",
            "FILE1 15 0 0 0 0 main",
            "FILE1 0 0 0 0 0 branch-2",
            "WEB1 0 5 4 0 9 main",
            "SQL1 0 14.5 26.7 0 41.2 main",
            "SQL1 0 0 0 90 90 branch-2",
        ]
    );
}

#[test]
fn only_the_worst_vms_are_drawn_but_the_table_lists_all() {
    let vm = |number: u64| row(&format!("VM{number}"), &[(DETECTION, 600, 601 + number)]);
    let spec = Availability { rows: (1..=500).map(vm).collect(), ..host_lost() };
    let spec = Spec::Availability(spec);
    let svg = spec.svg(Size { width: WIDTH, height: spec.height(WIDTH).expect("it consists of rows") });
    let names = svg.lines().filter(|line| line.starts_with("<text") && line.contains(">VM")).count();
    assert_eq!(names, MOST_DRAWN - 1, "the cluster has a strip, too");
    assert!(svg.contains(">VM500<") && !svg.contains(">VM1<"));
    assert!(svg.contains(">and 481 more with no more downtime than these<"), "{svg}");
    assert_eq!(spec.table().rows.len(), 501);
}

#[test]
fn the_readout_names_the_cause_under_the_pointer() {
    let rows = vec![row("VM1", &[(DETECTION, 6_200, 6_400)])];
    let spec =
        Availability { start_ns: 600 * SECOND, end_ns: 660 * SECOND, cluster: None, rows, ..host_lost() };
    let spec = Spec::Availability(spec);
    let mut readouts = Vec::from_iter(
        (0..WIDTH as i32)
            .map(|x| spec.readout(WIDTH, (x, 38)))
            .map(|it| it.map(|it| it.rsplit(": ").next().unwrap().to_owned())),
    );
    readouts.dedup();
    let [running, detection] = ["Running", "Detection for 20 s"].map(|it| Some(it.to_owned()));
    assert_eq!(readouts, [None, running.clone(), detection, running, None]);
}
