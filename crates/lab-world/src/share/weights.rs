//! Minimum shares on top of fair sharing (facts: networks B2).
//!
//! Each class gets a cap: what its weight gives it, if the classes that cannot use their share leave the rest to the
//! others. What a class can use depends on the other links, so caps and rates are worked out in turn until they agree.

use lab_units::BitsPerSec;

use super::{Flow, max_min};

const MAX_ROUNDS: u32 = 16;
/// Each division by the number of flows on a link loses less than this many bits a second.
const ROUNDING: u64 = 100_000;

/// Flows that share one weight on one link.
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
    let mut flows = flows.to_vec();
    for (cap, class) in (capacities.len() as u32..).zip(&classes) {
        class.flows.iter().for_each(|flow| flows[*flow as usize].crosses.push(cap));
    }
    let (mut uses, mut rates) = (vec![None; classes.len()], Vec::new());
    for _ in 0..MAX_ROUNDS {
        let caps = (0..classes.len()).map(|index| cap(&classes, &uses, index, capacities));
        let links: Vec<BitsPerSec> = capacities.iter().copied().chain(caps).collect();
        rates = max_min(&flows, &links);
        let round = Round::new(&flows, &rates, &links);
        let found: Vec<_> =
            (capacities.len() as u32..).zip(&classes).map(|(cap, class)| round.use_of(class, cap)).collect();
        if std::mem::replace(&mut uses, found) == uses {
            break;
        }
    }
    rates
}

/// What one class gets if it takes all that it can. `uses` has `None` for the others that do the same.
fn cap(classes: &[&Class], uses: &[Option<u64>], own: usize, capacities: &[BitsPerSec]) -> BitsPerSec {
    let link = classes[own].link;
    let mut rivals: Vec<usize> = (0..classes.len()).filter(|it| classes[*it].link == link).collect();
    let mut left = capacities[link as usize].0;
    loop {
        let sum: u128 = rivals.iter().map(|it| u128::from(classes[*it].weight)).sum();
        let share = |it: usize| (u128::from(left) * u128::from(classes[it].weight) / sum) as u64;
        let modest = |it: &usize| Some((*it, uses[*it].filter(|used| *it != own && *used <= share(*it))?));
        let Some((modest, used)) = rivals.iter().find_map(modest) else { return BitsPerSec(share(own)) };
        rivals.retain(|it| *it != modest);
        left -= used;
    }
}

struct Round<'a> {
    flows: &'a [Flow],
    rates: &'a [BitsPerSec],
    /// For each link, what is free and its fastest flow.
    links: Vec<(u64, u64)>,
}

impl<'a> Round<'a> {
    fn new(flows: &'a [Flow], rates: &'a [BitsPerSec], capacities: &[BitsPerSec]) -> Self {
        let mut links: Vec<(u64, u64)> = capacities.iter().map(|it| (it.0, 0)).collect();
        for (flow, rate) in flows.iter().zip(rates) {
            for link in &flow.crosses {
                let (free, fastest) = links[*link as usize];
                links[*link as usize] = (free - rate.0, fastest.max(rate.0));
            }
        }
        Self { flows, rates, links }
    }

    /// What a class uses, if more room on its link would not help it.
    fn use_of(&self, class: &Class, cap: u32) -> Option<u64> {
        let rate = |flow: &u32| self.rates[*flow as usize].0;
        let is_held_elsewhere = |flow: &u32| {
            let Flow { crosses, wants } = &self.flows[*flow as usize];
            let holds = |(free, fastest)| free < ROUNDING && rate(flow) + ROUNDING > fastest;
            let mut others = crosses.iter().filter(|it| **it != class.link && **it != cap);
            rate(flow) == wants.0 || others.any(|link| holds(self.links[*link as usize]))
        };
        let is_below_cap = self.links[cap as usize].0 >= ROUNDING;
        (is_below_cap && class.flows.iter().all(is_held_elsewhere))
            .then(|| class.flows.iter().map(rate).sum())
    }
}
