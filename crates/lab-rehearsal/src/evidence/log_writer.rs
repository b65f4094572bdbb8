//! The log entries that Windows and its drivers write for an event of the lab (facts: import §3, §4).

use std::collections::{BTreeMap, BTreeSet};

use lab_cluster::StopReason;
use lab_kernel::{Record, SimTime};
use lab_units::{CsvId, HostId, MigrationId, NetworkId, NodeSet};
use lab_view::contacts::Contacts;
use lab_world::event::Level::{self, Critical, Error, Information, Warning};
use lab_world::event::VmStop;
use lab_world::state::CsvMode;
use lab_world::{Event, World};

use super::{Evidence, WindowsEvent};

pub(super) const CLUSTERING: &str = "Microsoft-Windows-FailoverClustering";
const SERVICES: &str = "Service Control Manager";

pub(super) struct LogWriter<'a> {
    pub(super) world: &'a World,
    pub(super) written: Evidence,
    now: SimTime,
    /// The number and the members of the view that each node is in.
    pub(super) views: BTreeMap<HostId, (u32, NodeSet)>,
    /// The number of the newest view.
    pub(super) serial: u32,
    /// Nodes that are paused or shutting down.
    pub(super) leaving: NodeSet,
    /// Crashed hosts write nothing until they have booted.
    crashed: BTreeSet<HostId>,
    /// The routes that are down.
    silent: BTreeSet<(HostId, HostId, NetworkId)>,
    redirected: BTreeSet<(HostId, CsvId)>,
    contacts: Contacts,
}

impl<'a> LogWriter<'a> {
    pub(super) fn new(world: &'a World) -> Self {
        let (written, views, crashed, silent, redirected) = Default::default();
        Self {
            world,
            written,
            now: SimTime::ZERO,
            views,
            serial: 0,
            leaving: NodeSet::EMPTY,
            crashed,
            silent,
            redirected,
            contacts: Contacts::default(),
        }
    }

    pub(super) fn write_event(
        &mut self,
        host: HostId,
        level: Level,
        source: &'static str,
        id: u32,
        message: &str,
    ) {
        if !self.crashed.contains(&host) {
            self.written.events.push((
                self.now,
                host,
                WindowsEvent { level, source, id, message: message.into() },
            ));
        }
    }

    pub(super) fn write_line(&mut self, host: HostId, text: &str) {
        if !self.crashed.contains(&host) {
            self.written.lines.push((self.now, host, text.into()));
        }
    }

    pub(super) fn on_record(&mut self, record: &Record<Event>) {
        self.now = record.time;
        let removed = self.contacts.removed_at(self.world, &record.event);
        if let Event::Cluster { host, .. } = record.event {
            removed.iter().for_each(|node| self.write_removal(host, node));
        }
        match record.event {
            Event::PowerCut(host) | Event::StopError(host) => {
                self.crashed.insert(host);
                self.views.remove(&host);
            }
            Event::HostStarted(host) => self.on_boot(host),
            Event::HostShuttingDown(host) => {
                let name = self.world.host_name(host);
                let message = format!(
                    "The process shutdown.exe ({name}) has initiated the restart of computer {name} on behalf of user LAB\\admin for the following reason: Other (Planned)"
                );
                self.write_event(host, Information, "User32", 1074, &message);
            }
            Event::NicEnabled { nic, enabled } | Event::NicAdminStatus { nic, enabled } => {
                let Some(nic) = self.world.nics.get(nic) else { return };
                let (level, id, state) = if enabled {
                    (Information, 32, "has been established at 10Gbps full duplex")
                } else {
                    (Warning, 27, "is disconnected")
                };
                let text = format!("Ethernet Adapter #{}\n Network link {state}.", nic.network.0 + 1);
                self.write_event(nic.host, level, "e1rexpress", id, &text);
            }
            Event::RouteDown { host, peer, network, .. } => self.on_route_change(host, peer, network, false),
            Event::RouteUp { host, peer, network } => self.on_route_change(host, peer, network, true),
            Event::ServiceStarted(host) => {
                self.silent.retain(|(listener, ..)| *listener != host);
                let text = "The Cluster Service service entered the running state.";
                self.write_event(host, Information, SERVICES, 7036, text);
                self.write_line(host, "INFO  ---+ LOG BEGIN +---");
            }
            Event::ServiceStopped { host, reason } => self.on_service_stop(host, reason),
            Event::CsvModeChanged { csv, host, mode } => self.on_csv_mode(host, csv, mode),
            Event::CsvPaused(csv) => {
                let message = format!(
                    "{} has entered a paused state because of 'STATUS_CONNECTION_DISCONNECTED(c000020c)'. All I/O will temporarily be queued until a path to the volume is reestablished.",
                    self.volume_name(csv)
                );
                for host in self.views.clone().into_keys() {
                    self.write_event(host, Warning, CLUSTERING, 5120, &message);
                }
            }
            Event::CsvFailed(csv) => self.on_csv_failure(csv),
            Event::MigrationFailed { migration, .. } => self.on_failed_migration(migration),
            Event::VmStopped { vm, host, why: VmStop::GuestCrashed } => {
                let name = self.world.vms.get(vm).map_or("", |vm| vm.name.as_str());
                let text =
                    format!("WARN  [RHS] Resource Virtual Machine {name} IsAlive has indicated failure.");
                self.write_line(host, &text);
            }
            Event::Cluster { host, ref note } => self.on_cluster_event(host, note, record.event.filing()),
            // The rest is known to the lab alone, or goes to logs that nobody exports.
            _ => (),
        }
    }

    fn on_boot(&mut self, host: HostId) {
        if self.crashed.remove(&host) {
            self.write_event(
                host,
                Critical,
                "Microsoft-Windows-Kernel-Power",
                41,
                "The system has rebooted without cleanly shutting down first.",
            );
        }
        self.write_event(host, Information, "EventLog", 6005, "The Event log service was started.");
    }

    fn on_route_change(&mut self, host: HostId, peer: HostId, network: NetworkId, is_up: bool) {
        let world = self.world;
        let [here, there] = [host, peer]
            .map(|end| world.nic_on(end, network).map_or("", |nic| world.nics[nic].address.as_str()));
        if is_up {
            if self.silent.remove(&(host, peer, network)) {
                let text = format!("INFO  [IM] Marking Route from {here}:~3343~ to {there}:~3343~ as up");
                self.write_line(host, &text);
            }
            return;
        }
        self.silent.insert((host, peer, network));
        let text =
            format!("INFO  [IM] got event: Remote endpoint {there}:~3343~ unreachable from {here}:~3343~");
        self.write_line(host, &text);
        if self.has_lost(host, peer) {
            let text = format!("WARN  [NETWORK] Lost connection to node {}", world.host_name(peer));
            self.write_line(host, &text);
        }
    }

    fn has_lost(&self, host: HostId, peer: HostId) -> bool {
        self.world.cluster_networks().all(|network| self.silent.contains(&(host, peer, network)))
    }

    fn on_service_stop(&mut self, host: HostId, reason: StopReason) {
        let members = self.views.remove(&host).unwrap_or_default().1;
        if reason == StopReason::Removed {
            let text = "Cluster service was halted due to incomplete connectivity with other cluster nodes.";
            self.write_event(host, Critical, CLUSTERING, 1006, text);
        }
        if reason != StopReason::Killed {
            let text = "The Cluster Service service entered the stopped state.";
            self.write_event(host, Information, SERVICES, 7036, text);
        }
        let text = "WARN  [RHS] Cluster service has terminated. Cluster.Service.Running.Event got signaled.";
        self.write_line(host, text);
        if reason != StopReason::Ordered {
            let text = "The Cluster Service service terminated unexpectedly.";
            return self.write_event(host, Error, SERVICES, 7031, text);
        }
        let world = self.world;
        for other in members.iter().filter_map(|node| world.host_of(node)).filter(|other| *other != host) {
            self.write_line(other, &format!("INFO  [CORE] Graceful shutdown reported by node {}, reason ServiceStopReason::ServiceShutdown, nodeIsUp false", world.host_name(host)));
        }
    }

    fn volume_name(&self, csv: CsvId) -> String {
        let named = self.world.csvs.get(csv).map(|csv| {
            format!("Cluster Shared Volume '{}' ('{}')", csv.folder, self.world.group_name(csv.group))
        });
        named.unwrap_or_default()
    }

    /// The lab does not record which node gave the volume up, so the first member reports it.
    fn on_csv_failure(&mut self, csv: CsvId) {
        let Some((volume, &host)) = self.world.csvs.get(csv).zip(self.views.keys().next()) else { return };
        let name = self.world.group_name(volume.group);
        let text = format!(
            "Cluster physical disk resource '{name}' failed. The Cluster Shared Volume was put in failed state."
        );
        self.write_event(host, Error, CLUSTERING, 5150, &text);
    }

    fn on_failed_migration(&mut self, migration: MigrationId) {
        let Some(migration) = self.world.migrations.get(migration) else { return };
        let Some(vm) = self.world.vms.get(migration.vm) else { return };
        let text = format!("Live migration of '{}' failed.", vm.name);
        self.write_event(migration.from, Error, "Microsoft-Windows-Hyper-V-High-Availability", 21111, &text);
    }

    fn on_csv_mode(&mut self, host: HostId, csv: CsvId, mode: CsvMode) {
        let (level, id, words) = match mode {
            CsvMode::Direct if self.redirected.remove(&(host, csv)) => {
                (Information, 5122, "has now resumed normal operation.")
            }
            CsvMode::Direct | CsvMode::Paused => return,
            CsvMode::Block | CsvMode::FileSystem(_) => {
                self.redirected.insert((host, csv));
                (
                    Warning,
                    5121,
                    "is no longer directly accessible from this cluster node. I/O access will be redirected to the storage device over the network to the node that owns the volume.",
                )
            }
            CsvMode::NoAccess => {
                (Error, 5142, "is no longer accessible from this cluster node because of error '(1460)'.")
            }
        };
        if self.views.contains_key(&host) {
            self.write_event(host, level, CLUSTERING, id, &format!("{} {words}", self.volume_name(csv)));
        }
    }
}
