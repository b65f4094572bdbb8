//! The story of a shared volume whose I/O pauses or takes a detour. It is no outage, because the VMs keep running.

use lab_cluster::ClusterEvent;
use lab_cluster::rules::timing::DEFEND;
use lab_kernel::{EventId, Record, SimDuration, SimTime};
use lab_session::Session;
use lab_units::{CsvId, HostId, Name, VmId};
use lab_view::availability::{AvailabilityView, Reason, Span, availability};
use lab_view::events::is_bad_news;
use lab_view::mark::Mark;
use lab_view::storage::{mode_sentence, redirected};
use lab_view::text::span;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::state::{CsvMode, RedirectCause, VmHome};
use lab_world::{Event, World};

use super::cause::AT_ONCE;
use super::segment::{Bar, End};
use super::sentences::{Subject, why_volume_is_offline};
use super::{Cause, Summary, stalled};
use crate::chain::root_cause;

/// From this event on, the I/O went this way.
struct Change {
    event: EventId,
    time: SimTime,
    mode: CsvMode,
}

impl Summary {
    /// The I/O that is redirected now, or else that which was paused or redirected after `since`.
    pub(crate) fn of_disk_io(session: &Session, since: SimTime) -> Option<Self> {
        let world = session.world();
        let (csv, host) = redirected_now(world).or_else(|| changed_since(session, since))?;
        let volume = &world.csvs.get(csv)?.folder;
        let changes = last_episode(session, csv, host);
        let (last, earlier) = changes.split_last()?;
        let mode = host.and_then(|host| Some((host, world.csv_mode(host, csv)?)));
        let way =
            mode.map(|(host, mode)| mode_sentence(world.host_name(host).as_str(), volume.as_str(), mode));
        // A disk is failed for a moment in every failover.
        let is_given_up =
            || session.log().iter_from(last.event.0 as usize).any(|it| it.event == Event::CsvFailed(csv));
        let (headline, detail) = match last.mode {
            CsvMode::Direct => (format!("I/O to {volume} is back to normal."), way.unwrap_or_default()),
            CsvMode::Paused
                if is_given_up()
                    && let Some(why) = why_volume_is_offline(world, VmHome::Csv(csv)) =>
            {
                (format!("{volume} is not serving I/O."), why)
            }
            CsvMode::Paused => (format!("I/O to {volume} is paused."), pause_reason(world, csv)),
            CsvMode::NoAccess => (
                format!("The I/O of {} to {volume} is cut off.", world.host_name(host?)),
                fenced_sentence(world, csv, host?).or(way)?,
            ),
            CsvMode::Block | CsvMode::FileSystem(_) => (redirection_sentence(world, csv, host?)?, way?),
        };
        let is_over = last.mode == CsvMode::Direct;
        if is_over && !is_normal_everywhere(world, csv) {
            return None;
        }
        let mut bar = Bar::default();
        for change in if is_over { earlier } else { &changes } {
            let (label, mark) = label_and_mark(change.mode);
            bar.begin(change.time, label, mark);
        }
        let stalled = stalled(world);
        let mark = if is_over && stalled.is_none() { Mark::Ok } else { Mark::Warn };
        Some(Self {
            segments: if is_over { bar.ended(last.time) } else { bar.running(End::Unknown, Vec::new()) },
            event: Some(earlier.last().filter(|_| is_over).unwrap_or(last).event),
            ..Self::new(mark, stalled.unwrap_or(headline), detail)
        })
    }
}

/// What users felt if these causes paused a volume under running VMs, and took nothing down.
pub(super) fn pause_sentence(session: &Session, causes: &[Cause]) -> Option<String> {
    let (world, log) = (session.world(), session.log());
    let first = causes.iter().find_map(|cause| cause.event)?;
    // The pause has no cause in the log, but the failure of the disk at the same instant has.
    let is_caused = |pause: &Record<Event>| {
        let at_once = log.iter_from(pause.id.0 as usize).take_while(|it| it.time == pause.time);
        at_once
            .filter_map(|it| root_cause(world, log, it.id))
            .any(|root| causes.iter().any(|it| it.event == Some(root.id)))
    };
    let is_used = |csv| world.hosts.ids().any(|host| vms_on(world, csv, host).next().is_some());
    let volume = log.iter_from(first.0 as usize).find_map(|record| match record.event {
        Event::CsvPaused(csv) if is_used(csv) && is_caused(record) => world.csvs.get(csv),
        // The I/O waits even if the array is back before the cluster notices.
        Event::FaultInjected(Fault { name: "ArrayDown", target: FaultTarget::Array(array) })
            if is_caused(record) =>
        {
            world
                .csvs
                .iter()
                .find(|(csv, it)| world.luns[it.lun].array == array && is_used(*csv))
                .map(|it| it.1)
        }
        _ => None,
    })?;
    Some(format!("No VM went down, but the disk I/O to {} was paused.", volume.folder))
}

/// The verdict if VMs have only stalled: those of the stalls that `fits` picks.
pub(super) fn stall_sentence(session: &Session, fits: impl Fn(VmId, &Span) -> bool) -> Option<String> {
    let all = availability(session.world(), session.log(), session.now());
    let stalled = |view: &AvailabilityView| {
        let own = view.spans.iter().filter(|it| it.reason == Reason::Stalled && fits(view.vm, it));
        let longest = own.map(|it| (it.until == view.now, it.until.since(it.from))).max()?;
        Some((longest, view.name.clone()))
    };
    let (lengths, names): (Vec<_>, Vec<_>) = all.iter().filter_map(stalled).unzip();
    let (lasts, longest) = lengths.into_iter().max()?;
    if lasts && let Some(stalled) = super::stalled(session.world()) {
        return Some(format!("No VM is down yet. {stalled}"));
    }
    let vms = Subject::of_vms(names.iter());
    let (up_to, disks) = (vms.either("", "up to "), vms.either("its disk", "their disks"));
    Some(format!("No VM went down, but {} waited {up_to}{} for {disks}.", vms.names, span(longest)))
}

/// Whether a stall can have to do with this event.
pub(super) fn may_stall(session: &Session, record: &Record<Event>, stall: &Span) -> bool {
    record.time <= stall.until
        && stall.from.max(record.time).since(record.time) <= DEFEND
        && is_bad_news(session.log(), record)
}

/// The start and length of each pause of a VM's volumes since the set-up and its start. A change of coordinator is too short.
pub(super) fn pauses(
    session: &Session,
    vm: VmId,
) -> impl Iterator<Item = (SimTime, SimDuration, &Record<Event>)> {
    let start = session
        .log()
        .iter()
        .rev()
        .find(|it| matches!(it.event, Event::VmStarted { vm: its, .. } if its == vm));
    let first = start.map_or(0, |it| it.id.0 as usize).max(session.events_at_origin());
    let pauses = session.log().iter_from(first).filter_map(move |pause| match pause.event {
        Event::CsvPaused(csv) if session.world().has_files_on(vm, VmHome::Csv(csv)) => {
            let mut later = session.log().iter_from(pause.id.0 as usize);
            let end = later.find(|it| matches!(it.event, Event::CsvResumed { csv: its, .. } if its == csv));
            let start = cut_off_since(session, vm, csv, pause.id.0 as usize).unwrap_or(pause.time);
            Some((start, end.map_or(session.now(), |it| it.time).since(start), pause))
        }
        _ => None,
    });
    pauses.filter(|it| it.1 > DEFEND)
}

/// When the host of a VM lost the coordinator, if that was before the pause at this place in the log.
fn cut_off_since(session: &Session, vm: VmId, csv: CsvId, pause: usize) -> Option<SimTime> {
    let place = session.world().vm_place(vm);
    session.log().iter().rev().find_map(|record| match record.event {
        // Before that, it may have been on another host.
        Event::MigrationStarted { vm: its, .. } | Event::VmStarted { vm: its, .. } if its == vm => Some(None),
        _ if record.id.0 as usize >= pause => None,
        Event::CsvResumed { csv: its, .. } if its == csv => Some(None),
        Event::CsvModeChanged { csv: its, host, mode, .. } if (its, host) == (csv, place) => {
            Some((mode == CsvMode::NoAccess).then_some(record.time))
        }
        _ => None,
    })?
}

/// ReFS is always redirected, which is no news.
fn is_normal(mode: CsvMode) -> bool {
    matches!(mode, CsvMode::Direct | CsvMode::FileSystem(RedirectCause::Refs))
}

/// The log lags behind: it shows a detour only a moment after the pause has ended.
fn is_normal_everywhere(world: &World, csv: CsvId) -> bool {
    world.hosts.with_guests().ids().filter_map(|host| world.csv_mode(host, csv)).all(is_normal)
}

/// A volume and a host that takes a detour to it; one with a VM on that volume if there is any.
fn redirected_now(world: &World) -> Option<(CsvId, Option<HostId>)> {
    let detours = world.csvs.iter().flat_map(|(csv, volume)| {
        let hosts = redirected(world, volume.lun).into_iter().filter(|(_, mode)| !is_normal(*mode));
        hosts.map(move |(host, _)| (csv, host))
    });
    let detours: Vec<_> = detours.collect();
    let busy = detours.iter().find(|(csv, host)| vms_on(world, *csv, *host).next().is_some());
    busy.or(detours.first()).map(|(csv, host)| (*csv, Some(*host)))
}

/// The volume of the newest change. A pause concerns all hosts.
fn changed_since(session: &Session, since: SimTime) -> Option<(CsvId, Option<HostId>)> {
    let mut recent = session.log().iter().rev().take_while(|record| record.time >= since);
    recent.find_map(|record| match record.event {
        Event::CsvModeChanged { csv, host, mode: CsvMode::Direct } => Some((csv, Some(host))),
        Event::CsvPaused(csv) => Some((csv, None)),
        _ => None,
    })
}

/// The changes since the I/O was last normal for longer than a moment.
fn last_episode(session: &Session, csv: CsvId, host: Option<HostId>) -> Vec<Change> {
    let (mut changes, mut own_mode) = (Vec::<Change>::new(), CsvMode::Direct);
    for record in session.log().iter() {
        let mode = match record.event {
            Event::CsvPaused(id) | Event::CsvHandedOver(id) if id == csv => CsvMode::Paused,
            Event::CsvResumed { csv: id, .. } if id == csv => own_mode,
            Event::CsvModeChanged { csv: id, host: its, mode } if id == csv && Some(its) == host => {
                own_mode = if is_normal(mode) { CsvMode::Direct } else { mode };
                own_mode
            }
            _ => continue,
        };
        if changes
            .last()
            .is_some_and(|last| last.mode == CsvMode::Direct && record.time > last.time + AT_ONCE)
        {
            changes.clear();
        }
        changes.push(Change { event: record.id, time: record.time, mode });
    }
    // A mode is logged a moment after the pause has ended, so the I/O only seems normal in between.
    let last = changes.pop();
    changes.retain(|change| change.mode != CsvMode::Direct);
    changes.extend(last);
    if let Some(first) = changes.first_mut() {
        first.time = path_lost_at(session, csv, first).unwrap_or(first.time);
    }
    changes
}

/// A coordinator node finds out that it has lost its path only when it next defends the disk. The I/O has waited since
/// the failure.
fn path_lost_at(session: &Session, csv: CsvId, pause: &Change) -> Option<SimTime> {
    let volume = session.world().csvs.get(csv)?.group;
    let mut at_once = session.log().iter_from(pause.event.0 as usize).take_while(|it| it.time == pause.time);
    let failed = at_once.find(|record| {
        matches!(record.event, Event::Cluster { note: ClusterEvent::GroupFailed { group, .. }, .. } if group == volume)
    })?;
    let failure = root_cause(session.world(), session.log(), failed.id)?;
    (pause.time.since(failure.time) <= DEFEND + AT_ONCE).then_some(failure.time)
}

/// Without this, a node that the others have removed seems to have lost a cable.
fn fenced_sentence(world: &World, csv: CsvId, host: HostId) -> Option<String> {
    let volume = &world.csvs[csv];
    let coordinator = volume.coordinator.filter(|it| world.hosts[*it].service().is_some())?;
    let has_own_side = world.hosts[host].service().is_some_and(|own| !own.members().is_empty());
    let why = if has_own_side && world.may_be_split(host, coordinator) {
        "the other side of the split brain has taken"
    } else {
        "is no longer a member, and only members may write to"
    };
    (!world.is_in_view_of(coordinator, host) && world.reaches_lun(host, volume.lun))
        .then(|| format!("{} still has a path, but {why} {}.", world.host_name(host), volume.folder))
}

fn pause_reason(world: &World, csv: CsvId) -> String {
    let volume = &world.csvs[csv];
    let array = &world.arrays[world.luns[volume.lun].array];
    if array.up {
        format!("{} has no coordinator node.", volume.folder)
    } else {
        format!("{} is down.", array.name)
    }
}

fn vms_on(world: &World, csv: CsvId, host: HostId) -> impl Iterator<Item = &Name> {
    let running = world.hosts[host].instances.iter().filter(|(_, instance)| instance.state.runs());
    running
        .filter(move |(vm, _)| world.has_files_on(**vm, VmHome::Csv(csv)))
        .map(|(vm, _)| &world.vms[*vm].name)
}

fn redirection_sentence(world: &World, csv: CsvId, host: HostId) -> Option<String> {
    let through = world.host_name(world.csvs[csv].coordinator?);
    if vms_on(world, csv, host).next().is_none() {
        return Some(format!("The disk I/O of {} goes through {through}.", world.host_name(host)));
    }
    let vms = Subject::of_vms(vms_on(world, csv, host));
    let run = vms.either("runs, but its", "run, but their");
    Some(format!("{} {run} disk I/O goes through {through}.", vms.names))
}

const fn label_and_mark(mode: CsvMode) -> (&'static str, Mark) {
    match mode {
        CsvMode::Direct => ("direct", Mark::Ok),
        CsvMode::Paused => ("I/O paused", Mark::Bad),
        CsvMode::NoAccess => ("no access", Mark::Bad),
        CsvMode::Block | CsvMode::FileSystem(_) => ("redirected", Mark::Warn),
    }
}
