//! Nested objects, from JSON or Clixml, as flat records.

use std::borrow::Cow;

use super::{ParsedFile, inline, nested};
use crate::inventory::record::{Cell, Record, is_one_of, key};
use crate::inventory::{kinds, networking};

/// Useful data is never nested more deeply.
pub(super) const DEPTH_MAX: usize = 12;

/// A value, a list or an object.
#[derive(Clone, Default)]
pub(super) struct Tree<'a> {
    /// The name of the property that holds it.
    pub(super) name: Cow<'a, str>,
    pub(super) type_hint: String,
    pub(super) text: Cow<'a, str>,
    pub(super) members: Vec<Self>,
    pub(super) properties: Vec<Self>,
    pub(super) at: usize,
}

impl Tree<'_> {
    /// Frees each part once it is read, so that a large file is not held twice.
    pub(super) fn flatten(mut self, form: &'static str, hint: &str, parsed: &mut ParsedFile) {
        if self.is_foreign() {
            return;
        }
        if let Some(cells) = self.formatted_list() {
            return parsed.add(form, Record { hint: hint.to_owned(), cells });
        }
        self.take_list().into_iter().for_each(|member| member.flatten(form, hint, parsed));
        let is_typed = !self.type_hint.is_empty()
            && !is_one_of(&self.type_hint, "pscustomobject hashtable ordereddictionary");
        let mut record =
            Record { hint: if is_typed { &self.type_hint } else { hint }.to_owned(), cells: Vec::new() };
        self.cells(&mut record.cells, parsed);
        // A script's own object may have a name, and the results of several commands beside it.
        let is_bundle = !is_typed && record.has("quorum") && record.has("node nodes");
        let has_identity = !is_bundle && record.has("name vmname quorumtype quorumresource ownernodes");
        if is_bundle {
            record.hint = "cluster".to_owned();
            record.cells.retain(|cell| !is_one_of(&cell.title, "node group resource network"));
        }
        if record.cells.is_empty()
            && !self.text.is_empty()
            && is_one_of(hint, "cluster clustername nodes clusternodes")
        {
            record = Record { hint: hint.replace("name", ""), cells: inline::cells(&self.text, self.at) };
            if record.cells.is_empty() && self.text.contains(char::is_alphabetic) {
                record.cells.push(Cell::titled("name").with(&self.text, self.at));
            }
        } else if record.cells.is_empty() {
            // ConvertTo-Json writes deeply nested objects as text.
            record.cells = inline::cells(&self.text, self.at);
        } else if record.has("nodes clusternodes")
            && record.has("name")
            && !record.has("state")
            && hint.is_empty()
        {
            record.hint = "cluster".to_owned();
        }
        // Whatever its properties resemble, such an object is no node.
        if networking::is_class(&self.type_hint) && networking::kind(&record).is_none() {
            return;
        }
        self.properties
            .retain(|property| property.name != "value" && (!has_identity || property.may_hold_parts()));
        let is_known =
            has_identity && !self.properties.iter().all(Self::is_flat) && kinds::kind(&record).is_some();
        parsed.add(form, record);
        for property in self.properties {
            let name = key(&property.name);
            if !has_identity || holds_parts(&name) {
                property.flatten(form, &name, parsed);
            } else if is_known {
                property.add_as_nested(parsed);
            }
        }
    }

    /// PowerShell writes a list of one node as its bare name.
    fn may_hold_parts(&self) -> bool {
        !self.properties.is_empty()
            || !self.members.is_empty()
            || self.text.starts_with("@{")
            || self.name.as_bytes().last_chunk::<5>().is_some_and(|end| end.eq_ignore_ascii_case(b"nodes"))
    }

    fn is_flat(&self) -> bool {
        self.properties.is_empty() && self.members.iter().all(Self::is_flat)
    }

    fn add_as_nested(&self, parsed: &mut ParsedFile) {
        let objects = if self.list().is_empty() { std::slice::from_ref(self) } else { self.list() };
        for object in objects.iter().filter(|object| !object.properties.is_empty()) {
            let Some(hint) = nested::hint(&key(&self.name)) else { return };
            let mut record = Record { hint: hint.to_owned(), cells: Vec::new() };
            object.cells(&mut record.cells, parsed);
            parsed.add_nested(record);
        }
    }

    /// Diagnostic packages hold services, adapters and disks, whose properties can resemble those of a cluster.
    fn is_foreign(&self) -> bool {
        let has = |words: &[&str]| words.iter().any(|word| self.type_hint.contains(word));
        has(&["msft", "win32"]) && !has(&["mscluster", "win32processor", "win32operatingsystem"]) && !networking::is_class(&self.type_hint)
            // Marks the resources of Azure and Kubernetes.
            || self.property("apiVersion").is_some()
            || is_one_of(&self.type_hint, "process servicecontroller feature eventlogrecord")
    }

    /// What `Format-List | Export-Clixml` makes of an object. Microsoft's TSS saves the cluster's settings so.
    fn formatted_list(&self) -> Option<Vec<Cell>> {
        let cell = |field: &Self| {
            let value = field.property("formatPropertyField")?.property("propertyValue")?;
            Some(Cell::titled(&field.property("propertyName")?.text).with(&value.text, value.at))
        };
        Some(self.property("listViewFieldList")?.members.iter().filter_map(cell).collect())
    }

    /// Its text when it is the value of another object's property.
    pub(super) fn as_text(&self) -> Cow<'_, str> {
        if let Some(ticks) = self.property("Ticks").and_then(|ticks| ticks.text.parse::<f64>().ok()) {
            return format!("PT{}S", ticks / 1e7).into();
        }
        match ["Name", "Value", "value"].iter().find_map(|name| self.property(name)) {
            Some(inner) => inner.as_text(),
            None if self.members.is_empty() => Cow::Borrowed(&self.text),
            None => self.members.iter().map(Self::as_text).collect::<Vec<_>>().join(", ").into(),
        }
    }

    fn cells(&self, cells: &mut Vec<Cell>, parsed: &mut ParsedFile) {
        cells.reserve_exact(self.properties.len());
        for property in &self.properties {
            let members = property
                .list()
                .iter()
                .map(Self::as_text)
                .filter(|name| !name.is_empty())
                .map(Cow::into_owned)
                .collect();
            cells.push(Cell {
                members,
                ..parsed.titled(&property.name).with(&property.as_text(), property.at)
            });
        }
        cells.extend(self.paths_of("HardDrives", "DiskPaths"));
        cells.extend(self.paths_of("DVDDrives", "DvdPaths"));
        for name in ["Name", "VMName"] {
            let value = self.property("ParentAdapter").and_then(|parent| parent.property(name));
            cells.extend(value.map(|it| Cell::titled(&format!("Parent{name}")).with(&it.text, it.at)));
        }
        let parts = ["SharedVolumeInfo", "Partition", "VlanSetting", "IsolationSetting", "BandwidthSetting"];
        for part in parts.iter().filter_map(|name| self.property(name)) {
            let part = part.list().first().unwrap_or(part);
            part.cells(cells, parsed);
            cells.extend(inline::cells(&part.text, part.at));
        }
    }

    /// A whole VM holds its drives as objects.
    fn paths_of(&self, drives: &str, title: &str) -> Option<Cell> {
        let paths: Vec<&Self> =
            self.property(drives)?.list().iter().filter_map(|drive| drive.property("Path")).collect();
        let members: Vec<String> =
            paths.iter().map(|path| path.text.to_string()).filter(|path| !path.is_empty()).collect();
        let cell = Cell::titled(title).with(&members.join(", "), paths.first()?.at);
        Some(Cell { members, ..cell })
    }

    /// Windows PowerShell may wrap a list as `{"value": […], "Count": 3}`.
    fn list(&self) -> &[Self] {
        &self.property("value").unwrap_or(self).members
    }

    fn take_list(&mut self) -> Vec<Self> {
        let wrapped = self.properties.iter_mut().find(|property| property.name == "value");
        std::mem::take(wrapped.map_or(&mut self.members, |list| &mut list.members))
    }

    fn property(&self, name: &str) -> Option<&Self> {
        self.properties.iter().find(|property| property.name == name)
    }
}

/// Whether a property with this name lists parts of the cluster. Scripts often name it after the cmdlet.
fn holds_parts(name: &str) -> bool {
    let lists =
        "nodes hosts groups roles resources networks volumes sharedvolumes vms virtualmachines quorum";
    let nouns = "object node group resource network networkinterface sharedvolume quorum";
    is_one_of(name, lists)
        || name.strip_prefix("cluster").is_some_and(|noun| is_one_of(noun.trim_end_matches('s'), nouns))
}
