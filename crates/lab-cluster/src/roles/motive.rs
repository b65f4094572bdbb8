//! Why the leader starts, stops or moves a group. Windows does not log that, so it is no event.

use lab_units::{GroupId, NodeId};

use crate::io::{ClusterEvent, Output};
use crate::roles::start::Decision;
use crate::running::{Running, log_event};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Motive {
    /// An administrator ordered it, for this group or for one that depends on it.
    Order,
    /// The group's owner is no longer a member.
    OwnerLost(NodeId),
    /// The group's owner is drained.
    Drain(NodeId),
    /// The group's owner stops its cluster service, or is in quarantine.
    Leave(NodeId),
    /// The group has failed, and its restart policy applies.
    Failure,
    /// The [`Decision`] about it that was logged last.
    Decision,
    /// An affinity rule ties it to this group, which moves.
    Companion(GroupId),
    /// The cluster has formed or regrouped, and the group does not run as the database says.
    NewView,
    /// The shared volumes are spread over the nodes.
    Spread,
}

/// Call it before the first change that follows from the motive.
pub(crate) fn state_motive(group: GroupId, motive: Motive, out: &mut Vec<Output>) {
    out.push(Output::Motive(group, motive));
}

/// Logs a decision that the leader acts on.
pub(crate) fn log_decision(group: GroupId, decision: Decision, out: &mut Vec<Output>) {
    log_event(ClusterEvent::Role(group, decision), out);
    state_motive(group, Motive::Decision, out);
}

impl Running {
    /// The motive for a group that a change of membership has left out of place.
    pub(crate) fn state_membership_motive(&self, group: GroupId, out: &mut Vec<Output>) {
        let lost = self.owner_of(group).filter(|owner| !self.members().contains(*owner));
        state_motive(group, lost.map_or(Motive::NewView, Motive::OwnerLost), out);
    }
}
