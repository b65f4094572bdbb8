//! Pings over the simulated networks; nothing leaves the lab. The management station is on every network.
//!
//! Every echo takes simulated time, so that a loop that waits for a machine comes to its end.

use lab_world::converged::STANDARD_FRAME;
use lab_world::state::Power;

use super::arguments::not_modelled;
use super::pinged_device::Device;
use crate::cmdlet::computer_names::{Address, LOOPBACK, computer, is_local, look_up};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::network_holding;
use crate::host::STATION;

const COUNT: Param =
    Param::new("Count", Kind::IntIn(1, 10_000), "The number of echo requests. The default is 4.");
const SIZE: Param = Param::new(
    "BufferSize",
    Kind::IntIn(0, 65_500),
    "The size of each echo request, in bytes. The default is 32.",
);
pub(super) const ISCSI_PORT: u32 = 3_260;
pub(super) const SMB_PORT: u32 = 445;
const USUAL_SIZE: u32 = 32;
/// The headers of Ethernet, IP and ICMP.
const HEADERS: u32 = 42;
const TARGETS: Param = Param::new(
    "ComputerName",
    Kind::List(&Names::Computer.kind()),
    "Computers or clusters, by name or address.",
)
.at(0)
.required()
.alias(&["TargetName", "Destination", "IPAddress", "RemoteAddress", "CN"])
.from_pipe(Pipe::Either);

pub(super) const TEST: Cmdlet = Cmdlet {
    name: "Test-Connection",
    synopsis: "Pings computers or clusters in the lab. Each echo takes a second.",
    signature: &[
        TARGETS,
        COUNT,
        Param::new("Quiet", Kind::Switch, "Returns only whether any reply was received."),
        Param::new(
            "Source",
            Names::Host.kind(),
            "The computer that sends the requests. The default is the current computer.",
        )
        .list_in_windows(),
        Param::new("Delay", Kind::IntIn(1, 60), "The seconds between echo requests."),
        SIZE,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\nStop-LabHost N2 -TurnOff\nTest-Connection N1, N2 -Count 1 -Quiet",
        output: "True\nFalse",
    }],
    run: Run::Needs(&[Need::NoRetries, Need::NamesAsGiven], &Run::Waits(|run| Box::pin(test(run)))),
    ..WINDOWS_CMDLET
};

pub(super) const TEST_PORT: Cmdlet = Cmdlet {
    name: "Test-NetConnection",
    aliases: &["tnc"],
    synopsis: "Tests whether a computer in the lab responds, and whether it listens on a port such as 3260 (iSCSI), 3343 (cluster) or 6600 (live migration).",
    signature: &[
        TARGETS.single_in_windows(),
        Param::new("CommonTCPPort", Kind::Choice(&["SMB", "WINRM", "RDP", "HTTP"]), "A port by its name.")
            .at(1),
        Param::new("Port", Kind::IntIn(1, 65_535), "A TCP port.")
            .not_with(&["CommonTCPPort"])
            .alias(&["RemotePort"]),
        Param::new(
            "InformationLevel",
            Kind::Choice(&["Quiet", "Detailed"]),
            "Quiet returns only True or False.",
        ),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\n(Test-NetConnection N2 -Port 3343).TcpTestSucceeded",
        output: "True",
    }],
    run: Run::Needs(&[Need::NamesAsGiven], &Run::Waits(|run| Box::pin(test_port(run)))),
    ..WINDOWS_CMDLET
};

pub(super) const PING: Cmdlet = Cmdlet {
    name: "ping.exe",
    aliases: &["ping"],
    synopsis: "Pings a computer or cluster in the lab, and returns the replies as text.",
    signature: &[
        Param::new("Target", Names::Host.kind(), "A name or an address.").at(0).required(),
        COUNT.alias(&["n"]),
        SIZE.alias(&["l"]),
        Param::new(
            "DontFragment",
            Kind::Switch,
            "Sends each echo request as one frame. Use it with -l 8972 to test jumbo frames.",
        )
        .alias(&["f"]),
    ],
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2016 -Seed 1\nping CLUSTER1 -n 1",
        output: "Pinging CLUSTER1 with 32 bytes of data:\nReply from 10.0.1.100: bytes=32 time<1ms TTL=128\n    Packets: Sent = 1, Received = 1, Lost = 0 (0% loss)",
    }],
    run: Run::Needs(&[Need::NamesAsGiven], &Run::Waits(|run| Box::pin(ping(run)))),
    ..PROGRAM
};

impl Address {
    /// The round-trip time in milliseconds, if it answers.
    fn echo(&self, world: &World, from: Option<HostId>, size: u32) -> Option<u64> {
        // A host that is shutting down still uses its networks to hand its roles over.
        let is_up = |host: &HostId| matches!(world.hosts[*host].power, Power::On | Power::ShuttingDown);
        let to = self.host.filter(|host| is_up(host) && !world.is_paused(*host))?;
        let is_open = from == Some(to) || {
            let target = self.adapter(world)?;
            match from {
                Some(from) => world
                    .nic_on(from, self.network)
                    .is_some_and(|own| world.talk(own, target) && frames_fit(world, &[own, target], size)),
                None => world.gets_through(target) && frames_fit(world, &[target], size),
            }
        };
        is_open.then(|| (world.networks[self.network].latency * 2).as_millis())
    }

    /// Two adapters in one subnet may be in different VLANs, or on different members.
    fn adapter(&self, world: &World) -> Option<NicId> {
        let own = world
            .nics
            .ids_of(self.host?)
            .find(|it| world.is_converged() && world.nics[*it].address.is(&self.address));
        own.or_else(|| world.nic_on(self.host?, self.network)).filter(|it| world.nics[*it].enabled)
    }
}

/// Each end cuts an echo to its own frames, and a hop drops a frame that is too large for it (facts: networks A7).
pub(super) fn frames_fit(world: &World, ends: &[NicId], size: u32) -> bool {
    let largest = ends.iter().map(|it| world.frame_of(*it).min(size + HEADERS)).max();
    let mut hops = ends.iter().flat_map(|it| [Some(*it), world.uplink(*it)]).flatten();
    hops.all(|it| Some(world.frame_of(it)) >= largest)
}

fn echo_size(run: &Invocation<'_>) -> u32 {
    run.count(SIZE.name).unwrap_or(USUAL_SIZE)
}

/// True if `-f` keeps an echo from leaving the sender.
fn is_too_large(run: &Invocation<'_>, name: &str) -> bool {
    let (world, from) = (run.world(), run.entered());
    let of_computer = || look_up(world, from, name).filter(|it| it.host != from).map(|it| it.network);
    let target = Device::find(world, from, name)
        .and_then(|it| it.network)
        .or_else(of_computer)
        .filter(|_| run.flag("DontFragment"));
    let frame = |network| {
        from.and_then(|it| world.nic_on(it, network)).map_or(STANDARD_FRAME, |it| world.frame_of(it))
    };
    target.map(frame).is_some_and(|frame| echo_size(run) + HEADERS > frame)
}

/// Resolves a name or address. Returns `None` if the lab does not know it.
fn resolve(world: &World, from: Option<HostId>, given: &str) -> Result<Option<Address>, ErrorRecord> {
    from.map_or(Ok(()), |host| check_reachable(world, host))?;
    let (name, found) = (world.short_name(given), look_up(world, from, given));
    let is_other = is_local(name)
        || find::vm(world, name).is_ok()
        || find::array(world, name).is_ok()
        || find::service(world, name).is_some();
    if found.is_none() && find::host(world, name).is_err() && is_other {
        return Err(not_modelled(
            format!("The lab cannot ping {name}."),
            "Only hosts, guests with Windows, iSCSI arrays, clusters and roles with an address respond. Get-LabAvailability shows whether a role was reachable.",
        ));
    }
    Ok(found)
}

/// No reply from beyond the lab's domain and subnets says nothing about a real network.
pub(super) fn report_if_outside(run: &mut Invocation<'_>, given: &str) {
    let is_outside = match given.parse() {
        _ if is_local(given) || look_up(run.world(), run.entered(), given).is_some() => false,
        _ if Device::find(run.world(), run.entered(), given).is_some() => false,
        Ok(address) => network_holding(run.world(), address).is_none(),
        Err(_) => run.world().short_name(given).contains('.'),
    };
    if is_outside {
        run.gap(
            format!("The lab has no network that leads to {given}."),
            "The address does not respond in the lab.",
        );
    }
}

/// The address and the milliseconds of each echo that came back.
async fn echoes(
    run: &mut Invocation<'_>,
    from: Option<HostId>,
    name: &str,
    delay: u32,
) -> Result<Vec<Option<(String, u64)>>, ErrorRecord> {
    report_if_outside(run, name);
    let mut all = Vec::new();
    for _ in 0..run.count("Count").unwrap_or(4) {
        all.push(if is_local(name) {
            from.map_or(Ok(()), |host| check_reachable(run.world(), host))?;
            Some((LOOPBACK.to_owned(), 0))
        } else if let Some(device) = Device::find(run.world(), from, name) {
            from.map_or(Ok(()), |host| check_reachable(run.world(), host))?;
            device.echo(run.world(), from, echo_size(run)).map(|millis| (device.address, millis))
        } else {
            let target = resolve(run.world(), from, name)?;
            target
                .and_then(|it| it.echo(run.world(), from, echo_size(run)).map(|millis| (it.address, millis)))
        });
        run.wait_until(SimDuration::from_secs(delay.into()), |_| false).await?;
    }
    Ok(all)
}

fn no_reply(name: &str) -> ErrorRecord {
    ErrorRecord::refusal(
        Category::InvalidOperation,
        "TestConnectionException",
        format!("Testing connection to computer '{name}' failed."),
    )
    .hint("The computer is off, disconnected, or not in the lab.")
}

async fn test(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let from = run
        .text("Source")
        .map(|name| computer(run.world(), run.entered(), name))
        .transpose()?
        .or(run.entered());
    let source = from.map_or_else(|| STATION.to_owned(), |host| host_name(run, host));
    for name in run.texts("ComputerName") {
        let all = echoes(run, from, &name, run.count("Delay").unwrap_or(1)).await?;
        if run.flag("Quiet") {
            run.emit(all.iter().any(Option::is_some));
            continue;
        }
        if all.contains(&None) {
            run.write_error(no_reply(&name));
        }
        for (address, millis) in all.into_iter().flatten() {
            let reply = Object::new("Win32_PingStatus")
                .with("Source", source.as_str())
                .with("Address", name.as_str())
                .with("IPV4Address", ip(&address));
            run.emit(
                reply
                    .with("BufferSize", echo_size(run))
                    .with("ResponseTime", millis)
                    .with("StatusCode", 0_u32),
            );
        }
    }
    Ok(())
}

fn ip(address: &str) -> Object {
    Object::new("PingAddress").with("Name", address).with("IPAddressToString", address)
}

async fn ping(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.word("Target");
    let (size, is_too_large) = (echo_size(run), is_too_large(run, &name));
    let mut all = echoes(run, run.entered(), &name, 1).await?;
    if is_too_large {
        all.fill(None);
    }
    let (sent, back) = (all.len(), all.iter().flatten().count());
    run.emit(format!("Pinging {name} with {size} bytes of data:"));
    for echo in all {
        run.emit(match echo {
            Some((address, 0)) => format!("Reply from {address}: bytes={size} time<1ms TTL=128"),
            Some((address, millis)) => format!("Reply from {address}: bytes={size} time={millis}ms TTL=128"),
            None if is_too_large => "Packet needs to be fragmented but DF set.".to_owned(),
            None => "Request timed out.".to_owned(),
        });
    }
    run.set_exit_code(i64::from(back == 0));
    let lost = sent - back;
    run.emit(format!(
        "    Packets: Sent = {sent}, Received = {back}, Lost = {lost} ({}% loss)",
        lost * 100 / sent
    ));
    Ok(())
}

async fn test_port(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let common = [("SMB", 445), ("WINRM", 5_985), ("RDP", 3_389), ("HTTP", 80)]
        .into_iter()
        .find(|(name, _)| run.text("CommonTCPPort") == Some(name));
    let port = run.count("Port").or(common.map(|(_, port)| port));
    for name in run.texts("ComputerName") {
        report_if_outside(run, &name);
        let result = Value::from(probe(run.world(), run.entered(), &name, port)?);
        let succeeded = result.member(if port.is_some() { "TcpTestSucceeded" } else { "PingSucceeded" });
        if !succeeded.is_true() {
            run.warn(port.map_or_else(
                || format!("Ping to {name} failed"),
                |port| format!("TCP connect to ({name} : {port}) failed"),
            ));
        }
        run.emit(if run.text("InformationLevel") == Some("Quiet") { succeeded } else { result });
        run.wait_until(SimDuration::from_secs(1), |_| false).await?;
    }
    Ok(())
}

fn probe(world: &World, from: Option<HostId>, name: &str, port: Option<u32>) -> Result<Object, ErrorRecord> {
    let (target, answers, is_open) = if let Some(device) = Device::find(world, from, name) {
        from.map_or(Ok(()), |host| check_reachable(world, host))?;
        let answers = device.echo(world, from, USUAL_SIZE).is_some();
        let is_open = port.filter(|_| answers).map_or(Ok(false), |port| device.is_listening(world, port))?;
        (Some((device.address, device.network)), answers, is_open)
    } else {
        let target = resolve(world, from, name)?;
        let reached = target.as_ref().filter(|it| it.echo(world, from, USUAL_SIZE).is_some());
        let is_open = match (reached, port) {
            (Some(Address { host: Some(host), network, .. }), Some(port)) => {
                world.hosts[*host].power == Power::On && is_listening(world, *host, *network, port)?
            }
            _ => false,
        };
        let answers = reached.is_some();
        (target.map(|it| (it.address, Some(it.network))), answers, is_open)
    };
    let nic = from
        .zip(target.as_ref())
        .and_then(|(from, it)| world.nic_on(from, it.1?))
        .map(|nic| &world.nics[nic]);
    Ok(Object::new("TestNetConnectionResult")
        .with("ComputerName", name)
        .with("RemoteAddress", target.as_ref().map(|it| ip(&it.0)))
        .with("RemotePort", port.unwrap_or(0))
        .with("InterfaceAlias", nic.map(|nic| nic.name.as_str()))
        .with("SourceAddress", nic.map(|nic| nic.address.as_str()))
        .with("PingSucceeded", answers)
        .with("TcpTestSucceeded", is_open))
}

fn is_listening(world: &World, host: HostId, network: NetworkId, port: u32) -> Result<bool, ErrorRecord> {
    let machine = &world.hosts[host];
    Ok(match port {
        135 | 3_389 | 5_985 => machine.remote,
        SMB_PORT => world.nic_on(host, network).is_some_and(|nic| world.nics[nic].sharing),
        ISCSI_PORT => world.arrays.iter().any(|(id, it)| world.server_of(id) == Some(host) && it.serves()),
        3_343 => machine.service().is_some() && !world.blocks_cluster_port(host),
        6_600 => machine.migration_port && machine.features.contains(&Feature::HyperV),
        _ => {
            return Err(not_modelled(
                format!("The lab does not model port {port}."),
                "It models ports 135, 445, 3260, 3343, 3389, 5985 and 6600.",
            ));
        }
    })
}
