//! The result: the cluster's outcome for every combination of losses, and the runs that show it.

use lab_kernel::SimDuration;
use lab_units::{ClusterId, NodeId, NodeSet};
use lab_world::World;

use super::trial::{settle_time, standing};

/// Nodes, and perhaps the witness, that are lost.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Lost {
    pub nodes: NodeSet,
    pub witness: bool,
}

impl Lost {
    pub fn node(node: NodeId) -> Self {
        Self { nodes: NodeSet::of(node), witness: false }
    }

    pub const WITNESS: Self = Self { nodes: NodeSet::EMPTY, witness: true };

    #[must_use]
    pub fn and(self, other: Self) -> Self {
        Self { nodes: self.nodes.or(other.nodes), witness: self.witness || other.witness }
    }

    pub fn len(self) -> u32 {
        self.nodes.len() + u32::from(self.witness)
    }

    pub fn is_empty(self) -> bool {
        self.len() == 0
    }

    /// True if all of `other` is lost here, too.
    pub fn contains(self, other: Self) -> bool {
        other.nodes.is_subset(self.nodes) && (self.witness || !other.witness)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    /// The cluster survives, in whatever order the losses come.
    Alive,
    /// The cluster stops, in whatever order the losses come.
    Dead,
    /// The outcome depends on the order of the losses, or on whether they are simultaneous.
    Depends,
}

/// One loss of a run, and the outcome once the cluster has settled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    /// The nodes and witness lost at this instant.
    pub lost: Lost,
    /// The votes of the survivors, by the table in force at that instant.
    pub held: u32,
    /// All votes of that table.
    pub total: u32,
    /// The total of votes afterwards; 0 if the cluster is down.
    pub after: u32,
    /// The cluster answers.
    pub alive: bool,
    /// The rule that decided: a row of facts: quorum §3, or §4 for the witness. For the pool and the volumes, see
    /// [`Self::layer`].
    pub rule: &'static str,
    /// How long the outcome took to settle; at least [`Matrix::settle`].
    pub took: SimDuration,
}

/// The rule of a step that fails for want of the witness, which was not among its losses.
const WITNESS_RULE: &str = "§4";

impl Step {
    /// The same step, but the survivors do not reach the witness.
    pub(super) fn without_witness(self, vote: u32) -> Self {
        Self { held: self.held - vote, rule: if self.alive { self.rule } else { WITNESS_RULE }, ..self }
    }

    /// True if the cluster stopped, and the survivors could not reach a witness that was not among the losses.
    pub fn misses_witness(&self) -> bool {
        self.rule == WITNESS_RULE
    }
}

/// Losses one after another; the cluster settles in between.
pub type Run = Vec<Step>;

/// The different ways to reach the same losses, and their outcomes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tried {
    /// The number of ways in which the cluster survives.
    pub alive: u64,
    /// The number of ways in which it stops.
    pub dead: u64,
    /// The first run in which it survives.
    pub alive_run: Option<Run>,
    /// The first run in which it stops.
    pub dead_run: Option<Run>,
}

/// Combines the outcomes of two sets of orders.
fn combine_outcomes(one: Option<Outcome>, other: Option<Outcome>) -> Option<Outcome> {
    match (one, other) {
        (Some(one), Some(other)) if one != other => Some(Outcome::Depends),
        _ => one.or(other),
    }
}

impl Tried {
    /// The cluster's outcome over all that was tried; `None` if nothing was.
    pub fn fate(&self) -> Option<Outcome> {
        match (self.alive > 0, self.dead > 0) {
            (true, true) => Some(Outcome::Depends),
            (true, false) => Some(Outcome::Alive),
            (false, true) => Some(Outcome::Dead),
            (false, false) => None,
        }
    }

    pub(super) fn count(&mut self, alive: bool, ways: u64, run: &Run) {
        let (counted, shown) =
            if alive { (&mut self.alive, &mut self.alive_run) } else { (&mut self.dead, &mut self.dead_run) };
        // The count saturates, because its exact value no longer matters.
        *counted = counted.saturating_add(ways);
        if shown.is_none() {
            *shown = Some(run.clone());
        }
    }
}

/// One combination of losses. In a large cluster, all combinations with the same node count share a cell.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cell {
    /// The losses; in a large cluster, an example.
    pub lost: Lost,
    /// All at one instant.
    pub at_once: Tried,
    /// One after another.
    pub in_turn: Tried,
}

impl Cell {
    /// The cluster's outcome over simultaneous and consecutive losses; `None` before the first trial.
    pub fn fate(&self) -> Option<Outcome> {
        combine_outcomes(self.at_once.fate(), self.in_turn.fate())
    }

    /// A run that ends as the cell says. If the outcome depends on the order, a run in which the cluster survives.
    pub fn run(&self) -> Option<&Run> {
        let alive = self.at_once.alive_run.as_ref().or(self.in_turn.alive_run.as_ref());
        let dead = self.at_once.dead_run.as_ref().or(self.in_turn.dead_run.as_ref());
        alive.or(dead)
    }
}

/// Every combination of losses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Matrix {
    pub cluster: ClusterId,
    /// The running nodes, which are the ones that can be lost.
    pub nodes: NodeSet,
    /// There is a witness that can be lost.
    pub witness: bool,
    /// If true, every combination has a cell: bit `i` of its index is the `i`th node, and the highest bit is the
    /// witness. Otherwise combinations with the same node count share a cell, and the cells with the witness come
    /// first.
    pub exhaustive: bool,
    pub cells: Vec<Cell>,
    /// Cells with at most this many losses are finished.
    pub finished: Option<u32>,
    /// The least time that the cluster got to settle after each loss.
    pub settle: SimDuration,
    /// The digest of the voting state when the matrix was begun; see [`super::standing`].
    pub standing: u64,
}

impl Matrix {
    pub(super) fn new(nodes: NodeSet, witness: bool, exhaustive: bool, world: &World) -> Self {
        let count = nodes.len();
        let combinations = if exhaustive { 1_usize << count } else { count as usize + 1 };
        let cells = vec![Cell::default(); combinations << u32::from(witness)];
        let (settle, standing) = (settle_time(world), standing(world));
        Self {
            cluster: world.cluster_id(),
            nodes,
            witness,
            exhaustive,
            cells,
            finished: None,
            settle,
            standing,
        }
    }

    /// The index of the cell for these losses.
    pub fn place(&self, lost: Lost) -> usize {
        let half = self.cells.len() >> 1;
        let witness = if lost.witness { half } else { 0 };
        if !self.exhaustive {
            return witness + lost.nodes.len() as usize;
        }
        let bits = self.nodes.iter().enumerate().filter(|(_, node)| lost.nodes.contains(*node));
        witness + bits.map(|(bit, _)| 1 << bit).sum::<usize>()
    }

    /// The cell for these losses.
    pub fn cell(&self, lost: Lost) -> &Cell {
        &self.cells[self.place(lost)]
    }

    /// The cluster's outcome when any one node fails, when any two fail in turn, and when any two fail at once (facts:
    /// quorum §7). An entry is `None` if there are too few nodes, or while it is unknown.
    pub fn survivability(&self) -> [Option<Outcome>; 3] {
        let of = |count: u32, ways: fn(&Cell) -> &Tried| {
            let is_meant = |cell: &&Cell| cell.lost.nodes.len() == count && !cell.lost.witness;
            let known = self.finished.is_some_and(|finished| finished >= count);
            let fates = self.cells.iter().filter(is_meant).map(|cell| ways(cell).fate());
            fates.filter(|_| known).fold(None, combine_outcomes)
        };
        [of(1, |cell| &cell.at_once), of(2, |cell| &cell.in_turn), of(2, |cell| &cell.at_once)]
    }

    /// True once nothing is left to try.
    pub fn is_finished(&self) -> bool {
        self.finished == Some(self.nodes.len() + u32::from(self.witness))
    }
}
