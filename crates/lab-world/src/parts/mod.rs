//! The World's state, and which part may change each field.
//!
//! Everyone reads every field, as `world.luns`. Nobody writes one that way: the World dereferences to its
//! [`State`], but never mutably. A part is a module. It gets mutable references to its own fields in exchange for
//! its `Key`, which only that module can make. Other modules call the part's operations, and no operation returns a
//! mutable reference.

mod defect;
mod host_access;
mod machines;

use std::ops::Deref;

use lab_units::NodeId;
use lab_units::map::{Map, Set};

use lab_cluster::Witness;
use lab_kernel::SimTime;
use lab_units::{
    Arena, ArrayId, ClusterId, CsvId, GroupId, HostId, LunId, MigrationId, Name, NetworkId, NicId, ServiceId,
    Shared, TargetId, VmId,
};

use crate::fault::{Armed, Fault};
use crate::guest_os::Vhd;
use crate::precopy::Policy;
use crate::route::Route;
use crate::service::Service;
use crate::state::{
    Array, ClusterInfo, Csv, Lun, Migrations, Network, Nic, Target, Transfer, ValidationReport, WitnessShare,
};
use crate::upkeep::UpkeepDue;
use crate::upkeep::edit::{Devices, Stored};
use crate::upkeep::store::Place;
use crate::{Focus, Nics};
use host_access::{Hypervisors, Initiators, Members};

pub use defect::Defect;
pub(crate) use host_access::{Hypervisor, Initiator};
pub use machines::Machines;

/// Everything there is in one lab.
#[derive(Clone, Debug)]
pub struct World {
    state: State,
    /// The cluster that queries and commands refer to.
    pub(crate) focus: Focus,
}

impl Deref for World {
    type Target = State;

    #[inline(always)]
    fn deref(&self) -> &State {
        &self.state
    }
}

/// Makes the calling module a part: only it and its children can call `world.$open()`.
macro_rules! part {
    ($open:ident -> $part:ident) => {
        /// Proves that the caller is inside this module.
        pub(crate) struct Key(());

        impl $crate::World {
            #[inline(always)]
            fn $open(&mut self) -> $crate::parts::$part<'_> {
                $crate::parts::$part::open(self, Key(()))
            }
        }
    };
}
pub(crate) use part;

/// Declares [`State`], and for each part a struct of mutable references to its fields. That struct is always
/// inlined, so it costs nothing at run time.
macro_rules! state {
    (
        fixed { $($(#[$fixed_doc:meta])* pub $fixed:ident: $fixed_type:ty,)* }
        $(
            $(#[$part_doc:meta])*
            $module:ident: $part:ident $(, $access:ident: $access_type:ident)? {
                $($(#[$doc:meta])* $visibility:vis $field:ident: $type:ty,)*
            }
        )*
    ) => {
        /// The fields of a [`World`], to read.
        #[derive(Clone, Debug)]
        pub struct State {
            $($(#[$fixed_doc])* pub $fixed: $fixed_type,)*
            $($($(#[$doc])* $visibility $field: $type,)*)*
        }

        $(
            $(#[$part_doc])*
            pub(crate) struct $part<'a> {
                $(pub(crate) $field: &'a mut $type,)*
                $(pub(crate) $access: $access_type<'a>,)?
            }

            impl<'a> $part<'a> {
                #[inline(always)]
                pub(crate) fn open(world: &'a mut World, _: crate::$module::Key) -> Self {
                    Self {
                        $($field: &mut world.state.$field,)*
                        $($access: $access_type(&mut world.state.hosts),)?
                    }
                }
            }
        )*
    };
}

state! {
    fixed {
        /// The seed of the run; every stream is drawn from it under its own name.
        pub seed: u64,
        /// The lab belongs to a lesson that was handed out with release dc8ac331 or before, whose work must keep its
        /// points. Its hosts have no default reserve, and a wait for a disk counts as a stall only if it times out.
        pub is_lenient: bool,
        /// How far apart the reservation keys of two clusters are. With 0 they collide.
        pub key_stride: u64,
        /// A bug that a test plants in the management server.
        pub cloud_bug: Option<lab_cloud::Bug>,
    }

    /// Networks, adapters and heartbeat routes.
    network: NetworkPart {
        /// Switches with their subnets.
        pub networks: Arena<NetworkId, Network>,
        pub nics: Nics,
        /// What old events say of removed networks and adapters. No rule reads them.
        pub(crate) former_networks: Vec<(NetworkId, Name)>,
        pub(crate) former_nics: Vec<(NicId, Nic)>,
        /// Who hears whom on which network: (listener, speaker, network).
        pub routes: Shared<Map<(HostId, HostId, NetworkId), Route>>,
        /// Teams, and the virtual adapters of hosts.
        pub(crate) switching: Shared<crate::network::Switching>,
        /// The fabric paths as last logged.
        pub(crate) fabric_paths: Vec<(HostId, ArrayId, NetworkId)>,
    }

    /// Arrays, LUNs, targets and volumes, and the initiator of each machine.
    storage: StoragePart, initiators: Initiators {
        pub arrays: Arena<ArrayId, Array>,
        pub luns: Arena<LunId, Lun>,
        pub targets: Arena<TargetId, Target>,
        /// When the only path of a session went down or came back. No rule reads it: the loss of the disk has its own
        /// events, and only the initiator's log tells of the path.
        pub single_paths: lab_kernel::Log<(SimTime, crate::Event)>,
        pub csvs: Arena<CsvId, Csv>,
        /// The names that deleted arrays, disks and volumes have in old events. No rule reads them.
        pub(crate) former_arrays: Vec<(ArrayId, Name)>,
        pub(crate) former_luns: Vec<(LunId, Name)>,
        pub former_csvs: Vec<(CsvId, Name)>,
        /// The shared volumes that were removed, with their disks and folders. Their files are still there.
        pub(crate) unshared_disks: Vec<(CsvId, LunId, Name)>,
        /// Virtual disks for guests to share.
        pub vhds: Shared<Vec<Vhd>>,
        /// The arrays that are the iSCSI Target Server of a Windows server.
        pub(crate) target_servers: Vec<(ArrayId, HostId)>,
        /// The array that stands for the drives inside hosts.
        pub(crate) local_drives: Option<ArrayId>,
        /// The last backup of each machine.
        pub backups: Map<HostId, crate::Backup>,
        /// The logging of CSV access modes is scheduled.
        pub(crate) modes_due: bool,
        /// Counts changes to storage paths and reservations.
        pub(crate) storage_changes: u64,
    }

    /// The machines that run Windows.
    host: HostPart {
        pub hosts: Machines,
        /// The names that removed hosts have in old events. No rule reads them.
        pub(crate) former_hosts: Vec<(HostId, Name)>,
        /// The name of the domain, if it is not the default.
        pub(crate) domain: Option<Name>,
    }

    /// VMs and their moves, and the hypervisor of each host.
    compute: ComputePart, hypervisors: Hypervisors {
        pub vms: crate::Vms,
        /// The names that deleted VMs have in old events. No rule reads them.
        pub former_vms: Vec<(VmId, Name)>,
        /// The VMs that are domain controllers. Without any, the domain has one outside the lab.
        pub controllers: Vec<VmId>,
        /// The users of each VM that has run with an external switch.
        pub(crate) users: Shared<Map<VmId, crate::compute::users::Users>>,
        /// Live migrations, running and ended.
        pub migrations: Migrations,
        /// The migrations that are running, in the order of their ids, each with its VM.
        pub(crate) running_migrations: Vec<(MigrationId, VmId)>,
        pub policy: Policy,
        pub rates: crate::rates::Rates,
        /// VMs that are being saved or restored.
        pub transfers: Map<VmId, Transfer>,
        /// The volumes whose low free space Hyper-V has warned of.
        pub(crate) low_volumes: Vec<LunId>,
        /// A recomputation of the bandwidth shares is scheduled for this instant.
        pub(crate) shares_due: bool,
    }

    /// Clusters and witness shares, and the membership of each machine.
    cluster: ClusterPart, members: Members {
        /// The clusters' names and ids.
        pub clusters: Arena<ClusterId, ClusterInfo, 1>,
        /// How many clusters were created, with those that were destroyed since.
        pub(crate) clusters_created: u32,
        /// The number that the next group of any cluster gets.
        pub next_group: GroupId,
        /// File shares and cloud blobs, by the cluster whose witness they are to be.
        pub witness_shares: Map<ClusterId, WitnessShare>,
        /// The orders that may still be lost with the node that took them.
        pub(crate) sent_orders: Shared<crate::cluster::SentOrders>,
        /// Why leaders have acted on groups, each with the first event after that decision.
        pub(crate) motives: lab_kernel::Log<(lab_kernel::EventId, GroupId, lab_cluster::Motive)>,
        /// The names of removed groups, for the events that mention them.
        pub former_groups: Map<GroupId, Name>,
        /// The nodes of the cluster that was destroyed last, for the events that mention them.
        pub former_nodes: Map<NodeId, HostId>,
        /// The computer objects that destroyed clusters left in the directory.
        pub disabled_accounts: Vec<Name>,
    }

    /// The injected faults.
    fault: FaultPart {
        pub faults: Set<Fault>,
        /// Failures that wait for a moment of a migration.
        pub armed: Vec<Armed>,
        /// The witnesses that do not answer while their failure lasts.
        pub lost_witnesses: Map<ClusterId, Witness>,
        /// Hosts whose paths to all storage are lost.
        pub storage_cut: Set<HostId>,
        /// Flapping networks, and when each began to flap.
        pub flaps: Map<NetworkId, SimTime>,
        /// Hosts whose VMs have their logon right back for a while, and since when.
        pub(crate) restored_rights: Map<HostId, SimTime>,
        /// VMs that a fault has paused, and when.
        pub(crate) pauses: Map<VmId, SimTime>,
    }

    /// Why VMs and clusters are down.
    downtime: DowntimePart {
        pub(crate) downtime: Shared<crate::downtime::Current>,
        pub(crate) downtime_log: lab_kernel::Log<crate::downtime::Entry>,
    }

    /// What stood in the way of paths.
    obstacle: ObstaclePart {
        /// In the order of their events.
        pub(crate) obstacles: lab_kernel::Log<(lab_kernel::EventId, crate::obstacle::Obstacle)>,
    }

    /// The services that clients use.
    service: ServicePart {
        pub services: Arena<ServiceId, Service, 1>,
    }

    /// The management server and its agents.
    cloud: CloudPart {
        /// The management server above the hosts, if there is one.
        pub cloud: Option<Shared<crate::cloud::Cloud>>,
    }

    /// Local drives and Storage Spaces Direct.
    spaces: SpacesPart {
        pub(crate) wiring: Option<Shared<crate::spaces::Wiring>>,
    }

    /// Sites and replication.
    sites: SitesPart {
        /// A `sites::Wiring`. Its type is erased, so that the page's first load holds no code to copy or drop one.
        pub(crate) sites: Option<std::sync::Arc<dyn std::any::Any + Send + Sync>>,
    }

    /// Edited devices, stored settings and periodic work.
    upkeep: UpkeepPart {
        /// Further adapters and disks of VMs, and the initiators of targets.
        pub(crate) devices: Devices,
        /// The settings that no cluster database holds.
        pub(crate) settings: Vec<(Place, Stored)>,
        /// Periodic work that is in the calendar.
        pub(crate) scheduled: Vec<UpkeepDue>,
    }

    /// The result of validation.
    validate: ValidatePart {
        pub validation: Option<ValidationReport>,
    }
}

impl World {
    pub fn new(seed: u64) -> Self {
        Self::with_leniency(seed, false)
    }

    /// See [`State::is_lenient`].
    pub fn with_leniency(seed: u64, is_lenient: bool) -> Self {
        let state = State {
            seed,
            is_lenient,
            hosts: Machines::default(),
            former_hosts: Vec::new(),
            vhds: Shared::default(),
            domain: None,
            switching: Shared::default(),
            target_servers: Vec::new(),
            local_drives: None,
            downtime: Shared::default(),
            downtime_log: lab_kernel::Log::default(),
            obstacles: lab_kernel::Log::default(),
            single_paths: lab_kernel::Log::default(),
            motives: lab_kernel::Log::default(),
            users: Shared::default(),
            sent_orders: Shared::default(),
            former_groups: Map::new(),
            former_nodes: Map::new(),
            disabled_accounts: Vec::new(),
            devices: Devices::default(),
            settings: Vec::new(),
            controllers: Vec::new(),
            scheduled: Vec::new(),
            wiring: None,
            sites: None,
            cloud: None,
            cloud_bug: None,
            services: Arena::default(),
            networks: Arena::default(),
            nics: Nics::default(),
            arrays: Arena::default(),
            luns: Arena::default(),
            targets: Arena::default(),
            vms: crate::Vms::default(),
            csvs: Arena::default(),
            former_vms: Vec::new(),
            former_networks: Vec::new(),
            former_nics: Vec::new(),
            former_arrays: Vec::new(),
            former_luns: Vec::new(),
            former_csvs: Vec::new(),
            unshared_disks: Vec::new(),
            migrations: Arena::default(),
            running_migrations: Vec::new(),
            transfers: Map::new(),
            low_volumes: Vec::new(),
            shares_due: false,
            modes_due: false,
            policy: Policy::hyper_v(),
            rates: crate::rates::Rates::DEFAULT,
            clusters: Arena::default(),
            clusters_created: 0,
            next_group: GroupId(1),
            key_stride: crate::reservation_keys::STRIDE,
            witness_shares: Map::new(),
            validation: None,
            faults: Set::new(),
            lost_witnesses: Map::new(),
            armed: Vec::new(),
            storage_changes: 0,
            storage_cut: Set::new(),
            flaps: Map::new(),
            restored_rights: Map::new(),
            pauses: Map::new(),
            backups: Map::new(),
            fabric_paths: Vec::new(),
            routes: Shared::default(),
        };
        Self { state, focus: Focus::on(ClusterId::FIRST) }
    }
}
