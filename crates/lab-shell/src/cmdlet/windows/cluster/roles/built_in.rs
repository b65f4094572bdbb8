//! The groups in which the lab runs nothing: an empty Available Storage, and User Manager Group (facts: roles §1).

use lab_cluster::{BuiltIn, BuiltInAction, CORE_GROUP, Database, Order, Wanted};

use super::group::given_roles;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{GroupRow, database};
use crate::cmdlet::windows::cluster::nodes::drain::PROPAGATION_LIMIT;
use crate::cmdlet::windows::cluster::resources::resource::Resource;
use crate::cmdlet::windows::common::wait;

/// The name and the type of the resource of User Manager Group.
pub(crate) const USER_MANAGER: &str = "User Manager";
const USER_MANAGER_GROUP_TYPE: &str = "UserManager";

pub(crate) fn user_manager_row(database: &Database) -> Option<GroupRow> {
    let group = database.built_in(BuiltIn::UserManager)?;
    Some(GroupRow {
        name: BuiltIn::UserManager.name().into(),
        groups: Vec::new(),
        owner: Some(group.owner),
        state: if group.wanted == Wanted::Online { "Online" } else { "Offline" },
        kind: USER_MANAGER_GROUP_TYPE,
    })
}

pub(crate) fn user_manager_resource(database: &Database) -> Option<Resource> {
    let row = user_manager_row(database)?;
    Some(Resource {
        name: USER_MANAGER.into(),
        state: row.state,
        owner_group: row.name,
        owner: row.owner?,
        kind: USER_MANAGER,
        group: CORE_GROUP,
        in_maintenance: false,
        index: 0,
    })
}

/// The role of `-Name`, if it is one of these.
pub(super) fn named(run: &Invocation<'_>) -> Result<Option<BuiltIn>, ErrorRecord> {
    let row = given_roles(run)(&run.word("Name"))?;
    let group =
        if row.kind == USER_MANAGER_GROUP_TYPE { BuiltIn::UserManager } else { BuiltIn::AvailableStorage };
    Ok(row.groups.is_empty().then_some(group))
}

/// Gives the order unless the group is so already, and waits until every member knows of it.
pub(crate) async fn act(
    run: &mut Invocation<'_>,
    group: BuiltIn,
    action: BuiltInAction,
) -> Result<(), ErrorRecord> {
    submit_if_changed(run, Command::Cluster(Order::BuiltIn(group, action)))?;
    wait(run, PROPAGATION_LIMIT, "The change", World::is_stored_everywhere).await
}

/// Moves the group to this node, or else to the first other node that is up.
pub(super) async fn move_to(
    run: &mut Invocation<'_>,
    group: BuiltIn,
    to: Option<NodeId>,
) -> Result<(), ErrorRecord> {
    let takes_it = |node: &NodeId| {
        run.admit(&Command::Cluster(Order::BuiltIn(group, BuiltInAction::Move(*node)))).is_ok()
    };
    let to = to.or(database(run)?.all_nodes().iter().find(takes_it)).ok_or_else(|| {
        let message = format!("{} was not moved: no other node is up.", group.name());
        ErrorRecord::refusal(Category::InvalidOperation, "MoveFailed", message)
            .hint("Start or resume another node.")
    })?;
    act(run, group, BuiltInAction::Move(to)).await
}
