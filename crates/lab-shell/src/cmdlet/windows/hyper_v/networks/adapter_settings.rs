//! The settings of virtual network adapters, VLANs among them.

use lab_world::converged::{AdapterChange, Endpoint, vlan_ids};
use lab_world::upkeep::VmChange;

use super::host_adapter::MANAGEMENT_OS;
use super::vm_adapter::{
    ANY_ADAPTER, NAMES, adapters, adapters_of, any_adapters, named_object, pass_thru_adapter,
};
use super::{bandwidth, host_adapter};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{
    PASSTHRU, Settings, edit_adapter, edit_vm, invalid_argument, setting, settings,
};
use crate::cmdlet::windows::hyper_v::vm::{OF_VM, selected_vms};

const VLAN_ADAPTERS: Param =
    Param::new("VMNetworkAdapterName", Kind::List(&Kind::Text), "Only these adapters.").single_in_windows();

pub(super) const DYNAMIC_MAC: Param =
    Param::new("DynamicMacAddress", Kind::Switch, "Lets Hyper-V assign the MAC address.")
        .not_with(&["StaticMacAddress"]);

pub(super) const SETTINGS: Settings = settings!(
    [
        OF_VM.single_in_windows(),
        NAMES.named().single_in_windows(),
        ANY_ADAPTER,
        MANAGEMENT_OS.not_with(&["VMName", "VM", "NotMonitoredInCluster"]),
        bandwidth::WEIGHT,
        bandwidth::ABSOLUTE,
        bandwidth::MAXIMUM,
        Param::new(
            "NotMonitoredInCluster",
            Kind::Bool,
            "$true turns off network protection for all of the VM's adapters."
        ),
        DYNAMIC_MAC,
        PASSTHRU,
        VM_HOST
    ],
    [
        (table::STATIC_MAC_ADDRESS, "The MAC address, as twelve hexadecimal digits."),
        (table::MAC_ADDRESS_SPOOFING, "Lets the guest send from other addresses."),
        (table::DHCP_GUARD, "Drops DHCP offers from the guest."),
        (table::ROUTER_GUARD, "Drops router advertisements from the guest."),
        (table::ALLOW_TEAMING, "Lets the guest add the adapter to a team."),
        (table::DEVICE_NAMING, "Shows the adapter's name in the guest."),
        (table::PORT_MIRRORING, "Mirrors the adapter's traffic."),
        (table::VMQ_WEIGHT, "The weight for a hardware queue (VMQ)."),
        (table::IOV_WEIGHT, "The weight for SR-IOV."),
        (table::PRIORITY_TAG, "Keeps the priority tags of the guest.")
    ]
);

pub(crate) const SET: Cmdlet = Cmdlet {
    name: "Set-VMNetworkAdapter",
    synopsis: "Sets the bandwidth and options of virtual adapters, and whether the cluster moves a VM whose network is disconnected.",
    signature: SETTINGS.signature,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-LabRole APP -Node N1 | Out-Null\nSet-VMNetworkAdapter APP -NotMonitoredInCluster $true\nDisable-LabNic N1 Public\nWait-Lab 5m\n(Get-ClusterGroup APP).OwnerNode.Name",
        output: "N1",
    }],
    run: Run::Now(set),
    ..WINDOWS_CMDLET
};

const VLAN: &[Param] = &[
    OF_VM,
    VLAN_ADAPTERS,
    ANY_ADAPTER,
    MANAGEMENT_OS,
    Param::new("Untagged", Kind::Switch, "No VLAN.").not_with(&["Access", "Trunk"]),
    Param::new("Access", Kind::Switch, "One VLAN.").not_with(&["Trunk"]),
    Param::new("VlanId", Kind::IntIn(0, 4_094), "That VLAN.").alias(&["AccessVlanId"]),
    Param::new("Trunk", Kind::Switch, "Several VLANs."),
    Param::new("NativeVlanId", Kind::IntIn(0, 4_094), "The VLAN of untagged frames on a trunk.")
        .only_with("Trunk"),
    Param::new("AllowedVlanIdList", Kind::List(&Kind::Text), "The VLANs of a trunk, such as '1-100,200'.")
        .only_with("Trunk"),
    PASSTHRU,
    VM_HOST,
];

pub(crate) const SET_VLAN: Cmdlet = Cmdlet {
    name: "Set-VMNetworkAdapterVlan",
    synopsis: "Sets the VLANs of virtual adapters. Their frames pass only through switch ports that carry the VLAN.",
    signature: VLAN,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-VM APP | Out-Null\nSet-VMNetworkAdapterVlan APP -Access -VlanId 121\n(Get-VMNetworkAdapterVlan APP).AccessVlanId",
        output: "121",
    }],
    run: Run::Now(set_vlan),
    ..WINDOWS_CMDLET
};

pub(crate) const GET_VLAN: Cmdlet = Cmdlet {
    name: "Get-VMNetworkAdapterVlan",
    synopsis: "Shows the VLANs of the adapters of VMs, or of the host.",
    signature: &[OF_VM, VLAN_ADAPTERS, ANY_ADAPTER, MANAGEMENT_OS, VM_HOST],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-VM APP | Out-Null\n(Get-VMNetworkAdapterVlan).OperationMode",
        output: "Untagged",
    }],
    run: Run::Now(list_vlans),
    ..WINDOWS_CMDLET
};

pub(crate) const SET_ISOLATION: Cmdlet = Cmdlet {
    name: "Set-VMNetworkAdapterIsolation",
    synopsis: "Assigns virtual adapters to a VLAN. The lab stores it as their access VLAN, which Get-VMNetworkAdapterVlan shows.",
    signature: &[
        OF_VM,
        VLAN_ADAPTERS,
        ANY_ADAPTER,
        MANAGEMENT_OS,
        Param::new("IsolationMode", Kind::Choice(&["None", "Vlan"]), "The lab has no virtual subnets.")
            .required(),
        Param::new("DefaultIsolationID", Kind::IntIn(0, 4_094), "The VLAN."),
        Param::new(
            "AllowUntaggedTraffic",
            Kind::Bool,
            "The lab always allows untagged traffic. $false is reported as a gap.",
        ),
        PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d -Nodes 2\nEnter-PSSession N1\n(Set-VMNetworkAdapterIsolation -ManagementOS -VMNetworkAdapterName SMB1 -IsolationMode Vlan -DefaultIsolationID 42 -Passthru).AccessVlanId",
        output: "42",
    }],
    run: Run::Now(isolate),
    ..WINDOWS_CMDLET
};

pub(super) fn check_mac(run: &Invocation<'_>) -> Result<(), ErrorRecord> {
    let is_mac = |text: &str| text.len() == 12 && text.chars().all(|digit| digit.is_ascii_hexdigit());
    if run.text("StaticMacAddress").is_some_and(|text| !is_mac(&text.replace(['-', ':'], ""))) {
        return Err(invalid_argument(
            "MacAddressUnfit",
            "A MAC address has twelve hexadecimal digits.",
            "Write it as 00155D010203.",
        ));
    }
    Ok(())
}

fn set(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    check_mac(run)?;
    if host_adapter::is_meant(run) {
        return host_adapter::on_each(run, "Name", &host_adapter::set);
    }
    let mut vms = selected_vms(run, "VMName")?;
    let chosen = adapters_of(run, vms.clone(), "Name")?;
    for (vm, name) in chosen.iter().cloned() {
        bandwidth::set(run, &Endpoint::Vm(vm, name.clone()))?;
        SETTINGS.store(run, vm, name.as_str())?;
        if run.flag("DynamicMacAddress") {
            edit_vm(run, vm, VmEdit::Store(setting(name.as_str(), table::STATIC_MAC_ADDRESS.name, "")))?;
        }
    }
    if let Some(is_off) = run.truth("NotMonitoredInCluster") {
        // The lab keeps it for the whole VM, even one without adapters.
        vms.retain(|vm| run.value("Name").is_none() || chosen.iter().any(|(its, _)| its == vm));
        for vm in vms {
            let name = run.world().vms[vm].name.clone();
            let result = submit_upkeep(run, name.as_str(), Upkeep::Vm(vm, VmChange::Protected(!is_off)));
            run.continue_after(result)?;
        }
    }
    chosen.iter().for_each(|(vm, name)| pass_thru_adapter(run, *vm, name));
    Ok(())
}

/// As it is stored: nothing, the access VLAN, or the native VLAN and the list of a trunk.
fn requested_vlan(run: &Invocation<'_>) -> Option<String> {
    let list = run.texts("AllowedVlanIdList").join(",").replace(' ', "");
    match (run.flag("Untagged"), run.int("VlanId"), run.flag("Trunk")) {
        (true, None, false) | (false, Some(0), false) => Some(String::new()),
        (false, Some(id), false) => Some(id.to_string()),
        (false, None, true) => {
            vlan_ids(&list).and(run.int("NativeVlanId")).map(|native| format!("{native} {list}"))
        }
        _ => None,
    }
}

fn set_vlan(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let remedy = "Specify -Untagged, -Access -VlanId, or -Trunk -NativeVlanId -AllowedVlanIdList.";
    let vlan = requested_vlan(run).ok_or_else(|| {
        invalid_argument("AmbiguousParameterSet", "An adapter has one mode, with VLANs up to 4094.", remedy)
    })?;
    on_each_endpoint(run, &|run, end| store_vlan(run, end, &vlan))
}

fn isolate(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let is_vlan = run.text("IsolationMode") == Some("Vlan");
    if is_vlan {
        crate::cmdlet::windows::edit::require(run, "DefaultIsolationID")?;
    }
    if is_vlan && run.truth("AllowUntaggedTraffic") == Some(false) {
        run.gap("The lab ignores -AllowUntaggedTraffic $false.", "Untagged frames go into the default VLAN.");
    }
    let vlan = run
        .count("DefaultIsolationID")
        .filter(|id| is_vlan && *id > 0)
        .map(|id| id.to_string())
        .unwrap_or_default();
    on_each_endpoint(run, &|run, end| {
        if vlan.is_empty() && !run.world().vlan_setting(end).is_empty() {
            run.gap(
                "In the lab, this also clears a VLAN from Set-VMNetworkAdapterVlan.",
                "Set it again if the adapter needs it.",
            );
        }
        store_vlan(run, end, &vlan)
    })
}

/// Without a VM or a name, Windows lists the host's own virtual adapters too.
fn list_vlans(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let is_open =
        ["VMName", "VM", VLAN_ADAPTERS.name, MANAGEMENT_OS.name].iter().all(|it| run.value(it).is_none());
    // The listing of the VMs reports a host that does not answer.
    for host in run.hosts_or_entered("ComputerName").into_iter().flatten().filter(|_| is_open) {
        let is_listed = |nic: &_| {
            run.world().host_adapter_name(*nic).is_some() && check_reachable(run.world(), host).is_ok()
        };
        let own: Vec<_> = run.world().nics.ids_of(host).filter(is_listed).collect();
        own.into_iter().try_for_each(|nic| show_vlan(run, &Endpoint::Adapter(nic)))?;
    }
    on_each_endpoint(run, &show_vlan)
}

fn store_vlan(run: &mut Invocation<'_>, end: &Endpoint, vlan: &str) -> Result<(), ErrorRecord> {
    match end {
        Endpoint::Adapter(nic) => edit_adapter(run, *nic, AdapterChange::Vlan(vlan.into())),
        Endpoint::Vm(vm, name) => {
            edit_vm(run, *vm, VmEdit::Store(setting(name.as_str(), table::VLAN.name, vlan)))
        }
    }?;
    if run.passes_thru() { show_vlan(run, end) } else { Ok(()) }
}

type Action<'a> = dyn Fn(&mut Invocation<'_>, &Endpoint) -> Result<(), ErrorRecord> + 'a;

fn on_each_endpoint(run: &mut Invocation<'_>, act: &Action<'_>) -> Result<(), ErrorRecord> {
    if host_adapter::is_meant(run) {
        return host_adapter::on_each(run, VLAN_ADAPTERS.name, &|run, nic| act(run, &Endpoint::Adapter(nic)));
    }
    let select = if run.cmdlet.changes { adapters } else { any_adapters };
    select(run, VLAN_ADAPTERS.name)?.into_iter().try_for_each(|(vm, name)| act(run, &Endpoint::Vm(vm, name)))
}

fn show_vlan(run: &mut Invocation<'_>, end: &Endpoint) -> Result<(), ErrorRecord> {
    let parent = match end {
        Endpoint::Adapter(nic) => Some(host_adapter::as_parent(run.world(), *nic)),
        Endpoint::Vm(vm, name) => named_object(run.world(), *vm, name),
    };
    run.emit(vlan_object(run.world(), end).with("ParentAdapter", parent));
    Ok(())
}

pub(super) fn vlan_object(world: &World, end: &Endpoint) -> Object {
    const TYPE: &str = "VMNetworkAdapterVlanSetting";
    let (object, adapter) = match end {
        Endpoint::Adapter(nic) => (host_adapter::part(world, *nic, TYPE), host_adapter::name(world, *nic)),
        Endpoint::Vm(vm, name) => {
            (crate::cmdlet::windows::hyper_v::vm::vm_part_object(world, *vm, TYPE), name.as_str())
        }
    };
    let vlan = world.vlan_setting(end);
    let (native, list) = vlan.split_once(' ').unwrap_or_default();
    let mode = match (vlan, list) {
        ("", _) => "Untagged",
        (_, "") => "Access",
        _ => "Trunk",
    };
    object
        .with("VMNetworkAdapterName", adapter)
        .with("OperationMode", mode)
        .with("AccessVlanId", vlan.parse().unwrap_or(0_u32))
        .with("NativeVlanId", native.parse().unwrap_or(0_u32))
        .with("AllowedVlanIdList", vlan_ids(list))
        .with("AllowedVlanIdListString", list)
        .with("VlanList", vlan.replace(' ', ","))
}
