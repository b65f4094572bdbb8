//! The quorum matrix as a table: headers, cells, and the details of one cell.

use lab_session::explore::{Cell, Layer, Lost, Matrix, Outcome, Run, Tried};
use lab_units::NodeId;
use lab_view::matrix;
use lab_world::World;
use yew::AttrValue;

use super::vote_grid::{Edge, GridCell, GridRow, HeadRow, VoteGridView};
use crate::state::view_model::capitalize;
use crate::widget::status::Mark;

/// Which failure timings a cell covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Timing {
    /// At once and in turn.
    Any,
    /// All at one instant.
    AtOnce,
    /// One after another.
    InTurn,
}

impl Timing {
    /// All, in the order of the switch.
    pub(crate) const ALL: [Self; 3] = [Self::Any, Self::AtOnce, Self::InTurn];

    /// Word on the switch.
    pub(crate) fn word(self) -> &'static str {
        match self {
            Self::Any => "Either way",
            Self::AtOnce => "All at once",
            Self::InTurn => "One after another",
        }
    }

    /// The cluster's outcome with these timings.
    fn fate(self, cell: &Cell) -> Option<Outcome> {
        match self {
            Self::Any => cell.fate(),
            Self::AtOnce => cell.at_once.fate(),
            Self::InTurn => cell.in_turn.fate().or_else(|| cell.at_once.fate()),
        }
    }
}

/// A fate as mark and word.
pub(crate) fn outcome_mark(fate: Option<Outcome>) -> (Mark, &'static str) {
    match fate {
        Some(Outcome::Alive) => (Mark::Ok, "survives"),
        Some(Outcome::Dead) => (Mark::Bad, "stops"),
        Some(Outcome::Depends) => (Mark::Moving, "depends on the order"),
        None => (Mark::Off, "not known yet"),
    }
}

/// The voters' names, lowest bit first.
fn voter_names(world: &World, shown: &Matrix) -> Vec<AttrValue> {
    let nodes =
        shown.nodes.iter().map(|node: NodeId| AttrValue::from(lab_view::record::node_name(world, node)));
    nodes.chain(shown.witness.then(|| AttrValue::from("Witness"))).collect()
}

/// The matrix as a table with at most `2^most_bits` columns.
pub(crate) fn grid(world: &World, shown: &Matrix, timing: Timing, most_bits: usize) -> VoteGridView {
    let (head, rows) =
        if shown.exhaustive { by_voter(world, shown, most_bits) } else { by_count(shown, 1 << most_bits) };
    let cells = shown.cells.iter().map(|cell| cell_view(world, shown, cell, timing)).collect();
    VoteGridView { head, rows, cells }
}

pub(crate) fn fate(shown: &Matrix, cell: &Cell, timing: Timing) -> (Mark, &'static str) {
    // An unfinished round has tried only some of the orders.
    let is_known = shown.finished.is_some_and(|finished| cell.lost.len() <= finished);
    outcome_mark(timing.fate(cell).filter(|_| is_known))
}

fn cell_view(world: &World, shown: &Matrix, cell: &Cell, timing: Timing) -> GridCell {
    let (mark, word) = fate(shown, cell, timing);
    GridCell { mark, word, label: format!("{}: {word}", cell_title(world, shown, cell)).into() }
}

/// What is lost, as a heading.
fn cell_title(world: &World, shown: &Matrix, cell: &Cell) -> String {
    capitalize(&matrix::title(world, shown, cell))
}

/// Headers with one row or column per voter.
fn by_voter(world: &World, shown: &Matrix, most_bits: usize) -> (Vec<HeadRow>, Vec<GridRow>) {
    let voters = voter_names(world, shown);
    let across = voters.len().div_ceil(2).min(most_bits);
    let down = voters.len() - across;
    let edge = |bit: usize, place: usize, span: usize| Edge {
        name: voters[bit].clone(),
        lost: Some(place >> bit & 1 == 1),
        span,
    };
    let head = (0..across).rev().map(|bit| HeadRow {
        name: voters[bit].clone(),
        edges: (0..1_usize << across).step_by(1 << bit).map(|column| edge(bit, column, 1 << bit)).collect(),
        left: if bit + 1 == across { voters[across..].iter().rev().cloned().collect() } else { Vec::new() },
        left_rows: across,
    });
    let rows = (0..1_usize << down).map(|row| {
        let bits = (0..down).rev().filter(|bit| row.is_multiple_of(1 << bit));
        GridRow {
            edges: bits.map(|bit| edge(across + bit, row << across, 1 << bit)).collect(),
            label: None,
            places: (0..1_usize << across).map(|column| (row << across) + column).collect(),
        }
    });
    (head.collect(), rows.collect())
}

/// Headers by number of nodes, with and without the witness.
fn by_count(shown: &Matrix, most_columns: usize) -> (Vec<HeadRow>, Vec<GridRow>) {
    let counts = shown.nodes.len() as usize + 1;
    let columns = counts.min(most_columns + 1);
    // In a table that wraps, a column adds to the first number of its row.
    let sign = if counts > columns { "+" } else { "" };
    let head = HeadRow {
        name: "Nodes lost".into(),
        edges: (0..columns)
            .map(|count| Edge { name: format!("{sign}{count}").into(), lost: None, span: 1 })
            .collect(),
        left: Vec::new(),
        left_rows: 1,
    };
    let row = |witness: bool, first: usize| {
        let offset = if witness { counts } else { 0 };
        let state = match (shown.witness, witness) {
            (false, _) => "no witness",
            (true, false) => "witness up",
            (true, true) => "witness lost",
        };
        let places = first..(first + columns).min(counts);
        let label = match places.end - 1 {
            _ if counts <= columns => state.to_owned(),
            last if last == first => format!("{first}, {state}"),
            last => format!("{first} to {last}, {state}"),
        };
        GridRow {
            edges: Vec::new(),
            label: Some(label.into()),
            places: places.map(|count| offset + count).collect(),
        }
    };
    let halves = [false].into_iter().chain(shown.witness.then_some(true));
    let rows = halves.flat_map(|witness| (0..counts).step_by(columns).map(move |first| row(witness, first)));
    (vec![head], rows.collect())
}

/// The details of one cell.
#[derive(Clone, PartialEq)]
pub(crate) struct Detail {
    /// What is lost.
    pub title: String,
    pub because: String,
    /// Runs that can be played: what they do, how they end, and the run.
    pub runs: Vec<(String, bool, Run)>,
}

/// Explains a cell.
pub(crate) fn detail(world: &World, shown: &Matrix, place: usize, timing: Timing) -> Option<Detail> {
    let cell = shown.cells.get(place)?;
    let is_known = shown.finished.is_some_and(|finished| cell.lost.len() <= finished);
    let tried: &[&Tried] = match timing {
        Timing::Any => &[&cell.at_once, &cell.in_turn],
        Timing::AtOnce => &[&cell.at_once],
        Timing::InTurn => &[&cell.in_turn],
    };
    let mut runs: Vec<(String, bool, Run)> = Vec::new();
    for (run, alive) in tried.iter().flat_map(|tried| [(&tried.alive_run, true), (&tried.dead_run, false)]) {
        let Some(run) = run.as_ref().filter(|run| !run.is_empty()) else { continue };
        let words = matrix::sequence(world, run);
        // A single loss is the same at once and in turn.
        if !runs.iter().any(|(known, _, _)| *known == words) {
            runs.push((words, alive, run.clone()));
        }
    }
    Some(Detail {
        title: cell_title(world, shown, cell),
        because: if is_known { matrix::because(world, shown, cell) } else { "Not tested yet.".to_owned() },
        runs: if is_known { runs } else { Vec::new() },
    })
}

/// The number of cells with each outcome: survives, depends, stops.
pub(crate) fn counts(view: &VoteGridView) -> [usize; 3] {
    [Mark::Ok, Mark::Moving, Mark::Bad].map(|mark| view.cells.iter().filter(|cell| cell.mark == mark).count())
}

/// How a run ended, in a sentence.
pub(crate) fn ending_text(world: &World, run: &Run) -> String {
    let fatal = run.iter().find(|step| !step.alive);
    let words = matrix::sequence(world, run);
    match fatal {
        None => format!("{words} lost: the cluster survives."),
        Some(step) if step.layer() == Layer::Pool => {
            format!("{words} lost: the cluster survives, but its pool has no quorum.")
        }
        Some(step) if step.layer() == Layer::Volumes => {
            format!("{words} lost: the cluster survives, but a volume is offline.")
        }
        Some(step) if run.len() > 1 && step.lost != Lost::default() => {
            format!("{words}: the loss of {} stopped the cluster.", matrix::lost_names(world, step.lost))
        }
        Some(_) => format!("{words} lost: the cluster is down."),
    }
}
