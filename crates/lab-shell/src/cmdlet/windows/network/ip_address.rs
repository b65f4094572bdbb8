//! The addresses on a host's adapters: their own, and those of the clusters and roles that are online there.

use super::adapter::{
    ALIASES, FAMILY, INDEXES, Listed, adapter_object, address_object, description, interface, interfaces,
};
use super::adapter_gaps::report_omitted_addresses;
use crate::cmdlet::computer_names::shared_addresses_on;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::not_found;

const ADDRESSES: Param =
    Param::new("IPAddress", Kind::List(&Kind::Text), "Only these names. Wildcards are allowed.")
        .at(0)
        .exact_alias(&["LocalAddress"]);
/// Each selects addresses by the property of its name.
const FILTERS: [Param; 6] = [
    Param::new("AddressState", Kind::List(&Kind::Text), "Only in these states, such as Preferred."),
    Param::new("PrefixLength", Kind::List(&Kind::Int), "Only with these lengths."),
    Param::new(
        "PrefixOrigin",
        Kind::List(&Kind::Text),
        "Only addresses with these prefix origins. In the lab, all are Manual.",
    ),
    Param::new("SuffixOrigin", Kind::List(&Kind::Text), "Only addresses with these suffix origins."),
    Param::new(
        "SkipAsSource",
        Kind::Bool,
        "Only addresses with this setting, which is true for the addresses of a cluster and its roles.",
    ),
    Param::new(
        "Type",
        Kind::List(&Kind::Text),
        "Only addresses of these types. In the lab, all are Unicast.",
    ),
];

pub(super) const GET_ADDRESS: Cmdlet = Cmdlet {
    name: "Get-NetIPAddress",
    synopsis: "Lists the addresses of hosts.",
    signature: &[
        ADDRESSES,
        ALIASES,
        INDEXES,
        // Scripts for earlier releases may shorten it, although -AddressState fits too.
        FAMILY.alias(&["A", "Ad", "Add", "Addr", "Addre", "Addres", "Address"]),
        FILTERS[0],
        FILTERS[1],
        FILTERS[2],
        FILTERS[3],
        FILTERS[4],
        FILTERS[5],
        CIM,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N2\n(Get-NetAdapter Public | Get-NetIPAddress).IPAddress",
        output: "10.0.1.12",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", list_addresses)),
    ..WINDOWS_CMDLET
};

pub(super) const REMOVE_ADDRESS: Cmdlet = Cmdlet {
    name: "Remove-NetIPAddress",
    synopsis: "Accepted as a step before New-NetIPAddress. In the lab, an adapter keeps its address until you assign another.",
    signature: &[ADDRESSES, ALIASES, INDEXES, FAMILY, CIM],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nRemove-NetIPAddress 10.0.1.11 -CimSession N1",
        output: "WARNING: Gap in the lab, line 2: In the lab, an adapter keeps its address until it gets another. New-NetIPAddress replaces it; Disable-NetAdapter stops its traffic.",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", remove_addresses)),
    ..WINDOWS_CMDLET
};

pub(super) const CONFIGURATION: Cmdlet = Cmdlet {
    name: "Get-NetIPConfiguration",
    aliases: &["gip"],
    synopsis: "Shows each adapter of a host together with its address.",
    signature: &[
        ALIASES.at(0).single_in_windows(),
        INDEXES.single_in_windows(),
        CIM.alias(&["ComputerName", "PSComputerName"]).single_in_windows().exact_alias(&["Session"]),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N2\n(Get-NetIPConfiguration 'vEthernet*').IPv4Address.IPAddress",
        output: "10.0.1.12",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", list_configurations)),
    ..WINDOWS_CMDLET
};

fn with_addresses(run: &mut Invocation<'_>, host: HostId) -> Result<Vec<Listed>, ErrorRecord> {
    let mut all = interfaces(run, host)?;
    if run.text("AddressFamily") == Some("IPv6") {
        run.gap("The lab has no IPv6 addresses, not even link-local ones.", "Ask for IPv4.");
    }
    all.retain(|it| run.text("AddressFamily") != Some("IPv6") && run.world().nics[it.nic].has_address());
    Ok(all)
}

/// To the World, a physical adapter without an address is one under a team or a switch.
fn remove_addresses(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let all = with_addresses(run, host)?.into_iter().flat_map(|it| addresses_on(run.world(), it.nic));
    let all: Vec<(Name, _)> = all.map(|it| (it.as_str().into(), it)).collect();
    for address in select_by_name(run, "IPAddress", "address", &all)? {
        if run.should_process(address.as_str()) {
            run.gap(
                "In the lab, an adapter keeps its address until it gets another.",
                "New-NetIPAddress replaces it; Disable-NetAdapter stops its traffic.",
            );
        }
    }
    Ok(())
}

fn configuration_object(world: &World, nic: NicId) -> Object {
    interface(world, nic, "NetIPConfiguration")
        .with("ComputerName", world.host_name(world.nics[nic].host).as_str())
        .with("InterfaceDescription", description(world, nic))
}

/// The adapter's own address comes first (facts: powershell §4).
pub(super) fn addresses_on(world: &World, id: NicId) -> Vec<String> {
    let nic = &world.nics[id];
    let shared = shared_addresses_on(world, nic.host).into_iter();
    let shared = shared.filter(|it| world.nic_on(nic.host, it.network) == Some(id)).map(|it| it.address);
    [nic.address.to_string()].into_iter().chain(shared).filter(|_| nic.has_address()).collect()
}

fn address_objects(run: &Invocation<'_>, adapter: &Listed) -> Vec<Value> {
    let object = |(at, address): (usize, String)| {
        let mut object = adapter.object(run.world(), address_object);
        object.set("IPAddress".into(), address.into());
        object.set("SkipAsSource".into(), (at > 0).into());
        object.into()
    };
    let all = addresses_on(run.world(), adapter.nic).into_iter().enumerate();
    all.map(object).collect()
}

fn list_configurations(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    for it in interfaces(run, host)? {
        let addresses = address_objects(run, &it);
        let texts = Vec::from_iter(addresses.iter().map(|it| it.member("IPAddress")));
        let object = it
            .object(run.world(), configuration_object)
            .with("IPAddress", if texts.is_empty() { "".into() } else { Value::from_output(texts) })
            .with("IPv4Address", Value::from_output(addresses))
            .with("NetAdapter", it.object(run.world(), adapter_object));
        run.emit(object);
    }
    Ok(())
}

fn list_addresses(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let adapters = with_addresses(run, host)?;
    let own = adapters.iter().map(|it| it.object(run.world(), address_object)).collect();
    report_omitted_addresses(run, host, own)?;
    let mut all: Vec<_> = adapters.iter().flat_map(|it| address_objects(run, it)).collect();
    for Param { name, .. } in FILTERS {
        let wanted: Vec<_> = run.items(name).iter().map(Value::to_string).collect();
        if wanted.is_empty() {
            continue;
        }
        all.retain(|address| {
            wanted.iter().any(|it| it.eq_ignore_ascii_case(&address.member(name).to_string()))
        });
        if all.is_empty() && !run.is_piped() {
            let fact = format!("No address has the {name} '{}'.", wanted.join("' or '"));
            return Err(not_found(
                fact,
                "The lab has only static IPv4 addresses; Get-NetIPAddress lists them.",
            ));
        }
    }
    let named: Vec<(Name, _)> =
        all.into_iter().map(|it| (it.member(ADDRESSES.name).to_string().into(), it)).collect();
    let found = select_by_name(run, ADDRESSES.name, "address", &named)?;
    run.emit_all(found);
    Ok(())
}
