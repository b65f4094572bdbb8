//! Programs that administrators type between cmdlets. They yield lines of text.

use lab_cluster::StartMode;

use super::arguments::{ARGUMENTS, not_modelled};
use super::service::{WindowsService, find_service, installed_services, set_start_type, start, stop};
use crate::cmdlet::computer_names::computer;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::{check_connection, no_host_entered};
use crate::host::STATION;

pub(super) const HOSTNAME: Cmdlet = Cmdlet {
    name: "hostname.exe",
    aliases: &["hostname"],
    synopsis: "Shows the name of the current computer.",
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\nEnter-PSSession N2\nhostname",
        output: "N2",
    }],
    run: Run::Now(hostname),
    ..PROGRAM
};

pub(super) const NET: Cmdlet = Cmdlet {
    name: "net.exe",
    aliases: &["net"],
    synopsis: "Starts or stops a service, as in net stop clussvc. With net start clussvc, /fq forces quorum and /pq prevents it.",
    signature: &[ARGUMENTS],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\nEnter-PSSession N2\nnet stop clussvc",
        output: "The Cluster Service service is stopping.\nThe Cluster Service service was stopped successfully.",
    }],
    run: Run::Waits(|run| {
        Box::pin(async {
            let result = net(run).await;
            exit_code(run, result)
        })
    }),
    ..PROGRAM
};

pub(super) const SC: Cmdlet = Cmdlet {
    name: "sc.exe",
    synopsis: "Shows and controls a service: query, start, stop, and config with start= auto or demand.",
    signature: &[ARGUMENTS],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\nEnter-PSSession N2\nsc.exe query clussvc",
        output: "SERVICE_NAME: ClusSvc\n        TYPE               : 10  WIN32_OWN_PROCESS\n        STATE              : 4  RUNNING",
    }],
    run: Run::Waits(|run| {
        Box::pin(async {
            let result = sc(run).await;
            exit_code(run, result)
        })
    }),
    ..PROGRAM
};

fn hostname(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    run.emit(run.entered().map_or_else(|| STATION.to_owned(), |host| host_name(run, host)));
    exit_code(run, Ok(()))
}

/// Sets `$LASTEXITCODE`, by which scripts tell whether a program has succeeded.
pub(crate) fn exit_code(
    run: &mut Invocation<'_>,
    result: Result<(), ErrorRecord>,
) -> Result<(), ErrorRecord> {
    run.set_exit_code(i64::from(result.is_err()));
    result
}

pub(super) fn entered_host(run: &Invocation<'_>) -> Result<HostId, ErrorRecord> {
    run.entered().ok_or_else(|| no_host_entered("Connect to a host with Enter-PSSession."))
}

/// Parses the switches after `net start clussvc`.
pub(crate) fn start_mode(switches: &[String]) -> Result<StartMode, ErrorRecord> {
    match switches.concat().to_lowercase().as_str() {
        "" => Ok(StartMode::Normal),
        "/fq" | "/forcequorum" | "/fixquorum" => Ok(StartMode::ForceQuorum),
        "/pq" | "/preventquorum" => Ok(StartMode::PreventQuorum),
        "/ips" | "/ignorepersistentstate" => Ok(StartMode::IgnorePersistentState),
        _ => Err(not_modelled(
            format!("The lab cannot start a service with {}.", switches.join(" ")),
            "Specify one of /fq, /pq and /ips.",
        )),
    }
}

async fn net(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    match run.texts("Arguments").as_slice() {
        // Only an administrator may ask, which is why scripts do.
        [verb] if same_name(verb, "session") => {
            run.emit("There are no entries in the list.");
            Ok(())
        }
        [verb] if same_name(verb, "start") => list_started(run),
        [verb, name, switches @ ..] if same_name(verb, "start") => {
            net_start_or_stop(run, name, Some(start_mode(switches)?)).await
        }
        [verb, name, switches @ ..]
            if same_name(verb, "stop")
                && switches.iter().all(|it| same_name(it, "/y") || same_name(it, "/yes")) =>
        {
            net_start_or_stop(run, name, None).await
        }
        _ => Err(not_modelled(
            "The lab's net.exe supports only start and stop.",
            "The lab has no users or mapped drives. Try net start clussvc.",
        )),
    }
}

fn active_services(run: &mut Invocation<'_>, host: HostId) -> Result<Vec<WindowsService>, ErrorRecord> {
    let mut all = installed_services(run.world(), host)?;
    all.retain(|it| it.status(run.world()) != "Stopped");
    run.gap("The lab does not list every service that Windows has.", "Request each parameter by name.");
    Ok(all)
}

fn list_started(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let all = active_services(run, entered_host(run)?)?;
    run.emit("These Windows services are started:");
    all.iter().for_each(|it| run.emit(format!("   {}", it.title)));
    Ok(())
}

async fn net_start_or_stop(
    run: &mut Invocation<'_>,
    name: &str,
    mode: Option<StartMode>,
) -> Result<(), ErrorRecord> {
    let service = find_service(run.world(), entered_host(run)?, name)?;
    if run.should_process(name) {
        start_or_stop(run, &service, mode).await?;
        let (doing, done) = if mode.is_some() { ("starting", "started") } else { ("stopping", "stopped") };
        run.emit(format!("The {} service is {doing}.", service.title));
        run.emit(format!("The {} service was {done} successfully.", service.title));
    }
    Ok(())
}

/// Starts a service in a mode, or stops it. Unlike the cmdlets, the programs object if there is nothing to do.
async fn start_or_stop(
    run: &mut Invocation<'_>,
    service: &WindowsService,
    mode: Option<StartMode>,
) -> Result<(), ErrorRecord> {
    let refusal = |id: &'static str, what: &str| {
        ErrorRecord::refusal(Category::InvalidOperation, id, format!("The {} service {what}.", service.title))
    };
    match (mode, service.status(run.world())) {
        (Some(_), "Running") => Err(refusal("ServiceRunning", "has already been started")
            .hint(format!("To start it another way, first run net stop {}.", service.name))),
        (None, "Stopped") => Err(refusal("ServiceStopped", "is not started")),
        (Some(mode), _) => start(run, service, mode).await,
        (None, _) => stop(run, service).await,
    }
}

async fn sc(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let mut words = run.texts("Arguments").into_iter().peekable();
    let host = match words.next_if(|word| word.starts_with(r"\\")) {
        Some(server) => computer(run.world(), run.entered(), &server[2..])?,
        None => entered_host(run)?,
    };
    check_connection(run, host)?;
    let verb = words.next().unwrap_or_default().to_lowercase();
    let service = words.next().map(|name| find_service(run.world(), host, &name)).transpose()?;
    let rest: Vec<String> = words.collect();
    match (verb.as_str(), &service) {
        ("query" | "queryex", None) => active_services(run, host)?.iter().for_each(|it| query(run, it)),
        ("query" | "queryex", Some(_)) => (),
        (_, Some(it)) if !run.should_process(&it.name) => return Ok(()),
        ("start", Some(it)) => start_or_stop(run, it, Some(start_mode(&rest)?)).await?,
        ("stop", Some(it)) => start_or_stop(run, it, None).await?,
        ("config", Some(it)) => return configure(run, it, &rest.concat()),
        _ => {
            return Err(not_modelled(
                "The lab's sc.exe supports only query, start, stop and config.",
                "Try sc.exe query clussvc.",
            ));
        }
    }
    service.iter().for_each(|it| query(run, it));
    Ok(())
}

fn configure(run: &mut Invocation<'_>, service: &WindowsService, setting: &str) -> Result<(), ErrorRecord> {
    let wanted = match setting.to_lowercase().as_str() {
        "start=auto" => "Automatic",
        "start=demand" => "Manual",
        "start=disabled" => "Disabled",
        _ => {
            return Err(not_modelled(
                "The lab stores only the startup type of a service.",
                "Specify start= auto, start= demand or start= disabled.",
            ));
        }
    };
    set_start_type(run, service, wanted)?;
    run.emit("[SC] ChangeServiceConfig SUCCESS");
    Ok(())
}

fn query(run: &mut Invocation<'_>, service: &WindowsService) {
    let state = match service.status(run.world()) {
        "Stopped" => "1  STOPPED",
        "StartPending" => "2  START_PENDING",
        "StopPending" => "3  STOP_PENDING",
        _ => "4  RUNNING",
    };
    run.emit(format!("SERVICE_NAME: {}", service.name));
    run.emit("        TYPE               : 10  WIN32_OWN_PROCESS");
    run.emit(format!("        STATE              : {state}"));
}
