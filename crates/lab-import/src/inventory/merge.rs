//! The rows of all files as one inventory.

use std::collections::BTreeMap;

use super::fields::{CUMULATIVE, OWNER_LIST, SKIPPED, TEMPLATE};
use super::record::is_one_of;
use super::rvtools::{HOST_DOMAIN, tell_hosts_apart};
use super::{Datum, Field, Inventory, Kind, Reading, Row, conclusions, networking, owner_lists, roles};

/// The limit on conflicting values per field. More would tell the user nothing new.
const OTHERS_MAX: usize = 16;
/// The limit on a list to which each line adds. A VM has at most 256 SCSI disks and four IDE disks.
const MEMBERS_MAX: usize = 260;

impl Inventory {
    /// If files disagree, the first by name wins, so the order in which the user added them does not matter.
    pub(crate) fn merged(mut readings: Vec<(String, Reading)>) -> Self {
        readings.sort_by(|one, other| one.0.cmp(&other.0));
        tell_hosts_apart(&mut readings);
        let (mut inventory, mut rows, mut named) = (Self::default(), Rows::default(), Vec::new());
        let mut lists = Vec::new();
        for (name, mut reading) in readings {
            lists.extend(reading.rows.extract_if(.., |row| row.field(OWNER_LIST).is_some()));
            let templates = reading.rows.extract_if(.., |row| row.field(TEMPLATE).is_some());
            inventory.templates.extend(templates.map(|row| row.text("name").to_owned()));
            reading.unread.extend(reading.rows.iter_mut().flat_map(take_skipped));
            inventory.has_vmware_vms |=
                reading.rows.iter().any(|it| it.kind == Kind::Vm && it.field(HOST_DOMAIN).is_some());
            rows.add_file(reading.rows);
            named.extend(reading.named);
            inventory.follows.extend(reading.follows);
            inventory.unread.extend(reading.unread.iter().map(|why| format!("{name}: {why}")));
        }
        named.retain(|role| {
            !rows.indices.contains_key(&(Kind::Group, lower_case(role, "name").unwrap_or_default()))
        });
        rows.add_file(named);
        let has_roles = rows.rows.iter().any(|row| row.kind == Kind::Group && row.field("state").is_some());
        for list in &mut lists {
            let name = list.text("name").to_lowercase();
            owner_lists::assign(list, has_roles, |kind| rows.indices.contains_key(&(kind, name.clone())));
        }
        rows.add_file(lists);
        inventory.rows = rows.rows;
        inventory.follows.extend(conclusions::follows(&inventory));
        inventory.unread.extend(inventory.wirings_cut_short());
        inventory.not_said = conclusions::not_said(&inventory);
        inventory
    }
}

#[derive(Default)]
struct Rows {
    rows: Vec<Row>,
    indices: BTreeMap<(Kind, String), usize>,
}

impl Rows {
    fn add_file(&mut self, rows: Vec<Row>) {
        let (mut repeats, mut hosts) = (BTreeMap::new(), BTreeMap::new());
        for mut row in rows {
            let identity = match (lower_case(&row, "name"), lower_case(&row, "host")) {
                _ if matches!(row.kind, Kind::Cluster | Kind::Quorum) => String::new(),
                (Some(name), _) if row.kind.is_networking() => format!("{name}\n{}", networking::owner(&row)),
                // Two hosts may each have a VM with the same name, such as a replica.
                (Some(name), Some(host))
                    if self.is_elsewhere(&row, &name, &host)
                        || *hosts.entry(name.clone()).or_insert(host.clone()) != host =>
                {
                    format!("{name}\n{host}")
                }
                // Some drives share a serial number.
                (Some(name), _) if row.kind == Kind::Drive => format!("{name}\n{}", row.text("number")),
                (Some(name), _) => name,
                // Truncated names that look alike are different objects, unless another file repeats the rows.
                (None, _) => {
                    let all =
                        row.fields.iter().map(|field| field.value.to_string()).collect::<Vec<_>>().join("\n");
                    let count = repeats.entry(all.clone()).and_modify(|count| *count += 1).or_insert(1);
                    format!("{all}\n{count}")
                }
            };
            let mut identity = self.disambiguated_identity(&row, identity);
            let is_of_rvtools = row.fields.extract_if(.., |field| field.name == HOST_DOMAIN).count() > 0;
            // RVTools lists each VM once, so a repeated name without an id belongs to another VM.
            if is_of_rvtools && row.kind == Kind::Vm && row.field("vmId").is_none() {
                let count = repeats.entry(identity.clone()).and_modify(|count| *count += 1).or_insert(1);
                identity.extend((*count > 1).then(|| format!("\n{count}")));
            }
            let index = *self.indices.entry((row.kind, identity)).or_insert(self.rows.len());
            match self.rows.get_mut(index) {
                Some(known) => row.fields.into_iter().for_each(|field| merge_field(known, field)),
                None => self.rows.push(row),
            }
        }
    }

    /// Whether the VM that is known by this name is another one. A clustered VM may have moved between two exports.
    fn is_elsewhere(&self, row: &Row, name: &str, host: &str) -> bool {
        let known = |identity: &str| Some(&self.rows[*self.indices.get(&(row.kind, identity.to_owned()))?]);
        let Some(first) = known(name) else { return false };
        let id = row.text("vmId");
        let is_known_by_id = !id.is_empty() && (id == first.text("vmId") || known(id).is_some());
        let is_apart = [first, row].iter().any(|it| it.truth("clustered") == Some(false))
            || known(&format!("{name}\n{host}")).is_some();
        let differs = |other: String| other != host && ![&other, host].contains(&"localhost");
        is_apart && !is_known_by_id && lower_case(first, "host").is_some_and(differs)
    }

    /// Hyper-V tells VMs apart by their ids, so even one host may have two with the same name. The adapters of a VM
    /// usually have one name, too.
    fn disambiguated_identity(&self, row: &Row, identity: String) -> String {
        let field = if row.field("vm").is_some() { "mac" } else { "vmId" };
        let id = row.text(field);
        let has_other_id = |index: &usize| !["", id].contains(&self.rows[*index].text(field));
        let is_namesake =
            !id.is_empty() && self.indices.get(&(row.kind, identity.clone())).is_some_and(has_other_id);
        if is_namesake { id.to_owned() } else { identity }
    }
}

fn take_skipped(row: &mut Row) -> Vec<String> {
    let Some(line) = row.field(SKIPPED).map(|field| field.source.line) else { return Vec::new() };
    let skipped = row.list(SKIPPED);
    let parts = Vec::from_iter(skipped.iter().map(|it| it.split_at(it.find(": ").unwrap_or(it.len()))));
    // A node that is off, or lacks Hyper-V, refuses several parts for one reason.
    let note = |same: &[(&str, &str)]| {
        let what = lab_text::listed(&Vec::from_iter(same.iter().map(|it| it.0.to_owned())), "");
        format!("Line {line}: the collector could not read {what:.600}{:.300}", same[0].1)
    };
    let notes =
        parts.chunk_by(|a, b| a.1 == b.1 && !a.1.is_empty()).flat_map(|it| it.chunks(8)).map(note).collect();
    row.fields.retain(|field| field.name != SKIPPED);
    notes
}

fn lower_case(row: &Row, field: &str) -> Option<String> {
    row.whole(field).map(|text| text.to_lowercase())
}

fn merge_field(row: &mut Row, mut new: Field) {
    let Some(known) = row.fields.iter_mut().find(|known| known.name == new.name) else {
        return row.fields.push(new);
    };
    if let (Datum::List(members), Datum::List(more)) = (&mut known.value, &new.value)
        && is_one_of(&new.name, CUMULATIVE)
    {
        // A field cites one line, and the first local disk is the one to look up.
        let has_local = |paths: &[String]| paths.iter().any(|path| roles::unshared_drive(path).is_some());
        if has_local(more) && !has_local(members) {
            known.source = new.source;
        }
        for member in more {
            if members.len() < MEMBERS_MAX && !members.contains(member) {
                members.push(member.clone());
            }
        }
        return;
    }
    if known.is_cut && !new.is_cut {
        std::mem::swap(known, &mut new);
        known.others = std::mem::take(&mut new.others);
    }
    let is_listed = known.others.len() >= OTHERS_MAX || known.others.iter().any(|other| other.0 == new.value);
    if !is_listed && !values_agree(known, &new) {
        known.others.push((new.value, new.source));
    }
}

fn values_agree(known: &Field, new: &Field) -> bool {
    let [one, other] = [known, new].map(|field| field.value.to_string().to_lowercase());
    let is_part = |part: &str, whole: &str| whole.contains(part.trim_matches(['.', '…']));
    // Get-NetAdapter shortens a description in the middle.
    let is_short_for = |part: &str, whole: &str| {
        part.split_once("...#").is_some_and(|(start, end)| whole.starts_with(start) && whole.ends_with(end))
    };
    // The uptime differs from one command to the next, and a time without a zone cannot be compared.
    let is_incomparable =
        known.name == "uptimeSeconds" || known.name == "created" && one.len() != other.len();
    one == other
        || is_short_for(&one, &other)
        || is_short_for(&other, &one)
        || is_incomparable
        || new.is_cut && is_part(&other, &one)
        || known.is_cut && is_part(&one, &other)
}
