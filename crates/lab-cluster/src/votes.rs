//! The leader adjusts the votes in two steps. First the old and the new table both count. Once a majority of each has
//! stored that change, only the new table counts.
//!
//! With a single step, a network cut during the change could leave two partitions that each count a majority.

use lab_units::{GroupId, NodeId, NodeSet, Votes};

use crate::database::{Change, Database, Group, GroupKind, Tag, VoteConfig, Witness};
use crate::io::Output;
use crate::leader::Leader;
use crate::quorum::{WitnessHealth, carries};
use crate::running::Running;
use crate::tasks::Task;

/// The leader's unfinished changes of votes and witness.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct VoteChanges {
    /// The change of votes under way: the version that made it and who has stored that.
    proposed: Option<(Tag, NodeSet)>,
    /// The next witness and model, deferred while the old witness's vote is still needed.
    next_quorum: Option<(Option<Witness>, bool)>,
    /// The group to add for the old witness disk after that change.
    former_witness: Option<(GroupId, Box<Group>)>,
}

impl VoteChanges {
    /// True if a change of witness is waiting for a change of votes.
    pub(crate) fn defers_quorum(&self) -> bool {
        self.next_quorum.is_some()
    }

    pub(crate) fn defer_quorum(&mut self, witness: Option<Witness>, disk_only: bool) {
        self.next_quorum = Some((witness, disk_only));
    }

    pub(crate) fn task(&self) -> Option<Task> {
        self.next_quorum.map(|(witness, disk_only)| Task::Quorum { witness, disk_only })
    }

    /// The version of the change of votes under way, if it cannot be made without the witness.
    pub(crate) fn version_for_witness(&self, database: &Database, members: NodeSet) -> Option<Tag> {
        let (tag, _) = self.proposed?;
        let alone = carries(&database.votes, members, false)
            && database.prior_votes.is_none_or(|prior| carries(&prior, members, false));
        (!alone).then_some(tag)
    }
}

impl Running {
    /// Leader: takes the next step towards the votes that the rules call for.
    pub(crate) fn adjust_votes(&mut self, out: &mut Vec<Output>) {
        match self.db.prior_votes {
            // No majority can confirm the change, so the old table stays.
            Some(prior) if self.membership.is_view_forced() => self.force_votes(prior, out),
            Some(_) => return self.commit_votes(out),
            None => (),
        }
        let Some(leader) = &self.leader else { return };
        let (Some(view), next) = (self.membership.view(), leader.votes.next_quorum) else { return };
        if view.forced {
            // A forced view needs no votes, so a change of witness has nothing to wait for.
            return next
                .into_iter()
                .for_each(|(witness, disk_only)| self.change_quorum(witness, disk_only, out));
        }
        let health = match self.db.witness {
            None => Some(WitnessHealth::Absent),
            // Remove the old witness's vote while it can still record that change. Replace the witness afterwards.
            Some(_) if next.is_some() => Some(WitnessHealth::Absent),
            Some(_) => self.witness.health(),
        };
        let Some(health) = health else { return };
        let wanted = self.votes_without_leaving(leader, health);
        if wanted == self.db.votes {
            if let Some((witness, disk_only)) = next {
                self.change_quorum(witness, disk_only, out);
            }
            return;
        }
        self.change(Change::ProposeVotes(wanted), out);
        let tag = self.db.tag;
        if let Some(leader) = &mut self.leader {
            leader.votes.proposed = Some((tag, NodeSet::of(self.me)));
        }
        self.commit_votes(out);
    }

    pub(crate) fn on_stored(&mut self, from: NodeId, tag: Tag) {
        if let Some((wanted, stored)) = self.leader.as_mut().and_then(|leader| leader.votes.proposed.as_mut())
            && tag >= *wanted
        {
            *stored = stored.with(from);
        }
    }

    fn commit_votes(&mut self, out: &mut Vec<Output>) {
        let Some(leader) = &self.leader else { return };
        // Every member stored a change inherited from the previous view when it installed this view.
        let begun = Tag { change: 0, ..self.db.tag };
        let (tag, stored) = leader.votes.proposed.unwrap_or((begun, self.members()));
        let witness = self.witness.has_stored(tag);
        let safe = |table| carries(table, stored, witness);
        if safe(&self.db.votes) && self.db.prior_votes.as_ref().is_none_or(safe) {
            self.change(Change::CommitVotes, out);
            if let Some(leader) = &mut self.leader {
                leader.votes.proposed = None;
            }
        }
    }

    /// Leader: true if the votes have been adjusted, so that leaving nodes may go.
    pub(crate) fn are_votes_settled(&self) -> bool {
        let Some(leader) = &self.leader else { return false };
        if self.membership.is_view_forced() {
            return true;
        }
        let health = self.witness.health().unwrap_or(WitnessHealth::Failed);
        self.db.prior_votes.is_none() && self.votes_without_leaving(leader, health) == self.db.votes
    }

    /// The votes that the cluster should have without the nodes that are leaving or being evicted.
    fn votes_without_leaving(&self, leader: &Leader, health: WitnessHealth) -> VoteConfig {
        self.db.wanted_votes_without(
            leader.departures.evicting(),
            leader.departures.staying(self.members()),
            health,
        )
    }

    /// Changes the witness, or defers that while the members need its vote: see [`Running::adjust_votes`].
    pub(crate) fn set_quorum(&mut self, witness: Option<Witness>, disk_only: bool, out: &mut Vec<Output>) {
        // During a change of votes the old table counts too, and may need the old witness.
        let may_vote = self.db.prior_votes.is_some() || self.db.needs_witness(self.members());
        let is_needed = witness != self.db.witness && may_vote;
        match &mut self.leader {
            Some(leader) if is_needed => leader.votes.defer_quorum(witness, disk_only),
            Some(_) | None => self.change_quorum(witness, disk_only, out),
        }
    }

    fn change_quorum(&mut self, witness: Option<Witness>, disk_only: bool, out: &mut Vec<Output>) {
        if let Some(leader) = &mut self.leader {
            leader.votes.next_quorum = None;
        }
        // The disk may have joined Available Storage while this change waited. That group could never start once its
        // disk is the witness.
        if let Some(Witness::Disk(lun)) = witness
            && let Some(id) =
                self.group_of_lun(lun).filter(|id| self.kind_of(*id) == Some(GroupKind::Disk(lun)))
        {
            self.change(Change::RemoveGroup(id), out);
        }
        self.change_witness(witness, disk_only, out);
        if witness.is_none() && self.membership.is_view_forced() {
            self.drop_witness_vote(out);
        }
        let later = self.leader.as_mut().and_then(|leader| leader.votes.former_witness.take());
        if let Some((id, group)) = later.filter(|(_, group)| !self.is_still_witness(&group.kind)) {
            self.add_group(id, *group, out);
        }
    }

    /// A forced view adjusts no votes. But nobody could ever cast that of a removed witness, so the next start would fail.
    fn drop_witness_vote(&mut self, out: &mut Vec<Output>) {
        self.force_votes(VoteConfig { witness: Votes(0), disk_only: false, ..self.db.votes }, out);
    }

    /// After a forced start, new weights build the quorum with which the cluster starts next (facts: quorum Q68).
    pub(crate) fn set_weight(&mut self, node: NodeId, weight: u32, out: &mut Vec<Output>) {
        self.change(Change::Weight(node, weight), out);
        if self.membership.is_view_forced() && !self.db.votes.disk_only {
            let has_weight = |node: &NodeId| self.db.nodes.get(node).is_some_and(|it| it.weight > 0);
            let nodes = self.db.votes.nodes.or(self.members()).with(node).iter().filter(has_weight).collect();
            self.force_votes(VoteConfig { nodes, ..self.db.votes }, out);
        }
    }

    fn force_votes(&mut self, votes: VoteConfig, out: &mut Vec<Output>) {
        if votes != self.db.votes || self.db.prior_votes.is_some() {
            self.change(Change::ProposeVotes(votes), out);
            self.change(Change::CommitVotes, out);
        }
    }

    /// Defers adding the old witness disk to Available Storage until its vote is no longer needed.
    pub(crate) fn defer_former_witness(&mut self, id: GroupId, group: Box<Group>) {
        if let Some(leader) = &mut self.leader {
            leader.votes.former_witness = Some((id, group));
        }
    }
}
