//! A second site: Hyper-V Replica and Storage Replica (facts: replication).
//!
//! The model holds no contents. Each copy of a disk knows the [`Moment`] that it shows, so a write is either at the
//! primary, in transit, or safe. Between two changes, writes and transfers are constant rates.
//!
//! The model knows no networks and no cluster service. Its owner calls [`Replication::advance`], reports what has
//! changed, calls [`Replication::settle`], assigns a rate to each of the [`Replication::transfers`], and returns at
//! [`Replication::next_wake`].

mod audit;
mod event;
mod hyper_v;
mod order;
pub mod refusal;
mod rules;
mod site;
mod storage;
mod writes;

pub use audit::Bug;
pub use event::{Event, ResyncCause, VmEvent, VolumeEvent};
pub use hyper_v::{
    Arrival, Authorization, COMMAND_TIME, Contact, Disks, Failover, Health, Listener, Pair, PairId, Reach,
    Receiver, ReceiverId, RecoveryPoint, Settings, State, Statistics,
};
use lab_kernel::{SimDuration, SimTime};
use lab_units::map::Map;
use lab_units::{BitsPerSec, HostId, LunId, ServiceId, VmId};
pub use order::{Action, Order, Server, VolumeAction};
pub use refusal::Refusal;
pub use rules::Rules;
pub use site::{Link, Member, Site, SiteId};
pub use storage::{
    Group, LoneGroup, Mode, Partnership, PartnershipSpec, Status, VolumeContact, VolumeSettings, WRITE_SIZE,
    write_limit,
};
use writes::Writes;
pub use writes::{FailoverKind, Loss, Moment, Unsaved};

/// The sites of a lab, and everything that is replicated in it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Replication {
    now: SimTime,
    /// By [`SiteId`].
    pub sites: Vec<Site>,
    pub link: Link,
    receivers: Vec<(ReceiverId, Receiver)>,
    /// The clustered roles that are Replica Brokers.
    pub brokers: Vec<ServiceId>,
    pairs: Map<PairId, Pair>,
    schedule: hyper_v::Schedule,
    pub partnerships: Vec<Partnership>,
    /// The groups of Storage Replica whose partnership was removed.
    pub lone_groups: Vec<LoneGroup>,
    writes: Map<VmId, Writes>,
    /// What the last failover of each VM has lost.
    losses: Map<VmId, Loss>,
    /// Not yet returned by [`Self::settle`].
    events: Vec<Event>,
    bug: Option<Bug>,
}

/// One end of a replication.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Side {
    Primary,
    Replica,
}

/// What a transfer copies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Subject {
    /// The disks of this VM, by Hyper-V Replica.
    Vm(VmId),
    /// This volume, by Storage Replica.
    Volume(LunId),
}

/// Data that is being sent from one host to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Transfer {
    pub subject: Subject,
    pub from: HostId,
    pub to: HostId,
    /// The highest rate that it can use; `None` if it takes all that it gets.
    pub demand: Option<BitsPerSec>,
    /// It is the initial copy of Hyper-V Replica, which reads whole disks.
    pub is_initial_copy: bool,
}

impl Replication {
    /// The time of the last [`Self::advance`].
    pub fn now(&self) -> SimTime {
        self.now
    }

    /// Lets time pass at the current rates. `now` must not be later than [`Self::next_wake`].
    pub fn advance(&mut self, now: SimTime) {
        let before = std::mem::replace(&mut self.now, now);
        self.advance_logs(now.since(before));
        self.partnerships.iter_mut().for_each(|it| it.advance(before, now));
    }

    /// The state at a time before the next wake-up, with the progress of all transfers.
    #[must_use]
    pub fn at(&self, now: SimTime) -> Self {
        let mut later = self.clone();
        later.advance(now.max(self.now));
        later
    }

    /// Applies the consequences of all changes, and returns the events since the last call.
    pub fn settle(&mut self) -> Vec<Event> {
        self.settle_pairs();
        self.settle_partnerships();
        std::mem::take(&mut self.events)
    }

    pub fn next_wake(&self) -> Option<SimTime> {
        self.partnerships
            .iter()
            .filter_map(|it| it.next_wake(self.now))
            .chain(self.next_wake_of_pairs())
            .min()
    }

    pub fn transfers(&self) -> Vec<Transfer> {
        self.log_transfers().chain(self.partnerships.iter().filter_map(|it| it.transfer(self.now))).collect()
    }

    /// Sets the rate of every transfer.
    pub fn set_rates(&mut self, rate_of: &dyn Fn(Subject) -> BitsPerSec) {
        self.set_log_rates(rate_of);
        self.partnerships.iter_mut().for_each(|it| it.rate = rate_of(Subject::Volume(it.volume)));
    }

    /// Reports how fast the guests write. A VM that is not listed writes nothing.
    pub fn set_write_rates(&mut self, rates: &Map<VmId, BitsPerSec>) {
        let rate_of = |vm: &VmId| rates.get(vm).copied().unwrap_or_default();
        let known = self.writes.keys().chain(rates.keys().filter(|vm| !self.writes.contains_key(vm)));
        let changed: Vec<VmId> = known.copied().filter(|vm| self.write_rate(*vm) != rate_of(vm)).collect();
        for vm in changed {
            let (now, needed_from) = (self.now, self.partnership_under(vm).map_or(self.now, |it| it.shown));
            let writes = self.writes.entry(vm).or_insert_with(|| Writes::starting_at(now));
            writes.set_rate(now, rate_of(&vm), needed_from);
            self.reconsider_sender(vm);
        }
        for it in &mut self.partnerships {
            it.writes.set_rate(self.now, BitsPerSec(it.vms.iter().map(|vm| rate_of(vm).0).sum()), it.shown);
        }
    }

    pub fn write_rate(&self, vm: VmId) -> BitsPerSec {
        self.writes.get(&vm).map(Writes::rate).unwrap_or_default()
    }

    /// The writes of a VM that no second copy has. A VM without a usable copy has all its writes at risk.
    pub fn at_risk(&self, vm: VmId) -> Unsaved {
        let Some(writes) = self.writes.get(&vm) else { return Unsaved::default() };
        let on_replica = self.sending(vm).and_then(|it| it.latest);
        let on_volume = self.partnership_under(vm).and_then(Partnership::shows).map(|time| writes.at(time));
        writes.after(on_replica.max(on_volume).unwrap_or(writes.origin), self.now)
    }

    /// True if the second copy of a VM lacks more than its settings intend: the RPO of a volume, or one interval and a
    /// transfer that ends before the next is due (facts: replication K3).
    pub fn is_behind(&self, vm: VmId) -> bool {
        let usual_lag = match (self.sending(vm), self.partnership_under(vm)) {
            (Some(pair), _) => pair.latest.map(|_| pair.settings.interval * 2),
            (None, volume) => volume.map(|it| it.settings.rpo),
        };
        usual_lag.is_some_and(|usual| self.at_risk(vm).span > usual)
    }

    /// What was lost when this VM last took over, or when its volume did.
    pub fn loss(&self, vm: VmId) -> Option<Loss> {
        self.losses.get(&vm).copied()
    }
}

/// The cmdlets take times in seconds, so an exported script could not hold a fraction.
const fn is_whole_seconds(span: SimDuration) -> bool {
    span.as_nanos().is_multiple_of(1_000_000_000)
}
