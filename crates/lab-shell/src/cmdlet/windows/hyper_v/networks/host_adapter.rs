//! The cmdlets for virtual network adapters with `-ManagementOS`, which act on those of the host itself.

use lab_world::converged::Endpoint;
use lab_world::state::Switch;
use lab_world::upkeep::edit::Owner;

use super::{adapter_settings, bandwidth, switch};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{Settings, edit_host, on_each_given};
use crate::cmdlet::windows::hardware::adapter_id;
use crate::cmdlet::windows::network::adapter::store_key;
use crate::cmdlet::windows::network::adapter_gaps::report_internal_switch;

pub(super) const MANAGEMENT_OS: Param =
    Param::new("ManagementOS", Kind::Switch, "Applies to the host itself instead of a VM.")
        .not_with(&["VMName", "VM"]);

/// The objects that stand for such an adapter.
pub(super) const TYPES: &[&str] = &["VMInternalNetworkAdapter", "VMNetworkAdapterTeamMapping"];

const SETTINGS: Settings =
    Settings { signature: &[], stored: &[table::HOST_PRIORITY_TAG, table::HOST_VMQ_WEIGHT] };

pub(super) fn is_meant(run: &Invocation<'_>) -> bool {
    run.flag(MANAGEMENT_OS.name) || run.items("VM").iter().any(|it| TYPES.contains(&&*it.type_name()))
}

/// The host's adapters on a switch, by their names in Hyper-V. On a plain switch of the lab the host keeps its address on
/// the physical adapter, which then stands for the virtual one.
pub(crate) fn adapters_on(world: &World, host: HostId, switch: &Switch) -> Vec<(Name, NicId)> {
    let plain = world.switch_members(switch).into_iter().filter(|nic| world.nics[*nic].has_address());
    let own = world.nics.ids_of(host).filter(|nic| world.nics[*nic].switch.as_ref() == Some(&switch.name));
    plain.chain(own).map(|nic| (world.host_adapter_name(nic).unwrap_or(&switch.name).clone(), nic)).collect()
}

pub(super) fn add(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    on_each_host(run, "ComputerName", |run, host| {
        let (world, nic) = (run.world(), run.world().nics.next_id());
        let all = world.hosts[host].switches.iter().map(|switch| (switch, switch.name.clone()));
        // As on Windows, the only switch need not be named.
        let only = all.clone().next().filter(|_| all.len() == 1).map(|(switch, _)| switch.name.as_str());
        let given = run.text("SwitchName").or(only).unwrap_or_default();
        let switch = find::pick("virtual switch", given, all, "New-VMSwitch creates one.")?.clone();
        if world.switch_members(&switch).is_empty() {
            return Err(ErrorRecord::gap(
                "NotModelled",
                "A host in the lab can have virtual adapters only on external switches.",
            ));
        }
        let name = run.text("Name").map_or_else(|| switch.name.clone(), Name::from);
        edit_host(run, host, HostEdit::AddAdapter(name, switch.name))?;
        report_options_of_vms(run);
        if run.passes_thru() && run.world().nics.contains(nic) {
            run.emit(adapter_object(run.world(), nic));
        }
        Ok(())
    })
}

type Action<'a> = dyn Fn(&mut Invocation<'_>, NicId) -> Result<(), ErrorRecord> + 'a;

/// Runs an action on each adapter that was given as an object, or that `param` names.
pub(super) fn on_each(run: &mut Invocation<'_>, param: &str, act: &Action<'_>) -> Result<(), ErrorRecord> {
    if run.items("VM").iter().any(|it| !TYPES.contains(&&*it.type_name())) {
        let fact = "The lab does not accept host adapters and VM adapters in the same list.";
        return Err(ErrorRecord::gap("NotModelled", fact).hint("Pass them through the pipeline instead."));
    }
    on_each_given(run, ("VM", param), &|run, host| {
        let by_switch = run.takes("SwitchName") && run.value("SwitchName").is_some();
        report_internal_switch(run, host, if by_switch { "SwitchName" } else { param }, Name::to_string)?;
        let only = run.takes("SwitchName").then(|| run.text("SwitchName")).flatten();
        let switches =
            run.world().hosts[host].switches.iter().filter(|it| only.is_none_or(|name| it.name.is(name)));
        let all: Vec<_> = switches.flat_map(|switch| adapters_on(run.world(), host, switch)).collect();
        select_by_name(run, param, "virtual adapter of this host", &all)?
            .into_iter()
            .try_for_each(|nic| act(run, nic))
    })
}

pub(super) fn list(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    on_each(run, "Name", &|run, nic| {
        run.emit(adapter_object(run.world(), nic));
        Ok(())
    })
}

pub(super) fn change(
    run: &mut Invocation<'_>,
    edit: fn(&Invocation<'_>, NicId) -> HostEdit,
) -> Result<(), ErrorRecord> {
    on_each(run, "Name", &|run, nic| {
        if run.world().host_adapter_name(nic).is_none() {
            let error =
                ErrorRecord::gap("NotModelled", "On this switch the host uses the physical adapter itself.");
            return Err(error.hint(
                "Create the switch with -AllowManagementOS $false, and add the adapters that you want.",
            ));
        }
        edit_host(run, run.world().nics[nic].host, edit(run, nic))
    })
}

pub(super) fn set(run: &mut Invocation<'_>, nic: NicId) -> Result<(), ErrorRecord> {
    bandwidth::set(run, &Endpoint::Adapter(nic))?;
    for stored in SETTINGS.given(run, &store_key(run.world(), nic)) {
        edit_host(run, run.world().nics[nic].host, HostEdit::Store(stored))?;
    }
    report_options_of_vms(run);
    run.emit_all(run.passes_thru().then(|| adapter_object(run.world(), nic)));
    Ok(())
}

fn report_options_of_vms(run: &mut Invocation<'_>) {
    for given in adapter_settings::SETTINGS.given(run, "") {
        if !SETTINGS.stored.iter().any(|row| given.key.is(row.name)) {
            run.gap(
                format!("The lab ignores -{} for an adapter of a host.", given.key),
                "Omit the parameter.",
            );
        }
    }
}

/// The name of an adapter in Hyper-V, or else in Windows.
pub(crate) fn name(world: &World, nic: NicId) -> &str {
    let of_switch = || world.switch_with(nic).map(|it| &it.name);
    world.host_adapter_name(nic).or_else(of_switch).unwrap_or(&world.nics[nic].name).as_str()
}

/// The start of an object that belongs to an adapter.
pub(super) fn part(world: &World, nic: NicId, type_name: &'static str) -> Object {
    Object::new(type_name)
        .with("VMName", None::<&str>)
        .with("ComputerName", world.host_name(world.nics[nic].host).as_str())
        .with("IsDeleted", false)
}

fn adapter_object(world: &World, nic: NicId) -> Object {
    let (host, end, mac) = (world.nics[nic].host, Endpoint::Adapter(nic), store_key(world, nic));
    let switch = world.switch_with(nic).map(|it| &it.name);
    let object = part(world, nic, "VMInternalNetworkAdapter")
        .with("Name", name(world, nic))
        .with("IsManagementOs", true)
        .with("SwitchName", switch.map(Name::as_str))
        .with("SwitchId", switch.map(|it| switch::id(world, host, it)))
        .with("DeviceId", format!("{{{}}}", adapter_id(world, nic)))
        .with("MacAddress", mac.as_str())
        .with("Status", vec!["Ok"])
        // Hyper-V learns addresses from the integration services of a guest, so a host's adapter shows none.
        .with("IPAddresses", None::<&str>)
        .with("IsolationSetting", None::<&str>)
        .with("VlanSetting", adapter_settings::vlan_object(world, &end));
    SETTINGS.show(world, Owner::Host(host), &mac, bandwidth::add_to_adapter(world, &end, object))
}

/// The adapter as the `ParentAdapter` of one of its settings, where Windows prints its type too (facts: powershell §4).
pub(super) fn as_parent(world: &World, nic: NicId) -> Object {
    adapter_object(world, nic).shown_as(format!("VMInternalNetworkAdapter, Name = '{}'", name(world, nic)))
}
