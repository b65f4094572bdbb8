//! The event logs of a cluster's nodes, or of one other computer.

use std::collections::VecDeque;

use lab_cluster::{
    CORE_GROUP, ClusterEvent, Decision, GroupState, InterfaceState, NetworkState, StopReason, VmFailure,
    Wait, Witness,
};
use lab_kernel::{Record, SimDuration, SimTime};
use lab_session::Session;
use lab_units::event_log::{self as filed, Filing};
use lab_units::map::{Map, Set};
use lab_units::{ArrayId, ClusterId, CsvId, GroupId, HostId, NetworkId, TargetId};
use lab_view::contacts::Contacts;
use lab_view::events::cluster_of;
use lab_world::event::Level::{self, Critical, Error, Information, Warning};
use lab_world::event::VmStop;
use lab_world::fault::{DIRECTORY_DOWN, FaultTarget, POOL_FULL};
use lab_world::state::CsvMode;
use lab_world::upkeep::{NameState, UpkeepEvent};
use lab_world::{Event, World};

use super::owners::Owners;
use super::resources::{self, ShareAnswer};
use super::source::{self, CLUSTER_ROUTINE, CLUSTERING, Source};
use super::uptime::{Crash, Uptime};
use crate::windows_view::status::{ACCESS_DENIED, Status, status_of};

/// The pool's resource fails with this event (facts: s2d P5).
const POOL_FAILED: u32 = 102;
/// Assumed: how long a computer takes to need a domain controller.
const NETLOGON_DELAY: SimDuration = SimDuration::from_secs(300);

/// An event in a log of Windows. Its values and its message are made when they are read.
pub struct Entry {
    pub host: HostId,
    pub time: SimTime,
    /// Counts from 1 in each log of each computer.
    pub index: u32,
    pub source: Source,
    pub id: u32,
    pub level: Level,
    /// The event of the lab that it tells of.
    pub(super) event: Event,
    pub(super) status: Option<Status>,
    /// The last witness that failed to answer. The event for its resource does not say which one that is.
    pub(super) failed_witness: Option<Witness>,
}

impl Entry {
    /// The number of its level.
    pub const fn level_number(&self) -> u32 {
        match self.level {
            Critical => 1,
            Error => 2,
            Warning => 3,
            Information => 4,
        }
    }

    pub const fn level_name(&self) -> &'static str {
        match self.level {
            Critical => "Critical",
            Error => "Error",
            Warning => "Warning",
            Information => "Information",
        }
    }
}

/// The events of computers that are all in the same cluster, or all in none. The oldest comes first.
pub fn entries(session: &Session, hosts: &[HostId]) -> Vec<Entry> {
    let cluster = hosts.first().and_then(|host| session.world().cluster_of(*host));
    let world = session.world().about(cluster);
    let mut writer = Writer {
        world: &world,
        hosts: hosts.iter().copied().collect(),
        cluster,
        owners: Owners::of(session, cluster),
        uptime: Uptime::new(session),
        written: Vec::new(),
        counts: Map::new(),
        now: SimTime::ZERO,
        pending: world.single_paths.iter().cloned().collect(),
        seen: Seen::default(),
    };
    let mut contacts = Contacts::default();
    for record in session.log().iter() {
        writer.write_pending(|time| time < record.time);
        writer.now = record.time;
        // Before a loss of quorum come the removals that only Windows logs.
        let removed = contacts.removed_at(&world, &record.event);
        if let Event::Cluster { host, .. } = record.event {
            for node in removed.iter() {
                writer.write_filed(&Event::Cluster { host, note: ClusterEvent::NodeRemoved(node) });
            }
        }
        writer.on_record(record);
    }
    writer.write_pending(|time| time <= session.now());
    writer.written
}

struct Writer<'a> {
    world: &'a World,
    hosts: Set<HostId>,
    cluster: Option<ClusterId>,
    owners: Owners<'a>,
    uptime: Uptime,
    written: Vec<Entry>,
    counts: Map<(HostId, &'static str), u32>,
    now: SimTime,
    /// What computers notice without an event of the lab, by time.
    pending: VecDeque<(SimTime, Event)>,
    seen: Seen,
}

/// What earlier events have told.
#[derive(Default)]
struct Seen {
    members: Set<HostId>,
    /// The nodes that have ever been members.
    former_members: Set<HostId>,
    redirected: Set<(HostId, CsvId)>,
    lost_sessions: Set<(HostId, TargetId, NetworkId)>,
    /// Whether others have filled the pool of an array.
    full_arrays: Map<ArrayId, bool>,
    failed_witness: Option<Witness>,
    share: ShareAnswer,
}

impl Writer<'_> {
    fn write(&mut self, host: HostId, event: &Event, source: Source, id: u32, level: Level) {
        if !self.hosts.contains(&host) || !self.uptime.is_running(host) {
            return;
        }
        let count = self.counts.entry((host, source.log)).or_default();
        *count += 1;
        let (index, time, failed_witness) = (*count, self.now, self.seen.failed_witness);
        let (event, status) = (event.clone(), self.status(event));
        self.written.push(Entry { host, time, index, source, id, level, event, status, failed_witness });
    }

    fn status(&self, event: &Event) -> Option<Status> {
        match *event {
            Event::Cluster { note: ClusterEvent::GroupFailed { failure, .. }, .. } => status_of(failure?),
            Event::Upkeep(UpkeepEvent::Name(_, NameState::Failed(failure))) => status_of(failure),
            Event::Cluster { note: ClusterEvent::WitnessOffline, .. } => {
                (self.seen.failed_witness == Some(Witness::FileShare)).then(|| self.seen.share.status())
            }
            _ => None,
        }
    }

    fn write_pending(&mut self, is_due: impl Fn(SimTime) -> bool) {
        while let Some((time, event)) = self.pending.pop_front_if(|(time, _)| is_due(*time)) {
            self.now = time;
            match event {
                Event::PathChanged { .. } => self.on_storage_event(&event),
                _ => {
                    for host in self.hosts.clone().into_iter().filter(|it| self.world.hosts[*it].domain) {
                        self.write(host, &event, source::NETLOGON, 5_719, Error);
                    }
                }
            }
        }
    }

    fn on_record(&mut self, record: &Record<Event>) {
        let event = &record.event;
        if let Event::HostOff(host) = *event {
            self.write(host, event, source::EVENT_LOG, 6_006, Information);
        }
        self.uptime.read(record);
        self.seen.share.read(self.world, event);
        if let Some(host) = self.uptime.booted(record) {
            self.on_boot(host, event);
        }
        if let Event::Cluster { host, note } = event {
            self.on_cluster_event(record, *host, note);
        }
        self.on_system_event(event);
        self.on_storage_event(event);
        self.on_vm_event(event);
        self.write_filed(event);
    }

    fn on_boot(&mut self, host: HostId, event: &Event) {
        self.seen.lost_sessions.retain(|(its, ..)| *its != host);
        let crash = self.uptime.take_crash(host);
        if crash.is_some() {
            self.write(host, event, source::POWER, 41, Critical);
            self.write(host, event, source::EVENT_LOG, 6_008, Error);
        }
        self.write(host, event, source::EVENT_LOG, 6_005, Information);
        if crash == Some(Crash::StopError) {
            self.write(host, event, source::STOP_ERRORS, 1_001, Error);
        }
    }

    fn on_system_event(&mut self, event: &Event) {
        match *event {
            Event::HostShuttingDown(host) => self.write(host, event, source::SHUTDOWN, 1_074, Information),
            Event::ServiceStarted(host) => self.write(host, event, source::SERVICES, 7_036, Information),
            Event::ServiceStopped { host, reason } => self.on_service_stop(host, reason, event),
            Event::PowerCut(host) | Event::StopError(host) => _ = self.seen.members.remove(&host),
            // Assumed: a service that needs a domain controller to join reports it in this way.
            Event::Upkeep(UpkeepEvent::NoDirectory(host)) => {
                self.write(host, event, CLUSTERING, 1_570, Critical)
            }
            Event::NicEnabled { nic, enabled } | Event::NicAdminStatus { nic, enabled }
                if let Some(nic) = self.world.nic_on_record(nic) =>
            {
                let (id, level) = if enabled { (32, Information) } else { (27, Warning) };
                self.write(nic.host, event, source::ADAPTER, id, level);
            }
            Event::FaultInjected(fault) | Event::FaultCleared(fault)
                if fault.name == DIRECTORY_DOWN
                    && Some(fault.target) == self.cluster.map(FaultTarget::Cluster) =>
            {
                self.pending.retain(|(_, it)| *it != Event::FaultInjected(fault));
                if matches!(event, Event::FaultInjected(_)) {
                    let time = self.now + NETLOGON_DELAY;
                    self.pending
                        .insert(self.pending.partition_point(|it| it.0 <= time), (time, event.clone()));
                }
            }
            Event::Upkeep(UpkeepEvent::Name(
                _,
                NameState::Failed(failure @ (VmFailure::Dns | VmFailure::DuplicateAddress)),
            )) => {
                let id = if failure == VmFailure::Dns { 1_257 } else { 1_049 };
                self.writers_of(event)
                    .into_iter()
                    .for_each(|host| self.write(host, event, CLUSTERING, id, Error));
            }
            _ => (),
        }
    }

    fn on_service_stop(&mut self, host: HostId, reason: StopReason, event: &Event) {
        self.seen.members.remove(&host);
        if reason != StopReason::Killed {
            self.write(host, event, source::SERVICES, 7_036, Information);
        } else if self.uptime.hangs(host, self.now) {
            self.write(host, event, CLUSTERING, 4_870, Error);
        }
        if matches!(reason, StopReason::Killed | StopReason::QuorumLost | StopReason::ReservationLost) {
            self.write(host, event, source::SERVICES, 7_031, Error);
        }
    }

    fn on_storage_event(&mut self, event: &Event) {
        match *event {
            Event::PathChanged { host, target, network, up: false } if self.uptime.is_running(host) => {
                self.seen.lost_sessions.insert((host, target, network));
                self.write(host, event, source::ISCSI, 20, Error);
            }
            Event::PathChanged { host, target, network, up: true }
                if self.seen.lost_sessions.contains(&(host, target, network)) =>
            {
                self.seen.lost_sessions.remove(&(host, target, network));
                self.write(host, event, source::ISCSI, 34, Information);
            }
            Event::FabricPath { host, up: false, .. } => self.write(host, event, source::MPIO, 16, Warning),
            Event::PoolExhausted { lun, .. } => {
                let sees_it = |host: &HostId| self.world.hosts[*host].disks.values().any(|it| it.lun == lun);
                for host in Vec::from_iter(self.hosts.iter().copied().filter(sees_it)) {
                    self.write(host, event, source::DISK, 150, Error);
                }
            }
            Event::FaultInjected(fault) | Event::FaultCleared(fault)
                if let (POOL_FULL, FaultTarget::Array(array)) = (fault.name, fault.target) =>
            {
                self.seen.full_arrays.insert(array, matches!(event, Event::FaultInjected(_)));
            }
            Event::VmCritical { vm, host, critical: true }
                if let Some(lun) = self.world.vms.get(vm).and_then(|vm| self.world.lun_of(vm)) =>
            {
                let (array, is_thin) = (self.world.luns[lun].array, self.world.luns[lun].thin);
                if is_thin && self.seen.full_arrays.get(&array) == Some(&true) {
                    self.write(host, &Event::PoolExhausted { array, lun }, source::DISK, 150, Error);
                }
            }
            Event::CsvModeChanged { csv, host, mode: CsvMode::Block | CsvMode::FileSystem(_) } => {
                self.seen.redirected.insert((host, csv));
            }
            Event::CsvModeChanged { csv, host, mode: CsvMode::Direct } => {
                if self.seen.redirected.remove(&(host, csv)) && self.seen.members.contains(&host) {
                    self.write(host, event, CLUSTER_ROUTINE, 5_122, Information);
                }
            }
            // Assumed: every node that runs logs them (facts: s2d L1, L2).
            Event::Spaces(_) if self.cluster.is_some() && self.cluster == self.world.spaces_cluster() => {
                let Filing { id: Some(id), level, .. } = event.filing() else { return };
                for host in self.hosts.clone() {
                    self.write(host, event, source::SPACES, id, level);
                    if id == POOL_FAILED {
                        self.write(host, event, CLUSTERING, 1_069, Error);
                    }
                }
            }
            _ => (),
        }
    }

    fn on_vm_event(&mut self, event: &Event) {
        let world = self.world;
        let (host, source, id, level) = match *event {
            Event::VmStarted { host, restored: false, .. } => (host, source::WORKER, 18_500, Information),
            Event::VmStarted { host, restored: true, .. } => (host, source::WORKER, 18_596, Information),
            Event::VmStopped { host, why: VmStop::ShutDown, .. } => {
                (host, source::WORKER, 18_504, Information)
            }
            Event::VmStopped { host, why: VmStop::Saved, .. } => (host, source::WORKER, 18_510, Information),
            Event::VmStopped { host, why: VmStop::GuestCrashed, .. } => {
                (host, source::WORKER, 18_590, Critical)
            }
            Event::VmStopped { why: VmStop::HostLost | VmStop::MovedAway, .. } => return,
            Event::VmStopped { host, .. } => (host, source::WORKER, 18_502, Information),
            Event::VmCritical { host, critical: true, .. } => (host, source::WORKER, 18_524, Error),
            Event::VmCritical { host, critical: false, .. } => (host, source::WORKER, 18_526, Information),
            Event::VmStartFailed { vm, host, .. } => {
                if world.vms.get(vm).is_some_and(|it| it.group.is_some()) {
                    self.write(host, event, source::HIGH_AVAILABILITY, 21_502, Error);
                }
                (host, source::VMMS, 15_130, Error)
            }
            Event::MigrationFailed { migration, .. } if let Some(it) = world.migrations.get(migration) => {
                (it.from, source::HIGH_AVAILABILITY, 21_111, Error)
            }
            Event::Upkeep(UpkeepEvent::VolumeFull(_, vm)) if world.vms.contains(vm) => {
                (world.vm_place(vm), source::VMMS, 16_060, Error)
            }
            _ => return,
        };
        self.write(host, event, source, id, level);
    }

    fn on_cluster_event(&mut self, record: &Record<Event>, host: HostId, note: &ClusterEvent) {
        let event = &record.event;
        match *note {
            _ if cluster_of(self.world, event) != self.cluster => (),
            ClusterEvent::ViewInstalled { .. } => {
                let id = if self.seen.members.is_empty() { 1_061 } else { 1_062 };
                // A node's first view belongs to the making of the cluster, and is no return from an outage.
                if self.seen.members.insert(host) && !self.seen.former_members.insert(host) {
                    self.write(host, event, CLUSTER_ROUTINE, id, Information);
                }
            }
            ClusterEvent::WitnessFailed(witness) => self.seen.failed_witness = Some(witness),
            ClusterEvent::WitnessOffline if self.status(event) == Some(ACCESS_DENIED) => {
                self.write(host, event, CLUSTERING, 1_564, Critical);
            }
            ClusterEvent::GroupFailed { group, failure: Some(VmFailure::NoStorage) }
                if resources::of_group(self.world, group).1 == resources::PHYSICAL_DISK
                    && self.cluster != self.world.spaces_cluster() =>
            {
                self.writers_of(event)
                    .into_iter()
                    .for_each(|it| self.write(it, event, CLUSTERING, 1_034, Error));
            }
            // The lab's cluster waits for memory where that of Windows tries the start, and fails.
            ClusterEvent::Role(group, Decision::Waits(Wait::Memory, _)) if self.world.has_vms(group) => {
                let owner = self.owners.after(record.id, group).and_then(|node| self.world.host_of(node));
                self.write(owner.unwrap_or(host), event, source::HIGH_AVAILABILITY, 21_502, Error);
            }
            ClusterEvent::Interface { state: InterfaceState::Up, .. } => {
                self.write(host, event, CLUSTER_ROUTINE, 1_125, Information);
            }
            ClusterEvent::Network { state: NetworkState::Up, .. } => {
                self.write(host, event, CLUSTER_ROUTINE, 1_128, Information);
            }
            ClusterEvent::GroupState { group, state: GroupState::Online }
                if !self.owners.has_stayed(record.id) =>
            {
                self.on_role(record, group, 1_201)
            }
            ClusterEvent::GroupState { group, state: GroupState::Offline } => {
                self.on_role(record, group, 1_204)
            }
            ClusterEvent::GroupOwner { group, .. } => self.on_role(record, group, 1_641),
            _ => (),
        }
    }

    /// The owner logs that a role has come online, gone offline or moved. The old owner logs a move too, unless the
    /// cluster has lost it (facts: events §4).
    fn on_role(&mut self, record: &Record<Event>, group: GroupId, id: u32) {
        let world = self.world;
        if !(group == CORE_GROUP || world.has_vms(group) || world.service_of(group).is_some()) {
            return;
        }
        let nodes = [self.owners.giver(record.id, record.time, group), self.owners.after(record.id, group)];
        for host in Set::from_iter(nodes.into_iter().filter_map(|node| world.host_of(node?))) {
            self.write(host, &record.event, CLUSTER_ROUTINE, id, Information);
        }
    }

    /// Writes an event that has a number in the lab's own log too.
    fn write_filed(&mut self, event: &Event) {
        let Filing { id: Some(id), level, source } = event.filing() else { return };
        let source = match source {
            // Assumed: Hyper-V logs nothing about a migration that it is never asked to begin.
            _ if matches!(
                event,
                Event::Cluster { note: ClusterEvent::MoveFailed { failure: VmFailure::NotRunning, .. }, .. }
            ) =>
            {
                return;
            }
            // Assumed: informational events go to the operational log, except for redirected access.
            filed::CLUSTER if level == Information && id != 5_121 => CLUSTER_ROUTINE,
            filed::CLUSTER => CLUSTERING,
            // Facts: networks L1.
            filed::LBFO => source::TEAMS,
            filed::VMMS => source::VMMS,
            filed::HIGH_AVAILABILITY => source::HIGH_AVAILABILITY,
            _ => return,
        };
        for host in self.writers_of(event) {
            self.write(host, event, source, id, level);
            // Hyper-V's own log tells of a failed migration too.
            if id == 21_502 {
                self.write(host, event, source::VMMS, 21_024, Error);
            }
        }
    }

    /// An event that the lab ties to no computer is written by every node of its cluster.
    fn writers_of(&self, event: &Event) -> Vec<HostId> {
        let world = self.world;
        let who = lab_view::record::entry(world, event).who;
        if let Some((writer, _)) = world.hosts.with_guests().iter().find(|(_, it)| it.name == who) {
            return vec![writer];
        }
        let cluster = match *event {
            // The event does not say where the VM was made.
            Event::VmCreated(vm) => return Vec::from_iter(world.vms.get(vm).map(|it| it.registered)),
            Event::CsvPaused(csv) | Event::CsvFailed(csv) => world.csvs.get(csv).map(|it| it.cluster),
            Event::Upkeep(UpkeepEvent::Name(ref name, _)) => world.find_cluster(&|it| it.name == *name),
            _ => cluster_of(world, event),
        };
        let is_ours = self.cluster == cluster.or(Some(ClusterId::FIRST));
        self.hosts.iter().copied().filter(|_| is_ours).collect()
    }
}
