//! A drive answers late, but not late enough to be retired (facts: s2d T7).

use lab_spaces::DriveFault;

use crate::fault::{FaultTargetKind, Kind, nothing_to_ask, set_drive_fault};

pub(crate) const KIND: Kind = Kind {
    name: "DriveSlow",
    title: "Slow the drive down",
    happened: "The drive {it} became slow.",
    about: "The drive still shows Healthy but misses writes, so repairs keep restarting.",
    strikes: FaultTargetKind::Drive,
    momentary: false,
    admit: nothing_to_ask,
    inject: |world, target, cx| set_drive_fault(world, target, DriveFault::Slow, true, cx),
    clear: |world, target, cx| set_drive_fault(world, target, DriveFault::Slow, false, cx),
};
