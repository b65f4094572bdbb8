//! The host and state of every VM, found in one walk over the hosts instead of one walk per VM.

use lab_units::{HostId, VmId};
use lab_world::World;
use lab_world::state::MigrationState;

use crate::vm::{VmState, in_role, state_of};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Placement {
    /// Indexed by VM number; `None` for a removed VM.
    all: Vec<Option<(HostId, VmState)>>,
}

impl Placement {
    pub fn of(world: &World) -> Self {
        let instances = world.vm_instances();
        let mut moving = vec![false; instances.len()];
        for migration in world.migrations.values().filter(|one| one.state == MigrationState::Running) {
            if let Some(slot) = moving.get_mut(migration.vm.0 as usize) {
                *slot = true;
            }
        }

        // Without quorum, each search for a node that answers asks every node.
        let clusters: Vec<_> =
            world.clusters.iter().map(|(id, info)| (info, world.database_of(id))).collect();
        let role_of = |group| {
            let (info, database) = clusters.iter().find(|(info, _)| info.labels.contains_key(&group))?;
            Some((*info, (*database)?.groups.get(&group)?))
        };

        let mut all = vec![None; instances.len()];
        for (id, vm) in world.vms.iter() {
            let index = id.0 as usize;
            let owner = || role_of(vm.group?).and_then(|(info, role)| info.nodes.get(&role.owner).copied());
            let host = instances[index].map(|(host, _)| host).or_else(owner).unwrap_or(vm.registered);
            let state = state_of(instances[index].map(|(_, state)| state), vm.saved.is_some(), moving[index]);
            let state = in_role(state, || Some(role_of(vm.group?)?.1));
            all[index] = Some((host, state));
        }
        Self { all }
    }

    /// The host and state of a VM; `None` if it was removed.
    pub fn get(&self, vm: VmId) -> Option<(HostId, VmState)> {
        *self.all.get(vm.0 as usize)?
    }

    /// All VMs, in the order of their numbers.
    pub fn iter(&self) -> impl Iterator<Item = (VmId, HostId, VmState)> {
        let numbered = self.all.iter().enumerate();
        numbered.filter_map(|(index, place)| place.map(|(host, state)| (VmId(index as u32), host, state)))
    }
}

#[cfg(test)]
mod tests {
    use lab_cluster::{MoveKind, Order};
    use lab_kernel::{Engine, SimDuration};
    use lab_units::{NodeId, WindowsVersion};
    use lab_world::Command;
    use lab_world::preset::Preset;

    use super::*;
    use crate::vm::vm_state;

    fn wait(run: &mut Engine<World>, secs: u64) {
        run.advance_to(run.now() + SimDuration::from_secs(secs), u64::MAX);
    }

    fn is_as_asked_one_by_one(world: &World, when: &str) {
        let all = Placement::of(world);
        for id in world.vms.ids() {
            assert_eq!(all.get(id), Some((world.vm_place(id), vm_state(world, id))), "{id} {when}");
        }
    }

    #[test]
    fn batch_placement_matches_single_lookups_through_moves_and_failures() {
        let mut run =
            Preset::Datacenter { nodes: 4, luns: 2, vms: 12, version: WindowsVersion::Ws2016 }.start(1);
        is_as_asked_one_by_one(run.model(), "at first");
        let hosts: Vec<HostId> = run.model().hosts.ids().collect();
        let group = run.model().vms.values().find_map(|vm| vm.group).expect("there are roles");
        let order = Order::Move { group, to: Some(NodeId(3)), kind: MoveKind::Live };
        run.submit(Command::Cluster(order)).expect("it can be moved");
        for second in 0..12 {
            is_as_asked_one_by_one(run.model(), &format!("{second} s after the move was ordered"));
            wait(&mut run, 1);
        }
        run.submit(Command::CutPower(vec![hosts[1]])).expect("it is on");
        for second in 0..40 {
            is_as_asked_one_by_one(run.model(), &format!("{second} s after the power cut"));
            wait(&mut run, 1);
        }
        let others = hosts.into_iter().enumerate().filter(|(number, _)| *number != 1).map(|(_, host)| host);
        run.submit(Command::CutPower(others.collect())).expect("they are on");
        is_as_asked_one_by_one(run.model(), "without power");
    }
}
