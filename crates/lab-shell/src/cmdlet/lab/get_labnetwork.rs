//! `Get-LabNetwork`: the switches and fabrics.

use lab_units::NetworkId;
use lab_world::World;

use crate::bind::signature::{Kind, Param, Pipe};
use crate::cmdlet::windows::select_by_name;
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Run};
use crate::error::ErrorRecord;
use crate::lab::Names;
use crate::value::{Object, TimeSpan};

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Get-LabNetwork",
    aliases: &[],
    synopsis: "Lists the networks and Fibre Channel fabrics, with their subnets and bandwidths.",
    signature: &[Param::new(
        "Name",
        Kind::List(&Names::Network.kind()),
        "Only these; wildcards are allowed.",
    )
    .at(0)
    .from_pipe(Pipe::Either)],
    input: Input::Each,
    changes: false,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\n(Get-LabNetwork Public).Bandwidth",
        output: "1 Gbps",
    }],
    run: Run::Now(run),
};

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let physical = run.world().networks.iter().filter(|(_, it)| !it.is_virtual);
    let all: Vec<_> = physical.map(|(id, it)| (it.name.clone(), id)).collect();
    for network in select_by_name(run, "Name", "network", &all)? {
        run.emit(object(run.world(), network));
    }
    Ok(())
}

pub(super) fn object(world: &World, id: NetworkId) -> Object {
    let network = &world.networks[id];
    Object::new("LabNetwork")
        .with("Name", network.name.as_str())
        .with("Subnet", network.subnet.as_str())
        .with("Bandwidth", network.bandwidth.to_string())
        .with("Latency", TimeSpan::from_nanos(network.latency.as_nanos().cast_signed()))
        .with("LossPermille", network.loss_permille)
}
