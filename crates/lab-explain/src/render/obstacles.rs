//! The words for obstacles.

use lab_units::NicId;
use lab_view::record::target_name;
use lab_view::text::{rate, span};
use lab_world::fault::FaultTarget;
use lab_world::obstacle::Obstacle as Blocked;
use lab_world::{Bottleneck, Rival, Slowdown, World};

use crate::Obstacle;

/// Further obstacles are only counted.
const MAX_TOLD: usize = 3;

/// A failure that has an event of its own, which names it as a cause.
pub(super) const fn is_logged(obstacle: &Obstacle) -> bool {
    use Blocked::{
        AdapterDisabled, ArrayDown, CablePulled, CannotReceive, CannotSend, ClusterPortBlocked, Cut, HostOff,
        LunDown, LunMasked, NoAdapter, NoSession, NoUplink, StoragePathsLost, SwitchDown,
    };
    matches!(
        obstacle,
        Obstacle::Path(
            HostOff(_)
                | NoAdapter { .. }
                | AdapterDisabled(_)
                | CablePulled(_)
                | CannotSend(_)
                | CannotReceive(_)
                | ClusterPortBlocked(_)
                | NoUplink(_)
                | SwitchDown(_)
                | Cut { .. }
                | StoragePathsLost(_)
                | ArrayDown(_)
                | LunDown(_)
                | LunMasked { .. }
                | NoSession { .. }
        )
    )
}

pub(super) const fn is_of_vlan(obstacle: &Obstacle) -> bool {
    matches!(obstacle, Obstacle::Path(Blocked::VlanNotOnPort { .. } | Blocked::VlansDiffer(_)))
}

/// Those that block a path; `None` if there are none.
pub(crate) fn obstacle_sentences(world: &World, obstacles: &[Obstacle]) -> Option<String> {
    let blocking = obstacles.iter().filter(|it| it.blocks());
    let mut all = Vec::from_iter(blocking.filter_map(|it| obstacle_sentence(world, *it)));
    if all.len() > MAX_TOLD {
        let others = all.split_off(MAX_TOLD).len();
        all.push(format!("This list omits {}.", lab_text::counted(others, "more obstacle")));
    }
    (!all.is_empty()).then(|| all.join(" "))
}

/// Those that block no path; `None` if there are none.
pub(crate) fn slowness_sentences(world: &World, obstacles: &[Obstacle]) -> Option<String> {
    let slowing = obstacles.iter().filter(|it| !it.blocks());
    slowing.filter_map(|it| obstacle_sentence(world, *it)).reduce(|all, next| format!("{all} {next}"))
}

/// `None` if what it names has been removed since.
pub(crate) fn obstacle_sentence(world: &World, obstacle: Obstacle) -> Option<String> {
    Some(match obstacle {
        Obstacle::Path(path) => path_sentence(world, path)?,
        Obstacle::SmallFrames { nic, frame, member, takes } => format!(
            "{} uses jumbo frames of {frame} bytes, but {} accepts only {takes}. Pings and heartbeats are small enough to pass.",
            world.nics.get(nic)?.name,
            adapter(world, member)?
        ),
        Obstacle::SlowMove { migration, rate: lowest, bottleneck } => {
            let migration = &world.migrations[migration];
            let took = migration.ended.map(|end| format!("took {} and ", span(end.since(migration.started))));
            format!(
                "The live migration {}slowed to {}, because {}.",
                took.unwrap_or_default(),
                rate(lowest),
                bottleneck_clause(world, bottleneck)?
            )
        }
        Obstacle::SlowDisk { vm, slowdown, is_over } => {
            let (guest, got, why) =
                (world.vms.get(vm)?, rate(slowdown.rate), slowdown_clause(world, slowdown)?);
            if is_over {
                format!("The disk I/O of {} slowed to {got} for a while, because {why}.", guest.name)
            } else {
                format!(
                    "The disk I/O of {} gets only {got} of the {} that it needs, because {why}.",
                    guest.name,
                    rate(guest.disk_load)
                )
            }
        }
        Obstacle::Replication(vm, holdup) => (crate::sites::hooks().holdup_sentence)(world, vm, holdup)?,
    })
}

/// `NIC1 of N2`.
pub(super) fn adapter(world: &World, nic: NicId) -> Option<String> {
    world.nics.contains(nic).then(|| lab_view::cable::cable_name(world, nic))
}

fn path_sentence(world: &World, obstacle: Blocked) -> Option<String> {
    let (host, network, nic) =
        (|it| world.host_name(it), |it| world.network_name(it), |it| adapter(world, it));
    let lun = |it| world.luns.get(it).map(|it| &it.name);
    let tag = |vlan| if vlan == 0 { "untagged".to_owned() } else { format!("in VLAN {vlan}") };
    Some(match obstacle {
        Blocked::HostOff(id) => format!("{} is off.", host(id)),
        Blocked::NoAdapter { host: id, network: lan } => {
            format!("{} has no working adapter on {}.", host(id), network(lan))
        }
        Blocked::AdapterDisabled(id) => format!("{} is disabled.", nic(id)?),
        Blocked::CablePulled(id) => format!("{} is unplugged.", nic(id)?),
        Blocked::CannotSend(id) => format!("{} cannot send.", nic(id)?),
        Blocked::CannotReceive(id) => format!("{} cannot receive.", nic(id)?),
        Blocked::ClusterPortBlocked(id) => format!("The firewall of {} drops port 3343.", host(id)),
        Blocked::NoUplink(id) => {
            format!("{} is on a virtual switch that does not lead to its network.", nic(id)?)
        }
        Blocked::SwitchDown(id) => format!("{} is down.", network(id)),
        Blocked::Cut { network: lan, from, to } => {
            format!("{} is cut between {} and {}.", network(lan), host(from), host(to))
        }
        Blocked::SeparateSwitches(one, other) => {
            format!("{} does not reach {}, because their switches are not linked.", nic(one)?, nic(other)?)
        }
        Blocked::VlanNotOnPort { port, vlan } => {
            format!("The switch port of {} does not carry VLAN {vlan}.", nic(port)?)
        }
        Blocked::VlansDiffer([(one, its), (other, theirs)]) => {
            format!("{} is {}, but {} is {}.", nic(one)?, tag(its), nic(other)?, tag(theirs))
        }
        Blocked::WrongSubnet(id) => format!("{} has an address outside the subnet of its network.", nic(id)?),
        Blocked::PerformanceFilter(id) => {
            format!("The cluster's performance filter on {} drops the heartbeats of guests.", nic(id)?)
        }
        Blocked::NoSmbBinding(id) => {
            format!("{} lacks Client for Microsoft Networks or File and Printer Sharing.", nic(id)?)
        }
        Blocked::NoMigrationNetwork => {
            "Every network is excluded from live migration, or closed to the cluster.".to_owned()
        }
        Blocked::VmDisconnected(vm) => {
            format!("{} is not connected to the network of its users.", world.vms.get(vm)?.name)
        }
        Blocked::NoSanPort { host: id, fabric } => {
            format!(
                "{} has no working Fibre Channel port for the virtual SAN on {}.",
                host(id),
                network(fabric)
            )
        }
        Blocked::StoragePathsLost(id) => format!("{} has lost all its storage paths.", host(id)),
        Blocked::ArrayDown(id) => format!("{} is down.", target_name(world, FaultTarget::Array(id))),
        Blocked::LunDown(id) => format!("The LUN {} is not responding.", lun(id)?),
        Blocked::LunMasked { host: id, lun: disk } => {
            format!("{} has no access to the LUN {}.", host(id), lun(disk)?)
        }
        Blocked::NotZoned { host: id, fabric } => {
            format!("No zone of {} joins {} to the array.", network(fabric), host(id))
        }
        Blocked::NoSession { host: id, lun: disk } => {
            format!("{} is not logged in to a target of the LUN {}.", host(id), lun(disk)?)
        }
        Blocked::NoVirtualSwitch { host: id, vm } => {
            let name = &world.vms.get(vm)?.name;
            match world.hosts.get(id).and_then(|_| world.missing_switch(vm, id)) {
                Some(switch) => {
                    format!("{} has no virtual switch named '{switch}', which {name} uses.", host(id))
                }
                None => format!("{} lacked a virtual switch that {name} uses.", host(id)),
            }
        }
        Blocked::NoMemory { host: id, free, needed } => {
            format!("{} had {free} of free memory, but the VM needed {needed}.", host(id))
        }
    })
}

/// Why a flow is slow, after "because".
pub(crate) fn slowdown_clause(world: &World, Slowdown { bottleneck, rival, .. }: Slowdown) -> Option<String> {
    let shared = match bottleneck {
        Bottleneck::Port(nic) | Bottleneck::SharedPort(nic) | Bottleneck::OneTeamMember(nic) => {
            adapter(world, nic)
        }
        Bottleneck::SiteLink => Some("the link between the sites".to_owned()),
        Bottleneck::Lun(lun) => Some(format!("the LUN {}", world.lun_name(lun))),
        Bottleneck::Array(array) => Some(world.array_name(array).to_string()),
        Bottleneck::HostStorage(host) => Some(format!("the storage paths of {}", world.host_name(host))),
        _ => None,
    };
    let Some((shared, rival)) = shared.zip(rival) else { return bottleneck_clause(world, bottleneck) };
    let name = |vm| world.vms.get(vm).map(|it| &it.name);
    Some(match rival {
        Rival::Migration(vm) => format!("it shared {shared} with the live migration of {}", name(vm)?),
        Rival::Transfer(vm) => format!("it shared {shared} with a transfer of the files of {}", name(vm)?),
        Rival::Disk(vm) => format!("it shared {shared} with the disk I/O of {}", name(vm)?),
        Rival::Repair => format!("it shared {shared} with a storage repair"),
        Rival::TestTraffic => format!("it shared {shared} with test traffic"),
        Rival::Replication => format!("it shared {shared} with replication"),
    })
}

fn bottleneck_clause(world: &World, bottleneck: Bottleneck) -> Option<String> {
    let nic = |it| adapter(world, it);
    Some(match bottleneck {
        Bottleneck::BandwidthLimit => "it reached its bandwidth limit".to_owned(),
        Bottleneck::Compression => "the processors could not compress any faster".to_owned(),
        Bottleneck::OneStream => {
            "its TCP connections were at their limit, although the adapters had spare bandwidth".to_owned()
        }
        Bottleneck::Port(id) => format!("it saturated {}", nic(id)?),
        Bottleneck::SharedPort(id) => format!("it shared {} with other traffic", nic(id)?),
        Bottleneck::OneTeamMember(id) => {
            format!("one stream uses only one member of a team, here {}", nic(id)?)
        }
        Bottleneck::AdapterMaximum(id) => format!("that is the maximum bandwidth of {}", nic(id)?),
        Bottleneck::SiteLink => "it filled the link between the sites".to_owned(),
        Bottleneck::Lun(id) => format!("the LUN {} carries no more", world.lun_name(id)),
        Bottleneck::Array(id) => format!("the disks of {} carry no more", world.array_name(id)),
        Bottleneck::HostStorage(id) => format!("the storage paths of {} carry no more", world.host_name(id)),
        Bottleneck::Redirection => "its volume is redirected through the file system of the coordinator node".to_owned(),
        Bottleneck::Distance => {
            "the VM and its storage are in different sites, so each write waits for a round trip over the link".to_owned()
        }
        Bottleneck::Mirroring => "each write waits for the synchronous copy in the other site".to_owned(),
        Bottleneck::SmbLimit(host) => {
            format!("{} limits the SMB traffic of live migrations", world.host_name(host))
        }
    })
}
