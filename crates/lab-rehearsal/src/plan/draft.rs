//! From findings to entries: the cluster, its networks and volumes. Every gap gets a default that says so.

use std::collections::{BTreeMap, BTreeSet};

use lab_cluster::{Property, rules};
use lab_design::Storage;
use lab_import::events::{FactKind, Kinds};
use lab_import::inventory::{Datum, Field, Inventory, Kind, Row, Wiring};
use lab_import::{Findings, Source};
use lab_planner::{Omission, Omitted};
use lab_units::{Bytes, Name, WindowsVersion};
use lab_world::state::NetworkRole;
use lab_world::{MAX_LUNS, MAX_NETWORKS};

use super::storage::STORAGE;
use super::values::{self, VERSIONS, short_name, size_text, version_of_build};
use super::{ASSUMED_CLUSTER, CLUSTER, Entry, NETWORKS, NO_CLUSTER, Origin, Plan, VOLUMES, differences};

/// The lab's limit for LUNs, less one for a witness.
const MOST_VOLUMES: usize = MAX_LUNS - 1;

/// The readings of a value from the files: the one that is used, then those that contradict it.
pub(super) type Readings = Vec<(String, Source)>;

pub(super) fn datum_text(datum: &Datum) -> String {
    match datum {
        Datum::Text(text) => text.clone(),
        Datum::Number(number) => number.to_string(),
        Datum::Truth(truth) => u8::from(*truth).to_string(),
        Datum::List(names) => names.join(", "),
    }
}

pub(super) fn text(row: &Row, name: &str) -> String {
    row.field(name).map(|field| datum_text(&field.value)).unwrap_or_default()
}

pub(super) fn read_with(row: Option<&Row>, name: &str, word: &dyn Fn(&str) -> Option<String>) -> Readings {
    read_field(row.and_then(|row| row.field(name)), word)
}

pub(super) fn read_field(field: Option<&Field>, word: &dyn Fn(&str) -> Option<String>) -> Readings {
    let Some(Field { value, source, others, .. }) = field else {
        return Readings::new();
    };
    let all = [(value, source)].into_iter().chain(others.iter().map(|(value, source)| (value, source)));
    all.filter_map(|(value, source)| Some((word(&datum_text(value))?, source.clone()))).collect()
}

pub(super) fn read_text(row: Option<&Row>, name: &str) -> Readings {
    read_with(row, name, &|text| (!text.is_empty()).then(|| text.into()))
}

/// `None` if the size is missing or zero.
pub(super) fn size_of(row: &Row, name: &str) -> Option<Bytes> {
    text(row, name).parse().ok().filter(|bytes| *bytes > 0).map(Bytes)
}

pub(super) fn read_size(row: Option<&Row>, name: &str) -> Readings {
    read_with(row, name, &|text| text.parse().ok().filter(|bytes| *bytes > 0).map(Bytes).map(size_text))
}

fn read_used_space(volume: Option<&Row>) -> Readings {
    read_with(volume, "freeBytes", &|free| {
        let size: u64 = text(volume?, "sizeBytes").parse().ok()?;
        Some(size_text(Bytes(size.checked_sub(free.parse().ok()?)?)))
    })
}

pub(super) fn read_host(row: Option<&Row>, name: &str) -> Readings {
    read_with(row, name, &|text| (!text.is_empty()).then(|| short_name(text).into()))
}

/// The first source that has a value.
pub(super) fn first_of<const N: usize>(sources: [Readings; N]) -> Readings {
    sources.into_iter().find(|readings| !readings.is_empty()).unwrap_or_default()
}

pub(super) struct Draft<'a> {
    pub(super) findings: &'a Findings,
    pub(super) plan: Plan,
    pub(super) wirings: Vec<Wiring<'a>>,
    /// The version of the cluster, once it has an entry.
    pub(super) version: Option<WindowsVersion>,
    /// The section and the object that entries are added to.
    pub(super) current: (&'static str, String),
    /// The retired drives that are built all the same.
    pub(super) restored: Vec<&'a Row>,
    /// The rows other than roles, resources and VMs, by [`key`].
    by_name: BTreeMap<(Kind, String), &'a Row>,
}

/// `evicted` are the nodes that are left out.
pub(super) fn plan<'a>(findings: &'a Findings, restored: Vec<&'a Row>, evicted: &[&str]) -> Plan {
    let rows = findings
        .inventory
        .rows
        .iter()
        .rev()
        .filter(|row| !matches!(row.kind, Kind::Group | Kind::Resource | Kind::Vm));
    let by_name = rows.map(|row| (key(row.kind, row.text("name")), row)).collect();
    let mut draft = Draft {
        version: None,
        findings,
        wirings: findings.inventory.wirings(),
        plan: Plan::default(),
        current: (CLUSTER, String::new()),
        restored,
        by_name,
    };
    if !findings.describes_cluster() {
        draft.leave_out(ASSUMED_CLUSTER.into());
    }
    let names = draft.node_names(evicted);
    if names.is_empty() {
        let mut omitted = draft.plan.omitted;
        omitted.retain(|it| it.what == Omitted::UnnamableHosts);
        return Plan { entries: Vec::new(), left_out: vec![NO_CLUSTER.into()], omitted };
    }
    let nodes: Vec<&str> = names.iter().map(String::as_str).collect();
    draft.omit(Omitted::Templates, findings.inventory.templates.iter().map(|name| (name.as_str(), None)));
    draft.add_cluster(&nodes);
    let after_cluster = draft.plan.entries.len();
    draft.add_networks();
    draft.add_teams(&nodes);
    let volumes = draft.add_volumes(&nodes);
    draft.add_roles(&nodes, &volumes);
    // Last, because the memory to assume for them follows from the VMs.
    let before_nodes = draft.plan.entries.len();
    draft.add_nodes(&nodes);
    draft.plan.entries[after_cluster..].rotate_left(before_nodes - after_cluster);
    draft.plan.left_out.extend(differences::NOT_IMPORTED.map(String::from));
    draft.plan
}

fn key(kind: Kind, name: &str) -> (Kind, String) {
    let is_host = matches!(kind, Kind::Node | Kind::Host);
    (kind, if is_host { short_name(name) } else { name.trim() }.to_lowercase())
}

impl<'a> Draft<'a> {
    pub(super) fn rows(&self, kind: Kind) -> Vec<&'a Row> {
        self.findings.inventory.of(kind).collect()
    }

    pub(super) fn row(&self, kind: Kind, name: &str) -> Option<&'a Row> {
        self.by_name.get(&key(kind, name)).copied()
    }

    pub(super) fn column(&self, kind: Kind, field: &str) -> Vec<String> {
        self.findings.inventory.of(kind).map(|row| text(row, field)).collect()
    }

    /// The subjects of the events of these kinds.
    pub(super) fn named_by(&self, kinds: impl Kinds) -> Vec<String> {
        let facts = self.findings.events.iter().filter(|fact| fact.is(kinds));
        facts.filter_map(|fact| fact.about.clone()).collect()
    }

    pub(super) fn leave_out(&mut self, sentence: String) {
        if !self.plan.left_out.contains(&sentence) {
            self.plan.left_out.push(sentence);
        }
    }

    /// Records hosts or VMs that get no entries. Each comes with its name, and with the row that has its sizes.
    pub(super) fn omit<'b>(&mut self, what: Omitted, all: impl Iterator<Item = (&'b str, Option<&'b Row>)>) {
        let mut omission = Omission::new(what);
        for (name, row) in all {
            let size = |fields: &[&str]| fields.iter().find_map(|field| size_of(row?, field));
            omission.add(name, size(&["memoryBytes", "assignedBytes", "startupBytes"]), size(&["diskBytes"]));
        }
        if !omission.names.is_empty() {
            self.leave_out(omission.sentence());
            self.plan.omitted.push(omission);
        }
    }

    /// Removes duplicate and unusable names, and keeps at most `most`.
    pub(super) fn usable_names(&mut self, names: Vec<String>, most: usize, what: &str) -> Vec<String> {
        let (mut kept, mut seen) = (Vec::new(), BTreeSet::new());
        for name in names.iter().map(|name| Name::from(name.trim())) {
            if name.as_str().is_empty() || !seen.insert(name.as_str().to_lowercase()) {
                continue;
            }
            if kept.len() == most {
                self.leave_out(format!("The lab supports up to {most} {what}; the others are left out."));
                break;
            }
            match name.is_usable() {
                true => kept.push(name.to_string()),
                false => self.leave_out(format!(
                    "The lab leaves out {what} whose names are not one line of up to 64 characters."
                )),
            }
        }
        kept
    }

    /// Adds a value that is always needed, with its default and the reason for that.
    pub(super) fn add(
        &mut self,
        label: &'static str,
        readings: Readings,
        choices: &[&str],
        default: &str,
        why: &str,
    ) {
        self.add_typed(label, readings, choices, default, why).choices =
            choices.iter().map(|it| it.to_string()).collect();
    }

    /// As [`Self::add`], but the entry gets no list of its choices.
    pub(super) fn add_typed(
        &mut self,
        label: &'static str,
        readings: Readings,
        choices: &[&str],
        default: &str,
        why: &str,
    ) -> &mut Entry {
        let mut entry = Entry {
            section: self.current.0,
            thing: self.current.1.clone(),
            label,
            value: String::new(),
            choices: Vec::new(),
            origin: Origin::Corrected,
            others: readings,
            question: None,
            is_size_needed: false,
        };
        let assumed = |gap: &str| (default.into(), Origin::Assumed([gap, "; ", why, "."].concat()));
        (entry.value, entry.origin) =
            match entry.others.first().map(|it| values::validate(&entry, choices, &it.0)) {
                None => assumed("The files do not say"),
                Some(Err(_)) => {
                    let gap = format!("The lab cannot use {}", entry.others[0].0);
                    match values::exceeded_limit(&entry, &entry.others[0].0) {
                        Some(most) => (most, Origin::Assumed(gap + "; this value is the lab's limit.")),
                        None => assumed(&gap),
                    }
                }
                Some(Ok(taken)) => {
                    let (value, source) = entry.others.remove(0);
                    entry.others.retain(|(other, _)| !other.eq_ignore_ascii_case(&value));
                    entry.others.shrink_to_fit();
                    (taken, Origin::Read(source))
                }
            };
        self.plan.entries.push(entry);
        self.plan.entries.last_mut().expect("it was just added")
    }

    /// Adds a value only if the files give one.
    pub(super) fn add_if_known(&mut self, label: &'static str, readings: Readings, choices: &[&str]) {
        if !readings.is_empty() {
            self.add(label, readings, choices, "", "the lab leaves it unset");
        }
    }

    fn add_cluster(&mut self, nodes: &[&str]) {
        let row = self.rows(Kind::Cluster).first().copied();
        let name = read_text(row, "name");
        self.current = (CLUSTER, name.first().map_or("CLUSTER1", |(name, _)| name).into());
        self.add("Name", name, &[], "CLUSTER1", "the name has no effect");
        let versions = VERSIONS.map(|version| version.to_string());
        let choices = versions.each_ref().map(String::as_str);
        self.add(
            "Version",
            self.read_version(row),
            &choices,
            &WindowsVersion::Ws2022.to_string(),
            "2022 is a common version",
        );
        let chosen = self.plan.entries.last().map(|entry| entry.value.clone());
        self.version = VERSIONS.into_iter().find(|version| Some(version.to_string()) == chosen);
        let isolates = self.version.is_some_and(|version| !rules(version).resiliency_period.is_zero());
        self.add_witness();
        let core = self.findings.inventory.core_group();
        self.add_if_known("Core group owner", read_host(core, "owner"), nodes);
        self.add_if_known("DynamicQuorum", read_text(row, "DynamicQuorum"), &["1", "0"]);
        let known = self.rows(Kind::Node);
        let by_id = |id: &str| known.iter().find(|row| text(row, "id") == id).map(|row| text(row, "name"));
        self.add_if_known("Loses a tie", read_with(row, "LowerQuorumPriorityNodeId", &by_id), nodes);
        self.add_if_known("Preferred site", read_text(row, "PreferredSite"), &[]);
        for property in Property::ALL {
            if property == Property::ResiliencyDefaultPeriod && isolates && self.has_only_stand_ins() {
                // Only VMs wait for an isolated node (facts: membership), and the lab has no period for each role.
                let why = "No role is a VM, so the VMs that represent the roles must not wait for an isolated node.";
                self.add_typed(property.name(), Vec::new(), &[], "0", "").origin =
                    Origin::Assumed(why.into());
            } else {
                self.add_if_known(property.name(), read_with(row, property.name(), &resiliency_number), &[]);
            }
        }
        self.add_cluster_limits(row);
        self.add_moves_between_models(nodes);
        self.add_replication();
        self.add_if_known("Migration networks", read_text(row, "migrationNetworks"), &[]);
        let storage = self.read_storage().map(|(kind, field)| (kind.title().into(), field.source.clone()));
        self.add_if_known(STORAGE, Vec::from_iter(storage), &Storage::ALL.map(Storage::title));
        if self.has_spaces() {
            self.add_pool();
        }
    }

    /// The oldest node sets the rules, or the functional level if it was not raised after an upgrade.
    fn read_version(&self, cluster: Option<&Row>) -> Readings {
        let of_level =
            |level: &str| Some(VERSIONS[2..].get(level.parse::<usize>().ok()?.checked_sub(8)?)?.to_string());
        let mut builds: Readings = self
            .rows(Kind::Node)
            .into_iter()
            .flat_map(|row| read_with(Some(row), "build", &version_of_build))
            .collect();
        // A cluster.log gives the build in its head.
        for (file, report) in self.findings.files.iter().enumerate() {
            let head = report.reads.iter().filter(|(key, _)| *key == "build");
            builds.extend(head.filter_map(|(_, build)| {
                Some((
                    version_of_build(build)?,
                    Source { file, line: 1, text: format!("[=== Cluster ===] … Build Number {build}") },
                ))
            }));
        }
        builds.sort_by(|one, other| one.0.cmp(&other.0));
        let level = read_with(cluster, "ClusterFunctionalLevel", &of_level);
        let version = |readings: &Readings| values::parse_version(&readings.first()?.0);
        let lags = version(&level)
            .zip(version(&builds))
            .is_some_and(|(old, new)| old < new && lab_cluster::may_be_mixed(old, new));
        if lags { level } else { first_of([builds, level]) }
    }

    fn add_networks(&mut self) {
        let of_adapters = self.networks_of_adapters();
        let names = [
            self.column(Kind::Network, "name"),
            self.column(Kind::Interface, "network"),
            self.named_by([FactKind::NetworkDown, FactKind::NetworkPartitioned, FactKind::NetworkBack]),
            of_adapters.iter().map(|it| it.0.clone()).collect(),
        ];
        let mut names = self.usable_names(
            names.into_iter().find(|names| !names.is_empty()).unwrap_or_default(),
            MAX_NETWORKS - 1,
            "networks",
        );
        if names
            .iter()
            .all(|name| self.row(Kind::Network, name).is_some_and(|row| text(row, "role") == "None"))
        {
            self.leave_out("The files name no network for the cluster, so the lab assumes one; add the output of Get-ClusterNetwork.".into());
            names.push(super::ASSUMED_NETWORK.into());
        }
        let reads_speeds = !self.has_teams() && self.has_link_speeds();
        if reads_speeds {
            self.leave_out("The lab connects all VMs to the first network that serves clients.".into());
        } else if !self.has_teams() {
            self.leave_out("The lab runs every network at 10 Gbps, and connects all VMs to the first one that serves clients.".into());
        }
        if self
            .column(Kind::Interface, "state")
            .iter()
            .any(|state| state == "Failed" || state == "Unreachable")
        {
            self.leave_out(
                match self.has_teams() {
                    true => differences::FAILED_TEAM_INTERFACE,
                    false => differences::FAILED_INTERFACE,
                }
                .into(),
            );
        }
        let carried = self.column(Kind::Interface, "network");
        let adapters = |name: &String| carried.iter().filter(|network| *network == name).count();
        if names.iter().any(|name| adapters(name) != adapters(&names[0])) {
            self.leave_out(differences::MISSING_INTERFACE.into());
        }
        // Without one, no service would be up, and there would be nothing to rehearse.
        let has_client_network = self
            .rows(Kind::Network)
            .iter()
            .any(|row| row.text("state") == "Up" && matches!(row.text("role"), "ClusterAndClient" | ""));
        for (index, name) in names.iter().enumerate() {
            let row = self.row(Kind::Network, name);
            let of_adapter = of_adapters.iter().find(|it| it.0 == *name).map(|it| it.1.clone());
            self.current = (NETWORKS, name.clone());
            self.add(
                "Role",
                read_text(row, "role"),
                &NetworkRole::ALL.map(NetworkRole::word),
                "ClusterAndClient",
                "it carries heartbeats and clients",
            );
            self.add(
                "Subnet",
                first_of([read_text(row, "subnet"), of_adapter.unwrap_or_default()]),
                &[],
                &format!("198.18.{index}.0/24"),
                "the lab uses a subnet that is reserved for tests",
            );
            if reads_speeds {
                self.add_network_speed(name);
            }
            match row.map_or("", |row| row.text("state")) {
                "Up" | "" => (),
                "Down" if has_client_network => {
                    self.add_if_known("State", read_text(row, "state"), &["Up", "Down"])
                }
                state => {
                    self.leave_out(format!("The network {name} is {state} {}", differences::IMPAIRED_NETWORK))
                }
            }
        }
    }

    fn add_volumes(&mut self, nodes: &[&str]) -> Vec<String> {
        let mut names = self.usable_names(self.column(Kind::Volume, "name"), MOST_VOLUMES, "volumes");
        let has_spaces = self.has_spaces();
        if names.is_empty() && has_spaces {
            names = self.usable_names(self.volumes_of_virtual_disks(), MOST_VOLUMES, "volumes");
        }
        if names.is_empty() && !has_spaces {
            let shares = self.shares().into_iter().map(|(path, _)| path.to_owned()).collect();
            names = self.usable_names(shares, MOST_VOLUMES, "shares");
        }
        if names.is_empty() {
            names = self.usable_names(self.volumes_in_paths(), MOST_VOLUMES, "volumes");
        }
        if names.is_empty() {
            names.push("Assumed volume".into());
        }
        // Each VM keeps room for the file in which its memory is saved.
        let memory: Bytes = self.rows(Kind::Vm).iter().filter_map(|vm| size_of(vm, "startupBytes")).sum();
        let ample = size_text(Bytes::gib((memory.0 >> 29).next_power_of_two().clamp(4_096, 64 * 1_024)));
        for (name, node) in names.iter().zip(nodes.iter().cycle()) {
            let row = self.row(Kind::Volume, name);
            self.current = (VOLUMES, name.clone());
            let disk = self.virtual_disk(name);
            self.add(
                "Size",
                first_of([disk, row].map(|it| read_size(it, "sizeBytes"))),
                &[],
                &ample,
                "the lab assumes plenty of space",
            );
            self.add_if_known("Used space", read_used_space(row), &[]);
            self.add("Owner", read_host(row, "owner"), nodes, node, "volumes are spread over the nodes");
            let some = |list: &str| (values::split_list(list).count() < nodes.len()).then(|| list.into());
            // A volume with a synchronous copy comes online in the other site by itself.
            let confined = row.filter(|row| row.text("storageReplica") != "Synchronous");
            self.add_if_known("Possible owners", read_with(confined, "possibleOwners", &some), &[]);
            if let Some((owners, _)) = read_with(row, "owners", &some).first() {
                self.leave_out(format!(
                    "The files do not say whether the owners of {name} ({owners}) are preferred or possible ones, so the lab lets every node own it."
                ));
            }
            if has_spaces {
                self.add_resiliency(disk, nodes.len());
            }
        }
        let is_impaired = |row: &&Row| {
            !matches!(row.text("state"), "Online" | "")
                || row.field("redirectedOn").filter(|_| !has_spaces).or(row.field("unavailableOn")).is_some()
        };
        if self.rows(Kind::Volume).iter().any(is_impaired) {
            self.leave_out(differences::IMPAIRED_VOLUME.into());
        }
        let has_virtual_disks = !self.rows(Kind::VirtualDisk).is_empty()
            || names.iter().any(|it| Inventory::virtual_disk_name(it).is_some());
        if !has_spaces && self.rows(Kind::Pool).is_empty() && has_virtual_disks {
            self.leave_out(differences::UNKNOWN_POOL.into());
        }
        let place = match self.read_storage().map(|it| it.0).unwrap_or_default() {
            Storage::FibreChannel => "Fibre Channel array",
            Storage::Iscsi => "iSCSI array",
            Storage::SmbShare => "file server",
            Storage::SpacesDirect => return names,
        };
        self.leave_out(format!("The lab puts all volumes on one {place}, without their contents."));
        names
    }
}

/// Windows shows ResiliencyLevel as a word.
fn resiliency_number(value: &str) -> Option<String> {
    let number = match value {
        "IsolateOnSpecialHeartbeat" => "1",
        "AlwaysIsolate" => "2",
        number => number,
    };
    Some(number.into())
}
