//! How each kind of resiliency spreads its data (facts: s2d §3).

use lab_units::Bytes;

use crate::{SLAB, scaled};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Resiliency {
    Simple,
    TwoWayMirror,
    ThreeWayMirror,
    SingleParity,
    DualParity,
    /// Two copies in each of two nodes, or of two racks.
    NestedMirror,
    NestedParity,
}

/// `data` slabs are stored as `pieces`, of which any `tolerance` may be lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Code {
    pub pieces: u64,
    pub data: u64,
    pub tolerance: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Layout {
    /// Across fault domains.
    pub outer: Code,
    /// Within each: across the drives of a node, or the nodes of a rack.
    pub inner: Code,
}

const fn code(pieces: u64, data: u64, tolerance: u64) -> Code {
    Code { pieces, data, tolerance }
}

const fn mirror(copies: u64) -> Code {
    code(copies, 1, copies - 1)
}

impl Resiliency {
    pub fn name(self) -> &'static str {
        match self {
            Self::Simple => "simple volume",
            Self::TwoWayMirror => "two-way mirror",
            Self::ThreeWayMirror => "three-way mirror",
            Self::SingleParity => "single parity",
            Self::DualParity => "dual parity",
            Self::NestedMirror => "nested mirror",
            Self::NestedParity => "nested parity",
        }
    }

    pub fn is_parity(self) -> bool {
        matches!(self, Self::SingleParity | Self::DualParity | Self::NestedParity)
    }

    pub fn is_nested(self) -> bool {
        matches!(self, Self::NestedMirror | Self::NestedParity)
    }

    /// `drives` is the least number of capacity drives in a fault domain.
    pub fn layout(self, domains: usize, drives: usize, is_flash: bool) -> Layout {
        let outer = match self {
            Self::Simple => mirror(1),
            Self::TwoWayMirror | Self::NestedMirror | Self::NestedParity => mirror(2),
            Self::ThreeWayMirror => mirror(3),
            Self::SingleParity => code(3, 2, 1),
            // Facts: s2d R9.
            Self::DualParity => match (domains, is_flash) {
                (..=6, _) => code(4, 2, 2),
                (..=8, true) | (..=11, false) => code(6, 4, 2),
                (..=15, true) => code(8, 6, 2),
                (_, true) => code(15, 12, 2),
                (_, false) => code(11, 8, 2),
            },
        };
        // Facts: s2d R10.
        let width = drives.clamp(3, 7) as u64;
        let inner = match self {
            Self::NestedMirror => mirror(2),
            Self::NestedParity => code(width, width - 1, 1),
            _ => mirror(1),
        };
        Layout { outer, inner }
    }
}

impl Layout {
    /// The drives that one stripe needs.
    pub fn pieces(self) -> u64 {
        self.outer.pieces * self.inner.pieces
    }

    /// The data in one stripe.
    pub fn stripe(self) -> Bytes {
        Bytes(self.outer.data * self.inner.data * SLAB.0)
    }

    pub fn efficiency_permille(self) -> u64 {
        scaled(1000, self.stripe().0, self.pieces() * SLAB.0)
    }
}
