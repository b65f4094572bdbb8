//! The entries for the adapters that have addresses, and the cluster network of each.

use lab_import::inventory::{HostInterface, Kind, Row};
use lab_world::Subnet;

use super::draft::{Host, port_name};
use super::values::{read_frame, read_rate, read_unless_zero};
use super::{ADAPTERS, NO_NETWORK, USUAL_SPEED};
use crate::plan::draft::{Draft, Readings, first_of, read_field, read_text, read_with};
use crate::plan::{NETWORKS, Origin};

impl Draft<'_> {
    /// For files without cluster networks: one for each subnet of a host, named after its adapter (facts: networks A5).
    pub(in crate::plan) fn networks_of_adapters(&self) -> Vec<(String, Readings)> {
        let all = self.wirings.iter().filter(|it| it.is_converged()).map(|it| it.interfaces());
        let mut interfaces = all.max_by_key(Vec::len).unwrap_or_default();
        let mut seen = std::collections::BTreeSet::new();
        if interfaces.iter().any(|it| it.subnet().is_some()) {
            interfaces.retain(|it| it.subnet().is_some_and(|subnet| seen.insert(subnet)));
        }
        interfaces
            .iter()
            .map(|it| (it.name.into(), read_with(it.adapter, "addresses", &|_| it.subnet())))
            .collect()
    }

    pub(super) fn add_interfaces(&mut self, host: &Host<'_>) {
        let names: Vec<String> = self.plan.things(NETWORKS).into_iter().map(String::from).collect();
        let networks: Vec<&str> = names.iter().map(String::as_str).chain([NO_NETWORK]).collect();
        for it in self.usable(host.wiring.interfaces(), |it| it.name, "adapters of a node") {
            let listed = self.cluster_interface(host, &it);
            let network = first_of([read_text(listed, "network"), self.network_by_address(&it)]);
            self.begin_part(ADAPTERS, host, it.name);
            match it.kind {
                Kind::VirtualAdapter if host.wiring.external_switches().next().is_none() => {
                    self.leave_out("The lab leaves out virtual adapters whose switch is unknown; add the output of Get-VMSwitch.".into());
                    continue;
                }
                Kind::VirtualAdapter => self.add_virtual_adapter(host, &it),
                Kind::Team => self.add_team_adapter(&it),
                _ if network.is_empty() => continue,
                _ => self.add_plain_adapter(&it),
            }
            let (default, why) = match networks.iter().find(|name| name.eq_ignore_ascii_case(it.name)) {
                Some(name) => (*name, "that network has the same name as the adapter"),
                None => (NO_NETWORK, "the adapter has no address in a known subnet"),
            };
            self.add("Network", network, &networks, default, why);
            if !host.is_copy {
                let own = read_with(it.adapter, "addresses", &|_| Some(it.address()?.to_string()));
                self.add_if_known("Address", first_of([read_text(listed, "address"), own]), &[]);
            }
        }
    }

    fn add_virtual_adapter(&mut self, host: &Host<'_>, it: &HostInterface<'_>) {
        let switches: Vec<&str> = host.wiring.external_switches().map(|switch| switch.text("name")).collect();
        let default = switches.iter().find(|name| **name == it.name).unwrap_or(&switches[0]);
        let why = "the lab uses the switch of the same name, or else the first switch";
        self.add("Virtual switch", read_text(Some(it.row), "switch"), &switches, default, why);
        // An assumed 0 beside another node's VLAN would cut the two off from each other.
        let others =
            self.wirings.iter().filter_map(|wiring| wiring.named(Kind::VirtualAdapter, it.name)?.vlan());
        let mut vlans = others.map(|field| field.value.to_string());
        let vlan = vlans.find(|it| matches!(super::check("VLAN", it), Some((true, _)))).unwrap_or("0".into());
        let read = read_field(it.vlan(), &|text| Some(text.into()));
        self.add("VLAN", read, &[], &vlan, "the lab uses the VLAN of another node, or none");
        self.add_bandwidth(it.row);
        self.add_if_known(
            "Team member",
            read_with(Some(it.row), "mapping", &|name| Some(port_name(name))),
            &[],
        );
        self.add_if_known("Frame size", read_frame(it.adapter), &[]);
    }

    fn add_team_adapter(&mut self, it: &HostInterface<'_>) {
        self.add_if_known("Team", read_text(Some(it.row), "name"), &[it.name]);
        self.add_if_known("VLAN", read_unless_zero(it.vlan()), &[]);
    }

    fn add_plain_adapter(&mut self, it: &HostInterface<'_>) {
        self.add("Speed", read_rate(it.adapter, "bitsPerSecond"), &[], USUAL_SPEED, "10 Gbps is common");
        self.add_if_known("Frame size", read_frame(it.adapter), &[]);
        if it.row.field("team").is_some() || it.row.text("description").contains("Multiplex") {
            self.leave_out(format!(
                "A team of the lab has only one interface, so {} gets a separate cable.",
                it.name
            ));
        } else if !read_unless_zero(it.vlan()).is_empty() {
            self.leave_out("Adapters outside teams and virtual switches get a physical switch for each network instead of a VLAN.".into());
        }
    }

    fn network_by_address(&self, it: &HostInterface<'_>) -> Readings {
        read_with(it.adapter, "addresses", &|_| {
            let address = it.address()?;
            let mut subnets = self
                .plan
                .entries
                .iter()
                .filter(|it| it.label == "Subnet" && matches!(it.origin, Origin::Read(_)));
            Some(
                subnets
                    .find(|it| Subnet::parse(&it.value).is_some_and(|it| it.holds(address)))?
                    .thing
                    .clone(),
            )
        })
    }
}

impl<'a> Draft<'a> {
    /// The cluster calls it `N1 - vEthernet (SMB1)`.
    fn cluster_interface(&self, host: &Host<'_>, it: &HostInterface<'_>) -> Option<&'a Row> {
        let name = match (it.adapter, it.kind) {
            (Some(adapter), _) => adapter.text("name").into(),
            (None, Kind::VirtualAdapter) => format!("vEthernet ({})", it.name),
            (None, _) => it.name.into(),
        };
        self.row(Kind::Interface, &format!("{} - {name}", host.name))
    }
}
