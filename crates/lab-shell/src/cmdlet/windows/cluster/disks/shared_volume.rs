//! The cmdlets of Cluster Shared Volumes.

use lab_cluster::{MoveKind, Order};
use lab_units::CsvId;
use lab_world::state::{CsvMode, RedirectCause};

use super::volume::{device_name, group, volume_object, volumes};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{
    CLUSTER, database, group_owner, group_state, host_of, is_on, is_settled,
};
use crate::cmdlet::windows::cluster::object_ref;
use crate::cmdlet::windows::cluster::resources::resource::emit_resource;
use crate::cmdlet::windows::cluster::roles::moves::check_destination;
use crate::cmdlet::windows::cluster::roles::order::move_and_wait;
use crate::cmdlet::windows::common::wait;
use crate::types::enums;

pub(crate) const GET_SHARED_VOLUME: Cmdlet = Cmdlet {
    name: "Get-ClusterSharedVolume",
    synopsis: "Lists the Cluster Shared Volumes with the node that coordinates each.",
    signature: &[
        Param::new("Name", Kind::List(&Names::Csv.kind()), "Only these names. Wildcards are allowed.")
            .at(0)
            .from_pipe(Pipe::Either),
        Param::new(
            "InputObject",
            Names::Node.kind(),
            "A node, to list the volumes that it coordinates, or a piped virtual disk.",
        )
        .from_pipe(Pipe::Type(&["ClusterNode", "VirtualDisk"]))
        .list_in_windows(),
        CLUSTER,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-ClusterSharedVolume",
        output: "Name           State  Node\n----           -----  ----\nCluster Disk 2 Online HV1",
    }],
    run: Run::Now(get_shared_volume),
    ..WINDOWS_CMDLET
};

fn get_shared_volume(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    database(run)?;
    if run.lab().script.has_stranded_volumes {
        run.differs(
            "In the lab, drained shared volumes do not fail back. On Windows, they probably do.",
            "Move-ClusterSharedVolume moves them back.",
        );
    }
    let all = volumes(run.world());
    let disk = run.input().first().filter(|it| it.type_name() == "VirtualDisk");
    let lun = disk.map(|it| run.world().lun_of_virtual_disk(&it.member("FriendlyName").to_string().into()));
    let node = run
        .text("InputObject")
        .filter(|_| lun.is_none())
        .map(|node| find::node(run.world(), node))
        .transpose()?;
    for csv in select_by_name(run, "Name", "Cluster Shared Volume", &all)? {
        if node.is_some() && group_owner(run.world(), run.world().csvs[csv].group) != node {
            continue;
        }
        if lun.is_some_and(|lun| lun != Some(run.world().csvs[csv].lun)) {
            continue;
        }
        let object = volume_object(run.world(), database(run)?, csv);
        run.emit(object);
    }
    Ok(())
}

/// How each node reaches a volume (facts: storage §6).
pub(crate) const GET_SHARED_VOLUME_STATE: Cmdlet = Cmdlet {
    name: "Get-ClusterSharedVolumeState",
    synopsis: "Shows for each node whether it reaches a Cluster Shared Volume directly or through the coordinator.",
    signature: &[
        Param::new("Name", Kind::List(&Names::Csv.kind()), "Only these names. Wildcards are allowed.")
            .at(0)
            .alias(&["InputObject"])
            .from_pipe(Pipe::Either),
        Param::new("Node", Kind::List(&Names::Node.kind()), "Only for these nodes.")
            .from_pipe(Pipe::Type(&["ClusterNode"])),
        CLUSTER,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2019 -Seed 1\nGet-ClusterSharedVolumeState | Format-Table Name, Node, StateInfo",
        output: "Name           Node StateInfo\n----           ---- ---------\nCluster Disk 2 HV1     Direct\nCluster Disk 2 HV2     Direct",
    }],
    run: Run::Now(get_shared_volume_state),
    ..WINDOWS_CMDLET
};

fn get_shared_volume_state(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let nodes: Vec<NodeId> = database(run)?.nodes.keys().copied().collect();
    run.world().admit_volume_state().map_err(|refusal| error_of(&refusal))?;
    let only = crate::cmdlet::windows::cluster::common::nodes(run, "Node")?;
    let all = volumes(run.world());
    for csv in select_by_name(run, "Name", "Cluster Shared Volume", &all)? {
        // Facts: s2d V2.
        let lun = run.world().csvs[csv].lun;
        if run.world().is_virtual_disk(lun) && !run.world().luns[lun].is_refs() && run.reports_differences() {
            run.warn_once("Windows may show an NTFS volume of Storage Spaces Direct as BlockRedirected where the lab shows Direct.".into());
        }
        for node in nodes.iter().filter(|node| only.is_empty() || only.contains(node)) {
            if let Some(object) = state_object(run.world(), csv, *node)? {
                run.emit(object);
            }
        }
    }
    Ok(())
}

/// How a node reaches a volume; nothing for a node whose service does not run.
fn state_object(world: &World, csv: CsvId, node: NodeId) -> Result<Option<Object>, ErrorRecord> {
    let host = host_of(world, node)?;
    let Some(mode) = lab_view::storage::reported_mode(world, host, csv) else { return Ok(None) };
    let volume = &world.csvs[csv];
    let (block, file_system) = match mode {
        CsvMode::FileSystem(RedirectCause::Refs) => ("NotBlockRedirected", "FileSystemReFs"),
        CsvMode::Direct => ("NotBlockRedirected", "NotFileSystemRedirected"),
        // Windows has no reason of its own for a snapshot. Assumed: the backup program asks as a user would.
        CsvMode::FileSystem(RedirectCause::UserRequest | RedirectCause::Snapshot) => {
            ("NotBlockRedirected", "UserRequest")
        }
        CsvMode::FileSystem(RedirectCause::NoDiskConnectivity) => {
            ("NotBlockRedirected", "NoDiskConnectivity")
        }
        // The volume has no coordinator, which is not this node's fault.
        CsvMode::Paused if world.reaches_lun(host, volume.lun) => {
            ("NotBlockRedirected", "NotFileSystemRedirected")
        }
        CsvMode::Block | CsvMode::Paused | CsvMode::NoAccess => {
            ("NoDiskConnectivity", "NotFileSystemRedirected")
        }
    };
    Ok(Some(
        Object::new("ClusterSharedVolumeState")
            .with("Name", crate::find::disk_name(world, volume.lun).as_str())
            .with("Node", object_ref::node(world, node))
            .with("StateInfo", enums::VOLUME_STATE.value(lab_view::storage::mode_word(mode)))
            .with("BlockRedirectedIOReason", enums::BLOCK_REASON.value(block))
            .with("FileSystemRedirectedIOReason", enums::FILE_SYSTEM_REASON.value(file_system))
            .with("VolumeFriendlyName", volume.folder.as_str())
            .with("VolumeName", device_name(world, csv)),
    ))
}

/// A volume is online seconds after it is added.
const LIMIT: SimDuration = SimDuration::from_secs(60);

pub(crate) const ADD_SHARED_VOLUME: Cmdlet = Cmdlet {
    name: "Add-ClusterSharedVolume",
    synopsis: "Converts a disk in Available Storage to a Cluster Shared Volume, which appears under C:\\ClusterStorage on every node.",
    signature: &[
        Param::new("Name", Kind::List(&Names::ClusterDisk.kind()), "The disks.")
            .at(0)
            .required()
            .alias(&["InputObject"])
            .from_pipe(Pipe::Either),
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness None -Era 2012R2 -Seed 1\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nGrant-LabLun Data -To N1, N2\nUpdate-HostStorageCache -CimSession N1, N2\nEnter-PSSession N1\nSet-Disk 2 -IsOffline $false\nInitialize-Disk 2\nNew-Partition 2 -UseMaximumSize -DriveLetter F | Format-Volume | Out-Null\nExit-PSSession\nGet-ClusterAvailableDisk | Add-ClusterDisk | Add-ClusterSharedVolume",
        output: "Name           State  Node\n----           -----  ----\nCluster Disk 2 Online N1",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(add_shared_volume(run)))),
    ..WINDOWS_CMDLET
};

async fn add_shared_volume(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let mut names = run.texts("Name");
    // An empty list names no disk, which is an error too.
    let last = names.pop().unwrap_or_default();
    for name in names {
        if let Err(error) = add(run, &name).await {
            run.write_error(error);
        }
    }
    add(run, &last).await
}

async fn add(run: &mut Invocation<'_>, name: &str) -> Result<(), ErrorRecord> {
    database(run)?;
    let lun = find::cluster_disk(run.world(), name)?;
    if !run.should_process(name) {
        return Ok(());
    }
    let csv = run.world().csvs.next_id();
    run.submit(Command::AddCsv(lun))?;
    // Stored runs keep files there under that letter.
    if let Some(letter) = run.world().luns[lun].letter() {
        run.advise_script_file(&format!(
            "The lab still accepts paths on {letter}:, but on Windows a shared volume loses its drive letter."
        ));
    }
    wait(run, LIMIT, &format!("Adding {name}"), |world: &World| {
        match group(world, csv).and_then(|group| group_state(world, group)) {
            Some(GroupState::Online) => world.csvs[csv].coordinator.is_some(),
            state => state == Some(GroupState::Failed),
        }
    })
    .await?;
    let object = volume_object(run.world(), database(run)?, csv);
    run.emit(object);
    Ok(())
}

pub(crate) const MOVE_SHARED_VOLUME: Cmdlet = Cmdlet {
    name: "Move-ClusterSharedVolume",
    synopsis: "Moves a Cluster Shared Volume to another coordinator node.",
    signature: &[
        Param::new("Name", Names::Csv.kind(), "The volume.")
            .at(0)
            .required()
            .alias(&["InputObject"])
            .from_pipe(Pipe::Either)
            .shifted_to("Node", &["ClusterGroup", "ClusterSharedVolume"]),
        Param::new("Node", Names::Node.kind(), "The new coordinator. By default, the cluster chooses.").at(1),
        WAIT,
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nMove-ClusterSharedVolume 'Cluster Disk 2' -Node HV2",
        output: "Name           State  Node\n----           -----  ----\nCluster Disk 2 Online HV2",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Waits(|run| Box::pin(move_shared_volume(run)))),
    ..WINDOWS_CMDLET
};

async fn move_shared_volume(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.word("Name");
    database(run)?;
    let csv = find::csv(run.world(), &name)?;
    let node = run.text("Node").map(|node| find::node(run.world(), node)).transpose()?;
    if !run.should_process(&name) {
        return Ok(());
    }
    let id = run.world().csvs[csv].group;
    let before = group_owner(run.world(), id);
    let command = match node {
        // A move to the present owner succeeds and does nothing (MS-CMRP 3.1.4.2.53).
        Some(node) if is_on(run.world(), id, node) => None,
        Some(node) => {
            let (world, to) = (run.world(), host_of(run.world(), node)?);
            let reversal =
                world.reversal_for_move(world.csvs[csv].lun, to).transpose().map_err(|it| error_of(&it))?;
            Some(reversal.unwrap_or(Command::MoveCsv { csv, to }))
        }
        None => {
            check_destination(run, &name, id)?;
            Some(Command::Cluster(Order::Move { group: id, to: None, kind: MoveKind::Quick }))
        }
    };
    let has_arrived = |world: &World, group| {
        let owner = group_owner(world, group);
        let is_there = if node.is_some() { owner == node } else { owner != before };
        let state = group_state(world, group);
        // An offline volume has no coordinator.
        let is_ready = world.csvs[csv].coordinator.is_some() || state == Some(GroupState::Offline);
        is_there && state.is_some_and(is_settled) && is_ready
    };
    if let Some(command) = command {
        move_and_wait(run, &format!("Moving {name}"), (id, node), command, has_arrived).await?;
    }
    let object = volume_object(run.world(), database(run)?, csv);
    run.emit(object);
    Ok(())
}

pub(crate) const REMOVE_SHARED_VOLUME: Cmdlet = Cmdlet {
    name: "Remove-ClusterSharedVolume",
    synopsis: "Returns a Cluster Shared Volume to Available Storage. Virtual machines on the volume lose access to their files.",
    signature: &[
        Param::new("Name", Names::Csv.kind(), "The volume, by the name of its disk.")
            .at(0)
            .required()
            .alias(&["InputObject"])
            .from_pipe(Pipe::Either)
            .list_in_windows(),
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nRemove-ClusterSharedVolume 'Cluster Disk 2'",
        output: "Name           State  OwnerGroup        ResourceType\n----           -----  ----------        ------------\nCluster Disk 2 Online Available Storage Physical Disk",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Now(remove_shared_volume)),
    ..WINDOWS_CMDLET
};

fn remove_shared_volume(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    database(run)?;
    let name = run.word("Name");
    let csv = find::csv(run.world(), &name)?;
    if run.carry_out(&name, Command::RemoveCsv(csv))? {
        emit_resource(run, &name)?;
    }
    Ok(())
}
