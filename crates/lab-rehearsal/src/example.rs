//! The files that the import offers as its example: a witness is lost, and then a node.

use lab_kernel::SimDuration;
use lab_session::{Session, Start};
use lab_units::{ClusterId, HostId, WindowsVersion};
use lab_world::Command;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::preset::Preset;

use crate::evidence::{Clock, Evidence, ExportFormat, console};

/// Their names and texts.
pub fn example_files() -> Vec<(String, String)> {
    let mut lab = Session::new(Start { preset: Preset::TwoNodeCsv(WindowsVersion::Ws2022), seed: 1 });
    let (start, before) = (lab.now(), console(lab.world()).unwrap_or_default());
    let witness = Fault { name: "WitnessLost", target: FaultTarget::Witness(ClusterId::FIRST) };
    let steps = [
        (120, Command::Inject(witness)),
        (150, Command::CutPower(vec![HostId(0)])),
        (400, Command::Clear(witness)),
        (20, Command::PowerOn(vec![HostId(0)])),
    ];
    for (seconds, command) in steps {
        lab.advance_by(SimDuration::from_secs(seconds));
        lab.replay(command);
    }
    lab.advance_by(SimDuration::from_secs(300));
    // After the 12th, day and month cannot be confused.
    let clock = Clock { month: 3, day: 17, midnight: -2 * 3_600_000 };
    let logs = Evidence::since(&lab, start).files(lab.world(), clock, ExportFormat::Csv);
    [vec![("console-the-day-before.txt".into(), before)], logs].concat()
}
