//! Random campaigns against whole labs. Each builds a cluster, applies random commands and failures, and repairs
//! everything. The cluster must then be healthy, and every invariant must hold at every instant.
//!
//! The seed alone determines a campaign. A failing campaign is shrunk by dropping commands while it still fails for the
//! same reason, and is reported as the text of a scenario.

mod draw;
pub mod exhaustive;
mod neighbour;
pub mod recovery;
mod shrink;

use std::panic::{AssertUnwindSafe, catch_unwind};

use lab_cluster::{Order, StartMode};
use lab_kernel::{Engine, Model, Rng, SimDuration};
use lab_session::Start;
use lab_shell::mirror;
use lab_units::{ClusterId, HostId};
use lab_world::invariant::Watch;
use lab_world::state::Power;
use lab_world::{Command, World};

/// A time to wait, and then a command, which is skipped if it is refused.
pub type Step = (SimDuration, Command);

/// A lab and what happens to it.
#[derive(Clone, Debug)]
pub struct Campaign {
    pub start: Start,
    pub steps: Vec<Step>,
    /// Changes the lab before the first step, as no command can: a seeded bug.
    pub tamper: Option<fn(&mut World)>,
    /// How long the lab runs after the last command, before everything is repaired.
    pub tail: SimDuration,
}

/// The statistics of a campaign that passed.
#[derive(Clone, Copy, Debug, Default)]
pub struct Lived {
    /// The simulated time of the campaign.
    pub time: SimDuration,
    /// The due entries handled in that time.
    pub events: u64,
    /// Commands that were carried out.
    pub commands: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The broken condition. A shrunk campaign must break the same one.
    pub what: String,
    pub by: String,
}

#[derive(Clone, Copy, Debug)]
pub struct Sizes {
    pub least: u32,
    pub most: u32,
    /// The lab's additional parts.
    pub shape: Shape,
}

/// The clusters of a lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// One cluster of hosts.
    Hosts,
    /// A guest cluster of that size on three hosts.
    Guests,
    /// Two of the hosts form a second cluster on the same array.
    Neighbours,
}

/// Long enough to start, to join, to elect, and for every vote to settle.
const SETTLE: SimDuration = SimDuration::from_secs(120);

/// A node that left too often is kept out for two hours (facts: membership §5); the rest is for it to join.
const QUARANTINE: SimDuration = SimDuration::from_secs(7_200 + 600);

/// The longest time for which a host that shuts down waits for its cluster service (facts: membership §1).
const SHUTDOWN: SimDuration = SimDuration::from_secs(20 * 60);

/// No wait of a campaign needs this many due entries, unless the lab is in an endless loop.
const STEPS_MAX: u64 = 5_000_000;

/// Draws and runs the campaign of this seed.
///
/// # Errors
/// The report: what broke, the seed, and the shortened campaign as a scenario.
pub fn run(seed: u64, sizes: Sizes) -> Result<Lived, String> {
    run_tampered(seed, sizes, None)
}

/// Runs a campaign with a seeded bug.
///
/// # Errors
/// The report.
pub fn run_tampered(seed: u64, sizes: Sizes, tamper: Option<fn(&mut World)>) -> Result<Lived, String> {
    let mut campaign =
        Campaign { start: draw::start(seed, sizes), tamper, steps: Vec::new(), tail: SimDuration::ZERO };
    let outcome = guarded(|| draw_and_run(&mut campaign, seed, sizes.shape));
    outcome.map_err(|failure| format_report(seed, &campaign, &failure))
}

/// A lab in the middle of a campaign.
struct CampaignRun {
    engine: Engine<World>,
    watch: Watch,
    commands: u64,
}

impl CampaignRun {
    fn begin(campaign: &Campaign) -> Self {
        let Start { preset, seed } = campaign.start;
        let Some(tamper) = campaign.tamper else { return Self::of(preset.start(seed)) };
        let mut world = World::new(seed);
        tamper(&mut world);
        let mut engine = Engine::new(world);
        for step in preset.steps() {
            match step {
                lab_world::preset::Step::Do(command) => engine.submit(command).expect("presets are tested"),
                lab_world::preset::Step::Wait(span) => _ = engine.advance_to(engine.now() + span, u64::MAX),
            }
        }
        Self::of(engine)
    }

    fn of(engine: Engine<World>) -> Self {
        let watch = Watch::new(&engine);
        Self { engine, watch, commands: 0 }
    }

    fn step(&mut self, wait: SimDuration, command: Command) -> Result<(), Failure> {
        self.advance(wait)?;
        self.commands += u64::from(self.engine.submit(command).is_ok());
        self.look()
    }

    fn advance(&mut self, span: SimDuration) -> Result<(), Failure> {
        let (end, before) = (self.engine.now() + span, self.engine.steps());
        while self.engine.step_to(end) {
            self.look()?;
            if self.engine.steps() - before > STEPS_MAX {
                return Err(Failure { what: "time passes".into(), by: format!("at {}", self.engine.now()) });
            }
            self.engine.skip_quiet_rounds(end);
        }
        Ok(())
    }

    /// Whatever state the campaign has led to, skipping quiet rounds changes nothing.
    fn check_skipping(&self) -> Result<(), Failure> {
        let (mut skipping, mut stepping) = (self.engine.clone(), self.engine.clone());
        // A lab that needs more steps than this is not at rest.
        skipping.advance_to(skipping.now() + SimDuration::from_secs(200), 5_000);
        let end = skipping.now();
        while stepping.step_to(end) {}
        if skipping.digest() == stepping.digest() {
            return Ok(());
        }
        Err(Failure { what: "quiet rounds can be skipped".into(), by: format!("another state at {end}") })
    }

    fn look(&mut self) -> Result<(), Failure> {
        self.watch.look(&self.engine).map_err(|broken| Failure {
            what: broken.name.to_owned(),
            by: format!("at {}: {}", self.engine.now(), broken.by),
        })
    }

    /// Repairs and starts everything, then checks that the cluster is healthy.
    fn repair(&mut self) -> Result<(), Failure> {
        self.check_skipping()?;
        for command in draw::repairs(self.engine.model()) {
            // The lab refuses a repair that is not needed.
            let _ = self.engine.submit(command);
        }
        // Hosts come first, so the guests have somewhere to run.
        let clusters: Vec<ClusterId> = self.engine.model().clusters.ids().collect();
        clusters.into_iter().try_for_each(|cluster| self.repair_cluster(cluster))?;
        self.repair_services()
    }

    /// Every clustered service comes online when it is told to.
    fn repair_services(&mut self) -> Result<(), Failure> {
        let roles: Vec<_> =
            self.engine.model().services.iter().filter_map(|(id, it)| Some((id, it.group?))).collect();
        for (id, group) in roles {
            self.step(SimDuration::ZERO, Command::Cluster(Order::Online(group)))?;
            self.advance(SETTLE)?;
            if let Some(outage) = self.engine.model().services[id].outage {
                return Err(Failure {
                    what: "the repaired service answers".into(),
                    by: format!("{outage:?}"),
                });
            }
        }
        Ok(())
    }

    /// Brings the volumes and VMs online that guests need.
    fn start_guests(&mut self, hosts: ClusterId) -> Result<(), Failure> {
        let groups: Vec<_> = self.engine.model().clusters[hosts].labels.keys().copied().collect();
        groups.into_iter().try_for_each(|group| self.step(SETTLE, Command::Cluster(Order::Online(group))))
    }

    fn repair_cluster(&mut self, cluster: ClusterId) -> Result<(), Failure> {
        if let Some(hosts) = self.engine.model().cluster_under(cluster) {
            self.start_guests(hosts)?;
        }
        let nodes = self.engine.model().clusters[cluster].nodes.clone();
        // First let the nodes that are leaving finish.
        self.advance(SETTLE)?;
        if self.engine.model().hosts.with_guests().values().any(|host| host.power == Power::ShuttingDown) {
            self.advance(SHUTDOWN)?;
        }
        let hosts: Vec<HostId> = nodes.values().copied().collect();
        // Twice: a host may wait for another one before it can shut down.
        for host in hosts.iter().chain(&hosts) {
            let _ = self.engine.submit(Command::PowerOn(vec![*host]));
            if Some(host) == hosts.last() {
                self.advance(SETTLE)?;
            }
        }
        // Restart the services that were told never to form a cluster by themselves.
        let world = self.engine.model();
        let is_out =
            |host: &HostId| world.hosts[*host].service().is_some_and(|service| !service.is_quorate());
        let out: Vec<HostId> = hosts.iter().copied().filter(is_out).collect();
        for host in out {
            let _ = self.engine.submit(Command::StopService(host));
        }
        self.advance(SETTLE)?;
        for &host in &hosts {
            let _ = self.engine.submit(Command::StartService { host, mode: StartMode::Normal });
        }
        self.advance(SETTLE)?;
        for &node in nodes.keys() {
            let resume =
                self.engine.model().about(Some(cluster)).address(Command::Cluster(Order::Resume(node)));
            let _ = self.engine.submit(resume);
        }
        self.advance(SETTLE * 3)?;
        if check_health(self.engine.model(), &hosts).is_err() {
            self.advance(QUARANTINE)?;
        }
        check_health(self.engine.model(), &hosts)
            .map_err(|by| Failure { what: "the repaired cluster is whole".into(), by })
    }
}

/// Draws each command when it is due, and records it.
fn draw_and_run(campaign: &mut Campaign, seed: u64, shape: Shape) -> Result<Lived, Failure> {
    let mut rng = Rng::stream(seed, "swarm");
    let mut life = CampaignRun::begin(campaign);
    let (begun, before) = (life.engine.now(), life.engine.steps());
    let first = match shape {
        Shape::Hosts => draw::virtual_machines(&mut rng, &life.engine),
        Shape::Guests => Vec::new(),
        Shape::Neighbours => neighbour::steps(life.engine.model()),
    };
    for (wait, command) in first {
        campaign.steps.push((wait, command.clone()));
        life.step(wait, command)?;
    }
    assert_eq!(life.engine.model().clusters.len() > 1, shape != Shape::Hosts, "the lab has its clusters");
    // A separate stream keeps the campaigns of old seeds unchanged.
    let mut spare = Rng::stream(seed, "swarm/spare");
    for _ in 0..10 + rng.below(30) {
        let wait = draw::wait(&mut rng);
        campaign.tail = wait;
        life.advance(wait)?;
        let meanwhile = draw::spare_disk(&mut spare, life.engine.model());
        campaign.steps.push((wait, meanwhile.clone()));
        campaign.tail = SimDuration::ZERO;
        life.step(SimDuration::ZERO, meanwhile)?;
        let command = draw::command(&mut rng, &life.engine);
        campaign.steps.push((SimDuration::ZERO, command.clone()));
        life.step(SimDuration::ZERO, command)?;
    }
    life.repair()?;
    let time = life.engine.now().since(begun);
    Ok(Lived { time, events: life.engine.steps() - before, commands: life.commands })
}

/// Replays a recorded campaign.
fn replay(campaign: &Campaign) -> Result<(), Failure> {
    guarded(|| {
        let mut life = CampaignRun::begin(campaign);
        for (wait, command) in &campaign.steps {
            life.step(*wait, command.clone())?;
        }
        life.advance(campaign.tail)?;
        life.repair()
    })
}

fn check_health(world: &World, hosts: &[HostId]) -> Result<(), String> {
    let mut epochs = Vec::new();
    for host in hosts.iter().map(|host| &world.hosts[*host]) {
        let service = host.service().ok_or_else(|| format!("{} runs no cluster service", host.name))?;
        if !service.is_quorate() {
            return Err(format!("{} is {:?}, not a member", host.name, service.phase()));
        }
        epochs.push(service.view_epoch());
    }
    if epochs.windows(2).any(|pair| pair[0] != pair[1]) {
        return Err(format!("there is more than one view: {epochs:?}"));
    }
    Ok(())
}

/// A panic is a failure like any other.
fn guarded<T>(run: impl FnOnce() -> Result<T, Failure>) -> Result<T, Failure> {
    catch_unwind(AssertUnwindSafe(run)).unwrap_or_else(|cause| {
        let text = cause.downcast_ref::<String>().map(String::as_str);
        let text = text.or_else(|| cause.downcast_ref::<&str>().copied()).unwrap_or("a panic");
        Err(Failure { what: text.chars().take_while(|c| !c.is_ascii_digit()).collect(), by: text.to_owned() })
    })
}

fn format_report(seed: u64, campaign: &Campaign, failure: &Failure) -> String {
    let shortest = shrink::shrink(campaign, failure, replay);
    let left = shortest.steps.len();
    let all = campaign.steps.len();
    format!(
        "SWARM_SEED={seed}: {} does not hold, {}\n{left} of {all} commands are needed:\n\n{}",
        failure.what,
        failure.by,
        scenario(&shortest, failure)
    )
}

/// The campaign as the text of a scenario.
fn scenario(campaign: &Campaign, failure: &Failure) -> String {
    let mut lines =
        vec![format!("# {}?", failure.what), mirror::start(&campaign.start), "----".into(), String::new()];
    let mut engine = campaign.start.preset.start(campaign.start.seed);
    for (wait, command) in &campaign.steps {
        if *wait > SimDuration::ZERO {
            lines.push(mirror::wait(*wait));
        }
        let until = engine.now() + *wait;
        let done = guarded(|| {
            engine.advance_to(until, u64::MAX);
            if engine.model().admit(until, command).is_ok() {
                lines.push(mirror::line(engine.model(), command));
            }
            let _ = engine.submit(command.clone());
            Ok(())
        });
        if done.is_err() {
            break;
        }
    }
    if campaign.tail > SimDuration::ZERO {
        lines.push(mirror::wait(campaign.tail));
    }
    lines.push("Test-LabInvariant | Where-Object State -eq Broken".into());
    lines.push("----\n".into());
    lines.join("\n")
}
