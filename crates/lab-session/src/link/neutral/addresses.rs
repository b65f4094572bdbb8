//! Neutral IPv4 addresses. Each real block moves as a whole, so addresses keep their subnets.

use std::net::Ipv4Addr;

use lab_world::Subnet;

/// Blocks are handed out from here on.
const FIRST: Ipv4Addr = Ipv4Addr::new(10, 201, 0, 0);
/// The prefix of the smallest block.
const MOST_BITS: u32 = 24;

#[derive(Default)]
pub(super) struct Addresses {
    real: Vec<Subnet>,
    /// Each real block that was asked for, with its neutral one.
    moved: Vec<(Subnet, Subnet)>,
}

impl Addresses {
    /// Learns the block of a text that is an address or a subnet.
    pub(super) fn note(&mut self, text: &str) {
        let subnet = Subnet::parse(text).or_else(|| Some(containing_subnet(text.parse().ok()?, MOST_BITS)));
        let block = subnet.map(|subnet| containing_subnet(subnet.address, subnet.bits.min(MOST_BITS)));
        self.real.extend(block.filter(|block| !self.real.contains(block)));
    }

    /// `None` unless the text is an address.
    pub(super) fn neutral(&mut self, text: &str) -> Option<String> {
        let address: Ipv4Addr = text.parse().ok()?;
        // Masks, and addresses that every machine has.
        if matches!(address.octets(), [0 | 127 | 255, ..] | [169, 254, ..]) {
            return Some(text.to_owned());
        }
        self.note(text);
        let real = *self.real.iter().filter(|block| block.holds(address)).min_by_key(|block| block.bits)?;
        let known = self.moved.iter().find(|(from, _)| *from == real).map(|(_, to)| *to);
        let to = known.unwrap_or_else(|| {
            let to = self.free_block(real.bits);
            self.moved.push((real, to));
            to
        });
        Some((to.address | address & !real.mask()).to_string())
    }

    /// Only a block that covers nearly all addresses finds no free place. Its first address then reveals nothing.
    fn free_block(&self, bits: u32) -> Subnet {
        let starts = (u64::from(FIRST.to_bits())..1 << 32).step_by(1 << (32 - bits).min(31));
        let mut blocks = starts.map(|start| containing_subnet(Ipv4Addr::from_bits(start as u32), bits));
        let is_free = |block: &Subnet| {
            let mut used = self.real.iter().chain(self.moved.iter().map(|(_, to)| to));
            !used.any(|other| other.holds(block.address) || block.holds(other.address))
        };
        blocks.find(is_free).unwrap_or(containing_subnet(FIRST, bits))
    }
}

fn containing_subnet(address: Ipv4Addr, bits: u32) -> Subnet {
    Subnet { address: address & Subnet { address, bits }.mask(), bits }
}
