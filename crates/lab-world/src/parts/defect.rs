//! Defects that tests plant, to prove that a check finds them. No command plants one.

use lab_units::map::Set;

use lab_units::{Bytes, HostId};

use super::World;

/// A way to break the World by hand.
#[derive(Clone, Copy, Debug)]
pub enum Defect {
    /// The reservation keys of two clusters collide.
    KeysCollide,
    /// A management server that is installed from now on has this bug.
    Cloud(lab_cloud::Bug),
    /// Every host has mounted every LUN.
    MountedEverywhere,
    /// Every array has a pool of one byte.
    TinyPools,
    /// Every host has one byte of memory.
    TinyHosts,
    /// Every host holds every VM that any host holds.
    VmsEverywhere,
    /// Storage Spaces Direct has this bug.
    Spaces(lab_spaces::Bug),
    /// Replication has this bug.
    Replication(lab_replica::Bug),
}

impl World {
    /// Plants a defect. This is the only way for a test to change the state without a command.
    pub fn plant(&mut self, defect: Defect) {
        let state = &mut self.state;
        let hosts: Set<HostId> = state.hosts.ids().collect();
        match defect {
            Defect::KeysCollide => state.key_stride = 0,
            Defect::Cloud(bug) => state.cloud_bug = Some(bug),
            Defect::MountedEverywhere => {
                state.luns.iter_mut().for_each(|(_, lun)| lun.mounted = hosts.clone())
            }
            Defect::Spaces(bug) => state.wiring.get_or_insert_default().plant(bug),
            Defect::Replication(bug) => self.plant_in_replication(bug),
            Defect::TinyPools => state.arrays.iter_mut().for_each(|(_, array)| array.pool = Bytes(1)),
            Defect::TinyHosts => hosts.iter().for_each(|host| state.hosts[*host].memory = Bytes(1)),
            Defect::VmsEverywhere => {
                let held = state.hosts.values().flat_map(|host| host.instances.iter());
                let held: Vec<_> = held.map(|(vm, instance)| (*vm, *instance)).collect();
                hosts.iter().for_each(|host| state.hosts[*host].instances.extend(held.iter().copied()));
            }
        }
    }
}
