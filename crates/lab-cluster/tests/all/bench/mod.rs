//! A small rack for tests: services, links, disks with persistent reservations, a share and hypervisors, in simulated
//! time. It models only what the service needs; the full model is lab-world.

pub mod canon;
pub mod disk;
pub mod hypervisor;
pub mod sabotage;
pub mod safety;
pub mod schedule;

use std::collections::BTreeSet;

use lab_cluster::{
    ClusterEvent, ClusterService, Database, DiskCommand, DiskReply, Group, GroupKind, GroupState, Input,
    Message, Order, Output, Phase, ShareCommand, ShareReply, StartMode, StopReason, Tag, Tenant, VmReport,
    Wanted, Witness,
};
use lab_kernel::{SimDuration, SimTime};
use lab_units::map::Map;
use lab_units::{Bytes, CsvId, GroupId, LunId, NetworkId, NodeId, NodeSet, VmId, WindowsVersion};

use disk::Disk;
use hypervisor::Hypervisor;
use safety::{Safety, ViewState};
use schedule::Agenda;

pub const WITNESS_LUN: LunId = LunId(1);
pub const CSV_LUN: LunId = LunId(2);
pub const CSV: GroupId = GroupId(1);
pub const DISK_LUN: LunId = LunId(3);
pub const DISK_GROUP: GroupId = GroupId(2);
const NETWORK: NetworkId = NetworkId(1);

pub fn secs(secs: u64) -> SimDuration {
    SimDuration::from_secs(secs)
}

pub fn node(id: u32) -> NodeId {
    NodeId(id)
}

pub fn set(ids: &[u32]) -> NodeSet {
    ids.iter().map(|id| NodeId(*id)).collect()
}

/// VMs whose files are on the ordinary disk. They share its group.
pub const COLOCATED: [VmId; 2] = [VmId(11), VmId(12)];

/// The disk with its VMs as a group.
pub fn disk_with_vms(owner: u32) -> Group {
    let kind =
        GroupKind::WithDisks { files: Some(DISK_LUN), whole: vec![], vms: COLOCATED.map(tenant).to_vec() };
    Group::new(kind, node(owner))
}

/// A VM to which the disk is passed through.
pub fn vm_with_disk(owner: u32) -> Group {
    let kind = GroupKind::WithDisks { files: None, whole: vec![DISK_LUN], vms: vec![tenant(COLOCATED[0])] };
    Group::new(kind, node(owner))
}

fn tenant(vm: VmId) -> Tenant {
    Tenant { vm, memory: Bytes::gib(1), wanted: Wanted::Online }
}

pub fn vm_group(vm: u32) -> GroupId {
    GroupId(100 + vm)
}

#[derive(Clone, Debug)]
enum Due {
    Input { node: NodeId, incarnation: u32, input: Input },
    Message { from: NodeId, to: NodeId, message: Message },
    Beat { at: NodeId, from: NodeId, version: u32, up: bool },
    DiskCommand { node: NodeId, incarnation: u32, lun: LunId, command: DiskCommand },
    ShareCommand { node: NodeId, incarnation: u32, command: ShareCommand },
    Hypervisor { node: NodeId, incarnation: u32, vm: VmId, serial: u32 },
    Restart { node: NodeId, incarnation: u32, mode: StartMode },
}

#[derive(Clone, Debug)]
pub struct Machine {
    pub service: ClusterService,
    pub powered: bool,
    /// Counts power cuts and service starts, so that replies to an earlier process do not reach a later one.
    incarnation: u32,
    pub vms: Hypervisor,
    /// For each peer, whether its heartbeats arrive, and a version that identifies stale changes.
    hears: Map<NodeId, (bool, u32)>,
    pub mounted: BTreeSet<LunId>,
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Share {
    pub online: bool,
    pub tag: Tag,
    pub lock: Option<NodeId>,
}

#[derive(Clone, Debug)]
pub struct Rack {
    pub now: SimTime,
    pub machines: Map<NodeId, Machine>,
    pub cut: BTreeSet<(NodeId, NodeId)>,
    pub disks: Map<LunId, Disk>,
    pub share: Share,
    pub events: Vec<(SimTime, NodeId, ClusterEvent)>,
    stops: Vec<NodeId>,
    pub safety: Safety,
    pub agenda: Agenda,
    detect: SimDuration,
    /// Both ends of all links notice in the same instant.
    pub even: bool,
    /// If set, records every output of the services.
    pub outputs: Option<Vec<Output>>,
    /// Checks that a message which a service knows or overhears would do nothing else.
    pub checks_known: bool,
    /// How many messages were checked in that way.
    pub shortcuts: usize,
    /// Reused for the outputs of each step.
    buffer: Vec<Output>,
    pub latency: SimDuration,
    /// Events since the last pause. Turns a livelock into a failure.
    burst: usize,
    trace: bool,
}

impl Rack {
    /// `count` nodes, all started, with everything connected.
    pub fn new(version: WindowsVersion, count: u32, witness: Option<Witness>) -> Self {
        let ids: Vec<NodeId> = (1..=count).map(NodeId).collect();
        Self::with(Database::new(version, &ids, witness, false))
    }

    pub fn with(database: Database) -> Self {
        let rules = lab_cluster::rules(database.version);
        let mut rack = Self {
            now: SimTime::ZERO,
            machines: Map::new(),
            cut: BTreeSet::new(),
            disks: [WITNESS_LUN, CSV_LUN, LunId(3)].into_iter().map(|lun| (lun, Disk::default())).collect(),
            share: Share { online: true, ..Share::default() },
            events: Vec::new(),
            stops: Vec::new(),
            safety: Safety::default(),
            agenda: Agenda::default(),
            even: false,
            outputs: None,
            burst: 0,
            checks_known: true,
            shortcuts: 0,
            buffer: Vec::new(),
            trace: std::env::var_os("TRACE").is_some(),
            detect: rules.heartbeat_delay * u64::from(rules.missed_beats.same_subnet),
            latency: SimDuration::from_micros(500),
        };
        for id in database.nodes.keys() {
            let machine = Machine {
                service: ClusterService::new(*id, Some(database.clone())),
                powered: true,
                incarnation: 0,
                vms: Hypervisor::default(),
                hears: Map::new(),
                mounted: BTreeSet::new(),
            };
            rack.machines.insert(*id, machine);
        }
        for id in database.nodes.keys() {
            rack.start(id.0, StartMode::Normal);
        }
        rack
    }

    /// A cluster that has formed and runs a CSV and `vms` VMs.
    pub fn running(version: WindowsVersion, count: u32, witness: Option<Witness>, vms: u32) -> Self {
        let mut rack = Self::new(version, count, witness);
        rack.run(secs(15));
        rack.order(1, Order::AddGroup(CSV, Box::new(Group::new(GroupKind::Csv(CsvId(1), CSV_LUN), node(1)))));
        rack.run(secs(5));
        for vm in 1..=vms {
            let group = Group::new(GroupKind::Vm(VmId(vm), Bytes::gib(1)), node((vm - 1) % count + 1));
            rack.order(1, Order::AddGroup(vm_group(vm), Box::new(group)));
        }
        rack.run(secs(20));
        rack
    }

    /// A cluster without groups that has formed, and records its outputs from now on.
    pub fn recording(version: WindowsVersion, count: u32, witness: Option<Witness>) -> Self {
        let mut rack = Self::new(version, count, witness);
        rack.run(secs(15));
        rack.forget_history();
        rack.outputs = Some(Vec::new());
        rack
    }

    pub fn count_outputs(&self, wanted: impl Fn(&Output) -> bool) -> usize {
        self.outputs.iter().flatten().filter(|out| wanted(out)).count()
    }

    /// Runs until a service emits a matching output, and returns it. Fails after a simulated minute.
    pub fn run_until(&mut self, wanted: impl Fn(&Output) -> bool) -> Output {
        let end = self.now + secs(60);
        while self.agenda.next_time().is_some_and(|time| time <= end) {
            let seen = self.outputs.as_ref().expect("the rack records its outputs").len();
            self.step();
            if let Some(out) = self.outputs.iter().flatten().skip(seen).find(|out| wanted(out)) {
                return out.clone();
            }
        }
        panic!("no such output by {end}");
    }

    /// Switches the witness disk and the share on or off. The share's lock ends with its sessions.
    pub fn set_witness(&mut self, online: bool) {
        self.disks.get_mut(&WITNESS_LUN).expect("the witness disk").online = online;
        self.share.online = online;
        self.share.lock = None;
    }

    pub fn service(&self, id: u32) -> &ClusterService {
        &self.machines[&node(id)].service
    }

    pub fn phase(&self, id: u32) -> Phase {
        self.service(id).phase()
    }

    pub fn is_up(&self, id: u32) -> bool {
        self.service(id).is_quorate()
    }

    /// Nodes that are members of a view and are not regrouping.
    pub fn up(&self) -> NodeSet {
        self.machines.iter().filter(|(_, m)| m.service.is_quorate()).map(|(id, _)| *id).collect()
    }

    pub fn group(&self, at: u32, id: GroupId) -> (NodeId, GroupState) {
        let group = &self.service(at).database().expect("it is in a cluster").groups[&id];
        (group.owner, group.state)
    }

    pub fn votes(&self, at: u32) -> (NodeSet, u32) {
        let votes = self.service(at).database().expect("it is in a cluster").votes;
        (votes.nodes, votes.witness.0)
    }

    /// Nodes on which a VM runs.
    pub fn runs_on(&self, vm: u32) -> NodeSet {
        self.machines.iter().filter(|(_, m)| m.vms.runs(VmId(vm))).map(|(id, _)| *id).collect()
    }

    pub fn has_stopped(&self, id: u32) -> bool {
        self.stops.contains(&node(id))
    }

    pub fn count_events(&self, wanted: impl Fn(&ClusterEvent) -> bool) -> usize {
        self.events.iter().filter(|(_, _, event)| wanted(event)).count()
    }

    pub fn time_of(&self, wanted: impl Fn(&ClusterEvent) -> bool) -> Option<SimTime> {
        self.events.iter().find(|(_, _, event)| wanted(event)).map(|(time, _, _)| *time)
    }

    pub fn start(&mut self, id: u32, mode: StartMode) {
        let machine = self.machine(node(id));
        machine.powered = true;
        machine.incarnation += 1;
        self.input(node(id), Input::Start(mode));
        self.refresh_beats();
    }

    /// Power cut: memory is gone, the disk stays.
    pub fn crash(&mut self, id: u32) {
        let id = node(id);
        let machine = self.machine(id);
        machine.powered = false;
        machine.incarnation += 1;
        let stored = sabotage::left_on_disk(machine.service.on_disk().cloned());
        machine.service = ClusterService::new(id, stored);
        machine.hears.clear();
        self.service_ended(id);
    }

    pub fn stop(&mut self, id: u32) {
        self.input(node(id), Input::Stop);
    }

    pub fn order(&mut self, at: u32, order: Order) {
        self.input(node(at), Input::Order(order));
    }

    pub fn cut(&mut self, a: &[u32], b: &[u32]) {
        self.links(a, b, |cut, pair| {
            cut.insert(pair);
        });
    }

    pub fn mend(&mut self, a: &[u32], b: &[u32]) {
        self.links(a, b, |cut, pair| {
            cut.remove(&pair);
        });
    }

    pub fn mend_all(&mut self) {
        self.cut.clear();
        self.refresh_beats();
    }

    fn links(
        &mut self,
        a: &[u32],
        b: &[u32],
        change: impl Fn(&mut BTreeSet<(NodeId, NodeId)>, (NodeId, NodeId)),
    ) {
        for x in a {
            for y in b {
                change(&mut self.cut, pair(node(*x), node(*y)));
            }
        }
        self.refresh_beats();
    }

    pub fn run(&mut self, span: SimDuration) {
        let end = self.now + span;
        while self.agenda.next_time().is_some_and(|time| time <= end) {
            self.step();
        }
        self.now = end;
    }

    /// Handles the next event and checks the invariants.
    pub fn step(&mut self) {
        let Some((time, due)) = self.agenda.pop() else { return };
        self.burst = if time.since(self.now) > self.latency { 0 } else { self.burst + 1 };
        assert!(self.burst < 500 * self.machines.len().pow(2), "{time}: messages or commands never stop");
        self.now = time;
        self.handle(due);
        self.check_safety();
    }

    pub fn check_safety(&mut self) {
        if !self.safety.is_due() {
            return;
        }
        let mut safety = std::mem::take(&mut self.safety);
        safety.check(self);
        self.safety = safety;
    }

    /// Clears the log and the history that the invariants use.
    pub fn forget_history(&mut self) {
        self.events.clear();
        self.stops.clear();
        self.safety.forget();
        self.check_safety();
    }

    pub fn connected(&self, a: NodeId, b: NodeId) -> bool {
        !self.cut.contains(&pair(a, b)) && self.machines[&a].powered && self.machines[&b].powered
    }

    /// A machine, for writing. The invariants are checked again after this step.
    pub(crate) fn machine(&mut self, id: NodeId) -> &mut Machine {
        self.safety.mark_changed();
        self.machines.get_mut(&id).expect("the rack has this machine")
    }

    fn later(&mut self, span: SimDuration, due: Due) {
        self.agenda.insert(self.now + span, due);
    }

    fn handle(&mut self, due: Due) {
        match due {
            Due::Input { node, incarnation, input } => {
                if self.machines[&node].incarnation == incarnation {
                    self.input(node, input);
                }
            }
            Due::Message { from, to, message } => {
                if self.connected(from, to) {
                    self.input(to, Input::Message { from, message });
                }
            }
            Due::Beat { at, from, version, up } => self.beat(at, from, version, up),
            Due::DiskCommand { node, incarnation, lun, command } => {
                if self.machines[&node].incarnation == incarnation {
                    let reply = self.on_disk(node, lun, &command);
                    let input = Input::Disk { lun, command, reply };
                    self.later(self.latency, Due::Input { node, incarnation, input });
                }
            }
            Due::ShareCommand { node, incarnation, command } => {
                if self.machines[&node].incarnation == incarnation {
                    let reply = self.on_share(node, command);
                    let input = Input::Share(reply);
                    self.later(self.latency, Due::Input { node, incarnation, input });
                }
            }
            Due::Hypervisor { node, incarnation, vm, serial } => {
                if self.machines[&node].incarnation == incarnation {
                    hypervisor::done(self, node, vm, serial);
                }
            }
            Due::Restart { node, incarnation, mode } => {
                let machine = self.machine(node);
                if machine.incarnation == incarnation && machine.powered {
                    self.start(node.0, mode);
                }
            }
        }
    }

    pub(crate) fn input(&mut self, id: NodeId, input: Input) {
        let Some(input) = sabotage::alter_input(id, input) else { return };
        let machine = self.machines.get_mut(&id).expect("the rack has this machine");
        if !machine.powered {
            return;
        }
        if self.trace {
            eprintln!("{} {id} <- {input:?}", self.now);
        }
        let incarnation = machine.incarnation;
        let (service, mut out) = (&mut machine.service, std::mem::take(&mut self.buffer));
        let before = ViewState::of(service);
        let shortcut = self.checks_known.then(|| after_shortcut(service, &input)).flatten();
        self.shortcuts += usize::from(shortcut.is_some());
        service.on(input, &mut out);
        assert!(
            shortcut.is_none_or(|other| other == *service && out.is_empty()),
            "a shortcut missed an effect"
        );
        if out.iter().any(|out| matches!(out, Output::Broadcast { .. })) {
            out = out.drain(..).flat_map(split_broadcast).collect();
        }
        let after = ViewState::of(service);
        if before != after {
            self.safety.mark_changed();
        }
        if before.phase == Phase::Stopped && after.phase != Phase::Stopped {
            self.refresh_beats();
        }
        self.safety.check_promises(id, &out);
        sabotage::alter_outputs(self, &mut out);
        out.drain(..).for_each(|out| self.output(id, incarnation, out));
        self.buffer = out;
    }

    fn output(&mut self, id: NodeId, incarnation: u32, out: Output) {
        if self.trace {
            eprintln!("{} {id}    -> {out:?}", self.now);
        }
        if let Some(outputs) = &mut self.outputs {
            outputs.push(out.clone());
        }
        match out {
            Output::Send { to, message } => {
                if self.machines.contains_key(&to) {
                    self.later(self.latency, Due::Message { from: id, to, message });
                }
            }
            Output::Broadcast { .. } => unreachable!("it was split into single messages"),
            Output::Disk { lun, command } => {
                self.later(self.latency, Due::DiskCommand { node: id, incarnation, lun, command });
            }
            Output::Share(command) => {
                self.later(self.latency, Due::ShareCommand { node: id, incarnation, command })
            }
            Output::Vm { vm, order } => {
                safety::files_are_mounted(self, id, vm, order);
                hypervisor::order(self, id, vm, order);
            }
            Output::Service { .. } => unreachable!("services are tested through the World"),
            Output::After(span, timer) => {
                self.later(span, Due::Input { node: id, incarnation, input: Input::Timer(timer) })
            }
            Output::Note(event) => self.events.push((self.now, id, event)),
            Output::Motive(..) => (),
            Output::Stopped(reason) => self.on_stopped(id, reason),
        }
    }

    fn on_stopped(&mut self, id: NodeId, reason: StopReason) {
        self.stops.push(id);
        let mode = match reason {
            StopReason::NoNetwork
            | StopReason::QuorumLost
            | StopReason::Removed
            | StopReason::Quarantined
            | StopReason::ReservationLost => Some(StartMode::Normal),
            StopReason::ForcedElsewhere => Some(StartMode::PreventQuorum),
            StopReason::Ordered | StopReason::Evicted | StopReason::Killed => None,
        };
        // Commands already on their way to a disk still arrive.
        let incarnation = self.machines[&id].incarnation;
        self.service_ended(id);
        if let Some(mode) = mode {
            self.later(secs(10), Due::Restart { node: id, incarnation, mode });
        }
    }

    fn service_ended(&mut self, id: NodeId) {
        hypervisor::all_off(self, id);
        let machine = self.machine(id);
        machine.mounted.clear();
        if self.share.lock == Some(id) {
            self.share.lock = None;
        }
        self.refresh_beats();
    }

    /// Heartbeats flow while the sender's service runs. The receiver notices a loss after the timeout, and a return
    /// within a second.
    fn refresh_beats(&mut self) {
        let ids: NodeSet = self.machines.keys().copied().collect();
        for at in ids.iter() {
            for from in ids.without(at).iter() {
                let up = self.connected(at, from) && self.machines[&from].service.phase() != Phase::Stopped;
                let machine = self.machine(at);
                if !machine.powered {
                    continue;
                }
                let entry = machine.hears.entry(from).or_insert((false, 0));
                if entry.0 == up {
                    continue;
                }
                *entry = (up, entry.1 + 1);
                let version = entry.1;
                // A little skew, so that two ends never notice in the same instant.
                let skew = match self.agenda.schedule() {
                    Some(schedule) => schedule.notices_after(at),
                    None if self.even => SimDuration::from_millis(500),
                    None => SimDuration::from_millis(u64::from((at.0 * 37 + from.0 * 11) % 97) * 10),
                };
                let span = if up { skew } else { self.detect + skew };
                self.later(span, Due::Beat { at, from, version, up });
            }
        }
    }

    fn beat(&mut self, at: NodeId, peer: NodeId, version: u32, up: bool) {
        let current = self.machines[&at].hears.get(&peer).is_some_and(|(_, current)| *current == version);
        // A mended link cancels a pending loss; a loss cancels a pending mend.
        if current {
            let network = NETWORK;
            self.input(
                at,
                if up { Input::RouteUp { peer, network } } else { Input::RouteDown { peer, network } },
            );
        }
    }

    fn on_disk(&mut self, id: NodeId, lun: LunId, command: &DiskCommand) -> DiskReply {
        let disk = self.disks.get_mut(&lun).expect("the rack has this disk");
        let reply = sabotage::false_reply(command).unwrap_or_else(|| disk.execute(id, command));
        if *command == DiskCommand::ReadReservation {
            return reply;
        }
        let good = reply == DiskReply::Status(lab_units::scsi::ScsiStatus::Good);
        let machine = self.machine(id);
        match command {
            DiskCommand::Mount if good => {
                machine.mounted.insert(lun);
            }
            DiskCommand::Dismount => {
                machine.mounted.remove(&lun);
            }
            _ => (),
        }
        reply
    }

    fn on_share(&mut self, id: NodeId, command: ShareCommand) -> ShareReply {
        let share = &mut self.share;
        if !share.online {
            return ShareReply::Unreachable;
        }
        match command {
            ShareCommand::Claim if share.lock.is_none_or(|holder| holder == id) => {
                share.lock = Some(id);
                ShareReply::Granted(share.tag)
            }
            ShareCommand::Write(tag) if share.lock == Some(id) => {
                share.tag = tag;
                ShareReply::Done
            }
            ShareCommand::Claim | ShareCommand::Write(_) => ShareReply::Denied,
            ShareCommand::Release => {
                if share.lock == Some(id) {
                    share.lock = None;
                }
                ShareReply::Done
            }
        }
    }

    pub(crate) fn report(&mut self, id: NodeId, span: SimDuration, vm: VmId, report: VmReport) {
        let incarnation = self.machines[&id].incarnation;
        self.later(span, Due::Input { node: id, incarnation, input: Input::Vm { vm, report } });
    }

    pub(crate) fn hypervisor_later(&mut self, id: NodeId, span: SimDuration, vm: VmId, serial: u32) {
        let incarnation = self.machines[&id].incarnation;
        self.later(span, Due::Hypervisor { node: id, incarnation, vm, serial });
    }
}

fn pair(a: NodeId, b: NodeId) -> (NodeId, NodeId) {
    (a.min(b), a.max(b))
}

/// The service after a message that the World would skip, or let it overhear; `None` for any other input.
fn after_shortcut(service: &ClusterService, input: &Input) -> Option<ClusterService> {
    let Input::Message { from, message } = input else { return None };
    let is_known = service.knows(*from, message);
    let mut copy = (is_known || matches!(message, Message::Update { .. })).then(|| service.clone())?;
    (is_known || copy.overhear(*from, message)).then_some(copy)
}

/// Splits a broadcast, so that each of its copies can be lost or falsified.
fn split_broadcast(out: Output) -> Vec<Output> {
    let Output::Broadcast { to, message } = out else { return vec![out] };
    to.iter().map(|to| Output::Send { to, message: message.clone() }).collect()
}
