//! Injects failures into a copy of a lab, and watches what becomes of its VMs.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use lab_kernel::{Engine, SimDuration};
use lab_session::Session;
use lab_units::{HostId, VmId};
use lab_view::availability::{Ledger, Reason};
use lab_view::weak_point::{Plan, is_recovering};
use lab_world::fault::{Fault, FaultTarget};
use lab_world::{Command, World};

use crate::moment::Moment;
use crate::work::{advance_by, pause};

/// A copy in which VMs are still recovering is watched for one more minute, then for two, and so on up to this.
const LONGEST_EXTENSION: SimDuration = SimDuration::from_secs(12 * 3_600);
/// The downtime that a VM is charged if it stays off until somebody repairs the failure. Assumed.
pub(crate) const REPAIR_TIME: SimDuration = SimDuration::from_secs(4 * 3_600);

/// A lab in which trials begin.
#[derive(Clone)]
pub(crate) struct Lab {
    pub(crate) session: Rc<Session>,
    ledger: Ledger,
    /// The VMs that are judged: those that served their users before the planner did anything.
    pub(crate) vms: Rc<BTreeSet<VmId>>,
    /// The number of VMs that were down then, although nobody had stopped them.
    pub(crate) vms_down: usize,
}

/// Why VMs stay off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cause {
    NoHost,
    Quorum,
    Memory,
    Storage,
    Network,
    NotClustered,
    /// The VMs' priority or policy leaves their start to an administrator.
    NoAutoStart,
    /// Possible owners, affinity rules or local files keep the VMs from the other hosts.
    NoOwner,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Outcome {
    /// The end of the run.
    pub(crate) moment: Moment,
    /// `None` if the cluster and all VMs run at the end.
    pub(crate) cause: Option<Cause>,
    pub(crate) stops_cluster: bool,
    pub(crate) vms_off: Vec<VmId>,
    /// The longest single outage among the VMs that recover.
    pub(crate) longest_outage: SimDuration,
    /// How many VMs were saved in order to move them.
    pub(crate) saved_vms: usize,
    /// Summed over all VMs. A stopped cluster counts as much again as all its VMs.
    pub(crate) downtime: SimDuration,
}

pub(crate) fn host_loss(host: HostId) -> Fault {
    Fault { name: "HostPowerLost", target: FaultTarget::Host(host) }
}

impl Lab {
    pub(crate) async fn new(session: Session) -> Self {
        let (world, mut ledger) = (session.world(), Ledger::default());
        while !ledger.catch_up_by(world, session.log(), 10_000) {
            pause().await;
        }
        let hosted: BTreeSet<VmId> =
            world.node_hosts().flat_map(|host| world.hosts[host].instances.keys().copied()).collect();
        let up = ledger
            .reasons(session.now())
            .filter(|(vm, reason)| reason.is_none_or(Reason::passes) && hosted.contains(vm));
        let vms = Rc::new(up.map(|(vm, _)| vm).collect());
        let is_down = |reason: Reason| reason != Reason::Ordered && !reason.passes();
        let vms_down =
            ledger.reasons(session.now()).filter(|(_, reason)| reason.is_some_and(is_down)).count();
        Self { session: Rc::new(session), ledger, vms, vms_down }
    }

    /// A later state of this lab, in which the same VMs are judged.
    pub(crate) fn continued_as(&self, session: Session) -> Self {
        let mut ledger = self.ledger.clone();
        ledger.catch_up(session.world(), session.log());
        Self { session: Rc::new(session), ledger, vms: self.vms.clone(), vms_down: self.vms_down }
    }

    pub(crate) fn world(&self) -> &World {
        self.session.world()
    }

    pub(crate) fn moment(&self, commands: Vec<Command>, after: SimDuration) -> Moment {
        Moment { lab: self.session.clone(), commands, after }
    }

    /// `None` if these failures cannot happen together.
    pub(crate) async fn try_failures(&self, faults: &[Fault]) -> Option<Outcome> {
        let commands = Vec::from_iter(faults.iter().copied().map(Command::Inject));
        let mut copy = self.session.fork();
        commands.iter().try_for_each(|command| copy.submit(command.clone())).ok()?;
        advance_by(&mut copy, Plan::usual_for(self.world()).watch).await;
        Some(self.judge(&mut copy, commands).await)
    }

    /// Lets the copy run until no VM is recovering, and reads its ledger. The copy began with these commands.
    pub(crate) async fn judge(&self, copy: &mut Engine<World>, commands: Vec<Command>) -> Outcome {
        let (mut ledger, mut extension) = (self.ledger.clone(), SimDuration::from_secs(60));
        loop {
            while !ledger.catch_up_by(copy.model(), copy.log(), 10_000) {
                pause().await;
            }
            let is_busy =
                ledger.reasons(copy.now()).any(|(vm, reason)| is_recovering(copy.model(), vm, reason));
            if !is_busy || extension > LONGEST_EXTENSION {
                return self.read_outcome(copy, &ledger, commands);
            }
            advance_by(copy, extension).await;
            extension = extension * 2;
        }
    }

    fn read_outcome(&self, copy: &Engine<World>, ledger: &Ledger, commands: Vec<Command>) -> Outcome {
        let (world, began) = (copy.model(), self.session.now());
        let (mut vms_off, mut causes) = (Vec::new(), BTreeMap::<Cause, usize>::new());
        let (mut longest_outage, mut downtime, mut saved_vms) = (SimDuration::ZERO, SimDuration::ZERO, 0);
        for (vm, reason, mut spans) in
            ledger.spans_since(began, copy.now()).filter(|it| self.vms.contains(&it.0))
        {
            if let Some(reason) = reason {
                vms_off.push(vm);
                *causes.entry(Cause::of(world, reason)).or_default() += 1;
                continue;
            }
            spans.retain(|span| span.until > began);
            saved_vms += usize::from(spans.iter().any(|span| span.reason == Reason::SavedToMove));
            for outage in spans.chunk_by(|one, next| one.until == next.from) {
                let length = outage[outage.len() - 1].until.since(outage[0].from.max(began));
                (longest_outage, downtime) = (longest_outage.max(length), downtime + length);
            }
        }
        let stops_cluster = world.database().is_none();
        let cause = if world.node_hosts().all(|host| world.admit_running(host).is_err()) {
            Some(Cause::NoHost)
        } else if stops_cluster {
            Some(Cause::Quorum)
        } else {
            causes.into_iter().max_by_key(|(_, count)| *count).map(|(cause, _)| cause)
        };
        let lasting = vms_off.len() + if stops_cluster { self.vms.len().max(1) } else { 0 };
        downtime += REPAIR_TIME * lasting as u64;
        let moment = self.moment(commands, copy.now().since(began));
        Outcome { moment, cause, stops_cluster, vms_off, longest_outage, saved_vms, downtime }
    }
}

impl Cause {
    fn of(world: &World, reason: Reason) -> Self {
        let lacks_storage = || {
            world.arrays.values().any(|array| !array.up)
                || world.csvs.values().any(|csv| csv.coordinator.is_none())
        };
        match reason {
            Reason::NoMemory => Self::Memory,
            Reason::QuorumLost | Reason::NoService => Self::Quorum,
            Reason::NoDisk | Reason::VolumeFull | Reason::Stalled => Self::Storage,
            Reason::Unreachable => Self::Network,
            Reason::NoRole => Self::NotClustered,
            Reason::LeftOffline => Self::NoAutoStart,
            _ if lacks_storage() => Self::Storage,
            _ => Self::NoOwner,
        }
    }
}
