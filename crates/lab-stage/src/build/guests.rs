//! What runs inside VMs: guest clusters and services.

use lab_units::map::Map;
use lab_units::{HostId, ServiceId, VmId};
use lab_view::hosts::{NodeStatus, node_state};
use lab_view::mark::{Mark, members_mark};
use lab_view::object::ObjectRef;
use lab_world::World;
use lab_world::service::{ProcessState, Service};

use super::Lab;
use super::words::label;
use crate::scene::{Boundary, GuestGroup};

/// Guest clusters and load-balanced services.
pub(super) struct Guests {
    pub(super) groups: Vec<GuestGroup>,
    /// A VM is only in the first group that has it.
    members: Map<VmId, usize>,
}

impl Guests {
    /// The index and the name of a VM's group.
    pub(super) fn group_of(&self, vm: VmId) -> Option<(usize, &str)> {
        self.members.get(&vm).map(|index| (*index, self.groups[*index].boundary.label.name.as_str()))
    }
}

pub(super) fn guests(lab: &Lab<'_>) -> Guests {
    let world = lab.world;
    let clusters = lab.quorums.iter().filter(|quorum| world.is_guest_cluster(quorum.id)).map(|quorum| {
        let mut boundary = quorum.boundary(lab, quorum.strongest());
        if quorum.is_split() && !boundary.verdict.is_empty() {
            boundary.verdict.insert_str(0, "split, ");
        }
        (boundary, quorum.world.node_hosts().collect())
    });
    let balanced = world.services.iter().filter(|(_, service)| service.spec.machines.len() > 1);
    let balanced =
        balanced.map(|(id, service)| (balanced_boundary(world, id, service), service.spec.machines.clone()));

    let (mut groups, mut members) = (Vec::new(), Map::new());
    for (boundary, machines) in clusters.chain(balanced) {
        let vms = machines.iter().filter_map(|machine| world.vm_of(*machine));
        let new: Vec<VmId> = vms.filter(|vm| !members.contains_key(vm)).collect();
        if !new.is_empty() {
            members.extend(new.into_iter().map(|vm| (vm, groups.len())));
            groups.push(GuestGroup { boundary });
        }
    }
    Guests { groups, members }
}

fn balanced_boundary(world: &World, id: ServiceId, service: &Service) -> Boundary {
    let (mark, state) = members_mark(world, service);
    let (serving, all) = (world.serving(service).len(), service.spec.machines.len());
    let note = format!("load-balanced, {serving} of {all} up");
    Boundary {
        label: label(
            ObjectRef::Service(id),
            service.spec.name.as_str(),
            mark,
            &note,
            &["service", state, &note],
        ),
        short_note: format!("{serving} of {all}"),
        verdict: String::new(),
        votes: Vec::new(),
    }
}

/// The services that a machine runs, or stands by for.
pub(super) fn services_of(world: &World, machine: HostId) -> impl Iterator<Item = (ServiceId, &Service)> {
    world.services.iter().filter(move |(_, service)| match service.group {
        Some(group) => {
            world.cluster_of_group(group).is_some_and(|its| world.cluster_of(machine) == Some(its))
        }
        None => service.spec.machines.contains(&machine),
    })
}

fn is_owner(world: &World, machine: HostId, service: &Service) -> bool {
    service.group.and_then(|group| world.owner_of(group)) == Some(machine)
}

/// The first clustered service that a machine owns. It stays there after a crash, until the cluster moves it.
pub(super) fn owned_service(world: &World, machine: HostId) -> Option<(String, Mark)> {
    let (_, service) = services_of(world, machine).find(|(_, it)| is_owner(world, machine, it))?;
    let mark = match service.outage {
        _ if world.serving(service).contains(&machine) => Mark::Ok,
        Some(_) => Mark::Bad,
        None => Mark::Off,
    };
    Some((service.spec.name.to_string(), mark))
}

/// `runs APP1`, `standby`; `None` for a VM that is saved, or has nothing to do with a service.
pub(super) fn service_role_text(world: &World, vm: VmId) -> Option<String> {
    let machine = world.vms[vm].guest.filter(|_| world.vms[vm].saved.is_none())?;
    let duties = services_of(world, machine).filter_map(|(_, service)| {
        let name = &service.spec.name;
        match service.processes.get(&machine) {
            Some(ProcessState::Running) => Some(format!("runs {name}")),
            Some(ProcessState::Starting(_)) => Some(format!("starts {name}")),
            Some(ProcessState::Stopping(_)) => Some(format!("stops {name}")),
            None => (service.group.is_none() || is_owner(world, machine, service))
                .then(|| format!("{name} is down")),
        }
    });
    let duties = duties.collect::<Vec<_>>().join(", ");
    if duties.is_empty() {
        let is_ready = node_state(&world.hosts[machine]).is_none_or(|it| it.status != NodeStatus::Paused);
        services_of(world, machine).next().filter(|_| is_ready).map(|_| "standby".to_owned())
    } else {
        Some(duties)
    }
}
