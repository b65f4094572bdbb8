//! `cargo xtask size`: compares the download of a first visit with the budget and the baseline.

mod baseline;
mod manual;
mod weigh;

use std::fs;

use xtask::first_visit;

use crate::build::Profile;
use crate::error::{Error, Result};
use crate::workspace::Workspace;
use baseline::Baseline;
use manual::Downloads;
use weigh::{Bytes, Group, Weighed};

/// The first load may be at most 480 kB brotli.
const BUDGET: Baseline = Baseline { first_load_brotli: 480_000, wasm_raw: 1_700_000 };
/// Until lesson 1 shows its picture and takes an answer, in bytes with brotli, fonts included.
const LESSON_BUDGET: u64 = 750_000;
/// The same until a figure plays.
const FIGURE_BUDGET: u64 = 750_000;
/// A change that adds more than this needs a reason.
const GROWTH_PERCENT_MAX: u64 = 5;

/// Measures `dist/`, prints the table and checks the limits.
pub(crate) fn check(workspace: &Workspace) -> Result {
    let (now, downloads) = measure_sizes(workspace)?;
    let last = Baseline::read(&baseline::path(workspace))?;
    check_limits(&now, &last, &downloads)?;
    manual::check(workspace, &downloads)
}

fn check_limits(now: &Baseline, last: &Baseline, downloads: &Downloads) -> Result {
    check_size_limits(
        "whole first load, brotli",
        now.first_load_brotli,
        last.first_load_brotli,
        BUDGET.first_load_brotli,
    )?;
    check_size_limits("Wasm, raw", now.wasm_raw, last.wasm_raw, BUDGET.wasm_raw)?;
    check_size_limits("a figure, brotli", downloads.figure.brotli, u64::MAX, FIGURE_BUDGET)?;
    check_size_limits("lesson 1, brotli", downloads.first_lesson.brotli, u64::MAX, LESSON_BUDGET)
}

/// Stores the current sizes as the new baseline and in the manual, if they are within the budget.
pub(crate) fn accept(workspace: &Workspace) -> Result {
    let (now, downloads) = measure_sizes(workspace)?;
    check_limits(&now, &now, &downloads)?;
    manual::write(workspace, &downloads)?;
    now.write(&baseline::path(workspace))?;
    println!(
        "Accepted. Give the reason in the commit that changes {}.",
        workspace.relative_path(&baseline::path(workspace))
    );
    Ok(())
}

fn measure_sizes(workspace: &Workspace) -> Result<(Baseline, Downloads)> {
    let dist = Profile::Release.folder(workspace);
    let page = fs::read_to_string(dist.join("index.html"))
        .map_err(|_| Error::new("size", "dist/ holds no site", "Run `cargo xtask build`"))?;
    let files = weigh::weigh(&dist, &page);
    print_table(&files);
    let first_load = total(files.iter().filter(|file| file.group == Group::FirstLoad));
    let is_program = |file: &&Weighed| page.contains(&format!("data-later=\"./{}\"", file.name));
    let mut whole = total(files.iter().filter(is_program));
    whole.add(&first_load);
    let first_lesson = weigh_visit(
        "lesson 1 until it takes an answer",
        &first_visit::lesson_files(&page),
        LESSON_BUDGET,
        &files,
    )?;
    let figure =
        weigh_visit("a figure until it plays", &first_visit::figure_files(&page), FIGURE_BUDGET, &files)?;
    let wasm_raw = files
        .iter()
        .filter(|file| file.group == Group::FirstLoad && file.name.ends_with(".wasm"))
        .map(|file| file.bytes.raw)
        .sum();
    let baseline = Baseline { first_load_brotli: first_load.brotli, wasm_raw };
    Ok((baseline, Downloads { first_load, first_lesson, figure, whole }))
}

/// Also prints its rows of the table.
fn weigh_visit(title: &str, names: &[String], budget: u64, files: &[Weighed]) -> Result<Bytes> {
    let find = |name: &str| {
        let missing = || Error::new("size", format!("dist/ lacks {name}"), "Run `cargo xtask build`");
        files.iter().find(|file| file.name == name).ok_or_else(missing)
    };
    let needed = names
        .iter()
        .map(String::as_str)
        .chain(first_visit::ALSO_FETCHED)
        .map(find)
        .collect::<Result<Vec<_>>>()?;
    let sum = total(needed.iter().copied());
    println!("{}", row(title, &sum));
    println!("  the first load, and:");
    for file in needed.iter().filter(|file| file.group != Group::FirstLoad) {
        println!("{}", row(&format!("  {}", file.name), &file.bytes));
    }
    println!("{:<48} {budget:>32}", "budget, brotli");
    Ok(sum)
}

fn total<'a>(files: impl Iterator<Item = &'a Weighed>) -> Bytes {
    let mut sum = Bytes::default();
    files.for_each(|file| sum.add(&file.bytes));
    sum
}

fn print_table(files: &[Weighed]) {
    println!("{:<48} {:>10} {:>10} {:>10}", "bytes", "raw", "gzip", "brotli");
    for group in [Group::FirstLoad, Group::Fonts, Group::Docs, Group::Later] {
        let of_group: Vec<_> = files.iter().filter(|file| file.group == group).collect();
        if of_group.is_empty() {
            continue;
        }
        let sum = total(of_group.iter().copied());
        println!("{}", row(&format!("{group}, {} files", of_group.len()), &sum));
        if group == Group::FirstLoad {
            for file in of_group {
                println!("{}", row(&format!("  {}", file.name), &file.bytes));
            }
        }
    }
    println!(
        "{:<48} {:>10} {:>10} {:>10}",
        "budget: Wasm raw, first load brotli", BUDGET.wasm_raw, "", BUDGET.first_load_brotli
    );
}

fn row(name: &str, bytes: &Bytes) -> String {
    format!("{name:<48} {:>10} {:>10} {:>10}", bytes.raw, bytes.gzip, bytes.brotli)
}

fn check_size_limits(what: &str, now: u64, last: u64, budget: u64) -> Result {
    if now > budget {
        return Err(Error::new(
            "size",
            format!("{what} is {now} bytes, over the budget of {budget}"),
            "Take something out, or let it be fetched later (crates/lab-web/src/app/parts.rs)",
        ));
    }
    if u128::from(now) * 100 > u128::from(last) * u128::from(100 + GROWTH_PERCENT_MAX) {
        return Err(Error::new(
            "size",
            format!("{what} grew from {last} to {now} bytes, more than {GROWTH_PERCENT_MAX} %"),
            "Take it out again, or run `cargo xtask size --accept` and give the reason in the commit",
        ));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn size_growth_above_five_percent_fails_the_check() {
        assert_eq!(check_size_limits("x", 105, 100, 1_000), Ok(()));
        assert!(check_size_limits("x", 106, 100, 1_000).is_err());
        assert_eq!(check_size_limits("x", 50, 100, 1_000), Ok(()));
    }

    #[test]
    fn teaching_guide_states_the_download_budget_of_lesson_1() {
        let figure = format!("at most {} kB", LESSON_BUDGET / 1_000);
        assert!(include_str!("../../../docs/how-to/teach.md").contains(&figure), "{figure}");
    }

    #[test]
    fn exceeding_the_size_budget_fails_regardless_of_the_baseline() {
        assert!(check_size_limits("x", 1_001, u64::MAX, 1_000).unwrap_err().to_string().contains("budget"));
        assert_eq!(check_size_limits("x", 1_000, u64::MAX, 1_000), Ok(()));
    }
}
