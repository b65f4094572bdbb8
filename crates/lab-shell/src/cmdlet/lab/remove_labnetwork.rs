//! `Remove-LabNetwork`: removes a network or a fabric.

use lab_world::hardware::HardwareEdit;

use super::common::submit_for_each;
use crate::bind::signature::{Kind, Param, Pipe};
use crate::cmdlet::{Cmdlet, Example, Input, Run};
use crate::find;
use crate::lab::Names;

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Remove-LabNetwork",
    aliases: &[],
    synopsis: "Removes a network or a Fibre Channel fabric that nothing is plugged into.",
    signature: &[Param::new("Name", Kind::List(&Names::Network.kind()), "The networks.")
        .at(0)
        .required()
        .from_pipe(Pipe::Either)],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "New-LabNetwork Spare -Subnet 10.0.9.0/24 | Out-Null\nRemove-LabNetwork Spare",
        output: "",
    }],
    run: Run::Now(|run| {
        submit_for_each(run, "Name", find::network, |it| HardwareEdit::RemoveNetwork(it).into())
    }),
};
