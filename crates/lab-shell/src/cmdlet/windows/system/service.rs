//! The services of a machine: the cluster service, those that a lab was given, and some that always run.

use lab_cluster::{ClusterService, Phase, StartMode};
use lab_units::ServiceId;
use lab_world::admin::Admin;
use lab_world::service::ProcessState;

use super::arguments::{PASS_THRU, missing_argument, not_modelled};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::{service_name, stop_service};
use crate::cmdlet::windows::common::{COMPUTER, known_hosts, wait};
use crate::value::Words;

const START_LIMIT: SimDuration = SimDuration::from_secs(240);
const STOP_LIMIT: SimDuration = SimDuration::from_secs(20 * 60);
/// How long a started cluster service is given to join. Without quorum it runs all the same.
const JOIN: SimDuration = SimDuration::from_secs(30);

static STATUS: Words = Words {
    name: "System.ServiceProcess.ServiceControllerStatus",
    words: &[("Stopped", 1), ("StartPending", 2), ("StopPending", 3), ("Running", 4)],
};
static START_TYPE: Words = Words {
    name: "System.ServiceProcess.ServiceStartMode",
    words: &[("Automatic", 2), ("Manual", 3), ("Disabled", 4)],
};

/// Services that run whenever Windows does: name, title, and a hint on how to get the effect of stopping
/// them.
const ALWAYS_RUNNING: [(&str, &str, &str); 9] = [
    ("Dnscache", "DNS Client", WITH_HOST),
    ("EventLog", "Windows Event Log", WITH_HOST),
    ("LanmanServer", "Server", "Set-NetAdapterBinding turns file sharing off."),
    ("LanmanWorkstation", "Workstation", "Set-NetAdapterBinding turns the client off."),
    ("MSiSCSI", "Microsoft iSCSI Initiator Service", "Disconnect-IscsiTarget ends a session."),
    ("RpcSs", "Remote Procedure Call (RPC)", WITH_HOST),
    ("vmms", "Hyper-V Virtual Machine Management", "Restart-Service restarts it."),
    ("Winmgmt", "Windows Management Instrumentation", WITH_HOST),
    (
        "WinRM",
        "Windows Remote Management (WS-Management)",
        "Set-LabHost closes a host to remote administration.",
    ),
];
const WITH_HOST: &str = "Restart-Computer restarts it with its host.";

const NAME: Param = Param::new("Name", Kind::List(&Kind::Text), "The services. Wildcards are allowed.")
    .at(0)
    .alias(&["ServiceName"]);
const TITLE: Param =
    Param::new("DisplayName", Kind::List(&Kind::Text), "The services, by their display names.")
        .not_with(&["Name"]);
const GIVEN: Param =
    Param::new("InputObject", Kind::Any, "Services from Get-Service, or their names.").from_pipe(Pipe::Value);
const CONTROL: &[Param] = &[NAME, TITLE, GIVEN, COMPUTER, FORCE, PASS_THRU];

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-Service",
    aliases: &["gsv"],
    synopsis: "Lists the services that the lab models on a computer.",
    notes: &[
        "A service's WaitForStatus() method waits in simulated time. Without a timeout, it fails with a gap after 20 minutes. Refresh() updates only Status.",
    ],
    signature: &[NAME, TITLE, GIVEN, COMPUTER],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\n(Get-Service ClusSvc -ComputerName N1).Status",
        output: "Running",
    }],
    run: Run::Now(list),
    ..WINDOWS_CMDLET
};

pub(super) const START: Cmdlet = Cmdlet {
    name: "Start-Service",
    aliases: &["sasv"],
    synopsis: "Starts the cluster service, or a service that no cluster controls.",
    signature: CONTROL,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\nEnter-PSSession N2\nStop-Service ClusSvc\nStart-Service ClusSvc\n(Get-ClusterNode N2).State",
        output: "Up",
    }],
    run: Run::Waits(|run| Box::pin(start_selected(run))),
    ..WINDOWS_CMDLET
};

pub(super) const STOP: Cmdlet = Cmdlet {
    name: "Stop-Service",
    aliases: &["spsv"],
    synopsis: "Stops a service. The cluster treats a clustered service that is stopped this way as failed.",
    signature: CONTROL,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\nGet-Service ClusSvc -ComputerName N2 | Stop-Service\n(Get-ClusterNode N2).State",
        output: "Down",
    }],
    run: Run::Waits(|run| Box::pin(stop_selected(run))),
    ..WINDOWS_CMDLET
};

pub(super) const RESTART: Cmdlet = Cmdlet {
    name: "Restart-Service",
    synopsis: "Stops a service and starts it again.",
    signature: CONTROL,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\nEnter-PSSession N2\n(Restart-Service ClusSvc -PassThru).Status",
        output: "Running",
    }],
    run: Run::Waits(|run| Box::pin(restart_selected(run))),
    ..WINDOWS_CMDLET
};

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-Service",
    synopsis: "Sets whether the cluster service starts with Windows, or starts or stops a service.",
    signature: &[
        NAME,
        GIVEN,
        Param::new(
            "StartupType",
            Kind::Choice(&["Automatic", "Manual", "Disabled"]),
            "Whether the service starts with Windows.",
        )
        .alias(&["StartType", "StartMode"]),
        Param::new("Status", Kind::Choice(&["Running", "Stopped"]), "Starts or stops the service."),
        COMPUTER,
        PASS_THRU,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\n(Set-Service ClusSvc -StartupType Manual -ComputerName N2 -PassThru).StartType",
        output: "Manual",
    }],
    run: Run::Waits(|run| Box::pin(set(run))),
    ..WINDOWS_CMDLET
};

#[derive(Clone)]
pub(super) struct WindowsService {
    host: HostId,
    pub(super) name: String,
    pub(super) title: String,
    origin: ServiceOrigin,
}

#[derive(Clone, Copy)]
enum ServiceOrigin {
    Cluster,
    Own(ServiceId),
    Role(ServiceId),
    AlwaysRunning(&'static str),
}

impl WindowsService {
    pub(super) fn status(&self, world: &World) -> &'static str {
        match self.origin {
            ServiceOrigin::Cluster => match world.hosts[self.host].service() {
                Some(service) if service.phase() == Phase::Leaving => "StopPending",
                Some(_) => "Running",
                None => "Stopped",
            },
            ServiceOrigin::Own(id) | ServiceOrigin::Role(id) => {
                match world.services[id].processes.get(&self.host) {
                    Some(ProcessState::Starting(_)) => "StartPending",
                    Some(ProcessState::Running) => "Running",
                    Some(ProcessState::Stopping(_)) => "StopPending",
                    None => "Stopped",
                }
            }
            ServiceOrigin::AlwaysRunning(_) => "Running",
        }
    }

    pub(super) fn start_type(&self, world: &World) -> &'static str {
        match self.origin {
            ServiceOrigin::Cluster
                if world.cluster_of(self.host).is_none() || world.is_service_disabled(self.host) =>
            {
                "Disabled"
            }
            ServiceOrigin::Cluster if world.starts_manually(self.host) => "Manual",
            ServiceOrigin::Role(..) => "Manual",
            ServiceOrigin::Cluster | ServiceOrigin::Own(_) | ServiceOrigin::AlwaysRunning(_) => "Automatic",
        }
    }

    fn object(&self, world: &World) -> Object {
        Object::new("ServiceController")
            .with("Status", STATUS.value(self.status(world)))
            .with("Name", self.name.as_str())
            .with("DisplayName", self.title.as_str())
            .with("StartType", START_TYPE.value(self.start_type(world)))
            .with(
                "CanStop",
                self.status(world) == "Running" && !matches!(self.origin, ServiceOrigin::AlwaysRunning(_)),
            )
            .with("MachineName", world.host_name(self.host).as_str())
    }
}

const REFRESH: &str =
    r"PS\Add-Member -InputObject $it Status (PS\Get-Service -InputObject $it).Status -Force";
/// The interval is assumed (facts: powershell §3).
const WAIT_FOR_STATUS: &str = r"$start = PS\Get-Date; $it.Refresh()
    while ($it.Status -ne [ServiceProcess.ServiceControllerStatus]$a) {
        if ($null -ne $b -and (PS\Get-Date) - $start -gt [timespan]$b) {
            throw [ServiceProcess.TimeoutException]'Time out has expired and the operation has not been completed.'
        }
        if ($null -eq $b -and ((PS\Get-Date) - $start).TotalMinutes -ge 20) {
            throw [NotSupportedException]'The lab waits only 20 minutes for the status of a service, unless you give a timeout.'
        }
        PS\Start-Sleep -Milliseconds 250; $it.Refresh()
    }";

pub(crate) fn method_script(object: &Object, name: &str, args: &[Value]) -> Option<String> {
    match args.len() {
        _ if object.type_name() != "ServiceController" => None,
        0 if same_name(name, "Refresh") => Some(REFRESH.into()),
        1 | 2 if same_name(name, "WaitForStatus") => Some(WAIT_FOR_STATUS.into()),
        _ => None,
    }
}

/// The services of a machine that answers, by name.
pub(super) fn installed_services(world: &World, host: HostId) -> Result<Vec<WindowsService>, ErrorRecord> {
    check_reachable(world, host)?;
    let world = &world.about(world.cluster_of(host));
    let has = |feature| world.hosts[host].features.contains(&feature);
    let made = |name: &str, title: &str, origin| WindowsService {
        host,
        name: name.to_owned(),
        title: title.to_owned(),
        origin,
    };
    let steady = ALWAYS_RUNNING.into_iter().filter(|(name, ..)| *name != "vmms" || has(Feature::HyperV));
    let mut all: Vec<_> = steady
        .map(|(name, title, instead)| made(name, title, ServiceOrigin::AlwaysRunning(instead)))
        .collect();
    all.extend(
        has(Feature::FailoverClustering).then(|| made("ClusSvc", "Cluster Service", ServiceOrigin::Cluster)),
    );
    for (id, service) in world.services.iter().filter(|(_, it)| world.members_of(it).contains(&host)) {
        let origin = service.group.map_or(ServiceOrigin::Own(id), |_| ServiceOrigin::Role(id));
        all.push(made(&service_name(world, service), service.spec.name.as_str(), origin));
    }
    lab_script::ops::sort_by_key(&mut all, |it| it.name.to_lowercase());
    Ok(all)
}

/// A service by its short or its long name.
pub(super) fn find_service(world: &World, host: HostId, given: &str) -> Result<WindowsService, ErrorRecord> {
    let all = installed_services(world, host)?;
    match all.iter().find(|it| same_name(&it.title, given)) {
        Some(found) => Ok(found.clone()),
        None => find::pick("service", given, all.iter().map(|it| (it, it.name.as_str().into())), "").cloned(),
    }
}

fn selected_services(run: &mut Invocation<'_>) -> Result<Vec<WindowsService>, ErrorRecord> {
    let mut found = Vec::new();
    for given in run.items("InputObject") {
        let hosts = match given.member("MachineName").as_str() {
            Some(machine) => vec![find::host(run.world(), machine)?],
            None => run.hosts_or_entered("ComputerName")?,
        };
        for host in hosts {
            found.push(find_service(run.world(), host, &given.to_string())?);
        }
    }
    if run.value("InputObject").is_none() {
        for host in known_hosts(run, "ComputerName")? {
            match installed_services(run.world(), host) {
                Ok(all) => found.extend(by_name(run, all)?),
                Err(error) => run.write_error(error),
            }
        }
    }
    Ok(found)
}

fn is_by_title(run: &Invocation<'_>) -> bool {
    run.takes("DisplayName") && run.value("DisplayName").is_some()
}

fn by_name(run: &mut Invocation<'_>, all: Vec<WindowsService>) -> Result<Vec<WindowsService>, ErrorRecord> {
    let param = if is_by_title(run) { "DisplayName" } else { "Name" };
    // -Name takes a long name too, if it is written out.
    let is_titled = |it: &WindowsService| {
        is_by_title(run) || run.texts(param).iter().any(|name| same_name(name, &it.title))
    };
    let all: Vec<_> = all
        .into_iter()
        .map(|it| (Name::from(if is_titled(&it) { &*it.title } else { &*it.name }), it))
        .collect();
    select_by_name(run, param, "service", &all)
}

/// The services to change; unlike in a listing, no name does not mean all.
fn targets(run: &mut Invocation<'_>) -> Result<Vec<WindowsService>, ErrorRecord> {
    if run.items("Name").is_empty() && run.value("InputObject").is_none() && !is_by_title(run) {
        return Err(missing_argument("Name a service with -Name, or pipe it in from Get-Service."));
    }
    let mut all = selected_services(run)?;
    all.retain(|it| run.should_process(&format!("{} ({})", it.title, it.name)));
    Ok(all)
}

fn list(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for service in selected_services(run)? {
        run.emit(service.object(run.world()));
    }
    Ok(())
}

async fn start_selected(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for service in targets(run)? {
        start(run, &service, StartMode::Normal).await?;
        pass_thru(run, &service);
    }
    Ok(())
}

async fn stop_selected(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for service in targets(run)? {
        stop(run, &service).await?;
        pass_thru(run, &service);
    }
    Ok(())
}

async fn restart_selected(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for service in targets(run)? {
        if let ServiceOrigin::Role(..) = service.origin {
            return Err(clustered_error(&service));
        }
        if service.name == "vmms" {
            // The VMs run on in their own processes.
            for backup in super::vssadmin::stuck_backups(run.world(), service.host) {
                run.submit(Command::Clear(backup))?;
            }
        } else {
            let waiting = run.always_wait();
            stop(run, &service).await?;
            drop(waiting);
            start(run, &service, StartMode::Normal).await?;
        }
        pass_thru(run, &service);
    }
    Ok(())
}

async fn set(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for service in targets(run)? {
        if run.value("StartupType").is_some() {
            set_start_type(run, &service, &run.word("StartupType"))?;
        }
        match run.text("Status") {
            Some("Running") => start(run, &service, StartMode::Normal).await?,
            Some(_) => stop(run, &service).await?,
            None => (),
        }
        pass_thru(run, &service);
    }
    Ok(())
}

fn pass_thru(run: &mut Invocation<'_>, service: &WindowsService) {
    if run.passes_thru() {
        run.emit(service.object(run.world()));
    }
}

pub(super) fn set_start_type(
    run: &mut Invocation<'_>,
    service: &WindowsService,
    wanted: &str,
) -> Result<(), ErrorRecord> {
    if wanted == service.start_type(run.world()) {
        return Ok(());
    }
    if !matches!(service.origin, ServiceOrigin::Cluster) {
        let message = format!("The lab cannot set {} to {wanted}.", service.name);
        return Err(not_modelled(message, "It models the startup type only for ClusSvc."));
    }
    submit_if_changed(run, Command::Upkeep(Upkeep::DisableService(service.host, wanted == "Disabled")))?;
    if wanted == "Disabled" {
        return Ok(());
    }
    submit_if_changed(run, Command::Admin(Admin::ManualStart(service.host, wanted == "Manual")))
}

fn clustered_error(service: &WindowsService) -> ErrorRecord {
    not_modelled(
        format!("In the lab, only the cluster starts {}.", service.name),
        "Use Stop-ClusterGroup, Start-ClusterGroup or Move-ClusterGroup.",
    )
}

pub(super) async fn start(
    run: &mut Invocation<'_>,
    service: &WindowsService,
    mode: StartMode,
) -> Result<(), ErrorRecord> {
    match service.origin {
        _ if service.status(run.world()) == "Running" => Ok(()),
        ServiceOrigin::AlwaysRunning(_) => Ok(()),
        ServiceOrigin::Cluster => start_cluster_service(run, service.host, mode).await,
        ServiceOrigin::Role(..) => Err(clustered_error(service)),
        ServiceOrigin::Own(id) => {
            submit_if_changed(run, Command::Admin(Admin::RunService(id, service.host, true)))?;
            wait(run, START_LIMIT, "The start", |world| service.status(world) != "StartPending").await
        }
    }
}

pub(super) async fn stop(run: &mut Invocation<'_>, service: &WindowsService) -> Result<(), ErrorRecord> {
    run.set_target_cluster(run.world().cluster_of(service.host));
    let command = match service.origin {
        _ if service.status(run.world()) == "Stopped" => return Ok(()),
        ServiceOrigin::AlwaysRunning(instead) => {
            return Err(not_modelled(
                format!("In the lab, {} always runs while Windows is running.", service.name),
                instead,
            ));
        }
        ServiceOrigin::Cluster => return stop_cluster_service(run, service.host).await,
        ServiceOrigin::Own(id) | ServiceOrigin::Role(id) => {
            Command::Admin(Admin::RunService(id, service.host, false))
        }
    };
    submit_if_changed(run, command)?;
    wait(run, START_LIMIT, "The stop", |world| matches!(service.status(world), "Stopped" | "StartPending"))
        .await
}

/// Starts the cluster service of a node, and gives it time to join.
pub(crate) async fn start_cluster_service(
    run: &mut Invocation<'_>,
    host: HostId,
    mode: StartMode,
) -> Result<(), ErrorRecord> {
    run.set_target_cluster(run.world().cluster_of(host));
    run.submit(Command::StartService { host, mode })?;
    run.wait_until(JOIN, |session| {
        let world = session.world();
        world.hosts[host].service().is_none_or(ClusterService::is_quorate)
            && is_stable(&world.about(world.cluster_of(host)))
    })
    .await
    .map(drop)
}

/// Stops the cluster service of a node, and waits until the others have regrouped.
pub(crate) async fn stop_cluster_service(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    stop_service(run, host, STOP_LIMIT, "The stop").await?;
    run.wait_until(JOIN, |session| is_stable(&session.world().about(session.world().cluster_of(host))))
        .await
        .map(drop)
}

fn is_stable(world: &World) -> bool {
    world.is_stored_everywhere()
        && world.cluster_services().all(|service| service.phase() != Phase::Regrouping)
}
