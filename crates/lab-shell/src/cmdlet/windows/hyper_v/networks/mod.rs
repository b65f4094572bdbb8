//! Virtual switches and virtual network adapters.

pub(super) mod adapter_settings;
mod bandwidth;
pub(crate) mod host_adapter;
pub(super) mod switch;
pub(super) mod switch_team;
pub(super) mod team_mapping;
pub(crate) mod vm_adapter;
