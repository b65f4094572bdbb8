//! The plan of a lab, with the origin of each value.
//!
//! `lab-import` reports only what the files contain. Every default is added here, where the user can see and correct it.
//! The plan becomes a `Design`, which `lab-design` turns into ordinary commands. An imported lab can therefore be shared
//! and exported like any other.

mod assumptions;
mod corrections;
mod design;
mod differences;
mod draft;
mod drives;
mod dynamic_memory;
mod nodes;
mod policy;
mod processors;
pub(crate) mod replication;
mod resiliency;
mod roles;
mod speeds;
mod storage;
mod switches;
pub(crate) mod teams;
mod values;
mod witness;

use lab_design::{Building, Design};
use lab_import::{Findings, Source};
use lab_planner::Omission;
use lab_session::Start;
use lab_text::abridged_list;
use lab_world::preset::Preset;

pub use assumptions::Assumption;
pub(crate) use drives::{has_failed_media, is_retired, media_and_size};
pub(crate) use nodes::evicted_before;
pub(crate) use roles::root;
pub(crate) use values::is_same_host;

/// The name that is used if the files name no network.
pub(crate) const ASSUMED_NETWORK: &str = "Assumed network";
/// With a number, the name of a node that the lab needs and the files do not name.
pub(crate) const ASSUMED_NODE: &str = "ASSUMED-";
pub(crate) const ASSUMED_CLUSTER: &str = "The files describe no failover cluster. The lab assumes one, to show how these hosts and VMs would behave in it.";
pub(crate) const NO_CLUSTER: &str = "The files describe no cluster; add the output of Get-ClusterNode or the file of Get-ClusterInventory.ps1.";
const NO_USABLE_HOST: &str = "No host in the files has a name of up to 64 characters; shorten their names.";
pub(crate) const CLUSTER: &str = "Cluster";
pub(crate) const NODES: &str = "Nodes";
pub(crate) const NETWORKS: &str = "Networks";
pub(crate) const VOLUMES: &str = "Volumes";
pub(crate) const VMS: &str = "VMs";
/// The value of a VM's Volume if its files are on its host.
const LOCAL_DISK: &str = "Local disk";
/// The label of the volumes on which a VM has disks, but not its folder.
const OTHER_VOLUMES: &str = "Other volumes";
const DISK: &str = "Disk size";
pub(crate) const RESERVE: &str = "Memory reserve";
const LOCAL_DVD: &str = "Local DVD or ISO";
const CHECKPOINT: &str = "Checkpoint";
const PASS_THROUGH: &str = "Pass-through disks";
/// The choices for them.
const PASS_THROUGH_KINDS: [&str; 2] = ["Cluster disks", "Not in the cluster"];

/// Where a value comes from.
#[derive(Clone, Debug, PartialEq)]
pub enum Origin {
    /// A line of a file.
    Read(Source),
    /// The files do not say; this sentence gives the default and its reason.
    Assumed(String),
    /// The user changed it.
    Corrected,
}

/// One value that can be corrected.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// Cluster, Nodes, Networks, Volumes or VMs. With teams also Ports, LBFO teams, Virtual switches and Host adapters.
    pub section: &'static str,
    /// The name of what it belongs to.
    pub thing: String,
    /// Such as Memory.
    pub label: &'static str,
    /// As people write it: `64 GB`.
    pub value: String,
    /// Empty if it is typed. So are the owners and volumes of a very large cluster's VMs.
    pub choices: Vec<String>,
    pub origin: Origin,
    /// Conflicting values from other lines.
    pub others: Vec<(String, Source)>,
    /// For the few gaps that change the outcome, such as the witness.
    pub question: Option<String>,
    /// An assumed value is a made-up size. It lets the lab be built, but no answer of a plan may rest on it.
    pub(crate) is_size_needed: bool,
}

impl Entry {
    pub(crate) fn is_assumed(&self) -> bool {
        matches!(self.origin, Origin::Assumed(_))
    }

    pub(crate) fn is_unknown(&self) -> bool {
        self.is_size_needed && self.is_assumed()
    }
}

/// A cluster to be built.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Plan {
    /// The entries, grouped by the object that they belong to.
    pub entries: Vec<Entry>,
    /// What the lab cannot build, in sentences.
    pub left_out: Vec<String>,
    /// The hosts and VMs of the files that have no entries. `left_out` names them too.
    pub omitted: Vec<Omission>,
}

impl Plan {
    /// The plan for what the files say, even if they hold only events. It has no entries if they describe neither
    /// a cluster nor hosts with VMs.
    pub fn of(findings: &Findings) -> Plan {
        draft::plan(findings, Vec::new(), &evicted_before(findings, i64::MAX))
    }

    /// Changes an entry, or says in a sentence why not.
    pub fn correct(&mut self, entry: usize, value: &str) -> Result<(), String> {
        let old = self.entries.get(entry).ok_or("This value is no longer in the plan.")?;
        let value = values::validate(old, &self.choices(old), value)?;
        match old.label {
            "Preferred owners" | "Possible owners" => {
                check_names(&value, "node", &self.things(NODES), is_same_host)?
            }
            OTHER_VOLUMES => check_names(&value, "volume", &self.things(VOLUMES), str::eq_ignore_ascii_case)?,
            _ => (),
        }
        let entry = &mut self.entries[entry];
        entry.value = value;
        entry.origin = Origin::Corrected;
        Ok(())
    }

    /// The cluster as data, or `None` if the files describe none.
    pub fn design(&self) -> Option<Design> {
        (!self.entries.is_empty()).then(|| design::read_design(self))
    }

    /// Starts to build the lab.
    pub fn begin(&self) -> Building {
        match self.design() {
            Some(design) => design.begin(Start { preset: Preset::Imported, seed: 1 }),
            None if self.omitted.is_empty() => Building::refusing(NO_CLUSTER),
            None => Building::refusing(NO_USABLE_HOST),
        }
    }

    /// The names of the objects in a section.
    pub(crate) fn things(&self, section: &str) -> Vec<&str> {
        let entries = self.entries.iter().filter(|entry| entry.section == section);
        let mut names: Vec<&str> = entries.map(|entry| entry.thing.as_str()).collect();
        names.dedup();
        names
    }

    fn choices<'a>(&'a self, entry: &'a Entry) -> Vec<&'a str> {
        match (entry.section, entry.label) {
            (VMS, "Owner") => self.things(NODES),
            (VMS, "Volume") => [self.things(VOLUMES), vec![LOCAL_DISK]].concat(),
            _ => entry.choices.iter().map(String::as_str).collect(),
        }
    }
}

fn check_names(
    list: &str,
    kind: &str,
    known: &[&str],
    is_same: fn(&str, &str) -> bool,
) -> Result<(), String> {
    match values::split_list(list).find(|name| !known.iter().any(|it| is_same(it, name))) {
        Some(name) => Err(format!("There is no {kind} {name}; the {kind}s are {}.", abridged_list(known))),
        None => Ok(()),
    }
}
