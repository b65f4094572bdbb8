//! Injects the same failure against every service, each time in a copy of the lab, and reports the downtime and its
//! causes (S0-37).

use lab_cluster::Order;
use lab_kernel::{Engine, SimDuration};
use lab_session::Session;
use lab_session::explore::{COPY, Rehearsal};
use lab_units::{HostId, ServiceId};
use lab_world::fault::{Fault, FaultTarget};
use lab_world::{Command, Refusal, World};

use super::Downtime;

/// How long a copy runs. It covers the four minutes for which a cluster waits for a lost host.
pub const WATCHED: SimDuration = SimDuration::from_secs(600);

/// What the comparison leaves out (facts: roles §8).
pub const LEFT_OUT: &str = "In the lab a crashed service outside a guest cluster stays down. In Windows, recovery actions can restart the service, and VM monitoring (Add-ClusterVMMonitoredItem) restarts the VM.";

/// A failure of the VM in which a service is active, or of its host.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    GuestCrash,
    /// The VM's guest restarts after patches.
    PatchRestart,
    PowerCut,
    Drain,
    /// The service itself crashes.
    ServiceCrash,
}

impl Failure {
    pub const ALL: [Self; 5] =
        [Self::GuestCrash, Self::PatchRestart, Self::PowerCut, Self::Drain, Self::ServiceCrash];

    pub const fn title(self) -> &'static str {
        match self {
            Self::GuestCrash => "Guest crash",
            Self::PatchRestart => "Patch restart",
            Self::PowerCut => "Host power cut",
            Self::Drain => "Host drain",
            Self::ServiceCrash => "Application failure",
        }
    }

    /// The command that injects it for this guest.
    pub fn against(self, world: &World, guest: HostId) -> Option<Command> {
        let (vm, host) = (world.vm_of(guest)?, world.host_under(guest));
        let inject = |name| Command::Inject(Fault { name, target: FaultTarget::Vm(vm) });
        Some(match self {
            Self::GuestCrash => inject("GuestCrash"),
            Self::PatchRestart => Command::Restart(guest),
            Self::PowerCut => Command::CutPower(vec![host]),
            Self::Drain => {
                let world = world.about(world.cluster_of(host));
                world.address(Command::Cluster(Order::Pause { node: world.node_of(host)?, drain: true }))
            }
            Self::ServiceCrash => inject("ServiceCrash"),
        })
    }
}

/// One failure, tried against all services that are active on one host.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trial {
    pub blow: Failure,
    pub host: HostId,
    /// The commands that inject it.
    pub commands: Vec<Command>,
    /// The downtime of each service.
    pub costs: Vec<(ServiceId, Downtime)>,
    /// Why this lab refuses the failure.
    pub refused: Option<Refusal>,
}

/// The untried trials: every failure that applies to the services now running in guests.
pub fn trials(world: &World) -> Vec<Trial> {
    let mut trials: Vec<Trial> = Vec::new();
    for blow in Failure::ALL {
        for (id, service) in world.services.iter() {
            let Some(guest) = world.serving(service).pop().filter(|_| service.outage.is_none()) else {
                continue;
            };
            let Some(command) = blow.against(world, guest) else { continue };
            let (host, cost) = (world.host_under(guest), (id, Downtime::default()));
            match trials.iter_mut().find(|trial| (trial.blow, trial.host) == (blow, host)) {
                Some(trial) => {
                    if !trial.commands.contains(&command) {
                        trial.commands.push(command);
                    }
                    trial.costs.push(cost);
                }
                None => trials.push(Trial {
                    blow,
                    host,
                    commands: vec![command],
                    costs: vec![cost],
                    refused: None,
                }),
            }
        }
    }
    trials
}

/// Runs every trial, a slice at a time.
pub struct Contrast {
    root: Engine<World>,
    trials: Vec<Trial>,
    done: usize,
    copy: Option<Rehearsal>,
}

impl Contrast {
    pub fn new(session: &Session) -> Self {
        Self { root: session.fork(), trials: trials(session.world()), done: 0, copy: None }
    }

    pub fn finished(&self) -> &[Trial] {
        &self.trials[..self.done]
    }

    pub fn progress_permille(&self) -> u32 {
        (self.done * 1_000).checked_div(self.trials.len()).unwrap_or(1_000) as u32
    }

    /// Continues for about `budget` due entries; true when all trials are done.
    pub fn advance(&mut self, mut budget: u64) -> bool {
        while let Some(trial) = self.trials.get_mut(self.done).filter(|_| budget > 0) {
            let begun = self
                .copy
                .take()
                .map_or_else(|| Rehearsal::begin(self.root.clone(), trial.commands.clone(), WATCHED), Ok);
            match begun {
                Ok(mut copy) => {
                    if !copy.advance(copy.deadline(), &mut budget) {
                        self.copy = Some(copy);
                        return false;
                    }
                    for (service, cost) in &mut trial.costs {
                        *cost = Downtime::read(
                            *service,
                            copy.engine().log(),
                            self.root.log().len(),
                            copy.deadline(),
                        );
                    }
                }
                Err(refusal) => trial.refused = Some(refusal),
            }
            budget = budget.saturating_sub(COPY);
            self.done += 1;
        }
        self.done == self.trials.len()
    }
}
