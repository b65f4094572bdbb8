//! What the cmdlets for disks and DVD drives share: a drive as an object, and choosing drives and places.

use lab_world::upkeep::edit::Owner;

use super::vm_drives::{Medium, PLACE, Place, Slot, free_places, scsi_controllers, slots};
use super::vm_files::{layer_path, tidy};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{Settings, edit_vm, invalid_argument, not_found, setting};
use crate::cmdlet::windows::guid::{GuidKind, named_guid};
use crate::cmdlet::windows::hyper_v::vm::vm_part_object;
use crate::types::enums;

pub(super) const TYPE: Param =
    Param::new("ControllerType", Kind::Choice(&["IDE", "SCSI"]), "The kind of controller.");
pub(super) const NUMBER: Param =
    Param::new("ControllerNumber", Kind::IntIn(0, 3), "The controller.").from_pipe(Pipe::Property);
pub(super) const LOCATION: Param =
    Param::new("ControllerLocation", Kind::IntIn(0, 63), "The location on the controller.");
pub(crate) const UNVERIFIED: Param = Param::new(
    "AllowUnverifiedPaths",
    Kind::Switch,
    "Ignored, because the lab checks a path only when the VM moves.",
);

/// The limits of a disk.
pub(super) const IOPS: Settings =
    Settings { signature: &[], stored: &[table::MAXIMUM_IOPS, table::MINIMUM_IOPS] };
pub(super) const MAXIMUM_IOPS: Param = limit(table::MAXIMUM_IOPS.name);
pub(super) const MINIMUM_IOPS: Param = limit(table::MINIMUM_IOPS.name);

const fn limit(name: &'static str) -> Param {
    Param::new(
        name,
        crate::cmdlet::windows::edit::kind_of(&table::MAXIMUM_IOPS),
        "A limit for the disk. Stored only: the simulation ignores it.",
    )
}

/// All IDE controllers have one GUID, and each SCSI controller its own.
fn id(world: &World, vm: VmId, place: Place) -> String {
    let controller = match place.kind() {
        "IDE" => format!(r"83F8638B-8DCA-4152-9EDA-2CA8B33039B4\{}", place.number),
        _ => format!(r"{}\0", named_guid(world.seed, GuidKind::Controller, vm.0, &place.number.to_string())),
    };
    crate::cmdlet::windows::hyper_v::vm::device_id(world, vm, &format!(r"{controller}\{}\D", place.location))
}

pub(crate) fn object(world: &World, vm: VmId, slot: &Slot) -> Object {
    let Place { number, location, .. } = slot.place;
    let (type_name, what) = if slot.is_dvd() { ("DvdDrive", "DVD") } else { ("HardDiskDrive", "Hard") };
    let kind = slot.place.kind();
    let drive = vm_part_object(world, vm, type_name)
        .with("Name", format!("{what} Drive on {kind} controller number {number} at location {location}"))
        .with("ControllerType", enums::CONTROLLER_TYPE.value(kind))
        .with("ControllerNumber", number)
        .with("ControllerLocation", location)
        .with_hidden("Id", id(world, vm, slot.place))
        .with("PoolName", "Primordial");
    let (disk, path) = match &slot.medium {
        Medium::Dvd(path) => {
            let is_iso = |path: &String| path.to_lowercase().ends_with(".iso");
            let media = path.as_ref().map_or("None", |path| if is_iso(path) { "ISO" } else { "PassThrough" });
            return drive.with("DvdMediaType", media).with("Path", path.as_deref());
        }
        Medium::File(path) => {
            (None, layer_path(world, Some(vm), &tidy(path.as_str()), world.vms[vm].files.checkpoints.len()))
        }
        Medium::Shared(path) => (None, path.to_string()),
        Medium::Disk(number, shown) => (*number, shown.clone()),
    };
    let drive = drive.with("SupportPersistentReservations", matches!(slot.medium, Medium::Shared(_)));
    IOPS.show(world, Owner::Vm(vm), &slot.part, drive.with("DiskNumber", disk).with("Path", path))
}

/// The drives that were given as objects, or as selections of properties that tell their place.
pub(super) fn given(run: &Invocation<'_>) -> Vec<Value> {
    let is_drive = |it: &Value| {
        !it.member(LOCATION.name).is_null() || it.member("Name").to_string().contains(" controller number ")
    };
    run.given_objects().into_iter().filter(|it| it.type_name() != "VirtualMachine" && is_drive(it)).collect()
}

/// Whether a disk has this file. After a checkpoint, the drive shows the file that takes its writes.
pub(super) fn has_path(world: &World, vm: VmId, slot: &Slot, path: &str) -> bool {
    matches!(&slot.medium, Medium::File(own) | Medium::Shared(own) if own.is(path))
        || same_name(&Value::from(object(world, vm, slot)).member("Path").to_string(), path)
}

/// The disks, or else the DVD drives, that were given as objects or by their place.
pub(super) fn chosen(run: &Invocation<'_>, vm: VmId, dvds: bool) -> Vec<Slot> {
    let given = given(run);
    let is_chosen = |slot: &Slot| {
        let drive = Value::from(object(run.world(), vm, slot));
        let is_same = |name, other: &Value| {
            other.is_null() || same_name(&drive.member(name).to_string(), &other.to_string())
        };
        let is_given = |it: &Value| {
            ["VMName", "Name", TYPE.name, NUMBER.name, LOCATION.name]
                .into_iter()
                .all(|name| is_same(name, &it.member(name)))
        };
        is_at_requested_location(run, &drive) && (given.is_empty() || given.iter().any(is_given))
    };
    slots(run.world(), vm).into_iter().filter(|slot| slot.is_dvd() == dvds && is_chosen(slot)).collect()
}

pub(super) fn is_at_requested_location(run: &Invocation<'_>, drive: &Value) -> bool {
    let fits = |name| run.value(name).is_none_or(|asked| drive.member(name).to_string() == asked.to_string());
    [TYPE.name, NUMBER.name, LOCATION.name].into_iter().all(|name| !run.takes(name) || fits(name))
}

pub(super) fn no_drive() -> ErrorRecord {
    not_found(
        "The VM has no such drive at that location.".to_owned(),
        "Get-VMHardDiskDrive and Get-VMDvdDrive list them.",
    )
}

/// The first place that fits a number and a location. It must be free, unless the drive is there already.
pub(super) fn free_place(
    world: &World,
    vm: VmId,
    ide: bool,
    (number, location): (Option<u32>, Option<u32>),
    own: Option<Place>,
) -> Result<Place, ErrorRecord> {
    let mut others = slots(world, vm);
    others.retain(|slot| Some(slot.place) != own);
    let fits = |place: &Place| {
        number.is_none_or(|it| it == place.number) && location.is_none_or(|it| it == place.location)
    };
    free_places(&others, ide, scsi_controllers(world, vm)).find(fits).ok_or_else(|| {
        let fact = format!("{} has no free controller location that matches.", world.vms[vm].name);
        invalid_argument(
            "NoFreeLocation",
            &fact,
            "Choose another location, or add a controller with Add-VMScsiController.",
        )
    })
}

/// Whether the disk at this place was never pinned there.
pub(super) fn gives_way(world: &World, vm: VmId, place: Place) -> bool {
    let is_loose = |slot: &Slot| !slot.is_dvd() && world.stored(Owner::Vm(vm), &slot.part, PLACE).is_none();
    slots(world, vm).iter().any(|slot| slot.place == place && is_loose(slot))
}

pub(super) fn pin(run: &mut Invocation<'_>, vm: VmId, part: &str, place: Place) -> Result<(), ErrorRecord> {
    edit_vm(run, vm, VmEdit::Store(setting(part, PLACE, &place.text())))
}

/// Keeps the disks behind a drive at their places, before that drive is removed.
pub(super) fn pin_later_drives(
    run: &mut Invocation<'_>,
    vm: VmId,
    removed: Place,
) -> Result<(), ErrorRecord> {
    let behind = slots(run.world(), vm).into_iter().skip_while(|slot| slot.place != removed).skip(1);
    for slot in behind.filter(|slot| !slot.is_dvd() && slot.place.ide == removed.ide) {
        if run.world().stored(Owner::Vm(vm), &slot.part, PLACE).is_none() {
            pin(run, vm, &slot.part, slot.place)?;
        }
    }
    Ok(())
}

pub(super) fn pass_thru(run: &mut Invocation<'_>, vm: VmId, place: Place) {
    let slot = slots(run.world(), vm).into_iter().find(|slot| slot.place == place && run.passes_thru());
    run.emit_all(slot.map(|slot| object(run.world(), vm, &slot)));
}
