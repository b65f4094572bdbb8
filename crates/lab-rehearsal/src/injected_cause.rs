//! Commands that inject and clear a root cause.

use lab_import::story::RootCause;
use lab_units::{HostId, Name, NetworkId, NicId, VmId};
use lab_world::admin::Key;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::spaces::Usage;
use lab_world::{Command, World};

use crate::plan::is_same_host;

pub struct InjectedCause {
    pub inject: Vec<Command>,
    pub clear: Vec<Command>,
}

impl FromIterator<(Command, Option<Command>)> for InjectedCause {
    fn from_iter<T: IntoIterator<Item = (Command, Option<Command>)>>(both: T) -> Self {
        let (inject, clear): (Vec<_>, Vec<_>) = both.into_iter().unzip();
        Self { inject, clear: clear.into_iter().flatten().collect() }
    }
}

fn faults(name: &'static str, targets: impl IntoIterator<Item = FaultTarget>) -> InjectedCause {
    let faults = targets.into_iter().map(|target| Fault { name, target });
    faults
        .map(|fault| (Command::Inject(fault), (!fault.kind().momentary).then_some(Command::Clear(fault))))
        .collect()
}

pub(crate) fn hosts_named(world: &World, names: &[String]) -> Vec<HostId> {
    world
        .node_hosts()
        .filter(|host| names.iter().any(|name| is_same_host(name, world.host_name(*host).as_str())))
        .collect()
}

/// The name of a VM, also if this is the name of its resource.
pub(crate) fn vm_name(name: &str) -> &str {
    name.trim_start_matches("Virtual Machine ")
}

/// The files name a VM by itself, by its resource or by its role.
fn vms_named(world: &World, names: &[String]) -> impl Iterator<Item = VmId> {
    world.vms.ids().filter(move |id| {
        let vm = &world.vms[*id];
        names
            .iter()
            .any(|name| vm.name.is(vm_name(name)) || vm.group.is_some_and(|it| world.group_name(it).is(name)))
    })
}

fn adapters(world: &World, hosts: &[String]) -> impl Iterator<Item = NicId> {
    hosts_named(world, hosts).into_iter().flat_map(|host| world.nics.ids_of(host))
}

/// The commands that plug in and enable the adapters of these hosts.
pub(crate) fn connect_adapters(world: &World, hosts: &[String]) -> Vec<Command> {
    let both = |nic| {
        [Command::SetNicEnabled { nic, enabled: true }, Command::SetNicAdminStatus { nic, enabled: true }]
    };
    adapters(world, hosts).flat_map(both).collect()
}

impl InjectedCause {
    /// The result has no commands if the lab has no object with these names. For flapping it covers one outage.
    pub fn of(world: &World, cause: RootCause, targets: &[String]) -> Self {
        let hosts = hosts_named(world, targets);
        let each = hosts.iter().copied();
        let named = world
            .networks
            .iter()
            .filter(|(id, _)| targets.iter().any(|name| network_name(world, *id).is(name)));
        let mut networks: Vec<FaultTarget> = named.map(|(id, _)| FaultTarget::Network(id)).collect();
        // A name that is neither a network nor a node stands for a network that the lab lacks.
        if networks.is_empty() && (targets.is_empty() || !hosts.is_empty()) {
            networks.extend(world.cluster_networks().map(FaultTarget::Network));
        }
        let mut arrays = world.arrays.ids().filter(|it| !world.is_pool(*it)).peekable();
        match cause {
            RootCause::NodeLost | RootCause::PowerLost => {
                each.map(|host| (Command::CutPower(vec![host]), Some(Command::PowerOn(vec![host])))).collect()
            }
            RootCause::Planned => {
                each.map(|host| (Command::ShutDown(vec![host]), Some(Command::PowerOn(vec![host])))).collect()
            }
            RootCause::Flapping if hosts.is_empty() => faults("NetworkDown", networks),
            RootCause::NodeCutOff | RootCause::Flapping => Self::cut_off(world, &hosts),
            RootCause::ServiceEnded => faults("ClusterServiceKilled", each.map(FaultTarget::Host)),
            RootCause::NetworkDown if (1..world.node_hosts().count()).contains(&hosts.len()) => {
                Self::cut_off(world, &hosts)
            }
            RootCause::NetworkDown => faults("NetworkDown", networks),
            RootCause::WitnessLost => faults(
                "WitnessLost",
                world.configured_witness().map(|_| FaultTarget::Witness(world.cluster_id())),
            ),
            RootCause::StoragePath => {
                faults("StoragePathLost", each.filter(|_| arrays.peek().is_some()).map(FaultTarget::Host))
            }
            RootCause::StorageDown => faults("ArrayDown", arrays.map(FaultTarget::Array)),
            RootCause::RoleFailed => faults("GuestCrash", vms_named(world, targets).map(FaultTarget::Vm)),
            // A replay repeats the move as planned work.
            RootCause::MoveFailed => Self::from_iter([]),
        }
    }

    /// The partition is in the switches, so the hosts keep their links.
    fn cut_off(world: &World, hosts: &[HostId]) -> Self {
        let others: Vec<HostId> = world.node_hosts().filter(|host| !hosts.contains(host)).collect();
        let between = (!others.is_empty()).then(|| (hosts.to_vec(), others));
        let networks = world.cluster_networks().filter(|_| !hosts.is_empty());
        networks
            .map(|network| {
                (
                    Command::CutNetwork { network, between: between.clone() },
                    Some(Command::MendNetwork(network)),
                )
            })
            .collect()
    }

    /// Each of the hosts loses a drive that holds data.
    pub(crate) fn pull_drives(world: &World, targets: &[String]) -> Self {
        let drive = |host| world.drives().find(|it| it.host == host && it.usage != Usage::Cache);
        let drives = hosts_named(world, targets).into_iter().filter_map(drive);
        faults("DriveLost", drives.map(|it| FaultTarget::Drive(it.id)))
    }

    pub(crate) fn fill_dirty_region_log(world: &World) -> Self {
        faults("DirtyRegionLogFull", world.spaces_cluster().map(FaultTarget::Cluster))
    }

    /// The hosts lose their links, and notice it.
    pub fn disable_adapters(world: &World, targets: &[String]) -> Self {
        Self::disable(adapters(world, targets))
    }

    /// The hosts lose only the adapters with these names, or on networks with these names.
    pub(crate) fn disable_named(world: &World, targets: &[String], names: &[&String]) -> Self {
        Self::disable(adapters(world, targets).filter(|id| {
            let nic = &world.nics[*id];
            names.iter().any(|name| nic.name.is(name) || network_name(world, nic.network).is(name))
        }))
    }

    fn disable(nics: impl Iterator<Item = NicId>) -> Self {
        nics.map(|nic| {
            (
                Command::SetNicEnabled { nic, enabled: false },
                Some(Command::SetNicEnabled { nic, enabled: true }),
            )
        })
        .collect()
    }
}

/// The name that the cluster has for a network.
fn network_name(world: &World, id: NetworkId) -> Name {
    world.written(&Key::Network(id), "Name").map_or_else(|| world.networks[id].name.clone(), Name::from)
}
