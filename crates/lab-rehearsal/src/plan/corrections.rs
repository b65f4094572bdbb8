//! Carries the user's corrections back to the inventory, so that its checks judge the cluster that the lab builds.

use lab_import::Findings;
use lab_import::inventory::{Datum, Field, Inventory, Kind, Problem, Row, Workload, own_memory};

use super::processors::{COMPATIBILITY, MODEL};
use super::teams::{ADAPTERS, PORTS, SWITCHES, TEAMS};
use super::values::{is_same_host, parse_size, split_list};
use super::{
    CHECKPOINT, CLUSTER, Entry, LOCAL_DVD, NETWORKS, NODES, Origin, PASS_THROUGH, Plan, RESERVE, VMS, VOLUMES,
};

/// Makes the value of a field from that of an entry. Without one the field goes, and its checks stay silent.
type Convert = fn(&str) -> Option<Datum>;

const SIZE: Convert = |it| Some(Datum::Number(parse_size(it)?.0.try_into().ok()?));
const NUMBER: Convert = |it| it.parse().ok().map(Datum::Number);
const TEXT: Convert = |it| Some(Datum::Text(it.into()));
const TRUTH: Convert = |it| Some(Datum::Truth(it == "Yes"));
const LIST: Convert = |it| Some(Datum::List(split_list(it).map(String::from).collect()));
const ROLE_STATE: Convert = |it| TEXT(if it == "Running" { "Online" } else { "Offline" });
const UNKNOWN: Convert = |_| None;

/// The section and label of an entry, and the fields that the checks read for it.
const FIELDS: &[(&str, &str, Kind, &str, Convert)] = &[
    (CLUSTER, "Witness", Kind::Quorum, "type hasWitness state", UNKNOWN),
    (CLUSTER, "Witness", Kind::Resource, "state", UNKNOWN),
    (CLUSTER, "Witness state", Kind::Quorum, "state", TEXT),
    (CLUSTER, "Witness state", Kind::Resource, "state", TEXT),
    (CLUSTER, "DrainOnShutdown", Kind::Cluster, "DrainOnShutdown", NUMBER),
    (NODES, "State", Kind::Node, "state", TEXT),
    (NODES, "Vote", Kind::Node, "vote", NUMBER),
    (NODES, "Current vote", Kind::Node, "currentVote", NUMBER),
    (NODES, "Version", Kind::Node, "build", UNKNOWN),
    (NODES, "Memory", Kind::Host, "memoryBytes", SIZE),
    (NODES, "Processors", Kind::Host, "logicalProcessors", NUMBER),
    (NODES, MODEL, Kind::Host, "processorModel", TEXT),
    (NODES, "Migration option", Kind::Host, "migrationOption", TEXT),
    (NODES, "Virtual switch", Kind::Switch, "name", TEXT),
    (NETWORKS, "State", Kind::Network, "state", TEXT),
    (NETWORKS, "Role", Kind::Network, "role", TEXT),
    (VOLUMES, "Size", Kind::Volume, "freeBytes", UNKNOWN),
    (VOLUMES, "Used space", Kind::Volume, "freeBytes", UNKNOWN),
    (VOLUMES, "Possible owners", Kind::Volume, "possibleOwners", LIST),
    (VMS, "Owner", Kind::Group, "owner", TEXT),
    (VMS, "Owner", Kind::Vm, "host", TEXT),
    (VMS, "State", Kind::Group, "state", ROLE_STATE),
    (VMS, "State", Kind::Vm, "state", TEXT),
    (VMS, "Memory", Kind::Vm, "assignedBytes", SIZE),
    (VMS, "Memory", Kind::Group, "memoryBytes", SIZE),
    (VMS, "Processors", Kind::Vm, "processors", NUMBER),
    (VMS, COMPATIBILITY, Kind::Vm, "compatibility", TRUTH),
    (VMS, "Clustered", Kind::Vm, "clustered", TRUTH),
    (VMS, "Priority", Kind::Group, "priority", UNKNOWN),
    (VMS, "Anti-affinity", Kind::Group, "antiAffinity", LIST),
    (VMS, "Affinity rules", Kind::Group, "affinityRules", LIST),
    (VMS, "Possible owners", Kind::Resource, "possibleOwners", LIST),
    (VMS, "Volume", Kind::Vm, "path disks", UNKNOWN),
    (VMS, PASS_THROUGH, Kind::Vm, "disks", UNKNOWN),
    (VMS, CHECKPOINT, Kind::Vm, "checkpointPath", UNKNOWN),
    (VMS, LOCAL_DVD, Kind::Vm, "dvds", UNKNOWN),
    (PORTS, "Link", Kind::Adapter, "link memberState", UNKNOWN),
    (PORTS, "Speed", Kind::Adapter, "bitsPerSecond", UNKNOWN),
    (PORTS, "Frame size", Kind::Adapter, "frameBytes", UNKNOWN),
    (TEAMS, "Members", Kind::Team, "members", LIST),
    (SWITCHES, "Members", Kind::Switch, "members", LIST),
    (ADAPTERS, "VLAN", Kind::VirtualAdapter, "vlan", TEXT),
    (ADAPTERS, "Team member", Kind::VirtualAdapter, "mapping", TEXT),
    (ADAPTERS, "Frame size", Kind::Adapter, "frameBytes", UNKNOWN),
];

impl Plan {
    /// What is wrong in the files, once the user's corrections replace their values.
    pub fn wrong_now(&self, findings: &Findings) -> Vec<Problem> {
        let corrections = Vec::from_iter(self.entries.iter().filter(|it| it.origin == Origin::Corrected));
        if corrections.is_empty() {
            return findings.wrong_now();
        }
        let (read, mut inventory) = (&findings.inventory, findings.inventory.clone());
        let workloads = read.workloads();
        for entry in corrections {
            let workload = workloads.iter().find(|it| it.name().trim() == entry.thing);
            for (.., kind, names, convert) in
                FIELDS.iter().filter(|it| (it.0, it.1) == (entry.section, entry.label))
            {
                for (old, new) in read.rows.iter().zip(&mut inventory.rows) {
                    if old.kind == *kind && is_about(entry, workload, read, old) {
                        names.split(' ').for_each(|name| set_field(new, name, convert(&entry.value)));
                    }
                }
            }
        }
        self.keep_reserves(&mut inventory);
        Findings { inventory, ..Findings::default() }.wrong_now()
    }

    /// The checks derive a host's reserve from its free memory, which a correction has made out of date.
    fn keep_reserves(&self, inventory: &mut Inventory) {
        let is_known = |it: &&Entry| it.label == RESERVE && !matches!(it.origin, Origin::Assumed(_));
        for entry in self.entries.iter().filter(is_known) {
            let is_host = |row: &Row| row.kind == Kind::Host && is_same_host(row.text("name"), &entry.thing);
            let Some(host) = inventory.rows.iter().position(is_host) else { continue };
            set_field(&mut inventory.rows[host], "freeBytes", Some(Datum::Number(0)));
            let unassigned = own_memory(&inventory.rows[host], &inventory.workloads());
            let free = unassigned.zip(parse_size(&entry.value)).map(|(all, own)| all - own.0.cast_signed());
            set_field(&mut inventory.rows[host], "freeBytes", free.map(Datum::Number));
        }
    }
}

/// Whether the row describes the entry's object, or a part of it. `workload` has the name of that object.
fn is_about(entry: &Entry, workload: Option<&Workload<'_>>, inventory: &Inventory, row: &Row) -> bool {
    let name = row.text("name");
    match (entry.section, row.kind) {
        (CLUSTER, Kind::Resource) => inventory.witness_resource() == Some(row),
        (CLUSTER, _) => true,
        (VMS, Kind::Resource) => {
            workload.and_then(|it| it.role).is_some_and(|role| role.text("name") == row.text("group"))
        }
        (VMS, _) => workload.is_some_and(|it| [it.role, it.vm].contains(&Some(row))),
        (NODES, Kind::Switch) => is_same_host(row.text("node"), &entry.thing),
        (NODES, _) => is_same_host(name, &entry.thing),
        (NETWORKS | VOLUMES, _) => name == entry.thing,
        _ => entry.thing.split_once(": ").is_some_and(|(node, own)| {
            is_same_host(row.text("node"), node) && (name == own || name == format!("vEthernet ({own})"))
        }),
    }
}

/// The new field cites the line of the old one, or else that of the row.
fn set_field(row: &mut Row, name: &str, value: Option<Datum>) {
    let source = row.field(name).or(row.fields.first()).map(|it| it.source.clone()).unwrap_or_default();
    row.fields.retain(|field| field.name != name);
    row.fields.extend(value.map(|value| Field {
        name: name.into(),
        value,
        is_cut: false,
        source,
        others: Vec::new(),
    }));
}
