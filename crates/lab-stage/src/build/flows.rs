//! The traffic that is drawn: that of the selected object, and that which is unusual.

use lab_text::counted;
use lab_units::map::Map;
use lab_units::{HostId, LunId, ServiceId, VmId};
use lab_view::mark::Mark;
use lab_view::object::ObjectRef;
use lab_world::World;
use lab_world::state::VmHome;

use super::paths::{self, DiskPath};
use super::vm_status::{DiskAccess, VmStatus};
use super::{Lab, cables, moves, users, votes};
use crate::scene::{Flow, FlowKind, Layer, Stop};

/// More flows of one kind would hide each other.
pub(super) const MAX_ALIKE: usize = 4;

pub(super) fn flows(lab: &Lab<'_>) -> Vec<Flow> {
    let mut all = moves::flows(lab);
    all.extend(lab.quorums.iter().filter_map(|quorum| votes::witness_flow(lab, quorum)));
    if lab.shows(Layer::Paths) {
        all.extend(users::selected(lab).into_iter().flat_map(|used| request_flows(lab, used)));
    }
    if lab.shows(Layer::Paths) && lab.shows(Layer::Storage) {
        for flow in selected_disks(lab).into_iter().chain(redirected_flows(lab)).chain(passed_through(lab)) {
            if all.iter().all(|known| (known.kind, &known.stops) != (flow.kind, &flow.stops)) {
                all.push(flow);
            }
        }
    }
    all.retain(|flow| is_cabled(lab.world, flow));
    // Parallel paths are one piece of news.
    for at in 1..all.len() {
        if all[..at].iter().any(|earlier| earlier.caption == all[at].caption) {
            all[at].caption.clear();
        }
    }
    all
}

/// A blocked flow can lack a cable to follow, as when a VM has come to a host without its users' network.
fn is_cabled(world: &World, flow: &Flow) -> bool {
    flow.stops.windows(2).all(|pair| match (pair[0], pair[1]) {
        (Stop::Network(ObjectRef::Network(network)), end)
        | (end, Stop::Network(ObjectRef::Network(network))) => match end {
            Stop::Vm { host: ObjectRef::Host(host), .. } | Stop::Host(ObjectRef::Host(host)) => {
                cables::has_cable(world, host, network)
            }
            _ => true,
        },
        _ => true,
    })
}

pub(super) fn vm_stop(vm: VmId, host: HostId) -> Stop {
    Stop::Vm { vm: ObjectRef::Vm(vm), host: ObjectRef::Host(host) }
}

/// Screen readers get the flow's subject, stops and state.
pub(super) fn flow(world: &World, kind: FlowKind, stops: Vec<Stop>, mark: Mark, caption: String) -> Flow {
    let name = |object: ObjectRef| object.name(world).map(|name| name.to_string()).unwrap_or_default();
    let stop_words = |stop: &Stop| match *stop {
        Stop::Card(ObjectRef::Witness(_)) => "the witness".to_owned(),
        Stop::Card(used) => format!("the users of {}", name(used)),
        Stop::Vm { vm, host } => format!("{} on {}", name(vm), name(host)),
        Stop::Network(ObjectRef::Array(_)) => "the storage cable".to_owned(),
        Stop::Host(object) | Stop::Network(object) => name(object),
        Stop::Disk { disk, array: ObjectRef::Array(array) } if world.is_pool(array) => name(disk),
        Stop::Disk { disk, array } => format!("{} on {}", name(disk), name(array)),
    };
    let way = match &stops.iter().map(stop_words).collect::<Vec<_>>()[..] {
        [first, between @ .., last] => {
            format!("from {first} through {} to {last}", lab_text::listed(between, ""))
        }
        _ => String::new(),
    };
    let subject = match kind {
        FlowKind::Requests => "Requests",
        FlowKind::Disk => "Disk traffic",
        FlowKind::Memory => "Memory",
        FlowKind::Vote => "Witness traffic",
    };
    let state = match mark {
        Mark::Ok | Mark::Moving => "flowing",
        Mark::Warn => "slowed",
        Mark::Bad => "blocked",
        Mark::Off => "idle",
    };
    let spoken = format!("{subject} {way}, {state}{}{caption}", if caption.is_empty() { "" } else { ". " });
    Flow { kind, stops, mark, caption, spoken }
}

fn request_flows(lab: &Lab<'_>, used: ObjectRef) -> Vec<Flow> {
    let Some(network) = users::network(lab, used) else { return Vec::new() };
    let ends: Vec<(Stop, Mark)> = match used {
        ObjectRef::Vm(vm) => lab
            .vms
            .get(vm)
            .iter()
            .map(|vm| (vm_stop(vm.id, vm.host), flow_mark(vm.down.is_none(), Some(vm))))
            .collect(),
        ObjectRef::Service(id) => {
            let serving = lab.world.serving(&lab.world.services[id]);
            let end = |machine| {
                (machine_stop(lab, machine), flow_mark(serving.contains(&machine), vm_of(lab, machine)))
            };
            active_machines(lab, id).into_iter().map(end).collect()
        }
        _ => Vec::new(),
    };
    let to = |(end, mark)| {
        let stops = vec![Stop::Card(used), Stop::Network(ObjectRef::Network(network)), end];
        flow(lab.world, FlowKind::Requests, stops, mark, String::new())
    };
    ends.into_iter().map(to).collect()
}

fn flow_mark(is_served: bool, vm: Option<&VmStatus>) -> Mark {
    match (is_served, vm.is_some_and(VmStatus::is_slow)) {
        (false, _) => Mark::Bad,
        (true, true) => Mark::Warn,
        (true, false) => Mark::Ok,
    }
}

/// The machines to which a service's requests go. If a VM is selected, only its guest.
fn active_machines(lab: &Lab<'_>, id: ServiceId) -> Vec<HostId> {
    let service = &lab.world.services[id];
    let mut machines: Vec<HostId> = match service.group {
        None => service.spec.machines.clone(),
        Some(group) if service.processes.is_empty() => lab.world.owner_of(group).into_iter().collect(),
        Some(_) => service.processes.keys().copied().collect(),
    };
    if let Some(ObjectRef::Vm(vm)) = lab.selected {
        machines.retain(|machine| lab.world.vm_of(*machine) == Some(vm));
    }
    machines.truncate(MAX_ALIKE);
    machines
}

fn vm_of<'a>(lab: &'a Lab<'_>, machine: HostId) -> Option<&'a VmStatus> {
    lab.vms.get(lab.world.vm_of(machine)?)
}

pub(super) fn machine_stop(lab: &Lab<'_>, machine: HostId) -> Stop {
    vm_of(lab, machine).map_or(Stop::Host(ObjectRef::Host(machine)), |vm| vm_stop(vm.id, vm.host))
}

fn selected_disks(lab: &Lab<'_>) -> Vec<Flow> {
    match lab.selected {
        Some(ObjectRef::Vm(vm)) => lab.vms.get(vm).map(|vm| of_vm(lab, vm, |_| true)).unwrap_or_default(),
        Some(ObjectRef::Service(id)) => {
            active_machines(lab, id).into_iter().flat_map(|it| of_service(lab, id, it)).collect()
        }
        Some(ObjectRef::Lun(lun)) => {
            let users = lab.vms.iter().filter(|vm| !vm.is_idle() && may_use_lun(lab.world, vm.id, lun));
            let flows =
                users.map(|vm| of_vm(lab, vm, |path| path.lun == lun)).filter(|flows| !flows.is_empty());
            flows.take(MAX_ALIKE).flatten().collect()
        }
        _ => Vec::new(),
    }
}

/// A cheap test that spares most VMs the search for their paths.
fn may_use_lun(world: &World, vm: VmId, lun: LunId) -> bool {
    let vm = &world.vms[vm];
    world.lun_of(vm) == Some(lun) || vm.uses(lun) || vm.guest.is_some() || !vm.san.is_empty()
}

/// To the service's data, or else to the disks of its VM.
fn of_service(lab: &Lab<'_>, id: ServiceId, machine: HostId) -> Vec<Flow> {
    let storage = &lab.world.services[id].spec.storage;
    if storage.is_empty() {
        return vm_of(lab, machine).map(|vm| of_vm(lab, vm, |_| true)).unwrap_or_default();
    }
    let along = |path: DiskPath| {
        let stops = path.stops(lab.world, machine_stop(lab, machine));
        flow(lab.world, FlowKind::Disk, stops, path_mark(&path), String::new())
    };
    storage.iter().flat_map(|lun| paths::of_machine(lab.world, machine, *lun)).map(along).collect()
}

fn of_vm(lab: &Lab<'_>, vm: &VmStatus, is_wanted: impl Fn(&DiskPath) -> bool) -> Vec<Flow> {
    let paths = paths::of_vm(lab.world, vm.id, vm.host).into_iter().filter(is_wanted);
    paths.map(|path| disk_flow_along(lab, vm, &path, lab.world.vms[vm.id].name.as_str())).collect()
}

/// `whose` names all the VMs for which this one stands.
fn disk_flow_along(lab: &Lab<'_>, status: &VmStatus, path: &DiskPath, whose: &str) -> Flow {
    let (world, vm) = (lab.world, &lab.world.vms[status.id]);
    let is_starved = status.disk == DiskAccess::Starved && world.lun_of(vm) == Some(path.lun);
    let mark = match path_mark(path) {
        _ if status.is_idle() => Mark::Off,
        Mark::Bad => Mark::Bad,
        _ if status.mark == Mark::Bad => Mark::Off,
        _ if is_starved => Mark::Warn,
        mark => mark,
    };
    let caption = match path.detour {
        _ if vm.uses(path.lun) => format!("Pass-through disk of {whose}"),
        Some((_, coordinator)) => {
            format!("Disk I/O of {whose}, redirected through {}", world.host_name(coordinator))
        }
        None if is_starved => {
            format!("{whose} gets {} of {}", lab_text::rate(vm.disk_rate.0), lab_text::rate(vm.disk_load.0))
        }
        None => String::new(),
    };
    flow(world, FlowKind::Disk, path.stops(world, vm_stop(status.id, status.host)), mark, caption)
}

fn path_mark(path: &DiskPath) -> Mark {
    match (path.is_open, path.detour) {
        (false, _) => Mark::Bad,
        (true, Some(_)) => Mark::Warn,
        (true, None) => Mark::Ok,
    }
}

/// One flow stands for all VMs that take the same detour, unless one of them is selected.
fn redirected_flows(lab: &Lab<'_>) -> Vec<Flow> {
    let mut detours: Map<(HostId, VmHome), Vec<&VmStatus>> = Map::new();
    for vm in lab.vms.iter().filter(|vm| vm.disk == DiskAccess::Redirected) {
        detours.entry((vm.host, lab.world.vms[vm.id].home)).or_default().push(vm);
    }
    let is_selected = |vm: &&VmStatus| lab.is_selected(ObjectRef::Vm(vm.id));
    let mut flows = Vec::new();
    for ((host, home), vms) in detours.iter().filter(|(_, vms)| !vms.iter().any(is_selected)).take(MAX_ALIKE)
    {
        let whose = match vms[..] {
            [vm] => lab.world.vms[vm.id].name.to_string(),
            _ => counted(vms.len(), "VM"),
        };
        flows.extend(
            paths::paths_to_storage(lab.world, *host, *home)
                .iter()
                .map(|path| disk_flow_along(lab, vms[0], path, &whose)),
        );
    }
    flows
}

fn passed_through(lab: &Lab<'_>) -> Vec<Flow> {
    let passed = lab.world.luns.ids().filter_map(|lun| Some((lun, lab.vms.get(lab.world.user_of(lun)?)?)));
    passed.take(MAX_ALIKE).flat_map(|(lun, vm)| of_vm(lab, vm, |path| path.lun == lun)).collect()
}
