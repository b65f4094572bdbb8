//! The choice among the clusters of one export. RVTools lists the hosts and VMs of a whole vCenter, each with its cluster.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use lab_text::abridged_list;

use super::fields::TEMPLATE;
use super::record::Record;
use super::rvtools::HOST_DOMAIN;
use super::{Inventory, Kind, Reading};
use crate::Findings;

/// The name under which standalone hosts and their VMs are listed.
const NO_CLUSTER: &str = "(no cluster)";

/// A cluster that can be imported by itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterChoice {
    pub name: String,
    pub hosts: usize,
    /// Including those that are off, but no templates.
    pub vms: usize,
}

/// The clusters that the files list.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Clusters {
    choices: Vec<ClusterChoice>,
    chosen: Option<String>,
    /// The rows of all files, if there are several clusters. They are not merged, because the hosts of two clusters may
    /// have the same short name.
    readings: Vec<(String, Reading)>,
}

/// The cluster that some rows of a file belong to.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Membership {
    pub(super) rows: Range<usize>,
    datacenter: String,
    cluster: String,
}

impl Membership {
    /// `None` unless the record is a host, a VM or an adapter with a column for its cluster.
    pub(super) fn of(record: &Record, kind: Option<Kind>, first_row: usize) -> Option<Self> {
        (matches!(kind?, Kind::Host | Kind::Vm | Kind::Adapter) && record.has("cluster")).then(|| Self {
            rows: first_row..first_row,
            datacenter: record.text("datacenter").to_owned(),
            cluster: record.get("cluster").map_or(NO_CLUSTER, |cell| &cell.text).to_owned(),
        })
    }
}

impl Clusters {
    pub(crate) fn of(readings: &mut [(String, Reading)]) -> Self {
        unify_spellings(readings);
        qualify_namesakes(readings);
        let mut members = BTreeMap::<&str, (BTreeSet<_>, BTreeSet<_>)>::new();
        for (_, reading) in &*readings {
            for membership in &reading.memberships {
                for row in
                    reading.rows[membership.rows.clone()].iter().filter(|it| it.field(TEMPLATE).is_none())
                {
                    let (hosts, vms) = members.entry(&membership.cluster).or_default();
                    let host = row.text(if row.kind == Kind::Host { "name" } else { "host" });
                    let place = (host.to_lowercase(), row.text(HOST_DOMAIN));
                    hosts.extend((!host.is_empty()).then(|| place.clone()));
                    vms.extend((row.kind == Kind::Vm).then(|| (row.text("name"), row.text("vmId"), place)));
                }
            }
        }
        let choice = |(name, (hosts, vms)): (&str, (BTreeSet<_>, BTreeSet<_>))| ClusterChoice {
            name: name.to_owned(),
            hosts: hosts.len(),
            vms: vms.len(),
        };
        let mut choices: Vec<ClusterChoice> = members.into_iter().map(choice).collect();
        choices.sort_by_key(|it| it.name == NO_CLUSTER);
        let readings = if choices.len() > 1 { readings.to_vec() } else { Vec::new() };
        let chosen = choices.first().filter(|_| choices.len() == 1).map(|it| it.name.clone());
        Self { choices, chosen, readings }
    }
}

/// Names that differ only in letter case get the first spelling, as in the inventory.
fn unify_spellings(readings: &mut [(String, Reading)]) {
    let mut spellings = BTreeMap::new();
    for it in readings.iter_mut().flat_map(|(_, reading)| &mut reading.memberships) {
        it.cluster = spellings.entry(it.cluster.to_lowercase()).or_insert_with(|| it.cluster.clone()).clone();
    }
}

/// A cluster's name is unique only within its datacenter, so a repeated name becomes `Datacenter/Cluster`.
fn qualify_namesakes(readings: &mut [(String, Reading)]) {
    let mut datacenters = BTreeMap::<String, BTreeSet<String>>::new();
    let all = readings.iter().flat_map(|(_, reading)| &reading.memberships);
    for it in all.filter(|it| !it.datacenter.is_empty() && it.cluster != NO_CLUSTER) {
        datacenters.entry(it.cluster.clone()).or_default().insert(it.datacenter.clone());
    }
    for it in readings.iter_mut().flat_map(|(_, reading)| &mut reading.memberships) {
        if datacenters.get(&it.cluster).is_some_and(|all| all.len() > 1) {
            it.cluster = format!("{}/{}", it.datacenter, it.cluster);
        }
    }
}

impl Findings {
    /// The clusters of an export such as that of RVTools. The inventory mixes them until one is chosen. The files of a
    /// failover cluster offer no choice, because most of their rows name no cluster.
    pub fn clusters(&self) -> &[ClusterChoice] {
        if self.describes_cluster() { &[] } else { &self.clusters.choices }
    }

    /// The name of the chosen cluster, or of the only one.
    pub fn chosen_cluster(&self) -> Option<&str> {
        self.clusters.chosen.as_deref().filter(|name| *name != NO_CLUSTER && !self.describes_cluster())
    }

    /// Leaves the other clusters out of the inventory. A later call replaces the choice.
    ///
    /// # Errors
    /// A sentence that lists the clusters, if none has this name.
    pub fn choose_cluster(&mut self, name: &str) -> Result<(), String> {
        let names = || self.clusters().iter().map(|it| it.name.as_str());
        let chosen = names().find(|it| it.to_lowercase() == name.trim().to_lowercase());
        let chosen = chosen.ok_or_else(|| match self.clusters() {
            [] => "The files do not list clusters to choose from.".to_owned(),
            _ => format!("The files have no cluster named '{name}'; choose from {}.", abridged_list(names())),
        })?;
        let chosen = chosen.to_owned();
        if self.clusters().len() > 1 {
            let readings = self.clusters.readings.iter();
            let own = readings.map(|(file, reading)| (file.clone(), reading.of_cluster(&chosen)));
            self.inventory = Inventory::from_readings(own.collect());
        }
        self.clusters.chosen = Some(chosen);
        Ok(())
    }
}

impl Reading {
    /// Rows that name no cluster are kept.
    fn of_cluster(&self, name: &str) -> Self {
        let mut is_kept = vec![true; self.rows.len()];
        for other in self.memberships.iter().filter(|it| it.cluster != name) {
            is_kept[other.rows.clone()].fill(false);
        }
        let (mut own, mut is_kept) = (self.clone(), is_kept.into_iter());
        own.rows.retain(|_| is_kept.next() == Some(true));
        own.memberships.clear();
        own
    }
}
