//! Cmdlets for files, CSV, JSON and HTML.

use super::Cmdlet;

pub(super) const ALL: &[&Cmdlet] = &[];
