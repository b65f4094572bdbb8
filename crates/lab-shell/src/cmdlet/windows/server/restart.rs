//! `Restart-Computer` and `Stop-Computer`: an orderly restart or shutdown of hosts.

use lab_world::state::Power;

use super::install_feature::{RESTART_LIMIT, check_power, stays_off};
use crate::cmdlet::own_host::{check_own_host, note_own_shutdown};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::{known_hosts, wait};

const HOSTS: Param = Param::new(
    "ComputerName",
    Kind::List(&Names::Computer.kind()),
    "The hosts. The default is the host of the current Enter-PSSession.",
)
.alias(&["CN", "PSComputerName"])
.at(0)
.from_pipe(Pipe::Either);
const FORCE: Param =
    Param::new("Force", Kind::Switch, "Proceeds even if users are logged on. The lab has no such users.");
const PROTOCOL: Param =
    Param::new("Protocol", Kind::Choice(&["WSMan", "DCOM"]), "Both protocols work the same in the lab.");

pub(super) const RESTART: Cmdlet = Cmdlet {
    name: "Restart-Computer",
    synopsis: "Restarts hosts gracefully, all at the same instant.",
    signature: &[
        HOSTS,
        FORCE,
        Param::new("Wait", Kind::Switch, "Waits until Windows is running again on each host."),
        Param::new(
            "For",
            Kind::Choice(&["PowerShell", "WinRM", "Wmi"]),
            "All three values behave alike: the wait ends as soon as Windows is running.",
        )
        .only_with("Wait"),
        Param::new("Timeout", Kind::IntIn(-1, i32::MAX as i64), "With -Wait: the timeout in seconds.")
            .only_with("Wait"),
        Param::new(
            "Delay",
            Kind::Int,
            "The seconds between checks. The lab detects the restart immediately.",
        )
        .only_with("Wait"),
        PROTOCOL,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset empty -Seed 1\nNew-LabHost HV1 | Out-Null\nInstall-WindowsFeature Hyper-V -ComputerName HV1 | Out-Null\nRestart-Computer HV1 -Wait\n(Get-WindowsFeature Hyper-V -ComputerName HV1).InstallState",
        output: "WARNING: You must restart this server to finish the installation process.\nInstalled",
    }],
    run: Run::Waits(|run| Box::pin(self::run(run))),
    ..WINDOWS_CMDLET
};

pub(super) const STOP: Cmdlet = Cmdlet {
    name: "Stop-Computer",
    synopsis: "Shuts hosts down gracefully. Start-LabHost switches them on again.",
    signature: &[HOSTS, FORCE, PROTOCOL],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nStop-Computer HV2 -Force\nStart-Sleep 60\n(Get-ClusterNode HV2).State",
        output: "Down",
    }],
    run: Run::Now(|run| submit_to_each(run, |host| Command::ShutDown(vec![host])).map(drop)),
    ..WINDOWS_CMDLET
};

/// Returns the hosts that took the command, each with the number of the boot that it ends.
fn submit_to_each(
    run: &mut Invocation<'_>,
    command: fn(HostId) -> Command,
) -> Result<Vec<(HostId, u32)>, ErrorRecord> {
    let mut going = Vec::new();
    for host in known_hosts(run, "ComputerName")? {
        run.set_target_cluster(run.world().cluster_of(host));
        let (name, boot) = (host_name(run, host), run.world().hosts[host].boot);
        match run.carry_out(&name, command(host)) {
            Ok(is_given) => going.extend(is_given.then_some((host, boot))),
            Err(error) => run.write_error(error),
        }
    }
    going.iter().for_each(|(host, _)| note_own_shutdown(run, *host));
    Ok(going)
}

async fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let going = submit_to_each(run, Command::Restart)?;
    if !run.flag("Wait") {
        return Ok(());
    }
    // Facts: powershell §3.
    if going.iter().any(|(host, _)| Some(*host) == run.entered()) {
        run.differs(
            "On Windows, Restart-Computer -Wait reports an error for its own host, and does not restart it.",
            "Run the script on another computer.",
        );
    } else {
        check_own_host(run);
    }
    let is_back = |world: &World, (host, boot): (HostId, u32)| {
        world.hosts[host].boot != boot && world.hosts[host].power == Power::On || stays_off(world, host)
    };
    let are_back = |world: &World| going.iter().all(|it| is_back(world, *it));
    let timeout = run.int("Timeout").and_then(|seconds| u64::try_from(seconds).ok());
    if let Some(seconds) = timeout {
        run.wait_until(SimDuration::from_secs(seconds), |session| are_back(session.world())).await?;
    } else {
        let names: Vec<String> = going.iter().map(|(host, _)| host_name(run, *host)).collect();
        wait(run, RESTART_LIMIT, &format!("The restart of {}", names.join(", ")), are_back).await?;
    }
    for &(host, boot) in &going {
        if let Some(seconds) = timeout.filter(|_| run.waits() && !is_back(run.world(), (host, boot))) {
            let message =
                format!("The restart of {} did not finish within {seconds} s.", host_name(run, host));
            run.write_error(ErrorRecord::refusal(
                Category::OperationStopped,
                "RestartComputerTimeout",
                message,
            ));
        } else if let Err(error) = check_power(run, host) {
            run.write_error(error);
        }
    }
    Ok(())
}
