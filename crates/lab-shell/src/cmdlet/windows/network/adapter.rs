//! The network adapters of a host. Each has one IPv4 address of its own at most.

use lab_world::Subnet;

use super::adapter_gaps::{add_ethernet, report_bound_adapter, report_internal_switch};
use super::adapter_property::vlan_in_driver;
use super::binding::host_adapters;
use super::ip_address::addresses_on;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::check_unclaimed;
use crate::cmdlet::windows::common::warn_of_former_holder;
use crate::cmdlet::windows::edit::{PASSTHRU, edit_host, invalid_argument};
use crate::cmdlet::windows::guid::{GuidKind, named_guid};
use crate::cmdlet::windows::hardware::adapter_id;
use crate::cmdlet::windows::hyper_v::networks::host_adapter::adapters_on;
use crate::cmdlet::windows::hyper_v::set_vm::NEW_NAME;
use crate::cmdlet::windows::system::arguments::missing_argument;
use crate::cmdlet::windows::system::cim::schema::Sources;

pub(super) const NAMES: Param =
    Param::new("Name", Kind::List(&Names::Nic.kind()), "The adapters. Wildcards are allowed.")
        .at(0)
        .alias(&["InterfaceAlias", "ifAlias"])
        .from_pipe(Pipe::Either);
pub(super) const ALIASES: Param =
    Param::new("InterfaceAlias", Kind::List(&Names::Nic.kind()), "The adapters by name.")
        .alias(&["ifAlias"])
        .from_pipe(Pipe::Property);
pub(super) const INDEXES: Param =
    Param::new("InterfaceIndex", Kind::List(&Kind::Int), "The adapters by number.").alias(&["ifIndex"]);
pub(super) const DESCRIPTIONS: Param =
    Param::new("InterfaceDescription", Kind::List(&Kind::Text), "The adapters by description.")
        .alias(&["ifDesc"]);
pub(super) const NO_RESTART: Param =
    Param::new("NoRestart", Kind::Switch, "Ignored, because changes take effect immediately.");
/// The bytes of a frame that are not its packet.
const ETHERNET_HEADER: u32 = 14;
const TEAM_DEVICE: &str = "Microsoft Network Adapter Multiplexor Driver";
const GUEST_DEVICE: &str = "Microsoft Hyper-V Network Adapter";
/// Sets the index of a vEthernet adapter apart from that of the physical one with which it is simulated.
const TWIN_OFFSET: u64 = 100;
const VIRTUAL_DEVICE: &str = "Hyper-V Virtual Ethernet Adapter";
pub(super) const FAMILY: Param =
    Param::new("AddressFamily", Kind::Choice(&["IPv4", "IPv6"]), "The lab has only IPv4 addresses.");
const PHYSICAL: Param = Param::new("Physical", Kind::Switch, "Only physical adapters.");
const HIDDEN: Param =
    Param::new("IncludeHidden", Kind::Switch, "Includes hidden adapters. The lab has none.");
const ADDRESS: Param =
    Param::new("IPAddress", Kind::Text, "The new address.").at(0).required().exact_alias(&["LocalAddress"]);
const PREFIX: Param = Param::new(
    "PrefixLength",
    Kind::IntIn(0, 128),
    "The prefix length. It must match the adapter's network, unless the adapter is virtual.",
);
const TYPE: Param =
    Param::new("Type", Kind::Choice(&["Unicast", "Anycast"]), "The lab has only unicast addresses.");
const GATEWAY: Param = Param::new("DefaultGateway", Kind::Text, "Reported as a gap: the lab has no routers.");

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-NetAdapter",
    synopsis: "Lists the network adapters of hosts, with their state and speed.",
    notes: &[
        "A physical adapter's description is its name. A guest's adapter is described as 'Microsoft Hyper-V Network Adapter', and 'Network Adapter' can also be selected as 'Ethernet'.",
        "A host that shares an external switch also lists 'vEthernet (SWITCH)'. On a plain switch, the lab treats this and the physical adapter as one: both names return the host's address, but in WMI only the virtual adapter has it.",
        "The cluster interface on such a switch has the physical adapter's name and the virtual adapter's description.",
    ],
    signature: &[NAMES, DESCRIPTIONS, INDEXES, PHYSICAL, HIDDEN, CIM],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\n(Get-NetAdapter Heartbeat).Status",
        output: "Up",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", list_adapters)),
    ..WINDOWS_CMDLET
};

pub(super) const ENABLE: Cmdlet = Cmdlet {
    name: "Enable-NetAdapter",
    synopsis: "Enables network adapters.",
    signature: &[
        NAMES,
        DESCRIPTIONS,
        INDEXES.lab_only(&["InterfaceIndex"], "Pipe the adapter in from Get-NetAdapter."),
        PASSTHRU,
        CIM,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nDisable-NetAdapter Heartbeat\n(Enable-NetAdapter Heartbeat -PassThru).Status",
        output: "Up",
    }],
    run: Run::Now(|run| on_each_adapter(run, "Name", |run, it| set_enabled(run, it.nic, &[true]))),
    ..WINDOWS_CMDLET
};

pub(super) const DISABLE: Cmdlet = Cmdlet {
    name: "Disable-NetAdapter",
    synopsis: "Disables network adapters.",
    signature: &[
        NAMES,
        DESCRIPTIONS,
        INDEXES.lab_only(&["InterfaceIndex"], "Pipe the adapter in from Get-NetAdapter."),
        PASSTHRU,
        CIM,
    ],
    input: Input::Each,
    changes: true,
    confirms: Confirms::ByDefault,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\n(Disable-NetAdapter Heartbeat -PassThru).Status",
        output: "Disabled",
    }],
    run: Run::Now(|run| on_each_adapter(run, "Name", |run, it| set_enabled(run, it.nic, &[false]))),
    ..WINDOWS_CMDLET
};

pub(super) const RESTART: Cmdlet = Cmdlet {
    name: "Restart-NetAdapter",
    synopsis: "Disables network adapters and enables them again immediately.",
    signature: &[
        NAMES,
        DESCRIPTIONS,
        INDEXES.lab_only(&["InterfaceIndex"], "Pipe the adapter in from Get-NetAdapter."),
        PASSTHRU,
        CIM,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\n(Restart-NetAdapter Heartbeat -PassThru).Status",
        output: "Up",
    }],
    run: Run::Now(|run| on_each_adapter(run, "Name", |run, it| set_enabled(run, it.nic, &[false, true]))),
    ..WINDOWS_CMDLET
};

pub(super) const RENAME: Cmdlet = Cmdlet {
    name: "Rename-NetAdapter",
    synopsis: "Renames a network adapter.",
    signature: &[
        NAMES,
        NEW_NAME,
        DESCRIPTIONS,
        INDEXES.lab_only(&["InterfaceIndex"], "Pipe the adapter in from Get-NetAdapter."),
        PASSTHRU,
        CIM,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\n(Rename-NetAdapter Heartbeat Private -PassThru).Name",
        output: "Private",
    }],
    run: Run::Now(|run| on_each_adapter(run, "Name", |run, it| rename(run, it.nic))),
    ..WINDOWS_CMDLET
};

pub(super) const NEW_ADDRESS: Cmdlet = Cmdlet {
    name: "New-NetIPAddress",
    synopsis: "Assigns an IP address to an adapter. In the lab, the new address replaces the old one, and a physical adapter must stay in its subnet.",
    signature: &[
        ADDRESS,
        ALIASES.single_in_windows(),
        INDEXES.single_in_windows(),
        PREFIX,
        GATEWAY,
        FAMILY,
        TYPE,
        CIM,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\n(New-NetIPAddress '10.0.1.77' -InterfaceAlias Public -PrefixLength 24).IPAddress",
        output: "10.0.1.77",
    }],
    run: Run::Now(|run| on_each_adapter(run, "InterfaceAlias", set_address)),
    ..WINDOWS_CMDLET
};

/// An adapter as Windows lists it. On a plain switch one adapter of the lab is two there: the physical one, and the
/// host's virtual one (facts: hyper-v §4).
#[derive(Clone)]
pub(crate) struct Listed {
    pub(crate) nic: NicId,
    pub(super) virtual_name: Option<Name>,
}

impl Listed {
    /// For a list of what only a physical adapter may have.
    pub(super) fn report_if_virtual(&self, run: &mut Invocation<'_>) {
        if self.virtual_name.is_some() || virtual_device(run.world(), self.nic).is_some() {
            run.differs(
                "The lab gives a virtual adapter the driver settings of a physical one.",
                "On Windows, a virtual adapter has different settings.",
            );
        }
    }

    fn description(&self, world: &World) -> String {
        if self.virtual_name.is_some() { VIRTUAL_DEVICE.to_owned() } else { description(world, self.nic) }
    }

    fn index(&self, world: &World) -> u64 {
        index(world, self.nic) + if self.virtual_name.is_some() { TWIN_OFFSET } else { 0 }
    }

    pub(crate) fn object(&self, world: &World, physical: fn(&World, NicId) -> Object) -> Object {
        let mut object = physical(world, self.nic);
        let Some(name) = self.virtual_name.as_ref().map(Name::as_str) else { return object };
        let guid = named_guid(world.seed, GuidKind::Adapter, self.nic.0, name);
        let own: [(&'static str, Value); 8] = [
            ("Name", name.into()),
            ("InterfaceAlias", name.into()),
            ("InterfaceIndex", self.index(world).into()),
            ("InterfaceDescription", VIRTUAL_DEVICE.into()),
            ("InterfaceGuid", format!("{{{guid}}}").into()),
            ("Virtual", true.into()),
            ("HardwareInterface", false.into()),
            ("ConnectorPresent", false.into()),
        ];
        for (property, value) in own {
            if object.get(property).is_some() {
                object.set(property.into(), value);
            }
        }
        object
    }
}

pub(super) fn selected(
    run: &mut Invocation<'_>,
    host: HostId,
    param: &str,
) -> Result<Vec<Listed>, ErrorRecord> {
    check_reachable(run.world(), host)?;
    let has_index = run.takes(INDEXES.name) && run.value(INDEXES.name).is_some();
    let only_physical = run.takes(PHYSICAL.name) && run.flag(PHYSICAL.name);
    if !has_index && !only_physical {
        report_internal_switch(run, host, param, |switch| format!("vEthernet ({switch})"))?;
    }
    let world = run.world();
    let mut adapters: Vec<_> = host_adapters(world, host)
        .into_iter()
        .map(|(name, nic)| (name, Listed { nic, virtual_name: None }))
        .collect();

    if only_physical {
        adapters.retain(|(_, it)| !is_virtual(world, it.nic));
    } else {
        adapters.extend(virtual_twins(world, host));
    }
    if world.vm_of(host).is_some() {
        add_ethernet(run, param, &mut adapters);
    }
    if let Some(renamed) = find_renamed_adapter(run, param, &adapters) {
        return Ok(vec![renamed]);
    }
    let by_name = select_by_name(run, param, "network adapter of this host", &adapters)?;
    if !has_index {
        return Ok(by_name);
    }
    let all: Vec<(Name, _)> =
        by_name.into_iter().map(|it| (it.index(run.world()).to_string().into(), it)).collect();
    select_by_name(run, "InterfaceIndex", "interface index", &all)
}

/// An adapter that was read before it was renamed keeps its old name, and still stands for the same device.
fn find_renamed_adapter(run: &Invocation<'_>, param: &str, adapters: &[(Name, Listed)]) -> Option<Listed> {
    let given = run
        .originals(param)
        .into_iter()
        .chain(run.input().iter().cloned())
        .find(|it| it.type_name() == "NetAdapter")?;
    let (old, id) = (given.member("Name").to_string(), given.member("InterfaceGuid").to_string());
    let is_same = |it: &Listed| {
        Value::from(it.object(run.world(), adapter_object)).member("InterfaceGuid").to_string() == id
    };
    let is_only = matches!(&run.texts(param)[..], [name] if **name == *old);
    let same = Vec::from_iter(adapters.iter().filter(|it| is_only && is_same(&it.1)));
    same.first().filter(|_| same.iter().all(|it| !it.0.is(&old))).map(|it| it.1.clone())
}

/// The vEthernet adapters that the lab simulates as one with a physical adapter.
pub(super) fn virtual_twins(world: &World, host: HostId) -> Vec<(Name, Listed)> {
    let mut adapters = Vec::new();
    for (name, nic) in world.hosts[host].switches.iter().flat_map(|switch| adapters_on(world, host, switch)) {
        if world.host_adapter_name(nic).is_none() {
            let name = Name::from(format!("vEthernet ({name})"));
            adapters.push((name.clone(), Listed { nic, virtual_name: Some(name) }));
        }
    }
    adapters
}

/// The description of the adapter that has the address: on a plain switch, that is the virtual one.
pub(crate) fn addressed_description(world: &World, nic: NicId) -> String {
    let has_twin = virtual_twins(world, world.nics[nic].host).iter().any(|(_, it)| it.nic == nic);
    if has_twin { VIRTUAL_DEVICE.to_owned() } else { description(world, nic) }
}

pub(crate) fn has_virtual_twin(world: &World, host: HostId) -> bool {
    !virtual_twins(world, host).is_empty()
}

/// A pipeline brings the two one at a time. The first of them stands for the virtual one, and the second is dropped.
fn merge_piped_twins(run: &mut Invocation<'_>, host: HostId, all: &mut Vec<Listed>) {
    for (_, twin) in virtual_twins(run.world(), host) {
        let Some(at) = all.iter().position(|it| it.nic == twin.nic) else { continue };
        let seen = run.memory::<Vec<NicId>>();
        if seen.contains(&twin.nic) {
            all.remove(at);
        } else {
            seen.push(twin.nic);
            all[at] = twin;
        }
    }
}

/// Where a physical adapter and its virtual one are both selected, the address is on the virtual one.
pub(super) fn interfaces(run: &mut Invocation<'_>, host: HostId) -> Result<Vec<Listed>, ErrorRecord> {
    let all = selected(run, host, "InterfaceAlias")?;
    let has_virtual = |nic| all.iter().any(|it| it.nic == nic && it.virtual_name.is_some());
    let mut kept =
        all.iter().filter(|it| it.virtual_name.is_some() || !has_virtual(it.nic)).cloned().collect();
    if run.is_piped() {
        merge_piped_twins(run, host, &mut kept);
    }
    report_bound_adapter(run, host, &kept);
    Ok(kept)
}

fn list_adapters(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    for it in described(run, host, "Name")? {
        run.emit(it.object(run.world(), adapter_object));
    }
    Ok(())
}

pub(super) fn list_dns_clients(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    for it in interfaces(run, host)? {
        let object = it.object(run.world(), |world, nic| interface(world, nic, "DnsClient"));
        run.emit_all(run.world().nics[it.nic].has_address().then_some(object));
    }
    Ok(())
}

fn on_each_adapter(
    run: &mut Invocation<'_>,
    param: &str,
    act: fn(&mut Invocation<'_>, &Listed) -> Result<(), ErrorRecord>,
) -> Result<(), ErrorRecord> {
    if run.takes(DESCRIPTIONS.name)
        && [param, DESCRIPTIONS.name, INDEXES.name].iter().all(|it| run.items(it).is_empty())
    {
        return Err(missing_argument(&format!("{} needs -Name or -InterfaceDescription.", run.cmdlet.name)));
    }
    on_each_host(run, "CimSession", |run, host| {
        for it in described(run, host, param)? {
            // Only a new address means the same for both.
            if it.virtual_name.is_some() && !run.takes(ADDRESS.name) {
                run.gap(
                    "On this host a physical adapter represents the vEthernet adapter of its switch.",
                    "Add-VMNetworkAdapter -ManagementOS creates a separate one.",
                );
            }
            act(run, &it)?;
        }
        Ok(())
    })
}

/// The adapters that `param` names or describes. A name that matches none is an error, so that no team is made of the rest.
pub(crate) fn named_adapters(
    run: &mut Invocation<'_>,
    host: HostId,
    param: &str,
) -> Result<Vec<NicId>, ErrorRecord> {
    let mut found = Vec::new();
    for pattern in run.texts(param) {
        let (before, exact) = (found.len(), find::nic(run.world(), host, &pattern));
        for (name, nic) in host_adapters(run.world(), host) {
            let fits = description(run.world(), nic) == pattern
                || exact.is_err() && is_like(run, name.as_str(), &pattern)?;
            found.extend(fits.then_some(nic));
        }
        if found.len() == before {
            found.push(exact?);
        }
    }
    Ok(found)
}

/// The selected adapters that also fit `-InterfaceDescription`, if the cmdlet has it.
pub(super) fn described(
    run: &mut Invocation<'_>,
    host: HostId,
    param: &str,
) -> Result<Vec<Listed>, ErrorRecord> {
    let mut all = selected(run, host, param)?;
    if run.takes(DESCRIPTIONS.name) {
        let named: Vec<(Name, _)> =
            all.into_iter().map(|it| (it.description(run.world()).into(), it)).collect();
        all = select_by_name(run, DESCRIPTIONS.name, "adapter description", &named)?;
    }
    // A change must not reach one adapter twice.
    let physical: Vec<_> = all.iter().filter(|it| it.virtual_name.is_none()).map(|it| it.nic).collect();
    all.retain(|it| !run.cmdlet.changes || it.virtual_name.is_none() || !physical.contains(&it.nic));
    Ok(all)
}

type DriverAction<'a> = dyn Fn(&mut Invocation<'_>, &Listed) -> Result<(), ErrorRecord> + 'a;

/// Runs an action on each adapter that is named or described. An error on one does not stop the others.
pub(super) fn on_each_driver(run: &mut Invocation<'_>, act: &DriverAction<'_>) -> Result<(), ErrorRecord> {
    on_each_host(run, "CimSession", |run, host| {
        for adapter in &described(run, host, NAMES.name)? {
            let result = act(run, adapter);
            run.continue_after(result)?;
        }
        Ok(())
    })
}

pub(super) fn driver_object(world: &World, adapter: &Listed, type_name: &'static str) -> Object {
    let nic = &world.nics[adapter.nic];
    let name = adapter.virtual_name.as_ref().unwrap_or(&nic.name).as_str();
    Object::new(type_name)
        .with("Name", name)
        .with("InterfaceAlias", name)
        .with("InterfaceDescription", adapter.description(world))
        .with("SystemName", world.host_name(nic.host).as_str())
        .with("PSComputerName", world.host_name(nic.host).as_str())
}

pub(super) fn pass_thru(run: &mut Invocation<'_>, nic: NicId) -> Result<(), ErrorRecord> {
    if run.passes_thru() {
        run.emit(adapter_object(run.world(), nic));
    }
    Ok(())
}

fn set_enabled(run: &mut Invocation<'_>, nic: NicId, states: &[bool]) -> Result<(), ErrorRecord> {
    let name = run.world().nics[nic].name.to_string();
    if run.should_process(&name) {
        states
            .iter()
            .try_for_each(|&enabled| submit_if_changed(run, Command::SetNicAdminStatus { nic, enabled }))?;
        if states.contains(&true) && run.world().nics[nic].is_pulled {
            handle_unplugged_cable(run, nic, states == [true])?;
        }
    }
    pass_thru(run, nic)
}

/// Scripts and lessons for earlier releases may rely on `Enable-NetAdapter` to undo `Disable-LabNic`.
fn handle_unplugged_cable(run: &mut Invocation<'_>, nic: NicId, plugs_in: bool) -> Result<(), ErrorRecord> {
    let fact = format!("The cable of {} is unplugged.", run.world().nics[nic].name);
    if plugs_in {
        run.warn(format!("{fact} The lab plugs it in for you, which Windows cannot do."));
        return run.submit(Command::SetNicEnabled { nic, enabled: true });
    }
    run.warn(format!("{fact} Enable-LabNic plugs it in."));
    Ok(())
}

fn rename(run: &mut Invocation<'_>, nic: NicId) -> Result<(), ErrorRecord> {
    edit_host(run, run.world().nics[nic].host, HostEdit::RenameNic(nic, run.word("NewName").into()))?;
    pass_thru(run, nic)
}

fn set_address(run: &mut Invocation<'_>, adapter: &Listed) -> Result<(), ErrorRecord> {
    if run.value("InterfaceAlias").or(run.value("InterfaceIndex")).is_none() {
        return Err(invalid_argument(
            "MissingMandatoryParameter",
            "No adapter was specified.",
            "Give -InterfaceAlias.",
        ));
    }
    let (nic, address) = (adapter.nic, run.word("IPAddress"));
    if address.parse::<std::net::IpAddr>().is_err() {
        return Err(invalid_argument(
            "AddressUnfit",
            &format!("'{address}' is not an IP address."),
            "Write it as 10.0.1.77.",
        ));
    }
    if run.word(TYPE.name).eq_ignore_ascii_case("Anycast") {
        return Err(invalid_argument("NotModelled", "The lab has no anycast addresses.", "Omit -Type."));
    }
    let holder = run.world().nic_with_address(&address);
    let has_router = run.value(GATEWAY.name).is_some();
    let Some(edit) = address_edit(run.world(), nic, &address, run.count("PrefixLength"), has_router) else {
        let subnet = subnet(run.world(), nic);
        let fact = format!("The lab keeps this adapter in the subnet of its network, {subnet}.");
        return Err(invalid_argument(
            "NotModelled",
            &fact,
            "New-LabNetwork and Add-LabNic connect a host to another subnet.",
        ));
    };
    check_unclaimed(run, None, &address)?;
    let had_address = !run.world().nics[nic].address.as_str().is_empty();
    edit_host(run, run.world().nics[nic].host, edit)?;
    warn_of_former_holder(run, holder);
    if had_address {
        run.advise_script_file(match holder == Some(nic) {
            true => "In the lab, the adapter already has this address. On Windows, that is an error, unless you remove it first.",
            false => "In the lab, the new address replaces the adapter's old one. Windows keeps a static address, unless you remove it first.",
});
    }
    if has_router {
        run.gap(
            "The lab has no routers, so it ignores -DefaultGateway.",
            "Hosts communicate only over networks that they share.",
        );
    }
    run.emit(adapter.object(run.world(), address_object));
    Ok(())
}

/// The change that gives an adapter this address. Only a virtual adapter can begin a new network. A physical one that
/// leaves its subnet is cut off, unless it has a router, which the lab cannot give it.
fn address_edit(
    world: &World,
    nic: NicId,
    address: &str,
    bits: Option<u32>,
    has_router: bool,
) -> Option<HostEdit> {
    let subnet = subnet(world, nic);
    let bits = bits.unwrap_or(subnet.bits);
    let may_stray = !has_router && !is_virtual(world, nic);
    let fits = bits == subnet.bits && address.parse().is_ok_and(|it| may_stray || subnet.holds(it));
    if fits || is_taken_over(world, nic) {
        Some(HostEdit::Address(nic, address.into()))
    } else {
        is_virtual(world, nic).then(|| HostEdit::AddressInSubnet(nic, address.into(), bits))
    }
}

/// An HBA is in no subnet.
fn subnet(world: &World, nic: NicId) -> Subnet {
    world.subnet_of_switch(world.nics[nic].network).unwrap_or(Subnet { address: 0.into(), bits: 24 })
}

/// Windows gives 1 to the loopback interface.
pub(crate) fn index(world: &World, nic: NicId) -> u64 {
    2 + world.nics.ids_of(world.nics[nic].host).take_while(|other| *other != nic).count() as u64
}

pub(super) fn interface(world: &World, id: NicId, type_name: &'static str) -> Object {
    let nic = &world.nics[id];
    Object::new(type_name)
        .with("InterfaceAlias", nic.name.as_str())
        .with("InterfaceIndex", index(world, id))
        .with("PSComputerName", world.host_name(nic.host).as_str())
}

/// A physical adapter goes by its name, as in `Get-VMSwitch`, because the lab knows no makes.
/// Windows numbers the virtual devices of one kind.
pub(crate) fn description(world: &World, id: NicId) -> String {
    let nic = &world.nics[id];
    let Some(device) = virtual_device(world, id) else { return nic.name.to_string() };
    let twins = if device == VIRTUAL_DEVICE { virtual_twins(world, nic.host).len() } else { 0 };
    let is_earlier = |it: &NicId| *it < id && virtual_device(world, *it) == Some(device);
    match twins + world.nics.ids_of(nic.host).filter(is_earlier).count() {
        0 => device.to_owned(),
        earlier => format!("{device} #{}", earlier + 1),
    }
}

/// Facts: powershell §2.
fn virtual_device(world: &World, id: NicId) -> Option<&'static str> {
    let nic = &world.nics[id];
    if world.vm_of(nic.host).is_some() {
        // A virtual HBA is in no subnet.
        return world.subnet_of_switch(nic.network).map(|_| GUEST_DEVICE);
    }
    is_virtual(world, id).then_some(if nic.switch.is_some() { VIRTUAL_DEVICE } else { TEAM_DEVICE })
}

/// On a plain switch the address is the physical adapter's, as on Windows.
pub(crate) const OWN_MAC_ADDRESS: Difference = Difference::new(
    &["MacAddress"],
    "In the lab, a team or management adapter has its own MAC address.",
    "On Windows, it usually takes the MAC address of a physical adapter.",
)
.when(|_, adapter, _| {
    let description = crate::types::text(adapter, "InterfaceDescription");
    !matches!(adapter.get("InterfaceIndex"), Some(Value::Int(index)) if *index > TWIN_OFFSET as i64)
        && matches!(description.split(" #").next(), Some(TEAM_DEVICE | VIRTUAL_DEVICE))
});

fn is_virtual(world: &World, id: NicId) -> bool {
    !world.has_cable(id)
}

/// True under a team or a virtual switch. The World then refuses an address, and says why.
fn is_taken_over(world: &World, id: NicId) -> bool {
    !world.nics[id].has_address() && world.nics[id].switch.is_none()
}

/// Facts: networks A1.
pub(crate) fn speed(world: &World, id: NicId) -> u64 {
    if world.shows_link(id) { world.link_speed(id).0 } else { 0 }
}

/// The stored settings of an adapter go by its MAC address, which outlasts its name.
pub(crate) fn store_key(world: &World, id: NicId) -> String {
    mac(world, id).map(|byte| format!("{byte:02X}")).concat()
}

pub(super) fn adapter_object(world: &World, id: NicId) -> Object {
    let (nic, is_up) = (&world.nics[id], world.shows_link(id));
    let status = match (nic.is_disabled, is_up) {
        (true, _) => "Disabled",
        (false, false) => "Disconnected",
        (false, true) => "Up",
    };
    let (speed, is_virtual) = (speed(world, id), is_virtual(world, id));
    let (unit, size) = [("Gbps", 1e9), ("Mbps", 1e6)]
        .into_iter()
        .find(|(_, size)| speed as f64 >= *size)
        .unwrap_or(("bps", 1.0));
    interface(world, id, "NetAdapter")
        .with("Name", nic.name.as_str())
        .with("InterfaceDescription", description(world, id))
        .with("InterfaceGuid", format!("{{{}}}", adapter_id(world, id)))
        .with("Status", status)
        .with("MacAddress", mac(world, id).map(|byte| format!("{byte:02X}")).join("-"))
        .with("LinkSpeed", format!("{} {unit}", speed as f64 / size))
        .with("Speed", speed)
        .with_if(!nic.is_disabled, "ifOperStatus", if is_up { "Up" } else { "Down" })
        .with("AdminStatus", if nic.is_disabled { "Down" } else { "Up" })
        .with("MediaConnectionState", if is_up { "Connected" } else { "Disconnected" })
        .with("Virtual", is_virtual)
        .with("HardwareInterface", !is_virtual)
        .with("ConnectorPresent", !is_virtual)
        .with("VlanID", vlan_in_driver(world, id))
        .with("MtuSize", world.frame_of(id) - ETHERNET_HEADER)
        .with("Hidden", false)
        .with("MediaType", "802.3")
}

/// The adapters of a machine for WMI, each with its address. Under a switch, the virtual one has it (facts: hyper-v §4).
pub(crate) fn wmi_adapters(session: &lab_session::Session, host: HostId) -> Sources {
    let world = session.world();
    let twins = virtual_twins(world, host);
    let plain = host_adapters(world, host).into_iter().map(|(_, nic)| Listed { nic, virtual_name: None });
    let described = plain.chain(twins.iter().map(|it| it.1.clone())).map(|adapter| {
        let nic = adapter.nic;
        let is_taken_over = adapter.virtual_name.is_none() && twins.iter().any(|it| it.1.nic == nic);
        let has_address = world.nics[nic].has_address() && !is_taken_over;
        let (addresses, mask) = (addresses_on(world, nic), subnet(world, nic).mask().to_string());
        adapter
            .object(world, adapter_object)
            .with("Index", adapter.index(world) - 1)
            .with("IsUp", world.shows_link(nic))
            .with("MacAddress", mac(world, nic).map(|byte| format!("{byte:02X}")).join(":"))
            .with("IPEnabled", has_address && world.shows_link(nic))
            .with("Mask", has_address.then(|| vec![mask; addresses.len()]))
            .with("Address", has_address.then_some(addresses))
    });
    Ok(described.collect())
}

fn mac(world: &World, id: NicId) -> [u8; 6] {
    let [_, high, middle, low] = id.0.to_be_bytes();
    world.vm_of(world.nics[id].host).map_or([2, 0, 0, high, middle, low], |vm| {
        crate::cmdlet::windows::hyper_v::networks::vm_adapter::dynamic_mac(vm, index(world, id) as usize - 2)
    })
}

pub(super) fn address_object(world: &World, nic: NicId) -> Object {
    interface(world, nic, "NetIPAddress")
        .with("IPAddress", world.nics[nic].address.as_str())
        .with("AddressFamily", "IPv4")
        .with("Type", "Unicast")
        .with("SkipAsSource", false)
        .with("PrefixLength", subnet(world, nic).bits)
        .with("PrefixOrigin", "Manual")
        .with("SuffixOrigin", "Manual")
        .with("AddressState", if world.shows_link(nic) { "Preferred" } else { "Tentative" })
}
