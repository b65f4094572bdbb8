//! One trial for each kind of host finds what a trial for every host finds.

use std::pin::pin;
use std::task::{Context, Poll, Waker};

use super::*;
use crate::{Options, Source};

fn run_to_end<T>(work: impl Future<Output = T>) -> T {
    let mut work = pin!(work);
    loop {
        if let Poll::Ready(result) = work.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            return result;
        }
    }
}

/// The number of VMs off in the worst case, whether the cluster ever stops, the number of cases, and how many are fatal.
fn summarize(cases: &[Case]) -> (Option<usize>, bool, u64, u64) {
    let fatal = cases.iter().filter(|case| case.outcome.cause.is_some());
    (
        worst(cases).map(|case| case.outcome.vms_off.len()),
        cases.iter().any(|case| case.outcome.stops_cluster),
        cases.iter().map(|case| case.weight).sum(),
        fatal.map(|case| case.weight).sum(),
    )
}

#[test]
fn trying_one_host_per_kind_gives_the_results_of_trying_every_host() {
    let (mut shortened, mut full) = (0, 0);
    for description in [
        "hosts=4&vms=4x128GB:high,16x16GB,40x8GB:low",
        "hosts=4&memory=64GB&witness=none&vms=3x40GB",
        "hosts=6&memory=64GB&witness=none&vms=18x16GB",
        "hosts=6&memory=128GB&vms=3x64GB:high,12x24GB,9x8GB:low",
        "hosts=7&memory=96GB&witness=share&storage=smb&vms=9x40GB,20x6GB:high",
        "hosts=5&memory=64GB&storage=s2d&vms=10x16GB",
        "hosts=8&memory=32GB&era=2012R2&vms=50x4GB",
    ] {
        let options: Options = format!("{description}&reserve=2GB").parse().unwrap();
        let lab = run_to_end(Lab::new(Source::described().build(&options).unwrap().finish().unwrap()));
        let [by_kind, by_host] = [Breadth::OneOfEachKind, Breadth::EveryHost].map(|breadth| {
            [
                run_to_end(lose_hosts(&lab, 1, breadth)),
                run_to_end(lose_hosts(&lab, 2, breadth)),
                run_to_end(lose_host_while_patching(&lab, breadth)),
            ]
        });
        assert_eq!(
            by_kind.each_ref().map(|cases| summarize(cases)),
            by_host.each_ref().map(|cases| summarize(cases)),
            "{description}"
        );
        (shortened, full) = (shortened + by_kind.concat().len(), full + by_host.concat().len());
    }
    assert!(shortened * 2 < full, "{shortened} trials in place of {full}");
}
