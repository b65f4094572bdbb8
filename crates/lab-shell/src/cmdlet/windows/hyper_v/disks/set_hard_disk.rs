//! `Set-VMHardDiskDrive`, and the SCSI controllers of a VM.

use lab_world::upkeep::edit::Owner;

use super::drive;
use super::drive::{IOPS, LOCATION, MAXIMUM_IOPS, MINIMUM_IOPS, NUMBER, TYPE, UNVERIFIED};
use super::hard_disk::{PATH, VM, add, attachment, remove};
use super::vm_drives::{CONTROLLERS, Medium, Place, Slot, scsi_controllers, slots};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{PASSTHRU, all_or_nothing, edit_vm, invalid_argument, setting};
use crate::cmdlet::windows::hyper_v::vm::{VM_OBJECT, check_off, on_each_vm, selected_vms, vm_part_object};

pub(crate) const SET: Cmdlet = Cmdlet {
    name: "Set-VMHardDiskDrive",
    synopsis: "Moves a VM's disk to another controller location, replaces its file, or sets its limits.",
    signature: &[
        VM.single_in_windows(),
        VM_OBJECT.alias(&["VMHardDiskDrive"]).lab_only(&["VM"], "Use -VMName, or pipe the device in."),
        TYPE.at(1),
        NUMBER.at(2),
        LOCATION.at(3),
        Param { about: "The virtual disk that replaces the current one.", ..PATH },
        Param::new("ToControllerType", TYPE.kind, "The new kind of controller."),
        Param::new("ToControllerNumber", NUMBER.kind, "The new controller."),
        Param::new("ToControllerLocation", LOCATION.kind, "The new location on the controller."),
        Param::new("SupportPersistentReservations", Kind::Bool, "Whether VMs may share the disk.")
            .exact_alias(&["ShareVirtualDisk"]),
        MAXIMUM_IOPS,
        MINIMUM_IOPS,
        UNVERIFIED,
        PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nEnter-PSSession N1\nNew-VM APP -Generation 2 -NewVHDPath C:\\APP.vhdx -NewVHDSizeBytes 1GB | Out-Null\n(Set-VMHardDiskDrive APP -ToControllerLocation 5 -Passthru).ControllerLocation",
        output: "5",
    }],
    run: Run::Now(run),
    ..WINDOWS_CMDLET
};

pub(crate) const GET_CONTROLLER: Cmdlet = Cmdlet {
    name: "Get-VMScsiController",
    synopsis: "Lists the SCSI controllers of VMs, with their drives.",
    signature: &[VM, NUMBER.at(1), VM_OBJECT, VM_HOST],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nEnter-PSSession N1\n(New-VM APP | Get-VMScsiController).ControllerNumber",
        output: "0",
    }],
    run: Run::Now(|run| {
        for vm in selected_vms(run, "VMName")? {
            let asked = run.count("ControllerNumber");
            let all =
                (0..scsi_controllers(run.world(), vm)).filter(|number| asked.is_none_or(|it| it == *number));
            all.for_each(|number| show_controller(run, vm, number));
        }
        Ok(())
    }),
    ..WINDOWS_CMDLET
};

pub(crate) const ADD_CONTROLLER: Cmdlet = Cmdlet {
    name: "Add-VMScsiController",
    synopsis: "Adds a SCSI controller to a VM that is off. A VM can have up to four.",
    signature: &[VM, VM_OBJECT, PASSTHRU, VM_HOST],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nEnter-PSSession N1\n(New-VM APP | Add-VMScsiController -Passthru).ControllerNumber",
        output: "1",
    }],
    run: Run::Now(add_controller),
    ..WINDOWS_CMDLET
};

/// Changes the first disk unless the caller says which.
fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let most = drive::given(run).len().max(1);
    on_each_vm(run, "VMName", &|run, vm| {
        let drives = drive::chosen(run, vm, false);
        drives.first().ok_or_else(drive::no_drive)?;
        drives.iter().take(most).try_for_each(|slot| change(run, vm, slot))
    })
}

fn change(run: &mut Invocation<'_>, vm: VmId, slot: &Slot) -> Result<(), ErrorRecord> {
    let ide = run.text("ToControllerType").map_or(slot.place.ide, |kind| kind == "IDE");
    let numbers = (run.count("ToControllerNumber"), run.count("ToControllerLocation"));
    let stays = numbers == (None, None) && ide == slot.place.ide;
    // An exported script adds a disk and then places it. In between, another may have slipped to that place.
    let asked = numbers.0.zip(numbers.1).map(|(number, location)| Place { ide, number, location });
    let vacant = asked
        .filter(|it| run.preferences().is_replay() && drive::gives_way(run.world(), vm, *it))
        .or(Some(slot.place));
    let numbers = (numbers.0.or((ide == slot.place.ide).then_some(slot.place.number)), numbers.1);
    let place = if stays { slot.place } else { drive::free_place(run.world(), vm, ide, numbers, vacant)? };
    let was_shared = matches!(slot.medium, Medium::Shared(_));
    let is_shared = run.truth("SupportPersistentReservations").unwrap_or(was_shared);
    let old = match &slot.medium {
        Medium::File(path) | Medium::Shared(path) => Some(path.clone()),
        Medium::Disk(..) | Medium::Dvd(_) => None,
    };
    let is_old = |path: &String| drive::has_path(run.world(), vm, slot, path);
    let new = run.text("Path").map(|path| run.full_path(path)).filter(|path| !is_old(path)).map(Into::into);
    if let Some(new) = &new {
        super::vhd::check_free(run.world(), run.world().vm_place(vm), new)?;
    }
    if new.is_some() || ide != slot.place.ide || is_shared != was_shared {
        let path = new.or(old).ok_or_else(drive::no_drive)?;
        let kept = IOPS.stored.iter().filter(|row| run.value(row.name).is_none());
        let limits: Vec<_> = kept
            .filter_map(|row| {
                Some((row.name, run.world().stored(Owner::Vm(vm), &slot.part, row.name)?.to_owned()))
            })
            .collect();
        return all_or_nothing(run, &|run| {
            remove(run, vm, slot)?;
            add(run, vm, attachment(vm, path.clone(), ide, is_shared), Some(place), &limits)
        });
    }
    if !stays {
        drive::pin(run, vm, &slot.part, place)?;
    }
    IOPS.store(run, vm, &slot.part)?;
    drive::pass_thru(run, vm, place);
    Ok(())
}

fn add_controller(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    on_each_vm(run, "VMName", &|run, vm| {
        check_off(run.world(), vm)?;
        let count = scsi_controllers(run.world(), vm);
        if count >= 4 {
            return Err(invalid_argument(
                "TooManyControllers",
                "A VM has at most four SCSI controllers.",
                "Use one of them.",
            ));
        }
        edit_vm(run, vm, VmEdit::Store(setting("", CONTROLLERS, &(count + 1).to_string())))?;
        if run.passes_thru() {
            show_controller(run, vm, count);
        }
        Ok(())
    })
}

fn show_controller(run: &mut Invocation<'_>, vm: VmId, number: u32) {
    let world = run.world();
    let drives = slots(world, vm).into_iter().filter(|slot| !slot.place.ide && slot.place.number == number);
    let controller = vm_part_object(world, vm, "VMScsiController")
        .with("ControllerType", "SCSI")
        .with("ControllerNumber", number)
        .with("Drives", Vec::from_iter(drives.map(|slot| drive::object(world, vm, &slot))));
    run.emit(controller);
}
