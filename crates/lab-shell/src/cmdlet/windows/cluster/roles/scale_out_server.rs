//! The Scale-Out File Server role, as the cluster's cmdlets and those of storage make it.

use lab_world::service::{Service, ServiceKind, ServiceSpec};

use super::service_role::{add_service_role, create_service_role};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{CLUSTER_INPUT, cluster_info};

const NODE: Param = Param::new("CimSession", CIM.kind, "The cluster, or one of its nodes.")
    .alias(&["Session"])
    .list_in_windows()
    .exact_alias(&["Session"]);

pub(crate) const ADD: Cmdlet = Cmdlet {
    name: "Add-ClusterScaleOutFileServerRole",
    synopsis: "Creates a file server that is active on all nodes. Use New-SmbShare to share folders on Cluster Shared Volumes.",
    signature: &[
        Param::new(
            "Name",
            Kind::Text,
            "The name that clients use. The default is the cluster's name followed by SOFS.",
        )
        .at(0),
        CLUSTER_INPUT,
        WAIT,
    ],
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset s2d\n(Add-ClusterScaleOutFileServerRole SOFS).State",
        output: "Online",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(add(run)))),
    ..WINDOWS_CMDLET
};

pub(crate) const NEW: Cmdlet = Cmdlet {
    name: "New-StorageFileServer",
    synopsis: "Adds a Scale-Out File Server to the cluster.",
    signature: &[
        Param::new("StorageSubSystemFriendlyName", Kind::Text, "The cluster's subsystem, such as Cluster*.")
            .at(0)
            .list_in_windows(),
        Param::new("StorageSubSystemName", Kind::Text, "The subsystem, by the cluster's name.")
            .list_in_windows(),
        Param::new("InputObject", Kind::Any, "The subsystem, from Get-StorageSubSystem.")
            .from_pipe(Pipe::Value),
        Param::new("HostName", Kind::Text, "The name that clients use.").required(),
        Param::new("FriendlyName", Kind::Text, "In the lab, this is always the same as the host name."),
        Param::new("Protocols", Kind::List(&Kind::Choice(&["SMB"])), "The lab has only SMB."),
        NODE,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset s2d\n(New-StorageFileServer Cluster* -HostName SOFS -Protocols SMB).FriendlyName",
        output: "SOFS",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(new(run)))),
    ..WINDOWS_CMDLET
};

pub(crate) const GET: Cmdlet = Cmdlet {
    name: "Get-StorageFileServer",
    synopsis: "Lists the Scale-Out File Servers of the cluster. Windows lists its other file servers too.",
    signature: &[
        Param::new("FriendlyName", Kind::List(&Kind::Text), "Only these names. Wildcards are allowed."),
        NODE,
    ],
    examples: &[Example {
        script: "Use-LabPreset s2d\nAdd-ClusterScaleOutFileServerRole SOFS | Out-Null\n(Get-StorageFileServer).HealthStatus",
        output: "Healthy",
    }],
    run: Run::Now(list_servers),
    ..WINDOWS_CMDLET
};

/// The Scale-Out File Servers of the cluster in focus, with their roles.
pub(crate) fn servers(world: &World) -> impl Iterator<Item = (GroupId, &Service)> {
    let all = world.services.values().filter(|it| it.spec.kind == ServiceKind::ScaleOut);
    let is_here = |role: &GroupId| world.cluster().is_some_and(|cluster| cluster.labels.get(role).is_some());
    all.filter_map(move |service| Some((service.group.filter(is_here)?, service)))
}

fn add_server_command(name: &str) -> Command {
    Command::AddService(ServiceSpec::clustered(name.into(), ServiceKind::ScaleOut, None))
}

async fn add(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.text("Name").map_or(format!("{}SOFS", cluster_info(run.world())?.name), str::to_owned);
    add_service_role(run, &name, add_server_command(&name)).await
}

async fn new(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    choose_cluster(run)?;
    check_subsystem(run)?;
    let name = run.word("HostName");
    if run.text("FriendlyName").is_some_and(|it| !it.eq_ignore_ascii_case(&name)) {
        run.gap("A file server in the lab has one name.", "The lab uses the value of -HostName.");
    }
    if create_service_role(run, &name, add_server_command(&name)).await? {
        run.emit_all(run.world().scale_out_server(&name).map(|it| server_object(run.world(), it)));
    }
    Ok(())
}

fn choose_cluster(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let given: Option<HostId> = find::hosts(run.world(), &run.names(NODE.name)?)?.pop();
    let Some(host) = given.or(run.entered()) else { return Ok(()) };
    check_reachable(run.world(), host)?;
    let outside = || error_of(&Refusal::NotANode(run.world().host_name(host)));
    run.set_target_cluster(Some(run.world().cluster_of(host).ok_or_else(outside)?));
    Ok(())
}

/// Facts: s2d C8.
fn check_subsystem(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let cluster = cluster_info(run.world())?.name.clone();
    let friendly = format!("Clustered Windows Storage on {cluster}").into();
    let piped = run.value("InputObject").map(|it| it.member("FriendlyName").to_string());
    let given = [
        (run.text("StorageSubSystemName").map(|it| run.world().short_name(it).to_owned()), &cluster),
        (run.text("StorageSubSystemFriendlyName").map(str::to_owned).or(piped), &friendly),
    ];
    for (pattern, name) in given {
        if let Some(pattern) = pattern
            && !is_like(run, name.as_str(), &pattern)?
        {
            return Err(find::unknown("clustered storage subsystem", &pattern, &[name], ""));
        }
    }
    Ok(())
}

fn list_servers(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    choose_cluster(run)?;
    let all: Vec<_> =
        servers(run.world()).map(|(_, it)| (it.spec.name.clone(), server_object(run.world(), it))).collect();
    let chosen = select_by_name(run, "FriendlyName", "file server", &all)?;
    run.emit_all(chosen);
    Ok(())
}

/// The words for a server that is down are assumed.
fn server_object(world: &World, server: &Service) -> Object {
    let (health, status) =
        if world.scale_out_nodes(server).is_empty() { ("Unhealthy", "Offline") } else { ("Healthy", "OK") };
    Object::new("StorageFileServer")
        .with("FriendlyName", server.spec.name.as_str())
        .with("HealthStatus", health)
        .with("OperationalStatus", status)
        .with("HostNames", vec![server.spec.name.as_str()])
        .with("FileSharingProtocols", vec!["SMB"])
        .with("SupportsContinuouslyAvailableFileShare", true)
}
