//! Why a VM does not serve its users: the exact reason, and the cause under which its time is counted.

/// The column in which a VM's time is counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cause {
    /// The VM's memory is being copied while it runs.
    Brownout,
    /// The VM is paused for the last copy of a live migration.
    Blackout,
    /// The cluster saved or stopped it for a move, for the maintenance of its volume, or for a clean shutdown.
    Planned,
    /// The VM is down and the cluster has not noticed yet.
    Detection,
    /// The cluster has noticed. It is waiting out the resiliency period, or no node may take the VM.
    Waiting,
    /// The VM is being started again.
    Restart,
    /// The cluster service ended because quorum was lost.
    QuorumLost,
    /// The VM is paused or has stopped because its disk does not answer.
    Storage,
    /// The user switched it off or saved it.
    Ordered,
    /// No cluster service runs, for a reason other than lost quorum; or the VM is not a role.
    NoCluster,
    /// The VM's guest boots after a cold start.
    Boot,
    /// The VM runs, but the network to its users is broken.
    Unreachable,
    /// The VM runs, but waits for its disk.
    Stalled,
}

impl Cause {
    /// The causes that apply to a VM, in column order.
    pub const OF_VMS: [Self; 13] = [
        Self::Brownout,
        Self::Blackout,
        Self::Planned,
        Self::Detection,
        Self::Waiting,
        Self::Restart,
        Self::QuorumLost,
        Self::Storage,
        Self::Ordered,
        Self::NoCluster,
        Self::Boot,
        Self::Unreachable,
        Self::Stalled,
    ];
    pub const OF_CLUSTER: [Self; 3] = [Self::QuorumLost, Self::Ordered, Self::NoCluster];

    pub const fn word(self) -> &'static str {
        match self {
            Self::Brownout => "Brownout",
            Self::Blackout => "Blackout",
            Self::Planned => "Planned stop",
            Self::Detection => "Detection",
            Self::Waiting => "Waiting",
            Self::Restart => "Restart",
            Self::QuorumLost => "Quorum lost",
            Self::Storage => "No disk",
            Self::Ordered => "Stopped on request",
            Self::NoCluster => "No cluster",
            Self::Boot => "Guest boot",
            Self::Unreachable => "Unreachable",
            Self::Stalled => "Stalled",
        }
    }

    pub const fn meaning(self) -> &'static str {
        match self {
            Self::Brownout => "The VM responds more slowly while its memory is copied.",
            Self::Blackout => "The VM is paused briefly, as for the last copy of a live migration.",
            Self::Planned => "The VM was stopped cleanly, as in a quick migration or a host shutdown.",
            Self::Detection => "The VM is down, and the cluster has not noticed yet.",
            Self::Waiting => "The cluster knows the VM is down but may not start it yet.",
            Self::Restart => "Hyper-V restarts the VM.",
            Self::QuorumLost => "The cluster service stopped because it had too few votes.",
            Self::Storage => "The VM paused or stopped because its disk does not answer.",
            Self::Ordered => "An administrator stopped this VM.",
            Self::NoCluster => "The VM is down, with no cluster to restart it.",
            Self::Boot => "The VM's operating system is still booting.",
            Self::Unreachable => "The VM is running, but the network to its users is broken.",
            Self::Stalled => "The VM is waiting for its disk.",
        }
    }

    /// Whether this cause counts as time lost to users.
    pub const fn is_lost(self) -> bool {
        !matches!(self, Self::Brownout | Self::Ordered)
    }
}

/// The exact state of a VM that is down or degraded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// The VM's memory is being copied while it runs.
    Copying,
    /// The VM is paused for the last copy.
    LastCopy,
    /// The VM stands still for some seconds, as for a snapshot.
    Paused,
    /// The cluster saved it in order to move it.
    SavedToMove,
    /// The cluster stopped it in order to move it.
    StoppedToMove,
    /// The VM stopped in an orderly way with its node.
    NodeStopped,
    /// The VM has failed, and the cluster has not confirmed that.
    Unnoticed,
    /// The VM's guest does not answer.
    Hung,
    /// The cluster has removed its node, and has not assigned it to another.
    NodeLost,
    /// The VM's host runs, but is out of the cluster.
    Isolated,
    /// The cluster has just formed and has not placed it.
    NotPlaced,
    /// No node has enough free memory.
    NoMemory,
    /// The VM waits for the group set that it depends on.
    Provider,
    /// No node may run it.
    NoNode,
    /// The cluster has marked it as failed, and has not tried to start it since.
    Failed,
    /// The VM is being started.
    Restart,
    Boot,
    /// The cluster has lost quorum.
    QuorumLost,
    /// The VM's disk does not answer.
    NoDisk,
    /// The VM runs, but waits for its disk.
    Stalled,
    /// The VM's volume is full.
    VolumeFull,
    /// An administrator stopped it.
    Ordered,
    /// No node of its cluster runs the cluster service.
    NoService,
    /// The VM is not a clustered role.
    NoRole,
    /// The network to its users is broken.
    Unreachable,
    /// The VM's role is offline although nobody stopped it, and starts only on an order.
    LeftOffline,
    /// The VM went offline because its volume was put into maintenance.
    VolumeMaintained,
}

impl Reason {
    /// Whether the condition ends by itself, as a step of a move or a failover does.
    pub const fn passes(self) -> bool {
        matches!(self, Self::NodeLost | Self::Isolated | Self::SavedToMove | Self::StoppedToMove)
            || matches!(self.cause(), Cause::Blackout | Cause::Detection | Cause::Restart | Cause::Boot)
    }

    pub const fn cause(self) -> Cause {
        match self {
            Self::Copying => Cause::Brownout,
            Self::LastCopy | Self::Paused => Cause::Blackout,
            Self::SavedToMove | Self::StoppedToMove | Self::NodeStopped | Self::VolumeMaintained => {
                Cause::Planned
            }
            Self::Unnoticed | Self::Hung => Cause::Detection,
            Self::NodeLost
            | Self::Isolated
            | Self::NotPlaced
            | Self::NoMemory
            | Self::Provider
            | Self::LeftOffline
            | Self::NoNode
            | Self::Failed => Cause::Waiting,
            Self::Restart => Cause::Restart,
            Self::Boot => Cause::Boot,
            Self::QuorumLost => Cause::QuorumLost,
            Self::NoDisk | Self::VolumeFull => Cause::Storage,
            Self::Ordered => Cause::Ordered,
            Self::NoService | Self::NoRole => Cause::NoCluster,
            Self::Unreachable => Cause::Unreachable,
            Self::Stalled => Cause::Stalled,
        }
    }
}
