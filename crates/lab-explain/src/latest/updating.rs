//! What the row says of Cluster-Aware Updating.

use lab_session::Session;
use lab_units::ClusterId;
use lab_view::cluster;
use lab_view::mark::Mark;
use lab_world::Event;
use lab_world::state::Power;
use lab_world::upkeep::UpkeepEvent;

use crate::Summary;

/// Adds the updating runs. One takes the headline while users are served, unless a later command has news of its own.
pub(super) fn with_updating(summary: Summary, session: &Session) -> Summary {
    let mut runs =
        Vec::from_iter(session.world().clusters.ids().filter_map(|id| summarize_updating_run(session, id)));
    runs.sort_by_key(|(it, _)| (it.mark == Mark::Ok, it.mark == Mark::Moving));
    let leads = summary.mark == Mark::Ok && runs.iter().any(|(_, is_news)| *is_news);
    let mut runs = runs.into_iter().map(|it| it.0).peekable();
    match runs.next_if(|_| leads) {
        Some(first) => Summary {
            event: first.event.or(summary.event),
            segments: summary.segments,
            deadline: summary.deadline,
            ..first
        }
        .followed_by(runs.map(|it| it.headline).chain([summary.headline, summary.detail])),
        None => summary.followed_by(runs.map(|it| it.headline)),
    }
}

/// A cluster's updating run, unless it was over before the last command, and whether it began or failed after that.
fn summarize_updating_run(session: &Session, cluster: ClusterId) -> Option<(Summary, bool)> {
    let world = session.world();
    let run = world.clusters[cluster].updating.as_ref()?;
    let command = session.journal()[..session.played()].last().map(|it| it.time);
    let is_own = command.is_some_and(|at| at <= run.began);
    if let Some((host, ..)) = run.current().filter(|_| run.is_running()) {
        let turn = run.nodes.iter().take_while(|it| it.0 != host).count() + 1;
        let (name, count) = (world.host_name(host), run.nodes.len());
        if world.hosts[host].power == Power::Off && !world.hosts[host].restarting {
            let headline =
                format!("The updating run has reached {name} (node {turn} of {count}), which is off.");
            return Some((Summary::new(Mark::Warn, headline, ""), is_own));
        }
        if let Some(wait) = cluster::updating_wait(session, cluster) {
            let headline = format!(
                "The updating run is waiting for healthy volumes before it updates {name} (node {turn} of {count})."
            );
            return Some((Summary { headline, ..Summary::of_text(Mark::Warn, &wait) }, true));
        }
        let headline = format!("Updating {name}, node {turn} of {count}.");
        return Some((Summary::new(Mark::Moving, headline, ""), is_own));
    }
    command.filter(|at| is_own || run.nodes.iter().any(|it| *at < it.2))?;
    let of = if world.clusters.len() > 1 {
        format!(" of {}", world.clusters[cluster].name)
    } else {
        String::new()
    };
    if run.current().is_none() && run.failed().next().is_none() {
        return Some((Summary::new(Mark::Ok, format!("The updating run{of} has finished."), ""), is_own));
    }
    // "Why?" is about the headline, not about the last VM that moved.
    let obstacle = session.log().iter().rev().take_while(|it| it.time >= run.began).find(|it| {
        matches!(it.event, Event::Upkeep(UpkeepEvent::UpdateBlocked(host, _)) if world.cluster_of(host) == Some(cluster))
    });
    let headline = format!("The updating run{of} has ended without updating every node.");
    Some((Summary { event: obstacle.map(|it| it.id), ..Summary::new(Mark::Warn, headline, "") }, true))
}
