//! The state machine of one migration's memory: pure data, driven from outside.

use lab_kernel::{Digest, Digestible, SimDuration, SimTime};
use lab_units::{BitsPerSec, Bytes};

use super::decide::{Next, Pass, after_pass};
use super::fact::Fact;
use super::method::{CopyMethod, CopyTask, PauseCause};
use super::policy::Policy;
use super::reason::Reason;
use crate::guest::{Memory, Writer};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// Connection and configuration; no page has been sent.
    Setup,
    /// Pages are sent while the guest runs (brownout).
    Copying,
    /// The guest is stopped and the last pages are sent (blackout begins).
    StopAndCopy,
    /// Device state, storage handle, resume (blackout ends).
    Handover,
    /// The guest runs on the target.
    Done,
    /// The guest stays on the source.
    GivenUp,
}

/// The memory copy of one migration. The module's documentation says how to drive it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Precopy {
    policy: Policy,
    memory: Memory,
    phase: Phase,
    started: SimTime,
    at: SimTime,
    pub(super) method: CopyMethod,
    passes: Vec<Pass>,
    /// Why the guest was stopped or the copy given up; `None` until then.
    reason: Option<Reason>,
    /// `None` until the guest stopped.
    stopped_at: Option<SimTime>,
    /// How long the handover waited for its link.
    extend_handover: SimDuration,
}

impl Precopy {
    /// A migration of this memory that begins now.
    pub fn new(policy: Policy, memory: Memory, now: SimTime) -> Self {
        let method = CopyMethod::new(&policy, &memory, now);
        let passes = Vec::new();
        let phase = Phase::Setup;
        Self {
            policy,
            memory,
            phase,
            started: now,
            at: now,
            method,
            passes,
            reason: None,
            stopped_at: None,
            extend_handover: SimDuration::ZERO,
        }
    }

    /// Time until the next step at this bandwidth, about 100 ms at most while pages are sent; `None` after the end.
    pub fn next_wake(&self, offered: BitsPerSec) -> Option<SimDuration> {
        let until = |moment: SimTime| moment.since(self.at);
        match self.phase {
            Phase::Setup => Some(until(self.setup_ends())),
            Phase::Copying | Phase::StopAndCopy => {
                let wake = self.method.time_to_wake(self.at, offered, &self.task());
                Some(self.deadline().map_or(wake, |deadline| wake.min(until(deadline))))
            }
            Phase::Handover => Some(until(self.handover_ends())),
            Phase::Done | Phase::GivenUp => None,
        }
    }

    /// The bandwidth that the copy could use now: zero while it sends no pages, `BitsPerSec(u64::MAX)` without a cap.
    pub fn demand(&self) -> BitsPerSec {
        match self.phase {
            Phase::Copying => self.policy.capped(BitsPerSec(u64::MAX)),
            Phase::StopAndCopy => BitsPerSec(u64::MAX),
            Phase::Setup | Phase::Handover | Phase::Done | Phase::GivenUp => BitsPerSec(0),
        }
    }

    /// Advances the copy and the guest to `now`. `offered` is the bandwidth since the last call.
    pub fn advance(&mut self, now: SimTime, offered: BitsPerSec, guest: &mut Writer) -> Vec<Fact> {
        let mut facts = Vec::new();
        while self.at <= now && self.step(now, offered, guest, &mut facts) {}
        facts
    }

    /// Prolongs a handover by the time for which the link was cut. No effect in other phases.
    pub fn extend_handover(&mut self, span: SimDuration) {
        if self.phase == Phase::Handover {
            self.extend_handover += span;
        }
    }

    pub const fn phase(&self) -> Phase {
        self.phase
    }

    pub const fn is_over(&self) -> bool {
        matches!(self.phase, Phase::Done | Phase::GivenUp)
    }

    pub const fn policy(&self) -> &Policy {
        &self.policy
    }

    pub const fn memory(&self) -> &Memory {
        &self.memory
    }

    pub const fn started(&self) -> SimTime {
        self.started
    }

    /// The moment up to which it was advanced.
    pub const fn at(&self) -> SimTime {
        self.at
    }

    /// The finished passes. Stop-and-copy is the last.
    pub fn passes(&self) -> &[Pass] {
        &self.passes
    }

    /// Bytes put on the wire so far.
    pub fn transferred(&self) -> Bytes {
        self.method.view().pass.bytes_in_all
    }

    /// Why the guest was stopped or the copy given up; `None` until then.
    pub const fn reason(&self) -> Option<&Reason> {
        self.reason.as_ref()
    }

    /// How long the guest has been stopped. Zero before the stop, and final once the guest has resumed.
    pub fn blackout(&self) -> SimDuration {
        self.stopped_at.map_or(SimDuration::ZERO, |stopped| self.at.since(stopped))
    }

    /// Time since the start. Final once the copy has ended.
    pub fn total(&self) -> SimDuration {
        self.at.since(self.started)
    }

    /// Advances to the end of the phase, pass or window. Returns false if nothing more happens up to `now`.
    pub(super) fn step(
        &mut self,
        now: SimTime,
        offered: BitsPerSec,
        guest: &mut Writer,
        facts: &mut Vec<Fact>,
    ) -> bool {
        match self.phase {
            Phase::Setup => {
                let ends = self.setup_ends();
                self.at = now.min(ends);
                guest.skip_until(self.at);
                if self.at == ends {
                    self.phase = Phase::Copying;
                    self.method = CopyMethod::new(&self.policy, &self.memory, self.at);
                    facts.push(Fact::CopyBegan { at: self.at });
                }
                self.at == ends
            }
            Phase::Copying | Phase::StopAndCopy => self.copy(now, offered, guest, facts),
            Phase::Handover => {
                let ends = self.handover_ends();
                self.at = now.min(ends);
                guest.advance_paused_to(self.at);
                if self.at == ends {
                    self.phase = Phase::Done;
                    guest.set_speed(1_000);
                    facts.push(self.resumed());
                }
                self.at == ends
            }
            Phase::Done | Phase::GivenUp => false,
        }
    }

    fn copy(&mut self, now: SimTime, offered: BitsPerSec, guest: &mut Writer, facts: &mut Vec<Fact>) -> bool {
        let deadline = self.deadline().unwrap_or(SimTime::MAX);
        let task =
            CopyTask { policy: &self.policy, memory: &self.memory, live: self.phase == Phase::Copying };
        let progress = self.method.run(self.at, now.min(deadline), offered, &task, guest);
        self.at = progress.at;
        if self.phase == Phase::StopAndCopy {
            guest.advance_paused_to(self.at);
        }
        match progress.end {
            PauseCause::Decide(pass) => self.end_pass(pass, guest, facts),
            PauseCause::Sent(pass) => {
                self.passes.push(pass);
                self.phase = Phase::Handover;
                facts.push(Fact::LastPageSent { at: self.at, pass });
            }
            PauseCause::Time if self.at == deadline => {
                let (after, left) = (self.total(), self.method.left().bytes());
                self.abort(Reason::TimeLimit { after, left }, guest, facts);
            }
            PauseCause::Window => (),
            PauseCause::Time => return false,
        }
        true
    }

    fn end_pass(&mut self, pass: Pass, guest: &mut Writer, facts: &mut Vec<Fact>) {
        let next = after_pass(&pass, &self.policy);
        self.passes.push(pass);
        facts.push(Fact::PassEnded { at: self.at, pass, next });
        match next {
            Next::AnotherPass(_) => self.method.begin_live_pass(&self.memory, self.at),
            Next::AnotherPassSlower { permille, .. } => {
                guest.set_speed(guest.speed_permille() * permille / 1_000);
                self.method.begin_live_pass(&self.memory, self.at);
            }
            Next::StopAndCopy(reason) => {
                self.method.begin_last_pass(&self.memory, self.at, guest);
                self.phase = Phase::StopAndCopy;
                self.reason = Some(reason);
                self.stopped_at = Some(self.at);
                facts.push(Fact::GuestStopped { at: self.at, reason });
            }
            Next::GiveUp(reason) => self.abort(reason, guest, facts),
        }
    }

    fn abort(&mut self, reason: Reason, guest: &mut Writer, facts: &mut Vec<Fact>) {
        self.phase = Phase::GivenUp;
        self.reason = Some(reason);
        guest.set_speed(1_000);
        facts.push(Fact::GaveUp { at: self.at, reason });
    }

    fn resumed(&self) -> Fact {
        let (blackout, total, transferred) = (self.blackout(), self.total(), self.transferred());
        Fact::Resumed { at: self.at, blackout, total, transferred }
    }

    fn setup_ends(&self) -> SimTime {
        self.started + self.policy.costs.setup
    }

    fn handover_ends(&self) -> SimTime {
        let sent = self.passes.last().map_or(self.at, |pass| pass.started + pass.took);
        sent + self.policy.costs.handover + self.extend_handover
    }

    /// The end of the time limit; `None` if there is no limit or the guest is already stopped.
    fn deadline(&self) -> Option<SimTime> {
        let after = self.policy.give_up_after.filter(|_| self.phase == Phase::Copying)?;
        Some(self.started + after)
    }

    fn task(&self) -> CopyTask<'_> {
        CopyTask { policy: &self.policy, memory: &self.memory, live: self.phase == Phase::Copying }
    }
}

impl Digestible for Precopy {
    fn write(&self, digest: &mut Digest) {
        digest.add(&self.policy);
        digest.add(&self.memory);
        digest.plain(&self.phase);
        digest.u64(self.started.as_nanos());
        digest.u64(self.at.as_nanos());
        digest.add(&self.method);
        digest.add(&self.passes);
        digest.plain(&self.reason);
        digest.plain(&(&self.stopped_at, self.extend_handover));
    }
}
