//! The entries for nodes.

use std::collections::{BTreeMap, BTreeSet};

use lab_import::Findings;
use lab_import::events::ABOUT_NODE;
use lab_import::events::FactKind::*;
use lab_import::inventory::{Kind, Row, Workload, own_memory};
use lab_planner::Omitted;
use lab_units::{Bytes, Name};
use lab_world::MAX_HOSTS;

use super::draft::{self, Draft, first_of, read_size, read_text, read_with, text};
use super::values::{self, is_same_host, short_name, size_text};
use super::{ASSUMED_NODE, NODES, Origin, Plan, RESERVE};

/// The nodes that were evicted for good before this time, and that the list of nodes no longer has.
pub(crate) fn evicted_before(findings: &Findings, millis: i64) -> Vec<&str> {
    let listed = || findings.inventory.of(Kind::Node).filter(|it| it.field("state").is_some());
    let changes = findings.events.iter().filter(|it| it.is([NodeEvicted, NodeJoined]));
    let last = BTreeMap::from_iter(changes.filter_map(|it| Some((short_name(it.about.as_ref()?), it))));
    let is_gone = |node| listed().next().is_some() && !listed().any(|it| is_same_host(it.text("name"), node));
    let evicted = last.into_iter().filter(|(_, it)| it.says == NodeEvicted && it.at.millis < millis);
    evicted.map(|(node, _)| node).filter(|node| is_gone(node)).take(MAX_HOSTS).collect()
}

impl Plan {
    /// With every node that the files name but these, and with the user's corrections.
    pub(crate) fn with_all_nodes_except(&self, findings: &Findings, evicted: &[&str]) -> Plan {
        if evicted == evicted_before(findings, i64::MAX) {
            return self.clone();
        }
        let mut plan = draft::plan(findings, Vec::new(), evicted);
        for own in self.entries.iter().filter(|it| it.origin == Origin::Corrected) {
            let place = (own.section, &own.thing, own.label);
            if let Some(entry) = plan.entries.iter_mut().find(|it| (it.section, &it.thing, it.label) == place)
            {
                (entry.value, entry.origin) = (own.value.clone(), Origin::Corrected);
            }
        }
        plan
    }
}

impl Draft<'_> {
    /// In the order of their ids, which decide ties. Empty if there is nothing to build a cluster of.
    pub(super) fn node_names(&mut self, evicted: &[&str]) -> Vec<String> {
        let mut rows = self.rows(Kind::Node);
        rows.sort_by_key(|row| text(row, "id").parse().unwrap_or(u32::MAX));
        let mut names: Vec<String> = rows.iter().map(|row| text(row, "name")).collect();
        let is_listed = rows.iter().any(|row| row.field("state").is_some());
        let mut others = [
            self.column(Kind::Group, "owner"),
            self.column(Kind::Volume, "owner"),
            self.column(Kind::Interface, "node"),
            self.findings.inventory.of(Kind::Volume).flat_map(Row::nodes_with_access).cloned().collect(),
        ]
        .concat();
        others.extend(self.named_by((ABOUT_NODE, [ConnectionLost, ShutdownInOrder])));
        if !is_listed {
            // VMware still lists the stopped VMs of a host that is gone.
            let has_left = |vm: &Row| self.findings.inventory.has_vmware_vms && vm.text("state") == "Off";
            let of_vms =
                self.rows(Kind::Vm).into_iter().filter(|vm| !has_left(vm)).map(|vm| text(vm, "host"));
            others.extend(self.column(Kind::Host, "name").into_iter().chain(of_vms));
            others.extend(
                self.findings
                    .events
                    .iter()
                    .flat_map(|fact| [&fact.on, &fact.from, &fact.to])
                    .flatten()
                    .cloned(),
            );
        }
        others.retain(|name| !name.ends_with(['…', '.']) && short_name(name).parse::<u32>().is_err());
        others.sort();
        others.dedup();
        names.extend(others);
        for node in evicted {
            names.retain(|name| !is_same_host(name, node));
            self.leave_out(format!(
                "{node} was evicted and is not in the list of nodes, so the lab leaves it out."
            ));
        }
        let mut names = self.buildable_nodes(&names);
        // A list of VMware's VMs is worth planning on any hosts.
        if self.findings.inventory.has_vmware_vms && !self.findings.describes_cluster() {
            if names.is_empty() {
                names.extend([1, 2].map(|number| format!("{ASSUMED_NODE}{number}")));
            }
            return names;
        }
        let has_hosts_with_vms = !names.is_empty() && self.findings.inventory.of(Kind::Vm).next().is_some();
        if !has_hosts_with_vms && !self.findings.describes_cluster() {
            return Vec::new();
        }
        if !is_listed {
            self.add_nodes_of_drives(&mut names);
        }
        for spare in [1, 2].map(|number| format!("{ASSUMED_NODE}{number}")) {
            if names.len() < 2 - usize::from(is_listed)
                && !names.iter().any(|name| is_same_host(name, &spare))
            {
                self.leave_out(format!("The files have no list of nodes, so the lab assumes the node {spare}; add the output of Get-ClusterNode."));
                names.push(spare);
            }
        }
        if !is_listed {
            self.keep_ids(&mut names);
        }
        names
    }

    /// Each node once, without those that the lab cannot build.
    fn buildable_nodes(&mut self, names: &[String]) -> Vec<String> {
        let mut seen = BTreeSet::new();
        let names = names.iter().map(|name| short_name(name));
        let (mut kept, unnamable): (Vec<_>, Vec<_>) = names
            .filter(|name| !name.is_empty() && seen.insert(name.to_lowercase()))
            .partition(|name| Name::from(*name).is_usable());
        let excess = kept.split_off(kept.len().min(MAX_HOSTS));
        for (what, names) in [(Omitted::UnnamableHosts, unnamable), (Omitted::ExcessHosts, excess)] {
            let hosts = Vec::from_iter(names.into_iter().map(|name| (name, self.row(Kind::Host, name))));
            self.omit(what, hosts.into_iter());
        }
        kept.into_iter().map(String::from).collect()
    }

    /// A cluster.log gives the id of its own node only; the others fill the places around it.
    fn keep_ids(&self, names: &mut [String]) {
        for row in self.rows(Kind::Node) {
            let id = text(row, "id").parse().ok().filter(|id| (1..=names.len()).contains(id));
            if let Some((id, index)) =
                id.zip(names.iter().position(|name| is_same_host(name, &text(row, "name"))))
            {
                names.swap(id - 1, index);
            }
        }
    }

    pub(super) fn add_nodes(&mut self, nodes: &[&str]) {
        let known =
            self.rows(Kind::Host).into_iter().flat_map(|row| read_size(Some(row), "memoryBytes")).next();
        let (memory, why) = match known {
            Some((memory, _)) => (memory, "the lab assumes as much memory as another node has"),
            None => (
                size_text(self.ample_memory()),
                "the lab assumes plenty of memory, so a shortage will not show",
            ),
        };
        let has_spaces = self.has_spaces();
        let switches = if self.has_teams() { Vec::new() } else { self.ranked_switches() };
        let (models, processors) = (self.processor_models(nodes), self.most_processors());
        let workloads = self.findings.inventory.workloads();
        for name in nodes {
            let (node, host) = (self.row(Kind::Node, name), self.row(Kind::Host, name));
            self.current = (NODES, name.to_string());
            let state = read_with(node, "state", &|state| {
                Some(
                    if matches!(state, "Joining" | "Isolated" | "Quarantined") { "Down" } else { state }
                        .into(),
                )
            });
            let maintenance = read_with(host, "maintenance", &|truth| {
                Some(if truth == "1" { "Paused" } else { "Up" }.into())
            });
            self.add(
                "State",
                first_of([state, maintenance]),
                &["Up", "Paused", "Down"],
                "Up",
                "the lab assumes that the node is up",
            );
            // A node that was drained and then shut down comes back paused.
            if node.is_some_and(|it| it.text("state") == "Down" && it.text("status").starts_with("Drain")) {
                let read = read_with(node, "status", &|_| Some("Yes".into()));
                self.add("Paused", read, &["Yes", "No"], "Yes", "the node was drained");
            }
            self.add("Vote", read_text(node, "vote"), &["1", "0"], "1", "a node has a vote by default");
            self.add_if_known("Current vote", read_text(node, "currentVote"), &["1", "0"]);
            // The memory of a node that is down decides nothing.
            let is_up = node.is_none_or(|row| row.text("state") != "Down");
            self.add_typed("Memory", read_size(host, "memoryBytes"), &[], &memory, why).is_size_needed =
                is_up;
            self.add_reserve(host, &workloads);
            self.add_host_processors(host, &models, processors);
            self.add_if_known("Live migrations", read_text(host, "migrations"), &[]);
            self.add_host_limits(name, host);
            self.add_own_version(node);
            self.add_only_switch(name, &switches);
            self.add_if_known("Site", read_text(node, "site"), &[]);
            if has_spaces {
                self.add_if_known("Rack", read_text(node, "rack"), &[]);
                self.add_drives(name, nodes);
                self.add_maintenance(name);
            }
        }
    }

    /// Only VMs are kept from the reserve, so a cluster without any needs none.
    fn add_reserve(&mut self, host: Option<&Row>, workloads: &[Workload<'_>]) {
        if workloads.iter().any(Workload::may_be_vm) {
            let text = |bytes: i64| size_text(Bytes(bytes.unsigned_abs()));
            let own = read_with(host, "freeBytes", &|_| own_memory(host?, workloads).map(text));
            let why = "Windows reserves this much, or whatever the node's running VMs leave free";
            self.add(RESERVE, own, &[], &size_text(lab_units::HOST_RESERVE), why);
        }
    }

    /// Only a node that differs from its cluster has one, as during a rolling upgrade.
    fn add_own_version(&mut self, node: Option<&Row>) {
        let own = read_with(node, "build", &values::version_of_build);
        let of_cluster = self.plan.entries.iter().find(|it| it.label == "Version").map(|it| &it.value);
        if own.first().map(|it| &it.0) != of_cluster {
            let versions = values::VERSIONS.map(|version| version.to_string());
            self.add_if_known("Version", own, &versions.each_ref().map(String::as_str));
        }
    }

    fn ample_memory(&self) -> Bytes {
        let entries = self.plan.entries.iter().filter(|entry| entry.label == "Memory");
        let all: u64 = entries.filter_map(|entry| values::parse_size(&entry.value)).map(|size| size.0).sum();
        Bytes::gib(((all >> 30) + 16).next_power_of_two().clamp(64, 64 * 1_024))
    }
}
