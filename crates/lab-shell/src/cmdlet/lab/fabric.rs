//! Fibre Channel fabrics and their zones.

use lab_units::BitsPerSec;
use lab_world::command::ZoneMembers;
use lab_world::fault::FaultTarget;
use lab_world::state::Zone;

use super::common::rate;
use crate::cmdlet::prelude::*;

pub(super) const NEW_FABRIC: Cmdlet = Cmdlet {
    name: "New-LabFabric",
    synopsis: "Creates a Fibre Channel fabric. Connect hosts with Add-LabHba, and arrays with New-LabArray -Network or Set-LabArray -AddPortal. New-LabZone defines which ports can communicate.",
    signature: &[
        Param::new("Name", Kind::Text, "The name.").at(0).required(),
        Param::new("Bandwidth", Kind::Rate, "The bandwidth of each port. The default is 8Gbps."),
    ],
    changes: true,
    examples: &[Example {
        script: "New-LabFabric FabricA",
        output: "Name    Bandwidth\n----    ---------\nFabricA 8 Gbps",
    }],
    run: Run::Now(new_fabric),
    ..LAB_CMDLET
};

const FABRIC_VIEW: View = plain("LabFabric", "a fabric");

fn new_fabric(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.word("Name");
    let bandwidth = rate(run, "Bandwidth").unwrap_or(BitsPerSec::giga(8));
    if run.carry_out(&name, Command::AddFabric { name: name.as_str().into(), bandwidth })? {
        let object = Object::of(&FABRIC_VIEW).with("Name", name).with("Bandwidth", bandwidth.to_string());
        run.emit(object);
    }
    Ok(())
}

pub(super) const NEW_ZONE: Cmdlet = Cmdlet {
    name: "New-LabZone",
    synopsis: "Creates a zone in a fabric, so that its initiators can reach its targets. Without a zone, even an unmasked LUN is invisible.",
    signature: &[
        Param::new("Name", Kind::Text, "The zone's name.").at(0).required(),
        FABRIC,
        Param::new(
            "Initiator",
            Kind::List(&Names::Host.kind()),
            "The initiators: a host name for all its HBAs on the fabric, or HOST/HBA for a single HBA.",
        ),
        Param::new("VM", Kind::List(&Names::Vm.kind()), "VMs that have their own port on the fabric."),
        Param::new("Array", Kind::List(&Names::Array.kind()), "The targets.").alias(&["Target"]),
    ],
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nNew-LabFabric FabricA | Out-Null\nAdd-LabHba HV1 -Fabric FabricA -Name HBA1 | Out-Null\nNew-LabArray ARRAY1 -Kind FibreChannel -Pool 4TB -Network FabricA | Out-Null\nNew-LabZone HV1_ARRAY1 -Fabric FabricA -Initiator HV1 -Array ARRAY1",
        output: "Name       Fabric  Initiator  Target\n----       ------  ---------  ------\nHV1_ARRAY1 FabricA {HV1/HBA1} {ARRAY1}",
    }],
    run: Run::Now(new_zone),
    ..LAB_CMDLET
};

fn new_zone(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let world = run.world();
    let fabric = find::network(world, &run.word("Fabric"))?;
    let mut members = ZoneMembers::default();
    for given in run.texts("Initiator") {
        members.ports.extend(initiators(world, fabric, &given)?);
    }
    for given in run.texts("VM") {
        members.guests.push(find::vm(world, &given)?);
    }
    for given in run.texts("Array") {
        members.arrays.push(find::array(world, &given)?);
    }
    let name = run.word("Name");
    // An empty member list would delete the zone.
    if members == ZoneMembers::default() {
        let refusal = lab_world::refusal::StorageRefusal::ZoneOneSided(name.as_str().into());
        return Err(error_of(&refusal.into()));
    }
    let command = Command::SetZone { fabric, name: name.as_str().into(), members };
    if run.carry_out(&name, command)? {
        let object = run.world().networks[fabric]
            .fabric
            .iter()
            .flatten()
            .find(|zone| zone.name.is(&name))
            .map(|zone| zone_object(run.world(), fabric, zone));
        run.emit_all(object);
    }
    Ok(())
}

/// One HBA as `HOST/HBA`, or all that a host has on the fabric.
fn initiators(world: &World, fabric: NetworkId, given: &str) -> Result<Vec<NicId>, ErrorRecord> {
    // The name of a host may have a slash too.
    let mut splits = given.match_indices('/').map(|(at, _)| (&given[..at], &given[at + 1..]));
    if let Some((host, hba)) =
        splits.find(|(host, _)| find::host(world, host).is_ok()).or(given.split_once('/'))
    {
        return find::nic(world, find::host(world, host)?, hba).map(|nic| vec![nic]);
    }
    let host = find::host(world, given)?;
    let own: Vec<NicId> = world
        .nics
        .iter()
        .filter(|(_, nic)| nic.host == host && nic.network == fabric)
        .map(|(id, _)| id)
        .collect();
    if own.is_empty() {
        let refusal = lab_world::refusal::StorageRefusal::NotOnFabric(given.into());
        return Err(error_of(&refusal.into()));
    }
    Ok(own)
}

const FABRIC: Param = Param::new("Fabric", Names::Network.kind(), "The fabric.").at(1).required();

pub(super) const GET_ZONE: Cmdlet = Cmdlet {
    name: "Get-LabZone",
    synopsis: "Lists the zones of all fabrics.",
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nNew-LabFabric FabricA | Out-Null\nAdd-LabHba HV1 -Fabric FabricA | Out-Null\nNew-LabArray ARRAY1 -Kind FibreChannel -Pool 4TB -Network FabricA | Out-Null\nNew-LabZone Z1 -Fabric FabricA -Initiator HV1 -Array ARRAY1 | Out-Null\nGet-LabZone",
        output: "Name Fabric  Initiator     Target\n---- ------  ---------     ------\nZ1   FabricA {HV1/FabricA} {ARRAY1}",
    }],
    run: Run::Now(get_zone),
    ..LAB_CMDLET
};

fn get_zone(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let world = run.world();
    let zones = world.networks.iter().flat_map(|(fabric, network)| {
        network.fabric.iter().flatten().map(move |zone| zone_object(world, fabric, zone))
    });
    let objects: Vec<Object> = zones.collect();
    run.emit_all(objects);
    Ok(())
}

const ZONE_VIEW: View = plain("LabZone", "a zone");

fn zone_object(world: &World, fabric: NetworkId, zone: &Zone) -> Object {
    let hosts = zone.members.ports.iter().copied().map(FaultTarget::Nic);
    let guests = zone.members.guests.iter().copied().map(FaultTarget::Vm);
    let arrays = zone.members.arrays.iter().copied().map(FaultTarget::Array);
    let names = |target: &mut dyn Iterator<Item = FaultTarget>| -> Vec<String> {
        target.map(|target| lab_view::record::target_name(world, target)).collect()
    };
    Object::of(&ZONE_VIEW)
        .with("Name", zone.name.as_str())
        .with("Fabric", world.networks[fabric].name.as_str())
        .with("Initiator", names(&mut hosts.chain(guests)))
        .with("Target", names(&mut arrays.into_iter()))
}

pub(super) const REMOVE_ZONE: Cmdlet = Cmdlet {
    name: "Remove-LabZone",
    synopsis: "Deletes a zone. Its members lose their connection immediately.",
    signature: &[Param::new("Name", Kind::Text, "The zone's name.").at(0).required(), FABRIC],
    changes: true,
    examples: &[Example {
        script: "New-LabFabric FabricA | Out-Null\nNew-LabHost HV1 | Out-Null\nAdd-LabHba HV1 -Fabric FabricA | Out-Null\nNew-LabArray SAN1 -Kind FibreChannel -Pool 4TB -Network FabricA | Out-Null\nNew-LabZone Z1 -Fabric FabricA -Initiator HV1 -Array SAN1 | Out-Null\nRemove-LabZone Z1 -Fabric FabricA",
        output: "",
    }],
    run: Run::Now(remove_zone),
    ..LAB_CMDLET
};

fn remove_zone(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let fabric = find::network(run.world(), &run.word("Fabric"))?;
    let given = run.word("Name");
    let zones = run.world().networks[fabric].fabric.iter().flatten();
    let known = zones.map(|zone| &zone.name).find(|name| name.is(&given)).cloned();
    let name = known.unwrap_or_else(|| given.as_str().into());
    run.carry_out(&given, Command::SetZone { fabric, name, members: ZoneMembers::default() }).map(|_| ())
}
