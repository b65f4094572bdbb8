//! The integration services of a VM. Each is stored under its own name.

use lab_cluster::settings::{Definition, OwnerKind};
use lab_world::upkeep::edit::Owner;

use super::heartbeat::Heartbeat;
use super::vm::{OF_VM, VM_OBJECT, on_each_vm, selected_vms};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::emit_named;
use crate::cmdlet::windows::edit::{GivenParts, PASSTHRU, edit_vm, invalid_argument, setting};
use crate::settings::script_value;

const NAMES: Param = Param::new("Name", Kind::List(&Kind::Text), "The services. Wildcards are allowed.");
const SWITCHING: &[Param] =
    &[NAMES.at(0), OF_VM.at(1), VM_OBJECT.alias(&["VMIntegrationService"]), PASSTHRU, VM_HOST];

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-VMIntegrationService",
    synopsis: "Lists the integration services of VMs, and whether the guest responds.",
    signature: &[OF_VM, NAMES.at(1), VM_OBJECT, VM_HOST],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-LabRole APP -Node N1 | Out-Null\n(Get-VMIntegrationService APP Heartbeat).PrimaryStatusDescription",
        output: "OK",
    }],
    run: Run::Now(list_services),
    ..WINDOWS_CMDLET
};

pub(super) const ENABLE: Cmdlet = Cmdlet {
    name: "Enable-VMIntegrationService",
    synopsis: "Enables integration services. Only Heartbeat and Shutdown have an effect in the lab.",
    signature: SWITCHING,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-VM APP | Out-Null\n(Enable-VMIntegrationService 'Guest Service Interface' APP -Passthru).Enabled",
        output: "WARNING: The setting Guest Service Interface of a VM's integration services is stored only: the simulation ignores it.\nTrue",
    }],
    run: Run::Now(|run| set_enabled(run, "True")),
    ..WINDOWS_CMDLET
};

pub(super) const DISABLE: Cmdlet = Cmdlet {
    name: "Disable-VMIntegrationService",
    synopsis: "Disables integration services. Without Heartbeat the cluster does not notice a hung guest, and without Shutdown a VM can only be turned off or saved. The other services have no effect in the lab.",
    signature: SWITCHING,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-VM APP | Out-Null\nGet-VMIntegrationService APP Shutdown | Disable-VMIntegrationService\n(Get-VMIntegrationService APP Shutdown).Enabled",
        output: "False",
    }],
    run: Run::Now(|run| set_enabled(run, "False")),
    ..WINDOWS_CMDLET
};

fn list_services(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for vm in selected_vms(run, "VMName")? {
        emit_named(run, "Name", "integration service", services(run.world(), vm))?;
    }
    Ok(())
}

fn set_enabled(run: &mut Invocation<'_>, enabled: &str) -> Result<(), ErrorRecord> {
    let parts = GivenParts::of(run, "VMIntegrationComponent", "Name");
    if parts.is_empty() && run.value("Name").is_none() {
        return Err(invalid_argument(
            "MissingMandatoryParameter",
            "No service was specified.",
            "Specify -Name.",
        ));
    }
    on_each_vm(run, "VMName", &|run, vm| {
        let mut all: Vec<_> = rows().map(|row| (Name::from(row.name), row)).collect();
        all.retain(|(name, _)| parts.allow(&run.world().vms[vm].name, name));
        for service in select_by_name(run, "Name", "integration service", &all)? {
            edit_vm(run, vm, VmEdit::Store(setting("", service.name, enabled)))?;
            run.emit_all(run.passes_thru().then(|| service_object(run.world(), vm, service)));
        }
        Ok(())
    })
}

fn rows() -> impl Iterator<Item = &'static Definition> {
    let mut rows = Vec::from_iter(table::STORED.iter().filter(|row| row.owner == OwnerKind::VmIntegration));
    rows.sort_by_key(|row| row.name);
    rows.into_iter()
}

pub(super) fn services(world: &World, vm: VmId) -> Vec<Object> {
    rows().map(|service| service_object(world, vm, service)).collect()
}

fn service_object(world: &World, vm: VmId, service: &Definition) -> Object {
    let is_heartbeat = service.name == table::HEARTBEAT_SERVICE.name;
    let heartbeat = if is_heartbeat { Heartbeat::of(world, vm) } else { Heartbeat::of_guest(world, vm) };
    let (word, status) = heartbeat.map(Heartbeat::status).unzip();
    // Only the heartbeat has a second status: the health of the guest's applications.
    let has_second = is_heartbeat && heartbeat == Some(Heartbeat::Ok);
    super::vm::vm_part_object(world, vm, "VMIntegrationComponent")
        .with("Name", service.name)
        .with("Enabled", script_value(world.setting(Owner::Vm(vm), "", service)))
        .with("PrimaryStatusDescription", status)
        .with("StatusDescription", Vec::from_iter(status))
        .with("PrimaryOperationalStatus", word)
        .with("OperationalStatus", Vec::from_iter(word))
        .with("SecondaryOperationalStatus", has_second.then_some("Ok"))
        .with("SecondaryStatusDescription", has_second.then_some("OK"))
}
