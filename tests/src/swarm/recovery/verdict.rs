//! What must be true of a lab that was repaired and has had time.

use lab_cluster::{ClusterService, Database, Drain, Group, GroupKind, GroupState, Wanted, Witness};
use lab_units::{GroupId, HostId};
use lab_world::World;
use lab_world::service::ProcessState;
use lab_world::spaces::VolumeState;
use lab_world::state::{ClusterInfo, InstanceState, MigrationState, Power};

use super::Failure;

type Verdict = Result<(), Failure>;

fn require(holds: bool, what: &str, by: impl FnOnce() -> String) -> Verdict {
    if holds { Ok(()) } else { Err(Failure { what: what.into(), by: by() }) }
}

/// The history of the run that the verdict needs.
pub(super) struct History {
    /// The groups that failed during the last wait. A restart policy may have them start over and over.
    pub(super) failing: Vec<GroupId>,
    /// The groups that were left off with No Auto Start when they got a priority. That does not start them.
    pub(super) left_off: Vec<GroupId>,
}

pub(super) fn at_rest(world: &World, history: &History) -> Verdict {
    for (id, cluster) in world.clusters.iter() {
        cluster_at_rest(&world.about(Some(id)), cluster, history)?;
    }
    machines_at_rest(world, history)?;
    pool_at_rest(&world.about(world.spaces_cluster()))?;
    let mut instances = world.cloud.iter().flat_map(|cloud| &cloud.server.instances);
    instances.try_for_each(|it| require(!it.is_busy(), "every job of the cloud ends", || it.name.to_string()))
}

/// A pool is not judged if the run has taken a host with its drives out of the cluster.
fn pool_at_rest(world: &World) -> Verdict {
    let is_member = |host| {
        world.node_of(host).is_some() && world.hosts[host].service().is_some_and(ClusterService::is_quorate)
    };
    let is_whole = world.drives().all(|drive| !drive.is_pooled() || is_member(drive.host));
    let Some(spaces) = world.spaces().filter(|_| is_whole) else { return Ok(()) };
    // Nothing comes online on a paused node (facts: membership §6).
    let can_start = world.database().is_some_and(|it| it.nodes.values().any(|node| !node.paused));
    spaces.volumes.iter().filter(|it| !it.is_stopped && !spaces.has_lost_data(it)).try_for_each(|volume| {
        let state = spaces.volume_state(volume);
        let shared = world.csvs.values().find(|csv| Some(csv.lun) == world.lun_of_virtual_disk(&volume.name));
        let has_failed =
            shared.and_then(|csv| world.group(csv.group)).is_some_and(|it| it.state == GroupState::Failed);
        require(
            state != VolumeState::Ok || !has_failed || !can_start,
            "every healthy volume comes online",
            || volume.name.to_string(),
        )?;
        let answers = world.lun_of_virtual_disk(&volume.name).is_none_or(|lun| world.luns[lun].up);
        require(state == VolumeState::Ok && answers, "every volume becomes healthy", || {
            format!("{} is {state:?}", volume.name)
        })
    })
}

fn machines_at_rest(world: &World, history: &History) -> Verdict {
    for migration in world.migrations.values() {
        let has_ended = migration.state != MigrationState::Running;
        require(has_ended, "every migration ends", || world.vms[migration.vm].name.to_string())?;
    }
    for vm in world.vms.values() {
        require(vm.moving.is_none(), "every move of files ends", || vm.name.to_string())?;
    }
    for (id, host) in world.hosts.with_guests().iter() {
        let is_settled = matches!(host.power, Power::On | Power::Off) || world.is_paused(id);
        require(is_settled, "every start and shutdown ends", || {
            format!("{} is {:?}", host.name, host.power)
        })?;
        for (vm, instance) in host.instances.iter() {
            let is_retried = instance.state == InstanceState::Starting
                && world.vms[*vm].group.is_some_and(|it| history.failing.contains(&it));
            require(is_up(instance.state) || is_retried, "every VM runs or is off", || {
                format!("{} is {:?} on {}", world.vms[*vm].name, instance.state, host.name)
            })?;
        }
    }
    Ok(())
}

/// A VM stays paused permanently if an administrator has taken its disk away, or its volume is full.
fn is_up(state: InstanceState) -> bool {
    matches!(state, InstanceState::Running | InstanceState::Critical)
}

fn cluster_at_rest(world: &World, cluster: &ClusterInfo, history: &History) -> Verdict {
    let is_updating = cluster.updating.as_ref().is_some_and(|run| run.is_running());
    // A cluster that updates itself can end its run only on one of its nodes.
    let has_no_coordinator =
        cluster.updating_role.is_some() && world.node_hosts().all(|it| world.hosts[it].power == Power::Off);
    require(!is_updating || has_no_coordinator, "every updating run ends", || cluster.name.to_string())?;
    let Some(database) = world.database() else {
        return require(!can_form(world), "the cluster forms", || cluster.name.to_string());
    };
    nodes_at_rest(world, cluster, database)?;
    let is_done = world.is_stored_everywhere() && database.tasks.is_empty();
    require(is_done, "every order and change of votes ends", || {
        format!("{}: {:?}, votes before: {:?}", cluster.name, database.tasks, database.prior_votes)
    })?;
    records_agree(world, cluster, database)?;
    let is_retried =
        |id, group: &Group| group.state == GroupState::OnlinePending && history.failing.contains(id);
    let mut groups = database.groups.iter().filter(|(id, group)| !is_retried(*id, group));
    groups.try_for_each(|(id, group)| group_at_rest(world, database, *id, group, history))
}

fn records_agree(world: &World, cluster: &ClusterInfo, database: &Database) -> Verdict {
    for (id, name) in cluster.labels.iter() {
        let is_role = world.has_vms(*id) || world.service_of(*id).is_some();
        require(!is_role || database.groups.contains_key(id), "every role is in the database", || {
            name.to_string()
        })?;
    }
    for (lun, name) in cluster.disks.iter() {
        let is_there = world.group_of_disk(*lun).is_some() || database.witness == Some(Witness::Disk(*lun));
        require(is_there, "every cluster disk is in the database", || name.to_string())?;
    }
    for (id, group) in database.groups.iter() {
        let is_known = !matches!(group.kind, GroupKind::Csv(csv, _) if !world.csvs.contains(csv));
        require(is_known, "every volume in the database exists", || world.group_name(*id).to_string())?;
    }
    Ok(())
}

fn nodes_at_rest(world: &World, cluster: &ClusterInfo, database: &Database) -> Verdict {
    // A node that the run has cut off or saved for good never learns that it was evicted.
    let nodes = || {
        cluster
            .nodes
            .iter()
            .filter(|(node, host)| database.nodes.contains_key(*node) || !is_cut_off(world, **host))
    };
    require(
        database.nodes.keys().eq(nodes().map(|(node, _)| node)),
        "the database lists the nodes that exist",
        || format!("{} lists {:?}", cluster.name, database.all_nodes()),
    )?;
    let view = world.leading().and_then(ClusterService::view_epoch);
    for (node, host) in nodes() {
        let name = || world.host_name(*host).to_string();
        let service = world.hosts[*host].service();
        let is_member = service.is_some_and(|service| service.is_quorate() && service.view_epoch() == view);
        require(is_member || !can_join(world, *host), "every node joins", name)?;
        require(database.nodes[node].drain != Drain::InProgress, "every drain ends", name)?;
    }
    Ok(())
}

fn is_cut_off(world: &World, host: HostId) -> bool {
    let reaches = |other| other != host && world.cluster_networks().any(|it| world.path(host, other, it));
    let is_member = |other: &HostId| world.hosts[*other].service().is_some_and(ClusterService::is_quorate);
    world.is_paused(host) || world.is_converged() && !world.node_hosts().filter(is_member).any(reaches)
}

/// False if the run has left the node without what it needs: a VM to run in, a domain controller, or a network that it
/// shares with each other node.
fn can_join(world: &World, host: HostId) -> bool {
    let runs = |host: &HostId| world.hosts[*host].power == Power::On && !world.is_paused(*host);
    let reaches = |other: HostId| {
        let connects = |network| {
            if other == host {
                world.nic_on(host, network).is_some()
            } else {
                world.path(host, other, network)
            }
        };
        world.cluster_networks().any(connects)
    };
    let lacks_directory = !world.controllers.is_empty() && world.hosts[host].service().is_none();
    runs(&host) && !lacks_directory && world.node_hosts().filter(runs).all(reaches)
}

/// The votes may need a witness disk that an administrator has taken away, or a share that the cluster's account cannot
/// open until an administrator has repaired it. A cluster whose last voter was evicted starts only by force.
fn can_form(world: &World) -> bool {
    let mut databases = world.node_hosts().filter_map(|host| world.hosts[host].stored_database());
    let has_voter = databases.any(|database| database.nodes.values().any(|node| node.weight > 0));
    let reaches_witness = |host| match world.configured_witness() {
        Some(Witness::Disk(lun)) => world.reaches_lun(host, lun),
        Some(Witness::FileShare) => world.cluster().is_some_and(|cluster| !cluster.needs_repair),
        Some(Witness::Cloud) | None => true,
    };
    has_voter && world.node_hosts().all(|host| can_join(world, host) && reaches_witness(host))
}

fn group_at_rest(
    world: &World,
    database: &Database,
    id: GroupId,
    group: &Group,
    history: &History,
) -> Verdict {
    let by = || format!("{} is {:?} on {}", world.group_name(id), group.state, group.owner);
    require(database.nodes.contains_key(&group.owner), "every owner is a node", by)?;
    match group.state {
        GroupState::OnlinePending | GroupState::OfflinePending | GroupState::Moving => {
            require(false, "no role is pending", by)
        }
        GroupState::Online => {
            let runs = world.host_of(group.owner).is_some_and(|owner| runs_on(world, id, group, owner));
            require(runs, "every Online role runs on its owner", by)
        }
        GroupState::Offline => {
            let is_off = group.kind.vms().all(|vm| world.vm_instance(vm).is_none());
            require(is_off, "no Offline role runs", by)?;
            let has_reason = group.wanted == Wanted::Offline
                || group.waits.is_some()
                || group.priority == 0
                || history.left_off.contains(&id);
            require(has_reason, "every Offline role has a reason", by)
        }
        GroupState::Failed => Ok(()),
    }
}

fn runs_on(world: &World, id: GroupId, group: &Group, owner: HostId) -> bool {
    let is_here = |vm| world.vm_instance(vm).is_some_and(|(host, state)| host == owner && is_up(state));
    let its_part_runs = match &group.kind {
        GroupKind::Core => world.leading().is_some_and(|leader| leader.me() == group.owner),
        GroupKind::Disk(lun) => world.luns[*lun].mounted.contains(&owner),
        GroupKind::Csv(csv, _) => world.csvs.get(*csv).is_some_and(|csv| csv.coordinator == Some(owner)),
        GroupKind::Service(_) if world.is_updating_role(id) => true,
        GroupKind::Service(_) => world
            .service_of(id)
            .is_some_and(|(_, service)| service.processes.get(&owner) == Some(&ProcessState::Running)),
        GroupKind::Vm(..) | GroupKind::WithDisks { .. } => {
            group.kind.vms().all(|vm| group.kind.wants_off(vm) || is_here(vm))
        }
    };
    its_part_runs && world.hosts[owner].service().is_some_and(ClusterService::is_quorate)
}
