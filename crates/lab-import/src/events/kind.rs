//! The kinds of fact. `patterns.txt` says which lines state each, and `sentence.rs` what each means.

use FactKind::*;

macro_rules! kinds {
    ($($kind:ident = $name:literal,)*) => {
        /// What a fact says.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum FactKind {
            $($kind,)*
        }

        impl FactKind {
            /// Its name in the tables of patterns and in JSON.
            pub fn name(self) -> &'static str {
                match self {
                    $($kind => $name,)*
                }
            }

            pub(crate) fn named(name: &str) -> Option<FactKind> {
                match name {
                    $($name => Some($kind),)*
                    _ => None,
                }
            }
        }
    };
}

kinds! {
    // Membership
    NodeRemoved = "node-removed",
    NodeEvicted = "node-evicted",
    NodeLeft = "node-left",
    NodeIsolated = "node-isolated",
    IsolationEnded = "isolation-ended",
    VmsUnmonitored = "vms-unmonitored",
    NodeQuarantined = "node-quarantined",
    ClusterFormed = "cluster-formed",
    JoinedHere = "joined-here",
    NodeJoined = "node-joined",
    View = "view",
    Members = "members",
    Connected = "connected",
    ShutdownInOrder = "shutdown-in-order",
    JoinFailed = "join-failed",
    FormFailed = "form-failed",
    ConnectFailed = "connect-failed",
    StaleConnection = "stale-connection",
    // Pauses and drains
    NodePaused = "node-paused",
    NodeDraining = "node-draining",
    NodeDrained = "node-drained",
    NodeResumed = "node-resumed",
    DrainFailed = "drain-failed",
    // Quorum and witness
    QuorumLostHere = "quorum-lost-here",
    VoteMissing = "vote-missing",
    Voters = "voters",
    NewerDataElsewhere = "newer-data-elsewhere",
    WitnessWon = "witness-won",
    WitnessNotWon = "witness-not-won",
    WitnessUnhealthy = "witness-unhealthy",
    // The host and its cluster service
    RestartedUnexpectedly = "restarted-unexpectedly",
    StopError = "stop-error",
    RestartAsked = "restart-asked",
    HostMaintenance = "host-maintenance",
    HostStalled = "host-stalled",
    ServiceCrashed = "service-crashed",
    ServiceError = "service-error",
    ComponentError = "component-error",
    ServiceStopped = "service-stopped",
    ServiceRunning = "service-running",
    StopAsked = "stop-asked",
    ServiceDisabled = "service-disabled",
    // Networks
    HeartbeatsMissed = "heartbeats-missed",
    HeartbeatLimit = "heartbeat-limit",
    RouteDown = "route-down",
    AllRoutesDown = "all-routes-down",
    ConnectionLost = "connection-lost",
    ConnectionDropped = "connection-dropped",
    AddressLost = "address-lost",
    CutOff = "cut-off",
    InterfaceFailed = "interface-failed",
    InterfaceUnreachable = "interface-unreachable",
    NetworkPartitioned = "network-partitioned",
    NetworkDown = "network-down",
    NetworkBack = "network-back",
    LinkDown = "link-down",
    LinkUp = "link-up",
    // Storage
    StorageConnectionLost = "storage-connection-lost",
    StorageConnectionBack = "storage-connection-back",
    StorageError = "storage-error",
    DiskMissing = "disk-missing",
    DiskTaken = "disk-taken",
    CsvPaused = "csv-paused",
    CsvRedirected = "csv-redirected",
    CsvFiltered = "csv-filtered",
    CsvNormal = "csv-normal",
    CsvLost = "csv-lost",
    // Moves
    RoleTaken = "role-taken",
    RoleMoving = "role-moving",
    RoleArrived = "role-arrived",
    Balancing = "balancing",
    MoveFailed = "move-failed",
    DrainMoveFailed = "drain-move-failed",
    SwitchMissing = "switch-missing",
    MigrationStarted = "migration-started",
    MigrationFailed = "migration-failed",
    // Resources and roles
    ResourceFailed = "resource-failed",
    ResourceHung = "resource-hung",
    MonitorEnded = "monitor-ended",
    ResourceRestarted = "resource-restarted",
    ResourceOnline = "resource-online",
    ResourceStopping = "resource-stopping",
    ResourceOffline = "resource-offline",
    ResourceMoved = "resource-moved",
    RoleIncomplete = "role-incomplete",
    RoleGivenUp = "role-given-up",
    ResourceError = "resource-error",
}

/// Each of these names a node as its subject.
pub const ABOUT_NODE: &[FactKind] = &[
    NodeRemoved,
    NodeEvicted,
    NodeLeft,
    NodeIsolated,
    NodeQuarantined,
    NodeJoined,
    NodePaused,
    NodeDraining,
    NodeDrained,
    NodeResumed,
];
pub const OF_WITNESS: &[FactKind] = &[WitnessWon, WitnessNotWon, WitnessUnhealthy];
pub(crate) const OF_SERVICE: &[FactKind] =
    &[ServiceCrashed, ServiceError, ServiceStopped, ServiceRunning, ServiceDisabled];
pub(crate) const OF_LINK: &[FactKind] = &[LinkDown, LinkUp];
/// A host logs these about its own path to the disks.
pub(crate) const OF_STORAGE_PATH: &[FactKind] = &[StorageConnectionLost, StorageConnectionBack, StorageError];
/// The `detail` of these is a reason.
pub(crate) const ERRORS: &[FactKind] =
    &[StopError, ServiceError, ComponentError, StorageError, ResourceError];

/// An error that no rule knows is quoted as it stands.
impl Default for FactKind {
    fn default() -> Self {
        ResourceError
    }
}

/// One kind of fact, or several.
pub trait Kinds: Copy {
    fn include(self, kind: FactKind) -> bool;
}

impl Kinds for FactKind {
    fn include(self, kind: FactKind) -> bool {
        self == kind
    }
}

impl Kinds for &[FactKind] {
    fn include(self, kind: FactKind) -> bool {
        self.contains(&kind)
    }
}

impl<const N: usize> Kinds for [FactKind; N] {
    fn include(self, kind: FactKind) -> bool {
        self.contains(&kind)
    }
}

impl<A: Kinds, B: Kinds> Kinds for (A, B) {
    fn include(self, kind: FactKind) -> bool {
        self.0.include(kind) || self.1.include(kind)
    }
}

/// A fact, or something that stands for one.
pub(crate) trait Stated {
    fn kind(&self) -> FactKind;
}

impl Stated for super::Fact {
    fn kind(&self) -> FactKind {
        self.says
    }
}

impl<T: Stated> Stated for &T {
    fn kind(&self) -> FactKind {
        T::kind(self)
    }
}

/// Searches facts by their kind.
pub(crate) trait Search: Iterator<Item: Stated> + Sized {
    fn of(self, kinds: impl Kinds) -> std::iter::Filter<Self, impl FnMut(&Self::Item) -> bool + Clone> {
        self.filter(move |it| kinds.include(it.kind()))
    }

    fn first_of(&mut self, kinds: impl Kinds) -> Option<Self::Item> {
        self.find(|it| kinds.include(it.kind()))
    }

    fn has(&mut self, kinds: impl Kinds) -> bool {
        self.first_of(kinds).is_some()
    }
}

impl<I: Iterator<Item: Stated>> Search for I {}
