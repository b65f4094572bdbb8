//! The cluster service of a node reacts late to everything; its kernel driver sends its beats in time.

use crate::fault::{FaultTargetKind, Kind};

pub(crate) const KIND: Kind = Kind {
    name: "NodeSlow",
    title: "Make the cluster service slow",
    happened: "The cluster service on {it} became slow.",
    about: "The service handles every message 2 s late. Heartbeats are on time, but every cluster decision is delayed.",
    strikes: FaultTargetKind::Host,
    momentary: false,
    admit: |world, target| world.admit_service_fault(target),
    inject: |world, target, _| world.mark_late(target),
    clear: |world, target, cx| world.process_all_queued_inputs(target, cx),
};
