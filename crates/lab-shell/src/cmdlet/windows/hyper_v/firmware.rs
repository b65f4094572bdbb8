//! The firmware of generation 2 and the BIOS of generation 1 (facts: hyper-v §3). The lab only stores their settings.

use lab_world::upkeep::edit::Owner;

use super::disks::vm_drives::{EMPTY, slots};
use super::vm::{OF_VM, VM_OBJECT, check_off, on_each_vm, vm_part_object};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{
    PASSTHRU, Settings, edit_vm, invalid_argument, not_found, setting, settings,
};

/// What a BIOS boots from, in its first order.
const BIOS_DEVICES: [&str; 4] = ["CD", "IDE", "LegacyNetworkAdapter", "Floppy"];
pub(super) const BOOT_DEVICE: Param = Param::new(
    "BootDevice",
    Kind::Choice(&["CD", "IDE", "LegacyNetworkAdapter", "Floppy", "NetworkAdapter", "VHD"]),
    "The first boot device. Stored only: the simulation ignores it.",
);

const FIRMWARE: Settings = settings!(
    [
        OF_VM,
        VM_OBJECT.alias(&["VMFirmware"]),
        Param::new("BootOrder", Kind::Any, "The drives and adapters, in boot order."),
        Param::new("FirstBootDevice", Kind::Any, "The drive or adapter to boot from first.")
            .not_with(&["BootOrder"]),
        PASSTHRU,
        VM_HOST
    ],
    [
        (table::SECURE_BOOT, "Boots only signed operating systems. The VM must be off."),
        (table::SECURE_BOOT_TEMPLATE, "The set of trusted signatures."),
        (table::BOOT_PROTOCOL, "The protocol for network boot."),
        (table::CONSOLE_MODE, "Where the firmware sends its output."),
        (table::PAUSE_AFTER_BOOT_FAILURE, "Pauses after each device that fails to boot.")
    ]
);

pub(super) const GET_FIRMWARE: Cmdlet = Cmdlet {
    name: "Get-VMFirmware",
    synopsis: "Shows the firmware settings of generation 2 VMs.",
    signature: &[OF_VM, VM_OBJECT, VM_HOST],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nEnter-PSSession N1\n(New-VM APP -Generation 2 | Get-VMFirmware).SecureBoot",
        output: "On",
    }],
    run: Run::Now(|run| change_each_vm(run, true, |_, _| Ok(()))),
    ..WINDOWS_CMDLET
};

pub(super) const SET_FIRMWARE: Cmdlet = Cmdlet {
    name: "Set-VMFirmware",
    synopsis: "Sets secure boot and the boot order of generation 2 VMs. Stored only: the simulation ignores it.",
    signature: FIRMWARE.signature,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nEnter-PSSession N1\n$dvd = New-VM APP -Generation 2 | Add-VMDvdDrive -Passthru\n(Set-VMFirmware APP -FirstBootDevice $dvd -Passthru).BootOrder.BootType",
        output: "WARNING: The setting BootOrder of a VM is stored only: the simulation ignores it.\nDrive\nNetwork",
    }],
    run: Run::Now(|run| change_each_vm(run, true, set_firmware)),
    ..WINDOWS_CMDLET
};

pub(super) const GET_BIOS: Cmdlet = Cmdlet {
    name: "Get-VMBios",
    synopsis: "Shows the BIOS settings of generation 1 VMs.",
    signature: &[OF_VM, VM_OBJECT, VM_HOST],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nEnter-PSSession N1\n(New-VM APP | Get-VMBios).StartupOrder[0]",
        output: "CD",
    }],
    run: Run::Now(|run| change_each_vm(run, false, |_, _| Ok(()))),
    ..WINDOWS_CMDLET
};

pub(super) const SET_BIOS: Cmdlet = Cmdlet {
    name: "Set-VMBios",
    synopsis: "Sets the startup order of generation 1 VMs that are off. Stored only: the simulation ignores it.",
    signature: &[
        OF_VM,
        VM_OBJECT.alias(&["VMBios"]),
        Param::new(
            "StartupOrder",
            Kind::List(&Kind::Text),
            "CD, IDE, LegacyNetworkAdapter and Floppy, in any order.",
        ),
        Param::new("EnableNumLock", Kind::Switch, "Starts with Num Lock on.").not_with(&["DisableNumLock"]),
        Param::new("DisableNumLock", Kind::Switch, "Starts with Num Lock off."),
        PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nEnter-PSSession N1\n(New-VM APP | Set-VMBios -EnableNumLock -Passthru).NumLockEnabled",
        output: "WARNING: The setting EnableNumLock of a VM is stored only: the simulation ignores it.\nTrue",
    }],
    run: Run::Now(|run| change_each_vm(run, false, set_bios)),
    ..WINDOWS_CMDLET
};

/// Changes each VM, which must be of the right generation, and shows the result if that is wanted.
fn change_each_vm(
    run: &mut Invocation<'_>,
    of_generation_2: bool,
    change: fn(&mut Invocation<'_>, VmId) -> Result<(), ErrorRecord>,
) -> Result<(), ErrorRecord> {
    on_each_vm(run, "VMName", &|run, vm| {
        let machine = &run.world().vms[vm];
        if machine.config.is_generation_2 != of_generation_2 {
            let fact =
                format!("{} is a generation {} VM.", machine.name, if of_generation_2 { 1 } else { 2 });
            let remedy = "Generation 1 has Get-VMBios and Set-VMBios; generation 2 has Get-VMFirmware and Set-VMFirmware.";
            return Err(invalid_argument("WrongGeneration", &fact, remedy));
        }
        change(run, vm)?;
        if !run.cmdlet.changes || run.passes_thru() {
            run.emit(if of_generation_2 {
                firmware_object(run.world(), vm)
            } else {
                bios_object(run.world(), vm)
            });
        }
        Ok(())
    })
}

fn store(run: &mut Invocation<'_>, vm: VmId, key: &str, value: &str) -> Result<(), ErrorRecord> {
    edit_vm(run, vm, VmEdit::Store(setting("", key, value)))
}

fn set_firmware(run: &mut Invocation<'_>, vm: VmId) -> Result<(), ErrorRecord> {
    if run.value("EnableSecureBoot").or(run.value("SecureBootTemplate")).is_some() {
        check_off(run.world(), vm)?;
    }
    if let Some(given) = run.value("BootOrder").or(run.value("FirstBootDevice")).cloned() {
        let names: Vec<String> = given.into_items().iter().map(device_name).collect();
        boot_first(run, vm, &names.join(", "))?;
        if run.value("BootOrder").is_some()
            && names.join(", ").split(", ").count() < boot_devices(run.world(), vm).len()
        {
            run.gap(
                "The lab moves the devices that -BootOrder omits to the end of the order.",
                "List all the devices.",
            );
        }
    }
    FIRMWARE.store(run, vm, "")
}

/// Puts devices, whose names have commas between them, before all others.
fn boot_first(run: &mut Invocation<'_>, vm: VmId, first: &str) -> Result<(), ErrorRecord> {
    let all = boot_order(run.world(), vm);
    if let Some(unknown) = first.split(", ").find(|name| !all.iter().any(|known| known == name)) {
        let fact = format!("{} has no device '{unknown}' to boot from.", run.world().vms[vm].name);
        return Err(not_found(
            fact,
            "Specify an object from Get-VMDvdDrive, Get-VMHardDiskDrive or Get-VMNetworkAdapter.",
        ));
    }
    store(run, vm, table::BOOT_ORDER.name, &order_with_first(run.world(), vm, first))
}

/// The whole boot order as it is stored. Of the devices in `first`, those that the VM has come first.
pub(super) fn order_with_first(world: &World, vm: VmId, first: &str) -> String {
    let mut order = boot_order(world, vm);
    lab_script::ops::sort_by_key(&mut order, |name| first.split(", ").take_while(|it| it != name).count());
    order.join(", ")
}

/// The name of a drive or an adapter, or of the one behind an entry of the boot order.
fn device_name(given: &Value) -> String {
    match given.member("Device") {
        Value::Null => given.as_str().map_or_else(|| given.member("Name").to_string(), str::to_owned),
        device => device.member("Name").to_string(),
    }
}

fn boot_order(world: &World, vm: VmId) -> Vec<String> {
    boot_devices(world, vm).iter().map(device_name).collect()
}

/// The adapters and drives of a VM, in its boot order.
fn boot_devices(world: &World, vm: VmId) -> Vec<Value> {
    let drives = slots(world, vm).into_iter().map(|slot| super::disks::drive::object(world, vm, &slot));
    let mut rest: Vec<Value> = super::networks::vm_adapter::adapter_objects(world, vm)
        .into_iter()
        .chain(drives)
        .map(Value::from)
        .collect();
    let stored = world.stored(Owner::Vm(vm), "", table::BOOT_ORDER.name).unwrap_or_default();
    let take = |name| rest.iter().position(|device| device_name(device) == name).map(|at| rest.remove(at));
    let first: Vec<Value> = stored.split(", ").filter_map(take).collect();
    [first, rest].concat()
}

fn firmware_object(world: &World, vm: VmId) -> Object {
    let source = |device: Value| {
        let kind = if device.type_name() == "VMNetworkAdapter" { "Network" } else { "Drive" };
        vm_part_object(world, vm, "VMBootSource").with("BootType", kind).with("Device", device).shown_as(kind)
    };
    let object = FIRMWARE.show(world, Owner::Vm(vm), "", vm_part_object(world, vm, "VMFirmware"));
    object.with("BootOrder", Vec::from_iter(boot_devices(world, vm).into_iter().map(source)))
}

fn set_bios(run: &mut Invocation<'_>, vm: VmId) -> Result<(), ErrorRecord> {
    check_off(run.world(), vm)?;
    if run.value("StartupOrder").is_some() {
        let given = run.texts("StartupOrder").join(",");
        let known = |name: &str| BIOS_DEVICES.into_iter().find(|it| same_name(it, name.trim()));
        let order: Vec<&str> = given.split(',').map(known).collect::<Option<_>>().unwrap_or_default();
        if order.len() != BIOS_DEVICES.len() || !BIOS_DEVICES.iter().all(|device| order.contains(device)) {
            let remedy = "Specify CD, IDE, LegacyNetworkAdapter and Floppy, in any order.";
            return Err(invalid_argument(
                "StartupOrderUnfit",
                "A startup order must list each device exactly once.",
                remedy,
            ));
        }
        store(run, vm, table::STARTUP_ORDER.name, &order.join(","))?;
    }
    match run.truth("EnableNumLock").or(run.truth("DisableNumLock").map(|is_off| !is_off)) {
        Some(is_on) => store(run, vm, table::NUM_LOCK.name, &Value::from(is_on).to_string()),
        None => Ok(()),
    }
}

fn bios_object(world: &World, vm: VmId) -> Object {
    let stored = |key| world.stored(Owner::Vm(vm), "", key);
    let order = stored(table::STARTUP_ORDER.name)
        .map_or_else(|| BIOS_DEVICES.to_vec(), |order| order.split(',').collect());
    vm_part_object(world, vm, "VMBios")
        .with("StartupOrder", order)
        .with("NumLockEnabled", stored(table::NUM_LOCK.name) == Some("True"))
}

/// Refuses a `-BootDevice` that the generation of a new VM lacks.
pub(super) fn check_boot_device(run: &Invocation<'_>) -> Result<(), ErrorRecord> {
    match run.text("BootDevice") {
        Some(device) if run.count("Generation") == Some(2) && BIOS_DEVICES[1..].contains(&device) => {
            let fact = format!("Generation 2 does not boot from {device}.");
            Err(invalid_argument("WrongGeneration", &fact, "Specify CD, VHD or NetworkAdapter."))
        }
        Some(_) | None => Ok(()),
    }
}

/// Applies the `-BootDevice` of a new VM. Generation 2 gets a DVD drive for `CD`.
pub(super) fn set_boot_device(run: &mut Invocation<'_>, vm: VmId) -> Result<(), ErrorRecord> {
    let device = run.word("BootDevice");
    if run.world().vms[vm].config.is_generation_2 {
        if device == "CD" {
            super::disks::dvd::add(run, vm, (None, None), EMPTY)?;
        }
        let last = boot_devices(run.world(), vm).pop().filter(|_| device == "CD" || device == "VHD");
        return last.map_or(Ok(()), |drive| boot_first(run, vm, &device_name(&drive)));
    }
    let first = match device.as_str() {
        "" | "CD" => return Ok(()),
        "VHD" => "IDE",
        "NetworkAdapter" => "LegacyNetworkAdapter",
        other => other,
    };
    let order: Vec<&str> =
        [first].into_iter().chain(BIOS_DEVICES.into_iter().filter(|it| *it != first)).collect();
    store(run, vm, table::STARTUP_ORDER.name, &order.join(","))
}
