//! What a guest does, and the disks that it reaches by itself.

use lab_units::{BitsPerSec, Pages};
use lab_world::command::{GuestSan, WorkloadSpec};
use lab_world::guest::{Pattern, Profile};
use lab_world::upkeep::VmChange;

use super::common::{LAB_VM, nothing_to_set, rate, warn_if_nothing_to_set};
use crate::cmdlet::prelude::*;

pub(super) const SET_VM: Cmdlet = Cmdlet {
    name: "Set-LabVM",
    synopsis: "Sets a VM's simulated behaviour: its memory demand, its start and boot times, and whether it is a domain controller.",
    signature: &[
        Param::new("VM", Kind::List(&Names::Vm.kind()), "The VMs.").at(0).required().from_pipe(Pipe::Either),
        Param::new(
            "MemoryDemand",
            Kind::Size,
            "The guest's memory demand until its next restart. Dynamic memory adjusts to this demand.",
        ),
        Param::new("StartupTime", Kind::Duration, "How long the VM takes to come online. The default is 2s."),
        Param::new(
            "BootTime",
            Kind::Duration,
            "How long the guest takes to boot after a cold start. The default is 30s.",
        ),
        Param::new(
            "DiskData",
            Kind::Size,
            "How much data the VM's first disk holds. An initial replication sends only this data.",
        ),
        Param::new(
            "DomainController",
            Kind::Bool,
            "Makes the VM a domain controller. The domain then depends entirely on such VMs.",
        ),
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nSet-LabVM APP -StartupTime 4m\nInvoke-LabFault GuestCrash -Target APP\nWait-Lab 200s\n(Get-LabEvent | Where-Object Id -eq 1069)[-1].Message",
        output: "APP failed: it did not finish starting or stopping within PendingTimeout.",
    }],
    run: Run::Now(set_vm),
    ..LAB_CMDLET
};

fn set_vm(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let time = |name| run.duration(name).and_then(super::span);
    let changes = [
        run.bytes("MemoryDemand").map(VmChange::Demand),
        time("StartupTime").map(VmChange::Startup),
        time("BootTime").map(VmChange::Boot),
        run.bytes("DiskData").map(VmChange::DiskData),
        run.truth("DomainController").map(VmChange::Controller),
    ];
    if changes.iter().all(Option::is_none) {
        return Err(nothing_to_set(run));
    }
    for name in run.texts("VM") {
        let vm = find::vm(run.world(), &name)?;
        changes
            .iter()
            .flatten()
            .try_for_each(|change| submit_upkeep(run, &name, Upkeep::Vm(vm, change.clone())))?;
    }
    Ok(())
}

pub(super) const SET_VM_WORKLOAD: Cmdlet = Cmdlet {
    name: "Set-LabVMWorkload",
    synopsis: "Sets a guest's memory workload, in pages of 4,096 bytes. Other settings stay unchanged.",
    signature: &[
        Param::new("Name", Kind::List(&Names::Vm.kind()), "Which VMs.")
            .at(0)
            .required()
            .alias(&["VMName", "VM"])
            .from_pipe(Pipe::Either),
        Param::new(
            "Profile",
            Kind::Choice(&["Boot", "Idle", "Database", "FileCopy", "VideoCall"]),
            "A typical workload with phases. The other parameters set a steady workload instead.",
        )
        .not_with(&["ResidentPages", "WorkingSetPages", "PageWritesPerSecond", "Pattern"]),
        Param::new("ResidentPages", COUNT, "The number of pages that are not all zeros."),
        Param::new("WorkingSetPages", COUNT, "The number of pages that are written repeatedly."),
        Param::new("PageWritesPerSecond", COUNT, "Page writes per second."),
        Param::new(
            "Pattern",
            Kind::Choice(&["Uniform", "Sequential", "HotCold"]),
            "The order of the writes.",
        ),
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nSet-LabVMWorkload WEB1 -WorkingSetPages 20000 -PageWritesPerSecond 5000 -Pattern HotCold",
        output: "",
    }],
    run: Run::Now(set_vm_workload),
    ..LAB_CMDLET
};

/// A generous bound. The lab checks the real limit.
const COUNT: Kind = Kind::IntIn(0, 1 << 40);

pub(crate) const fn pattern_word(pattern: Pattern) -> &'static str {
    match pattern {
        Pattern::Uniform => "Uniform",
        Pattern::Sequential => "Sequential",
        Pattern::HotCold => "HotCold",
    }
}

fn set_vm_workload(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for name in run.texts("Name") {
        let vm = find::vm(run.world(), &name)?;
        if warn_if_nothing_to_set(run) {
            continue;
        }
        if let Some(word) = run.text("Profile") {
            let named = Profile::ALL.into_iter().find(|profile| profile.name() == word);
            let profile = named.expect("the parameter takes no other word");
            run.carry_out(&name, Command::SetProfile { vm, profile })?;
            continue;
        }
        let now = run.world().vms[vm].work;
        let pages = |param, now: Pages| run.int(param).map_or(now, |pages| Pages(pages.cast_unsigned()));
        let workload = WorkloadSpec {
            resident: pages("ResidentPages", now.resident),
            working_set: pages("WorkingSetPages", now.working_set),
            per_second: run
                .int("PageWritesPerSecond")
                .map_or(now.per_second, |writes| u64::try_from(writes).unwrap_or(0)),
            pattern: match run.text("Pattern") {
                Some("Sequential") => Pattern::Sequential,
                Some("HotCold") => Pattern::HotCold,
                Some(_) => Pattern::Uniform,
                None => now.pattern,
            },
        };
        run.carry_out(&name, Command::SetWorkload { vm, workload })?;
    }
    Ok(())
}

pub(super) const SET_VM_DISK_LOAD: Cmdlet = Cmdlet {
    name: "Set-LabVMDiskLoad",
    synopsis: "Sets a steady rate of disk I/O for a guest. This I/O shares its paths, LUN and array with all other I/O.",
    signature: &[
        LAB_VM,
        Param::new("Rate", Kind::Rate, "Reads and writes combined, in bits per second, such as 80Mbps, or 0 for none. All I/O goes to the volume with the VM's folder, even if the VM has disks elsewhere.").at(1).required(),
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nSet-LabVMDiskLoad SQL1 80Mbps\nWait-Lab 1s\nGet-LabVMDiskLoad",
        output: "VMName Wanted  Carried Mode\n------ ------  ------- ----\nSQL1   80 Mbps 80 Mbps Direct",
    }],
    run: Run::Now(set_vm_disk_load),
    ..LAB_CMDLET
};

fn set_vm_disk_load(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.word("VM");
    let vm = find::vm(run.world(), &name)?;
    let rate = rate(run, "Rate").unwrap_or(BitsPerSec(0));
    if run.carry_out(&name, Command::SetDiskLoad { vm, rate })? && rate.0 > 0 {
        warn_of_idle_disks(run, vm);
    }
    Ok(())
}

fn warn_of_idle_disks(run: &mut Invocation<'_>, id: VmId) {
    let (world, vm) = (run.world(), &run.world().vms[id]);
    let is_spread =
        world.vm_drives(id).iter().map(|it| &it.file).chain(world.vhds_of(id)).any(|it| it.home != vm.home);
    if is_spread || !vm.pass_through.is_empty() || !vm.san.is_empty() {
        run.warn(format!(
            "All of the disk load of {} goes to the volume with {}. Its other disks stay idle.",
            vm.name, vm.path
        ));
    }
}

pub(super) const GET_VM_DISK_LOAD: Cmdlet = Cmdlet {
    name: "Get-LabVMDiskLoad",
    synopsis: "Lists the guests that have a disk load, with the requested rate, the delivered rate and the path.",
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nSet-LabVMDiskLoad WEB1 80Mbps\nWait-Lab 1s\nGet-LabVMDiskLoad",
        output: "VMName Wanted  Carried Mode\n------ ------  ------- ----\nWEB1   80 Mbps 80 Mbps Direct",
    }],
    run: Run::Now(get_vm_disk_load),
    ..LAB_CMDLET
};

const VM_DISK_LOAD_VIEW: View = plain("LabVMDiskLoad", "the disk load of a virtual machine");

fn get_vm_disk_load(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let world = run.world();
    let loads = lab_view::storage::disk_loads(world);
    let objects: Vec<Object> = loads
        .into_iter()
        .map(|load| {
            Object::of(&VM_DISK_LOAD_VIEW)
                .with("VMName", load.vm.as_str())
                .with("Wanted", load.wanted.to_string())
                .with("Carried", load.carried.to_string())
                .with("Mode", load.mode)
        })
        .collect();
    run.emit_all(objects);
    Ok(())
}

pub(super) const CONNECT_GUEST_DISK: Cmdlet = Cmdlet {
    name: "Connect-LabGuestDisk",
    synopsis: "Connects a running guest directly to a LUN, through its virtual Fibre Channel port or its own iSCSI initiator. Connect over a second path for MPIO in the guest.",
    signature: &[
        Param::new("VMName", Names::Vm.kind(), "Which VM.").at(0).required().alias(&["Name"]),
        Param::new("Lun", Names::Lun.kind(), "The LUN. Unmask it with Grant-LabLun -ToVM.").at(1).required(),
        Param::new("Over", Kind::Text, "The fabric, or the virtual switch.").at(2).required(),
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nNew-LabLun ARRAY1 -Name Data -Size 10GB | Out-Null\nGrant-LabLun Data -ToVM SQL1\nNew-LabIscsiTarget ARRAY1 -Lun Data | Out-Null\nNew-VMSwitch SAN -NetAdapterName iSCSI -ComputerName HV1 | Out-Null\nConnect-LabGuestDisk SQL1 -Lun Data -Over SAN",
        output: "",
    }],
    run: Run::Now(connect_guest_disk),
    ..LAB_CMDLET
};

fn connect_guest_disk(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.word("VMName");
    let vm = find::vm(run.world(), &name)?;
    let lun = find::lun(run.world(), &run.word("Lun"))?;
    let over = Name::from(run.word("Over"));
    run.carry_out(&name, Command::SetGuestSan { vm, change: GuestSan::Connect { lun, over } }).map(|_| ())
}

pub(super) const GET_GUEST_DISK: Cmdlet = Cmdlet {
    name: "Get-LabGuestDisk",
    synopsis: "Lists a guest's paths to its own LUNs, and whether each path works.",
    signature: &[Param::new("VMName", Kind::List(&Names::Vm.kind()), "Which VMs.")
        .at(0)
        .required()
        .alias(&["Name"])
        .from_pipe(Pipe::Either)],
    input: Input::Each,
    examples: &[Example { script: "Use-LabPreset two-node-csv -Seed 1\nGet-LabGuestDisk SQL1", output: "" }],
    run: Run::Now(get_guest_disk),
    ..LAB_CMDLET
};

const GUEST_DISK_VIEW: View = plain("LabGuestDisk", "a disk of a guest");

fn get_guest_disk(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for name in run.texts("VMName") {
        let vm = find::vm(run.world(), &name)?;
        for (lun, over, up) in run.world().guest_paths(vm) {
            let object = Object::of(&GUEST_DISK_VIEW)
                .with("VMName", run.world().vms[vm].name.as_str())
                .with("Lun", run.world().luns[lun].name.as_str())
                .with("Over", over.as_str())
                .with("State", if up { "Active" } else { "Failed" });
            run.emit(object);
        }
    }
    Ok(())
}
