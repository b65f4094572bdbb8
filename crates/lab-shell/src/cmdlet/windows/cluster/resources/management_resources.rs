//! The resources that Windows adds to the core group by itself (facts: powershell §4). Here they only follow that group.

use lab_cluster::Database;

use super::resource::{Resource, state_word};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::system::arguments::not_modelled;

const QOS: &str = "Storage QoS Policy Manager";
const WMI: &str = "Virtual Machine Cluster WMI";
const HEALTH: &str = "Health Service";
pub(crate) const KINDS: [&str; 3] = [QOS, WMI, HEALTH];

pub(super) fn resources(world: &World, database: &Database) -> Vec<Resource> {
    // These resources arrived in the same version as Storage Spaces Direct.
    let Some((group, core)) = database.core().filter(|_| lab_cluster::tool_rules(database.version).shows_s2d)
    else {
        return Vec::new();
    };
    let mut hosts = database.nodes.keys().filter_map(|node| world.host_of(*node));
    let has_hyper_v = hosts.any(|host| world.hosts[host].features.contains(&Feature::HyperV));
    let has_spaces = world.spaces_cluster() == Some(world.cluster_id());
    [("Storage Qos Resource", QOS, true), (WMI, WMI, has_hyper_v), ("Health", HEALTH, has_spaces)]
        .into_iter()
        .filter(|(.., is_there)| *is_there)
        .map(|(name, kind, _)| Resource {
            name: name.into(),
            state: state_word(core.state),
            owner_group: world.group_name(group),
            owner: core.owner,
            kind,
            group,
            in_maintenance: false,
            index: 0,
        })
        .collect()
}

/// The resources that come with the performance history. The lab does not list them, because their group is uncertain.
pub(super) fn left_out(world: &World, database: &Database) -> Vec<Resource> {
    let health = resources(world, database).into_iter().find(|it| it.kind == HEALTH);
    let Some(health) = health else { return Vec::new() };
    [
        ("SDDC Management", "SDDC Management"),
        ("Cluster Virtual Disk (ClusterPerformanceHistory)", "Physical Disk"),
    ]
    .map(|(name, kind)| Resource { name: name.into(), kind, ..health.clone() })
    .into()
}

/// A resource that is to stop, fail or go. For one of these, that would strike the whole core group.
pub(crate) fn find_to_stop(world: &World, database: &Database, given: &str) -> Result<Resource, ErrorRecord> {
    let resource = super::pool_resource::find_with_group(world, database, given)?;
    if KINDS.contains(&resource.kind) {
        let fact = format!("In the lab, {} only mirrors the state of Cluster Group.", resource.name);
        return Err(not_modelled(fact, "Filter it out with Where-Object."));
    }
    Ok(resource)
}
