//! `Get-LabQuorumMatrix`: what becomes of the cluster for every combination of losses.

use lab_session::explore::{Explorer, Layer, Lost, Matrix, Outcome};
use lab_view::matrix::because;
use lab_view::record::node_name;
use lab_world::World;

use crate::cmdlet::windows::cluster::CLUSTER;
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Run};
use crate::error::{ErrorRecord, error_of};

use crate::value::{Object, Value};

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Get-LabQuorumMatrix",
    aliases: &[],
    synopsis: "Tries every combination of lost nodes and witness on copies of the lab, and shows whether the cluster survives.",
    signature: &[CLUSTER],
    input: Input::None,
    changes: false,
    examples: &[
        Example {
            script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022 -Seed 1\nGet-LabQuorumMatrix | Format-Table Up, Down, Witness, Verdict, Orders",
            output: "Up       Down     Witness Verdict Orders\n--       ----     ------- ------- ------\n{N1, N2} {}       Up      Alive        1\n{N2}     {N1}     Up      Alive        1\n{N1}     {N2}     Up      Alive        1\n{}       {N1, N2} Up      Dead         2\n{N1, N2} {}       Lost    Alive        1\n{N2}     {N1}     Lost    Dead         2\n{N1}     {N2}     Lost    Depends      2\n{}       {N1, N2} Lost    Dead         6",
        },
        Example {
            script: "Use-LabPreset cluster -Nodes 3 -Witness None -Era 2022 -Seed 1\n(Get-LabQuorumMatrix | Where-Object Verdict -eq Depends)[0].Because",
            output: "All at once: 1 of 3 votes left, 2 needed. One after another: alive in 1 of 2 orders, such as N1, then N3; else down, such as N3, then N1: 0 of 1 vote left, 1 needed.",
        },
        Example {
            script: "Use-LabPreset s2d -Seed 1\n(Get-LabQuorumMatrix)[1, 3]",
            output: "Up       Down     Witness Verdict Pool  Volumes Orders\n--       ----     ------- ------- ----  ------- ------\n{N2, N3} {N1}     Up      Alive   Alive Alive        1\n{N3}     {N1, N2} Up      Depends Dead  Dead         2",
        },
    ],
    run: Run::Waits(|run| Box::pin(self::run(run))),
};

async fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let cluster = run.world().cluster_id();
    let mut explorer = Explorer::of(run.session(), cluster).map_err(|refusal| error_of(&refusal))?;
    run.work_on_copies(&mut |budget| (!explorer.advance(budget)).then(|| explorer.progress_permille()))
        .await?;
    let rows: Vec<_> =
        (0..explorer.matrix().cells.len()).map(|place| row(run.world(), &explorer, place)).collect();
    run.emit_all(rows);
    Ok(())
}

fn row(world: &World, explorer: &Explorer, place: usize) -> Object {
    let (matrix, cell) = (explorer.matrix(), &explorer.matrix().cells[place]);
    let lost = cell.lost;
    let left = Lost { nodes: matrix.nodes.minus(lost.nodes), witness: false };
    let witness = match (matrix.witness, lost.witness) {
        (false, _) => "None",
        (true, false) => "Up",
        (true, true) => "Lost",
    };
    let cluster =
        Object::new(if explorer.storage().next().is_some() { "LabPoolQuorumCell" } else { "LabQuorumCell" })
            .with("Up", nodes(world, matrix, left))
            .with("Down", nodes(world, matrix, lost))
            .with("Witness", witness)
            .with("Verdict", cell.fate().map_or("Unknown", word))
            .with("Because", because(world, matrix, cell))
            .with("Orders", cell.in_turn.alive.saturating_add(cell.in_turn.dead).max(1));
    explorer.storage().fold(cluster, |row, (layer, matrix)| {
        let (cell, reason) =
            (&matrix.cells[place], if layer == Layer::Pool { "PoolBecause" } else { "VolumesBecause" });
        row.with(layer.name(), cell.fate().map_or("Unknown", word)).with(reason, because(world, matrix, cell))
    })
}

/// Names; in a large cluster, where a cell stands for all combinations of as many nodes, their number.
fn nodes(world: &World, matrix: &Matrix, lost: Lost) -> Value {
    if !matrix.exhaustive {
        return i64::from(lost.nodes.len()).into();
    }
    let names: Vec<String> = lost.nodes.iter().map(|node| node_name(world, node)).collect();
    names.into()
}

const fn word(fate: Outcome) -> &'static str {
    match fate {
        Outcome::Alive => "Alive",
        Outcome::Dead => "Dead",
        Outcome::Depends => "Depends",
    }
}
