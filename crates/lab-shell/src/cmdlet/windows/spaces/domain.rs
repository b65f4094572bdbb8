//! Nodes and racks as storage sees them, and storage maintenance mode (facts: s2d C9).

use lab_world::spaces::{DriveState, Health, Order};

use super::drive::CONNECTED;
use super::scope::{Scope, order};
use super::select::{INPUT, NAME, Noun, OWNER, SESSION, list, targets};
use super::thing::Thing;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::invalid_argument;

pub(super) const NODES: Noun =
    Noun { what: "storage node", all: |scope| scope.hosts().into_iter().map(Thing::Node).collect() };
pub(super) const SCALE_UNITS: Noun = Noun {
    what: "storage scale unit",
    all: |scope| scope.hosts().into_iter().map(Thing::ScaleUnit).collect(),
};
const DOMAINS: Noun = Noun { what: "storage fault domain", all: domains };
const UNITS: Param =
    Param { about: "The nodes, from Get-StorageFaultDomain -Type StorageScaleUnit.", ..INPUT }
        .at(0)
        .required();

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-StorageFaultDomain",
    synopsis: "Lists the racks, nodes and drives over which copies are spread.",
    signature: &[
        NAME.named().lab_only(&["FriendlyName"], "Filter with Where-Object."),
        Param::new(
            "Type",
            Kind::Choice(&["PhysicalDisk", "StorageScaleUnit", "StorageRack"]),
            "Only these types. A scale unit is a node.",
        ),
        OWNER,
        SESSION.single_in_windows(),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d\n(Get-StorageFaultDomain -Type StorageScaleUnit).FriendlyName",
        output: "N1\nN2\nN3",
    }],
    run: Run::Now(|run| list(run, &DOMAINS)),
    ..WINDOWS_CMDLET
};

pub(super) const GET_SCALE_UNIT: Cmdlet = Cmdlet {
    name: "Get-StorageScaleUnit",
    synopsis: "Lists the nodes as fault domains, with the state of their drives.",
    signature: &[NAME, OWNER, SESSION],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d\n(Get-StorageScaleUnit N2).OperationalStatus",
        output: "OK",
    }],
    run: Run::Now(list_scale_units),
    ..WINDOWS_CMDLET
};

pub(super) const GET_NODE: Cmdlet = Cmdlet {
    name: "Get-StorageNode",
    synopsis: "Lists the nodes that see the storage, or finds the node of a drive.",
    signature: &[NAME.named().lab_only(&["FriendlyName"], "Use -Name."), OWNER, CONNECTED, SESSION],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d\n(Get-StorageNode -Name N1* | Get-PhysicalDisk -PhysicallyConnected)[0].SerialNumber",
        output: "WP0001",
    }],
    run: Run::Now(|run| list(run, &NODES)),
    ..WINDOWS_CMDLET
};

pub(super) const BEGIN_MAINTENANCE: Cmdlet = Cmdlet {
    name: "Enable-StorageMaintenanceMode",
    synopsis: "Stops all reads and writes on the drives of a node. The command is refused unless every volume is healthy.",
    signature: &[UNITS.named(), SESSION.single_in_windows()],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset s2d\nGet-StorageScaleUnit N2 | Enable-StorageMaintenanceMode\n(Get-VirtualDisk Volume1).HealthStatus",
        output: "Warning",
    }],
    run: Run::Now(|run| set_maintenance_mode(run, true)),
    ..WINDOWS_CMDLET
};

pub(super) const END_MAINTENANCE: Cmdlet = Cmdlet {
    name: "Disable-StorageMaintenanceMode",
    synopsis: "Returns a node's drives to service. They then catch up on the writes that they missed.",
    signature: &[UNITS.named(), SESSION.single_in_windows()],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset s2d\nGet-StorageScaleUnit N2 | Enable-StorageMaintenanceMode\nGet-StorageScaleUnit N2 | Disable-StorageMaintenanceMode\n(Get-StorageScaleUnit N2).OperationalStatus",
        output: "OK",
    }],
    run: Run::Now(|run| set_maintenance_mode(run, false)),
    ..WINDOWS_CMDLET
};

fn list_scale_units(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    Scope::one(run)?
        .check_newer_tools(run.cmdlet.name, "Use Get-StorageFaultDomain -Type StorageScaleUnit.")?;
    list(run, &SCALE_UNITS)
}

fn set_maintenance_mode(run: &mut Invocation<'_>, on: bool) -> Result<(), ErrorRecord> {
    let (scope, things) = targets(run, &DOMAINS)?;
    scope.check_enabled()?;
    for thing in things {
        let host = match thing {
            Thing::ScaleUnit(host) => host,
            // Guides pipe in the drives that were left in maintenance mode, which are those of whole nodes.
            Thing::Drive(id) if !on => scope.spaces.drive(id).host,
            _ => {
                let fact = "The lab has storage maintenance mode only for whole nodes.";
                return Err(invalid_argument(
                    "NotModelled",
                    fact,
                    "Get-StorageFaultDomain -Type StorageScaleUnit lists them.",
                ));
            }
        };
        order(run, scope.world.host_name(host).as_str(), Order::Maintain(host, on))?;
    }
    Ok(())
}

fn domains(scope: &Scope) -> Vec<Thing> {
    let own_rack = |host| find_rack(scope, rack(scope, host)?).filter(|it| *it == Thing::Rack(host));
    let racks = scope.hosts().into_iter().filter_map(own_rack);
    racks.chain((SCALE_UNITS.all)(scope)).chain(scope.drives().map(|it| Thing::Drive(it.id))).collect()
}

/// The pool remembers the rack of a node that is down.
pub(super) fn rack(scope: &Scope, host: HostId) -> Option<&str> {
    Some(scope.world.rack_of(host).or_else(|| scope.spaces.node(host)?.rack.as_ref())?.as_str())
}

pub(super) fn find_rack(scope: &Scope, name: &str) -> Option<Thing> {
    scope.hosts().into_iter().find(|host| rack(scope, *host) == Some(name)).map(Thing::Rack)
}

/// Assumed: a fault domain is lost or in maintenance mode if all of its drives are.
pub(super) fn object(scope: &Scope, domain: Thing, type_name: &'static str, name: &str) -> Object {
    let drives = scope.drives().filter(|it| it.is_pooled() && domain.has(scope, it));
    let states: Vec<_> =
        drives.map(|it| scope.spaces.drive_state(it)).filter(|it| *it != DriveState::Failed).collect();
    let common = states.first().filter(|first| !first.works() && states.iter().all(|it| it == *first));
    let (health, status) = common.unwrap_or(&DriveState::Ok).in_windows();
    scope.object(type_name, name, health, status).with("Type", type_name)
}

pub(super) fn node(scope: &Scope, host: HostId) -> Object {
    let (world, name) = (&scope.world, scope.world.host_name(host));
    let is_up = if scope.spaces.config.is_some() {
        scope.spaces.is_up(host)
    } else {
        world.admit_running(host).is_ok()
    };
    let (health, status) = if is_up { (Health::Healthy, "Up") } else { (Health::Unknown, "Down") };
    let full =
        if world.hosts[host].domain { format!("{name}.{}", world.domain_name()) } else { name.to_string() };
    scope.object("StorageNode", name.as_str(), health, &[status]).with("Name", full)
}
