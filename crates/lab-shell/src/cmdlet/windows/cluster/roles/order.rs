//! Submits orders to roles, waits for them and reports the result.

use std::fmt::Display;

use lab_cluster::{ClusterEvent, Database, Group, Order, VmFailure, Wait};
use lab_view::migration::failure_sentence;
use lab_view::roles::state_word;
use lab_world::Event;

use super::group::{given_roles, is_partly_off};
use crate::cmdlet::prelude::*;
use crate::cmdlet::target_cluster::focused_world;
use crate::cmdlet::windows::cluster::common::{database, group_owner, group_state, is_settled, node_name};
use crate::cmdlet::windows::cluster::{NO_MEMORY, lacks_memory};
use crate::cmdlet::windows::common::wait_limit;
use crate::mirror::show_why_hint;
use crate::windows_view::status::reason;

/// Longer than saving or copying the largest VM. After it, the cmdlet reports that the work continues.
const LIMIT: SimDuration = SimDuration::from_secs(4 * 3_600);

/// The role of `-Name`: its name as Windows writes it, and its groups.
pub(super) fn named_role(run: &Invocation<'_>) -> Result<(String, Vec<GroupId>), ErrorRecord> {
    let row = given_roles(run)(&run.word("Name"))?;
    Ok((row.name.to_string(), row.groups))
}

/// Submits an order to each group of a role, waits up to `-Wait` until each has reached its goal, and reports what went
/// wrong.
pub(crate) async fn order_and_wait(
    run: &mut Invocation<'_>,
    what: &str,
    groups: &[GroupId],
    order: impl Fn(GroupId) -> Order,
    reached: impl Fn(&World, GroupId) -> bool,
) -> Result<(), ErrorRecord> {
    let failures =
        LoggedFailures::from_now(run, groups.first().map_or(Goal::State, |group| Goal::of(&order(*group))));
    for &group in groups {
        run.submit(Command::Cluster(order(group)))?;
    }
    wait_for_groups(run, what, groups, failures, &reached).await
}

/// Like [`order_and_wait`], for a command that moves one group.
pub(crate) async fn move_and_wait(
    run: &mut Invocation<'_>,
    what: &str,
    (group, to): (GroupId, Option<NodeId>),
    command: Command,
    reached: impl Fn(&World, GroupId) -> bool,
) -> Result<(), ErrorRecord> {
    let failures = LoggedFailures::from_now(run, Goal::Owner(to));
    run.submit(command)?;
    wait_for_groups(run, what, &[group], failures, &reached).await
}

async fn wait_for_groups(
    run: &mut Invocation<'_>,
    what: &str,
    groups: &[GroupId],
    mut failures: LoggedFailures,
    reached: &dyn Fn(&World, GroupId) -> bool,
) -> Result<(), ErrorRecord> {
    let limit = wait_limit(run, LIMIT);
    let asked = run.target_cluster();
    let is_over = run
        .wait_until(limit, |session| {
            failures.read_log(session, groups);
            let world = &*focused_world(session, asked);
            let has_ended = |group: &GroupId| {
                reached(world, *group) || lacks_memory(world, *group) || is_at_rest(world, *group)
            };
            failures.moved.is_some()
                || world.database().is_none()
                || !world.orders_are_open() && groups.iter().all(has_ended)
        })
        .await?;
    database(run)?;
    if let Some(error) = failures.moved {
        return Err(error);
    }
    if let Some(group) =
        groups.iter().find(|group| lacks_memory(run.world(), **group) && !reached(run.world(), **group))
    {
        return Err(group_failed(run.world(), *group, Some(NO_MEMORY)).rule("facts: roles §4"));
    }
    let failed = groups.iter().find(|group| group_state(run.world(), **group) == Some(GroupState::Failed));
    match failed {
        Some(group) => {
            return Err(failures.failed.unwrap_or_else(|| group_failed(run.world(), *group, None)));
        }
        None if !is_over && !limit.is_zero() && run.waits() => {
            let span = lab_view::text::span(limit);
            run.warn(format!("{what} has not finished after {span}. It continues as simulated time passes."));
        }
        None if is_over && run.waits() => {
            let world = run.world();
            let has_missed =
                |group: &&GroupId| !reached(world, **group) || failures.goal.is_missed(world, **group);
            return groups
                .iter()
                .find(has_missed)
                .map_or(Ok(()), |group| Err(goal_missed(world, what, *group)));
        }
        None => (),
    }
    Ok(())
}

/// True if the cluster has nothing more to do for a group, so that waiting would change nothing.
fn is_at_rest(world: &World, id: GroupId) -> bool {
    let is_busy = |database: &Database| {
        let is_pending = |group: &Group| {
            !is_settled(group.state) || matches!(group.waits, Some(Wait::Memory | Wait::Provider))
        };
        let mut concerned = database.affinity.companions(id).into_iter().chain([id]);
        concerned.any(|id| database.has_move(id) || database.groups.get(&id).is_some_and(is_pending))
    };
    !world.database().is_some_and(is_busy) && world.is_stored_everywhere() && !world.awaits_witness()
}

/// What an order is to change.
#[derive(Clone, Copy)]
enum Goal {
    State,
    /// The owner: to this node, or to any other.
    Owner(Option<NodeId>),
}

impl Goal {
    fn of(order: &Order) -> Self {
        match order {
            Order::Move { to, .. } => Self::Owner(*to),
            Order::MoveAlone { to, .. } => Self::Owner(Some(*to)),
            _ => Self::State,
        }
    }

    /// True if the group has ended up on another node than the one it was sent to.
    fn is_missed(self, world: &World, group: GroupId) -> bool {
        matches!(self, Self::Owner(Some(to)) if group_owner(world, group) != Some(to))
    }
}

/// The errors that the cluster has logged for some groups since an order was given.
struct LoggedFailures {
    goal: Goal,
    next: usize,
    moved: Option<ErrorRecord>,
    failed: Option<ErrorRecord>,
}

impl LoggedFailures {
    fn from_now(run: &mut Invocation<'_>, goal: Goal) -> Self {
        Self { goal, next: run.session().log().len(), moved: None, failed: None }
    }

    fn read_log(&mut self, session: &Session, groups: &[GroupId]) {
        let is_move = matches!(self.goal, Goal::Owner(_));
        for record in session.log().iter_from(self.next) {
            match &record.event {
                Event::Cluster { note: ClusterEvent::MoveFailed { group, to, failure }, .. }
                    if groups.contains(group) =>
                {
                    let world = &session.world().about(session.world().cluster_of_group(*group));
                    self.moved = Some(move_failed(world, *group, node_name(world, *to), *failure));
                }
                // A source that has died reports nothing to its cluster.
                Event::MigrationFailed { migration, failure: failure @ VmFailure::SourceLost } if is_move => {
                    let (world, migration) = (session.world(), &session.world().migrations[*migration]);
                    if let Some(group) = world.vms[migration.vm].group.filter(|group| groups.contains(group))
                    {
                        self.moved = Some(move_failed(world, group, world.host_name(migration.to), *failure));
                    }
                }
                // The role may fail over at once, so its state need never show the failure.
                Event::Cluster { note: ClusterEvent::GroupFailed { group, failure }, .. }
                    if is_move && groups.contains(group) =>
                {
                    let why = failure.map_or("it failed during the move.", |it| {
                        failure_reason(session.world(), *group, it)
                    });
                    self.moved = Some(group_failed(session.world(), *group, Some(why)));
                }
                Event::Cluster { note: ClusterEvent::GroupFailed { group, failure }, .. }
                    if groups.contains(group) =>
                {
                    let why = failure.map(|it| failure_reason(session.world(), *group, it));
                    self.failed = Some(group_failed(session.world(), *group, why));
                }
                Event::Cluster { note: ClusterEvent::AntiAffinityConflict(group), .. }
                    if groups.contains(group) =>
                {
                    let message = lab_view::events::sentence(session.world(), &record.event);
                    let error = ErrorRecord::refusal(Category::InvalidOperation, "AffinityConflict", message);
                    self.moved = Some(
                        error
                            .hint("Start another node, or stop the other role.")
                            .rule("facts: roles §6, 1639"),
                    );
                }
                _ => (),
            }
        }
        self.next = session.log().len();
    }
}

/// The sentences of failures speak of VMs, which a disk or a service does not have.
fn failure_reason(world: &World, group: GroupId, failure: VmFailure) -> &'static str {
    match failure {
        VmFailure::NoStorage if !world.has_vms(group) => "the node cannot use the disk.",
        _ => failure_sentence(failure),
    }
}

fn move_failed(world: &World, group: GroupId, node: impl Display, failure: VmFailure) -> ErrorRecord {
    let role = world.group_name(group);
    let message = format!("{role} was not moved to {node}: {}", failure_sentence(failure));
    let stays = match failure {
        VmFailure::SourceLost | VmFailure::SourceLeft | VmFailure::NotRunning => String::new(),
        _ => format!("{role} stays where it was. "),
    };
    ErrorRecord::refusal(Category::InvalidOperation, "MoveFailed", message)
        .on_windows(format!(
            "An error occurred while moving the clustered role '{role}'. {}",
            reason(failure)
        ))
        .hint(format!("{stays}{}", show_why_hint(role.as_str())))
        .rule("facts: migration §7, 21502")
}

/// The cluster has come to rest without reaching the goal, and has logged no failure.
fn goal_missed(world: &World, what: &str, group: GroupId) -> ErrorRecord {
    let role = world.group_name(group);
    let now = world.group(group).map_or_else(
        || "no longer in the cluster".into(),
        |it| {
            format!(
                "{} on {}",
                if is_partly_off(world, group) { "PartialOnline" } else { state_word(it.state) },
                node_name(world, it.owner)
            )
        },
    );
    let message = format!("{what} did not succeed: {role} is {now}.");
    ErrorRecord::refusal(Category::InvalidOperation, "OrderNotCarriedOut", message)
        .hint(show_why_hint(role.as_str()))
}

fn group_failed(world: &World, group: GroupId, why: Option<&str>) -> ErrorRecord {
    let role = world.group_name(group);
    let is_stopping = world.group(group).is_some_and(|it| it.wanted == lab_cluster::Wanted::Offline);
    let what = if is_stopping { "did not stop cleanly" } else { "could not be brought online" };
    let message = format!("{role} {what}: {}", why.unwrap_or("no node could run it."));
    ErrorRecord::refusal(Category::InvalidOperation, "GroupFailed", message)
        .on_windows(format!("The clustered role '{role}' {what}. The cluster resource failed."))
        .hint(show_why_hint(role.as_str()))
        .rule("facts: roles §2, 1069")
}
