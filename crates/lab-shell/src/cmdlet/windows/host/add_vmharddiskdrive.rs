//! `Add-VMHardDiskDrive`: passes a disk of the host through to a VM, or attaches a virtual disk.

use lab_units::{Name, VmId};
use lab_world::Command;
use lab_world::guest_os::GuestCommand;
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::{Edit, VmEdit};

use super::drive::{self, IOPS, LOCATION, MAXIMUM_IOPS, MINIMUM_IOPS, NUMBER, UNVERIFIED};
use super::edit::{PASSTHRU, edit_vm, invalid_argument, setting};
use super::vm::{VM_OBJECT, on_each_vm};
use super::vm_drives::{Place, free_places, slots};
use crate::bind::signature::{Kind, Param, Pipe};
use crate::cmdlet::windows::common::VM_HOST;
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Run};
use crate::error::{Category, ErrorRecord};
use crate::lab::Names;

pub(super) const VM: Param =
    Param::new("VMName", Kind::List(&Names::Vm.kind()), "The VMs; wildcards are allowed.")
        .at(0)
        .alias(&["Name"])
        .from_pipe(Pipe::Either);

pub(super) const DISK: Param =
    Param::new("DiskNumber", Kind::IntIn(0, u32::MAX as i64), "The disk's number on the VM's host.")
        .from_pipe(Pipe::Property);

pub(super) const PATH: Param =
    Param::new("Path", Kind::Text, "A virtual disk, in place of -DiskNumber.").at(4);

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Add-VMHardDiskDrive",
    aliases: &[],
    synopsis: "Passes a disk of the host through to a VM. It must be offline there; generation 1 boots only from virtual IDE. With -Path it attaches a virtual disk, which several VMs may share.",
    signature: &[
        VM,
        Param::new(
            "ControllerType",
            Kind::Choice(&["IDE", "SCSI"]),
            "IDE by default; SCSI for a shared disk and in generation 2.",
        )
        .at(1)
        .from_pipe(Pipe::Property),
        DISK,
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
    run: Run::Now(run),
};

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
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
    // It must not push another disk aside. An exported script has its own line for that.
    let place = place.or_else(|| free_places(&before, new.place.ide, 4).next().filter(|_| run.waits()));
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
pub(super) fn path(run: &Invocation<'_>) -> Result<Option<Name>, ErrorRecord> {
    if run.value("Path").is_some() == run.value("DiskNumber").is_some() {
        return Err(ErrorRecord::mistake(
            Category::InvalidArgument,
            "AmbiguousParameterSet",
            "Give either -DiskNumber or -Path.",
        ));
    }
    Ok(run.text("Path").map(|path| run.full_path(path).into()))
}
