//! The events of the cloud. Ids and names of states are CloudStack's (facts: cloudstack §4); the wording is ours.

use lab_cloud::{Finding, ServerEvent, instance_id, internal_name};
use lab_units::{HostId, Name};
use lab_world::World;
use lab_world::cloud::{CloudEvent, Subject};

use super::Description;
use crate::text::clock;

const REPORTS: &str =
    "Each host reports the power state of its VMs once a minute, and the database follows these reports.";

/// The port on which the agent listens (S4-38).
const AGENT_PORT: u32 = 8250;

pub fn subject(event: &CloudEvent) -> Option<Subject> {
    Some(match event {
        CloudEvent::Wrong(subject) | CloudEvent::Right(subject, _) => *subject,
        CloudEvent::Refused(at, _)
        | CloudEvent::NotHere(at, _)
        | CloudEvent::Log(
            ServerEvent::PowerReport(at, ..)
            | ServerEvent::Missing(at, _)
            | ServerEvent::OutOfBand(at, ..)
            | ServerEvent::Transition(at, ..)
            | ServerEvent::LeftAlone(at)
            | ServerEvent::Restarts(at)
            | ServerEvent::DiskOpen(at),
        ) => Subject::Instance(*at),
        CloudEvent::Agent(host, _)
        | CloudEvent::Log(
            ServerEvent::NotClustered(host)
            | ServerEvent::Host(host, _)
            | ServerEvent::NoRoute(host)
            | ServerEvent::Investigated(host, _),
        ) => Subject::Host(*host),
        CloudEvent::Server(_) | CloudEvent::Log(ServerEvent::Added(..) | ServerEvent::Configured(..)) => {
            return None;
        }
    })
}

/// The name that the cloud shows.
pub fn name_of(world: &World, subject: Subject) -> Name {
    match subject {
        Subject::Host(host) => world.host_name(host),
        Subject::Instance(at) => world
            .cloud
            .as_ref()
            .and_then(|it| it.server.instances.get(at as usize))
            .map_or_else(|| internal_name(at), |it| it.name.clone()),
    }
}

/// The number of a host in the server's log.
pub fn host_id(world: &World, host: HostId) -> usize {
    world
        .cloud
        .as_ref()
        .and_then(|it| it.server.hosts.iter().position(|it| it.machine == host))
        .map_or(0, |at| at + 1)
}

/// A description with the event's subject in the field `of`.
fn with_subject<'a>(world: &'a World, event: &CloudEvent, name: &'static str) -> Description<'a> {
    let description = Description::new(world, name).by(&"cloud");
    match subject(event) {
        Some(subject) => description.field("of", &name_of(world, subject)),
        None => description,
    }
}

pub(super) fn describe<'a>(world: &'a World, event: &CloudEvent) -> Description<'a> {
    let new = |name| with_subject(world, event, name);
    match event {
        CloudEvent::Server(true) => new("ServerStarted").text("The management server started."),
        CloudEvent::Server(false) => new("ServerStopped").text("The management server stopped."),
        CloudEvent::Agent(_, true) => new("AgentStarted").text("The agent on {of} started."),
        CloudEvent::Agent(_, false) => new("AgentHung").text("The agent on {of} hangs."),
        CloudEvent::Refused(_, refusal) => new("AgentRefused")
            .detail("refusal", &refusal.to_string())
            .text("The job for {of} was refused: {refusal}"),
        CloudEvent::NotHere(_, host) => new("NotOnHost")
            .detail("host", host)
            .text("The job for {of} went to {host}, but the VM no longer runs there."),
        CloudEvent::Wrong(_) => new("CloudWrong")
            .text("The management server lost track of {of}. It knows only what the hosts report.")
            .rule("facts: cloudstack §5", REPORTS),
        CloudEvent::Right(_, since) => new("CloudCorrected")
            .field("since", &since.to_string())
            .detail("clock", &clock(*since))
            .text("The management server's record of {of} was wrong from {clock} until now."),
        CloudEvent::Log(event) => server_event(world, event, new),
    }
}

fn server_event<'a>(
    world: &'a World,
    event: &ServerEvent,
    new: impl Fn(&'static str) -> Description<'a>,
) -> Description<'a> {
    let id = |host: &HostId| host_id(world, *host);
    match event {
        ServerEvent::Added(kind, name) => new("CloudPartAdded")
            .field("name", name)
            .verbatim(&format!("The {kind} {name} was added to the cloud.")),
        ServerEvent::Configured(setting, value) => new("CloudConfigured")
            .field(setting.name(), &setting.text(*value))
            .verbatim(&format!("{} is now {}.", setting.name(), setting.text(*value))),
        ServerEvent::NotClustered(_) => {
            new("NotClustered").text("{of} is in no failover cluster, so its instances get no HA.")
        }
        ServerEvent::Host(host, state) => new("HostState")
            .field("state", &format!("{state:?}"))
            .detail("id", &id(host))
            .text("Host {id} ({of}) is {state}."),
        ServerEvent::NoRoute(host) => {
            let nic = world.cloud.as_ref().and_then(|cloud| world.nic_on(*host, cloud.network));
            let address = nic.map_or_else(|| world.host_name(*host), |nic| world.nics[nic].address.clone());
            new("NoRouteToHost")
                .verbatim(&format!("NoRouteToHostException for https://{address}:{AGENT_PORT}."))
        }
        ServerEvent::Investigated(_, finding) => new("Investigated")
            .field("found", &format!("{finding:?}"))
            .text(match finding {
                Finding::Alive => {
                    "{of} is not responding. Its heartbeat file is less than 3 minutes old, so the host is considered alive."
                }
                Finding::Dead => {
                    "{of} is not responding. Its heartbeat file is more than 3 minutes old, so the host is considered dead."
                }
                Finding::Skipped => {
                    "{of} is not responding. The server does not investigate, because vm.ha.enabled is false."
                }
                Finding::Unclear => {
                    "{of} is not responding, and no other host can read its heartbeat file."
                }
            })
            .rule(
                "facts: cloudstack §10",
                "When a host has not responded for 150 seconds, another host reads the first host's heartbeat file.",
            ),
        ServerEvent::PowerReport(at, host, is_on) => new("PowerReport")
            .field("on", is_on)
            .detail("host", &id(host))
            .detail("state", &if *is_on { "PowerOn" } else { "PowerOff" })
            .detail("id", &instance_id(*at).to_string())
            .text("Host {host} reports {state} for VM {id} ({of}). The report is stored.")
            .rule("facts: cloudstack §5", REPORTS),
        ServerEvent::Missing(at, host) => new("PowerReportMissing")
            .detail("host", &id(host))
            .detail("id", &instance_id(*at).to_string())
            .text("VM {id} ({of}) is missing from the reports of host {host}: PowerReportMissing.")
            .rule("facts: cloudstack §5", REPORTS),
        ServerEvent::OutOfBand(_, from, to) => new("OutOfBandMove")
            .field("to", to)
            .detail("old", &id(from))
            .detail("new", &id(to))
            .text("{of} has moved out of band from host {old} to host {new}."),
        ServerEvent::Transition(_, (from, before), (to, host), event) => new("InstanceState")
            .field("state", &format!("{to:?}"))
            .detail("former", &format!("{from:?}"))
            .detail("event", &event.to_string())
            .detail("host", &id(host))
            .detail("before", &id(before))
            .text("{of} changes from {former} to {state} on {event} (host {host}, previously {before})."),
        ServerEvent::LeftAlone(_) => new("NotRestarted")
            .text("The server does not restart {of}: on Hyper-V only a failover cluster does that.")
            .rule("facts: cloudstack §6", "On Hyper-V, CloudStack leaves restarts to the failover cluster."),
        ServerEvent::Restarts(_) => new("HaRestart").text("The server tries to restart {of} itself."),
        ServerEvent::DiskOpen(_) => {
            new("DiskInUse").text("{of} is not started: its disk is in use, so it still runs somewhere.")
        }
    }
}
