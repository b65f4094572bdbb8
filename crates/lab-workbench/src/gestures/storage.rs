//! LUNs and shares, from the array to a formatted disk.

use lab_cluster::{GroupState, Order};
use lab_units::{ArrayId, Bytes, HostId, LunId, NetworkId, TargetId};
use lab_world::command::{ArrayKind, Feature, LunSpec, TargetSpec, ZoneMembers};
use lab_world::upkeep::edit::HostEdit;
use lab_world::{Command, World};

use super::hardware::new_array;
use super::{host_names, on_host};
use crate::rehearsal::Rehearsal;
use crate::{Gesture, Part, Problem, Stock, defaults, free_name, way};

/// On this array, or else on the first, which is added if there is none.
pub(crate) fn add_lun(world: &World, stock: Stock, array: Option<ArrayId>) -> Gesture {
    let has_disks = |id: &ArrayId| world.arrays[*id].kind != ArrayKind::Smb;
    let array = array.or(defaults::arrays(world).find(has_disks));
    let place = array.map(|id| format!(" on {}", world.arrays[id].name)).unwrap_or_default();
    let ((name, size), thin) = (defaults::lun(world), stock == Stock::ThinLun);
    let path = (Part::Shelf(stock), array.map_or(Part::Rack, Part::Array));
    Gesture::drag(path, format!("Add the LUN {name}{place}"), move |lab| {
        let array = array.map_or_else(|| new_array(lab, ArrayKind::Iscsi, None), Ok)?;
        let size = if thin { size } else { defaults::size_that_fits(lab.world(), array, size) };
        let spec =
            LunSpec { array, name: name.clone(), size, thin, persistent_reservation: true, alua: false };
        let lun = new_lun(lab, spec)?;
        if lab.world().arrays[array].kind == ArrayKind::Iscsi {
            new_target(lab, vec![lun])?;
        }
        let what = if defaults::has_room_for_vms(lab.world(), lun) {
            "a disk for VMs"
        } else {
            "a small disk for the witness"
        };
        Ok(format!(
            "The array presents {name} as {what}. The LUN is masked, so allow each host to see it, by dragging or in its menu."
        ))
    })
}

/// On this file server, or else on a new one.
pub(crate) fn add_share(world: &World, server: Option<ArrayId>, network: Option<NetworkId>) -> Gesture {
    let at = server.map(Part::Array).or(network.map(Part::Network)).unwrap_or(Part::Rack);
    let name = free_name("Share", world.luns.values().map(|lun| &lun.name));
    Gesture::drag((Part::Shelf(Stock::Share), at), format!("Add the file share {name}"), move |lab| {
        let array = server.map_or_else(|| new_array(lab, ArrayKind::Smb, network), Ok)?;
        let size = defaults::size_that_fits(lab.world(), array, Bytes::gib(500));
        new_lun(
            lab,
            LunSpec {
                array,
                name: name.clone(),
                size,
                thin: false,
                persistent_reservation: true,
                alua: false,
            },
        )?;
        Ok(format!("{name} can be a witness. It can also hold VMs, if the hosts have permission to use it."))
    })
}

fn new_lun(lab: &mut Rehearsal, spec: LunSpec) -> Result<LunId, Problem> {
    let id = lab.world().luns.next_id();
    lab.give(Command::AddLun(spec))?;
    lab.made = Some(Part::Lun(id));
    Ok(id)
}

fn new_target(lab: &mut Rehearsal, luns: Vec<LunId>) -> Result<TargetId, Problem> {
    let (id, array) = (lab.world().targets.next_id(), lab.world().luns[luns[0]].array);
    lab.give(Command::AddTarget(TargetSpec { array, luns, multiple: true }))?;
    Ok(id)
}

pub(crate) fn allow(world: &World, lun: LunId, hosts: &[HostId]) -> Gesture {
    let (name, who, hosts) = (world.luns[lun].name.clone(), host_names(world, hosts), hosts.to_vec());
    let path = (Part::Lun(lun), Part::Host(hosts[0]));
    Gesture::drag(path, format!("Allow {who} to see {name}"), move |lab| {
        lab.give(Command::GrantLun { lun, hosts: hosts.clone() })?;
        let gate = hosts.iter().find_map(|host| Some((*host, way::closed_gate(lab.world(), *host, lun)?)));
        let rest = gate.map(|(host, gate)| format!(" {}", gate.sentence(lab.world(), host, lun)));
        Ok(format!("{name} is no longer masked for {who}.{}", rest.unwrap_or_default()))
    })
}

pub(crate) fn hide(world: &World, lun: LunId, host: HostId) -> Gesture {
    let (name, who) = (world.luns[lun].name.clone(), world.host_name(host));
    Gesture::click(Part::Lun(lun), format!("Hide {name} from {who}"), move |lab| {
        lab.give(Command::RevokeLun { lun, hosts: vec![host] })?;
        Ok(format!("{name} is masked for {who}, which loses access immediately."))
    })
}

pub(crate) fn log_in(world: &World, lun: LunId, hosts: &[HostId]) -> Gesture {
    let (name, who, hosts) = (world.luns[lun].name.clone(), host_names(world, hosts), hosts.to_vec());
    Gesture::click(Part::Lun(lun), format!("Log in to {name} from {who}"), move |lab| {
        let target = way::target_of(lab.world(), lun).map_or_else(|| new_target(lab, vec![lun]), Ok)?;
        hosts.iter().try_for_each(|host| connect(lab, *host, target))?;
        let (first, world) = (hosts[0], lab.world());
        let logged_in = format!("The initiator of {} has logged in", world.host_name(first));
        Ok(match world.disk_number(first, lun) {
            Some(number) if world.clustered(lun) => format!("{logged_in} and sees {name} as Disk {number}."),
            Some(number) => format!(
                "{logged_in} and sees {name} as Disk {number}. A shared disk starts offline, so that two hosts do not \
                 write to it at once."
            ),
            None => format!("{logged_in}, but sees no disk, because {name} is masked for it."),
        })
    })
}

/// Persistent, and over every path if the host has MPIO.
fn connect(lab: &mut Rehearsal, host: HostId, target: TargetId) -> Result<(), Problem> {
    let (array, secret) = (lab.world().targets[target].array, lab.world().targets[target].secret.clone());
    if !lab.world().hosts[host].portals.contains(&array) {
        lab.give(Command::AddPortal { host, array })?;
    }
    if !lab.world().hosts[host].sessions.contains_key(&target) {
        lab.give(match secret.clone() {
            Some(secret) => Command::ConnectWithSecret { host, target, persistent: true, secret },
            None => Command::ConnectTarget { host, target, persistent: true },
        })?;
    }
    for network in unused_paths(lab.world(), host, target) {
        lab.give(Command::ConnectPath { host, target, network, persistent: true, secret: secret.clone() })?;
    }
    for (network, path) in lab.world().hosts[host].sessions[&target].clone() {
        if !path.persistent {
            lab.give(on_host(host, HostEdit::Persist(target, network, true)))?;
        }
    }
    Ok(())
}

/// The portals through which a host with MPIO could also log in.
pub(crate) fn unused_paths(world: &World, host: HostId, target: TargetId) -> Vec<NetworkId> {
    let (machine, array) = (&world.hosts[host], world.targets[target].array);
    let session = machine.sessions.get(&target).filter(|_| machine.features.contains(&Feature::MultipathIo));
    let is_unused = |network: &NetworkId| session.is_some_and(|paths| !paths.contains_key(network));
    world.arrays[array]
        .portals()
        .filter(is_unused)
        .filter(|it| world.portal_answers(host, array, *it))
        .collect()
}

pub(crate) fn log_out(world: &World, lun: LunId, host: HostId) -> Gesture {
    let (name, who) = (world.luns[lun].name.clone(), world.host_name(host));
    Gesture::click(Part::Lun(lun), format!("Log out of {name} from {who}"), move |lab| {
        let sessions = lab.world().hosts[host].sessions.keys().copied();
        let targets: Vec<_> = sessions.filter(|it| lab.world().targets[*it].luns.contains(&lun)).collect();
        targets.into_iter().try_for_each(|target| lab.give(Command::DisconnectTarget { host, target }))?;
        Ok(format!("The initiator of {who} has logged out, so the host no longer sees {name}."))
    })
}

/// Replaces a target that accepts one initiator, and logs that one in again.
pub(crate) fn share_target(world: &World, lun: LunId) -> Gesture {
    let name = world.luns[lun].name.clone();
    Gesture::click(Part::Lun(lun), format!("Let several initiators log in to {name}"), move |lab| {
        let target = way::target_of(lab.world(), lun)
            .ok_or(lab_world::Refusal::Gone)
            .map_err(Problem::with_gesture_remedy)?;
        let (luns, machines) = (lab.world().targets[target].luns.clone(), lab.world().hosts.with_guests());
        let user = machines.iter().find(|(_, it)| it.sessions.contains_key(&target)).map(|(id, _)| id);
        user.map_or(Ok(()), |host| lab.give(Command::DisconnectTarget { host, target }))?;
        lab.give(Command::RemoveTarget(target))?;
        let target = new_target(lab, luns)?;
        user.map_or(Ok(()), |host| connect(lab, host, target))?;
        Ok(format!("The target of {name} accepts several initiators at once, as a cluster requires."))
    })
}

pub(crate) fn rescan(world: &World, host: HostId) -> Gesture {
    let name = world.host_name(host);
    Gesture::click(Part::Host(host), format!("Rescan the disks of {name}"), move |lab| {
        let before = lab.world().hosts[host].disks.len();
        lab.give(Command::Rescan(host))?;
        let found = lab.world().hosts[host].disks.len() - before;
        Ok(format!("{name} has found {}.", lab_text::counted(found, "new disk")))
    })
}

/// One zone for each host and fabric, as is usual.
pub(crate) fn zone(world: &World, host: HostId, array: ArrayId) -> Gesture {
    let (who, name) = (world.host_name(host), world.arrays[array].name.clone());
    Gesture::drag((Part::Array(array), Part::Host(host)), format!("Zone {who} with {name}"), move |lab| {
        let world = lab.world();
        let ports_on =
            |fabric| world.nics.ids_of(host).filter(|it| world.nics[*it].network == fabric).collect();
        let mut zones: Vec<(NetworkId, Vec<_>)> =
            world.arrays[array].portals().map(|it| (it, ports_on(it))).collect();
        zones.retain(|(_, ports)| !ports.is_empty());
        if zones.is_empty() {
            let fact = format!("{who} has no host bus adapter on the fabric of {name}.");
            return Err(Problem::new(fact, format!("Connect {who} to that fabric first.")));
        }
        for (fabric, ports) in zones {
            let taken = lab.world().networks[fabric].fabric.iter().flatten().map(|zone| &zone.name);
            let members = ZoneMembers { ports, guests: Vec::new(), arrays: vec![array] };
            lab.give(Command::SetZone { fabric, name: free_name("Zone", taken), members })?;
        }
        Ok(format!("A zone lets {who} talk to {name}. Masking still decides which LUNs the host sees."))
    })
}

pub(crate) fn remove_zones(world: &World, host: HostId, array: ArrayId) -> Gesture {
    let (who, name) = (world.host_name(host), world.arrays[array].name.clone());
    Gesture::click(Part::Array(array), format!("Remove the zones between {who} and {name}"), move |lab| {
        let before = lab.world().clone();
        for (fabric, network) in before.networks.iter() {
            for zone in network.fabric.iter().flatten().filter(|it| it.members.arrays.contains(&array)) {
                let mut others = zone.members.clone();
                others.ports.retain(|port| before.nics[*port].host != host);
                if others == zone.members {
                    continue;
                }
                // A zone cannot be changed, so one that has other members is created again.
                lab.give(Command::SetZone {
                    fabric,
                    name: zone.name.clone(),
                    members: ZoneMembers::default(),
                })?;
                if !others.ports.is_empty() || !others.guests.is_empty() {
                    lab.give(Command::SetZone { fabric, name: zone.name.clone(), members: others })?;
                }
            }
        }
        Ok(format!("{who} can no longer talk to {name}."))
    })
}

/// The number of a LUN on a host, or what keeps the host from seeing it.
pub(super) fn disk_number(world: &World, host: HostId, lun: LunId) -> Result<u32, Problem> {
    world.disk_number(host, lun).ok_or_else(|| {
        let gate = way::closed_gate(world, host, lun);
        let remedy = gate.and_then(|it| it.opener(world, host, lun)).map(|it| format!("{} first.", it.label));
        let fact =
            gate.map_or_else(|| "A file share is not a disk.".to_owned(), |it| it.sentence(world, host, lun));
        Problem::new(fact, remedy.unwrap_or_default())
    })
}

pub(crate) fn set_online(world: &World, lun: LunId, host: HostId, online: bool) -> Gesture {
    let (name, who) = (world.luns[lun].name.clone(), world.host_name(host));
    let label = if online {
        format!("Bring {name} online on {who}")
    } else {
        format!("Take {name} offline on {who}")
    };
    Gesture::click(Part::Disk(host, lun), label, move |lab| {
        lab.give(Command::SetDiskOnline { host, disk: disk_number(lab.world(), host, lun)?, online })?;
        let users = way::online_on(lab.world(), lun);
        Ok(match lab.world().luns[lun].volume() {
            _ if !online => format!("{name} is offline on {who}."),
            Some(volume) if volume.damaged && users.len() > 1 => format!(
                "{} write to {name} without knowing about each other, so its file system is damaged.",
                host_names(lab.world(), &users)
            ),
            Some(_) => format!("{who} has mounted {name}. Outside a cluster, only one host may do that."),
            None => {
                format!("{name} is online on {who}. It is RAW, which means that it has no file system yet.")
            }
        })
    })
}

/// Stops or starts a disk of Available Storage.
pub(crate) fn set_resource_online(world: &World, lun: LunId, online: bool) -> Option<Gesture> {
    let (name, group) =
        (world.luns[lun].name.clone(), world.about(world.cluster_of_disk(lun)).group_of_disk(lun)?);
    let who = lab_view::san::owner_name(world, lun)?;
    let label = if online {
        format!("Bring {name} online on {who}")
    } else {
        format!("Take {name} offline on {who}")
    };
    Some(Gesture::click(Part::Lun(lun), label, move |lab| {
        lab.give(Command::Cluster(if online { Order::Online(group) } else { Order::Offline(group) }))?;
        let wanted = if online { GroupState::Online } else { GroupState::Offline };
        lab.wait("the cluster has changed the disk's state", &|world| {
            world.group(group).is_some_and(|it| it.state == wanted)
        })?;
        Ok(format!("{name} is {}, and stays in the cluster.", if online { "online" } else { "offline" }))
    }))
}

/// On the host that has it online, or that owns it in the cluster.
pub(crate) fn format(world: &World, lun: LunId) -> Gesture {
    let name = world.luns[lun].name.clone();
    Gesture::click(Part::Lun(lun), format!("Format {name}"), move |lab| {
        let world = lab.world();
        let host = way::online_on(world, lun).first().or(world.luns[lun].mounted.first()).copied();
        let host = host.ok_or_else(|| {
            Problem::new(
                format!("{name} is not online on any host."),
                "Bring the disk online on one host first.",
            )
        })?;
        let disk = disk_number(world, host, lun)?;
        let letter = ('F'..='Z').find(|it| world.hosts.ids().all(|host| !world.letters(host).contains(it)));
        if world.luns[lun].table.is_none() {
            lab.give(Command::InitializeDisk { host, disk, gpt: true })?;
        }
        if !lab.world().luns[lun].has_partition() {
            lab.give(Command::CreatePartition { host, disk, letter })?;
        }
        lab.give(Command::FormatVolume { host, disk, label: name.clone(), full: false })?;
        if lab.world().luns[lun].volume().is_none_or(|it| it.damaged) {
            let fact = format!("{name} would have no usable file system afterwards.");
            return Err(Problem::new(
                fact,
                "Check that only one host has it online, and that its array has room.",
            ));
        }
        let who = lab.world().host_name(host);
        Ok(format!(
            "{who} has formatted {name} with NTFS. Once is enough, because all hosts see the same disk."
        ))
    })
}
