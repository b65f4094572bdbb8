//! The notes of a plan that can change a verdict. The planner lists those that apply as caveats.

use super::Plan;

/// What can change a drain, move or failover, and never reaches the lab. Every plan says so, and a test holds
/// docs/reference/not-imported.md to the same words.
pub(super) const NOT_IMPORTED: [&str; 8] = [
    "Not imported for hosts: processor features, editions, hotfixes, system drive letters, domain membership, a \
    missing Hyper-V role, whether live migration is enabled and how it authenticates, and the startup type \
    of the cluster service.",
    "Not imported for nodes: quarantine, isolation, and the roles that would fail back after a drain. A node \
    that is down is switched off, even if its host runs.",
    "Not imported for the cluster: Cluster-Aware Updating, the state of its name in Active Directory and DNS, \
    chassis, racks without a pool, soft affinity rules, and volumes in rules. Replication counts only in a plan.",
    "Not imported for roles: earlier failures, ResiliencyPeriod, further preferred sites and providers of a \
    set, the settings of the core group, and the restart policy of resources other than VMs. VMs that share \
    a role get one each.",
    "Not imported for VMs: memory buffers and weights, generation, configuration \
    version, saved or paused states, boot times, AutomaticStartAction, AutomaticStartDelay, \
    AutomaticStopAction, AutomaticCriticalErrorAction, AutomaticCriticalErrorActionTimeout, monitored \
    services, the integration services Heartbeat and Shutdown, and what the guests run, such as a domain controller or a guest cluster.",
    "Not imported for the devices of VMs: the number of virtual disks and checkpoints, their sizes except from RVTools, \
    shared disks, virtual HBAs, further adapters and unprotected networks.",
    "Not imported for networks: latency, packet loss, metrics, firewalls, SMB bindings, RDMA, DCB, internal \
    and private switches, spaces around the name of a switch, and live migration over a network that the \
    cluster does not use. Without teams, also VLANs, frame sizes, bandwidth limits, and all but one \
    virtual switch of a node. A node without any gets one.",
    "Not imported for storage: iSCSI sessions, zones, masking, paths, MPIO settings such as \
    NewPDORemovePeriod, the room left on the array, file systems, cluster disks that are neither shared \
    volumes nor the witness, the preferred owners of volumes, their maintenance mode and redirected access, \
    and running backups and repairs.",
];

pub(super) const SEVERAL_POOLS: &str = "The files list several pools. The lab builds one over all nodes, without Storage Replica, so its volumes may not survive the same failures.";
pub(super) const UNHEALTHY_POOL: &str = "The files show unhealthy storage. The lab reproduces only whole nodes that are down or in maintenance mode, so it may survive more failures than the real cluster does now.";
pub(super) const UNKNOWN_MAINTENANCE: &str = "The files do not show whether the drives of a paused node are in maintenance mode. The lab keeps using them, so it may survive more failures than the real cluster does now.";
pub(super) const IMPAIRED_VOLUME: &str = "The files show a volume that is offline, or that a node does not reach directly. The lab reproduces that only if it follows from nodes that are down or in maintenance mode.";
pub(super) const FAILED_INTERFACE: &str = "In the lab every network interface works, unlike in the files.";
pub(super) const FAILED_TEAM_INTERFACE: &str =
    "In the lab a network interface fails only if the plan gives a reason, such as a wrong VLAN.";
pub(super) const MISSING_INTERFACE: &str =
    "The files do not show every node on every network; in the lab each is connected to all.";
pub(super) const IMPAIRED_NETWORK: &str = "in the files; in the lab it works.";
pub(super) const OTHER_SWITCH: &str = "The lab connects all VMs of a node to one virtual switch. In the files some use another or none, so their moves may end differently.";
pub(super) const UNKNOWN_DEMAND: &str = "These VMs have dynamic memory, but the files lack their MemoryAssigned. The lab gives them their startup memory, so a drain may succeed here and not in reality";
pub(super) const PASS_THROUGH_DISKS: &str = "These VMs have pass-through disks. The lab keeps a VM on its node unless they are cluster disks, but does not simulate their loss";
pub(super) const SPREAD_DISKS: &str =
    "These VMs also have disks in other places, whose loss affects them in reality but not in the lab";
pub(super) const UNKNOWN_POOL: &str = "The files show a virtual disk, but not that its pool is one of Storage \
    Spaces Direct. The lab uses a healthy array, and may survive more failures than the real cluster. Add the output of Get-StoragePool.";
pub(super) const STAND_INS: &str =
    "These roles are not VMs, so the lab represents each by a VM. The real roles may recover sooner";

/// The fixed part of each note.
const ALL: [&str; 14] = [
    UNKNOWN_POOL,
    SEVERAL_POOLS,
    UNHEALTHY_POOL,
    UNKNOWN_MAINTENANCE,
    IMPAIRED_VOLUME,
    FAILED_INTERFACE,
    FAILED_TEAM_INTERFACE,
    MISSING_INTERFACE,
    IMPAIRED_NETWORK,
    OTHER_SWITCH,
    UNKNOWN_DEMAND,
    PASS_THROUGH_DISKS,
    SPREAD_DISKS,
    STAND_INS,
];

impl Plan {
    pub(crate) fn differences(&self) -> impl Iterator<Item = &str> {
        self.left_out.iter().map(String::as_str).filter(|note| ALL.iter().any(|it| note.contains(it)))
    }
}
