//! A NIC sends nothing any more and goes on receiving: the others do not hear a node that hears them.

use crate::fault::{FaultTargetKind, Kind, links_changed, nothing_to_ask};

pub(crate) const KIND: Kind = Kind {
    name: "NicSendLost",
    title: "Stop the adapter from sending",
    happened: "The adapter {it} stopped sending.",
    about: "The other nodes miss its heartbeats. They remove the node and notify it.",
    strikes: FaultTargetKind::Nic,
    momentary: false,
    admit: nothing_to_ask,
    inject: links_changed,
    clear: links_changed,
};
