//! Minimum shares on top of fair sharing (facts: networks B2).
//!
//! On a link with several classes, a cap for each class takes the place of the link. The cap is what its weight gives it,
//! if the classes that cannot use their share leave the rest to the others. What a class can use depends on the other
//! links, so caps and rates are worked out in turn until they agree.

use lab_units::BitsPerSec;

use super::{Flow, max_min};

/// After these rounds, caps move only half of the way, because two links can push each other back and forth for ever.
const FULL_STEPS: u32 = 6;
const MAX_ROUNDS: u32 = 200;
/// Caps have settled once they move by less than this part of their link.
const PRECISION: u64 = 1_000_000;

/// Flows that share one weight on one link. If a link has classes, each of its flows is in one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Class {
    pub(crate) link: u32,
    /// Above zero.
    pub(crate) weight: u64,
    /// Indices in the list of flows, once for each crossing.
    pub(crate) flows: Vec<u32>,
}

/// The rate of each flow, in the order given.
pub(crate) fn weighted(flows: &[Flow], capacities: &[BitsPerSec], classes: &[Class]) -> Vec<BitsPerSec> {
    let has_rival = |class: &&Class| classes.iter().filter(|it| it.link == class.link).count() > 1;
    let classes: Vec<&Class> = classes.iter().filter(has_rival).collect();
    let fair = max_min(flows, capacities);
    let free = free_capacity(flows, &fair, capacities);
    // Rounding leaves less than one bit a second for each crossing.
    let rounding = flows.iter().map(|flow| flow.crosses.len() as u64).sum::<u64>();
    if classes.iter().all(|class| free[class.link as usize].0 > rounding) {
        return fair;
    }
    let mut capped = flows.to_vec();
    for (cap, class) in (capacities.len() as u32..).zip(&classes) {
        class.flows.iter().for_each(|flow| capped[*flow as usize].crosses.push(cap));
    }
    let caps = settle_caps(&capped, capacities, &classes);
    top_up(flows, max_min(&capped, &[capacities, &caps].concat()), capacities)
}

fn settle_caps(flows: &[Flow], capacities: &[BitsPerSec], classes: &[&Class]) -> Vec<BitsPerSec> {
    let mut links = capacities.to_vec();
    classes.iter().for_each(|class| links[class.link as usize] = BitsPerSec(u64::MAX));
    let caps_for = |uses: &[u64]| {
        (0..classes.len()).map(|own| class_rate_limit(classes, uses, own, capacities)).collect()
    };
    let mut caps: Vec<BitsPerSec> = caps_for(&vec![u64::MAX; classes.len()]);
    for round in 0..MAX_ROUNDS {
        let rates = max_min(flows, &[links.as_slice(), &caps].concat());
        let used = |class: &&Class| class.flows.iter().map(|flow| rates[*flow as usize].0).sum();
        let next: Vec<BitsPerSec> = caps_for(&classes.iter().map(used).collect::<Vec<u64>>());
        let mut has_settled = true;
        for ((cap, next), class) in caps.iter_mut().zip(next).zip(classes) {
            has_settled &= cap.0.abs_diff(next.0) <= capacities[class.link as usize].0 / PRECISION;
            cap.0 = if round < FULL_STEPS { next.0 } else { cap.0.midpoint(next.0) };
        }
        if has_settled {
            break;
        }
    }
    caps
}

/// What one class gets if it takes all that it can, and the others want no more than `uses`.
fn class_rate_limit(classes: &[&Class], uses: &[u64], own: usize, capacities: &[BitsPerSec]) -> BitsPerSec {
    let link = classes[own].link;
    let mut rivals: Vec<usize> = (0..classes.len()).filter(|it| classes[*it].link == link).collect();
    let mut left = capacities[link as usize].0;
    loop {
        let sum: u128 = rivals.iter().map(|it| u128::from(classes[*it].weight)).sum();
        let share = |it: usize| (u128::from(left) * u128::from(classes[it].weight) / sum) as u64;
        let modest = rivals.iter().position(|it| *it != own && uses[*it] < share(*it));
        let Some(modest) = modest else { return BitsPerSec(share(own)) };
        left -= uses[rivals.swap_remove(modest)];
    }
}

/// Hands out what the caps have left, so that nothing is idle even if they have not settled.
fn top_up(flows: &[Flow], rates: Vec<BitsPerSec>, capacities: &[BitsPerSec]) -> Vec<BitsPerSec> {
    let mut rest = flows.to_vec();
    rest.iter_mut().zip(&rates).for_each(|(flow, rate)| flow.wants.0 -= rate.0);
    let more = max_min(&rest, &free_capacity(flows, &rates, capacities));
    rates.into_iter().zip(more).map(|(rate, more)| BitsPerSec(rate.0 + more.0)).collect()
}

fn free_capacity(flows: &[Flow], rates: &[BitsPerSec], capacities: &[BitsPerSec]) -> Vec<BitsPerSec> {
    let mut free = capacities.to_vec();
    for (flow, rate) in flows.iter().zip(rates) {
        flow.crosses.iter().for_each(|link| free[*link as usize].0 -= rate.0);
    }
    free
}

#[cfg(test)]
mod tests {
    use lab_kernel::Rng;

    use super::*;

    /// The links below this number have classes; as many others have none.
    const PORTS: u32 = 4;

    #[derive(Debug)]
    struct Case {
        capacities: Vec<BitsPerSec>,
        flows: Vec<Flow>,
        classes: Vec<Class>,
    }

    impl Case {
        /// A flow has up to three hops, as a write has that is copied to other nodes.
        fn draw(rng: &mut Rng) -> Self {
            let rate = |rng: &mut Rng| BitsPerSec::mega(u64::from(100 + rng.below(10_000)));
            let capacities = (0..2 * PORTS).map(|_| rate(rng)).collect();
            let class = |at| Class { link: at / 3, weight: u64::from(1 + rng.below(100)), flows: Vec::new() };
            let (mut classes, mut flows) = ((0..3 * PORTS).map(class).collect::<Vec<_>>(), Vec::new());
            for index in 0..2 + rng.below(12) {
                let mut crosses = Vec::new();
                for _ in 0..=rng.below(3) {
                    let class = &mut classes[rng.below(3 * PORTS) as usize];
                    class.flows.push(index);
                    crosses.push(class.link);
                    crosses.extend((rng.below(2) == 0).then(|| PORTS + rng.below(PORTS)));
                }
                flows.push(Flow { crosses, wants: BitsPerSec(rate(rng).0 >> rng.below(6)) });
            }
            classes.retain(|class| !class.flows.is_empty());
            Self { capacities, flows, classes }
        }

        /// The definition: a flow has all that it wants, or crosses a full link on which nobody is better off.
        fn check(&self, rates: &[BitsPerSec]) -> Result<(), &'static str> {
            let capacity = |link: u32| self.capacities[link as usize].0;
            let on = |link: u32| {
                let all = self.flows.iter().zip(rates);
                all.flat_map(move |(flow, rate)| {
                    flow.crosses.iter().filter(move |it| **it == link).map(|_| rate.0)
                })
            };
            if (0..2 * PORTS).any(|link| on(link).sum::<u64>() > capacity(link)) {
                return Err("a link carries too much");
            }
            let used = |class: &Class| class.flows.iter().map(|it| rates[*it as usize].0).sum::<u64>();
            for ((index, flow), rate) in
                (0..).zip(&self.flows).zip(rates).filter(|((_, it), rate)| it.wants != **rate)
            {
                let is_full = |link: u32, slack| on(link).sum::<u64>() + slack >= capacity(link);
                let is_bottleneck = |&link: &u32| {
                    let (slack, classes) =
                        (capacity(link) / 1_000, || self.classes.iter().filter(|it| it.link == link));
                    let leads = |own: &Class| {
                        classes().all(|it| {
                            used(it).saturating_sub(slack) * own.weight <= (used(own) + slack) * it.weight
                        })
                    };
                    let is_fastest = link >= PORTS && on(link).all(|other| other <= rate.0 + slack);
                    is_full(link, slack)
                        && (is_fastest || classes().any(|it| it.flows.contains(&index) && leads(it)))
                };
                if !flow.crosses.iter().any(|link| is_full(*link, 100)) {
                    return Err("capacity is idle");
                } else if rate.0 < flow.wants.0 / 1_000 * 999 && !flow.crosses.iter().any(is_bottleneck) {
                    return Err("a flow gets less than its share");
                }
            }
            Ok(())
        }
    }

    fn cases() -> impl Iterator<Item = Case> {
        (0..5_000).map(|seed| Case::draw(&mut Rng::stream(seed, "share/weights")))
    }

    #[test]
    fn b2_every_traffic_class_gets_its_share_without_wasting_bandwidth() {
        for case in cases() {
            assert_eq!(
                case.check(&weighted(&case.flows, &case.capacities, &case.classes)),
                Ok(()),
                "{case:?}"
            );
        }
    }

    #[test]
    fn bandwidth_checker_rejects_wrong_rates() {
        let found = |share: fn(&Case) -> Vec<BitsPerSec>| cases().find_map(|it| it.check(&share(&it)).err());
        assert_eq!(
            found(|it| it.flows.iter().map(|flow| flow.wants).collect()),
            Some("a link carries too much")
        );
        assert_eq!(found(|it| vec![BitsPerSec(0); it.flows.len()]), Some("capacity is idle"));
        assert_eq!(found(|it| max_min(&it.flows, &it.capacities)), Some("a flow gets less than its share"));
    }
}
