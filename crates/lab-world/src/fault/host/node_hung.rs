//! The cluster service of a node stops reacting; its kernel driver goes on sending beats.

use crate::fault::{FaultTargetKind, Kind};

pub(crate) const KIND: Kind = Kind {
    name: "NodeHung",
    title: "Let the cluster service hang",
    happened: "The cluster service on {it} hung.",
    about: "Heartbeats come from the kernel, so the other nodes notice nothing. After ClusSvcHangTimeout the service is terminated. Before 2016, Windows crashes.",
    strikes: FaultTargetKind::Host,
    momentary: false,
    admit: |world, target| world.admit_service_fault(target),
    inject: |world, target, cx| world.watch_hang(target, cx),
    clear: |world, target, cx| world.process_all_queued_inputs(target, cx),
};
