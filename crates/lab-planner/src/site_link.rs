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
    /// The last instant before the arrival that ends the longest wait of any copy.
    pub(crate) worst_moment: SimTime,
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
        worst_moment: worst_moment(&vms, end),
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

fn worst_moment(vms: &[Recovery], end: SimTime) -> SimTime {
    let mut lags = Vec::new();
    for (vm, copy) in vms.iter().filter_map(|vm| Some((vm, vm.copy.as_ref()?))) {
        lags.push((vm.at_risk.span, end));
        if let CopyKind::Replica { arrivals, interval, .. } = &copy.kind
            && let [.., earlier, last] = arrivals[..]
            && end.since(last.time) <= *interval
        {
            let moment = SimTime::from_nanos(last.time.as_nanos() - 1);
            lags.push((moment.since(earlier.shown), moment));
        }
    }
    lags.into_iter().max().map_or(end, |(_, moment)| moment)
}
