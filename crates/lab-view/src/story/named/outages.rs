//! The outages in the timeline of a thing. Those that are alike share a line.

use std::collections::BTreeMap;

use lab_kernel::EventId;
use lab_session::Session;
use lab_units::{HostId, VmId};
use lab_world::state::VmHome;
use lab_world::{Event, World};

use super::Thing;
use crate::availability::Reason;
use crate::explain::root_cause;
use crate::story::sentences::{Subject, impact_sentence, short_impact_sentence};
use crate::story::why::{is_blackout, lacks_storage};
use crate::story::{Impact, Service};
use crate::text::span;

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
        let world = session.world();
        let stays = thing.host.map(|host| Stays::on(session, host));
        let mut groups: BTreeMap<_, Self> = BTreeMap::new();
        for (earlier, outage) in impacts.iter().flat_map(|it| it.outages().enumerate()) {
            let are_own = is_own(world, thing, &outage) || stays.as_ref().is_some_and(|it| it.cover(&outage));
            if !are_own && !may_harm(world, thing, outage.who) {
                continue;
            }
            let root = root_cause(world, session.log(), outage.phases[0].event).map(|it| it.id);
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
    pub(super) fn sentence(&self, in_full: bool) -> String {
        let paused = BTreeMap::from_iter(self.iter().map(|it| (it.who, it)));
        let (names, lost) = (Subject::of(paused.values().copied()).names, span(self.worst().lost()));
        match self.all.len() {
            1 if self.are_blackouts && !in_full => format!("A live migration paused {names} for {lost}."),
            count @ 2.. if self.are_blackouts => {
                format!("Live migrations paused {names}: {count} pauses of up to {lost}.")
            }
            _ if in_full => impact_sentence(&self.all),
            _ => short_impact_sentence(&self.all),
        }
    }
}

/// Each arrival of a VM on any host, and whether that was the host in question.
struct Stays(BTreeMap<(VmId, EventId), bool>);

impl Stays {
    fn on(session: &Session, wanted: HostId) -> Self {
        let arrivals = session.log().iter().filter_map(|it| {
            let (vm, host) = match it.event {
                Event::VmStarted { vm, host, .. } => (vm, host),
                Event::MigrationCompleted { migration, .. } => {
                    session.world().migrations.get(migration).map(|it| (it.vm, it.to))?
                }
                _ => return None,
            };
            Some(((vm, it.id), host == wanted))
        });
        Self(arrivals.collect())
    }

    /// Whether an outage began on the host, or is that of a move to it.
    fn cover(&self, outage: &Impact) -> bool {
        let Service::Vm(vm) = outage.who else { return false };
        let start = (vm, outage.phases[0].event);
        let is_move = outage.is_move() || outage.is_only(Reason::LastCopy);
        let around = [self.0.range(..=start).next_back(), self.0.range(start..).next().filter(|_| is_move)];
        around.into_iter().flatten().any(|((its, _), is_here)| *its == vm && *is_here)
    }
}

/// True for an outage of the thing itself, of what runs in this cluster, and of a VM that lost this volume.
fn is_own(world: &World, thing: &Thing<'_>, outage: &Impact) -> bool {
    match (outage.who, thing.volume) {
        _ if outage.name.is(thing.name) => true,
        (Service::Vm(vm), Some(csv)) => world.has_files_on(vm, VmHome::Csv(csv)) && lacks_storage(outage),
        (Service::Vm(vm), _) if thing.cluster.is_some() => world.cluster_of_vm(vm) == thing.cluster,
        _ if thing.cluster.is_some() => Some(outage.about(world).cluster_id()) == thing.cluster,
        _ => false,
    }
}

/// Whether a failure of the thing can take down another that does not run in it.
fn may_harm(world: &World, thing: &Thing<'_>, other: Service) -> bool {
    let is_service = world.services.values().any(|it| it.spec.name.is(thing.name));
    match other {
        _ if is_service || thing.volume.is_some() => false,
        Service::Application(_) => thing.vm.is_none() || thing.host.is_some(),
        _ => thing.vm.is_none() && thing.cluster.is_none(),
    }
}
