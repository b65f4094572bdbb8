//! `Set-VM` and `Rename-VM`.

use super::processor::{COUNT, set_count};
use super::vm::{VM_NAME, VM_OBJECT, on_each_vm, pass_thru_vm};
use super::vm_settings::memory_change;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{PASSTHRU, Settings, edit_vm, invalid_argument, settings};

pub(super) const SETTINGS: Settings = settings!(
    [
        VM_NAME,
        VM_OBJECT,
        Param::new("NewVMName", Kind::Text, "The new name."),
        Param::new(
            "ProcessorCount",
            COUNT,
            "The number of virtual processors. The host needs at least as many logical processors."
        ),
        Param::new("MemoryStartupBytes", Kind::Size, "The startup memory."),
        Param::new("MemoryMinimumBytes", Kind::Size, "The lower limit of dynamic memory."),
        Param::new("MemoryMaximumBytes", Kind::Size, "The upper limit of dynamic memory."),
        Param::new("DynamicMemory", Kind::Switch, "Adjusts the VM's memory to its demand."),
        Param::new("StaticMemory", Kind::Switch, "Fixes the VM's memory at its startup value."),
        PASSTHRU,
        VM_HOST
    ],
    [
        (table::VM_NOTES, "Any text."),
        (table::AUTOMATIC_START_ACTION, "What a VM outside a cluster does when its host starts."),
        (table::AUTOMATIC_START_DELAY, "The delay of the automatic start, in seconds."),
        (table::AUTOMATIC_STOP_ACTION, "What a VM outside a cluster does when its host shuts down."),
        (table::CHECKPOINT_TYPE, "The type of checkpoint."),
        (table::AUTOMATIC_CHECKPOINTS, "Takes a checkpoint at each start."),
        (table::LOCK_ON_DISCONNECT, "Locks the VM's console."),
        (table::CHECKPOINT_FOLDER, "The folder of its checkpoints."),
        (table::PAGING_FOLDER, "The folder of its paging file."),
        (
            table::CRITICAL_ERROR_ACTION,
            "What the VM does when it loses access to its disks. On an isolated node, it always pauses."
        ),
        (
            table::CRITICAL_ERROR_TIMEOUT,
            "How many minutes the VM stays paused after it loses access to its disks."
        ),
        (table::GUEST_CACHE_TYPES, "Lets the guest choose cache types.")
    ]
);

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-VM",
    synopsis: "Sets the name, memory, processor count, notes and automatic actions of VMs.",
    signature: SETTINGS.signature,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-VM APP | Out-Null\nSet-VM APP -ProcessorCount 4 -AutomaticStartAction Start\n(Get-VM APP).AutomaticStartAction",
        output: "Start",
    }],
    run: Run::Now(set),
    ..WINDOWS_CMDLET
};

pub(super) const RENAME: Cmdlet = Cmdlet {
    name: "Rename-VM",
    synopsis: "Renames a VM. Its role and its files keep their names.",
    signature: &[VM_NAME, NEW_NAME, VM_OBJECT, PASSTHRU, VM_HOST],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-VM APP | Out-Null\nRename-VM APP WEB\n(Get-VM).Name",
        output: "WEB",
    }],
    run: Run::Now(rename),
    ..WINDOWS_CMDLET
};

pub(crate) const NEW_NAME: Param = Param::new("NewName", Kind::Text, "The new name.").at(1).required();

fn set(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if run.flag("DynamicMemory") && run.flag("StaticMemory") {
        return Err(invalid_argument(
            "AmbiguousParameterSet",
            "Memory is either dynamic or static.",
            "Specify one of these sizes.",
        ));
    }
    let dynamic = run.truth("DynamicMemory").or(run.truth("StaticMemory").map(|is| !is));
    let sizes =
        ["MemoryStartupBytes", "MemoryMinimumBytes", "MemoryMaximumBytes"].map(|name| run.bytes(name));
    on_each_vm(run, "Name", &|run, vm| {
        let (name, memory) = (run.world().vms[vm].name.clone(), memory_change(run, vm, dynamic, sizes)?);
        run.check_then_do(&|run| {
            set_count(run, vm, "ProcessorCount")?;
            if let Some(change) = memory.clone() {
                submit_upkeep(run, name.as_str(), Upkeep::Vm(vm, change))?;
            }
            SETTINGS.store(run, vm, "")?;
            if let Some(name) = run.text("NewVMName") {
                rename_vm(run, vm, name.into())?;
            }
            Ok(())
        })?;
        pass_thru_vm(run, vm);
        Ok(())
    })
}

fn rename_vm(run: &mut Invocation<'_>, vm: VmId, name: Name) -> Result<(), ErrorRecord> {
    edit_vm(run, vm, VmEdit::Rename(name))?;
    if run.world().vms[vm].group.is_some() && !run.is_what_if() {
        run.differs(
            "The lab renames a VM's cluster resources with it.",
            "On Windows, they keep their names.",
        );
    }
    Ok(())
}

fn rename(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    on_each_vm(run, "Name", &|run, vm| {
        rename_vm(run, vm, run.word("NewName").into())?;
        pass_thru_vm(run, vm);
        Ok(())
    })
}
