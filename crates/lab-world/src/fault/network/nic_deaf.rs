//! A NIC receives nothing any more and goes on sending: the others hear a node that does not hear them.

use crate::fault::{FaultTargetKind, Kind, links_changed, nothing_to_ask};

pub(crate) const KIND: Kind = Kind {
    name: "NicReceiveLost",
    title: "Stop the adapter from receiving",
    happened: "The adapter {it} stopped receiving.",
    about: "The node can send but not receive. The cluster needs two-way contact, so this link does not count.",
    strikes: FaultTargetKind::Nic,
    momentary: false,
    admit: nothing_to_ask,
    inject: links_changed,
    clear: links_changed,
};
