//! Finds the lab's objects by name. An unknown name gets an error with the nearest match and a hint.

use std::fmt::Display;

use lab_units::{
    ArrayId, ClusterId, CsvId, GroupId, HostId, LunId, Name, NetworkId, NicId, NodeId, ServiceId, TargetId,
    VmId, WindowsVersion,
};
use lab_world::fault::{FaultTarget, FaultTargetKind};
use lab_world::refusal::GuestRefusal;
use lab_world::sites::SiteId;
use lab_world::{Refusal, World};

use crate::cmdlet::computer_names::unreachable_name_error;
use crate::error::{Category, ErrorRecord, error_of};
use crate::suggest::nearest;

/// Names listed in an error before the rest is only counted.
const MOST_LISTED: usize = 8;

pub(crate) fn host(world: &World, given: &str) -> Result<HostId, ErrorRecord> {
    let all = world.hosts.with_guests().iter().map(|(id, host)| (id, host.name.clone()));
    pick("host", world.short_name(given), all, "New-LabHost creates one.").map_err(|error| {
        match vm(world, given) {
            Ok(vm) if world.running_on(vm).is_empty() => error_of(&world.not_running(vm)),
            Ok(vm) => error_of(&Refusal::from(GuestRefusal::NoGuest(world.vms[vm].name.clone()))),
            Err(_) => unreachable_name_error(world, given).unwrap_or(error),
        }
    })
}

pub(crate) fn hosts(world: &World, given: &[String]) -> Result<Vec<HostId>, ErrorRecord> {
    given.iter().map(|name| host(world, name)).collect()
}

/// The node id of a member of the cluster, by the name of its machine.
pub(crate) fn node(world: &World, given: &str) -> Result<NodeId, ErrorRecord> {
    let all = nodes(world).map(|(node, host)| (node, world.host_name(host)));
    pick("cluster node", world.short_name(given), all, "New-Cluster creates a cluster of hosts.")
}

/// The names of the members, in the order of their ids.
pub(crate) fn node_names(world: &World) -> Vec<Name> {
    nodes(world).map(|(_, host)| world.host_name(host)).collect()
}

fn nodes(world: &World) -> impl Iterator<Item = (NodeId, HostId)> {
    world.cluster().into_iter().flat_map(|cluster| cluster.nodes.iter().map(|(node, host)| (*node, *host)))
}

pub(crate) fn vm(world: &World, given: &str) -> Result<VmId, ErrorRecord> {
    if let Some(vm) = newest_vm(world, given) {
        return Ok(vm);
    }
    pick("VM", given, world.vms.iter().map(|(id, vm)| (id, vm.name.clone())), "New-VM creates one.")
}

/// A VM by its own name, or else by that of a role that has no other VM.
pub(crate) fn vm_or_role(world: &World, given: &str) -> Result<VmId, ErrorRecord> {
    vm(world, given)
        .or_else(|error| if let [only] = vms_of_role(world, given)[..] { Ok(only) } else { Err(error) })
}

/// Looks in the cluster in focus first.
pub(crate) fn vms_of_role(world: &World, given: &str) -> Vec<VmId> {
    let mut roles =
        world.cluster().into_iter().chain(world.clusters.values()).flat_map(|it| it.labels.iter());
    roles.find(|it| it.1.is(given)).into_iter().flat_map(|it| world.vms_of(*it.0)).collect()
}

/// Searches from the end, because a script that creates thousands of VMs goes on to use the one it has just made.
///
/// A VM and its replica share a name, which means the one that serves the users. `HOST/NAME` means the one on that host.
pub(crate) fn newest_vm(world: &World, given: &str) -> Option<VmId> {
    let newest = world.vms.iter().rfind(|(_, vm)| vm.name.is(given)).map(|(id, _)| id);
    let Some(model) = world.replication() else { return newest };
    let active = newest
        .map(|vm| model.active_copy(vm))
        .filter(|it| world.vms.get(*it).is_some_and(|it| it.name.is(given)));
    active.or(newest).or_else(|| {
        let (on, name) = given.split_once('/')?;
        vm_on(world, name, &[world.hosts.iter().find(|it| it.1.name.is(on))?.0])
    })
}

/// The VM of this name on one of these hosts.
pub(crate) fn vm_on(world: &World, given: &str, hosts: &[HostId]) -> Option<VmId> {
    let is_there = |id| lab_view::vm::vm(world, id).is_some_and(|view| hosts.contains(&view.host));
    world.vms.iter().rfind(|(id, vm)| vm.name.is(given) && is_there(*id)).map(|(id, _)| id)
}

pub(crate) fn site(world: &World, given: &str) -> Result<SiteId, ErrorRecord> {
    let all = (0..).map(SiteId).zip(world.sites().iter().map(|site| site.name.clone()));
    pick("site", given, all, "New-LabSite creates one.")
}

pub(crate) fn group(world: &World, given: &str) -> Result<GroupId, ErrorRecord> {
    let labels = world.cluster().into_iter().flat_map(|cluster| cluster.labels.iter());
    let all = labels.map(|(group, name)| (*group, name.clone()));
    pick("cluster group", given, all, "Add-ClusterVirtualMachineRole makes a VM highly available.")
}

pub(crate) fn service(world: &World, given: &str) -> Option<ServiceId> {
    world.services.ids().find(|id| world.services[*id].spec.name.is(given))
}

pub(crate) fn network(world: &World, given: &str) -> Result<NetworkId, ErrorRecord> {
    let all = world.networks.iter().map(|(id, network)| (id, network.name.clone()));
    pick("network", given, all, "New-LabNetwork creates one.")
}

/// A network adapter of a host, by its name in Windows.
pub(crate) fn nic(world: &World, host: HostId, given: &str) -> Result<NicId, ErrorRecord> {
    let own = world.nics.iter().filter(|(_, nic)| nic.host == host);
    let what = format!("network adapter of {}", world.host_name(host));
    pick(&what, given, own.map(|(id, nic)| (id, nic.name.clone())), "Add-LabNic adds one.")
}

pub(crate) fn array(world: &World, given: &str) -> Result<ArrayId, ErrorRecord> {
    let all = world
        .arrays
        .iter()
        .filter(|it| !world.is_hidden_array(it.0))
        .map(|(id, array)| (id, array.name.clone()));
    pick("array", world.short_name(given), all, "New-LabArray creates one.")
}

pub(crate) fn lun(world: &World, given: &str) -> Result<LunId, ErrorRecord> {
    let all = world.luns.iter().map(|(id, lun)| (id, lun.name.clone()));
    pick("LUN", given, all, "New-LabLun creates one.")
}

/// An iSCSI target, by its qualified name.
pub(crate) fn target(world: &World, given: &str) -> Result<TargetId, ErrorRecord> {
    let all = world.targets.iter().map(|(id, target)| (id, target.iqn.clone()));
    pick("iSCSI target", given, all, "New-LabIscsiTarget creates one.")
}

/// The LUN below a disk of the cluster, by the disk's name.
pub(crate) fn cluster_disk(world: &World, given: &str) -> Result<LunId, ErrorRecord> {
    let disks = world.cluster().into_iter().flat_map(|cluster| cluster.disks.iter());
    let all = disks.map(|(lun, name)| (*lun, name.clone()));
    pick("cluster disk", given, all, "Add-ClusterDisk adds one.").map_err(|error| {
        match world.clusters.values().find(|it| it.disks.values().any(|name| name.is(given))) {
            Some(other) => error.hint(format!("{0} has such a disk: add -Cluster {0}.", other.name)),
            None if world.clusters.values().count() > 1 => error
                .hint("The lab has several clusters. Get-ClusterResource -Cluster lists the disks of one."),
            None => error,
        }
    })
}

/// The LUN of a disk that can be a witness: one of the cluster, or one that every node sees, by the LUN's name.
pub(crate) fn witness_disk(world: &World, given: &str) -> Result<LunId, ErrorRecord> {
    cluster_disk(world, given).or_else(|error| lun(world, given).map_err(|_| error))
}

/// A Cluster Shared Volume, by the name of its disk.
pub(crate) fn csv(world: &World, given: &str) -> Result<CsvId, ErrorRecord> {
    let all = world.volumes().map(|(id, csv)| (id, disk_name(world, csv.lun)));
    pick("Cluster Shared Volume", given, all, "Add-ClusterSharedVolume creates one.")
}

/// The name of a disk in the cluster: `Cluster Disk 1` and so on; for an unclustered disk, the name of its
/// LUN.
pub(crate) fn disk_name(world: &World, lun: LunId) -> Name {
    let clustered = world.name_in_cluster(lun);
    clustered.or_else(|| world.luns.get(lun).map(|lun| &lun.name)).cloned().unwrap_or_else(|| "?".into())
}

pub(crate) fn fault_target(
    world: &World,
    kind: FaultTargetKind,
    given: &str,
) -> Result<FaultTarget, ErrorRecord> {
    match kind {
        FaultTargetKind::Witness => {
            let all = witnesses(world);
            pick("target of this failure", given, all, "Its target is the Witness.")
        }
        FaultTargetKind::Drive => pick(
            "drive",
            given,
            world.drives().map(|it| (FaultTarget::Drive(it.id), it.id.serial_number().into())),
            "Get-LabDrive lists the serial numbers.",
        ),
        FaultTargetKind::Cluster => pick(
            "cluster",
            given,
            world.clusters.iter().map(|(id, it)| (FaultTarget::Cluster(id), it.name.clone())),
            "New-Cluster creates one.",
        ),
        FaultTargetKind::Site => site(world, given).map(FaultTarget::Site),
        FaultTargetKind::SiteLink => {
            let name = lab_view::record::target_name(world, FaultTarget::SiteLink).into();
            pick("link between sites", given, [(FaultTarget::SiteLink, name)].into_iter(), "")
        }
        FaultTargetKind::Array => array(world, given).map(FaultTarget::Array),
        FaultTargetKind::Host => host(world, given).map(FaultTarget::Host),
        FaultTargetKind::Vm => vm(world, given).map(FaultTarget::Vm),
        FaultTargetKind::Network => network(world, given).map(FaultTarget::Network),
        FaultTargetKind::Nic => {
            pick("network adapter", given, adapters(world), "Add-LabNic adds one.").map(FaultTarget::Nic)
        }
    }
}

pub(crate) fn fault_target_names(world: &World) -> Vec<Name> {
    let hosts = world.hosts.with_guests().values().map(|host| &host.name);
    let arrays = world.arrays.iter().filter(|it| !world.is_hidden_array(it.0)).map(|it| &it.1.name);
    let vms = world.vms.values().map(|vm| &vm.name);
    let networks = world.networks.iter().filter(|it| !world.is_carried(it.0)).map(|it| &it.1.name);
    let adapters = adapters(world)
        .filter(|it| world.is_physical(it.0) || world.vm_of(world.nics[it.0].host).is_some())
        .map(|it| it.1);
    hosts
        .chain(arrays)
        .chain(vms)
        .chain(networks)
        .chain(world.clusters.values().map(|cluster| &cluster.name))
        .chain(world.sites().iter().map(|site| &site.name))
        .cloned()
        .chain(adapters)
        .chain(world.drives().map(|it| it.id.serial_number().into()))
        .chain(witnesses(world).map(|(_, name)| name))
        .collect()
}

/// The witness of every cluster with its name as a fault's target: `Witness`, `GUEST1/Witness`.
fn witnesses(world: &World) -> impl Iterator<Item = (FaultTarget, Name)> {
    let clusters = [ClusterId::FIRST].into_iter().chain(world.clusters.ids().skip(1));
    clusters
        .map(FaultTarget::Witness)
        .map(|witness| (witness, lab_view::record::target_name(world, witness).into()))
}

/// Every network adapter with its name as a fault's target: `N1/Heartbeat`.
fn adapters(world: &World) -> impl Iterator<Item = (NicId, Name)> {
    world.nics.ids().map(|id| (id, lab_view::record::target_name(world, FaultTarget::Nic(id)).into()))
}

/// A version of Windows by its short name; the prefix `WS` is allowed.
pub(crate) fn windows_version(given: &str) -> Result<WindowsVersion, ErrorRecord> {
    let all = WindowsVersion::ALL.iter().map(|version| (*version, Name::from(version.short())));
    pick("version of Windows", given.trim_start_matches("WS"), all, "")
}

/// Finds the item with the given name, ignoring case.
pub(crate) fn pick<I: Copy>(
    what: &str,
    given: &str,
    all: impl Iterator<Item = (I, Name)>,
    when_none: &str,
) -> Result<I, ErrorRecord> {
    // Only this much is generic: the page loads one copy for each caller.
    let mut others = Vec::new();
    for (id, name) in all {
        if name.is(given) {
            return Ok(id);
        }
        others.push(name);
    }
    Err(unknown_name_error(what, given, &others, when_none))
}

fn unknown_name_error(what: &str, given: &str, known: &[Name], when_none: &str) -> ErrorRecord {
    unknown(what, given, &Vec::from_iter(known), when_none)
}

pub(crate) fn unknown(what: &str, given: &str, known: &[&Name], when_none: &str) -> ErrorRecord {
    let message = format!("There is no {what} named '{given}'.");
    let error = ErrorRecord::refusal(Category::ObjectNotFound, "NameNotFound", message);
    let error = match crate::absent::is_in_windows(what, given) {
        true => error.lacking(format!("The lab does not model the {what} '{given}'.")),
        false => error,
    };
    match nearest(given, known.iter().map(|name| name.as_str())) {
        Some(near) => error.hint(format!("Did you mean {near}?")),
        None if known.is_empty() => error.hint(format!("There is none yet. {when_none}").trim_end()),
        None => error.hint(format!("There is {}.", join_names(known))),
    }
}

/// A comma-separated list, shortened when long.
pub(crate) fn join_names<T: Display>(names: &[T]) -> String {
    let shown: Vec<String> = names.iter().take(MOST_LISTED).map(ToString::to_string).collect();
    match names.len().saturating_sub(MOST_LISTED) {
        0 => shown.join(", "),
        1 => format!("{}, {}", shown.join(", "), names[MOST_LISTED]),
        more => format!("{} and {more} more", shown.join(", ")),
    }
}
