//! The management server's database compared with the real state, and the server's log.

use lab_cloud::{Answer, ServerEvent, State};
use lab_kernel::{Log, Record, SimTime};
use lab_units::{HostId, Name};
use lab_world::cloud::{Cloud, CloudEvent, Gap, Subject};
use lab_world::{Event, World};

pub use crate::describe::cloud::{host_id, name_of};
use crate::events::{self, EventView};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Belief {
    /// The instance or host that is compared.
    pub subject: Subject,
    pub name: Name,
    /// The object's state in the server's database.
    pub believed: String,
    /// The object's real state.
    pub truth: String,
    /// Whether they agree; `None` if the server makes no claim.
    pub agrees: Option<bool>,
    /// When the server last got a report.
    pub reported: Option<SimTime>,
    /// The last span in which the server was wrong.
    pub gap: Option<Gap>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// DEBUG, INFO or WARN.
    pub level: &'static str,
    /// The Java class that writes it.
    pub class: &'static str,
    pub event: EventView,
}

/// Every instance, then every host.
pub fn beliefs(world: &World) -> Vec<Belief> {
    let Some(cloud) = &world.cloud else { return Vec::new() };
    Subject::all(&cloud.server).filter_map(|subject| believed_state(world, cloud, subject)).collect()
}

fn believed_state(world: &World, cloud: &Cloud, subject: Subject) -> Option<Belief> {
    let running = |host| format!("Running on {}", world.host_name(host));
    let (believed, truth, reported) = match subject {
        Subject::Instance(at) => {
            let instance = cloud.server.instance(at);
            let believed = if instance.state == State::Running {
                running(instance.host)
            } else {
                format!("{:?}", instance.state)
            };
            (
                believed,
                world.cloud_place(at).map_or_else(|| "Off".to_owned(), running),
                instance.reported.map(|(_, when)| when),
            )
        }
        Subject::Host(machine) => {
            let host = cloud.server.host(machine)?;
            (format!("{:?}", host.state), host_state(world, machine).to_owned(), Some(host.heard))
        }
    };
    let gap = cloud.gaps.iter().find(|gap| gap.subject == subject).copied();
    Some(Belief {
        subject,
        name: name_of(world, subject),
        believed,
        truth,
        agrees: world.cloud_agrees(subject),
        reported,
        gap,
    })
}

fn host_state(world: &World, host: HostId) -> &'static str {
    match world.reach_agent(host) {
        Ok(()) => "Up",
        Err(_) if !world.runs_windows(host) => "Off",
        Err(Answer::NoRoute) => "Up, but cut off",
        Err(_) => "Up, but its agent hangs",
    }
}

/// The server's log, the oldest line first.
pub fn log<'a>(world: &'a World, log: &'a Log<Record<Event>>) -> impl DoubleEndedIterator<Item = Line> {
    log.iter().filter(|record| !events::is_hidden(log, record)).filter_map(|record| {
        let Event::Cloud(event) = &record.event else { return None };
        log_source(event).map(|(level, class)| Line { level, class, event: events::view(world, record) })
    })
}

/// The log level and the Java class. The first four are from a real log (facts: cloudstack §4).
fn log_source(event: &CloudEvent) -> Option<(&'static str, &'static str)> {
    Some(match event {
        CloudEvent::Log(ServerEvent::OutOfBand(..)) => ("INFO", "VirtualMachineManagerImpl"),
        CloudEvent::Log(ServerEvent::Transition(..)) => ("DEBUG", "CapacityManagerImpl"),
        CloudEvent::Log(ServerEvent::PowerReport(..) | ServerEvent::Missing(..)) => {
            ("DEBUG", "VirtualMachinePowerStateSyncImpl")
        }
        CloudEvent::Log(ServerEvent::NoRoute(_)) => ("INFO", "DefaultHttpClient"),
        CloudEvent::Log(ServerEvent::Host(..) | ServerEvent::Investigated(..)) => {
            ("INFO", "AgentManagerImpl")
        }
        CloudEvent::Log(ServerEvent::NotClustered(_)) => ("WARN", "AgentManagerImpl"),
        CloudEvent::Log(ServerEvent::LeftAlone(_) | ServerEvent::Restarts(_)) => {
            ("INFO", "HighAvailabilityManagerImpl")
        }
        CloudEvent::Log(ServerEvent::DiskOpen(_)) | CloudEvent::Refused(..) | CloudEvent::NotHere(..) => {
            ("WARN", "VirtualMachineManagerImpl")
        }
        CloudEvent::Log(ServerEvent::Added(..) | ServerEvent::Configured(..)) | CloudEvent::Server(_) => {
            ("INFO", "ManagementServerImpl")
        }
        CloudEvent::Agent(..) | CloudEvent::Wrong(_) | CloudEvent::Right(..) => return None,
    })
}

/// Why the last job of an instance failed, if it did.
pub fn failure(world: &World, log: &Log<Record<Event>>, at: u32) -> Option<String> {
    let instance =
        Some(world.cloud.as_ref()?.server.instance(at)).filter(|it| it.has_failed && !it.is_busy())?;
    let cause = log.iter().rev().find_map(|record| match &record.event {
        Event::Cloud(
            CloudEvent::Refused(its, _)
            | CloudEvent::NotHere(its, _)
            | CloudEvent::Log(ServerEvent::DiskOpen(its)),
        ) if *its == at => Some(Some(record)),
        Event::Cloud(CloudEvent::Log(ServerEvent::Transition(its, .., event)))
            if *its == at && (event.ends_with("Requested") || *event == "OperationRetry") =>
        {
            Some(None)
        }
        _ => None,
    });
    let unknown = || {
        format!(
            "The job for {} failed because its host did not respond or could not finish it.",
            instance.name
        )
    };
    Some(cause.flatten().map_or_else(unknown, |record| events::sentence(world, &record.event)))
}
