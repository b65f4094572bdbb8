//! Where the disks and DVD drives of a VM are on its controllers (facts: hyper-v §3).
//!
//! The World knows only the kind of controller. A place that a script chose is in its store; every other drive takes the
//! first free one.

use lab_world::upkeep::edit::{DVD_DRIVE, Owner, is_shared_medium};
pub(crate) use lab_world::upkeep::edit::{DVD_EMPTY as EMPTY, DVD_REMOVED as REMOVED};

use crate::cmdlet::prelude::*;

/// The key of a disk's place. The part is [`Slot::part`].
pub(crate) const PLACE: &str = lab_world::upkeep::edit::Stored::PLACE;
/// The key of the number of SCSI controllers.
pub(crate) const CONTROLLERS: &str = "ScsiControllers";
/// The medium of a command that names none.
pub(crate) const ANY_ISO: &str = r"D:\install.iso";
/// Where generation 1 has its DVD drive.
const FIRST_DVD: &str = "1 0";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Place {
    pub(crate) ide: bool,
    pub(crate) number: u32,
    pub(crate) location: u32,
}

pub(crate) enum Medium {
    /// A virtual disk that the VM has to itself.
    File(Name),
    Shared(Name),
    /// A disk of the host, with its number there and its description.
    Disk(Option<u32>, String),
    Dvd(Option<String>),
}

/// A drive at its place.
pub(crate) struct Slot {
    pub(crate) place: Place,
    /// The name under which its settings are stored.
    pub(crate) part: String,
    pub(crate) medium: Medium,
}

impl Place {
    pub(crate) fn parse(ide: bool, text: &str) -> Option<Place> {
        let (number, location) = text.split_once(' ')?;
        Some(Place { ide, number: number.parse().ok()?, location: location.parse().ok()? })
    }

    /// As it is stored.
    pub(crate) fn text(self) -> String {
        format!("{} {}", self.number, self.location)
    }

    pub(crate) fn kind(self) -> &'static str {
        if self.ide { "IDE" } else { "SCSI" }
    }
}

impl Slot {
    pub(crate) fn is_dvd(&self) -> bool {
        matches!(self.medium, Medium::Dvd(_))
    }

    /// Whether it holds a DVD that only one host has.
    pub(crate) fn has_local_dvd(&self) -> bool {
        matches!(&self.medium, Medium::Dvd(Some(path)) if !is_shared_medium(path))
    }
}

pub(crate) fn scsi_controllers(world: &World, vm: VmId) -> u32 {
    world.stored(Owner::Vm(vm), "", CONTROLLERS).and_then(|count| count.parse().ok()).unwrap_or(1)
}

/// The places on one kind of controller that no drive has, in order.
pub(super) fn free_places(slots: &[Slot], ide: bool, controllers: u32) -> impl Iterator<Item = Place> {
    let (controllers, each) = if ide { (2, 2) } else { (controllers, 64) };
    let all = (0..controllers * each).map(move |at| Place { ide, number: at / each, location: at % each });
    all.filter(|place| slots.iter().all(|slot| slot.place != *place))
}

/// The drives of a VM, in the order of their places.
pub(crate) fn slots(world: &World, vm: VmId) -> Vec<Slot> {
    let (mut slots, mut unplaced) = (dvd_drives(world, vm), Vec::new());
    for (ide, part, medium) in disks(world, vm) {
        let chosen = world.stored(Owner::Vm(vm), &part, PLACE).and_then(|text| Place::parse(ide, text));
        match chosen.filter(|place| slots.iter().all(|slot| slot.place != *place)) {
            Some(place) => slots.push(Slot { place, part, medium }),
            None => unplaced.push((ide, part, medium)),
        }
    }
    if world.vms[vm].dvd && !slots.iter().any(Slot::has_local_dvd) {
        let medium = Medium::Dvd(Some(ANY_ISO.to_owned()));
        match slots.iter_mut().find(|slot| matches!(slot.medium, Medium::Dvd(None))) {
            Some(empty) => empty.medium = medium,
            None => unplaced.push((!world.vms[vm].config.is_generation_2, String::new(), medium)),
        }
    }
    for (ide, part, medium) in unplaced {
        // Only the World limits the disks, and it does not count DVD drives.
        let place = free_places(&slots, ide, 4).next().unwrap_or(Place { ide, number: 1, location: 1 });
        slots.push(Slot { place, part, medium });
    }
    lab_script::ops::sort_by_key(&mut slots, |slot| {
        (!slot.place.ide, slot.place.number, slot.place.location)
    });
    slots
}

/// Each disk with whether it is on IDE, and the name of its settings.
fn disks(world: &World, vm: VmId) -> Vec<(bool, String, Medium)> {
    let own = world.vm_drives(vm).into_iter();
    let own = own.map(|drive| (drive.ide, drive.file.file_name().to_owned(), Medium::File(drive.file.path)));
    let passed = world.vms[vm].pass_through.iter().map(|disk| {
        let number =
            if disk.is_lost { Some(disk.number) } else { world.disk_number(world.vm_place(vm), disk.lun) };
        let shown = number.map_or_else(|| "?".to_owned(), |number| number.to_string());
        let lun = &world.luns[disk.lun];
        (disk.ide, lun.name.to_string(), Medium::Disk(number, format!("Disk {shown} {}", lun.size)))
    });
    let shared =
        world.vhds_of(vm).map(|vhd| (false, vhd.file_name().to_owned(), Medium::Shared(vhd.path.clone())));
    own.chain(passed).chain(shared).collect()
}

fn dvd_drives(world: &World, vm: VmId) -> Vec<Slot> {
    let (machine, mut slots) = (&world.vms[vm], Vec::new());
    let ide = !machine.config.is_generation_2;
    let stored = world.all_stored(Owner::Vm(vm)).filter(|it| it.key.is(DVD_DRIVE));
    let first =
        (ide && world.stored(Owner::Vm(vm), FIRST_DVD, DVD_DRIVE).is_none()).then_some((FIRST_DVD, EMPTY));
    for (part, value) in first.into_iter().chain(stored.map(|it| (it.part.as_str(), it.value.as_str()))) {
        // A forged link can store a local medium that was never attached.
        let is_loaded = value != EMPTY && (machine.dvd || is_shared_medium(value));
        let medium = Medium::Dvd(is_loaded.then(|| value.to_owned()));
        let place = Place::parse(ide, part).filter(|_| value != REMOVED);
        slots.extend(place.map(|place| Slot { place, part: part.to_owned(), medium }));
    }
    slots
}
