//! Services as their clients see them: where they run, when they were down, and why.

pub mod contrast;

use lab_kernel::{EventId, Log, Record, SimDuration, SimTime};
use lab_units::map::Set;
use lab_units::{HostId, Name, ServiceId};
use lab_world::service::{Outage, OutageCause, Service, ServiceEvent};
use lab_world::state::Power;
use lab_world::{Event, World};

use crate::text::{listed, span};

/// How a service is kept available.
pub fn design(world: &World, service: &Service) -> &'static str {
    let vm = world.members_of(service).first().and_then(|machine| world.vm_of(*machine));
    match (service.spec.machines.len(), vm) {
        _ if world.has_lost_role(service) => "Removed role",
        (0, Some(_)) => "Guest cluster",
        (0, None) => "Host cluster",
        (1, Some(vm)) if world.vms[vm].group.is_some() => "Host HA",
        (1, _) => "Single machine",
        _ => "Load balancing",
    }
}

/// The names of the machines on which a service answers.
pub fn runs_on(world: &World, service: &Service) -> Vec<String> {
    let nodes = world.scale_out_nodes(service);
    let machines = if nodes.is_empty() { world.serving(service) } else { nodes };
    machines.into_iter().map(|machine| world.host_name(machine).to_string()).collect()
}

/// A cause as a label.
pub const fn cause_word(cause: OutageCause) -> &'static str {
    match cause {
        OutageCause::Paused => "VM paused",
        OutageCause::Hung => "guest hangs",
        OutageCause::AwaitsNode => "waiting for its node",
        OutageCause::Detection => "detection",
        OutageCause::MachineOff => "VM or host down",
        OutageCause::Reboot => "Windows restart",
        OutageCause::Stopping => "service stop",
        OutageCause::Starting => "service start",
        OutageCause::Failed => "service failed",
        OutageCause::CutOff => "no network",
        OutageCause::NoStorage => "no storage",
        OutageCause::NoCluster => "no cluster node",
        OutageCause::Offline => "taken offline",
    }
}

/// A cause as the end of a sentence about the service.
pub const fn cause_clause(cause: OutageCause) -> &'static str {
    match cause {
        OutageCause::Paused => "its VM is paused",
        OutageCause::Hung => "the guest that runs it hangs",
        OutageCause::AwaitsNode => "the cluster has just started, and waits for its node",
        OutageCause::Detection => "a member is gone, and the others have not confirmed that yet",
        OutageCause::MachineOff => "the VM or host that ran it is down",
        OutageCause::Reboot => "Windows is not ready",
        OutageCause::Stopping => "it is stopping",
        OutageCause::Starting => "it is starting",
        OutageCause::Failed => "it has failed",
        OutageCause::CutOff => "it has lost the network to its clients",
        OutageCause::NoStorage => "it has lost its storage",
        OutageCause::NoCluster => "no node of its cluster can run it",
        OutageCause::Offline => "it was taken offline",
    }
}

/// A stretch of time in which clients got no answer, for one reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Gap {
    /// Why, and for how many.
    pub outage: Outage,
    pub from: SimTime,
    /// Until when, or until now.
    pub until: SimTime,
    /// The event with which it began.
    pub event: EventId,
}

/// The outages of a service.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Downtime {
    /// The gaps in order. They include time that the user took it offline, which does not count as lost.
    pub gaps: Vec<Gap>,
    /// The last gap has not ended.
    pub is_open: bool,
    /// The event by which the service last came up, and when it first did.
    pub up: Option<(EventId, SimTime)>,
}

/// A cause shorter than this is only a message in transit between two nodes, and is not reported.
pub const MIN_REPORTED: SimDuration = SimDuration::from_millis(20);

impl Downtime {
    /// The outages as they were logged, from position `from` on.
    pub fn read(service: ServiceId, log: &Log<Record<Event>>, from: usize, now: SimTime) -> Self {
        let mut read = Self::default();
        for record in log.iter_from(from) {
            let outage = match record.event {
                Event::Service(id, ServiceEvent::Down(outage)) if id == service => Some(outage),
                Event::Service(id, ServiceEvent::Up) if id == service => None,
                _ => continue,
            };
            if let Some(last) = read.gaps.last_mut().filter(|_| read.is_open) {
                last.until = record.time;
            }
            read.is_open = outage.is_some();
            match outage {
                Some(outage) => {
                    read.gaps.push(Gap { outage, from: record.time, until: now, event: record.id })
                }
                None => read.up = Some((record.id, read.up.map_or(record.time, |(_, first)| first))),
            }
        }
        read
    }

    /// The total time of the gaps whose cause satisfies `fits`.
    pub fn of(&self, fits: impl Fn(OutageCause) -> bool) -> SimDuration {
        self.gaps
            .iter()
            .filter(|gap| fits(gap.outage.cause))
            .fold(SimDuration::ZERO, |sum, gap| sum + gap.until.since(gap.from))
    }

    pub fn lost(&self) -> SimDuration {
        self.of(|cause| cause != OutageCause::Offline)
    }

    /// The most clients that were affected at once, in percent.
    pub fn percent(&self) -> u32 {
        self.gaps.iter().map(|gap| gap.outage.percent).max().unwrap_or(0)
    }

    /// The causes in the order in which they first came, each with its time.
    pub fn causes(&self) -> Vec<(OutageCause, SimDuration)> {
        let mut causes: Vec<(OutageCause, SimDuration)> = Vec::new();
        for cause in self.gaps.iter().map(|gap| gap.outage.cause) {
            let time = self.of(|other| other == cause);
            if time >= MIN_REPORTED && !causes.contains(&(cause, time)) {
                causes.push((cause, time));
            }
        }
        causes
    }

    /// `detection 9.2 s, service start 2 s`.
    pub fn causes_text(&self) -> String {
        let parts: Vec<String> = self
            .causes()
            .into_iter()
            .map(|(cause, time)| format!("{} {}", cause_word(cause), span(time)))
            .collect();
        parts.join(", ")
    }
}

pub fn down_sentence(name: &Name, Outage { cause, percent }: Outage) -> String {
    format!("{}: {}.", down_clause(name, percent), cause_clause(cause))
}

pub fn down_clause(name: &Name, percent: u32) -> String {
    let whom = if percent < 100 { format!(" {percent} % of its clients") } else { String::new() };
    format!("{name} does not answer{whom}")
}

/// The running machines on which a service has ended, if no cluster manages that service or monitors it in their VMs.
pub fn left_stopped_on(world: &World, service: &Service) -> impl Iterator<Item = HostId> {
    service.spec.machines.iter().copied().filter(|host| {
        let vm = world.vm_of(*host).map(|vm| &world.vms[vm]);
        world.hosts[*host].power == Power::On
            && !world.is_paused(*host)
            && !service.processes.contains_key(host)
            && vm.is_none_or(|it| it.group.is_none() || it.config.monitored.is_empty())
    })
}

/// Warnings about setups in which the members cannot cover for each other (facts: guest-clusters §1, §2).
pub fn traps(world: &World, members: &[HostId]) -> Vec<String> {
    let guests: Vec<HostId> =
        members.iter().copied().filter(|member| world.vm_of(*member).is_some()).collect();
    let [first, _, ..] = guests[..] else { return Vec::new() };
    let mut traps = Vec::new();
    let host = world.host_under(first);
    if guests.iter().all(|guest| world.host_under(*guest) == host) {
        traps.push(format!(
            "All members are on {}. If that host fails, they fail together.",
            world.host_name(host)
        ));
    }
    if world.cluster_of(first).is_none() {
        return traps;
    }
    let adapters = || guests.iter().flat_map(|guest| world.nics.ids_of(*guest));
    let local = adapters().map(|nic| &world.nics[nic]).find(|nic| world.networks[nic.network].is_virtual);
    traps.extend(local.and_then(|nic| nic.switch.as_ref()).map(|switch| {
        format!("The virtual switch {switch} is not external. It carries no heartbeats between hosts.")
    }));
    let filtering = adapters().filter_map(|nic| world.uplink(nic)).filter(|nic| world.drops_heartbeats(*nic));
    let filtering: Set<HostId> = filtering.map(|nic| world.nics[nic].host).collect();
    if !filtering.is_empty() {
        let hosts = listed(filtering.iter().map(|host| world.host_name(*host).to_string()).collect());
        traps.push(format!("The performance filter on {hosts} drops heartbeats between hosts. Unbind it with Disable-NetAdapterBinding -ComponentID ms_netftflt."));
    }
    traps
}
