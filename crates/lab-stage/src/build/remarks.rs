//! What a cluster believes about a node, which need not be true.

use lab_cluster::{Deadline, Drain};
use lab_units::HostId;
use lab_view::mark::{Mark, fault};
use lab_world::upkeep::Stage;

use super::Lab;
use super::words::countdown;
use crate::scene::Remark;

/// The most important first. A cluster without quorum believes nothing.
pub(super) fn of_cluster(lab: &Lab<'_>, host: HostId) -> Vec<Remark> {
    let beliefs = reported_states(lab, host).into_iter().flatten().flatten();
    let beliefs = beliefs.map(|(mark, what)| Remark { mark, who: "Cluster sees", what });
    fault::of_service(lab.session, host)
        .map(|(mark, what)| Remark { mark, who: "Cluster service", what: what.to_owned() })
        .into_iter()
        .chain(fault::of_policy(lab.session, host).map(|(mark, what)| Remark {
            mark,
            who: "Policy",
            what: what.to_owned(),
        }))
        .chain(beliefs)
        .chain(updating_remark(lab, host).or_else(|| maintenance_remark(lab, host)))
        .collect()
}

fn reported_states(lab: &Lab<'_>, host: HostId) -> Option<[Option<(Mark, String)>; 3]> {
    let quorum = lab.quorum_of(host)?;
    let (database, node) = (quorum.database()?, quorum.world.node_of(host)?);
    let end_of =
        |deadline| database.deadlines.get(&deadline).copied().flatten().filter(|end| *end >= lab.now);
    let timed = |word: &str, deadline| match end_of(deadline).map(|end| countdown(end.since(lab.now))) {
        Some(left) if deadline == Deadline::Isolated(node) => format!("{word}, waits {left}"),
        Some(left) => format!("{word}, {left} left"),
        None => word.to_owned(),
    };
    let quarantined = (database.quarantined().contains(node))
        .then(|| (Mark::Bad, timed("quarantined", Deadline::Quarantined(node))));
    let isolated = (quarantined.is_none() && database.isolated().contains(node))
        .then(|| (Mark::Warn, timed("isolated", Deadline::Isolated(node))));

    let is_member = quorum.service()?.members().contains(node);
    let is_heard = lab.world.hosts[host].service().is_some() && quorum.strongest().nodes.contains(node);
    let membership = match (is_member, is_heard) {
        (true, false) => Some((Mark::Warn, "still up")),
        (false, false) if quarantined.is_none() && isolated.is_none() => Some((Mark::Bad, "down")),
        _ => None,
    };
    Some([quarantined, isolated, membership.map(|(mark, what)| (mark, what.to_owned()))])
}

/// For the node whose turn it is in an updating run.
fn updating_remark(lab: &Lab<'_>, host: HostId) -> Option<Remark> {
    let run = lab.quorum_of(host)?.world.cluster()?.updating.as_ref()?;
    let word = match run.current().filter(|turn| turn.0 == host)?.1 {
        Stage::Waiting => "waiting",
        Stage::Suspending => "draining",
        Stage::Installing => "installing",
        Stage::Restarting => "restarting",
        Stage::Resuming => "resuming",
        Stage::Succeeded | Stage::Failed | Stage::Canceled => return None,
    };
    let number = 1 + run.nodes.iter().position(|node| node.0 == host)?;
    let what = format!("{word}, node {number} of {}", run.nodes.len());
    Some(Remark { mark: Mark::Moving, who: "Updating run", what })
}

fn maintenance_remark(lab: &Lab<'_>, host: HostId) -> Option<Remark> {
    let quorum = lab.quorum_of(host)?;
    let node = quorum.world.node_of(host)?;
    let entry = quorum.database()?.nodes.get(&node)?;
    let (mark, what) = match entry.drain {
        Drain::InProgress => (Mark::Moving, "draining"),
        Drain::Failed => (Mark::Bad, "drain failed"),
        Drain::Completed => (Mark::Ok, "drained"),
        // The label of a member says so already.
        Drain::NotInitiated if entry.paused && !quorum.service()?.members().contains(node) => {
            (Mark::Warn, "paused")
        }
        Drain::NotInitiated => return None,
    };
    Some(Remark { mark, who: "Maintenance", what: what.to_owned() })
}
