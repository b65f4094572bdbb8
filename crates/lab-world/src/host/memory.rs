//! The memory of a host: its size, its reserve, and what is left for VMs (facts: hyper-v §6).

use lab_units::{Bytes, HostId, default_reserve};

use crate::limits::admit_hardware;
use crate::refusal::{HostRefusal, Refusal};
use crate::state::Host;
use crate::world::{Cx, World};

impl Host {
    /// The memory that Windows keeps from the VMs.
    pub fn memory_reserve(&self) -> Bytes {
        self.reserve_with(self.memory)
    }

    /// Memory that another VM could get.
    pub fn free_memory(&self) -> Bytes {
        self.memory.saturating_sub(self.memory_reserve()).saturating_sub(self.memory_of_vms())
    }

    /// The memory of its VMs, arriving ones included.
    pub(crate) fn memory_of_vms(&self) -> Bytes {
        self.instances.values().map(|instance| instance.memory).sum()
    }

    fn reserve_with(&self, memory: Bytes) -> Bytes {
        self.chosen_reserve.unwrap_or_else(|| default_reserve(memory))
    }
}

impl World {
    pub(crate) fn admit_host_memory(&self, id: HostId, memory: Bytes) -> Result<(), Refusal> {
        let host = self.hosts.get(id).ok_or(Refusal::Gone)?;
        if host.guest.is_some() {
            return Err(HostRefusal::MemoryOfGuest(host.name.clone()).into());
        }
        admit_hardware(host.version, memory, host.cores, &host.processor)?;
        let (vms, reserve) = (host.memory_of_vms(), host.reserve_with(memory));
        if vms + reserve > memory {
            return Err(HostRefusal::MemoryTooSmall { host: host.name.clone(), memory, vms, reserve }.into());
        }
        Ok(())
    }

    pub(crate) fn set_host_memory(&mut self, host: HostId, memory: Bytes, cx: &mut Cx<'_>) {
        self.host_part().hosts[host].memory = memory;
        self.on_room_changed(host, cx);
    }

    pub(crate) fn set_memory_reserve(&mut self, host: HostId, reserve: Bytes, cx: &mut Cx<'_>) {
        self.host_part().hosts[host].chosen_reserve = Some(reserve);
        self.on_room_changed(host, cx);
    }

    fn on_room_changed(&mut self, host: HostId, cx: &mut Cx<'_>) {
        self.report_memory(host, cx);
        self.grow_starved_vms(host, cx);
    }
}
