//! A CloudStack cloud.

pub(super) mod instance;
pub(super) mod lists;
pub(super) mod setup;
