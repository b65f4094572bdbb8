//! No domain controller answers the nodes (facts: directory §1).

use crate::fault::{FaultTargetKind, Kind, in_domain, nothing_to_do};

pub(crate) const KIND: Kind = Kind {
    name: "DirectoryDown",
    title: "Lose the domain controllers",
    happened: "The domain controllers of {it} stopped answering.",
    about: "Roles run on, but live migrations fail. Up to 2008 R2 the cluster service does not start, and no name comes online.",
    strikes: FaultTargetKind::Cluster,
    momentary: false,
    admit: in_domain,
    inject: nothing_to_do,
    clear: nothing_to_do,
};
