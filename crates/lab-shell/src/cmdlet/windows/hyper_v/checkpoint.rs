//! Checkpoints of a VM, and the space that they take (facts: space §1).

use lab_cluster::settings::table::CHECKPOINT_TYPE;
use lab_world::Event;
use lab_world::command::VmAction;
use lab_world::fault::{BACKUP, Fault, FaultTarget};
use lab_world::upkeep::edit::Owner;
use lab_world::upkeep::{UpkeepEvent, VmChange};

use super::disks::vm_drives::slots;
use super::disks::vm_files::{check_storage, layer_path, tidy};
use super::power::stop;
use super::vm::{OF_VM, VM_NAME, VM_OBJECT, on_each_vm, selected_vms, vm_part_object, wait_on_each_vm};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::emit_named;
use crate::cmdlet::windows::edit::{GivenParts, PASSTHRU, require};
use crate::cmdlet::windows::guid::{GuidKind, named_guid};
use crate::cmdlet::windows::system::arguments::not_modelled;

const NAMES: Param =
    Param::new("Name", Kind::List(&Kind::Text), "Only these checkpoints. Wildcards are allowed.").at(1);

pub(super) const TAKE: Cmdlet = Cmdlet {
    name: "Checkpoint-VM",
    synopsis: "Creates a checkpoint, which freezes a VM's virtual disk. Later writes go to a new file that grows over time.",
    notes: &["Unlike on Windows, a checkpoint consists only of its disk files."],
    signature: &[
        VM_NAME,
        Param::new(
            "SnapshotName",
            Kind::Text,
            "The name of the checkpoint. The default is the VM's name and the time.",
        )
        .at(1)
        .alias(&["CheckpointName"]),
        VM_OBJECT,
        PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nCheckpoint-VM APP -SnapshotName Before -ComputerName N1\n(Get-VM APP -ComputerName N1).ParentSnapshotName",
        output: "Before",
    }],
    run: Run::Now(create_checkpoint),
    ..WINDOWS_CMDLET
};

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-VMSnapshot",
    aliases: &["Get-VMCheckpoint"],
    synopsis: "Lists the checkpoints of VMs, with the space that each uses.",
    signature: &[
        OF_VM,
        NAMES.single_in_windows(),
        Param::new(
            "SnapshotType",
            Kind::Text,
            "Only this type: Standard, or for the recovery points of a replica, Replica or AppConsistentReplica.",
        ),
        VM_OBJECT,
        VM_HOST,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nCheckpoint-VM APP -SnapshotName Before -ComputerName N1\nSet-LabVMDiskLoad APP 800Mbps\nWait-Lab 1m\n[math]::Round((Get-VMSnapshot APP -ComputerName N1).FileSize / 1gb, 1)",
        output: "5.6",
    }],
    run: Run::Now(list_checkpoints),
    ..WINDOWS_CMDLET
};

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-VMSnapshot",
    aliases: &["Remove-VMCheckpoint"],
    synopsis: "Deletes checkpoints and merges their files.",
    signature: &[
        OF_VM,
        NAMES,
        Param::new("IncludeAllChildSnapshots", Kind::Switch, "Also deletes all later checkpoints.")
            .alias(&["IncludeAllChildCheckpoints"]),
        VM_OBJECT.alias(&["VMSnapshot", "VMCheckpoint"]),
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nCheckpoint-VM APP -SnapshotName Before -ComputerName N1\nRemove-VMSnapshot APP -Name Before -ComputerName N1\n@(Get-VMSnapshot APP -ComputerName N1).Count",
        output: "0",
    }],
    run: Run::Now(remove_checkpoints),
    ..WINDOWS_CMDLET
};

fn create_checkpoint(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let now = run.now();
    on_each_vm(run, "Name", &|run, vm| {
        let (target, before) =
            (run.world().vms[vm].name.clone(), run.world().vms[vm].files.checkpoints.len());
        let name = run.text("SnapshotName").map_or_else(|| default_name(run.world(), vm, now), Name::from);
        check_storage(run, vm)?;
        submit_upkeep(run, target.as_str(), Upkeep::Vm(vm, VmChange::Checkpoint(name)))?;
        if run.passes_thru() {
            let all = objects(run.session(), vm);
            run.emit_all(all.into_iter().skip(before));
        }
        Ok(())
    })
}

/// As in Windows (facts: powershell §3). The lab knows a checkpoint by its name, so a second one in a second gets a number.
fn default_name(world: &World, vm: VmId, now: lab_script::DateTime) -> Name {
    let (vm, [year, month, day, hour, minute, second]) = (&world.vms[vm], now.parts());
    let (hour, half) = ((hour + 11) % 12 + 1, if hour < 12 { "AM" } else { "PM" });
    // The time and the number take up to 34 characters.
    let short: String = vm.name.as_str().chars().take(Name::MAX_CHARS - 34).collect();
    let name = format!("{short} - ({month}/{day}/{year} - {hour}:{minute:02}:{second:02} {half})");
    match vm.files.checkpoints.iter().filter(|(taken, _)| taken.as_str().starts_with(&name)).count() {
        0 => name.into(),
        earlier => format!("{name} ({})", earlier + 1).into(),
    }
}

fn list_checkpoints(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for vm in selected_vms(run, "VMName")? {
        let mut all = objects(run.session(), vm);
        all.extend(super::replication::recovery_points(run.world(), vm));
        let is_of =
            |it: &Object, kind| it.get("SnapshotType").is_some_and(|its| same_name(&its.to_string(), kind));
        all.retain(|it| run.text("SnapshotType").is_none_or(|kind| is_of(it, kind)));
        if !all.is_empty() || run.text("SnapshotType").is_none_or(|kind| same_name(kind, "Standard")) {
            emit_named(run, "Name", "checkpoint", all)?;
        }
    }
    Ok(())
}

pub(super) fn id(world: &World, vm: VmId, name: &str) -> Value {
    lab_script::dotnet::guid(&named_guid(world.seed, GuidKind::Checkpoint, vm.0, name))
}

pub(super) fn objects(session: &Session, vm: VmId) -> Vec<Object> {
    let (world, files) = (session.world(), &session.world().vms[vm].files);
    if files.checkpoints.is_empty() {
        return Vec::new();
    }
    let path = super::disks::vm_folder::VmFolders::of(session).path(vm);
    let object = |(at, (name, _)): (usize, &(Name, _))| {
        let taken = Event::Upkeep(UpkeepEvent::Vm(vm, VmChange::Checkpoint(name.clone())));
        let backup = Fault { name: BACKUP, target: FaultTarget::Vm(vm) };
        let is_of_backup = name.is("Backup") && world.faults.contains(&backup);
        let taken = if is_of_backup { Event::FaultInjected(backup) } else { taken };
        let time = session.log().iter().rev().find(|record| record.event == taken).map(|record| record.time);
        let parent = at.checked_sub(1).map(|before| files.checkpoints[before].0.as_str());
        vm_part_object(world, vm, "VMSnapshot")
            .with("Name", name.as_str())
            .with("FileSize", files.checkpoints.get(at + 1).map_or(files.open, |(_, size)| *size).0)
            .with("Id", id(world, vm, name.as_str()))
            .with("SnapshotType", if is_of_backup { "Recovery" } else { "Standard" })
            .with("IsAutomaticCheckpoint", false)
            .with("CreationTime", time.map(crate::calendar::date))
            .with("ParentSnapshotName", parent)
            .with("ParentSnapshotId", parent.map(|name| id(world, vm, name)))
            .with("Path", path.as_str())
            .with("HardDrives", frozen_drives(world, vm, at))
    };
    files.checkpoints.iter().enumerate().map(object).collect()
}

/// The disks of a VM with the files that a checkpoint has frozen.
fn frozen_drives(world: &World, vm: VmId, checkpoint: usize) -> Vec<Object> {
    let frozen = slots(world, vm).into_iter().filter_map(|slot| {
        let super::disks::vm_drives::Medium::File(path) = &slot.medium else { return None };
        let path = layer_path(world, Some(vm), &tidy(path.as_str()), checkpoint);
        Some(super::disks::drive::object(world, vm, &slot).with("Path", path))
    });
    frozen.collect()
}

/// The places of the checkpoints that were named or given as objects.
pub(super) fn selected(
    run: &mut Invocation<'_>,
    vm: VmId,
    given: &GivenParts,
) -> Result<Vec<usize>, ErrorRecord> {
    let machine = &run.world().vms[vm];
    let names = machine.files.checkpoints.iter().map(|(name, _)| name.clone());
    let all: Vec<_> = names.zip(0..).filter(|(name, _)| given.allow(&machine.name, name)).collect();
    given.check_found(&all)?;
    select_by_name(run, "Name", "checkpoint", &all)
}

fn remove_checkpoints(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let given = GivenParts::of(run, "VMSnapshot", "Name");
    on_each_vm(run, "VMName", &|run, vm| {
        let names =
            Vec::from_iter(run.world().vms[vm].files.checkpoints.iter().map(|(name, _)| name.clone()));
        let mut chosen = selected(run, vm, &given)?;
        if let Some(first) = chosen.iter().min().filter(|_| run.flag("IncludeAllChildSnapshots")) {
            chosen = (*first..names.len()).collect();
        }
        for name in chosen.into_iter().map(|at| &names[at]) {
            check_storage(run, vm)?;
            submit_upkeep(run, name.as_str(), Upkeep::Vm(vm, VmChange::Merge(name.clone())))?;
        }
        Ok(())
    })
}

pub(super) const RESTORE_SNAPSHOT: Cmdlet = Cmdlet {
    name: "Restore-VMSnapshot",
    aliases: &["Restore-VMCheckpoint"],
    synopsis: "Turns a VM off, and discards what it has written since its newest checkpoint.",
    notes: &[
        "Only the newest checkpoint can be applied, and not to a saved VM. Memory, settings and changes inside the guest are not reverted.",
    ],
    signature: &[
        Param::new(
            "Name",
            Kind::List(&Kind::Text),
            "The name of the newest checkpoint. If you pass two names by position, this one comes first.",
        )
        .at(1),
        OF_VM,
        VM_OBJECT.alias(&["VMSnapshot", "VMCheckpoint"]),
        PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::ByDefault,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\nEnter-PSSession HV1\nCheckpoint-VM WEB1 Before\nRestore-VMSnapshot -Name Before -VMName WEB1 -Confirm:$false\n(Get-VM WEB1).State",
        output: "Off",
    }],
    run: Run::Waits(|run| Box::pin(restore_snapshot(run))),
    ..WINDOWS_CMDLET
};

async fn restore_snapshot(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    take_checkpoint_first(run);
    let given = GivenParts::of(run, "VMSnapshot", "Name");
    if given.is_empty() {
        require(run, "Name")?;
    }
    wait_on_each_vm(run, "VMName", async |run, vm| {
        for at in selected(run, vm, &given)? {
            restore(run, vm, at).await?;
        }
        Ok(())
    })
    .await
}

/// Without parameter names, Windows takes a VM before its checkpoint only if the VM is an object.
fn take_checkpoint_first(run: &mut Invocation<'_>) {
    let is_named = run.written_names().iter().any(|it| ["Name", "VMName"].contains(it));
    if !is_named
        && let (Some(first), Some(second)) = (run.value("VMName").cloned(), run.value("Name").cloned())
    {
        run.replace("Name", first);
        run.replace("VMName", second);
    }
}

async fn restore(run: &mut Invocation<'_>, vm: VmId, at: usize) -> Result<(), ErrorRecord> {
    let machine = &run.world().vms[vm];
    let name = machine.files.checkpoints[at].0.clone();
    if at + 1 < machine.files.checkpoints.len() {
        let hint =
            "The lab has no checkpoint trees. Delete the later checkpoints with Remove-VMSnapshot first.";
        return Err(not_modelled("The lab applies only the newest checkpoint of a VM.", hint));
    }
    if machine.saved.is_some() {
        return Err(not_modelled("The lab cannot apply a checkpoint to a saved VM.", "Start the VM first."));
    }
    check_storage(run, vm)?;
    if !run.should_process(name.as_str()) {
        return Ok(());
    }
    let revert = Command::Upkeep(Upkeep::Vm(vm, VmChange::Revert));
    if matches!(run.refusal_of(&revert)?, Some(Refusal::VmNotOff(_))) {
        stop(run, vm, VmAction::TurnOff).await?;
    }
    run.submit(revert)?;
    if takes_standard_checkpoints(run.world(), vm) {
        let hint = "On Windows, a standard checkpoint of a running VM also restores its memory.";
        run.differs("In the lab, a VM is off after any checkpoint is applied.", hint);
    }
    if may_have_changed(run.session(), vm, VmChange::Checkpoint(name)) {
        let hint = "Windows also reverts the VM's settings, and all changes inside its guest.";
        run.differs(
            "In the lab, applying a checkpoint only frees the space that the VM has written since.",
            hint,
        );
    }
    if run.passes_thru() {
        let newest = objects(run.session(), vm).pop();
        run.emit_all(newest);
    }
    Ok(())
}

fn takes_standard_checkpoints(world: &World, vm: VmId) -> bool {
    !lab_cluster::tool_rules(world.hosts[world.vm_place(vm)].version).production_checkpoints
        || world.stored(Owner::Vm(vm), "", CHECKPOINT_TYPE.name) == Some("Standard")
}

/// Whether any command since the checkpoint was not one of those that leave every VM's settings and guest alone.
fn may_have_changed(session: &Session, vm: VmId, checkpoint: VmChange) -> bool {
    let taken = Command::Upkeep(Upkeep::Vm(vm, checkpoint));
    let commands = session.journal().iter().rev().map(|entry| entry.command.inner());
    commands.take_while(|it| **it != taken).any(|it| {
        !matches!(
            it,
            Command::Vm { .. }
                | Command::Cluster(_)
                | Command::SetDiskLoad { .. }
                | Command::Upkeep(Upkeep::Vm(
                    _,
                    VmChange::Checkpoint(_) | VmChange::Merge(_) | VmChange::Revert
                ))
        )
    })
}
