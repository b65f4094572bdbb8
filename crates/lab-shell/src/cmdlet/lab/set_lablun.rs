//! `Set-LabLun`: the name and size of a LUN.

use lab_world::hardware::HardwareEdit;

use super::common::{NEW_NAME, edit_part};
use crate::bind::signature::{Kind, Param, Pipe};
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Run};
use crate::error::ErrorRecord;
use crate::find;
use crate::lab::Names;

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Set-LabLun",
    aliases: &[],
    synopsis: "Changes the size or name of a LUN.",
    signature: &[
        Param::new("Name", Names::Lun.kind(), "Which LUN.").at(0).required().from_pipe(Pipe::Either),
        Param::new("Size", Kind::Size, "Once it has a partition table or is in use, it can only grow."),
        NEW_NAME,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nSet-LabLun Data -Size 4GB -NewName Logs\n(Get-LabLun Logs).Size",
        output: "4294967296",
    }],
    run: Run::Now(run),
};

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let lun = find::lun(run.world(), &run.word("Name"))?;
    let edits = [
        run.bytes("Size").map(|size| HardwareEdit::LunSize(lun, size)),
        run.text("NewName").map(|name| HardwareEdit::RenameLun(lun, name.into())),
    ];
    edit_part(run, edits.into_iter().flatten().map(Into::into).collect())
}
