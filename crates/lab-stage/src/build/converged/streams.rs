//! Traffic that belongs to no VM's users or disks: the copies of storage jobs, and test traffic.

use lab_view::mark::Mark;
use lab_view::object::ObjectRef;
use lab_world::converged::{self, Endpoint};
use lab_world::traffic::{Direction, Sender};

use super::crossings::{Tracer, at_host, over, under};
use crate::build::flows::{MAX_ALIKE, vm_stop};
use crate::build::words::label;
use crate::scene::converged::{Converged, Crossing, End, Stream};
use crate::scene::spaces::Repair;
use crate::scene::{Layer, Scene, Stop};

pub(super) fn repairs(tracer: &Tracer<'_>, all: &Converged, scene: &Scene) -> Vec<Stream> {
    let world = tracer.lab.world;
    let stream = |repair: &Repair| {
        let ObjectRef::Network(network) = repair.label.object else { return None };
        all.lan_with(ObjectRef::Network(world.lan_of(network)))?;
        let [from, to] = [Direction::Out, Direction::In].map(|direction| {
            let hosts = world.hosts.ids().filter(|host| repair.to.contains(&ObjectRef::Host(*host)));
            let used: Vec<_> =
                hosts.flat_map(|host| tracer.traffic().ports_of(Sender::Repair(host), direction)).collect();
            world.nics.ids().filter(|nic| used.contains(nic)).map(|nic| at_host(world, nic)).collect()
        });
        Some(Stream { label: repair.label.clone(), is_repair: true, crossing: Crossing { from, to } })
    };
    scene.spaces.iter().flat_map(|spaces| &spaces.repairs).filter_map(stream).collect()
}

pub(super) fn tests(tracer: &Tracer<'_>) -> Vec<Stream> {
    let world = tracer.lab.world;
    let all = (0..).map(Sender::Stream).zip(world.streams()).filter(|_| tracer.lab.shows(Layer::Paths));
    let whole = all.filter(|(_, stream)| stream.ends().all(|end| world.has_endpoint(end)));
    whole.filter_map(|(sender, stream)| test_traffic_stream(tracer, sender, stream)).take(MAX_ALIKE).collect()
}

/// `None` if it never leaves its host.
fn test_traffic_stream(tracer: &Tracer<'_>, sender: Sender, stream: &converged::Stream) -> Option<Stream> {
    let (world, rate) = (tracer.lab.world, tracer.traffic().rate_of(sender).0);
    let side = |end: &Option<Endpoint>, direction| -> Vec<End> {
        let Some(end) = end else { return Vec::new() };
        let stop = match end {
            Endpoint::Vm(vm, _) => vm_stop(*vm, world.host_at(end)),
            Endpoint::Adapter(_) => Stop::Host(ObjectRef::Host(world.host_at(end))),
        };
        match rate {
            0 => Vec::from_iter(under(world, stop, end)),
            _ => tracer
                .traffic()
                .ports_of(sender, direction)
                .into_iter()
                .map(|nic| over(world, stop, nic))
                .collect(),
        }
    };
    let crossing = Crossing { from: side(&stream.from, Direction::Out), to: side(&stream.to, Direction::In) };
    let switch = crossing.from.first().or(crossing.to.first())?.switch;
    let (mark, state) =
        if rate == 0 { (Mark::Bad, "blocked".to_owned()) } else { (Mark::Ok, lab_text::rate(rate)) };
    let note = format!("Test traffic {}: {state}", stream.name);
    let label = label(switch, stream.name.as_str(), mark, &note, &["test traffic", &state]);
    Some(Stream { label, is_repair: false, crossing })
}
