//! Memory, network protection, version and removal of a VM (facts: memory §1; roles §8; upgrade §6).

use super::vm::{OF_VM, VM_NAME, change_each, chosen};
use crate::bind::signature::{Kind, Param};
use crate::cmdlet::windows::place::{COMPUTER, FORCE, answers, keep_up, on_each_host};
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Run};
use crate::error::ErrorRecord;
use crate::value::Object;
use lab_cluster::host_rules;
use lab_units::{Bytes, Era, HostId};
use lab_view::record::struck;
use lab_world::fault::Struck;
use lab_world::state::Vm;
use lab_world::upkeep::{Upkeep, VmChange};

/// `Set-VMMemory`.
pub(super) const SET_MEMORY: Cmdlet = Cmdlet {
    name: "Set-VMMemory",
    aliases: &[],
    synopsis: "Sets the startup memory of a VM that is off, or lets its memory follow its demand.",
    signature: &[
        OF_VM,
        Param::new("StartupBytes", Kind::Size, "What it starts with."),
        Param::new("DynamicMemoryEnabled", Kind::Bool, "Whether its memory follows its demand."),
        Param::new("MinimumBytes", Kind::Size, "The least; 512MB by default."),
        Param::new("MaximumBytes", Kind::Size, "The most; 1TB by default."),
        COMPUTER,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nSet-VMMemory APP -DynamicMemoryEnabled $true -MaximumBytes 16GB -ComputerName N1\nSet-LabVM APP -MemoryDemand 20GB\n(Get-VM APP -ComputerName N1).MemoryAssigned / 1gb",
        output: "16",
    }],
    run: Run::Now(set_memory),
};

/// `Get-VMMemory`.
pub(super) const GET_MEMORY: Cmdlet = Cmdlet {
    name: "Get-VMMemory",
    aliases: &[],
    synopsis: "Shows the memory settings of VMs.",
    signature: &[OF_VM, COMPUTER],
    input: Input::Each,
    changes: false,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nGet-VMMemory APP -ComputerName N1",
        output: "VMName DynamicMemoryEnabled Minimum(M) Startup(M) Maximum(M)\n------ -------------------- ---------- ---------- ----------\nAPP    False                       512       4096    1048576",
    }],
    run: Run::Now(show_memory),
};

/// `Set-VMNetworkAdapter`.
pub(super) const SET_ADAPTER: Cmdlet = Cmdlet {
    name: "Set-VMNetworkAdapter",
    aliases: &[],
    synopsis: "Sets whether the cluster moves a VM whose network is disconnected.",
    signature: &[
        OF_VM,
        Param::new(
            "NotMonitoredInCluster",
            Kind::Bool,
            "$true switches the protection off, for all its adapters.",
        )
        .required(),
        COMPUTER,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nSet-VMNetworkAdapter APP -NotMonitoredInCluster $true -ComputerName N1\nDisable-LabNic N1 Public\nWait-Lab 5m\nGet-ClusterGroup APP",
        output: "Name OwnerNode State\n---- --------- -----\nAPP  N1        Online",
    }],
    run: Run::Now(|run| change_each(run, "VMName", &|run, _| VmChange::Protected(!run.flag("NotMonitoredInCluster")))),
};

/// `Update-VMVersion`.
pub(super) const UPDATE_VERSION: Cmdlet = Cmdlet {
    name: "Update-VMVersion",
    aliases: &[],
    synopsis: "Raises the configuration version of a VM that is off. Older hosts refuse it afterwards.",
    signature: &[VM_NAME, FORCE, COMPUTER],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-VM OLD -Version '8.0' -ComputerName N1 | Out-Null\nUpdate-VMVersion OLD -ComputerName N1\n(Get-VM OLD -ComputerName N1).Version",
        output: "10.0",
    }],
    run: Run::Now(|run| change_each(run, "Name", &|_, _| VmChange::UpdateVersion)),
};

/// `Get-VMHostSupportedVersion`.
pub(super) const VERSIONS: Cmdlet = Cmdlet {
    name: "Get-VMHostSupportedVersion",
    aliases: &[],
    synopsis: "Lists the configuration versions that a host runs.",
    signature: &[COMPUTER.at(0), Param::new("Default", Kind::Switch, "Only the one that new VMs get.")],
    input: Input::Each,
    changes: false,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nGet-VMHostSupportedVersion N1",
        output: "Name                          Version IsDefault\n----                          ------- ---------\nMicrosoft Windows Server 2016 8.0         False\nMicrosoft Windows Server 2019 9.0         False\nMicrosoft Windows Server 2022 10.0         True",
    }],
    run: Run::Now(|run| on_each_host(run, "ComputerName", show_versions)),
};

/// `Resume-VM`.
pub(super) const RESUME: Cmdlet = Cmdlet {
    name: "Resume-VM",
    aliases: &[],
    synopsis: "Resumes a VM that was paused because its volume was full.",
    signature: &[VM_NAME, COMPUTER],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-LabRole APP -Node N1 | Out-Null\nResume-VM APP -ComputerName N1\n(Get-VM APP -ComputerName N1).State",
        output: "Running",
    }],
    run: Run::Now(|run| change_each(run, "Name", &|_, _| VmChange::Resume)),
};

/// `Remove-VM`.
pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-VM",
    aliases: &[],
    synopsis: "Deletes a VM that is off and not clustered. Its virtual disk stays.",
    signature: &[VM_NAME, FORCE, COMPUTER],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nNew-VM OLD -ComputerName N1 | Out-Null\nRemove-VM OLD -Force -ComputerName N1\n@(Get-VM -ComputerName N1).Count",
        output: "0",
    }],
    run: Run::Now(|run| {
        chosen(run, "Name")?
            .into_iter()
            .try_for_each(|vm| keep_up(run, &struck(run.world(), Struck::Vm(vm)), Upkeep::RemoveVm(vm)))
    }),
};

/// The least and the most of dynamic memory, also while it is off.
pub(super) fn limits(vm: &Vm) -> (Bytes, Bytes) {
    vm.config.dynamic.unwrap_or((Bytes::mib(512).min(vm.memory), Bytes::gib(1_024)))
}

fn set_memory(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    change_each(run, "VMName", &|run, vm| {
        let (least, most) = limits(vm);
        let is_dynamic = run.truth("DynamicMemoryEnabled").unwrap_or(vm.config.dynamic.is_some());
        let range = (run.bytes("MinimumBytes").unwrap_or(least), run.bytes("MaximumBytes").unwrap_or(most));
        VmChange::Memory(run.bytes("StartupBytes").unwrap_or(vm.memory), is_dynamic.then_some(range))
    })
}

fn show_memory(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for vm in chosen(run, "VMName")? {
        let vm = &run.world().vms[vm];
        let (least, most) = limits(vm);
        run.emit(
            Object::new("VMMemory")
                .with("VMName", vm.name.as_str())
                .with("DynamicMemoryEnabled", vm.config.dynamic.is_some())
                .with("Minimum", least.0)
                .with("Startup", vm.memory.0)
                .with("Maximum", most.0),
        );
    }
    Ok(())
}

fn show_versions(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    answers(run.world(), host)?;
    let ((oldest, newest), default) =
        (host_rules(run.world().hosts[host].era).vm_versions, run.world().newest_version(host));
    for (era, version) in Era::ALL.map(|era| (era, host_rules(era).vm_versions.1)) {
        if (oldest.max(1)..=newest).contains(&version) && (version == default || !run.flag("Default")) {
            run.emit(
                Object::new("VMHostSupportedVersion")
                    .with("Name", format!("Microsoft {era}"))
                    .with("Version", format!("{version}.0"))
                    .with("IsDefault", version == default),
            );
        }
    }
    Ok(())
}
