//! Physical networks.

use lab_units::BitsPerSec;
use lab_world::command::NetworkSpec;
use lab_world::hardware::HardwareEdit;

use super::common::{NEW_NAME, edit_part, rate, submit_for_each};
use crate::cmdlet::prelude::*;
use crate::value::TimeSpan;

/// One switch between two machines of a rack; assumed.
const LATENCY: TimeSpan = TimeSpan::from_nanos(100_000);

pub(super) const NEW: Cmdlet = Cmdlet {
    name: "New-LabNetwork",
    synopsis: "Creates a physical switch with a subnet. Virtual adapters can add more subnets to the switch.",
    signature: &[
        Param::new("Name", Kind::Text, "The name.").at(0).required(),
        Param::new("Subnet", Kind::Text, "The subnet, such as 10.0.1.0/24.").required(),
        Param::new("Bandwidth", Kind::Rate, "The bandwidth of each port. The default is 1Gbps."),
        Param::new("Latency", Kind::Duration, "The one-way latency. The default is 100us."),
        Param::new(
            "LossPermille",
            Kind::IntIn(0, 1_000),
            "The number of heartbeats lost per 1,000. The default is 0.",
        ),
    ],
    changes: true,
    examples: &[Example {
        script: "New-LabNetwork Heartbeat -Subnet 10.0.3.0/24 -Bandwidth 1Gbps",
        output: "Name      Subnet      Bandwidth Latency          LossPermille\n----      ------      --------- -------          ------------\nHeartbeat 10.0.3.0/24 1 Gbps    00:00:00.0001000            0",
    }],
    run: Run::Now(new_network),
    ..LAB_CMDLET
};

fn new_network(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let latency = run.duration("Latency").unwrap_or(LATENCY);
    let bandwidth = rate(run, "Bandwidth").unwrap_or(BitsPerSec::giga(1));
    let spec = NetworkSpec {
        name: run.word("Name").into(),
        subnet: run.word("Subnet").into(),
        bandwidth,
        latency_nanos: u64::try_from(latency.nanos()).unwrap_or(u64::MAX),
        loss_permille: run.count("LossPermille").unwrap_or(0),
    };
    let network = run.world().networks.next_id();
    if run.carry_out(&run.word("Name"), Command::AddNetwork(spec))? {
        run.emit(network_object(run.world(), network));
    }
    Ok(())
}

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-LabNetwork",
    synopsis: "Lists the networks and Fibre Channel fabrics, with their subnets and bandwidths.",
    signature: &[Param::new(
        "Name",
        Kind::List(&Names::Network.kind()),
        "Only these names. Wildcards are allowed.",
    )
    .at(0)
    .from_pipe(Pipe::Either)],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\n(Get-LabNetwork Public).Bandwidth",
        output: "1 Gbps",
    }],
    run: Run::Now(get_networks),
    ..LAB_CMDLET
};

fn get_networks(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let physical = run.world().networks.iter().filter(|(_, it)| !it.is_virtual);
    let all: Vec<_> = physical.map(|(id, it)| (it.name.clone(), id)).collect();
    for network in select_by_name(run, "Name", "network", &all)? {
        run.emit(network_object(run.world(), network));
    }
    Ok(())
}

const NETWORK_VIEW: View = table(
    "LabNetwork",
    "a network",
    &[same("Name"), same("Subnet"), same("Bandwidth"), same("Latency"), same("LossPermille")],
);

fn network_object(world: &World, id: NetworkId) -> Object {
    let network = &world.networks[id];
    Object::of(&NETWORK_VIEW)
        .with("Name", network.name.as_str())
        .with("Subnet", network.subnet.as_str())
        .with("Bandwidth", network.bandwidth.to_string())
        .with("Latency", TimeSpan::from_nanos(network.latency.as_nanos().cast_signed()))
        .with("LossPermille", network.loss_permille)
}

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-LabNetwork",
    synopsis: "Changes the bandwidth, subnet or name of a network or a Fibre Channel fabric.",
    signature: &[
        Param::new("Name", Names::Network.kind(), "The network.").at(0).required().from_pipe(Pipe::Either),
        Param::new(
            "Bandwidth",
            Kind::Rate,
            "The bandwidth of each port. A change also applies to copies in progress.",
        ),
        Param::new(
            "Subnet",
            Kind::Text,
            "The subnet, such as 10.0.7.0/24. The network's adapters get addresses in this subnet.",
        ),
        NEW_NAME,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nSet-LabNetwork Heartbeat -Bandwidth 10Gbps\n(Get-LabNetwork Heartbeat).Bandwidth",
        output: "10 Gbps",
    }],
    run: Run::Now(set_network),
    ..LAB_CMDLET
};

fn set_network(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let network = find::network(run.world(), &run.word("Name"))?;
    let edits = [
        run.text("Subnet").map(|subnet| HardwareEdit::Subnet(network, subnet.into())),
        rate(run, "Bandwidth").map(|rate| HardwareEdit::Bandwidth(network, rate)),
        run.text("NewName").map(|name| HardwareEdit::RenameNetwork(network, name.into())),
    ];
    edit_part(run, edits.into_iter().flatten().map(Into::into).collect())
}

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-LabNetwork",
    synopsis: "Removes a network or a Fibre Channel fabric that nothing is plugged into.",
    signature: &[Param::new("Name", Kind::List(&Names::Network.kind()), "The networks.")
        .at(0)
        .required()
        .from_pipe(Pipe::Either)],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "New-LabNetwork Spare -Subnet 10.0.9.0/24 | Out-Null\nRemove-LabNetwork Spare",
        output: "",
    }],
    run: Run::Now(|run| {
        submit_for_each(run, "Name", find::network, |it| HardwareEdit::RemoveNetwork(it).into())
    }),
    ..LAB_CMDLET
};

pub(super) const ENABLE: Cmdlet = Cmdlet {
    name: "Enable-LabNetwork",
    synopsis: "Restores a network that is down or partitioned.",
    signature: &[Param::new("Name", Kind::List(&Names::Network.kind()), "The networks.")
        .at(0)
        .required()
        .from_pipe(Pipe::Either)],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "New-LabNetwork Public -Subnet 10.0.1.0/24 | Out-Null\nDisable-LabNetwork Public\nEnable-LabNetwork Public",
        output: "",
    }],
    run: Run::Now(|run| submit_for_each(run, "Name", find::network, Command::MendNetwork)),
    ..LAB_CMDLET
};

pub(super) const DISABLE: Cmdlet = Cmdlet {
    name: "Disable-LabNetwork",
    synopsis: "Takes a network down, or partitions it between two groups of hosts.",
    signature: &[
        Param::new("Name", Names::Network.kind(), "The network.").at(0).required(),
        Param::new(
            "Between",
            Kind::List(&Names::Host.kind()),
            "The hosts on one side of the partition. Hosts on neither side are unaffected.",
        ),
        Param::new("And", Kind::List(&Names::Host.kind()), "The hosts on the other side of the partition."),
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 3 -Witness None -Era 2019 -Seed 1\nforeach ($network in 'Heartbeat', 'Public') { Disable-LabNetwork $network -Between N1 -And 'N2', 'N3' }\nWait-Lab 1m\nGet-LabClusterTruth | Format-Table Name, ClusterService, Quorate, Members",
        output: "Name ClusterService Quorate Members\n---- -------------- ------- -------\nN1   Stopped          False {}\nN2   Up                True {N2, N3}\nN3   Up                True {N2, N3}",
    }],
    run: Run::Now(disable_network),
    ..LAB_CMDLET
};

fn disable_network(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.word("Name");
    let network = find::network(run.world(), &name)?;
    let between = match (run.names("Between")?, run.names("And")?) {
        (these, those) if these.is_empty() && those.is_empty() => None,
        (these, those) if these.is_empty() || those.is_empty() => {
            let message = "To partition a network, you must specify both groups of hosts.";
            return Err(ErrorRecord::mistake(Category::InvalidArgument, "OneSideMissing", message)
                .hint("Specify -Between and -And, or neither to take down the whole network."));
        }
        (these, those) => Some((find::hosts(run.world(), &these)?, find::hosts(run.world(), &those)?)),
    };
    run.carry_out(&name, Command::CutNetwork { network, between }).map(drop)
}
