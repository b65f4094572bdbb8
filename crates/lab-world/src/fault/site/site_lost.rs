//! Everything in a site is lost at once, as in a fire. Clearing the fault brings the site back and starts its hosts.

use crate::fault::{FaultTargetKind, Kind, nothing_to_ask};
use crate::sites::hooks;

pub(crate) const KIND: Kind = Kind {
    name: "SiteLost",
    title: "Lose the site",
    happened: "The site {it} was lost.",
    about: "Writes that have not reached the other site are lost.",
    strikes: FaultTargetKind::Site,
    momentary: false,
    admit: nothing_to_ask,
    inject: |world, _, cx| (hooks().apply_faults)(world, cx),
    clear: |world, target, cx| (hooks().restore)(world, target, cx),
};
