//! Adds the World's records of downtime up into the accounts of its VMs and clusters.

use lab_kernel::{Bookmark, Log, Record, SimDuration, SimTime};
use lab_units::map::Map;
use lab_units::{ClusterId, VmId};
use lab_world::downtime::{Change, VmChange};
use lab_world::{Event, World};

use super::account::{Account, Moment, Timeline, total};
use super::{AvailabilityView, Cause, ClusterView, Reason, Span};

/// Reads the records incrementally, so each is handled once.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    bookmark: Bookmark,
    /// If set, only this VM gets an account.
    only: Option<VmId>,
    vms: Map<VmId, Account>,
    /// When each cluster was first formed, and its outages.
    clusters: Map<ClusterId, (SimTime, Timeline)>,
}

impl Ledger {
    pub(super) fn only(vm: VmId) -> Self {
        Self { only: Some(vm), ..Self::default() }
    }

    /// Reads the new records, with their times from the log. Starts over after a rewind or a change of branch.
    pub fn catch_up(&mut self, world: &World, log: &Log<Record<Event>>) {
        self.catch_up_by(world, log, usize::MAX);
    }

    /// As [`Self::catch_up`], but reads at most `limit` records. Returns true if none is left.
    pub fn catch_up_by(&mut self, world: &World, log: &Log<Record<Event>>, limit: usize) -> bool {
        let records = world.downtime_log();
        if !records.continues(&self.bookmark) {
            *self = Self { only: self.only, ..Self::default() };
        }
        for entry in records.iter_from(self.bookmark.read()).take(limit) {
            let event = log.get(entry.event.0 as usize).expect("the log is that of this World");
            self.add(entry.change, Moment { time: event.time, event: event.id });
        }
        self.bookmark = records.bookmark(self.bookmark.read().saturating_add(limit));
        self.bookmark.read() == records.len()
    }

    fn add(&mut self, change: Change, at: Moment) {
        match change {
            Change::Cluster(cluster, reason) => {
                self.clusters.entry(cluster).or_insert((at.time, Timeline::default())).1.set(reason, at);
            }
            Change::Vm(vm, VmChange::FirstStart) if self.only.is_none_or(|only| only == vm) => {
                self.vms.insert(vm, Account::new(at.time));
            }
            Change::Vm(vm, change) => {
                if let Some(account) = self.vms.get_mut(&vm) {
                    account.add(change, at);
                }
            }
        }
    }

    /// The ledgers as they stand at `now`.
    pub fn views(&self, world: &World, now: SimTime) -> Vec<AvailabilityView> {
        self.vms.iter().filter_map(|(vm, account)| availability_view(world, *vm, account, now)).collect()
    }

    /// The ledger of one VM at `now`; `None` if it never ran.
    pub fn view_of(&self, world: &World, vm: VmId, now: SimTime) -> Option<AvailabilityView> {
        availability_view(world, vm, self.vms.get(&vm)?, now)
    }

    /// Each VM that ever ran, and why it is down at `now`. Unlike [`Self::views`], it reads no history.
    pub fn reasons(&self, now: SimTime) -> impl Iterator<Item = (VmId, Option<Reason>)> {
        self.vms.iter().map(move |(vm, account)| (*vm, account.reason_at(now)))
    }

    /// As [`Self::reasons`] and with all their outages, but only the VMs with a span that lasts beyond `since`.
    pub fn spans_since(
        &self,
        since: SimTime,
        now: SimTime,
    ) -> impl Iterator<Item = (VmId, Option<Reason>, Vec<Span>)> {
        let recent = self.vms.iter().filter(move |(_, account)| account.has_span_after(since));
        recent.map(move |(vm, account)| (*vm, account.reason_at(now), account.outages_at(now)))
    }

    /// The spans of one VM at `now`, even if it was deleted; `None` if it never ran.
    pub fn spans_of(&self, vm: VmId, now: SimTime) -> Option<Vec<Span>> {
        Some(self.vms.get(&vm)?.spans_at(now))
    }

    /// The spans in which one VM was down, and why it is down at `now`. A stall that the VM survived is not among them.
    pub fn outages_of(&self, vm: VmId, now: SimTime) -> Option<(Vec<Span>, Option<Reason>)> {
        self.vms.get(&vm).map(|account| (account.outages_at(now), account.reason_at(now)))
    }

    /// Why one VM is down at `now`.
    pub fn reason_of(&self, vm: VmId, now: SimTime) -> Option<Reason> {
        self.vms.get(&vm)?.reason_at(now)
    }

    pub fn is_booting(&self, vm: VmId, now: SimTime) -> bool {
        self.reason_of(vm, now) == Some(Reason::Boot)
    }

    /// The downtime of one VM at `now`.
    pub fn lost(&self, vm: VmId, now: SimTime) -> SimDuration {
        let spans = self.spans_of(vm, now).unwrap_or_default();
        total(spans.iter().filter(|span| span.cause.is_lost()))
    }

    /// The cluster's own ledger at `now`; `None` before it is formed, and once it is destroyed.
    pub fn cluster(&self, world: &World, now: SimTime) -> Option<ClusterView> {
        let (began, outages) = self.clusters.get(&world.cluster_id())?;
        Some(ClusterView {
            name: world.cluster()?.name.clone(),
            began: *began,
            spans: outages.spans_at(now).collect(),
        })
    }
}

fn availability_view(world: &World, vm: VmId, account: &Account, now: SimTime) -> Option<AvailabilityView> {
    let spans = account.spans_at(now);
    let not_up = total(spans.iter().filter(|span| span.cause != Cause::Brownout));
    Some(AvailabilityView {
        vm,
        name: world.vms.get(vm)?.name.clone(),
        began: account.began,
        up: now.since(account.began).saturating_sub(not_up),
        lost: total(spans.iter().filter(|span| span.cause.is_lost())),
        spans,
        now,
    })
}
