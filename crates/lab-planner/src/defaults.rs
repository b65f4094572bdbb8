//! The values that a plan assumes in place of the lab's own, which are chosen to keep lessons short and small.

use lab_design::{Node, Storage};
use lab_kernel::SimDuration;
use lab_units::Bytes;
use lab_world::rates::{Rate, Rates};

/// With the drain, they lie between published runs of 25 and 45 minutes per node (facts: updating §3).
const TIMES: [(Rate, SimDuration); 2] = [
    (Rate::UpdateInstall, SimDuration::from_secs(20 * 60)),
    (Rate::HostBoot, SimDuration::from_secs(5 * 60)),
];

/// Replaces the times that still have the lab's default.
pub(crate) fn with_realistic_times(mut rates: Rates) -> Rates {
    for (rate, time) in TIMES {
        if rates.get(rate) == Rates::DEFAULT.get(rate) {
            rates.set(rate, time.as_nanos());
        }
    }
    rates
}

/// The memory that a host keeps for itself: 4 GB and 1 % of its memory. Storage Spaces Direct adds 4 GB for
/// each TB of cache, and at least for one (facts: hyper-v §6).
pub(crate) fn usual_reserve(node: &Node, storage: Storage) -> Bytes {
    let cache_terabytes =
        node.cache.iter().map(|(count, size, _)| u64::from(*count) * size.0).sum::<u64>().div_ceil(1 << 40);
    let for_pool = if storage == Storage::SpacesDirect { 4 * cache_terabytes.max(1) } else { 0 };
    let reserve = Bytes::gib(4 + for_pool) + Bytes::mib((node.memory.0 >> 20) / 100);
    reserve.min(Bytes(node.memory.0 / 2))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_reserve_grows_with_the_host_and_with_a_pool() {
        let reserve =
            |memory, storage| usual_reserve(&Node { memory: Bytes::gib(memory), ..Node::default() }, storage);
        assert_eq!(
            [8, 256, 384, 1_024].map(|it| reserve(it, Storage::Iscsi)),
            [4_096, 6_717, 8_028, 14_581].map(Bytes::mib)
        );
        assert_eq!(reserve(1_024, Storage::SpacesDirect), Bytes::mib(18_677));
    }
}
