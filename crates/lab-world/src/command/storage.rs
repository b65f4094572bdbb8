//! The storage parameters of commands: arrays, LUNs, targets, paths and fabrics.

use lab_units::{ArrayId, Bytes, HostId, LunId, Name, NetworkId, NicId, VmId};

/// How an array is reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ArrayKind {
    /// Over the network.
    Iscsi,
    /// Over its own fabric.
    FibreChannel,
    /// As a file server.
    Smb,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ArraySpec {
    pub name: Name,
    pub kind: ArrayKind,
    /// The capacity.
    pub pool: Bytes,
    /// The network of its portal; needed for iSCSI.
    pub network: Option<NetworkId>,
}

/// A change to an array, mostly to its target software (S2-21 … S2-27).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ArrayChange {
    /// Makes the array a computer with newly installed target software: no licence, open port or cache.
    HomeMade,
    /// Opens or closes a port in its firewall.
    Port { port: u32, open: bool },
    /// Loads a licence, or lets the current one expire.
    Licence(Licence),
    /// Caches its disks.
    Cache(bool),
    /// Any iSCSI array: one more portal, on this network.
    Portal(NetworkId),
}

/// The licence of target software.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Licence {
    #[default]
    None,
    Valid,
    Expired,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LunSpec {
    pub array: ArrayId,
    pub name: Name,
    /// The LUN's size as hosts see it.
    pub size: Bytes,
    /// Blocks are taken from the pool as they are written.
    pub thin: bool,
    /// Understands SCSI-3 persistent reservations.
    pub persistent_reservation: bool,
    /// The array reports which paths it prefers.
    pub alua: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TargetSpec {
    pub array: ArrayId,
    pub luns: Vec<LunId>,
    /// Several initiators may be logged in at once ("clustering").
    pub multiple: bool,
}

/// How MPIO uses several paths that work.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PathPolicy {
    /// Uses all paths in turn, or with ALUA only the preferred ones, as Windows does. Assumed to be the
    /// default.
    #[default]
    RoundRobin,
    /// One; the others wait until it fails.
    FailOverOnly,
    /// Round robin over the paths that the array prefers (all paths without ALUA). The others are used only when those fail.
    RoundRobinWithSubset,
    /// The same paths as round robin; whichever has fewer requests waiting gets more.
    LeastQueueDepth,
    /// Uses the path over this network, which has the lowest weight. The others follow in the array's order.
    WeightedPaths(NetworkId),
    /// As least queue depth, counted in blocks: for a steady stream there is no difference.
    LeastBlocks,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HbaSpec {
    pub host: HostId,
    pub fabric: NetworkId,
    pub name: Name,
    /// The HBA's world-wide port name; one is made up by default.
    pub wwpn: Option<Name>,
    /// The HBA supports virtual ports for VMs (NPIV).
    pub npiv: bool,
}

/// The ports in a zone: initiators of hosts and VMs, targets of arrays.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ZoneMembers {
    pub ports: Vec<NicId>,
    /// Ports of VMs.
    pub guests: Vec<VmId>,
    /// Ports of arrays.
    pub arrays: Vec<ArrayId>,
}

/// A change to a VM's own access to the SAN.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum GuestSan {
    /// The VM gets a port of its own on a fabric (virtual Fibre Channel, 2012 and later).
    Hba(NetworkId),
    /// A LUN is unmasked for it.
    Grant(LunId),
    /// The same for its address set A alone, which is all that the fabric shows before the first live migration.
    GrantSetA(LunId),
    /// The VM's guest connects to a LUN.
    Connect {
        lun: LunId,
        /// The fabric, or the virtual switch for the initiator inside.
        over: Name,
    },
}
