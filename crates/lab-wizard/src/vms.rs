//! Wizards for new VMs and their folders.

use lab_cluster::{Order, host_rules};
use lab_units::{HostId, VmId};
use lab_workbench::free_name;
use lab_world::command::{VmAction, VmSpec};
use lab_world::state::{Host, InstanceState, Vm};
use lab_world::upkeep::Upkeep;
use lab_world::{Command, World};

use super::entries::{host_choices, hosts_field, none_to_choose};
use super::{Choice, Entries, Field, Next, Step, Todo, Wizard};

/// Where hosts put new virtual machines.
pub(super) static FOLDERS: Wizard = Wizard {
    name: "folders",
    verb: "Set folders",
    steps: |world, entries| {
        let host = entries.hosts().first().and_then(|id| world.hosts.get(*id));
        let root = shared_folders(world, host).into_iter().next().unwrap_or_else(|| r"C:\VMs".to_owned());
        vec![Step::new(
            "The folders",
            "Hyper-V stores new VMs and their disks in these folders. Choose a shared volume, so that every node can run the VMs.",
            vec![
                hosts_field(world, entries, "On hosts"),
                Field::text("vm_path", "Virtual machines", format!(r"{root}\Hyper-V")),
                Field::text("vhd_path", "Virtual hard disks", format!(r"{root}\Hyper-V\Virtual Hard Disk")),
            ],
        )]
    },
    next: |_, entries, done| {
        let Some(&host) = entries.some_hosts()?.get(done.len()) else { return Ok(Todo::Done) };
        let [vm_path, vhd_path] = ["vm_path", "vhd_path"].map(|field| Some(entries.name(field)));
        Ok(Todo::Do("hosts", Command::SetVmDefaults { host, vm_path, vhd_path }))
    },
    reports: false,
};

/// The folders of the shared volumes of a host's cluster.
fn shared_folders(world: &World, host: Option<&Host>) -> Vec<String> {
    let Some(member) = host.and_then(|it| it.membership.as_ref()) else { return Vec::new() };
    world
        .about(Some(member.cluster))
        .volumes()
        .map(|(_, csv)| format!(r"C:\ClusterStorage\{}", csv.folder))
        .collect()
}

/// A new virtual machine, highly available if wanted.
pub(super) static VM: Wizard = Wizard {
    name: "vm",
    verb: "Create VM",
    steps: |world, entries| {
        let host = entries.number("host").and_then(|id| world.hosts.get(HostId(id)));
        let switches = host.iter().flat_map(|host| &host.switches);
        let first = switches.clone().next().map(|switch| switch.name.to_string()).unwrap_or_default();
        let switches = switches.map(|switch| (switch.name.to_string(), switch.name.to_string()));
        let none = ("".to_owned(), "Not connected".to_owned());
        let folders = folders(world, host);
        let shared = is_shared(entries.text("path"));
        let is_node = entries.number("host").is_some_and(|id| world.cluster_of(HostId(id)).is_some());
        vec![
            Step::new(
                "The VM",
                "Choose the VM's host, name and memory.",
                vec![
                    Field::choice("host", "On host", host_choices(world), entries.subject_id("host")),
                    Field::text("name", "Name", free_name("VM", world.vms.values().map(|vm| &vm.name))),
                    Field::text("memory", "Memory", "1GB"),
                    Field::choice("switch", "Network", switches.chain([none]).collect(), first),
                    generation_field(world, entries),
                ],
            ),
            Step::new(
                "Storage",
                "Another node can run the VM only if its files are on storage that every node can reach.",
                vec![
                    Field::choice("path", "Folder for its files", folders, shared_or_default(world, host)),
                    Field::check("vhd", "Make a virtual hard disk", true).help(
                        "If you create no disk here, you can pass a LUN through to the VM later, in the Build tab.",
                    ),
                    Field::text("size", "Size of the disk", "40GB"),
                ],
            ),
            Step::new(
                "Availability",
                "The cluster can live-migrate a highly available VM, and restarts it on another node if its host fails.",
                vec![
                    Field::check("role", "Make it highly available", shared && is_node),
                    Field::check("start", "Start it", entries.is("vhd")),
                ],
            ),
        ]
    },
    next: |world, entries, done| {
        let name = entries.name("name");
        if done.is_empty() {
            let host = entries.number("host").ok_or_else(|| none_to_choose("host", "host"))?;
            let vhd = if entries.is("vhd") { Some(entries.size("size")?) } else { None };
            let spec = VmSpec {
                host: HostId(host),
                name,
                memory: entries.size("memory")?,
                path: Some(entries.name("path")).filter(|path| !path.as_str().is_empty()),
                vhd,
                switch: Some(entries.name("switch")).filter(|switch| !switch.as_str().is_empty()),
            };
            let command = match entries.number("generation") {
                Some(2) => Command::Upkeep(Upkeep::CreateVm(spec, 2, None)),
                _ => Command::AddVm(spec),
            };
            return Ok(Todo::Do("name", command));
        }
        let Some((id, vm)) = world.vms.iter().find(|(_, vm)| vm.name == name) else { return Ok(Todo::Done) };
        if entries.is("role") && vm.group.is_none() {
            return Ok(Todo::Do("role", Command::AddVmRole(id)));
        }
        start_vm(world, entries, done, id, vm)
    },
    reports: false,
};

/// The generations that the chosen host has, and the one that its own wizard proposes.
fn generation_field(world: &World, entries: &Entries) -> Field {
    let host = entries.number("host").map(HostId).filter(|id| world.hosts.contains(*id));
    let rules = host.map(|id| host_rules(world.level_of(id)));
    let all = [(1, "1: BIOS, boots from IDE"), (2, "2: UEFI, boots from SCSI")];
    let count = if rules.is_some_and(|it| it.generation_2) { 2 } else { 1 };
    let proposed = if rules.is_some_and(|it| it.proposes_generation_2) { 2 } else { 1 };
    Field::numbered("generation", "Generation", &all[..count], proposed)
}

/// Starts a VM, through the cluster if it is a role, and waits until it runs.
fn start_vm(world: &World, entries: &Entries, done: &[Command], id: VmId, vm: &Vm) -> Next {
    let runs = world.vm_instance(id).is_some_and(|(_, state)| state == InstanceState::Running);
    if !entries.is("start") || runs {
        return Ok(Todo::Done);
    }
    let command = match vm.group {
        Some(group) => Command::Cluster(Order::Online(group)),
        None => Command::Vm { vm: id, action: VmAction::Start },
    };
    if done.contains(&command) {
        return Ok(Todo::Wait("the VM is running"));
    }
    // The cluster hears of a new role a moment later.
    let known = vm.group.is_none_or(|group| world.group(group).is_some());
    Ok(if known { Todo::Do("start", command) } else { Todo::Wait("the cluster has added the role") })
}

/// The host's default folder if it is on a shared volume, or else a shared volume.
fn shared_or_default(world: &World, host: Option<&Host>) -> String {
    let default = host.map(|host| host.vm_path.to_string()).unwrap_or_default();
    if is_shared(&default) {
        default
    } else {
        shared_folders(world, host).into_iter().next().unwrap_or(default)
    }
}

pub(super) fn is_shared(path: &str) -> bool {
    path.starts_with(r"\\") || path.to_ascii_lowercase().starts_with(r"c:\clusterstorage\")
}

/// The host's default first, then shared volumes, then volumes with a letter.
pub(super) fn folders(world: &World, host: Option<&Host>) -> Vec<Choice> {
    let default =
        host.map(|host| (host.vm_path.to_string(), format!("{} (the host's default)", host.vm_path)));
    let shared =
        shared_folders(world, host).into_iter().map(|path| (path.clone(), format!("{path} (shared volume)")));
    let lettered = host.into_iter().flat_map(|host| host.disks.values()).filter(|disk| disk.online);
    let lettered = lettered.filter_map(|disk| world.luns[disk.lun].letter()).map(|letter| {
        let path = format!(r"{letter}:\VMs");
        (path.clone(), path)
    });
    let has_smb = host.is_some_and(|host| host_rules(host.version).smb_and_storage_migration);
    let shares = world.luns.iter().filter(|(id, _)| has_smb && world.is_share(*id)).map(|(_, share)| {
        let path = format!(r"\\{}\{}", world.arrays[share.array].name, share.name);
        (path.clone(), format!("{path} (share of a file server)"))
    });
    default.into_iter().chain(shared).chain(shares).chain(lettered).collect()
}
