//! Roles: making, moving and placing them.

pub(super) mod affinity_rule;
pub(super) mod availability_set;
pub(crate) mod broker;
pub(super) mod built_in;
pub(super) mod group;
pub(super) mod group_set;
pub(super) mod monitored_item;
pub(super) mod moves;
pub(super) mod order;
pub(crate) mod owners;
pub(crate) mod scale_out_server;
pub(super) mod service_role;
pub(super) mod vm_role;
pub(crate) mod whole_role;
