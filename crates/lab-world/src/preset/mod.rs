//! Named worlds to start from. A preset is a list of commands with waits between them, nothing else: whatever it
//! builds could have been typed.

mod blocks;
mod building;
mod classroom;
mod cloud;
mod cluster;
mod datacenter;
mod guests;
pub(crate) mod spaces;
mod tier;
mod two_node_csv;
pub(crate) mod two_sites;

use lab_kernel::{Engine, SimDuration};
use lab_units::WindowsVersion;

use crate::command::Command;
use crate::world::World;

pub use blocks::format_commands;
pub use building::Building;
pub use classroom::{Classroom, ClassroomServer};
pub use tier::{Clustering, GuestStorage, Next, Tier};
pub use two_sites::Protection;

/// A named world with its parameters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Preset {
    Empty,
    /// Empty too, but its commands build a real cluster, whose names are not passed on.
    Imported,
    /// Two hosts, an array and a CSV, with three VMs, ready to move one.
    TwoNodeCsv(WindowsVersion),
    /// A formed, quiet cluster of any size.
    Cluster {
        /// The preset's nodes, `N1` and up.
        nodes: u32,
        witness: WitnessKind,
        version: WindowsVersion,
    },
    /// A large cluster whose VMs run already.
    Datacenter {
        /// The preset's nodes, `N1` and up.
        nodes: u32,
        /// The preset's Cluster Shared Volumes, `Volume1` and up.
        luns: u32,
        /// The preset's VMs, `VM1` and up.
        vms: u32,
        version: WindowsVersion,
    },
    /// A guest cluster with one service, on a cluster of hosts.
    GuestCluster {
        /// The hosts, `N1` and up.
        hosts: u32,
        /// The guest cluster's nodes, `G1` and up.
        nodes: u32,
        storage: GuestStorage,
        witness: WitnessKind,
        /// The version of Windows on hosts and guests.
        version: WindowsVersion,
    },
    /// Host HA, a guest cluster and load balancing side by side.
    ThreeDesigns(WindowsVersion),
    /// A two-node cluster with this CloudStack above it, or ready for one.
    Cloud(Option<lab_cloud::Version>),
    /// Storage Spaces Direct with a volume and VMs, or only a cluster that is ready for it.
    Spaces {
        nodes: u32,
        witness: WitnessKind,
        version: WindowsVersion,
        is_bare: bool,
    },
    /// Two sites with two hosts each, and one VM that is copied from the first to the second.
    TwoSites {
        protection: Protection,
        link: lab_replica::Link,
        version: WindowsVersion,
    },
}

/// The maximum number of CSVs in the `datacenter` preset. This is a limit of the lab, not of Windows.
const MAX_LUNS: u32 = 64;
/// The maximum number of VMs per node, so that VMs of 4 GB fit beside the system.
const MAX_VMS_PER_NODE: u32 = 200;
/// The maximum number of VMs in total.
const MAX_VMS: u32 = 8_000;

/// The witness of a preset cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum WitnessKind {
    None,
    Disk,
    FileShare,
    /// A cloud blob.
    Cloud,
    /// A disk that has the only vote.
    DiskOnly,
}

impl WitnessKind {
    pub const ALL: [Self; 5] = [Self::None, Self::Disk, Self::FileShare, Self::Cloud, Self::DiskOnly];

    /// The name the console takes.
    pub const fn name(self) -> &'static str {
        match self {
            Self::None => "None",
            Self::Disk => "Disk",
            Self::FileShare => "FileShare",
            Self::Cloud => "Cloud",
            Self::DiskOnly => "DiskOnly",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    Do(Command),
    Wait(SimDuration),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PresetError {
    /// The number of nodes is beyond the version's limit, or zero.
    Nodes {
        asked: u32,
        /// The version's limit.
        limit: u32,
        version: WindowsVersion,
    },
    /// A count is out of range for the preset.
    Room {
        /// What is counted.
        what: &'static str,
        asked: u32,
        /// The most there can be.
        limit: u32,
    },
    /// The version knows no Cluster Shared Volumes.
    NoCsv { version: WindowsVersion },
    /// The version does not know the witness.
    Witness { witness: WitnessKind, version: WindowsVersion },
    /// The version lacks the cloud witness of a preset that offers no other.
    NoCloudWitness { version: WindowsVersion },
    /// The version does not offer guests this storage.
    Storage(GuestStorage, WindowsVersion),
    /// A disk witness was asked for beside an SMB share.
    NoWitnessDisk,
    /// A guest cluster of one VM was asked for.
    OneGuest,
    /// Storage Spaces Direct needs something else.
    Spaces(&'static str),
    /// The link between two sites is beyond its limits.
    Link,
}

impl std::fmt::Display for PresetError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Nodes { asked, limit, version } => {
                write!(
                    f,
                    "A {version} cluster has 1 to {limit} nodes, not {asked}. Choose another number or version."
                )
            }
            Self::Room { what, asked, limit } => {
                write!(f, "This preset has 1 to {limit} {what}, not {asked}. Choose another number.")
            }
            Self::Storage(storage, version) => write!(
                f,
                "{version} cannot give guests {} storage. Choose another kind or a later version.",
                storage.name()
            ),
            Self::NoWitnessDisk => f.write_str(
                "An SMB share cannot provide a witness disk. Choose a file share or cloud witness.",
            ),
            Self::Spaces(needs) => write!(f, "Storage Spaces Direct needs {needs}."),
            Self::Link => write!(f, "The link between the sites needs {}.", lab_replica::Link::LIMITS),
            Self::OneGuest => f.write_str("A guest cluster needs at least two VMs."),
            Self::NoCsv { version } => {
                write!(
                    f,
                    "{version} has no Cluster Shared Volumes, which this preset needs. Choose 2008R2 or later."
                )
            }
            Self::NoCloudWitness { version } => {
                write!(f, "{version} has no cloud witness, which this preset needs. Choose 2016 or later.")
            }
            Self::Witness { witness, version } => {
                write!(
                    f,
                    "{version} has no witness of type {}. Choose another type or version.",
                    witness.name()
                )
            }
        }
    }
}

impl Preset {
    /// Names of the presets, as `Use-LabPreset` takes them.
    pub const NAMES: [&'static str; 7] =
        ["empty", "two-node-csv", "cluster", "datacenter", "guest-cluster", "three-designs", "cloud"];

    /// The name of [`Preset::Spaces`].
    pub const SPACES: &'static str = "s2d";

    /// The name of [`Preset::TwoSites`].
    pub const TWO_SITES: &'static str = "two-sites";

    /// Checks that the preset can be built.
    ///
    /// # Errors
    /// What is wrong with its parameters.
    pub fn check(&self) -> Result<(), PresetError> {
        match *self {
            Self::Empty | Self::Imported | Self::Cloud(_) => Ok(()),
            Self::Spaces { nodes, witness, version, .. } => {
                spaces::check(nodes, witness, version).map_err(PresetError::Spaces)
            }
            Self::TwoSites { link, .. } if !link.is_possible() => Err(PresetError::Link),
            Self::TwoSites { version, .. } if lab_cluster::rules(version).cloud_witness => Ok(()),
            Self::TwoSites { version, .. } => Err(PresetError::NoCloudWitness { version }),
            Self::TwoNodeCsv(version) | Self::ThreeDesigns(version) => check_csv(version),
            Self::GuestCluster { hosts, nodes, storage, witness, version } => {
                check_csv(version)?;
                check_nodes(hosts, version)?;
                Self::Cluster { nodes, witness, version }.check()?;
                match (storage, witness) {
                    _ if nodes < 2 => Err(PresetError::OneGuest),
                    _ if !storage.is_in(version) => Err(PresetError::Storage(storage, version)),
                    (GuestStorage::Smb, WitnessKind::Disk | WitnessKind::DiskOnly) => {
                        Err(PresetError::NoWitnessDisk)
                    }
                    _ => Ok(()),
                }
            }
            Self::Cluster { nodes, witness, version } => {
                check_nodes(nodes, version)?;
                let is_known = witness != WitnessKind::Cloud || lab_cluster::rules(version).cloud_witness;
                if is_known { Ok(()) } else { Err(PresetError::Witness { witness, version }) }
            }
            Self::Datacenter { nodes, luns, vms, version } => {
                check_nodes(nodes, version)?;
                check_csv(version)?;
                check_room("volumes", luns, MAX_LUNS)?;
                check_room("VMs", vms, MAX_VMS.min(nodes * MAX_VMS_PER_NODE))
            }
        }
    }

    /// The same preset with another version of Windows. `None` if it has only one.
    pub fn in_version(mut self, wanted: WindowsVersion) -> Option<Self> {
        match &mut self {
            Self::Empty | Self::Imported => (),
            Self::Cloud(_) => return None,
            Self::TwoNodeCsv(version)
            | Self::ThreeDesigns(version)
            | Self::Cluster { version, .. }
            | Self::Datacenter { version, .. }
            | Self::GuestCluster { version, .. }
            | Self::TwoSites { version, .. }
            | Self::Spaces { version, .. } => *version = wanted,
        }
        Some(self)
    }

    /// The services that are set up after its steps.
    pub fn tiers(&self) -> Vec<Tier> {
        match *self {
            Self::GuestCluster { hosts, nodes, storage, witness, version } => {
                vec![guests::guest_cluster(hosts, nodes, storage, witness, version)]
            }
            Self::ThreeDesigns(version) => guests::three_designs(version),
            Self::Cloud(_)
            | Self::Empty
            | Self::Imported
            | Self::Spaces { .. }
            | Self::TwoSites { .. }
            | Self::TwoNodeCsv(_)
            | Self::Cluster { .. }
            | Self::Datacenter { .. } => Vec::new(),
        }
    }

    pub fn steps(&self) -> Vec<Step> {
        match *self {
            Self::Empty | Self::Imported => Vec::new(),
            Self::Spaces { nodes, witness, version, is_bare } => {
                (crate::spaces::hooks().preset)(nodes, witness, version, is_bare)
            }
            Self::TwoSites { protection, link, version } => {
                (crate::sites::hooks().preset)(protection, link, version)
            }
            Self::Cloud(version) => cloud::steps(version),
            Self::GuestCluster { hosts, version, .. } => cluster::steps(hosts, WitnessKind::Disk, version),
            Self::ThreeDesigns(version) => {
                cluster::steps(guests::HOSTS_OF_DESIGNS, WitnessKind::Disk, version)
            }
            Self::TwoNodeCsv(version) => two_node_csv::steps(version),
            Self::Cluster { nodes, witness, version } => cluster::steps(nodes, witness, version),
            Self::Datacenter { nodes, luns, vms, version } => datacenter::steps(nodes, luns, vms, version),
        }
    }

    /// A run that has just done all its steps.
    ///
    /// # Panics
    /// If a step is refused, which is a bug in the preset.
    pub fn start(&self, seed: u64) -> Engine<World> {
        let mut building = self.begin(seed);
        while !building.advance(u64::MAX) {}
        building.finish()
    }

    /// The same, to be done in slices.
    pub fn begin(&self, seed: u64) -> Building {
        self.begin_in(World::new(seed))
    }

    /// As [`Self::begin`], in this empty World.
    pub fn begin_in(&self, world: World) -> Building {
        let stock_disks = if let Self::Datacenter { vms, .. } = self { *vms } else { 0 };
        Building::new(self.steps(), self.tiers(), world.with_stock_disks(stock_disks))
    }
}

/// All names that `Use-LabPreset` takes.
pub fn names() -> impl Iterator<Item = &'static str> {
    Preset::NAMES.into_iter().chain([Classroom::NAME, Preset::SPACES, Preset::TWO_SITES])
}

/// Builds [`Preset::TwoNodeCsv`] without linking the code of the other presets.
pub fn two_nodes(version: WindowsVersion, seed: u64) -> Engine<World> {
    building::at_once(two_node_csv::steps(version), seed)
}

fn check_csv(version: WindowsVersion) -> Result<(), PresetError> {
    if lab_cluster::rules(version).csv { Ok(()) } else { Err(PresetError::NoCsv { version }) }
}

fn check_nodes(asked: u32, version: WindowsVersion) -> Result<(), PresetError> {
    let limit = lab_cluster::rules(version).max_nodes;
    if (1..=limit).contains(&asked) { Ok(()) } else { Err(PresetError::Nodes { asked, limit, version }) }
}

fn check_room(what: &'static str, asked: u32, limit: u32) -> Result<(), PresetError> {
    if (1..=limit).contains(&asked) { Ok(()) } else { Err(PresetError::Room { what, asked, limit }) }
}
