//! `Get-VMHardDiskDrive`: the disks of a VM.

use super::add_vmharddiskdrive::VM;
use super::drive::{LOCATION, NUMBER, TYPE, chosen, is_at_asked_place, object};
use super::edit::not_found;
use super::vm::{VM_OBJECT, selected_vms};
use crate::bind::signature::{Kind, Param, Pipe};
use crate::cmdlet::windows::common::VM_HOST;
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Run};
use crate::error::ErrorRecord;
use crate::value::Value;

const CHECKPOINT: Param = Param::new("VMSnapshot", Kind::Any, "A checkpoint: the files that it has frozen.")
    .alias(&["VMCheckpoint"])
    .not_with(&["VMName", "VM"])
    .from_pipe(Pipe::Type(&["VMSnapshot"]));

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Get-VMHardDiskDrive",
    aliases: &[],
    synopsis: "Lists the disks of a VM: its virtual disks and those passed through to it.",
    signature: &[VM, VM_OBJECT, TYPE.at(1), NUMBER.at(2), LOCATION.at(3), CHECKPOINT, VM_HOST],
    input: Input::Each,
    changes: false,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-VMHardDiskDrive SQL1 -ComputerName HV1",
        output: "VMName ControllerType ControllerNumber ControllerLocation DiskNumber Path\n------ -------------- ---------------- ------------------ ---------- ----\nSQL1   IDE                           0                  0            C:\\ClusterStorage\\Volume1\\Hyper-V\\SQL1.vhd",
    }],
    run: Run::Now(list_disks),
};

fn list_disks(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let checkpoints = run.items(CHECKPOINT.name);
    if checkpoints.is_empty() {
        return list(run, false);
    }
    for checkpoint in checkpoints {
        let Value::List(drives) = checkpoint.member("HardDrives") else {
            return Err(not_found(
                format!("'{checkpoint}' is not a checkpoint."),
                "Get-VMSnapshot returns them.",
            ));
        };
        let mut drives = drives.borrow().items.to_vec();
        drives.retain(|drive| is_at_asked_place(run, drive));
        run.emit_all(drives);
    }
    Ok(())
}

pub(super) fn list(run: &mut Invocation<'_>, dvds: bool) -> Result<(), ErrorRecord> {
    for vm in selected_vms(run, "VMName")? {
        chosen(run, vm, dvds).iter().for_each(|slot| run.emit(object(run.world(), vm, slot)));
    }
    Ok(())
}
