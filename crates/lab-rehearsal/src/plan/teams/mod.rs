//! Teams, virtual switches and the adapters of nodes. A cluster without them gets one cable for each network instead.
//!
//! `draft` and `interfaces` write the entries, `design` reads them back, and `steps` builds them. Each object goes by
//! its node and its name, as in `N1: NIC1`. `limits` does all three for the limits of SMB.

mod design;
mod draft;
mod interfaces;
mod limits;
mod steps;
mod values;
mod vms;

pub(super) use design::Cabling;
pub(super) use limits::{cluster_limits, host_limits};
pub(crate) use steps::network_name;
pub(super) use values::check;
pub(super) use vms::VmNetwork;

pub(crate) const PORTS: &str = "Ports";
pub(crate) const TEAMS: &str = "LBFO teams";
pub(crate) const SWITCHES: &str = "Virtual switches";
pub(crate) const ADAPTERS: &str = "Host adapters";

/// Each speed has its own pair, because a switch of the lab has one speed.
const PHYSICAL_SWITCHES: [&str; 8] =
    ["Switch A", "Switch B", "Switch C", "Switch D", "Switch E", "Switch F", "Switch G", "Switch H"];
const NO_NETWORK: &str = "No cluster network";
const USUAL_SPEED: &str = "10 Gbps";
