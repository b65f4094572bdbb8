//! Network adapters and HBAs.

use lab_world::command::{HbaSpec, NicSpec};
use lab_world::converged::{AdapterChange, NetworkEdit};
use lab_world::hardware::HardwareEdit;

use super::common::{HOSTS, IN_WINDOWS, NICS, warn_if_nothing_to_set};
use super::switch_port::{VLANS, given_vlans};
use super::{flag_or_true, set_nics_enabled};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::check_unclaimed;
use crate::cmdlet::windows::common::warn_of_former_holder;

pub(super) const ADD_NIC: Cmdlet = Cmdlet {
    name: "Add-LabNic",
    synopsis: "Plugs a network adapter into a host and a network.",
    signature: &[
        HOSTS.from_pipe(Pipe::Either),
        Param::new("Network", Names::Network.kind(), "The network.").at(1).required(),
        Param::new("Name", Kind::Text, "Its name in Windows; the network's by default."),
        Param::new(
            "IPAddress",
            Kind::Text,
            "Its address; the next free one of the subnet by default. One outside the subnet counts as routed.",
        ),
        Param::new("ClientForMicrosoftNetworks", Kind::Switch, "On by default; :$false turns it off."),
        Param::new("FileAndPrinterSharing", Kind::Switch, "On by default; :$false turns it off."),
        VLANS,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nNew-LabNetwork Public -Subnet 10.0.1.0/24 | Out-Null\nAdd-LabNic HV1 -Network Public",
        output: "Host Name   Network IPAddress\n---- ----   ------- ---------\nHV1  Public Public  10.0.1.11",
    }],
    run: Run::Now(add_nic),
    ..LAB_CMDLET
};

const NIC_VIEW: View = plain("LabNic", "a network adapter");

fn add_nic(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let network = find::network(run.world(), &run.word("Network"))?;
    let network_name = run.world().networks[network].name.clone();
    let vlans = given_vlans(run)?;
    check_unclaimed(run, None, &run.word("IPAddress"))?;
    for given in run.texts("Host") {
        let host = find::host(run.world(), &given)?;
        let name: Name = run.text("Name").map_or_else(|| network_name.clone(), Name::from);
        let spec = NicSpec {
            host,
            network,
            name: name.clone(),
            address: run.text("IPAddress").map(Name::from),
            client: flag_or_true(run, "ClientForMicrosoftNetworks"),
            sharing: flag_or_true(run, "FileAndPrinterSharing"),
        };
        let nic = run.world().nics.next_id();
        let holder = run.text("IPAddress").and_then(|it| run.world().nic_with_address(it));
        if run.carry_out(&given, Command::AddNic(spec))? {
            warn_of_former_holder(run, holder);
            if vlans.is_some() {
                run.submit(
                    NetworkEdit::ChangeAdapter(host, nic, AdapterChange::PortVlans(vlans.clone())).into(),
                )?;
            }
            let address = run.world().nics[nic].address.to_string();
            let object = Object::of(&NIC_VIEW)
                .with("Host", run.world().host_name(host).as_str())
                .with("Name", name.as_str())
                .with("Network", network_name.as_str())
                .with("IPAddress", address);
            run.emit(object);
            warn_if_routed(run, nic);
        }
    }
    Ok(())
}

fn warn_if_routed(run: &mut Invocation<'_>, id: NicId) {
    let (world, nic) = (run.world(), &run.world().nics[id]);
    let subnets = world.subnet_of_adapter(id).zip(world.subnet_of_switch(nic.network));
    if let Some((own, usual)) = subnets.filter(|(own, usual)| own != usual) {
        run.warn(format!(
            "{} is outside {usual}, so the lab puts a router between the two subnets. A cluster lists {own} as a network of its own, and uses CrossSubnetDelay and CrossSubnetThreshold across the router.",
            nic.address
        ));
    }
}

pub(super) const ADD_HBA: Cmdlet = Cmdlet {
    name: "Add-LabHba",
    synopsis: "Plugs a host bus adapter into a host and a fabric. Disable-LabNic pulls its cable.",
    signature: &[
        HOSTS.from_pipe(Pipe::Either),
        Param::new("Fabric", Names::Network.kind(), "The fabric.").at(1).required(),
        Param::new("Name", Kind::Text, "Its name; that of the fabric by default."),
        Param::new("Wwpn", Kind::Text, "Its world-wide port name; one is made up by default."),
        Param::new("Npiv", Kind::Switch, "The adapter gives VMs their own ports (NPIV)."),
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nNew-LabFabric FabricA | Out-Null\nAdd-LabHba HV1 -Fabric FabricA -Name HBA1",
        output: "Host   : HV1\nName   : HBA1\nFabric : FabricA\nWwpn   : 21:00:00:24:ff:00:00:00\nNpiv   : False",
    }],
    run: Run::Now(add_hba),
    ..LAB_CMDLET
};

const HBA_VIEW: View = plain("LabHba", "a host bus adapter");

fn add_hba(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let fabric = find::network(run.world(), &run.word("Fabric"))?;
    let fabric_name = run.world().networks[fabric].name.clone();
    for given in run.texts("Host") {
        let host = find::host(run.world(), &given)?;
        let name: Name = run.text("Name").map_or_else(|| fabric_name.clone(), Name::from);
        let npiv = run.flag("Npiv");
        let wwpn = run.text("Wwpn").map(Name::from);
        let nic = run.world().nics.next_id();
        let spec = HbaSpec { host, fabric, name: name.clone(), wwpn, npiv };
        if run.carry_out(&given, Command::AddHba(spec))? {
            let object = Object::of(&HBA_VIEW)
                .with("Host", run.world().host_name(host).as_str())
                .with("Name", name.as_str())
                .with("Fabric", fabric_name.as_str())
                .with("Wwpn", run.world().nics[nic].address.as_str())
                .with("Npiv", npiv);
            run.emit(object);
        }
    }
    Ok(())
}

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-LabNic",
    synopsis: "Ticks or clears the two Microsoft bindings of network adapters at once; other settings stay unchanged.",
    signature: &[
        HOSTS,
        NICS,
        Param::new("ClientForMicrosoftNetworks", Kind::Bool, "Ticked or not."),
        Param::new("FileAndPrinterSharing", Kind::Bool, "Ticked or not."),
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nSet-LabNic HV1 Heartbeat -ClientForMicrosoftNetworks $false -FileAndPrinterSharing $false",
        output: "",
    }],
    run: Run::Now(set),
    ..LAB_CMDLET
};

fn set(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for host in find::hosts(run.world(), &run.texts("Host"))? {
        for name in run.texts("Name") {
            let nic = find::nic(run.world(), host, &name)?;
            if warn_if_nothing_to_set(run) {
                continue;
            }
            let now = &run.world().nics[nic];
            let given = |param, now| if run.value(param).is_some() { run.flag(param) } else { now };
            let client = given("ClientForMicrosoftNetworks", now.client);
            let sharing = given("FileAndPrinterSharing", now.sharing);
            run.carry_out(&name, Command::SetNicBindings { nic, client, sharing })?;
        }
    }
    Ok(())
}

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-LabNic",
    synopsis: "Takes network adapters or HBAs out of hosts, unless a virtual switch or a team uses them.",
    signature: &[HOSTS, NICS],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nRemove-LabNic HV1, HV2 Heartbeat",
        output: "",
    }],
    run: Run::Now(remove),
    ..LAB_CMDLET
};

fn remove(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for host in find::hosts(run.world(), &run.texts("Host"))? {
        for name in run.texts("Name") {
            let nic = find::nic(run.world(), host, &name)?;
            run.carry_out(&name, HardwareEdit::RemoveNic(nic).into())?;
        }
    }
    Ok(())
}

pub(super) const ENABLE: Cmdlet = Cmdlet {
    name: "Enable-LabNic",
    synopsis: "Plugs network adapters in again, and enables them.",
    signature: &[HOSTS, NICS, IN_WINDOWS],
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nNew-LabNetwork Public -Subnet 10.0.1.0/24 | Out-Null\nAdd-LabNic HV1 -Network Public | Out-Null\nDisable-LabNic HV1 Public\nEnable-LabNic HV1 Public",
        output: "",
    }],
    run: Run::Now(|run| set_nics_enabled(run, true)),
    ..LAB_CMDLET
};

pub(super) const DISABLE: Cmdlet = Cmdlet {
    name: "Disable-LabNic",
    synopsis: "Pulls the cables of network adapters. A virtual adapter of a host is disabled instead.",
    signature: &[HOSTS, NICS, IN_WINDOWS],
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nNew-LabNetwork Public -Subnet 10.0.1.0/24 | Out-Null\nAdd-LabNic HV1 -Network Public | Out-Null\nDisable-LabNic HV1 Public",
        output: "",
    }],
    run: Run::Now(|run| set_nics_enabled(run, false)),
    ..LAB_CMDLET
};
