//! The switch for resource metering. The lab keeps it, but measures nothing.

use lab_world::upkeep::edit::Owner;

use super::vm::{OF_VM, VM_OBJECT, on_each_vm, selected_vms};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{edit_vm, setting};

pub(crate) const METERING: &str = "ResourceMeteringEnabled";

pub(super) const ENABLE: Cmdlet = Cmdlet {
    name: "Enable-VMResourceMetering",
    synopsis: "Enables resource metering. Stored only: the lab measures nothing.",
    signature: &[OF_VM, VM_OBJECT, VM_HOST],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\nEnter-PSSession HV1\nEnable-VMResourceMetering SQL1\nReset-VMResourceMetering SQL1\nDisable-VMResourceMetering WEB1\n(Get-VM SQL1, WEB1).ResourceMeteringEnabled",
        output: "True\nFalse",
    }],
    run: Run::Now(|run| set_metering(run, true)),
    ..WINDOWS_CMDLET
};

pub(super) const DISABLE: Cmdlet = Cmdlet {
    name: "Disable-VMResourceMetering",
    synopsis: "Disables resource metering.",
    run: Run::Now(|run| set_metering(run, false)),
    ..ENABLE
};

pub(super) const RESET: Cmdlet = Cmdlet {
    name: "Reset-VMResourceMetering",
    synopsis: "Only checks that the VMs exist, because the lab has no measurements to reset.",
    run: Run::Now(|run| selected_vms(run, "VMName").map(drop)),
    ..ENABLE
};

pub(super) fn is_metered(world: &World, vm: VmId) -> bool {
    world.stored(Owner::Vm(vm), "", METERING) == Some("True")
}

fn set_metering(run: &mut Invocation<'_>, is_on: bool) -> Result<(), ErrorRecord> {
    on_each_vm(run, "VMName", &|run, vm| {
        edit_vm(run, vm, VmEdit::Store(setting("", METERING, if is_on { "True" } else { "False" })))
    })
}
