//! The charts of a storage pool.

use lab_charts::chart::capacity::Capacity;
use lab_charts::chart::repair::Repair;
use lab_charts::{Size, Spec};

const SIZE: Size = Size { width: 560, height: 0 };
const MINUTE: u64 = 60_000_000_000;
const TB: u64 = 1 << 40;

#[test]
fn capacity_chart_subtracts_overheads_from_raw_capacity() {
    let spec = Capacity {
        resiliency: "three-way mirror".into(),
        cache: 2 * TB,
        reserve: 3 * TB,
        stranded: 5 * TB,
        copies: 18 * TB,
        in_volumes: 2 * TB,
        free: 7 * TB,
    };
    crate::assert_golden("capacity.svg", &Spec::Capacity(spec).svg(SIZE));
}

#[test]
fn chart_of_a_running_repair_shows_a_forecast() {
    let points = vec![(MINUTE, 0), (MINUTE, TB), (11 * MINUTE, TB / 2)];
    crate::assert_golden(
        "repair.svg",
        &Spec::Repair(Repair { points, forecast: Some((10 * MINUTE, TB / 2)) }).svg(SIZE),
    );
}

#[test]
fn an_empty_pool_can_be_drawn() {
    for spec in [Spec::Repair(Repair::default()), Spec::Capacity(Capacity::default())] {
        assert!(spec.svg(SIZE).contains("</svg>"));
    }
}
