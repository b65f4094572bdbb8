//! Storage Replica: a volume, its copy, and the log between them (facts: replication §4).

mod actions;

use lab_kernel::{SimDuration, SimTime};
use lab_units::{BitsPerSec, Bytes, HostId, LunId, Name, VmId};

use crate::writes::{Amount, Writes, amount_in, amount_of, bytes_of, time_for};
use crate::{Bug, Event, Replication, Side, Subject, Transfer, VolumeEvent};

/// Facts: replication A6.
const LOG_WRITE: SimDuration = SimDuration::from_micros(200);
/// How long synchronous writes wait for a silent destination (facts: replication A6).
const PATIENCE: SimDuration = SimDuration::from_secs(20);
/// How often an asynchronous source that is behind checks its log and its RPO (facts: replication L3).
const PROGRESS_CHECK: SimDuration = SimDuration::from_secs(10);
/// A guest makes one write of this size at a time (facts: replication A8).
pub const WRITE_SIZE: Bytes = Bytes::kib(64);

/// The most that one guest can write if each write takes this long (facts: replication A8).
pub fn write_limit(latency: SimDuration) -> BitsPerSec {
    BitsPerSec(WRITE_SIZE.0 * 8 * 1_000_000_000 / latency.as_nanos().max(1))
}

/// The variants have Windows' names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Mode {
    Synchronous,
    Asynchronous,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct VolumeSettings {
    pub mode: Mode,
    /// The lag at which asynchronous replication raises an alarm.
    pub rpo: SimDuration,
    pub log_size: Bytes,
}

impl Default for VolumeSettings {
    /// Facts: replication S2, S4, S8.
    fn default() -> Self {
        Self { mode: Mode::Synchronous, rpo: SimDuration::from_secs(30), log_size: Bytes::gib(8) }
    }
}

/// The replication group on one side.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Group {
    pub name: Name,
    pub host: HostId,
    pub log: LunId,
}

/// A group whose partnership was removed. A destination stays dismounted until its group is removed too.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LoneGroup {
    pub group: Group,
    pub volume: LunId,
    pub side: Side,
    pub settings: VolumeSettings,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartnershipSpec {
    pub source: Group,
    pub volume: LunId,
    pub destination: Group,
    pub copy: LunId,
    pub settings: VolumeSettings,
    /// The destination already holds the same data.
    pub is_seeded: bool,
}

/// What the owner reports about a partnership.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct VolumeContact {
    pub from: HostId,
    pub to: HostId,
    pub is_source_up: bool,
    /// Both sides are up and reach each other.
    pub is_open: bool,
    /// The source's cluster has not yet decided which side continues.
    pub awaits_quorum: bool,
    pub round_trip: SimDuration,
}

/// Facts: replication V3.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// Synchronous, and in sync.
    Continuous,
    WithinRpo,
    OutOfRpo,
    InitialBlockCopy,
    BlockCopy,
    LogCopy,
    WaitingForQuorum,
    Disconnected,
    Suspended,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct BlockCopy {
    left: Amount,
    is_initial: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Partnership {
    /// The source's data volume. When the direction changes, the owner swaps the disks behind this id and `copy`.
    pub volume: LunId,
    pub copy: LunId,
    pub source: Group,
    pub destination: Group,
    pub settings: VolumeSettings,
    pub size: Bytes,
    /// The VMs that write to the volume.
    pub vms: Vec<VmId>,
    pub contact: VolumeContact,
    pub suspended_at: Option<Side>,
    /// The destination has every confirmed write, and the source waits for it before it confirms another.
    pub is_in_sync: bool,
    pub(crate) writes: Writes,
    /// The last moment of which the destination had a consistent copy.
    pub(crate) shown: SimTime,
    pub(crate) rate: BitsPerSec,
    /// The part of the writes that has left the source, or that a block copy covers.
    sent: Amount,
    blocks: Option<BlockCopy>,
    /// Until when synchronous writes wait for the destination.
    waits_until: SimTime,
    is_catching_up: bool,
    is_out_of_rpo: bool,
    confirms_early: bool,
}

impl Partnership {
    pub fn group_at(&self, side: Side) -> &Group {
        if side == Side::Primary { &self.source } else { &self.destination }
    }

    /// The moment that the destination shows; `None` while a block copy makes it unusable (facts: replication A7).
    pub fn shows(&self) -> Option<SimTime> {
        self.blocks.is_none().then_some(self.shown)
    }

    pub fn status(&self) -> Status {
        match self.blocks {
            _ if self.suspended_at.is_some() => Status::Suspended,
            _ if self.holds_writes() && self.contact.is_source_up && self.contact.awaits_quorum => {
                Status::WaitingForQuorum
            }
            _ if !self.contact.is_open => Status::Disconnected,
            Some(BlockCopy { is_initial: true, .. }) => Status::InitialBlockCopy,
            Some(_) => Status::BlockCopy,
            None if self.is_catching_up => Status::LogCopy,
            None if self.settings.mode == Mode::Synchronous => Status::Continuous,
            None if self.is_out_of_rpo => Status::OutOfRpo,
            None => Status::WithinRpo,
        }
    }

    /// What is still to be sent.
    pub fn remaining(&self, now: SimTime) -> Bytes {
        bytes_of(self.backlog(now) + self.blocks.map_or(0, |it| it.left))
    }

    /// True while each write of a guest travels to the destination before it is confirmed (facts: replication S4, S6).
    pub fn is_mirroring(&self) -> bool {
        self.settings.mode == Mode::Synchronous
            && self.is_connected()
            && self.blocks.is_none_or(|it| !it.is_initial)
    }

    /// True while writes wait for a silent destination.
    pub fn holds_writes(&self) -> bool {
        self.is_in_sync && !self.contact.is_open && !self.confirms_early
    }

    /// The time that replication adds to each write (facts: replication S5).
    pub fn write_latency(&self) -> SimDuration {
        if self.is_mirroring() { self.contact.round_trip + LOG_WRITE } else { LOG_WRITE }
    }

    /// The most that one guest beside its volume can write while [`Self::is_mirroring`].
    pub fn write_limit(&self) -> BitsPerSec {
        write_limit(self.write_latency())
    }

    fn is_connected(&self) -> bool {
        self.contact.is_open && self.suspended_at.is_none()
    }

    fn backlog(&self, now: SimTime) -> Amount {
        self.writes.at(now).written - self.sent
    }

    pub(crate) fn is_ahead(&self, now: SimTime) -> bool {
        self.shown > now || self.sent > self.writes.at(now).written
    }

    /// The rate of the writes that reach the destination without the transfer.
    fn mirrored_rate(&self) -> BitsPerSec {
        if self.is_mirroring() { self.writes.rate() } else { BitsPerSec(0) }
    }

    pub(crate) fn advance(&mut self, before: SimTime, now: SimTime) {
        if !self.is_connected() {
            return;
        }
        let (span, written) = (now.since(before), self.writes.at(now).written);
        self.sent += amount_in(span, self.mirrored_rate());
        if let Some(blocks) = &mut self.blocks {
            blocks.left = blocks.left.saturating_sub(amount_in(span, self.rate));
            return;
        }
        self.sent = written.min(self.sent + amount_in(span, self.rate));
        // An asynchronous write is confirmed while it is still on the wire.
        let delay = if self.is_mirroring() { 0 } else { self.contact.round_trip.as_nanos() / 2 };
        let arrived = SimTime::from_nanos(now.as_nanos().saturating_sub(delay));
        self.shown = self.shown.max(self.writes.time_of(self.sent, now).min(arrived));
    }

    pub(crate) fn transfer(&self, now: SimTime) -> Option<Transfer> {
        let is_behind = self.blocks.is_some() || self.backlog(now) > 0;
        let demand = (!is_behind).then(|| BitsPerSec(self.writes.rate().0 - self.mirrored_rate().0));
        let VolumeContact { from, to, .. } = self.contact;
        let has_work = self.is_connected() && demand != Some(BitsPerSec(0));
        has_work.then_some(Transfer {
            subject: Subject::Volume(self.volume),
            from,
            to,
            demand,
            is_initial_copy: false,
        })
    }

    pub(crate) fn next_wake(&self, now: SimTime) -> Option<SimTime> {
        if !self.is_connected() {
            return Some(self.waits_until).filter(|until| self.is_in_sync && *until > now);
        }
        if let Some(blocks) = self.blocks {
            return Some(now + time_for(blocks.left, self.rate)?);
        }
        let (backlog, sending, writing) =
            (self.backlog(now), self.rate.0 + self.mirrored_rate().0, self.writes.rate().0);
        let caught_up =
            time_for(backlog, BitsPerSec(sending.saturating_sub(writing))).filter(|_| backlog > 0);
        let period = PROGRESS_CHECK.as_nanos();
        let is_lagging = !self.is_mirroring() && (backlog > 0 || sending < writing);
        let check = is_lagging.then(|| SimDuration::from_nanos(period - now.as_nanos() % period));
        caught_up.into_iter().chain(check).min().map(|span| now + span)
    }

    /// Covers the backlog with a copy of the changed blocks, and of `more`.
    fn start_block_copy(&mut self, now: SimTime, more: Amount, is_initial: bool) -> VolumeEvent {
        let left = (self.backlog(now) + more).min(amount_of(self.size));
        (self.blocks, self.sent) = (Some(BlockCopy { left, is_initial }), self.writes.at(now).written);
        VolumeEvent::BlockCopyStarted(bytes_of(left))
    }

    fn settle(&mut self, now: SimTime, log: &mut dyn FnMut(VolumeEvent)) {
        if !self.is_connected() {
            let is_free = self.contact.is_source_up && !self.contact.awaits_quorum && self.waits_until <= now;
            if self.is_in_sync && !self.contact.is_open && is_free {
                self.is_in_sync = false;
                log(VolumeEvent::WritesAlone);
            }
            return;
        }
        if self.blocks.take_if(|it| it.left == 0).is_some() {
            self.is_catching_up = true;
            log(VolumeEvent::BlockCopyEnded);
        }
        // The log has wrapped (facts: replication S7).
        if self.blocks.is_none() && self.backlog(now) > amount_of(self.settings.log_size) {
            log(self.start_block_copy(now, 0, false));
        }
        self.advance(now, now);
        let is_current = self.blocks.is_none() && self.backlog(now) == 0;
        self.is_in_sync = is_current && self.is_mirroring();
        let is_late = now.since(self.shown) > self.settings.rpo;
        let is_steady = is_current || self.blocks.is_none() && !self.is_mirroring() && !is_late;
        if self.is_catching_up && is_steady {
            self.is_catching_up = false;
            log(VolumeEvent::CaughtUp);
        }
        let is_late = is_late && self.settings.mode == Mode::Asynchronous && self.blocks.is_none();
        if self.blocks.is_none() && std::mem::replace(&mut self.is_out_of_rpo, is_late) != is_late {
            log(if is_late { VolumeEvent::RpoExceeded } else { VolumeEvent::RpoMet });
        }
    }

    /// Follows the loss or the return of the connection.
    fn reconnect(&mut self, now: SimTime, was_connected: bool) -> Option<VolumeEvent> {
        match (was_connected, self.is_connected()) {
            (true, false) => {
                if self.blocks.is_none() {
                    self.sent = self.sent.min(self.writes.at(self.shown).written);
                }
                (self.rate, self.waits_until) = (BitsPerSec(0), now + PATIENCE);
                (!self.contact.is_open).then_some(VolumeEvent::Disconnected)
            }
            (false, true) => {
                self.is_catching_up = true;
                let is_in_log = self.blocks.is_none()
                    && (1..=amount_of(self.settings.log_size)).contains(&self.backlog(now));
                is_in_log.then(|| VolumeEvent::LogCopyStarted(self.remaining(now)))
            }
            _ => None,
        }
    }
}

impl Replication {
    /// The partnership in which a LUN is the source or the destination.
    pub fn partnership_of(&self, lun: LunId) -> Option<&Partnership> {
        self.partnerships.iter().find(|it| it.volume == lun || it.copy == lun)
    }

    /// The partnership of the volume that holds a VM.
    pub fn partnership_under(&self, vm: VmId) -> Option<&Partnership> {
        self.partnerships.iter().find(|it| it.vms.contains(&vm))
    }

    /// True for a destination, and for a source whose group is suspended (facts: replication S3, S10, S11).
    pub fn is_dismounted(&self, lun: LunId) -> bool {
        self.partnership_of(lun).is_some_and(|it| it.copy == lun || it.suspended_at == Some(Side::Primary))
            || self.lone_groups.iter().any(|it| it.volume == lun && it.side == Side::Replica)
    }

    /// True for the data and log volumes of all groups.
    pub fn is_in_group(&self, lun: LunId) -> bool {
        self.partnerships
            .iter()
            .any(|it| [it.volume, it.copy, it.source.log, it.destination.log].contains(&lun))
            || self.lone_groups.iter().any(|it| it.volume == lun || it.group.log == lun)
    }

    pub fn report_volume(&mut self, volume: LunId, contact: VolumeContact, vms: Vec<VmId>) {
        let Some(it) = self.partnerships.iter_mut().find(|it| it.volume == volume) else { return };
        let was_connected = it.is_connected();
        (it.contact, it.vms, it.confirms_early) = (contact, vms, self.bug == Some(Bug::ConfirmsEarly));
        self.events.extend(it.reconnect(self.now, was_connected).map(|event| Event::Volume(volume, event)));
    }

    pub(crate) fn settle_partnerships(&mut self) {
        for it in &mut self.partnerships {
            let volume = it.volume;
            it.settle(self.now, &mut |event| self.events.push(Event::Volume(volume, event)));
        }
    }
}
