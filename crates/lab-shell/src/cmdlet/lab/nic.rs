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
    synopsis: "Installs a network adapter in a host, and connects it to a network.",
    signature: &[
        HOSTS.from_pipe(Pipe::Either),
        Param::new("Network", Names::Network.kind(), "The network.").at(1).required(),
        Param::new(
            "Name",
            Kind::Text,
            "The adapter's name in Windows. The default is the name of the network.",
        ),
        Param::new(
            "IPAddress",
            Kind::Text,
            "The IP address. The default is the next free address in the subnet. An address outside the subnet is treated as routed.",
        ),
        Param::new(
            "ClientForMicrosoftNetworks",
            Kind::Switch,
            "The binding is on by default. Add :$false to turn it off.",
        ),
        Param::new(
            "FileAndPrinterSharing",
            Kind::Switch,
            "The binding is on by default. Add :$false to turn it off.",
        ),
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
    synopsis: "Installs a host bus adapter in a host, and connects it to a fabric. Disable-LabNic unplugs its cable.",
    signature: &[
        HOSTS.from_pipe(Pipe::Either),
        Param::new("Fabric", Names::Network.kind(), "The fabric.").at(1).required(),
        Param::new("Name", Kind::Text, "The adapter's name. The default is the name of the fabric."),
        Param::new("Wwpn", Kind::Text, "The World Wide Port Name. By default, the lab generates one."),
        Param::new("Npiv", Kind::Switch, "Lets VMs have their own ports on the adapter (NPIV)."),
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
    synopsis: "Enables or disables the two Microsoft bindings of network adapters in one step. Other settings are unchanged.",
    signature: &[
        HOSTS,
        NICS,
        Param::new("ClientForMicrosoftNetworks", Kind::Bool, "Whether the binding is enabled."),
        Param::new("FileAndPrinterSharing", Kind::Bool, "Whether the binding is enabled."),
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nSet-LabNic HV1 Heartbeat -ClientForMicrosoftNetworks $false -FileAndPrinterSharing $false",
        output: "",
    }],
    run: Run::Now(set_nic),
    ..LAB_CMDLET
};

fn set_nic(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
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
    synopsis: "Removes network adapters or HBAs from hosts, unless a virtual switch or a team uses them.",
    signature: &[HOSTS, NICS],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nRemove-LabNic HV1, HV2 Heartbeat",
        output: "",
    }],
    run: Run::Now(remove_nic),
    ..LAB_CMDLET
};

fn remove_nic(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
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
    synopsis: "Reconnects and enables network adapters.",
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
    synopsis: "Unplugs the cables of network adapters. A host's virtual adapter is disabled instead.",
    signature: &[HOSTS, NICS, IN_WINDOWS],
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nNew-LabNetwork Public -Subnet 10.0.1.0/24 | Out-Null\nAdd-LabNic HV1 -Network Public | Out-Null\nDisable-LabNic HV1 Public",
        output: "",
    }],
    run: Run::Now(|run| set_nics_enabled(run, false)),
    ..LAB_CMDLET
};
