//! Resources and their parameters.

pub(crate) mod list;
pub(super) mod maintenance;
pub(crate) mod management_resources;
pub(super) mod parameter;
pub(crate) mod pool_resource;
pub(crate) mod resource;
pub(super) mod resource_parameters;
pub(crate) mod service_resources;
pub(super) mod state;
