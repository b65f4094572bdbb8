//! Converts lab-view's projections into labels and marks for the widgets.

pub(crate) mod events;
pub(crate) mod ports;

use lab_units::Bytes;
pub(crate) use lab_view::mark::{member_mark, service_mark};
use lab_world::World;

use super::lab::Lab;
use crate::platform::pump::throttle;

/// Capitalises the first letter.
pub(crate) fn capitalize(words: &str) -> String {
    let mut capital = words.to_owned();
    if let Some(first) = capital.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    capital
}

/// A size in the unit that suits it.
pub(crate) fn size(bytes: Bytes) -> String {
    lab_text::bytes(bytes.0)
}

/// The key that triggers a redraw. It changes four times a second while the simulation runs.
pub(crate) fn downtime_key(lab: &Lab, (): &()) -> (String, usize, u64, u64) {
    let still = if lab.is_running { (0, 0) } else { (lab.session.log().len(), lab.session.now().as_nanos()) };
    (lab.branch(), still.0, still.1, throttle(lab.is_running, 4.0))
}

/// More hosts than this are counted instead of listed.
pub(crate) const MAX_HOSTS: usize = 8;

/// More VMs than this are counted instead of drawn.
const MAX_VMS: usize = 96;

/// Whether a picture of every single VM would be too full.
pub(crate) fn is_large(world: &World) -> bool {
    world.hosts.len() > MAX_HOSTS || world.vms.len() > MAX_VMS
}
