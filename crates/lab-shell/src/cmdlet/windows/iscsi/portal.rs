//! The portals that the initiator of a host knows.

use lab_units::ArrayId;
use lab_view::storage::portal_address;

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{edit_host, not_found};

/// The port every iSCSI portal of the lab listens on (facts: storage §1).
pub(super) const PORT: i64 = 3_260;

pub(super) const PORT_NUMBER: Param =
    Param::new("TargetPortalPortNumber", Kind::IntIn(PORT, PORT), "The port. The lab supports only 3260.");
pub(super) const INITIATOR_ADDRESS: Param =
    Param::new("InitiatorPortalAddress", Kind::Text, "The host's own address, on a network of the portal.");

pub(super) const NEW: Cmdlet = Cmdlet {
    name: "New-IscsiTargetPortal",
    synopsis: "Adds the portal of an iSCSI array to a host's initiator, which then discovers its targets.",
    signature: &[
        Param::new(
            "TargetPortalAddress",
            Names::Array.kind(),
            "The name of the array or target server, or the address of its portal.",
        )
        .at(0)
        .required(),
        PORT_NUMBER,
        INITIATOR_ADDRESS,
        CIM,
    ],
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset empty -Seed 1\nNew-LabNetwork iSCSI -Subnet 10.0.2.0/24 -Bandwidth 1Gbps | Out-Null\nNew-LabHost HV1 | Out-Null\nAdd-LabNic HV1 -Network iSCSI | Out-Null\nNew-LabArray ARRAY1 -Kind iSCSI -Pool 4TB -Network iSCSI | Out-Null\nNew-IscsiTargetPortal ARRAY1 -CimSession HV1",
        output: "TargetPortalAddress    : ARRAY1\nTargetPortalPortNumber : 3260\nPSComputerName         : HV1",
    }],
    run: Run::Now(new_portal),
    ..WINDOWS_CMDLET
};

fn new_portal(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    on_each_host(run, "CimSession", add_portal)
}

fn add_portal(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let given = run.word("TargetPortalAddress");
    let array = at_portal(run.world(), &given)?;
    initiator_network(run, host, array)?;
    // If no portal answers, the World says why.
    if run.world().reaches_array(host, array) {
        check_answers(run.world(), host, array, &given)?;
    }
    let name = host_name(run, host);
    if run.should_process(&name) {
        submit_if_changed(run, Command::AddPortal { host, array })?;
        run.emit(
            Object::new("IscsiTargetPortal")
                .with("TargetPortalAddress", given)
                .with("TargetPortalPortNumber", PORT)
                .with("PSComputerName", name),
        );
    }
    Ok(())
}

/// Refuses a portal that the host does not reach. The array's name stands for any of its portals.
fn check_answers(world: &World, host: HostId, array: ArrayId, given: &str) -> Result<(), ErrorRecord> {
    let silent = match portal_at(world, array, given) {
        _ if !world.reaches_array(host, array) => world.arrays[array].name.clone(),
        Some(network) if !world.portal_answers(host, array, network) => given.into(),
        Some(_) | None => return Ok(()),
    };
    Err(error_of(&Refusal::PortalUnreachable(silent)))
}

/// The array with that name, or with its portal at that address.
pub(super) fn at_portal(world: &World, given: &str) -> Result<ArrayId, ErrorRecord> {
    let at_address = world.arrays.ids().find(|id| portal_at(world, *id, given).is_some());
    at_address.map_or_else(|| array_or_server(world, given), Ok)
}

/// The array with this name. If it is the name or address of a host, the error says what that host lacks.
pub(super) fn array_or_server(world: &World, given: &str) -> Result<ArrayId, ErrorRecord> {
    find::array(world, given).or_else(|error| {
        let host = holder_of(world, given).or_else(|| find::host(world, given).ok()).ok_or(error)?;
        world.target_server_on(host).ok_or_else(|| {
            let fact = format!("{} is not an iSCSI target server.", world.host_name(host));
            not_found(fact, "Run Install-WindowsFeature FS-iSCSITarget-Server there.")
        })
    })
}

pub(super) fn holder_of(world: &World, address: &str) -> Option<HostId> {
    world.nics.values().find(|nic| nic.has_address() && nic.address.is(address)).map(|nic| nic.host)
}

/// The network of `-InitiatorPortalAddress`, if one is given.
pub(super) fn initiator_network(
    run: &Invocation<'_>,
    host: HostId,
    array: ArrayId,
) -> Result<Option<NetworkId>, ErrorRecord> {
    let Some(given) = run.text(INITIATOR_ADDRESS.name).filter(|it| *it != "0.0.0.0") else { return Ok(None) };
    let world = run.world();
    let own = world.nics.ids_of(host).map(|nic| &world.nics[nic]).find(|nic| nic.address.is(given));
    world.arrays[array].portals().find(|it| own.is_some_and(|nic| nic.network == *it)).map(Some).ok_or_else(
        || {
            let (host, array) = (world.host_name(host), &world.arrays[array].name);
            let fact = format!("{given} is not an address of {host} on a network of {array}.");
            let error = not_found(fact, "Get-NetIPAddress lists the host's addresses.");
            if own.is_some() {
                error.lacking("The lab does not route iSCSI traffic between its networks.")
            } else {
                error
            }
        },
    )
}

/// The network of the array's portal with that address.
pub(super) fn portal_at(world: &World, array: ArrayId, address: &str) -> Option<NetworkId> {
    let has = |network: &NetworkId| portal_address(world, array, *network).is_some_and(|at| at.is(address));
    world.arrays[array].portals().find(has)
}

const ADDRESSES: Param = Param::new(
    "TargetPortalAddress",
    Kind::List(&Kind::Text),
    "The addresses of the portals, or the names of their arrays.",
)
.at(0)
.from_pipe(Pipe::Property);

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-IscsiTargetPortal",
    synopsis: "Lists the portals that a host's initiator knows.",
    signature: &[ADDRESSES, CIM],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\n(Get-IscsiTargetPortal -CimSession HV1).TargetPortalPortNumber",
        output: "3260",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", list_portals)),
    ..WINDOWS_CMDLET
};

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-IscsiTargetPortal",
    synopsis: "Removes all of an array's portals from a host's initiator. Existing sessions stay connected.",
    signature: &[ADDRESSES.required(), CIM],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\nRemove-IscsiTargetPortal ARRAY1 -CimSession HV1\n@(Get-IscsiTargetPortal -CimSession HV1).Count",
        output: "0",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", remove_portal)),
    ..WINDOWS_CMDLET
};

pub(super) const UPDATE: Cmdlet = Cmdlet {
    name: "Update-IscsiTargetPortal",
    aliases: &["Update-IscsiTarget"],
    synopsis: "Refreshes the targets of portals, and reports any portal that does not respond.",
    signature: &[ADDRESSES, INITIATOR_ADDRESS, CIM],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022\nEnter-PSSession HV1\nGet-IscsiTargetPortal | Update-IscsiTargetPortal\n(Get-IscsiTarget).IsConnected",
        output: "True",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", update)),
    ..WINDOWS_CMDLET
};

/// The lab's list of targets is always current.
fn update(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    for (array, address) in portals(run, host)? {
        initiator_network(run, host, array)?;
        // The host may never have added a portal that is not named.
        let given = if is_named(run, &address) { address.as_str() } else { "" };
        run.continue_after(check_answers(run.world(), host, array, given))?;
    }
    Ok(())
}

fn is_named(run: &Invocation<'_>, address: &Name) -> bool {
    run.texts(ADDRESSES.name).iter().any(|it| address.is(it))
}

fn report_multiple_portals(run: &mut Invocation<'_>, array: ArrayId) {
    if run.world().arrays[array].portals().count() > 1 {
        run.differs(
            "In the lab, a host knows all portals of an array, or none.",
            "Windows adds and removes each portal separately.",
        );
    }
}

fn portals(run: &mut Invocation<'_>, host: HostId) -> Result<Vec<(ArrayId, Name)>, ErrorRecord> {
    check_reachable(run.world(), host)?;
    let (world, given, mut all) = (run.world(), run.texts("TargetPortalAddress"), Vec::new());
    for &id in world.hosts[host].portals.iter() {
        let array = &world.arrays[id];
        let by_name = given.iter().find(|name| array.name.is(world.short_name(name)));
        let addresses = array.portals().filter_map(|network| portal_address(world, id, network));
        all.extend(
            addresses.map(|at| (by_name.map_or_else(|| at.clone(), |name| name.as_str().into()), (id, at))),
        );
    }
    select_by_name(run, "TargetPortalAddress", "target portal", &all)
}

fn list_portals(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    for (array, address) in portals(run, host)? {
        report_multiple_portals(run, array);
        run.emit(
            Object::new("IscsiTargetPortal")
                .with("TargetPortalAddress", address.as_str())
                .with("TargetPortalPortNumber", PORT)
                .with("PSComputerName", host_name(run, host)),
        );
    }
    Ok(())
}

fn remove_portal(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    // A piped portal may have gone with an earlier one of its array.
    let (removed, given) = (run.memory::<Vec<(HostId, ArrayId)>>().clone(), run.texts(ADDRESSES.name));
    let has_all = |array| given.iter().all(|it| portal_at(run.world(), array, it).is_some());
    if removed.into_iter().any(|(of, array)| of == host && has_all(array)) {
        return Ok(());
    }
    let mut portals = portals(run, host)?;
    portals.dedup_by_key(|(array, _)| *array);
    for (array, address) in portals {
        if is_named(run, &address) {
            report_multiple_portals(run, array);
        }
        edit_host(run, host, HostEdit::RemovePortal(array))?;
        run.memory::<Vec<(HostId, ArrayId)>>().push((host, array));
    }
    Ok(())
}
