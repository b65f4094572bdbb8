//! Groups the hosts that are alike, so that one trial stands for all of a kind.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use lab_cluster::{CORE_GROUP, Database, Group};
use lab_units::{Bytes, HostId, Name, VmId, WindowsVersion};
use lab_world::World;
use lab_world::state::VmHome;

/// Everything about a host that can change what its loss does.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Profile<'a> {
    /// First, so that the hosts whose loss takes the most memory sort first.
    memory: Reverse<(Bytes, Bytes)>,
    hardware: (Bytes, u32, &'a Name, WindowsVersion),
    drives: Vec<Bytes>,
    site_and_rack: (Option<&'a Name>, Option<&'a Name>),
    is_paused: bool,
    has_vote: bool,
    is_leader: bool,
    coordinates_volume: bool,
    vms: Vec<VmProfile>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum VmProfile {
    /// Its memory now and at a start, its priority and its processors.
    Plain(Bytes, Bytes, u32, u32),
    /// It has owners, rules or files of its own, so it is like no other.
    Special(VmId),
}

/// The hosts that run, by kind. The largest and fullest come first.
pub fn host_kinds(world: &World) -> Vec<Vec<HostId>> {
    let Some(database) = world.database() else { return Vec::new() };
    let mut kinds = BTreeMap::<_, Vec<HostId>>::new();
    for host in world.node_hosts().filter(|host| world.admit_running(*host).is_ok()) {
        kinds.entry(profile(world, database, host)).or_default().push(host);
    }
    kinds.into_values().collect()
}

fn profile<'a>(world: &'a World, database: &'a Database, id: HostId) -> Profile<'a> {
    let (host, node) = (&world.hosts[id], world.node_of(id).expect("it is a node"));
    let vms = host.instances.iter().map(|(vm, instance)| vm_profile(world, database, *vm, instance.memory));
    Profile {
        memory: Reverse((host.memory, host.instances.values().map(|instance| instance.memory).sum())),
        hardware: (host.memory_reserve(), host.cores, &host.processor, host.version),
        drives: world.drives().filter(|drive| drive.host == id).map(|drive| drive.spec.size).collect(),
        site_and_rack: (database.domains.site(node).map(|site| &site.name), world.rack_of(id)),
        is_paused: database.paused_nodes().contains(node),
        has_vote: database.votes.nodes.contains(node),
        is_leader: database.groups.get(&CORE_GROUP).is_some_and(|core| core.owner == node),
        coordinates_volume: world.csvs.values().any(|csv| csv.coordinator == Some(id)),
        vms: vms.collect(),
    }
}

fn vm_profile(world: &World, database: &Database, id: VmId, memory: Bytes) -> VmProfile {
    unrestricted_role(world, database, id).map_or(VmProfile::Special(id), |role| {
        VmProfile::Plain(memory, world.vms[id].memory, role.priority, world.vm_processors(id))
    })
}

/// The role of a VM, unless owners, rules or files tie the VM to certain hosts.
pub(crate) fn unrestricted_role<'a>(world: &World, database: &'a Database, id: VmId) -> Option<&'a Group> {
    let vm = &world.vms[id];
    let is_portable = !vm.dvd && vm.pass_through.is_empty() && !matches!(vm.home, VmHome::Local(_));
    let role = vm.group.and_then(|id| Some((id, database.groups.get(&id)?))).filter(|(id, group)| {
        let has_rule = database.affinity.classes(*id).next().is_some()
            || database.affinity.rules.iter().any(|rule| rule.groups.contains(id));
        is_portable && group.possible.is_empty() && group.preferred.is_empty() && !has_rule
    });
    role.map(|(_, group)| group)
}
