//! The quorum matrix in words: the losses, the outcome for the cluster, and the reason.

use lab_session::explore::{Cell, Layer, Lost, Matrix, Outcome, Run, Step, Tried};
use lab_units::Votes;
use lab_world::World;

use crate::mark::Mark;
use crate::record::node_name;
use crate::text::listed;

/// Whether the cluster survives three kinds of node loss, as far as that is known: the loss, its mark and the answer.
pub fn verdicts(matrix: &Matrix) -> Vec<(&'static str, Mark, &'static str)> {
    let losses = ["Any one node fails", "Any two fail, one after another", "Any two fail at once"];
    let verdict = |(loss, outcome)| match outcome {
        Some(Outcome::Alive) => Some((loss, Mark::Ok, "keeps running")),
        Some(Outcome::Depends) => Some((loss, Mark::Warn, "depends on which")),
        Some(Outcome::Dead) => Some((loss, Mark::Bad, "stops")),
        None => None,
    };
    losses.into_iter().zip(matrix.survivability()).filter_map(verdict).collect()
}

/// `N1, N2 and the witness`; `nothing`.
pub fn lost_names(world: &World, lost: Lost) -> String {
    let nodes = lost.nodes.iter().map(|node| node_name(world, node));
    listed(nodes.chain(lost.witness.then(|| "the witness".to_owned())).collect())
}

/// The title of a cell: `N1 and the witness lost`, or in a large cluster `3 of 16 nodes lost`.
pub fn title(world: &World, matrix: &Matrix, cell: &Cell) -> String {
    if cell.lost.is_empty() {
        return "Nothing lost".to_owned();
    }
    if matrix.exhaustive {
        return format!("{} lost", lost_names(world, cell.lost));
    }
    let nodes = format!("{} of {} nodes", cell.lost.nodes.len(), matrix.nodes.len());
    let witness = if cell.lost.witness { " and the witness" } else { "" };
    format!("{nodes}{witness} lost")
}

/// Explains a cell's outcome in one or two sentences.
pub fn because(world: &World, matrix: &Matrix, cell: &Cell) -> String {
    let Some(at_once) = at_once(matrix, cell) else { return "The cluster as it is now.".to_owned() };
    if cell.lost.nodes == matrix.nodes {
        return "No node is left.".to_owned();
    }
    if cell.lost.len() == 1 && (matrix.exhaustive || cell.lost.witness) {
        return format!("{at_once}.");
    }
    format!(
        "If they fail at once: {at_once}. If they fail one after another, the cluster {}.",
        in_turn(world, matrix, &cell.in_turn)
    )
}

/// Describes the losses of a run: `N2, then the witness` or `N1 and N2 at once`.
pub fn sequence(world: &World, run: &Run) -> String {
    let steps: Vec<String> = run.iter().map(|step| lost_names(world, step.lost)).collect();
    match run.as_slice() {
        [only] if only.lost.len() > 1 => format!("{} at once", steps.join("")),
        _ => steps.join(", then "),
    }
}

fn at_once(matrix: &Matrix, cell: &Cell) -> Option<String> {
    let alive = cell.at_once.alive_run.as_ref().and_then(|run| run.last());
    let dead = cell.at_once.dead_run.as_ref().and_then(|run| run.last());
    match (alive, dead) {
        // Both outcomes occur only in a cell that stands for a count of nodes.
        (Some(alive), Some(dead)) => Some(format!(
            "{} or {}, depending on which ones fail",
            votes_left(matrix, alive),
            votes_left(matrix, dead)
        )),
        (step, other) => step.or(other).map(|step| votes_left(matrix, step)),
    }
}

/// `2 of 3 votes left, 2 needed`.
fn votes_left(matrix: &Matrix, step: &Step) -> String {
    if step.lost.nodes == matrix.nodes {
        return "no node is left".to_owned();
    }
    let Step { held, total, .. } = *step;
    match step.layer() {
        Layer::Cluster => {
            let witness = if step.misses_witness() { ", and no survivor reaches the witness" } else { "" };
            format!(
                "{held} of {total} {} left, {} needed{witness}",
                vote_noun(total),
                Votes(total).majority()
            )
        }
        Layer::Pool => format!(
            "{held} of {total} drive votes left, {} for the pool",
            if step.alive { "enough" } else { "too few" }
        ),
        Layer::Volumes => format!("{held} of {} online", lab_text::counted(total as usize, "volume")),
    }
}

const fn vote_noun(count: u32) -> &'static str {
    if count == 1 { "vote" } else { "votes" }
}

fn in_turn(world: &World, matrix: &Matrix, tried: &Tried) -> String {
    let order_count = tried.alive.saturating_add(tried.dead);
    // In a large cluster only a few orders are tried.
    let tested = if matrix.exhaustive { "" } else { " tried" };
    let orders = match order_count {
        2 => format!("both orders{tested}"),
        order_count => format!("all {} orders{tested}", crate::text::count(order_count)),
    };
    match (&tried.alive_run, &tried.dead_run) {
        (Some(_), None) => format!("survives {orders}"),
        (None, Some(run)) => format!("stops in {orders}, such as {}", fatal_sequence(world, matrix, run)),
        (Some(alive), Some(dead)) => format!(
            "survives {} of {} orders{tested}, such as {}. It stops in the others, such as {}",
            crate::text::count(tried.alive),
            crate::text::count(order_count),
            sequence(world, alive),
            fatal_sequence(world, matrix, dead)
        ),
        (None, None) => "has not been tested".to_owned(),
    }
}

/// Describes a run up to the loss that ended it, and the votes that remained.
fn fatal_sequence(world: &World, matrix: &Matrix, run: &Run) -> String {
    let all = run.iter().fold(Lost::default(), |all, step| all.and(step.lost));
    let left = match run.last() {
        Some(last) if all.nodes != matrix.nodes => votes_left(matrix, last),
        Some(_) | None => "no node is left".to_owned(),
    };
    format!("{}: {left}", sequence(world, run))
}
