//! The one virtual switch of a node without teams. Its name decides which VMs the node can take.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use lab_import::inventory::{Kind, Row};

use super::draft::{Draft, read_text};
use super::{differences, is_same_host};

impl<'a> Draft<'a> {
    fn adapters_of_vms(&self) -> impl Iterator<Item = &'a Row> + use<'a> {
        self.findings.inventory.of(Kind::VirtualAdapter).filter(|it| it.field("vm").is_some())
    }

    /// The names of the external switches, those with the most VMs first, then those on the most nodes.
    pub(super) fn ranked_switches(&self) -> Vec<&'a str> {
        let mut counts = BTreeMap::<&str, (u32, u32)>::new();
        for switch in self.wirings.iter().flat_map(|it| it.external_switches()) {
            counts.entry(switch.text("name")).or_default().1 += 1;
        }
        for adapter in self.adapters_of_vms() {
            counts.entry(adapter.text("switch")).and_modify(|count| count.0 += 1);
        }
        let mut names: Vec<&str> = counts.keys().copied().collect();
        names.sort_by_key(|name| Reverse(counts[name]));
        names
    }

    pub(super) fn add_only_switch(&mut self, node: &str, ranked: &[&str]) {
        let Some(&usual) = ranked.first() else { return };
        let own = self
            .wirings
            .iter()
            .filter(|it| is_same_host(it.node, node))
            .flat_map(|it| it.external_switches());
        let own = own.min_by_key(|it| ranked.iter().position(|name| *name == it.text("name")));
        self.add(
            "Virtual switch",
            read_text(own, "name"),
            &[],
            usual,
            "the lab assumes the switch that most VMs use",
        );
        let built = own.map_or(usual, |it| it.text("name"));
        if self.adapters_of_vms().any(|it| it.text("switch") != built && is_same_host(it.text("node"), node))
        {
            self.leave_out(differences::OTHER_SWITCH.into());
        }
    }
}
