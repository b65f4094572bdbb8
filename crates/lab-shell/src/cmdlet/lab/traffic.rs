//! Test traffic, and the list of all that is being sent.

use lab_world::converged::{Endpoint, NetworkEdit, Stream};
use lab_world::sites::Subject;
use lab_world::state::MigrationState;
use lab_world::traffic::{Direction, Sender};

use super::common::rate;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::emit_named;
use crate::cmdlet::windows::hyper_v::networks::host_adapter::name;

const NAMES: Param = Param::new("Name", Kind::List(&Kind::Text), "The traffic. Wildcards are allowed.")
    .at(0)
    .from_pipe(Pipe::Either);
const NAME: Param = Param::new("Name", Kind::Text, "The name.").at(0).required();
const FROM: Param =
    Param::new("From", Kind::Text, "The sending host or VM. The default is external clients.");
const TO: Param = Param::new("To", Kind::Text, "The receiving host or VM. The default is external clients.");
const ADAPTER: &str =
    "The adapter, by its name in Hyper-V or in Windows. The default is the first suitable one.";
const FROM_ADAPTER: Param = Param::new("FromAdapter", Names::Nic.kind(), ADAPTER).only_with("From");
const TO_ADAPTER: Param = Param::new("ToAdapter", Names::Nic.kind(), ADAPTER).only_with("To");
const CONNECTIONS: Param =
    Param::new("Connections", Kind::IntIn(1, 16), "The number of TCP connections. The default is 1.");
const RATE: Param = Param::new(
    "Rate",
    Kind::Rate,
    "The combined rate that the connections request. By default, they use all available bandwidth.",
);

pub(super) const START: Cmdlet = Cmdlet {
    name: "Start-LabTraffic",
    synopsis: "Sends test traffic until you stop it, to show the effect of teams, weights and limits.",
    signature: &[NAME, FROM, FROM_ADAPTER, TO, TO_ADAPTER, CONNECTIONS, RATE],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d -Nodes 2\nEnter-PSSession N1\nStart-LabTraffic Test -From N1 -To N2 -Rate 5Gbps\n(Get-LabTraffic Test).Gbps",
        output: "5",
    }],
    run: Run::Now(start_traffic),
    ..LAB_CMDLET
};

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-LabTraffic",
    synopsis: "Lists the current traffic and its rates: test traffic, migrations, VM disk I/O and repairs.",
    signature: &[NAMES],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset s2d -Nodes 2\nEnter-PSSession N1\nStart-LabTraffic Test -From N1 -FromAdapter SMB2 -To N2\n(Get-LabTraffic Test).Ports",
        output: "N1/NIC2\nN2/NIC2",
    }],
    run: Run::Now(list_traffic),
    ..LAB_CMDLET
};

pub(super) const STOP: Cmdlet = Cmdlet {
    name: "Stop-LabTraffic",
    synopsis: "Ends test traffic.",
    signature: &[NAMES.required()],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset s2d -Nodes 2\nEnter-PSSession N1\nStart-LabTraffic Test -From N1\nStop-LabTraffic Test\n@(Get-LabTraffic 'Test*').Count",
        output: "0",
    }],
    run: Run::Now(stop_traffic),
    ..LAB_CMDLET
};

/// Rounded to two places.
pub(super) fn gbps(bits: u64) -> f64 {
    (bits as f64 / 1e7).round() / 100.0
}

/// The adapters of a host or VM, once for each of their names.
fn adapters_of(world: &World, machine: &str) -> Result<Vec<(Endpoint, Name)>, ErrorRecord> {
    let hosts = world.hosts.iter().map(|(id, it)| (Ok(id), it.name.clone()));
    let all = hosts.chain(world.vms.iter().map(|(id, it)| (Err(id), it.name.clone())));
    Ok(match find::pick("host or VM", machine, all, "New-LabHost creates a host.")? {
        Ok(host) => {
            let is_usable = |id: &NicId| {
                world.nics[*id].has_address() && world.networks[world.nics[*id].network].fabric.is_none()
            };
            let own = || world.nics.ids_of(host).filter(is_usable);
            let in_windows = own().map(|id| (Endpoint::Adapter(id), world.nics[id].name.clone()));
            let on_switches = own().filter(|id| world.switch_with(*id).is_some());
            in_windows.chain(on_switches.map(|id| (Endpoint::Adapter(id), name(world, id).into()))).collect()
        }
        Err(vm) => {
            world.vm_adapters(vm).into_iter().map(|it| (Endpoint::Vm(vm, it.name.clone()), it.name)).collect()
        }
    })
}

/// What one end may be: at least one adapter, or the clients.
fn candidate_endpoints(
    run: &Invocation<'_>,
    machine: &str,
    adapter: &str,
) -> Result<Vec<Option<Endpoint>>, ErrorRecord> {
    let Some(machine) = run.text(machine) else { return Ok(vec![None]) };
    let all = adapters_of(run.world(), machine)?;
    if all.is_empty() {
        let error = ErrorRecord::refusal(
            crate::error::Category::ObjectNotFound,
            "NoAdapter",
            format!("{machine} has no adapter with an address."),
        );
        return Err(error.hint("Add one with Add-LabNic or Add-VMNetworkAdapter."));
    }
    let Some(name) = run.text(adapter) else { return Ok(all.into_iter().map(|it| Some(it.0)).collect()) };
    let what = format!("adapter of {machine} with an address");
    Ok(vec![Some(find::pick(&what, name, all.iter().map(|(end, name)| (end, name.clone())), "")?.clone())])
}

fn belong_together(world: &World, from: Option<&Endpoint>, to: Option<&Endpoint>) -> bool {
    let lan = |end| world.member_under(end).map(|it| world.lan_of(world.nics[it].network));
    match from.zip(to) {
        Some((Endpoint::Adapter(from), Endpoint::Adapter(to))) => {
            world.nics[*from].network == world.nics[*to].network
        }
        Some((from, to)) => lan(from) == lan(to) && world.vlan_of(from) == world.vlan_of(to),
        None => true,
    }
}

fn start_traffic(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (sources, targets) = (
        candidate_endpoints(run, FROM.name, FROM_ADAPTER.name)?,
        candidate_endpoints(run, TO.name, TO_ADAPTER.name)?,
    );
    let mut pairs = sources.iter().flat_map(|from| targets.iter().map(move |to| (from, to)));
    let fitting = pairs.find(|(from, to)| belong_together(run.world(), from.as_ref(), to.as_ref()));
    let ((from, to), name) = (fitting.unwrap_or((&sources[0], &targets[0])), run.word(NAME.name));
    let stream = Stream {
        name: name.as_str().into(),
        from: from.clone(),
        to: to.clone(),
        connections: run.count(CONNECTIONS.name).unwrap_or(1),
        rate: rate(run, RATE.name),
    };
    run.carry_out(&name, NetworkEdit::StartStream(stream).into()).map(drop)
}

fn stop_traffic(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let all: Vec<_> = run.world().streams().iter().map(|it| (it.name.clone(), it.name.clone())).collect();
    for name in select_by_name(run, NAMES.name, "test traffic", &all)? {
        run.carry_out(name.as_str(), NetworkEdit::StopStream(name.clone()).into())?;
    }
    Ok(())
}

/// Test traffic and migrations are listed even if nothing gets through.
fn list_traffic(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (world, traffic) = (run.world(), run.world().traffic());
    let streams = (0..world.streams().len() as u32).map(Sender::Stream);
    let migrations = world
        .migrations
        .iter()
        .filter(|it| it.1.state == MigrationState::Running)
        .map(|it| Sender::Migration(it.0));
    let of_vms = world.vms.ids().flat_map(|vm| [Sender::Transfer(vm), Sender::Load(vm)]);
    let copies = world
        .replication()
        .into_iter()
        .flat_map(|it| it.transfers())
        .map(|it| Sender::Replication(it.subject));
    let storage = of_vms
        .chain(world.hosts.ids().map(Sender::Repair))
        .chain(copies)
        .filter(|it| traffic.rate_of(*it).0 > 0);
    let measured = |sender| {
        let (out, mut into) =
            (traffic.ports_of(sender, Direction::Out), traffic.ports_of(sender, Direction::In));
        into.retain(|it| !out.contains(it));
        let ports = out
            .into_iter()
            .chain(into)
            .map(|id| format!("{}/{}", world.host_name(world.nics[id].host), world.nics[id].name));
        traffic_object(world, sender)
            .with("Gbps", gbps(traffic.rate_of(sender).0))
            .with("Ports", Vec::from_iter(ports))
    };
    let all = streams.chain(migrations).chain(storage).map(measured).collect();
    emit_named(run, NAMES.name, "traffic", all)
}

const TRAFFIC_VIEW: View = table(
    "LabTraffic",
    "traffic",
    &[same("Name"), same("Kind"), same("From"), same("To"), same("Gbps"), same("Ports")],
);

fn traffic_object(world: &World, sender: Sender) -> Object {
    let of_disk = |vm, kind| {
        (world.vms[vm].name.clone(), kind, world.host_name(world.vm_place(vm)), Name::from("Storage"))
    };
    let (name, kind, from, to) = match sender {
        Sender::Stream(place) => {
            let it = &world.streams()[place as usize];
            (
                it.name.clone(),
                "Test",
                endpoint_owner_name(world, it.from.as_ref()),
                endpoint_owner_name(world, it.to.as_ref()),
            )
        }
        Sender::Migration(id) => {
            let it = &world.migrations[id];
            (world.vms[it.vm].name.clone(), "Migration", world.host_name(it.from), world.host_name(it.to))
        }
        Sender::Transfer(vm) => of_disk(vm, "Transfer"),
        Sender::Load(vm) => of_disk(vm, "Disk"),
        Sender::Replication(subject) => {
            let name = match subject {
                Subject::Vm(vm) => world.vms[vm].name.clone(),
                Subject::Volume(lun) => world.lun_name(lun),
            };
            let transfer = world
                .replication()
                .into_iter()
                .flat_map(|it| it.transfers())
                .find(|it| it.subject == subject);
            let [from, to] = [transfer.map(|it| it.from), transfer.map(|it| it.to)]
                .map(|it| it.map_or("?".into(), |it| world.host_name(it)));
            (name, "Replication", from, to)
        }
        Sender::Repair(host) => (world.host_name(host), "Repair", "Storage".into(), world.host_name(host)),
    };
    Object::of(&TRAFFIC_VIEW)
        .with("Name", name.as_str())
        .with("Kind", kind)
        .with("From", from.as_str())
        .with("To", to.as_str())
}

fn endpoint_owner_name(world: &World, end: Option<&Endpoint>) -> Name {
    match end {
        None => "Clients".into(),
        Some(end) if !world.has_endpoint(end) => "(removed)".into(),
        Some(Endpoint::Adapter(nic)) => world.host_name(world.nics[*nic].host),
        Some(Endpoint::Vm(vm, _)) => world.vms[*vm].name.clone(),
    }
}
