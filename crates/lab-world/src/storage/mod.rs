//! The storage part: arrays, LUNs, targets, volumes, and how each machine reaches them.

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
