//! The compute part: VMs, their memory on the hosts, migrations and transfers.

mod automatic;
mod bottleneck;
pub(crate) mod config;
mod copies;
mod disk_load;
mod guest_san;
mod integration;
pub(crate) mod memory;
mod migration;
mod multichannel;
mod pass_through;
mod processors;
mod record;
mod replica;
mod shared_ports;
pub(crate) mod site_traffic;
mod snapshot;
pub(crate) mod space;
mod stall;
pub(crate) mod storage_move;
pub mod traffic;
pub(crate) mod users;
pub(crate) mod vm;
mod vm_disk;
mod vms;

use lab_units::HostId;

use crate::parts::Hypervisor;
use crate::world::World;

pub use bottleneck::{Bottleneck, Rival, Slowdown};
pub use vms::Vms;

crate::parts::part!(compute_part -> ComputePart);

impl World {
    #[inline(always)]
    fn hypervisor_mut(&mut self, host: HostId) -> Hypervisor<'_> {
        self.compute_part().hypervisors.of(host)
    }
}
