//! Decides which files to believe. A validation report only fills gaps: it may be years old, it rounds the memory,
//! and it renumbers the networks.

use std::collections::BTreeSet;

use super::{Inventory, Kind, Reading, Row};

const ONLY_OWNERS: &str = "whether there are nodes that own no role: add the output of Get-ClusterNode";
const PROPOSED_NETWORKS: &str =
    "The networks come from a validation report; the cluster may have given them other names and roles.";

#[derive(Default)]
struct Known {
    /// The nodes of the files that list them all.
    nodes: BTreeSet<String>,
    /// The fields of nodes and hosts, each with its node.
    fields: BTreeSet<(String, String)>,
    has_networks: bool,
}

impl Inventory {
    /// Whether its nodes were found only inside other objects, so that the cluster may have more.
    pub fn has_only_owners(&self) -> bool {
        self.not_said.iter().any(|gap| gap == ONLY_OWNERS)
    }

    /// Takes each reading with the name of its file.
    pub(crate) fn from_readings(mut readings: Vec<(String, Reading)>) -> Self {
        let mut known = Known::default();
        let (mut reports, others): (Vec<_>, Vec<_>) =
            readings.iter_mut().partition(|file| file.1.is_validation);
        others.iter().for_each(|file| known.add(&file.1));
        // Windows puts the date into the name of a report, so the newest sorts last.
        reports.sort_by_cached_key(|(path, _)| {
            (path.rsplit(['/', '\\']).next().map(str::to_owned), path.clone())
        });
        for (_, report) in reports.into_iter().rev() {
            known.drop_other_nodes(report);
            known.drop_known_values(report);
            known.add(report);
        }
        let has_only_owners = known.nodes.is_empty() && readings.iter().any(|file| file.1.has_only_owners);
        let mut inventory = Self::merged(readings);
        inventory.not_said.extend(has_only_owners.then(|| ONLY_OWNERS.to_owned()));
        inventory
    }
}

impl Known {
    fn add(&mut self, reading: &Reading) {
        self.has_networks |= reading.has(Kind::Network);
        for row in reading.rows.iter().filter(|row| matches!(row.kind, Kind::Node | Kind::Host)) {
            let Some(node) = node_of(row) else { continue };
            self.fields.extend(row.fields.iter().map(|field| (field.name.clone(), node.clone())));
            // A node without a state may come from a line of a log, which need not name the others.
            if reading.is_validation || !reading.has_only_owners && row.field("state").is_some() {
                self.nodes.insert(node);
            }
        }
    }

    fn drop_other_nodes(&self, report: &mut Reading) {
        let is_other = |row: &Row| node_of(row).is_some_and(|node| !self.nodes.contains(&node));
        let nodes = || report.rows.iter().filter(|row| row.kind == Kind::Node);
        let others: BTreeSet<String> =
            nodes().filter(|row| is_other(row)).filter_map(|row| row.full_text("name")).collect();
        if self.nodes.is_empty() || others.is_empty() {
            return;
        }
        let names = Vec::from_iter(others).join(", ");
        if nodes().all(is_other) {
            let why = format!(
                "This report is about another cluster ({names:.200}) and was left out; import it by itself."
            );
            *report = Reading { unread: vec![why], ..Reading::default() };
        } else {
            report.rows.retain(|row| !is_other(row));
            report.unread.push(format!("Nodes that the other files do not list were left out ({names:.200}); check that this report is current."));
        }
    }

    fn drop_known_values(&self, report: &mut Reading) {
        report.rows.retain(|row| !self.has_networks || !matches!(row.kind, Kind::Network | Kind::Interface));
        for row in &mut report.rows {
            let Some(node) = node_of(row) else { continue };
            row.fields.retain(|field| {
                field.name == "name" || !self.fields.contains(&(field.name.clone(), node.clone()))
            });
        }
        if report.has(Kind::Network) {
            report.follows.push(PROPOSED_NETWORKS.to_owned());
        }
    }
}

fn node_of(row: &Row) -> Option<String> {
    let field = if matches!(row.kind, Kind::Node | Kind::Host) { "name" } else { "node" };
    row.full_text(field).map(|name| name.to_lowercase())
}
