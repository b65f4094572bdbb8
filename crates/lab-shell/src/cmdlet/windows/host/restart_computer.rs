//! `Restart-Computer`: an orderly restart of hosts.

use lab_world::Command;

use super::install_windowsfeature::restart;
use crate::bind::signature::{Kind, Param, Pipe};
use crate::cmdlet::windows::place::host_name;
use crate::cmdlet::windows::place::wait_on_each_host;
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Run};
use crate::error::ErrorRecord;
use crate::lab::Names;

/// `Restart-Computer`.
pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Restart-Computer",
    aliases: &[],
    synopsis: "Restarts hosts in order.",
    signature: &[
        Param::new(
            "ComputerName",
            Kind::List(&Names::Host.kind()),
            "The hosts; without it the host entered with Enter-PSSession.",
        )
        .alias(&["CN", "PSComputerName"])
        .at(0)
        .from_pipe(Pipe::Either),
        Param::new("Force", Kind::Switch, "Restarts even if users are logged on; the lab has none."),
        Param::new("Wait", Kind::Switch, "Waits until Windows runs again on each."),
        Param::new(
            "For",
            Kind::Choice(&["PowerShell", "WinRM", "Wmi"]),
            "All three answer as soon as Windows runs.",
        ),
        Param::new("Protocol", Kind::Choice(&["WSMan", "DCOM"]), "Both reach a host of the lab alike."),
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset empty -Seed 1\nNew-LabHost HV1 | Out-Null\nInstall-WindowsFeature Hyper-V -ComputerName HV1 | Out-Null\nRestart-Computer HV1 -Wait\n(Get-WindowsFeature Hyper-V -ComputerName HV1).InstallState",
        output: "WARNING: You must restart this server to finish the installation process.\nInstalled",
    }],
    run: Run::Waits(|run| Box::pin(self::run(run))),
};

async fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    wait_on_each_host(run, "ComputerName", async |run, host| {
        let name = host_name(run, host);
        match () {
            () if !run.should_process(&name) => Ok(()),
            () if run.flag("Wait") => restart(run, host).await,
            () => run.submit(Command::Restart(host)),
        }
    })
    .await
}
