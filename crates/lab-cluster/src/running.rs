//! The running service process: its state, and the dispatch of inputs to its parts.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use lab_kernel::SimDuration;
use lab_units::map::Map;
use lab_units::{Bytes, GroupId, LunId, NodeId, NodeSet, VmId, WindowsVersion};

use crate::database::replication::Replica;
use crate::database::{Database, Tag};
use crate::deadline::DeadlineTimers;
use crate::hosting::Hosting;
use crate::io::{ClusterEvent, Input, Output, StartMode, StopReason, Timer, VmFailure};
use crate::leader::Leader;
use crate::membership::Membership;
use crate::message::{Message, Report, Request};
use crate::network::Networks;
use crate::orders::Order;
use crate::roles::failover::FailureHistory;
use crate::roles::group_sets::StartTimers;
use crate::rules::{Rules, rules};
use crate::storage::disks::Disks;
use crate::witness::WitnessClient;

/// The state of a running service. Only `db` outlives the process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Running {
    pub(crate) me: NodeId,
    /// This node's copy of the database; also what is on its disk.
    pub(crate) db: Replica,
    pub(crate) membership: Membership,
    pub(crate) hosting: Hosting,
    pub(crate) disks: Disks,
    pub(crate) deadlines: DeadlineTimers,
    pub(crate) leaving: bool,
    /// All nodes were ordered to stop, so none takes a group.
    pub(crate) stops_cluster: bool,
    pub(crate) witness: WitnessClient,
    pub(crate) leader: Option<Box<Leader>>,
    /// This host's memory for clustered VMs, if known.
    pub(crate) memory: Option<Bytes>,
    /// What its VMs use beyond that, if known.
    pub(crate) memory_use: Option<crate::roles::balance::MemoryUse>,
    pub(crate) unreachable_disks: Vec<LunId>,
    /// The VMs that a backup has locked, on any node.
    pub(crate) locked_vms: Vec<VmId>,
    /// Requests to be sent when there is a leader again.
    pub(crate) waiting: Vec<Request>,
    /// Orders that no leader has answered yet, with their numbers.
    pub(crate) orders: Vec<(u64, Order)>,
    pub(crate) serial: u64,
    pub(crate) stopped: Option<StopReason>,
    pub(crate) networks: Networks,
    /// Leader: recent failures. Kept while this node leads consecutive views.
    pub(crate) failures: FailureHistory,
    pub(crate) start_timers: StartTimers,
    /// Leader: nodes that have joined since the last reconciliation.
    pub(crate) joined: NodeSet,
    pub(crate) hour: u32,
    /// The version of Windows on this host, once it is reported.
    pub(crate) version: Option<WindowsVersion>,
    /// Started with IgnorePersistentState, and no leader knows that yet.
    pub(crate) keeps_offline: bool,
    /// The last failure of each group here, with the version of the database at that time. While that is still the
    /// version, no answer of the leader has arrived.
    pub(crate) reported_failures: Map<GroupId, (Tag, Option<VmFailure>)>,
}

/// A value derived from the rest of the state. Digests and debug output ignore it.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Derived<T>(pub(crate) T);

impl<T> std::fmt::Debug for Derived<T> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("..")
    }
}

impl<T> Hash for Derived<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Running {
    pub(crate) fn new(me: NodeId, db: Arc<Database>, reach: NodeSet, serial: u64) -> Self {
        Self {
            me,
            db: Replica::new(db, me),
            membership: Membership::new(reach.without(me)),
            hosting: Hosting::default(),
            disks: Disks::default(),
            deadlines: DeadlineTimers::default(),
            leaving: false,
            stops_cluster: false,
            witness: WitnessClient::new(me),
            leader: None,
            memory: None,
            memory_use: None,
            unreachable_disks: Vec::new(),
            locked_vms: Vec::new(),
            waiting: Vec::new(),
            orders: Vec::new(),
            serial,
            stopped: None,
            networks: Networks::default(),
            failures: FailureHistory::default(),
            start_timers: StartTimers::default(),
            joined: NodeSet::EMPTY,
            hour: 0,
            version: None,
            keeps_offline: false,
            reported_failures: Map::new(),
        }
    }

    pub(crate) fn start(&mut self, mode: StartMode, out: &mut Vec<Output>) {
        self.keeps_offline = mode == StartMode::IgnorePersistentState;
        self.join(mode, out);
    }

    pub(crate) fn on(&mut self, input: Input, out: &mut Vec<Output>) {
        match input {
            Input::Stop => self.on_stop(out),
            Input::StopCluster => self.on_stop_cluster(out),
            Input::Message { from, message } => self.on_message(from, message, out),
            Input::Timer(timer) => self.on_timer(timer, out),
            Input::Disk { lun, command, reply } => self.on_disk(lun, &command, reply, out),
            Input::Share(reply) => self.on_share(reply, out),
            Input::Vm { vm, report } => self.on_vm(vm, report, out),
            Input::Service { group, report } => self.on_service(group, report, out),
            Input::Order(order) => self.queue_order(order, out),
            Input::Clock(hour) => self.on_clock(hour),
            Input::Version(version) => self.version = Some(version),
            Input::LockedVms(vms) => self.locked_vms = vms,
            Input::MemoryUse(memory_use) => self.on_memory_use(*memory_use, out),
            Input::UnreachableDisks(disks) => self.on_unreachable_disks(disks, out),
            Input::Memory(memory) => self.on_memory(memory, out),
            // Answered by ClusterService, which knows the routes.
            Input::Start(_) | Input::Adapters(_) | Input::RouteUp { .. } | Input::RouteDown { .. } => (),
        }
        self.finish_step(out);
    }

    /// True if this report would change nothing and get no answer, so the caller may skip it. The tests deliver such
    /// reports to check that. Without quorum, every node repeats its report each second, and these repeats are most of
    /// all messages.
    pub(crate) fn can_skip_report(&self, from: NodeId, report: &Report) -> bool {
        let same = self.witness.unreachable_from().contains(from) == report.witness_unreachable;
        self.is_idle() && same && self.db.node_set().contains(from) && self.is_redundant_report(from, report)
    }

    /// True if [`Self::finish_step`] has nothing to do.
    pub(crate) fn is_idle(&self) -> bool {
        self.stopped.is_none()
            && self.db.is_flushed()
            && !self.leads()
            && self.deadlines.are_current(&self.db)
    }

    /// The work at the end of every step.
    pub(crate) fn finish_step(&mut self, out: &mut Vec<Output>) {
        self.sync_deadline_timers(out);
        self.run_leader_tasks(out);
        self.flush(out);
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Vec<Output>) {
        if self.stopped.is_some() {
            return;
        }
        if let Message::Report(report) = &message {
            self.learn_of_newcomers(report);
            self.learn_of_forced_start(report);
        }
        if !self.known_nodes().contains(from) {
            return self.on_outsider(from, &message, out);
        }
        match message {
            Message::Report(report) => self.on_report(from, report, out),
            Message::Propose { epoch, members } => self.on_propose(from, epoch, members, out),
            Message::Accept { epoch } => self.on_accept(from, epoch, out),
            Message::NoQuorum { epoch, votes, total, outdated } => {
                self.on_no_quorum(from, epoch, (votes, total, outdated), out);
            }
            Message::Install(install) => self.on_install(from, install, out),
            Message::Hosting { epoch, groups, memory } => self.on_hosting(from, epoch, groups, memory, out),
            Message::Request(request) => self.on_request(from, request, out),
            Message::Update { after, changes } => self.on_update(from, after, &changes, out),
            Message::Stored(tag) => self.on_stored(from, tag),
            Message::Resync { tag, unheard, witness, lacking_disks } => {
                self.on_resync(from, (tag, unheard, witness, lacking_disks), out)
            }
            Message::Heard(heard) => self.on_heard(from, heard, out),
            Message::Ordered(number) => self.on_ordered(number, out),
            Message::NeedDatabase => self.on_need_database(from, out),
            Message::Snapshot(database) => self.on_snapshot(from, database, out),
            Message::Move { group, to, kind } => self.on_move(from, group, to, kind, out),
            Message::Fail { group, vm } => self.on_fail(from, group, vm, out),
            Message::CancelMove(group) => self.on_cancel_move(group, out),
            Message::MigrateOffer { group, vm } => self.on_migrate_offer(from, group, vm, out),
            Message::MigrateReady(group) => self.on_migrate_ready(from, group, out),
            Message::MigrateRefused { group, failure } => self.on_migrate_refused(from, group, failure, out),
            Message::MigrateCancelled(group) => self.on_migrate_cancelled(from, group, out),
            Message::LeaveGranted => self.on_leave_granted(out),
            Message::Goodbye => self.on_goodbye(from, out),
            Message::Evicted => self.on_evicted(out),
            Message::Quarantined => self.on_quarantined(out),
            Message::Welcome(_) => (),
        }
    }

    /// Handles a message from a node that is not, or no longer, part of the cluster.
    fn on_outsider(&mut self, from: NodeId, message: &Message, out: &mut Vec<Output>) {
        match message {
            Message::Evicted => self.on_evicted(out),
            // A leader that evicted itself.
            Message::Goodbye if self.members().contains(from) => self.on_goodbye(from, out),
            // The sender was forced after its eviction, and a forced partition wins (facts: quorum §6).
            Message::Report(report) if report.tag.generation() > self.db.tag.generation() => {
                self.stop_if_removed(report, out);
            }
            // A sender with a later database was added by an update that this node has missed.
            Message::Report(report) if self.current_leader().is_some() && report.tag <= self.db.tag => {
                self.send(from, Message::Evicted, out);
            }
            // A third node that has missed the eviction too would wait for the sender, and the cluster would never form.
            Message::Report(report) if report.tag < self.db.tag => self.send(from, Message::Evicted, out),
            _ => (),
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Vec<Output>) {
        match timer {
            Timer::RegroupTick(epoch) => self.on_regroup_tick(epoch, out),
            Timer::RegroupOpen(epoch) => self.on_regroup_open(epoch, out),
            Timer::JoinPause(node) => self.end_join_pause(node),
            Timer::Quiet(token) => self.on_quiet(token, out),
            Timer::RegroupAccept(token) => self.on_regroup_deadline(token, out),
            Timer::JoinRetry(epoch) => self.on_join_retry(epoch, out),
            Timer::Defend(token) => self.on_defend(token, out),
            Timer::Arbitrate(token) => self.on_arbitrate(token, out),
            Timer::WitnessRetry(token) => self.on_witness_retry(token, out),
            Timer::Resync(token) => self.on_resync_timer(token, out),
            Timer::RetryGroup(group, token) => self.on_retry_group(group, token, out),
            Timer::RestartPeriod(group, token) => self.on_restart_period(group, token),
            Timer::FailoverPeriod(group, token) => self.on_failover_period(group, token),
            Timer::Register(group) => self.update_registration(group, out),
            Timer::StartOrder(token) => self.on_start_order_timer(token, out),
            Timer::Deadline(token) => self.on_deadline(token),
            Timer::NetworkJudgement(token) => self.on_network_judgement(token, out),
            // Answered by ClusterService, which knows the routes.
            Timer::NetworkReport(_) => (),
        }
    }

    pub(crate) fn rules(&self) -> &'static Rules {
        rules(self.db.version)
    }

    /// True while this node leads a view and is not regrouping.
    pub(crate) fn leads(&self) -> bool {
        self.leader.is_some()
    }

    /// A unique token for a timer.
    pub(crate) fn next_token(&mut self) -> u64 {
        self.serial += 1;
        self.serial
    }

    pub(crate) fn on_all_networks_lost(&mut self, out: &mut Vec<Output>) {
        log_event(
            ClusterEvent::NoNetwork {
                starting: !self.membership.is_regrouping() && self.membership.view().is_none(),
            },
            out,
        );
        self.stop(StopReason::NoNetwork, out);
    }

    pub(crate) fn stop(&mut self, reason: StopReason, out: &mut Vec<Output>) {
        // A node that loses quorum while the whole cluster stops must not restart and try to join.
        let is_meant = self.stops_cluster && reason == StopReason::QuorumLost;
        self.stopped.get_or_insert(if is_meant { StopReason::Ordered } else { reason });
        self.orders.drain(..).for_each(|_| log_event(ClusterEvent::OrderIgnored, out));
        self.yield_witness(out);
    }

    /// Sends to another node, or delivers at once to this one.
    pub(crate) fn send(&mut self, to: NodeId, message: Message, out: &mut Vec<Output>) {
        if to == self.me {
            self.on_message(to, message, out);
        } else {
            out.push(Output::Send { to, message });
        }
    }

    pub(crate) fn send_to_members(&self, message: Message, out: &mut Vec<Output>) {
        broadcast(self.members().without(self.me), message, out);
    }

    /// Sends a request to the leader, now or as soon as there is one.
    pub(crate) fn send_request(&mut self, request: Request, out: &mut Vec<Output>) {
        match self.current_leader() {
            Some(leader) => self.send(leader, Message::Request(request), out),
            None if self.membership.view().is_some() => self.waiting.push(request),
            None => (),
        }
    }

    /// Reports to the leader now, or with the next report of hosted groups.
    fn on_memory(&mut self, memory: Bytes, out: &mut Vec<Output>) {
        if self.memory.replace(memory) != Some(memory) && self.current_leader().is_some() {
            self.send_request(Request::Memory(memory), out);
        }
    }

    /// Keeps an administrator's order until a leader answers it, because the current leader may have died unnoticed.
    fn queue_order(&mut self, order: Order, out: &mut Vec<Output>) {
        if self.membership.view().is_none() {
            return log_event(ClusterEvent::OrderIgnored, out);
        }
        let number = self.next_token();
        self.orders.push((number, order));
        if self.orders.len() == 1 {
            self.send_order(out);
        }
    }

    /// Sends the oldest unanswered order to the leader.
    pub(crate) fn send_order(&mut self, out: &mut Vec<Output>) {
        if let (Some(leader), Some((number, order))) = (self.current_leader(), self.orders.first().cloned()) {
            self.send(leader, Message::Request(Request::Order { number, order }), out);
        }
    }

    fn on_ordered(&mut self, number: u64, out: &mut Vec<Output>) {
        if self.orders.first().is_some_and(|(first, _)| *first == number) {
            self.orders.remove(0);
            self.send_order(out);
        }
    }
}

pub(crate) fn log_event(event: ClusterEvent, out: &mut Vec<Output>) {
    out.push(Output::Note(event));
}

pub(crate) fn broadcast(to: NodeSet, message: Message, out: &mut Vec<Output>) {
    if !to.is_empty() {
        out.push(Output::Broadcast { to, message });
    }
}

pub(crate) fn set_timer(span: SimDuration, timer: Timer, out: &mut Vec<Output>) {
    out.push(Output::After(span, timer));
}
