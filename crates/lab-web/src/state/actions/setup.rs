//! Storage and set-up actions, and the wizards that apply to an object.

use lab_cluster::Order;
use lab_units::{ArrayId, HostId, LunId, NicId, VmId};
use lab_view::hardware::{cable_name, is_member, members_on};
use lab_view::san::policy_words;
use lab_workbench::replication;
use lab_world::command::{ArrayChange, ArrayKind, Feature, HostAccess, Licence, PathPolicy};
use lab_world::converged::{NetworkEdit, TeamChange};
use lab_world::multipath::Bus;
use lab_world::state::{Power, VmHome};
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::{Edit, HostEdit};
use lab_world::{Command, World};

use super::group::{Group, Section};
use super::{Action, ActionState, safe_action};
use crate::state::lab::Lab;
use crate::state::object::ObjectRef;
use crate::state::spaces::{has_only_pool, is_stand_in, pool_of};
use crate::state::wizards::{can_be_forced, can_converge, version_without};

/// The policies that take no parameters.
const POLICIES: [PathPolicy; 5] = [
    PathPolicy::RoundRobin,
    PathPolicy::FailOverOnly,
    PathPolicy::RoundRobinWithSubset,
    PathPolicy::LeastQueueDepth,
    PathPolicy::LeastBlocks,
];

/// The wizards that are opened on this object.
pub(crate) fn wizards(world: &World, object: ObjectRef) -> Vec<&'static str> {
    let all: &[&'static str] = match object {
        ObjectRef::Cable(nic) if world.host_adapter_name(nic).is_some() => &["adapter"],
        ObjectRef::Cable(nic) if is_member(world, nic) => &["port-vlans"],
        ObjectRef::Switch(_) => &["adapter", "port-vlans"],
        ObjectRef::Cable(_) | ObjectRef::StorageCable(_) | ObjectRef::Site(_) => &[],
        ObjectRef::SiteLink => &["site-link"],
        _ if is_stand_in(world, object) => &["volume"],
        ObjectRef::Witness(_) => &["quorum"],
        ObjectRef::Cluster(id) if world.is_guest_cluster(id) => {
            &["forced-start", "quorum", "rename", "file-server"]
        }
        ObjectRef::Host(id) if world.vm_of(id).is_some() => &["forced-start"],
        ObjectRef::Service(_) => &["role-settings", "guest-cluster", "balanced"],
        ObjectRef::Cluster(_) => &[
            "forced-start",
            "csv",
            "s2d",
            "volume",
            "quorum",
            "role",
            "vm",
            "rename",
            "folders",
            "migration",
            "converged",
            "smb-limit",
            "file-server",
            "guest-cluster",
            "validate",
            "balancer",
            "upgrade",
        ],
        ObjectRef::Host(_) => &[
            "forced-start",
            "nic",
            "features",
            "switch",
            "converged",
            "adapter",
            "port-vlans",
            "smb-limit",
            "connect",
            "disk",
            "folders",
            "vm",
            "validate",
            "cluster",
            "upgrade",
        ],
        ObjectRef::Vm(_) => &["replication", "role", "role-settings", "move-storage", "attach", "adapter"],
        ObjectRef::Network(id) if world.is_carried(id) => &["adapter"],
        ObjectRef::Network(id) if members_on(world, id).next().is_some() => &["port-vlans", "nic"],
        ObjectRef::Network(_) => &["nic", "zone"],
        ObjectRef::Array(_) => &["lun", "connect"],
        ObjectRef::Lun(id) if world.vhd_of(id).is_some() => &["disk", "csv", "rename"],
        ObjectRef::Lun(_) => {
            &["grant", "connect", "disk", "csv", "rename", "enlarge", "lun", "volume-replication"]
        }
    };
    let is_role =
        matches!(object, ObjectRef::Vm(id) if world.vms.get(id).is_some_and(|vm| vm.group.is_some()));
    let in_focus = object.in_focus(world);
    let fits = |name: &&&str| match **name {
        "forced-start" => match object {
            ObjectRef::Host(host) => can_be_forced(world, host),
            _ => in_focus.answering().is_none(),
        },
        "s2d" => world.arrays.is_empty(),
        "adapter" | "port-vlans" | "smb-limit" => world.is_converged(),
        "converged" => match object {
            ObjectRef::Host(host) => can_converge(world, host),
            _ => world.hosts.ids().any(|host| can_converge(world, host)),
        },
        "volume" => pool_of(world).is_some(),
        "csv" | "connect" | "disk" if has_only_pool(world) => false,
        "role" => !is_role,
        "replication" => matches!(object, ObjectRef::Vm(vm) if can_replicate(world, vm)),
        "volume-replication" => {
            world.sites().len() == 2 && replication::partnership_of(world, object).is_none()
        }
        "role-settings" => object.role(world).is_some(),
        "upgrade" => object.cluster(world).is_some(),
        "cluster" => object.cluster(world).is_none(),
        "validate" => matches!(object, ObjectRef::Cluster(_)) || object.cluster(world).is_none(),
        "csv" | "rename" => world.cluster().is_some(),
        _ => true,
    };
    all.iter().filter(fits).copied().filter(|name| version_without(name, &in_focus).is_none()).collect()
}

/// True for a VM that has no replica, and somewhere to put one.
fn can_replicate(world: &World, vm: VmId) -> bool {
    world.vms.contains(vm)
        && replication::pair_of(world, vm).is_none()
        && !replication::receivers(world, vm).is_empty()
}

/// The actions of [`more_actions`] that are available now.
pub(crate) fn set_up(lab: &Lab, object: ObjectRef) -> Section {
    let all = more_actions(lab.session.world(), object)
        .into_iter()
        .map(|action| ActionState::of(lab, Some(object), action));
    let (folded, shown) =
        all.filter(|state| state.refused.is_none()).partition(|state| state.action.is_folded);
    Section { group: Group::SetUp, shown, folded }
}

/// The actions that need no wizard.
pub(crate) fn more_actions(world: &World, object: ObjectRef) -> Vec<Action> {
    if !object.is_in(world) {
        return Vec::new();
    }
    let world = &*object.in_focus(world);
    if is_stand_in(world, object) {
        return super::drives::of_pool_or_volume(world, object);
    }
    let mut actions = match object {
        ObjectRef::Cable(nic) | ObjectRef::Switch(nic) => of_adapter(world, nic),
        ObjectRef::Cluster(_) => of_cluster(world),
        ObjectRef::Host(host) => of_host(world, host),
        ObjectRef::Vm(vm) => of_vm(world, vm),
        ObjectRef::Network(_)
        | ObjectRef::Service(_)
        | ObjectRef::StorageCable(_)
        | ObjectRef::Site(_)
        | ObjectRef::SiteLink
        | ObjectRef::Witness(_) => Vec::new(),
        ObjectRef::Array(array) => of_array(world, array),
        ObjectRef::Lun(lun) => of_lun(world, lun),
    };
    actions.extend(super::upkeep::actions(world, object));
    super::for_cluster_in_focus(world, actions.into_iter().map(|action| action.under(Group::SetUp)).collect())
}

/// An action under More Actions.
pub(super) fn rare_action(label: impl Into<String>, command: Command) -> Action {
    safe_action(label, command).folded_if(true)
}

/// A team offers to take each free adapter of its host, and a free adapter offers to join each team.
fn of_adapter(world: &World, id: NicId) -> Vec<Action> {
    let (host, mut actions) = (world.nics[id].host, Vec::new());
    let is_free = |nic: &NicId| {
        world.team_with(*nic).is_none()
            && world.switch_with(*nic).is_none()
            && world.networks[world.nics[*nic].network].fabric.is_none()
    };
    for team in world.teams().iter().filter(|team| world.nics[team.adapter].host == host) {
        let is_selected = team.adapter == id || team.members.contains(&id);
        for nic in world.nics.ids_of(host).filter(is_free).filter(|nic| is_selected || *nic == id) {
            let label = format!("Add {} to the team {}", cable_name(world, nic), world.team_name(team));
            let edit = NetworkEdit::ChangeTeam(host, team.adapter, TeamChange::Add(nic));
            actions.push(safe_action(label, edit.into()));
        }
    }
    actions.extend(world.nics[id].has_address().then(|| bindings_action(world, id)));
    actions
}

fn bindings_action(world: &World, id: NicId) -> Action {
    let nic = &world.nics[id];
    let on = nic.client && nic.sharing;
    let verb = if on { "Untick" } else { "Tick" };
    let command = Command::SetNicBindings { nic: id, client: !on, sharing: !on };
    safe_action(format!("{verb} the Microsoft bindings of {}", nic.name), command)
}

fn of_cluster(world: &World) -> Vec<Action> {
    let outside = world.luns.iter().filter(|(id, _)| !world.clustered(*id));
    let mut actions: Vec<Action> = outside
        .map(|(id, lun)| {
            safe_action(format!("Add the disk {} to the cluster", lun.name), Command::AddClusterDisk(id))
        })
        .collect();
    actions.push(safe_action("Enable Cluster Shared Volumes", Command::EnableCsv));
    actions.push(rare_action("Shut down the cluster", Command::StopCluster));
    actions
}

fn of_host(world: &World, id: HostId) -> Vec<Action> {
    let Some(host) = world.hosts.get(id) else { return Vec::new() };
    let name = &host.name;
    let mut actions = vec![safe_action(format!("Look for new disks on {name}"), Command::Rescan(id))];
    match world.node_of(id) {
        None => actions.push(safe_action(format!("Make {name} a node of the cluster"), Command::AddNode(id))),
        Some(node) => actions.extend([
            rare_action("Stop the cluster service", Command::StopService(id)),
            rare_action(format!("Evict {name}"), Command::Cluster(Order::Evict(node))),
        ]),
    }
    actions.extend(host.disks.iter().filter(|(_, disk)| !world.is_virtual_disk(disk.lun)).map(
        |(number, disk)| {
            let lun = &world.luns[disk.lun].name;
            let (verb, online) = if disk.online { ("Take", false) } else { ("Bring", true) };
            let end = if disk.online { "offline" } else { "online" };
            let command = Command::SetDiskOnline { host: id, disk: *number, online };
            rare_action(format!("{verb} disk {number} ({lun}) {end}"), command)
        },
    ));
    let allow = Command::SetAccess { host: id, change: HostAccess::Remote(true) };
    actions.extend((!host.remote).then(|| safe_action("Allow remote administration", allow)));
    let (label, change) = if host.domain {
        ("Leave the domain", HostAccess::Workgroup)
    } else {
        ("Join the domain", HostAccess::Domain)
    };
    actions.push(safe_action(label, Command::SetAccess { host: id, change }).folded_if(host.domain));
    actions.extend(
        world
            .nics
            .ids_of(id)
            .filter(|nic| world.nics[*nic].has_address())
            .map(|nic| bindings_action(world, nic).folded_if(true)),
    );
    actions.extend(host.sessions.keys().map(|target| {
        let iqn = &world.targets[*target].iqn;
        rare_action(format!("Disconnect {iqn}"), Command::DisconnectTarget { host: id, target: *target })
    }));
    if host.features.contains(&Feature::MultipathIo) {
        let is_unclaimed = !host.claimed_buses.contains(&Bus::Iscsi);
        actions
            .extend(is_unclaimed.then(|| safe_action("Add MPIO support for iSCSI devices", claim_iscsi(id))));
        actions.extend(POLICIES.into_iter().filter(|policy| *policy != host.path_policy).map(|policy| {
            rare_action(
                format!("Set the MPIO policy: {}", policy_words(policy)),
                Command::SetPathPolicy { host: id, policy },
            )
        }));
    }
    if host.power == Power::Off && host.guest.is_none() {
        actions.push(safe_action(format!("Remove {name} from the rack"), Command::RemoveHost(id)));
    }
    actions
}

fn claim_iscsi(host: HostId) -> Command {
    Command::Upkeep(Upkeep::Edit(Edit::Host(host, HostEdit::MpioClaim(Bus::Iscsi, true))))
}

fn of_vm(world: &World, id: VmId) -> Vec<Action> {
    let Some(vm) = world.vms.get(id) else { return Vec::new() };
    let name = &vm.name;
    let insert = Command::SetDvd { vm: id, attached: true };
    let insert = (!vm.dvd).then(|| safe_action(format!("Insert the installation DVD into {name}"), insert));
    let mut actions = Vec::from_iter(insert);
    actions.extend([
        safe_action(
            "Install a system from the DVD, quick format",
            Command::InstallGuest { vm: id, full: false },
        ),
        safe_action(
            "Install a system from the DVD, full format",
            Command::InstallGuest { vm: id, full: true },
        ),
    ]);
    if vm.group.is_some() {
        actions.push(safe_action(format!("Refresh the configuration of {name}"), Command::RefreshVm(id)));
    }
    let host = world.vm_place(id);
    let numbered =
        vm.pass_through.iter().filter_map(|disk| Some((world.disk_number(host, disk.lun)?, disk.lun)));
    actions.extend(numbered.map(|(number, lun)| {
        let label = format!("Detach disk {number} ({})", world.luns[lun].name);
        safe_action(label, Command::RemovePassThrough { vm: id, disk: number })
    }));
    actions
}

fn of_array(world: &World, id: ArrayId) -> Vec<Action> {
    let Some(array) = world.arrays.get(id).filter(|array| array.kind == ArrayKind::Iscsi) else {
        return Vec::new();
    };
    let of = |change| Command::SetArray { array: id, change };
    let mut actions = Vec::new();
    match &array.software {
        None => {
            let label = format!("Make {} an ordinary computer with target software", array.name);
            actions.push(safe_action(label, of(ArrayChange::HomeMade)));
        }
        Some(software) => {
            for port in [3_260, 3_261] {
                let open = !software.open.contains(&port);
                let verb = if open { "Open" } else { "Close" };
                let label = format!("{verb} port {port} in its firewall");
                actions.push(safe_action(label, of(ArrayChange::Port { port, open })));
            }
            let (label, licence) = match software.licence {
                Licence::None | Licence::Expired => ("Load a licence", Licence::Valid),
                Licence::Valid => ("Expire its licence", Licence::Expired),
            };
            actions.push(safe_action(label, of(ArrayChange::Licence(licence))));
            let (label, on) =
                if software.cache { ("Turn off its cache", false) } else { ("Turn on its cache", true) };
            actions.push(safe_action(label, of(ArrayChange::Cache(on))));
        }
    }
    let wires = world.networks.iter().filter(|(_, network)| network.fabric.is_none());
    let without = wires.filter(|(network, _)| array.portals().all(|portal| portal != *network));
    actions.extend(without.map(|(network, its)| {
        rare_action(
            format!("Add a portal to {} on {}", array.name, its.name),
            of(ArrayChange::Portal(network)),
        )
    }));
    actions
}

fn of_lun(world: &World, id: LunId) -> Vec<Action> {
    if !world.luns.contains(id) {
        return Vec::new();
    }
    if !world.clustered(id) {
        return vec![safe_action("Add it to the cluster", Command::AddClusterDisk(id))];
    }
    let csv = world.csvs.iter().find(|(_, csv)| csv.lun == id);
    let mut actions = Vec::new();
    match csv {
        None => actions.push(safe_action("Make it a Cluster Shared Volume", Command::AddCsv(id))),
        Some((csv, volume)) => {
            if !volume.redirected {
                actions
                    .push(rare_action("Turn on redirected access", Command::RedirectCsv { csv, on: true }));
            }
            if !volume.maintenance {
                actions.push(rare_action("Begin maintenance mode", Command::MaintainCsv { csv, on: true }));
            }
            let users = world.vms.iter().filter(|(vm, _)| {
                world.has_files_on(*vm, VmHome::Csv(csv)) && world.vm_instance(*vm).is_some()
            });
            let label = match lab_text::abridged_list(users.map(|(_, vm)| &vm.name)) {
                names if names.is_empty() => "Remove from Cluster Shared Volumes".to_owned(),
                names => format!("Remove from Cluster Shared Volumes, and interrupt {names}"),
            };
            actions.push(safe_action(label, Command::RemoveCsv(csv)));
        }
    }
    actions.push(safe_action("Refresh its volumes", Command::RefreshDisk(id)));
    actions
}
