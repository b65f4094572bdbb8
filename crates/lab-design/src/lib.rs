//! A cluster as data, the commands that build it, and experiments on it.

mod building;
mod design;
mod dynamic_memory;
mod experiment;
mod policy;
mod pool;
mod revive;
mod second_site;
mod steps;
mod storage;
pub mod teams;

pub use building::{Attempt, Building, Step};
pub use design::{Design, Network, Node, Settings, Vm, Volume};
pub use dynamic_memory::DynamicMemory;
pub use experiment::{BuiltLabs, Experiment, Origin, Playing, Run};
pub use policy::{GroupSet, Policy};
pub use pool::{Batch, SPACES_STAND_IN, disk_name};
pub use revive::revive;
pub use second_site::SecondSite;
pub use steps::{SWITCH, add_network_command, add_nic_command};
pub use storage::Storage;
