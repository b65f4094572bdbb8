//! Cmdlets that select, sort, group, measure and show objects.

use super::Cmdlet;

pub(super) const ALL: &[&Cmdlet] = &[];
