//! No domain controller answers the nodes (facts: directory §1).

use crate::fault::{FaultTargetKind, Kind, in_domain, nothing_to_do};

pub(crate) const KIND: Kind = Kind {
    name: "DirectoryDown",
    title: "Lose the domain controllers",
    happened: "The domain controllers of {it} stopped answering.",
    about: "Roles keep running, but live migrations fail. Before 2012 the cluster service does not start, and no name comes online.",
    strikes: FaultTargetKind::Cluster,
    momentary: false,
    admit: in_domain,
    inject: nothing_to_do,
    clear: nothing_to_do,
};
