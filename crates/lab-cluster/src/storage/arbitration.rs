//! Challenge and defence of a disk by SCSI-3 persistent reservation (facts: quorum §5, storage §3).
//!
//! ```text
//!            start                 nobody holds it              GOOD
//!   Idle ----------> Registering ---> Reading ---> Reserving --------------> Cleaning ---> Held
//!                                      |   \ the holder needs no challenge   ^   |        |
//!                                      |    +--> Preempting --------------------+   |      defend:
//!                    held by a stranger|              ^                             |   read; own key gone -> Lost
//!                                      v              | own key still there,        |   stranger's key -> preempt
//!                                   Waiting 7 s --> Rereading   same holder         +-- strangers' keys preempted
//! ```
//! A live holder removes the challenger's registration within 3 s. A challenger that still finds its own key after 7 s
//! therefore knows that the holder is dead. If the holder has changed, another challenger was faster, and the wait
//! starts again.

use lab_kernel::SimDuration;
use lab_units::scsi::{PrKey, ReservationType, ScsiStatus};
use lab_units::{NodeId, NodeSet};

use crate::io::{DiskCommand, DiskReply};
use crate::rules::timing;

/// The type of every reservation that the cluster makes. Only registrants may write, so a key is the right to write.
pub const RESERVATION: ReservationType = ReservationType::WriteExclusiveRegistrantsOnly;

const KEY_MARK: u64 = 0x5746_0000_0000_0000;

/// The key under which a node registers; a fixed function of its id, never zero.
pub const fn key_of(node: NodeId) -> PrKey {
    PrKey(KEY_MARK | node.0 as u64)
}

/// The node that registers under `key`; `None` for a key no cluster node uses.
pub fn node_of(key: PrKey) -> Option<NodeId> {
    let id = u32::try_from(key.0 ^ KEY_MARK).ok()?;
    (1..=NodeSet::MAX_ID).contains(&id).then_some(NodeId(id))
}

/// An action or result that the state machine returns to its caller.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ArbitrationStep {
    Send(DiskCommand),
    /// Call [`Reservation::on_wait_over`] after this span.
    Wait(SimDuration),
    /// This node holds the reservation and has removed all foreign keys.
    Won,
    /// Someone else holds the disk.
    Lost,
    /// This node held the reservation and has lost it.
    Gone,
    /// A defence is complete: the reservation is still held, and no foreign key is registered.
    Safe,
    /// The disk does not answer, or does not support reservations.
    Failed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum State {
    Idle,
    Registering,
    Reading,
    Waiting(PrKey),
    Rereading(PrKey),
    Reserving,
    Preempting,
    Cleaning,
    Held,
}

/// One node's reservation of one disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Reservation {
    key: PrKey,
    state: State,
    /// Holders that will not defend, so their reservation is preempted at once.
    non_defenders: NodeSet,
    /// Any other holder is challenged, and preempted only if it does not defend.
    challenges: bool,
    /// Nodes whose registrations the holder leaves in place.
    allowed: NodeSet,
    awaited: Option<DiskCommand>,
    to_preempt: Vec<PrKey>,
    /// Another defence was requested while one was running; the allowed nodes may have changed.
    again: bool,
    /// The allowed nodes at the time of the last search for foreign keys.
    checked_against: Option<NodeSet>,
    waits: u32,
}

/// How many times a challenger waits before it gives up. Two waits fit into the longest arbitration.
const WAITS_MAX: u32 = 2;

impl Reservation {
    pub(crate) fn new(me: NodeId) -> Self {
        Self {
            key: key_of(me),
            state: State::Idle,
            non_defenders: NodeSet::EMPTY,
            challenges: false,
            allowed: NodeSet::EMPTY,
            awaited: None,
            to_preempt: Vec::new(),
            again: false,
            checked_against: None,
            waits: 0,
        }
    }

    pub(crate) fn is_held(&self) -> bool {
        matches!(self.state, State::Held)
    }

    pub(crate) fn set_allowed(&mut self, allowed: NodeSet) {
        self.allowed = allowed;
    }

    /// True if another defence would change nothing, provided that the disk has not changed.
    pub(crate) fn is_settled(&self, allowed: NodeSet) -> bool {
        self.is_held() && self.awaited.is_none() && self.checked_against == Some(allowed)
    }

    pub(crate) fn start(
        &mut self,
        non_defenders: NodeSet,
        challenges: bool,
        steps: &mut Vec<ArbitrationStep>,
    ) {
        self.non_defenders = non_defenders;
        self.challenges = challenges;
        self.waits = 0;
        self.send(State::Registering, DiskCommand::Register(self.key), steps);
    }

    /// Resets the state without sending a command to the disk.
    pub(crate) fn reset(&mut self) {
        self.state = State::Idle;
        self.awaited = None;
    }

    /// Returns to the held state after an aborted attempt to take the disk again.
    pub(crate) fn resume_holding(&mut self) {
        self.state = State::Held;
        self.awaited = None;
        self.to_preempt.clear();
    }

    /// Checks that a held disk is still held, and removes foreign keys.
    pub(crate) fn defend(&mut self, steps: &mut Vec<ArbitrationStep>) {
        if !self.is_held() {
            return;
        }
        if self.awaited.is_some() {
            self.again = true;
        } else {
            self.send(State::Held, DiskCommand::ReadReservation, steps);
        }
    }

    pub(crate) fn on_wait_over(&mut self, steps: &mut Vec<ArbitrationStep>) {
        if let State::Waiting(holder) = self.state {
            self.send(State::Rereading(holder), DiskCommand::ReadReservation, steps);
        }
    }

    /// Handles a reply from the disk. Returns true if this state machine was waiting for it.
    pub(crate) fn on_reply(
        &mut self,
        command: &DiskCommand,
        reply: &DiskReply,
        steps: &mut Vec<ArbitrationStep>,
    ) -> bool {
        if self.awaited.as_ref() != Some(command) {
            return false;
        }
        self.awaited = None;
        match reply {
            DiskReply::NoPath => self.fail(steps),
            DiskReply::Status(ScsiStatus::CheckCondition(sense)) if sense.key == UNIT_ATTENTION => {
                self.send(self.state, command.clone(), steps);
            }
            DiskReply::Status(ScsiStatus::CheckCondition(_) | ScsiStatus::FunctionComplete) => {
                self.fail(steps)
            }
            DiskReply::Status(ScsiStatus::Good) => self.on_status(true, steps),
            DiskReply::Status(ScsiStatus::ReservationConflict) => self.on_status(false, steps),
            DiskReply::Reservation { keys, holder } => {
                let holder = holder.map(|(key, _)| key);
                self.on_reading(keys, holder, steps);
            }
            DiskReply::Database(_) => (),
        }
        true
    }

    fn on_status(&mut self, good: bool, steps: &mut Vec<ArbitrationStep>) {
        match self.state {
            State::Registering if good => self.send(State::Reading, DiskCommand::ReadReservation, steps),
            State::Reserving | State::Preempting if good => self.start_cleaning(steps),
            // Another node reserved first. Read the reservation to learn which.
            State::Reserving => self.send(State::Reading, DiskCommand::ReadReservation, steps),
            State::Registering | State::Preempting => self.lose(steps),
            // A conflict here may only mean that the foreign key is already gone.
            State::Cleaning | State::Held => self.preempt_next(steps),
            State::Idle | State::Reading | State::Waiting(_) | State::Rereading(_) => (),
        }
    }

    fn on_reading(&mut self, keys: &[PrKey], holder: Option<PrKey>, steps: &mut Vec<ArbitrationStep>) {
        let registered = keys.contains(&self.key);
        let mine = holder == Some(self.key);
        match self.state {
            State::Reading => match holder {
                // Without its key, every attempt to reserve would conflict.
                None if !registered => self.lose(steps),
                None => self.send(State::Reserving, DiskCommand::Reserve(self.key, RESERVATION), steps),
                Some(_) if mine => self.start_cleaning(steps),
                Some(holder) if self.may_preempt_at_once(holder) => {
                    self.preempt(State::Preempting, holder, steps)
                }
                Some(holder) => self.wait(holder, steps),
            },
            State::Rereading(_) if !registered => self.lose(steps),
            State::Rereading(before) => match holder {
                None => self.send(State::Reserving, DiskCommand::Reserve(self.key, RESERVATION), steps),
                Some(_) if mine => self.start_cleaning(steps),
                Some(holder) if holder == before => self.preempt(State::Preempting, holder, steps),
                Some(holder) => self.wait(holder, steps),
            },
            State::Cleaning | State::Held if registered && mine => {
                self.find_foreign_keys(keys);
                self.preempt_next(steps);
            }
            State::Cleaning => self.lose(steps),
            State::Held => {
                self.state = State::Idle;
                steps.push(ArbitrationStep::Gone);
            }
            State::Idle | State::Registering | State::Waiting(_) | State::Reserving | State::Preempting => (),
        }
    }

    fn may_preempt_at_once(&self, holder: PrKey) -> bool {
        !self.challenges || node_of(holder).is_none_or(|node| self.non_defenders.contains(node))
    }

    fn wait(&mut self, holder: PrKey, steps: &mut Vec<ArbitrationStep>) {
        if self.waits == WAITS_MAX {
            return self.lose(steps);
        }
        self.waits += 1;
        self.state = State::Waiting(holder);
        steps.push(ArbitrationStep::Wait(timing::CHALLENGE));
    }

    fn start_cleaning(&mut self, steps: &mut Vec<ArbitrationStep>) {
        self.send(State::Cleaning, DiskCommand::ReadReservation, steps);
    }

    fn find_foreign_keys(&mut self, keys: &[PrKey]) {
        let stays =
            |key: &PrKey| *key == self.key || node_of(*key).is_some_and(|node| self.allowed.contains(node));
        self.checked_against = Some(self.allowed);
        self.to_preempt = keys.iter().copied().filter(|key| !stays(key)).collect();
        self.to_preempt.dedup();
    }

    fn preempt_next(&mut self, steps: &mut Vec<ArbitrationStep>) {
        match self.to_preempt.pop() {
            Some(victim) => self.preempt(self.state, victim, steps),
            None if matches!(self.state, State::Cleaning) => {
                self.state = State::Held;
                steps.push(ArbitrationStep::Won);
            }
            None if std::mem::take(&mut self.again) => self.defend(steps),
            None => steps.push(ArbitrationStep::Safe),
        }
    }

    fn preempt(&mut self, state: State, victim: PrKey, steps: &mut Vec<ArbitrationStep>) {
        let command = DiskCommand::Preempt { key: self.key, victim, kind: RESERVATION };
        self.send(state, command, steps);
    }

    fn send(&mut self, state: State, command: DiskCommand, steps: &mut Vec<ArbitrationStep>) {
        self.state = state;
        self.awaited = Some(command.clone());
        steps.push(ArbitrationStep::Send(command));
    }

    fn lose(&mut self, steps: &mut Vec<ArbitrationStep>) {
        self.reset();
        steps.push(ArbitrationStep::Lost);
    }

    fn fail(&mut self, steps: &mut Vec<ArbitrationStep>) {
        self.reset();
        steps.push(ArbitrationStep::Failed);
    }
}

/// Sense key of a unit attention: the command was not carried out, the next one will be.
pub(crate) const UNIT_ATTENTION: u8 = 6;

#[cfg(test)]
mod tests;
