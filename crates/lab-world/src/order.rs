//! What the World knows of each order: whether the cluster accepts it, and whether it is given again after it was lost.

mod affinity;
mod arrangement;
mod groups;
mod nodes;

use std::mem::discriminant;

use lab_cluster::database::Group;
use lab_cluster::{BuiltInAction, Database, GroupKind, GroupState, Order, Property, Task, Witness};
use lab_units::{GroupId, Name, NodeId, WindowsVersion};

use crate::limits::admit_range;
use crate::refusal::{Quantity, Refusal};
use crate::version_checks::admit_in_cluster;
use crate::world::World;

impl World {
    /// Refuses settings for groups that are not roles: disks in Available Storage and shared volumes
    /// (facts: roles §1).
    fn admit_setting(&self, group: &Group) -> Result<(), Refusal> {
        match group.kind {
            GroupKind::Core | GroupKind::Vm(..) | GroupKind::WithDisks { .. } => Ok(()),
            GroupKind::Service(_) => Ok(()),
            GroupKind::Disk(_) | GroupKind::Csv(..) => Err(Refusal::NoSuchRole),
        }
    }

    pub(crate) fn admit_order(&self, order: &Order) -> Result<(), Refusal> {
        if self.cluster().is_none() {
            return Err(Refusal::NoCluster);
        }
        let database = self.database().ok_or(Refusal::ClusterNotAnswering)?;
        let role = |group: &GroupId| database.groups.get(group).ok_or(Refusal::NoSuchRole);
        match order {
            Order::Online(group) => self.admit_online(role(group)?, *group),
            Order::Offline(group) => self.admit_role_offline(role(group)?, *group),
            Order::Move { group, to, kind } => {
                self.admit_move(database, *group, *to, *kind)?;
                to.map_or(Ok(()), |to| self.admit_affinity(database, *group, to))
            }
            Order::MoveAlone { group, to, kind } => {
                admit_in_cluster(database.version, |rules| rules.affinity_rules)?;
                self.admit_move(database, *group, Some(*to), *kind)
            }
            Order::SetClasses(_, names) if !names.iter().all(Name::is_usable) => Err(Refusal::NameUnusable),
            Order::SetRule(name, change) => affinity::admit_rule(database, name, *change),
            Order::CancelMove(group) => match self.vms_of(*group).find_map(|vm| self.migration_of(vm)) {
                Some(_) => Ok(()),
                None if database.has_move(*group) && role(group)?.state == GroupState::Online => Ok(()),
                None => Err(Refusal::MigrationEnded),
            },
            Order::SetPriority(group, _) | Order::SetClasses(group, _) => self.admit_setting(role(group)?),
            Order::SetPreferred(group, nodes) => {
                role(group)?;
                self.admit_owners(database, nodes)
            }
            Order::SetPossible(group, nodes) => {
                let role = role(group)?;
                self.admit_owners(database, &nodes.iter().collect::<Vec<_>>())?;
                self.admit_possible(role, *group, *nodes)
            }
            Order::SetGroup(group, setting, value) => {
                let group = role(group)?;
                if setting.scope() != lab_cluster::policy::Scope::Resource {
                    self.admit_setting(group)?;
                }
                admit_value(database.version, *setting, *value)
            }
            Order::OnlineAlone(group) => {
                admit_in_cluster(database.version, |rules| rules.affinity_rules)?;
                self.admit_online(role(group)?, *group)
            }
            Order::ChangeSet(name, change) => self.admit_set(database, name, change),
            Order::ChangeDomain(change) => self.admit_domain(database, change),
            Order::RaiseLevel(version) => self.admit_raise_level(database, *version),
            Order::Fail { group, vm } => self.admit_fail(role(group)?, *group, *vm),
            Order::Pause { node, drain } => self.admit_pause(database, *node, *drain),
            Order::Drain { node, plan } => self.admit_drain(database, *node, *plan),
            Order::Resume(node) => admit_resume(database, *node),
            Order::ResumeAnd { node, failback: _ } => {
                admit_in_cluster(database.version, |rules| rules.drain)?;
                admit_resume(database, *node)
            }
            Order::ClearQuarantine(node) => match database.nodes.contains_key(node) {
                true if database.quarantined().contains(*node) => Ok(()),
                true => Err(Refusal::AlreadySo),
                false => Err(Refusal::Gone),
            },
            Order::Evict(node) => self.admit_evict(database, *node),
            Order::SetMigrationLimit(node, limit) => {
                admit_in_cluster(database.version, |rules| rules.queues_migrations)?;
                admit_range(*limit, 1, 1_000, Quantity::Migrations)?;
                database.nodes.get(node).map(|_| ()).ok_or(Refusal::Gone)
            }
            Order::SetQuorum { witness, disk_only } => {
                self.admit_quorum(database, *witness, *disk_only)?;
                self.admit_witness_change(database, *witness, *disk_only)
            }
            Order::BuiltIn(group, action) => self.admit_built_in(database, *group, *action),
            Order::StopWitness => self.admit_stop_witness(database),
            Order::SetNodeWeight(node, weight) => self.admit_weight(database, *node, *weight),
            Order::SetLowerPriority(node) => {
                admit_in_cluster(database.version, |rules| rules.tie_breaker)?;
                let gone = node.is_some_and(|node| !database.nodes.contains_key(&node));
                if gone { Err(Refusal::Gone) } else { Ok(()) }
            }
            Order::SetDynamicQuorum(dynamic) => {
                admit_in_cluster(database.version, |rules| rules.dynamic_quorum)?;
                self.admit_votes(&Database { dynamic_quorum: *dynamic, ..database.clone() })
            }
            Order::SetProperty(property, value) => admit_property(database.version, *property, *value),
            Order::AddGroup(..) | Order::RemoveGroup(_) | Order::ChangeKind(..) | Order::AddNode(_) => {
                Err(Refusal::OnlyByWizard)
            }
        }
    }
}

/// Refuses to resume a node that is not paused.
fn admit_resume(database: &Database, node: NodeId) -> Result<(), Refusal> {
    match database.nodes.get(&node) {
        Some(entry) if entry.paused => Ok(()),
        Some(_) => Err(Refusal::AlreadySo),
        None => Err(Refusal::Gone),
    }
}

/// Bounds and versions of common properties (facts: membership §1, §5).
fn admit_property(version: WindowsVersion, property: Property, value: u32) -> Result<(), Refusal> {
    let (low, high) = property.bounds_in(version);
    match property.takes(version, value) {
        true => Ok(()),
        false if version < property.since() => Err(Refusal::PropertyNotInThisVersion {
            property: property.name(),
            version,
            since: property.since(),
        }),
        false => Err(Refusal::PropertyOutOfBounds { property: property.name(), value, low, high }),
    }
}

fn admit_value(version: WindowsVersion, setting: lab_cluster::Setting, value: u32) -> Result<(), Refusal> {
    let (property, (low, high), since) = (setting.name(), setting.bounds(), setting.since());
    if version < since {
        return Err(Refusal::PropertyNotInThisVersion { property, version, since });
    }
    if setting.takes(value) {
        Ok(())
    } else {
        Err(Refusal::PropertyOutOfBounds { property, value, low, high })
    }
}

/// True if repeating one of these orders could undo the other.
pub(crate) fn orders_conflict(order: &Order, other: &Order) -> bool {
    if order.subject() != other.subject() {
        return false;
    }
    match order {
        Order::Pause { .. } | Order::Drain { .. } | Order::Resume(_) | Order::ResumeAnd { .. } => {
            matches!(
                other,
                Order::Pause { .. } | Order::Drain { .. } | Order::Resume(_) | Order::ResumeAnd { .. }
            )
        }
        Order::Online(_) | Order::OnlineAlone(_) | Order::Offline(_) | Order::StopWitness => {
            matches!(other, Order::Online(_) | Order::OnlineAlone(_) | Order::Offline(_) | Order::StopWitness)
        }
        Order::Move { .. } | Order::MoveAlone { .. } | Order::CancelMove(_) => {
            matches!(other, Order::Move { .. } | Order::MoveAlone { .. } | Order::CancelMove(_))
        }
        Order::SetProperty(key, _) => matches!(other, Order::SetProperty(same, _) if key == same),
        Order::SetGroup(_, key, _) => matches!(other, Order::SetGroup(_, same, _) if key == same),
        Order::BuiltIn(group, action) => {
            let moves = |action: &BuiltInAction| matches!(action, BuiltInAction::Move(_));
            matches!(other, Order::BuiltIn(same, its) if group == same && moves(action) == moves(its))
        }
        Order::SetRule(name, _) => matches!(other, Order::SetRule(same, _) if name == same),
        Order::ChangeSet(name, _) => matches!(other, Order::ChangeSet(same, _) if name == same),
        Order::SetNodeWeight(node, _) => matches!(other, Order::SetNodeWeight(same, _) if node == same),
        Order::SetMigrationLimit(node, _) => {
            matches!(other, Order::SetMigrationLimit(same, _) if node == same)
        }
        Order::AddGroup(..)
        | Order::RemoveGroup(_)
        | Order::ChangeKind(..)
        | Order::Fail { .. }
        | Order::SetPriority(..)
        | Order::SetPreferred(..)
        | Order::SetPossible(..)
        | Order::SetClasses(..)
        | Order::AddNode(_)
        | Order::Evict(_)
        | Order::ClearQuarantine(_)
        | Order::SetQuorum { .. }
        | Order::SetDynamicQuorum(_)
        | Order::SetLowerPriority(_)
        | Order::ChangeDomain(_)
        | Order::RaiseLevel(_) => discriminant(order) == discriminant(other),
    }
}

/// True if a lost order is given again even after a cold start, because the lab has recorded its result.
pub(crate) fn survives_cold_start(order: &Order) -> bool {
    matches!(
        order,
        Order::AddGroup(..) | Order::ChangeKind(..) | Order::RemoveGroup(_) | Order::SetQuorum { .. }
    )
}

/// True if a wizard's order makes an earlier one void.
pub(crate) fn replaces(order: &Order, earlier: &Order) -> bool {
    matches!(order, Order::ChangeKind(..) | Order::SetQuorum { .. }) && orders_conflict(order, earlier)
}

/// True if the database reflects a wizard's order. Other orders need no tracking.
pub(crate) fn is_done(database: &Database, order: &Order, open: &[Order]) -> bool {
    match order {
        Order::AddGroup(id, group) => {
            // The role that still has the disk gives it back with another order.
            let gives = |role: &GroupId, lun| {
                open.iter().any(|open| {
                    matches!(open, Order::ChangeKind(id, kind) if id == role && !kind.holds(lun))
                        || *open == Order::RemoveGroup(*role)
                })
            };
            // A witness disk comes to Available Storage when another witness has replaced it.
            let stays_witness = |lun| {
                let disk = Some(Witness::Disk(lun));
                let replaces =
                    |open: &Order| matches!(open, Order::SetQuorum { witness, .. } if *witness != disk);
                // An order that is repeated after a cold start is not open, but the cluster may have put it off.
                let will_replace =
                    |task: &Task| matches!(task, Task::Quorum { witness, .. } if *witness != disk);
                database.witness == disk
                    && !open.iter().any(replaces)
                    && !database.tasks.iter().any(will_replace)
            };
            let has = |lun| {
                let mut groups = database.groups.iter();
                groups.any(|(id, group)| group.kind.holds(lun) && !gives(id, lun)) || stays_witness(lun)
            };
            database.groups.contains_key(id) || group.kind.luns().any(has)
        }
        Order::ChangeKind(id, kind) => database.groups.get(id).is_none_or(|group| {
            // The VMs' desired states may have changed since the order.
            let holds = |kind: &GroupKind| (kind.luns().collect::<Vec<_>>(), kind.vms().collect::<Vec<_>>());
            group.kind == *kind || kind.has_vms() && holds(&group.kind) == holds(kind)
        }),
        Order::SetQuorum { witness, disk_only } => {
            (database.witness, database.disk_only) == (*witness, *disk_only)
        }
        Order::AddNode(node) => database.nodes.contains_key(node),
        Order::RemoveGroup(id) => !database.groups.contains_key(id),
        Order::OnlineAlone(_)
        | Order::ChangeSet(..)
        | Order::ChangeDomain(_)
        | Order::RaiseLevel(_)
        | Order::Online(_)
        | Order::Offline(_)
        | Order::StopWitness
        | Order::BuiltIn(..)
        | Order::Move { .. }
        | Order::CancelMove(_)
        | Order::SetPriority(..)
        | Order::SetPreferred(..)
        | Order::SetPossible(..)
        | Order::SetNodeWeight(..)
        | Order::SetDynamicQuorum(_)
        | Order::SetLowerPriority(_)
        | Order::SetProperty(..)
        | Order::Evict(_)
        | Order::Pause { .. }
        | Order::Resume(_)
        | Order::ResumeAnd { .. }
        | Order::Drain { .. }
        | Order::SetGroup(..)
        | Order::SetClasses(..)
        | Order::SetRule(..)
        | Order::MoveAlone { .. }
        | Order::Fail { .. }
        | Order::SetMigrationLimit(..)
        | Order::ClearQuarantine(_) => true,
    }
}
