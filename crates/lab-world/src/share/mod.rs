//! Divides link bandwidth among flows: max-min fair shares by progressive filling.
//!
//! All flows grow together until a link is full or a flow reaches its demand. Those flows are frozen and the
//! rest keep growing. So a flow gets less than another only if it crosses a fuller link or wants less.

mod weights;

use lab_units::BitsPerSec;
pub(crate) use weights::{Class, weighted};

/// Something that sends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flow {
    /// The links it crosses, as indices in the list of capacities.
    pub crosses: Vec<u32>,
    /// The most it can use.
    pub wants: BitsPerSec,
}

/// The rate of each flow, in the order given.
pub fn max_min(flows: &[Flow], capacities: &[BitsPerSec]) -> Vec<BitsPerSec> {
    let mut left: Vec<u64> = capacities.iter().map(|capacity| capacity.0).collect();
    let mut sharers = vec![0_u64; left.len()];
    for link in flows.iter().flat_map(|flow| &flow.crosses) {
        sharers[*link as usize] += 1;
    }
    let mut rates: Vec<Option<u64>> = vec![None; flows.len()];
    loop {
        let fair = |flow: &Flow| {
            let shares = flow.crosses.iter().map(|link| left[*link as usize] / sharers[*link as usize]);
            shares.fold(flow.wants.0, u64::min)
        };
        let levels: Vec<Option<u64>> =
            flows.iter().zip(&rates).map(|(flow, rate)| rate.is_none().then(|| fair(flow))).collect();
        let Some(lowest) = levels.iter().flatten().min().copied() else { break };
        // Freeze the flows that cannot grow beyond this level. The others share the remaining capacity.
        for ((flow, rate), level) in flows.iter().zip(&mut rates).zip(levels) {
            if level == Some(lowest) {
                *rate = level;
                for link in &flow.crosses {
                    left[*link as usize] -= lowest;
                    sharers[*link as usize] -= 1;
                }
            }
        }
    }
    rates.into_iter().map(|rate| BitsPerSec(rate.unwrap_or(0))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(capacities: &[u64], flows: &[(&[u32], u64)], expected: &[u64]) {
        let flow =
            |(crosses, wants): &(&[u32], u64)| Flow { crosses: crosses.to_vec(), wants: BitsPerSec(*wants) };
        let flows: Vec<Flow> = flows.iter().map(flow).collect();
        let capacities: Vec<BitsPerSec> = capacities.iter().copied().map(BitsPerSec).collect();
        let rates: Vec<u64> = max_min(&flows, &capacities).into_iter().map(|rate| rate.0).collect();
        assert_eq!(rates, expected);
    }

    const ALL: u64 = u64::MAX;

    #[test]
    fn single_flow_gets_the_rate_of_its_slowest_link() {
        check(&[100, 40], &[(&[0, 1], ALL)], &[40]);
    }

    #[test]
    fn two_flows_share_a_link_equally() {
        check(&[100], &[(&[0], ALL), (&[0], ALL)], &[50, 50]);
    }

    #[test]
    fn unused_bandwidth_goes_to_other_flows() {
        check(&[100], &[(&[0], 10), (&[0], ALL), (&[0], ALL)], &[10, 45, 45]);
    }

    #[test]
    fn flow_limited_on_another_link_frees_its_share() {
        // The textbook's chain: one flow crosses both links, two cross one each.
        check(&[100, 30], &[(&[0, 1], ALL), (&[0], ALL), (&[1], ALL)], &[15, 85, 15]);
    }

    #[test]
    fn a_link_that_is_down_carries_nothing() {
        check(&[0, 100], &[(&[0], ALL), (&[1], ALL)], &[0, 100]);
    }

    /// The definition of max-min fairness: a flow can grow only at the cost of an equal or smaller one.
    #[test]
    fn allocation_is_max_min_fair() {
        let mut rng = lab_kernel::Rng::stream(1, "share/tests");
        for _ in 0..500 {
            let capacities: Vec<BitsPerSec> =
                (0..6).map(|_| BitsPerSec(u64::from(rng.below(1_000)))).collect();
            let flows: Vec<Flow> = (0..10)
                .map(|_| {
                    let from = rng.below(6);
                    let to = (from + 1 + rng.below(5)) % 6;
                    let wants = BitsPerSec(u64::from(rng.below(700)));
                    Flow { crosses: vec![from, to], wants }
                })
                .collect();
            let rates = max_min(&flows, &capacities);
            for (link, capacity) in (0..).zip(&capacities) {
                let on: u64 = flows
                    .iter()
                    .zip(&rates)
                    .filter(|(f, _)| f.crosses.contains(&link))
                    .map(|(_, r)| r.0)
                    .sum();
                assert!(on <= capacity.0, "link {link} carries more than it can");
            }
            for (flow, rate) in flows.iter().zip(&rates) {
                let bottleneck = |link: &u32| {
                    let on = || flows.iter().zip(&rates).filter(|(f, _)| f.crosses.contains(link));
                    let carried: u64 = on().map(|(_, r)| r.0).sum();
                    // Rates are integers, so a remainder may be left over.
                    let full = capacities[*link as usize].0 - carried < on().count() as u64;
                    full && on().all(|(_, other)| other.0 <= rate.0 + 1)
                };
                assert!(*rate == flow.wants || flow.crosses.iter().any(bottleneck), "{flow:?} at {rate:?}");
            }
        }
    }
}
