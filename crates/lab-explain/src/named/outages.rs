//! The outages in the timeline of a thing. Those that are alike share a line.

use std::collections::BTreeMap;

use lab_kernel::EventId;
use lab_session::Session;
use lab_units::{HostId, VmId};
use lab_view::availability::Reason;
use lab_view::text::span;
use lab_world::state::VmHome;
use lab_world::{Event, World};

use super::Thing;
use crate::chain::root_cause;
use crate::sentences::{Subject, impact_sentence, short_impact_sentence};
use crate::why::{is_blackout, lacks_storage, trace_root};
use crate::{Impact, Service, State};

/// Up to this many outages are each followed back through the log.
const MAX_TRACED: usize = 24;

pub(super) struct Outages {
    /// Never empty.
    all: Vec<Impact>,
    /// Each is only the last step of a live migration.
    pub(super) are_blackouts: bool,
    /// If false, they belong into the timeline only if they follow from something else in it.
    pub(super) are_own: bool,
}

impl Outages {
    /// Outages with the same root and the same phases share the search for causes, which costs replays. Their VMs must
    /// have had equally many before, because an earlier move can be a cause.
    pub(super) fn of(session: &Session, thing: &Thing<'_>, impacts: &[Impact]) -> Vec<Self> {
        let (world, stays) = (session.world(), Stays::of(session));
        let all = impacts.iter().flat_map(|it| it.outages().enumerate()).filter_map(|(earlier, outage)| {
            let is_own =
                is_own(world, thing, &outage) || thing.host.is_some_and(|it| stays.touch(&outage, it));
            (is_own || may_harm(world, thing, outage.who)).then_some((earlier, outage, is_own))
        });
        let all = Vec::from_iter(all);
        let mut roots = Roots { session, stays, shared: (all.len() > MAX_TRACED).then(BTreeMap::new) };
        let mut groups: BTreeMap<_, Self> = BTreeMap::new();
        for (earlier, outage, are_own) in all {
            let root = roots.of(&outage);
            let are_blackouts = is_blackout(session, &outage);
            let course = (!are_blackouts).then_some((earlier, outage.phases.len(), lacks_storage(&outage)));
            let service = if let Service::Application(id) = outage.who { Some(id) } else { None };
            let key = (root, course, service, outage.state.is_some(), are_own);
            groups.entry(key).or_insert(Self { all: Vec::new(), are_blackouts, are_own }).all.push(outage);
        }
        groups.into_values().collect()
    }

    pub(super) fn worst(&self) -> &Impact {
        self.all.iter().fold(&self.all[0], |worst, it| if it.lost() > worst.lost() { it } else { worst })
    }

    /// False for blackouts, and for stops on request.
    pub(super) fn are_felt(&self) -> bool {
        !self.are_blackouts && !self.worst().lost().is_zero()
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Impact> {
        self.all.iter()
    }

    /// Whether one sentence can tell both, given that they have the same causes.
    pub(super) fn is_like(&self, other: &Self) -> bool {
        let (a, b) = (self.worst(), other.worst());
        let are_together = a.from() < b.until() && b.from() < a.until();
        let are_as_long = a.lost() <= b.lost() * 2 && b.lost() <= a.lost() * 2;
        let are_apart = self.iter().all(|it| other.iter().all(|its| its.who != it.who));
        let kind = |it: &Impact| (it.state, it.percent, matches!(it.who, Service::Vm(_)));
        (kind(a), self.are_blackouts) == (kind(b), other.are_blackouts)
            && (self.are_blackouts || are_together && are_as_long && are_apart)
    }

    pub(super) fn join(&mut self, other: &Self) {
        self.all.extend(other.iter().cloned());
        self.all.sort_by_key(|it| it.who);
    }

    /// `in_full` adds what the time was spent on.
    pub(super) fn sentence(&self, world: &World, in_full: bool) -> String {
        let paused = BTreeMap::from_iter(self.iter().map(|it| (it.who, it)));
        let (names, lost) = (Subject::of(paused.values().copied()).names, span(self.worst().lost()));
        match self.all.len() {
            1 if self.are_blackouts && !in_full => format!("A live migration paused {names} for {lost}."),
            count @ 2.. if self.are_blackouts => {
                format!("Live migrations paused {names} on {count} occasions, each time for up to {lost}.")
            }
            _ if in_full => impact_sentence(world, &self.all),
            _ => short_impact_sentence(world, &self.all),
        }
    }
}

/// Finds the event with which an outage began. Among many, those of one host between two commands share an answer.
struct Roots<'a> {
    session: &'a Session,
    stays: Stays,
    shared: Option<BTreeMap<(HostId, usize, bool), Root>>,
}

/// A command's place in the journal, or else an event.
type Root = (Option<usize>, Option<EventId>);

impl Roots<'_> {
    fn of(&mut self, outage: &Impact) -> Root {
        let (session, start) = (self.session, outage.phases[0].event);
        let (Some(shared), Some(host)) = (&mut self.shared, self.stays.around(outage)[0]) else {
            return (None, root_cause(session.world(), session.log(), start).map(|it| it.id));
        };
        let commands = session.journal().partition_point(|it| it.time <= outage.from());
        *shared.entry((host, commands, begins_with_move(outage))).or_insert_with(|| {
            trace_root(session, start)
                .map_or((None, None), |it| (it.command, it.event.filter(|_| it.command.is_none())))
        })
    }
}

fn begins_with_move(outage: &Impact) -> bool {
    outage.is_move() || outage.phases[0].state == State::Vm(Reason::LastCopy)
}

/// Each arrival of a VM on a host.
struct Stays(BTreeMap<(VmId, EventId), HostId>);

impl Stays {
    fn of(session: &Session) -> Self {
        let arrivals = session.log().iter().filter_map(|it| {
            let (vm, host) = match it.event {
                Event::VmStarted { vm, host, .. } => (vm, host),
                Event::MigrationCompleted { migration, .. } => {
                    session.world().migrations.get(migration).map(|it| (it.vm, it.to))?
                }
                _ => return None,
            };
            Some(((vm, it.id), host))
        });
        Self(arrivals.collect())
    }

    /// Where the VM was when its outage began, and where it arrived next.
    fn around(&self, outage: &Impact) -> [Option<HostId>; 2] {
        let Service::Vm(vm) = outage.who else { return [None; 2] };
        let start = (vm, outage.phases[0].event);
        [self.0.range(..=start).next_back(), self.0.range(start..).next()]
            .map(|it| it.filter(|((its, _), _)| *its == vm).map(|(_, host)| *host))
    }

    /// Whether an outage began on a host, or with a move to it.
    fn touch(&self, outage: &Impact, host: HostId) -> bool {
        let [from, to] = self.around(outage);
        from == Some(host) || to == Some(host) && begins_with_move(outage)
    }
}

/// True for an outage of the thing itself, of what runs in this cluster, and of a VM that lost this volume, or that
/// serves it and lost its own disk.
fn is_own(world: &World, thing: &Thing<'_>, outage: &Impact) -> bool {
    match (outage.who, thing.volume) {
        _ if outage.name.is(thing.name) => true,
        (Service::Vm(vm), Some(csv)) => {
            let nodes =
                world.clusters.get(world.csvs[csv].cluster).into_iter().flat_map(|it| it.nodes.values());
            let serves_it = nodes.filter_map(|host| world.vm_of(*host)).any(|it| it == vm);
            (serves_it || world.has_files_on(vm, VmHome::Csv(csv)))
                && outage.phases.iter().any(|it| it.state == State::Vm(Reason::NoDisk))
        }
        (Service::Vm(vm), _) if thing.cluster.is_some() => world.cluster_of_vm(vm) == thing.cluster,
        _ if thing.cluster.is_some() => Some(outage.about(world).cluster_id()) == thing.cluster,
        _ => false,
    }
}

/// Whether a failure of the thing can take down another that does not run in it.
fn may_harm(world: &World, thing: &Thing<'_>, other: Service) -> bool {
    let is_service = world.services.values().any(|it| it.spec.name.is(thing.name));
    match other {
        Service::Vm(vm) if let Some(csv) = thing.volume => world.has_files_on(vm, VmHome::Csv(csv)),
        _ if is_service || thing.volume.is_some() => false,
        Service::Application(_) => thing.vm.is_none() || thing.host.is_some(),
        _ => thing.vm.is_none() && thing.cluster.is_none(),
    }
}
