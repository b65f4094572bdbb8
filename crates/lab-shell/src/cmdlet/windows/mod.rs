//! Cmdlets that Windows has, with its names, parameters, defaults and columns (facts: powershell).

pub(crate) mod cluster;
pub(super) mod common;
pub(crate) mod edit;
pub(crate) mod guid;
mod hardware;
pub(crate) mod hyper_v;
pub(crate) mod iscsi;
pub(crate) mod load;
pub(crate) mod network;
pub(super) mod reach;
pub(super) mod remoting;
pub(crate) mod server;
pub(crate) mod sessions;
pub(crate) mod shared_folder;
pub(crate) mod smb;
pub(super) mod spaces;
pub(crate) mod storage;
pub(super) mod storage_replica;

pub(crate) mod system;
mod unused;

pub(crate) use cluster::witness_name;

pub(super) use server::install_feature::install;
pub(super) use system::arguments::missing_argument;
pub(crate) use system::kept::Kept;
pub(crate) use system::registry::{registry_key, registry_subkeys};
pub(crate) use system::tasks::is_local_property as is_property_of_task;
