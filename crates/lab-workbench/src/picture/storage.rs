//! An array, with the way of each LUN from masking to the cluster.

use lab_units::{ArrayId, ClusterId, HostId, LunId, NetworkId};
use lab_view::mark::{Mark, array_mark};
use lab_world::World;
use lab_world::command::ArrayKind;
use lab_world::state::Lun;

use super::{Chip, Tile};
use crate::gestures::{cluster, hardware, storage};
use crate::way::{self, Gate};
use crate::{Gesture, Part, table};

/// With more hosts, a stage counts them and names only the exceptions.
const MOST_HOSTS: usize = 8;

#[derive(Clone, Debug, PartialEq)]
pub struct ArrayCard {
    pub tile: Tile,
    /// The places in the picture of the networks that it is on.
    pub buses: Vec<usize>,
    pub ways: Vec<Way>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Way {
    /// The LUN. The drives on their way to a pool have none.
    pub tile: Option<Tile>,
    pub stages: Vec<Stage>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Stage {
    pub title: &'static str,
    pub chips: Vec<Chip>,
}

pub(super) fn array(world: &World, id: ArrayId, networks: &[NetworkId]) -> ArrayCard {
    let array = &world.arrays[id];
    let kind = match array.kind {
        ArrayKind::Iscsi => "iSCSI target",
        ArrayKind::FibreChannel => "Fibre Channel",
        ArrayKind::Smb => "SMB file server",
    };
    let has_zones = array.kind == ArrayKind::FibreChannel && !array.is_direct();
    let zoned =
        || lab_text::counted(world.hosts.ids().filter(|it| way::is_zoned(world, *it, id)).count(), "host");
    let zones = if has_zones { format!(", zoned with {}", zoned()) } else { String::new() };
    let note = format!("{kind}, {} free{zones}", lab_text::bytes(world.pool_free(id).0));
    ArrayCard {
        tile: Tile::new(Part::Array(id), &array.name, note, array_mark(world, id).0),
        buses: array.portals().filter_map(|portal| networks.iter().position(|it| *it == portal)).collect(),
        ways: super::newest(way::luns(world))
            .into_iter()
            .filter(|lun| world.luns[*lun].array == id)
            .map(|lun| way_of(world, lun))
            .collect(),
    }
}

fn way_of(world: &World, lun: LunId) -> Way {
    let array = world.luns[lun].array;
    let masking = |title| {
        let chip = |host| {
            (mark_for_done(world.is_granted(host, lun)), "", Some(table::of_masking(world, host, lun)))
        };
        by_host(world, title, chip, Some(&|hosts| storage::allow(world, lun, hosts)))
    };
    let access = |title| by_host(world, title, |host| access(world, host, lun), None);
    let mut stages = match world.arrays[array].kind {
        ArrayKind::Iscsi => {
            let for_all = |hosts: &[HostId]| storage::log_in(world, lun, hosts);
            vec![
                masking("Masking allows"),
                by_host(world, "Initiator logged in", |it| login_state(world, it, lun), Some(&for_all)),
            ]
        }
        ArrayKind::FibreChannel => {
            let zone = |host| {
                (mark_for_done(way::is_zoned(world, host, array)), "", table::of_zone(world, host, array))
            };
            vec![by_host(world, "Zoned", zone, None), masking("Masking allows"), access("Disk found")]
        }
        ArrayKind::Smb => vec![masking("Permission"), access("Reachable")],
    };
    if !world.is_share(lun) {
        stages.extend([online_stage(world, lun), format_stage(world, lun)]);
    }
    stages.push(in_cluster(world, lun));
    Way { tile: Some(lun_tile(world, lun)), stages }
}

fn lun_tile(world: &World, id: LunId) -> Tile {
    let lun = &world.luns[id];
    let note = format!("{}{}", lab_text::bytes(lun.size.0), if lun.thin { ", thin" } else { "" });
    Tile::new(Part::Lun(id), &lun.name, note, if lun.up { Mark::Ok } else { Mark::Bad })
}

/// A host's mark at a stage, a word to go after its name, and what a click does.
type HostState = (Mark, &'static str, Option<Gesture>);

/// Does a step for several hosts at once.
type ForAll<'a> = &'a dyn Fn(&[HostId]) -> Gesture;

fn by_host(
    world: &World,
    title: &'static str,
    state: impl Fn(HostId) -> HostState,
    for_all: Option<ForAll<'_>>,
) -> Stage {
    let states: Vec<_> = world.hosts.ids().map(|host| (host, state(host))).collect();
    let missing: Vec<HostId> =
        states.iter().filter(|(_, it)| it.0 == Mark::Off).map(|(host, _)| *host).collect();
    let (count, done) = (states.len(), states.iter().filter(|(_, it)| it.0 == Mark::Ok).count());
    let chip = |(host, (mark, word, gesture)): (HostId, HostState)| {
        Chip::new(format!("{}{word}", world.host_name(host)), mark, gesture)
    };
    let all =
        for_all.filter(|_| missing.len() > 2).map(|all| Chip::new("All", Mark::Off, Some(all(&missing))));
    if count <= MOST_HOSTS {
        return Stage { title, chips: states.into_iter().map(chip).chain(all).collect() };
    }
    let is_exception = |(_, state): &(HostId, HostState)| (state.0 == Mark::Ok) == (done * 2 < count);
    let total = Chip::new(format!("{done} of {count}"), mark_for_done(done == count), None);
    let exceptions = states.into_iter().filter(is_exception).take(MOST_HOSTS).map(chip);
    Stage { title, chips: [total].into_iter().chain(exceptions).chain(all).collect() }
}

fn mark_for_done(is_done: bool) -> Mark {
    if is_done { Mark::Ok } else { Mark::Off }
}

fn login_state(world: &World, host: HostId, lun: LunId) -> HostState {
    let gesture = table::of_login(world, host, lun);
    match way::closed_gate(world, host, lun) {
        Some(Gate::Rescan | Gate::Path) => access(world, host, lun),
        _ if way::has_temporary_login(world, host, lun) => (Mark::Warn, ": until restart", gesture),
        _ if table::can_improve_login(world, host, lun) => (Mark::Warn, ": path unused", gesture),
        _ if world.sessions_to(host, lun).count() > 1 => (Mark::Ok, ": multipath", gesture),
        _ => (mark_for_done(way::is_logged_in(world, host, lun)), "", gesture),
    }
}

fn access(world: &World, host: HostId, lun: LunId) -> HostState {
    let Some(gate) = way::closed_gate(world, host, lun) else { return (Mark::Ok, "", None) };
    let (mark, word) = match gate {
        Gate::Rescan => (Mark::Warn, ": rescan"),
        Gate::Path => (Mark::Bad, ": no path"),
        _ => (Mark::Off, ""),
    };
    (mark, word, gate.opener(world, host, lun))
}

fn online_stage(world: &World, lun: LunId) -> Stage {
    const TITLE: &str = "Online on";
    if world.clustered(lun) {
        let (mounted, gesture) = (&world.luns[lun].mounted, table::of_resource(world, lun));
        let chip = match mounted
            .first()
            .copied()
            .or(lab_view::storage::witness_owner(world).filter(|_| table::is_witness(world, lun)))
        {
            Some(_) if table::is_csv(world, lun) => Chip::new("all nodes", Mark::Ok, None),
            Some(owner) => Chip::new(world.host_name(owner), Mark::Ok, gesture),
            None => Chip::new("no node", Mark::Off, gesture),
        };
        return Stage { title: TITLE, chips: vec![chip] };
    }
    let hosts = way::online_on(world, lun);
    let mark = if hosts.len() > 1 { Mark::Bad } else { Mark::Ok };
    let state =
        |host| (if hosts.contains(&host) { mark } else { Mark::Off }, "", table::of_online(world, host, lun));
    by_host(world, TITLE, state, None)
}

pub(super) fn file_system(lun: &Lun) -> &'static str {
    match lun.volume() {
        None => "RAW",
        Some(volume) if volume.damaged => "damaged",
        Some(volume) if volume.is_refs => "ReFS",
        Some(_) => "NTFS",
    }
}

fn format_stage(world: &World, id: LunId) -> Stage {
    let lun = &world.luns[id];
    let chip = match (world.user_of(id), lun.volume()) {
        (Some(_), _) => Chip::new("the guest's", Mark::Ok, None),
        (None, volume) => {
            let mark = volume.map_or(Mark::Off, |it| if it.damaged { Mark::Bad } else { Mark::Ok });
            Chip::new(file_system(lun), mark, table::of_format(world, id))
        }
    };
    Stage { title: "File system", chips: vec![chip] }
}

fn in_cluster(world: &World, lun: LunId) -> Stage {
    let id = table::cluster_for(world, Part::Lun(lun));
    let (is_clustered, mut chips) = (world.clustered(lun), Vec::new());
    if let Some(vm) = world.user_of(lun) {
        chips.push(Chip::new(format!("Passed to {}", world.vms[vm].name), Mark::Ok, None));
    }
    if table::is_witness(world, lun) {
        chips.push(Chip::new("Witness", Mark::Ok, None));
    } else if table::is_csv(world, lun) {
        chips.push(Chip::new("CSV", Mark::Ok, None));
    } else if world.is_share(lun) {
        chips.push(Chip::new("Witness", Mark::Off, Some(cluster::set_witness(world, id, Some(lun)))));
    } else {
        chips.push(Chip::new(
            "Disk",
            mark_for_done(is_clustered),
            (!is_clustered).then(|| cluster::add_disk(world, id, lun)),
        ));
        chips.extend(
            table::is_free(world, lun)
                .then(|| Chip::new("CSV", Mark::Off, Some(cluster::make_csv(world, id, lun)))),
        );
    }
    Stage { title: "In the cluster", chips }
}

/// `None` while no host has drives.
pub(super) fn pool(world: &World) -> Option<ArrayCard> {
    world.drives().next()?;
    let pool = world.spaces().and_then(|it| it.pool.as_ref()).filter(|_| world.spaces_cluster().is_some());
    let drives = |host| {
        let has_drives = world.drives().any(|drive| drive.host == host);
        (mark_for_done(has_drives), "", (!has_drives).then(|| hardware::add_drives(world, host)))
    };
    let id = world.spaces_cluster().unwrap_or(ClusterId::FIRST);
    let node = |host| {
        let is_node = world.cluster_of(host).is_some();
        (mark_for_done(is_node), "", (!is_node).then(|| cluster::add_node(world, id, host)))
    };
    let single = |title, chip| Stage { title, chips: vec![chip] };
    let stages = vec![
        by_host(world, "Has drives", drives, None),
        by_host(world, "Is a node", node, None),
        single(
            "Pool",
            Chip::new(
                "Enabled",
                mark_for_done(pool.is_some()),
                pool.is_none().then(|| table::of_pool(world)),
            ),
        ),
        single("Volumes", Chip::new("Add one", Mark::Off, Some(cluster::add_volume(world, id)))),
    ];
    let volume = |lun: LunId| {
        let tiers = world
            .virtual_disk(lun)?
            .tiers
            .iter()
            .map(|tier| Chip::new(tier.resiliency.name(), Mark::Ok, None));
        let stages = vec![
            Stage { title: "Resiliency", chips: tiers.collect() },
            format_stage(world, lun),
            in_cluster(world, lun),
        ];
        Some(Way { tile: Some(lun_tile(world, lun)), stages })
    };
    let name = pool.map_or("Local drives", |it| it.name.as_str());
    Some(ArrayCard {
        tile: Tile::new(
            Part::Pool,
            name,
            lab_text::counted(world.drives().count(), "drive"),
            mark_for_done(pool.is_some()),
        ),
        buses: Vec::new(),
        ways: [Way { tile: None, stages }].into_iter().chain(world.luns.ids().filter_map(volume)).collect(),
    })
}
