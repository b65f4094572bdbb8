//! One step of a run in a copy of the lab: inject a loss, let the cluster settle, and read the outcome.

use lab_cluster::{ClusterService, Database, Phase, deciding_rule};
use lab_kernel::{Digest, Engine, Model, SimDuration, SimTime};
use lab_units::{ClusterId, HostId, NodeId, NodeSet, Votes};
use lab_world::fault::{Fault, FaultTarget};
use lab_world::state::Power;
use lab_world::{Command, World};

use super::layer::Layer;
use super::matrix::{Lost, Step};
use super::rehearsal::Rehearsal;

/// The time from detecting a loss until the votes have settled: regroup 4.2 s, its stages 5 s each, arbitration up to
/// 20 s. A service that lost quorum restarts after a minute, so this is shorter and still sees it down.
const SETTLE_AFTER_DETECTION: SimDuration = SimDuration::from_secs(40);

/// How much longer a trial waits for a cluster that has not settled. A hang ends within minutes, but a flapping network
/// never does.
const LONGEST_OVERTIME: SimDuration = SimDuration::from_secs(1_800);

/// How often a trial looks at the pool and the volumes, and at a cluster that has not settled.
const LOOK_EVERY: SimDuration = SimDuration::from_secs(1);

/// The time between two losses: enough to detect one and to settle.
pub(crate) fn settle_time(world: &World) -> SimDuration {
    world.detection_time() + SETTLE_AFTER_DETECTION
}

/// The commands that cause these losses at one instant. Power is cut first, so a node that is lost together with the
/// witness does not see the witness fail.
pub fn commands(world: &World, lost: Lost) -> Vec<Command> {
    let hosts: Vec<HostId> = lost.nodes.iter().filter_map(|node| world.host_of(node)).collect();
    let power = (!hosts.is_empty()).then_some(Command::CutPower(hosts));
    let witness =
        Command::Inject(Fault { name: "WitnessLost", target: FaultTarget::Witness(world.cluster_id()) });
    power.into_iter().chain(lost.witness.then_some(witness)).collect()
}

/// Every single loss, nodes by id, the witness last.
pub(super) fn each(nodes: NodeSet, witness: bool) -> Vec<Lost> {
    nodes.iter().map(Lost::node).chain(witness.then_some(Lost::WITNESS)).collect()
}

/// Nodes whose cluster service runs, and does not hang.
fn running_nodes(world: &World) -> NodeSet {
    let nodes = world.cluster().into_iter().flat_map(|cluster| cluster.nodes.iter());
    nodes.filter(|(_, host)| working_service(world, **host).is_some()).map(|(node, _)| *node).collect()
}

/// A service that hangs keeps its last state, in which it may still have quorum.
fn working_service(world: &World, host: HostId) -> Option<&ClusterService> {
    world.hosts[host].service().filter(|_| !world.stays_hung(host))
}

/// The running nodes that are not about to go by themselves.
pub(super) fn staying(world: &World) -> NodeSet {
    let is_on = |node: &NodeId| world.host_of(*node).is_some_and(|host| world.hosts[host].power == Power::On);
    running_nodes(world).iter().filter(is_on).collect()
}

/// The step in which nothing is lost. Members may have failed without the others having noticed yet.
pub(super) fn without_loss(world: &World, settle: SimDuration) -> Step {
    let step = count_votes(world, Lost::default(), true, settle);
    let is_safe =
        members(world).is_subset(running_nodes(world)) || world.cluster_services().any(|it| it.is_forced());
    let has_quorum = is_safe || step.held >= Votes(step.total).majority().0;
    Step { alive: has_quorum && !staying(world).is_empty(), ..step }
}

/// A digest of the state that decides future votes. Two copies with the same digest react alike to the same losses. It
/// leaves out time, roles and the log.
pub fn standing(world: &World) -> u64 {
    let mut digest = Digest::default();
    digest.u64(standing_of_voters(world));
    digest.u64(world.detection_time().as_nanos());
    digest.finish()
}

/// The same among copies of one lab. It leaves out the heartbeat settings, which take long to read in a large cluster.
pub(super) fn standing_of_voters(world: &World) -> u64 {
    let mut digest = Digest::default();
    digest.bool(world.witness_answers());
    digest.plain(&world.witness_vm().and_then(|vm| world.vm_instance(vm)).map(|(host, _)| host));
    for (node, host) in world.cluster().into_iter().flat_map(|cluster| cluster.nodes.iter()) {
        let machine = &world.hosts[*host];
        digest.u32(node.0);
        digest.bool(machine.power == Power::On);
        digest.bool(world.has_path_to_witness(*host));
        digest.bool(machine.service().is_some_and(|service| service.owns_witness()));
        let view = working_service(world, *host).filter(|service| service.is_quorate());
        digest.u64(view.map_or(0, |service| service.members().bits()));
        digest.u32(view.and_then(|service| service.leader()).map_or(0, |leader| leader.0));
        digest.bool(view.is_some_and(|service| service.is_forced()));
    }
    if let Some(database) = world.database() {
        add_votes(database, &mut digest);
    }
    super::layer::add_storage(world, &mut digest);
    digest.finish()
}

fn add_votes(database: &Database, digest: &mut Digest) {
    digest.plain(&database.version);
    digest.u64(database.votes.nodes.bits());
    digest.u32(database.votes.witness.0);
    digest.bool(database.prior_votes.is_some());
    digest.bool(database.dynamic_quorum);
    digest.bool(database.disk_only);
    digest.bool(database.witness.is_some());
    digest.u32(database.lower_priority.map_or(0, |node| node.0));
    database.nodes.values().for_each(|entry| digest.u32(entry.weight));
}

/// A copy in which something was just lost.
pub(super) struct Trial {
    copy: Rehearsal,
    cluster: ClusterId,
    /// The step to report if the cluster survives, and the one if it does not.
    outcomes: [Step; 2],
    layer: Layer,
    began: SimTime,
    /// The earliest time for a verdict.
    verdict_from: SimTime,
    /// When the layer is judged next.
    next_look: SimTime,
    /// The first outage of the pool or a volume. A node that is restarting may end it before the trial does.
    outage: Option<Step>,
}

impl Trial {
    pub(super) fn begin(engine: Engine<World>, cluster: ClusterId, lost: Lost, settle: SimDuration) -> Self {
        let world = engine.model().about(Some(cluster));
        let outcomes = [true, false].map(|alive| count_votes(&world, lost, alive, settle));
        let survivors = survivors(&world, lost);
        let database = world.database().filter(|_| is_witness_usable(&world));
        let witness_vote = database.map_or(0, |database| witness_vote(database, survivors, lost));
        // A host or the witness may have gone by itself since the matrix was begun.
        let is_there =
            |it: &Lost| commands(&world, *it).iter().all(|it| engine.model().admit(engine.now(), it).is_ok());
        let left =
            each(lost.nodes, lost.witness).into_iter().filter(is_there).fold(Lost::default(), Lost::and);
        let commands = commands(&world, left);
        let (began, verdict_from) = (engine.now(), engine.now() + settle);
        let copy =
            Rehearsal::begin(engine, commands, settle + LONGEST_OVERTIME).expect("each loss is admitted");
        let is_cut_off = witness_vote > 0
            && !survivors_reach_witness(&copy.engine().model().about(Some(cluster)), survivors);
        let outcomes =
            outcomes.map(|step| if is_cut_off { step.without_witness(witness_vote) } else { step });
        Self {
            began,
            verdict_from,
            next_look: verdict_from,
            copy,
            cluster,
            outcomes,
            layer: Layer::Cluster,
            outage: None,
        }
    }

    /// The same trial, with the outcome for this layer.
    pub(super) fn of_layer(self, layer: Layer) -> Self {
        let first_look = self.copy.engine().now() + LOOK_EVERY;
        Self { layer, next_look: if layer == Layer::Cluster { self.next_look } else { first_look }, ..self }
    }

    /// Lets the copy settle, and returns the outcome once it has.
    pub(super) fn advance(&mut self, budget: &mut u64) -> Option<Step> {
        while self.copy.advance(self.next_look, budget) {
            let world = &self.copy.engine().model().about(Some(self.cluster));
            let [alive, dead] = self.outcomes;
            let (is_due, took) = (self.next_look >= self.verdict_from, self.next_look.since(self.began));
            if is_due && !is_alive(world) {
                return Some(Step { took, ..dead });
            }
            if is_due && (is_settled(world) || self.next_look >= self.copy.deadline()) {
                let survived = Step { after: world.database().map_or(0, total_votes), ..alive };
                return Some(Step {
                    took,
                    ..self.outage.unwrap_or_else(|| self.layer.judge(world, survived))
                });
            }
            self.outage = self.outage.or_else(|| Some(self.layer.judge(world, alive)).filter(|it| !it.alive));
            let next = self.next_look + LOOK_EVERY;
            self.next_look = if is_due { next } else { next.min(self.verdict_from) };
        }
        None
    }

    pub(super) fn into_engine(self) -> Engine<World> {
        self.copy.into_engine()
    }
}

/// True if some node has a view, even if it is regrouping.
fn is_alive(world: &World) -> bool {
    world.node_hosts().filter_map(|host| working_service(world, host)).any(|it| it.view_epoch().is_some())
}

/// False while the cluster has yet to notice a loss or to act on it, for example because a member hangs, is slow or is
/// shutting down.
fn is_settled(world: &World) -> bool {
    let has_noticed_witness = world.witness_answers() || world.witness_keeper().is_none();
    let is_at_rest =
        |it: &ClusterService| matches!(it.phase(), Phase::Member | Phase::Joining | Phase::Stopped);
    let quorate: NodeSet = world.cluster_services().filter(|it| it.is_quorate()).map(|it| it.me()).collect();
    let sound = staying(world).and(quorate);
    let mut services = world.node_hosts().filter_map(|host| working_service(world, host));
    has_noticed_witness && services.all(|it| is_at_rest(it) && it.members().is_subset(sound))
}

/// The survivors' votes after a loss, by the table in force before it.
pub(super) fn count_votes(world: &World, lost: Lost, alive: bool, took: SimDuration) -> Step {
    let Some(database) = world.database() else {
        return Step { lost, held: 0, total: 0, after: 0, alive, rule: "R1", took };
    };
    count_votes_of(database, survivors(world, Lost::default()), is_witness_usable(world), lost, alive, took)
}

/// The same for a cluster with these running members, and with or without a usable witness.
pub(super) fn count_votes_of(
    database: &Database,
    members: NodeSet,
    has_witness: bool,
    lost: Lost,
    alive: bool,
    took: SimDuration,
) -> Step {
    let survivors = members.minus(lost.nodes);
    let nodes = if database.votes.disk_only { 0 } else { database.votes.nodes.and(survivors).len() };
    let held = nodes + if has_witness { witness_vote(database, survivors, lost) } else { 0 };
    let rule = deciding_rule(database, lost.nodes.len(), lost.witness, alive);
    Step { lost, held, total: total_votes(database), after: 0, alive, rule, took }
}

fn survivors(world: &World, lost: Lost) -> NodeSet {
    members(world).and(running_nodes(world)).minus(lost.nodes)
}

fn is_witness_usable(world: &World) -> bool {
    world.witness_answers() && !world.is_witness_stopped()
}

/// The vote that a usable witness gives to the survivors of a loss, if they reach it.
fn witness_vote(database: &Database, survivors: NodeSet, lost: Lost) -> u32 {
    let votes = (!lost.witness && !survivors.is_empty()).then_some(database.votes);
    votes.map_or(0, |votes| if votes.disk_only { 1 } else { votes.witness.0 })
}

/// True if the witness has not gone with a lost host, and some survivor has a path to it.
fn survivors_reach_witness(world: &World, survivors: NodeSet) -> bool {
    let mut hosts = survivors.iter().filter_map(|node| world.host_of(node));
    world.witness_answers() && hosts.any(|host| world.has_path_to_witness(host))
}

fn members(world: &World) -> NodeSet {
    world.answering_service().map(|it| it.members()).unwrap_or_default()
}

pub(super) fn total_votes(database: &Database) -> u32 {
    let votes = database.votes;
    if votes.disk_only { 1 } else { votes.nodes.len() + votes.witness.0 }
}
