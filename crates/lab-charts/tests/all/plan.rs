//! The charts of a plan.

use lab_charts::chart::headroom::{Bar, Headroom};
use lab_charts::chart::patching::{Lane, Patching, Phase, Span};
use lab_charts::{Size, Spec};

const MINUTE: u64 = 60_000_000_000;

#[test]
fn a_position_on_the_patch_chart_converts_to_its_time() {
    let span = |phase, from, until| Span { phase, from_ns: from * MINUTE, until_ns: until * MINUTE };
    let lanes = vec![
        Lane { host: "HV1".into(), spans: vec![span(Phase::Drain, 0, 10), span(Phase::Install, 10, 15)] },
        Lane { host: "<HV2>".into(), spans: vec![span(Phase::FailedDrain, 15, 20)] },
    ];
    let chart = Patching { lanes };
    let (left, right) = chart.plot_span(500);
    let minutes =
        [0, left, (left + right) / 2, right, 999].map(|x| (chart.time_at(x, 500) + MINUTE / 2) / MINUTE);
    assert_eq!(minutes, [0, 0, 10, 20, 20]);
    crate::assert_golden("patching.svg", &Spec::Patching(chart).svg(Size { width: 500, height: 0 }));
}

#[test]
fn a_bar_with_too_little_memory_is_marked() {
    let bars = [("All hosts", 300), ("One missing", 150)]
        .map(|(label, size)| Bar { label: label.into(), bytes: size << 30 });
    let spec = Spec::Headroom(Headroom { needed: 200 << 30, bars: bars.into() });
    assert_eq!(spec.summary(), "The VMs need 200 GB. All hosts: 300 GB. One missing: 150 GB.");
    crate::assert_golden("headroom.svg", &spec.svg(Size { width: 400, height: 0 }));
}
