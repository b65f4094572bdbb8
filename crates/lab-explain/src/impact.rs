//! The impact on the users of one VM or service.

use std::ops::Deref;

use lab_kernel::{EventId, Log, Record, SimDuration, SimTime};
use lab_units::{Name, ServiceId, VmId};
use lab_view::availability::{Ledger, Reason, Span, of_vm};
use lab_view::service::Downtime;
use lab_world::service::OutageCause;
use lab_world::{Event, World};

use super::Service;

/// Why users are not served.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    Vm(Reason),
    Service(OutageCause),
}

impl State {
    /// False if an administrator asked for it.
    pub fn is_lost(self) -> bool {
        !matches!(self, Self::Vm(Reason::Ordered) | Self::Service(OutageCause::Offline))
    }
}

/// A part of an outage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Phase {
    pub state: State,
    /// The event that shows it.
    pub event: EventId,
    pub from: SimTime,
    /// The end, or the present if there is none yet.
    pub until: SimTime,
    /// The users that were hit, in percent.
    pub percent: u32,
}

fn highest_percent(phases: &[Phase]) -> u32 {
    phases.iter().map(|phase| phase.percent).max().unwrap_or(100)
}

/// The outages of one VM or service in some period. The phases add up to them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Impact {
    /// The VM or service whose users are affected.
    pub who: Service,
    pub name: Name,
    /// In time order; never empty.
    pub phases: Vec<Phase>,
    /// The state of the last phase if it is ongoing; `None` if it is over.
    pub state: Option<State>,
    /// The most users that were hit at once, in percent. It is below 100 only with load balancing.
    pub percent: u32,
}

impl Impact {
    /// The event with which a failure ended the save or the restore of a quick migration.
    pub(super) fn failure_during_save(&self) -> Option<EventId> {
        let turn = [Reason::SavedToMove, Reason::Unnoticed].map(State::Vm);
        let pair =
            self.phases.windows(2).find(|it| [it[0].state, it[1].state] == turn && it[0].until == it[1].from);
        pair.map(|it| it[1].event)
    }

    /// Whether every phase has this reason.
    pub(super) fn is_only(&self, reason: Reason) -> bool {
        self.phases.iter().all(|phase| phase.state == State::Vm(reason))
    }

    /// The users that the last phase hit, in percent.
    pub(super) fn last_percent(&self) -> u32 {
        self.phases.last().map_or(self.percent, |phase| phase.percent)
    }

    pub fn from(&self) -> SimTime {
        self.phases.first().map_or(SimTime::ZERO, |phase| phase.from)
    }

    /// When the last phase ended, or the present.
    pub fn until(&self) -> SimTime {
        self.phases.last().map_or(SimTime::ZERO, |phase| phase.until)
    }

    /// The total time of the matching phases between two moments.
    pub fn time(&self, from: SimTime, until: SimTime, fits: impl Fn(&Phase) -> bool) -> SimDuration {
        let inside = |phase: &Phase| phase.until.clamp(from, until).since(phase.from.clamp(from, until));
        self.phases
            .iter()
            .filter(|phase| fits(phase))
            .map(inside)
            .fold(SimDuration::ZERO, |sum, time| sum + time)
    }

    /// The time that users lost.
    pub fn lost(&self) -> SimDuration {
        let lost = self.phases.iter().filter(|phase| phase.state.is_lost());
        lost.fold(SimDuration::ZERO, |sum, phase| sum + phase.until.since(phase.from))
    }

    /// Each unbroken outage on its own.
    pub fn outages(&self) -> impl DoubleEndedIterator<Item = Self> {
        self.phases.chunk_by(|phase, next| phase.until == next.from).map(|phases| Self {
            phases: phases.to_vec(),
            state: self.state.filter(|_| phases.last() == self.phases.last()),
            name: self.name.clone(),
            percent: highest_percent(phases),
            ..*self
        })
    }

    /// True if it began with a stop in order to move.
    pub(super) fn is_move(&self) -> bool {
        matches!(
            self.phases.first().map(|it| it.state),
            Some(
                State::Vm(Reason::SavedToMove | Reason::StoppedToMove)
                    | State::Service(OutageCause::Stopping)
            )
        )
    }

    /// The lab with the cluster of this VM or service in focus.
    pub(super) fn about<'a>(&self, world: &'a World) -> impl Deref<Target = World> + use<'a> {
        world.about(match self.who {
            Service::Vm(vm) => world.cluster_of_vm(vm),
            Service::Application(id) => {
                world.services[id].group.and_then(|group| world.cluster_of_group(group))
            }
            Service::Cluster(cluster) => Some(cluster),
        })
    }

    /// Keeps the outages that last beyond `since`.
    fn since(mut self, since: SimTime) -> Option<Self> {
        let ongoing = self.state.map(|_| self.phases.len() - 1);
        let mut first = self.phases.iter().position(|phase| phase.until > since).or(ongoing)?;
        while first > 0 && self.phases[first - 1].until == self.phases[first].from {
            first -= 1;
        }
        if first > 0 {
            self.phases.drain(..first);
            self.percent = highest_percent(&self.phases);
        }
        Some(self)
    }
}

/// The services and then the VMs that did not serve their users at some time after `since`.
pub fn impacts(
    world: &World,
    log: &Log<Record<Event>>,
    ledger: &mut Ledger,
    since: SimTime,
    now: SimTime,
) -> Vec<Impact> {
    ledger.catch_up(world, log);
    let services = world.services.ids().filter_map(|id| of_service(world, log, id, now));
    let vms =
        ledger.spans_since(since, now).filter_map(|(vm, down, spans)| of_spans(world, vm, down, &spans, now));
    services.chain(vms).filter_map(|impact| impact.since(since)).collect()
}

/// Every outage of one VM or service; `None` if it had none.
pub fn impact_of(world: &World, log: &Log<Record<Event>>, who: Service, now: SimTime) -> Option<Impact> {
    match who {
        Service::Vm(vm) => {
            let ledger = of_vm(world, log, vm);
            let (spans, down) = ledger.outages_of(vm, now)?;
            of_spans(world, ledger.serving_copy(vm), down, &spans, now)
        }
        Service::Application(id) => of_service(world, log, id, now),
        Service::Cluster(_) => None,
    }
}

fn of_spans(world: &World, vm: VmId, down: Option<Reason>, spans: &[Span], now: SimTime) -> Option<Impact> {
    let phase = |&Span { reason, event, from, until, .. }| Phase {
        state: State::Vm(reason),
        event,
        from,
        until,
        percent: 100,
    };
    let phases: Vec<Phase> = spans.iter().map(phase).collect();
    // An outage that begins at this very moment has no phase yet.
    let state = if phases.last()?.until == now { down.map(State::Vm) } else { None };
    Some(Impact { who: Service::Vm(vm), name: world.vms.get(vm)?.name.clone(), phases, state, percent: 100 })
}

fn of_service(world: &World, log: &Log<Record<Event>>, id: ServiceId, now: SimTime) -> Option<Impact> {
    let downtime = Downtime::read(id, log, 0, now);
    let phases: Vec<Phase> = downtime
        .gaps
        .iter()
        .map(|gap| Phase {
            state: State::Service(gap.outage.cause),
            event: gap.event,
            from: gap.from,
            until: gap.until,
            percent: gap.outage.percent,
        })
        .collect();
    let last = phases.last()?;
    Some(Impact {
        who: Service::Application(id),
        name: world.services.get(id)?.spec.name.clone(),
        state: downtime.is_open.then_some(last.state),
        percent: highest_percent(&phases),
        phases,
    })
}

/// Drops the VMs that only carry a service that was hit, because its clients do not care which of them runs. A stop
/// on request is no hit. A Replica Broker is dropped too, because it has no users.
pub(super) fn drop_members(world: &World, impacts: &mut Vec<Impact>) {
    let is_hit = |id: ServiceId| {
        impacts
            .iter()
            .any(|it| it.who == Service::Application(id) && it.phases.iter().any(|it| it.state.is_lost()))
    };
    let mut carriers = carriers(world, is_hit);
    carriers
        .extend(world.replication().iter().flat_map(|it| &it.brokers).map(|it| Service::Application(*it)));
    impacts.retain(|impact| !carriers.contains(&impact.who));
}

/// The VMs in which the chosen services can run.
pub(super) fn carriers(world: &World, is_chosen: impl Fn(ServiceId) -> bool) -> Vec<Service> {
    let services = world.services.iter().filter(|(id, _)| is_chosen(*id));
    let machines = services.flat_map(|(_, service)| world.members_of(service));
    machines.filter_map(|machine| world.vm_of(machine)).map(Service::Vm).collect()
}
