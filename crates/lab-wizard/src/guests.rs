//! Services in VMs: a guest cluster, a load-balanced tier, or a single VM. The plan is the one that presets follow.

use std::borrow::Cow;

use lab_units::WindowsVersion;
use lab_workbench::free_name;
use lab_world::preset::{Clustering, GuestStorage, Tier, WitnessKind};
use lab_world::service::ServiceKind;
use lab_world::{Command, Refusal, World};

use super::{Choice, Entries, Field, Next, Problem, Step, Todo, Wizard};

/// A failover cluster whose nodes are VMs.
pub(super) static CLUSTER: Wizard = Wizard {
    name: "guest-cluster",
    verb: "Create guest cluster",
    steps: |world, entries| {
        let world = hosts_in_focus(world, entries);
        vec![
            vms_step(&world, "G", "Between 2 and 64 VMs become the nodes of their own cluster."),
            cluster_step(&world),
            storage_step(&world, entries),
            service_step(&world, "The service runs on one node. If that node fails, another one starts it."),
        ]
    },
    next: |world, entries, done| {
        let clustering = Clustering {
            name: entries.name("name"),
            storage: chosen_item(entries, "storage", &GuestStorage::ALL),
            witness: chosen_item(entries, "witness", &WitnessKind::ALL),
            heartbeats: 1 + u32::from(entries.is("second")),
        };
        next_planned(&hosts_in_focus(world, entries), entries, Some(clustering), done)
    },
    reports: false,
};

/// VMs that share the clients of a service, and no storage.
pub(super) static BALANCED: Wizard = Wizard {
    name: "balanced",
    verb: "Create service",
    steps: |world, entries| {
        let world = hosts_in_focus(world, entries);
        vec![
            vms_step(
                &world,
                "WEB",
                "Clients are spread across up to 32 VMs. With a single VM, only the host cluster protects the service.",
            ),
            service_step(&world, "Every VM runs its own copy, so no shared storage is needed."),
        ]
    },
    next: |world, entries, done| next_planned(&hosts_in_focus(world, entries), entries, None, done),
    reports: false,
};

/// The World, focused on the host cluster that gets the VMs.
fn hosts_in_focus<'a>(world: &'a World, entries: &Entries) -> Cow<'a, World> {
    let selected = entries.about.and_then(|object| object.cluster(world));
    world.about(
        selected.and_then(|id| if world.is_guest_cluster(id) { world.cluster_under(id) } else { Some(id) }),
    )
}

fn version_of_hosts(world: &World) -> WindowsVersion {
    world.node_hosts().next().map_or(WindowsVersion::Ws2012R2, |host| world.hosts[host].version)
}

/// A choice among those of `all` that have a label; the answer is the place in `all`.
fn one_of<T: Copy + PartialEq>(
    name: &'static str,
    label: &'static str,
    all: &[T],
    usual: T,
    words: impl Fn(T) -> Option<String>,
) -> Field {
    let choices =
        all.iter().enumerate().filter_map(|(at, one)| Some((at.to_string(), words(*one)?))).collect();
    Field::choice(name, label, choices, all.iter().position(|one| *one == usual).unwrap_or(0).to_string())
}

fn chosen_item<T: Copy>(entries: &Entries, name: &str, all: &[T]) -> T {
    all[entries.number(name).unwrap_or(0) as usize]
}

fn name_choice(name: String) -> Choice {
    (name.clone(), name)
}

fn vms_step(world: &World, stem: &str, words: &str) -> Step {
    let is_free = |prefix: &String| world.vms.values().all(|vm| !vm.name.is(&format!("{prefix}1")));
    let prefix = std::iter::once(stem.to_owned())
        .chain(('B'..='Z').map(|letter| format!("{stem}{letter}")))
        .find(is_free);
    let folders = world.volumes().map(|(_, csv)| name_choice(format!(r"C:\ClusterStorage\{}", csv.folder)));
    let switches = world.node_hosts().take(1).flat_map(|host| &world.hosts[host].switches);
    let version = |version: WindowsVersion| {
        lab_cluster::tool_rules(version).offered_as_guest.then(|| version.to_string())
    };
    Step::new(
        "VMs",
        words,
        vec![
            Field::text("count", "Number of VMs", "2"),
            Field::text("prefix", "Their names start with", prefix.unwrap_or_default()),
            one_of(
                "era",
                "Windows in the VMs",
                &WindowsVersion::ALL,
                version_of_hosts(world).min(WindowsVersion::Ws2012R2),
                version,
            ),
            Field::choice("folder", "Folder for their files", folders.collect(), String::new()),
            Field::choice(
                "switch",
                "Virtual switch for clients",
                switches.map(|it| name_choice(it.name.to_string())).collect(),
                String::new(),
            ),
            Field::check("apart", "Keep them on different hosts (availability set)", true)
                .help("Without anti-affinity, a drain or a failover can put all of them on one host."),
        ],
    )
}

fn cluster_step(world: &World) -> Step {
    Step::new(
        "Cluster",
        "The guest cluster gets its own heartbeat network on an external switch. A private switch would not connect VMs on different hosts.",
        vec![
            Field::text(
                "name",
                "Name of the guest cluster",
                free_name("GUEST", world.clusters.values().map(|it| &it.name)),
            ),
            Field::check("second", "Add a second heartbeat network", false),
        ],
    )
}

fn storage_step(world: &World, entries: &Entries) -> Step {
    let (hosts, guests) = (version_of_hosts(world), chosen_item(entries, "era", &WindowsVersion::ALL));
    let kind = |storage: GuestStorage| {
        let (words, version) = match storage {
            GuestStorage::Iscsi => ("iSCSI from inside the VMs", hosts),
            GuestStorage::FibreChannel => ("Virtual Fibre Channel", hosts),
            GuestStorage::Smb => ("SMB 3.0 share", guests),
            GuestStorage::SharedVhdx => ("Shared VHDX", hosts),
            GuestStorage::VhdSet => ("VHD Set", hosts.min(guests)),
        };
        storage.is_in(version).then(|| words.to_owned())
    };
    let chosen = chosen_item(entries, "storage", &GuestStorage::ALL);
    let witness = |kind| match kind {
        WitnessKind::None => Some("None"),
        WitnessKind::Disk => (chosen != GuestStorage::Smb).then_some("One more shared disk"),
        WitnessKind::FileShare => Some("File share"),
        WitnessKind::Cloud => lab_cluster::rules(guests).cloud_witness.then_some("Cloud witness"),
        WitnessKind::DiskOnly => None,
    };
    Step::new(
        "Storage",
        "Every node needs the same data disk. Virtual Fibre Channel and SMB 3.0 need 2012, Shared VHDX needs 2012 R2, and a VHD Set needs 2016.",
        vec![
            one_of(
                "storage",
                "Shared storage",
                &GuestStorage::ALL,
                GuestStorage::usual(hosts.min(guests)),
                kind,
            )
            .help(storage_advice(chosen, guests)),
            one_of("witness", "Witness", &WitnessKind::ALL, chosen.usual_witness(), |kind| {
                witness(kind).map(str::to_owned)
            })
            .help("With an even number of VMs, the witness breaks the tie when half of them fail."),
        ],
    )
}

/// What an administrator should know before choosing (facts: guest-clusters §3).
fn storage_advice(storage: GuestStorage, guests: WindowsVersion) -> &'static str {
    match storage {
        GuestStorage::Iscsi | GuestStorage::FibreChannel => {
            "The guests reach the physical SAN, which many hosting providers forbid. Check the SAN vendor's support statement."
        }
        GuestStorage::Smb if lab_cluster::tool_rules(guests).multichannel_without_rss => {
            "A 2012 VM has no Receive Side Scaling, so SMB Multichannel gains speed only from several virtual adapters."
        }
        GuestStorage::Smb => "The guests reach the file server over their own storage network.",
        GuestStorage::SharedVhdx | GuestStorage::VhdSet => {
            "The disks are files on the shared volume. The guests never see the physical storage."
        }
    }
}

fn service_step(world: &World, words: &str) -> Step {
    let kind = |kind: ServiceKind| {
        let words = match kind {
            ServiceKind::Generic => "Generic service",
            ServiceKind::FileServer | ServiceKind::ScaleOut => "File server",
            ServiceKind::Database => "Database server",
        };
        Some(format!("{words}, starts in {}", lab_text::duration(kind.startup().as_nanos())))
    };
    Step::new(
        "Service",
        words,
        vec![
            Field::text(
                "service",
                "Name of the service",
                free_name("APP", world.services.values().map(|it| &it.spec.name)),
            ),
            one_of("kind", "Kind", &ServiceKind::ALL, ServiceKind::Generic, kind),
        ],
    )
}

/// The next command of the plan.
fn next_planned(world: &World, entries: &Entries, clustering: Option<Clustering>, done: &[Command]) -> Next {
    Ok(Todo::of(plan_tier(world, entries, clustering)?.next(world, done.len()), field_of))
}

fn plan_tier(world: &World, entries: &Entries, clustering: Option<Clustering>) -> Result<Tier, Todo> {
    world.cluster().ok_or_else(|| Todo::Wrong("folder", (&Refusal::NoCluster).into()))?;
    for (field, lacks) in
        [("folder", "The cluster has no shared volume."), ("switch", "The hosts have no virtual switch.")]
    {
        if entries.text(field).is_empty() {
            return Err(Todo::Wrong(field, Problem::new(lacks, "Add one first.")));
        }
    }
    let (count, (least, most)) =
        (entries.whole_number("count")?, if clustering.is_some() { (2, 64) } else { (1, 32) });
    if !(least..=most).contains(&count) {
        return Err(entries.invalid("count", &format!("a number from {least} to {most}")));
    }
    Ok(Tier {
        service: entries.name("service"),
        kind: chosen_item(entries, "kind", &ServiceKind::ALL),
        prefix: entries.name("prefix"),
        count,
        version: chosen_item(entries, "era", &WindowsVersion::ALL),
        hosts: world.node_hosts().collect(),
        folder: entries.name("folder"),
        switch: entries.name("switch"),
        apart: entries.is("apart"),
        clustering,
    })
}

/// The field beside which the refusal of a command belongs.
fn field_of(command: &Command) -> &'static str {
    match command.inner() {
        Command::AddVm(_) | Command::AddVmRole(_) => "prefix",
        Command::AddNetwork(_) | Command::CreateCluster { .. } => "name",
        Command::AddWitnessShare { .. } | Command::Cluster(lab_cluster::Order::SetQuorum { .. }) => "witness",
        Command::AddService(_) => "service",
        _ => "",
    }
}
