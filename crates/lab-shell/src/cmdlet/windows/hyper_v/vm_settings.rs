//! Memory, version and removal of a VM (facts: memory §1; roles §8; upgrade §6).

use lab_cluster::host_rules;
use lab_units::{Bytes, WindowsVersion};
use lab_view::record::target_name;
use lab_world::fault::FaultTarget;
use lab_world::state::Vm;
use lab_world::upkeep::VmChange;
use lab_world::upkeep::edit::Owner;

use super::vm::{OF_VM, VM_NAME, VM_OBJECT, change_each_vm, on_each_vm, selected_vms};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{PASSTHRU, Settings, invalid_argument, settings};

pub(super) const NO_MINOR_VERSIONS: &str =
    "The lab has no configuration versions with a minor number, such as 8.3.";

const MEMORY: Settings = settings!(
    [
        OF_VM,
        Param::new("StartupBytes", Kind::Size, "The startup memory."),
        Param::new("DynamicMemoryEnabled", Kind::Bool, "Whether the VM's memory adjusts to its demand."),
        Param::new("MinimumBytes", Kind::Size, "The minimum. The default is 512MB."),
        Param::new("MaximumBytes", Kind::Size, "The maximum. The default is 1TB, or 64GB in 2008 R2."),
        VM_OBJECT.alias(&["VMMemory"]),
        VM_HOST,
        PASSTHRU
    ],
    [
        (table::MEMORY_BUFFER, "The percentage of extra memory above the VM's demand."),
        (table::MEMORY_PRIORITY, "The VM's priority when memory is scarce.")
    ]
);

pub(super) const SET_MEMORY: Cmdlet = Cmdlet {
    name: "Set-VMMemory",
    synopsis: "Configures a VM's static or dynamic memory. While the VM is running, the dynamic range can only be widened, and static memory can be resized only in 2016 and later.",
    signature: MEMORY.signature,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-VM APP -ComputerName N1 | Out-Null\nSet-VMMemory APP -DynamicMemoryEnabled $true -MaximumBytes 16GB -ComputerName N1\nStart-VM APP -ComputerName N1\nSet-LabVM APP -MemoryDemand 20GB\n(Get-VM APP -ComputerName N1).MemoryAssigned / 1gb",
        output: "16",
    }],
    run: Run::Now(set_memory),
    ..WINDOWS_CMDLET
};

pub(super) const GET_MEMORY: Cmdlet = Cmdlet {
    name: "Get-VMMemory",
    synopsis: "Shows the memory settings of VMs.",
    signature: &[OF_VM, VM_OBJECT, VM_HOST],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nGet-VMMemory APP -ComputerName N1",
        output: "VMName DynamicMemoryEnabled Minimum(M) Startup(M) Maximum(M)\n------ -------------------- ---------- ---------- ----------\nAPP    False                       512       4096    1048576",
    }],
    run: Run::Now(show_memory),
    ..WINDOWS_CMDLET
};

pub(super) const UPDATE_VERSION: Cmdlet = Cmdlet {
    name: "Update-VMVersion",
    synopsis: "Upgrades the configuration version of a VM that is off. Older hosts can then no longer run the VM.",
    signature: &[VM_NAME, FORCE, VM_OBJECT, VM_HOST],
    input: Input::Each,
    changes: true,
    confirms: Confirms::ByDefault,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-VM OLD -Version '8.0' -ComputerName N1 | Out-Null\nUpdate-VMVersion OLD -ComputerName N1\n(Get-VM OLD -ComputerName N1).Version",
        output: "10.0",
    }],
    run: Run::Now(|run| change_each_vm(run, "Name", &|_, _| VmChange::UpdateVersion)),
    ..WINDOWS_CMDLET
};

pub(super) const VERSIONS: Cmdlet = Cmdlet {
    name: "Get-VMHostSupportedVersion",
    synopsis: "Lists the configuration versions that a host supports. The lab has no minor versions, such as 8.3.",
    signature: &[VM_HOST.at(0), Param::new("Default", Kind::Switch, "Only the default version for new VMs.")],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nGet-VMHostSupportedVersion N1",
        output: "WARNING: Gap in the lab, line 2: The lab has no configuration versions with a minor number, such as 8.3. Windows lists them too.\nName                          Version IsDefault\n----                          ------- ---------\nMicrosoft Windows Server 2016 8.0         False\nMicrosoft Windows Server 2019 9.0         False\nMicrosoft Windows Server 2022 10.0         True",
    }],
    run: Run::Now(|run| on_each_host(run, "ComputerName", show_versions)),
    ..WINDOWS_CMDLET
};

pub(super) const RESUME: Cmdlet = Cmdlet {
    name: "Resume-VM",
    synopsis: "Resumes a VM that was paused because its volume was full.",
    signature: &[VM_NAME, VM_OBJECT, VM_HOST],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nResume-VM APP -ComputerName N1\n(Get-VM APP -ComputerName N1).State",
        output: "Running",
    }],
    run: Run::Now(|run| change_each_vm(run, "Name", &|_, _| VmChange::Resume)),
    ..WINDOWS_CMDLET
};

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-VM",
    synopsis: "Deletes a VM that is off and not clustered. Its virtual disk remains.",
    signature: &[VM_NAME, FORCE, VM_OBJECT, VM_HOST],
    input: Input::Each,
    changes: true,
    confirms: Confirms::ByDefault,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-VM OLD -ComputerName N1 | Out-Null\nRemove-VM OLD -Force -ComputerName N1\n@(Get-VM -ComputerName N1).Count",
        output: "0",
    }],
    run: Run::Now(|run| on_each_vm(run, "Name", &remove)),
    ..WINDOWS_CMDLET
};

fn remove(run: &mut Invocation<'_>, vm: VmId) -> Result<(), ErrorRecord> {
    let folder = super::disks::vm_folder::VmFolders::since(run.session(), vm).path(vm) + r"\Virtual Machines";
    // Only the nodes see their shared volumes.
    let is_shared = matches!(run.world().vms[vm].home, lab_world::state::VmHome::Csv(_));
    let host = is_shared.then(|| run.world().vm_place(vm)).or(run.entered());
    let had_folder = run.as_if_on(host, |run| run.has_folder(&folder));
    submit_upkeep(run, &target_name(run.world(), FaultTarget::Vm(vm)), Upkeep::RemoveVm(vm)).map_err(
        |error| {
            // Windows deletes the VM and leaves its role behind.
            if error.id == "VmIsRole" {
                error.lacking("The lab cannot delete a clustered VM.")
            } else {
                error
            }
        },
    )?;
    // The lab derives folders from the files in them, but Windows leaves the empty ones.
    if had_folder { run.as_if_on(host, |run| run.make_folder(&folder)) } else { Ok(()) }
}

/// The minimum and maximum of dynamic memory, with defaults while it is disabled.
pub(super) fn limits(world: &World, vm: &Vm) -> (Bytes, Bytes) {
    let most = world
        .hosts
        .get(vm.registered)
        .map_or(vm.memory, |host| host_rules(host.version).vm_memory.max(vm.memory));
    vm.config.dynamic.unwrap_or((Bytes::mib(512).min(vm.memory), most))
}

/// The change for a startup, minimum and maximum size, if anything was given.
pub(super) fn memory_change(
    run: &mut Invocation<'_>,
    id: VmId,
    dynamic: Option<bool>,
    sizes: [Option<Bytes>; 3],
) -> Result<Option<VmChange>, ErrorRecord> {
    let takes_effect = run.world().vm_instance(id).is_none() && !run.is_what_if();
    if takes_effect && dynamic == Some(false) && run.world().vms[id].config.dynamic.is_some() {
        run.differs_slightly(
            "With static memory, the lab discards a VM's minimum and maximum. Windows keeps them.",
        );
    }
    let vm = &run.world().vms[id];
    let ([startup, least, most], now) = (sizes, limits(run.world(), vm));
    let is_dynamic = dynamic.unwrap_or(vm.config.dynamic.is_some());
    if !is_dynamic && least.or(most).is_some() {
        return Err(invalid_argument(
            "MemoryIsStatic",
            "Only dynamic memory has a minimum and a maximum.",
            "Enable dynamic memory in the same command.",
        ));
    }
    let range = is_dynamic.then_some((least.unwrap_or(now.0), most.unwrap_or(now.1)));
    Ok((dynamic.is_some() || sizes != [None; 3])
        .then_some(VmChange::Memory(startup.unwrap_or(vm.memory), range)))
}

fn set_memory(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let sizes = ["StartupBytes", "MinimumBytes", "MaximumBytes"].map(|name| run.bytes(name));
    on_each_vm(run, "VMName", &|run, id| {
        let name = run.world().vms[id].name.clone();
        let memory = memory_change(run, id, run.truth("DynamicMemoryEnabled"), sizes)?;
        run.check_then_do(&|run| {
            if let Some(change) = memory.clone() {
                submit_upkeep(run, name.as_str(), Upkeep::Vm(id, change))?;
            }
            MEMORY.store(run, id, "")
        })?;
        run.emit_all(run.passes_thru().then(|| memory_object(run.world(), id)));
        Ok(())
    })
}

fn show_memory(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for id in selected_vms(run, "VMName")? {
        run.emit(memory_object(run.world(), id));
    }
    Ok(())
}

pub(super) fn memory_object(world: &World, id: VmId) -> Object {
    let vm = &world.vms[id];
    let (least, most) = limits(world, vm);
    MEMORY
        .show(world, Owner::Vm(id), "", super::vm::vm_part_object(world, id, "VMMemory"))
        .with("DynamicMemoryEnabled", vm.config.dynamic.is_some())
        .with("Minimum", least.0)
        .with("Startup", vm.memory.0)
        .with("Maximum", most.0)
}

fn show_versions(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), host)?;
    let ((oldest, newest), default) =
        (host_rules(run.world().hosts[host].version).vm_versions, run.world().newest_version(host));
    if newest > 8 && !run.flag("Default") {
        run.differs(NO_MINOR_VERSIONS, "Windows lists them too.");
    }
    for (windows, version) in WindowsVersion::ALL.map(|version| (version, host_rules(version).vm_versions.1))
    {
        if (oldest.max(1)..=newest).contains(&version) && (version == default || !run.flag("Default")) {
            run.emit(
                Object::new("VMHostSupportedVersion")
                    .with("Name", format!("Microsoft {windows}"))
                    .with("Version", format!("{version}.0"))
                    .with("IsDefault", version == default),
            );
        }
    }
    Ok(())
}
