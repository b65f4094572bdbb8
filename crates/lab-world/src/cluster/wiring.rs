//! The wiring between the cluster services and everything else: inputs in, outputs carried out.

use lab_cluster::Database;
use lab_cluster::rules::timing::DEFEND;
use lab_cluster::{
    CORE_GROUP, ClusterEvent, ClusterService, Input, Order, Output, Phase, StartMode, StopReason, Timer,
    Witness, WitnessHealth,
};
use lab_kernel::{EventId, SimDuration};
use lab_units::{ClusterId, GroupId, HostId, Name, NodeId, NodeSet};

use crate::due::Due;
use crate::event::{Event, VmStop};
use crate::group_names::CORE_GROUP_NAME;
use crate::refusal::{ClusterRefusal, Refusal};
use crate::state::Power;
use crate::timing;
use crate::world::{Cx, World};

/// How long an evicted node takes to close its connections; assumed.
const CLOSING: SimDuration = SimDuration::from_millis(1);

impl World {
    pub fn host_of(&self, node: NodeId) -> Option<HostId> {
        self.cluster()?.nodes.get(&node).copied()
    }

    /// The node that a machine is in the cluster in focus.
    pub fn node_of(&self, host: HostId) -> Option<NodeId> {
        let member = self.hosts.get(host)?.membership.as_ref()?;
        (member.cluster == self.focus.cluster).then_some(member.node)
    }

    /// The host whose node answers for the cluster: the one in focus, or else the quorate member with the
    /// lowest id. While all members are regrouping, one answers from its last state; roles keep running and
    /// orders wait.
    pub fn answering(&self) -> Option<HostId> {
        self.answering_for(self.focus.cluster)
    }

    /// The cluster service on that host.
    pub fn answering_service(&self) -> Option<&ClusterService> {
        self.hosts[self.answering()?].service()
    }

    /// The latest database on the disk of one of these nodes, for when none of them answers.
    pub fn newest_stored_database(&self, nodes: impl Iterator<Item = HostId>) -> Option<&Database> {
        nodes.filter_map(|host| self.hosts[host].stored_database()).max_by_key(|database| database.tag)
    }

    fn answering_for(&self, cluster: ClusterId) -> Option<HostId> {
        let nodes = &self.clusters.get(cluster)?.nodes;
        let asked = self.focus.host.filter(|_| cluster == self.focus.cluster);
        let first = |fits: fn(&ClusterService) -> bool| {
            nodes
                .values()
                .copied()
                .filter(|host| asked.is_none_or(|asked| asked == *host))
                .find(|host| !self.hangs(*host) && self.hosts[*host].service().is_some_and(fits))
        };
        first(ClusterService::is_quorate).or_else(|| first(|service| service.phase() == Phase::Regrouping))
    }

    /// The database as the node that answers knows it.
    pub fn database(&self) -> Option<&Database> {
        self.database_of(self.focus.cluster)
    }

    /// The same for any cluster.
    pub fn database_of(&self, cluster: ClusterId) -> Option<&Database> {
        self.hosts[self.answering_for(cluster)?].service()?.database()
    }

    /// True if every member has stored what the node that answers knows, and no order, no change of votes and no
    /// regroup is under way; true also if no node answers.
    pub fn is_stored_everywhere(&self) -> bool {
        let service_of = |node| self.host_of(node).and_then(|host| self.hosts[host].service());
        let Some(first) = self.answering_service() else { return true };
        let Some(known) = first.database().filter(|database| database.prior_votes.is_none()) else {
            return false;
        };
        let has_stored = |service: &ClusterService| {
            let is_known = service.database().is_some_and(|database| database.tag == known.tag);
            is_known && service.phase() != Phase::Regrouping
        };
        !self.orders_are_open()
            && first.members().iter().all(|member| service_of(member).is_some_and(has_stored))
    }

    /// The node that keeps the witness for the cluster.
    pub fn witness_keeper(&self) -> Option<NodeId> {
        self.cluster_services().find(|service| service.owns_witness()).map(ClusterService::me)
    }

    /// The witness that the cluster is configured with, as any node's database says.
    pub fn configured_witness(&self) -> Option<Witness> {
        let stored = || {
            let nodes = self.cluster()?.nodes.values();
            nodes.filter_map(|host| self.hosts[*host].stored_database()).max_by_key(|database| database.tag)
        };
        self.database().or_else(stored)?.witness
    }

    pub fn group_name(&self, group: GroupId) -> Name {
        let label = self.clusters.values().find_map(|cluster| cluster.labels.get(&group));
        let unknown = || {
            if group == CORE_GROUP { CORE_GROUP_NAME.into() } else { format!("{group}").into() }
        };
        label.or(self.former_groups.get(&group)).cloned().unwrap_or_else(unknown)
    }

    pub(crate) fn admit_start_service(&self, host: HostId) -> Result<(), Refusal> {
        let machine = self.admit_running(host)?;
        match &machine.membership {
            None => Err(Refusal::NotANode(machine.name.clone())),
            Some(member) if member.service.is_some() => Err(Refusal::NodeAlreadyUp(machine.name.clone())),
            Some(_) => self.admit_enabled(host),
        }
    }

    /// The cluster service of a host, or why there is none: no power, no node, not started.
    pub(crate) fn admit_service(&self, host: HostId) -> Result<&ClusterService, Refusal> {
        let machine = self.hosts.get(host).ok_or(Refusal::Gone)?;
        if let Some(service) = machine.service() {
            return Ok(service);
        }
        self.admit_running(host)?;
        let name = machine.name.clone();
        Err(if machine.membership.is_some() { Refusal::NodeNotUp(name) } else { Refusal::NotANode(name) })
    }

    /// Refuses a quarantined node.
    pub fn admit_join(&self, host: HostId) -> Result<(), Refusal> {
        let barred = self
            .node_of(host)
            .filter(|node| self.database().is_some_and(|database| database.quarantined().contains(*node)));
        barred.map_or(Ok(()), |_| Err(ClusterRefusal::Quarantined(self.host_name(host)).into()))
    }

    /// Whether the services on these hosts can be stopped, all of them, one after the other.
    pub fn admit_stop_services(&self, hosts: &[HostId]) -> Result<(), Refusal> {
        let mut quorate = Vec::new();
        for host in hosts {
            let service = self.admit_service(*host)?;
            if service.phase() == Phase::Leaving {
                return Err(Refusal::NodeStopping(self.host_name(*host)));
            }
            quorate.extend(Some(service).filter(|service| service.is_quorate()));
        }
        let going = quorate.iter().map(|service| service.me()).collect();
        quorate.iter().try_for_each(|service| self.admit_without(service, going, NodeSet::EMPTY))
    }

    pub(crate) fn admit_stop_cluster(&self) -> Result<(), Refusal> {
        let cluster = self.cluster().ok_or(Refusal::NoCluster)?;
        let runs = |host: &HostId| {
            self.hosts[*host].service().is_some_and(|service| service.phase() != Phase::Leaving)
        };
        if cluster.nodes.values().any(runs) { Ok(()) } else { Err(Refusal::ClusterNotAnswering) }
    }

    pub(crate) fn stop_cluster(&mut self, cx: &mut Cx<'_>) {
        let nodes: Vec<HostId> = self.node_hosts().collect();
        for host in nodes {
            self.feed(host, Input::StopCluster, cx);
        }
    }

    /// Refuses to let nodes go, or to evict one, if the rest of `service`'s view would be below quorum (facts: quorum
    /// §6). A view that was force-started ignores votes, and ends only with its last node.
    pub(crate) fn admit_without(
        &self,
        service: &ClusterService,
        going: NodeSet,
        evicted: NodeSet,
    ) -> Result<(), Refusal> {
        let Some(database) = service.database() else { return Ok(()) };
        let stays = |id: &NodeId| {
            let other = self.host_of(*id).and_then(|host| self.hosts[host].service());
            !going.contains(*id) && other.is_none_or(|other| other.phase() != Phase::Leaving)
        };
        let staying: NodeSet = service.members().iter().filter(stays).collect();
        let (left, needed) = database.votes_left(staying, evicted, self.witness_health(database));
        if left >= needed || (service.is_forced() && !staying.is_empty()) {
            return Ok(());
        }
        let names: Vec<Name> =
            going.iter().filter_map(|node| self.host_of(node)).map(|host| self.host_name(host)).collect();
        let names: Vec<&str> = names.iter().map(Name::as_str).collect();
        let node = names.join(", ").into();
        Err(Refusal::QuorumWouldBeLost { node, left, needed })
    }

    /// Refuses settings that would leave the view below quorum. New votes take effect only when a majority of
    /// them has stored the change, so this change would never finish and would block everything that waits
    /// for it.
    pub(crate) fn admit_votes(&self, next: &lab_cluster::Database) -> Result<(), Refusal> {
        let service = self.answering_service();
        let service = service.ok_or(Refusal::ClusterNotAnswering)?;
        let votes = |node| next.nodes.get(&node).is_some_and(|entry| entry.weight > 0);
        if !next.disk_only && !service.members().iter().any(votes) {
            return Err(ClusterRefusal::NobodyVotes.into());
        }
        let (left, needed) = next.votes_left(service.members(), NodeSet::EMPTY, self.witness_health(next));
        if left >= needed || service.is_forced() {
            return Ok(());
        }
        Err(Refusal::VotesWouldNotSuffice(left, needed))
    }

    /// The old witness is removed before the new one is added, so the nodes alone must have enough votes.
    pub(crate) fn admit_witness_change(
        &self,
        database: &lab_cluster::Database,
        witness: Option<Witness>,
        disk_only: bool,
    ) -> Result<(), Refusal> {
        let service = self.answering_service();
        let members = service.ok_or(Refusal::ClusterNotAnswering)?.members();
        let next = lab_cluster::Database { witness, witness_stopped: false, disk_only, ..database.clone() };
        if witness != database.witness && database.needs_witness(members) {
            self.admit_votes(&lab_cluster::Database { witness: None, disk_only: false, ..next.clone() })?;
        }
        self.admit_votes(&next)
    }

    /// The health of the witness in `database`. A witness that is up still counts as failed if the leader
    /// cannot take it, because the leader has no path or another partition holds it. So does one that is stopped.
    pub fn witness_health(&self, database: &lab_cluster::Database) -> WitnessHealth {
        let Some(witness) = database.witness else { return WitnessHealth::Absent };
        let tried = self
            .leading()
            .filter(|leader| leader.database().is_some_and(|database| database.witness == Some(witness)));
        // A leader does not try a stopped witness, so it knows nothing against starting it.
        let tried = tried.filter(|leader| leader.database().is_some_and(|it| !it.witness_stopped));
        let missed = tried.and_then(ClusterService::witness_health) == Some(WitnessHealth::Failed);
        let works = self.is_witness_up(witness) && !missed && !database.witness_stopped;
        if works { WitnessHealth::Online } else { WitnessHealth::Failed }
    }

    /// True if the cluster runs, and an administrator has taken its witness offline.
    pub fn is_witness_stopped(&self) -> bool {
        self.database().is_some_and(|database| database.witness_stopped)
    }

    /// True while the leader is still trying to take the witness.
    pub fn awaits_witness(&self) -> bool {
        self.leading().is_some_and(ClusterService::is_taking_witness)
    }

    /// The leader's service in the view of the answering node.
    pub fn leading(&self) -> Option<&ClusterService> {
        let leader = self.answering_service()?.leader()?;
        self.hosts[self.host_of(leader)?].service().filter(|service| service.leader() == Some(leader))
    }

    /// True if there is a witness and it is up.
    pub fn witness_answers(&self) -> bool {
        self.configured_witness().is_some_and(|witness| self.is_witness_up(witness))
    }

    /// True if there is a witness and the way from this host to it works. The witness itself may be down.
    pub fn has_path_to_witness(&self, host: HostId) -> bool {
        self.configured_witness().is_some_and(|witness| match witness {
            Witness::Disk(lun) => self.reaches_lun(host, lun),
            Witness::FileShare | Witness::Cloud => self.on_client_network(host),
        })
    }

    fn is_witness_up(&self, witness: Witness) -> bool {
        match witness {
            Witness::Disk(lun) => self.luns[lun].up && self.arrays[self.luns[lun].array].up,
            Witness::FileShare | Witness::Cloud => self.is_share_up(),
        }
    }

    /// Starts the service process; it joins or forms by itself.
    pub(crate) fn start_service(&mut self, host: HostId, mode: StartMode, cx: &mut Cx<'_>) {
        // The members would take it for an evicted node.
        if self.awaits_welcome(host) {
            cx.after(timing::SERVICE_RESTART, Due::StartService { host, boot: self.hosts[host].boot, mode });
            return;
        }
        let Some(member) = &self.hosts[host].membership else { return };
        if member.service.is_none() && !member.is_disabled && self.finds_directory(host, mode, cx) {
            let stored = Some(lab_cluster::Database::clone(&member.stored));
            self.launch_service(host, stored, Input::Start(mode), cx);
        }
    }

    /// Creates the service process from the node's stored database, if any, and feeds it its first input.
    pub(crate) fn launch_service(
        &mut self,
        host: HostId,
        stored: Option<lab_cluster::Database>,
        first: Input,
        cx: &mut Cx<'_>,
    ) {
        let Some(member) = self.member_mut(host) else { return };
        member.run += 1;
        member.late = false;
        (member.adapters, member.looked) = (None, None);
        member.service = Some(ClusterService::new(member.node, stored));
        member.heartbeats = member.stored.heartbeats();
        let outer = cx.cause();
        cx.emit_as_cause(Event::ServiceStarted(host));
        self.forget_routes(host);
        self.report_adapters(host, cx);
        self.feed(host, first, cx);
        self.feed(host, Input::Version(self.hosts[host].version), cx);
        self.report_hour(host, cx);
        self.report_memory(host, cx);
        self.report_disks(host, cx);
        self.report_locks(host, cx);
        self.report_surviving_vms(host, cx);
        self.on_paths_of_hosts_changed(&[host], cx);
        cx.set_cause(outer);
    }

    pub(crate) fn on_service_start_due(&mut self, host: HostId, boot: u32, mode: StartMode, cx: &mut Cx<'_>) {
        let on =
            self.hosts.get(host).is_some_and(|machine| machine.boot == boot && machine.power == Power::On);
        if on {
            self.start_service(host, mode, cx);
        }
    }

    /// The service checks its disks every few seconds, but is not woken if storage has not changed. Otherwise idle
    /// disks would take most of the run time.
    pub(crate) fn on_service_timer(&mut self, host: HostId, run: u32, timer: Timer, cx: &mut Cx<'_>) {
        if let Timer::Defend(_) = timer {
            let now = Some(self.storage_changes);
            let Some(member) = self.member_mut(host) else {
                return;
            };
            let service = member.service.as_ref().filter(|_| member.run == run);
            // Asking the service walks over its disks, so the answer is kept until its next input.
            if member.looked == now
                && service.is_some_and(|service| member.settled || service.can_skip_defence())
            {
                member.settled = true;
                cx.mark_routine();
                cx.after(DEFEND, Due::ServiceTimer { host, run, timer });
                return;
            }
            member.looked = now;
        }
        self.feed_run(host, run, Input::Timer(timer), cx);
    }

    /// Feeds an input to a service, unless it has restarted since `run`.
    pub(crate) fn feed_run(&mut self, host: HostId, run: u32, input: Input, cx: &mut Cx<'_>) {
        if self.is_current_run(host, run) {
            self.feed(host, input, cx);
        }
    }

    pub(crate) fn is_current_run(&self, host: HostId, run: u32) -> bool {
        self.hosts
            .get(host)
            .and_then(|machine| machine.membership.as_ref())
            .is_some_and(|member| member.run == run)
    }

    /// Feeds an input to a service, or queues it if the service is hung or slow.
    pub(crate) fn feed(&mut self, host: HostId, input: Input, cx: &mut Cx<'_>) {
        if let Some(input) = self.queue_input(host, input, cx) {
            self.process_input(host, input, cx);
        }
    }

    /// Lets the service process an input, and carries out its outputs.
    pub(crate) fn process_input(&mut self, host: HostId, input: Input, cx: &mut Cx<'_>) {
        self.with_focus(self.cluster_of(host), |world| world.step_service(host, input, cx));
    }

    fn step_service(&mut self, host: HostId, input: Input, cx: &mut Cx<'_>) {
        let Some(member) = self.member_mut(host) else { return };
        member.settled = false;
        let Some(service) = member.service.as_mut() else { return };
        let mut out = Vec::new();
        let base = service.database().map(|database| database.tag).unwrap_or_default();
        let is_cold = service.view_epoch().is_none();
        service.set_time(cx.now());
        service.on(input, &mut out);
        let leads = service.leader() == Some(service.me());
        let is_forced_start = service.generation() > Some(base.generation());
        self.record_answers(host, &out);
        let new_view = out.iter().any(|out| matches!(out, Output::Note(ClusterEvent::ViewInstalled { .. })));
        // One batch of outputs can cover many groups. A disk's event is the cause of its roles' events, but
        // one role's event is not the cause of the next role's.
        let mut role = None;
        let mut outputs = out.into_iter();
        while let Some(out) = outputs.next() {
            let other = |group: &GroupId| role.is_none_or(|(last, _)| last != *group);
            if let Some(group) = self.group_of(&out).filter(other) {
                if let Some((_, before)) = role {
                    cx.set_cause(before);
                }
                role = self.has_vms(group).then(|| (group, cx.cause()));
            }
            let owner = self.owner_that_logs(host, &out, outputs.as_slice());
            self.apply_output(owner.unwrap_or(host), out, cx);
        }
        if new_view && leads {
            if is_forced_start {
                self.on_forced_start();
            }
            self.repeat_lost_orders(host, base, is_cold, cx);
        }
        if new_view {
            self.repeat_orders(cx);
        }
        self.follow_forced_database(cx);
        self.configure_netft(host, cx);
        self.end_isolation_if_member(host);
    }

    /// The group that this output is about.
    fn group_of(&self, out: &Output) -> Option<GroupId> {
        match out {
            Output::Note(
                ClusterEvent::GroupOwner { group, .. }
                | ClusterEvent::GroupState { group, .. }
                | ClusterEvent::GroupFailed { group, .. }
                | ClusterEvent::MoveFailed { group, .. }
                | ClusterEvent::Role(group, _),
            ) => Some(*group),
            Output::Service { group, .. } => Some(*group),
            Output::Vm { vm, .. } => self.vms.get(*vm)?.group,
            Output::Note(_)
            | Output::Send { .. }
            | Output::Broadcast { .. }
            | Output::Disk { .. }
            | Output::Share(_)
            | Output::After(..)
            | Output::Motive(..)
            | Output::Stopped(_) => None,
        }
    }

    fn apply_output(&mut self, host: HostId, out: Output, cx: &mut Cx<'_>) {
        let run = self.hosts[host].membership.as_ref().map_or(0, |member| member.run);
        match out {
            Output::Send { to, message } => self.send(host, NodeSet::of(to), message, cx),
            Output::Broadcast { to, message } => self.send(host, to, message, cx),
            Output::Disk { lun, command } => self.send_to_disk((host, run), lun, command, cx.now(), cx),
            Output::Share(command) => {
                let input = Box::new(Input::Share(self.share_reply(host, command)));
                cx.after(timing::STORAGE_ANSWER, Due::Answer { host, run, input });
            }
            Output::Service { group, order } => self.on_service_order(host, group, order, cx),
            Output::Vm { vm, order } => self.on_vm_order(host, vm, order, cx),
            Output::After(span, timer) => {
                cx.after(span, Due::ServiceTimer { host, run, timer });
            }
            Output::Note(note) => {
                let evicted =
                    if let ClusterEvent::NodeEvicted(node) = &note { self.host_of(*node) } else { None };
                let new_view = matches!(note, ClusterEvent::ViewInstalled { .. });
                let given_up =
                    if let ClusterEvent::LeftFailed(group) | ClusterEvent::NoNodeLeft(group) = &note {
                        Some(*group)
                    } else {
                        None
                    };
                if let ClusterEvent::GroupFailed { group, failure: Some(lab_cluster::VmFailure::NoStorage) } =
                    note
                {
                    self.note_lost_storage(group);
                }
                let moves_core = matches!(note, ClusterEvent::GroupOwner { group: CORE_GROUP, .. });
                let event = EventId(cx.events() as u32);
                self.record_obstacles(event, &self.obstacles_behind(host, &note));
                self.record_cluster_event(host, &note, event);
                cx.emit_as_cause(Event::Cluster { host, note });
                if moves_core {
                    self.on_core_moved(host, cx);
                }
                if new_view {
                    self.recheck_redirected_io(host, cx);
                }
                if let Some(group) = given_up {
                    self.on_csv_failed(group, cx);
                }
                // A node that is down or paused would learn of its eviction later. The lab removes its membership at
                // once.
                match evicted {
                    Some(down) if self.hosts[down].service().is_none() => self.on_evicted(down, cx),
                    Some(paused) if self.is_paused(paused) => {
                        self.on_service_ended(paused, StopReason::Evicted, cx)
                    }
                    Some(_) | None => (),
                }
            }
            Output::Motive(group, motive) => self.record_motive(group, motive, cx),
            Output::Stopped(reason) => self.on_service_ended(host, reason, cx),
        }
    }

    /// Handles a service process that exited or was killed. The service manager may restart it.
    pub(crate) fn on_service_ended(&mut self, host: HostId, reason: StopReason, cx: &mut Cx<'_>) {
        self.remove_service_process(host, reason, cx);
        self.on_paths_of_hosts_changed(&[host], cx);
        let machine = &self.hosts[host];
        let mode = match reason {
            StopReason::Ordered | StopReason::Evicted => None,
            StopReason::QuorumLost
            | StopReason::Removed
            | StopReason::NoNetwork
            | StopReason::ReservationLost
            | StopReason::Quarantined
            | StopReason::Killed => Some(StartMode::Normal),
            StopReason::ForcedElsewhere => Some(StartMode::PreventQuorum),
        };
        if let (Some(mode), Power::On) = (mode, machine.power) {
            cx.after(timing::SERVICE_RESTART, Due::StartService { host, boot: machine.boot, mode });
        }
        self.continue_shutdown(host, cx);
    }

    /// Removes the process and ends or isolates the roles on its host. The stored database stays.
    pub(crate) fn remove_service_process(&mut self, host: HostId, reason: StopReason, cx: &mut Cx<'_>) {
        let Some(member) = self.member_mut(host) else { return };
        let Some(service) = member.service.take() else { return };
        if let Some(database) = service.on_disk() {
            member.stored = database.clone().into();
        }
        member.run += 1;
        member.last_stop = Some(reason);
        self.clear_service_faults(host);
        let outer = cx.cause();
        cx.emit_as_cause(Event::ServiceStopped { host, reason });
        self.record_service_stop(host, reason, cx);
        self.stop_or_isolate_vms(host, reason, cx);
        let mounted: Vec<_> = self.luns.ids().filter(|lun| self.luns[*lun].mounted.contains(&host)).collect();
        self.dismount_all(host);
        self.on_coordinator_lost(host, cx);
        // A VM that is no role goes on running, and has lost its disk.
        mounted.into_iter().for_each(|lun| self.on_mount_changed(lun, cx));
        for (_, share) in self.cluster_part().witness_shares.iter_mut() {
            share.lock = share.lock.filter(|holder| *holder != host);
        }
        if reason == StopReason::Evicted {
            self.on_evicted(host, cx);
        }
        cx.set_cause(outer);
    }

    /// Ends a host's membership, and stops the VMs that it kept while isolated.
    pub(crate) fn on_evicted(&mut self, host: HostId, cx: &mut Cx<'_>) {
        for vm in self.surviving_vms(host) {
            self.stop_instance(vm, host, VmStop::IsolationOver, cx);
        }
        let Some(member) = self.cluster_part().members.replace(host, None) else { return };
        if let Some(cluster) = self.cluster_part().clusters.get_mut(member.cluster) {
            cluster.nodes.remove(&member.node);
            cluster.open_orders.retain(|order| *order != Order::AddNode(member.node));
            cluster.former.insert(member.node, (host, cx.now()));
        }
        if self.hosts[host].power == Power::Off {
            self.set_leftover(
                host,
                self.clusters.get(member.cluster).map(|cluster| cluster.name.clone()),
                cx,
            );
        }
        self.close_routes_from(host, member.node, cx);
        self.drop_routes_of(host);
    }

    /// The other nodes lose their routes to an evicted node, just after its last messages have arrived.
    fn close_routes_from(&self, evicted: HostId, peer: NodeId, cx: &mut Cx<'_>) {
        for &(host, _, network) in self.routes.keys().filter(|(_, speaker, _)| *speaker == evicted) {
            let Some(member) = &self.hosts[host].membership else { continue };
            let slowest = self.networks.values().map(|network| network.latency).max().unwrap_or_default();
            let input = Box::new(Input::RouteDown { peer, network });
            cx.after(slowest + CLOSING, Due::Answer { host, run: member.run, input });
        }
    }

    /// True if a VM is in this group.
    pub fn has_vms(&self, group: GroupId) -> bool {
        self.vms_of(group).next().is_some()
    }
}

impl crate::state::Host {
    /// The database this node would start from: the running service's, or the copy on its disk.
    pub fn stored_database(&self) -> Option<&Database> {
        let member = self.membership.as_ref()?;
        member.service.as_ref().and_then(ClusterService::on_disk).or(Some(&member.stored))
    }
}
