//! What the files show to be wrong now. Nothing here is simulated or assumed: a check that lacks a value stays silent.

mod affinity;
mod conflicts;
mod memory;
mod moves;
mod network;
mod quorum;
mod roles;
mod spaces;
mod storage;
mod teams;
#[cfg(test)]
mod tests;
mod validation;

use std::collections::BTreeSet;

pub use memory::own_memory;
pub use moves::{may_share_vendor, processor_vendor};

use super::{Field, Inventory, Kind, Row, Wiring, Workload};
use crate::{Findings, Source};

/// The limit on problems of one kind. A last one counts the rest.
const MOST_OF_A_KIND: usize = 25;
const MOST_SOURCES: usize = 3;
const RESUME_FIRST: &str = "Its owner is down, and a paused node cannot take it over. First resume a paused node with Resume-ClusterNode.";

type Check = fn(&Cluster<'_>) -> Vec<Problem>;

/// What has failed comes before what would make a failure worse.
const CHECKS: &[Check] = &[
    |it| Vec::from_iter(it.inventory.mixed_clusters()),
    quorum::forced,
    quorum::failed_witness,
    quorum::only_voter,
    quorum::absent_nodes,
    spaces::maintenance,
    spaces::pools,
    spaces::virtual_disks,
    spaces::drives,
    storage::unreachable_volumes,
    roles::failed_roles,
    roles::failed_resources,
    roles::critical_vms,
    network::failed_networks,
    network::failed_interfaces,
    teams::degraded,
    |it| it.compare_nodes(teams::vlans),
    |it| it.compare_nodes(teams::frames),
    teams::frames_too_large,
    conflicts::states,
    storage::redirected_volumes,
    storage::full_volumes,
    validation::failed_tests,
    quorum::weak_model,
    quorum::single_node,
    quorum::nodes_without_vote,
    |it| it.compare_nodes(quorum::mixed_versions),
    roles::local_files,
    moves::local_dvds,
    moves::pass_through_disks,
    |it| it.compare_nodes(moves::vendors),
    |it| it.compare_nodes(moves::models),
    |it| it.compare_nodes(moves::processor_counts),
    roles::single_owners,
    roles::no_auto_start,
    |it| it.compare_nodes(network::missing_switches),
    affinity::together,
    memory::shortage,
    network::single_network,
    |it| it.compare_nodes(network::nodes_on_one_network),
    teams::single_members,
    teams::mismatched_members,
    teams::smb_on_one_member,
    teams::unlimited_migration,
    teams::switches_on_lbfo,
    storage::single_paths,
    roles::unclustered_vms,
    roles::no_drain,
    validation::warned_tests,
];

/// Each subject of the checks, and the fields of which it needs one.
const SUBJECTS: &[(&str, Kind, &[&str])] = &[
    ("the nodes' states", Kind::Node, &["state"]),
    ("votes", Kind::Node, &["vote", "currentVote"]),
    ("the roles' states", Kind::Group, &["state"]),
    ("possible owners", Kind::Resource, &["possibleOwners", "anyOwner"]),
    ("the VMs' folders", Kind::Vm, &["path"]),
    ("the VMs' disks", Kind::Vm, &["disks"]),
    ("ISO files", Kind::Vm, &["dvds"]),
    ("processor models", Kind::Host, &["processorModel"]),
    ("networks", Kind::Network, &["state", "role"]),
    ("free space", Kind::Volume, &["freeBytes"]),
    ("redirected access", Kind::Volume, &["directOn", "redirectedOn", "unavailableOn"]),
];

/// Something that was wrong when the files were written.
#[derive(Clone, Debug, PartialEq)]
pub struct Problem {
    /// What is wrong, and what follows from it.
    pub sentence: String,
    /// What to do about it.
    pub advice: &'static str,
    /// One to three lines that show it.
    pub sources: Vec<Source>,
}

impl Problem {
    fn new<'a>(
        sentence: String,
        advice: &'static str,
        fields: impl IntoIterator<Item = Option<&'a Field>>,
    ) -> Self {
        let mut sources: Vec<&Source> = fields.into_iter().flatten().map(|field| &field.source).collect();
        sources.dedup_by_key(|source| (source.file, source.line));
        Self { sentence, advice, sources: sources.into_iter().take(MOST_SOURCES).cloned().collect() }
    }
}

impl Findings {
    /// What the inventory shows to be wrong, the worst first.
    pub fn wrong_now(&self) -> Vec<Problem> {
        let cluster = Cluster::of(&self.inventory);
        CHECKS.iter().flat_map(|check| abridged(check(&cluster))).collect()
    }

    /// A sentence that names what [`Self::wrong_now`] could not check.
    pub fn not_checked(&self) -> Option<String> {
        let inventory = &self.inventory;
        let has = |kind, fields: &[&str]| {
            inventory.of(kind).any(|row| fields.iter().any(|it| row.field(it).is_some()))
        };
        let has_health =
            |kind| inventory.storage_spaces_direct().is_none() || has(kind, &["health", "status"]);
        let is_plain = !inventory.wirings().iter().any(Wiring::is_converged);
        let others = [
            ("the pool", has_health(Kind::Pool)),
            ("the virtual disks", has_health(Kind::VirtualDisk)),
            ("the drives", has_health(Kind::Drive)),
            ("the witness", inventory.witness_state().or(inventory.missing_witness()).is_some()),
            ("the links of team members", is_plain || has(Kind::Adapter, &["link", "memberState"])),
            ("VLANs", is_plain || has(Kind::VirtualAdapter, &["vlan"]) || has(Kind::Adapter, &["vlan"])),
            ("jumbo frames", is_plain || has(Kind::Adapter, &["frameBytes"])),
            ("the limit for live migration", is_plain || has(Kind::Host, &["smbLimitFeature"])),
            ("spare memory", memory::is_known(&Cluster::of(inventory))),
            (
                "storage paths",
                has(Kind::Host, &["multipath", "storagePaths"])
                    || inventory.storage_spaces_direct().is_some(),
            ),
        ];
        let all =
            others.into_iter().chain(SUBJECTS.iter().map(|(what, kind, fields)| (*what, has(*kind, fields))));
        let open: Vec<String> = all.filter(|(_, is_known)| !is_known).map(|(what, _)| what.into()).collect();
        (!open.is_empty())
            .then(|| format!("The files have too little information to check {}.", listed(&open)))
    }
}

/// What the checks look at.
struct Cluster<'a> {
    inventory: &'a Inventory,
    nodes: Vec<&'a Row>,
    workloads: Vec<Workload<'a>>,
    wirings: Vec<Wiring<'a>>,
}

impl<'a> Cluster<'a> {
    fn of(inventory: &'a Inventory) -> Self {
        Self {
            inventory,
            nodes: inventory.of(Kind::Node).collect(),
            workloads: inventory.workloads(),
            wirings: inventory.wirings(),
        }
    }

    fn check_each(&self, kind: Kind, check: impl FnMut(&Row) -> Option<Problem>) -> Vec<Problem> {
        self.inventory.of(kind).filter_map(check).collect()
    }

    /// The roles. If the files list nodes but no roles, any VM may be one.
    fn clustered(&self) -> impl Iterator<Item = &Workload<'a>> {
        let may_be_role = !self.nodes.is_empty() && self.workloads.iter().all(|it| it.role.is_none());
        self.workloads.iter().filter(move |it| it.is_clustered().unwrap_or(may_be_role))
    }

    /// Nodes of different clusters need not be alike.
    fn compare_nodes(&self, check: Check) -> Vec<Problem> {
        if self.inventory.several_clusters().is_some() { Vec::new() } else { check(self) }
    }

    /// The nodes that are down while all others are paused. A paused node takes no roles (facts: membership).
    fn nodes_without_successor(&self) -> BTreeSet<&'a str> {
        let (down, others): (Vec<&Row>, Vec<&Row>) =
            self.nodes.iter().partition(|it| matches!(it.text("state"), "Down" | "Isolated" | "Quarantined"));
        let are_paused = !others.is_empty() && others.iter().all(|it| it.text("state") == "Paused");
        down.into_iter().filter(|_| are_paused).map(|it| it.text("name")).collect()
    }

    /// A cluster.log names its own node without a state, which says nothing about the number of nodes.
    fn has_one_node(&self) -> bool {
        let [only] = self.nodes[..] else { return false };
        let mut owners = self.inventory.rows.iter().flat_map(|row| [row.text("owner"), row.text("node")]);
        only.field("state").is_some()
            && !self.inventory.has_only_owners()
            && owners.all(|it| it.is_empty() || it.eq_ignore_ascii_case(only.text("name")))
    }
}

fn abridged(mut problems: Vec<Problem>) -> Vec<Problem> {
    if problems.len() > MOST_OF_A_KIND + 1 {
        let more = lab_text::grouped((problems.len() - MOST_OF_A_KIND) as u64);
        problems.truncate(MOST_OF_A_KIND + 1);
        problems[MOST_OF_A_KIND].sentence = format!("The files show {more} more problems of this kind.");
    }
    problems
}

fn listed(names: &[String]) -> String {
    lab_text::listed(names, "")
}

fn size(bytes: i64) -> String {
    lab_text::bytes(bytes.max(0) as u64)
}
