//! Roles for a file server or a service.

use std::net::Ipv4Addr;

use lab_cluster::GroupKind;
use lab_world::admin::Key;
use lab_world::service::{ServiceKind, ServiceSpec};

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::address::{
    assign_addresses, check_free, check_unclaimed, is_for_clients, parse_static_address,
};
use crate::cmdlet::windows::cluster::common::{CLUSTER_INPUT, cluster_info, database, emit_role, is_settled};
use crate::cmdlet::windows::cluster::nodes::drain::PROPAGATION_LIMIT;
use crate::cmdlet::windows::cluster::stored_settings::write_text;
use crate::cmdlet::windows::common::{wait, wait_limit};

pub(super) const ADDRESS: Param = Param::new(
    "StaticAddress",
    Kind::List(&Kind::Text),
    "The IP address at which clients reach the role. A role that spans several subnets needs one in each.",
);

/// The addresses of `-StaticAddress`, if the cmdlet has it.
pub(crate) fn static_addresses(run: &Invocation<'_>, hosts: &[HostId]) -> Result<Vec<Ipv4Addr>, ErrorRecord> {
    let given = if run.takes(ADDRESS.name) { run.texts(ADDRESS.name) } else { Vec::new() };
    given.iter().map(|text| parse_static_address(run.world(), hosts, text)).collect()
}

/// Windows leases the address that is left out, and no adapter of the lab uses DHCP (facts: sites §2).
pub(crate) fn note_missing_address(run: &mut Invocation<'_>) {
    if run.takes(ADDRESS.name) && run.texts(ADDRESS.name).is_empty() {
        let what = format!("The lab has no DHCP, yet runs {} without an address.", run.cmdlet.name);
        run.differs(&what, "Where the nodes have static addresses, Windows needs -StaticAddress.");
    }
}

pub(crate) const ADD_GENERIC_SERVICE_ROLE: Cmdlet = Cmdlet {
    name: "Add-ClusterGenericServiceRole",
    synopsis: "Makes a Windows service highly available. The lab accepts any service name.",
    signature: &[
        Param::new("ServiceName", Kind::Text, "The service.").required(),
        Param::new("Name", Kind::Text, "The role's name. The default is the name of the service.").at(0),
        Param::new(
            "Storage",
            Names::ClusterDisk.kind(),
            "A disk in Available Storage for the service's data.",
        )
        .list_in_windows(),
        ADDRESS,
        CLUSTER_INPUT,
        WAIT,
    ],
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset guest-cluster -Seed 1\nAdd-ClusterGenericServiceRole -ServiceName Spooler -Name PRINT1 -Cluster GUEST1 -StaticAddress 10.0.1.150",
        output: "Name   OwnerNode State\n----   --------- -----\nPRINT1 G1        Online",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(add_generic_service_role(run)))),
    ..WINDOWS_CMDLET
};

async fn add_generic_service_role(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.text("Name").map_or_else(|| run.word("ServiceName"), str::to_owned);
    let disk = run.text("Storage").map(|disk| find::cluster_disk(run.world(), disk)).transpose()?;
    let spec = ServiceSpec::clustered(name.as_str().into(), ServiceKind::Generic, disk);
    let (id, service) = (run.world().id_for_service(&spec.name), run.word("ServiceName"));
    add_service_role(run, &name, Command::AddService(spec)).await?;
    match run.world().services.get(id).and_then(|it| it.group).filter(|_| service != name) {
        Some(group) => run.submit(write_text(Key::Resource(group, "".into()), "ServiceName", &service)?),
        None => Ok(()),
    }
}

/// Submits the command that adds a service to the cluster, waits for its role and emits it.
pub(crate) async fn add_service_role(
    run: &mut Invocation<'_>,
    name: &str,
    command: Command,
) -> Result<(), ErrorRecord> {
    if create_service_role(run, name, command).await? { emit_role(run, name) } else { Ok(()) }
}

/// True if there is a role to show afterwards.
pub(super) async fn create_service_role(
    run: &mut Invocation<'_>,
    name: &str,
    command: Command,
) -> Result<bool, ErrorRecord> {
    let id = run.world().id_for_service(&name.into());
    let addresses = static_addresses(run, &run.world().node_hosts().collect::<Vec<_>>())?;
    if !addresses.is_empty() {
        check_free(run.world(), None, &addresses)?;
        addresses.iter().try_for_each(|it| check_unclaimed(run, None, &it.to_string()))?;
    }
    if !run.carry_out(name, command)? {
        return Ok(false);
    }
    note_missing_address(run);
    if !addresses.iter().all(|it| is_for_clients(run.world(), *it)) {
        run.gap(
            "The lab accepts an address on a network that is closed to clients.",
            "On Windows, it cannot come online. Set the network's Role to 3.",
        );
    }
    let is_there = |world: &World| {
        let service = &world.services[id];
        // The group of the first disk is online while it still takes the others.
        let awaits_disks = service.spec.storage.len() > 1 && service.outage.is_some();
        service.group.and_then(|group| world.group(group)).is_some_and(|role| {
            matches!(role.kind, GroupKind::Service(_))
                && is_settled(role.state)
                && (role.is_down() || !awaits_disks)
        })
    };
    wait(run, wait_limit(run, SimDuration::from_secs(30)), &format!("Adding {name}"), is_there).await?;
    // An exported script can set an address only once the role is there.
    if let Some(group) = run.world().services[id].group {
        for command in assign_addresses(run, group, &addresses)? {
            run.submit(command)?;
        }
    }
    Ok(is_there(run.world()) || !wait_limit(run, PROPAGATION_LIMIT).is_zero())
}

pub(crate) const ADD_FILE_SERVER_ROLE: Cmdlet = Cmdlet {
    name: "Add-ClusterFileServerRole",
    synopsis: "Creates a clustered file server from disks in Available Storage. The file server cannot use a Cluster Shared Volume, which on 2008 R2 is for Hyper-V only.",
    signature: &[
        Param::new("Storage", Kind::List(&Names::ClusterDisk.kind()), "The disks, which move with the role.")
            .required(),
        Param::new("Name", Kind::Text, "The role's name. The default is the cluster's name followed by FS.")
            .at(0),
        ADDRESS,
        CLUSTER_INPUT,
        WAIT,
    ],
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness None -Era 2022\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nGrant-LabLun Data -To N1, N2\nUpdate-HostStorageCache -CimSession N1, N2\nEnter-PSSession N1\nSet-Disk 2 -IsOffline $false\nInitialize-Disk 2 -PassThru | New-Partition -UseMaximumSize | Format-Volume | Out-Null\n$disk = Get-ClusterAvailableDisk | Add-ClusterDisk\nAdd-ClusterFileServerRole -Storage $disk.Name -Name FILES -StaticAddress 10.0.1.150",
        output: "Name  OwnerNode State\n----  --------- -----\nFILES N1        Online",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(add_file_server_role(run)))),
    ..WINDOWS_CMDLET
};

async fn add_file_server_role(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    database(run)?;
    let names = run.names("Storage")?;
    let disks: Vec<_> =
        names.iter().map(|it| find::cluster_disk(run.world(), it)).collect::<Result<_, _>>()?;
    let name = run.text("Name").map_or(format!("{}FS", cluster_info(run.world())?.name), str::to_owned);
    let command = match disks[..] {
        [lun] => Command::AddFileServer { lun, name: name.as_str().into() },
        _ => {
            Command::AddService(ServiceSpec::clustered(name.as_str().into(), ServiceKind::FileServer, disks))
        }
    };
    crate::cmdlet::windows::cluster::add_service_role(run, &name, command).await
}
