//! Maintenance mode of a disk.

use lab_units::CsvId;

use super::resource::emit_resource;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::common::{CLUSTER, database};
use crate::cmdlet::windows::cluster::disks::volume::volume_object;

const DISK: Param = Param::new("Name", Names::ClusterDisk.kind(), "The disk or shared volume.")
    .at(0)
    .required()
    .alias(&["InputObject"])
    .from_pipe(Pipe::Either);

pub(crate) const SUSPEND: Cmdlet = Cmdlet {
    name: "Suspend-ClusterResource",
    synopsis: "Puts a disk into maintenance mode. The VMs on a Cluster Shared Volume go offline, but roles on any other disk stay online. With -RedirectedAccess, all I/O to a shared volume goes through its coordinator instead.",
    signature: &[
        DISK,
        Param::new("RedirectedAccess", Kind::Switch, "All I/O goes through the coordinator.")
            .alias(&["FileSystemRedirectedAccess"]),
        FORCE,
        CLUSTER,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2019 -Seed 1\nSuspend-ClusterResource 'Cluster Disk 2' -RedirectedAccess -Force\nGet-ClusterSharedVolumeState | Format-Table Node, StateInfo, FileSystemRedirectedIOReason",
        output: "Node            StateInfo FileSystemRedirectedIOReason\n----            --------- ----------------------------\nHV1                Direct      NotFileSystemRedirected\nHV2  FileSystemRedirected                  UserRequest",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Now(suspend)),
    ..WINDOWS_CMDLET
};

fn suspend(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    match (named_disk(run)?, run.flag("RedirectedAccess")) {
        (Disk::Shared(csv), true) => change(run, csv, Command::RedirectCsv { csv, on: true }),
        (Disk::Shared(csv), false) => change(run, csv, Command::MaintainCsv { csv, on: true }),
        (Disk::Ordinary(lun), false) => maintain_disk(run, lun, true),
        (Disk::Ordinary(_), true) => {
            let message =
                format!("{} is not a Cluster Shared Volume, so it cannot be redirected.", run.word("Name"));
            Err(ErrorRecord::refusal(Category::InvalidOperation, "NotASharedVolume", message)
                .hint("Omit -RedirectedAccess to put the disk into maintenance mode."))
        }
    }
}

pub(crate) enum Disk {
    Shared(CsvId),
    Ordinary(LunId),
}

fn named_disk(run: &Invocation<'_>) -> Result<Disk, ErrorRecord> {
    database(run)?;
    let lun = find::cluster_disk(run.world(), &run.word("Name"))?;
    let shared = run.world().volumes().find(|(_, csv)| csv.lun == lun);
    Ok(shared.map_or(Disk::Ordinary(lun), |(csv, _)| Disk::Shared(csv)))
}

/// Begins or ends the maintenance of an ordinary disk, and shows the disk.
fn maintain_disk(run: &mut Invocation<'_>, lun: LunId, on: bool) -> Result<(), ErrorRecord> {
    let name = run.word("Name");
    if !run.should_process(&name) {
        return Ok(());
    }
    submit_if_changed(run, Command::Upkeep(Upkeep::MaintainDisk(lun, on)))?;
    emit_resource(run, &name)
}

/// Submits the command, and emits the volume when maintenance begins or ends.
fn change(run: &mut Invocation<'_>, csv: CsvId, command: Command) -> Result<(), ErrorRecord> {
    let name = run.word("Name");
    if run.should_process(&name) {
        let maintains = matches!(command, Command::MaintainCsv { .. });
        submit_if_changed(run, command)?;
        if maintains {
            let object = volume_object(run.world(), database(run)?, csv);
            run.emit(object);
        }
    }
    Ok(())
}

pub(crate) const RESUME: Cmdlet = Cmdlet {
    name: "Resume-ClusterResource",
    synopsis: "Takes a disk out of maintenance mode, or turns off redirected access to a Cluster Shared Volume.",
    signature: &[DISK, CLUSTER],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2019 -Seed 1\nSuspend-ClusterResource 'Cluster Disk 2' -RedirectedAccess\nResume-ClusterResource 'Cluster Disk 2'\n(Get-ClusterSharedVolumeState).StateInfo",
        output: "Direct\nDirect",
    }],
    run: Run::Needs(&[Need::StableCluster], &Run::Now(resume)),
    ..WINDOWS_CMDLET
};

fn resume(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let csv = match named_disk(run)? {
        Disk::Shared(csv) => csv,
        Disk::Ordinary(lun) => return maintain_disk(run, lun, false),
    };
    let maintained = run.world().csvs[csv].maintenance;
    let on = false;
    change(
        run,
        csv,
        if maintained { Command::MaintainCsv { csv, on } } else { Command::RedirectCsv { csv, on } },
    )
}
