//! The gates that a LUN passes on its way to one host.

use lab_units::{ArrayId, HostId, LunId, NetworkId, NicId, TargetId};
use lab_world::World;
use lab_world::command::ArrayKind;

use crate::gestures::{hardware, storage};
use crate::{Gesture, defaults};

/// The first thing that keeps a host from using a LUN or a share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Gate {
    Masking,
    Cable(NetworkId),
    Zone,
    Login,
    /// The target accepts one initiator, and has one.
    BusyTarget,
    /// A cable, the array or the host has failed.
    Path,
    Rescan,
}

/// The LUNs and shares of arrays and file servers that are meant for hosts, not for guests.
pub(crate) fn luns(world: &World) -> impl Iterator<Item = LunId> {
    let arrays: Vec<ArrayId> = defaults::arrays(world).collect();
    world.luns.ids().filter(move |id| {
        let lun = &world.luns[*id];
        let is_for_guests = (!lun.guests.is_empty() || !lun.granted.is_empty())
            && !world.hosts.ids().any(|host| lun.granted.contains(&host));
        arrays.contains(&lun.array) && lab_view::san::is_on_array(world, *id) && !is_for_guests
    })
}

pub(crate) fn target_of(world: &World, lun: LunId) -> Option<TargetId> {
    world.targets.iter().find(|(_, target)| target.luns.contains(&lun)).map(|(id, _)| id)
}

pub(crate) fn is_logged_in(world: &World, host: HostId, lun: LunId) -> bool {
    world.sessions_to(host, lun).next().is_some()
}

/// Whether a login would be lost at the next restart.
pub(crate) fn has_temporary_login(world: &World, host: HostId, lun: LunId) -> bool {
    let session = target_of(world, lun).and_then(|target| world.hosts[host].sessions.get(&target));
    session.is_some_and(|paths| paths.values().any(|path| !path.persistent))
}

pub(crate) fn is_zoned(world: &World, host: HostId, array: ArrayId) -> bool {
    let mut zones = world.networks.values().flat_map(|network| network.fabric.iter().flatten());
    world.arrays[array].is_direct()
        || zones.any(|zone| {
            zone.members.arrays.contains(&array)
                && zone.members.ports.iter().any(|port| world.nics[*port].host == host)
        })
}

/// The hosts that have the disk online outside a cluster.
pub(crate) fn online_on(world: &World, lun: LunId) -> Vec<HostId> {
    let has_it = |id: &HostId| world.hosts[*id].disks.values().any(|disk| disk.lun == lun && disk.online);
    world.hosts.ids().filter(has_it).collect()
}

/// `None` if the host can use it.
pub(crate) fn closed_gate(world: &World, host: HostId, lun: LunId) -> Option<Gate> {
    let id = world.luns[lun].array;
    let array = &world.arrays[id];
    if world.reaches_lun(host, lun) {
        return (!world.is_share(lun) && world.disk_number(host, lun).is_none()).then_some(Gate::Rescan);
    }
    let is_cabled = |network| world.nics.ids_of(host).any(|nic| world.nics[nic].network == network);
    let missing_cable = array.network.filter(|_| !array.portals().any(is_cabled));
    let is_busy = |target: TargetId| {
        let mut machines = world.hosts.with_guests().values();
        !world.targets[target].multiple && machines.any(|it| it.sessions.contains_key(&target))
    };
    Some(match (array.kind, missing_cable) {
        _ if !world.is_granted(host, lun) => Gate::Masking,
        (_, Some(network)) => Gate::Cable(network),
        (ArrayKind::FibreChannel, _) if !is_zoned(world, host, id) => Gate::Zone,
        (ArrayKind::Iscsi, _) if !is_logged_in(world, host, lun) => {
            if target_of(world, lun).is_some_and(is_busy) { Gate::BusyTarget } else { Gate::Login }
        }
        _ => Gate::Path,
    })
}

impl Gate {
    pub(crate) fn sentence(self, world: &World, host: HostId, lun: LunId) -> String {
        let (host, unit) = (world.host_name(host), &world.luns[lun]);
        let (lun, array) = (&unit.name, &world.arrays[unit.array].name);
        match self {
            Self::Masking => format!("{host} is not allowed to see {lun}."),
            Self::Cable(network) => {
                format!("{host} has no cable to {}, where {array} is.", world.networks[network].name)
            }
            Self::Zone => format!("No zone connects {host} to {array}."),
            Self::Login => format!("The initiator of {host}, its iSCSI client, has not logged in to {lun}."),
            Self::BusyTarget => {
                format!("The target of {lun} accepts only one initiator, so it rejects {host}.")
            }
            Self::Path => format!("{host} has no working path to {lun}."),
            Self::Rescan => format!("{host} has not found {lun} yet, and needs a rescan."),
        }
    }

    /// The gesture that opens it.
    pub(crate) fn opener(self, world: &World, host: HostId, lun: LunId) -> Option<Gesture> {
        Some(match self {
            Self::Masking => storage::allow(world, lun, &[host]),
            Self::Cable(network) => hardware::cable(world, host, network),
            Self::Zone => storage::zone(world, host, world.luns[lun].array),
            Self::Login => storage::log_in(world, lun, &[host]),
            Self::BusyTarget => storage::share_target(world, lun),
            Self::Path => {
                let array = &world.arrays[world.luns[lun].array];
                let is_pulled = |id: &NicId| {
                    !world.nics[*id].enabled && array.portals().any(|it| it == world.nics[*id].network)
                };
                hardware::set_plugged(world, world.nics.ids_of(host).find(is_pulled)?, true)
            }
            Self::Rescan => storage::rescan(world, host),
        })
    }
}
