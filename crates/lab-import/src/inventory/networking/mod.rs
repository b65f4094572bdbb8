//! The adapters, teams, virtual switches and SMB limits of hosts (facts: networks §4).
//!
//! Several cmdlets describe one adapter. `cells` brings their records into one form, `nodes` finds the host that they
//! are about, and `wiring` joins the merged rows of each host.

pub(super) mod cells;
pub(super) mod nodes;
#[cfg(test)]
mod tests;
mod wiring;

pub use wiring::{HostInterface, Member, Wiring};

use super::enums::Enumeration;
use super::fields::FieldType::{Enum, Host, Names, Number, Rate, Text, Truth};
use super::fields::Rule;
use super::record::Record;
use super::{Kind, Row};

// JSON and Clixml may hold numbers. Those of teams, members and categories are from Microsoft's pages on
// MSFT_NetLbfoTeam, MSFT_NetLbfoTeamMember and MSFT_SmbBandwidthLimit.
const MODES: Enumeration = &[("Static", "0"), ("SwitchIndependent", "1"), ("Lacp", "2")];
const ALGORITHMS: Enumeration = &[
    ("TransportPorts", "0"),
    ("IPAddresses", "2"),
    ("MacAddresses", "3"),
    ("HyperVPort", "4"),
    ("Dynamic", "5"),
];
const LINKS: Enumeration =
    &[("Up", "ok"), ("Disconnected", "down"), ("Disabled", "off"), ("Not Present", "notpresent")];
const TEAM_STATES: Enumeration = &[("Up", "0"), ("Down", "1"), ("Degraded", "2")];
const MEMBER_STATES: Enumeration = &[("Active", "0"), ("Standby", "1"), ("Failed", "4096")];
const SWITCH_TYPES: Enumeration = &[("Private", "0"), ("Internal", "1"), ("External", "2")];
const RESERVATIONS: Enumeration = &[("Default", "0"), ("Weight", "1"), ("Absolute", "2"), ("None", "3")];
const CATEGORIES: Enumeration = &[("Default", "0"), ("VirtualMachine", "1"), ("LiveMigration", "2")];
pub(super) const MIGRATION_OPTIONS: Enumeration = &[("TCPIP", "0"), ("Compression", "1"), ("SMB", "2")];

// Titles that begin with `=` are added by `cells`.
const NAME: Rule = ("name", "name", Text);
const NODE: Rule = ("node", "=node", Host);
const MAC: Rule = ("mac", "=mac", Text);
const VLAN: Rule = ("vlan", "=vlan", Text);
const ALGORITHM: Rule = ("algorithm", "loadbalancingalgorithm", Enum(ALGORITHMS));
pub(super) const ADAPTER: &[Rule] = &[
    ("name", "interfacealias networkdevice name", Text),
    NODE,
    ("description", "interfacedescription", Text),
    ("link", "status", Enum(LINKS)),
    ("bitsPerSecond", "=speed linkspeed transmitlinkspeed speed", Rate),
    ("addresses", "=addresses", Names),
    ("frameBytes", "=frame", Number),
    ("team", "team", Text),
    ("memberMode", "administrativemode", Enum(MEMBER_STATES)),
    ("memberState", "=memberstate", Enum(MEMBER_STATES)),
    VLAN,
    MAC,
];
pub(super) const TEAM: &[Rule] = &[
    NAME,
    NODE,
    ("members", "members", Names),
    ("interfaces", "teamnics", Names),
    ("mode", "teamingmode", Enum(MODES)),
    ALGORITHM,
    ("state", "status", Enum(TEAM_STATES)),
];
pub(super) const SWITCH: &[Rule] = &[
    NAME,
    NODE,
    ("type", "switchtype", Enum(SWITCH_TYPES)),
    ("embedded", "embeddedteamingenabled =embedded", Truth),
    ("members", "=members", Names),
    ALGORITHM,
    ("bandwidthMode", "bandwidthreservationmode", Enum(RESERVATIONS)),
    ("weight", "defaultflowminimumbandwidthweight", Number),
    ("minimum", "defaultflowminimumbandwidthabsolute", Rate),
];
pub(super) const VIRTUAL_ADAPTER: &[Rule] = &[
    ("name", "=name", Text),
    ("vm", "=vm", Text),
    NODE,
    ("switch", "switchname", Text),
    VLAN,
    ("isolationVlan", "=isolation", Text),
    ("weight", "minimumbandwidthweight", Number),
    ("minimum", "minimumbandwidthabsolute", Rate),
    ("maximum", "maximumbandwidth", Rate),
    ("mapping", "netadaptername", Text),
    MAC,
];
pub(super) const SMB_LIMIT: &[Rule] =
    &[("name", "category", Enum(CATEGORIES)), NODE, ("bytesPerSecond", "bytespersecond", Number)];

/// The classes of CIM that are read, as the ends of type hints.
const CLASSES: &str = "msftnetadapter msftnetadapteradvancedpropertysettingdata msftnetipaddress \
    msftnetlbfoteam msftnetlbfoteammember msftnetlbfoteamnic msftsmbbandwidthlimit";

impl Kind {
    pub(super) fn is_networking(self) -> bool {
        matches!(self, Self::Adapter | Self::Team | Self::Switch | Self::VirtualAdapter | Self::SmbLimit)
    }
}

pub(super) fn is_class(hint: &str) -> bool {
    hint.contains("msft") && CLASSES.split(' ').any(|class| hint.ends_with(class))
}

pub(super) fn kind(record: &Record) -> Option<Kind> {
    let has = |titles| record.has(titles);
    // A list of VMs, roles, nodes or cluster interfaces may have columns about networks.
    if has("processorcount memorystartup memoryassigned memory memorycapacity logicalprocessorcount")
        || has("ownernode nodeweight dynamicweight")
        || has("vmname") && has("state")
        || has("network") && has("node")
    {
        return None;
    }
    if has("category") && has("bytespersecond") {
        Some(Kind::SmbLimit)
    } else if has("ismanagementos vmnetworkadaptername parentadapter")
        || has("vmname") && has("switchname accessvlanid")
    {
        Some(Kind::VirtualAdapter)
    } else if has("interfacealias") && has("ipaddress") || cells::is_vmware_adapter(record) {
        Some(Kind::Adapter)
    } else {
        has("name").then(|| kind_of_named(record))?
    }
}

fn kind_of_named(record: &Record) -> Option<Kind> {
    let has = |titles| record.has(titles);
    if has("switchtype embeddedteamingenabled bandwidthreservationmode")
        || has(cells::UPLINKS)
        || has("teamingmode loadbalancingalgorithm") && record.hint.ends_with("vmswitchteam")
    {
        Some(Kind::Switch)
    } else if has("teamnics teamingmode") || has("members status") && record.hint.ends_with("netlbfoteam") {
        Some(Kind::Team)
    } else {
        let is_adapter = has("linkspeed registrykeyword displayvalue")
            || has("interfacedescription") && has("status macaddress")
            || has("team") && has("administrativemode operationalstatus operationalmode vlanid");
        is_adapter.then_some(Kind::Adapter)
    }
}

/// Every host and every VM may have an adapter of the same name.
pub(super) fn owner(row: &Row) -> String {
    match row.text("vm") {
        "" => row.text("node").to_lowercase(),
        vm => format!("\n{}", vm.to_lowercase()),
    }
}
