//! A second cluster on the array of the first. Every host sees the disks of both.

use lab_cluster::{Order, Witness};
use lab_kernel::SimDuration;
use lab_units::{ArrayId, Bytes, ClusterId, HostId};
use lab_world::command::LunSpec;
use lab_world::preset::format_commands;
use lab_world::{Command, World};

use super::Step;

/// The last two nodes leave, and form a cluster with a disk witness.
pub(super) fn steps(world: &World) -> Vec<Step> {
    let hosts: Vec<HostId> = world.hosts.ids().rev().take(2).collect();
    let (lun, disk) = (world.luns.next_id(), world.luns.len() as u32 + 1);
    let mut commands: Vec<Command> =
        hosts.iter().filter_map(|host| Some(Command::Cluster(Order::Evict(world.node_of(*host)?)))).collect();
    commands.push(Command::AddLun(LunSpec {
        array: ArrayId(0),
        name: "Second witness".into(),
        size: Bytes::gib(1),
        thin: false,
        persistent_reservation: true,
        alua: false,
    }));
    commands.push(Command::GrantLun { lun, hosts: world.hosts.ids().collect() });
    commands.extend(hosts.iter().map(|host| Command::Rescan(*host)));
    commands.extend(format_commands(hosts[0], disk, None, "Witness".into()));
    commands.push(Command::CreateCluster { name: "SECOND".into(), hosts, no_storage: true });
    let quorum = Order::SetQuorum { witness: Some(Witness::Disk(lun)), disk_only: false };
    commands.push(Command::In { cluster: ClusterId(1), command: Box::new(Command::Cluster(quorum)) });
    commands.into_iter().map(|command| (SimDuration::from_secs(30), command)).collect()
}
