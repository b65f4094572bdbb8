//! The facts about the copies of a VM.

use std::mem::discriminant;

use lab_kernel::{EventId, SimDuration, SimTime};
use lab_session::Session;
use lab_units::{HostId, VmId};
use lab_view::availability::{Failover, Ledger, Reason};
use lab_world::fault::{Fault, FaultTarget};
use lab_world::sites::{
    Action, Event as SitesEvent, FailoverKind, Loss, Member, Order, Reach, Replication, SiteId, Unsaved,
    VmEvent, VolumeAction, VolumeEvent,
};
use lab_world::{Command, Event, World};

/// A fact about one VM.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Finding {
    pub vm: VmId,
    pub fact: Fact,
    /// The number of other VMs with a fact of the same kind. None of them has more data at stake.
    pub others: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fact {
    /// The former primary runs beside the copy that has taken over.
    RunsTwice {
        former: HostId,
        active: HostId,
        failover: Option<EventId>,
    },
    /// The VM is down, and its disks are in this lost site.
    SiteLost(SiteId),
    NoSecondCopy,
    /// The second copy is incomplete, or is lost too.
    UnusableCopy,
    /// Only an administrator can start the second copy, which lacks these writes.
    AwaitsFailover {
        at_risk: Unsaved,
        is_stretched: bool,
    },
    /// A stretch cluster has a copy in sync, and needs only quorum.
    AwaitsQuorum,
    /// The cluster lost quorum, and its witness was lost with this site.
    WitnessLost(SiteId),
    /// The VM runs, but these writes cannot reach its second copy.
    Unprotected(Unsaved),
    /// The VM runs and sends its writes, but its second copy is further behind than its settings intend.
    Behind(Unsaved),
    /// `lag` is `None` if nothing was lost.
    FailedOver {
        failover: Failover,
        is_automatic: bool,
        lag: Option<Lag>,
    },
    /// The VM has failed over, and nobody has started it.
    NotStarted,
    /// The VM runs on the copy that has taken over, and sends its writes nowhere.
    NotReversed,
    /// The VM runs, but its volume needs a block copy before it can fail over.
    CopyIncomplete,
}

/// Why the second copy lacked writes (facts: replication K3).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lag {
    /// The writes were waiting for the next cycle.
    Interval(SimDuration),
    /// The log of the last cycle had not arrived either.
    LogInTransit(SimDuration),
    /// An asynchronous volume had confirmed writes that were still on the link.
    WritesInTransit,
    SlowLink,
    LinkCut,
    /// The two sides had no connection, for another reason than the link.
    Disconnected,
    Paused,
    ResyncOutstanding,
    OlderRecoveryPoint,
}

impl Finding {
    /// The event that shows it.
    pub(crate) fn event(&self) -> Option<EventId> {
        match self.fact {
            Fact::FailedOver { failover, .. } => Some(failover.event),
            Fact::RunsTwice { failover, .. } => failover,
            _ => None,
        }
    }
}

impl Fact {
    fn bytes_at_stake(self) -> u64 {
        match self {
            Self::AwaitsFailover { at_risk, .. } | Self::Unprotected(at_risk) | Self::Behind(at_risk) => {
                at_risk.bytes.0
            }
            Self::FailedOver { failover, .. } => failover.loss.lost.bytes.0,
            _ => 0,
        }
    }
}

/// One finding of each kind. Each VM comes with a period; its present state counts only if that reaches the present,
/// unless it runs twice.
pub(super) fn gather(
    session: &Session,
    ledger: &Ledger,
    periods: Vec<(VmId, SimTime, SimTime)>,
) -> Vec<Finding> {
    let Some(model) = session.world().replication().map(|it| it.at(session.now())) else { return Vec::new() };
    let mut all: Vec<Finding> = Vec::new();
    for (vm, from, until) in periods.into_iter().filter(|it| session.world().vms.contains(it.0)) {
        let case = Case { session, world: session.world(), ledger, model: &model, vm, from, until };
        for fact in case.facts() {
            match all.iter_mut().find(|it| discriminant(&it.fact) == discriminant(&fact)) {
                Some(known) if fact.bytes_at_stake() > known.fact.bytes_at_stake() => {
                    *known = Finding { vm, fact, others: known.others + 1 };
                }
                Some(known) => known.others += 1,
                None => all.push(Finding { vm, fact, others: 0 }),
            }
        }
    }
    all.sort_by_key(|it| !matches!(it.fact, Fact::SiteLost(_)));
    all
}

/// The site that holds the disks of a VM, if that site is lost.
pub(super) fn lost_site(world: &World, vm: VmId) -> Option<SiteId> {
    let lun = world.lun_of(world.vms.get(vm)?).and_then(|lun| world.luns.get(lun));
    let of_array = lun.and_then(|it| world.site_of(Member::Array(it.array)));
    of_array.or_else(|| world.site_of(Member::Host(world.vm_place(vm)))).filter(|it| world.is_site_lost(*it))
}

/// One VM during a period.
struct Case<'a> {
    session: &'a Session,
    world: &'a World,
    ledger: &'a Ledger,
    model: &'a Replication,
    vm: VmId,
    from: SimTime,
    until: SimTime,
}

impl Case<'_> {
    fn facts(&self) -> Vec<Fact> {
        let is_present = self.until == self.session.now();
        let (active, reason) = (self.model.active_copy(self.vm), self.ledger.reason_of(self.vm, self.until));
        let mut facts = Vec::from_iter(self.runs_twice());
        let is_down = is_present && reason.is_some_and(|it| it != Reason::Ordered);
        if let Some(site) = lost_site(self.world, active).filter(|_| is_down) {
            facts.extend([Fact::SiteLost(site), self.outlook(active)]);
        }
        let witness = self.lost_witness();
        facts.extend(witness);
        let mut failovers = self.ledger.failovers(self.world, self.vm).into_iter();
        if let Some(failover) = failovers.rfind(|it| (self.from..=self.until).contains(&it.loss.time)) {
            let is_off = is_down && matches!(reason, Some(Reason::LeftOffline | Reason::NoRole));
            facts.extend((is_off && self.until > failover.loss.time).then_some(Fact::NotStarted));
            facts.push(self.describe(failover, witness.is_none()));
        }
        if is_present && reason.is_none() && !matches!(facts.first(), Some(Fact::RunsTwice { .. })) {
            facts.extend(self.unprotected(active));
        }
        facts
    }

    fn runs_twice(&self) -> Option<Fact> {
        let pair =
            self.model.receiving(self.model.active_copy(self.vm)).filter(|it| it.failover.is_some())?;
        let host_of = |vm| self.world.vms.get(vm).and_then(|_| self.world.running_on(vm).first().copied());
        let failover = self.ledger.failovers(self.world, self.vm).last().map(|it| it.event);
        Some(Fact::RunsTwice { former: host_of(pair.primary)?, active: host_of(pair.replica)?, failover })
    }

    /// What the second copy can do for a VM whose site is lost.
    fn outlook(&self, vm: VmId) -> Fact {
        let (pair, volume, at_risk) =
            (self.model.sending(vm), self.model.partnership_under(vm), self.model.at_risk(vm));
        let survives =
            |host| self.world.site_of(Member::Host(host)).is_none_or(|it| !self.world.is_site_lost(it));
        if pair.is_some_and(|it| it.latest.is_some() && survives(it.contact.to)) {
            return Fact::AwaitsFailover { at_risk, is_stretched: false };
        }
        match volume.filter(|it| it.shows().is_some() && survives(it.contact.to)) {
            Some(it) => match self.world.cluster_of_disk(it.volume) {
                Some(_) if it.is_in_sync => Fact::AwaitsQuorum,
                cluster => Fact::AwaitsFailover { at_risk, is_stretched: cluster.is_some() },
            },
            None if pair.is_some() || volume.is_some() => Fact::UnusableCopy,
            None => Fact::NoSecondCopy,
        }
    }

    fn unprotected(&self, vm: VmId) -> Option<Fact> {
        let at_risk = self.model.at_risk(vm);
        let is_cut_off = match (self.model.sending(vm), self.model.partnership_under(vm)) {
            (Some(pair), _) if pair.latest.is_none() => return None,
            (Some(pair), _) => pair.contact.reach != Reach::Open,
            (None, Some(volume)) if volume.shows().is_none() => return Some(Fact::CopyIncomplete),
            (None, Some(volume)) => !volume.contact.is_open,
            (None, None) => return self.model.receiving(vm).map(|_| Fact::NotReversed),
        };
        if is_cut_off {
            (at_risk.bytes.0 > 0).then_some(Fact::Unprotected(at_risk))
        } else {
            self.model.is_behind(vm).then_some(Fact::Behind(at_risk))
        }
    }

    /// Only a stretch cluster could have survived with the vote of its witness (facts: replication X2).
    fn lost_witness(&self) -> Option<Fact> {
        let cluster = self.world.cluster_of_disk(self.model.partnership_under(self.vm)?.volume)?;
        let mut spans = self.ledger.outages_of(self.vm, self.until)?.0.into_iter();
        let without_quorum = spans.find(|it| it.reason == Reason::QuorumLost && it.until > self.from)?;
        let site = self.world.site_of(Member::Host(self.world.about(Some(cluster)).witness_host()?))?;
        let loses_site =
            |it: &Event| matches!(it, Event::FaultInjected(it) if it.target == FaultTarget::Site(site));
        self.events(self.from, without_quorum.from).any(loses_site).then_some(Fact::WitnessLost(site))
    }

    fn describe(&self, failover: Failover, kept_quorum: bool) -> Fact {
        let played = &self.session.journal()[..self.session.played()];
        let at_once = played.iter().filter(|it| it.time == failover.loss.time);
        let orders = Vec::from_iter(at_once.filter_map(|it| match it.command.inner() {
            Command::Sites(order) => Some(&**order),
            _ => None,
        }));
        let is_reversal = |it: &&Order| matches!(it, Order::Volume(_, VolumeAction::Reverse(_)));
        let is_automatic =
            kept_quorum && failover.loss.kind == FailoverKind::InSync && !orders.iter().any(is_reversal);
        let is_older = |it: &&Order| matches!(it, Order::Vm { vm, action: Action::FailOver(Some(_)), .. } if self.is_copy(*vm));
        let Loss { lost, discarded, .. } = failover.loss;
        let unsent = Unsaved {
            span: lost.span.saturating_sub(discarded.span),
            bytes: lost.bytes.saturating_sub(discarded.bytes),
        };
        let loss = Loss { lost: unsent, ..failover.loss };
        let lag = (lost.bytes.0 > 0).then(|| {
            self.interruption(loss).unwrap_or_else(|| match self.steady_lag(loss) {
                Lag::SlowLink if orders.iter().any(is_older) => Lag::OlderRecoveryPoint,
                lag => lag,
            })
        });
        Fact::FailedOver { failover, is_automatic, lag }
    }

    /// The interval of Hyper-V Replica; `None` for a replicated volume.
    fn interval(&self) -> Option<SimDuration> {
        self.model.pairs().find(|it| self.is_copy(it.replica)).map(|it| it.settings.interval)
    }

    fn steady_lag(&self, loss: Loss) -> Lag {
        match self.interval() {
            Some(interval) if loss.lost.span <= interval => Lag::Interval(interval),
            Some(interval) if loss.lost.span < interval * 2 => Lag::LogInTransit(interval),
            None if loss.lost.span <= self.model.link.round_trip => Lag::WritesInTransit,
            _ => Lag::SlowLink,
        }
    }

    /// What first held replication up after the moment that the copy showed, if that cost more than the normal delay.
    /// The failure that ended the writes does not count.
    fn interruption(&self, loss: Loss) -> Option<Lag> {
        let last_write = SimTime::from_nanos((loss.shown + loss.lost.span).as_nanos().saturating_sub(1));
        let volume = self.world.lun_of(&self.world.vms[self.vm]);
        let of_event = |event: &Event| match event {
            Event::FaultInjected(Fault { target: FaultTarget::SiteLink, .. }) => Some(Lag::LinkCut),
            Event::Sites(event) => match **event {
                SitesEvent::Vm(vm, _) if !self.is_copy(vm) => None,
                SitesEvent::Volume(lun, _) if Some(lun) != volume => None,
                SitesEvent::Vm(_, VmEvent::ResyncRequired(_) | VmEvent::ResyncStarted) => {
                    Some(Lag::ResyncOutstanding)
                }
                SitesEvent::Vm(_, VmEvent::Suspended { .. })
                | SitesEvent::Volume(_, VolumeEvent::Suspended) => Some(Lag::Paused),
                SitesEvent::Vm(_, VmEvent::SendFailed { .. })
                | SitesEvent::Volume(_, VolumeEvent::Disconnected) => Some(Lag::Disconnected),
                _ => None,
            },
            _ => None,
        };
        let is_normal = matches!(self.steady_lag(loss), Lag::Interval(_) | Lag::WritesInTransit);
        self.events(loss.shown, last_write).find_map(of_event).filter(|_| !is_normal)
    }

    fn is_copy(&self, vm: VmId) -> bool {
        self.ledger.serving_copy(vm) == self.vm
    }

    fn events(&self, from: SimTime, until: SimTime) -> impl Iterator<Item = &Event> {
        let log = self.session.log();
        let later = log.iter_from(log.partition_point(|it| it.time < from));
        later.take_while(move |it| it.time <= until).map(|it| &it.event)
    }
}
