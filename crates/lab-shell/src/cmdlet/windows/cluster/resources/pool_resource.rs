//! The pool of Storage Spaces Direct as a resource (facts: s2d V1, P5). Its state follows from the pool's quorum; the
//! cluster service of the lab has no group for it.

use lab_cluster::Database;
use lab_world::spaces::PoolState;

use super::resource::{Resource, find_resource};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::object_ref;
use crate::cmdlet::windows::guid::{GuidKind, cluster_guid};
use crate::cmdlet::windows::system::arguments::not_modelled;
use crate::types::enums;

pub(crate) const NAME: &str = "Cluster Pool 1";
pub(crate) const KIND: &str = "Storage Pool";

/// In Windows it has a hidden group, named by a GUID.
pub(crate) fn group_name(world: &World) -> String {
    cluster_guid(world, GuidKind::Group, u32::MAX)
}

pub(crate) fn resource(world: &World, database: &Database) -> Option<Resource> {
    let spaces = world
        .spaces()
        .filter(|it| it.pool.is_some() && world.spaces_cluster() == Some(world.cluster_id()))?;
    let (group, core) = database.core()?;
    Some(Resource {
        name: NAME.into(),
        state: if spaces.pool_state() == PoolState::NoQuorum { "Failed" } else { "Online" },
        owner_group: group_name(world).into(),
        owner: core.owner,
        kind: KIND,
        group,
        in_maintenance: false,
        index: 0,
    })
}

/// The hidden group, if that is its name. It has no settings.
pub(crate) fn group(world: &World, database: &Database, name: &str) -> Option<Object> {
    let pool = resource(world, database).filter(|it| it.owner_group.is(name))?;
    let group = Object::new("ClusterGroup")
        .with("Cluster", object_ref::cluster(world))
        .with("OwnerNode", object_ref::node(world, pool.owner))
        .with("State", enums::GROUP_STATE.value(pool.state))
        .with("Name", pool.owner_group.as_str())
        .with("Id", pool.owner_group.as_str());
    Some(group)
}

/// A resource whose group is to be changed. For the pool and the user manager, that would strike the core group.
pub(crate) fn find_with_group(
    world: &World,
    database: &Database,
    given: &str,
) -> Result<Resource, ErrorRecord> {
    let resource = find_resource(world, database, given)?;
    if resource.kind == KIND {
        let fact = format!("In the lab, {} only shows whether the pool has quorum.", resource.name);
        return Err(not_modelled(fact, "Omit this step: the pool stops and starts with the cluster."));
    }
    if resource.kind == crate::cmdlet::windows::cluster::roles::built_in::USER_MANAGER {
        let fact = format!("In the lab, {} can only be started, stopped and moved.", resource.name);
        return Err(not_modelled(fact, "Filter it out with Where-Object."));
    }
    Ok(resource)
}

/// True if this names the pool, and all its volumes were stopped. Stopping it too would change nothing for them.
pub(super) fn is_idle(world: &World, database: &Database, given: &str) -> bool {
    let mut volumes = world.csvs.values().filter_map(|csv| world.virtual_disk(csv.lun));
    resource(world, database).is_some_and(|it| it.name.is(given)) && volumes.all(|it| it.is_stopped)
}

/// Fails if the pool lacks quorum.
pub(super) fn check_quorum(world: &World) -> Result<(), ErrorRecord> {
    let Some(votes) = world.spaces().map(|it| it.votes()).filter(|it| it.present < it.needed) else {
        return Ok(());
    };
    let fact = format!(
        "The pool has no quorum: it has {} of {} votes, and needs {}.",
        votes.present, votes.total, votes.needed
    );
    Err(ErrorRecord::refusal(Category::InvalidOperation, "NoPoolQuorum", fact)
        .hint("Bring the missing nodes or drives back.")
        .rule("facts: s2d P5, 0xc0380035"))
}
