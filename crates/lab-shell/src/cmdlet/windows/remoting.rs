//! Running commands on a host. The hosts take turns, and a remote block can read local variables.

use lab_script::cmdlet::{Results, Runspace};
use lab_script::eval::Code;

use super::reach::{allow_console_access, lost_to_vlan};
use super::sessions;
use super::system::arguments::missing_argument;
use crate::cmdlet::prelude::*;
use crate::error::Ends;
use crate::host::Lab;

pub(in crate::cmdlet) const CORE: &[&Cmdlet] = &[&ENABLE, &ENTER, &EXIT, &INVOKE];

pub(in crate::cmdlet) const WSMAN: &[&Cmdlet] = &[&TEST];

pub(super) const HOSTS: Param =
    Param::new("ComputerName", Kind::List(&Names::Computer.kind()), "The hosts. They must be running.")
        .at(0)
        .alias(&["Cn", "VMName"]);
pub(super) const AUTHENTICATION: Param =
    Param::new("Authentication", Kind::Text, "Ignored, because every authentication method works.")
        .list_in_windows();
pub(super) const OPTIONS: Param =
    Param::new("SessionOption", Kind::Any, "Ignored, because a session in the lab has no options.");

const SESSION: Param =
    Param::new("Session", Kind::Any, "Sessions from New-PSSession, instead of computer names.")
        .not_with(&["ComputerName"]);

const INVOKE: Cmdlet = Cmdlet {
    name: "Invoke-Command",
    aliases: &["icm"],
    synopsis: "Runs a script block on each host in turn. Each result names its host.",
    notes: &[
        "A pipeline receives the results only after the last host has finished. The results are copies, and have no RunspaceId.",
        "As on Windows, the caller's -WhatIf, -Confirm and -Verbose do not apply inside the block, so a dry run can still make changes there. The caller applies its own $ErrorActionPreference to the errors that come back.",
        "A guest can be reached even without a network, as with PowerShell Direct.",
    ],
    signature: &[
        HOSTS,
        Param::new("ScriptBlock", Kind::Block, "The script block to run.").at(1).alias(&["Command"]),
        Param::new("FilePath", Kind::Text, "A script file to run instead of a script block.")
            .not_with(&["ScriptBlock"]),
        SESSION,
        Param::new("ArgumentList", Kind::Any, "Values for the script's parameters.").alias(&["Args"]),
        Param::new("InputObject", Kind::Any, "What the block reads as $input.").from_pipe(Pipe::Value),
        Param::new("HideComputerName", Kind::Switch, "Does not show PSComputerName."),
        Param::new("AsJob", Kind::Switch, "Returns a job with a child job for each host."),
        Param::new("JobName", Kind::Text, "The job's name.").if_empty(Empty::LeftOut),
        Param::new("NoNewScope", Kind::Switch, "Runs the block here, in the caller's scope.").not_with(&[
            "ComputerName",
            "Session",
            "AsJob",
        ]),
        AUTHENTICATION,
        OPTIONS,
    ],
    input: Input::All,
    examples: &[
        Example {
            script: "Use-LabPreset two-node-csv -Seed 1\nInvoke-Command -ComputerName HV1, HV2 { $env:COMPUTERNAME }",
            output: "HV1\nHV2",
        },
        Example {
            script: "Use-LabPreset two-node-csv -Seed 1\n$job = Invoke-Command 'HV1', 'HV2' { (Get-VM).Count } -AsJob | Wait-Job\n$job.ChildJobs | ForEach-Object { $_.Location + ': ' + (Receive-Job $_) }",
            output: "HV1: 3\nHV2: 0",
        },
    ],
    run: Run::Needs(&[Need::PowerShellDirect, Need::NoLab], &Run::Waits(|run| Box::pin(invoke(run)))),
    ..WINDOWS_CMDLET
};

/// Parameters that the set "InProcess" of `Invoke-Command` lacks.
const ONLY_REMOTE: [&str; 7] = [
    "AsJob",
    "Authentication",
    "Credential",
    "HideComputerName",
    "JobName",
    "SessionOption",
    "ThrottleLimit",
];

async fn invoke(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (block, input) = (run.block_or_file()?, run.take_input());
    let mut targets: Vec<Value> = run.names("ComputerName")?.into_iter().map(Value::from).collect();
    targets.extend(sessions::given(run)?);
    let is_job = run.flag("AsJob") || run.value("JobName").is_some();
    if targets.is_empty() {
        if let Some(name) = ONLY_REMOTE.into_iter().find(|name| run.was_given(name)) {
            let what = format!("The lab runs Invoke-Command -{name} without a computer.");
            run.gap(what, "Windows refuses that, and does not run the block. Add -ComputerName.");
        }
        let (args, _input) = (run.items("ArgumentList"), run.shadow("input", Value::list(input)));
        let is_here = run.flag("NoNewScope");
        return run.invoke_piped(&block, &args, is_here).await;
    }
    let mut children = Vec::new();
    for target in &targets {
        let (name, results) = match sessions::connect(run, target) {
            Ok((host, runspace)) => run_on_host(run, host, runspace, &block, &input, is_job).await?,
            Err(error) => (target.to_string(), Results::failed(unreachable(error), run.now())),
        };
        if is_job {
            children.push((name, results));
            continue;
        }
        results.output.into_iter().for_each(|value| run.emit_unchanged(value));
        match results.failure {
            // As in Windows, an error on one of several hosts does not stop the others.
            Some(error) if targets.len() > 1 => run.write_error(error.ending(Ends::Nothing)),
            Some(error) => return Err(error),
            None => (),
        }
    }
    if is_job {
        let name = run.text("JobName").map(str::to_owned);
        run.emit_job("RemoteJob", name, block.text(), children);
    }
    Ok(())
}

/// Returns the host's name as the script gave it, and the results.
async fn run_on_host(
    run: &mut Invocation<'_>,
    host: HostId,
    runspace: Option<Runspace>,
    block: &Code,
    input: &[Value],
    is_job: bool,
) -> Result<(String, Results), ErrorRecord> {
    let (name, before) = (run.take_remote_name(host), run.lab().entered.clone());
    run.outside_mut::<Lab>().callers.push(before);
    go_to(run, host);
    let is_shown = !run.flag("HideComputerName");
    let results = if run.is_printed() && !is_job {
        run.print_remote(block, input, runspace.as_ref(), &name, is_shown).await
    } else {
        run.run_remote(block, input, runspace.as_ref(), is_job).await
    };
    let before = run.outside_mut::<Lab>().callers.pop().flatten();
    run.enter_named(before);
    let mut results = results?;
    for value in &mut results.output {
        *value = run.with_computer_name(value, &name, is_shown);
    }
    Ok((name, results))
}

/// The console gets in all the same, or nobody could correct the VLAN.
fn go_to(run: &mut Invocation<'_>, host: HostId) {
    if let Some(fact) = lost_to_vlan(run.lab(), host) {
        allow_console_access(run, &fact);
    }
    run.enter(Some(host));
}

/// Scripts catch a failed connection by this type.
pub(super) fn unreachable(error: ErrorRecord) -> ErrorRecord {
    error.exception("System.Management.Automation.Remoting.PSRemotingTransportException")
}

const ENTER: Cmdlet = Cmdlet {
    name: "Enter-PSSession",
    aliases: &["etsn"],
    synopsis: "Starts an interactive session with a host. Cmdlets then run on that host until Exit-PSSession.",
    notes: &[
        "This counts as working at the host's local console, so you can repair a host that has no network.",
        "Windows runs the rest of a script file locally, so any later command in the file is a gap, unless the script has changed the lab with a Lab cmdlet.",
        "The session does not see the variables and functions of a session from New-PSSession.",
    ],
    signature: &[
        Param::new("ComputerName", Names::Computer.kind(), "The host. It must be running.")
            .at(0)
            .from_pipe(Pipe::Either)
            .alias(&["CN", "VMName"]),
        SESSION,
        AUTHENTICATION,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nEnter-PSSession HV1\n(Get-VMHost).Name\nExit-PSSession",
        output: "HV1",
    }],
    run: Run::Needs(&[Need::OwnConsole], &Run::Now(enter)),
    ..WINDOWS_CMDLET
};

fn enter(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let [target] = &[run.items("ComputerName"), run.items("Session")].concat()[..] else {
        return Err(missing_argument("Enter-PSSession needs the name of one host, or one session."));
    };
    let (host, _) = sessions::connect(run, target)?;
    // Facts: powershell §3.
    if !run.lab().script.needs_lab && run.entered() != Some(host) && run.reports_differences() {
        run.gap_if_file_continues(
            "The lab runs the rest of a script file on the host of Enter-PSSession, whereas Windows runs it locally.",
            "Use Invoke-Command, or start the script on that host.",
        );
    }
    go_to(run, host);
    Ok(())
}

const EXIT: Cmdlet = Cmdlet {
    name: "Exit-PSSession",
    aliases: &["exsn"],
    synopsis: "Returns to the management station.",
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nEnter-PSSession HV1\nExit-PSSession\n$env:COMPUTERNAME",
        output: "MGMT",
    }],
    run: Run::Now(|run| {
        run.enter(None);
        Ok(())
    }),
    ..WINDOWS_CMDLET
};

const ENABLE: Cmdlet = Cmdlet {
    name: "Enable-PSRemoting",
    synopsis: "Changes nothing: any host that you can enter already accepts remote commands.",
    signature: &[FORCE, Param::new("SkipNetworkProfileCheck", Kind::Switch, "Accepted.")],
    changes: true,
    examples: &[Example { script: "Enable-PSRemoting -Force; 'ready'", output: "ready" }],
    run: Run::Now(|_| Ok(())),
    ..WINDOWS_CMDLET
};

const TEST: Cmdlet = Cmdlet {
    name: "Test-WSMan",
    synopsis: "Returns an object if a host accepts remote commands, and an error otherwise.",
    signature: &[HOSTS.from_pipe(Pipe::Value), AUTHENTICATION],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nStop-LabHost HV2 -TurnOff\n'HV1', 'HV2' | ForEach-Object { [bool](Test-WSMan $_ -ErrorAction Ignore) }",
        output: "True\nFalse",
    }],
    run: Run::Now(|run| {
        on_each_host(run, "ComputerName", |run, host| {
            check_reachable(run.world(), host)?;
            if let Some(fact) = lost_to_vlan(run.lab(), host) {
                return Err(ErrorRecord::refusal(Category::InvalidOperation, "WsManError", fact)
                    .hint("Get-LabSwitchPort shows the VLANs of its ports."));
            }
            let answer = Object::new("IdentifyResponse")
                .with("wsmid", "http://schemas.dmtf.org/wbem/wsman/identity/1/wsmanidentity.xsd")
                .with("ProtocolVersion", "http://schemas.dmtf.org/wbem/wsman/1/wsman.xsd")
                .with("ProductVendor", "Microsoft Corporation")
                .with("ProductVersion", "OS: 0.0.0 SP: 0.0 Stack: 3.0");
            run.emit(answer);
            Ok(())
        })
    }),
    ..WINDOWS_CMDLET
};
