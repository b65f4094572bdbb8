//! The ports of VMs on Fibre Channel fabrics.

use lab_world::command::GuestSan;

use super::hard_disk::VM;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::hyper_v::vm::{VM_OBJECT, on_each_vm, selected_vms};

pub(crate) const GET: Cmdlet = Cmdlet {
    name: "Get-VMFibreChannelHba",
    synopsis: "Lists the virtual Fibre Channel adapters of a VM. Each has two port names: one is in use, and the other is reserved for the destination of a live migration.",
    signature: &[VM, VM_OBJECT, VM_HOST],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-VMFibreChannelHba SQL1 -ComputerName HV1",
        output: "",
    }],
    run: Run::Now(get),
    ..WINDOWS_CMDLET
};

fn get(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for vm in selected_vms(run, "VMName")? {
        run.emit_all(ports(run.world(), vm));
    }
    Ok(())
}

pub(crate) fn ports(world: &World, vm: lab_units::VmId) -> Vec<Object> {
    let ports = world.vms[vm].hbas.iter().zip(0..).map(|(fabric, place)| {
        let [first, second] = World::virtual_port_names(vm, place);
        Object::new("VMFibreChannelHba")
            .with("VMName", world.vms[vm].name.as_str())
            .with("SanName", world.networks[*fabric].name.as_str())
            .with("WorldWidePortNameSetA", first)
            .with("WorldWidePortNameSetB", second)
            .with("ActiveSet", if world.vms[vm].uses_set_b { "B" } else { "A" })
    });
    ports.collect()
}

pub(crate) const ADD: Cmdlet = Cmdlet {
    name: "Add-VMFibreChannelHba",
    synopsis: "Adds a virtual Fibre Channel adapter to a VM that is off. A host with an NPIV adapter on a fabric has a virtual SAN named after that fabric.",
    signature: &[
        VM.single_in_windows(),
        Param::new("SanName", Names::Network.kind(), "The fabric.").at(1).required(),
        VM_OBJECT,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2012R2 -Seed 1\nNew-LabFabric FabricA | Out-Null\nAdd-LabHba HV1 -Fabric FabricA -Npiv | Out-Null\nAdd-VMFibreChannelHba TEST1 -SanName FabricA -ComputerName HV1",
        output: "",
    }],
    run: Run::Now(add),
    ..WINDOWS_CMDLET
};

fn add(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let fabric = find::network(run.world(), &run.word("SanName"))?;
    on_each_vm(run, "VMName", &|run, vm| {
        let name = run.world().vms[vm].name.to_string();
        run.carry_out(&name, Command::SetGuestSan { vm, change: GuestSan::Hba(fabric) })?;
        Ok(())
    })
}
