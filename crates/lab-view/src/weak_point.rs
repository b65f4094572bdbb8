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

mod spare;

use lab_cluster::Wait;
use lab_kernel::{Engine, Model, SimDuration, SimTime};
use lab_session::Session;
use lab_session::explore::{COPY, Rehearsal, possible_failures};
use lab_units::{ClusterId, Name, ServiceId, VmId};
use lab_world::fault::{Fault, FaultTarget};
use lab_world::state::InstanceState;
use lab_world::{Command, World};

use crate::availability::{Ledger, Reason};
use crate::record::target_name;
use crate::service::{Downtime, MIN_REPORTED};
use crate::text::{listed, span};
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
    /// The effect of each failure alone, in the order of `failures`.
    alone: Vec<SingleResult>,
    /// How many pairs needed no trial.
    ruled_out: usize,
    /// The number of this search, and the count of searches that share the pairs.
    share: (usize, usize),
    found: Vec<WeakPoint>,
    /// Those of `found` in which some clients are served throughout.
    partial: Vec<WeakPoint>,
}

/// What has become of a service in a trial.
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
    takes_down: Vec<Outcome>,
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
    /// How long each service was seen down, if it is a cluster. The log has the exact times of the others.
    seen: Vec<SimDuration>,
    /// Whether each service was down at the first check; empty until then.
    fell_at_once: Vec<bool>,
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
            alone: Vec::new(),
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

    /// Leaves most pairs to other searches of the same lab. This one is `number`, counted from 0, of `searches`.
    pub fn shared(self, number: usize, searches: usize) -> Self {
        Self { share: (number, searches), ..self }
    }

    /// Adds the pairs that another share has found, in the order of a single search.
    pub fn merge(&mut self, other: Self) {
        let is_pair = |point: &WeakPoint| point.failures.len() > 1;
        self.found.extend(other.found.into_iter().filter(is_pair));
        self.partial.extend(other.partial.into_iter().filter(is_pair));
        let index = |fault: &Fault| self.failures.iter().position(|other| other == fault);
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
        Some(format!("In {partial} of its {rows}, {name} is down for only a part of its clients."))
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
            } else if indices.first.is_some() && self.done % self.share.1 != self.share.0 {
                budget -= 1;
            } else if let Some(mut trial) =
                self.trial.take().or_else(|| self.start_trial(indices.iter(), &mut budget))
            {
                if !trial.advance(&self.services, &mut budget) {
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
            if trial.advance(&self.services, budget) {
                self.undisturbed = Some(self.outcomes(&[], &trial));
            } else {
                self.trial = Some(trial);
            }
        }
        self.undisturbed.is_some()
    }

    /// False for a pair that cannot do more harm than its two failures alone.
    fn can_differ(&self, indices: Indices) -> bool {
        let Some(first) = indices.first else { return true };
        let (one, other) = (&self.alone[first].footprint, &self.alone[indices.last].footprint);
        !one.adds_nothing_to(other) && !other.adds_nothing_to(one)
    }

    /// `None` when the second failure cannot happen after the first.
    fn start_trial(&self, indices: impl Iterator<Item = usize>, budget: &mut u64) -> Option<Trial> {
        *budget = budget.saturating_sub(COPY);
        let commands = indices.map(|index| Command::Inject(self.failures[index])).collect();
        let copy = Rehearsal::begin(self.root.clone(), commands, self.plan.watch).ok()?;
        let next = copy.engine().now() + CHECK_INTERVAL;
        Some(Trial {
            copy,
            next,
            seen: vec![SimDuration::ZERO; self.services.len()],
            fell_at_once: Vec::new(),
        })
    }

    fn outcomes(&self, failures: &[Fault], trial: &Trial) -> Vec<Outcome> {
        let engine = trial.copy.engine();
        let mut after = self.ledger.clone();
        after.catch_up(engine.model(), engine.log());
        let outcome = |(at, &service): (usize, &Service)| {
            let (down, is_partial) = match service {
                Service::Cluster(_) => (trial.seen[at], false),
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
            let fell_at_once = trial.fell_at_once.get(at) == Some(&true);
            Outcome { point, fell_at_once, runs, is_partial, has_only_stalled }
        };
        self.services.iter().enumerate().map(outcome).collect()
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
        let engine = trial.copy.engine();
        let failures: Vec<Fault> = indices.iter().map(|index| self.failures[index]).collect();
        let both = self.outcomes(&failures, trial).into_iter().zip(self.undisturbed.iter().flatten());
        let mut taken = Vec::from_iter(
            both.filter_map(|(it, undisturbed)| self.is_worse(&it, undisturbed).then_some(it)),
        );
        if indices.first.is_some() {
            let alone = || indices.iter().flat_map(|index| &self.alone[index].takes_down);
            taken.retain(|pair| !alone().any(|single| single.is_as_bad_as(pair)));
        }
        self.found.extend(taken.iter().map(|it| it.point.clone()));
        self.partial.extend(taken.iter().filter(|it| it.is_partial).map(|it| it.point.clone()));
        if indices.first.is_none() {
            let events = engine.log().iter_from(self.root.log().len()).map(|record| &record.event);
            let footprint = Footprint::of(self.root.model(), self.failures[indices.last], events);
            self.alone.push(SingleResult { takes_down: taken, footprint });
        }
    }
}

impl Outcome {
    fn is_as_bad_as(&self, other: &Self) -> bool {
        self.point.service == other.point.service
            && (other.point.is_back || !self.point.is_back)
            && (other.is_partial || !self.is_partial)
            && (other.has_only_stalled || !self.has_only_stalled)
    }
}

impl Trial {
    /// True once the watch is over.
    fn advance(&mut self, services: &[Service], budget: &mut u64) -> bool {
        while self.next <= self.copy.deadline() {
            if !self.copy.advance(self.next, budget) {
                return false;
            }
            if self.fell_at_once.is_empty() {
                self.fell_at_once =
                    services.iter().map(|it| !is_up(self.copy.engine().model(), *it)).collect();
            }
            // Nothing changes during the skipped time, so one check covers all of it.
            let span = CHECK_INTERVAL + self.copy.skip_quiet_time();
            self.next += span;
            for (service, seen) in services.iter().zip(&mut self.seen) {
                if matches!(service, Service::Cluster(_)) && !is_up(self.copy.engine().model(), *service) {
                    *seen += span;
                }
            }
        }
        self.copy.advance(self.copy.deadline(), budget)
    }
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
    let servers =
        world.services.iter().filter(|it| !world.has_lost_role(it.1)).map(|it| Service::Application(it.0));
    let vms = world.vms.ids().map(Service::Vm);
    cluster.chain(servers).chain(vms)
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
mod tests {
    use lab_session::Start;
    use lab_units::{Bytes, NetworkId, WindowsVersion};
    use lab_world::command::{SwitchKind, SwitchSpec, VmAction, VmSpec};
    use lab_world::preset::{Preset, WitnessKind};

    use super::*;

    /// Nodes N1 and N2 with a witness disk and two networks; VM1 runs on N1, VM2 on N2, both on one array.
    fn two_nodes() -> Session {
        let preset =
            Preset::Cluster { nodes: 2, witness: WitnessKind::Disk, version: WindowsVersion::Ws2012R2 };
        let mut session = Session::new(Start { preset, seed: 1 });
        let hosts: Vec<_> = session.world().hosts.ids().collect();
        for (host, name) in hosts.into_iter().zip(["VM1", "VM2"]) {
            let path = Some(r"C:\ClusterStorage\Volume1".into());
            let memory = Bytes::gib(1);
            let spec =
                VmSpec { host, name: name.into(), memory, path, vhd: Some(Bytes::gib(1)), switch: None };
            session.submit(Command::AddVm(spec)).expect("it fits");
            let vm = session.world().vms.ids().last().expect("it was just made");
            session.submit(Command::Vm { vm, action: VmAction::Start }).expect("it is off");
            session.advance_by(SimDuration::from_secs(60));
            session.submit(Command::AddVmRole(vm)).expect("it lies on a shared volume");
            session.advance_by(SimDuration::from_secs(60));
        }
        session
    }

    fn searched(session: &Session, plan: Plan, budget: u64) -> Vec<String> {
        let mut search = Search::new(session, plan, None);
        while !search.advance(budget) {}
        let (done, all) = search.progress();
        assert_eq!(done, all);
        let world = session.world();
        let describe = |point: &WeakPoint| {
            let back = if point.is_back { "back" } else { "gone" };
            let (failures, service) =
                (failures_text(world, &point.failures), service_name(world, point.service));
            format!("{failures}: {service} {back}")
        };
        search.found().iter().map(describe).collect()
    }

    /// If one node fails, the other and the witness have 2 of 3 votes and restart its VM. The failure of a guest or
    /// a service affects only its own VMs. The array holds both VMs. The networks, the paths to the array and the
    /// witness are redundant, so losing one has no effect.
    #[test]
    fn search_lists_the_services_lost_to_each_single_failure() {
        let found = searched(&two_nodes(), Plan::USUAL, u64::MAX);
        // N1 also coordinates the volume, for which VM2 has to wait.
        let expected = [
            "ArrayDown ARRAY1: VM1 gone",
            "ArrayDown ARRAY1: VM2 gone",
            "GuestCrash VM1: VM1 back",
            "GuestCrash VM2: VM2 back",
            "HostPowerLost N1: VM1 back",
            "HostPowerLost N1: VM2 back",
            "HostPowerLost N2: VM2 back",
            "NodeHung N1: VM1 back",
            "NodeHung N1: VM2 back",
            "NodeHung N2: VM2 back",
            "StoragePathLost N1: VM1 back",
            "StoragePathLost N1: VM2 back",
            "ClusterServiceKilled N1: VM1 back",
            "ClusterServiceKilled N1: VM2 back",
            "ClusterServiceKilled N2: VM2 back",
        ];
        assert_eq!(found, expected);
    }

    /// With 1 of 3 votes left, the cluster stops, and so does the VM on the surviving node. If the nodes lose contact,
    /// the one that holds the witness continues and restarts the other's VM.
    #[test]
    fn failure_pair_is_listed_only_if_worse_than_its_single_failures() {
        let found = searched(&two_nodes(), Plan { pairs: true, ..Plan::USUAL }, u64::MAX);
        let of = |pair: &str| {
            let lines = found.iter().filter_map(|line| line.strip_prefix(pair)?.strip_prefix(": "));
            lines.map(str::to_owned).collect::<Vec<_>>()
        };
        let all = ["CLUSTER1 gone", "VM1 gone", "VM2 gone"];
        assert_eq!(of("HostPowerLost N1 and WitnessLost Witness"), all);
        assert_eq!(of("HostPowerLost N1 and HostPowerLost N2"), all);
        assert_eq!(of("NetworkDown Heartbeat and NetworkDown Public"), ["VM2 back"]);
        assert_eq!(of("HostPowerLost N1 and GuestCrash VM2"), [""; 0]);
        assert_eq!(of("GuestCrash VM1 and GuestCrash VM2"), [""; 0]);
    }

    /// The test also tries every pair that the search rules out. The labs have two to four networks, with and without a
    /// network that is already down, under the versions that differ most.
    #[test]
    fn skipped_failure_pairs_are_no_worse_than_their_single_failures() {
        let room = |version| {
            Session::new(Start { preset: Preset::Datacenter { nodes: 3, luns: 2, vms: 3, version }, seed: 1 })
        };
        let mut damaged = room(WindowsVersion::Ws2012R2);
        damaged.submit(Command::CutNetwork { network: NetworkId(0), between: None }).expect("it is whole");
        damaged.advance_by(SimDuration::from_secs(60));
        for session in [two_nodes(), room(WindowsVersion::Ws2008R2), room(WindowsVersion::Ws2022), damaged] {
            let mut search = Search::new(&session, Plan { pairs: true, ..Plan::USUAL }, None);
            while !search.advance(u64::MAX) {}
            let (found, failures) = (search.found().len(), search.failures.len());
            assert!(found > 0 && search.ruled_out() > 0);
            let all =
                std::iter::successors(Some(Indices { last: 0, first: None }), |at| at.next(failures, true));
            for indices in all.filter(|indices| !search.can_differ(*indices)).collect::<Vec<_>>() {
                let mut budget = u64::MAX;
                let Some(mut trial) = search.start_trial(indices.iter(), &mut budget) else { continue };
                assert!(trial.advance(&search.services, &mut budget));
                search.evaluate(indices, &trial);
            }
            assert_eq!(search.found()[found..], []);
        }
    }

    #[test]
    fn sliced_search_gives_the_same_result_without_changing_the_lab() {
        let session = two_nodes();
        let before = session.digest();
        let plan =
            Plan { pairs: true, watch: SimDuration::from_secs(60), tolerated: SimDuration::from_secs(20) };
        assert_eq!(searched(&session, plan.clone(), 50), searched(&session, plan, u64::MAX));
        assert_eq!(session.digest(), before);
    }

    /// Eight thousand VMs that can crash give 32 million pairs. The search creates a pair only when it tries it.
    #[test]
    fn failure_combinations_are_enumerated_once_each() {
        let walk = |failures, pairs| {
            let first = Indices { last: 0, first: None };
            let all = std::iter::successors(Some(first), |indices| indices.next(failures, pairs));
            all.map(|indices| indices.iter().collect::<Vec<_>>()).collect::<Vec<_>>()
        };
        assert_eq!(walk(3, false), [[0], [1], [2]]);
        let all: [&[usize]; 6] = [&[0], &[1], &[2], &[0, 1], &[0, 2], &[1, 2]];
        assert_eq!(walk(3, true), all);
        assert_eq!(walk(1, true), [[0]]);
    }

    /// Detection takes 10 s, the regroup 4.2 s, the cold start a few seconds and the boot 30 s.
    #[test]
    fn outage_within_the_tolerated_downtime_is_not_a_weak_point() {
        let names = |tolerated| {
            let plan = Plan { tolerated: SimDuration::from_secs(tolerated), ..Plan::USUAL };
            searched(&two_nodes(), plan, u64::MAX)
        };
        let dead = "HostPowerLost N1: VM1 back".to_owned();
        assert!(names(40).contains(&dead) && !names(60).contains(&dead));
    }

    #[test]
    fn restarting_vm_is_reported_as_recovering() {
        let session = two_nodes();
        let mut search =
            Search::new(&session, Plan { watch: SimDuration::from_secs(30), ..Plan::USUAL }, None);
        while !search.advance(u64::MAX) {}
        let state = |failure: &str| {
            let point =
                search.found().iter().find(|it| failures_text(session.world(), &it.failures) == failure);
            point.map(|it| (it.is_back, it.is_recovering))
        };
        assert_eq!(state("HostPowerLost N2"), Some((false, true)));
        assert_eq!(state("ArrayDown ARRAY1"), Some((false, false)));
    }

    #[test]
    fn search_omits_impossible_failures() {
        let mut session = two_nodes();
        let all = possible_failures(&session.fork());
        session.submit(Command::CutPower(vec![lab_units::HostId(0)])).expect("it is on");
        let losses = all.into_iter().filter(|fault| fault.name == "HostPowerLost").collect();
        let mut search = Search::new(&session, Plan { pairs: true, ..Plan::USUAL }, None).among(losses);
        while !search.advance(u64::MAX) {}
        assert_eq!(search.progress(), (1, 1));
    }

    /// A VM that loses its network moves to a host whose switch of that name leads elsewhere.
    #[test]
    fn no_pair_is_ruled_out_if_switches_of_one_name_lead_to_different_networks() {
        let ruled_out = |networks: [u32; 2]| {
            let mut session = two_nodes();
            for (host, network) in (0..).map(lab_units::HostId).zip(networks.map(NetworkId)) {
                let nic = session.world().nic_on(host, network).expect("both hosts are on both networks");
                let spec = SwitchSpec { host, name: "Spare".into(), kind: SwitchKind::External(nic) };
                session.submit(Command::AddSwitch(spec)).expect("the adapter has no switch");
            }
            let plan = Plan { pairs: true, watch: SimDuration::from_secs(30), ..Plan::USUAL };
            let mut search = Search::new(&session, plan, None);
            while !search.advance(u64::MAX) {}
            search.ruled_out()
        };
        assert!(ruled_out([0, 0]) > 0);
        assert_eq!(ruled_out([0, 1]), 0);
    }

    #[test]
    fn merged_partial_searches_match_a_single_search() {
        let (session, watch) = (two_nodes(), SimDuration::from_secs(60));
        let finished = |number, searches| {
            let plan = Plan { pairs: true, watch, ..Plan::USUAL };
            let mut search = Search::new(&session, plan, None).shared(number, searches);
            while !search.advance(u64::MAX) {}
            search
        };
        let (whole, mut merged) = (finished(0, 1), finished(0, 3));
        assert!(merged.found().len() < whole.found().len());
        (1..3).for_each(|number| merged.merge(finished(number, 3)));
        assert_eq!((merged.found(), merged.ruled_out()), (whole.found(), whole.ruled_out()));
    }
}
