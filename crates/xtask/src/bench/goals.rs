//! Writes the figures of the last stored run into the page on performance.

use std::fs;

use super::count::Count;
use super::ledger::{self, Entry};
use super::reading::short;
use super::simgrid::Ratio;
use super::{QUEUE, machine};
use crate::error::{Error, Result};
use crate::workspace::Workspace;

const PAGE: &str = "docs/contributing/performance.md";
/// Everything below this heading is replaced.
const HEADING: &str = "## Figures\n";

/// How many times as fast as SimGrid the native engine should be. SimGrid does not run in Wasm.
const PEER_GOAL: f64 = 2.0;
/// Wasm may slow a whole run by this many times as much as it slows the bare queue.
const WASM_GOAL: f64 = 1.3;

pub(super) fn write(workspace: &Workspace, rows: &[Entry], peer: &[Ratio], counts: &[Count]) -> Result {
    let path = workspace.root.join(PAGE);
    let page = fs::read_to_string(&path).map_err(|error| Error::unreadable(&path, &error))?;
    let method = page.split_once(HEADING).map_or(page.as_str(), |(method, _)| method);
    let (date, commit, machine) = (ledger::today(), ledger::commit(workspace), machine());
    let mut lines = vec![format!("`cargo xtask bench` wrote these on {date} at {commit}, on {machine}.\n")];
    lines.push("| what | unit | goal | native | Wasm |\n|---|---|---|---|---|".into());
    lines.extend(rows.iter().filter_map(goal_row));
    lines.extend(peer.iter().map(peer_row));
    lines.extend(counts.iter().map(count_row));
    let queue = rows.iter().find(|row| row.name == QUEUE).expect("a whole run has the queue");
    let goal = WASM_GOAL * queue.slowdown();
    lines.push(format!(
        "\n| what | native, ms | Wasm, ms | Wasm ÷ native, goal ≤ {WASM_GOAL} × the queue's = {goal:.2} |\n|---|---|---|---|"
    ));
    lines.extend(rows.iter().filter(|row| row.unit == "ms").map(|row| time_row(row, goal)));
    let text = format!("{method}{HEADING}\n{}\n", lines.join("\n"));
    fs::write(&path, text).map_err(|error| Error::unwritable(&path, &error))
}

fn goal_row(row: &Entry) -> Option<String> {
    let [native, wasm] =
        [row.native, row.wasm].map(|value| format_against_goal(value, row.meets_goal(value)));
    Some(format!("| {} | {} | {} | {native} | {wasm} |", row.name, row.unit, row.goal_text()?))
}

fn peer_row(Ratio { name, milliseconds, times: (native, wasm) }: &Ratio) -> String {
    let (native, wasm) = (format_against_goal(*native, *native >= PEER_GOAL), short(*wasm));
    format!(
        "| {name} | times as fast as SimGrid ({milliseconds:.0} ms) | ≥ {PEER_GOAL} natively | {native} | {wasm} |"
    )
}

fn count_row(Count { name, unit, value, goal }: &Count) -> String {
    format!("| {name} | {unit} | ≤ {goal} | {} | |", format_against_goal(*value, value <= goal))
}

fn time_row(row: &Entry, goal: f64) -> String {
    let ratio = format_against_goal(row.slowdown(), row.slowdown() <= goal);
    format!("| {} | {} | {} | {ratio} |", row.name, short(row.native), short(row.wasm))
}

fn format_against_goal(value: f64, is_met: bool) -> String {
    format!("{}{}", short(value), if is_met { "" } else { " (missed)" })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn native_and_wasm_results_are_checked_against_the_goal_separately() {
        let row =
            Entry { name: "seek".into(), unit: "queues".into(), native: 1.0, wasm: 3.0, goal: Some(2.0) };
        assert_eq!(goal_row(&row).unwrap(), "| seek | queues | ≤ 2.00 | 1.00 | 3.00 (missed) |");
        assert_eq!(goal_row(&Entry { goal: None, ..row }), None);
    }
}
