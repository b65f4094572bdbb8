//! The recent writes of a disk along a time axis.

use lab_kernel::{SimDuration, SimTime};
use lab_view::recovery::InTransit;
use lab_world::sites::Loss;

use super::{Disk, Traffic};
use crate::scene::sites::{STRIP, Strip, Writes};

/// The least time that a strip covers. It doubles until the writes at risk leave a fifth of it.
const SHORTEST: SimDuration = SimDuration::from_secs(60);

/// The writes until `end`, as the source and the destination have them.
pub(super) fn of(disk: &Disk, end: SimTime) -> [Strip; 2] {
    let needed = end.since(disk.shows.or(disk.loss.map(|loss| loss.shown)).unwrap_or(end));
    let mut length = u128::from(SHORTEST.max(disk.interval * 2).as_nanos());
    while length / 5 * 4 < needed.as_nanos().into() {
        length *= 2;
    }
    let position = |time: SimTime| {
        let age = u128::from(end.since(time).as_nanos());
        STRIP - (age * STRIP as u128 / length).min(STRIP as u128) as i32
    };
    let (mut source, mut destination) = (vec![(0..STRIP, Writes::AtRisk)], Strip::new());
    let Some(safe) = disk.shows.or(disk.loss.filter(|_| disk.has_failed_over).map(|loss| loss.shown)) else {
        // An initial copy fills the whole strip as it arrives.
        if let Traffic::Parcel(parcel) = disk.traffic {
            destination.push((0..arrived_part(STRIP, parcel), Writes::InTransit));
        }
        return [source, destination];
    };
    let safe = if disk.shows.is_some() && disk.at_risk.bytes.0 == 0 { STRIP } else { position(safe) };
    source.extend(disk.at_risk_since.map(|_| (0..safe, Writes::Safe)));
    destination.push((0..safe, Writes::Safe));
    let mut common = Strip::new();
    if let Some(Loss { shown, time, lost, .. }) = disk.loss.filter(|loss| position(loss.time) > 0) {
        common.push((position(shown)..position(time), Writes::Absent));
        common
            .extend((lost.bytes.0 > 0).then(|| (position(shown)..position(shown + lost.span), Writes::Lost)));
    }
    if let Traffic::Parcel(parcel) = disk.traffic {
        let reach = position(parcel.reaches);
        source.push((safe..reach, Writes::InTransit));
        destination.push((safe..safe + arrived_part(reach - safe, parcel), Writes::InTransit));
    }
    [[source, common.clone()].concat(), [destination, common].concat()]
}

fn arrived_part(length: i32, parcel: InTransit) -> i32 {
    (i128::from(length) * i128::from(parcel.arrived.0) / i128::from(parcel.size.0.max(1))) as i32
}
