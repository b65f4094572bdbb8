//! Ties a host's virtual adapter to one member of an embedded team (facts: networks C6).

use lab_world::converged::AdapterChange;

use super::host_adapter;
use super::host_adapter::MANAGEMENT_OS;
use super::vm_adapter::{ANY_ADAPTER, HOST_SWITCH, NAMES, adapters};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{PASSTHRU, edit_adapter};
use crate::cmdlet::windows::hardware::adapter_id;
use crate::cmdlet::windows::hyper_v::vm::OF_VM;

const MEMBER: Param =
    Param::new("PhysicalNetAdapterName", Names::Nic.kind(), "The member of the team.").required();
const MAPPINGS: Param = ANY_ADAPTER
    .alias(&["VMNetworkAdapter", "VMNetworkAdapterTeamMapping"])
    .from_pipe(Pipe::Type(host_adapter::TYPES));

pub(crate) const GET: Cmdlet = Cmdlet {
    name: "Get-VMNetworkAdapterTeamMapping",
    synopsis: "Lists the virtual adapters that are mapped to a member of their team.",
    signature: &[
        OF_VM.single_in_windows(),
        NAMES.named().single_in_windows(),
        ANY_ADAPTER,
        MANAGEMENT_OS,
        HOST_SWITCH,
        VM_HOST,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d -Nodes 2\nEnter-PSSession N1\n(Get-VMNetworkAdapterTeamMapping -ManagementOS -Name SMB2).NetAdapterName",
        output: "NIC2",
    }],
    run: Run::Now(|run| on_each(run, show)),
    ..WINDOWS_CMDLET
};

pub(crate) const SET: Cmdlet = Cmdlet {
    name: "Set-VMNetworkAdapterTeamMapping",
    synopsis: "Maps a host's virtual adapter to one team member, for as long as that member has a link.",
    signature: &[
        OF_VM.single_in_windows(),
        NAMES.named(),
        MEMBER,
        ANY_ADAPTER,
        MANAGEMENT_OS,
        HOST_SWITCH,
        PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d -Nodes 2\nEnter-PSSession N1\n(Set-VMNetworkAdapterTeamMapping -ManagementOS -VMNetworkAdapterName Management -PhysicalNetAdapterName NIC2 -Passthru).NetAdapterName",
        output: "NIC2",
    }],
    run: Run::Now(|run| on_each(run, set)),
    ..WINDOWS_CMDLET
};

pub(crate) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-VMNetworkAdapterTeamMapping",
    synopsis: "Lets the team choose the member for a virtual adapter again.",
    signature: &[
        OF_VM.single_in_windows(),
        NAMES.named().single_in_windows(),
        MAPPINGS,
        MANAGEMENT_OS,
        HOST_SWITCH,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d -Nodes 2\nEnter-PSSession N1\nRemove-VMNetworkAdapterTeamMapping -ManagementOS -Name SMB1\n(Get-VMNetworkAdapterTeamMapping -ManagementOS).ParentAdapter.Name",
        output: "SMB2",
    }],
    run: Run::Now(|run| on_each(run, |run, nic| edit_adapter(run, nic, AdapterChange::Mapping(None)))),
    ..WINDOWS_CMDLET
};

fn on_each(
    run: &mut Invocation<'_>,
    act: fn(&mut Invocation<'_>, NicId) -> Result<(), ErrorRecord>,
) -> Result<(), ErrorRecord> {
    if host_adapter::is_meant(run) {
        return host_adapter::on_each(run, NAMES.name, &act);
    }
    if adapters(run, NAMES.name)?.is_empty() || !run.takes(MEMBER.name) {
        return Ok(());
    }
    let error = ErrorRecord::gap("NotModelled", "The lab maps only the virtual adapters of hosts.");
    Err(error.hint("Get-LabSwitchPort shows which member a VM uses."))
}

fn set(run: &mut Invocation<'_>, nic: NicId) -> Result<(), ErrorRecord> {
    let member = find::nic(run.world(), run.world().nics[nic].host, &run.word(MEMBER.name))?;
    edit_adapter(run, nic, AdapterChange::Mapping(Some(member)))?;
    if run.flag(PASSTHRU.name) { show(run, nic) } else { Ok(()) }
}

fn show(run: &mut Invocation<'_>, nic: NicId) -> Result<(), ErrorRecord> {
    let world = run.world();
    let object = world.adapter_options(nic).mapping.map(|member| {
        host_adapter::part(world, nic, "VMNetworkAdapterTeamMapping")
            .with("Name", host_adapter::name(world, nic))
            .with("NetAdapterName", world.nics[member].name.as_str())
            .with("NetAdapterDeviceId", format!("{{{}}}", adapter_id(world, member)))
            .with("ParentAdapter", host_adapter::as_parent(world, nic))
    });
    run.emit_all(object);
    Ok(())
}
