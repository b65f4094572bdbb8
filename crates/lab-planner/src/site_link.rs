//! Watches replication for a few cycles: whether it keeps up with the writes, and when its copies are furthest behind.

use lab_kernel::{SimDuration, SimTime};
use lab_session::Session;
use lab_units::BitsPerSec;
use lab_view::recovery::{CopyKind, Recovery};
use lab_world::World;
use lab_world::sites::{Link, Order, State, Status};

use crate::site_options::{interval_of, vms_in_main_site};
use crate::work::advance_session;

/// Only the last cycle counts, because the first logs still have the size that earlier settings gave them.
const CYCLES: u64 = 4;
/// How long Storage Replica, which has no cycles, is watched.
const CONTINUOUS_WATCH: SimDuration = SimDuration::from_secs(300);
/// The bandwidths that are tried are these, times a power of ten.
const ROUND_NUMBERS: [u64; 9] = [10, 15, 20, 25, 30, 40, 50, 60, 80];
/// The fastest link that is tried is about twenty times as fast as the slowest.
const MOST_BANDWIDTHS: usize = 12;

pub(crate) struct Watch {
    /// The lab at the end of the watch.
    pub(crate) lab: Session,
    pub(crate) keeps_up: bool,
    /// The instant at which all copies together lack the most bytes.
    pub(crate) worst_moment: SimTime,
    /// The furthest that any one copy is behind.
    pub(crate) longest_lag: SimDuration,
}

pub(crate) async fn watch(mut lab: Session) -> Watch {
    let interval = vms_in_main_site(&lab).iter().filter_map(interval_of).max();
    let (began, span) = (lab.now(), interval.map_or(CONTINUOUS_WATCH, |interval| interval * CYCLES));
    advance_session(&mut lab, began + span).await;
    let (vms, end) = (vms_in_main_site(&lab), lab.now());
    let empties =
        interval.is_none_or(|interval| is_link_ever_idle(&vms, began + interval * (CYCLES - 1), end));
    Watch {
        keeps_up: empties && vms.iter().all(|vm| is_current(lab.world(), vm)),
        worst_moment: interval
            .map_or(end, |interval| worst_moment(&vms, began + interval * (CYCLES - 1), end)),
        longest_lag: longest_lag(&vms, end),
        lab,
    }
}

/// The lowest round bandwidth with which replication keeps up, and the run that shows it.
pub(crate) async fn find_bandwidth(lab: &Session, link: Link) -> Option<(BitsPerSec, Session)> {
    let replicated = vms_in_main_site(lab).into_iter().filter(|it| it.copy.is_some());
    let writes: u64 = replicated.map(|it| lab.world().vms[it.vm].disk_load.0).sum();
    // Even compressed, the writes need more than three quarters of their rate.
    let too_slow = link.bandwidth.0.max(writes / 4 * 3);
    let round = (4..=11).flat_map(|power| ROUND_NUMBERS.map(|number| number * 10_u64.pow(power)));
    let links =
        round.filter(|bits| *bits > too_slow).map(|bits| Link { bandwidth: BitsPerSec(bits), ..link });
    let mut links = Vec::from_iter(links.filter(|link| link.is_possible()).take(MOST_BANDWIDTHS));
    let fastest = try_link(lab, links.pop()?).await?;
    for link in links {
        if let Some(proof) = try_link(lab, link).await {
            return Some(proof);
        }
    }
    Some(fastest)
}

async fn try_link(lab: &Session, link: Link) -> Option<(BitsPerSec, Session)> {
    let mut lab = lab.clone();
    lab.submit(Order::SetLink(link).into()).ok()?;
    let watch = watch(lab).await;
    watch.keeps_up.then_some((link.bandwidth, watch.lab))
}

/// A synchronous copy is never behind, but it slows the writes instead. A VM without a copy has nothing to send.
fn is_current(world: &World, vm: &Recovery) -> bool {
    vm.copy.as_ref().is_none_or(|copy| match copy.kind {
        CopyKind::Replica { state, .. } => state == State::Replicating,
        CopyKind::Volume { status: Status::Continuous, .. } => world.vms[vm.vm].starved_since.is_none(),
        CopyKind::Volume { status, remaining, .. } => status == Status::WithinRpo && remaining.0 == 0,
    })
}

/// If at some instant no log is on its way, then one interval was enough to send the writes of one interval.
fn is_link_ever_idle(vms: &[Recovery], from: SimTime, until: SimTime) -> bool {
    let mut transfers = Vec::new();
    for copy in vms.iter().filter_map(|vm| vm.copy.as_ref()) {
        if let CopyKind::Replica { arrivals, in_transit, .. } = &copy.kind {
            transfers.extend(arrivals.iter().map(|log| (log.shown, log.time)));
            transfers.extend(in_transit.map(|log| (log.reaches, until)));
        }
    }
    transfers.sort_unstable();
    let busy_until = transfers.into_iter().try_fold(from, |busy_until, (closed, arrived)| {
        (closed <= busy_until).then_some(busy_until.max(arrived))
    });
    busy_until.is_none_or(|time| time < until)
}

/// The loss grows steadily and falls with each arrival, so it is greatest just before one, or at the end.
fn worst_moment(vms: &[Recovery], from: SimTime, end: SimTime) -> SimTime {
    let written = |rate: BitsPerSec, span: SimDuration| i128::from(rate.0) * i128::from(span.as_nanos());
    let (mut arrivals, mut total_rate) = (Vec::new(), BitsPerSec(0));
    for (vm, copy) in vms.iter().filter_map(|vm| Some((vm, vm.copy.as_ref()?))) {
        let CopyKind::Replica { arrivals: own, .. } = &copy.kind else { continue };
        total_rate.0 += vm.write_rate.0;
        let recent = own.windows(2).filter(|pair| pair[1].time > from);
        arrivals.extend(
            recent.map(|pair| (pair[1].time, written(vm.write_rate, pair[1].shown.since(pair[0].shown)))),
        );
    }
    arrivals.sort_unstable();
    // Each loss is relative to that at `from`.
    let (mut saved, mut losses) = (0, Vec::new());
    for (time, amount) in arrivals {
        losses.push((written(total_rate, time.since(from)) - saved, just_before(time)));
        saved += amount;
    }
    losses.push((written(total_rate, end.since(from)) - saved, end));
    losses.into_iter().max().map_or(end, |(_, moment)| moment)
}

fn longest_lag(vms: &[Recovery], end: SimTime) -> SimDuration {
    let mut lags = Vec::new();
    for (vm, copy) in vms.iter().filter_map(|vm| Some((vm, vm.copy.as_ref()?))) {
        lags.push(vm.at_risk.span);
        if let CopyKind::Replica { arrivals, interval, .. } = &copy.kind
            && let [.., earlier, last] = arrivals[..]
            && end.since(last.time) <= *interval
            && last.bytes.0 > 0
        {
            lags.push(just_before(last.time).since(earlier.shown));
        }
    }
    lags.into_iter().max().unwrap_or_default()
}

fn just_before(time: SimTime) -> SimTime {
    SimTime::from_nanos(time.as_nanos() - 1)
}
