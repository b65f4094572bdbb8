//! Lists, adds and removes the disks of a VM, be they virtual or passed through.

use lab_world::guest_os::GuestCommand;
use lab_world::upkeep::edit::Edit;

use super::drive;
use super::drive::{
    IOPS, LOCATION, MAXIMUM_IOPS, MINIMUM_IOPS, NUMBER, TYPE, UNVERIFIED, chosen, given, has_path,
    is_at_requested_location, no_drive, object, pin_later_drives,
};
use super::vm_drives::{Medium, Place, Slot, free_places, slots};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{PASSTHRU, edit_vm, invalid_argument, not_found, setting};
use crate::cmdlet::windows::hyper_v::vm::{VM_OBJECT, on_each_vm, selected_vms};

const CHECKPOINT: Param =
    Param::new("VMSnapshot", Kind::Any, "A checkpoint whose frozen disk files you want.")
        .alias(&["VMCheckpoint"])
        .not_with(&["VMName", "VM"])
        .from_pipe(Pipe::Type(&["VMSnapshot"]));

const CONTROLLER: Param = Param::new("VMDriveController", Kind::Any, "A controller whose disks you want.")
    .not_with(&["VMName", "VM", CHECKPOINT.name])
    .from_pipe(Pipe::Type(&["VMScsiController"]));

pub(crate) const GET: Cmdlet = Cmdlet {
    name: "Get-VMHardDiskDrive",
    synopsis: "Lists a VM's virtual disks and pass-through disks.",
    signature: &[VM, VM_OBJECT, TYPE, NUMBER, LOCATION, CHECKPOINT, CONTROLLER, VM_HOST],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-VMHardDiskDrive SQL1 -ComputerName HV1",
        output: "VMName ControllerType ControllerNumber ControllerLocation DiskNumber Path\n------ -------------- ---------------- ------------------ ---------- ----\nSQL1   IDE                           0                  0            C:\\ClusterStorage\\Volume1\\Hyper-V\\SQL1.vhd",
    }],
    run: Run::Now(list_disks),
    ..WINDOWS_CMDLET
};

fn list_disks(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if run.value(CHECKPOINT.name).is_some() {
        list_from(run, CHECKPOINT.name, "HardDrives", ("checkpoint", "Get-VMSnapshot returns them."))
    } else if run.value(CONTROLLER.name).is_some() {
        list_from(run, CONTROLLER.name, "Drives", ("controller", "Get-VMScsiController returns them."))
    } else {
        list(run, false)
    }
}

/// The disks that the objects given to `param` have in their `property`.
fn list_from(
    run: &mut Invocation<'_>,
    param: &'static str,
    property: &str,
    (noun, hint): (&str, &'static str),
) -> Result<(), ErrorRecord> {
    for holder in run.items(param) {
        let Value::List(drives) = holder.member(property) else {
            return Err(not_found(format!("'{holder}' is not a {noun}."), hint));
        };
        let mut drives = drives.borrow().items.to_vec();
        drives.retain(|drive| drive.member("DvdMediaType").is_null() && is_at_requested_location(run, drive));
        run.emit_all(drives);
    }
    Ok(())
}

pub(super) fn list(run: &mut Invocation<'_>, dvds: bool) -> Result<(), ErrorRecord> {
    for vm in selected_vms(run, "VMName")? {
        chosen(run, vm, dvds).iter().for_each(|slot| run.emit(object(run.world(), vm, slot)));
    }
    Ok(())
}

pub(super) const VM: Param =
    Param::new("VMName", Kind::List(&Names::Vm.kind()), "The VMs. Wildcards are allowed.")
        .at(0)
        .alias(&["Name"])
        .from_pipe(Pipe::Either);

const DISK: Param =
    Param::new("DiskNumber", Kind::IntIn(0, u32::MAX as i64), "The disk's number on the VM's host.")
        .from_pipe(Pipe::Property);

pub(super) const PATH: Param =
    Param::new("Path", Kind::Text, "A virtual disk, instead of -DiskNumber.").at(4);

pub(crate) const ADD_HARD_DISK_DRIVE: Cmdlet = Cmdlet {
    name: "Add-VMHardDiskDrive",
    synopsis: "Attaches a pass-through disk to a VM. The disk must be offline on the host, and a generation 1 VM boots only from virtual IDE. With -Path, attaches a virtual disk instead, which several VMs may share.",
    signature: &[
        VM,
        Param::new(
            "ControllerType",
            Kind::Choice(&["IDE", "SCSI"]),
            "The default is IDE, or SCSI for a shared disk or a generation 2 VM.",
        )
        .at(1)
        .from_pipe(Pipe::Property),
        DISK.exact_alias(&["Number"]),
        PATH,
        Param::new("SupportPersistentReservations", Kind::Switch, "Shares the virtual disk among VMs.")
            .only_with("Path")
            .alias(&["ShareVirtualDisk"]),
        VM_OBJECT,
        NUMBER.at(2),
        LOCATION.at(3),
        MAXIMUM_IOPS,
        MINIMUM_IOPS,
        UNVERIFIED,
        PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness None -Era 2012R2 -Seed 1\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nGrant-LabLun Data -To N1, N2\nUpdate-HostStorageCache -CimSession N1, N2\nNew-LabRole SQL1 -Node N1 | Out-Null\nAdd-VMHardDiskDrive SQL1 -ControllerType SCSI -DiskNumber 2 -ComputerName N1\nGet-VMHardDiskDrive SQL1 -ComputerName N1 | Select-Object -Last 1",
        output: "VMName ControllerType ControllerNumber ControllerLocation DiskNumber Path\n------ -------------- ---------------- ------------------ ---------- ----\nSQL1   SCSI                          0                  0          2 Disk 2 10 GB",
    }],
    run: Run::Now(add_hard_disk_drive),
    ..WINDOWS_CMDLET
};

fn add_hard_disk_drive(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (path, is_shared) = (path(run)?, run.flag("SupportPersistentReservations"));
    let asked = run.text("ControllerType").map(|kind| kind == "IDE");
    if is_shared && asked == Some(true) {
        let fact = "A shared virtual disk needs the virtual SCSI controller.";
        return Err(invalid_argument("SharedOnIde", fact, "Give -ControllerType SCSI."));
    }
    let numbers = (run.count("ControllerNumber"), run.count("ControllerLocation"));
    on_each_vm(run, "VMName", &|run, vm| {
        let world = run.world();
        // IDE takes no file while the VM runs, so the default is SCSI then.
        let has_room = world.vm_drives(vm).iter().filter(|drive| drive.ide).count() < 2;
        let takes_file = has_room && !is_shared && world.vm_instance(vm).is_none();
        let ide = asked.unwrap_or(!world.vms[vm].config.is_generation_2 && (path.is_none() || takes_file));
        let command = match path.clone() {
            None => Command::AddPassThrough {
                vm,
                disk: run.int("DiskNumber").and_then(|it| u32::try_from(it).ok()).unwrap_or(u32::MAX),
                ide,
            },
            Some(path) => {
                super::vhd::check_unused(world, world.vm_place(vm), &path)?;
                attachment(vm, path, ide, is_shared)
            }
        };
        let place = match numbers {
            (None, None) => None,
            _ => Some(drive::free_place(world, vm, ide, numbers, None)?),
        };
        add(run, vm, command, place, &[])
    })
}

pub(super) fn attachment(vm: VmId, path: Name, ide: bool, is_shared: bool) -> Command {
    if is_shared {
        return Command::Guest(GuestCommand::ShareVhd(vm, path));
    }
    Command::Upkeep(Upkeep::Edit(Edit::Vm(vm, VmEdit::Attach(path, ide))))
}

/// Submits the command that adds a disk, and gives that disk its place and its limits.
pub(super) fn add(
    run: &mut Invocation<'_>,
    vm: VmId,
    command: Command,
    place: Option<Place>,
    kept_limits: &[(&str, String)],
) -> Result<(), ErrorRecord> {
    let (name, before) = (run.world().vms[vm].name.to_string(), slots(run.world(), vm));
    run.carry_out(&name, command)?;
    let new = slots(run.world(), vm).into_iter().find(|slot| before.iter().all(|old| old.part != slot.part));
    let Some(new) = new else { return Ok(()) };
    // The new disk must not displace another. An exported script has its own line for that.
    let place = place
        .or_else(|| free_places(&before, new.place.ide, 4).next().filter(|_| !run.preferences().is_replay()));
    if let Some(place) = place.filter(|place| *place != new.place) {
        drive::pin(run, vm, &new.part, place)?;
    }
    for (key, value) in kept_limits {
        edit_vm(run, vm, VmEdit::Store(setting(&new.part, key, value)))?;
    }
    IOPS.store(run, vm, &new.part)?;
    drive::pass_thru(run, vm, place.unwrap_or(new.place));
    Ok(())
}

/// The path, if that is how the disk is named.
fn path(run: &Invocation<'_>) -> Result<Option<Name>, ErrorRecord> {
    if run.value("Path").is_some() == run.value("DiskNumber").is_some() {
        return Err(ErrorRecord::mistake(
            Category::InvalidArgument,
            "AmbiguousParameterSet",
            "Specify either -DiskNumber or -Path.",
        ));
    }
    Ok(run.text("Path").map(|path| run.full_path(path).into()))
}

pub(crate) const REMOVE_HARD_DISK_DRIVE: Cmdlet = Cmdlet {
    name: "Remove-VMHardDiskDrive",
    synopsis: "Detaches a virtual disk, or removes a pass-through disk from a VM that is off.",
    signature: &[
        VM.single_in_windows(),
        VM_OBJECT.alias(&["VMHardDiskDrive"]).lab_only(&["VM"], "Use -VMName, or pipe the device in."),
        TYPE.at(1),
        NUMBER.at(2),
        LOCATION.at(3),
        DISK.lab_only(&["DiskNumber"], "Pipe the drive in from Get-VMHardDiskDrive."),
        PATH.named().lab_only(&["Path"], "Pipe the drive in from Get-VMHardDiskDrive."),
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-VMHardDiskDrive TEST1 -ComputerName HV1 | Remove-VMHardDiskDrive",
        output: "",
    }],
    run: Run::Now(remove_hard_disk_drive),
    ..WINDOWS_CMDLET
};

fn remove_hard_disk_drive(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let has_drives = !given(run).is_empty();
    let (file, disk) = (run.text("Path").map(|path| run.full_path(path)), run.count("DiskNumber"));
    on_each_vm(run, "VMName", &|run, vm| {
        let mut drives = chosen(run, vm, false);
        drives.retain(|slot| file.as_ref().is_none_or(|path| has_path(run.world(), vm, slot, path)));
        drives.retain(|slot| disk.is_none() || matches!(slot.medium, Medium::Disk(own, _) if own == disk));
        if !has_drives && run.value("ControllerLocation").is_none() {
            remove_named(run, vm)?;
        } else if drives.is_empty() {
            return Err(no_drive());
        } else {
            drives.iter().rev().try_for_each(|slot| remove(run, vm, slot))?;
        }
        Ok(())
    })
}

/// Exported scripts name a disk this way, so it submits exactly one command.
fn remove_named(run: &mut Invocation<'_>, vm: VmId) -> Result<(), ErrorRecord> {
    let advise = |error: ErrorRecord| {
        let message = "Name exactly one drive to remove.".to_owned();
        ErrorRecord { message, ..error }
            .hint("Specify its controller and location, or pipe it in from Get-VMHardDiskDrive.")
    };
    let command = match path(run).map_err(advise)? {
        None => Command::RemovePassThrough { vm, disk: run.count("DiskNumber").unwrap_or_default() },
        Some(path) => match run.world().vm_drives(vm).into_iter().find(|it| it.file.path.is(path.as_str())) {
            Some(own) => Command::Upkeep(Upkeep::Edit(Edit::Vm(vm, VmEdit::Detach(own.file.path)))),
            None => Command::Guest(GuestCommand::DetachVhd(vm, path)),
        },
    };
    run.carry_out(run.world().vms[vm].name.clone().as_str(), command).map(drop)
}

pub(super) fn remove(run: &mut Invocation<'_>, vm: VmId, slot: &Slot) -> Result<(), ErrorRecord> {
    let command = match &slot.medium {
        Medium::File(path) => Command::Upkeep(Upkeep::Edit(Edit::Vm(vm, VmEdit::Detach(path.clone())))),
        Medium::Shared(path) => Command::Guest(GuestCommand::DetachVhd(vm, path.clone())),
        Medium::Disk(Some(disk), _) => Command::RemovePassThrough { vm, disk: *disk },
        Medium::Disk(None, _) | Medium::Dvd(_) => return Err(no_drive()),
    };
    if run.should_process(run.world().vms[vm].name.clone().as_str()) {
        run.admit(&command)?;
        pin_later_drives(run, vm, slot.place)?;
        run.submit(command)?;
    }
    Ok(())
}
