//! The cmdlets for the network adapters of a VM.

use lab_world::converged::Endpoint;
use lab_world::guest_os::GuestCommand;
use lab_world::upkeep::edit::{Edit, Owner, VmAdapter};

use super::adapter_settings::{DYNAMIC_MAC, SETTINGS, check_mac, vlan_object};
use super::host_adapter;
use super::host_adapter::MANAGEMENT_OS;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{GivenParts, PASSTHRU, edit_vm};
use crate::cmdlet::windows::guid::{GuidKind, named_guid};
use crate::cmdlet::windows::hyper_v::vm::{OF_VM, VM_OBJECT, on_each_vm, selected_vms};

/// `-VM`, which takes adapters too.
const ADAPTER_OBJECT: Param = VM_OBJECT.alias(&["VMNetworkAdapter"]);
/// The same where those of the host will do.
pub(super) const ANY_ADAPTER: Param =
    ADAPTER_OBJECT.from_pipe(Pipe::Type(&["VirtualMachine", "VMInternalNetworkAdapter"]));
pub(super) const NAMES: Param =
    Param::new("Name", Kind::List(&Names::Nic.kind()), "Only these adapters. Wildcards are allowed.")
        .at(1)
        .alias(&["VMNetworkAdapterName"]);
const SWITCH: Param =
    Param::new("SwitchName", Names::Switch.kind(), "The virtual switch.").alias(&["VMSwitch"]);
pub(super) const HOST_SWITCH: Param =
    Param { about: "Only the host's adapters on this switch.", ..SWITCH }.only_with("ManagementOS");
const ALL: Param = Param::new("All", Kind::Switch, "The adapters of the host and of all its VMs.");
const NEW_NAME: Param = crate::cmdlet::windows::hyper_v::set_vm::NEW_NAME.at(2);

pub(crate) const ADD: Cmdlet = Cmdlet {
    name: "Add-VMNetworkAdapter",
    synopsis: "Adds a network adapter to the host, or to a VM that is off. In 2016 and later, a generation 2 VM without a guest may be running.",
    signature: &[
        OF_VM,
        VM_OBJECT,
        SWITCH,
        Param::new("Name", Kind::Text, "The name. The default is the name of the switch."),
        Param::new("StaticMacAddress", Kind::Text, "The MAC address, as twelve hexadecimal digits."),
        DYNAMIC_MAC,
        Param::new("DeviceNaming", Kind::Choice(&["On", "Off"]), "Shows the adapter's name in the guest."),
        MANAGEMENT_OS,
        PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset guest-cluster -Seed 1\nEnter-PSSession N1\nStop-VM G1\nAdd-VMNetworkAdapter G1 -Name Second -SwitchName GUEST1-Heartbeat\nStart-VM G1\nGet-VMNetworkAdapter G1 | Format-Table Name, VMName, SwitchName, IPAddresses",
        output: "Name            VMName SwitchName             IPAddresses\n----            ------ ----------             -----------\nNetwork Adapter G1     Public Virtual Network {10.0.1.14}\nHeartbeat       G1     GUEST1-Heartbeat       {10.101.1.14}\nSecond          G1     GUEST1-Heartbeat       {10.101.1.16}",
    }],
    run: Run::Now(|run| if run.flag("ManagementOS") { host_adapter::add(run) } else { add_adapter(run) }),
    ..WINDOWS_CMDLET
};

pub(crate) const CONNECT: Cmdlet = Cmdlet {
    name: "Connect-VMNetworkAdapter",
    synopsis: "Connects adapters of a VM to another virtual switch.",
    signature: &[
        OF_VM,
        NAMES,
        SWITCH.at(2).required().from_pipe(Pipe::Type(&["VMSwitch"])),
        ADAPTER_OBJECT.lab_only(&["VM"], "Use -VMName, or pipe the device in."),
        PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset guest-cluster -Seed 1\nEnter-PSSession N1\nNew-VMSwitch Inside -SwitchType Private | Out-Null\nConnect-VMNetworkAdapter G1 Heartbeat -SwitchName Inside\nGet-VMNetworkAdapter G1 | Format-Table Name, VMName, SwitchName, IPAddresses",
        output: "Name            VMName SwitchName             IPAddresses\n----            ------ ----------             -----------\nNetwork Adapter G1     Public Virtual Network {10.0.1.14}\nHeartbeat       G1     Inside                 {192.168.3.11}",
    }],
    run: Run::Now(connect),
    ..WINDOWS_CMDLET
};

pub(crate) const GET: Cmdlet = Cmdlet {
    name: "Get-VMNetworkAdapter",
    synopsis: "Lists the network adapters of VMs. Only a VM with a guest has addresses.",
    signature: &[OF_VM, NAMES.single_in_windows(), VM_OBJECT, ALL, MANAGEMENT_OS, HOST_SWITCH, VM_HOST],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset guest-cluster -Seed 1\nEnter-PSSession N1\nGet-VMNetworkAdapter G1 | Format-Table Name, VMName, SwitchName, IPAddresses",
        output: "Name            VMName SwitchName             IPAddresses\n----            ------ ----------             -----------\nNetwork Adapter G1     Public Virtual Network {10.0.1.14}\nHeartbeat       G1     GUEST1-Heartbeat       {10.101.1.14}",
    }],
    run: Run::Now(|run| if run.flag("ManagementOS") { host_adapter::list(run) } else { list_adapters(run) }),
    ..WINDOWS_CMDLET
};

pub(crate) const DISCONNECT: Cmdlet = Cmdlet {
    name: "Disconnect-VMNetworkAdapter",
    synopsis: "Disconnects adapters of a VM without a guest from their switch.",
    signature: &[
        OF_VM,
        NAMES,
        ADAPTER_OBJECT.lab_only(&["VM"], "Use -VMName, or pipe the device in."),
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-LabRole APP -Node N1 | Out-Null\nDisconnect-VMNetworkAdapter APP\n(Get-VMNetworkAdapter APP).Connected",
        output: "False",
    }],
    run: Run::Now(|run| change_adapters(run, |_, name| VmEdit::Connect(name, None))),
    ..WINDOWS_CMDLET
};

pub(crate) const RENAME: Cmdlet = Cmdlet {
    name: "Rename-VMNetworkAdapter",
    synopsis: "Renames an adapter of a VM without a guest, or of the host.",
    signature: &[
        OF_VM,
        NAMES.single_in_windows(),
        NEW_NAME,
        ANY_ADAPTER,
        MANAGEMENT_OS,
        HOST_SWITCH.lab_only(&["SwitchName"], "Pipe the adapter in from Get-VMNetworkAdapter."),
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-VM APP | Out-Null\nRename-VMNetworkAdapter APP -NewName Front\n(Get-VMNetworkAdapter APP).Name",
        output: "Front",
    }],
    run: Run::Now(|run| {
        crate::cmdlet::windows::edit::rename_given(run, run.items("VM"), "NetworkAdapter", |run| {
            match host_adapter::is_meant(run) {
                true => host_adapter::change(run, |run, nic| {
                    HostEdit::RenameAdapter(nic, run.word("NewName").into())
                }),
                false => {
                    change_adapters(run, |run, name| VmEdit::RenameAdapter(name, run.word("NewName").into()))
                }
            }
        })
    }),
    ..WINDOWS_CMDLET
};

pub(crate) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-VMNetworkAdapter",
    synopsis: "Removes adapters from a VM without a guest, or from the host.",
    signature: &[OF_VM, NAMES.named().single_in_windows(), ANY_ADAPTER, MANAGEMENT_OS, HOST_SWITCH, VM_HOST],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-VM APP | Out-Null\nRemove-VMNetworkAdapter APP\n@(Get-VMNetworkAdapter APP).Count",
        output: "0",
    }],
    run: Run::Now(|run| match host_adapter::is_meant(run) {
        true => host_adapter::change(run, |_, nic| HostEdit::RemoveAdapter(nic)),
        false => change_adapters(run, |_, name| VmEdit::RemoveAdapter(name)),
    }),
    ..WINDOWS_CMDLET
};

fn add_adapter(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    check_mac(run)?;
    on_each_vm(run, "VMName", &|run, vm| {
        let (world, switch) = (run.world(), run.text("SwitchName").map(Name::from));
        let name = run.text("Name").map_or_else(
            || free_name(world, vm, run.text("SwitchName").unwrap_or("Network Adapter")),
            Name::from,
        );
        let command = match switch {
            Some(switch) if world.vms[vm].guest.is_some() => {
                Command::Guest(GuestCommand::AddAdapter { vm, name: name.clone(), switch })
            }
            switch => Command::Upkeep(Upkeep::Edit(Edit::Vm(vm, VmEdit::AddAdapter(name.clone(), switch)))),
        };
        let target = world.vms[vm].name.to_string();
        if run.carry_out(&target, command)? {
            SETTINGS.store(run, vm, name.as_str())?;
        }
        pass_thru_adapter(run, vm, &name);
        Ok(())
    })
}

/// Windows lets adapters share a name; the lab tells them apart by it.
fn free_name(world: &World, vm: VmId, stem: &str) -> Name {
    let taken = world.vm_adapters(vm);
    let mut names = std::iter::once(stem.to_owned()).chain((2..).map(|number| format!("{stem} {number}")));
    names.find(|name| !taken.iter().any(|it| it.name.is(name))).expect("numbers do not run out").into()
}

/// The adapters that were given as objects, or that `param` names.
pub(super) fn adapters(run: &mut Invocation<'_>, param: &str) -> Result<Vec<(VmId, Name)>, ErrorRecord> {
    let vms = selected_vms(run, "VMName")?;
    adapters_of(run, vms, param)
}

/// Like [`adapters`]; without a VM, those of all.
pub(super) fn any_adapters(run: &mut Invocation<'_>, param: &str) -> Result<Vec<(VmId, Name)>, ErrorRecord> {
    let vms = crate::cmdlet::windows::hyper_v::vm::selected_or_all_vms(run, "VMName")?;
    adapters_of(run, vms, param)
}

pub(super) fn adapters_of(
    run: &mut Invocation<'_>,
    vms: Vec<VmId>,
    param: &str,
) -> Result<Vec<(VmId, Name)>, ErrorRecord> {
    if vms.is_empty() {
        return Ok(Vec::new());
    }
    let (parts, world) = (GivenParts::of(run, "VMNetworkAdapter", param), run.world());
    let of_vm = |vm| world.vm_adapters(vm).into_iter().map(move |it| (it.name.clone(), (vm, it.name)));
    let mut all: Vec<_> = vms.into_iter().flat_map(of_vm).collect();
    all.retain(|(name, (vm, _))| parts.allow(&world.vms[*vm].name, name));
    parts.check_found(&all)?;
    select_by_name(run, param, "network adapter of this VM", &all)
}

fn change_adapters(
    run: &mut Invocation<'_>,
    edit: fn(&Invocation<'_>, Name) -> VmEdit,
) -> Result<(), ErrorRecord> {
    adapters(run, "Name")?.into_iter().try_for_each(|(vm, name)| edit_vm(run, vm, edit(run, name)))
}

fn guest_nic(world: &World, vm: VmId, name: &Name) -> Option<NicId> {
    world.nics.ids_of(world.vms[vm].guest?).find(|nic| world.nics[*nic].name == *name)
}

fn connect(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for (vm, name) in adapters(run, "Name")? {
        let switch = run.word("SwitchName").into();
        match guest_nic(run.world(), vm, &name) {
            Some(nic) => {
                _ = run.carry_out(name.as_str(), Command::Guest(GuestCommand::Connect(nic, switch)))?
            }
            None => edit_vm(run, vm, VmEdit::Connect(name.clone(), Some(switch)))?,
        }
        pass_thru_adapter(run, vm, &name);
    }
    Ok(())
}

fn list_adapters(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if run.flag("All") && ["VMName", "VM"].iter().all(|name| run.value(name).is_none()) {
        if run.value("Name").is_none() {
            host_adapter::list(run)?;
        } else {
            run.gap(
                "With -All and -Name, the lab searches only the adapters of VMs.",
                "Use -ManagementOS for the host's.",
            );
        }
    }
    any_adapters(run, "Name")?.iter().for_each(|(vm, name)| show_adapter(run, *vm, name));
    Ok(())
}

pub(super) fn pass_thru_adapter(run: &mut Invocation<'_>, vm: VmId, name: &Name) {
    if run.passes_thru() {
        show_adapter(run, vm, name);
    }
}

fn show_adapter(run: &mut Invocation<'_>, vm: VmId, name: &Name) {
    run.emit_all(named_object(run.world(), vm, name));
}

pub(super) fn named_object(world: &World, vm: VmId, name: &Name) -> Option<Object> {
    let found = world.vm_adapters(vm).into_iter().enumerate().find(|(_, it)| it.name == *name);
    found.map(|(place, adapter)| adapter_object(world, vm, place, &adapter))
}

pub(crate) fn adapter_objects(world: &World, vm: VmId) -> Vec<Object> {
    world
        .vm_adapters(vm)
        .iter()
        .enumerate()
        .map(|(place, adapter)| adapter_object(world, vm, place, adapter))
        .collect()
}

/// An address from Hyper-V's range.
pub(crate) fn dynamic_mac(vm: VmId, place: usize) -> [u8; 6] {
    let [.., high, low] = vm.0.to_be_bytes();
    [0x00, 0x15, 0x5D, high, low, place as u8]
}

fn adapter_object(world: &World, vm: VmId, place: usize, adapter: &VmAdapter) -> Object {
    let (name, end) = (adapter.name.as_str(), Endpoint::Vm(vm, adapter.name.clone()));
    let fixed = world
        .stored(Owner::Vm(vm), name, "StaticMacAddress")
        .map(|mac| mac.replace(['-', ':'], "").to_ascii_uppercase());
    // The host knows only what a running guest tells it.
    let address = guest_nic(world, vm, &adapter.name)
        .filter(|_| world.vm_instance(vm).is_some())
        .map(|nic| world.nics[nic].address.as_str());
    // Hyper-V hands out a dynamic address at the first start.
    let dynamic = if world.vms[vm].runs == 0 { [0; 6] } else { dynamic_mac(vm, place) };
    let id = named_guid(world.seed, GuidKind::VmAdapter, vm.0, name);
    let object = crate::cmdlet::windows::hyper_v::vm::vm_part_object(world, vm, "VMNetworkAdapter")
        .with("Name", name)
        .with_hidden("Id", crate::cmdlet::windows::hyper_v::vm::device_id(world, vm, &id))
        .with("AdapterId", id)
        .with("IsManagementOs", false)
        .with("IsLegacy", false)
        .with_hidden("IsSynthetic", true)
        .with("SwitchName", adapter.switch.as_ref().map(Name::as_str))
        .with(
            "SwitchId",
            adapter.switch.as_ref().map(|name| super::switch::id(world, world.vm_place(vm), name)),
        )
        .with("Connected", adapter.switch.is_some())
        .with("DynamicMacAddressEnabled", fixed.is_none())
        .with("MacAddress", fixed.unwrap_or_else(|| dynamic.map(|byte| format!("{byte:02X}")).concat()))
        .with("Status", Vec::from_iter(world.vm_instance(vm).map(|_| "Ok")))
        .with("StatusDescription", Vec::from_iter(world.vm_instance(vm).map(|_| "OK")))
        .with("IPAddresses", Vec::from_iter(address))
        .with("ClusterMonitored", !world.vms[vm].config.is_unprotected)
        .with("IsolationSetting", None::<&str>)
        .with("VlanSetting", vlan_object(world, &end));
    SETTINGS.show(world, Owner::Vm(vm), name, super::bandwidth::add_to_adapter(world, &end, object))
}
