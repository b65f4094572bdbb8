//! Which inputs of a plan the files give, which the import assumed, and which nobody knows.

use std::collections::{BTreeMap, BTreeSet};

use lab_design::Design;
use lab_import::Findings;
use lab_planner::{Origin, SiteOptions};
use lab_units::HOST_RESERVE;
use lab_world::preset::Protection;

use crate::plan::replication::INTERVAL;
use crate::plan::{self, CLUSTER, Entry, NODES, Plan, RESERVE, VMS};

fn entries<'a>(plan: &'a Plan, section: &'a str, label: &'a str) -> impl Iterator<Item = &'a Entry> {
    plan.entries.iter().filter(move |entry| entry.section == section && entry.label == label)
}

pub(super) fn unsized_hosts(plan: &Plan) -> Vec<String> {
    entries(plan, NODES, "Memory")
        .filter(|entry| entry.is_unknown())
        .map(|entry| entry.thing.clone())
        .collect()
}

pub(super) fn unsized_vms(plan: &Plan) -> BTreeSet<usize> {
    entries(plan, VMS, "Memory").enumerate().filter(|(_, entry)| entry.is_unknown()).map(|it| it.0).collect()
}

/// By the keys of the planner's fields.
pub(super) fn origins(
    findings: &Findings,
    plan: &Plan,
    design: &Design,
    site: SiteOptions,
) -> BTreeMap<&'static str, Origin> {
    let of_label = |label: &str| {
        let mut all = plan.entries.iter().filter(|entry| entry.label == label).peekable();
        if all.peek().is_some() && all.all(|entry| !entry.is_assumed()) {
            Origin::Read
        } else {
            Origin::Assumed
        }
    };
    let known_if = |is_known: bool| if is_known { Origin::Read } else { Origin::Unknown };
    let replication = match site.protection {
        // A new cluster has none until the user adds it.
        None if !findings.describes_cluster() => Origin::Assumed,
        protection => known_if(protection.is_some()),
    };
    BTreeMap::from([
        ("hosts", if super::assumed_nodes(plan).is_empty() { Origin::Read } else { Origin::Assumed }),
        ("memory", known_if(unsized_hosts(plan).is_empty())),
        (
            "reserve",
            if design.nodes.iter().all(|it| it.is_reserve_typed) { Origin::Read } else { Origin::Assumed },
        ),
        ("vm-memory", known_if(unsized_vms(plan).into_iter().all(|vm| design.vms[vm].is_off))),
        ("disk-size", known_if(design.vms.iter().all(|vm| vm.is_off || vm.disk.is_some()))),
        ("link", of_label("Speed")),
        ("transport", of_label("Migration option")),
        ("witness", of_label("Witness")),
        (
            "era",
            if entries(plan, CLUSTER, "Version").any(Entry::is_assumed) {
                Origin::Assumed
            } else {
                Origin::Read
            },
        ),
        ("replication", replication),
        ("interval", of_label(INTERVAL)),
        ("site-hosts", if site.hosts.is_some() { Origin::Read } else { Origin::Assumed }),
    ])
}

/// Windows keeps its reserve on top of what it uses (facts: hyper-v §6), and the files show only the use.
pub(super) fn add_margins(plan: &Plan, design: &mut Design) {
    for (entry, node) in entries(plan, NODES, RESERVE).zip(&mut design.nodes) {
        if matches!(entry.origin, plan::Origin::Read(_)) {
            node.reserve += HOST_RESERVE;
        }
    }
}

/// The replication that the files show.
pub(super) fn second_site(plan: &Plan, design: &Design) -> SiteOptions {
    let (protection, interval) = plan.replication();
    let first = design.vms.iter().find(|vm| !vm.is_off);
    let main = first.and_then(|vm| design.nodes[vm.owner as usize].site.clone());
    let elsewhere = design.nodes.iter().filter(|node| main.is_some() && node.site != main).count() as u32;
    let is_stretched =
        elsewhere > 0 && matches!(protection, Some(Protection::Synchronous | Protection::Asynchronous));
    SiteOptions { protection, interval, hosts: is_stretched.then_some(elsewhere), ..SiteOptions::default() }
}
