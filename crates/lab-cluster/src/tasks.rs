//! Work that a leader has begun and not finished.
//!
//! The leader's own state ends with every view, even if the same node leads the next. So it lists this work in the
//! database, and the leader of the next view resumes it from there. A drain itself needs no entry: its node is marked.

use lab_units::{GroupId, NodeId};

use crate::database::{Change, Database, GroupState, Witness};
use crate::io::{ClusterEvent, MoveKind, Output, VmFailure};
use crate::leader::Claims;
use crate::message::Request;
use crate::running::{Running, log_event};

/// Something that the cluster still has to finish.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Task {
    /// A move that is queued or under way.
    Move {
        group: GroupId,
        /// The group's owner when the move was ordered.
        from: NodeId,
        to: NodeId,
        kind: MoveKind,
    },
    /// A group goes back to this node once it has settled.
    Failback(GroupId, NodeId),
    /// A node is evicted once its vote is gone.
    Evict(NodeId),
    /// The witness is replaced once its vote is gone.
    Quorum { witness: Option<Witness>, disk_only: bool },
    /// A drain found this group failed, so it need not come online for that drain to complete.
    DrainFailedGroup(GroupId),
}

impl Database {
    /// True if a move of this group is queued or under way.
    pub fn has_move(&self, id: GroupId) -> bool {
        self.tasks.iter().any(|task| matches!(task, Task::Move { group, .. } if *group == id))
    }
}

impl Running {
    /// Leader: brings the list in the database up to date.
    pub(crate) fn record_tasks(&mut self, out: &mut Vec<Output>) {
        let Some(leader) = self.leader.as_ref().filter(|leader| leader.is_reconciled()) else { return };
        let mut tasks: Vec<Task> = leader.moves.tasks().collect();
        let evictions = leader.departures.evicting().iter().map(Task::Evict);
        tasks.extend(
            leader.failbacks.tasks().chain(evictions).chain(leader.votes.task()).chain(self.drain_tasks()),
        );
        if tasks != self.db.tasks {
            self.change(Change::Tasks(tasks), out);
        }
    }

    /// Leader of a new view: resumes the tasks. `backlog` has the requests that are about to be handled.
    pub(crate) fn resume_tasks(
        &mut self,
        claims: &Claims,
        backlog: &[(NodeId, Request)],
        out: &mut Vec<Output>,
    ) {
        let has_failed = |id: GroupId| {
            backlog
                .iter()
                .any(|(_, request)| matches!(request, Request::MoveFailed { group, .. } if *group == id))
        };
        for task in self.db.tasks.clone() {
            let Some(leader) = &mut self.leader else { return };
            match task {
                Task::Move { group, .. } if has_failed(group) => (),
                Task::Move { group, from, to, kind } => match self.move_progress(group, from, to, claims) {
                    MoveProgress::Queued => self.resume_move(group, to, kind, false),
                    MoveProgress::Started => self.resume_move(group, to, kind, true),
                    MoveProgress::Failed(failure) => {
                        log_event(ClusterEvent::MoveFailed { group, to, failure }, out)
                    }
                    MoveProgress::Over => (),
                },
                // The cluster has been down since the order, so the administrator has long been told that it failed.
                Task::Evict(_) if leader.is_cold => log_event(ClusterEvent::OrderIgnored, out),
                Task::Failback(..) if leader.is_cold => (),
                Task::Failback(group, to) => leader.failbacks.plan(group, to),
                Task::Evict(node) if self.db.nodes.contains_key(&node) => self.evict(node, out),
                Task::Evict(_) => (),
                Task::DrainFailedGroup(group) => leader.moves.note_failed_before_drain(group),
                Task::Quorum { witness, disk_only } => leader.votes.defer_quorum(witness, disk_only),
            }
        }
        if self.stops_cluster {
            self.cancel_all_moves(out);
        }
    }

    /// The progress of a move, derived from the groups that the members report.
    fn move_progress(&self, id: GroupId, from: NodeId, to: NodeId, claims: &Claims) -> MoveProgress {
        let Some(group) = self.db.groups.get(&id).filter(|group| group.owner == from) else {
            return MoveProgress::Over;
        };
        let has_left = !self.members().contains(from) || self.joined.contains(from);
        match claims.of(id, from) {
            _ if claims.of(id, to) == Some(GroupState::Online) => MoveProgress::Over,
            Some(GroupState::Moving | GroupState::OfflinePending) => MoveProgress::Started,
            Some(GroupState::Online) if self.members().contains(to) => MoveProgress::Queued,
            Some(GroupState::Online) => MoveProgress::Failed(VmFailure::DestinationLeft),
            // The hypervisor has reported the end of its copy, the group is tried again anyway, or the drain goes on.
            _ if matches!(group.state, GroupState::Moving | GroupState::Failed) || self.is_draining(from) => {
                MoveProgress::Over
            }
            _ if has_left => MoveProgress::Failed(VmFailure::SourceLeft),
            _ => MoveProgress::Failed(VmFailure::NotRunning),
        }
    }
}

/// The state of a move after a regroup.
enum MoveProgress {
    Queued,
    Started,
    Failed(VmFailure),
    /// Nothing is left to do or to report.
    Over,
}
