//! Wizards that validate and create a cluster, and change its roles, networks and disks.

use lab_cluster::{ClusterService, Group, GroupState};
use lab_text::{counted, listed};
use lab_units::{HostId, Name, NetworkId};
use lab_workbench::free_name;
use lab_world::state::{Outcome, ValidationReport};
use lab_world::{Command, World};

use super::disks::{is_free_disk, lun_choices, lun_of};
use super::entries::{hosts_field, none_to_choose, numeric_choice};
use super::quorum::QUORUM;
use super::{Entries, Field, Next, Problem, Step, Todo, Wizard, address, role, upkeep, witness};

/// The wizards that change an existing cluster.
pub(super) static CLUSTER_SCOPED: [&Wizard; 10] = [
    &super::forced_start::FORCED_START,
    &QUORUM,
    &FILE_SERVER,
    &MIGRATION,
    &RENAME,
    &role::SETTINGS,
    &upkeep::BALANCER,
    &upkeep::UPGRADE,
    &super::spaces::ENABLE,
    &super::spaces::VOLUME,
];

/// Validates hosts before they form a cluster.
pub(super) static VALIDATE: Wizard = Wizard {
    name: "validate",
    verb: "Run all tests",
    steps: |world, entries| {
        vec![Step::new(
            "Hosts",
            "Tests whether the hosts, the networks and the storage are ready for a cluster, and shows a report.",
            vec![hosts_field(world, entries, "Hosts to test")],
        )]
    },
    next: |_, entries, done| {
        let hosts = entries.hosts();
        Ok(if done.is_empty() { Todo::Do("hosts", Command::Validate(hosts)) } else { Todo::Done })
    },
    reports: true,
};

/// A cluster of hosts.
pub(super) static CREATE: Wizard = Wizard {
    name: "cluster",
    verb: "Create cluster",
    steps: |world, entries| {
        let nodes = Step::new(
            "Nodes",
            "Choose hosts that run the same version of Windows and have the Failover Clustering feature.",
            vec![hosts_field(world, entries, "Nodes")],
        );
        vec![nodes, validation_step(world, entries), name_step(world, entries), witness::step(world, entries)]
    },
    next: create,
    reports: false,
};

fn validation_step(world: &World, entries: &Entries) -> Step {
    let (hosts, has_passed) = (entries.hosts(), has_passed(world, entries));
    let help = if has_passed { "These hosts have already passed validation." } else { "" };
    let field = Field::check("validate", "Run the validation tests first", !has_passed).help(help);
    let has_report = !hosts.is_empty() && (has_passed || entries.is("validate"));
    let words = "Microsoft supports a cluster only if none of these tests fails.";
    Step {
        report: if has_report { world.findings(&hosts) } else { Vec::new() },
        ..Step::new("Validation", words, vec![field])
    }
}

fn name_step(world: &World, entries: &Entries) -> Step {
    let hosts = entries.hosts();
    let taken = world.hosts.values().map(|host| &host.name).chain(world.clusters.values().map(|it| &it.name));
    let networks = address::networks_sentence(world, &hosts);
    Step::new(
        "Name and address",
        format!("This name and address reach the cluster no matter which node is up. {networks}"),
        vec![
            Field::text("name", "Name of the cluster", free_name("CLUSTER", taken)),
            address::field(world, &hosts),
            Field::check("storage", "Add the disks that all nodes see", true).help("Raw disks are skipped."),
        ],
    )
}

fn create(world: &World, entries: &Entries, done: &[Command]) -> Next {
    let hosts = entries.hosts();
    if entries.is("validate") {
        if done.is_empty() {
            return Ok(Todo::Do("hosts", Command::Validate(hosts)));
        }
        require_passed_validation(world)?;
    }
    if matches!(done.last().map(Command::inner), Some(Command::Admin(_))) {
        return Ok(Todo::Done);
    }
    let address = address::entered(world, entries)?;
    if done.len() == usize::from(entries.is("validate")) {
        let no_storage = !entries.is("storage") || must_pick_disks(world, &hosts);
        return Ok(Todo::Do(
            "name",
            Command::CreateCluster { name: entries.name("name"), hosts, no_storage },
        ));
    }
    let quorum = witness::chosen(entries)?;
    if !is_formed(world, &hosts) {
        return Ok(Todo::Wait("the cluster has formed"));
    }
    let own = world.about(world.cluster_of(hosts[0]));
    if let Some(storage) = entries.is("storage").then(|| next_storage_step(&own, done)).flatten() {
        return Ok(storage);
    }
    Ok(match quorum.next(&own, done)? {
        Todo::Do(field, command) => Todo::Do(field, own.address(command)),
        Todo::Done => address.map_or(Todo::Done, |address| address::assign(world, hosts[0], address)),
        other => other,
    })
}

/// The command that creates a cluster takes every disk that some node sees, even a raw one.
fn must_pick_disks(world: &World, hosts: &[HostId]) -> bool {
    let is_shared = |lun| hosts.iter().all(|host| world.disk_number(*host, lun).is_some());
    let mut seen =
        hosts.iter().filter_map(|host| world.hosts.get(*host)).flat_map(|host| host.disks.values());
    seen.any(|disk| {
        !world.is_local_drive(disk.lun) && (world.luns[disk.lun].table.is_none() || !is_shared(disk.lun))
    })
}

/// Adds the disks that all nodes see to a new cluster.
fn next_storage_step(world: &World, done: &[Command]) -> Option<Todo> {
    let added = |command: &Command| match command.inner() {
        Command::AddClusterDisk(lun) => Some(*lun),
        _ => None,
    };
    // A disk that becomes the witness leaves its group.
    let is_ordered = |command: &Command| matches!(command.inner(), Command::Cluster(_));
    if !done.iter().any(is_ordered)
        && done.iter().filter_map(added).any(|lun| world.group_of_disk(lun).is_none())
    {
        return Some(Todo::Wait("the cluster has added its disks"));
    }
    let lun = world.unclustered_disks().find(|lun| world.admit_shared_disk(*lun).is_ok())?;
    Some(Todo::Do("storage", world.address(Command::AddClusterDisk(lun))))
}

/// Whether these hosts have passed validation, and the report is still current.
fn has_passed(world: &World, entries: &Entries) -> bool {
    let is_of_today = |report: &ValidationReport| {
        report.hosts == entries.hosts() && report.findings == world.findings(&report.hosts)
    };
    world.validation.as_ref().is_some_and(is_of_today) && require_passed_validation(world).is_ok()
}

/// Blocks the wizard if the last validation had failures.
fn require_passed_validation(world: &World) -> Result<(), Todo> {
    let failed = world
        .validation
        .as_ref()
        .map_or(0, |it| it.findings.iter().filter(|it| it.outcome == Outcome::Failed).count());
    if failed == 0 {
        return Ok(());
    }
    let fact =
        format!("The wizard cannot continue, because {} failed during validation.", counted(failed, "test"));
    Err(Todo::Wrong("validate", Problem::new(fact, "Press Cancel, and fix the problems in the report.")))
}

/// Whether every node has joined, the witness is held, and nothing is pending.
fn is_formed(world: &World, hosts: &[HostId]) -> bool {
    let world = world.about(hosts.first().and_then(|host| world.cluster_of(*host)));
    let services = || hosts.iter().filter_map(|host| world.hosts.get(*host)?.service());
    let settled = |group: &Group| {
        !matches!(group.state, GroupState::OnlinePending | GroupState::OfflinePending | GroupState::Moving)
    };
    services().filter(|service| service.is_quorate()).count() == hosts.len()
        && world.database().is_some_and(|database| {
            let held = database.witness.is_none() || services().any(ClusterService::owns_witness);
            held && database.prior_votes.is_none() && database.groups.values().all(settled)
        })
}

/// A clustered file server on a disk of Available Storage.
pub(super) static FILE_SERVER: Wizard = Wizard {
    name: "file-server",
    verb: "Make file server",
    steps: |world, entries| {
        let fits = |lun| world.clustered(lun) && is_free_disk(world, lun);
        vec![Step::new(
            "The role",
            "The file server stores its shares on one clustered disk, which moves with it. It cannot use a shared volume.",
            vec![
                Field::choice("lun", "Disk", lun_choices(world, fits), entries.subject_id("lun")),
                Field::text("name", "Name of the file server", "FS1"),
            ],
        )]
    },
    next: |world, entries, done| {
        if !done.is_empty() {
            return Ok(Todo::Done);
        }
        let (lun, _) = lun_of(world, entries).ok_or_else(|| none_to_choose("lun", "disk"))?;
        Ok(Todo::Do("name", Command::AddFileServer { lun, name: entries.name("name") }))
    },
    reports: false,
};

/// The networks that live migrations may use.
pub(super) static MIGRATION: Wizard = Wizard {
    name: "migration",
    verb: "Choose networks",
    steps: |world, _| {
        let cluster = world.cluster();
        let used = world.networks.iter().filter(|(id, _)| {
            cluster.is_some_and(|its| its.networks.contains_key(id))
                && !lab_view::hardware::is_only_switch(world, *id)
        });
        let now = world.migration_networks();
        // The list gives the order of preference, so it begins with the present one.
        let mut used: Vec<_> = used.collect();
        used.sort_by_key(|(id, _)| now.iter().position(|it| it == id).unwrap_or(usize::MAX));
        let networks =
            used.into_iter().map(|(id, network)| numeric_choice(id, network.name.as_str())).collect();
        let now = Some(now.iter().map(|id| id.0.to_string()).collect::<Vec<_>>().join("\n"));
        let words = if world.is_converged() {
            "SMB uses all of the fastest networks at once. Without SMB, a migration uses the first working network."
        } else {
            "Memory is copied over the first working network in this list."
        };
        // A lesson may leave the boxes empty, which would read as the present setting.
        let chosen = world.chosen_migration_networks().into_iter().filter_map(|id| world.networks.get(id));
        let chosen = Vec::from_iter(chosen.map(|it| it.name.to_string()));
        vec![Step::new(
            "Networks",
            format!("{words} Chosen so far: {}.", listed(&chosen, "none")),
            vec![
                Field::many("networks", "Live migration uses", networks, now)
                    .help("If you tick none, the cluster chooses."),
            ],
        )]
    },
    next: |_, entries, done| {
        let networks = entries.numbers("networks").into_iter().map(NetworkId).collect();
        let command = Command::SetMigrationNetworks(networks);
        Ok(if done.is_empty() { Todo::Do("networks", command) } else { Todo::Done })
    },
    reports: false,
};

/// Renames a clustered disk.
pub(super) static RENAME: Wizard = Wizard {
    name: "rename",
    verb: "Rename",
    steps: |world, entries| {
        let disks = world.cluster().into_iter().flat_map(|cluster| cluster.disks.iter());
        let disks = disks.map(|(lun, name)| numeric_choice(*lun, name.as_str())).collect();
        let own = lun_of(world, entries).map(|(_, lun)| lun.name.to_string()).unwrap_or_default();
        vec![Step::new(
            "The name",
            "Use a name that shows what the disk is for, such as the name of its VM, instead of \"Cluster Disk 1\".",
            vec![
                Field::choice("lun", "Disk", disks, entries.subject_id("lun")),
                Field::text("name", "New name", own),
            ],
        )]
    },
    next: |world, entries, done| rename_disk(world, entries, done),
    reports: false,
};

fn rename_disk(world: &World, entries: &Entries, done: &[Command]) -> Next {
    if !done.is_empty() {
        return Ok(Todo::Done);
    }
    let (lun, _) = lun_of(world, entries).ok_or_else(|| none_to_choose("lun", "disk"))?;
    let name: Name = entries.name("name");
    Ok(Todo::Do("name", Command::RenameDisk { lun, name }))
}
