//! The measurements under version control, one per line. They show which change made something slower.

use std::fs::OpenOptions;
use std::io::Write;
use std::path::PathBuf;
use std::time::{SystemTime, UNIX_EPOCH};

use lab_text::{calendar, csv};

use super::reading::Reading;
use crate::error::{Error, Result};
use crate::workspace::Workspace;

const HEADER: &str = "date,commit,machine,benchmark,unit,native,wasm";

/// One benchmark's results, native and in Wasm.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Entry {
    pub(super) name: String,
    pub(super) unit: String,
    pub(super) native: f64,
    pub(super) wasm: f64,
    pub(super) goal: Option<f64>,
}

impl Entry {
    /// How many times as long it takes in Wasm.
    pub(super) fn slowdown(&self) -> f64 {
        if self.is_rate() { self.native / self.wasm } else { self.wasm / self.native }
    }

    /// True if higher is better.
    fn is_rate(&self) -> bool {
        self.unit.ends_with("/s")
    }

    /// The goal with its direction, if there is one.
    pub(super) fn goal_text(&self) -> Option<String> {
        Some(format!("{} {}", if self.is_rate() { '≥' } else { '≤' }, super::reading::short(self.goal?)))
    }

    pub(super) fn meets_goal(&self, value: f64) -> bool {
        self.goal.is_none_or(|goal| if self.is_rate() { value >= goal } else { value <= goal })
    }
}

/// Pairs the native and Wasm readings. Both runs must have measured the same benchmarks.
pub(super) fn pair(native: Vec<Reading>, wasm: &[Reading]) -> Result<Vec<Entry>> {
    let differs = |name: &str| {
        let why = format!("`{name}` was not measured both natively and in Wasm");
        Error::new("bench", why, "Both must run the list of tests/src/bench.rs")
    };
    if let Some(only_wasm) = wasm.iter().find(|one| !native.iter().any(|other| other.name == one.name)) {
        return Err(differs(&only_wasm.name));
    }
    let entries = native.into_iter().map(|reading| {
        let twin = wasm.iter().find(|one| one.name == reading.name && one.unit == reading.unit);
        let twin = twin.ok_or_else(|| differs(&reading.name))?;
        Ok(Entry {
            name: reading.name,
            unit: reading.unit,
            native: reading.value,
            wasm: twin.value,
            goal: reading.goal,
        })
    });
    entries.collect()
}

/// Appends the frame measurements with their limits.
pub(super) fn append_frames(
    workspace: &Workspace,
    rows: &[Reading],
    goal: fn(&str) -> Option<f64>,
) -> Result<PathBuf> {
    let path = workspace.root.join("crates/xtask/frames-ledger.csv");
    let header = "date,commit,machine,frames,unit,measured,goal";
    let lines = rows.iter().map(|row| {
        let at_most = goal(&row.name).map(|goal| goal.to_string()).unwrap_or_default();
        (&row.name, &row.unit, format!("{},{at_most}", format_five_digits(row.value)))
    });
    append_lines(workspace, path, header, lines)
}

pub(super) fn append(workspace: &Workspace, rows: &[Entry]) -> Result<PathBuf> {
    let path = workspace.root.join("crates/xtask/bench-ledger.csv");
    let lines = rows.iter().map(|row| {
        (&row.name, &row.unit, format!("{},{}", format_five_digits(row.native), format_five_digits(row.wasm)))
    });
    append_lines(workspace, path, HEADER, lines)
}

/// Each line has the date, the commit and the machine, then the measurement.
fn append_lines<'a>(
    workspace: &Workspace,
    path: PathBuf,
    header: &str,
    rows: impl Iterator<Item = (&'a String, &'a String, String)>,
) -> Result<PathBuf> {
    let mut text = if path.is_file() { String::new() } else { format!("{header}\n") };
    let (date, commit, machine) = (today(), commit(workspace), super::machine());
    for (name, unit, numbers) in rows {
        let words = [&date, &commit, &machine, name, unit].map(|word| csv::cell(word)).join(",");
        text.push_str(&format!("{words},{numbers}\n"));
    }
    let appended = OpenOptions::new().create(true).append(true).open(&path);
    appended.and_then(|mut file| file.write_all(text.as_bytes())).map_err(|error| {
        Error::new(
            "bench",
            format!("{} cannot be written ({error})", workspace.relative_path(&path)),
            "Make it writable",
        )
    })?;
    Ok(path)
}

/// Keeps five digits, because more would only add noise to a diff.
fn format_five_digits(value: f64) -> String {
    format!("{value:.4e}")
}

pub(super) fn commit(workspace: &Workspace) -> String {
    let id =
        workspace.first_line("git", &["rev-parse", "--short=10", "HEAD"]).unwrap_or_else(|| "unknown".into());
    let changed =
        workspace.first_line("git", &["status", "--porcelain"]).is_some_and(|line| !line.is_empty());
    if changed { format!("{id}+changes") } else { id }
}

pub(super) fn today() -> String {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    let (year, month, day) = calendar::date_from_days((since.as_secs() / 86_400).cast_signed());
    format!("{year:04}-{month:02}-{day:02}")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn reading(name: &str, unit: &str, value: f64) -> Reading {
        Reading { name: name.into(), unit: unit.into(), value, goal: None }
    }

    #[test]
    fn slowdown_is_computed_for_both_durations_and_rates() {
        let wasm = [reading("a", "ms", 3.0), reading("b", "events/s", 50.0)];
        let native = vec![reading("a", "ms", 2.0), reading("b", "events/s", 100.0)];
        let slower: Vec<_> = pair(native, &wasm).unwrap().iter().map(Entry::slowdown).collect();
        assert_eq!(slower, [1.5, 2.0]);
    }

    #[test]
    fn a_benchmark_missing_its_native_or_wasm_result_is_an_error() {
        let both = vec![reading("a", "ms", 1.0)];
        assert!(pair(both.clone(), &[]).unwrap_err().to_string().contains("`a`"));
        assert!(pair(Vec::new(), &both).unwrap_err().to_string().contains("`a`"));
    }
}
