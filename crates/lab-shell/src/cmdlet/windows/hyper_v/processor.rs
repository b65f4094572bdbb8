//! `Set-VMProcessor`: processor compatibility (facts: migration §2).

use lab_world::upkeep::edit::Owner;

use super::vm::{OF_VM, VM_OBJECT, on_each_vm, selected_vms};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{PASSTHRU, Settings, edit_vm, kind_of, setting, settings};
use crate::host::Lab;
use crate::live::OfVm;

pub(super) const COUNT: Kind = kind_of(&table::PROCESSOR_COUNT);

const SETTINGS: Settings = settings!(
    [
        OF_VM.alias(&["Name"]),
        VM_OBJECT.alias(&["VMProcessor"]),
        Param::new(
            "CompatibilityForMigrationEnabled",
            Kind::Bool,
            "Enables or disables processor compatibility mode. The VM must be off."
        ),
        Param::new(
            "Count",
            COUNT,
            "The number of virtual processors. The host needs at least as many logical processors."
        ),
        PASSTHRU,
        VM_HOST
    ],
    [
        (table::PROCESSOR_RESERVE, "The percentage of processor capacity reserved for the VM."),
        (table::PROCESSOR_MAXIMUM, "The maximum percentage of processor capacity that the VM may use."),
        (table::PROCESSOR_WEIGHT, "The VM's weight relative to other VMs."),
        (table::THREADS_PER_CORE, "Threads per core."),
        (table::NESTED_VIRTUALIZATION, "Nested virtualization."),
        (table::LIMITED_CPUID, "Limits CPUID."),
        (table::RESOURCE_PROTECTION, "Prevents the VM from starving its host of resources.")
    ]
);

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-VMProcessor",
    synopsis: "Configures a VM's processors. In compatibility mode, the VM sees only the features common to one vendor's processors, so it can migrate between them.",
    signature: SETTINGS.signature,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nSet-VMProcessor TEST1 -CompatibilityForMigrationEnabled $true -ComputerName HV1",
        output: "",
    }],
    run: Run::Now(run),
    ..WINDOWS_CMDLET
};

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-VMProcessor",
    synopsis: "Shows the processor settings of VMs.",
    signature: &[OF_VM, VM_OBJECT, VM_HOST],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-VM APP | Out-Null\nSet-VMProcessor APP -Count 2\n(Get-VMProcessor APP).Count",
        output: "2",
    }],
    run: Run::Now(list),
    ..WINDOWS_CMDLET
};

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    on_each_vm(run, "VMName", &|run, vm| {
        run.check_then_do(&|run| {
            if let Some(compatible) = run.truth("CompatibilityForMigrationEnabled") {
                let name = run.world().vms[vm].name.to_string();
                run.carry_out(&name, Command::SetCompatible { vm, compatible })?;
            }
            set_count(run, vm, "Count")?;
            SETTINGS.store(run, vm, "")
        })?;
        run.emit_all(run.passes_thru().then(|| object(run.world(), vm)));
        Ok(())
    })
}

pub(super) fn set_count(run: &mut Invocation<'_>, vm: VmId, param: &str) -> Result<(), ErrorRecord> {
    let Some(wanted) = run.count(param) else { return Ok(()) };
    edit_vm(run, vm, VmEdit::Store(setting("", table::PROCESSOR_COUNT.name, &wanted.to_string())))
}

fn list(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for vm in selected_vms(run, "VMName")? {
        run.emit(object(run.world(), vm));
    }
    Ok(())
}

pub(super) fn object(world: &World, vm: VmId) -> Object {
    let object = super::vm::vm_part_object(world, vm, "VMProcessor")
        .with("Count", world.vm_processors(vm))
        .with("CompatibilityForMigrationEnabled", world.vms[vm].compatible);
    SETTINGS.show(world, Owner::Vm(vm), "", object)
}

/// Facts: hyper-v §1.
pub(crate) const THREAD_COUNT: Difference = Difference::new(
    &["HwThreadCountPerCore"],
    "In the lab, HwThreadCountPerCore starts at 0 in every version.",
    "A VM from Windows Server 2016 starts with 1, and keeps it in an upgrade.",
)
.when(|host, processor, name| {
    let vm = processor.handle().and_then(|OfVm(vm)| Lab::of(host).session.world().vms.get(*vm));
    vm.is_some_and(|vm| vm.config.version < 9) && processor.get(name).is_some_and(|it| !it.is_true())
});
