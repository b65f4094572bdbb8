//! Follows the log back from an event to the command behind it.

use lab_cluster::{ClusterEvent, GroupState, Order, VmFailure};
use lab_kernel::{EventId, Record, SimDuration, SimTime};
use lab_session::Session;
use lab_units::{GroupId, HostId, VmId};
use lab_view::record::cluster_of_reporter;
use lab_world::spaces::Event as Spaces;
use lab_world::upkeep::{Stage, UpkeepEvent};
use lab_world::{Command, Event, World};

use crate::action::{leads_to_updating_run, order_in, suspect};
use crate::chain::copies::spaces_event;
use crate::chain::main_chain;
use crate::{AT_ONCE, Cause};

/// An order waits at most this long for a change of membership to end (assumed).
const HELD: SimDuration = SimDuration::from_secs(30);

/// The root of the chain in the log, or the command that began it.
pub(crate) fn trace_root(session: &Session, event: EventId) -> Option<Cause> {
    let chain = main_chain(session.world(), session.log(), event);
    let mut main = chain.iter().copied();
    let root = main.clone().next_back()?;
    let moved = main.clone().find(|it| matches!(it.event, Event::MigrationStarted { .. }));
    let silent_order = |it| release_before(session, it).or_else(|| cancel_before(session, it));
    if let Some(order) = main.clone().find_map(silent_order) {
        return Some(Cause::of_command(session, order));
    }
    if let Some(earlier) =
        main.clone().find_map(|it| stall_before(session, it)).or_else(|| full_pool_before(session, root))
    {
        return Some(Cause::of_event(earlier));
    }
    let command = main
        .find_map(|record| {
            pending_move(session, record)
                .or_else(|| pending_stop(session, record))
                .or_else(|| step_of_run(session, record, moved.is_some_and(|it| it.id > record.id)))
        })
        .or_else(|| earlier_order(session, root, root.id == event))
        .or_else(|| command_at(session, root));
    Some(match command {
        Some(index) if has_own_description(&session.journal()[index].command) => {
            Cause::of_command(session, index)
        }
        _ => Cause { command, ..Cause::of_event(root) },
    })
}

/// Any other command is told by its first event. That of a cancelled move would be given as its own cause.
fn has_own_description(command: &Command) -> bool {
    suspect(command).is_some() || cancels_move(command)
}

fn cancels_move(command: &Command) -> bool {
    matches!(order_in(command), Some(Order::CancelMove(_)))
        || matches!(command.inner(), Command::CancelMigration(_))
}

/// True if the event reports a move that failed because someone cancelled it.
pub(super) fn is_cancelled_on_request(session: &Session, record: &Record<Event>) -> bool {
    matches!(
        record.event,
        Event::MigrationFailed { failure: VmFailure::Cancelled, .. }
            | Event::Cluster { note: ClusterEvent::MoveFailed { failure: VmFailure::Cancelled, .. }, .. }
    ) && trace_root(session, record.id)
        .and_then(|it| it.command)
        .is_some_and(|index| cancels_move(&session.journal()[index].command))
}

/// The order to cancel a move logs nothing, so the log blames whatever began the move, such as a drain.
fn cancel_before(session: &Session, record: &Record<Event>) -> Option<usize> {
    let Event::MigrationFailed { migration, failure: VmFailure::Cancelled } = record.event else {
        return None;
    };
    let world = session.world();
    let vm = world.migrations.get(migration)?.vm;
    let is_for_vm = |command: &Command| match (order_in(command), command.inner()) {
        (Some(Order::CancelMove(group)), _) => world.vms.get(vm).is_some_and(|it| it.group == Some(*group)),
        (_, Command::CancelMigration(id)) => *id == migration,
        _ => false,
    };
    let before = &session.journal()[..commands_before(session, record)];
    let index = before.iter().rposition(|it| is_for_vm(&it.command))?;
    (record.time.since(before[index].time) <= AT_ONCE).then_some(index)
}

/// A slow drive stalls some time after the last repair, so the log blames whatever began that repair.
fn stall_before<'a>(session: &'a Session, record: &Record<Event>) -> Option<&'a Record<Event>> {
    spaces_event(&record.event)?;
    let earlier = (0..=record.id.0).rev().map_while(|id| session.event(EventId(id)));
    let mut at_once = earlier.take_while(|it| it.time == record.time);
    at_once.find(|it| matches!(spaces_event(&it.event), Some(Spaces::Stalled(_))))
}

/// A guest that begins to write to a pool that is already full logs nothing about the pool.
fn full_pool_before<'a>(session: &'a Session, root: &Record<Event>) -> Option<&'a Record<Event>> {
    let Event::VmCritical { vm, critical: true, .. } = root.event else { return None };
    let world = lacking_blocks(session, vm, root.time)?;
    let mut earlier = (0..root.id.0).rev().map_while(|id| session.event(EventId(id)));
    earlier.find(|it| matches!(it.event, Event::PoolExhausted { array, .. } if world.pool_free(array).0 == 0))
}

/// The lab as it was after this moment, if the VM's writes found no room in it. Only a command makes room again.
pub(crate) fn lacking_blocks(session: &Session, vm: VmId, time: SimTime) -> Option<World> {
    session.world().luns.values().find(|it| it.thin)?;
    let next = session.journal()[..session.played()].iter().position(|it| it.time > time);
    let world = next.map_or_else(|| session.world().clone(), |it| session.before_command(it).model().clone());
    (world.vms.contains(vm) && world.is_out_of_blocks(vm)).then_some(world)
}

/// The command that was given just before an event without a cause.
fn command_at(session: &Session, root: &Record<Event>) -> Option<usize> {
    let played = &session.journal()[..session.played()];
    let near = (0..played.len()).rev().skip_while(|index| played[*index].time > root.time);
    let near =
        near.take_while(|index| root.cause.is_none() && root.time.since(played[*index].time) <= AT_ONCE);
    let mut before = near.skip_while(|index| session.before_command(*index).log().len() > root.id.0 as usize);
    let newest = before.next()?;
    // An order is logged when it reaches the leader, which may be after other commands of the same instant.
    let is_answer = matches!(root.event, Event::Cluster { .. }) && root.time > played[newest].time;
    let same_instant =
        [newest].into_iter().chain(before).take_while(|it| played[*it].time == played[newest].time);
    let mut orders = same_instant.filter(|it| is_answer && order_in(&played[*it].command).is_some());
    Some(orders.next().unwrap_or(newest))
}

/// No event leads from a node's turn back to its updating run, nor from a pause or resume that had to wait back to its order.
/// The other orders of an instant also follow from a pause in the log, so that one counts only if it `is_asked` about.
fn earlier_order(session: &Session, root: &Record<Event>, is_asked: bool) -> Option<usize> {
    match root.event {
        Event::Upkeep(UpkeepEvent::Updating(host, _)) => {
            newest_command(session, host, root, leads_to_updating_run)
        }
        Event::Cluster { host, note: ClusterEvent::NodePaused { node, paused } }
            if is_asked || root.cause.is_some() =>
        {
            let asks_for_it = |command: &Command| match order_in(command) {
                Some(Order::Pause { node: it, .. } | Order::Drain { node: it, .. }) => paused && *it == node,
                Some(Order::Resume(it) | Order::ResumeAnd { node: it, .. }) => !paused && *it == node,
                _ => false,
            };
            let is_answer = |it: &Event| matches!(*it, Event::Cluster { note: ClusterEvent::NodePaused { node: its, .. }, .. } if its == node);
            newest_command(session, host, root, asks_for_it).filter(|index| {
                root.time.since(session.journal()[*index].time) <= HELD
                    || !events_since(session, *index, root).any(is_answer)
            })
        }
        _ => None,
    }
}

/// An updating run restarts a node and brings its roles back, whatever it had to wait for before. It also moves roles
/// when it tries again or gives up, but the failure before has a cause of its own.
fn step_of_run(session: &Session, record: &Record<Event>, led_to_move: bool) -> Option<usize> {
    let Event::Upkeep(UpkeepEvent::Updating(_, stage)) = record.event else { return None };
    let is_routine = matches!(stage, Stage::Installing | Stage::Restarting | Stage::Resuming);
    (is_routine || led_to_move).then(|| earlier_order(session, record, false))?
}

/// An order to move a VM logs nothing. If it has to wait, the log blames what it waited for.
fn pending_move(session: &Session, record: &Record<Event>) -> Option<usize> {
    let Event::MigrationStarted { vm, from, .. } = record.event else { return None };
    let role = session.world().vms.get(vm)?.group?;
    let index = open_move(session, from, role, record)?;
    let is_start = |it: &Event| matches!(it, Event::MigrationStarted { vm: its, .. } if *its == vm);
    let waited = record.time.since(session.journal()[index].time);
    (waited <= HELD && !events_since(session, index, record).any(is_start)).then_some(index)
}

/// The order for the move whose failure this event reports, if the move was not the cluster's own idea.
pub(crate) fn order_of_failed_move(session: &Session, record: &Record<Event>) -> Option<usize> {
    let Event::Cluster { host, note: ClusterEvent::MoveFailed { group, .. } } = record.event else {
        return None;
    };
    open_move(session, host, group, record)
}

/// The newest order to move a role, if that move had not ended before this event.
fn open_move(session: &Session, host: HostId, role: GroupId, record: &Record<Event>) -> Option<usize> {
    let moves = |command: &Command| matches!(order_in(command), Some(Order::Move { group, .. } | Order::MoveAlone { group, .. }) if *group == role);
    let index = newest_command(session, host, record, moves)?;
    let is_end = |event: &Event| matches!(event, Event::Cluster { note: ClusterEvent::GroupOwner { group, .. } | ClusterEvent::MoveFailed { group, .. }, .. } if *group == role);
    (!events_since(session, index, record).any(is_end)).then_some(index)
}

/// The order that ends a quarantine logs nothing, but it is why the next start of the service succeeds.
fn release_before(session: &Session, record: &Record<Event>) -> Option<usize> {
    let Event::ServiceStarted(host) = record.event else { return None };
    let release = Order::ClearQuarantine(session.world().hosts.get(host)?.membership.as_ref()?.node);
    let index = newest_command(session, host, record, |it| order_in(it) == Some(&release))?;
    let has_joined = |it: &Event| matches!(it, Event::Cluster { host: its, note: ClusterEvent::ViewInstalled { .. } } if *its == host);
    let is_soon = record.time.since(session.journal()[index].time) <= HELD;
    (is_soon && !events_since(session, index, record).any(has_joined)).then_some(index)
}

/// The events between a command and a later event, the newest first.
fn events_since<'a>(
    session: &'a Session,
    command: usize,
    record: &Record<Event>,
) -> impl Iterator<Item = &'a Event> {
    let earlier = (0..record.id.0).rev().filter_map(|id| session.event(EventId(id)));
    earlier.take_while(move |it| it.time >= session.journal()[command].time).map(|it| &it.event)
}

/// The order to stop a cluster service logs nothing. Until the service ends, it explains why roles and the node leave.
fn pending_stop(session: &Session, record: &Record<Event>) -> Option<usize> {
    let (Event::MigrationStarted { from: host, .. }
    | Event::Cluster {
        host,
        note: ClusterEvent::Leaving(_) | ClusterEvent::GroupState { state: GroupState::OfflinePending, .. },
    }) = record.event
    else {
        return None;
    };
    // A single node that stops hands its roles over, and they may go offline for other reasons meanwhile.
    let is_role = matches!(record.event, Event::Cluster { note: ClusterEvent::GroupState { .. }, .. });
    let stops = |it: &Command| {
        *it.inner() == Command::StopCluster || !is_role && *it.inner() == Command::StopService(host)
    };
    let index = newest_command(session, host, record, stops)?;
    let is_over = events_since(session, index, record).any(|it| matches!(*it, Event::ServiceStarted(its) | Event::ServiceStopped { host: its, .. } if its == host));
    (!is_over).then_some(index)
}

/// The newest fitting command for the cluster of `host`, up to an event.
fn newest_command(
    session: &Session,
    host: HostId,
    record: &Record<Event>,
    fits: impl Fn(&Command) -> bool,
) -> Option<usize> {
    let world = session.world();
    let id = |cluster| world.about(cluster).cluster_id();
    let is_own = |it: &Command| id(world.cluster_named_by(it)) == id(cluster_of_reporter(world, host));
    let played = session.journal()[..session.played()].iter().enumerate();
    let mut fitting =
        played.filter(|(_, it)| fits(&it.command) && is_own(&it.command)).map(|(index, _)| index);
    fitting.rfind(|index| is_given_before(session, *index, record))
}

/// How many commands were given before an event.
pub(crate) fn commands_before(session: &Session, record: &Record<Event>) -> usize {
    Vec::from_iter(0..session.played()).partition_point(|index| is_given_before(session, *index, record))
}

/// A script that waits for an event gives its next command in the same instant.
fn is_given_before(session: &Session, command: usize, record: &Record<Event>) -> bool {
    let time = session.journal()[command].time;
    time < record.time
        || time == record.time && session.before_command(command).log().len() <= record.id.0 as usize
}
