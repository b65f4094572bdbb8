//! Finds the failures that take a service down. The search injects each possible failure, and each simultaneous pair,
//! into a copy of the lab and watches that copy for a while.
//!
//! A VM is down while its [`Ledger`] counts its time as lost. A service is down while the log says that it does not
//! answer all its clients. The cluster is down while no node answers for it, which the search checks once a second.
//! It lists a pair only if the pair takes down a service that survives each failure alone, keeps one down that would
//! otherwise recover, stops a VM that would otherwise only stall, or hits all clients of one that would otherwise serve some.
//!
//! A first copy runs without a failure. Downtime that it has too, such as that of an updating run, is no weak point.
//!
//! The search is incremental: it tries the single failures first, and then only the pairs that their results leave open.
//! It skips the trials that an earlier one stands for, and judges only the VMs that a trial has affected.

mod likeness;
mod precedent;
mod spare;

use std::collections::{BTreeMap, BTreeSet};

use lab_cluster::Wait;
use lab_kernel::{Engine, Model, SimDuration, SimTime};
use lab_session::Session;
use lab_session::explore::{COPY, Rehearsal, possible_failures};
use lab_units::{ClusterId, Name, ServiceId, VmId};
use lab_world::downtime::Change;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::state::InstanceState;
use lab_world::{Command, World};

use crate::availability::{Ledger, Reason};
use crate::record::target_name;
use crate::service::{Downtime, MIN_REPORTED};
use crate::text::{listed, span};
use likeness::digest_of;
use precedent::Precedents;
use spare::Footprint;

/// How often the search checks the clusters.
const CHECK_INTERVAL: SimDuration = SimDuration::from_secs(1);

/// Something that users depend on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Service {
    /// A cluster. It is up while a node answers for it.
    Cluster(ClusterId),
    /// A service. It is up while it answers all its clients.
    Application(ServiceId),
    /// A virtual machine. It is up while its users can use it.
    Vm(VmId),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// Also try each pair of simultaneous failures.
    pub pairs: bool,
    /// How long a copy is watched.
    pub watch: SimDuration,
    /// An outage up to this long does not count.
    pub tolerated: SimDuration,
}

impl Plan {
    /// Ten minutes cover a restart, or an isolation of 4 minutes and the recovery after it. Every outage counts.
    pub const USUAL: Self =
        Self { pairs: false, watch: SimDuration::from_secs(600), tolerated: SimDuration::ZERO };

    /// As usual, but at least until six minutes after this lab's wait for an isolated node. It watches for whole
    /// minutes, and for at most a day.
    pub fn usual_for(world: &World) -> Self {
        let period = world.database().map_or(SimDuration::ZERO, |it| it.resiliency_period());
        let watch = Self::USUAL.watch.max(period + SimDuration::from_secs(360));
        let minutes = watch.as_millis().div_ceil(60_000).min(24 * 60);
        Self { watch: SimDuration::from_secs(60 * minutes), ..Self::USUAL }
    }
}

/// A service that some failures take down.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WeakPoint {
    /// One failure, or two at one instant.
    pub failures: Vec<Fault>,
    pub service: Service,
    /// How long it was down during the watch.
    pub down: SimDuration,
    /// True if it is up again at the end.
    pub is_back: bool,
    /// It is a VM that is not back yet, but the cluster is still working on that.
    pub is_recovering: bool,
}

/// Tries the failures one by one.
pub struct Search {
    root: Engine<World>,
    plan: Plan,
    services: Vec<Service>,
    /// The ledger at the start of the search, and the time that each service had lost by then.
    ledger: Ledger,
    before: Vec<SimDuration>,
    failures: Vec<Fault>,
    /// The current failure or pair. A large lab has millions of pairs, so the search never builds a list of them.
    now: Option<Indices>,
    done: usize,
    trial: Option<Trial>,
    /// What becomes of each service without a failure; `None` until that is known.
    undisturbed: Option<Vec<Outcome>>,
    /// The VMs that are affected without a failure.
    affected_anyway: BTreeSet<VmId>,
    /// Every failure gets a trial, and every service is judged in each.
    is_exhaustive: bool,
    /// `None` unless nothing happens in the lab without a failure.
    precedents: Option<Precedents>,
    /// The effect of each failure alone, by its index in `failures`.
    alone: BTreeMap<usize, SingleResult>,
    /// How many pairs needed no trial.
    ruled_out: usize,
    /// The number of this search, and the count of searches that share the work.
    share: (usize, usize),
    found: Vec<WeakPoint>,
    /// Those of `found` in which some clients are served throughout.
    partial: Vec<WeakPoint>,
}

/// What has become of a service in a trial.
#[derive(Clone)]
struct Outcome {
    point: WeakPoint,
    /// It was down at the first check.
    fell_at_once: bool,
    /// It runs at the end, even if it still boots.
    runs: bool,
    /// It never failed all its clients at once.
    is_partial: bool,
    /// It is a VM that only waited for its disk.
    has_only_stalled: bool,
}

/// The effect of a single failure.
struct SingleResult {
    takes_down: BTreeMap<Service, Outcome>,
    footprint: Footprint,
}

/// One or two indices into the list of failures.
#[derive(Clone, Copy)]
struct Indices {
    last: usize,
    first: Option<usize>,
}

impl Indices {
    fn iter(self) -> impl Iterator<Item = usize> {
        self.first.into_iter().chain([self.last])
    }

    /// Singles come first, then pairs: each failure with those before it.
    fn next(self, failures: usize, pairs: bool) -> Option<Self> {
        let next = match self.first {
            Some(first) if first + 1 < self.last => Self { first: Some(first + 1), ..self },
            Some(_) => Self { last: self.last + 1, first: Some(0) },
            None if self.last + 1 < failures || !pairs => Self { last: self.last + 1, first: None },
            None => Self { last: 1, first: Some(0) },
        };
        (next.last < failures).then_some(next)
    }
}

/// A copy of the lab with the failures injected.
struct Trial {
    copy: Rehearsal,
    /// The time of the next check of the services.
    next: SimTime,
    /// How long each cluster was seen down. The log has the exact times of the other services.
    seen: BTreeMap<ClusterId, SimDuration>,
    /// The services that were down at the first check; `None` until then.
    fell_at_once: Option<BTreeSet<Service>>,
}

impl Search {
    /// Starts at the present moment of `session`. Watches these services, or all that are up.
    pub fn new(session: &Session, plan: Plan, services: Option<Vec<Service>>) -> Self {
        let root = session.fork();
        let mut ledger = Ledger::default();
        ledger.catch_up(root.model(), root.log());
        let failures = possible_failures(&root);
        let services = services.unwrap_or_else(|| services_up(root.model()));
        let before = services.iter().map(|service| service_downtime(&ledger, &root, *service)).collect();
        let now = (!failures.is_empty()).then_some(Indices { last: 0, first: None });
        Self {
            // The record of one copy of a replicated VM can change the downtime of another.
            is_exhaustive: root.model().replication().is_some(),
            root,
            plan,
            services,
            ledger,
            before,
            failures,
            now,
            done: 0,
            trial: None,
            undisturbed: None,
            affected_anyway: BTreeSet::new(),
            precedents: None,
            alone: BTreeMap::new(),
            ruled_out: 0,
            share: (0, 1),
            found: Vec::new(),
            partial: Vec::new(),
        }
    }

    /// Limits the search to those of these failures that can happen. Call it before the first [`Self::advance`].
    pub fn among(self, mut failures: Vec<Fault>) -> Self {
        failures.retain(|fault| self.root.model().admit(self.root.now(), &Command::Inject(*fault)).is_ok());
        Self { now: self.now.filter(|_| !failures.is_empty()), failures, ..self }
    }

    /// Leaves most trials to other searches of the same lab. This one is `number`, counted from 0, of `searches`.
    ///
    /// A pair is judged against its single failures, so a search for pairs tries all of those itself.
    pub fn shared(self, number: usize, searches: usize) -> Self {
        Self { share: (number, searches), ..self }
    }

    /// Adds what another share has found, in the order of a single search.
    pub fn merge(&mut self, other: Self) {
        let is_new = |point: &WeakPoint| point.failures.len() > 1 || !self.plan.pairs;
        self.found.extend(other.found.into_iter().filter(is_new));
        self.partial.extend(other.partial.into_iter().filter(is_new));
        let index_of: BTreeMap<&Fault, usize> = self.failures.iter().zip(0..).collect();
        let index = |fault: &Fault| index_of[fault];
        let indices = |faults: &[Fault]| (faults.len(), faults.iter().rev().map(index).collect::<Vec<_>>());
        self.found.sort_by_cached_key(|point| indices(&point.failures));
    }

    /// How many failures and pairs are done, and how many there are in total.
    pub fn progress(&self) -> (usize, usize) {
        let singles = self.failures.len();
        let pairs = if self.plan.pairs { singles * singles.saturating_sub(1) / 2 } else { 0 };
        (self.done, singles + pairs)
    }

    /// How many of the pairs so far needed no trial.
    pub fn ruled_out(&self) -> usize {
        self.ruled_out
    }

    /// The weak points found so far: single failures in the order of the catalogue, then pairs.
    pub fn found(&self) -> &[WeakPoint] {
        &self.found
    }

    /// Sentences on the downtime that comes without any failure; `None` if there is none.
    pub fn downtime_without_failure(&self) -> Option<String> {
        let down =
            self.undisturbed.iter().flatten().map(|it| &it.point).filter(|it| it.down > SimDuration::ZERO);
        let longest = span(down.clone().map(|it| it.down).max()?);
        let names = listed(down.map(|it| service_name(self.root.model(), it.service).to_string()).collect());
        Some(format!(
            "Even without a new failure, {names} will be down for up to {longest}. A failure is listed only if it \
             adds an outage. The time shown is the total downtime."
        ))
    }

    /// What a reader must know in order not to misread the list.
    pub fn remarks(&self) -> Vec<String> {
        let has_drive = self
            .found
            .iter()
            .flat_map(|it| &it.failures)
            .any(|it| matches!(it.target, FaultTarget::Drive(_)));
        let drives =
            has_drive.then(|| "A listed drive stands for all drives of its kind in its host.".to_owned());
        let late = self.found.iter().any(|it| !it.is_back && it.down <= CHECK_INTERVAL).then(|| {
            "If a service is still down but shows little downtime, it failed just before the test ended."
                .to_owned()
        });
        let recovering = self.found.iter().any(|it| it.is_recovering).then(|| {
            "Some VMs were still recovering when the test ended, so their downtime is longer than listed."
                .to_owned()
        });
        let partial = self.services.iter().filter_map(|it| self.partial_sentence(*it));
        [self.downtime_without_failure(), drives, late, recovering]
            .into_iter()
            .flatten()
            .chain(partial)
            .collect()
    }

    fn partial_sentence(&self, service: Service) -> Option<String> {
        let count = |points: &[WeakPoint]| points.iter().filter(|it| it.service == service).count();
        let partial = Some(count(&self.partial)).filter(|it| *it > 0)?;
        let (name, rows) =
            (service_name(self.root.model(), service), lab_text::counted(count(&self.found), "row"));
        Some(format!("In {partial} of its {rows}, {name} is down for only some of its clients."))
    }

    /// Handles about `budget` due entries. Returns true when the search is complete.
    pub fn advance(&mut self, mut budget: u64) -> bool {
        while let Some(indices) = self.now {
            if budget == 0 || !self.watch_undisturbed(&mut budget) {
                return false;
            }
            if !self.can_differ(indices) {
                budget -= 1;
                self.ruled_out += 1;
            } else if self.is_left_to_others(indices) || self.follow_precedent(indices) {
                budget -= 1;
            } else if let Some(mut trial) =
                self.trial.take().or_else(|| self.start_trial(indices.iter(), &mut budget))
            {
                if !self.advance_trial(&mut trial, &mut budget) {
                    self.trial = Some(trial);
                    return false;
                }
                budget = budget.saturating_sub(self.services.len() as u64);
                self.evaluate(indices, &trial);
            }
            self.done += 1;
            self.now = indices.next(self.failures.len(), self.plan.pairs);
        }
        true
    }

    /// True once the copy without a failure has run.
    fn watch_undisturbed(&mut self, budget: &mut u64) -> bool {
        if self.undisturbed.is_none() {
            let trial = self.trial.take().or_else(|| self.start_trial(std::iter::empty(), budget));
            let mut trial = trial.expect("it has no command that could be refused");
            if self.advance_trial(&mut trial, budget) {
                let copy = trial.copy.engine();
                let outcomes = self.outcomes(&[], &trial, 0..self.services.len());
                let is_at_rest = copy.log().len() == self.root.log().len();
                self.precedents = (is_at_rest && !self.is_exhaustive)
                    .then(|| Precedents::new(&self.root, &self.failures, &watched_vms(&outcomes)));
                self.affected_anyway = affected_vms(self.root.model(), copy.model());
                self.undisturbed = Some(outcomes);
            } else {
                self.trial = Some(trial);
            }
        }
        self.undisturbed.is_some()
    }

    /// False for a pair that cannot do more harm than its two failures alone.
    fn can_differ(&self, indices: Indices) -> bool {
        let Some(first) = indices.first else { return true };
        let (one, other) = (&self.alone[&first].footprint, &self.alone[&indices.last].footprint);
        !one.adds_nothing_to(other) && !other.adds_nothing_to(one)
    }

    fn is_left_to_others(&self, indices: Indices) -> bool {
        (indices.first.is_some() || !self.plan.pairs) && self.done % self.share.1 != self.share.0
    }

    /// Takes the result from an earlier trial that stands for this one. False if there is none.
    fn follow_precedent(&mut self, indices: Indices) -> bool {
        let Some(precedents) = &self.precedents else { return false };
        if let Some(first) = indices.first {
            return precedents.is_harmless([first, indices.last]);
        }
        let Some(tried) = precedents.for_single(indices.last).map(|it| &self.alone[&it]) else {
            return false;
        };
        let (fault, footprint) = (self.failures[indices.last], tried.footprint.clone());
        let mut taken = Vec::from_iter(tried.takes_down.values().cloned());
        if let (FaultTarget::Vm(vm), [outcome]) = (fault.target, taken.as_mut_slice()) {
            (outcome.point.failures, outcome.point.service) = (vec![fault], Service::Vm(vm));
        }
        self.record_single(indices.last, taken, footprint);
        true
    }

    /// `None` when the second failure cannot happen after the first.
    fn start_trial(&self, indices: impl Iterator<Item = usize>, budget: &mut u64) -> Option<Trial> {
        *budget = budget.saturating_sub(COPY);
        let commands = indices.map(|index| Command::Inject(self.failures[index])).collect();
        let copy = Rehearsal::begin(self.root.clone(), commands, self.plan.watch).ok()?;
        let next = copy.engine().now() + CHECK_INTERVAL;
        let seen = self.root.model().clusters.ids().map(|cluster| (cluster, SimDuration::ZERO)).collect();
        Some(Trial { copy, next, seen, fell_at_once: None })
    }

    /// True once the watch is over.
    fn advance_trial(&self, trial: &mut Trial, budget: &mut u64) -> bool {
        while trial.next <= trial.copy.deadline() {
            if !trial.copy.advance(trial.next, budget) {
                return false;
            }
            if trial.fell_at_once.is_none() {
                let world = trial.copy.engine().model();
                let services = self.services_to_judge(world).into_iter().map(|at| self.services[at]);
                trial.fell_at_once = Some(services.filter(|it| !is_up(world, *it)).collect());
            }
            // Nothing changes during the skipped time, so one check covers all of it.
            let span = CHECK_INTERVAL + trial.copy.skip_quiet_time();
            trial.next += span;
            for (cluster, seen) in &mut trial.seen {
                if !is_up(trial.copy.engine().model(), Service::Cluster(*cluster)) {
                    *seen += span;
                }
            }
        }
        trial.copy.advance(trial.copy.deadline(), budget)
    }

    /// The indices of the services that may fare differently in this copy than without a failure.
    fn services_to_judge(&self, copy: &World) -> Vec<usize> {
        let is_each_judged = self.is_exhaustive || self.undisturbed.is_none();
        let mut is_affected = vec![is_each_judged; self.root.model().vms.next_id().0 as usize];
        for vm in affected_vms(self.root.model(), copy).iter().chain(&self.affected_anyway) {
            // A VM that was created during the watch is not among the services.
            if let Some(flag) = is_affected.get_mut(vm.0 as usize) {
                *flag = true;
            }
        }
        let may_differ = |at: &usize| match self.services[*at] {
            Service::Vm(vm) => is_affected[vm.0 as usize],
            Service::Cluster(_) | Service::Application(_) => true,
        };
        (0..self.services.len()).filter(may_differ).collect()
    }

    /// The outcomes of the services with these indices.
    fn outcomes(
        &self,
        failures: &[Fault],
        trial: &Trial,
        services: impl Iterator<Item = usize>,
    ) -> Vec<Outcome> {
        let engine = trial.copy.engine();
        let mut after = self.ledger.clone();
        after.catch_up(engine.model(), engine.log());
        let outcome = |at: usize| {
            let service = self.services[at];
            let (down, is_partial) = match service {
                Service::Cluster(id) => (trial.seen[&id], false),
                Service::Application(id) => self.read_from_log(engine, id),
                Service::Vm(_) => {
                    (service_downtime(&after, engine, service).saturating_sub(self.before[at]), false)
                }
            };
            let boots = matches!(service, Service::Vm(vm) if after.is_booting(vm, engine.now()));
            let runs = is_up(engine.model(), service);
            let is_back = runs && !boots;
            let is_recovering = matches!(service, Service::Vm(vm)
                if !is_back && is_recovering(engine.model(), vm, after.reason_of(vm, engine.now())));
            let point = WeakPoint { failures: failures.to_vec(), service, down, is_back, is_recovering };
            let is_new = |outage: &crate::availability::Span| outage.until > self.root.now();
            let has_only_stalled = matches!(service, Service::Vm(vm)
                if !down.is_zero() && after.outages_of(vm, engine.now()).is_some_and(|it| !it.0.iter().any(is_new)));
            let fell_at_once = trial.fell_at_once.as_ref().is_some_and(|it| it.contains(&service));
            Outcome { point, fell_at_once, runs, is_partial, has_only_stalled }
        };
        services.map(outcome).collect()
    }

    /// How long a service was down during the watch, and whether only some of its clients were hit.
    fn read_from_log(&self, engine: &Engine<World>, id: ServiceId) -> (SimDuration, bool) {
        let (start, was_up) = (self.root.now(), is_up(self.root.model(), Service::Application(id)));
        let from = if was_up { self.root.log().len() } else { 0 };
        let mut read = Downtime::read(id, engine.log(), from, engine.now());
        read.gaps.retain(|gap| gap.until > start);
        read.gaps.iter_mut().for_each(|gap| gap.from = gap.from.max(start));
        let down = Some(read.of(|_| true)).filter(|it| *it >= MIN_REPORTED).unwrap_or_default();
        (down, (1..100).contains(&read.percent()))
    }

    fn is_worse(&self, outcome: &Outcome, undisturbed: &Outcome) -> bool {
        // A failure can call off the planned work, and so shorten the total although it causes an outage.
        let is_new = outcome.fell_at_once && !undisturbed.fell_at_once;
        let stays_down = undisturbed.runs && !outcome.runs;
        let (point, undisturbed) = (&outcome.point, &undisturbed.point);
        // A harmless failure can shift a planned outage, and so change its length a little.
        let margin = if undisturbed.down > SimDuration::ZERO { CHECK_INTERVAL } else { SimDuration::ZERO };
        let adds = is_new || point.down > undisturbed.down + margin;
        adds && point.down > self.plan.tolerated || stays_down || undisturbed.is_back && !point.is_back
    }

    fn evaluate(&mut self, indices: Indices, trial: &Trial) {
        let copy = trial.copy.engine();
        let failures: Vec<Fault> = indices.iter().map(|index| self.failures[index]).collect();
        let (judged, undisturbed) =
            (self.services_to_judge(copy.model()), self.undisturbed.as_deref().unwrap_or_default());
        let mut taken = Vec::new();
        for (outcome, at) in self.outcomes(&failures, trial, judged.iter().copied()).into_iter().zip(&judged)
        {
            if self.is_worse(&outcome, &undisturbed[*at]) {
                taken.push(outcome);
            }
        }
        if let Some(first) = indices.first {
            return self.evaluate_pair([first, indices.last], taken, copy);
        }
        let fault = self.failures[indices.last];
        let is_only_target = match taken.as_slice() {
            [] => true,
            [only] => matches!(only.point.service, Service::Vm(vm) if fault.target == FaultTarget::Vm(vm)),
            _ => false,
        };
        if let Some(precedents) = self.precedents.as_mut().filter(|_| is_only_target) {
            precedents.add_single(indices.last, fault, &self.root, copy);
        }
        let events = copy.log().iter_from(self.root.log().len()).map(|record| &record.event);
        self.record_single(indices.last, taken, Footprint::of(self.root.model(), fault, events));
    }

    fn evaluate_pair(&mut self, pair: [usize; 2], mut taken: Vec<Outcome>, copy: &Engine<World>) {
        let alone = || pair.into_iter().map(|index| &self.alone[&index].takes_down);
        // A limit of time can fall between the downtimes of two VMs that are alike.
        let depends_on_times = !self.plan.tolerated.is_zero()
            || taken.iter().any(|it| it.point.is_recovering)
            || alone().flat_map(BTreeMap::values).any(|it| it.point.is_recovering);
        taken.retain(|both| {
            !alone().filter_map(|it| it.get(&both.point.service)).any(|single| single.is_as_bad_as(both))
        });
        if let Some(precedents) = self.precedents.as_mut().filter(|_| taken.is_empty() && !depends_on_times) {
            let keeps_all_down = alone().any(|single| {
                let mut all = self.services.iter().filter(|it| !matches!(it, Service::Cluster(_)));
                all.all(|service| single.get(service).is_some_and(Outcome::is_worst))
            });
            precedents.add_harmless(pair, keeps_all_down, &self.root, copy);
        }
        self.record(&taken);
    }

    fn record_single(&mut self, index: usize, taken: Vec<Outcome>, footprint: Footprint) {
        self.record(&taken);
        let takes_down = taken.into_iter().map(|it| (it.point.service, it)).collect();
        self.alone.insert(index, SingleResult { takes_down, footprint });
    }

    fn record(&mut self, taken: &[Outcome]) {
        self.found.extend(taken.iter().map(|it| it.point.clone()));
        self.partial.extend(taken.iter().filter(|it| it.is_partial).map(|it| it.point.clone()));
    }
}

impl Outcome {
    fn is_worst(&self) -> bool {
        !self.point.is_back && !self.is_partial && !self.has_only_stalled
    }

    fn is_as_bad_as(&self, other: &Self) -> bool {
        (other.point.is_back || !self.point.is_back)
            && (other.is_partial || !self.is_partial)
            && (other.has_only_stalled || !self.has_only_stalled)
    }
}

/// The VMs that have a new record of downtime in a copy of the lab, or that wait for a disk there.
fn affected_vms(root: &World, copy: &World) -> BTreeSet<VmId> {
    let records = copy.downtime_log().iter_from(root.downtime_log().len());
    let recorded = records.filter_map(|entry| match entry.change {
        Change::Vm(vm, _) => Some(vm),
        Change::Cluster(..) => None,
    });
    let instances = copy.hosts.values().flat_map(|host| host.instances.iter());
    recorded.chain(instances.filter(|(_, it)| it.waiting.is_some()).map(|(vm, _)| *vm)).collect()
}

/// For each VM among these outcomes, a digest of how often it is watched and of how it fares.
fn watched_vms(outcomes: &[Outcome]) -> BTreeMap<VmId, u64> {
    let mut watched = BTreeMap::new();
    for Outcome { point, .. } in outcomes {
        if let Service::Vm(vm) = point.service {
            watched.insert(vm, digest_of((watched.get(&vm), point.down.as_nanos(), point.is_back)));
        }
    }
    watched
}

/// The time that a VM's users have lost so far, from the ledger. Zero for other services.
fn service_downtime(ledger: &Ledger, engine: &Engine<World>, service: Service) -> SimDuration {
    match service {
        Service::Vm(vm) => ledger.lost(vm, engine.now()),
        Service::Cluster(_) | Service::Application(_) => SimDuration::ZERO,
    }
}

/// Whether a VM that is down for this reason is on its way back without anybody's help. A VM that waits for memory is,
/// while other VMs are being saved on its host.
pub fn is_recovering(world: &World, vm: VmId, reason: Option<Reason>) -> bool {
    let Some(reason) = reason else { return false };
    let role = || world.database_of(world.cluster_of_vm(vm)?)?.groups.get(&world.vms.get(vm)?.group?);
    match reason {
        Reason::Restart | Reason::Boot => true,
        Reason::Hung => false,
        Reason::NoMemory => role().filter(|role| role.waits == Some(Wait::Memory)).is_some_and(|role| {
            let owner = world.cluster_of_vm(vm).and_then(|it| world.clusters[it].nodes.get(&role.owner));
            owner.is_some_and(|it| {
                world.hosts[*it].instances.values().any(|it| it.state == InstanceState::Saving)
            })
        }),
        _ => reason.passes() && role().is_some(),
    }
}

/// Every service that is up, by kind and age.
pub fn services_up(world: &World) -> Vec<Service> {
    all_services(world).filter(|service| is_up(world, *service)).collect()
}

/// A sentence that names what a search leaves out; `None` if everything is up.
pub fn not_judged(world: &World) -> Option<String> {
    let down = all_services(world).filter(|service| !is_up(world, *service));
    let names: Vec<_> = down.map(|service| service_name(world, service).to_string()).collect();
    let (are, they_were) = match names.len() {
        0 => return None,
        1 => ("is", "it was"),
        _ => ("are", "they were"),
    };
    Some(format!("{} {are} already down or unreachable, so {they_were} not judged.", listed(names)))
}

fn all_services(world: &World) -> impl Iterator<Item = Service> {
    let cluster = world.clusters.ids().map(Service::Cluster);
    // A Replica Broker has no users.
    let is_broker = move |id| world.replication().is_some_and(|it| it.brokers.contains(&id));
    let servers = world.services.iter().filter(move |it| !world.has_lost_role(it.1) && !is_broker(it.0));
    let servers = servers.map(|it| Service::Application(it.0));
    let vms = world.vms.ids().filter(|vm| has_users(world, *vm)).map(Service::Vm);
    cluster.chain(servers).chain(vms)
}

/// False for a test VM, and for a copy of a replicated VM that is off while another copy is the active one.
fn has_users(world: &World, vm: VmId) -> bool {
    world.replication().is_none_or(|it| {
        let is_test = it.pairs().any(|pair| pair.test == Some(vm));
        !is_test && (it.active_copy(vm) == vm || world.vm_instance(vm).is_some())
    })
}

fn is_up(world: &World, service: Service) -> bool {
    match service {
        Service::Cluster(cluster) => world.database_of(cluster).is_some(),
        Service::Application(id) => world.services[id].outage.is_none(),
        Service::Vm(vm) => !world.running_on(vm).is_empty() && !world.is_cut_off(vm) && !world.is_stalled(vm),
    }
}

pub fn service_name(world: &World, service: Service) -> Name {
    match service {
        Service::Cluster(id) => world.clusters[id].name.clone(),
        Service::Application(id) => world.services[id].spec.name.clone(),
        Service::Vm(vm) => world.vms.get(vm).map_or_else(|| format!("{vm}").into(), |vm| vm.name.clone()),
    }
}

/// `HostPowerLost N1`, `HostPowerLost N1 and WitnessLost Witness`.
pub fn failures_text(world: &World, failures: &[Fault]) -> String {
    let named = |fault: &Fault| format!("{} {}", fault.name, target_name(world, fault.target));
    failures.iter().map(named).collect::<Vec<_>>().join(" and ")
}

#[cfg(test)]
mod tests;
