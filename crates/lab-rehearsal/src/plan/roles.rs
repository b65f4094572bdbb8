//! The entries for VMs, from what the cluster says about its roles and Hyper-V about its machines.

use std::collections::{BTreeMap, BTreeSet};

use lab_import::events::FactKind::*;
use lab_import::inventory::{Inventory, Kind, Row, Workload};
use lab_planner::Omitted;
use lab_text::abridged_list;
use lab_world::MAX_VM_MEMORY;

use super::draft::{Draft, Readings, first_of, read_host, read_size, read_text, read_with, size_of, text};
use super::values::{PRIORITIES, is_same_host, short_name, size_text};
use super::{
    CHECKPOINT, DISK, LOCAL_DISK, LOCAL_DVD, OTHER_VOLUMES, PASS_THROUGH, PASS_THROUGH_KINDS, VMS,
    differences,
};

const MOST_VMS: usize = 8_000;
/// Each entry has its own copy of its choices. With more names than this in all, owners and volumes are typed.
const MOST_CHOICES: usize = 50_000;
/// Every change of storage looks at each disk outside its VM's volume, and a search makes thousands of changes.
const MOST_DISKS: usize = 256;
const NO_DISKS: &str = "The lab's VMs are idle, so migrations and storage \
    repairs end sooner than real ones; add load with Set-LabVMDiskLoad and Set-LabVMWorkload. Fixed disks such as \
    Used1.vhdx take up a volume's used space, if the files give it. Otherwise the volume is empty.";
const SHARED_DISKS: &str = "These VMs have shared disks, which the lab leaves out. The lab therefore allows actions that such a disk prevents, such as a checkpoint";

/// A workload with its name in the lab.
type Named<'a> = (String, Workload<'a>);
/// The users of each shared disk, by its path in lower case.
type SharedDisks<'a> = BTreeMap<String, BTreeSet<&'a String>>;
type Doubt = (fn(&Named<'_>) -> bool, &'static str);

/// The disks that are not on the volume of their VM's folder.
#[derive(Default)]
struct OtherDisks<'a> {
    count: usize,
    /// The volumes on which a running VM has one, so that their loss shows.
    watched: BTreeSet<&'a str>,
    /// Such as `SQL1 (C:\ClusterStorage\Data)`.
    left_out: Vec<String>,
}

impl<'a> OtherDisks<'a> {
    /// Counts a disk, if there is room for it.
    fn take(&mut self, volume: &'a str, is_running: bool) -> bool {
        self.count += 1;
        is_running && self.watched.insert(volume) || self.count <= MOST_DISKS
    }
}

/// Ways in which the lab's VMs may differ from the real ones. Each sentence is followed by the names of those VMs.
const DOUBTS: [Doubt; 9] = [
    (
        |(_, it)| it.role.is_some_and(|role| role.text("state") == "Failed"),
        "These roles have failed in the files. The lab does not reproduce why, so they may start here and not in reality",
    ),
    (
        |(_, it)| !it.is_vm && it.may_be_vm(),
        "The files do not give the type of these roles, so the lab assumes that they are VMs",
    ),
    (|(_, it)| is_stand_in(it), differences::STAND_INS),
    (
        |(_, it)| it.is_guessed,
        "No name or VmId links these VMs to a role, so the lab matches each to an unmatched role on the same node",
    ),
    (
        |(name, it)| it.vm.is_some() && name != it.name().trim(),
        "These VMs were renamed, because a name must be unique and one line of up to 64 characters",
    ),
    (
        |(_, it)| it.role.is_some() && is_all_local(it),
        "The lab cannot make a role of a VM on a local disk, so these keep running there when the cluster stops",
    ),
    (
        |(_, it)| {
            it.vm.is_some_and(|vm| text(vm, "dynamicMemory") == "1" && vm.field("assignedBytes").is_none())
        },
        differences::UNKNOWN_DEMAND,
    ),
    (|(_, it)| it.pass_through_disks().next().is_some(), differences::PASS_THROUGH_DISKS),
    (
        |(_, it)| it.may_be_vm() && it.vm.is_none_or(|vm| vm.field("dvds").is_none()),
        "DVDs and ISO files are not checked for these VMs, and a local one blocks a live migration that succeeds \
        here. Add the output of Get-VMDvdDrive, if they have a drive",
    ),
];

/// True for a VM that the files show to be unclustered, on a host that is no node.
fn is_outside(workload: &Workload<'_>, nodes: &[&str]) -> bool {
    workload.vm.is_some_and(|vm| {
        let host = vm.text("host");
        text(vm, "clustered") == "0" && !host.is_empty() && !nodes.iter().any(|node| is_same_host(node, host))
    })
}

fn is_oversized(workload: &Workload<'_>) -> bool {
    let sizes =
        ["assignedBytes", "startupBytes"].into_iter().filter_map(|field| size_of(workload.vm?, field));
    sizes.max() > Some(MAX_VM_MEMORY)
}

fn state(word: &str) -> Option<String> {
    let state = match word {
        "Online" | "PartialOnline" => "Running",
        "Offline" | "Failed" | "Saved" | "OffCritical" | "SavedCritical" => "Off",
        other => other,
    };
    Some(state.into())
}

fn priority(number: &str) -> Option<String> {
    let named = PRIORITIES.iter().find(|(_, value)| number.parse() == Ok(*value));
    Some(named.map_or(number, |(word, _)| word).into())
}

impl<'a> Draft<'a> {
    pub(super) fn add_roles(&mut self, nodes: &[&str], volumes: &[String]) {
        let workloads = self.named_workloads(nodes, volumes);
        let (shared, mut disks) = (shared_disks(&workloads), OtherDisks::default());
        self.note_doubts(&workloads, &shared);
        let has_roles = workloads.iter().any(|(_, it)| it.role.is_some());
        let homes: Vec<&str> = volumes.iter().map(String::as_str).chain([LOCAL_DISK]).collect();
        let folders = self.volume_folders(volumes);
        let is_up =
            |name: &&str| self.row(Kind::Node, name).is_none_or(|row| matches!(row.text("state"), "Up" | ""));
        let up: Vec<&str> = nodes.iter().copied().filter(is_up).collect();
        let mut first_owners = self.first_owners();
        let (adapters, replication) = (self.vm_adapters(), self.replication());
        let is_planned = !self.findings.describes_cluster();
        let is_typed = workloads.len() * (nodes.len() + homes.len()) > MOST_CHOICES;
        let models_differ = self.has_sibling_models(nodes);
        for (index, (name, workload)) in workloads.iter().enumerate() {
            self.current = (VMS, name.clone());
            let owner = first_of([
                [read_host(workload.role, "owner"), read_host(workload.vm, "host")].concat(),
                first_owners.remove(name.as_str()).unwrap_or_default(),
            ]);
            let node = *up.get(index % up.len().max(1)).unwrap_or(&nodes[0]);
            for (label, readings, choices, default, why) in [
                ("Owner", owner, nodes, node, "VMs are spread over the nodes"),
                (
                    "Volume",
                    volume_of(workload, &folders, is_planned),
                    &homes[..],
                    homes[index % volumes.len()],
                    "VMs are spread over the shared volumes",
                ),
            ] {
                match is_typed {
                    true => _ = self.add_typed(label, readings, choices, default, why),
                    false => self.add(label, readings, choices, default, why),
                }
            }
            self.add_vm_settings(workload);
            self.add_vm_processors(workload, models_differ);
            let dvd = workload.local_dvd().map(|(_, field)| ("Yes".into(), field.source.clone()));
            self.add_if_known(LOCAL_DVD, Vec::from_iter(dvd), &["Yes", "No"]);
            let checkpoint = workload.checkpoint().map(|field| ("Yes".into(), field.source.clone()));
            self.add_if_known(CHECKPOINT, Vec::from_iter(checkpoint), &["Yes", "No"]);
            self.add_pass_through(workload);
            self.add_vm_replication(workload, &replication);
            self.add_other_volumes(workload, &folders, &shared, &mut disks);
            if let Some(adapters) = &adapters {
                self.add_vm_network(workload, adapters);
            }
            if !is_planned {
                self.add_role_settings(workload, nodes.len());
            }
            if workload.role.is_none() {
                self.add_clustered(workload.vm.filter(|_| !is_planned), has_roles);
            }
        }
        if !disks.left_out.is_empty() {
            self.leave_out(format!("{}: {}.", differences::SPREAD_DISKS, abridged_list(disks.left_out)));
        }
    }

    fn add_pass_through(&mut self, workload: &Workload<'_>) {
        let Some((_, field)) = workload.pass_through_disks().next() else { return };
        let kind = |is_clustered: bool| PASS_THROUGH_KINDS[usize::from(!is_clustered)];
        let read = workload.has_clustered_pass_through().map(|it| (kind(it).into(), field.source.clone()));
        let why = "the VM cannot leave its node; add the output of Get-ClusterResource";
        self.add(PASS_THROUGH, Vec::from_iter(read), &PASS_THROUGH_KINDS, kind(false), why);
    }

    fn add_other_volumes<'b>(
        &mut self,
        workload: &Workload<'_>,
        folders: &BTreeMap<String, &'b str>,
        shared: &SharedDisks<'_>,
        disks: &mut OtherDisks<'b>,
    ) {
        let state = self.plan.entries.iter().rfind(|entry| entry.label == "State");
        let is_running = state.is_some_and(|it| it.value == "Running");
        let (mut built, mut left_out) = (Vec::new(), Vec::new());
        for (place, is_own) in other_places(workload, shared) {
            // A list cannot hold a name with a comma.
            match folders.get(&place.to_lowercase()).filter(|it| is_own && !it.contains(',')) {
                Some(volume) if disks.take(volume, is_running) => built.push(*volume),
                _ => left_out.push(place),
            }
        }
        let field = workload.vm.and_then(|vm| vm.field("disks")).filter(|_| !built.is_empty());
        self.add_if_known(
            OTHER_VOLUMES,
            Vec::from_iter(field.map(|it| (built.join(", "), it.source.clone()))),
            &[],
        );
        if !left_out.is_empty() {
            disks.left_out.push(format!("{} ({})", self.current.1, abridged_list(left_out)));
        }
    }

    pub(super) fn has_only_stand_ins(&self) -> bool {
        let workloads = self.findings.inventory.workloads();
        !workloads.is_empty() && workloads.iter().all(is_stand_in)
    }

    /// From the inventory, or else from the events.
    fn named_workloads(&mut self, nodes: &[&str], volumes: &[String]) -> Vec<Named<'a>> {
        let mut workloads = self.findings.inventory.workloads();
        workloads.retain(|it| it.is_vm || volumes.iter().all(|volume| volume != it.name()));
        if workloads.is_empty() {
            let mut names = self.named_by([
                RoleTaken,
                RoleMoving,
                RoleArrived,
                RoleIncomplete,
                RoleGivenUp,
                MigrationStarted,
                MigrationFailed,
                DrainMoveFailed,
            ]);
            let groups: BTreeSet<String> = self.column(Kind::Group, "name").into_iter().collect();
            names.retain(|name| {
                !Inventory::is_disk_name(name)
                    && !Inventory::is_built_in_name(name)
                    && !groups.contains(name)
                    && !volumes.contains(name)
            });
            return self
                .usable_names(names, MOST_VMS, "VMs")
                .into_iter()
                .map(|name| (name, Workload::default()))
                .collect();
        }
        let outside = Vec::from_iter(workloads.extract_if(.., |it| is_outside(it, nodes)));
        let oversized = Vec::from_iter(workloads.extract_if(.., |it| is_oversized(it)));
        let excess = workloads.split_off(workloads.len().min(MOST_VMS));
        for (what, all) in
            [(Omitted::OutsideVms, outside), (Omitted::OversizedVms, oversized), (Omitted::ExcessVms, excess)]
        {
            self.omit(what, all.iter().map(|it| (it.name(), it.vm)));
        }
        let mut counts = BTreeMap::new();
        workloads.into_iter().map(|it| (unique_name(it.name(), &mut counts), it)).collect()
    }

    fn note_doubts(&mut self, workloads: &[Named<'_>], shared: &SharedDisks<'_>) {
        for (applies, sentence) in DOUBTS {
            let mut names = workloads.iter().filter(|it| applies(it)).map(|(name, _)| name).peekable();
            if names.peek().is_some() {
                self.leave_out(format!("{sentence}: {}.", abridged_list(names)));
            }
        }
        if workloads.iter().any(|(_, it)| !is_stand_in(it)) {
            self.leave_out(NO_DISKS.into());
        }
        let sharing = BTreeSet::from_iter(shared.values().flatten());
        if !sharing.is_empty() {
            self.leave_out(format!("{SHARED_DISKS}: {}.", abridged_list(sharing)));
        }
    }

    fn add_clustered(&mut self, vm: Option<&Row>, has_roles: bool) {
        let clustered =
            read_with(vm, "clustered", &|truth| Some(if truth == "0" { "No" } else { "Yes" }.into()));
        let (default, why) = if has_roles {
            ("No", "no role has its name")
        } else {
            ("Yes", "most VMs on a node are clustered")
        };
        self.add("Clustered", clustered, &["Yes", "No"], default, why);
    }

    fn add_role_settings(&mut self, workload: &Workload<'_>, nodes: usize) {
        let has_own_name = |role: &&Row| !workload.is_guessed && role.text("name") != workload.name();
        self.add_if_known("Role name", read_text(workload.role.filter(has_own_name), "name"), &[]);
        // With only some files on its host, a VM needs both that host and its shared volume.
        let tied = workload.local_path().filter(|_| !is_all_local(workload)).and_then(|(_, field)| {
            let owner = self.plan.entries.iter().rfind(|entry| entry.label == "Owner")?;
            Some((owner.value.clone(), field.source.clone()))
        });
        let listed = workload.possible_owners.as_ref().filter(|(owners, _)| owners.len() < nodes);
        let listed = listed.map(|(owners, field)| (owners.join(", "), field.source.clone()));
        self.add_if_known("Possible owners", tied.or(listed).into_iter().collect(), &[]);
    }

    fn add_vm_settings(&mut self, workload: &Workload<'_>) {
        let (group, vm) = (workload.role, workload.vm);
        let states = [read_with(group, "state", &state), read_with(vm, "state", &state)].concat();
        self.add("State", states, &["Running", "Off"], "Running", "the lab assumes that the VM is running");
        let memory = first_of([
            read_size(vm, "assignedBytes"),
            read_size(vm, "startupBytes"),
            read_size(group, "memoryBytes"),
        ]);
        let (size, why) = match is_stand_in(workload) {
            true => ("32 MB", "the role is not a VM, so the VM that represents it must fit on any node"),
            false => ("4 GB", "4 GB is a common size"),
        };
        self.add_typed("Memory", memory, &[], size, why).is_size_needed = !is_stand_in(workload);
        let disk =
            read_with(vm, "diskBytes", &|bytes| bytes.parse().ok().map(lab_units::Bytes).map(size_text));
        self.add_if_known(DISK, disk, &[]);
        self.add_dynamic_memory(vm);
        self.add(
            "Priority",
            first_of([group, vm].map(|row| read_with(row, "priority", &priority))),
            &PRIORITIES.map(|(word, _)| word),
            "Medium",
            "Medium is the default",
        );
        self.add_if_known("Anti-affinity", read_text(group, "antiAffinity"), &[]);
        self.add_if_known(
            "Affinity rules",
            first_of([group, vm].map(|row| read_text(row, "affinityRules"))),
            &[],
        );
        self.add_if_known("Preferred owners", read_text(group, "preferredOwners"), &[]);
        self.add_policy(workload);
    }

    /// For each role, the node that it first left in the events.
    fn first_owners(&self) -> BTreeMap<&'a str, Readings> {
        let moves = self.findings.events.iter().rev().filter_map(|fact| {
            Some((
                fact.about.as_deref()?,
                vec![(short_name(fact.from.as_ref()?).into(), fact.source.clone())],
            ))
        });
        moves.collect()
    }

    /// The volumes by their folders, in lower case.
    fn volume_folders<'b>(&self, volumes: &'b [String]) -> BTreeMap<String, &'b str> {
        // A share is named by its path. Any other volume that the files do not list is named by its folder.
        let folder = |name: &str| match self.row(Kind::Volume, name) {
            Some(row) => root(row.text("path")).to_lowercase(),
            None if name.starts_with(r"\\") => name.to_lowercase(),
            None => format!(r"{}\{name}", super::storage::CLUSTER_STORAGE).to_lowercase(),
        };
        volumes.iter().map(|name| (folder(name), name.as_str())).collect()
    }
}

/// A VM's volumes and shares after the first, each with whether it has a disk to itself there.
fn other_places<'a>(workload: &Workload<'a>, shared: &SharedDisks<'_>) -> Vec<(&'a str, bool)> {
    let mut places: Vec<(&str, bool)> = Vec::new();
    // A pass-through disk has a description in place of a path.
    for (path, _) in workload.paths().filter(|(it, _)| it.contains(['\\', '[']) && !workload.is_local(it)) {
        let is_own = !shared.contains_key(&path.to_lowercase());
        match places.iter_mut().find(|it| it.0.eq_ignore_ascii_case(root(path))) {
            Some(place) => place.1 |= is_own,
            None => places.push((root(path), is_own)),
        }
    }
    places.into_iter().skip(1).collect()
}

/// VHD Sets, and the disks that several VMs have.
fn shared_disks<'a>(workloads: &'a [Named<'_>]) -> SharedDisks<'a> {
    let mut users = BTreeMap::<_, BTreeSet<_>>::new();
    for (name, workload) in workloads {
        for (path, _) in workload.paths().filter(|(path, _)| !workload.is_local(path)) {
            users.entry(path.to_lowercase()).or_default().insert(name);
        }
    }
    users.retain(|path, names| path.ends_with(".vhds") || path.ends_with(".vhdx") && names.len() > 1);
    users
}

fn is_stand_in(workload: &Workload<'_>) -> bool {
    !workload.may_be_vm()
}

fn is_all_local(workload: &Workload<'_>) -> bool {
    workload.local_path().is_some() && workload.paths().all(|(path, _)| workload.is_local(path))
}

/// A place that is none of the volumes is returned as it is, so that the entry says what the lab could not use.
fn volume_of(workload: &Workload<'_>, folders: &BTreeMap<String, &str>, is_planned: bool) -> Readings {
    let mut files =
        workload.paths().filter(|(path, _)| workload.pass_through_disks().all(|it| it.0 != *path));
    // VMware's datastores, whose names are in brackets, are not built.
    let shared = files.find(|(path, _)| !path.starts_with('[') && (is_planned || !workload.is_local(path)));
    let shared =
        shared.map(|(path, field)| (*folders.get(&root(path).to_lowercase()).unwrap_or(&root(path)), field));
    let place = shared.or_else(|| Some((LOCAL_DISK, workload.local_path()?.1)));
    place.map(|(name, field)| (name.into(), field.source.clone())).into_iter().collect()
}

/// The shared volume, file share, drive or VMware datastore that a path begins with.
pub(crate) fn root(path: &str) -> &str {
    let parts = match path {
        _ if path.starts_with('[') => return path.split_inclusive(']').next().unwrap_or(path),
        _ if path.starts_with(r"\\") => 4,
        _ if path.to_ascii_lowercase().contains(r":\clusterstorage\") => 3,
        _ => 1,
    };
    path.match_indices('\\').nth(parts - 1).map_or(path, |(end, _)| &path[..end])
}

/// The lab tells VMs apart by name. A name is one line of limited length.
fn unique_name(name: &str, counts: &mut BTreeMap<String, u32>) -> String {
    let with_suffix = |name: &str, suffix: &str| {
        let kept: String = name.chars().take(lab_units::Name::MAX_CHARS - suffix.len()).collect();
        kept.trim().to_owned() + suffix
    };
    let mut name = with_suffix(name.replace(char::is_control, " ").trim(), "");
    while let count @ 2.. = *counts.entry(name.to_lowercase()).and_modify(|count| *count += 1).or_insert(1) {
        name = with_suffix(&name, &format!(" ({count})"));
    }
    name
}
