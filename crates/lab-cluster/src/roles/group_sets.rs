//! Start order: a set of groups starts after the set that it depends on (facts: roles §10; 2016 and later).

use lab_kernel::SimDuration;
use lab_units::map::Set;
use lab_units::{GroupId, Name};

use crate::database::{Change, GroupState};
use crate::io::{Output, Timer};
use crate::property::Property;
use crate::roles::motive::log_decision;
use crate::roles::start::{Decision, Wait};
use crate::running::{Running, set_timer};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct GroupSet {
    pub name: Name,
    pub groups: Set<GroupId>,
    /// The set that starts before it.
    pub provider: Option<Name>,
    pub startup: Startup,
    /// Sets that depend on it may start.
    pub is_ready: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Startup {
    /// The set's groups have to be online; otherwise it is enough that they have begun to start.
    pub online: bool,
    /// How many of them; all, if there are fewer.
    pub count: u32,
    /// Seconds to wait after that.
    pub delay: u32,
    /// The set starts before all sets that are not global.
    pub is_global: bool,
}

impl Startup {
    pub const NEW: Self = Self { online: false, count: u32::MAX, delay: 20, is_global: false };
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum SetChange {
    Create,
    Delete,
    Add(GroupId),
    Remove(GroupId),
    /// Sets or clears the set that it depends on.
    Provider(Option<Name>),
    Startup(Startup),
}

/// The group sets of a cluster, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Sets(pub Vec<GroupSet>);

impl Sets {
    #[must_use]
    pub fn named(&self, name: &Name) -> Option<&GroupSet> {
        self.0.iter().find(|set| set.name.is(name.as_str()))
    }

    #[must_use]
    pub fn of(&self, group: GroupId) -> Option<&GroupSet> {
        self.0.iter().find(|set| set.groups.contains(&group))
    }

    /// The sets that start before this group.
    #[must_use]
    pub fn providers(&self, group: GroupId) -> Vec<&GroupSet> {
        self.of(group).map_or_else(Vec::new, |own| self.providers_of(own))
    }

    fn providers_of(&self, own: &GroupSet) -> Vec<&GroupSet> {
        let is_named = |set: &GroupSet| own.provider.as_ref().is_some_and(|name| set.name.is(name.as_str()));
        self.0.iter().filter(|set| is_named(set) || set.startup.is_global && !own.startup.is_global).collect()
    }

    /// True if some sets wait for each other.
    #[must_use]
    pub fn has_cycle(&self) -> bool {
        let mut left = self.clone();
        while let Some(first) = left.0.iter().position(|set| left.providers_of(set).is_empty()) {
            left.0.remove(first);
        }
        !left.0.is_empty()
    }

    pub fn change(&mut self, name: &Name, change: &SetChange) {
        match (change, self.0.iter().position(|set| set.name.is(name.as_str()))) {
            (SetChange::Create, None) => self.0.push(GroupSet {
                name: name.clone(),
                groups: Set::new(),
                provider: None,
                startup: Startup::NEW,
                is_ready: true,
            }),
            (SetChange::Delete, Some(at)) => {
                self.0.remove(at);
                self.0
                    .iter_mut()
                    .for_each(|set| _ = set.provider.take_if(|provider| provider.is(name.as_str())));
            }
            (SetChange::Add(group), Some(at)) => _ = self.0[at].groups.insert(*group),
            (SetChange::Remove(group), Some(at)) => _ = self.0[at].groups.remove(group),
            (SetChange::Provider(provider), Some(at)) => self.0[at].provider.clone_from(provider),
            (SetChange::Startup(startup), Some(at)) => self.0[at].startup = *startup,
            (SetChange::Create, Some(_)) | (_, None) => (),
        }
    }
}

impl GroupSet {
    fn has_enough(&self, counts: &dyn Fn(GroupId) -> bool) -> bool {
        self.groups.iter().filter(|id| counts(**id)).count()
            >= self.groups.len().min(self.startup.count as usize)
    }
}

/// The leader's timers for the start order, by token.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct StartTimers {
    /// StartupDelay of a set.
    delays: Vec<(Name, u64)>,
    /// GroupDependencyTimeout of a group; no token once it has passed.
    limits: Vec<(GroupId, Option<u64>)>,
}

impl Running {
    /// Leader: true if the group has to wait for another set.
    pub(crate) fn awaits_provider(&self, id: GroupId) -> bool {
        let is_ready = |set: &&GroupSet| set.is_ready && self.has_started(set);
        !self.db.sets.providers(id).iter().all(is_ready) && !self.start_timers.limits.contains(&(id, None))
    }

    /// Leader: starts the providers of a group that an administrator has started.
    pub(crate) fn start_providers(&mut self, id: GroupId, out: &mut Vec<Output>) {
        let groups: Vec<GroupId> =
            self.db.sets.providers(id).iter().flat_map(|set| set.groups.iter().copied()).collect();
        for provider in groups {
            let is_off = |group: &crate::Group| {
                group.is_down() && matches!(group.waits, None | Some(Wait::Administrator | Wait::Retry))
            };
            if self.db.groups.get(&provider).is_some_and(is_off) {
                self.bring_online(provider, out);
            }
        }
    }

    /// New leader: marks sets as not ready if too few of their groups run. The database may still show the groups of a
    /// lost node as online.
    pub(crate) fn recheck_sets(&mut self, runs: &dyn Fn(GroupId) -> bool, out: &mut Vec<Output>) {
        for set in self.db.sets.0.clone().into_iter().filter(|set| !set.has_enough(runs)) {
            self.mark_unready(&set, out);
        }
    }

    fn mark_unready(&mut self, set: &GroupSet, out: &mut Vec<Output>) {
        self.start_timers.delays.retain(|(name, _)| *name != set.name);
        if set.is_ready {
            self.change(Change::SetReady(set.name.clone(), false), out);
        }
    }

    fn has_started(&self, set: &GroupSet) -> bool {
        set.has_enough(&|id| match self
            .db
            .groups
            .get(&id)
            .filter(|group| self.members().contains(group.owner))
            .map(|group| group.state)
        {
            Some(GroupState::Online | GroupState::Moving) => true,
            Some(GroupState::OnlinePending) => !set.startup.online,
            Some(GroupState::Offline | GroupState::OfflinePending | GroupState::Failed) | None => false,
        })
    }

    /// Leader: starts and stops the delay of each set.
    pub(crate) fn update_set_delays(&mut self, out: &mut Vec<Output>) {
        self.start_timers
            .limits
            .retain(|(id, _)| self.db.groups.get(id).is_some_and(|group| group.waits.is_some()));
        for set in self.db.sets.0.clone() {
            if !self.has_started(&set) {
                self.mark_unready(&set, out);
            } else if !set.is_ready && self.start_timers.delays.iter().all(|(name, _)| *name != set.name) {
                let token = self.start_order_timer(set.startup.delay, out);
                self.start_timers.delays.push((set.name, token));
            }
        }
    }

    /// Leader: a group waits for its provider no longer than GroupDependencyTimeout. It then starts anyway (assumed).
    pub(crate) fn limit_wait(&mut self, id: GroupId, out: &mut Vec<Output>) {
        if self.start_timers.limits.iter().all(|(group, _)| *group != id) {
            let token = self.start_order_timer(self.db.properties.get(Property::GroupDependencyTimeout), out);
            self.start_timers.limits.push((id, Some(token)));
        }
    }

    fn start_order_timer(&mut self, seconds: u32, out: &mut Vec<Output>) -> u64 {
        let token = self.next_token();
        set_timer(SimDuration::from_secs(seconds.into()), Timer::StartOrder(token), out);
        token
    }

    /// A timer that expires while this node does not lead is started again by the next leader.
    pub(crate) fn on_start_order_timer(&mut self, token: u64, out: &mut Vec<Output>) {
        let set = self
            .start_timers
            .delays
            .iter()
            .position(|(_, its)| *its == token)
            .map(|at| self.start_timers.delays.remove(at).0);
        let group = self
            .start_timers
            .limits
            .iter()
            .position(|(_, its)| *its == Some(token))
            .map(|at| self.start_timers.limits.remove(at).0);
        let Some(leader) = self.leader.as_mut().filter(|leader| leader.is_reconciled()) else { return };
        leader.may_help.0 = true;
        if let Some(name) = set {
            self.change(Change::SetReady(name, true), out);
        }
        if let Some(id) = group.filter(|id| self.awaits_provider(*id)) {
            log_decision(id, Decision::ProviderOverdue, out);
            self.start_timers.limits.push((id, None));
        }
    }
}
