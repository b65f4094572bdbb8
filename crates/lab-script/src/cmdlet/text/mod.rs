//! Cmdlets for text, dates and random numbers.

use super::Cmdlet;

pub(super) const ALL: &[&Cmdlet] = &[];
