//! The network part: networks, adapters, fabrics and heartbeat routes.

pub(crate) mod connectivity;
pub mod converged;
mod edit;
mod fabric;
pub(crate) mod guest;
mod hardware;
mod nics;
mod subnet;

pub use connectivity::is_named_for_storage;
pub(crate) use converged::Switching;
pub use nics::Nics;
pub use subnet::{ClusterNetwork, Subnet};

crate::parts::part!(network_part -> NetworkPart);
