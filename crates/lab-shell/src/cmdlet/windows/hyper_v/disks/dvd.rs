//! The DVD drives of a VM, and their media (S3-50).

use lab_script::files::admin_share;
use lab_world::upkeep::edit::{DVD_DRIVE, is_local_medium, is_shared_medium};

use super::drive;
use super::drive::{LOCATION, NUMBER, UNVERIFIED};
use super::hard_disk::VM;
use super::vm_drives::{ANY_ISO, EMPTY, Medium, Place, REMOVED, slots};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{PASSTHRU, edit_vm, setting};
use crate::cmdlet::windows::hyper_v::vm::{VM_OBJECT, check_off, on_each_vm};

const DRIVE: Param = VM_OBJECT.alias(&["VMDvdDrive"]);
const MEDIUM: Param = Param::new(
    "Path",
    Kind::Any,
    "The ISO file or drive on the host, or $null for none. A missing ISO file is attached with a warning.",
)
.at(3);

pub(crate) const SET: Cmdlet = Cmdlet {
    name: "Set-VMDvdDrive",
    synopsis: "Attaches a host's DVD drive or ISO file to a VM, or empties the VM's drive. The VM can move only if the attached media is an ISO file on shared storage.",
    notes: &["-Path is required in the lab. D:\\install.iso can be attached without a file."],
    signature: &[
        VM.single_in_windows(),
        NUMBER.at(1),
        LOCATION.at(2),
        MEDIUM,
        DRIVE.lab_only(&["VM"], "Use -VMName, or pipe the device in."),
        UNVERIFIED,
        PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nSet-VMDvdDrive SQL1 -Path 'D:\\install.iso' -ComputerName HV1\n(Get-VMDvdDrive SQL1 -ComputerName HV1).Path",
        output: "D:\\install.iso",
    }],
    run: Run::Now(run),
    ..WINDOWS_CMDLET
};

pub(crate) const GET: Cmdlet = Cmdlet {
    name: "Get-VMDvdDrive",
    synopsis: "Lists the DVD drives of VMs. A new generation 1 VM has one, and a generation 2 VM has none.",
    signature: &[VM, NUMBER, LOCATION, VM_OBJECT, VM_HOST],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nEnter-PSSession N1\n(New-VM APP | Get-VMDvdDrive).DvdMediaType",
        output: "None",
    }],
    run: Run::Now(|run| super::hard_disk::list(run, true)),
    ..WINDOWS_CMDLET
};

pub(crate) const ADD: Cmdlet = Cmdlet {
    name: "Add-VMDvdDrive",
    synopsis: "Adds a DVD drive to a VM. A generation 1 VM must be off.",
    notes: &["D:\\install.iso can be attached without a file."],
    signature: &[VM, NUMBER.at(1), LOCATION.at(2), MEDIUM, DRIVE, UNVERIFIED, PASSTHRU, VM_HOST],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nEnter-PSSession N1\n(New-VM APP -Generation 2 | Add-VMDvdDrive -Path D:\\install.iso -Passthru).DvdMediaType",
        output: "ISO",
    }],
    run: Run::Now(|run| {
        on_each_vm(run, "VMName", &|run, vm| {
            let place =
                add(run, vm, (run.count("ControllerNumber"), run.count("ControllerLocation")), &medium(run))?;
            drive::pass_thru(run, vm, place);
            Ok(())
        })
    }),
    ..WINDOWS_CMDLET
};

pub(crate) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-VMDvdDrive",
    synopsis: "Removes DVD drives from a VM. A generation 1 VM must be off.",
    signature: &[
        VM.single_in_windows(),
        NUMBER.at(1),
        LOCATION.at(2),
        DRIVE.lab_only(&["VM"], "Use -VMName, or pipe the device in."),
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nEnter-PSSession N1\nNew-VM APP | Get-VMDvdDrive | Remove-VMDvdDrive\n(Get-VM APP).DVDDrives.Count",
        output: "0",
    }],
    run: Run::Now(remove),
    ..WINDOWS_CMDLET
};

/// The medium of `-Path`, as it is stored.
fn medium(run: &Invocation<'_>) -> String {
    let path = run.value("Path").filter(|path| path.is_true()).map(ToString::to_string);
    path.map_or_else(|| EMPTY.to_owned(), |path| if path.len() > 3 { run.full_path(&path) } else { path })
}

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if run.value("Path").is_none() {
        let message = "No media was specified for the drive.";
        // The cmdlet's reference has -Path as optional, but does not say whether the medium then stays.
        return Err(ErrorRecord::mistake(Category::InvalidArgument, "NothingToSet", message)
            .lacking("In the lab, Set-VMDvdDrive needs -Path, which is optional on Windows.")
            .hint("Specify -Path with an ISO, or -Path $null for none."));
    }
    let (medium, is_placed) =
        (medium(run), run.value("ControllerNumber").or(run.value("ControllerLocation")).is_some());
    let is_for_all = medium == EMPTY || !drive::given(run).is_empty();
    // An exported script writes the World's command so, and has lines of its own for the store.
    let is_exported = run.preferences().is_replay()
        && run.entered().is_none()
        && !is_placed
        && drive::given(run).is_empty()
        && !run.flag(PASSTHRU.name)
        && [EMPTY, ANY_ISO].contains(&&*medium);
    on_each_vm(run, "VMName", &|run, vm| {
        if is_exported && (medium == ANY_ISO) != run.world().vms[vm].dvd && !run.is_what_if() {
            return run.submit(Command::SetDvd { vm, attached: medium == ANY_ISO });
        }
        let mut places: Vec<Place> = drive::chosen(run, vm, true).iter().map(|slot| slot.place).collect();
        let is_only = !is_placed && places.len() <= 1;
        if places.is_empty() && is_placed {
            return Err(drive::no_drive());
        } else if places.is_empty() {
            // Windows would do nothing, but the page's button gives any VM a medium.
            places.push(drive::free_place(
                run.world(),
                vm,
                !run.world().vms[vm].config.is_generation_2,
                (None, None),
                None,
            )?);
        }
        for place in places.into_iter().take(if is_for_all { usize::MAX } else { 1 }) {
            load(run, vm, place, &medium, is_only)?;
            drive::pass_thru(run, vm, place);
        }
        Ok(())
    })
}

pub(crate) fn add(
    run: &mut Invocation<'_>,
    vm: VmId,
    numbers: (Option<u32>, Option<u32>),
    medium: &str,
) -> Result<Place, ErrorRecord> {
    let place =
        drive::free_place(run.world(), vm, !run.world().vms[vm].config.is_generation_2, numbers, None)?;
    check_pluggable(run, vm, place)?;
    load(run, vm, place, medium, false).map(|()| place)
}

fn remove(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    on_each_vm(run, "VMName", &|run, vm| {
        let drives = drive::chosen(run, vm, true);
        drives.first().ok_or_else(drive::no_drive).and_then(|first| check_pluggable(run, vm, first.place))?;
        for slot in drives {
            drive::pin_later_drives(run, vm, slot.place)?;
            load(run, vm, slot.place, REMOVED, false)?;
        }
        Ok(())
    })
}

/// The lab goes on where Windows stops, because no preset has an ISO. The page's button takes its own for granted.
fn warn_if_missing(run: &mut Invocation<'_>, medium: &str) {
    let is_file = medium.len() > 3 && ![EMPTY, REMOVED].contains(&medium);
    if !is_file || medium.eq_ignore_ascii_case(ANY_ISO) || !run.reports_differences() {
        return;
    }
    let path = admin_share(medium).map_or_else(|| medium.to_owned(), |(_, local)| local);
    if run.files().read(&path).is_err_and(|error| error.category == Category::ObjectNotFound) {
        run.warn(format!("The lab has no file '{medium}', but attaches it. On Windows, it must exist."));
    }
}

fn check_pluggable(run: &Invocation<'_>, vm: VmId, place: Place) -> Result<(), ErrorRecord> {
    if place.ide { check_off(run.world(), vm) } else { Ok(()) }
}

/// The World's rules know only whether any medium is local; the store has the rest. For the only drive of a VM, the
/// World's command comes always, and the store is written only if that says too little.
fn load(
    run: &mut Invocation<'_>,
    vm: VmId,
    place: Place,
    medium: &str,
    is_only: bool,
) -> Result<(), ErrorRecord> {
    if !run.should_process(run.world().vms[vm].name.clone().as_str()) {
        return Ok(());
    }
    warn_if_missing(run, medium);
    let attached = is_local_medium(medium)
        || slots(run.world(), vm).iter().any(|slot| slot.place != place && slot.has_local_dvd());
    if attached != run.world().vms[vm].dvd || is_only && !is_shared_medium(medium) {
        run.submit(Command::SetDvd { vm, attached })?;
    }
    let shown = slots(run.world(), vm).into_iter().find_map(|slot| match slot.medium {
        Medium::Dvd(path) if slot.place == place => path,
        _ => None,
    });
    if is_only && shown.as_deref().unwrap_or(EMPTY) == medium {
        return Ok(());
    }
    edit_vm(run, vm, VmEdit::Store(setting(&place.text(), DVD_DRIVE, medium)))
}
