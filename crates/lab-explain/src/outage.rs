//! The phases of an outage, and what the simulator already knows about the rest of it.

use lab_cluster::{ClusterEvent, Criterion, Occasion};
use lab_kernel::{SimDuration, SimTime};
use lab_session::Session;
use lab_units::{HostId, VmId};
use lab_view::availability::Reason;
use lab_view::mark::Mark;
use lab_view::record::node_name;
use lab_view::service::cause_word;
use lab_world::event::VmStop;
use lab_world::fault::FaultTarget;
use lab_world::route::Loss;
use lab_world::service::OutageCause;
use lab_world::state::Purpose;
use lab_world::timing::VM_START;
use lab_world::{Event, World};

use super::segment::{End, Segment};
use super::sentences::{exact_reason, why_offline};
use super::{Impact, Phase, Service, State, live_migration};

const COUNT_VOTES: &str = "count votes";
const RESTORE: &str = "restore";

/// The cluster's wait for an isolated node.
#[derive(Clone, Copy)]
pub(super) struct Wait {
    pub(super) host: HostId,
    pub(super) period: SimDuration,
    pub(super) until: SimTime,
}

/// The wait that holds a VM back now.
pub(super) fn wait_for_node(session: &Session, impact: &Impact) -> Option<Wait> {
    let (Service::Vm(vm), Some(State::Vm(Reason::NodeLost | Reason::Isolated))) = (impact.who, impact.state)
    else {
        return None;
    };
    let world = impact.about(session.world());
    let (database, node) = (world.database()?, world.group(world.vms[vm].group?)?.owner);
    let host = world.host_of(node).filter(|_| database.isolated().contains(node))?;
    let began = session.log().iter().rev().find(|record| {
        matches!(record.event, Event::Cluster { host: reporter, note: ClusterEvent::NodeIsolated(isolated) }
            if isolated == node && world.cluster_of(reporter) == world.cluster_of(host))
    })?;
    let period = database.resiliency_period();
    Some(Wait { host, period, until: began.time + period }).filter(|wait| wait.until > session.now())
}

pub(super) fn segments(session: &Session, impact: &Impact) -> Vec<Segment> {
    let world = impact.about(session.world());
    let outage = Outage { session, world: &world, impact };
    let mut bar = live_migration::passes_before(&world, impact);
    let mut served_from = None;
    for phase in &impact.phases {
        if let Some(from) = served_from.filter(|from| *from < phase.from) {
            bar.begin(from, "running", Mark::Ok);
        }
        let mark = if phase.state.is_lost() { Mark::Bad } else { Mark::Off };
        bar.begin(phase.from, outage.label(phase), mark);
        if let Some((from, label)) = outage.second_half(phase) {
            bar.begin(from, label, mark);
        }
        served_from = Some(phase.until);
    }
    match impact.phases.last().filter(|_| impact.state.is_some()) {
        Some(phase) => {
            let (end, coming) = outage.outlook(phase).unwrap_or((End::Unknown, Vec::new()));
            bar.running(end, coming)
        }
        None => bar.ended(impact.until()),
    }
}

struct Outage<'a> {
    session: &'a Session,
    /// The lab with the cluster of the impact in focus.
    world: &'a World,
    impact: &'a Impact,
}

impl Outage<'_> {
    fn label(&self, phase: &Phase) -> String {
        match (phase.state, self.first_event(phase)) {
            (
                State::Vm(Reason::NodeLost),
                Some(Event::Cluster { note: ClusterEvent::NodeRemoved(node), .. }),
            ) => {
                format!("wait for {}", node_name(self.world, *node))
            }
            (State::Vm(Reason::Isolated), Some(Event::VmCritical { host, .. })) => {
                format!("wait for {}", self.world.host_name(*host))
            }
            (State::Vm(reason), _) => reason_label(reason).to_owned(),
            (State::Service(OutageCause::Detection), _) => reason_label(Reason::Unnoticed).to_owned(),
            (State::Service(cause), _) => cause_word(cause).to_owned(),
        }
    }

    /// The ledger has one reason for missing the heartbeats and counting the votes, and one for saving and restoring.
    fn second_half(&self, phase: &Phase) -> Option<(SimTime, &'static str)> {
        match phase.state {
            State::Vm(Reason::Unnoticed) | State::Service(OutageCause::Detection) => {
                let silent = self.silent_hosts(phase);
                let is_route =
                    |event: &Event| matches!(event, Event::RouteDown { peer, .. } if silent.contains(peer));
                let is_noticing = self.is_running(phase) && self.last_timeout(&silent).is_some();
                Some((self.last_time(phase, is_route).filter(|_| !is_noticing)?, COUNT_VOTES))
            }
            State::Vm(Reason::SavedToMove) => Some((self.start_time(phase, true)?, RESTORE)),
            _ => None,
        }
    }

    /// When the running phase ends, and which phases follow it; `None` if neither is known.
    fn outlook(&self, phase: &Phase) -> Option<(End, Vec<Segment>)> {
        let vm = match (phase.state, self.impact.who) {
            (State::Vm(Reason::Unnoticed) | State::Service(OutageCause::Detection), _) => {
                let end = End::At(self.last_timeout(&self.silent_hosts(phase))?);
                return Some((end, vec![Segment::coming(COUNT_VOTES, Mark::Bad, None)]));
            }
            (_, Service::Vm(vm)) => vm,
            _ => return None,
        };
        let config = &self.world.vms[vm].config;
        let (start, boot) = (config.startup.unwrap_or(VM_START), self.world.guest_boot_time(vm));
        let coming = |reason, length| Segment::coming(reason_label(reason), Mark::Bad, Some(length));
        let end_at = |time: SimTime| (time > self.session.now()).then_some(End::At(time));
        match phase.state {
            // A paused VM resumes without a boot if its host comes back in time.
            State::Vm(reason @ (Reason::NodeLost | Reason::Isolated)) => {
                let end = End::At(wait_for_node(self.session, self.impact)?.until);
                let restarts = reason == Reason::NodeLost && self.has_new_owner(vm) && self.can_start(vm);
                let restart = || vec![coming(Reason::Restart, start), coming(Reason::Boot, boot)];
                Some((end, if restarts { restart() } else { Vec::new() }))
            }
            State::Vm(Reason::Restart) if self.can_start(vm) => {
                Some((end_at(self.start_time(phase, false)? + start)?, vec![coming(Reason::Boot, boot)]))
            }
            State::Vm(Reason::Boot) => {
                let started = self
                    .session
                    .event(phase.event)
                    .filter(|it| matches!(it.event, Event::VmStarted { .. }))?;
                Some((end_at(started.time + boot)?, Vec::new()))
            }
            State::Vm(Reason::SavedToMove) => self.outlook_of_quick_move(vm, phase),
            _ => None,
        }
    }

    fn outlook_of_quick_move(&self, vm: VmId, phase: &Phase) -> Option<(End, Vec<Segment>)> {
        let Some(transfer) = self.world.transfers.get(&vm) else {
            return self.start_time(phase, true).map(|_| (End::Percent(100), Vec::new()));
        };
        // The transfer counts in bits × 10⁹, which is its rate × nanoseconds.
        let total = u128::from(self.world.vms[vm].assigned.0) * 8_000_000_000;
        let recent =
            u128::from(transfer.rate.0) * u128::from(self.session.now().since(transfer.since).as_nanos());
        // A VM is also saved when its role or its node is stopped.
        let moves = exact_reason(self.world, vm, Reason::SavedToMove) == Reason::SavedToMove;
        let restore =
            (moves && transfer.purpose == Purpose::Save).then(|| Segment::coming(RESTORE, Mark::Bad, None));
        Some((End::share(total.saturating_sub(transfer.left) + recent, total), restore.into_iter().collect()))
    }

    /// The machines whose silence a phase of detection may be about.
    fn silent_hosts(&self, phase: &Phase) -> Vec<HostId> {
        match (self.impact.who, self.first_event(phase)) {
            (Service::Application(id), _) => self.world.members_of(&self.world.services[id]),
            (_, Some(Event::VmStopped { host, why: VmStop::HostLost | VmStop::ServiceEnded, .. })) => {
                vec![*host]
            }
            _ => Vec::new(),
        }
    }

    /// When the last route that no longer carries their heartbeats times out.
    fn last_timeout(&self, silent: &[HostId]) -> Option<SimTime> {
        let routes =
            self.world.routes.iter().filter(|((_, speaker, _), route)| route.up && silent.contains(speaker));
        let now = self.session.now();
        routes.filter_map(|(_, route)| route.next(now, Loss::NONE)).max().filter(|end| *end > now)
    }

    /// True if a node that is up may own the VM and has the memory for it.
    fn has_new_owner(&self, vm: VmId) -> bool {
        let placement = || self.world.leading()?.placement(self.world.vms[vm].group?, Occasion::Leave);
        placement().is_some_and(|placement| {
            let is_full =
                placement.verdicts.iter().any(|it| it.criterion == Criterion::Room && it.met.is_empty());
            placement.node().is_some() && !is_full
        })
    }

    /// False if a failure of the VM itself, or of its virtual disk, may hold up its start.
    fn can_start(&self, vm: VmId) -> bool {
        why_offline(self.world, vm).is_none()
            && self.world.faults.iter().all(|fault| fault.target != FaultTarget::Vm(vm))
    }

    /// When Hyper-V began to start or to restore the VM during a phase.
    fn start_time(&self, phase: &Phase, is_restored: bool) -> Option<SimTime> {
        self.last_time(phase, |event| {
            matches!(*event, Event::VmStarting { vm, restored, .. }
                if Service::Vm(vm) == self.impact.who && restored == is_restored)
        })
    }

    fn last_time(&self, phase: &Phase, fits: impl Fn(&Event) -> bool) -> Option<SimTime> {
        let during =
            self.session.log().iter_from(phase.event.0 as usize).take_while(|it| it.time <= phase.until);
        during.filter(|it| it.time >= phase.from && fits(&it.event)).map(|it| it.time).max()
    }

    fn first_event(&self, phase: &Phase) -> Option<&Event> {
        Some(&self.session.event(phase.event)?.event)
    }

    fn is_running(&self, phase: &Phase) -> bool {
        self.impact.state.is_some() && self.impact.phases.last() == Some(phase)
    }
}

pub(super) const fn reason_label(reason: Reason) -> &'static str {
    match reason {
        Reason::Copying => "copy",
        Reason::LastCopy => "blackout",
        Reason::Paused => "paused",
        Reason::SavedToMove => "save",
        Reason::StoppedToMove => "stop and move",
        Reason::NodeStopped => "host stopped",
        Reason::Unnoticed => "notice",
        Reason::Hung => "guest hangs",
        Reason::NodeLost | Reason::Isolated => "wait for the node",
        Reason::NotPlaced => "wait for nodes",
        Reason::NoMemory => "wait for memory",
        Reason::LeftOffline => "left offline",
        Reason::VolumeMaintained => "maintenance",
        Reason::Provider => "wait for a group set",
        Reason::NoNode => "no possible owner",
        Reason::Failed => "wait to retry",
        Reason::Restart => "start",
        Reason::Boot => "boot",
        Reason::QuorumLost => "no quorum",
        Reason::NoDisk | Reason::Stalled => "no storage",
        Reason::VolumeFull => "volume full",
        Reason::Ordered => "stopped",
        Reason::NoService => "no cluster",
        Reason::NoRole => "off",
        Reason::Unreachable => "no network",
    }
}
