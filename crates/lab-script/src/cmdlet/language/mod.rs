//! Cmdlets that reach into the interpreter: blocks, variables, streams, help.

use super::Cmdlet;

pub(super) const ALL: &[&Cmdlet] = &[];
