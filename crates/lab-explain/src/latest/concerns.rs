//! What is wrong now, whichever command caused it. The story of the last command must not hide that.

use lab_cluster::{ClusterEvent, Drain, GroupKind, WitnessHealth};
use lab_kernel::{Record, SimTime};
use lab_session::Session;
use lab_view::cluster::{self, Standstill, standstill, unheard_nodes};
use lab_view::events::sentence;
use lab_view::mark::Mark;
use lab_world::state::VmHome;
use lab_world::{Event, World};

use super::events_since_command;
use super::state::{hosts_named, standstill_sentence};
use crate::Summary;
use crate::repair::is_replaced;
use crate::sentences::why_volume_is_offline;

/// The row has no room for more.
const MAX_CONCERNS: usize = 2;

/// Adds the worst concerns that the summary does not tell yet. Good news becomes a warning.
pub(super) fn with_concerns(summary: Summary, session: &Session) -> Summary {
    let is_good = matches!(summary.mark, Mark::Ok | Mark::Off);
    // In a lesson, finding the trouble may be the task.
    let mut concerns = if session.is_frozen() {
        Vec::from_iter(crate::stalled(session.world()))
    } else if summary.mark == Mark::Moving {
        of_work_under_way(session.world())
    } else if is_good {
        of_good_news(session)
    } else {
        of_storage(session.world())
    };
    let mark = if is_good && !concerns.is_empty() { Mark::Warn } else { summary.mark };
    concerns.retain(|it| !summary.says(it));
    concerns.truncate(MAX_CONCERNS);
    Summary { mark, ..summary }
        .followed_by(concerns)
        .followed_by(quarantine_warning(session))
        .followed_by(forced_quorum_warnings(session.world()))
        .followed_by(crate::missed_faults(session, 0).into_iter().take(MAX_CONCERNS))
}

/// Moves and restarts bring passing trouble of their own, so this names only what they cannot have caused.
fn of_work_under_way(world: &World) -> Vec<String> {
    let witnesses = world.clusters.ids().filter_map(|id| lost_witness(&world.about(Some(id))));
    crate::stalled(world).into_iter().chain(witnesses).collect()
}

fn lost_witness(world: &World) -> Option<String> {
    let is_lost = world.database()?.witness.is_some() && !world.witness_answers();
    let name = &world.cluster().filter(|_| is_lost)?.name;
    Some(format!("The witness of {name} was lost."))
}

fn hung_agent(world: &World) -> Option<String> {
    let agent = world.cloud.as_ref()?.agents.iter().find(|it| it.is_hung)?;
    Some(format!("The agent on {} hangs.", world.host_name(agent.host)))
}

/// The worst first.
fn of_good_news(session: &Session) -> Vec<String> {
    let world = session.world();
    let mut all = standstills(session);
    all.extend(of_storage(world));
    if all.is_empty() {
        let degraded =
            Summary::of_copies(session, SimTime::MAX).or_else(|| Summary::of_disk_io(session, SimTime::MAX));
        all.extend(degraded.map(|it| it.headline));
    }
    all.extend(world.clusters.ids().filter_map(|id| of_running_cluster(&world.about(Some(id)))));
    all.extend(hung_agent(world));
    if all.is_empty() {
        let in_force = world.faults.iter().filter(|fault| !is_replaced(world, fault.target));
        all.extend(in_force.map(|fault| sentence(world, &Event::FaultInjected(*fault))));
    }
    all
}

/// A sentence for each cluster that does not run.
pub(super) fn standstills(session: &Session) -> Vec<String> {
    let world = session.world();
    world.clusters.ids().filter_map(|id| standstill_sentence(session, &world.about(Some(id)))).collect()
}

/// Without VMs nobody has an outage, but a cluster that does not run is still the news.
pub(super) fn of_idle_cluster(session: &Session) -> Option<Summary> {
    let world = session.world();
    world.clusters.ids().filter(|_| world.services.is_empty()).find_map(|id| {
        let world = world.about(Some(id));
        let mark = match standstill(&world)? {
            Standstill::NoQuorum | Standstill::Silent => Mark::Bad,
            Standstill::Stopped | Standstill::NotFormed => Mark::Warn,
        };
        Some(Summary::of_text(mark, &standstill_sentence(session, &world)?))
    })
}

fn of_storage(world: &World) -> Vec<String> {
    let array = world.arrays.iter().find(|(id, it)| !it.up && !world.is_hidden_array(*id));
    let volume = || {
        world.csvs.iter().find_map(|(id, it)| {
            why_volume_is_offline(&world.about(world.cluster_of_group(it.group)), VmHome::Csv(id))
        })
    };
    let array = array.map(|(id, it)| {
        let lost_site = crate::sites::of(world).and_then(|sites| (sites.lost_site)(world, id));
        lost_site.unwrap_or_else(|| format!("{} is down.", it.name))
    });
    crate::stalled(world).into_iter().chain(array.or_else(volume)).collect()
}

fn of_running_cluster(world: &World) -> Option<String> {
    let (database, info) = (world.database()?, world.cluster()?);
    let has_roles = |node| database.groups.values().any(|it| it.owner == node && it.kind != GroupKind::Core);
    let undrained = || {
        world.host_of(*database.nodes.iter().find(|it| it.1.drain == Drain::Failed && has_roles(*it.0))?.0)
    };
    Some(if let Some((here, others)) = unheard_nodes(world) {
        format!(
            "{} cannot exchange heartbeats with {}.",
            world.host_name(here),
            hosts_named(world, &others).names
        )
    } else if let Some(host) = undrained() {
        format!("The drain of {} has failed.", world.host_name(host))
    } else if world.witness_health(database) == WitnessHealth::Failed {
        lost_witness(world).unwrap_or_else(|| format!("The witness of {} is not online.", info.name))
    } else if world.admit_by_name(world.cluster_id()).is_err() {
        format!("The cluster name {} is not online.", info.name)
    } else {
        return None;
    })
}

/// Running VMs must not hide that their cluster has no majority.
fn forced_quorum_warnings(world: &World) -> impl Iterator<Item = String> {
    world.clusters.iter().filter_map(|(id, info)| {
        info.nodes.values().filter_map(|host| world.hosts[*host].service()).find(|it| it.is_forced())?;
        let votes = cluster::votes(&world.about(Some(id)))?;
        (votes.standing == cluster::Standing::Forced && !votes.has_majority())
            .then(|| format!("{} is running without a majority, because quorum was forced.", info.name))
    })
}

/// A quarantine since the last command, while it lasts. It is why the VMs leave a node that has just come back.
fn quarantine_warning(session: &Session) -> Option<String> {
    let world = session.world();
    world.clusters.ids().filter_map(|it| world.database_of(it)).find(|it| !it.quarantined().is_empty())?;
    let is_start = |it: &&Record<Event>| {
        matches!(it.event, Event::Cluster { note: ClusterEvent::NodeQuarantined(_), .. })
    };
    events_since_command(session).find(is_start).map(|it| sentence(world, &it.event))
}
