//! What an administrator can ask for.

use lab_kernel::SimDuration;
use lab_units::{HostId, LunId, Name, ServiceId, VmId};

use crate::{Authorization, Link, Listener, Member, PartnershipSpec, Settings, Side, SiteId, VolumeSettings};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Order {
    AddSite(Name),
    /// Moves something into a site, or out of both.
    Place(Member, Option<SiteId>),
    SetLink(Link),
    /// Sets how a host receives replicas. On a node, this and the next two orders apply to the whole cluster.
    SetListener(HostId, Listener),
    /// Adds or replaces the entry for a primary server.
    Authorize(HostId, Authorization),
    Revoke(HostId, Name),
    /// Makes a clustered role the Replica Broker of its cluster.
    AddBroker(ServiceId),
    /// Creates the replica of a VM. `excluded` holds the paths of virtual disks.
    Enable {
        vm: VmId,
        server: Server,
        settings: Settings,
        excluded: Vec<Name>,
    },
    /// A replica that replicates onward has two relationships; `is_extended` selects the onward one.
    Vm {
        vm: VmId,
        is_extended: bool,
        action: Action,
    },
    AddPartnership(PartnershipSpec),
    /// Acts on the partnership that has this source volume.
    Volume(LunId, VolumeAction),
    /// Removes the group of this data volume, whose partnership was removed.
    RemoveGroup(LunId),
}

impl Order {
    /// An action on a VM that has one relationship, or on the first of two.
    pub const fn on_vm(vm: VmId, action: Action) -> Self {
        Self::Vm { vm, is_extended: false, action }
    }
}

/// The name that a primary sends to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Server {
    Host(HostId),
    Broker(ServiceId),
}

/// An action of Hyper-V Replica. A recovery point is given by its index; `None` is the latest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    Set(Settings),
    /// Starts the initial copy after this delay.
    StartInitialCopy(SimDuration),
    StopInitialCopy,
    Suspend,
    Resume,
    Resynchronize,
    StopResynchronizing,
    /// Removes the relationship on this side. The VM stays.
    Remove,
    ResetStatistics,
    /// At the primary: sends the last writes for a planned failover.
    Prepare,
    TestFailover(Option<u32>),
    FailOver(Option<u32>),
    /// Ends a test, or cancels a failover or its preparation.
    CancelFailover,
    CompleteFailover,
    /// At the VM that has taken over: replicates back to the former primary.
    Reverse,
    /// At the former primary, after an unplanned failover: lets it be overwritten.
    BecomeReplica,
    /// At the replica: the address that its guest gets in a failover.
    SetFailoverAddress(Name),
}

/// An action of Storage Replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VolumeAction {
    Set(VolumeSettings),
    /// Makes the destination the source. In a stretch cluster, this host becomes the volume's owner.
    Reverse(HostId),
    Suspend(Side),
    Resume,
    /// Removes the partnership. Its groups stay.
    Remove,
}
