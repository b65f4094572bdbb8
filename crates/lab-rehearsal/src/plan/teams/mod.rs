//! The entries for teams, virtual switches and the adapters of nodes.
//!
//! `draft` and `interfaces` write the entries, and `design` reads them back. Each object goes by its node and its name,
//! as in `N1: NIC1`. `limits` does both for the limits of SMB, and `vms` for the adapters of VMs.

mod design;
mod draft;
mod interfaces;
mod limits;
mod values;
mod vms;

pub(super) use design::read_cabling;
pub(super) use limits::{cluster_limits, host_limits};
pub(super) use values::{check, parse_rate, read_rate};
pub(super) use vms::read_vm_network;

pub(crate) const PORTS: &str = "Ports";
pub(crate) const TEAMS: &str = "LBFO teams";
pub(crate) const SWITCHES: &str = "Virtual switches";
pub(crate) const ADAPTERS: &str = "Host adapters";

const NO_NETWORK: &str = "No cluster network";
const USUAL_SPEED: &str = "10 Gbps";
