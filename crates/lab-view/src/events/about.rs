//! Finds the events that concern a named object.

use lab_cluster::quorum::WitnessHealth;
use lab_cluster::{CORE_GROUP, ClusterEvent, ClusterService};
use lab_kernel::{Log, Record};
use lab_units::{ClusterId, HostId, Name};
use lab_world::fault::FaultTarget;
use lab_world::upkeep::UpkeepEvent;
use lab_world::{Event, World};

use super::kind::Kind;
use crate::record::{cluster_of_reporter, entry, host_of_or_former, target_name};

/// The newest event about an object's state. For a host, only events of its power, service and membership count.
/// Events of clusters other than `within` are left out.
pub fn newest_in<'a>(
    world: &World,
    log: &'a Log<Record<Event>>,
    within: Option<ClusterId>,
    name: &str,
) -> Option<&'a Record<Event>> {
    let is_elsewhere = |event| within.is_some_and(|own| cluster_of(world, event).is_some_and(|it| it != own));
    let newest = |fits: &dyn Fn(&Event) -> bool| {
        log.iter().rev().find(|it| fits(&it.event) && !super::is_hidden(log, it) && !is_elsewhere(&it.event))
    };
    let host = world.hosts.iter().find(|(_, host)| host.name.is(name)).map(|(id, _)| id);
    let disk = world.csvs.values().find(|csv| csv.folder.is(name)).map(|csv| world.group_name(csv.group));
    let about = |event: &Event| {
        let of_disk = |disk: &Name| is_about(world, event, disk.as_str());
        is_about(world, event, name)
            || disk.as_ref().is_some_and(of_disk)
            || lacks_witness_since(world, event, name)
    };
    let leftover = host
        .filter(|host| world.hosts[*host].leftover.is_some())
        .map(|host| Event::Upkeep(UpkeepEvent::Leftover(host, true)));
    if let Some(leftover) = leftover {
        return newest(&|event| *event == leftover);
    }
    host.and_then(|host| newest(&|event| is_lifecycle_event(world, event, host)))
        .or_else(|| newest(&|event| !is_transient(event) && !is_of_stale_copy(world, event) && about(event)))
        .or_else(|| newest(&|event| is_about(world, event, name)))
}

/// True if the event reports whether this host runs, or whether it is a member.
fn is_lifecycle_event(world: &World, event: &Event, host: HostId) -> bool {
    match Kind::of(event) {
        Kind::Lifecycle(id) => id == host,
        Kind::Cluster(reporter, reported) => match reported {
            // An updating run also resumes a node that it has lost, which does not tell why that is down.
            ClusterEvent::NodePaused { .. } if world.hosts[host].service().is_none() => false,
            ClusterEvent::NodeJoined(node)
            | ClusterEvent::NodeReturned(node)
            | ClusterEvent::NodeIsolated(node)
            | ClusterEvent::NodeQuarantined(node)
            | ClusterEvent::JoinRefused(node)
            | ClusterEvent::Barred(node)
            | ClusterEvent::NodeEvicted(node)
            | ClusterEvent::NodePaused { node, .. }
            | ClusterEvent::NodeDrain { node, .. } => {
                host_of_or_former(&world.about(cluster_of(world, event)), *node) == Some(host)
            }
            ClusterEvent::QuorumLost { .. }
            | ClusterEvent::CannotForm { .. }
            | ClusterEvent::WitnessNeeded
            | ClusterEvent::Unheard
            | ClusterEvent::NoNetwork { .. } => reporter == host,
            _ => false,
        },
        Kind::Other => {
            matches!(event, Event::Upkeep(UpkeepEvent::NoDirectory(id) | UpkeepEvent::Leftover(id, _) | UpkeepEvent::Updating(id, _) | UpkeepEvent::Trust(id, _)) if *id == host)
        }
        Kind::RouteUp(..)
        | Kind::RouteDown(..)
        | Kind::VmStarts(_)
        | Kind::VmStalled(_)
        | Kind::MigrationStarts(..)
        | Kind::Vm(_)
        | Kind::Migration(_)
        | Kind::Mounted(_)
        | Kind::CsvResumed(_)
        | Kind::Service(..) => false,
    }
}

/// True if the event reports something momentary, not a state.
fn is_transient(event: &Event) -> bool {
    matches!(
        event,
        Event::MigrationRate { .. }
            | Event::PassEnded { .. }
            | Event::ScsiAnswered { .. }
            | Event::RouteUp { .. }
    ) || matches!(event, Event::Cluster { note: ClusterEvent::VmMonitored(_), .. })
}

/// True if a stale copy of a VM ended on a cut-off host while the VM runs elsewhere.
fn is_of_stale_copy(world: &World, event: &Event) -> bool {
    let Event::VmStopped { vm, host, .. } = event else { return false };
    let runs_on = world.running_on(*vm);
    !runs_on.is_empty() && !runs_on.contains(host)
}

/// True if the event names this object, as its reporter, in a field, or as the witness that does not answer.
pub fn is_about(world: &World, event: &Event, name: &str) -> bool {
    let entry = entry(world, event);
    let wanted = lab_units::Name::from(name);
    let in_field = |value: &str| value.split(',').any(|part| wanted.is(part));
    entry.who.is(name)
        || entry.fields.iter().any(|(_, value)| in_field(value))
        || failed_witness(world, event).is_some_and(|it| wanted.is(&it))
}

/// The witness's name, if the event says that the configured witness does not answer. That event has no field for it.
fn failed_witness(world: &World, event: &Event) -> Option<String> {
    let Event::Cluster { note: ClusterEvent::WitnessFailed(witness), .. } = event else { return None };
    let cluster = cluster_of(world, event)?;
    (world.about(Some(cluster)).configured_witness() == Some(*witness))
        .then(|| target_name(world, FaultTarget::Witness(cluster)))
}

/// True if this is the name of a core group whose witness failed or was stopped in this event, and is so now.
fn lacks_witness_since(world: &World, event: &Event, name: &str) -> bool {
    let is_stop = match event {
        Event::Cluster { note: ClusterEvent::WitnessFailed(_) | ClusterEvent::WitnessOffline, .. } => false,
        Event::Cluster { note: ClusterEvent::WitnessStopped, .. } => true,
        _ => return false,
    };
    let world = world.about(cluster_of(world, event));
    let is_out = world.leading().and_then(ClusterService::witness_health) == Some(WitnessHealth::Failed);
    // A stop leaves the group partly online, so a failed address matters more.
    let is_outweighed = is_stop && world.has_failed_address(world.cluster_id());
    world.group_name(CORE_GROUP).is(name) && is_out && world.is_witness_stopped() == is_stop && !is_outweighed
}

/// The cluster in which an event happened; `None` for hardware and for anything outside a cluster.
pub fn cluster_of(world: &World, event: &Event) -> Option<ClusterId> {
    match Kind::of(event) {
        Kind::Lifecycle(host)
        | Kind::Cluster(host, _)
        | Kind::RouteUp(host, ..)
        | Kind::RouteDown(host, ..) => cluster_of_reporter(world, host),
        Kind::VmStarts(vm) | Kind::VmStalled(vm) | Kind::MigrationStarts(vm, ..) | Kind::Vm(vm) => {
            world.cluster_of_vm(vm)
        }
        Kind::Migration(id) => world.cluster_of_vm(world.migrations.get(id)?.vm),
        Kind::Mounted(lun) => world.cluster_of_disk(lun),
        Kind::CsvResumed(csv) => Some(world.csvs.get(csv)?.cluster),
        Kind::Service(id, _) => world.cluster_of_group(world.services[id].group?),
        Kind::Other => match event {
            Event::Upkeep(UpkeepEvent::Updating(host, _) | UpkeepEvent::UpdateBlocked(host, _)) => {
                cluster_of_reporter(world, *host)
            }
            _ => None,
        },
    }
}

/// True if the event happened in this cluster, or to one of its nodes, cables, disks or VMs.
pub fn concerns_cluster(world: &World, event: &Event, cluster: ClusterId) -> bool {
    cluster_of(world, event).or_else(|| super::objects_of(world, event).first()?.cluster(world))
        == Some(cluster)
}
