//! `Remove-LabArray`: removes an array.

use lab_world::hardware::HardwareEdit;

use super::common::submit_for_each;
use crate::bind::signature::{Kind, Param, Pipe};
use crate::cmdlet::{Cmdlet, Example, Input, Run};
use crate::find;
use crate::lab::Names;

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Remove-LabArray",
    aliases: &[],
    synopsis: "Removes an array that has no LUNs and no targets.",
    signature: &[Param::new("Name", Kind::List(&Names::Array.kind()), "The arrays.")
        .at(0)
        .required()
        .from_pipe(Pipe::Either)],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "New-LabArray ARRAY1 -Kind FibreChannel -Pool 4TB | Out-Null\nRemove-LabArray ARRAY1",
        output: "",
    }],
    run: Run::Now(|run| submit_for_each(run, "Name", find::array, |it| HardwareEdit::RemoveArray(it).into())),
};
