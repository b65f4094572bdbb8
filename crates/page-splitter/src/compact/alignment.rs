//! Gives every load and store the same alignment.
//!
//! Alignment is only a hint: a load or store gives the same result at any address.

use std::ops::RangeInclusive;

use super::operators;
use crate::Result;

/// The opcodes from `i32.load` to `i64.store32`. The next byte is the alignment, as a power of two.
const LOADS_AND_STORES: RangeInclusive<u8> = 0x28..=0x3E;
const ALIGNMENT_BITS: u8 = 0b11;

pub(super) fn without_hints(body: &[u8]) -> Result<Vec<u8>> {
    let mut bytes = body.to_vec();
    for (_, at) in operators(body)? {
        if LOADS_AND_STORES.contains(&body[at]) {
            bytes[at + 1] &= !ALIGNMENT_BITS;
        }
    }
    Ok(bytes)
}
