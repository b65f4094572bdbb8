//! Turns the events of a run into the accounts of its VMs and clusters.

mod roles;

use std::iter::successors;

use lab_cluster::{ClusterEvent, Decision, StopReason, VmFailure, Wait};
use lab_kernel::{Bookmark, Log, Record, SimDuration, SimTime};
use lab_units::map::{Map, Set};
use lab_units::{ClusterId, CsvId, GroupId, HostId, VmId};
use lab_world::event::VmStop;
use lab_world::fault::{Fault, FaultTarget, GUEST_HUNG, VM_PAUSED};
use lab_world::state::VmHome;
use lab_world::timing::GUEST_BOOT;
use lab_world::upkeep::{UpkeepEvent, VmChange};
use lab_world::{Event, World};

use super::account::{Account, Moment, total};
use super::cluster::{ClusterLedger, ClusterView};
use super::other_copies::OtherCopies;
use super::stalls::Stalls;
use super::{AvailabilityView, Cause, Reason, Span};
use crate::record::{cluster_of_reporter, host_of_or_former};

/// Reads the log incrementally, so each event is handled once.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    bookmark: Bookmark,
    /// If set, only this VM gets an account.
    only: Option<VmId>,
    vms: Map<VmId, Account>,
    /// The boot times that differ from the usual one.
    boot_times: Map<VmId, SimDuration>,
    roles: Map<GroupId, Vec<VmId>>,
    /// The roles at this point of the log. The World knows only the current ones.
    role_of: Map<VmId, GroupId>,
    other_copies: OtherCopies,
    stalls: Stalls,
    /// A hang outlasts a pause and a saved state.
    hung: Set<VmId>,
    /// The pause of a snapshot outlasts a live migration.
    paused: Set<VmId>,
    /// Roles that are being taken offline, each with whether that began with an order, to stop it or for maintenance.
    pending: Map<GroupId, bool>,
    /// Roles that were told to go offline, and have not got there yet, each with the reason for its VMs.
    ordered: Map<GroupId, Reason>,
    /// Clustered VMs that an administrator is saving in Hyper-V.
    saved_by_hand: Set<VmId>,
    /// Roles that a newly started cluster keeps for their own node.
    awaited: Set<GroupId>,
    /// Why the role of a VM is failed or offline. The VM may outlive that on a node that is cut off.
    verdicts: Map<VmId, Reason>,
    /// Hosts that the other nodes have removed, until they are members again.
    removed: Set<HostId>,
    /// Shared volumes that serve no I/O.
    stalled: Set<CsvId>,
    /// Hosts whose cluster service ended because it lost quorum.
    without_quorum: Set<HostId>,
    /// When the cluster service of a host last ended.
    ended: Map<HostId, SimTime>,
    /// Hosts that are shutting down. They stop their unclustered VMs.
    stopping: Set<HostId>,
    /// The last host that was shut down, and when. VMs that still ran on it stopped with it.
    off: Option<(HostId, SimTime)>,
    clusters: Map<Option<ClusterId>, ClusterLedger>,
}

impl Ledger {
    pub(super) fn only(vm: VmId) -> Self {
        Self { only: Some(vm), ..Self::default() }
    }

    /// Reads the new events. Starts over after a rewind or a change of branch.
    pub fn catch_up(&mut self, world: &World, log: &Log<Record<Event>>) {
        self.catch_up_by(world, log, usize::MAX);
    }

    /// As [`Self::catch_up`], but reads at most `limit` events. Returns true if none is left.
    pub fn catch_up_by(&mut self, world: &World, log: &Log<Record<Event>>, limit: usize) -> bool {
        if !log.continues(&self.bookmark) || !self.stalls.is_part_of(world) {
            *self = Self { only: self.only, ..Self::default() };
        }
        for record in log.iter_from(self.bookmark.read()).take(limit) {
            let at = Moment { time: record.time, event: record.id };
            self.note_orders(world, record.id);
            self.stalls.catch_up(world, record.id.0 as usize, &mut self.vms);
            self.on_event(world, &record.event, at);
            self.stalls.on_event(world, &record.event, at, &mut self.vms);
            if let Some((vm, reason)) = unrequested_turn_off(record, log) {
                self.on_unrequested_turn_off(vm, reason, at);
            }
        }
        self.bookmark = log.bookmark(self.bookmark.read().saturating_add(limit));
        self.stalls.catch_up(world, self.bookmark.read(), &mut self.vms);
        self.bookmark.read() == log.len()
    }

    /// The ledgers as they stand at `now`.
    pub fn views(&self, world: &World, now: SimTime) -> Vec<AvailabilityView> {
        self.vms.iter().filter_map(|(vm, account)| view(world, *vm, account, now)).collect()
    }

    /// The ledger of one VM at `now`; `None` if it never ran.
    pub fn view_of(&self, world: &World, vm: VmId, now: SimTime) -> Option<AvailabilityView> {
        view(world, vm, self.vms.get(&vm)?, now)
    }

    /// Each VM that ever ran, and why it is down at `now`. Unlike [`Self::views`], it reads no history.
    pub fn reasons(&self, now: SimTime) -> impl Iterator<Item = (VmId, Option<Reason>)> {
        self.vms.iter().map(move |(vm, account)| (*vm, account.reason_at(now)))
    }

    /// As [`Self::reasons`] and with all their outages, but only the VMs with a span that lasts beyond `since`.
    pub fn spans_since(
        &self,
        since: SimTime,
        now: SimTime,
    ) -> impl Iterator<Item = (VmId, Option<Reason>, Vec<Span>)> {
        let recent = self.vms.iter().filter(move |(_, account)| account.has_span_after(since));
        recent.map(move |(vm, account)| (*vm, account.reason_at(now), account.outages_at(now)))
    }

    /// The spans of one VM at `now`, even if it was deleted; `None` if it never ran.
    pub fn spans_of(&self, vm: VmId, now: SimTime) -> Option<Vec<Span>> {
        Some(self.vms.get(&vm)?.spans_at(now))
    }

    /// The spans in which one VM was down, and why it is down at `now`. A stall that the VM survived is not among them.
    pub fn outages_of(&self, vm: VmId, now: SimTime) -> Option<(Vec<Span>, Option<Reason>)> {
        self.vms.get(&vm).map(|account| (account.outages_at(now), account.reason_at(now)))
    }

    pub(crate) fn is_booting(&self, vm: VmId, now: SimTime) -> bool {
        self.vms.get(&vm).is_some_and(|account| account.reason_at(now) == Some(Reason::Boot))
    }

    /// The downtime of one VM at `now`.
    pub(crate) fn lost(&self, vm: VmId, now: SimTime) -> SimDuration {
        let spans = self.spans_of(vm, now).unwrap_or_default();
        total(spans.iter().filter(|span| span.cause.is_lost()))
    }

    /// The cluster's own ledger at `now`; `None` before it is formed, and once it is destroyed.
    pub fn cluster(&self, world: &World, now: SimTime) -> Option<ClusterView> {
        self.clusters.get(&Some(world.cluster_id()))?.view(&world.cluster()?.name, now)
    }

    fn on_event(&mut self, world: &World, event: &Event, at: Moment) {
        if self.other_copies.take(event, at, &mut self.vms, &self.hung) {
            return;
        }
        match event {
            Event::Cluster { host, note: event } => self.on_cluster_event(world, *host, event, at),
            Event::ServiceStopped { host, reason } => self.on_service_stopped(world, *host, *reason, at),
            Event::ServiceStarted(host) => _ = self.without_quorum.remove(host),
            Event::HostOff(host) => self.off = Some((*host, at.time)),
            Event::HostShuttingDown(machine) | Event::HostStarting(machine) => {
                let boots = matches!(event, Event::HostStarting(_));
                _ = if boots { self.stopping.remove(machine) } else { self.stopping.insert(*machine) };
                if let Some(vm) = world.vm_of(*machine) {
                    self.on_guest_restart(vm, boots, at);
                }
            }
            Event::VmClustered(vm) if self.is_tracked(*vm) => self.on_vm_clustered(world, *vm, at),
            Event::CsvPaused(csv) | Event::CsvFailed(csv) => _ = self.stalled.insert(*csv),
            Event::CsvResumed { csv, .. } => {
                self.stalled.remove(csv);
                self.on_volume_back(world, VmHome::Csv(*csv), at);
            }
            Event::CsvMaintained { csv, on: false } if !self.stalled.contains(csv) => {
                self.on_volume_back(world, VmHome::Csv(*csv), at)
            }
            Event::Upkeep(UpkeepEvent::RoleRemoved(role) | UpkeepEvent::RoleLost(role)) => {
                self.on_role_removed(*role, at)
            }
            Event::Upkeep(UpkeepEvent::ClusterRemoved(_)) => {
                let gone = self.roles.keys().filter(|role| world.former_groups.contains_key(role));
                gone.copied().collect::<Vec<_>>().into_iter().for_each(|role| self.on_role_removed(role, at));
            }
            Event::VmStarting { vm, host, restored } => self.on_vm_starting(*vm, *host, *restored, at),
            Event::VmStarted { vm, host, restored } => self.on_vm_started(*vm, *host, *restored, at),
            Event::VmStartFailed { vm, failure, .. } => self.on_held_back(*vm, reason_of(*failure), at),
            Event::VmSaving(vm) => self.on_vm_saving(*vm, at),
            Event::VmStopped { vm, host, .. } | Event::VmCritical { vm, host, .. }
                if self.is_elsewhere(*vm, *host) => {}
            Event::VmStopped { vm, host, why } => self.on_vm_stopped(world, *vm, *host, *why, at),
            Event::VmCritical { vm, host, critical: true } => self.on_vm_paused(world, *vm, *host, at),
            Event::VmCritical { vm, critical: false, .. } if self.hung.contains(vm) => {
                self.begin(*vm, Reason::Hung, at)
            }
            Event::VmCritical { vm, critical: false, .. } => self.end(*vm, |_| true, at),
            Event::VmReachable { vm, reachable, .. } => match self.vms.get_mut(vm) {
                Some(account) if *reachable => account.cuts.end(at.time),
                Some(account) => account.cuts.begin(Reason::Unreachable, at),
                None => (),
            },
            Event::FaultInjected(Fault { name: GUEST_HUNG, target: FaultTarget::Vm(vm) }) => {
                self.hung.insert(*vm);
                self.begin(*vm, Reason::Hung, at);
            }
            Event::FaultCleared(Fault { name: GUEST_HUNG, target: FaultTarget::Vm(vm) }) => {
                self.hung.remove(vm);
                self.end(*vm, |reason| reason == Reason::Hung, at);
            }
            Event::FaultInjected(Fault { name: VM_PAUSED, target: FaultTarget::Vm(vm) }) => {
                self.paused.insert(*vm);
                self.count_pause(*vm, at);
            }
            Event::FaultCleared(Fault { name: VM_PAUSED, target: FaultTarget::Vm(vm) }) => {
                self.paused.remove(vm);
                self.end(*vm, |reason| reason == Reason::Paused, at);
            }
            Event::Upkeep(UpkeepEvent::VolumeFull(_, vm)) => self.begin(*vm, Reason::VolumeFull, at),
            Event::Upkeep(UpkeepEvent::Vm(vm, VmChange::Boot(time))) => {
                _ = self.boot_times.insert(*vm, *time)
            }
            Event::MigrationStarted { vm, .. } if self.cause(*vm).is_none() => {
                self.begin(*vm, Reason::Copying, at)
            }
            Event::SwitchDecided { migration, .. } => {
                let vm = world.migrations.get(*migration).map(|known| known.vm);
                // A hung guest stays hung on the other host.
                if let Some(vm) = vm.filter(|vm| self.cause(*vm) != Some(Cause::Detection)) {
                    self.begin(vm, Reason::LastCopy, at);
                }
            }
            Event::MigrationCompleted { migration, .. } | Event::MigrationFailed { migration, .. } => {
                let Some(known) = world.migrations.get(*migration) else { return };
                let has_arrived = matches!(event, Event::MigrationCompleted { .. });
                if let Some(account) = self.vms.get_mut(&known.vm).filter(|_| has_arrived) {
                    account.on.take_if(|it| *it == known.from);
                    self.other_copies.switch(known.vm, known.to, account);
                }
                self.end(known.vm, |reason| matches!(reason, Reason::Copying | Reason::LastCopy), at);
                self.count_pause(known.vm, at);
            }
            _ => (),
        }
    }

    /// A pause counts only while nothing else keeps the VM down.
    fn count_pause(&mut self, vm: VmId, at: Moment) {
        if self.paused.contains(&vm) && self.vms.get(&vm).is_some_and(|account| !account.is_down()) {
            self.begin(vm, Reason::Paused, at);
        }
    }

    fn on_cluster_event(&mut self, world: &World, host: HostId, event: &ClusterEvent, at: Moment) {
        match event {
            ClusterEvent::ViewInstalled { .. } => {
                self.removed.remove(&host);
                self.on_host_in_cluster(world, host, at);
                let cluster = cluster_of_reporter(world, host);
                let ledger = self.clusters.entry(cluster).or_default();
                let was_down = ledger.reason().is_some();
                ledger.on_joined(host, at.time);
                if was_down {
                    let waits = |reason| matches!(reason, Reason::NoService | Reason::QuorumLost);
                    self.change_reasons(world, cluster, waits, Reason::NotPlaced, at);
                }
            }
            ClusterEvent::NodeRemoved(node) => {
                if let Some(lost) = host_of_or_former(&world.about(cluster_of_reporter(world, host)), *node) {
                    self.on_host_loss_detected(lost, at);
                }
            }
            ClusterEvent::AwaitsNode { group, .. } => _ = self.awaited.insert(*group),
            ClusterEvent::GroupState { group, state } => self.on_group_state(*group, *state, at),
            ClusterEvent::Role(group, Decision::PreemptedBy(_)) => {
                self.for_vms_of(*group, |ledger, vm| ledger.begin(vm, Reason::NoMemory, at));
            }
            _ => {
                if let Some((group, reason)) = held_role(event) {
                    self.for_vms_of(group, |ledger, vm| ledger.on_held_back(vm, reason, at));
                }
            }
        }
    }

    fn on_service_stopped(&mut self, world: &World, host: HostId, why: StopReason, at: Moment) {
        if why == StopReason::QuorumLost {
            self.without_quorum.insert(host);
        }
        self.ended.insert(host, at.time);
        self.on_move_abandoned(host, why, at);
        let cluster = cluster_of_reporter(world, host);
        let ledger = self.clusters.entry(cluster).or_default();
        ledger.on_left(host, why, at);
        if let Some(reason) = ledger.reason() {
            // No member is left to detect a failure or to restart a VM.
            let waits = |reason: Reason| {
                matches!(reason.cause(), Cause::Detection | Cause::Waiting) && reason != Reason::Hung
            };
            self.change_reasons(world, cluster, waits, cluster_down_reason(reason), at);
        }
    }

    /// Changes the reason of each VM in a cluster whose current reason matches.
    fn change_reasons(
        &mut self,
        world: &World,
        cluster: Option<ClusterId>,
        fits: fn(Reason) -> bool,
        new: Reason,
        at: Moment,
    ) {
        for (vm, account) in &mut self.vms {
            if account.state.reason().is_some_and(fits) && world.cluster_of_vm(*vm) == cluster {
                account.state.begin(new, at);
            }
        }
    }

    /// On a new host, a VM that still counted as up is now down: its old copy has lost its disk.
    fn on_vm_starting(&mut self, vm: VmId, host: HostId, restored: bool, at: Moment) {
        let Some(account) = self.vms.get_mut(&vm) else { return };
        let has_other_copy = self.other_copies.switch(vm, host, account);
        let is_restart = match account.state.cause() {
            None | Some(Cause::Brownout) => has_other_copy,
            Some(Cause::Planned | Cause::Ordered) => false,
            Some(_) => !restored || account.state.reason() != Some(Reason::NoMemory),
        };
        if is_restart {
            account.state.begin(Reason::Restart, at);
        }
    }

    fn on_vm_started(&mut self, vm: VmId, host: HostId, restored: bool, at: Moment) {
        if !self.is_tracked(vm) {
            return;
        }
        // An order to a role that was offline already has never been answered.
        if let Some(role) = self.role_of.get(&vm).filter(|it| !self.pending.contains_key(it)) {
            self.ordered.remove(role);
        }
        self.verdicts.remove(&vm);
        let boots = !restored && self.vms.contains_key(&vm);
        let booted = at.time + self.boot_time(vm);
        let account = self.vms.entry(vm).or_insert_with(|| Account::new(at.time));
        self.other_copies.switch(vm, host, account);
        account.state.end(at.time);
        if boots {
            account.boots.add(Reason::Boot, at, booted);
        }
        if self.hung.contains(&vm) {
            account.state.begin(Reason::Hung, at);
        }
    }

    /// Windows restarts inside a VM that goes on running. Only its boot shows that the shutdown was a restart.
    fn on_guest_restart(&mut self, vm: VmId, boots: bool, at: Moment) {
        let booted = at.time + self.boot_time(vm);
        let Some(account) = self.vms.get_mut(&vm) else { return };
        if !boots {
            account.shutdown = Some(at);
        } else if let Some(shutdown) = account.shutdown.take() {
            account.boots.add(Reason::Boot, shutdown, booted);
        }
    }

    fn on_vm_saving(&mut self, vm: VmId, at: Moment) {
        let reason = match self.role_of.get(&vm) {
            _ if self.cause(vm) == Some(Cause::Waiting) => return,
            _ if self.order_for(vm) == Some(Reason::VolumeMaintained) => Reason::VolumeMaintained,
            Some(_) => Reason::SavedToMove,
            None => self.orderly_stop_reason(vm),
        };
        self.begin(vm, reason, at);
    }

    fn on_vm_stopped(&mut self, world: &World, vm: VmId, host: HostId, why: VmStop, at: Moment) {
        let with_host = self.off == Some((host, at.time));
        let order = self.order_for(vm);
        let is_by_hand = self.saved_by_hand.remove(&vm) || order == Some(Reason::Ordered);
        let reason = match why {
            VmStop::Saved | VmStop::MovedAway => None,
            VmStop::ShutDown | VmStop::TurnedOff if order == Some(Reason::VolumeMaintained) => order,
            VmStop::ShutDown | VmStop::TurnedOff if with_host => Some(Reason::NodeStopped),
            VmStop::ShutDown | VmStop::TurnedOff | VmStop::Terminated if self.is_pending(vm) => {
                Some(Reason::StoppedToMove)
            }
            VmStop::ShutDown | VmStop::TurnedOff if !self.role_of.contains_key(&vm) => {
                Some(self.orderly_stop_reason(vm))
            }
            VmStop::ShutDown | VmStop::TurnedOff => Some(Reason::Ordered),
            VmStop::StorageLost => Some(Reason::NoDisk),
            // It was paused, and still waits for the same reason.
            VmStop::IsolationOver if self.vms.get(&vm).is_some_and(Account::is_down) => None,
            _ if let Some(known) = self.known_loss(world, vm, host) => Some(known),
            VmStop::ServiceEnded if self.without_quorum.contains(&host) => Some(Reason::QuorumLost),
            VmStop::HostLost
            | VmStop::ServiceEnded
            | VmStop::GuestCrashed
            | VmStop::MadeToFail
            | VmStop::Terminated
            | VmStop::IsolationOver => Some(self.unless_unmonitored(world, vm, host, Reason::Unnoticed)),
        };
        let Some(account) = self.vms.get_mut(&vm) else { return };
        if let Some(reason) = reason {
            account.state.begin(reason, at);
        }
        if why == VmStop::Saved && is_by_hand && account.is_leaving() {
            account.state.correct(Reason::Ordered);
        }
        if !matches!(why, VmStop::MovedAway | VmStop::Saved) {
            self.hung.remove(&vm);
            self.paused.remove(&vm);
            account.boots.end(at.time);
        }
        (account.on, account.last, account.shutdown) = (None, Some(host), None);
    }

    /// Why an unclustered VM stops in an orderly way.
    fn orderly_stop_reason(&self, vm: VmId) -> Reason {
        let host = self.vms.get(&vm).and_then(|account| account.on);
        if host.is_some_and(|host| self.stopping.contains(&host)) {
            Reason::NodeStopped
        } else {
            Reason::Ordered
        }
    }

    fn on_vm_paused(&mut self, world: &World, vm: VmId, host: HostId, at: Moment) {
        if self.ended.get(&host) == Some(&at.time) {
            self.begin(vm, self.unless_unmonitored(world, vm, host, Reason::Isolated), at);
        } else if self.cause(vm) != Some(Cause::Storage) {
            self.begin(vm, Reason::NoDisk, at);
        }
    }

    /// A VM that has ended for lack of this volume now only waits to be started.
    fn on_volume_back(&mut self, world: &World, volume: VmHome, at: Moment) {
        for (vm, account) in &mut self.vms {
            let has_ended = account.on.is_none() && account.state.reason() == Some(Reason::NoDisk);
            if has_ended && world.vms.contains(*vm) && world.vm_homes(*vm).all(|home| home == volume) {
                let order = self
                    .verdicts
                    .get(vm)
                    .copied()
                    .filter(|it| matches!(it, Reason::Ordered | Reason::VolumeMaintained));
                account.state.begin(
                    if self.role_of.contains_key(vm) {
                        order.unwrap_or(Reason::Failed)
                    } else {
                        Reason::NoRole
                    },
                    at,
                );
            }
        }
    }

    /// Hyper-V tries to start a VM without a role before its host has joined and reaches the shared volumes, and never again.
    fn on_host_in_cluster(&mut self, world: &World, host: HostId, at: Moment) {
        let works = |home| matches!(home, VmHome::Csv(csv) if !self.stalled.contains(&csv));
        for (vm, account) in &mut self.vms {
            let waits = account.was_on(host)
                && account.on.is_none()
                && account.state.reason() == Some(Reason::NoDisk);
            if waits
                && !self.role_of.contains_key(vm)
                && world.vms.contains(*vm)
                && world.vm_homes(*vm).all(works)
            {
                account.state.begin(Reason::NoRole, at);
            }
        }
    }

    /// `reason` if a cluster monitors the VM, and otherwise why none does.
    fn unless_unmonitored(&self, world: &World, vm: VmId, host: HostId, reason: Reason) -> Reason {
        match (self.role_of.get(&vm), self.clusters.get(&cluster_of_reporter(world, host))) {
            (Some(_), Some(cluster)) => cluster.reason().map_or(reason, cluster_down_reason),
            (None, _) | (_, None) => Reason::NoRole,
        }
    }

    /// A node has left after it stopped a VM, and before another node took that over.
    fn on_move_abandoned(&mut self, host: HostId, why: StopReason, at: Moment) {
        for (_, account) in &mut self.vms {
            if account.is_leaving() && account.on.is_none() && account.was_on(host) {
                match why {
                    StopReason::Ordered => account.state.correct(Reason::NodeStopped),
                    _ => account.state.begin(Reason::Unnoticed, at),
                }
            }
        }
    }

    /// The other nodes have detected the loss of this host, so its VMs now wait for an owner.
    fn on_host_loss_detected(&mut self, host: HostId, at: Moment) {
        self.removed.insert(host);
        for (_, account) in &mut self.vms {
            if account.was_on(host)
                && matches!(account.state.reason(), Some(Reason::Unnoticed | Reason::QuorumLost))
            {
                account.state.begin(Reason::NodeLost, at);
            }
        }
    }

    fn is_tracked(&self, vm: VmId) -> bool {
        self.only.is_none_or(|only| only == vm)
    }

    fn is_elsewhere(&self, vm: VmId, host: HostId) -> bool {
        self.vms.get(&vm).and_then(|account| account.on).is_some_and(|on| on != host)
    }

    fn boot_time(&self, vm: VmId) -> SimDuration {
        self.boot_times.get(&vm).copied().unwrap_or(GUEST_BOOT)
    }

    fn cause(&self, vm: VmId) -> Option<Cause> {
        self.vms.get(&vm)?.state.cause()
    }

    fn begin(&mut self, vm: VmId, reason: Reason, at: Moment) {
        if let Some(account) = self.vms.get_mut(&vm) {
            account.state.begin(reason, at);
        }
    }

    fn end(&mut self, vm: VmId, fits: fn(Reason) -> bool, at: Moment) {
        if let Some(account) = self.vms.get_mut(&vm).filter(|it| it.state.reason().is_some_and(fits)) {
            account.state.end(at.time);
        }
    }
}

/// The VM and what it then waits for, if no administrator has asked for this turn-off.
fn unrequested_turn_off(record: &Record<Event>, log: &Log<Record<Event>>) -> Option<(VmId, Reason)> {
    let Event::VmStopped { vm, why: VmStop::TurnedOff, .. } = record.event else { return None };
    let mut causes = successors(Some(record), |it| log.get(it.cause?.0 as usize));
    causes.find_map(|it| match it.event {
        // A node that returns turns off a VM that it no longer owns. The new owner has not got it to run.
        Event::Cluster { .. } | Event::ServiceStarted(_) => Some((vm, Reason::Failed)),
        // The cluster takes a guest's loss of power for a stop.
        Event::FaultInjected(Fault { name: "HostPowerLost", .. }) => Some((vm, Reason::LeftOffline)),
        _ => None,
    })
}

/// The reason for a VM whose cluster is down for this reason.
fn cluster_down_reason(reason: Reason) -> Reason {
    if reason == Reason::QuorumLost { reason } else { Reason::NoService }
}

/// The role that an event holds back, and why.
fn held_role(event: &ClusterEvent) -> Option<(GroupId, Reason)> {
    Some(match event {
        ClusterEvent::Role(group, Decision::Waits(Wait::Memory, _)) => (*group, Reason::NoMemory),
        ClusterEvent::Role(group, Decision::Waits(Wait::Provider, _)) => (*group, Reason::Provider),
        ClusterEvent::Role(group, Decision::Waits(Wait::Retry, _)) | ClusterEvent::LeftFailed(group) => {
            (*group, Reason::Failed)
        }
        ClusterEvent::Role(group, Decision::Waits(Wait::Affinity, _))
        | ClusterEvent::NoNodeLeft(group)
        | ClusterEvent::AntiAffinityConflict(group)
        | ClusterEvent::GroupFailed { group, failure: None | Some(VmFailure::NoPossibleOwner) } => {
            (*group, Reason::NoNode)
        }
        _ => return None,
    })
}

const fn reason_of(failure: VmFailure) -> Reason {
    match failure {
        VmFailure::NoStorage => Reason::NoDisk,
        VmFailure::NoMemory => Reason::NoMemory,
        _ => Reason::Failed,
    }
}

fn view(world: &World, vm: VmId, account: &Account, now: SimTime) -> Option<AvailabilityView> {
    let spans = account.spans_at(now);
    let not_up = total(spans.iter().filter(|span| span.cause != Cause::Brownout));
    Some(AvailabilityView {
        vm,
        name: world.vms.get(vm)?.name.clone(),
        began: account.began,
        up: now.since(account.began).saturating_sub(not_up),
        lost: total(spans.iter().filter(|span| span.cause.is_lost())),
        spans,
        now,
    })
}
