//! The management server: its database, and the dispatch of its inputs.

use crate::jobs::Origin;
use lab_kernel::{SimDuration, SimTime};
use lab_units::{HostId, Name};

use crate::jobs::Job;
use crate::{
    Answer, Call, Finding, Hello, Input, Offering, Output, Pool, Request, ServerEvent, Setting, Timer,
    Version,
};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    pub version: Version,
    pub zones: Vec<Name>,
    /// Pods, each with its zone.
    pub pods: Vec<(Name, Name)>,
    /// Clusters, each with its pod.
    pub clusters: Vec<(Name, Name)>,
    /// Hosts; the first has the id 1.
    pub hosts: Vec<Host>,
    pub pools: Vec<Pool>,
    /// Secondary storage: each share with its zone.
    pub image_stores: Vec<(Name, Name)>,
    pub offerings: Vec<Offering>,
    pub instances: Vec<Instance>,
    /// When the hosts are next asked for their reports.
    pub next_ping: SimTime,
    /// Indexed by `Setting`.
    pub(crate) settings: [u32; Setting::ALL.len()],
    pub(crate) jobs: u32,
    pub(crate) bug: Option<Bug>,
}

/// A mistake that a test plants, to show that an invariant finds it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    /// The server restarts an instance although its disk is open.
    IgnoresOpenDisk,
    /// A silent host counts as having reported no change.
    SilenceIsNews,
}

/// A host as the server knows it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Host {
    pub machine: HostId,
    /// The host's cluster in the cloud.
    pub cluster: Name,
    /// The host's greeting when it was added.
    pub hello: Hello,
    pub state: HostState,
    /// When the host last reported.
    pub heard: SimTime,
    /// The host is unreachable, and this has been logged.
    pub(crate) is_unreachable: bool,
    /// The result of its last investigation.
    pub(crate) finding: Option<Finding>,
}

/// The states of a host (facts: cloudstack §10).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum HostState {
    /// The host's agent has just answered.
    Connecting,
    /// The host reports.
    Up,
    /// The host has shut down gracefully, or the server has restarted.
    Disconnected,
    /// The host has been silent for long, and nobody knows why.
    Alert,
    /// The host was found dead.
    Down,
    /// The host is no longer part of the cloud.
    Removed,
}

/// An instance as the server knows it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Instance {
    /// The name that its owner gave it.
    pub name: Name,
    pub offering: Offering,
    /// Where its disk is.
    pub pool: Pool,
    pub state: State,
    /// The host on which it runs, or last ran.
    pub host: HostId,
    /// The host that last reported it, and when.
    pub reported: Option<(HostId, SimTime)>,
    /// The instance's last job failed.
    pub has_failed: bool,
    /// The job under way.
    pub(crate) job: Option<Job>,
    /// How many reports in a row of its host have not listed it.
    pub(crate) missed: u32,
    /// The server does not try to restart it before this.
    pub(crate) restart_from: SimTime,
}

/// The states of an instance (facts: cloudstack §5).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum State {
    /// A job starts it.
    Starting,
    Running,
    /// A job moves it or its disk.
    Migrating,
    /// A job stops it.
    Stopping,
    Stopped,
    /// The instance is off for good.
    Destroyed,
}

/// The id of the instance at this index. 1 and 2 are the system VMs, and 4 is the router that the first
/// instance needs.
pub const fn instance_id(at: u32) -> u32 {
    if at == 0 { 3 } else { at + 4 }
}

/// The name of the instance's VM on the hosts. The 4 is the id of the owning account (S4-39).
pub fn internal_name(at: u32) -> Name {
    format!("i-4-{}-VM", instance_id(at)).into()
}

/// The time of an input, and its outputs so far.
pub(crate) struct Turn {
    pub(crate) now: SimTime,
    pub(crate) out: Vec<Output>,
}

impl Turn {
    pub(crate) fn log(&mut self, event: ServerEvent) {
        self.out.push(Output::Log(event));
    }
}

impl Instance {
    pub fn is_busy(&self) -> bool {
        self.job.is_some()
    }
}

impl Server {
    pub fn new(version: Version, bug: Option<Bug>) -> Self {
        Self {
            version,
            zones: Vec::new(),
            pods: Vec::new(),
            clusters: Vec::new(),
            hosts: Vec::new(),
            pools: Vec::new(),
            image_stores: Vec::new(),
            offerings: Vec::new(),
            instances: Vec::new(),
            next_ping: SimTime::ZERO,
            settings: Setting::ALL.map(Setting::default),
            jobs: 0,
            bug,
        }
    }

    pub fn setting(&self, setting: Setting) -> u32 {
        self.settings[setting as usize]
    }

    pub(crate) fn seconds(&self, setting: Setting) -> SimDuration {
        SimDuration::from_secs(self.setting(setting).into())
    }

    /// The hosts that are part of the cloud.
    pub fn members(&self) -> impl Iterator<Item = &Host> {
        self.hosts.iter().filter(|host| host.state != HostState::Removed)
    }

    pub fn host(&self, machine: HostId) -> Option<&Host> {
        self.members().find(|host| host.machine == machine)
    }

    pub fn instance(&self, at: u32) -> &Instance {
        &self.instances[at as usize]
    }

    /// The index of the instance with this name or internal name.
    pub fn find(&self, name: &str) -> Option<u32> {
        (0..self.instances.len() as u32)
            .find(|at| self.instance(*at).name.is(name) || internal_name(*at).is(name))
    }

    pub fn on(&mut self, now: SimTime, input: Input) -> Vec<Output> {
        let mut turn = Turn { now, out: Vec::new() };
        match input {
            Input::Start => self.start(&mut turn),
            Input::Call(call, hello) => self.on_call(call, hello, &mut turn),
            Input::Timer(Timer::Ping) if now == self.next_ping => self.ping(&mut turn),
            // The interval was changed, or the server restarted.
            Input::Timer(Timer::Ping) => (),
            Input::Timer(Timer::Review) => self.review_silent_hosts(&mut turn),
            Input::Timer(Timer::Job(at, number)) => self.poll_job(at, number, &mut turn),
            Input::Goodbye(host) => self.set_host_state(host, HostState::Disconnected, &mut turn),
            Input::Answer(host, Request::Report, Answer::Report(listed)) => {
                self.on_report(host, &mut turn);
                self.sync(host, &listed, &mut turn);
            }
            Input::Answer(host, Request::Report, answer) => self.on_missed_report(host, &answer, &mut turn),
            Input::Answer(_, Request::Heartbeat(host), answer) => {
                self.on_heartbeat_answer(host, &answer, &mut turn)
            }
            Input::Answer(_, Request::IsDiskOpen(at) | Request::Work(at, ..), answer) => {
                self.on_job_answer(at, &answer, &mut turn)
            }
        }
        turn.out
    }

    /// Jobs do not outlive the service. The next reports show their results.
    fn start(&mut self, turn: &mut Turn) {
        (0..self.instances.len() as u32).for_each(|at| self.fail_job(at, turn));
        for host in self.hosts.clone().iter().filter(|host| host.state == HostState::Up) {
            self.set_host_state(host.machine, HostState::Disconnected, turn);
        }
        self.ping(turn);
    }

    fn on_call(&mut self, call: Call, hello: Option<Hello>, turn: &mut Turn) {
        turn.out.extend(call.adds().map(|(kind, name)| Output::Log(ServerEvent::Added(kind, name.clone()))));
        match call {
            Call::CreateZone(name) => self.zones.push(name),
            Call::CreatePod(name, zone) => self.pods.push((name, zone)),
            Call::AddCluster(name, pod) => self.clusters.push((name, pod)),
            Call::AddHost(machine, cluster) => {
                self.add_host(machine, cluster, hello.expect("it was admitted"), turn)
            }
            Call::DeleteHost(machine) => self.set_host_state(machine, HostState::Removed, turn),
            Call::CreateStoragePool(pool) => self.pools.push(pool),
            Call::AddImageStore(path, zone) => self.image_stores.push((path, zone)),
            Call::CreateServiceOffering(offering) => self.offerings.push(offering),
            Call::Deploy(name, offering, host) => self.deploy(name, &offering, host, turn),
            Call::Instance(name, verb) => {
                self.begin_job(self.find(name.as_str()).expect("it was admitted"), verb, Origin::Call, turn)
            }
            Call::Configure(setting, value) => {
                self.settings[setting as usize] = value;
                turn.log(ServerEvent::Configured(setting, value));
                if setting == Setting::PingInterval {
                    self.ping(turn);
                }
            }
        }
    }
}
