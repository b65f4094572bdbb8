//! The link between the sites is cut. Both sites keep running, and both still reach a third place.

use crate::fault::{FaultTargetKind, Kind};
use crate::sites::hooks;

pub(crate) const KIND: Kind = Kind {
    name: "SiteLinkLost",
    title: "Cut the link between the sites",
    happened: "The link between the sites was cut.",
    about: "Neither site can tell whether the other is still running.",
    strikes: FaultTargetKind::SiteLink,
    momentary: false,
    admit: |world, _| if world.sites().len() == 2 { Ok(()) } else { Err(crate::Refusal::NoSecondSite) },
    inject: |world, _, cx| (hooks().apply_faults)(world, cx),
    clear: |world, target, cx| (hooks().restore)(world, target, cx),
};
