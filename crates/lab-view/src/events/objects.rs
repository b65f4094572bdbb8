//! Finds the objects in the picture that an event is about.

use lab_cluster::{ClusterEvent, Witness};
use lab_units::{CsvId, GroupId, HostId, NetworkId, NodeId};
use lab_world::converged::NetworkEdit;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::service::ServiceEvent;
use lab_world::spaces::Event as Spaces;
use lab_world::upkeep::UpkeepEvent;
use lab_world::upkeep::edit::Edit;
use lab_world::{Event, World};

use super::kind::Kind;
use super::{group_in, vm_in};
use crate::object::ObjectRef::{self, Array, Cable, Cluster, Host, Lun, Network, Service, StorageCable, Vm};
use crate::record::{cluster_of_reporter, host_of_or_former};

/// The objects that an event is about, the main one first. It leaves out those that `world` does not have.
pub fn objects_of(world: &World, event: &Event) -> Vec<ObjectRef> {
    let volume = |csv: CsvId| world.csvs.get(csv).map(|csv| Lun(csv.lun));
    let mut objects = match *event {
        Event::Cluster { host, ref note } => {
            of_cluster_event(&world.about(cluster_of_reporter(world, host)), host, note)
        }
        Event::FaultInjected(fault) | Event::FaultCleared(fault) | Event::FaultDisarmed(fault) => {
            of_fault(world, fault)
        }
        Event::NicEnabled { nic, .. }
        | Event::NicAdminStatus { nic, .. }
        | Event::NicBindings { nic, .. }
        | Event::NicAdded(nic) => {
            vec![Cable(nic)]
        }
        Event::NetworkCut { network, .. }
        | Event::NetworkMended(network)
        | Event::NetworkAdded(network)
        | Event::NetworkRoleSet { network, .. }
        | Event::ZoneSet { fabric: network, .. } => vec![Network(network)],
        Event::RouteDown { peer, network, .. }
        | Event::RouteUp { peer, network, .. }
        | Event::OnlyClosedNetwork { peer, network, .. } => vec![Host(peer), Network(network)],
        Event::PathChanged { host, network, .. }
        | Event::PathConnected { host, network, .. }
        | Event::FabricPath { host, fabric: network, .. } => cable_objects(world, host, |its| its == network),
        Event::Upkeep(UpkeepEvent::Team(ref event)) => vec![Cable(event.member), Host(event.host)],
        Event::Upkeep(UpkeepEvent::Edited(ref edit))
            if let Edit::Network(edit) = &**edit
                && let NetworkEdit::ChangeAdapter(host, nic, _) = **edit =>
        {
            vec![Cable(nic), Host(host)]
        }
        Event::VmReachable { vm, network, .. } => vec![Vm(vm), Network(network)],
        Event::MigrationStarted { vm, to, network, .. } => vec![Vm(vm), Host(to), Network(network)],
        Event::VmStartFailed { vm, host, .. } | Event::VmStarting { vm, host, .. } => {
            vec![Vm(vm), Host(host)]
        }
        Event::PassThrough { vm, lun, .. }
        | Event::GuestPath { vm, lun, .. }
        | Event::Upkeep(UpkeepEvent::VolumeFull(lun, vm)) => vec![Vm(vm), Lun(lun)],
        Event::CsvResumed { csv, host } | Event::CsvModeChanged { csv, host, .. } => {
            volume(csv).into_iter().chain([Host(host)]).collect()
        }
        Event::CsvAdded(csv)
        | Event::CsvPaused(csv)
        | Event::CsvHandedOver(csv)
        | Event::CsvFailed(csv)
        | Event::CsvRedirected { csv, .. }
        | Event::CsvMaintained { csv, .. } => volume(csv).into_iter().collect(),
        Event::DiskMounted { lun, host }
        | Event::DiskAppeared { lun, host, .. }
        | Event::LunGranted { lun, host }
        | Event::LunRevoked { lun, host }
        | Event::ScsiAnswered { lun, host, .. }
        | Event::VolumeDamaged { lun, by: host } => vec![Lun(lun), Host(host)],
        Event::Sites(ref event) => (crate::describe::sites::hooks().objects)(world, event),
        Event::Spaces(ref event) => of_spaces(world, event).into_iter().collect(),
        Event::PoolExhausted { lun, .. } if world.is_virtual_disk(lun) => vec![Lun(lun)],
        Event::PoolExhausted { array, lun } => vec![Array(array), Lun(lun)],
        Event::Service(id, ServiceEvent::Starting(host) | ServiceEvent::Started(host)) => {
            vec![Service(id), Host(host)]
        }
        _ => only_object(world, event).into_iter().collect(),
    };
    // The picture draws the Windows in a VM as that VM.
    for object in &mut objects {
        if let Host(machine) = *object {
            *object = world.vm_of(machine).map_or(*object, Vm);
        }
    }
    objects.retain(|object| object.is_in(world));
    objects
}

fn only_object(world: &World, event: &Event) -> Option<ObjectRef> {
    Some(match *event {
        Event::Service(id, _) => Service(id),
        Event::ArrayAdded(array) | Event::ArraySet { array, .. } => Array(array),
        Event::HostAdded(host)
        | Event::FeatureInstalled { host, .. }
        | Event::SwitchAdded(host)
        | Event::PortalAdded { host, .. }
        | Event::TargetConnected { host, .. }
        | Event::TargetDisconnected { host, .. }
        | Event::SessionForgotten { host, .. }
        | Event::HostAccessSet { host, .. }
        | Event::HostSet { host, .. }
        | Event::Upkeep(
            UpkeepEvent::MonitorRestarted(host)
            | UpkeepEvent::Trust(host, _)
            | UpkeepEvent::NoDirectory(host)
            | UpkeepEvent::Upgraded(host, _)
            | UpkeepEvent::Updating(host, _)
            | UpkeepEvent::UpdateBlocked(host, _)
            | UpkeepEvent::Leftover(host, _)
            | UpkeepEvent::Backup(host, _),
        ) => Host(host),
        Event::VmCreated(vm)
        | Event::VmClustered(vm)
        | Event::VmRefreshed(vm)
        | Event::WorkloadSet(vm)
        | Event::DvdSet { vm, .. }
        | Event::DiskLoadSet { vm, .. }
        | Event::VmProcessorSet { vm, .. }
        | Event::StorageMoveStarted { vm, .. }
        | Event::StorageMoved(vm)
        | Event::StorageMoveFailed(vm)
        | Event::Upkeep(
            UpkeepEvent::Vm(vm, _)
            | UpkeepEvent::Memory(vm, _)
            | UpkeepEvent::Unhealthy(vm, ..)
            | UpkeepEvent::Renumbered(vm, ..)
            | UpkeepEvent::AutomaticStart(vm),
        ) => Vm(vm),
        Event::LunAdded(lun)
        | Event::CsvRemoved { lun }
        | Event::Upkeep(
            UpkeepEvent::LetterSet(lun, _)
            | UpkeepEvent::LunExtended(lun, _)
            | UpkeepEvent::DiskTest(lun, _)
            | UpkeepEvent::DiskMaintained(lun, _)
            | UpkeepEvent::VolumeLow(lun, _),
        ) => Lun(lun),
        _ => match Kind::of(event) {
            Kind::Lifecycle(host) => Host(host),
            _ => Vm(vm_in(world, event)?),
        },
    })
}

fn of_spaces(world: &World, event: &Spaces) -> Option<ObjectRef> {
    match event {
        Spaces::Drives(host, ..) | Spaces::Maintenance(host, _) => Some(Host(*host)),
        Spaces::Retired(id, _) | Spaces::Stalled(id) | Spaces::Rebound(id) => {
            world.drives().find(|it| it.id == *id).map(|it| Host(it.host))
        }
        Spaces::Volume(name, _)
        | Spaces::JobStarted(name, ..)
        | Spaces::JobSuspended(name)
        | Spaces::JobEnded(name, ..) => world.lun_of_virtual_disk(name).map(Lun),
        _ => world.spaces_cluster().map(Cluster),
    }
}

/// `world` has the reporter's cluster in focus.
fn of_cluster_event(world: &World, reporter: HostId, event: &ClusterEvent) -> Vec<ObjectRef> {
    let cluster = Cluster(world.cluster_id());
    let host = |node: NodeId| host_of_or_former(world, node).map(Host);
    let role = || group_in(event).map(|group| of_group(world, group)).unwrap_or_default();
    match *event {
        ClusterEvent::NodeJoined(node)
        | ClusterEvent::NodeRemoved(node)
        | ClusterEvent::NodeEvicted(node)
        | ClusterEvent::NodeIsolated(node)
        | ClusterEvent::NodeReturned(node)
        | ClusterEvent::NodeQuarantined(node)
        | ClusterEvent::NotQuarantined { node, .. }
        | ClusterEvent::VmsUnmonitored { node, .. }
        | ClusterEvent::JoinRefused(node)
        | ClusterEvent::Barred(node)
        | ClusterEvent::Leaving(node)
        | ClusterEvent::NewerNode(node)
        | ClusterEvent::NodePaused { node, .. }
        | ClusterEvent::NodeDrain { node, .. } => host(node).into_iter().collect(),
        ClusterEvent::QuorumLost { .. } | ClusterEvent::CannotForm { .. } => vec![cluster, Host(reporter)],
        ClusterEvent::WitnessChallenged
        | ClusterEvent::WitnessWon
        | ClusterEvent::WitnessLost(_)
        | ClusterEvent::WitnessFailed(_)
        | ClusterEvent::WitnessNeeded => vec![witness_object(world), Host(reporter)],
        ClusterEvent::WitnessOffline | ClusterEvent::WitnessStopped => vec![witness_object(world)],
        ClusterEvent::Unheard | ClusterEvent::NoNetwork { .. } | ClusterEvent::ForcedElsewhere => {
            vec![Host(reporter)]
        }
        ClusterEvent::ReservationLost(lun) => vec![Lun(lun), Host(reporter)],
        ClusterEvent::Network { network, .. } => vec![Network(network)],
        ClusterEvent::Interface { network, node, .. } => host_of_or_former(world, node)
            .map(|host| cable_objects(world, host, |its| its == network))
            .unwrap_or_default(),
        ClusterEvent::GroupOwner { to: node, .. }
        | ClusterEvent::MoveFailed { to: node, .. }
        | ClusterEvent::DrainMoveFailed { node, .. }
        | ClusterEvent::AwaitsNode { node, .. } => role().into_iter().chain(host(node)).collect(),
        _ => Some(role()).filter(|objects| !objects.is_empty()).unwrap_or_else(|| vec![cluster]),
    }
}

/// The service, the VMs or the disk of a group.
fn of_group(world: &World, group: GroupId) -> Vec<ObjectRef> {
    let service = world.service_of(group).map(|(id, _)| Service(id));
    let disk = crate::cluster::known(world).and_then(|database| database.groups.get(&group)?.kind.lun());
    service.into_iter().chain(world.vms_of(group).map(Vm)).chain(disk.map(Lun)).collect()
}

/// The witness of the cluster in focus, or the cluster if it has none.
fn witness_object(world: &World) -> ObjectRef {
    match world.configured_witness() {
        Some(Witness::Disk(lun)) => Lun(lun),
        Some(Witness::FileShare | Witness::Cloud) => ObjectRef::Witness(world.cluster_id()),
        None => Cluster(world.cluster_id()),
    }
}

fn of_fault(world: &World, fault: Fault) -> Vec<ObjectRef> {
    vec![match fault.target {
        FaultTarget::Drive(id) => {
            return world.drives().filter(|it| it.id == id).map(|it| Host(it.host)).collect();
        }
        FaultTarget::Host(host) if fault.name == "StoragePathLost" => {
            let leads_to_array =
                |network| world.arrays.values().any(|it| it.portals().any(|its| its == network));
            return cable_objects(world, host, leads_to_array)
                .into_iter()
                .chain([StorageCable(host)])
                .collect();
        }
        FaultTarget::Site(site) => return (crate::describe::sites::hooks().members)(world, site),
        FaultTarget::SiteLink => return Vec::new(),
        FaultTarget::Host(host) => Host(host),
        FaultTarget::Witness(cluster) => witness_object(&world.about(Some(cluster))),
        FaultTarget::Array(array) => Array(array),
        FaultTarget::Vm(vm) => Vm(vm),
        FaultTarget::Network(network) => Network(network),
        FaultTarget::Nic(nic) => Cable(nic),
        FaultTarget::Cluster(cluster) => Cluster(cluster),
    }]
}

fn cable_objects(world: &World, host: HostId, fits: impl Fn(NetworkId) -> bool) -> Vec<ObjectRef> {
    let nics = world.nics.iter().filter(|(_, nic)| nic.host == host && fits(nic.network));
    nics.map(|(id, _)| Cable(id)).collect()
}
