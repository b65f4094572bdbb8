//! Storage Replica (facts: replication §4, C9 to C11). The lab knows each replication group by its name alone.

mod group;
mod partnership;

use lab_world::sites::{Mode, Partnership, Side, VolumeSettings};

use crate::cmdlet::prelude::*;

pub(crate) const STORAGE_REPLICA: &[&Cmdlet] = &[
    &group::GET,
    &group::REMOVE,
    &group::SET,
    &group::SUSPEND,
    &group::SYNC,
    &partnership::GET,
    &partnership::NEW,
    &partnership::REMOVE,
    &partnership::SET,
];

const MODE: Param = Param::new(
    "ReplicationMode",
    Kind::Choice(&["Synchronous", "Asynchronous"]),
    "Synchronous, the default, confirms a write once both logs hold it. Asynchronous confirms it once the local log does.",
);
const RPO: Param = Param::new(
    "AsyncRPO",
    Kind::IntIn(0, 2_147_483_647),
    "The lag in seconds at which asynchronous replication raises an alarm. The default is 30.",
);
const LOG_SIZE: Param = Param::new("LogSizeInBytes", Kind::Size, "The size of the log. The default is 8GB.");

fn requested_settings(run: &Invocation<'_>, old: VolumeSettings) -> VolumeSettings {
    let mode = |word| if word == "Synchronous" { Mode::Synchronous } else { Mode::Asynchronous };
    VolumeSettings {
        mode: run.text(MODE.name).map_or(old.mode, mode),
        rpo: run.count(RPO.name).map_or(old.rpo, |it| SimDuration::from_secs(it.into())),
        log_size: run.bytes(LOG_SIZE.name).unwrap_or(old.log_size),
    }
}

fn partnerships(world: &World) -> &[Partnership] {
    world.replication().map_or(&[], |it| &it.partnerships)
}

/// The partnership of a group, and the group's side.
fn find_group(world: &World, name: &str) -> Result<(Partnership, Side), ErrorRecord> {
    let sides = partnerships(world).iter().flat_map(|it| [(it, Side::Primary), (it, Side::Replica)]);
    let all = sides.map(|(it, side)| ((it, side), it.group_at(side).name.clone()));
    find::pick("replication group in a partnership", name, all, "New-SRPartnership creates two.")
        .map(|(it, side)| (it.clone(), side))
}

/// The host that serves one side of a partnership now.
fn host_at(partnership: &Partnership, side: Side) -> HostId {
    if side == Side::Primary { partnership.contact.from } else { partnership.contact.to }
}

/// A node lists all groups of its cluster.
fn lists_group(world: &World, host: HostId, group_host: HostId, volume: LunId) -> bool {
    host == group_host || world.cluster_of_disk(volume).is_some_and(|it| world.cluster_of(host) == Some(it))
}
