//! The physics of live migration: the network, the bandwidth share and the failures. [`crate::precopy`] does
//! the copy, and the cluster services do the handshake around it.

use lab_cluster::{Input, VmFailure, VmReport};
use lab_kernel::{SimDuration, SimTime};
use lab_units::{BitsPerSec, HostId, MigrationId, NetworkId, NodeId, VmId};

use crate::command::{PolicyChange, StopRuleName};
use crate::converged::SmbCategory;
use crate::due::Due;
use crate::event::{Event, VmStop};
use crate::fault::Moment;
use crate::host::transport::Transport;
use crate::precopy::{AutoConverge, Fact, Next, Pass, Phase, Policy, Precopy, StopRule, Wire};
use crate::refusal::{Refusal, admitted};
use crate::state::{InstanceState, Migration, MigrationState, Power};
use crate::timing;
use crate::world::{Cx, World};

impl World {
    /// The migration of a VM that is under way.
    pub fn migration_of(&self, vm: VmId) -> Option<MigrationId> {
        self.running_migrations.iter().rev().find(|(_, moved)| *moved == vm).map(|(id, _)| *id)
    }

    pub(crate) fn set_migration_policy(&mut self, change: &PolicyChange, cx: &mut Cx<'_>) {
        *self.compute_part().policy = admitted(self.changed_policy(change));
        cx.emit(Event::MigrationPolicySet);
    }

    pub(crate) fn changed_policy(&self, change: &PolicyChange) -> Result<Policy, Refusal> {
        let mut policy = match change.stop_rule {
            None => self.policy,
            Some(StopRuleName::HyperV) => Policy::hyper_v(),
            Some(StopRuleName::Xen) => Policy::xen(),
            Some(StopRuleName::Qemu) => Policy::qemu(),
            Some(StopRuleName::Vmware) => Policy::vmware(),
        };
        policy.max_bandwidth = match change.max_bandwidth {
            None => self.policy.max_bandwidth,
            Some(0) => None,
            Some(bytes) => Some(BitsPerSec(bytes.checked_mul(8).ok_or(Refusal::BandwidthLimitTooHigh)?)),
        };
        let limit = change.downtime_limit_nanos.map(SimDuration::from_nanos);
        match &mut policy.stop {
            StopRule::HyperV { max_passes, downtime_limit } => {
                *max_passes = change.max_passes.unwrap_or(*max_passes);
                *downtime_limit = limit.unwrap_or(*downtime_limit);
            }
            StopRule::Xen { max_passes, .. } => *max_passes = change.max_passes.unwrap_or(*max_passes),
            StopRule::Qemu { downtime_limit, .. } => *downtime_limit = limit.unwrap_or(*downtime_limit),
            StopRule::Vmware { downtime_limit, max_passes, .. } => {
                *downtime_limit = limit.unwrap_or(*downtime_limit);
                *max_passes = change.max_passes.unwrap_or(*max_passes);
            }
        }
        let nothing = change.max_passes == Some(0) || limit.is_some_and(SimDuration::is_zero);
        if nothing { Err(Refusal::PolicyWithoutBandwidth) } else { Ok(policy) }
    }

    pub(crate) fn admit_migration_options(&self) -> Result<(), Refusal> {
        if matches!(self.policy.stop, StopRule::Qemu { .. }) {
            Ok(())
        } else {
            Err(Refusal::RuleWithoutOptions)
        }
    }

    pub(crate) fn set_migration_options(
        &mut self,
        slow: Option<bool>,
        differences: Option<bool>,
        cx: &mut Cx<'_>,
    ) {
        if let StopRule::Qemu { auto_converge, host, .. } = &mut self.compute_part().policy.stop {
            if let Some(on) = slow {
                *auto_converge = on.then_some(AutoConverge::DEFAULT);
            }
            match differences {
                Some(true) => host.wire = Wire::Xbzrle,
                Some(false) => host.wire = Wire::Plain,
                None => (),
            }
        }
        cx.emit(Event::MigrationPolicySet);
    }

    pub(crate) fn admit_cancel_migration(&self, migration: MigrationId) -> Result<(), Refusal> {
        match self.migrations.get(migration).map(|migration| migration.state) {
            Some(MigrationState::Running) => Ok(()),
            Some(MigrationState::Completed | MigrationState::Failed(_)) => Err(Refusal::MigrationEnded),
            None => Err(Refusal::Gone),
        }
    }

    /// The source's hypervisor begins to copy; the destination has reserved memory.
    pub(crate) fn begin_migration(&mut self, vm: VmId, from: HostId, to: NodeId, cx: &mut Cx<'_>) {
        let Some(to) = self.host_of(to) else {
            return self.report_soon(vm, from, VmReport::MigrationFailed(VmFailure::PeerLost), cx);
        };
        let runs = self.hosts[from].instances.get(&vm).is_some_and(|instance| instance.state.runs());
        let (wait, failure) = match self.connect_migration(from, to) {
            _ if !runs => (SimDuration::ZERO, VmFailure::NotRunning),
            (wait, Err(failure)) => (wait, failure),
            // Nothing comes back: the attempt ends when the connection times out.
            (wait, Ok(_)) if !self.hosts[to].migration_port => {
                (wait + timing::TCP_TIMEOUT, VmFailure::PortBlocked)
            }
            (wait, Ok(network)) => return self.begin_copy(vm, from, to, network, wait, cx),
        };
        let report = VmReport::MigrationFailed(failure);
        if wait.is_zero() {
            return self.report_soon(vm, from, report, cx);
        }
        let (boot, run) = (self.hosts[from].boot, self.run_of(vm, from));
        cx.after(wait, Due::VmStep { vm, host: from, boot, run, report });
    }

    /// Starts the copy, once the destination has room. Its setup takes longer by the `wait` for the connection.
    pub(crate) fn begin_copy(
        &mut self,
        vm: VmId,
        from: HostId,
        to: HostId,
        network: NetworkId,
        wait: SimDuration,
        cx: &mut Cx<'_>,
    ) {
        self.compute_part().vms[vm].writer.skip_until(cx.now());
        let transport = self.hosts[from].transport.under(&self.policy.stop);
        let network =
            if transport == Transport::Smb { self.network_of_smb(from, to, network) } else { network };
        let mut policy = transport.applied_to(self.policy);
        policy.costs.setup += wait;
        let copy = Precopy::new(policy, self.vms[vm].layout.clone(), cx.now());
        let (memory, work) = (self.vms[vm].assigned, self.vms[vm].work);
        let bandwidth = self.networks[network].bandwidth;
        let first_limit = transport.most_at_first(&self.rates);
        let starts_slowly = matches!(policy.stop, StopRule::HyperV { .. }) && first_limit < bandwidth;
        let transport_limit = if starts_slowly { first_limit } else { transport.most(&self.rates) };
        let migration = self.compute_part().migrations.insert(Migration {
            vm,
            from,
            to,
            network,
            bandwidth,
            started: cx.now(),
            paused: None,
            ended: None,
            state: MigrationState::Running,
            copy: Some(Box::new(copy)),
            policy,
            transport,
            memory,
            work,
            passes: Vec::new(),
            reason: None,
            sent: lab_units::Bytes::ZERO,
            rate: BitsPerSec(0),
            transport_limit,
            bottleneck: None,
            cut: None,
            generation: 0,
        });
        self.compute_part().running_migrations.push((migration, vm));
        if starts_slowly {
            let limit = transport.most(&self.rates);
            cx.after(policy.costs.setup + timing::STREAM_RAMP, Due::FullSpeed { migration, limit });
        }
        cx.emit_as_cause(Event::MigrationStarted { migration, vm, from, to, network });
        self.record_running(vm, from, cx);
        self.report_vm(vm, from, VmReport::MigrationStarted, cx);
        self.on_moment(Moment::Setup, cx);
        self.wake_migration(migration, cx);
        self.schedule_rate_update(cx);
    }

    /// The slow start of a migration is over, and is not what limits it.
    pub(crate) fn on_full_speed(&mut self, id: MigrationId, limit: BitsPerSec, cx: &mut Cx<'_>) {
        let migration = self.compute_part().migrations.get_mut(id);
        if let Some(migration) = migration.filter(|it| it.state == MigrationState::Running) {
            (migration.transport_limit, migration.bottleneck) = (limit, None);
            self.schedule_rate_update(cx);
        }
    }

    /// SMB leaves the network on which it has connected, if there are faster ones.
    fn network_of_smb(&self, from: HostId, to: HostId, first: NetworkId) -> NetworkId {
        let channels = self.smb_channels(from, to, SmbCategory::LiveMigration);
        let used = channels.into_iter().map(|(nic, _)| self.nics[nic].network);
        used.min_by_key(|network| *network != first).unwrap_or(first)
    }

    /// Changes a migration's rate, after advancing the copy at the old rate.
    ///
    /// Without a rate a copy is either cut off, and gives up after the time-out, or has nothing to send at present.
    pub(crate) fn set_rate(&mut self, id: MigrationId, rate: BitsPerSec, cut: bool, cx: &mut Cx<'_>) {
        let known = &self.migrations[id];
        if known.rate == rate && known.cut.is_some() == cut {
            return;
        }
        self.advance_migration(id, cx);
        let Some(migration) =
            self.compute_part().migrations.get_mut(id).filter(|m| m.state == MigrationState::Running)
        else {
            return;
        };
        let mended = migration.cut.filter(|_| !cut);
        migration.rate = rate;
        migration.cut = if cut { migration.cut.or(Some(cx.now())) } else { None };
        if let (Some(since), Some(copy)) = (mended, &mut migration.copy) {
            copy.extend_handover(cx.now().since(since));
        }
        if rate == BitsPerSec(0) && !cut && mended.is_none() {
            return;
        }
        migration.generation += 1;
        let generation = migration.generation;
        let outer = cx.cause();
        if rate > BitsPerSec(0) || cut {
            cx.emit_as_cause(Event::MigrationRate { migration: id, rate });
        }
        if cut {
            cx.after(timing::TCP_TIMEOUT, Due::MigrationTimeout { migration: id, generation });
        }
        self.wake_migration(id, cx);
        cx.set_cause(outer);
    }

    fn wake_migration(&mut self, id: MigrationId, cx: &mut Cx<'_>) {
        let migration = &self.migrations[id];
        if migration.waits_for_its_link() {
            return;
        }
        let generation = migration.generation;
        let wake = migration.copy.as_ref().and_then(|copy| copy.next_wake(migration.rate));
        if let Some(span) = wake {
            cx.after(span, Due::Migration { migration: id, generation });
        }
    }

    pub(crate) fn on_migration_due(&mut self, id: MigrationId, generation: u32, cx: &mut Cx<'_>) {
        let current = self
            .migrations
            .get(id)
            .is_some_and(|m| m.state == MigrationState::Running && m.generation == generation);
        if !current {
            return;
        }
        self.advance_migration(id, cx);
        if self.migrations[id].state == MigrationState::Running {
            self.wake_migration(id, cx);
        }
    }

    pub(crate) fn on_migration_timeout(&mut self, id: MigrationId, generation: u32, cx: &mut Cx<'_>) {
        let dead = self.migrations.get(id).is_some_and(|migration| {
            migration.state == MigrationState::Running && migration.generation == generation
        });
        if dead {
            self.fail_migration(id, VmFailure::PeerLost, cx);
        }
    }

    /// Advances a guest's memory writes to the current time.
    pub(crate) fn advance_writes(&mut self, vm: VmId, cx: &mut Cx<'_>) {
        match self.migration_of(vm) {
            Some(migration) => self.advance_migration(migration, cx),
            None => self.compute_part().vms[vm].writer.skip_until(cx.now()),
        }
    }

    fn advance_migration(&mut self, id: MigrationId, cx: &mut Cx<'_>) {
        let part = self.compute_part();
        let migration = &mut part.migrations[id];
        if migration.waits_for_its_link() {
            return;
        }
        let Some(copy) = &mut migration.copy else { return };
        let facts = copy.advance(cx.now(), migration.rate, &mut part.vms[migration.vm].writer);
        migration.sent = copy.transferred();
        for fact in facts {
            self.on_copy_fact(id, fact, cx);
        }
    }

    fn on_copy_fact(&mut self, id: MigrationId, fact: Fact, cx: &mut Cx<'_>) {
        let migration = &mut self.compute_part().migrations[id];
        match fact {
            Fact::CopyBegan { .. } => {
                self.on_moment(Moment::Pass(1), cx);
                self.schedule_rate_update(cx);
            }
            Fact::PassEnded { pass, next, .. } => {
                self.on_pass_ended(id, pass, cx);
                if !matches!(next, Next::StopAndCopy(_) | Next::GiveUp(_)) {
                    self.on_moment(Moment::Pass(pass.number + 1), cx);
                }
            }
            Fact::LastPageSent { pass, .. } => {
                self.on_pass_ended(id, pass, cx);
                self.on_moment(Moment::Handover, cx);
                self.schedule_rate_update(cx);
            }
            Fact::GuestStopped { at, reason } => {
                migration.paused = Some(at);
                migration.reason = Some(reason);
                let (vm, from) = (migration.vm, migration.from);
                cx.emit_as_cause(Event::SwitchDecided { migration: id, reason });
                self.set_instance(vm, from, InstanceState::Blackout);
                self.record_running(vm, from, cx);
                self.follow_vm(vm, cx);
                self.on_moment(Moment::StopAndCopy, cx);
                // The cap on the rate is lifted for the last copy.
                self.schedule_rate_update(cx);
            }
            Fact::Resumed { at, .. } => self.complete_migration(id, at, cx),
            Fact::GaveUp { reason, .. } => {
                migration.reason = Some(reason);
                self.fail_migration(id, VmFailure::NotConverging, cx);
            }
        }
    }

    fn on_pass_ended(&mut self, id: MigrationId, pass: Pass, cx: &mut Cx<'_>) {
        let (number, sent, dirtied) = (pass.number, pass.bytes, pass.dirtied.0);
        self.compute_part().migrations[id].passes.push(pass);
        cx.emit(Event::PassEnded { migration: id, pass: number, sent, dirtied });
    }

    /// The guest runs on the destination, and nowhere else.
    fn complete_migration(&mut self, id: MigrationId, at: SimTime, cx: &mut Cx<'_>) {
        // The storage handle moves last: without a path to the VM's files it cannot go on there
        // (facts: migration §1).
        let Migration { vm, to, .. } = self.migrations[id];
        // In a shared-nothing migration the files have already moved.
        let has_files = match self.storage_move_towards(vm, to) {
            Some(plan) => self.may_open(to, plan.home),
            None => self.may_open(to, self.vms[vm].home) && self.may_open_other_homes(to, vm),
        };
        if !has_files {
            return self.fail_migration(id, VmFailure::NoStorage, cx);
        }
        let from = self.migrations[id].from;
        if self.hosts[from].system_drive != self.hosts[to].system_drive {
            return self.fail_migration(id, VmFailure::Registration, cx);
        }
        let blackout = self.migrations[id].copy.as_ref().map_or(SimDuration::ZERO, |copy| copy.blackout());
        self.end_migration(id, MigrationState::Completed, at);
        self.compute_part().vms[vm].registered = to;
        self.compute_part().vms[vm].uses_set_b ^= true;
        if self.storage_move_towards(vm, to).is_some() {
            self.switch_to_new_files(vm, cx);
        }
        cx.emit_as_cause(Event::MigrationCompleted { migration: id, blackout });
        self.set_instance(vm, to, InstanceState::Running);
        self.record_arrival(vm, to, cx);
        cx.emit(Event::MigrationReceived(id));
        self.stop_instance(vm, from, VmStop::MovedAway, cx);
        self.on_memory_changed(vm, to, cx);
        self.report_vm(vm, to, VmReport::Arrived, cx);
        self.report_vm(vm, from, VmReport::MigratedAway, cx);
        self.follow_demand(vm, cx);
        self.on_moment(Moment::Announcement, cx);
        // The VM's volume may have failed during the blackout.
        if self.host_running(vm) == Some(to) && !self.reaches_disks(to, vm) {
            self.recheck_disks_of(vm, to, cx);
        }
        self.schedule_rate_update(cx);
    }

    /// The source keeps a complete VM until the destination runs it, so the VM continues on the source.
    pub(crate) fn fail_migration(&mut self, id: MigrationId, failure: VmFailure, cx: &mut Cx<'_>) {
        self.advance_writes(self.migrations[id].vm, cx);
        let Migration { vm, from, to, network, state, .. } = self.migrations[id];
        if state != MigrationState::Running {
            return;
        }
        self.end_migration(id, MigrationState::Failed(failure), cx.now());
        let outer = cx.cause();
        let event = cx.emit_as_cause(Event::MigrationFailed { migration: id, failure });
        let obstacles = match failure {
            VmFailure::PeerLost => Vec::from_iter(self.connection_obstacle(from, to, network)),
            _ => self.obstacles_to_run(vm, to, failure),
        };
        self.record_obstacles(event, &obstacles);
        self.compute_part().vms[vm].writer.set_speed(1_000);
        if self.hosts[from]
            .instances
            .get(&vm)
            .is_some_and(|instance| instance.state == InstanceState::Blackout)
        {
            self.compute_part().vms[vm].writer.advance_paused_to(cx.now());
            self.set_instance(vm, from, InstanceState::Running);
            self.follow_vm(vm, cx);
        }
        self.record_running(vm, from, cx);
        self.unreserve(vm, to);
        if self.storage_move_towards(vm, to).is_some() {
            self.fail_storage_move(vm, cx);
        }
        self.report_vm(vm, from, VmReport::MigrationFailed(failure), cx);
        if self.hosts[to].service().is_some() {
            self.feed(to, Input::Vm { vm, report: VmReport::IncomingLost }, cx);
        }
        self.schedule_rate_update(cx);
        cx.set_cause(outer);
    }

    fn end_migration(&mut self, id: MigrationId, state: MigrationState, at: SimTime) {
        let part = self.compute_part();
        let migration = &mut part.migrations[id];
        (migration.state, migration.ended, migration.copy) = (state, Some(at), None);
        part.running_migrations.retain(|(other, _)| *other != id);
    }

    /// One end of a migration lost its instance of the VM: the source's crash ends it for good, the destination's
    /// leaves the VM where it was.
    pub(crate) fn on_migration_end_lost(&mut self, vm: VmId, host: HostId, cx: &mut Cx<'_>) {
        let Some(id) = self.migration_of(vm) else { return };
        let Migration { from, to, .. } = self.migrations[id];
        if host == from {
            self.fail_migration(id, VmFailure::SourceLost, cx);
        } else if host == to && self.hosts[to].power != Power::Off {
            // A host that lost its power sends nothing, so its peer notices only at the timeout.
            self.fail_migration(id, VmFailure::PeerLost, cx);
        }
    }

    /// The running copies on a network go on with its new bandwidth.
    pub(crate) fn on_bandwidth_changed(&mut self, network: NetworkId, cx: &mut Cx<'_>) {
        let bandwidth = self.networks[network].bandwidth;
        for (_, migration) in self.compute_part().migrations.iter_mut() {
            if migration.network == network && migration.state == MigrationState::Running {
                migration.bandwidth = bandwidth;
            }
        }
        self.schedule_rate_update(cx);
    }

    pub(crate) fn skip_migration_id(&mut self) {
        self.compute_part().migrations.skip();
    }
}

impl Migration {
    /// The rate of its network after protocol overhead.
    pub fn payload_rate(&self) -> BitsPerSec {
        crate::network::connectivity::payload_of(self.bandwidth)
    }

    /// True if all pages have arrived, but a cut link blocks the handover.
    fn waits_for_its_link(&self) -> bool {
        self.cut.is_some() && self.copy.as_ref().is_some_and(|copy| copy.phase() == Phase::Handover)
    }
}
