//! Roles that have failed, and VMs that cannot fail over.

use std::collections::BTreeSet;

use super::{Cluster, Field, Kind, Problem, RESUME_FIRST, Workload};
use crate::inventory::roles::{is_address, role_of_resource};

const EVENTS: &str = "Look for event 1069 (for a network name also 1207) in the owner's System log, and for the reason in its cluster.log.";
const VOLUME_FIRST: &str = "Bring its volume online first. If the role stays failed, run Start-ClusterGroup.";

/// A role that is Offline may be so on purpose, unlike the core group.
pub(super) fn failed_roles(cluster: &Cluster<'_>) -> Vec<Problem> {
    let core = cluster.inventory.core_group();
    let (roles, down) = (role_names(cluster), cluster.nodes_without_successor());
    let without_volume = roles_without_volume(cluster);
    cluster.check_each(Kind::Group, |group| {
        let (name, is_core) = (group.text("name"), core == Some(group));
        let (what, advice) = match group.text("state") {
            "Failed" if down.contains(group.text("owner")) => ("has failed", RESUME_FIRST),
            "Failed" if without_volume.contains(name) => ("has failed", VOLUME_FIRST),
            "Failed" => ("has failed", EVENTS),
            "PartialOnline" if is_core || roles.contains(name) => {
                ("is only partly online", "Get-ClusterResource shows which resource is not online.")
            }
            "Offline" if is_core => {
                ("is offline, so the cluster's name does not answer", "Start it with Start-ClusterGroup.")
            }
            _ => return None,
        };
        let kind = if roles.contains(name) { "role" } else { "group" };
        Some(Problem::new(format!("The {kind} {name} {what}."), advice, [group.field("state")]))
    })
}

/// The roles of the VMs that have files on a volume that is not online.
fn roles_without_volume<'a>(cluster: &Cluster<'a>) -> BTreeSet<&'a str> {
    let folder = |path: &str| format!("{}\\", path.trim_end_matches('\\').to_lowercase());
    let lost =
        cluster.inventory.of(Kind::Volume).filter(|it| matches!(it.text("state"), "Failed" | "Offline"));
    let lost = Vec::from_iter(lost.map(|it| it.text("path")).filter(|it| !it.is_empty()).map(folder));
    let role = |workload: &Workload<'a>| {
        let (role, mut paths) = (workload.role?, workload.paths().map(|it| folder(it.0)));
        paths.any(|path| lost.iter().any(|it| path.starts_with(it))).then(|| role.text("name"))
    };
    cluster.workloads.iter().filter_map(role).collect()
}

/// Without those of a role that has failed for want of a node or a volume.
pub(super) fn failed_resources(cluster: &Cluster<'_>) -> Vec<Problem> {
    let witness = cluster.inventory.witness_resource();
    let (down, without_volume) = (cluster.nodes_without_successor(), roles_without_volume(cluster));
    let failed = cluster.inventory.of(Kind::Group).filter(|it| it.text("state") == "Failed");
    let stranded: BTreeSet<_> = failed
        .filter(|it| down.contains(it.text("owner")) || without_volume.contains(it.text("name")))
        .map(|it| it.text("name"))
        .collect();
    cluster.check_each(Kind::Resource, |resource| {
        let is_told = witness == Some(resource) || stranded.contains(resource.text("group"));
        (resource.text("state") == "Failed" && !is_told).then(|| {
            let group = resource.field("group").map(|it| format!(" in {}", it.value)).unwrap_or_default();
            Problem::new(
                format!("The resource {}{group} has failed.", resource.text("name")),
                EVENTS,
                [resource.field("state")],
            )
        })
    })
}

pub(super) fn critical_vms(cluster: &Cluster<'_>) -> Vec<Problem> {
    cluster.check_each(Kind::Vm, |vm| {
        let state = Some(vm.text("state")).filter(|state| state.ends_with("Critical"))?;
        let advice = "Check that its storage is reachable and has free space.";
        Some(Problem::new(format!("The VM {} is {state}.", vm.text("name")), advice, [vm.field("state")]))
    })
}

pub(super) fn local_files(cluster: &Cluster<'_>) -> Vec<Problem> {
    let problem = |workload: &Workload<'_>| {
        let (path, field) = workload.local_path()?;
        let what = match &*field.name {
            "path" => "its configuration in",
            "checkpointPath" => "its checkpoints in",
            _ => "a disk at",
        };
        let sentence = format!(
            "{} has {what} {path}, which is not on a shared volume. It may not start on another node.",
            workload.name()
        );
        Some(Problem::new(
            sentence,
            "Move the files with Move-VMStorage, unless that drive is a cluster disk in the VM's role.",
            [Some(field)],
        ))
    };
    cluster.clustered().filter_map(problem).collect()
}

pub(super) fn single_owners(cluster: &Cluster<'_>) -> Vec<Problem> {
    if cluster.has_one_node() {
        return Vec::new();
    }
    let problem = |name: &str, owner: &str, field: &Field| {
        let sentence =
            format!("{owner} is the only possible owner of {name}, which therefore cannot fail over.");
        Problem::new(
            sentence,
            "Allow more nodes with Set-ClusterOwnerNode. For an availability group, change its failover mode instead.",
            [Some(field)],
        )
    };
    let of_roles = cluster.workloads.iter().filter_map(|workload| {
        let (owners, field) = workload.possible_owners.as_ref()?;
        (owners.len() == 1).then(|| problem(workload.name(), owners[0], field))
    });
    let roles = role_names(cluster);
    let of_others = cluster.inventory.rows.iter().filter_map(|row| {
        let field = row.field("possibleOwners").filter(|it| !it.is_cut)?;
        let [owner] = row.list("possibleOwners") else { return None };
        (!roles.contains(role_of_resource(row)) && !is_address(row))
            .then(|| problem(row.text("name"), owner, field))
    });
    of_roles.chain(of_others).collect()
}

/// A running role that a failover would leave off (roles.md V4).
pub(super) fn no_auto_start(cluster: &Cluster<'_>) -> Vec<Problem> {
    let problem = |workload: &Workload<'_>| {
        let role = workload.role.filter(|it| it.text("state") == "Online")?;
        (role.number("priority")? == 0).then(|| {
            Problem::new(
                format!(
                    "{} has the priority No Auto Start, so it stays off after a failover.",
                    workload.name()
                ),
                "Unless something else is meant to start it, set its Priority to 2000 (Medium).",
                [role.field("priority")],
            )
        })
    };
    cluster.workloads.iter().filter_map(problem).collect()
}

pub(super) fn unclustered_vms(cluster: &Cluster<'_>) -> Vec<Problem> {
    let owners = cluster.workloads.iter().filter(|it| it.is_clustered() == Some(true)).map(Workload::host);
    let nodes: BTreeSet<String> =
        cluster.nodes.iter().map(|it| it.text("name")).chain(owners).map(str::to_lowercase).collect();
    cluster.check_each(Kind::Vm, |vm| {
        let is_exposed = !vm.truth("clustered")?
            && vm.text("state") == "Running"
            && nodes.contains(&vm.text("host").to_lowercase());
        is_exposed.then(|| {
            let sentence =
                format!("The VM {} is not a role of the cluster, so it does not fail over.", vm.text("name"));
            Problem::new(
                sentence,
                "To make it highly available, run Add-ClusterVirtualMachineRole.",
                [vm.field("clustered")],
            )
        })
    })
}

pub(super) fn no_drain(cluster: &Cluster<'_>) -> Vec<Problem> {
    cluster.check_each(Kind::Cluster, |row| {
        let sentence = "DrainOnShutdown is 0, so shutting a node down interrupts its VMs.";
        (row.number("DrainOnShutdown")? == 0)
            .then(|| Problem::new(sentence.into(), "Set it to 1.", [row.field("DrainOnShutdown")]))
    })
}

fn role_names<'a>(cluster: &Cluster<'a>) -> BTreeSet<&'a str> {
    cluster.workloads.iter().filter_map(|it| Some(it.role?.text("name"))).collect()
}
