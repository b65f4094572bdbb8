//! `Remove-Computer`: takes machines out of the domain.

use lab_world::Command;
use lab_world::command::HostAccess;

use super::add_computer::COMPUTERS;
use crate::bind::signature::{Kind, Param};
use crate::cmdlet::windows::common::{host_name, on_each_host};
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Run};
use crate::error::ErrorRecord;

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Remove-Computer",
    aliases: &[],
    synopsis: "Takes hosts out of the domain.",
    signature: &[COMPUTERS, Param::new("WorkgroupName", Kind::Text, "The workgroup that they join.")],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nRemove-Computer HV1 -WorkgroupName HOME",
        output: "",
    }],
    run: Run::Now(run),
};

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    on_each_host(run, "ComputerName", |run, host| {
        run.carry_out(&host_name(run, host), Command::SetAccess { host, change: HostAccess::Workgroup })
            .map(drop)
    })
}
