//! A drive is pulled, and keeps its data (facts: s2d J1).

use lab_spaces::DriveFault;

use crate::fault::{FaultTargetKind, Kind, nothing_to_ask, set_drive_fault};

pub(crate) const KIND: Kind = Kind {
    name: "DriveLost",
    title: "Pull the drive",
    happened: "The drive {it} was pulled.",
    about: "After 15 minutes the pool retires the drive and rebuilds its copies elsewhere.",
    strikes: FaultTargetKind::Drive,
    momentary: false,
    admit: nothing_to_ask,
    inject: |world, target, cx| set_drive_fault(world, target, DriveFault::Pulled, true, cx),
    clear: |world, target, cx| set_drive_fault(world, target, DriveFault::Pulled, false, cx),
};
