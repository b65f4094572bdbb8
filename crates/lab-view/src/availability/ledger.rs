//! Adds the World's records of downtime up into the accounts of its VMs and clusters.

use lab_kernel::{Bookmark, Log, Record, SimDuration, SimTime};
use lab_units::map::Map;
use lab_units::{ClusterId, VmId};
use lab_world::downtime::{Change, VmChange};
use lab_world::sites::Unsaved;
use lab_world::{Event, World};

use super::account::{Account, Moment, Timeline, total};
use super::copies::{self, Copies};
use super::{AvailabilityView, Cause, ClusterView, Reason, Span};

/// Reads the records incrementally, so each is handled once.
///
/// A question about a VM may name any of its copies. A list has each VM once, under its [`Self::serving_copy`].
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    bookmark: Bookmark,
    /// If set, only this VM gets an account.
    only: Option<VmId>,
    pub(super) vms: Map<VmId, Account>,
    pub(super) copies: Copies,
    /// When each cluster was first formed, and its outages.
    clusters: Map<ClusterId, (SimTime, Timeline)>,
}

impl Ledger {
    /// An empty ledger that will hold only the account of this VM.
    pub fn only(vm: VmId) -> Self {
        Self { only: Some(vm), ..Self::default() }
    }

    /// Reads the new records, with their times from the log. Starts over after a rewind or a change of branch.
    pub fn catch_up(&mut self, world: &World, log: &Log<Record<Event>>) {
        self.catch_up_by(world, log, usize::MAX);
    }

    /// As [`Self::catch_up`], but reads at most `limit` records. Returns true if none is left.
    pub fn catch_up_by(&mut self, world: &World, log: &Log<Record<Event>>, limit: usize) -> bool {
        let (records, sites) = (world.downtime_log(), world.replication().map(|_| copies::hooks()));
        if !records.continues(&self.bookmark) || !log.continues(&self.copies.bookmark) {
            *self = Self { only: self.only, ..Self::default() };
        }
        for entry in records.iter_from(self.bookmark.read()).take(limit) {
            let event = log.get(entry.event.0 as usize).expect("the log is that of this World");
            let at = Moment { time: event.time, event: event.id };
            if let Some(sites) = sites {
                (sites.read_events)(self, world, log, event.id.0 as usize + 1);
                (sites.add)(self, world, entry.change, at);
            } else {
                self.add(entry.change, at);
            }
        }
        self.bookmark = records.bookmark(self.bookmark.read().saturating_add(limit));
        let is_read = self.bookmark.read() == records.len();
        if let Some(sites) = sites.filter(|_| is_read) {
            (sites.read_events)(self, world, log, log.len());
        }
        is_read
    }

    /// Of a VM and its replicas, the copy that the users use or wait for.
    pub fn serving_copy(&self, vm: VmId) -> VmId {
        self.copies.serving.get(&vm).filter(|_| !self.vms.contains_key(&vm)).copied().unwrap_or(vm)
    }

    fn account(&self, vm: VmId) -> Option<&Account> {
        self.vms.get(&self.serving_copy(vm))
    }

    pub(super) fn add(&mut self, change: Change, at: Moment) {
        match change {
            Change::Cluster(cluster, reason) => {
                self.clusters.entry(cluster).or_insert((at.time, Timeline::default())).1.set(reason, at);
            }
            Change::Vm(vm, VmChange::FirstStart) if self.only.is_none_or(|only| only == vm) => {
                self.vms.insert(vm, Account::new(vm, at.time));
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
        self.vms.keys().filter_map(|vm| self.view_of(world, *vm, now)).collect()
    }

    /// The ledger of one VM at `now`; `None` if it never ran.
    pub fn view_of(&self, world: &World, vm: VmId, now: SimTime) -> Option<AvailabilityView> {
        let (vm, account) = (self.serving_copy(vm), self.account(vm)?);
        let spans = account.spans_at(now);
        let not_up = total(spans.iter().filter(|span| span.cause != Cause::Brownout));
        Some(AvailabilityView {
            vm,
            original: account.original,
            name: world.vms.get(vm)?.name.clone(),
            began: account.began,
            up: now.since(account.began).saturating_sub(not_up),
            lost: total(spans.iter().filter(|span| span.cause.is_lost())),
            lost_data: self.lost_data(world, vm),
            spans,
            now,
        })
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
        Some(self.account(vm)?.spans_at(now))
    }

    /// The spans since this very copy began to serve the users, with open ends.
    pub(crate) fn spans_of_copy(&self, vm: VmId) -> Vec<Span> {
        let Some(account) = self.vms.get(&vm) else { return Vec::new() };
        let mut spans = account.spans_at(SimTime::MAX);
        spans.retain(|span| span.from >= account.moved);
        spans
    }

    /// The spans in which one VM was down, and why it is down at `now`. A stall that the VM survived is not among them.
    pub fn outages_of(&self, vm: VmId, now: SimTime) -> Option<(Vec<Span>, Option<Reason>)> {
        self.account(vm).map(|account| (account.outages_at(now), account.reason_at(now)))
    }

    /// Why one VM is down at `now`.
    pub fn reason_of(&self, vm: VmId, now: SimTime) -> Option<Reason> {
        self.account(vm)?.reason_at(now)
    }

    pub fn is_booting(&self, vm: VmId, now: SimTime) -> bool {
        self.reason_of(vm, now) == Some(Reason::Boot)
    }

    /// The downtime of one VM at `now`.
    pub fn lost(&self, vm: VmId, now: SimTime) -> SimDuration {
        let spans = self.spans_of(vm, now).unwrap_or_default();
        total(spans.iter().filter(|span| span.cause.is_lost()))
    }

    /// The writes that the failovers of one VM have lost, added up.
    pub fn lost_data(&self, world: &World, vm: VmId) -> Unsaved {
        world.replication().map(|_| (copies::hooks().lost_data)(self, world, vm)).unwrap_or_default()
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
