//! The first half of a regroup, in which the nodes agree on a view after a member is lost or a node asks to join.
//!
//! ```text
//!              reports until all that are seen have reported (and, after a loss, until all have noticed)
//!   Opening ------------------------------------------------------------------------------------------+
//!      ^   not in the best clique: Uninvited --(deadline)--> next epoch                               |
//!      |                                                                                              v
//!      |   member:       Accepted (promise) ----------------------> Install | NoQuorum        best clique
//!      |                    ^          |                               ^                              |
//!      |                 Propose     Accept                            |                              v
//!      |   coordinator:  Proposed -----+--> votes enough? -- yes ------+   (the witness first, if it is needed:
//!      +------ anything that does not fit: next epoch                       Arbitrating)
//! ```
//! The epoch is a promise, as in Paxos. A node in a regroup takes no more updates from the previous view, accepts at
//! most one proposal, and stores the epoch on disk. Two partitions can regroup at once, even with the same epoch. They
//! cannot both find a majority, because they would have to share the witness or a node that accepted twice.

use std::sync::Arc;

use lab_units::{NodeId, NodeSet};

use crate::database::Tag;
use crate::io::{ClusterEvent, Output, StopReason, Timer};
use crate::membership::clique::{Ranking, best_clique};
use crate::membership::{Regroup, Stage, generation};
use crate::message::{Install, Message, Report};
use crate::reports::Reports;
use crate::rules::timing;
use crate::running::{Running, broadcast, log_event, set_timer};

impl Running {
    /// This node and the peers that it has a route to.
    pub(crate) fn visible_nodes(&self) -> NodeSet {
        self.membership.reach.and(self.known_nodes()).minus(self.membership.departed).with(self.me)
    }

    pub(crate) fn begin_regroup(&mut self, epoch: u64, out: &mut Vec<Output>) {
        self.record_tasks(out);
        self.flush(out);
        let epoch = self.db.promise(epoch);
        self.leader = None;
        self.abort_forming();
        self.membership.regroup = Some(Regroup {
            epoch,
            reports: Reports::default(),
            opened: false,
            deadline: 0,
            stage: Stage::Opening,
        });
        self.broadcast_report(out);
        set_timer(timing::REGROUP_TICK, Timer::RegroupTick(epoch), out);
        set_timer(timing::REGROUP_OPEN, Timer::RegroupOpen(epoch), out);
    }

    pub(crate) fn next_regroup(&mut self, out: &mut Vec<Output>) {
        self.begin_regroup(self.db.promised + 1, out);
    }

    fn own_report(&self, epoch: u64) -> Report {
        Report {
            epoch,
            sees: self.visible_nodes(),
            heard: self.reporting_nodes(),
            tag: self.db.tag,
            view: self.membership.view.as_ref().map(|view| (view.epoch, view.members)),
            settled: self.membership.unsettled.is_none(),
            forced: self.membership.forced,
            prevented: self.membership.prevented,
            witness_unreachable: self.witness.unreachable_from().contains(self.me),
        }
    }

    fn reporting_nodes(&self) -> NodeSet {
        self.membership.regroup.as_ref().map_or(NodeSet::EMPTY, |regroup| regroup.reports.senders())
    }

    /// Sends this node's report to all peers that it sees.
    fn broadcast_report(&mut self, out: &mut Vec<Output>) {
        let Some(epoch) = self.membership.regroup.as_ref().map(|regroup| regroup.epoch) else { return };
        let report = self.own_report(epoch);
        broadcast(report.sees.without(self.me), Message::Report(report), out);
        let regroup = self.membership.regroup.as_mut().expect("it was just read");
        regroup.reports.insert(self.me, report);
    }

    pub(super) fn report_to(&self, to: NodeSet, out: &mut Vec<Output>) {
        if !to.is_empty() {
            out.push(Output::Broadcast { to, message: Message::Report(self.own_report(self.db.promised)) });
        }
    }

    /// The first route to `peer` came up.
    pub(crate) fn on_peer_up(&mut self, peer: NodeId, out: &mut Vec<Output>) {
        self.membership.reach = self.membership.reach.with(peer);
        if !self.known_nodes().contains(peer) {
            return;
        }
        match self.membership.regroup.as_ref().map(|regroup| &regroup.stage) {
            None if !self.members().contains(peer) => self.report_to(NodeSet::of(peer), out),
            Some(Stage::Opening) => self.broadcast_report(out),
            Some(Stage::Dormant { .. }) if self.membership.quarantined.is_none() => self.next_regroup(out),
            None
            | Some(
                Stage::Dormant { .. }
                | Stage::Uninvited
                | Stage::Proposed { .. }
                | Stage::Arbitrating { .. }
                | Stage::Accepted { .. },
            ) => (),
        }
        self.finish_step(out);
    }

    /// The last route to `peer` went down.
    pub(crate) fn on_peer_down(&mut self, peer: NodeId, out: &mut Vec<Output>) {
        self.membership.reach = self.membership.reach.without(peer);
        self.membership.evicted = self.membership.evicted.without(peer);
        let departed = self.membership.departed.contains(peer);
        self.membership.departed = self.membership.departed.without(peer);
        if !departed {
            self.on_peer_lost(peer, true, out);
        }
        self.finish_step(out);
    }

    /// A node left gracefully, so the regroup need not wait for it to notice.
    pub(crate) fn on_goodbye(&mut self, from: NodeId, out: &mut Vec<Output>) {
        self.membership.departed = self.membership.departed.with(from);
        self.on_peer_lost(from, false, out);
    }

    fn on_peer_lost(&mut self, peer: NodeId, quiet: bool, out: &mut Vec<Output>) {
        let was_member = self.members().contains(peer);
        if was_member && quiet {
            self.start_quiet_period(out);
        }
        let Some(regroup) = &mut self.membership.regroup else {
            if was_member {
                self.next_regroup(out);
            }
            return;
        };
        regroup.reports.remove(peer);
        match &regroup.stage {
            Stage::Opening => self.broadcast_report(out),
            Stage::Proposed { members, .. }
            | Stage::Arbitrating { members }
            | Stage::Accepted { members, .. } => {
                if members.contains(peer) {
                    self.next_regroup(out);
                }
            }
            Stage::Uninvited | Stage::Dormant { .. } => (),
        }
    }

    /// Starts the quiet period, which gives the other side time to notice the loss.
    fn start_quiet_period(&mut self, out: &mut Vec<Output>) {
        if self.membership.unsettled.is_none() && self.membership.view.is_some() {
            let token = self.next_token();
            self.membership.unsettled = Some(token);
            set_timer(timing::REGROUP_QUIET, Timer::Quiet(token), out);
        }
    }

    pub(crate) fn on_quiet(&mut self, token: u64, out: &mut Vec<Output>) {
        if self.membership.unsettled == Some(token) {
            self.membership.unsettled = None;
            if self.membership.regroup.as_ref().is_some_and(|regroup| regroup.stage == Stage::Opening) {
                self.broadcast_report(out);
            }
        }
    }

    pub(crate) fn on_report(&mut self, from: NodeId, report: Report, out: &mut Vec<Output>) {
        if report.view.is_none() {
            self.membership.departed = self.membership.departed.without(from);
        }
        self.witness.mark_unreachable(from, report.witness_unreachable);
        if self.stop_if_removed(&report, out) || self.membership.quarantined.is_some() {
            return;
        }
        let promised = self.db.promised;
        let regrouping = self.membership.regroup.is_some();
        let known = self.members().contains(from);
        let ours = self.membership.view.as_ref().map(|view| (view.epoch, view.members));
        match ours.map(|(epoch, _)| epoch) {
            // The sender is in an older view, so tell it about ours.
            Some(_) if !known && report.view.is_some() && report.view < ours => {
                self.report_to(NodeSet::of(from), out)
            }
            // The sender is not a member and wants to join.
            Some(_) if !known && !regrouping => self.consider_joiner(from, &report, out),
            Some(mine) if known && !regrouping && report.epoch == mine => {
                self.send_install_again(from, &report, out)
            }
            Some(_) if !known && report.epoch > promised => (),
            None if report.view.is_some_and(|(theirs, _)| theirs >= report.epoch)
                && report.epoch >= promised =>
            {
                self.begin_regroup(report.epoch + 1, out);
            }
            Some(_) | None if report.epoch > promised => {
                self.begin_regroup(report.epoch, out);
                self.store_report(from, report, out);
            }
            Some(_) | None if report.epoch == promised => self.store_report(from, report, out),
            Some(_) | None if regrouping => self.report_to(NodeSet::of(from), out),
            Some(_) | None => (),
        }
    }

    /// True if [`Self::on_report`] would do nothing with this report.
    pub(crate) fn is_redundant_report(&self, from: NodeId, report: &Report) -> bool {
        if report.view.is_none() && self.membership.departed.contains(from) {
            return false;
        }
        match (&self.membership.view, &self.membership.regroup) {
            // Only the leader lets nodes in.
            (Some(_), None) => {
                report.view.is_none() && !self.members().contains(from) && !self.is_network_report_due()
            }
            (None, Some(regroup)) => {
                let current = report.epoch == self.db.promised
                    && report.view.is_none_or(|(theirs, _)| theirs < report.epoch);
                current
                    && report.settled
                    && self.membership.quarantined.is_none()
                    && report.heard.contains(self.me)
                    && regroup.reports.get(&from) == Some(report)
            }
            (Some(_), Some(_)) | (None, None) => false,
        }
    }

    /// Stops the service and returns true if the sender has a later view that excludes this node.
    pub(crate) fn stop_if_removed(&mut self, report: &Report, out: &mut Vec<Output>) -> bool {
        let (Some(mine), Some((epoch, members))) = (&self.membership.view, report.view) else { return false };
        // Two views share an epoch only after forced starts on both sides. The member sets then break the tie.
        if (epoch, members) <= (mine.epoch, mine.members) || members.contains(self.me) {
            return false;
        }
        let forced = generation(epoch) > generation(mine.epoch) && self.rules().force_resiliency;
        if forced {
            log_event(ClusterEvent::ForcedElsewhere, out);
        }
        self.stop(if forced { StopReason::ForcedElsewhere } else { StopReason::Removed }, out);
        true
    }

    /// The leader admits a node only if it sees every member. Any other node would break the view up.
    fn consider_joiner(&mut self, from: NodeId, report: &Report, out: &mut Vec<Output>) {
        if self.leads() && self.db.barred_nodes().contains(from) {
            return self.refuse_join(from, out);
        }
        let sees_all = self.members().is_subset(report.sees) && self.visible_nodes().contains(from);
        if self.leads() && sees_all && self.count_join_attempt(from, out) {
            let epoch = report.epoch.max(self.db.promised + 1);
            self.begin_regroup(epoch, out);
            if epoch == report.epoch {
                self.store_report(from, *report, out);
            }
        }
    }

    /// Returns false while the node has to pause. A node that hears every member, but that some member does not hear,
    /// is left out of every regroup, and would otherwise start the next one at once.
    fn count_join_attempt(&mut self, node: NodeId, out: &mut Vec<Output>) -> bool {
        let attempts = self.membership.join_attempts.entry(node).or_default();
        if *attempts == timing::JOIN_ATTEMPTS {
            return false;
        }
        *attempts += 1;
        if *attempts == timing::JOIN_ATTEMPTS {
            set_timer(timing::JOIN_PAUSE, Timer::JoinPause(node), out);
        }
        true
    }

    /// After its pause, a node gets one more attempt.
    pub(crate) fn end_join_pause(&mut self, node: NodeId) {
        if let Some(attempts) = self.membership.join_attempts.get_mut(&node) {
            *attempts = (*attempts).min(timing::JOIN_ATTEMPTS - 1);
        }
    }

    /// A member that still reports for the finished regroup has missed the install, so send it again.
    fn send_install_again(&mut self, from: NodeId, report: &Report, out: &mut Vec<Output>) {
        let missed = report.view.is_none_or(|(epoch, _)| epoch < report.epoch);
        let (Some(view), Some(leader)) = (&self.membership.view, &self.leader) else { return };
        if missed {
            let install = Install {
                epoch: view.epoch,
                members: view.members,
                forced: view.forced,
                votes: leader.tally.0,
                total: leader.tally.1,
                database: Arc::clone(&self.db),
            };
            out.push(Output::Send { to: from, message: Message::Install(install) });
        }
    }

    fn store_report(&mut self, from: NodeId, report: Report, out: &mut Vec<Output>) {
        if !report.settled {
            self.join_quiet_period(out);
        }
        let Some(regroup) = &mut self.membership.regroup else { return };
        regroup.reports.insert(from, report);
        // The sender ignored reports that arrived before it entered this regroup.
        if !report.heard.contains(self.me) {
            self.report_to(NodeSet::of(from), out);
        }
    }

    /// Another node has noticed a loss, so this node starts its quiet period too.
    fn join_quiet_period(&mut self, out: &mut Vec<Output>) {
        let fresh = self.membership.regroup.as_ref().is_some_and(|regroup| {
            regroup.stage == Stage::Opening
                && regroup.reports.len() <= 1
                && self.membership.unsettled.is_none()
        });
        if fresh && self.membership.view.is_some() {
            self.start_quiet_period(out);
            self.broadcast_report(out);
        }
    }

    pub(crate) fn on_regroup_tick(&mut self, epoch: u64, out: &mut Vec<Output>) {
        let sees = self.visible_nodes();
        let Some(regroup) = self.membership.regroup.as_ref().filter(|regroup| regroup.epoch == epoch) else {
            return;
        };
        if regroup.stage != Stage::Opening {
            return;
        }
        self.report_to(sees.minus(regroup.reports.senders()), out);
        if self.is_opening_over() {
            self.prune(out);
        } else {
            set_timer(timing::REGROUP_TICK, Timer::RegroupTick(epoch), out);
        }
    }

    pub(crate) fn on_regroup_open(&mut self, epoch: u64, out: &mut Vec<Output>) {
        let Some(regroup) = self.membership.regroup.as_mut().filter(|regroup| regroup.epoch == epoch) else {
            return;
        };
        regroup.opened = true;
        if regroup.stage != Stage::Opening {
            return;
        }
        let silent = self.members().and(self.visible_nodes()).iter().any(|peer| self.is_silent(peer));
        if silent && !self.is_forced(self.visible_nodes()) {
            // The silent member's heartbeats will stop too, and it needs time to notice.
            self.start_quiet_period(out);
        }
        if self.membership.unsettled.is_none() {
            self.prune(out);
        }
    }

    fn is_silent(&self, peer: NodeId) -> bool {
        self.membership.regroup.as_ref().is_some_and(|regroup| !regroup.reports.senders().contains(peer))
    }

    fn is_opening_over(&self) -> bool {
        let Some(regroup) = &self.membership.regroup else { return false };
        if self.membership.unsettled.is_some() {
            return false;
        }
        if regroup.opened {
            return true;
        }
        let sees = self.visible_nodes();
        let mut reports =
            regroup.reports.iter().filter(|(node, _)| sees.contains(**node)).map(|(_, report)| report);
        // The two ends of a link notice a change at different times.
        let sees_me =
            |node: NodeId| regroup.reports.get(&node).is_some_and(|report| report.sees.contains(self.me));
        // Members do not wait for joining nodes, which may be an epoch ahead and can join in the next regroup.
        let awaited = if self.membership.view.is_some() { sees.and(self.members()) } else { sees };
        let all_here = awaited.iter().all(sees_me);
        let all_settled = reports.clone().all(|report| report.settled);
        // Only forming a cluster waits for missing nodes; joining or continuing one does not.
        let all = self.db.node_set();
        let nobody_missing = all.is_subset(sees) && reports.clone().all(|report| all.is_subset(report.sees));
        all_here
            && all_settled
            && (nobody_missing || reports.any(|report| report.view.is_some() || report.forced))
    }

    /// Pruning: chooses the members of the next view and the coordinator that proposes it.
    fn prune(&mut self, out: &mut Vec<Output>) {
        let clique = self.own_clique();
        if !clique.contains(self.me) {
            return self.wait_uninvited(out);
        }
        let able = self.witness.choose_contenders(self.eligible_leaders(clique));
        let owner = self.db.core().map(|(_, core)| core.owner).filter(|owner| able.contains(*owner));
        // The core group goes with the lead, and no group fails over to a paused node (facts: membership §3).
        let heir = able.minus(self.db.paused_nodes()).lowest().or(able.lowest());
        if owner.or(heir) == Some(self.me) {
            self.propose(clique, out);
        } else {
            self.wait_uninvited(out);
        }
    }

    /// The nodes that can lead this clique.
    pub(super) fn eligible_leaders(&self, clique: NodeSet) -> NodeSet {
        let Some(regroup) = &self.membership.regroup else { return NodeSet::EMPTY };
        let tag_of = |node: NodeId| regroup.reports.get(&node).map_or(Tag::default(), |report| report.tag);
        // If the cluster forms by force, the database of the forced node replaces the others (facts: quorum §6).
        let is_forced = |node: &NodeId| regroup.reports.get(node).is_some_and(|report| report.forced);
        let forced: NodeSet = clique.iter().filter(is_forced).collect();
        let forms_by_force = !forced.is_empty() && clique.and(self.continuing_members()).is_empty();
        let clique = if forms_by_force { forced } else { clique };
        let latest = clique.iter().map(tag_of).max().unwrap_or_default();
        let able: NodeSet = clique.iter().filter(|node| tag_of(*node) == latest).collect();
        // A node that has just started knows the fewest links.
        let continuing = able.and(self.continuing_members());
        let prevented = |node: &NodeId| regroup.reports.get(node).is_some_and(|report| report.prevented);
        if continuing.is_empty() { able.iter().filter(|node| !prevented(node)).collect() } else { continuing }
    }

    /// The best clique as far as this node knows.
    pub(super) fn own_clique(&self) -> NodeSet {
        let Some(regroup) = &self.membership.regroup else { return NodeSet::EMPTY };
        let reports = &regroup.reports;
        let newest = reports.values().filter_map(|report| report.view).max_by_key(|(epoch, _)| *epoch);
        let left_behind = |node: &NodeId, report: &Report| {
            let theirs = report.view.map(|(epoch, _)| epoch);
            newest
                .is_some_and(|(epoch, members)| theirs.is_some_and(|t| t < epoch) && !members.contains(*node))
        };
        // A running view keeps quarantined nodes out, but forming a cluster needs every vote. No node keeps itself
        // out: after a forced start it may have the latest database, and all others would wait for it to lead.
        let quarantined = self.db.barred_nodes().without(self.me);
        let kept_out = |node: &NodeId, report: &Report| {
            newest.is_some() && report.view.is_none() && quarantined.contains(*node)
        };
        let nodes: NodeSet = reports
            .iter()
            .filter(|(node, report)| !left_behind(node, report) && !kept_out(node, report))
            .map(|(node, _)| *node)
            .collect();
        let sees = |node: NodeId| reports.get(&node).map_or(NodeSet::EMPTY, |report| report.sees);
        best_clique(nodes, sees, self.ranking())
    }

    pub(super) fn ranking(&self) -> Ranking<'_> {
        let leader = self.membership.view.as_ref().map(|view| view.leader);
        Ranking { db: &self.db, members: self.continuing_members(), leader }
    }

    /// Nodes that report the newest view as their own.
    fn continuing_members(&self) -> NodeSet {
        let Some(regroup) = &self.membership.regroup else { return NodeSet::EMPTY };
        let newest = regroup.reports.values().filter_map(|report| report.view).max();
        let of_it = regroup.reports.iter().filter(|(_, report)| newest.is_some() && report.view == newest);
        of_it.map(|(node, _)| *node).collect()
    }

    fn wait_uninvited(&mut self, out: &mut Vec<Output>) {
        if self.membership.prevented && self.membership.view.is_none() {
            return self.go_dormant(out);
        }
        self.enter_stage(Stage::Uninvited, timing::REGROUP_STAGE, out);
    }

    pub(super) fn enter_stage(
        &mut self,
        stage: Stage,
        at_most: lab_kernel::SimDuration,
        out: &mut Vec<Output>,
    ) {
        let deadline = self.next_token();
        let Some(regroup) = &mut self.membership.regroup else { return };
        regroup.stage = stage;
        regroup.deadline = deadline;
        set_timer(at_most, Timer::RegroupAccept(deadline), out);
    }

    pub(crate) fn on_regroup_deadline(&mut self, token: u64, out: &mut Vec<Output>) {
        if self.membership.regroup.as_ref().is_some_and(|regroup| regroup.deadline == token) {
            self.next_regroup(out);
        }
    }
}
