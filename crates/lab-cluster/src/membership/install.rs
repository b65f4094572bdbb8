//! The second half of a regroup: a proposal, its acceptance, the votes, and the new view, or none.

use std::sync::Arc;

use lab_units::{NodeId, NodeSet};

use crate::database::{Database, GroupState, NodeEntry, Tag};
use crate::io::{ClusterEvent, Output, StopReason, Timer};
use crate::membership::{Stage, View, forced_epoch, is_forced_epoch};
use crate::message::{Install, Message};
use crate::quorum::{Tally, Verdict, tally};
use crate::roles::failover::FailureHistory;
use crate::rules::timing;
use crate::running::{Running, broadcast, log_event, set_timer};

impl Running {
    pub(super) fn propose(&mut self, members: NodeSet, out: &mut Vec<Output>) {
        let accepted = NodeSet::of(self.me);
        self.enter_stage(Stage::Proposed { members, accepted }, timing::REGROUP_STAGE, out);
        let epoch = self.db.promised;
        broadcast(members.without(self.me), Message::Propose { epoch, members }, out);
        if members == accepted {
            self.count_votes(members, out);
        }
    }

    pub(crate) fn on_propose(&mut self, from: NodeId, epoch: u64, members: NodeSet, out: &mut Vec<Output>) {
        let Some(regroup) = self.membership.regroup.as_ref().filter(|regroup| regroup.epoch == epoch) else {
            return;
        };
        let free = match &regroup.stage {
            Stage::Opening | Stage::Uninvited | Stage::Dormant { .. } => true,
            Stage::Accepted { coordinator, .. } => *coordinator == from,
            Stage::Proposed { .. } | Stage::Arbitrating { .. } => false,
        };
        if !(free
            && members.contains(self.me)
            && members.contains(from)
            && members.is_subset(self.visible_nodes()))
        {
            return;
        }
        // A joining node accepts the view's proposal, because it does not know which nodes the view keeps out.
        let joins = self.membership.view.is_none()
            && regroup.reports.get(&from).is_some_and(|report| report.view.is_some());
        let ranking = self.ranking();
        if !joins && ranking.rank(members) < ranking.rank(self.own_clique()) {
            return;
        }
        self.yield_witness(out);
        // The coordinator may have to wait for the witness.
        let at_most = self.rules().arbitration_max + timing::REGROUP_STAGE;
        self.enter_stage(Stage::Accepted { coordinator: from, members }, at_most, out);
        out.push(Output::Send { to: from, message: Message::Accept { epoch } });
    }

    pub(crate) fn on_accept(&mut self, from: NodeId, epoch: u64, out: &mut Vec<Output>) {
        let Some(regroup) = self.membership.regroup.as_mut().filter(|regroup| regroup.epoch == epoch) else {
            return;
        };
        let Stage::Proposed { members, accepted } = &mut regroup.stage else { return };
        *accepted = accepted.with(from);
        let members = *members;
        if members.is_subset(*accepted) {
            self.count_votes(members, out);
        }
    }

    /// Coordinator: counts the votes after all members have accepted.
    fn count_votes(&mut self, members: NodeSet, out: &mut Vec<Output>) {
        let found = tally(&self.db, members);
        let forced = self.is_forced(members);
        match found.verdict {
            Verdict::Nodes | Verdict::WithWitness if !forced && self.has_missed_forced_start() => {
                self.announce_no_quorum(members, (found.nodes, found.total, true), out)
            }
            Verdict::Nodes => self.install(members, found, out),
            Verdict::WithWitness if !forced || self.witness.is_held() => {
                let at_most = self.rules().arbitration_max + timing::REGROUP_STAGE;
                self.enter_stage(Stage::Arbitrating { members }, at_most, out);
                self.form_with_witness(members, out);
            }
            // A view without a majority needs its own epoch, to tell it from a view that other nodes may install.
            _ if forced && !is_forced_epoch(self.db.promised, self.me) => {
                self.begin_regroup(forced_epoch(self.db.promised, self.me), out);
            }
            _ if forced => self.install(members, found, out),
            Verdict::WithWitness | Verdict::Never => {
                self.announce_no_quorum(members, (found.nodes, found.total, false), out)
            }
        }
    }

    pub(crate) fn is_forced(&self, members: NodeSet) -> bool {
        let Some(regroup) = &self.membership.regroup else { return false };
        members.iter().any(|node| regroup.reports.get(&node).is_some_and(|report| report.forced))
    }

    /// Counts the votes again after the witness is won and read. Returns the new view's database if they suffice.
    pub(crate) fn count_votes_with_witness(&mut self, out: &mut Vec<Output>) -> Option<Database> {
        let members = self.arbitrating_for()?;
        let found = tally(&self.db, members);
        if found.verdict == Verdict::Never {
            self.announce_no_quorum(members, (found.nodes, found.total, false), out);
            return None;
        }
        Some(self.view_database(members))
    }

    /// The witness holds the version of the new view.
    pub(crate) fn install_with_witness(&mut self, out: &mut Vec<Output>) {
        let Some(members) = self.arbitrating_for() else {
            return;
        };
        let found = tally(&self.db, members);
        let nodes = found.nodes + if found.verdict == Verdict::WithWitness { found.witness } else { 0 };
        self.install(members, Tally { nodes, ..found }, out);
    }

    /// The witness does not answer this node. Lets another node try, or gives up if all have tried.
    pub(crate) fn yield_coordination(&mut self, out: &mut Vec<Output>) {
        let Some(members) = self.arbitrating_for() else {
            return;
        };
        if self.is_forced(members)
            || self.eligible_leaders(members).is_subset(self.witness.unreachable_from())
        {
            self.fail_without_witness(false, out);
        } else {
            self.next_regroup(out);
        }
    }

    /// The coordinator could not get the witness's vote.
    pub(crate) fn fail_without_witness(&mut self, outdated: bool, out: &mut Vec<Output>) {
        let Some(members) = self.arbitrating_for() else {
            return;
        };
        if self.is_forced(members) {
            // A forced view runs without that vote.
            return self.begin_regroup(forced_epoch(self.db.promised, self.me), out);
        }
        let found = tally(&self.db, members);
        self.announce_no_quorum(members, (found.nodes, found.total, outdated), out);
    }

    /// The first database of a view that this node leads.
    fn view_database(&self, members: NodeSet) -> Database {
        let epoch = self.membership.regroup.as_ref().map_or(self.db.promised, |regroup| regroup.epoch);
        let mut database = Database::clone(&self.db);
        database.tag = Tag { epoch, change: 0 };
        // A view that is formed with the witness has it online.
        if self.arbitrating_for().is_some() {
            (database.witness_stopped, database.share_failed) = (false, false);
        }
        // A forced start has replaced the database that listed them.
        for node in members.and(self.membership.newcomers).minus(self.db.all_nodes()).iter() {
            database.nodes.insert(node, NodeEntry::NEW);
        }
        let me = self.me;
        database.fail_over_built_ins(members, me);
        if let Some(core) = self.db.core().and_then(|(id, _)| database.groups.get_mut(&id)) {
            (core.owner, core.state) = (me, GroupState::Online);
        }
        database
    }

    fn install(&mut self, members: NodeSet, found: Tally, out: &mut Vec<Output>) {
        let Some(regroup) = &self.membership.regroup else { return };
        let epoch = regroup.epoch;
        let enough = match found.verdict {
            Verdict::Nodes => true,
            Verdict::WithWitness => self.witness.is_held(),
            Verdict::Never => false,
        };
        let forced = self.is_forced(members) && !enough;
        let (before, rejoined) = self.former_members(members);
        let install = Install {
            epoch,
            members,
            forced,
            votes: found.nodes,
            total: found.total,
            database: Arc::new(self.view_database(members)),
        };
        broadcast(members.without(self.me), Message::Install(install.clone()), out);
        self.log_core_group(out);
        self.log_removed(before.minus(members).or(rejoined), &install.database, out);
        let joined = members.minus(before).or(rejoined);
        joined.iter().for_each(|node| log_event(ClusterEvent::NodeJoined(node), out));
        self.enter_view(self.me, &install, out);
        self.take_lead((found.nodes, found.total), joined.is_empty() && members == before, out);
        self.joined = self.joined.or(joined);
        self.forget_failures_on(joined);
        self.cancel_lost_migrations(out);
        self.begin_deadlines(before.minus(members).minus(self.membership.departed), rejoined, out);
        if before.is_empty() {
            self.await_home_nodes(out);
        }
        self.report_hosting(out);
    }

    /// Every survivor logs each lost node (1135), but not nodes that left gracefully or were evicted
    /// (facts: membership §4).
    fn log_removed(&self, gone: NodeSet, database: &Database, out: &mut Vec<Output>) {
        let lost = gone.minus(self.membership.departed).and(database.all_nodes());
        lost.iter().for_each(|node| log_event(ClusterEvent::NodeRemoved(node), out));
    }

    /// The members of the previous view, and those of them that have restarted since.
    fn former_members(&self, members: NodeSet) -> (NodeSet, NodeSet) {
        let Some(regroup) = &self.membership.regroup else { return (NodeSet::EMPTY, NodeSet::EMPTY) };
        let reports = &regroup.reports;
        let newest =
            members.iter().filter_map(|node| reports.get(&node).and_then(|report| report.view)).max();
        let before = newest.map_or(NodeSet::EMPTY, |(_, members)| members);
        let restarted = |node: &NodeId| reports.get(node).is_some_and(|report| report.view.is_none());
        (before, before.and(members).iter().filter(restarted).collect())
    }

    fn log_core_group(&self, out: &mut Vec<Output>) {
        let Some((id, core)) = self.db.core() else { return };
        if core.owner != self.me {
            log_event(
                ClusterEvent::GroupOwner { group: id, from: core.owner, to: self.me, reasons: None },
                out,
            );
        }
        if core.state != GroupState::Online {
            log_event(ClusterEvent::GroupState { group: id, state: GroupState::Online }, out);
        }
    }

    pub(crate) fn on_install(&mut self, from: NodeId, install: Install, out: &mut Vec<Output>) {
        let Some(regroup) = self.membership.regroup.as_ref().filter(|regroup| regroup.epoch == install.epoch)
        else {
            return;
        };
        if regroup.stage == (Stage::Accepted { coordinator: from, members: install.members }) {
            if self.membership.view.is_some() {
                let (before, rejoined) = self.former_members(install.members);
                self.log_removed(before.minus(install.members).or(rejoined), &install.database, out);
            }
            self.enter_view(from, &install, out);
            self.cancel_lost_migrations(out);
            self.report_hosting(out);
        }
    }

    fn enter_view(&mut self, leader: NodeId, install: &Install, out: &mut Vec<Output>) {
        let Install { epoch, members, forced, votes, total, .. } = *install;
        self.adopt_database(&install.database);
        self.membership.view = Some(View { epoch, members, leader, forced });
        self.membership.regroup = None;
        self.membership.join_attempts.retain(|node, _| !members.contains(*node));
        self.membership.newcomers = NodeSet::EMPTY;
        self.membership.unsettled = None;
        self.membership.refused = None;
        self.witness.on_new_view();
        self.membership.forced &= forced;
        self.membership.prevented = false;
        self.membership.quarantined = None;
        self.reset_network_reports(leader);
        if leader != self.me {
            self.failures = FailureHistory::default();
        }
        log_event(ClusterEvent::ViewInstalled { members, votes, total }, out);
        self.announce_view_to_outsiders(out);
        self.resume_groups(out);
    }

    /// Announces the view to reachable non-members, because they may have been removed without noticing. The leader also
    /// tells nodes that it does not hear, because a link may have failed in one direction only.
    pub(crate) fn announce_view_to_outsiders(&mut self, out: &mut Vec<Output>) {
        let leads = self.membership.view.as_ref().is_some_and(|view| view.leader == self.me);
        let reached = if leads { self.db.node_set() } else { self.visible_nodes() };
        self.report_to(reached.minus(self.members()), out);
        self.notify_evicted(self.membership.evicted.minus(self.known_nodes()), out);
    }

    /// A node that misses this in a short outage still hears heartbeats, so nothing else would end its service.
    pub(crate) fn notify_evicted(&mut self, nodes: NodeSet, out: &mut Vec<Output>) {
        self.membership.evicted = self.membership.evicted.or(nodes).and(self.membership.reach);
        nodes.iter().for_each(|node| self.send(node, Message::Evicted, out));
    }

    /// Coordinator: this partition cannot run.
    fn announce_no_quorum(&mut self, members: NodeSet, verdict: (u32, u32, bool), out: &mut Vec<Output>) {
        let (votes, total, outdated) = verdict;
        let epoch = self.db.promised;
        broadcast(members.without(self.me), Message::NoQuorum { epoch, votes, total, outdated }, out);
        self.lose_quorum(verdict, out);
    }

    pub(crate) fn on_no_quorum(
        &mut self,
        from: NodeId,
        epoch: u64,
        verdict: (u32, u32, bool),
        out: &mut Vec<Output>,
    ) {
        let told_by_leader = self.current_leader() == Some(from)
            && self.membership.view.as_ref().is_some_and(|view| view.epoch == epoch);
        let told_by_coordinator = self.membership.regroup.as_ref().is_some_and(|regroup| {
            let accepted =
                matches!(regroup.stage, Stage::Accepted { coordinator, .. } if coordinator == from);
            regroup.epoch == epoch && accepted
        });
        if told_by_leader || told_by_coordinator {
            self.lose_quorum(verdict, out);
        }
    }

    /// A member stops; a joining node keeps waiting.
    pub(crate) fn lose_quorum(&mut self, verdict: (u32, u32, bool), out: &mut Vec<Output>) {
        let (votes, total, outdated) = verdict;
        let adjusting = self.db.prior_votes.is_some();
        if self.membership.view.is_some() {
            log_event(ClusterEvent::QuorumLost { votes, total, adjusting }, out);
            return self.stop(StopReason::QuorumLost, out);
        }
        if self.membership.refused != Some(verdict) {
            if self.membership.refused.is_none() && self.has_no_working_adapter() {
                log_event(ClusterEvent::Unheard, out);
            }
            self.membership.refused = Some(verdict);
            log_event(ClusterEvent::CannotForm { votes, total, outdated, adjusting }, out);
        }
        self.go_dormant(out);
    }

    pub(super) fn go_dormant(&mut self, out: &mut Vec<Output>) {
        let Some(regroup) = &mut self.membership.regroup else { return };
        regroup.stage = Stage::Dormant { retries: 0 };
        regroup.deadline = 0;
        set_timer(timing::JOIN_RETRY, Timer::JoinRetry(regroup.epoch), out);
    }

    /// A joining node repeats its report. Now and then it tries to form the cluster again, in case the witness is back.
    pub(crate) fn on_join_retry(&mut self, epoch: u64, out: &mut Vec<Output>) {
        let Some(regroup) = self.membership.regroup.as_mut().filter(|regroup| regroup.epoch == epoch) else {
            return;
        };
        let Stage::Dormant { retries } = &mut regroup.stage else { return };
        *retries += 1;
        let retries = *retries;
        self.count_quarantined_attempt();
        let again = timing::JOIN_RETRY * u64::from(retries) >= timing::DISK_RETRY;
        if again
            && self.db.witness.is_some()
            && !self.membership.prevented
            && self.membership.quarantined.is_none()
        {
            return self.next_regroup(out);
        }
        self.report_to(self.visible_nodes().without(self.me), out);
        set_timer(timing::JOIN_RETRY, Timer::JoinRetry(epoch), out);
    }
}
