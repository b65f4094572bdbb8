//! The nodes of a cluster.

pub(super) mod drain;
pub(super) mod fault_domain;
pub(super) mod membership;
pub(super) mod service;
