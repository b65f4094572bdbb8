//! The entries for the pool, and for the drives of each node.

use std::collections::{BTreeMap, BTreeSet};

use lab_design::Batch;
use lab_import::Findings;
use lab_import::inventory::{Kind, Row};
use lab_units::Bytes;
use lab_world::spaces::Media;

use super::draft::{self, Draft, read_with, text};
use super::values::{is_same_host, parse_size, size_text, split_list};
use super::{Origin, Plan, VOLUMES, differences};

pub(super) const CAPACITY: &str = "Drives";
pub(super) const CACHE: &str = "Cache drives";

/// Reads `4 x 2 TB SSD, 8 x 6 TB HDD`.
pub(super) fn parse(text: &str) -> Option<Vec<Batch>> {
    let batch = |text: &str| {
        let (count, rest) = text.split_once(['x', '×'])?;
        let (size, media) = rest.trim().rsplit_once(' ')?;
        Some((
            count.trim().parse().ok().filter(|count| (1..=64).contains(count))?,
            parse_size(size).filter(|size| (Bytes::gib(4)..=Bytes::gib(256 * 1_024)).contains(size))?,
            Media::ALL.into_iter().find(|it| it.name().eq_ignore_ascii_case(media))?,
        ))
    };
    split_list(text).map(batch).collect()
}

pub(crate) fn is_retired(drive: &Row) -> bool {
    drive.text("usage") == "Retired"
}

pub(crate) fn has_failed_media(drive: &Row) -> bool {
    text(drive, "status").contains("Failed Media")
}

/// The size is in GiB.
pub(crate) fn media_and_size(drive: &Row) -> Option<(Media, u64)> {
    let media = match (drive.text("bus"), drive.text("media")) {
        ("NVMe" | "17", _) | (_, "SCM") => Media::Nvme,
        (_, "SSD") => Media::Ssd,
        _ => Media::Hdd,
    };
    Some((media, text(drive, "sizeBytes").parse::<u64>().ok()?.div_ceil(1 << 30)))
}

/// A retired drive no longer shows its use, so that of the drives like it is assumed.
fn is_cache(drive: &Row, all: &[&Row]) -> bool {
    let alike = || all.iter().find(|it| !is_retired(it) && media_and_size(it) == media_and_size(drive));
    let known = if is_retired(drive) { alike().copied() } else { Some(drive) };
    known.is_some_and(|it| it.text("usage") == "Journal")
}

impl Plan {
    /// With these retired drives too, except in a node whose drives the user has corrected.
    pub(crate) fn with_drives<'a>(
        &self,
        findings: &'a Findings,
        restored: Vec<&'a Row>,
        evicted: &[&str],
    ) -> Plan {
        let (mut plan, full) = (self.clone(), draft::plan(findings, restored, evicted));
        for new in full.entries.into_iter().filter(|it| [CAPACITY, CACHE].contains(&it.label)) {
            let old = plan.entries.iter_mut().find(|it| it.thing == new.thing && it.label == new.label);
            if let Some(old) = old.filter(|it| it.origin != Origin::Corrected) {
                *old = new;
            }
        }
        plan
    }
}

/// The share of each of so many nodes. A kind of which there are fewer drives than nodes is taken for a boot disk.
fn drives_per_node(drives: &[&Row], nodes: usize) -> String {
    let mut counts = BTreeMap::<_, usize>::new();
    for kind in drives.iter().filter_map(|it| media_and_size(it)) {
        *counts.entry(kind).or_default() += 1;
    }
    counts.retain(|_, count| *count >= nodes);
    let batches = counts
        .iter()
        .map(|((media, size), count)| format!("{} x {size} GB {}", count.div_ceil(nodes), media.name()));
    batches.collect::<Vec<_>>().join(", ")
}

impl<'a> Draft<'a> {
    pub(super) fn has_spaces(&self) -> bool {
        self.findings.inventory.storage_spaces_direct().is_some()
    }

    pub(super) fn add_pool(&mut self) {
        let pool = self.rows(Kind::Pool).first().copied();
        let word = |it: &str| {
            Some(
                match it {
                    "StorageScaleUnit" | "3" => "Nodes",
                    "StorageRack" | "5" => "Racks",
                    other => other,
                }
                .to_owned(),
            )
        };
        self.add(
            "Fault domains",
            read_with(pool, "faultDomain", &word),
            &["Nodes", "Racks"],
            "Nodes",
            "most pools keep their copies apart by node",
        );
        self.note_pool_differences();
    }

    fn note_pool_differences(&mut self) {
        if self.rows(Kind::Pool).len() > 1 {
            self.leave_out(differences::SEVERAL_POOLS.into());
        }
        if self.rows(Kind::Drive).iter().any(|it| is_retired(it)) {
            self.leave_out("The lab leaves out retired drives. A replay begins with those that failed in its incident or later.".into());
        }
        if self.pooled_drives().iter().any(|it| it.field("usage").is_none()) {
            self.leave_out("The lab treats drives without a Usage as capacity, not as cache.".into());
        }
        if self.findings.inventory.rows.iter().any(|row| !matches!(row.text("health"), "" | "Healthy")) {
            self.leave_out(differences::UNHEALTHY_POOL.into());
        }
        if self.pooled_drives().iter().any(|it| !matches!(it.text("media"), "HDD" | "SSD" | "SCM")) {
            self.leave_out("The lab treats drives without a media type as HDDs.".into());
        }
    }

    /// The drives show how many nodes there are at least.
    pub(super) fn add_nodes_of_drives(&mut self, names: &mut Vec<String>) {
        for number in 1..=self.node_numbers().len().min(16).saturating_sub(names.len()) {
            self.leave_out("The files have no list of nodes, so the lab counts them by the drives' numbers; add the output of Get-ClusterNode.".into());
            names.push(format!("{}{number}", super::ASSUMED_NODE));
        }
    }

    fn node_numbers(&self) -> BTreeSet<u32> {
        self.pooled_drives().iter().filter_map(|it| it.node_number_of_drive()).collect()
    }

    /// Assumed: the drives are numbered in the order of the nodes. `None` unless each node has a number.
    fn number_of(&self, node: &str, nodes: &[&str]) -> Option<u32> {
        let numbers = Some(self.node_numbers()).filter(|it| it.len() == nodes.len())?;
        numbers.into_iter().nth(nodes.iter().position(|it| *it == node)?)
    }

    pub(super) fn add_drives(&mut self, node: &str, nodes: &[&str]) {
        let number = self.number_of(node, nodes);
        let pooled = self.pooled_drives();
        let (cache, capacity): (Vec<&Row>, Vec<_>) = pooled.iter().partition(|it| is_cache(it, &pooled));
        for (label, mut all) in [(CAPACITY, capacity), (CACHE, cache)] {
            let own: Vec<_> = all.iter().copied().filter(|it| is_same_host(it.text("node"), node)).collect();
            let read = read_with(own.first().copied(), "node", &|_| Some(drives_per_node(&own, 1)));
            let (guess, why) = if number.is_some() {
                all.retain(|it| it.node_number_of_drive() == number);
                (drives_per_node(&all, 1), "the drives' numbers are matched to the nodes in order")
            } else {
                (
                    drives_per_node(&all, nodes.len()),
                    "the listed drives are spread evenly over the nodes, rounded up",
                )
            };
            if parse(&guess).is_some_and(|it| !it.is_empty()) {
                self.add(label, read, &[], &guess, why);
            } else if label == CAPACITY {
                let ample = format!("4 x {} SSD", size_text(self.ample_drive(nodes.len())));
                self.add(label, read, &[], &ample, "each node gets four SSDs with room for the volumes");
            } else {
                self.add_if_known(label, read, &[]);
            }
        }
    }

    /// The lab has maintenance mode only for all drives of a node.
    pub(super) fn add_maintenance(&mut self, node: &str) {
        let mut own = self.pooled_drives();
        own.retain(|it| is_same_host(it.text("node"), node) && it.field("status").is_some());
        if own.is_empty() && self.row(Kind::Node, node).is_some_and(|it| it.text("state") == "Paused") {
            self.leave_out(differences::UNKNOWN_MAINTENANCE.into());
        }
        if own.iter().all(|it| text(it, "status").contains("In Maintenance Mode")) {
            let read = read_with(own.first().copied(), "status", &|_| Some("Yes".into()));
            self.add_if_known("Drives in maintenance", read, &["Yes", "No"]);
        }
    }

    /// Get-PhysicalDisk also lists the boot disk, which has a low number.
    fn pooled_drives(&self) -> Vec<&'a Row> {
        let mut all = self.rows(Kind::Drive);
        let are_numbered = all.iter().any(|it| it.node_number_of_drive().is_some());
        let is_local =
            |it: &Row| are_numbered && it.field("number").is_some() && it.node_number_of_drive().is_none();
        let is_gone = |it: &Row| is_retired(it) && !self.restored.contains(&it);
        all.retain(|it| text(it, "canPool") != "1" && !is_gone(it) && !is_local(it));
        all
    }

    /// Four of them in each node hold four copies, within the limit of 2016 (facts: s2d D3).
    fn ample_drive(&self, nodes: usize) -> Bytes {
        let sizes = self.plan.entries.iter().filter(|it| (it.section, it.label) == (VOLUMES, "Size"));
        let all: Bytes = sizes.filter_map(|it| parse_size(&it.value)).sum();
        Bytes::gib(((all.0 >> 30) / nodes as u64 + 64).next_multiple_of(1_024).min(25 * 1_024))
    }
}
