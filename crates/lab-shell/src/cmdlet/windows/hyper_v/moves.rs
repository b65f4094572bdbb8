//! Moves a VM to a host that shares nothing with its own, or moves only its files (facts: migration §6).

use lab_cluster::MoveKind;

use super::disks::vm_files::tidy;
use super::vm::{VM_NAME, VM_OBJECT, wait_on_each_vm};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::move_groups;
use crate::cmdlet::windows::common::wait;
use crate::cmdlet::windows::edit::{given_path, invalid_argument};
use crate::host::Lab;
use crate::mirror::show_why_hint;

pub(super) const MOVE_VM: Cmdlet = Cmdlet {
    name: "Move-VM",
    synopsis: "Moves running VMs and all their files to another host, or clustered VMs to another node, and waits for the move to finish.",
    signature: &[
        VM_NAME.single_in_windows(),
        Param::new("DestinationHost", Names::Host.kind(), "The destination host.")
            .at(1)
            .alias(&["DestinationCimSession"])
            .required(),
        Param::new(
            "IncludeStorage",
            Kind::Switch,
            "Moves the files too. The files of an unclustered VM always move.",
        ),
        Param::new(
            "DestinationStoragePath",
            Kind::Text,
            "The destination folder. The default is that host's folder for VMs.",
        ),
        VM_OBJECT,
        crate::cmdlet::windows::edit::PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness None -Era 2022\nEnable-VMMigration -ComputerName N1, N2\nNew-VM A -ComputerName N1 | Start-VM\nMove-VM A N2 -IncludeStorage -ComputerName N1\n(Get-VM A -ComputerName N2).ComputerName",
        output: "N2",
    }],
    run: Run::Waits(|run| Box::pin(move_vm(run))),
    ..WINDOWS_CMDLET
};

async fn move_vm(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let host = find::host(run.world(), run.text("DestinationHost").unwrap_or_default())?;
    let default = run.world().hosts[host].vm_path.clone();
    let path = given_path(run, "DestinationStoragePath").map_or(default, Name::from);
    wait_on_each_vm(run, "Name", async |run, vm| {
        let name = run.world().vms[vm].name.to_string();
        if !run.should_process(&name) {
            return Ok(());
        }
        if let Some((group, node)) = within_cluster(run, vm, host) {
            move_groups(run, &name, &[group], Some(node), MoveKind::Live).await?;
        } else {
            match run.submit(Command::MoveStorage { vm, to: Some(host), path: path.clone() }) {
                Err(error) if error.id == "VmClustered" && !run.flag("IncludeStorage") => {
                    return Err(error.lacking(
                        "In the lab, Move-VM moves a clustered VM only by live migration within its cluster.",
                    ));
                }
                other => other?,
            }
            wait(run, LIMIT, &format!("Moving {name}"), |world| world.vms[vm].moving.is_none()).await?;
            check_arrival(run, vm, |world| world.vm_place(vm) == host)?;
            warn_of_differences(run, vm);
        }
        super::vm::pass_thru_vm(run, vm);
        Ok(())
    })
    .await
}

/// The role and its destination, if this is a live migration in the VM's cluster. That cluster becomes the target.
fn within_cluster(run: &mut Invocation<'_>, vm: VmId, to: HostId) -> Option<(GroupId, NodeId)> {
    let world = run.world();
    let (group, cluster) = (world.vms[vm].group?, world.cluster_of(world.vm_instance(vm)?.0));
    if cluster != world.cluster_of(to)
        || run.flag("IncludeStorage")
        || run.text("DestinationStoragePath").is_some()
    {
        return None;
    }
    run.set_target_cluster(cluster);
    Some((group, run.world().node_of(to)?))
}

/// Longer than copying the largest virtual disk takes.
const LIMIT: SimDuration = SimDuration::from_secs(48 * 3_600);

pub(super) const MOVE_STORAGE: Cmdlet = Cmdlet {
    name: "Move-VMStorage",
    synopsis: "Moves the files of running VMs to another folder or volume, and waits for the move to finish.",
    notes: &["The cmdlet waits at most 48 hours of simulated time for the move."],
    signature: &[
        VM_NAME.single_in_windows(),
        Param::new("DestinationStoragePath", Kind::Text, "The folder.")
            .at(1)
            .not_with(&["VirtualMachinePath"]),
        Param::new(
            "VirtualMachinePath",
            Kind::Text,
            "The folder for the VM's configuration. The lab moves all the VM's files there.",
        ),
        Param::new("SnapshotFilePath", Kind::Text, "The folder of its checkpoints.")
            .not_with(&["DestinationStoragePath"]),
        Param::new("SmartPagingFilePath", Kind::Text, "The folder of its paging file.")
            .not_with(&["DestinationStoragePath"]),
        Param::new("Vhds", Kind::Any, "For each disk, its SourceFilePath and DestinationFilePath.")
            .not_with(&["DestinationStoragePath"]),
        super::disks::drive::UNVERIFIED,
        VM_OBJECT,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022 -Seed 1\nMove-VMStorage SQL1 C:\\ClusterStorage\\Volume1\\Other -ComputerName HV1",
        output: "WARNING: The lab moves disks directly into the destination folder. Windows uses the subfolder 'Virtual Hard Disks'.",
    }],
    run: Run::Waits(|run| Box::pin(move_storage(run))),
    ..WINDOWS_CMDLET
};

async fn move_storage(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let path = destination(run)?;
    wait_on_each_vm(run, "Name", async |run, vm| {
        let name = run.world().vms[vm].name.to_string();
        if run.should_process(&name) {
            if run.world().vms[vm].path == path
                && !path.is(&super::disks::vm_folder::VmFolders::of(run.session()).path(vm))
            {
                run.gap(
                    "The lab cannot move a VM to the folder that was passed to New-VM.",
                    "Choose another folder.",
                );
            }
            run.submit(Command::MoveStorage { vm, to: None, path: path.clone() })?;
            wait(run, LIMIT, &format!("Moving the files of {name}"), |world| world.vms[vm].moving.is_none())
                .await?;
            check_arrival(run, vm, |world| world.vms[vm].path.is(path.as_str()))?;
            warn_of_differences(run, vm);
        }
        Ok(())
    })
    .await
}

/// The one folder for all files. If the script spreads them over several, that is a gap.
fn destination(run: &mut Invocation<'_>) -> Result<Name, ErrorRecord> {
    if let Some(path) = given_path(run, "DestinationStoragePath") {
        return Ok(path.into());
    }
    let path =
        given_path(run, "VirtualMachinePath").map(|path| Name::from(tidy(&path))).ok_or_else(|| {
            if ["Vhds", "SnapshotFilePath", "SmartPagingFilePath"].iter().any(|it| run.value(it).is_some()) {
                return invalid_argument(
                    "NotModelled",
                    "The lab cannot move only some files of a VM.",
                    "-DestinationStoragePath moves them all.",
                );
            }
            invalid_argument(
                "MissingMandatoryParameter",
                "No destination was specified.",
                "Give -DestinationStoragePath.",
            )
        })?;
    let disks: Vec<String> =
        run.items("Vhds").iter().map(|disk| tidy(&disk.member("DestinationFilePath").to_string())).collect();
    let others = ["SnapshotFilePath", "SmartPagingFilePath"].into_iter().filter_map(|name| run.text(name));
    let folders = disks.iter().map(|disk| disk.rsplit_once('\\').map_or("", |(folder, _)| folder));
    if disks.is_empty() || !folders.chain(others).all(|folder| path.is(&tidy(folder))) {
        run.gap("The lab keeps all files of a VM in one folder.", "They go to -VirtualMachinePath.");
    }
    Ok(path)
}

/// Facts: hyper-v §4. The lab cannot follow Windows, because saved runs depend on the paths and the time of a move.
fn warn_of_differences(run: &mut Invocation<'_>, vm: lab_units::VmId) {
    let first_disk = run.world().disk_files().into_iter().find(|disk| disk.vm == Some(vm));
    if first_disk.is_some_and(|disk| !disk.format.is_fixed) {
        run.advise_script_file(
            "The lab copies a dynamic disk at its full size, so Windows may be much faster.",
        );
    }
    if run.value("DestinationStoragePath").is_some() && run.reports_differences() {
        run.differs_slightly(&[MISPLACED_DISK.what, MISPLACED_DISK.hint].join(" "));
        let disks = run.world().disk_files().into_iter().filter(|disk| disk.vm == Some(vm));
        let paths: Vec<_> = disks.map(|disk| disk.vhd.path).collect();
        run.outside_mut::<Lab>().misplaced_disks.extend(paths);
    }
}

pub(crate) const MISPLACED_DISK: Difference = Difference::new(
    &["Path"],
    "The lab moves disks directly into the destination folder.",
    "Windows uses the subfolder 'Virtual Hard Disks'.",
)
.when(|lab, disk, _| {
    let path = disk.get("Path").and_then(Value::as_str);
    path.is_some_and(|path| Lab::of(lab).misplaced_disks.iter().any(|it| it.is(path)))
});

/// A move that has ended without arriving was aborted.
fn check_arrival(
    run: &Invocation<'_>,
    vm: lab_units::VmId,
    has_arrived: impl Fn(&lab_world::World) -> bool,
) -> Result<(), ErrorRecord> {
    let machine = &run.world().vms[vm];
    if machine.moving.is_some() || has_arrived(run.world()) {
        return Ok(());
    }
    let name = &machine.name;
    Err(ErrorRecord::refusal(
        crate::Category::InvalidOperation,
        "MoveFailed",
        format!("The move of {name} failed."),
    )
    .hint(format!("{name} stays where it was. {}", show_why_hint(name.as_str()))))
}
