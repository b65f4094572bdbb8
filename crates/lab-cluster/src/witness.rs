//! The witness. The coordinator takes it before installing a view that needs its vote. The leader then defends it and
//! keeps it up to date.
//!
//! A disk witness holds the whole database, so the node that wins it learns the changes that it missed. A share or blob
//! holds only the version: a node that finds a later one there cannot form the cluster (1561). The coordinator writes
//! to the witness *before* it installs the view, so the next node to win the witness knows of that view.
//!
//! A witness that an administrator has stopped counts as a failed one that nobody retries. That only keeps nodes from
//! taking it. A node that has missed the order wins it in the usual way, so no second majority can arise.

use std::sync::Arc;

use lab_units::scsi::ScsiStatus;
use lab_units::{LunId, NodeId, NodeSet};

use crate::database::{CORE_GROUP, Change, Database, Tag, Wanted, Witness};
use crate::io::{ClusterEvent, DiskCommand, DiskReply, Output, ShareCommand, ShareReply, StopReason, Timer};
use crate::message::Message;
use crate::policy::{Policy, Setting};
use crate::quorum::{Verdict, WitnessHealth, tally};
use crate::rules::timing;
use crate::running::{Running, log_event, set_timer};
use crate::storage::arbitration::{ArbitrationStep, Reservation, UNIT_ATTENTION, key_of};

/// This node's use of the witness, and its knowledge of the other nodes' attempts.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct WitnessClient {
    holder: WitnessHolder,
    /// The nodes known to have failed to reach the witness since it was last held.
    unreachable_from: NodeSet,
    reported: WitnessReported,
    /// The running defence timer.
    defending: Option<u64>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct WitnessHolder {
    disk: Reservation,
    state: WitnessState,
    /// True if it is being taken to form a view, false if the view is already installed.
    forming: bool,
    /// The witness was held before the present attempt to form a view.
    was_held: bool,
    /// The lock on the share was requested and not released, so this node may still hold it.
    claimed: bool,
    /// A claim was denied once already.
    denied: bool,
    /// The last version that the witness has confirmed.
    stored: Option<Tag>,
    in_flight: Option<Tag>,
    /// The leader's last attempt to take or keep it failed.
    failed: bool,
    token: u64,
}

/// The witness events that have been logged. An outage is logged once, however often the witness is retried.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct WitnessReported {
    challenged: bool,
    lost: bool,
    failed: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum WitnessState {
    Nothing,
    Taking,
    Reading,
    Writing,
    Held,
}

impl WitnessHolder {
    fn new(me: NodeId) -> Self {
        Self {
            disk: Reservation::new(me),
            state: WitnessState::Nothing,
            forming: false,
            was_held: false,
            claimed: false,
            denied: false,
            stored: None,
            in_flight: None,
            failed: false,
            token: 0,
        }
    }
}

impl WitnessClient {
    pub(crate) fn new(me: NodeId) -> Self {
        Self {
            holder: WitnessHolder::new(me),
            unreachable_from: NodeSet::EMPTY,
            reported: WitnessReported::default(),
            defending: None,
        }
    }

    pub(crate) fn is_held(&self) -> bool {
        self.holder.state == WitnessState::Held
    }

    /// The state of the witness; `None` until the first attempt to take it has ended.
    pub(crate) fn health(&self) -> Option<WitnessHealth> {
        match self.holder.state {
            WitnessState::Held => Some(WitnessHealth::Online),
            _ if self.holder.failed => Some(WitnessHealth::Failed),
            WitnessState::Nothing | WitnessState::Taking | WitnessState::Reading | WitnessState::Writing => {
                None
            }
        }
    }

    /// True while an attempt to take it is under way.
    pub(crate) fn is_being_taken(&self) -> bool {
        matches!(self.holder.state, WitnessState::Taking | WitnessState::Reading | WitnessState::Writing)
    }

    /// True if the witness is known to hold `tag` or a later version.
    pub(crate) fn has_stored(&self, tag: Tag) -> bool {
        self.holder.stored.is_some_and(|stored| stored >= tag)
    }

    pub(crate) fn unreachable_from(&self) -> NodeSet {
        self.unreachable_from
    }

    /// Records whether a node has failed to reach the witness.
    pub(crate) fn mark_unreachable(&mut self, from: NodeId, is_unreachable: bool) {
        let others = self.unreachable_from.without(from);
        self.unreachable_from = if is_unreachable { others.with(from) } else { others };
    }

    /// Lets every node try the witness again.
    pub(crate) fn start_round(&mut self) {
        self.unreachable_from = NodeSet::EMPTY;
    }

    /// The nodes among `able` that may try the witness next. If all have failed, a new round starts.
    pub(crate) fn choose_contenders(&mut self, able: NodeSet) -> NodeSet {
        if able.is_subset(self.unreachable_from) {
            self.start_round();
        }
        able.minus(self.unreachable_from)
    }

    /// An outage is logged once per view.
    pub(crate) fn on_new_view(&mut self) {
        self.reported = WitnessReported::default();
    }
}

impl Running {
    fn witness_lun(&self) -> Option<LunId> {
        match self.db.witness {
            Some(Witness::Disk(lun)) => Some(lun),
            Some(Witness::FileShare | Witness::Cloud) | None => None,
        }
    }

    pub(crate) fn is_witness_lun(&self, lun: LunId) -> bool {
        self.witness_lun() == Some(lun)
    }

    /// Coordinator: the view needs the witness's vote.
    pub(crate) fn form_with_witness(&mut self, members: NodeSet, out: &mut Vec<Output>) {
        // A cluster that starts tries the share afresh.
        if self.db.witness.is_none() || self.db.share_failed && self.membership.view().is_some() {
            return self.fail_without_witness(false, out);
        }
        // If all voters together still need a stopped witness, it is taken. Otherwise no cluster could ever run to
        // start it (facts: quorum §4).
        if self.db.witness_stopped && !self.db.has_all_voters(members) {
            self.release_witness(out);
            return self.fail_without_witness(false, out);
        }
        self.witness.holder.was_held = self.witness.is_held();
        self.take_witness(members, true, out);
    }

    /// Leader: takes or keeps the witness for an installed view.
    pub(crate) fn ensure_witness(&mut self, out: &mut Vec<Output>) {
        if self.db.witness.is_none() {
            return;
        }
        if self.db.witness_stopped {
            self.release_witness(out);
            self.witness.holder.failed = true;
        } else if self.witness.is_held() {
            self.witness.holder.failed = false;
            self.start_defence_timer(out);
            self.write_witness(out);
        } else {
            self.take_witness(self.members(), false, out);
        }
    }

    fn take_witness(&mut self, non_defenders: NodeSet, forming: bool, out: &mut Vec<Output>) {
        self.witness.holder.forming = forming;
        self.witness.holder.denied = false;
        self.witness.holder.in_flight = None;
        self.witness.holder.token = self.next_token();
        let held = self.witness.is_held();
        self.witness.holder.state = WitnessState::Taking;
        match self.db.witness {
            Some(Witness::Disk(lun)) => {
                let mut steps = Vec::new();
                self.witness.holder.disk.set_allowed(NodeSet::EMPTY);
                // Only a view with a majority of nodes may skip the challenge.
                let challenges = forming || tally(&self.db, self.members()).verdict != Verdict::Nodes;
                self.witness.holder.disk.start(non_defenders, challenges, &mut steps);
                self.run_witness_steps(lun, steps, out);
            }
            Some(Witness::FileShare | Witness::Cloud) if held && self.witness.holder.stored.is_some() => {
                let stored = self.witness.holder.stored.unwrap_or_default();
                self.on_share_granted(stored, out);
            }
            Some(Witness::FileShare | Witness::Cloud) => {
                self.witness.holder.claimed = true;
                out.push(Output::Share(ShareCommand::Claim));
            }
            None => self.witness.holder.state = WitnessState::Nothing,
        }
    }

    /// A regroup that needed the witness is over without a result.
    pub(crate) fn abort_forming(&mut self) {
        if self.witness.holder.state == WitnessState::Nothing
            || self.witness.holder.state == WitnessState::Held
        {
            return;
        }
        self.witness.holder.disk.reset();
        self.witness.holder.state = WitnessState::Nothing;
        if self.witness.holder.forming && self.witness.holder.was_held {
            // The witness counts as held until the next defence finds otherwise.
            self.witness.holder.state = WitnessState::Held;
            self.witness.holder.disk.resume_holding();
        }
        self.witness.holder.forming = false;
    }

    /// Stops defending the witness, because this node has accepted another's proposal or is stopping.
    pub(crate) fn yield_witness(&mut self, out: &mut Vec<Output>) {
        let share = matches!(self.db.witness, Some(Witness::FileShare | Witness::Cloud));
        if share && self.witness.holder.claimed {
            out.push(Output::Share(ShareCommand::Release));
        }
        self.witness.holder = WitnessHolder::new(self.me);
    }

    /// Releases the witness before a graceful leave, or because it was stopped.
    pub(crate) fn release_witness(&mut self, out: &mut Vec<Output>) {
        if let Some(lun) = self.witness_lun().filter(|_| self.witness.is_held()) {
            out.push(Output::Disk { lun, command: DiskCommand::Unregister(key_of(self.me)) });
        }
        self.yield_witness(out);
    }

    fn run_witness_steps(&mut self, lun: LunId, steps: Vec<ArbitrationStep>, out: &mut Vec<Output>) {
        for step in steps {
            match step {
                ArbitrationStep::Send(command) => out.push(Output::Disk { lun, command }),
                ArbitrationStep::Wait(span) => {
                    self.log_challenge(out);
                    set_timer(span, Timer::Arbitrate(self.witness.holder.token), out);
                }
                ArbitrationStep::Won if self.witness.holder.forming => {
                    self.witness.holder.state = WitnessState::Reading;
                    out.push(Output::Disk { lun, command: DiskCommand::ReadDatabase });
                }
                ArbitrationStep::Won => self.on_witness_taken(out),
                ArbitrationStep::Lost => self.on_witness_lost(out),
                ArbitrationStep::Gone => {
                    log_event(ClusterEvent::ReservationLost(lun), out);
                    self.stop(StopReason::ReservationLost, out);
                }
                ArbitrationStep::Failed => self.on_witness_failed(out),
                ArbitrationStep::Safe => (),
            }
        }
    }

    pub(crate) fn on_arbitrate(&mut self, token: u64, out: &mut Vec<Output>) {
        if token != self.witness.holder.token || self.witness.holder.state != WitnessState::Taking {
            return;
        }
        if let Some(lun) = self.witness_lun() {
            let mut steps = Vec::new();
            self.witness.holder.disk.on_wait_over(&mut steps);
            self.run_witness_steps(lun, steps, out);
        } else {
            out.push(Output::Share(ShareCommand::Claim));
        }
    }

    pub(crate) fn on_witness_disk(
        &mut self,
        lun: LunId,
        command: &DiskCommand,
        reply: DiskReply,
        out: &mut Vec<Output>,
    ) {
        let mut steps = Vec::new();
        if self.witness.holder.disk.on_reply(command, &reply, &mut steps) {
            return self.run_witness_steps(lun, steps, out);
        }
        match (command, reply) {
            (DiskCommand::ReadDatabase, reply) if self.witness.holder.state == WitnessState::Reading => {
                self.on_witness_database(lun, reply, out);
            }
            (DiskCommand::WriteDatabase(database), reply)
                if self.witness.holder.in_flight == Some(database.tag) =>
            {
                self.witness.holder.in_flight = None;
                match reply {
                    DiskReply::Status(ScsiStatus::Good) => self.on_witness_written(database.tag, out),
                    DiskReply::Status(ScsiStatus::CheckCondition(sense)) if sense.key == UNIT_ATTENTION => {
                        self.send_database(lun, Arc::clone(database), out);
                    }
                    DiskReply::Status(ScsiStatus::ReservationConflict) if self.witness.is_held() => {
                        // The next defence finds out who has it.
                        self.defend_witness(out);
                    }
                    DiskReply::Status(_)
                    | DiskReply::Reservation { .. }
                    | DiskReply::Database(_)
                    | DiskReply::NoPath => self.on_witness_failed(out),
                }
            }
            _ => (),
        }
    }

    /// The latest copy wins, and the disk may have it (facts: quorum §4).
    fn on_witness_database(&mut self, lun: LunId, reply: DiskReply, out: &mut Vec<Output>) {
        let copy = match reply {
            DiskReply::Database(copy) => copy,
            DiskReply::Status(ScsiStatus::CheckCondition(sense)) if sense.key == UNIT_ATTENTION => {
                return out.push(Output::Disk { lun, command: DiskCommand::ReadDatabase });
            }
            DiskReply::Status(_) | DiskReply::Reservation { .. } | DiskReply::NoPath => {
                return self.on_witness_failed(out);
            }
        };
        if let Some(copy) = copy.filter(|copy| copy.tag > self.db.tag) {
            self.adopt_database(&copy);
            // The node was evicted while it was away. If only the disk votes, nothing else would keep it from leading.
            if !copy.nodes.contains_key(&self.me) && copy.votes.disk_only {
                self.yield_witness(out);
                return self.on_evicted(out);
            }
            if copy.tag.epoch >= self.db.promised {
                return self.begin_regroup(copy.tag.epoch + 1, out);
            }
        }
        if let Some(database) = self.count_votes_with_witness(out) {
            self.witness.holder.state = WitnessState::Writing;
            self.send_database(lun, Arc::new(database), out);
        }
    }

    fn send_database(&mut self, lun: LunId, database: Arc<Database>, out: &mut Vec<Output>) {
        self.witness.holder.in_flight = Some(database.tag);
        out.push(Output::Disk { lun, command: DiskCommand::WriteDatabase(database) });
    }

    fn on_witness_written(&mut self, tag: Tag, out: &mut Vec<Output>) {
        self.witness.holder.stored = Some(tag);
        if self.witness.holder.state == WitnessState::Writing {
            self.witness.holder.state = WitnessState::Held;
            self.witness.holder.forming = false;
            self.end_witness_outage(out);
            self.install_with_witness(out);
        }
        self.write_witness(out);
    }

    /// The leader has taken the witness for a view that is already installed.
    fn on_witness_taken(&mut self, out: &mut Vec<Output>) {
        self.witness.holder.state = WitnessState::Held;
        self.witness.holder.failed = false;
        self.witness.holder.stored = None;
        self.record_share_failed(false, out);
        self.end_witness_outage(out);
        self.start_defence_timer(out);
        self.write_witness(out);
        self.end_forced_quorum(out);
    }

    /// Leader: in 2008 a share that has failed gives no vote until it is restarted (facts: quorum §4).
    fn record_share_failed(&mut self, failed: bool, out: &mut Vec<Output>) {
        let matters = self.db.witness == Some(Witness::FileShare) && !self.rules().tries_failed_share;
        if matters && self.leads() && self.db.share_failed != failed {
            self.change(Change::ShareFailed(failed), out);
        }
    }

    fn end_witness_outage(&mut self, out: &mut Vec<Output>) {
        // A leader in quarantine has to know who could take the witness over.
        if self.db.quarantined().contains(self.me) {
            self.witness.mark_unreachable(self.me, false);
        } else {
            self.witness.start_round();
        }
        self.witness.reported = WitnessReported::default();
        log_event(ClusterEvent::WitnessWon, out);
    }

    /// With the witness a forced view may have its majority, and votes count again (facts: quorum §6).
    fn end_forced_quorum(&mut self, out: &mut Vec<Output>) {
        let forced = self.membership.is_view_forced();
        if self.leads() && forced && tally(&self.db, self.members()).verdict == Verdict::WithWitness {
            self.next_regroup(out);
        }
    }

    /// Leader: brings the witness's copy up to date, one write at a time.
    pub(crate) fn write_witness(&mut self, out: &mut Vec<Output>) {
        if !(self.leads() && self.witness.is_held() && self.witness.holder.in_flight.is_none()) {
            return;
        }
        match self.db.witness {
            Some(Witness::Disk(lun)) if !self.witness.has_stored(self.db.tag) => {
                self.send_database(lun, Arc::clone(&self.db), out);
            }
            Some(Witness::FileShare | Witness::Cloud) => {
                let tag = self.version_for_share();
                if tag.is_some_and(|tag| !self.witness.has_stored(tag)) {
                    self.witness.holder.in_flight = tag;
                    out.push(Output::Share(ShareCommand::Write(tag.unwrap_or_default())));
                }
            }
            Some(Witness::Disk(_)) | None => (),
        }
    }

    /// The version to write to a share: that of the view once every member has stored it, or that of a change of votes
    /// that needs the share's vote. If every change were written, a member that missed a dead leader's last update
    /// could not continue.
    fn version_for_share(&self) -> Option<Tag> {
        let leader = self.leader.as_ref().filter(|leader| leader.is_reconciled())?;
        let begun = Tag { epoch: self.db.tag.epoch, change: 0 };
        Some(leader.votes.version_for_witness(&self.db, self.members()).unwrap_or(begun))
    }

    pub(crate) fn on_share(&mut self, reply: ShareReply, out: &mut Vec<Output>) {
        match (reply, self.witness.holder.state) {
            (ShareReply::Granted(tag), WitnessState::Taking) => self.on_share_granted(tag, out),
            (ShareReply::Denied, WitnessState::Taking) => self.on_share_denied(out),
            (ShareReply::Done, WitnessState::Writing | WitnessState::Held) => {
                if let Some(tag) = self.witness.holder.in_flight.take() {
                    self.on_witness_written(tag, out);
                }
            }
            // The lock is gone although it was held.
            (ShareReply::Denied, WitnessState::Writing | WitnessState::Held) => {
                self.witness.holder.in_flight = None;
                self.on_witness_failed(out);
            }
            (ShareReply::Unreachable, WitnessState::Taking | WitnessState::Writing | WitnessState::Held) => {
                self.witness.holder.in_flight = None;
                self.on_witness_failed(out);
            }
            (_, WitnessState::Nothing | WitnessState::Reading)
            | (ShareReply::Granted(_), WitnessState::Writing | WitnessState::Held)
            | (ShareReply::Done, WitnessState::Taking) => (),
        }
    }

    fn on_share_granted(&mut self, tag: Tag, out: &mut Vec<Output>) {
        if !self.witness.holder.forming {
            return self.on_witness_taken(out);
        }
        if tag > self.db.tag {
            self.yield_witness(out);
            return self.fail_without_witness(true, out);
        }
        if let Some(database) = self.count_votes_with_witness(out) {
            self.witness.holder.state = WitnessState::Writing;
            self.witness.holder.in_flight = Some(database.tag);
            out.push(Output::Share(ShareCommand::Write(database.tag)));
        }
    }

    /// A live holder keeps the lock. A dead holder loses it within the time of a disk challenge.
    fn on_share_denied(&mut self, out: &mut Vec<Output>) {
        if !self.witness.holder.forming {
            let token = self.witness.holder.token;
            return set_timer(timing::JOIN_RETRY, Timer::Arbitrate(token), out);
        }
        if self.witness.holder.denied {
            return self.on_witness_lost(out);
        }
        self.witness.holder.denied = true;
        self.log_challenge(out);
        set_timer(timing::CHALLENGE, Timer::Arbitrate(self.witness.holder.token), out);
    }

    fn log_challenge(&mut self, out: &mut Vec<Output>) {
        if !std::mem::replace(&mut self.witness.reported.challenged, true) {
            log_event(ClusterEvent::WitnessChallenged, out);
        }
    }

    /// Another node has defended the witness.
    fn on_witness_lost(&mut self, out: &mut Vec<Output>) {
        if let Some(witness) = self.db.witness.filter(|_| !self.witness.reported.lost) {
            self.witness.reported.lost = true;
            log_event(ClusterEvent::WitnessLost(witness), out);
        }
        if self.witness.holder.forming {
            self.forget_witness();
            self.fail_without_witness(false, out);
        } else {
            self.continue_without_witness(false, out);
        }
    }

    /// The witness does not answer this node; it may answer another.
    fn on_witness_failed(&mut self, out: &mut Vec<Output>) {
        let forming = self.witness.holder.forming;
        if let Some(witness) = self.db.witness.filter(|_| !self.witness.reported.failed) {
            self.witness.reported.failed = true;
            log_event(ClusterEvent::WitnessFailed(witness), out);
            // The resource also fails, once, on an owner that cannot bring it online (facts: roles §2).
            let is_first_attempt = self.leads() && !forming && !self.witness.holder.failed;
            if self.witness.is_held() || is_first_attempt {
                log_event(ClusterEvent::WitnessOffline, out);
            }
        }
        if forming && self.membership.is_first_attempt() {
            log_event(ClusterEvent::WitnessNeeded, out);
        }
        if self.witness.holder.forming {
            self.forget_witness();
            self.witness.mark_unreachable(self.me, true);
            self.yield_coordination(out);
        } else {
            self.continue_without_witness(true, out);
        }
    }

    fn forget_witness(&mut self) {
        self.witness.holder =
            WitnessHolder { claimed: self.witness.holder.claimed, ..WitnessHolder::new(self.me) };
    }

    /// Leader: continues without the witness if the nodes have enough votes, and retries later. After a second failure,
    /// the witness moves to another node with the core group and the leadership (facts: roles §1, §2).
    fn continue_without_witness(&mut self, failed: bool, out: &mut Vec<Output>) {
        let again = failed && self.witness.holder.failed;
        self.forget_witness();
        self.witness.holder.failed = true;
        if !self.leads() {
            return;
        }
        let found = tally(&self.db, self.members());
        let forced = self.membership.is_view_forced();
        let is_needed = found.verdict != Verdict::Nodes && !forced;
        // A mark also passes the core group on in the next regroup.
        if failed && (again && self.db.may_core_fail_over() || is_needed) {
            self.witness.mark_unreachable(self.me, true);
        }
        if is_needed && failed && !self.members().is_subset(self.witness.unreachable_from()) {
            return self.next_regroup(out);
        }
        if is_needed {
            let (epoch, votes, total) = (self.db.tag.epoch, found.nodes, found.total);
            self.send_to_members(Message::NoQuorum { epoch, votes, total, outdated: false }, out);
            return self.lose_quorum((votes, total, false), out);
        }
        self.record_share_failed(true, out);
        if again && self.move_core_for_witness(out) {
            return;
        }
        let token = self.next_token();
        self.witness.holder.token = token;
        let pause = match self.db.witness {
            Some(Witness::Disk(_)) | None => timing::DISK_RETRY,
            // Like any resource, it is restarted once in place. After that it waits for WitnessRestartInterval.
            Some(Witness::FileShare | Witness::Cloud) if !again => Policy::NEW.span(Setting::RestartDelay),
            Some(Witness::FileShare | Witness::Cloud) => self.db.properties.witness_restart(),
        };
        set_timer(pause, Timer::WitnessRetry(token), out);
    }

    /// Leader: an administrator takes the witness offline. The members have a majority without it.
    pub(crate) fn stop_witness(&mut self, out: &mut Vec<Output>) {
        if !self.db.witness_stopped {
            log_event(ClusterEvent::WitnessStopped, out);
            self.change(Change::Wanted(CORE_GROUP, Wanted::Offline), out);
            self.ensure_witness(out);
        }
    }

    /// Leader: gives up quorum if a change of votes has come to need the stopped witness. With a failed witness, the
    /// next retry does that.
    pub(crate) fn check_quorum_without_witness(&mut self, out: &mut Vec<Output>) {
        let is_needed = self.db.witness_stopped && !self.db.can_spare_witness(self.members());
        if is_needed && self.stopped.is_none() && !self.stops_cluster && !self.membership.is_view_forced() {
            self.continue_without_witness(false, out);
        }
    }

    /// Leader: an administrator brings a stopped or failed witness online without waiting.
    pub(crate) fn restart_witness(&mut self, out: &mut Vec<Output>) {
        let is_down = self.witness.holder.failed;
        if self.db.witness_stopped {
            self.change(Change::Wanted(CORE_GROUP, Wanted::Online), out);
            // The stop was no failure, so a failed start is the first one.
            (self.witness.holder.failed, self.witness.reported) = Default::default();
        }
        if is_down {
            self.witness.start_round();
            self.ensure_witness(out);
        }
    }

    pub(crate) fn on_witness_retry(&mut self, token: u64, out: &mut Vec<Output>) {
        if self.leads() && self.witness.holder.token == token && self.witness.holder.failed {
            self.ensure_witness(out);
        }
    }

    /// Leader: releases the old witness, configures the new one and takes it.
    pub(crate) fn change_witness(
        &mut self,
        witness: Option<Witness>,
        disk_only: bool,
        out: &mut Vec<Output>,
    ) {
        if self.witness.is_held() {
            match self.db.witness {
                Some(Witness::Disk(lun)) => {
                    out.push(Output::Disk { lun, command: DiskCommand::Unregister(key_of(self.me)) });
                }
                Some(Witness::FileShare | Witness::Cloud) => out.push(Output::Share(ShareCommand::Release)),
                None => (),
            }
        }
        self.change(Change::Quorum { witness, disk_only }, out);
        self.witness.holder = WitnessHolder::new(self.me);
        if self.leads() {
            self.ensure_witness(out);
        }
    }

    /// Checks whether the witness is still held.
    fn defend_witness(&mut self, out: &mut Vec<Output>) {
        if !self.witness.is_held() {
            return;
        }
        match self.db.witness {
            Some(Witness::Disk(lun)) => {
                let mut steps = Vec::new();
                self.witness.holder.disk.defend(&mut steps);
                self.run_witness_steps(lun, steps, out);
            }
            // Rewriting the stored version shows whether the share answers.
            Some(Witness::FileShare | Witness::Cloud) if self.witness.holder.in_flight.is_none() => {
                if let Some(tag) = self.witness.holder.stored {
                    self.witness.holder.in_flight = Some(tag);
                    out.push(Output::Share(ShareCommand::Write(tag)));
                }
            }
            Some(Witness::FileShare | Witness::Cloud) | None => (),
        }
    }

    /// True if another defence would change nothing, provided that the witness has not changed.
    pub(crate) fn is_witness_settled(&self) -> bool {
        match (self.witness.holder.state, self.db.witness) {
            (WitnessState::Nothing, _) => true,
            (WitnessState::Held, Some(Witness::Disk(_))) => {
                self.witness.holder.disk.is_settled(NodeSet::EMPTY)
            }
            (WitnessState::Held, Some(Witness::FileShare | Witness::Cloud)) => {
                self.witness.holder.in_flight.is_none()
            }
            (
                WitnessState::Held | WitnessState::Taking | WitnessState::Reading | WitnessState::Writing,
                _,
            ) => false,
        }
    }

    /// Starts the defence timer for the witness and the disks, unless it is running.
    pub(crate) fn start_defence_timer(&mut self, out: &mut Vec<Output>) {
        if self.witness.defending.is_none() {
            let token = self.next_token();
            self.witness.defending = Some(token);
            set_timer(timing::DEFEND, Timer::Defend(token), out);
        }
    }

    pub(crate) fn on_defend(&mut self, token: u64, out: &mut Vec<Output>) {
        if self.witness.defending != Some(token) {
            return;
        }
        self.witness.defending = None;
        self.defend_witness(out);
        self.defend_disks(out);
        if self.witness.holder.state != WitnessState::Nothing || self.holds_disks() {
            self.start_defence_timer(out);
        }
    }
}
