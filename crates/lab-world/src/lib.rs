//! The lab's physics and wiring. The World sees everything, but leaves the nodes' decisions to their
//! software.

pub mod client;
pub mod cloud;
pub mod command;
pub mod downtime;
pub mod due;
pub mod event;
pub mod fault;
pub mod guest_os;
pub mod hardware;
pub mod invariant;
pub mod obstacle;
pub mod preset;
pub mod rates;
pub mod refusal;
pub mod route;
pub mod service;
pub mod share;
pub mod sites;
pub mod spaces;
pub mod state;
pub mod timing;
pub mod upkeep;
pub mod validate;
pub mod world;

mod cluster;
mod cluster_disk;
mod compute;
mod digest;
mod disk_roles;
mod file_server;
mod focus;
mod group_names;
mod guest_install;
mod host;
mod host_removal;
mod limits;
mod network;
mod order;
mod parts;
pub mod processor;
mod reservation_keys;
mod storage;
mod version_checks;

pub use cluster::{MigrationList, MigrationNetworks, admin};
pub use command::Command;
pub use compute::vm::MAX_VM_MEMORY;
pub use compute::{Bottleneck, Rival, Slowdown, Vms, traffic};
pub use event::Event;
pub use focus::Focus;
pub use group_names::Labels;
pub use host::transport;
pub use lab_memory::{guest, precopy};
pub use lab_scsi as scsi;
pub use limits::{MAX_HOSTS, MAX_LUNS, MAX_NETWORKS, MAX_VMS};
pub use network::{ClusterNetwork, Nics, Subnet, converged, is_named_for_storage};
pub use parts::Machines;
pub use refusal::Refusal;
pub use storage::backup::{Backup, BackupState};
pub use storage::server::{HOST_DVD_DRIVE, TARGET_FEATURE};
pub use storage::{multipath, target_software};
pub use world::World;

/// Registers the features that a page loads late: drives, teams, sites and the cloud. With the feature `late`, call it before their
/// first command or preset.
pub fn install() {
    spaces::install();
    converged::install();
    sites::install();
    cloud::install();
}
