//! The storage part: arrays, LUNs, targets, volumes, and how each machine reaches them.
//!
//! A LUN's reservations are a state machine in `lab-scsi`. The cluster service takes, defends and hands over reservations,
//! and the World only answers its commands.
//!
//! `csvfs.rs` decides how a host reaches a shared volume. The cost of the I/O follows from its route through ports, LUN and
//! array (`compute/traffic.rs`), so redirected I/O is slow because it crosses the network. A VM whose disks do not answer
//! waits, and then crashes or is paused (`compute/vm_disk.rs`). A thin LUN takes blocks from its pool only when they are
//! written (`pool.rs`).

pub(crate) mod backup;
mod csvfs;
pub(crate) mod disk;
mod edit;
mod hardware;
mod held_reads;
mod initiator;
mod letters;
mod maintenance;
pub mod multipath;
mod path;
mod pool;
mod replies;
pub(crate) mod server;
mod swap;
pub mod target_software;
pub(crate) mod vhd;
mod virtual_disk;

use lab_units::HostId;

use crate::parts::Initiator;
use crate::world::World;

crate::parts::part!(storage_part -> StoragePart);

impl World {
    #[inline(always)]
    fn initiator_mut(&mut self, host: HostId) -> Initiator<'_> {
        self.storage_part().initiators.of(host)
    }
}
