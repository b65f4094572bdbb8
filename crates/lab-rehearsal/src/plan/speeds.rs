//! The speed of each network, in a cluster without teams. A network of the lab has one speed, that of its slowest node.

use lab_import::inventory::{Kind, Row, Wiring};
use lab_world::Subnet;

use super::draft::{Draft, text};
use super::teams::read_rate;
use super::{Origin, is_same_host};

pub(super) const SPEED: &str = "Speed";

impl<'a> Draft<'a> {
    /// Whether the files give the speed of any physical adapter.
    pub(super) fn has_link_speeds(&self) -> bool {
        self.wirings.iter().any(|wiring| physical_links(wiring).next().is_some())
    }

    pub(super) fn add_network_speed(&mut self, network: &str) {
        let own = self.wirings.iter().flat_map(|wiring| self.links_in(network, wiring)).min_by_key(speed);
        let fastest = self.wirings.iter().filter_map(|wiring| physical_links(wiring).max_by_key(speed));
        let Some(adapter) = own.or_else(|| fastest.min_by_key(speed)) else { return };
        let is_certain = own.is_some()
            || self.wirings.iter().flat_map(physical_links).all(|other| speed(&other) == speed(&adapter));
        let readings = read_rate(Some(adapter), "bitsPerSecond");
        let entry = self.add_typed(SPEED, readings, &[], "10 Gbps", "10 Gbps is common");
        if !is_certain && matches!(entry.origin, Origin::Read(_)) {
            let why = "The files do not show which adapters are in this network; it gets the highest speed that every node has.";
            entry.origin = Origin::Assumed(why.into());
        }
    }

    /// The physical adapters of one host that carry the network, directly or under a virtual switch.
    fn links_in(&self, network: &str, wiring: &Wiring<'a>) -> Vec<&'a Row> {
        let subnet = self.row(Kind::Network, network).and_then(|row| Subnet::parse(row.text("subnet")));
        let is_in_network = |adapter: &&Row| {
            let name = adapter.text("name");
            let interface = self.row(Kind::Interface, &format!("{} - {name}", wiring.node));
            let address = text(adapter, "addresses").split(['/', ',']).next().and_then(|it| it.parse().ok());
            match (interface.filter(|it| is_same_host(it.text("node"), wiring.node)), subnet.zip(address)) {
                (Some(interface), _) => interface.text("network").eq_ignore_ascii_case(network),
                (None, Some((subnet, address))) => subnet.holds(address),
                (None, None) => name.eq_ignore_ascii_case(network),
            }
        };
        let adapters = wiring.of(Kind::Adapter).filter(is_in_network);
        adapters.flat_map(|it| ports_under(it, wiring)).filter(|it| is_physical_link(it)).collect()
    }
}

/// A virtual adapter reports a speed of its own, but the ports of its switch carry its traffic.
fn ports_under<'a>(adapter: &'a Row, wiring: &Wiring<'a>) -> Vec<&'a Row> {
    let Some(name) = virtual_name(adapter) else { return vec![adapter] };
    let switch = wiring.named(Kind::VirtualAdapter, name).map_or(name, |it| it.text("switch"));
    let members = wiring.named(Kind::Switch, switch).map(|it| wiring.members(it)).unwrap_or_default();
    members.into_iter().filter_map(|it| it.adapter).collect()
}

fn physical_links<'a>(wiring: &Wiring<'a>) -> impl Iterator<Item = &'a Row> {
    wiring.of(Kind::Adapter).filter(|it| is_physical_link(it))
}

fn is_physical_link(adapter: &Row) -> bool {
    let is_virtual = virtual_name(adapter).is_some()
        || ["Hyper-V Virtual", "Failover Cluster Virtual"]
            .iter()
            .any(|it| adapter.text("description").contains(it));
    !is_virtual && speed(&adapter) > 0 && matches!(adapter.text("link"), "Up" | "")
}

/// `LAN` of `vEthernet (LAN)`.
fn virtual_name(adapter: &Row) -> Option<&str> {
    adapter.text("name").strip_prefix("vEthernet (")?.strip_suffix(')')
}

fn speed(adapter: &&Row) -> u64 {
    text(adapter, "bitsPerSecond").parse().unwrap_or(0)
}
