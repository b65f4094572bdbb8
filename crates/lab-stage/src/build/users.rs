//! The users of each VM and service: served, slowed or cut off, and their last pings.

use lab_kernel::{SimDuration, SimTime};
use lab_text::counted;
use lab_units::{NetworkId, ServiceId, VmId};
use lab_view::availability::Reason;
use lab_view::mark::Mark;
use lab_view::object::ObjectRef;
use lab_view::service::Downtime;
use lab_world::Event;
use lab_world::service::{OutageCause, Service, ServiceEvent};
use lab_world::state::VmHome;

use super::history::first_ping;
use super::vm_status::{DiskAccess, VmStatus, is_abnormal_redirection, is_in_pool};
use super::words::{SECOND, elapsed, label, whole_seconds};
use super::{Lab, cables, guests, sites};
use crate::scene::{Layer, MAX_USERS, Ping, Users};

/// The past of a larger group is not read, so it has neither pings nor a duration.
const MAX_MERGED: usize = 256;

/// The worst first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Quality {
    CutOff,
    /// Load balancing sends this percentage of them to a member that does not answer.
    PartlyCutOff(u32),
    /// The VM's disk has not responded since this time. This counts as downtime only if the VM gives up.
    Stalled(SimTime),
    Slowed,
    Served,
}

/// The users of one VM or service.
#[derive(Clone, Copy)]
struct UserGroup {
    object: ObjectRef,
    quality: Quality,
}

/// What users have seen lately.
struct RecentHistory {
    /// Nobody used it before, so earlier pings do not count.
    began: SimTime,
    /// For each ping since [`first_ping`].
    pings: Vec<Ping>,
    /// The length of the outage that has not ended.
    cut_off_for: SimDuration,
}

/// Each by itself, and in groups.
pub(super) fn users(lab: &Lab<'_>) -> (Vec<Users>, Vec<Users>) {
    if !lab.shows(Layer::Users) {
        return (Vec::new(), Vec::new());
    }
    let services = lab.world.services.iter().filter_map(|(id, service)| of_service(lab, id, service));
    let vms = lab.vms.iter().filter(|vm| has_own_users(lab, vm));
    let all: Vec<UserGroup> = services.chain(vms.map(of_vm)).collect();
    let each =
        all.iter().filter(|_| all.len() <= MAX_USERS).filter_map(|one| user_card(lab, &[*one])).collect();

    let selected = selected(lab);
    let (chosen, others): (Vec<UserGroup>, Vec<UserGroup>) =
        all.iter().partition(|one| selected.contains(&one.object));
    let alike =
        |mark: Mark| -> Vec<UserGroup> { others.iter().filter(|one| one.mark() == mark).copied().collect() };
    let groups = chosen.into_iter().map(|one| vec![one]).chain([Mark::Bad, Mark::Warn, Mark::Ok].map(alike));
    (each, groups.filter_map(|group| user_card(lab, &group)).collect())
}

/// The objects of the users who use what is selected.
pub(super) fn selected(lab: &Lab<'_>) -> Vec<ObjectRef> {
    let services = |vm: VmId| {
        lab.world.vms[vm].guest.into_iter().flat_map(|guest| guests::services_of(lab.world, guest))
    };
    match lab.selected.filter(|_| lab.shows(Layer::Users)) {
        Some(ObjectRef::Vm(vm)) if lab.vms.get(vm).is_some_and(|vm| has_own_users(lab, vm)) => {
            vec![ObjectRef::Vm(vm)]
        }
        Some(ObjectRef::Vm(vm)) => {
            services(vm).filter_map(|(id, it)| Some(of_service(lab, id, it)?.object)).collect()
        }
        Some(ObjectRef::Service(id)) => {
            of_service(lab, id, &lab.world.services[id]).iter().map(|it| it.object).collect()
        }
        _ => Vec::new(),
    }
}

pub(super) fn network(lab: &Lab<'_>, used: ObjectRef) -> Option<NetworkId> {
    let world = lab.world;
    match used {
        ObjectRef::Vm(vm) => world.network_of_users(vm),
        ObjectRef::Service(id) => match world.vm_of(*world.members_of(&world.services[id]).first()?) {
            Some(vm) => world.network_of_users(vm),
            None => cables::client_network(world),
        },
        _ => None,
    }
}

fn has_own_users(lab: &Lab<'_>, vm: &VmStatus) -> bool {
    vm.has_users
        && lab.world.vms[vm.id]
            .guest
            .is_none_or(|guest| guests::services_of(lab.world, guest).next().is_none())
}

fn of_vm(vm: &VmStatus) -> UserGroup {
    UserGroup {
        object: ObjectRef::Vm(vm.id),
        quality: if vm.down.is_some() { Quality::CutOff } else { service_quality(vm) },
    }
}

fn service_quality(vm: &VmStatus) -> Quality {
    match vm.disk {
        DiskAccess::WaitingSince(since) => Quality::Stalled(since),
        _ if vm.is_slow() => Quality::Slowed,
        _ => Quality::Served,
    }
}

fn of_service(lab: &Lab<'_>, id: ServiceId, service: &Service) -> Option<UserGroup> {
    let quality = match service.outage {
        _ if sites::installed().is_some_and(|hooks| (hooks.is_broker)(lab.world, id)) => return None,
        Some(outage) if outage.cause == OutageCause::Offline => return None,
        Some(_) if downtime(lab, id).up.is_none() => return None,
        Some(outage) if outage.percent < 100 => Quality::PartlyCutOff(outage.percent),
        Some(_) => Quality::CutOff,
        None => serving_vms(lab, service).map(service_quality).min().unwrap_or(Quality::Served),
    };
    Some(UserGroup { object: ObjectRef::Service(id), quality })
}

fn serving_vms<'a>(lab: &'a Lab<'_>, service: &Service) -> impl Iterator<Item = &'a VmStatus> + use<'a> {
    let (world, vms) = (lab.world, &lab.vms);
    world.serving(service).into_iter().filter_map(move |machine| vms.get(world.vm_of(machine)?))
}

impl UserGroup {
    fn mark(&self) -> Mark {
        match self.quality {
            Quality::CutOff | Quality::PartlyCutOff(_) => Mark::Bad,
            Quality::Stalled(_) | Quality::Slowed => Mark::Warn,
            Quality::Served => Mark::Ok,
        }
    }
}

/// The card of users who have the same mark. Each of its pings is the worst of theirs.
fn user_card(lab: &Lab<'_>, group: &[UserGroup]) -> Option<Users> {
    let first = group.first()?;
    let pasts: Vec<RecentHistory> = group
        .iter()
        .filter(|_| group.len() <= MAX_MERGED)
        .filter_map(|one| recent_history(lab, one.object))
        .collect();
    let durations = || pasts.iter().map(|past| elapsed(past.cut_off_for));
    let is_alike = group.iter().all(|one| one.quality == first.quality);
    let note = match first.quality {
        Quality::CutOff | Quality::PartlyCutOff(_) if !is_alike => "cut off".to_owned(),
        Quality::CutOff => match durations().next().filter(|one| durations().all(|other| other == *one)) {
            Some(duration) => format!("cut off {duration}"),
            None => "cut off".to_owned(),
        },
        Quality::PartlyCutOff(percent) => format!("{percent} % cut off"),
        Quality::Stalled(since) if is_alike => format!("stalled {}", elapsed(lab.now.since(since))),
        Quality::Stalled(_) | Quality::Slowed => "slowed".to_owned(),
        Quality::Served => "served".to_owned(),
    };
    let pings = worst_pings(lab, &pasts);
    let count = |kind: Ping, word: &str| match pings.iter().filter(|ping| **ping == kind).count() {
        0 => String::new(),
        count => format!("{count} of the last {} {word}", counted(pings.len(), "ping")),
    };
    let spoken = [&format!("users {note}"), &count(Ping::Lost, "lost"), &count(Ping::Slow, "slow")];
    let network = group.iter().find_map(|one| network(lab, one.object)).map(ObjectRef::Network);
    let label =
        label(first.object, &group_name(lab, group)?, first.mark(), &note, &spoken.map(String::as_str));
    Some(Users { label, network, pings })
}

fn group_name(lab: &Lab<'_>, group: &[UserGroup]) -> Option<String> {
    let services = group.iter().filter(|one| matches!(one.object, ObjectRef::Service(_))).count();
    Some(match (group, group.len() - services) {
        ([one], _) => one.object.name(lab.world)?.to_string(),
        (_, 0) => counted(services, "service"),
        (_, vms) if services == 0 => counted(vms, "VM"),
        (_, vms) => format!("{}, {}", counted(vms, "VM"), counted(services, "service")),
    })
}

fn worst_pings(lab: &Lab<'_>, pasts: &[RecentHistory]) -> Vec<Ping> {
    let Some(began) = pasts.iter().map(|past| past.began).min() else { return Vec::new() };
    let worst = |(at, time): (usize, SimTime)| {
        let any = |kind: &Ping| pasts.iter().any(|past| past.began <= time && past.pings[at] == *kind);
        [Ping::Lost, Ping::Slow].into_iter().find(any).unwrap_or(Ping::Answered)
    };
    ping_times(lab.now).enumerate().filter(|(_, time)| *time >= began).map(worst).collect()
}

fn ping_times(now: SimTime) -> impl Iterator<Item = SimTime> {
    (whole_seconds(first_ping(now))..=whole_seconds(now)).map(|second| SimTime::ZERO + SECOND * second)
}

fn recent_history(lab: &Lab<'_>, used: ObjectRef) -> Option<RecentHistory> {
    match used {
        ObjectRef::Vm(vm) => past_of_vm(lab, lab.vms.get(vm)?),
        ObjectRef::Service(id) => Some(past_of_service(lab, id)),
        _ => None,
    }
}

fn past_of_vm(lab: &Lab<'_>, vm: &VmStatus) -> Option<RecentHistory> {
    let view = lab.ledger.view_of(lab.world, vm.id, lab.now)?;
    let recent = &view.spans[view.spans.partition_point(|span| span.until < first_ping(lab.now))..];
    let ping = |time: SimTime| match recent
        .iter()
        .find(|span| period_contains(span.from, span.until, time, lab.now))
    {
        Some(span) if matches!(span.reason, Reason::Copying | Reason::Stalled) => Ping::Slow,
        Some(_) => Ping::Lost,
        None if was_disk_slow(lab, vm, time) => Ping::Slow,
        None => Ping::Answered,
    };
    // A VM that was off on purpose had no users.
    let switched_on = view.spans.iter().rfind(|span| span.reason == Reason::Ordered).map(|span| span.until);
    let lost = view.spans.iter().filter(|span| span.cause.is_lost());
    Some(RecentHistory {
        began: switched_on.unwrap_or(view.began),
        pings: ping_times(lab.now).map(ping).collect(),
        cut_off_for: continuous_duration_until(lost.map(|span| (span.from, span.until)), lab.now),
    })
}

fn past_of_service(lab: &Lab<'_>, id: ServiceId) -> RecentHistory {
    let downtime = downtime(lab, id);
    let vms: Vec<RecentHistory> =
        serving_vms(lab, &lab.world.services[id]).filter_map(|vm| past_of_vm(lab, vm)).collect();
    let ping = |(at, time): (usize, SimTime)| {
        let gap = downtime.gaps.iter().find(|gap| period_contains(gap.from, gap.until, time, lab.now));
        // Load balancing sends the pings to its members in turn.
        let (share, turn) = (gap.map_or(0, |gap| u64::from(gap.outage.percent)), whole_seconds(time));
        match () {
            () if (turn + 1) * share / 100 > turn * share / 100 => Ping::Lost,
            () if vms.iter().any(|vm| vm.pings[at] == Ping::Slow) => Ping::Slow,
            () => Ping::Answered,
        }
    };
    // A preset may move the service into place, before it has any users.
    let offline = downtime
        .gaps
        .iter()
        .rfind(|gap| gap.outage.cause == OutageCause::Offline || gap.until < lab.session.origin());
    let lost = downtime.gaps.iter().filter(|gap| gap.outage.cause != OutageCause::Offline);
    RecentHistory {
        began: offline.map(|gap| gap.until).or(downtime.up.map(|(_, first)| first)).unwrap_or(SimTime::ZERO),
        pings: ping_times(lab.now).enumerate().map(ping).collect(),
        cut_off_for: continuous_duration_until(lost.map(|gap| (gap.from, gap.until)), lab.now),
    }
}

/// The outages of a service since it was last up before the first ping.
fn downtime(lab: &Lab<'_>, id: ServiceId) -> Downtime {
    let (log, recent) = (lab.session.log(), first_ping(lab.now));
    let mut is_quiet = lab.world.services[id].outage.is_none();
    let unread = log.iter().rev().position(|record| match record.event {
        Event::Service(its, ServiceEvent::Added) if its == id => true,
        Event::Service(its, event @ (ServiceEvent::Up | ServiceEvent::Down(_))) if its == id => {
            is_quiet = false;
            event == ServiceEvent::Up && record.time < recent
        }
        _ => is_quiet && record.time < recent,
    });
    Downtime::read(id, log, unread.map_or(0, |later| log.len() - later - 1), lab.now)
}

fn was_disk_slow(lab: &Lab<'_>, vm: &VmStatus, time: SimTime) -> bool {
    let changes = match lab.world.vms[vm.id].home {
        VmHome::Csv(csv) => lab.history.modes.get(&(vm.host, csv)).zip(Some(csv)),
        VmHome::Local(_) | VmHome::Lun(_) => None,
    };
    // The log does not say which mode a change has ended. It is taken to be the other one.
    let was_redirected = changes.and_then(|(changes, csv)| {
        let last = changes
            .iter()
            .find(|(at, _)| *at <= time)
            .map(|(_, mode)| is_abnormal_redirection(lab.world, csv, *mode));
        last.or(changes
            .last()
            .filter(|_| !is_in_pool(lab.world, csv))
            .map(|(_, mode)| *mode == lab_world::state::CsvMode::Direct))
    });
    // A pause of the volume hides its mode, but does not change it.
    let is_still_redirected = || {
        let VmHome::Csv(csv) = lab.world.vms[vm.id].home else { return false };
        let mode = lab.world.csvs.get(csv).and_then(|it| it.modes.get(&vm.host));
        mode.is_some_and(|mode| is_abnormal_redirection(lab.world, csv, *mode))
    };
    was_redirected.unwrap_or_else(is_still_redirected)
        || lab.world.vms[vm.id].last_slow_disk.is_some_and(|(from, until)| (from..until).contains(&time))
        || match vm.disk {
            DiskAccess::WaitingSince(since) => since <= time,
            DiskAccess::Starved => lab.world.vms[vm.id].starved_since.is_some_and(|since| since <= time),
            DiskAccess::Normal | DiskAccess::Redirected => false,
        }
}

/// A period that reaches up to `now` is still open.
fn period_contains(from: SimTime, until: SimTime, time: SimTime, now: SimTime) -> bool {
    from <= time && (time < until || until == now)
}

/// The length of the periods that lead up to `now` without a break.
fn continuous_duration_until(
    periods: impl DoubleEndedIterator<Item = (SimTime, SimTime)>,
    now: SimTime,
) -> SimDuration {
    now.since(periods.rev().fold(now, |began, (from, until)| if until == began { from } else { began }))
}
