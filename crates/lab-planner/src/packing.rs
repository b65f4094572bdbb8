//! Assigns VMs to hosts by memory alone. It places the VMs of a new lab, and shows where the cluster's own placement
//! does worse than is possible.

use std::cmp::Reverse;

use lab_units::Bytes;

/// The search gives up after it has taken back this many choices. That is exhaustive for a dozen VMs.
const MOST_RETRIES: u32 = 20_000;

/// The index of the host for each VM: evenly spread if possible, or else in any way that fits.
pub(crate) fn pack(vms: &[Bytes], hosts: &[Bytes]) -> Option<Vec<usize>> {
    if vms.iter().copied().sum::<Bytes>() > hosts.iter().copied().sum() {
        return None;
    }
    let mut order = Vec::from_iter(0..vms.len());
    order.sort_by_key(|vm| Reverse(vms[*vm]));
    let sizes = Vec::from_iter(order.iter().map(|vm| vms[*vm]));
    let chosen = spread(&sizes, hosts.to_vec()).or_else(|| search(&sizes, hosts.to_vec()))?;
    let mut owners = vec![0; vms.len()];
    order.into_iter().zip(chosen).for_each(|(vm, host)| owners[vm] = host);
    Some(owners)
}

/// Each VM goes to the host with the most free memory.
fn spread(sizes: &[Bytes], mut free: Vec<Bytes>) -> Option<Vec<usize>> {
    let place = |size: &Bytes| {
        let host =
            (0..free.len()).min_by_key(|host| Reverse(free[*host])).filter(|host| free[*host] >= *size)?;
        free[host] = free[host] - *size;
        Some(host)
    };
    sizes.iter().map(place).collect()
}

/// First fit with backtracking. Equal VMs go to hosts in rising order, and of equally full hosts only one is tried.
fn search(sizes: &[Bytes], mut free: Vec<Bytes>) -> Option<Vec<usize>> {
    let (mut chosen, mut next, mut retries) = (Vec::<usize>::new(), 0, 0);
    while let Some(&size) = sizes.get(chosen.len()) {
        let first = chosen.last().copied().filter(|_| sizes[chosen.len() - 1] == size).unwrap_or(0);
        let is_worth_trying =
            |host: &usize| free[*host] >= size && !free[first..*host].contains(&free[*host]);
        if let Some(host) = (first.max(next)..free.len()).find(is_worth_trying) {
            free[host] = free[host] - size;
            chosen.push(host);
            next = 0;
        } else {
            let host = chosen.pop().filter(|_| retries < MOST_RETRIES)?;
            free[host] += sizes[chosen.len()];
            (next, retries) = (host + 1, retries + 1);
        }
    }
    Some(chosen)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pack_gb(vms: &[u64], hosts: &[u64]) -> Option<Vec<usize>> {
        let sizes = |all: &[u64]| Vec::from_iter(all.iter().copied().map(Bytes::gib));
        pack(&sizes(vms), &sizes(hosts))
    }

    #[test]
    fn vms_are_spread_evenly_if_they_fit_that_way() {
        assert_eq!(pack_gb(&[2, 8, 2, 4], &[20, 20]), Some(vec![1, 0, 1, 1]));
    }

    #[test]
    fn a_tight_packing_is_found_by_search() {
        assert_eq!(pack_gb(&[3, 3, 2, 2, 2], &[6, 6]), Some(vec![0, 0, 1, 1, 1]));
        assert_eq!(pack_gb(&[4, 4, 4], &[6, 6]), None);
    }
}
