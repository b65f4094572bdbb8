//! The namespace `root\MSCluster`: a view of what the cluster's cmdlets yield on the node that is asked
//! (facts: wmi §3).

use lab_cluster::{Database, Witness};
use lab_world::admin::Key;

use super::common::{answering_database, group_object, group_rows, node_name, node_object};
use super::disks::cluster_disk::available;
use super::disks::volume::{volume_object, volumes};
use super::network::named_networks;
use super::network_lists::{interface_objects, network_object};
use super::resources::list::needs;
use super::resources::parameter::resource_types;
use super::resources::resource::{Resource, resource_object, resources, with_volumes, witness_name};
use super::resources::resource_parameters::resource_parameters;
use super::roles::owners::owners;
use super::whole_cluster::cluster_object;
use crate::cmdlet::prelude::*;
use crate::cmdlet::target_cluster::check_node_answers;
use crate::cmdlet::windows::hyper_v::disks::vm_folder::VmFolders;
use crate::cmdlet::windows::storage::wmi::disk_and_volume;
use crate::cmdlet::windows::system::cim::schema::{Class, Namespace, Sources};
use crate::types::{CORE_PRIORITY, is_set};

pub(crate) const MSCLUSTER: Namespace = Namespace {
    name: r"root\MSCluster",
    is_on: |machine| machine.features.contains(&Feature::FailoverClustering),
    classes: CLASSES,
    associations: ASSOCIATIONS,
    differences: &[
        (
            "MSCluster_Disk",
            Difference::new(
                &["Name"],
                "In the lab, the Name of an MSCluster_Disk is its Id.",
                "On Windows, it may be the disk's number. Use Number or Id.",
            ),
        ),
        (
            "MSCluster_Resource",
            Difference::new(
                &["OwnerGroup"],
                "The lab does not model the cluster group of a shared volume.",
                "OwnerGroup holds the disk's name instead.",
            )
            .when(|_, resource, _| is_set(resource, "IsClusterSharedVolume")),
        ),
        ("MSCluster_ResourceGroup", CORE_PRIORITY.when(|_, group, _| is_set(group, "IsCore"))),
    ],
};

const CLASSES: &[Class] = &[
    // Scripts ask for it to see whether the namespace is there.
    Class {
        name: "__NAMESPACE",
        keys: "Name",
        sources: |_, _| Ok(vec![Object::new("Namespace").with("Name", "ms_409")]),
        properties: "Name",
    },
    Class {
        name: "MSCluster_AvailableDisk",
        keys: "Id",
        sources: |session, host| query_node(session, host, |world, _| available(world, false)),
        properties: "Id, Name=Id, ResourceName=Name, Number, Size",
    },
    Class {
        name: "MSCluster_Cluster",
        keys: "Name",
        sources: |session, host| query_node(session, host, cluster),
        properties: "* but AdministrativeAccessPoint Domain DynamicQuorum Id,
            DynamicQuorumEnabled=DynamicQuorum, EnableSharedVolumes=EnableSharedVolumes as Disabled:0/Enabled:1,
            AdminAccessPoint=AdministrativeAccessPoint as ActiveDirectoryAndDns:1/Dns:2",
    },
    Class {
        name: "MSCluster_ClusterSharedVolume",
        keys: "Name",
        sources: |session, host| query_node(session, host, shared_volumes),
        properties: "Name=SharedVolumeInfo.FriendlyVolumeName, VolumeName=SharedVolumeInfo.Partition.Name,
            FaultState=SharedVolumeInfo.FaultState",
    },
    Class {
        name: "MSCluster_Disk",
        keys: "Id",
        sources: |session, host| query_node(session, host, disks),
        properties: "Id, Name=Id, GptGuid=Guid, Signature, Number, Size, UniqueId",
    },
    Class {
        name: "MSCluster_DiskPartition",
        keys: "Path",
        sources: |session, host| query_node(session, host, partitions),
        properties: "Path=PartitionPath, Name=PartitionPath, VolumeLabel=FileSystemLabel, VolumeGuid, FileSystem,
            TotalSize=Size as MB, FreeSpace=SizeRemaining as MB, MountPoints, PartitionNumber",
    },
    Class {
        name: "MSCluster_Network",
        keys: "Name",
        sources: |session, host| query_node(session, host, networks),
        properties: "Name, ID=Id, Description, State, Role, Address, AddressMask, IPv4Addresses, IPv4PrefixLengths,
            IPv6Addresses, IPv6PrefixLengths, Metric, AutoMetric",
    },
    Class {
        name: "MSCluster_NetworkInterface",
        keys: "Name",
        sources: |session, host| query_node(session, host, |world, database| Ok(interface_objects(world, database, &[], &[]))),
        properties: "Name, DeviceID=Name, Id, Description, State, Node=Node.Name, SystemName=Node.Name, Network=Network.Name,
            Adapter, AdapterId, Address, DhcpEnabled=DhcpEnabled as flag, IPv4Addresses, IPv6Addresses",
    },
    Class {
        name: "MSCluster_Node",
        keys: "Name",
        sources: |session, host| query_node(session, host, nodes),
        properties: "Name, Id='{ID}', NodeInstanceID, Description, State, StatusInformation, NodeDrainStatus=DrainStatus,
            NodeWeight, DynamicWeight, MajorVersion, MinorVersion, BuildNumber, FaultDomain",
    },
    Class {
        name: "MSCluster_Resource",
        keys: "Name",
        sources: all_resources,
        properties: "Name, Id, Description, State, StatusInformation, Type=ResourceType.Name, OwnerGroup=OwnerGroup.Name,
            OwnerNode=OwnerNode.Name, CoreResource=IsCoreResource, IsClusterSharedVolume,
            PersistentState=PersistentState as flag, RestartAction, RestartThreshold, RestartPeriod, RestartDelay,
            RetryPeriodOnFailure, PendingTimeout, DeadlockTimeout, LooksAlivePollInterval, IsAlivePollInterval,
            PrivateProperties",
    },
    Class {
        name: "MSCluster_ResourceGroup",
        keys: "Name",
        sources: |session, host| query_node(session, host, groups),
        properties: "Name, Id, Description, State, StatusInformation, OwnerNode=OwnerNode.Name, GroupType, IsCore=IsCoreGroup,
            Priority, PersistentState=PersistentState as flag, FailoverThreshold, FailoverPeriod, AutoFailbackType,
            FailbackWindowStart, FailbackWindowEnd, ColdStartSetting, ResiliencyPeriod, PreferredSite,
            AntiAffinityClassNames",
    },
    Class {
        name: "MSCluster_ResourceType",
        keys: "Name",
        sources: |session, host| query_node(session, host, |world, database| Ok(resource_types(world, database))),
        properties: "Name, DisplayName",
    },
    Class {
        name: "MSCluster_Service",
        keys: "SystemName",
        sources: |session, host| query_node(session, host, nodes),
        properties: "Name='ClusSvc', SystemName=Name, State=State as Up:Running/Paused:Running/Joining:Running/Down:Stopped",
    },
];

const ASSOCIATIONS: &str = "\
    MSCluster_ClusterSharedVolumeToNode ClusterSharedVolume.OwnerNode Node.Name
    MSCluster_ClusterSharedVolumeToPartition ClusterSharedVolume.Name DiskPartition.Resource
    MSCluster_ClusterSharedVolumeToResource ClusterSharedVolume.Name Resource.Name
    MSCluster_ClusterToClusterSharedVolume Cluster ClusterSharedVolume
    MSCluster_ClusterToNetwork Cluster Network
    MSCluster_ClusterToNetworkInterface Cluster NetworkInterface
    MSCluster_ClusterToNode Cluster Node Antecedent Dependent
    MSCluster_ClusterToQuorumResource Cluster Resource.IsWitness
    MSCluster_ClusterToResource Cluster Resource
    MSCluster_ClusterToResourceGroup Cluster ResourceGroup
    MSCluster_ClusterToResourceType Cluster ResourceType
    MSCluster_DiskToDiskPartition Disk.Resource DiskPartition.Resource
    MSCluster_NetworkToNetworkInterface Network.Name NetworkInterface.Network
    MSCluster_NodeToActiveGroup Node.Name ResourceGroup.OwnerNode
    MSCluster_NodeToActiveResource Node.Name Resource.OwnerNode
    MSCluster_NodeToNetworkInterface Node.Name NetworkInterface.Node
    MSCluster_ResourceGroupToPreferredNode ResourceGroup.PreferredOwners Node.Name
    MSCluster_ResourceGroupToResource ResourceGroup.Name Resource.OwnerGroup
    MSCluster_ResourceToDependentResource Resource.Needs Resource.Name Antecedent Dependent
    MSCluster_ResourceToDisk Resource.Name Disk.Resource
    MSCluster_ResourceToDiskPartition Resource.Name DiskPartition.Resource
    MSCluster_ResourceToPossibleOwner Resource.PossibleOwners Node.Name
    MSCluster_ResourceTypeToResource ResourceType.Name Resource.ResourceType";

fn query_node(session: &Session, host: HostId, sources: fn(&World, &Database) -> Sources) -> Sources {
    check_node_answers(session.world(), host)?;
    let world = session.world().as_seen_from(host);
    sources(&world, answering_database(&world)?)
}

fn cluster(world: &World, database: &Database) -> Sources {
    let object = cluster_object(world, database)?;
    let name = object.get("Name").cloned().unwrap_or_default();
    let full_name =
        if object.is_absent("Domain") { name.to_string() } else { format!("{name}.{}", world.domain_name()) };
    let (number, kind) = match database.witness {
        _ if database.disk_only => (4_u32, "No Majority - Disk Only"),
        None => (1, "Node Majority"),
        Some(Witness::FileShare | Witness::Cloud) => (2, "Node and File Share Majority"),
        Some(Witness::Disk(_)) => (3, "Node and Disk Majority"),
    };
    let object = object.with("Fqdn", full_name).with("QuorumPath", quorum_path(world, database));
    // No source says how a cloud witness is shown.
    let is_known = database.witness != Some(Witness::Cloud);
    Ok(vec![if is_known { object.with("QuorumType", kind).with("QuorumTypeValue", number) } else { object }])
}

fn quorum_path(world: &World, database: &Database) -> String {
    let Some(Witness::Disk(lun)) = database.witness else {
        let share = world.witness_path().filter(|_| database.witness == Some(Witness::FileShare));
        return share.map(|share| share.to_string()).unwrap_or_default();
    };
    let volume = world.node_hosts().find_map(|host| disk_and_volume(world, host, lun)?.1);
    volume.and_then(|volume| Some(format!(r"{}Cluster\", volume.get("MountPoint")?))).unwrap_or_default()
}

fn nodes(world: &World, database: &Database) -> Sources {
    Ok(database.nodes.keys().map(|node| node_object(world, database, *node)).collect())
}

fn networks(world: &World, database: &Database) -> Sources {
    Ok(named_networks(world).iter().map(|(_, network)| network_object(world, database, network)).collect())
}

fn shared_volumes(world: &World, database: &Database) -> Sources {
    Ok(volumes(world).into_iter().map(|(_, csv)| volume_object(world, database, csv)).collect())
}

/// The instances of a node's counters for shared volumes.
pub(crate) fn volume_counters(session: &Session, host: HostId) -> Sources {
    query_node(session, host, |world, _| {
        let folders = world.volumes().map(|(_, csv)| csv.folder.as_str().rsplit('\\').next());
        Ok(folders.chain([Some("_Total")]).map(|name| Object::new("Counter").with("Name", name)).collect())
    })
}

fn groups(world: &World, database: &Database) -> Sources {
    let rows = group_rows(world, database);
    let objects = rows.iter().map(|row| {
        let preferred = row.groups.first().map(|group| owner_names(world, database, *group, true));
        group_object(world, database, row).with("PreferredOwners", preferred)
    });
    Ok(objects.collect())
}

/// Unlike `Get-ClusterResource`, WMI lists the disks of shared volumes too.
fn all_resources(session: &Session, host: HostId) -> Sources {
    check_node_answers(session.world(), host)?;
    let world = &session.world().as_seen_from(host);
    let (database, folders) = (answering_database(world)?, &VmFolders::of(session));
    let (listed, witness) = (resources(world, database).len(), witness_name(world, database));
    let described = |(at, resource): (usize, &Resource)| {
        let parameters = resource_parameters(world, database, folders, resource).into_iter();
        let private =
            parameters.fold(Object::new("MSCluster_Property"), |all, it| all.with(it.name, it.value));
        resource_object(world, resource)
            .with("IsClusterSharedVolume", at >= listed)
            .with("IsWitness", witness.as_ref() == Some(&resource.name))
            .with("PrivateProperties", private)
            .with("Needs", needs(world, resource))
            .with("PossibleOwners", owner_names(world, database, resource.group, false))
    };
    Ok(with_volumes(world, database).iter().enumerate().map(described).collect())
}

fn owner_names(
    world: &World,
    database: &Database,
    group: lab_units::GroupId,
    is_preference: bool,
) -> Vec<String> {
    let nodes = database.groups.get(&group).map(|group| owners(database, group, is_preference));
    nodes.into_iter().flatten().map(|node| node_name(world, node).to_string()).collect()
}

/// Each disk of the cluster as its owner sees it, or else another node: its resource, the disk and its volume.
fn storage(world: &World, database: &Database) -> Vec<(Value, Object, Option<Object>)> {
    let seen = |resource: Resource| {
        let Key::Disk(lun) = resource.key(world) else { return None };
        let mut hosts = world.host_of(resource.owner).into_iter().chain(world.node_hosts());
        let (disk, volume) = hosts.find_map(|host| disk_and_volume(world, host, lun))?;
        Some((resource.name.as_str().into(), disk, volume))
    };
    with_volumes(world, database).into_iter().filter_map(seen).collect()
}

/// The cluster knows a GPT disk by its GUID, and an MBR disk by its signature.
fn disks(world: &World, database: &Database) -> Sources {
    let identified = storage(world, database).into_iter().map(|(resource, disk, _)| {
        let id = ["Guid", "Signature", "UniqueId"]
            .iter()
            .filter_map(|name| disk.get(name))
            .find(|id| id.is_true());
        let id = id.map(Value::to_string);
        disk.with("Id", id).with("Resource", resource)
    });
    Ok(identified.collect())
}

fn partitions(world: &World, database: &Database) -> Sources {
    let described = storage(world, database).into_iter().filter_map(|(resource, _, volume)| {
        let volume = volume?;
        let [drive, path, at] =
            ["Drive", "Path", "MountPoint"].map(|name| volume.get(name).map(Value::to_string));
        let (drive, path, at) = (drive?, path?, at?);
        Some(
            volume
                .with("Resource", resource)
                .with("VolumeGuid", path.split(['{', '}']).nth(1))
                .with("MountPoints", Vec::from_iter((at != path).then(|| at.trim_end_matches('\\'))))
                .with("PartitionPath", if drive.is_empty() { path.as_str() } else { &drive }),
        )
    });
    Ok(described.collect())
}
