//! `Remove-LabNic`: takes adapters out of hosts.

use lab_world::hardware::HardwareEdit;

use super::common::{HOSTS, NICS};
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Run};
use crate::error::ErrorRecord;
use crate::find;

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Remove-LabNic",
    aliases: &[],
    synopsis: "Takes network adapters or HBAs out of hosts, unless a virtual switch or a team uses them.",
    signature: &[HOSTS, NICS],
    input: Input::None,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nRemove-LabNic HV1, HV2 Heartbeat",
        output: "",
    }],
    run: Run::Now(run),
};

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for host in find::hosts(run.world(), &run.texts("Host"))? {
        for name in run.texts("Name") {
            let nic = find::nic(run.world(), host, &name)?;
            run.carry_out(&name, HardwareEdit::RemoveNic(nic).into())?;
        }
    }
    Ok(())
}
