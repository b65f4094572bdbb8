//! The tables at the head of a cluster.log, from 2016 on.
//!
//! The titles, and which columns hold the ids of other rows, are those of Microsoft's ClusterHiveReaderFromClusterLog
//! 1.3. No source shows the values. So a state is read only if it is a known word or, in the tables of networks and
//! interfaces, a number of the cluster API.

use std::collections::{BTreeMap, BTreeSet};

use super::LINE_BYTES_MAX;
use crate::Source;
use crate::inventory::{Datum, Field, Kind, Row};

/// The largest cluster has 8,000 VMs, each with a group and two resources.
const ROWS_MAX: usize = 30_000;
/// The titles that are read, in lower case and without `_`, and the property that each stands for.
const COLUMNS: [(&str, &str); 21] = [
    ("name objectname", "Name"),
    ("id objectid", "Id"),
    ("nodenumber", "NodeId"),
    ("state", "State"),
    ("paused", "Paused"),
    ("nodeweight", "NodeWeight"),
    ("dynamicweight", "DynamicWeight"),
    ("pownernode ownernode nodeid", "Node"),
    ("preferredowners", "PreferredOwners"),
    ("grouptype resourcetype", "Type"),
    ("iscore", "IsCoreGroup"),
    ("priority", "Priority"),
    ("autofailbacktype", "AutoFailbackType"),
    ("ownergroup", "Group"),
    ("resources resourceid", "Resources"),
    ("role", "Role"),
    ("metric", "Metric"),
    ("address", "Address"),
    ("addressmask", "AddressMask"),
    ("prefixlist", "Subnet"),
    ("networkid", "Network"),
];

#[derive(Default)]
pub(super) struct Tables {
    /// Of the table that is being read.
    kind: Option<Kind>,
    /// For each column its property, if it is read.
    columns: Vec<Option<&'static str>>,
    entries: Vec<Entry>,
    /// Rows beyond the limit, and rows that do not fit their titles.
    pub(super) dropped: usize,
}

/// A row that still refers to others by their ids.
#[derive(Clone)]
struct Entry {
    kind: Kind,
    values: BTreeMap<&'static str, String>,
    source: Source,
}

/// Finds an entry by its id or name, and a group also by the id of one of its resources.
struct Index<'a>(BTreeMap<(Kind, String), &'a Entry>);

impl Tables {
    pub(super) fn on_section(&mut self, name: &str) {
        self.columns.clear();
        self.kind = match name {
            "Nodes" => Some(Kind::Node),
            "Groups" => Some(Kind::Group),
            "Resources" => Some(Kind::Resource),
            "Networks" => Some(Kind::Network),
            "Network Interfaces" => Some(Kind::Interface),
            "Volumes" => Some(Kind::Volume),
            _ => None,
        };
    }

    /// A line of a section, before its first line with a time.
    pub(super) fn on_line(&mut self, text: &str, source: &Source) {
        let Some(kind) = self.kind else { return };
        let reader =
            csv::ReaderBuilder::new().has_headers(false).trim(csv::Trim::All).from_reader(text.as_bytes());
        let Some(Ok(cells)) = reader.into_records().next() else { return };
        // A long line arrives cut, give or take a letter.
        let is_cut = text.len() + 4 > LINE_BYTES_MAX && cells.len() <= self.columns.len();
        if self.columns.is_empty() {
            self.columns = cells.iter().map(property).collect();
        } else if cells.len() != self.columns.len() && !is_cut || self.entries.len() == ROWS_MAX {
            // A comma in a name or a description shifts every later value.
            self.dropped += 1;
        } else {
            let mut values = BTreeMap::new();
            for (column, cell) in self.columns.iter().zip(&cells).take(cells.len() - usize::from(is_cut)) {
                // Some titles occur twice.
                if let Some(property) = column.filter(|_| !cell.is_empty()) {
                    values.entry(property).or_insert_with(|| cell.to_owned());
                }
            }
            self.entries.push(Entry { kind, values, source: source.clone() });
        }
    }

    pub(super) fn finish(self) -> Vec<Row> {
        let index = Index::of(&self.entries);
        // As in PowerShell, a shared volume stands for its disk and for the hidden group around that.
        let disks = self.entries.iter().filter_map(|entry| index.disk_of(entry));
        let parts = disks.flat_map(|disk| [Some(disk), index.group_of(disk)]).flatten();
        let hidden: BTreeSet<(Kind, &str)> = parts.map(|part| (part.kind, part.get("Name"))).collect();
        let shown = self.entries.iter().filter(|entry| !hidden.contains(&(entry.kind, entry.get("Name"))));
        shown.filter_map(|entry| index.resolved(entry).into_row()).collect()
    }
}

impl<'a> Index<'a> {
    fn of(entries: &'a [Entry]) -> Self {
        let mut index = BTreeMap::new();
        for entry in entries {
            let own = ["Name", "Id", "NodeId"].map(|property| entry.get(property));
            let ids = own.into_iter().chain(ids(entry.get("Resources"))).filter(|id| !id.is_empty());
            index.extend(ids.map(|id| ((entry.kind, key(id)), entry)));
        }
        Self(index)
    }

    fn find(&self, kind: Kind, id: &str) -> Option<&'a Entry> {
        self.0.get(&(kind, key(id))).copied()
    }

    fn group_of(&self, resource: &Entry) -> Option<&'a Entry> {
        ["Group", "Id"].iter().find_map(|property| self.find(Kind::Group, resource.get(property)))
    }

    fn disk_of(&self, volume: &Entry) -> Option<&'a Entry> {
        self.find(Kind::Resource, volume.get("Resources")).filter(|_| volume.kind == Kind::Volume)
    }

    /// With names in place of ids. An id that no table explains is left out.
    fn resolved(&self, entry: &Entry) -> Entry {
        let name = |kind, id: &str| self.find(kind, id).map(|found| found.get("Name"));
        let mut new = entry.clone();
        if let Some(disk) = self.disk_of(entry) {
            new.set("Name", Some(disk.get("Name")));
            new.set("State", Some(disk.get("State")));
            new.set("Node", self.group_of(disk).map(|group| group.get("Node")));
        }
        new.set("Node", name(Kind::Node, new.get("Node")));
        new.set("Network", name(Kind::Network, entry.get("Network")));
        new.set("Group", self.group_of(entry).map(|group| group.get("Name")));
        let owners: Option<Vec<&str>> =
            ids(entry.get("PreferredOwners")).map(|id| name(Kind::Node, id)).collect();
        new.set("PreferredOwners", owners.map(|owners| owners.join(",")).as_deref());
        new
    }
}

impl Entry {
    fn get(&self, property: &str) -> &str {
        self.values.get(property).map_or("", String::as_str)
    }

    fn set(&mut self, property: &'static str, value: Option<&str>) {
        self.values.insert(property, value.unwrap_or_default().to_owned());
    }

    fn into_row(mut self) -> Option<Row> {
        // The service has more states for these than its API has, so their numbers may differ.
        if !matches!(self.kind, Kind::Network | Kind::Interface) && self.get("State").parse::<i64>().is_ok() {
            self.set("State", None);
        }
        if self.get("Paused").eq_ignore_ascii_case("true") && self.get("State").eq_ignore_ascii_case("up") {
            self.set("State", Some("Paused"));
        }
        if !self.get("AddressMask").is_empty() {
            self.set("Subnet", None);
        }
        if !self.get("Path").contains(":\\") {
            self.set("Path", None);
        }
        let values = self.values.iter().map(|(property, value)| (*property, value.as_str()));
        Some(Row::of_known_values(self.kind, values, &self.source)).filter(|row| row.field("name").is_some())
    }
}

fn property(title: &str) -> Option<&'static str> {
    let title = title.to_lowercase().replace(['_', ' '], "");
    let column = COLUMNS.iter().find(|(titles, _)| titles.split(' ').any(|known| known == title));
    column.map(|column| column.1).or(title.ends_with("friendlyname").then_some("Path"))
}

fn ids(list: &str) -> impl Iterator<Item = &str> {
    list.split([' ', '(', ')']).filter(|id| !id.is_empty())
}

fn key(id: &str) -> String {
    id.trim_matches(['{', '}']).to_lowercase()
}

pub(super) fn field(name: &str, value: Datum, source: &Source) -> Field {
    Field { name: name.to_owned(), value, is_cut: false, source: source.clone(), others: Vec::new() }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    const HEAD: &str = r"[=== Resources ===]
ObjectId,ObjectName,resourceType,_state,OwnerGroup,_state,lastStateChangeTime,
r-1,Virtual Machine web,Virtual Machine,Failed,g-1,2,2025/03/04-13:05:07.000,
r-2,Disk 1,Physical Disk,Online,,2,2,

[=== Groups ===]
ObjectId,ObjectName,resources,_groupType,_pOwnerNode,_state,_preferredOwners,_priority,
g-1,web,r-1 ,111,2,Failed,2 1 ,3000,
g-2,g-2,r-2 ,4,1,Online,,2000,
g-3,odd,,Odd,7,2,7 1,1000,
g-4,one, two,,111,1,Online,,1000,

[=== Nodes ===]
Name,Id,state,paused,NodeNumber,
N1,1,Up,true,1,
N2,2,Odd,false,2,

[=== Networks ===]
Name,Id,role,ignore,PrefixList,state,metric,
CSV,n-1,1,false,10.1.0.0/24,3,100,

[=== Network Interfaces ===]
Name,NodeId,NetworkId,Address,STATE,
N2 - a,2,{N-1},10.1.0.2,1,

[=== Volumes ===]
_friendlyName,ResourceId,
C:\ClusterStorage\Volume1,r-2,
";

    #[test]
    fn log_tables_resolve_ids_to_names_and_omit_doubtful_values() {
        let mut reader = crate::Reader::default();
        reader.feed(HEAD.as_bytes());
        let findings = reader.finish();
        let answer = findings.json();
        let inventory = json!({
            "nodes": [{ "name": "N1", "id": 1, "state": "Paused" }, { "name": "N2", "id": 2 }],
            "groups": [
                { "name": "web", "owner": "N2", "state": "Failed", "type": "VirtualMachine", "priority": 3000 },
                { "name": "odd", "priority": 1000 },
            ],
            "resources": [{ "name": "Virtual Machine web", "state": "Failed", "group": "web", "type": "Virtual Machine" }],
            "volumes": [{ "name": "Disk 1", "owner": "N1", "state": "Online", "path": r"C:\ClusterStorage\Volume1" }],
            "networks": [{ "name": "CSV", "state": "Up", "role": "Cluster", "metric": 100, "subnet": "10.1.0.0/24" }],
        });
        assert_eq!(answer["inventory"], inventory);
        assert_eq!(answer["details"]["groups"], json!([{ "name": "web", "preferredOwners": ["N2", "N1"] }]));
        let adapter = json!({ "name": "N2 - a", "node": "N2", "network": "CSV", "address": "10.1.0.2", "state": "Failed" });
        assert_eq!(answer["details"]["interfaces"], json!([adapter]));
        assert_eq!(findings.inventory.rows[0].fields[0].source.line, 3);
        assert!(answer["reads"]["leftOut"].to_string().contains("rows of its tables"));
    }
}
