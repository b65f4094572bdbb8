//! Fills the matrix, a slice at a time.
//!
//! Losses come in rounds. Round `k` tries every combination of `k` simultaneous losses, and adds one loss to each state
//! that `k - 1` consecutive losses have reached. Orders with the same losses and the same [`standing`] have the same
//! future, so they are merged, and each is still counted. About a thousand runs thus cover all 40,320 orders of eight
//! voters. A cluster that is down stays down after further losses.
//!
//! With more than [`EXHAUSTIVE`] voters, a cell stands for a count of nodes, and only two orders are tried: nodes
//! without a vote first and then by falling id, or voters first by rising id. If the witness is lost, it goes first or
//! last. The same nodes are also lost simultaneously.
//!
//! Before the first round, a copy without any loss may show that the cluster is stable. Its losses are then counted.

use lab_kernel::Engine;
use lab_units::{ClusterId, NodeId, NodeSet};
use lab_world::{Refusal, World};

use super::count::{VoteCount, has_stayed_stable};
use super::layer::Layer;
use super::matrix::{Lost, Matrix, Run, Step};
use super::rehearsal::{COPY, Rehearsal};
use super::trial::{Trial, count_votes, each, standing_of_voters, staying, without_loss};
use crate::session::Session;

/// Up to this many voters, every combination and every order is tried.
const EXHAUSTIVE: u32 = 8;

/// A running cluster, to which further losses can happen.
#[derive(Clone)]
enum Cluster {
    Simulated(Box<Engine<World>>),
    Counted(Box<VoteCount>),
}

/// The state after some consecutive losses.
struct State {
    lost: Lost,
    /// The number of orders that have led here.
    ways: u64,
    /// The first of them.
    run: Run,
    /// Which of [`Explorer::orders`] it follows; `None` if any order can follow.
    order: Option<usize>,
    /// The cluster as it is now, and its standing; `None` once it is down.
    cluster: Option<(Cluster, u64)>,
}

/// One trial of a round.
#[derive(Clone, Copy)]
enum Job {
    AtOnce(Lost),
    /// Adds one loss to this state of the previous round.
    Further {
        state: usize,
        lost: Lost,
        /// The order followed from here on.
        order: Option<usize>,
        /// Further losses follow this one.
        goes_on: bool,
    },
}

/// Fills a [`Matrix`].
pub struct Explorer {
    root: Cluster,
    /// The copy without a loss while it runs, and the count that replaces the trials if that copy stays stable.
    undisturbed: Option<(Rehearsal, VoteCount)>,
    /// In a large cluster: the orders of its nodes that are tried.
    orders: Vec<Vec<NodeId>>,
    matrix: Matrix,
    round: u32,
    states: Vec<State>,
    next: Vec<State>,
    jobs: Vec<Job>,
    done: usize,
    trial: Option<Trial>,
    layer: Layer,
    /// The explorers of the pool and the volumes, which run after this one.
    storage: Vec<Explorer>,
}

impl Explorer {
    /// Begins at the present moment of `session`.
    ///
    /// # Errors
    /// When there is no cluster, or none that answers.
    pub fn new(session: &Session) -> Result<Self, Refusal> {
        Self::of(session, ClusterId::FIRST)
    }

    /// The same for any cluster.
    ///
    /// # Errors
    /// As [`Self::new`].
    pub fn of(session: &Session, cluster: ClusterId) -> Result<Self, Refusal> {
        let layers = Layer::of_storage(&session.world().about(Some(cluster))).iter();
        let storage =
            layers.map(|layer| Self::of_layer(session, cluster, *layer)).collect::<Result<_, _>>()?;
        Ok(Self { storage, ..Self::of_layer(session, cluster, Layer::Cluster)? })
    }

    fn of_layer(session: &Session, cluster: ClusterId, layer: Layer) -> Result<Self, Refusal> {
        let world = &session.world().about(Some(cluster));
        if world.cluster().is_none() {
            return Err(Refusal::NoCluster);
        }
        let database = world.database().ok_or(Refusal::ClusterNotAnswering)?;
        let (nodes, witness) = (staying(world), world.witness_answers());
        let exhaustive = nodes.len() + u32::from(witness) <= EXHAUSTIVE;
        let orders = if exhaustive { Vec::new() } else { failure_orders(nodes, database.votes.nodes) };
        let matrix = Matrix::new(nodes, witness, exhaustive, world);
        let root = Cluster::Simulated(Box::new(session.fork()));
        let undisturbed = VoteCount::of(world).filter(|_| layer == Layer::Cluster).map(|count| {
            let longest_run = matrix.settle * u64::from(nodes.len() + 1);
            let copy = Rehearsal::begin(session.fork(), Vec::new(), longest_run);
            (copy.expect("it has no command that could be refused"), count)
        });
        let is_alive = layer.judge(world, without_loss(world, matrix.settle)).alive;
        let start = State {
            lost: Lost::default(),
            ways: 1,
            run: Run::new(),
            order: None,
            cluster: Some((root.clone(), matrix.standing)),
        };
        let mut explorer = Self {
            matrix,
            orders,
            round: 0,
            states: vec![start],
            next: Vec::new(),
            jobs: Vec::new(),
            done: 0,
            trial: None,
            root,
            undisturbed,
            layer,
            storage: Vec::new(),
        };
        explorer.matrix.cells[0].at_once.count(is_alive, 1, &Run::new());
        explorer.end_round();
        Ok(explorer)
    }

    /// Simulates every loss, even in a stable cluster.
    #[cfg(test)]
    pub(super) fn without_counting(self) -> Self {
        Self { undisturbed: None, ..self }
    }

    #[cfg(test)]
    pub(super) fn is_counting(&self) -> bool {
        matches!(self.root, Cluster::Counted(_))
    }

    pub fn matrix(&self) -> &Matrix {
        &self.matrix
    }

    /// The matrices of the pool and the volumes, if the cluster has them. Their cells match those of the cluster's.
    pub fn storage(&self) -> impl Iterator<Item = (Layer, &Matrix)> {
        self.storage.iter().map(|it| (it.layer, &it.matrix))
    }

    /// How much is done, in thousandths.
    pub fn progress_permille(&self) -> u32 {
        self.storage.iter().chain([self]).map(Self::own_permille).sum::<u32>()
            / (self.storage.len() as u32 + 1)
    }

    fn own_permille(&self) -> u32 {
        let rounds = self.matrix.nodes.len() + u32::from(self.matrix.witness);
        // The middle rounds have the most trials, so the progress is uneven. That is better than a wrong estimate.
        let done = u64::from(self.round.saturating_sub(1)) * 1_000
            + (self.done * 1_000).checked_div(self.jobs.len()).unwrap_or(0) as u64;
        if self.matrix.is_finished() { 1_000 } else { (done / u64::from(rounds.max(1))).min(999) as u32 }
    }

    /// Continues for about `budget` due entries; true when nothing is left to try.
    pub fn advance(&mut self, mut budget: u64) -> bool {
        if !self.check_stability(&mut budget) {
            return false;
        }
        while !self.matrix.is_finished() {
            let Some(job) = self.jobs.get(self.done).copied() else {
                self.end_round();
                continue;
            };
            if budget == 0 || !self.advance_job(job, &mut budget) {
                return false;
            }
            self.done += 1;
        }
        self.storage.iter_mut().all(|it| it.advance(budget))
    }

    /// True once it is known whether the losses can be counted.
    fn check_stability(&mut self, budget: &mut u64) -> bool {
        if self.undisturbed.as_mut().is_some_and(|(copy, _)| !copy.advance(copy.deadline(), budget)) {
            return false;
        }
        if let (Some((copy, count)), Cluster::Simulated(root)) = (self.undisturbed.take(), &self.root)
            && has_stayed_stable(
                &root.model().about(Some(self.matrix.cluster)),
                root.log().len(),
                copy.engine(),
            )
        {
            self.root = Cluster::Counted(Box::new(count));
            self.states[0].cluster = Some((self.root.clone(), self.matrix.standing));
        }
        true
    }

    /// True once the job is done.
    fn advance_job(&mut self, job: Job, budget: &mut u64) -> bool {
        let (from, lost, all) = match job {
            Job::AtOnce(lost) => (Some(&self.root), lost, lost),
            Job::Further { state, lost, .. } => {
                let state = &self.states[state];
                (state.cluster.as_ref().map(|(cluster, _)| cluster), lost, state.lost.and(lost))
            }
        };
        let settle = self.matrix.settle;
        let from = match from {
            Some(Cluster::Simulated(engine)) => &**engine,
            Some(Cluster::Counted(count)) => {
                *budget = budget.saturating_sub(COPY);
                let (step, count) = count.lose(lost, settle);
                self.record_outcome(job, Some(step), count.map(|it| Cluster::Counted(Box::new(it))));
                return true;
            }
            None => {
                self.record_outcome(job, None, None);
                return true;
            }
        };
        if all.nodes == self.matrix.nodes {
            let nobody = count_votes(&from.model().about(Some(self.matrix.cluster)), lost, false, settle);
            self.record_outcome(job, Some(nobody), None);
            return true;
        }
        let trial = self.trial.get_or_insert_with(|| {
            *budget = budget.saturating_sub(COPY);
            Trial::begin(from.clone(), self.matrix.cluster, lost, settle).of_layer(self.layer)
        });
        let Some(step) = trial.advance(budget) else { return false };
        let engine = self.trial.take().filter(|_| step.alive).map(Trial::into_engine);
        self.record_outcome(job, Some(step), engine.map(|it| Cluster::Simulated(Box::new(it))));
        true
    }

    /// Records the outcome of a job. `step` is `None` if the cluster was already down.
    fn record_outcome(&mut self, job: Job, step: Option<Step>, cluster: Option<Cluster>) {
        match job {
            Job::AtOnce(lost) => {
                let step = step.expect("the cluster was up at the start");
                let place = self.matrix.place(lost);
                let cell = &mut self.matrix.cells[place];
                cell.lost = lost;
                cell.at_once.count(step.alive, 1, &vec![step]);
            }
            Job::Further { state, lost, order, goes_on } => {
                let before = &self.states[state];
                let mut run = before.run.clone();
                run.extend(step);
                let cluster = cluster.map(|cluster| {
                    let standing = match &cluster {
                        Cluster::Simulated(it) => {
                            standing_of_voters(&it.model().about(Some(self.matrix.cluster)))
                        }
                        Cluster::Counted(count) => count.standing(),
                    };
                    (cluster, standing)
                });
                let lost = before.lost.and(lost);
                let state = State { lost, ways: before.ways, run, order, cluster };
                let place = self.matrix.place(lost);
                let cell = &mut self.matrix.cells[place];
                cell.lost = lost;
                cell.in_turn.count(state.cluster.is_some(), state.ways, &state.run);
                if goes_on {
                    self.merge_state(state);
                }
            }
        }
    }

    /// Keeps a state for the next round, merging it with an equivalent one.
    fn merge_state(&mut self, state: State) {
        let standing = |state: &State| state.cluster.as_ref().map(|(_, standing)| *standing);
        let like = |other: &&mut State| {
            (other.lost, other.order, standing(other)) == (state.lost, state.order, standing(&state))
        };
        match self.next.iter_mut().find(like) {
            Some(same) => same.ways = same.ways.saturating_add(state.ways),
            None => self.next.push(state),
        }
    }

    fn end_round(&mut self) {
        if self.round > 0 {
            self.states = std::mem::take(&mut self.next);
        }
        self.matrix.finished = Some(self.round);
        self.round += 1;
        self.done = 0;
        self.jobs = if self.matrix.is_finished() { Vec::new() } else { self.jobs_of_round() };
    }

    fn jobs_of_round(&self) -> Vec<Job> {
        if self.matrix.exhaustive { self.every_job() } else { self.jobs_of_orders() }
    }

    fn every_job(&self) -> Vec<Job> {
        let matrix = &self.matrix;
        let losses: Vec<Lost> = each(matrix.nodes, matrix.witness);
        let of_place = |place: usize| {
            let bit = |index: &usize| place >> index & 1 == 1;
            (0..losses.len()).filter(bit).fold(Lost::default(), |all, index| all.and(losses[index]))
        };
        let at_once =
            (0..matrix.cells.len()).map(of_place).filter(|lost| lost.len() == self.round).map(Job::AtOnce);
        let further = self.states.iter().enumerate().flat_map(|(index, state)| {
            let left = losses.iter().filter(|lost| !state.lost.contains(**lost));
            left.map(move |lost| Job::Further { state: index, lost: *lost, order: None, goes_on: true })
        });
        at_once.chain(further).collect()
    }

    /// Adds the next node of each order, and also the witness if it is not lost yet.
    fn jobs_of_orders(&self) -> Vec<Job> {
        let mut jobs = Vec::new();
        for (index, state) in self.states.iter().enumerate() {
            let mut further = |lost: Lost, order, goes_on| {
                if !state.lost.witness {
                    jobs.push(Job::AtOnce(state.lost.and(lost)));
                }
                jobs.push(Job::Further { state: index, lost, order, goes_on });
            };
            for (order, nodes) in self.orders.iter().enumerate() {
                let follows = state.order.is_none_or(|followed| followed == order);
                if let Some(node) = nodes.get(state.lost.nodes.len() as usize).filter(|_| follows) {
                    further(Lost::node(*node), Some(order), true);
                }
            }
            if self.matrix.witness && !state.lost.witness {
                further(Lost::WITNESS, None, state.lost.is_empty());
            }
        }
        jobs
    }
}

/// The two orders that are tried in a large cluster: voters last, and voters first.
fn failure_orders(nodes: NodeSet, voting: NodeSet) -> Vec<Vec<NodeId>> {
    let (voters, others) = (nodes.and(voting), nodes.minus(voting));
    let voters_first: Vec<NodeId> = voters.iter().chain(others.iter()).collect();
    vec![voters_first.iter().rev().copied().collect(), voters_first]
}
