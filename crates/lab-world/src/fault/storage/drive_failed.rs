//! The media of a drive fail (facts: s2d J1).

use lab_spaces::DriveFault;

use crate::fault::{FaultTargetKind, Kind, nothing_to_ask, set_drive_fault};

pub(crate) const KIND: Kind = Kind {
    name: "DriveFailed",
    title: "Fail the drive",
    happened: "The drive {it} failed.",
    about: "Its data is gone. Clearing the failure puts an empty drive in its slot.",
    strikes: FaultTargetKind::Drive,
    momentary: false,
    admit: nothing_to_ask,
    inject: |world, target, cx| set_drive_fault(world, target, DriveFault::Failed, true, cx),
    clear: |world, target, cx| set_drive_fault(world, target, DriveFault::Failed, false, cx),
};
