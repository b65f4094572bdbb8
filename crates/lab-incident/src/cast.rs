//! Chooses the parts of a cluster that an incident is about, and gives them to its scripts as variables.

use lab_kernel::Rng;
use lab_text::powershell::quoted;
use lab_units::{HostId, Name, VmId};
use lab_view::proof::runs;
use lab_world::World;
use lab_world::state::{NetworkRole, VmHome};

use crate::cluster::VMS;
use crate::pick::shuffled;

/// The lines that set the variables. One that the cluster has no part for is empty.
///
/// `None` unless the cluster has two nodes and two running roles.
pub(crate) fn draw(world: &World, rng: &mut Rng) -> Option<String> {
    let is_running_role = |vm: &VmId| {
        world.vms[*vm].group.is_some() && runs(world, *vm) && world.node_of(world.vm_place(*vm)).is_some()
    };
    let vms = shuffled(rng, world.vms.ids().filter(is_running_role).collect());
    let (vm, others) = vms.split_first()?;
    let node = world.vm_place(*vm);
    let guarded = others.iter().find(|it| world.vm_place(**it) != node).or(others.first())?;
    let other: HostId = *shuffled(rng, world.node_hosts().filter(|it| *it != node).collect()).first()?;

    let (cluster, name) = (world.cluster()?, &world.vms[*vm].name);
    let lun = match world.vms[*vm].home {
        VmHome::Csv(csv) => Some(world.csvs[csv].lun),
        VmHome::Lun(lun) => Some(lun),
        VmHome::Local(_) => None,
    };
    let network =
        |role| cluster.networks.iter().find(|it| *it.1 == role).map(|it| &world.networks[*it.0].name);
    let service =
        VMS.iter().find(|it| name.is(it.0)).map_or_else(|| format!("the server {name}"), |it| it.1.into());
    let service = Name::from(service);
    let variables = [
        ("Cluster", Some(&cluster.name)),
        ("Vm", Some(name)),
        ("Service", Some(&service)),
        ("Guarded", Some(&world.vms[*guarded].name)),
        ("Node", Some(&world.hosts[node].name)),
        ("Other", Some(&world.hosts[other].name)),
        ("Network", network(NetworkRole::ClusterAndClient)),
        ("Heartbeat", network(NetworkRole::ClusterOnly)),
        ("Switch", world.switches_of(*vm).next()),
        ("Disk", lun.and_then(|it| cluster.disks.get(&it))),
        ("Lun", lun.map(|it| &world.luns[it].name)),
        ("Array", lun.map(|it| &world.arrays[world.luns[it].array].name)),
    ];
    let line = |(variable, value): (&str, Option<&Name>)| {
        format!("${variable} = {}\n", quoted(value.map_or("", Name::as_str)))
    };
    let nodes: Vec<String> = world.node_hosts().map(|it| quoted(world.hosts[it].name.as_str())).collect();
    Some(format!("{}$Nodes = {}\n", variables.map(line).concat(), nodes.join(", ")))
}
