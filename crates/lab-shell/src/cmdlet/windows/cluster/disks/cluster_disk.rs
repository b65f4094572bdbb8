//! Finds and adds disks, and clears their reservations.

use lab_world::command::{ScsiAction, ScsiSpec};
use lab_world::state::Lun;

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{CLUSTER, CLUSTER_INPUT, cluster_info, database};
use crate::cmdlet::windows::cluster::resources::resource::{find_resource, resource_object};
use crate::cmdlet::windows::common::wait;
use crate::cmdlet::windows::edit::invalid_argument;
use crate::cmdlet::windows::guid::{GuidKind, guid};
use crate::cmdlet::windows::reach::check_network;
use crate::cmdlet::windows::storage::volume::data_partition;

pub(crate) const GET_AVAILABLE_DISK: Cmdlet = Cmdlet {
    name: "Get-ClusterAvailableDisk",
    synopsis: "Lists the disks that can be added to the cluster: those that are initialized, are visible to every node, and support reservations.",
    signature: &[
        CLUSTER_INPUT.at(0),
        Param::new("All", Kind::Switch, "Includes disks that only some nodes see (2012 and later)."),
        Param::new("Disk", Kind::Any, "Only these disks, from Get-Disk.").from_pipe(Pipe::Type(&["Disk"])),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness None -Era 2012R2 -Seed 1\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nGrant-LabLun Data -To N1, N2\nUpdate-HostStorageCache -CimSession N1, N2\nSet-Disk 2 -IsOffline $false -CimSession N1\nInitialize-Disk 2 -CimSession N1\nGet-ClusterAvailableDisk",
        output: "Cluster     : CLUSTER1\nId          : {7d018929-eea0-4fab-b46e-3cf518a6f937}\nName        : Cluster Disk 2\nNumber      : 2\nScsiAddress : 16777217\nSize        : 10737418240\nPartitions  : {}",
    }],
    run: Run::Now(get_available_disk),
    ..WINDOWS_CMDLET
};

fn get_available_disk(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    database(run)?;
    let mut objects = available(run.world(), run.flag("All"))?;
    if run.value("Disk").is_some() {
        let disks = run.items("Disk");
        if let Some(other) = disks.iter().find(|it| it.type_name() != "Disk") {
            return Err(invalid_argument(
                "WrongObject",
                &format!("-Disk takes a disk, not '{other}'."),
                "Get-Disk returns one.",
            ));
        }
        let ids: Vec<_> = disks.iter().map(|it| format!("{{{}}}", it.member("UniqueId"))).collect();
        objects.retain(|it| it.get("Id").is_some_and(|id| ids.contains(&id.to_string())));
    }
    objects.into_iter().for_each(|object| run.emit(object));
    Ok(())
}

pub(crate) fn available(world: &World, wants_all: bool) -> Result<Vec<Object>, ErrorRecord> {
    let cluster = cluster_info(world)?;
    let admit = if wants_all { World::admit_available_disk } else { World::admit_shared_disk };
    let luns = world.unclustered_disks().filter(|lun| admit(world, *lun).is_ok());
    let is_free = |name: &String| !cluster.disks.values().any(|taken| taken.is(name));
    let names = (cluster.disks.len() + 1..).map(|number| format!("Cluster Disk {number}")).filter(is_free);
    Ok(luns.zip(names).map(|(lun, name)| disk_object(world, cluster.name.as_str(), lun, &name)).collect())
}

/// The number is that of the disk on the node that answers, or else on the first that sees it.
fn disk_object(world: &World, cluster: &str, lun: LunId, name: &str) -> Object {
    let disk = &world.luns[lun];
    let number =
        world.answering().into_iter().chain(world.node_hosts()).find_map(|host| world.disk_number(host, lun));
    Object::new("ClusterAvailableDisk")
        .with("Cluster", cluster)
        .with("Id", disk_id(world, lun))
        .with("Name", name)
        .with("Number", number)
        .with("ScsiAddress", number.map(scsi_address))
        .with("Size", disk.size.0)
        .with("Partitions", partition(disk, number).into_iter().collect::<Vec<String>>())
}

/// The identifier by which the cluster knows a disk.
pub(crate) fn disk_id(world: &World, lun: LunId) -> String {
    format!("{{{}}}", guid(world.seed, GuidKind::Disk, lun.0))
}

/// Port, path, target and unit in a byte each. Port 0 is that of the system disk, which is disk 0.
fn scsi_address(disk: u32) -> u32 {
    1 << 24 | disk.saturating_sub(1)
}

fn partition(disk: &Lun, number: Option<u32>) -> Option<String> {
    match disk.letter() {
        Some(letter) => Some(format!(r"{letter}:\")),
        None if disk.has_partition() => {
            Some(format!(r"\\?\GLOBALROOT\Device\Harddisk{}\Partition{}\", number?, data_partition(disk)))
        }
        None => None,
    }
}

/// A disk is online seconds after it is added.
const LIMIT: SimDuration = SimDuration::from_secs(60);

pub(crate) const ADD_DISK: Cmdlet = Cmdlet {
    name: "Add-ClusterDisk",
    synopsis: "Adds disks to the cluster's Available Storage.",
    signature: &[
        Param::new("InputObject", Kind::Any, "A disk from Get-ClusterAvailableDisk or Get-Disk.")
            .at(0)
            .required()
            .from_pipe(Pipe::Value),
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness None -Era 2012R2 -Seed 1\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nGrant-LabLun Data -To N1, N2\nUpdate-HostStorageCache -CimSession N1, N2\nSet-Disk 2 -IsOffline $false -CimSession N1\nInitialize-Disk 2 -CimSession N1\nGet-ClusterAvailableDisk | Add-ClusterDisk",
        output: "Name           State         OwnerGroup        ResourceType\n----           -----         ----------        ------------\nCluster Disk 2 OnlinePending Available Storage Physical Disk",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(add_disk(run)))),
    ..WINDOWS_CMDLET
};

async fn add_disk(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (own, disks): (Vec<_>, Vec<_>) =
        run.items("InputObject").into_iter().partition(|it| it.member("IsBoot").is_true());
    // Facts: storage §5.
    for _ in own {
        let fact = "Disk 0 holds Windows, so a cluster cannot use it.";
        run.write_error(invalid_argument(
            "CriticalDisk",
            fact,
            "Get-ClusterAvailableDisk lists the eligible disks.",
        ));
    }
    let luns: Result<Vec<_>, _> = disks.iter().map(|given| lun_of(run.world(), given)).collect();
    for (given, lun) in disks.into_iter().zip(luns?) {
        database(run)?;
        let name = run.world().luns[lun].name.to_string();
        if run.should_process(&name) {
            add(run, lun, shown_name(&given)).await?;
        }
    }
    Ok(())
}

/// The LUN of a disk object, or the one with that name.
fn lun_of(world: &World, given: &Value) -> Result<LunId, ErrorRecord> {
    if let Some(id) = property(given, "Id") {
        return match world.luns.ids().find(|lun| disk_id(world, *lun) == id) {
            Some(lun) => Ok(lun),
            None => find::lun(world, &id),
        };
    }
    let name = property(given, "SerialNumber").unwrap_or_else(|| given.to_string());
    find::lun(world, &name)
}

fn property(given: &Value, name: &str) -> Option<String> {
    Some(given.member(name)).filter(Value::is_true).map(|value| value.to_string())
}

/// The name that `Get-ClusterAvailableDisk` showed: the disk keeps it.
fn shown_name(given: &Value) -> Option<String> {
    (given.type_name() == "ClusterAvailableDisk").then(|| property(given, "Name")).flatten()
}

async fn add(run: &mut Invocation<'_>, lun: LunId, shown: Option<String>) -> Result<(), ErrorRecord> {
    run.submit(Command::AddClusterDisk(lun))?;
    if run.world().luns[lun].table.is_none() {
        run.differs(
            "The lab adds a raw disk to the cluster.",
            "Windows may refuse it until Initialize-Disk has run.",
        );
    }
    if let Some(name) = shown.map(Name::from) {
        let rename = Command::RenameDisk { lun, name };
        // Another disk may have got that name since it was shown.
        if run.admit(&rename).is_ok() {
            run.submit(rename)?;
        }
    }
    let name = find::disk_name(run.world(), lun).to_string();
    let known = |world: &World| {
        world.database().is_some_and(|database| find_resource(world, database, &name).is_ok())
    };
    wait(run, LIMIT, &format!("Adding {name}"), known).await?;
    let object = resource_object(run.world(), &find_resource(run.world(), database(run)?, &name)?);
    run.emit(object);
    Ok(())
}

pub(crate) const CLEAR_DISK_RESERVATION: Cmdlet = Cmdlet {
    name: "Clear-ClusterDiskReservation",
    synopsis: "Clears the persistent reservation of a disk from a node. Any host can then write to the disk.",
    signature: &[
        Param::new("Disk", Kind::List(&Kind::IntIn(0, u32::MAX as i64)), "Numbers of disks on the node.")
            .required(),
        Param::new(
            "Node",
            Kind::List(&Names::Host.kind()),
            "The nodes. The default is the host of the current Enter-PSSession.",
        )
        .at(0),
        FORCE,
    ],
    changes: true,
    confirms: Confirms::ByDefault,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nStop-Cluster\nClear-ClusterDiskReservation -Disk 1 -Node HV1 -Force\n(Invoke-LabScsi Quorum -From HV1 -Action ReadKeys).Keys.Count",
        output: "0",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Now(clear_disk_reservation)),
    ..WINDOWS_CMDLET
};

fn clear_disk_reservation(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for host in run.hosts_or_entered("Node")? {
        check_network(run, host)?;
        for number in run.items("Disk") {
            let number = crate::value::number::to_int(&number).and_then(|number| u32::try_from(number).ok());
            let disk = number.unwrap_or(u32::MAX);
            let lun = lun(run, host, disk)?;
            let name = format!("disk {disk} of {}", run.world().host_name(host));
            if run.should_process(&name) {
                clear(run, host, lun)?;
            }
        }
    }
    Ok(())
}

/// Like the real tool, registers its own key regardless of any existing one, and clears with that key.
fn clear(run: &mut Invocation<'_>, host: HostId, lun: LunId) -> Result<(), ErrorRecord> {
    let own = lab_units::scsi::PrKey(u64::from(host.0) + 1);
    let none = lab_units::scsi::PrKey(0);
    for (action, key, service_key) in
        [(ScsiAction::RegisterAndIgnore, none, own), (ScsiAction::Clear, own, none)]
    {
        run.submit(Command::Scsi(ScsiSpec { lun, host, action, key, service_key, kind: None }))?;
    }
    Ok(())
}

fn lun(run: &Invocation<'_>, host: HostId, disk: u32) -> Result<LunId, ErrorRecord> {
    let world = run.world();
    let found = world.hosts[host].disks.get(&disk).map(|known| known.lun);
    found.ok_or_else(|| error_of(&Refusal::NoSuchDisk { host: world.host_name(host), disk }))
}
