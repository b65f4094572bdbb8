//! Why roles stayed on a node that was drained or left, or why a VM was not moved live.

use std::collections::BTreeSet;

use lab_cluster::{
    CORE_GROUP, ClusterEvent, Criterion, Drain, MoveKind, Occasion, Placement, Property, Verdict,
};
use lab_kernel::{Engine, Record, SimDuration, SimTime};
use lab_session::Session;
use lab_units::{GroupId, NodeId, VmId};
use lab_view::availability::Reason;
use lab_view::events::{cluster_event_of, cluster_of, sentence};
use lab_view::record::node_name;
use lab_view::text::listed;
use lab_view::weak_point::Service;
use lab_world::{Command, Event, World};

use crate::chain::Step;
use crate::obstacle;
use crate::render::obstacle_sentences;
use crate::{AT_ONCE, Answer, Impact, State};

/// The longest wait for another node to take the lead.
const NEW_LEADER: SimDuration = SimDuration::from_secs(30);

/// Further roles are only counted.
const MAX_EXPLAINED: usize = 5;

/// If these steps lead to a failed drain, says what held its roles back.
pub(super) fn failure_sentence(session: &Session, steps: &[Step]) -> Option<String> {
    let mut all = describe_obstacles(session, steps);
    if all.len() > MAX_EXPLAINED {
        let others = all.split_off(MAX_EXPLAINED).len();
        all.push(format!("{} could not be moved either.", lab_text::counted(others, "more role")));
    }
    (!all.is_empty()).then(|| format!("The drain failed because {}", all.join(" ")))
}

/// If a drain or a shutdown saved a VM, names the settings that decided it (facts: maintenance D3).
pub(super) fn quick_move_sentence(session: &Session, answer: &Answer) -> Option<String> {
    let mut records = answer.steps.iter().filter_map(|step| session.event(step.event.id));
    let is_shutdown = |it: &Record<Event>| matches!(it.event, Event::HostShuttingDown(_));
    let drain = records.find(|it| {
        is_shutdown(it)
            || matches!(cluster_event(it), Some(ClusterEvent::NodeDrain { drain: Drain::InProgress, .. }))
    })?;
    // The steps may also have the save of a VM that went first.
    let is_other =
        |vm| matches!(&answer.impact.outage, Some(Impact { who: Service::Vm(own), .. }) if *own != vm);
    let vm = records.find_map(|it| match it.event {
        Event::VmSaving(vm) if !is_other(vm) => Some(vm),
        _ => None,
    })?;
    // The last node saves its VMs because nobody can take them.
    let mut moves = records.filter(|it| matches!(cluster_event(it), Some(ClusterEvent::GroupOwner { .. })));
    if is_shutdown(drain) && moves.next().is_none() {
        return None;
    }
    let past = lab_at(session, drain);
    let vm = saved_server(session, drain, answer).unwrap_or(vm);
    let world = past.model().about(past.model().cluster_of_vm(vm));
    let (database, vm) = (world.database()?, world.vms.get(vm)?);
    let role = database.groups.get(&vm.group?)?;
    let (priority, threshold) = (role.priority, database.properties.get(Property::MoveTypeThreshold));
    let is_low = role.policy.default_move().is_none() && database.drain_move_kind(role) != MoveKind::Live;
    let may_move_live = role.policy.default_move().is_none_or(|kind| kind == MoveKind::Live);
    let is_undrained = is_shutdown(drain) && !database.drains_on_shutdown();
    let reasons = [
        is_undrained.then(|| "DrainOnShutdown is 0".to_owned()),
        (!may_move_live).then(|| "its DefaultMoveType rules that out".to_owned()),
        is_low.then(|| format!("its priority of {priority} is below the MoveTypeThreshold of {threshold}")),
    ];
    let reasons = Vec::from_iter(reasons.into_iter().flatten()).join(" and ");
    let could_drain = !is_shutdown(drain) || lab_cluster::rules(database.version).drain_on_shutdown;
    (could_drain && !reasons.is_empty())
        .then(|| format!("{} was not moved live, because {reasons}.", vm.name))
}

/// A sentence for each role that could not move.
fn describe_obstacles(session: &Session, steps: &[Step]) -> Vec<String> {
    let failure = steps.iter().rev().filter_map(|step| session.event(step.event.id)).find_map(|record| {
        match cluster_event(record)? {
            ClusterEvent::NodeDrain { node, drain: Drain::Failed }
            | ClusterEvent::DrainMoveFailed { node, .. } => Some((record, *node)),
            _ => None,
        }
    });
    let Some((end, node)) = failure else { return Vec::new() };
    let (mut past, events) = (lab_at(session, end), events_of_drain(session, end, node));
    let cluster = cluster_of(session.world(), &end.event);
    // The core group leaves as the drain ends, and for a moment no node leads.
    let is_led =
        |world: &World| world.leading().is_some_and(|it| it.placement(CORE_GROUP, Occasion::Leave).is_some());
    while !is_led(&past.model().about(cluster)) && past.now() < end.time + NEW_LEADER {
        past.advance_to(past.now() + AT_ONCE, u64::MAX);
    }
    let world = &past.model().about(cluster);
    let stuck = events.iter().rev().filter_map(|record| match cluster_event(record)? {
        ClusterEvent::DrainMoveFailed { group, node: its } if *its == node => Some(*group),
        _ => None,
    });
    let mut told = BTreeSet::new();
    let obstacle = |group| {
        let attempt = events.iter().find(
            |it| matches!(cluster_event(it), Some(ClusterEvent::MoveFailed { group: its, .. } | ClusterEvent::GroupFailed { group: its, .. }) if *its == group),
        );
        let Some(attempt) = attempt else { return why_no_node(world, group, node) };
        let in_network = obstacle_sentences(world, &obstacle::behind(session, attempt, []))
            .filter(|it| told.insert(it.clone()));
        Some(sentence(world, &attempt.event) + &in_network.map(|it| format!(" {it}")).unwrap_or_default())
    };
    let mut seen = BTreeSet::new();
    stuck.filter(|group| seen.insert(*group)).filter_map(obstacle).collect()
}

fn cluster_event(record: &Record<Event>) -> Option<&ClusterEvent> {
    cluster_event_of(&record.event)
}

/// The events of the cluster from `end` back to the start of the drain.
pub(super) fn events_of_drain<'a>(
    session: &'a Session,
    end: &Record<Event>,
    node: NodeId,
) -> Vec<&'a Record<Event>> {
    let cluster = |record: &Record<Event>| cluster_of(session.world(), &record.event);
    let start = ClusterEvent::NodeDrain { node, drain: Drain::InProgress };
    let earlier = session.log().iter().rev().filter(|it| it.id <= end.id && cluster(it) == cluster(end));
    earlier.take_while(|it| cluster_event(it) != Some(&start)).collect()
}

/// The lab just after an event. A script may have removed the obstacle in the same instant.
fn lab_at(session: &Session, record: &Record<Event>) -> Engine<World> {
    let at_once = (0..session.played()).filter(|index| session.journal()[*index].time == record.time);
    let mut labs = at_once.map(|index| session.before_command(index));
    labs.find(|lab| lab.log().len() > record.id.0 as usize).unwrap_or_else(|| {
        let mut past = session.clone();
        past.seek(record.time);
        past.fork()
    })
}

/// Of several guests that were saved, the one that ran the service. The steps may lead to another.
fn saved_server(session: &Session, drain: &Record<Event>, answer: &Answer) -> Option<VmId> {
    let outage = answer.impact.outage.as_ref()?;
    let Service::Application(id) = outage.who else { return None };
    let mut before = session.clone();
    before
        .seek(SimTime::ZERO + outage.from().since(SimTime::ZERO).saturating_sub(SimDuration::from_millis(1)));
    let past = before.world();
    let servers =
        Vec::from_iter(past.serving(past.services.get(id)?).into_iter().filter_map(|it| past.vm_of(it)));
    let events = session.log().iter_from(drain.id.0 as usize).take_while(|it| it.time <= outage.from());
    let saved = events.filter_map(|it| if let Event::VmSaving(vm) = it.event { Some(vm) } else { None });
    saved.filter(|vm| servers.contains(vm)).last()
}

/// If a VM was down because no other node could take it, says what ruled them out.
pub(super) fn no_owner_sentence(session: &Session, answer: &Answer) -> Option<String> {
    let mut commands = answer.causes.iter().filter_map(|it| session.journal().get(it.command?));
    let outage = answer
        .impact
        .outage
        .as_ref()
        .filter(|_| !commands.any(|it| *it.command.inner() == Command::StopCluster))?;
    let Service::Vm(vm) = outage.who else { return None };
    let wait = outage
        .phases
        .iter()
        .find(|it| matches!(it.state, State::Vm(Reason::NodeStopped | Reason::NoNode)))?;
    let past = lab_at(session, session.event(wait.event)?);
    let world = &past.model().about(past.model().cluster_of_vm(vm));
    let group = world.vms.get(vm)?.group?;
    let placement = world.leading()?.placement(group, Occasion::Leave).filter(|it| it.node().is_none())?;
    let reasons =
        describe_exclusions(world, &placement, world.node_of(world.vm_place(vm))?, ["was", "were"])?;
    let before = session.log().iter().rev().take_while(|it| it.time >= outage.from());
    let mut tried = before.filter(|it| it.id < wait.event);
    let failed = tried.find(|it| matches!(it.event, Event::VmStartFailed { vm: its, .. } if its == vm));
    let failed = failed.map(|it| sentence(world, &it.event) + " ").unwrap_or_default();
    Some(format!("{failed}No other node could take {}: {reasons}.", outage.name))
}

/// For a role that the cluster did not even try to move.
fn why_no_node(world: &World, group: GroupId, from: NodeId) -> Option<String> {
    let placement = world.leading()?.placement(group, Occasion::Leave)?;
    let reasons = describe_exclusions(world, &placement, from, ["is", "are"])
        .unwrap_or_else(|| "no other node could take it".to_owned());
    Some(format!("{} could not be moved off {}: {reasons}.", world.group_name(group), node_name(world, from)))
}

/// Why each node but `from` is ruled out. `verbs` are for one node and for several.
fn describe_exclusions(
    world: &World,
    placement: &Placement,
    from: NodeId,
    verbs: [&str; 2],
) -> Option<String> {
    let is_paused = |node| world.database().and_then(|it| it.nodes.get(&node)).is_some_and(|it| it.paused);
    let excluded = |verdict: &Verdict| {
        let nodes = Vec::from_iter(verdict.asked.minus(verdict.met).iter().filter(|it| *it != from));
        let state = match verdict.criterion {
            _ if nodes.is_empty() => return None,
            Criterion::Up => "not up",
            Criterion::NotPaused if nodes.iter().copied().all(is_paused) => "paused",
            Criterion::NotPaused => "paused or shutting down",
            Criterion::Possible => "not among its possible owners",
            Criterion::ReachesDisks => "cut off from its disk",
            Criterion::Allowed => "ruled out by anti-affinity",
            _ => return None,
        };
        let names = listed(nodes.iter().map(|it| node_name(world, *it)).collect());
        Some(format!("{names} {} {state}", verbs[usize::from(nodes.len() > 1)]))
    };
    let reasons: Vec<_> = placement.verdicts.iter().filter_map(excluded).collect();
    (!reasons.is_empty()).then(|| reasons.join("; "))
}
