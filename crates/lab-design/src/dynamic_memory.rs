//! Dynamic memory. The cluster places a VM by its startup memory, but a live migration needs room for what it has now.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use lab_units::{Bytes, HostId, VmId};
use lab_world::upkeep::{Upkeep, VmChange};
use lab_world::{Command, World};

use crate::Step::{self, May};
use crate::design::{Design, Vm};
use crate::steps::{paced, start_command};

/// Seconds in which a VM starts.
pub(crate) const START: u64 = 90;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct DynamicMemory {
    pub startup: Bytes,
    pub minimum: Bytes,
    pub maximum: Bytes,
}

impl DynamicMemory {
    pub(crate) fn enable(self, vm: VmId, most: Bytes) -> Step {
        let range = (self.minimum, self.maximum.min(most));
        May(Command::Upkeep(Upkeep::Vm(vm, VmChange::Memory(self.startup, Some(range)))))
    }
}

impl Vm {
    pub(crate) fn startup_memory(&self) -> Bytes {
        self.dynamic_memory.map_or(self.memory, |it| it.startup)
    }

    /// It runs with less memory than it needs to start.
    pub(crate) fn has_shrunk(&self) -> bool {
        !self.is_off && self.memory < self.startup_memory()
    }
}

impl Design {
    /// These start first, while their hosts have the most room.
    pub(crate) fn start_shrunk_vms(&self) -> Step {
        let mut vms = Vec::from_iter((0..).map(VmId).zip(&self.vms).filter(|it| it.1.has_shrunk()));
        vms.sort_by_key(|(_, it)| Reverse(it.startup_memory().saturating_sub(it.memory)));
        start_in_waves(vms.into_iter().map(|(vm, it)| (vm, HostId(it.owner), it.memory)).collect())
    }

    pub(crate) fn grow_vms(&self) -> Vec<Step> {
        let grown =
            (0..).map(VmId).zip(&self.vms).filter(|(_, it)| !it.is_off && it.memory > it.startup_memory());
        grown.map(|(vm, it)| set_demand_step(vm, it.memory)).collect()
    }
}

/// Starts as many as fit, lets them shrink, and goes on with the rest. Each comes with its host and its later size.
fn start_in_waves(vms: Vec<(VmId, HostId, Bytes)>) -> Step {
    Step::then(move |world: &World| {
        let mut free = BTreeMap::new();
        let (wave, rest): (Vec<_>, Vec<_>) = vms.into_iter().partition(|&(vm, host, _)| {
            let free = free.entry(host).or_insert_with(|| world.hosts[host].free_memory());
            let fits = world.vms[vm].memory <= *free;
            if fits {
                *free = free.saturating_sub(world.vms[vm].memory);
            }
            fits
        });
        if wave.is_empty() {
            return Vec::new();
        }
        let starts = paced(wave.iter().map(|it| [May(start_command(world, it.0))]));
        let demands = wave.iter().map(|&(vm, _, memory)| set_demand_step(vm, memory));
        starts
            .chain([Step::wait(START)])
            .chain(demands)
            .chain([Step::wait(1), start_in_waves(rest)])
            .collect()
    })
}

fn set_demand_step(vm: VmId, memory: Bytes) -> Step {
    May(Command::Upkeep(Upkeep::Vm(vm, VmChange::Demand(memory))))
}
