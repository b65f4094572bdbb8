//! The two copies of each replicated disk: the moment that each shows, and where the recent writes are.

mod strip;

use lab_kernel::{SimDuration, SimTime};
use lab_text::{bytes, counted};
use lab_units::{BitsPerSec, Bytes, HostId, LunId, OrderBy, VmId};
use lab_view::mark::Mark;
use lab_view::object::ObjectRef;
use lab_view::recovery::{CopyKind, InTransit, Recovery, recoveries};
use lab_view::text::{rate, span};
use lab_world::sites::{
    FailoverKind, Loss, Member, Partnership, Replication, SiteId, State, Status, Subject, Unsaved,
};

use super::{room_of, room_of_vm, time_of_day};
use crate::build::Lab;
use crate::build::words::{countdown, label};
use crate::scene::sites::{DiskCopy, Strip, Writes};

const MAX_DISKS: usize = 3;

/// The disks of a VM, or a volume of Storage Replica.
pub(super) struct Disk {
    /// The copy that is in use.
    source: End,
    destination: Option<End>,
    vms: Vec<VmId>,
    /// The moment that the destination shows, if a failover could use it.
    shows: Option<SimTime>,
    /// The destination is the former source, and has received nothing since the failover.
    has_failed_over: bool,
    write_rate: BitsPerSec,
    at_risk: Unsaved,
    /// The moment after which the writes are at risk. `None` if the whole disk is.
    at_risk_since: Option<SimTime>,
    loss: Option<Loss>,
    interval: SimDuration,
    traffic: Traffic,
    /// What the destination is doing.
    status: (Mark, String),
}

struct End {
    object: ObjectRef,
    name: String,
    room: usize,
}

#[derive(Clone, Copy)]
enum Traffic {
    None,
    /// A log or a whole copy of Hyper-V Replica.
    Parcel(InTransit),
    /// Storage Replica is behind by this much.
    Backlog(Bytes),
    /// Storage Replica sends each write at once.
    Stream,
}

pub(super) fn disks(lab: &Lab<'_>, model: &Replication) -> Vec<Disk> {
    let (rows, transfers) = (recoveries(lab.world, lab.now), model.transfers());
    let volumes = model.partnerships.iter().map(|it| of_volume(lab, it, &rows));
    let vms = rows.iter().filter_map(|row| {
        of_vm(lab, row, transfers.iter().any(|transfer| transfer.subject == Subject::Vm(row.vm)))
    });
    volumes.chain(vms).collect()
}

/// `None` for a VM on a replicated volume, and for one that has neither a replica nor writes.
fn of_vm(lab: &Lab<'_>, row: &Recovery, is_sending: bool) -> Option<Disk> {
    let end = |vm, kind| End {
        object: ObjectRef::Vm(vm),
        name: format!("{kind} of {}", row.name),
        room: room_of_vm(lab.world, vm),
    };
    let alone = Disk {
        source: end(row.vm, "Disk"),
        destination: None,
        vms: vec![row.vm],
        shows: None,
        has_failed_over: false,
        write_rate: row.write_rate,
        at_risk: row.at_risk,
        at_risk_since: None,
        loss: row.loss,
        interval: SimDuration::ZERO,
        traffic: Traffic::None,
        status: (Mark::Off, String::new()),
    };
    let Some(copy) = &row.copy else { return (row.at_risk.bytes.0 > 0).then_some(alone) };
    let CopyKind::Replica { vm, state, interval, next_cycle, in_transit, .. } = copy.kind else {
        return None;
    };
    let parcel = in_transit.filter(|_| is_sending);
    let has_failed_over = matches!(state, State::FailedOver | State::FailedOverWaitingCompletion);
    let words = |mark, words: &str| (mark, words.to_owned());
    let status = match (parcel, state) {
        (Some(it), _) => (Mark::Ok, format!("Receiving: {} of {}", bytes(it.arrived.0), bytes(it.size.0))),
        (_, State::FailedOver | State::FailedOverWaitingCompletion) => {
            words(Mark::Off, "Receives nothing until replication is reversed")
        }
        _ if copy.shows.is_some() && is_lost(lab, &alone.source) => {
            words(Mark::Ok, "Available for a failover")
        }
        (_, State::Replicating) if next_cycle > lab.now => {
            (Mark::Ok, format!("Next transfer in {}", countdown(next_cycle.since(lab.now))))
        }
        (_, State::Replicating | State::InitialReplicationInProgress) => {
            words(Mark::Ok, "Waiting for a transfer")
        }
        (_, State::PreparedForFailover) => words(Mark::Ok, "Prepared for a planned failover"),
        (_, State::ReadyForInitialReplication | State::WaitingForInitialReplication) => {
            words(Mark::Warn, "Waiting for the initial replication")
        }
        (_, State::Suspended | State::ResynchronizeSuspended) => words(Mark::Warn, "Replication is paused"),
        (_, State::Resynchronizing) => words(Mark::Warn, "Resynchronizing"),
        (_, State::WaitingForStartResynchronize) => words(Mark::Bad, "Must be resynchronized"),
        (_, State::Error) => words(Mark::Bad, "The primary cannot send its writes"),
    };
    let destination = Some(end(vm, if has_failed_over { "Former primary" } else { "Replica" }));
    let traffic = parcel.map_or(Traffic::None, Traffic::Parcel);
    let at_risk_since = copy.shows.or(row.loss.filter(|_| has_failed_over).map(|loss| loss.time));
    Some(Disk {
        destination,
        shows: copy.shows,
        at_risk_since,
        has_failed_over,
        interval,
        traffic,
        status,
        ..alone
    })
}

fn of_volume(lab: &Lab<'_>, partnership: &Partnership, rows: &[Recovery]) -> Disk {
    let world = lab.world;
    let end = |lun: LunId, host: HostId, kind| {
        // A local disk is in the room of its host.
        let array = world.luns.get(lun).map(|it| it.array).filter(|it| !world.is_hidden_array(*it));
        let room = room_of(world, array.map_or(Member::Host(host), Member::Array));
        End { object: ObjectRef::Lun(lun), name: format!("{kind} {}", world.lun_name(lun)), room }
    };
    let rows = || rows.iter().filter(|row| partnership.vms.contains(&row.vm));
    let latest = rows().filter_map(|row| row.loss).max_by_key(|loss| loss.time);
    let of_latest = rows().filter_map(|row| row.loss).filter(|it| Some(it.time) == latest.map(|it| it.time));
    let (left, delay) = (partnership.remaining(lab.now), partnership.write_latency().as_nanos());
    let behind = |mark, what| (mark, format!("{what}: {} to receive", bytes(left.0)), Traffic::Backlog(left));
    let (mark, words, traffic) = match partnership.status() {
        Status::Continuous => {
            (Mark::Ok, format!("In sync; each write waits {}", lab_text::duration(delay)), Traffic::Stream)
        }
        Status::WithinRpo if left.0 == 0 => {
            (Mark::Ok, "Asynchronous, up to date".to_owned(), Traffic::Stream)
        }
        Status::WithinRpo => behind(Mark::Ok, "Within its RPO"),
        Status::OutOfRpo => behind(Mark::Warn, "RPO exceeded"),
        Status::InitialBlockCopy | Status::BlockCopy => behind(Mark::Warn, "Block copy"),
        Status::LogCopy => behind(Mark::Warn, "Catching up"),
        Status::WaitingForQuorum => (Mark::Warn, "Waiting for quorum".to_owned(), Traffic::None),
        Status::Suspended => (Mark::Warn, "Replication is paused".to_owned(), Traffic::None),
        Status::Disconnected => (Mark::Bad, "Disconnected from the source".to_owned(), Traffic::None),
    };
    let has_failed_over = partnership.status() == Status::Disconnected
        && latest
            .is_some_and(|loss| loss.kind != FailoverKind::Planned && partnership.shows() <= Some(loss.time));
    Disk {
        source: end(partnership.volume, partnership.contact.from, "Source"),
        destination: Some(end(partnership.copy, partnership.contact.to, "Destination")),
        vms: partnership.vms.clone(),
        shows: partnership.shows().filter(|_| !has_failed_over),
        has_failed_over,
        write_rate: BitsPerSec(rows().map(|row| row.write_rate.0).sum()),
        at_risk: sum(rows().map(|row| row.at_risk)),
        at_risk_since: partnership.shows(),
        loss: latest.map(|loss| Loss { lost: sum(of_latest.map(|it| it.lost)), ..loss }),
        interval: SimDuration::ZERO,
        traffic,
        status: (mark, words),
    }
}

fn sum(all: impl Iterator<Item = Unsaved>) -> Unsaved {
    all.fold(Unsaved::default(), |sum, it| Unsaved {
        span: sum.span.max(it.span),
        bytes: sum.bytes + it.bytes,
    })
}

fn is_lost(lab: &Lab<'_>, end: &End) -> bool {
    lab.world.is_site_lost(SiteId(end.room as u32))
}

/// `4.3 min of writes (520 MB)`.
fn amount(writes: Unsaved) -> String {
    format!("{} of writes ({})", span(writes.span), bytes(writes.bytes.0))
}

/// The data at risk and the lost data, where there is any.
fn balance<'a>(disks: impl Iterator<Item = &'a Disk> + Clone) -> impl Iterator<Item = String> {
    let lost = sum(disks.clone().filter_map(|disk| Some(disk.loss?.lost)));
    let all = [(sum(disks.map(|disk| disk.at_risk)).bytes, "at risk"), (lost.bytes, "lost")];
    all.into_iter().filter(|(size, _)| size.0 > 0).map(|(size, word)| format!("{} {word}", bytes(size.0)))
}

pub(super) fn summary(disks: &[Disk]) -> String {
    let parts: Vec<String> = balance(disks.iter()).collect();
    if parts.is_empty() { String::new() } else { format!(" Writes: {}.", parts.join(", ")) }
}

/// What all disks in a room add up to.
pub(super) fn total(disks: &[Disk], room: usize) -> String {
    let sources = disks.iter().filter(|disk| disk.source.room == room);
    let copies = disks.iter().flat_map(|disk| &disk.destination).filter(|end| end.room == room).count();
    let counts = [(sources.clone().count(), "disk"), (copies, "standby disk")];
    let counts = counts.into_iter().filter(|it| it.0 > 0).map(|(count, kind)| counted(count, kind));
    let parts: Vec<String> = counts.chain(balance(sources)).collect();
    if disks.len() > 1 && !parts.is_empty() { format!("In all: {}", parts.join(", ")) } else { String::new() }
}

/// A room that sends writes over the link, and the traffic in words.
pub(super) fn traffic(disks: &[Disk]) -> (Option<usize>, String) {
    let (mut sender, mut left, mut streamed) = (None, 0, 0);
    for disk in
        disks.iter().filter(|it| it.destination.as_ref().is_some_and(|to| to.room + it.source.room == 1))
    {
        match disk.traffic {
            Traffic::Parcel(parcel) => left += parcel.size.0.saturating_sub(parcel.arrived.0),
            Traffic::Backlog(size) => left += size.0,
            Traffic::Stream if disk.write_rate.0 > 0 => streamed += disk.write_rate.0,
            Traffic::Stream | Traffic::None => continue,
        }
        sender.get_or_insert(disk.source.room);
    }
    let words = match (left, streamed) {
        (0, 0) => "nothing in transit".to_owned(),
        (0, _) => format!("sending {}", rate(BitsPerSec(streamed))),
        _ => format!("{} to send", bytes(left)),
    };
    (sender, words)
}

/// The selected disk, then those that have lost data or are in trouble, and then the replicated ones.
pub(super) fn most_important(lab: &Lab<'_>, disks: Vec<Disk>) -> Vec<Vec<DiskCopy>> {
    let mut ranked: Vec<&Disk> = disks.iter().collect();
    ranked.order_by(|disk| {
        let ends = disk.destination.iter().chain([&disk.source]).map(|end| end.object);
        let is_selected =
            ends.chain(disk.vms.iter().copied().map(ObjectRef::Vm)).any(|it| lab.is_selected(it));
        let has_lost_data = disk.loss.is_some_and(|loss| loss.lost.bytes.0 > 0);
        (!is_selected, !has_lost_data, disk.status.0 != Mark::Bad, disk.destination.is_none())
    });
    ranked.into_iter().take(MAX_DISKS).map(|disk| disk.copies(lab)).collect()
}

impl Disk {
    fn copies(&self, lab: &Lab<'_>) -> Vec<DiskCopy> {
        let last_write = match self.write_rate.0 {
            0 => self.at_risk_since.map(|time| time + self.at_risk.span),
            _ => Some(lab.now),
        };
        let [own, other] = strip::of(self, last_write.unwrap_or(lab.now));
        let as_of = |time: SimTime| format!("as of {}", time_of_day(time));
        let (subject, risk) = self.describe_risk();
        let mark = if is_lost(lab, &self.source) { Mark::Bad } else { Mark::Ok };
        let moment = last_write.map(as_of).unwrap_or_default();
        let mut source = self.source.copy(moment, (mark, &risk), Some(subject), own);
        source.loss = self.describe_loss();
        source.label.spoken.extend(source.loss.iter().flat_map(|(_, words)| [", ", words]));
        let Some(end) = &self.destination else { return vec![source] };

        let abandoned = self.loss.filter(|_| self.has_failed_over).map(|loss| loss.shown + loss.lost.span);
        let moment = abandoned.or(self.shows).map_or("not usable yet".to_owned(), as_of);
        let status = if is_lost(lab, end) {
            (Mark::Bad, "Its site is lost")
        } else {
            (self.status.0, &*self.status.1)
        };
        let subject = matches!(self.traffic, Traffic::Parcel(_)).then_some(Writes::InTransit);
        vec![source, end.copy(moment, status, subject, other)]
    }

    fn describe_risk(&self) -> (Writes, String) {
        let words = match (self.at_risk_since, self.at_risk.bytes.0) {
            (Some(_), 0) if self.has_failed_over => "New writes will have no second copy".to_owned(),
            (Some(_), 0) => return (Writes::Safe, "Every write is in both copies".to_owned()),
            (Some(_), _) => format!("At risk: {}", amount(self.at_risk)),
            (None, _) if self.destination.is_none() => "At risk: all data, no second copy".to_owned(),
            (None, _) => "At risk: all data, no usable copy".to_owned(),
        };
        (Writes::AtRisk, words)
    }

    fn describe_loss(&self) -> Option<(Writes, String)> {
        Some(match self.loss?.lost {
            Unsaved { bytes: Bytes(0), .. } => (Writes::Safe, "No data was lost in the failover".to_owned()),
            lost => (Writes::Lost, format!("Lost data: {}", amount(lost))),
        })
    }
}

impl End {
    fn copy(
        &self,
        moment: String,
        (mark, note): (Mark, &str),
        subject: Option<Writes>,
        strip: Strip,
    ) -> DiskCopy {
        let label = label(self.object, &self.name, mark, note, &[&moment, note]);
        DiskCopy { label, room: self.room, moment, strip, subject, loss: None }
    }
}
