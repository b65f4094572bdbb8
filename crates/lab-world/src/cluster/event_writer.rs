//! Which node logs an event. The leader decides for every role, but a role's failures are in the log of its owner
//! (facts: events §4).

use lab_cluster::{ClusterEvent, Decision, Output, Wait};
use lab_units::{GroupId, HostId};

use crate::world::World;

impl World {
    /// The owner that logs this output of the leader; `None` if the leader does. `later` are the outputs after it.
    pub(super) fn owner_that_logs(&self, leader: HostId, out: &Output, later: &[Output]) -> Option<HostId> {
        let group = failed_group(out)?;
        let service = self.hosts[leader].service()?;
        // The database already shows a failover that the same step has decided.
        let former = later.iter().find_map(|it| match it {
            Output::Note(ClusterEvent::GroupOwner { group: its, from, .. }) if *its == group => Some(*from),
            _ => None,
        });
        let owner = former.or_else(|| Some(service.database()?.groups.get(&group)?.owner))?;
        let host = self.host_of(owner).filter(|_| service.members().contains(owner))?;
        (self.hosts[host].service().is_some() && !self.is_paused(host)).then_some(host)
    }
}

/// The group that has failed, stays failed, or could not be moved.
fn failed_group(out: &Output) -> Option<GroupId> {
    match out {
        Output::Note(
            ClusterEvent::GroupFailed { group, .. }
            | ClusterEvent::LeftFailed(group)
            | ClusterEvent::NoNodeLeft(group)
            | ClusterEvent::MoveFailed { group, .. }
            | ClusterEvent::DrainMoveFailed { group, .. }
            | ClusterEvent::Role(group, Decision::Waits(Wait::Retry, _) | Decision::NetworkCritical(_)),
        ) => Some(*group),
        _ => None,
    }
}
