//! Cmdlets that create, inspect and control a cluster. The Get cmdlets show the answering node's view.

pub(super) mod address;
pub(crate) mod assignment;
mod cluster_exe;
pub(crate) mod common;
mod directory;
pub(crate) mod disks;
mod log;
pub(crate) mod network;
pub(crate) mod network_lists;
mod new_cluster;
mod nodes;
mod object_ref;
mod quorum;
mod removal;
pub(super) mod report_file;
pub(crate) mod resources;
pub(crate) mod roles;
mod stored_settings;
pub(crate) mod updating;
mod validation;
mod whole_cluster;
pub(super) mod wmi;

use crate::cmdlet::Cmdlet;
pub use address::is_address_taken;
pub(crate) use address::{check_unclaimed, has_failed_address, network_holding, usable_addresses};
pub(crate) use common::CLUSTER;
pub(super) use common::nt_version;
pub(in crate::cmdlet) use common::{NO_MEMORY, lacks_memory};
pub(crate) use network::{find_network, network_name};
pub(super) use nodes::service::stop_service;
pub(crate) use object_ref::expand;
pub(in crate::cmdlet) use resources::resource::CLUSTER_NAME;
pub(crate) use resources::resource::{group_of_resource, witness_name};
pub(super) use resources::resource_parameters::service_name;
pub(super) use roles::group::bring_online;
pub(super) use roles::moves::move_groups;
pub(crate) use roles::service_role::add_service_role;

pub(in crate::cmdlet) const ACTIVE_DIRECTORY: &[&Cmdlet] = &[&directory::REMOVE, &directory::RESTORE];

pub(in crate::cmdlet) const CLUSTER_AWARE_UPDATING: &[&Cmdlet] = &[
    &updating::GET,
    &updating::INVOKE,
    &updating::REPORT,
    &updating::SCAN,
    &updating::STOP,
    &updating::role::ADD,
    &updating::role::DISABLE,
    &updating::role::ENABLE,
    &updating::role::GET,
    &updating::role::REMOVE,
    &updating::role::SET,
];

pub(in crate::cmdlet) const FAILOVER_CLUSTERS: &[&Cmdlet] = &[
    &directory::UPDATE_NAME,
    &disks::cluster_disk::ADD_DISK,
    &roles::broker::ADD_DEPENDENCY,
    &roles::broker::ADD_RESOURCE,
    &roles::broker::ADD_SERVER_ROLE,
    &roles::service_role::ADD_FILE_SERVER_ROLE,
    &roles::scale_out_server::ADD,
    &roles::service_role::ADD_GENERIC_SERVICE_ROLE,
    &nodes::membership::ADD,
    &disks::shared_volume::ADD_SHARED_VOLUME,
    &roles::vm_role::ADD,
    &roles::affinity_rule::ADD_GROUP,
    &roles::affinity_rule::ADD_VOLUME,
    &roles::affinity_rule::GET,
    &roles::affinity_rule::NEW,
    &roles::affinity_rule::REMOVE,
    &roles::affinity_rule::REMOVE_GROUP,
    &roles::affinity_rule::REMOVE_VOLUME,
    &roles::affinity_rule::SET,
    &disks::cluster_disk::CLEAR_DISK_RESERVATION,
    &directory::REPAIR,
    &nodes::fault_domain::GET,
    &nodes::fault_domain::NEW,
    &nodes::fault_domain::REMOVE,
    &nodes::fault_domain::SET,
    &whole_cluster::GET_CLUSTER,
    &whole_cluster::GET_ACCESS,
    &disks::cluster_disk::GET_AVAILABLE_DISK,
    &roles::group::GET,
    &log::GET,
    &network_lists::GET_NETWORK,
    &network_lists::GET_NETWORK_INTERFACE,
    &nodes::membership::GET,
    &roles::owners::GET,
    &quorum::GET,
    &resources::list::GET_RESOURCE,
    &resources::list::GET_RESOURCE_DEPENDENCY,
    &disks::shared_volume::GET_SHARED_VOLUME,
    &disks::shared_volume::GET_SHARED_VOLUME_STATE,
    &roles::group_set::ADD_DEPENDENCY,
    &roles::group_set::ADD_GROUP,
    &roles::group_set::GET,
    &roles::group_set::GET_DEPENDENCY,
    &roles::group_set::NEW,
    &roles::group_set::REMOVE,
    &roles::group_set::REMOVE_DEPENDENCY,
    &roles::group_set::REMOVE_GROUP,
    &roles::group_set::SET,
    &roles::monitored_item::ADD,
    &roles::monitored_item::GET,
    &roles::monitored_item::REMOVE,
    &roles::moves::MOVE_GROUP,
    &disks::shared_volume::MOVE_SHARED_VOLUME,
    &roles::moves::MOVE_VIRTUAL_MACHINE_ROLE,
    &new_cluster::CMDLET,
    &roles::availability_set::CMDLET,
    &resources::parameter::GET,
    &resources::parameter::GET_TYPE,
    &resources::parameter::SET,
    &removal::CLEAR,
    &removal::GROUP,
    &removal::RESOURCE,
    &removal::DESTROY,
    &nodes::membership::REMOVE,
    &disks::shared_volume::REMOVE_SHARED_VOLUME,
    &nodes::drain::RESUME,
    &resources::maintenance::RESUME,
    &log::SET,
    &roles::owners::SET,
    &quorum::SET,
    &whole_cluster::START_CLUSTER,
    &roles::group::START,
    &nodes::service::START_NODE,
    &resources::state::START,
    &whole_cluster::STOP_CLUSTER,
    &roles::group::STOP,
    &nodes::service::STOP_NODE,
    &resources::state::STOP,
    &nodes::drain::SUSPEND,
    &resources::maintenance::SUSPEND,
    &validation::CMDLET,
    &resources::state::TEST_RESOURCE_FAILURE,
    &roles::vm_role::UPDATE,
    &updating::RAISE,
];

pub(in crate::cmdlet) const PROGRAMS: &[&Cmdlet] = &[&cluster_exe::CLUSTER_EXE];
