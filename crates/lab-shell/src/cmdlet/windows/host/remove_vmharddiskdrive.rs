//! `Remove-VMHardDiskDrive`: takes a disk from a VM.

use lab_units::VmId;
use lab_world::Command;
use lab_world::guest_os::GuestCommand;
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::{Edit, VmEdit};

use super::add_vmharddiskdrive::{DISK, PATH, VM, path};
use super::drive::{LOCATION, NUMBER, TYPE, chosen, given, has_path, no_drive, pin_those_behind};
use super::vm::{VM_OBJECT, on_each_vm};
use super::vm_drives::{Medium, Slot};
use crate::cmdlet::windows::common::VM_HOST;
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Run};
use crate::error::ErrorRecord;

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Remove-VMHardDiskDrive",
    aliases: &[],
    synopsis: "Detaches a virtual disk, or takes a disk that was passed through from a VM that is off.",
    signature: &[
        VM,
        VM_OBJECT.alias(&["VMHardDiskDrive"]),
        TYPE.at(1),
        NUMBER.at(2),
        LOCATION.at(3),
        DISK,
        PATH,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-VMHardDiskDrive TEST1 -ComputerName HV1 | Remove-VMHardDiskDrive",
        output: "",
    }],
    run: Run::Now(run),
};

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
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
            .hint("Give its controller and location, or pipe it in from Get-VMHardDiskDrive.")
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
        pin_those_behind(run, vm, slot.place)?;
        run.submit(command)?;
    }
    Ok(())
}
