//! `Set-LabNetwork`: the name, subnet and bandwidth of a network.

use lab_world::hardware::HardwareEdit;

use super::common::{NEW_NAME, edit_part, rate};
use crate::bind::signature::{Kind, Param, Pipe};
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Run};
use crate::error::ErrorRecord;
use crate::find;
use crate::lab::Names;

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Set-LabNetwork",
    aliases: &[],
    synopsis: "Changes the bandwidth, subnet or name of a network or a Fibre Channel fabric.",
    signature: &[
        Param::new("Name", Names::Network.kind(), "Which network.").at(0).required().from_pipe(Pipe::Either),
        Param::new("Bandwidth", Kind::Rate, "The bandwidth of each port. Running copies get it at once."),
        Param::new("Subnet", Kind::Text, "Such as 10.0.7.0/24. Its adapters get addresses in it."),
        NEW_NAME,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nSet-LabNetwork Heartbeat -Bandwidth 10Gbps\n(Get-LabNetwork Heartbeat).Bandwidth",
        output: "10 Gbps",
    }],
    run: Run::Now(run),
};

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let network = find::network(run.world(), &run.word("Name"))?;
    let edits = [
        run.text("Subnet").map(|subnet| HardwareEdit::Subnet(network, subnet.into())),
        rate(run, "Bandwidth").map(|rate| HardwareEdit::Bandwidth(network, rate)),
        run.text("NewName").map(|name| HardwareEdit::RenameNetwork(network, name.into())),
    ];
    edit_part(run, edits.into_iter().flatten().map(Into::into).collect())
}
