//! What stands in the way of a path. Only the lab knows this.
//!
//! The rules ask only whether a path works, because they ask for every message. The queries here say why it does not. When an
//! event reports a broken path, their answer is recorded beside the log. No rule reads it.

mod network;
mod storage;

use lab_cluster::{ClusterEvent, VmFailure, Witness};
use lab_kernel::EventId;
use lab_units::{ArrayId, Bytes, HostId, LunId, NetworkId, NicId, VmId};

use crate::world::World;

crate::parts::part!(obstacle_part -> ObstaclePart);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    HostOff(HostId),
    /// The machine has no adapter with an address on that network.
    NoAdapter {
        host: HostId,
        network: NetworkId,
    },
    AdapterDisabled(NicId),
    CablePulled(NicId),
    CannotSend(NicId),
    CannotReceive(NicId),
    /// The adapter's virtual switch leads to no physical adapter on its network.
    NoUplink(NicId),
    SwitchDown(NetworkId),
    Cut {
        network: NetworkId,
        from: HostId,
        to: HostId,
    },
    /// The adapters are plugged into switches that are not linked.
    SeparateSwitches(NicId, NicId),
    /// The switch port of this physical adapter does not carry the VLAN.
    VlanNotOnPort {
        port: NicId,
        vlan: u32,
    },
    /// Two adapters, each with its VLAN. 0 stands for untagged frames.
    VlansDiffer([(NicId, u32); 2]),
    /// The adapter's address is outside the subnet of its network, and it has no router.
    WrongSubnet(NicId),
    /// The cluster's performance filter on this adapter of a host drops the heartbeats of guests.
    PerformanceFilter(NicId),
    /// Client for Microsoft Networks or File and Printer Sharing is not bound to the adapter.
    NoSmbBinding(NicId),
    /// The firewall of the node drops port 3343.
    ClusterPortBlocked(HostId),
    /// Every network is excluded from live migration, or closed to the cluster.
    NoMigrationNetwork,
    /// No adapter of the VM is connected to a switch that leads to its users.
    VmDisconnected(VmId),
    /// The host has no working NPIV port on the fabric of a virtual SAN.
    NoSanPort {
        host: HostId,
        fabric: NetworkId,
    },
    /// A fault has taken all storage paths of the host.
    StoragePathsLost(HostId),
    ArrayDown(ArrayId),
    LunDown(LunId),
    LunMasked {
        host: HostId,
        lun: LunId,
    },
    /// No zone holds both a port of the host and the array.
    NotZoned {
        host: HostId,
        fabric: NetworkId,
    },
    /// The host is not logged in to a target that offers the LUN.
    NoSession {
        host: HostId,
        lun: LunId,
    },
    /// The host lacks a virtual switch that the VM is connected to.
    NoVirtualSwitch {
        host: HostId,
        vm: VmId,
    },
    NoMemory {
        host: HostId,
        free: Bytes,
        needed: Bytes,
    },
}

impl World {
    /// What stood in the way when this event was logged.
    pub fn obstacles_at(&self, event: EventId) -> impl Iterator<Item = Obstacle> {
        let first = self.obstacles.partition_point(|(its, _)| *its < event);
        self.obstacles.iter_from(first).take_while(move |(its, _)| *its == event).map(|(_, it)| *it)
    }

    /// Records obstacles for the newest event. Several paths may have the same one.
    pub(crate) fn record_obstacles(&mut self, event: EventId, obstacles: &[Obstacle]) {
        for (place, obstacle) in obstacles.iter().enumerate() {
            if !obstacles[..place].contains(obstacle) {
                self.obstacle_part().obstacles.push((event, *obstacle));
            }
        }
    }

    /// The obstacles behind a failure that the cluster service of `host` reports.
    pub(crate) fn obstacles_behind(&self, host: HostId, event: &ClusterEvent) -> Vec<Obstacle> {
        match *event {
            ClusterEvent::MoveFailed { group, to, failure } if let Some(to) = self.host_of(to) => {
                self.vms_of(group).flat_map(|vm| self.obstacles_to_run(vm, to, failure)).collect()
            }
            ClusterEvent::GroupFailed { group, failure: Some(failure) } => {
                let disks = self.group(group).into_iter().flat_map(|it| it.kind.luns());
                let of_vms = self.vms_of(group).flat_map(|vm| self.obstacles_to_run(vm, host, failure));
                disks.flat_map(|lun| self.lun_obstacles(host, lun)).chain(of_vms).collect()
            }
            ClusterEvent::WitnessFailed(Witness::Disk(lun)) => self.lun_obstacles(host, lun),
            _ => Vec::new(),
        }
    }

    /// The obstacles behind a VM's failure to start on `host`, or to move there.
    pub(crate) fn obstacles_to_run(&self, vm: VmId, host: HostId, failure: VmFailure) -> Vec<Obstacle> {
        match failure {
            VmFailure::NoStorage | VmFailure::NoSanPort => self.storage_obstacles(vm, host),
            VmFailure::NoNetwork | VmFailure::NoMicrosoftClient => {
                self.migration_obstacles(self.vms[vm].registered, host)
            }
            VmFailure::NoSwitch if self.missing_switch(vm, host).is_some() => {
                vec![Obstacle::NoVirtualSwitch { host, vm }]
            }
            VmFailure::NoMemory => {
                let (free, needed) = (self.hosts[host].free_memory(), self.vms[vm].assigned);
                Vec::from_iter((free < needed).then_some(Obstacle::NoMemory { host, free, needed }))
            }
            _ => Vec::new(),
        }
    }
}
