//! Every repair that might apply to a lab. The lab refuses those that do not.

use lab_cluster::{Order, StartMode};
use lab_session::Session;
use lab_units::map::Set;
use lab_units::{Bytes, ClusterId, NicId};
use lab_world::converged::{AdapterChange, Endpoint, NetworkEdit};
use lab_world::guest_os::GuestCommand;
use lab_world::obstacle::Obstacle as Blocked;
use lab_world::sites::{Listener, Order as SitesOrder, VolumeAction};
use lab_world::spaces::Order as SpacesOrder;
use lab_world::state::{InstanceState, Nic, Power};
use lab_world::upkeep::edit::{Edit, HostEdit};
use lab_world::upkeep::{NameAction, TrustChange, Upkeep, VmChange};
use lab_world::{Command, Event, World};

use super::goal::start_vm;
use crate::Obstacle;
use crate::action::stops_vm;
use crate::repair::reverse;

/// `world` is a copy of the lab of `session`, some repairs later.
pub(super) fn all(session: &Session, world: &World, obstacles: &[Obstacle]) -> Vec<Command> {
    let off = world.hosts.iter().filter(|(_, it)| it.power == Power::Off);
    let mut all = Vec::from_iter(off.map(|(host, _)| Command::PowerOn(vec![host])));
    all.extend(world.faults.iter().copied().map(Command::Clear));
    for entry in &session.journal()[..session.played()] {
        let world = world.about(world.cluster_named_by(&entry.command));
        let reversed = reverse(&world, entry.command.inner()).into_iter().flat_map(|it| it.commands);
        all.extend(reversed.chain(undo_setting(&world, &entry.command)));
        if let Command::Vm { vm, .. } = *entry.command.inner()
            && stops_vm(&entry.command)
        {
            all.extend(start_vm(&world, vm));
        }
    }
    all.extend(obstacles.iter().filter_map(|it| remove_obstacle(world, *it)));
    all.extend(obstacles.iter().flat_map(|it| remove_slowness(session.world(), *it)));
    all.extend(correct_addresses(world));
    all.extend(share_removed_volumes(session, world));
    all.extend(raise_frame_sizes(world));
    all.extend(match_switch_names(world));
    all.extend(make_room_on_volumes(world));
    all.extend(restore_authentication(world));
    all.extend(world.clusters.ids().flat_map(|cluster| return_nodes(world, cluster)));
    let mut distinct = Vec::new();
    for command in all {
        if !distinct.contains(&command) {
            distinct.push(command);
        }
    }
    distinct
}

/// What brings back the nodes that are stopped, paused, quarantined or evicted.
fn return_nodes(world: &World, cluster: ClusterId) -> Vec<Command> {
    let (world, mut all) = (world.about(Some(cluster)), Vec::new());
    for host in world.node_hosts().filter(|it| world.hosts[*it].service().is_none()) {
        all.extend(
            world.is_service_disabled(host).then_some(Command::Upkeep(Upkeep::DisableService(host, false))),
        );
        all.push(Command::StartService { host, mode: StartMode::Normal });
    }
    if let Some(database) = world.database() {
        all.extend(database.quarantined().iter().map(|node| Command::Cluster(Order::ClearQuarantine(node))));
        all.extend(database.paused_nodes().iter().map(|node| Command::Cluster(Order::Resume(node))));
    }
    for &(host, _) in world.clusters[cluster].former.values() {
        all.extend([Command::Upkeep(Upkeep::ClearNode(host)), Command::AddNode(host)]);
    }
    all.into_iter().map(|it| world.address(it)).collect()
}

/// The opposite of a command that the row under the picture does not offer to reverse.
fn undo_setting(world: &World, command: &Command) -> Option<Command> {
    Some(match *command.inner() {
        Command::Spaces(ref order) => Command::Spaces(Box::new(match **order {
            SpacesOrder::Maintain(host, true) => SpacesOrder::Maintain(host, false),
            SpacesOrder::Retire(drive, true) => SpacesOrder::Retire(drive, false),
            _ => return None,
        })),
        Command::Upkeep(Upkeep::StartBackup(host, _)) => Command::Upkeep(Upkeep::StopBackup(host)),
        Command::Guest(GuestCommand::BindFilter(nic, true)) => {
            Command::Guest(GuestCommand::BindFilter(nic, false))
        }
        Command::Sites(ref order) => match **order {
            SitesOrder::Volume(lun, VolumeAction::Suspend(_)) => {
                SitesOrder::Volume(lun, VolumeAction::Resume).into()
            }
            SitesOrder::SetListener(host, ref listener) if !listener.is_enabled => {
                SitesOrder::SetListener(host, Listener { is_enabled: true, ..listener.clone() }).into()
            }
            _ => return None,
        },
        Command::SetDvd { vm, attached: true } => Command::SetDvd { vm, attached: false },
        Command::SetHost { host, port: Some(false), .. } => {
            Command::SetHost { host, drive: None, port: Some(true) }
        }
        Command::Cluster(Order::Offline(group)) => world.address(Command::Cluster(Order::Online(group))),
        _ => return None,
    })
}

/// `world` is the lab as it is now, so that each round offers the same commands.
fn remove_slowness(world: &World, obstacle: Obstacle) -> Vec<Command> {
    match obstacle {
        Obstacle::SlowDisk { vm, slowdown, is_over: false } => crate::slowness::repairs(world, vm, slowdown),
        Obstacle::Replication(vm, holdup) => (crate::sites::hooks().remove_holdup)(world, vm, holdup),
        _ => Vec::new(),
    }
}

/// Gives a free address of its network to each adapter that has left its subnet.
fn correct_addresses(world: &World) -> Vec<Command> {
    let stray = world.nics.iter().filter(|(id, _)| world.stray_subnet(*id).is_some());
    let correct = |(id, nic): (NicId, &Nic)| {
        Edit::Host(nic.host, HostEdit::Address(id, world.free_address(nic.network)))
    };
    stray.map(|it| Command::Upkeep(Upkeep::Edit(correct(it)))).collect()
}

/// Makes each former shared volume one again. It may have left the cluster too.
fn share_removed_volumes(session: &Session, world: &World) -> Vec<Command> {
    let removed = session.log().iter_from(session.events_at_origin()).filter_map(|it| match it.event {
        Event::CsvRemoved { lun } => Some((lun, *world.luns.get(lun)?.granted.first()?)),
        _ => None,
    });
    let restore = |(lun, host)| {
        [world.about(world.cluster_of(host)).address(Command::AddClusterDisk(lun)), Command::AddCsv(lun)]
    };
    removed.flat_map(restore).collect()
}

/// Lets each physical adapter take the frames of the virtual adapters on it.
fn raise_frame_sizes(world: &World) -> Vec<Command> {
    let mut all = Vec::new();
    for (id, nic) in world.nics.iter().filter(|_| world.is_converged()) {
        let (frame, Some(uplink)) = (world.frame_of(id), world.uplink(id)) else { continue };
        let members = world.team_with(uplink).map_or_else(|| vec![uplink], |team| team.members.clone());
        let small = members.into_iter().filter(|it| world.frame_of(*it) < frame);
        all.extend(
            small.map(|it| {
                Command::from(NetworkEdit::ChangeAdapter(nic.host, it, AdapterChange::Frame(frame)))
            }),
        );
    }
    all
}

/// Renames an unused virtual switch on each node that lacks the switch of a clustered VM.
fn match_switch_names(world: &World) -> Vec<Command> {
    let used = Set::from_iter(world.vms.ids().flat_map(|vm| world.switches_of(vm)));
    let mut all = Vec::new();
    for (host, machine) in world.hosts.iter() {
        let Some(unused) = machine.switches.iter().find(|it| !used.contains(&&it.name)) else { continue };
        let cluster = world.cluster_of(host);
        let mut roles = world.vms.ids().filter(|vm| cluster.is_some() && world.cluster_of_vm(*vm) == cluster);
        if let Some(missing) = roles.find_map(|vm| world.missing_switch(vm, host)) {
            let rename = HostEdit::RenameSwitch(unused.name.clone(), missing.clone());
            all.push(Command::Upkeep(Upkeep::Edit(Edit::Host(host, rename))));
        }
    }
    all
}

/// Enlarges the volume of each paused VM by half, or else deletes the VM's checkpoints, and resumes the VM.
fn make_room_on_volumes(world: &World) -> Vec<Command> {
    let is_paused = |vm| matches!(world.vm_instance(vm), Some((_, InstanceState::Critical)));
    let paused = Vec::from_iter(world.vms.iter().filter(|(id, _)| is_paused(*id)));
    let enlarge = paused.iter().filter_map(|(_, vm)| {
        let lun = world.lun_of(vm)?;
        let gib = world.luns[lun].size.0.div_ceil(Bytes::gib(1).0);
        Some(Upkeep::ExtendLun(lun, Bytes::gib(gib + gib.div_ceil(2))))
    });
    let merge = paused.iter().flat_map(|(id, vm)| {
        vm.files.checkpoints.iter().map(|(name, _)| Upkeep::Vm(*id, VmChange::Merge(name.clone())))
    });
    let resume = paused.iter().map(|(id, _)| Upkeep::Vm(*id, VmChange::Resume));
    enlarge.chain(merge).chain(resume).map(Command::Upkeep).collect()
}

/// Corrects the clocks, repairs the clusters' names, and replaces domain controllers that cannot start.
fn restore_authentication(world: &World) -> Vec<Command> {
    let skewed = world.hosts.iter().filter(|(_, it)| it.trust.clock != 0);
    let mut all =
        Vec::from_iter(skewed.map(|(host, _)| Command::Upkeep(Upkeep::Trust(host, TrustChange::Clock(0)))));
    for (cluster, _) in world.clusters.iter().filter(|(_, it)| it.needs_repair) {
        all.push(world.about(Some(cluster)).address(Command::Upkeep(Upkeep::Name(NameAction::Repair))));
    }
    if !world.has_directory(None) {
        // Once no VM is a domain controller, the lab assumes one outside.
        let demote = |vm: &_| Command::Upkeep(Upkeep::Vm(*vm, VmChange::Controller(false)));
        all.extend(world.controllers.iter().map(demote));
    }
    all
}

fn remove_obstacle(world: &World, obstacle: Obstacle) -> Option<Command> {
    let change =
        |nic: NicId, change| Some(NetworkEdit::ChangeAdapter(world.nics.get(nic)?.host, nic, change).into());
    match obstacle {
        Obstacle::Path(Blocked::VlanNotOnPort { port, .. }) => change(port, AdapterChange::PortVlans(None)),
        Obstacle::Path(Blocked::VlansDiffer(mut pair)) => {
            pair.sort_by_key(|&(nic, vlan)| (peers_in_vlan(world, nic, vlan), vlan));
            let [(odd, _), (_, vlan)] = pair;
            change(odd, AdapterChange::Vlan(if vlan == 0 { "".into() } else { vlan.to_string().into() }))
        }
        Obstacle::Path(Blocked::NoSmbBinding(nic)) => {
            Some(Command::SetNicBindings { nic, client: true, sharing: true })
        }
        Obstacle::Path(Blocked::CablePulled(nic) | Blocked::AdapterDisabled(nic)) => {
            Some(Command::SetNicEnabled { nic, enabled: true })
        }
        Obstacle::Path(Blocked::LunMasked { host, lun }) => {
            Some(Command::GrantLun { lun, hosts: vec![host] })
        }
        _ => None,
    }
}

/// How many adapters on the network of this one are in a VLAN.
fn peers_in_vlan(world: &World, nic: NicId, vlan: u32) -> usize {
    let network = world.nics.get(nic).map(|it| it.network);
    world
        .nics
        .iter()
        .filter(|(id, it)| Some(it.network) == network && world.vlan_of(&Endpoint::Adapter(*id)) == vlan)
        .count()
}
